/* Have the checks looked at the actors, and at the time, that the faults have affected? */
#include <stdlib.h>
#include <string.h>
#include <sys/param.h>

#include "common/base/checked.h"
#include "sim/script/warnings/private.h"
#include "sim/script/actions.h"
#include "sim/script/matcher.h"
#include "sim/script/search.h"
#include "sim/state/explain.h"

#define FAULTS_MAX 1000 /* that are examined */

/* ---- what the checks have covered ---------------------------------------------------- */

static void cover(struct account *a, struct effect_span span)
{
	for (; a->spans_n && a->spans[a->spans_n - 1].to_ns >= span.from_ns; a->spans_n--) {
		span.from_ns = MIN(span.from_ns, a->spans[a->spans_n - 1].from_ns);
		span.to_ns = MAX(span.to_ns, a->spans[a->spans_n - 1].to_ns);
	}
	a->spans = checked_realloc(a->spans, ++a->spans_n * sizeof(span));
	a->spans[a->spans_n - 1] = span;
}

void faults_witness(struct engine *e, const struct actor *actor, int64_t from_ns, bool lasting)
{
	const uint64_t seq = lasting ? UINT64_MAX : effects_seq(e->host);
	struct account *a = e->account;
	char name[SIM_NAME_SIZE];
	struct fact *f;

	cover(a, (struct effect_span){ from_ns, lasting ? INT64_MAX : sim_host_now(e->host) });
	a->unchecked_repair = 0;
	if (!actor) {
		a->whole_seq = seq;
		return;
	}
	if (actor->kind == ACTOR_APP)
		sim_app_full_name(actor->name, name, sizeof(name));
	else
		snprintf(name, sizeof(name), "%s", actor->name);
	f = account_fact(a, FACT_WITNESS, true, "%s", name);
	a->unlisted |= !f;
	if (!f)
		return;
	memcpy(f->who, name, sizeof(name));
	f->seq = MAX(f->seq, seq);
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

static void judge_effects(struct engine *e)
{
	const struct account *a = e->account;
	struct effect_witness *witnesses =
		checked_calloc(HASH_COUNT(a->facts) + 1, sizeof(*witnesses));
	struct effect_checks checks = { .witnesses = witnesses,
					.spans = a->spans,
					.spans_n = a->spans_n,
					.whole_seq = a->whole_seq };
	struct effects *all = effects_of(e->host, false);
	char text[EFFECT_TEXT_SIZE];

	for (const struct fact *f = a->facts; f; f = f->hh.next)
		if (f->kind == FACT_WITNESS)
			witnesses[checks.witnesses_n++] = (struct effect_witness){ f->who, f->seq };
	for (size_t i = e->effects_from; i < MIN(effects_count(all), e->effects_from + FAULTS_MAX);
	     i++) {
		const int line = effects_unnoticed(all, i, &checks, text);

		if (line)
			warning_add(e, NOTE, line, "unnoticed-fault", "%s", text);
	}
	free(witnesses);
}

void faults_judge(struct engine *e)
{
	struct account *a = e->account;

	/* A probe has its own verdict on whether the application has noticed. */
	if (!e->run->effects || e->probe || a->unlisted || !(e->run->judged_n || e->run->asserts))
		return;
	judge_effects(e);
	if (a->unchecked_repair && !(a->spans_n && a->spans[a->spans_n - 1].to_ns == INT64_MAX))
		warning_add(e, NOTE, a->unchecked_repair, "unnoticed-fault",
			    "no check follows this repair, so the recovery was not tested");
	for (const struct fact *f = a->facts; f; f = f->hh.next)
		if (f->beside.how && !account_fact(a, FACT_EXPECTED, false, "%s %s",
						   f->subject->actor.name, f->what))
			warning_add(e, NOTE, f->line, "near-miss",
				    "%s did occur after the fault at line %d, %s", f->what,
				    f->beside.fault, f->beside.how);
}
