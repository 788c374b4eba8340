/* probe.h - seeds that are checked against a model.
 *
 * Such a seed changes one thing at a time in a small cluster, waits as long as the timers allow, and
 * makes a probe call. A model that shares no code with CallManager says which events must follow, and
 * the plan states them in `predicted` steps (sim/verify/invariants/watch_predicted.c).
 *
 * Node n, from 0, is ccm(n+1). It is the only member of the pool of phone 1001+n, which makes the calls
 * there. The pools and groups g1 and g2 vary. Times are in milliseconds at PROBE_SPEED. */
#ifndef SIM_EXPLORE_PROBE_H
#define SIM_EXPLORE_PROBE_H

#include "sdl/view/text.h"
#include "sim/verify/explore/plan/plan_private.h"
#include "sim/verify/invariants/watch.h"

enum { PROBE_NODES = 3, PROBE_SPEED = 10, PROBE_NONE = PROBE_NODES };

/* Different numbers in some order: the nodes of a group, or the members of a list. */
struct probe_order {
	unsigned n, at[4];
};

struct probe {
	struct plan_steps steps;
	unsigned up;		      /* running nodes, as bits */
	struct probe_order groups[3]; /* g1, g2, and one of all nodes */
	unsigned wait_ms;	      /* before the next step */
	char list[PLAN_ARG_SIZE], items[4096];
	struct sdl_text expected; /* in items, each followed by | */
};

#define probe_roll(p, below) plan_roll(&(p)->steps.dice, below)
/* From `least` to all of the numbers below `of`. */
struct probe_order probe_order(struct probe *p, unsigned least, unsigned of);
/* Each number plus one between two strings, separated by commas. Valid until the next call. */
const char *probe_list(struct probe *p, const struct probe_order *o, const char *before,
		       const char *after);
/* The first of a group's nodes that is among those bits, or PROBE_NONE. */
unsigned probe_first(const struct probe_order *group, unsigned nodes);
unsigned probe_running_node(struct probe *p);

/* Adds a step: a phone, an application or "" for the cluster, a command, and its arguments
 * separated by |. */
void probe_do(struct probe *p, const char *who, const char *verb, const char *format, ...)
	__attribute__((format(printf, 4, 5)));
/* The same for the simulated phone with that number; digits may be 0. */
void probe_press(struct probe *p, unsigned dn, const char *verb, unsigned digits);
/* Kills a node unless it is the last one, or starts it. */
void probe_toggle(struct probe *p, unsigned node);
/* Gives g1 or g2 other members. */
void probe_regroup(struct probe *p, unsigned group);

#define probe_expect(p, ...)                                                                       \
	(sdl_text_put(&(p)->expected, __VA_ARGS__), sdl_text_put(&(p)->expected, "|"))
/* After that time, the events since the last check must be exactly those that were expected. */
void probe_check(struct probe *p, enum watch_rule rule, unsigned ms);
/* Runs "FILTER;COMMAND;ARGUMENT...". Its error and the lines that match the filter are events. */
#define probe_run(p, ...) probe_do(p, "", "predicted", "UP|run " __VA_ARGS__)
/* Whether the plan has room for another change and probe call. */
#define probe_goes_on(p) ((p)->steps.d->plan->steps_n < PLAN_STEPS_USUAL - 30)

/* Each of these adds the steps, and completes the topology from within its list of phones. */
typedef void probe_model(struct probe *p, FILE *topology);
#define MODEL(id, name, ...) probe_model probe_##name;
#include "sim/verify/explore/model/model.def"
#undef MODEL

#endif
