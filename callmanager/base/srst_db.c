/* Db of an SRST router. A router has no database: it knows a phone's numbers because the phone sends
 * them just before it registers. Its gateways send the only other patterns. There is no forwarding. */
#include "callmanager/base/srst_db.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "callmanager/base/process.h"
#include "common/base/checked.h"
#include "common/base/roster.h"
#include "common/base/same_text.h"
#include "common/db/db_sip.h"

enum { READY = 0 };

static const struct sdl_state states[] = {
	[READY] = { "ready", 0, PARAM_NONE, "" },
};

static sdl_handler on_phone, on_gateway, on_device, on_init, on_numbers, on_park_numbers,
	on_forward;

static const struct sdl_row rows[] = {
	{ READY, SIG_SrstPhoneConfig, on_phone, 0 },
	{ READY, SIG_SrstGatewayConfig, on_gateway, 0 },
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

struct srst_db {
	struct roster phones;
	TrunkConfig **gateways;
	size_t gateways_n;
};

static const struct roster_kind phones = { sizeof(DeviceConfig *), name_of };

static DeviceConfig **find(struct sdl_process *self, const char *name)
{
	const struct srst_db *db = sdl_data(self);

	return (DeviceConfig **)roster_find(&phones, &db->phones, name, strlen(name));
}

static int on_phone(struct sdl_process *self, const struct sdl_signal *sig)
{
	struct srst_db *db = sdl_data(self);
	DeviceConfig *config = msg_clone(sig->msg);
	DeviceConfig **known = find(self, config->name);

	if (known) {
		free(*known);
		*known = config;
	} else {
		roster_add(&phones, &db->phones, (const void *)&config);
	}
	return READY;
}

static int on_gateway(struct sdl_process *self, const struct sdl_signal *sig)
{
	struct srst_db *db = sdl_data(self);
	TrunkConfig *config = msg_clone(sig->msg);
	DbChangeNotify change = DB_CHANGE_NOTIFY__INIT;
	size_t i = 0;

	while (i < db->gateways_n && strcmp(db->gateways[i]->name, config->name) != 0)
		i++;
	if (i < db->gateways_n)
		free(db->gateways[i]);
	else
		db->gateways =
			checked_realloc(db->gateways, ++db->gateways_n * sizeof(TrunkConfig *));
	db->gateways[i] = config;
	change.table = (char *)"device";
	change.pkid = (char *)"";
	change.operation = (char *)"update";
	sdl_send(self, sdl_local(self, CM_DEVICE_MANAGER), SIG_DbChangeNotify, &change);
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

static char *partition_of(const TrunkConfig *gateway)
{
	return gateway->n_css ? gateway->css[0] : NULL;
}

static bool takes(const TrunkConfig *gateway, const NumberConfig *number)
{
	for (size_t i = 0; i < gateway->n_srst_pattern; i++)
		if (!strcmp(gateway->srst_pattern[i], number->dn))
			return same_text(partition_of(gateway), number->partition);
	return false;
}

/* A pattern leads to a route list of all gateways of the site that have it (GWY-07). Da ignores what
 * is repeated. */
static void send_pattern(struct sdl_process *self, struct sdl_pid da, TrunkConfig *gateway,
			 char *text)
{
	const struct srst_db *db = sdl_data(self);
	DbNumbersRes page = DB_NUMBERS_RES__INIT;
	NumberConfig number = NUMBER_CONFIG__INIT;
	PatternConfig pattern = PATTERN_CONFIG__INIT;
	RouteGroupConfig group = ROUTE_GROUP_CONFIG__INIT;
	RouteListConfig list = ROUTE_LIST_CONFIG__INIT;
	char name[2 * CM_DN_SIZE], *members[DB_ROUTE_MEMBERS_MAX];

	number.dn = text;
	number.partition = partition_of(gateway);
	number.has_usage = true;
	number.usage = DB_USAGE_ROUTE;
	number.pattern = &pattern;
	snprintf(name, sizeof(name), "%s/%s", text, number.partition ? number.partition : "");
	pattern.has_discard_predot = pattern.discard_predot = pattern.has_urgent = true;
	pattern.urgent = !strchr(text, '!');
	pattern.route_list = list.name = group.name = name;
	list.enabled = list.all_nodes = true;
	list.route_group = &group.name;
	list.n_route_group = 1;
	group.trunk = members;
	for (size_t i = 0; i < db->gateways_n && group.n_trunk < DB_ROUTE_MEMBERS_MAX; i++)
		if (takes(db->gateways[i], &number))
			members[group.n_trunk++] = db->gateways[i]->name;
	page.more = true;
	page.n_number = page.n_trunk = page.n_route_group = page.n_route_list = 1;
	page.number = (NumberConfig *[]){ &number };
	page.trunk = &gateway;
	page.route_group = (RouteGroupConfig *[]){ &group };
	page.route_list = (RouteListConfig *[]){ &list };
	sdl_send(self, da, SIG_DbNumbersRes, &page);
}

static int on_numbers(struct sdl_process *self, const struct sdl_signal *sig)
{
	const struct srst_db *db = sdl_data(self);
	const DbNumbersRes res = DB_NUMBERS_RES__INIT;

	for (size_t i = 0; i < db->gateways_n; i++)
		for (size_t k = 0; k < db->gateways[i]->n_srst_pattern; k++)
			send_pattern(self, sig->from, db->gateways[i],
				     db->gateways[i]->srst_pattern[k]);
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
	struct srst_db *db = sdl_data(self);
	struct roster *all = &db->phones;
	uint32_t at = 0;

	for (void *row; (row = roster_next(&phones, all, &at));)
		free(*(DeviceConfig **)row);
	roster_free(all);
	while (db->gateways_n)
		free(db->gateways[--db->gateways_n]);
	free(db->gateways);
}

const struct sdl_type cm_srst_db = {
	.name = "Db",
	.number = CM_DB,
	.at_start = true,
	.size = sizeof(struct srst_db),
	.states = states,
	.states_n = sizeof states / sizeof states[0],
	.rows = rows,
	.rows_n = sizeof rows / sizeof rows[0],
	.stop = stop,
};
