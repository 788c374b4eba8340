/* What a leg shows its device, how it is answered and transferred, and what holds after every turn. */
#include "sim/verify/invariants/call/contract_leg.h"

CtiCallNotify view_of(const struct call_leg *l)
{
	const struct history *h = &l->history;
	const struct party calling = l->outgoing ? l->own : l->far,
			   called = l->outgoing ? l->far : l->own;
	const struct party original = same_text(h->original.number, "") ? called : h->original;

	return (CtiCallNotify){ .device = l->is->device,
				.dn = l->is->line->dn,
				.partition = l->is->line->partition,
				.ci = l->ci,
				.gci = l->gci,
				.has_state = true,
				.state = l->shown,
				.reason = h->reason,
				.calling = calling.number,
				.calling_party = calling.line,
				.called = called.number,
				.called_party = called.line,
				.original_called = original.number,
				.original_called_party = original.line,
				.last_redirecting = h->redirecting.number,
				.last_redirecting_party = h->redirecting.line,
				.outgoing = l->outgoing,
				.passed_over = l->passed_over,
				.members = l->members.members,
				.n_members = l->members.n_members };
}

void must_report(struct call_leg *l, CallIndKind kind, uint32_t cause)
{
	CtiCallNotify call = view_of(l);
	const struct turn *sent;

	call.cause = cause;
	call.consult_of = l->consults ? l->consults->ci : 0;
	sent = SENDS(l, NO_PID, CcCallInd, CcCallInd, .kind = kind, .line = l->is->line->index,
		     .call = &call, .has_consult_of = true, .consult_of = call.consult_of,
		     .purpose = l->consults ? l->consults->purpose : 0, .has_held = true,
		     .held = l->stays_held, .has_taken = true, .taken = l->taken,
		     .line_call = &l->line_call,
		     .offer = kind == CALL_IND_KIND__CALL_NEW ? l->offer : NULL);
	contract_require(l, !sent || ((CcCallInd *)sent->msg)->call->n_members == call.n_members,
			 "list no members");
}

void must_show(struct call_leg *l, uint32_t state, uint32_t cause)
{
	const CallIndKind kind = !l->shown	     ? CALL_IND_KIND__CALL_NEW
				 : l->shown == state ? CALL_IND_KIND__CALL_PARTY
						     : CALL_IND_KIND__CALL_STATE;

	l->shown = state;
	if (!IS_KIND(l, SIP_TRUNK) ||
	    !IN(state, CTI_CALL_STATE__DIALING, CTI_CALL_STATE__DISCONNECTED, CTI_CALL_STATE__IDLE))
		must_report(l, kind, cause);
}

void must_pair(struct call_leg *l, struct sdl_pid peer)
{
	must_stop_media(l);
	l->peer = peer;
	l->asked = l->answered = l->canceled = 0;
	l->members.n_members = l->holds_sent = l->holds_seen = l->holds = l->is_held = false;
	l->plain = l->hold_refused = false;
}

void must_connect(struct call_leg *l)
{
	must_complete(l, &l->unpark, CTIERR_SUCCESS);
	must_complete(l, &l->request, CTIERR_SUCCESS);
	l->own = contract_answered(l, l->own);
	l->far = contract_answered(l, l->far);
	l->history.hops = l->shared = false;
	l->offer = NULL;
	l->connected = true;
	l->state = LEG_ACTIVE10;
	if (l->holds && !l->stays_held)
		must_hold(l, false);
	else
		must_show(l, CTI_CALL_STATE__CONNECTED, 0);
	if (l->stays_held) {
		l->stays_held = false;
		must_hold(l, true);
	}
}

/* ---- ringing and answering ------------------------------------------------------------------- */

void must_ring(struct call_leg *l)
{
	l->state = LEG_CALL_RECEIVED;
	if (l->c.turn->before != LEG_CALL_RECEIVED && MAY_SEND(l, NO_PID, StationPathProbe))
		return; /* not before the phone can be reached */
	SENDS_AS(l, l->peer, CcAlertInd, NULL);
	must_show(l, CTI_CALL_STATE__ACCEPTED, 0);
	if ((l->in_pickup_group = l->is->line->pickup_group))
		SENDS(l, NO_PID, CcPickupRingInd, CcPickupRing, .group = l->is->line->pickup_group,
		      .device = l->is->device);
}

/* A call that moves to another device of its line keeps its direction and parties. */
static void resumed(struct call_leg *l, const CcResumed *m)
{
	const CtiCallNotify *call = m->call;

	l->ci = call->ci ? call->ci : l->ci;
	l->line_call = *m->line_call;
	l->outgoing = call->outgoing;
	l->own = contract_answered(
		l, contract_line_party(l, l->outgoing ? call->calling : call->called, l->is->line,
				       false));
	l->far = l->outgoing ? contract_party(l, call->called, call->called_party)
			     : contract_party(l, call->calling, call->calling_party);
	l->history.original = contract_party(l, call->original_called, call->original_called_party);
	l->history.redirecting =
		contract_party(l, call->last_redirecting, call->last_redirecting_party);
	l->members = (CcMembers){ .members = call->members, .n_members = call->n_members };
	if (l->outgoing && is_withheld(call->calling_party)) {
		l->withheld = SIP_WITHHELD_NAME;
		l->own.line = NULL;
	}
}

static void called(struct call_leg *l, const CcSetup *m)
{
	l->peer = l->c.turn->from;
	l->gci = m->gci;
	l->peer_consults = m->consults;
	l->shared = m->shared;
	l->hunted = m->has_hunted;
	l->line_call.id = l->hunted ? m->hunted : m->line_call;
	l->offer = l->is->outside ? m->offer : NULL;
	l->far = contract_party(l, m->calling, m->calling_party);
	l->own = contract_line_party(l, m->called, l->is->line, IS_KIND(l, SIP_TRUNK));
	if (m->pilot) {
		l->own.line = l->own.line ? l->own.line : contract_member(l, l->own);
		l->own.line->pilot = m->pilot;
	}
	l->history =
		(struct history){ contract_party(l, m->original_called, m->original_called_party),
				  contract_party(l, m->last_redirecting ? m->last_redirecting : "",
						 m->last_redirecting_party),
				  NULL, m->reason, m->hops };
	if (!m->original_called_party && same_text(m->original_called, m->called))
		l->history.original = l->own;
	if (m->resumed)
		resumed(l, m->resumed);
	SENDS(l, l->peer, CcSetupAck, CcSetupAck, .setup = m->setup, .dn = l->own.number,
	      .party = l->own.line);
	if (m->resume) {
		SENDS_AS(l, l->peer, CcConnectInd, NULL);
		must_connect(l);
		return;
	}
	l->state = LEG_CALL_PRESENT;
	must_show(l, CTI_CALL_STATE__OFFERING, 0);
	if (m->has_pickup)
		SENDS(l, sdl_pid_unpack(m->pickup), CcPickupLegInd, CcPickupLeg, .ci = l->ci);
	if (is_phone(l->is->kind) && !l->is->outside)
		must_ring(l);
}

static void taken(struct call_leg *l, const CcTake *m)
{
	if (!l->c.node->reaches[sdl_pid_unpack(m->leg).node]) {
		SENDS_AS(l, l->peer, CcTakeRej, NULL);
		return;
	}
	SENDS_AS(l, l->peer, CcTakeRes, NULL);
	must_pair(l, sdl_pid_unpack(m->leg));
	SENDS_AS(l, l->peer, CcTakeRes, NULL);
	l->far = contract_party(l, m->number ? m->number : l->far.number, m->party);
	l->said_consults = l->set_up_consults;
	must_connect(l);
}

static bool judge_answer(struct call_leg *l, const struct turn *t)
{
	const bool calls = sdl_pid_equal(t->from, l->peer) &&
			   IN(l->state, LEG_CALL_PROCEEDING, LEG_CALL_DELIVERED);
	const uint16_t s = t->signal;

	if (s == SIG_CcSetupReq) {
		called(l, t->msg);
	} else if ((s == SIG_CtiNewCallAcceptTimer && !IS_KIND(l, SIP_TRUNK)) ||
		   (s == SIG_StationPathAck && l->state == LEG_CALL_RECEIVED)) {
		must_ring(l);
	} else if (s == SIG_CcAlertInd && calls && l->state == LEG_CALL_PROCEEDING) {
		l->state = LEG_CALL_DELIVERED;
		must_show(l, CTI_CALL_STATE__RINGBACK, 0);
	} else if (s == SIG_CcConnectInd && calls) {
		must_connect(l);
	} else if (s == SIG_CcTakeInd && calls) {
		taken(l, t->msg);
	} else if (s == SIG_CcTakeRes) {
		must_pair(l, t->from);
		must_connect(l);
	} else {
		return false;
	}
	return true;
}

/* ---- another peer ---------------------------------------------------------------------------- */

static void locked(struct call_leg *l, struct sdl_pid coordinator)
{
	if (!IN(l->state, LEG_CALL_PROCEEDING, LEG_CALL_DELIVERED, LEG_ACTIVE10, LEG_HOLD) ||
	    sdl_pid_none(l->peer) || l->target || l->plain) {
		SENDS(l, coordinator, CcTransferLockRes, CcTransferLocked,
		      .result = refusal_of(l, SIG_CcTransferLockReq));
		return;
	}
	SENDS(l, coordinator, CcTransferLockRes, CcTransferLocked, .peer = sdl_pid_pack(l->peer),
	      .gci = l->gci, .number = l->far.number, .party = l->far.line,
	      .own_party = l->own.line);
	l->coordinator = coordinator;
	l->resumes = l->state;
	l->state = LEG_TRANSFER_REQUEST;
}

static void asked_to_move(struct call_leg *l, const struct turn *t, CcTransfer *m)
{
	static const LegStand stands[LEG_RELEASE_REQUEST] = { [LEG_CALL_RECEIVED] =
								      LEG_STAND__STAND_RINGING,
							      [LEG_ACTIVE10] =
								      LEG_STAND__STAND_CONNECTED,
							      [LEG_HOLD] = LEG_STAND__STAND_HELD };
	const struct sdl_pid next = sdl_pid_unpack(m->new_peer);
	const bool seat = IS_KIND(l, CONFERENCE_BRIDGE), fresh = l->state == LEG_NULL;
	const bool able = fresh || (l->state >= LEG_CALL_PROCEEDING && l->state <= LEG_HOLD);
	CcTransferResult res = { 0 };

	if (fresh) {
		l->peer = t->from;
		l->own.number = CM_CONFERENCE_NUMBER;
	}
	if (able && !sdl_pid_equal(t->from, l->peer))
		return;
	if (!able || l->target) {
		res.cause = CAUSE_CALL_SWITCHINGEQUIPMENTCONGESTION;
	} else if (seat && !fresh &&
		   (m->reason == FEATURE_REASON__CONFERENCE || next.type == CM_PARK_SLOT)) {
		res.cause = CAUSE_CALL_RESOURCESNAVAIL;
	} else if (!l->c.node->reaches[next.node]) {
		res.cause = CAUSE_CALL_TEMPORARYFAILURE;
	} else {
		res.stand = l->shown == CTI_CALL_STATE__OFFERING && l->state != LEG_CONNECT_REQUEST
				    ? LEG_STAND__STAND_OFFERED
				    : stands[l->state];
		res.seat = seat;
		l->next = m;
		l->next_gone = 0;
		l->resumes = l->state;
		l->state = LEG_TRANSFERRING;
	}
	SENDS_AS(l, t->from, CcTransferRes, &res);
}

static void must_see(struct call_leg *l, const CcTransfer *m)
{
	const bool other_call = l->shown && l->gci != m->gci;

	l->far = contract_party(l, m->number, m->party);
	l->members = (CcMembers){ .members = m->members, .n_members = m->n_members };
	if (*m->from)
		l->history.redirecting = contract_party(l, m->from, m->from_party);
	l->history.reason = m->reason;
	l->gci = m->gci;
	if (other_call)
		must_report(l, CALL_IND_KIND__CALL_GCI, 0);
}

static void moved(struct call_leg *l, const CcTransfer *m, LegStand far)
{
	const bool controller = l->state == LEG_TRANSFER_REQUEST;

	must_pair(l, sdl_pid_unpack(m->new_peer));
	must_see(l, m);
	l->next = NULL;
	l->state = l->resumes;
	l->holds = l->state == LEG_HOLD;
	l->is_held = far == LEG_STAND__STAND_HELD;
	l->peer_consults = l->said_consults = false;
	l->counts = l->peer.type != CM_LINE_CDPC || sdl_pid_pack(l->c.pid) < m->new_peer;
	if (controller && l->holds) {
		must_hold(l, true);
	} else if (IN(far, LEG_STAND__STAND_OFFERED, LEG_STAND__STAND_RINGING)) {
		must_complete(l, &l->unpark, CTIERR_SUCCESS);
		l->stays_held |= l->holds;
		l->state =
			far == LEG_STAND__STAND_RINGING ? LEG_CALL_DELIVERED : LEG_CALL_PROCEEDING;
		must_show(l,
			  far == LEG_STAND__STAND_RINGING ? CTI_CALL_STATE__RINGBACK
							  : CTI_CALL_STATE__PROCEEDING,
			  0);
	} else if (IN(l->state, LEG_CALL_PRESENT, LEG_CALL_RECEIVED, LEG_HOLD)) {
		must_show(l, l->shown, 0);
	} else {
		must_connect(l);
	}
}

/* A locked leg passes on what its coordinator says. */
static void coordinated(struct call_leg *l, const struct turn *t)
{
	const CcTransferCommit *m = t->msg;

	contract_claim(l, true, l->peer, t->signal, t->msg);
	if (t->signal == SIG_CcTransferReq) {
		l->asked++;
		return;
	}
	if (t->signal == SIG_CcTransferCancel) {
		l->canceled = l->asked;
		l->state = l->resumes;
	} else if (m->own) {
		moved(l, m->own, m->stand);
		SENDS(l, l->coordinator, CcTransferRes, CcTransferResult, .cause = 0);
	} else {
		l->peer = NO_PID;
		l->history.reason = m->reason;
		must_clear(l, CAUSE_CALL_NORMALCALLCLEARING);
	}
	l->coordinator = NO_PID;
}

static void members_listed(struct call_leg *l, const CcMembers *m)
{
	bool same = m->n_members == l->members.n_members;

	for (size_t i = 0; same && i < m->n_members; i++) {
		const CtiParty *a = m->members[i], *b = l->members.members[i];

		same = same_text(a->dn, b->dn) && same_text(a->partition, b->partition) &&
		       same_text(a->name, b->name);
	}
	if (same)
		return;
	l->members = *m;
	must_report(l, CALL_IND_KIND__CALL_MEMBERS, 0);
}

static bool judge_transfer(struct call_leg *l, const struct turn *t)
{
	const bool by_peer = sdl_pid_equal(t->from, l->peer);
	const uint16_t s = t->signal;

	if (s == SIG_CcTransferLockReq) {
		locked(l, sdl_pid_unpack(((CcTransferLock *)t->msg)->coordinator));
	} else if (sdl_pid_equal(t->from, l->coordinator) &&
		   (s == SIG_CcTransferReq || s == SIG_CcTransferCommit ||
		    s == SIG_CcTransferCancel)) {
		coordinated(l, t);
	} else if (s == SIG_CcTransferReq) {
		asked_to_move(l, t, t->msg);
	} else if (s == SIG_CcTransferRes && by_peer) {
		if (++l->answered > l->canceled && l->state == LEG_TRANSFER_REQUEST)
			SENDS_AS(l, l->coordinator, CcTransferRes, t->msg);
	} else if (s == SIG_CcTransferCommit && by_peer && l->next && l->next_gone) {
		l->peer = NO_PID;
		must_clear(l, l->next_gone);
	} else if (s == SIG_CcTransferCommit && by_peer && l->next) {
		moved(l, l->next, ((CcTransferCommit *)t->msg)->stand);
	} else if ((s == SIG_CcTransferCancel || s == SIG_CcConsultEndInd) && !l->shown &&
		   (by_peer || !l->next) && l->state != LEG_RELEASE_REQUEST) {
		SENDS(l, NO_PID, CcLegUseInd, CcLegUse, .now = LEG_USE__LEG_ENDED);
	} else if (s == SIG_CcTransferCancel && by_peer && l->next) {
		l->next = NULL;
		l->state = l->resumes;
	} else if (s == SIG_CcCallerInd && by_peer) {
		must_see(l, t->msg);
		must_show(l, l->shown, 0);
	} else if (s == SIG_CcConsultingInd && by_peer) {
		l->peer_consults = ((CcConsulting *)t->msg)->consults;
	} else if (s == SIG_CcMembersInd && is_from(t, l->is->device_pid) &&
		   l->peer.type == CM_LINE_CDPC) {
		SENDS_AS(l, l->peer, CcMembersInd, t->msg);
	} else if (s == SIG_CcMembersInd && l->state != LEG_RELEASE_REQUEST &&
		   (by_peer || (t->from.type == CM_JOIN && l->members.n_members))) {
		members_listed(l, t->msg);
	} else {
		return false;
	}
	return true;
}

/* ---- every turn ------------------------------------------------------------------------------ */

static void count(const struct call_leg *l, int sign)
{
	int64_t *counters = l->c.node->counters;

	counters[COUNTER_CALLS_IN_PROGRESS] += sign * l->counts;
	counters[COUNTER_CALLS_ACTIVE] += sign * (l->counts && l->connected);
	counters[COUNTER_ENCRYPTED_CALLS_ACTIVE] += sign * (l->counts && l->encrypted);
}

/* The device, the line, the pickup group and the peer know the leg's state. */
static void must_inform(struct call_leg *l)
{
	const bool ended = l->state == LEG_RELEASE_REQUEST;
	LegUse use = l->shown == CTI_CALL_STATE__ONHOLD || l->stays_held ? LEG_USE__LEG_HELD
									 : LEG_USE__LEG_ACTIVE;

	if (l->state == LEG_ACTIVE10)
		must_listen(l);
	if (ended || (l->state == LEG_PRESERVED && IS_KIND(l, CONFERENCE_BRIDGE)))
		use = ended ? LEG_USE__LEG_ENDED : LEG_USE__LEG_PRESERVED;
	if (use != l->use && !IS_KIND(l, SIP_TRUNK))
		SENDS(l, NO_PID, CcLegUseInd, CcLegUse, .before = l->use, .now = use);
	l->use = use;
	if (l->in_pickup_group && (ended || l->connected))
		l->in_pickup_group = !SENDS_AS(l, NO_PID, CcPickupGoneInd, NULL);
	if (!sdl_pid_none(l->peer) && l->said_consults != (l->consults != NULL)) {
		l->said_consults = l->consults;
		SENDS(l, l->peer, CcConsultingInd, CcConsulting, .consults = l->said_consults);
	}
}

static void judge(void *contract, const struct turn *t)
{
	struct call_leg *l = contract;
	const CcCallInd *first = l->ci ? NULL : contract_peek(l, SIG_CcCallInd);
	const bool counted = l->counts;

	if (t->signal == SIG_CcLegInit) {
		l->is = t->msg;
		l->history = (struct history){ .redirecting.number = "",
					       .reason = FEATURE_REASON__NORMAL };
		l->digits = "";
	}
	contract_require(l, l->is, "know its line");
	if (!l->is)
		return;
	if (first)
		l->ci = first->call->ci;
	if (l->state == LEG_PRESERVED)
		l->c.rule = WATCH_KEPT_ONLY_ENDS;
	count(l, -1);
	if (!judge_outcome(l, t) && !judge_media(l, t) && !judge_route(l, t) &&
	    !judge_answer(l, t) && !judge_transfer(l, t))
		judge_request(l, t);
	if (l->counts && !counted)
		l->encrypted = l->opened.key.len && l->far_keyed;
	count(l, 1);
	contract_require(l, t->after == l->state,
			 l->state == t->before ? "stay in that state" : "enter the next state");
	must_inform(l);
}

static void inspect(void *contract, struct sdl_process *process)
{
	struct call_leg *l = contract;
	const struct leg *is = sdl_data(process);
	const struct param_set *params = sdl_params(process);
	const uint8_t watched[] = { is->watched, is->watched_target, is->watched_new };
	const uint8_t needed[] = { l->peer.node, l->target,
				   l->next ? sdl_pid_unpack(l->next->new_peer).node : 0 };

	if (l->state == LEG_RELEASE_REQUEST)
		return;
	contract_require(l,
			 sdl_timer_running(process, SIG_ForwardNoAnswerTimer) ==
				 (l->state == LEG_CALL_RECEIVED),
			 "limit its ringing");
	contract_require(l, l->state != LEG_CALL_RECEIVED || is->rings_until_ns,
			 "know when its ringing ends");
	contract_require(
		l,
		sdl_timer_running(process, SIG_MediaExchangeTimer) ==
			((l->media.asked && !l->media.listens) || l->media.relay == RELAY_ASKED),
		"run the media timer exactly while it waits");
	if (param_value(params, PARAM_MAX_CALL_DURATION_TIMER))
		contract_require(l,
				 sdl_timer_running(process, SIG_MaxCallDurationTimer) ==
					 (l->counts && l->connected),
				 "limit the call's duration exactly if it counts the call");
	if (param_value(params, PARAM_MAX_HOLD_DURATION_TIMER) &&
	    IN(l->state, LEG_ACTIVE10, LEG_HOLD))
		contract_require(l,
				 sdl_timer_running(process, SIG_MaxHoldDurationTimer) == l->holds,
				 "run the hold timer exactly while it holds");
	contract_require(l,
			 is->pickup == l->to_picker && !is->route == !l->to_trunk &&
				 is->shared == l->shared && is->peer_consults == l->peer_consults &&
				 !is->media.offer == !l->offer &&
				 sdl_pid_equal(is->coordinator, l->coordinator),
			 "keep the data of an operation exactly while it lasts");
	l->c.rule = WATCH_CALL_OUTCOME;
	for (size_t i = 0; i < sizeof(needed); i++) {
		contract_require(l, !needed[i] || l->c.node->reaches[needed[i]],
				 "notice the loss of a node");
		contract_require(l, watched[i] == (needed[i] == l->c.pid.node ? 0 : needed[i]),
				 "watch exactly the nodes of its call");
	}
}

const struct contract_kind contract_leg = { sizeof(struct call_leg), judge, inspect };
