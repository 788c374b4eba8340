/* What the openers of a device are told, each with its own handles. */
#include "ctimanager/device.h"

#include <stdlib.h>
#include <utlist.h>

#include "common/msg/cti_relay.h"
#include "ctimanager/alarm.h"
#include "common/base/phone_address.h"

static struct ctim_number connection_of(const struct opener *o)
{
	return ctim_decimal(o->provider_id);
}

static const char *kind_name(const struct device *d)
{
	switch (d->kind) {
	case DEVICE_KIND__DEVICE_SCCP_PHONE:
		return "SCCP phone";
	case DEVICE_KIND__DEVICE_SIP_PHONE:
		return "SIP phone";
	case DEVICE_KIND__DEVICE_CTI_PORT:
		return "CTI Port";
	default:
		return "CTI Route Point";
	}
}

/* ---- answers -------------------------------------------------------------------------------- */

void ctim_device_respond(struct sdl_process *self, const struct opener *o, uint32_t seq,
			 uint32_t result)
{
	Response res = RESPONSE__INIT;

	res.seq = seq;
	res.result = result;
	if (result)
		res.text = (char *)(uintptr_t)cti_error_text(result);
	sdl_send(self, o->handler, SIG_Response, &res);
}

/* The caller frees the array. */
static char **numbers_of(const DeviceConfig *config)
{
	char **numbers = checked_calloc(config->n_line + 1, sizeof(char *));

	for (size_t i = 0; i < config->n_line; i++)
		numbers[i] = config->line[i]->dn;
	return numbers;
}

static void answer_opened(struct sdl_process *self, const struct opener *o)
{
	const struct device *d = sdl_data(self);
	DeviceConfig *config = ctim_device_unpack_config(d);
	Response res = RESPONSE__INIT;

	res.seq = o->seq;
	res.has_device_handle = true;
	res.device_handle = o->handle;
	res.n_dn = config->n_line;
	res.dn = numbers_of(config);
	sdl_send(self, o->handler, SIG_Response, &res);
	free(res.dn);
	ctim_alarm(
		self, ALARM_CtiDeviceOpened, { "DeviceName", d->name },
		{ "SeqNumber", ctim_decimal(o->seq).text },
		{ "DeviceId", ctim_handle_text(o->handle).text }, { "DeviceType", kind_name(d) },
		{ "CTIconnectionId", connection_of(o).text },
		{ "MediaControlled", o->has_registration && !ctim_device_is_phone(d) ? "1" : "0" },
		{ "Model", ctim_decimal(config->model).text });
	device_config__free_unpacked(config, NULL);
}

static void alarm_refused(struct sdl_process *self, const struct opener *o, uint32_t result)
{
	const struct device *d = sdl_data(self);
	CtiHandlerDeviceOpen *request;

	ctim_alarm(self, ALARM_CtiDeviceOpenFailure, { "CTIconnectionId", connection_of(o).text },
		   { "DeviceName", d->name }, { "Reason", ctim_reason(result).text });
	if (result != CTIERR_ACCESS_TO_DEVICE_DENIED)
		return;
	request = ctim_opener_unpack(o);
	ctim_alarm(self, ALARM_kCtiDeviceOpenFailAccessDenied, { "LoginUserId", request->login_id },
		   { "DeviceName", d->name });
	cti_handler_device_open__free_unpacked(request, NULL);
}

void ctim_device_refuse_open(struct sdl_process *self, struct opener *o, uint32_t result,
			     const char *why)
{
	Response res = RESPONSE__INIT;

	alarm_refused(self, o, result);
	res.seq = o->seq;
	res.result = result;
	res.text = (char *)(uintptr_t)(why ? why : cti_error_text(result));
	sdl_send(self, o->handler, SIG_Response, &res);
	ctim_device_remove_opener(sdl_data(self), o);
}

void ctim_device_answer_open(struct sdl_process *self, struct opener *o, uint32_t result)
{
	if (result) {
		ctim_device_refuse_open(self, o, result, NULL);
		return;
	}
	answer_opened(self, o);
	o->state = OPENER_OPEN;
}

void ctim_device_answer_line(struct sdl_process *self, struct opener *o, struct line_user *u,
			     uint32_t result)
{
	struct device *d = sdl_data(self);
	Response res = RESPONSE__INIT;

	res.seq = u->seq;
	if (result) {
		ctim_alarm(self, ALARM_CtiLineOpenFailure,
			   { "CTIconnectionId", connection_of(o).text }, { "DeviceName", d->name },
			   { "DirNum", u->line->dn }, { "Partition", u->line->partition },
			   { "Reason", ctim_reason(result).text });
		ctim_device_respond(self, o, u->seq, result);
		ctim_device_remove_line_user(d, o, u);
		return;
	}
	u->answered = true;
	res.has_line_handle = true;
	res.line_handle = u->handle;
	res.partition = *u->line->partition ? u->line->partition : NULL;
	sdl_send(self, o->handler, SIG_Response, &res);
	ctim_alarm(self, ALARM_CtiLineOpened, { "SeqNumber", ctim_decimal(u->seq).text },
		   { "DirNum", u->line->dn }, { "Partition", u->line->partition },
		   { "DeviceName", d->name }, { "CTIconnectionId", connection_of(o).text });
}

/* ---- device and line events ----------------------------------------------------------------- */

/* libcti finds the subject of an event by the name that the application opened it with. */
static void send_event(struct sdl_process *self, const struct opener *o, uint16_t event, void *msg)
{
	const ProtobufCFieldDescriptor *field =
		o->spelling ? protobuf_c_message_descriptor_get_field_by_name(
				      ((ProtobufCMessage *)msg)->descriptor, "device")
			    : NULL;
	char **device = field ? (void *)((char *)msg + field->offset) : NULL;
	char *configured = device ? *device : NULL;

	if (configured)
		*device = o->spelling;
	sdl_send(self, o->handler, event, msg);
	if (configured)
		*device = configured;
}

/* Decides what each kind of provider gets of an event: extended, basic, or basic with RemoteCall.
 * Only extended providers get a call of another device of a shared line as ordinary events. */
static void send_to_audience(struct sdl_process *self, const struct opener *o,
			     enum cti_audience audience, uint16_t event, void *msg)
{
	CallEvent *call = signal_def(event)->message == &call_event__descriptor ? msg : NULL;

	if (audience == (o->extended ? CTI_TO_BASIC : CTI_TO_EXTENDED) ||
	    (audience == CTI_TO_TAPI && !o->tapi))
		return;
	/* A call ends for basic providers alone when another device of the line takes it. */
	if (call && o->remote_calls && audience == CTI_TO_BASIC && event != SIG_NewCall)
		call->has_taken = call->taken = true;
	if (o->extended || !call || !call->remote)
		send_event(self, o, event, msg);
	else if (o->remote_calls && event != SIG_CallClosed)
		send_event(self, o, SIG_RemoteCall, msg);
}

/* Why the device is out of service for this opener; CAUSE_NONE if it is not. */
static OutOfServiceCause cause_for(const struct device *d, const struct opener *o)
{
	return !d->cause && ctim_device_hidden(d, o) ? OUT_OF_SERVICE_CAUSE__DEVICE_UNREGISTERED
						     : d->cause;
}

static void tell_device(struct sdl_process *self, const struct opener *o, uint16_t event,
			uint32_t reason)
{
	struct device *d = sdl_data(self);
	const struct member *m = ctim_device_member(d, d->node);
	DeviceConfig *config =
		d->mobility && event == SIG_DeviceInService ? ctim_device_unpack_config(d) : NULL;
	DeviceEvent e = DEVICE_EVENT__INIT;

	e.line = config ? numbers_of(config) : NULL;
	e.n_line = config ? config->n_line : 0;
	e.device_handle = o->handle;
	e.device = d->name;
	e.has_node = event == SIG_DeviceInService;
	e.ip = m ? phone_address(d->name, m->ip) : 0;
	e.has_ip = e.has_node && e.ip;
	e.node = d->node;
	e.has_cause = event == SIG_DeviceOutOfService;
	e.cause = cause_for(d, o);
	e.has_reason = event == SIG_DeviceClosed;
	e.reason = reason;
	send_event(self, o, event, &e);
	free(e.line);
	device_config__free_unpacked(config, NULL);
}

/* A line can wait for a login while its phone is in service. */
static OutOfServiceCause line_cause(const struct device *d, const struct opener *o)
{
	return d->mobility && !d->cause ? OUT_OF_SERVICE_CAUSE__DEVICE_UNREGISTERED
					: cause_for(d, o);
}

static void tell_line(struct sdl_process *self, const struct opener *o, const struct line_user *u,
		      uint16_t event, uint32_t reason)
{
	const struct device *d = sdl_data(self);
	LineEvent e = LINE_EVENT__INIT;

	e.line_handle = u->handle;
	e.device = d->name;
	e.dn = u->line->dn;
	e.has_node = event == SIG_LineInService;
	e.node = d->node;
	e.has_cause = event == SIG_LineOutOfService;
	e.cause = line_cause(d, o);
	e.has_reason = event == SIG_LineClosed;
	e.reason = reason;
	send_event(self, o, event, &e);
}

static CallEvent call_event(const struct device *d, const struct call *c,
			    const CtiCallNotify *notify)
{
	CallEvent e = CALL_EVENT__INIT;

	e.call_handle = ctim_device_call_handle(d, c->ci);
	e.device = d->name;
	e.dn = c->line->dn;
	e.has_global_call_handle = c->gci != 0;
	e.global_call_handle = c->gci;
	e.has_state = true;
	e.state = c->state;
	e.has_cause = notify && notify->has_cause;
	e.cause = notify ? notify->cause : 0;
	e.has_reason = c->reason != FEATURE_REASON__REASON_NONE;
	e.reason = c->reason;
	e.calling = c->parties.calling;
	e.called = c->parties.called;
	e.original_called = c->parties.original_called;
	e.last_redirecting = c->parties.last_redirecting;
	e.has_outgoing = true;
	e.outgoing = c->outgoing;
	e.has_remote = e.remote = c->remote;
	if (c->parties.details) {
		msg_put_details(&e, c->parties.details);
		e.has_consult_of = c->parties.details->has_consult_of;
		e.consult_of = ctim_device_call_handle(d, c->parties.details->consult_of);
	}
	return e;
}

static void send_call(struct sdl_process *self, enum cti_audience audience, uint16_t event,
		      const struct call *c, const CtiCallNotify *notify, const struct opener *o,
		      const struct line_user *u)
{
	CallEvent e = call_event(sdl_data(self), c, notify);

	e.line_handle = u->handle;
	/* Cisco's TSP shows a preserved call as disconnected, so tapi32.dll must know of it. */
	if (o->tapi && c->preserved && e.state == CTI_CALL_STATE__CONNECTED) {
		e.has_cause = true;
		e.cause = CAUSE_CALL_QUIET_CLEAR;
	}
	send_to_audience(self, o, audience, event, &e);
}

void ctim_device_tell_snapshot(struct sdl_process *self, const struct opener *o,
			       const struct line_user *u)
{
	const struct device *d = sdl_data(self);
	ExistingCallCompleted completed = EXISTING_CALL_COMPLETED__INIT;

	for (const struct call *c = d->calls; c; c = c->next)
		if (c->line == u->line && !c->fresh)
			send_call(self, CTI_TO_ALL, SIG_ExistingCall, c, NULL, o, u);
	completed.line_handle = u->handle;
	completed.device = d->name;
	completed.dn = u->line->dn;
	send_event(self, o, SIG_ExistingCallCompleted, &completed);
	for (const struct call *c = d->calls; c; c = c->next)
		if (c->line == u->line && c->fresh)
			send_call(self, CTI_TO_ALL, SIG_NewCall, c, NULL, o, u);
}

static void alarm_line_in_service(struct sdl_process *self, const struct opener *o,
				  const struct line_user *u)
{
	const struct device *d = sdl_data(self);

	ctim_alarm(self, ALARM_CtiLineInService, { "LineId", ctim_handle_text(u->handle).text },
		   { "CTIconnectionId", connection_of(o).text }, { "DirNum", u->line->dn },
		   { "DeviceName", d->name });
}

void ctim_device_tell_line_in_service(struct sdl_process *self, struct opener *o,
				      struct line_user *u)
{
	const struct device *d = sdl_data(self);

	if (ctim_device_hidden(d, o)) {
		ctim_device_tell_line_out_of_service(self, o, u);
		return;
	}
	tell_line(self, o, u, SIG_LineInService, 0);
	alarm_line_in_service(self, o, u);
	ctim_device_tell_snapshot(self, o, u);
}

void ctim_device_tell_in_service(struct sdl_process *self, struct opener *o)
{
	const struct device *d = sdl_data(self);
	bool combined = ctim_device_tell_combined(self, o, OUT_OF_SERVICE_CAUSE__CAUSE_NONE);

	o->told = OUT_OF_SERVICE_CAUSE__CAUSE_NONE;
	if (!combined)
		tell_device(self, o, SIG_DeviceInService, 0);
	ctim_alarm(self, ALARM_CtiDeviceInService, { "DeviceId", ctim_handle_text(o->handle).text },
		   { "CTIconnectionId", connection_of(o).text }, { "DeviceName", d->name },
		   { "callManagerId", ctim_decimal(d->node).text });
	for (struct line_user *u = o->lines; u; u = u->next) {
		if (u->line->state != LINE_OPEN || !u->answered)
			continue;
		if (combined)
			alarm_line_in_service(self, o, u);
		else
			ctim_device_tell_line_in_service(self, o, u);
	}
}

static void alarm_line_out_of_service(struct sdl_process *self, const struct opener *o,
				      const struct line_user *u)
{
	const struct device *d = sdl_data(self);

	ctim_alarm(self, ALARM_CtiLineOutOfService, { "LineId", ctim_handle_text(u->handle).text },
		   { "CTIconnectionId", connection_of(o).text }, { "DirNum", u->line->dn },
		   { "DeviceName", d->name },
		   { "Reason", ctim_decimal((int64_t)line_cause(d, o)).text });
}

void ctim_device_tell_line_out_of_service(struct sdl_process *self, const struct opener *o,
					  const struct line_user *u)
{
	tell_line(self, o, u, SIG_LineOutOfService, 0);
	alarm_line_out_of_service(self, o, u);
}

/* CMF-06: told once; again only when it got worse. A device that is still recovering from a failure
 * rehomes without an event, so the failure of that rehome has none either. */
static bool has_to_know(const struct device *d, const struct opener *o)
{
	if (o->state != OPENER_OPEN || o->told == cause_for(d, o))
		return false;
	return o->told == OUT_OF_SERVICE_CAUSE__CAUSE_NONE ||
	       cause_for(d, o) == OUT_OF_SERVICE_CAUSE__NOCALLMANAGER_AVAILABLE ||
	       (cause_for(d, o) == OUT_OF_SERVICE_CAUSE__REHOMING_FAILURE &&
		o->told != OUT_OF_SERVICE_CAUSE__CALLMANAGER_FAILURE);
}

void ctim_device_tell_out_of_service(struct sdl_process *self)
{
	struct device *d = sdl_data(self);

	for (struct opener *o = d->openers; o; o = o->next) {
		bool combined;

		if (!has_to_know(d, o))
			continue;
		o->told = cause_for(d, o);
		if (sdl_mutant(self, MUTANT_NO_OOS_BEFORE_IS))
			continue;
		combined = ctim_device_tell_combined(self, o, o->told);
		for (const struct line_user *u = o->lines; u; u = u->next)
			if (u->answered && combined)
				alarm_line_out_of_service(self, o, u);
			else if (u->answered)
				ctim_device_tell_line_out_of_service(self, o, u);
		if (!combined)
			tell_device(self, o, SIG_DeviceOutOfService, 0);
		ctim_alarm(self, ALARM_CtiDeviceOutofService,
			   { "DeviceId", ctim_handle_text(o->handle).text },
			   { "CTIconnectionId", connection_of(o).text }, { "DeviceName", d->name },
			   { "Reason", ctim_decimal((int64_t)cause_for(d, o)).text });
	}
}

void ctim_device_tell_line_closed(struct sdl_process *self, struct opener *o, struct line_user *u,
				  uint32_t reason)
{
	struct device *d = sdl_data(self);

	if (!u->answered) {
		ctim_device_answer_line(self, o, u, reason);
		return;
	}
	tell_line(self, o, u, SIG_LineClosed, reason);
	ctim_alarm(self, ALARM_CtiLineClosed, { "LineId", ctim_handle_text(u->handle).text },
		   { "DirNum", u->line->dn }, { "Partition", u->line->partition },
		   { "DeviceName", d->name }, { "CTIconnectionId", connection_of(o).text },
		   { "Reason", ctim_reason(reason).text });
	ctim_device_remove_line_user(d, o, u);
}

void ctim_device_tell_closed(struct sdl_process *self, struct opener *o, uint32_t reason)
{
	struct device *d = sdl_data(self);

	if (o->state != OPENER_OPEN) {
		ctim_device_answer_open(self, o, reason);
		return;
	}
	while (o->lines)
		ctim_device_tell_line_closed(self, o, o->lines, reason);
	tell_device(self, o, SIG_DeviceClosed, reason);
	ctim_alarm(self, ALARM_CtiDeviceClosed, { "DeviceName", d->name },
		   { "DeviceId", ctim_handle_text(o->handle).text },
		   { "CTIconnectionId", connection_of(o).text },
		   { "Reason", ctim_reason(reason).text });
	ctim_device_remove_opener(d, o);
}

/* ---- calls ----------------------------------------------------------------------------------- */

void ctim_device_tell_call(struct sdl_process *self, enum cti_audience audience, uint16_t event,
			   const struct call *c, const CtiCallNotify *notify)
{
	const struct device *d = sdl_data(self);

	for (const struct opener *o = d->openers; o; o = o->next) {
		const struct line_user *u = ctim_opener_line_of(o, c->line);

		if (o->state == OPENER_OPEN && u && u->answered && !ctim_device_hidden(d, o))
			send_call(self, audience, event, c, notify, o, u);
	}
}

static bool is_asked_for_media(const struct opener *o)
{
	return o->registered && o->registration == MEDIA_REGISTRATION__DYNAMIC;
}

/* MED-08 */
void ctim_device_ask_for_media(struct sdl_process *self, const struct opener *o,
			       const struct line *l)
{
	const struct device *d = sdl_data(self);

	for (const struct call *c = d->calls; c; c = c->next) {
		MediaEvent e = MEDIA_EVENT__INIT;

		if (c->line != l || !c->asks || !is_asked_for_media(o))
			continue;
		e.call_handle = ctim_device_call_handle(d, c->ci);
		e.device = d->name;
		e.dn = c->line->dn;
		e.has_codec = true;
		e.codec = c->asks;
		send_event(self, o, SIG_DeviceCallOpenLogicalChannel, &e);
	}
}

/* CtiLineFeatureNotify bears calls besides its line. */
static uint64_t *add_feature_calls(const struct device *d, const CtiLineFeatureNotify *notify,
				   LineFeatureEvent *e)
{
	uint64_t *others = checked_calloc(notify->n_other_ci + 1, sizeof(others[0]));

	for (size_t i = 0; i < notify->n_other_ci; i++)
		others[i] = ctim_device_call_handle(d, notify->other_ci[i]);
	e->has_call_handle = notify->has_ci;
	e->call_handle = ctim_device_call_handle(d, notify->ci);
	e->n_other_call_handle = notify->n_other_ci;
	e->other_call_handle = others;
	return others;
}

/* All notifies but the device's begin with device, dn, partition, and those of calls go on with
 * ci. */
static void tell_of_line(struct sdl_process *self, const struct cti_relay *as,
			 const CtiMediaNotify *notify, union cti_event_body *e)
{
	const struct device *d = sdl_data(self);
	const struct line *l = ctim_device_line(d, notify->dn, notify->partition);

	if (!l || l->state != LINE_OPEN)
		return;
	for (const struct opener *o = d->openers; o; o = o->next) {
		const struct line_user *u = ctim_opener_line_of(o, l);

		if (o->state != OPENER_OPEN || !u || ctim_device_hidden(d, o))
			continue;
		if (as->application == SIG_DeviceCallOpenLogicalChannel && !is_asked_for_media(o))
			continue;
		e->head.handle = as->subject == CTI_SUBJECT_LINE
					 ? u->handle
					 : ctim_device_call_handle(d, notify->ci);
		send_to_audience(self, o, as->audience, as->application, e);
	}
}

void ctim_device_tell(struct sdl_process *self, const struct sdl_signal *notify)
{
	const struct device *d = sdl_data(self);
	const struct cti_relay *as = msg_cti_event(notify->number);
	union cti_event_body e;
	uint64_t *others = NULL;

	msg_cti_init(as->application, &e);
	msg_carry(notify->msg, &e);
	if (e.base.descriptor == &line_feature_event__descriptor)
		others = add_feature_calls(d, notify->msg, &e.feature);
	if (as->subject != CTI_SUBJECT_DEVICE)
		tell_of_line(self, as, notify->msg, &e);
	else
		for (const struct opener *o = d->openers; o; o = o->next) {
			e.head.handle = o->handle;
			if (o->state == OPENER_OPEN)
				send_to_audience(self, o, as->audience, as->application, &e);
		}
	free(others);
}

/* The states that a CallManager would have told, whatever part of them was: another CTIManager may
 * have heard them from it (CAL-06). */
void ctim_device_tell_call_end(struct sdl_process *self, enum cti_audience audience, struct call *c,
			       const CtiCallNotify *end)
{
	bool connected =
		c->state != CTI_CALL_STATE__DISCONNECTED && c->state != CTI_CALL_STATE__IDLE;

	if (connected) {
		c->state = CTI_CALL_STATE__DISCONNECTED;
		ctim_device_tell_call(self, audience, SIG_CallStateChanged, c, end);
	}
	if (c->state != CTI_CALL_STATE__IDLE) {
		c->state = CTI_CALL_STATE__IDLE;
		ctim_device_tell_call(self, audience, SIG_CallStateChanged, c, end);
	}
	ctim_device_tell_call(self, audience, SIG_CallClosed, c, end);
}

void ctim_device_end_calls(struct sdl_process *self, uint32_t cause)
{
	struct device *d = sdl_data(self);

	while (d->calls) {
		CtiCallNotify end = CTI_CALL_NOTIFY__INIT;

		end.has_cause = true;
		end.cause = cause;
		/* Openers hear of a line's calls only when the whole device is in service. */
		if (ctim_device_in_service(self) && d->calls->line->state == LINE_OPEN &&
		    !sdl_mutant(self, MUTANT_CALLS_WITHOUT_END))
			ctim_device_tell_call_end(self, CTI_TO_ALL, d->calls, &end);
		ctim_device_remove_call(d, d->calls);
	}
}
