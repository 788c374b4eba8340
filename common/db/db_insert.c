/* The INSERT statements that records and `rehome admin` share. */
#include "common/db/db_field.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "common/db/db_private.h"

const char admin_empty[] = "";

/* An import builds a statement for each row, and this is much faster than sqlite3_str_appendf(). */
struct items {
	char text[4096];
	size_t n;
};

static void add_item(struct items *list, const char *item, size_t n)
{
	if (list->n + n + 2 >= sizeof(list->text))
		abort();
	memcpy(list->text + list->n, ", ", 2);
	memcpy(list->text + list->n + 2, item, n);
	list->text[list->n += n + 2] = '\0';
}

int db_insert(struct db *db, const char *table, const char *constant, const struct db_value *values,
	      size_t n, char pkid[DB_PKID])
{
	sqlite3_str *s = sqlite3_str_new(NULL);
	struct items columns, row;
	sqlite3_stmt *stmt;
	int rc;

	columns.n = row.n = 0;
	*columns.text = *row.text = '\0';
	for (const char *c = constant; c && *c;
	     c += strspn(c, ", ")) { /* "tkclass = 1, tkmodel = 72" */
		const size_t name = strcspn(c, " "), all = strcspn(c, ",");

		add_item(&columns, c, name);
		add_item(&row, c + name + 3, all - name - 3);
		c += all;
	}
	for (size_t i = 0; i < n; i++) {
		add_item(&columns, values[i].column, strlen(values[i].column));
		add_item(&row, "?", 1);
	}
	sqlite3_str_appendf(s, "INSERT INTO %s (%s%s) VALUES (?%s)", table, pkid ? "pkid" : "rowid",
			    columns.text, row.text);
	if (pkid)
		db_pkid(db, pkid);
	stmt = db_bind(db, db_prepare(db, s), "s", pkid);
	for (size_t i = 0; stmt && i < n; i++) {
		const char *text = values[i].text;

		sqlite3_bind_text(stmt, (int)i + 2, *text || text == admin_empty ? text : NULL, -1,
				  SQLITE_STATIC);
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
