/*
 * cluster.h - a cluster to measure, with one application (load.h) that has its ports open.
 *
 * Nodes ccm1 .. ccmN with a CallManager and a CTIManager each. The application has a provider at the
 * CTIManager of the first node, or one at each of the first ones. Port i has ccm(i mod spread + 1) as
 * its first CallManager and the next one as its second. Service parameters allow any number of
 * devices.
 */
#ifndef SIM_BENCH_CLUSTER_H
#define SIM_BENCH_CLUSTER_H

#include "sim/verify/bench/load.h"
#include "sim/host/run_dir.h"

#define BENCH_USER "bench" /* also its password */

struct bench_cluster_spec {
	int nodes;
	size_t ports;
	int spread;   /* over how many nodes the ports are spread; 0 = 1 */
	int managers; /* CTIManagers with a provider each; 0 = 1 */
	bool real;
	bool backup; /* real host: the provider has the CTIManager of ccm2 as its second */
	/* Of the ports the last third is left to another application, and has the third before it as its
	 * Call Forward On Failure. */
	bool forwards;
	bool controlled;      /* the ports are the user's Controlled Devices */
	bool external;	      /* the caller brings its own application instead of load.h */
	bool bridges;	      /* there are conference bridges, and a phone beside them */
	bool records;	      /* every call gets a call detail record */
	bool relay;	      /* real host: the cluster has a relay, on any free port */
	size_t record_size;   /* virtual host: 0 = its default */
	const char *topology; /* Lua text that replaces the generated topology */
};

struct bench_cluster {
	struct bench_cluster_spec spec;
	struct sim_topology *topology;
	struct db *db;
	struct sim_run_dir dir;
	struct sim_host *host;
	struct load load;
	size_t providers_wanted;
	struct sim_reader *reader; /* of bench_cluster_messages */
	int64_t ready_ns;	   /* how long it took until all programs were ready and had met */
};

struct db_template;
/* Writes a database image to a new file. */
int bench_database_write(struct db_template *image, const char *path, struct sim_error *err);

/* All programs are ready; with ports, the application has its provider open. NULL with *err. */
struct bench_cluster *bench_cluster_new(const struct bench_cluster_spec *spec,
					struct sim_error *err);
void bench_cluster_destroy(struct bench_cluster **cluster);

/* Lets the cluster live until done; an error after a minute of its time, when a program died, or
 * when the application was refused something. */
int bench_cluster_until(struct bench_cluster *cluster, bool (*done)(struct bench_cluster *cluster),
			struct sim_error *err);
/* A condition for that: all lines have gone out of service, and are back. */
bool bench_cluster_recovered(struct bench_cluster *cluster);
/* So long of its own time. */
int bench_cluster_rest(struct bench_cluster *cluster, int64_t ns, struct sim_error *err);

/* One more provider, at the CTIManager of that node; encrypted: with the user's key. Waits until it is
 * open; *provider is its number. Closes one, and waits until it is. The virtual host has no keys to
 * measure. */
int bench_cluster_provider_open(struct bench_cluster *cluster, int node, bool encrypted,
				int *provider, struct sim_error *err);
int bench_cluster_provider_close(struct bench_cluster *cluster, int provider,
				 struct sim_error *err);
/* Opens ports [from, to) and waits until all lines open so far are in service. */
int bench_cluster_open(struct bench_cluster *cluster, size_t from, size_t to,
		       struct sim_error *err);
/* Makes so many calls with so many pairs at work, and waits for their end. */
int bench_cluster_call(struct bench_cluster *cluster, size_t pairs, uint64_t calls,
		       struct sim_error *err);

/* Signals that programs have sent each other since the last look; virtual host. */
uint64_t bench_cluster_messages(struct bench_cluster *cluster);

/* Bytes of memory of its own (anonymous pages) of all programs with that application number; real
 * host. */
double bench_cluster_memory(struct bench_cluster *cluster, uint16_t app);

#endif
