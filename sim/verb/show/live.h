/*
 * live.h - the `live` command, which gives the management services live state as JSON.
 *
 * docs/reference/serviceability.md describes its filters. The output is {"nodes": [...], "rows": [...]}. Each
 * row names its node. Only `counters` and `calls` send a query to a server.
 */
#ifndef SIM_VERB_LIVE_H
#define SIM_VERB_LIVE_H

#include <jansson.h>

#include "sim/state/collector.h"
#include "sim/verb/verb.h"

struct live_query_node {
	uint8_t number;
	const char *name;
	bool reachable;
	bool omitted; /* the collector has discarded records that might match */
	size_t found; /* rows, including those beyond the limit */
};

struct live_query {
	struct sim_call *call;
	const json_t *filter;
	struct sim_collector *collector;
	const struct sim_program *from; /* the management program that asks, or NULL */
	struct live_query_node nodes[SDL_NODES_MAX];
	size_t nodes_n;
	size_t limit;
	json_t *rows;
};

/* Whether the filter's member is absent, or equals the value. Ignores case. */
bool live_query_wants(const struct live_query *q, const char *member, const char *value);
/* Counts a row of the node. Returns it as a new member of q->rows, or NULL beyond the limit. */
json_t *live_query_row(struct live_query *q, struct live_query_node *node);
/* Adds a row of `counters`, if the filter wants the object. The instance may be "". */
void live_query_put(struct live_query *q, struct live_query_node *n, const char *object,
		    const char *instance, const char *name, json_int_t value);
/* Adds the counters of the node's MGCP endpoints, given its CallManager's tallies. */
void live_query_mgcp(struct live_query *q, struct live_query_node *n, const json_t *tallies);

/* These return -1 with the call's error. */
int live_query_devices(struct live_query *q);	/* live_devices.c */
int live_query_providers(struct live_query *q); /* live_cti.c */
int live_query_open_devices(struct live_query *q);
int live_query_open_lines(struct live_query *q);

#endif
