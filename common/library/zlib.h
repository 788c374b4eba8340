/* zlib, loaded on first use; see library.h. */
#ifndef COMMON_LIBRARY_ZLIB_H
#define COMMON_LIBRARY_ZLIB_H

#include <zlib.h>

#include "common/library/library.h"

/* clang-format off */
#define inflate LIBRARY_SYMBOL(z, inflate)
#define inflateEnd LIBRARY_SYMBOL(z, inflateEnd)
#define inflateInit2_ LIBRARY_SYMBOL(z, inflateInit2_)
#define inflateReset LIBRARY_SYMBOL(z, inflateReset)
/* clang-format on */

#endif
