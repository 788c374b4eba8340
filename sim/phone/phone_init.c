/*
 * PhoneInit - makes the phones, hands them what the user does, and paces their registration.
 *
 *   ready: PhonePlug ............ a new phone
 *          OutsidePlug .......... a new outside peer, or new options for one
 *          GatewayPlug .......... a new gateway, or a new configuration for one
 *          MediaResourcePlug .... the same for a media resource
 *          PhoneUnplug .......... one goes, when its calls have ended; it says so (PhoneUnplugged)
 *          PhoneCommand ......... to the phone of that name
 *          CcmInService ......... told to every phone, in the order they were plugged in, but
 *                                 only the first time, for they poll
 *          PhoneRegisterReq ..... granted in turn (turns.h)
 *          SimNetwork ........... told to every phone, and to Media
 *          PhoneWiring .......... to the phone of that name
 *
 * A lost CallManager empties its queue: the phones watch it themselves and look elsewhere.
 */
#include "sim/phone/phone.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <uthash.h>

#include "common/base/checked.h"
#include "common/base/cti_error.h"
#include "common/base/phone_model.h"
#include "common/msg/clone.h"
#include "common/msg/messages.h"
#include "sim/outside/outside.h"
#include "sim/phone/turns.h"

#define PORTS_MAX (BRIDGE_FIRST_PORT - 1)

enum { READY = 0 };

struct entry {
	char name[64]; /* key; a trunk's is longer than a phone's */
	struct sdl_pid pid;
	bool bridge;
	bool leaving;	  /* unplugged, but for the end of its calls */
	PhonePlug *again; /* plugged in anew meanwhile */
	UT_hash_handle hh;
};

struct gateway_entry {
	struct sdl_pid pid;
	UT_hash_handle hh;
	char name[];
};

struct phone_init {
	struct entry *phones;
	struct gateway_entry *gateways, *resources;
	uint32_t ports; /* given out */
	uint32_t bridges;
	uint64_t announced; /* a bit per node that has been in service */
	struct phone_turns turns;
};

static sdl_handler on_plug, on_outside_plug, on_unplug, on_unplugged, on_command, on_ccm_in_service,
	on_link_out_of_service, on_register_req, on_register_done, on_pace, on_network, on_wiring,
	on_group, on_gateway_signal;

static const struct sdl_state states[] = {
	[READY] = { .name = "ready", .waits = "" },
};

static const struct sdl_row rows[] = {
	{ READY, SIG_PhonePlug, on_plug, 0 },
	{ READY, SIG_OutsidePlug, on_outside_plug, 0 },
	{ READY, SIG_PhoneUnplug, on_unplug, 0 },
	{ READY, SIG_PhoneUnplugged, on_unplugged, 0 },
	{ READY, SIG_PhoneCommand, on_command, 0 },
	{ READY, SIG_CcmInService, on_ccm_in_service, 0 },
	{ READY, SIG_SdlLinkInService, sdl_ignore, 0 }, /* CcmInService follows */
	{ READY, SIG_SdlLinkOutOfService, on_link_out_of_service, 0 },
	{ READY, SIG_PhoneRegisterReq, on_register_req, 0 },
	{ READY, SIG_PhoneRegisterDone, on_register_done, 0 },
	{ READY, SIG_PhonePaceTimer, on_pace, 0 },
	{ READY, SIG_SimNetwork, on_network, 0 },
	{ READY, SIG_PhoneWiring, on_wiring, 0 },
	{ READY, SIG_PhoneGroup, on_group, 0 },
	{ READY, SIG_GatewayPlug, on_gateway_signal, 0 },
	{ READY, SIG_MediaResourcePlug, on_gateway_signal, 0 },
	{ READY, SIG_GatewayConfigured, on_gateway_signal, 0 },
	{ READY, SIG_GatewaySetup, on_gateway_signal, 0 },
	{ READY, SIG_GatewayCallInfo, on_gateway_signal, 0 },
	{ READY, SIG_GatewayRelease, on_gateway_signal, 0 },
	{ READY, SIG_MtpOpen, sim_mtp_on_request, 0 },
	{ READY, SIG_MtpClose, sim_mtp_on_request, 0 },
	{ READY, SIG_RtpDigit, sim_mtp_on_digit, 0 },
	{ READY, SIG_RtpPeerChanged, sim_mtp_on_peer, 0 },
};

static struct entry *find(struct phone_init *init, const char *name)
{
	struct entry *e;

	HASH_FIND_STR(init->phones, name, e);
	return e;
}

/* ---- PhonePlug, PhoneUnplug ---------------------------------------------------------------- */

/* 0, or the error with a sentence in why. e: who has that name already. */
static uint32_t check_plug(const struct entry *e, const PhonePlug *plug, char *why, size_t size)
{
	const struct phone_model *model = phone_model(plug->model);

	if (plug->phone[0] == '\0' || strlen(plug->phone) > PHONE_NAME_MAX) {
		snprintf(why, size, "a phone's name has 1 to %d characters", PHONE_NAME_MAX);
		return CTIERR_INVALID_DEVICE_NAME;
	}
	if (e && !e->leaving) {
		snprintf(why, size, "a phone of that name is plugged in already");
		return CTIERR_DEVICE_ALREADY_REGISTERED;
	}
	if (plug->model != BRIDGE_MODEL &&
	    (!model || !(model->protocols & (plug->sip ? PHONE_SIP : PHONE_SCCP)))) {
		snprintf(why, size, "no phone of model %u runs %s here", (unsigned)plug->model,
			 plug->sip ? "SIP" : "SCCP");
		return CTIERR_ILLEGAL_DEVICE_TYPE;
	}
	if (plug->n_group == 0 || plug->n_group > PHONE_GROUP_MAX) {
		snprintf(why, size, "a CallManager group has 1 to %d members, this one %zu",
			 PHONE_GROUP_MAX, plug->n_group);
		return CTIERR_INVALID_PARAMETER;
	}
	for (size_t i = 0; i < plug->n_group; i++)
		if (plug->group[i] == 0 || plug->group[i] > SDL_NODES_MAX) {
			snprintf(why, size, "there is no node %u", (unsigned)plug->group[i]);
			return CTIERR_INVALID_PARAMETER;
		}
	return CTIERR_SUCCESS;
}

/* The same ports in another order: first the even ones from the start of the RTP range, where 16384
 * receives the ticks, then the odd ones, and the privileged ones last. */
static uint32_t high_port(uint32_t index)
{
	const uint32_t first = PUBLIC_RTP_FIRST + 2, evens = (PORTS_MAX - first) / 2 + 1;

	if (index < evens)
		return first + 2 * index;
	return index < 2 * evens ? first - 1 + 2 * (index - evens) : PORTS_MAX - index;
}

static void plug_in(struct sdl_process *self, const PhonePlug *plug)
{
	struct phone_init *init = sdl_data(self);
	PhoneStart start = PHONE_START__INIT;
	const struct phone_model *model = phone_model(plug->model);
	bool bridge = plug->model == BRIDGE_MODEL;
	struct entry *e = checked_calloc(1, sizeof(*e));

	memcpy(e->name, plug->phone, strlen(plug->phone));
	e->bridge = bridge;
	e->pid = sdl_create(self, bridge      ? &sim_conference_bridge
				  : plug->sip ? &sim_sip_phone
					      : &sim_sccp_phone);
	HASH_ADD_STR(init->phones, name, e);
	start.phone = plug->phone;
	start.model = bridge ? BRIDGE_MODEL : model->number;
	start.group = plug->group;
	start.n_group = plug->n_group;
	start.has_enbloc = start.has_udp = true;
	start.enbloc = plug->enbloc || (!bridge && model->enbloc);
	start.udp = plug->udp;
	start.wiring = plug->wiring;
	if (bridge)
		start.port = BRIDGE_FIRST_PORT + init->bridges++ % SDL_NODES_MAX * BRIDGE_PORTS;
	else if (plug->high_ports)
		start.port = high_port(init->ports++ % PORTS_MAX);
	else
		start.port = init->ports++ % PORTS_MAX + 1;
	sdl_send(self, e->pid, SIG_PhoneStart, &start);
}

static void forget_again(struct entry *e)
{
	free(e->again);
	e->again = NULL;
}

static int on_plug(struct sdl_process *self, const struct sdl_signal *sig)
{
	const PhonePlug *plug = sig->msg;
	struct entry *e = find(sdl_data(self), plug->phone);
	char why[100];
	uint32_t refused = check_plug(e, plug, why, sizeof(why));

	if (refused) {
		sim_phone_result(self, sig->from, "plug", plug->phone, refused, why);
		return READY;
	}
	if (!e) {
		plug_in(self, plug);
		return READY;
	}
	free(e->again);
	e->again = msg_clone(sig->msg); /* until the calls of the former phone have ended */
	return READY;
}

static int on_outside_plug(struct sdl_process *self, const struct sdl_signal *sig)
{
	struct phone_init *init = sdl_data(self);
	const OutsidePlug *plug = sig->msg;
	struct entry *e = find(init, plug->phone);

	if (e && e->pid.type != PHONES_OUTSIDE_PEER) {
		sim_phone_result(self, sig->from, "start_outside", plug->phone,
				 CTIERR_DEVICE_ALREADY_REGISTERED,
				 "a phone of that name is plugged in already");
		return READY;
	}
	if (!e) {
		e = checked_calloc(1, sizeof(*e));
		snprintf(e->name, sizeof(e->name), "%s", plug->phone);
		e->pid = sdl_create(self, &sim_outside_peer);
		HASH_ADD_STR(init->phones, name, e);
	}
	sdl_relay(self, e->pid, sig);
	return READY;
}

/* The phone says when it is gone (PhoneUnplugged). */
static int on_unplug(struct sdl_process *self, const struct sdl_signal *sig)
{
	const PhoneUnplug *unplug = sig->msg;
	struct entry *e = find(sdl_data(self), unplug->phone);

	if (!e || e->bridge) {
		sim_phone_result(self, sig->from, "unplug", unplug->phone,
				 CTIERR_INVALID_DEVICE_NAME, "no phone of that name is plugged in");
		return READY;
	}
	forget_again(e);
	if (!e->leaving)
		sdl_relay(self, e->pid, sig);
	e->leaving = true;
	return READY;
}

static int on_unplugged(struct sdl_process *self, const struct sdl_signal *sig)
{
	struct phone_init *init = sdl_data(self);
	struct entry *e = find(init, ((const PhoneUnplug *)sig->msg)->phone);
	PhonePlug *again = e ? e->again : NULL;

	if (!e || !sdl_pid_equal(e->pid, sig->from))
		return READY;
	HASH_DEL(init->phones, e);
	free(e);
	if (again)
		plug_in(self, again);
	free(again);
	return READY;
}

/* ---- gateways ------------------------------------------------------------------------------ */

static bool relay_to_gateway(struct sdl_process *self, const char *name,
			     const struct sdl_signal *sig)
{
	struct phone_init *init = sdl_data(self);
	const size_t length = strlen(name);
	const struct sdl_type *type =
		sig->number == SIG_MediaResourcePlug ? &sim_media_resource : &sim_gateway;
	struct gateway_entry **table = type == &sim_gateway ? &init->gateways : &init->resources,
			     *e;

	HASH_FIND(hh, *table, name, length, e);
	if (!e && (sig->number == SIG_GatewayPlug || sig->number == SIG_MediaResourcePlug)) {
		e = checked_calloc(1, sizeof(*e) + length + 1);
		e->pid = sdl_create(self, type);
		memcpy(e->name, name, length + 1);
		HASH_ADD_KEYPTR(hh, *table, e->name, length, e);
	}
	if (e)
		sdl_relay(self, e->pid, sig);
	return e != NULL;
}

/* Each of these messages begins with the name. */
static int on_gateway_signal(struct sdl_process *self, const struct sdl_signal *sig)
{
	const char *name;

	memcpy(&name, (const char *)sig->msg + offsetof(GatewayName, gateway), sizeof(name));
	relay_to_gateway(self, name, sig);
	return READY;
}

static void tell_gateways(struct sdl_process *self)
{
	const struct phone_init *init = sdl_data(self);

	for (const struct gateway_entry *e = init->gateways; e; e = e->hh.next)
		sdl_send(self, e->pid, SIG_GatewayNetworkChanged, NULL);
	for (const struct gateway_entry *e = init->resources; e; e = e->hh.next)
		sdl_send(self, e->pid, SIG_GatewayNetworkChanged, NULL);
}

/* ---- PhoneCommand -------------------------------------------------------------------------- */
static int on_command(struct sdl_process *self, const struct sdl_signal *sig)
{
	const PhoneCommand *command = sig->msg;
	struct entry *e = find(sdl_data(self), command->phone);

	if (e)
		sdl_relay(self, e->pid, sig);
	else if (!relay_to_gateway(self, command->phone, sig))
		sim_phone_result(self, sig->from, command->verb, command->phone,
				 CTIERR_INVALID_DEVICE_NAME, "no phone of that name is plugged in");
	return READY;
}

/* ---- CallManagers -------------------------------------------------------------------------- */
static int on_ccm_in_service(struct sdl_process *self, const struct sdl_signal *sig)
{
	struct phones_context *context = sdl_context(self);
	struct phone_init *init = sdl_data(self);
	PhoneCmInService news = PHONE_CM_IN_SERVICE__INIT;
	struct entry *e, *next;
	uint8_t node = sig->from.node;
	bool everybody;

	if (node == 0 || node > PHONE_NODES_MAX || context->in_service[node])
		return READY;
	everybody = !(init->announced >> node & 1);
	init->announced |= UINT64_C(1) << node;
	context->in_service[node] = true;
	news.node = node;
	HASH_ITER (hh, init->phones, e, next)
		if (e->bridge || (everybody && e->pid.type != PHONES_OUTSIDE_PEER))
			sdl_send(self, e->pid, SIG_PhoneCmInService, &news);
	tell_gateways(self);
	return READY;
}

static int on_link_out_of_service(struct sdl_process *self, const struct sdl_signal *sig)
{
	struct phones_context *context = sdl_context(self);
	struct phone_init *init = sdl_data(self);
	const SdlLinkStatus *link = sig->msg;

	if (link->node == 0 || link->node > PHONE_NODES_MAX)
		return READY;
	context->in_service[link->node] = false;
	sim_turns_clear(&init->turns, (uint8_t)link->node);
	return READY;
}

/* ---- pacing -------------------------------------------------------------------------------- */
static int on_register_req(struct sdl_process *self, const struct sdl_signal *sig)
{
	struct phone_init *init = sdl_data(self);

	sim_turns_request(self, &init->turns, sig);
	return READY;
}

static int on_register_done(struct sdl_process *self, const struct sdl_signal *sig)
{
	struct phone_init *init = sdl_data(self);

	sim_turns_done(self, &init->turns, sig);
	return READY;
}

bool sim_phone_init_busy(struct sdl_process *init, uint8_t node)
{
	const struct phone_window *w = &((struct phone_init *)sdl_data(init))->turns.window[node];

	return w->queue || w->under_way;
}

static int on_pace(struct sdl_process *self, const struct sdl_signal *sig)
{
	struct phone_init *init = sdl_data(self);

	(void)sig;
	sim_turns_resume(self, &init->turns);
	return READY;
}

/* ---- the network --------------------------------------------------------------------------- */
static bool is_phone(const struct entry *e)
{
	return e->pid.type == PHONES_SCCP_PHONE || e->pid.type == PHONES_SIP_PHONE;
}

static int on_network(struct sdl_process *self, const struct sdl_signal *sig)
{
	struct phones_context *context = sdl_context(self);
	struct phone_init *init = sdl_data(self);
	struct entry *e, *next;

	sim_isolation_read(&context->network, sig->msg);
	sdl_forward(self, sdl_local(self, ENDPOINT_MEDIA), sig);
	HASH_ITER (hh, init->phones, e, next)
		if (is_phone(e))
			sdl_send(self, e->pid, SIG_PhoneNetworkChanged, NULL);
	tell_gateways(self);
	return READY;
}

static int on_wiring(struct sdl_process *self, const struct sdl_signal *sig)
{
	const struct entry *e = find(sdl_data(self), ((const PhoneWiring *)sig->msg)->phone);

	if (e && (is_phone(e) || e->pid.type == PHONES_CONFERENCE_BRIDGE))
		sdl_relay(self, e->pid, sig);
	return READY;
}

static int on_group(struct sdl_process *self, const struct sdl_signal *sig)
{
	const struct entry *e = find(sdl_data(self), ((const PhoneGroup *)sig->msg)->phone);

	if (e && is_phone(e))
		sdl_relay(self, e->pid, sig);
	return READY;
}

/* ---- life ---------------------------------------------------------------------------------- */
static int start(struct sdl_process *self)
{
	const struct phones_context *context = sdl_context(self);
	const struct sdl_pid harness = { .node = SDL_HARNESS_NODE, .app = SDL_APP_HARNESS };
	Ready ready = READY__INIT;

	sdl_watch(self, 0, SDL_APP_CALLMANAGER);
	ready.incarnation = context->incarnation;
	sdl_send(self, harness, SIG_Ready, &ready);
	return READY;
}

static void free_gateways(struct gateway_entry *table)
{
	struct gateway_entry *e = table;

	HASH_CLEAR(hh, table);
	for (struct gateway_entry *next; e; e = next) {
		next = e->hh.next;
		free(e);
	}
}

static void stop(struct sdl_process *self)
{
	struct phone_init *init = sdl_data(self);
	struct entry *e, *next;

	free_gateways(init->gateways);
	free_gateways(init->resources);
	HASH_ITER (hh, init->phones, e, next) {
		HASH_DEL(init->phones, e);
		forget_again(e);
		free(e);
	}
	sim_turns_free(&init->turns);
}

const struct sdl_type sim_phone_init = {
	.name = "PhoneInit",
	.number = PHONES_PHONE_INIT,
	.at_start = true,
	.size = sizeof(struct phone_init),
	.states = states,
	.states_n = sizeof(states) / sizeof(states[0]),
	.rows = rows,
	.rows_n = sizeof(rows) / sizeof(rows[0]),
	.start = start,
	.stop = stop,
};
