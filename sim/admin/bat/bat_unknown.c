/* Refuses to replace a stored value with a name that does not exist, which is probably misspelled.
 * A complete export is exempt: its names are right, even if Rehome lacks their objects. */
#include "sim/admin/bat/bat_update.h"

#include <string.h>

/* The columns of a list share one key. */
static void key_of(struct bat_place at, char key[BAT_KEY_SIZE])
{
	snprintf(key, BAT_KEY_SIZE, "unknown cell:%p:%d:%u", (const void *)at.row, (int)at.field,
		 bat_columns[at.field].part == BAT_PART_LIST ? 0 : at.index);
}

void bat_note_unknown(struct bat *bat, struct bat_place at, const char *nearest)
{
	char key[BAT_KEY_SIZE];

	if (!bat->had_objects || bat->complete)
		return;
	key_of(at, key);
	json_object_set_new_nocheck(
		bat->seen, key,
		json_pack("{s:I, s:s?}", "index", (json_int_t)at.index, "nearest", nearest));
}

static const json_t *note_of(const struct bat *bat, struct bat_place at)
{
	char key[BAT_KEY_SIZE];

	if (!at.row || !bat->had_objects || bat->complete)
		return NULL;
	key_of(at, key);
	return json_object_get(bat->seen, key);
}

int bat_may_replace(struct bat *bat, struct bat_place at, const char *object, struct db_error *e)
{
	const json_t *note = note_of(bat, at);
	const char *nearest = json_string_value(json_object_get(note, "nearest"));
	char hint[BAT_NAME_SIZE] = "", placeholder[2];

	if (!note)
		return 0;
	if (admin_look(bat->admin, "SELECT 1 FROM rehomeplaceholder WHERE kind = ?1 AND name = ?2",
		       2, (const char *[]){ bat_kind(at.row->table->file)->name, object },
		       placeholder, sizeof(placeholder), e))
		return e->code;
	if (*placeholder)
		return 0;
	at.index = (uint32_t)json_integer_value(json_object_get(note, "index"));
	if (nearest)
		snprintf(hint, sizeof(hint), " (did you mean '%.100s'?)", nearest);
	return bat_fail(
		at, e,
		"'%.100s' does not exist%s, so '%.100s' cannot be changed to use it. Correct "
		"the name, or import that object too.",
		bat_get(at.row, at.field, at.index), hint, object);
}

struct comparison {
	const struct bat *bat;
	const struct bat_draft *draft;
	const struct bat_place *replacing; /* or NULL */
};

static bool has_unknown(const struct bat *bat, const struct bat_draft *d, size_t column)
{
	return d->object.text[column] && !(d->lists & 1ull << column) &&
	       note_of(bat, d->at[column]);
}

/* A file that defines objects may supply what an earlier one has left open. */
static bool is_open(const struct bat_row *row, const char *stored)
{
	return row->table->coverage != BAT_UPDATES && (!*stored || strcmp(stored, "Default") == 0);
}

static int compare(void *arg, const struct admin_kind *kind, const char *const *values)
{
	struct comparison *c = arg;
	const struct bat_draft *d = c->draft;

	for (size_t i = 0; kind->columns[i].name; i++) {
		const char *stored = values[i] ? values[i] : "";

		if (!has_unknown(c->bat, d, i) || is_open(d->at[i].row, stored))
			continue;
		if (strcmp(stored, d->object.text[i]) != 0)
			c->replacing = &d->at[i];
	}
	return 0;
}

int bat_check_unknown(struct bat *bat, const struct bat_draft *d, struct db_error *e)
{
	struct admin_object key = { .kind = d->object.kind };
	struct comparison c = { .bat = bat, .draft = d };
	struct db_error ignored; /* a new or invalid key has no stored value */
	bool any = false;

	for (size_t i = 0; key.kind->columns[i].name; i++)
		if (key.kind->columns[i].how & ADMIN_KEY)
			key.text[i] = d->object.text[i];
		else
			any = any || has_unknown(bat, d, i);
	if (!any || admin_bind_object(bat->admin, &key, &ignored))
		return 0;
	admin_read(bat->admin, &key, compare, &c, &ignored);
	return c.replacing ? bat_may_replace(bat, *c.replacing, d->name, e) : 0;
}
