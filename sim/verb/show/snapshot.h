/*
 * snapshot.h - a cluster as JSON: what `rehome status --json` prints, and the console begins with.
 *
 *	{ "host": "real", "now": 12345.6 (ms of its clock), "topology": { "name", "path", "text" },
 *	  "address": "127.1.0", "nodes": ["ccm1", ...],
 *	  "stale": [{ "node", "state", "missed" }],	state: isolated, broken or catching_up
 *	  "programs": [{ "name", "node", "app", "state", "pid", "since", "end", "active",
 *			"power",	of its node: on, off or booting
 *			"kind", "device" }],	of an application that ships with the cluster; else null
 *	  "links": [{ "from", "to", "in_service", "since", "reason" }]	as "from" sees it
 *	  "devices": [{ "name", "kind", "number", "at": [{ "node", "process", "state",
 *			"calls": [{ "call", "state", "line", "party", "gci" }] }],
 *			"last_known": [...],	like "at", from the logs of real programs that do not answer
 *			"bindings": [...],	only for an outside phone; see outside_state.h
 *			"phone": { "process", "state" } }],	itself, as it may keep a call without CallManager
 *	  "providers": [{ "process", "user", "state" }] }
 */
#ifndef SIM_HARNESS_SNAPSHOT_H
#define SIM_HARNESS_SNAPSHOT_H

#include <stdio.h>

#include "sim/host/host.h"

struct sim_snapshot_options {
	bool programs_only; /* what the harness knows by itself; nobody is asked */
	bool passwords;	    /* are not hidden in the topology's text */
};

/* On the virtual host looking changes nothing and takes no time. */
void sim_snapshot_write(struct sim_host *host, struct sim_snapshot_options options, FILE *out);
/* Set to omit the topology's path and text. */
extern bool sim_snapshot_omits_source;

#endif
