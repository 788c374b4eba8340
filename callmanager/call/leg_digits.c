/* Digits: before a call, of the number that is dialled; in a call, tones for the other side. */
#include "callmanager/call/leg.h"

#include <string.h>

#include "callmanager/call/throttle.h"
#include "callmanager/route/park_numbers.h"
#include "callmanager/route/registry.h"

/* ---- dialling ------------------------------------------------------------------------------- */

static enum cm_hotline hotline(struct sdl_process *self)
{
	const struct leg *leg = sdl_data(self);
	const struct cm_scope own = cm_scope(leg->is->line->css, leg->is->line->n_css);

	return cm_registry_hotline(cm_context(self)->registry, &own);
}

/* A # ends the number, unless the dial plan has a number or pattern with # in that place. */
static bool ends_with_terminator(struct sdl_process *self)
{
	const struct leg *leg = sdl_data(self);
	const struct cm_park_numbers *park = cm_context(self)->park_numbers;
	const struct cm_scope own = cm_scope(leg->is->line->css, leg->is->line->n_css);
	const struct cm_park_caller caller = { cm_context(self)->registry, own };
	const char *hash = strrchr(leg->digits, '#');

	return hash && !hash[1] &&
	       !cm_registry_expects(cm_context(self)->registry, &own, leg->digits) &&
	       !cm_park_numbers_longer(park, &caller, leg->digits) &&
	       !cm_park_numbers_node(park, &caller, leg->digits, NULL);
}

int leg_invalid_number(struct sdl_process *self, const char *digits)
{
	leg_note(self,
		 &(CallNote){ .kind = *digits ? NOTED(INVALID_NUMBER) : NOTED(NOTHING_DIALED) });
	return leg_fail(self, CAUSE_CALL_INVALIDNUMBERFORMAT);
}

/* Some more digits of the number, or with complete the last ones. keyed: they were sent singly. */
static int dial(struct sdl_process *self, const char *digits, bool complete, bool keyed)
{
	struct leg *leg = sdl_data(self);
	size_t have = strlen(leg->digits), more = strlen(digits);

	if (leg->target)
		return sdl_state(self); /* the number was complete without them */
	if (sdl_state(self) == LEG_CALL_INITIATED)
		leg_tell(self, CTI_CALL_STATE__DIALING, 0);
	if (have + more == CM_DN_SIZE && !complete && more && digits[more - 1] == '#') {
		more--; /* it follows a number of the maximum length */
		complete = true;
	}
	if (have + more >= CM_DN_SIZE)
		return leg_invalid_number(self, digits);
	memcpy(leg->digits + have, digits, more);
	leg->digits[have + more] = '\0';
	/* A SIP phone without dial rules leaves it to the CallManager whether # is a terminator. */
	if ((!complete || (leg->is->kind == DEVICE_KIND__DEVICE_SIP_PHONE && have + more > 1)) &&
	    ends_with_terminator(self)) {
		leg->digits[have + more - 1] = '\0';
		complete = true;
	}
	if (complete && !leg_number_valid(leg->digits) &&
	    (leg->digits[0] || hotline(self) == CM_HOTLINE_NONE))
		return leg_invalid_number(self, leg->digits);
	cm_kept_party_set(&leg->called, leg->digits, NULL);
	(keyed ? leg_analyse_keys : leg_analyse)(self, complete);
	if (complete)
		return LEG_CALL_PROCEEDING;
	return LEG_OVERLAP_SENDING | SDL_REENTER;
}

int leg_on_trial(struct sdl_process *self, const struct sdl_signal *sig)
{
	struct leg *leg = sdl_data(self);
	const CcTestCall *call = sig->msg;

	leg->trial = leg->outgoing = true;
	leg->gci = (uint64_t)sdl_self(self).node << 32 | leg->ci;
	if (cm_context(self)->code_yellow)
		return leg_end(self, NOTED(CODE_YELLOW), CM_THROTTLED_CAUSE);
	if (call->dn || !call->partition)
		return dial(self, call->called, call->complete, !call->complete && !call->whole);
	leg_route_in(self, call->called, &(struct cm_scope){ .partition = call->partition });
	return LEG_CALL_PROCEEDING;
}

int leg_dial_tone(struct sdl_process *self)
{
	if (hotline(self) != CM_HOTLINE_IMMEDIATE)
		return LEG_CALL_INITIATED;
	leg_tell(self, CTI_CALL_STATE__DIALING, 0);
	leg_analyse(self, true);
	return LEG_CALL_PROCEEDING;
}

int leg_on_digits(struct sdl_process *self, const struct sdl_signal *sig)
{
	struct leg *leg = sdl_data(self);
	const CcDigits *in = sig->msg;

	leg->withheld = (uint8_t)in->withheld;
	cm_kept_party_withhold(&leg->calling, leg->withheld);
	leg_media_set_offer(leg, in->offer);
	if (leg_is_trunk(leg))
		leg_resources_reserve(self, true);
	return dial(self, in->digits, in->complete, !in->complete || in->keyed);
}

int leg_on_no_digits(struct sdl_process *self, const struct sdl_signal *sig)
{
	(void)sig;
	if (hotline(self) != CM_HOTLINE_NONE)
		return dial(self, "", true, false);
	return leg_invalid_number(self, "");
}

int leg_on_digits_complete(struct sdl_process *self, const struct sdl_signal *sig)
{
	const struct leg *leg = sdl_data(self);

	(void)sig;
	if (!leg->target) /* else the number turned out complete without waiting */
		leg_analyse(self, true);
	return LEG_CALL_PROCEEDING;
}

/* The keys that a phone has, and the four that only the signalling has. */
static bool tones(const char *digits)
{
	size_t n = strspn(digits, "0123456789*#ABCD");

	return n > 0 && n < CM_DN_SIZE && digits[n] == '\0';
}

/* An application dials as fingers do. */
int leg_on_dial(struct sdl_process *self, const struct sdl_signal *sig)
{
	const CtiLineCallDigitsReq *req = sig->msg;

	if (!leg_number_valid(req->digits)) {
		leg_answer(self, sig, CTIERR_INVALID_DTMFDIGITS);
		return sdl_state(self);
	}
	leg_answer(self, sig, CTIERR_SUCCESS);
	return dial(self, req->digits, false, true);
}

/* ---- tones ---------------------------------------------------------------------------------- */

/* They go the way of the call, from leg to leg, and not with the voice: no node is in between. */
int leg_on_play_dtmf(struct sdl_process *self, const struct sdl_signal *sig)
{
	struct leg *leg = sdl_data(self);
	const CtiLineCallDigitsReq *req = sig->msg;
	CcDtmf dtmf = CC_DTMF__INIT;

	if (!tones(req->digits)) {
		leg_answer(self, sig, CTIERR_INVALID_DTMFDIGITS);
		return sdl_state(self);
	}
	leg_answer(self, sig, CTIERR_SUCCESS);
	dtmf.digits = req->digits;
	sdl_send(self, leg->peer, SIG_CcDtmfInd, &dtmf);
	return sdl_state(self);
}

/* A party that has the call on hold hears nothing. */
int leg_on_dtmf(struct sdl_process *self, const struct sdl_signal *sig)
{
	struct leg *leg = sdl_data(self);
	CcDtmf dtmf = *(const CcDtmf *)sig->msg;

	if (sig->from.app == SDL_APP_PHONES ? !leg->media.mtp_asked || !leg->media.mtp
					    : !leg_from_peer(leg, sig) || leg->media.no_digits)
		return sdl_state(self);
	dtmf.has_ci = true;
	dtmf.ci = leg->ci;
	sdl_send(self, leg->device, SIG_CcDtmfInd, &dtmf);
	return sdl_state(self);
}
