/* Has a CallManager route a trial call, which ends before anything rings. */
#include "sim/verb/show/why_private.h"

#include <string.h>

#include "common/base/e164.h"
#include "common/base/quick_text.h"
#include "common/base/shell_text.h"
#include "common/base/srst.h"
#include "sim/base/json_text.h"
#include "sim/host/fault/wan.h"
#include "sim/state/effects.h"
#include "sim/topology/nearest.h"
#include "sim/topology/trunk_place.h"

/* A trial takes a few signals, unless a node that it needs is silent. */
#define VIRTUAL_WAIT_NS INT64_C(250000000)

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

bool sim_why_may_need_resource(struct sim_host *host, const struct call *c)
{
	const struct sim_topology *t = sim_host_options(host)->topology;
	struct param_set params;
	bool may;

	if (!c->steps || srst_is_router(c->steps->node))
		return false;
	sim_host_params(host, c->steps->node, &params);
	may = param_value(&params, PARAM_FAIL_CALL_WITHOUT_MTP) || t->media_resources_n;
	for (size_t i = 0; i < t->sip_trunks_n; i++)
		may |= t->sip_trunks[i].codecs > DB_CODECS_ANY;
	for (size_t i = 0; i < t->gateways_n; i++)
		may |= t->gateways[i].codecs > DB_CODECS_ANY;
	return may;
}

/* What the CallManager cannot see: the state of the devices that it offers the call to, of the paths to
 * them, and of the MTPs and transcoders. */
static json_t *unseen(struct sim_why *w, const struct call *c, const char *caller, bool resources)
{
	const struct sim_topology *t = sim_host_options(w->call->host)->topology;
	json_t *suspects = sim_why_suspects(w->call->host, c, caller, true);

	for (size_t i = 0; resources && i < t->media_resources_n; i++)
		if ((t->media_resources[i].type == MEDIA_TYPE__MEDIA_MTP ||
		     t->media_resources[i].type == MEDIA_TYPE__MEDIA_TRANSCODER) &&
		    !sim_why_server(w->call->host, t->media_resources[i].name))
			json_object_set_new(json_object_get(suspects, "names"),
					    t->media_resources[i].name, json_true());
	return suspects;
}

/* Tells a trial that the CallManager has not refused. */
static void tell_offer(struct sim_why *w, const struct call *c, const char *caller, bool resources,
		       const char *because)
{
	const struct call_names names = sim_why_names(w->call->host);
	json_t *all = sim_why_suspects(w->call->host, c, caller, false);
	json_t *ahead = unseen(w, c, caller, resources), *facts;
	struct sim_why steps = sim_why_gather(w->call, w->name);
	char line[SIM_WHY_TEXT_SIZE], from[CALL_NUMBER_SIZE + 8] = "";
	struct sdl_text text = sdl_text_in(line, sizeof(line));
	bool blocked = call_is_over(c); /* otherwise the headline says so */

	call_headline(&names, c, &text);
	if (*c->calling)
		snprintf(from, sizeof(from), "from %s ", c->calling);
	sim_why_steps(&steps, c, caller);
	facts = sim_why_present(w, ahead); /* time may pass, which can free the call */
	blocked &= json_array_size(facts) > 0;
	sim_why_followed(&steps, REACH_CALLMANAGER, blocked ? "unknown" : NULL);
	if (blocked)
		sim_why_say(w,
			    "A call %sto %s may fail at an obstacle that the CallManager does not "
			    "see; it was followed only until it is offered, because %s.",
			    from, w->name, because);
	else
		sim_why_say(w, "%.*s" SIM_WHY_PARTIAL "%s.", (int)strlen(line) - 1, line, because);
	sim_why_repeat(w, steps.json);
	json_object_update(json_object_get(all, "names"), json_object_get(ahead, "names"));
	sim_why_now(w, sim_why_present(w, all));
	json_decref(facts);
	json_decref(ahead);
	json_decref(all);
}

/* because: why the call was not placed. */
static void tell(struct sim_why *w, const struct call *c, const char *caller, const char *because)
{
	const bool passes = c->outcome != CALL_FAILED;
	const bool resources = passes && caller && sim_why_may_need_resource(w->call->host, c);

	if (passes) {
		tell_offer(w, c, caller, resources, because);
	} else {
		sim_why_story(w, c, caller);
		sim_why_followed(w, REACH_END, NULL);
	}
	if (resources)
		sim_why_say(w, "Not checked: an MTP or transcoder, which only a real call takes.");
}

int sim_why_trial(struct sim_why *w, const struct sim_caller *caller, const char *because)
{
	struct sim_host *host = w->call->host;
	const struct sim_topology *t = sim_host_options(host)->topology;
	const struct db_trunk *trunk = sim_topology_trunk(t, caller->device);
	const struct sim_device *device = sim_topology_device(t, caller->device);
	const uint8_t node = trunk ? first_ready(host, sim_trunk_nodes(t, trunk))
				   : sim_why_server(host, caller->device);
	CcTestCall request = CC_TEST_CALL__INIT;
	char site[DB_NAME];
	struct call *c;

	if (!node)
		return 1;
	request.device = (char *)caller->device;
	request.complete = request.external = !device;
	request.dn = device ? (char *)e164_plain(caller->line.dn) : NULL;
	request.partition = *caller->line.partition ? (char *)caller->line.partition : NULL;
	if (srst_is_router(node) && device) { /* which has partitions only for its sites */
		snprintf(site, sizeof(site), SRST_PARTITION,
			 sim_wan_site_of_device(host, device, NULL));
		request.partition = node == SRST_NODE_SHARED ? site : NULL;
	}
	c = try_call(w, node, &request, caller->name);
	if (c)
		tell(w, c, caller->device, because);
	return c ? 0 : -1;
}

int sim_why_number(struct sim_why *w)
{
	const struct sim_topology *t = sim_host_options(w->call->host)->topology;
	const uint8_t node = first_ready(w->call->host, UINT32_MAX);
	CcTestCall request = CC_TEST_CALL__INIT;
	char partition[DB_NAME] = "";
	struct call *c;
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
	tell(w, c, NULL, "no caller was given");
	if (*partition)
		sim_why_say(w,
			    "That holds for callers who reach partition %s. To check one, run "
			    "'rehome why %s --from DEVICE'.",
			    partition, SHELL_WORD(w->name));
	return 0;
}
