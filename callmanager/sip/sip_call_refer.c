/* Transfers that the far end requests with REFER (RFC 3515 and 3891). The legs carry them out as
 * they do an application's, so the transferee sees only re-INVITEs. */
#include "callmanager/sip/sip_call_private.h"

static void notify(struct sdl_process *self, const struct sip_call *call, uint32_t status)
{
	SipNotify msg = SIP_NOTIFY__INIT;

	msg.event = SIP_EVENT__SIP_REFER_STATUS;
	msg.has_call_id = msg.has_refer = msg.has_status = true;
	msg.call_id = call->id;
	msg.refer = call->refer;
	msg.status = status;
	sdl_send(self, call->pid, SIG_SipNotify, &msg);
}

static uint32_t admit(const struct sip_call *call, const SipRefer *refer)
{
	if (refer->kind != SIP_REFER_KIND__SIP_REFER_TRANSFER)
		return 501;
	if (call->transferring)
		return 491;
	return call->answered ? 202 : 403;
}

void sip_call_on_refer(struct sdl_process *self, struct sip_call *call, const SipRefer *refer)
{
	SipReferRes res = SIP_REFER_RES__INIT;
	CtiLineCallToReq req = CTI_LINE_CALL_TO_REQ__INIT;

	res.refer = refer->refer;
	res.status = admit(call, refer);
	sdl_send(self, call->pid, SIG_SipReferRes, &res);
	if (res.status != 202)
		return;
	call->transferring = true;
	call->refer = refer->refer;
	notify(self, call, 100);
	if (!refer->has_replaces) {
		req.ci = call->ci;
		req.destination = refer->refer_to;
		req.has_refer = req.refer = true;
		sdl_send(self, call->leg, SIG_CtiLineCallTransferBlindReq, &req);
	} else if (refer->replaces == call->id || !call->owner->transfer ||
		   !call->owner->transfer(self, call, refer->replaces)) {
		sip_call_transferred(self, call, CTIERR_CALLHANDLE_UNKNOWN_TO_LINECONTROL);
	}
}

static uint32_t status_of(uint32_t result)
{
	switch (result) {
	case CTIERR_SUCCESS:
		return 200;
	case CTIERR_TRANSFERFAILED_DESTINATION_UNALLOCATED:
		return 404;
	case CTIERR_TRANSFERFAILED_DESTINATION_BUSY:
		return 486;
	case CTIERR_CALLHANDLE_UNKNOWN_TO_LINECONTROL:
		return 481;
	case CTIERR_CALL_DROPPED:
		return 487;
	default:
		return 503;
	}
}

void sip_call_transferred(struct sdl_process *self, struct sip_call *call, uint32_t result)
{
	if (!call->transferring)
		return;
	call->transferring = false;
	if (!sip_call_over(call))
		notify(self, call, status_of(result));
	else if (result != CTIERR_SUCCESS && call->state != CTI_CALL_STATE__IDLE)
		sip_call_ask_leg(self, call, SIG_CtiLineCallDisconnectReq);
}
