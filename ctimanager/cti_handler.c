/*
 * CTIHandler - one connection of an application: its login, its provider, its handles.
 *
 *	init -> init_complete_await_provopen --ProviderOpen--> init_complete_await_auth
 *	     --CtiProceedWithAppLogin--> authenticating --CtiLoginCheckRes--> verifying
 *	     --CtiUserSettingsRes--> ready
 *
 * With a Provider Open Time, verifying is followed by opening and then by verifying again.
 * A refused login goes back to init_complete_await_provopen. Over Maximum CTI Connections the
 * connection is only told so (rejected). In ready, requests are checked for their handles and go to
 * the CTIDeviceLineMgr of the device, whose answers and events go to the application as they are.
 * Each request gets exactly one Response: what a device leaves unanswered is answered here.
 * Logging in is handler_login.c; what changes of the user's rights later is handler_control.c.
 * However it ends (ProviderClose, silence, lost connection), all devices are released.
 */
#include "ctimanager/process.h"

#include <stdlib.h>
#include <string.h>

#include "common/base/cti_error.h"
#include "common/base/cause.h"
#include "common/msg/messages.h"
#include "ctimanager/alarm.h"
#include "ctimanager/handler.h"
#include "sdl/view/text.h"

#define SECOND_NS  INT64_C(1000000000)
#define SILENT_MAX 2 /* intervals without a message (APF-02) */

static const struct sdl_state states[] = {
	[INIT] = { "init", .waits = "CtiManager" },
	[AWAIT_PROVOPEN] = { "init_complete_await_provopen", SIG_CtiAwaitProviderOpenTimer,
			     PARAM_CTI_REQUEST_TIMER, "" },
	[REJECTED] = { "rejected", SIG_CtiAwaitProviderOpenTimer, PARAM_CTI_REQUEST_TIMER, "" },
	[AWAIT_AUTH] = { "init_complete_await_auth", .waits = "CtiManager" },
	[AUTHENTICATING] = { "authenticating", SIG_CtiLoginTimer, PARAM_DIRECTORY_LOGIN_TIMER, "" },
	[VERIFYING] = { "verifying", SIG_CtiLoginTimer, PARAM_DIRECTORY_LOGIN_TIMER, "" },
	[READY] = { "ready", .waits = "" },
	[OPEN_DELAY] = { "opening", SIG_CtiProviderOpenTimer, PARAM_NONE, "" },
};

static sdl_handler on_heartbeat, on_heartbeat_timer, on_server_heartbeat_timer, on_provider_close,
	on_flood, on_conn_down;

static const struct sdl_row rows[] = {
	{ INIT, SIG_CtiHandlerStart, ctim_handler_on_start, TO(AWAIT_PROVOPEN) | TO(REJECTED) },
	{ INIT, SIG_ProviderOpen, sdl_save, 0 },
	{ AWAIT_PROVOPEN, SIG_ProviderOpen, ctim_handler_on_provider_open, TO(AWAIT_AUTH) },
	{ AWAIT_PROVOPEN, SIG_CtiAwaitProviderOpenTimer, ctim_handler_on_await_timeout, TO_STOP },
	{ REJECTED, SIG_ProviderOpen, ctim_handler_on_open_rejected, TO_STOP },
	{ REJECTED, SIG_CtiAwaitProviderOpenTimer, ctim_handler_on_await_timeout, TO_STOP },
	{ AWAIT_AUTH, SIG_CtiProceedWithAppLogin, ctim_handler_on_proceed,
	  TO(AUTHENTICATING) | TO(AWAIT_PROVOPEN) },
	{ AUTHENTICATING, SIG_CtiLoginCheckRes, ctim_handler_on_login_check_res,
	  TO(VERIFYING) | TO(AWAIT_PROVOPEN) },
	{ AUTHENTICATING, SIG_CtiProviderOpenTimer, ctim_handler_on_server_reached,
	  TO(VERIFYING) | TO(AWAIT_PROVOPEN) },
	{ AUTHENTICATING, SIG_CtiLoginTimer, ctim_handler_on_no_answer_to_login,
	  TO(AWAIT_PROVOPEN) },
	{ VERIFYING, SIG_CtiUserSettingsRes, ctim_handler_on_user_settings_res,
	  TO(READY) | TO(OPEN_DELAY) | TO(AWAIT_PROVOPEN) },
	{ VERIFYING, SIG_CtiLoginTimer, ctim_handler_on_no_answer_to_login, TO(AWAIT_PROVOPEN) },
	{ OPEN_DELAY, SIG_CtiProviderOpenTimer, ctim_handler_on_open_time, TO(VERIFYING) },
	{ OPEN_DELAY, SIG_CtiServerHeartbeatTimer, ctim_handler_on_still_opening, 0 },
	{ READY, SIG_CtiUserSettingsRes, ctim_handler_on_user_settings, TO_STOP },
	{ READY, SIG_CtiUserConfigChanged, ctim_handler_on_user_changed, 0 },
	{ READY, SIG_CtiUserRetryTimer, ctim_handler_on_user_retry, 0 },
	{ READY, SIG_CtiDbDeviceRes, ctim_handler_on_db_device, 0 },
	/* It reads what is configured when it logs in. */
	{ SDL_ANY, SIG_CtiUserConfigChanged, sdl_ignore, 0 },
	/* Answers that come after the time-out. */
	{ SDL_ANY, SIG_CtiLoginCheckRes, sdl_ignore, 0 },
	{ SDL_ANY, SIG_CtiUserSettingsRes, sdl_ignore, 0 },

	{ READY, SIG_Heartbeat, on_heartbeat, 0 },
	{ READY, SIG_CtiHeartbeatTimer, on_heartbeat_timer, TO_STOP },
	{ READY, SIG_CtiServerHeartbeatTimer, on_server_heartbeat_timer, 0 },
	{ READY, SIG_ProviderClose, on_provider_close, TO_STOP },
	{ READY, SIG_ProviderGetCapabilities, ctim_handler_on_get_capabilities, 0 },
	{ READY, SIG_ProviderGetDeviceInfo, ctim_handler_on_get_device_info, 0 },
	{ READY, SIG_ProviderGetDirectory, ctim_handler_on_get_directory, 0 },
	{ READY, SIG_CtiDirectoryRes, ctim_handler_on_directory, 0 },
	{ READY, SIG_ProviderChangeEventFilter, ctim_handler_on_change_filter, 0 },
	{ READY, SIG_LineParkStatus, ctim_handler_on_park_status, 0 },
	{ READY, SIG_ProviderDeviceAcquire, ctim_handler_on_acquire, 0 },
	{ READY, SIG_ProviderDeviceDeAcquire, ctim_handler_on_deacquire, 0 },
	{ READY, SIG_DeviceOpen, ctim_handler_on_device_open, 0 },
	{ READY, SIG_DeviceRegister, ctim_handler_on_device_request, 0 },
	{ READY, SIG_DeviceClose, ctim_handler_on_device_request, 0 },
	{ READY, SIG_DeviceGetSnapShot, ctim_handler_on_device_request, 0 },
	{ READY, SIG_LineOpen, ctim_handler_on_line_open, 0 },
	{ READY, SIG_LineClose, ctim_handler_on_line_close, 0 },
/* Of calls, lines and devices. */
#define CTI_REQUEST(request, callmanager, subject)                                                 \
	{ READY, SIG_##request, ctim_handler_on_request, 0 },
#include "common/msg/cti_relay.def"
	{ READY, SIG_CtiDbDeviceListRes, ctim_handler_on_device_list, TO_STOP },
	{ READY, SIG_Response, ctim_handler_on_response, 0 },
	{ READY, SIG_CtiHandlerDeviceOpen, ctim_handler_on_respelled, 0 },
	{ READY, SIG_DeviceInService, ctim_handler_on_device_event, 0 },
	{ READY, SIG_DeviceOutOfService, ctim_handler_on_device_event, 0 },
	{ READY, SIG_DeviceClosed, ctim_handler_on_device_event, 0 },
	{ READY, SIG_DeviceServiceChanged, ctim_handler_on_service_changed, 0 },
	{ READY, SIG_LineInService, ctim_handler_on_line_event, 0 },
	{ READY, SIG_LineOutOfService, ctim_handler_on_line_event, 0 },
	{ READY, SIG_LineClosed, ctim_handler_on_line_event, 0 },
	{ READY, SIG_ExistingCall, ctim_handler_on_call_event, 0 },
	{ READY, SIG_RemoteCall, ctim_handler_on_call_event, 0 },
	{ READY, SIG_ExistingCallCompleted, ctim_handler_on_event, 0 },
#define CTI_CALL_EVENT(signal, ...)    { READY, SIG_##signal, ctim_handler_on_call_event, 0 },
#define CTI_RELAYED_EVENT(signal, ...) { READY, SIG_##signal, ctim_handler_on_event, 0 },
#include "common/msg/cti_event.def"

	/* Before and without a provider. */
	{ SDL_ANY, SIG_ProviderOpen, ctim_handler_on_open_again, 0 },
	{ SDL_ANY, SIG_Heartbeat, sdl_ignore, 0 },
	{ SDL_ANY, SIG_ProviderClose, ctim_handler_on_not_open, 0 },
	{ SDL_ANY, SIG_ProviderGetCapabilities, ctim_handler_on_not_open, 0 },
	{ SDL_ANY, SIG_ProviderGetDeviceInfo, ctim_handler_on_not_open, 0 },
	{ SDL_ANY, SIG_ProviderGetDirectory, ctim_handler_on_not_open, 0 },
	{ SDL_ANY, SIG_ProviderChangeEventFilter, ctim_handler_on_not_open, 0 },
	{ SDL_ANY, SIG_ProviderDeviceAcquire, ctim_handler_on_not_open, 0 },
	{ SDL_ANY, SIG_ProviderDeviceDeAcquire, ctim_handler_on_not_open, 0 },
	{ SDL_ANY, SIG_DeviceOpen, ctim_handler_on_not_open, 0 },
	{ SDL_ANY, SIG_DeviceRegister, ctim_handler_on_not_open, 0 },
	{ SDL_ANY, SIG_DeviceClose, ctim_handler_on_not_open, 0 },
	{ SDL_ANY, SIG_DeviceGetSnapShot, ctim_handler_on_not_open, 0 },
	{ SDL_ANY, SIG_LineOpen, ctim_handler_on_not_open, 0 },
	{ SDL_ANY, SIG_LineClose, ctim_handler_on_not_open, 0 },
#define CTI_REQUEST(request, callmanager, subject)                                                 \
	{ SDL_ANY, SIG_##request, ctim_handler_on_not_open, 0 },
#include "common/msg/cti_relay.def"
	{ READY, SIG_CtiProviderFloods, on_flood, TO_STOP },
	{ SDL_ANY, SIG_SdlConnDown, on_conn_down, TO_STOP },
};

static int start(struct sdl_process *self)
{
	struct cti_handler *h = sdl_data(self);

	h->provider_id = ctim_provider_id(sdl_self(self));
	return INIT;
}

/* ---- answers ------------------------------------------------------------------------------- */

void ctim_handler_respond(struct sdl_process *self, uint32_t seq, uint32_t result)
{
	struct cti_handler *h = sdl_data(self);
	Response res = RESPONSE__INIT;

	res.seq = seq;
	res.result = result;
	if (result)
		res.text = (char *)(uintptr_t)cti_error_text(result);
	sdl_send(self, h->app, SIG_Response, &res);
}

int ctim_handler_refuse(struct sdl_process *self, uint32_t seq, uint32_t result)
{
	ctim_handler_respond(self, seq, result);
	return sdl_state(self);
}

/* ---- the end ------------------------------------------------------------------------------- */

static void stop(struct sdl_process *self)
{
	struct cti_handler *h = sdl_data(self);

	ctim_provider_free(&h->provider);
	ctim_handler_control_free(&h->control);
	ctim_handler_forget_password(h);
	free(h->identity);
	free(h->user);
	free(h->instance);
	free(h->owner);
}

/* Releases all devices; CtiManager passes it on, for a device may still be on its way there. */
static int end(struct sdl_process *self, uint32_t reason)
{
	struct cti_handler *h = sdl_data(self);
	struct sdl_pid manager = sdl_local(self, CTIM_CTI_MANAGER);
	CtiHandlerEndedNotify ended = CTI_HANDLER_ENDED_NOTIFY__INIT;
	struct ctim_provider_device *d;

	for (uint32_t at = 0; (d = ctim_provider_next_device(&h->provider, &at));) {
		CtiHandlerDeviceRelease release = CTI_HANDLER_DEVICE_RELEASE__INIT;

		release.device = d->name;
		sdl_send(self, manager, SIG_CtiHandlerDeviceRelease, &release);
		for (struct ctim_provider_line *l = d->lines; l; l = l->next)
			sdl_count(self, COUNTER_LINES_OPEN, l->open ? -1 : 0);
	}
	h->filter = h->capabilities = 0;
	ctim_handler_monitor_parks(self, false);
	ended.devices = h->provider.devices_open;
	ended.has_suspect_ip = h->suspect;
	ended.suspect_ip = h->ip;
	ended.has_rejected = ended.rejected = h->refusal != 0;
	sdl_send(self, manager, SIG_CtiHandlerEndedNotify, &ended);
	if (sdl_state(self) == READY)
		ctim_alarm(self, ALARM_CtiProviderClosed, { "LoginUserId", h->user },
			   { "CTIconnectionId", ctim_decimal(h->provider_id).text },
			   { "IPAddress", ctim_address(h->ip).text },
			   { "Reason", ctim_reason(reason).text });
	return SDL_STOP;
}

int ctim_handler_shut(struct sdl_process *self, uint32_t reason)
{
	struct cti_handler *h = sdl_data(self);
	ProviderEvent closed = PROVIDER_EVENT__INIT;

	closed.has_provider_id = closed.has_reason = closed.has_node = true;
	closed.provider_id = h->provider_id;
	closed.reason = reason;
	closed.node = sdl_self(self).node;
	sdl_send(self, h->app, SIG_ProviderClosed, &closed);
	sdl_conn_close(self, h->app);
	return end(self, reason);
}

static int on_conn_down(struct sdl_process *self, const struct sdl_signal *sig)
{
	struct cti_handler *h = sdl_data(self);
	const SdlConnStatus *status = sig->msg;

	h->suspect = status->reason == LINK_REASON__LINK_MALFORMED;
	if (h->suspect)
		return ctim_handler_shut(self, CTIERR_ILLEGAL_MESSAGE_FORMAT);
	if (status->reason == LINK_REASON__LINK_KEY) {
		ctim_alarm(self, ALARM_CtiProviderClosePeerCertExpired,
			   { "LoginUserId", h->user ? h->user : "" },
			   { "CTIconnectionId", ctim_decimal(h->provider_id).text },
			   { "IPAddress", ctim_address(h->ip).text });
		return ctim_handler_shut(self, CTIERR_USER_NOT_AUTH_FOR_SECURITY);
	}
	if (sdl_state(self) == READY)
		ctim_alarm(self, ALARM_ApplicationConnectionDropped,
			   { "CTIconnectionId", ctim_decimal(h->provider_id).text },
			   { "IPAddress", ctim_address(h->ip).text });
	return end(self, CTIERR_CLUSTER_LINK_FAILURE);
}

/* It asks faster than it can be answered, and would fill the memory of all. */
static int on_flood(struct sdl_process *self, const struct sdl_signal *sig)
{
	struct cti_handler *h = sdl_data(self);

	(void)sig;
	ctim_alarm(self, ALARM_CtiQbeFailureResponse,
		   { "ErrorCode", ctim_reason(CTIERR_RESOURCE_NOT_AVAILABLE).text },
		   { "ErrorMessageString", "too many requests are not answered yet" },
		   { "CTIconnectionId", ctim_decimal(h->provider_id).text });
	h->suspect = true;
	return ctim_handler_shut(self, CTIERR_RESOURCE_NOT_AVAILABLE);
}

static int on_provider_close(struct sdl_process *self, const struct sdl_signal *sig)
{
	const ProviderRequest *req = sig->msg;

	ctim_handler_respond(self, req->seq, CTIERR_SUCCESS);
	return ctim_handler_shut(self, CTIERR_SUCCESS);
}

/* ---- heartbeats (APF-01, APF-02, APF-06) ---------------------------------------------------- */

static int64_t heartbeat_ns(const struct sdl_process *self)
{
	const struct cti_handler *h = sdl_data((struct sdl_process *)(uintptr_t)self);

	return h->heartbeat_s * SECOND_NS / sdl_params(self)->speed;
}

void ctim_handler_heard(struct sdl_process *self)
{
	struct cti_handler *h = sdl_data(self);
	int64_t max = param_value(sdl_params(self), PARAM_REQUESTS_OUTSTANDING_MAX);

	h->heard_ns = sdl_now(self);
	h->silent = 0;
	if (h->provider.pending.n >= max) /* this signal overtakes the next request */
		sdl_send(self, sdl_self(self), SIG_CtiProviderFloods, NULL);
}

void ctim_handler_begin_heartbeats(struct sdl_process *self)
{
	ctim_handler_heard(self);
	sdl_timer_start(self, SIG_CtiHeartbeatTimer, heartbeat_ns(self));
	sdl_timer_start(self, SIG_CtiServerHeartbeatTimer, heartbeat_ns(self));
}

static int on_heartbeat(struct sdl_process *self, const struct sdl_signal *sig)
{
	(void)sig;
	ctim_handler_heard(self);
	return READY;
}

/* The timer is not moved by each message: it looks when the last one came. Intervals are counted one
 * by one: a CTIManager that itself stood still finds the timer late, and what came meanwhile not yet
 * read; to it that was one interval, however long, and it listens for another. */
static int on_heartbeat_timer(struct sdl_process *self, const struct sdl_signal *sig)
{
	struct cti_handler *h = sdl_data(self);
	int64_t interval = heartbeat_ns(self);
	int64_t silence = sdl_now(self) - h->heard_ns;
	unsigned most = sdl_mutant(self, MUTANT_DEAD_AFTER_ONE_MISSED) ? 1 : SILENT_MAX;

	(void)sig;
	if (silence >= interval && ++h->silent >= most &&
	    !sdl_mutant(self, MUTANT_SILENT_APP_LIVES)) {
		ctim_alarm(self, ALARM_CtiProviderCloseHeartbeatTimeout, { "LoginUserId", h->user },
			   { "CTIconnectionId", ctim_decimal(h->provider_id).text },
			   { "IPAddress", ctim_address(h->ip).text });
		return ctim_handler_shut(self, CTIERR_TIMEOUT);
	}
	sdl_timer_start(self, SIG_CtiHeartbeatTimer,
			silence >= interval ? interval : interval - silence);
	return READY;
}

static int on_server_heartbeat_timer(struct sdl_process *self, const struct sdl_signal *sig)
{
	struct cti_handler *h = sdl_data(self);

	(void)sig;
	sdl_send(self, h->app, SIG_ServerHeartbeat, NULL);
	sdl_timer_start(self, SIG_CtiServerHeartbeatTimer, heartbeat_ns(self));
	return READY;
}

/* For rehome why. */
static void about(struct sdl_process *self, struct sdl_text *text)
{
	const struct cti_handler *h = sdl_data(self);

	sdl_text_put(text, "devices %u\nclient %u\n", h->provider.devices_open, h->app.node);
	if (sdl_state(self) == READY)
		sdl_text_put(
			text, "patience %lld\n",
			(long long)(h->heard_ns + SILENT_MAX * heartbeat_ns(self) - sdl_now(self)));
}

const struct sdl_type ctim_cti_handler = {
	.name = "CTIHandler",
	.number = CTIM_CTI_HANDLER,
	.size = sizeof(struct cti_handler),
	.states = states,
	.states_n = sizeof(states) / sizeof(states[0]),
	.rows = rows,
	.rows_n = sizeof(rows) / sizeof(rows[0]),
	.start = start,
	.stop = stop,
	.about = about,
};
