/* The cluster, its phones and its applications as a scenario sees them: the verbs of the table. */
#include "sim/script/engine.h"

#include <ctype.h>
#include <lauxlib.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "common/base/checked.h"
#include "common/db/db.h"
#include "sim/admin/admin.h"
#include "sim/base/data.h"
#include "sim/base/secret_syntax.h"
#include "sim/host/outside.h"
#include "sim/base/spelling.h"
#include "sim/state/mesh.h"
#include "sim/topology/trunk_place.h"
#include "sim/verb/device_number.h"
#include "sim/verb/outside.h"
#include "sim/verb/show/cdr.h"
#include "sim/base/wrap.h"
#include "sim/script/warnings/account.h"
#include "sim/script/fiber.h"
#include "sim/script/files.h"
#include "sim/script/group.h"
#include "sim/script/loops.h"
#include "sim/script/names.h"
#include "sim/script/option.h"
#include "sim/script/refusal.h"
#include "sim/script/result.h"
#include "sim/script/strict.h"
#include "sim/script/timeline.h"
#include "sim/state/film.h"

#define ACTOR "rehome.actor"

/* ---- errors -------------------------------------------------------------------------- */

struct engine *engine_of(lua_State *L)
{
	return *(struct engine **)lua_getextraspace(L);
}

const struct sim_topology *engine_topology(const struct engine *e)
{
	return e->host ? sim_host_options(e->host)->topology : e->topology;
}

const struct sim_topology *engine_names(const struct engine *e)
{
	return e->administered ? NULL : engine_topology(e);
}

void engine_doing(struct engine *e, int line, const char *what, const char *whom)
{
	sim_film_line(e->host, line);
	if (e->run->options.doing)
		snprintf(e->run->options.doing, SIM_DOING_SIZE, "line %d: %.60s %.110s", line, what,
			 whom);
}

void engine_act(struct engine *e, const char *what, bool fault)
{
	if (e->mode == ENGINE_CHECK)
		return;
	timeline_act(e);
	if (fault && e->run->options.step && engine_may_ask(e)) {
		engine_ask(e, what);
	} else if ((fault && e->run->options.step) ||
		   (e->run->options.narrate && !e->run->options.quiet)) {
		sim_wrap("  do      %s\n", what);
	}
	if (e->view.acted)
		return;
	sim_history_update(e->history);
	e->view.from = sim_history_n(e->history);
	e->view.from_ns = sim_host_now(e->host);
	e->view.acted = true;
}

void engine_passed(struct engine *e)
{
	e->view.acted = e->view.expecting = e->view.watching = false;
	e->waits++;
}

/* ---- actors -------------------------------------------------------------------------- */

struct actor *engine_push_actor(lua_State *L, enum actor_kind kind, const char *name)
{
	static const enum sim_subject own[] = { [ACTOR_CLUSTER] = SIM_ON_CLUSTER,
						[ACTOR_PHONE] = SIM_ON_PHONE,
						[ACTOR_APP] = SIM_ON_APP };
	struct actor *a = lua_newuserdatauv(L, sizeof(*a), 0);

	*a = (struct actor){ .kind = kind, .subject = own[kind] };
	snprintf(a->name, sizeof(a->name), "%s", name);
	luaL_setmetatable(L, ACTOR);
	return a;
}

struct actor *actor_at(lua_State *L, int i)
{
	return luaL_testudata(L, i, ACTOR);
}

bool engine_app_known(void *arg, const char *name)
{
	struct engine *e = arg;

	for (size_t i = 0; i < e->apps_n; i++)
		if (!strcmp(e->apps[i], name))
			return true;
	return e->topology && sim_topology_app(engine_topology(e), name);
}

/* ---- calling a verb ------------------------------------------------------------------ */

/* A value as the text that verbs take; NULL = none of the types. Stays valid on the stack. */
static const char *text_of(lua_State *L, int i)
{
	int whole;

	switch (lua_type(L, i)) {
	case LUA_TSTRING:
		return lua_tostring(L, i);
	case LUA_TNUMBER:
		lua_tointegerx(L, i, &whole);
		return whole ? engine_push_number(L, i) : NULL;
	case LUA_TBOOLEAN:
		return lua_toboolean(L, i) ? "true" : NULL;
	default:
		return NULL;
	}
}

static unsigned option_of(lua_State *L, const struct sim_verb *verb, const char *key)
{
	struct sim_nearest near;

	sim_nearest_begin(&near, key);
	for (unsigned i = 0; i < sim_verb_args(verb); i++) {
		const char *name = verb->args[i].name;

		if (sim_spelling_equal(key, name))
			return i;
		sim_nearest_try(&near, sim_underscored(name).text);
	}
	engine_blame(L, key, "%s has no option '%s'%s", verb->name, key, sim_nearest_says(&near));
}

static void read_options(lua_State *L, int table, const struct sim_verb *verb, const char **args)
{
	for (lua_pushnil(L); lua_next(L, table);) {
		int key = lua_absindex(L, -2);
		unsigned at;

		if (lua_type(L, -2) != LUA_TSTRING)
			engine_blame(L, verb->name, "%s: write { name = value }", verb->name);
		at = option_of(L, verb, lua_tostring(L, -2));
		args[at] = text_of(L, lua_absindex(L, -1));
		if (!args[at] && !lua_isboolean(L, -1))
			engine_blame(L, lua_tostring(L, -2), "%s: %s is a %s, not a string",
				     verb->name, lua_tostring(L, -2), luaL_typename(L, -1));
		/* The value, or the string made of it, stays on the stack below the key. */
		luaL_checkstack(L, 8, verb->name);
		lua_pushvalue(L, key);
	}
}

static void read_args(lua_State *L, const struct sim_verb *verb, const char **args)
{
	int top = lua_gettop(L);
	unsigned k = 0;

	luaL_checkstack(L, 32, verb->name);
	for (int i = 2; i <= top; i++) {
		if (option_is_event(L, i))
			engine_blame(L, verb->name,
				     "%s: an event cannot be an argument; pass one of its fields, "
				     "such as event.device",
				     verb->name);
		if (lua_istable(L, i)) {
			read_options(L, i, verb, args);
			continue;
		}
		while (k < sim_verb_args(verb) && verb->args[k].use >= SIM_OPTION)
			k++;
		if (k == sim_verb_args(verb))
			engine_blame(L, text_of(L, i) ? text_of(L, i) : verb->name,
				     "%s: too many arguments; example: %s", verb->name,
				     verb->example);
		args[k] = text_of(L, i);
		if (!args[k])
			engine_blame(L, verb->name, "%s: %s is a %s, not a string; example: %s",
				     verb->name, verb->args[k].name, luaL_typename(L, i),
				     verb->example);
		k++;
	}
}

static void describe(const struct actor *a, const struct sim_verb *verb, const char *const *args,
		     char *buf, size_t size)
{
	size_t n = (size_t)snprintf(buf, size, "%s%s%s", a->name, *a->name ? " " : "", verb->name);

	for (unsigned i = 0; i < sim_verb_args(verb) && n < size; i++) {
		const char *name = verb->args[i].name;
		char *shown = sim_secret_hide(args[i], SIM_TEXT_SOURCE);

		if (shown)
			n += (size_t)snprintf(buf + n, size - n, " %s",
					      sim_secret_is_name(name, strlen(name)) ? SIM_HIDDEN
										     : shown);
		free(shown);
	}
}

static void perform(lua_State *L, const struct actor *a, struct sim_call *call)
{
	struct engine *e = engine_of(L);
	const struct sim_verb *verb = call->verb;
	char what[300];

	describe(a, verb, call->args, what, sizeof(what));
	if (!(verb->where & (e->run->options.real ? SIM_REAL : SIM_VIRTUAL)) ||
	    (verb->run == sim_do_rest && timeline_is_compared(e))) {
		if (verb->run == sim_do_rest)
			account_skipped_rest(L);
		else
			action_refuse(actions_at(e->actions, refusals_track(L, verb, what)),
				      ACTION_NOT_DONE, "it does not work on this host");
		return;
	}
	engine_doing(e, engine_line(L), "running", what);
	engine_act(e, what, verb->subject == SIM_ON_CLUSTER);
	account_acted(L, a, call);
	for (unsigned i = 0; i < sim_verb_args(verb); i++)
		if (call->args[i] && verb->args[i].type != SIM_ARG_NEW_FILE &&
		    sim_arg_is_path(&verb->args[i], call->args[i]))
			call->args[i] = files_input(e, call->args[i]);
	call->subject = a->name;
	call->line = engine_line(L);
	call->action = refusals_track(L, verb, what);
	actions_at(e->actions, call->action)->fault = sim_call_injects(verb, call->args);
	e->administered = e->administered || verb->run == sim_do_administer;
	/* The harness itself plugs and unplugs a simulated phone or gateway, and logs users in. */
	if (verb->run == sim_do_login ||
	    (verb->run == sim_do_unplug && !sim_host_outside(e->host, a->name)))
		actions_at(e->actions, call->action)->delivered = true;
	if (verb->run == sim_do_at)
		actions_await_fault(e->actions, call->action, call->args[2]);
	strict_before_command(e, call);
	if (sim_verb_run(call) < 0)
		refusals_raise(L, call->action, call->err);
	else if (call->ignored)
		action_refuse(actions_at(e->actions, call->action), ACTION_NOT_DONE, call->ignored);
}

void engine_perform(lua_State *L, const struct sim_verb *verb, const char *subject,
		    const char *argument, const char *second)
{
	struct actor a = { .kind = verb->subject == SIM_ON_PHONE ? ACTOR_PHONE : ACTOR_APP,
			   .subject = verb->subject };
	struct sim_error err = { 0 };

	snprintf(a.name, sizeof(a.name), "%s", subject);
	perform(L, &a,
		&(struct sim_call){ .verb = verb,
				    .host = engine_of(L)->host,
				    .args = { argument, second },
				    .out = stdout,
				    .err = &err });
}

static int call_verb(lua_State *L)
{
	struct engine *e = engine_of(L);
	const struct sim_verb *verb = lua_touserdata(L, lua_upvalueindex(1));
	struct actor *a = actor_at(L, 1);
	struct sim_error err = { 0 };
	struct sim_call call = { .verb = verb, .host = e->host, .out = stdout, .err = &err };
	bool returns_peer = lua_toboolean(L, lua_upvalueindex(2));

	if (!a)
		engine_blame(L, verb->name, "write x:%s(...), with a colon", verb->name);
	read_args(L, verb, call.args);
	if (sim_verb_check(verb, call.args, engine_names(e), engine_app_known, e, &err) < 0)
		engine_raise_error(L, &err);
	if (e->mode == ENGINE_CHECK && verb->run == sim_do_administer &&
	    sim_admin_expect(call.args[0], e->topology, &err) < 0)
		engine_raise_error(L, &err);
	if (verb->run == sim_do_start_outside && (e->mode == ENGINE_RUN || !e->may_administer) &&
	    strcmp(call.args[0], SIM_VALUE_ANY) != 0 &&
	    sim_outside_resolve(engine_topology(e), e->db, &call.args[0], &err) < 0)
		engine_raise_error(L, &err);
	call.patient = returns_peer;
	loops_step(L);
	names_before_action(e, &call);
	if (verb->run == sim_do_rest) {
		e->run->checks = e->run->rests = true;
		e->run->asserts |= !e->run->options.real;
	}
	if (e->mode == ENGINE_RUN && sim_verb_awaits_ready(verb)) {
		call.ready = engine_push_ready(L);
		perform(L, a, &call);
		return engine_wait_ready(L, call.ready);
	}
	if (e->mode == ENGINE_RUN)
		perform(L, a, &call);
	if (returns_peer)
		engine_push_actor(L, ACTOR_PHONE, engine_phone(L, call.args[0]));
	else if (verb->run != sim_do_cdr)
		return 0;
	else if (e->mode == ENGINE_RUN)
		result_push(L, sim_cdr_json(e->host));
	else
		result_push_guess(L, "$CallRecord[]");
	return 1;
}

void engine_check_target(lua_State *L, const char *verb, const char *target)
{
	struct engine *e = engine_of(L);
	const char *args[SIM_ARGS_MAX] = { target };
	struct sim_error err = { 0 };

	if (sim_verb_check(sim_verb(SIM_ON_CLUSTER, verb), args, e->topology, engine_app_known, e,
			   &err) < 0)
		engine_raise_error(L, &err);
}

/* A word of scenarios, like expect or with_down: it belongs to nobody. */
static bool stands_alone(lua_State *L, const char *key)
{
	bool is;

	lua_pushglobaltable(L);
	lua_pushstring(L, key);
	is = lua_rawget(L, -2) == LUA_TFUNCTION;
	lua_pop(L, 2);
	return is;
}

const char *engine_nearest_command(struct sim_nearest *near, enum sim_subject subject,
				   const char *word)
{
	const struct sim_verb *verbs;
	size_t n = sim_verbs(&verbs);

	sim_nearest_of(near,
		       subject == SIM_ON_CLUSTER ? "app phone phones gateway outside spawn attach "
						   "talk traffic why explain node wait_for_apps"
						 : failover_methods(subject),
		       word);
	for (size_t i = 0; i < n; i++)
		if (verbs[i].subject == subject && (verbs[i].where & SIM_SCENARIO))
			sim_nearest_try(near, verbs[i].name);
	return sim_nearest_listed_by(near, "rehome manual");
}

static void no_verb(lua_State *L, const struct actor *a, const char *key)
{
	const char *who;
	struct sim_nearest near;

	if (a->subject == SIM_SUBJECTS)
		engine_blame(L, key, "%s is driven by its configuration and has no commands",
			     a->name);
	if (stands_alone(L, key))
		engine_blame(L, key, "write %s(...), with nothing before it", key);
	who = sim_subject_def(a->subject)->title;
	engine_blame(L, key, "%c%s has no command '%s'%s", tolower(who[0]), who + 1, key,
		     engine_nearest_command(&near, a->subject, key));
}

/* ---- c:phone; c:app and c:spawn are in application.c ---------------------------------- */

const char *engine_phone(lua_State *L, const char *name)
{
	struct engine *e = engine_of(L);
	const struct sim_topology *t = engine_topology(e);
	const struct sim_device *d;
	struct sim_error err = { 0 };

	if (sim_gateway_named(t, name))
		return sim_gateway_named(t, name);
	if (sim_outside_trunk(t, name))
		return sim_outside_trunk(t, name);
	if (sim_phone_resolve(t, e->db, &name, &err) < 0)
		engine_raise_error(L, &err);
	d = sim_topology_device(t, name);
	if (!d || d->kind != SIM_PHONE) {
		sim_phone_unknown(t, name, &err);
		engine_raise_error(L, &err);
	}
	return name;
}

static int new_phone(lua_State *L)
{
	if (lua_istable(L, 2))
		engine_blame(L, "phone",
			     "phone takes one name or number; for a list, use c:phones");
	engine_push_actor(L, ACTOR_PHONE, engine_phone(L, luaL_checkstring(L, 2)));
	return 1;
}

static int new_gateway(lua_State *L)
{
	struct engine *e = engine_of(L);
	const char *name = luaL_checkstring(L, 2);
	const char *gateway = sim_gateway_named(engine_topology(e), name);
	struct sim_error err = { 0 };

	if (!gateway && (e->mode == ENGINE_RUN || !e->may_administer)) {
		sim_gateway_unknown(engine_topology(e), name, &err);
		engine_raise_error(L, &err);
	}
	engine_push_actor(L, ACTOR_PHONE, gateway ? gateway : name);
	return 1;
}

static int actor_index(lua_State *L)
{
	struct actor *a = actor_at(L, 1);
	const char *key = luaL_checkstring(L, 2);
	const struct sim_verb *verb = sim_verb(a->subject, key);

	if (failover_has_method(a->subject, key)) {
		failover_push_method(L, key);
		return 1;
	}
	if (a->spawned)
		engine_blame(L, key,
			     "%s is an external program and has no commands; inject faults through "
			     "the cluster, as in c:kill \"app:%s\"",
			     a->name, a->name);
	if (a->kind == ACTOR_CLUSTER && !strcmp(key, "app")) {
		lua_pushcfunction(L, engine_new_app);
	} else if (a->kind == ACTOR_CLUSTER && !strcmp(key, "spawn")) {
		lua_pushcfunction(L, engine_spawn);
	} else if (a->kind == ACTOR_CLUSTER && !strcmp(key, "attach")) {
		lua_pushcfunction(L, engine_attach);
	} else if (a->kind == ACTOR_CLUSTER && !strcmp(key, "phone")) {
		lua_pushcfunction(L, new_phone);
	} else if (a->kind == ACTOR_CLUSTER && !strcmp(key, "phones")) {
		lua_pushcfunction(L, group_new);
	} else if (a->kind == ACTOR_CLUSTER && !strcmp(key, "gateway")) {
		lua_pushcfunction(L, new_gateway);
	} else if (a->kind == ACTOR_CLUSTER && !strcmp(key, "outside")) {
		lua_pushlightuserdata(L, (void *)sim_verb(SIM_ON_CLUSTER, "start-outside"));
		lua_pushboolean(L, true);
		lua_pushcclosure(L, call_verb, 2);
	} else if (verb && (verb->where & SIM_SCENARIO)) {
		lua_pushlightuserdata(L, (void *)(uintptr_t)verb);
		lua_pushcclosure(L, call_verb, 1);
	} else {
		no_verb(L, a, key);
	}
	return 1;
}

static int actor_tostring(lua_State *L)
{
	struct actor *a = actor_at(L, 1);

	lua_pushstring(L, *a->name ? a->name : "cluster");
	return 1;
}

void bindings_open(struct engine *e)
{
	lua_State *L = e->L;

	luaL_newmetatable(L, ACTOR);
	lua_pushcfunction(L, actor_index);
	lua_setfield(L, -2, "__index");
	lua_pushcfunction(L, actor_tostring);
	lua_setfield(L, -2, "__tostring");
	lua_pop(L, 1);
	lua_register(L, "cluster", engine_new_cluster);
	lua_register(L, "beside", engine_beside);
}
