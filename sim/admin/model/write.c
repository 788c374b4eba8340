/* Adds, changes or removes one object, as `rehome admin` does unless a field or type has a writer. */
#include "sim/admin/model/model.h"

#include <sqlite3.h>
#include <stdarg.h>
#include <stdlib.h>
#include <string.h>

#include "common/base/checked.h"
#include "common/base/e164.h"
#include "common/db/db_sip.h"
#include "common/db/db_site.h"
#include "sim/admin/sentence.h"
#include "sim/base/data.h"

static const struct text_object *object_of(const struct text_writing *w)
{
	return w->want ? w->want : w->have;
}

static size_t column_of(const struct text_object *o, const struct text_field *f)
{
	return (size_t)(f->admin - o->type->kind->columns);
}

struct admin_object text_key(const struct text_object *o)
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
	const struct admin_object key = text_key(object_of(w));
	const char *texts[8] = { object_of(w)->values[0] };

	for (size_t i = 0; i < n; i++)
		texts[i + 1] = more[i];
	return admin_run(w->a, &key, "Changing", sql, n + 1, texts, w->e);
}

__attribute__((format(printf, 2, 3))) static void also(struct text_writing *w, const char *format,
						       ...)
{
	va_list ap;

	va_start(ap, format);
	vsnprintf(w->also[w->also_n], sizeof(w->also[0]), format, ap);
	va_end(ap);
	w->also_n += !w->also_n || strcmp(w->also[0], w->also[1]) != 0;
}

static const char *wanted(const struct text_writing *w, const char *key)
{
	return text_get(w->want, key);
}

#define HUB	  "(SELECT pkid FROM location WHERE name = 'Hub_None')"
#define STANDARD  "'Standard SIP Profile'"
#define OF_DEVICE " WHERE fkdevice = (SELECT pkid FROM device WHERE name = ?1)"

/* The SIP profile of the trunk that meets a condition of model.h, or "". */
static int find_profile(struct text_writing *w, const char *condition, char pkid[DB_PKID])
{
	struct sentence s;

	sentence_begin(
		&s, "SELECT z.pkid FROM device AS t JOIN sipprofile AS z ON %s WHERE t.name = ?1",
		condition);
	return admin_look(w->a, s.text, 1, object_of(w)->values, pkid, DB_PKID, w->e);
}

static int drop_profile(struct text_writing *w, const char *pkid)
{
	return *pkid ? run(w, "DELETE FROM sipprofile WHERE pkid = ?2", 1, &pkid) : 0;
}

/* A device takes its lines with it, and leaves the lists of its users. */
static int remove_object(struct text_writing *w)
{
	const enum text_id id = text_id(w->have->type);
	struct admin_object key = text_key(w->have);
	char profile[DB_PKID] = "";
	int rc;

	if (id == TEXT_TRUNK && find_profile(w, TEXT_PLAIN_PROFILE, profile))
		return w->e->code;
	if (text_is_device(id) &&
	    (run(w, "DELETE FROM devicenumplanmap" OF_DEVICE, 0, NULL) ||
	     run(w, "DELETE FROM enduserdevicemap" OF_DEVICE, 0, NULL) ||
	     run(w, "DELETE FROM applicationuserdevicemap" OF_DEVICE, 0, NULL)))
		return w->e->code;
	rc = admin_remove(w->a, &key, w->e);
	if (rc == DB_ENOTFOUND) /* it went with another object */
		return 0;
	return rc ? rc : drop_profile(w, profile);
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

/* A pool without a location is at the site of its devices, so it reaches the main site only with them.
 * They must also leave a site that the topology no longer has. */
int text_write_pool_site(struct text_writing *w)
{
	const char *site = wanted(w, "site"), *old = w->have ? text_get(w->have, "site") : NULL;
	const char *kept = old && !text_find(w->wanted, TEXT_SITE, old) ? NULL : site;
	int moved;

	if ((site && db_add_site(w->a->db, site, false, w->e)) ||
	    run(w,
		"UPDATE devicepool SET fklocation = (SELECT pkid FROM location WHERE name = ?2) "
		"WHERE name = ?1",
		1, &site) ||
	    run(w,
		"UPDATE device SET fklocation = " HUB
		" WHERE ?2 IS NULL AND fkdevicepool = (SELECT pkid FROM devicepool WHERE name = "
		"?1) AND tkclass NOT IN (2, 18) AND fklocation <> " HUB,
		1, &kept))
		return w->e->code;
	moved = sqlite3_changes(db_sqlite(w->a->db));
	if (moved)
		also(w, "change %d device%s of pool %.130s: location -> Hub_None", moved,
		     moved == 1 ? "" : "s", w->want->key);
	return 0;
}

static const char *spelled(const struct text_writing *w, const char *key, char buffer[16])
{
	const int i = text_field(w->want->type, key);

	return text_spelled(&w->want->type->fields[i], w->want->values[i], buffer);
}

int text_write_services(struct text_writing *w)
{
	static const struct {
		const char *key;
		enum db_service service;
	} all[] = { { "callmanager", DB_SERVICE_CALLMANAGER },
		    { "ctimanager", DB_SERVICE_CTIMANAGER },
		    { "webdialer", DB_SERVICE_WEBDIALER },
		    { "management", DB_SERVICE_MANAGEMENT } };
	char buffer[16];

	for (size_t i = 0; i < sizeof(all) / sizeof(all[0]); i++)
		if ((!w->have ||
		     !text_same(wanted(w, all[i].key), text_get(w->have, all[i].key))) &&
		    db_set_service(w->a->db, w->want->key, all[i].service,
				   *spelled(w, all[i].key, buffer) == 't', w->e))
			return w->e->code;
	return 0;
}

/* Gives the trunk the standard SIP profile if that will do, or else a new one, named after the trunk. */
static int replace_profile(struct text_writing *w, char pkid[DB_PKID])
{
	char custom[DB_NAME];

	db_pkid(w->a->db, pkid);
	if (admin_look(w->a,
		       "SELECT z.name FROM device AS t JOIN sipprofile AS z ON z.pkid = "
		       "t.fksipprofile WHERE t.name = ?1 AND z.name <> " STANDARD
		       " AND NOT (" TEXT_PLAIN_PROFILE ")",
		       1, w->want->values, custom, sizeof(custom), w->e) ||
	    run(w,
		"INSERT INTO sipprofile (pkid, name) SELECT ?2, ?1 || iif(?1 IN (SELECT name FROM "
		"sipprofile), ' ' || substr(?2, 1, 8), '')"
		" WHERE ?3 OR NOT EXISTS (SELECT 1 FROM sipprofile WHERE name = " STANDARD
		" AND enableoutboundoptionsping = 'f')",
		2, (const char *[]){ pkid, wanted(w, "ping") ? "1" : "0" }))
		return w->e->code;
	if (*custom)
		also(w, "change SIP trunk %.128s: it leaves the SIP profile %s, which others share",
		     w->want->key, custom);
	return run(w,
		   "UPDATE device SET fksipprofile = (SELECT pkid FROM sipprofile WHERE pkid = ?2 "
		   "OR name = " STANDARD " ORDER BY pkid <> ?2) WHERE name = ?1",
		   1, (const char *[]){ pkid });
}

/* The settings are those of a SIP profile, which changes in place unless something else uses it. */
int text_write_ping(struct text_writing *w)
{
	const bool on = wanted(w, "ping");
	char texts[4][16], sole[DB_PKID], plain[DB_PKID];

	if (find_profile(w, TEXT_SOLE_PROFILE, sole) || find_profile(w, TEXT_PLAIN_PROFILE, plain))
		return w->e->code;
	if (!*sole || (*plain && !on))
		if (replace_profile(w, sole) || drop_profile(w, plain))
			return w->e->code;
	if (!on)
		return run(w,
			   "UPDATE sipprofile SET enableoutboundoptionsping = 'f' WHERE pkid = ?2",
			   1, (const char *[]){ sole });
	return run(w,
		   "UPDATE sipprofile SET enableoutboundoptionsping = 't', "
		   "optionspingintervalwhenstatusok = ?3, optionspingintervalwhenstatusnotok = ?4,"
		   " sipoptionspingtimer = ?5, sipoptionspingretrycount = ?6 WHERE pkid = ?2",
		   5,
		   (const char *[]){ sole, spelled(w, "ping_up", texts[0]),
				     spelled(w, "ping_down", texts[1]),
				     spelled(w, "ping_retry_ms", texts[2]),
				     spelled(w, "ping_retries", texts[3]) });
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

uint64_t text_differences(const struct text_object *have, const struct text_object *want)
{
	uint64_t fields = 0;

	for (size_t i = 0; i < want->type->n; i++)
		if (have ? !text_same(have->values[i], want->values[i]) ||
				    (have->omitted && have->hidden && have->hidden[i])
			 : want->values[i] || want->type->fields[i].write == text_write_services)
			fields |= TEXT_BIT(i);
	return fields;
}

static uint64_t due(const struct text_writing *w, bool late)
{
	uint64_t fields = text_differences(w->have, w->want);

	for (size_t i = 0; i < w->want->type->n; i++)
		if (!(w->want->type->fields[i].how & TEXT_LATE) == late)
			fields &= ~TEXT_BIT(i);
	return fields;
}

static bool has_member(struct db_names list, const char *name)
{
	for (size_t i = 0; i < list.n; i++)
		if (!strcmp(list.names[i], name))
			return true;
	return false;
}

/* The members that a topology cannot name stay, each at its place. */
static struct db_names all_members(const struct text_writing *w, size_t i)
{
	const struct db_names given = text_members(w->want, i), shown = text_members(w->have, i);
	const struct db_names stored = w->have && w->have->hidden && w->have->hidden[i]
					       ? w->have->lists[i].stored
					       : (struct db_names){ NULL, 0 };
	struct db_names all = { (const char **)sim_memory_alloc(w->wanted->memory,
								(given.n + stored.n + 1) *
									sizeof(char *)),
				0 };
	size_t used = 0, seen = 0;

	for (size_t k = 0; k < stored.n; k++)
		if (seen < shown.n && !strcmp(stored.names[k], shown.names[seen])) {
			seen++;
			if (used < given.n)
				all.names[all.n++] = given.names[used++];
		} else if (!has_member(given, stored.names[k])) {
			all.names[all.n++] = stored.names[k];
		}
	while (used < given.n)
		all.names[all.n++] = given.names[used++];
	return all;
}

/* A list that is no list in `rehome admin` has members that cannot contain its separator. */
static const char *joined(const struct text_writing *w, size_t i)
{
	const struct db_names list = text_members(w->want, i);
	char *text = sim_memory_alloc(w->wanted->memory, list.n ? strlen(w->want->values[i]) : 1),
	     *end = text;

	for (size_t k = 0; k < list.n; k++)
		end += sprintf(end, "%.*s%s", k > 0, &w->want->type->fields[i].separator,
			       list.names[k]);
	return text;
}

/* The value as `rehome admin` takes it. */
static const char *admin_value(const struct text_writing *w, size_t i, char buffer[16])
{
	const struct text_field *f = &w->want->type->fields[i];
	const char *text = text_spelled(f, w->want->values[i], buffer);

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
	return f->holds == TOPOLOGY_LIST ? joined(w, i) : text;
}

static int run_writers(struct text_writing *w, bool late)
{
	const uint64_t fields = due(w, late);
	text_writer *last = NULL;

	for (size_t i = 0; i < w->want->type->n; i++) {
		text_writer *write = w->want->type->fields[i].write;

		if (!write || write == last || !(fields & TEXT_BIT(i)))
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
	char position[16], number[16] = "";

	if (id == TEXT_PHONE)
		set_column(o, "tkdeviceprotocol", wanted(w, "sip") ? "SIP" : "SCCP");
	if (id == TEXT_NODE) {
		snprintf(position, sizeof(position), "%d",
			 sim_topology_node(w->wanted->topology, w->want->key));
		/* If the number of its position is taken, the next free one keeps the order. */
		if (admin_look(w->a,
			       "SELECT min(n) FROM (SELECT ?1 + 0 AS n UNION SELECT ctiid + 1 FROM "
			       "callmanager WHERE ctiid >= ?1 + 0) WHERE n <= 20 AND n NOT IN "
			       "(SELECT ctiid FROM callmanager)",
			       1, (const char *[]){ position }, number, sizeof(number), w->e))
			return w->e->code;
		set_column(o, "ctiid", *number ? number : NULL);
	}
	return admin_add(w->a, o, w->e) ? w->e->code : run_writers(w, false);
}

/* A line moves to another button with its settings. The line that is there moves on later, and meanwhile
 * takes the place of this one. */
static int move_line(struct text_writing *w)
{
	static const char *const steps[] = {
		"UPDATE devicenumplanmap SET numplanindex = 1000000" OF_DEVICE
		" AND numplanindex = ?3",
		"UPDATE devicenumplanmap SET numplanindex = ?3" OF_DEVICE " AND numplanindex = ?2",
		"UPDATE devicenumplanmap SET numplanindex = ?2" OF_DEVICE
		" AND numplanindex = 1000000",
	};
	char now[16];
	int rc = admin_look(
		w->a,
		"SELECT numplanindex FROM devicenumplanmap JOIN numplan AS n ON n.pkid = "
		"fknumplan" OF_DEVICE " AND " E164_SQL_PLAIN(
			"n.dnorpattern") " = ?2 AND (SELECT name FROM routepartition WHERE pkid = "
					 "n.fkroutepartition) IS ?3",
		3, (const char *[]){ w->want->values[0], wanted(w, "dn"), wanted(w, "partition") },
		now, sizeof(now), w->e);

	for (size_t i = 0; !rc && i < 3 && strcmp(now, wanted(w, "index")) != 0; i++)
		rc = run(w, steps[i], 2, (const char *[]){ now, wanted(w, "index") });
	return rc;
}

static int change_object(struct text_writing *w, struct admin_object *to, bool late)
{
	const struct text_type *type = w->want->type;
	const bool moves = text_id(type) == TEXT_LINE && !text_same(w->have->key, w->want->key);
	const struct admin_object key = text_key(w->have && !moves ? w->have : w->want);
	int rc;

	if (moves && move_line(w))
		return w->e->code;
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
		if (type->fields[i].also && due(w, late) & TEXT_BIT(i))
			rc = admin_run(w->a, to, "Changing", type->fields[i].also, 1,
				       (const char *[]){ to->pkid }, w->e);
	return rc;
}

/* A transport is that of a built-in security profile, which replaces any other. */
static int note_security_profile(struct text_writing *w)
{
	char name[DB_NAME];
	const int rc = admin_look(w->a,
				  "SELECT s.name FROM device AS d JOIN securityprofile AS s ON "
				  "s.pkid = d.fksecurityprofile WHERE d.name = ?1"
				  " AND s.pkid NOT IN (SELECT min(pkid) FROM securityprofile GROUP "
				  "BY tkmodel IS 131, tkdeviceprotocol, tktransport)",
				  1, w->have->values, name, sizeof(name), w->e);

	if (*name)
		also(w, "change %s %.128s: it leaves the security profile %s",
		     w->have->type->kind->title, w->have->key, name);
	return rc;
}

int text_write(struct text_writing *w, bool late)
{
	const struct text_type *type = object_of(w)->type;
	struct admin_object to = { .kind = type->kind };
	char buffers[ADMIN_COLUMNS_MAX][16];
	struct db_names lists[ADMIN_COLUMNS_MAX];
	uint64_t fields;
	bool any = false;

	if (type->write)
		return late ? 0 : type->write(w);
	if (!w->want)
		return remove_object(w);
	fields = due(w, late);
	w->recheck |= !w->have;
	for (size_t i = 0; i < type->n; i++) {
		const struct text_field *f = &type->fields[i];

		/* Other rows have a say in these values, such as the devices in the site of a pool. */
		w->recheck |=
			fields & TEXT_BIT(i) &&
			(f->write || f->sql || f->reference == ADMIN_REF_POOL ||
			 f->reference == ADMIN_REF_LOCATION || f->reference == ADMIN_REF_SRST);
		if (w->have && fields & TEXT_BIT(i) &&
		    (f->write == text_write_protocol || !strcmp(f->key, "transport")) &&
		    note_security_profile(w))
			return w->e->code;
		if (f->write || !(fields & TEXT_BIT(i)))
			continue;
		to.text[column_of(w->want, f)] = admin_value(w, i, buffers[i]);
		lists[i] = f->admin->list ? all_members(w, i) : (struct db_names){ NULL, 0 };
		to.list[column_of(w->want, f)] = &lists[i];
		any = true;
	}
	if (!w->have && !late)
		return add_object(w, &to);
	/* A phone's new model is checked against its new protocol. */
	if (run_writers(w, late))
		return w->e->code;
	return any ? change_object(w, &to, late) : 0;
}

static void release_destinations(struct text_writing *w)
{
	const size_t field = (size_t)text_field(w->have->type, "destinations");
	const struct db_names had = text_members(w->have, field),
			      kept = text_members(w->want, field);
	struct sentence s;

	sentence_begin(&s,
		       "DELETE FROM siptrunkdestination AS z WHERE fksipdevice IN (SELECT pkid "
		       "FROM sipdevice" OF_DEVICE ") AND %s = ?2",
		       w->have->type->fields[field].members->member);
	for (size_t i = 0; i < had.n; i++)
		if (!has_member(kept, had.names[i]))
			run(w, s.text, 1, &had.names[i]);
}

/* Whether the node at the position of this one's number has yet to be added. */
static bool has_successor(struct text_writing *w)
{
	const struct sim_topology *t = w->wanted->topology;
	struct db_node nodes[DB_NODES_MAX];
	const int n = db_nodes(w->a->db, nodes, NULL);
	const char *successor = NULL;

	for (int i = 0; i < n; i++)
		if (!strcmp(nodes[i].name, w->have->key) && (size_t)nodes[i].node_id <= t->nodes_n)
			successor = t->nodes[nodes[i].node_id - 1].name;
	for (int i = 0; successor && i < n; i++)
		if (!strcmp(nodes[i].name, successor))
			return false;
	return successor;
}

/* Whether the topology has an object that can be added only when this one has gone: a device or route
 * group of another type with its name, or another node with its number. */
static bool is_replaced(struct text_writing *w)
{
	static const enum admin_reference names[] = { ADMIN_REF_ROUTE, ADMIN_REF_ROUTEGROUP,
						      ADMIN_REF_HUNTLIST, ADMIN_REF_MEDIA,
						      ADMIN_REF_DEVICE };

	if (text_id(w->have->type) == TEXT_NODE)
		return has_successor(w);
	for (size_t i = 0; i < sizeof(names) / sizeof(names[0]); i++)
		if (text_referred(w->wanted, names[i], w->have->key))
			return true;
	return false;
}

#define CALLMANAGER_OF(condition)                                                                  \
	"(SELECT c.pkid FROM callmanager AS c JOIN processnode AS n ON n.pkid = c.fkprocessnode "  \
	"WHERE n.name " condition " ?1)"

/* Media resources and park numbers need a node, so they wait on another one. If there is none,
 * resources wait on EnterpriseWideData, which has the lowest nodeid. */
static void release_node(struct text_writing *w)
{
	static const char *const steps[] = {
		"DELETE FROM callmanagergroupmember WHERE fkcallmanager = " CALLMANAGER_OF("="),
		"UPDATE numplan SET fkcallmanager = " CALLMANAGER_OF(
			"<>") " WHERE fkcallmanager = " CALLMANAGER_OF("="),
		"UPDATE device SET fkprocessnode = (SELECT pkid FROM processnode WHERE name <> ?1 "
		"ORDER BY nodeid DESC) WHERE fkprocessnode = (SELECT pkid FROM processnode WHERE "
		"name = ?1)",
	};

	for (size_t i = 0; i < sizeof(steps) / sizeof(steps[0]); i++)
		run(w, steps[i], 0, NULL);
}

/* Takes an object out of those that use it. A later round gives them its successor. */
static void release_users(struct text_writing *w)
{
	switch (text_id(w->have->type)) {
	case TEXT_TRUNK:
	case TEXT_GATEWAY:
	case TEXT_ROUTE_LIST:
	case TEXT_HUNT_LIST:
		if (!run(w, "DELETE FROM routegroupdevicemap" OF_DEVICE, 0, NULL))
			run(w, "DELETE FROM devicenumplanmap" OF_DEVICE, 0, NULL);
		break;
	case TEXT_MEDIA_RESOURCE:
		run(w, "DELETE FROM mediaresourcegroupmember" OF_DEVICE, 0, NULL);
		break;
	case TEXT_ROUTE_GROUP:
	case TEXT_LOCAL_GROUP:
		run(w,
		    "DELETE FROM routelist WHERE fkroutegroup = (SELECT pkid FROM routegroup WHERE "
		    "name = ?1)",
		    0, NULL);
		break;
	case TEXT_NODE:
		release_node(w);
		break;
	default:
		break;
	}
}

/* Gives a pickup group a number that nothing else has, until the wanted one is free. */
static void release_number(struct text_writing *w)
{
	run(w,
	    "UPDATE numplan SET dnorpattern = '*#*#*#' || rowid WHERE dnorpattern <> '*#*#*#' || "
	    "rowid AND pkid = (SELECT fknumplan_pickup FROM pickupgroup WHERE name = ?1)",
	    0, NULL);
}

/* A CTI device cannot take a number that is still in a line group. */
static void release_membership(struct text_writing *w)
{
	run(w,
	    "DELETE FROM linegroupnumplanmap WHERE fknumplan IN (SELECT n.pkid FROM numplan AS n "
	    "LEFT JOIN routepartition AS p ON p.pkid = n.fkroutepartition WHERE n.dnorpattern = ?2 "
	    "AND coalesce(p.name, '') = coalesce(?3, '')) AND EXISTS (SELECT 1 FROM device WHERE "
	    "name = ?1 AND tkmodel IN (72, 73))",
	    2, (const char *[]){ wanted(w, "dn"), wanted(w, "partition") });
}

/* Two objects can swap a name, number or destination only in three steps. This is the first. */
bool text_step_aside(struct text_writing *w)
{
	const enum text_id id = text_id(w->have->type);
	const sqlite3_int64 before = sqlite3_total_changes64(db_sqlite(w->a->db));

	if (id == TEXT_TRUNK)
		release_destinations(w);
	if (id == TEXT_PICKUP && w->want)
		release_number(w);
	if (id == TEXT_PICKUP && !w->want)
		run(w,
		    "DELETE FROM pickupgrouplinemap WHERE fkpickupgroup = (SELECT pkid FROM "
		    "pickupgroup WHERE name = ?1)",
		    0, NULL);
	if (id == TEXT_LINE && w->want)
		release_membership(w);
	if (!w->want && is_replaced(w))
		release_users(w);
	return sqlite3_total_changes64(db_sqlite(w->a->db)) != before;
}
