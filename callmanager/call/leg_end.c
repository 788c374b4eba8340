/* How a leg ends: by its user, by the other side, by the loss of a node, a device or an
 * application; and when it does not (CAL-02..05, APF-03). */
#include "callmanager/call/leg.h"

void leg_note(struct sdl_process *self, CallNote *note)
{
	const struct leg *leg = sdl_data(self);

	note->number = leg->is->line->dn;
	note->partition = leg->is->line->partition;
	note->device = leg->is->device;
	note->device_kind = leg->is->kind;
	cm_note(self, leg->gci, note);
}

static int end_with_note(struct sdl_process *self, CallNote *note)
{
	leg_note(self, note);
	leg_record_end(self, true, note->cause);
	return leg_clear(self, note->cause);
}

int leg_end(struct sdl_process *self, NoteKind why, uint32_t cause)
{
	return end_with_note(self, &(CallNote){ .kind = why, .cause = cause });
}

int leg_clear(struct sdl_process *self, uint32_t cause)
{
	struct leg *leg = sdl_data(self);
	CcRelease rel = CC_RELEASE__INIT;

	if (leg->trial) {
		leg_note(self, CM_NOTE_OF(TRIAL_OVER, .cause = cause));
		return SDL_STOP;
	}
	leg_record_end(self, !sdl_pid_none(leg->peer), cause);
	if (leg_is_trunk(leg)) { /* the end of its dialog stops the media */
		leg->media.sending = false;
		leg->media.rx = LEG_RX_CLOSED;
	}
	leg_resources_release(self, false);
	leg_media_stop(self);
	leg_answer_redirect(self, CTIERR_CALL_DROPPED);
	leg_answer_unpark(self, CTIERR_CALL_UNPARK_FAILED);
	leg_pickup_gone(self);
	leg_leave_transfer(self, cause);
	leg_end_consult(self, 0);
	if (!sdl_pid_none(leg->peer)) {
		/* The caller may already have made this leg its peer, and then gets no release from
		 * the process that offered the call. Wait until one of the two responds. */
		leg->awaits_take = sdl_state(self) == LEG_CONNECT_REQUEST;
		if (leg->awaits_take)
			leg->target = leg->peer.node;
		rel.has_answered = rel.answered = leg->awaits_take;
		rel.cause = cause;
		sdl_send(self, leg->peer, SIG_CcReleaseInd, &rel);
		leg->peer = (struct sdl_pid){ 0 };
		leg_watch(self);
	}
	leg_count_end(self, cause);
	leg->stays_held = false;
	leg_tell(self, CTI_CALL_STATE__DISCONNECTED, cause);
	leg_tell(self, CTI_CALL_STATE__IDLE, cause);
	leg_tell_closed(self, cause);
	leg_use(self, LEG_USE__LEG_ENDED);
	return LEG_RELEASE_REQUEST;
}

int leg_fail(struct sdl_process *self, uint32_t cause)
{
	struct leg *leg = sdl_data(self);
	bool busy = cause == CAUSE_CALL_USERBUSY || cause == CAUSE_CALL_CALLREJECTED;

	leg_record_end(self, false, cause);
	/* A SIP phone plays the tone by itself: its call is over (DEV-09..11). On hold nobody hears one. */
	if (!leg_is_phone(leg) || !leg->outgoing || leg->stays_held || leg->trial ||
	    (leg->is->kind == DEVICE_KIND__DEVICE_SIP_PHONE &&
	     !sdl_mutant(self, MUTANT_SIP_REORDER_KEEPS_CALL)))
		return leg_clear(self, cause);
	leg_resources_release(self, false);
	leg_media_stop(self);
	leg_answer_unpark(self, CTIERR_CALL_UNPARK_FAILED);
	leg_tell(self, busy ? CTI_CALL_STATE__BUSY : CTI_CALL_STATE__REORDER, cause);
	return LEG_DISCONNECT_REQUEST;
}

int leg_forward(struct sdl_process *self, NoteKind why, struct cm_forward forward, uint32_t cause)
{
	const struct leg *leg = sdl_data(self);

	/* Until a member has answered, the hunt list decides where the call goes (HNT-08). */
	if (leg->hunted && leg->shared)
		return leg_end(self, why, cause);
	leg_note(self, &(CallNote){ .kind = why,
				    .cause = cause,
				    .forward = forward.kind,
				    .to = (char *)forward.to });
	if (!forward.to)
		return leg_clear(self, cause);
	return leg_redirect_in(self, &forward,
			       forward.kind == FORWARD(BY_DEVICE) ? FEATURE_REASON__FORWARDALL
			       : forward.kind == FORWARD(BUSY)	  ? FEATURE_REASON__FORWARDBUSY
							       : FEATURE_REASON__FORWARDNOANSWER);
}

int leg_on_released(struct sdl_process *self, const struct sdl_signal *sig)
{
	struct leg *leg = sdl_data(self);
	const CcRelease *rel = sig->msg;
	int state = sdl_state(self);

	if (!leg_from_peer(leg, sig))
		return state;
	leg->taken = rel->taken;
	leg->passed_over = rel->passed_over;
	leg->peer = (struct sdl_pid){ 0 };
	leg_watch(self);
	leg_answer_redirect(self, state == LEG_CONNECT_REQUEST
					  ? CTIERR_OPERATION_NOT_AVAILABLE_IN_CURRENT_STATE
					  : CTIERR_REDIRECT_CALL_ORIGINATOR_ABANDONED);
	if (state == LEG_CALL_PROCEEDING || state == LEG_CALL_DELIVERED)
		return leg_fail(self, rel->cause);
	return leg_clear(self, rel->cause);
}

int leg_on_disconnect(struct sdl_process *self, const struct sdl_signal *sig)
{
	int state = sdl_state(self);
	bool offered = state == LEG_CALL_PRESENT || state == LEG_CALL_RECEIVED;

	leg_answer(self, sig, CTIERR_SUCCESS);
	return offered ? leg_end(self, NOTED(DECLINED), CAUSE_CALL_CALLREJECTED)
		       : leg_end(self, NOTED(HUNG_UP), CAUSE_CALL_NORMALCALLCLEARING);
}

/* An outside phone that refuses a call is treated like a line that is busy, does not answer or is
 * unregistered. */
int leg_on_device_release(struct sdl_process *self, const struct sdl_signal *sig)
{
	struct leg *leg = sdl_data(self);
	const CcDeviceRelease *req = sig->msg;
	const LineConfig *line = leg->is->line;
	const int state = sdl_state(self);
	struct cm_forward forward = { .to = NULL };

	if (state != LEG_CALL_PRESENT && state != LEG_CALL_RECEIVED)
		return leg_end(self, NOTED(RELEASED), req->cause);
	if (req->route)
		return leg_reroute(self, req);
	leg->alone = true;
	if (leg_number_valid(req->forward))
		forward = (struct cm_forward){ .to = req->forward,
					       .scope = cm_scope(line->css, line->n_css),
					       .kind = FORWARD(BY_DEVICE) };
	else if (!leg_is_phone(leg))
		return end_with_note(self, CM_NOTE_OF(RELEASED, .cause = req->cause,
						      .value = !!req->stops_routing));
	else if (req->cause == CAUSE_CALL_USERBUSY)
		forward = cm_forward_busy(line);
	else if (req->cause == CAUSE_CALL_NOUSERRESPONDING ||
		 req->cause == CAUSE_CALL_NOANSWERFROMUSER)
		forward = cm_forward_no_answer(line);
	else if (req->cause == CAUSE_CALL_DESTINATIONOUTOFORDER)
		forward = cm_forward_unregistered(line, leg->is->kind);
	return leg_forward(self, NOTED(RELEASED), forward, req->cause);
}

/* The stream goes on if it flows and nothing was under way; everything else ends (CAL-02, CAL-03).
 * cause: what was lost. */
int leg_lose_peer(struct sdl_process *self, uint32_t cause)
{
	struct leg *leg = sdl_data(self);
	bool keep = sdl_state(self) == LEG_ACTIVE10 && leg_media_established(leg) &&
		    !leg->consult && !leg->peer_consults &&
		    !sdl_mutant(self, MUTANT_NOTHING_PRESERVED);

	leg->peer = (struct sdl_pid){ 0 };
	leg_watch(self);
	leg_answer_redirect(self, CTIERR_CLUSTER_LINK_FAILURE);
	leg_record_end(self, false, cause);
	if (keep) {
		sdl_info(self, "preserved");
		leg_note(self, CM_NOTE_OF(PRESERVED, .cause = cause));
		if (leg->is->kind == DEVICE_KIND__DEVICE_CONFERENCE_BRIDGE)
			leg_use(self, LEG_USE__LEG_PRESERVED);
		else if (!leg_is_trunk(leg) || !leg->is->outside)
			leg_tell_preserved(self);
		return LEG_PRESERVED;
	}
	leg_end_consult(self, cause);
	return leg_clear(self, cause);
}

/* The other side's device is lost, its CallManager is not. */
int leg_on_peer_lost(struct sdl_process *self, const struct sdl_signal *sig)
{
	if (!leg_from_peer(sdl_data(self), sig))
		return sdl_state(self);
	return leg_lose_peer(self, CAUSE_CALL_DESTINATIONOUTOFORDER);
}

int leg_on_link_down(struct sdl_process *self, const struct sdl_signal *sig)
{
	struct leg *leg = sdl_data(self);
	const SdlLinkStatus *status = sig->msg;
	bool called_lost = leg->target && leg->target == status->node;

	if (sdl_mutant(self, MUTANT_LEG_LEAKED))
		return sdl_state(self);
	if (called_lost || leg->peer.node == status->node)
		leg_note(self, CM_NOTE_OF(NODE_LOST, .nodes = cm_node_bit(status->node)));
	if (called_lost) {
		leg->target = 0;
		leg_watch(self);
	}
	if (!sdl_pid_none(leg->peer) && leg->peer.node == status->node)
		return leg_lose_peer(self, CAUSE_CALL_CALLMANAGER_FAILURE);
	if (!called_lost)
		return sdl_state(self);
	if (leg->route)
		return leg_try_trunk(self);
	if (sdl_state(self) != LEG_REROUTING)
		return leg_clear(self, CAUSE_CALL_CALLMANAGER_FAILURE);
	return leg_stay(self, CAUSE_CALL_TEMPORARYFAILURE);
}

/* The other side of a preserved call has ended it (CAL-04), or a call that could not be held has
 * lost its audio to the phone's next call (MRS-06). */
int leg_on_stream_lost(struct sdl_process *self, const struct sdl_signal *sig)
{
	(void)sig;
	if (sdl_state(self) == LEG_PRESERVED)
		return leg_end(self, NOTED(STREAM_LOST), CAUSE_CALL_NORMALCALLCLEARING);
	if (((const struct leg *)sdl_data(self))->media.hold_refused)
		return leg_end(self, NOTED(NOT_HELD), CAUSE_CALL_NORMALCALLCLEARING);
	return sdl_state(self);
}

/* The device's own streams end: the other side's user hears it, and hangs up. */
int leg_on_device_lost(struct sdl_process *self, const struct sdl_signal *sig)
{
	struct leg *leg = sdl_data(self);

	(void)sig;
	/* The call never reached the phone, so it is one to an unregistered line (PHN-14). */
	if (sdl_state(self) == LEG_CALL_RECEIVED && leg->cti == CTI_CALL_STATE__OFFERING) {
		leg->alone = true;
		return leg_forward(self, NOTED(DEVICE_LOST),
				   cm_forward_unregistered(leg->is->line, leg->is->kind),
				   CAUSE_CALL_DESTINATIONOUTOFORDER);
	}
	leg_note(self, CM_NOTE_OF(DEVICE_LOST, .cause = CAUSE_CALL_DESTINATIONOUTOFORDER));
	leg_record_end(self, true, CAUSE_CALL_DESTINATIONOUTOFORDER);
	leg_resources_release(self, true);
	if (sdl_state(self) == LEG_CONNECT_REQUEST) /* there is no stream to preserve yet */
		return leg_clear(self, CAUSE_CALL_DESTINATIONOUTOFORDER);
	if (!sdl_pid_none(leg->peer))
		sdl_send(self, leg->peer, SIG_CcPeerLostInd, NULL);
	leg->peer = (struct sdl_pid){ 0 };
	leg_watch(self);
	return leg_clear(self, CAUSE_CALL_DESTINATIONOUTOFORDER);
}

/* Nobody controls the port or route point any more (APF-03). */
int leg_on_app_lost(struct sdl_process *self, const struct sdl_signal *sig)
{
	struct leg *leg = sdl_data(self);
	int state = sdl_state(self);
	bool waiting = state == LEG_CALL_PRESENT || state == LEG_CALL_RECEIVED ||
		       (state == LEG_ACTIVE10 && !leg->outgoing && leg->media.rx == LEG_RX_OPENING);

	(void)sig;
	if (!waiting)
		return leg_end(self, NOTED(APPLICATION_LOST), CAUSE_CALL_DESTINATIONOUTOFORDER);
	leg->alone = true;
	return leg_forward(self, NOTED(APPLICATION_LOST),
			   sdl_mutant(self, MUTANT_CFNA_ON_APP_FAILURE)
				   ? cm_forward_no_answer(leg->is->line)
				   : cm_forward_on_failure(leg->is->line),
			   CAUSE_CALL_DESTINATIONOUTOFORDER);
}

int leg_finish(struct sdl_process *self)
{
	const struct leg *leg = sdl_data(self);

	return leg->target || !leg->closed_known || leg->consult ? LEG_RELEASE_REQUEST : SDL_STOP;
}

/* A line that was being called when the call ended: what it made of it ends, too. */
int leg_on_late_answer(struct sdl_process *self, const struct sdl_signal *sig)
{
	struct leg *leg = sdl_data(self);
	CcRelease rel = CC_RELEASE__INIT;

	if (sig->number == SIG_SdlLinkOutOfService) {
		if (((const SdlLinkStatus *)sig->msg)->node == leg->target)
			leg->target = 0;
		return leg_finish(self);
	}
	if (sig->number == SIG_CcSetupAck) {
		rel.cause = CAUSE_CALL_NORMALCALLCLEARING;
		sdl_send(self, sig->from, SIG_CcReleaseInd, &rel);
	}
	leg->target = 0;
	return leg_finish(self);
}

int leg_on_closed(struct sdl_process *self, const struct sdl_signal *sig)
{
	struct leg *leg = sdl_data(self);

	(void)sig;
	leg->closed_known = true;
	return leg_finish(self);
}
