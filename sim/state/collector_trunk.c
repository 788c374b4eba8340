/* The collector's records of trunks, gateways and hunt lists. A node has one for each that it has run. */
#include "sim/state/collector_private.h"

#include <sqlite3.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "common/base/checked.h"
#include "common/base/quick_text.h"
#include "common/db/db.h"
#include "sim/host/fault/wan.h"
#include "sim/state/state_private.h"

#define MODEL_SIP_TRUNK 131

static struct sim_registration *record_of(struct collector_node *node, const char *name, int model)
{
	const size_t length = strlen(name);
	struct sim_registration *r;

	HASH_FIND(hh, node->is.trunks, name, length, r);
	if (!r) {
		r = checked_calloc(1, sizeof(*r) + length + 1);
		r->name = memcpy(r->key, name, length + 1);
		HASH_ADD_KEYPTR(hh, node->is.trunks, r->key, length, r);
	}
	r->model = model;
	r->trunk = true;
	r->sip = model == MODEL_SIP_TRUNK;
	return r;
}

static void set_status(struct sim_registration *r, enum sim_registration_status status,
		       int64_t time_ns)
{
	if (r->status != status)
		r->time_ns = time_ns;
	r->status = status;
}

/* The last is for an alarm that is not about a trunk. */
static const enum sim_registration_status statuses[SERVICES + 1] = {
	SIM_UNREGISTERED, SIM_PARTIALLY_REGISTERED, SIM_STATUS_UNKNOWN, SIM_REGISTERED, SIM_NOT_SEEN
};

void collector_trunk_alarm(struct collector_node *node, const struct alarm_line *alarm,
			   int64_t time_ns)
{
	const enum sim_registration_status status = statuses[state_service_of(alarm->id)];
	const char *name = alarm_value(alarm, "DeviceName");
	const char *address = alarm_value(alarm, "IPAddress");
	struct sim_registration *r;

	if (!name || status == SIM_NOT_SEEN)
		return;
	r = record_of(node, name,
		      alarm->id == ALARM_MGCPGatewayGainedComm ||
				      alarm->id == ALARM_MGCPGatewayLostComm
			      ? SIM_MODEL_MGCP
			      : MODEL_SIP_TRUNK);
	set_status(r, status, time_ns);
	if (alarm->id == ALARM_SIPStarted)
		snprintf(r->address, sizeof(r->address), "%s", address ? address : "");
}

static void confirm(struct collector_node *node, const struct state_process *trunk, int64_t time_ns)
{
	const char *first = trunk->details->items ? trunk->details->items->address : NULL;
	struct sim_registration *r = record_of(
		node, trunk->label,
		state_protocol_of(trunk->pid) == VIA_MGCP ? SIM_MODEL_MGCP : MODEL_SIP_TRUNK);

	set_status(r, statuses[trunk->details->service], time_ns);
	if (first && first[strspn(first, "0123456789.")] == ':')
		snprintf(r->address, sizeof(r->address), "%.*s", (int)strcspn(first, ":"), first);
	r->confirmed = true;
}

static void end_unconfirmed(struct collector_node *node, bool all, int64_t time_ns)
{
	for (struct sim_registration *r = node->is.trunks; r; r = r->hh.next) {
		if (!r->confirmed && (all || (!r->sip && r->model != SIM_MODEL_MGCP)))
			set_status(r, SIM_UNREGISTERED, time_ns);
		r->confirmed = false;
	}
}

void collector_trunk_set(struct collector_node *node, const struct cluster_state *s,
			 int64_t time_ns)
{
	STATE_EACH (trunk, s, NULL, ROLE_TRUNK)
		confirm(node, trunk, time_ns);
	end_unconfirmed(node, true, time_ns);
}

#define MEMBERS_SQL(classes)                                                                       \
	"SELECT d.name, p.name, c.ctiid, iif(d.tkclass = 7, 90, d.tkmodel) FROM device d"          \
	" LEFT JOIN devicepool p ON p.pkid = d.fkdevicepool JOIN callmanagergroupmember m"         \
	" ON m.fkcallmanagergroup = coalesce(d.fkcallmanagergroup, p.fkcallmanagergroup)"          \
	" JOIN callmanager c ON c.pkid = m.fkcallmanager WHERE d.tkproduct IS NOT 100090"          \
	" AND routelistenabled = 't' AND d.tkclass " classes " ORDER BY +d.name, priority"

bool sim_each_route_place(struct sim_host *host, bool hunt_lists,
			  void (*each)(void *arg, const struct sim_route_place *place), void *arg)
{
	struct db *db = sim_host_options(host)->db;
	const char *sql = hunt_lists ? MEMBERS_SQL("IN (2, 7)") : MEMBERS_SQL("= 2");
	struct sim_route_place place = { .nodes_n = 0 };
	sqlite3_stmt *rows = NULL;
	int rc = db ? sqlite3_prepare_v2(db_sqlite(db), sql, -1, &rows, NULL) : SQLITE_ERROR;

	while (rows && (rc = sqlite3_step(rows)) == SQLITE_ROW) {
		const char *name = (const char *)sqlite3_column_text(rows, 0);

		if (place.nodes_n && strcmp(place.name, name) != 0) {
			each(arg, &place);
			place.nodes_n = 0;
		}
		text_copy(place.name, sizeof(place.name), name);
		text_copy(place.pool, sizeof(place.pool),
			  (const char *)sqlite3_column_text(rows, 1));
		place.model = sqlite3_column_int(rows, 3);
		if (place.model != SIM_MODEL_MGCP && place.nodes_n < SDL_NODES_MAX)
			place.nodes[place.nodes_n++] = (uint8_t)sqlite3_column_int(rows, 2);
	}
	if (place.nodes_n)
		each(arg, &place);
	sqlite3_finalize(rows);
	return rc == SQLITE_DONE;
}

/* A hunt list goes to the first node that can serve it. An H.323 gateway does not register, and uses all. */
static void place_route(void *arg, const struct sim_route_place *place)
{
	struct sim_collector *c = arg;
	const unsigned site = sim_site_of_pool(sim_host_options(c->host)->topology,
					       *place->pool ? place->pool : NULL, NULL);

	for (const uint8_t *node = place->nodes; node < place->nodes + place->nodes_n; node++) {
		const struct sim_program *p =
			sim_host_program_at(c->host, *node, SDL_APP_CALLMANAGER);
		struct sim_registration *r;

		if (!p || p->state != SIM_READY ||
		    (place->model != SIM_MODEL_HUNT_LIST &&
		     sim_wan_between(c->host, sim_wan_site_of(c->host, *node), site)))
			continue;
		r = record_of(&c->nodes[*node], place->name, place->model);
		r->confirmed = true;
		set_status(r, place->model == SIM_MODEL_H323 ? SIM_STATUS_UNKNOWN : SIM_REGISTERED,
			   sim_host_now(c->host));
		if (place->model != SIM_MODEL_H323)
			return;
	}
}

void sim_collector_place(struct sim_collector *c, bool hunt_lists)
{
	if (sim_each_route_place(c->host, hunt_lists, place_route, c))
		for (size_t i = 0; i <= SDL_NODES_MAX; i++)
			end_unconfirmed(&c->nodes[i], false, sim_host_now(c->host));
}

void collector_trunk_free(struct collector_node *node)
{
	struct sim_registration *r = node->is.trunks, *next;

	HASH_CLEAR(hh, node->is.trunks);
	for (; r; r = next) {
		next = r->hh.next;
		free(r);
	}
}
