#include "sim/host/fault/wan.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "callmanager/base/process.h"
#include "common/base/checked.h"
#include "common/base/srst.h"
#include "common/db/db.h"
#include "common/msg/address.h"
#include "common/msg/messages.h"
#include "sim/host/barrier.h"
#include "sim/host/host_private.h"
#include "sim/host/fault/wiring.h"

/* Keeps the WAN's cuts of outside peers apart from the user's; see LinkFault. */
#define CUT_OWNER UINT8_MAX

static_assert(SIM_SITES_MAX < SIM_NETWORK_SITES, "SimNetwork has a bit for each site");

/* The device may be one of an earlier topology. */
unsigned sim_wan_site_of_device(const struct sim_host *host, const struct sim_device *device,
				const struct sim_site_pool **pool)
{
	const struct sim_topology *t = host->options.topology, *first = host->first;

	if (t != first && device >= first->devices && device < first->devices + first->devices_n &&
	    sim_topology_device(t, device->name))
		device = sim_topology_device(t, device->name);
	return sim_site_of_pool(t, device->pool, pool);
}

const struct sim_wan_link *sim_wan_link(const struct sim_host *host, unsigned site)
{
	return &host->wan.links[site];
}

unsigned sim_wan_site_of(const struct sim_host *host, uint8_t node)
{
	return host->wan.site_of[node];
}

unsigned sim_wan_site_seen(const struct sim_host *host, uint8_t node, unsigned from)
{
	return node == SRST_NODE_SHARED ? from : host->wan.site_of[node];
}

unsigned sim_wan_between(const struct sim_host *host, unsigned a, unsigned b)
{
	if (a == b)
		return 0;
	if (host->wan.links[a].failed)
		return a;
	return host->wan.links[b].failed ? b : 0;
}

bool sim_wan_separates(const struct sim_host *host, const struct sim_program *a,
		       const struct sim_program *b)
{
	return a->app != SDL_APP_PHONES && b->app != SDL_APP_PHONES &&
	       sim_wan_between(host, host->wan.site_of[a->node], host->wan.site_of[b->node]);
}

int64_t sim_wan_next(const struct sim_host *host)
{
	return host->wan.next_ns && !host->ending ? host->wan.next_ns : INT64_MAX;
}

static const char *name_of(const struct sim_host *host, unsigned site)
{
	return sim_site_name(host->options.topology, site);
}

static bool blocks(const struct sim_host *host, const void *arg, const struct sim_program *from,
		   const struct sim_program *to)
{
	(void)arg;
	return sim_wan_separates(host, from, to);
}

static void cut_peers(struct sim_host *host, struct sim_program *p)
{
	if (p->state == SIM_DOWN || srst_is_router(p->node) ||
	    (p->app != SDL_APP_CALLMANAGER && p->node < SIM_NODE_APP_FIRST))
		return;
	for (size_t i = 0; i < host->wan.peers_n; i++) {
		const struct sim_wan_peer *peer = &host->wan.peers[i];
		LinkFault fault = LINK_FAULT__INIT;
		struct sim_error unread;

		fault.node = CUT_OWNER;
		fault.app = SDL_APP_OUTSIDE;
		fault.has_cut = fault.has_ip = fault.has_port = true;
		fault.cut = sim_wan_between(host, host->wan.site_of[p->node], peer->site) != 0;
		fault.ip = peer->address.ip;
		fault.port = peer->address.port;
		sim_host_link_fault(host, p, NULL, &fault, &unread);
	}
}

void sim_wan_announce(struct sim_host *host, struct sim_program *program)
{
	const struct sim_app *app = sim_host_app_of(host, program);

	if (!host->wan.used)
		return;
	cut_peers(host, program);
	/* The media of other applications does not pass through Rehome. */
	if (app && !app->command && !app->callbacks)
		sim_host_post_network(host, program, ENDPOINT_MEDIA);
}

static void apply(struct sim_host *host)
{
	struct sim_isolation *isolation = sim_host_network(host);

	host->wan.used = true;
	memcpy(isolation->site, host->wan.site_of, sizeof(isolation->site));
	memset(isolation->isolated, 0, sizeof(isolation->isolated));
	for (unsigned site = 1; site < host->wan.links_n; site++)
		isolation->isolated[site / 8] |=
			(uint8_t)(host->wan.links[site].failed << site % 8);
	sim_host_add_barrier(host, blocks, NULL);
	sim_host_network_changed(host);
	sim_directory_update(host);
	for (size_t i = 0; i < host->programs_n; i++)
		sim_wan_announce(host, &host->programs[i]);
}

void sim_wan_add_peer(struct sim_host *host, struct sdl_address address, unsigned site)
{
	struct sim_wan *wan = &host->wan;
	size_t i = 0;

	while (i < wan->peers_n && !sdl_address_equal(wan->peers[i].address, address))
		i++;
	if (i == wan->peers_n)
		wan->peers = checked_realloc(wan->peers, ++wan->peers_n * sizeof(*wan->peers));
	wan->peers[i] = (struct sim_wan_peer){ address, site };
}

static void set_failed(struct sim_host *host, unsigned site, bool failed)
{
	struct sim_wan_link *link = &host->wan.links[site];

	if (link->failed == failed)
		return;
	link->failed = failed;
	link->since_ns = sim_host_now(host);
	sim_fault_log(host, failed ? FAULT_FAIL_WAN : FAULT_RESTORE_WAN,
		      .a = host->options.topology->sites[site - 1].id);
	apply(host);
}

static void schedule(struct sim_host *host, unsigned site, int64_t at_ns)
{
	struct sim_wan *wan = &host->wan;

	wan->links[site].next_ns = at_ns;
	wan->next_ns = 0;
	for (size_t i = 1; i < wan->links_n; i++)
		if (wan->links[i].next_ns && wan->links[i].next_ns < sim_wan_next(host))
			wan->next_ns = wan->links[i].next_ns;
}

int sim_wan_set(struct sim_host *host, unsigned site, bool failed, struct sim_error *err)
{
	const struct sim_wan_link *link = &host->wan.links[site];

	if (link->failed == failed && !link->next_ns)
		return sim_fail(err, SIM_USAGE, "the WAN link of %s is already %s",
				name_of(host, site), failed ? "down" : "up");
	schedule(host, site, 0);
	set_failed(host, site, failed);
	return 0;
}

void sim_wan_restore_all(struct sim_host *host)
{
	struct sim_error already_up;

	for (unsigned site = 1; site <= host->options.topology->sites_n; site++)
		sim_wan_set(host, site, false, &already_up);
}

int sim_wan_flap(struct sim_host *host, unsigned site, const struct sim_flap *flap,
		 struct sim_error *err)
{
	struct sim_wan_link *link = &host->wan.links[site];

	if (link->next_ns)
		return sim_fail(err, SIM_USAGE,
				"the WAN link of %s is already flapping; restore it first",
				name_of(host, site));
	link->flap = *flap;
	set_failed(host, site, true);
	schedule(host, site, sim_host_now(host) + flap->down_ns);
	return 0;
}

void sim_wan_advance(struct sim_host *host)
{
	for (unsigned site = 1; site < host->wan.links_n; site++) {
		struct sim_wan_link *link = &host->wan.links[site];

		if (!link->next_ns || link->next_ns > sim_host_now(host))
			continue;
		set_failed(host, site, !link->failed);
		/* Measured from now, so that a late harness does not skip a period. */
		if (link->failed)
			schedule(host, site, link->since_ns + link->flap.down_ns);
		else if (link->flap.count && --link->flap.count == 0)
			schedule(host, site, 0);
		else
			schedule(host, site, link->since_ns + link->flap.up_ns);
	}
}

void sim_wan_place(struct sim_host *host, uint8_t node, unsigned site)
{
	if (host->wan.site_of[node] == site)
		return;
	host->wan.site_of[node] = (uint16_t)site;
	if (host->wan.used)
		apply(host);
}

static void place_servers(struct sim_host *host)
{
	const struct sim_topology *t = host->options.topology;
	struct sim_wan *wan = &host->wan;

	wan->links = checked_realloc(wan->links, (t->sites_n + 1) * sizeof(*wan->links));
	while (wan->links_n <= t->sites_n)
		wan->links[wan->links_n++] = (struct sim_wan_link){ 0 };
	for (size_t i = 0; i < t->nodes_n; i++)
		wan->site_of[i + 1] = (uint16_t)sim_site_of_node(t, t->nodes[i].name);
	for (unsigned router = SRST_NODE_FIRST; router < SRST_NODE_SHARED; router++)
		wan->site_of[router] = (uint16_t)sim_site_of_router(t, router);
}

void sim_wan_init(struct sim_host *host)
{
	const struct sim_topology *t = host->options.topology;

	place_servers(host);
	for (size_t i = 0; i < t->sites_n; i++)
		if (t->sites[i].router &&
		    !sim_host_program_at(host, t->sites[i].router, SDL_APP_CALLMANAGER))
			sim_host_declare(host, t->sites[i].router, SDL_APP_CALLMANAGER,
					 t->sites[i].router_name, "");
}

void sim_wan_follow_sites(struct sim_host *host, const struct sim_topology *before)
{
	const struct sim_topology *t = host->options.topology;
	struct sim_wan *wan = &host->wan;

	place_servers(host);
	for (unsigned site = 1; site <= before->sites_n; site++) {
		if (*t->sites[site - 1].name)
			continue;
		if (wan->links[site].failed)
			sim_fault_log(host, FAULT_RESTORE_WAN, .a = before->sites[site - 1].id);
		wan->links[site].failed = false;
		schedule(host, site, 0);
	}
	for (unsigned node = SIM_NODE_APP_FIRST; node <= UINT8_MAX; node++)
		if (wan->site_of[node] && !*sim_site_name(t, wan->site_of[node]))
			wan->site_of[node] = 0;
	if (wan->used)
		apply(host);
}

void sim_wan_free(struct sim_host *host)
{
	free(host->wan.links);
	free(host->wan.peers);
}
