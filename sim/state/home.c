/* Phones at home. */
#include "sim/state/home.h"

#include <jansson.h>
#include <stdlib.h>
#include <string.h>
#include <sys/param.h>

#include "common/base/checked.h"
#include "common/base/roster.h"
#include "common/msg/address.h"
#include "common/msg/messages.h"
#include "sdl/view/fields.h"
#include "sim/base/progress.h"
#include "sim/state/state.h"
#include "sim/topology/topology.h"
#include "sim/state/door.h"
#include "sim/state/history.h"
#include "sim/topology/trunk_place.h"

#define POLL_NS	    100000000LL
#define GATEWAYS_NS 10000000000LL

struct homes {
	const struct sim_topology *topology;
	struct sim_history *history;
	size_t next; /* event */
	bool *home;  /* by device */
	size_t missing;
	struct roster by_name; /* of const struct sim_device * */
};

static struct roster_key name_of(const void *row)
{
	const char *name = (*(const struct sim_device *const *)row)->name;

	return (struct roster_key){ name, strlen(name) };
}

static const struct roster_kind devices = { sizeof(struct sim_device *), name_of };

/* The number of the node where a phone belongs now; 0 = nowhere. */
static int home_of(const struct sim_topology *t, const struct sim_device *d)
{
	const struct sim_group *g = sim_topology_group_of(t, d);

	for (size_t i = 0; i < g->nodes_n; i++) {
		int node = sim_topology_node(t, g->nodes[i]);

		if (t->nodes[node - 1].callmanager)
			return node;
	}
	return 0;
}

/* Where the phone is registered now, by what it was answered; 0 = nowhere. */
static int registered_at(uint16_t number, const ProtobufCMessage *m)
{
	if (number == SIG_StationRegisterAck)
		return (int)((const StationRegisterAck *)m)->node;
	return ((const SipRegisterOk *)m)->expires_s ? (int)((const SipRegisterOk *)m)->node : 0;
}

static void registered(struct homes *h, const struct sim_event *event)
{
	const struct sim_device *const *row =
		roster_find(&devices, &h->by_name, event->label, strlen(event->label));
	const struct sim_device *d = row ? *row : NULL;
	ProtobufCMessage *m;
	size_t i;

	if (!d)
		return;
	i = (size_t)(d - h->topology->devices);
	m = sdl_fields_unpack(event->number, event->bytes, event->len);
	if (m && !h->home[i] && registered_at(event->number, m) == home_of(h->topology, d)) {
		h->home[i] = true;
		h->missing--;
	} else if (m && !h->home[i] && registered_at(event->number, m)) {
		/* The backup was ready first. That must not pass for a later failover. */
		sim_history_mark_transient(h->history, h->next);
	}
	sdl_fields_free(&m);
}

static bool all_home(void *arg)
{
	struct homes *h = arg;

	sim_history_update(h->history);
	for (; h->next < sim_history_n(h->history); h->next++) {
		const struct sim_event *event = sim_history_at(h->history, h->next);

		if (event->kind == SIM_EVENT_SIGNAL &&
		    (event->number == SIG_StationRegisterAck || event->number == SIG_SipRegisterOk))
			registered(h, event);
	}
	return h->missing == 0 || sim_history_lost(h->history, 0);
}

/* How far a program's tally is below the expected value. */
static size_t shortfall(struct sim_host *host, struct sim_program *p, const char *tally,
			size_t expected, int64_t deadline_ns)
{
	struct sim_door door;
	struct sim_error err;
	size_t have;

	if (!p || !expected)
		return 0;
	sim_door_ask(host, p, SIM_DOOR_TALLIES, 0, NULL, deadline_ns + POLL_NS, &door, &err);
	have = (size_t)json_integer_value(json_object_get(door.tallies, tally));
	sim_door_free(&door);
	return have < expected ? expected - have : 0;
}

/* Asks each CallManager for a count. In real time, the last acknowledgments may still be on their way
 * then, so it also asks the phones. */
static size_t count_away(struct sim_host *host, const size_t *expected, int64_t deadline_ns)
{
	size_t away = 0, all = 0;

	for (uint8_t node = 1; node <= SIM_TOPOLOGY_NODES; node++) {
		away += shortfall(host, sim_host_program_at(host, node, SDL_APP_CALLMANAGER),
				  "Rehome\\Phones\\", expected[node], deadline_ns);
		all += expected[node];
	}
	if (away || sim_host_is_virtual(host))
		return away;
	return shortfall(host, sim_host_program(host, "phones"), "Rehome\\Registrations\\", all,
			 deadline_ns);
}

static uint32_t first_activated(const struct sim_topology *t, const uint32_t *nodes, size_t n)
{
	for (size_t i = 0; i < n; i++)
		if (t->nodes[nodes[i] - 1].callmanager)
			return nodes[i];
	return 0;
}

/* The MGCP gateways and media resources that are not at the first activated member of their group. */
static size_t gateways_away(struct sim_host *host)
{
	const struct sim_topology *t = sim_host_options(host)->topology;
	struct cluster_state *s = state_new(host);
	struct state_program *phones = state_program_at(s, SIM_NODE_PHONES, SDL_APP_PHONES);
	uint32_t nodes[SIM_TOPOLOGY_MEMBERS];
	size_t away = 0;

	if (t->gateways_n)
		state_look(s, phones, SIM_DOOR_ABOUT, ROLE_GATEWAY, NULL);
	if (t->media_resources_n)
		state_look(s, phones, SIM_DOOR_ABOUT, ROLE_RESOURCE, NULL);
	for (size_t i = 0; i < t->media_resources_n; i++) {
		const struct db_media_resource *r = &t->media_resources[i];
		const struct state_process *p = state_next(s, NULL, r->name, ROLE_RESOURCE);

		away += !p || p->at != first_activated(t, nodes, sim_resource_nodes(t, r, nodes));
	}
	for (const struct db_gateway *g = t->gateways; g < t->gateways + t->gateways_n; g++) {
		const struct state_process *p = state_next(s, NULL, g->name, ROLE_GATEWAY);
		const uint32_t home = first_activated(t, nodes, sim_gateway_nodes(t, g, nodes));

		if (home && strlen(g->name) <= SIM_GATEWAY_NAME_MAX)
			away += !p || (db_gateway_is_mgcp(g) && p->at != home);
	}
	state_destroy(&s);
	return away;
}

/* `why` explains a gateway that stays away. */
static void await_gateways(struct sim_host *host)
{
	const struct sim_topology *t = sim_host_options(host)->topology;
	const int64_t deadline_ns = sim_host_now(host) + GATEWAYS_NS;

	if (!t->gateways_n && !t->media_resources_n)
		return;
	/* They normally register within milliseconds, so the pause doubles. */
	for (int64_t pause_ns = POLL_NS / 10; gateways_away(host); pause_ns *= 2) {
		const int64_t now_ns = sim_host_now(host);

		if (now_ns >= deadline_ns || sim_host_interrupted(host))
			break;
		if (sim_host_until(host, NULL, NULL, MIN(now_ns + pause_ns, deadline_ns)) ==
		    SIM_BROKEN)
			break;
	}
}

size_t sim_phones_counted(struct sim_host *host, int64_t deadline_ns, int64_t patience_ns,
			  struct sim_progress *progress)
{
	const struct sim_topology *t = sim_host_options(host)->topology;
	size_t expected[SIM_TOPOLOGY_NODES + 1] = { 0 }, least = SIZE_MAX, away;

	for (size_t i = 0; i < t->devices_n; i++)
		if (sim_device_simulated(&t->devices[i]))
			expected[home_of(t, &t->devices[i])]++;
	while ((away = count_away(host, expected, deadline_ns))) {
		const int64_t now = sim_host_now(host);

		if (away < least && patience_ns) {
			least = away;
			deadline_ns = now + patience_ns;
		}
		sim_progress_show(progress, "Waiting for %zu phones to register", away);
		if (now >= deadline_ns || sim_host_interrupted(host) ||
		    sim_host_until(host, NULL, NULL, now + (patience_ns ? POLL_NS / 4 : POLL_NS)) ==
			    SIM_BROKEN)
			break;
	}
	await_gateways(host);
	return away;
}

size_t sim_phones_home(struct sim_host *host, struct sim_history *history, int64_t deadline_ns)
{
	const struct sim_topology *t = sim_host_options(host)->topology;
	struct homes h = { .topology = t,
			   .history = history,
			   .home = checked_calloc(t->devices_n + 1, sizeof(bool)) };

	for (const struct sim_device *d = t->devices; d && d < t->devices + t->devices_n; d++)
		if (sim_device_simulated(d) && home_of(t, d) > 0) {
			roster_add(&devices, &h.by_name, (const void *)&d);
			h.missing++;
		}
	if (sim_host_until(host, all_home, &h, deadline_ns) == SIM_DONE && h.missing)
		h.missing = sim_phones_counted(host, deadline_ns, 0, NULL);
	else
		await_gateways(host);
	roster_free(&h.by_name);
	free(h.home);
	return h.missing;
}
