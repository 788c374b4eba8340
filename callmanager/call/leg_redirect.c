/* A leg that asks its peer to redirect the call, and the timer that forwards an unanswered one. */
#include "callmanager/call/leg.h"

#include "common/base/same_text.h"

/* HuntListCdrc decides how long a member rings. This is above its longest timer. */
#define HUNTED_RING_NS (INT64_C(7200) * 1000000000)

int leg_ask_redirect(struct sdl_process *self, CcRedirect *req, FeatureReason reason)
{
	struct leg *leg = sdl_data(self);
	bool chosen = reason == FEATURE_REASON__REDIRECT && req->original_called;

	leg->before = (enum leg_state)sdl_state(self);
	leg->reason = reason;
	req->reason = reason;
	req->from = leg_own(leg)->number;
	req->from_party = leg_own(leg)->line;
	req->has_alone = req->alone = leg->shared && leg->alone;
	if (!req->original_called && !req->reset_original_called &&
	    leg->original_called.number[0] && !leg->outgoing)
		req->original_called = leg->original_called.number;
	if (same_text(req->original_called, leg->original_called.number))
		req->original_called_party = leg->original_called.line;
	else if (same_text(req->original_called, req->from))
		req->original_called_party = req->from_party;
	/* An application's original called number is also presented as the last redirecting one. */
	if (chosen) {
		req->from = req->original_called;
		req->from_party = req->original_called_party;
	}
	sdl_send(self, leg->peer, SIG_CcRedirectReq, req);
	return LEG_REDIRECT_REQUEST;
}

int leg_redirect(struct sdl_process *self, const CtiLineCallRedirectReq *asked)
{
	const struct leg *leg = sdl_data(self);
	struct cm_scope own = cm_scope(leg->is->line->css, leg->is->line->n_css);
	CcScope scope = cm_scope_message(&own);
	CcRedirect req = CC_REDIRECT__INIT;

	req.destination = asked->destination;
	req.original_called = asked->original_called;
	req.has_reset_original_called = req.reset_original_called = asked->reset_original_called;
	req.calling = asked->calling;
	req.scope = asked->address_css ? &scope : NULL;
	return leg_ask_redirect(self, &req, FEATURE_REASON__REDIRECT);
}

int leg_redirect_in(struct sdl_process *self, const struct cm_forward *to, FeatureReason reason)
{
	CcScope scope = cm_scope_message(&to->scope);
	CcRedirect req = CC_REDIRECT__INIT;

	req.destination = (char *)to->to;
	req.scope = &scope;
	CM_FORWARD_PUT(self, &req, to);
	req.has_reset_original_called = req.reset_original_called = reason == FEATURE_REASON__REFER;
	return leg_ask_redirect(self, &req, reason);
}

static uint32_t redirect_error(uint32_t cause)
{
	switch (cause) {
	case CAUSE_CALL_USERBUSY:
		return CTIERR_REDIRECT_CALL_DESTINATION_BUSY;
	case CAUSE_CALL_UNALLOCATEDNUMBER:
	case CAUSE_CALL_NOROUTETODDESTINATION:
		return CTIERR_REDIRECT_CALL_UNKNOWN_DESTINATION;
	case CAUSE_CALL_DESTINATIONOUTOFORDER:
		return CTIERR_REDIRECT_CALL_DESTINATION_OUT_OF_ORDER;
	case CAUSE_CALL_SWITCHINGEQUIPMENTCONGESTION:
		return CTIERR_REDIRECT_CALL_PENDING_REDIRECT_TRANSACTION;
	default:
		return CTIERR_REDIRECT_CALL_UNKNOWN_ERROR;
	}
}

int leg_redirect_to_picker(struct sdl_process *self, CcPicker *picker)
{
	CcRedirect req = CC_REDIRECT__INIT;

	req.destination = picker->dn;
	req.picker = picker;
	return leg_ask_redirect(self, &req, FEATURE_REASON__CALLPICKUP);
}

void leg_rings(struct sdl_process *self)
{
	struct leg *leg = sdl_data(self);
	int64_t duration_ns =
		leg->hunted ? HUNTED_RING_NS : cm_ring_duration_ns(sdl_params(self), leg->is->line);

	leg->rings_until_ns = sdl_now(self) + duration_ns;
	sdl_timer_start(self, SIG_ForwardNoAnswerTimer, duration_ns);
}

void leg_rings_on(struct sdl_process *self)
{
	struct leg *leg = sdl_data(self);
	int64_t left_ns = leg->rings_until_ns - sdl_now(self);

	sdl_timer_start(self, SIG_ForwardNoAnswerTimer, left_ns > 1 ? left_ns : 1);
}

int leg_on_redirected(struct sdl_process *self, const struct sdl_signal *sig)
{
	struct leg *leg = sdl_data(self);
	const CcRedirectResult *res = sig->msg;

	if (!leg_from_peer(leg, sig))
		return sdl_state(self);
	if (res->cause == 0) {
		leg->taken = !sdl_pid_none(leg->asker) && leg->answer == SIG_CcPullRes;
		leg->peer = (struct sdl_pid){ 0 };
		leg_watch(self);
		leg_answer_redirect(self, CTIERR_SUCCESS);
		leg_record_split(self, leg->reason);
		return leg_clear(self, CAUSE_CALL_REDIRECTED);
	}
	/* Our own forward: there is no other way out. */
	if (sdl_pid_none(leg->asker))
		return leg_clear(self, res->cause);
	leg_answer_redirect(self, redirect_error(res->cause));
	leg->reason = FEATURE_REASON__NORMAL;
	if (leg->before == LEG_CALL_RECEIVED)
		leg_rings_on(self);
	else if (leg->before == LEG_ACTIVE10) /* the other side may have retrieved the call */
		leg_media_start(self);
	return (int)leg->before;
}
