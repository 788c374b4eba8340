/* Learns what becomes of callers who stay on the line: who serves them, and how many can wait. */
#include "sim/script/drill/probe.h"

#include <sys/param.h>

#include "sim/base/json_text.h"

/* For a greeting, or an agent's wrap-up time. */
#define LINGER_NS (70 * PROBE_SECOND)
/* A third longer than the time for which a silent CTIManager keeps callers waiting. */
#define QUEUE_NS      (100 * PROBE_SECOND)
#define FIRST_REST_NS (5 * PROBE_SECOND)

/* Nobody wants to wait that long in real time. */
static int64_t linger_ns(const struct probe *p, int64_t wanted_ns)
{
	const bool slow = probe_obstacle(p) || p->e->run->options.clock_rate;

	return slow ? 2 * p->work->takes_ns + p->pause_ns : wanted_ns;
}

static int64_t delivery_ns(const struct probe *p)
{
	return 2 * p->work->answer_ns + p->work->rests_ns + PROBE_SETTLE_NS;
}

/* A call that has waited or was answered can have more actions than those of the sample. */
static void allow_work(struct probe *p, const struct probe_call *call)
{
	struct probe_work *w = p->work;
	struct probe_outline o;
	const struct probe_step *step;

	probe_sample_route(p, call);
	probe_outline(p, call, &o);
	json_object_set_new(w->forms, o.form, json_true());
	while ((step = probe_wrong_step(p, &o, true)))
		json_object_set_new_nocheck(w->overflow, step->text, json_true());
}

static void allow_delivered(struct probe *p)
{
	for (const struct probe_call *call = p->view.calls; call <= p->view.call; call++)
		if (call->dialed_ns && probe_place_of(p, call) == PROBE_DELIVERED)
			allow_work(p, call);
}

void probe_report_requests(struct probe *p, const struct probe_call *call)
{
	const unsigned moving = ~(unsigned)(PROBE_MEDIA | PROBE_DTMF | PROBE_EXTRAS);
	json_t *requests = json_array();

	for (const struct probe_act *a = call->acts; a < call->acts + call->acts_n; a++)
		if (a->done && a->action & moving)
			json_array_append_new(requests, json_string(signal_def(a->signal)->name));
	probe_found(p, "requests", requests);
}

bool probe_find_agents(struct probe *p)
{
	struct probe_work *w = p->work;
	const int64_t since = probe_now(p);

	probe_show(p, "a caller who stays on the line");
	w->agents = true;
	w->agents = probe_add_served(p, true, linger_ns(p, LINGER_NS)) && p->call->entry->served_ns;
	w->answer_ns = w->agents ? p->call->entry->served_ns - since : w->takes_ns;
	if (!w->agents) {
		p->people->ledger->needs_person = false;
		probe_end_calls(p);
		probe_add_served(p, true, delivery_ns(p));
	}
	if (w->agents)
		probe_report_requests(p, p->call);
	return w->agents;
}

/* Adds callers until one is not served at once. Returns the number of those that are. */
static unsigned fill_agents(struct probe *p, unsigned limit)
{
	unsigned served = probe_count_at(p, PROBE_DELIVERED);

	while (served < limit && probe_free_caller(p) &&
	       probe_add_served(p, false, delivery_ns(p))) {
		served++;
		p->work->doubles = probe_doubled(p);
	}
	return served;
}

/* Adds callers until one cannot wait. Returns whether there was such a one. */
static bool fill_queue(struct probe *p)
{
	/* Whoever gets the overflow is not an agent. */
	p->people->answering = false;
	while (probe_place_of(p, p->call) == PROBE_WAITING && probe_free_caller(p))
		probe_add_waiting(p, true);
	probe_pause(p, PROBE_RELEASE_NS);
	p->people->answering = p->work->agents;
	if (probe_place_of(p, p->call) == PROBE_WAITING)
		return false;
	probe_sample_route(p, p->call);
	probe_end_call(p->call);
	return true;
}

/* Returns how many callers get their turn, one for each who hangs up. */
static unsigned count_turns(struct probe *p, unsigned limit)
{
	struct probe_work *w = p->work;
	unsigned turns = 0;

	for (; turns < limit && probe_first_at(p, PROBE_WAITING); turns++) {
		const int64_t since = probe_now(p);
		const unsigned delivered = probe_count_at(p, PROBE_DELIVERED);

		allow_delivered(p);
		probe_end_call(probe_first_at(p, PROBE_DELIVERED));
		if (!probe_await_turn(p, linger_ns(p, LINGER_NS)) ||
		    probe_count_at(p, PROBE_DELIVERED) < delivered)
			break;
		w->answer_ns = MAX(w->answer_ns, probe_now(p) - since);
		probe_await_answers(p);
	}
	return turns;
}

/* Finds out whether the application gives up on a caller who waits for as long as an outage lasts. */
static void learn_patience(struct probe *p)
{
	struct probe_call *call;

	allow_delivered(p);
	while (probe_count_at(p, PROBE_WAITING) > 1)
		probe_end_call(probe_first_at(p, PROBE_WAITING));
	probe_pause(p, PROBE_RELEASE_NS);
	if (!probe_first_at(p, PROBE_WAITING) && probe_free_caller(p))
		probe_add_waiting(p, true);
	call = probe_first_at(p, PROBE_WAITING);
	if (!call)
		return;
	p->people->answering = false;
	probe_await_turn(p, linger_ns(p, QUEUE_NS));
	p->work->waits_ns = probe_now(p) - call->dialed_ns;
	probe_end_call(call);
}

/* Without a queue, the wrap-up time shows only in that callers are turned away. */
static void learn_rest(struct probe *p)
{
	struct probe_work *w = p->work;

	for (int64_t rest_ns = FIRST_REST_NS; rest_ns < linger_ns(p, 2 * LINGER_NS); rest_ns *= 2) {
		probe_end_calls(p);
		if (probe_add_served(p, true, delivery_ns(p)) &&
		    fill_agents(p, w->serves) == w->serves)
			return;
		w->answer_ns = MAX(w->answer_ns, rest_ns);
	}
}

/* Enough to occupy all agents, or all of the application's lines, and to fill a queue. */
static void report_wanted_callers(struct probe *p)
{
	const struct probe_work *w = p->work;
	unsigned lines = 0, wanted;

	for (const struct probe_line *line = p->view.lines; line; line = line->hh.next)
		lines += line->open && line->device->kind != SIM_ROUTE_POINT;
	if (w->queue)
		wanted = w->serves + PROBE_QUEUED;
	else if (w->agents) /* it need not observe them */
		wanted = MAX(lines, 2 * w->serves) + PROBE_QUEUED;
	else
		wanted = lines + PROBE_QUEUED;
	wanted = MIN(wanted, PROBE_CALLS_MAX);
	if (wanted > w->callers_n)
		probe_found(p, "lacks_callers", json_integer(wanted - (unsigned)w->callers_n));
}

static bool has_leg_at(const struct probe *p, unsigned callmanager)
{
	for (const struct probe_call *call = p->view.calls; call <= p->view.call; call++) {
		if (probe_view_home(&p->view, call->caller) == callmanager)
			return true;
		for (const struct probe_leg *leg = call->legs; leg < call->legs + call->legs_n;
		     leg++)
			if (leg->line->device->kind != SIM_PHONE &&
			    leg->line->callmanager == callmanager)
				return true;
	}
	return false;
}

/* An agent whose CallManager can fail without the callers who wait. */
static void report_separate_agent(struct probe *p)
{
	for (const struct ledger_agent *a = p->people->ledger->agents; a; a = a->hh.next) {
		const struct sim_device *phone = sim_topology_device(p->topology, a->name);
		const unsigned home = phone && a->person ? probe_view_home(&p->view, phone) : 0;

		if (home && !has_leg_at(p, home)) {
			probe_found(p, "agent",
				    json_pack("{s:o, s:i}", "device", sim_json_text(a->name),
					      "callmanager", (int)home));
			return;
		}
	}
}

void probe_learn_crowd(struct probe *p)
{
	struct probe_work *w = p->work;
	unsigned waiting, turns;
	bool limited, bounced;

	if (probe_place_of(p, p->call) != PROBE_DELIVERED)
		return;
	probe_show(p, "callers who wait for their turn");
	w->burst = (unsigned)w->callers_n;
	probe_choose_callers(p, probe_sample_destinations(p));
	w->serves = fill_agents(p, PROBE_CALLS_MAX - 2);
	limited = probe_place_of(p, p->call) != PROBE_DELIVERED && fill_queue(p);
	waiting = probe_count_at(p, PROBE_WAITING);
	bounced = probe_is_bounced(p->call);
	turns = count_turns(p, PROBE_QUEUED);
	w->queue = limited && turns == PROBE_QUEUED ? waiting : turns;
	w->doubles = probe_doubled(p) || bounced;
	probe_found(p, "queued", json_integer(turns == PROBE_QUEUED ? waiting : turns));
	probe_found(p, "queue_is_full",
		    json_boolean(limited || turns < MIN(waiting, PROBE_QUEUED)));
	if (!limited && turns == MIN(waiting, PROBE_QUEUED))
		report_wanted_callers(p);
	if (w->queue && w->agents)
		report_separate_agent(p);
	if (w->queue)
		learn_patience(p);
	else
		allow_delivered(p);
	if (w->agents && !w->queue && !w->doubles && limited)
		learn_rest(p);
	probe_end_calls(p);
	w->callers_n = MAX(w->burst, MIN(w->callers_n, w->serves + w->queue + 1));
}
