/* Runs the commands of a client that has the token, each in a process of its own. */
#include "sim/tools/relay/client.h"

#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <signal.h>
#include <sodium.h>
#include <stdlib.h>
#include <string.h>
#include <sys/file.h>
#include <sys/mman.h>
#include <sys/prctl.h>
#include <sys/socket.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <sys/wait.h>
#include <unistd.h>

#include "sim/base/json_text.h"
#include "sim/clock/page.h"

#pragma weak rehome_clock_ignore_client

#define TURN_POLL_MS 20

static void wait_readable(struct relay_client *c, int fd)
{
	struct pollfd other = { .fd = fd, .events = POLLIN };

	while (!other.revents)
		relay_client_wait(c, 0, &other);
}

/* The lock is released when this process exits. */
static void wait_for_turn(struct relay_client *c)
{
	const bool keepalive = c->keepalive;
	char path[PATH_MAX];
	int lock;

	snprintf(path, sizeof(path), "%s/relay.turn", c->relay->options.dir);
	lock = open(path, O_RDWR | O_CREAT | O_CLOEXEC, 0600);
	if (lock < 0)
		relay_client_fail(c, "the cluster has shut down");
	c->keepalive = true;
	while (flock(lock, LOCK_EX | LOCK_NB) < 0) {
		poll(NULL, 0, TURN_POLL_MS);
		relay_client_wait(c, 0, &(struct pollfd){ .fd = lock, .events = POLLIN });
	}
	c->keepalive = keepalive;
}

static void greet(struct relay_client *c)
{
	const int fd = relay_ask_host(c, json_pack("{s:b}", "commands", true));
	char line[SIM_RELAY_PACKET_MAX];
	ssize_t n;

	wait_readable(c, fd);
	n = recv(fd, line, sizeof(line), 0);
	if (n <= 0)
		relay_client_fail(c, "the cluster has shut down");
	relay_client_send(c, line, (size_t)n);
	close(fd);
}

static pid_t start(struct relay_client *c, struct sim_command *command, int output, int errors)
{
	struct sim_error err = { 0 };
	const pid_t pid = output < 0 || errors < 0 ? -1 : fork();
	int status;

	if (pid < 0)
		relay_client_fail(c, "the cluster's machine cannot start another process");
	if (pid > 0)
		return pid;
	prctl(PR_SET_PDEATHSIG, SIGKILL);
	dup2(output, STDOUT_FILENO);
	dup2(errors, STDERR_FILENO);
	closefrom(STDERR_FILENO + 1);
	command->cluster = strrchr(c->relay->options.dir, '/') + 1;
	status = c->relay->options.run(command, &err);
	if (status)
		fputs(err.text, stderr);
	fflush(stdout);
	_exit(status);
}

/* Returns the contents of a file, and closes it. */
static json_t *contents(int fd)
{
	struct stat file;
	const size_t size = fstat(fd, &file) == 0 ? (size_t)file.st_size : 0;
	char *text = calloc(1, size + 1);
	json_t *json;

	if (!text)
		abort();
	json = sim_json_text(pread(fd, text, size, 0) > 0 ? text : "");
	free(text);
	close(fd);
	return json;
}

static json_t *run(struct relay_client *c, struct sim_command *command, const char *report_file)
{
	int output = memfd_create("output", MFD_CLOEXEC), status = 0, report;
	const int errors = memfd_create("errors", MFD_CLOEXEC);
	const pid_t pid = start(c, command, output, errors);
	const int ended = (int)syscall(SYS_pidfd_open, pid, 0);

	if (ended >= 0) {
		wait_readable(c, ended);
		close(ended);
	}
	TEMP_FAILURE_RETRY(waitpid(pid, &status, 0));
	report = open(report_file, O_RDONLY | O_CLOEXEC);
	if (report >= 0) {
		unlink(report_file);
		close(output);
		output = report;
	}
	return json_pack("{s:i, s:o, s:o}", "status",
			 WIFEXITED(status) ? WEXITSTATUS(status) : SIM_UNKNOWN, "output",
			 contents(output), "error", contents(errors));
}

/* A topology's text has passwords. Tests only compare it, so they get a hash that ignores white space. */
static void hide_topology(json_t *response)
{
	const json_t *output = json_object_get(response, "output");
	json_t *status = json_loads(json_string_value(output), 0, NULL);
	json_t *topology = json_object_get(status, "topology");
	const char *text = json_string_value(json_object_get(topology, "text"));
	uint8_t hash[crypto_hash_sha256_BYTES];
	crypto_hash_sha256_state state;
	char hex[2 * sizeof(hash) + 1], *changed;

	if (text) {
		crypto_hash_sha256_init(&state);
		for (; *text; text++)
			if (!strchr(" \t\n\v\f\r", *text))
				crypto_hash_sha256_update(&state, (const uint8_t *)text, 1);
		crypto_hash_sha256_final(&state, hash);
		sodium_bin2hex(hex, sizeof(hex), hash, sizeof(hash));
		json_object_set_new(topology, "sha256", json_string(hex));
		json_object_del(topology, "text");
		changed = json_dumps(status, JSON_COMPACT);
		json_object_set_new(response, "output",
				    json_sprintf("%s\n", changed ? changed : ""));
		free(changed);
	}
	json_decref(status);
}

static void follow(struct relay_client *c, struct sim_command *command)
{
	int pair[2] = { -1, -1 };

	socketpair(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0, pair);
	start(c, command, pair[1], STDERR_FILENO);
	close(pair[1]);
	shutdown(pair[0], SHUT_WR);
	c->keepalive = true;
	relay_pump(c, pair[0]);
}

/* An error of `events --follow` is found by running it once without that option. */
static json_t *respond(struct relay_client *c, struct sim_command *command, const char *report_file)
{
	const int at = sim_verb_option(command->verb, "follow", strlen("follow"));
	const bool is_status = !strcmp(command->verb->name, "status");
	struct sim_command once = *command;
	json_t *response;

	if (at >= 0)
		once.args[at] = NULL;
	/* A client compares the hash with that of its own file. */
	if (is_status && sim_command_value(command, "json"))
		once.args[sim_verb_option(once.verb, "passwords", strlen("passwords"))] = "true";
	response = run(c, &once, report_file);
	if (is_status)
		hide_topology(response);
	if (at >= 0 && command->args[at] &&
	    !json_integer_value(json_object_get(response, "status")))
		follow(c, command);
	return response;
}

static void serve_command(struct relay_client *c, const char *report_file)
{
	const size_t n = relay_client_line(c, BRIDGE_LINE_MAX);
	struct relay_command command;
	struct sim_error err = { 0 };
	const int result = relay_read_command(&command, c->input, n, report_file, &err);
	json_t *response;
	size_t length;
	char *line;

	relay_client_consume(c, n);
	response = result == 0 ? respond(c, &command.parsed, report_file)
			       : json_pack("{s:i, s:s, s:o}", "status", SIM_USAGE, "output", "",
					   "error", sim_json_text(err.text));
	line = json_dumps(response, JSON_COMPACT);
	if (!line)
		abort();
	length = strlen(line);
	line[length] = '\n';
	relay_client_send(c, line, length + 1);
	free(line);
	json_decref(response);
	relay_command_free(&command);
}

void relay_commands(struct relay_client *c, bool exclusive)
{
	const char *dir = c->relay->options.dir;
	char path[PATH_MAX];

	snprintf(path, sizeof(path), "%s/control", dir);
	if (access(path, F_OK) < 0)
		relay_client_fail(c,
				  "this cluster is controlled by a scenario or drill and takes no "
				  "commands; start one with 'rehome up --relay'");
	/* As on the cluster's own machine, a command such as clear-faults skips while it waits. */
	if (rehome_clock_ignore_client)
		rehome_clock_ignore_client(c->fd);
	if (exclusive)
		wait_for_turn(c);
	greet(c);
	snprintf(path, sizeof(path), "%s/relay-%d.html", dir, (int)getpid());
	for (;;)
		serve_command(c, path);
}
