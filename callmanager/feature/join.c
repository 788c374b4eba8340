/* Join: brings the other sides of calls of a line into a conference, and the line with them. One of
 * the calls stays, as the line's call to the conference; the others end. It ends with the request
 * that it is made for.
 *
 *   locking --the legs are locked, the conference has room--> preparing --all agree--> committing
 *      |                                                          |                        |
 *      +-------- one refuses, or is gone: all is as before -----> (end) <-- the legs have followed
 */
#include "callmanager/base/party.h"

#include "common/msg/call_details.h"

enum { LOCKING = 0, PREPARING = 1, COMMITTING = 2 };

static const struct sdl_state states[] = {
	[LOCKING] = { "locking", 0, PARAM_NONE,
		      "its legs and the conference, at this node, which always answer" },
	[PREPARING] = { "preparing", 0, PARAM_NONE, "the other sides, whose loss its legs tell" },
	[COMMITTING] = { "committing", 0, PARAM_NONE, "its legs, at this node" },
};

static sdl_handler on_init, on_locked, on_added, on_gone_locking, on_prepared, on_released, on_over;

static const struct sdl_row rows[] = {
	{ LOCKING, SIG_CcJoinInit, on_init, 0 },
	{ LOCKING, SIG_CcTransferLockRes, on_locked, TO(PREPARING) | TO_STOP },
	{ LOCKING, SIG_CcConferenceAddRes, on_added, TO(PREPARING) | TO_STOP },
	{ LOCKING, SIG_CcTransferRes, on_gone_locking, 0 },
	{ PREPARING, SIG_CcTransferRes, on_prepared, TO(COMMITTING) | TO_STOP },
	{ PREPARING, SIG_CcReleaseInd, on_released, TO_STOP },
	{ COMMITTING, SIG_CcTransferRes, on_over, TO_STOP },
	{ COMMITTING, SIG_CcReleaseInd, sdl_ignore, 0 },
	{ COMMITTING, SIG_CtiLineCallDisconnectRes, sdl_ignore, 0 },
};

/* Who joins: the other side of a call of the line. */
struct side {
	struct sdl_pid leg;  /* of the line */
	struct sdl_pid peer; /* the other side */
	struct sdl_pid seat; /* its leg in the conference */
	struct cm_party party;
	struct cm_identity peer_identity, seat_identity;
	LegStand stand;
	bool locked, answered, agreed, seated, over;
};

struct join {
	CcJoinInit *is; /* own copy */
	struct side *side;
	size_t sides;
	struct sdl_pid own_seat; /* of the line itself, if it is fresh */
	bool own_seated;
	struct cm_identity own_identity, own_seat_identity;
	struct cm_party own;
	unsigned withheld;		    /* of own, in any of the calls */
	CcConferenceAdded *conference;	    /* own copy */
	CtiParty *members[MSG_MEMBERS_MAX]; /* after the join */
	size_t members_n;
	bool added;
	uint64_t gci;
	uint32_t refusal; /* CTIERR */
};

static void stop(struct sdl_process *self)
{
	struct join *j = sdl_data(self);

	free(j->side);
	free(j->conference);
	free(j->is);
}

static int on_init(struct sdl_process *self, const struct sdl_signal *sig)
{
	struct join *j = sdl_data(self);
	const CcJoinInit *init = sig->msg;
	size_t n = 0;

	if (j->is || !sdl_pid_equal(sig->from, sdl_parent(self)))
		return cm_stranger(self, sig);
	j->is = msg_clone(init);
	j->sides = init->n_other + (init->fresh ? 1 : 0);
	j->side = calloc(j->sides + 1, sizeof *j->side);
	if (!j->side)
		abort();
	if (init->fresh)
		j->side[n++].leg = sdl_pid_unpack(init->leg);
	for (size_t i = 0; i < init->n_other; i++)
		j->side[n++].leg = sdl_pid_unpack(init->other[i]->leg);
	return LOCKING;
}

/* By its leg of the line, or by that in the conference. */
static struct side *side_of(struct join *j, struct sdl_pid from)
{
	for (size_t i = 0; i < j->sides; i++)
		if (sdl_pid_equal(j->side[i].leg, from) || sdl_pid_equal(j->side[i].seat, from))
			return &j->side[i];
	return NULL;
}

static bool is_known(struct join *j, struct sdl_pid from)
{
	return side_of(j, from) || sdl_pid_equal(from, j->own_seat);
}

/* ---- what comes of it ----------------------------------------------------------------------- */

static void tell(struct sdl_process *self, uint16_t notify, uint32_t result)
{
	const struct join *j = sdl_data(self);
	CcFeature ind = CC_FEATURE__INIT;
	uint32_t *others = calloc(j->is->n_other + 1, sizeof *others);

	if (!others)
		abort();
	for (size_t i = 0; i < j->is->n_other; i++)
		others[i] = j->is->other[i]->ci;
	ind.notify = notify;
	ind.line = j->is->line;
	ind.has_ci = true;
	ind.ci = j->is->ci;
	ind.other_ci = others;
	ind.n_other_ci = j->is->n_other;
	ind.has_result = true;
	ind.result = result;
	sdl_send(self, sdl_parent(self), SIG_CcFeatureInd, &ind);
	free(others);
}

static void answer(struct sdl_process *self, uint32_t result)
{
	const struct join *j = sdl_data(self);
	CtiLineCallRes res = CTI_LINE_CALL_RES__INIT;

	res.async_response = j->is->async_response;
	res.result = result;
	res.has_ci = true;
	res.ci = j->is->ci;
	sdl_send(self, sdl_pid_unpack(j->is->asker), (uint16_t)j->is->answer, &res);
}

static void cancel_leg(struct sdl_process *self, struct sdl_pid leg)
{
	if (!sdl_pid_none(leg))
		sdl_send(self, leg, SIG_CcTransferCancel, NULL);
}

static int fail(struct sdl_process *self, uint32_t result)
{
	const struct join *j = sdl_data(self);

	for (size_t i = 0; i < j->sides; i++) {
		if (j->side[i].locked)
			cancel_leg(self, j->side[i].leg);
		cancel_leg(self, j->side[i].seat);
	}
	cancel_leg(self, j->own_seat);
	answer(self, result);
	if (sdl_state(self) == PREPARING)
		tell(self, SIG_CtiLineConferenceEndedNotify, result);
	return SDL_STOP;
}

/* ---- locking -------------------------------------------------------------------------------- */

/* The conference has checked that there is room for all. */
static void list_members(struct join *j)
{
	if (j->is->fresh)
		j->members[j->members_n++] = cm_party_member(&j->own);
	for (size_t i = 0; i < j->conference->n_members; i++)
		j->members[j->members_n++] = j->conference->members[i];
	for (size_t i = 0; i < j->sides; i++)
		j->members[j->members_n++] = cm_party_member(&j->side[i].party);
}

/* party NULL: the new peer is a seat. */
static CcTransfer transfer_to(struct join *j, struct sdl_pid new_peer, struct cm_party *party)
{
	CcTransfer req = CC_TRANSFER__INIT;

	req.new_peer = sdl_pid_pack(new_peer);
	req.gci = j->gci;
	req.from = "";
	req.reason = FEATURE_REASON__CONFERENCE;
	if (party) {
		req.number = party->number;
		req.party = cm_party_member(party);
	} else {
		req.number = CM_CONFERENCE_NUMBER;
		req.members = j->members;
		req.n_members = j->members_n;
	}
	return req;
}

static void ask(struct sdl_process *self, struct sdl_pid leg, struct sdl_pid new_peer,
		struct cm_party *party)
{
	CcTransfer req = transfer_to(sdl_data(self), new_peer, party);

	sdl_send(self, leg, SIG_CcTransferReq, &req);
}

static int prepare_when_locked(struct sdl_process *self)
{
	struct join *j = sdl_data(self);

	for (size_t i = 0; i < j->sides; i++)
		if (!j->side[i].answered)
			return LOCKING;
	if (!j->added)
		return LOCKING;
	if (j->refusal)
		return fail(self, j->refusal);
	tell(self, SIG_CtiLineConferenceStartedNotify, CTIERR_SUCCESS);
	list_members(j);
	for (size_t i = 0; i < j->sides; i++) {
		struct side *side = &j->side[i];

		ask(self, side->seat, side->peer, &side->party);
		ask(self, side->leg, side->seat, NULL);
	}
	if (j->is->fresh)
		ask(self, j->own_seat, sdl_pid_unpack(j->is->leg), &j->own);
	return PREPARING;
}

static int on_locked(struct sdl_process *self, const struct sdl_signal *sig)
{
	struct join *j = sdl_data(self);
	const CcTransferLocked *res = sig->msg;
	struct side *side = side_of(j, sig->from);

	if (!side || side->answered)
		return cm_stranger(self, sig);
	side->answered = true;
	if (res->result) {
		j->refusal = res->result == CTIERR_CALLHANDLE_UNKNOWN_TO_LINECONTROL
				     ? res->result
				     : CTIERR_CONFERENCE_INVALID_PARTICIPANT;
		return prepare_when_locked(self);
	}
	side->locked = true;
	side->peer = sdl_pid_unpack(res->peer);
	cm_party_set(&side->party, res->number, res->party);
	if (side == &j->side[0]) { /* the other calls may be on other lines */
		cm_party_set(&j->own, j->is->dn, res->own_party);
		cm_identity_set(&j->own_identity, res->leg);
	}
	j->withheld |= cm_party_withheld(res->own_party);
	cm_party_withhold(&j->own, j->withheld);
	if (side == &j->side[0] && !j->gci)
		j->gci = res->gci;
	return prepare_when_locked(self);
}

/* A Conference, or MediaResourceManager for none. */
static bool may_answer(struct sdl_process *self, struct sdl_pid from)
{
	struct sdl_pid own = sdl_self(self);

	return from.node == own.node && from.app == own.app &&
	       (from.type == CM_CONFERENCE || from.type == CM_MEDIA_RESOURCE_MANAGER);
}

static int on_added(struct sdl_process *self, const struct sdl_signal *sig)
{
	struct join *j = sdl_data(self);
	const CcConferenceAdded *res = sig->msg;

	if (j->added || !may_answer(self, sig->from))
		return cm_stranger(self, sig);
	j->added = true;
	if (res->result) {
		j->refusal = res->result;
		return prepare_when_locked(self);
	}
	j->conference = msg_clone(res);
	if (res->has_gci)
		j->gci = res->gci;
	for (size_t i = 0; i < j->sides && i < res->n_leg; i++)
		j->side[i].seat = sdl_pid_unpack(res->leg[i]);
	if (j->is->fresh && res->n_leg > j->sides)
		j->own_seat = sdl_pid_unpack(res->leg[j->sides]);
	return prepare_when_locked(self);
}

/* One was locked and has ended before all had answered. */
static int on_gone_locking(struct sdl_process *self, const struct sdl_signal *sig)
{
	struct join *j = sdl_data(self);

	if (!is_known(j, sig->from))
		return cm_stranger(self, sig);
	j->refusal = CTIERR_CONFERENCE_FAILED;
	return LOCKING;
}

/* ---- preparing ------------------------------------------------------------------------------ */

/* The list that the conference sends would reach the controller after LineConferenceEnded. */
static void tell_members(struct sdl_process *self)
{
	struct join *j = sdl_data(self);
	CcMembers ind = CC_MEMBERS__INIT;

	ind.members = j->members;
	ind.n_members = j->members_n;
	sdl_send(self, sdl_pid_unpack(j->is->leg), SIG_CcMembersInd, &ind);
}

static void commit(struct sdl_process *self)
{
	struct join *j = sdl_data(self);
	CcTransferCommit msg = CC_TRANSFER_COMMIT__INIT;
	CcTransfer own = transfer_to(j, j->own_seat, NULL);

	msg.reason = FEATURE_REASON__CONFERENCE;
	if (cm_context(self)->cdr.anywhere) {
		msg.controller_dn = j->is->dn;
		msg.controller_device = j->own_identity.device;
	}
	for (size_t i = 0; i < j->sides; i++) {
		msg.stand = j->side[i].stand;
		msg.peer = cm_identity_message(&j->side[i].peer_identity);
		sdl_send(self, j->side[i].seat, SIG_CcTransferCommit, &msg);
	}
	msg.stand = LEG_STAND__STAND_CONNECTED;
	msg.peer = cm_identity_message(&j->own_identity);
	if (j->is->fresh)
		sdl_send(self, j->own_seat, SIG_CcTransferCommit, &msg);
	else
		tell_members(self);
	for (size_t i = 0; i < j->sides; i++) {
		bool stays = j->is->fresh && i == 0;

		msg.own = stays ? &own : NULL;
		msg.peer = cm_identity_message(&j->side[i].seat_identity);
		msg.own_peer = stays ? cm_identity_message(&j->own_seat_identity) : NULL;
		sdl_send(self, j->side[i].leg, SIG_CcTransferCommit, &msg);
	}
}

static uint32_t refusal(uint32_t cause)
{
	return cause == CAUSE_CALL_RESOURCESNAVAIL ? CTIERR_CONFERENCE_INVALID_PARTICIPANT
						   : CTIERR_CONFERENCE_FAILED;
}

static bool connected(const struct side *side)
{
	return side->stand == LEG_STAND__STAND_CONNECTED || side->stand == LEG_STAND__STAND_HELD;
}

static int on_prepared(struct sdl_process *self, const struct sdl_signal *sig)
{
	struct join *j = sdl_data(self);
	const CcTransferResult *res = sig->msg;
	struct side *side = side_of(j, sig->from);

	if (!is_known(j, sig->from))
		return cm_stranger(self, sig);
	if (res->cause)
		return fail(self, refusal(res->cause));
	if (!side) {
		j->own_seated = true;
		cm_identity_set(&j->own_seat_identity, res->leg);
	} else if (sdl_pid_equal(sig->from, side->seat)) {
		side->seated = true;
		cm_identity_set(&side->seat_identity, res->leg);
	} else {
		side->agreed = true;
		side->stand = res->stand;
		cm_identity_set(&side->peer_identity, res->leg);
	}
	if (j->is->fresh && !j->own_seated)
		return PREPARING;
	for (size_t i = 0; i < j->sides; i++)
		if (!j->side[i].agreed || !j->side[i].seated)
			return PREPARING;
	for (size_t i = 0; i < j->sides; i++)
		if (!connected(&j->side[i]))
			return fail(self, CTIERR_CONFERENCE_INVALID_PARTICIPANT);
	commit(self);
	return COMMITTING;
}

/* A leg of the conference has ended: whom it was for is lost. */
static int on_released(struct sdl_process *self, const struct sdl_signal *sig)
{
	if (!is_known(sdl_data(self), sig->from))
		return cm_stranger(self, sig);
	return fail(self, CTIERR_CONFERENCE_FAILED);
}

/* ---- committing ----------------------------------------------------------------------------- */

/* The line's own call, which the device retrieves if it was held; it may have ended just now. */
static void take_part(struct sdl_process *self)
{
	const struct join *j = sdl_data(self);
	CcConferenceCall ind = CC_CONFERENCE_CALL__INIT;

	ind.ci = j->is->ci;
	ind.conference = j->conference->conference;
	sdl_send(self, sdl_parent(self), SIG_CcConferenceInd, &ind);
}

static int on_over(struct sdl_process *self, const struct sdl_signal *sig)
{
	struct join *j = sdl_data(self);
	const CcTransferResult *res = sig->msg;
	struct side *side = side_of(j, sig->from); /* seats have answered before */
	CtiLineCallReq leave = CTI_LINE_CALL_REQ__INIT;

	if (!side || !sdl_pid_equal(sig->from, side->leg))
		return cm_stranger(self, sig);
	side->over = true;
	if (j->is->fresh && side == &j->side[0] &&
	    res->cause) /* it was to stay, and is not there */
		sdl_send(self, j->own_seat, SIG_CtiLineCallDisconnectReq, &leave);
	for (size_t i = 0; i < j->sides; i++)
		if (!j->side[i].over)
			return COMMITTING;
	take_part(self);
	answer(self, CTIERR_SUCCESS);
	tell(self, SIG_CtiLineConferenceEndedNotify, CTIERR_SUCCESS);
	return SDL_STOP;
}

const struct sdl_type cm_join = {
	.name = "Join",
	.number = CM_JOIN,
	.size = sizeof(struct join),
	.states = states,
	.states_n = sizeof states / sizeof states[0],
	.rows = rows,
	.rows_n = sizeof rows / sizeof rows[0],
	.stop = stop,
};
