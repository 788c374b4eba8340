/* A leg that is called: it rings, or is offered to an application, until somebody answers or nobody has
 * for too long. */
#include "callmanager/call/leg.h"

#include "common/base/quick_text.h"
#include "common/base/same_text.h"

static void alert(struct sdl_process *self)
{
	struct leg *leg = sdl_data(self);

	sdl_send(self, leg->peer, SIG_CcAlertInd, NULL);
	leg_tell(self, CTI_CALL_STATE__ACCEPTED, 0);
	leg_pickup_rings(self);
}

static void ring(struct sdl_process *self)
{
	leg_rings(self);
	alert(self);
}

/* The ring timer runs, but the caller hears nothing until the phone has the call (PHN-13). */
static int await_phone(struct sdl_process *self)
{
	const struct leg *leg = sdl_data(self);

	leg_rings(self);
	sdl_send(self, leg->device, SIG_StationPathProbe, NULL);
	return LEG_CALL_RECEIVED;
}

int leg_on_reached(struct sdl_process *self, const struct sdl_signal *sig)
{
	(void)sig;
	alert(self);
	return LEG_CALL_RECEIVED;
}

static void take_parties(struct leg *leg, const CcSetup *setup)
{
	struct cm_party called;

	cm_kept_party_set(&leg->calling, setup->calling, setup->calling_party);
	leg_as_party(leg, &called, setup->called, true);
	text_copy(called.pilot, sizeof called.pilot, setup->pilot);
	cm_party_keep(&leg->called, &called);
	cm_kept_party_set(&leg->last_redirecting, setup->last_redirecting,
			  setup->last_redirecting_party);
	if (!setup->original_called_party && same_text(setup->original_called, setup->called))
		cm_party_keep(&leg->original_called, &called);
	else
		cm_kept_party_set(&leg->original_called, setup->original_called,
				  setup->original_called_party);
}

int leg_on_setup(struct sdl_process *self, const struct sdl_signal *sig)
{
	struct leg *leg = sdl_data(self);
	const CcSetup *setup = sig->msg;
	CcSetupAck ack = CC_SETUP_ACK__INIT;
	CcIdentity identity;

	leg->gci = setup->gci;
	leg->peer_consults = setup->has_consults && setup->consults;
	leg->shared = setup->has_shared && setup->shared;
	leg->hunted = setup->has_hunted && sig->from.type == CM_HUNT_LIST_CDRC;
	leg->hops = (uint8_t)(setup->hops & 0xff);
	if (setup->has_reason)
		leg->reason = setup->reason;
	leg_set_peer(self, sig->from);
	if (leg->shared)
		leg->line_call.id = leg->hunted ? setup->hunted : setup->line_call;
	if (setup->resumed)
		leg_resume(leg, setup->resumed);
	else
		take_parties(leg, setup);
	ack.setup = setup->setup;
	ack.dn = leg_own(leg)->number;
	ack.party = leg_own(leg)->line;
	identity = leg_identity(self);
	ack.leg = &identity;
	sdl_send(self, leg->peer, SIG_CcSetupAck, &ack);
	leg_resources_reserve(self, leg_is_trunk(leg));
	if (setup->has_resume && setup->resume) {
		sdl_send(self, leg->peer, SIG_CcConnectInd, NULL);
		return leg_connected(self);
	}
	if (leg->is->outside)
		leg_media_set_offer(leg, setup->offer);
	leg_tell(self, CTI_CALL_STATE__OFFERING, 0);
	leg_pickup_tell(self, setup);
	if (!leg_is_phone(leg) || leg->is->outside)
		return LEG_CALL_PRESENT;
	if (leg->is->unreachable || sdl_link_cut(self, SDL_APP_PHONES))
		return await_phone(self);
	ring(self);
	return LEG_CALL_RECEIVED;
}

int leg_on_accept(struct sdl_process *self, const struct sdl_signal *sig)
{
	leg_answer(self, sig, CTIERR_SUCCESS);
	ring(self);
	return LEG_CALL_RECEIVED;
}

int leg_on_answer(struct sdl_process *self, const struct sdl_signal *sig)
{
	struct leg *leg = sdl_data(self);

	if (leg->shared) {
		leg->asker = sig->from;
		leg->answer = SIG_CtiLineCallAnswerRes;
		leg->async_response = ((const CtiLineCallReq *)sig->msg)->async_response;
		sdl_send(self, leg->peer, SIG_CcConnectInd, NULL);
		return LEG_CONNECT_REQUEST;
	}
	leg_answer(self, sig, CTIERR_SUCCESS);
	sdl_send(self, leg->peer, SIG_CcConnectInd, NULL);
	return leg_connected(self);
}

int leg_on_not_accepted(struct sdl_process *self, const struct sdl_signal *sig)
{
	struct leg *leg = sdl_data(self);

	(void)sig;
	if (sdl_mutant(self, MUTANT_OFFERED_FOR_EVER))
		return sdl_state(self);
	if (leg_is_trunk(leg)) /* SIPCdpc limits the wait, and may still try another destination */
		return sdl_state(self);
	/* An outside device need not report that it rings; its INVITE has its own timeout. */
	if (leg->is->outside)
		return await_phone(self);
	leg->alone = true;
	return leg_forward(self, NOTED(NOT_ACCEPTED),
			   cm_forward_unregistered(leg->is->line, leg->is->kind),
			   CAUSE_CALL_DESTINATIONOUTOFORDER);
}

int leg_on_not_answered(struct sdl_process *self, const struct sdl_signal *sig)
{
	struct leg *leg = sdl_data(self);

	(void)sig;
	return leg_forward(self, NOTED(NO_ANSWER), cm_forward_no_answer(leg->is->line),
			   CAUSE_CALL_NOANSWERFROMUSER);
}
