#include "tests/lib/bat_fixture.h"

#include <check.h>
#include <stdlib.h>
#include <string.h>

#include <sqlite3.h>

#include "sim/admin/kind.h"
#include "sim/base/json_text.h"
#include "sim/base/lua_token.h"
#include "sim/tools/import/source.h"

struct db *bat_db;
json_t *bat_summary;
struct db_error bat_error;
bool bat_skips;
unsigned bat_mode;

void bat_set_up(void)
{
	bat_skips = false;
	bat_mode = BAT_MERGE;
	ck_assert_int_eq(db_memory(&bat_db, &bat_error), 0);
}

void bat_tear_down(void)
{
	db_close(&bat_db);
	json_decref(bat_summary);
	bat_summary = NULL;
}

int bat_try(const char *export)
{
	struct bat *bat = bat_new();
	struct admin admin;
	int rc = 0;

	if (bat_skips)
		bat_skip_invalid(bat);
	while (!rc && *export) {
		const char *text = strchr(export, '\n') + 1, *next = strstr(text - 1, "\n#");
		char name[64];

		snprintf(name, sizeof(name), "%.*s", (int)(text - export - 2), export + 1);
		export = next ? next + 1 : text + strlen(text);
		rc = import_read_memory(bat, name, text, (size_t)(export - text), &bat_error);
	}
	ck_assert_int_eq(db_begin(bat_db, NULL), 0);
	admin_open(&admin, bat_db);
	if (!rc)
		rc = bat_write(bat, &admin, BAT_UPDATE | BAT_ASSUME | bat_mode, &bat_error);
	admin_close(&admin);
	if (rc) {
		db_rollback(bat_db);
	} else {
		ck_assert_int_eq(db_commit(bat_db, NULL), 0);
		json_decref(bat_summary);
		bat_summary = json_incref(bat_report(bat));
	}
	bat_free(bat);
	return rc;
}

#define KINDS_MAX 128

static void count_rows(long rows[KINDS_MAX])
{
	const struct admin_kind *kind;
	char sql[4096];

	for (size_t i = 0; (kind = admin_kind_at(i)); i++) {
		ck_assert_uint_lt(i, KINDS_MAX);
		snprintf(sql, sizeof(sql), "SELECT count(*) FROM %s WHERE %s", kind->from,
			 kind->where ? kind->where : "1");
		/* All parameters exist from the start. */
		rows[i] = strstr(sql, "temp.") ? 0 : strtol(bat_query(sql), NULL, 10);
	}
}

/* Each type that has more rows than before must be in the summary. */
static void check_counted(const long before[KINDS_MAX])
{
	/* Views of other types, and the member lists of nodes, groups and users. */
	static const char parts[] = "device service groupmember membership controlled";
	const json_t *objects = json_object_get(bat_summary, "objects");
	const struct admin_kind *kind;
	long after[KINDS_MAX] = { 0 };

	count_rows(after);
	for (size_t i = 0; (kind = admin_kind_at(i)); i++) {
		const struct sim_lua_token name = sim_lua_token(kind->name);
		bool counted = after[i] <= before[i] || sim_lua_token_in(&name, parts);

		for (size_t k = 0; k < json_array_size(objects); k++)
			counted |= !strcmp(sim_json_string(json_array_get(objects, k), "kind"),
					   kind->name);
		ck_assert_msg(counted, "the type %s was written, but not counted", kind->name);
	}
}

void bat_import(const char *export)
{
	json_t *first;
	int64_t last;
	long rows[KINDS_MAX] = { 0 };

	count_rows(rows);
	ck_assert_msg(bat_try(export) == 0, "%s", bat_error.text);
	check_counted(rows);
	ck_assert_str_eq(bat_query("PRAGMA foreign_key_check"), "");
	first = json_incref(bat_summary);
	last = db_last_change(bat_db);
	ck_assert_msg(bat_try(export) == 0, "again: %s", bat_error.text);
	ck_assert_msg(db_last_change(bat_db) == last, "changed again: %s",
		      bat_query("SELECT * FROM rehomechange ORDER BY id DESC LIMIT 1"));
	ck_assert(json_is_false(json_object_get(bat_summary, "modified")));
	json_decref(bat_summary);
	bat_summary = first;
}

const char *bat_query(const char *sql)
{
	static char text[1 << 16];
	sqlite3_stmt *stmt;
	size_t n = 0;

	text[0] = '\0';
	ck_assert_msg(sqlite3_prepare_v2(db_sqlite(bat_db), sql, -1, &stmt, NULL) == SQLITE_OK,
		      "%s", sqlite3_errmsg(db_sqlite(bat_db)));
	for (int row = 0; sqlite3_step(stmt) == SQLITE_ROW; row++)
		for (int i = 0; i < sqlite3_column_count(stmt) && n < sizeof(text); i++) {
			const char *value = (const char *)sqlite3_column_text(stmt, i);

			n += (size_t)snprintf(text + n, sizeof(text) - n, "%s%s",
					      i	    ? "|"
					      : row ? " "
						    : "",
					      value ? value : "");
		}
	sqlite3_finalize(stmt);
	return text;
}

bool bat_noted(const char *section, const char *reason, const char *name)
{
	const json_t *notes = json_object_get(bat_summary, section);

	for (size_t i = 0; i < json_array_size(notes); i++) {
		const json_t *note = json_array_get(notes, i),
			     *names = json_object_get(note, "names");

		if (!strstr(json_string_value(json_object_get(note, "reason")), reason))
			continue;
		for (size_t k = 0; k < json_array_size(names); k++)
			if (strcmp(json_string_value(json_array_get(names, k)), name) == 0)
				return true;
	}
	return false;
}
