/* When a leg must end, be preserved or be forwarded: the outcomes of docs/internals/failure-table.md. A turn
 * that none of these rules covers must not end the leg or stop its media. */
#include "sim/verify/invariants/call/contract_leg.h"

static void must_end_consultation(struct call_leg *l, uint32_t lost)
{
	if (l->consult_request)
		contract_respond(l, l->consult_request, CTIERR_CALL_DROPPED, 0);
	if (!sdl_pid_none(l->partner))
		SENDS(l, l->partner, CcConsultEndInd, CcConsultEnd, .has_lost = true, .lost = lost);
	l->partner = NO_PID;
	l->consults = NULL;
	l->consult_request = NULL;
}

/* All parties that have the call or wait for it get the same cause. */
void must_clear(struct call_leg *l, uint32_t cause)
{
	const bool completed = l->counts && l->connected && cause == CAUSE_CALL_NORMALCALLCLEARING;

	contract_require(l, l->c.turn->after == LEG_RELEASE_REQUEST, "be cleared");
	if (IS_KIND(l, SIP_TRUNK))
		l->media.asked = l->media.sends = false;
	must_stop_media(l);
	must_complete(l, &l->request, CTIERR_CALL_DROPPED);
	must_complete(l, &l->unpark, CTIERR_CALL_UNPARK_FAILED);
	must_end_consultation(l, 0);
	if (!sdl_pid_none(l->coordinator))
		SENDS(l, l->coordinator, CcTransferRes, CcTransferResult, .cause = cause);
	if (l->next)
		contract_release(l, sdl_pid_unpack(l->next->new_peer), cause);
	if (!sdl_pid_none(l->peer))
		SENDS(l, l->peer, CcReleaseInd, CcRelease, .cause = cause,
		      .answered = l->state == LEG_CONNECT_REQUEST);
	l->c.node->counters[COUNTER_CALLS_COMPLETED] += completed;
	l->c.node->counters[COUNTER_ENCRYPTED_CALLS_COMPLETED] += completed && l->encrypted;
	l->peer = l->coordinator = NO_PID;
	l->next = NULL;
	l->counts = l->stays_held = false;
	l->state = LEG_RELEASE_REQUEST;
	must_show(l, CTI_CALL_STATE__DISCONNECTED, cause);
	must_show(l, CTI_CALL_STATE__IDLE, cause);
	must_report(l, CALL_IND_KIND__CALL_CLOSED, cause);
}

/* Only the caller at an SCCP phone hears busy or reorder tone. */
void must_fail(struct call_leg *l, uint32_t cause)
{
	const bool busy = cause == CAUSE_CALL_USERBUSY || cause == CAUSE_CALL_CALLREJECTED;

	if (!IS_KIND(l, SCCP_PHONE) || !l->outgoing || l->stays_held) {
		must_clear(l, cause);
		return;
	}
	must_stop_media(l);
	must_complete(l, &l->unpark, CTIERR_CALL_UNPARK_FAILED);
	must_show(l,
		  cause == ANY ? ANY
		  : busy       ? CTI_CALL_STATE__BUSY
			       : CTI_CALL_STATE__REORDER,
		  cause);
	l->state = LEG_DISCONNECT_REQUEST;
}

static void must_forward(struct call_leg *l, enum forward_case when, uint32_t cause)
{
	struct forward f = contract_forward(l->is->line, l->is->kind, when);

	l->alone |= l->c.turn->signal != SIG_ForwardNoAnswerTimer;
	if (!f.to || (l->hunted && l->shared))
		must_clear(l, cause);
	else
		must_redirect(l,
			      (CcRedirect){ .destination = f.to,
					    .scope = &f.scope,
					    .reason = when == IF_BUSY
							      ? FEATURE_REASON__FORWARDBUSY
							      : FEATURE_REASON__FORWARDNOANSWER });
}

/* CAL-02, CAL-03: only a call with two-way media and no operation in progress is preserved. */
static void peer_lost(struct call_leg *l, uint32_t cause)
{
	const bool consulting = l->consult_request || !sdl_pid_none(l->partner) || l->peer_consults;
	const CtiCallNotify view = view_of(l);

	if (l->state != LEG_TRANSFERRING)
		must_complete(l, &l->request, CTIERR_CLUSTER_LINK_FAILURE);
	if (l->state != LEG_ACTIVE10 || !l->media.listens || !l->media.sends || consulting) {
		must_end_consultation(l, cause);
		must_clear(l, cause);
		return;
	}
	l->state = LEG_PRESERVED;
	contract_require(l, l->c.turn->after == LEG_PRESERVED, "be preserved");
	if (!IS_KIND(l, CONFERENCE_BRIDGE) && !(IS_KIND(l, SIP_TRUNK) && l->is->outside))
		SENDS_AS(l, NO_PID, CcCallPreservedInd, &view);
}

static void peer_released(struct call_leg *l, const CcRelease *m)
{
	if (l->state != LEG_TRANSFERRING) {
		l->taken = m->taken;
		l->passed_over = m->passed_over;
		must_complete(l, &l->request,
			      l->state == LEG_CONNECT_REQUEST
				      ? CTIERR_OPERATION_NOT_AVAILABLE_IN_CURRENT_STATE
				      : CTIERR_REDIRECT_CALL_ORIGINATOR_ABANDONED);
	}
	(IN(l->state, LEG_CALL_PROCEEDING, LEG_CALL_DELIVERED) ? must_fail : must_clear)(l,
											 m->cause);
}

static void party_gone(struct call_leg *l, const struct turn *t)
{
	const uint32_t cause = contract_gone(t, l->peer);
	const uint32_t next = l->next ? contract_gone(t, sdl_pid_unpack(l->next->new_peer)) : 0;

	if (cause)
		l->peer = NO_PID;
	if (cause && t->signal == SIG_CcReleaseInd)
		peer_released(l, t->msg);
	else if (cause || (next && t->signal == SIG_SdlLinkOutOfService))
		peer_lost(l, cause ? cause : next);
	else if (next)
		l->next_gone = next;
	else if (loses(t, l->target) && (l->to_trunk || l->state == LEG_REROUTING))
		must_try_next(l, CAUSE_CALL_TEMPORARYFAILURE);
	else if (loses(t, l->target))
		must_clear(l, CAUSE_CALL_CALLMANAGER_FAILURE);
}

/* A device may end its leg in any state. A phone's refusal of a call selects a forward. */
static void device_releases(struct call_leg *l, const CcDeviceRelease *m, bool offered)
{
	const bool refuses = offered && is_phone(l->is->kind);

	if (offered && m->route && l->c.turn->after == LEG_REDIRECT_REQUEST)
		must_redirect(l, (CcRedirect){ .reason = l->history.reason });
	else if (offered && is_dialable(m->forward) && !(l->hunted && l->shared))
		must_redirect(l, (CcRedirect){ .destination = m->forward,
					       .reason = FEATURE_REASON__FORWARDALL });
	else if (refuses && m->cause == CAUSE_CALL_USERBUSY)
		must_forward(l, IF_BUSY, m->cause);
	else if (refuses && m->cause == CAUSE_CALL_DESTINATIONOUTOFORDER)
		must_forward(l, IF_UNREGISTERED, m->cause);
	else if (refuses && (m->cause == CAUSE_CALL_NOUSERRESPONDING ||
			     m->cause == CAUSE_CALL_NOANSWERFROMUSER))
		must_forward(l, IF_NO_ANSWER, m->cause);
	else
		must_clear(l, m->cause);
}

static void device_lost(struct call_leg *l)
{
	if (l->state == LEG_CALL_RECEIVED && l->shown == CTI_CALL_STATE__OFFERING) {
		must_forward(l, IF_UNREGISTERED, CAUSE_CALL_DESTINATIONOUTOFORDER);
		return;
	}
	if (l->state != LEG_CONNECT_REQUEST && !sdl_pid_none(l->peer)) {
		SENDS_AS(l, l->peer, CcPeerLostInd, NULL);
		l->peer = NO_PID;
	}
	must_clear(l, CAUSE_CALL_DESTINATIONOUTOFORDER);
}

static void resource_event(struct call_leg *l, const struct turn *t)
{
	const CcResource *m = t->msg;

	if (m->event == CC_RESOURCE__EVENT__REQUIRED) {
		must_clear(l, CAUSE_CALL_RESOURCESNAVAIL);
	} else if (m->event == CC_RESOURCE__EVENT__MISSED) {
		l->plain |= sdl_pid_equal(t->from, l->peer) || sdl_pid_equal(t->from, l->c.pid);
	} else if (t->after != t->before && m->type != MEDIA_TYPE__MEDIA_MUSIC) {
		SENDS_AS(l, l->peer, CcPeerLostInd, NULL);
		l->peer = NO_PID;
		peer_lost(l, CAUSE_CALL_DESTINATIONOUTOFORDER);
	}
}

bool judge_outcome(struct call_leg *l, const struct turn *t)
{
	const bool offered = IN(l->state, LEG_CALL_PRESENT, LEG_CALL_RECEIVED);
	const bool awaits_address =
		l->state == LEG_ACTIVE10 && !l->outgoing && l->media.asked && !l->media.listens;
	const uint16_t s = t->signal;

	if (l->state == LEG_RELEASE_REQUEST) {
		if (s == SIG_CcSetupAck || s == SIG_CcTakeRes)
			contract_release(l, t->from, CAUSE_CALL_NORMALCALLCLEARING);
		return s == SIG_CcSetupAck || s == SIG_CcSetupRej || s == SIG_CcTakeRes;
	}
	if (s == SIG_SdlLinkOutOfService || s == SIG_CcPeerLostInd || s == SIG_CcReleaseInd) {
		party_gone(l, t);
	} else if (s == SIG_CcResourceInd) {
		resource_event(l, t);
	} else if (s == SIG_CcDeviceLostInd) {
		device_lost(l);
	} else if (s == SIG_CcAppLostInd && (offered || awaits_address)) {
		must_forward(l, IF_APP_FAILED, CAUSE_CALL_DESTINATIONOUTOFORDER);
	} else if (s == SIG_CcAppLostInd) {
		must_clear(l, CAUSE_CALL_DESTINATIONOUTOFORDER);
	} else if (s == SIG_CcConsultEndInd && sdl_pid_equal(t->from, l->partner)) {
		l->partner = NO_PID;
		l->consults = NULL;
		if (((CcConsultEnd *)t->msg)->lost)
			must_clear(l, ((CcConsultEnd *)t->msg)->lost);
	} else if (s == SIG_CcDeviceReleaseReq) {
		device_releases(l, t->msg, offered);
	} else if (s == SIG_CtiLineCallDisconnectReq) {
		contract_respond(l, t, CTIERR_SUCCESS, l->ci);
		must_clear(l, offered ? CAUSE_CALL_CALLREJECTED : CAUSE_CALL_NORMALCALLCLEARING);
	} else if (s == SIG_MaxCallDurationTimer ||
		   (s == SIG_MaxHoldDurationTimer && l->state == LEG_HOLD) ||
		   (s == SIG_CcStreamLostInd &&
		    (l->state == LEG_PRESERVED || (l->state == LEG_ACTIVE10 && l->hold_refused)))) {
		must_clear(l, CAUSE_CALL_NORMALCALLCLEARING);
	} else if (s == SIG_ForwardNoAnswerTimer) {
		must_forward(l, IF_NO_ANSWER, CAUSE_CALL_NOANSWERFROMUSER);
	} else if (s == SIG_CtiNewCallAcceptTimer && !l->is->outside && !IS_KIND(l, SIP_TRUNK)) {
		must_forward(l, IF_UNREGISTERED, CAUSE_CALL_DESTINATIONOUTOFORDER);
	} else {
		return false;
	}
	return true;
}
