/* java.h - compiles JtapiLoad.java and runs it against a benchmark cluster. */
#ifndef SIM_TOOLS_BENCH_JAVA_H
#define SIM_TOOLS_BENCH_JAVA_H

#include <limits.h>

#include "sim/host/run_dir.h"
#include "sim/verify/bench/cluster.h"
#include "sim/verify/bench/external.h"

struct bench_java {
	char programs[PATH_MAX];    /* the directory of rehome */
	struct sim_run_dir classes; /* its path is "" until it is created */
	char classpath[2 * PATH_MAX + 50];
	const char *scheme; /* "tcp://" or "tls://" to use the cluster's relay, or NULL */
	struct bench_external app;
};

/* Returns BENCH_SKIPPED, with the reason in *err, if the jar or a JDK is missing. Call
 * bench_java_remove() afterwards in any case. */
int bench_java_compile(struct bench_java *java, struct sim_error *err);
void bench_java_remove(struct bench_java *java);

/* Starts a JVM and waits until all ports are in service. */
int bench_java_start(struct bench_java *java, struct bench_cluster *cluster, struct sim_error *err);

#endif
