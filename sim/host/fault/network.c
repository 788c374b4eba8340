/* Cuts, delays and barriers between programs.
 *
 * The sender enforces a fault by holding back its frames. A close comes from the operating system,
 * even for a dead sender, so the receiver is notified too and holds that back. */
#include "sim/host/host_private.h"

#include <stdlib.h>
#include <sys/param.h>

#include "common/base/checked.h"
#include "common/msg/address.h"
#include "common/msg/messages.h"
#include "sdl/real.h"
#include "sim/host/fault/wiring.h"

static size_t index_of(const struct sim_host *host, const struct sim_program *p)
{
	return (size_t)(p - host->programs);
}

static struct sim_path *path_of(struct sim_host *host, const struct sim_program *from,
				const struct sim_program *to)
{
	return &host->network.paths[index_of(host, from)][index_of(host, to)];
}

bool sim_host_is_blocked(const struct sim_host *host, const struct sim_program *from,
			 const struct sim_program *to)
{
	const size_t a = index_of(host, from), b = index_of(host, to);
	const struct sim_path *path = &host->network.paths[a][b];

	return from->cut[b] || path->barred || (path->lingers && to->cut[a]);
}

int64_t sim_host_path_since(const struct sim_host *host, const struct sim_program *from,
			    const struct sim_program *to)
{
	const struct sim_path *path =
		&host->network.paths[index_of(host, from)][index_of(host, to)];

	return MAX(path->changed_ns, MAX(from->since_ns, to->since_ns));
}

bool sim_host_reaches(const struct sim_host *host, const struct sim_program *from,
		      const struct sim_program *to)
{
	return to->state == SIM_READY && !to->ending && !sim_host_is_blocked(host, from, to) &&
	       !sim_host_is_blocked(host, to, from);
}

/* ---- notifying programs ---- */

static int send_fault(struct sim_host *host, struct sim_program *a, const struct sim_program *b,
		      const LinkFault *fault, struct sim_error *err)
{
	if (sim_host_start_pending(host, a))
		return 0;
	if (host->ops->line && a->state != SIM_DOWN) {
		host->ops->line(host, a, fault);
		return 0;
	}
	if (sim_host_post(host, a, TYPE_LINK_ADMIN, SIG_LinkFault, fault, err) < 0)
		return -1;
	/* The fault also applies to the further libraries of an external program. */
	for (LinkFault more = *fault; b && sim_host_spawned(host, b) &&
				      (more.node += SDL_JOIN_STRIDE) <= SDL_NODE_OTHERS_MAX;)
		if (sim_host_post(host, a, TYPE_LINK_ADMIN, SIG_LinkFault, &more, err) < 0)
			return -1;
	return 0;
}

int sim_host_link_fault(struct sim_host *host, struct sim_program *a, const struct sim_program *b,
			const LinkFault *fault, struct sim_error *err)
{
	if (a == b)
		return sim_fail(err, SIM_USAGE, "%s has no link to itself", a->name);
	if (send_fault(host, a, b, fault, err) < 0)
		return -1;
	sim_host_ask(host, a);
	return 0;
}

/* The state of both directions between a and b, as a needs it. */
static LinkFault faults_of(struct sim_host *host, const struct sim_program *a,
			   const struct sim_program *b)
{
	LinkFault fault = LINK_FAULT__INIT;

	fault.node = b->node;
	fault.app = b->app;
	fault.has_cut = fault.has_delay_ns = fault.has_received = true;
	fault.cut = sim_host_is_blocked(host, a, b);
	fault.received = sim_host_is_blocked(host, b, a);
	fault.delay_ns = path_of(host, a, b)->delay_ns;
	return fault;
}

/* A program that cannot be notified now is notified by sim_network_announce(). */
static void notify(struct sim_host *host, struct sim_program *a, const struct sim_program *b)
{
	const LinkFault fault = faults_of(host, a, b);
	struct sim_error unread;

	sim_host_link_fault(host, a, b, &fault, &unread);
}

void sim_network_announce(struct sim_host *host, struct sim_program *p)
{
	for (size_t i = 0; i < host->programs_n; i++) {
		const LinkFault fault = faults_of(host, p, &host->programs[i]);
		struct sim_error unread;

		if (fault.cut || fault.received || fault.delay_ns)
			send_fault(host, p, &host->programs[i], &fault, &unread);
	}
}

/* ---- the user's faults ---- */

/* A cut and a delay replace each other. */
static int set_path(struct sim_host *host, struct sim_program *a, struct sim_program *b, bool cut,
		    int64_t delay_ns, struct sim_error *err)
{
	const bool was_blocked = sim_host_is_blocked(host, a, b);
	struct sim_path *path = path_of(host, a, b);
	LinkFault fault;

	if (a == b)
		return sim_fail(err, SIM_USAGE, "%s has no link to itself", a->name);
	a->cut[index_of(host, b)] = cut;
	path->delay_ns = delay_ns;
	path->lingers = false;
	if (was_blocked != sim_host_is_blocked(host, a, b) || path_of(host, b, a)->lingers) {
		path_of(host, b, a)->lingers &= cut;
		path->changed_ns = sim_host_now(host);
		notify(host, b, a);
	}
	sim_wiring_paths_changed(host);
	if (a->state == SIM_DOWN && !cut && !delay_ns)
		return 0;
	fault = faults_of(host, a, b);
	return sim_host_link_fault(host, a, b, &fault, err);
}

int sim_host_cut(struct sim_host *host, struct sim_program *a, struct sim_program *b, bool cut,
		 struct sim_error *err)
{
	sim_fault_log(host, cut ? FAULT_CUT : FAULT_HEAL, .a = a->name, .b = b->name);
	return set_path(host, a, b, cut, 0, err);
}

int sim_host_slow(struct sim_host *host, struct sim_program *a, struct sim_program *b,
		  int64_t delay_ns, struct sim_error *err)
{
	sim_fault_log(host, FAULT_SLOW, .a = a->name, .b = b->name,
		      .values = { delay_ns / 1000000 });
	return set_path(host, a, b, false, delay_ns, err);
}

int sim_host_drop(struct sim_host *host, struct sim_program *a, struct sim_program *b,
		  struct sim_error *err)
{
	LinkFault fault = LINK_FAULT__INIT;

	fault.node = b->node;
	fault.app = b->app;
	fault.has_drop = true;
	fault.drop = true;
	sim_fault_log(host, FAULT_DROP_LINK, .a = a->name, .b = b->name);
	return sim_host_link_fault(host, a, b, &fault, err);
}

/* ---- barriers ---- */

/* Returns true if the result has changed. */
static bool evaluate(struct sim_host *host, const struct sim_program *from,
		     const struct sim_program *to)
{
	const struct sim_network *n = &host->network;
	struct sim_path *path = path_of(host, from, to);
	const bool was_barred = path->barred;

	path->barred = false;
	for (size_t i = 0; i < n->barriers_n && from != to; i++)
		path->barred |= n->barriers[i].blocks(host, n->barriers[i].arg, from, to);
	if (path->barred != was_barred)
		path->changed_ns = sim_host_now(host);
	return path->barred != was_barred;
}

static bool evaluate_pair(struct sim_host *host, const struct sim_program *a,
			  const struct sim_program *b)
{
	const bool changed = evaluate(host, a, b);

	return evaluate(host, b, a) || changed;
}

static void evaluate_all(struct sim_host *host)
{
	for (struct sim_program *a = host->programs; a < host->programs + host->programs_n; a++)
		for (struct sim_program *b = host->programs; b < a; b++)
			if (evaluate_pair(host, a, b)) {
				notify(host, a, b);
				notify(host, b, a);
			}
	sim_wiring_paths_changed(host);
}

void sim_host_add_barrier(struct sim_host *host, sim_barrier *blocks, const void *arg)
{
	struct sim_network *n = &host->network;
	size_t i = 0;

	while (i < n->barriers_n && (n->barriers[i].blocks != blocks || n->barriers[i].arg != arg))
		i++;
	if (i == n->barriers_n) {
		n->barriers =
			checked_realloc(n->barriers, (n->barriers_n + 1) * sizeof(*n->barriers));
		n->barriers[n->barriers_n++] = (struct sim_barrier_entry){ blocks, arg };
	}
	evaluate_all(host);
}

void sim_network_reset(struct sim_host *host, struct sim_program *p)
{
	for (size_t i = 0; i < host->programs_n; i++) {
		struct sim_program *peer = &host->programs[i];
		struct sim_path *path = path_of(host, p, peer);
		const bool was_cut = p->cut[i];

		path->lingers = (was_cut || path->lingers) && peer->cut[index_of(host, p)];
		path->delay_ns = 0;
		p->cut[i] = false;
		if (evaluate_pair(host, p, peer) || was_cut)
			notify(host, peer, p);
	}
	sim_wiring_paths_changed(host);
}
