/* rehome why NUMBER [--from DEVICE]: a CallManager routes a trial call, and its story is the answer. */
#include "sim/verb/show/why_private.h"

#include <string.h>

#include "common/base/e164.h"
#include "common/base/quick_text.h"
#include "common/base/shell_text.h"
#include "common/base/srst.h"
#include "common/db/db.h"
#include "sim/host/fault/wan.h"
#include "sim/state/effects.h"
#include "sim/topology/nearest.h"
#include "sim/topology/trunk_place.h"
#include "sim/verb/device_number.h"
#include "sim/verb/expectation.h"

/* A trial takes a few signals, unless a node that it needs is silent. */
#define VIRTUAL_WAIT_NS INT64_C(250000000)
#define OFFERS_MAX	4

struct trial {
	struct effects *effects;
	uint32_t id;
};

static struct call *call_of(const struct trial *t)
{
	effects_update(t->effects);
	return calls_trial(effects_state(t->effects)->calls, t->id);
}

static bool is_over(void *arg)
{
	const struct call *c = call_of(arg);

	return c && call_is_over(c);
}

/* The node at which a call from the device or gateway arrives, or 0. */
static uint8_t node_of(struct sim_host *host, const char *name, bool gateway)
{
	struct state_explanation x = { .state = state_read(host, name) };
	uint8_t node;

	(gateway ? state_explain_gateway : state_explain_device)(&x, name);
	node = x.server && x.standing != STANDING_OUT ? x.server->node : 0;
	state_explanation_free(&x);
	state_destroy(&x.state);
	return node;
}

/* A CallManager still offers calls to a device whose loss it has not noticed. If that holds for all
 * devices of the trial, it is the result, and so comes before the story. Time may pass. */
static void say_if_none_rings(struct sim_why *w, const struct call *c)
{
	const struct sim_topology *t = sim_host_options(w->call->host)->topology;
	char names[OFFERS_MAX][DB_NAME];
	size_t n = 0;

	for (const struct call_step *s = c->steps; s; s = s->next) {
		if (s->note->kind != NOTED(OFFERED))
			continue;
		if (n == OFFERS_MAX || !sim_topology_device(t, s->note->device))
			return;
		text_copy(names[n++], DB_NAME, s->note->device);
	}
	for (size_t i = 0; i < n; i++)
		if (node_of(w->call->host, names[i], false))
			return;
	if (n)
		sim_why_say(w,
			    "Nothing would ring, because %s %s out of service. The CallManager has "
			    "not noticed that yet:",
			    names[0], n > 1 ? "and the other devices are" : "is");
}

/* NULL with an error. */
static struct call *try_call(struct sim_why *w, uint8_t node, CcTestCall *request,
			     const char *calling)
{
	struct sim_host *host = w->call->host;
	struct trial t = { effects_of(host, false), 0 };
	struct call *c;

	request->called = (char *)w->name;
	t.id = calls_try(host, node, request, w->call->err);
	if (!t.id)
		return NULL;
	sim_host_until(host, is_over, &t,
		       sim_host_now(host) + sim_host_slack(host, NULL) +
			       (sim_host_is_virtual(host) ? VIRTUAL_WAIT_NS : STATE_ANSWER_NS));
	c = call_of(&t);
	if (c && call_is_over(c) && c->outcome == CALL_OFFERED && w->call->interactive &&
	    !w->call->compared) {
		say_if_none_rings(w, c);
		c = call_of(&t);
	}
	if (!c) {
		sim_fail(w->call->err, SIM_UNKNOWN, "why: the CallManager on %s does not answer",
			 state_node_name(w->state, node).text);
		return NULL;
	}
	text_copy(c->calling, sizeof(c->calling), calling);
	text_copy(c->dialed, sizeof(c->dialed), w->name);
	return c;
}

static uint8_t first_ready(struct sim_host *host, uint32_t nodes)
{
	for (uint8_t node = 1; node <= SDL_NODES_MAX; node++) {
		const struct sim_program *p = sim_host_program_at(host, node, SDL_APP_CALLMANAGER);

		if (nodes >> node & 1 && p && p->state == SIM_READY)
			return node;
	}
	return 0;
}

/* The caller's line is the one that was named, or else its first. */
static int find_line(struct sim_why *w, const char *device, const char *named, struct db_line *line)
{
	struct db_device d;
	size_t i = 0;
	bool found;

	if (!state_configured(sim_host_options(w->call->host)->db, device, &d))
		return sim_fail(w->call->err, SIM_UNKNOWN, "why: cannot read %s from the database",
				device);
	while (i < d.n_lines && !e164_same(d.lines[i].dn, named))
		i++;
	found = d.n_lines > 0;
	if (found)
		*line = d.lines[i < d.n_lines ? i : 0];
	db_device_free(&d);
	return found ? 0 : sim_fail(w->call->err, SIM_USAGE, "why: --from: %s has no line", device);
}

/* Whether a call can still fail at its answer, for lack of an MTP or transcoder. */
static bool may_need_resource(struct sim_host *host, uint8_t node)
{
	const struct sim_topology *t = sim_host_options(host)->topology;
	struct param_set params;
	bool may;

	sim_host_params(host, node, &params);
	may = param_value(&params, PARAM_FAIL_CALL_WITHOUT_MTP) || t->media_resources_n;
	for (size_t i = 0; i < t->sip_trunks_n; i++)
		may |= t->sip_trunks[i].codecs > DB_CODECS_ANY;
	for (size_t i = 0; i < t->gateways_n; i++)
		may |= t->gateways[i].codecs > DB_CODECS_ANY;
	return may;
}

bool sim_why_is_number(const char *name)
{
	return *name && !name[strspn(name, "0123456789*#+")] && strlen(name) < CALL_NUMBER_SIZE - 1;
}

int sim_why_from(struct sim_why *w, const char *from)
{
	const struct sim_host_options *o = sim_host_options(w->call->host);
	const struct db_trunk *trunk = sim_topology_trunk(o->topology, from);
	const struct db_gateway *gateway = sim_topology_gateway(o->topology, from);
	const char *name = trunk ? trunk->name : gateway ? gateway->name : e164_plain(from);
	CcTestCall request = CC_TEST_CALL__INIT;
	char device[DB_NAME];
	struct db_line line = { 0 };
	struct sim_nearest near;
	const struct call *c;
	uint8_t node;

	if (!sim_why_is_number(w->name))
		return sim_fail(w->call->err, SIM_USAGE,
				"why: with --from, give the number that is dialed: up to 50 of "
				"0-9, *, # and +");
	request.complete = request.external = trunk || gateway;
	if (!request.external && sim_device_resolve(o->topology, o->db, &name, w->call->err) < 0)
		return -1;
	if (!request.external && !sim_topology_device(o->topology, name))
		return sim_fail(w->call->err, SIM_USAGE,
				"why: --from: there is no device, trunk or gateway '%s'%s", from,
				sim_nearest_device(&near, o->topology, from));
	text_copy(request.device = device, sizeof(device), name);
	if (!request.external && find_line(w, device, e164_plain(from), &line) < 0)
		return -1;
	if (!request.external) {
		request.dn = (char *)e164_plain(line.dn);
		request.partition = *line.partition ? line.partition : NULL;
	}
	node = trunk ? first_ready(w->call->host, sim_trunk_nodes(o->topology, trunk))
		     : node_of(w->call->host, device, gateway != NULL);
	if (srst_is_router(node) &&
	    !request.external) { /* which has partitions only for its sites */
		snprintf(line.partition, sizeof(line.partition), SRST_PARTITION,
			 sim_wan_site_of_device(w->call->host,
						sim_topology_device(o->topology, device), NULL));
		request.partition = node == SRST_NODE_SHARED ? line.partition : NULL;
	}
	if (!node) {
		sim_why_say(w,
			    "A call from %s to %s would fail, because no CallManager serves the "
			    "caller.",
			    from, w->name);
		text_copy(w->subject, sizeof(w->subject), device);
		w->name = w->subject;
		w->no_last_call = true;
		return sim_why_name(w);
	}
	c = try_call(w, node, &request, from);
	if (c)
		sim_why_story(w, c, device);
	if (c && c->outcome != CALL_FAILED && !srst_is_router(node) &&
	    may_need_resource(w->call->host, node))
		sim_why_say(w, "Not checked: an MTP or transcoder, which is chosen only when a "
			       "call is answered.");
	return c ? 0 : -1;
}

int sim_why_number(struct sim_why *w)
{
	const struct sim_topology *t = sim_host_options(w->call->host)->topology;
	const uint8_t node = first_ready(w->call->host, UINT32_MAX);
	CcTestCall request = CC_TEST_CALL__INIT;
	char partition[DB_NAME] = "";
	const struct call *c;
	struct sim_nearest near;

	for (size_t i = 0; i < t->pickup_groups_n; i++)
		if (!strcmp(t->pickup_groups[i].number, w->name)) {
			sim_why_say(
				w, "%s is the number of the pickup group %s, and cannot be called.",
				w->name, t->pickup_groups[i].name);
			return 0;
		}
	if (!node)
		return sim_fail(w->call->err, SIM_UNKNOWN,
				"why: no CallManager is running to analyze %s", w->name);
	request.device = (char *)"rehome why";
	request.complete = true;
	c = try_call(w, node, &request, "");
	/* The caller is not known, so it is one that reaches the number. */
	if (c && c->steps && c->steps->note->kind == NOTED(NO_MATCH) &&
	    *c->steps->note->partition && !c->steps->note->prefix) {
		text_copy(request.partition = partition, sizeof(partition),
			  c->steps->note->partition);
		c = try_call(w, node, &request, "");
	}
	if (!c)
		return -1;
	if (c->steps && c->steps->note->kind == NOTED(NO_MATCH)) {
		sim_nearest_device(&near, sim_host_options(w->call->host)->topology, w->name);
		sim_why_say(
			w, "%s is not assigned: no number or pattern in any partition matches it%s",
			w->name, *sim_nearest_hint(&near) ? near.says : ".");
		return 0;
	}
	sim_why_story(w, c, NULL);
	if (*partition)
		sim_why_say(w,
			    "That holds for callers who reach partition %s. To check one, run "
			    "'rehome why %s --from DEVICE'.",
			    partition, SHELL_WORD(w->name));
	return 0;
}
