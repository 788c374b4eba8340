#include "sim/state/deadline.h"

#include <sys/param.h>

#include "sim/host/host_private.h"
#include "sim/topology/site.h"
#include "sim/topology/trunk_place.h"

#define SECOND_NS      INT64_C(1000000000)
#define MARGIN_NS      (5 * SECOND_NS)
#define SIP_TIMEOUT_NS (32 * SECOND_NS) /* of a transaction */

struct timers {
	const struct sim_host *host;
	const struct sim_topology *t;
	struct param_set params;
};

static int64_t timer(const struct timers *s, enum param_id id)
{
	return param_ns(&s->params, id);
}

static bool after(const struct timers *s, enum sim_fault_kind fault)
{
	return s->host->faults_logged[fault];
}

static bool after_silence(const struct timers *s)
{
	return after(s, FAULT_FREEZE) || after(s, FAULT_POWER_OFF) || after(s, FAULT_CUT) ||
	       after(s, FAULT_SLOW) || after(s, FAULT_FAIL_WAN) || after(s, FAULT_UNPLUG);
}

static int64_t keepalive_ns(const struct timers *s, bool sip)
{
	return timer(s,
		     sip ? PARAM_SIP_STATION_KEEPALIVE_INTERVAL : PARAM_STATION_KEEPALIVE_INTERVAL);
}

static int64_t poll_ns(const struct timers *s, bool sip)
{
	return MAX(keepalive_ns(s, sip), timer(s, PARAM_STATION_STANDBY_KEEPALIVE_INTERVAL));
}

static int64_t service_ns(const struct timers *s)
{
	const struct sim_host *host = s->host;
	int64_t ns = MAX(timer(s, PARAM_CCM_START_TIME), timer(s, PARAM_CTIM_START_TIME));

	for (const struct sim_program *p = host->programs; p < host->programs + host->programs_n;
	     p++)
		if (p->node <= SDL_NODES_MAX &&
		    (p->app == SDL_APP_CTI || p->app == SDL_APP_MANAGEMENT))
			ns = MAX(ns, timer(s, PARAM_WEB_START_TIME));
	return ns;
}

/* Until a program that was started, or a phone that was reset, is in service. */
static int64_t start_ns(const struct timers *s)
{
	const int64_t rate = param_value(&s->params, PARAM_STATION_REGISTRATION_RATE);

	return (after(s, FAULT_POWER_OFF) ? timer(s, PARAM_NODE_BOOT_TIME) : 0) + service_ns(s) +
	       timer(s, PARAM_STATION_BOOT_TIME) + timer(s, PARAM_STATION_RETRY_INTERVAL) +
	       timer(s, PARAM_REPLICATION_CATCH_UP_TIME) +
	       (rate ? (int64_t)s->t->devices_n * SECOND_NS / rate : 0);
}

/* Until a phone has given up its silent CallManagers, or has found a better one by polling. */
static int64_t phone_ns(const struct timers *s, bool sip)
{
	const int64_t retries = MAX(timer(s, PARAM_STATION_TCP_RETRY_TIME),
				    sip ? SIP_TIMEOUT_NS / s->params.speed : 0);
	/* A fault can begin just after a keepalive. */
	const int64_t missed = param_value(&s->params, PARAM_STATION_KEEPALIVES_MISSED_MAX) + 1;

	if (!after_silence(s))
		return poll_ns(s, sip);
	return MAX(poll_ns(s, sip) + timer(s, PARAM_STATION_AVOID_TIME),
		   keepalive_ns(s, sip) * missed) +
	       SIM_TOPOLOGY_MEMBERS * retries;
}

/* Until a phone of the pool has joined its SRST router, and has left it again. */
static int64_t srst_ns(const struct timers *s, const struct sim_site_pool *pool, bool sip)
{
	if (!pool || !pool->srst)
		return 0;
	return timer(s, PARAM_SRST_REGISTRATION_TIME) + poll_ns(s, sip) +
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
	const struct sim_host *host = s->host;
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

static int64_t party_ns(const struct timers *s, const char *name, unsigned needs)
{
	const struct sim_device *device = sim_topology_device(s->t, name);
	const struct sim_site_pool *pool = NULL;
	int64_t ns = 0;

	if (device && device->kind != SIM_PHONE)
		needs |= SIM_DEADLINE_PROVIDER;
	if (needs & SIM_DEADLINE_CALL)
		ns += call_ns(s);
	if (needs & SIM_DEADLINE_PROVIDER)
		ns += provider_ns(s);
	if (!s->host->fault_seq)
		return ns;
	if (sim_topology_gateway(s->t, name))
		return ns + gateway_ns(s);
	if (!device || device->kind != SIM_PHONE)
		return ns;
	sim_site_of_pool(s->t, device->pool, &pool);
	return ns + phone_ns(s, device->sip) + srst_ns(s, pool, device->sip);
}

/* The slowest kind of party, with a provider and a call. */
static int64_t cluster_ns(const struct timers *s)
{
	int64_t srst = 0, phone;

	if (!s->host->fault_seq)
		return call_ns(s) + provider_ns(s);
	for (const struct sim_site *site = s->t->sites; site && site < s->t->sites + s->t->sites_n;
	     site++)
		for (size_t i = 0; i < site->pools_n; i++)
			srst = MAX(srst, srst_ns(s, &site->pools[i], true));
	phone = MAX(phone_ns(s, false), phone_ns(s, true)) + srst;
	return call_ns(s) + provider_ns(s) + MAX(phone, gateway_ns(s));
}

/* party: NULL for the whole cluster. */
static int64_t deadline_ns(struct sim_host *host, const char *party, unsigned needs)
{
	struct timers s = { .host = host, .t = host->options.topology };
	int64_t longest_ns = SIM_DEADLINE_MIN_NS;

	/* A node can have its own values. */
	for (size_t node = 0; node <= s.t->nodes_n; node++) {
		int64_t ns = MARGIN_NS;

		sim_host_params(host, (uint8_t)node, &s.params);
		s.params.speed = MAX(s.params.speed, 1);
		ns += start_ns(&s) + (party ? party_ns(&s, party, needs) : cluster_ns(&s));
		if (after_silence(&s))
			ns += timer(&s, PARAM_SDL_LINK_KEEPALIVE_TIMEOUT);
		longest_ns = MAX(longest_ns, ns);
	}
	return longest_ns;
}

int64_t sim_deadline_of(struct sim_host *host, const char *party, unsigned needs)
{
	return deadline_ns(host, party, needs);
}

int64_t sim_deadline_of_cluster(struct sim_host *host)
{
	return deadline_ns(host, NULL, 0);
}
