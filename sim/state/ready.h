/*
 * ready.h - waits until the cluster is ready after programs have been started.
 *
 * The cluster is ready when the started programs run and have their links, no node is catching up
 * with the publisher, and the phones, CTI devices and providers that those programs can serve better
 * have moved. Nothing is waited for that needs somebody to act, such as the end of a call or of
 * another fault.
 *
 * sim_ready_await() does the whole wait. A caller with its own way of waiting repeats:
 *
 *	while (sim_ready_look(&r, err) == SIM_READY_PENDING)
 *		sim_host_until(host, sim_ready_has_news, &r, r.next_ns);
 *
 * A wait sleeps until an event or a known timer, and needs no cleanup.
 */
#ifndef SIM_STATE_READY_H
#define SIM_STATE_READY_H

#include "sim/host/host.h"

enum sim_ready_verdict { SIM_READY_FAILED = -1, SIM_READY_PENDING, SIM_READY_MET };

struct sim_ready {
	struct sim_host *host; /* NULL until something has been added */
	int64_t began_ns;
	int64_t next_ns;       /* look again by then, even without news */
	char waiting_for[400]; /* "ccm1:callmanager is still starting, 42.0 s left" */
	enum {
		READY_PROGRAMS,
		READY_BOOTS,
		READY_LINKS,
		READY_REPLICAS,
		READY_PARTIES,
		READY_QUIET
	} stage;

	/* private */
	bool started[SIM_PROGRAMS_MAX];
	bool started_nodes[SDL_NODES_MAX + 1];
	int64_t looked_ns;
	uint64_t changes;	     /* effects_changes() at the last look */
	char watched[SIM_NAME_SIZE]; /* the device or application whose return is news */
	bool watches_app;
	size_t fewest;	     /* parties that were left; 0 = not counted yet */
	int64_t progress_ns; /* when that number last fell */
	int64_t retried_ns;  /* when all refused parties will have tried again; 0 = none */
};

/* Adds a program that has just been started or thawed to a wait that is zero at first. */
void sim_ready_add(struct sim_ready *r, struct sim_host *host, const struct sim_program *program);
/* The same for a node, which matters if it has no services. 0 adds nothing. */
void sim_ready_add_node(struct sim_ready *r, struct sim_host *host, uint8_t node);
/* Fails if a program did not start, or if the default deadline has passed. Takes a moment on a real
 * host. */
enum sim_ready_verdict sim_ready_look(struct sim_ready *r, struct sim_error *err);
bool sim_ready_has_news(void *arg); /* a struct sim_ready */
int sim_ready_await(struct sim_ready *r, struct sim_error *err);
/* For a new cluster, whose applications, and services such as WebDialer, need time to open their
 * providers. */
int sim_ready_await_applications(struct sim_host *host, struct sim_error *err);

/* Writes what the whole cluster is still waiting for, or "". It leaves out the device or application
 * `except`, and does not change a simulation. */
void sim_ready_describe(struct sim_host *host, const char *except, char *text, size_t size);

#endif
