/*
 * Both sides of `drill --attach`. The command sends JSON objects to the cluster's supervisor:
 *	{"cwd", "app", "user"}	returns {"apps": [[name, connections]], "others": [sentence]}
 *	{"path", "report"}	runs that scenario, and returns its result
 * When the connection closes, the cluster's faults end and its parameters are restored.
 */
#include "sim/tools/drill/drill.h"

#include <errno.h>
#include <fcntl.h>
#include <poll.h>
#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>
#include <sys/wait.h>
#include <unistd.h>

#include "common/base/checked.h"
#include "common/db/db.h"
#include "sdl/real.h"
#include "sim/base/job.h"
#include "sim/base/json_text.h"
#include "sim/base/output.h"
#include "sim/host/task.h"
#include "sim/state/recovery.h"
#include "sim/state/state.h"
#include "sim/state/history.h"
#include "sim/host/host_private.h"
#include "sim/verb/control.h"

#define SECOND_NS INT64_C(1000000000)

bool drill_finds_cluster(const struct sim_command *c)
{
	return sim_command_value(c, "attach") && !sim_command_value(c, "topology") &&
	       !sim_command_value(c, "database") && !sim_command_value(c, "listen") &&
	       !sim_command_value(c, "relay-at");
}

/* Runs a command on the drill's own cluster, and returns its exit status. */
static int rehome(const struct drill *d, const char **words)
{
	int status = SIM_UNKNOWN << 8;
	const pid_t pid = fork();

	if (pid == 0) {
		dup2(d->json ? 2 : 1, 1);
		execv("/proc/self/exe", (char **)(uintptr_t)words);
		_exit(SIM_UNKNOWN);
	}
	while (pid > 0 && waitpid(pid, &status, 0) < 0 && errno == EINTR)
		;
	return WIFEXITED(status) ? WEXITSTATUS(status) : SIM_UNKNOWN;
}

/* `rehome up` would change the user's database, and upgrade it. */
static int start_cluster(struct drill *d, const struct sim_command *c, struct sim_error *err)
{
	static const char *const passed[] = { "--listen", "--relay-at" };
	const bool database = sim_is_database(d->cluster);
	const char *pid = d->own + 6, *user = database ? NULL : d->user;
	const char *up[16] = { "rehome", "up", "--relay", "--cluster", d->own, "--owner", pid };
	size_t n = 7;
	int status;

	snprintf(d->own, sizeof(d->own), "drill-%d", (int)getpid());
	setenv(SIM_CLUSTER_VARIABLE, d->own, 1);
	for (size_t i = 0; i < 2; i++)
		if ((up[n + 1] = sim_command_value(c, passed[i] + 2))) {
			up[n] = passed[i];
			n += 2;
		}
	if (database || sim_command_value(c, "listen"))
		up[n++] = database ? "--copy" : "--random-passwords";
	up[n] = d->cluster;
	if ((status = rehome(d, up))) {
		*d->own = '\0';
		return sim_fail(err, (enum sim_exit)status, "drill: the cluster did not start");
	}
	rehome(d, (const char *[]){ "rehome", "env", user ? "--user" : NULL, user, NULL });
	return 0;
}

json_t *drill_ask(const struct drill *d, json_t *request)
{
	char *text = json_dumps(request, 0);
	const char *line = text ? text : d->found ? "{}" : SIM_CONTROL_DRILL "\n";

	send(d->supervisor, line, strlen(line), MSG_NOSIGNAL);
	free(text);
	json_decref(request);
	/* After a signal, the supervisor still returns the result of the row that it cuts short. */
	for (struct pollfd p = { d->supervisor, POLLIN, 0 }; poll(&p, 1, 100) <= 0;)
		if (*sim_job_signal)
			shutdown(d->supervisor, SHUT_WR);
	return json_loadfd(d->supervisor, JSON_DISABLE_EOF_CHECK, NULL);
}

static int ask_cluster(struct drill *d, json_t *request, struct sim_error *err)
{
	const char *error = "the cluster was shut down";
	json_t *response = drill_ask(d, request);

	json_decref(d->found);
	d->found = response;
	if (d->found && json_unpack(d->found, "{s:s}", "error", &error) < 0)
		return 0;
	return sim_fail(err, d->found ? SIM_USAGE : SIM_UNKNOWN, "drill: %s", error);
}

int drill_connect(struct drill *d, const struct sim_command *c, struct sim_error *err)
{
	char dir[SIM_RUN_DIR_SIZE];

	if (!drill_finds_cluster(c) && c->cluster)
		return sim_fail(err, SIM_USAGE,
				"drill: --cluster names a running cluster, so it takes no "
				"topology, --database, --listen or --relay-at");
	if ((!drill_finds_cluster(c) && start_cluster(d, c, err) < 0) ||
	    sim_run_dir_find(dir, sim_cluster_name(c->cluster), err) < 0)
		return -1;
	if (sim_run_dir_speed(dir) > 1)
		return sim_fail(err, SIM_USAGE, "drill: start the cluster without --speed");
	snprintf(d->database, sizeof(d->database), "%s/cluster.db", dir);
	d->cluster = *d->own ? d->cluster : d->database;
	if ((d->supervisor = sim_control_connect(dir, err)) < 0)
		return -1;
	return ask_cluster(d, NULL, err);
}

int drill_choose(struct drill *d, const struct sim_command *c, struct sim_error *err)
{
	/* The variables of a new cluster must first be taken to the application. */
	int64_t wait_ms = *d->own && !sim_command_value(c, "startup") ? 300000 : d->startup_ms;
	const char *name = sim_command_value(c, "app"), *second = NULL;
	char cwd[PATH_MAX];
	json_t *request;
	int n = 0;

	name = name && !strncmp(name, "app:", 4) ? name + 4 : name;
	wait_ms = d->timeout_ms && d->timeout_ms < wait_ms ? d->timeout_ms : wait_ms;
	for (int64_t round = 0, began_ns = series_now(); !n; round++) {
		if (*sim_job_signal || series_now() - began_ns > wait_ms * 1000000)
			return sim_fail(err, SIM_USAGE,
					"drill: no application%s is connected; start the cluster "
					"with --relay and the application with the variables of "
					"'rehome env', or raise --startup",
					name || d->user ? " of that name or user" : "");
		if (round == 1)
			fprintf(stderr, "Waiting up to %g s for the application.\n",
				(double)wait_ms / 1000);
		poll(NULL, 0, round ? 100 : 0);
		request = json_pack("{s:s, s:s?, s:s?}", "cwd", getcwd(cwd, sizeof(cwd)), "app",
				    name, "user", d->user);
		if (ask_cluster(d, request, err) < 0)
			return -1;
		json_unpack(d->found, "{s:[[s, i]]}", "apps", &d->app, &n);
	}
	if (json_unpack(d->found, "{s:[[], [s]]}", "apps", &second) == 0)
		return sim_fail(err, SIM_USAGE,
				"drill: choose between %s and %s with --app or --user", d->app,
				second);
	fprintf(stderr, "Attached to app:%s (%d connection%s).\n", d->app, n, n > 1 ? "s" : "");
	return 0;
}

void drill_detach(struct drill *d)
{
	char byte;

	if (d->supervisor > 0 && shutdown(d->supervisor, SHUT_WR) == 0)
		while (read(d->supervisor, &byte, 1) > 0)
			;
	if (*d->own)
		rehome(d, (const char *[]){ "rehome", "down", NULL });
	json_decref(d->found);
}

/* ---- in the supervisor ---- */

struct session {
	struct pollfd drill;
	struct sim_host *host;
	struct sim_run_options options;
	volatile sig_atomic_t ended;
};

/* Notices the end of the drill or of the cluster. */
static void serve(void *arg)
{
	struct session *s = arg;

	poll(&s->drill, 1, 0);
	s->ended |= (s->drill.revents & ~POLLIN) || sim_host_interrupted(s->host);
}

/* The number of the application's connections. With a user, only those that log in as that user.
 * The names of all its users become keys of `users`, unless that is NULL. */
static int count_connections(struct sim_host *host, struct sim_program *app, const char *user,
			     json_t *users)
{
	int n = 0;

	for (unsigned i = 0; i < SDL_JOIN_LIBRARIES; i++) {
		struct sim_program *p = i ? sim_host_connection(host, app, i) : app;
		struct cluster_state *s = state_new(host);
		bool found = p && p->state != SIM_DOWN && !*user;

		if (p && (*user || users))
			state_ask(s, state_program_at(s, p->node, p->app), SIM_DOOR_ABOUT,
				  ROLE_PROVIDER, NULL, SECOND_NS);
		STATE_EACH (provider, s, NULL, ROLE_PROVIDER) {
			const char *name = provider->details->user;

			found |= name && !strcasecmp(name, user);
			if (name && users)
				json_object_set_new(users, name, json_true());
		}
		state_destroy(&s);
		n += found;
	}
	return n;
}

static bool is_further_connection(struct sim_host *host, const struct sim_program *p)
{
	for (size_t i = 0; i < host->programs_n; i++)
		for (unsigned nth = 1; nth < SDL_JOIN_LIBRARIES; nth++)
			if (sim_host_connection(host, &host->programs[i], nth) == p)
				return true;
	return false;
}

static json_t *find(struct sim_host *host, const char *name, const char *user)
{
	json_t *apps = json_array(), *others = json_array(), *users = json_object();

	for (struct sim_program *p = host->programs; p < host->programs + host->programs_n; p++) {
		const int n = sim_host_spawned(host, p) ? count_connections(host, p, "", NULL) : 0;

		if (!n || is_further_connection(host, p))
			continue;
		if ((*name && strcmp(p->name + 4, name) != 0) ||
		    !count_connections(host, p, user, *user ? NULL : users))
			json_array_append_new(others, json_sprintf("%s is not tested.", p->name));
		else if (!json_array_append_new(apps, json_pack("[s, i]", p->name + 4, n)))
			host->drilled = p;
	}
	return json_pack("{s:o, s:o, s:o}", "apps", apps, "others", others, "users", users);
}

static void run_row(struct session *s, const char *path)
{
	struct sim_run *run = checked_calloc(1, sizeof(*run));
	int tries = 600;

	while (sim_host_clear_faults(s->host, 3 * SECOND_NS, &run->err) < 0 && --tries &&
	       !s->ended) {
		sim_task_yield(sim_host_now(s->host));
		serve(s);
	}
	sim_host_broken(s->host);
	run->verdict = SIM_UNKNOWN;
	run->blame = s->ended ? SIM_BLAME_ENDED : SIM_BLAME_HARNESS;
	if (tries && !s->ended)
		sim_scenario_run(run, path, &s->options);
	series_retain(run, RETAIN_BRIEF);
	worker_tell(run, "", dup(s->drill.fd));
	sim_run_free(run);
	free(run);
}

static void respond(int fd, json_t *response)
{
	json_dumpfd(response, fd, 0);
	json_decref(response);
}

void drill_serve(int fd, struct sim_host *host)
{
	static bool busy;
	struct session s = {
		{ fd, POLLIN | POLLRDHUP, 0 },
		host,
		{ .real = true, .seed = 1, .speed = 1, .attached = host, .serve = serve },
		0
	};
	struct sim_error unread;
	int home;

	signal(SIGPIPE, SIG_IGN);
	fcntl(fd, F_SETFL, 0);
	respond(fd,
		json_pack("{s:s*}", "error", busy ? "another drill is using this cluster" : NULL));
	if (busy)
		return;
	busy = true;
	home = open(".", O_PATH | O_CLOEXEC);
	s.options.relay.on = s.options.explain = true;
	s.options.interrupted = &s.ended;
	s.options.over_arg = &s;
	s.options.history = sim_history_new(host);
	for (serve(&s); !s.ended; serve(&s)) {
		json_t *r = s.drill.revents ? json_loadfd(fd, JSON_DISABLE_EOF_CHECK, NULL) : NULL;

		s.options.report = sim_json_string(r, "report");
		if (*s.options.report)
			run_row(&s, sim_json_string(r, "path"));
		else if (chdir(sim_json_string(r, "cwd")) == 0)
			respond(fd,
				find(host, sim_json_string(r, "app"), sim_json_string(r, "user")));
		else if (s.drill.revents)
			respond(fd,
				json_pack("{s:s}", "error", "the cluster cannot use this path"));
		json_decref(r);
		sim_host_broken(host);
		/* The clock must not skip while the drill's own process works. */
		sim_task_yield(sim_host_now(host) + SECOND_NS / 100);
	}
	/* Every row sets that parameter. */
	if (host->overrides[PARAM_MEDIA_TICK_INTERVAL] && !sim_task_interrupted(host))
		sim_host_clear_faults(host, 5 * SECOND_NS, &unread);
	for (size_t i = 0; i < host->programs_n; i++)
		sim_host_override(host, &host->programs[i], true);
	memset(host->overrides, 0, sizeof(host->overrides));
	host->drilled = NULL;
	sim_history_destroy(&s.options.history);
	(void)!fchdir(home);
	close(home);
	busy = false;
}
