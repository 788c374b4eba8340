/* Transfers and joins, which happen for all of their calls or for none, and conferences. */
#include "sim/verify/invariants/call/contract.h"

#include "common/msg/call_details.h"

/* ---- Transfer and Join ----------------------------------------------------------------------- */

struct side {
	struct sdl_pid leg, seat;
	const CcTransferLocked *locked;
	const CcTransferResult *agreed;
};

struct joining {
	struct contract c;
	enum { LOCKING, PREPARING, COMMITTING, DONE } phase;
	CcJoinInit is;
	FeatureReason reason;
	struct side *sides;
	uint32_t *others, refusal;
	size_t n, awaited;
	const CcConferenceAdded *added;
	CcTransfer to_seat;
	struct sdl_pid own_seat;
};

static void must_notify(struct joining *j, uint32_t of_transfer, uint32_t of_join, uint32_t result)
{
	SENDS(j, NO_PID, CcFeatureInd, CcFeature,
	      .notify = j->c.pid.type == CM_JOIN ? of_join : of_transfer, .line = j->is.line,
	      .ci = j->is.ci, .other_ci = j->others, .n_other_ci = j->is.n_other, .result = result);
}

static void must_finish(struct joining *j, uint32_t result)
{
	contract_claim(j, true, sdl_pid_unpack(j->is.asker), (uint16_t)j->is.answer,
		       &(CtiLineCallRes){ .async_response = j->is.async_response,
					  .result = result,
					  .ci = j->is.ci });
	if (j->phase != LOCKING)
		must_notify(j, SIG_CtiLineTransferEndedNotify, SIG_CtiLineConferenceEndedNotify,
			    result);
	for (size_t i = 0; result && i < j->n; i++)
		if (j->sides[i].locked && !j->sides[i].locked->result)
			SENDS_AS(j, j->sides[i].leg, CcTransferCancel, NULL);
	for (size_t i = 0; result && j->added && i < j->added->n_leg; i++)
		SENDS_AS(j, sdl_pid_unpack(j->added->leg[i]), CcTransferCancel, NULL);
	if (!result && j->added)
		SENDS(j, NO_PID, CcConferenceInd, CcConferenceCall, .ci = j->is.ci,
		      .conference = j->added->conference);
	j->phase = DONE;
}

static void begins(struct joining *j, const CcJoinInit *m, FeatureReason reason)
{
	j->is = *m;
	j->reason = reason;
	j->sides = contract_keep(j, NULL, (m->n_other + 1) * sizeof(*j->sides));
	j->others = contract_keep(j, NULL, m->n_other * sizeof(*j->others));
	if (m->fresh)
		j->sides[j->n++].leg = sdl_pid_unpack(m->leg);
	for (size_t i = 0; i < m->n_other; i++) {
		j->others[i] = m->other[i]->ci;
		j->sides[j->n++].leg = sdl_pid_unpack(m->other[i]->leg);
	}
	j->awaited = j->n + (j->c.pid.type == CM_JOIN);
}

static void transfer_begins(struct joining *j, const CcTransferInit *m)
{
	CcJoinParty *other = &(CcJoinParty){ .ci = m->other_ci, .leg = m->other_leg };
	const CcJoinInit init = { .asker = m->asker,
				  .async_response = m->async_response,
				  .answer = m->answer,
				  .dn = m->dn,
				  .line = m->line,
				  .ci = m->ci,
				  .leg = m->leg,
				  .fresh = true,
				  .other = &other,
				  .n_other = 1 };

	begins(j, &init, m->has_reason ? m->reason : FEATURE_REASON__TRANSFER);
}

static struct party controller(struct joining *j)
{
	for (size_t i = 0; i < j->n; i++)
		if (is_withheld(j->sides[i].locked->own_party))
			return (struct party){ 0 };
	return contract_party(j, j->is.dn, j->sides[0].locked->own_party);
}

static void must_prepare_transfer(struct joining *j)
{
	const struct party own = controller(j);
	const uint64_t gci =
		j->sides[same_text(j->sides[1].locked->number, CM_CONFERENCE_NUMBER)].locked->gci;

	for (; j->awaited < 2; j->awaited++) {
		const CcTransferLocked *other = j->sides[1 - j->awaited].locked;

		SENDS(j, j->sides[j->awaited].leg, CcTransferReq, CcTransfer,
		      .new_peer = other->peer, .gci = gci, .number = other->number,
		      .party = other->party, .from = own.number, .from_party = own.line,
		      .reason = j->reason);
	}
}

static struct sdl_pid must_seat(struct joining *j, size_t i, uint64_t peer, struct party who)
{
	const struct sdl_pid seat = i < j->added->n_leg ? sdl_pid_unpack(j->added->leg[i]) : NO_PID;
	CtiParty *member = j->to_seat.members[j->to_seat.n_members++] = contract_member(j, who);

	SENDS(j, seat, CcTransferReq, CcTransfer, .new_peer = peer, .gci = j->to_seat.gci,
	      .number = who.number, .party = member, .reason = j->reason);
	j->awaited++;
	return seat;
}

/* The controller is the first member, and those who join are the last. */
static void must_prepare_join(struct joining *j)
{
	CcTransfer *m = &j->to_seat;

	*m = (CcTransfer){ .gci = j->added->has_gci ? j->added->gci : j->sides[0].locked->gci,
			   .number = CM_CONFERENCE_NUMBER,
			   .reason = j->reason };
	m->members = contract_keep(j, NULL, (j->added->n_members + j->n + 1) * sizeof(*m->members));
	if (j->is.fresh)
		j->own_seat = must_seat(j, j->n, j->is.leg, controller(j));
	for (size_t i = 0; i < j->added->n_members; i++)
		m->members[m->n_members++] = j->added->members[i];
	for (struct side *s = j->sides; s < j->sides + j->n; s++)
		s->seat = must_seat(j, (size_t)(s - j->sides), s->locked->peer,
				    (struct party){ s->locked->number, s->locked->party });
	for (const struct side *s = j->sides; s < j->sides + j->n; s++, j->awaited++) {
		m->new_peer = sdl_pid_pack(s->seat);
		SENDS_AS(j, s->leg, CcTransferReq, m);
	}
	m->new_peer = sdl_pid_pack(j->own_seat);
}

static void locking(struct joining *j, struct side *side, const struct turn *t)
{
	const bool joins = j->c.pid.type == CM_JOIN;
	uint32_t result;

	if (t->signal == SIG_CcConferenceAddRes) {
		j->added = t->msg;
		result = j->added->result;
	} else if (t->signal == SIG_CcTransferLockRes && side) {
		side->locked = t->msg;
		result = side->locked->result;
		if (joins && result && result != CTIERR_CALLHANDLE_UNKNOWN_TO_LINECONTROL)
			result = CTIERR_CONFERENCE_INVALID_PARTICIPANT;
	} else {
		if (side && !joins)
			side->locked = NULL;
		j->refusal = joins ? CTIERR_CONFERENCE_FAILED : CTIERR_TRANSFERFAILED;
		return;
	}
	j->refusal = result ? result : j->refusal;
	if (--j->awaited)
		return;
	if (j->refusal || (!joins && j->sides[0].locked->peer == sdl_pid_pack(j->sides[1].leg))) {
		must_finish(j, j->refusal ? j->refusal : CTIERR_TRANSFERFAILED);
		return;
	}
	must_notify(j, SIG_CtiLineTransferStartedNotify, SIG_CtiLineConferenceStartedNotify, 0);
	(joins ? must_prepare_join : must_prepare_transfer)(j);
	j->phase = PREPARING;
}

static void must_commit(struct joining *j)
{
	const struct side *s = j->sides;
	size_t connected = 0, seats = 0;

	for (size_t i = 0; i < j->n; i++) {
		connected += is_connected(s[i].agreed->stand);
		seats += s[i].agreed->seat != 0;
	}
	if (j->added ? connected < j->n : !connected || seats == 2) {
		must_finish(j, j->added ? CTIERR_CONFERENCE_INVALID_PARTICIPANT
					: CTIERR_TRANSFERFAILED);
		return;
	}
	for (size_t i = 0; i < j->n; i++) {
		SENDS(j, s[i].leg, CcTransferCommit, CcTransferCommit, .reason = j->reason,
		      .stand = j->added ? LEG_STAND__STAND_CONNECTED : s[1 - i].agreed->stand,
		      .own = j->added && j->is.fresh && !i ? &j->to_seat : NULL);
		if (j->added)
			SENDS(j, s[i].seat, CcTransferCommit, CcTransferCommit, .reason = j->reason,
			      .stand = s[i].agreed->stand);
	}
	if (!j->is.fresh)
		SENDS(j, sdl_pid_unpack(j->is.leg), CcMembersInd, CcMembers,
		      .members = j->to_seat.members, .n_members = j->to_seat.n_members);
	else if (j->added)
		SENDS_AS(j, j->own_seat, CcTransferCommit, NULL);
	j->awaited = j->n;
	j->phase = COMMITTING;
}

static void judge_joining(void *contract, const struct turn *t)
{
	struct joining *j = contract;
	const CcTransferResult *res = t->signal == SIG_CcTransferRes ? t->msg : NULL;
	struct side *side = NULL;

	for (size_t i = 0; i < j->n; i++)
		side = sdl_pid_equal(t->from, j->sides[i].leg) ? &j->sides[i] : side;
	if (t->signal == SIG_CcJoinInit) {
		begins(j, t->msg, FEATURE_REASON__CONFERENCE);
	} else if (t->signal == SIG_CcTransferInit) {
		transfer_begins(j, t->msg);
	} else if (j->phase == LOCKING) {
		locking(j, side, t);
	} else if (j->phase == PREPARING && res && !res->cause) {
		j->awaited -= !side || !side->agreed;
		if (side)
			side->agreed = res;
		if (!j->awaited)
			must_commit(j);
	} else if (j->phase == PREPARING && j->added) {
		must_finish(j, res && res->cause == CAUSE_CALL_RESOURCESNAVAIL
				       ? CTIERR_CONFERENCE_INVALID_PARTICIPANT
				       : CTIERR_CONFERENCE_FAILED);
	} else if (j->phase == PREPARING && res) {
		must_finish(j, res->cause == CAUSE_CALL_SWITCHINGEQUIPMENTCONGESTION
				       ? CTIERR_TRANSFERFAILED_OUTSTANDING_TRANSFER
				       : CTIERR_TRANSFERFAILED);
	} else if (j->phase == COMMITTING && res && side) {
		if (j->added && is_from(t, j->is.leg) && res->cause)
			SENDS_AS(j, j->own_seat, CtiLineCallDisconnectReq, NULL);
		j->awaited -= side->agreed != NULL;
		side->agreed = NULL;
		if (!j->awaited)
			must_finish(j, CTIERR_SUCCESS);
	}
}

const struct contract_kind contract_joining = { sizeof(struct joining), judge_joining, NULL };

/* ---- Conference ------------------------------------------------------------------------------ */

struct seat {
	struct sdl_pid leg;
	CtiParty *member;
	uint32_t ci, open, opening;
	bool controls, leaving, preserved;
};

struct meeting {
	struct contract c;
	const CcConferenceInit *is;
	const CcConferenceAdd *controller;
	struct seat seats[MSG_MEMBERS_MAX];
	size_t n;
	uint64_t gci;
	bool dissolving, retries, over;
};

static size_t list(struct meeting *m, CtiParty **members)
{
	size_t n = 0;

	for (int controls = 1; controls >= 0; controls--)
		for (struct seat *s = m->seats; s < m->seats + m->n; s++)
			if (s->ci && s->controls == controls)
				members[n++] = s->member;
	return n;
}

static void must_drop(struct meeting *m, struct seat *s)
{
	s->leaving = SENDS(m, s->leg, CtiLineCallDisconnectReq, CtiLineCallReq, .ci = s->ci);
}

/* Two parties are connected directly, unless one is preserved, and a single one is released. */
static void must_update(struct meeting *m, bool lists, bool settles)
{
	CtiParty *members[MSG_MEMBERS_MAX];
	struct seat *a = m->seats, *b = a + 1;

	if (list(m, members) < m->n)
		return;
	for (size_t i = 0; lists && i < m->n; i++)
		SENDS(m, m->seats[i].leg, CcMembersInd, CcMembers, .members = members,
		      .n_members = m->n);
	if (!settles || m->dissolving)
		return;
	if (m->n == 2 && !a->preserved && !b->preserved)
		m->dissolving = SENDS(m, NO_PID, CcTransferInit, CcTransferInit,
				      .answer = SIG_CtiLineCallTransferDirectRes, .ci = a->ci,
				      .other_ci = b->ci, .reason = FEATURE_REASON__CONFERENCE);
	else if (m->n == 1 && !a->leaving)
		must_drop(m, a);
}

static void adds(struct meeting *m, const CcConferenceAdd *req)
{
	const struct sdl_pid joiner = sdl_pid_unpack(req->joiner);
	CtiParty *members[MSG_MEMBERS_MAX];
	LineConfig line = { .index = 1, .dn = CM_CONFERENCE_NUMBER };
	const CcConferenceAdded *res = contract_peek(m, SIG_CcConferenceAddRes);
	struct param_set params;
	char why[200];

	param_set_defaults(&params);
	param_set_read(&params, (const char *)m->c.node->params->payload,
		       m->c.node->params->payload_len, why, sizeof(why));
	if (m->over || (m->is->resource && res && res->result == CTIERR_CONFERENCE_FULL) ||
	    m->n + req->parties > (size_t)param_value(&params, PARAM_MAX_AD_HOC_CONFERENCE)) {
		SENDS(m, joiner, CcConferenceAddRes, CcConferenceAdded,
		      .result = m->over ? CTIERR_CONFERENCE_INACTIVE : CTIERR_CONFERENCE_FULL);
		return;
	}
	SENDS(m, joiner, CcConferenceAddRes, CcConferenceAdded, .conference = m->c.pid.inst,
	      .gci = m->gci, .members = members, .n_members = list(m, members));
	for (uint32_t i = 1; i <= req->parties; i++) {
		const struct turn *init =
			SENDS(m, NO_PID, CcLegInit, CcLegInit, .device = m->is->name,
			      .kind = DEVICE_KIND__DEVICE_CONFERENCE_BRIDGE, .line = &line);

		if (init)
			m->seats[m->n++] = (struct seat){ init->to, .controls = !m->controller &&
										i == req->parties };
	}
	m->controller = req;
}

static void by_seat(struct meeting *m, struct seat *s, const struct turn *t)
{
	const CcCallInd *ind = t->signal == SIG_CcCallInd ? t->msg : NULL;
	const CcLegUse *use = t->signal == SIG_CcLegUseInd ? t->msg : NULL;
	const bool arrives = !s->ci;

	m->gci = ind ? ind->call->gci : m->gci;
	if (ind ? ind->kind == CALL_IND_KIND__CALL_CLOSED : use && use->now == LEG_USE__LEG_ENDED) {
		memmove(s, s + 1, (size_t)(m->seats + --m->n - s) * sizeof(*s));
		must_update(m, true, true);
	} else if (ind) {
		s->ci = ind->call->ci;
		s->member = contract_member(
			m, (struct party){ ind->call->calling, ind->call->calling_party });
		must_update(m, ind->kind != CALL_IND_KIND__CALL_MEMBERS && !ind->call->cause,
			    arrives);
	} else if (use) {
		s->preserved = use->now == LEG_USE__LEG_PRESERVED;
	} else if (t->signal == SIG_CcDtmfInd) {
		for (struct seat *to = m->seats; to < m->seats + m->n; to++)
			if (to != s && to->ci && !to->leaving)
				SENDS(m, to->leg, CtiLineCallPlayDtmfReq, CtiLineCallDigitsReq,
				      .ci = to->ci, .digits = ((CcDtmf *)t->msg)->digits);
	} else if (t->signal == SIG_CcMediaOpenReq) {
		s->open = ((CcMediaOpen *)t->msg)->open;
		s->opening++;
		SENDS(m, NO_PID, StationOpenReceiveChannel, StationOpenReceiveChannel,
		      .call_reference = s->ci, .codec = CM_CODEC_DEFAULT);
	} else if (t->signal == SIG_CcMediaSendReq) {
		const CcMediaSend *to = t->msg;

		SENDS(m, NO_PID, StationStartMediaTransmission, StationStartMediaTransmission,
		      .call_reference = s->ci, .ip = to->ip, .port = to->port, .codec = to->codec,
		      .rtp = to->rtp != NULL);
	} else if (t->signal == SIG_CcMediaCloseReq) {
		SENDS(m, NO_PID, StationCloseReceiveChannel, StationMediaEnd,
		      .call_reference = s->ci);
	} else if (t->signal == SIG_CcMediaSendStopReq) {
		SENDS(m, NO_PID, StationStopMediaTransmission, StationMediaEnd,
		      .call_reference = s->ci);
	}
}

static void by_bridge(struct meeting *m, struct seat *s, const struct turn *t)
{
	const StationOpenReceiveChannelAck *ack = t->msg;
	const StationMediaTransmissionFailure *failure = t->msg;

	if ((t->signal == SIG_SdlLinkOutOfService || t->signal == SIG_CcResourceInd) && s->ci)
		SENDS_AS(m, s->leg, CcDeviceLostInd, NULL);
	else if (t->signal == SIG_StationMediaTransmissionFailure &&
		 failure->call_reference == s->ci)
		SENDS_AS(m, s->leg, CcStreamLostInd, NULL);
	else if (t->signal == SIG_StationOpenReceiveChannelAck && ack->call_reference == s->ci &&
		 s->opening && !--s->opening)
		SENDS(m, s->leg, CcMediaOpenRes, CcMediaOpened, .open = s->open, .ok = !ack->status,
		      .ip = ack->ip, .port = ack->port);
}

static bool in_software(const struct meeting *m)
{
	return !m->is || !m->is->resource || m->is->resource->host;
}

static void judge_conference(void *contract, const struct turn *t)
{
	struct meeting *m = contract;
	struct seat *sender = NULL, *last = NULL;

	if (t->signal == SIG_CcConferenceInit) {
		m->is = t->msg;
		m->c.node->counters[COUNTER_SW_CONFERENCE_ACTIVE] += in_software(m);
		return;
	}
	for (struct seat *s = m->seats; s < m->seats + m->n; s++) {
		sender = sdl_pid_equal(s->leg, t->from) ? s : sender;
		last = s->ci && !s->leaving && !s->controls ? s : last;
		by_bridge(m, s, t);
	}
	if (sender) {
		by_seat(m, sender, t);
	} else if (t->signal == SIG_CcConferenceAddReq) {
		adds(m, t->msg);
	} else if (t->signal == SIG_CcConferenceDropReq && last) {
		must_drop(m, last);
	} else if (t->signal == SIG_CtiLineCallTransferDirectRes) {
		m->dissolving = false;
		m->retries = ((CtiLineCallRes *)t->msg)->result && m->n == 2;
		must_update(m, false, !m->retries);
	} else if (t->signal == SIG_ConferenceRetryTimer) {
		m->retries = false;
		must_update(m, false, true);
	}
	if (m->n || m->over || !(sender || t->signal == SIG_CcConferenceAddReq))
		return;
	m->over = SENDS(m, NO_PID, CcConferenceGoneInd, CcConference, .conference = m->c.pid.inst);
	m->c.node->counters[COUNTER_SW_CONFERENCE_ACTIVE] -= in_software(m);
	m->c.node->counters[COUNTER_SW_CONFERENCE_COMPLETED] += in_software(m);
	if (m->controller)
		SENDS(m, sdl_pid_unpack(m->controller->device), CcConferenceInd, CcConferenceCall,
		      .ci = m->controller->ci);
}

static void inspect_conference(void *contract, struct sdl_process *process)
{
	struct meeting *m = contract;

	contract_require(m, !m->retries || sdl_timer_running(process, SIG_ConferenceRetryTimer),
			 "try again");
}

const struct contract_kind contract_conference = { sizeof(struct meeting), judge_conference,
						   inspect_conference };

/* ---- MediaResourceManager -------------------------------------------------------------------- */

struct bridges {
	struct contract c;
	const struct turn *registration;
	/* At the last inspection. Reading a tally creates it, so it is read only after a change. */
	const struct turn *counted;
	int64_t seats;
};

static void judge_bridges(void *contract, const struct turn *t)
{
	struct bridges *b = contract;
	const CcConferenceAdd *add = t->msg;

	if (t->signal == SIG_StationRegister && b->c.node->serves[t->from.node])
		b->registration = t;
	if (b->registration && loses(t, b->registration->from.node))
		b->registration = NULL;
	if (t->signal != SIG_CcConferenceAddReq || add->conference)
		return;
	if (add->name) { /* the bridges are configured ones */
		b->c.node->counters[COUNTER_SW_CONFERENCE_OUT_OF_RESOURCES] +=
			!MAY_SEND(b, NO_PID, CcConferenceInit);
		return;
	}
	b->c.node->counters[COUNTER_SW_CONFERENCE_OUT_OF_RESOURCES] += !b->registration;
	if (b->registration)
		SENDS(b, NO_PID, CcConferenceInit, CcConferenceInit,
		      .bridge = sdl_pid_pack(b->registration->from),
		      .name = ((StationRegister *)b->registration->msg)->device_name);
	else
		SENDS(b, sdl_pid_unpack(add->joiner), CcConferenceAddRes, CcConferenceAdded,
		      .result = CTIERR_NO_CONFERENCE_BRIDGE);
}

static void inspect_bridges(void *contract, struct sdl_process *process)
{
	struct bridges *b = contract;
	int64_t seats = 0;

	for (const struct contract *c = b->c.node->contracts; c; c = c->next)
		if (c->pid.type == CM_CONFERENCE && in_software((const struct meeting *)c))
			seats += (int64_t)((const struct meeting *)c)->n;
	if (seats != b->seats)
		contract_require(b,
				 seats == *sdl_tally(process, COUNTER_OF_CALLMANAGER, "",
						     "SWConferenceResourceActive"),
				 "count the parties of conferences");
	if (b->registration != b->counted)
		contract_require(b,
				 !b->registration == !*sdl_tally(process, "Rehome", "", "Bridges"),
				 "count its bridge");
	b->seats = seats;
	b->counted = b->registration;
	contract_require(b, !b->registration || b->c.node->serves[b->registration->from.node],
			 "notice the loss of its bridge");
}

const struct contract_kind contract_bridges = { sizeof(struct bridges), judge_bridges,
						inspect_bridges };
