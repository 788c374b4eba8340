/* The checks that are made while a data file runs. */
#include "sim/base/data_finding.h"

#include <lauxlib.h>
#include <stdlib.h>
#include <string.h>

#include "common/base/checked.h"

#define DEPTH_MAX	50
#define COMPARISONS_MAX 5000000 /* tables can share parts, so their size does not bound the work */

/* Pushes the entry of a registry table for a name. */
static int get_entry(lua_State *L, const char *table, const struct sim_lua_token *name)
{
	lua_getfield(L, LUA_REGISTRYINDEX, table);
	lua_pushlstring(L, name->at, name->n);
	lua_rawget(L, -2);
	lua_remove(L, -2);
	return lua_type(L, -1);
}

static void set_entry(lua_State *L, const char *table, const struct sim_lua_token *name, int value)
{
	lua_getfield(L, LUA_REGISTRYINDEX, table);
	lua_pushlstring(L, name->at, name->n);
	lua_pushinteger(L, value);
	lua_rawset(L, -3);
	lua_pop(L, 1);
}

static int on_undefined_global(lua_State *L)
{
	struct sim_lua_token name = { 0 };
	lua_Debug caller;

	if (lua_type(L, 2) != LUA_TSTRING)
		return 0;
	name.at = lua_tolstring(L, 2, &name.n);
	if (lua_getglobal(L, name.at) != LUA_TNIL) /* the library, if it is open */
		return 1;
	if (get_entry(L, VARIABLES, &name) == LUA_TNIL &&
	    get_entry(L, UNDEFINED, &name) == LUA_TNIL && lua_getstack(L, 1, &caller) &&
	    lua_getinfo(L, "l", &caller))
		set_entry(L, UNDEFINED, &name, caller.currentline);
	return 0;
}

static void check_name(struct data_check *c, lua_State *L, int item)
{
	const struct sim_lua_token *name = &c->scan.items[item].value;

	if (get_entry(L, UNDEFINED, name) == LUA_TNIL)
		return;
	set_entry(L, UNDEFINED, name, 0);
	if (c->scan.items[item].key.n && data_is_word(name, TRUE_WORDS " " FALSE_WORDS))
		data_find(c, item, data_is_word(name, TRUE_WORDS) ? ERROR : WARNING,
			  "%.*s is not defined, so the field is ignored; write %s", SPAN(*name),
			  data_is_word(name, TRUE_WORDS) ? "true" : "false");
	else
		data_find(c, item, data_is_word(name, NIL_WORDS) ? WARNING : ERROR,
			  "%.*s is not defined, so it is ignored; put a name in quotes: \"%.*s\"",
			  SPAN(*name), SPAN(*name));
}

static size_t count_entries(lua_State *L, int table)
{
	size_t n = 0;

	for (lua_pushnil(L); lua_next(L, table); lua_pop(L, 1))
		n++;
	return n;
}

/* Compares and pops the two values on top. An integer equals the string of its digits. */
static bool pop_equal(struct data_check *c, lua_State *L, int depth)
{
	const int a = lua_gettop(L) - 1, b = a + 1;
	bool equal = lua_rawequal(L, a, b);

	if (!equal && lua_isstring(L, a) && lua_isstring(L, b)) {
		equal = !strcmp(lua_tostring(L, a), lua_tostring(L, b));
	} else if (!equal && lua_istable(L, a) && lua_istable(L, b) && depth < DEPTH_MAX &&
		   lua_checkstack(L, 6)) {
		equal = count_entries(L, a) == count_entries(L, b);
		for (lua_pushnil(L); equal && lua_next(L, a);) {
			lua_pushvalue(L, -2);
			lua_rawget(L, b);
			equal = c->comparisons++ < COMPARISONS_MAX && pop_equal(c, L, depth + 1);
		}
	}
	lua_settop(L, a - 1);
	return equal;
}

/* The stack of build(). */
enum { FIRST = 1, SLOTS, RESULT, SEEN, NOTED, KEY, VALUE };

static void check_repetition(struct data_check *c, lua_State *L, int item)
{
	int earlier;
	bool same;

	lua_pushvalue(L, KEY);
	lua_rawget(L, SEEN);
	earlier = (int)lua_tointeger(L, -1);
	lua_pushvalue(L, KEY);
	if (lua_rawget(L, RESULT) == LUA_TNIL && !earlier)
		return;
	same = lua_isnil(L, -1); /* nothing is lost */
	lua_pushvalue(L, VALUE);
	same = pop_equal(c, L, 0) || same;
	/* Not an error: a generated file may override a field in this way. */
	if (data_find(c, item, WARNING, "'%.100s' is given twice%s", luaL_tolstring(L, KEY, NULL),
		      same	? "; remove one of them"
		      : earlier ? ", and only the last value is used; merge the two, or rename or "
				  "remove one"
				: ", and only one value is used; remove one of them"))
		c->findings[item].earlier = earlier;
}

static void set_key(lua_State *L, int table)
{
	lua_pushvalue(L, KEY);
	lua_insert(L, -2);
	lua_rawset(L, table);
}

/* A field that is only a name of the library, as in `pool = table`, lacks its quotes. */
static void hide_library(lua_State *L, const struct data_item *f)
{
	if (lua_getglobal(L, lua_pushlstring(L, f->value.at, f->value.n)) != LUA_TNIL &&
	    lua_rawequal(L, -1, VALUE)) {
		set_entry(L, UNDEFINED, &f->value, 0);
		lua_pushnil(L);
		lua_copy(L, -1, VALUE);
		if (f->position)
			lua_rawseti(L, RESULT, f->position);
	}
	lua_settop(L, VALUE);
}

static void build_field(struct data_check *c, lua_State *L, int item)
{
	const struct data_item *f = &c->scan.items[item];

	if (f->bracket)
		lua_rawgeti(L, SLOTS, DATA_KEY_SLOT(item));
	else
		lua_pushlstring(L, f->key.at, f->key.n);
	lua_rawgeti(L, SLOTS, f->position ? f->position : DATA_VALUE_SLOT(item));
	if (f->form == DATA_NAME && lua_type(L, VALUE) >= LUA_TTABLE)
		hide_library(L, f);
	if (f->form == DATA_NAME && lua_isnil(L, VALUE))
		check_name(c, L, item);
	if (f->position)
		return;
	if (lua_isnil(L, KEY) || !lua_rawequal(L, KEY, KEY)) {
		data_find(c, item, ERROR,
			  "the key in brackets is not defined; put a name in quotes: [\"name\"]");
		return;
	}
	check_repetition(c, L, item);
	lua_pushvalue(L, VALUE);
	set_key(L, RESULT);
	lua_pushinteger(L, item + 1);
	set_key(L, SEEN);
}

/* BUILD of data_scan.h: returns the table that the original constructor makes. */
static int build(lua_State *L)
{
	struct data_check *c = lua_touserdata(L, lua_upvalueindex(1));
	const lua_Integer first = luaL_checkinteger(L, FIRST);

	luaL_argcheck(L, first >= 0 && first < c->scan.items_n && c->scan.items[first].is_field,
		      FIRST, "not a field");
	luaL_checktype(L, SLOTS, LUA_TTABLE);
	lua_settop(L, SLOTS);
	lua_createtable(L, (int)(lua_rawlen(L, SLOTS) & INT_MAX), 0);
	for (lua_pushnil(L); lua_next(L, SLOTS);)
		if (lua_tointeger(L, -2) > 0)
			lua_rawseti(L, RESULT, lua_tointeger(L, -2));
		else
			lua_pop(L, 1);
	lua_newtable(L);
	lua_getfield(L, LUA_REGISTRYINDEX, NOTES);
	for (int i = (int)first; i >= 0; i = c->scan.items[i].next) {
		build_field(c, L, i);
		lua_settop(L, NOTED);
	}
	lua_pushvalue(L, RESULT);
	lua_pushvalue(L, SEEN);
	lua_rawset(L, NOTED);
	lua_settop(L, RESULT);
	return 1;
}

static void check_token(struct data_check *c, int item)
{
	const struct data_item *t = &c->scan.items[item];

	if (t->form == DATA_VARIABLE)
		set_entry(c->d->L, VARIABLES, &t->value, 1);
	else if (t->form == DATA_ZEROS || t->form == DATA_JOINED)
		data_find(c, item, t->form == DATA_JOINED ? ERROR : WARNING,
			  "%.*s loses its leading zeros; put it in quotes to keep them",
			  SPAN(t->value));
	else if (t->form == DATA_RUN_ON)
		data_find(c, item, ERROR,
			  "%.*s is one string, because curly quotes do not end a string; "
			  "replace them with straight quotes (\")",
			  SPAN(t->value));
	else if (t->form == DATA_CURLY)
		data_find(c, item, WARNING,
			  "the curly quotes in %.*s are part of the string; remove them "
			  "unless that is intended",
			  SPAN(t->value));
}

struct data_check *data_check_begin(struct sim_data *d, const char *code, const char **rewritten)
{
	static const char *const tables[] = { NOTES, VARIABLES, UNDEFINED };
	struct data_check *c = checked_calloc(1, sizeof(*c));
	lua_State *L = d->L;

	*c = (struct data_check){ .d = d, .code = code };
	*(struct data_check **)lua_getextraspace(L) = c;
	data_scan(&c->scan, code);
	if (c->scan.too_large) {
		sim_fail(d->err, SIM_USAGE,
			 "%s:1: the file exceeds the limit of %d written fields; make it smaller",
			 d->name, DATA_SCAN_MAX);
		free(c);
		return NULL;
	}
	d->used += (size_t)c->scan.items_n * (sizeof(*c->scan.items) + sizeof(*c->findings));
	c->findings = checked_calloc((size_t)c->scan.items_n + 1, sizeof(*c->findings));
	for (size_t i = 0; i < sizeof(tables) / sizeof(tables[0]); i++) {
		lua_newtable(L);
		lua_setfield(L, LUA_REGISTRYINDEX, tables[i]);
	}
	lua_pushlightuserdata(L, c);
	lua_setfield(L, LUA_REGISTRYINDEX, CHECK);
	for (int i = 0; i < c->scan.items_n; i++)
		check_token(c, i);
	lua_newtable(L);
	lua_newtable(L);
	lua_pushcfunction(L, on_undefined_global);
	lua_setfield(L, -2, "__index");
	lua_setmetatable(L, -2);
	lua_pushlightuserdata(L, c);
	lua_pushcclosure(L, build, 1);
	*rewritten = c->scan.code;
	return c;
}
