/* The targets of a fault: what it names, how long it lasts, and whether something depends on it. */
#include "sim/state/effects_private.h"

#include <stdlib.h>
#include <string.h>
#include <utlist.h>

#include "common/base/checked.h"
#include "common/msg/address.h"
#include "sim/host/fault/power.h"
#include "sim/host/fault/server.h"
#include "sim/host/host_private.h"
#include "sim/topology/trunk_place.h"

static bool has_program(const struct uses *u, const struct state_program *p)
{
	for (unsigned i = 0; i < u->programs_n; i++)
		if (u->programs[i] == p)
			return true;
	return false;
}

static bool has_device(const struct uses *u, const char *name)
{
	for (unsigned i = 0; i < u->devices_n; i++)
		if (!strcmp(u->devices[i], name))
			return true;
	return false;
}

void uses_add(struct uses *u, const struct state_program *p)
{
	if (p && !has_program(u, p) && u->programs_n < sizeof(u->programs) / sizeof(u->programs[0]))
		u->programs[u->programs_n++] = p;
}

/* Whether some of the things are at the site, and some are not. */
static bool spans(const struct effects *all, const struct uses *u, unsigned site)
{
	const struct sim_topology *t = sim_host_options(all->host)->topology;
	bool sides[2] = { u->outside, false };

	for (unsigned i = 0; i < u->programs_n; i++)
		if (u->programs[i]->app != SDL_APP_PHONES)
			sides[sim_wan_site_seen(all->host, u->programs[i]->node, site) == site] =
				true;
	for (unsigned i = 0; i < u->devices_n; i++) {
		const struct sim_device *d = sim_topology_device(t, u->devices[i]);
		const struct db_gateway *gateway =
			d ? NULL : sim_topology_gateway(t, u->devices[i]);
		const struct db_trunk *trunk = d ? NULL : sim_topology_trunk(t, u->devices[i]);
		const struct db_media_resource *resource =
			d ? NULL : sim_topology_resource(t, u->devices[i]);

		if (trunk)
			sides[sim_site_of_pool(t, trunk->pool, NULL) == site] = true;
		if (resource)
			sides[sim_resource_site(t, resource) == site] = true;
		if (gateway)
			sides[sim_site_of_pool(t, gateway->pool, NULL) == site] = true;
		if (d && d->kind == SIM_PHONE)
			sides[sim_wan_site_of_device(all->host, d, NULL) == site] = true;
	}
	return sides[0] && sides[1];
}

static bool runs_on(const struct effects *all, const struct uses *u, uint8_t node)
{
	const struct sim_topology *t = sim_host_options(all->host)->topology;

	for (unsigned i = 0; i < u->devices_n; i++) {
		const struct db_media_resource *r = sim_topology_resource(t, u->devices[i]);

		if (r && sim_resource_host(t, r) == node)
			return true;
	}
	return false;
}

bool effect_target_is_used(const struct effects *all, const struct target *t, const struct uses *u)
{
	if ((t->kind == FAULT_POWER_OFF || t->kind == FAULT_BOOTED) && runs_on(all, u, t->node))
		return true;
	if (t->site)
		return spans(all, u, t->site);
	if (!t->a)
		return t->name && has_device(u, t->name);
	return has_program(u, t->a) && (!t->b || has_program(u, t->b)) &&
	       (!t->name || u->outside || has_device(u, t->name));
}

bool effect_concerns(const struct effects *all, const struct effect *e, const struct uses *u,
		     bool repairs, bool lasting)
{
	/* A replica catches up as a result of a start, which is what moves the devices. */
	for (const struct target *t = e->targets; t; t = t->next)
		if (t->repairs == repairs && t->kind != FAULT_CAUGHT_UP &&
		    !(lasting && t->ended_ns) && effect_target_is_used(all, t, u))
			return true;
	return false;
}

bool effect_lasts(const struct effect *e, unsigned properties)
{
	for (const struct target *t = e->targets; t; t = t->next)
		if (!t->repairs && !t->ended_ns &&
		    (!properties || (sim_fault_def(t->kind)->properties & properties)))
			return true;
	return false;
}

static bool is_in_force(const struct effects *all, const struct target *t)
{
	const struct sim_fault_def *def = sim_fault_def(t->kind);

	if (t->repairs || t->ended_ns || t->replaced || def->target == FAULT_ON_SITE ||
	    (def->properties & FAULT_CONFIGURES))
		return false;
	if (!(def->properties & FAULT_STOPS))
		return true;
	/* No entry ends the fault of a program that is not meant to run, or of a node without any. */
	if (t->node)
		return sim_host_power(all->host, t->node) != SIM_POWER_ON ||
		       sim_host_server_fault(all->host, t->node) == t->kind;
	return t->a && t->a->is && !t->a->is->deactivated && !t->a->is->removed;
}

bool effects_is_active(const struct effects *all, size_t index)
{
	for (const struct target *t = all->list[index]->targets; t; t = t->next)
		if (is_in_force(all, t))
			return true;
	return false;
}

static bool names_same(const struct target *newer, const struct target *t)
{
	return t->a == newer->a && t->b == newer->b && t->site == newer->site &&
	       t->node == newer->node &&
	       (!t->name || (newer->name && !strcmp(t->name, newer->name)));
}

static bool undoes(const struct target *repair, const struct target *t)
{
	const struct sim_fault_def *def = sim_fault_def(t->kind);

	if (repair->kind == FAULT_START && !(def->properties & (FAULT_HIDES_CHANGES | FAULT_SKEWS)))
		return repair->a ? t->a == repair->a : t->node == repair->node;
	/* A path is either cut or slow, so the repair of one also ends the other. */
	return (def->end == repair->kind || (def->target == FAULT_ON_PAIR && t->b)) &&
	       names_same(repair, t);
}

static void add_target(struct effects *all, struct effect *e, struct target like, const char *name)
{
	struct target *t = memcpy(checked_malloc(sizeof(like)), &like, sizeof(like));
	const int64_t now_ns = all->state->now_ns;
	bool undid = false;

	t->name = name ? checked_strdup(name) : NULL;
	if (!t->repairs && !sim_fault_def(t->kind)->end)
		t->ended_ns = now_ns;
	for (size_t i = all->n; i-- > 0 && i + RECENT_MAX > all->n;)
		for (struct target *old = all->list[i]->targets; old; old = old->next)
			if (!t->repairs) {
				old->replaced |= old->kind == t->kind && names_same(t, old);
			} else if (!old->repairs && !old->ended_ns && undoes(t, old)) {
				old->ended_ns = now_ns;
				undid = true;
				e->ends_break |= all->list[i]->breaks;
			}
	/* An application that starts is no repair, unless a fault had ended it. */
	if (t->kind == FAULT_START && !undid && t->a && t->a->app == SDL_APP_CTI) {
		free(t->name);
		free(t);
		return;
	}
	e->breaks |= !t->repairs && (sim_fault_def(t->kind)->properties & FAULT_BREAKS);
	e->ends_break |= t->kind == FAULT_START || t->kind == FAULT_ACTIVATE;
	LL_PREPEND(e->targets, t);
	routes_follow_fault(all, e, t);
}

void effect_add_targets(struct effects *all, struct effect *e, const struct sim_fault *f)
{
	const enum sim_fault_target on = sim_fault_def(f->kind)->target;
	struct target t = { .kind = f->kind, .repairs = sim_fault_role(f) == FAULT_ENDS };
	struct sim_error unread;
	int site;

	if (on == FAULT_ON_NODE || sim_fault_is_on_server(f))
		t.node = (uint8_t)sim_server_number(sim_host_options(all->host)->topology, f->a);
	for (const struct state_program *p = all->state->programs; p; p = p->next) {
		const int side = sim_fault_names(f, p->name);

		*(side == 1 ? &t.a : &t.b) = side ? p : t.b;
		if (side && on != FAULT_ON_PAIR)
			add_target(all, e, t, NULL);
	}
	if (on == FAULT_ON_PAIR) {
		const char *outside = t.b ? NULL : f->b;

		if (!t.a) {
			outside = f->a;
			t.a = t.b;
			t.b = NULL;
		}
		add_target(all, e, t, outside);
	} else if (on == FAULT_ON_SITE) {
		site = sim_site_number(sim_host_options(all->host)->topology, f->a, &unread);
		t.site = site > 0 ? (unsigned)site : 0;
		add_target(all, e, t, NULL);
	} else if (!t.a) {
		add_target(all, e, t,
			   on == FAULT_ON_PHONE || on == FAULT_ON_DIRECTORY ? f->a : NULL);
	}
}
