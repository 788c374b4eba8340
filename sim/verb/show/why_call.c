/* rehome why CALL: its story, and both of its ends. */
#include "sim/verb/show/why_private.h"

#include <stdlib.h>
#include <string.h>

#include "sim/state/effects.h"

static void show_leg(struct sim_table *table, struct sim_why *w, const struct state_process *leg)
{
	const struct state_call *c = leg->calls;
	struct state_explanation x = { .state = w->state };
	const char *state = leg->state;
	const struct call_party *party;

	sim_table_row(table, "%s\t%s\t%s\t%s\t%s\t%s\t%s\t%s\t%s", c->id, leg->details->device,
		      c->line, c->party, c->gci, leg->state, SIM_WHY_SINCE(w, leg->since_ns),
		      leg->waits ? leg->waits : "", leg->timers);
	party = calls_party(effects_state(effects_known(w->call->host))->calls,
			    sdl_pid_pack(leg->pid));
	if (party)
		state = state_enum_name(&cti_call_state__descriptor, (int)party->state);
	STATE_EACH (station, w->state, leg->details->device, ROLE_STATION)
		for (const struct state_call *own = station->calls; own; own = own->next)
			if (!strcmp(own->id, c->id))
				state = state_enum_name(&cti_call_state__descriptor,
							(int)own->state);
	sim_why_say(w,
		    "Call %s is on line %s of %s%s%s. Its global call ID is %s, and it has been in "
		    "the state %s for %s.",
		    c->id, c->line, leg->details->device,
		    *c->party ? ", and its other party is " : "", c->party, c->gci, state,
		    state_duration(w->state->now_ns - leg->since_ns).text);
	if (leg->waits)
		sim_why_say(w, "It waits for %s.", leg->waits);
	if (sim_topology_device(sim_host_options(w->call->host)->topology, leg->details->device))
		state_explain_device(&x, leg->details->device);
	if (x.standing == STANDING_OUT)
		sim_why_say_all(w, &x);
	state_explanation_free(&x);
}

/* No CallManager that answers has the call. Its ID begins with the number of its node. */
static int not_found(struct sim_why *w, bool told)
{
	const unsigned long node = strtoul(w->name, NULL, 10);
	const struct state_program *p =
		node > UINT8_MAX ? NULL
				 : state_program_at(w->state, (uint8_t)node, SDL_APP_CALLMANAGER);
	struct state_explanation x = { .state = w->state };
	bool known = false;

	STATE_EACH (station, w->state, NULL, ROLE_STATION)
		for (const struct state_call *c = station->calls; c; c = c->next)
			known |= station->program->source == SOURCE_LOG && !strcmp(c->id, w->name);
	if (p && known) {
		sim_why_say(w, "Call %s was last known to be on %s, which cannot be asked now.",
			    w->name, p->name);
		state_explain_program(&x, p);
		sim_why_say_all(w, &x);
		sim_why_say(w,
			    "If it was connected, its phones keep it until one of them hangs up.");
		return 0;
	}
	if (told)
		return 0;
	if (effects_state(effects_known(w->call->host))->calls->dropped)
		return sim_fail(
			w->call->err, SIM_USAGE,
			"why: call %s is not known; %u older calls have been dropped, because only "
			"the last %d that ended are kept",
			w->name, effects_state(effects_known(w->call->host))->calls->dropped,
			CALLS_ENDED_MAX);
	if (effects_incomplete(effects_known(w->call->host)))
		return sim_fail(w->call->err, SIM_USAGE,
				"why: call %s is not known, but an event log has overflowed since "
				"the start",
				w->name);
	if (p && p->source != SOURCE_ANSWER)
		return sim_fail(w->call->err, SIM_USAGE,
				"why: %s cannot be asked for call %s; phones may have preserved "
				"it, see rehome why DEVICE",
				p->name, w->name);
	return sim_fail(w->call->err, SIM_USAGE,
			"why: there is no call %s now; rehome why DEVICE shows the calls "
			"of a device",
			w->name);
}

static bool has_peer(const struct state_process *leg, const struct state_process *other)
{
	return leg->calls && sdl_pid_pack(other->pid) == leg->details->peer;
}

static bool tell_story(struct sim_why *w)
{
	char *number;
	const uint64_t node = strtoull(w->name, &number, 10), id = strtoull(number + 1, NULL, 10);
	const struct calls *all = effects_state(effects_of(w->call->host, false))->calls;
	const struct call *c =
		node <= UINT8_MAX && id <= UINT32_MAX ? calls_with_id(all, node << 32 | id) : NULL;

	if (c && !c->trial)
		sim_why_story(w, c, NULL);
	return c && !c->trial;
}

int sim_why_call(struct sim_why *w)
{
	const bool told = tell_story(w);
	const struct state_process *leg = NULL;
	struct sim_table *table;

	sim_why_read(w, NULL);
	STATE_EACH (p, w->state, NULL, ROLE_LEG)
		if (!leg && p->calls && !strcmp(p->calls->id, w->name))
			leg = p;
	if (!leg)
		return not_found(w, told);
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
		sim_why_say(w, "Call %s is hunting in hunt list %s, whose timers are %s.", w->name,
			    hunt->label, hunt->timers);
		STATE_EACH (other, w->state, NULL, ROLE_LEG)
			if (other != leg && has_peer(other, hunt))
				show_leg(table, w, other);
	}
	if (w->json || w->call->args[2])
		sim_why_show(w, "calls", &table, "ttttttttt");
	else
		json_decref(sim_table_json(&table, "ttttttttt"));
	return 0;
}
