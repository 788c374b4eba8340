#include "sim/verify/invariants/watch_replica.h"

#include <stdio.h>
#include <string.h>

#include "common/db/db.h"
#include "common/msg/messages.h"
#include "sdl/view/fields.h"
#include "sim/host/fault/replication.h"
#include "sim/verify/invariants/watch_private.h"

#define RELOAD_NS 500000000LL /* for a CallManager to read the changes that it missed */

static void note(struct watch *w, const struct sim_fault *f)
{
	const int node = sim_topology_node(sim_host_options(w->host)->topology, f->a);
	struct watch_replicas *r = &w->replicas;

	if (f->kind == FAULT_STALE) {
		r->any = r->stale[node] = true;
		r->since_ns[node] = w->now_ns;
	} else if (f->kind == FAULT_CAUGHT_UP) {
		r->stale[node] = false;
		r->caught_up_ns = w->now_ns;
	}
}

/* `first` is the setting as the cluster started; the node has read `on` and `to` for it. */
static void check_old(struct watch *w, uint8_t node, const struct sim_change *first, bool on,
		      const char *to)
{
	struct sim_change value = *first;
	char text[SIM_NOTE_SIZE];

	value.on = on;
	value.to = to;
	sim_change_text(&value, text, sizeof(text));
	watch_check(w, WATCH_STALE_CONFIG,
		    watch_config_had(w, first, w->replicas.since_ns[node], &value),
		    "node %u has read %s, which was set after it became stale", node, text);
}

/* The forwards of a shared number may have been set through another device. */
static bool is_shared(const struct sim_topology *t, const struct sim_line *line)
{
	for (const struct sim_device *d = t->devices; d < t->devices + t->devices_n; d++)
		for (size_t i = 0; i < d->lines_n; i++)
			if (&d->lines[i] != line && !strcmp(d->lines[i].dn, line->dn))
				return true;
	return false;
}

static void check_device(struct watch *w, uint8_t node, const DbDeviceRes *res)
{
	const struct sim_device *d = sim_topology_device(w->topology, res->name);

	if (!res->device)
		return;
	if (!d) {
		check_old(w, node, SIM_CHANGE(CHANGE_DEVICE_EXISTS, .name = res->name), true, NULL);
		return;
	}
	check_old(w, node,
		  SIM_CHANGE(CHANGE_DEVICE_CTI, .name = res->name, .on = !d->cti_restricted),
		  res->device->cti_allowed, NULL);
	if (!res->device->n_line || !d->lines_n || is_shared(w->topology, &d->lines[0]))
		return;
	check_old(w, node,
		  SIM_CHANGE(CHANGE_CFOF, .name = res->name, .line = 1, .to = d->lines[0].cfof),
		  false, res->device->line[0]->cfof);
}

void watch_replica_entry(struct watch *w, const struct sdl_record_entry *e)
{
	ProtobufCMessage *m;

	if (e->kind == SDL_REC_FAULT)
		note(w, &w->fault);
	if (e->kind != SDL_REC_SIGNAL || e->number != SIG_DbDeviceRes || e->node > SDL_NODES_MAX ||
	    !w->replicas.stale[e->node])
		return;
	m = sdl_fields_unpack(e->number, e->payload, e->payload_len);
	if (m)
		check_device(w, e->node, (const DbDeviceRes *)m);
	sdl_fields_free(&m);
}

void watch_replica_isolation(struct watch *w)
{
	const uint8_t publisher = sim_host_publisher(w->host);
	struct sim_error refusal;

	for (uint8_t node = 1; node <= (uint8_t)w->topology->nodes_n; node++) {
		const bool refuses = sim_host_may_configure(w->host, node, "", &refusal) < 0;
		const bool current = sim_host_replica(w->host, node).state == SIM_REPLICA_CURRENT;
		const bool cut_off = !sim_host_nodes_connected(w->host, node, publisher) &&
				     *w->topology->nodes[node - 1].name;

		watch_check(w, WATCH_READ_ONLY,
			    refuses == cut_off && !(cut_off && current && node != publisher),
			    "node %u %s", node,
			    cut_off ? "is cut off, but current or writable" : "refuses changes");
	}
}

bool watch_replica_rests(const struct watch *w, char *why, size_t size)
{
	const uint8_t publisher = sim_host_publisher(w->host);

	/* In a partial recovery, nodes may stay down, and the publisher may be one of them. */
	for (uint8_t node = 1; node <= DB_NODES_MAX; node++)
		if (sim_host_replica(w->host, node).state != SIM_REPLICA_CURRENT &&
		    sim_host_nodes_connected(w->host, node, node) &&
		    sim_host_nodes_connected(w->host, publisher, publisher)) {
			snprintf(why, size, "node %u has not caught up with the publisher", node);
			return false;
		}
	snprintf(why, size, "a node has only just caught up");
	return !w->replicas.any || sim_host_now(w->host) >= w->replicas.caught_up_ns + RELOAD_NS;
}
