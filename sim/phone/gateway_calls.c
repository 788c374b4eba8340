/* A Gateway's channels, and the commands that play the parties in the telephone network. */
#include "sim/phone/gateway.h"

#include <stdlib.h>
#include <string.h>
#include <utlist.h>

#include "common/base/checked.h"
#include "common/base/cti_error.h"
#include "common/base/srst.h"
#include "common/msg/clone.h"
#include "sim/base/display.h"
#include "sim/phone/keys.h"

#define DEFAULT_CALLER "5550100"
#define CAUSE_MAX      127
#define TEXT_SIZE      500

static const struct {
	enum display_state display;
	CtiCallState cti;
} meanings[] = {
	[GATEWAY_CALL__STATE__Calling] = { DISPLAY_DIALING, CTI_CALL_STATE__PROCEEDING },
	[GATEWAY_CALL__STATE__RingOut] = { DISPLAY_RINGBACK, CTI_CALL_STATE__RINGBACK },
	[GATEWAY_CALL__STATE__Offered] = { DISPLAY_CHANGING, CTI_CALL_STATE__OFFERING },
	[GATEWAY_CALL__STATE__RingIn] = { DISPLAY_RINGING, CTI_CALL_STATE__ACCEPTED },
	[GATEWAY_CALL__STATE__Connected] = { DISPLAY_CONNECTED, CTI_CALL_STATE__CONNECTED },
	[GATEWAY_CALL__STATE__Preserved] = { DISPLAY_CONNECTED, CTI_CALL_STATE__CONNECTED },
	[GATEWAY_CALL__STATE__Ended] = { DISPLAY_IDLE, CTI_CALL_STATE__IDLE },
};

CtiCallState gateway_cti_state(GatewayCall__State state)
{
	return (unsigned)state < GATEWAY_CALL__STATE__Ended ? meanings[state].cti
							    : CTI_CALL_STATE__IDLE;
}

/* ---- channels ------------------------------------------------------------------------------- */

uint32_t gateway_calls(const struct gateway *g)
{
	uint32_t n = 0;

	for (const struct gateway_slot *s = g->slots; s; s = s->next)
		n++;
	return n;
}

void gateway_tell_channels(struct sdl_process *self, uint16_t number, const void *msg)
{
	const struct gateway *g = sdl_data(self);

	for (const struct gateway_slot *s = g->slots; s; s = s->next)
		sdl_send(self, s->pid, number, msg);
}

/* The lowest, or 0 if all are in use. */
static uint32_t free_channel(const struct gateway *g)
{
	const uint32_t limit = g->is->channels && g->is->channels < GATEWAY_PORTS ? g->is->channels
										  : GATEWAY_PORTS;
	bool used[GATEWAY_PORTS + 2] = { false };
	uint32_t channel = 1;

	for (const struct gateway_slot *s = g->slots; s; s = s->next)
		used[s->channel] = true;
	while (used[channel])
		channel++;
	return channel <= limit ? channel : 0;
}

static struct gateway_slot *start_channel(struct sdl_process *self, GatewayChannelStart *start)
{
	struct gateway *g = sdl_data(self);
	struct gateway_slot *s = checked_calloc(1, sizeof(*s));

	s->pid = sdl_create(self, &sim_gateway_channel);
	s->cdpc = sdl_pid_unpack(start->cdpc);
	s->channel = start->channel = free_channel(g);
	s->calling = checked_strdup(start->setup->calling);
	LL_PREPEND(g->slots, s);
	start->gateway = g->is;
	start->unreachable = g->unreachable;
	sdl_send(self, s->pid, SIG_GatewayChannelStart, start);
	gateway_calls_changed(self);
	return s;
}

static void act(struct sdl_process *self, struct gateway_slot *s, const GatewayAction *action)
{
	s->answered |= action->kind == GATEWAY_ACTION__KIND__ANSWER;
	s->released |= action->kind == GATEWAY_ACTION__KIND__RELEASE;
	sdl_send(self, s->pid, SIG_GatewayAction, action);
}

/* By its own process or by the CallManager's. */
static struct gateway_slot *slot_of(const struct gateway *g, struct sdl_pid pid)
{
	struct gateway_slot *s = g->slots;

	while (s && !sdl_pid_equal(s->pid, pid) && !sdl_pid_equal(s->cdpc, pid))
		s = s->next;
	return s;
}

static void free_slot(struct gateway_slot **list, struct gateway_slot *s)
{
	LL_DELETE(*list, s);
	free(s->calling);
	free(s->call);
	free(s);
}

void gateway_calls_free(struct gateway *g)
{
	while (g->slots)
		free_slot(&g->slots, g->slots);
	while (g->ended)
		free_slot(&g->ended, g->ended);
}

void gateway_tell_path(struct sdl_process *self, const GatewayPath *path)
{
	struct gateway *g = sdl_data(self);

	gateway_tell_channels(self, SIG_GatewayPath, path);
	for (struct gateway_slot *s = g->ended, *next; s; s = next) {
		next = s->next;
		sdl_send(self, s->pid, SIG_GatewayPath, path);
		if (!gateway_has(g->unreachable, s->call->node))
			free_slot(&g->ended, s);
	}
}

static bool is_connected(const struct gateway_slot *s)
{
	return s->answered || (s->call && s->call->state >= GATEWAY_CALL__STATE__Connected);
}

/* A node that it has just left may still send a call, which works like any other. */
int gateway_on_setup(struct sdl_process *self, const struct sdl_signal *sig)
{
	struct gateway *g = sdl_data(self);
	const int needed = !g->is->mgcp			    ? GATEWAY_READY
			   : srst_is_router(sig->from.node) ? GATEWAY_FALLBACK
							    : GATEWAY_REGISTERED;
	GatewayChannelStart start = GATEWAY_CHANNEL_START__INIT;
	GatewayRelease refusal = GATEWAY_RELEASE__INIT;

	refusal.gateway = g->is->gateway;
	if (sdl_state(self) != needed || gateway_has(g->unreachable, sig->from.node))
		refusal.cause = CAUSE_CALL_TEMPORARYFAILURE;
	else if (!free_channel(g))
		refusal.cause = CAUSE_CALL_NOCIRCAVAIL;
	if (refusal.cause) {
		sdl_send(self, sig->from, SIG_GatewayRelease, &refusal);
		return sdl_state(self);
	}
	start.setup = (GatewaySetup *)sig->msg;
	start.has_cdpc = true;
	start.cdpc = sdl_pid_pack(sig->from);
	act(self, start_channel(self, &start), &g->response);
	return sdl_state(self);
}

/* CallManager does not know the channel yet. */
int gateway_on_early(struct sdl_process *self, const struct sdl_signal *sig)
{
	const struct gateway_slot *s = slot_of(sdl_data(self), sig->from);

	if (s)
		sdl_relay(self, s->pid, sig);
	return sdl_state(self);
}

int gateway_on_call(struct sdl_process *self, const struct sdl_signal *sig)
{
	struct gateway *g = sdl_data(self);
	struct gateway_slot *s = slot_of(g, sig->from);
	const GatewayCall *call = sig->msg;

	if (call->state != GATEWAY_CALL__STATE__Ended) {
		free(s->call);
		s->call = msg_clone(call);
		return sdl_state(self);
	}
	if (call->inbound && !(s && (s->released || is_connected(s))))
		g->failure = call->cause;
	if (!s)
		return sdl_state(self);
	if (s->call && gateway_has(g->unreachable, s->call->node)) {
		LL_DELETE(g->slots, s);
		LL_PREPEND(g->ended, s);
	} else {
		free_slot(&g->slots, s);
	}
	gateway_calls_changed(self);
	return sdl_state(self);
}

int gateway_on_audio(struct sdl_process *self, const struct sdl_signal *sig)
{
	slot_of(sdl_data(self), sig->from)->audio =
		(enum display_audio)((const GatewayAudio *)sig->msg)->audio;
	return sdl_state(self);
}

void gateway_calls_about(const struct gateway *g, struct sdl_text *text)
{
	if (g->slots)
		sdl_text_put(text, "busy 1\n");
	sdl_text_put(text, "cause %u\n", g->failure);
	if (g->failure)
		display_put(text, 0,
			    g->failure == CAUSE_CALL_USERBUSY ? DISPLAY_BUSY : DISPLAY_REORDER,
			    DISPLAY_SILENT);
	for (const struct gateway_slot *s = g->slots; s; s = s->next)
		display_put(text, s->pid.inst,
			    s->call ? meanings[s->call->state].display : DISPLAY_CHANGING,
			    s->audio);
}

/* ---- commands ------------------------------------------------------------------------------- */

static uint32_t refuse(struct sdl_text *text, uint32_t result, const char *why)
{
	sdl_text_put(text, "%s", why);
	return result;
}

/* A caller can always dial. If the gateway cannot take the call, the call fails, not the command. */
static void call(struct sdl_process *self, const PhoneCommand *m)
{
	struct gateway *g = sdl_data(self);
	GatewayChannelStart start = GATEWAY_CHANNEL_START__INIT;
	GatewaySetup setup = GATEWAY_SETUP__INIT;
	GatewayCall failed = GATEWAY_CALL__INIT;
	uint32_t nodes[PHONE_GROUP_MAX + 1];

	g->failure = 0;
	setup.gateway = g->is->gateway;
	setup.called = failed.called = m->number;
	setup.calling = failed.calling = m->calling ? m->calling : (char *)DEFAULT_CALLER;
	start.setup = &setup;
	start.node = nodes;
	if (sdl_state(self) == GATEWAY_READY) {
		for (; start.n_node < g->is->n_group; start.n_node++)
			nodes[start.n_node] = g->is->group[start.n_node];
		if (gateway_router(g->is))
			nodes[start.n_node++] = gateway_router(g->is);
	} else if (g->at) {
		nodes[start.n_node++] = g->at;
	}
	if (start.n_node && free_channel(g)) {
		start_channel(self, &start);
		return;
	}
	failed.state = GATEWAY_CALL__STATE__Ended;
	failed.inbound = failed.has_cause = true;
	failed.cause = start.n_node ? CAUSE_CALL_NOCIRCAVAIL : CAUSE_CALL_TEMPORARYFAILURE;
	sdl_send(self, sdl_self(self), SIG_GatewayCall, &failed);
}

static bool is_ringing(const struct gateway_slot *s)
{
	return !sdl_pid_none(s->cdpc) && !is_connected(s);
}

/* Acts on the newest call that suits. NULL stands for any call. */
static uint32_t act_on(struct sdl_process *self, const PhoneCommand *m,
		       bool (*suits)(const struct gateway_slot *), GatewayAction *action,
		       struct sdl_text *text)
{
	struct gateway_slot *s = ((struct gateway *)sdl_data(self))->slots;

	while (s && (s->released || (m->line && s->channel != m->line) || (suits && !suits(s)) ||
		     (m->calling && strcmp(m->calling, s->calling) != 0)))
		s = s->next;
	if (!s) {
		sdl_text_put(text, "there is no %scall%s",
			     !suits		   ? ""
			     : suits == is_ringing ? "ringing "
						   : "connected ",
			     m->line ? " on that channel" : "");
		return CTIERR_ILLEGAL_CALLSTATE;
	}
	if (!suits && is_ringing(s))
		action->cause = CAUSE_CALL_USERBUSY;
	act(self, s, action);
	return CTIERR_SUCCESS;
}

static bool read_response(const char *word, GatewayAction *action)
{
	char *end;
	const unsigned long cause = strtoul(word, &end, 10);

	action->has_cause = !*end && cause >= 1 && cause <= CAUSE_MAX;
	action->cause = (uint32_t)cause;
	action->kind = action->has_cause	 ? GATEWAY_ACTION__KIND__RELEASE
		       : !strcmp(word, "answer") ? GATEWAY_ACTION__KIND__ANSWER
						 : GATEWAY_ACTION__KIND__RING;
	return action->kind != GATEWAY_ACTION__KIND__RING || !strcmp(word, "ring");
}

static uint32_t respond(struct sdl_process *self, const PhoneCommand *m, struct sdl_text *text)
{
	GatewayAction action = GATEWAY_ACTION__INIT;
	const bool rejects = !strcmp(m->verb, "reject");

	if (!rejects && strcmp(m->verb, "respond") != 0)
		return refuse(text, CTIERR_COMMAND_NOT_IMPLEMENTED_ON_DEVICE,
			      "a gateway has the commands call, answer, hangup, dial, reject, "
			      "respond, show, unplug and plug");
	if (!read_response(m->number ? m->number : "17", &action))
		return refuse(text, CTIERR_INVALID_PARAMETER,
			      rejects ? "a gateway rejects with a Q.850 cause from 1 to 127"
				      : "a gateway responds with ring, answer, or a Q.850 cause "
					"from 1 to 127");
	if (rejects)
		return act_on(self, m, is_ringing, &action, text);
	((struct gateway *)sdl_data(self))->response = action;
	return CTIERR_SUCCESS;
}

static void show(struct sdl_process *self, const PhoneCommand *m, struct sdl_text *text)
{
	const struct gateway *g = sdl_data(self);

	sdl_text_put(text, "%s", sim_gateway.states[sdl_state(self)].name);
	if (sdl_state(self) == GATEWAY_REGISTERED) {
		sdl_text_put(text, " at node ");
		display_put_node(text, m, g->at);
	}
	sdl_text_put(text, "; %u channel%s in use", gateway_calls(g),
		     gateway_calls(g) == 1 ? "" : "s");
	if (g->failure)
		sdl_text_put(text, "; the last inbound call failed with cause %u", g->failure);
	for (const struct gateway_slot *s = g->slots; s; s = s->next)
		if (s->call)
			sdl_text_put(text, "; %u: %s from %s to %s", s->channel,
				     gateway_call__state__descriptor.values[s->call->state].name,
				     s->call->calling, s->call->called);
}

static uint32_t command(struct sdl_process *self, const PhoneCommand *m, char why[TEXT_SIZE])
{
	struct gateway *g = sdl_data(self);
	struct sdl_text text = sdl_text_in(why, TEXT_SIZE);
	GatewayAction action = GATEWAY_ACTION__INIT;
	uint32_t result;

	switch (sim_phone_key(m->verb)) {
	case KEY_CALL:
		result = sim_phone_check_number(m->number, why, TEXT_SIZE);
		if (!result && m->calling)
			result = sim_phone_check_number(m->calling, why, TEXT_SIZE);
		if (!result)
			call(self, m);
		return result;
	case KEY_ANSWER:
		action.kind = GATEWAY_ACTION__KIND__ANSWER;
		return act_on(self, m, is_ringing, &action, &text);
	case KEY_HANG_UP:
		if (g->failure && !m->line) { /* the newest caller hears a tone */
			g->failure = 0;
			if (!g->slots)
				return CTIERR_SUCCESS;
		}
		action.kind = GATEWAY_ACTION__KIND__RELEASE;
		action.has_cause = true;
		action.cause = CAUSE_CALL_NORMALCALLCLEARING;
		return act_on(self, m, NULL, &action, &text);
	case KEY_DIAL:
		result = sim_phone_check_number(m->number, why, TEXT_SIZE);
		result = result ? result : sim_phone_check_tones(m->number, why, TEXT_SIZE);
		action.kind = GATEWAY_ACTION__KIND__DIGITS;
		action.digits = m->number;
		return result ? result : act_on(self, m, is_connected, &action, &text);
	case KEY_SHOW:
		show(self, m, &text);
		return CTIERR_SUCCESS;
	default:
		return respond(self, m, &text);
	}
}

int gateway_on_command(struct sdl_process *self, const struct sdl_signal *sig)
{
	const PhoneCommand *m = sig->msg;
	char why[TEXT_SIZE] = "";
	const uint32_t result = command(self, m, why);

	sim_phone_result(self, sig->from, m->verb, m->phone, result, *why ? why : NULL);
	return sdl_state(self);
}
