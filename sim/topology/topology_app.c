/* The applications of a topology: apps = { aa = { kind = "autoattendant", ... } }. */
#include "sim/topology/topology_reader.h"
#include "sim/apps/framework/kind.h"
#include "sim/base/places.h"
#include "sim/topology/app_spec.h"
#include "sim/topology/nearest.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define APPS_MAX 1000

/* A name, a path or a text; or the table itself, written down. */
static const char *read_config(struct loader *l, const char *what)
{
	const char *config;
	char *text;

	lua_getfield(l->d.L, -1, "config");
	if (!lua_istable(l->d.L, -1)) {
		lua_pop(l->d.L, 1);
		return topology_string(l, what, "config");
	}
	text = sim_data_print(l->d.L, -1);
	if (!text)
		data_stop(&l->d, "config", "%s: config can contain only " SIM_DATA_PRINTABLE, what);
	config = sim_topology_text(l->t, text);
	free(text);
	lua_pop(l->d.L, 1);
	return config;
}

static void read_managers(struct loader *l, const char *what, struct sim_application *a)
{
	struct sim_nearest near;

	a->ctimanagers = data_texts(&l->d, what, "ctimanagers", &a->ctimanagers_n);
	if (a->ctimanagers_n < 1 || a->ctimanagers_n > 10)
		data_stop(&l->d, "ctimanagers",
			  "%s needs ctimanagers = { \"ccm1\", ... }: 1 to 10 nodes, the primary "
			  "first",
			  what);
	for (size_t i = 0; i < a->ctimanagers_n; i++)
		if (!sim_topology_node(l->t, a->ctimanagers[i]))
			data_mistake(&l->d, a->ctimanagers[i], "%s: there is no node %s%s", what,
				     a->ctimanagers[i],
				     sim_nearest_node(&near, l->t, a->ctimanagers[i]));
}

/* Many applications can name the same file, and the database stores a copy for each. */
static void check_config(struct loader *l, const char *what, const struct sim_application *a)
{
	struct sim_app_setup setup = { 0 };
	struct sim_app_spec spec;
	struct sim_error err;
	bool valid;

	sim_app_spec_of(a, &spec);
	valid = sim_app_spec_check_options(&spec, &err) == 0 &&
		sim_app_spec_read(&spec, &setup, &err) == 0;
	l->config_bytes += setup.config ? strlen(setup.config) : 0;
	free(setup.config);
	sim_memory_free(&setup.memory);
	if (l->config_bytes > SIM_DATA_BYTES_MAX)
		topology_exceeds(l, "config", SIM_DATA_BYTES_MAX,
				 "bytes in the configurations of all applications");
	if (!valid)
		data_stop(&l->d, NULL, "%s: %.600s", what, err.text);
}

static void read_app(struct loader *l, size_t i, void *apps)
{
	struct sim_application *a = (struct sim_application *)apps + i;
	struct sim_nearest near;
	const struct sim_user *user;
	char what[200];

	a->name = l->d.anchor;
	snprintf(what, sizeof(what), "application %s", a->name);
	if (lua_getfield(l->d.L, -1, a->name) != LUA_TTABLE)
		data_stop(&l->d, NULL, "%s: write %s = { ... }", what, a->name);
	topology_only(l, what, "app", 0);
	a->kind = topology_string(l, what, "kind");
	a->user = topology_string(l, what, "user");
	a->password = topology_string(l, what, "password");
	a->clock = topology_string(l, what, "clock");
	a->key = topology_string(l, what, "key");
	a->user = a->user ? a->user : a->name;
	read_managers(l, what, a);
	user = sim_topology_user(l->t, a->user);
	if (!user && !a->password)
		data_stop(&l->d, a->user, "%s: there is no user %s%s", what, a->user,
			  sim_nearest_user(&near, l->t, a->user));
	a->config = read_config(l, what);
	check_config(l, what, a);
}

void topology_read_apps(struct loader *l)
{
	const char **names = data_names(&l->d, "apps", &l->t->apps_n);

	if (l->t->apps_n > APPS_MAX)
		topology_exceeds(l, "apps", APPS_MAX, "applications");
	l->t->apps = sim_topology_alloc(l->t, (l->t->apps_n + 1) * sizeof(*l->t->apps));
	topology_each_entry(l, "apps", names, l->t->apps_n, read_app, l->t->apps);
	lua_pop(l->d.L, 1);
}

void sim_topology_anchor_configs(struct sim_topology *topology)
{
	char path[SIM_APP_PATH];

	for (size_t i = 0; i < topology->apps_n; i++) {
		struct sim_application *a = &topology->apps[i];

		if (!a->gate && a->config && sim_app_config_is_path(a->config) &&
		    sim_place_absolute(path, sizeof(path), a->config))
			a->config = sim_topology_text(topology, path);
	}
}
