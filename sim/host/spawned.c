#include "sim/host/spawned.h"

#include <errno.h>
#include <fcntl.h>
#include <signal.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/prctl.h>
#include <sys/random.h>
#include <sys/socket.h>
#include <sys/un.h>
#include <sys/wait.h>
#include <unistd.h>

#include "common/base/checked.h"
#include "sim/base/secret.h"
#include "sim/host/host_child.h"
#include "sim/topology/topology.h"

#define EXIT_POLL_NS 10000000

extern char **environ;

/* ---- its environment ----------------------------------------------------------------- */

struct variables {
	char **list; /* ends with NULL */
	size_t n;
	char **with_clock; /* the complete environment, which borrows from the list */
};

static bool is_there(const struct variables *v, const char *variable)
{
	size_t n = strcspn(variable, "=") + 1;

	for (size_t i = 0; i < v->n; i++)
		if (!strncmp(v->list[i], variable, n))
			return true;
	return false;
}

/* Unless it was put before. */
__attribute__((format(printf, 2, 3))) static void put(struct variables *v, const char *format, ...)
{
	char *variable;
	va_list ap;

	va_start(ap, format);
	if (vasprintf(&variable, format, ap) < 0)
		abort();
	va_end(ap);
	if (is_there(v, variable)) {
		free(variable);
		return;
	}
	v->list = checked_realloc(v->list, (v->n + 2) * sizeof(*v->list));
	v->list[v->n++] = variable;
	v->list[v->n] = NULL;
}

static void free_variables(struct variables *v)
{
	for (size_t i = 0; i < v->n; i++)
		free(v->list[i]);
	free(v->list);
	free(v->with_clock);
}

static void put_managers(struct variables *v, const struct sim_host *host,
			 const struct sim_app *app)
{
	char list[200] = "";
	size_t n = 0;

	for (size_t i = 0; i < app->ctimanagers_n; i++)
		n += (size_t)snprintf(list + n, sizeof(list) - n, "%s127.%d.0.%u", i ? "," : "",
				      host->options.cluster, app->ctimanagers[i]);
	put(v, "%s=%s", SDL_JOIN_CTIMANAGERS, list);
}

static void put_sip_servers(struct variables *v, const struct sim_host *host)
{
	char list[SIM_TOPOLOGY_NODES * (SIM_ADDRESS_SIZE + 6) + 1] = "";
	size_t n = 0;

	for (size_t i = 0; i < host->programs_n && n < sizeof(list); i++) {
		const struct sim_program *p = &host->programs[i];

		if (p->app == SDL_APP_CALLMANAGER && p->node <= SDL_NODES_MAX && !p->removed)
			n += (size_t)snprintf(list + n, sizeof(list) - n, "%s127.%d.0.%u:%d",
					      n ? "," : "", host->options.cluster, p->node,
					      PUBLIC_PORT_SIP);
	}
	put(v, "REHOME_SIP=%s", list);
	put(v, "REHOME_NETWORK=127.%d.0", host->options.cluster);
}

static void put_nodes(struct variables *v, const struct sim_topology *t)
{
	char list[SIM_TOPOLOGY_NODES * (NODE_NAME_MAX + 1) + 1] = "";
	size_t n = 0;

	for (size_t i = 0; i < t->nodes_n; i++)
		n += (size_t)snprintf(list + n, sizeof(list) - n, "%s%.*s", i ? "," : "",
				      NODE_NAME_MAX, t->nodes[i].name);
	put(v, "%s=%s", SDL_JOIN_NODES, list);
}

static void put_wine(struct variables *v, const struct sim_app *app)
{
	static const char name[] = "WINEDLLOVERRIDES=";
	const char *overrides = getenv("WINEDLLOVERRIDES");

	for (char **own = app->environment; *own; own++)
		if (!strncmp(*own, name, strlen(name)))
			overrides = *own + strlen(name);
	put(v, "%s" SIM_WINE_OVERRIDE ";%s", name, overrides ? overrides : "");
}

/* What the scenario says stands above all, and what is ours above what the harness has itself. */
static void fill(struct variables *v, const struct spawned *s, const struct sim_host *host,
		 const struct sim_program *p, const char *folder)
{
	const struct sim_app *app = sim_host_app_of(host, p);
	const char *path = getenv("PATH");
	char launchers[PATH_MAX];

	if (*host->relay.url)
		put_wine(v, app);
	for (char **own = app->environment; *own; own++)
		put(v, "%s", *own);
	if (*host->relay.url && app->wine.used && *app->wine.launcher) {
		snprintf(launchers, sizeof(launchers), "%s/wine", host->options.dir);
		sim_wine_write_launcher(&app->wine, launchers);
		put(v, "PATH=%s:%s:%s", launchers, folder, path);
	}
	put(v, "PATH=%s:%s", folder, path ? path : "/usr/bin:/bin");
	put(v, "%s=%s", SDL_JOIN_NAME, app->name);
	put(v, "%s=127.%d.0.%u", SDL_JOIN_ADDRESS, host->options.cluster, p->node);
	put(v, "%s=%s", SDL_JOIN_RUN, host->options.dir);
	put(v, "%s=%s", SDL_JOIN_TOKEN, s->token);
	put(v, "%s=%d", SDL_JOIN_SPEED, host->options.speed);
	put_managers(v, host, app);
	put_sip_servers(v, host);
	put_nodes(v, host->options.topology);
	if (*host->relay.url)
		put(v, "REHOME_RELAY=%s", host->relay.url);
	if (*app->user) {
		put(v, "%s=%s", SDL_JOIN_USER, app->user);
		put(v, "%s=%s", SDL_JOIN_PASSWORD, app->password);
	}
	for (char **own = environ; *own; own++)
		if (strncmp(*own, "REHOME_", 7) != 0 || !strncmp(*own, "REHOME_HOSTS=", 13))
			put(v, "%s", *own);
	/* Python would lose its buffered output when it is stopped. */
	put(v, "PYTHONUNBUFFERED=1");
	v->with_clock = sim_clock_environment(host_real_of(host)->clock, v->list);
	/* The program may print any of these. */
	sim_secret_add_from_words((const char *const *)v->list);
	sim_secret_add_from_words((const char *const *)app->command);
}

/* ---- its processes ------------------------------------------------------------------- */

static void reset_signals(void)
{
	sigset_t none;

	for (int number = 1; number < NSIG; number++)
		signal(number, SIG_DFL);
	sigemptyset(&none);
	sigprocmask(SIG_SETMASK, &none, NULL);
}

/* In the new process: becomes the program, or tells why not. */
static void become(const struct sim_app *app, char **variables, pid_t parent, int log, int why)
{
	int null = open("/dev/null", O_RDONLY | O_CLOEXEC), silent[2];

	setpgid(0, 0);
	prctl(PR_SET_PDEATHSIG, SIGKILL);
	if (getppid() != parent)
		_exit(SIM_UNKNOWN);
	/* Wine orphans every process that it starts, which would hide its waits for a processor. Its
	 * server can outlive the harness, and must not keep the pipes of the harness's caller. */
	if (app->wine.used) {
		prctl(PR_SET_CHILD_SUBREAPER, 1);
		close_range(3, ~0u, CLOSE_RANGE_CLOEXEC);
	}
	/* The program itself holds the other end of the pipe. */
	dup2(app->open_stdin && pipe(silent) == 0 ? silent[0] : null, 0);
	dup2(log, 1);
	dup2(log, 2);
	if (app->connection) {
		dup2(app->connection, 0);
		dup2(app->connection, 1);
	}
	reset_signals();
	environ = variables; /* its PATH is where the program is looked for */
	execvp(app->command[0], app->command);
	if (write(why, &errno, sizeof(errno)) < 0)
		_exit(126);
	_exit(127);
}

/* Has nothing but its end of the pipe, and waits for the other one: a byte says that there is nothing left
 * to do, its end that the harness is gone. */
static void guard(const struct spawned *s, int pipe)
{
	sigset_t all;
	char byte;
	ssize_t n;

	prctl(PR_SET_NAME, "rehome-guard");
	setpgid(0, 0);
	sigfillset(&all);
	sigprocmask(SIG_SETMASK, &all, NULL);
	dup2(pipe, 0);
	closefrom(1);
	while ((n = read(0, &byte, 1)) < 0 && errno == EINTR)
		;
	if (n == 0)
		spawned_signal(s, SIGKILL);
	_exit(0);
}

static int start_guardian(struct spawned *s)
{
	int ends[2];

	if (pipe2(ends, O_CLOEXEC) < 0)
		return -1;
	s->pipe = ends[1];
	s->guardian = fork();
	if (s->guardian == 0)
		guard(s, ends[0]);
	close(ends[0]);
	return s->guardian < 0 ? -1 : 0;
}

static int start_program(struct spawned *s, const struct sim_app *app, char **variables, int log)
{
	pid_t parent = getpid();
	int why[2], error = 0;

	if (pipe2(why, O_CLOEXEC) < 0)
		return errno;
	s->group = fork();
	if (s->group == 0)
		become(app, variables, parent, log, why[1]);
	if (s->group < 0) {
		error = errno;
		s->group = 0;
	}
	close(why[1]);
	if (s->group) {
		setpgid(s->group, s->group);
		while (read(why[0], &error, sizeof(error)) < 0 && errno == EINTR)
			;
	}
	close(why[0]);
	return error;
}

static int listen_at(int *fd, const struct sim_host *host, uint8_t node)
{
	struct sockaddr_un address;

	*fd = socket(AF_UNIX, SOCK_SEQPACKET | SOCK_CLOEXEC | SOCK_NONBLOCK, 0);
	sdl_real_join_address(host->options.dir, node, &address);
	unlink(address.sun_path);
	if (*fd < 0 || bind(*fd, (struct sockaddr *)&address, sizeof(address)) < 0)
		return -1;
	return listen(*fd, 8);
}

static int listen_for(struct spawned *s, const struct sim_host *host, unsigned node)
{
	int result = listen_at(&s->listening, host, (uint8_t)node);

	while (result == 0 && (node += SDL_JOIN_STRIDE) <= SDL_NODE_OTHERS_MAX) {
		struct spawned_extra *extra = &s->extras[s->extras_n++];

		extra->control = -1;
		result = listen_at(&extra->listening, host, (uint8_t)node);
	}
	return result;
}

static void make_token(struct spawned *s)
{
	uint8_t bytes[16];

	while (getrandom(bytes, sizeof(bytes), 0) != sizeof(bytes))
		;
	for (size_t i = 0; i < sizeof(bytes); i++)
		snprintf(s->token + 2 * i, 3, "%02x", bytes[i]);
}

int spawned_start(struct spawned *s, struct sim_host *host, struct sim_program *p,
		  const char *folder, int log, struct sim_error *err)
{
	const struct sim_app *app = sim_host_app_of(host, p);
	struct variables v = { 0 };
	int error;

	make_token(s);
	if (listen_for(s, host, p->node) < 0) {
		sim_fail(err, SIM_UNKNOWN, "%s: cannot create its control socket: %s", p->name,
			 strerror(errno));
		spawned_end(s);
		return -1;
	}
	fill(&v, s, host, p, folder);
	error = start_program(s, app, v.with_clock, log);
	free_variables(&v);
	if (!error && start_guardian(s) < 0)
		error = errno;
	p->pid = s->group;
	if (!error && app->connection)
		s->connection = fcntl(app->connection, F_DUPFD_CLOEXEC, 0);
	if (!error)
		return 0;
	p->pid = 0;
	spawned_end(s);
	return sim_fail(err, SIM_USAGE, "%s: %s cannot be started: %s", p->name, app->command[0],
			strerror(error));
}

/* It is in the program's group, so faults apply to it. The intermediate process makes it an orphan. */
int spawned_add(const struct spawned *s, const struct sim_host *host, const struct sim_program *p,
		const char *folder, const struct sim_app_spec *spec, struct sim_error *err)
{
	struct variables v = { 0 };
	int status = -1;
	pid_t pid;

	for (const char *const *own = spec->environment; *own; own++)
		put(&v, "%s", *own);
	fill(&v, s, host, p, folder);
	pid = fork();
	if (pid == 0) {
		pid = fork();
		if (pid != 0)
			_exit(pid < 0);
		dup2(spec->connection, 0);
		dup2(spec->connection, 1);
		dup2(open("/dev/null", O_WRONLY | O_CLOEXEC), 2);
		reset_signals();
		if (setpgid(0, s->group) == 0)
			execve(spec->command[0], (char **)(uintptr_t)spec->command, v.with_clock);
		_exit(127);
	}
	free_variables(&v);
	if (pid > 0)
		TEMP_FAILURE_RETRY(waitpid(pid, &status, 0));
	return status ? sim_fail(err, SIM_UNKNOWN, "%s: cannot start a bridge", p->name) : 0;
}

/* ---- the library in it --------------------------------------------------------------- */

int spawned_accept(int listening)
{
	return accept4(listening, NULL, NULL, SOCK_CLOEXEC | SOCK_NONBLOCK);
}

uint64_t spawned_hello(const struct spawned *s, const void *packet, size_t len)
{
	char text[SDL_JOIN_HELLO_MAX + 1];
	size_t n = strlen(s->token);

	snprintf(text, sizeof(text), "%.*s", (int)(len < SDL_JOIN_HELLO_MAX ? len : 0),
		 (const char *)packet);
	return strncmp(text, s->token, n) != 0 || text[n] != ' ' ? 0 : strtoull(text + n, NULL, 10);
}

/* ---- its end ------------------------------------------------------------------------- */

void spawned_signal(const struct spawned *s, int number)
{
	if (s->group <= 0)
		return;
	/* SIGKILL is repeated for processes that were started meanwhile. */
	for (int64_t ns = 0;
	     ns < SIM_STRIKE_NS &&
	     sim_wine_signal(s->group, s->token, !ns || number == SIGKILL ? number : 0);
	     ns += EXIT_POLL_NS)
		usleep(EXIT_POLL_NS / 1000);
}

void spawned_end(struct spawned *s)
{
	siginfo_t info;

	if (s->group > 0) {
		spawned_signal(s, SIGKILL);
		while (waitid(P_PID, (id_t)s->group, &info, WEXITED) < 0 && errno == EINTR)
			;
	}
	if (s->guardian > 0) {
		if (write(s->pipe, "", 1) < 0)
			kill(s->guardian, SIGKILL);
		while (waitid(P_PID, (id_t)s->guardian, &info, WEXITED) < 0 && errno == EINTR)
			;
	}
	if (s->connection >= 0)
		close(s->connection);
	if (s->pipe >= 0)
		close(s->pipe);
	if (s->listening >= 0)
		close(s->listening);
	for (unsigned i = 0; i < s->extras_n; i++) {
		if (s->extras[i].listening >= 0)
			close(s->extras[i].listening);
		if (s->extras[i].control >= 0)
			close(s->extras[i].control);
	}
	*s = SPAWNED_NONE;
}
