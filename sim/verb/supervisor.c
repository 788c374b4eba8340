#include "sim/verb/allow.h"
#include "sim/verb/supervisor.h"

#include <errno.h>
#include <fcntl.h>
#include <poll.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/signalfd.h>
#include <sys/syscall.h>
#include <sys/wait.h>
#include <unistd.h>

#include "common/base/checked.h"
#include "common/db/db_bulk.h"
#include "common/db/db_file.h"
#include "common/db/db_phone_rights.h"
#include "common/db/db_snapshot.h"
#include "sim/host/activation.h"
#include "sim/host/run_dir.h"
#include "sim/host/run_source.h"
#include "sim/host/task.h"
#include "sim/state/collector.h"
#include "sim/state/effects.h"
#include "sim/state/history.h"
#include "sim/state/home.h"
#include "sim/state/mesh.h"
#include "sim/state/ready.h"
#include "sim/topology/topology_bulk.h"
#include "sim/verb/control.h"
#include "sim/verb/document.h"
#include "sim/verb/listen.h"
#include "sim/verb/rerun.h"
#include "sim/verb/save.h"
#include "sim/verb/show/outside_state.h"
#include "sim/verb/sip_hint.h"

#define READY_NS 30000000000LL
#define HOME_NS	 3000000000LL /* of phones, beside what this machine takes; some never register */
#define LOOK_MS	 1000	      /* how often foreign changes of the database are looked for */

#define COLLECT_MS 50 /* how often the collector reads the event logs */

struct supervisor {
	const struct sim_up *up;
	struct sim_run_dir dir;
	struct db *db;
	struct sim_document *document; /* NULL unless it runs on a user's file */
	struct sim_host *host;
	int control;
	int signals;
	int owner;	  /* a pidfd, or -1 */
	int64_t ready_ns; /* how long readiness took */
	size_t away;	  /* phones that are not registered yet */
	struct sim_progress progress;
	int64_t version; /* db_data_version of the last change that was followed */
	bool following;
	int64_t commits; /* db_commits when the cluster became ready */
};

/* What the supervisor tells the command that started it: readiness, or why not. */
struct report {
	int64_t ready_ns;
	size_t away;	      /* phones that are not registered yet */
	struct sim_error err; /* status 0: ready */
	char dir[SIM_RUN_DIR_SIZE];
	int cluster;
	size_t programs;
	char port_errors[2048];	   /* the warning about SIP ports that are not open, or "" */
	char missing_groups[1500]; /* likewise about user groups */
};

static struct db *copy_database(const char *file, const char *path, struct sim_error *err)
{
	struct db_error e = { 0 };
	struct db *source, *db = NULL;

	if (db_open_snapshot(&source, file, &e) || db_check_pages(source, &e) ||
	    db_copy_to(source, path, &e) || db_open(&db, path, DB_READ_WRITE, &e))
		sim_fail(err, SIM_USAGE, "%s", e.text);
	db_close(&source);
	return db;
}

static struct db *make_database(const char *dir, const struct sim_topology *topology,
				struct sim_progress *progress, struct sim_error *err)
{
	struct db_error e = { 0 };
	char path[256];
	struct db *db;
	bool loaded;

	snprintf(path, sizeof(path), "%s/cluster.db", dir);
	if (topology->from_database)
		return copy_database(topology->path, path, err);
	loaded =
		sim_topology_is_large(topology) && sim_topology_bulk_load(topology, path, progress);
	if ((loaded ? db_open(&db, path, DB_READ_WRITE, &e) : db_create(&db, path, &e)) < 0) {
		sim_fail_db(err, path, &e);
		return NULL;
	}
	if (!loaded && sim_topology_fill(topology, db, err) < 0)
		db_close(&db);
	return db;
}

struct db *sim_database_make(const char *dir, const struct sim_topology *topology,
			     struct sim_error *err)
{
	return make_database(dir, topology, &(struct sim_progress){ 0 }, err);
}

static int open_database(struct supervisor *s, struct sim_error *err)
{
	if (s->up->database && !s->up->copy)
		return sim_document_open(&s->document, s->dir.path, s->up->database, &s->db, err);
	if (s->up->source)
		sim_run_source_note(s->dir.path, s->up->source, s->up->topology->from_database);
	s->db = make_database(s->dir.path, s->up->topology, &s->progress, err);
	return s->db ? 0 : -1;
}

static int signals_open(struct sim_error *err)
{
	sigset_t set;
	int fd;

	sigemptyset(&set);
	sigaddset(&set, SIGTERM);
	sigaddset(&set, SIGINT);
	sigaddset(&set, SIGHUP);
	sigprocmask(SIG_BLOCK, &set, NULL);
	fd = signalfd(-1, &set, SFD_CLOEXEC | SFD_NONBLOCK);
	return fd >= 0 ? fd : sim_fail(err, SIM_UNKNOWN, "signalfd: %s", strerror(errno));
}

static int owner_open(const char *pid, struct sim_error *err)
{
	int fd = (int)syscall(SYS_pidfd_open, strtol(pid, NULL, 10), 0);

	return fd >= 0 ? fd : sim_fail(err, SIM_USAGE, "up: --owner %s: %s", pid, strerror(errno));
}

/* Whoever has a cluster may call at once. */
static void wait_phones(struct supervisor *s)
{
	const int64_t wait_ns = HOME_NS + sim_host_slack(s->host, NULL);
	const int64_t deadline_ns = sim_host_now(s->host) + wait_ns;
	struct sim_history *history = sim_history_new(s->host);

	s->away = sim_topology_is_large(s->up->topology)
			  ? sim_phones_counted(s->host, deadline_ns, wait_ns, &s->progress)
			  : sim_phones_home(s->host, history, deadline_ns);
	sim_history_destroy(&history);
}

static int activate_management(struct supervisor *s, struct sim_error *err)
{
	struct db_node nodes[DB_NODES_MAX];
	struct db_error e = { 0 };
	int n = db_nodes(s->db, nodes, &e);

	for (int i = 0; i < n; i++)
		if (!(nodes[i].services & 1u << DB_SERVICE_MANAGEMENT) &&
		    db_set_service(s->db, nodes[i].name, DB_SERVICE_MANAGEMENT, true, &e) < 0)
			n = -1;
	return n < 0 ? sim_fail_db(err, s->up->database, &e) : 0;
}

static int begin(struct supervisor *s, struct sim_error *err)
{
	struct sim_host_options o = { .topology = s->up->topology, .speed = s->up->speed };
	const char *name = s->up->owner ? s->up->cluster : sim_cluster_name(s->up->cluster);
	int64_t start;

	if (s->up->owner && (s->owner = owner_open(s->up->owner, err)) < 0)
		return -1;
	s->signals = signals_open(err);
	if (s->signals < 0 || sim_run_dir_new(&s->dir, name, err) < 0)
		return -1;
	if (open_database(s, err) < 0 ||
	    (s->up->database && s->up->management && activate_management(s, err) < 0))
		return -1;
	if (s->up->listen.n && sim_listen_check_passwords(s->db, "up", !s->up->database, err) < 0)
		return -1;
	o.listen = s->up->listen;
	o.allowed = s->up->allowed;
	o.relay = s->up->relay;
	o.db = s->db;
	o.dir = s->dir.path;
	o.cluster = s->dir.cluster;
	o.number = s->dir.number;
	if (sim_host_real(&s->host, &o, err) < 0 ||
	    (s->up->rerun && sim_rerun_load(s->host, s->up->rerun, err) < 0))
		return -1;
	effects_track(s->host);
	s->control = sim_control_listen(s->dir.path, err);
	if (s->control < 0)
		return -1;
	start = sim_host_now(s->host);
	sim_progress_show(&s->progress, "Starting the servers");
	if (sim_host_up(s->host, start + READY_NS, err) < 0)
		return -1;
	wait_phones(s);
	/* The cluster is of use without them, and `rehome why` explains their failure. */
	sim_ready_await_applications(s->host, &(struct sim_error){ 0 });
	s->ready_ns = sim_host_now(s->host) - start;
	if (!s->up->owner || s->document)
		sim_run_dir_guard_changes(s->dir.path, s->document ? NULL : s->db);
	s->commits = db_commits(s->db);
	return 0;
}

static void end(struct supervisor *s)
{
	if (s->control >= 0)
		close(s->control);
	if (s->host)
		sim_host_destroy(&s->host);
	sim_document_close(&s->document, &s->db);
	if (s->dir.lock >= 0)
		sim_run_dir_remove(&s->dir);
	if (s->signals >= 0)
		close(s->signals);
	if (s->owner >= 0)
		close(s->owner);
}

/* Follows the document to its copy. */
static void reconnect(struct supervisor *s)
{
	char path[SIM_RUN_DIR_SIZE + 16];

	snprintf(path, sizeof(path), "%s/cluster.db", s->dir.path);
	if (s->document && db_is_replaced(s->db, path) && db_reopen(s->db, path, NULL) == 0)
		s->version = -1;
}

/* Services may have been activated by somebody who tells nobody. What does not start is shown by
 * status; what could not be read is looked at again. */
static void follow(void *arg)
{
	struct supervisor *s = arg;
	int64_t now = db_data_version(s->db);
	struct sim_error err;

	s->following = true;
	if (sim_host_follow(s->host, &err) == 0 || err.status != SIM_UNKNOWN)
		s->version = now;
	s->following = false;
}

static const struct supervisor *serving;

/* A cluster with an owner belongs to a test or a tool, unless it runs on a file. */
static int keep_changes(const char *folder, FILE *out, struct sim_error *err)
{
	const struct supervisor *s = serving;
	const int lost = s->document ? sim_document_update(s->document, err) : 0;
	char reason[PATH_MAX + 80] = "Kept a copy of the cluster's changed database";

	if (s->document ? !lost : s->up->owner != nullptr)
		return 0;
	if (sim_run_source_is_lost(s->dir.path))
		snprintf(reason, sizeof(reason),
			 "%s was moved, replaced or deleted, so a copy of the cluster's database "
			 "was kept",
			 s->up->source);
	else if (!lost && db_commits(s->db) == s->commits)
		return 0;
	if (lost)
		snprintf(reason, sizeof(reason),
			 "%s or its log was moved, replaced or deleted, so the cluster continued "
			 "on a copy",
			 s->up->database);
	return lost < 0 ? -1 : sim_keep(s->dir.path, folder, reason, out, err);
}

static int before_down(struct sim_call *call)
{
	if (call->args[0] || keep_changes(call->args[1], call->out, call->err) == 0)
		return 0;
	sim_error_append(
		call->err,
		"\nThe cluster is still running, because its changed database has no copy. "
		"Use 'rehome save FILE.db' first, or 'rehome down --discard'.");
	return -1;
}

/* Serves until the end. An unordered death of a program is shown by status, and ends nothing. */
static void serve(struct supervisor *s)
{
	struct sim_error err;
	bool down = false;

	s->version = db_data_version(s->db);
	serving = s;
	sim_control_before_down = before_down;
	while (!down) {
		struct pollfd fds[4] = {
			{ .fd = s->control, .events = POLLIN },
			{ .fd = s->signals, .events = POLLIN },
			{ .fd = sim_host_fd(s->host), .events = POLLIN },
			{ .fd = s->owner, .events = POLLIN },
		};
		const int idle_ms = sim_collector_runs(s->host) ? COLLECT_MS : LOOK_MS;

		if (sim_tasks_poll(s->host, fds, 4, idle_ms) < 0 && errno != EINTR)
			break;
		if (fds[1].revents || fds[3].revents)
			break;
		reconnect(s);
		sim_host_until(s->host, NULL, NULL, 0);
		sim_tasks_run(s->host);
		if (sim_control_observer)
			sim_control_observer->follow();
		if (fds[0].revents)
			sim_control_serve(s->control, s->host, &down);
		if (!s->following && db_data_version(s->db) != s->version)
			sim_task_start(s->host, follow, s);
	}
	sim_tasks_end(s->host);
	if (sim_control_observer)
		sim_control_observer->end();
	if (!down && keep_changes(NULL, stdout, &err) < 0) {
		fprintf(stderr, "rehome: %s; the changes remain in %s\n", err.text, s->dir.path);
		*s->dir.path = '\0'; /* so it is not removed, as after SIGKILL */
	}
	fflush(stdout);
	serving = NULL;
	sim_control_before_down = NULL;
}

static void note_port_errors(const struct supervisor *s, struct report *r)
{
	FILE *text = fmemopen(r->port_errors, sizeof(r->port_errors) - 1, "w");
	struct cluster_state *ports = sim_sip_ports(s->host);

	if (!text)
		abort();
	sim_sip_port_errors(ports, text);
	fclose(text);
	state_destroy(&ports);
}

struct group_warning {
	struct db *db;
	struct db_missing_group first[DB_PHONE_GROUPS_N];
	int first_n;
	size_t users;
};

static int check_groups(void *arg, const char *name)
{
	struct group_warning *w = arg;
	struct db_missing_group later[DB_PHONE_GROUPS_N];
	struct db_user user;
	int n;

	if (db_user_by_id(w->db, name, &user, NULL) < 0 || !(user.groups & DB_GROUP_CTI_ENABLED))
		return 0;
	n = db_missing_groups(w->db, name, NULL, w->users ? later : w->first, NULL);
	if (n > 0 && !w->users++)
		w->first_n = n;
	return 0;
}

/* GRP-10. An imported cluster can have thousands of such users, so only the first is named. */
static void note_missing_groups(const struct supervisor *s, struct report *r)
{
	FILE *text = fmemopen(r->missing_groups, sizeof(r->missing_groups) - 1, "w");
	struct group_warning w = { .db = s->db };

	if (!text)
		abort();
	db_each_cti_user(s->db, check_groups, &w, NULL);
	for (int i = 0; i < w.first_n; i++)
		fprintf(text, "warning: %s\n", w.first[i].text);
	if (w.users > 1)
		fprintf(text,
			"warning: %zu users lack such a group; see 'rehome admin checklist USER'\n",
			w.users);
	fclose(text);
}

static void fill_report(const struct supervisor *s, struct report *r)
{
	r->ready_ns = s->ready_ns;
	r->away = s->away;
	snprintf(r->dir, sizeof(r->dir), "%s", s->dir.path);
	r->cluster = s->dir.cluster;
	if (s->host)
		sim_host_programs(s->host, &r->programs);
	if (r->err.status)
		return;
	note_port_errors(s, r);
	note_missing_groups(s, r);
}

static void show_relay(const char *dir)
{
	json_t *variables = sim_relay_variables(dir, NULL);

	if (variables)
		printf("the relay is at %s; 'rehome env' prints the variables for its clients\n",
		       json_string_value(json_object_get(variables, "REHOME_RELAY")));
	json_decref(variables);
}

static int show(const struct report *r, const struct sim_up *up, struct sim_error *err)
{
	size_t nodes = 0;

	*err = r->err;
	if (r->err.status)
		return r->err.status;
	for (size_t i = 0; i < up->topology->nodes_n; i++)
		nodes += *up->topology->nodes[i].name != '\0';
	printf("cluster %s is ready after %lld ms: %zu nodes, %zu programs, %s on 127.%d.0.0/24\n",
	       strrchr(r->dir, '/') + 1, (long long)(r->ready_ns / 1000000), nodes, r->programs,
	       r->dir, r->cluster);
	for (size_t i = 0; i < up->topology->nodes_n; i++)
		if (up->topology->nodes[i].management) {
			const struct public_address a =
				public_address_of(&up->listen, (uint8_t)r->cluster,
						  (uint8_t)(i + 1), PUBLIC_PORT_HTTPS);
			char text[SDL_ADDRESS_SIZE];

			printf("management is at https://%s/ccmadmin/; 'rehome env' prints the "
			       "credentials\n",
			       sdl_address_text((struct sdl_address){ a.ip, a.port }, text));
			break;
		}
	show_relay(r->dir);
	if (up->listen.n)
		sim_listen_print(&up->listen, up->topology, stdout);
	if (up->notes)
		fputs(up->notes, stdout);
	if (r->away)
		printf("%zu phones are not registered yet; 'rehome why PHONE' shows the reason\n",
		       r->away);
	sim_sip_hint(up->topology, &up->listen, (uint8_t)r->cluster, up->notes, stdout);
	sim_blocked_print(&(struct sim_host_options){ .topology = up->topology,
						      .listen = up->listen,
						      .allowed = up->allowed,
						      .dir = r->dir },
			  stdout);
	fflush(stdout);
	fputs(r->port_errors, stderr);
	fputs(r->missing_groups, stderr);
	return 0;
}

static struct supervisor *supervisor_new(const struct sim_up *up)
{
	struct supervisor *s = checked_calloc(1, sizeof(*s));

	s->up = up;
	s->owner = s->control = s->signals = s->dir.lock = s->dir.number = -1;
	return s;
}

/* The supervisor itself: `to` is where its report goes, -1 = it stays in the foreground. It shows
 * its progress on `terminal`, and then closes that. */
static int supervise(const struct sim_up *up, int to, int terminal, struct sim_error *err)
{
	struct supervisor *s = supervisor_new(up);
	struct report r = { 0 };
	int status = 0;

	s->progress = sim_progress_on(terminal);
	if (begin(s, &r.err) < 0)
		status = r.err.status;
	else
		r.err.status = 0;
	sim_progress_clear(&s->progress);
	close(terminal);
	fill_report(s, &r);
	if (status)
		end(s);
	if (to >= 0) {
		if (write(to, &r, sizeof(r)) != (ssize_t)sizeof(r))
			status = SIM_UNKNOWN;
		close(to);
	} else {
		if (up->owner) /* it may have died already, and the cluster must still be removed */
			signal(SIGPIPE, SIG_IGN);
		show(&r, up, err);
		fflush(stdout);
	}
	if (!status) {
		serve(s);
		end(s);
	}
	free(s);
	return status;
}

static void detach(void)
{
	int null = open("/dev/null", O_RDWR | O_CLOEXEC);

	setsid();
	if (null >= 0) {
		dup2(null, 0);
		dup2(null, 1);
		dup2(null, 2);
		close(null);
	}
	if (chdir("/") < 0)
		_exit(SIM_UNKNOWN);
}

static pid_t starting;

/* Who does not want to wait does not want the cluster. Its programs end with the supervisor. */
static void on_interrupt(int number)
{
	kill(starting, SIGKILL);
	signal(number, SIG_DFL);
	raise(number);
}

int sim_up(const struct sim_up *up, struct sim_error *err)
{
	const int terminal = fcntl(STDERR_FILENO, F_DUPFD_CLOEXEC, 10);
	struct report r;
	int pipe_fds[2];
	pid_t pid;

	if (!up->owner || up->cluster)
		sim_keep_killed(up->owner ? up->cluster : NULL, NULL, false);
	fflush(stdout);
	if (up->foreground)
		return supervise(up, -1, terminal, err);
	if (pipe2(pipe_fds, O_CLOEXEC) < 0 || (pid = fork()) < 0) {
		sim_fail(err, SIM_UNKNOWN, "cannot start the supervisor: %s", strerror(errno));
		close(terminal);
		return SIM_UNKNOWN;
	}
	if (pid == 0) {
		close(pipe_fds[0]);
		detach();
		_exit(supervise(up, pipe_fds[1], terminal, err));
	}
	close(pipe_fds[1]);
	close(terminal);
	starting = pid;
	signal(SIGINT, on_interrupt);
	signal(SIGTERM, on_interrupt);
	if (read(pipe_fds[0], &r, sizeof(r)) != (ssize_t)sizeof(r)) {
		int status = 0;

		waitpid(pid, &status, 0);
		sim_fail(err, SIM_FAILED, "the supervisor exited before the cluster was ready");
		close(pipe_fds[0]);
		return SIM_FAILED;
	}
	close(pipe_fds[0]);
	return show(&r, up, err);
}
