/* Imports partitions, calling search spaces, pickup groups, park numbers and patterns. */
#include "sim/admin/bat/bat_update.h"

#include <string.h>
#include <strings.h>

#include <sqlite3.h>

#include "common/base/discard.h"
#include "sim/base/sheet.h"

static int write_partition(struct bat *bat, struct bat_row *row, struct db_error *e)
{
	const char *schedule = bat_get(row, BAT_F_SCHEDULE, 0);
	struct bat_draft d;
	int rc;

	bat_draft(&d, bat_kind(BAT_PARTITION));
	rc = bat_copy(bat, &d, row, BAT_PART_ONE, 0, e);
	if (!rc)
		rc = bat_save_row(bat, &d, row, e);
	if (rc || !schedule)
		return rc;
	return bat_unchecked(bat, &d, *schedule ? "it has a time schedule" : NULL, e);
}

static int write_css(struct bat *bat, struct bat_row *row, struct db_error *e)
{
	json_t *members = json_array(), *listed = json_object();
	struct bat_draft d;
	int rc;

	bat_draft(&d, bat_kind(BAT_CSS));
	rc = bat_copy(bat, &d, row, BAT_PART_ONE, 0, e);
	for (const struct bat_cell *c = row->cells; !rc && c < row->cells + row->n; c++) {
		const char *name;

		if (c->slot->field != BAT_F_CSS_MEMBER)
			continue;
		rc = bat_need(bat, ADMIN_REF_PARTITION,
			      (struct bat_place){ row, c->slot->field, c->slot->index }, &name, e);
		if (!json_object_get(listed, name))
			json_array_append_new(members, json_string_nocheck(name));
		json_object_set_new_nocheck(listed, name, json_true());
	}
	bat_set_list(&d, "members", bat_join(bat, members),
		     (struct bat_place){ row, BAT_F_CSS_MEMBER, 1 });
	json_decref(members);
	json_decref(listed);
	return rc ? rc : bat_save_row(bat, &d, row, e);
}

/* The object type has no column for the partition of the group's number. */
static int write_pickup(struct bat *bat, struct bat_row *row, struct db_error *e)
{
	const struct bat_place at = { row, BAT_F_PICKUP_PARTITION, 0 };
	const char *partition;
	struct bat_draft d;

	bat_draft(&d, bat_kind(BAT_PICKUP));
	if (bat_copy(bat, &d, row, BAT_PART_ONE, 0, e) ||
	    bat_need(bat, ADMIN_REF_PARTITION, at, &partition, e) || bat_save_row(bat, &d, row, e))
		return e->code;
	if (partition &&
	    admin_run(bat->admin, &d.object, "Setting the partition of",
		      "WITH wanted (pkid) AS (SELECT (SELECT pkid FROM routepartition WHERE name = "
		      "?2))"
		      " UPDATE numplan SET fkroutepartition = (SELECT pkid FROM wanted)"
		      " WHERE pkid = (SELECT fknumplan_pickup FROM pickupgroup WHERE name = ?1)"
		      " AND fkroutepartition IS NOT (SELECT pkid FROM wanted)",
		      2, (const char *[]){ d.name, partition }, e))
		return bat_locate(at, e);
	return 0;
}

int bat_write_classes(struct bat *bat, struct db_error *e)
{
	int rc = bat_each(bat, BAT_PARTITION, write_partition, e);

	if (!rc)
		rc = bat_each(bat, BAT_CSS, write_css, e);
	return rc ? rc : bat_each(bat, BAT_PICKUP, write_pickup, e);
}

/* ---- park numbers and patterns ------------------------------------------------------- */

static int write_park(struct bat *bat, struct bat_row *row, struct db_error *e)
{
	const struct bat_place at = { row, BAT_F_PARK_NODE, 0 };
	struct bat_draft d;
	char node[DB_NAME];
	int rc;

	bat_draft(&d, bat_kind(BAT_PARK));
	if (bat_copy(bat, &d, row, BAT_PART_ONE, 0, e) || bat_complete_key(bat, &d, e))
		return e->code;
	if (!bat_get(row, at.field, 0) && bat_has_object(bat, &d.object))
		return bat_save_row(bat, &d, row, e);
	if (bat_has(row, at.field, 0)) {
		rc = bat_need_node(bat, at, node, e);
	} else {
		rc = bat_first_node(bat, node, e);
		bat_warn(bat,
			 "clusterwide call park is not simulated; the first node has these numbers",
			 d.object.text[0]);
	}
	bat_set(&d, "fkcallmanager", node, at);
	if (rc || bat_save_row(bat, &d, row, e))
		return e->code;
	return bat_unchecked(bat, &d, bat_has(row, at.field, 0) ? NULL : "it is clusterwide", e);
}

/* An update can change a pattern's type. Earlier releases also imported a translation that uses the
 * originator's search space as a route pattern. */
static int remove_other_type(struct bat *bat, const struct bat_draft *d, struct db_error *e)
{
	const bool route = d->object.kind == bat_kind(BAT_ROUTE);

	if (!(bat->flags & BAT_UPDATE))
		return 0;
	if (!route &&
	    admin_run(bat->admin, &d->object, "Replacing",
		      "DELETE FROM devicenumplanmap WHERE fknumplan IN (SELECT pkid FROM numplan"
		      " WHERE dnorpattern = ?1 AND tkpatternusage = 5"
		      " AND fkroutepartition IS (SELECT pkid FROM routepartition WHERE name = ?2))",
		      2, d->object.text, e))
		return e->code;
	return admin_run(
		bat->admin, &d->object, "Replacing",
		"DELETE FROM numplan WHERE dnorpattern = coalesce(?1, '') AND tkpatternusage ="
		" ?3 AND fkroutepartition IS (SELECT pkid FROM routepartition WHERE name = ?2)",
		3, (const char *[]){ d->object.text[0], d->object.text[1], route ? "3" : "5" }, e);
}

static bool has_target(struct bat *bat, const struct bat_draft *d)
{
	struct db_error ignored; /* the next statement reports a failing database */
	char found[2] = "";

	admin_look(bat->admin,
		   "SELECT 1 FROM numplan AS n JOIN devicenumplanmap ON fknumplan = n.pkid WHERE"
		   " dnorpattern = ?1 AND tkpatternusage = 5 AND fkroutepartition IS"
		   " (SELECT pkid FROM routepartition WHERE name = ?2)",
		   2, d->object.text, found, sizeof(found), &ignored);
	return *found;
}

/* Whether the pattern is blocked by the row, or else by its stored flag. */
static bool is_blocked(struct bat *bat, const struct bat_draft *d, const struct bat_row *row)
{
	struct db_error ignored; /* the next statement reports a failing database */
	char found[2] = "";

	if (admin_text(&d->object, "blockenable") || !bat->had_objects)
		return bat_is_set(row, BAT_F_BLOCK, 0);
	admin_look(bat->admin,
		   "SELECT 1 FROM numplan WHERE dnorpattern = ?1 AND blockenable = 't' AND"
		   " fkroutepartition IS (SELECT pkid FROM routepartition WHERE name = ?2)",
		   2, d->object.text, found, sizeof(found), &ignored);
	return *found;
}

/* Sets the target of a route pattern. Returns why Rehome cannot follow the pattern, or NULL. Such a
 * pattern still wins its matches, so no call reaches a destination that it would not reach in CUCM. */
static const char *set_route(struct bat *bat, struct bat_draft *d, const struct bat_row *row,
			     bool unknown_discard)
{
	const char *given = bat_get(row, BAT_F_GATEWAY, 0);
	const char *target = given && *given ? bat_find(bat, ADMIN_REF_ROUTE, given) : given;
	const bool route = row->table->file == BAT_ROUTE;

	if (given)
		bat_set(d, "destination", target ? target : "",
			(struct bat_place){ row, BAT_F_GATEWAY, 0 });
	if (given && !target)
		bat_note_unknown(bat, (struct bat_place){ row, BAT_F_GATEWAY, 0 }, NULL);
	if (is_blocked(bat, d, row))
		return NULL;
	if (route && !given && !has_target(bat, d))
		return "the export does not say where it leads";
	if (given && !target) {
		bat_suggest(bat, ADMIN_REF_ROUTE, given,
			    (struct bat_place){ row, BAT_F_GATEWAY, 0 });
		return bat_reason(bat, "its target", given, "was not imported");
	}
	if (bat_has(row, BAT_F_FILTER, 0))
		return "it has a route filter";
	if (bat_is_set(row, BAT_F_BY_CALLER, 0))
		return "it routes by calling number";
	if (route && unknown_discard)
		bat_warn(bat,
			 "these route patterns have an unknown discard instruction, and discard "
			 "nothing",
			 d->name);
	return !route && unknown_discard ? "it has an unknown discard instruction" : NULL;
}

static const char *stock_discard(struct bat *bat, const char *name)
{
	struct discard stock;

	return bat_find(bat, ADMIN_REF_DISCARD, discard_parse(&stock, name) ? stock.name : name);
}

#define THE_PATTERN                                                                                \
	"(SELECT pkid FROM numplan WHERE dnorpattern = ?1 AND tkpatternusage IN (3, 5) AND "       \
	"fkroutepartition IS (SELECT pkid FROM routepartition WHERE name = ?2))"
#define SET_FLAG(column)                                                                           \
	"UPDATE numplan SET " column " = ?3 WHERE " column " <> ?3 AND pkid = " THE_PATTERN

/* These have no effect on calls, but the audit reads them. They are stored where AXL has them. */
static int write_audit_flags(struct bat *bat, const struct bat_draft *d, const struct bat_row *row,
			     struct db_error *e)
{
	static const struct {
		enum bat_field field;
		const char *sql;
	} flags[] = {
		{ BAT_F_NEEDS_CODE, SET_FLAG("authorizationcoderequired") },
		{ BAT_F_NEEDS_MATTER, SET_FLAG("clientcoderequired") },
		{ BAT_F_EMERGENCY, "DELETE FROM rehomeaxl WHERE ?3 = 'f' AND element = "
				   "'isEmergencyServiceNumber' AND owner = " THE_PATTERN },
		{ BAT_F_EMERGENCY,
		  "INSERT OR IGNORE INTO rehomeaxl (owner, element, value) SELECT " THE_PATTERN
		  ", 'isEmergencyServiceNumber', 't' WHERE ?3 = 't'" },
	};
	const int before = sqlite3_total_changes(db_sqlite(bat->admin->db));

	for (size_t i = 0; i < sizeof(flags) / sizeof(flags[0]); i++)
		if (bat_get(row, flags[i].field, 0) &&
		    admin_run(bat->admin, &d->object, "Changing", flags[i].sql, 3,
			      (const char *[]){ d->object.text[0], d->object.text[1],
						bat_is_set(row, flags[i].field, 0) ? "t" : "f" },
			      e))
			return bat_locate(d->at[0], e);
	bat->modified = bat->modified || sqlite3_total_changes(db_sqlite(bat->admin->db)) != before;
	return 0;
}

static int write_pattern(struct bat *bat, struct bat_row *row, struct db_error *e)
{
	const struct bat_place at = { row, BAT_F_DISCARD, 0 };
	const char *given = bat_get(row, BAT_F_DISCARD, 0), *discard = given, *why;
	struct bat_draft d;
	const char **pattern = &d.object.text[0];
	char whole[BAT_NAME_SIZE];
	bool older;

	bat_draft(&d, bat_kind(row->table->file));
	if (bat_copy(bat, &d, row, BAT_PART_ONE, 0, e))
		return e->code;
	if (given && *given)
		discard = strcasecmp(given, "None") == 0 ? "" : stock_discard(bat, given);
	if (sheet_is_decimal(*pattern) && !(discard && *discard)) {
		snprintf(whole, sizeof(whole), "%.*s", (int)strlen(*pattern) - 2, *pattern);
		*pattern = whole;
	}
	if (bat_complete_key(bat, &d, e))
		return e->code;
	*pattern = bat_spelling(bat, *pattern, d.object.text[1]);
	admin_key_text(&d.object, d.name, sizeof(d.name));
	if (strchr(*pattern, '@')) {
		bat_skipped(bat, "patterns with @, which need a national numbering plan", d.name);
		bat_count(bat, d.object.kind, BAT_SKIPPED);
		return bat_unchecked(bat, &d, BAT_NEEDS_PLAN, e);
	}
	if (given && !discard)
		bat_note_unknown(bat, at, NULL);
	if (given)
		bat_set(&d, "fkdigitdiscardinstruction", discard ? discard : "", at);
	if (bat_is_older(bat, &older, e))
		return e->code;
	if (older && row->table->coverage == BAT_DEFINES && !bat_has(row, BAT_F_BLOCK, 0))
		bat_set(&d, "blockenable", "f", at);
	why = set_route(bat, &d, row, given && !discard);
	if (why)
		bat_warn(bat, "Rehome cannot follow these patterns, and does not check their calls",
			 d.name);
	if (remove_other_type(bat, &d, e))
		return bat_locate(d.at[0], e);
	if (bat_save_row(bat, &d, row, e) || write_audit_flags(bat, &d, row, e))
		return e->code;
	return bat_unchecked(bat, &d, why, e);
}

int bat_write_patterns(struct bat *bat, struct db_error *e)
{
	int rc = bat_each(bat, BAT_PARK, write_park, e);

	if (!rc)
		rc = bat_each(bat, BAT_TRANSLATION, write_pattern, e);
	return rc ? rc : bat_each(bat, BAT_ROUTE, write_pattern, e);
}
