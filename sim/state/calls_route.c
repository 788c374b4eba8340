/* Where a call went: its gateway and digits, who answered, and its audio. */
#include "sim/state/calls.h"

#include <string.h>

/* Whether the trunk or gateway gave the call up before an answer. One that rang in vain has not. */
static bool has_refused(const struct call *c, const struct call_party *way)
{
	bool offered = false, refused = false;

	for (const struct call_step *s = c->steps; s; s = s->next) {
		const NoteKind kind = s->note->kind;

		if (strcmp(s->note->device, way->device->name) != 0)
			continue;
		if (kind == NOTED(OFFERED) || kind == NOTED(ANSWERED)) {
			offered = kind == NOTED(OFFERED);
			refused = false;
		}
		refused |= offered && kind != NOTED(NO_ANSWER) && call_step_is_obstacle(s);
	}
	return refused && !call_party_is_present(way);
}

/* Of a gateway, this takes the channel and not the CallManager's leg, which also exists if the
 * gateway is full or does not respond. */
static void find_gateway(const struct call *c, struct call_route *route)
{
	const struct call_party *way = NULL;

	for (const struct call_party *p = c->parties; p; p = p->next)
		if (!p->outgoing && (p->role == ROLE_GATEWAY || p->role == ROLE_TRUNK_CALL))
			way = p;
	if (!way || has_refused(c, way))
		return;
	route->gateway = way->device->name;
	route->is_trunk = way->role == ROLE_TRUNK_CALL;
	route->sent = way->line;
	route->sent_calling = way->far;
}

static void find_audio(const struct call *c, struct call_route *route)
{
	const struct call_party *ends[2] = { NULL, NULL };
	size_t n = 0;
	bool there, back;

	for (const struct call_party *p = c->parties; p; p = p->next)
		if (call_party_is_present(p) && p->role != ROLE_GATEWAY && n++ < 2)
			ends[n - 1] = p;
	if (n != 2 || !c->answered)
		return;
	there = !call_is_silent(c) && call_audio_flows(ends[0], ends[1]);
	back = !call_is_silent(c) && call_audio_flows(ends[1], ends[0]);
	if (there == back) {
		route->audio = there ? CALL_AUDIO_BOTH : CALL_AUDIO_NONE;
		return;
	}
	route->audio = CALL_AUDIO_ONE_WAY;
	route->audio_from = ends[back]->line;
	route->audio_to = ends[there]->line;
}

struct call_route call_route(const struct call *c)
{
	struct call_route route = { 0 };

	for (const struct call_step *s = c->steps; s; s = s->next) {
		const CallNote *n = s->note;

		if (n->kind == NOTED(ANSWERED)) {
			route.answered_by = n->device;
			route.answered_line = n->number;
		} else if (n->kind == NOTED(JOINED)) {
			route.answered_by = route.answered_line = NULL;
		} else if (c->trial > CALL_FORETOLD && n->kind == NOTED(OFFERED) &&
			   n->device_kind == DEVICE_KIND__DEVICE_SIP_TRUNK) {
			route.gateway = n->device;
			route.sent = n->number;
		}
	}
	/* A party that a transfer has brought in has answered in another call. */
	for (const struct call_party *p = c->parties; p && !route.answered_by; p = p->next)
		if (p->role && !p->outgoing && call_party_is_present(p) &&
		    (p->state == CTI_CALL_STATE__CONNECTED || p->state == CTI_CALL_STATE__ONHOLD)) {
			route.answered_by = p->device->name;
			route.answered_line = p->line;
		}
	find_gateway(c, &route);
	find_audio(c, &route);
	return route;
}
