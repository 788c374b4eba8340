/* CTIRegistrar: where CTIManagers open devices. Makes a CTIStationD for a port or route point,
 * sends a late asker to where the device is registered, and remembers who wants to hear of a phone.
 */
#include "callmanager/cti/owner_check.h"
#include "callmanager/route/admission.h"
#include "callmanager/route/registry.h"
#include "callmanager/route/trunk_plan.h"

#include <stddef.h>
#include <string.h>

#include "common/base/checked.h"
#include "common/base/roster.h"
#include "common/msg/device_list.h"

enum { READY = 0 };

static const struct sdl_state states[] = {
	[READY] = { "ready", 0, PARAM_NONE, "" },
};

static sdl_handler on_elsewhere, on_device, on_open, on_close, on_rehome, on_data, on_up, on_gone,
	on_reset, on_link_down, on_owner_check, on_database_retry;

static const struct sdl_row rows[] = {
	{ READY, SIG_CtiDeviceOpenDeviceReq, on_open, 0 },
	{ READY, SIG_CtiDeviceCloseDeviceReq, on_close, 0 },
	{ READY, SIG_CtiDeviceRehomeReq, on_rehome, 0 },
	{ READY, SIG_CtiOwnerCheckReq, on_owner_check, 0 },
	{ READY, SIG_CtiOwnerCheckRes, on_owner_check, 0 },
	{ READY, SIG_DaElsewhereInd, on_elsewhere, 0 },
	{ READY, SIG_DbDeviceRes, on_device, 0 },
	{ READY, SIG_DbRetryTimer, on_database_retry, 0 },
	{ READY, SIG_DbCaughtUpInd, on_database_retry, 0 },
	{ READY, SIG_CtiDeviceDataPassThroughNotify, on_data, 0 },
	{ READY, SIG_DeviceReset, on_reset, 0 },
	{ READY, SIG_CcDeviceUpInd, on_up, 0 },
	{ READY, SIG_CcDeviceGoneInd, on_gone, 0 },
	{ READY, SIG_SdlLinkOutOfService, on_link_down, 0 },
	{ READY, SIG_SdlLinkInService, sdl_ignore, 0 },
};

#define SECOND_LOOK (UINT64_C(1) << 32) /* added to the node in the cookie of a lookup */

struct interest {
	struct sdl_pid who; /* a CTIDeviceLineMgr */
	uint8_t group_n;
	uint8_t group[3]; /* the phone's, as it knows it */
};

struct device {
	struct sdl_pid pid;	     /* StationD, CTIStationD; none: a phone that is not here */
	struct interest *interested; /* phones */
	uint32_t interested_n;
	uint32_t ip, lines_hash; /* phones */
	bool phone;
	uint64_t unread; /* who asked for it, while its place must be looked up again */
	char name[];
};

static struct roster_key name_of(const void *row)
{
	const struct device *const *device = row;

	return (struct roster_key){ (*device)->name, strlen((*device)->name) };
}

static const struct roster_kind by_name = { sizeof(struct device *), name_of };

struct registrar {
	struct roster devices; /* by name */
	struct cm_owner_checks checks;
};

static int start(struct sdl_process *self)
{
	sdl_watch(self, 0, SDL_APP_CTIMANAGER);
	return READY;
}

static void device_free(struct registrar *r, struct device *d)
{
	roster_remove(&by_name, &r->devices,
		      roster_find(&by_name, &r->devices, d->name, strlen(d->name)));
	free(d->interested);
	free(d);
}

static void stop(struct sdl_process *self)
{
	struct registrar *r = sdl_data(self);
	struct device **row;

	for (uint32_t at = 0; (row = roster_next(&by_name, &r->devices, &at));)
		device_free(r, *row);
	cm_owner_checks_free(&r->checks);
}

static struct device *device_find(struct registrar *r, const char *name)
{
	struct device **row = roster_find(&by_name, &r->devices, name, strlen(name));

	return row ? *row : NULL;
}

static struct device *device_get(struct registrar *r, const char *name)
{
	struct device *d = device_find(r, name);
	size_t size = strlen(name) + 1;

	if (d)
		return d;
	d = checked_calloc(1, offsetof(struct device, name) + size);
	memcpy(d->name, name, size);
	roster_add(&by_name, &r->devices, &d);
	return d;
}

/* ---- open ----------------------------------------------------------------------------------- */

static void answer(struct sdl_process *self, const struct sdl_signal *sig, uint32_t result,
		   const struct device *d, uint8_t other)
{
	const CtiDeviceOpenDeviceReq *req = sig->msg;
	CtiDeviceOpenDeviceRes res = CTI_DEVICE_OPEN_DEVICE_RES__INIT;

	res.async_response = req->async_response;
	res.result = result;
	res.device = req->device->name;
	res.has_registered = true;
	res.registered = d && !sdl_pid_none(d->pid);
	if (res.registered) {
		res.has_device_pid = res.has_ip = true;
		res.ip = d->ip;
		res.has_lines_hash = req->mobility;
		res.lines_hash = d->lines_hash;
		res.device_pid = sdl_pid_pack(d->pid);
	}
	res.has_other_node = other != 0;
	res.other_node = other;
	sdl_send(self, sig->from, SIG_CtiDeviceOpenDeviceRes, &res);
}

/* What is wrong with the request whatever the device's state is; 0 = nothing. */
static uint32_t refusal(struct sdl_process *self, const CtiDeviceOpenDeviceReq *req)
{
	const DeviceConfig *device = req->device;
	bool phone = cm_is_phone(device->kind);
	bool media = req->has_registration && req->registration != MEDIA_REGISTRATION__NO_MEDIA;

	if (cm_context(self)->initialization_state != CM_INITIALIZED)
		return CTIERR_NOT_INITIALIZED;
	if (req->has_registration && req->registration != MEDIA_REGISTRATION__NO_MEDIA &&
	    req->registration != MEDIA_REGISTRATION__STATIC &&
	    req->registration != MEDIA_REGISTRATION__DYNAMIC)
		return CTIERR_INVALID_PARAMETER;
	if (device->kind == DEVICE_KIND__DEVICE_UNKNOWN)
		return CTIERR_ILLEGAL_DEVICE_TYPE;
	if (device->has_cti_allowed && !device->cti_allowed)
		return CTIERR_DEVICE_RESTRICTED;
	if (phone)
		return media ? CTIERR_CANNOT_TERMINATE_MEDIA_ON_PHONE : CTIERR_SUCCESS;
	if (!cm_admission_member(self, device))
		return CTIERR_CANNOT_OPEN_DEVICE;
	if (!media || req->registration == MEDIA_REGISTRATION__DYNAMIC)
		return CTIERR_SUCCESS;
	if (device->kind == DEVICE_KIND__DEVICE_ROUTE_POINT) /* MED-06 */
		return CTIERR_DEVICE_REGISTRATION_FAILED_NOT_SUPPORTED_MEDIATYPE;
	if (!req->ip || !req->port || req->port > UINT16_MAX)
		return CTIERR_INVALID_PARAMETER;
	return CTIERR_SUCCESS;
}

static struct interest *interest_of(struct device *d, struct sdl_pid who)
{
	for (uint32_t i = 0; i < d->interested_n; i++)
		if (sdl_pid_equal(d->interested[i].who, who))
			return &d->interested[i];
	d->interested =
		checked_realloc(d->interested, (d->interested_n + 1) * sizeof *d->interested);
	d->interested[d->interested_n].who = who;
	return &d->interested[d->interested_n++];
}

static void remember(struct device *d, struct sdl_pid who, const DeviceConfig *device)
{
	struct interest *in = interest_of(d, who);

	in->group_n = 0;
	for (size_t i = 0; i < device->n_group && in->group_n < sizeof in->group; i++)
		in->group[in->group_n++] = (uint8_t)device->group[i];
}

/* Registered at another node, as far as this one sees and the asker can reach: 0 = nowhere. */
static uint8_t elsewhere(struct sdl_process *self, const CtiDeviceOpenDeviceReq *req)
{
	const struct cm_registration *at = cm_registry_device(
		cm_context(self)->registry, req->device->name, sdl_self(self).node);

	return at && at->node != req->lost_node ? at->node : 0;
}

/* It is registered where it belonged before its group was changed, and who opens it now does not
 * look there: it is to register anew, as soon as no call is on it (USR-07). */
static void end_outside(struct sdl_process *self, char *device, uint8_t at)
{
	CtiDeviceRehomeReq req = CTI_DEVICE_REHOME_REQ__INIT;

	req.device = device;
	req.target_node = sdl_self(self).node;
	sdl_send(self, cm_singleton(at, CM_CTI_REGISTRAR), SIG_CtiDeviceRehomeReq, &req);
}

static void look_outside(struct sdl_process *self, const DeviceConfig *device)
{
	const struct cm_registration *at =
		cm_registry_device(cm_context(self)->registry, device->name, sdl_self(self).node);

	for (size_t i = 0; at && i < device->n_group; i++)
		if (device->group[i] == at->node)
			return;
	if (at)
		end_outside(self, device->name, at->node);
}

static bool looks_at(const struct interest *in, uint32_t node)
{
	for (uint8_t i = 0; i < in->group_n; i++)
		if (in->group[i] == node)
			return true;
	return false;
}

static int on_elsewhere(struct sdl_process *self, const struct sdl_signal *sig)
{
	struct registrar *r = sdl_data(self);
	const DaElsewhere *ind = sig->msg;
	const struct device *d = device_find(r, ind->device);

	if (!d || !d->phone || !sdl_pid_none(d->pid))
		return READY;
	for (uint32_t i = 0; i < d->interested_n; i++)
		if (!looks_at(&d->interested[i], ind->node)) {
			end_outside(self, ind->device, (uint8_t)ind->node);
			break;
		}
	return READY;
}

static int on_open(struct sdl_process *self, const struct sdl_signal *sig)
{
	struct registrar *r = sdl_data(self);
	const CtiDeviceOpenDeviceReq *req = sig->msg;
	struct device *d = device_find(r, req->device->name);
	uint32_t why = refusal(self, req);
	CcCtiInit init = CC_CTI_INIT__INIT;

	if (why) {
		answer(self, sig, why, NULL, 0);
		return READY;
	}
	if (cm_is_phone(req->device->kind)) {
		d = device_get(r, req->device->name);
		d->phone = true;
		remember(d, sig->from, req->device);
		answer(self, sig, CTIERR_SUCCESS, d, 0);
		if (sdl_pid_none(d->pid))
			look_outside(self, req->device);
		return READY;
	}
	if (!d && elsewhere(self, req) && !sdl_mutant(self, MUTANT_LATE_ASKER_REGISTERS)) {
		look_outside(self, req->device);
		answer(self, sig, CTIERR_DEVICE_ALREADY_REGISTERED, NULL, elsewhere(self, req));
		return READY;
	}
	if (!d && !cm_admission_room(self)) {
		cm_admission_alarm(self);
		answer(self, sig, CTIERR_RESOURCE_NOT_AVAILABLE, NULL, 0);
		return READY;
	}
	if (!d) {
		d = device_get(r, req->device->name);
		cm_admission_enter(self);
		d->pid = sdl_create(self, &cm_cti_station_d);
		init.device = req->device;
		init.generation = d->pid.inst;
		if (!req->n_line) /* a request with lines also initializes the station */
			sdl_send(self, d->pid, SIG_CcCtiInit, &init);
	}
	sdl_relay(self, d->pid, sig);
	return READY;
}

static int on_owner_check(struct sdl_process *self, const struct sdl_signal *sig)
{
	struct registrar *r = sdl_data(self);

	cm_owner_check(self, &r->checks, sig);
	return READY;
}

/* ---- close, rehome -------------------------------------------------------------------------- */

static void forget(struct device *d, struct sdl_pid who)
{
	for (uint32_t i = d->interested_n; i-- > 0;)
		if (sdl_pid_equal(d->interested[i].who, who))
			d->interested[i] = d->interested[--d->interested_n];
}

static int on_close(struct sdl_process *self, const struct sdl_signal *sig)
{
	struct registrar *r = sdl_data(self);
	const CtiDeviceCloseDeviceReq *req = sig->msg;
	struct device *d = device_find(r, req->device);
	CtiLineCallRes res = CTI_LINE_CALL_RES__INIT;

	if (d && !sdl_pid_none(d->pid))
		sdl_relay(self, d->pid, sig);
	if (d && !d->phone)
		return READY; /* the device answers */
	res.async_response = req->async_response;
	res.result = d ? CTIERR_SUCCESS : CTIERR_DEVICE_NOT_OPEN;
	sdl_send(self, sig->from, SIG_CtiDeviceCloseDeviceRes, &res);
	if (!d || req->owner)
		return READY;
	forget(d, sig->from);
	if (!d->interested_n && sdl_pid_none(d->pid))
		device_free(r, d);
	return READY;
}

static void look_up(struct sdl_process *self, const char *device, uint64_t asker)
{
	DbDeviceReq ask = DB_DEVICE_REQ__INIT;

	ask.name = (char *)(uintptr_t)device;
	ask.has_cookie = true;
	ask.cookie = asker;
	sdl_send(self, sdl_local(self, CM_DB), SIG_DbDeviceReq, &ask);
}

/* Another CallManager may know less than we do: the database has the last word. */
static int on_rehome(struct sdl_process *self, const struct sdl_signal *sig)
{
	struct registrar *r = sdl_data(self);
	const CtiDeviceRehomeReq *req = sig->msg;
	const struct device *d = device_find(r, req->device);

	if (!d || sdl_pid_none(d->pid))
		return READY;
	if (sig->from.app == SDL_APP_CALLMANAGER)
		look_up(self, req->device, req->target_node);
	else if (!d->phone)
		sdl_relay(self, d->pid, sig);
	return READY;
}

static int on_database_retry(struct sdl_process *self, const struct sdl_signal *sig)
{
	struct registrar *r = sdl_data(self);
	struct device **row;

	(void)sig;
	for (uint32_t at = 0; (row = roster_next(&by_name, &r->devices, &at));) {
		if ((*row)->unread)
			look_up(self, (*row)->name, (*row)->unread);
		(*row)->unread = 0;
	}
	return READY;
}

/* Does it still belong here? If not, it goes; a phone by itself, when it is told. */
static int on_device(struct sdl_process *self, const struct sdl_signal *sig)
{
	struct registrar *r = sdl_data(self);
	const DbDeviceRes *res = sig->msg;
	struct device *d = device_find(r, res->name);
	CtiDeviceRehomeReq rehome = CTI_DEVICE_REHOME_REQ__INIT;
	DaDuplicate elsewhere = DA_DUPLICATE__INIT;

	if (!d || sdl_pid_none(d->pid))
		return READY;
	if (res->result == DB_RESULT__DB_BUSY || res->result == DB_RESULT__DB_ERROR) {
		d->unread = res->cookie;
		sdl_timer_start_param(self, SIG_DbRetryTimer, PARAM_DATABASE_POLL_INTERVAL);
	}
	if (!res->device)
		return READY;
	if (cm_admission_member(self, res->device)) {
		/* This node may be stale. If so, it looks again when it has caught up. */
		if (!(res->cookie & SECOND_LOOK))
			d->unread = res->cookie | SECOND_LOOK;
		return READY;
	}
	if (d->phone) {
		elsewhere.node = (uint32_t)res->cookie;
		sdl_send(self, d->pid, SIG_DaDuplicateInd, &elsewhere);
	} else {
		rehome.device = res->name;
		rehome.target_node = (uint32_t)res->cookie;
		sdl_send(self, d->pid, SIG_CtiDeviceRehomeReq, &rehome);
	}
	return READY;
}

/* ---- devices come and go -------------------------------------------------------------------- */

static void tell_gone(struct sdl_process *self, const struct device *d, OutOfServiceCause cause)
{
	CtiDeviceUnregisterNotify n = CTI_DEVICE_UNREGISTER_NOTIFY__INIT;

	n.device = (char *)d->name;
	n.cause = cause;
	for (uint32_t i = 0; i < d->interested_n; i++)
		sdl_send(self, d->interested[i].who, SIG_CtiDeviceUnregisterNotify, &n);
}

/* A phone. */
static int on_up(struct sdl_process *self, const struct sdl_signal *sig)
{
	struct registrar *r = sdl_data(self);
	const CcDevice *up = sig->msg;
	struct device *d = device_get(r, up->device);
	CtiDeviceRegisterNotifyWithLineInfo n = CTI_DEVICE_REGISTER_NOTIFY_WITH_LINE_INFO__INIT;

	d->phone = true;
	if (!sdl_pid_none(d->pid))
		tell_gone(self, d, OUT_OF_SERVICE_CAUSE__DEVICE_UNREGISTERED);
	d->pid = sig->from;
	n.device = up->device;
	n.device_pid = up->device_pid;
	n.has_ip = true;
	n.ip = d->ip = up->ip;
	n.line = up->line;
	n.n_line = up->n_line;
	d->lines_hash = msg_lines_hash(up->line, up->n_line);
	for (uint32_t i = 0; i < d->interested_n; i++)
		sdl_send(self, d->interested[i].who, SIG_CtiDeviceRegisterNotifyWithLineInfo, &n);
	return READY;
}

static void reset_listed(struct sdl_process *self, const DeviceReset *reset)
{
	DeviceReset ind = DEVICE_RESET__INIT;

	ind.has_restart = true;
	ind.restart = reset->restart;
	for (size_t i = 0; i < reset->n_devices; i++) {
		const struct device *d = device_find(sdl_data(self), reset->devices[i]);

		ind.device = reset->devices[i];
		if (d && !sdl_pid_none(d->pid))
			sdl_send(self, d->pid, SIG_CcResetInd, &ind);
	}
	for (size_t i = 0; i < reset->n_trunks; i++) {
		const struct cm_trunk *trunk =
			cm_trunk_plan_find(cm_context(self)->trunk_plan, reset->trunks[i]);

		ind.device = reset->trunks[i];
		if (trunk && cm_trunk_started(trunk))
			sdl_send(self, trunk->sipd, SIG_CcResetInd, &ind);
	}
}

/* Of devices that are here; who is elsewhere is reset there. */
static int on_reset(struct sdl_process *self, const struct sdl_signal *sig)
{
	struct registrar *r = sdl_data(self);
	const DeviceReset *reset = sig->msg;
	const struct device *named = reset->device ? device_find(r, reset->device) : NULL;
	struct device **row;

	if (reset->n_devices || reset->n_trunks) {
		reset_listed(self, reset);
		return READY;
	}
	if (named && !sdl_pid_none(named->pid))
		sdl_send(self, named->pid, SIG_CcResetInd, reset);
	for (uint32_t at = 0; !reset->device && (row = roster_next(&by_name, &r->devices, &at));)
		if (!sdl_pid_none((*row)->pid))
			sdl_send(self, (*row)->pid, SIG_CcResetInd, reset);
	return READY;
}

/* A phone has something to say to who has it open. */
static int on_data(struct sdl_process *self, const struct sdl_signal *sig)
{
	struct registrar *r = sdl_data(self);
	const CtiDeviceDataPassThroughNotify *n = sig->msg;
	const struct device *d = device_find(r, n->device);

	for (uint32_t i = 0; d && i < d->interested_n; i++)
		sdl_send(self, d->interested[i].who, SIG_CtiDeviceDataPassThroughNotify, n);
	return READY;
}

static int on_gone(struct sdl_process *self, const struct sdl_signal *sig)
{
	struct registrar *r = sdl_data(self);
	const CcDevice *gone = sig->msg;
	struct device *d = device_find(r, gone->device);

	if (!d || !sdl_pid_equal(d->pid, sig->from))
		return READY;
	if (!d->phone) {
		sdl_send(self, sig->from, SIG_CcDeviceGoneAck, NULL);
		device_free(r, d);
		return READY;
	}
	d->pid = (struct sdl_pid){ 0 };
	tell_gone(self, d, gone->cause);
	if (!d->interested_n)
		device_free(r, d);
	return READY;
}

static int on_link_down(struct sdl_process *self, const struct sdl_signal *sig)
{
	struct registrar *r = sdl_data(self);
	const SdlLinkStatus *status = sig->msg;
	struct device **row;

	cm_owner_checks_link_down(self, &r->checks, status->node);
	for (uint32_t at = 0; (row = roster_next(&by_name, &r->devices, &at));) {
		struct device *d = *row;

		for (uint32_t i = d->interested_n; i-- > 0;)
			if (d->interested[i].who.node == status->node)
				d->interested[i] = d->interested[--d->interested_n];
		if (d->phone && !d->interested_n && sdl_pid_none(d->pid))
			device_free(r, d);
	}
	return READY;
}

const struct sdl_type cm_cti_registrar = {
	.name = "CTIRegistrar",
	.number = CM_CTI_REGISTRAR,
	.at_start = true,
	.size = sizeof(struct registrar),
	.states = states,
	.states_n = sizeof states / sizeof states[0],
	.rows = rows,
	.rows_n = sizeof rows / sizeof rows[0],
	.start = start,
	.stop = stop,
};
