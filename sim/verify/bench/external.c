#include "sim/verify/bench/external.h"

#include <errno.h>
#include <poll.h>
#include <signal.h>
#include <spawn.h>
#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>
#include <sys/wait.h>
#include <unistd.h>

#include "sim/verify/bench/bench.h"

#define TIMEOUT_S 120

bool bench_find_program(const char *name, char path[PATH_MAX])
{
	const char *const lists[] = { getenv("PATH"), "/usr/local/sbin:/usr/sbin" };

	for (size_t i = 0; i < sizeof(lists) / sizeof(lists[0]); i++)
		for (const char *at = lists[i]; at && *at; at += strspn(at, ":")) {
			const size_t len = strcspn(at, ":");

			snprintf(path, PATH_MAX, "%.*s/%s", (int)len, at, name);
			if (*at == '/' && access(path, X_OK) == 0)
				return true;
			at += len;
		}
	return false;
}

static bool write_source(const char *source, const char *path)
{
	FILE *f = fopen(path, "we");
	bool written = f && fputs(source, f) >= 0;

	return f && fclose(f) == 0 && written;
}

bool bench_find_chromium(char path[PATH_MAX])
{
	return bench_find_program("chromium-headless-shell", path) ||
	       bench_find_program("chromium", path) || bench_find_program("google-chrome", path);
}

int bench_external_compile(const char *source, const char *path, char **argv, struct sim_error *err)
{
	int status;
	pid_t pid;

	if (!write_source(source, path))
		return sim_fail(err, SIM_UNKNOWN, "bench: %s: %s", path, strerror(errno));
	if (posix_spawnp(&pid, argv[0], NULL, NULL, argv, environ) != 0)
		return BENCH_SKIPPED;
	if (waitpid(pid, &status, 0) < 0 || status != 0)
		return sim_fail(err, SIM_UNKNOWN, "bench: %s cannot compile %s", argv[0], path);
	return 0;
}

int bench_external_start(struct bench_external *app, char **argv, struct sim_error *err)
{
	posix_spawn_file_actions_t actions;
	int ends[2], error;

	if (socketpair(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0, ends) < 0)
		return sim_fail(err, SIM_UNKNOWN, "bench: socketpair: %s", strerror(errno));
	posix_spawn_file_actions_init(&actions);
	posix_spawn_file_actions_adddup2(&actions, ends[1], STDIN_FILENO);
	posix_spawn_file_actions_adddup2(&actions, ends[1], STDOUT_FILENO);
	error = posix_spawnp(&app->pid, argv[0], &actions, NULL, argv, environ);
	posix_spawn_file_actions_destroy(&actions);
	close(ends[1]);
	if (error) {
		close(ends[0]);
		app->pid = 0;
		return sim_fail(err, SIM_UNKNOWN, "bench: cannot start %s: %s", argv[0],
				strerror(error));
	}
	app->socket = ends[0];
	return 0;
}

double bench_external_ask(struct bench_external *app, const char *command, struct sim_error *err)
{
	struct pollfd reply = { .fd = app->socket, .events = POLLIN };
	char line[32] = "";

	send(app->socket, command, strlen(command), MSG_NOSIGNAL);
	for (size_t n = 0; n < sizeof(line) - 1; n++) {
		if (poll(&reply, 1, TIMEOUT_S * 1000) != 1 || read(app->socket, &line[n], 1) != 1)
			break;
		if (line[n] == '\n')
			return strtod(line, NULL);
	}
	return sim_fail(err, SIM_FAILED,
			"bench: the application exited or did not reply within %d s", TIMEOUT_S);
}

void bench_external_stop(struct bench_external *app)
{
	if (!app->pid)
		return;
	kill(app->pid, SIGTERM);
	waitpid(app->pid, NULL, 0);
	close(app->socket);
	app->pid = 0;
}

int bench_time_command(char **argv, struct bench_samples *seconds, struct sim_error *err)
{
	const int64_t start = bench_now_ns();
	struct bench_external command = { 0 };
	int status = -1;

	if (bench_external_start(&command, argv, err) < 0)
		return -1;
	waitpid(command.pid, &status, 0);
	bench_sample(seconds, (double)(bench_now_ns() - start) / 1e9);
	close(command.socket);
	return status ? sim_fail(err, SIM_FAILED, "bench: %s %s failed", argv[0], argv[1]) : 0;
}
