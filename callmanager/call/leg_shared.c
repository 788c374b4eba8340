/* Resuming a held call on another device of a shared line. The holding leg redirects its peer to
 * that device, whose new leg inherits the direction and the parties of the call. */
#include "callmanager/call/leg.h"

int leg_on_pull_refused(struct sdl_process *self, const struct sdl_signal *sig)
{
	const CcPull *pull = sig->msg;
	CtiLineCallRes res = CTI_LINE_CALL_RES__INIT;

	res.async_response = pull->ci;
	res.result = CTIERR_OPERATION_NOT_AVAILABLE_IN_CURRENT_STATE;
	sdl_send(self, sig->from, SIG_CcPullRes, &res);
	return sdl_state(self);
}

int leg_on_pull(struct sdl_process *self, const struct sdl_signal *sig)
{
	struct leg *leg = sdl_data(self);
	const CcPull *pull = sig->msg;
	CtiCallNotify call = leg_describe(leg);
	CcLineCall line_call = CC_LINE_CALL__INIT;
	CcResumed resumed = CC_RESUMED__INIT;
	CcRedirect req = CC_REDIRECT__INIT;
	CcPicker to = CC_PICKER__INIT;

	if (leg->consult)
		return leg_on_pull_refused(self, sig);
	leg->asker = sig->from;
	leg->answer = SIG_CcPullRes;
	leg->async_response = call.ci = pull->ci;

	line_call.id =
		leg->line_call.id ? leg->line_call.id : cm_line_call_id(self, sdl_self(self));
	line_call.moves = leg->line_call.moves + 1;
	resumed.line_call = &line_call;
	resumed.call = &call;
	req.destination = to.dn = leg->is->line->dn;
	to.partition = leg->is->line->partition;
	to.device = pull->device;
	to.node = pull->node;
	req.picker = &to;
	req.has_resume = req.resume = true;
	req.resumed = &resumed;
	return leg_ask_redirect(self, &req, FEATURE_REASON__NORMAL);
}

void leg_resume(struct leg *leg, const CcResumed *resumed)
{
	const CtiCallNotify *call = resumed->call;
	struct cm_party own;

	if (call->ci)
		leg->ci = call->ci;
	leg->line_call.id = resumed->line_call->id;
	leg->line_call.moves = resumed->line_call->moves;
	leg->outgoing = call->outgoing;
	cm_kept_party_set(&leg->calling, call->calling, call->calling_party);
	cm_kept_party_set(&leg->called, call->called, call->called_party);
	cm_kept_party_set(&leg->original_called, call->original_called,
			  call->original_called_party);
	cm_kept_party_set(&leg->last_redirecting, call->last_redirecting,
			  call->last_redirecting_party);
	/* The display name is set per device. */
	cm_party_set_line(&own, call->outgoing ? call->calling : call->called, leg->is->line,
			  false);
	leg->withheld = (uint8_t)cm_party_withheld(call->outgoing ? call->calling_party : NULL);
	cm_party_withhold(&own, leg->withheld);
	cm_party_keep(leg_own(leg), &own);
	leg_set_members(leg, call->members, call->n_members);
}
