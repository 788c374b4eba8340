/* The applications of a host: programs that are declared while it runs. */
#include "sim/host/host_private.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "common/base/checked.h"
#include "common/base/shell_text.h"
#include "common/db/db.h"
#include "sim/apps/framework/kind.h"
#include "sim/base/json_text.h"
#include "sim/base/secret.h"
#include "sim/host/activation.h"
#include "sim/host/fault/wan.h"
#include "sim/host/given_password.h"
#include "sim/topology/topology.h"

/* Ends with NULL, as the list does. */
static char **copy_list(const char *const *list)
{
	size_t n = 0;
	char **copies;

	while (list && list[n])
		n++;
	copies = checked_calloc(n + 1, sizeof(*copies));
	for (size_t i = 0; i < n; i++)
		copies[i] = checked_strdup(list[i]);
	return copies;
}

static void free_list(char **list)
{
	for (char **text = list; text && *text; text++)
		free(*text);
	free(list);
}

void sim_app_free(struct sim_app *app)
{
	if (!app)
		return;
	free_list(app->command);
	free_list(app->environment);
	free(app->user);
	free(app->password);
	sim_given_free(app);
	free(app->name);
	free(app->instance);
	free(app->key);
	free(app->config);
	free(app->clock);
	sim_memory_free(&app->memory);
	free(app);
}

struct sim_app *sim_host_app_of(const struct sim_host *host, const struct sim_program *program)
{
	return host->apps[program - host->programs];
}

bool sim_host_spawned(const struct sim_host *host, const struct sim_program *program)
{
	const struct sim_app *app = sim_host_app_of(host, program);

	return app && app->command;
}

const char *sim_app_interface(const struct sim_app *app)
{
	return sim_app_interface_name(app->kind);
}

const char *sim_app_program_name(const struct sim_app *app)
{
	return app->shipped ? app->shipped->name : "ctiapp";
}

const char *sim_host_app_kind(struct sim_host *host, const struct sim_program *program)
{
	const struct sim_app *app = sim_host_app_of(host, program);

	return app && app->shipped ? app->shipped->name : NULL;
}

const char *sim_host_app_device(struct sim_host *host, const struct sim_program *program)
{
	const struct sim_app *app = sim_host_app_of(host, program);

	return app && app->shipped && app->shipped->device ? app->shipped->device(app->settings)
							   : NULL;
}

static int read_kind(const struct sim_app_spec *spec, struct sim_app *app, struct sim_error *err)
{
	const struct sim_gate *before = sim_gate_set(spec->gate ? spec->gate : sim_gate());
	struct sim_app_setup setup;
	char key[PATH_MAX];
	int result = sim_app_spec_read(spec, &setup, err);

	if (!result && spec->key && strchr(spec->key, '/')) {
		result = sim_gate_read(key, spec->key, err);
		app->key = result ? NULL : checked_strdup(key);
	} else if (spec->key) {
		app->key = checked_strdup(spec->key);
	}
	if (setup.memory && sim_gate())
		app->gate = sim_memory_text(setup.memory, sim_gate()->folder);
	sim_gate_set(before);
	app->kind = setup.kind;
	app->shipped = setup.shipped;
	app->memory = setup.memory;
	app->settings = setup.settings;
	app->config = setup.config;
	app->clock = spec->clock ? checked_strdup(spec->clock) : NULL;
	if (app->shipped)
		app->lasting = sim_memory_alloc(app->memory, app->shipped->lasting_size + 1);
	return result;
}

static int check_wine(const struct sim_host *host, const struct sim_app_spec *spec,
		      struct sim_wine *wine, struct sim_error *err)
{
	if (spec->connection || !sim_wine_inspect(wine, spec->command))
		return 0;
	if (*wine->dll && !*host->relay.url)
		return sim_fail(
			err, SIM_USAGE,
			"application %s: %.300s connects through the relay, and this cluster has "
			"none; start the cluster or the scenario with --relay",
			spec->name, wine->dll);
	return 0;
}

/* NULL if the database has no such user, or no password for it. */
static const char *session_password(struct sim_host *host, const char *name,
				    char text[DB_SESSION_PASSWORD])
{
	struct db *db = host->options.db;
	struct db_user user;

	if (!name || !db || db_user_by_id(db, name, &user, NULL) < 0)
		return NULL;
	db_session_password(db, &user, text);
	return *text ? text : NULL;
}

static int app_make(struct sim_host *host, const struct sim_app_spec *spec, struct sim_app *app,
		    struct sim_error *err)
{
	const struct sim_topology *t = host->options.topology;
	const struct sim_user *user = spec->user ? sim_topology_user(t, spec->user) : NULL;
	char session[DB_SESSION_PASSWORD];
	const char *password = spec->password ? spec->password
			       : user && user->password
				       ? user->password
				       : session_password(host, spec->user, session);

	if (read_kind(spec, app, err) < 0 || check_wine(host, spec, &app->wine, err) < 0)
		return -1;
	/* An external program may know the password of a user for whom a database has none. */
	if (!password && spec->user && !(spec->command && user))
		return sim_fail(err, SIM_USAGE,
				"application %s: the topology has no %s %s, so it needs a password",
				spec->name, user ? "password of user" : "user", spec->user);
	if ((spec->ctimanagers_n < 1 && !spec->connection) || spec->ctimanagers_n > 10)
		return sim_fail(err, SIM_USAGE,
				"application %s has %zu CTIManagers: allowed are 1 to 10",
				spec->name, spec->ctimanagers_n);
	for (size_t i = 0; i < spec->ctimanagers_n; i++) {
		int node = sim_topology_node(t, spec->ctimanagers[i]);

		if (!node)
			return sim_fail(err, SIM_USAGE, "application %s: there is no node %s",
					spec->name, spec->ctimanagers[i]);
		app->ctimanagers[app->ctimanagers_n++] = (uint8_t)node;
	}
	app->user = checked_strdup(spec->user ? spec->user : "");
	app->password = checked_strdup(password ? password : "");
	sim_given_own(host, app);
	sim_secret_exempt(app->user);
	sim_secret_add(app->password);
	app->name = checked_strdup(spec->name);
	app->instance = checked_strdup(spec->instance ? spec->instance : spec->name);
	app->heartbeat_s = spec->heartbeat_s;
	app->extended = spec->extended;
	app->callbacks = spec->callbacks;
	if (spec->command) {
		app->command = copy_list(spec->command);
		app->environment = copy_list(spec->environment);
		app->open_stdin = spec->open_stdin;
		app->connection = spec->connection;
		app->remote = spec->connection > 0;
	}
	return 0;
}

/* By a program of ours, or by an application that somebody else has started. */
static bool taken(struct sim_host *host, uint8_t node)
{
	return sim_host_program_at(host, node, SDL_APP_CTI) ||
	       (!sim_host_is_virtual(host) &&
		sdl_real_taken((uint8_t)host->options.cluster, node, SDL_APP_CTI));
}

int sim_host_app(struct sim_host *host, const struct sim_app_spec *spec,
		 struct sim_program **program, struct sim_error *err)
{
	struct sim_program *p;
	struct sim_app *app;
	char name[SIM_NAME_SIZE];
	uint8_t node = SIM_NODE_APP_FIRST;
	int result;
	const struct sim_topology *t = host->options.topology;
	int site = sim_site_for_app(t, spec->name, spec->site, err);

	if (site < 0)
		return -1;
	snprintf(name, sizeof(name), "app:%.48s", spec->name);
	if (!*spec->name || strpbrk(spec->name, " /:") || strlen(spec->name) > 40)
		return sim_fail(err, SIM_USAGE, "'%s' cannot be the name of an application",
				spec->name);
	p = sim_host_program(host, name);
	if (p && p->state != SIM_DOWN)
		return sim_fail(err, SIM_USAGE,
				"there is an application %s already: 'rehome kill %s' ends it",
				spec->name, SHELL_ARGUMENTS(name));
	if (spec->command && sim_host_is_virtual(host))
		return sim_fail(err, SIM_USAGE,
				"application %s: external programs need --host=real", spec->name);
	if (spec->callbacks && !sim_host_is_virtual(host))
		return sim_fail(err, SIM_USAGE,
				"application %s: with --host=real it must be a separate program",
				spec->name);
	app = checked_calloc(1, sizeof(*app));
	if (app_make(host, spec, app, err) < 0) {
		sim_app_free(app);
		return -1;
	}
	while (!p && node < SDL_NODE_OTHERS_MAX && taken(host, node))
		node++;
	/* One that has ended leaves its place to the next of that name. */
	if (p) {
		sim_given_inherit(app, host->apps[p - host->programs]);
		sim_app_free(host->apps[p - host->programs]);
	} else {
		p = sim_host_declare(host, node, SDL_APP_CTI, name, "");
	}
	if (!p) {
		sim_app_free(app);
		return sim_fail(err, SIM_USAGE, "more than %d programs", SIM_PROGRAMS_MAX);
	}
	host->apps[p - host->programs] = app;
	p->removed = p->deactivated = false;
	if (!site && !spec->site && !t->sites_declared && app->ctimanagers_n)
		site = (int)sim_wan_site_of(host, app->ctimanagers[0]);
	sim_wan_place(host, p->node, (unsigned)site);
	*program = p;
	if (!app->command)
		sim_host_journal(host, json_pack("{s:o}", "name", sim_json_text(name)));
	result = sim_host_start(host, p, err);
	app->connection = 0;
	return result;
}

/* A twin has its own process, so it can take the application's settings as they are. */
void sim_host_adopt_app(struct sim_host *twin, struct sim_host *real, const char *name)
{
	const struct sim_program *original = sim_host_program(real, name);
	struct sim_app *app = original ? sim_host_app_of(real, original) : NULL;
	struct sim_program *p = sim_host_program(twin, name);
	struct sim_error unread;

	if (app && !app->command && !p)
		p = sim_host_declare(twin, original->node, SDL_APP_CTI, name, "");
	if (!app || app->command || !p)
		return;
	app->key = app->key ? app->user : NULL;
	twin->apps[p - twin->programs] = app;
	sim_wan_place(twin, p->node, sim_wan_site_of(real, p->node));
	sim_host_start(twin, p, &unread);
}

/* ---- services of nodes ---------------------------------------------------------------- */

int sim_host_service(struct sim_host *host, struct sim_program *p, const char *kind,
		     struct sim_error *err)
{
	const struct sim_topology *t = host->options.topology;
	const char *managers[10];
	struct sim_app_spec spec = { .name = p->name,
				     .user = SIM_SERVICE_USER,
				     .password = host->service_password,
				     .kind = kind,
				     .ctimanagers = managers };
	struct sim_app *app;

	if (sim_host_make_service_user(host, err) < 0)
		return -1;
	/* That of its own node first. */
	for (size_t i = 0; i < t->nodes_n && spec.ctimanagers_n < 10; i++) {
		size_t at = (p->node - 1u + i) % t->nodes_n;

		if (t->nodes[at].ctimanager)
			managers[spec.ctimanagers_n++] = t->nodes[at].name;
	}
	app = checked_calloc(1, sizeof(*app));
	if (app_make(host, &spec, app, err) < 0) {
		sim_app_free(app);
		return -1;
	}
	host->apps[p - host->programs] = app;
	return 0;
}

/* ---- those of the topology ------------------------------------------------------------ */

static bool left_start(void *arg)
{
	const struct sim_program *p = arg;

	return p->state != SIM_STARTING;
}

int sim_host_stored_app(struct sim_host *host, const struct sim_application *app,
			struct sim_program **program, struct sim_error *err)
{
	const struct sim_topology *t = host->options.topology;
	const struct sim_user *user = sim_topology_user(t, app->user);
	char session[DB_SESSION_PASSWORD];
	struct db_node nodes[DB_NODES_MAX];
	const char *managers[10];
	struct sim_app_spec spec;

	sim_app_spec_of(app, &spec);
	/* As in CUCM, a missing user or password fails the login, and nothing else. */
	if (!spec.password && !(user && user->password) &&
	    !session_password(host, app->user, session))
		spec.password = "none";
	if (!app->ctimanagers_n) {
		const int n = db_nodes(host->options.db, nodes, NULL);

		spec.ctimanagers = managers;
		for (int i = 0; i < n && spec.ctimanagers_n < 10; i++)
			if (nodes[i].services & (1u << DB_SERVICE_CTIMANAGER))
				managers[spec.ctimanagers_n++] = nodes[i].name;
		if (n > 0 && !spec.ctimanagers_n)
			managers[spec.ctimanagers_n++] = nodes[0].name;
	}
	return sim_host_app(host, &spec, program, err);
}

int sim_host_start_apps(struct sim_host *host, int64_t deadline_ns, struct sim_error *err)
{
	const struct sim_topology *t = host->options.topology;
	bool services = false;

	for (size_t i = 0; i < t->nodes_n; i++)
		services = services || t->nodes[i].webdialer || t->nodes[i].management;
	if (services && sim_host_follow_services(host, err) < 0)
		return -1;
	for (size_t i = 0; i < t->apps_n; i++) {
		struct sim_program *p;

		if (sim_host_stored_app(host, &t->apps[i], &p, err) < 0) {
			if (t->from_database)
				sim_error_append(
					err,
					"\nThe database starts this application; correct it with "
					"'rehome admin --database FILE change application', or "
					"set --autostart f there.");
			return -1;
		}
		sim_host_until(host, left_start, p, deadline_ns);
		if (p->state != SIM_READY) {
			sim_host_broken(host);
			return sim_fail(err, SIM_FAILED, "%s did not start: %s", p->name, p->end);
		}
	}
	return 0;
}
