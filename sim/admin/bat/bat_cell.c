/* The cells of a BAT row: their values, and how they are found and named in messages. */
#include "sim/admin/bat/bat_private.h"

#include <ctype.h>
#include <stdarg.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

#include "common/db/db_text.h"
#include "sim/base/blank.h"
#include "sim/base/sheet.h"

/* ---- cells --------------------------------------------------------------------------- */

size_t bat_slot_from(const struct bat_table *table, enum bat_field field, uint32_t index)
{
	size_t low = 0, high = table->n;

	while (low < high) {
		const size_t middle = (low + high) / 2;
		const struct bat_slot *s = &table->slots[middle];

		if (s->index < index || (s->index == index && s->field < field))
			low = middle + 1;
		else
			high = middle;
	}
	return low;
}

static const struct bat_slot *slot_of(const struct bat_table *table, enum bat_field field,
				      uint32_t index)
{
	const size_t at = bat_slot_from(table, field, index);
	const struct bat_slot *s = at < table->n ? &table->slots[at] : NULL;

	return s && s->field == field && s->index == index ? s : NULL;
}

static int compare_cell(const void *slot, const void *cell)
{
	const struct bat_slot *a = slot, *b = ((const struct bat_cell *)cell)->slot;

	return (a > b) - (a < b);
}

const char *bat_get(const struct bat_row *row, enum bat_field field, uint32_t index)
{
	const struct bat_slot *slot = slot_of(row->table, field, index);
	const struct bat_cell *cell;

	if (!slot)
		return NULL;
	cell = bsearch(slot, row->cells, row->n, sizeof(*cell), compare_cell);
	return cell ? cell->text : "";
}

bool bat_has(const struct bat_row *row, enum bat_field field, uint32_t index)
{
	const char *text = bat_get(row, field, index);

	return text && *text;
}

bool bat_is_set(const struct bat_row *row, enum bat_field field, uint32_t index)
{
	const char *text = bat_get(row, field, index);

	return text && strcmp(text, "t") == 0;
}

int bat_locate(struct bat_place at, struct db_error *e)
{
	const struct bat_slot *slot = at.row ? slot_of(at.row->table, at.field, at.index) : NULL;
	const struct db_error cause = *e;
	char column[100] = "";

	if (!at.row)
		return e->code;
	at.row->table->bat->fault = at;
	at.row->table->bat->fault_slot = slot;
	at.row->table->bat->cause = cause;
	if (slot)
		snprintf(column, sizeof(column), ", column %zu (%.60s)", slot->column + 1,
			 slot->heading);
	return db_error_set(e, cause.code, "%.100s: row %zu (line %zu)%s: %s", at.row->table->name,
			    at.row->number, at.row->line, column, cause.text);
}

int bat_fail(struct bat_place at, struct db_error *e, const char *format, ...)
{
	va_list ap;

	va_start(ap, format);
	vsnprintf(e->text, sizeof(e->text), format, ap);
	va_end(ap);
	e->code = DB_EINPUT;
	return bat_locate(at, e);
}

static const char ambiguous[] = "RH_AMBIGUOUS_IMPORT";

int bat_ambiguous(struct db_error *e)
{
	snprintf(e->key, sizeof(e->key), "%s", ambiguous);
	return e->code;
}

bool bat_is_ambiguous(const struct db_error *e)
{
	return strcmp(e->key, ambiguous) == 0;
}

/* ---- values -------------------------------------------------------------------------- */

static bool is_one_of(const char *text, const char *const *words)
{
	for (; *words; words++)
		if ((*text | 0x20) == (**words | 0x20) && strcasecmp(text, *words) == 0)
			return true;
	return false;
}

static bool is_null(const char *text, enum bat_type type)
{
	return strcmp(text, "NULL") == 0 || strcmp(text, "< None >") == 0 ||
	       strcmp(text, "<None>") == 0 || (type != BAT_TYPE_TEXT && strcmp(text, "null") == 0);
}

static const char *flag_of(const char *text)
{
	static const char *const yes[] = { "t",	 "true", "yes", "y",
					   "on", "1",	 "1.0", "block this pattern",
					   NULL };
	static const char *const no[] = { "f",	 "false", "no",	 "n",
					  "off", "0",	  "0.0", "route this pattern",
					  NULL };

	text = sheet_flag(text);
	return is_one_of(text, no) ? "f" : is_one_of(text, yes) ? "t" : text;
}

bool bat_is_default(const char *text)
{
	static const char *const defaults[] = { "f",	 "NULL", "Default", "Use System Default",
						"None",	 "Off",	 "0",	    "-1",
						"FALSE", NULL };

	/* Most cells of an export are such values, so the slower translation comes last. */
	return is_one_of(text, defaults) || is_one_of(sheet_flag(text), defaults);
}

void bat_flatten(char *text)
{
	char *to = text;

	for (const char *from = text; *from; from++)
		if (!iscntrl((unsigned char)*from))
			*to++ = *from;
		else if (to > text && to[-1] != ' ')
			*to++ = ' ';
	*to = '\0';
	sim_blank_trim(text);
}

/* Text that is not stored as it is, such as the URL of a service, can have any length. */
static const char *check_length(const struct bat_column *column, const char *text)
{
	static thread_local char why[40];

	if (!column->target || db_text_fits(column->target, text))
		return NULL;
	snprintf(why, sizeof(why), "is longer than %s", db_text_limit(column->target));
	return why;
}

const char *bat_clean(const struct bat_column *column, char *text, const char **value)
{
	const enum bat_type type = column->type;
	const char *why = NULL;

	bat_flatten(text);
	if (is_null(text, type))
		*text = '\0';
	if (type == BAT_TYPE_TEXT)
		why = check_length(column, text);
	else if (strlen(text) > BAT_VALUE_MAX)
		why = "is longer than 255 bytes";
	else if (type == BAT_TYPE_NAME)
		why = sheet_restore(&text, SHEET_NAME);
	else if (type == BAT_TYPE_PATTERN)
		why = sheet_restore(&text, SHEET_PATTERN);
	else if (type == BAT_TYPE_DIGITS || type == BAT_TYPE_DN || type == BAT_TYPE_DESTINATION)
		why = sheet_restore(&text, SHEET_DIGITS);
	*value = text;
	if (type == BAT_TYPE_DESTINATION || type == BAT_TYPE_DIGITS)
		*value += strncmp(text, "\\+", 2) == 0;
	else if (type == BAT_TYPE_FLAG)
		*value = flag_of(text);
	else if (type == BAT_TYPE_VOICE_MAIL || type == BAT_TYPE_MARK)
		*value = !*text || strcmp(flag_of(text), "f") == 0 ? "" : "t";
	return why;
}
