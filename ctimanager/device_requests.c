/* A device in service: requests to its CallManager and their answers, events from there. But for the
 * close of a line, none of these handlers changes the state of the CTIDeviceLineMgr. */
#include "ctimanager/device.h"

#include <stdlib.h>
#include <utlist.h>

#include "common/msg/cti_relay.h"
#include "ctimanager/alarm.h"

bool ctim_device_in_service(const struct sdl_process *self)
{
	return sdl_state(self) == IN_SERVICE || sdl_state(self) == AWAIT_REHOME;
}

bool ctim_device_attached(const struct sdl_process *self)
{
	return ctim_device_in_service(self) || sdl_state(self) == LINES_OPENING;
}

static bool serves(struct sdl_process *self, const struct opener *o)
{
	const struct device *d = sdl_data(self);

	return ctim_device_in_service(self) && !ctim_device_hidden(d, o) &&
	       !(d->vacating && o->extended);
}

/* ---- lines ---------------------------------------------------------------------------------- */

void ctim_device_send_line_open(struct sdl_process *self, struct line *l)
{
	struct device *d = sdl_data(self);
	struct pending *p = ctim_device_add_pending(d, PENDING_LINE, d->node);
	CtiLineOpenLineReq req = CTI_LINE_OPEN_LINE_REQ__INIT;

	p->line = l;
	l->state = LINE_OPENING;
	req.async_response = p->async;
	req.dn = l->dn;
	req.partition = l->partition;
	req.has_auto_accept = true;
	req.auto_accept = l->auto_accept = ctim_device_wants_auto_accept(d, l, NULL);
	sdl_send(self, d->pid, SIG_CtiLineOpenLineReq, &req);
}

/* A line accepts calls by itself while one of its users wants that (USR-02). */
static void send_auto_accept(struct sdl_process *self, struct line *l)
{
	struct device *d = sdl_data(self);
	CtiLineAutoAcceptChangeReq req = CTI_LINE_AUTO_ACCEPT_CHANGE_REQ__INIT;

	req.async_response = ++d->last_id;
	req.dn = l->dn;
	req.partition = l->partition;
	req.auto_accept = l->auto_accept = ctim_device_wants_auto_accept(d, l, NULL);
	sdl_send(self, d->pid, SIG_CtiLineAutoAcceptChangeReq, &req);
}

static void update_auto_accept(struct sdl_process *self, struct line *l)
{
	if (l->state != LINE_CLOSED && ctim_device_attached(self) &&
	    l->auto_accept != ctim_device_wants_auto_accept(sdl_data(self), l, NULL))
		send_auto_accept(self, l);
}

void ctim_device_leave_line(struct sdl_process *self, struct line_user *u)
{
	struct device *d = sdl_data(self);
	CtiLineCloseLineReq req = CTI_LINE_CLOSE_LINE_REQ__INIT;

	u->auto_accept = false;
	if (u->line->users > 1) {
		update_auto_accept(self, u->line);
	} else if (u->line->state != LINE_CLOSED && ctim_device_attached(self)) {
		req.async_response = ++d->last_id;
		req.dn = u->line->dn;
		req.partition = u->line->partition;
		sdl_send(self, d->pid, SIG_CtiLineCloseLineReq, &req);
	}
}

static void refuse_line(struct sdl_process *self, const struct opener *o, const LineOpen *req,
			uint32_t result)
{
	ctim_alarm(self, ALARM_CtiLineOpenFailure,
		   { "CTIconnectionId", ctim_decimal(o->provider_id).text },
		   { "DeviceName", ((const struct device *)sdl_data(self))->name },
		   { "DirNum", req->dn }, { "Partition", req->partition ? req->partition : "" },
		   { "Reason", ctim_reason(result).text });
	ctim_device_respond(self, o, req->seq, result);
}

/* NULL: it may not, error says why. */
static struct line_user *open_line(struct device *d, struct opener *o,
				   const CtiHandlerLineOpen *open, uint32_t *error)
{
	DeviceConfig *config = ctim_device_unpack_config(d);
	LineOpen request = *open->open;
	struct line_user *u = NULL;

	*error = ctim_device_choose_line(d, o, config, &request);
	if (!*error)
		u = ctim_device_add_line_user(d, o, &request, open->line_handle);
	device_config__free_unpacked(config, NULL);
	return u;
}

int ctim_device_on_line_open(struct sdl_process *self, const struct sdl_signal *sig)
{
	struct device *d = sdl_data(self);
	const CtiHandlerLineOpen *open = sig->msg;
	struct opener *o = ctim_device_opener_of(d, sig->from);
	struct line_user *u;
	uint32_t result;

	if (!o || o->state != OPENER_OPEN)
		return sdl_state(self);
	u = open_line(d, o, open, &result);
	if (!u) {
		refuse_line(self, o, open->open, result);
		return sdl_state(self);
	}
	if (!ctim_device_in_service(self)) {
		ctim_device_answer_line(self, o, u, CTIERR_SUCCESS);
		ctim_device_tell_line_out_of_service(self, o, u);
	} else if (u->line->state == LINE_OPEN) {
		ctim_device_answer_line(self, o, u, CTIERR_SUCCESS);
		ctim_device_tell_line_in_service(self, o, u);
		ctim_device_ask_for_media(self, o, u->line);
	}
	if (u->line->state == LINE_CLOSED && ctim_device_attached(self))
		ctim_device_send_line_open(self, u->line);
	else if (u->line->state != LINE_CLOSED && open->open->auto_accept)
		send_auto_accept(self, u->line);
	return sdl_state(self);
}

int ctim_device_on_line_close(struct sdl_process *self, const struct sdl_signal *sig)
{
	const LineRequest *req = sig->msg;
	struct opener *o = ctim_device_opener_of(sdl_data(self), sig->from);
	struct line_user *u = o ? ctim_opener_line(o, req->line_handle) : NULL;

	if (!o)
		return sdl_state(self);
	if (!u) {
		ctim_device_respond(self, o, req->seq, CTIERR_INVALID_LINE_HANDLE);
		return sdl_state(self);
	}
	ctim_alarm(self, ALARM_CtiLineClosed, { "LineId", ctim_handle_text(u->handle).text },
		   { "DirNum", u->line->dn }, { "Partition", u->line->partition },
		   { "DeviceName", ((const struct device *)sdl_data(self))->name },
		   { "CTIconnectionId", ctim_decimal(o->provider_id).text }, { "Reason", "0" });
	ctim_device_leave_line(self, u);
	ctim_device_remove_line_user(sdl_data(self), o, u);
	ctim_device_respond(self, o, req->seq, CTIERR_SUCCESS);
	return ctim_device_arrive(self); /* it may have waited for that line */
}

int ctim_device_on_snapshot(struct sdl_process *self, const struct sdl_signal *sig)
{
	const DeviceRequest *req = sig->msg;
	struct opener *o = ctim_device_opener_of(sdl_data(self), sig->from);

	if (!o)
		return sdl_state(self);
	if (!serves(self, o)) {
		ctim_device_respond(self, o, req->seq, CTIERR_DEVICE_OUT_OF_SERVICE);
		return sdl_state(self);
	}
	ctim_device_respond(self, o, req->seq, CTIERR_SUCCESS);
	for (const struct line_user *u = o->lines; u; u = u->next)
		if (u->line->state == LINE_OPEN)
			ctim_device_tell_snapshot(self, o, u);
	return sdl_state(self);
}

/* ---- requests about a call, a line, the device ---------------------------------------------- */

/* Notes that the CallManager owes an answer, and asks for it in time. */
static struct pending *expect_answer(struct sdl_process *self, const struct opener *o,
				     const struct sdl_signal *sig)
{
	struct device *d = sdl_data(self);
	const struct cti_request_head *req = sig->msg;
	struct pending *p = ctim_device_add_pending(d, PENDING_CALL, d->node);

	p->opener = o->id;
	p->seq = req->seq;
	p->request = sig->number;
	p->handle = req->handle;
	p->asked_ns = sdl_now(self);
	if (!sdl_timer_running(self, SIG_CtiRequestTimer))
		sdl_timer_start_param(self, SIG_CtiRequestTimer, PARAM_CTI_REQUEST_TIMER);
	return p;
}

/* A call of this device at its present CallManager, on a line that the opener has open. */
static uint32_t check_call(const struct device *d, const struct opener *o, uint64_t handle)
{
	const struct call *c = ctim_device_call(d, (uint32_t)handle);

	if (!c || !ctim_opener_line_of(o, c->line) || handle >> 32 != d->node)
		return CTIERR_CALLHANDLE_UNKNOWN_TO_LINECONTROL;
	return c->line->state == LINE_OPEN ? CTIERR_SUCCESS : CTIERR_LINE_OUT_OF_SERVICE;
}

static uint32_t check_others(const struct device *d, const struct opener *o,
			     const CallWithOthers *req)
{
	uint32_t error = CTIERR_SUCCESS;

	for (size_t i = 0; i < req->n_other_call_handle && !error; i++)
		error = check_call(d, o, req->other_call_handle[i]);
	return error;
}

static uint32_t admit(struct sdl_process *self, const struct opener *o,
		      const struct sdl_signal *sig, uint8_t subject)
{
	const struct device *d = sdl_data(self);
	const struct cti_request_head *req = sig->msg;
	const struct line_user *u;
	uint32_t error;

	if (subject == CTI_SUBJECT_LINE) {
		u = ctim_opener_line(o, req->handle);
		if (!u)
			return CTIERR_INVALID_LINE_HANDLE;
		return serves(self, o) && u->line->state == LINE_OPEN ? CTIERR_SUCCESS
								      : CTIERR_LINE_OUT_OF_SERVICE;
	}
	if (!serves(self, o))
		return subject == CTI_SUBJECT_CALL ? CTIERR_LINE_OUT_OF_SERVICE
						   : CTIERR_DEVICE_OUT_OF_SERVICE;
	if (subject == CTI_SUBJECT_DEVICE)
		return CTIERR_SUCCESS;
	error = check_call(d, o, req->handle);
	if (!error && req->base.descriptor == &call_with_others__descriptor)
		error = check_others(d, o, sig->msg);
	return error;
}

static void name_line(CtiLineNumberReq *req, struct line *l)
{
	req->dn = l->dn;
	req->partition = l->partition;
}

/* Handles become what the CallManager knows; the rest is the same. */
static void relay(struct sdl_process *self, const struct opener *o, const struct sdl_signal *sig,
		  const struct cti_relay *as)
{
	struct device *d = sdl_data(self);
	const struct cti_request_head *req = sig->msg;
	struct pending *p = expect_answer(self, o, sig);
	union cti_cm_request_body cm;
	uint32_t *other_ci = NULL;
	CtiHandlerDeviceOpen *asked = NULL;

	msg_cti_init(as->callmanager, &cm);
	msg_carry(req, &cm);
	cm.call.async_response = p->async;
	if (as->subject == CTI_SUBJECT_CALL)
		cm.call.ci = (uint32_t)req->handle;
	else if (as->subject == CTI_SUBJECT_LINE)
		name_line(&cm.line, ctim_opener_line(o, req->handle)->line);
	if (req->base.descriptor == &call_with_others__descriptor) {
		const CallWithOthers *others = sig->msg;

		other_ci = checked_calloc(others->n_other_call_handle + 1, sizeof(*other_ci));
		for (size_t i = 0; i < others->n_other_call_handle; i++)
			other_ci[i] = (uint32_t)others->other_call_handle[i];
		cm.others.n_other_ci = others->n_other_call_handle;
		cm.others.other_ci = other_ci;
	}
	if (sig->number == SIG_DeviceDataPassThrough)
		cm.data.has_await_reply = cm.data.await_reply = o->extended;
	if (sig->number == SIG_LineAutoAcceptChange) {
		struct line *l = ctim_opener_line(o, req->handle)->line;

		p->auto_accept = cm.auto_accept.auto_accept;
		l->auto_accept = p->auto_accept || ctim_device_wants_auto_accept(d, l, o);
		cm.auto_accept.auto_accept = l->auto_accept;
	}
	if (sig->number ==
	    SIG_DeviceSetRTPForCall) { /* others may have registered behind this process */
		asked = ctim_opener_unpack(o);
		cm.rtp.owner = asked->owner;
	}
	sdl_send(self, d->pid, as->callmanager, &cm);
	if (asked)
		cti_handler_device_open__free_unpacked(asked, NULL);
	free(other_ci);
}

int ctim_device_on_request(struct sdl_process *self, const struct sdl_signal *sig)
{
	const struct cti_relay *as = msg_cti_request(sig->number);
	const struct cti_request_head *req = sig->msg;
	struct opener *o = ctim_device_opener_of(sdl_data(self), sig->from);
	uint32_t error;

	if (!o)
		return sdl_state(self);
	error = admit(self, o, sig, as->subject);
	if (error)
		ctim_device_respond(self, o, req->seq, error);
	else
		relay(self, o, sig, as);
	return sdl_state(self);
}

/* Other users may have come or gone since the request was relayed. */
static void note_auto_accept(struct sdl_process *self, const struct opener *o,
			     const struct pending *p)
{
	struct line_user *u = ctim_opener_line(o, p->handle);

	if (!u)
		return;
	u->auto_accept = p->auto_accept;
	update_auto_accept(self, u->line);
}

/* The CallManager releases a call that begins on a vacant port, and extended providers get no events
 * of it. They must not be given its handle either. */
static bool begins_hidden_call(const struct device *d, const struct opener *o,
			       const struct pending *p, const CtiLineCallRes *res)
{
	return d->vacating && o && o->extended && p->request == SIG_LineCallInitiate &&
	       !res->result && !ctim_device_call(d, res->ci);
}

int ctim_device_on_res(struct sdl_process *self, const struct sdl_signal *sig)
{
	struct device *d = sdl_data(self);
	const CtiLineCallRes *res = sig->msg;
	struct pending *p = ctim_device_pending(d, res->async_response);
	const struct opener *o = p ? ctim_device_opener(d, p->opener) : NULL;
	Response answer = RESPONSE__INIT;

	if (!p || p->kind != PENDING_CALL || p->node != sig->from.node)
		return sdl_state(self); /* answered by a time-out */
	answer.seq = p->seq;
	answer.result = res->result;
	if (res->result)
		answer.text = (char *)(uintptr_t)cti_error_text(res->result);
	answer.has_call_handle = res->has_ci;
	answer.call_handle = ctim_device_call_handle(d, res->ci);
	answer.number = res->number;
	answer.has_data = res->has_data;
	answer.data = res->data;
	if (begins_hidden_call(d, o, p, res)) {
		answer.result = CTIERR_LINE_OUT_OF_SERVICE;
		answer.text = (char *)(uintptr_t)cti_error_text(answer.result);
		answer.has_call_handle = false;
	}
	if (o && !res->result && p->request == SIG_LineAutoAcceptChange)
		note_auto_accept(self, o, p);
	ctim_device_remove_pending(d, p);
	if (res->result && sig->number == SIG_CtiLineCallRedirectRes)
		ctim_alarm(self, ALARM_RedirectCallRequestFailed,
			   { "SeqNumber", ctim_decimal(answer.seq).text });
	if (o)
		sdl_send(self, o->handler, SIG_Response, &answer);
	if (d->vacating)
		ctim_device_set_vacant(self, true);
	return sdl_state(self);
}

/* A living CallManager that does not answer. Requests are kept in the order in which they were
 * made. */
int ctim_device_on_request_timer(struct sdl_process *self, const struct sdl_signal *sig)
{
	struct device *d = sdl_data(self);
	int64_t limit = param_ns(sdl_params(self), PARAM_CTI_REQUEST_TIMER);
	struct pending *p, *next;

	(void)sig;
	DL_FOREACH_SAFE (d->pending, p, next) {
		const struct opener *o = ctim_device_opener(d, p->opener);
		int64_t left = p->asked_ns + limit - sdl_now(self);

		if (p->kind != PENDING_CALL)
			continue;
		if (left > 0) {
			sdl_timer_start(self, SIG_CtiRequestTimer, left);
			break;
		}
		if (o)
			ctim_device_respond(self, o, p->seq, CTIERR_TIMEOUT);
		ctim_device_remove_pending(d, p);
	}
	if (d->vacating)
		ctim_device_set_vacant(self, true);
	return sdl_state(self);
}

/* ---- events --------------------------------------------------------------------------------- */

/* What comes from a CallManager that had the device before means nothing any more. */
static bool is_current(struct sdl_process *self, const struct sdl_signal *sig)
{
	const struct device *d = sdl_data(self);

	return ctim_device_attached(self) && sig->from.node == d->node;
}

int ctim_device_on_existing_call(struct sdl_process *self, const struct sdl_signal *sig)
{
	if (is_current(self, sig))
		ctim_device_note_call(sdl_data(self), sig->msg);
	return sdl_state(self);
}

static bool is_watched(const struct sdl_process *self, const struct call *c)
{
	return ctim_device_in_service(self) && c->line->state == LINE_OPEN;
}

int ctim_device_on_call_preserved(struct sdl_process *self, const struct sdl_signal *sig)
{
	const CtiCallNotify *notify = sig->msg;
	struct call *c =
		is_current(self, sig) ? ctim_device_call(sdl_data(self), notify->ci) : NULL;

	if (!c || c->remote || c->preserved)
		return sdl_state(self);
	c->preserved = true;
	if (is_watched(self, c))
		ctim_device_tell_call(self, CTI_TO_TAPI, SIG_CallStateChanged, c, NULL);
	return sdl_state(self);
}

/* A CallManager also reports the parties when, for example, a call tries its next trunk. After a new
 * global call handle they are always reported. */
static bool is_repeated(const struct call *c, const CtiCallNotify *now)
{
	return c && !c->new_gci && !msg_parties_change(&c->parties, now) &&
	       c->reason == now->reason && c->outgoing == (bool)now->outgoing;
}

static void tell_own_call(struct sdl_process *self, const struct sdl_signal *sig,
			  const struct call *c, bool was_remote)
{
	if (was_remote) {
		ctim_device_tell_call(self, CTI_TO_EXTENDED, SIG_CallStateChanged, c, sig->msg);
		ctim_device_tell_call(self, CTI_TO_BASIC, SIG_NewCall, c, sig->msg);
	} else if (sig->number == SIG_CtiCallMembersNotify) {
		ctim_device_tell_call(self, CTI_TO_EXTENDED, SIG_CallPartyInfoChanged, c, sig->msg);
	} else {
		const struct cti_relay *as = msg_cti_event(sig->number);

		ctim_device_tell_call(self, as->audience, as->application, c, sig->msg);
	}
}

/* What happens to a call before its line is in service is told then: as a snapshot, and as a new
 * call if it is one and is still in its first state. */
int ctim_device_on_call_notify(struct sdl_process *self, const struct sdl_signal *sig)
{
	struct device *d = sdl_data(self);
	const CtiCallNotify *notify = sig->msg;
	struct call *c = ctim_device_call(d, notify->ci);
	bool was_remote = c && c->remote;
	const bool repeated = (sig->number == SIG_CtiCallPartyInfoNotify ||
			       sig->number == SIG_CtiCallMembersNotify) &&
			      is_repeated(c, notify);

	if (!is_current(self, sig) || repeated)
		return sdl_state(self);
	/* The leg of a call that has become remote ends unnoticed. */
	if (sig->number != SIG_CtiNewCallNotify && (!c || was_remote))
		return sdl_state(self);
	c = ctim_device_note_call(d, notify);
	if (!c)
		return sdl_state(self);
	c->remote = false;
	c->new_gci = sig->number == SIG_CtiGlobalCallHandleChangedNotify;
	if (is_watched(self, c))
		tell_own_call(self, sig, c, was_remote);
	else if (sig->number == SIG_CtiNewCallNotify)
		c->fresh = true;
	if (sig->number == SIG_CtiCallClosedNotify)
		ctim_device_remove_call(d, c);
	return sdl_state(self);
}

/* c: the call as it was; NULL if it is new. */
static uint16_t remote_event(const struct call *c, const CtiCallNotify *now)
{
	if (!c)
		return SIG_NewCall;
	if (!c->remote || c->state != now->state)
		return SIG_CallStateChanged;
	return c->gci != now->gci ? SIG_GlobalCallHandleChanged : SIG_CallPartyInfoChanged;
}

int ctim_device_on_remote_call(struct sdl_process *self, const struct sdl_signal *sig)
{
	struct device *d = sdl_data(self);
	CtiCallNotify now = *(const CtiCallNotify *)sig->msg;
	struct call *c = ctim_device_call(d, now.ci);
	uint16_t event = remote_event(c, &now);
	bool ended = now.state == CTI_CALL_STATE__IDLE;
	const bool repeated = event == SIG_CallPartyInfoChanged && is_repeated(c, &now);

	if (!is_current(self, sig) || (ended && !c))
		return sdl_state(self);
	if (c && (ended || !c->remote) && is_watched(self, c)) {
		c->reason = now.reason;
		ctim_device_tell_call_end(self, ended ? CTI_TO_ALL : CTI_TO_BASIC, c, &now);
		now.cause = 0; /* it was the cause of that end */
	}
	if (ended) {
		ctim_device_remove_call(d, c);
		return sdl_state(self);
	}
	c = ctim_device_note_call(d, &now);
	if (!c)
		return sdl_state(self);
	c->remote = true;
	c->new_gci = event == SIG_GlobalCallHandleChanged;
	if (is_watched(self, c) && !repeated)
		ctim_device_tell_call(self, CTI_TO_ALL, event, c, &now);
	return sdl_state(self);
}

/* Is the question open where the media of a call are to end? */
static void note_question(const struct device *d, const struct sdl_signal *sig)
{
	bool asks = sig->number == SIG_CtiOpenLogicalChannelNotify;
	const CtiMediaNotify *notify = sig->msg;
	struct call *c;

	if (!asks && sig->number != SIG_CtiStartReceptionNotify)
		return;
	c = ctim_device_call(d, notify->ci);
	if (c)
		c->asks = asks ? notify->codec : 0;
}

int ctim_device_on_notify(struct sdl_process *self, const struct sdl_signal *sig)
{
	if (!is_current(self, sig))
		return sdl_state(self);
	note_question(sdl_data(self), sig);
	ctim_device_tell(self, sig);
	return sdl_state(self);
}
