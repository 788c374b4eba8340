/* Which applications an audit simulates, with their devices and CTIManagers. */
#include "sim/tools/audit/audit.h"

#include <string.h>

#include "common/base/checked.h"
#include "sim/base/json_text.h"
#include "sim/base/nearest.h"

#define ASSUMED_CTIMANAGERS 2
#define UNOWNED		    "(no user)"

/* An end user who controls only phones is a person with a softphone, not a service. */
static const char users_sql[] =
	"WITH granting AS (SELECT pkid FROM dirgroup WHERE name = ?1 UNION "
	"SELECT fkdirgroup FROM functionroledirgroupmap x "
	"JOIN functionrole r ON r.pkid = x.fkfunctionrole WHERE r.name = ?1) "
	"SELECT u.name FROM applicationuser u "
	"JOIN applicationuserdirgroupmap m ON m.fkapplicationuser = u.pkid "
	"WHERE m.fkdirgroup IN granting "
	"AND u.pkid IN (SELECT fkapplicationuser FROM applicationuserdevicemap) "
	"UNION SELECT u.userid FROM enduser u "
	"JOIN enduserdirgroupmap m ON m.fkenduser = u.pkid "
	"WHERE m.fkdirgroup IN granting "
	"AND u.pkid IN (SELECT fkenduser FROM enduserdevicemap WHERE fkdevice IN "
	"(SELECT pkid FROM device WHERE tkmodel IN (72, 73))) ORDER BY 1";

struct collecting {
	struct audit *a;
	struct audit_app *app;
};

static int add_device(void *arg, const char *name)
{
	const struct collecting *c = arg;
	struct audit_device *d = audit_device(c->a, name);

	if (!d || d->excluded)
		return 0;
	if (c->app->devices) {
		c->app->devices[c->app->devices_n] = d;
		d->owner = d->owner ? d->owner : c->app;
	}
	c->app->devices_n++;
	return 0;
}

static void collect_devices(struct audit *a, struct audit_app *app)
{
	struct collecting c = { a, app };

	if (app->user) {
		db_each_controlled(a->db, app->user, add_device, &c, NULL);
		return;
	}
	for (size_t i = 0; i < a->devices_n; i++)
		if (a->devices[i].is->kind != SIM_PHONE && !a->devices[i].owner)
			add_device(&c, a->devices[i].is->name);
}

/* The group with most of its ports and route points, or else of its phones. */
static const struct sim_group *main_group(struct audit *a, const struct audit_app *app)
{
	size_t *weights = checked_calloc(a->topology->groups_n + 1, sizeof(*weights)), most = 0;
	const struct sim_group *best = NULL;

	for (size_t i = 0; i < app->devices_n; i++) {
		const struct sim_group *g = app->devices[i]->pool->group;
		size_t *weight = &weights[g - a->topology->groups];

		*weight += app->devices[i]->is->kind == SIM_PHONE ? 1 : app->devices_n;
		if (*weight > most) {
			most = *weight;
			best = g;
		}
	}
	free(weights);
	return best;
}

static void assume_ctimanagers(struct audit *a, struct audit_app *app)
{
	const struct sim_group *g = main_group(a, app);
	size_t members = g ? g->nodes_n : 0, n = 0;
	uint32_t available = audit_ctimanagers(a);

	for (size_t i = 0; i < members + a->topology->nodes_n && n < ASSUMED_CTIMANAGERS; i++) {
		unsigned node = i < members ? (unsigned)sim_topology_node(a->topology, g->nodes[i])
					    : (unsigned)(i - members + 1);

		if (audit_has(available, node))
			app->ctimanagers[n++] = (uint8_t)node;
		available &= ~(1u << node);
	}
}

static struct audit_app *add_application(struct audit *a, const char *name, const char *user)
{
	struct audit_app *app = &a->apps[a->apps_n++];

	*app = (struct audit_app){ .name = name, .user = user };
	collect_devices(a, app); /* counts them */
	app->devices = audit_alloc(a, app->devices_n, sizeof(struct audit_device *));
	app->devices_n = 0;
	collect_devices(a, app);
	assume_ctimanagers(a, app);
	return app;
}

static bool has_application(const struct audit *a, const char *user)
{
	for (size_t i = 0; i < a->topology->apps_n; i++)
		if (!strcmp(a->apps[i].user, user))
			return true;
	return false;
}

/* The stand-ins use a user of their own, so the application's login is checked here. */
static void check_login(struct audit *a, struct audit_app *app, const struct sim_application *s)
{
	struct db_error why;
	struct db_user user;

	if (db_user_by_id(a->db, app->user, &user, &why) < 0)
		app->login = AUDIT_NO_USER;
	else if (s->password && !db_password_matches(&user, s->password))
		app->login = AUDIT_WRONG_PASSWORD;
	else if (!(user.groups & DB_GROUP_CTI_ENABLED))
		app->login = AUDIT_NO_ROLE;
}

/* As a running cluster does for a stored application that lists none. */
static void use_all_ctimanagers(const struct audit *a, struct audit_app *app)
{
	size_t n = 0;

	memset(app->ctimanagers, 0, sizeof(app->ctimanagers));
	app->source = AUDIT_FROM_TOPOLOGY;
	for (unsigned node = 1; node <= a->topology->nodes_n && n < CTI_CTIMANAGERS_MAX; node++)
		if (audit_has(audit_ctimanagers(a), node))
			app->ctimanagers[n++] = (uint8_t)node;
}

int audit_find_applications(struct audit *a, struct sim_error *err)
{
	const struct sim_topology *t = a->topology;
	size_t n;
	const char **users = audit_query(a, users_sql, db_group_name(DB_GROUP_CTI_ENABLED), &n);

	if (t->apps_n + n >= AUDIT_APPS_MAX)
		return sim_fail(err, SIM_USAGE,
				"audit: %s has %zu CTI applications, and the limit is %d; remove "
				"users from Standard CTI Enabled in a copy",
				a->source, t->apps_n + n, AUDIT_APPS_MAX - 1);
	a->apps = audit_alloc(a, AUDIT_APPS_MAX, sizeof(*a->apps));
	for (const struct sim_application *s = t->apps; s < t->apps + t->apps_n; s++) {
		struct audit_app *app = add_application(a, s->name, s->user ? s->user : s->name);

		check_login(a, app, s);
		if (!s->ctimanagers_n) {
			use_all_ctimanagers(a, app);
			continue;
		}
		app->source = AUDIT_FROM_TOPOLOGY;
		for (size_t i = 0; i < CTI_CTIMANAGERS_MAX; i++)
			app->ctimanagers[i] =
				i < s->ctimanagers_n
					? (uint8_t)sim_topology_node(t, s->ctimanagers[i])
					: 0;
	}
	for (size_t i = 0; i < n; i++)
		if (!has_application(a, users[i]))
			add_application(a, users[i], users[i]);
	if (!add_application(a, UNOWNED, NULL)->devices_n)
		a->apps_n--;
	return 0;
}

static void assign(struct audit_app *app, const uint8_t nodes[CTI_CTIMANAGERS_MAX])
{
	memcpy(app->ctimanagers, nodes, CTI_CTIMANAGERS_MAX);
	app->source = AUDIT_FROM_OPTION;
}

/* Any user can be named, and so becomes an application. */
static int assign_named(struct audit *a, const char *name, const uint8_t nodes[CTI_CTIMANAGERS_MAX],
			struct sim_error *err)
{
	struct sim_nearest near;
	struct db_user user;
	bool found = false;

	sim_nearest_begin(&near, name);
	for (struct audit_app *app = a->apps; app < a->apps + a->apps_n; app++) {
		sim_nearest_try(&near, app->name);
		if (!strcasecmp(app->name, name) || (app->user && !strcasecmp(app->user, name))) {
			assign(app, nodes);
			found = true;
		}
	}
	if (found)
		return 0;
	if (a->apps_n == AUDIT_APPS_MAX || db_user_by_id(a->db, name, &user, NULL) < 0)
		return sim_fail(err, SIM_USAGE,
				"audit: --ctimanagers: there is no application or user '%.100s'%s",
				name, sim_nearest_says(&near));
	assign(add_application(a, name, name), nodes);
	return 0;
}

int audit_set_ctimanagers(struct audit *a, const char *option, struct sim_error *err)
{
	const char *equals = audit_find_equals(a, option);
	uint8_t nodes[CTI_CTIMANAGERS_MAX] = { 0 };

	if (audit_read_nodes(a, "ctimanagers", equals ? equals + 1 : option, nodes,
			     CTI_CTIMANAGERS_MAX, err) < 0)
		return -1;
	if (equals)
		return assign_named(a, audit_format(a, "%.*s", (int)(equals - option), option),
				    nodes, err);
	for (size_t i = 0; i < a->apps_n; i++)
		assign(&a->apps[i], nodes);
	return 0;
}

json_t *audit_app_ctimanagers(const struct audit *a, const struct audit_app *app)
{
	json_t *names = json_array();

	for (size_t i = 0; i < CTI_CTIMANAGERS_MAX && app->ctimanagers[i]; i++)
		json_array_append_new(names, sim_json_text(audit_node(a, app->ctimanagers[i])));
	return names;
}
