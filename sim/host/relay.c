#include "sim/host/relay.h"

#include <arpa/inet.h>
#include <errno.h>
#include <fcntl.h>
#include <jansson.h>
#include <poll.h>
#include <signal.h>
#include <spawn.h>
#include <stdlib.h>
#include <string.h>
#include <sys/epoll.h>
#include <sys/socket.h>
#include <sys/syscall.h>
#include <sys/wait.h>
#include <unistd.h>

#include "sdl/socket.h"
#include "sim/base/json_text.h"
#include "sim/host/arguments.h"
#include "sim/host/host_child.h"
#include "sim/topology/topology.h"
#include "sim/web/web.h"

#define VARIABLES_FILE "relay.json"
/* More than may be connected, because a bridge exits a moment after its connection has closed. */
#define PLACES	  (SIM_RELAY_APPLICATIONS + 4)
#define NAME_SIZE 41

extern char **environ;

bool sim_host_remote(const struct sim_host *host, const struct sim_program *program)
{
	const struct sim_app *app = sim_host_app_of(host, program);

	return app && app->remote;
}

const char *sim_host_remote_address(const struct sim_host *host, const struct sim_program *program)
{
	/* The command is "rehome app-bridge --remote ADDRESS". */
	return sim_host_remote(host, program) ? sim_host_app_of(host, program)->command[3] : "";
}

struct sim_program *sim_host_connection(struct sim_host *host, const struct sim_program *first,
					unsigned nth)
{
	const char *address = sim_host_remote_address(host, first);
	char name[SIM_NAME_SIZE + 12];
	struct sim_program *p;

	snprintf(name, sizeof(name), nth ? "%s-%u" : "%s", first->name, nth + 1);
	p = sim_host_program(host, name);
	return p && *address && !strcmp(address, sim_host_remote_address(host, p)) ? p : NULL;
}

/* ---- what clients need to know ---- */

static json_t *node_names(const struct sim_topology *t, bool ctimanagers)
{
	json_t *names = json_array();

	for (size_t i = 0; i < t->nodes_n; i++)
		if (!ctimanagers || (t->nodes[i].ctimanager && json_array_size(names) < 10))
			json_array_append_new(names, sim_json_text(t->nodes[i].name));
	return names;
}

static int write_variables(const struct sim_host *host, const char *token, struct sim_error *err)
{
	const struct sim_topology *t = host->options.topology;
	json_t *managers = node_names(t, true), *passwords = json_object(), *all;
	char path[PATH_MAX], list[10 * (NODE_NAME_MAX + 1)] = "";
	int result;

	for (size_t i = 0, n = 0; i < json_array_size(managers); i++)
		n += (size_t)snprintf(list + n, sizeof(list) - n, "%s%s", i ? "," : "",
				      json_string_value(json_array_get(managers, i)));
	for (size_t i = 0; i < t->users_n; i++)
		if (t->users[i].password)
			json_object_set_new(passwords, t->users[i].name,
					    sim_json_text(t->users[i].password));
	all = json_pack("{s:s, s:s, s:o, s:s, s:o}", "REHOME_RELAY", host->relay.url,
			"REHOME_RELAY_TOKEN", token, "REHOME_CA_FILE",
			json_sprintf("%s/" WEB_AUTHORITY_FILE, host->options.dir),
			"REHOME_CTIMANAGERS", list, "passwords", passwords);
	snprintf(path, sizeof(path), "%s/" VARIABLES_FILE, host->options.dir);
	result = json_dump_file(all, path, 0);
	json_decref(all);
	json_decref(managers);
	return result < 0 ? sim_fail(err, SIM_UNKNOWN, "%s: %s", path, strerror(errno)) : 0;
}

json_t *sim_relay_variables(const char *dir, const char *user)
{
	char path[PATH_MAX];
	json_t *all;

	snprintf(path, sizeof(path), "%s/" VARIABLES_FILE, dir);
	all = json_load_file(path, 0, NULL);
	if (all && user) {
		json_object_set_new(all, SDL_JOIN_USER, sim_json_text(user));
		json_object_set(all, SDL_JOIN_PASSWORD,
				json_object_get(json_object_get(all, "passwords"), user));
	}
	json_object_del(all, "passwords");
	return all;
}

/* ---- the relay process ---- */

/* Returns the listening socket and, in *at, its address. */
static int open_port(const struct sim_host *host, struct sdl_address *at, struct sim_error *err)
{
	const struct sim_relay_options *o = &host->options.relay;
	const uint32_t own = 127u << 24 | (uint32_t)host->options.cluster << 16 | 1;
	const int fd = socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC | SOCK_NONBLOCK, 0), on = 1;
	struct sockaddr_in a = { .sin_family = AF_INET };
	socklen_t size = sizeof(a);
	char text[SDL_ADDRESS_SIZE];

	*at = o->fixed ? (struct sdl_address){ o->ip, o->port }
		       : (struct sdl_address){ o->listen ? o->listen : own, SIM_RELAY_PORT };
	a.sin_addr.s_addr = htonl(at->ip);
	a.sin_port = htons(at->port);
	if (fd >= 0 && setsockopt(fd, SOL_SOCKET, SO_REUSEADDR, &on, sizeof(on)) == 0 &&
	    bind(fd, (struct sockaddr *)&a, size) == 0 && listen(fd, SOMAXCONN) == 0 &&
	    getsockname(fd, (struct sockaddr *)&a, &size) == 0) {
		*at = (struct sdl_address){ at->ip ? at->ip : o->listen, ntohs(a.sin_port) };
		return fd;
	}
	sim_fail(
		err, SIM_USAGE,
		"the relay cannot listen on %s: %s; choose another address or port with --relay-at",
		sdl_address_text(*at, text), strerror(errno));
	if (fd >= 0)
		close(fd);
	return -1;
}

static int spawn_relay(struct sim_host *host, int listening, uint32_t ip, struct sim_error *err)
{
	char program[PATH_MAX + 8], address[SDL_ADDRESS_SIZE];
	const char *argv[] = { SIM_RELAY_PROGRAM, host->options.dir,
			       sdl_address_text((struct sdl_address){ ip, 0 }, address),
			       host->options.relay.listen ? "1" : "0", NULL };
	posix_spawn_file_actions_t actions;
	posix_spawnattr_t attributes;
	int pair[2], theirs, error;
	char **environment;

	if (socketpair(AF_UNIX, SOCK_SEQPACKET | SOCK_CLOEXEC, 0, pair) < 0)
		return sim_fail(err, SIM_UNKNOWN, "cannot start the relay: %s", strerror(errno));
	snprintf(program, sizeof(program), "%s/rehome", host_real_of(host)->programs);
	environment = sim_clock_environment(host_real_of(host)->clock, environ);
	theirs = fcntl(pair[1], F_DUPFD_CLOEXEC, SIM_RELAY_HOST_FD + 1);
	posix_spawn_file_actions_init(&actions);
	posix_spawn_file_actions_adddup2(&actions, listening, SIM_RELAY_LISTENING_FD);
	posix_spawn_file_actions_adddup2(&actions, theirs, SIM_RELAY_HOST_FD);
	posix_spawn_file_actions_addopen(&actions, 0, "/dev/null", O_RDWR, 0);
	posix_spawn_file_actions_adddup2(&actions, 0, 1);
	/* In a group of its own, it ends only when the harness says so. */
	posix_spawnattr_init(&attributes);
	posix_spawnattr_setflags(&attributes, POSIX_SPAWN_SETPGROUP);
	error = posix_spawn(&host->relay.pid, program, &actions, &attributes,
			    (char **)(uintptr_t)argv, environment);
	free(environment);
	posix_spawn_file_actions_destroy(&actions);
	posix_spawnattr_destroy(&attributes);
	close(theirs);
	close(pair[1]);
	host->relay.channel = pair[0];
	if (!error)
		return 0;
	close(pair[0]);
	host->relay.pid = 0;
	return sim_fail(err, SIM_UNKNOWN, "%s cannot be started: %s", program, strerror(error));
}

/* Returns NULL at the end of the channel. *fd is the descriptor that came with the packet, or -1. */
static json_t *receive(const struct sim_host *host, int *fd)
{
	char packet[SIM_RELAY_PACKET_MAX];
	alignas(struct cmsghdr) char control[CMSG_SPACE(sizeof(int))];
	struct iovec data = { packet, sizeof(packet) };
	struct msghdr m = { .msg_iov = &data,
			    .msg_iovlen = 1,
			    .msg_control = control,
			    .msg_controllen = sizeof(control) };
	const ssize_t n = TEMP_FAILURE_RETRY(recvmsg(host->relay.channel, &m, MSG_CMSG_CLOEXEC));

	*fd = -1;
	if (n <= 0)
		return NULL;
	if (CMSG_FIRSTHDR(&m))
		memcpy(fd, CMSG_DATA(CMSG_FIRSTHDR(&m)), sizeof(*fd));
	return json_loadb(packet, (size_t)n, 0, NULL);
}

static const char *text_of(const json_t *object, const char *key)
{
	return json_string_value(json_object_get(object, key));
}

int sim_relay_start(struct sim_host *host, struct sim_error *err)
{
	char text[SDL_ADDRESS_SIZE];
	struct sdl_address at;
	json_t *ready;
	int fd, result;

	if (!host->options.relay.on)
		return 0;
	fd = open_port(host, &at, err);
	if (fd < 0)
		return -1;
	result = spawn_relay(host, fd, at.ip, err);
	close(fd);
	if (result < 0)
		return -1;
	ready = receive(host, &fd);
	if (text_of(ready, "token")) {
		snprintf(host->relay.url, sizeof(host->relay.url),
			 host->options.relay.listen ? "tls://%s?sha256=%s" : "%s",
			 sdl_address_text(at, text), text_of(ready, "sha256"));
		result = write_variables(host, text_of(ready, "token"), err);
		epoll_ctl(host_real_of(host)->epoll, EPOLL_CTL_ADD, host->relay.channel,
			  &(struct epoll_event){ .events = EPOLLIN, .data.u64 = HOST_RELAY_EVENT });
	} else {
		result = sim_fail(err, SIM_UNKNOWN, "the relay did not start: %s",
				  ready ? text_of(ready, "error") : "it has exited");
	}
	json_decref(ready);
	return result;
}

/* The relay closes its port, tells its clients and exits when the channel closes. */
void sim_relay_stop(struct sim_host *host)
{
	struct pollfd ended = { .events = POLLIN };

	if (host->relay.pid <= 0)
		return;
	epoll_ctl(host_real_of(host)->epoll, EPOLL_CTL_DEL, host->relay.channel, NULL);
	shutdown(host->relay.channel, SHUT_RDWR);
	close(host->relay.channel);
	ended.fd = (int)syscall(SYS_pidfd_open, host->relay.pid, 0);
	if (ended.fd < 0 || TEMP_FAILURE_RETRY(poll(&ended, 1, SIM_STRIKE_NS / 1000000)) <= 0)
		kill(-host->relay.pid, SIGKILL);
	if (ended.fd >= 0)
		close(ended.fd);
	TEMP_FAILURE_RETRY(waitpid(host->relay.pid, NULL, 0));
	host->relay.pid = 0;
}

/* ---- connections ---- */

static void respond(int fd, json_t *response)
{
	char *line = json_dumps(response, JSON_COMPACT);
	struct iovec parts[] = { { line, line ? strlen(line) : 0 }, { "\n", 1 } };

	sendmsg(fd, &(struct msghdr){ .msg_iov = parts, .msg_iovlen = 2 },
		MSG_NOSIGNAL | MSG_DONTWAIT);
	free(line);
	json_decref(response);
}

static void greet(const struct sim_host *host, int fd, const char *name)
{
	const struct sim_topology *t = host->options.topology;

	respond(fd, json_pack("{s:s, s:i, s:s*, s:i, s:o, s:b, s:o, s:o}", "event", "Hello",
			      "version", 1, "name", name, "speed", host->options.speed, "topology",
			      sim_json_text(t->name), "realistic", true, "nodes",
			      node_names(t, false), "ctimanagers", node_names(t, true)));
}

/* A name is free if no application has had it, or a remote one that has disconnected. */
static void choose_name(struct sim_host *host, const char *wish, char name[NAME_SIZE])
{
	snprintf(name, NAME_SIZE, "%.32s", wish);
	for (unsigned count = 2;; count++) {
		char full[SIM_NAME_SIZE];
		struct sim_program *p;

		sim_app_full_name(name, full, sizeof(full));
		p = sim_host_program(host, full);
		if (p && sim_host_remote(host, p))
			host_child_end_if_hung_up(host, p);
		if (!p || (p->state == SIM_DOWN && sim_host_remote(host, p)))
			return;
		snprintf(name, NAME_SIZE, "%.32s-%u", wish, count % 1000);
	}
}

/* Another application must not inherit a cut or a delay. */
static bool has_faults(const struct sim_host *host, const struct sim_program *p)
{
	const ptrdiff_t at = p - host->programs;

	for (size_t i = 0; i < host->programs_n; i++)
		if (host->programs[i].cut[at] || host->network.paths[i][at].delay_ns)
			return true;
	return false;
}

/* Clients choose their names, so the application that disconnected first gives up its place to a new
 * name when all are taken. Its logs go too, or reports would show them under that name. */
static int make_room(struct sim_host *host, const char *name, struct sim_error *err)
{
	char full[SIM_NAME_SIZE], file[SIM_NAME_SIZE], path[PATH_MAX];
	struct sim_program *oldest = NULL;
	unsigned used = 0;

	sim_app_full_name(name, full, sizeof(full));
	for (struct sim_program *p = host->programs; p < host->programs + host->programs_n; p++) {
		if (!sim_host_remote(host, p))
			continue;
		used++;
		if (p->state == SIM_DOWN && !has_faults(host, p) &&
		    (!oldest || p->since_ns < oldest->since_ns))
			oldest = p;
	}
	if (used < PLACES || sim_host_program(host, full))
		return 0;
	if (!oldest)
		return sim_fail(err, SIM_FAILED,
				"too many applications are connected or cut off; try again");
	sim_host_remove_logs(host, oldest);
	arguments_file_name(oldest, file);
	snprintf(path, sizeof(path), "%s/%s.log", host->options.dir, file);
	unlink(path);
	snprintf(oldest->name, sizeof(oldest->name), "%s", full);
	return 0;
}

static int start_remote(struct sim_host *host, const char *wish, struct sim_app_spec spec,
			struct sim_error *err)
{
	const struct sim_topology *t = host->options.topology;
	struct sim_program *p;
	char name[NAME_SIZE];

	choose_name(host, wish, name);
	if (make_room(host, name, err) < 0)
		return -1;
	greet(host, spec.connection, name);
	spec.name = name;
	if (!sim_site_for_app(t, name, NULL, err)) /* NAME-2 is at the site of NAME */
		spec.site = sim_site_name(t, (unsigned)sim_site_for_app(t, wish, NULL, err));
	return sim_host_app(host, &spec, &p, err);
}

/* A program that the cluster has started is known by its token. Other tokens are from another cluster. */
static int start_bridge(struct sim_host *host, const json_t *request, struct sim_app_spec *spec,
			struct sim_error *err)
{
	const char *token = text_of(request, "join");

	for (size_t i = 0; token && i < host->programs_n; i++) {
		struct spawned *s = &host_real_of(host)->children[i].spawned;
		struct sim_program *p = &host->programs[i];

		if (s->group > 0 && !strcmp(s->token, token)) {
			greet(host, spec->connection, sim_host_app_of(host, p)->name);
			return spawned_add(s, host, p, host_real_of(host)->programs, spec, err);
		}
	}
	return start_remote(host, text_of(request, "name"), *spec, err);
}

static int admit(struct sim_host *host, const json_t *request, int fd, struct sim_error *err)
{
	const char *own = getenv("REHOME_HOSTS"), *user = text_of(request, "user");
	char program[PATH_MAX + 8], hosts[SIM_RELAY_PACKET_MAX];
	const char *argv[9] = { program, "app-bridge", "--remote", text_of(request, "address") };
	const char *environment[] = { hosts, NULL };
	struct sim_app_spec spec = { .command = argv,
				     .environment = environment,
				     .connection = fd };
	size_t n = 4;

	snprintf(program, sizeof(program), "%s/rehome", host_real_of(host)->programs);
	snprintf(hosts, sizeof(hosts), "REHOME_HOSTS=%s,%s", text_of(request, "hosts"),
		 own ? own : "");
	if (*user) {
		argv[n++] = "--certified";
		argv[n++] = user;
	}
	if (json_is_true(json_object_get(request, "keepalive")))
		argv[n] = "--keepalive=1s";
	return start_bridge(host, request, &spec, err);
}

void sim_relay_serve(struct sim_host *host)
{
	struct sim_error err;
	int fd;
	json_t *request = receive(host, &fd);
	const bool waits = fd >= 0 && poll(&(struct pollfd){ .fd = fd }, 1, 0) == 0;

	if (!request)
		sim_relay_stop(host);
	else if (waits && json_object_get(request, "commands"))
		greet(host, fd, NULL);
	else if (waits && admit(host, request, fd, &err) < 0)
		respond(fd, json_pack("{s:s, s:o}", "event", "RelayError", "text",
				      sim_json_text(err.text)));
	if (fd >= 0)
		close(fd);
	json_decref(request);
}
