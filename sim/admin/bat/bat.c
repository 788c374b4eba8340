/* The lifecycle of a BAT import, and the order in which it writes. */
#include "sim/admin/bat/bat_private.h"

#include <stdlib.h>
#include <string.h>
#include <time.h>
#include <unistd.h>

#include <sqlite3.h>

#define PROGRESS_DELAY_MS    500
#define PROGRESS_INTERVAL_MS 200

static int64_t now_ms(void)
{
	struct timespec now;

	clock_gettime(CLOCK_MONOTONIC, &now);
	return (int64_t)now.tv_sec * 1000 + now.tv_nsec / 1000000;
}

struct bat *bat_new(void)
{
	struct bat *bat = calloc(1, sizeof(*bat));

	if (!bat)
		abort();
	bat->memory = sim_memory_new();
	bat->input = json_pack("{s:[], s:[], s:[]}", "ignored_files", "ignored_columns", "remarks");
	bat->terminal = isatty(STDERR_FILENO);
	bat->shown_ms = now_ms() + PROGRESS_DELAY_MS - PROGRESS_INTERVAL_MS;
	return bat;
}

/* Empties the tables of a bat_write, or with `again` false, frees them. */
static void reset(struct bat *bat, bool again)
{
	json_t **tables[] = {
		&bat->report, &bat->notes,	 &bat->counts,	    &bat->names,
		&bat->seen,   &bat->assumed_css, &bat->controllers, &bat->not_imported
	};

	for (size_t i = 0; i < sizeof(tables) / sizeof(tables[0]); i++) {
		json_decref(*tables[i]);
		*tables[i] = again ? json_object() : NULL;
	}
	bat_forget_numbers(bat);
}

void bat_free(struct bat *bat)
{
	reset(bat, false);
	json_decref(bat->input);
	sim_memory_free(&bat->memory);
	free(bat);
}

size_t bat_files(const struct bat *bat)
{
	return bat->files_n;
}

const json_t *bat_ignored(const struct bat *bat)
{
	return json_object_get(bat->input, "ignored_files");
}

const struct db_error *bat_unrecognized(const struct bat *bat)
{
	return bat->unrecognized.code ? &bat->unrecognized : NULL;
}

bool bat_modified(const struct bat *bat)
{
	return bat->modified;
}

void bat_progress(struct bat *bat, const char *doing, size_t done, size_t total)
{
	if (!bat->terminal || done % 64 || now_ms() - bat->shown_ms < PROGRESS_INTERVAL_MS)
		return;
	bat->shown_ms = now_ms();
	bat->shown = true;
	if (total)
		fprintf(stderr, "\rImporting %s: %zu of %zu\033[K", doing, done, total);
	else
		fprintf(stderr, "\rReading %.40s: %zu rows\033[K", doing, done);
}

void bat_progress_end(struct bat *bat)
{
	if (bat->shown)
		fputs("\r\033[K", stderr);
	bat->shown = false;
}

int bat_each(struct bat *bat, enum bat_file file,
	     int (*each)(struct bat *bat, struct bat_row *row, struct db_error *e),
	     struct db_error *e)
{
	size_t total = 0, done = 0;
	int rc = 0;

	for (const struct bat_row *row = bat->rows[file]; row; row = row->next)
		total++;
	json_object_clear(bat->names);
	for (struct bat_row *row = bat->rows[file]; row && !rc; row = row->next) {
		rc = each(bat, row, e);
		bat_progress(bat, bat_kind(file)->plural, ++done, total);
	}
	return rc;
}

static int exists(struct bat *bat, const char *sql, bool *found, struct db_error *e)
{
	char value[2];
	int rc = admin_look(bat->admin, sql, 0, NULL, value, sizeof(value), e);

	*found = *value;
	return rc;
}

/* Where neither the export nor the database defines any object of a type, an unknown name is a
 * missing file and not a typing error. */
static int survey(struct bat *bat, struct db_error *e)
{
	static const struct {
		enum bat_file file;
		const char *sql;
	} types[] = {
		{ BAT_GROUP, "SELECT 1 FROM callmanagergroupmember" },
		{ BAT_POOL, "SELECT 1 FROM devicepool WHERE name <> 'Default'" },
		{ BAT_PARTITION, "SELECT 1 FROM routepartition" },
		{ BAT_CSS, "SELECT 1 FROM callingsearchspace" },
	};
	int rc = exists(bat, "SELECT 1 FROM numplan WHERE dnorpattern >= '+' AND dnorpattern < ','",
			&bat->plain_plus, e);

	if (!rc)
		rc = exists(bat, "SELECT 1 FROM device", &bat->had_devices, e);
	for (size_t i = 0; !rc && i < sizeof(types) / sizeof(types[0]); i++) {
		bool defined;

		rc = exists(bat, types[i].sql, &defined, e);
		bat->assumes[types[i].file] =
			(bat->flags & BAT_ASSUME) && !defined && !bat->rows[types[i].file];
	}
	return rc;
}

static int count_placeholders(struct bat *bat, char count[DB_NAME], struct db_error *e)
{
	return admin_look(bat->admin, "SELECT count(*) FROM rehomeplaceholder", 0, NULL, count,
			  DB_NAME, e);
}

int bat_write(struct bat *bat, struct admin *admin, unsigned flags, struct db_error *e)
{
	static int (*const steps[])(struct bat *, struct db_error *) = {
		survey,
		bat_write_cluster,
		bat_write_classes,
		bat_write_users,
		bat_write_devices,
		bat_write_trunks,
		bat_write_patterns,
		bat_write_hunting,
		bat_write_rights,
		bat_finish_classes,
		bat_finish_cluster,
		bat_check_plus,
	};
	const int64_t last_change = db_last_change(admin->db);
	char before[DB_NAME] = "", after[DB_NAME] = "";
	int rc;

	reset(bat, true);
	bat->admin = admin;
	bat->flags = flags;
	bat->modified = false;
	admin->any_lines = true;
	admin->known_keys = json_object();
	sqlite3_exec(db_sqlite(admin->db), "PRAGMA cache_size = -262144", NULL, NULL, NULL);
	rc = count_placeholders(bat, before, e);
	for (size_t i = 0; !rc && i < sizeof(steps) / sizeof(steps[0]); i++)
		rc = steps[i](bat, e);
	if (!rc)
		rc = count_placeholders(bat, after, e);
	bat->modified = bat->modified || db_last_change(admin->db) != last_change ||
			strcmp(before, after) != 0;
	bat_progress_end(bat);
	json_decref(admin->known_keys);
	admin->known_keys = NULL;
	bat->admin = NULL;
	return rc;
}
