#include "sim/verify/invariants/watch_power.h"

#include <stdio.h>
#include <string.h>

#include "sim/host/fault/power.h"
#include "sim/verify/invariants/watch_private.h"

static void judge_close(struct watch *w)
{
	struct watch_power *p = &w->power;

	watch_check(w, WATCH_POWER_SILENT, p->dropped_ns >= p->closed_ns,
		    "node %u application %u received a close from node %u application %u, which "
		    "has no power",
		    p->closed_at.node, p->closed_at.app, p->closed_by.node, p->closed_by.app);
	p->closed_ns = 0;
}

static void on_note(struct watch *w, const struct sim_fault *f)
{
	const enum sim_fault_target target = sim_fault_def(f->kind)->target;
	const bool dark = target == FAULT_ON_NODE && sim_fault_has(f, FAULT_KILLS);
	const struct sim_program *removed;
	int node = 0;

	if (sim_fault_has(f, FAULT_DISCONNECTS))
		w->power.dropped_ns = w->now_ns;
	else if (dark || f->kind == FAULT_BOOTED)
		node = sim_topology_node(w->topology, f->a);
	else if (target == FAULT_ON_PROGRAM && sim_fault_has(f, FAULT_CONFIGURES) &&
		 (removed = sim_host_program(w->host, f->a)))
		node = removed->node;
	if (node < 1 || node > SDL_NODES_MAX)
		return;
	if (f->kind == FAULT_BOOTED && w->power.closed_ns)
		judge_close(w);
	w->power.dark[node] = dark;
	w->power.since_ns[node] = w->troubled_ns = w->now_ns;
}

/* In real time, the entries of different programs are not ordered exactly enough. */
static bool is_dark(const struct watch *w, uint8_t node)
{
	return node <= SDL_NODES_MAX && w->power.dark[node] &&
	       w->now_ns > w->power.since_ns[node] && sim_host_is_virtual(w->host);
}

static void on_link_down(struct watch *w, const struct sdl_record_entry *e)
{
	if (e->number != LINK_REASON__LINK_DISCONNECTED) {
		watch_check(w, WATCH_POWER_SILENT, true, "not closed");
		return;
	}
	w->power.closed_ns = w->now_ns;
	w->power.closed_at = (struct sdl_pid){ .node = e->node, .app = e->app };
	w->power.closed_by = e->to;
}

void watch_power_entry(struct watch *w, const struct sdl_record_entry *e)
{
	if (e->kind == SDL_REC_FAULT)
		on_note(w, &w->fault);
	else if (is_dark(w, e->node))
		watch_check(w, WATCH_POWER_SILENT, false,
			    "node %u application %u runs without power", e->node, e->app);
	else if (e->kind == SDL_REC_LINK && !e->state && is_dark(w, e->to.node))
		on_link_down(w, e);
}
