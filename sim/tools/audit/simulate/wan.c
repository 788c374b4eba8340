/* The sites of the simulated cluster, and their WAN failures. Site i of the audit has the number i + 1,
 * so that the main site has a link too. All sites share one SRST router. Branches do not affect each
 * other, so all are behind one further link. */
#include "sim/tools/audit/simulate/simulation.h"

#include <stdlib.h>

#include "common/base/srst.h"
#include "common/msg/address.h"
#include "common/msg/messages.h"
#include "sim/host/fault/wan.h"
#include "sim/host/fault/wiring.h"
#include "sim/tools/audit/simulate/service.h"
#include "sim/tools/audit/simulate/sites.h"

#define STEP_NS	  (AUDIT_SECOND_NS / 200)
#define STEPS_MAX 100000

static size_t index_of(const struct audit *a, const struct audit_site *site)
{
	return audit_is_branch(site) ? a->sites_n : (size_t)(site - a->sites);
}

void audit_wan_configure(struct audit_cluster *c)
{
	struct audit *a = c->audit;
	struct sim_topology *t = &c->topology;
	struct sim_site_pool *pools = audit_alloc(a, a->places_n, sizeof(*pools));

	t->pools = memcpy(audit_alloc(a, t->pools_n, sizeof(*t->pools)), t->pools,
			  t->pools_n * sizeof(*t->pools));
	t->sites = audit_alloc(a, t->sites_n = a->sites_n + 1, sizeof(*t->sites));
	t->gateways_n = 0; /* see gateway.h */
	t->sites_declared = t->sites_fixed = true;
	for (size_t i = 0; i < a->places_n; i++)
		t->sites[index_of(a, a->places[i].site)].pools_n++;
	for (size_t i = 0; i < t->sites_n; i++) {
		const char *name = audit_format(a, AUDIT_NAME "-site%zu", i + 1);
		const size_t n = t->sites[i].pools_n;

		t->sites[i] = (struct sim_site){ .name = name, .id = name, .pools = pools };
		pools += n;
	}
	for (const struct audit_place *p = a->places; p < a->places + a->places_n; p++) {
		struct sim_site *site = &t->sites[index_of(a, p->site)];

		site->pools[site->pools_n++] =
			(struct sim_site_pool){ p->pool, p->srst, p->monitor_s };
		if (p->srst) {
			site->router = SRST_NODE_SHARED;
			site->router_name = SIM_SHARED_ROUTER_SITE SIM_ROUTER_SUFFIX;
		}
	}
	sim_sites_link(t);
}

/* Does at once what the missed keepalives would do: the CallManager closes the connection, and the phone
 * starts again from the top of its group. Waiting would cost minutes of keepalives from all other phones. */
static int unplug(struct audit_cluster *c, const struct audit_device *d, struct sim_error *err)
{
	const uint8_t node = audit_healthy(c->audit)->at[d - c->audit->devices];
	StationClosed closed = STATION_CLOSED__INIT;

	closed.device_name = (char *)d->is->name;
	closed.below = UINT64_MAX;
	if (node && sim_host_post(c->host, sim_host_program_at(c->host, node, SDL_APP_CALLMANAGER),
				  d->is->sip ? CM_SIP_STATION_INIT : CM_STATION_INIT,
				  SIG_StationClosed, &closed, err) < 0)
		return -1;
	return sim_host_unplug(c->host, d->is, true, err);
}

static int set_plugs(struct audit_cluster *c, const struct audit_site *site, bool out,
		     struct sim_error *err)
{
	AUDIT_EACH_INDEX (i, &site->phones) {
		const struct audit_device *d = &c->audit->devices[i];

		if (!d->excluded &&
		    (out ? unplug(c, d, err) : sim_host_unplug(c->host, d->is, false, err)) < 0)
			return -1;
	}
	return 0;
}

int audit_wan_fail(struct audit_cluster *c, const struct audit_site *site, struct sim_error *err)
{
	const struct audit *a = c->audit;
	const unsigned isolated = (unsigned)index_of(a, site) + 1;

	for (unsigned node = 1; node <= a->topology->nodes_n; node++)
		if (audit_has(site->nodes, node))
			sim_wan_place(c->host, (uint8_t)node, isolated);
	for (size_t i = 0; i < a->apps_n; i++)
		if (a->apps[i].site == site)
			sim_wan_place(c->host, audit_stand_in_node(c, i), isolated);
	if (sim_wan_set(c->host, isolated, true, err) < 0)
		return -1;
	return audit_cluster_advance(c, audit_cluster_silence_ns(c), err);
}

/* ---- all branches at once ------------------------------------------------------------ */

/* Changes a parameter of the phones for the rest of this fork. */
static void set_for_phones(struct audit_cluster *c, enum param_id id, int64_t value)
{
	const struct sim_program *phones = sim_host_program(c->host, "phones");

	if (phones)
		sdl_program_set_param(sim_host_running(c->host, phones), id, value);
}

static int by_time(const void *left, const void *right)
{
	const int64_t l = **(int64_t *const *)left, r = **(int64_t *const *)right;

	return (l > r) - (l < r);
}

/* Delays the registrations in SRST as the queue of the site's own router would. */
static void apply_rate(struct audit_cluster *c, const struct audit_site *site,
		       const struct audit_state *state, int64_t rate)
{
	int64_t **times = (int64_t **)audit_alloc(c->audit, site->phones.n, sizeof(*times));
	const int64_t gap_ns = AUDIT_SECOND_NS / rate;
	size_t n = 0;

	AUDIT_EACH_INDEX (i, &site->phones)
		if (state->srst[i])
			times[n++] = &c->since_ns[i];
	qsort((void *)times, n, sizeof(*times), by_time);
	for (size_t i = 1; i < n; i++)
		if (*times[i] < *times[i - 1] + gap_ns)
			*times[i] = *times[i - 1] + gap_ns;
}

/* The shared router would make the phones of all branches wait in one queue. It therefore registers
 * them without delay, and the rate is applied to each branch afterward. */
int audit_wan_fail_branches(struct audit_cluster *c, struct audit_state *state,
			    struct sim_error *err)
{
	const struct audit *a = c->audit;
	const int64_t began_ns = sim_host_now(c->host);
	const int64_t rate = param_value(a->params, PARAM_STATION_REGISTRATION_RATE);

	c->all_branches = true;
	set_for_phones(c, PARAM_STATION_REGISTRATION_RATE, 0);
	if (sim_wan_set(c->host, (unsigned)a->sites_n + 1, true, err) < 0 ||
	    audit_cluster_settle(c, audit_cluster_silence_ns(c), state, err) < 0)
		return -1;
	for (const struct audit_site *s = a->sites; rate && s < a->sites + a->sites_n; s++)
		if (audit_is_branch(s))
			apply_rate(c, s, state, rate);
	audit_measure(c, began_ns, state, state->recovery);
	return 0;
}

/* ---- one local failure after another ------------------------------------------------- */

static int64_t registered(const struct audit_cluster *c)
{
	int64_t n = 0;

	for (uint8_t node = 1; node <= (uint8_t)c->topology.nodes_n; node++) {
		const struct sim_program *p =
			sim_host_program_at(c->host, node, SDL_APP_CALLMANAGER);
		const struct sdl_program *running = p ? sim_host_running(c->host, p) : NULL;

		if (running)
			n += sdl_program_counter(running, COUNTER_REGISTERED_HARDWARE_PHONES) +
			     sdl_program_counter(running, COUNTER_REGISTERED_OTHER_STATION_DEVICES);
	}
	return n;
}

/* The last step lets the other nodes and the applications learn of the registrations. */
static int await_return(struct audit_cluster *c, int64_t n, struct sim_error *err)
{
	for (unsigned i = 0; i < STEPS_MAX; i++) {
		const bool reached = registered(c) >= n;

		if (audit_cluster_advance(c, STEP_NS, err) < 0)
			return -1;
		if (reached)
			return 0;
	}
	return sim_fail(err, SIM_UNKNOWN, "the phones of %s do not return", c->isolated->name);
}

/* The return is not part of any result, and waiting for it would cost keepalives from all other phones. */
static int plug_in_again(struct audit_cluster *c, const struct audit_site *site, int64_t before,
			 struct sim_error *err)
{
	set_for_phones(c, PARAM_STATION_BOOT_TIME, 0);
	set_for_phones(c, PARAM_STATION_REGISTRATION_RATE, 0);
	return set_plugs(c, site, false, err) < 0 ? -1 : await_return(c, before, err);
}

int audit_fail_briefly(struct audit_cluster *c, const struct audit_failure *f, bool undo,
		       struct sim_error *err)
{
	const struct audit *a = c->audit;
	const int64_t before = registered(c);

	c->failure = f;
	c->isolated = f->wan;
	memcpy(f->state->load, audit_healthy(a)->load, sizeof(f->state->load));
	if (!f->wan)
		return audit_call_all(c, f->state, err);
	AUDIT_EACH_INDEX (i, &f->wan->phones)
		f->state->load[audit_healthy(a)->at[i]].registered--;
	if (set_plugs(c, f->wan, true, err) < 0 || audit_cluster_advance(c, STEP_NS, err) < 0)
		return -1;
	for (size_t i = 0; i < a->apps_n; i++)
		f->state->apps[i] = audit_stand_in_state(c, i);
	if (audit_call_all(c, f->state, err) < 0)
		return -1;
	return undo ? plug_in_again(c, f->wan, before, err) : 0;
}
