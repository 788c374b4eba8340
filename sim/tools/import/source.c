#include "sim/tools/import/source_private.h"

#include <dirent.h>
#include <errno.h>
#include <limits.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>
#include <sys/stat.h>

#define FOLDER_DEPTH_MAX 4

static const char nested[] = "archives in an export are not opened; import them separately";

int source_fail(struct source *s, const char *why)
{
	s->failed = true;
	return db_error_set(s->e, DB_EINPUT, "%.200s: %.300s.", s->path, why);
}

int source_check_size(struct source *s, uint64_t more)
{
	if (more > IMPORT_BYTES_MAX || s->bytes + more > IMPORT_BYTES_MAX)
		return source_fail(s, "the export is larger than 512 MiB; export fewer items");
	return 0;
}

int source_count_file(struct source *s)
{
	return ++s->files > IMPORT_FILES_MAX
		       ? source_fail(s, "the export has more than 2,000 files")
		       : 0;
}

const char *source_base_name(const char *path)
{
	return strrchr(path, '/') ? strrchr(path, '/') + 1 : path;
}

static bool has_extension(const char *name, const char *extension)
{
	const char *dot = strrchr(name, '.');

	return dot && strcasecmp(dot, extension) == 0;
}

/* What macOS and Office leave beside files. */
static bool is_clutter(const char *path)
{
	const char *name = source_base_name(path);

	return *name == '.' || strncmp(name, "~$", 2) == 0 || strcmp(name, "__MACOSX") == 0;
}

bool source_accept_file(struct source *s, const char *name, const char *special)
{
	static const char *const archives[] = { ".tar", ".zip", ".gz",	".tgz", ".bz2",
						".xz",	".zst", ".rar", ".7z" };
	const char *reason = is_clutter(name) ? "hidden or temporary" : special;

	for (size_t i = 0; !reason && i < sizeof(archives) / sizeof(archives[0]); i++)
		if (has_extension(name, archives[i]))
			reason = nested;
	if (!reason && !has_extension(name, ".csv") && strcasecmp(name, "header.txt") != 0)
		reason = "not CSV";
	if (reason)
		bat_ignore(s->bat, name, reason, is_clutter(name) || has_extension(name, ".lua"));
	return !reason;
}

/* ---- folders ------------------------------------------------------------------------- */

static int read_folder(struct source *s, const char *folder, int depth);

static int read_file(struct source *s, const char *path, int depth)
{
	const char *special = NULL;
	struct stat is;
	FILE *in;
	int rc;

	if (source_count_file(s))
		return s->e->code;
	if (lstat(path, &is) < 0)
		return db_error_set(s->e, DB_EINPUT, "%.300s: %s.", path, strerror(errno));
	if (S_ISDIR(is.st_mode) && depth < FOLDER_DEPTH_MAX && !is_clutter(path))
		return read_folder(s, path, depth + 1);
	if (S_ISDIR(is.st_mode))
		special = "subfolders more than 4 levels deep are not read";
	else if (stat(path, &is) == 0 && !S_ISREG(is.st_mode))
		special = S_ISDIR(is.st_mode) ? "links to folders are not followed"
					      : "not a regular file";
	if (!source_accept_file(s, source_base_name(path), special))
		return 0;
	in = fopen(path, "re");
	if (!in)
		return db_error_set(s->e, DB_EINPUT, "%.300s: %s.", path, strerror(errno));
	rc = source_check_size(s, (uint64_t)is.st_size);
	s->bytes += (uint64_t)is.st_size;
	if (!rc)
		rc = bat_read(s->bat, in, source_base_name(path), NULL, s->e);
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
		if (!rc && strcmp(entries[i]->d_name, ".") != 0 &&
		    strcmp(entries[i]->d_name, "..") != 0)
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
	for (size_t i = 0; i < json_array_size(bat_ignored(s->bat)); i++) {
		const json_t *entry = json_array_get(bat_ignored(s->bat), i);

		if (strcmp(json_string_value(json_object_get(entry, "reason")), nested) == 0)
			return db_error_set(s->e, DB_EINPUT,
					    "%.200s: there is nothing to import but the archive "
					    "'%.200s'; import that file itself.",
					    s->path,
					    json_string_value(json_object_get(entry, "file")));
	}
	if (bat_unrecognized(s->bat)) {
		*s->e = *bat_unrecognized(s->bat);
		return s->e->code;
	}
	return source_fail(
		s,
		"there is nothing to import. Rehome reads CSV files of Bulk Administration, such "
		"as phone.csv, devicepool.csv and enduser.csv, and recognizes them by their "
		"names or headings");
}

int import_read(struct bat *bat, const char *path, struct db_error *e)
{
	struct source s = { .bat = bat, .path = path, .e = e };
	struct stat is;
	FILE *in;
	int rc;

	if (strcmp(path, "-") == 0) {
		s.path = "standard input";
		return check_content(&s, source_read_stream(&s, stdin));
	}
	in = fopen(path, "re");
	if (!in)
		return source_fail(&s, strerror(errno));
	if (fstat(fileno(in), &is) < 0)
		rc = source_fail(&s, strerror(errno));
	else if (S_ISDIR(is.st_mode))
		rc = read_folder(&s, path, 0);
	else
		rc = source_check_size(&s, (uint64_t)is.st_size) ? e->code
								 : source_read_stream(&s, in);
	fclose(in);
	return check_content(&s, rc);
}

int import_read_memory(struct bat *bat, const char *name, const void *bytes, size_t size,
		       struct db_error *e)
{
	struct source s = { .bat = bat, .path = name, .e = e };
	FILE *in = fmemopen((void *)(uintptr_t)bytes, size, "r");
	int rc;

	if (!in)
		abort();
	rc = source_read_stream(&s, in);
	fclose(in);
	return check_content(&s, rc);
}
