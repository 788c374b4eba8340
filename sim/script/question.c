/* c:why(name), c:explain(name) and c:node(device); why and node also as methods of an actor. */
#include <stdlib.h>
#include <string.h>

#include "sim/script/group.h"
#include "sim/script/loops.h"
#include "sim/script/result.h"
#include "sim/script/warnings/account.h"
#include "sim/state/effects.h"
#include "sim/topology/site.h"
#include "sim/verb/device_number.h"
#include "sim/verb/expectation.h"

const char *engine_name_at(lua_State *L, int i)
{
	const struct actor *a = actor_at(L, i);

	if (a)
		return *a->name ? a->name : NULL;
	if (lua_type(L, i) == LUA_TNUMBER) {
		engine_push_number(L, i);
		lua_replace(L, i);
	}
	return lua_type(L, i) == LUA_TSTRING ? engine_plain_text(L, i) : NULL;
}

/* The node that all devices in the list share, or all answers of why. */
static int ask_all(lua_State *L, int list, bool why)
{
	lua_settop(L, list);
	lua_pushstring(L, why ? "why" : "node");
	lua_pushcclosure(L, engine_question, 1);
	for (lua_Integer k = 1; (size_t)k <= lua_rawlen(L, list); k++) {
		lua_pushvalue(L, list + 1);
		if (list > 1)
			lua_pushvalue(L, 1);
		lua_rawgeti(L, list, k);
		lua_call(L, list, 1);
		if (k > 1 && why) {
			lua_pushliteral(L, "\n");
			lua_insert(L, -2);
			lua_concat(L, 3);
		} else if (k > 1 && !lua_rawequal(L, -1, -2)) {
			lua_pushnil(L);
			return 1;
		}
		lua_settop(L, list + 2);
	}
	return 1;
}

int engine_question(lua_State *L)
{
	struct engine *e = engine_of(L);
	const char *method = lua_tostring(L, lua_upvalueindex(1));
	const struct actor *self = actor_at(L, 1);
	const char *name = self ? engine_name_at(L, self->kind == ACTOR_CLUSTER ? 2 : 1) : NULL;
	struct sim_expectation x = { .kind = EXPECT_NODE };
	struct sim_error err = { 0 };
	struct actor device = { .kind = ACTOR_PHONE };
	const bool typed = !strcmp(method, "explain"), why = typed || !strcmp(method, "why");
	struct sim_why_query question = { name, .wrapped = true, .instant = e->looking,
					  .json = typed };
	const int list = self && self->kind == ACTOR_CLUSTER ? 2 : 1;
	uint8_t node;

	if (typed && (list == 1 || lua_istable(L, 2)))
		engine_blame(L, method, "write c:explain(\"1001\"), with one name");
	if (group_at(L, list, list == 1))
		return ask_all(L, list, why);
	/* Before the run, a name that is taken from an earlier answer is missing. */
	if (!self || (!name && (e->mode != ENGINE_CHECK || !e->guessed)))
		engine_blame(L, method, "write c:%s(\"1001\") or phone:%s()", method, method);
	if (self->kind == ACTOR_CLUSTER && why && !lua_isnoneornil(L, 3) &&
	    (!lua_istable(L, 3) || !lua_getfield(L, 3, "from") ||
	     !(question.from = engine_name_at(L, 4))))
		engine_blame(L, method, "write c:%s(\"1002\", { from = \"1001\" })", method);
	loops_step(L);
	if (e->mode == ENGINE_CHECK) {
		result_push_guess(L, typed ? "$Explanation" : "string");
		return 1;
	}
	if (e->looking && e->run->options.real && why)
		engine_raise(L, SIM_USAGE,
			     "a condition of eventually or always cannot call %s in real time",
			     method);
	if (e->looking && question.from)
		engine_raise(L, SIM_USAGE,
			     "a condition of eventually or always cannot call %s with from",
			     method);
	e->queries++;
	if (why) {
		char *text = engine_why(e, &question, &err);
		json_t *answer = typed ? json_loads(text, 0, NULL) : NULL;

		lua_pushstring(L, text);
		free(text);
		if (typed)
			result_push(L, answer);
		if (err.status && (question.from ||
				   sim_device_resolve(engine_topology(e), e->db, &name, &err) < 0))
			engine_raise_error(L, &err);
		if (err.status)
			engine_blame(L, name, "%s: '%s' is not a device, application, node or call",
				     method, name);
		account_checked(e, &(struct actor){ .kind = ACTOR_CLUSTER }, sim_host_now(e->host));
		return 1;
	}
	snprintf(x.subject, sizeof(x.subject), "%s", name);
	snprintf(x.wanted, sizeof(x.wanted), "%s", engine_topology(e)->nodes[0].name);
	if (sim_expectation_prepare(&x, engine_topology(e), e->db, &err) < 0)
		engine_blame(L, name, "node: there is no single device '%s'", name);
	effects_of(e->host, true);
	node = sim_device_node(e->host, x.subject);
	memcpy(device.name, x.subject, SIM_NAME_SIZE);
	account_checked(e, &device, sim_host_now(e->host));
	lua_pushstring(L, node ? sim_server_name(engine_topology(e), node) : NULL);
	return 1;
}
