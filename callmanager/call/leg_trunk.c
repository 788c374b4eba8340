/* A leg's part in routing over SIP trunks. The caller's leg offers the call to the first trunk of its
 * route, at each node that runs it, until one takes it. If that trunk fails later, its leg sends the
 * rest of the route back in a redirect. */
#include "callmanager/call/leg.h"

#include <string.h>

#include "common/base/srst.h"

void leg_forget_route(struct leg *leg)
{
	free(leg->route);
	leg->route = NULL;
}

static void report_exhausted(struct sdl_process *self, const CcRoute *route, uint32_t cause)
{
	const struct leg *leg = sdl_data(self);
	const struct alarm_param params[] = { { "RouteListName", route->route_list },
					      { "Reason", cause_name(CAUSE_CALL, (int)cause) } };

	CM_NOTE(self, leg->gci, ROUTE_EXHAUSTED, .group = route->route_list, .cause = cause);
	if (route->route_list && !leg->trial && !srst_is_router(sdl_self(self).node))
		sdl_alarm(self, ALARM_RouteListExhausted, params, params[1].value ? 2 : 1);
}

static void drop_node(CcRouteStep *step)
{
	memmove(step->node, step->node + 1, --step->n_node * sizeof(*step->node));
}

/* Returns the first node of the step that can be reached, or 0. */
static uint8_t next_node(struct sdl_process *self, CcRouteStep *step)
{
	const struct leg *leg = sdl_data(self);
	uint64_t skipped = 0;

	for (; step->n_node; drop_node(step)) {
		if (step->node[0] <= SRST_NODE_LAST &&
		    sdl_link_up(self, (uint8_t)step->node[0], SDL_APP_CALLMANAGER))
			break;
		skipped |= cm_node_bit(step->node[0]);
	}
	if (skipped)
		CM_NOTE(self, leg->gci, NODE_UNREACHABLE, .device = step->trunk, .nodes = skipped);
	return step->n_node ? (uint8_t)step->node[0] : 0;
}

uint32_t leg_offer_to_trunk(struct sdl_process *self)
{
	struct leg *leg = sdl_data(self);
	CcRoute rest = *leg->route;
	const uint32_t cause = rest.cause ? rest.cause : CAUSE_CALL_TEMPORARYFAILURE;

	for (; rest.n_step; rest.step++, rest.n_step--) {
		const uint8_t node = next_node(self, rest.step[0]);

		if (!node)
			continue;
		drop_node(rest.step[0]);
		leg_set_up_trunk(self, node, &rest);
		return 0;
	}
	report_exhausted(self, &rest, cause);
	leg_forget_route(leg);
	return cause;
}

int leg_try_trunk(struct sdl_process *self)
{
	const uint32_t cause = leg_offer_to_trunk(self);

	return cause ? leg_not_routed(self, cause) : sdl_state(self);
}

/* Moves the node to the front, if it runs the trunk. */
static void prefer(CcRouteStep *step, uint32_t node)
{
	for (size_t i = 1; i < step->n_node; i++)
		if (step->node[i] == node) {
			memmove(step->node + 1, step->node, i * sizeof(*step->node));
			step->node[0] = node;
		}
}

void leg_set_route(struct sdl_process *self, const CcRoute *route)
{
	struct leg *leg = sdl_data(self);

	leg_forget_route(leg);
	leg->route = msg_clone(route);
	for (size_t i = 0; i < route->n_step; i++)
		prefer(leg->route->step[i],
		       route->step[i]->has_first ? route->step[i]->first : sdl_self(self).node);
}

int leg_reroute(struct sdl_process *self, const CcDeviceRelease *req)
{
	struct leg *leg = sdl_data(self);
	CcRedirect redirect = CC_REDIRECT__INIT;

	leg_note(self, CM_NOTE_OF(RELEASED, .cause = req->cause));
	if (!req->route->n_step) {
		report_exhausted(self, req->route, req->cause);
		return leg_clear(self, req->cause);
	}
	redirect.destination = leg->is->line->dn;
	redirect.route = req->route;
	return leg_ask_redirect(self, &redirect, leg->reason);
}

static void set_external(struct cm_kept_party *kept, const char *number)
{
	struct cm_party party;

	cm_party_set(&party, number, NULL);
	party.kind = CM_PARTY_EXTERNAL;
	cm_party_keep(kept, &party);
}

void leg_take_diversion(struct leg *leg)
{
	const CcTrunkCall *call = leg->is->trunk_call;

	if (!call || !call->has_reason)
		return;
	set_external(&leg->original_called, call->original_called);
	set_external(&leg->last_redirecting, call->last_redirecting);
	leg->reason = call->reason;
}
