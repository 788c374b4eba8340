/* Have the checks looked at the actors, and at the time, that the faults have affected? */
#include <string.h>
#include <sys/param.h>

#include "sim/script/warnings/private.h"
#include "sim/script/actions.h"
#include "sim/script/matcher.h"
#include "sim/script/search.h"
#include "sim/state/explain.h"

#define FAULTS_MAX 1000 /* that are examined */

/* ---- what the checks have covered ---------------------------------------------------- */

void faults_witness(struct engine *e, const struct actor *actor, int64_t from_ns, bool lasting)
{
	const char *name = actor ? actor->name : NULL;
	char program[SIM_NAME_SIZE];

	e->account->unchecked_repair = 0;
	if (actor && actor->kind == ACTOR_APP) {
		sim_app_full_name(name, program, sizeof(program));
		name = program;
	}
	effects_checked(e->host, name, from_ns, lasting);
}

void account_met(lua_State *L, int64_t met_ns, int64_t began_ns, int64_t within_ns)
{
	struct engine *e = engine_of(L);
	struct fault *fault = e->account && !e->current ? &e->account->last_fault : NULL;

	if (!fault || !fault->line || fault->timed)
		return;
	fault->timed = true;
	if (actions_count(e->actions) <= fault->action && met_ns < began_ns &&
	    met_ns - fault->at_ns > within_ns)
		warning_add(e, NOTE, engine_line(L), "late",
			    "this happened %s after the fault at line %d; within counts only from "
			    "the check, so put the check directly after the fault",
			    state_seconds(met_ns - fault->at_ns).text, fault->line);
}

/* ---- events that a never has just missed --------------------------------------------- */

void faults_expected(struct account *a, const struct actor *actor, const char *event)
{
	account_fact(a, FACT_EXPECTED, true, "%s %s", actor->name, event);
}

void account_moved(struct engine *e, const struct actor *actor)
{
	static const char *const events[] = { "DeviceOutOfService", "DeviceInService",
					      "LineOutOfService", "LineInService",
					      "StationRegisterAck" };

	for (size_t i = 0; e->account && i < sizeof(events) / sizeof(events[0]); i++)
		faults_expected(e->account, actor, events[i]);
}

void faults_look_beside(struct engine *e, const struct wanted *w, int64_t until_ns, struct fact *f)
{
	const struct fault *fault = &e->account->last_fault;
	struct wanted wider = *w;
	struct wanted_step *step = wider.steps;
	struct search search;

	if (f->beside.fault || !fault->line || fault->repaired || w->steps_n > 1 || w->times > 1)
		return;
	wider.from = fault->from;
	step->fields_n = 0;
	for (unsigned i = 0; i < w->steps->fields_n; i++)
		if (!matcher_in_list("cause, call_cause, reason, Reason", w->steps->fields[i],
				     NULL)) {
			step->fields[step->fields_n] = w->steps->fields[i];
			step->values[step->fields_n++] = w->steps->values[i];
		}
	search_begin(&search, e, &wider);
	search.passive = true;
	search.until_ns = until_ns;
	f->beside.fault = fault->line;
	if (!search_look(&search))
		return;
	if (search.last < w->from)
		f->beside.how = "but before the mark of this check";
	else if (step->fields_n < w->steps->fields_n)
		f->beside.how = "with another cause";
}

/* ---- the end of the run -------------------------------------------------------------- */

void faults_judge_opens(struct engine *e)
{
	for (uint32_t i = 1; e->actions && i <= actions_count(e->actions); i++) {
		const struct action *a = actions_at(e->actions, i);

		if (a->verb && !strcmp(a->verb->name, "open") && a->aborted && !a->expected &&
		    !a->block && actions_cut_off(e->actions, i))
			warning_add(e, NOTE, a->line, "interrupted-open",
				    "a fault interrupted '%s', so a line may have stayed closed; "
				    "wait for LineInService before the fault",
				    a->text);
	}
}

static void judge_effects(struct engine *e, struct effects *all)
{
	char text[EFFECT_TEXT_SIZE];
	int line;

	for (size_t i = e->effects_from; i < MIN(effects_count(all), e->effects_from + FAULTS_MAX);
	     i++)
		if (effects_unnoticed(all, i, &line, text) && line)
			warning_add(e, NOTE, line, "unnoticed-fault", "%s", text);
	if (e->account->unchecked_repair && !effects_still_checked(all))
		warning_add(e, NOTE, e->account->unchecked_repair, "unnoticed-fault",
			    "no check follows this repair, so the recovery was not tested");
}

void faults_plan_reruns(struct engine *e)
{
	json_t *reruns = effects_reruns(effects_of(e->host, false));

	for (size_t i = json_array_size(reruns); i-- > 0;) {
		const json_int_t line =
			json_integer_value(json_object_get(json_array_get(reruns, i), "line"));

		if (line <= e->lines_n && (e->account->lines[line] & LINE_NOWARN))
			json_array_remove(reruns, i);
	}
	e->run->reruns = reruns;
}

void faults_judge(struct engine *e)
{
	struct account *a = e->account;

	/* A probe has its own verdict on whether the application has noticed. */
	if (!e->run->effects || e->probe || !(e->run->judged_n || e->run->asserts))
		return;
	judge_effects(e, effects_of(e->host, false));
	for (const struct fact *f = a->facts; f; f = f->hh.next)
		if (f->beside.how && !account_fact(a, FACT_EXPECTED, false, "%s %s",
						   f->subject->actor.name, f->what))
			warning_add(e, NOTE, f->line, "near-miss",
				    "%s did occur after the fault at line %d, %s", f->what,
				    f->beside.fault, f->beside.how);
}
