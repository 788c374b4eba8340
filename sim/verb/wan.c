#include "sim/verb/wan.h"

#include <stdlib.h>

#include "common/db/db_sip.h"
#include "sim/base/json_text.h"
#include "sim/base/table.h"
#include "sim/host/fault/outside_cut.h"
#include "sim/host/fault/wan.h"
#include "sim/verb/outside_peer.h"
#include "sim/state/explain.h"

#define FLAP_MIN_NS INT64_C(10000000)

static const struct sim_topology *topology_of(const struct sim_host *host)
{
	return sim_host_options(host)->topology;
}

static int site_of(struct sim_call *call)
{
	return sim_site_number(topology_of(call->host), call->args[0], call->err);
}

static void locate(struct sim_host *host, const char *name, unsigned site)
{
	struct sim_outside_peer peer = { .addresses_n = 0 };

	snprintf(peer.name, sizeof(peer.name), "%s", name);
	sim_outside_peer_locate(host, &peer);
	for (size_t i = 0; i < peer.addresses_n; i++)
		sim_wan_add_peer(host, peer.addresses[i], site);
}

/* Only the CallManagers know the address of an outside phone, and they cannot be asked while a
 * program is paused at a breakpoint. The far end of a trunk is at the site of its pool. */
static void locate_outside_peers(struct sim_host *host)
{
	if (sim_host_standing(host) && !sim_host_is_virtual(host))
		return;
	for (size_t i = 0; i < topology_of(host)->sip_trunks_n; i++) {
		const struct db_trunk *trunk = &topology_of(host)->sip_trunks[i];

		locate(host, trunk->name, sim_site_of_pool(topology_of(host), trunk->pool, NULL));
	}
	for (size_t i = 0; i < topology_of(host)->devices_n; i++) {
		const struct sim_device *d = &topology_of(host)->devices[i];

		if (d->outside)
			locate(host, d->name, sim_wan_site_of_device(host, d, NULL));
	}
}

/* In an export, many locations may be those of single devices. */
static void warn_if_empty(const struct sim_call *call, unsigned site)
{
	const struct sim_site *s = &topology_of(call->host)->sites[site - 1];
	size_t n;
	const struct sim_program *programs = sim_host_programs(call->host, &n);
	bool used = s->pools_n > 0;

	for (size_t i = 0; i < n; i++)
		used |= !programs[i].removed &&
			sim_wan_site_of(call->host, programs[i].node) == site;
	if (!used && call->interactive)
		fprintf(call->out,
			"warning: no node, pool or application is at %s, so nothing is isolated.\n"
			"A device is at the site of its pool: rehome admin change pool POOL "
			"--site NAME\n",
			s->name);
}

int sim_do_fail_wan(struct sim_call *call)
{
	const int site = site_of(call);

	if (site < 0)
		return -1;
	locate_outside_peers(call->host);
	warn_if_empty(call, (unsigned)site);
	return sim_wan_set(call->host, (unsigned)site, true, call->err);
}

int sim_do_restore_wan(struct sim_call *call)
{
	const int site = site_of(call);

	return site < 0 ? -1 : sim_wan_set(call->host, (unsigned)site, false, call->err);
}

int sim_do_flap_wan(struct sim_call *call)
{
	const int site = site_of(call);
	const struct sim_flap flap = {
		.down_ns = sim_time_parse(call->args[1]),
		.up_ns = sim_time_parse(call->args[2]),
		.count = call->args[3] ? strtoull(call->args[3], NULL, 10) : 0,
	};

	if (site < 0)
		return -1;
	if (flap.down_ns < FLAP_MIN_NS || flap.up_ns < FLAP_MIN_NS)
		return sim_fail(call->err, SIM_USAGE, "%s: down and up must be at least 10ms",
				call->verb->name);
	locate_outside_peers(call->host);
	warn_if_empty(call, (unsigned)site);
	return sim_wan_flap(call->host, (unsigned)site, &flap, call->err);
}

/* ---- status ------------------------------------------------------------------------------ */

/* The nodes and applications that are at the site now. */
static json_t *members(struct sim_host *host, unsigned site, bool apps)
{
	const struct sim_topology *t = topology_of(host);
	json_t *names = json_array();
	size_t n;
	const struct sim_program *programs = sim_host_programs(host, &n);

	for (size_t i = 0; !apps && i < t->nodes_n; i++)
		if (sim_wan_site_of(host, (uint8_t)(i + 1)) == site)
			json_array_append_new(names, sim_json_text(t->nodes[i].name));
	for (size_t i = 0; apps && i < n; i++)
		if (programs[i].node >= SIM_NODE_APP_FIRST && !programs[i].removed &&
		    sim_wan_site_of(host, programs[i].node) == site)
			json_array_append_new(names, sim_json_text(programs[i].name));
	return names;
}

json_t *sim_site_json(struct sim_host *host, unsigned site)
{
	const struct sim_site *s = &topology_of(host)->sites[site - 1];
	const struct sim_wan_link *link = sim_wan_link(host, site);
	json_t *pools = json_array();

	for (size_t i = 0; i < s->pools_n; i++)
		json_array_append_new(pools, sim_json_text(s->pools[i].name));
	return json_pack("{s:o, s:s, s:b, s:o, s:o, s:o, s:o, s:i}", "name", sim_json_text(s->name),
			 "wan", link->failed ? "down" : "up", "flapping", link->next_ns != 0,
			 "nodes", members(host, site, false), "pools", pools, "apps",
			 members(host, site, true), "router",
			 s->router ? sim_json_text(s->router_name) : json_null(), "router_node",
			 s->router);
}

static void put_names(struct sdl_text *text, const json_t *site, const char *key)
{
	const json_t *names = json_object_get(site, key);

	sdl_text_put(text, "\t%s", json_array_size(names) ? "" : "-");
	for (size_t i = 0; i < json_array_size(names); i++)
		sdl_text_put(text, "%s%s", i ? "," : "",
			     json_string_value(json_array_get(names, i)));
}

void sim_sites_print(struct sim_host *host, FILE *out)
{
	const struct sim_topology *t = topology_of(host);
	struct sim_table *table;

	if (!sim_has_sites(t))
		return;
	table = sim_table_new();
	sim_table_row(table, "SITE\tWAN\tSINCE\tNODES\tPOOLS\tAPPLICATIONS");
	for (unsigned site = 1; site <= t->sites_n; site++) {
		const struct sim_wan_link *link = sim_wan_link(host, site);
		char row[900];
		struct sdl_text text = sdl_text_in(row, sizeof(row));
		json_t *json;

		if (!*sim_site_name(t, site))
			continue;
		json = sim_site_json(host, site);
		sdl_text_put(&text, "%s\t%s%s\t%s", sim_site_name(t, site),
			     link->failed ? "down" : "up", link->next_ns ? ", flapping" : "",
			     link->since_ns ? "" : "-");
		if (link->since_ns)
			sdl_text_put(&text, "%s",
				     state_seconds(sim_host_now(host) - link->since_ns).text);
		put_names(&text, json, "nodes");
		put_names(&text, json, "pools");
		put_names(&text, json, "apps");
		sim_table_row(table, "%s", row);
		json_decref(json);
	}
	fputc('\n', out);
	sim_table_print(&table, out);
	for (uint8_t node = 1; node <= (uint8_t)t->nodes_n; node++)
		if ((t->nodes_assumed >> node & 1) && sim_wan_site_of(host, node))
			fprintf(out,
				"%s is assumed to be at %s, because of its name or description.\n",
				t->nodes[node - 1].name,
				sim_site_name(t, sim_wan_site_of(host, node)));
}
