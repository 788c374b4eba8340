#include "sim/script/loops.h"

#include "sim/script/files.h"

#define FREE_STEPS	100  /* allowed however long they take */
#define GUESSES_MAX	1000 /* in the exit test of a loop */
#define STEPS_MAX	200000
#define VIRTUAL_MINUTES 60
#define REAL_MINUTES	10
#define DEPTH_MAX	50 /* deeper calls count as a recursive loop */

static struct engine_line *line_in(const struct engine *e, const struct helper *helper, int line)
{
	return helper && line > 0 && line <= helper->lines_n ? &helper->lines[line]
							     : engine_line_at(e, helper ? 0 : line);
}

static bool in_open_loop(lua_State *L)
{
	lua_Debug ar;

	for (int level = 0; lua_getstack(L, level, &ar); level++) {
		lua_getinfo(L, "Slt", &ar);
		if (ar.istailcall || level > DEPTH_MAX ||
		    line_in(engine_of(L), helper_of(engine_of(L), &ar), ar.currentline)->open_loop)
			return true;
	}
	return false;
}

/* Ends the check pass. loops_end_check withdraws the error if the loop may depend on the cluster. */
static void give_up(lua_State *L)
{
	engine_raise(L, SIM_USAGE,
		     "possible infinite loop: it has not ended after %d steps; use a for loop if "
		     "you need more",
		     STEPS_MAX);
}

static void step_in_check(lua_State *L, struct engine *e)
{
	e->run->loop_steps++;
	e->polled = e->polled || ((e->guessed || e->concurrent) && e->view.loop_steps > FREE_STEPS);
	if (e->view.loop_steps > STEPS_MAX)
		give_up(L);
}

void loops_step(lua_State *L)
{
	struct engine *e = engine_of(L);
	uint64_t allowed = e->run->loop_steps + FREE_STEPS;
	int minutes = e->run->options.real ? REAL_MINUTES : VIRTUAL_MINUTES;
	int64_t now = e->host ? sim_host_now(e->host) : 0;

	e->last_line = engine_line(L);
	if (e->looking)
		return;
	if (!in_open_loop(L)) {
		e->view.loop_steps = 0;
		return;
	}
	if (e->view.loop_steps++ == 0)
		e->view.loop_ns = now;
	if (e->mode == ENGINE_CHECK)
		step_in_check(L, e);
	else if (e->view.loop_steps > allowed + STEPS_MAX ||
		 (e->view.loop_steps > allowed && now - e->view.loop_ns > minutes * 60000000000LL))
		engine_raise(
			L, SIM_USAGE,
			"possible infinite loop: it has not ended after %llu steps and %lld s; to "
			"wait with a deadline, use eventually(function() ... end, within \"10s\")",
			(unsigned long long)e->view.loop_steps,
			(long long)((now - e->view.loop_ns) / 1000000000));
}

lua_Integer loops_guess(lua_State *L)
{
	struct engine *e = engine_of(L);
	int number;
	const struct helper *helper = helper_running(L, &number);
	struct engine_line *line = line_in(e, helper, helper ? number : engine_line(L));
	uint32_t before = line->queries++;

	e->guessed = e->queried = true;
	e->polled = e->polled || before > 0;
	if (line->exit_test && before > GUESSES_MAX)
		give_up(L);
	return e->view.loop_steps && before > FREE_STEPS ? before - FREE_STEPS : 0;
}

void loops_end_check(struct engine *e)
{
	if (!e->fatal || !e->polled || e->certain || e->err.status != SIM_USAGE)
		return;
	e->fatal = false;
	if (e->view.loop_steps > FREE_STEPS)
		e->run->loop_steps -= e->view.loop_steps;
}
