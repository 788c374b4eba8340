/* The sites, nodes, pools and devices of a film, as they are configured. */
#include "sim/state/film_private.h"

#include <stdio.h>
#include <string.h>

#include "common/db/db_login.h"
#include "common/db/db_sip.h"
#include "sim/base/json_text.h"
#include "sim/host/host_private.h"
#include "sim/topology/trunk_place.h"

static struct film_thing *cast(struct sim_film *f, enum film_kind kind, const char *name,
			       json_t *description)
{
	struct film_thing *thing = film_thing(f, kind, name, description);

	thing->cast = true;
	return thing;
}

static void copy_group(uint8_t to[STATE_GROUP_MAX], const struct db_group *group)
{
	memset(to, 0, STATE_GROUP_MAX);
	for (int i = 0; i < group->n_members; i++)
		to[i] = (uint8_t)group->members[i];
}

/* Only the database follows changes of groups. */
static const struct film_thing *cast_pool(struct sim_film *f, const char *name, const char *device,
					  const struct db_group *group)
{
	const struct sim_topology *t = f->host->options.topology;
	struct film_thing *pool = film_find(f, FILM_POOL, name);
	const struct sim_site_pool *entry;
	struct db_device d;

	if (pool && pool->cast)
		return pool;
	pool = cast(f, FILM_POOL, name, json_pack("[s, o]", "pool", sim_json_text(name)));
	pool->site = sim_site_of_pool(t, name, &entry);
	if (group) {
		copy_group(pool->group, group);
	} else if (state_configured(f->host->options.db, device, &d)) {
		copy_group(pool->group, &d.group);
		db_device_free(&d);
	}
	film_set_json(f, pool,
		      json_pack("{s:o, s:o, s:i}", "site",
				sim_json_text(sim_site_name(t, pool->site)), "group",
				film_group_json(pool->group), "router",
				entry && entry->srst ? t->sites[pool->site - 1].router : 0));
	return pool;
}

static struct film_thing *cast_device(struct sim_film *f, enum film_device_kind kind,
				      const char *name, const char *number,
				      const struct film_thing *pool)
{
	static const char *const kinds[] = { "phone", "port",	 "route point",	  "outside phone",
					     "trunk", "gateway", "media resource" };
	struct film_thing *device = cast(f, FILM_DEVICE, name,
					 json_pack("[s, o, o, i]", kinds[kind], sim_json_text(name),
						   sim_json_text(number), (int)pool->number));

	HASH_FIND_STR(f->state->subjects, name, device->subject);
	device->device = kind;
	device->pool = pool;
	device->site = pool->site;
	memcpy(device->group, pool->group, sizeof(device->group));
	film_touch(f, device);
	f->devices_n++;
	return device;
}

static bool allows_preservation(const struct sim_film *f)
{
	struct param_set params;

	sim_host_params(f->host, SIM_NODE_PHONES, &params);
	return param_value(&params, PARAM_PRESERVE_H323_CALLS);
}

static void cast_devices(struct sim_film *f, const struct sim_topology *t)
{
	for (const struct sim_device *d = t->devices; d && d < t->devices + t->devices_n; d++)
		cast_device(f, d->outside ? FILM_OUTSIDE : (enum film_device_kind)d->kind, d->name,
			    d->lines_n ? d->lines[0].dn : "",
			    cast_pool(f, d->pool ? d->pool : "", d->name, NULL));
	for (size_t i = 0; i < t->sip_trunks_n; i++) {
		const struct db_trunk *trunk = &t->sip_trunks[i];
		const struct film_thing *pool =
			cast_pool(f, trunk->pool ? trunk->pool : "", "", &trunk->group);

		cast_device(f, FILM_TRUNK, trunk->name, "", pool)->per_call = true;
	}
	for (size_t i = 0; i < t->gateways_n; i++) {
		const struct db_gateway *gateway = &t->gateways[i];
		struct db_group group = { .n_members = 0 };
		struct film_thing *thing;

		if (f->host->options.db)
			db_gateway_group(f->host->options.db, gateway, &group, NULL);
		thing = cast_device(f, FILM_GATEWAY, gateway->name, "",
				    cast_pool(f, gateway->pool ? gateway->pool : "", "", &group));
		copy_group(thing->group, &group);
		thing->per_call = !db_gateway_is_mgcp(gateway);
		thing->drops = thing->per_call && !(gateway->preserve && allows_preservation(f));
		thing->router = sim_gateway_router(t, gateway);
	}
	for (size_t i = 0; i < t->media_resources_n; i++) {
		const struct db_media_resource *r = &t->media_resources[i];
		struct db_group group = { .n_members = 0 };
		uint32_t nodes[SIM_TOPOLOGY_MEMBERS];

		for (size_t n = sim_resource_nodes(t, r, nodes), k = 0; k < n; k++)
			group.members[group.n_members++] = (int)nodes[k];
		cast_device(f, FILM_RESOURCE, r->name, "",
			    cast_pool(f, r->pool ? r->pool : "", "", &group))
			->site = sim_resource_site(t, r);
	}
}

/* Those without devices, except the one that every cluster has. */
static void cast_empty_pools(struct sim_film *f, const struct sim_topology *t)
{
	for (const struct sim_pool *p = t->pools; p && p < t->pools + t->pools_n; p++) {
		struct db_group group = { .n_members = 0 };

		for (const struct sim_group *g = t->groups; g && g < t->groups + t->groups_n; g++)
			for (size_t i = 0; i < g->nodes_n && !strcmp(g->name, p->group); i++)
				group.members[group.n_members++] =
					sim_topology_node(t, g->nodes[i]);
		if (strcmp(p->name, "Default") != 0)
			cast_pool(f, p->name, "", &group);
	}
}

static int add_name(void *names, const char *name)
{
	return json_array_append_new(names, sim_json_text(name));
}

static void cast_user(struct sim_film *f, const char *name)
{
	json_t *groups, *devices;
	struct param_set params;
	struct db_user user;

	if (db_user_by_id(f->host->options.db, name, &user, NULL))
		return;
	groups = json_array();
	for (unsigned bit = 1; db_group_name(bit); bit <<= 1)
		if (user.groups & bit)
			add_name(groups, db_group_name(bit));
	db_each_controlled(f->host->options.db, name, add_name, devices = json_array(), NULL);
	sim_host_params(f->host, 1, &params);
	film_set_json(f, cast(f, FILM_USER, name, json_pack("[s, o]", "user", sim_json_text(name))),
		      json_pack("{s:o, s:o, s:I}", "groups", groups, "devices", devices, "limit",
				(json_int_t)param_value(&params, PARAM_MAX_DEVICES_PER_PROVIDER)));
}

static void cast_login(struct sim_film *f, const char *phone)
{
	uint8_t nodes[DB_NODES_MAX];
	const int n = db_login_nodes(f->host->options.db, phone, nodes, NULL);
	json_t *all;

	if (n <= 0)
		return;
	all = json_array();
	for (int i = 0; i < n; i++)
		json_array_append_new(all, json_integer(nodes[i]));
	film_set_json(
		f, cast(f, FILM_LOGIN, phone, json_pack("[s, o]", "login", sim_json_text(phone))),
		json_pack("{s:o}", "nodes", all));
}

/* Each takes queries, so a large cluster has none of them. */
static void cast_users(struct sim_film *f, const struct sim_topology *t)
{
	if (!f->host->options.db || f->devices_n > FILM_SMALL_MAX)
		return;
	for (size_t i = 0; t->users_n <= FILM_SMALL_MAX && i < t->users_n; i++)
		cast_user(f, t->users[i].name);
	for (size_t i = 0; t->login_services_n && i < t->devices_n; i++)
		cast_login(f, t->devices[i].name);
}

/* A program gets a new name when its node does. */
static bool is_gone(struct sim_film *f, const struct film_thing *thing)
{
	if (thing->kind == FILM_PROGRAM)
		return !sim_host_program(f->host, FILM_NAME(thing));
	return (thing->kind <= FILM_POOL ||
		(thing->kind >= FILM_DEVICE && thing->kind <= FILM_LOGIN)) &&
	       !thing->cast;
}

/* NULL if the site has none. */
static json_t *directory_servers(const struct sim_topology *t, unsigned site)
{
	json_t *names = NULL;

	for (size_t i = 0; i < t->directory_servers_n; i++)
		if (sim_directory_site(t, &t->directory_servers[i]) == site)
			json_array_append_new(names = names ? names : json_array(),
					      sim_json_text(t->directory_servers[i].name));
	return names;
}

static void cast_configuration(struct sim_film *f)
{
	const struct sim_topology *t = f->host->options.topology;

	for (size_t i = 0; i < f->things_n; i++)
		f->things[i]->cast = false;
	f->devices_n = 0;
	for (unsigned site = 0; site <= t->sites_n; site++) {
		const char *name = sim_site_name(t, site);
		struct film_thing *thing =
			*name ? cast(f, FILM_SITE, name,
				     json_pack("[s, o]", "site", sim_json_text(name)))
			      : NULL;

		if (!thing)
			continue;
		thing->site = site;
		film_set_json(f, thing,
			      json_pack("{s:o, s:o*}", "id",
					sim_json_text(site ? t->sites[site - 1].id : ""),
					"directory", directory_servers(t, site)));
	}
	for (uint8_t node = 1; node <= (uint8_t)t->nodes_n; node++) {
		const char *name = t->nodes[node - 1].name;

		if (*name)
			film_set_json(
				f,
				cast(f, FILM_NODE, name,
				     json_pack("[s, o, i]", "node", sim_json_text(name), node)),
				json_pack("{s:o}", "site",
					  sim_json_text(sim_site_name(
						  t, sim_wan_site_of(f->host, node)))));
	}
	cast_devices(f, t);
	cast_empty_pools(f, t);
	cast_users(f, t);
	for (size_t i = 0; i < f->things_n; i++)
		if (is_gone(f, f->things[i]))
			film_set(f, f->things[i], NULL, 0);
}

void film_cast(struct sim_film *f)
{
	const struct sim_host *host = f->host;
	const bool configured = !f->things_n || f->cast_change != host->change;

	if (!configured && f->cast_programs == host->programs_n)
		return;
	for (const struct sim_program *is = host->programs; is < host->programs + host->programs_n;
	     is++) {
		const bool known = state_program_at(f->state, is->node, is->app);
		struct state_program *p = state_program_add(f->state, is->node, is->app, NULL);

		memcpy(p->name, is->name, sizeof(p->name));
		p->is = is;
		p->state = known ? p->state : SIM_DOWN;
	}
	film_outdate(f);
	json_decref(f->abilities);
	f->abilities = NULL;
	if (configured)
		cast_configuration(f);
	f->cast_programs = host->programs_n;
	f->cast_change = host->change;
	f->cast_ns = sim_host_now(host);
	f->programs_dirty = true;
}
