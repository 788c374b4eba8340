/* Fields of tables, and where in the file an error is. */
#include "sim/base/data.h"

#include <lauxlib.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "common/db/db_text.h"
#include "sdl/view/text.h"
#include "sim/base/data_check.h"
#include "sim/base/nearest.h"

#define FIELDS_LISTED 8
#define UNKNOWN_MAX   200 /* fields that are reported for one table; each needs a search for a hint */

/* The first place that is not in a comment, if there is one. */
static const char *place_of(const char *source, const char *text)
{
	const char *first = strstr(source, text);

	for (const char *at = first; at; at = strstr(at + 1, text)) {
		const char *line = at;

		while (line > source && line[-1] != '\n')
			line--;
		while (line < at && strncmp(line, "--", 2) != 0)
			line++;
		if (line == at)
			return at;
	}
	return first;
}

int sim_data_line(const char *source, const char *anchor, const char *quoted)
{
	const char *from = source;
	const char *at = NULL;
	char key[160];
	int line = 1;

	if (anchor && *anchor) {
		snprintf(key, sizeof(key), "%s", anchor);
		from = place_of(source, key);
		if (!from)
			from = source;
		at = from == source ? NULL : from;
	}
	if (quoted && *quoted) {
		const char *found = place_of(from, quoted);

		if (found)
			at = found;
	}
	if (!at)
		return 1;
	for (const char *s = source; s < at; s++)
		line += *s == '\n';
	return line;
}

/* A name can occur in several sections: an application is often named after its user. */
static int error_line(const struct sim_data *d, const char *quoted)
{
	const char *section = d->section && d->anchor ? place_of(d->source, d->section) : NULL;

	if (!section || !strstr(section, d->anchor))
		return sim_data_line(d->source, d->anchor, quoted);
	return sim_data_line(d->source, NULL, d->section) - 1 +
	       sim_data_line(section, d->anchor, quoted);
}

__attribute__((format(printf, 4, 0))) static void report(struct sim_data *d, const char *quoted,
							 bool stops, const char *format, va_list ap)
{
	char text[800];

	vsnprintf(text, sizeof(text), format, ap);
	d->mistakes++;
	if (d->collect)
		d->collect(d, &(struct data_mistake){ text, quoted, stops, 0 });
	else
		sim_fail(d->err, SIM_USAGE, "%s:%d: %s", d->name, error_line(d, quoted), text);
}

__attribute__((noreturn)) static void leave(struct sim_data *d)
{
	lua_pushnil(d->L);
	lua_error(d->L);
	abort();
}

void data_stop(struct sim_data *d, const char *quoted, const char *format, ...)
{
	va_list ap;

	va_start(ap, format);
	report(d, quoted, true, format, ap);
	va_end(ap);
	leave(d);
}

void data_mistake(struct sim_data *d, const char *quoted, const char *format, ...)
{
	va_list ap;

	va_start(ap, format);
	report(d, quoted, false, format, ap);
	va_end(ap);
	if (!d->collect)
		leave(d);
}

/* ---- fields of the table on top of the stack ----------------------------------------- */

static void unknown_field(struct sim_data *d, const char *what, const char *name,
			  const char *const *keys)
{
	char valid[600] = "";
	struct sdl_text list = sdl_text_in(valid, sizeof(valid));
	struct sim_nearest near;
	bool listed;

	sim_nearest_begin(&near, name);
	for (const char *const *k = keys; *k; k++)
		sim_nearest_try(&near, *k);
	/* A collector points to its reference instead of a long list. */
	listed = near.tried <= FIELDS_LISTED || (!*near.best && !d->collect);
	for (const char *const *k = keys; *k && listed; k++)
		sdl_text_put(&list, "%s%s", k == keys ? "; valid fields are: " : ", ", *k);
	data_mistake(d, name, "%s has no field '%s'%s%s", what, name, valid,
		     sim_nearest_hint(&near));
}

/* A table may hold only these keys; keys are names, or positions up to `positions`. */
void data_only(struct sim_data *d, const char *what, const char *const *keys, int positions)
{
	const size_t before = d->mistakes;

	lua_pushnil(d->L);
	while (lua_next(d->L, -2)) {
		bool known = false;

		lua_pop(d->L, 1);
		if (lua_type(d->L, -1) == LUA_TSTRING) {
			const char *name = lua_tostring(d->L, -1);

			for (const char *const *k = keys; *k && !known; k++)
				known = **k == *name && !strcmp(*k, name);
			if (!known)
				unknown_field(d, what, name, keys);
		} else if (!lua_isinteger(d->L, -1) || lua_tointeger(d->L, -1) < 1 ||
			   (positions >= 0 && lua_tointeger(d->L, -1) > positions)) {
			const char *value;

			lua_pushvalue(d->L, -1);
			lua_rawget(d->L, -3);
			value = lua_isstring(d->L, -1) ? lua_tostring(d->L, -1) : NULL;
			data_mistake(
				d, value,
				"%s: %s%.100s%s has no field name; write it as NAME = VALUE, or "
				"check the braces around it",
				what, value ? "'" : "an entry", value ? value : "",
				value ? "'" : "");
			lua_pop(d->L, 1);
		}
		if (d->mistakes - before == UNKNOWN_MAX) {
			lua_pop(d->L, 1);
			return;
		}
	}
	if (positions < 0 && !*keys && d->mistakes == before)
		data_list_length(d, what);
}

/* A text or a whole number as text; NULL when absent. */
const char *data_text(struct sim_data *d, const char *what, const char *key)
{
	const char *text = NULL;

	data_check_text(d, key);
	lua_getfield(d->L, -1, key);
	if (lua_type(d->L, -1) == LUA_TSTRING || lua_isinteger(d->L, -1)) {
		text = sim_memory_text(d->memory, lua_tostring(d->L, -1));
		if (!db_text_fits(key, text)) {
			data_mistake(d, key, "%s: %s is longer than %s", what, key,
				     db_text_limit(key));
			text = NULL;
		}
	} else if (!lua_isnil(d->L, -1)) {
		data_mistake(d, key, "%s: %s has to be a text, not a %s", what, key,
			     luaL_typename(d->L, -1));
	}
	lua_pop(d->L, 1);
	return text;
}

int data_number(struct sim_data *d, const char *what, const char *key, int none, int min, int max)
{
	int value = none, whole;
	int type = lua_getfield(d->L, -1, key);
	lua_Integer n = lua_tointegerx(d->L, -1, &whole);

	if (type == LUA_TNUMBER && whole) {
		if (n < min || n > max)
			data_mistake(d, key, "%s: %s = %lld: allowed is %d to %d", what, key,
				     (long long)n, min, max);
		value = (int)n;
	} else if (!lua_isnil(d->L, -1)) {
		data_mistake(d, key, "%s: %s has to be a whole number, not a %s", what, key,
			     luaL_typename(d->L, -1));
	}
	lua_pop(d->L, 1);
	data_check_number(d, key);
	return value;
}

bool data_flag(struct sim_data *d, const char *what, const char *key, bool none)
{
	bool value = none;

	data_check_flag(d, key, none);
	lua_getfield(d->L, -1, key);
	if (lua_isboolean(d->L, -1))
		value = lua_toboolean(d->L, -1);
	else if (!lua_isnil(d->L, -1))
		data_mistake(d, key, "%s: %s has to be true or false, not a %s", what, key,
			     luaL_typename(d->L, -1));
	lua_pop(d->L, 1);
	return value;
}

/* The list of texts in the table on top. */
const char **data_texts_here(struct sim_data *d, const char *what, size_t *n)
{
	const char **list;
	size_t length;

	*n = 0;
	if (!lua_istable(d->L, -1)) {
		data_mistake(d, NULL, "%s has to be a list of names, not a %s", what,
			     luaL_typename(d->L, -1));
		return NULL;
	}
	data_only(d, what, (const char *const[]){ NULL }, -1);
	length = lua_rawlen(d->L, -1);
	list = sim_memory_alloc(d->memory, (length + 1) * sizeof(*list));
	for (size_t i = 0; i < length; i++) {
		if (lua_rawgeti(d->L, -1, (lua_Integer)i + 1) == LUA_TSTRING)
			list[(*n)++] = sim_memory_text(d->memory, lua_tostring(d->L, -1));
		else
			data_mistake(d, NULL, "%s: name %zu is a %s, not a text", what, i + 1,
				     luaL_typename(d->L, -1));
		lua_pop(d->L, 1);
	}
	return list;
}

const char **data_texts(struct sim_data *d, const char *what, const char *key, size_t *n)
{
	const char **list = NULL;
	char both[200];

	*n = 0;
	snprintf(both, sizeof(both), "%s: %s", what, key);
	lua_getfield(d->L, -1, key);
	if (!lua_isnil(d->L, -1))
		list = data_texts_here(d, both, n);
	lua_pop(d->L, 1);
	return list;
}

/* ---- named tables, in the order of their names --------------------------------------- */

static int by_name(const void *a, const void *b)
{
	return strcmp(*(const char *const *)a, *(const char *const *)b);
}

/* Pushes field `key` (a table, or nil: returns NULL) and gives its keys, sorted. */
const char **data_names(struct sim_data *d, const char *key, size_t *n)
{
	const char **names;
	size_t all = 0;

	*n = 0;
	lua_getfield(d->L, -1, key);
	if (!lua_isnil(d->L, -1) && !lua_istable(d->L, -1))
		data_mistake(d, key, "%s has to be a table, not a %s", key,
			     luaL_typename(d->L, -1));
	if (!lua_istable(d->L, -1))
		return NULL;
	for (lua_pushnil(d->L); lua_next(d->L, -2); lua_pop(d->L, 1))
		all++;
	names = sim_memory_alloc(d->memory, (all + 1) * sizeof(*names));
	for (lua_pushnil(d->L); lua_next(d->L, -2); lua_pop(d->L, 1))
		if (lua_type(d->L, -2) == LUA_TSTRING)
			names[(*n)++] = sim_memory_text(d->memory, lua_tostring(d->L, -2));
	if (*n < all)
		data_mistake(d, key, "%s: write { name = ... }", key);
	qsort(names, *n, sizeof(*names), by_name);
	return names;
}
