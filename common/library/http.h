/* libmicrohttpd, loaded on first use; see library.h. */
#ifndef COMMON_LIBRARY_HTTP_H
#define COMMON_LIBRARY_HTTP_H

#include <microhttpd.h>

#include "common/library/library.h"

/* clang-format off */
#define MHD_add_response_header LIBRARY_SYMBOL(microhttpd, MHD_add_response_header)
#define MHD_create_response_from_buffer LIBRARY_SYMBOL(microhttpd, MHD_create_response_from_buffer)
#define MHD_create_response_from_callback LIBRARY_SYMBOL(microhttpd, MHD_create_response_from_callback)
#define MHD_destroy_response LIBRARY_SYMBOL(microhttpd, MHD_destroy_response)
#define MHD_get_connection_info LIBRARY_SYMBOL(microhttpd, MHD_get_connection_info)
#define MHD_get_connection_values LIBRARY_SYMBOL(microhttpd, MHD_get_connection_values)
#define MHD_get_daemon_info LIBRARY_SYMBOL(microhttpd, MHD_get_daemon_info)
#define MHD_get_timeout LIBRARY_SYMBOL(microhttpd, MHD_get_timeout)
#define MHD_http_unescape LIBRARY_SYMBOL(microhttpd, MHD_http_unescape)
#define MHD_lookup_connection_value LIBRARY_SYMBOL(microhttpd, MHD_lookup_connection_value)
#define MHD_queue_response LIBRARY_SYMBOL(microhttpd, MHD_queue_response)
#define MHD_resume_connection LIBRARY_SYMBOL(microhttpd, MHD_resume_connection)
#define MHD_run LIBRARY_SYMBOL(microhttpd, MHD_run)
#define MHD_start_daemon LIBRARY_SYMBOL(microhttpd, MHD_start_daemon)
#define MHD_stop_daemon LIBRARY_SYMBOL(microhttpd, MHD_stop_daemon)
#define MHD_suspend_connection LIBRARY_SYMBOL(microhttpd, MHD_suspend_connection)
/* clang-format on */

#endif
