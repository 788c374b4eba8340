/* Records in a topology. References are checked here, where an error can suggest a name. Other
 * rules are the database's, as for rehome admin. */
#include "sim/topology/topology_record.h"

#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "common/base/discard.h"
#include "common/db/db_field.h"
#include "common/db/db_sip.h"
#include "sim/topology/topology_list.h"

#define TEXT_SIZE 200

static const struct list {
	const char *key;   /* in the file */
	const char *table; /* of its entries' fields, in the reference */
	size_t items, n;   /* offsets in struct sim_topology */
	enum topology_stage stage;
} lists[DB_RECORDS] = {
#define NAMED(key, table, stage)                                                                   \
	{                                                                                          \
#key, #table, offsetof(struct sim_topology, key),                                  \
			offsetof(struct sim_topology, key##_n), TOPOLOGY_AFTER_##stage             \
	}
#define LIST(table, stage) NAMED(table##s, table, stage)
	[DB_RECORD_LINE_GROUP] = LIST(line_group, DEVICES),
	[DB_RECORD_HUNT_LIST] = LIST(hunt_list, DEVICES),
	[DB_RECORD_HUNT_PILOT] = LIST(hunt_pilot, DEVICES),
	[DB_RECORD_GATEWAY] = LIST(gateway, TRUNKS),
	[DB_RECORD_ROUTE_GROUP] = LIST(route_group, TRUNKS),
	[DB_RECORD_LOCAL_ROUTE_GROUP] = LIST(local_route_group, TRUNKS),
	[DB_RECORD_POOL_ROUTE_GROUP] = LIST(pool_route_group, TRUNKS),
	[DB_RECORD_ROUTE_LIST] = LIST(route_list, TRUNKS),
	[DB_RECORD_PARK_NUMBER] = LIST(park_number, ROUTES),
	[DB_RECORD_ROUTE_PATTERN] = LIST(route_pattern, ROUTES),
	[DB_RECORD_TRANSLATION] = LIST(translation, ROUTES),
	[DB_RECORD_VOICE_MAIL_PILOT] = LIST(voice_mail_pilot, ROUTES),
	[DB_RECORD_SRST_REFERENCE] = LIST(srst_reference, ROUTES),
	[DB_RECORD_MEDIA_RESOURCE] = LIST(media_resource, POOLS),
	[DB_RECORD_MEDIA_GROUP] = LIST(media_group, POOLS),
	[DB_RECORD_MEDIA_LIST] = LIST(media_list, POOLS),
	[DB_RECORD_DEVICE_PROFILE] = LIST(device_profile, DEVICES),
	[DB_RECORD_LOGIN_SERVICE] = LIST(login_service, DEVICES),
	[DB_RECORD_DIRECTORY_SERVER] = LIST(directory_server, TRUNKS),
	[DB_RECORD_USER_GROUP] = LIST(user_group, ROUTES),
	[DB_RECORD_UNCHECKED] = NAMED(unchecked, unchecked, DEVICES),
	[DB_RECORD_PLACEHOLDER] = LIST(placeholder, DEVICES),
};

/* Other keys for a field, which say what type of object it refers to. */
static const struct alias {
	const char *key, *alias;
	enum db_record type;
} aliases[] = {
	{ "trunk", "gateway", DB_RECORD_GATEWAY },
	{ "trunk", "route_list", DB_RECORD_ROUTE_LIST },
	{ "trunks", "gateways", DB_RECORD_GATEWAY },
	{ NULL, NULL, DB_RECORDS },
};

const char *topology_alias(const char *key, enum db_record type)
{
	for (const struct alias *a = aliases; a->key; a++)
		if (a->type == type && !strcmp(a->key, key))
			return a->alias;
	return key;
}

struct array {
	char *items;
	size_t n;
};

static struct array array_of(const struct sim_topology *t, enum db_record type)
{
	struct array a;

	memcpy(&a.items, (const char *)t + lists[type].items, sizeof(a.items));
	memcpy(&a.n, (const char *)t + lists[type].n, sizeof(a.n));
	return a;
}

static void set_array(struct sim_topology *t, enum db_record type, struct array a)
{
	memcpy((char *)t + lists[type].items, &a.items, sizeof(a.items));
	memcpy((char *)t + lists[type].n, &a.n, sizeof(a.n));
}

struct topology_records topology_records(const struct sim_topology *t, enum db_record type)
{
	const struct array a = t ? array_of(t, type) : (struct array){ NULL, 0 };

	return (struct topology_records){ lists[type].key, a.items, a.n };
}

/* ---- the fields ----------------------------------------------------------------------------- */

/* The column's keywords, each between `open` and `close`, with `last` before the last one. */
static const char *keywords(const struct admin_column *c, const char *open, const char *close,
			    const char *last, char text[TEXT_SIZE])
{
	*text = '\0';
	for (const char *const *word = c->words; *word; word++) {
		const size_t n = strlen(text);

		snprintf(text + n, TEXT_SIZE - n, "%s%s%s%s",
			 !n	   ? ""
			 : word[1] ? ", "
				   : last,
			 open, *word, close);
	}
	return text;
}

static void describe(const struct admin_column *c, const char *table, topology_visit *visit,
		     void *arg)
{
	char initial[TEXT_SIZE] = "none", limits[TEXT_SIZE] = "";
	struct topology_field f = { .table = table,
				    .name = c->key,
				    .type = c->list || c->several ? "list of strings" : "string",
				    .default_text = initial,
				    .limits = c->limits ? c->limits : limits,
				    .help = c->help };

	if (c->words) {
		if (c->initial)
			snprintf(initial, sizeof(initial), "`\"%s\"`", c->words[c->initial - 1]);
		else
			f.default_text = "required";
		keywords(c, "`\"", "\"`", ", ", limits);
	} else if (c->type == ADMIN_WHOLE) {
		f.type = "integer";
		snprintf(initial, sizeof(initial), "%d", c->initial);
		snprintf(limits, sizeof(limits), "%d to %d", c->min, c->max);
		f.default_text = c->initial < c->min ? "automatic" : initial;
	} else if (c->type == ADMIN_FLAG) {
		f.type = "boolean";
		f.default_text = c->initial ? "`true`" : "`false`";
	} else if (c->how & ADMIN_NEEDED) {
		f.default_text = c->reference == ADMIN_REF_GROUP  ? "the only group"
				 : c->reference == ADMIN_REF_POOL ? "the only pool"
								  : "required";
	}
	visit(arg, &f);
}

/* Lists come first, then needed fields. */
static int rank_of(const struct admin_column *c)
{
	return c->list ? 0 : c->how & ADMIN_NEEDED ? 1 : 2;
}

void topology_each_record_field(topology_visit *visit, void *arg)
{
	for (enum db_record type = 0; type < DB_RECORDS; type++)
		for (int rank = 0; rank < 3; rank++)
			for (const struct admin_column *c = db_record_kind(type)->columns; c->name;
			     c++)
				if (c->key && rank == rank_of(c))
					describe(c, lists[type].table, visit, arg);
}

/* ---- from Lua ------------------------------------------------------------------------------- */

static void list_number(struct loader *l, const struct sim_line *line)
{
	const char *partition = line->partition ? line->partition : "";
	char text[300];

	snprintf(text, sizeof(text), "%s%s%s", line->dn + (*line->dn == '\\'),
		 *partition ? "/" : "", partition);
	l->numbers = topology_grown(l->t, l->numbers, l->numbers_n, sizeof(*l->numbers));
	l->numbers[l->numbers_n++] = sim_topology_text(l->t, text);
}

static void list_numbers(struct loader *l)
{
	for (size_t i = 0; i < l->t->devices_n; i++)
		for (size_t k = 0; k < l->t->devices[i].lines_n; k++)
			list_number(l, &l->t->devices[i].lines[k]);
	for (size_t i = 0; i < l->t->numbers_n; i++)
		list_number(l, &l->t->numbers[i]);
}

static const char *check_number(struct loader *l, const char *owner, const char *number)
{
	if (!l->numbers)
		list_numbers(l);
	if (topology_has(l, number + (*number == '\\'), l->numbers, l->numbers_n,
			 sizeof(*l->numbers)))
		return number;
	data_mistake(&l->d, number,
		     "%s: no device has the line %s; write a number that is in a partition as "
		     "NUMBER/PARTITION",
		     owner, number);
	topology_lacks_device(&l->mistakes);
	return number;
}

static bool has(struct loader *l, enum db_record type, const char *name)
{
	const struct array a = array_of(l->t, type);

	return topology_has(l, name, a.items, a.n, db_record_kind(type)->size);
}

/* Returns the name as the database spells it. */
static const char *check_discard(struct loader *l, const char *owner, const char *name)
{
	static const char *const usual[] = { "PreDot", "PreDot Trailing-#", "Trailing-#",
					     "NoDigits" };
	const size_t usual_n = sizeof(usual) / sizeof(*usual);
	struct discard known;

	if (name && *name && discard_parse(&known, name))
		return sim_topology_text(l->t, known.name);
	return REFERENCE(l, owner, "discard instruction", name, usual);
}

/* Returns the name, or NULL if it is empty. */
static const char *check_reference(struct loader *l, const char *owner,
				   enum admin_reference reference, const char *name)
{
	const struct sim_topology *t = l->t;
	const char *what = admin_reference(reference)->what;

	switch (reference) {
	case ADMIN_REF_NUMBER:
		return check_number(l, owner, name);
	case ADMIN_REF_GROUP:
		return REFERENCE(l, owner, "group", name, t->groups);
	case ADMIN_REF_PARTITION:
		return REFERENCE(l, owner, what, name, t->partitions);
	case ADMIN_REF_CSS:
		return REFERENCE(l, owner, what, name, t->spaces);
	case ADMIN_REF_POOL:
		return REFERENCE(l, owner, "pool", name, t->pools);
	case ADMIN_REF_WAYOUT:
		return has(l, DB_RECORD_GATEWAY, name) || (t->gateways_n && !t->sip_trunks_n)
			       ? REFERENCE(l, owner, what, name, t->gateways)
			       : REFERENCE(l, owner, what, name, t->sip_trunks);
	case ADMIN_REF_ROUTE:
		return REFERENCE(l, owner, "SIP trunk", name, t->sip_trunks);
	case ADMIN_REF_MEDIA:
		return REFERENCE(l, owner, what, name, t->media_resources);
	case ADMIN_REF_MEDIAGROUP:
		return REFERENCE(l, owner, what, name, t->media_groups);
	case ADMIN_REF_MEDIALIST:
		return REFERENCE(l, owner, what, name, t->media_lists);
	case ADMIN_REF_NODE:
	case ADMIN_REF_CALLMANAGER:
		return REFERENCE(l, owner, what, name, t->nodes);
	case ADMIN_REF_DISCARD:
		return check_discard(l, owner, name);
	case ADMIN_REF_LOCATION:
		return topology_location(l, owner, name);
	case ADMIN_REF_LOCALGROUP:
		return REFERENCE(l, owner, what, name, t->local_route_groups);
	case ADMIN_REF_ROUTEGROUP:
		return has(l, DB_RECORD_LOCAL_ROUTE_GROUP, name)
			       ? name
			       : REFERENCE(l, owner, what, name, t->route_groups);
	case ADMIN_REF_FIXEDGROUP:
		return REFERENCE(l, owner, what, name, t->route_groups);
	case ADMIN_REF_LINEGROUP:
		return REFERENCE(l, owner, what, name, t->line_groups);
	case ADMIN_REF_HUNTLIST:
		return REFERENCE(l, owner, what, name, t->hunt_lists);
	default:
		return name; /* the database checks it */
	}
}

static int read_keyword(struct loader *l, const char *owner, const struct admin_column *c)
{
	const char *word = topology_string(l, owner, c->key);
	char text[TEXT_SIZE];

	for (int i = 0; word && c->words[i]; i++)
		if (!strcmp(word, c->words[i]))
			return i + 1;
	if (word || !c->initial)
		data_mistake(&l->d, word, "%s: %s must be %s", owner, c->key,
			     keywords(c, "\"", "\"", " or ", text));
	return c->initial;
}

unsigned topology_read_codecs(struct loader *l, const char *owner)
{
	return (unsigned)read_keyword(l, owner, db_column_of_rule("RH_CODECS"));
}

static bool is_set(struct loader *l, const char *key)
{
	const int type = lua_getfield(l->d.L, -1, key);
	const bool set = type != LUA_TNIL && (type != LUA_TSTRING || lua_rawlen(l->d.L, -1));

	lua_pop(l->d.L, 1);
	return set;
}

/* The alias under which the entry gives the field, or NULL. */
static const struct alias *alias_used(struct loader *l, const char *owner, const char *key)
{
	const struct alias *used = NULL;

	for (const struct alias *a = aliases; a->key; a++) {
		if (strcmp(a->key, key) != 0 || !is_set(l, a->alias))
			continue;
		if (used || is_set(l, key))
			data_stop(&l->d, NULL, "%s: set %s or %s, but not both", owner,
				  used ? used->alias : key, a->alias);
		used = a;
	}
	return used;
}

static const char *read_text(struct loader *l, const struct admin_kind *kind, const char *owner,
			     const struct admin_column *c)
{
	const struct alias *a = alias_used(l, owner, c->key);
	const char *text = topology_string(l, owner, a ? a->alias : c->key);

	if (a)
		return topology_reference(l, owner, db_record_kind(a->type)->title, text,
					  array_of(l->t, a->type).items, array_of(l->t, a->type).n,
					  db_record_kind(a->type)->size);
	text = check_reference(l, owner, c->reference, text);
	if (text || !(c->how & ADMIN_NEEDED))
		return text;
	if (c->reference == ADMIN_REF_POOL && l->t->pools_n == 1)
		return l->t->pools[0].name;
	if (c->reference != ADMIN_REF_GROUP)
		data_stop(&l->d, c->reference == ADMIN_REF_POOL && !l->t->pools_n ? "pools" : NULL,
			  "%s %s needs a %s", kind->title, owner, c->key);
	if (l->t->groups_n != 1)
		data_stop(&l->d, l->t->groups_n ? NULL : "groups",
			  "%s needs a group: the CallManagers that it runs on", owner);
	return l->t->groups[0].name;
}

static struct db_names read_members(struct loader *l, const struct admin_kind *kind,
				    const char *owner, const struct admin_column *c)
{
	const struct alias *a = alias_used(l, owner, c->key);
	struct db_names members;

	members.names = data_texts(&l->d, owner, a ? a->alias : c->key, &members.n);
	/* The database refuses other lists that are too long. */
	if (c->list->reference == ADMIN_REF_NUMBER && members.n > (size_t)c->max)
		data_stop(&l->d, NULL, "%s has %zu members; a %s can have at most %d", owner,
			  members.n, kind->title, c->max);
	for (size_t i = 0; i < members.n; i++)
		check_reference(l, owner, c->list->reference, members.names[i]);
	return members;
}

/* The database refuses a text that is long enough to be cut here. */
static const char *read_several(struct loader *l, const char *owner, const struct admin_column *c)
{
	char joined[TEXT_SIZE] = "";
	size_t n;
	const char **texts = data_texts(&l->d, owner, c->key, &n);

	for (size_t i = 0; i < n; i++)
		snprintf(joined + strlen(joined), sizeof(joined) - strlen(joined), "%s%s",
			 i ? "," : "", texts[i]);
	return n ? sim_topology_text(l->t, joined) : NULL;
}

static void read_record(struct loader *l, const char *name, void *record, const void *arg)
{
	const struct admin_kind *kind = arg;

	check_reference(l, name, kind->columns->reference, name);
	name = *name ? name : "the empty pattern";
	if (kind == db_record_kind(DB_RECORD_ROUTE_PATTERN) && is_set(l, "css"))
		l->t->route_pattern_with_css = name;
	for (const struct admin_column *c = kind->columns; c->name; c++) {
		if (!c->key)
			continue;
		if (c->list)
			*DB_SET(struct db_names, record, c) = read_members(l, kind, name, c);
		else if (c->several)
			*DB_SET(const char *, record, c) = read_several(l, name, c);
		else if (c->words)
			*DB_SET(int, record, c) = read_keyword(l, name, c);
		else if (c->type == ADMIN_WHOLE)
			*DB_SET(int, record, c) =
				topology_integer(l, name, c->key, c->initial, c->min, c->max);
		else if (c->type == ADMIN_FLAG)
			*DB_SET(bool, record, c) = data_flag(&l->d, name, c->key, c->initial);
		else
			*DB_SET(const char *, record, c) = read_text(l, kind, name, c);
	}
}

void topology_read_records(struct loader *l, enum topology_stage stage)
{
	for (enum db_record type = 0; type < DB_RECORDS; type++) {
		const struct admin_kind *kind = db_record_kind(type);
		struct array a;

		if (lists[type].stage != stage)
			continue;
		a.items = topology_read_list(l, lists[type].key, lists[type].table, kind->size,
					     &a.n, read_record, kind);
		set_array(l->t, type, a);
	}
}

/* ---- to and from the database --------------------------------------------------------------- */

/* A value from a fixed list, such as a protocol, can be "not found" too, but no faulty entry can be the reason. */
static void refuse(const struct admin_kind *kind, const struct db_error *e,
		   struct topology_mistakes *m)
{
	const struct admin_column *c = kind->columns;

	while (c->name && !(c->limits && c->reference && !c->list &&
			    strstr(e->text, admin_reference(c->reference)->what)))
		c++;
	if (c->name && e->code == DB_ENOTFOUND)
		topology_mistake(m, c->key, "%s", e->text);
	else
		topology_refused(m, NULL, e);
}

/* Whether Rehome wrote the file: by `rehome save`, or into a bundle. */
static bool is_stored(const struct sim_topology *t)
{
	const char *slash = t->path ? strrchr(t->path, '/') : NULL;
	char run[PATH_MAX];

	if (t->source && strstr(t->source, TOPOLOGY_SAVED_HEADING))
		return true;
	if (!slash || strcmp(slash, "/topology.lua") != 0)
		return false;
	snprintf(run, sizeof(run), "%.*s/run.json", (int)(slash - t->path), t->path);
	return access(run, F_OK) == 0;
}

/* A stored cluster must open, even if it is from a release that allowed CTI devices in line groups. */
static int add_record(const struct sim_topology *t, struct db *db, enum db_record type,
		      const void *record, struct db_error *e)
{
	const int rc = db_add_record(db, type, record, e);

	if (!rc || strcmp(e->key, "RH_MEMBER_IS_CTI") != 0)
		return rc;
	if (!is_stored(t))
		return rc;
	fprintf(stderr, "warning: %s: %s\n", t->path, e->text);
	return db_add_stored_record(db, type, record, e);
}

void topology_fill_records(const struct sim_topology *t, enum topology_stage stage, struct db *db,
			   struct db_error *e, struct topology_mistakes *m)
{
	for (enum db_record type = 0; type < DB_RECORDS; type++) {
		const struct admin_kind *kind = db_record_kind(type);
		const struct array a = array_of(t, type);

		for (size_t i = 0; lists[type].stage == stage && i < a.n; i++) {
			const void *record = a.items + i * kind->size;

			if (topology_enter(m, lists[type].key,
					   *DB_GET(const char *, record, kind->columns), i + 1) &&
			    add_record(t, db, type, record, e))
				refuse(kind, e, m);
		}
	}
}

struct keeper {
	struct sim_topology *t;
	const struct admin_kind *kind;
	struct array kept;
};

static int keep_record(void *arg, const void *row)
{
	struct keeper *k = arg;
	const size_t size = k->kind->size;
	void *record;

	k->kept.items = topology_grown(k->t, k->kept.items, k->kept.n, size);
	record = memcpy(k->kept.items + k->kept.n++ * size, row, size);
	for (const struct admin_column *c = k->kind->columns; c->name; c++) {
		if (c->list) {
			struct db_names *members = DB_SET(struct db_names, record, c);

			members->names = topology_kept_list(k->t, members->names, members->n);
		} else if (c->type != ADMIN_FLAG && !db_holds_int(c)) {
			*DB_SET(const char *, record, c) =
				topology_kept(k->t, *DB_GET(const char *, row, c));
		}
	}
	return 0;
}

int topology_load_records(struct sim_topology *t, enum topology_stage stage, struct db *db,
			  struct db_error *e)
{
	int rc = 0;

	for (enum db_record type = 0; type < DB_RECORDS && !rc; type++) {
		struct keeper k = { t, db_record_kind(type), { NULL, 0 } };

		if (lists[type].stage != stage)
			continue;
		rc = db_each_record(db, type, keep_record, &k, e);
		set_array(t, type, k.kept);
	}
	return rc;
}
