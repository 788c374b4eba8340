/* source_private.h - what source.c and source_archive.c share. Functions that return int return 0, or
 * a code of DB_CODES with *s->e. */
#ifndef SIM_TOOLS_IMPORT_SOURCE_PRIVATE_H
#define SIM_TOOLS_IMPORT_SOURCE_PRIVATE_H

#include "sim/tools/import/source.h"

struct source {
	struct bat *bat;
	const char *path;
	size_t files;
	uint64_t bytes;
	struct db_error *e;
	bool failed; /* *e has been set while a file was read */

	/* The rest is for source_archive.c. */
	struct archive *archive;
	struct unpack *unpack;
	char *block;	   /* the tar record before it is also kept */
	ssize_t block_n;   /* its length */
	bool block_unread; /* libarchive has not got it yet */
	uint64_t offset;   /* of its end in the uncompressed file */
	uint64_t data_end; /* the offset after the last byte that is not padding */
};

int source_fail(struct source *s, const char *why);
/* Checks that `more` bytes still fit. */
int source_check_size(struct source *s, uint64_t more);
int source_count_file(struct source *s);
const char *source_base_name(const char *path);
/* Whether a file is read. If not, it is listed in the summary. `special` says why the file has no
 * data, or is NULL. */
bool source_accept_file(struct source *s, const char *name, const char *special);

int source_read_stream(struct source *s, FILE *in);

#endif
