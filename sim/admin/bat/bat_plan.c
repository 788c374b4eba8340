/* Imports partitions, calling search spaces, pickup groups, park numbers and patterns. */
#include "sim/admin/bat/bat_private.h"

#include <string.h>
#include <strings.h>

#include <sqlite3.h>

#include "common/base/discard.h"
#include "sim/admin/placeholder.h"
#include "sim/base/sheet.h"

static int write_partition(struct bat *bat, struct bat_row *row, struct db_error *e)
{
	struct bat_draft d;
	int rc;

	bat_draft(&d, bat_kind(BAT_PARTITION));
	rc = bat_copy(bat, &d, row, BAT_PART_ONE, 0, e);
	return rc ? rc : bat_save_row(bat, &d, row, e);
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
	if (bat_get(row, BAT_F_CSS_MEMBER, 1))
		bat_set(&d, "members", bat_join(bat, members),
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

int bat_finish_classes(struct bat *bat, struct db_error *e)
{
	json_t *all = json_array(), *unused;
	const char *name, *members;
	sqlite3_stmt *stmt =
		admin_sql(bat->admin, "SELECT name FROM routepartition ORDER BY name", 0, NULL, e);
	int rc = stmt ? 0 : e->code;

	while (stmt && sqlite3_step(stmt) == SQLITE_ROW)
		json_array_append_new(
			all, json_string_nocheck((const char *)sqlite3_column_text(stmt, 0)));
	sqlite3_reset(stmt);
	members = bat_join(bat, all);
	json_decref(all);
	json_object_foreach(bat->assumed_css, name, unused)
	{
		struct bat_draft d;

		bat_draft(&d, bat_kind(BAT_CSS));
		bat_set(&d, "name", name, (struct bat_place){ 0 });
		bat_set(&d, "members", members, (struct bat_place){ 0 });
		if (!rc)
			rc = bat_save(bat, &d, e);
		if (!rc) /* setting the members has defined it */
			rc = admin_placeholder_add(bat->admin, "searchspace", name, e);
	}
	return rc;
}

/* ---- park numbers and patterns ------------------------------------------------------- */

static int write_park(struct bat *bat, struct bat_row *row, struct db_error *e)
{
	const struct bat_place at = { row, BAT_F_PARK_NODE, 0 };
	struct bat_draft d;
	char node[DB_NAME];
	int rc;

	bat_draft(&d, bat_kind(BAT_PARK));
	if (bat_copy(bat, &d, row, BAT_PART_ONE, 0, e))
		return e->code;
	if (bat_has(row, at.field, 0)) {
		rc = bat_need_node(bat, at, node, e);
	} else {
		rc = bat_first_node(bat, node, e);
		bat_warn(bat,
			 "clusterwide call park is not simulated; the first node has these numbers",
			 d.object.text[0]);
	}
	bat_set(&d, "fkcallmanager", node, at);
	return rc ? rc : bat_save_row(bat, &d, row, e);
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

/* Why a pattern cannot route as in CUCM, or NULL. It then blocks, so that it still wins its matches
 * and no call reaches a destination that it would not reach in CUCM. */
static const char *why_blocked(const struct bat_row *row, bool routed, bool unknown_discard)
{
	if (bat_is_set(row, BAT_F_BLOCK, 0))
		return NULL;
	if (row->table->file == BAT_ROUTE && !routed)
		return "they lead to no imported SIP trunk, so these route patterns block calls";
	if (row->table->file == BAT_ROUTE && unknown_discard)
		return "these route patterns have an unknown discard instruction, so they block "
		       "calls";
	if (bat_is_set(row, BAT_F_BY_CALLER, 0))
		return "routing by calling number is not simulated, so these translations block "
		       "calls";
	return unknown_discard ? "these translations have an unknown discard instruction, so they "
				 "block calls"
			       : NULL;
}

static const char *stock_discard(struct bat *bat, const char *name)
{
	struct discard stock;

	return bat_find(bat, ADMIN_REF_DISCARD, discard_parse(&stock, name) ? stock.name : name);
}

static int write_pattern(struct bat *bat, struct bat_row *row, struct db_error *e)
{
	const struct bat_place at = { row, BAT_F_DISCARD, 0 };
	const char *given = bat_get(row, BAT_F_DISCARD, 0), *discard = given, *why;
	struct bat_draft d;
	const char **pattern = &d.object.text[0];
	char whole[BAT_NAME_SIZE];
	bool routed = false;

	bat_draft(&d, bat_kind(row->table->file));
	if (bat_copy(bat, &d, row, BAT_PART_ONE, 0, e))
		return e->code;
	if (given && *given)
		discard = strcasecmp(given, "None") == 0 ? "" : stock_discard(bat, given);
	if (sheet_is_decimal(*pattern) && !(discard && *discard)) {
		snprintf(whole, sizeof(whole), "%.*s", (int)strlen(*pattern) - 2, *pattern);
		*pattern = whole;
	}
	*pattern = bat_spelling(bat, *pattern, d.object.text[1]);
	admin_key_text(&d.object, d.name, sizeof(d.name));
	if (strchr(*pattern, '@')) {
		bat_skipped(bat,
			    "patterns with @, which need a national numbering plan; their calls "
			    "fail or match another pattern",
			    d.name);
		bat_count(bat, d.object.kind, BAT_SKIPPED);
		return 0;
	}
	if (given)
		bat_set(&d, "fkdigitdiscardinstruction", discard ? discard : "", at);
	if (row->table->file == BAT_ROUTE && bat_set_route(bat, &d, row, &routed, e))
		return e->code;
	why = why_blocked(row, routed, given && !discard);
	if (why) {
		bat_warn(bat, why, d.name);
		bat_set(&d, "blockenable", "t", at);
	}
	if (remove_other_type(bat, &d, e))
		return bat_locate(d.at[0], e);
	return bat_save_row(bat, &d, row, e);
}

int bat_write_patterns(struct bat *bat, struct db_error *e)
{
	int rc = bat_each(bat, BAT_PARK, write_park, e);

	if (!rc)
		rc = bat_each(bat, BAT_TRANSLATION, write_pattern, e);
	return rc ? rc : bat_each(bat, BAT_ROUTE, write_pattern, e);
}
