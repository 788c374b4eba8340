/* SIPCdpc: one call on a SIP trunk. It creates the call's leg and acts as its device; sip_call.h
 * keeps the dialog consistent with the leg.
 *
 * An outgoing call tries the trunk's destinations in order, each with a new dialog. When they are
 * used up, the leg hands the rest of the route back to the caller. */
#include "callmanager/trunk/sip_cdpc.h"

#include <stdlib.h>
#include <string.h>

#include "callmanager/call/throttle.h"
#include "callmanager/station/station.h"
#include "callmanager/trunk/sip_mtp.h"
#include "callmanager/trunk/trunk.h"
#include "callmanager/trunk/trunk_call.h"
#include "callmanager/wire/wire.h"
#include "common/base/quick_text.h"
#include "common/msg/clone.h"
#include "common/sip/q850.h"
#include "sdl/view/text.h"

enum { INITIAL = 0, ADMITTED = 1, AWAITING_LEG = 2, IN_CALL = 3, ENDED = 4 };

#define ENDED_NS 1000000000

static const struct sdl_state states[] = {
	[INITIAL] = { "initial", 0, PARAM_NONE, "its call, sent with its creation" },
	[ADMITTED] = { "admitted", SIG_SipExpiresTimer, PARAM_SIP_EXPIRES_TIMER, NULL },
	[AWAITING_LEG] = { "awaiting_leg", 0, PARAM_NONE, "its leg, which always reports" },
	[IN_CALL] = { "in_call", 0, PARAM_NONE, "" },
	[ENDED] = { "ended", 0, PARAM_NONE, "a late INVITE with Replaces, for 1 s" },
};

static sdl_handler on_setup, on_incoming, on_invite, on_abandoned, on_leg_created, on_leg,
	on_invite_in_call, on_late_invite, on_expired, on_mtp, on_other;

static const struct sdl_row rows[] = {
	{ INITIAL, SIG_CcSetupReq, on_setup, TO(AWAITING_LEG) },
	{ INITIAL, SIG_CcTrunkCallInit, on_incoming, TO(ADMITTED) },
	{ ADMITTED, SIG_SipInvite, on_invite, TO(AWAITING_LEG) | TO_STOP },
	{ ADMITTED, SIG_SipCancel, on_abandoned, TO_STOP },
	{ ADMITTED, SIG_SipBye, on_abandoned, TO_STOP },
	{ ADMITTED, SIG_SipExpiresTimer, on_abandoned, TO_STOP },
	{ AWAITING_LEG, SIG_CcCallInd, on_leg_created, TO(IN_CALL) },
	{ IN_CALL, SIG_CcCallInd, on_leg, TO(ENDED) | TO_STOP },
	{ IN_CALL, SIG_SipInvite, on_invite_in_call, 0 },
	{ IN_CALL, SIG_SipExpiresTimer, on_expired, 0 },
	{ IN_CALL, SIG_MtpOpened, on_mtp, 0 },
	{ IN_CALL, SIG_MediaExchangeTimer, on_mtp, 0 },
	{ IN_CALL, SIG_CcFeatureInd, sdl_ignore, 0 }, /* it is meant for applications */
#define SIP_CALL_ROW(signal) { IN_CALL, signal, on_other, 0 },
#include "callmanager/sip/sip_call_rows.def"
	/* A leg begins with CcCallInd, and nothing has been sent yet that could get a response. */
	{ AWAITING_LEG, SIG_SipInvite, sdl_save, 0 },
	{ AWAITING_LEG, SIG_SipBye, sdl_save, 0 },
	{ AWAITING_LEG, SIG_SipCancel, sdl_save, 0 },
	{ AWAITING_LEG, SIG_SipRefer, sdl_save, 0 },
	{ AWAITING_LEG, SIG_SipInfo, sdl_save, 0 },
	{ AWAITING_LEG, SIG_SipDialogCheck, sdl_save, 0 },
	{ ENDED, SIG_SipInvite, on_late_invite, 0 },
	{ ENDED, SIG_SipExpiresTimer, on_abandoned, TO_STOP },
	{ ENDED, SIG_MtpOpened, sdl_ignore, 0 },
	{ ENDED, SIG_CcFeatureInd, sdl_ignore, 0 },
#define SIP_CALL_ROW(signal) { ENDED, signal, sdl_ignore, 0 },
#include "callmanager/sip/sip_call_rows.def"
};

struct sip_cdpc {
	struct sip_call call;
	struct sip_mtp mtp;
	const char *trunk; /* the label */
	struct cm_trunk_tallies tallies;
	struct sdl_pid sipd;
	CcTrunkCall *incoming; /* own copy, until the leg has it */
	CcSetup *setup;	       /* own copy, until an outgoing call is answered or given up */
	size_t next;	       /* the destination to try next */
	struct sdl_address destination; /* that was tried last */
	uint64_t gci;
	bool answered;
	bool negotiating;	 /* a provisional response had SDP */
	bool awaits_invite;	 /* as in any of its rows among the calls */
	uint64_t listed;	 /* the key of its row among the calls, or 0 */
	char number[CM_DN_SIZE]; /* of the outside party */
};

/* ---- the node's calls ----------------------------------------------------------------------- */

static struct roster_key key_of(const void *row)
{
	return (struct roster_key){ &((const struct cm_trunk_call *)row)->id, sizeof(uint64_t) };
}

static const struct roster_kind by_id = { sizeof(struct cm_trunk_call), key_of };

struct cm_trunk_call *cm_trunk_call(const struct sdl_process *self, uint64_t id,
				    struct sdl_pid sipd)
{
	struct cm_trunk_call *call = roster_find(
		&by_id, cm_trunk_plan_calls(cm_context(self)->trunk_plan), &id, sizeof(id));

	return call && sdl_pid_equal(call->sipd, sipd) ? call : NULL;
}

static void drop(struct sdl_process *self, struct sdl_pid leg)
{
	cm_trunk_release(self, leg, CAUSE_CALL_TEMPORARYFAILURE, NULL);
}

void cm_trunk_calls_drop(struct sdl_process *self, struct sdl_pid sipd)
{
	struct roster *calls = cm_trunk_plan_calls(cm_context(self)->trunk_plan);
	const struct cm_trunk_call *call;

	for (uint32_t at = 0; (call = roster_next(&by_id, calls, &at));)
		if (sdl_pid_equal(call->sipd, sipd))
			drop(self, call->leg);
}

/* With id 0, the call is only removed. */
static void list_as(struct sdl_process *self, uint64_t id)
{
	struct sip_cdpc *c = sdl_data(self);
	struct roster *calls = cm_trunk_plan_calls(cm_context(self)->trunk_plan);

	if (c->listed) {
		struct cm_trunk_call *row =
			roster_find(&by_id, calls, &c->listed, sizeof(c->listed));

		c->awaits_invite = c->awaits_invite || row->awaits_invite;
		roster_remove(&by_id, calls, row);
	}
	c->listed = id;
	if (id)
		roster_add(&by_id, calls,
			   &(struct cm_trunk_call){ id, c->sipd, sdl_self(self), c->call.leg,
						    c->call.ci, false });
}

static bool transfer(struct sdl_process *self, struct sip_call *call, uint64_t other_id)
{
	struct sip_cdpc *c = sdl_data(self);
	const struct cm_trunk_call *other = cm_trunk_call(self, other_id, c->sipd);
	struct cm_station_line line = { .dn = c->number, .index = 1 };
	const struct cm_station_asker asker = { .pid = sdl_self(self),
						.answer = SIG_CtiLineCallTransferDirectRes };

	if (!other || other->ci == call->ci)
		return false;
	cm_station_transfer(
		self, &(struct cm_station_call){ .line = &line, .leg = call->leg, .ci = call->ci },
		&(struct cm_station_call){ .line = &line, .leg = other->leg, .ci = other->ci },
		&asker);
	return true;
}

/* ---- outgoing calls ------------------------------------------------------------------------- */

static void forget_setup(struct sdl_process *self)
{
	struct sip_cdpc *c = sdl_data(self);

	sdl_timer_stop(self, SIG_SipExpiresTimer);
	free(c->setup);
	c->setup = NULL;
}

/* The interval between retries doubles, and one more interval follows the last retry. */
static struct wire_target target_of(struct sdl_process *self, const struct cm_trunk *trunk,
				    size_t i)
{
	const uint32_t t1_ms = (uint32_t)param_value(sdl_params(self), PARAM_SIP_TRYING_TIMER);
	const int64_t retries = param_value(sdl_params(self), PARAM_SIP_INVITE_RETRIES);

	return (struct wire_target){
		.handler = cm_context(self)->sip_handler,
		.flow = { .tcp = !trunk->config->udp, .remote = trunk->destination[i] },
		.label = trunk->config->name,
		.t1_ms = t1_ms,
		.timeout_ms = t1_ms * ((2u << retries) - 1),
	};
}

static char *diversion_reason(FeatureReason reason)
{
	switch (reason) {
	case FEATURE_REASON__FORWARDALL:
		return "reason=unconditional";
	case FEATURE_REASON__FORWARDBUSY:
		return "reason=user-busy";
	case FEATURE_REASON__FORWARDNOANSWER:
		return "reason=no-answer";
	case FEATURE_REASON__REDIRECT:
		return "reason=deflection";
	default:
		return NULL;
	}
}

static void dial(struct sdl_process *self, const struct wire_target *target)
{
	struct sip_cdpc *c = sdl_data(self);
	const CcSetup *setup = c->setup;
	const struct sdl_address here =
		sdl_public_address(self, sdl_self(self).node, PUBLIC_PORT_SIP);
	char host[SDL_ADDRESS_SIZE], *reason = diversion_reason(setup->reason);
	WireAddress diversion = WIRE_ADDRESS__INIT, *diversions = &diversion;
	WireUri diverted = WIRE_URI__INIT;
	WireMessage head = WIRE_MESSAGE__INIT;
	SipInvite invite = SIP_INVITE__INIT;
	struct sip_sdp sdp;

	head.has_max_forwards = setup->has_max_forwards;
	head.max_forwards = setup->max_forwards;
	if (setup->last_redirecting && reason) {
		diverted.user = setup->last_redirecting;
		diverted.host = sdl_address_text((struct sdl_address){ .ip = here.ip }, host);
		diversion.uri = &diverted;
		diversion.param = &reason;
		diversion.n_param = 1;
		head.diversion = &diversions;
		head.n_diversion = 1;
	}
	invite.from = c->call.party;
	invite.to = c->number;
	sip_mtp_offer(self, &c->mtp, &c->call, &invite, setup->offer, &sdp);
	c->call.pid = wire_dial(self, target, &invite, &head);
	sdl_timer_start_param(self, SIG_SipExpiresTimer, PARAM_SIP_EXPIRES_TIMER);
}

/* Returns false if no destination is left. */
static bool try_destination(struct sdl_process *self)
{
	struct sip_cdpc *c = sdl_data(self);
	const struct cm_trunk *trunk = cm_trunk_plan_find(cm_context(self)->trunk_plan, c->trunk);
	struct wire_target target;

	if (!trunk || !cm_trunk_started(trunk) || sdl_pid_none(cm_context(self)->sip_handler))
		return false;
	while (c->next < trunk->destinations_n && trunk->down >> c->next & 1)
		c->next++;
	if (c->next >= trunk->destinations_n)
		return false;
	target = target_of(self, trunk, c->next++);
	c->destination = target.flow.remote;
	cm_trunk_dials(self, c->call.leg, c->destination.ip);
	dial(self, &target);
	return true;
}

/* Whether the caller goes on to the next trunk of the route. */
enum reroute { REROUTE_NEVER, REROUTE_ALWAYS, REROUTE_UNLESS_LISTED };

static void give_up(struct sdl_process *self, uint32_t cause, enum reroute reroute)
{
	struct sip_cdpc *c = sdl_data(self);

	sip_call_close(self, &c->call);
	if (reroute == REROUTE_UNLESS_LISTED)
		cm_trunk_refused(self, c->call.leg, cause, c->setup->route);
	else
		cm_trunk_release(self, c->call.leg, cause,
				 reroute == REROUTE_ALWAYS ? c->setup->route : NULL);
	forget_setup(self);
}

static void note_failure(struct sdl_process *self, uint32_t status, uint32_t cause)
{
	const struct sip_cdpc *c = sdl_data(self);
	char address[SDL_ADDRESS_SIZE];

	CM_NOTE(self, c->gci, DESTINATION_FAILED, .device = (char *)c->trunk,
		.to = sdl_address_text(c->destination, address), .value = status, .cause = cause);
}

/* Only a failure of the destination itself is a reason to try the trunk's next one (RTE-04). */
static bool refused(struct sdl_process *self, struct sip_call *call, const SipResponse *res)
{
	const struct sip_cdpc *c = sdl_data(self);
	const uint32_t cause = res->cause ? res->cause : sip_cause_of_status(res->status);

	(void)call;
	if (!c->setup || res->status < 400)
		return false;
	sdl_info(self, "destination %zu failed with %u, cause %u", c->next, res->status, cause);
	note_failure(self, res->text && res->status == 503 ? 0 : res->status, cause);
	if (c->negotiating || !cm_trunk_reroutes(self, cause))
		give_up(self, cause, REROUTE_NEVER);
	else if (cause == CAUSE_CALL_UNALLOCATEDNUMBER || cause == CAUSE_CALL_USERBUSY ||
		 (res->status != 408 && res->status / 100 != 5) || !try_destination(self))
		/* Only a failure that this node generates, such as a timeout, has a text. */
		give_up(self, cause, res->text ? REROUTE_ALWAYS : REROUTE_UNLESS_LISTED);
	return true;
}

/* ---- handlers ------------------------------------------------------------------------------- */

static void listening(struct sdl_process *self, struct sip_call *call, CcMediaOpened *res)
{
	sip_mtp_listening(self, &((struct sip_cdpc *)sdl_data(self))->mtp, call, res);
}

static int start(struct sdl_process *self)
{
	static const struct sip_call_owner owner = { .listening = listening,
						     .refused = refused,
						     .transfer = transfer };
	struct sip_cdpc *c = sdl_data(self);

	sip_call_init(&c->call, &owner, true);
	return INITIAL;
}

static void stop(struct sdl_process *self)
{
	struct sip_cdpc *c = sdl_data(self);

	cm_trunk_count_end(&c->tallies, c->answered);
	free(c->incoming);
	free(c->setup);
}

static void about(struct sdl_process *self, struct sdl_text *text)
{
	const struct sip_cdpc *c = sdl_data(self);

	if (sdl_state(self) == IN_CALL)
		sdl_text_put(text, "call %u|%u %s %s %s\ngci %u|%u\n", sdl_self(self).node,
			     c->call.ci,
			     protobuf_c_enum_descriptor_get_value(&cti_call_state__descriptor,
								  (int)c->call.state)
				     ->name,
			     c->number, c->call.party, (unsigned)(c->gci >> 32), (unsigned)c->gci);
}

static void join_trunk(struct sdl_process *self, const char *name, const char *number)
{
	struct sip_cdpc *c = sdl_data(self);
	const struct cm_trunk *trunk = cm_trunk_plan_find(cm_context(self)->trunk_plan, name);

	c->trunk = sdl_label(self, name);
	c->tallies = cm_trunk_count_call(self, "Cisco SIP", name);
	text_copy(c->number, sizeof(c->number), number);
	if (trunk) /* it may just have been removed */
		c->sipd = trunk->sipd;
}

static struct sdl_pid create_leg(struct sdl_process *self)
{
	struct sip_cdpc *c = sdl_data(self);
	LineConfig line = LINE_CONFIG__INIT;
	CcLegInit init = CC_LEG_INIT__INIT;

	line.dn = c->number;
	line.display = c->incoming ? c->incoming->name : NULL;
	init.device = (char *)c->trunk;
	init.line = &line;
	init.has_outside = init.outside = true;
	init.trunk_call = c->incoming;
	return cm_trunk_create_leg(self, &init);
}

static int on_setup(struct sdl_process *self, const struct sdl_signal *sig)
{
	struct sip_cdpc *c = sdl_data(self);
	const CcSetup *setup = sig->msg;

	join_trunk(self, setup->route->step[0]->trunk, setup->called);
	c->setup = msg_clone(setup);
	sdl_relay(self, create_leg(self), sig);
	return AWAITING_LEG;
}

static int on_incoming(struct sdl_process *self, const struct sdl_signal *sig)
{
	struct sip_cdpc *c = sdl_data(self);
	const CcTrunkCall *call = sig->msg;

	join_trunk(self, call->trunk, call->calling);
	c->incoming = msg_clone(call);
	return ADMITTED;
}

static int on_invite(struct sdl_process *self, const struct sdl_signal *sig)
{
	struct sip_cdpc *c = sdl_data(self);

	if (cm_throttle_call(self, 0, c->trunk, c->number)) {
		sip_call_refuse(self, sig->from, sig->msg, sip_status_of_cause(CM_THROTTLED_CAUSE),
				CM_THROTTLED_CAUSE);
		return SDL_STOP;
	}
	sip_call_receive(self, &c->call, sig->from, sig->msg);
	sdl_send(self, create_leg(self), SIG_CcOffHookReq, NULL);
	return AWAITING_LEG;
}

static int on_abandoned(struct sdl_process *self, const struct sdl_signal *sig)
{
	(void)self;
	(void)sig;
	return SDL_STOP;
}

static void begin(struct sdl_process *self)
{
	struct sip_cdpc *c = sdl_data(self);

	if (c->incoming) {
		const struct cm_trunk *trunk =
			cm_trunk_plan_find(cm_context(self)->trunk_plan, c->trunk);

		if (trunk && trunk->resetting) /* the reset came before the call was listed */
			drop(self, c->call.leg);
		else
			sip_mtp_dial(self, &c->mtp, &c->call, c->incoming->called);
		free(c->incoming);
		c->incoming = NULL;
	} else if (c->setup && !try_destination(self)) {
		give_up(self, CAUSE_CALL_TEMPORARYFAILURE, REROUTE_ALWAYS);
	}
	list_as(self, c->call.id);
}

static int on_leg_created(struct sdl_process *self, const struct sdl_signal *sig)
{
	struct sip_cdpc *c = sdl_data(self);
	const CcCallInd *ind = sig->msg;

	c->gci = ind->call->gci;
	sip_call_signal(self, &c->call, sig);
	if (ind->mtp)
		sip_mtp_open(self, &c->mtp);
	else
		begin(self);
	return IN_CALL;
}

static int on_mtp(struct sdl_process *self, const struct sdl_signal *sig)
{
	if (sip_mtp_opened(self, &((struct sip_cdpc *)sdl_data(self))->mtp, sig))
		begin(self);
	return IN_CALL;
}

static int on_leg(struct sdl_process *self, const struct sdl_signal *sig)
{
	struct sip_cdpc *c = sdl_data(self);
	const CcCallInd *ind = sig->msg;

	c->gci = ind->call->gci;
	if (!c->answered && (c->answered = ind->call->state == CTI_CALL_STATE__CONNECTED))
		++*c->tallies.active;
	sip_call_signal(self, &c->call, sig);
	if (c->setup && ind->call->state == CTI_CALL_STATE__ACCEPTED)
		sdl_timer_stop(self, SIG_SipExpiresTimer); /* the leg's ring timer takes over */
	else if (c->setup && ind->call->state != CTI_CALL_STATE__OFFERING)
		forget_setup(self);
	if (ind->kind != CALL_IND_KIND__CALL_CLOSED)
		return IN_CALL;
	list_as(self, 0);
	sip_mtp_close(self, &c->mtp);
	if (!cm_trunks_exist(self)) /* the last call has outlived the last trunk */
		sdl_send(self, cm_context(self)->sip_registrar, SIG_SipPortCheck, NULL);
	sdl_send(self, sig->from, SIG_CcCallClosedAck, NULL);
	if (!c->awaits_invite)
		return SDL_STOP;
	sdl_timer_start(self, SIG_SipExpiresTimer, ENDED_NS);
	return ENDED;
}

static int on_late_invite(struct sdl_process *self, const struct sdl_signal *sig)
{
	sip_call_refuse(self, sig->from, sig->msg, 481, 0);
	return ENDED;
}

static int on_invite_in_call(struct sdl_process *self, const struct sdl_signal *sig)
{
	struct sip_cdpc *c = sdl_data(self);
	const SipInvite *invite = sig->msg;

	if (!invite->has_replaces || sdl_pid_equal(sig->from, c->call.pid))
		return on_other(self, sig);
	sip_call_replace(self, &c->call, sig);
	list_as(self, c->call.id);
	return IN_CALL;
}

/* The destination has responded, but neither rings nor answers. */
static int on_expired(struct sdl_process *self, const struct sdl_signal *sig)
{
	struct sip_cdpc *c = sdl_data(self);
	SipDialog bye = SIP_DIALOG__INIT;

	(void)sig;
	if (!sip_call_calling(&c->call))
		return IN_CALL;
	bye.call_id = c->call.id;
	bye.has_cause = true;
	bye.cause = CAUSE_CALL_RECOVERYONTIMEREXPIRY;
	sdl_send(self, c->call.pid, SIG_SipBye, &bye);
	note_failure(self, 0, bye.cause);
	if (!try_destination(self))
		give_up(self, bye.cause, REROUTE_ALWAYS);
	return IN_CALL;
}

static int on_other(struct sdl_process *self, const struct sdl_signal *sig)
{
	struct sip_cdpc *c = sdl_data(self);

	if (sig->number == SIG_SipRinging && sdl_pid_equal(sig->from, c->call.pid) &&
	    ((const SipResponse *)sig->msg)->sdp)
		c->negotiating = true;
	sip_mtp_signal(self, &c->mtp, &c->call, sig);
	return IN_CALL;
}

const struct sdl_type cm_sip_cdpc = {
	.name = "SIPCdpc",
	.number = CM_SIP_CDPC,
	.size = sizeof(struct sip_cdpc),
	.states = states,
	.states_n = sizeof(states) / sizeof(states[0]),
	.rows = rows,
	.rows_n = sizeof(rows) / sizeof(rows[0]),
	.start = start,
	.stop = stop,
	.about = about,
};
