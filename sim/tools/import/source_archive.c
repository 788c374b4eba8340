/* Reads the files of a tar or zip archive, or a single CSV file. */
#include "sim/tools/import/source_private.h"

#include <errno.h>
#include <locale.h>
#include <stdlib.h>
#include <string.h>

#include "common/library/archive.h"
#include "sim/tools/import/unpack.h"

#define TAR_BLOCK_SIZE	 512
#define TAR_RECORD_SIZE	 10240
#define TAR_MAGIC_OFFSET 257
#define BLOCK_SIZE	 (6 * (size_t)TAR_RECORD_SIZE)
/* The fixed parts of a zip file's records. */
#define ZIP_LOCAL_SIZE	   30
#define ZIP_ENTRY_SIZE	   46
#define ZIP_END_SIZE	   22
#define ZIP64_LOCATOR_SIZE 20

/* Keeps an earlier error, which is the cause. */
static int damaged(struct source *s, const char *cause)
{
	char why[300];

	if (s->failed)
		return s->e->code;
	snprintf(why, sizeof(why), "the archive is damaged or incomplete (%.200s)",
		 cause ? cause : "no details");
	return source_fail(s, why);
}

static int check_ratio(struct source *s, uint64_t bytes)
{
	if (bytes > IMPORT_RATIO_FREE && bytes / IMPORT_RATIO_MAX > unpack_consumed(s->unpack))
		return source_fail(
			s, "it expands to more than 500 times its size. If it is a real export, "
			   "unpack it and import the result");
	return 0;
}

/* Reads the next block of the uncompressed file. Returns its length, or -1.
 * Tar files are padded with zeros or, by some Java libraries, with the rest of the previous record. */
static ssize_t read_block(struct source *s)
{
	ssize_t n;

	if (s->failed)
		return -1;
	memmove(s->block - TAR_RECORD_SIZE, s->block + s->block_n - TAR_RECORD_SIZE,
		TAR_RECORD_SIZE);
	n = unpack_read(s->unpack, s->block, BLOCK_SIZE);
	if (n < 0) {
		source_fail(s, unpack_error(s->unpack));
		return -1;
	}
	s->block_n = n;
	while (n && (!s->block[n - 1] || s->block[n - 1] == s->block[n - 1 - TAR_RECORD_SIZE]))
		n--;
	if (n)
		s->data_end = s->offset + (uint64_t)n;
	s->offset += (uint64_t)s->block_n;
	/* An eighth is allowed for headers and padding. */
	if (s->offset > IMPORT_BYTES_MAX + IMPORT_BYTES_MAX / 8)
		source_check_size(s, s->offset);
	return s->failed || check_ratio(s, s->offset) ? -1 : s->block_n;
}

static la_ssize_t next_block(struct archive *archive, void *arg, const void **block)
{
	struct source *s = arg;
	const bool unread = s->block_unread;

	(void)archive;
	s->block_unread = false;
	*block = s->block;
	return unread ? s->block_n : read_block(s);
}

static ssize_t read_entry(void *cookie, char *buffer, size_t size)
{
	struct source *s = cookie;
	const ssize_t n = s->failed ? -1 : archive_read_data(s->archive, buffer, size);

	if (n >= 0 && source_check_size(s, (uint64_t)n) == 0 && check_ratio(s, s->bytes) == 0) {
		s->bytes += (uint64_t)n;
		return n;
	}
	damaged(s, archive_error_string(s->archive));
	errno = EIO;
	return -1;
}

static bool is_packed(const struct source *s)
{
	return archive_format(s->archive) != ARCHIVE_FORMAT_RAW;
}

/* With `name` NULL, the entry is only measured and verified. Damage is reported in preference to
 * the errors that it causes in the CSV. */
static int take_entry(struct source *s, const char *name)
{
	FILE *in = fopencookie(s, "r", (cookie_io_functions_t){ .read = read_entry });
	static char rest[BLOCK_SIZE];
	struct db_error e = { 0 };
	int rc;

	if (!in)
		abort();
	rc = name ? bat_read(s->bat, in, name, NULL, &e) : 0;
	fclose(in);
	while ((!rc || is_packed(s)) && read_entry(s, rest, sizeof(rest)) > 0)
		continue;
	if (rc && !s->failed)
		*s->e = e;
	return rc || s->failed ? s->e->code : 0;
}

/* Why an entry has no data to read, or NULL. */
static const char *special_entry(struct archive_entry *entry, const char *path)
{
	if (strncmp(path, "__MACOSX/", 9) == 0 || strstr(path, "/__MACOSX/"))
		return "hidden or temporary";
	if (archive_entry_hardlink(entry) || archive_entry_filetype(entry) == AE_IFLNK)
		return "links in an archive are not followed";
	return archive_entry_filetype(entry) == AE_IFREG ? NULL : "not a regular file";
}

static int read_member(struct source *s, struct archive_entry *entry)
{
	const char *path = archive_entry_pathname(entry), *name;
	const la_int64_t size = archive_entry_size(entry);
	char why[200];

	if (source_count_file(s) || source_check_size(s, size > 0 ? (uint64_t)size : 0))
		return s->e->code;
	if (!is_packed(s)) {
		bat_expect_single_file(s->bat);
		return take_entry(s, source_base_name(s->path));
	}
	if (archive_entry_is_encrypted(entry))
		return source_fail(s, "the archive is encrypted; unpack it and import the folder");
	if (!path) {
		snprintf(why, sizeof(why),
			 "the name of entry %zu is marked as UTF-8 but cannot be decoded; unpack "
			 "the archive and import the folder",
			 s->files);
		return source_fail(s, why);
	}
	if (strcmp(path, "[Content_Types].xml") == 0 || strcmp(path, "mimetype") == 0)
		return source_fail(s, "this is a spreadsheet's own format; save the sheet as CSV");
	name = source_base_name(path);
	if (strrchr(name, '\\')) /* from Windows */
		name = strrchr(name, '\\') + 1;
	if (size <= 0 && (archive_entry_filetype(entry) == AE_IFDIR || !*name))
		return take_entry(s, NULL);
	return take_entry(s, source_accept_file(s, *name ? name : path, special_entry(entry, path))
				     ? name
				     : NULL);
}

/* The only harmless warning is about the encoding of a name. */
static bool is_header(struct source *s, int got)
{
	const char *warning = archive_error_string(s->archive);

	return got == ARCHIVE_OK || (got == ARCHIVE_WARN && warning && strstr(warning, "convert"));
}

static int read_members(struct source *s, int opened)
{
	struct archive_entry *entry;
	int rc = opened == ARCHIVE_OK ? 0 : damaged(s, archive_error_string(s->archive)), got;

	while (!rc && (got = archive_read_next_header(s->archive, &entry)) != ARCHIVE_EOF)
		rc = is_header(s, got) ? read_member(s, entry)
				       : damaged(s, archive_error_string(s->archive));
	return rc;
}

/* A tar file ends with blocks of zeros. libarchive also accepts one that stops after any entry, and
 * ignores what follows the zeros. */
static int check_tar_end(struct source *s)
{
	const int64_t end = archive_read_header_position(s->archive);

	if (archive_filter_bytes(s->archive, 0) - end < TAR_BLOCK_SIZE)
		return damaged(s, "its end is missing");
	return s->data_end > (uint64_t)end ? damaged(s, "other data follows its end") : 0;
}

static int read_tar_or_csv(struct source *s)
{
	const bool tar = s->block_n >= TAR_MAGIC_OFFSET + 5 && memchr(s->block, 0, 100) &&
			 memcmp(s->block + TAR_MAGIC_OFFSET, "ustar", 5) == 0;
	int rc;

	archive_read_support_format_tar(s->archive);
	archive_read_support_format_empty(s->archive);
	if (!tar)
		archive_read_support_format_raw(s->archive);
	s->block_unread = true;
	rc = read_members(s, archive_read_open(s->archive, s, NULL, next_block, NULL));
	if (!is_packed(s))
		return rc;
	while (read_block(s) > 0)
		continue;
	if (rc || s->failed)
		return s->e->code;
	return archive_format(s->archive) == ARCHIVE_FORMAT_EMPTY ? 0 : check_tar_end(s);
}

static size_t little_endian(const char *bytes, size_t n)
{
	size_t value = 0;

	while (n--)
		value = value << 8 | (unsigned char)bytes[n];
	return value;
}

/* The record that ends a zip file, or NULL. */
static const char *zip_end(const char *zip, size_t size)
{
	for (; size >= ZIP_END_SIZE; size--)
		if (memcmp(zip + size - ZIP_END_SIZE, "PK\5\6", 4) == 0)
			return zip + size - ZIP_END_SIZE;
	return NULL;
}

/* Names have no checksum, but each is stored both in the directory and before the entry's data.
 * Offsets that cannot be followed (Zip64, self-extracting files) are left to libarchive. */
static bool zip_names_agree(const char *zip, size_t end)
{
	size_t at = little_endian(zip + end + 16, 4);

	while (at + ZIP_ENTRY_SIZE <= end && memcmp(zip + at, "PK\1\2", 4) == 0) {
		const size_t n = little_endian(zip + at + 28, 2);
		const size_t local = little_endian(zip + at + 42, 4);

		if (at + ZIP_ENTRY_SIZE + n <= end && local + ZIP_LOCAL_SIZE + n <= end &&
		    memcmp(zip + at + ZIP_ENTRY_SIZE, zip + local + ZIP_LOCAL_SIZE, n) != 0)
			return false;
		at += ZIP_ENTRY_SIZE + n + little_endian(zip + at + 30, 2) +
		      little_endian(zip + at + 32, 2);
	}
	return true;
}

/* libarchive reads the last of several joined files, and ignores what follows it. */
static bool zip_is_alone(const char *zip, size_t end, size_t size)
{
	const char *record = zip + end;
	const bool zip64 =
		end >= ZIP64_LOCATOR_SIZE && !memcmp(record - ZIP64_LOCATOR_SIZE, "PK\6\7", 4);

	for (size_t i = end + ZIP_END_SIZE + little_endian(record + 20, 2); i < size; i++)
		if (zip[i])
			return false;
	if (*zip != 'P') /* self-extracting */
		return true;
	if (zip64) {
		const size_t at = little_endian(record - ZIP64_LOCATOR_SIZE + 8, 8);

		return at < end && end - at >= 12 && !memcmp(zip + at, "PK\6\6", 4) &&
		       at + 12 + little_endian(zip + at + 4, 8) + ZIP64_LOCATOR_SIZE == end;
	}
	return little_endian(record + 16, 4) + little_endian(record + 12, 4) == end;
}

static int read_zip_members(struct source *s, const char *zip, size_t size)
{
	const char *end = zip_end(zip, size);
	size_t entries;
	int rc = 0;

	if (!end)
		return damaged(s, "its directory is missing");
	if (!zip_is_alone(zip, (size_t)(end - zip), size))
		return damaged(s, "other data precedes or follows it");
	if (!zip_names_agree(zip, (size_t)(end - zip)))
		return damaged(s, "its directory does not match its entries");
	entries = little_endian(end + 10, 2);
	archive_read_support_format_zip_seekable(s->archive);
	if (end != zip)
		rc = read_members(s, archive_read_open_memory(s->archive, zip, size));
	if (!rc && entries != UINT16_MAX && entries != s->files)
		rc = damaged(s, "its directory does not match its entries");
	return rc;
}

/* The directory of a zip file is at its end, so the file is read into memory. */
static int read_zip(struct source *s)
{
	char *zip = NULL;
	size_t size = 0;
	FILE *copy = open_memstream(&zip, &size);
	int rc;

	for (ssize_t n = s->block_n; n > 0; n = read_block(s))
		if (!copy || fwrite(s->block, 1, (size_t)n, copy) != (size_t)n)
			abort();
	fclose(copy);
	rc = s->failed ? s->e->code : read_zip_members(s, zip, size);
	free(zip);
	return rc;
}

/* A self-extracting zip file starts as a Windows program. */
static bool is_zip(const struct source *s)
{
	return s->block_n >= 4 && ((memcmp(s->block, "PK", 2) == 0 && s->block[2] < '\t') ||
				   memcmp(s->block, "MZ\x90", 3) == 0);
}

/* libarchive converts names to the locale's encoding, and loses those that do not fit. */
int source_read_stream(struct source *s, FILE *in)
{
	const locale_t utf8 = newlocale(LC_CTYPE_MASK, "C.UTF-8", (locale_t)0);
	const locale_t before = uselocale(utf8);
	char *buffer = calloc(1, TAR_RECORD_SIZE + BLOCK_SIZE);
	int rc;

	s->archive = archive_read_new();
	if (!s->archive || !buffer)
		abort();
	s->block = buffer + TAR_RECORD_SIZE;
	s->unpack = unpack_new(in);
	rc = read_block(s) < 0 ? s->e->code : is_zip(s) ? read_zip(s) : read_tar_or_csv(s);
	archive_read_free(s->archive);
	unpack_free(s->unpack);
	free(buffer);
	uselocale(before);
	if (utf8)
		freelocale(utf8);
	return rc;
}
