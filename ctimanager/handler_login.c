/* How an application logs in: what it claims is checked here, its password by Directory, what it may by
 * the database (USR-05, GRP-01, GRP-06). The states are those of cti_handler.c. */
#include "ctimanager/process.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "common/base/cti_error.h"
#include "common/msg/cti_relay.h"
#include "ctimanager/alarm.h"
#include "ctimanager/handler.h"

#define PROTOCOL_VERSION 1
#define OPEN_HEARTBEATS	 10 /* per CtiRequestTimeout */

static void set_text(char **to, const char *text)
{
	free(*to);
	*to = text ? strdup(text) : NULL;
	if (text && !*to)
		abort();
}

void ctim_handler_forget_password(struct cti_handler *h)
{
	if (h->password)
		explicit_bzero(h->password, strlen(h->password));
	set_text(&h->password, NULL);
}

int ctim_handler_on_start(struct sdl_process *self, const struct sdl_signal *sig)
{
	struct cti_handler *h = sdl_data(self);
	const CtiHandlerStart *begin = sig->msg;

	h->app = sdl_pid_unpack(begin->app);
	h->ip = begin->ip;
	h->refusal = begin->refusal;
	set_text(&h->identity, begin->identity);
	return h->refusal ? REJECTED : AWAIT_PROVOPEN;
}

static int refuse_login(struct sdl_process *self, uint32_t result)
{
	struct cti_handler *h = sdl_data(self);

	ctim_handler_forget_password(h);
	ctim_alarm(self, ALARM_CtiProviderOpenFailure,
		   { "CTIconnectionId", ctim_decimal(h->provider_id).text },
		   { "LoginUserId", h->user ? h->user : "" },
		   { "Reason", ctim_reason(result).text },
		   { "IPAddress", ctim_address(h->ip).text });
	ctim_handler_respond(self, h->open_seq, result);
	return AWAIT_PROVOPEN;
}

static uint32_t check_open(struct sdl_process *self, const ProviderOpen *req)
{
	struct cti_handler *h = sdl_data(self);

	if (req->version != PROTOCOL_VERSION) {
		ctim_alarm(self, ALARM_CtiIncompatibleProtocolVersion,
			   { "CTIconnectionId", ctim_decimal(h->provider_id).text },
			   { "Version", ctim_decimal(req->version).text },
			   { "IPAddress", ctim_address(h->ip).text });
		return CTIERR_INCOMPATIBLE_PROTOCOL_VERSION;
	}
	if (strlen(req->user) > USER_LENGTH_MAX) {
		ctim_alarm(self, ALARM_kCtiProviderOpenInvalidUserNameSize,
			   { "CTIconnectionId", ctim_decimal(h->provider_id).text },
			   { "Length", ctim_decimal((int64_t)strlen(req->user)).text });
		return CTIERR_INVALID_PARAMETER;
	}
	if (strlen(req->password) > NAME_LENGTH_MAX ||
	    (req->app_instance && strlen(req->app_instance) > NAME_LENGTH_MAX))
		return CTIERR_INVALID_PARAMETER;
	/* Somebody else's key is as good as a wrong password (GRP-06). */
	if (h->identity && strcmp(h->identity, req->user) != 0 &&
	    !sdl_mutant(self, MUTANT_ANY_KEY_WILL_DO))
		return CTIERR_DIRECTORY_LOGIN_FAILED;
	return CTIERR_SUCCESS;
}

static uint32_t clamp_heartbeat(const struct sdl_process *self, const ProviderOpen *req)
{
	const struct param_set *params = sdl_params(self);
	int64_t min = param_value(params, PARAM_HEARTBEAT_MIN);
	int64_t max = param_value(params, PARAM_HEARTBEAT_MAX);
	int64_t asked = req->has_heartbeat_s
				? req->heartbeat_s
				: param_value(params, PARAM_DESIRED_SERVER_HEARTBEAT_INTERVAL);

	if (asked > max)
		asked = max;
	return (uint32_t)(asked < min ? min : asked);
}

int ctim_handler_on_provider_open(struct sdl_process *self, const struct sdl_signal *sig)
{
	struct cti_handler *h = sdl_data(self);
	const ProviderOpen *req = sig->msg;
	CtiProviderOpenReq open = CTI_PROVIDER_OPEN_REQ__INIT;
	uint32_t result = check_open(self, req);
	size_t size;

	h->open_seq = req->seq;
	h->open_delayed = false;
	if (result)
		return refuse_login(self, result);
	set_text(&h->user, req->user);
	set_text(&h->password, req->password);
	set_text(&h->instance, req->app_instance ? req->app_instance : "");
	size = strlen(h->user) + strlen(h->instance) + 2;
	free(h->owner);
	h->owner = malloc(size);
	if (!h->owner)
		abort();
	snprintf(h->owner, size, "%s/%s", h->user, h->instance);
	h->filter = req->filter & (FILTER_PARK | FILTER_KEYS);
	h->extended = (req->filter & FILTER_EXTENDED) != 0;
	h->remote_calls = (req->filter & FILTER_REMOTE) != 0;
	h->mtp = (req->filter & MTP_FILTER_BITS) >> MTP_FILTER_SHIFT;
	h->kind = req->has_kind ? req->kind : PROVIDER_KIND__JTAPI;
	h->heartbeat_s = clamp_heartbeat(self, req);
	sdl_label(self, h->user);
	open.async_response = req->seq;
	open.login_id = h->user;
	open.has_server_heartbeat = true;
	open.server_heartbeat = h->heartbeat_s;
	open.has_ip = true;
	open.ip = h->ip;
	/* CUCM issues a certificate for each instance ID, and allows one provider with it (GRP-06). */
	if (h->identity && *h->instance)
		open.certificate = h->owner;
	sdl_send(self, sdl_local(self, CTIM_CTI_MANAGER), SIG_CtiProviderOpenReq, &open);
	return AWAIT_AUTH;
}

int ctim_handler_on_proceed(struct sdl_process *self, const struct sdl_signal *sig)
{
	struct cti_handler *h = sdl_data(self);
	const CtiProceedWithAppLogin *proceed = sig->msg;
	CtiLoginCheckReq check = CTI_LOGIN_CHECK_REQ__INIT;

	if (proceed->result)
		return refuse_login(self, proceed->result);
	check.async_response = h->open_seq;
	check.user = h->user;
	check.password = h->password;
	sdl_send(self, sdl_local(self, CTIM_DIRECTORY), SIG_CtiLoginCheckReq, &check);
	ctim_handler_forget_password(h);
	return AUTHENTICATING;
}

/* Failed logins are counted by CtiManager. */
static void tell_outcome(struct sdl_process *self, uint32_t result)
{
	CtiLoginOutcomeNotify outcome = CTI_LOGIN_OUTCOME_NOTIFY__INIT;

	outcome.result = result;
	sdl_send(self, sdl_local(self, CTIM_CTI_MANAGER), SIG_CtiLoginOutcomeNotify, &outcome);
}

static int verify(struct sdl_process *self)
{
	const struct cti_handler *h = sdl_data(self);
	CtiUserSettingsReq settings = CTI_USER_SETTINGS_REQ__INIT;

	settings.async_response = h->open_seq;
	settings.user = h->user;
	settings.has_count_devices = settings.count_devices =
		!h->open_delayed && param_value(sdl_params(self), PARAM_PROVIDER_OPEN_DEVICE_TIME);
	sdl_send(self, sdl_local(self, CTIM_DB_ACCESS), SIG_CtiUserSettingsReq, &settings);
	return VERIFYING;
}

static int conclude_check(struct sdl_process *self, uint32_t result)
{
	const struct cti_handler *h = sdl_data(self);

	tell_outcome(self, result);
	/* DIR-02: no server answers, so the login ends with the Directory Login Timer. */
	if (result == CTIERR_DIRECTORY_LOGIN_TIMEOUT) {
		if (sdl_mutant(self, MUTANT_DIRECTORY_OUTAGE_IGNORED))
			return verify(self);
		ctim_alarm(self, ALARM_LDAPServerUnreachable, { "LoginUserId", h->user });
		return sdl_state(self);
	}
	if (result) {
		ctim_alarm(self, ALARM_kCtiDirectoryLoginFailure,
			   { "SeqNumber", ctim_decimal(h->open_seq).text });
		return refuse_login(self, result);
	}
	return verify(self);
}

/* DIR-01: each unreachable server delays the answer of the next one. */
int ctim_handler_on_login_check_res(struct sdl_process *self, const struct sdl_signal *sig)
{
	struct cti_handler *h = sdl_data(self);
	const CtiLoginCheckRes *res = sig->msg;
	const int64_t wait_ns =
		res->skipped * param_ns(sdl_params(self), PARAM_DIRECTORY_SERVER_TIMEOUT);

	if (res->async_response != h->open_seq)
		return sdl_state(self); /* of an attempt that was given up */
	if (!wait_ns)
		return conclude_check(self, res->result);
	if (wait_ns >= param_ns(sdl_params(self), PARAM_DIRECTORY_LOGIN_TIMER))
		return conclude_check(self, CTIERR_DIRECTORY_LOGIN_TIMEOUT);
	h->check_result = res->result;
	sdl_timer_start(self, SIG_CtiProviderOpenTimer, wait_ns);
	return sdl_state(self);
}

int ctim_handler_on_server_reached(struct sdl_process *self, const struct sdl_signal *sig)
{
	const struct cti_handler *h = sdl_data(self);

	(void)sig;
	return conclude_check(self, h->check_result);
}

/* Heartbeats keep the application from taking a long open for a hung CTIManager. */
static int keep_opening(struct sdl_process *self)
{
	sdl_timer_start(self, SIG_CtiServerHeartbeatTimer,
			param_ns(sdl_params(self), PARAM_CTI_REQUEST_TIMEOUT) / OPEN_HEARTBEATS);
	return OPEN_DELAY;
}

int ctim_handler_on_still_opening(struct sdl_process *self, const struct sdl_signal *sig)
{
	const struct cti_handler *h = sdl_data(self);

	(void)sig;
	sdl_send(self, h->app, SIG_ServerHeartbeat, NULL);
	return keep_opening(self);
}

/* The user's rights may have changed during the wait, so they are read again (OVL-06). */
int ctim_handler_on_open_time(struct sdl_process *self, const struct sdl_signal *sig)
{
	struct cti_handler *h = sdl_data(self);

	(void)sig;
	sdl_timer_stop(self, SIG_CtiServerHeartbeatTimer);
	h->open_delayed = true;
	return verify(self);
}

int ctim_handler_on_no_answer_to_login(struct sdl_process *self, const struct sdl_signal *sig)
{
	(void)sig;
	sdl_timer_stop(self, SIG_CtiProviderOpenTimer);
	tell_outcome(self, CTIERR_DIRECTORY_LOGIN_TIMEOUT);
	return refuse_login(self, CTIERR_DIRECTORY_LOGIN_TIMEOUT);
}

uint32_t ctim_handler_capabilities(struct sdl_process *self, const CtiUserSettingsRes *res)
{
	const bool auto_pickup = param_value(sdl_params(self), PARAM_AUTO_CALL_PICKUP_ENABLED);

	return (uint32_t)((res->super_provider ? CAPABILITY_SUPER : 0) |
			  (auto_pickup ? CAPABILITY_AUTO_PICKUP : 0) |
			  (res->modify_calling_number ? CAPABILITY_MODIFY_CGPN : 0) |
			  (res->park_monitoring ? CAPABILITY_PARK_MONITOR : 0) |
			  (res->srtp_key_material ? CAPABILITY_SRTP_KEYS : 0));
}

static void tell_open(struct sdl_process *self)
{
	struct cti_handler *h = sdl_data(self);
	Response res = RESPONSE__INIT;
	ProviderEvent completed = PROVIDER_EVENT__INIT;

	res.seq = h->open_seq;
	res.result = CTIERR_SUCCESS;
	res.has_heartbeat_s = res.has_provider_id = res.has_capabilities = true;
	res.heartbeat_s = h->heartbeat_s;
	res.provider_id = h->provider_id;
	res.capabilities = h->capabilities;
	res.has_strict = res.strict = true;
	sdl_send(self, h->app, SIG_Response, &res);
	completed.has_provider_id = completed.has_node = true;
	completed.provider_id = h->provider_id;
	completed.node = sdl_self(self).node;
	sdl_send(self, h->app, SIG_ProviderOpenCompleted, &completed);
}

/* GRP-06. */
static bool must_be_encrypted(struct sdl_process *self, const CtiUserSettingsRes *res)
{
	const struct cti_handler *h = sdl_data(self);

	return res->secure_connection && !h->identity &&
	       !sdl_mutant(self, MUTANT_SECURE_USER_IN_THE_CLEAR) &&
	       param_value(sdl_params(self), PARAM_CLUSTER_SECURITY_MODE);
}

int ctim_handler_on_user_settings_res(struct sdl_process *self, const struct sdl_signal *sig)
{
	struct cti_handler *h = sdl_data(self);
	const CtiUserSettingsRes *res = sig->msg;
	const int64_t open_ns =
		param_ns(sdl_params(self), PARAM_PROVIDER_OPEN_TIME) +
		param_ns(sdl_params(self), PARAM_PROVIDER_OPEN_DEVICE_TIME) * res->devices;

	if (res->async_response != h->open_seq)
		return sdl_state(self);
	if (res->result || !res->cti_enabled)
		return refuse_login(self,
				    res->result ? res->result : CTIERR_DIRECTORY_LOGIN_NOT_ALLOWED);
	if (must_be_encrypted(self, res))
		return refuse_login(self, CTIERR_CONNECTION_ON_INVALID_PORT);
	if (open_ns && !h->open_delayed) {
		sdl_timer_start(self, SIG_CtiProviderOpenTimer, open_ns);
		return keep_opening(self);
	}
	h->capabilities = ctim_handler_capabilities(self, res);
	ctim_alarm(self, ALARM_CtiProviderOpened, { "LoginUserId", h->user },
		   { "SeqNumber", ctim_decimal(h->open_seq).text },
		   { "Version", ctim_decimal(PROTOCOL_VERSION).text },
		   { "CTIconnectionId", ctim_decimal(h->provider_id).text },
		   { "IPAddress", ctim_address(h->ip).text });
	ctim_handler_note_groups(self, res);
	tell_open(self);
	ctim_handler_control_begin(self);
	ctim_handler_monitor_parks(self, false);
	ctim_handler_begin_heartbeats(self);
	return READY;
}

int ctim_handler_on_await_timeout(struct sdl_process *self, const struct sdl_signal *sig)
{
	struct cti_handler *h = sdl_data(self);

	(void)sig;
	return ctim_handler_shut(self, h->refusal ? h->refusal : (uint32_t)CTIERR_TIMEOUT);
}

int ctim_handler_on_open_rejected(struct sdl_process *self, const struct sdl_signal *sig)
{
	struct cti_handler *h = sdl_data(self);
	const ProviderOpen *req = sig->msg;

	h->open_seq = req->seq;
	set_text(&h->user, req->user);
	refuse_login(self, h->refusal);
	return ctim_handler_shut(self, h->refusal);
}

int ctim_handler_on_open_again(struct sdl_process *self, const struct sdl_signal *sig)
{
	const ProviderOpen *req = sig->msg;

	ctim_handler_heard(self);
	return ctim_handler_refuse(self, req->seq, CTIERR_PROVIDER_ALREADY_OPEN);
}
