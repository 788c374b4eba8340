/* The Lua side of sim/state/ready.h. Other actors and handlers go on during the wait. */
#include "sim/state/ready.h"

#include <lauxlib.h>

#include "sim/script/fiber.h"

struct sim_ready *engine_push_ready(lua_State *L)
{
	struct sim_ready *ready = lua_newuserdatauv(L, sizeof(*ready), 0);

	*ready = (struct sim_ready){ 0 };
	return ready;
}

static int look(lua_State *L, int status, lua_KContext ctx)
{
	struct sim_ready *ready = (struct sim_ready *)ctx;
	struct engine *e = engine_of(L);
	struct sim_error err = { 0 };
	const enum sim_ready_verdict verdict = sim_ready_look(ready, &err);

	(void)status;
	if (verdict == SIM_READY_FAILED)
		engine_raise(L, (enum sim_exit)err.status, "%s", err.text);
	engine_broken(L, e->until);
	engine_interrupted(L);
	if (verdict == SIM_READY_MET)
		return 0;
	engine_doing(e, engine_line(L), "waiting:", ready->waiting_for);
	return engine_wait_again(L, sim_ready_has_news, ready, ready->next_ns, look);
}

int engine_wait_ready(lua_State *L, struct sim_ready *ready)
{
	struct engine *e = engine_of(L);
	struct sim_error err = { 0 };

	if (!ready->host)
		return 0;
	e->until = SIM_DONE;
	if (engine_can_wait(L))
		return engine_continue(L, ready, look);
	if (sim_ready_await(ready, &err) < 0)
		engine_raise(L, (enum sim_exit)err.status, "%s", err.text);
	return 0;
}
