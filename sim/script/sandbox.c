/* What a scenario may use of Lua: the same results in every run, on every machine, and an end.
 *
 * pairs and next go by sorted keys, table.sort is stable, math.random is the scenario's own stream,
 * nothing prints an address, there is no bytecode, no finaliser and no weak table. Instructions,
 * memory and what C does for them are bounded, and no pcall swallows the end: what one call may do is
 * refused by its size, what many do is charged as if it were instructions. */
#include "sim/script/warnings/account.h"
#include "sim/script/files.h"
#include "sim/script/matcher.h"
#include "sim/script/sandbox.h"

#include <lauxlib.h>
#include <lualib.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define INSTRUCTIONS_MAX  50000000u
#define INSTRUCTIONS_HOOK 100
#define MEMORY_MAX	  (256u << 20)
#define ERROR_STEPS	  200	       /* what an error costs that pcall catches */
#define ALLOCATED_MAX	  (4ull << 30) /* bytes in all, given back or not */

#define COROUTINES "coroutines" /* in the registry: the set of those that the scenario has made */

/* ---- limits -------------------------------------------------------------------------- */

void (*sandbox_allocating)(int bytes);

static void *allocate(void *arg, void *ptr, size_t old, size_t size)
{
	struct engine *e = arg;
	void *p;

	old = ptr ? old : 0;
	if (size == 0) {
		e->memory -= old;
		free(ptr);
		return NULL;
	}
	e->allocated += size;
	if (e->allocated > ALLOCATED_MAX && !e->fatal) {
		sim_fail(&e->err, SIM_USAGE,
			 "%s:1: not enough memory: a scenario may allocate %llu GiB in total",
			 e->path, ALLOCATED_MAX >> 30);
		e->fatal = true;
	}
	if (size > old && (e->memory + (size - old) > MEMORY_MAX || e->allocated > ALLOCATED_MAX))
		return NULL;
	if (sandbox_allocating && size > old + 65536)
		sandbox_allocating((int)(size - old));
	p = realloc(ptr, size);
	if (p)
		e->memory = e->memory - old + size;
	return p;
}

/* Work that C did for the scenario. */
void sandbox_charge(lua_State *L, double steps)
{
	struct engine *e = engine_of(L);

	e->instructions += (uint64_t)steps;
	engine_interrupted(L);
	if (e->instructions > INSTRUCTIONS_MAX)
		engine_raise(L, SIM_USAGE, "possible infinite loop: more than %u instructions",
			     INSTRUCTIONS_MAX);
}

void sandbox_rethrow(lua_State *L)
{
	if (engine_of(L)->fatal) {
		lua_pushnil(L);
		lua_error(L);
	}
}

static void count(lua_State *L, lua_Debug *ar)
{
	struct engine *e = engine_of(L);
	const bool halted = e->halted;

	(void)ar;
	e->halted = true; /* it stays set if an error leaves the hook */
	sandbox_rethrow(L);
	sandbox_charge(L, INSTRUCTIONS_HOOK);
	e->halted = halted;
}

/* Lua counts from zero in each thread, so the instructions after its last hook are paid in advance. */
lua_State *sandbox_thread(lua_State *L)
{
	sandbox_charge(L, INSTRUCTIONS_HOOK);
	return lua_newthread(L);
}

lua_State *sandbox_state(struct engine *e)
{
	lua_State *L = lua_newstate(allocate, e);

	if (!L)
		abort();
	*(struct engine **)lua_getextraspace(L) = e;
	lua_sethook(L, count, LUA_MASKCOUNT, INSTRUCTIONS_HOOK);
	return L;
}

/* A function has caught the error on top of the stack. It is passed on if it may not be caught. */
static void caught(lua_State *L, int status, enum account_catcher catcher)
{
	if (status == LUA_ERRMEM)
		engine_raise(L, SIM_USAGE, "not enough memory: a scenario may use %u MiB",
			     MEMORY_MAX >> 20);
	sandbox_charge(L, ERROR_STEPS);
	account_caught(L, catcher);
}

static bool is_error(int status)
{
	return status != LUA_OK && status != LUA_YIELD;
}

static int pcall_done(lua_State *L, int status, lua_KContext ctx)
{
	(void)ctx;
	luaL_checkstack(L, 2, "too many results");
	sandbox_rethrow(L);
	if (is_error(status))
		caught(L, status, ACCOUNT_PCALL);
	lua_pushboolean(L, !is_error(status));
	lua_insert(L, 1);
	return lua_gettop(L);
}

/* What is called may wait. */
static int safe_pcall(lua_State *L)
{
	luaL_checkany(L, 1);
	return pcall_done(L, lua_pcallk(L, lua_gettop(L) - 1, LUA_MULTRET, 0, 0, pcall_done), 0);
}

static int safe_create(lua_State *L)
{
	lua_State *thread;

	luaL_checktype(L, 1, LUA_TFUNCTION);
	lua_settop(L, 1);
	lua_getfield(L, LUA_REGISTRYINDEX, COROUTINES);
	thread = sandbox_thread(L);
	lua_pushvalue(L, 1);
	lua_xmove(L, thread, 1);
	lua_pushvalue(L, -1);
	lua_pushboolean(L, true);
	lua_rawset(L, 2);
	return 1;
}

/* coroutine.running() also returns the engine's threads. Resuming one would end its wait without a
 * result, and free what the engine still points to. */
static lua_State *check_coroutine(lua_State *L)
{
	luaL_checktype(L, 1, LUA_TTHREAD);
	lua_getfield(L, LUA_REGISTRYINDEX, COROUTINES);
	lua_pushvalue(L, 1);
	if (lua_rawget(L, -2) == LUA_TNIL)
		engine_blame(
			L, "resume",
			"only a coroutine from coroutine.create can be resumed, not a handler, "
			"a condition or the scenario");
	lua_pop(L, 2);
	return lua_tothread(L, 1);
}

/* The original is the upvalue. */
static int safe_resume(lua_State *L)
{
	lua_State *thread = check_coroutine(L);
	const bool had_failed = is_error(lua_status(thread));

	lua_pushvalue(L, lua_upvalueindex(1));
	lua_pushvalue(L, 1);
	lua_rotate(L, 2, 2);
	lua_call(L, lua_gettop(L) - 2, LUA_MULTRET);
	luaL_checkstack(L, 2, "too many results");
	sandbox_rethrow(L);
	if (!had_failed && is_error(lua_status(thread)))
		caught(L, lua_status(thread), ACCOUNT_RESUME);
	return lua_gettop(L) - 1;
}

static void guard_coroutines(lua_State *L)
{
	lua_newtable(L);
	lua_newtable(L);
	lua_pushliteral(L, "k");
	lua_setfield(L, -2, "__mode");
	lua_setmetatable(L, -2);
	lua_setfield(L, LUA_REGISTRYINDEX, COROUTINES);
	sim_lua_wrap(L, "coroutine", "create", safe_create);
	sim_lua_wrap(L, "coroutine", "resume", safe_resume);
}

/* ---- the rest ------------------------------------------------------------------------ */

static bool left_to_chance(lua_State *L, int key)
{
	const char *name = lua_type(L, key) == LUA_TSTRING ? lua_tostring(L, key) : "";

	return !strcmp(name, "__gc") || !strcmp(name, "__mode");
}

static int refuse_key(lua_State *L)
{
	return luaL_error(
		L,
		"%s is not allowed in scenarios, because garbage collection is not deterministic",
		lua_tostring(L, 2));
}

/* rawset, and __newindex of metatables: they may not become weak later either. */
static int guarded_set(lua_State *L)
{
	luaL_checktype(L, 1, LUA_TTABLE);
	lua_settop(L, 3);
	if (left_to_chance(L, 2))
		return refuse_key(L);
	lua_rawset(L, 1);
	return 1;
}

/* Has the metatable at 2 guarded by one of its own; one that it has already gets the guard. */
static void guard(lua_State *L)
{
	if (!lua_getmetatable(L, 2)) {
		lua_newtable(L);
		lua_pushvalue(L, -1);
		lua_setmetatable(L, 2);
	}
	lua_pushliteral(L, "__newindex");
	if (lua_rawget(L, -2) == LUA_TNIL) {
		lua_pushliteral(L, "__newindex");
		lua_pushcfunction(L, guarded_set);
		lua_rawset(L, -4);
	}
	lua_pop(L, 2);
}

/* The table at 1 may be a metatable itself: its new one guards it as the old one did. */
static void keep_guard(lua_State *L)
{
	bool guarded = luaL_getmetafield(L, 1, "__newindex") != LUA_TNIL &&
		       lua_tocfunction(L, -1) == guarded_set;

	lua_settop(L, 2);
	lua_pushliteral(L, "__newindex");
	if (guarded && lua_rawget(L, 2) == LUA_TNIL) {
		lua_pushliteral(L, "__newindex");
		lua_pushcfunction(L, guarded_set);
		lua_rawset(L, 2);
	}
	lua_settop(L, 2);
}

static int safe_setmetatable(lua_State *L)
{
	luaL_checktype(L, 1, LUA_TTABLE);
	lua_settop(L, 2);
	if (lua_isnil(L, 2)) {
		lua_newtable(L);
		lua_replace(L, 2);
	}
	if (lua_istable(L, 2)) {
		for (lua_pushnil(L); lua_next(L, 2); lua_pop(L, 1))
			if (left_to_chance(L, lua_absindex(L, -2))) {
				lua_pop(L, 1);
				lua_replace(L, 2);
				return refuse_key(L);
			}
		guard(L);
		keep_guard(L);
	}
	lua_pushvalue(L, lua_upvalueindex(1));
	lua_insert(L, 1);
	lua_call(L, lua_gettop(L) - 1, 1);
	return 1;
}

static int random_number(lua_State *L)
{
	struct engine *e = engine_of(L);
	lua_Integer low = 1, high;

	if (lua_gettop(L) == 0) {
		lua_pushnumber(L, (lua_Number)(prng_u64(&e->random) >> 11) / 9007199254740992.0);
		return 1;
	}
	high = luaL_checkinteger(L, 1);
	if (lua_gettop(L) > 1) {
		low = high;
		high = luaL_checkinteger(L, 2);
	}
	luaL_argcheck(L, low <= high, 1, "interval is empty");
	lua_pushinteger(L, prng_between(&e->random, low, high));
	return 1;
}

/* What the scenario says itself is remembered: if nothing catches it, it is a verdict. */
__attribute__((noreturn)) static void say_error(lua_State *L, int level)
{
	struct engine *e = engine_of(L);

	lua_settop(L, 1);
	luaL_where(L, level);
	if (lua_isstring(L, 1))
		lua_pushvalue(L, 1);
	else
		lua_pushliteral(L, "error without a message");
	lua_concat(L, 2);
	snprintf(e->asserted, sizeof(e->asserted), "%s", lua_tostring(L, -1));
	e->asserted_line = engine_line(L);
	/* Whoever catches a table gets it as it is. */
	if (lua_isstring(L, 1) || lua_isnil(L, 1))
		lua_replace(L, 1);
	lua_settop(L, 1);
	lua_error(L);
	abort();
}

static int safe_error(lua_State *L)
{
	say_error(L, (int)luaL_optinteger(L, 2, 1));
}

static int safe_assert(lua_State *L)
{
	int line;
	/* The text of a helper is not surveyed, so any 0 may be a count of seen. */
	const bool zero = lua_type(L, 1) == LUA_TNUMBER && lua_tonumber(L, 1) == 0 &&
			  helper_running(L, &line);

	luaL_checkany(L, 1);
	engine_of(L)->run->asserts = true;
	account_called(L, "assert", NULL);
	/* A check knows no results. */
	if ((!account_asserted(L) && !zero && lua_toboolean(L, 1)) ||
	    engine_of(L)->mode == ENGINE_CHECK)
		return lua_gettop(L);
	lua_remove(L, 1);
	if (lua_gettop(L) == 0)
		lua_pushliteral(L, "assertion failed");
	say_error(L, 1);
}

/* There is nothing of that name. */
static int no_global(lua_State *L)
{
	static const char lua_own[] =
		"assert, error, getmetatable, ipairs, next, pairs, pcall, rawequal, rawget, "
		"rawlen, rawset, select, setmetatable, tonumber, tostring, type, warn, xpcall";
	const char *name = lua_type(L, 2) == LUA_TSTRING ? lua_tostring(L, 2) : "?";
	struct sim_nearest near, functions;

	if (!strcmp(name, "sleep"))
		engine_blame(L, name, "there is no 'sleep': use expect, settle or advance to wait");
	if (!strcmp(name, "print"))
		engine_blame(L, name, "there is no 'print': use say");
	if (!strcmp(name, "xpcall"))
		engine_blame(L, name, "there is no 'xpcall': use pcall");
	/* Suggest any global, but list only the functions that Rehome adds. */
	sim_nearest_begin(&near, name);
	sim_nearest_begin(&functions, "");
	lua_pushglobaltable(L);
	for (lua_pushnil(L); lua_next(L, -2); lua_pop(L, 1)) {
		const char *key = lua_type(L, -2) == LUA_TSTRING ? lua_tostring(L, -2) : "";

		sim_nearest_try(&near, key);
		if (lua_iscfunction(L, -1) && !matcher_in_list(lua_own, key, NULL))
			sim_nearest_try(&functions, key);
	}
	engine_blame(L, name, "there is no '%s'%s%s", name, sim_nearest_says(&functions),
		     sim_nearest_hint(&near));
}

static void remove_all(lua_State *L, const char *library, const char *const *names)
{
	if (library)
		lua_getglobal(L, library);
	else
		lua_pushglobaltable(L);
	for (; *names; names++) {
		lua_pushnil(L);
		lua_setfield(L, -2, *names);
	}
	lua_pop(L, 1);
}

void sandbox_open(struct engine *e)
{
	static const struct sim_lua_meter meter = { sandbox_charge, false };
	static const char *const base[] = { "dofile",	"loadfile",	"load",	  "collectgarbage",
					    "print",	"warn",		"xpcall", "rawequal",
					    "_VERSION", "getmetatable", NULL };
	static const char *const text[] = { "dump", NULL };
	static const char *const maths[] = { "randomseed", NULL };
	static const char *const threads[] = { "wrap", "close", NULL };
	lua_State *L = e->L;

	sim_lua_open(L, &meter);
	luaL_requiref(L, LUA_COLIBNAME, luaopen_coroutine, 1);
	lua_settop(L, 0);
	remove_all(L, NULL, base);
	remove_all(L, "string", text);
	remove_all(L, "math", maths);
	remove_all(L, "coroutine", threads);
	lua_register(L, "pcall", safe_pcall);
	lua_register(L, "error", safe_error);
	lua_register(L, "assert", safe_assert);
	sim_lua_wrap(L, NULL, "setmetatable", safe_setmetatable);
	sim_lua_wrap(L, "math", "random", random_number);
	guard_coroutines(L);
	lua_register(L, "rawset", guarded_set);
	/* Texts have their functions as methods: those too are the bounded ones. */
	lua_pushglobaltable(L);
	lua_newtable(L);
	lua_pushcfunction(L, no_global);
	lua_setfield(L, -2, "__index");
	lua_setmetatable(L, -2);
	lua_settop(L, 0);
}
