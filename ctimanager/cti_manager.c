/*
 * CtiManager - the one process that every other of the program hangs on.
 *
 *	initializing --DbInitRes--> ready
 *
 * It takes the connections of applications and makes a CTIHandler for each, brings the opens of a
 * device to its one CTIDeviceLineMgr, keeps one CmLink per CallManager node, and counts what the
 * node's limits are about. Devices that nobody has open any more say so and are forgotten here
 * before they end, so that no open is ever sent to one that is gone.
 */
#include "ctimanager/process.h"

#include <stddef.h>
#include <stdlib.h>
#include <string.h>

#include "common/base/checked.h"
#include "common/base/cti_error.h"
#include "common/base/roster.h"
#include "common/msg/messages.h"
#include "ctimanager/alarm.h"
#include "sdl/login_throttle.h"
#include "ctimanager/provider.h"

enum { INITIALIZING = 0, READY = 1 };

static const struct sdl_state states[] = {
	[INITIALIZING] = { "initializing", SIG_CtiDbInitTimer, PARAM_DATABASE_POLL_INTERVAL, "" },
	[READY] = { "ready", .waits = "" },
};

static sdl_handler on_db_init_res, on_db_not_there, on_conn_accepted, on_provider_open_req,
	on_login_outcome, on_failed_login_timer, on_devices_open, on_handler_ended, on_device_open,
	on_device_release, on_device_idle, on_db_change, on_cm_watch, on_link_status,
	on_owner_check, on_ccm_in_service;

static const struct sdl_row rows[] = {
	{ INITIALIZING, SIG_DbInitRes, on_db_init_res, TO(READY) },
	{ INITIALIZING, SIG_CtiDbInitTimer, on_db_not_there, 0 },
	/* Applications may come before the database; they wait for their answer. */
	{ INITIALIZING, SIG_CtiProviderOpenReq, sdl_save, 0 },
	{ INITIALIZING, SIG_DbChangeNotify, sdl_ignore, 0 },
	/* A late answer to a question asked twice. */
	{ READY, SIG_DbInitRes, sdl_ignore, 0 },
	{ READY, SIG_CtiProviderOpenReq, on_provider_open_req, 0 },
	{ READY, SIG_CtiLoginOutcomeNotify, on_login_outcome, 0 },
	{ READY, SIG_CtiFailedLoginTimer, on_failed_login_timer, 0 },
	{ READY, SIG_CtiDevicesOpenNotify, on_devices_open, 0 },
	{ READY, SIG_CtiHandlerDeviceOpen, on_device_open, 0 },
	{ READY, SIG_CtiHandlerDeviceRelease, on_device_release, 0 },
	{ READY, SIG_CtiDeviceIdleNotify, on_device_idle, 0 },
	{ READY, SIG_DbChangeNotify, on_db_change, 0 },
	{ READY, SIG_CmWatchReq, on_cm_watch, 0 },
	{ SDL_ANY, SIG_CtiOwnerCheckReq, on_owner_check, 0 },
	{ SDL_ANY, SIG_SdlConnAccepted, on_conn_accepted, 0 },
	{ SDL_ANY, SIG_CtiHandlerEndedNotify, on_handler_ended, 0 },
	{ SDL_ANY, SIG_SdlLinkInService, on_link_status, 0 },
	{ SDL_ANY, SIG_SdlLinkOutOfService, on_link_status, 0 },
	{ SDL_ANY, SIG_CcmInService, on_ccm_in_service, 0 },
};

struct device {
	struct sdl_pid pid;
	char name[];
};

static struct roster_key name_of(const void *row)
{
	const struct device *const *device = row;

	return (struct roster_key){ (*device)->name, strlen((*device)->name) };
}

static const struct roster_kind by_name = { sizeof(struct device *), name_of };

/* Where malformed messages, or too many, came from lately; the oldest gives way. */
#define SUSPECTS 16
struct suspect {
	uint32_t ip;
	int64_t until_ns;
};

struct connection {
	struct sdl_pid handler;
	char *certificate; /* as in CtiProviderOpenReq, or NULL */
};

static struct roster_key pid_of(const void *row)
{
	return (struct roster_key){ row, sizeof(struct sdl_pid) };
}

static const struct roster_kind by_pid = { sizeof(struct connection), pid_of };

struct cti_manager {
	struct roster handlers; /* struct connection, by the address of its CTIHandler */
	struct suspect suspects[SUSPECTS];
	uint32_t next_suspect;
	struct login_throttle logins;
	struct roster devices; /* by name */
	struct sdl_pid cm_link[SDL_NODES_MAX + 1];
	int64_t connections;
	int64_t devices_open; /* (provider, device) pairs: MGR-08 */
};

static struct device *device_of(struct cti_manager *m, const char *name)
{
	struct device **row = roster_find(&by_name, &m->devices, name, strlen(name));

	return row ? *row : NULL;
}

static struct device *device_new(const char *name)
{
	size_t size = strlen(name) + 1;
	struct device *d = checked_calloc(1, offsetof(struct device, name) + size);

	memcpy(d->name, name, size);
	return d;
}

static void forget(struct cti_manager *m, struct device *d)
{
	roster_remove(&by_name, &m->devices,
		      roster_find(&by_name, &m->devices, d->name, strlen(d->name)));
	free(d);
}

static int start(struct sdl_process *self)
{
	sdl_count(self, COUNTER_QBE_VERSION, 1);
	sdl_watch(self, 0, SDL_APP_CALLMANAGER);
	sdl_send(self, sdl_local(self, CTIM_DB_ACCESS), SIG_DbInitReq, NULL);
	return INITIALIZING;
}

static int on_db_init_res(struct sdl_process *self, const struct sdl_signal *sig)
{
	const DbInitRes *res = sig->msg;
	struct sdl_pid harness = { .node = SDL_HARNESS_NODE, .app = SDL_APP_HARNESS };

	if (res->result != DB_RESULT__DB_OK) {
		sdl_info(self, "database: %s", res->text ? res->text : "cannot be used");
		return INITIALIZING;
	}
	sdl_send(self, harness, SIG_Ready, NULL);
	return READY;
}

static int on_db_not_there(struct sdl_process *self, const struct sdl_signal *sig)
{
	(void)sig;
	sdl_send(self, sdl_local(self, CTIM_DB_ACCESS), SIG_DbInitReq, NULL);
	return INITIALIZING | SDL_REENTER;
}

/* ---- applications -------------------------------------------------------------------------- */

static bool is_suspect(struct sdl_process *self, uint32_t ip)
{
	const struct cti_manager *m = sdl_data(self);

	for (int i = 0; i < SUSPECTS; i++)
		if (m->suspects[i].ip == ip && m->suspects[i].until_ns > sdl_now(self))
			return true;
	return false;
}

static void suspect(struct sdl_process *self, uint32_t ip)
{
	struct cti_manager *m = sdl_data(self);
	struct suspect *s = &m->suspects[m->next_suspect++ % SUSPECTS];

	s->ip = ip;
	s->until_ns = sdl_now(self) + param_ns(sdl_params(self), PARAM_CTI_REFUSAL_TIMER);
}

/* One that is rejected takes nobody's place, however long it stays to hear of it. */
static void count_connection(struct sdl_process *self, int delta)
{
	struct cti_manager *m = sdl_data(self);

	m->connections += delta;
	sdl_count(self, COUNTER_CTI_CONNECTION_ACTIVE, delta);
}

static int on_conn_accepted(struct sdl_process *self, const struct sdl_signal *sig)
{
	struct cti_manager *m = sdl_data(self);
	const SdlConnStatus *conn = sig->msg;
	CtiHandlerStart begin = CTI_HANDLER_START__INIT;
	struct sdl_pid handler = sdl_create(self, &ctim_cti_handler);

	begin.app = sdl_pid_pack(sig->from);
	begin.has_ip = true;
	begin.ip = conn->ip;
	begin.identity = conn->identity;
	if (m->connections >= param_value(sdl_params(self), PARAM_MAX_CTI_CONNECTIONS)) {
		begin.refusal = CTIERR_MAX_NUMBER_OF_CTI_CONNECTIONS_REACHED;
		ctim_alarm(self, ALARM_CtiMaxConnectionReached,
			   { "CTIconnectionId", ctim_decimal(ctim_provider_id(handler)).text },
			   { "IPAddress", ctim_address(conn->ip).text });
	}
	if (is_suspect(self, conn->ip))
		begin.refusal = CTIERR_TEMPORARY_FAILURE;
	count_connection(self, begin.refusal ? 0 : 1);
	roster_add(&by_pid, &m->handlers, &(struct connection){ .handler = handler });
	sdl_conn_own(self, sig->from, handler);
	sdl_send(self, handler, SIG_CtiHandlerStart, &begin);
	return sdl_state(self);
}

/* ---- logins (USR-05) ----------------------------------------------------------------------- */

static struct throttle_limits limits_of(const struct sdl_process *self)
{
	const struct param_set *params = sdl_params(self);

	return (struct throttle_limits){ .failed_max = param_value(params, PARAM_FAILED_LOGINS_MAX),
					 .window_ns = param_ns(params, PARAM_FAILED_LOGIN_TIMER) };
}

static void answer_login(struct sdl_process *self, const struct throttle_attempt *attempt,
			 uint32_t result)
{
	CtiProceedWithAppLogin proceed = CTI_PROCEED_WITH_APP_LOGIN__INIT;

	proceed.async_response = attempt->async_response;
	proceed.result = result;
	sdl_send(self, attempt->who, SIG_CtiProceedWithAppLogin, &proceed);
}

static void tell_verdict(struct sdl_process *self, const struct throttle_attempt *attempt,
			 enum throttle_verdict verdict)
{
	answer_login(self, attempt,
		     verdict == THROTTLE_REFUSE ? CTIERR_TEMPORARY_FAILURE : CTIERR_SUCCESS);
}

static void tell_verdicts(struct sdl_process *self)
{
	struct cti_manager *m = sdl_data(self);
	const struct throttle_limits limits = limits_of(self);
	struct throttle_attempt attempt;
	enum throttle_verdict verdict;

	while (throttle_next(&m->logins, &limits, sdl_now(self), &attempt, &verdict))
		tell_verdict(self, &attempt, verdict);
}

static void await_end_of_count(struct sdl_process *self)
{
	struct cti_manager *m = sdl_data(self);
	int64_t next = throttle_forget(&m->logins, sdl_now(self));

	if (next)
		sdl_timer_start(self, SIG_CtiFailedLoginTimer, next - sdl_now(self));
	else
		sdl_timer_stop(self, SIG_CtiFailedLoginTimer);
}

/* Returns false if another connection has the certificate. It is held until the connection ends. */
static bool claim(struct cti_manager *m, struct connection *c, const char *certificate)
{
	const struct connection *other;

	free(c->certificate);
	c->certificate = NULL;
	if (!certificate)
		return true;
	for (uint32_t at = 0; (other = roster_next(&by_pid, &m->handlers, &at));)
		if (other->certificate && !strcmp(other->certificate, certificate))
			return false;
	c->certificate = checked_strdup(certificate);
	return true;
}

static int on_provider_open_req(struct sdl_process *self, const struct sdl_signal *sig)
{
	struct cti_manager *m = sdl_data(self);
	const CtiProviderOpenReq *req = sig->msg;
	const struct throttle_limits limits = limits_of(self);
	const struct throttle_attempt attempt = { .who = sig->from,
						  .async_response = req->async_response,
						  .ip = req->ip,
						  .user = req->login_id };
	struct connection *c = roster_find(&by_pid, &m->handlers, &sig->from, sizeof(sig->from));
	enum throttle_verdict verdict = THROTTLE_PROCEED;

	if (!c)
		return READY; /* its connection is over already */
	if (!claim(m, c, req->certificate)) {
		answer_login(self, &attempt, CTIERR_PROVIDER_ALREADY_OPEN);
		return READY;
	}
	if (!sdl_mutant(self, MUTANT_LOGIN_NEVER_THROTTLED))
		verdict = throttle_ask(&m->logins, &attempt, &limits, sdl_now(self));
	if (verdict != THROTTLE_WAIT)
		tell_verdict(self, &attempt, verdict);
	return READY;
}

static void login_over(struct sdl_process *self, struct sdl_pid handler,
		       enum throttle_outcome outcome)
{
	struct cti_manager *m = sdl_data(self);
	const struct throttle_limits limits = limits_of(self);
	char user[64];

	if (!throttle_user(&m->logins, handler, user, sizeof(user)))
		return;
	if (throttle_over(&m->logins, handler, outcome, &limits, sdl_now(self)))
		ctim_alarm(self, ALARM_kCtiDirectoryLoginFailure, { "LoginUserId", user },
			   { "Reason", ctim_reason(CTIERR_TEMPORARY_FAILURE).text });
	tell_verdicts(self);
	await_end_of_count(self);
}

static int on_login_outcome(struct sdl_process *self, const struct sdl_signal *sig)
{
	const CtiLoginOutcomeNotify *notify = sig->msg;

	login_over(self, sig->from,
		   notify->result == CTIERR_SUCCESS		     ? THROTTLE_RIGHT
		   : notify->result == CTIERR_DIRECTORY_LOGIN_FAILED ? THROTTLE_WRONG
								     : THROTTLE_UNKNOWN);
	return READY;
}

static int on_failed_login_timer(struct sdl_process *self, const struct sdl_signal *sig)
{
	(void)sig;
	await_end_of_count(self);
	tell_verdicts(self);
	return READY;
}

/* ---- the node's limits --------------------------------------------------------------------- */

static void count_devices(struct sdl_process *self, struct sdl_pid handler, const char *user,
			  int64_t delta)
{
	struct cti_manager *m = sdl_data(self);
	int64_t limit = param_value(sdl_params(self), PARAM_MAX_DEVICES_PER_NODE);
	bool over = m->devices_open > limit;

	m->devices_open += delta;
	sdl_count(self, COUNTER_DEVICES_OPEN, delta);
	if ((over && (delta < 0 || !sdl_mutant(self, MUTANT_ALARM_EVERY_DEVICE))) ||
	    m->devices_open <= limit)
		return;
	ctim_alarm(self, ALARM_MaxDevicesPerNodeExceeded,
		   { "CTIconnectionId", ctim_decimal(ctim_provider_id(handler)).text },
		   { "LoginUserId", user }, { "DevicesOpen", ctim_decimal(m->devices_open).text },
		   { "Limit", ctim_decimal(limit).text });
}

static int on_devices_open(struct sdl_process *self, const struct sdl_signal *sig)
{
	const CtiDevicesOpenNotify *notify = sig->msg;

	count_devices(self, sig->from, notify->login_id, notify->delta);
	return READY;
}

static int on_handler_ended(struct sdl_process *self, const struct sdl_signal *sig)
{
	struct cti_manager *m = sdl_data(self);
	const CtiHandlerEndedNotify *notify = sig->msg;
	struct connection *c = roster_find(&by_pid, &m->handlers, &sig->from, sizeof(sig->from));

	if (notify->has_suspect_ip)
		suspect(self, notify->suspect_ip);
	/* Who does not wait for the outcome has guessed all the same. */
	login_over(self, sig->from, THROTTLE_WRONG);
	count_connection(self, notify->rejected ? 0 : -1);
	if (c) {
		free(c->certificate);
		roster_remove(&by_pid, &m->handlers, c);
	}
	count_devices(self, sig->from, "", -(int64_t)notify->devices);
	return sdl_state(self);
}

/* ---- devices ------------------------------------------------------------------------------- */

static int on_device_open(struct sdl_process *self, const struct sdl_signal *sig)
{
	struct cti_manager *m = sdl_data(self);
	const CtiHandlerDeviceOpen *open = sig->msg;
	const char *name = open->name ? open->name : open->open->device;
	struct device *d = device_of(m, name);

	/* An open that an ending CTIDeviceLineMgr has returned can arrive after its handler's release. */
	if (!roster_find(&by_pid, &m->handlers, &sig->from, sizeof(sig->from)))
		return READY;
	if (!d) {
		d = device_new(name);
		d->pid = sdl_create(self, &ctim_cti_device_line_mgr);
		roster_add(&by_name, &m->devices, &d);
	}
	sdl_relay(self, d->pid, sig);
	return READY;
}

static int on_device_release(struct sdl_process *self, const struct sdl_signal *sig)
{
	const CtiHandlerDeviceRelease *release = sig->msg;
	struct device *d = device_of(sdl_data(self), release->device);

	if (d)
		sdl_relay(self, d->pid, sig);
	return READY;
}

/* It takes the path of a release, so that its response follows the close of the device. */
static int on_owner_check(struct sdl_process *self, const struct sdl_signal *sig)
{
	const CtiOwnerCheck *check = sig->msg;
	struct device *d = device_of(sdl_data(self), check->device);

	if (d)
		sdl_relay(self, d->pid, sig);
	else
		sdl_send(self, sig->from, SIG_CtiOwnerCheckRes, check);
	return sdl_state(self);
}

static int on_device_idle(struct sdl_process *self, const struct sdl_signal *sig)
{
	struct cti_manager *m = sdl_data(self);
	const CtiDeviceIdleNotify *notify = sig->msg;
	struct device *d = device_of(m, notify->device);

	if (d && sdl_pid_equal(d->pid, sig->from))
		forget(m, d);
	sdl_send(self, sig->from, SIG_CtiDeviceIdleAck, NULL);
	return READY;
}

/* USR-04: who logs in and what he may. */
static bool is_about_users(const char *table)
{
	static const char *const tables[] = { "enduser",
					      "applicationuser",
					      "enduserdevicemap",
					      "applicationuserdevicemap",
					      "enduserdirgroupmap",
					      "applicationuserdirgroupmap" };

	for (size_t i = 0; i < sizeof(tables) / sizeof(tables[0]); i++)
		if (!strcmp(tables[i], table))
			return true;
	return false;
}

/* The tables that device descriptions are read from. */
static bool is_about_devices(const char *table)
{
	return !strcmp(table, "device") || !strcmp(table, "devicenumplanmap") ||
	       !strcmp(table, "numplan") || !strcmp(table, "routepartition") ||
	       !strcmp(table, "pickupgrouplinemap");
}

static int tell_handlers(struct sdl_process *self, const CtiUserConfigChanged *changed)
{
	struct cti_manager *m = sdl_data(self);
	const struct connection *c;

	for (uint32_t at = 0; (c = roster_next(&by_pid, &m->handlers, &at));)
		sdl_send(self, c->handler, SIG_CtiUserConfigChanged, changed);
	return READY;
}

static void tell_devices(struct sdl_process *self, uint16_t signal)
{
	struct cti_manager *m = sdl_data(self);
	struct device **row;

	for (uint32_t at = 0; (row = roster_next(&by_name, &m->devices, &at));)
		sdl_send(self, (*row)->pid, signal, NULL);
}

/* USR-07: what changed takes effect when a device is opened at a CallManager next. Rows name the
 * device only sometimes; asking for one configuration too many harms nobody. */
static int on_db_change(struct sdl_process *self, const struct sdl_signal *sig)
{
	struct cti_manager *m = sdl_data(self);
	const DbChangeNotify *change = sig->msg;
	struct device *named = change->name ? device_of(m, change->name) : NULL;
	CtiUserConfigChanged changed = CTI_USER_CONFIG_CHANGED__INIT;

	if (change->caught_up)
		tell_devices(self, SIG_DbCaughtUpInd);
	if (!strcmp(change->table, "extensionmobilitydynamic")) {
		changed.login = change->name;
		if (named)
			sdl_send(self, named->pid, SIG_CtiUserConfigChanged, &changed);
		return tell_handlers(self, &changed);
	}
	if (is_about_users(change->table)) {
		changed.user = change->name;
		return tell_handlers(self, &changed);
	}
	changed.has_devices = changed.devices = is_about_devices(change->table);
	if (changed.devices)
		tell_handlers(self, &changed);
	if (named)
		sdl_send(self, named->pid, SIG_CtiDeviceConfigChanged, NULL);
	else
		tell_devices(self, SIG_CtiDeviceConfigChanged);
	return READY;
}

/* ---- CallManagers --------------------------------------------------------------------------- */

static bool link_of(struct sdl_process *self, uint32_t node, struct sdl_pid *link)
{
	struct cti_manager *m = sdl_data(self);

	if (node == 0 || node > SDL_NODES_MAX)
		return false;
	if (sdl_pid_none(m->cm_link[node])) {
		CmWatchReq name = CM_WATCH_REQ__INIT;

		m->cm_link[node] = sdl_create(self, &ctim_cm_link);
		name.node = node;
		sdl_send(self, m->cm_link[node], SIG_CmWatchReq, &name);
	}
	*link = m->cm_link[node];
	return true;
}

static int on_link_status(struct sdl_process *self, const struct sdl_signal *sig)
{
	const SdlLinkStatus *status = sig->msg;
	struct sdl_pid link;

	if (link_of(self, status->node, &link))
		sdl_forward(self, link, sig);
	return sdl_state(self);
}

static int on_ccm_in_service(struct sdl_process *self, const struct sdl_signal *sig)
{
	struct sdl_pid link;

	if (link_of(self, sig->from.node, &link))
		sdl_forward(self, link, sig);
	return sdl_state(self);
}

static int on_cm_watch(struct sdl_process *self, const struct sdl_signal *sig)
{
	const CmWatchReq *req = sig->msg;
	struct sdl_pid link;

	if (link_of(self, req->node, &link))
		sdl_relay(self, link, sig);
	return READY;
}

static void stop(struct sdl_process *self)
{
	struct cti_manager *m = sdl_data(self);
	struct device **row;
	struct connection *c;

	for (uint32_t at = 0; (row = roster_next(&by_name, &m->devices, &at));)
		forget(m, *row);
	for (uint32_t at = 0; (c = roster_next(&by_pid, &m->handlers, &at));)
		free(c->certificate);
	roster_free(&m->handlers);
	throttle_free(&m->logins);
}

const struct sdl_type ctim_cti_manager = {
	.name = "CtiManager",
	.number = CTIM_CTI_MANAGER,
	.at_start = true,
	.size = sizeof(struct cti_manager),
	.states = states,
	.states_n = sizeof(states) / sizeof(states[0]),
	.rows = rows,
	.rows_n = sizeof(rows) / sizeof(rows[0]),
	.start = start,
	.stop = stop,
};
