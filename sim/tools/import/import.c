#include "sim/tools/import/import.h"

#include <errno.h>
#include <fcntl.h>
#include <inttypes.h>
#include <limits.h>
#include <stdlib.h>
#include <string.h>
#include <sys/file.h>
#include <sys/stat.h>
#include <unistd.h>

#include <sqlite3.h>

#include "common/base/shell_text.h"
#include "common/db/db_bulk.h"
#include "common/db/db_schema.h"
#include "common/db/db_snapshot.h"
#include "sim/base/job.h"
#include "sim/base/json_text.h"
#include "sim/base/output.h"
#include "sim/base/wrap.h"
#include "sim/tools/import/source.h"

#define USER_VERSION_OFFSET 60 /* in the header of an SQLite file */

/* The number of objects that are now as the export has them. */
static uint64_t count_imported(const json_t *report)
{
	static const char *const outcomes[] = { "added", "changed", "unchanged" };
	const json_t *objects = json_object_get(report, "objects");
	uint64_t n = 0;

	for (size_t i = 0; i < json_array_size(objects); i++)
		for (size_t k = 0; k < sizeof(outcomes) / sizeof(outcomes[0]); k++)
			n += (uint64_t)json_integer_value(
				json_object_get(json_array_get(objects, i), outcomes[k]));
	return n;
}

static size_t count_removed(const json_t *report)
{
	const json_t *kinds = json_object_get(report, "removed");
	size_t n = 0;

	for (size_t i = 0; i < json_array_size(kinds); i++)
		n += json_array_size(json_object_get(json_array_get(kinds, i), "names"));
	return n;
}

static int check_imported(struct bat *bat, struct db_error *e)
{
	const json_t *report = bat_report(bat);
	const json_t *skipped = json_array_get(json_object_get(report, "skipped"), 0);
	const json_t *invalid = json_array_get(json_object_get(report, "invalid_rows"), 0);
	const char *reason = sim_json_string(skipped, "reason");

	if (count_imported(report) || count_removed(report))
		return 0;
	if (invalid)
		return db_error_set(
			e, DB_EINPUT,
			"The export has no valid row to import. %.100s: row %lld: %.400s",
			json_string_value(json_object_get(invalid, "file")),
			json_integer_value(json_object_get(invalid, "row")),
			json_string_value(json_object_get(invalid, "reason")));
	if (!skipped)
		return db_error_set(e, DB_EINPUT, "The export has no rows that Rehome imports.");
	return db_error_set(e, DB_EINPUT, "All rows of the export were skipped, including %.400s%s",
			    reason, *reason && strchr(".?", reason[strlen(reason) - 1]) ? "" : ".");
}

/* An import without changes leaves the file as it is, byte for byte. */
static int write_to(struct bat *bat, struct db *db, unsigned flags, bool is_new, struct db_error *e)
{
	const unsigned mode = (flags & IMPORT_MERGE ? BAT_MERGE : 0u) |
			      (flags & IMPORT_REPLACE ? BAT_REPLACE : 0u);
	struct admin admin;
	int rc = db_begin(db, e);

	if (rc)
		return rc;
	admin_open(&admin, db);
	rc = bat_write(bat, &admin, BAT_UPDATE | BAT_ASSUME | mode, e);
	admin_close(&admin);
	if (!rc)
		rc = check_imported(bat, e);
	if (!rc && (is_new || bat_modified(bat)))
		return db_commit(db, e);
	db_rollback(db);
	return rc;
}

/* Imports into a copy in memory. */
static int rehearse(struct bat *bat, const char *path, unsigned flags, struct db_error *e)
{
	struct db_template *image;
	struct db *db;
	int rc = db_open_snapshot(&db, path, e);

	if (rc)
		return rc;
	image = db_template_new(db);
	db_close(&db);
	rc = db_clone(&db, image, e);
	db_template_destroy(&image);
	if (!rc)
		rc = write_to(bat, db, flags, false, e);
	db_close(&db);
	return rc;
}

static bool is_current_version(const char *path)
{
	const int fd = open(path, O_RDONLY | O_CLOEXEC);
	unsigned char version[4] = { 0 };
	const bool read = fd >= 0 && pread(fd, version, sizeof(version), USER_VERSION_OFFSET) == 4;

	if (fd >= 0)
		close(fd);
	return read && (version[2] << 8 | version[3]) ==
			       db_current_schema.versions[db_current_schema.n - 1].number;
}

static int update(struct bat *bat, const char *path, unsigned flags, struct db_error *e)
{
	const bool dry_run = flags & IMPORT_DRY_RUN;
	struct db *db;
	/* Opening an old database upgrades it, which an import that fails must not do. */
	int rc = dry_run || !is_current_version(path) ? rehearse(bat, path, flags, e) : 0;

	if (rc || dry_run)
		return rc;
	rc = db_open(&db, path, DB_READ_WRITE, e);
	if (!rc)
		rc = write_to(bat, db, flags, false, e);
	db_close(&db);
	return rc;
}

/* SQLite would apply the log of a deleted database to a new one of the same name. */
static void remove_orphans(const char *path)
{
	static const char *const suffixes[] = { "-wal", "-shm", "-journal" };

	for (size_t i = 0; i < sizeof(suffixes) / sizeof(suffixes[0]); i++) {
		char orphan[PATH_MAX];

		if (snprintf(orphan, sizeof(orphan), "%s%s", path, suffixes[i]) < PATH_MAX &&
		    access(path, F_OK) != 0)
			unlink(orphan);
	}
}

/* Where a new database is written. The names are fixed, so that the next import finds what a killed
 * one has left; the lock tells those files from the ones of a running import. */
struct draft {
	char path[PATH_MAX], lock_path[PATH_MAX];
	int lock;
};

static void remove_draft(const struct draft *d)
{
	unlink(d->path);
	remove_orphans(d->path);
}

/* Waits for the lock and removes an earlier draft. Returns 0, or -1 with errno. */
static int begin_draft(struct draft *d, const char *database, int open_flags)
{
	struct stat file;

	snprintf(d->path, sizeof(d->path), "%s.import-new", database);
	snprintf(d->lock_path, sizeof(d->lock_path), "%s.import-lock", database);
	for (;;) {
		d->lock = open(d->lock_path, open_flags | O_RDWR | O_NOFOLLOW | O_CLOEXEC, 0666);
		if (d->lock < 0)
			return -1;
		flock(d->lock, LOCK_EX); /* a file system without locks is still usable */
		if (fstat(d->lock, &file) < 0 || file.st_nlink)
			break;
		close(d->lock); /* its holder has removed it */
	}
	remove_draft(d);
	return 0;
}

static void end_draft(const struct draft *d)
{
	remove_draft(d);
	unlink(d->lock_path);
	close(d->lock);
}

/* The file gets its name only when it is complete. */
static int publish(struct db *memory, const char *path, struct db_error *e)
{
	struct draft draft;
	struct sim_error err;
	int rc;

	if (sim_output_prepare(path, &err) < 0)
		return db_error_set(e, DB_EACCESS, "%.500s.", err.text);
	if (begin_draft(&draft, path, O_CREAT) < 0)
		return db_error_set(e, DB_EIO, "Cannot create '%.300s': %s.", path,
				    strerror(errno));
	rc = db_copy_to(memory, draft.path, e);
	if (!rc)
		remove_orphans(path);
	if (!rc && sim_rename_new(draft.path, path) < 0)
		rc = db_error_set(e, DB_EIO, "Cannot create '%.300s': %s.", path, strerror(errno));
	end_draft(&draft);
	return rc;
}

/* Invalid rows can be skipped only if they can be undone. */
static int fill(struct bat *bat, struct db *db, unsigned flags, struct db_error *e)
{
	int rc = db_load_begin(db, (flags & IMPORT_SKIP_INVALID) || bat_has_media(bat), e);

	if (!rc)
		rc = write_to(bat, db, flags, true, e);
	return rc ? rc : db_load_end(db, e);
}

static int create(struct bat *bat, const char *path, unsigned flags, struct db_error *e)
{
	struct db *db;
	sigset_t all, before;
	int rc = db_memory(&db, e);

	if (!rc)
		rc = fill(bat, db, flags, e);
	/* A signal waits until the temporary file has been renamed or removed. */
	sigfillset(&all);
	sigprocmask(SIG_BLOCK, &all, &before);
	if (!rc && !(flags & IMPORT_DRY_RUN))
		rc = publish(db, path, e);
	sigprocmask(SIG_SETMASK, &before, NULL);
	db_close(&db);
	return rc;
}

int import_export(const char *export, const char *database, unsigned flags, json_t **report,
		  struct sim_error *err)
{
	const bool exists = access(database, F_OK) == 0, dry_run = flags & IMPORT_DRY_RUN;
	struct bat *bat = bat_new();
	struct db_error e = { 0 };
	struct draft left;
	bool could_skip;
	int rc;

	if (!dry_run && begin_draft(&left, database, 0) == 0)
		end_draft(&left);
	if (flags & IMPORT_SKIP_INVALID)
		bat_skip_invalid(bat);
	rc = import_read(bat, export, &e);
	if (!rc)
		rc = exists ? update(bat, database, flags, &e) : create(bat, database, flags, &e);
	if (!rc && report) {
		*report = json_pack("{s:o, s:b, s:b}", "database", sim_json_text(database),
				    "created", !exists, "dry_run", dry_run);
		json_object_update(*report, bat_report(bat));
		if (!exists)
			json_object_set_new(*report, "modified", json_true());
	}
	could_skip = bat_could_skip(bat);
	bat_free(bat);
	if (!rc)
		return 0;
	sim_fail_db(err, NULL, &e);
	sim_error_append(err, " Nothing was imported.");
	if (could_skip)
		sim_error_append(err, " To import the valid rows only, use --skip-invalid.");
	return -1;
}

static const char *verdict(const json_t *report)
{
	const bool dry_run = json_is_true(json_object_get(report, "dry_run"));

	if (json_is_true(json_object_get(report, "created")))
		return dry_run ? "would be created (dry run)" : "created";
	if (!json_is_true(json_object_get(report, "modified")))
		return dry_run ? "already up to date (dry run)" : "already up to date";
	return dry_run ? "would be updated (dry run)" : "updated";
}

static void print_summary(const char *database, const json_t *report, bool verbose)
{
	static const struct {
		const char *key, *one, *many;
	} gaps[] = {
		{ "invalid_rows", "invalid row left out", "invalid rows left out" },
		{ "placeholders", "placeholder", "placeholders" },
		{ "assumed", "assumed setting", "assumed settings" },
	};
	char counts[200] = "";

	if (count_removed(report))
		snprintf(counts, sizeof(counts), ", %zu removed", count_removed(report));
	for (size_t i = 0; i < sizeof(gaps) / sizeof(gaps[0]); i++) {
		const size_t n = json_array_size(json_object_get(report, gaps[i].key));

		if (n)
			snprintf(counts + strlen(counts), sizeof(counts) - strlen(counts),
				 ", %zu %s", n, n == 1 ? gaps[i].one : gaps[i].many);
	}
	sim_wrap("%s: %s; %" PRIu64 " object%s%s.\n", database, verdict(report),
		 count_imported(report), count_imported(report) == 1 ? "" : "s", counts);
	bat_print(report, verbose, stdout);
	if (json_is_true(json_object_get(report, "dry_run")))
		puts("\nNothing was written. To import, run the command without --dry-run.");
	else
		printf("\nNext: rehome audit --database %s\n", SHELL_WORD(database));
}

int import_command(struct sim_command *command, struct sim_error *err)
{
	const char *database = sim_command_value(command, "database");
	const unsigned flags =
		(sim_command_value(command, "dry-run") ? IMPORT_DRY_RUN : 0u) |
		(sim_command_value(command, "skip-invalid") ? IMPORT_SKIP_INVALID : 0u) |
		(sim_command_value(command, "merge") ? IMPORT_MERGE : 0u) |
		(sim_command_value(command, "replace") ? IMPORT_REPLACE : 0u);
	json_t *report;

	if (sim_command_value(command, "headings")) {
		bat_print_headings(stdout);
		return 0;
	}
	if (!sim_command_value(command, "export"))
		return sim_fail(err, SIM_USAGE,
				"import needs EXPORT, a tar or zip file, a folder or a CSV file");
	if (!database || !*database)
		return sim_fail(err, SIM_USAGE,
				"import needs --database FILE, the database to create or update");
	if ((flags & IMPORT_MERGE) && (flags & IMPORT_REPLACE))
		return sim_fail(err, SIM_USAGE, "import takes --merge or --replace, but not both");
	if (import_export(sim_command_value(command, "export"), database, flags, &report, err) < 0)
		return -1;
	sim_job_checked(count_imported(report));
	if (sim_command_value(command, "json")) {
		sim_json_print(stdout, report);
		return 0;
	}
	print_summary(database, report, sim_command_value(command, "verbose") != NULL);
	json_decref(report);
	return 0;
}
