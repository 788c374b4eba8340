/* The text of a scenario, as editors save it and as people paste it. */
#include <errno.h>
#include <lauxlib.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>

#include "common/base/checked.h"
#include "sim/base/blank.h"
#include "sim/base/input.h"
#include "sim/script/engine.h"
#include "sim/script/transcript.h"

#define SCENARIO_MAX (1u << 20)

/* Lua counts CRLF and CR as one line break each, and so must error messages. */
static size_t unify_line_ends(char *text, size_t n)
{
	size_t to = 0;

	for (size_t i = 0; i < n; i++)
		if (text[i] != '\r' || text[i + 1] != '\n')
			text[to++] = text[i] == '\r' ? '\n' : text[i];
	text[to] = '\0';
	return to;
}

char *source_text(const char *path, size_t *n, struct sim_error *err)
{
	struct stat st;
	char *text;

	if (stat(path, &st) == 0 && !S_ISREG(st.st_mode) && !S_ISDIR(st.st_mode)) {
		sim_fail(err, SIM_USAGE,
			 "%s: a scenario is read more than once, so it cannot come from a pipe or "
			 "device; save it to a file",
			 path);
		return NULL;
	}
	text = sim_input_file(path, SCENARIO_MAX, n);
	if (!text) {
		sim_fail(err, SIM_USAGE, "%s: %s", path,
			 errno == EFBIG ? "it is larger than 1 MiB" : strerror(errno));
		return NULL;
	}
	if (!transcript_is(text)) {
		*n = unify_line_ends(text, *n);
		*n = sim_blank_normalize(text, *n, SIM_SYNTAX_LUA);
	}
	return text;
}

struct engine_line *source_lines(const char *text, size_t n, int *lines_n)
{
	*lines_n = 1;
	for (size_t i = 0; i < n; i++)
		*lines_n += text[i] == '\n';
	return checked_calloc((size_t)*lines_n + 1, sizeof(struct engine_line));
}

struct engine_line *engine_line_at(const struct engine *e, int line)
{
	return &e->lines[line > 0 && line <= e->lines_n ? line : 0];
}

const char *engine_plain_text(lua_State *L, int i)
{
	size_t n = 0;
	const char *text = lua_type(L, i) == LUA_TSTRING ? lua_tolstring(L, i, &n) : NULL;
	char *copy;

	if (!text)
		return "";
	i = lua_absindex(L, i);
	copy = lua_newuserdatauv(L, n + 1, 0);
	memcpy(copy, text, n + 1);
	sim_blank_normalize(copy, n, SIM_SYNTAX_PLAIN);
	sim_blank_trim(copy);
	lua_pushstring(L, copy);
	lua_replace(L, i);
	lua_pop(L, 1);
	return lua_tostring(L, i);
}

const char *engine_keep_text(lua_State *L, int i)
{
	const int top = lua_gettop(L);
	const char *kept;

	i = lua_absindex(L, i);
	luaL_checkstack(L, 5, NULL);
	luaL_getsubtable(L, LUA_REGISTRYINDEX, "kept texts");
	lua_pushvalue(L, i);
	luaL_checkstring(L, -1);
	lua_pushvalue(L, -1);
	/* Two long strings can be equal without sharing their memory, so the first one is used. */
	if (lua_rawget(L, top + 1) == LUA_TNIL) {
		lua_copy(L, -2, -1);
		lua_pushvalue(L, -1);
		lua_pushvalue(L, -1);
		lua_rawset(L, top + 1);
	}
	kept = lua_tostring(L, -1);
	lua_settop(L, top);
	return kept;
}

const char *engine_push_number(lua_State *L, int i)
{
	int whole;
	lua_Integer n = lua_tointegerx(L, i, &whole);

	return whole ? lua_pushfstring(L, "%I", n) : lua_pushfstring(L, "%f", lua_tonumber(L, i));
}
