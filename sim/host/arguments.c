/* The command lines of programs on the real host. */
#include "sim/host/arguments.h"

#include <fcntl.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "common/base/hash.h"
#include "common/base/srst.h"
#include "sdl/real.h"
#include "sim/apps/framework/kind.h"
#include "sim/topology/topology.h"

__attribute__((format(printf, 2, 3))) static void add(struct arguments *a, const char *format, ...)
{
	va_list ap;

	if (a->n == ARGUMENTS_MAX)
		abort();
	va_start(ap, format);
	if (vasprintf(&a->argv[a->n++], format, ap) < 0)
		abort();
	va_end(ap);
}

void arguments_free(struct arguments *a)
{
	for (unsigned i = 0; i < a->n; i++)
		free(a->argv[i]);
}

static const char *file_of(struct sim_host *host, const struct sim_program *p)
{
	switch (p->app) {
	case SDL_APP_CALLMANAGER:
		return "callmanager";
	case SDL_APP_CTIMANAGER:
		return "ctimanager";
	case SDL_APP_MANAGEMENT:
		return "management";
	case SDL_APP_PHONES:
		return "phones";
	default:
		return sim_app_program_name(sim_host_app_of(host, p));
	}
}

void arguments_own_name(const struct sim_host *host, const struct sim_program *p,
			char name[SIM_NAME_SIZE])
{
	const struct sim_topology *t = host->options.topology;

	if (p->node <= t->nodes_n && p->app != SDL_APP_CTI)
		snprintf(name, SIM_NAME_SIZE, "%s", t->nodes[p->node - 1].name);
	else if (p->app == SDL_APP_PHONES)
		snprintf(name, SIM_NAME_SIZE, "phones");
	else
		snprintf(name, SIM_NAME_SIZE, "%s",
			 strncmp(p->name, "app:", 4) ? p->name : p->name + 4);
}

void arguments_file_name(const struct sim_program *p, char name[SIM_NAME_SIZE])
{
	snprintf(name, SIM_NAME_SIZE, "%s", p->name);
	for (char *c = name; *c; c++)
		if (*c == ':')
			*c = '-';
}

/* Command lines are read by everybody on the machine; a file of the run directory is not. */
static void add_file(const struct sim_host *host, struct arguments *a, const struct sim_app *app,
		     const char *option, const char *text)
{
	char path[256];
	FILE *f;
	int fd;

	snprintf(path, sizeof(path), "%s/%s.%s", host->options.dir, app->name, option);
	add(a, "--%s=%s", option, path);
	fd = open(path, O_WRONLY | O_CREAT | O_TRUNC | O_CLOEXEC, 0600);
	f = fd >= 0 ? fdopen(fd, "w") : NULL;
	if (!f)
		return; /* the program says what is missing */
	fprintf(f, "%s\n", text);
	fclose(f);
}

static void add_app(const struct sim_host *host, struct arguments *a, const struct sim_app *app)
{
	char list[64] = "";
	size_t n = 0;

	for (size_t i = 0; i < app->ctimanagers_n; i++)
		n += (size_t)snprintf(list + n, sizeof(list) - n, "%s%u", i ? "," : "",
				      app->ctimanagers[i]);
	add(a, "--user=%s", app->user);
	add_file(host, a, app, "password-file", app->password);
	add(a, "--instance=%s", app->instance);
	add(a, "--ctimanagers=%s", list);
	if (app->heartbeat_s)
		add(a, "--heartbeat=%d", app->heartbeat_s);
	if (app->extended)
		add(a, "--extended");
	add(a, "--kind=%s", sim_app_interface(app));
	if (app->shipped)
		add_file(host, a, app, "config", app->config);
	if (app->shipped && *sim_app_settings_folder(app->shipped, app->settings))
		add(a, "--config-dir=%s", sim_app_settings_folder(app->shipped, app->settings));
	if (app->gate)
		add(a, "--gate=%s", app->gate);
	if (app->clock)
		add(a, "--clock=%s", app->clock);
	if (app->key)
		add(a, "--key=%s", app->key);
}

static void add_links(struct sim_host *host, const struct sim_program *p, struct arguments *a)
{
	struct sdl_pid peers[SDL_PEERS_MAX];
	unsigned n = sim_host_links(host, p, peers, SDL_PEERS_MAX);

	for (unsigned i = 0; i < n; i++)
		add(a, "--link=%u.%u", peers[i].node, peers[i].app);
}

static void add_params(const struct sim_host *host, const struct sim_program *p,
		       struct arguments *a)
{
	char text[PARAM_IDS * (PARAM_TEXT_MAX + 128)], *rest = text;
	struct param_set params;

	sim_host_params(host, p->node, &params);
	params.speed = 1; /* passed as --speed */
	param_set_write(&params, text, sizeof(text));
	for (const char *line; (line = strtok_r(rest, "\n", &rest));)
		add(a, "--define=%s", line);
}

void arguments_of(struct sim_host *host, const char *folder, struct sim_program *p,
		  struct arguments *a)
{
	const struct sim_host_options *o = &host->options;
	char name[SIM_NAME_SIZE];

	arguments_own_name(host, p, name);
	add(a, "%s/%s", folder, file_of(host, p));
	add(a, "--%s=%u", srst_is_router(p->node) ? "srst" : "node", p->node);
	add(a, "--cluster=%d", o->cluster);
	add(a, "--run=%s", o->dir);
	add(a, "--name=%s", name);
	add(a, "--incarnation=%llu", (unsigned long long)p->incarnation);
	add(a, "--speed=%d", o->speed);
	/* Phones then time their keepalives as in a simulation. Servers draw secrets, and get none. */
	if (o->seed && p->app == SDL_APP_PHONES)
		add(a, "--seed=%llu", (unsigned long long)hash64_u64(o->seed, p->incarnation));
	add(a, "--token-file=%s/token", o->dir);
	add(a, "--control-fd=%d", ARGUMENTS_CONTROL_FD);
	add(a, "--parent=%d", (int)getpid());
	if (o->record_size)
		add(a, "--record-size=%zu", o->record_size);
	add_params(host, p, a);
	if (host->secure_links)
		add(a, "--secure-links");
	add_links(host, p, a);
	if (sim_host_app_of(host, p))
		add_app(host, a, sim_host_app_of(host, p));
	if (p->shares_port)
		add(a, "--shared-port");
	a->argv[a->n] = NULL;
}
