#include "sim/verify/bench/java.h"

#include <jansson.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "sim/base/places.h"

static const char source[] =
#include "page/verify/bench/JtapiLoad.java.inc"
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

int bench_java_compile(struct bench_java *java, struct sim_error *err)
{
	char path[PATH_MAX + 20];
	char *argv[] = { "javac", "-cp", java->classpath, path, NULL };
	size_t n;
	int result;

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
	result = bench_external_compile(source, path, argv, err);
	if (result == BENCH_SKIPPED)
		sim_fail(err, SIM_USAGE, "javac is not in PATH; install a JDK");
	n = strlen(java->classpath);
	snprintf(java->classpath + n, sizeof(java->classpath) - n, ":%s", java->classes.path);
	return result;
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

	snprintf(command, sizeof(command), "-Drehome.command=%s/rehome", java->programs);
	snprintf(name, sizeof(name), "-Drehome.cluster=%s", cluster->dir.name);
	json_unpack(variables, "{s:s, s:s}", "REHOME_RELAY", &address, "REHOME_CA_FILE", &ca_file);
	snprintf(relay, sizeof(relay), "-Drehome.relay=%s%s", *address ? java->scheme : "",
		 address);
	snprintf(ca, sizeof(ca), "-Drehome.ca.file=%s", ca_file);
	json_decref(variables);
	if (bench_external_start(&java->app, argv, err) < 0)
		return -1;
	if (java->scheme && bench_cluster_until(cluster, has_connected, err) < 0)
		return -1;
	return bench_external_ask(&java->app, "", err) < 0 ? -1 : 0;
}
