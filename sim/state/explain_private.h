/* explain_private.h - what the parts of an explanation share. */
#ifndef SIM_STATE_EXPLAIN_PRIVATE_H
#define SIM_STATE_EXPLAIN_PRIVATE_H

#include "sim/state/explain.h"

#define LASTS(ns)    state_duration(ns).text
#define AGO(at_ns)   LASTS(x->state->now_ns - (at_ns))
#define NODE(number) state_node_name(x->state, number).text
#define TITLE(p)     explain_title(x, p).text

/* Adds a sentence, unless it is there. until_ns of the reason is relative, and negative for none. */
void explain_add(struct state_explanation *x, struct state_reason reason, const char *format, ...)
	__attribute__((format(printf, 3, 4)));
#define FACT(...) explain_add(x, (struct state_reason){ .until_ns = -1 }, __VA_ARGS__)
#define BECAUSE(why, p, ...)                                                                       \
	explain_add(x, (struct state_reason){ BECAUSE_##why, p, .until_ns = -1 }, __VA_ARGS__)
#define NEXT(what, left_ns, ...)                                                                   \
	explain_add(x, (struct state_reason){ .awaited = AWAITS_##what, .until_ns = left_ns },     \
		    __VA_ARGS__)
/* A step that is both the cause and what is awaited. */
#define STEP(why, what, left_ns, ...)                                                              \
	explain_add(                                                                               \
		x,                                                                                 \
		(struct state_reason){ BECAUSE_##why, NULL, AWAITS_##what, .until_ns = left_ns },  \
		__VA_ARGS__)
/* A timer. The cause may be NOTHING. */
#define DUE(...) DUE_AT(NULL, __VA_ARGS__)
#define DUE_AT(who, why, words, left_ns, ...)                                                      \
	explain_add(x,                                                                             \
		    (struct state_reason){ BECAUSE_##why, NULL, AWAITS_TIMER, left_ns,             \
					   .brief = words, .actor = who },                         \
		    __VA_ARGS__)

/* "the CallManager on ccm1", "the application ivr" */
struct state_text explain_title(const struct state_explanation *x, const struct state_program *p);
/* "ccm1, ccm2" */
struct state_text explain_nodes(const struct state_explanation *x, const uint8_t *nodes, size_t n);

/* For a gateway or media resource. */
void explain_unplugged(struct state_explanation *x, const char *name);
/* These add the cause and return true if the program is not working, or if a party at that site, which
 * runs in `from` (NULL = outside the cluster), cannot use the server. */
bool explain_failure(struct state_explanation *x, const struct state_program *p);
bool explain_obstacle(struct state_explanation *x, const struct state_program *from, unsigned site,
		      uint8_t node, uint16_t app);
bool explain_outside_obstacle(struct state_explanation *x, const char *peer, unsigned site,
			      uint8_t node);
/* The result of explain_obstacle(), without its sentences. */
bool explain_is_blocked(struct cluster_state *s, const struct state_program *from, unsigned site,
			uint8_t node, uint16_t app);
/* Adds a sentence and returns true if signals from the server may still be on their way. */
bool explain_recent(struct state_explanation *x, const struct state_program *from, uint8_t node);
/* The longest time until `from` gives up its link to a CallManager that has fallen silent. */
int64_t explain_link_timeout(const struct state_explanation *x, const struct state_program *from,
			     unsigned site, uint8_t node);
void explain_database(struct state_explanation *x);

void explain_phone(struct state_explanation *x, const struct state_process *phone, unsigned site);
void explain_outside(struct state_explanation *x, const struct sim_device *device,
		     const struct state_process *group, unsigned site);
struct db_media_resource;
void explain_resource(struct state_explanation *x, const struct db_media_resource *is);
void explain_cti_device(struct state_explanation *x, const char *device);
/* What keeps applications from controlling a phone that is in service. */
void explain_controllers(struct state_explanation *x, const char *phone);

#endif
