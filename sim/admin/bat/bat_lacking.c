/* Finds the stored objects that an export lacks, and decides whether they were deleted in CUCM.
 *
 * An object that came from an export was deleted if a complete export lacks it. One that was added
 * in Rehome was never in CUCM, and stays. In any case of doubt, the user has to choose. */
#include "sim/admin/bat/bat_update.h"

#include <string.h>

#include <sqlite3.h>

#include "sim/admin/node.h"
#include "sim/admin/search.h"
#include "sim/admin/sentence.h"

#define IN(file) (1ull << BAT_##file)

static const char *const device_parts[] = {
	"DELETE FROM devicenumplanmap WHERE fkdevice = ?1",
	"DELETE FROM enduserdevicemap WHERE fkdevice = ?1",
	"DELETE FROM applicationuserdevicemap WHERE fkdevice = ?1",
	NULL,
};
static const char *const pickup_parts[] = {
	"DELETE FROM pickupgrouplinemap WHERE fkpickupgroup = ?1",
	NULL,
};
static const char *const partition_parts[] = {
	"DELETE FROM callingsearchspacemember WHERE fkroutepartition = ?1 AND fkcallingsearchspace"
	" IN (SELECT pkid FROM callingsearchspace JOIN rehomeplaceholder USING (name)"
	" WHERE kind = 'searchspace')",
	NULL,
};

/* Most objects are used only by those of earlier types. */
static const struct bat_object_type types[] = {
	{ BAT_ROUTE, 0, 0, NULL },
	{ BAT_TRANSLATION, 0, 0, NULL },
	{ BAT_PARK, 0, 0, NULL },
	{ BAT_HUNT_PILOT, 0, 0, NULL },
	{ BAT_VOICE_MAIL_PILOT, 0, 0, NULL },
	{ BAT_DIRECTORY, 0, 0, NULL },
	{ BAT_PICKUP, BAT_INSERTED, 0, pickup_parts },
	{ BAT_HUNT_LIST, 0, 0, NULL },
	{ BAT_LINE_GROUP, 0, 0, NULL },
	{ BAT_ROUTE_LIST, 0, 0, NULL },
	{ BAT_ROUTE_GROUP, 0, 0, NULL },
	{ BAT_TRUNK, 0, 0, NULL },
	{ BAT_GATEWAY, BAT_INSERTED, 0, NULL },
	{ BAT_SIP_PROFILE, 0, 0, NULL },
	{ BAT_PHONE, BAT_INSERTED, 0, device_parts },
	{ BAT_PORT, BAT_INSERTED, IN(PHONE), device_parts },
	{ BAT_ROUTE_POINT, BAT_INSERTED, 0, device_parts },
	{ BAT_VOICE_MAIL_PORT, 0, 0, device_parts },
	{ BAT_DEVICE_PROFILE, BAT_INSERTED, 0, device_parts },
	{ BAT_NUMBER, BAT_OF_CLUSTER,
	  IN(PHONE) | IN(PORT) | IN(ROUTE_POINT) | IN(VOICE_MAIL_PORT) | IN(DEVICE_PROFILE) |
		  IN(PROFILE),
	  NULL },
	{ BAT_END_USER, BAT_INSERTED | BAT_NEVER_EMPTY, 0, NULL },
	{ BAT_APP_USER, BAT_NEVER_EMPTY, 0, NULL },
	{ BAT_MEDIA_LIST, 0, 0, NULL },
	{ BAT_MEDIA_GROUP, 0, 0, NULL },
	{ BAT_BRIDGE, BAT_OF_CLUSTER, IN(MTP) | IN(TRANSCODER), NULL },
	{ BAT_POOL, 0, 0, NULL },
	{ BAT_GROUP, 0, 0, NULL },
	{ BAT_CSS, 0, 0, NULL },
	{ BAT_PARTITION, 0, 0, partition_parts },
	{ BAT_SERVICE, BAT_LATE | BAT_OF_CLUSTER, IN(PHONE), NULL },
	{ BAT_PARAMETER, BAT_LATE | BAT_OF_CLUSTER | BAT_NEVER_EMPTY | BAT_SETTING, 0, NULL },
	{ BAT_LOCAL_GROUP, BAT_LATE | BAT_OF_CLUSTER, 0, NULL },
	{ BAT_SRST, BAT_LATE | BAT_OF_CLUSTER, 0, NULL },
	{ BAT_LOCATION, BAT_LATE | BAT_OF_CLUSTER, 0, NULL },
	{ BAT_SERVER, BAT_LATE | BAT_OF_CLUSTER, IN(CALLMANAGER), NULL },
};

bool bat_is_late(const struct admin_kind *kind)
{
	for (size_t i = 0; i < sizeof(types) / sizeof(types[0]); i++)
		if (bat_kind(types[i].file) == kind)
			return types[i].how & BAT_LATE;
	return false;
}

enum origin { FROM_REHOME, FROM_PARTIAL, FROM_COMPLETE, ORIGINS };

struct candidate {
	struct bat_lacking object;
	enum origin origin;
};

/* The stored objects of one type. */
struct census {
	const struct bat_object_type *type;
	enum bat_coverage coverage;
	size_t listed[ORIGINS];
	size_t at_stake;	     /* the lacking objects of all types */
	struct bat_lacking *lacking; /* each is a struct candidate */
};

/* ---- reading ------------------------------------------------------------------------- */

/* Selects the pkid, the origin and the keys. */
static sqlite3_stmt *select_keys(struct admin *a, const struct admin_kind *kind, const char *pkid,
				 struct db_error *e)
{
	struct sentence s;

	sentence_begin(&s, "SELECT t.pkid, (SELECT 1 + (complete = 't') FROM rehomeimported"
			   " WHERE pkid = t.pkid)");
	for (const struct admin_column *c = kind->columns; c->how & ADMIN_KEY; c++) {
		sentence_add(&s, ", ");
		admin_column_sql(&s, c);
	}
	sentence_add(&s, " FROM %s WHERE %s AND t.pkid %s", kind->from,
		     kind->where ? kind->where : "1", pkid ? "= ?1" : "NOT NULL");
	return admin_sql(a, s.text, pkid ? 1 : 0, &pkid, e);
}

static void take_key(sqlite3_stmt *row, struct admin_object *o)
{
	for (int i = 2; i < sqlite3_column_count(row); i++) {
		const char *text = (const char *)sqlite3_column_text(row, i);

		o->text[i - 2] = text ? text : "";
	}
}

int bat_read_key(struct bat *bat, const char *pkid, struct admin_object *o, struct db_error *e)
{
	sqlite3_stmt *row = select_keys(bat->admin, o->kind, pkid, e);

	if (!row)
		return e->code;
	if (sqlite3_step(row) == SQLITE_ROW)
		take_key(row, o);
	for (size_t i = 0; o->text[i]; i++)
		o->text[i] = sim_memory_text(bat->memory, o->text[i]);
	return sqlite3_reset(row) ? db_last_error(bat->admin->db, "Reading a key", e) : 0;
}

static int prepare(struct admin *a, const struct admin_kind *kind, struct db_error *e)
{
	return kind == bat_kind(BAT_PARAMETER) ? admin_parameter_table(a->db, e) : 0;
}

static int list_stock_of(struct bat *bat, struct admin *a, const struct admin_kind *kind,
			 struct db_error *e)
{
	struct admin_object o = { .kind = kind };
	sqlite3_stmt *row = prepare(a, kind, e) ? NULL : select_keys(a, kind, NULL, e);
	char key[BAT_FULL_KEY_SIZE];

	if (!row)
		return e->code;
	while (sqlite3_step(row) == SQLITE_ROW) {
		take_key(row, &o);
		bat_full_key(&o, key);
		json_object_set_new_nocheck(bat->stock, key, json_true());
	}
	sqlite3_reset(row);
	return 0;
}

/* Every database has these objects, so they are never removed. */
static int list_stock(struct bat *bat, struct db_error *e)
{
	struct admin admin;
	struct db *db;
	int rc = db_memory(&db, e);

	if (rc)
		return rc;
	admin_open(&admin, db);
	for (size_t i = 0; !rc && i < sizeof(types) / sizeof(types[0]); i++)
		rc = list_stock_of(bat, &admin, bat_kind(types[i].file), e);
	admin_close(&admin);
	db_close(&db);
	return rc;
}

static bool is_stock(const struct bat *bat, const struct admin_object *o)
{
	char key[BAT_FULL_KEY_SIZE];

	bat_full_key(o, key);
	return json_object_get(bat->stock, key);
}

int bat_mark_imported(struct bat *bat, const char *pkid, struct db_error *e)
{
	char none[1];

	if (!(bat->flags & BAT_ASSUME) || !*pkid)
		return 0;
	return admin_look(bat->admin, "INSERT OR REPLACE INTO rehomeimported VALUES (?1, ?2)", 2,
			  (const char *[]){ pkid, bat->complete ? "t" : "f" }, none, sizeof(none),
			  e);
}

bool bat_is_marked_at_end(const struct bat *bat, const struct admin_kind *kind)
{
	return !bat->had_objects &&
	       (!strcmp(kind->table, "device") || !strcmp(kind->table, "numplan") ||
		!strcmp(kind->table, "enduser"));
}

int bat_mark_new_database(struct bat *bat, struct db_error *e)
{
	char none[1];

	if (bat->had_objects || !(bat->flags & BAT_ASSUME))
		return 0;
	return admin_look(
		bat->admin,
		"INSERT OR IGNORE INTO rehomeimported SELECT pkid, ?1 FROM (SELECT pkid FROM"
		" device UNION SELECT pkid FROM numplan UNION SELECT pkid FROM enduser)",
		1, (const char *[]){ bat->complete ? "t" : "f" }, none, sizeof(none), e);
}

static bool is_invented(struct bat *bat, const struct admin_object *o)
{
	struct db_error ignored; /* the next statement reports a failing database */
	char found[2] = "";

	if (o->kind == bat_kind(BAT_PARTITION) && bat_is_built_in(o->text[0]))
		return true;
	admin_look(bat->admin,
		   "SELECT 1 FROM rehomeplaceholder WHERE kind = ?1 AND name = ?2 UNION ALL"
		   " SELECT 1 FROM rehomeunchecked WHERE kind = ?1 AND name = ?2 AND"
		   " reason = 'it is not in the export'",
		   2, (const char *[]){ o->kind->name, o->text[0] }, found, sizeof(found),
		   &ignored);
	return *found;
}

static struct bat_lacking *new_candidate(struct bat *bat, const struct census *c,
					 const struct admin_object *o, const char *pkid,
					 enum origin origin)
{
	struct candidate *candidate = sim_memory_alloc(bat->memory, sizeof(*candidate));
	char key[BAT_NAME_SIZE];

	admin_key_text(o, key, sizeof(key));
	candidate->origin = origin;
	candidate->object = (struct bat_lacking){ .type = c->type,
						  .pkid = sim_memory_text(bat->memory, pkid),
						  .name = sim_memory_text(bat->memory, o->text[0]),
						  .key = sim_memory_text(bat->memory, key),
						  .invented = is_invented(bat, o) };
	return &candidate->object;
}

/* From now on, an object that a complete export lists counts as imported. */
static int take_census(struct bat *bat, struct census *c, struct db_error *e)
{
	struct admin_object o = { .kind = bat_kind(c->type->file) };
	sqlite3_stmt *row =
		prepare(bat->admin, o.kind, e) ? NULL : select_keys(bat->admin, o.kind, NULL, e);
	struct bat_lacking **end = &c->lacking;
	int rc = 0;

	if (!row)
		return e->code;
	while (!rc && sqlite3_step(row) == SQLITE_ROW) {
		const char *pkid = (const char *)sqlite3_column_text(row, 0);
		const enum origin origin = (enum origin)sqlite3_column_int(row, 1);

		take_key(row, &o);
		if (origin == FROM_REHOME && is_stock(bat, &o))
			continue;
		if (!bat_lists(bat, &o)) {
			*end = new_candidate(bat, c, &o, pkid, origin);
			end = &(*end)->next;
			continue;
		}
		c->listed[origin]++;
		if (bat->complete && origin != FROM_COMPLETE) {
			bat->modified = true;
			rc = bat_mark_imported(bat, pkid, e);
		}
	}
	if (sqlite3_reset(row) && !rc)
		return db_last_error(bat->admin->db, "Comparing the export with the database", e);
	return rc;
}

/* ---- deciding ------------------------------------------------------------------------ */

static enum bat_coverage coverage_of(const struct bat *bat, const struct bat_object_type *type)
{
	enum bat_coverage coverage = bat->coverage[type->file];

	for (enum bat_file file = 0; file < BAT_FILES; file++)
		if ((type->others & 1ull << file) && bat->coverage[file] > coverage)
			coverage = bat->coverage[file];
	return coverage;
}

/* These functions return why the object may or may not have been deleted in CUCM, or NULL. */

static const char *doubt_of_absent_file(struct bat *bat, const struct candidate *x)
{
	const struct bat_object_type *type = x->object.type;

	if (x->origin == FROM_PARTIAL)
		return "it came from a separate file";
	if ((type->how & BAT_NEVER_EMPTY) || bat_was_deselected(bat, type->file) ||
	    bat_refers_to(bat, x->object.name))
		return "its file seems to have been left out";
	return NULL;
}

static const char *doubt_of_complete(struct bat *bat, const struct census *c,
				     const struct candidate *x)
{
	if (x->origin == FROM_REHOME)
		return bat->knows_origins ? NULL : "it may have been added in Rehome";
	if (bat->is_other_cluster)
		return "the export seems to be of another cluster or site";
	if (c->coverage != BAT_DAMAGED &&
	    bat_is_unread(bat, 1ull << c->type->file | c->type->others))
		return "its file seems to have been left out, emptied or saved in another format";
	switch (c->coverage) {
	case BAT_ABSENT:
		return doubt_of_absent_file(bat, x);
	case BAT_UPDATES:
		return "its file has only some of the columns";
	case BAT_DAMAGED:
		return "a part of its file could not be read";
	default:
		return NULL;
	}
}

/* A file is known to be an insert file only if it has none of the objects that came with this one. */
static const char *doubt_of_partial(const struct bat *bat, const struct census *c,
				    const struct candidate *x)
{
	const char *why = "the input is not a complete export";

	if (x->origin == FROM_REHOME)
		return !bat->knows_origins && c->listed[FROM_REHOME] ? why : NULL;
	return c->listed[x->origin] || !(c->type->how & BAT_INSERTED) ? why : NULL;
}

static int refuse(const struct candidate *x, const char *why, size_t at_stake, struct db_error *e)
{
	db_error_set(e, DB_EINPUT,
		     "The database has the %s '%.150s', which the input lacks, but %s. In all, the "
		     "input lacks %zu object%s. Use --merge to keep what it lacks, or --replace to "
		     "remove that; --dry-run shows the effect.",
		     bat_kind(x->object.type->file)->title, x->object.key, why, at_stake,
		     at_stake == 1 ? "" : "s");
	return bat_ambiguous(e);
}

static int decide(struct bat *bat, const struct census *c, const struct candidate *x, bool *remove,
		  struct db_error *e)
{
	const char *doubt;

	*remove = false;
	if (x->origin == FROM_REHOME && (c->type->how & BAT_SETTING))
		return 0;
	if (x->object.invented || (bat->flags & BAT_REPLACE)) {
		*remove = bat->complete || (bat->flags & BAT_REPLACE);
		return 0;
	}
	doubt = bat->complete ? doubt_of_complete(bat, c, x) : doubt_of_partial(bat, c, x);
	if (doubt)
		return refuse(x, doubt, c->at_stake, e);
	*remove = bat->complete && x->origin != FROM_REHOME;
	if (bat->complete && !*remove)
		bat_kept(bat, bat_kind(c->type->file), x->object.key);
	return 0;
}

static bool is_covered(const struct bat *bat, const struct census *c)
{
	if (bat->complete)
		return true;
	if (c->type->how & BAT_OF_CLUSTER)
		return false;
	return c->coverage >= (bat->flags & BAT_REPLACE ? BAT_UPDATES : BAT_DEFINES);
}

/* The files of a new site look like a complete export, but have no stored group, pool or phone. */
static bool is_other_cluster(const struct census *all, size_t n)
{
	bool lacks = false;

	for (const struct census *c = all; c < all + n; c++) {
		const enum bat_file file = c->type->file;

		if (file != BAT_GROUP && file != BAT_POOL && file != BAT_PHONE)
			continue;
		if (c->listed[FROM_REHOME] + c->listed[FROM_PARTIAL] + c->listed[FROM_COMPLETE])
			return false;
		for (const struct bat_lacking *x = c->lacking; x; x = x->next)
			lacks = lacks || !x->invented;
	}
	return lacks;
}

static void count_at_stake(struct census *all, size_t n)
{
	size_t count = 0;

	for (const struct census *c = all; c < all + n; c++)
		for (const struct bat_lacking *x = c->lacking; x; x = x->next)
			count += !x->invented;
	for (struct census *c = all; c < all + n; c++)
		c->at_stake = count;
}

static int select_from(struct bat *bat, const struct census *c, struct bat_lacking ***end,
		       struct db_error *e)
{
	for (struct bat_lacking *x = c->lacking, *next; x; x = next) {
		bool remove;

		next = x->next;
		if (decide(bat, c, (const struct candidate *)x, &remove, e))
			return e->code;
		if (!remove)
			continue;
		x->next = NULL;
		**end = x;
		*end = &x->next;
	}
	return 0;
}

int bat_find_lacking(struct bat *bat, bool late, struct bat_lacking **list, struct db_error *e)
{
	struct census all[sizeof(types) / sizeof(types[0])];
	size_t n = 0;
	int rc = json_object_size(bat->stock) ? 0 : list_stock(bat, e);

	*list = NULL;
	for (size_t i = 0; !rc && i < sizeof(types) / sizeof(types[0]); i++) {
		all[n] = (struct census){ .type = &types[i],
					  .coverage = coverage_of(bat, &types[i]) };
		if (late == (bool)(types[i].how & BAT_LATE) && is_covered(bat, &all[n]))
			rc = take_census(bat, &all[n++], e);
	}
	count_at_stake(all, n);
	if (!late)
		bat->is_other_cluster = is_other_cluster(all, n);
	for (size_t i = 0; !rc && bat->removes && i < n; i++)
		rc = select_from(bat, &all[i], &list, e);
	return rc;
}
