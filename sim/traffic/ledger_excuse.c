/*
 * Which requirement allows the loss of a call.
 *
 * A fault excuses the calls that it found in progress, and those that arrive before its failover can
 * be over. It does not excuse later ones, or a cluster without redundancy would pass every test.
 */
#include "sim/traffic/ledger_private.h"

static const char *requirement_of(const struct effect_hindrance *h, NoteKind obstacle)
{
	if (h->part == EFFECT_REHOME)
		return "CMF-16";
	if (h->part == EFFECT_CALLMANAGER)
		return "CMF-12";
	if (obstacle == NOTED(UNREGISTERED) || obstacle == NOTED(NO_DEVICE))
		return "APF-04";
	return h->part == EFFECT_APPLICATION ? "APF-03" : "CTF-09";
}

static struct ledger_excuse excuse_at(struct ledger *l, const struct caller *c, const char *device,
				      int64_t now_ns)
{
	const struct effect_hindrance h = effects_hindrance(l->effects, device, now_ns);

	if (h.kind == EFFECT_UNHINDERED || (h.kind == EFFECT_OUTAGE && c->dialed_ns > h.since_ns))
		return (struct ledger_excuse){};
	return (struct ledger_excuse){ h.fault, requirement_of(&h, c->obstacle) };
}

/* The application has not done its part, or is not there. A fault that the call has outlasted does
 * not explain that. */
static bool is_up_to_application(NoteKind obstacle)
{
	return obstacle == NOTED(NOT_ACCEPTED) || obstacle == NOTED(NO_ANSWER) ||
	       obstacle == NOTED(APPLICATION_LOST) || obstacle == NOTED(NO_MEDIA);
}

static struct ledger_excuse excuse_in_progress(const struct ledger *l, const struct caller *c,
					       const struct call_step *step)
{
	const struct call *call = ledger_call_of(l, c);
	const char *fault = call ? effects_fault_of_call(call) : nullptr;

	if (!fault || is_up_to_application(c->obstacle))
		return (struct ledger_excuse){};
	if (c->preserved)
		return (struct ledger_excuse){ fault, "CAL-05" };
	if (call->damage != CALL_INTACT || call_is_silent(call) || (step && step->fault))
		return (struct ledger_excuse){ fault, "CAL-03" };
	return (struct ledger_excuse){};
}

/* The phone of an agent explains only what its own failure has caused. */
static struct ledger_excuse excuse_of_agents(struct ledger *l, const struct caller *c,
					     const struct call_step *step, int64_t now_ns)
{
	struct ledger_excuse excuse = {};
	const bool exhausted = c->obstacle == NOTED(HUNT_EXHAUSTED);

	if (c->at && c->stage >= STAGE_RINGING)
		excuse = excuse_at(l, c, c->at, now_ns);
	if (!step || (!step->fault && !exhausted) || is_up_to_application(c->obstacle))
		return excuse;
	for (const struct ledger_agent *a = l->agents; a && !excuse.fault; a = a->hh.next)
		excuse = excuse_at(l, c, a->name, now_ns);
	return excuse;
}

struct ledger_excuse ledger_excuse(struct ledger *l, const struct caller *c,
				   const struct call_step *step, int64_t now_ns)
{
	struct ledger_excuse excuse;

	if (!effects_count(l->effects))
		return (struct ledger_excuse){};
	excuse = excuse_in_progress(l, c, step);
	if (!excuse.fault)
		excuse = excuse_at(l, c, c->device, now_ns);
	for (const struct ledger_device *d = l->path; d && !excuse.fault; d = d->hh.next)
		excuse = excuse_at(l, c, d->name, now_ns);
	if (!excuse.fault)
		excuse = excuse_of_agents(l, c, step, now_ns);
	return excuse;
}
