#include "sim/host/host_child.h"

#include <errno.h>
#include <fcntl.h>
#include <poll.h>
#include <signal.h>
#include <spawn.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/epoll.h>
#include <sys/socket.h>
#include <sys/statvfs.h>
#include <sys/syscall.h>
#include <sys/wait.h>
#include <unistd.h>

#include "sdl/link/frame.h"
#include "sdl/log_file.h"
#include "sdl/real.h"
#include "sdl/real/power.h"
#include "sim/base/secret.h"
#include "sim/host/arguments.h"

extern char **environ;

#define POST_MS	 2000	    /* how long a program may leave its commands unread */
#define TAKEN_NS 1000000000 /* how long a program may leave a fault unread */

#define HANG_UP_MS 200

static struct host_child *child_of(struct sim_host *host, const struct sim_program *p)
{
	return &host_real_of(host)->children[p - host->programs];
}

/* A packet that is not an envelope. One that has no room is a program that reads nothing. */
static void say(struct sim_host *host, const struct sim_program *p, const char *bytes, size_t len)
{
	struct host_child *c = child_of(host, p);

	if (c->control >= 0)
		send(c->control, bytes, len, MSG_NOSIGNAL | MSG_DONTWAIT);
}

/* ---- starting ------------------------------------------------------------------------ */

/* A CallManager allocates and frees in bursts, which overflow glibc's default cache of 7 blocks of
 * each size. The cache can be enlarged only through the environment. The user's setting wins.
 * The caller frees the list, but not its strings. */
static char **environment_of(const struct sim_program *p)
{
	static char tunables[] =
		"GLIBC_TUNABLES=glibc.malloc.tcache_count=128:glibc.malloc.mxfast=0";
	size_t n = 0;
	char **list;

	while (environ[n])
		n++;
	list = calloc(n + 2, sizeof(*list));
	if (!list)
		abort();
	memcpy(list, environ, n * sizeof(*list));
	if (p->app == SDL_APP_CALLMANAGER && !getenv("GLIBC_TUNABLES"))
		list[n] = tunables;
	return list;
}

static int spawn(struct sim_host *host, struct sim_program *p, int control, int log,
		 struct sim_error *err)
{
	struct arguments a = { .n = 0 };
	char **own = environment_of(p);
	char **environment = sim_clock_environment(host_real_of(host)->clock, own);
	posix_spawn_file_actions_t actions;
	posix_spawnattr_t attr;
	sigset_t none;
	int result;

	arguments_of(host, host_real_of(host)->programs, p, &a);
	sigemptyset(&none);
	posix_spawn_file_actions_init(&actions);
	posix_spawn_file_actions_addopen(&actions, 0, "/dev/null", O_RDONLY, 0);
	posix_spawn_file_actions_adddup2(&actions, log, 1);
	posix_spawn_file_actions_adddup2(&actions, log, 2);
	posix_spawn_file_actions_adddup2(&actions, control, ARGUMENTS_CONTROL_FD);
	if (host->options.number > 0)
		posix_spawn_file_actions_adddup2(&actions, host->options.number,
						 ARGUMENTS_NUMBER_FD);
	posix_spawnattr_init(&attr);
	posix_spawnattr_setsigmask(&attr, &none);
	posix_spawnattr_setpgroup(&attr, 0);
	posix_spawnattr_setflags(&attr, POSIX_SPAWN_SETPGROUP | POSIX_SPAWN_SETSIGMASK);
	result = posix_spawn(&p->pid, a.argv[0], &actions, &attr, a.argv, environment);
	free(environment);
	free(own);
	posix_spawn_file_actions_destroy(&actions);
	posix_spawnattr_destroy(&attr);
	if (result != 0) {
		p->pid = 0;
		sim_fail(err, SIM_USAGE, "%s cannot be started: %s", a.argv[0], strerror(result));
	}
	arguments_free(&a);
	return result ? -1 : 0;
}

static void watch(struct host_real *r, int fd, size_t index, bool control)
{
	struct epoll_event e = { .events = EPOLLIN, .data.u64 = index * 2 + control };

	epoll_ctl(r->epoll, EPOLL_CTL_ADD, fd, &e);
}

static int open_log(const struct sim_host *host, const struct sim_program *p, struct sim_error *err)
{
	char name[SIM_NAME_SIZE];
	char path[256];
	int fd;

	arguments_file_name(p, name);
	snprintf(path, sizeof(path), "%s/%s.log", host->options.dir, name);
	fd = sdl_log_open(path);
	if (fd < 0)
		sim_fail(err, SIM_USAGE, "%s: %s", path, strerror(errno));
	return fd;
}

static struct sim_log *add_log(struct sim_host *host, const struct sim_program *p,
			       uint64_t incarnation)
{
	char path[256], name[SIM_NAME_SIZE], file[SIM_NAME_SIZE + 24];

	arguments_own_name(host, p, name);
	sdl_real_record_path(host->options.dir, name, p->app, incarnation, path, sizeof(path));
	arguments_file_name(p, name);
	snprintf(file, sizeof(file), "%s.%llu", name, (unsigned long long)incarnation);
	return sim_host_log(host, NULL, path, file);
}

/* The record that this program writes, or will write. */
static void expect_record(struct sim_host *host, struct sim_program *p, uint64_t incarnation)
{
	struct sim_log *log;

	sim_host_prune_logs(host, p);
	log = add_log(host, p, incarnation);
	log->program = p;
	snprintf(p->record_path, sizeof(p->record_path), "%.199s", log->path);
}

static void forget_end(struct host_real *r, struct host_child *c)
{
	if (c->pidfd >= 0) {
		epoll_ctl(r->epoll, EPOLL_CTL_DEL, c->pidfd, NULL);
		close(c->pidfd);
	}
	c->pidfd = -1;
}

static void forget_control(struct host_real *r, struct host_child *c)
{
	if (c->control >= 0) {
		epoll_ctl(r->epoll, EPOLL_CTL_DEL, c->control, NULL);
		close(c->control);
	}
	c->control = -1;
}

static void forget(struct host_real *r, struct host_child *c)
{
	forget_end(r, c);
	forget_control(r, c);
}

/* Somebody's program runs as soon as it is there; what it says to us comes when it joins. */
static int start_spawned(struct sim_host *host, struct sim_program *p, int log,
			 struct sim_error *err)
{
	struct host_real *r = host_real_of(host);
	struct host_child *c = child_of(host, p);
	int result;

	forget(r, c);
	spawned_end(&c->spawned);
	result = spawned_start(&c->spawned, host, p, r->programs, log, err);
	close(log);
	if (result < 0)
		return -1;
	sim_clock_watch(r->clock, p->pid);
	c->pidfd = (int)syscall(SYS_pidfd_open, p->pid, 0);
	watch(r, c->pidfd, (size_t)(p - host->programs), false);
	watch(r, c->spawned.listening, (size_t)(p - host->programs), true);
	for (unsigned i = 0; i < c->spawned.extras_n; i++)
		watch(r, c->spawned.extras[i].listening, (size_t)(p - host->programs), true);
	p->was_ready = true;
	sim_host_state(host, p, SIM_READY);
	return 0;
}

/* Peers stop dialing a dead program. Its hellos wake those that it links to; this wakes the rest. */
static void announce_start(struct sim_host *host, const struct sim_program *p)
{
	const char packet[] = { SDL_CONTROL_STARTING, (char)p->node, (char)(p->app / 100) };

	for (struct sim_program *q = host->programs; q < host->programs + host->programs_n; q++)
		if (sim_host_links_to(host, q, p) && !sim_host_links_to(host, p, q))
			say(host, q, packet, sizeof(packet));
}

int host_child_start(struct sim_host *host, struct sim_program *p, struct sim_error *err)
{
	struct host_real *r = host_real_of(host);
	struct host_child *c = child_of(host, p);
	int pair[2] = { -1, -1 };
	int log = open_log(host, p, err);
	int result;

	if (log < 0)
		return -1;
	if (sim_host_spawned(host, p))
		return start_spawned(host, p, log, err);
	/* Numbers above the one they are given in the program, so that none overwrites another. */
	if (socketpair(AF_UNIX, SOCK_SEQPACKET | SOCK_CLOEXEC | SOCK_NONBLOCK, 0, pair) < 0) {
		close(log);
		return sim_fail(err, SIM_UNKNOWN, "cannot create a control channel: %s",
				strerror(errno));
	}
	c->control = pair[0];
	sim_network_announce(host, p); /* so that the first turn reads it */
	sim_host_override(host, p, false);
	result = spawn(host, p, pair[1], log, err);
	close(log);
	close(pair[1]);
	if (result < 0) {
		forget_control(r, c);
		return -1;
	}
	sim_clock_watch(r->clock, p->pid);
	c->pidfd = (int)syscall(SYS_pidfd_open, p->pid, 0);
	watch(r, c->pidfd, (size_t)(p - host->programs), false);
	watch(r, c->control, (size_t)(p - host->programs), true);
	expect_record(host, p, p->incarnation);
	announce_start(host, p);
	return 0;
}

/* ---- ends ---------------------------------------------------------------------------- */

/* Who finds no space cannot write that down. */
static void say_full(const struct sim_host *host, char *text, size_t size)
{
	struct statvfs disk;

	if (!statvfs(host->options.dir, &disk) && !disk.f_bavail)
		snprintf(text, size, "no space is left in %.90s", host->options.dir);
}

/* The last line that the program printed, for whoever asks why it ended. */
static void last_words(const struct sim_host *host, const struct sim_program *p, char *text,
		       size_t size)
{
	char name[SIM_NAME_SIZE], path[256], tail[700];
	ssize_t n = 0;
	int fd;

	text[0] = '\0';
	arguments_file_name(p, name);
	snprintf(path, sizeof(path), "%s/%s.log", host->options.dir, name);
	fd = open(path, O_RDONLY | O_CLOEXEC);
	if (fd < 0)
		return;
	lseek(fd, -(off_t)(sizeof(tail) - 1), SEEK_END);
	n = read(fd, tail, sizeof(tail) - 1);
	close(fd);
	while (n > 0 && tail[n - 1] == '\n')
		n--;
	if (n <= 0) {
		say_full(host, text, size);
		return;
	}
	tail[n] = '\0';
	sim_secret_hide_in(tail, sizeof(tail), SIM_TEXT_OUTPUT);
	snprintf(text, size, "%.269s", strrchr(tail, '\n') ? strrchr(tail, '\n') + 1 : tail);
}

/* The library of a spawned program says hello; a stranger is let go. */
static void take_hello(struct sim_host *host, struct sim_program *p, const void *packet, size_t len)
{
	struct host_child *c = child_of(host, p);
	uint64_t incarnation = spawned_hello(&c->spawned, packet, len);

	c->joining = false;
	if (!incarnation) {
		forget_control(host_real_of(host), c);
		return;
	}
	expect_record(host, p, incarnation);
	sim_network_announce(host, p);
}

static void receive(struct sim_host *host, struct sim_program *p)
{
	static uint8_t packet[SDL_FRAME_MAX + 1024];
	struct host_child *c = child_of(host, p);

	while (c->control >= 0) {
		ssize_t n = recv(c->control, packet, sizeof(packet), MSG_DONTWAIT);
		struct sdl_envelope e = { 0 };

		if (n == 0) { /* its end is told by the pidfd, with the reason */
			forget_control(host_real_of(host), c);
			p->ending = !sim_host_spawned(host, p);
		}
		if (n <= 0)
			return;
		if (c->joining)
			take_hello(host, p, packet, (size_t)n);
		else if (n == 1 && packet[0] == SDL_CONTROL_ECHO)
			c->echoes++;
		else if (envelope_read(&e, packet, (size_t)n) == n)
			sim_host_control(host, p, &e);
		if (e.number ==
		    SIG_Ready) /* in case the start took so long that they stopped again */
			announce_start(host, p);
	}
}

/* One library after the other has the program's place. */
static void admit(struct sim_host *host, struct sim_program *p)
{
	struct host_child *c = child_of(host, p);
	int fd = c->spawned.listening < 0 ? -1 : spawned_accept(c->spawned.listening);

	if (fd < 0)
		return;
	receive(host, p);
	if (c->control >= 0) {
		close(fd);
		return;
	}
	c->control = fd;
	c->joining = true;
	watch(host_real_of(host), fd, (size_t)(p - host->programs), true);
}

static void serve_extra(struct sim_host *host, struct sim_program *p, struct spawned_extra *extra)
{
	char packet[SDL_JOIN_HELLO_MAX];
	uint64_t incarnation;
	ssize_t n;

	if (extra->control < 0) {
		extra->control = spawned_accept(extra->listening);
		extra->joining = true;
		if (extra->control < 0)
			return;
		watch(host_real_of(host), extra->control, (size_t)(p - host->programs), true);
	}
	n = recv(extra->control, packet, sizeof(packet), MSG_DONTWAIT);
	if (n < 0 || (n > 0 && !extra->joining))
		return;
	extra->joining = false;
	incarnation = spawned_hello(&child_of(host, p)->spawned, packet, (size_t)n);
	if (incarnation) {
		add_log(host, p, incarnation);
		sim_network_announce(host, p);
		return;
	}
	epoll_ctl(host_real_of(host)->epoll, EPOLL_CTL_DEL, extra->control, NULL);
	close(extra->control);
	extra->control = -1;
}

static void describe(const struct sim_host *host, const struct sim_program *p, int code, int status,
		     char *text, size_t size)
{
	char words[270];

	last_words(host, p, words, sizeof(words));
	if (code == CLD_EXITED && !status && sim_host_remote(host, p))
		snprintf(text, size, "disconnected");
	else if (code == CLD_EXITED)
		snprintf(text, size, "ended with status %d%s%s", status,
			 *words && status ? ": " : "", status ? words : "");
	else
		snprintf(text, size, "killed by signal %d (%s)%s%s", status, strsignal(status),
			 *words && status != SIGKILL ? ": " : "", status != SIGKILL ? words : "");
}

/* Notes the end of a program if it has ended; waits for it if told so. */
static bool reap(struct sim_host *host, struct sim_program *p, bool wait)
{
	siginfo_t info = { 0 };
	bool spawned = sim_host_spawned(host, p);
	int how_to = WEXITED | (wait ? 0 : WNOHANG) | (spawned ? WNOWAIT : 0);
	struct sim_fate fate;
	char how[300];

	if (p->pid <= 0)
		return false;
	while (waitid(P_PID, (id_t)p->pid, &info, how_to) < 0)
		if (errno != EINTR)
			return false;
	if (info.si_pid == 0)
		return false;
	receive(host, p);
	/* What else there is of a spawned program may still have something to say. */
	if (spawned)
		forget_end(host_real_of(host), child_of(host, p));
	else
		forget(host_real_of(host), child_of(host, p));
	if (sim_host_remote(host, p))
		spawned_end(&child_of(host, p)->spawned);
	describe(host, p, info.si_code, info.si_status, how, sizeof(how));
	fate.how = info.si_code == CLD_EXITED ? SIM_EXITED : SIM_KILLED;
	fate.number = info.si_status;
	sim_host_ended(host, p, fate, how);
	return true;
}

/* A program is a group of its own; one that was spawned may have more in it. */
int host_child_strike(struct sim_host *host, const struct sim_program *p, int number)
{
	if (!sim_host_spawned(host, p))
		return kill(-p->pid, number);
	sim_wine_signal(p->pid, child_of(host, p)->spawned.token, number);
	return 0;
}

/* The signal goes to the main thread, so that a frozen program handles nothing else first. */
static void lose_power(struct sim_host *host, struct sim_program *p)
{
	struct host_child *c = child_of(host, p);
	struct pollfd end = { .fd = c->pidfd, .events = POLLIN };

	receive(host, p); /* makes room for the packets */
	host_keep_control(host, p->node, c->control);
	forget_control(host_real_of(host), c);
	syscall(SYS_tgkill, p->pid, p->pid, SDL_POWER_SIGNAL);
	host_child_strike(host, p, SIGCONT);
	while (poll(&end, 1, SIM_STRIKE_NS / 1000000) < 0 && errno == EINTR)
		;
}

int host_child_kill(struct sim_host *host, struct sim_program *p, struct sim_error *err)
{
	(void)err;
	/* One that is not ready may have no handler for the signal yet. */
	if (sim_power_keeps_sockets(host, p) && p->was_ready)
		lose_power(host, p);
	host_child_strike(host, p, SIGKILL);
	reap(host, p, true);
	return 0;
}

int host_child_term(struct sim_host *host, struct sim_program *p, struct sim_error *err)
{
	if (host_child_strike(host, p, SIGTERM) < 0)
		return sim_fail(err, SIM_UNKNOWN, "%s: %s", p->name, strerror(errno));
	return 0;
}

int host_child_freeze(struct sim_host *host, struct sim_program *p, struct sim_error *err)
{
	siginfo_t info = { 0 };

	if (host_child_strike(host, p, SIGSTOP) < 0)
		return sim_fail(err, SIM_UNKNOWN, "%s: %s", p->name, strerror(errno));
	/* An end meanwhile is left for reap(), the stop is taken. */
	while (waitid(P_PID, (id_t)p->pid, &info, WSTOPPED | WEXITED | WNOWAIT) < 0)
		if (errno != EINTR)
			return 0;
	if (info.si_code == CLD_STOPPED)
		waitid(P_PID, (id_t)p->pid, &info, WSTOPPED | WNOHANG);
	return 0;
}

void host_child_look_for_stops(struct sim_host *host)
{
	for (size_t i = 0; i < host->programs_n; i++) {
		struct sim_program *p = &host->programs[i];
		siginfo_t info = { 0 };
		const int change = p->state == SIM_FROZEN ? WCONTINUED : WSTOPPED;

		if (p->pid <= 0 || waitid(P_PID, (id_t)p->pid, &info, change | WNOHANG) < 0 ||
		    !info.si_pid)
			continue;
		/* This also continues the rest of its process group. */
		if (p->state == SIM_FROZEN) {
			sim_host_thaw(host, p, &(struct sim_error){ 0 });
			continue;
		}
		sim_fault_log(host, FAULT_FREEZE, .a = p->name);
		snprintf(p->end, sizeof(p->end), "was stopped by signal %d", info.si_status);
		p->fate = (struct sim_fate){ SIM_STOPPED, info.si_status };
		sim_host_state(host, p, SIM_FROZEN);
		if (!host->broken)
			host->broken = p;
	}
}

int host_child_thaw(struct sim_host *host, struct sim_program *p, struct sim_error *err)
{
	p->end[0] = '\0';
	p->fate = (struct sim_fate){ SIM_ALIVE, 0 };
	if (host_child_strike(host, p, SIGCONT) < 0)
		return sim_fail(err, SIM_UNKNOWN, "%s: %s", p->name, strerror(errno));
	return 0;
}

/* ---- what it is told ------------------------------------------------------------------ */

int host_child_post(struct sim_host *host, struct sim_program *p, const struct sdl_envelope *e,
		    struct sim_error *err)
{
	static uint8_t packet[ENVELOPE_HEADER + SDL_SIGNAL_MAX];
	struct host_child *c = child_of(host, p);
	size_t n = envelope_write(packet, e);
	bool sent = false;

	for (unsigned i = 0; e->number == SIG_LinkFault && i < c->spawned.extras_n; i++)
		if (c->spawned.extras[i].control >= 0)
			sent |= send(c->spawned.extras[i].control, packet, n,
				     MSG_NOSIGNAL | MSG_DONTWAIT) > 0;
	if (c->control < 0 && sent)
		return 0;
	if (c->control < 0 && sim_host_spawned(host, p))
		return sim_fail(err, SIM_USAGE,
				"%s has not connected through libcti or rehome app-bridge",
				p->name);
	if (c->control < 0)
		return sim_fail(err, SIM_UNKNOWN, "%s has ended", p->name);
	while (send(c->control, packet, n, MSG_NOSIGNAL) < 0) {
		struct pollfd room = { .fd = c->control, .events = POLLOUT };

		if (errno == EINTR)
			continue;
		if (errno != EAGAIN)
			return sim_fail(err, SIM_UNKNOWN, "%s: %s", p->name, strerror(errno));
		/* A frozen program reads nothing, and must not stop the harness. */
		if (p->state == SIM_FROZEN || poll(&room, 1, POST_MS) == 0)
			return sim_fail(err, SIM_UNKNOWN, "%s is not reading its commands",
					p->name);
	}
	return 0;
}

void host_child_taken(struct sim_host *host, struct sim_program *p)
{
	struct host_child *c = child_of(host, p);
	int64_t deadline = host_real_now(host) + TAKEN_NS;
	unsigned before = c->echoes;

	say(host, p, (const char[]){ SDL_CONTROL_ECHO }, 1);
	while (c->control >= 0 && c->echoes == before && host_real_now(host) < deadline) {
		struct pollfd answer = { .fd = c->control, .events = POLLIN };

		poll(&answer, 1, 10);
		receive(host, p);
	}
}

void host_child_go_on(struct sim_host *host, struct sim_program *p)
{
	say(host, p, (const char[]){ SDL_CONTROL_GO_ON }, 1);
}

void host_child_damage(struct sim_host *host, struct sim_program *p, unsigned how)
{
	if (p->node <= SDL_NODES_MAX) /* others do not work with the cluster's database */
		say(host, p, (const char[]){ SDL_CONTROL_DAMAGE, (char)how }, 2);
}

void sim_host_override(struct sim_host *host, const struct sim_program *p, bool restore)
{
	struct param_set own;

	if (restore)
		sim_host_params(host, p->node <= SDL_NODES_MAX ? p->node : 0, &own);
	for (int id = 0; id < PARAM_TEXTS_FIRST && !sim_host_spawned(host, p); id++) {
		char packet[10] = { SDL_CONTROL_PARAM, (char)id };

		memcpy(packet + 2, restore ? &own.value[id] : &host->overrides[id],
		       sizeof(int64_t));
		if (host->overrides[id])
			say(host, p, packet, sizeof(packet));
	}
}

void host_child_poke(struct sim_host *host, const struct sim_program *p)
{
	say(host, p, (const char[]){ SDL_CONTROL_POKE }, 1);
}

/* ---- what is heard of it --------------------------------------------------------------- */

void host_child_happened(struct sim_host *host, struct sim_program *p, bool control)
{
	if (control) {
		receive(host, p);
		admit(host, p);
		for (unsigned i = 0; i < child_of(host, p)->spawned.extras_n; i++)
			serve_extra(host, p, &child_of(host, p)->spawned.extras[i]);
	} else {
		reap(host, p, false);
	}
}

void host_child_end(struct sim_host *host, struct sim_program *p)
{
	struct host_child *c = child_of(host, p);

	if (p->pid > 0) {
		host_child_strike(host, p, SIGKILL);
		reap(host, p, true);
	}
	if (sim_host_spawned(host, p)) {
		forget(host_real_of(host), c);
		spawned_end(&c->spawned);
	}
}

void host_child_end_if_hung_up(struct sim_host *host, struct sim_program *p)
{
	struct host_child *c = child_of(host, p);
	struct pollfd closed = { .fd = c->spawned.connection, .events = POLLRDHUP };
	struct pollfd ended = { .fd = c->pidfd, .events = POLLIN };

	if (p->pid <= 0 || poll(&closed, 1, 0) <= 0)
		return;
	if (p->state == SIM_FROZEN) {
		p->ordered = true;
		host_child_end(host, p);
	} else if (poll(&ended, 1, HANG_UP_MS) > 0) { /* or else it awaits responses */
		reap(host, p, false);
	}
}

bool sim_host_app_library(struct sim_host *host, const struct sim_program *program,
			  unsigned library)
{
	const struct host_child *c;

	if (!sim_host_spawned(host, program))
		return library == 0 && program->state != SIM_DOWN;
	c = child_of(host, program);
	if (library == 0)
		return c->control >= 0;
	return library <= c->spawned.extras_n && c->spawned.extras[library - 1].control >= 0;
}

bool sim_host_app_booting(struct sim_host *host, const struct sim_program *program)
{
	return sim_host_app_of(host, program)->wine.used && program->pid > 0 &&
	       sim_wine_is_booting(program->pid, child_of(host, program)->spawned.token);
}

void sim_host_app_dismiss(struct sim_host *host, struct sim_program *program)
{
	if (!sim_host_spawned(host, program))
		return;
	program->ordered = true;
	spawned_signal(&child_of(host, program)->spawned, SIGTERM);
	host_child_end(host, program);
	program->fate = (struct sim_fate){ SIM_KILLED, SIGTERM };
}
