/* Applies changes of sites, pools, groups and applications to a running cluster. */
#include "sim/host/follow_private.h"

#include <stdio.h>
#include <string.h>

#include "common/base/hash.h"
#include "common/base/srst.h"
#include "common/db/db_site.h"
#include "common/msg/address.h"
#include "sim/host/activation.h"
#include "sim/host/task.h"
#include "sim/host/fault/wiring.h"

static int start_router(struct sim_host *host, const struct sim_site *site, struct sim_error *err)
{
	struct sim_program *p = sim_host_program_at(host, site->router, SDL_APP_CALLMANAGER);
	struct sim_program *phones = sim_host_program_at(host, SIM_NODE_PHONES, SDL_APP_PHONES);

	if (p && !p->removed)
		return 0;
	if (!p && !(p = sim_host_declare(host, site->router, SDL_APP_CALLMANAGER, "", "")))
		return sim_fail(err, SIM_USAGE, "more than %d programs", SIM_PROGRAMS_MAX);
	/* A program that is starting would not learn of the router. */
	if (phones && phones->state == SIM_STARTING && follow_await_start(host, phones, err) < 0)
		return -1;
	snprintf(p->name, sizeof(p->name), "%s", site->router_name);
	p->removed = p->deactivated = false;
	if ((host->ops->grown && host->ops->grown(host, err) < 0) ||
	    sim_host_start(host, p, err) < 0)
		return -1;
	follow_tell_peer(host, p, true);
	return follow_await_start(host, p, err);
}

int follow_sites(struct sim_host *host, const struct sim_topology *before, struct sim_error *err)
{
	const struct sim_topology *t = host->options.topology;

	sim_wan_follow_sites(host, before);
	for (size_t i = 0; i < host->programs_n; i++) {
		struct sim_program *p = &host->programs[i];

		if (srst_is_router(p->node) && !p->removed && !sim_site_of_router(t, p->node)) {
			follow_tell_peer(host, p, false);
			if (follow_remove_program(host, p, err) < 0)
				return -1;
		}
	}
	for (size_t i = 0; i < t->sites_n; i++)
		if (t->sites[i].router && start_router(host, &t->sites[i], err) < 0)
			return -1;
	return 0;
}

/* ---- phones ---------------------------------------------------------------------------- */

struct configuration {
	struct {
		int site, router, connection_monitor_s;
	} wiring;
	uint32_t group[SIM_TOPOLOGY_MEMBERS];
	size_t group_n;
};

static struct configuration configuration_of(const struct sim_topology *t, const char *pool)
{
	const struct sim_group *g = sim_topology_group_of(t, &(struct sim_device){ .pool = pool });
	const struct sim_site_pool *entry;
	struct configuration c = { .wiring.site = (int)sim_site_of_pool(t, pool, &entry) };

	if (entry && entry->srst) {
		c.wiring.router = t->sites[c.wiring.site - 1].router;
		c.wiring.connection_monitor_s = entry->connection_monitor_s;
	}
	for (; g && c.group_n < g->nodes_n; c.group_n++)
		c.group[c.group_n] = (uint32_t)sim_topology_node(t, g->nodes[c.group_n]);
	return c;
}

void follow_phone(struct sim_host *host, const struct sim_topology *before,
		  const struct sim_device *phone, const char *pool_before)
{
	const struct configuration was = configuration_of(before, pool_before);
	const struct configuration is = configuration_of(host->options.topology, phone->pool);

	if (memcmp(&was.wiring, &is.wiring, sizeof(is.wiring)) != 0)
		sim_host_rewire(host, phone);
	if (memcmp(was.group, is.group, sizeof(is.group)) != 0)
		sim_host_regroup(host, phone, is.group, is.group_n);
}

static int hash_location(void *arg, const struct db_pool *p)
{
	uint64_t *hash = arg;

	*hash = hash64_text(hash64_text(*hash, p->name), p->location ? p->location : "");
	return 0;
}

bool follow_pools_moved(struct sim_host *host)
{
	const uint64_t before = host->pool_locations;

	host->pool_locations = 1;
	return db_each_pool(host->options.db, hash_location, &host->pool_locations, NULL) ||
	       host->pool_locations != before;
}

/* ---- applications ---------------------------------------------------------------------- */

int follow_application(struct sim_host *host, const struct sim_topology *before, const char *name,
		       struct sim_error *err)
{
	const struct sim_application *now = sim_topology_app(host->options.topology, name);
	char full[SIM_NAME_SIZE];
	struct sim_program *p;

	sim_app_full_name(name, full, sizeof(full));
	p = sim_host_program(host, full);
	/* A row that does not start the application only says where it is. */
	if (p && !now && !sim_topology_app(before, name)) {
		sim_wan_place(host, p->node,
			      (unsigned)sim_site_for_app(host->options.topology, name, NULL, err));
		return 0;
	}
	if (p && follow_remove_program(host, p, err) < 0)
		return -1;
	if (!now)
		return 0;
	return sim_host_stored_app(host, now, &p, err) < 0 ? -1 : follow_await_start(host, p, err);
}

static bool is_stale(struct sim_host *host, const char *name, const char *password)
{
	struct db_user user;

	return password && db_user_by_id(host->options.db, name, &user, NULL) == 0 &&
	       !db_session_password_matches(host->options.db, &user, password) &&
	       !db_password_matches(&user, password);
}

int sim_host_follow_passwords(struct sim_host *host, struct sim_error *err)
{
	struct sim_topology *t;
	struct sim_user *users = NULL;
	int rc = 0;

	if (!host->options.db)
		return 0;
	sim_task_lock(host, NULL);
	t = follow_writing(host, err).t;
	for (size_t i = 0; i < t->users_n; i++) {
		if (!is_stale(host, t->users[i].name, t->users[i].password))
			continue;
		if (!users) /* the first topology keeps its own */
			t->users = users =
				memcpy(sim_topology_alloc(t, t->users_n * sizeof(*users)), t->users,
				       t->users_n * sizeof(*users));
		users[i].password = NULL;
	}
	for (const struct sim_application *a = t->apps; a && a < t->apps + t->apps_n; a++) {
		char full[SIM_NAME_SIZE];
		const struct sim_program *p;

		sim_app_full_name(a->name, full, sizeof(full));
		p = sim_host_program(host, full);
		if (p && !a->password &&
		    is_stale(host, a->user, host->apps[p - host->programs]->password) &&
		    follow_application(host, t, a->name, err) < 0)
			rc = -1;
	}
	sim_task_unlock();
	return rc;
}
