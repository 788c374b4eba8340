#include "sim/manage/axl/work.h"

#include <ctype.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

#include "common/base/checked.h"

#define TEXT_MAX   2048 /* characters, if the schema gives no limit */
#define DIGITS_MAX 9

struct axl_block {
	struct axl_block *next;
	max_align_t data[];
};

int axl_refuse(struct axl_work *w, int code, const char *format, ...)
{
	va_list args;

	va_start(args, format);
	vsnprintf(w->err.text, sizeof(w->err.text), format, args);
	va_end(args);
	w->code = code;
	return w->err.code = DB_EINPUT;
}

int axl_finish(struct axl_work *w, int rc)
{
	while (w->blocks) {
		struct axl_block *next = w->blocks->next;

		free(w->blocks);
		w->blocks = next;
	}
	if (!rc || w->request->failed)
		return w->request->failed ? -1 : 0;
	if (w->code == AXL_NOT_FOUND && w->culprit)
		return axl_not_found_in(w->request, w->err.text, w->culprit);
	if (w->code == AXL_NOT_FOUND)
		return axl_not_found(w->request, w->err.text);
	if (w->code == AXL_DUPLICATE)
		return axl_duplicate(w->request, w->err.text);
	return w->code ? axl_fault(w->request, w->code, "%s", w->err.text)
		       : axl_database_fault(w->request, &w->err);
}

void *axl_allocate(struct axl_work *w, size_t size)
{
	struct axl_block *block = checked_calloc(1, sizeof(*block) + size);

	block->next = w->blocks;
	w->blocks = block;
	return block->data;
}

char *axl_print(struct axl_work *w, const char *format, ...)
{
	va_list args;
	size_t size;
	char *text;

	va_start(args, format);
	size = (size_t)vsnprintf(NULL, 0, format, args) + 1;
	va_end(args);
	text = axl_allocate(w, size);
	va_start(args, format);
	vsnprintf(text, size, format, args);
	va_end(args);
	return text;
}

int axl_step(struct axl_work *w, sqlite3_stmt *stmt)
{
	int rc;

	if (!stmt)
		return w->err.code;
	rc = sqlite3_step(stmt);
	if (rc == SQLITE_ROW)
		return 1;
	rc = rc == SQLITE_DONE ? 0 : db_last_error(w->admin->db, w->request->name, &w->err);
	sqlite3_reset(stmt);
	return rc;
}

int axl_look(struct axl_work *w, const char *sql, const char *first, const char *second,
	     const char **result)
{
	sqlite3_stmt *stmt =
		admin_sql(w->admin, sql, 2, (const char *[]){ first, second }, &w->err);
	const int rc = axl_step(w, stmt);
	const char *text = rc > 0 ? (const char *)sqlite3_column_text(stmt, 0) : NULL;

	*result = text ? axl_print(w, "%s", text) : NULL;
	sqlite3_reset(stmt);
	return rc < 0 ? rc : 0;
}

int axl_run(struct axl_work *w, const char *sql, const char *first, const char *second,
	    const char *third)
{
	return axl_step(
		w, admin_sql(w->admin, sql, 3, (const char *[]){ first, second, third }, &w->err));
}

const xmlNode *axl_prefixed(const xmlNode *parent, const char *prefix, const char *name)
{
	char full[100];

	snprintf(full, sizeof(full), "%s%c%s", prefix, toupper((unsigned char)*name), name + 1);
	return envelope_child(parent, full);
}

const char *axl_uuid_of(const xmlNode *node)
{
	const char *uuid = envelope_attribute(node, "uuid");

	return uuid && *uuid && strcmp(uuid, "?") != 0 ? uuid : NULL;
}

bool axl_is_blank(const xmlNode *node, bool uuids)
{
	const char *text = envelope_text(node);

	for (const xmlNode *child = envelope_child(node, NULL); child;
	     child = envelope_next(child, NULL))
		if (!axl_is_blank(child, uuids))
			return false;
	return !(uuids && axl_uuid_of(node)) && (!text || !text[strspn(text, " \t\r\n")]);
}

const xmlNode *axl_member(const xmlNode *list, const xmlNode *after, const char *name)
{
	const xmlNode *node = after ? envelope_next(after, name) : envelope_child(list, name);

	while (node && axl_is_blank(node, true))
		node = envelope_next(node, name);
	return node;
}

static int flag_value(struct axl_work *w, const struct axl_field *f, const char **value)
{
	static const char *const spellings[] = { "true", "false", "t", "f", "1", "0" };

	for (size_t i = 0; i < sizeof(spellings) / sizeof(*spellings); i++)
		if (!strcasecmp(*value, spellings[i])) {
			*value = spellings[i % 2];
			return 0;
		}
	return axl_refuse(w, AXL_INVALID, "Invalid value '%.100s' for %s: use true or false.",
			  *value, f->name);
}

static int number_value(struct axl_work *w, const struct axl_field *f, const char **value)
{
	const char *digits = *value + (**value == '-');
	const size_t n = strspn(digits, "0123456789");

	if (!strcmp(*value, "null")) /* the schema's word for no audio source */
		*value = "";
	else if (!n || n > DIGITS_MAX || digits[n])
		return axl_refuse(w, AXL_INVALID,
				  "Invalid value '%.100s' for %s: use a whole number of up to %d "
				  "digits.",
				  *value, f->name, DIGITS_MAX);
	return 0;
}

static int enum_value(struct axl_work *w, const struct axl_field *f, const char **value)
{
	const char *choices = "";

	for (const char *const *v = f->values; *v; v++)
		if (!strcasecmp(*value, *v)) {
			*value = *v;
			return 0;
		}
	for (const char *const *v = f->values; *v; v++)
		if (**v)
			choices = axl_print(w, "%s%s'%s'", choices, *choices ? ", " : "", *v);
	return axl_refuse(w, AXL_INVALID, "Invalid value '%.100s' for %s: use one of %s.", *value,
			  f->name, choices);
}

static int text_value(struct axl_work *w, const struct axl_field *f, const char *value)
{
	const unsigned max = f->max ? f->max : TEXT_MAX;
	unsigned n = 0;

	for (const unsigned char *c = (const unsigned char *)value; *c; c++) {
		if (*c < ' ' || *c == 0x7f)
			return axl_refuse(w, AXL_INVALID,
					  "The value of %s has a control character; remove it.",
					  f->name);
		n += (*c & 0xc0) != 0x80;
	}
	return n <= max ? 0
			: axl_refuse(w, AXL_INVALID,
				     "The value of %s has %u characters; the maximum is %u.",
				     f->name, n, max);
}

int axl_value(struct axl_work *w, const struct axl_field *f, const xmlNode *node,
	      const char **value)
{
	const bool verbatim = (f->form == AXL_TEXT || f->form == AXL_SECRET) && !(f->how & AXL_KEY);

	*value = node ? envelope_text(node) : "";
	/* A line break means that the request is indented. */
	if (**value && (!verbatim || strchr(*value, '\n')))
		*value = envelope_token(node);
	if (!**value)
		return 0;
	if (f->form == AXL_FLAG)
		return flag_value(w, f, value);
	if (f->form == AXL_NUMBER)
		return number_value(w, f, value);
	return f->values ? enum_value(w, f, value) : text_value(w, f, *value);
}
