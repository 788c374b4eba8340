/* Records what an import leaves out, so that the audit reports it as not checked. */
#include "sim/admin/bat/bat_update.h"

#include <string.h>

#include "sim/admin/unchecked.h"

/* Files whose rows affect calls during an outage. None has rows in a new cluster. For gateway.csv,
 * only the rows that could not be imported count. */
static const struct {
	const char *files, *name, *reason;
} features[] = {
	{ "|gateway|gateways|", "gateways", "some rows of gateway.csv could not be imported" },
	{ "|gatekeeper|", "gatekeepers", "gatekeepers are assumed to accept every call" },
	{ "|siproutepattern|", "SIP route patterns", "calls to URIs are not simulated" },
	{ "|deviceprofile|", "extension mobility",
	  NULL }, /* clears what earlier releases recorded */
	{ "|remotedestination|", "remote destinations", "calls do not ring mobile phones" },
	{ "|meetmenumber|conferencenow|", "meet-me conferences", "their numbers cannot be called" },
	{ "|conferencebridge|mediaterminationpoint|transcoder|mediaresourcegroup|"
	  "mediaresourcegrouplist|",
	  "media resources",
	  "bridges, transcoders and media termination points are assumed to be available" },
	{ "|devicemobilityinfo|", "device mobility", "phones stay in their own device pools" },
	{ "|aargroup|", "automated alternate routing", "bandwidth is assumed to suffice" },
	{ "|externalcallcontrolprofile|", "external call control",
	  "routing servers are not asked" },
	{ "|directedcallpark|", "directed call park", "its numbers cannot be called" },
};

static const char lost_forward[] = "it has a forward to a URI or a mask";

/* Writes only a difference, so that a second import changes nothing. */
static int record(struct bat *bat, const char *kind, const char *name, const char *partition,
		  const char *reason, struct db_error *e)
{
	char now[2];
	int rc = admin_look(bat->admin,
			    "SELECT reason IS ?4 FROM rehomeunchecked WHERE kind = ?1 AND"
			    " name = coalesce(?2, '') AND partition = coalesce(?3, '')",
			    4, (const char *[]){ kind, name, partition, reason }, now, sizeof(now),
			    e);

	if (rc || *now == (reason ? '1' : '\0'))
		return rc;
	bat->modified = true;
	return reason ? admin_unchecked_add(bat->admin, kind, name, partition, reason, e)
		      : admin_unchecked_drop(bat->admin, kind, name, partition, e);
}

/* Whether a row has the columns that can show that a recorded reason no longer holds. */
static bool can_refute(const struct bat_row *row, const char *reason)
{
	static const struct {
		const char *start;
		enum bat_field field;
	} causes[] = {
		{ "it has a route filter", BAT_F_FILTER },
		{ "it routes by calling number", BAT_F_BY_CALLER },
		{ "it has an unknown discard instruction", BAT_F_DISCARD },
		{ "it queues calls", BAT_F_PILOT_QUEUE },
		{ "its device or profile", BAT_F_ITS_POOL },
	};

	for (size_t i = 0; i < sizeof(causes) / sizeof(causes[0]); i++)
		if (strncmp(reason, causes[i].start, strlen(causes[i].start)) == 0)
			return bat_get(row, causes[i].field, 0) || bat_get(row, causes[i].field, 1);
	if (strcmp(reason, lost_forward) != 0)
		return true;
	for (size_t i = 0; i < row->table->n; i++)
		if (bat_columns[row->table->slots[i].field].type == BAT_TYPE_DESTINATION)
			return true;
	return false;
}

/* The reason that a partial row leaves in place, or "". */
static int lasting_reason(struct bat *bat, const struct bat_row *row, const char *const key[3],
			  char reason[BAT_NAME_SIZE], struct db_error *e)
{
	*reason = '\0';
	if (!row || !bat->had_objects || bat_replaces(row))
		return 0;
	if (admin_look(bat->admin,
		       "SELECT reason FROM rehomeunchecked WHERE kind = ?1 AND name = ?2 AND"
		       " partition = coalesce(?3, '')",
		       3, key, reason, BAT_NAME_SIZE, e))
		return e->code;
	if (can_refute(row, reason))
		*reason = '\0';
	return 0;
}

int bat_unchecked(struct bat *bat, const struct bat_draft *d, const char *reason,
		  struct db_error *e)
{
	const struct admin_object *o = &d->object;
	const bool has_partition = strcmp(o->kind->table, "numplan") == 0;
	const char *const key[] = { o->kind->name, o->text[0], has_partition ? o->text[1] : NULL };
	char lasting[BAT_NAME_SIZE] = "";

	if (lasting_reason(bat, d->at[0].row, key, lasting, e))
		return e->code;
	return *lasting ? 0 : record(bat, key[0], key[1], key[2], reason, e);
}

const char *bat_reason(struct bat *bat, const char *before, const char *name, const char *after)
{
	char text[2 * BAT_NAME_SIZE];

	snprintf(text, sizeof(text), "%s %s %s", before, name, after);
	return sim_memory_text(bat->memory, text);
}

const char *bat_lost_forward(const struct bat_draft *d)
{
	for (size_t i = 0; d->object.kind->columns[i].name; i++) {
		const struct bat_place at = d->at[i];

		if (at.row && bat_columns[at.field].type == BAT_TYPE_DESTINATION &&
		    strpbrk(bat_get(at.row, at.field, at.index), "@X"))
			return lost_forward;
	}
	return NULL;
}

void bat_feature_rows(struct bat *bat, const char *file, size_t rows)
{
	const char *name = strrchr(file, '/') ? strrchr(file, '/') + 1 : file;
	char key[BAT_KEY_SIZE], stem[BAT_KEY_SIZE + 2];

	bat_key(name, strcspn(name, "."), key);
	snprintf(stem, sizeof(stem), "|%s|", key);
	for (size_t i = 0; i < sizeof(features) / sizeof(features[0]); i++)
		if (strstr(features[i].files, stem) &&
		    (rows || !json_object_get(bat->input, features[i].name)))
			json_object_set_new(bat->input, features[i].name, json_boolean(rows));
}

int bat_unchecked_feature(struct bat *bat, const char *name, bool left_out, struct db_error *e)
{
	size_t i = 0;

	while (strcmp(features[i].name, name) != 0)
		i++;
	if (json_is_false(json_object_get(bat->input, name))) /* an empty file does not undo it */
		json_object_del(bat->input, name);
	return record(bat, "feature", name, NULL, left_out ? features[i].reason : NULL, e);
}

int bat_is_older(struct bat *bat, bool *older, struct db_error *e)
{
	char found[2];
	int rc = admin_look(bat->admin, "SELECT 1 FROM rehomeunchecked WHERE kind = 'database'", 0,
			    NULL, found, sizeof(found), e);

	*older = *found;
	return rc;
}

/* An import corrects an older one if it has each type of route that the database has. */
static int correct_older(struct bat *bat, struct db_error *e)
{
	static const struct {
		enum bat_file file;
		const char *sql;
	} types[] = {
		{ BAT_ROUTE, "SELECT 1 FROM numplan WHERE tkpatternusage = 5" },
		{ BAT_ROUTE_LIST, "SELECT 1 FROM device WHERE tkproduct = 100090" },
		{ BAT_ROUTE_GROUP,
		  "SELECT 1 FROM routegroup WHERE islocalroutegroup = 'f' AND name NOT"
		  " IN (SELECT name FROM rehomeunchecked WHERE kind = 'routegroup')" },
	};
	char lacking[2] = "";
	int rc = 0;

	for (size_t i = 0; !rc && !*lacking && i < sizeof(types) / sizeof(types[0]); i++)
		if (!bat->rows[types[i].file])
			rc = admin_look(bat->admin, types[i].sql, 0, NULL, lacking, sizeof(lacking),
					e);
	return rc || *lacking ? rc : record(bat, "database", "earlier import", NULL, NULL, e);
}

/* Whether a feature for which the export has no file is unused. bat_write_media records its own. */
static bool is_absent(const struct bat *bat, const char *feature)
{
	if (!bat->complete || !bat->removes)
		return false;
	return strcmp(feature, "media resources") != 0 || !bat_has_media(bat);
}

int bat_finish_unchecked(struct bat *bat, struct db_error *e)
{
	char none[1];
	int rc = correct_older(bat, e);

	/* These placeholders have no members. */
	if (!rc)
		rc = admin_look(bat->admin,
				"INSERT OR IGNORE INTO rehomeunchecked (kind, name, reason) SELECT "
				"kind, name,"
				" 'it is not in the export' FROM rehomeplaceholder"
				" WHERE kind IN ('linegroup', 'huntlist')",
				0, NULL, none, sizeof(none), e);
	for (size_t i = 0; !rc && i < sizeof(features) / sizeof(features[0]); i++) {
		const json_t *used = json_object_get(bat->input, features[i].name);

		if (used || is_absent(bat, features[i].name))
			rc = record(bat, "feature", features[i].name, NULL,
				    json_is_true(used) ? features[i].reason : NULL, e);
	}
	return rc;
}
