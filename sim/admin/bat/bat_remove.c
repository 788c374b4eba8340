/* Removes the objects that were deleted in CUCM.
 *
 * They go before anything is written, so that the export can reuse their names and numbers, and
 * cannot refer to them. One that is still in use gets a temporary name instead, until its users
 * have been updated. If it is in use even then, it gets its name back. */
#include "sim/admin/bat/bat_update.h"

#include <string.h>

#include <sqlite3.h>

#include "common/db/db_bulk.h"
#include "sim/admin/sentence.h"
#include "sim/admin/unchecked.h"

#define ASIDE	      "908172635445" /* digits are valid in any name or number */
#define MANY_REMOVALS 20

static int run(struct bat *bat, const char *sql, const char *text, struct db_error *e)
{
	char none[1];

	return admin_look(bat->admin, sql, text ? 1 : 0, &text, none, sizeof(none), e);
}

static bool is_refusal(int rc)
{
	return rc == DB_EINUSE || rc == DB_ECONSTRAINT || rc == DB_EINPUT;
}

static int remove_with_parts(struct bat *bat, const struct bat_lacking *x, struct db_error *e)
{
	struct admin_object o = { .kind = bat_kind(x->type->file) };

	if (bat_read_key(bat, x->pkid, &o, e))
		return e->code;
	for (const char *const *sql = x->type->parts; sql && *sql; sql++)
		if (run(bat, *sql, x->pkid, e))
			return e->code;
	/* The parameters of a node, for example, have gone with it. */
	if (o.text[0] && admin_remove(bat->admin, &o, e))
		return e->code;
	return run(bat, "DELETE FROM rehomeimported WHERE pkid = ?1", x->pkid, e);
}

/* Sets x->gone, unless the object is in use. */
static int try_removing(struct bat *bat, struct bat_lacking *x, struct db_error *e)
{
	struct db_error why = { 0 };
	int rc;

	if (run(bat, "SAVEPOINT removal", NULL, e))
		return e->code;
	json_object_clear(bat->admin->known_keys);
	rc = remove_with_parts(bat, x, &why);
	if (rc && !is_refusal(rc)) {
		*e = why;
		return rc;
	}
	if (rc && run(bat, "ROLLBACK TO removal", NULL, e))
		return e->code;
	x->gone = !rc;
	if (x->gone)
		bat_removed(bat, bat_kind(x->type->file)->name, x->key);
	return run(bat, "RELEASE removal", NULL, e);
}

static int rename_to(struct bat *bat, const struct bat_lacking *x, const char *name,
		     struct db_error *e)
{
	const struct admin_object about = { .kind = bat_kind(x->type->file), .text = { x->key } };
	struct sentence s;

	sentence_begin(&s, "UPDATE %s SET %s = ?2 WHERE pkid = ?1", about.kind->table,
		       about.kind->columns[0].name);
	json_object_clear(bat->admin->known_keys);
	return admin_run(bat->admin, &about, "Keeping", s.text, 2,
			 (const char *[]){ x->pkid, name }, e);
}

bool bat_is_set_aside(const char *name)
{
	return strstr(name, ASIDE);
}

static int set_aside(struct bat *bat, const struct bat_lacking *x, size_t serial,
		     struct db_error *e)
{
	char name[BAT_NAME_SIZE];

	snprintf(name, sizeof(name), ASIDE "%zu%s", serial, strchr(x->name, '@') ? "@x" : "");
	return rename_to(bat, x, name, e);
}

/* Without an index, each removal searches all the rows that could refer to it. */
static int index_references(struct bat *bat, struct db_error *e)
{
	size_t n[BAT_FILES] = { 0 };

	for (const struct bat_lacking *x = bat->lacking; x; x = x->next)
		if (++n[x->type->file] == MANY_REMOVALS &&
		    db_index_references(bat->admin->db, bat_kind(x->type->file)->table, e))
			return e->code;
	return 0;
}

/* A note about a pattern with @ is all that the database has of it. */
static int remove_skipped_patterns(struct bat *bat, struct db_error *e)
{
	sqlite3_stmt *row = admin_sql(bat->admin,
				      "SELECT kind, name, partition FROM rehomeunchecked WHERE"
				      " reason = '" BAT_NEEDS_PLAN "'",
				      0, NULL, e);
	int rc = 0;

	if (!row)
		return e->code;
	while (!rc && sqlite3_step(row) == SQLITE_ROW) {
		const struct admin_object o = {
			.kind = admin_kind((const char *)sqlite3_column_text(row, 0)),
			.text = { sim_memory_text(bat->memory,
						  (const char *)sqlite3_column_text(row, 1)),
				  sim_memory_text(bat->memory,
						  (const char *)sqlite3_column_text(row, 2)) }
		};
		const enum bat_file file = o.kind ? bat_file_of_kind(o.kind) : BAT_FILES;
		char key[BAT_NAME_SIZE];

		if (file == BAT_FILES || bat_lists(bat, &o))
			continue;
		if (!bat->complete && bat->coverage[file] == BAT_ABSENT)
			continue;
		if (bat_is_unread(bat, 1ull << file) && !(bat->flags & BAT_REPLACE))
			continue;
		admin_key_text(&o, key, sizeof(key));
		bat_removed(bat, o.kind->name, key);
		rc = admin_unchecked_drop(bat->admin, o.kind->name, o.text[0], o.text[1], e);
	}
	sqlite3_reset(row);
	return rc;
}

int bat_begin_removal(struct bat *bat, struct db_error *e)
{
	size_t serial = 0;

	if (!bat->compares || !bat->had_objects)
		return 0;
	bat_list_rows(bat);
	if (bat_find_lacking(bat, false, &bat->lacking, e) || index_references(bat, e))
		return e->code;
	if (bat->removes && (bat->complete || (bat->flags & BAT_REPLACE)) &&
	    remove_skipped_patterns(bat, e))
		return e->code;
	for (struct bat_lacking *x = bat->lacking; x; x = x->next) {
		if (x->invented)
			continue; /* the export may need it again */
		if (try_removing(bat, x, e) || (!x->gone && set_aside(bat, x, serial++, e)))
			return e->code;
	}
	return 0;
}

/* Repeats until nothing more can be removed, because one removal can allow another. */
static int remove_unused(struct bat *bat, struct bat_lacking *list, struct db_error *e)
{
	for (bool again = true; again;) {
		again = false;
		for (struct bat_lacking *x = list; x; x = x->next) {
			if (x->gone)
				continue;
			if (try_removing(bat, x, e))
				return e->code;
			again = again || x->gone;
		}
	}
	return 0;
}

/* What the export no longer has now counts as added in Rehome, unless an invalid row may be its
 * only user. */
static int keep(struct bat *bat, const struct bat_lacking *x, struct db_error *e)
{
	const struct admin_kind *kind = bat_kind(x->type->file);
	const int rc = x->type->how & BAT_LATE ? 0 : rename_to(bat, x, x->name, e);

	if (is_refusal(rc))
		return db_error_set(e, DB_EINUSE,
				    "The export has another use for the name of the %s '%.150s', "
				    "which something that it lacks still uses; change or remove "
				    "that with 'rehome admin'.",
				    kind->title, x->key);
	if (rc)
		return rc;
	bat_kept(bat, kind, x->key);
	return bat->invalid_n ? 0
			      : run(bat, "DELETE FROM rehomeimported WHERE pkid = ?1", x->pkid, e);
}

static int remove_or_keep(struct bat *bat, struct bat_lacking *list, struct db_error *e)
{
	int rc = remove_unused(bat, list, e);

	for (const struct bat_lacking *x = list; x && !rc; x = x->next)
		if (!x->gone && !x->invented)
			rc = keep(bat, x, e);
	return rc;
}

/* A pool has route groups and a media list, whose devices can be in that pool. */
static int break_cycles(struct bat *bat, struct db_error *e)
{
#define UNUSED_POOLS                                                                               \
	"(SELECT pkid FROM devicepool WHERE name LIKE '" ASIDE "%' EXCEPT SELECT fkdevicepool"     \
	" FROM device WHERE name NOT LIKE '" ASIDE "%')"
	if (run(bat, "DELETE FROM devicepoolroutegroupmap WHERE fkdevicepool IN " UNUSED_POOLS,
		NULL, e))
		return e->code;
	return run(bat,
		   "UPDATE devicepool SET fkmediaresourcelist = NULL WHERE pkid IN " UNUSED_POOLS,
		   NULL, e);
}

int bat_finish_removal(struct bat *bat, struct db_error *e)
{
	struct bat_lacking *late;

	if (!bat->compares)
		return 0;
	if (bat->lacking && break_cycles(bat, e))
		return e->code;
	if (remove_or_keep(bat, bat->lacking, e) || bat_find_lacking(bat, true, &late, e) ||
	    remove_or_keep(bat, late, e))
		return e->code;
	json_object_clear(bat->names);
	return bat->lacking ? db_index_references(bat->admin->db, NULL, e) : 0;
}
