#include "common/db/db_site.h"

#include "common/db/db_private.h"

static const struct db_fact none[DB_FACTS_MAX];

/* Ends an iteration. `stopped` is what its callback returned, and `rc` an SQLite code. */
static int finish(struct db *db, sqlite3_stmt *stmt, int stopped, int rc, struct db_error *err)
{
	if (stopped)
		sqlite3_reset(stmt);
	return rc ? db_explain(db, err, "Reading the sites and applications", none) : stopped;
}

int db_each_location(struct db *db, int (*each)(void *arg, const char *name, bool declared),
		     void *arg, struct db_error *err)
{
	sqlite3_stmt *stmt = db_bind(db, DB_S_SITES, "");
	int rc = 0, stopped = 0;

	while (!stopped && db_row(stmt, &rc))
		stopped = each(arg, db_query_text(stmt, 0), sqlite3_column_int(stmt, 1));
	return finish(db, stmt, stopped, rc, err);
}

int db_each_pool(struct db *db, int (*each)(void *arg, const struct db_pool *p), void *arg,
		 struct db_error *err)
{
	sqlite3_stmt *stmt = db_bind(db, DB_S_POOLS, "");
	int rc = 0, stopped = 0;

	while (!stopped && db_row(stmt, &rc))
		stopped = each(arg, &(struct db_pool){
					    .name = db_query_text(stmt, 0),
					    .group = db_column_text(stmt, 1),
					    .location = db_column_text(stmt, 2),
					    .srst = db_column_text(stmt, 3),
					    .connection_monitor_s = sqlite3_column_int(stmt, 4),
				    });
	return finish(db, stmt, stopped, rc, err);
}

int db_each_node_place(struct db *db, int (*each)(void *arg, const struct db_node_place *n),
		       void *arg, struct db_error *err)
{
	sqlite3_stmt *stmt = db_bind(db, DB_S_NODE_PLACES, "");
	int rc = 0, stopped = 0;

	while (!stopped && db_row(stmt, &rc))
		stopped = each(arg, &(struct db_node_place){
					    .name = db_query_text(stmt, 0),
					    .placed = sqlite3_column_int(stmt, 1),
					    .location = db_column_text(stmt, 2),
					    .labels = db_query_text(stmt, 3),
				    });
	return finish(db, stmt, stopped, rc, err);
}

static int read_ctimanagers(struct db *db, const char *pkid, struct db_application *a,
			    char names[DB_APPLICATION_NODES][DB_NAME])
{
	sqlite3_stmt *stmt = db_bind(db, DB_S_APPLICATION_NODES, "t", pkid);
	int rc;

	while (db_row(stmt, &rc))
		if (a->ctimanagers_n < DB_APPLICATION_NODES) {
			db_column(stmt, 0, names[a->ctimanagers_n], DB_NAME);
			a->ctimanagers[a->ctimanagers_n] = names[a->ctimanagers_n];
			a->ctimanagers_n++;
		}
	return rc;
}

int db_each_application(struct db *db, int (*each)(void *arg, const struct db_application *a),
			void *arg, struct db_error *err)
{
	sqlite3_stmt *stmt = db_bind(db, DB_S_APPLICATIONS, "");
	char names[DB_APPLICATION_NODES][DB_NAME];
	int rc = 0, stopped = 0;

	while (!stopped && db_row(stmt, &rc)) {
		struct db_application a = {
			.name = db_query_text(stmt, 0),
			.kind = db_column_text(stmt, 1),
			.user = db_column_text(stmt, 2),
			.wrong_password = db_column_flag(stmt, 3),
			.config = db_column_text(stmt, 4),
			.config_text = db_column_text(stmt, 5),
			.clock = db_column_text(stmt, 6),
			.key = db_column_text(stmt, 7),
			.location = db_column_text(stmt, 8),
			.autostart = db_column_flag(stmt, 9),
		};

		stopped = read_ctimanagers(db, db_query_text(stmt, 10), &a, names)
				  ? db_explain(db, err, "Reading the applications", none)
				  : each(arg, &a);
	}
	return finish(db, stmt, stopped, rc, err);
}

/* ---- writers -------------------------------------------------------------------------------- */

static int written(struct db *db, int rc, const char *doing, const char *name, struct db_error *err)
{
	const struct db_fact facts[DB_FACTS_MAX] = { { "name", name } };

	return rc ? db_explain(db, err, doing, facts) : 0;
}

int db_add_site(struct db *db, const char *name, bool declared, struct db_error *err)
{
	char pkid[DB_PKID];
	int rc;

	db_pkid(db, pkid);
	rc = db_exec(db, DB_S_LOCATION_ADD, "tt", pkid, name);
	if (!rc && declared)
		rc = db_exec(db, DB_S_SITE_DECLARE, "t", name);
	return written(db, rc, "Adding a site", name, err);
}

int db_place_pool(struct db *db, const struct db_pool *pool, struct db_error *err)
{
	char pkid[DB_PKID];
	int rc = 0;

	db_pkid(db, pkid);
	if (pool->srst)
		rc = db_exec(db, DB_S_SRST_ADD, "tt", pkid, pool->srst);
	if (!rc)
		rc = db_exec(db, DB_S_POOL_PLACE, "tssi", pool->name, pool->location, pool->srst,
			     pool->connection_monitor_s);
	return written(db, rc, "Setting the site of a device pool", pool->name, err);
}

int db_place_node(struct db *db, const char *node, const char *location, struct db_error *err)
{
	char pkid[DB_PKID];

	db_pkid(db, pkid);
	return written(db, db_exec(db, DB_S_NODE_PLACE, "tts", pkid, node, location),
		       "Setting the site of a node", node, err);
}

int db_add_application(struct db *db, const struct db_application *a, struct db_error *err)
{
	char pkid[DB_PKID], member[DB_PKID];
	int rc;

	db_pkid(db, pkid);
	rc = db_exec(db, DB_S_APPLICATION_ADD, "ttsstssssst", pkid, a->name, a->kind, a->user,
		     a->wrong_password ? "t" : "f", a->config, a->config_text, a->clock, a->key,
		     a->location, a->autostart ? "t" : "f");
	for (size_t i = 0; i < a->ctimanagers_n && !rc; i++) {
		db_pkid(db, member);
		rc = db_exec(db, DB_S_APPLICATION_NODE_ADD, "ttti", member, pkid, a->ctimanagers[i],
			     (int)i);
	}
	return written(db, rc, "Adding an application", a->name, err);
}

int db_set_media_list(struct db *db, bool pool, const char *name, const char *list,
		      struct db_error *err)
{
	const enum db_stmt set = pool ? DB_S_POOL_MEDIA_LIST_SET : DB_S_DEVICE_MEDIA_LIST_SET;
	char pkid[DB_PKID];
	const int rc = db_need_optional(db, DB_S_MEDIA_LIST_PKID, "media resource group list", list,
					pkid, err);

	return rc ? rc
		  : written(db, db_exec(db, set, "ts", name, pkid), "Setting a list", name, err);
}

int db_require_mtp(struct db *db, const char *device, struct db_error *err)
{
	return written(db, db_exec(db, DB_S_MTP_REQUIRE, "t", device), "Setting MTP Required",
		       device, err);
}

int db_set_enbloc(struct db *db, const char *phone, bool enbloc, struct db_error *err)
{
	char pkid[DB_PKID];

	db_pkid(db, pkid);
	return written(db, db_exec(db, DB_S_ENBLOC_SET, "ttt", pkid, phone, enbloc ? "t" : "f"),
		       "Changing a phone", phone, err);
}

int db_set_owner(struct db *db, const char *device, const char *userid, struct db_error *err)
{
	char user[DB_PKID];
	const int rc = db_need(db, DB_S_ENDUSER_PKID, "end user", userid, user, err);

	return rc ? rc
		  : written(db, db_exec(db, DB_S_OWNER_SET, "tt", device, user),
			    "Changing a device", device, err);
}
