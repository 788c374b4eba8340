/* Imports line groups, hunt lists and hunt pilots. */
#include "sim/admin/bat/bat_private.h"

#include <stdlib.h>
#include <string.h>

struct member {
	long order;
	const struct bat_cell *cell;
};

static int compare_members(const void *left, const void *right)
{
	const struct member *a = left, *b = right;

	if (a->order != b->order)
		return a->order < b->order ? -1 : 1;
	return a->cell < b->cell ? -1 : 1;
}

/* The columns are numbered in no particular order; each member has a selection order. */
int bat_set_members(struct bat *bat, struct bat_draft *d, const char *column,
		    struct bat_place first, bat_find_member *find, struct db_error *e)
{
	const struct bat_row *row = first.row;
	struct member *members = calloc(row->n + 1, sizeof(*members));
	json_t *names = json_array();
	size_t n = 0;
	int rc = 0;

	if (!members)
		abort();
	for (const struct bat_cell *c = row->cells; c < row->cells + row->n; c++) {
		const char *order = bat_get(row, BAT_F_ORDER, c->slot->index);

		if (c->slot->field != first.field)
			continue;
		if (!rc && order && order[strspn(order, "0123456789")])
			rc = bat_fail((struct bat_place){ row, BAT_F_ORDER, c->slot->index }, e,
				      "'%.40s' is not a whole number.", order);
		members[n++] =
			(struct member){ order && *order ? strtol(order, NULL, 10) : c->slot->index,
					 c };
	}
	qsort(members, n, sizeof(*members), compare_members);
	for (size_t i = 0; !rc && i < n; i++) {
		const char *name = NULL;

		rc = find(bat, (struct bat_place){ row, first.field, members[i].cell->slot->index },
			  &name, e);
		if (!rc && name)
			json_array_append_new(names, json_string_nocheck(name));
	}
	if (bat_get(row, first.field, first.index))
		bat_set(d, column, bat_join(bat, names), first);
	json_decref(names);
	free(members);
	return rc;
}

static int find_number(struct bat *bat, struct bat_place at, const char **name, struct db_error *e)
{
	const char *partition = bat_get(at.row, BAT_F_MEMBER_PARTITION, at.index);
	const char *dn = bat_get(at.row, at.field, at.index);
	char number[BAT_NAME_SIZE];

	(void)e;
	bat_number_name(bat_spelling(bat, dn, partition), partition, number);
	*name = bat_find(bat, ADMIN_REF_NUMBER, number);
	if (!*name)
		bat_skipped(bat,
			    "line group members that are not imported numbers, such as voice mail "
			    "ports",
			    number);
	return 0;
}

static int write_line_group(struct bat *bat, struct bat_row *row, struct db_error *e)
{
	struct bat_draft d;

	bat_draft(&d, bat_kind(BAT_LINE_GROUP));
	if (bat_copy(bat, &d, row, BAT_PART_ONE, 0, e) ||
	    bat_set_members(bat, &d, "members", (struct bat_place){ row, BAT_F_MEMBER, 1 },
			    find_number, e))
		return e->code;
	return bat_save_row(bat, &d, row, e);
}

static int find_line_group(struct bat *bat, struct bat_place at, const char **name,
			   struct db_error *e)
{
	return bat_need(bat, ADMIN_REF_LINEGROUP, at, name, e);
}

/* Whether the row names an object that does not exist because its file is missing. */
static bool lacks(struct bat *bat, const struct bat_row *row, enum bat_field field,
		  enum admin_reference reference)
{
	for (const struct bat_cell *c = row->cells; c < row->cells + row->n; c++)
		if (c->slot->field == field && !bat_find(bat, reference, c->text))
			return bat->flags & BAT_ASSUME;
	return false;
}

static bool is_skipped(const struct bat *bat, const char *list)
{
	char lower[BAT_NAME_SIZE];

	bat_lower(list ? list : "", lower);
	return json_object_get(bat->not_imported, lower);
}

static int skip_hunt_list(struct bat *bat, const char *name)
{
	char lower[BAT_NAME_SIZE];

	bat_skipped(bat, "hunt lists, because linegroup.csv is missing", name);
	bat_count(bat, bat_kind(BAT_HUNT_LIST), BAT_SKIPPED);
	bat_lower(name, lower);
	json_object_set_new_nocheck(bat->not_imported, lower, json_true());
	return 0;
}

static int write_hunt_list(struct bat *bat, struct bat_row *row, struct db_error *e)
{
	struct bat_draft d;

	if (!bat->rows[BAT_LINE_GROUP] && lacks(bat, row, BAT_F_LIST_MEMBER, ADMIN_REF_LINEGROUP))
		return skip_hunt_list(bat, bat_get(row, BAT_F_HUNT_LIST, 0));
	bat_draft(&d, bat_kind(BAT_HUNT_LIST));
	if (bat_copy(bat, &d, row, BAT_PART_ONE, 0, e) ||
	    bat_set_members(bat, &d, "members", (struct bat_place){ row, BAT_F_LIST_MEMBER, 1 },
			    find_line_group, e))
		return e->code;
	return bat_save_row(bat, &d, row, e);
}

/* The reason for skipping a hunt pilot, or NULL. */
static const char *why_skipped(struct bat *bat, const struct bat_row *row, const char *pattern)
{
	if (strchr(pattern, '@'))
		return "hunt pilots with @, which need a national numbering plan";
	if (!lacks(bat, row, BAT_F_PILOT_LIST, ADMIN_REF_HUNTLIST))
		return NULL;
	if (!bat->rows[BAT_HUNT_LIST])
		return "hunt pilots, because huntlist.csv is missing; calls to them fail";
	return is_skipped(bat, bat_get(row, BAT_F_PILOT_LIST, 1))
		       ? "hunt pilots, because linegroup.csv is missing; calls to them fail"
		       : NULL;
}

static int write_pilot(struct bat *bat, struct bat_row *row, struct db_error *e)
{
	const struct bat_place at = { row, BAT_F_PILOT_LIST, 1 };
	const char *list, *why, *block;
	struct bat_draft d;

	bat_draft(&d, bat_kind(BAT_HUNT_PILOT));
	if (bat_copy(bat, &d, row, BAT_PART_ONE, 0, e))
		return e->code;
	d.object.text[0] = bat_spelling(bat, d.object.text[0], d.object.text[1]);
	admin_key_text(&d.object, d.name, sizeof(d.name));
	why = why_skipped(bat, row, d.object.text[0]);
	if (why) {
		bat_skipped(bat, why, d.name);
		bat_count(bat, d.object.kind, BAT_SKIPPED);
		return 0;
	}
	if (bat_need(bat, ADMIN_REF_HUNTLIST, at, &list, e))
		return e->code;
	bat_set(&d, "huntlist", list, at);
	/* CUCM writes a release cause, such as "No Error", under BLOCKTHIS PATTERN, and the flag that
	 * blocks under ROUTETHIS PATTERN. */
	block = bat_get(row, BAT_F_PILOT_BLOCK, 0);
	if (block)
		bat_set(&d, "blockenable",
			bat_is_set(row, strlen(block) > 1 ? BAT_F_PILOT_OPTION : BAT_F_PILOT_BLOCK,
				   0)
				? "t"
				: "f",
			at);
	bat_marks(bat, row, 1, d.name);
	return bat_save_row(bat, &d, row, e);
}

int bat_write_hunting(struct bat *bat, struct db_error *e)
{
	int rc = bat_each(bat, BAT_LINE_GROUP, write_line_group, e);

	if (!rc)
		rc = bat_each(bat, BAT_HUNT_LIST, write_hunt_list, e);
	return rc ? rc : bat_each(bat, BAT_HUNT_PILOT, write_pilot, e);
}
