/* Power and network of the simulated phones. */
#include "sim/host/fault/wiring.h"

#include <stdio.h>
#include <stdlib.h>
#include <uthash.h>

#include "common/base/checked.h"
#include "common/msg/address.h"
#include "sim/host/barrier.h"
#include "sim/host/gateway.h"
#include "sim/host/host_private.h"
#include "sim/topology/trunk_place.h"

struct unplugged {
	UT_hash_handle hh;
	char name[];
};

struct sim_wiring {
	struct sim_isolation network;
	struct unplugged *unplugged;
	bool announced; /* `network` has differed from its default */
};

static struct sim_wiring *wiring_of(struct sim_host *host)
{
	if (!host->wiring)
		host->wiring = checked_calloc(1, sizeof(*host->wiring));
	return host->wiring;
}

/* NULL if the program has no phones yet. It gets everything with them then. */
static struct sim_program *running_phones(struct sim_host *host)
{
	struct sim_program *p = sim_host_program_at(host, SIM_NODE_PHONES, SDL_APP_PHONES);

	return p && !host->plug && p->was_ready ? p : NULL;
}

/* ---- single phones ---- */

static struct unplugged *find(const struct sim_host *host, const char *phone)
{
	struct unplugged *u = NULL;

	if (host->wiring)
		HASH_FIND_STR(host->wiring->unplugged, phone, u);
	return u;
}

bool sim_host_is_unplugged(const struct sim_host *host, const char *phone)
{
	return find(host, phone) != NULL;
}

bool sim_wiring_describe(struct sim_host *host, const struct sim_device *phone,
			 struct sim_wiring_message *m)
{
	const struct sim_site_pool *pool;
	const unsigned site = sim_wan_site_of_device(host, phone, &pool);

	*m = (struct sim_wiring_message){ PHONE_WIRING__INIT, PHONE_SRST__INIT };
	m->wiring.has_site = site != 0;
	m->wiring.site = site;
	if (pool && pool->srst && !sim_device_is_voice_mail(phone)) {
		m->srst.node = host->options.topology->sites[site - 1].router;
		m->srst.has_monitor_s = pool->connection_monitor_s >= 0;
		m->srst.monitor_s = (uint32_t)pool->connection_monitor_s;
		m->wiring.srst = &m->srst;
	}
	m->wiring.phone = (char *)(uintptr_t)phone->name;
	m->wiring.has_off = m->wiring.off = sim_host_is_unplugged(host, phone->name);
	return m->wiring.has_off || m->wiring.has_site || m->wiring.srst;
}

void sim_host_rewire(struct sim_host *host, const struct sim_device *phone)
{
	struct sim_program *p = running_phones(host);
	struct sim_wiring_message m;
	struct sim_error unread;

	sim_wiring_describe(host, phone, &m);
	if (p)
		sim_host_post(host, p, PHONES_PHONE_INIT, SIG_PhoneWiring, &m.wiring, &unread);
}

void sim_host_regroup(struct sim_host *host, const struct sim_device *phone, const uint32_t *group,
		      size_t n)
{
	struct sim_program *p = running_phones(host);
	PhoneGroup m = PHONE_GROUP__INIT;
	struct sim_error unread;

	m.phone = (char *)phone->name;
	m.group = (uint32_t *)group;
	m.n_group = n;
	if (p)
		sim_host_post(host, p, PHONES_PHONE_INIT, SIG_PhoneGroup, &m, &unread);
}

void sim_wiring_power_off_bridge(struct sim_host *host, uint8_t node)
{
	struct sim_program *p = running_phones(host);
	PhoneWiring m = PHONE_WIRING__INIT;
	struct sim_error unread;
	char name[16];

	snprintf(name, sizeof(name), SIM_BRIDGE_NAME, (unsigned)node);
	m.phone = name;
	m.has_off = m.off = true;
	if (p)
		sim_host_post(host, p, PHONES_PHONE_INIT, SIG_PhoneWiring, &m, &unread);
}

static void forget(struct sim_host *host, const char *name)
{
	struct unplugged *u = find(host, name);

	if (u)
		HASH_DEL(host->wiring->unplugged, u);
	free(u);
}

void sim_wiring_forget(struct sim_host *host, const char *phone)
{
	if (find(host, phone))
		sim_fault_log(host, FAULT_PLUG, .a = phone);
	forget(host, phone);
}

static int set_unplugged(struct sim_host *host, const char *name, bool unplugged,
			 struct sim_error *err)
{
	const size_t len = strlen(name);
	struct unplugged *u;

	if (sim_host_is_unplugged(host, name) == unplugged)
		return sim_fail(err, SIM_USAGE, "%s is already %s", name,
				unplugged ? "unplugged" : "plugged in");
	sim_fault_log(host, unplugged ? FAULT_UNPLUG : FAULT_PLUG, .a = name);
	if (unplugged) {
		u = checked_calloc(1, sizeof(*u) + len + 1);
		memcpy(u->name, name, len);
		wiring_of(host);
		HASH_ADD_KEYPTR(hh, host->wiring->unplugged, u->name, (unsigned)len, u);
	} else {
		forget(host, name);
	}
	return 0;
}

int sim_host_unplug(struct sim_host *host, const struct sim_device *phone, bool unplugged,
		    struct sim_error *err)
{
	if (set_unplugged(host, phone->name, unplugged, err) < 0)
		return -1;
	sim_host_rewire(host, phone);
	return 0;
}

int sim_host_unplug_gateway(struct sim_host *host, const char *gateway, bool unplugged,
			    struct sim_error *err)
{
	if (set_unplugged(host, gateway, unplugged, err) < 0)
		return -1;
	if (sim_topology_resource(host->options.topology, gateway))
		sim_host_plug_resource(host, gateway);
	else
		sim_host_plug_gateway(host, gateway);
	return 0;
}

void sim_host_plug_all(struct sim_host *host)
{
	const struct sim_topology *t = host->options.topology;
	struct sim_error unread;

	for (size_t i = 0; host->wiring && host->wiring->unplugged && i < t->devices_n; i++)
		if (sim_host_is_unplugged(host, t->devices[i].name))
			sim_host_unplug(host, &t->devices[i], false, &unread);
	for (size_t i = 0; host->wiring && host->wiring->unplugged && i < t->gateways_n; i++)
		sim_host_unplug_gateway(host, t->gateways[i].name, false, &unread);
	for (size_t i = 0; host->wiring && host->wiring->unplugged && i < t->media_resources_n; i++)
		sim_host_unplug_gateway(host, t->media_resources[i].name, false, &unread);
}

/* ---- the network ---- */

struct sim_isolation *sim_host_network(struct sim_host *host)
{
	return &wiring_of(host)->network;
}

void sim_host_post_network(struct sim_host *host, struct sim_program *program, uint8_t type)
{
	struct sim_isolation *network = sim_host_network(host);
	SimNetwork m = SIM_NETWORK__INIT;
	uint32_t sites[UINT8_MAX + 1];
	uint8_t small[UINT8_MAX + 1];
	bool wide = false;
	struct sim_error unread;

	for (size_t i = 0; i <= UINT8_MAX; i++) {
		small[i] = (uint8_t)(sites[i] = network->site[i]);
		m.site.len = sites[i] ? i + 1 : m.site.len;
		wide = wide || sites[i] > UINT8_MAX;
	}
	m.site.data = small;
	m.has_site = m.site.len > 0;
	m.node_site = sites;
	m.n_node_site = wide ? m.site.len : 0;
	for (size_t i = 0; i < sizeof(network->isolated); i++)
		if (i < sizeof(m.isolated))
			m.isolated |= (uint64_t)network->isolated[i] << 8 * i;
		else if (network->isolated[i])
			m.isolated_sites = (ProtobufCBinaryData){ i + 1, network->isolated };
	m.has_isolated_sites = m.isolated_sites.len > 0;
	m.has_isolated = m.has_lost = true;
	m.lost = network->lost;
	sim_host_post(host, program, type, SIG_SimNetwork, &m, &unread);
}

void sim_host_network_changed(struct sim_host *host)
{
	struct sim_program *p = running_phones(host);

	wiring_of(host)->announced = true;
	if (p)
		sim_host_post_network(host, p, PHONES_PHONE_INIT);
}

/* TCP needs both directions. */
static uint64_t lost_nodes(struct sim_host *host, const struct sim_program *phones)
{
	uint64_t lost = 0;

	for (size_t i = 0; i < host->programs_n; i++) {
		const struct sim_program *p = &host->programs[i];

		if (p->app == SDL_APP_CALLMANAGER &&
		    (sim_host_is_blocked(host, phones, p) || sim_host_is_blocked(host, p, phones)))
			lost |= UINT64_C(1) << p->node;
	}
	return lost;
}

void sim_wiring_paths_changed(struct sim_host *host)
{
	const struct sim_program *phones = running_phones(host);
	struct sim_isolation *network = sim_host_network(host);

	if (!phones || lost_nodes(host, phones) == network->lost)
		return;
	network->lost = lost_nodes(host, phones);
	sim_host_network_changed(host);
}

void sim_wiring_begin(struct sim_host *host, struct sim_program *phones)
{
	struct sim_wiring *w = wiring_of(host);

	w->network.lost = lost_nodes(host, phones);
	if (w->announced || w->network.lost)
		sim_host_network_changed(host);
}

void sim_wiring_free(struct sim_host *host)
{
	while (host->wiring && host->wiring->unplugged)
		forget(host, host->wiring->unplugged->name);
	free(host->wiring);
	host->wiring = NULL;
}
