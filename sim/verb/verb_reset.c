/* The reset command, which the pages and AXL also use. Every CallManager gets the request, and acts
 * on the devices and trunks that it has. */
#include "sim/verb/verb.h"

#include <string.h>
#include <strings.h>

#include <sqlite3.h>

#include "common/base/name_list.h"
#include "common/base/srst.h"
#include "common/db/db.h"
#include "common/msg/address.h"
#include "common/msg/messages.h"
#include "sim/admin/impact.h"
#include "sim/base/nearest.h"
#include "sim/host/fault/wan.h"

enum { ARG_DEVICE, ARG_LINE, ARG_RESTART, ARG_POOL, ARG_GROUP, ARG_TRUNK };

/* A signal has room for this many names of the greatest length. */
#define BATCH_MAX 200

#define MEMBERS(condition)                                                                         \
	"SELECT name, tkclass = 18 FROM device WHERE (" ADMIN_REGISTERS                            \
	" OR tkclass = 18) AND " condition " ORDER BY +name"

/* An option that selects devices and trunks by the name of an object. */
static const struct scope {
	unsigned arg;
	enum db_kind kind;
	const char *title, *listed_by;
	int (*compare)(const char *a, const char *b);
	const char *members; /* selects their names, and whether each is a trunk */
} scopes[] = {
	{ ARG_POOL, DB_KIND_POOL, "device pool", "rehome admin list pool", strcmp,
	  MEMBERS("fkdevicepool = (SELECT pkid FROM devicepool WHERE name = ?1)") },
	{ ARG_GROUP, DB_KIND_GROUP, "CallManager group", "rehome admin list group", strcmp,
	  MEMBERS("fkdevicepool IN (SELECT p.pkid FROM devicepool AS p JOIN callmanagergroup AS g"
		  " ON g.pkid = p.fkcallmanagergroup WHERE g.name = ?1)") },
	{ ARG_TRUNK, DB_KIND_TRUNK, "SIP trunk", "rehome admin list siptrunk", strcasecmp,
	  MEMBERS("tkclass = 18 AND name = ?1 COLLATE NOCASE") },
};

static int post(struct sim_call *call, DeviceReset *reset)
{
	size_t n;
	struct sim_program *p = sim_host_programs(call->host, &n);

	reset->has_restart = true;
	reset->restart = call->args[ARG_RESTART] != NULL;
	for (size_t i = 0; i < n; i++)
		if (p[i].app == SDL_APP_CALLMANAGER && p[i].state == SIM_READY &&
		    !srst_is_router(p[i].node) &&
		    (!call->from || sim_host_reaches(call->host, call->from, &p[i])) &&
		    sim_host_post(call->host, &p[i], CM_CTI_REGISTRAR, SIG_DeviceReset, reset,
				  call->err) < 0)
			return -1;
	return 0;
}

/* ---- a device or a line ---------------------------------------------------------------------- */

static int is_line(void *call, const struct db_number *n)
{
	return *n->device && !strcmp(n->dn, ((const struct sim_call *)call)->args[ARG_LINE]);
}

static int need_line(struct sim_call *call, struct db *db)
{
	struct db_error e = { 0 };
	const int found = db_each_number(db, is_line, call, &e);

	if (found < 0)
		return sim_fail_db(call->err, "reset", &e);
	if (found)
		return 0;
	return sim_fail(call->err, SIM_USAGE,
			"reset: no device has a line '%s'; 'rehome admin list line' lists them",
			call->args[ARG_LINE]);
}

/* ---- a pool, a group or a trunk -------------------------------------------------------------- */

struct search {
	const struct scope *scope;
	const char *name;
	struct sim_nearest near;
};

static int is_named(void *arg, const char *name)
{
	struct search *s = arg;

	sim_nearest_try(&s->near, name);
	return !s->scope->compare(name, s->name);
}

static int need_object(struct sim_call *call, struct db *db, const struct scope *scope)
{
	struct search s = { .scope = scope, .name = call->args[scope->arg] };
	struct db_error e = { 0 };
	int found;

	sim_nearest_begin(&s.near, s.name);
	found = db_each_name(db, scope->kind, is_named, &s, &e);
	if (found < 0)
		return sim_fail_db(call->err, "reset", &e);
	if (found)
		return 0;
	return sim_blame(call->err, s.name, "reset: there is no %s '%.200s'%s", scope->title,
			 s.name, sim_nearest_listed_by(&s.near, scope->listed_by));
}

static int list_members(struct sim_call *call, struct db *db, const struct scope *scope,
			struct name_list *devices, struct name_list *trunks)
{
	struct db_error e = { 0 };
	sqlite3_stmt *rows = NULL;
	int rc = sqlite3_prepare_v2(db_sqlite(db), scope->members, -1, &rows, NULL);

	if (rc == SQLITE_OK)
		sqlite3_bind_text(rows, 1, call->args[scope->arg], -1, SQLITE_STATIC);
	while (rows && (rc = sqlite3_step(rows)) == SQLITE_ROW)
		name_list_add(sqlite3_column_int(rows, 1) ? trunks : devices,
			      (const char *)sqlite3_column_text(rows, 0));
	if (rc != SQLITE_DONE)
		db_last_error(db, "Finding the devices", &e);
	sqlite3_finalize(rows);
	return rc == SQLITE_DONE ? 0 : sim_fail_db(call->err, "reset", &e);
}

static int post_batches(struct sim_call *call, const struct name_list *names, bool trunks)
{
	for (size_t at = 0; at < names->n; at += BATCH_MAX) {
		DeviceReset reset = DEVICE_RESET__INIT;
		const size_t n = names->n - at < BATCH_MAX ? names->n - at : BATCH_MAX;

		if (trunks) {
			reset.trunks = names->name + at;
			reset.n_trunks = n;
		} else {
			reset.devices = names->name + at;
			reset.n_devices = n;
		}
		if (post(call, &reset) < 0)
			return -1;
	}
	return 0;
}

static void print_counts(const struct sim_call *call, size_t devices, size_t trunks)
{
	fputs(call->args[ARG_RESTART] ? "Restarting " : "Resetting ", call->out);
	if (devices || !trunks)
		fprintf(call->out, "%zu device%s%s", devices, devices == 1 ? "" : "s",
			trunks ? " and " : "");
	if (trunks)
		fprintf(call->out, "%zu SIP trunk%s", trunks, trunks == 1 ? "" : "s");
	fputs(".\n", call->out);
}

static int reset_scope(struct sim_call *call, struct db *db, const struct scope *scope)
{
	struct name_list devices = { 0 }, trunks = { 0 };
	const bool failed = need_object(call, db, scope) < 0 ||
			    list_members(call, db, scope, &devices, &trunks) < 0 ||
			    post_batches(call, &trunks, true) < 0 ||
			    post_batches(call, &devices, false) < 0;

	if (!failed && call->watch)
		print_counts(call, devices.n, trunks.n);
	name_list_free(&devices);
	name_list_free(&trunks);
	return failed ? -1 : 0;
}

/* ---- the command ----------------------------------------------------------------------------- */

int sim_do_reset(struct sim_call *call)
{
	struct db *db = sim_host_options(call->host)->db;
	DeviceReset reset = DEVICE_RESET__INIT;
	const struct scope *scope = NULL;
	int given = (call->args[ARG_DEVICE] != NULL) + (call->args[ARG_LINE] != NULL);

	for (size_t i = 0; i < sizeof(scopes) / sizeof(scopes[0]); i++)
		if (call->args[scopes[i].arg]) {
			scope = &scopes[i];
			given++;
		}
	if (given != 1)
		return sim_fail(call->err, SIM_USAGE,
				"reset: give either a device or --line NUMBER, --pool POOL, "
				"--group GROUP or --trunk TRUNK");
	if (!db && !call->args[ARG_DEVICE])
		return sim_fail(call->err, SIM_USAGE, "reset: the cluster's database is not open");
	if (scope)
		return reset_scope(call, db, scope);
	if (call->args[ARG_LINE] && need_line(call, db) < 0)
		return -1;
	reset.device = (char *)call->args[ARG_DEVICE];
	reset.dn = (char *)call->args[ARG_LINE];
	return post(call, &reset);
}
