/* Which requests a leg grants in which state, and the result of the others. */
#include "sim/verify/invariants/call/contract_leg.h"

void must_complete(struct call_leg *l, const struct turn **request, uint32_t result)
{
	if (!*request)
		return;
	if ((*request)->signal == SIG_CtiLineCallTransferBlindReq) {
		if (result == CTIERR_REDIRECT_CALL_DESTINATION_BUSY)
			result = CTIERR_TRANSFERFAILED_DESTINATION_BUSY;
		else if (result == CTIERR_REDIRECT_CALL_UNKNOWN_DESTINATION)
			result = CTIERR_TRANSFERFAILED_DESTINATION_UNALLOCATED;
		else if (result == CTIERR_REDIRECT_CALL_PENDING_REDIRECT_TRANSACTION)
			result = CTIERR_TRANSFERFAILED_OUTSTANDING_TRANSFER;
		else if (result && result != CTIERR_CLUSTER_LINK_FAILURE &&
			 result != CTIERR_CALL_DROPPED)
			result = CTIERR_TRANSFERFAILED;
	}
	contract_respond(l, *request, result, l->ci);
	*request = NULL;
}

uint32_t refusal_of(const struct call_leg *l, uint16_t s)
{
	const bool pending = l->state >= LEG_REDIRECT_REQUEST && l->state <= LEG_TRANSFERRING;

	if (l->state == LEG_PRESERVED || s == SIG_CcPullReq ||
	    s == SIG_CcPickupTakeReq) /* CAL-04 */
		return CTIERR_OPERATION_NOT_AVAILABLE_IN_CURRENT_STATE;
	if (l->state == LEG_RELEASE_REQUEST)
		return CTIERR_CALLHANDLE_UNKNOWN_TO_LINECONTROL;
	if (s == SIG_CtiLineCallRedirectReq)
		return pending ? CTIERR_REDIRECT_CALL_PENDING_REDIRECT_TRANSACTION
			       : CTIERR_REDIRECT_CALL_INCOMPATIBLE_STATE;
	if (s == SIG_CtiLineCallTransferCompleteReq)
		return CTIERR_TRANSFER_INACTIVE;
	if (s == SIG_CtiLineCallConferenceCompleteReq)
		return CTIERR_CONFERENCE_INACTIVE;
	if (l->outgoing && (s == SIG_CtiLineCallAcceptReq || s == SIG_CtiLineCallAnswerReq))
		return CTIERR_CALLHANDLE_NOTINCOMINGCALL;
	if (pending &&
	    (s == SIG_CtiLineCallTransferBlindReq || s == SIG_CtiLineCallTransferSetupReq ||
	     s == SIG_CtiLineCallConferenceSetupReq || s == SIG_CcTransferLockReq))
		return CTIERR_TRANSFERFAILED_OUTSTANDING_TRANSFER;
	return CTIERR_OPERATION_NOT_AVAILABLE_IN_CURRENT_STATE;
}

static bool consults(const struct call_leg *l)
{
	return l->consult_request || !sdl_pid_none(l->partner);
}

/* The functions below return the result of the request, or LATER. */
#define LATER ANY

static uint32_t leaves(struct call_leg *l, CcRedirect req, bool own_scope)
{
	CcScope scope = { .css = l->is->line->css, .n_css = l->is->line->n_css };

	req.scope = own_scope ? &scope : NULL;
	l->request = l->c.turn;
	must_redirect(l, req);
	return LATER;
}

static uint32_t redirect(struct call_leg *l, const CtiLineCallRedirectReq *m)
{
	if (!is_dialable(m->destination))
		return CTIERR_REDIRECT_CALL_UNKNOWN_DESTINATION;
	if (same_text(m->destination, l->is->line->dn))
		return CTIERR_REDIRECT_ERR;
	if (m->calling && !is_dialable(m->calling))
		return CTIERR_ILLEGAL_CALLINGPARTY;
	return leaves(l,
		      (CcRedirect){ .destination = m->destination,
				    .reason = FEATURE_REASON__REDIRECT,
				    .original_called = m->original_called,
				    .calling = m->calling,
				    .reset_original_called = m->reset_original_called },
		      m->address_css);
}

static uint32_t transfer(struct call_leg *l, const CtiLineCallToReq *m)
{
	char *to = m->destination;

	if (!is_dialable(to))
		return CTIERR_TRANSFERFAILED_DESTINATION_UNALLOCATED;
	if (consults(l) || same_text(to, l->is->line->dn))
		return consults(l) ? CTIERR_TRANSFERFAILED_OUTSTANDING_TRANSFER
				   : CTIERR_TRANSFERFAILED;
	return leaves(l,
		      (CcRedirect){ .destination = to,
				    .reason = m->refer ? FEATURE_REASON__REFER
						       : FEATURE_REASON__BLINDTRANSFER,
				    .reset_original_called = m->refer },
		      true);
}

static uint32_t pull(struct call_leg *l, const CcPull *m)
{
	CtiCallNotify call = view_of(l);
	CcLineCall id = { .id = l->line_call.id, .moves = l->line_call.moves + 1 };
	CcResumed resumed = { .line_call = &id, .call = &call };
	CcPicker to = {
		.node = m->node, .device = m->device, .dn = call.dn, .partition = call.partition
	};

	call.ci = m->ci;
	return leaves(l,
		      (CcRedirect){ .reason = FEATURE_REASON__NORMAL,
				    .picker = &to,
				    .resume = true,
				    .resumed = &resumed },
		      false);
}

static uint32_t consult(struct call_leg *l, const struct turn *t, const char *to)
{
	if (consults(l))
		return CTIERR_CONSULTCALL_ALREADY_OUTSTANDING;
	if (!same_text(to, "") && !is_dialable(to))
		return t->signal == SIG_CtiLineCallTransferSetupReq
			       ? CTIERR_TRANSFERFAILED_DESTINATION_UNALLOCATED
			       : CTIERR_CONSULT_CALL_FAILURE;
	l->consult_request = t;
	SENDS(l, NO_PID, CcConsultReq, CcConsult, .active = l->state == LEG_ACTIVE10);
	return LATER;
}

static void consult_granted(struct call_leg *l, const CcConsultGranted *m)
{
	const struct turn *t = l->consult_request;

	l->consult_request = NULL;
	if (t && !m->result && IN(l->state, LEG_ACTIVE10, LEG_HOLD)) {
		const CtiLineCallToReq *req = t->msg;

		if (l->state == LEG_ACTIVE10)
			must_hold(l, true);
		l->partner = sdl_pid_unpack(m->leg);
		SENDS(l, l->partner, CcConsultInit, CcConsultInit, .leg = sdl_pid_pack(l->c.pid),
		      .ci = l->ci,
		      .purpose = t->signal == SIG_CtiLineCallTransferSetupReq
					 ? CONSULT_FOR__CONSULT_TRANSFER
					 : CONSULT_FOR__CONSULT_CONFERENCE,
		      .asker = sdl_pid_pack(t->from), .async_response = req->async_response,
		      .answer = t->signal + 1u, .destination = req->destination);
		return;
	}
	if (!m->result)
		SENDS_AS(l, sdl_pid_unpack(m->leg), CcConsultEndInd, NULL);
	if (t)
		contract_respond(
			l, t,
			m->result ? m->result : CTIERR_OPERATION_NOT_AVAILABLE_IN_CURRENT_STATE, 0);
}

static uint32_t keys(struct call_leg *l, char *digits)
{
	if (!is_dialable(digits) || (l->state == LEG_ACTIVE10 && strchr(digits, '+')))
		return CTIERR_INVALID_DTMFDIGITS;
	if (l->state == LEG_ACTIVE10)
		SENDS(l, l->peer, CcDtmfInd, CcDtmf, .digits = digits);
	else
		must_dial(l, digits, false);
	return CTIERR_SUCCESS;
}

static uint32_t result_of(struct call_leg *l, const struct turn *t)
{
	const bool talks = IN(l->state, LEG_ACTIVE10, LEG_HOLD),
		   offered = IN(l->state, LEG_CALL_PRESENT, LEG_CALL_RECEIVED);
	const uint16_t s = t->signal;

	if (l->state == LEG_ACTIVE10 && s == SIG_CtiLineCallHoldReq)
		l->hold_refused = l->plain;
	if (l->plain &&
	    ((talks &&
	      (s == SIG_CtiLineCallRedirectReq || s == SIG_CtiLineCallTransferBlindReq ||
	       s == SIG_CtiLineCallTransferSetupReq || s == SIG_CtiLineCallConferenceSetupReq)) ||
	     (l->state == LEG_ACTIVE10 && s == SIG_CtiLineCallHoldReq))) /* MRS-06 */
		return CTIERR_OPERATION_NOT_AVAILABLE_IN_CURRENT_STATE;
	if (s == SIG_CtiLineCallRedirectReq && (talks || offered))
		return redirect(l, t->msg);
	if (s == SIG_CtiLineCallTransferBlindReq && talks)
		return transfer(l, t->msg);
	if ((s == SIG_CtiLineCallTransferSetupReq || s == SIG_CtiLineCallConferenceSetupReq) &&
	    talks)
		return consult(l, t, ((CtiLineCallToReq *)t->msg)->destination);
	if (s == SIG_CcPullReq && l->state == LEG_HOLD && !consults(l))
		return pull(l, t->msg);
	if (s == SIG_CcPickupTakeReq && l->state == LEG_CALL_RECEIVED)
		return leaves(l,
			      (CcRedirect){ .reason = FEATURE_REASON__CALLPICKUP,
					    .picker = ((CcPickupTake *)t->msg)->picker },
			      false);
	if ((s == SIG_CtiLineCallPlayDtmfReq && l->state == LEG_ACTIVE10) ||
	    (s == SIG_CtiLineCallDialReq && IN(l->state, LEG_CALL_INITIATED, LEG_OVERLAP_SENDING)))
		return keys(l, ((CtiLineCallDigitsReq *)t->msg)->digits);
	if (s == SIG_CtiLineCallAnswerReq && offered) {
		SENDS_AS(l, l->peer, CcConnectInd, NULL);
		l->request = t;
		l->state = LEG_CONNECT_REQUEST;
		if (!l->shared)
			must_connect(l);
		return LATER;
	}
	if (s == SIG_CtiLineCallAcceptReq && l->state == LEG_CALL_PRESENT) {
		must_ring(l);
	} else if (talks && s == (l->state == LEG_HOLD ? SIG_CtiLineCallRetrieveReq
						       : SIG_CtiLineCallHoldReq)) {
		must_hold(l, l->state != LEG_HOLD);
	} else if (s == SIG_CtiLineCallHoldReq && l->connected &&
		   IN(l->state, LEG_CALL_PROCEEDING, LEG_CALL_DELIVERED)) {
		l->stays_held = true;
		must_report(l, CALL_IND_KIND__CALL_HELD, 0);
	} else {
		return refusal_of(l, s);
	}
	return CTIERR_SUCCESS;
}

void judge_request(struct call_leg *l, const struct turn *t)
{
	static const bool of_cti[SIGNAL_COUNT] = {
#define CTI_REQUEST(request, callmanager, subject) [SIG_##callmanager##Req] = true,
#include "common/msg/cti_relay.def"
	};
	uint32_t result = LATER;

	if (t->signal == SIG_CcConsultRes)
		consult_granted(l, t->msg);
	else if (of_cti[t->signal] || t->signal == SIG_CcPullReq ||
		 t->signal == SIG_CcPickupTakeReq)
		result = result_of(l, t);
	if (result != LATER)
		contract_respond(l, t, result, of_cti[t->signal] ? l->ci : 0);
}
