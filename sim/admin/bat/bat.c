/* The lifecycle of a BAT import, and the order in which it writes. */
#include "sim/admin/bat/bat_update.h"

#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include <sqlite3.h>

#include "common/base/checked.h"

struct bat *bat_new(void)
{
	struct bat *bat = checked_calloc(1, sizeof(*bat));

	bat->memory = sim_memory_new();
	bat->input = json_pack("{s:[], s:[], s:[]}", "ignored_files", "ignored_columns", "remarks");
	bat->progress = sim_progress_on(STDERR_FILENO);
	return bat;
}

/* Empties the tables of a bat_write, or with `again` false, frees them. */
static void reset(struct bat *bat, bool again)
{
	json_t **tables[] = { &bat->report,	 &bat->notes,	     &bat->counts,
			      &bat->names,	 &bat->seen,	     &bat->assumed_css,
			      &bat->controllers, &bat->not_imported, &bat->listed,
			      &bat->stock,	 &bat->references,   &bat->removed,
			      &bat->kept };

	for (size_t i = 0; i < sizeof(tables) / sizeof(tables[0]); i++) {
		json_decref(*tables[i]);
		*tables[i] = again ? json_object() : NULL;
	}
	bat_forget_numbers(bat);
	bat->settings = NULL;
	bat->lacking = NULL;
	bat->comparisons = 0;
	bat->modified = false;
}

void bat_free(struct bat *bat)
{
	reset(bat, false);
	json_decref(bat->input);
	sim_memory_free(&bat->memory);
	free(bat);
}

void bat_expect_single_file(struct bat *bat)
{
	bat->is_single_file = true;
}

size_t bat_files(const struct bat *bat)
{
	return bat->files_n;
}

const json_t *bat_ignored(const struct bat *bat)
{
	return json_object_get(bat->input, "ignored_files");
}

const json_t *bat_ignored_columns(const struct bat *bat)
{
	return json_object_get(bat->input, "ignored_columns");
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
	if (total)
		sim_progress_show(&bat->progress, "Importing %s: %zu of %zu", doing, done, total);
	else
		sim_progress_show(&bat->progress, "Reading %.40s: %zu rows", doing, done);
}

int bat_each(struct bat *bat, enum bat_file file,
	     int (*each)(struct bat *bat, struct bat_row *row, struct db_error *e),
	     struct db_error *e)
{
	size_t total = 0, done = 0;
	int rc = 0;

	for (const struct bat_row *row = bat->rows[file]; row; row = row->next)
		total++;
	if (!bat->names_fixed)
		json_object_clear(bat->names);
	for (struct bat_row *row = bat->rows[file]; row && !rc; row = row->next) {
		bat->fault.row = NULL;
		if (!row->invalid)
			rc = bat_reject(bat, row, each(bat, row, e), e);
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

static int survey(struct bat *bat, struct db_error *e)
{
	int rc = exists(bat, "SELECT 1 FROM numplan WHERE dnorpattern >= '+' AND dnorpattern < ','",
			&bat->plain_plus, e);

	return rc ? rc
		  : exists(bat,
			   "SELECT 1 FROM device UNION ALL SELECT 1 FROM devicepool"
			   " WHERE name <> 'Default'",
			   &bat->was_configured, e);
}

static int decide_scope(struct bat *bat, struct db_error *e)
{
	if (exists(bat,
		   "SELECT 1 FROM numplan UNION ALL SELECT 1 FROM device UNION ALL SELECT 1 FROM"
		   " voicemessagingpilot UNION ALL SELECT 1 FROM processnode WHERE nodeid > 1"
		   " UNION ALL SELECT 1 FROM routepartition UNION ALL SELECT 1 FROM enduser"
		   " UNION ALL SELECT 1 FROM applicationuser UNION ALL SELECT 1 FROM "
		   "rehomeimported",
		   &bat->had_objects, e) ||
	    exists(bat, "SELECT 1 FROM rehomeimported WHERE complete = 't'", &bat->knows_origins,
		   e))
		return e->code;
	bat->complete = (bat->flags & BAT_ASSUME) && bat_is_complete(bat);
	bat->removes = (bat->flags & (BAT_ASSUME | BAT_MERGE)) == BAT_ASSUME;
	bat->compares = bat->complete || (bat->had_objects && bat->removes);
	if (bat->had_objects && !bat->complete && (bat->flags & BAT_ASSUME))
		bat_find_updates(bat);
	return 0;
}

/* Sets a key to the result of a query, as an array of objects. */
static int list(struct bat *bat, json_t *to, const char *key, const char *sql, struct db_error *e)
{
	sqlite3_stmt *stmt = admin_sql(bat->admin, sql, 0, NULL, e);
	json_t *rows = json_array();

	while (stmt && sqlite3_step(stmt) == SQLITE_ROW) {
		json_t *row = json_object();

		for (int i = 0; i < sqlite3_column_count(stmt); i++)
			json_object_set_new(
				row, sqlite3_column_name(stmt, i),
				bat_string((const char *)sqlite3_column_text(stmt, i), SIZE_MAX));
		json_array_append_new(rows, row);
	}
	sqlite3_reset(stmt);
	json_object_set_new(to, key, rows);
	return stmt ? 0 : e->code;
}

/* The tables that say what the database does not know. They have no change log. */
static int list_gaps(struct bat *bat, json_t *to, struct db_error *e)
{
	if (list(bat, to, "placeholders", "SELECT * FROM rehomeplaceholder ORDER BY 1, 2", e))
		return e->code;
	return list(bat, to, "not_checked", "SELECT * FROM rehomeunchecked ORDER BY 1, 2, 3", e);
}

static int write_pass(struct bat *bat, struct db_error *e)
{
	static int (*const steps[])(struct bat *, struct db_error *) = {
		decide_scope,	       bat_begin_removal,    survey,
		bat_write_cluster,     bat_write_classes,    bat_write_users,
		bat_write_devices,     bat_write_trunks,     bat_write_patterns,
		bat_write_hunting,     bat_write_media,	     bat_write_rights,
		bat_mark_new_database, bat_finish_removal,   bat_finish_classes,
		bat_finish_cluster,    bat_finish_unchecked, bat_check_plus,
		bat_report_settings,   bat_report_invalid,
	};
	int rc = 0;

	reset(bat, true);
	bat_drop_invalid(bat);
	json_object_clear(bat->admin->known_keys);
	for (size_t i = 0; !rc && i < sizeof(steps) / sizeof(steps[0]); i++)
		rc = steps[i](bat, e);
	return rc;
}

static int run(struct bat *bat, const char *sql, struct db_error *e)
{
	return sqlite3_exec(db_sqlite(bat->admin->db), sql, NULL, NULL, NULL) == SQLITE_OK
		       ? 0
		       : db_last_error(bat->admin->db, "Leaving out invalid rows", e);
}

/* Repeats the pass until it finds no more invalid rows. See bat_invalid.c. */
static int write_valid(struct bat *bat, struct db_error *e)
{
	int rc = run(bat, "SAVEPOINT pass", e);

	while (!rc) {
		const size_t known = bat->invalid_n;

		rc = write_pass(bat, e);
		if (bat->invalid_n == known)
			return rc ? rc : run(bat, "RELEASE pass", e);
		/* Another error may have been caused by what an invalid row left behind. */
		if (!sqlite3_get_autocommit(db_sqlite(bat->admin->db)))
			rc = run(bat, "ROLLBACK TO pass", e);
	}
	return rc;
}

static void warn_of_earlier_placeholders(struct bat *bat, const json_t *before, const json_t *after)
{
	json_t *earlier = json_object();
	const json_t *p;
	size_t i;

	json_array_foreach(json_object_get(before, "placeholders"), i, p) json_object_set_new(
		earlier, json_string_value(json_object_get(p, "name")), json_true());
	json_array_foreach(json_object_get(after, "placeholders"), i, p)
	{
		const char *name = json_string_value(json_object_get(p, "name"));

		if (json_object_get(earlier, name))
			bat_warn_as(bat, "placeholder", "these remain from earlier imports", name);
	}
	json_decref(earlier);
}

int bat_write(struct bat *bat, struct admin *admin, unsigned flags, struct db_error *e)
{
	const int64_t last_change = db_last_change(admin->db);
	json_t *before = json_object(), *after = json_object(), *used;
	int rc;

	bat->admin = admin;
	bat->flags = flags;
	admin->any_lines = true;
	admin->known_keys = json_object();
	sqlite3_exec(db_sqlite(admin->db), "PRAGMA cache_size = -262144", NULL, NULL, NULL);
	rc = list_gaps(bat, before, e);
	used = bat_used_elsewhere(bat, json_object_get(before, "placeholders"));
	if (!rc)
		rc = bat->skips_invalid ? write_valid(bat, e) : write_pass(bat, e);
	if (!rc && (flags & BAT_ASSUME) && !(bat->complete && bat->removes))
		rc = bat_remove_unused(bat, used, e);
	if (!rc)
		rc = list_gaps(bat, after, e);
	bat->modified = bat->modified || db_last_change(admin->db) != last_change ||
			!json_equal(before, after);
	if (flags & BAT_ASSUME)
		warn_of_earlier_placeholders(bat, before, after);
	json_object_update_new(bat->report, after);
	json_decref(before);
	json_decref(used);
	sim_progress_clear(&bat->progress);
	json_decref(admin->known_keys);
	admin->known_keys = NULL;
	bat->admin = NULL;
	return rc;
}
