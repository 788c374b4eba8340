/* Finds the forwards and masks whose leading + a spreadsheet has removed. It treats +1408 as a
 * number, but leaves the directory number \+1408 alone. */
#include "sim/admin/bat/bat_private.h"

#include <string.h>

#include <sqlite3.h>

#include "callmanager/route/dial_pattern.h"

#define DIGITS_MIN 7 /* in an international number */

struct search {
	struct cm_trie patterns; /* those that have wildcards */
	bool loaded;
	json_t *lost; /* value -> whether it has lost its + */
};

static int load_patterns(struct bat *bat, struct search *s, struct db_error *e)
{
	sqlite3_stmt *all = admin_sql(
		bat->admin,
		"SELECT dnorpattern FROM numplan WHERE ltrim(dnorpattern, '\\+') GLOB '*[^0-9]*'",
		0, NULL, e);

	if (!all)
		return e->code;
	while (sqlite3_step(all) == SQLITE_ROW)
		cm_trie_add(&s->patterns, (const char *)sqlite3_column_text(all, 0), s);
	sqlite3_reset(all);
	s->loaded = true;
	return 0;
}

static void on_match(void *matched, void *what, unsigned looseness)
{
	(void)what;
	(void)looseness;
	*(bool *)matched = true;
}

static bool counts(void *matched, void *what)
{
	(void)matched;
	(void)what;
	return true;
}

/* Whether a number or pattern is the prefix and the value, in which X stands for any digit. */
static int is_stored(struct bat *bat, const char *prefix, const char *value, bool *stored,
		     struct db_error *e)
{
	char start[BAT_NAME_SIZE], found[2];
	int rc;

	snprintf(start, sizeof(start), "%s%.*s", prefix, (int)strcspn(value, "X"), value);
	rc = admin_look(bat->admin,
			"SELECT 1 FROM numplan WHERE dnorpattern BETWEEN ?1 AND ?1 || 'Y' AND"
			" dnorpattern GLOB coalesce(?2, '') || replace(?3, 'X', '[0-9X]')",
			3, (const char *[]){ start, prefix, value }, found, sizeof(found), e);
	*stored = *found;
	return rc;
}

static int has_lost_plus(struct bat *bat, struct search *s, const char *value, bool *lost,
			 struct db_error *e)
{
	char digits[BAT_NAME_SIZE];
	bool matched = false;
	int rc = is_stored(bat, "\\+", value, lost, e);

	if (!rc && !*lost && bat->plain_plus)
		rc = is_stored(bat, "+", value, lost, e);
	if (!rc && *lost)
		rc = is_stored(bat, "", value, &matched, e);
	if (!rc && *lost && !s->loaded)
		rc = load_patterns(bat, s, e);
	if (rc || !*lost)
		return rc;
	snprintf(digits, sizeof(digits), "%s", value);
	for (char *x = strchr(digits, 'X'); x; x = strchr(x, 'X'))
		*x = '0';
	cm_trie_find(&s->patterns, digits, &(struct cm_trie_walk){ on_match, counts, &matched });
	*lost = !matched;
	return 0;
}

static bool is_candidate(const struct bat_cell *c)
{
	const enum bat_field f = c->slot->field;

	return (bat_columns[f].type == BAT_TYPE_DESTINATION || f == BAT_F_CALLED_MASK ||
		f == BAT_F_CALLING_MASK || f == BAT_F_E164_MASK) &&
	       strlen(c->text) >= DIGITS_MIN && *c->text != 'X' &&
	       !c->text[strspn(c->text, "0123456789X")];
}

static int check_row(struct bat *bat, struct search *s, const struct bat_row *row,
		     struct db_error *e)
{
	for (const struct bat_cell *c = row->cells; c < row->cells + row->n; c++) {
		char place[BAT_NAME_SIZE];
		bool lost;

		/* What a route pattern sends to a trunk need not match a number here. */
		if (!is_candidate(c) ||
		    (row->table->file == BAT_ROUTE && c->slot->field == BAT_F_CALLED_MASK))
			continue;
		if (!json_object_get(s->lost, c->text)) {
			if (has_lost_plus(bat, s, c->text, &lost, e))
				return e->code;
			json_object_set_new(s->lost, c->text, json_boolean(lost));
		}
		if (json_is_false(json_object_get(s->lost, c->text)))
			continue;
		snprintf(place, sizeof(place), "%.60s (%.100s row %zu, %.60s)", c->text,
			 row->table->name, row->number, c->slot->heading);
		bat_warn(bat,
			 "these values match a number only with a leading +, which a spreadsheet "
			 "may have removed; write them with \\+ and import again",
			 place);
	}
	return 0;
}

int bat_check_plus(struct bat *bat, struct db_error *e)
{
	struct search s = { .lost = json_object() };
	int rc = 0;

	for (enum bat_file file = 0; file < BAT_FILES; file++)
		for (const struct bat_row *row = bat->rows[file]; row && !rc; row = row->next)
			rc = check_row(bat, &s, row, e);
	cm_trie_free(&s.patterns);
	json_decref(s.lost);
	return rc;
}
