/* Test calls between all kinds of devices, while the faults stay in force. The topology and the faults
 * say who must be in service and who can reach whom. Numbers must not be in partitions. */
#include "sim/verify/invariants/proof.h"

#include <string.h>
#include <sys/param.h>

#include "common/base/srst.h"
#include "common/msg/address.h"
#include "sim/host/fault/outside_cut.h"
#include "sim/host/fault/wan.h"
#include "sim/host/fault/wiring.h"
#include "sim/host/outside.h"
#include "sim/state/calls.h"
#include "sim/topology/trunk_place.h"
#include "sim/verify/invariants/progress.h"
#include "sim/verify/invariants/proof_call.h"
#include "sim/verify/invariants/rest.h"
#include "sim/verify/invariants/watch_gateway.h"

#define PARTIES_MAX 16 /* further ones are not called */
#define ROUND_NS    INT64_C(300000000)
#define SIP_NS	    INT64_C(300000000000) /* a registration expires, or a ping is repeated */

struct party {
	const char *name;
	const struct sim_device *device;
	const struct db_gateway *gateway;
	uint8_t node;	  /* or router */
	int64_t since_ns; /* of its registration */
};

/* Who is in service now. */
struct survey {
	struct watch *w;
	struct party parties[PARTIES_MAX];
	size_t n;
	bool meshed;	     /* all running servers reach each other */
	const char *missing; /* who should be in service, but is not yet */
	int64_t changed_ns;  /* the last fault, or change of a link */
};

/* ---- who is in service --------------------------------------------------------------- */

static bool links(const struct watch *w, uint8_t from, uint16_t app, uint8_t to)
{
	const struct sim_program *p = progress_running(w, from, app);

	return p && (app == SDL_APP_PHONES || !srst_is_router(to)) &&
	       progress_path(w, p, to, SDL_APP_CALLMANAGER) == PROGRESS_WORKS;
}

static bool reaches(const struct watch *w, const struct party *p, const char *pool, uint8_t node)
{
	const unsigned site = sim_site_of_pool(w->topology, pool, NULL);

	return node && links(w, SIM_NODE_PHONES, SDL_APP_PHONES, node) &&
	       !sim_wan_between(w->host, site, sim_wan_site_seen(w->host, node, site)) &&
	       (!p->gateway || watch_gateway_reaches(w, p->gateway, node));
}

/* The first member of the pool's group that the party reaches, or else the router, or 0. */
static uint8_t best_node(const struct watch *w, const struct party *p, const char *pool)
{
	const struct sim_topology *t = w->topology;
	const struct sim_group *group =
		sim_topology_group_of(t, &(struct sim_device){ .pool = pool });
	const unsigned site = sim_site_of_pool(t, pool, NULL);
	const uint8_t router = p->gateway ? sim_gateway_router(t, p->gateway)
			       : site	  ? t->sites[site - 1].router
					  : 0;

	for (size_t i = 0; group && i < group->nodes_n; i++)
		if (reaches(w, p, pool, (uint8_t)sim_topology_node(t, group->nodes[i])))
			return (uint8_t)sim_topology_node(t, group->nodes[i]);
	return reaches(w, p, pool, router) ? router : 0;
}

static bool is_busy(const struct watch *w, const struct party *p)
{
	const struct call_device *d = calls_device(w->story->calls, p->name);

	for (const struct call_party *leg = d ? d->parties : NULL; leg; leg = leg->device_next)
		if (!call_party_is_orphan(leg) && leg->node == p->node)
			return true;
	return false;
}

static void add(struct survey *s, struct party p, bool expected)
{
	/* After a lost BYE, a peer's call lasts until its session expires. */
	if (sim_host_outside(s->w->host, p.name) && watch_outside_may_lose_bye(s->w) &&
	    is_busy(s->w, &p))
		return;
	if (p.node && s->n < PARTIES_MAX)
		s->parties[s->n++] = p;
	if (p.node ? is_busy(s->w, &p) : expected)
		s->missing = p.name;
}

/* A cut peer finds its way only after SIP's timeouts, which the models cover. */
static bool peer_runs(const struct watch *w, const char *name)
{
	return sim_host_outside(w->host, name) && !watch_outside_unplugged(w, name) &&
	       !sim_host_has_outside_cut(w->host);
}

static void add_device(struct survey *s, const struct sim_device *d)
{
	const struct watch *w = s->w;
	const struct state_process *station = state_server(w->story, d->name);
	struct party p = { d->name, d, NULL, station ? station->at : 0,
			   station ? station->born_ns : 0 };

	if (d->kind != SIM_PHONE ? !proof_owner(w, d)
	    : d->outside	 ? !peer_runs(w, d->name)
				 : sim_host_is_unplugged(w->host, d->name))
		return;
	if (d->kind == SIM_PHONE && !reaches(w, &p, d->pool, p.node))
		p.node = 0;
	add(s, p, d->kind != SIM_PHONE || best_node(w, &p, d->pool));
}

/* A node that an MGCP gateway has left, or whose acceptance was cut off, sends it calls until the node's
 * own timer expires. */
static bool has_stale_registration(const struct watch *w, const struct party *p)
{
	struct cluster_state *state = state_read(w->host, p->name);
	bool stale = false;

	STATE_EACH (r, state, p->name, ROLE_TRUNK)
		stale |= r->program->node != p->node &&
			 (r->born_ns < p->since_ns ||
			  !watch_gateway_reaches(w, p->gateway, r->program->node)) &&
			 progress_running(w, r->program->node, SDL_APP_CALLMANAGER);
	state_destroy(&state);
	return stale;
}

static void add_gateway(struct survey *s, const struct db_gateway *g)
{
	struct party p = { g->name, .gateway = g };
	const uint8_t best = best_node(s->w, &p, g->pool);
	const struct state_process *self = state_next(s->w->story, NULL, g->name, ROLE_GATEWAY);

	if (db_gateway_is_mgcp(g))
		p.node = watch_gateway_node(s->w, g, &p.since_ns);
	else if (self && self->phase == PHASE_STANDBY) /* it has booted */
		p.node = best;
	if (!reaches(s->w, &p, g->pool, p.node) || srst_is_router(p.node) != srst_is_router(best))
		p.node = 0;
	add(s, p, best);
	if (p.node && db_gateway_is_mgcp(g) && has_stale_registration(s->w, &p))
		s->missing = p.name;
}

/* Whether the application's view has caught up with the faults and with its devices. */
static bool is_current(const struct survey *s, const struct watch_app *a)
{
	const struct watch *w = s->w;
	const struct sim_program *p = progress_running(w, a->node, SDL_APP_CTI);
	const struct app_login *l = &a->login[a->in_service ? __builtin_ctzll(a->in_service) : 1];

	for (size_t i = 0; !a->in_service && i < SIM_TOPOLOGY_NODES && l->order[i]; i++)
		if (progress_path(w, p, l->order[i], SDL_APP_CTIMANAGER) == PROGRESS_WORKS)
			return false;
	if (!a->in_service)
		return true;
	for (const struct app_device *d = a->devices; d && d < a->devices + a->devices_n; d++) {
		const struct state_process *station = state_server(w->story, d->name);
		const bool serves = station && links(w, l->node, SDL_APP_CTIMANAGER, station->at);

		/* MED-07: an extended provider's port may be out of service until it is registered. */
		if (d->service == TOLD_IN_SERVICE
			    ? !serves || d->node != station->at
			    : serves && (!a->extended || d->registered || !d->device ||
					 d->device->kind != SIM_PORT))
			return false;
	}
	return progress_path(w, p, l->node, SDL_APP_CTIMANAGER) == PROGRESS_WORKS && !a->requests_n;
}

/* Lists the devices from `first` on. False if the faults make the outcome of a call unpredictable. */
static bool take_survey(struct watch *w, size_t first, struct survey *s)
{
	const struct sim_topology *t = w->topology;
	const struct watch_progress *g = w->progress;
	size_t n;
	const struct sim_program *p = sim_host_programs(w->host, &n);

	*s = (struct survey){ w, .meshed = true, .changed_ns = MAX(g->fault_ns, g->link_ns) };
	for (size_t i = 0; i < w->lines_n; i++)
		if (w->lines[i].slow)
			return false;
	for (size_t i = 0; i < n; i++)
		for (uint8_t node = 1; node <= t->nodes_n && p[i].node <= t->nodes_n; node++)
			s->meshed &= !progress_running(w, p[i].node, p[i].app) ||
				     !progress_running(w, node, SDL_APP_CALLMANAGER) ||
				     links(w, p[i].node, p[i].app, node);
	for (size_t i = 0; i < t->devices_n; i++)
		add_device(s, &t->devices[(first + i) % t->devices_n]);
	for (size_t i = 0; i < t->gateways_n; i++)
		add_gateway(s, &t->gateways[i]);
	for (const struct db_trunk *k = t->sip_trunks; k && k < t->sip_trunks + t->sip_trunks_n;
	     k++)
		if (peer_runs(w, k->name))
			add(s,
			    (struct party){ k->name,
					    .node = best_node(w, &(struct party){ 0 }, k->pool) },
			    false);
	for (const struct watch_app *a = w->apps; a; a = a->next)
		if (!progress_running(w, a->node, SDL_APP_CTI))
			return false;
		else if (!is_current(s, a))
			s->missing = a->name;
	if (!g->settled || g->settled_ns < s->changed_ns || sim_wan_next(w->host) != INT64_MAX)
		s->missing = "a link";
	/* CTIManagers that reach different members can take a device from each other (CMF-17). */
	return (s->meshed || !w->apps || !w->apps->next) && !sim_host_damaged(w->host) &&
	       progress_running(w, SIM_NODE_PHONES, SDL_APP_PHONES) &&
	       watch_steady(w, SIM_NODE_PHONES, SDL_APP_PHONES, 0);
}

/* ---- who can call what --------------------------------------------------------------- */

static bool has_name(const char *const *names, size_t n, const char *name)
{
	while (n && strcmp(names[n - 1], name) != 0)
		n--;
	return n;
}

static bool group_runs(const struct survey *s, const char *name)
{
	const struct sim_topology *t = s->w->topology;

	for (const struct sim_group *g = t->groups; g < t->groups + t->groups_n; g++)
		for (size_t i = 0; i < g->nodes_n && !strcmp(g->name, name); i++)
			if (progress_running(s->w, (uint8_t)sim_topology_node(t, g->nodes[i]),
					     SDL_APP_CALLMANAGER))
				return true;
	return false;
}

static bool leads_to(const struct survey *s, const struct party *from,
		     const struct db_route_pattern *route, const struct party *to)
{
	const struct sim_topology *t = s->w->topology;
	const struct db_route_list *list = sim_topology_route_list(t, route->destination);
	struct sim_srst_patterns srst;

	if (srst_is_router(from->node)) {
		if (!to->gateway || sim_gateway_router(t, to->gateway) != from->node)
			return false;
		sim_gateway_patterns(to->gateway, &srst);
		return (to->node == from->node || !db_gateway_is_mgcp(to->gateway)) &&
		       has_name((const char *const *)srst.pattern, srst.n, route->pattern);
	}
	if (!s->meshed || srst_is_router(to->node))
		return false;
	/* A node that gets no response from an H.323 gateway does not try through another node. */
	for (uint8_t node = 1; node <= t->nodes_n && to->gateway; node++)
		if (!db_gateway_is_mgcp(to->gateway) &&
		    progress_running(s->w, node, SDL_APP_CALLMANAGER) &&
		    !reaches(s->w, to, to->gateway->pool, node))
			return false;
	for (size_t i = 0; list && i < list->route_groups_n; i++) {
		const struct db_route_group *g = sim_topology_route_group(t, list->route_groups[i]);

		if (g && has_name(g->trunks, g->trunks_n, to->name))
			return group_runs(s, list->group);
	}
	return !strcmp(route->destination, to->name);
}

/* A member that is out of service would hold the call up, so all must be in service. */
static bool can_hunt(const struct survey *s, const struct party *from)
{
	const struct sim_topology *t = s->w->topology;
	const struct db_line_group *g = t->line_groups;
	size_t serving = 0;

	if (t->hunt_lists_n != 1 || t->line_groups_n != 1 || !g->members_n)
		return false;
	for (const struct party *p = s->parties; p < s->parties + s->n; p++)
		serving += p != from && p->device && !srst_is_router(p->node) &&
			   has_name(g->members, g->members_n, p->device->lines[0].dn);
	return s->meshed && !srst_is_router(from->node) && serving == g->members_n &&
	       group_runs(s, t->hunt_lists->group);
}

/* One device of each kind is called at the CallManagers, and one at the routers. */
static bool is_first_of_kind(const struct survey *s, const struct party *p)
{
	for (const struct party *q = s->parties; q < p && p->device; q++)
		if (q->device->kind == p->device->kind && q->device->sip == p->device->sip &&
		    q->device->outside == p->device->outside &&
		    srst_is_router(q->node) == srst_is_router(p->node))
			return false;
	return p->device;
}

/* The targets are the parties, then the hunt pilots, then each route pattern from a CallManager and
 * from a router. Returns the number or pattern to dial, or NULL. */
static const char *number_of(const struct survey *s, const struct party *from, size_t target)
{
	const struct sim_topology *t = s->w->topology;
	const bool srst = srst_is_router(from->node);
	const struct party *to = &s->parties[MIN(target, s->n - 1)];
	const struct db_route_pattern *route;

	if ((from->device && from->device->kind == SIM_ROUTE_POINT) ||
	    (!srst && s->w->throttles[from->node].on))
		return NULL;
	if (target < s->n)
		return to != from && is_first_of_kind(s, to) &&
				       (to->node == from->node ||
					(!srst &&
					 links(s->w, from->node, SDL_APP_CALLMANAGER, to->node)))
			       ? to->device->lines[0].dn
			       : NULL;
	target -= s->n;
	if (target < t->hunt_pilots_n)
		return can_hunt(s, from) ? t->hunt_pilots[target].pattern : NULL;
	target -= t->hunt_pilots_n;
	route = &t->route_patterns[target / 2];
	for (to = s->parties; to < s->parties + s->n && from->device && srst == target % 2; to++)
		if (route->destination && leads_to(s, from, route, to))
			return route->pattern;
	return NULL;
}

/* ---- the calls ----------------------------------------------------------------------- */

/* Prefers a caller who has not called yet, and among those a trunk or gateway. Returns the failure, or NULL. */
static const char *call_target(const struct survey *s, size_t target, unsigned *called,
			       struct proof_attempt *attempt)
{
	for (size_t i = 0; i < 2 * s->n; i++) {
		const size_t at = s->n - 1 - i % s->n;
		const char *number = number_of(s, &s->parties[at], target);

		if (!number || (i < s->n && *called >> at & 1))
			continue;
		*called |= 1u << at;
		attempt->caller = s->parties[at].name;
		attempt->device = target < s->n ? s->parties[target].device : NULL;
		snprintf(attempt->dn, sizeof(attempt->dn), "%s", number);
		for (char *x; (x = strchr(attempt->dn, 'X'));)
			*x = '0';
		return proof_try(s->w, attempt);
	}
	return NULL;
}

static bool is_unchanged(const struct survey *a, const struct survey *b)
{
	bool same = a->n == b->n && a->changed_ns == b->changed_ns;

	for (size_t i = 0; same && i < a->n; i++)
		same = a->parties[i].name == b->parties[i].name &&
		       a->parties[i].since_ns == b->parties[i].since_ns;
	return same;
}

static bool look(void *arg)
{
	watch_look(arg);
	return watch_breach(arg)->broken;
}

/* A call is repeated if something has moved meanwhile. With outside peers, it is repeated until the
 * deadline, because they learn of a recovery only by their own timers. */
void proof_services(struct watch *w)
{
	const struct sim_topology *t = w->topology;
	const bool peers = sim_host_outside_at(w->host, 0);
	const int64_t deadline_ns = sim_host_now(w->host) + (peers ? SIP_NS : 0) +
				    rest_bound(sim_host_options(w->host)->speed);
	const size_t first =
		(size_t)(sim_host_options(w->host)->seed / 7 % 1000) + w->story->calls->made;
	struct survey before = { 0 }, s;
	struct proof_attempt attempt = { .caller = "" };
	const char *failure = NULL;
	unsigned called = 0;
	size_t target = 0;

	do {
		rest_hang_up(w->host, w);
		if (sim_host_until(w->host, look, w, sim_host_now(w->host) + ROUND_NS) !=
			    SIM_DEADLINE ||
		    !take_survey(w, first, &s))
			return;
		if (s.missing)
			continue;
		if (failure && !peers && is_unchanged(&before, &s))
			break;
		before = s;
		for (failure = NULL; !failure && s.n && !w->breach.broken &&
				     target < s.n + t->hunt_pilots_n + 2 * t->route_patterns_n;
		     target += !failure)
			failure = call_target(&s, target, &called, &attempt);
	} while ((failure || s.missing) && sim_host_now(w->host) < deadline_ns);
	watch_check(w, WATCH_SERVICE_RETURNS, !s.missing, "%s is not ready for a call", s.missing);
	watch_check(w, WATCH_SERVICE_WORKS, !failure, "a call from %s to %s %s", attempt.caller,
		    attempt.dn, failure);
}
