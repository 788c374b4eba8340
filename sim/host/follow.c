/* A running cluster follows its database: what administrators add is there, what they remove goes.
 *
 * The programs hear of changes by themselves (DbChangeNotify); here is what is outside of them: which
 * nodes there are, and the hardware (follow_device.c) and sites (follow_site.c). The topology that the
 * cluster was started with stays as it was; what comes and goes is in a copy, made when the first does. */
#include "sim/host/activation.h"

#include <jansson.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "common/base/checked.h"
#include "common/db/db_sip.h"
#include "common/msg/address.h"
#include "sim/host/cdr.h"
#include "sim/host/follow_private.h"
#include "sim/host/fault/replication.h"
#include "sim/host/fault/wiring.h"
#include "sim/host/gateway.h"
#include "sim/host/task.h"
#include "sim/topology/trunk_place.h"

/* What has changed since the last look. */
struct changes {
	int64_t last;
	bool nodes, groups, users, trunks, pools, sites, parameters, auto_restart;
	struct name *devices, *apps;
};

static void add_name(struct name **set, const char *text)
{
	struct name *n;

	HASH_FIND_STR(*set, text, n);
	if (n || !*text)
		return;
	n = checked_calloc(1, sizeof(*n));
	snprintf(n->name, sizeof(n->name), "%s", text);
	HASH_ADD_STR(*set, name, n);
}

static void free_names(struct name **set)
{
	struct name *n, *next;

	HASH_ITER (hh, *set, n, next) {
		HASH_DEL(*set, n);
		free(n);
	}
}

static int collect(void *arg, const struct db_change *c)
{
	struct changes *all = arg;

	all->last = c->id;
	all->parameters |= !strcmp(c->table, "processconfig");
	if (!strcmp(c->table, "processnode"))
		all->nodes = true;
	else if (!strncmp(c->table, "callmanagergroup", 16))
		all->groups = true;
	else if (!strcmp(c->table, "enduser") || !strcmp(c->table, "applicationuser"))
		all->users = true;
	else if (!strcmp(c->table, "device") || !strcmp(c->table, "devicenumplanmap") ||
		 !strcmp(c->table, "rehomephone"))
		add_name(&all->devices, c->name);
	else if (!strcmp(c->table, "location") || !strcmp(c->table, "srst") ||
		 !strcmp(c->table, "rehomenodelocation"))
		all->sites = true;
	else if (!strcmp(c->table, "rehomeapplication"))
		add_name(&all->apps, c->name);
	else if (!strcmp(c->table, "processconfig"))
		all->auto_restart |= param_by_name(NULL, c->name) == PARAM_AUTO_RESTART;
	else if (!strcmp(c->table, "devicepool"))
		all->pools = true;
	else if (!strncmp(c->table, "sip", 3) || !strncmp(c->table, "routegroup", 10) ||
		 !strcmp(c->table, "routelist") || !strcmp(c->table, "devicepoolroutegroupmap") ||
		 !strcmp(c->table, "ldapauthenticationhost"))
		all->trunks = true;
	return 0;
}

/* ---- the topology that changes -------------------------------------------------------- */

/* The host's own, for changes; texts of the first one go on being used. */
struct sim_reading follow_writing(struct sim_host *host, struct sim_error *err)
{
	const struct sim_topology *from = host->options.topology;
	struct sim_topology *t = host->live;

	if (!t) {
		struct sim_memory *memory;

		t = sim_topology_new();
		memory = t->memory;
		*t = *from;
		t->memory = memory;
		t->nodes = sim_topology_alloc(t, (from->nodes_n + 1) * sizeof(*t->nodes));
		memcpy(t->nodes, from->nodes, from->nodes_n * sizeof(*t->nodes));
		t->devices = checked_calloc(from->devices_n + 1, sizeof(*t->devices));
		if (from->devices_n)
			memcpy(t->devices, from->devices, from->devices_n * sizeof(*t->devices));
		host->live_room = from->devices_n + 1;
		host->live = t;
		host->options.topology = t;
	}
	return (struct sim_reading){
		.t = t, .db = host->options.db, .room = host->live_room, .err = err
	};
}

/* ---- nodes and users ------------------------------------------------------------------- */

static void rename_programs(struct sim_host *host)
{
	const struct sim_topology *t = host->options.topology;

	for (size_t i = 0; i < host->programs_n; i++) {
		struct sim_program *p = &host->programs[i];
		const char *colon = strchr(p->name, ':');
		char name[SIM_NAME_SIZE];

		if (p->node > t->nodes_n || !*t->nodes[p->node - 1].name || !colon)
			continue;
		snprintf(name, sizeof(name), "%.*s%.20s", NODE_NAME_MAX, t->nodes[p->node - 1].name,
			 colon);
		memcpy(p->name, name, sizeof(name));
	}
}

static bool nodes_differ(const struct sim_topology *t, const struct db_node *nodes, int n)
{
	size_t known = 0;

	for (size_t i = 0; i < t->nodes_n; i++)
		known += *t->nodes[i].name != '\0';
	if (known != (size_t)n)
		return true;
	for (int i = 0; i < n; i++)
		if (sim_topology_node(t, nodes[i].name) != nodes[i].node_id)
			return true;
	return false;
}

/* Locked just now: SIM_UNKNOWN, for it is worth another look. */
static int unreadable(const struct db_error *e, struct sim_error *err)
{
	return sim_fail(err, e->code == DB_ELOCKED ? SIM_UNKNOWN : SIM_FAILED, "%s", e->text);
}

static int follow_nodes(struct sim_host *host, struct sim_error *err)
{
	struct db_node nodes[DB_NODES_MAX];
	struct db_error e = { 0 };
	int n = db_nodes(host->options.db, nodes, &e);
	const struct sim_node *before;
	size_t before_n;
	struct sim_reading r;

	if (n < 0)
		return unreadable(&e, err);
	if (!nodes_differ(topology_of(host), nodes, n))
		return 0;
	r = follow_writing(host, err);
	before = r.t->nodes;
	before_n = r.t->nodes_n;
	if (sim_reading_nodes(&r) < 0 || sim_reading_groups(&r) < 0)
		return -1;
	/* A renamed node stays at its site. */
	for (size_t i = 0; i < r.t->nodes_n; i++)
		if (i >= before_n || !*before[i].name || !*r.t->nodes[i].name)
			sim_wan_place(host, (uint8_t)(i + 1),
				      sim_site_of_node(r.t, r.t->nodes[i].name));
	rename_programs(host);
	sim_replication_changed(host);
	return host->ops->grown ? host->ops->grown(host, err) : 0;
}

static bool has_name(const struct name *names, const char *name)
{
	const struct name *found;

	HASH_FIND_STR(names, name, found);
	return found;
}

static int is_named(void *names, const char *name)
{
	return has_name(names, name);
}

static int is_named_record(void *names, const void *record)
{
	return has_name(names, *(const char *const *)record);
}

/* A gateway or media resource is one row of the table device, so a new one is only in the database. */
static bool gateways_changed(const struct sim_host *host, struct name *devices)
{
	const struct sim_topology *t = topology_of(host);

	for (size_t i = 0; i < t->gateways_n; i++)
		if (has_name(devices, t->gateways[i].name))
			return true;
	for (size_t i = 0; i < t->media_resources_n; i++)
		if (has_name(devices, t->media_resources[i].name))
			return true;
	return db_each_name(host->options.db, DB_KIND_GATEWAY, is_named, devices, NULL) ||
	       db_each_record(host->options.db, DB_RECORD_MEDIA_RESOURCE, is_named_record, devices,
			      NULL);
}

static int follow_trunks(struct sim_host *host, const struct changes *changes,
			 struct sim_error *err)
{
	const struct sim_topology *t = topology_of(host);
	bool changed =
		changes->trunks || (t->directory_servers_n && changes->sites) ||
		((t->sip_trunks_n || t->gateways_n) && (changes->groups || changes->pools)) ||
		(t->media_resources_n && (changes->groups || changes->pools || changes->nodes));
	struct sim_reading r;

	for (size_t i = 0; i < t->sip_trunks_n && !changed; i++)
		changed = has_name(changes->devices, t->sip_trunks[i].name);
	for (size_t i = 0; i < t->route_lists_n && !changed; i++)
		changed = has_name(changes->devices, t->route_lists[i].name);
	changed = changed || (changes->devices && gateways_changed(host, changes->devices));
	if (!changed)
		return 0;
	r = follow_writing(host, err);
	if (sim_reading_trunks(&r) < 0)
		return -1;
	sim_directory_update(host);
	for (size_t i = 0; r.t->gateways_n && i < host->programs_n; i++)
		sim_wan_announce(host, &host->programs[i]);
	return 0;
}

static int follow_gateways(struct sim_host *host, const struct sim_topology *before,
			   struct sim_error *err)
{
	for (size_t i = 0; i < before->gateways_n; i++) {
		const char *name = before->gateways[i].name;
		const struct db_gateway *now = sim_topology_gateway(topology_of(host), name);

		if (now && !strcmp(now->name, name))
			continue;
		sim_wiring_forget(host, name);
		sim_host_plug_gateway(host, name);
	}
	for (size_t i = 0; i < before->media_resources_n; i++) {
		const char *name = before->media_resources[i].name;
		const struct db_media_resource *now =
			sim_topology_resource(topology_of(host), name);

		if (now && !strcmp(now->name, name))
			continue;
		sim_wiring_forget(host, name);
		sim_host_plug_resource(host, name);
	}
	sim_host_plug_gateway(host, NULL);
	sim_host_plug_resource(host, NULL);
	if ((topology_of(host)->gateways_n || topology_of(host)->media_resources_n) &&
	    !sim_host_program(host, "phones"))
		return follow_plug(host, NULL, err);
	return 0;
}

static int follow_users(struct sim_host *host, struct sim_error *err)
{
	struct sim_reading r = follow_writing(host, err);

	if (sim_reading_users(&r) < 0)
		return -1;
	return host->ops->grown ? host->ops->grown(host, err) : 0;
}

/* Reads the groups and pools again and, with `sites`, the sites. Tells the phones what has changed for
 * them, except those in changes->devices, to which it adds the devices of renamed pools. */
static int follow_layout(struct sim_host *host, const struct sim_topology *before, bool sites,
			 struct changes *changes, struct sim_error *err)
{
	struct sim_reading r = follow_writing(host, err);
	int rc = 0;

	if (sim_reading_groups(&r) < 0 || sim_reading_pools(&r, sites) < 0)
		return -1;
	if (sites)
		rc = follow_sites(host, before, err);
	for (size_t i = 0; i < r.t->devices_n; i++) {
		const struct sim_device *d = &r.t->devices[i];

		if (!sim_topology_pool(r.t, d->pool) || json_object_get(host->groupless, d->name))
			add_name(&changes->devices, d->name);
		else if (sim_device_simulated(d) && !has_name(changes->devices, d->name))
			follow_phone(host, before, d, d->pool);
	}
	return rc;
}

static bool sites_changed(struct sim_host *host, const struct changes *changes)
{
	const struct sim_topology *t = topology_of(host);

	if (t->sites_fixed)
		return false;
	return changes->sites || changes->pools || changes->apps ||
	       (t->sites_n && (changes->nodes || (changes->devices && follow_pools_moved(host))));
}

static void follow_auto_restart(struct sim_host *host, struct sim_error *err)
{
	struct param_set params;

	sim_host_params(host, 0, &params);
	follow_writing(host, err).t->auto_restart = param_value(&params, PARAM_AUTO_RESTART) != 0;
}

static int follow_objects(struct sim_host *host, const struct sim_topology *before,
			  struct changes *changes, struct sim_error *err)
{
	int rc = changes->nodes ? follow_nodes(host, err) : 0;
	const bool sites = sites_changed(host, changes);

	if (!rc && (sites || changes->groups || changes->pools))
		rc = follow_layout(host, before, sites, changes, err);
	if (!rc && changes->users)
		rc = follow_users(host, err);
	if (!rc && changes->devices)
		rc = follow_devices(host, before, changes->devices, err);
	if (!rc)
		rc = follow_trunks(host, changes, err);
	if (!rc && (sites || topology_of(host)->gateways != before->gateways ||
		    topology_of(host)->media_resources != before->media_resources))
		rc = follow_gateways(host, before, err);
	if (!rc && changes->auto_restart)
		follow_auto_restart(host, err);
	if (!rc && !host->ops->is_virtual && topology_of(host)->sip_trunks_n &&
	    topology_of(host)->devices_n && !sim_host_program(host, "phones"))
		rc = follow_plug(host, NULL, err); /* only starts the program, for its MTP */
	return rc;
}

/* An application of the cluster whose nodes have all been removed starts again with the current ones. */
static void add_stranded(struct sim_host *host, struct name **apps)
{
	const struct sim_topology *t = topology_of(host);

	for (size_t i = 0; i < host->programs_n; i++) {
		const struct sim_app *app = host->apps[i];
		bool stranded = app && host->programs[i].state != SIM_DOWN &&
				sim_topology_app(t, app->name);

		for (size_t k = 0; stranded && k < app->ctimanagers_n; k++)
			stranded = !*t->nodes[app->ctimanagers[k] - 1].name;
		if (stranded)
			add_name(apps, app->name);
	}
}

/* One that does not start keeps no other from starting, and is tried again only when it changes. */
static int follow_applications(struct sim_host *host, const struct sim_topology *before,
			       const struct name *apps, struct sim_error *err)
{
	struct sim_reading r = follow_writing(host, err);
	int rc = 0;

	if (sim_reading_apps(&r) < 0)
		return -1;
	for (const struct name *n = apps; n; n = n->hh.next)
		if (follow_application(host, before, n->name, err) < 0)
			rc = -1;
	return rc;
}

static int read_changes(struct sim_host *host, struct changes *changes, struct sim_error *err)
{
	struct db_error e = { 0 };
	const int64_t last = db_last_change(host->options.db);

	/* The table of changes was emptied: what is in it now is all new. */
	if (last >= 0 && last < host->change)
		host->change = 0;
	changes->last = host->change;
	if (last == host->change ||
	    db_changes_since(host->options.db, host->change, collect, changes, &e) == 0)
		return 0;
	return unreadable(&e, err);
}

static int follow(struct sim_host *host, struct sim_error *err)
{
	const struct sim_topology before = *topology_of(host);
	struct changes changes = { 0 };
	int rc;

	if (!host->options.db)
		return 0;
	rc = read_changes(host, &changes, err);
	if (!rc && changes.last != host->change)
		rc = follow_objects(host, &before, &changes, err);
	if (!rc) {
		if (changes.last != host->change)
			host->changed_ns = sim_host_now(host);
		if (changes.parameters) {
			host->parameters_changed_ns = host->changed_ns;
			sim_cdr_follow(host);
		}
		host->change = changes.last;
		rc = sim_host_follow_services(host, err);
		if (changes.nodes)
			add_stranded(host, &changes.apps);
		if (changes.apps && follow_applications(host, &before, changes.apps, err) < 0)
			rc = -1;
	}
	free_names(&changes.devices);
	free_names(&changes.apps);
	return rc;
}

/* Changes are applied in order, and completely even if the command is interrupted. */
int sim_host_follow(struct sim_host *host, struct sim_error *err)
{
	int rc;

	sim_task_lock(host, NULL);
	rc = follow(host, err);
	sim_task_unlock();
	return rc;
}

void sim_host_follow_pools(struct sim_host *host, const char *device)
{
	const struct sim_topology before = *topology_of(host);
	const struct sim_device *known = device ? sim_topology_device(&before, device) : NULL;
	struct changes changes = { 0 };
	struct sim_error unread;
	struct db_device d;

	if (known && db_device_by_name(host->options.db, device, &d, NULL) == 0) {
		follow_pool(host, &before, (size_t)(known - before.devices), d.device_pool);
		db_device_free(&d);
	} else if (!device) {
		follow_layout(host, &before, false, &changes, &unread);
		free_names(&changes.devices);
		sim_host_plug_gateway(host, NULL);
		sim_host_plug_resource(host, NULL);
	}
}
