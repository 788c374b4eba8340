/* Runs a text that is data. Everything happens inside protected calls: an error leaves through lua_error
 * with the sentence already in *err. */
#include <errno.h>
#include <lauxlib.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>

#include "sim/base/blank.h"
#include "sim/base/data.h"
#include "sim/base/data_check.h"
#include "sim/base/data_size.h"
#include "sim/base/input.h"
#include "sim/base/lua_library.h"
#include "sim/base/lua_token.h"

#define INSTRUCTIONS_MAX  20000000
#define MEMORY_MAX	  (384u << 20)
#define LARGE_FILE	  (1u << 20)
#define INSTRUCTIONS_HOOK 500
#define ALLOCATED_MAX	  (2ull << 30)
#define BLOCK_OVERHEAD	  16 /* of malloc */
#define CPU_MAX_S	  8 /* for instructions that are slow, such as comparisons of long strings */

#define CHUNK "data" /* what Lua calls the file in its errors, which have no room for a path */

static void too_long(lua_State *L, lua_Debug *ar)
{
	lua_getinfo(L, "Sl", ar);
	lua_pushfstring(L, "%s:%d: such a file is data; this one runs for too long", ar->short_src,
			ar->currentline);
	lua_error(L);
}

static int64_t cpu_s(void)
{
	struct timespec now = { 0 };

	clock_gettime(CLOCK_THREAD_CPUTIME_ID, &now);
	return now.tv_sec;
}

static void count(lua_State *L, lua_Debug *ar)
{
	struct sim_data *d;

	lua_getallocf(L, (void **)&d);
	d->instructions += INSTRUCTIONS_HOOK;
	if (d->instructions >= INSTRUCTIONS_MAX || cpu_s() - d->began_s > CPU_MAX_S)
		too_long(L, ar);
}

static void *allocate(void *arg, void *ptr, size_t old, size_t size)
{
	struct sim_data *d = arg;
	const size_t cost = size + BLOCK_OVERHEAD;
	void *p;

	old = ptr ? old + BLOCK_OVERHEAD : 0;
	if (size == 0) {
		d->used -= old;
		free(ptr);
		return NULL;
	}
	d->allocated += size;
	if (cost > old && (d->used + (cost - old) > MEMORY_MAX || d->allocated > ALLOCATED_MAX))
		return NULL;
	p = realloc(ptr, size);
	if (p)
		d->used = d->used - old + cost;
	return p;
}

/* The library has as many steps as the file has instructions. */
static void charge(lua_State *L, double steps)
{
	struct sim_data *d;
	lua_Debug caller;

	lua_getallocf(L, (void **)&d);
	d->steps += steps;
	if (d->steps > INSTRUCTIONS_MAX && lua_getstack(L, 1, &caller))
		too_long(L, &caller);
}

/* Removes all but these names from a library (NULL: the globals), and meters its functions. */
static void keep_only(lua_State *L, const char *library, const char *names)
{
	lua_getglobal(L, library ? library : LUA_GNAME);
	for (lua_pushnil(L); lua_next(L, -2); lua_pop(L, 1)) {
		const char *name = lua_tostring(L, -2);
		const struct sim_lua_token word = sim_lua_token(name);

		if (!sim_lua_token_in(&word, names)) {
			lua_pushnil(L);
			lua_setfield(L, -4, name);
		} else if (lua_iscfunction(L, -1) && lua_getupvalue(L, -1, 1)) {
			lua_pop(L, 1); /* it has a wrapper */
		} else if (lua_iscfunction(L, -1)) {
			sim_lua_wrap(L, library, name, sim_lua_metered);
		}
	}
	lua_pop(L, 1);
}

/* Omits what depends on the platform, such as string.pack and the last digits of math.sin. */
static void open_library(lua_State *L)
{
	static const struct sim_lua_meter meter = { charge, true };

	sim_lua_open(L, &meter);
	keep_only(L, "string",
		  "byte char find format gmatch gsub len lower match rep reverse sub upper");
	keep_only(L, "table", "concat insert move pack remove sort unpack");
	keep_only(L, "math",
		  "abs ceil deg floor fmod huge max maxinteger min mininteger modf pi rad sqrt "
		  "tointeger type ult");
	keep_only(L, NULL, "ipairs math pairs select string table tonumber tostring type");
}

struct reading {
	struct sim_data *d;
	void (*read)(struct sim_data *d, void *arg);
	void *arg;
};

static int read_table(lua_State *L)
{
	struct reading *r = lua_touserdata(L, 1);

	lua_settop(L, 2);
	if (!lua_istable(L, 2))
		data_stop(r->d, NULL, "the file has to return a table, not a %s",
			  luaL_typename(L, 2));
	data_check_size(r->d);
	r->read(r->d, r->arg);
	return 0;
}

static int failed(const struct sim_data *d)
{
	const char *text = lua_isstring(d->L, -1) ? lua_tostring(d->L, -1) : "the file fails";
	bool placed = !strncmp(text, CHUNK ":", strlen(CHUNK ":"));

	if (!strcmp(text, "not enough memory"))
		return sim_fail(
			d->err, SIM_USAGE,
			"%s:1: not enough memory: the limit is %u MiB at once and %llu GiB in "
			"total; make its tables and strings smaller",
			d->name, MEMORY_MAX >> 20, ALLOCATED_MAX >> 30);
	return sim_fail(d->err, SIM_USAGE, "%s%s%s", d->name,
			placed ? "" : ":1: ", placed ? text + strlen(CHUNK) : text);
}

static bool compile(const struct sim_data *d, const char *code)
{
	const size_t size = strlen(code);
	int status;

	/* The compiler makes little garbage, and so does a large file, which is plain data. At the limit on
 * memory, Lua collects it anyway. */
	lua_gc(d->L, LUA_GCSTOP);
	status = luaL_loadbufferx(d->L, code, size, "=" CHUNK, "t");
	if (size < LARGE_FILE)
		lua_gc(d->L, LUA_GCRESTART);
	return status == LUA_OK;
}

/* The stack holds the compiled code and what data_check_begin has pushed. */
static int run(struct reading *r, const char *code, const char *rewritten)
{
	struct sim_data *d = r->d;

	if (rewritten && !compile(d, rewritten))
		return failed(d);
	if (rewritten)
		lua_replace(d->L, 1);
	else
		lua_pop(d->L, 1);
	lua_pushvalue(d->L, 2);
	lua_setupvalue(d->L, 1, 1);
	lua_remove(d->L, 2);
	d->began_s = cpu_s();
	lua_sethook(d->L, count, LUA_MASKCOUNT, INSTRUCTIONS_HOOK);
	if (lua_pcall(d->L, rewritten != NULL, LUA_MULTRET, 0) != LUA_OK) {
		failed(d);
		data_explain(d, code, true);
		return -1;
	}
	if (lua_gettop(d->L) > 1 && lua_istable(d->L, 1))
		return data_ends_early(d, code);
	if (!lua_gettop(d->L))
		return sim_fail(d->err, SIM_USAGE,
				"%s:1: the file has to return a table, but 'return' is missing; "
				"write 'return { ... }', or end the file with 'return NAME'",
				d->name);
	lua_settop(d->L, 1);
	lua_pushcfunction(d->L, read_table);
	lua_insert(d->L, -2);
	lua_pushlightuserdata(d->L, r);
	lua_insert(d->L, -2);
	d->err->text[0] = '\0';
	if (lua_pcall(d->L, 2, 0, 0) == LUA_OK)
		return d->mistakes ? -1 : 0;
	if (!d->err->text[0])
		sim_fail(d->err, SIM_USAGE, "%s: %s", d->name,
			 lua_isstring(d->L, -1) ? lua_tostring(d->L, -1) : "cannot be read");
	return -1;
}

int sim_data_read(struct sim_data *d, void (*read)(struct sim_data *d, void *arg), void *arg)
{
	struct reading reading = { d, read, arg };
	char *code = sim_blank_normalized(d->text, SIM_SYNTAX_LUA);
	int result;

	d->mistakes = 0;
	if (!d->source)
		d->source = d->text;
	d->L = lua_newstate(allocate, d);
	if (!d->L)
		abort();
	if (d->library)
		open_library(d->L);
	if (compile(d, code)) {
		const char *rewritten;
		struct data_check *check = data_check_begin(d, code, &rewritten);

		result = check ? data_check_end(&check, run(&reading, code, rewritten)) : -1;
	} else {
		result = failed(d);
		data_explain(d, code, false);
	}
	free(code);
	lua_close(d->L);
	d->L = NULL;
	return result;
}

char *sim_data_file(const char *path, const char *what, struct sim_error *err)
{
	size_t n;
	char *text = sim_input_file(path, SIM_DATA_BYTES_MAX, &n);

	if (!text)
		sim_fail(err, SIM_USAGE, "%s: the %s cannot be read: %s", path, what,
			 errno == EFBIG ? "it is larger than 16 MiB" : strerror(errno));
	if (text && strlen(text) != n) {
		sim_fail(err, SIM_USAGE, "%s: the %s has a zero byte; save it as UTF-8 text", path,
			 what);
		free(text);
		return NULL;
	}
	return text;
}
