/* libpulse, loaded on first use; see library.h. It is optional, so call library_load() first. */
#ifndef COMMON_LIBRARY_PULSE_H
#define COMMON_LIBRARY_PULSE_H

#include <pulse/pulseaudio.h>

#include "common/library/library.h"

/* clang-format off */
#define pa_context_connect LIBRARY_SYMBOL(pulse, pa_context_connect)
#define pa_context_disconnect LIBRARY_SYMBOL(pulse, pa_context_disconnect)
#define pa_context_errno LIBRARY_SYMBOL(pulse, pa_context_errno)
#define pa_context_get_state LIBRARY_SYMBOL(pulse, pa_context_get_state)
#define pa_context_new LIBRARY_SYMBOL(pulse, pa_context_new)
#define pa_context_unref LIBRARY_SYMBOL(pulse, pa_context_unref)
#define pa_mainloop_free LIBRARY_SYMBOL(pulse, pa_mainloop_free)
#define pa_mainloop_get_api LIBRARY_SYMBOL(pulse, pa_mainloop_get_api)
#define pa_mainloop_iterate LIBRARY_SYMBOL(pulse, pa_mainloop_iterate)
#define pa_mainloop_new LIBRARY_SYMBOL(pulse, pa_mainloop_new)
#define pa_stream_connect_playback LIBRARY_SYMBOL(pulse, pa_stream_connect_playback)
#define pa_stream_connect_record LIBRARY_SYMBOL(pulse, pa_stream_connect_record)
#define pa_stream_disconnect LIBRARY_SYMBOL(pulse, pa_stream_disconnect)
#define pa_stream_drop LIBRARY_SYMBOL(pulse, pa_stream_drop)
#define pa_stream_get_state LIBRARY_SYMBOL(pulse, pa_stream_get_state)
#define pa_stream_new LIBRARY_SYMBOL(pulse, pa_stream_new)
#define pa_stream_peek LIBRARY_SYMBOL(pulse, pa_stream_peek)
#define pa_stream_unref LIBRARY_SYMBOL(pulse, pa_stream_unref)
#define pa_stream_writable_size LIBRARY_SYMBOL(pulse, pa_stream_writable_size)
#define pa_stream_write LIBRARY_SYMBOL(pulse, pa_stream_write)
#define pa_strerror LIBRARY_SYMBOL(pulse, pa_strerror)
/* clang-format on */

#endif
