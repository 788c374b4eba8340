/* A caller who transfers the call while it rings: another one takes his place, who may be at any node. Who
 * answers is then connected with him as those are whom somebody transfers: both in the two steps in which
 * any leg gets another peer (call.proto). */
#include "callmanager/call/shared_line.h"
#include "common/base/srst.h"

/* ---- another caller ------------------------------------------------------------------------- */

int shared_line_on_transfer_refused(struct sdl_process *self, const struct sdl_signal *sig)
{
	CcTransferResult res = CC_TRANSFER_RESULT__INIT;

	res.cause = CAUSE_CALL_SWITCHINGEQUIPMENTCONGESTION;
	sdl_send(self, sig->from, SIG_CcTransferRes, &res);
	return sdl_state(self);
}

int shared_line_on_transfer(struct sdl_process *self, const struct sdl_signal *sig)
{
	struct shared_line *s = sdl_data(self);
	const CcTransfer *req = sig->msg;
	uint8_t node = sdl_pid_unpack(req->new_peer).node;
	CcTransferResult res = CC_TRANSFER_RESULT__INIT;

	if (!sdl_pid_equal(sig->from, s->caller) || node > SRST_NODE_LAST ||
	    !sdl_link_up(self, node, SDL_APP_CALLMANAGER))
		return shared_line_on_transfer_refused(self, sig);
	if (node != sdl_self(self).node)
		sdl_watch(self, node, SDL_APP_CALLMANAGER);
	s->next = msg_clone(req);
	s->next_gone = false;
	res.has_stand = true;
	res.stand = s->alerted ? LEG_STAND__STAND_RINGING : LEG_STAND__STAND_OFFERED;
	sdl_send(self, s->caller, SIG_CcTransferRes, &res);
	return MOVING;
}

int shared_line_on_moved(struct sdl_process *self, const struct sdl_signal *sig)
{
	struct shared_line *s = sdl_data(self);

	if (!sdl_pid_equal(sig->from, s->caller))
		return MOVING;
	free(s->now);
	s->now = s->next;
	s->next = NULL;
	s->caller = sdl_pid_unpack(s->now->new_peer);
	if (s->next_gone) {
		shared_line_release_all(self, NULL, CAUSE_CALL_NORMALCALLCLEARING);
		return shared_line_end(self);
	}
	for (size_t i = 0; i < s->n; i++)
		if (s->all[i].place == HAS_IT)
			sdl_send(self, s->all[i].leg, SIG_CcCallerInd, s->now);
	return shared_line_ring_on(self);
}

int shared_line_on_not_moved(struct sdl_process *self, const struct sdl_signal *sig)
{
	struct shared_line *s = sdl_data(self);

	if (!sdl_pid_equal(sig->from, s->caller))
		return sdl_state(self);
	free(s->next);
	s->next = NULL;
	return shared_line_ring_on(self);
}

/* ---- he and who has answered ------------------------------------------------------------------ */

static void ask(struct sdl_process *self, struct sdl_pid leg, struct sdl_pid new_peer, char *number,
		CtiParty *party)
{
	const struct shared_line *s = sdl_data(self);
	CcTransfer req = CC_TRANSFER__INIT;

	req.new_peer = sdl_pid_pack(new_peer);
	req.gci = s->now->gci;
	req.number = number;
	req.party = party;
	req.from = s->now->from;
	req.from_party = s->now->from_party;
	req.reason = s->now->reason;
	sdl_send(self, leg, SIG_CcTransferReq, &req);
}

int shared_line_join(struct sdl_process *self)
{
	struct shared_line *s = sdl_data(self);
	struct sdl_pid leg = s->chosen->leg;

	s->caller_asked = s->chosen_asked = true;
	s->refusal = 0;
	ask(self, s->caller, leg, s->chosen->party.number, cm_party_message(&s->chosen->party));
	ask(self, leg, s->caller, s->now->number, s->now->party);
	return JOINING;
}

static int joined(struct sdl_process *self)
{
	struct shared_line *s = sdl_data(self);
	CcTransferCommit commit = CC_TRANSFER_COMMIT__INIT;

	commit.stand = LEG_STAND__STAND_CONNECTED;
	commit.reason = s->now->reason;
	commit.peer = cm_identity_message(&s->chosen->identity);
	sdl_send(self, s->caller, SIG_CcTransferCommit, &commit);
	commit.peer = cm_identity_message(&s->caller_identity);
	if (s->caller_stand == LEG_STAND__STAND_HELD)
		commit.stand = LEG_STAND__STAND_HELD;
	sdl_send(self, s->chosen->leg, SIG_CcTransferCommit, &commit);
	s->taken = true;
	shared_line_release_all(self, s->chosen, CAUSE_CALL_NORMALCALLCLEARING);
	return shared_line_end(self);
}

int shared_line_joining(struct sdl_process *self)
{
	struct shared_line *s = sdl_data(self);
	bool gone = s->chosen->place == GONE;
	CcRelease rel = CC_RELEASE__INIT;

	if (s->caller_asked || (s->chosen_asked && !gone))
		return JOINING;
	if (!gone && !s->refusal)
		return joined(self);
	sdl_send(self, s->caller, SIG_CcTransferCancel, NULL);
	if (gone)
		return shared_line_ring_on(self);
	sdl_send(self, s->chosen->leg, SIG_CcTransferCancel, NULL);
	/* The caller is about to transfer the call, and will say what has come of it. */
	if (s->refusal == CAUSE_CALL_SWITCHINGEQUIPMENTCONGESTION)
		return RINGING;
	rel.cause = s->refusal;
	sdl_send(self, s->chosen->leg, SIG_CcReleaseInd, &rel);
	s->chosen->place = GONE;
	return shared_line_ring_on(self);
}

int shared_line_on_join_res(struct sdl_process *self, const struct sdl_signal *sig)
{
	struct shared_line *s = sdl_data(self);
	const CcTransferResult *res = sig->msg;

	if (sdl_pid_equal(sig->from, s->caller)) {
		s->caller_asked = false;
		s->caller_stand = res->stand;
		cm_identity_set(&s->caller_identity, res->leg);
		if (res->cause)
			s->refusal = res->cause;
	} else if (sdl_pid_equal(sig->from, s->chosen->leg)) {
		s->chosen_asked = false;
		if (res->cause && !s->refusal)
			s->refusal = CAUSE_CALL_TEMPORARYFAILURE;
	}
	return shared_line_joining(self);
}
