/*
 * simulation.h - the cluster of an audit, in virtual time.
 *
 * It runs the ordinary servers and phones, with two additions. A stand-in for each application opens
 * its devices through libcti and accepts calls (stand_in.c). Test calls exercise the dial plan
 * (caller.c). cluster.c starts the cluster, injects a failure and reads the state.
 */
#ifndef SIM_AUDIT_SIMULATION_H
#define SIM_AUDIT_SIMULATION_H

#include "sim/host/host.h"
#include "sim/tools/audit/audit.h"

#define AUDIT_SECOND_NS INT64_C(1000000000)

struct audit_cluster {
	struct audit *audit;
	struct sim_topology topology; /* borrows from the audit's, but has no devices */
	struct db *original;	      /* the audit's database, while a copy takes its place */
	bool for_map; /* it is filmed, with its own sites, gateways and a program per application */
	struct sim_host *host;
	struct sim_watch watch;
	struct test_call *call;		     /* the one that is being followed, or NULL */
	struct audit_stand_in *stand_ins;    /* by application */
	struct audit_open **opens;	     /* by device: a list */
	const struct audit_failure *failure; /* the one that is being simulated */
	const struct audit_site *isolated;   /* by a WAN failure, or NULL */
	bool all_branches;		     /* are isolated */
	int64_t *since_ns; /* by device: when it came into service, as last read */
};

/* ---- cluster.c ----------------------------------------------------------------------- */

/* Until audit_cluster_stop, which must follow in any case, the audit's database is a copy that also has
 * the audit's own objects. */
int audit_cluster_start(struct audit_cluster *c, struct audit *a, bool for_map,
			struct sim_error *err);
void audit_cluster_stop(struct audit_cluster *c);
/* Begins the failure, unless it is that of a gateway or far end. */
int audit_cluster_inject(struct audit_cluster *c, const struct audit_failure *f,
			 struct sim_error *err);
/* Kills the programs of the failure, waits for the cluster to settle, and fills in f->state. */
int audit_cluster_fail(struct audit_cluster *c, const struct audit_failure *f,
		       struct sim_error *err);
/* Waits for `first_ns`, and then until nothing changes any more. Reads the state, without calls. */
int audit_cluster_settle(struct audit_cluster *c, int64_t first_ns, struct audit_state *state,
			 struct sim_error *err);
/* The longest time in which a phone or application can notice a silent server and find another. */
int64_t audit_cluster_silence_ns(const struct audit_cluster *c);
/* Cuts the power of the failure's node instead, and fills in only f->state->power_loss. */
int audit_cluster_power_off(struct audit_cluster *c, const struct audit_failure *f,
			    struct sim_error *err);
/* Fails if a program ends by itself. */
int audit_cluster_advance(struct audit_cluster *c, int64_t ns, struct sim_error *err);

/* ---- wan.c, recovery.c --------------------------------------------------------------- */

/* Gives c->topology its sites and SRST routers. */
void audit_wan_configure(struct audit_cluster *c);
/* Isolates the site, and waits until its phones and applications have noticed. A process can do so only
 * once. */
int audit_wan_fail(struct audit_cluster *c, const struct audit_site *site, struct sim_error *err);
/* Isolates all branches at once, and fills in which of their phones fall back to SRST, and when. */
int audit_wan_fail_branches(struct audit_cluster *c, struct audit_state *state,
			    struct sim_error *err);
/* Makes the calls of a local failure, with the phones of its branch unplugged. With `undo`, the cluster
 * is healthy again afterward, which requires that no other device waits for a place. */
int audit_fail_briefly(struct audit_cluster *c, const struct audit_failure *f, bool undo,
		       struct sim_error *err);
/* Fills in the times by pool, for a failure at `began_ns` that has led to the state that was read last.
 * Returns the seconds until the last device was back in the cluster and in its applications. */
int64_t audit_measure(const struct audit_cluster *c, int64_t began_ns,
		      const struct audit_state *state, struct audit_recovery *pools);

/* Rounds up, and returns 0 for a time that is not after the beginning. */
int32_t audit_seconds_after(int64_t began_ns, int64_t ns);

/* ---- maintenance.c, run.c ------------------------------------------------------------ */

/* Shuts down the services of the step's nodes gracefully, and then turns the nodes off. */
int audit_shut_down(struct audit_cluster *c, const struct audit_step *step, struct sim_error *err);
/* Does audit_cluster_fail in a fork, so that this process's cluster stays as it is. */
int audit_fork_failure(struct audit_cluster *c, const struct audit_failure *f,
		       struct sim_error *err);

/* ---- stand_in.c ---------------------------------------------------------------------- */

int audit_stand_ins_configure(struct audit *a, struct db_error *why);
int audit_stand_ins_start(struct audit_cluster *c, struct sim_error *err);
/* Opens the application's provider, and then all of its devices or only the given one. */
void audit_stand_in_open(struct audit_cluster *c, const struct audit_app *app,
			 const struct audit_device *only);
void audit_stand_in_close(struct audit_cluster *c, const struct audit_app *app);
/* Closes every application that opens the device. */
void audit_stand_ins_close_all(struct audit_cluster *c, const struct audit_device *device);
/* When the device last came into service for an application; 0 if none has it in service. */
int64_t audit_stand_ins_since(const struct audit_cluster *c, size_t device);
/* The node number of the stand-in's program, which holds only applications of one site. */
uint8_t audit_stand_in_node(const struct audit_cluster *c, size_t app);
struct audit_app_state audit_stand_in_state(const struct audit_cluster *c, size_t app);

/* ---- caller.c ------------------------------------------------------------------------ */

/* Adds the search spaces and patterns that the test calls need to the database. */
int audit_callers_configure(struct audit *a, struct db_error *why);
/* For c->watch: reads the event log after each signal, before other traffic can overwrite it. */
void audit_call_follow(void *cluster, struct sim_host *host);
/* Makes all test calls for which a CallManager is left. The devices of the state must be filled in. */
int audit_call_all(struct audit_cluster *c, struct audit_state *state, struct sim_error *err);
/* Fails the application, and fills in the state of its death, and audit.forwarding for its route points. */
int audit_call_without(struct audit_cluster *c, const struct audit_app *app, struct sim_error *err);

#endif
