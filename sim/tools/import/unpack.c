/* libarchive does not verify the checksum of gzip, so zlib decodes that format first. */
#include "sim/tools/import/unpack.h"

#include <errno.h>
#include <stdbool.h>
#include <stdlib.h>
#include <string.h>

#include "common/base/checked.h"
#include "common/library/archive.h"
#include "common/library/zlib.h"

#define BLOCK_SIZE  65536
#define GZIP_WINDOW (16 + MAX_WBITS)

struct unpack {
	FILE *in;
	uint64_t consumed;
	uint64_t data_end; /* the offset after the last byte of the file that is not zero */
	z_stream z;	   /* next_in and avail_in describe `input`, for any format */
	bool gzip, in_member, ended;
	struct archive *filters;
	char error[300];
	unsigned char input[BLOCK_SIZE], inflated[BLOCK_SIZE];
};

static int damaged(struct unpack *u, const char *cause)
{
	if (!*u->error)
		snprintf(u->error, sizeof(u->error),
			 "the archive is damaged or incomplete (%.200s)",
			 cause ? cause : "no details");
	return -1;
}

/* Returns whether there is input. */
static bool refill(struct unpack *u)
{
	size_t n;

	if (u->z.avail_in)
		return true;
	n = fread(u->input, 1, sizeof(u->input), u->in);
	if (ferror(u->in) && !*u->error)
		snprintf(u->error, sizeof(u->error), "%s", strerror(errno));
	u->z.next_in = u->input;
	u->z.avail_in = (uInt)n;
	while (n && !u->input[n - 1])
		n--;
	if (n)
		u->data_end = u->consumed + n;
	u->consumed += u->z.avail_in;
	return u->z.avail_in > 0;
}

/* A gzip file has one or more members, and may be padded with zeros. */
static la_ssize_t inflate_block(struct unpack *u)
{
	u->z.next_out = u->inflated;
	u->z.avail_out = sizeof(u->inflated);
	while (u->z.avail_out == sizeof(u->inflated)) {
		const bool more = refill(u);
		int rc;

		if (!u->in_member && (!more || u->consumed - u->z.avail_in >= u->data_end))
			return 0;
		rc = inflate(&u->z, Z_NO_FLUSH);
		u->in_member = rc != Z_STREAM_END;
		if (rc == Z_STREAM_END)
			inflateReset(&u->z);
		else if (rc != Z_OK)
			return damaged(u, rc == Z_BUF_ERROR ? "its end is missing" : u->z.msg);
	}
	return (la_ssize_t)(sizeof(u->inflated) - u->z.avail_out);
}

static la_ssize_t next_block(struct archive *archive, void *arg, const void **block)
{
	struct unpack *u = arg;
	la_ssize_t n;

	(void)archive;
	*block = u->gzip ? u->inflated : u->input;
	if (u->gzip)
		return inflate_block(u);
	refill(u);
	n = u->z.avail_in;
	u->z.avail_in = 0;
	return n;
}

/* Only these filters are enabled, because libarchive runs external programs for some others. */
struct unpack *unpack_new(FILE *in)
{
	struct unpack *u = checked_calloc(1, sizeof(*u));
	struct archive_entry *entry;
	int rc;

	u->in = in;
	u->gzip = refill(u) && memcmp(u->input, "\x1f\x8b", 2) == 0;
	u->filters = archive_read_new();
	if (!u->filters || (u->gzip && inflateInit2(&u->z, GZIP_WINDOW) != Z_OK))
		abort();
	archive_read_support_filter_gzip(u->filters);
	archive_read_support_filter_bzip2(u->filters);
	archive_read_support_filter_xz(u->filters);
	archive_read_support_filter_zstd(u->filters);
	archive_read_support_format_empty(u->filters);
	archive_read_support_format_raw(u->filters);
	rc = archive_read_open(u->filters, u, NULL, next_block, NULL);
	if (rc == ARCHIVE_OK)
		rc = archive_read_next_header(u->filters, &entry);
	u->ended = rc == ARCHIVE_EOF;
	if (rc != ARCHIVE_OK && !u->ended)
		damaged(u, archive_error_string(u->filters));
	return u;
}

void unpack_free(struct unpack *u)
{
	if (u->gzip)
		inflateEnd(&u->z);
	archive_read_free(u->filters);
	free(u);
}

/* A filter stops without an error where it expects another stream and finds anything else. */
static void finish(struct unpack *u)
{
	const uint64_t used = u->gzip ? u->consumed - u->z.avail_in
				      : (uint64_t)archive_filter_bytes(u->filters, -1);

	u->ended = true;
	u->z.avail_in = 0;
	refill(u);
	if (u->data_end > used)
		damaged(u, "other data follows its end");
}

ssize_t unpack_read(struct unpack *u, void *buffer, size_t size)
{
	size_t filled = 0;

	while (filled < size && !u->ended && !*u->error) {
		const la_ssize_t n =
			archive_read_data(u->filters, (char *)buffer + filled, size - filled);

		if (n < 0)
			damaged(u, archive_error_string(u->filters));
		else if (n == 0)
			finish(u);
		else
			filled += (size_t)n;
	}
	return *u->error ? -1 : (ssize_t)filled;
}

const char *unpack_error(const struct unpack *u)
{
	return *u->error ? u->error : NULL;
}

uint64_t unpack_consumed(const struct unpack *u)
{
	return u->consumed;
}
