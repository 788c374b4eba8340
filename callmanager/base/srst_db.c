/* Db of an SRST router. A router has no database: it knows a phone's numbers because the phone sends
 * them just before it registers. There is no dial plan and no forwarding. */
#include "callmanager/base/srst_db.h"

#include <stdlib.h>
#include <string.h>

#include "callmanager/base/process.h"
#include "common/base/roster.h"

enum { READY = 0 };

static const struct sdl_state states[] = {
	[READY] = { "ready", 0, PARAM_NONE, "" },
};

static sdl_handler on_phone, on_device, on_init, on_numbers, on_park_numbers, on_forward;

static const struct sdl_row rows[] = {
	{ READY, SIG_SrstPhoneConfig, on_phone, 0 },
	{ READY, SIG_DbDeviceReq, on_device, 0 },
	{ READY, SIG_DbInitReq, on_init, 0 },
	{ READY, SIG_DbNumbersReq, on_numbers, 0 },
	{ READY, SIG_DbParkNumbersReq, on_park_numbers, 0 },
	{ READY, SIG_DbForwardReq, on_forward, 0 },
};

static struct roster_key name_of(const void *row)
{
	const char *name = (*(DeviceConfig *const *)row)->name;

	return (struct roster_key){ name, strlen(name) };
}

/* The process's data is a roster of this kind. */
static const struct roster_kind phones = { sizeof(DeviceConfig *), name_of };

static DeviceConfig **find(struct sdl_process *self, const char *name)
{
	return (DeviceConfig **)roster_find(&phones, sdl_data(self), name, strlen(name));
}

static int on_phone(struct sdl_process *self, const struct sdl_signal *sig)
{
	DeviceConfig *config = msg_clone(sig->msg);
	DeviceConfig **known = find(self, config->name);

	if (known) {
		free(*known);
		*known = config;
	} else {
		roster_add(&phones, sdl_data(self), (const void *)&config);
	}
	return READY;
}

static int on_device(struct sdl_process *self, const struct sdl_signal *sig)
{
	const DbDeviceReq *req = sig->msg;
	DeviceConfig **known = find(self, req->name);
	DbDeviceRes res = DB_DEVICE_RES__INIT;

	res.name = req->name;
	res.has_cookie = req->has_cookie;
	res.cookie = req->cookie;
	res.result = known ? DB_RESULT__DB_OK : DB_RESULT__DB_NOT_FOUND;
	res.device = known ? *known : NULL;
	sdl_send(self, sig->from, SIG_DbDeviceRes, &res);
	return READY;
}

static int on_init(struct sdl_process *self, const struct sdl_signal *sig)
{
	const DbInitRes res = DB_INIT_RES__INIT;

	sdl_send(self, sig->from, SIG_DbInitRes, &res);
	return READY;
}

static int on_numbers(struct sdl_process *self, const struct sdl_signal *sig)
{
	const DbNumbersRes res = DB_NUMBERS_RES__INIT;

	sdl_send(self, sig->from, SIG_DbNumbersRes, &res);
	return READY;
}

static int on_park_numbers(struct sdl_process *self, const struct sdl_signal *sig)
{
	const DbParkNumbersRes res = DB_PARK_NUMBERS_RES__INIT;

	sdl_send(self, sig->from, SIG_DbParkNumbersRes, &res);
	return READY;
}

static int on_forward(struct sdl_process *self, const struct sdl_signal *sig)
{
	const DbForwardReq *req = sig->msg;
	DbForwardRes res = DB_FORWARD_RES__INIT;

	if (req->set) {
		res.result = DB_RESULT__DB_NOT_FOUND;
		res.text = "Call Forward All is not available in SRST";
	}
	res.dn = req->dn;
	res.partition = req->partition;
	res.has_asker = req->has_asker;
	res.asker = req->asker;
	res.has_async_response = req->has_async_response;
	res.async_response = req->async_response;
	sdl_send(self, sig->from, SIG_DbForwardRes, &res);
	return READY;
}

static void stop(struct sdl_process *self)
{
	struct roster *all = sdl_data(self);
	uint32_t at = 0;

	for (void *row; (row = roster_next(&phones, all, &at));)
		free(*(DeviceConfig **)row);
	roster_free(all);
}

const struct sdl_type cm_srst_db = {
	.name = "Db",
	.number = CM_DB,
	.at_start = true,
	.size = sizeof(struct roster),
	.states = states,
	.states_n = sizeof states / sizeof states[0],
	.rows = rows,
	.rows_n = sizeof rows / sizeof rows[0],
	.stop = stop,
};
