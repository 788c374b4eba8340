/* libarchive, loaded on first use; see library.h. */
#ifndef COMMON_LIBRARY_ARCHIVE_H
#define COMMON_LIBRARY_ARCHIVE_H

#include <archive.h>
#include <archive_entry.h>

#include "common/library/library.h"

/* clang-format off */
#define archive_entry_filetype LIBRARY_SYMBOL(archive, archive_entry_filetype)
#define archive_entry_hardlink LIBRARY_SYMBOL(archive, archive_entry_hardlink)
#define archive_entry_is_encrypted LIBRARY_SYMBOL(archive, archive_entry_is_encrypted)
#define archive_entry_pathname LIBRARY_SYMBOL(archive, archive_entry_pathname)
#define archive_entry_size LIBRARY_SYMBOL(archive, archive_entry_size)
#define archive_error_string LIBRARY_SYMBOL(archive, archive_error_string)
#define archive_filter_bytes LIBRARY_SYMBOL(archive, archive_filter_bytes)
#define archive_format LIBRARY_SYMBOL(archive, archive_format)
#define archive_read_data LIBRARY_SYMBOL(archive, archive_read_data)
#define archive_read_free LIBRARY_SYMBOL(archive, archive_read_free)
#define archive_read_header_position LIBRARY_SYMBOL(archive, archive_read_header_position)
#define archive_read_new LIBRARY_SYMBOL(archive, archive_read_new)
#define archive_read_next_header LIBRARY_SYMBOL(archive, archive_read_next_header)
#define archive_read_open LIBRARY_SYMBOL(archive, archive_read_open)
#define archive_read_open_memory LIBRARY_SYMBOL(archive, archive_read_open_memory)
#define archive_read_support_filter_bzip2 LIBRARY_SYMBOL(archive, archive_read_support_filter_bzip2)
#define archive_read_support_filter_gzip LIBRARY_SYMBOL(archive, archive_read_support_filter_gzip)
#define archive_read_support_filter_xz LIBRARY_SYMBOL(archive, archive_read_support_filter_xz)
#define archive_read_support_filter_zstd LIBRARY_SYMBOL(archive, archive_read_support_filter_zstd)
#define archive_read_support_format_empty LIBRARY_SYMBOL(archive, archive_read_support_format_empty)
#define archive_read_support_format_raw LIBRARY_SYMBOL(archive, archive_read_support_format_raw)
#define archive_read_support_format_tar LIBRARY_SYMBOL(archive, archive_read_support_format_tar)
#define archive_read_support_format_zip_seekable LIBRARY_SYMBOL(archive, archive_read_support_format_zip_seekable)
/* clang-format on */

#endif
