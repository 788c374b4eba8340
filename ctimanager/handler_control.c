/* What a provider may open, as it changes while it is open (USR-04, GRP-04, SUP-02): the user's list of
 * Controlled Devices, his groups, and what a super provider has acquired.
 *
 * CtiManager says that something about the user has changed; what, the database is asked: his groups,
 * then his list, page by page. Changes that come meanwhile are looked for in one more round. The
 * application is told what differs from what it knew, and loses what it has open and may open no
 * more. */
#include "ctimanager/process.h"

#include <stdio.h>
#include <string.h>

#include "common/base/cti_error.h"
#include "common/msg/device_list.h"
#include "ctimanager/alarm.h"
#include "ctimanager/device.h"
#include "ctimanager/handler.h"

/* Names of one answer of the database; questions of an application have cookies below that bit. */
#define PAGE	  1024
#define OWN_ROUND (UINT64_C(1) << 32)
/* The cookie of a question about an open device. The other bits are its handle. */
#define RECHECK (UINT64_C(1) << 63)
#define LOGIN	(UINT64_C(1) << 34)

static void ask_list(struct sdl_process *self, const char *after)
{
	struct cti_handler *h = sdl_data(self);
	CtiDbDeviceListReq req = CTI_DB_DEVICE_LIST_REQ__INIT;

	req.cookie = OWN_ROUND | h->control.round;
	req.user = h->user;
	req.after = (char *)(uintptr_t)after;
	req.has_page = true;
	req.page = PAGE;
	/* At login, descriptions serve only to detect later changes. */
	req.has_describe = req.describe = h->extended || h->control.complete;
	sdl_send(self, sdl_local(self, CTIM_DB_ACCESS), SIG_CtiDbDeviceListReq, &req);
}

static void ask_device(struct sdl_process *self, char *device, uint64_t cookie)
{
	struct cti_handler *h = sdl_data(self);
	CtiDbDeviceReq req = CTI_DB_DEVICE_REQ__INIT;

	req.cookie = cookie;
	req.user = h->user;
	req.device = device;
	req.has_describe = req.describe = true;
	sdl_send(self, sdl_local(self, CTIM_DB_ACCESS), SIG_CtiDbDeviceReq, &req);
}

void ctim_handler_control_begin(struct sdl_process *self)
{
	struct cti_handler *h = sdl_data(self);

	h->control.busy = true;
	h->control.round++;
	ask_list(self, NULL);
}

void ctim_handler_control_free(struct handler_control *c)
{
	name_list_free(&c->known);
	name_list_free(&c->next);
	name_list_free(&c->acquired);
}

static void look(struct sdl_process *self)
{
	struct cti_handler *h = sdl_data(self);
	CtiUserSettingsReq req = CTI_USER_SETTINGS_REQ__INIT;

	h->control.busy = true;
	h->control.again = false;
	h->control.round++;
	req.async_response = h->control.round;
	req.user = h->user;
	sdl_send(self, sdl_local(self, CTIM_DB_ACCESS), SIG_CtiUserSettingsReq, &req);
}

static void look_again(struct sdl_process *self)
{
	struct cti_handler *h = sdl_data(self);

	if (h->control.busy)
		h->control.again = true;
	else
		look(self);
}

void ctim_handler_check_login(struct sdl_process *self, char *device)
{
	ask_device(self, device, LOGIN);
}

int ctim_handler_on_user_changed(struct sdl_process *self, const struct sdl_signal *sig)
{
	struct cti_handler *h = sdl_data(self);
	const CtiUserConfigChanged *change = sig->msg;

	if ((change->user && strcmp(change->user, h->user) != 0) ||
	    sdl_mutant(self, MUTANT_CONTROL_FOR_EVER))
		return READY;
	if (change->login)
		ctim_handler_check_login(self, change->login);
	else
		look_again(self);
	return READY;
}

/* The database does not answer now: what is known stays. */
static int look_later(struct sdl_process *self)
{
	struct cti_handler *h = sdl_data(self);

	name_list_free(&h->control.next);
	sdl_timer_start_param(self, SIG_CtiUserRetryTimer, PARAM_DATABASE_POLL_INTERVAL);
	return READY;
}

int ctim_handler_on_user_retry(struct sdl_process *self, const struct sdl_signal *sig)
{
	(void)sig;
	look(self);
	return READY;
}

/* ---- groups --------------------------------------------------------------------------------- */

void ctim_handler_note_groups(struct sdl_process *self, const CtiUserSettingsRes *res)
{
	struct cti_handler *h = sdl_data(self);

	if (res->n_missing_group > h->control.missing_groups)
		for (size_t i = 0; i < res->n_missing_group; i++)
			ctim_alarm(self, ALARM_CtiUserGroupMissing,
				   { "CTIconnectionId", ctim_decimal(h->provider_id).text },
				   { "LoginUserId", h->user },
				   { "UserGroup", res->missing_group[i] });
	h->control.missing_groups = (uint8_t)res->n_missing_group;
}

int ctim_handler_on_user_settings(struct sdl_process *self, const struct sdl_signal *sig)
{
	struct cti_handler *h = sdl_data(self);
	const CtiUserSettingsRes *res = sig->msg;
	ProviderUserEvent event = PROVIDER_USER_EVENT__INIT;
	uint32_t before = h->capabilities;

	if (!h->control.busy || res->async_response != h->control.round)
		return READY;
	if (res->result == CTIERR_DIRECTORY_TEMPORARY_UNAVAILABLE)
		return look_later(self);
	if (res->result || !res->cti_enabled)
		return ctim_handler_shut(self, CTIERR_DIRECTORY_LOGIN_NOT_ALLOWED);
	ctim_handler_note_groups(self, res);
	h->capabilities = ctim_handler_capabilities(self, res);
	if (h->capabilities != before) {
		event.has_provider_id = true;
		event.provider_id = h->provider_id;
		event.capabilities = h->capabilities;
		sdl_send(self, h->app, SIG_ProviderUserChanged, &event);
		ctim_handler_monitor_parks(self, false);
	}
	h->control.demoted = h->control.demoted || (before & ~h->capabilities & CAPABILITY_SUPER);
	ask_list(self, NULL);
	return READY;
}

/* ---- devices -------------------------------------------------------------------------------- */

static void tell_from(struct sdl_process *self, const struct name_list *list, const char *device,
		      DeviceChange change)
{
	struct cti_handler *h = sdl_data(self);
	const struct handler_control *c = &h->control;
	ProviderDeviceEvent event = PROVIDER_DEVICE_EVENT__INIT;

	event.has_provider_id = true;
	event.provider_id = h->provider_id;
	event.device = (char *)(uintptr_t)device;
	event.change = change;
	if (change != DEVICE_CHANGE__REMOVED)
		event.info = msg_devices_get(
			name_list_has(&c->acquired, device) ? &c->acquired : list, device);
	sdl_send(self, h->app, SIG_ProviderDeviceConfigurationChanged, &event);
	device_info__free_unpacked(event.info, NULL);
}

static void tell(struct sdl_process *self, const char *device, DeviceChange change)
{
	struct cti_handler *h = sdl_data(self);

	tell_from(self, &h->control.next, device, change);
}

static bool is_super(const struct cti_handler *h)
{
	return (h->capabilities & CAPABILITY_SUPER) != 0;
}

/* The device's CTIDeviceLineMgr closes it; CtiManager passes it on behind an open that is under way. */
static void take_away(struct sdl_process *self, const struct ctim_provider_device *d,
		      uint32_t reason)
{
	CtiHandlerDeviceRelease release = CTI_HANDLER_DEVICE_RELEASE__INIT;

	release.device = (char *)(uintptr_t)d->name;
	release.has_device_handle = release.has_reason = true;
	release.device_handle = d->handle;
	release.reason = reason;
	sdl_send(self, sdl_local(self, CTIM_CTI_MANAGER), SIG_CtiHandlerDeviceRelease, &release);
}

/* ---- logins (EXM-20 to EXM-22) --------------------------------------------------------------- */

static bool same_login(const DeviceInfo *a, const DeviceInfo *b)
{
	return !strcmp(a->login_user ? a->login_user : "", b->login_user ? b->login_user : "");
}

static struct ctim_provider_device *opened(const struct cti_handler *h, const char *name)
{
	struct ctim_provider_device *d;
	uint32_t at = 0;

	while ((d = ctim_provider_next_device(&h->provider, &at)) && strcmp(d->name, name) != 0)
		;
	return d;
}

/* An open phone keeps its description until it restarts with the new login. */
static bool withholds(struct cti_handler *h, const struct name_list *list, const DeviceInfo *now)
{
	DeviceInfo *known = now && h->extended ? msg_devices_get(list, now->name) : NULL;
	struct ctim_provider_device *d =
		known && !same_login(known, now) ? opened(h, now->name) : NULL;

	device_info__free_unpacked(known, NULL);
	if (d)
		d->login_withheld = true;
	return d != NULL;
}

/* The rest of `now` depends on the user for whom it was read. Returns whether the login was another. */
static bool put_login(struct name_list *list, const DeviceInfo *now)
{
	DeviceInfo *known = msg_devices_get(list, now->name);
	bool differs = known && !same_login(known, now) && !(known->by_login && !now->login_user);

	if (differs) {
		DeviceInfo merged = *now;

		merged.has_restricted = merged.restricted = known->restricted;
		merged.has_by_login = merged.by_login = known->by_login;
		msg_devices_put(list, now->name, &merged);
	}
	device_info__free_unpacked(known, NULL);
	return differs;
}

static int on_restarted(struct sdl_process *self, const DeviceInfo *now)
{
	struct cti_handler *h = sdl_data(self);
	struct handler_control *c = &h->control;
	bool changed = put_login(&c->known, now);

	put_login(&c->next, now);
	if (put_login(&c->acquired, now) || changed)
		tell_from(self, &c->known, now->name, DEVICE_CHANGE__CHANGED);
	return READY;
}

/* Saves reading the whole list at each login. */
static int on_login_read(struct sdl_process *self, const CtiDbDeviceRes *res)
{
	struct cti_handler *h = sdl_data(self);
	struct handler_control *c = &h->control;
	bool known = name_list_has(&c->known, res->name);

	if (c->busy || !res->info || name_list_has(&c->acquired, res->name)) {
		look_again(self);
	} else if (!res->controlled) {
		if (!name_list_remove(&c->known, res->name))
			return READY;
		tell(self, res->name, DEVICE_CHANGE__REMOVED);
		if (!is_super(h) && opened(h, res->name))
			take_away(self, opened(h, res->name), CTIERR_ACCESS_TO_DEVICE_DENIED);
	} else if (!withholds(h, &c->known, res->info) &&
		   msg_devices_put(&c->known, res->name, res->info) && (h->extended || !known)) {
		tell_from(self, &c->known, res->name,
			  known ? DEVICE_CHANGE__CHANGED : DEVICE_CHANGE__CREATED);
	}
	return READY;
}

/* ---- the list -------------------------------------------------------------------------------- */

static void tell_removed(struct sdl_process *self)
{
	struct cti_handler *h = sdl_data(self);
	const struct handler_control *c = &h->control;
	struct ctim_provider_device *d;

	for (size_t i = 0; i < c->known.n; i++)
		if (!name_list_has(&c->next, c->known.name[i]) &&
		    !name_list_has(&c->acquired, c->known.name[i]))
			tell(self, c->known.name[i], DEVICE_CHANGE__REMOVED);
	if (!c->demoted)
		return;
	for (size_t i = 0; i < c->acquired.n; i++)
		if (!name_list_has(&c->next, c->acquired.name[i]))
			tell(self, c->acquired.name[i], DEVICE_CHANGE__REMOVED);
	/* Opened without being acquired. */
	for (uint32_t at = 0; (d = ctim_provider_next_device(&h->provider, &at));)
		if (d->open && !name_list_has(&c->next, d->name) &&
		    !name_list_has(&c->known, d->name) && !name_list_has(&c->acquired, d->name))
			tell(self, d->name, DEVICE_CHANGE__REMOVED);
}

static void tell_created_and_changed(struct sdl_process *self)
{
	const struct cti_handler *h = sdl_data(self);
	const struct handler_control *c = &h->control;

	for (size_t i = 0; i < c->next.n; i++) {
		const char *name = c->next.name[i];

		if (name_list_has(&c->acquired, name))
			continue;
		if (!name_list_has(&c->known, name))
			tell(self, name, DEVICE_CHANGE__CREATED);
		else if (h->extended && msg_devices_differ(&c->known, &c->next, name))
			tell(self, name, DEVICE_CHANGE__CHANGED);
	}
}

/* Who could control all devices and can no longer logs in anew: what he may open no more is closed, and
 * then the provider, for him to come back with what is his own. The devices' processes hear of both from
 * here. */
static int log_in_anew(struct sdl_process *self)
{
	struct cti_handler *h = sdl_data(self);
	struct ctim_provider_device *d;

	for (uint32_t at = 0; (d = ctim_provider_next_device(&h->provider, &at));) {
		DeviceEvent closed = DEVICE_EVENT__INIT;

		if (!d->open || name_list_has(&h->control.next, d->name))
			continue;
		closed.device_handle = d->handle;
		closed.device = d->spelling ? d->spelling : d->name;
		closed.has_reason = true;
		closed.reason = CTIERR_ACCESS_TO_DEVICE_DENIED;
		sdl_send(self, h->app, SIG_DeviceClosed, &closed);
	}
	return ctim_handler_shut(self, CTIERR_INVALID_USER_SETTINGS);
}

/* The list is complete. One whose open the database has not answered yet is not our affair: that
 * answer is newer than the list. */
static int settle(struct sdl_process *self)
{
	struct cti_handler *h = sdl_data(self);
	struct handler_control *c = &h->control;
	struct ctim_provider_device *d;

	if (c->complete) {
		tell_removed(self);
		tell_created_and_changed(self);
	}
	if (c->demoted && !sdl_mutant(self, MUTANT_STAYS_LOGGED_IN))
		return log_in_anew(self);
	if (c->demoted)
		name_list_free(&c->acquired);
	if (!is_super(h))
		for (uint32_t at = 0; (d = ctim_provider_next_device(&h->provider, &at));)
			if (!name_list_has(&c->next, d->name))
				take_away(self, d, CTIERR_ACCESS_TO_DEVICE_DENIED);
	name_list_free(&c->known);
	c->known = c->next;
	c->next = (struct name_list){ 0 };
	c->complete = true;
	c->busy = c->demoted = false;
	for (size_t i = 0; h->extended && i < c->acquired.n; i++)
		ask_device(self, c->acquired.name[i], OWN_ROUND);
	if (c->missing_groups)
		for (uint32_t at = 0; (d = ctim_provider_next_device(&h->provider, &at));)
			ask_device(self, d->name, RECHECK | d->handle);
	if (c->again)
		look(self);
	return READY;
}

bool ctim_handler_control_asked(const CtiDbDeviceListRes *list)
{
	return (list->cookie & OWN_ROUND) != 0;
}

int ctim_handler_control_listed(struct sdl_process *self, const CtiDbDeviceListRes *list)
{
	struct cti_handler *h = sdl_data(self);
	struct handler_control *c = &h->control;

	if (!c->busy || list->cookie != (OWN_ROUND | c->round))
		return READY;
	if (list->result != DB_RESULT__DB_OK)
		return look_later(self);
	for (size_t i = 0; i < list->n_name; i++) {
		const DeviceInfo *info = i < list->n_info ? list->info[i] : NULL;

		if (withholds(h, &c->known, info))
			msg_devices_copy(&c->next, &c->known, list->name[i]);
		else
			msg_devices_put(&c->next, list->name[i], info);
	}
	if (!list->more || !list->n_name)
		return settle(self);
	ask_list(self, list->name[list->n_name - 1]);
	return READY;
}

/* ---- a super provider's own choice (SUP-02) -------------------------------------------------- */

int ctim_handler_on_acquire(struct sdl_process *self, const struct sdl_signal *sig)
{
	struct cti_handler *h = sdl_data(self);
	const ProviderDevice *req = sig->msg;

	ctim_handler_heard(self);
	if (ctim_provider_pending(&h->provider, req->seq))
		return ctim_handler_refuse(self, req->seq, CTIERR_ILLEGAL_MESSAGE_FORMAT);
	if (strlen(req->device) > NAME_LENGTH_MAX || !req->device[0])
		return ctim_handler_refuse(self, req->seq, CTIERR_INVALID_DEVICE_NAME);
	if (!is_super(h))
		return ctim_handler_refuse(self, req->seq, CTIERR_ACCESS_TO_DEVICE_DENIED);
	ctim_provider_add_pending(&h->provider, req->seq, REQUEST_OTHER, NULL, NULL);
	ask_device(self, req->device, req->seq);
	return READY;
}

static uint32_t may_acquire(const struct cti_handler *h, const CtiDbDeviceRes *res)
{
	DeviceOpen open = DEVICE_OPEN__INIT;
	CtiHandlerDeviceOpen asked = CTI_HANDLER_DEVICE_OPEN__INIT;
	DeviceConfig config;

	if (res->result == DB_RESULT__DB_NOT_FOUND)
		return CTIERR_INVALID_DEVICE_NAME;
	if (res->result != DB_RESULT__DB_OK || !res->device || !res->info)
		return CTIERR_DB_ERROR;
	asked.open = &open;
	asked.super_provider = is_super(h);
	asked.kind = h->kind;
	config = *res->device;
	config.n_line = res->info->n_line; /* only their number matters */
	return ctim_device_admits(&asked, &config, res->controlled, res->missing_group);
}

/* An acquired device was read again after a change in the database. */
static int refresh_acquired(struct sdl_process *self, const CtiDbDeviceRes *res)
{
	struct cti_handler *h = sdl_data(self);
	struct handler_control *c = &h->control;

	if (!name_list_has(&c->acquired, res->name))
		return READY;
	if (res->result == DB_RESULT__DB_NOT_FOUND ||
	    (res->info && strcmp(res->info->name, res->name) != 0)) {
		name_list_remove(&c->acquired, res->name);
		name_list_remove(&c->known, res->name);
		tell(self, res->name, DEVICE_CHANGE__REMOVED);
	} else if (res->info) {
		if (!withholds(h, &c->acquired, res->info) &&
		    msg_devices_put(&c->acquired, res->name, res->info))
			tell(self, res->name, DEVICE_CHANGE__CHANGED);
	} else if (!c->busy) {
		c->busy = true;
		return look_later(self);
	}
	return READY;
}

/* Closes an open phone if the user now lacks a group that it requires (GRP-10). */
static int recheck(struct sdl_process *self, const CtiDbDeviceRes *res)
{
	struct cti_handler *h = sdl_data(self);
	const struct ctim_provider_device *d =
		ctim_provider_device(&h->provider, res->cookie & ~RECHECK);

	if (d && res->missing_group)
		take_away(self, d, CTIERR_DEVICE_RESTRICTED);
	if (res->info || res->result == DB_RESULT__DB_NOT_FOUND || h->control.busy)
		return READY;
	h->control.busy = true;
	return look_later(self);
}

int ctim_handler_on_db_device(struct sdl_process *self, const struct sdl_signal *sig)
{
	struct cti_handler *h = sdl_data(self);
	const CtiDbDeviceRes *res = sig->msg;
	struct ctim_provider_pending *r =
		ctim_provider_pending(&h->provider, (uint32_t)res->cookie);
	Response answer = RESPONSE__INIT;
	DeviceInfo *info = res->info;
	uint32_t error = may_acquire(h, res);

	if (res->cookie & RECHECK)
		return recheck(self, res);
	if (res->cookie == COOKIE_RESTARTED)
		return on_restarted(self, info);
	if (res->cookie == LOGIN)
		return on_login_read(self, res);
	if (res->cookie & OWN_ROUND)
		return refresh_acquired(self, res);
	if (!r)
		return READY;
	answer.seq = r->seq;
	ctim_provider_remove_pending(&h->provider, r);
	if (error) {
		const char *why = ctim_device_refusal(error, res);

		answer.result = error;
		answer.text = (char *)(uintptr_t)(why ? why : cti_error_text(error));
		sdl_send(self, h->app, SIG_Response, &answer);
		return sdl_state(self);
	}
	answer.info = &info;
	answer.n_info = 1;
	sdl_send(self, h->app, SIG_Response, &answer);
	if (name_list_has(&h->control.known, info->name) ||
	    name_list_has(&h->control.acquired, info->name))
		return READY;
	msg_devices_put(&h->control.acquired, info->name, info);
	tell(self, info->name, DEVICE_CHANGE__CREATED);
	return READY;
}

int ctim_handler_on_deacquire(struct sdl_process *self, const struct sdl_signal *sig)
{
	struct cti_handler *h = sdl_data(self);
	const ProviderDevice *req = sig->msg;
	struct ctim_provider_device *d;
	char name[NAME_LENGTH_MAX + 2];

	ctim_handler_heard(self);
	if (ctim_provider_pending(&h->provider, req->seq))
		return ctim_handler_refuse(self, req->seq, CTIERR_ILLEGAL_MESSAGE_FORMAT);
	snprintf(name, sizeof(name), "%s", req->device);
	name_list_respell(&h->control.acquired, name);
	if (!name_list_remove(&h->control.acquired, name)) {
		Response res = RESPONSE__INIT;

		res.seq = req->seq;
		res.result = CTIERR_INVALID_DEVICE_NAME;
		res.text = "the provider has acquired no device of this name";
		sdl_send(self, h->app, SIG_Response, &res);
		return READY;
	}
	ctim_handler_respond(self, req->seq, CTIERR_SUCCESS);
	if (name_list_has(&h->control.known, name))
		return READY; /* associated meanwhile */
	tell(self, name, DEVICE_CHANGE__REMOVED);
	for (uint32_t at = 0; (d = ctim_provider_next_device(&h->provider, &at));)
		if (!strcmp(d->name, name))
			take_away(self, d, CTIERR_ACCESS_TO_DEVICE_DENIED);
	return READY;
}
