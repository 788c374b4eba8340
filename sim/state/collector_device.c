/* The collector's records of devices. */
#include "sim/state/collector_private.h"

#include <ctype.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "common/base/cause.h"
#include "common/base/checked.h"
#include "common/base/media_type.h"
#include "common/base/phone_address.h"
#include "common/db/db.h"
#include "common/log/alarm_cucm.h"
#include "common/msg/messages.h"
#include "sdl/view/fields.h"
#include "sim/topology/topology.h"

/* Returns the key's length. */
static unsigned key_of(const char *name, char key[DB_NAME])
{
	unsigned n = 0;

	for (; name[n] && n < DB_NAME - 1; n++)
		key[n] = (char)toupper((unsigned char)name[n]);
	key[n] = '\0';
	return n;
}

const struct sim_registration *sim_collected_device(const struct sim_collected *node,
						    const char *name)
{
	struct sim_registration *r;
	char key[DB_NAME];
	unsigned n = key_of(name, key);

	HASH_FIND(hh, node->devices, key, n, r);
	return r && r->status != SIM_NOT_SEEN && !name[n] ? r : NULL;
}

static struct sim_registration *record_of(struct collector_node *node, const char *name)
{
	struct sim_registration *r;
	char key[DB_NAME];
	unsigned n = key_of(name, key);

	HASH_FIND(hh, node->is.devices, key, n, r);
	if (!r) {
		r = checked_calloc(1, sizeof(*r) + 2 * ((size_t)n + 1));
		memcpy(r->key, key, n);
		r->name = r->key + n + 1;
		HASH_ADD_KEYPTR(hh, node->is.devices, r->key, n, r);
	}
	memcpy(r->name, name, n);
	return r;
}

static void set_station(struct collector_node *node, struct sim_registration *r, uint64_t station)
{
	if (r->station == station)
		return;
	if (r->station)
		HASH_DELETE(by_station, node->stations, r);
	r->station = station;
	r->calls_attempted = 0;
	if (station)
		HASH_ADD(by_station, node->stations, station, sizeof(r->station), r);
}

static void set_status(struct sim_registration *r, enum sim_registration_status status, int reason,
		       int64_t time_ns)
{
	r->status = status;
	r->reason = reason;
	r->time_ns = time_ns;
	r->attempts += status != SIM_UNREGISTERED;
}

static int refusal_of(const struct alarm_line *alarm)
{
	const char *name = alarm_value(alarm, "Reason");
	int reason;

	return name && cause_by_name(CAUSE_REGFAIL, name, &reason) == 0 ? reason
									: CAUSE_REGFAIL_UNKNOWN;
}

void collector_device_alarm(struct collector_node *node, const struct alarm_line *alarm,
			    int64_t time_ns)
{
	const char *name = alarm_value(alarm, "DeviceName");
	const char *address = alarm_value(alarm, "IPAddress");
	const char *protocol = alarm_value(alarm, "Protocol");
	const char *model = alarm_value(alarm, "DeviceType");
	struct sim_registration *r;

	if (!name ||
	    (alarm->id != ALARM_DeviceRegistered && alarm->id != ALARM_DeviceUnregistered &&
	     alarm->id != ALARM_EndPointTransientConnection))
		return;
	r = record_of(node, name);
	if (alarm->id == ALARM_DeviceRegistered)
		set_status(r, SIM_REGISTERED, 0, time_ns);
	else if (alarm->id == ALARM_DeviceUnregistered)
		set_status(r, SIM_UNREGISTERED, alarm_unregistration(alarm), time_ns);
	else if (r->status != SIM_REGISTERED) /* a refused attempt leaves a registration in place */
		set_status(r, SIM_REJECTED, refusal_of(alarm), time_ns);
	if (address && strcmp(address, "0.0.0.0") != 0)
		phone_address_text(name, address, r->address);
	if (model)
		r->model = (int)strtol(model, NULL, 10);
	r->sip = protocol && !strcmp(protocol, "SIP");
}

void collector_device_label(struct collector_node *node, const struct sdl_record_entry *entry)
{
	char name[DB_NAME];

	if (state_role_of(entry->to) != ROLE_STATION)
		return;
	snprintf(name, sizeof(name), "%.*s", (int)entry->payload_len, entry->payload);
	set_station(node, record_of(node, name), sdl_pid_pack(entry->to));
}

/* A device hears of dial tone exactly when the CallManager counts an attempted call. */
void collector_device_call(struct collector_node *node, const struct sdl_record_entry *entry)
{
	uint64_t station = sdl_pid_pack(entry->to);
	struct sim_registration *r;
	ProtobufCMessage *message;
	const CcCallInd *ind;

	HASH_FIND(by_station, node->stations, &station, sizeof(station), r);
	message = r ? sdl_fields_unpack(entry->number, entry->payload, entry->payload_len) : NULL;
	ind = (const CcCallInd *)message;
	if (ind)
		r->active_ns = entry->time_ns;
	if (ind && ind->call->state == CTI_CALL_STATE__DIALTONE &&
	    (ind->kind == CALL_IND_KIND__CALL_NEW || ind->kind == CALL_IND_KIND__CALL_STATE))
		r->calls_attempted++;
	sdl_fields_free(&message);
}

static void confirm(struct sim_collector *c, struct collector_node *node,
		    const struct state_process *process)
{
	struct sim_registration *r;
	const struct sim_device *device;
	struct db_device d;

	if (!state_is_registered(process))
		return;
	r = record_of(node, process->label);
	r->confirmed = true;
	r->sip = state_protocol_of(process->pid) == VIA_SIP;
	if (r->status != SIM_REGISTERED || r->time_ns < process->born_ns)
		set_status(r, SIM_REGISTERED, 0, process->born_ns);
	set_station(node, r, sdl_pid_pack(process->pid));
	device = sim_topology_device(sim_host_options(c->host)->topology, r->name);
	if (state_protocol_of(process->pid) != VIA_CTI && !(device && device->outside)) {
		sim_host_address(c->host, SIM_NODE_PHONES, r->address);
		phone_address_text(r->name, r->address, r->address);
	}
	if (!r->model && state_configured(sim_host_options(c->host)->db, r->name, &d)) {
		r->model = d.model;
		db_device_free(&d);
	}
}

void collector_device_set(struct sim_collector *c, struct collector_node *node,
			  const struct cluster_state *s, int64_t time_ns)
{
	STATE_EACH (station, s, NULL, ROLE_STATION)
		confirm(c, node, station);
	for (struct sim_registration *r = node->is.devices; r; r = r->hh.next) {
		/* A server that runs has no process for a media resource, so its last alarm stands. */
		r->confirmed |= s->host && media_type_of_model(r->model);
		if (!r->confirmed && r->status == SIM_REGISTERED)
			set_status(r, SIM_UNREGISTERED, CAUSE_UNREG_UNKNOWN, time_ns);
		if (!r->confirmed)
			set_station(node, r, 0);
		r->confirmed = false;
	}
}

void collector_device_free(struct collector_node *node)
{
	struct sim_registration *r = node->is.devices, *next;

	HASH_CLEAR(by_station, node->stations);
	HASH_CLEAR(hh, node->is.devices);
	for (; r; r = next) {
		next = r->hh.next;
		free(r);
	}
}
