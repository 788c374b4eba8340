/* The deadlines of a probe. They are upper bounds, which delay only a step that does not pass. */
#include "sim/script/drill/probe.h"
#include "sim/topology/site.h"

/* libcti may spend this long on CTIManagers that do not respond, with its default timers. */
#define CONNECTING_NS (60 * PROBE_SECOND)

static int64_t ns(const struct probe *p, enum param_id id)
{
	return param_ns(&p->params, id);
}

int64_t probe_link_ns(const struct probe *p)
{
	return ns(p, PARAM_SDL_LINK_KEEPALIVE_TIMEOUT) + ns(p, PARAM_SDL_LINK_KEEPALIVE_INTERVAL);
}

int64_t probe_detection_ns(const struct probe *p)
{
	const int64_t link = probe_link_ns(p);

	if (probe_view_login(&p->view) != PROBE_UNAWARE)
		return link;
	return link + 3 * PROBE_SECOND * p->view.heartbeat_s / p->params.speed;
}

/* The longest time for which a phone stays in SRST after its CallManager is back. */
static int64_t srst_ns(const struct probe *p)
{
	int64_t longest = 0;

	for (size_t i = 0; i < p->topology->sites_n; i++)
		for (size_t k = 0; k < p->topology->sites[i].pools_n; k++) {
			const struct sim_site_pool *pool = &p->topology->sites[i].pools[k];
			const int64_t wait = pool->connection_monitor_s < 0
						     ? ns(p, PARAM_CONNECTION_MONITOR_DURATION)
						     : pool->connection_monitor_s * PROBE_SECOND;

			if (pool->srst && wait > longest)
				longest = wait;
		}
	return longest;
}

int64_t probe_rehoming_ns(const struct probe *p)
{
	int64_t rate = param_value(&p->params, PARAM_STATION_REGISTRATION_RATE);
	int64_t total = probe_detection_ns(p) + ns(p, PARAM_STATION_RETRY_INTERVAL) + srst_ns(p);

	if (rate)
		total += 2 * PROBE_SECOND * (int64_t)p->topology->devices_n / rate;
	/* A phone detects the failure, avoids the node or stays in SRST, and then polls for it. */
	return total +
	       (param_value(&p->params, PARAM_STATION_KEEPALIVES_MISSED_MAX) + 1) *
		       ns(p, PARAM_STATION_KEEPALIVE_INTERVAL) +
	       ns(p, PARAM_STATION_TCP_RETRY_TIME) + ns(p, PARAM_STATION_AVOID_TIME) +
	       ns(p, PARAM_CONNECTION_MONITOR_DURATION) +
	       ns(p, PARAM_STATION_STANDBY_KEEPALIVE_INTERVAL) +
	       2 * ns(p, PARAM_SIP_STATION_KEEPALIVE_INTERVAL);
}

int64_t probe_opening_ns(const struct probe *p)
{
	return effects_opening_ns(p->topology, &p->params);
}

json_t *probe_timers_json(const struct probe *p)
{
	const int64_t phone_ns = 2 * ns(p, PARAM_STATION_KEEPALIVE_INTERVAL);

	return json_pack("{s:I, s:I, s:I, s:I, s:I}", "link",
			 (json_int_t)(probe_link_ns(p) / PROBE_SECOND), "phone",
			 (json_int_t)(phone_ns / PROBE_SECOND), "callmanager",
			 (json_int_t)(ns(p, PARAM_CCM_START_TIME) / PROBE_SECOND), "ctimanager",
			 (json_int_t)(ns(p, PARAM_CTIM_START_TIME) / PROBE_SECOND), "boot",
			 (json_int_t)(ns(p, PARAM_NODE_BOOT_TIME) / PROBE_SECOND));
}

/* The longer of a timer that the application has set, and its default. */
static int64_t own_ns(const struct probe *p, unsigned seconds, enum param_id id)
{
	int64_t own = seconds * PROBE_SECOND / p->params.speed;

	return own > ns(p, id) ? own : ns(p, id);
}

int64_t probe_retry_ns(const struct probe *p)
{
	return own_ns(p, p->view.retry_s, PARAM_PROVIDER_RETRY_INTERVAL);
}

int64_t probe_connecting_ns(const struct probe *p)
{
	int64_t round = probe_retry_ns(p) +
			__builtin_popcount(p->view.last_list) *
				own_ns(p, p->view.connect_timeout_s, PARAM_SOCKET_CONNECT_TIMEOUT);

	return (round > CONNECTING_NS ? round : CONNECTING_NS) + probe_opening_ns(p);
}
