/* The probe's callers and agents: placing calls, pressing keys and hanging up. */
#include "sim/script/drill/probe.h"

#include "sim/topology/trunk_place.h"
#include "sim/verb/expectation.h"

#define ANSWER_NS (PROBE_SECOND / 5)
#define ALONE_NS  (10 * PROBE_SECOND)
#define KEY_NS	  (PROBE_SECOND / 10)

static struct traffic *start_traffic(struct probe *p)
{
	const struct traffic_plan plan = { .answer_ns = ANSWER_NS, .alone_ns = ALONE_NS };
	struct traffic *t = traffic_start(p->e->host, &plan);

	snprintf(t->plan.to, sizeof(t->plan.to), "%s", p->works->number);
	t->answering = false;
	return t;
}

void probe_callers_begin(struct probe *p)
{
	p->people = start_traffic(p);
	p->placing = p->samplers = start_traffic(p);
	p->samplers->unlisted = true;
}

/* Otherwise the host keeps them for the report. */
void probe_callers_end(struct probe *p)
{
	if (!p->e->run->options.attached)
		return;
	traffic_destroy(&p->people);
	traffic_destroy(&p->samplers);
}

void probe_update(struct probe *p)
{
	ledger_update(p->people->ledger);
	for (struct probe_call *call = p->view.calls; call <= p->view.call; call++)
		if (call->entry)
			call->key_ns = traffic_keys_of(call->traffic, call->entry)->last_ns;
	probe_view_update(&p->view);
}

void probe_key(struct probe *p, const char *phone, const char *key)
{
	struct sim_error err = { 0 };
	struct sim_call call = { .verb = sim_verb(SIM_ON_PHONE, key),
				 .host = p->e->host,
				 .subject = phone,
				 .out = stdout,
				 .err = &err };

	if (sim_verb_run(&call) < 0)
		engine_raise_error(p->e->L, &err);
}

/* It is a stand-in device that has the gateway's name and a number of its own, by which its call is told
 * from the others. */
const struct sim_device *probe_gateway_caller(struct probe *p, const char *name, size_t nth)
{
	const struct db_gateway *g = sim_topology_gateway(p->topology, name);
	struct probe_outside *caller = &p->view.outside[nth];

	if (!g || (p->view.gateway && p->view.gateway != g) ||
	    (g->channels && nth >= (size_t)g->channels))
		return NULL;
	if (!p->view.gateway && p->e->host)
		p->view.gateway_node = sim_device_node(p->e->host, g->name);
	p->view.gateway = g;
	snprintf(caller->number, sizeof(caller->number), "%u",
		 TRAFFIC_FIRST_NUMBER + (unsigned)nth);
	caller->line.dn = caller->number;
	caller->device = (struct sim_device){ .name = g->name,
					      .outside = true,
					      .pool = g->pool,
					      .lines = &caller->line,
					      .lines_n = 1 };
	return &caller->device;
}

/* ---- calling ------------------------------------------------------------------------- */

void probe_account(struct probe *p)
{
	struct ledger *l = p->people->ledger;

	p->placing = p->people;
	p->agents_rest = p->work->agents;
	l->needs_person = p->work->agents;
	l->margin_ns = p->work->answer_ns + p->pause_ns / 2;
	/* A fault can keep the first call from showing which devices it depends on. */
	for (const struct probe_line *line = p->view.lines; line; line = line->hh.next)
		if (!strcmp(probe_line_number(line), p->work->number))
			ledger_add_device(l, line->device->name);
}

void probe_place(struct probe *p, const struct sim_device *caller, bool alone)
{
	struct probe_view *v = &p->view;

	if (!caller)
		engine_raise(p->e->L, SIM_USAGE, "probe: give a caller, or use learn first");
	p->call = v->call = alone ? v->calls : v->call + 1;
	*p->call = (struct probe_call){ .caller = caller,
					.dialed_ns = probe_now(p),
					.traffic = p->placing };
	p->call->entry =
		traffic_place(p->placing, caller->name, caller->lines->dn, p->work->number);
	v->refused = NULL;
}

void probe_give_keys(struct probe *p, struct probe_call *call)
{
	if (call->dialed_ns && !traffic_keys_of(call->traffic, call->entry)->left)
		traffic_give_keys(call->traffic, call->entry, p->work->keys);
}

bool probe_has_keys_left(const struct probe_call *call)
{
	const struct probe_leg *leg = probe_call_leg(call);

	return call->dialed_ns && traffic_keys_of(call->traffic, call->entry)->due && leg &&
	       leg->connected;
}

bool probe_connect(struct probe *p)
{
	const struct probe_call *call = p->call;
	const int64_t since = probe_now(p);

	call->traffic->answering = !(p->work->actions & PROBE_ANSWER);
	traffic_answer_by(call->traffic, since);
	while (!call->caller_connected && !probe_expired(p, since, PROBE_SETTLE_NS))
		probe_tick(p);
	call->traffic->answering = false;
	return call->caller_connected;
}

/* ---- hanging up ---------------------------------------------------------------------- */

/* The application may leave it to the consulted party to end its call. */
static void end_consultation(struct probe *p, const struct probe_call *call)
{
	if (!call->ringing || !(call->done & PROBE_CONSULT) ||
	    call->done & (PROBE_TRANSFER | PROBE_CONFERENCE))
		return;
	probe_key(p, call->ringing, "answer");
	probe_pause(p, KEY_NS);
	probe_key(p, call->ringing, "hangup");
	probe_pause(p, KEY_NS);
}

void probe_end_call(struct probe_call *call)
{
	if (call->dialed_ns)
		traffic_hang_up(call->traffic, call->entry);
	call->dialed_ns = 0;
	call->at_fault.dependent = false;
}

void probe_hang_up(struct probe *p)
{
	struct probe_view *v = &p->view;
	bool any = false;

	p->placing = p->samplers;
	p->people->answering = false;
	p->interrupted.unjudged = false;
	/* The latest first, or a call that waits would get the place of an earlier one. */
	for (size_t i = (size_t)(v->call - v->calls) + 1; i-- > 0;) {
		any = any || v->calls[i].dialed_ns;
		probe_end_call(&v->calls[i]);
	}
	if (!any)
		return;
	probe_pause(p, PROBE_RELEASE_NS);
	for (const struct probe_call *call = v->calls; call <= v->call; call++)
		end_consultation(p, call);
}

void probe_rest(struct probe *p)
{
	probe_pause(p, p->work->rests_ns + (p->agents_rest ? p->work->answer_ns : 0));
	p->agents_rest = false;
}

void probe_end_calls(struct probe *p)
{
	int64_t since = probe_now(p);

	probe_hang_up(p);
	for (const struct probe_call *call = p->view.calls; call <= p->view.call; call++)
		while (probe_call_leg(call) && !probe_expired(p, since, PROBE_SETTLE_NS))
			probe_tick(p);
	probe_rest(p);
}
