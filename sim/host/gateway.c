#include "sim/host/gateway.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>

#include "common/base/srst.h"
#include "common/log/alarm_stamp.h"
#include "common/msg/address.h"
#include "sim/host/fault/outside_cut.h"
#include "sim/host/fault/power.h"
#include "sim/host/fault/wiring.h"
#include "sim/host/host_private.h"
#include "sim/host/process_types.h"
#include "sim/topology/trunk_place.h"

#define DAY_S 86400

/* A GatewayPlug and what it points to. */
struct message {
	GatewayPlug plug;
	TrunkConfig srst;
	struct sim_srst_patterns patterns;
	uint32_t group[SIM_TOPOLOGY_MEMBERS], router;
	char site[16], *css;
};

/* The time of day is that of alarms. */
static uint32_t seconds_until(const struct sim_host *host, const char *hh_mm)
{
	const int64_t now_s =
		sim_host_is_virtual(host)
			? ALARM_VIRTUAL_START_MS / 1000 + sim_host_now(host) / 1000000000
			: (sim_record_epoch_ns() + sim_host_now(host)) / 1000000000;
	const long at_s =
		hh_mm && strlen(hh_mm) == strlen("hh:mm")
			? 3600 * strtol(hh_mm, NULL, 10) + 60 * strtol(hh_mm + 3, NULL, 10)
			: 0;

	return (uint32_t)((at_s + DAY_S - now_s % DAY_S) % DAY_S);
}

static void describe_srst(const struct db_gateway *g, struct message *m)
{
	TrunkConfig *srst = m->plug.srst = &m->srst;

	trunk_config__init(srst);
	sim_gateway_patterns(g, &m->patterns);
	snprintf(m->site, sizeof(m->site), SRST_PARTITION, m->plug.site);
	m->css = m->site;
	srst->name = m->plug.gateway;
	srst->node = &m->router;
	srst->n_node = 1;
	srst->css = &m->css;
	srst->n_css = m->router == SRST_NODE_SHARED;
	srst->has_significant_digits = g->significant_digits != DB_ALL_DIGITS;
	srst->significant_digits = (uint32_t)g->significant_digits;
	srst->prefix = (char *)g->prefix;
	srst->has_gateway = srst->gateway = srst->has_mgcp = true;
	srst->mgcp = m->plug.mgcp;
	srst->srst_pattern = m->patterns.pattern;
	srst->n_srst_pattern = m->patterns.n;
}

static void describe(struct sim_host *host, const struct db_gateway *g, struct message *m)
{
	const struct sim_topology *t = host->options.topology;
	GatewayPlug *plug = &m->plug;

	plug->mgcp = db_gateway_is_mgcp(g);
	plug->group = m->group;
	plug->n_group = sim_gateway_nodes(t, g, m->group);
	for (size_t i = 0; i < plug->n_group; i++)
		if (sim_host_is_cut_outside(
			    host,
			    sim_host_program_at(host, (uint8_t)m->group[i], SDL_APP_CALLMANAGER),
			    g->name))
			plug->cut |= UINT64_C(1) << m->group[i];
	plug->site = sim_site_of_pool(t, g->pool, NULL);
	plug->off = sim_host_is_unplugged(host, g->name);
	plug->channels = (uint32_t)g->channels;
	plug->answer = g->answer;
	plug->isdn = db_gateway_is_isdn(g);
	plug->preserve = g->preserve;
	plug->switchback = (GatewayPlug__Switchback)g->switchback;
	plug->switchback_s = plug->switchback == GATEWAY_PLUG__SWITCHBACK__SCHEDULED
				     ? seconds_until(host, g->switchback_time)
				     : 60 * (uint32_t)g->switchback_delay;
	m->router = sim_gateway_router(t, g);
	if (m->router)
		describe_srst(g, m);
}

static void post(struct sim_host *host, const char *name, const struct db_gateway *g)
{
	struct sim_program *phones = sim_host_program_at(host, SIM_NODE_PHONES, SDL_APP_PHONES);
	struct message m = { .plug = GATEWAY_PLUG__INIT };
	struct sim_error unread;

	if (!phones || host->plug || !phones->was_ready)
		return;
	m.plug.gateway = (char *)name;
	if (g && !strcmp(g->name, name))
		describe(host, g, &m);
	sim_host_post(host, phones, PHONES_PHONE_INIT, SIG_GatewayPlug, &m.plug, &unread);
}

void sim_host_plug_resource(struct sim_host *host, const char *name)
{
	const struct sim_topology *t = host->options.topology;
	const struct db_media_resource *r = name ? sim_topology_resource(t, name) : NULL;
	struct sim_program *phones = sim_host_program_at(host, SIM_NODE_PHONES, SDL_APP_PHONES);
	MediaResource m = MEDIA_RESOURCE__INIT;
	uint32_t group[SIM_TOPOLOGY_MEMBERS];
	struct sim_error unread;

	for (size_t i = 0; !name && i < t->media_resources_n; i++)
		sim_host_plug_resource(host, t->media_resources[i].name);
	if (!name || !phones || host->plug || !phones->was_ready)
		return;
	m.name = (char *)name;
	if (r && !strcmp(r->name, name)) {
		m.type = (MediaType)r->type;
		m.capacity = (uint32_t)r->capacity;
		m.has_host = m.has_site = m.has_off = true;
		m.host = sim_resource_host(t, r);
		m.site = sim_resource_site(t, r);
		m.group = group;
		m.n_group = sim_resource_nodes(t, r, group);
		m.off = sim_host_is_unplugged(host, name) ||
			(m.host && sim_host_power(host, (uint8_t)m.host) != SIM_POWER_ON);
	}
	sim_host_post(host, phones, PHONES_PHONE_INIT, SIG_MediaResourcePlug, &m, &unread);
}

void sim_host_plug_gateway(struct sim_host *host, const char *name)
{
	const struct sim_topology *t = host->options.topology;

	if (name)
		post(host, name, sim_topology_gateway(t, name));
	for (size_t i = 0; !name && i < t->gateways_n; i++)
		post(host, t->gateways[i].name, &t->gateways[i]);
}
