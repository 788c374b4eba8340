/* SIPBinding: one outside phone at this node. It has a station while this is the highest node of the
 * group at which the phone is registered, and for as long as a call that the phone made here lasts.
 */
#include "callmanager/registrar/binding.h"

#include <stdio.h>
#include <string.h>

#include "callmanager/route/registry.h"
#include "callmanager/wire/wire.h"
#include "common/base/station_timer.h"
#include "common/sip/uri.h"

enum {
	UNREGISTERED = 0,
	STANDBY = 1,
	REGISTERING = 2,
	REGISTERED = 3,
	UNREGISTERING = 4,
	REJECTED = 5,
	REMOVED = 6,
};

static const struct sdl_state states[] = {
	[UNREGISTERED] = { "unregistered", 0, PARAM_NONE, "" },
	[STANDBY] = { "standby", 0, PARAM_NONE, "" },
	[REGISTERING] = { "registering", 0, PARAM_NONE, "SIPStationInit, which always answers" },
	[REGISTERED] = { "registered", 0, PARAM_NONE, "" },
	[UNREGISTERING] = { "unregistering", 0, PARAM_NONE, "its station, which always answers" },
	[REJECTED] = { "rejected", SIG_SipRetryTimer, PARAM_STATION_RETRY_INTERVAL, NULL },
	[REMOVED] = { "removed", SIG_SipRetryTimer, PARAM_STATION_RETRY_INTERVAL, NULL },
};

#define SETTLED                                                                                    \
	(TO(UNREGISTERED) | TO(STANDBY) | TO(REGISTERING) | TO(REGISTERED) | TO(UNREGISTERING) |   \
	 TO(REMOVED))

static sdl_handler on_init, on_registered, on_rejected, on_left, on_busy, on_unavailable, on_settle,
	on_end, on_register, on_invite, on_expiry, on_connection_lost, on_claim, on_changed,
	on_check, on_notify, on_refused;

/* A signal that can change the contacts or the station waits while the station comes or goes. */
#define AT_REST(signal, handler)                                                                   \
	{ REGISTERING, signal, sdl_save, 0 }, { UNREGISTERING, signal, sdl_save, 0 },              \
	{                                                                                          \
		SDL_ANY, signal, handler, SETTLED                                                  \
	}

static const struct sdl_row rows[] = {
	{ UNREGISTERED, SIG_SipBindingInit, on_init, 0 },
	{ REGISTERING, SIG_SipRegisterOk, on_registered, TO(REGISTERED) },
	{ REGISTERING, SIG_SipRegisterFailure, on_rejected, TO(REJECTED) },
	{ REGISTERED, SIG_SipRegisterOk, on_left, SETTLED },
	{ UNREGISTERING, SIG_SipRegisterOk, on_left, SETTLED },
	{ UNREGISTERING, SIG_SipRegisterFailure, on_busy, TO(REGISTERED) },
	{ REJECTED, SIG_SipBindingInvite, on_unavailable, 0 },
	{ REJECTED, SIG_SipRetryTimer, on_settle, SETTLED },
	{ REMOVED, SIG_SipRetryTimer, on_end, TO_STOP },
	AT_REST(SIG_SipBindingRegister, on_register),
	AT_REST(SIG_SipBindingInvite, on_invite),
	AT_REST(SIG_SipExpiryTimer, on_expiry),
	AT_REST(SIG_SipWireDown, on_connection_lost),
	AT_REST(SIG_SipBindingClaim, on_claim),
	AT_REST(SIG_SipBindingChanged, on_changed),
	AT_REST(SIG_SipBindingTimer, on_settle),
	AT_REST(SIG_SipNotify, on_notify),
	AT_REST(SIG_StationSetLamp, cm_binding_on_lamp),
	{ SDL_ANY, SIG_SipBindingCheck, on_check, 0 },
	{ SDL_ANY, SIG_SipBindingRefused, on_refused, 0 },
	{ SDL_ANY, SIG_SipRegisterOk, sdl_ignore, 0 }, /* of a station that was already leaving */
	{ SDL_ANY, SIG_SipRemoteHold, sdl_ignore, 0 },
	{ SDL_ANY, SIG_SipWireResponse, sdl_ignore, 0 },
};

/* Long enough for a station to restart at another node, so that a standby does not step in. */
#define SETTLE_NS 500000000

/* ---- the station ---------------------------------------------------------------------------- */

/* A Cisco phone chooses its node itself. */
static bool should_serve(struct sdl_process *self)
{
	const struct cm_binding *b = sdl_data(self);
	const struct cm_outside_phone *phone = cm_binding_phone(self);
	uint8_t here = sdl_self(self).node;
	const struct cm_registration *other =
		cm_registry_device(cm_context(self)->registry, b->device, here);

	if (!cm_binding_contact(self))
		return false;
	return b->cisco || !other || !sdl_link_up(self, other->node, SDL_APP_CALLMANAGER) ||
	       cm_outside_rank(phone, here) < cm_outside_rank(phone, other->node);
}

static int start_station(struct sdl_process *self)
{
	struct cm_binding *b = sdl_data(self);
	SipRegister request = SIP_REGISTER__INIT;

	request.device_name = (char *)b->device;
	request.expires_s =
		(uint32_t)param_value(sdl_params(self), PARAM_SIP_STATION_KEEPALIVE_INTERVAL);
	request.has_ip = true;
	request.ip = b->ip;
	sdl_send(self, sdl_local(self, CM_SIP_STATION_INIT), SIG_SipRegister, &request);
	return REGISTERING;
}

static void send_leave(struct sdl_process *self, int reason, bool at_once)
{
	const struct cm_binding *b = sdl_data(self);
	SipBindingEvent leave = SIP_BINDING_EVENT__INIT;

	leave.has_code = leave.has_at_once = true;
	leave.code = (uint32_t)reason;
	leave.at_once = at_once;
	sdl_send(self, b->station, SIG_SipStationLeave, &leave);
}

static bool is_guest(const struct cm_contact *contact, const void *arg)
{
	(void)arg;
	return contact->guest;
}

static bool is_any(const struct cm_contact *contact, const void *arg)
{
	(void)contact;
	(void)arg;
	return true;
}

static void forget_station(struct sdl_process *self)
{
	struct cm_binding *b = sdl_data(self);

	b->station = (struct sdl_pid){ 0 };
	memset(b->admitted, 0, sizeof b->admitted);
	b->restart = b->waiting = false;
	cm_binding_remove(self, is_guest, NULL);
}

/* Starts or ends the station as the contacts require, and returns the next state. */
static int settle(struct sdl_process *self)
{
	struct cm_binding *b = sdl_data(self);
	const struct cm_outside_phone *phone = cm_binding_phone(self);
	bool wanted = should_serve(self), was_partial = b->partial;

	b->partial = false;
	for (uint32_t i = 0; wanted && i < phone->lines_n; i++)
		b->partial = b->partial || !phone->lines[i].contact;
	*sdl_tally(self, COUNTER_OF_CALLMANAGER, "", "PartiallyRegisteredPhone") +=
		b->partial - was_partial;
	if (sdl_pid_none(b->station)) {
		if (wanted)
			return start_station(self);
		if (!cm_binding_phone(self))
			return REMOVED;
		return cm_binding_contact(self) ? STANDBY : UNREGISTERED;
	}
	b->waiting = false;
	if (wanted && !b->restart)
		return REGISTERED;
	if (!cm_binding_contact(self))
		send_leave(self, b->ended, false);
	else
		send_leave(self, wanted ? 0 : CAUSE_UNREG_FALLBACK_INITIATED, false);
	return UNREGISTERING;
}

static void note_end(struct sdl_process *self, int reason)
{
	struct cm_binding *b = sdl_data(self);

	if (cm_binding_contact(self))
		return;
	b->ended = (uint8_t)reason;
	b->ended_ns = sdl_now(self);
}

/* If no contact is left, the phone cannot be reached, so its station does not wait for its calls. */
static void lose(struct sdl_process *self, cm_contact_test *test, const void *arg, int reason)
{
	const struct cm_binding *b = sdl_data(self);

	if (!cm_binding_remove(self, test, arg) || cm_binding_contact(self))
		return;
	note_end(self, reason);
	if (!sdl_pid_none(b->station))
		send_leave(self, reason, true);
	forget_station(self);
}

static void note_refusal(struct sdl_process *self, const char *text)
{
	struct cm_binding *b = sdl_data(self);

	free(b->refusal);
	b->refusal = strdup(text);
	b->refused_ns = sdl_now(self);
	sdl_info(self, "%s", text);
}

/* ---- handlers ------------------------------------------------------------------------------- */

static int on_init(struct sdl_process *self, const struct sdl_signal *sig)
{
	struct cm_binding *b = sdl_data(self);
	const CcDevice *init = sig->msg;

	b->device = sdl_label(self, init->device);
	cm_context(self)->sip_bindings++;
	return UNREGISTERED;
}

/* A saved INVITE must get its turn before a station that is not needed otherwise is ended. */
static int on_registered(struct sdl_process *self, const struct sdl_signal *sig)
{
	struct cm_binding *b = sdl_data(self);
	const SipRegisterOk *ok = sig->msg;

	if (!ok->expires_s)
		return REGISTERING;
	b->station = sig->from;
	if (!should_serve(self))
		sdl_timer_start(self, SIG_SipBindingTimer, SETTLE_NS);
	return REGISTERED;
}

static int on_rejected(struct sdl_process *self, const struct sdl_signal *sig)
{
	const SipRegisterFailure *failure = sig->msg;
	char text[CM_REFUSAL_SIZE];

	snprintf(text, sizeof text, "the node cannot serve the device: %s",
		 failure->text ? failure->text : "unknown");
	note_refusal(self, text);
	forget_station(self);
	return REJECTED;
}

/* An INVITE may have been on its way to the station when that stopped. The station has ended its
 * other dialogs, so they ignore this. */
static void end_admitted(struct sdl_process *self)
{
	const struct cm_binding *b = sdl_data(self);
	SipDialog bye = SIP_DIALOG__INIT;

	bye.has_cause = true;
	bye.cause = CAUSE_CALL_TEMPORARYFAILURE;
	for (size_t i = 0; i < CM_ADMITTED_MAX && !sdl_pid_none(b->admitted[i]); i++) {
		bye.call_id = wire_call_id(b->admitted[i]);
		sdl_send(self, b->admitted[i], SIG_SipBye, &bye);
	}
}

static int on_left(struct sdl_process *self, const struct sdl_signal *sig)
{
	const struct cm_binding *b = sdl_data(self);

	if (!sdl_pid_equal(sig->from, b->station))
		return sdl_state(self);
	end_admitted(self);
	forget_station(self);
	if (sdl_state(self) == REGISTERED) /* a simulated phone has taken its place */
		lose(self, is_any, NULL, CAUSE_UNREG_DUPLICATE_REGISTRATION);
	return settle(self);
}

/* The station sends SipBindingCheck when it is idle. */
static int on_busy(struct sdl_process *self, const struct sdl_signal *sig)
{
	struct cm_binding *b = sdl_data(self);

	(void)sig;
	b->waiting = true;
	return REGISTERED;
}

static int on_unavailable(struct sdl_process *self, const struct sdl_signal *sig)
{
	const SipBindingRequest *request = sig->msg;

	cm_sip_unavailable(self, sdl_pid_unpack(request->asker));
	return sdl_state(self);
}

static int on_settle(struct sdl_process *self, const struct sdl_signal *sig)
{
	(void)sig;
	return settle(self);
}

static int on_end(struct sdl_process *self, const struct sdl_signal *sig)
{
	(void)sig;
	if (--cm_context(self)->sip_bindings == 0)
		sdl_send(self, cm_context(self)->sip_registrar, SIG_SipPortCheck, NULL);
	return SDL_STOP;
}

/* Answers the request if the configuration has changed since it was authenticated. */
static struct cm_outside_line *line_of(struct sdl_process *self, const SipBindingRequest *request)
{
	struct cm_outside_phone *phone = cm_binding_phone(self);
	struct cm_outside_line *line = phone ? cm_outside_line(phone, request->dn) : NULL;

	if (!line)
		wire_respond_status(self, sdl_pid_unpack(request->asker), 404, false);
	return line;
}

static bool is_this(const struct cm_contact *contact, const void *arg)
{
	return contact == arg;
}

/* Only the named contact is removed. A phone that has been displaced must not unregister its
 * successor, and one that has registered a new address may remove the old one afterward. */
static int unregister(struct sdl_process *self, struct cm_outside_line *line,
		      const SipBindingRequest *request)
{
	const WireAddress *contact = request->contact;

	if (line->contact && !line->contact->guest &&
	    (contact->star || sip_uri_same(line->contact->uri, contact->uri->text))) {
		cm_binding_remove(self, is_this, line->contact);
		note_end(self, CAUSE_UNREG_DEVICE_UNREGISTERED);
	}
	cm_binding_confirm(self, line, request);
	return settle(self);
}

/* The phone hears 200 only once it can be called. Until then its request waits, and is then handled
 * a second time. */
static int on_register(struct sdl_process *self, const struct sdl_signal *sig)
{
	const struct cm_binding *b = sdl_data(self);
	const SipBindingRequest *request = sig->msg;
	struct cm_outside_line *line = line_of(self, request);
	const struct cm_contact *old = line ? line->contact : NULL;
	bool stored = sdl_pid_equal(sig->from, sdl_self(self));
	int next;

	if (!line)
		return sdl_state(self);
	if (stored && sdl_state(self) == REJECTED) {
		lose(self, is_this, old, 0);
		return on_unavailable(self, sig);
	}
	if (stored || !request->contact) {
		cm_binding_confirm(self, line, request);
		return sdl_state(self);
	}
	if (old && request->cseq < old->cseq && strcmp(old->call_id, request->call_id) == 0) {
		wire_respond_status(self, sdl_pid_unpack(request->asker), 500, true);
		return sdl_state(self);
	}
	if (!request->expires_s)
		return unregister(self, line, request);
	if (cm_binding_displaced_by(self, line, request))
		lose(self, is_any, NULL, CAUSE_UNREG_DUPLICATE_REGISTRATION);
	cm_binding_store(self, line, request);
	next = b->waiting && !should_serve(self) ? REGISTERED : settle(self);
	if (next == REGISTERING)
		sdl_forward(self, sdl_self(self), sig);
	else
		cm_binding_confirm(self, line, request);
	return next;
}

static int on_invite(struct sdl_process *self, const struct sdl_signal *sig)
{
	struct cm_binding *b = sdl_data(self);
	const SipBindingRequest *request = sig->msg;
	struct cm_outside_line *line = line_of(self, request);

	if (!line)
		return sdl_state(self);
	cm_binding_store_guest(self, line, request);
	if (sdl_pid_none(b->station)) {
		sdl_forward(self, sdl_self(self), sig);
		return start_station(self);
	}
	memmove(b->admitted + 1, b->admitted, sizeof b->admitted - sizeof b->admitted[0]);
	b->admitted[0] = sdl_pid_unpack(request->asker);
	wire_admit(self, b->admitted[0], b->station, line->index, b->device);
	return REGISTERED;
}

static int on_expiry(struct sdl_process *self, const struct sdl_signal *sig)
{
	int64_t now_ns = sdl_now(self);

	(void)sig;
	lose(self, cm_contact_expired, &now_ns, CAUSE_UNREG_KEEPALIVE_TIMEOUT);
	return settle(self);
}

static bool uses_flow(const struct cm_contact *contact, const void *flow)
{
	return !contact->guest && cm_contact_matches(contact, flow);
}

static int on_connection_lost(struct sdl_process *self, const struct sdl_signal *sig)
{
	struct sdl_flow flow = sdl_flow_of(sig->msg);

	lose(self, uses_flow, &flow, CAUSE_UNREG_CONNECTIVITY_ERROR);
	return settle(self);
}

static int on_claim(struct sdl_process *self, const struct sdl_signal *sig)
{
	if (!cm_binding_outdated_by(self, sig->msg))
		return sdl_state(self);
	lose(self, is_any, NULL, CAUSE_UNREG_DUPLICATE_REGISTRATION);
	return settle(self);
}

static int on_changed(struct sdl_process *self, const struct sdl_signal *sig)
{
	const SipBindingEvent *event = sig->msg;

	if (event->has_code)
		note_end(self, (int)event->code);
	return settle(self);
}

/* Two nodes that disagree on the group displace each other without end (CMF-07). */
static bool must_pause(struct sdl_process *self)
{
	struct cm_binding *b = sdl_data(self);

	if (!should_serve(self) ||
	    !cm_registry_device(cm_context(self)->registry, b->device, sdl_self(self).node))
		b->contests = 0;
	else if (b->contests <= STATION_PROMPT_MOVES)
		b->contests++;
	return b->contests > STATION_PROMPT_MOVES;
}

/* Other phones cannot be told to restart, so only their station does. */
static int on_notify(struct sdl_process *self, const struct sdl_signal *sig)
{
	struct cm_binding *b = sdl_data(self);
	const SipNotify *notify = sig->msg;

	if (notify->event != SIP_EVENT__SIP_SERVICE_CONTROL ||
	    !sdl_pid_equal(sig->from, b->station))
		return sdl_state(self);
	b->restart = true;
	if (b->cisco && cm_binding_contact(self))
		cm_binding_service_control(self, notify->restart_only);
	else if (must_pause(self))
		sdl_timer_start_param(self, SIG_SipBindingTimer, PARAM_STATION_RETRY_INTERVAL);
	else
		return settle(self);
	return sdl_state(self);
}

static int on_check(struct sdl_process *self, const struct sdl_signal *sig)
{
	(void)sig;
	sdl_timer_start(self, SIG_SipBindingTimer, SETTLE_NS);
	return sdl_state(self);
}

static int on_refused(struct sdl_process *self, const struct sdl_signal *sig)
{
	struct cm_binding *b = sdl_data(self);
	const SipBindingEvent *refusal = sig->msg;

	note_refusal(self, refusal->text);
	cm_refusal_alarm(self, cm_binding_phone(self), refusal,
			 &b->next_alarm_ns[refusal->code % CM_REFUSAL_REASONS]);
	return sdl_state(self);
}

static void stop(struct sdl_process *self)
{
	struct cm_binding *b = sdl_data(self);

	free(b->refusal);
	free(b->user_agent);
}

const struct sdl_type cm_sip_binding = {
	.name = "SIPBinding",
	.number = CM_SIP_BINDING,
	.size = sizeof(struct cm_binding),
	.states = states,
	.states_n = sizeof states / sizeof states[0],
	.rows = rows,
	.rows_n = sizeof rows / sizeof rows[0],
	.stop = stop,
	.about = cm_binding_about,
};
