/* Records findings, and adjusts them to how a reader uses a field. Applications call this: no I/O. */
#include "sim/base/data_finding.h"

#include <ctype.h>
#include <lauxlib.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "common/base/checked.h"

int data_shown_length(const struct sim_lua_token *t)
{
	size_t n = 0;

	while (n < t->n && !strchr("\r\n", t->at[n]) &&
	       (n < 60 || (n < 63 && (t->at[n] & 0xc0) == 0x80)))
		n++;
	return (int)n;
}

bool data_find(struct data_check *c, int item, enum level level, const char *format, ...)
{
	struct finding *f = &c->findings[item];
	char text[500];
	va_list ap;

	if (level <= f->level)
		return false;
	free(f->text);
	va_start(ap, format);
	vsnprintf(text, sizeof(text), format, ap);
	va_end(ap);
	*f = (struct finding){ .level = level, .text = checked_strdup(text) };
	c->d->used += strlen(text);
	return true;
}

bool data_is_word(const struct sim_lua_token *name, const char *words)
{
	char lower[16] = "";

	for (size_t i = 0; i < name->n && i < sizeof(lower) - 1; i++)
		lower[i] = (char)tolower((unsigned char)name->at[i]);
	return sim_lua_token_in(&(struct sim_lua_token){ .at = lower, .n = strlen(lower) }, words);
}

struct note {
	struct data_check *c;
	int index;
	const struct data_item *item;
	struct finding *finding;
};

static struct data_check *check_of(const struct sim_data *d)
{
	return *(struct data_check **)lua_getextraspace(d->L);
}

/* Whether the field of the table on top was written as a name (or else as an unusual number). */
static bool get_note(struct data_check *c, const char *key, bool name, struct note *note)
{
	lua_State *L = c->d->L;

	if (!c->scan.has_notes)
		return false;
	*note = (struct note){ .c = c, .index = -1 };
	lua_getfield(L, LUA_REGISTRYINDEX, NOTES);
	lua_pushvalue(L, -2);
	if (lua_rawget(L, -2) == LUA_TTABLE) {
		lua_getfield(L, -1, key);
		note->index = (int)lua_tointeger(L, -1) - 1;
		lua_pop(L, 1);
	}
	lua_pop(L, 2);
	if (note->index < 0)
		return false;
	note->item = &note->c->scan.items[note->index];
	note->finding = &note->c->findings[note->index];
	if (note->finding->earlier)
		return false;
	return name ? note->item->form == DATA_NAME && note->finding->level
		    : note->item->form == DATA_ZEROS || note->item->form == DATA_NUMERAL;
}

void data_check_text(struct sim_data *d, const char *key)
{
	struct sim_lua_token v;
	struct note n;
	const char *read;
	bool certain;

	if (!get_note(check_of(d), key, false, &n))
		return;
	v = n.item->value;
	lua_getfield(d->L, -1, key);
	certain = n.item->form == DATA_ZEROS || !lua_isinteger(d->L, -1) ||
		  (memchr(v.at, '-', v.n) && !memchr(v.at, ' ', v.n));
	read = lua_type(d->L, -1) == LUA_TNUMBER ? lua_tostring(d->L, -1) : NULL;
	if (read && (strchr(read, '.') || strlen(read) != v.n || memcmp(read, v.at, v.n) != 0))
		data_find(n.c, n.index, certain ? ERROR : WARNING,
			  "%s = %.*s is read as the number %s; put it in quotes: %s = \"%.*s\"",
			  key, SPAN(v), read, key, SPAN(v));
	lua_pop(d->L, 1);
}

void data_check_number(struct sim_data *d, const char *key)
{
	struct note n;

	if (get_note(check_of(d), key, false, &n) && n.finding->level == WARNING)
		n.finding->level = SILENT;
}

void data_check_flag(struct sim_data *d, const char *key, bool none)
{
	struct note n;

	if (get_note(check_of(d), key, true, &n) &&
	    data_is_word(&n.item->value, TRUE_WORDS " " FALSE_WORDS))
		n.finding->level =
			data_is_word(&n.item->value, TRUE_WORDS) == none ? WARNING : ERROR;
}

bool data_is_unquoted(struct sim_data *d, const char *key)
{
	struct note n;

	return get_note(check_of(d), key, true, &n);
}

void data_check_default(struct sim_data *d, const char *key)
{
	struct note n;

	if (get_note(check_of(d), key, true, &n))
		n.finding->level = DOUBT;
}

const char *data_take_spelling(lua_State *L, const char *key, size_t *n)
{
	struct data_check *c;
	struct note note;

	/* The state can also be that of a scenario. */
	lua_getfield(L, LUA_REGISTRYINDEX, CHECK);
	c = lua_touserdata(L, -1);
	lua_pop(L, 1);
	if (!c || !get_note(c, key, false, &note) ||
	    strspn(note.item->value.at, "0123456789-") < note.item->value.n)
		return NULL;
	note.finding->level = SILENT;
	*n = note.item->value.n;
	return note.item->value.at;
}

size_t data_list_length(struct sim_data *d, const char *what)
{
	const char *field = strrchr(what, ' ') ? strrchr(what, ' ') + 1 : what;
	struct data_check *c = check_of(d);
	lua_State *L = d->L;
	const size_t n = lua_istable(L, -1) ? lua_rawlen(L, -1) : 0;

	if (!lua_istable(L, -1))
		return 0;
	for (lua_pushnil(L); lua_next(L, -2); lua_pop(L, 1)) {
		const char *key = lua_type(L, -2) == LUA_TSTRING ? lua_tostring(L, -2) : NULL;

		if (lua_isinteger(L, -2) && (size_t)lua_tointeger(L, -2) - 1 < n)
			continue;
		if (!key) {
			data_mistake(d, field,
				     "%s: entry %s would be ignored; number the entries from 1, "
				     "without a gap or nil",
				     what, luaL_tolstring(L, -2, NULL));
			lua_pop(L, 3);
			break;
		}
		if (lua_istable(L, -1))
			data_mistake(
				d, key,
				"%s is a list, so '%s = ...' would be ignored; write { \"%s\", "
				"... } as an entry",
				what, key, key);
		/* It can be a helper of the file itself, such as a counter. */
		if (c->ignored_line || lua_istable(L, -1))
			continue;
		c->ignored_line = sim_data_line(d->source, what, key);
		snprintf(c->ignored, sizeof(c->ignored),
			 "%s is a list, so '%s = ...' is ignored; move it into an entry or remove "
			 "it",
			 what, key);
	}
	return n;
}
