/* rehome why CALL: both of its ends. */
#include "sim/verb/show/why_private.h"

#include <string.h>

static void show_leg(struct sim_table *table, struct sim_why *w, const struct state_process *leg)
{
	const struct state_call *c = leg->calls;

	sim_table_row(table, "%s\t%s\t%s\t%s\t%s\t%s\t%s\t%s\t%s", c->id, leg->details->device,
		      c->line, c->party, c->gci, leg->state, SIM_WHY_SINCE(w, leg->since_ns),
		      leg->waits ? leg->waits : "", leg->timers);
	if (w->terse)
		return;
	sim_why_say(w,
		    "Call %s is on line %s of %s%s%s. Its global call ID is %s, and it has been in "
		    "the state %s for %s.",
		    c->id, c->line, leg->details->device,
		    *c->party ? ", and its other party is " : "", c->party, c->gci, leg->state,
		    state_duration(w->state->now_ns - leg->since_ns).text);
	if (leg->waits)
		sim_why_say(w, "It waits for %s.", leg->waits);
	if (*leg->timers)
		sim_why_say(w, "Its timers are %s.", leg->timers);
}

static bool has_peer(const struct state_process *leg, const struct state_process *other)
{
	return leg->calls && sdl_pid_pack(other->pid) == leg->details->peer;
}

int sim_why_call(struct sim_why *w)
{
	const struct state_process *leg = NULL;
	const struct state_program *silent = NULL;
	struct sim_table *table;

	sim_why_read(w, NULL);
	STATE_EACH (p, w->state, NULL, ROLE_LEG)
		if (!leg && p->calls && !strcmp(p->calls->id, w->name))
			leg = p;
	STATE_EACH (p, w->state, NULL, ROLE_STATION)
		for (const struct state_call *c = p->calls; c && p->program->source == SOURCE_LOG;
		     c = c->next)
			silent = strcmp(c->id, w->name) != 0 ? silent : p->program;
	if (!leg && silent) {
		sim_why_say(w, "Call %s was last known to be on %s, which cannot be asked now.",
			    w->name, silent->name);
		return 0;
	}
	if (!leg)
		return sim_fail(w->call->err, SIM_USAGE,
				"why: there is no call %s now; rehome why DEVICE shows the calls "
				"of a device",
				w->name);
	table = sim_table_new();
	sim_table_row(table,
		      "CALL\tDEVICE\tLINE\tOTHER PARTY\tGCI\tSTATE\tSINCE\tWAITS FOR\tTIMERS");
	show_leg(table, w, leg);
	STATE_EACH (far, w->state, NULL, ROLE_LEG)
		if (far->calls && has_peer(leg, far))
			show_leg(table, w, far);
	/* Until a member answers, the peer of the caller and of each ringing member is the hunt. */
	STATE_EACH (hunt, w->state, NULL, ROLE_HUNT) {
		if (!has_peer(leg, hunt))
			continue;
		SIM_WHY_SAY(w, "%s: hunting in hunt list %s; timers: %s",
			    "Call %s is hunting in hunt list %s, whose timers are %s.", w->name,
			    hunt->label, hunt->timers);
		STATE_EACH (other, w->state, NULL, ROLE_LEG)
			if (other != leg && has_peer(other, hunt))
				show_leg(table, w, other);
	}
	if (w->terse || w->json)
		sim_why_show(w, "calls", &table, "ttttttttt");
	else
		json_decref(sim_table_json(&table, "ttttttttt"));
	return 0;
}
