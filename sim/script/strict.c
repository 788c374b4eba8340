#include "sim/script/strict.h"

#include <lauxlib.h>
#include <stdarg.h>
#include <string.h>

#include "common/base/checked.h"
#include "sim/host/host_private.h"
#include "sim/script/actions.h"
#include "sim/verb/power.h"

#define HOW_TO_EXPLORE "To explore without such failures, begin with strict(false)."

static int do_strict(lua_State *L)
{
	const int arguments = lua_gettop(L);

	if (arguments > 1 || (arguments == 1 && !lua_isboolean(L, 1)))
		engine_raise(L, SIM_USAGE,
			     "write strict(false) or strict(); it applies to the whole scenario");
	engine_of(L)->strict =
		!arguments || lua_toboolean(L, 1) ? ENGINE_STRICT_ON : ENGINE_STRICT_OFF;
	return 0;
}

void strict_open(struct engine *e)
{
	lua_register(e->L, "strict", do_strict);
}

bool strict_applies(const struct engine *e)
{
	const struct sim_run_options *o = &e->run->options;

	if (o->strictness == SIM_STRICT_ALWAYS)
		return true;
	if (e->strict != ENGINE_STRICT_UNSET)
		return e->strict == ENGINE_STRICT_ON;
	/* A student's choices can lead to refusals and skip checks. */
	if (o->lesson && (e->run->is_lesson || !o->lesson->plays_scenarios))
		return false;
	return o->strictness == SIM_STRICT_BY_DEFAULT;
}

/* ---- mistakes ------------------------------------------------------------------------ */

static bool may_fail(const struct engine *e)
{
	if (!e->fatal)
		return true;
	/* If the simulation had no mistake, the load explains this one. */
	return e->run->blame == SIM_BLAME_OVERLOAD && !e->run->rehearsed;
}

void strict_fail(struct engine *e, int line, const char *format, ...)
{
	char mistake[1000];
	va_list ap;

	if (!strict_applies(e) || !may_fail(e))
		return;
	va_start(ap, format);
	vsnprintf(mistake, sizeof(mistake), format, ap);
	va_end(ap);
	sim_fail(&e->err, SIM_FAILED, "%s:%d: %s " HOW_TO_EXPLORE, e->path, line, mistake);
	e->fatal = e->action_failed = true;
	e->run->blame = SIM_BLAME_PRODUCT;
}

/* ---- faults that were never injected ------------------------------------------------- */

void strict_before_command(struct engine *e, const struct sim_call *call)
{
	const bool cancels =
		call->verb->run == sim_do_rest || call->verb->run == sim_do_clear_faults;

	if (cancels && !*e->withdrawn)
		sim_host_unstruck(e->host, e->withdrawn, sizeof(e->withdrawn));
}

void strict_list_uninjected(struct engine *e)
{
	struct sim_run *run = e->run;

	if (*e->withdrawn)
		snprintf(run->unstruck, sizeof(run->unstruck), "%s", e->withdrawn);
	else
		sim_host_unstruck(e->host, run->unstruck, sizeof(run->unstruck));
}

static bool places_fault(const struct action *a)
{
	return a->verb && (a->verb->run == sim_do_at || a->verb->run == sim_do_crash_at);
}

int strict_uninjected_line(struct engine *e)
{
	char program[128], signal[100];
	int line = 0;

	strict_list_uninjected(e);
	if (!strict_applies(e) ||
	    sscanf(e->run->unstruck, "%127s did not come to %99s", program, signal) != 2)
		return 0;
	for (uint32_t i = 1; i <= actions_count(e->actions); i++) {
		const struct action *a = actions_at(e->actions, i);

		if (!places_fault(a))
			continue;
		if (!line || (strstr(a->text, signal) && strstr(a->text, program)))
			line = a->line;
	}
	return line;
}

/* ---- budgets ------------------------------------------------------------------------- */

static bool budgets_apply(const struct engine *e)
{
	const struct sim_run *run = e->run;

	if (run->options.strict_budgets)
		return true;
	if (!strict_applies(e))
		return false;
	/* Real time and --busy add delays that say nothing about the cluster. */
	return run->options.real ? run->rehearsal_over : !run->options.busy_ms;
}

void strict_judge_budgets(struct engine *e)
{
	struct sim_run *run = e->run;
	char over[600];

	if (run->verdict != SIM_PASSED || !budgets_apply(e) ||
	    !sim_run_over(run, over, sizeof(over)))
		return;
	run->verdict = SIM_FAILED;
	run->blame = SIM_BLAME_PRODUCT;
	run->action_failed = e->action_failed = true;
	sim_fail(&run->err, SIM_FAILED, "%s: over budget: %s", run->path, over);
}

/* ---- the simulation before a real-time run ------------------------------------------- */

void strict_note_rehearsal(struct sim_run *run)
{
	char over[600];

	/* The simulation ends at the first c:spawn. */
	if (run->spawns)
		return;
	run->rehearsal_over = sim_run_over(run, over, sizeof(over));
	if (run->verdict == SIM_FAILED && run->action_failed)
		run->rehearsal_mistake = checked_strdup(run->err.text);
}

void strict_recall_rehearsal(struct engine *e)
{
	struct sim_run *run = e->run;

	if (run->blame != SIM_BLAME_OVERLOAD || !run->rehearsal_mistake)
		return;
	run->verdict = SIM_FAILED;
	run->blame = SIM_BLAME_PRODUCT;
	run->action_failed = e->action_failed = true;
	sim_fail(&run->err, SIM_FAILED,
		 "%s\nThis was found in virtual time. The machine was too busy to judge the rest.",
		 run->rehearsal_mistake);
}
