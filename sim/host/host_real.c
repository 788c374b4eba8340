/* The real host: one operating-system process per program, faults by the kernel's own means.
 *
 * Each program has a control channel (a socket of packets, descriptor 3 in the program): envelopes
 * both ways, and its end is the end of the other side. A program's death is seen on its pidfd, at
 * once. What is done to one program is in host_child.c. */
#include "sim/host/run_dir.h"
#include "sim/host/host_child.h"

#include <errno.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/epoll.h>
#include <sys/syscall.h>
#include <sys/param.h>
#include <time.h>
#include <unistd.h>

#include "common/log/alarm_stamp.h"
#include "common/db/db_cluster.h"
#include "common/base/checked.h"
#include "common/base/srst.h"
#include "common/db/db_bulk.h"
#include "sdl/deferred_keys.h"
#include "sdl/log_file.h"
#include "sdl/real.h"
#include "common/db/db_snapshot.h"
#include "sim/host/fault/replication.h"
#include "sim/host/builds.h"
#include "sim/host/process_types.h"
#include "sim/topology/topology.h"

#define LOOK_NS	    2000000   /* how often records are looked at while somebody waits for them */
#define PEOPLE_NS   10000000  /* the same while callers and agents wait */
#define REPLICAS_NS 50000000  /* how often the forwards in replicas are collected */
#define STOPS_NS    100000000 /* how often stops that nobody ordered are looked for */
#define OWN_RECORD  (1u << 20)

#define EAGER_KEYS_MAX 500 /* with more users, some keys are created on demand */

struct host_real *host_real_of(const struct sim_host *host)
{
	return (struct host_real *)(uintptr_t)host;
}

int64_t host_real_now(const struct sim_host *host)
{
	return sim_clock_now_ns(host_real_of(host)->clock);
}

/* The programs poll the database in real time, so they must not miss a change during a skip. */
static void tell_of_changes(struct sim_host *host)
{
	struct host_real *r = host_real_of(host);
	const int64_t commits = host->options.db ? db_commits(host->options.db) : 0;

	if (commits == r->told_commits && host->fault_seq == r->told_faults)
		return;
	r->told_commits = commits;
	r->told_faults = host->fault_seq;
	sim_host_poke(host);
}

int host_real_poll(struct sim_host *host, struct pollfd *fds, nfds_t n, struct sim_clock_wait wait)
{
	struct host_real *r = host_real_of(host);

	wait.until_ns = MIN(wait.until_ns, sim_host_deadline(host));
	wait.skips = wait.skips && !host->clock_holds && host->options.clock_rate != SIM_CLOCK_REAL;
	if (sim_replication_has_replicas(host))
		wait.real_max_ns = MIN(wait.real_max_ns, REPLICAS_NS);
	if (host->people.traffic && host->people.watching)
		wait.real_max_ns = MIN(wait.real_max_ns, PEOPLE_NS);
	if (wait.skips && !host->ending)
		tell_of_changes(host);
	return sim_clock_poll(r->clock, fds, n, &wait);
}

static void tell_of_obstacle(struct sim_host *host, int64_t deadline_ns)
{
	struct host_real *r = host_real_of(host);
	const char *why = sim_clock_obstacle(r->clock);

	if (why && host->options.cannot_skip && !host->ending)
		host->options.cannot_skip(host->options.cannot_skip_arg, why,
					  deadline_ns - host_real_now(host));
}

static enum sim_until real_turn(struct sim_host *host, int64_t deadline_ns, bool watched)
{
	struct host_real *r = host_real_of(host);
	const struct sim_clock_wait wait = { .until_ns = deadline_ns,
					     .real_max_ns = watched ? LOOK_NS : STOPS_NS,
					     .skips = !host->options.live };
	struct pollfd any = { .fd = r->epoll, .events = POLLIN };
	struct epoll_event events[32];
	const int64_t began_ns = sim_clock_real_ns();
	int n = host_real_poll(host, &any, 1, wait);

	if (n == 0)
		sim_host_late(host, sim_clock_real_ns() - began_ns - wait.real_max_ns);
	else
		n = epoll_wait(r->epoll, events, 32, 0);
	for (int i = 0; i < n; i++)
		if (events[i].data.u64 == HOST_RELAY_EVENT)
			sim_relay_serve(host);
		else
			host_child_happened(host, &host->programs[events[i].data.u64 / 2],
					    events[i].data.u64 % 2);
	sim_host_advance(host);
	if (sim_clock_real_ns() - r->looked_ns > STOPS_NS) {
		r->looked_ns = sim_clock_real_ns();
		host_child_look_for_stops(host);
		tell_of_obstacle(host, deadline_ns);
	}
	return n > 0 || watched || host_real_now(host) < deadline_ns ? SIM_DONE : SIM_DEADLINE;
}

static void real_poke(struct sim_host *host)
{
	/* One that has no room looks within a second by itself. */
	for (size_t i = 0; i < host->programs_n; i++)
		host_child_poke(host, &host->programs[i]);
}

static int real_fd(const struct sim_host *host)
{
	return host_real_of(host)->epoll;
}

static char *real_alarms(struct sim_host *host)
{
	char path[256];
	char *text;

	snprintf(path, sizeof(path), "%s/alarms.log", host->options.dir);
	text = sdl_log_read(path);
	if (!text)
		text = checked_strdup("");
	return text;
}

static void real_alarm(struct sim_host *host, uint64_t sequence, const char *line)
{
	char path[256], stamped[ALARM_STAMPED_MAX];
	const int64_t now_ns = sim_record_epoch_ns() + host_real_now(host);
	size_t len;
	int fd;

	len = alarm_stamp(stamped, now_ns / 1000000, sequence, line);
	stamped[len++] = '\n';
	snprintf(path, sizeof(path), "%s/alarms.log", host->options.dir);
	fd = sdl_log_open(path);
	if (fd < 0 || write(fd, stamped, len) < 0)
		fprintf(stderr, "rehome: cannot write %s: %s\n", path, strerror(errno));
	if (fd >= 0)
		close(fd);
}

static bool all_down(void *arg)
{
	struct sim_host *host = arg;

	for (size_t i = 0; i < host->programs_n; i++)
		if (host->programs[i].state != SIM_DOWN)
			return false;
	return true;
}

/* In order where a program still listens, by force where it does not. */
static void end_all(struct sim_host *host)
{
	host->ending = true;
	sim_relay_stop(host);
	for (size_t i = 0; i < host->programs_n; i++) {
		struct sim_program *p = &host->programs[i];

		p->ordered = true;
		if (sim_host_start_pending(host, p))
			sim_power_cancel(host, p, (struct sim_fate){ SIM_EXITED, 0 });
		if (p->pid > 0)
			host_child_strike(host, p, p->state == SIM_FROZEN ? SIGKILL : SIGTERM);
	}
	host->broken = NULL;
	sim_host_until(host, all_down, host, host_real_now(host) + SIM_STRIKE_NS / 2);
	for (size_t i = 0; i < host->programs_n; i++)
		host_child_end(host, &host->programs[i]);
}

static void real_destroy(struct sim_host *host)
{
	struct host_real *r = host_real_of(host);

	host->listener = NULL;
	end_all(host);
	for (uint8_t node = 1; node <= SDL_NODES_MAX; node++)
		host_silence(host, node, false);
	close(r->alarms);
	sim_clock_destroy(&r->clock);
	close(r->epoll);
	sim_host_free(host);
	free(r);
}

static int create_key(void *dir, const char *user)
{
	char why[512];

	sdl_real_key_for_user(dir, user, why, sizeof(why));
	return 0;
}

/* Scripts read key files without creating them, so users who can log in to a CTIManager get theirs
 * now. */
static int defer_keys(const struct sim_host_options *o, char *dir, struct sim_error *err)
{
	const struct sim_topology *t = o->topology;
	const char **names = checked_calloc(t->users_n, sizeof(*names));
	char why[512];
	int result;

	for (size_t i = 0; i < t->users_n; i++)
		names[i] = t->users[i].name;
	result = sdl_real_keys_defer(dir, names, t->users_n, why, sizeof(why));
	free(names);
	if (result)
		return sim_fail(err, SIM_UNKNOWN, "%s", why);
	db_each_cti_user(o->db, create_key, dir, NULL);
	return 0;
}

/* Of all nodes, and of the users whom the cluster comes up with (GRP-06); who is added later gets his
 * from the administrator. A user whose name cannot be a key's has none. */
static int make_keys(const struct sim_host_options *o, bool users, struct sim_error *err)
{
	const struct sim_topology *t = o->topology;
	char dir[256], why[512];

	snprintf(dir, sizeof(dir), "%s/keys", o->dir);
	for (size_t i = 0; i < t->nodes_n; i++)
		if (sdl_real_key_for_node(dir, (uint8_t)(i + 1), why, sizeof(why)))
			return sim_fail(err, SIM_UNKNOWN, "%s", why);
	for (size_t i = 0; i < t->sites_n; i++)
		if (t->sites[i].router &&
		    sdl_real_key_for_node(dir, t->sites[i].router, why, sizeof(why)))
			return sim_fail(err, SIM_UNKNOWN, "%s", why);
	if (sdl_real_key_for_node(dir, SIM_NODE_PHONES, why, sizeof(why)))
		return sim_fail(err, SIM_UNKNOWN, "%s", why);
	if (users && o->db && t->users_n > EAGER_KEYS_MAX)
		return defer_keys(o, dir, err);
	for (size_t i = 0; users && i < t->users_n; i++)
		sdl_real_key_for_user(dir, t->users[i].name, why, sizeof(why));
	return 0;
}

static bool real_differ(struct sim_host *host, char *names, size_t size)
{
	return sim_builds_differ(host_real_of(host)->programs, names, size);
}

static int real_grown(struct sim_host *host, struct sim_error *err)
{
	return make_keys(&host->options, false, err);
}

static const struct sim_host_ops real_ops = {
	.start = host_child_start,
	.kill = host_child_kill,
	.term = host_child_term,
	.freeze = host_child_freeze,
	.thaw = host_child_thaw,
	.silence = host_silence,
	.post = host_child_post,
	.taken = host_child_taken,
	.go_on = host_child_go_on,
	.damage = host_child_damage,
	.now = host_real_now,
	.turn = real_turn,
	.fd = real_fd,
	.poke = real_poke,
	.alarms = real_alarms,
	.alarm = real_alarm,
	.end = end_all,
	.differ = real_differ,
	.up = sim_relay_start,
	.grown = real_grown,
	.destroy = real_destroy,
};

static int find_programs(struct host_real *r, struct sim_error *err)
{
	char path[PATH_MAX + 16];
	ssize_t n;

	if (r->host.options.programs) {
		snprintf(r->programs, sizeof(r->programs), "%s", r->host.options.programs);
	} else {
		n = readlink("/proc/self/exe", r->programs, sizeof(r->programs) - 1);
		r->programs[n > 0 ? n : 0] = '\0';
		if (strrchr(r->programs, '/'))
			*strrchr(r->programs, '/') = '\0';
	}
	snprintf(path, sizeof(path), "%s/callmanager", r->programs);
	if (access(path, X_OK) < 0)
		return sim_fail(
			err, SIM_USAGE,
			"%s: %s; the server programs must be in the same directory as rehome", path,
			strerror(errno));
	return 0;
}

/* Without pidfds, the end of a program would go unnoticed. */
static int check_kernel(struct sim_error *err)
{
	const int fd = (int)syscall(SYS_pidfd_open, getpid(), 0);

	if (fd < 0)
		return sim_fail(
			err, SIM_USAGE,
			"pidfd_open: %s; a real-time cluster needs Linux 5.3 or later, and a "
			"container must allow this system call",
			strerror(errno));
	close(fd);
	return 0;
}

static void start_clock(struct host_real *r)
{
	const struct sim_host_options *o = &r->host.options;
	const uint32_t network = 127u << 24 | (uint32_t)o->cluster << 16;

	r->clock = sim_clock_new(
		&(struct sim_clock_options){ .dir = o->dir,
					     .programs = r->programs,
					     .servers_first = network + 1,
					     .servers_last = network + SRST_NODE_SHARED,
					     .rate = o->clock_rate });
}

int sim_host_real(struct sim_host **host, const struct sim_host_options *options,
		  struct sim_error *err)
{
	struct host_real *r = checked_calloc(1, sizeof(*r));
	char path[256];

	*host = NULL;
	for (size_t i = 0; i < SIM_PROGRAMS_MAX; i++)
		r->children[i] =
			(struct host_child){ .pidfd = -1, .control = -1, .spawned = SPAWNED_NONE };
	r->epoll = epoll_create1(EPOLL_CLOEXEC);
	sim_host_init(&r->host, &real_ops, options);
	if (options->db)
		sim_run_dir_token(options->dir, db_cluster(options->db)->key);
	snprintf(path, sizeof(path), "%s/alarms.log", options->dir);
	r->alarms = options->all_alarms ? sdl_log_hold(path) : -1;
	snprintf(path, sizeof(path), "%s/harness.rec", options->dir);
	sim_host_log(&r->host, sdl_record_create(path, OWN_RECORD), path, "harness");
	if (r->epoll < 0 || check_kernel(err) < 0 || find_programs(r, err) < 0 ||
	    make_keys(options, true, err) < 0 ||
	    sim_run_dir_set_listen(options->dir, &options->listen, err) < 0 ||
	    sim_run_dir_set_speed(options->dir, options->speed, err) < 0) {
		if (r->epoll < 0)
			sim_fail(err, SIM_UNKNOWN, "epoll: %s", strerror(errno));
		real_destroy(&r->host);
		return -1;
	}
	start_clock(r);
	*host = &r->host;
	return 0;
}
