/* SIPStationD: the phone's calls. Finds the call that a signal is for and passes the signal on. */
#include "callmanager/sip/sip_station_d.h"

#include <stdio.h>
#include <string.h>

#include "callmanager/call/throttle.h"
#include "callmanager/sip/sip_station_view.h"

/* ---- hooks ---------------------------------------------------------------------------------- */

static struct cm_station_call *call_of(struct sdl_process *self, const struct sip_call *dialog)
{
	const struct cm_phone *p = sdl_data(self);

	return cm_station_call(&p->station, dialog->ci);
}

static void changed(struct sdl_process *self)
{
	struct sip_station_d *d = sdl_data(self);

	if (d->checking)
		return;
	d->checking = true;
	sdl_send(self, sdl_self(self), SIG_SipDialogCheck, NULL);
}

static void listening(struct sdl_process *self, struct sip_call *dialog, CcMediaOpened *res)
{
	struct cm_phone *p = sdl_data(self);
	struct cm_station_call *call = call_of(self, dialog);

	call->media.unanswered = 0;
	call->media.ip = res->ip;
	call->media.port = res->port;
	call->media.codec = res->codec;
	cm_station_opened(self, &p->station, call, res);
}

static void activating(struct sdl_process *self, struct sip_call *dialog)
{
	cm_phone_make_way(self, call_of(self, dialog));
}

static bool transfer(struct sdl_process *self, struct sip_call *dialog, uint64_t other_id)
{
	const struct sip_call *other = sip_station_dialog(sdl_data(self), other_id);
	const struct cm_station_asker me = { .pid = sdl_self(self),
					     .answer = SIG_CtiLineCallTransferDirectRes };

	if (other)
		cm_station_transfer(self, call_of(self, dialog), call_of(self, other), &me);
	return other != NULL;
}

static const struct sip_call_owner owner = {
	.changed = changed,
	.listening = listening,
	.activating = activating,
	.refer = sip_station_refer,
	.transfer = transfer,
};

/* ---- the list ------------------------------------------------------------------------------- */

struct sip_call *sip_station_dialog(const struct sip_station_d *d, uint64_t id)
{
	for (struct sip_dialog *dialog = d->dialogs; dialog; dialog = dialog->next)
		if (dialog->call.id == id && !sip_call_over(&dialog->call))
			return &dialog->call;
	return NULL;
}

struct sip_call *sip_station_dialog_of(const struct sip_station_d *d, uint32_t ci)
{
	for (struct sip_dialog *dialog = d->dialogs; dialog; dialog = dialog->next)
		if (dialog->call.ci == ci)
			return &dialog->call;
	return NULL;
}

uint64_t sip_station_call_id(struct sdl_process *station, uint32_t ci)
{
	const struct sip_call *dialog = sip_station_dialog_of(sdl_data(station), ci);

	return dialog ? dialog->id : 0;
}

static struct sip_dialog *dialog_new(const struct sip_station_d *d)
{
	struct sip_dialog *dialog = calloc(1, sizeof *dialog);

	if (!dialog)
		abort();
	sip_call_init(&dialog->call, &owner, d->phone.station.outside);
	return dialog;
}

static struct sip_call *append(struct sip_station_d *d, struct sip_dialog *dialog)
{
	struct sip_dialog **end = &d->dialogs;

	while (*end)
		end = &(*end)->next;
	*end = dialog;
	return &dialog->call;
}

static void forget(struct sip_station_d *d, const struct sip_call *call)
{
	struct sip_dialog **at = &d->dialogs;
	struct sip_dialog *dialog;

	while (&(*at)->call != call)
		at = &(*at)->next;
	dialog = *at;
	*at = dialog->next;
	free(dialog);
}

void sip_station_free_dialogs(struct sip_station_d *d)
{
	while (d->dialogs)
		forget(d, &d->dialogs->call);
	free(d->origin.dialog);
	d->origin.dialog = NULL;
}

void sip_station_abandon_dialogs(struct sdl_process *self)
{
	struct sip_station_d *d = sdl_data(self);

	if (d->origin.dialog)
		sip_call_abandon(self, &d->origin.dialog->call);
	for (struct sip_dialog *dialog = d->dialogs; dialog; dialog = dialog->next)
		sip_call_abandon(self, &dialog->call);
	sip_station_free_dialogs(d);
}

/* dialog may be NULL. */
static int pass(struct sdl_process *self, struct sip_call *dialog, const struct sdl_signal *sig)
{
	if (!dialog)
		return sdl_state(self);
	sip_call_signal(self, dialog, sig);
	if (sip_call_over(dialog) && !dialog->transferring)
		forget(sdl_data(self), dialog);
	return sdl_state(self);
}

/* ---- the phone's INVITE --------------------------------------------------------------------- */

/* The status with which a first INVITE is refused, or 0. */
static uint32_t refusal(struct sdl_process *self, const SipInvite *invite,
			const struct cm_station_line *line)
{
	const struct cm_phone *p = sdl_data(self);

	/* Only an admitted INVITE has a line. Any other has crossed the end of its dialog. */
	if (p->station.outside && !invite->has_line)
		return 481;
	if (!line) {
		cm_key_refused(self, CTIERR_UNDEFINED_LINE, "the phone has no such line");
		return 404;
	}
	if (!p->station.outside)
		return invite->call_id < SIP_PHONE_CALLS || !invite->sdp ? 481 : 0;
	if (invite->has_replaces)
		return 481;
	if (invite->to && strlen(invite->to) >= CM_DN_SIZE)
		return 484;
	return sip_call_unacceptable(invite);
}

int sip_station_on_invite(struct sdl_process *self, const struct sdl_signal *sig)
{
	struct sip_station_d *d = sdl_data(self);
	const SipInvite *invite = sig->msg;
	const struct sdl_pid from = d->phone.station.outside ? sig->from : d->phone.pid;
	struct sip_call *dialog = sip_station_dialog(d, invite->call_id);
	struct cm_station_line *line =
		cm_station_line_at(&d->phone.station, invite->line ? invite->line : 1);
	SipResponse trying = SIP_RESPONSE__INIT;
	uint32_t status;

	if (dialog)
		return pass(self, dialog, sig);
	dialog = invite->has_replaces && invite->has_line ? sip_station_dialog(d, invite->replaces)
							  : NULL;
	if (dialog) {
		sip_call_replace(self, dialog, sig);
		return STATION_REGISTERED;
	}
	status = refusal(self, invite, line);
	if (status) {
		sip_call_refuse(self, from, invite, status, 0);
		sip_station_initcall_done(self, invite->refer, CTIERR_UNDEFINED_LINE, 0);
		return STATION_REGISTERED;
	}
	trying.call_id = invite->call_id;
	trying.cseq = invite->cseq;
	trying.status = 100;
	if (!d->phone.station.outside)
		sdl_send(self, from, SIG_SipTrying, &trying);
	d->origin.dialog = dialog_new(d);
	d->origin.refer = invite->refer;
	snprintf(d->origin.number, sizeof d->origin.number, "%s", invite->to ? invite->to : "");
	sip_call_receive(self, &d->origin.dialog->call, from, invite);
	cm_phone_make_way(self, NULL);
	sdl_send(self, line->control, SIG_CcOffHookReq, NULL);
	return STATION_ORIGINATING;
}

/* A simulated phone notices by itself that it is not registered. */
int sip_station_on_invite_leaving(struct sdl_process *self, const struct sdl_signal *sig)
{
	const struct cm_phone *p = sdl_data(self);

	if (p->station.outside)
		sip_call_refuse(self, sig->from, sig->msg, 503, CAUSE_CALL_TEMPORARYFAILURE);
	return sdl_state(self);
}

int sip_station_on_off_hook_rejected(struct sdl_process *self, const struct sdl_signal *sig)
{
	struct sip_station_d *d = sdl_data(self);
	const CcRelease *rej = sig->msg;
	const struct sip_call *dialog = &d->origin.dialog->call;
	SipInvite invite = SIP_INVITE__INIT;

	invite.call_id = dialog->id;
	invite.cseq = dialog->their_cseq;
	sip_call_refuse(self, dialog->pid, &invite, sip_call_status(rej->cause, dialog->outside),
			rej->cause);
	free(d->origin.dialog);
	d->origin.dialog = NULL;
	sip_station_initcall_done(self, d->origin.refer,
				  rej->cause == CAUSE_CALL_USERBUSY  ? CTIERR_MAXCALL_LIMIT_REACHED
				  : rej->cause == CM_THROTTLED_CAUSE ? CM_THROTTLED_RESULT
								     : CTIERR_LINE_OUT_OF_SERVICE,
				  0);
	return STATION_REGISTERED;
}

/* ---- from the legs -------------------------------------------------------------------------- */

/* The line has made a leg for the phone's INVITE. All digits are there (DEV-06). */
static int originated(struct sdl_process *self, const struct sdl_signal *sig)
{
	struct sip_station_d *d = sdl_data(self);
	const CcCallInd *ind = sig->msg;
	struct sip_call *dialog = append(d, d->origin.dialog);

	d->origin.dialog = NULL;
	sip_station_initcall_done(self, d->origin.refer, CTIERR_SUCCESS, ind->call->ci);
	cm_station_on_call(self, &d->phone.station, sig);
	sip_call_signal(self, dialog, sig);
	sip_call_dial(self, dialog, d->origin.number);
	return STATION_REGISTERED;
}

/* A call that the phone does not know. */
static void invite(struct sdl_process *self, struct cm_station_call *call,
		   const struct sdl_signal *sig)
{
	struct sip_station_d *d = sdl_data(self);
	struct sip_call *dialog = append(d, dialog_new(d));
	SipInvite msg = SIP_INVITE__INIT;
	struct sip_sdp sdp;
	char info[32];

	sip_call_signal(self, dialog, sig);
	sip_call_offer(self, dialog, &msg, ((const CcCallInd *)sig->msg)->offer, &sdp);
	snprintf(info, sizeof info, "gci=%u-%u", (unsigned)(call->gci >> 32),
		 (unsigned)(call->gci & UINT32_MAX));
	msg.has_line = true;
	msg.line = call->line->index;
	msg.from = call->parties.calling;
	msg.to = call->parties.called;
	msg.original_called = call->parties.original_called;
	msg.last_redirecting = call->parties.last_redirecting;
	msg.call_info = info;
	msg.has_answer_at_once = msg.answer_at_once =
		call->outgoing || call->state == CTI_CALL_STATE__CONNECTED ||
		(dialog->outside && call->line->auto_answer && !d->phone.station.calls->next);
	if (dialog->outside) {
		dialog->pid = sip_station_dial(self, &msg);
		return;
	}
	dialog->pid = d->phone.pid;
	sdl_send(self, dialog->pid, SIG_SipInvite, &msg);
}

static void new_call(struct sdl_process *self, struct cm_station_call *call,
		     const struct sdl_signal *sig)
{
	const struct sip_station_d *d = sdl_data(self);
	CcDeviceRelease unreachable = CC_DEVICE_RELEASE__INIT;

	if (call->outgoing)
		cm_phone_make_way(self, call); /* for what an application has begun */
	invite(self, call, sig);
	if (!d->phone.station.outside) {
		cm_phone_auto_answer(self, call);
	} else if (sdl_pid_none(sip_station_dialog_of(d, call->ci)->pid)) {
		unreachable.cause = CAUSE_CALL_DESTINATIONOUTOFORDER;
		sdl_send(self, call->leg, SIG_CcDeviceReleaseReq, &unreachable);
	}
}

int sip_station_on_call(struct sdl_process *self, const struct sdl_signal *sig)
{
	struct sip_station_d *d = sdl_data(self);
	const CcCallInd *ind = sig->msg;
	struct cm_station_call *call;

	if (ind->kind == CALL_IND_KIND__CALL_NEW && ind->call->outgoing &&
	    ind->call->state == CTI_CALL_STATE__DIALTONE && sdl_state(self) == STATION_ORIGINATING)
		return originated(self, sig);
	call = cm_station_on_call(self, &d->phone.station, sig);
	if (!call)
		return sdl_state(self);
	cm_phone_connected(self, call);
	if (ind->kind == CALL_IND_KIND__CALL_NEW) {
		new_call(self, call, sig);
		return sdl_state(self);
	}
	if (ind->kind != CALL_IND_KIND__CALL_CLOSED)
		changed(self);
	pass(self, sip_station_dialog_of(d, call->ci), sig);
	if (ind->kind == CALL_IND_KIND__CALL_CLOSED)
		cm_station_call_end(self, &d->phone.station, call);
	return sdl_state(self);
}

/* All of these messages begin with the ci. */
int sip_station_on_media(struct sdl_process *self, const struct sdl_signal *sig)
{
	if (sig->number == SIG_CcMediaOpenReq)
		cm_phone_media_asked(self, sig->msg);
	else if (sig->number == SIG_CcMediaCloseReq)
		cm_phone_media_closed(self, sig->msg);
	else if (sig->number == SIG_CcMediaSendReq)
		cm_phone_media_sending(self, sig->msg);
	else
		cm_phone_media_silent(self, sig->msg);
	changed(self);
	return pass(self, sip_station_dialog_of(sdl_data(self), ((const CcMediaEnd *)sig->msg)->ci),
		    sig);
}

/* The response to a hold, resume or transfer. */
int sip_station_on_result(struct sdl_process *self, const struct sdl_signal *sig)
{
	const struct sip_station_d *d = sdl_data(self);

	if (!d->phone.station.outside && sig->number == SIG_CtiLineCallTransferDirectRes)
		return cm_phone_on_feature_res(self, sig);
	if (!d->phone.station.outside && sig->number == SIG_CtiLineCallTransferBlindRes)
		return cm_appearance_on_response(self, sig);
	return pass(self, sip_station_dialog_of(d, ((const CtiLineCallRes *)sig->msg)->ci), sig);
}

int sip_station_on_check(struct sdl_process *self, const struct sdl_signal *sig)
{
	struct sip_station_d *d = sdl_data(self);

	(void)sig;
	d->checking = false;
	for (struct sip_dialog *dialog = d->dialogs; dialog; dialog = dialog->next)
		if (call_of(self, &dialog->call))
			sip_call_check(self, &dialog->call);
	return sdl_state(self);
}

/* ---- from the phone ------------------------------------------------------------------------- */

/* A simulated phone has answered a call that we have given up meanwhile. For that it left the call
 * that its user was in. */
static void end_crossing(struct sdl_process *self, const SipResponse *res)
{
	const struct cm_phone *p = sdl_data(self);
	SipDialog msg = SIP_DIALOG__INIT;

	cm_phone_make_way(self, NULL);
	msg.call_id = res->call_id;
	msg.cseq = res->cseq;
	sdl_send(self, p->pid, SIG_SipAck, &msg);
	msg.cseq++;
	msg.has_cause = true;
	msg.cause = CAUSE_CALL_NORMALCALLCLEARING;
	sdl_send(self, p->pid, SIG_SipBye, &msg);
}

int sip_station_on_response(struct sdl_process *self, const struct sdl_signal *sig)
{
	const struct sip_station_d *d = sdl_data(self);
	const SipResponse *res = sig->msg;
	struct sip_call *dialog = sip_station_dialog(d, res->call_id);

	if (!dialog && !d->phone.station.outside && sig->number == SIG_SipOk && res->sdp &&
	    res->call_id < SIP_PHONE_CALLS && res->cseq == 1)
		end_crossing(self, res);
	if (dialog && dialog->outside && res->status < 200 && call_of(self, dialog))
		cm_phone_reached(self, call_of(self, dialog));
	return sig->number == SIG_SipTrying ? sdl_state(self) : pass(self, dialog, sig);
}

/* SipAck and SipCancel. */
int sip_station_on_request(struct sdl_process *self, const struct sdl_signal *sig)
{
	return pass(self,
		    sip_station_dialog(sdl_data(self), ((const SipDialog *)sig->msg)->call_id),
		    sig);
}

/* A SIPDialog has responded to the BYE itself. */
int sip_station_on_bye(struct sdl_process *self, const struct sdl_signal *sig)
{
	const struct sip_station_d *d = sdl_data(self);
	const SipDialog *bye = sig->msg;
	struct sip_call *dialog = sip_station_dialog(d, bye->call_id);
	SipResponse res = SIP_RESPONSE__INIT;

	res.call_id = bye->call_id;
	res.cseq = bye->cseq;
	res.status = dialog ? 200 : 481;
	if (!d->phone.station.outside)
		sdl_send(self, d->phone.pid, dialog ? SIG_SipOk : SIG_SipFailure, &res);
	return pass(self, dialog, sig);
}

int sip_station_on_refer(struct sdl_process *self, const struct sdl_signal *sig)
{
	const struct sip_station_d *d = sdl_data(self);
	const SipRefer *refer = sig->msg;

	if (d->phone.station.outside)
		return pass(self, sip_station_dialog(d, refer->call_id), sig);
	sip_station_soft_key(self, refer);
	return STATION_REGISTERED;
}

int sip_station_on_info(struct sdl_process *self, const struct sdl_signal *sig)
{
	const struct sip_station_d *d = sdl_data(self);
	const SipInfo *info = sig->msg;

	if (d->phone.station.outside)
		return pass(self, sip_station_dialog(d, info->call_id), sig);
	sip_station_keypad(self, info);
	return STATION_REGISTERED;
}
