#include "sim/tools/import/source.h"

#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>
#include <sys/stat.h>
#include <unistd.h>

#include "common/library/archive.h"

#define BLOCK_SIZE	 65536
#define TAR_BLOCK_SIZE	 512
#define FOLDER_DEPTH_MAX 4

struct source {
	struct bat *bat;
	const char *path;
	struct archive *archive;
	size_t files;
	uint64_t bytes;
	struct db_error *e;
	bool failed; /* *e has been set while a file was read */
};

static int fail(struct source *s, const char *why)
{
	s->failed = true;
	return db_error_set(s->e, DB_EINPUT, "%.200s: %.300s.", s->path, why);
}

static int damaged(struct source *s)
{
	const char *cause = archive_error_string(s->archive);
	char why[300];

	snprintf(why, sizeof(why), "the archive is damaged or incomplete (%.200s)",
		 cause ? cause : "no details");
	return fail(s, why);
}

/* Checks that `more` bytes still fit. */
static int check_size(struct source *s, uint64_t more)
{
	if (more > IMPORT_BYTES_MAX || s->bytes + more > IMPORT_BYTES_MAX)
		return fail(s, "the export is larger than 512 MiB; export fewer items");
	return 0;
}

static int count_file(struct source *s)
{
	return ++s->files > IMPORT_FILES_MAX ? fail(s, "the export has more than 2,000 files") : 0;
}

static const char *base_name(const char *path)
{
	return strrchr(path, '/') ? strrchr(path, '/') + 1 : path;
}

static bool has_extension(const char *name, const char *extension)
{
	const char *dot = strrchr(name, '.');

	return dot && strcasecmp(dot, extension) == 0;
}

/* What macOS and Office leave beside files, and the export's table of contents. */
static bool is_clutter(const char *path)
{
	const char *name = base_name(path);

	return *name == '.' || strncmp(name, "~$", 2) == 0 || strstr(path, "__MACOSX") ||
	       strcasecmp(name, "header.txt") == 0;
}

/* ---- archives ------------------------------------------------------------------------ */

static int check_ratio(struct source *s)
{
	if (s->bytes > IMPORT_RATIO_FREE &&
	    s->bytes / IMPORT_RATIO_MAX > (uint64_t)archive_filter_bytes(s->archive, -1))
		return fail(s,
			    "it expands to more than 500 times its size. If it is a real export, "
			    "unpack it and import the result");
	return 0;
}

static ssize_t read_entry(void *cookie, char *buffer, size_t size)
{
	struct source *s = cookie;
	const ssize_t n = s->failed ? -1 : archive_read_data(s->archive, buffer, size);

	if (n >= 0 && check_size(s, (uint64_t)n) == 0 && check_ratio(s) == 0) {
		s->bytes += (uint64_t)n;
		return n;
	}
	if (!s->failed)
		damaged(s);
	errno = EIO;
	return -1;
}

/* With `name` NULL, the entry is only measured: a zip file need not declare its size. */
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
	while (!rc && read_entry(s, rest, sizeof(rest)) > 0)
		continue;
	if (rc && !s->failed)
		*s->e = e;
	return rc || s->failed ? s->e->code : 0;
}

static int read_member(struct source *s, struct archive_entry *entry)
{
	const char *path = archive_entry_pathname(entry);
	const la_int64_t size = archive_entry_size(entry);

	if (count_file(s) || check_size(s, size > 0 ? (uint64_t)size : 0))
		return s->e->code;
	if (archive_format(s->archive) == ARCHIVE_FORMAT_RAW)
		return take_entry(s, base_name(s->path));
	if (!path || archive_entry_filetype(entry) != AE_IFREG || is_clutter(path))
		return take_entry(s, NULL);
	if (strcmp(path, "[Content_Types].xml") == 0 || strcmp(path, "mimetype") == 0)
		return fail(s, "this is a spreadsheet's own format; save the sheet as CSV");
	if (has_extension(path, ".csv"))
		return take_entry(s, base_name(path));
	bat_ignore(s->bat, base_name(path));
	return take_entry(s, NULL);
}

/* Only these filters are enabled, because libarchive runs external programs for some others. */
static void new_archive(struct source *s)
{
	s->archive = archive_read_new();
	if (!s->archive)
		abort();
	archive_read_support_filter_gzip(s->archive);
	archive_read_support_filter_bzip2(s->archive);
	archive_read_support_filter_xz(s->archive);
	archive_read_support_filter_zstd(s->archive);
	archive_read_support_format_tar(s->archive);
	archive_read_support_format_zip(s->archive);
	archive_read_support_format_empty(s->archive);
	archive_read_support_format_raw(s->archive);
}

/* A tar file ends with blocks of zeros, but libarchive also accepts one that stops after any entry. */
static int check_end(struct source *s)
{
	if ((archive_format(s->archive) & ARCHIVE_FORMAT_BASE_MASK) == ARCHIVE_FORMAT_TAR &&
	    archive_filter_bytes(s->archive, 0) - archive_read_header_position(s->archive) <
		    TAR_BLOCK_SIZE)
		return fail(s, "the archive is damaged or incomplete (its end is missing)");
	return 0;
}

static int read_archive(struct source *s, int opened)
{
	struct archive_entry *entry;
	int rc = opened == ARCHIVE_OK ? 0 : damaged(s), got;

	while (!rc && (got = archive_read_next_header(s->archive, &entry)) != ARCHIVE_EOF)
		rc = got == ARCHIVE_OK || got == ARCHIVE_WARN ? read_member(s, entry) : damaged(s);
	if (!rc)
		rc = check_end(s);
	archive_read_free(s->archive);
	return rc;
}

static int read_descriptor(struct source *s, int fd)
{
	new_archive(s);
	return read_archive(s, archive_read_open_fd(s->archive, fd, BLOCK_SIZE));
}

/* ---- folders ------------------------------------------------------------------------- */

static int read_folder(struct source *s, const char *folder, int depth);

static int read_file(struct source *s, const char *path, int depth)
{
	struct stat is;
	FILE *in;
	int rc;

	if (count_file(s))
		return s->e->code;
	if (lstat(path, &is) == 0 && S_ISDIR(is.st_mode) && depth < FOLDER_DEPTH_MAX)
		return read_folder(s, path, depth + 1);
	if (!has_extension(path, ".csv") || (stat(path, &is) == 0 && !S_ISREG(is.st_mode))) {
		bat_ignore(s->bat, base_name(path));
		return 0;
	}
	in = fopen(path, "re");
	if (!in)
		return db_error_set(s->e, DB_EINPUT, "%.300s: %s.", path, strerror(errno));
	rc = check_size(s, (uint64_t)is.st_size);
	s->bytes += (uint64_t)is.st_size;
	if (!rc)
		rc = bat_read(s->bat, in, base_name(path), NULL, s->e);
	fclose(in);
	return rc;
}

static int read_folder(struct source *s, const char *folder, int depth)
{
	struct dirent **entries;
	const int n = scandir(folder, &entries, NULL, alphasort);
	int rc = 0;

	if (n < 0)
		return db_error_set(s->e, DB_EINPUT, "%.300s: %s.", folder, strerror(errno));
	for (int i = 0; i < n; i++) {
		char path[PATH_MAX];

		snprintf(path, sizeof(path), "%s/%s", folder, entries[i]->d_name);
		if (!rc && !is_clutter(entries[i]->d_name))
			rc = read_file(s, path, depth);
		free(entries[i]);
	}
	free(entries);
	return rc;
}

/* ---- exports ------------------------------------------------------------------------- */

static int check_content(struct source *s, int rc)
{
	if (rc || bat_files(s->bat))
		return rc;
	if (bat_unrecognized(s->bat)) {
		*s->e = *bat_unrecognized(s->bat);
		return s->e->code;
	}
	return fail(
		s,
		"there is nothing to import. Rehome reads CSV files of Bulk Administration, such "
		"as phone.csv, devicepool.csv and enduser.csv, and recognizes them by their "
		"names or headings");
}

int import_read(struct bat *bat, const char *path, struct db_error *e)
{
	struct source s = { .bat = bat, .path = path, .e = e };
	struct stat is;
	int fd, rc;

	if (strcmp(path, "-") == 0) {
		s.path = "standard input";
		return check_content(&s, read_descriptor(&s, STDIN_FILENO));
	}
	fd = open(path, O_RDONLY | O_CLOEXEC);
	if (fd < 0)
		return fail(&s, strerror(errno));
	if (fstat(fd, &is) < 0)
		rc = fail(&s, strerror(errno));
	else if (S_ISDIR(is.st_mode))
		rc = read_folder(&s, path, 0);
	else
		rc = check_size(&s, (uint64_t)is.st_size) ? e->code : read_descriptor(&s, fd);
	close(fd);
	return check_content(&s, rc);
}

int import_read_memory(struct bat *bat, const char *name, const void *bytes, size_t size,
		       struct db_error *e)
{
	struct source s = { .bat = bat, .path = name, .e = e };

	new_archive(&s);
	return check_content(&s,
			     read_archive(&s, archive_read_open_memory(s.archive, bytes, size)));
}
