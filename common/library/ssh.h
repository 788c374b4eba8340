/* libssh, loaded on first use; see library.h. */
#ifndef COMMON_LIBRARY_SSH_H
#define COMMON_LIBRARY_SSH_H

#include <libssh/callbacks.h>
#include <libssh/server.h>

#include "common/library/library.h"

/* clang-format off */
#define ssh_bind_accept_fd LIBRARY_SYMBOL(ssh, ssh_bind_accept_fd)
#define ssh_bind_free LIBRARY_SYMBOL(ssh, ssh_bind_free)
#define ssh_bind_new LIBRARY_SYMBOL(ssh, ssh_bind_new)
#define ssh_bind_options_set LIBRARY_SYMBOL(ssh, ssh_bind_options_set)
#define ssh_blocking_flush LIBRARY_SYMBOL(ssh, ssh_blocking_flush)
#define ssh_channel_close LIBRARY_SYMBOL(ssh, ssh_channel_close)
#define ssh_channel_free LIBRARY_SYMBOL(ssh, ssh_channel_free)
#define ssh_channel_is_eof LIBRARY_SYMBOL(ssh, ssh_channel_is_eof)
#define ssh_channel_is_open LIBRARY_SYMBOL(ssh, ssh_channel_is_open)
#define ssh_channel_new LIBRARY_SYMBOL(ssh, ssh_channel_new)
#define ssh_channel_read_nonblocking LIBRARY_SYMBOL(ssh, ssh_channel_read_nonblocking)
#define ssh_channel_request_send_exit_status LIBRARY_SYMBOL(ssh, ssh_channel_request_send_exit_status)
#define ssh_channel_write LIBRARY_SYMBOL(ssh, ssh_channel_write)
#define ssh_channel_write_stderr LIBRARY_SYMBOL(ssh, ssh_channel_write_stderr)
#define ssh_event_add_session LIBRARY_SYMBOL(ssh, ssh_event_add_session)
#define ssh_event_dopoll LIBRARY_SYMBOL(ssh, ssh_event_dopoll)
#define ssh_event_free LIBRARY_SYMBOL(ssh, ssh_event_free)
#define ssh_event_new LIBRARY_SYMBOL(ssh, ssh_event_new)
#define ssh_event_remove_session LIBRARY_SYMBOL(ssh, ssh_event_remove_session)
#define ssh_free LIBRARY_SYMBOL(ssh, ssh_free)
#define ssh_get_fd LIBRARY_SYMBOL(ssh, ssh_get_fd)
#define ssh_get_status LIBRARY_SYMBOL(ssh, ssh_get_status)
#define ssh_handle_key_exchange LIBRARY_SYMBOL(ssh, ssh_handle_key_exchange)
#define ssh_is_connected LIBRARY_SYMBOL(ssh, ssh_is_connected)
#define ssh_key_free LIBRARY_SYMBOL(ssh, ssh_key_free)
#define ssh_message_auth_interactive_request LIBRARY_SYMBOL(ssh, ssh_message_auth_interactive_request)
#define ssh_message_auth_kbdint_is_response LIBRARY_SYMBOL(ssh, ssh_message_auth_kbdint_is_response)
#define ssh_message_auth_reply_success LIBRARY_SYMBOL(ssh, ssh_message_auth_reply_success)
#define ssh_message_auth_user LIBRARY_SYMBOL(ssh, ssh_message_auth_user)
#define ssh_message_subtype LIBRARY_SYMBOL(ssh, ssh_message_subtype)
#define ssh_message_type LIBRARY_SYMBOL(ssh, ssh_message_type)
#define ssh_new LIBRARY_SYMBOL(ssh, ssh_new)
#define ssh_pki_export_privkey_file LIBRARY_SYMBOL(ssh, ssh_pki_export_privkey_file)
#define ssh_pki_export_pubkey_base64 LIBRARY_SYMBOL(ssh, ssh_pki_export_pubkey_base64)
#define ssh_pki_generate LIBRARY_SYMBOL(ssh, ssh_pki_generate)
#define ssh_pki_generate_key LIBRARY_SYMBOL(ssh, ssh_pki_generate_key)
#define ssh_pki_import_privkey_file LIBRARY_SYMBOL(ssh, ssh_pki_import_privkey_file)
#define ssh_remove_channel_callbacks LIBRARY_SYMBOL(ssh, ssh_remove_channel_callbacks)
#define ssh_send_issue_banner LIBRARY_SYMBOL(ssh, ssh_send_issue_banner)
#define ssh_set_auth_methods LIBRARY_SYMBOL(ssh, ssh_set_auth_methods)
#define ssh_set_blocking LIBRARY_SYMBOL(ssh, ssh_set_blocking)
#define ssh_set_channel_callbacks LIBRARY_SYMBOL(ssh, ssh_set_channel_callbacks)
#define ssh_set_counters LIBRARY_SYMBOL(ssh, ssh_set_counters)
#define ssh_set_message_callback LIBRARY_SYMBOL(ssh, ssh_set_message_callback)
#define ssh_set_server_callbacks LIBRARY_SYMBOL(ssh, ssh_set_server_callbacks)
#define ssh_string_free LIBRARY_SYMBOL(ssh, ssh_string_free)
#define ssh_string_free_char LIBRARY_SYMBOL(ssh, ssh_string_free_char)
#define ssh_string_from_char LIBRARY_SYMBOL(ssh, ssh_string_from_char)
#define ssh_userauth_kbdint_getanswer LIBRARY_SYMBOL(ssh, ssh_userauth_kbdint_getanswer)
#define ssh_userauth_kbdint_getnanswers LIBRARY_SYMBOL(ssh, ssh_userauth_kbdint_getnanswers)
/* clang-format on */

#endif
