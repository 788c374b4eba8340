/* rehome app-bridge: the loop between lines of JSON and the library. */
#include "sim/tools/bridge/bridge.h"

#include <errno.h>
#include <fcntl.h>
#include <poll.h>
#include <signal.h>
#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>
#include <sys/stat.h>
#include <sys/un.h>
#include <unistd.h>

#include "sdl/real.h"
#include "sim/host/inspection.h"
#include "sim/tools/bridge/hosts.h"
#include "sim/topology/topology.h"

/* What was read and is not a whole line yet. */
struct input {
	int fd;
	bool over;
	bool too_long;	      /* the rest of this line is skipped */
	int64_t keepalive_ns; /* 0 = the application need not send anything */
	int64_t heard_ns;
	size_t n;
	char bytes[BRIDGE_LINE_MAX];
};

/* ---- input ---------------------------------------------------------------------------------- */

static void take_line(struct bridge *b, struct input *in, const char *line, size_t len)
{
	if (in->too_long)
		in->too_long = false;
	else
		bridge_request(b, line, len);
}

/* Whole lines are done; what is left moves to the front. */
static void take_lines(struct bridge *b, struct input *in)
{
	char *line = in->bytes, *end;

	for (; (end = memchr(line, '\n', in->n)); line = end + 1) {
		size_t len = (size_t)(end - line);

		take_line(b, in, line, len);
		in->n -= len + 1;
	}
	memmove(in->bytes, line, in->n);
	if (in->n == sizeof(in->bytes)) {
		if (!in->too_long)
			bridge_request(b, in->bytes, in->n);
		in->too_long = true;
		in->n = 0;
	}
}

static void take_input(struct bridge *b, struct input *in)
{
	ssize_t n;

	/* take_lines always leaves room, but _FORTIFY_SOURCE=3 needs to see the bound. */
	if (in->n >= sizeof(in->bytes))
		abort();
	n = read(in->fd, in->bytes + in->n, sizeof(in->bytes) - in->n);
	if (n < 0 && (errno == EINTR || errno == EAGAIN))
		return;
	if (n > 0) {
		in->heard_ns = sdl_real_now();
		in->n += (size_t)n;
		take_lines(b, in);
		return;
	}
	if (in->n)
		take_line(b, in, in->bytes, in->n);
	in->n = 0;
	in->over = true;
}

/* ---- the end: what was asked is answered, then all that is open is closed in order ----------- */

static bool close_all(struct bridge *b)
{
	bool any = false;

	for (int i = 1; i <= CTI_PROVIDERS_MAX; i++)
		if (b->providers[i]) {
			cti_provider_close(b->cti, i);
			any = true;
		}
	return any;
}

/* Asked to end, it ends as when its input does. */
static volatile sig_atomic_t told_to_end;

static void on_end(int number)
{
	told_to_end = number;
}

static volatile sig_atomic_t told_to_inspect;

static void on_inspect(int number, siginfo_t *info, void *)
{
	if (info->si_code == SI_QUEUE)
		told_to_inspect = number;
}

/* They come while it waits only. */
static void end_in_order(sigset_t *waiting)
{
	const struct sigaction a = { .sa_handler = on_end };
	const struct sigaction inspect = { .sa_sigaction = on_inspect, .sa_flags = SA_SIGINFO };
	sigset_t ends;

	sigemptyset(&ends);
	sigaddset(&ends, SIGTERM);
	sigaddset(&ends, SIGINT);
	sigaddset(&ends, SIM_INSPECT_SIGNAL);
	sigprocmask(SIG_BLOCK, &ends, waiting);
	sigaction(SIGTERM, &a, NULL);
	sigaction(SIGINT, &a, NULL);
	sigaction(SIM_INSPECT_SIGNAL, &inspect, NULL);
	signal(SIGPIPE, SIG_IGN); /* told by the stream instead */
}

/* Asked to end, it waits for answers as long as any come: that of ProviderOpen may be minutes away. */
static const struct timespec patience = { .tv_sec = 2 };

/* A silent application is frozen. The bridge pauses with it, so that the CTIManager notices. */
static void pause_while_silent(const struct input *in, const sigset_t *waiting)
{
	struct pollfd fd = { .fd = in->fd, .events = POLLIN };

	if (in->keepalive_ns && !in->over && !told_to_end && !told_to_inspect &&
	    sdl_real_now() - in->heard_ns > in->keepalive_ns)
		ppoll(&fd, 1, NULL, waiting);
}

static int loop(struct bridge *b, struct input *in)
{
	bool closing = false, quiet = false, unread;
	sigset_t waiting;

	end_in_order(&waiting);
	if (in->keepalive_ns)
		signal(SIGINT, SIG_IGN); /* the application decides what Ctrl-C means */
	while (cti_dispatch(b->cti)) {
		bool full = b->remote && json_object_size(b->asked) >= BRIDGE_REMOTE_ASKED_MAX;
		struct pollfd fds[] = { { .fd = cti_fd(b->cti), .events = POLLIN },
					{ .fd = in->over ? -1 : in->fd,
					  .events = full ? 0 : POLLIN } };
		bool open = false;
		int ready;

		bridge_report_unreachable(b);
		if (told_to_inspect)
			bridge_inspect(b);
		told_to_inspect = 0;
		unread = fflush(b->out) != 0 || ferror(b->out) != 0;
		if (in->keepalive_ns && !told_to_end && (in->over || unread)) {
			/* The application has died (APF-05). An error here would hide its own. */
			clearerr(b->out);
			return SIM_PASSED;
		}
		in->over = in->over || told_to_end || unread;
		for (int i = 1; i <= CTI_PROVIDERS_MAX; i++)
			open |= b->providers[i];
		if (in->over && !open && !json_object_size(b->asked))
			return SIM_PASSED;
		if (in->over && !closing && (quiet || unread || !json_object_size(b->asked))) {
			closing = close_all(b);
			continue;
		}
		ready = ppoll(fds, 2, told_to_end ? &patience : NULL, &waiting);
		quiet = ready == 0;
		if (ready > 0 && fds[1].revents)
			take_input(b, in);
		pause_while_silent(in, &waiting);
	}
	return SIM_PASSED;
}

/* ---- where lines come from ------------------------------------------------------------------- */

/* One client at a socket that only its owner may connect to. Returns its descriptor. */
static int wait_for_client(const char *path, struct sim_error *err)
{
	struct sockaddr_un a = { .sun_family = AF_UNIX };
	mode_t mask;
	int listening, client = -1, failed;

	if (strlen(path) >= sizeof(a.sun_path))
		return sim_fail(err, SIM_USAGE,
				"app-bridge: %s: a socket's path has at most %zu bytes", path,
				sizeof(a.sun_path) - 1);
	strcpy(a.sun_path, path);
	listening = socket(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0);
	mask = umask(0177);
	failed = listening < 0 || bind(listening, (struct sockaddr *)&a, sizeof(a)) < 0 ||
		 listen(listening, 1) < 0;
	umask(mask);
	if (failed) {
		sim_fail(err, SIM_USAGE, "app-bridge: %s: %s", path,
			 errno == EADDRINUSE ? "already exists; remove it if no bridge is using "
					       "it, or choose another path"
					     : strerror(errno));
	} else {
		do
			client = accept4(listening, NULL, NULL, SOCK_CLOEXEC);
		while (client < 0 && errno == EINTR);
		if (client < 0)
			sim_fail(err, SIM_UNKNOWN, "app-bridge: %s: %s", path, strerror(errno));
		unlink(path);
	}
	if (listening >= 0)
		close(listening);
	return client;
}

static int bridge(struct bridge *b, struct input *in, const char *dir, int cluster,
		  struct sim_error *err)
{
	static char output[1 << 16];
	struct cti_app app = { .name = "app-bridge", .data = b, .on_event = bridge_event };
	char keys[SIM_RUN_DIR_SIZE + 8], why[300];
	struct cti_options options = { .cluster = (uint8_t)cluster,
				       .keys = keys,
				       .speed = sim_run_dir_speed(dir) };
	struct public_addresses listen;
	int result;

	snprintf(keys, sizeof(keys), "%s/keys", dir);
	sim_run_dir_listen(dir, &listen);
	b->exposed = b->address && listen.n;
	b->cti = cti_open(&app, &options, why, sizeof(why));
	if (!b->cti)
		return sim_fail(err, SIM_UNKNOWN, "app-bridge: %s", why);
	if ((b->address || b->certified) && bridge_remote_begin(b, keys, err) < 0) {
		cti_close(&b->cti);
		return err->status;
	}
	b->asked = json_object();
	b->run_dir = dir;
	setvbuf(b->out, output, _IOFBF, sizeof(output));
	if (in->keepalive_ns) /* otherwise, a full pipe is the only sign of a frozen application */
		fcntl(fileno(b->out), F_SETPIPE_SZ, 1 << 20);
	result = loop(b, in);
	cti_close(&b->cti);
	if (b->remote) { /* its client may disconnect at any time, which is not an error */
		fflush(b->out);
		clearerr(b->out);
	}
	json_decref(b->asked);
	return result;
}

int sim_bridge_command(struct sim_command *command, struct sim_error *err)
{
	const char *path = sim_command_value(command, "socket");
	const char *keepalive = sim_command_value(command, "keepalive");
	char dir[SIM_RUN_DIR_SIZE] = "", db[SIM_RUN_DIR_SIZE + 16];
	struct sim_topology *topology = NULL;
	struct input *in = calloc(1, sizeof(*in));
	struct bridge b = { .out = stdout,
			    .address = sim_command_value(command, "remote"),
			    .certified = sim_command_value(command, "certified") };
	int cluster, result;

	if (!in)
		abort();
	in->fd = STDIN_FILENO;
	in->keepalive_ns = keepalive ? sim_time_parse(keepalive) : 0;
	result = bridge_find_cluster(dir, command->cluster,
				     sim_command_value(command, "ctimanager"), err);
	cluster = result < 0 ? -1 : sim_run_dir_cluster(dir, err);
	snprintf(db, sizeof(db), "%s/cluster.db", dir);
	if (cluster > 0 && sim_topology_read_only(&topology, db, err) == 0) {
		if (path) {
			in->fd = wait_for_client(path, err);
			b.out = in->fd < 0 ? NULL : fdopen(in->fd, "w");
		}
		b.topology = topology;
		result = b.out ? bridge(&b, in, dir, cluster, err) : err->status;
		if (path && b.out)
			fclose(b.out);
		sim_topology_destroy(&topology);
	} else {
		result = err->status;
	}
	free(in);
	return result;
}
