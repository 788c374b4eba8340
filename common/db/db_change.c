/* Change notification, and the keyed stream of pkids. */
#include "common/base/guid.h"
#include "common/db/db_private.h"
#include "common/db/db_snapshot.h"

#include <stdio.h>
#include <string.h>

/* Tables whose rows running programs have read, and whom a row is about: a column, or with another
 * table the name that the column's pkid has there. */
static const struct {
	int since; /* the schema version that adds the triggers */
	const char *table;
	const char *column;
	const char *other, *other_name;
} watched[] = {
	{ 2, "processnode", "name", NULL, NULL },
	{ 2, "processnodeservice", "fkprocessnode", "processnode", "name" },
	{ 2, "processconfig", "paramname", NULL, NULL },
	{ 2, "callmanager", "name", NULL, NULL },
	{ 2, "callmanagergroup", "name", NULL, NULL },
	{ 2, "callmanagergroupmember", "fkcallmanagergroup", "callmanagergroup", "name" },
	{ 2, "routepartition", "name", NULL, NULL },
	{ 2, "callingsearchspace", "name", NULL, NULL },
	{ 2, "callingsearchspacemember", "fkcallingsearchspace", "callingsearchspace", "name" },
	{ 2, "devicepool", "name", NULL, NULL },
	{ 2, "device", "name", NULL, NULL },
	{ 2, "numplan", "dnorpattern", NULL, NULL },
	{ 2, "callforwarddynamic", "fknumplan", "numplan", "dnorpattern" },
	{ 2, "devicenumplanmap", "fkdevice", "device", "name" },
	{ 2, "pickupgrouplinemap", "fknumplan_line", "numplan", "dnorpattern" },
	{ 2, "enduser", "userid", NULL, NULL },
	{ 2, "applicationuser", "name", NULL, NULL },
	{ 2, "enduserdevicemap", "fkenduser", "enduser", "userid" },
	{ 2, "applicationuserdevicemap", "fkapplicationuser", "applicationuser", "name" },
	{ 2, "enduserdirgroupmap", "fkenduser", "enduser", "userid" },
	{ 2, "applicationuserdirgroupmap", "fkapplicationuser", "applicationuser", "name" },
	{ 3, "linegroup", "name", NULL, NULL },
	{ 3, "linegroupnumplanmap", "fklinegroup", "linegroup", "name" },
	{ 3, "routelist", "fkdevice", "device", "name" },
	{ 5, "routegroup", "name", NULL, NULL },
	{ 5, "routegroupdevicemap", "fkroutegroup", "routegroup", "name" },
	{ 5, "sipdevice", "fkdevice", "device", "name" },
	{ 5, "siptrunkdestination", "address", NULL, NULL },
	{ 6, "devicepoolroutegroupmap", "fkdevicepool", "devicepool", "name" },
	{ 8, "location", "name", NULL, NULL },
	{ 8, "srst", "name", NULL, NULL },
	{ 8, "rehomenodelocation", "fkprocessnode", "processnode", "name" },
	{ 8, "rehomephone", "fkdevice", "device", "name" },
	{ 8, "rehomeapplication", "name", NULL, NULL },
	{ 10, "mediaresourcegroup", "name", NULL, NULL },
	{ 10, "mediaresourcegroupmember", "fkmediaresourcegroup", "mediaresourcegroup", "name" },
	{ 10, "mediaresourcelist", "name", NULL, NULL },
	{ 10, "mediaresourcelistmember", "fkmediaresourcelist", "mediaresourcelist", "name" },
	{ 10, "extensionmobilitydynamic", "fkdevice", "device", "name" },
	{ 10, "rehomehlogdynamic", "pkid", "device", "name" },
	{ 10, "ldapauthenticationhost", "hostname", NULL, NULL },
};

/* The SQL of whose the row is that the trigger calls NEW or OLD. */
static void name_of(size_t t, const char *row, char *sql, size_t size)
{
	if (watched[t].other)
		snprintf(sql, size, "(SELECT %s FROM %s WHERE pkid = %s.%s)", watched[t].other_name,
			 watched[t].other, row, watched[t].column);
	else
		snprintf(sql, size, "%s.%s", row, watched[t].column);
}

/* One whose name or owner changes is a change for the former one, too. */
static void former(size_t t, char *sql, size_t size)
{
	char name[160];

	name_of(t, "OLD", name, sizeof(name));
	snprintf(sql, size,
		 " INSERT INTO rehomechange (tablename, rowpkid, operation, name)"
		 " SELECT '%s', OLD.pkid, 'update', %s WHERE OLD.%s IS NOT NEW.%s;",
		 watched[t].table, name, watched[t].column, watched[t].column);
}

int db_make_change_triggers(struct db *db, int version)
{
	static const char *const operations[][2] = { { "insert", "NEW" },
						     { "update", "NEW" },
						     { "delete", "OLD" } };
	char name[160], more[400], sql[1024];

	for (size_t t = 0; t < sizeof(watched) / sizeof(watched[0]); t++) {
		if (watched[t].since != version)
			continue;
		for (size_t o = 0; o < 3; o++) {
			const char *row = operations[o][1];
			int rc;

			name_of(t, row, name, sizeof(name));
			more[0] = '\0';
			if (o == 1)
				former(t, more, sizeof(more));
			snprintf(sql, sizeof(sql),
				 "CREATE TRIGGER change_%s_%s AFTER %s ON %s BEGIN"
				 " INSERT INTO rehomechange (tablename, rowpkid, operation, name)"
				 " VALUES ('%s', %s.pkid, '%s', %s);%s END",
				 watched[t].table, operations[o][0], operations[o][0],
				 watched[t].table, watched[t].table, row, operations[o][0], name,
				 more);
			rc = sqlite3_exec(db->sq, sql, NULL, NULL, NULL);
			if (rc)
				return rc;
		}
	}
	return db_make_object_triggers(db, version);
}

int64_t db_last_change(struct db *db)
{
	sqlite3_stmt *stmt = db_bind(db, DB_S_LAST_CHANGE, "");
	int64_t id = 0;
	int rc;

	if (db_row(stmt, &rc)) {
		id = sqlite3_column_int64(stmt, 0);
		sqlite3_reset(stmt);
	}
	return rc ? -1 : id;
}

static bool names_number(const char *table)
{
	for (size_t t = 0; t < sizeof(watched) / sizeof(watched[0]); t++)
		if (!strcmp(watched[t].table, table))
			return !strcmp(watched[t].other ? watched[t].other : table, "numplan");
	return false;
}

int db_changes_since(struct db *db, int64_t after,
		     int (*each)(void *arg, const struct db_change *c), void *arg,
		     struct db_error *err)
{
	static const struct db_fact none[DB_FACTS_MAX];
	sqlite3_stmt *stmt = db_bind(db, DB_S_CHANGES, "l", after);
	int rc;

	while (db_row(stmt, &rc)) {
		char table[DB_NAME], pkid[DB_PKID], operation[DB_NAME], name[DB_NAME];
		const struct db_change change = {
			.id = sqlite3_column_int64(stmt, 0),
			.table = table,
			.pkid = pkid,
			.operation = operation,
			.name = name,
		};

		db_column(stmt, 1, table, sizeof(table));
		db_column(stmt, 2, pkid, sizeof(pkid));
		db_column(stmt, 3, operation, sizeof(operation));
		db_column(stmt, 4, name, sizeof(name));
		if (*name == '\\' && names_number(table))
			db_column_number(stmt, 4, name);
		rc = each(arg, &change);
		if (rc) {
			sqlite3_reset(stmt);
			return rc;
		}
	}
	return rc ? db_explain(db, err, "Reading the changes", none) : 0;
}

int db_forget_changes(struct db *db, struct db_error *err)
{
	static const struct db_fact none[DB_FACTS_MAX];

	if (db_exec(db, DB_S_FORGET, "") ||
	    sqlite3_exec(db->sq, "DELETE FROM rehomeobjectchange", NULL, NULL, NULL))
		return db_explain(db, err, "Clearing the change log", none);
	return 0;
}

int64_t db_data_version(struct db *db)
{
	sqlite3_stmt *stmt = db_bind(db, DB_S_DATA_VERSION, "");
	int64_t version = 0;
	int rc;

	if (db_row(stmt, &rc)) {
		version = sqlite3_column_int64(stmt, 0);
		sqlite3_reset(stmt);
	}
	return version;
}

int64_t db_commits(struct db *db)
{
	const unsigned broken = db->broken;
	unsigned version = 0;

	/* SQLite notices other connections only when it begins to read. */
	db_break(db, 0);
	db_data_version(db);
	db_break(db, broken);
	sqlite3_file_control(db->sq, "main", SQLITE_FCNTL_DATA_VERSION, &version);
	return version;
}

void db_seed(struct db *db, uint64_t seed)
{
	prng_key(&db->prng, seed, "", "pkid");
	db->seeded = true;
}

void db_pkid(struct db *db, char pkid[DB_PKID])
{
	guid_draw(&db->prng, pkid);
	/* Ascending keys are appended to each index, and keep related rows on nearby pages. */
	if (db->load.pkid)
		pkid[snprintf(pkid, DB_PKID, "%08x", (unsigned)db->load.pkid++)] = '-';
}
