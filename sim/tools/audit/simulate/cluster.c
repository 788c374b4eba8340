/* Starts the simulated cluster of an audit, fails parts of it, and reads where everything ends up. */
#include "sim/tools/audit/simulate/simulation.h"

#include <string.h>

#include "common/base/srst.h"
#include "common/base/station_timer.h"
#include "common/db/db_recycle.h"
#include "common/db/db_snapshot.h"
#include "common/msg/address.h"
#include "sim/state/film.h"
#include "sim/state/state.h"
#include "sim/host/fault/power.h"
#include "sim/host/fault/wan.h"
#include "sim/tools/audit/simulate/sites.h"

#define READY_NS	(5 * AUDIT_SECOND_NS)
#define RECORD_SIZE	(1u << 20)  /* only test calls read it, as they proceed */
#define MAP_RECORD_SIZE (16u << 20) /* holds the registration of all devices */
#define ROUNDS_MAX	30
#define STALE_MAX_NS	(AUDIT_SECOND_NS * 8 * 3600) /* longer than any keepalive timeout */

int audit_cluster_advance(struct audit_cluster *c, int64_t ns, struct sim_error *err)
{
	const struct sim_program *p;

	sim_host_until(c->host, NULL, NULL, sim_host_now(c->host) + ns);
	p = sim_host_broken(c->host);
	return p ? sim_fail(err, SIM_UNKNOWN, "%s %s", p->name, p->end) : 0;
}

/* ---- starting ------------------------------------------------------------------------ */

/* The audit assumes that far ends answer, but none is simulated. A trunk stays in service if it has a
 * loopback destination that it does not ping. */
static void assume_far_ends(struct audit *a)
{
	size_t rows;

	audit_query(a, "UPDATE sipprofile SET enableoutboundoptionsping = 'f'", NULL, &rows);
	audit_query(a, "UPDATE siptrunkdestination SET address = '127.c.0.90'", NULL, &rows);
}

static int configure(struct audit_cluster *c, struct sim_error *err)
{
	struct audit *a = c->audit;
	struct sim_topology *t = &c->topology;
	struct db_error why = { 0 };

	*t = *a->topology;
	t->auto_restart = false;
	t->apps_n = 0;
	t->nodes = memcpy(audit_alloc(a, t->nodes_n, sizeof(*t->nodes)), t->nodes,
			  t->nodes_n * sizeof(*t->nodes));
	for (size_t i = 0; i < t->nodes_n; i++)
		t->nodes[i].webdialer = t->nodes[i].management = false;
	c->since_ns = audit_alloc(a, a->devices_n, sizeof(*c->since_ns));
	t->sites_fixed = true;
	if (!c->for_map)
		audit_wan_configure(c);
	db_seed(a->db, 1);
	if (audit_stand_ins_configure(a, &why) < 0 ||
	    (!c->for_map && audit_callers_configure(a, &why) < 0))
		return sim_fail(err, SIM_USAGE,
				"audit: %s\nThe audit needs the names that start with " AUDIT_NAME
				" for its test calls.",
				why.text);
	if (c->for_map)
		assume_far_ends(a);
	return 0;
}

/* sim_host_up would need an event log that holds the whole start of a large cluster. */
static int start_programs(struct audit_cluster *c, struct sim_error *err)
{
	size_t n;
	struct sim_program *programs = sim_host_programs(c->host, &n);

	for (size_t i = 0; i < n; i++)
		if (sim_host_start(c->host, &programs[i], err) < 0)
			return -1;
	if (audit_cluster_advance(c, READY_NS, err) < 0)
		return -1;
	for (size_t i = 0; i < n; i++)
		if (programs[i].state != SIM_READY)
			return sim_fail(err, SIM_UNKNOWN, "audit: %s did not start",
					programs[i].name);
	return 0;
}

/* Phones join a cluster that is complete, so that none takes a place at its backup first. */
static void plug_phones(struct audit_cluster *c)
{
	struct sim_program *phones = sim_host_program(c->host, "phones");
	const struct audit *a = c->audit;

	for (const struct audit_device *d = a->devices; d && d < a->devices + a->devices_n; d++)
		if (phones && d->is->kind == SIM_PHONE && !d->excluded)
			sim_host_plug(c->host, phones, d->is);
}

/* The nodes are drawn where the audit has placed them, which --site can change. */
static void start_film(struct audit_cluster *c)
{
	const struct audit *a = c->audit;

	c->topology.devices_n = a->topology->devices_n;
	for (unsigned node = 1; node <= a->topology->nodes_n; node++)
		if (audit_node_site(a, node))
			sim_wan_place(c->host, (uint8_t)node,
				      audit_site_number(a, audit_node_site(a, node)));
	sim_film(c->host, true);
}

int audit_cluster_start(struct audit_cluster *c, struct audit *a, bool for_map,
			struct sim_error *err)
{
	struct db_error why = { 0 };
	struct db *copy;
	struct sim_host_options options = {
		.topology = &c->topology,
		.seed = 1,
		.record_size = for_map ? MAP_RECORD_SIZE : RECORD_SIZE,
		.watch = &c->watch,
	};

	*c = (struct audit_cluster){ .audit = a,
				     .for_map = for_map,
				     .failure = a->failures,
				     .watch = { audit_call_follow, c } };
	if (db_copy_to_memory(&copy, a->db, &why) < 0)
		return sim_fail(err, SIM_UNKNOWN, "audit: %s", why.text);
	c->original = a->db;
	a->db = options.db = copy;
	if (configure(c, err) < 0 || sim_host_virtual(&c->host, &options, err) < 0)
		return -1;
	c->topology.devices_n = 0; /* the host has its phones program, and plug_phones fills it */
	if (start_programs(c, err) < 0)
		return -1;
	a->params = audit_alloc(a, AUDIT_NODES, sizeof(*a->params));
	for (size_t node = 0; node <= a->topology->nodes_n; node++)
		sim_host_params(c->host, (uint8_t)node, &a->params[node]);
	/* Each failure runs in a fork, and that of the publisher makes all subscribers stale. */
	db_replica_prepare(copy, a->topology->nodes_n - 1);
	if (for_map)
		start_film(c);
	plug_phones(c);
	if (audit_cluster_advance(c, AUDIT_SECOND_NS, err) < 0)
		return -1;
	return audit_stand_ins_start(c, err);
}

void audit_cluster_stop(struct audit_cluster *c)
{
	sim_host_destroy(&c->host);
	if (!c->original)
		return;
	db_close(&c->audit->db);
	c->audit->db = c->original;
	c->original = NULL;
}

/* ---- reading the state --------------------------------------------------------------- */

struct looking {
	const struct audit_cluster *cluster;
	struct audit_state *state;
	uint8_t node;
	bool stale; /* a CallManager keeps a device that is cut off, or whose CTIManager is (CTF-09) */
};

static void look_at_station(void *arg, const char *device, enum state_phase phase, int64_t born_ns)
{
	struct looking *l = arg;
	const struct audit_cluster *c = l->cluster;
	const struct audit_device *d = audit_device(c->audit, device);
	const struct audit_failure wan = { .wan = c->all_branches && d &&
								  audit_is_branch(d->phone_site)
							  ? d->phone_site
							  : c->isolated };
	size_t i;

	if (!d)
		return;
	i = (size_t)(d - c->audit->devices);
	if (srst_is_router(l->node)) {
		l->state->load[0].registered++;
		l->state->srst[i] = true;
		c->since_ns[i] = born_ns;
		return;
	}
	l->state->load[l->node].registered++;
	if (phase == PHASE_KEPT ||
	    (d->is->kind == SIM_PHONE && audit_has(audit_cut_off(&wan, d->phone_site), l->node))) {
		l->stale = true;
		return;
	}
	c->since_ns[i] = d->is->kind == SIM_PHONE ? born_ns : audit_stand_ins_since(c, i);
	if (c->since_ns[i])
		l->state->at[i] = l->node;
}

/* Returns whether registrations have yet to expire. The load of node 0 is that of the routers. */
static bool look(const struct audit_cluster *c, struct audit_state *state)
{
	struct looking l = { .cluster = c, .state = state };
	size_t n;
	const struct sim_program *programs = sim_host_programs(c->host, &n);

	memset(state->at, 0, c->audit->devices_n);
	memset(state->srst, 0, c->audit->devices_n);
	memset(state->load, 0, sizeof(state->load));
	for (const struct sim_program *p = programs; p < programs + n; p++) {
		const struct sdl_program *running = sim_host_running(c->host, p);

		l.node = p->node;
		if (p->app == SDL_APP_CALLMANAGER)
			state_each_station(c->host, p, look_at_station, &l);
		if (p->app == SDL_APP_CTIMANAGER && running) {
			state->load[p->node].devices_open =
				sdl_program_counter(running, COUNTER_DEVICES_OPEN);
			state->load[p->node].connections =
				sdl_program_counter(running, COUNTER_CTI_CONNECTION_ACTIVE);
		}
	}
	for (size_t i = 0; i < c->audit->apps_n; i++)
		state->apps[i] = audit_stand_in_state(c, i);
	return l.stale;
}

/* ---- failing ------------------------------------------------------------------------- */

/* The longest time that something can wait before it tries again. The stand-ins' user has no Controlled
 * Devices, so their number does not lengthen a login. */
static int64_t retry_ns(const struct audit_cluster *c, const struct audit_state *state)
{
	struct param_set params;
	int64_t ns, longest = 0;

	sim_host_params(c->host, 0, &params);
	ns = param_ns(&params, PARAM_STATION_RETRY_INTERVAL) +
	     param_ns(&params, PARAM_SRST_REGISTRATION_TIME) +
	     param_ns(&params, PARAM_SDL_LINK_KEEPALIVE_TIMEOUT);
	for (size_t i = 0; i < c->audit->apps_n; i++) {
		const uint8_t *list = c->audit->apps[i].ctimanagers;
		int64_t round = param_ns(&params, PARAM_PROVIDER_RETRY_INTERVAL) +
				param_ns(&params, PARAM_SOCKET_CONNECT_TIMEOUT) *
					(int64_t)strnlen((const char *)list, CTI_CTIMANAGERS_MAX);

		if (!state->apps[i].ctimanager && round > longest)
			longest = round;
	}
	return ns + longest + param_ns(&params, PARAM_PROVIDER_OPEN_TIME);
}

/* A phone notices at its next keepalive, and may then try each member of its group in vain. An
 * application notices after two heartbeats. */
int64_t audit_cluster_silence_ns(const struct audit_cluster *c)
{
	const struct audit *a = c->audit;
	struct param_set params;
	int64_t longest, sccp_ns, sip_ns;

	sim_host_params(c->host, 0, &params);
	sccp_ns = param_ns(&params, PARAM_STATION_KEEPALIVE_INTERVAL) +
		  SIM_TOPOLOGY_MEMBERS * param_ns(&params, PARAM_STATION_TCP_RETRY_TIME);
	sip_ns = param_ns(&params, PARAM_SIP_STATION_KEEPALIVE_INTERVAL) +
		 SIM_TOPOLOGY_MEMBERS * STATION_SIP_TRANSACTION_S * AUDIT_SECOND_NS;
	longest = param_ns(&params, PARAM_DESIRED_SERVER_HEARTBEAT_INTERVAL);
	if (longest < param_ns(&params, PARAM_HEARTBEAT_MIN))
		longest = param_ns(&params, PARAM_HEARTBEAT_MIN);
	longest = a->apps_n ? 3 * longest : 0;
	for (const struct audit_device *d = a->devices; d < a->devices + a->devices_n; d++)
		if (d->is->kind == SIM_PHONE && (d->is->sip ? sip_ns : sccp_ns) > longest)
			longest = d->is->sip ? sip_ns : sccp_ns;
	return longest;
}

/* A limited registration rate needs further rounds. */
static int64_t rounds_max(const struct audit_cluster *c, int64_t round_ns)
{
	struct param_set params;
	int64_t rate;

	sim_host_params(c->host, 0, &params);
	rate = param_value(&params, PARAM_STATION_REGISTRATION_RATE);
	return ROUNDS_MAX +
	       (rate ? (int64_t)c->audit->devices_n * AUDIT_SECOND_NS / rate / round_ns : 0);
}

/* The cluster has settled when a whole round of retries has not changed the load of any node. */
int audit_cluster_settle(struct audit_cluster *c, int64_t first_ns, struct audit_state *state,
			 struct sim_error *err)
{
	struct audit_load before[AUDIT_NODES];
	const int64_t end_ns = sim_host_now(c->host) + first_ns + STALE_MAX_NS;
	int64_t changes = 0;

	if (audit_cluster_advance(c, first_ns, err) < 0)
		return -1;
	look(c, state);
	while (changes < rounds_max(c, retry_ns(c, state))) {
		const int64_t round_ns = retry_ns(c, state);
		bool stale;

		if (state == audit_healthy(c->audit))
			sim_progress_show(&c->audit->progress, "Registering %zu devices",
					  c->audit->devices_n);
		memcpy(before, state->load, sizeof(before));
		if (audit_cluster_advance(c, round_ns, err) < 0)
			return -1;
		stale = look(c, state);
		/* Registrations expire over several keepalive intervals, however short a round is. */
		if (!stale && !memcmp(before, state->load, sizeof(before)))
			return 0;
		changes += !stale || sim_host_now(c->host) > end_ns;
	}
	return sim_fail(err, SIM_UNKNOWN, "the cluster does not settle");
}

int audit_cluster_inject(struct audit_cluster *c, const struct audit_failure *f,
			 struct sim_error *err)
{
	struct sim_program *failing[SIM_PROGRAMS_MAX];
	size_t n, failing_n = 0;
	struct sim_program *programs = sim_host_programs(c->host, &n);

	c->failure = f;
	c->isolated = f->wan;
	if (f->step)
		return audit_shut_down(c, f->step, err);
	if (f->wan)
		return audit_wan_fail(c, f->wan, err);
	for (struct sim_program *p = programs; p < programs + n; p++)
		if (!srst_is_router(p->node) &&
		    ((p->app == SDL_APP_CALLMANAGER && audit_has(f->callmanagers, p->node)) ||
		     (p->app == SDL_APP_CTIMANAGER && audit_has(f->ctimanagers, p->node))))
			failing[failing_n++] = p;
	return sim_host_kill_all(c->host, failing, failing_n, err);
}

int audit_cluster_fail(struct audit_cluster *c, const struct audit_failure *f,
		       struct sim_error *err)
{
	const int64_t began_ns = sim_host_now(c->host);

	if (audit_cluster_inject(c, f, err) < 0 ||
	    audit_cluster_settle(c, AUDIT_SECOND_NS, f->state, err) < 0)
		return -1;
	if (f->scope != AUDIT_HEALTHY)
		f->state->recovery_s = audit_measure(c, began_ns, f->state, f->state->recovery);
	return audit_call_all(c, f->state, err);
}

int audit_cluster_power_off(struct audit_cluster *c, const struct audit_failure *f,
			    struct sim_error *err)
{
	struct audit *a = c->audit;
	const int64_t began_ns = sim_host_now(c->host);
	struct audit_state state = { .at = audit_alloc(a, a->devices_n, 1),
				     .srst = audit_alloc(a, a->devices_n, sizeof(bool)),
				     .apps = audit_alloc(a, a->apps_n, sizeof(*state.apps)) };

	if (sim_host_power_off(c->host, (uint8_t)__builtin_ctz(f->nodes), err) < 0 ||
	    audit_cluster_settle(c, audit_cluster_silence_ns(c), &state, err) < 0)
		return -1;
	audit_measure(c, began_ns, &state, f->state->power_loss);
	return 0;
}
