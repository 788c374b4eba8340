/*
 * change.h - the configuration changes that were made since the cluster started, for the checker.
 *
 * The event log has each change as a line for people to read, which no code parses. Only the simulation
 * backend keeps the typed entries, because the checker runs only there.
 */
#ifndef SIM_HOST_CHANGE_H
#define SIM_HOST_CHANGE_H

#include "sim/host/host.h"
#include "sim/topology/topology.h"

enum sim_change_kind {
	CHANGE_UNKNOWN,	      /* anything may have changed; only the database has the result */
	CHANGE_LINES,	      /* name: a device whose line was added, changed or removed; on */
	CHANGE_GROUP_MEMBERS, /* name; nodes */
	CHANGE_POOL_GROUP,    /* name; to */
	CHANGE_DEVICE_POOL,   /* name; to */
	CHANGE_DEVICE_CTI,    /* name; on: CTI control is allowed */
	CHANGE_DEVICE_EXISTS, /* name; on */
	CHANGE_USER_DEVICE,   /* name, member; on: the user controls the device */
	CHANGE_USER_GROUP,    /* name, member; on: the user is in the group */
	CHANGE_CFA,	      /* this and the following: name of the device, line; to */
	CHANGE_CFB,
	CHANGE_CFNA,
	CHANGE_CFOF,
};

/* A setting and its new value. Members that its kind does not use are zero, and NULL equals "". */
struct sim_change {
	enum sim_change_kind kind;
	const char *name, *member;
	int line;

	bool on;
	const char *to;
	const char *nodes[SIM_TOPOLOGY_MEMBERS]; /* up to the first NULL */

	int64_t at_ns; /* set by sim_change_add */
};

/* SIM_CHANGE(CHANGE_POOL_GROUP, .name = pool, .to = group) */
#define SIM_CHANGE(...) (&(const struct sim_change){ .kind = __VA_ARGS__ })

/* Keeps a copy of the change. */
void sim_change_add(struct sim_host *host, const struct sim_change *change);
/* The same, and also writes it to the event log. */
void sim_change_log(struct sim_host *host, const struct sim_change *change);
/* The text in the event log, such as "pool/devices g2". */
void sim_change_text(const struct sim_change *change, char *text, size_t size);

/* All changes, oldest first. Adding one can move the array, but not its strings. */
const struct sim_change *sim_changes(const struct sim_host *host, size_t *n);
void sim_changes_free(struct sim_host *host);

#endif
