/* c:attach: an application that connects through the relay. */
#include <jansson.h>
#include <lauxlib.h>
#include <stdio.h>

#include "sim/script/engine.h"
#include "sim/script/fiber.h"
#include "sim/script/loops.h"
#include "sim/script/option.h"

#define ATTACH_NS (120 * INT64_C(1000000000))

struct attaching {
	struct engine *e;
	char name[SIM_NAME_SIZE];
	bool wait;
};

static bool is_attached(void *arg)
{
	const struct attaching *a = arg;
	const struct sim_program *p = sim_host_program(a->e->host, a->name);

	return p && p->state != SIM_DOWN;
}

static int attached(lua_State *L, int status, lua_KContext ctx)
{
	struct attaching *a = lua_touserdata(L, -1);
	struct sim_host *host = a->e->host;
	size_t n;
	const struct sim_program *programs = sim_host_programs(host, &n);
	const char *other = NULL;

	(void)status;
	(void)ctx;
	for (size_t i = 0; i < n; i++)
		if (sim_host_remote(host, &programs[i]) &&
		    !engine_app_known(a->e, programs[i].name + 4))
			other = programs[i].name;
	if (!is_attached(a))
		engine_raise(L, SIM_UNKNOWN,
			     "attach: %s has not connected to the relay%s%s; start it with "
			     "REHOME_APP=%s, or allow more time with { within = \"10m\" }",
			     a->name, other ? ", only " : "", other ? other : "", a->name + 4);
	lua_pushvalue(L, -2);
	return a->wait ? engine_wait_app(L, sim_host_program(host, a->name)) : 1;
}

static void show_relay(const struct engine *e, const char *name)
{
	json_t *variables = sim_relay_variables(e->dir.path, NULL);

	fprintf(stderr, "waiting for a remote application with REHOME_APP=%s REHOME_RELAY='%s'\n",
		name, json_string_value(json_object_get(variables, "REHOME_RELAY")));
	json_decref(variables);
}

int engine_attach(lua_State *L)
{
	static const char *const known[] = { "within", "wait", NULL };
	struct engine *e = engine_of(L);
	const char *name = luaL_checkstring(L, 2), *within;
	struct attaching *a;
	struct actor *actor;
	char what[100];
	bool wait;

	if (!lua_istable(L, 3)) {
		lua_settop(L, 2);
		lua_newtable(L);
	}
	engine_check_options(L, 3, known);
	within = engine_option_text(L, 3, "within");
	wait = engine_option_flag(L, 3, "wait", true);
	if (within && sim_time_parse(within) <= 0)
		engine_blame(L, within, "within \"%s\" must be a time, such as \"5m\"", within);
	engine_line_at(e, engine_line(L))->introductions--;
	e->run->spawns = e->run->attaches = true;
	if (e->run->options.real ? !e->run->options.relay.on : e->mode == ENGINE_RUN && e->bundle)
		engine_blame(L, "attach",
			     "attach waits for a remote application: add --host=real --relay");
	if (!e->run->options.real && e->mode == ENGINE_RUN)
		engine_raise(L, SIM_PASSED, "the rehearsal ends here");
	engine_add_app(L, name);
	loops_step(L);
	actor = engine_push_actor(L, ACTOR_APP, name);
	actor->spawned = true;
	actor->subject = SIM_ON_APP;
	if (e->mode != ENGINE_RUN || e->run->options.attached)
		return 1;
	a = lua_newuserdatauv(L, sizeof(*a), 0);
	*a = (struct attaching){ .e = e, .wait = wait };
	sim_app_full_name(name, a->name, sizeof(a->name));
	snprintf(what, sizeof(what), "attach %s", name);
	engine_act(e, what, false);
	show_relay(e, name);
	return engine_wait(L, is_attached, a,
			   sim_host_now(e->host) + (within ? sim_time_parse(within) : ATTACH_NS),
			   attached);
}
