#include "sim/script/result.h"

#include <lauxlib.h>
#include <string.h>

#include "sim/script/engine.h"

static void push(lua_State *L, json_t *value)
{
	const char *key;
	json_t *member;

	luaL_checkstack(L, 2, NULL);
	if (json_is_object(value) || json_is_array(value))
		lua_newtable(L);
	else if (json_is_integer(value))
		lua_pushinteger(L, json_integer_value(value));
	else if (json_is_real(value))
		lua_pushnumber(L, json_real_value(value));
	else if (json_is_boolean(value))
		lua_pushboolean(L, json_is_true(value));
	else
		lua_pushstring(L, json_string_value(value));
	for (size_t i = 0; i < json_array_size(value); i++) {
		push(L, json_array_get(value, i));
		lua_rawseti(L, -2, (lua_Integer)i + 1);
	}
	json_object_foreach(value, key, member)
	{
		push(L, member);
		lua_setfield(L, -2, key);
	}
}

static int push_argument(lua_State *L)
{
	push(L, lua_touserdata(L, 1));
	return 1;
}

/* The value is also freed if Lua runs out of memory. */
void result_push(lua_State *L, json_t *value)
{
	int status;

	lua_pushcfunction(L, push_argument);
	lua_pushlightuserdata(L, value);
	status = lua_pcall(L, 1, 1, 0);
	json_decref(value);
	if (status != LUA_OK)
		lua_error(L);
}

/* Of the type in the first n characters. A list gets one element. */
static json_t *guess(const char *type, size_t n)
{
	static const struct {
		const char *class, *name, *type;
	} fields[] = {
#define ALIAS(...)
#define FUNCTION(...)
#define METHOD(...)
#define OPTION(...)
#define FIELD(class, name, type) { "$" class, name, type },
#include "sim/script/language.def"
	};
	json_t *object;

	n -= type[n - 1] == '?';
	if (type[n - 1] == ']')
		return json_pack("[o]", guess(type, n - 2));
	if (!strncmp(type, "integer", n) || !strncmp(type, "number", n))
		return json_integer(0);
	if (*type != '$')
		return !strncmp(type, "boolean", n) ? json_false() : json_string(SIM_VALUE_ANY);
	object = json_object();
	for (size_t i = 0; i < sizeof(fields) / sizeof(fields[0]); i++)
		if (strlen(fields[i].class) == n && !strncmp(fields[i].class, type, n))
			json_object_set_new(object, fields[i].name,
					    guess(fields[i].type, strlen(fields[i].type)));
	return object;
}

void result_push_guess(lua_State *L, const char *type)
{
	engine_of(L)->guessed = engine_of(L)->queried = true;
	result_push(L, guess(type, strlen(type)));
}
