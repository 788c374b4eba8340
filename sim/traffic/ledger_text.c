/* The ledger in words, and as JSON. */
#include "sim/traffic/ledger_private.h"

#include <string.h>
#include <sys/param.h>

#include "common/base/cti_error.h"
#include "sim/base/json_text.h"
#include "sim/host/process_types.h"
#include "sim/state/explain.h"
#include "sim/topology/topology.h"

#define TEXT_SIZE 1000
#define NAMED_MAX 5
#define DAY_S	  86400

const char *ledger_outcome_name(enum caller_outcome outcome)
{
	static const char *const names[CALLER_OUTCOMES] = {
		[CALLER_WAITING] = "waiting",	  [CALLER_SERVED] = "served",
		[CALLER_FORWARDED] = "forwarded", [CALLER_REFUSED] = "refused",
		[CALLER_LOST] = "lost",		  [CALLER_STRANDED] = "stranded",
		[CALLER_ABANDONED] = "abandoned", [CALLER_DROPPED] = "dropped",
	};

	return names[outcome];
}

const char *ledger_label(const struct ledger *l, const char *device)
{
	const struct sim_device *d =
		sim_topology_device(sim_host_options(l->host)->topology, device);

	return d && d->kind == SIM_PHONE && d->lines_n ? d->lines[0].dn : device;
}

static struct call_names names_of(const struct ledger *l)
{
	return (struct call_names){ .state = effects_state(l->effects),
				    .day_ns = sim_host_day_ns(l->host) };
}

/* Until it was served, was sent elsewhere or left, or else until now. */
static int64_t waited_ns(const struct ledger *l, const struct caller *c)
{
	const int64_t ends_ns[] = { c->stranded_ns, ledger_served_ns(l, c), c->diverted_ns,
				    c->ended_ns };

	for (size_t i = 0; i < sizeof(ends_ns) / sizeof(ends_ns[0]); i++)
		if (ends_ns[i])
			return MAX(ends_ns[i] - c->dialed_ns, 0);
	return sim_host_now(l->host) - c->dialed_ns;
}

/* ---- one caller ---- */

static const char *condition_of(const struct caller *c)
{
	switch (c->waited_state) {
	case CTI_CALL_STATE__OFFERING:
		return "unaccepted at";
	case CTI_CALL_STATE__CONNECTED:
		return "waiting at";
	case CTI_CALL_STATE__ONHOLD:
		return "on hold at";
	case CTI_CALL_STATE__IDLE:
		return "parked by";
	default:
		return "ringing at";
	}
}

void ledger_tell_place(const struct ledger *l, const struct caller *c, struct sdl_text *text)
{
	if (c->waited_at)
		sdl_text_put(text, "%s %s", condition_of(c), ledger_label(l, c->waited_at));
	else
		sdl_text_put(text, "in silence");
}

static void tell_stranding(const struct ledger *l, const struct caller *c, struct sdl_text *text)
{
	sdl_text_put(text, "was stranded: it was left ");
	ledger_tell_place(l, c, text);
	sdl_text_put(text, " for %s, although the cluster worked and ",
		     state_duration(waited_ns(l, c)).text);
	if (c->overtaken)
		sdl_text_put(text, "%u later caller%s served.", c->overtaken,
			     c->overtaken == 1 ? " was" : "s were");
	else if (c->neglected_by)
		sdl_text_put(text, "%s was free.", ledger_label(l, c->neglected_by->name));
	else
		sdl_text_put(text, "nobody was busy.");
}

static void tell_reason(const struct ledger *l, const struct caller *c, struct sdl_text *text)
{
	const struct call_names names = names_of(l);
	const struct call *call = ledger_call_of(l, c);
	const struct call_step *reason = call ? call_reason(call) : nullptr;

	if (reason) {
		sdl_text_put(text, " ");
		call_step_text(&names, call, reason, text);
	} else if (!c->call) {
		sdl_text_put(text, " No CallManager got the call: %s was out of service%s.",
			     ledger_label(l, c->device),
			     sim_topology_device(sim_host_options(l->host)->topology, c->device)
				     ? ""
				     : " or full");
	}
}

static void tell_forward(const struct ledger *l, const struct caller *c, struct sdl_text *text)
{
	sdl_text_put(text, "was forwarded");
	if (c->at && c->at != c->waited_at)
		sdl_text_put(text, " to %s", c->at_number);
	else if (c->agent)
		sdl_text_put(text, " to %s", ledger_label(l, c->agent->name));
	sdl_text_put(text, " after %s", state_duration(waited_ns(l, c)).text);
	if (c->excuse.fault)
		sdl_text_put(text, ", because of '%s' (%s)", c->excuse.fault,
			     c->excuse.requirement);
	sdl_text_put(text, ".");
}

static void tell_outcome(const struct ledger *l, const struct caller *c, struct sdl_text *text)
{
	const struct state_text waited = state_duration(waited_ns(l, c));

	switch (ledger_outcome(l, c)) {
	case CALLER_SERVED:
		sdl_text_put(text, "was served by %s after %s.", ledger_label(l, c->agent->name),
			     waited.text);
		break;
	case CALLER_FORWARDED:
		tell_forward(l, c, text);
		break;
	case CALLER_REFUSED:
		sdl_text_put(text, "was refused after %s.", waited.text);
		tell_reason(l, c, text);
		break;
	case CALLER_LOST:
		sdl_text_put(text, "was lost with '%s' (%s).", c->excuse.fault,
			     c->excuse.requirement);
		break;
	case CALLER_STRANDED:
		tell_stranding(l, c, text);
		break;
	case CALLER_ABANDONED:
		sdl_text_put(text, "gave up after %s, ", waited.text);
		ledger_tell_place(l, c, text);
		sdl_text_put(text, ".");
		break;
	case CALLER_DROPPED:
		sdl_text_put(text, "was dropped while talking with %s.",
			     ledger_label(l, c->agent->name));
		tell_reason(l, c, text);
		break;
	case CALLER_WAITING:
	case CALLER_OUTCOMES:
		sdl_text_put(text, "is still ");
		ledger_tell_place(l, c, text);
		sdl_text_put(text, " after %s.", waited.text);
		break;
	}
}

void ledger_tell(const struct ledger *l, const struct caller *c, struct sdl_text *text)
{
	const int s = (int)((sim_host_day_ns(l->host) + c->dialed_ns) / SECOND_NS % DAY_S);

	sdl_text_put(text, "Caller %u (%s at %02d:%02d:%02d) ", c->id, c->number, s / 3600,
		     s / 60 % 60, s % 60);
	tell_outcome(l, c, text);
}

static void tell_event(const struct ledger_event *e, struct sdl_text *text)
{
	const struct signal_def *def = signal_def(e->signal);

	if (e->result)
		sdl_text_put(text, "the error %s", cti_error_name(e->result));
	else if (def->reach == REACH_CTI_REQ)
		sdl_text_put(text, "its request %s", def->name);
	else if (e->state)
		sdl_text_put(text, "%s %s", def->name,
			     state_enum_name(&cti_call_state__descriptor, (int)e->state));
	else
		sdl_text_put(text, "%s", def->name);
}

void ledger_tell_events(const struct caller *c, struct sdl_text *text)
{
	const unsigned first = c->events_n - MIN(c->events_n, LEDGER_EVENTS_MAX);

	for (unsigned i = first; i < c->events_n; i++) {
		const struct ledger_event *e = &c->events[i % LEDGER_EVENTS_MAX];

		sdl_text_put(text,
			     i == first ? "The application's last events for the call: " : ", ");
		tell_event(e, text);
		sdl_text_put(text, " (%s)", state_duration(e->at_ns - c->dialed_ns).text);
	}
	if (c->events_n)
		sdl_text_put(text, ".");
}

/* ---- all callers ---- */

static void count_outcomes(const struct ledger *l, unsigned counts[CALLER_OUTCOMES])
{
	memset(counts, 0, CALLER_OUTCOMES * sizeof(*counts));
	for (size_t i = 0; i < l->callers_n; i++)
		counts[ledger_outcome(l, l->callers[i])]++;
}

void ledger_tell_totals(const struct ledger *l, struct sdl_text *text)
{
	unsigned counts[CALLER_OUTCOMES];

	count_outcomes(l, counts);
	sdl_text_put(text, "%zu caller%s: %u served", l->callers_n, l->callers_n == 1 ? "" : "s",
		     counts[CALLER_SERVED]);
	if (counts[CALLER_SERVED] && !l->needs_person)
		sdl_text_put(text, " by the application itself");
	for (enum caller_outcome o = CALLER_SERVED + 1; o < CALLER_OUTCOMES; o++)
		if (counts[o])
			sdl_text_put(text, ", %u %s", counts[o], ledger_outcome_name(o));
	if (counts[CALLER_WAITING])
		sdl_text_put(text, ", %u still waiting", counts[CALLER_WAITING]);
}

static unsigned count_offered_twice(const struct ledger *l)
{
	unsigned n = 0;

	for (size_t i = 0; i < l->callers_n; i++)
		n += l->callers[i]->offered_twice;
	return n;
}

void ledger_tell_remarks(const struct ledger *l, struct sdl_text *text)
{
	const unsigned twice = count_offered_twice(l);
	unsigned idle = 0;

	if (twice)
		sdl_text_put(text, " %u call%s offered to a second agent.", twice,
			     twice == 1 ? " was" : "s were");
	for (const struct ledger_agent *agent = l->agents; agent; agent = agent->hh.next)
		if (ledger_is_idle(l, agent) && idle++ < NAMED_MAX)
			sdl_text_put(text, "%s%s",
				     idle == 1 ? " These agents get no more calls: " : ", ",
				     ledger_label(l, agent->name));
	if (idle > NAMED_MAX)
		sdl_text_put(text, " and %u more", idle - NAMED_MAX);
	if (idle)
		sdl_text_put(text, ".");
}

/* ---- JSON ---- */

static json_t *text_or_null(const char *text)
{
	return text ? sim_json_text(text) : json_null();
}

static json_t *seconds_of(int64_t ns)
{
	const int64_t ms = ns / 1000000;

	return json_real((double)ms / 1000);
}

static json_t *story_of(const struct ledger *l, const struct caller *c, const struct call *call)
{
	const struct call_names names = names_of(l);
	json_t *story = json_array();
	char line[TEXT_SIZE];
	struct sdl_text text;

	for (const struct call_step *s = call->steps; s; s = s->next) {
		text = sdl_text_in(line, sizeof(line));
		call_step_text(&names, call, s, &text);
		if (*line && !call_step_repeats(call, s))
			json_array_append_new(story, sim_json_text(line));
	}
	text = sdl_text_in(line, sizeof(line));
	if (ledger_outcome(l, c) != CALLER_SERVED)
		ledger_tell_events(c, &text);
	if (*line)
		json_array_append_new(story, sim_json_text(line));
	return story;
}

static json_t *caller_json(const struct ledger *l, const struct caller *c, bool stories)
{
	const struct call *call = ledger_call_of(l, c);
	const enum caller_outcome outcome = ledger_outcome(l, c);
	const bool excused = outcome == CALLER_LOST || outcome == CALLER_FORWARDED;
	const int64_t end_ns = c->ended_ns ? c->ended_ns : sim_host_now(l->host);
	char says[TEXT_SIZE];
	struct sdl_text text = sdl_text_in(says, sizeof(says));
	json_t *json = json_object();

	tell_outcome(l, c, &text);
	json_object_set_new(json, "number", sim_json_text(c->number));
	json_object_set_new(json, "outcome", json_string(ledger_outcome_name(outcome)));
	json_object_set_new(json, "at", text_or_null(c->at));
	json_object_set_new(json, "dialed", seconds_of(c->dialed_ns - l->began_ns));
	json_object_set_new(json, "waited", seconds_of(waited_ns(l, c)));
	json_object_set_new(json, "lasted", seconds_of(end_ns - c->dialed_ns));
	json_object_set_new(json, "fault", text_or_null(excused ? c->excuse.fault : nullptr));
	json_object_set_new(json, "requirement",
			    text_or_null(excused ? c->excuse.requirement : nullptr));
	json_object_set_new(json, "offered_twice", json_boolean(c->offered_twice));
	json_object_set_new(
		json, "call",
		c->gci ? json_sprintf("%u|%u", (unsigned)(c->gci >> 32), (unsigned)c->gci)
		       : json_null());
	json_object_set_new(json, "says", sim_json_text(says));
	if (stories && call && call->kept)
		json_object_set_new(json, "story", story_of(l, c, call));
	return json;
}

json_t *ledger_json(const struct ledger *l, bool stories)
{
	json_t *json = json_object(), *callers = json_array(), *idle = json_array();
	unsigned counts[CALLER_OUTCOMES];

	count_outcomes(l, counts);
	for (enum caller_outcome o = 0; o < CALLER_OUTCOMES; o++)
		json_object_set_new(json, ledger_outcome_name(o), json_integer(counts[o]));
	for (const struct ledger_agent *agent = l->agents; agent; agent = agent->hh.next)
		if (ledger_is_idle(l, agent))
			json_array_append_new(idle, sim_json_text(agent->name));
	for (size_t i = 0; i < l->callers_n; i++)
		json_array_append_new(callers, caller_json(l, l->callers[i], stories));
	json_object_set_new(json, "offered_twice", json_integer(count_offered_twice(l)));
	json_object_set_new(json, "idle_agents", idle);
	json_object_set_new(json, "callers", callers);
	return json;
}
