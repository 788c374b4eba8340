#include "sim/tools/bench/java.h"

#include <errno.h>
#include <jansson.h>
#include <poll.h>
#include <signal.h>
#include <spawn.h>
#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>
#include <sys/wait.h>
#include <unistd.h>

#include "sim/base/places.h"

#define TIMEOUT_S 120

static const char source[] =
#include "page/tools/bench/JtapiLoad.java.inc"
	;

/* The jar is beside rehome in the build directory, and in share/java when installed. */
static bool find_jar(struct bench_java *java)
{
	static const char *const paths[] = { "jtapi.jar",
					     "../share/java/rehome-jtapi-" REHOME_VERSION ".jar" };

	for (size_t i = 0; i < sizeof(paths) / sizeof(paths[0]); i++) {
		snprintf(java->classpath, sizeof(java->classpath), "%s/%s", java->programs,
			 paths[i]);
		if (access(java->classpath, R_OK) == 0)
			return true;
	}
	return false;
}

static bool write_source(const char *path)
{
	FILE *f = fopen(path, "we");
	bool written = f && fputs(source, f) >= 0;

	return f && fclose(f) == 0 && written;
}

int bench_java_compile(struct bench_java *java, struct sim_error *err)
{
	char path[PATH_MAX + 20];
	char *argv[] = { "javac", "-cp", java->classpath, path, NULL };
	size_t n;
	int status;
	pid_t pid;

	*java = (struct bench_java){ 0 };
	sim_place_programs(java->programs, sizeof(java->programs));
	if (!find_jar(java)) {
		sim_fail(err, SIM_USAGE, "jtapi.jar is not built; run 'make jtapi'");
		return BENCH_SKIPPED;
	}
	if (bench_scratch_dir(&java->classes, err) < 0) {
		*java->classes.path = '\0';
		return -1;
	}
	snprintf(path, sizeof(path), "%s/JtapiLoad.java", java->classes.path);
	if (!write_source(path))
		return sim_fail(err, SIM_UNKNOWN, "bench: %s: %s", path, strerror(errno));
	if (posix_spawnp(&pid, argv[0], NULL, NULL, argv, environ) != 0) {
		sim_fail(err, SIM_USAGE, "javac is not in PATH; install a JDK");
		return BENCH_SKIPPED;
	}
	if (waitpid(pid, &status, 0) < 0 || status != 0)
		return sim_fail(err, SIM_UNKNOWN, "bench: cannot compile against %s",
				java->classpath);
	n = strlen(java->classpath);
	snprintf(java->classpath + n, sizeof(java->classpath) - n, ":%s", java->classes.path);
	return 0;
}

void bench_java_remove(struct bench_java *java)
{
	if (*java->classes.path)
		sim_run_dir_remove(&java->classes);
}

static bool has_connected(struct bench_cluster *cluster)
{
	return sim_host_program(cluster->host, "app:JtapiLoad") != NULL;
}

int bench_java_start(struct bench_java *java, struct bench_cluster *cluster, struct sim_error *err)
{
	char command[PATH_MAX + 30], name[60], relay[160], ca[PATH_MAX + 30];
	char provider[] = "ccm1,ccm2;login=" BENCH_USER ";passwd=" BENCH_USER;
	char *argv[] = { "java", "-cp", java->classpath, command,  name,
			 relay,	 ca,	"JtapiLoad",	 provider, NULL };
	json_t *variables = sim_relay_variables(cluster->dir.path, NULL);
	const char *address = "", *ca_file = "";
	posix_spawn_file_actions_t actions;
	int ends[2], error;

	snprintf(command, sizeof(command), "-Drehome.command=%s/rehome", java->programs);
	snprintf(name, sizeof(name), "-Drehome.cluster=%s", cluster->dir.name);
	json_unpack(variables, "{s:s, s:s}", "REHOME_RELAY", &address, "REHOME_CA_FILE", &ca_file);
	snprintf(relay, sizeof(relay), "-Drehome.relay=%s%s", *address ? java->scheme : "",
		 address);
	snprintf(ca, sizeof(ca), "-Drehome.ca.file=%s", ca_file);
	json_decref(variables);
	if (socketpair(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0, ends) < 0)
		return sim_fail(err, SIM_UNKNOWN, "bench: socketpair: %s", strerror(errno));
	posix_spawn_file_actions_init(&actions);
	posix_spawn_file_actions_adddup2(&actions, ends[1], STDIN_FILENO);
	posix_spawn_file_actions_adddup2(&actions, ends[1], STDOUT_FILENO);
	error = posix_spawnp(&java->pid, argv[0], &actions, NULL, argv, environ);
	posix_spawn_file_actions_destroy(&actions);
	close(ends[1]);
	if (error) {
		close(ends[0]);
		java->pid = 0;
		return sim_fail(err, SIM_UNKNOWN, "bench: cannot start java: %s", strerror(error));
	}
	java->socket = ends[0];
	if (java->scheme && bench_cluster_until(cluster, has_connected, err) < 0)
		return -1;
	return bench_java_ask(java, "", err) < 0 ? -1 : 0;
}

double bench_java_ask(struct bench_java *java, const char *command, struct sim_error *err)
{
	struct pollfd reply = { .fd = java->socket, .events = POLLIN };
	char line[32] = "";

	send(java->socket, command, strlen(command), MSG_NOSIGNAL);
	for (size_t n = 0; n < sizeof(line) - 1; n++) {
		if (poll(&reply, 1, TIMEOUT_S * 1000) != 1 || read(java->socket, &line[n], 1) != 1)
			break;
		if (line[n] == '\n')
			return strtod(line, NULL);
	}
	return sim_fail(err, SIM_FAILED,
			"bench: the JTAPI application exited or did not reply within %d s",
			TIMEOUT_S);
}

void bench_java_stop(struct bench_java *java)
{
	if (!java->pid)
		return;
	kill(java->pid, SIGTERM);
	waitpid(java->pid, NULL, 0);
	close(java->socket);
	java->pid = 0;
}
