#include "callmanager/station/phone_door.h"

#include <stdio.h>
#include <string.h>
#include <uthash.h>
#include <utlist.h>

#include "callmanager/route/admission.h"
#include "callmanager/route/registry.h"
#include "callmanager/base/db_alarm.h"
#include "common/base/checked.h"

struct door_phone {
	UT_hash_handle hh;
	struct sdl_pid station;
	char name[];
};

struct door_waiting {
	struct door_waiting *prev, *next;
	uint64_t cookie;
	struct sdl_pid phone;
	uint32_t ip;
	uint64_t connection;
	bool token; /* asked for, not a registration */
};

/* Removes a request from the list, and returns a copy. */
static struct door_waiting answered(struct cm_phone_door *d, struct door_waiting *w)
{
	const struct door_waiting copy = *w;

	DL_DELETE(d->waiting, w);
	d->returning -= w->token;
	free(w);
	return copy;
}

void cm_door_free(struct cm_phone_door *d)
{
	struct door_phone *p, *next;

	HASH_ITER (hh, d->phones, p, next) {
		HASH_DEL(d->phones, p);
		free(p);
	}
	while (d->waiting)
		answered(d, d->waiting);
}

/* Asks the database for the device; asker: who wants what. */
static void look_up(struct sdl_process *self, const struct door_waiting *asker, char *name)
{
	struct cm_phone_door *d = sdl_data(self);
	struct door_waiting *w = checked_malloc(sizeof *w);
	DbDeviceReq req = DB_DEVICE_REQ__INIT;

	*w = *asker;
	d->returning += w->token;
	w->cookie = ++d->cookie;
	DL_APPEND(d->waiting, w);
	req.name = name;
	req.has_cookie = true;
	req.cookie = w->cookie;
	sdl_send(self, sdl_local(self, CM_DB), SIG_DbDeviceReq, &req);
}

void cm_door_register(struct sdl_process *self, struct sdl_pid phone, char *name, uint32_t ip,
		      uint64_t connection)
{
	const struct cm_phone_door *d = sdl_data(self);

	if (cm_context(self)->initialization_state == CM_INITIALIZED)
		look_up(self,
			&(struct door_waiting){
				.phone = phone, .ip = ip, .connection = connection },
			name);
	else
		d->protocol->reject(self, phone, CAUSE_REGFAIL_INITIALIZATION_ERROR, NULL);
}

void cm_door_token(struct sdl_process *self, struct sdl_pid phone, char *name)
{
	const struct cm_phone_door *d = sdl_data(self);

	if (cm_context(self)->initialization_state == CM_INITIALIZED && cm_admission_room(self) &&
	    d->returning < param_value(sdl_params(self), PARAM_FALLBACK_QUEUE_DEPTH))
		look_up(self, &(struct door_waiting){ .phone = phone, .token = true }, name);
	else
		d->protocol->token(self, phone, false);
}

/* 0: it may register here. */
static int refusal(struct sdl_process *self, const DbDeviceRes *res)
{
	if (res->result == DB_RESULT__DB_NOT_FOUND)
		return CAUSE_REGFAIL_NO_ENTRY_IN_DATABASE;
	if (res->result == DB_RESULT__DB_BUSY)
		return CAUSE_REGFAIL_DATABASE_TIMEOUT;
	if (res->result != DB_RESULT__DB_OK || !res->device)
		return CAUSE_REGFAIL_DB_ACCESS_ERROR;
	if (res->device->kind != ((const struct cm_phone_door *)sdl_data(self))->protocol->kind)
		return CAUSE_REGFAIL_DEVICE_TYPE_MISMATCH;
	if (!cm_admission_member(self, res->device))
		return CAUSE_REGFAIL_DATABASE_CONFIGURATION_ERROR;
	if (cm_admission_room(self))
		return 0;
	cm_admission_alarm(self);
	return CAUSE_REGFAIL_MAX_DEV_REG_EXCEEDED;
}

/* What the configuration has against it, such as another group, it is told when it registers. */
static bool can_serve(struct sdl_process *self, const DbDeviceRes *res)
{
	return (res->result == DB_RESULT__DB_OK || res->result == DB_RESULT__DB_NOT_FOUND) &&
	       cm_admission_room(self);
}

static struct door_phone *phone_get(struct cm_phone_door *d, const char *name)
{
	struct door_phone *p;
	size_t len = strlen(name);

	HASH_FIND(hh, d->phones, name, (unsigned)len, p);
	if (p)
		return p;
	p = checked_calloc(1, sizeof *p + len + 1);
	memcpy(p->name, name, len + 1);
	HASH_ADD_KEYPTR(hh, d->phones, p->name, (unsigned)len, p);
	return p;
}

static void alarm_rejected(struct sdl_process *self, const DbDeviceRes *res, uint32_t ip, int why)
{
	const struct cm_phone_door *d = sdl_data(self);
	char address[16], model[12];
	struct alarm_param params[] = {
		{ "DeviceName", res->name },
		{ "IPAddress", address },
		{ "Protocol", d->protocol->kind == DEVICE_KIND__DEVICE_SIP_PHONE ? "SIP" : "SCCP" },
		{ "Reason", cause_name(CAUSE_REGFAIL, why) },
		{ "DeviceType", model },
	};

	snprintf(address, sizeof address, "%u.%u.%u.%u", ip >> 24, ip >> 16 & 255, ip >> 8 & 255,
		 ip & 255);
	snprintf(model, sizeof model, "%u", res->device ? res->device->model : 0);
	if (d->protocol->kind == DEVICE_KIND__DEVICE_SIP_PHONE)
		++*sdl_tally(self, "Cisco SIP Station", "", "NewRegRejected");
	sdl_alarm(self, ALARM_EndPointTransientConnection, params, res->device ? 5 : 4);
}

int cm_door_on_device(struct sdl_process *self, const struct sdl_signal *sig)
{
	struct cm_phone_door *d = sdl_data(self);
	const DbDeviceRes *res = sig->msg;
	const struct cm_registration *old = cm_registry_here(cm_context(self)->registry, res->name);
	struct door_waiting *at, w;
	struct door_phone *p;
	CcStationInit up = CC_STATION_INIT__INIT;
	int why;

	DL_SEARCH_SCALAR(d->waiting, at, cookie, res->cookie);
	if (!at)
		return sdl_state(self); /* the phone's program has gone meanwhile */
	w = answered(d, at);
	if (w.token) {
		d->protocol->token(self, w.phone, can_serve(self, res));
		return sdl_state(self);
	}
	why = refusal(self, res);
	if (why) {
		sdl_info(self, "%s is rejected: %s", res->name, cause_name(CAUSE_REGFAIL, why));
		cm_db_alarm(self, res->result, res->name, res->text);
		alarm_rejected(self, res, w.ip, why);
		d->protocol->reject(self, w.phone, why, res->device);
		return sdl_state(self);
	}
	p = phone_get(d, res->name);
	if (!sdl_pid_none(p->station))
		sdl_send(self, p->station, SIG_CcReplacedInd, NULL);
	if (old && cm_is_phone(old->kind) && old->kind != d->protocol->kind) /* PHN-11 */
		sdl_send(self, old->device_pid, SIG_CcReplacedInd, NULL);
	cm_admission_enter(self);
	p->station = sdl_create(self, d->protocol->station);
	up.device = res->device;
	up.phone = sdl_pid_pack(w.phone);
	up.generation = ++d->generation;
	up.has_ip = true;
	up.ip = w.ip;
	up.has_connection = w.connection != 0;
	up.connection = w.connection;
	sdl_send(self, p->station, SIG_CcStationInit, &up);
	return sdl_state(self);
}

int cm_door_on_gone(struct sdl_process *self, const struct sdl_signal *sig)
{
	struct cm_phone_door *d = sdl_data(self);
	const CcDevice *gone = sig->msg;
	struct door_phone *p;

	HASH_FIND(hh, d->phones, gone->device, (unsigned)strlen(gone->device), p);
	if (p && sdl_pid_equal(p->station, sig->from)) {
		HASH_DEL(d->phones, p);
		free(p);
	}
	return sdl_state(self);
}

int cm_door_on_link_down(struct sdl_process *self, const struct sdl_signal *sig)
{
	struct cm_phone_door *d = sdl_data(self);
	const SdlLinkStatus *status = sig->msg;
	struct door_waiting *w, *next;

	DL_FOREACH_SAFE (d->waiting, w, next)
		if (w->phone.node == status->node)
			answered(d, w);
	return sdl_state(self);
}

int cm_door_on_poll(struct sdl_process *self, const struct sdl_signal *sig)
{
	sdl_send(self, sig->from, SIG_StationPollAck, sig->msg);
	return sdl_state(self);
}

int cm_door_on_closed(struct sdl_process *self, const struct sdl_signal *sig)
{
	struct cm_phone_door *d = sdl_data(self);
	const StationClosed *closed = sig->msg;
	struct door_waiting *w, *next;
	struct door_phone *p;

	DL_FOREACH_SAFE (d->waiting, w, next)
		if (sdl_pid_equal(w->phone, sig->from) && w->connection < closed->below)
			answered(d, w);
	HASH_FIND_STR(d->phones, closed->device_name, p);
	if (p)
		sdl_relay(self, p->station, sig);
	return sdl_state(self);
}
