/* Turns the cells of BAT rows into an object, writes it, and traces errors back to a cell. */
#include "sim/admin/bat/bat_update.h"

#include <stdlib.h>
#include <string.h>

#include "sim/admin/placeholder.h"
#include "sim/admin/unsimulated.h"
#include "sim/admin/update.h"

static const char no_voice_mail[] =
	"voice mail is not simulated, so these numbers lose their forwards to it";

void bat_draft(struct bat_draft *d, const struct admin_kind *kind)
{
	memset(d, 0, sizeof(*d));
	d->object.kind = kind;
}

static int column_of(const struct admin_kind *kind, const char *name)
{
	for (int i = 0; kind->columns[i].name; i++)
		if (kind->columns[i].name[0] == name[0] && strcmp(kind->columns[i].name, name) == 0)
			return i;
	return -1;
}

void bat_set(struct bat_draft *d, const char *column, const char *text, struct bat_place at)
{
	const int i = column_of(d->object.kind, column);

	if (i < 0)
		abort();
	d->object.text[i] = text;
	d->at[i] = at;
}

/* Columns that cannot be NULL keep their value if the cell is empty. */
static bool can_be_empty(const struct admin_column *c)
{
	return c->type != ADMIN_FLAG && strncmp(c->name, "tk", 2) != 0 &&
	       strcmp(c->name, "lastname") != 0 &&
	       !(c->reference == ADMIN_REF_LOCATION && c->preset) &&
	       (c->type != ADMIN_WHOLE || strcmp(c->name, "cfnaduration") == 0);
}

/* Returns the reason for not importing a forward, or NULL. */
static const char *unsupported_forward(struct bat_place at, const char *destination)
{
	const enum bat_field flag = at.field + 1;

	if (bat_columns[flag].type == BAT_TYPE_VOICE_MAIL && bat_is_set(at.row, flag, at.index))
		return no_voice_mail;
	if (strchr(destination, '@') ||
	    (strchr(destination, 'X') && !destination[strspn(destination, "0123456789*#+X")]))
		return "forwards to a URI or a mask are not supported, so these numbers lose them";
	return NULL;
}

static int copy_cell(struct bat *bat, struct bat_draft *d, int column, struct bat_place at,
		     struct db_error *e)
{
	const struct admin_column *c = &d->object.kind->columns[column];
	const char *text = bat_get(at.row, at.field, at.index);
	const char *why;

	if (bat_columns[at.field].type == BAT_TYPE_DESTINATION) {
		why = unsupported_forward(at, text);
		if (why) {
			admin_key_text(&d->object, d->name, sizeof(d->name));
			bat_warn(bat, why, d->name);
			text = "";
		} else if (text[strspn(text, "0123456789ABCD*#+")] || strlen(text) >= DB_DN) {
			return bat_fail(at, e,
					"'%.60s' is not a destination; use up to 50 of the "
					"characters 0-9, A-D, *, # and +.",
					text);
		}
	} else if (bat_columns[at.field].part == BAT_PART_KEY) {
		text = bat_own_name(bat, at.row->table->file, text);
	} else if (c->type == ADMIN_REFERS && *text && bat_need(bat, c->reference, at, &text, e)) {
		return e->code;
	}
	while (c->type == ADMIN_WHOLE && text[0] == '0' && text[1])
		text++;
	if (*text || can_be_empty(c))
		d->object.text[column] = text;
	d->at[column] = at;
	return 0;
}

int bat_copy(struct bat *bat, struct bat_draft *d, const struct bat_row *row, enum bat_part part,
	     uint32_t index, struct db_error *e)
{
	const struct bat_table *table = row->table;
	int rc = 0;

	for (size_t i = bat_slot_from(table, 0, index);
	     !rc && i < table->n && table->slots[i].index == index; i++) {
		const struct bat_slot *s = &table->slots[i];
		const struct bat_column *c = &bat_columns[s->field];
		int column;

		if (!c->target || c->type == BAT_TYPE_MARK || (index && c->part != part))
			continue;
		column = column_of(d->object.kind, c->target);
		if (column >= 0 && (!d->object.text[column] || !*d->object.text[column]))
			rc = copy_cell(bat, d, column, (struct bat_place){ row, s->field, index },
				       e);
	}
	return rc;
}

/* ---- errors -------------------------------------------------------------------------- */

/* The column that an error is about: one that is invalid alone, the one of the broken rule, or the
 * key. */
static int culprit(struct bat *bat, const struct bat_draft *d, const struct db_error *e)
{
	static const char *const rules[][2] = {
		{ "RH_BUSY_TRIGGER", "busytrigger" },
		{ "RH_MAX_CALLS", "maxnumcalls" },
		{ "RH_CALLS_ON_PHONE", "maxnumcalls" },
		{ "RH_RING_DURATION", "cfnaduration" },
		{ "RH_MASK", "calledpartytransformationmask" },
		{ "RH_PREFIX_DIGITS", "prefixdigitsout" },
		{ "RH_DEVICE_WITHOUT_POOL", "fkdevicepool" },
		{ "RH_NUMBER", "dnorpattern" },
		{ "RH_GROUP_FULL", "members" },
	};
	const struct admin_kind *kind = d->object.kind;
	const struct admin_column *field = db_column_of_rule(e->key);
	const int broken = field ? column_of(kind, field->name) : -1;

	for (int i = 0; kind->columns[i].name; i++) {
		struct admin_object alone = { .kind = kind };
		struct db_error ignored;

		alone.text[i] = d->object.text[i];
		if (d->at[i].row && alone.text[i] &&
		    (*alone.text[i] ? admin_bind_object(bat->admin, &alone, &ignored)
				    : (int)(kind->columns[i].how & ADMIN_NEEDED)))
			return i;
	}
	for (size_t i = 0; i < sizeof(rules) / sizeof(rules[0]); i++) {
		const int column = column_of(kind, rules[i][1]);

		if (strncmp(e->key, rules[i][0], strlen(rules[i][0])) == 0 && column >= 0 &&
		    d->at[column].row)
			return column;
	}
	return broken >= 0 && d->at[broken].row ? broken : 0;
}

static bool is_needed(const struct admin_kind *kind, const struct admin_column *c)
{
	return (c->how & ADMIN_NEEDED) || c->reference == ADMIN_REF_POOL ||
	       (c->reference == ADMIN_REF_GROUP && kind == bat_kind(BAT_POOL));
}

/* In BAT, a template can supply the pool or group. Without one, an object keeps its own, and a new
 * one gets Default. Returns whether it did. */
static bool assume_default(struct bat *bat, struct bat_draft *d, bool adding)
{
	const struct admin_column *c = d->object.kind->columns;

	for (size_t i = 0; (bat->flags & BAT_ASSUME) && c[i].name; i++) {
		if ((c[i].reference != ADMIN_REF_POOL && c[i].reference != ADMIN_REF_GROUP) ||
		    !is_needed(d->object.kind, &c[i]) || (d->object.text[i] && *d->object.text[i]))
			continue;
		d->object.text[i] = adding ? "Default" : NULL;
		d->at[i].row = NULL;
		return adding;
	}
	return false;
}

static int check_needed(const struct bat_draft *d, bool adding, struct db_error *e)
{
	const struct admin_kind *kind = d->object.kind;

	for (size_t i = 0; kind->columns[i].name; i++) {
		const struct admin_column *c = &kind->columns[i];
		const char *text = d->object.text[i];

		if (!is_needed(kind, c) || (c->how & ADMIN_MAY_BE_EMPTY))
			continue;
		if (text && !*text)
			return bat_fail(d->at[i], e,
					"the cell is empty, but a %s needs this value.",
					kind->title);
		if (!text && adding)
			return bat_fail(d->at[0], e,
					"%s '%.100s' needs a %s, but the file has no "
					"column for it.",
					kind->title, d->name,
					c->reference ? admin_reference(c->reference)->what
						     : c->name);
	}
	return 0;
}

/* ---- writing ------------------------------------------------------------------------- */

/* Warnings that differ only in the object's name become one list. */
static void take_warnings(struct bat *bat, const char *name)
{
	struct admin *a = bat->admin;
	const size_t n = strlen(name);

	for (size_t i = 0; i < a->warnings_n; i++) {
		char *text = a->warnings[i], reason[400];
		const bool named = strncmp(text, name, n) == 0 && text[n] == ' ';

		snprintf(reason, sizeof(reason), "%s%s", named ? "each of these" : "",
			 named ? text + n : text);
		bat_warn_as(bat, strstr(text, NOT_SIMULATED) ? "minor" : NULL, reason,
			    named ? name : NULL);
		free(text);
	}
	a->warnings_n = 0;
}

/* Like admin_update, but the stored lists are known to be empty, and need not be read. */
static int set_first_lists(struct bat *bat, const struct admin_object *o, struct db_error *e)
{
	const struct admin_object key = { .kind = o->kind, .text = { o->text[0] } };
	struct admin_object to = { .kind = o->kind };
	bool any = false;

	for (size_t i = 1; o->kind->columns[i].name; i++)
		if (o->text[i] && *o->text[i]) {
			to.text[i] = o->text[i];
			any = true;
		}
	if (!any)
		return ADMIN_SAME;
	return admin_change(bat->admin, &key, &to, e) ? e->code : ADMIN_CHANGED;
}

static int compare_with_stored(struct bat *bat, struct bat_draft *d, struct db_error *e)
{
	if (!bat->had_objects || d->first_lists)
		return 0;
	if (bat_check_unknown(bat, d, e))
		return e->code;
	return d->lists ? bat_complete_lists(bat, d, e) : 0;
}

static bool has_only_lists(const struct bat_draft *d)
{
	for (size_t i = 1; d->object.kind->columns[i].name; i++)
		if (d->object.text[i] && !(d->lists & 1ull << i))
			return false;
	return true;
}

static int update(struct bat *bat, struct bat_draft *d, struct db_error *e)
{
	const struct admin_kind *kind = d->object.kind;

	if (d->outcome == BAT_ADDED)
		return ADMIN_ABSENT;
	if (d->first_lists)
		return set_first_lists(bat, &d->object, e);
	/* This saves reading each user again. Other types can stop being placeholders. */
	if (d->same_lists && kind == bat_kind(BAT_END_USER) && has_only_lists(d))
		return ADMIN_SAME;
	return admin_update(bat->admin, &d->object, e);
}

/* A line belongs to its device, and a choice of route group to its pool. */
static int note_origin(struct bat *bat, const struct bat_draft *d, struct db_error *e)
{
	const struct admin_kind *kind = d->object.kind;

	if (kind->columns[0].type == ADMIN_REFERS && kind != bat_kind(BAT_PARAMETER))
		return 0;
	if (bat_is_late(kind))
		bat_list_object(bat, &d->object);
	if (d->outcome != BAT_ADDED || bat_is_marked_at_end(bat, kind))
		return 0;
	return bat_mark_imported(bat, d->object.pkid, e);
}

int bat_save(struct bat *bat, struct bat_draft *d, struct db_error *e)
{
	struct admin_object *o = &d->object;
	bool assumed = false;
	int rc;

	admin_key_text(o, d->name, sizeof(d->name));
	assume_default(bat, d, false);
	if (check_needed(d, false, e) || compare_with_stored(bat, d, e))
		return e->code;
	rc = update(bat, d, e);
	d->outcome = rc == ADMIN_SAME ? BAT_UNCHANGED : BAT_CHANGED;
	if (rc == ADMIN_ABSENT) {
		d->outcome = BAT_ADDED;
		assumed = assume_default(bat, d, true);
		if (check_needed(d, true, e))
			return e->code;
		for (size_t i = 1; o->kind->columns[i].name; i++)
			if (o->text[i] && !*o->text[i])
				o->text[i] = NULL;
		rc = admin_add(bat->admin, o, e);
	}
	take_warnings(bat, d->name);
	if (rc < 0)
		return bat_locate(d->at[culprit(bat, d, e)], e);
	if (note_origin(bat, d, e))
		return e->code;
	if (d->invented || !d->at[0].row)
		return 0;
	if (assumed)
		bat_warn_as(bat, "placeholder",
			    admin_text(o, "fkdevicepool")
				    ? "these devices have no device pool, so they are in Default"
				    : "these have no CallManager group, so they use Default",
			    d->name);
	if (assumed && o->kind == bat_kind(BAT_POOL) &&
	    admin_placeholder_add(bat->admin, o->kind->name, d->name, e))
		return e->code;
	return bat_note_settings(bat, d->at[0].row->table, d, e);
}

/* Of two files of a type, the first may be a stale copy, so skipping the second row is no remedy. */
static int duplicate(struct bat_place at, const struct bat_row *first, const char *space,
		     const char *key, struct db_error *e)
{
	const struct bat_table *other = first->table;

	if (!at.row || other->name == at.row->table->name)
		return bat_fail(at, e,
				"the export already has the %s '%.100s', on line %zu; delete one "
				"of the rows.",
				space, key, first->line);
	bat_fail(at, e,
		 "the export already has the %s '%.100s', on line %zu of another file, '%.100s'; "
		 "remove one of the files or rows.",
		 space, key, first->line, other->name);
	return other->file == at.row->table->file ? bat_ambiguous(e) : e->code;
}

int bat_unique(struct bat *bat, const char *space, const char *key, struct bat_place at,
	       struct db_error *e)
{
	char text[BAT_NAME_SIZE], lower[BAT_NAME_SIZE];
	const struct bat_row *first;

	snprintf(text, sizeof(text), "%s:%s", space, key);
	bat_lower(text, lower);
	first = (const struct bat_row *)(intptr_t)json_integer_value(
		json_object_get(bat->seen, lower));
	if (first)
		return duplicate(at, first, space, key, e);
	json_object_set_new_nocheck(bat->seen, lower, json_integer((intptr_t)at.row));
	return 0;
}

bool bat_is_listed(const struct bat *bat, enum bat_file file, const char *name)
{
	char text[BAT_NAME_SIZE], lower[BAT_NAME_SIZE];

	snprintf(text, sizeof(text), "%s:%s", bat_kind(file)->title, name);
	bat_lower(text, lower);
	return json_object_get(bat->seen, lower);
}

int bat_may_exist(const struct bat *bat, const struct bat_draft *d, struct db_error *e)
{
	if (d->outcome == BAT_ADDED || (bat->flags & BAT_UPDATE))
		return 0;
	return bat_fail(d->at[0], e, "%s '%.100s' already exists; use --update to change it.",
			d->object.kind->title, d->name);
}

void bat_marks(struct bat *bat, const struct bat_row *row, uint32_t index, const char *name)
{
	for (const struct bat_cell *c = row->cells; c < row->cells + row->n; c++) {
		const struct bat_column *column = &bat_columns[c->slot->field];

		if (c->slot->index == index && column->type == BAT_TYPE_MARK)
			bat_warn(bat, column->target, name);
		else if (c->slot->index == index && column->type == BAT_TYPE_VOICE_MAIL)
			bat_warn(bat, no_voice_mail, name);
	}
}

int bat_save_row(struct bat *bat, struct bat_draft *d, const struct bat_row *row,
		 struct db_error *e)
{
	const struct admin_kind *kind = d->object.kind;
	int rc = bat_save(bat, d, e);

	if (!rc)
		rc = bat_unique(bat, strcmp(kind->table, "numplan") == 0 ? "pattern" : kind->title,
				d->name, d->at[0], e);
	if (!rc)
		rc = bat_may_exist(bat, d, e);
	bat_marks(bat, row, 0, d->name);
	bat_count(bat, kind, d->outcome);
	return rc;
}

const char *bat_join(struct bat *bat, const json_t *names)
{
	size_t size = 1;
	char *text, *end;

	for (size_t i = 0; i < json_array_size(names); i++)
		size += json_string_length(json_array_get(names, i)) + 1;
	text = end = sim_memory_alloc(bat->memory, size);
	for (size_t i = 0; i < json_array_size(names); i++)
		end = stpcpy(stpcpy(end, i ? "," : ""),
			     json_string_value(json_array_get(names, i)));
	return text;
}
