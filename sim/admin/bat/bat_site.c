/* Imports locations, SRST references, directory servers, local route groups and voice mail pilots. */
#include "sim/admin/bat/bat_update.h"

#include <string.h>
#include <strings.h>

#include "sim/admin/partial_key.h"

#define STANDARD_GROUP "Standard Local Route Group"

static int write_row(struct bat *bat, struct bat_row *row, struct db_error *e)
{
	struct bat_draft d;

	/* CUCM's stock pilot has no number, and means no voice mail. */
	if (row->table->file == BAT_VOICE_MAIL_PILOT && !bat_has(row, BAT_F_VOICE_MAIL_PILOT, 0))
		return 0;
	bat_draft(&d, bat_kind(row->table->file));
	if (bat_copy(bat, &d, row, BAT_PART_ONE, 0, e) ||
	    bat_copy(bat, &d, row, BAT_PART_LIST, 1, e))
		return e->code;
	if (admin_has_second_key(d.object.kind) && bat_complete_key(bat, &d, e))
		return e->code;
	return bat_save_row(bat, &d, row, e);
}

/* Adds an object of which only the name is known. */
static int add_named(struct bat *bat, struct bat_draft *d, enum bat_file file, const char *name,
		     struct bat_place at, struct db_error *e)
{
	bat_note_unknown(bat, at, NULL);
	bat_draft(d, bat_kind(file));
	d->invented = true;
	bat_set(d, "name", name, at);
	if (bat_save(bat, d, e))
		return e->code;
	bat_count(bat, d->object.kind, d->outcome);
	json_object_clear(bat->names);
	return 0;
}

/* ---- locations and SRST references --------------------------------------------------- */

/* The audit needs only their names, so their files are optional. */
static int add_references(struct bat *bat, struct bat_row *row, struct db_error *e)
{
	static const struct {
		enum bat_field field;
		enum admin_reference reference;
		enum bat_file file;
	} types[] = { { BAT_F_ITS_LOCATION, ADMIN_REF_LOCATION, BAT_LOCATION },
		      { BAT_F_ITS_SRST, ADMIN_REF_SRST, BAT_SRST } };

	for (size_t i = 0; i < sizeof(types) / sizeof(types[0]); i++) {
		const char *name = bat_get(row, types[i].field, 0);
		struct bat_draft d;

		bat_list_name(bat, types[i].file, name);
		if (!name || !*name || bat_find(bat, types[i].reference, name))
			continue;
		if (bat->rows[types[i].file])
			bat_warn(bat,
				 "these locations and SRST references are not in their files, and "
				 "were created",
				 name);
		if (add_named(bat, &d, types[i].file, name,
			      (struct bat_place){ row, types[i].field, 0 }, e))
			return e->code;
	}
	return 0;
}

static int write_directory(struct bat *bat, struct bat_row *row, struct db_error *e)
{
	for (const struct bat_cell *c = row->cells; c < row->cells + row->n; c++) {
		struct bat_draft d;

		if (c->slot->field != BAT_F_DIRECTORY || !bat_is_set(row, BAT_F_USE_DIRECTORY, 0))
			continue;
		bat_draft(&d, bat_kind(BAT_DIRECTORY));
		if (bat_copy(bat, &d, row, BAT_PART_LIST, c->slot->index, e) ||
		    bat_save_row(bat, &d, row, e))
			return e->code;
	}
	return 0;
}

int bat_write_sites(struct bat *bat, struct db_error *e)
{
	int rc = bat_each(bat, BAT_LOCATION, write_row, e);

	if (!rc)
		rc = bat_each(bat, BAT_SRST, write_row, e);
	if (!rc)
		rc = bat_each(bat, BAT_DIRECTORY, write_directory, e);
	for (enum bat_file file = 0; !rc && file < BAT_FILES; file++)
		if (bat_columns[BAT_F_ITS_LOCATION].files >> file & 1)
			rc = bat_each(bat, file, add_references, e);
	return rc;
}

/* ---- local route groups -------------------------------------------------------------- */

/* The stored name of a route group or local route group. One that the export lacks is created empty
 * and recorded as not checked, so that a pool that uses it does not seem to have none. */
static int need_group(struct bat *bat, enum bat_file file, const char **name, struct bat_place at,
		      struct db_error *e)
{
	const bool local = file == BAT_LOCAL_GROUP;
	const char *stored =
		bat_find(bat, local ? ADMIN_REF_LOCALGROUP : ADMIN_REF_FIXEDGROUP, *name);
	struct bat_draft d;

	bat_list_name(bat, file, stored);
	if (stored) {
		*name = sim_memory_text(bat->memory, stored);
		return 0;
	}
	if (add_named(bat, &d, file, *name, at, e))
		return e->code;
	if (local)
		return 0;
	bat_skipped(bat, "members of route groups that pools use, but that are not in the export",
		    *name);
	return bat_unchecked(bat, &d, "it is not in the export", e);
}

static int write_choice(struct bat *bat, const char *pool, const char *local, struct bat_place at,
			struct db_error *e)
{
	const char *group = bat_get(at.row, at.field, at.index);
	struct bat_draft d;

	if (at.row->table->coverage == BAT_UPDATES && !bat_find(bat, ADMIN_REF_FIXEDGROUP, group)) {
		bat_note_unknown(bat, at, NULL);
		if (bat_may_replace(bat, at, pool, e))
			return e->code;
	}
	if (need_group(bat, BAT_LOCAL_GROUP, &local, at, e) ||
	    need_group(bat, BAT_ROUTE_GROUP, &group, at, e) ||
	    bat_unique(bat, "local route group", bat_reason(bat, local, "of", pool), at, e))
		return e->code;
	bat_draft(&d, admin_kind("poolroutegroup"));
	bat_set(&d, "fkdevicepool", pool, at);
	bat_set(&d, "fkroutegroup_local", local, at);
	bat_set(&d, "fkroutegroup", group, at);
	if (bat_save(bat, &d, e))
		return e->code;
	bat_count(bat, d.object.kind, d.outcome);
	return 0;
}

/* Removes the choices that a row leaves empty, if it does not list all local route groups. */
static int clear_choices(struct bat *bat, const struct bat_row *row, const char *pool,
			 struct db_error *e)
{
	char none[1];

	for (const struct bat_cell *c = row->cells; c < row->cells + row->n; c++) {
		const char *choice = bat_get(row, BAT_F_CHOICE, c->slot->index);

		if (c->slot->field != BAT_F_ITS_LOCAL_GROUP || !choice || *choice)
			continue;
		if (admin_look(
			    bat->admin,
			    "DELETE FROM devicepoolroutegroupmap WHERE fkdevicepool = (SELECT pkid"
			    " FROM devicepool WHERE name = ?1) AND fkroutegroup_local IN (SELECT"
			    " pkid FROM routegroup WHERE name = ?2 COLLATE NOCASE)",
			    2, (const char *[]){ pool, c->text }, none, sizeof(none), e))
			return e->code;
	}
	return 0;
}

/* Replaces the choices of a pool. Since CUCM 10, pairs of columns name a local route group and its
 * route group. Before, one column named the route group for the standard local route group. */
static int write_choices(struct bat *bat, struct bat_row *row, struct db_error *e)
{
	const char *pool = bat_own_name(bat, BAT_POOL, bat_get(row, BAT_F_POOL, 0));
	const bool paired = bat_get(row, BAT_F_CHOICE, 1);
	json_t *kept;
	int rc = 0;
	const char *first = bat_get(row, BAT_F_ITS_LOCAL_GROUP, 1);

	/* The second case is half of a pair. */
	if (!first || (!paired && bat_find(bat, ADMIN_REF_LOCALGROUP, first)))
		return 0;
	pool = sim_memory_text(bat->memory, pool);
	kept = json_array();
	for (const struct bat_cell *c = row->cells; !rc && c < row->cells + row->n; c++) {
		const struct bat_place at = { row, c->slot->field, c->slot->index };
		const char *local = paired && bat_has(row, BAT_F_ITS_LOCAL_GROUP, at.index)
					    ? bat_get(row, BAT_F_ITS_LOCAL_GROUP, at.index)
					    : STANDARD_GROUP;

		if (at.field != (paired ? BAT_F_CHOICE : BAT_F_ITS_LOCAL_GROUP))
			continue;
		rc = write_choice(bat, pool, local, at, e);
		json_array_append_new(kept, json_string_nocheck(local));
	}
	if (!rc && paired && !bat_ends_list(row, BAT_F_ITS_LOCAL_GROUP))
		rc = clear_choices(bat, row, pool, e);
	else if (!rc)
		rc = admin_run(
			bat->admin,
			&(struct admin_object){ .kind = bat_kind(BAT_POOL), .text = { pool } },
			"Changing",
			"DELETE FROM devicepoolroutegroupmap WHERE fkdevicepool = (SELECT pkid FROM"
			" devicepool WHERE name = ?1) AND fkroutegroup_local NOT IN (SELECT pkid "
			"FROM"
			" routegroup WHERE instr(lower(',' || ?2 || ','), lower(',' || name || "
			"',')))",
			2, (const char *[]){ pool, bat_join(bat, kept) }, e);
	json_decref(kept);
	return rc;
}

/* Exports before CUCM 10 have no file for the standard group. */
static int add_standard_group(struct bat *bat, struct bat_row *row, struct db_error *e)
{
	for (const struct bat_cell *c = row->cells; c < row->cells + row->n; c++) {
		struct bat_draft d;

		if (c->slot->field == BAT_F_ROUTE_MEMBER)
			bat_list_name(bat, BAT_LOCAL_GROUP, c->text);
		if (c->slot->field == BAT_F_ROUTE_MEMBER && !strcasecmp(c->text, STANDARD_GROUP) &&
		    !bat_find(bat, ADMIN_REF_ROUTEGROUP, c->text))
			return add_named(bat, &d, BAT_LOCAL_GROUP, STANDARD_GROUP,
					 (struct bat_place){ row, c->slot->field, c->slot->index },
					 e);
	}
	return 0;
}

int bat_write_local_groups(struct bat *bat, struct db_error *e)
{
	int rc = bat_each(bat, BAT_LOCAL_GROUP, write_row, e);

	if (!rc)
		rc = bat_each(bat, BAT_ROUTE_LIST, add_standard_group, e);
	return rc ? rc : bat_each(bat, BAT_POOL, write_choices, e);
}

int bat_write_voice_mail_pilots(struct bat *bat, struct db_error *e)
{
	return bat_each(bat, BAT_VOICE_MAIL_PILOT, write_row, e);
}
