/* How a leg places, forwards and redirects its call, and the parties that each destination sees. */
#include "sim/verify/invariants/call/contract_leg.h"

bool is_dialable(const char *number)
{
	return number && *number && strlen(number) < CM_DN_SIZE &&
	       !number[strspn(number, "0123456789*#+ABCD")];
}

static char *presented(const struct call_leg *l)
{
	return l->history.presented ? l->history.presented : l->is->line->dn;
}

static struct party as_caller(struct call_leg *l, char *number)
{
	if (l->withheld)
		return (struct party){ l->withheld & SIP_WITHHELD_NUMBER ? SIP_ANONYMOUS : NULL,
				       NULL };
	return contract_answered(
		l, contract_line_party(l, number, l->is->line, IS_KIND(l, SIP_TRUNK)));
}

/* Without a scope, that of the line applies. */
static void must_look_up(struct call_leg *l, char *digits, bool complete, CcScope *scope)
{
	CcScope own = { .css = l->is->line->css, .n_css = l->is->line->n_css };

	l->digits = digits;
	SENDS(l, NO_PID, DaReq, DaReq, .digits = digits, .complete = complete,
	      .scope = scope ? scope : &own, .calling = presented(l),
	      .external = IS_KIND(l, SIP_TRUNK), .pool = l->is->line->pool);
}

/* The dial plan, which the contract does not know, decides about hotlines and a final #. */
void must_dial(struct call_leg *l, const char *digits, bool complete)
{
	const DaReq *asked = contract_peek(l, SIG_DaReq);
	const bool fails = IN(l->c.turn->after, LEG_DISCONNECT_REQUEST, LEG_RELEASE_REQUEST);
	char all[2 * CM_DN_SIZE];
	size_t n;

	if (l->target)
		return;
	snprintf(all, sizeof(all), "%s%s", l->digits, digits);
	n = strlen(all);
	if (l->shown == CTI_CALL_STATE__DIALTONE)
		must_show(l, CTI_CALL_STATE__DIALING, 0);
	if (n && all[n - 1] == '#' &&
	    ((fails && !complete) || (asked && strlen(asked->digits) < n))) {
		all[n - 1] = '\0';
		complete = true;
	}
	if (!is_dialable(all) && (fails || (complete && *all))) {
		must_fail(l, CAUSE_CALL_INVALIDNUMBERFORMAT);
		return;
	}
	l->far = (struct party){ contract_keep(l, all, n + 1), NULL };
	must_look_up(l, l->far.number, complete, NULL);
	l->state = complete ? LEG_CALL_PROCEEDING : LEG_OVERLAP_SENDING;
}

static void begins(struct call_leg *l, const struct turn *t)
{
	const CcTrunkCall *diverted = l->is->trunk_call;
	char *number = NULL;

	if (t->signal == SIG_CtiLineCallInitiateReq) {
		number = ((CtiLineCallInitiateReq *)t->msg)->called;
		contract_respond(l, t, CTIERR_SUCCESS, l->ci);
	} else if (t->signal == SIG_CtiLineCallUnParkReq) {
		number = ((CtiLineNumberReq *)t->msg)->number;
		l->unpark = t;
	} else if (t->signal == SIG_CcConsultInit) {
		l->consults = t->msg;
		l->partner = t->from;
		number = l->consults->destination;
		contract_claim(l, true, sdl_pid_unpack(l->consults->asker),
			       (uint16_t)l->consults->answer,
			       &(CtiLineCallRes){ .async_response = l->consults->async_response,
						  .ci = l->ci });
	}
	if (diverted && diverted->has_reason)
		l->history = (struct history){ { diverted->original_called, NULL },
					       { diverted->last_redirecting, NULL },
					       .reason = diverted->reason };
	l->outgoing = l->counts = true;
	l->c.node->counters[COUNTER_CALLS_ATTEMPTED]++;
	l->gci = (uint64_t)t->to.node << 32 | l->ci;
	l->own = as_caller(l, l->is->line->dn);
	l->state = LEG_CALL_INITIATED;
	must_show(l, CTI_CALL_STATE__DIALTONE, 0);
	l->far.number = number;
	if (!same_text(number, "") || t->after == LEG_CALL_PROCEEDING)
		must_dial(l, number ? number : "", true);
	else if (t->after == LEG_DISCONNECT_REQUEST) /* see watch_overload.c */
		must_fail(l, CAUSE_CALL_SWITCHINGEQUIPMENTCONGESTION);
}

static CcSetup next_setup(struct call_leg *l, char *dn, char *partition)
{
	const struct history *h = &l->history;
	const struct party calling = as_caller(l, presented(l));
	const bool own =
		same_text(dn, l->is->line->dn) && same_text(partition, l->is->line->partition);

	l->set_up_consults = l->consults;
	return (CcSetup){ .setup = ++l->setups,
			  .gci = l->gci,
			  .calling = calling.number,
			  .calling_party = calling.line,
			  .called = l->digits,
			  .dn = same_text(dn, l->digits) ? NULL : dn,
			  .partition = partition,
			  .own_device = own ? l->is->device : "",
			  .original_called = same_text(h->original.number, "") ? l->digits
									       : h->original.number,
			  .original_called_party = h->original.line,
			  .last_redirecting = h->redirecting.number,
			  .last_redirecting_party = h->redirecting.line,
			  .reason = h->reason,
			  .has_hops = true,
			  .hops = h->hops,
			  .consults = l->set_up_consults,
			  .offer = l->offer };
}

static void must_set_up(struct call_leg *l, CcSetup setup)
{
	const struct turn *sent = SENDS_AS(l, NO_PID, CcSetupReq, &setup);

	l->target = sent ? sent->to.node : 0;
}

/* The destination does not take the call. probe_routing.c predicts the order and causes of trunks. */
void must_try_next(struct call_leg *l, uint32_t cause)
{
	if (l->to_trunk && l->c.turn->after == l->state) {
		must_set_up(l, next_setup(l, l->digits, NULL));
		return;
	}
	cause = l->to_trunk ? ANY : cause;
	l->target = l->to_trunk = l->to_picker = false;
	if (l->state != LEG_REROUTING) {
		must_fail(l, cause);
		return;
	}
	SENDS(l, l->peer, CcRedirectRes, CcRedirectResult, .cause = cause);
	l->history = l->undo;
	l->state = l->resumes;
}

static void forwarded(struct call_leg *l, struct party by, char *to, CcScope *scope,
		      FeatureReason reason)
{
	l->target = 0;
	if (same_text(l->history.original.number, ""))
		l->history.original = by;
	if (++l->history.hops > CM_FORWARD_HOPS_MAX) {
		must_try_next(l, CAUSE_CALL_NOROUTETODDESTINATION);
		return;
	}
	l->history.reason = reason;
	l->history.redirecting = by;
	must_look_up(l, to, true, scope ? scope : &(CcScope){ 0 });
}

static void analyzed(struct call_leg *l, const DaRes *m)
{
	const CtiParty line = { .dn = m->dn, .partition = m->partition, .name = m->name };

	l->digits = m->called ? m->called : l->digits;
	l->history.presented = same_text(m->calling, "") ? l->history.presented : m->calling;
	l->to_trunk = m->result == DA_RESULT__DA_TRUNK;
	if (m->result == DA_RESULT__DA_FORWARD) {
		forwarded(l, contract_party(l, l->digits, &line), m->forward, m->scope, m->reason);
	} else if (m->result == DA_RESULT__DA_ROUTE && l->c.node->reaches[(uint8_t)m->node]) {
		must_set_up(l, next_setup(l, m->dn, m->partition));
	} else if (IN(m->result, DA_RESULT__DA_SHARED, DA_RESULT__DA_HUNT)) {
		CcSetup setup = next_setup(l, m->dn, m->partition);

		l->target = l->c.pid.node;
		if (m->hunt)
			SENDS(l, NO_PID, CcHuntInit, CcHunt, .setup = &setup,
			      .device = l->is->device, .dn = l->is->line->dn,
			      .partition = l->is->line->partition);
		else
			SENDS(l, NO_PID, CcSharedInit, CcShared, .setup = &setup,
			      .appearance = m->appearance, .n_appearance = m->n_appearance);
	} else if (m->result != DA_RESULT__DA_MORE) {
		must_try_next(l, m->result == DA_RESULT__DA_NONE ? m->cause
								 : CAUSE_CALL_TEMPORARYFAILURE);
	}
}

static void rejected(struct call_leg *l, const CcSetupRej *m)
{
	if (m->forward && !l->to_trunk && !l->to_picker)
		forwarded(l, contract_party(l, m->dn ? m->dn : l->digits, m->party), m->forward,
			  m->scope, m->reason);
	else
		must_try_next(l, m->cause);
}

static void acknowledged(struct call_leg *l, const CcSetupAck *m)
{
	struct party *original = &l->history.original;

	if (l->state == LEG_REROUTING) {
		SENDS(l, l->peer, CcRedirectRes, CcRedirectResult, .cause = 0);
		l->stays_held |= l->resumes == LEG_HOLD;
	}
	must_pair(l, l->c.turn->from);
	l->target = l->to_trunk = l->to_picker = l->peer_consults = false;
	l->said_consults = l->set_up_consults;
	l->counts = true;
	l->far = contract_party(l, m->dn, m->party);
	if (same_text(original->number, "") ||
	    (same_text(original->number, m->dn) && !original->line && !l->is->trunk_call))
		*original = l->far;
	l->state = LEG_CALL_PROCEEDING;
	must_show(l, CTI_CALL_STATE__PROCEEDING, 0);
}

void must_redirect(struct call_leg *l, CcRedirect req)
{
	const struct party original = l->history.original;
	const bool chosen = req.original_called;

	if (!chosen && !req.reset_original_called && !l->outgoing)
		req.original_called = original.number;
	if (same_text(req.original_called, original.number))
		req.original_called_party = original.line;
	else if (same_text(req.original_called, l->own.number))
		req.original_called_party = l->own.line;
	req.from = chosen ? req.original_called : l->own.number;
	req.from_party = chosen ? req.original_called_party : l->own.line;
	req.alone = l->shared && l->alone;
	SENDS_AS(l, l->peer, CcRedirectReq, &req);
	l->history.reason = req.reason;
	l->resumes = l->state;
	l->state = LEG_REDIRECT_REQUEST;
}

static void must_offer_to_picker(struct call_leg *l, const CcRedirect *m)
{
	CcSetup setup;

	l->digits = m->picker->dn;
	l->to_picker = true;
	setup = next_setup(l, l->digits, m->picker->partition);
	setup.device = m->picker->device;
	setup.pickup = m->picker->pickup;
	setup.resume = m->resume;
	setup.resumed = m->resumed;
	must_set_up(l, setup);
}

static void redirected(struct call_leg *l, const CcRedirect *m)
{
	struct history *h = &l->history;

	l->undo = *h;
	l->resumes = l->state;
	l->state = LEG_REROUTING;
	if ((l->to_trunk = m->route)) {
		l->digits = m->destination;
		must_try_next(l, ANY);
		return;
	}
	h->hops = IN(m->reason, FEATURE_REASON__FORWARDALL, FEATURE_REASON__FORWARDBUSY,
		     FEATURE_REASON__FORWARDNOANSWER)
			  ? h->hops + 1
			  : 0;
	h->reason = m->reason;
	h->presented = m->calling ? m->calling : h->presented;
	if (!m->resume)
		h->original = h->redirecting = contract_party(l, m->from, m->from_party);
	if (!m->resume && (m->original_called || m->reset_original_called))
		h->original = contract_party(l, m->original_called, m->original_called_party);
	if (h->hops > CM_FORWARD_HOPS_MAX)
		must_try_next(l, CAUSE_CALL_NOROUTETODDESTINATION);
	else if (!m->picker)
		must_look_up(l, m->destination, true, m->scope);
	else if (l->c.node->reaches[(uint8_t)m->picker->node])
		must_offer_to_picker(l, m);
	else
		must_try_next(l, CAUSE_CALL_TEMPORARYFAILURE);
}

static void redirect_ended(struct call_leg *l, uint32_t cause)
{
	static const uint32_t results[128] = {
		[CAUSE_CALL_USERBUSY] = CTIERR_REDIRECT_CALL_DESTINATION_BUSY,
		[CAUSE_CALL_UNALLOCATEDNUMBER] = CTIERR_REDIRECT_CALL_UNKNOWN_DESTINATION,
		[CAUSE_CALL_NOROUTETODDESTINATION] = CTIERR_REDIRECT_CALL_UNKNOWN_DESTINATION,
		[CAUSE_CALL_DESTINATIONOUTOFORDER] = CTIERR_REDIRECT_CALL_DESTINATION_OUT_OF_ORDER,
		[CAUSE_CALL_SWITCHINGEQUIPMENTCONGESTION] =
			CTIERR_REDIRECT_CALL_PENDING_REDIRECT_TRANSACTION,
	};

	if (!cause) {
		l->taken = l->request && l->request->signal == SIG_CcPullReq;
		l->peer = NO_PID;
		must_complete(l, &l->request, CTIERR_SUCCESS);
		must_clear(l, CAUSE_CALL_REDIRECTED);
	} else if (l->request) {
		must_complete(l, &l->request,
			      cause < 128 && results[cause] ? results[cause]
							    : CTIERR_REDIRECT_CALL_UNKNOWN_ERROR);
		l->history.reason = FEATURE_REASON__NORMAL;
		l->state = l->resumes;
	} else {
		must_clear(l, cause);
	}
}

bool judge_route(struct call_leg *l, const struct turn *t)
{
	const bool by_peer = sdl_pid_equal(t->from, l->peer);
	const uint16_t s = t->signal;

	if (s == SIG_CcOffHookReq || s == SIG_CtiLineCallInitiateReq ||
	    s == SIG_CtiLineCallUnParkReq || s == SIG_CcConsultInit) {
		begins(l, t);
	} else if (s == SIG_CcDigitsInd && IN(l->state, LEG_CALL_INITIATED, LEG_OVERLAP_SENDING)) {
		const CcDigits *m = t->msg;

		l->withheld = m->withheld;
		l->own = as_caller(l, l->is->line->dn);
		l->offer = m->offer;
		must_dial(l, m->digits, m->complete);
	} else if (s == SIG_OffhookToFirstDigitTimer && t->after == LEG_CALL_PROCEEDING) {
		must_dial(l, "", true);
	} else if (s == SIG_OffhookToFirstDigitTimer) {
		must_fail(l, CAUSE_CALL_INVALIDNUMBERFORMAT);
	} else if (s == SIG_T302Timer) {
		if (!l->target)
			must_look_up(l, l->digits, true, NULL);
		l->state = LEG_CALL_PROCEEDING;
	} else if (s == SIG_DaRes &&
		   IN(l->state, LEG_OVERLAP_SENDING, LEG_CALL_PROCEEDING, LEG_REROUTING)) {
		if (!l->target && same_text(((DaRes *)t->msg)->digits, l->digits))
			analyzed(l, t->msg);
	} else if (s == SIG_CcSetupRej && l->target && ((CcSetupRej *)t->msg)->setup == l->setups) {
		rejected(l, t->msg);
	} else if (s == SIG_CcSetupAck && l->target && ((CcSetupAck *)t->msg)->setup == l->setups) {
		acknowledged(l, t->msg);
	} else if (s == SIG_CcRedirectReq && by_peer && l->state == LEG_REDIRECT_REQUEST) {
		SENDS(l, l->peer, CcRedirectRes, CcRedirectResult,
		      .cause = CAUSE_CALL_SWITCHINGEQUIPMENTCONGESTION);
	} else if (s == SIG_CcRedirectReq && by_peer &&
		   IN(l->state, LEG_CALL_PROCEEDING, LEG_CALL_DELIVERED, LEG_ACTIVE10, LEG_HOLD)) {
		redirected(l, t->msg);
	} else if (s == SIG_CcRedirectRes && by_peer && l->state == LEG_REDIRECT_REQUEST) {
		redirect_ended(l, ((CcRedirectResult *)t->msg)->cause);
	} else {
		return false;
	}
	return true;
}
