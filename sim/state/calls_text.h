/* calls_text.h - what the files that put a call's story into sentences share. */
#ifndef SIM_STATE_CALLS_TEXT_H
#define SIM_STATE_CALLS_TEXT_H

#include "sim/state/calls.h"
#include "sim/state/explain.h"
#include "sim/topology/topology.h"

struct db_login;

struct telling {
	const struct call_names *names;
	const struct call *call;
	const struct call_step *step;
	const CallNote *n;
	struct sdl_text *text;
};

#define PUT(...)	     sdl_text_put(t->text, __VA_ARGS__)
#define TENSE(past, present) (t->call->trial ? (present) : (past))
#define WAS		     TENSE("was", "is")
#define HAD		     TENSE("had", "has")
#define NODE(number)	     state_node_name(t->names->state, (uint8_t)(number)).text

/* ---- calls_text.c ---- */
unsigned tell_nodes(const struct telling *t, uint64_t nodes);
void tell_cause(const struct telling *t, uint32_t cause);
const char *tell_way_noun(const struct telling *t);
bool tell_is_way(const struct telling *t);
void tell_party(const struct telling *t);

/* ---- calls_text_number.c ---- */
void tell_number(const struct telling *t);
bool tell_is_displaced(struct telling t, struct db_login *l);
void tell_transformed(const struct telling *t);
void tell_no_match(const struct telling *t);
void tell_analysis(const struct telling *t);
void tell_hidden(const struct telling *t);
void tell_offered(const struct telling *t);

/* ---- calls_text_route.c ---- */
void tell_routing(const struct telling *t);
void tell_resource(const struct telling *t);

#endif
