/*
 * OutsidePeer - a simulated third-party phone, or the far end of a trunk; see outside.h.
 *
 *   new --OutsidePlug--> on <--plug, unplug--> off
 */
#include "sim/outside/peer.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "common/base/checked.h"
#include "common/base/cti_error.h"
#include "common/base/public_address.h"
#include "sdl/view/text.h"
#include "sim/base/display.h"

/* How long a node may take to respond before the next one is tried. */
enum { NODE_TIMEOUT_MS = 2000 };

static sdl_handler on_plug, on_command, on_unplug, on_refresh, on_request, on_response, on_up,
	on_down;

static const struct sdl_state states[] = {
	[PEER_NEW] = { .name = "new", .waits = "its configuration" },
	[PEER_ON] = { .name = "on", .waits = "" },
	[PEER_OFF] = { .name = "off", .waits = "" },
};

static const struct sdl_row rows[] = {
	{ SDL_ANY, SIG_OutsidePlug, on_plug, TO(PEER_ON) },
	{ SDL_ANY, SIG_PhoneCommand, on_command, TO(PEER_ON) | TO(PEER_OFF) },
	{ SDL_ANY, SIG_PhoneUnplug, on_unplug, TO_STOP },
	{ PEER_ON, SIG_OutsideRefreshTimer, on_refresh, 0 },
	{ PEER_ON, SIG_SipWireRequest, on_request, 0 },
	{ PEER_ON, SIG_SipWireResponse, on_response, 0 },
	{ PEER_ON, SIG_SipWireDown, on_down, 0 },
	{ PEER_OFF, SIG_SipWireRequest, sdl_ignore, 0 },
	{ PEER_OFF, SIG_SipWireResponse, sdl_ignore, 0 },
	{ PEER_OFF, SIG_SipWireDown, sdl_ignore, 0 },
	{ SDL_ANY, SIG_SipWireUp, on_up, 0 },
	{ SDL_ANY, SIG_RtpStatistics, peer_on_statistics, 0 },
	{ SDL_ANY, SIG_RtpDone, peer_on_audio_done, 0 },
	{ SDL_ANY, SIG_SipInvite, peer_on_invite, 0 },
	{ SDL_ANY, SIG_SipRinging, peer_on_ringing, 0 },
	{ SDL_ANY, SIG_SipOk, peer_on_ok, 0 },
	{ SDL_ANY, SIG_SipFailure, peer_on_failure, 0 },
	{ SDL_ANY, SIG_SipAck, peer_on_ack, 0 },
	{ SDL_ANY, SIG_SipBye, peer_on_bye, 0 },
	{ SDL_ANY, SIG_SipCancel, peer_on_bye, 0 },
	{ SDL_ANY, SIG_SipRefer, peer_on_refer, 0 },
	{ SDL_ANY, SIG_SipReferRes, peer_on_refer_response, 0 },
	{ SDL_ANY, SIG_SipNotify, peer_on_notify, 0 },
	/* These matter only to scenarios, which find them in the event log. */
	{ SDL_ANY, SIG_SipTrying, sdl_ignore, 0 },
	{ SDL_ANY, SIG_SipInfo, sdl_ignore, 0 },
	{ SDL_ANY, SIG_RtpPeerChanged, sdl_ignore, 0 },
	{ SDL_ANY, SIG_RtpDigit, sdl_ignore, 0 },

	{ SDL_ANY, SIG_OutsideRegistered, sdl_ignore, 0 },
	{ SDL_ANY, SIG_OutsideUnregistered, sdl_ignore, 0 },
	{ SDL_ANY, SIG_OutsideCall, sdl_ignore, 0 },
};

struct wire_target peer_target(struct sdl_process *self, uint8_t node)
{
	const struct peer *peer = sdl_data(self);

	return (struct wire_target){
		.handler = peer->handler,
		.flow = { .tcp = peer->plug->tcp,
			  .remote = sdl_public_address(self, node, PUBLIC_PORT_SIP) },
		.label = peer->plug->phone,
		.timeout_ms = NODE_TIMEOUT_MS,
	};
}

uint8_t peer_node_at(struct sdl_process *self, uint32_t ip, uint32_t port)
{
	uint8_t found = 0;

	/* A connection that a node opens does not come from its SIP port. */
	for (uint8_t node = SDL_NODES_MAX; node > 0; node--) {
		struct sdl_address address = sdl_public_address(self, node, PUBLIC_PORT_SIP);

		if (address.ip == ip && address.port == port)
			return node;
		if (address.ip == ip)
			found = node;
	}
	return found;
}

static int switch_on(struct sdl_process *self)
{
	struct peer *peer = sdl_data(self);

	peer->handler = wire_open(self, peer->address);
	peer_register(self);
	return PEER_ON;
}

/* As if its cable were pulled: no BYE and no REGISTER is sent. */
static int switch_off(struct sdl_process *self)
{
	struct peer *peer = sdl_data(self);
	SipDialog forget = SIP_DIALOG__INIT;

	forget.has_silent = forget.silent = true;
	while (peer->calls_n) {
		forget.call_id = peer->calls[0].id;
		sdl_send(self, peer->calls[0].dialog, SIG_SipBye, &forget);
		peer_call_end(self, &peer->calls[0], 0);
	}
	wire_close(self, peer->handler);
	peer->reopening = true;
	while (peer->script.handlers_n)
		wire_close(self, peer->script.handlers[--peer->script.handlers_n]);
	peer_forget_registrations(self);
	return PEER_OFF;
}

static int on_plug(struct sdl_process *self, const struct sdl_signal *sig)
{
	struct peer *peer = sdl_data(self);
	const OutsidePlug *plug = sig->msg;
	size_t size = outside_plug__get_packed_size(plug);
	uint8_t *bytes = checked_malloc(size);

	if (sdl_state(self) == PEER_ON)
		switch_off(self);
	outside_plug__free_unpacked(peer->plug, NULL);
	outside_plug__pack(plug, bytes);
	peer->plug = outside_plug__unpack(NULL, size, bytes);
	free(bytes);
	if (!peer->plug)
		abort();
	if (peer->plug->n_node > SDL_NODES_MAX)
		peer->plug->n_node = SDL_NODES_MAX;
	sdl_label(self, plug->phone);
	peer->address = plug->has_ip
				? (struct sdl_address){ plug->ip, (uint16_t)plug->port }
				: sdl_loopback_address(self, (uint8_t)plug->host, PUBLIC_PORT_SIP);
	peer->last_stream = sdl_loopback_address(self, (uint8_t)plug->host, PEER_FIRST_PORT);
	return switch_on(self);
}

static void describe(struct sdl_process *self, const PhoneCommand *show, struct sdl_text *text)
{
	const struct peer *peer = sdl_data(self);
	char address[SDL_ADDRESS_SIZE];

	sdl_text_put(text, "%s at %s%s", peer_is_trunk(peer) ? "trunk peer" : "outside phone",
		     sdl_address_text(peer->address, address),
		     sdl_state(self) == PEER_OFF ? ", unplugged" : "");
	for (size_t i = 0; i < peer->plug->n_node && !peer_is_trunk(peer); i++) {
		sdl_text_put(text, ", %sregistered at node ",
			     peer->bindings[i].registered ? "" : "not ");
		display_put_node(text, show, peer->bindings[i].node);
	}
	for (unsigned i = 0; i < peer->calls_n; i++) {
		const struct peer_call *call = &peer->calls[i];
		const ProtobufCEnumValue *state = protobuf_c_enum_descriptor_get_value(
			&outside_call__state__descriptor, call->shown_state);

		sdl_text_put(text, "; call with %s at node ", call->party);
		display_put_node(text, show, call->node);
		sdl_text_put(text, ": %s", state ? state->name : "new");
	}
}

void peer_result(struct sdl_process *self, struct sdl_pid to, const char *verb, uint32_t result,
		 const char *text)
{
	const struct peer *peer = sdl_data(self);
	CommandResult m = COMMAND_RESULT__INIT;

	m.verb = (char *)verb;
	m.device = peer->plug->phone;
	m.result = result;
	m.text = (char *)text;
	sdl_send(self, to, SIG_CommandResult, &m);
}

static uint32_t send_sip(struct sdl_process *self, const char *request, const char **why)
{
	struct peer *peer = sdl_data(self);

	static_assert(sizeof(peer->script.text) == 256);
	if (strlen(request) >= sizeof(peer->script.text)) {
		*why = "the request is longer than 255 bytes";
		return CTIERR_INVALID_PARAMETER;
	}
	snprintf(peer->script.text, sizeof(peer->script.text), "%s", request);
	peer_script_send(self, false);
	return CTIERR_SUCCESS;
}

static int on_command(struct sdl_process *self, const struct sdl_signal *sig)
{
	const PhoneCommand *command = sig->msg;
	uint32_t result = CTIERR_SUCCESS;
	int next = sdl_state(self);
	bool on = next == PEER_ON;
	const char *why = NULL;
	char shown[1000];
	struct sdl_text text = sdl_text_in(shown, sizeof(shown));

	if (!strcmp(command->verb, "show")) {
		describe(self, command, &text);
		why = shown;
	} else if (peer_media_command(self, sig)) {
		return next;
	} else if (!strcmp(command->verb, "plug") == on) {
		result = CTIERR_OPERATION_NOT_AVAILABLE_IN_CURRENT_STATE;
		why = on ? "it is already plugged in" : "it is unplugged";
	} else if (!on) {
		next = switch_on(self);
	} else if (!strcmp(command->verb, "unplug")) {
		next = switch_off(self);
	} else if (!strcmp(command->verb, "send_sip") && command->number) {
		result = send_sip(self, command->number, &why);
	} else {
		result = peer_press(self, command, &why);
	}
	peer_result(self, sig->from, command->verb, result, why);
	return next;
}

static int on_unplug(struct sdl_process *self, const struct sdl_signal *sig)
{
	if (sdl_state(self) == PEER_ON)
		switch_off(self);
	sdl_send(self, sdl_parent(self), SIG_PhoneUnplugged, sig->msg);
	return SDL_STOP;
}

static int on_refresh(struct sdl_process *self, const struct sdl_signal *sig)
{
	(void)sig;
	peer_refresh(self);
	return PEER_ON;
}

static int on_request(struct sdl_process *self, const struct sdl_signal *sig)
{
	const struct peer *peer = sdl_data(self);
	WireMethod method = ((const SipWireData *)sig->msg)->message->method;
	/* A gateway that is out of service says so to OPTIONS as well. */
	uint32_t alive = peer->plug->respond == 503 ? 503 : 200;

	if (peer->reopening) /* a dialog of the previous handler stops without telling its user */
		wire_respond_status(self, sig->from, 503, true);
	else if (method == WIRE_METHOD__WIRE_INVITE)
		peer_call_offered(self, sig);
	else
		wire_respond_status(self, sig->from,
				    method == WIRE_METHOD__WIRE_OPTIONS ||
						    method == WIRE_METHOD__WIRE_NOTIFY
					    ? alive
					    : 501,
				    true);
	return PEER_ON;
}

static int on_response(struct sdl_process *self, const struct sdl_signal *sig)
{
	const struct peer_script *s = &((struct peer *)sdl_data(self))->script;

	if (sdl_pid_equal(sig->from, s->request) && s->challenge &&
	    peer_take_challenge(s->challenge, sig->msg) && s->answers_challenge)
		peer_script_send(self, true);
	else if (!peer_register_response(self, sig))
		peer_call_challenged(self, sig);
	return PEER_ON;
}

static int on_up(struct sdl_process *self, const struct sdl_signal *sig)
{
	struct peer *peer = sdl_data(self);

	if (sdl_pid_equal(sig->from, peer->handler))
		peer->reopening = false;
	return sdl_state(self);
}

static int on_down(struct sdl_process *self, const struct sdl_signal *sig)
{
	const SocketEvent *event = sig->msg;

	if (event->remote_port)
		peer_connection_lost(self,
				     peer_node_at(self, event->remote_ip, event->remote_port));
	return PEER_ON;
}

bool sim_outside_view(struct sdl_process *peer, unsigned index, struct sim_outside_view *view)
{
	const struct peer *data = sdl_data(peer);
	const struct peer_call *call;

	if (index >= data->calls_n)
		return false;
	call = &data->calls[index];
	*view = (struct sim_outside_view){
		.name = data->plug->phone,
		.dialog = call->dialog,
		.node = call->node,
		.connected = call->phase == PEER_CONNECTED && !call->offering && !call->awaits_ack,
		.hold = call->hold,
		.streaming = call->media.open,
		.own = call->media.own,
		.remote = call->media.remote,
	};
	return true;
}

static void about(struct sdl_process *self, struct sdl_text *text)
{
	static const enum display_state states_shown[] = {
		[PEER_CALLING] = DISPLAY_DIALING,     [PEER_RING_OUT] = DISPLAY_RINGBACK,
		[PEER_RING_IN] = DISPLAY_RINGING,     [PEER_ANSWERED] = DISPLAY_CHANGING,
		[PEER_CONNECTED] = DISPLAY_CONNECTED,
	};
	const struct peer *peer = sdl_data(self);

	for (const struct peer_call *c = peer->calls; c < peer->calls + peer->calls_n; c++)
		display_put(text, c->serial, c->hold ? DISPLAY_ONHOLD : states_shown[c->phase],
			    c->media.open ? DISPLAY_OPEN : DISPLAY_SILENT);
}

static void stop(struct sdl_process *self)
{
	struct peer *peer = sdl_data(self);

	outside_plug__free_unpacked(peer->plug, NULL);
}

const struct sdl_type sim_outside_peer = {
	.name = "OutsidePeer",
	.number = PHONES_OUTSIDE_PEER,
	.size = sizeof(struct peer),
	.states = states,
	.states_n = sizeof(states) / sizeof(states[0]),
	.rows = rows,
	.rows_n = sizeof(rows) / sizeof(rows[0]),
	.stop = stop,
	.about = about,
};
