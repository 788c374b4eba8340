/* Which calls a line admits or forwards (LineControl), and calls to a shared line (SharedLine). */
#include "sim/verify/invariants/call/contract.h"

#include "callmanager/call/shared_line.h"

struct forward contract_forward(LineConfig *line, DeviceKind kind, enum forward_case when)
{
	const bool no_answer = IN(when, IF_NO_ANSWER, IF_APP_FAILED) ||
			       (when == IF_UNREGISTERED && !is_phone(kind));
	const struct {
		bool applies;
		char *to, **css;
	} order[] = {
		{ when == IF_ALWAYS, line->cfa, &line->cfa_css },
		{ when == IF_BUSY, line->cfb_int, &line->cfb_int_css },
		{ when == IF_BUSY, line->cfb, &line->cfb_css },
		{ when == IF_APP_FAILED, line->cfof, &line->cfof_css },
		{ no_answer, line->cfna_int, &line->cfna_int_css },
		{ no_answer, line->cfna, &line->cfna_css },
		{ when == IF_UNREGISTERED, line->cfur_int, &line->cfur_int_css },
		{ when == IF_UNREGISTERED, line->cfur, &line->cfur_css },
	};

	for (size_t i = 0; i < sizeof(order) / sizeof(*order); i++) {
		if (!order[i].applies || same_text(order[i].to, ""))
			continue;
		if (!same_text(*order[i].css, ""))
			return (struct forward){ order[i].to, { .css = order[i].css, .n_css = 1 } };
		return (struct forward){ order[i].to,
					 { .css = line->css,
					   .n_css = when == IF_ALWAYS ? line->n_css : 0 } };
	}
	return (struct forward){ 0 };
}

/* ---- LineControl ----------------------------------------------------------------------------- */

struct line {
	struct contract c;
	const CcLineInit *is;
	LineConfig config;
	uint32_t calls, active;
	bool closed, closing, delays_move, unreachable;
};

static bool is_full(const struct line *l)
{
	return l->config.max_calls && l->calls >= l->config.max_calls;
}

static bool port_in_use(const struct line *l, uint32_t except)
{
	return l->is->kind == DEVICE_KIND__DEVICE_CTI_PORT && l->active > except;
}

static void must_admit(struct line *l, LineConfig *config)
{
	SENDS(l, NO_PID, CcLegInit, CcLegInit, .device = l->is->device, .kind = l->is->kind,
	      .line = config, .outside = l->is->outside, .has_unreachable = true,
	      .unreachable = l->unreachable);
	l->calls++;
	l->active++;
}

static void incoming(struct line *l, const CcSetup *m)
{
	const bool fetched = !l->closed && (m->has_pickup || m->resume);
	const bool own = same_text(m->own_device, l->is->device) &&
			 l->is->kind != DEVICE_KIND__DEVICE_ROUTE_POINT;
	const uint32_t trigger = m->idle_only ? 1 : l->config.busy_trigger;
	LineConfig config = l->config;
	struct forward f = contract_forward(&config, l->is->kind, IF_ALWAYS);
	CcSetupRej rej = { .setup = m->setup, .dn = m->called, .scope = &f.scope };

	if (m->has_max_forwards)
		config.cfb_int = config.cfna_int = config.cfur_int = "";
	if (l->closed) {
		f = f.to ? f : contract_forward(&config, l->is->kind, IF_UNREGISTERED);
		rej.cause = CAUSE_CALL_DESTINATIONOUTOFORDER;
	} else if (m->has_hunted && !fetched && config.hunt_logout) {
		f = (struct forward){ 0 };
		rej.cause = CAUSE_CALL_DESTINATIONOUTOFORDER;
	} else if (f.to && !fetched && !m->has_hunted) {
		rej.cause = CAUSE_CALL_NORMALCALLCLEARING;
		rej.reason = FEATURE_REASON__FORWARDALL;
	} else if (is_full(l) || port_in_use(l, 0) ||
		   (!fetched && (own || (trigger && l->calls >= trigger)))) {
		f = fetched ? (struct forward){ 0 }
			    : contract_forward(&config, l->is->kind, IF_BUSY);
		rej.cause = CAUSE_CALL_USERBUSY;
		rej.reason = f.to ? FEATURE_REASON__FORWARDBUSY : 0;
	} else {
		must_admit(l, &config);
		return;
	}
	rej.forward = f.to ? f.to : "";
	rej.party = contract_line_party(l, m->called, &config, false).line;
	SENDS_AS(l, l->c.turn->from, CcSetupRej, &rej);
}

static void outgoing(struct line *l, const struct turn *t)
{
	const bool consults = t->signal == SIG_CcConsultReq,
		   off_hook = t->signal == SIG_CcOffHookReq;
	uint32_t result = CTIERR_SUCCESS;

	if (l->closed)
		result = CTIERR_LINE_OUT_OF_SERVICE;
	else if (is_full(l))
		result = CTIERR_MAXCALL_LIMIT_REACHED;
	else if (port_in_use(l, consults && ((CcConsult *)t->msg)->active))
		result = CTIERR_CALL_ALREADY_EXISTS;
	else if (t->throttled && !(off_hook && l->is->kind == DEVICE_KIND__DEVICE_SCCP_PHONE))
		result = CTIERR_RESOURCE_NOT_AVAILABLE;
	else
		must_admit(l, &l->config);
	if (consults)
		SENDS(l, t->from, CcConsultRes, CcConsultGranted, .result = result);
	else if (result && off_hook)
		SENDS(l, t->from, CcOffHookRej, CcRelease,
		      .cause = is_full(l) ? CAUSE_CALL_USERBUSY
					  : CAUSE_CALL_SWITCHINGEQUIPMENTCONGESTION);
	else if (result)
		contract_respond(l, t, result, 0);
}

static void judge_line(void *contract, const struct turn *t)
{
	struct line *l = contract;
	const uint16_t s = t->signal;

	if (s == SIG_CcLineInit && !l->closed) {
		l->is = t->msg;
		l->config = *l->is->line;
	} else if (s == SIG_CcForwardInd) {
		l->config.cfa = ((DaForward *)t->msg)->number;
		l->config.cfa_css = ((DaForward *)t->msg)->css;
	} else if (s == SIG_CcSetupReq) {
		incoming(l, t->msg);
	} else if (s == SIG_CcOffHookReq || s == SIG_CtiLineCallInitiateReq ||
		   s == SIG_CtiLineCallUnParkReq || s == SIG_CcConsultReq) {
		outgoing(l, t);
	} else if (s == SIG_CcLineCloseReq && ((CcLineClose *)t->msg)->if_idle) {
		SENDS(l, NO_PID, CcLineCloseRes, CcLineClosed, .closed = !l->calls);
		l->delays_move = l->calls && !is_phone(l->is->kind);
	} else if (s == SIG_CcLineCloseReq) {
		l->closed = l->closing = true;
	} else if (s == SIG_StationPathLost || s == SIG_StationPathAck) {
		l->unreachable = s == SIG_StationPathLost;
	} else if (s == SIG_CcLegUseInd) {
		const CcLegUse *m = t->msg;

		l->active += m->now == LEG_USE__LEG_ACTIVE;
		l->active -= m->before == LEG_USE__LEG_ACTIVE;
		l->calls -= m->now == LEG_USE__LEG_ENDED;
		if (l->delays_move && !l->calls)
			l->delays_move = !SENDS_AS(l, NO_PID, CcLineIdleInd, NULL);
	}
	if (l->closing && !l->calls)
		l->closing = !SENDS(l, NO_PID, CcLineCloseRes, CcLineClosed, .closed = true);
}

const struct contract_kind contract_line = { sizeof(struct line), judge_line, NULL };

/* ---- SharedLine ------------------------------------------------------------------------------ */

struct sharer {
	struct sharer *next;
	struct sdl_pid leg; /* until it responds, only the node is right */
	uint32_t setup;
	const CcSetupAck *ack;
	bool gone, answered;
};

struct shared {
	struct contract c;
	int state;
	struct sdl_pid caller;
	struct sharer *all, *chosen;
	CcSetupRej why;
	uint32_t setup;
	CcTransfer *next,
		*now; /* the caller after a transfer in progress, and after the last one */
	const CcTransferResult *caller_says, *chosen_says;
	bool alerted, next_gone;
};

static unsigned left(const struct shared *s)
{
	unsigned n = 0;

	for (struct sharer *a = s->all; a; a = a->next)
		n += !a->gone;
	return n;
}

static void must_end(struct shared *s, const struct sharer *except, uint32_t cause, bool taken)
{
	for (struct sharer *a = s->all; a; a = a->next)
		if (a != except && a->ack && !a->gone)
			SENDS(s, a->leg, CcReleaseInd, CcRelease, .cause = cause, .has_taken = true,
			      .taken = taken);
	s->state = ENDING;
}

/* The caller gets the most useful refusal: a forward, then busy, then the first. */
static void refused(struct shared *s, struct sharer *a, CcSetupRej why)
{
	a->gone = true;
	if (!s->why.cause || (!why.forward != !s->why.forward ? why.forward != NULL
							      : why.cause == CAUSE_CALL_USERBUSY &&
									why.cause != s->why.cause))
		s->why = why;
}

static void must_join(struct shared *s, struct sharer *a)
{
	CcTransfer req = *s->now;

	req.n_members = 0;
	SENDS_AS(s, a->leg, CcTransferReq, &req);
	req.new_peer = sdl_pid_pack(a->leg);
	req.number = a->ack->dn;
	req.party = a->ack->party;
	SENDS_AS(s, s->caller, CcTransferReq, &req);
	s->caller_says = s->chosen_says = NULL;
	s->chosen = a;
	s->state = JOINING;
}

static void must_ring_on(struct shared *s)
{
	s->state = RINGING;
	for (struct sharer *a = s->all; a; a = a->next)
		if (s->now && a->ack && a->answered && !a->gone && s->state == RINGING)
			must_join(s, a);
}

static void must_finish_join(struct shared *s, struct sharer *a)
{
	const uint32_t cause = s->caller_says->cause;

	if (!a->gone && !cause && !s->chosen_says->cause) {
		SENDS(s, s->caller, CcTransferCommit, CcTransferCommit,
		      .stand = LEG_STAND__STAND_CONNECTED, .reason = s->now->reason);
		SENDS(s, a->leg, CcTransferCommit, CcTransferCommit, .reason = s->now->reason,
		      .stand = is_connected(s->caller_says->stand) ? s->caller_says->stand
								   : LEG_STAND__STAND_CONNECTED);
		must_end(s, a, CAUSE_CALL_NORMALCALLCLEARING, true);
		return;
	}
	SENDS_AS(s, s->caller, CcTransferCancel, NULL);
	s->state = RINGING;
	if (!a->gone) {
		SENDS_AS(s, a->leg, CcTransferCancel, NULL);
		if (cause == CAUSE_CALL_SWITCHINGEQUIPMENTCONGESTION)
			return;
		contract_release(s, a->leg, cause ? cause : CAUSE_CALL_TEMPORARYFAILURE);
	}
	a->gone = true;
	must_ring_on(s);
}

static void offered(struct shared *s, const CcShared *m)
{
	struct sharer **end = &s->all;
	CcSetup setup = *m->setup;

	s->caller = s->c.turn->from;
	s->setup = setup.setup;
	setup.setup = 0;
	setup.shared = true;
	for (size_t i = 0; i < m->n_appearance; i++) {
		const struct sharer a = { .leg.node = (uint8_t)m->appearance[i]->node,
					  .setup = setup.setup + 1 };

		if (!s->c.node->reaches[a.leg.node])
			continue;
		setup.setup++;
		setup.device = m->appearance[i]->device;
		SENDS_AS(s, NO_PID, CcSetupReq, &setup);
		*end = contract_keep(s, &a, sizeof(a));
		end = &(*end)->next;
	}
}

static void responded(struct shared *s, struct sharer *a, const struct turn *t)
{
	if (t->signal == SIG_CcSetupRej && ((CcSetupRej *)t->msg)->setup == a->setup)
		refused(s, a, *(CcSetupRej *)t->msg);
	if (t->signal != SIG_CcSetupAck || ((CcSetupAck *)t->msg)->setup != a->setup)
		return;
	a->ack = t->msg;
	a->leg = t->from;
	if (s->state == ENDING) {
		contract_release(s, a->leg, CAUSE_CALL_NORMALCALLCLEARING);
	} else if (s->now) {
		SENDS_AS(s, a->leg, CcCallerInd, s->now);
	} else if (s->state == OFFERING) {
		SENDS(s, s->caller, CcSetupAck, CcSetupAck, .setup = s->setup, .dn = a->ack->dn,
		      .party = a->ack->party);
		s->state = RINGING;
	}
}

static void by_sharer(struct shared *s, struct sharer *a, const struct turn *t)
{
	const uint32_t cause = contract_gone(t, a->leg);

	if (t->signal == SIG_CcReleaseInd && ((CcRelease *)t->msg)->answered)
		contract_release(s, a->leg, CAUSE_CALL_NORMALCALLCLEARING);
	if (cause && s->state == ANSWERING) {
		a->gone = true;
		s->chosen = a == s->chosen ? NULL : s->chosen;
	} else if (cause) {
		refused(s, a, (CcSetupRej){ .cause = cause });
	} else if (t->signal == SIG_CcAlertInd && !s->alerted) {
		s->alerted = SENDS_AS(s, s->caller, CcAlertInd, NULL);
	} else if (t->signal == SIG_CcConnectInd && s->now) {
		a->answered = true;
		must_join(s, a);
	} else if (t->signal == SIG_CcConnectInd) {
		SENDS(s, s->caller, CcTakeInd, CcTake, .leg = sdl_pid_pack(a->leg),
		      .party = a->ack->party);
		s->chosen = a;
		s->state = ANSWERING;
	} else if (t->signal == SIG_CcRedirectReq && ((CcRedirect *)t->msg)->alone && left(s) > 1) {
		SENDS(s, a->leg, CcRedirectRes, CcRedirectResult,
		      .cause = CAUSE_CALL_DESTINATIONOUTOFORDER);
		refused(s, a, (CcSetupRej){ .cause = CAUSE_CALL_DESTINATIONOUTOFORDER });
	} else if (t->signal == SIG_CcRedirectReq) {
		SENDS_AS(s, s->caller, CcRedirectReq, t->msg);
		s->chosen = a;
		s->state = REDIRECTING;
	} else if (t->signal == SIG_CcTransferRes && a == s->chosen) {
		s->chosen_says = t->msg;
	}
}

static void by_caller(struct shared *s, const struct turn *t)
{
	if (s->state == ANSWERING && t->signal == SIG_CcTakeRej && s->chosen) {
		s->chosen->gone = true;
		must_ring_on(s);
	} else if (s->state == ANSWERING &&
		   (t->signal == SIG_CcTakeRes || t->signal == SIG_CcTakeRej)) {
		must_end(s, s->chosen, CAUSE_CALL_NORMALCALLCLEARING,
			 s->chosen && !s->chosen->gone);
	} else if (s->state == REDIRECTING && t->signal == SIG_CcRedirectRes) {
		if (!s->chosen->gone)
			SENDS_AS(s, s->chosen->leg, CcRedirectRes, t->msg);
		if (((CcRedirectResult *)t->msg)->cause)
			must_ring_on(s);
		else
			must_end(s, s->chosen, CAUSE_CALL_NORMALCALLCLEARING, false);
	} else if (t->signal == SIG_CcTransferRes) {
		s->caller_says = t->msg;
	} else if (IN(s->state, RINGING, MOVING) && t->signal == SIG_CcTransferCancel) {
		must_ring_on(s);
	} else if (s->state == MOVING && t->signal == SIG_CcTransferCommit && s->next_gone) {
		must_end(s, NULL, CAUSE_CALL_NORMALCALLCLEARING, false);
	} else if (s->state == MOVING && t->signal == SIG_CcTransferCommit) {
		s->now = s->next;
		s->caller = sdl_pid_unpack(s->now->new_peer);
		for (struct sharer *a = s->all; a; a = a->next)
			if (a->ack && !a->gone)
				SENDS_AS(s, a->leg, CcCallerInd, s->now);
		must_ring_on(s);
	}
}

static void asked_to_move(struct shared *s, const struct turn *t, CcTransfer *m)
{
	if (s->state != RINGING || !sdl_pid_equal(t->from, s->caller) ||
	    !s->c.node->reaches[sdl_pid_unpack(m->new_peer).node]) {
		SENDS(s, t->from, CcTransferRes, CcTransferResult,
		      .cause = CAUSE_CALL_SWITCHINGEQUIPMENTCONGESTION);
		return;
	}
	SENDS(s, t->from, CcTransferRes, CcTransferResult,
	      .stand = s->alerted ? LEG_STAND__STAND_RINGING : LEG_STAND__STAND_OFFERED);
	s->next = m;
	s->next_gone = false;
	s->state = MOVING;
}

static void judge_shared(void *contract, const struct turn *t)
{
	struct shared *s = contract;
	const struct sdl_pid next = s->state == MOVING ? sdl_pid_unpack(s->next->new_peer) : NO_PID;
	const uint32_t cause = contract_gone(t, loses(t, next.node) ? next : s->caller);

	for (struct sharer *a = s->all; a; a = a->next) {
		a->gone |= loses(t, a->leg.node);
		if (!a->gone && !a->ack)
			responded(s, a, t);
		else if (!a->gone && s->state != ENDING && sdl_pid_equal(t->from, a->leg))
			by_sharer(s, a, t);
	}
	s->next_gone |= contract_gone(t, next) != 0;
	if (t->signal == SIG_CcSharedInit) {
		offered(s, t->msg);
	} else if (t->signal == SIG_CcTransferReq) {
		asked_to_move(s, t, t->msg);
	} else if (cause && !IN(s->state, OFFERING, ENDING)) {
		if (s->state == MOVING) {
			contract_release(s, s->caller, cause);
			contract_release(s, next, cause);
		}
		must_end(s, NULL, cause, false);
	} else if (sdl_pid_equal(t->from, s->caller)) {
		by_caller(s, t);
	}
	if (s->state == JOINING && s->caller_says && (s->chosen_says || s->chosen->gone))
		must_finish_join(s, s->chosen);
	if (IN(s->state, OFFERING, RINGING) && !left(s)) {
		s->why.setup = s->setup;
		s->why.cause = s->why.cause ? s->why.cause : CAUSE_CALL_TEMPORARYFAILURE;
		if (s->state == OFFERING)
			SENDS_AS(s, s->caller, CcSetupRej, &s->why);
		else
			contract_release(s, s->caller, s->why.cause);
		s->state = ENDING;
	}
	contract_require(s, s->state == ENDING || s->state == t->after, "be in another state");
}

static void inspect_shared(void *contract, struct sdl_process *process)
{
	struct shared *s = contract;

	if (sdl_state(process) == ENDING)
		return;
	s->c.rule = WATCH_CALL_OUTCOME;
	contract_require(s, s->state != ENDING && s->c.node->reaches[s->caller.node], "end");
	for (struct sharer *a = s->all; a; a = a->next)
		contract_require(s, a->gone || s->c.node->reaches[a->leg.node],
				 "notice the loss of a node");
}

const struct contract_kind contract_shared = { sizeof(struct shared), judge_shared,
					       inspect_shared };
