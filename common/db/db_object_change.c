#include "common/db/db_object_change.h"
#include "common/db/db_private.h"

#include <string.h>

#define DOING "Reading the change log"

static const struct object {
	int since; /* the schema version that adds the triggers */
	const char *table;
	const char *name, *description, *subtype; /* columns, or NULL */
} objects[] = {
	{ 4, "processnode", "name", "description", NULL },
	{ 4, "processnodeservice", NULL, NULL, NULL },
	{ 4, "processconfig", NULL, NULL, NULL },
	{ 4, "callmanager", "name", "description", NULL },
	{ 4, "callmanagergroup", "name", NULL, NULL },
	{ 4, "devicepool", "name", NULL, NULL },
	{ 4, "routepartition", "name", "description", NULL },
	{ 4, "callingsearchspace", "name", "description", NULL },
	{ 4, "device", "name", "description", "tkclass" },
	{ 4, "numplan", "dnorpattern", "description", "tkpatternusage" },
	{ 4, "pickupgroup", "name", "description", NULL },
	{ 4, "linegroup", "name", NULL, NULL },
	{ 4, "dialrules", "name", "description", NULL },
	{ 4, "enduser", "userid", NULL, NULL },
	{ 4, "applicationuser", "name", NULL, NULL },
	{ 4, "dirgroup", "name", NULL, NULL },
	{ 4, "location", "name", NULL, NULL },
	{ 4, "region", "name", NULL, NULL },
	{ 4, "datetimesetting", "name", NULL, NULL },
	{ 4, "commonphoneconfig", "name", NULL, NULL },
	{ 4, "commondeviceconfig", "name", NULL, NULL },
	{ 4, "phonetemplate", "name", NULL, NULL },
	{ 4, "softkeytemplate", "name", NULL, NULL },
	{ 4, "voicemessagingprofile", "name", NULL, NULL },
	{ 4, "aarneighborhood", "name", NULL, NULL },
	{ 5, "device", "name", "description", "tkclass" },
	{ 5, "routegroup", "name", NULL, NULL },
	{ 5, "sipprofile", "name", "description", NULL },
	{ 7, "srst", "name", NULL, NULL },
	{ 7, "voicemessagingpilot", "directorynumber", "description", NULL },
	{ 7, "device", "name", "description", "tkclass" },
	{ 7, "routegroup", "name", NULL, "islocalroutegroup = 't'" },
	{ 10, "device", "name", "description", "tkclass" },
	{ 10, "mediaresourcegroup", "name", "description", NULL },
	{ 10, "mediaresourcelist", "name", NULL, NULL },
};

static const struct member {
	int since;
	const char *table;
	struct {
		const char *table, *column;
	} owners[2];
} members[] = {
	{ 4, "callmanagergroupmember", { { "callmanagergroup", "fkcallmanagergroup" } } },
	{ 4, "callingsearchspacemember", { { "callingsearchspace", "fkcallingsearchspace" } } },
	{ 4, "callforwarddynamic", { { "numplan", "fknumplan" } } },
	{ 4, "devicenumplanmap", { { "numplan", "fknumplan" }, { "device", "fkdevice" } } },
	{ 4, "pickupgrouplinemap", { { "numplan", "fknumplan_line" } } },
	{ 4, "linegroupnumplanmap", { { "linegroup", "fklinegroup" } } },
	{ 4, "routelist", { { "device", "fkdevice" } } },
	{ 4, "dialrulespattern", { { "dialrules", "fkdialrules" } } },
	{ 4, "enduserdevicemap", { { "enduser", "fkenduser" } } },
	{ 4, "endusernumplanmap", { { "enduser", "fkenduser" } } },
	{ 4, "applicationuserdevicemap", { { "applicationuser", "fkapplicationuser" } } },
	{ 4, "enduserdirgroupmap", { { "enduser", "fkenduser" }, { "dirgroup", "fkdirgroup" } } },
	{ 4,
	  "applicationuserdirgroupmap",
	  { { "applicationuser", "fkapplicationuser" }, { "dirgroup", "fkdirgroup" } } },
	{ 4, "functionroledirgroupmap", { { "dirgroup", "fkdirgroup" } } },
	{ 4,
	  "credential",
	  { { "enduser", "fkenduser" }, { "applicationuser", "fkapplicationuser" } } },
	{ 5, "routegroupdevicemap", { { "routegroup", "fkroutegroup" } } },
	{ 5, "sipdevice", { { "device", "fkdevice" } } },
	{ 7, "devicepoolroutegroupmap", { { "devicepool", "fkdevicepool" } } },
	{ 10, "mediaresourcegroupmember", { { "mediaresourcegroup", "fkmediaresourcegroup" } } },
	{ 10, "mediaresourcelistmember", { { "mediaresourcelist", "fkmediaresourcelist" } } },
};

static const struct operation {
	const char *name, *row;
	char action;
} operations[] = { { "insert", "NEW", 'a' }, { "update", "NEW", 'u' }, { "delete", "OLD", 'r' } };

#define N(array) (sizeof(array) / sizeof((array)[0]))

/* ---- triggers ------------------------------------------------------------------------------- */

static void begin_trigger(sqlite3_str *sql, const char *table, const struct operation *op)
{
	sqlite3_str_appendf(sql, "CREATE TRIGGER change_object_%s_%s AFTER %s ON %s BEGIN ", table,
			    op->name, op->name, table);
}

static void append_if_changed(sqlite3_str *sql, const char *column, const struct operation *op)
{
	if (column && op->action == 'u')
		sqlite3_str_appendf(sql, ", nullif(coalesce(NEW.%s, ''), coalesce(OLD.%s, ''))",
				    column, column);
	else
		sqlite3_str_appendall(sql, ", NULL");
}

static void append_subtype(sqlite3_str *sql, const struct object *o, const char *row)
{
	if (o->since >= 10 && !strcmp(o->table, "device"))
		sqlite3_str_appendf(sql, "iif(%s.mediatype, %d + %s.mediatype - %s.tkclass, 0) + ",
				    row, DB_SUBTYPE_MEDIA, row, row);
	if (!o->subtype)
		sqlite3_str_appendall(sql, "0");
	else if (o->since >= 7 && !strcmp(o->table, "device"))
		sqlite3_str_appendf(sql, "%s.tkclass + iif(%s.tkproduct = 100090 OR %s.%s, 100, 0)",
				    row, row, row, "tkdeviceprotocol = 12");
	else if (o->since >= 5 && !strcmp(o->table, "device"))
		sqlite3_str_appendf(sql, "iif(%s.tkproduct = 100090, %d, %s.tkclass)", row,
				    DB_SUBTYPE_ROUTE_LIST, row);
	else
		sqlite3_str_appendf(sql, "%s.%s", row, o->subtype);
}

static void object_trigger(sqlite3_str *sql, const struct object *o, const struct operation *op)
{
	if (o->since >= 7 && o->subtype)
		sqlite3_str_appendf(sql, "DROP TRIGGER change_object_%s_%s;", o->table, op->name);
	begin_trigger(sql, o->table, op);
	sqlite3_str_appendf(sql, "INSERT INTO rehomeobjectchange VALUES (NULL, %Q, %s.pkid, '%c', ",
			    o->table, op->row, op->action);
	append_subtype(sql, o, op->row);
	append_if_changed(sql, o->name, op);
	append_if_changed(sql, o->description, op);
	sqlite3_str_appendall(sql, "); END;");
}

/* These rows have no action or subtype. An update may have moved the member, so it logs the former owner too. */
static void member_trigger(sqlite3_str *sql, const struct member *m, const struct operation *op)
{
	static const char insert[] = "INSERT INTO rehomeobjectchange (tablename, rowpkid)";

	begin_trigger(sql, m->table, op);
	for (size_t i = 0; i < N(m->owners) && m->owners[i].table; i++) {
		const char *table = m->owners[i].table, *column = m->owners[i].column;

		if (op->action == 'u')
			sqlite3_str_appendf(sql, "%s SELECT %Q, OLD.%s WHERE OLD.%s <> NEW.%s; ",
					    insert, table, column, column, column);
		sqlite3_str_appendf(sql, "%s VALUES (%Q, %s.%s); ", insert, table, op->row, column);
	}
	sqlite3_str_appendall(sql, "END;");
}

int db_make_object_triggers(struct db *db, int version)
{
	sqlite3_str *sql = sqlite3_str_new(NULL);
	int rc;

	for (const struct operation *op = operations; op < operations + N(operations); op++) {
		for (size_t i = 0; i < N(objects); i++)
			if (objects[i].since == version)
				object_trigger(sql, &objects[i], op);
		for (size_t i = 0; i < N(members); i++)
			if (members[i].since == version)
				member_trigger(sql, &members[i], op);
	}
	rc = sqlite3_exec(db->sq, sqlite3_str_value(sql), NULL, NULL, NULL);
	sqlite3_free(sqlite3_str_finish(sql));
	return rc;
}

/* ---- reading -------------------------------------------------------------------------------- */

int64_t db_last_object_change(struct db *db, int64_t *first, struct db_error *err)
{
	struct db_query q = { db, DOING, err, 0 };
	sqlite3_stmt *row = db_query_rows(
		&q,
		"SELECT max(id), (SELECT min(id) FROM rehomeobjectchange) FROM rehomeobjectchange");
	int64_t last = 0;

	while (db_query_next(&q, row)) {
		last = sqlite3_column_int64(row, 0);
		*first = sqlite3_column_int64(row, 1);
	}
	return q.rc ? q.rc : last;
}

/* The subtype of a member's owner, or NULL if the owner is gone. */
static char *owner_subtype(void)
{
	sqlite3_str *sql = sqlite3_str_new(NULL);

	sqlite3_str_appendall(sql, "CASE tablename");
	for (size_t i = N(objects); i-- > 0;) { /* the latest definition of a table wins */
		sqlite3_str_appendf(sql, " WHEN %Q THEN (SELECT ", objects[i].table);
		append_subtype(sql, &objects[i], "o");
		sqlite3_str_appendf(sql, " FROM %s AS o WHERE pkid = rowpkid)", objects[i].table);
	}
	sqlite3_str_appendall(sql, " END");
	return sqlite3_str_finish(sql);
}

int db_each_object_change(struct db *db, int64_t first, int64_t last,
			  int (*each)(void *arg, const struct db_object_change *change), void *arg,
			  struct db_error *err)
{
	struct db_query q = { db, DOING, err, 0 };
	char *subtype = owner_subtype();
	sqlite3_stmt *row = db_query_rows(
		&q,
		"SELECT id, tablename, rowpkid, action, coalesce(subtype, %s), name,"
		" description FROM rehomeobjectchange WHERE id BETWEEN %lld AND %lld ORDER BY id",
		subtype, (long long)first, (long long)last);

	sqlite3_free(subtype);
	while (db_query_next(&q, row)) {
		const bool of_member = sqlite3_column_type(row, 3) == SQLITE_NULL;
		const struct db_object_change change = {
			.id = sqlite3_column_int64(row, 0),
			.table = db_query_text(row, 1),
			.pkid = db_query_text(row, 2),
			.action = (char)(of_member ? 'u' : *db_query_text(row, 3)),
			.of_member = of_member,
			.subtype = sqlite3_column_int(row, 4),
			.name = (const char *)sqlite3_column_text(row, 5),
			.description = (const char *)sqlite3_column_text(row, 6),
		};

		if (sqlite3_column_type(row, 4) != SQLITE_NULL)
			q.rc = each(arg, &change);
	}
	return q.rc;
}
