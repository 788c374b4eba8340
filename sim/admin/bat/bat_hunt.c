/* Imports line groups, hunt lists and hunt pilots. */
#include "sim/admin/bat/bat_update.h"

#include <stdlib.h>
#include <string.h>

#include "common/db/db_hunt.h"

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
int bat_save_list(struct bat *bat, struct bat_draft *d, const char *column, struct bat_place first,
		  bat_find_member *find, const char *unchecked, struct db_error *e)
{
	const bool listed = bat_has_list(first.row, first.field);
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
		const struct bat_cell *c = members[i].cell;
		struct bat_member m = { { row, first.field, c->slot->index }, c->text, NULL, NULL };

		rc = find(bat, &m, e);
		if (!rc && m.name)
			json_array_append_new(names, json_string_nocheck(m.name));
		else if (!m.unchecked)
			m.unchecked = bat_reason(bat, "its member", m.given, "was not imported");
		unchecked = unchecked ? unchecked : m.unchecked;
	}
	bat_set_list(d, column, bat_join(bat, names), first);
	json_decref(names);
	free(members);
	if (rc || bat_save_row(bat, d, row, e))
		return e->code;
	return listed || unchecked ? bat_unchecked(bat, d, unchecked, e) : 0;
}

/* CUCM does not allow such a member, and neither does the database. */
static int skip_if_cti(struct bat *bat, struct bat_member *m, struct db_error *e)
{
	char pkid[DB_PKID], found[2];

	if (db_find_number(bat->admin->db, m->name, pkid, e) ||
	    admin_look(bat->admin,
		       "SELECT 1 FROM devicenumplanmap m JOIN device d ON d.pkid = m.fkdevice "
		       "WHERE m.fknumplan = ?1 AND d.tkmodel IN (72, 73)",
		       1, (const char *const[]){ pkid }, found, sizeof(found), e))
		return e->code;
	if (!*found)
		return 0;
	bat_skipped(bat, "line group members that belong to CTI ports or route points", m->name);
	m->unchecked =
		bat_reason(bat, "its member", m->given, "belongs to a CTI port or route point");
	m->name = NULL;
	return 0;
}

static int find_number(struct bat *bat, struct bat_member *m, struct db_error *e)
{
	const char *partition = bat_get(m->at.row, BAT_F_MEMBER_PARTITION, m->at.index);
	char number[BAT_NAME_SIZE];

	if (!partition) {
		struct bat_draft d;

		bat_draft(&d, bat_kind(BAT_NUMBER));
		bat_set(&d, "dnorpattern", m->given, m->at);
		if (bat_complete_key(bat, &d, e))
			return e->code;
		partition = d.object.text[1];
	}
	bat_number_name(bat_spelling(bat, m->given, partition), partition, number);
	m->name = bat_find(bat, ADMIN_REF_NUMBER, number);
	if (!m->name) {
		bat_note_unknown(bat, m->at, NULL);
		bat_skipped(bat, "line group members that are not imported numbers", number);
	} else if (bat_lacks_device(bat, m->name)) {
		m->unchecked = bat_reason(bat, "its member", m->given, "is on no imported device");
	}
	return m->name ? skip_if_cti(bat, m, e) : 0;
}

static int write_line_group(struct bat *bat, struct bat_row *row, struct db_error *e)
{
	struct bat_draft d;

	bat_draft(&d, bat_kind(BAT_LINE_GROUP));
	if (bat_copy(bat, &d, row, BAT_PART_ONE, 0, e))
		return e->code;
	return bat_save_list(bat, &d, "members", (struct bat_place){ row, BAT_F_MEMBER, 1 },
			     find_number, NULL, e);
}

static int find_line_group(struct bat *bat, struct bat_member *m, struct db_error *e)
{
	return bat_need(bat, ADMIN_REF_LINEGROUP, m->at, &m->name, e);
}

static int write_hunt_list(struct bat *bat, struct bat_row *row, struct db_error *e)
{
	struct bat_draft d;

	bat_draft(&d, bat_kind(BAT_HUNT_LIST));
	if (bat_copy(bat, &d, row, BAT_PART_ONE, 0, e))
		return e->code;
	return bat_save_list(bat, &d, "members", (struct bat_place){ row, BAT_F_LIST_MEMBER, 1 },
			     find_line_group, NULL, e);
}

/* CUCM writes a release cause, such as "No Error", under BLOCKTHIS PATTERN, and the flag that blocks
 * under ROUTETHIS PATTERN. Returns NULL if the row does not say. */
static const char *blocks(const struct bat_row *row)
{
	const char *block = bat_get(row, BAT_F_PILOT_BLOCK, 0);
	enum bat_field flag;

	if (!block)
		return NULL;
	flag = strlen(block) > 1 ? BAT_F_PILOT_OPTION : BAT_F_PILOT_BLOCK;
	if (!bat_get(row, flag, 0))
		return NULL;
	return bat_is_set(row, flag, 0) ? "t" : "f";
}

static int write_pilot(struct bat *bat, struct bat_row *row, struct db_error *e)
{
	const struct bat_place at = { row, BAT_F_PILOT_LIST, 1 };
	const char *list, *why;
	struct bat_draft d;

	bat_draft(&d, bat_kind(BAT_HUNT_PILOT));
	if (bat_copy(bat, &d, row, BAT_PART_ONE, 0, e) || bat_complete_key(bat, &d, e))
		return e->code;
	d.object.text[0] = bat_spelling(bat, d.object.text[0], d.object.text[1]);
	admin_key_text(&d.object, d.name, sizeof(d.name));
	if (strchr(d.object.text[0], '@')) {
		bat_skipped(bat, "hunt pilots with @, which need a national numbering plan",
			    d.name);
		bat_count(bat, d.object.kind, BAT_SKIPPED);
		return bat_unchecked(bat, &d, BAT_NEEDS_PLAN, e);
	}
	if (bat_need(bat, ADMIN_REF_HUNTLIST, at, &list, e))
		return e->code;
	bat_set(&d, "huntlist", list, at);
	bat_set(&d, "blockenable", blocks(row), at);
	bat_marks(bat, row, 1, d.name);
	why = bat_has(row, BAT_F_PILOT_QUEUE, 1) ? "it queues calls" : bat_lost_forward(&d);
	return bat_save_row(bat, &d, row, e) ? e->code : bat_unchecked(bat, &d, why, e);
}

int bat_write_hunting(struct bat *bat, struct db_error *e)
{
	int rc = bat_each(bat, BAT_LINE_GROUP, write_line_group, e);

	if (!rc)
		rc = bat_each(bat, BAT_HUNT_LIST, write_hunt_list, e);
	if (!rc)
		rc = bat_each(bat, BAT_HUNT_PILOT, write_pilot, e);
	return rc ? rc : bat_write_voice_mail_pilots(bat, e);
}
