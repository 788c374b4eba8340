/* libsndfile and libsamplerate, loaded on first use; see library.h. */
#ifndef COMMON_LIBRARY_SOUND_H
#define COMMON_LIBRARY_SOUND_H

#include <samplerate.h>
#include <sndfile.h>

#include "common/library/library.h"

/* clang-format off */
#define sf_close LIBRARY_SYMBOL(sndfile, sf_close)
#define sf_open_fd LIBRARY_SYMBOL(sndfile, sf_open_fd)
#define sf_readf_float LIBRARY_SYMBOL(sndfile, sf_readf_float)
#define sf_seek LIBRARY_SYMBOL(sndfile, sf_seek)
#define sf_strerror LIBRARY_SYMBOL(sndfile, sf_strerror)
#define sf_write_short LIBRARY_SYMBOL(sndfile, sf_write_short)

#define src_callback_new LIBRARY_SYMBOL(samplerate, src_callback_new)
#define src_callback_read LIBRARY_SYMBOL(samplerate, src_callback_read)
#define src_delete LIBRARY_SYMBOL(samplerate, src_delete)
#define src_float_to_short_array LIBRARY_SYMBOL(samplerate, src_float_to_short_array)
/* clang-format on */

#endif
