/* The default deadline of a failover check. It adds up the timers that can delay the result after the
 * faults so far, and no others, so that a check that cannot pass fails soon. */
#include <sys/param.h>

#include "common/base/srst.h"
#include "sim/host/host_private.h"
#include "sim/script/actions.h"
#include "sim/script/engine.h"
#include "sim/topology/site.h"
#include "sim/topology/trunk_place.h"
#include "sim/verb/expectation.h"

#define SECOND_NS      INT64_C(1000000000)
#define MARGIN_NS      (5 * SECOND_NS)
#define SIP_TIMEOUT_NS (32 * SECOND_NS) /* of a transaction */

struct timers {
	const struct engine *e;
	const struct sim_topology *t;
	const struct sim_device *device; /* NULL for a gateway, trunk or application */
	struct param_set params;
};

static int64_t timer(const struct timers *s, enum param_id id)
{
	return param_ns(&s->params, id);
}

static bool after(const struct timers *s, enum sim_fault_kind fault)
{
	return actions_has_fault(s->e->actions, fault);
}

static bool after_silence(const struct timers *s)
{
	return after(s, FAULT_FREEZE) || after(s, FAULT_POWER_OFF) || after(s, FAULT_CUT) ||
	       after(s, FAULT_SLOW) || after(s, FAULT_FAIL_WAN) || after(s, FAULT_UNPLUG);
}

static int64_t keepalive_ns(const struct timers *s)
{
	return timer(s, s->device && s->device->sip && !s->device->outside
				? PARAM_SIP_STATION_KEEPALIVE_INTERVAL
				: PARAM_STATION_KEEPALIVE_INTERVAL);
}

/* Until a program that was started, or a phone that was reset, is in service. */
static int64_t start_ns(const struct timers *s)
{
	const int64_t rate = param_value(&s->params, PARAM_STATION_REGISTRATION_RATE);

	return (after(s, FAULT_POWER_OFF) ? timer(s, PARAM_NODE_BOOT_TIME) : 0) +
	       MAX(timer(s, PARAM_CCM_START_TIME), timer(s, PARAM_CTIM_START_TIME)) +
	       timer(s, PARAM_STATION_BOOT_TIME) + timer(s, PARAM_STATION_RETRY_INTERVAL) +
	       timer(s, PARAM_REPLICATION_CATCH_UP_TIME) +
	       (rate ? (int64_t)s->t->devices_n * SECOND_NS / rate : 0);
}

/* Until a phone has given up its silent CallManagers, or has found a better one by polling. */
static int64_t phone_ns(const struct timers *s)
{
	const bool own = param_value(&s->params, PARAM_STATION_OWN_KEEPALIVES) ||
			 s->device->outside || after(s, FAULT_FAIL_WAN) || after(s, FAULT_UNPLUG);
	const int64_t retries = MAX(timer(s, PARAM_STATION_TCP_RETRY_TIME),
				    s->device->sip ? SIP_TIMEOUT_NS / s->params.speed : 0);
	const int64_t poll =
		MAX(keepalive_ns(s), timer(s, PARAM_STATION_STANDBY_KEEPALIVE_INTERVAL));
	/* A fault can begin just after a keepalive. */
	const int64_t missed = param_value(&s->params, PARAM_STATION_KEEPALIVES_MISSED_MAX) + 1;

	if (!own || !after_silence(s))
		return own ? poll : 0;
	return MAX(poll + timer(s, PARAM_STATION_AVOID_TIME), keepalive_ns(s) * missed) +
	       SIM_TOPOLOGY_MEMBERS * retries;
}

static int64_t srst_ns(const struct timers *s)
{
	const struct sim_site_pool *pool;

	if (!sim_site_of_pool(s->t, s->device->pool, &pool) || !pool || !pool->srst)
		return 0;
	if (!srst_is_router(sim_device_node(s->e->host, s->device->name)))
		return timer(s, PARAM_SRST_REGISTRATION_TIME);
	return timer(s, PARAM_SRST_REGISTRATION_TIME) +
	       MAX(keepalive_ns(s), timer(s, PARAM_STATION_STANDBY_KEEPALIVE_INTERVAL)) +
	       (pool->connection_monitor_s < 0
			? timer(s, PARAM_CONNECTION_MONITOR_DURATION)
			: pool->connection_monitor_s * SECOND_NS / s->params.speed);
}

static int64_t gateway_ns(const struct timers *s)
{
	return 2 * timer(s, PARAM_GATEWAY_KEEPALIVE_INTERVAL) +
	       MAX(timer(s, PARAM_MGCP_KEEPALIVE_TIMEOUT), timer(s, PARAM_H225_KEEPALIVE_TIMEOUT)) +
	       SIM_TOPOLOGY_MEMBERS * timer(s, PARAM_H225_CONNECT_TIMEOUT);
}

/* Until an application has given up a silent CTIManager, and has a provider at another. */
static int64_t provider_ns(const struct timers *s)
{
	const struct sim_host *host = s->e->host;
	int64_t beat = MAX(timer(s, PARAM_DESIRED_SERVER_HEARTBEAT_INTERVAL),
			   timer(s, PARAM_HEARTBEAT_MIN));
	int64_t managers = 1;

	for (size_t i = 0; i < host->programs_n; i++) {
		if (!host->apps[i])
			continue;
		beat = MAX(beat, host->apps[i]->heartbeat_s * SECOND_NS / s->params.speed);
		managers = MAX(managers, (int64_t)host->apps[i]->ctimanagers_n);
	}
	return (after_silence(s) ? 3 * beat + managers * timer(s, PARAM_SOCKET_CONNECT_TIMEOUT)
				 : 0) +
	       timer(s, PARAM_PROVIDER_RETRY_INTERVAL) + timer(s, PARAM_PROVIDER_OPEN_TIME) +
	       (int64_t)s->t->directory_servers_n * timer(s, PARAM_DIRECTORY_SERVER_TIMEOUT) +
	       timer(s, PARAM_PROVIDER_OPEN_DEVICE_TIME) * (int64_t)s->t->devices_n;
}

/* Until a number is complete, or a call is forwarded or comes back from its park number. */
static int64_t call_ns(const struct timers *s)
{
	int64_t ns = MAX(timer(s, PARAM_T302_TIMER), timer(s, PARAM_OFFHOOK_FIRST_DIGIT_TIMER));

	ns = MAX(ns, timer(s, PARAM_FORWARD_NO_ANSWER_TIMER));
	ns = MAX(ns, timer(s, PARAM_NEW_CALL_ACCEPT_TIMER));
	for (size_t i = 0; i < s->t->devices_n; i++)
		for (size_t k = 0; k < s->t->devices[i].lines_n; k++)
			ns = MAX(ns,
				 s->t->devices[i].lines[k].ring_s * SECOND_NS / s->params.speed);
	return MAX(ns, s->t->park_numbers_n ? timer(s, PARAM_CALL_PARK_REVERSION_TIMER) : 0);
}

static int64_t party_ns(struct timers *s, enum sim_expected kind, const char *name)
{
	const bool of_call = kind != EXPECT_NODE && kind != EXPECT_FAILOVER && kind != EXPECT_READY;
	int64_t ns = MARGIN_NS + start_ns(s) + (of_call ? call_ns(s) : 0);

	s->device = sim_topology_device(s->t, name);
	if (!s->e->host->fault_seq)
		return ns + (kind == EXPECT_READY ? provider_ns(s) : 0);
	if (after_silence(s))
		ns += timer(s, PARAM_SDL_LINK_KEEPALIVE_TIMEOUT);
	if (s->device && s->device->kind == SIM_PHONE)
		ns += phone_ns(s) + srst_ns(s);
	else if (sim_topology_gateway(s->t, name))
		ns += gateway_ns(s);
	if (kind == EXPECT_FAILOVER || kind == EXPECT_READY ||
	    (s->device && s->device->kind != SIM_PHONE))
		ns += provider_ns(s);
	return ns;
}

int64_t deadline_default(const struct engine *e, const struct sim_expectation *x)
{
	struct timers s = { .e = e, .t = engine_topology(e) };
	int64_t ns = 0;

	/* A node can have its own values. */
	for (size_t node = 0; node <= s.t->nodes_n; node++) {
		sim_host_params(e->host, (uint8_t)node, &s.params);
		s.params.speed = MAX(s.params.speed, 1);
		for (int i = 0; i < 2; i++) {
			const int64_t party = party_ns(&s, x->kind, i ? x->other : x->subject);

			ns = MAX(ns, party);
		}
	}
	return ns;
}
