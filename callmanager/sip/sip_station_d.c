/* SIPStationD: one registered SIP phone. Its calls are dialogs, which follow the legs; see
 * sip_station_d.h. */
#include "callmanager/sip/sip_station_d.h"
#include "callmanager/route/registry.h"

#include <stdio.h>

static const struct sdl_state states[] = {
	[STATION_INITIAL] = { "initial", 0, PARAM_NONE,
			      "its configuration, sent with its creation" },
	[STATION_REGISTERED] = { "registered", 0, PARAM_NONE, "" },
	[STATION_ORIGINATING] = { "originating", 0, PARAM_NONE, "its line, which always answers" },
	[STATION_UNREGISTERING] = { "unregistering", 0, PARAM_NONE,
				    "its lines, which always answer" },
	[STATION_LEAVING] = { "leaving", 0, PARAM_NONE,
			      "the end of its calls, and digit analysis" },
};

static sdl_handler on_refresh;

static const struct sdl_row rows[] = {
	{ STATION_REGISTERED, SIG_SipRegisterRefresh, on_refresh,
	  TO(STATION_UNREGISTERING) | TO(STATION_LEAVING) },
	{ STATION_REGISTERED, SIG_SipInvite, sip_station_on_invite, TO(STATION_ORIGINATING) },
	{ STATION_REGISTERED, SIG_SipBye, sip_station_on_bye, 0 },
	{ STATION_REGISTERED, SIG_SipCancel, sip_station_on_request, 0 },
	{ STATION_REGISTERED, SIG_SipRefer, sip_station_on_refer, 0 },
	{ STATION_REGISTERED, SIG_SipInfo, sip_station_on_info, 0 },
	/* The phone's requests wait until the line has said what became of its INVITE. */
	{ STATION_ORIGINATING, SIG_SipRegisterRefresh, sdl_save, 0 },
	{ STATION_ORIGINATING, SIG_SipInvite, sdl_save, 0 },
	{ STATION_ORIGINATING, SIG_SipBye, sdl_save, 0 },
	{ STATION_ORIGINATING, SIG_SipCancel, sdl_save, 0 },
	{ STATION_ORIGINATING, SIG_SipRefer, sdl_save, 0 },
	{ STATION_ORIGINATING, SIG_SipInfo, sdl_save, 0 },
	{ STATION_ORIGINATING, SIG_CcOffHookRej, sip_station_on_off_hook_rejected,
	  TO(STATION_REGISTERED) },
	{ STATION_UNREGISTERING, SIG_SipRegisterRefresh, sdl_save, 0 },
	{ STATION_UNREGISTERING, SIG_SipInvite, sdl_save, 0 },
	{ STATION_UNREGISTERING, SIG_SipBye, sdl_save, 0 },
	{ STATION_UNREGISTERING, SIG_SipCancel, sdl_save, 0 },
	{ STATION_UNREGISTERING, SIG_SipRefer, sdl_save, 0 },
	{ STATION_UNREGISTERING, SIG_SipInfo, sdl_save, 0 },
	{ STATION_LEAVING, SIG_SipDialogCheck, sdl_ignore, 0 },
	/* Of a phone that is taken for gone. */
	{ STATION_LEAVING, SIG_SipOk, sdl_ignore, 0 },
	{ STATION_LEAVING, SIG_SipFailure, sdl_ignore, 0 },
	{ STATION_LEAVING, SIG_SipReferRes, sdl_ignore, 0 },
	{ STATION_LEAVING, SIG_SipNotify, sdl_ignore, 0 },
	{ SDL_ANY, SIG_SipRegisterRefresh, sdl_ignore, 0 },
	{ SDL_ANY, SIG_SipInvite, sip_station_on_invite_leaving, 0 },
	{ SDL_ANY, SIG_SipBye, sdl_ignore, 0 },
	{ SDL_ANY, SIG_SipCancel, sdl_ignore, 0 },
	{ SDL_ANY, SIG_SipRefer, sdl_ignore, 0 },
	{ SDL_ANY, SIG_SipInfo, sdl_ignore, 0 },

	{ SDL_ANY, SIG_SipTrying, sip_station_on_response, 0 },
	{ SDL_ANY, SIG_SipRinging, sip_station_on_response, 0 },
	{ SDL_ANY, SIG_SipOk, sip_station_on_response, 0 },
	{ SDL_ANY, SIG_SipAck, sip_station_on_request, 0 },
	{ SDL_ANY, SIG_SipFailure, sip_station_on_response, 0 },
	{ SDL_ANY, SIG_SipReferRes, sip_station_on_refer_res, 0 },
	{ SDL_ANY, SIG_SipNotify, sip_station_on_notify, 0 },
	{ SDL_ANY, SIG_SipDialogCheck, sip_station_on_check, 0 },
	{ SDL_ANY, SIG_CcCallInd, sip_station_on_call, TO(STATION_REGISTERED) },
	{ SDL_ANY, SIG_CcMediaOpenReq, sip_station_on_media, 0 },
	{ SDL_ANY, SIG_CcMediaCloseReq, sip_station_on_media, 0 },
	{ SDL_ANY, SIG_CcMediaSendReq, sip_station_on_media, 0 },
	{ SDL_ANY, SIG_CcMediaSendStopReq, sip_station_on_media, 0 },
	{ SDL_ANY, SIG_CtiLineCallInitiateReq, sip_station_on_initiate, 0 },
	{ STATION_UNREGISTERING, SIG_CtiLineCallUnParkReq, sdl_save, 0 },
	{ SDL_ANY, SIG_CtiLineCallUnParkReq, cm_phone_on_initiate, 0 },
	{ SDL_ANY, SIG_CtiLineCallHoldRes, sip_station_on_result, 0 },
	{ SDL_ANY, SIG_CtiLineCallRetrieveRes, sip_station_on_result, 0 },
	{ STATION_REGISTERED, SIG_CtiLineCallTransferBlindRes, sip_station_on_result, 0 },
	{ STATION_ORIGINATING, SIG_CtiLineCallTransferBlindRes, sip_station_on_result, 0 },
	{ STATION_UNREGISTERING, SIG_CtiLineCallTransferBlindRes, sip_station_on_result, 0 },
	{ STATION_REGISTERED, SIG_CtiLineCallTransferDirectRes, sip_station_on_result, 0 },
	{ STATION_ORIGINATING, SIG_CtiLineCallTransferDirectRes, sip_station_on_result, 0 },
	{ STATION_UNREGISTERING, SIG_CtiLineCallTransferDirectRes, sip_station_on_result, 0 },
	{ SDL_ANY, SIG_CtiLineCallAcceptRes, sdl_ignore, 0 },
#include "callmanager/station/phone_rows.def"
};

/* ---- registration --------------------------------------------------------------------------- */

static uint32_t expires_s(struct sdl_process *self)
{
	return (uint32_t)param_value(sdl_params(self), PARAM_SIP_STATION_KEEPALIVE_INTERVAL);
}

static void say_expires(struct sdl_process *self, uint32_t s)
{
	const struct cm_phone *p = sdl_data(self);
	SipRegisterOk ok = SIP_REGISTER_OK__INIT;

	ok.expires_s = s;
	ok.node = sdl_self(self).node;
	sdl_send(self, p->pid, SIG_SipRegisterOk, &ok);
}

/* The counterpart of CUCM's PLAR dial rule, derived from the dial plan. */
static int32_t hotline_ms(struct sdl_process *self, const struct cm_station_line *line)
{
	const struct cm_scope scope = cm_scope(line->css, line->css_n);
	const enum cm_hotline hotline = cm_registry_hotline(cm_context(self)->registry, &scope);

	if (hotline == CM_HOTLINE_DELAYED)
		return (int32_t)param_value(sdl_params(self), PARAM_OFFHOOK_FIRST_DIGIT_TIMER);
	return hotline == CM_HOTLINE_IMMEDIATE ? 0 : -1;
}

/* The first answer has what the phone would load as its configuration. */
static void acknowledge(struct sdl_process *self, const DeviceConfig *device)
{
	struct sip_station_d *d = sdl_data(self);
	const struct cm_phone *p = &d->phone;
	SipRegisterOk ok = SIP_REGISTER_OK__INIT;
	char **dn = calloc(p->station.lines_n + 1, sizeof *dn);

	ok.hotline_ms = calloc(p->station.lines_n + 1, sizeof *ok.hotline_ms);
	if (!dn || !ok.hotline_ms)
		abort();
	for (size_t i = 0; i < p->station.lines_n; i++) {
		dn[i] = p->station.lines[i].dn;
		ok.hotline_ms[i] = hotline_ms(self, &p->station.lines[i]);
		if (ok.hotline_ms[i] >= 0)
			ok.n_hotline_ms = p->station.lines_n;
	}
	d->udp = device->udp;
	ok.expires_s = expires_s(self);
	ok.node = sdl_self(self).node;
	ok.has_connection = p->connection != 0;
	ok.connection = p->connection;
	ok.group = device->group;
	ok.n_group = device->n_group;
	ok.dn = dn;
	ok.n_dn = p->station.lines_n;
	ok.dial_rule = device->dial_rule;
	ok.n_dial_rule = device->n_dial_rule;
	ok.has_inter_digit_ms = true;
	ok.inter_digit_ms = (uint32_t)param_value(sdl_params(self), PARAM_T302_TIMER);
	sdl_send(self, p->pid, SIG_SipRegisterOk, &ok);
	free(ok.hotline_ms);
	free(dn);
}

static void say_goodbye(struct sdl_process *self, bool gone)
{
	const struct cm_phone *p = sdl_data(self);
	SipRegisterFailure failure = SIP_REGISTER_FAILURE__INIT;

	if (gone) {
		say_expires(self, 0);
		return;
	}
	failure.status = 491; /* a call is under way */
	sdl_send(self, p->pid, SIG_SipRegisterFailure, &failure);
}

static void restart(struct sdl_process *self, bool restart_only)
{
	const struct cm_phone *p = sdl_data(self);
	SipNotify notify = SIP_NOTIFY__INIT;

	notify.event = SIP_EVENT__SIP_SERVICE_CONTROL;
	notify.has_restart_only = true;
	notify.restart_only = restart_only;
	sdl_send(self, p->pid, SIG_SipNotify, &notify);
}

static void show_dtmf(struct sdl_process *self, const struct cm_station_call *call, char *digits)
{
	struct sip_station_d *d = sdl_data(self);
	const struct sip_call *dialog = sip_station_dialog_of(d, call->ci);
	SipInfo info = SIP_INFO__INIT;

	if (!dialog || sip_call_over(dialog))
		return;
	info.call_id = dialog->id;
	info.digits = digits;
	sdl_send(self, dialog->pid, SIG_SipInfo, &info);
}

static void show_text(struct sdl_process *self, const char *text, uint32_t ms)
{
	const struct cm_phone *p = sdl_data(self);
	SipNotify notify = SIP_NOTIFY__INIT;

	notify.event = SIP_EVENT__SIP_DISPLAY;
	notify.text = (char *)(uintptr_t)text;
	notify.has_timeout_ms = ms > 0;
	notify.timeout_ms = ms;
	sdl_send(self, p->pid, SIG_SipNotify, &notify);
}

static void show_forward(struct sdl_process *self, const struct cm_station_line *line, uint32_t why)
{
	char text[CM_DN_SIZE + 16] = "Forward Off";

	if (why)
		snprintf(text, sizeof text, "%s",
			 why == CTIERR_DB_ERROR ? "Temporary Failure" : "Invalid Number");
	else if (line->cfa)
		snprintf(text, sizeof text, "Forwarded To %s", line->cfa);
	show_text(self, text, 0);
}

/* What is in a datagram may be lost, and so it is not even tried (DEV-12). */
static uint32_t send_data(struct sdl_process *self, const ProtobufCBinaryData *data,
			  DataTransaction *transaction)
{
	const struct sip_station_d *d = sdl_data(self);
	SipNotify notify = SIP_NOTIFY__INIT;

	if (d->phone.station.outside)
		return CTIERR_COMMAND_NOT_IMPLEMENTED_ON_DEVICE;
	if (d->udp)
		return CTIERR_UDP_PASS_THROUGH_NOT_SUPPORTED;
	notify.event = SIP_EVENT__SIP_DEVICE_DATA;
	notify.has_body = true;
	notify.body = *data;
	notify.transaction = transaction;
	sdl_send(self, d->phone.pid, SIG_SipNotify, &notify);
	return CTIERR_SUCCESS;
}

/* What applications wait for will not come. */
static void leaving(struct sdl_process *self)
{
	struct sip_station_d *d = sdl_data(self);

	if (d->phone.station.outside)
		sip_station_abandon_dialogs(self);
	while (d->initcalls)
		sip_station_initcall_done(self, d->initcalls->refer, CTIERR_DEVICE_OUT_OF_SERVICE,
					  0);
}

/* The phone only needs to know whether its Resume key has a call to take over. */
static void show_remote(struct sdl_process *self, const struct cm_station_remote *remote,
			const CcRemote *ind)
{
	struct sip_station_d *d = sdl_data(self);
	bool held = cm_station_remote_held(&d->phone.station, 0) != NULL;
	SipRemoteHold notify = SIP_REMOTE_HOLD__INIT;

	(void)remote;
	(void)ind;
	if (held == d->remote_hold)
		return;
	notify.held = d->remote_hold = held;
	sdl_send(self, d->phone.pid, SIG_SipRemoteHold, &notify);
}

static const struct cm_phone_protocol sip = {
	.door = CM_SIP_STATION_INIT,
	.keepalive = PARAM_SIP_STATION_KEEPALIVE_INTERVAL,
	.acknowledge = acknowledge,
	.leaving = leaving,
	.say_goodbye = say_goodbye,
	.send_data = send_data,
	.restart = restart,
	.show_dtmf = show_dtmf,
	.show_text = show_text,
	.show_forward = show_forward,
	.show_remote = show_remote,
};

static int start(struct sdl_process *self)
{
	struct sip_station_d *d = sdl_data(self);

	d->phone.protocol = &sip;
	return STATION_INITIAL;
}

static void about(struct sdl_process *self, struct sdl_text *text)
{
	const struct sip_station_d *d = sdl_data(self);

	cm_station_about(self, &d->phone.station, text);
}

static void facts(struct sdl_process *self, struct sdl_facts *f)
{
	cm_station_facts(self, false, f);
}

static void stop(struct sdl_process *self)
{
	struct sip_station_d *d = sdl_data(self);

	sip_station_free_dialogs(d);
	while (d->initcalls) {
		struct sip_initcall *i = d->initcalls;

		d->initcalls = i->next;
		free(i);
	}
	cm_station_free(&d->phone.station);
}

static int on_refresh(struct sdl_process *self, const struct sdl_signal *sig)
{
	const SipRegister *reg = sig->msg;

	if (reg->expires_s == 0)
		return cm_phone_unregister(self, reg->fallback);
	say_expires(self, expires_s(self));
	cm_phone_arm_keepalive(self);
	return STATION_REGISTERED;
}

const struct sdl_type cm_sip_station_d = {
	.name = "SIPStationD",
	.number = CM_SIP_STATION_D,
	.size = sizeof(struct sip_station_d),
	.states = states,
	.states_n = sizeof states / sizeof states[0],
	.rows = rows,
	.rows_n = sizeof rows / sizeof rows[0],
	.start = start,
	.stop = stop,
	.about = about,
	.facts = facts,
	.sent = cm_phone_sent,
};
