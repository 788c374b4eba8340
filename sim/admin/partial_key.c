#include "sim/admin/partial_key.h"

#include <sqlite3.h>

#include "common/base/e164.h"
#include "sim/admin/search.h"
#include "sim/admin/sentence.h"

bool admin_has_second_key(const struct admin_kind *kind)
{
	const struct admin_column *second = &kind->columns[1];

	return second->name && (second->how & (ADMIN_KEY | ADMIN_NEEDED)) == ADMIN_KEY;
}

int admin_stored_second_key(struct admin *a, const struct admin_object *o, char second[DB_NAME],
			    struct db_error *err)
{
	const struct admin_kind *kind = o->kind;
	const char *what = admin_reference(kind->columns[1].reference)->what;
	struct sentence s;
	sqlite3_stmt *row;
	int found = 0;

	sentence_begin(&s, "SELECT coalesce(");
	admin_column_sql(&s, &kind->columns[1]);
	sentence_add(&s, ", '') FROM %s WHERE %s AND " E164_SQL_SAME("t.%s", "?1") " LIMIT 2",
		     kind->from, kind->where ? kind->where : "1", kind->columns[0].name);
	row = admin_sql(a, s.text, 1, o->text, err);
	if (!row)
		return err->code;
	for (; sqlite3_step(row) == SQLITE_ROW; found++)
		snprintf(second, DB_NAME, "%s", (const char *)sqlite3_column_text(row, 0));
	if (sqlite3_reset(row))
		return db_last_error(a->db, "Looking up a name", err);
	if (found < 2)
		return found;
	return db_error_set(err, DB_EINPUT,
			    "there are several %s '%.100s'; add a column for the %s to say which "
			    "one is meant.",
			    kind->plural, o->text[0], what);
}
