/* Finds the settings that new objects got by default because the export has no column for them. */
#include "sim/admin/bat/bat_private.h"

#include <fnmatch.h>
#include <stdlib.h>
#include <string.h>

#include "common/base/quick_text.h"
#include "sim/admin/sentence.h"
#include "sim/admin/unchecked.h"

/* The settings that decide what an audit finds, as patterns for TYPE.column. */
static const char *const decisive[] = {
	"*.fkdevicepool",
	"*.fkcallmanagergroup",
	"*.fkcallingsearchspace*",
	"*.fkroutepartition",
	"*.cf*[!t]destination",
	"*.devicefailuredn",
	"*.runonallnodes",
	"*.members",
	"*.destination*",
	"*.blockenable",
	"*sigdigits",
	"*prefixdn",
	"applicationuser.usergroups",
	"applicationuser.devices",
	"devicepool.connectionmonitorduration",
	"devicepool.fklocation",
	"devicepool.fksrst",
	"parameter.paramvalue",
	"sipprofile.enableoutboundoptionsping",
	"siptrunk.fksipprofile",
	"translation.calledpartytransformationmask",
	"translation.fkdigitdiscardinstruction",
	"translation.prefixdigitsout",
};

/* The columns of object types that code sets, so that bat_column.def names no target. */
static const struct {
	enum bat_field field;
	const char *column;
} coded[] = {
	{ BAT_F_DN_PARTITION, "fkroutepartition" },
	{ BAT_F_OWNER, "fkenduser" },
	{ BAT_F_MODEL, "tkmodel" },
	{ BAT_F_CSS_MEMBER, "members" },
	{ BAT_F_MEMBER, "members" },
	{ BAT_F_LIST_MEMBER, "members" },
	{ BAT_F_ROUTE_DEVICE, "members" },
	{ BAT_F_ROUTE_MEMBER, "members" },
	{ BAT_F_GATEWAY, "destination" },
	{ BAT_F_DISCARD, "fkdigitdiscardinstruction" },
	{ BAT_F_PILOT_BLOCK, "blockenable" },
	{ BAT_F_TRUNK_ADDRESS, "destinations" },
	{ BAT_F_TRUNK_PROFILE, "fksipprofile" },
	{ BAT_F_TRUNK_SECURITY, "transport" },
	{ BAT_F_SIP_DIGITS, "sigdigits" },
	{ BAT_F_TRUNK_DIGITS, "sigdigits" },
	{ BAT_F_TRUNK_DIGITS, "gatewaysigdigits" },
	{ BAT_F_TRUNK_PREFIX, "gatewayprefixdn" },
	{ BAT_F_USER_GROUP, "usergroups" },
	{ BAT_F_USER_DEVICE, "devices" },
};

/* What one file says about one object type. Each set has a bit for each column of the type. */
struct bat_settings {
	struct bat_settings *next;
	const struct bat_table *table;
	const struct admin_kind *kind;
	const char *headings[ADMIN_COLUMNS_MAX]; /* NULL if no export has the column */
	const char *values[ADMIN_COLUMNS_MAX];	 /* that were assumed */
	uint64_t coded, present;		 /* present: of the coded ones */
	uint64_t given, absent;			 /* for some object */
};

static void add_field(struct bat_settings *s, enum bat_field field, const char *column)
{
	const struct bat_column *c = &bat_columns[field];
	const char *type = c->part == BAT_PART_NUMBER ? "number"
			   : c->part == BAT_PART_LINE ? "line"
						      : NULL;
	const bool is_own = strcmp(s->kind->name, "number") && strcmp(s->kind->name, "line");
	const struct bat_row any = { .table = s->table };

	if (!(c->files & 1ull << s->table->file) || c->part == BAT_PART_KEY ||
	    (type ? strcmp(type, s->kind->name) != 0 : !is_own))
		return;
	/* A route point can be given these, but has none of them in CUCM. */
	if (s->table->file == BAT_ROUTE_POINT &&
	    (field == BAT_F_OWNER || field == BAT_F_DEVICE_CTI || field == BAT_F_DN_CTI ||
	     field == BAT_F_DN_AUTO_ANSWER || field == BAT_F_LABEL))
		return;
	for (size_t i = 0; s->kind->columns[i].name; i++) {
		if (strcmp(s->kind->columns[i].name, column) != 0)
			continue;
		if (!s->headings[i])
			s->headings[i] = c->headings;
		s->coded |= (uint64_t)(column != c->target) << i;
		if (bat_get(&any, field, c->part > BAT_PART_ONE))
			s->present |= 1ull << i;
	}
}

static struct bat_settings *settings_of(struct bat *bat, const struct bat_table *table,
					const struct admin_kind *kind)
{
	struct bat_settings **link = &bat->settings, *s;

	while (*link && ((*link)->table != table || (*link)->kind != kind))
		link = &(*link)->next;
	if (*link)
		return *link;
	s = *link = sim_memory_alloc(bat->memory, sizeof(*s));
	*s = (struct bat_settings){ .table = table, .kind = kind };
	for (enum bat_field f = 0; bat_columns[f].files; f++)
		if (bat_columns[f].target)
			add_field(s, f, bat_columns[f].target);
	for (size_t i = 0; i < sizeof(coded) / sizeof(coded[0]); i++)
		if (coded[i].field != BAT_F_MODEL || kind == bat_kind(BAT_PHONE))
			add_field(s, coded[i].field, coded[i].column);
	/* A trunk only names the profile that has its transport. */
	if (kind == bat_kind(BAT_TRUNK) && !bat->rows[BAT_TRUNK_SECURITY])
		s->present &= ~(1ull << admin_column(kind, "transport", strlen("transport")));
	return s;
}

/* The search space of a forward matters only if the forward has a destination. */
static bool is_unused(const struct admin_object *o, const char *column)
{
	static const char prefix[] = "fkcallingsearchspace_";
	const char *forward = column + strlen(prefix), *destination;
	char name[BAT_KEY_SIZE];

	if (strncmp(column, prefix, strlen(prefix)) != 0 || !strchr("cd", *forward))
		return false;
	text_copy(name, sizeof(name), forward);
	text_copy(name + strlen(name), sizeof(name) - strlen(name),
		  *forward == 'c' ? "destination" : "dn");
	destination = admin_text(o, name);
	return !destination || !*destination;
}

struct reading {
	struct bat *bat;
	struct bat_settings *settings;
	uint64_t columns;
};

static int keep_values(void *arg, const struct admin_kind *kind, const char *const *values)
{
	const struct reading *r = arg;

	for (size_t i = 0; kind->columns[i].name; i++)
		if (r->columns & 1ull << i)
			r->settings->values[i] =
				sim_memory_text(r->bat->memory, values[i] ? values[i] : "");
	return 0;
}

int bat_note_settings(struct bat *bat, const struct bat_table *table, const struct bat_draft *d,
		      struct db_error *e)
{
	const struct admin_kind *kind = d->object.kind;
	struct bat_settings *s = settings_of(bat, table, kind);
	struct reading r = { bat, s, 0 };
	struct admin_object key = { .kind = kind };

	for (size_t i = 0; kind->columns[i].name; i++) {
		const uint64_t bit = 1ull << i;

		if (kind->columns[i].how & ADMIN_KEY)
			key.text[i] = d->object.text[i];
		if (!s->headings[i])
			continue;
		if (s->coded & bit ? s->present & bit : d->at[i].row && table->n) {
			s->given |= bit;
			continue;
		}
		s->absent |= bit;
		if (d->outcome == BAT_ADDED && !s->values[i] && (bat->flags & BAT_ASSUME) &&
		    !is_unused(&d->object, kind->columns[i].name))
			r.columns |= bit;
	}
	if (!r.columns)
		return 0;
	return admin_bind_object(bat->admin, &key, e)
		       ? e->code
		       : admin_read(bat->admin, &key, keep_values, &r, e);
}

static bool is_decisive(const char *setting)
{
	for (size_t i = 0; i < sizeof(decisive) / sizeof(decisive[0]); i++)
		if (fnmatch(decisive[i], setting, 0) == 0)
			return true;
	return false;
}

static int report(struct bat *bat, const char *file, const char *setting, const char *headings,
		  const char *value, struct db_error *e)
{
	json_array_append_new(
		json_object_get(bat->report, "assumed"),
		json_pack("{s:s, s:s, s:o, s:o, s:b}", "file", file, "setting", setting, "heading",
			  bat_string(headings, strcspn(headings, "|")), "value",
			  bat_string(value, SIZE_MAX), "affects_audit", is_decisive(setting)));
	if (!is_decisive(setting))
		return 0;
	return admin_unchecked_add(bat->admin, "setting", setting, NULL,
				   "the export has no value for it, so the default is assumed", e);
}

/* Whether the input has as many objects of a type as imports have added. If their origin is
 * unknown, all stored objects count. */
static bool has_all(struct bat *bat, const struct admin_kind *kind)
{
	const json_t *counts = json_object_get(bat->counts, kind->name);
	struct db_error ignored; /* the next statement reports a failing database */
	char stored[24] = "";
	struct sentence s;

	if (bat->complete || !bat->had_objects || kind == bat_kind(BAT_PARAMETER))
		return true;
	sentence_begin(
		&s,
		"SELECT coalesce(nullif(sum(t.pkid IN (SELECT pkid FROM rehomeimported)), 0),"
		" count(*)) FROM %s WHERE %s",
		kind->from, kind->where ? kind->where : "1");
	admin_look(bat->admin, s.text, 0, NULL, stored, sizeof(stored), &ignored);
	return json_integer_value(json_object_get(counts, "added")) +
		       json_integer_value(json_object_get(counts, "changed")) +
		       json_integer_value(json_object_get(counts, "unchanged")) >=
	       strtoll(stored, NULL, 10);
}

static int report_column(struct bat *bat, const struct bat_settings *s, size_t i,
			 struct db_error *e)
{
	char setting[BAT_KEY_SIZE], recorded[2];
	uint64_t absent = 0;

	snprintf(setting, sizeof(setting), "%s.%s", s->kind->name, s->kind->columns[i].name);
	if (s->values[i])
		return report(bat, s->table->name, setting, s->headings[i], s->values[i], e);
	for (const struct bat_settings *other = bat->settings; other; other = other->next)
		absent |= other->kind == s->kind ? other->absent : 0;
	if (!(s->given & ~absent & 1ull << i))
		return 0;
	if (admin_look(bat->admin,
		       "SELECT 1 FROM rehomeunchecked WHERE kind = 'setting' AND name = ?1", 1,
		       (const char *[]){ setting }, recorded, sizeof(recorded), e))
		return e->code;
	if (!*recorded || !has_all(bat, s->kind))
		return 0;
	return admin_unchecked_drop(bat->admin, "setting", setting, NULL, e);
}

int bat_report_settings(struct bat *bat, struct db_error *e)
{
	const json_t *nodes = json_object_get(bat->counts, bat_kind(BAT_SERVER)->name);
	int rc = 0;

	json_object_set_new(bat->report, "assumed", json_array());
	for (const struct bat_settings *s = bat->settings; s; s = s->next)
		for (size_t i = 0; !rc && s->kind->columns[i].name; i++)
			rc = report_column(bat, s, i, e);
	if (!rc && bat->rows[BAT_PARAMETER])
		return admin_unchecked_drop(bat->admin, "setting", "parameter.paramvalue", NULL, e);
	if (rc || bat->was_configured || !(bat->flags & BAT_ASSUME) ||
	    !json_integer_value(json_object_get(nodes, "added")))
		return rc;
	return report(bat, "serviceparameter.csv", "parameter.paramvalue",
		      bat_columns[BAT_F_PARAMETER_VALUE].headings, "the default of each parameter",
		      e);
}
