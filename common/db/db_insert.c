/* The INSERT statements that records and `rehome admin` share. */
#include "common/db/db_field.h"

#include <stdio.h>
#include <string.h>

#include "common/db/db_private.h"

const char admin_empty[] = "";

/* "tkclass = 1, tkmodel = 72" as columns, or as values. */
static void append_constants(sqlite3_str *s, const char *constant, bool values)
{
	for (const char *c = constant; c && *c;) {
		const int name = (int)strcspn(c, " "), all = (int)strcspn(c, ",");

		sqlite3_str_appendf(s, ", %.*s", values ? all - name - 3 : name,
				    values ? c + name + 3 : c);
		c += all;
		c += strspn(c, ", ");
	}
}

int db_insert(struct db *db, const char *table, const char *constant, const struct db_value *values,
	      size_t n, char pkid[DB_PKID])
{
	sqlite3_str *s = sqlite3_str_new(NULL);
	sqlite3_stmt *stmt;
	int rc;

	sqlite3_str_appendf(s, "INSERT INTO %s (pkid", table);
	append_constants(s, constant, false);
	for (size_t i = 0; i < n; i++)
		sqlite3_str_appendf(s, ", %s", values[i].column);
	sqlite3_str_appendall(s, ") VALUES (?");
	append_constants(s, constant, true);
	for (size_t i = 0; i < n; i++)
		sqlite3_str_appendall(s, ", ?");
	sqlite3_str_appendall(s, ")");
	db_pkid(db, pkid);
	stmt = db_bind(db, db_prepare(db, s), "s", pkid);
	for (size_t i = 0; stmt && i < n; i++) {
		const char *text = values[i].text;

		sqlite3_bind_text(stmt, (int)i + 2, *text || text == admin_empty ? text : NULL, -1,
				  SQLITE_TRANSIENT);
	}
	db_row(stmt, &rc);
	return rc;
}

int db_insert_member(struct db *db, const struct admin_list *list, const char *constant,
		     const char *owner, const char *member, int position)
{
	char pkid[DB_PKID], order[16];
	const struct db_value values[] = { { list->link, owner },
					   { list->column, member },
					   { list->order, order } };

	snprintf(order, sizeof(order), "%d", list->first + position);
	return db_insert(db, list->table, constant, values, list->order ? 3 : 2, pkid);
}

int db_insert_map(struct db *db, const char *device, const char *number)
{
	char pkid[DB_PKID];

	db_pkid(db, pkid);
	return db_exec(db, DB_S_HUNT_PILOT_MAP, "sss", pkid, device, number);
}
