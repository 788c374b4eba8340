/* Adds, changes or removes one object, as `rehome admin` does unless a field or type has a writer. */
#include "sim/tools/text/model.h"

#include <sqlite3.h>
#include <stdlib.h>
#include <string.h>

#include "common/base/checked.h"
#include "common/db/db_sip.h"
#include "common/db/db_site.h"
#include "sim/admin/placeholder.h"
#include "sim/base/data.h"

static const struct text_object *object_of(const struct text_writing *w)
{
	return w->want ? w->want : w->have;
}

static size_t column_of(const struct text_object *o, const struct text_field *f)
{
	return (size_t)(f->admin - o->type->kind->columns);
}

static struct admin_object key_of(const struct text_object *o)
{
	struct admin_object key = { .kind = o->type->kind };

	for (size_t i = 0; i < o->type->n; i++)
		if (o->type->fields[i].how & ADMIN_KEY)
			key.text[column_of(o, &o->type->fields[i])] =
				o->values[i] ? o->values[i] : "";
	return key;
}

/* Runs SQL in which ?1 is the object's name. */
static int run(struct text_writing *w, const char *sql, size_t n, const char *const *more)
{
	const struct admin_object key = key_of(object_of(w));
	const char *texts[8] = { object_of(w)->values[0] };

	for (size_t i = 0; i < n; i++)
		texts[i + 1] = more[i];
	return admin_run(w->a, &key, "Changing", sql, n + 1, texts, w->e);
}

static const char *wanted(const struct text_writing *w, const char *key)
{
	return text_get(w->want, key);
}

#define OF_DEVICE " WHERE fkdevice = (SELECT pkid FROM device WHERE name = ?1)"

static int drop_own_profile(struct text_writing *w)
{
	return run(w,
		   "DELETE FROM sipprofile WHERE name = ?1 AND NOT EXISTS (SELECT 1 FROM device "
		   "WHERE fksipprofile = sipprofile.pkid)",
		   0, NULL);
}

/* A device takes its lines with it, and leaves the lists of its users. */
static int remove_object(struct text_writing *w)
{
	const enum text_id id = text_id(w->have->type);
	struct admin_object key = key_of(w->have);
	int rc;

	if (text_is_device(id) &&
	    (run(w, "DELETE FROM devicenumplanmap" OF_DEVICE, 0, NULL) ||
	     run(w, "DELETE FROM enduserdevicemap" OF_DEVICE, 0, NULL) ||
	     run(w, "DELETE FROM applicationuserdevicemap" OF_DEVICE, 0, NULL)))
		return w->e->code;
	rc = admin_remove(w->a, &key, w->e);
	if (rc == DB_ENOTFOUND) /* it went with another object */
		return 0;
	return rc || id != TEXT_TRUNK ? rc : drop_own_profile(w);
}

/* ---- writers of types ----------------------------------------------------------------------- */

int text_write_site(struct text_writing *w)
{
	w->recheck = true;
	if (!w->want)
		return remove_object(w);
	if (wanted(w, "assumed") && run(w, "DELETE FROM rehomesite WHERE ?1 NOT NULL", 0, NULL))
		return w->e->code;
	/* The update tells a running cluster. */
	if (db_add_site(w->a->db, w->want->key, !wanted(w, "assumed"), w->e))
		return w->e->code;
	return run(w, "UPDATE location SET name = name WHERE name = ?1", 0, NULL);
}

int text_write_pool(struct text_writing *w)
{
	const char *monitor, *site;
	int rc;

	if (!w->want)
		return remove_object(w);
	site = wanted(w, "site");
	w->recheck = !w->have || !text_same(site, text_get(w->have, "site"));
	monitor = wanted(w, "connection_monitor");
	rc = db_add_device_pool(w->a->db, w->want->key, wanted(w, "group"), w->e);
	if (!rc && w->have && !text_same(wanted(w, "group"), text_get(w->have, "group")))
		rc = admin_placeholder_drop(w->a, "devicepool", w->want->key, w->e);
	if (!rc && site)
		rc = db_add_site(w->a->db, site, false, w->e);
	/* The locations of its phones would keep the pool at its former site. */
	if (!rc && w->have && !text_same(site, text_get(w->have, "site")))
		rc = run(w,
			 "UPDATE device SET fklocation = (SELECT pkid FROM location WHERE name = "
			 "coalesce(?2, 'Hub_None'))"
			 " WHERE fkdevicepool = (SELECT pkid FROM devicepool WHERE name = ?1) AND "
			 "tkclass NOT IN (2, 18)"
			 " AND fklocation NOT IN (SELECT pkid FROM location WHERE name = "
			 "'Hub_None')",
			 1, &site);
	return rc ? rc
		  : db_place_pool(w->a->db,
				  &(struct db_pool){
					  .name = w->want->key,
					  .location = site,
					  .srst = wanted(w, "srst"),
					  .connection_monitor_s =
						  monitor ? (int)strtol(monitor, NULL, 10) : -1 },
				  w->e);
}

int text_write_parameter(struct text_writing *w)
{
	const char *value = !w->want ? NULL : w->want->values[1] ? w->want->values[1] : "";

	return sim_parameter_store(w->a->db, &(struct sim_parameter){ object_of(w)->key, value },
				   w->e);
}

/* What an import could not check, or had to invent. */
int text_write_note(struct text_writing *w)
{
	const struct text_object *o = object_of(w);
	const char *more[] = { text_get(o, "type"), text_get(o, "partition") };
	const int rc =
		text_id(o->type) == TEXT_PLACEHOLDER
			? run(w, "DELETE FROM rehomeplaceholder WHERE name = ?1 AND kind = ?2", 1,
			      more)
			: run(w,
			      "DELETE FROM rehomeunchecked WHERE name = ?1 AND kind = ?2 AND "
			      "partition = coalesce(?3, '')",
			      2, more);

	return rc || !w->want ? rc : db_add_record(w->a->db, o->type->record, o->entry, w->e);
}

/* ---- writers of fields ---------------------------------------------------------------------- */

int text_write_services(struct text_writing *w)
{
	const struct sim_node *n = w->want->entry;
	struct db *db = w->a->db;

	if (db_set_service(db, n->name, DB_SERVICE_CALLMANAGER, n->callmanager, w->e) ||
	    db_set_service(db, n->name, DB_SERVICE_CTIMANAGER, n->ctimanager, w->e) ||
	    db_set_service(db, n->name, DB_SERVICE_WEBDIALER, n->webdialer, w->e))
		return w->e->code;
	return db_set_service(db, n->name, DB_SERVICE_MANAGEMENT, n->management, w->e);
}

/* As in a new database, a trunk that pings has a SIP profile with its own name. */
int text_write_ping(struct text_writing *w)
{
	const struct db_ping *ping = &((const struct db_trunk *)w->want->entry)->ping;
	const int numbers[] = { ping->up_s, ping->down_s, ping->retry_ms, ping->retries };
	char texts[4][16], pkid[DB_PKID];
	const char *more[] = {
		ping->enabled ? "t" : "f", texts[0], texts[1], texts[2], texts[3], pkid
	};

	for (size_t i = 0; i < 4; i++)
		snprintf(texts[i], sizeof(texts[i]), "%d", numbers[i]);
	db_pkid(w->a->db, pkid);
	w->recheck = true;
	if (run(w,
		"INSERT INTO sipprofile (name, pkid) SELECT ?1, ?2 WHERE ?1 NOT IN (SELECT name "
		"FROM sipprofile)",
		1, &more[5]) ||
	    run(w,
		"UPDATE sipprofile SET enableoutboundoptionsping = ?2, "
		"optionspingintervalwhenstatusok = ?3, optionspingintervalwhenstatusnotok = ?4,"
		" sipoptionspingtimer = ?5, sipoptionspingretrycount = ?6 WHERE name = ?1",
		5, more) ||
	    run(w,
		"UPDATE device SET fksipprofile = (SELECT pkid FROM sipprofile WHERE name = ?1 OR "
		"(name = 'Standard SIP Profile'"
		" AND ?2 = 'f' AND enableoutboundoptionsping = 'f') ORDER BY name = ?1) WHERE name "
		"= ?1",
		1, more))
		return w->e->code;
	return drop_own_profile(w);
}

int text_write_pickup_partition(struct text_writing *w)
{
	return db_set_pickup_partition(w->a->db, w->want->key, wanted(w, "partition"), w->e);
}

int text_write_protocol(struct text_writing *w)
{
	const char *more[] = { wanted(w, "sip") ? "11" : "0", wanted(w, "encrypted")   ? "3"
							      : wanted(w, "transport") ? "2"
							      : text_id(w->want->type) == TEXT_PHONE
								      ? "1"
								      : NULL };

	return run(w,
		   "UPDATE device SET tkdeviceprotocol = ?2, fksecurityprofile = (SELECT min(pkid) "
		   "FROM securityprofile"
		   " WHERE tkdeviceprotocol = ?2 AND tktransport = ?3 AND tkmodel IS NOT 131) "
		   "WHERE name = ?1",
		   2, more);
}

int text_write_digest(struct text_writing *w)
{
	const char *user = wanted(w, "digest_user");

	w->recheck = true; /* phones can share a user */
	if (user && db_set_digest_hash(w->a->db, user, wanted(w, "digest_hash"), w->e))
		return w->e->code;
	return db_set_digest_user(w->a->db, w->want->key, user, w->e);
}

int text_write_pickup(struct text_writing *w)
{
	return db_set_pickup_group(w->a->db, w->want->values[0], wanted(w, "partition"),
				   wanted(w, "pickup_group"), w->e);
}

int text_write_password(struct text_writing *w)
{
	const struct sim_user *u = w->want->entry;

	if (u && u->password)
		return db_set_password(w->a->db, u->name, u->password, DB_COST_MINIMAL, w->e);
	return db_set_password_hash(w->a->db, w->want->key, wanted(w, "password"), w->e);
}

int text_write_display(struct text_writing *w)
{
	return run(w,
		   "UPDATE enduser SET displayname = coalesce(?2, iif(firstname IS NULL AND "
		   "lastname = ?1, NULL, ?1)) WHERE userid = ?1",
		   1, (const char *[]){ wanted(w, "display") });
}

/* ---- any object ----------------------------------------------------------------------------- */

static bool is_due(const struct text_writing *w, size_t i, bool late)
{
	const struct text_field *f = &w->want->type->fields[i];

	if (!(f->how & TEXT_LATE) == late)
		return false;
	if (w->have)
		return !text_same(w->have->values[i], w->want->values[i]) ||
		       (w->have->omitted && w->have->hidden && w->have->hidden[i]);
	return w->want->values[i] || f->write == text_write_services;
}

/* The value as `rehome admin` takes it. A list keeps the members that a topology cannot name. */
static const char *admin_value(const struct text_writing *w, size_t i, char buffer[16])
{
	const struct text_field *f = &w->want->type->fields[i];
	const char *text = text_spelled(f, w->want->values[i], buffer);
	char *hidden, *both, *end;

	/* The database also keeps the path of a file, at which its relative paths start. */
	if (w->want->values[i] && !strcmp(f->key, "config"))
		return ((const struct sim_application *)w->want->entry)->config;
	if (f->how & TEXT_INVERTED)
		return w->want->values[i] ? "f" : "t";
	if (f->holds == TOPOLOGY_STRING && !w->want->values[i])
		return f->admin->preset ? f->admin->preset : "";
	if (f->words) {
		int n = 0;

		while (*text && strcmp(f->words[n++], text) != 0)
			continue;
		snprintf(buffer, 16, "%d", n);
		return buffer;
	}
	if (f->holds != TOPOLOGY_LIST || !w->have || !w->have->hidden || !w->have->hidden[i])
		return text;
	hidden = checked_strdup(w->have->hidden[i]);
	both = sim_memory_alloc(w->wanted->memory, strlen(text) + strlen(hidden) + 2);
	end = stpcpy(both, text);
	for (char *rest = hidden, *name; (name = strtok_r(rest, ",", &rest));)
		if (!text_referred(w->wanted, f->reference, name))
			end += sprintf(end, ",%s", name);
	free(hidden);
	return both;
}

static int run_writers(struct text_writing *w, bool late)
{
	text_writer *last = NULL;

	for (size_t i = 0; i < w->want->type->n; i++) {
		text_writer *write = w->want->type->fields[i].write;

		if (!write || write == last || !is_due(w, i, late))
			continue;
		last = write;
		if (write(w))
			return w->e->code;
	}
	return 0;
}

static void set_column(struct admin_object *o, const char *column, const char *text)
{
	o->text[admin_column(o->kind, column, strlen(column))] = text;
}

static int add_object(struct text_writing *w, struct admin_object *o)
{
	const enum text_id id = text_id(w->want->type);
	char number[16], taken[2] = "";

	if (id == TEXT_PHONE)
		set_column(o, "tkdeviceprotocol", wanted(w, "sip") ? "SIP" : "SCCP");
	if (id == TEXT_NODE) {
		snprintf(number, sizeof(number), "%d",
			 sim_topology_node(w->wanted->topology, w->want->key));
		if (admin_look(w->a, "SELECT 1 FROM callmanager WHERE ctiid = ?1", 1,
			       (const char *[]){ number }, taken, sizeof(taken), w->e))
			return w->e->code;
		set_column(o, "ctiid", *taken ? NULL : number);
	}
	return admin_add(w->a, o, w->e) ? w->e->code : run_writers(w, false);
}

static int change_object(struct text_writing *w, struct admin_object *to, bool late)
{
	const struct text_type *type = w->want->type;
	const struct admin_object key = key_of(w->have ? w->have : w->want);
	int rc;

	/* Only the built-in group can be empty, and `rehome admin` never makes it so. */
	if (text_id(type) == TEXT_GROUP && !w->want->values[1])
		return run(w,
			   "DELETE FROM callmanagergroupmember WHERE fkcallmanagergroup = (SELECT "
			   "pkid FROM callmanagergroup WHERE name = ?1)",
			   0, NULL);
	if (text_id(type) == TEXT_LINE &&
	    !(text_same(wanted(w, "dn"), text_get(w->have, "dn")) &&
	      text_same(wanted(w, "partition"), text_get(w->have, "partition")))) {
		set_column(to, "dnorpattern", wanted(w, "dn"));
		set_column(to, "fkroutepartition",
			   wanted(w, "partition") ? wanted(w, "partition") : "");
	}
	rc = admin_change(w->a, &key, to, w->e);
	for (size_t i = 0; i < type->n && !rc; i++)
		if (type->fields[i].also && is_due(w, i, late))
			rc = admin_run(w->a, to, "Changing", type->fields[i].also, 1,
				       (const char *[]){ to->pkid }, w->e);
	return rc;
}

int text_write(struct text_writing *w, bool late)
{
	const struct text_type *type = object_of(w)->type;
	struct admin_object to = { .kind = type->kind };
	char buffers[ADMIN_COLUMNS_MAX][16];
	bool any = false;

	if (late && text_id(type) == TEXT_POOL)
		return db_set_media_list(w->a->db, true, w->want->key, wanted(w, "media_list"),
					 w->e);
	if (type->write)
		return late ? 0 : type->write(w);
	if (!w->want)
		return remove_object(w);
	for (size_t i = 0; i < type->n; i++)
		if (!type->fields[i].write && is_due(w, i, late)) {
			to.text[column_of(w->want, &type->fields[i])] =
				admin_value(w, i, buffers[i]);
			any = true;
		}
	if (!w->have && !late)
		return add_object(w, &to);
	/* A phone's new model is checked against its new protocol. */
	if (run_writers(w, late))
		return w->e->code;
	return any ? change_object(w, &to, late) : 0;
}

/* Two lines can exchange their numbers, and two trunks their destinations, only in three steps. The
 * same holds if an object replaces another one that has its name or number, and is in use. */
bool text_step_aside(struct text_writing *w)
{
	const enum text_id id = text_id(w->have->type);
	const bool replaced =
		!w->want && (text_referred(w->wanted, ADMIN_REF_ROUTE, w->have->key) ||
			     text_referred(w->wanted, ADMIN_REF_ROUTEGROUP, w->have->key));
	const sqlite3_int64 before = sqlite3_total_changes64(db_sqlite(w->a->db));

	if (id == TEXT_LINE && w->want)
		remove_object(w);
	if (id == TEXT_TRUNK)
		run(w,
		    "DELETE FROM siptrunkdestination WHERE fksipdevice IN (SELECT pkid FROM "
		    "sipdevice" OF_DEVICE ")",
		    0, NULL);
	if (id == TEXT_PICKUP && !w->want)
		run(w,
		    "DELETE FROM pickupgrouplinemap WHERE fkpickupgroup = (SELECT pkid FROM "
		    "pickupgroup WHERE name = ?1)",
		    0, NULL);
	if (replaced && (id == TEXT_TRUNK || id == TEXT_GATEWAY || id == TEXT_ROUTE_LIST) &&
	    !run(w, "DELETE FROM routegroupdevicemap" OF_DEVICE, 0, NULL))
		run(w, "DELETE FROM devicenumplanmap" OF_DEVICE, 0, NULL);
	if (replaced && (id == TEXT_ROUTE_GROUP || id == TEXT_LOCAL_GROUP))
		run(w,
		    "DELETE FROM routelist WHERE fkroutegroup = (SELECT pkid FROM routegroup WHERE "
		    "name = ?1)",
		    0, NULL);
	return sqlite3_total_changes64(db_sqlite(w->a->db)) != before;
}
