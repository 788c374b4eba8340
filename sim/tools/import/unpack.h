/* unpack.h - reads a file that may be compressed with gzip, bzip2, xz or zstd, and verifies it.
 *
 * The checksums are at the end, so the data is known to be intact only when unpack_read returns 0. */
#ifndef SIM_TOOLS_IMPORT_UNPACK_H
#define SIM_TOOLS_IMPORT_UNPACK_H

#include <stdint.h>
#include <stdio.h>
#include <sys/types.h>

struct unpack;

/* `in` is borrowed. */
struct unpack *unpack_new(FILE *in);
void unpack_free(struct unpack *u);

/* Fills the buffer unless the data ends. Returns the number of bytes, or -1 after any error. */
ssize_t unpack_read(struct unpack *u, void *buffer, size_t size);
/* What is wrong with the file, or NULL. */
const char *unpack_error(const struct unpack *u);
/* The number of bytes that have been read from the file. */
uint64_t unpack_consumed(const struct unpack *u);

#endif
