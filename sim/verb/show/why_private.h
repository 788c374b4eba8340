/* why_private.h - what the files of rehome why share: what is asked, and how it is told. */
#ifndef SIM_HARNESS_WHY_PRIVATE_H
#define SIM_HARNESS_WHY_PRIVATE_H

#include "sdl/view/text.h"
#include "sim/state/door.h"
#include "sim/base/table.h"
#include "sim/verb/verb.h"

#define SIM_WHY_ANSWER_NS 2000000000LL /* how long a program is waited for */
#define SIM_WHY_TEXT_SIZE 900	       /* of a sentence */

struct sim_why {
	struct sim_call *call;
	const char *name;
	struct sim_program *programs;
	size_t n;
	struct sim_door doors[SIM_PROGRAMS_MAX];
	json_t *json; /* what is told is gathered there; NULL: it is printed */
	bool said;
};

/* A process of a program. */
struct sim_why_found {
	const struct sim_program *at;
	const struct sim_door_process *process;
};

/* ---- the questions: each returns what the verb does --------------------------------------- */
int sim_why_device(struct sim_why *w); /* why_device.c */
/* Asks all programs about it, which sim_why_device needs. */
bool sim_why_known_device(struct sim_why *w);
/* why_outside.c: adds a sentence for each node that knows the phone. */
void sim_why_outside(struct sim_why *w, const struct sim_device *device);
/* Adds a sentence for each of sim_sip_ports that is not open and, with strangers, for each that has
 * refused an unknown caller. */
void sim_why_sip_ports(struct sim_why *w, const json_t *ports, bool strangers);
bool sim_why_is_binding(const struct sim_why *w, const struct sim_why_found *f);
int sim_why_call(struct sim_why *w);				 /* why_call.c */
int sim_why_app(struct sim_why *w, struct sim_program *program); /* why_app.c */
/* why_trunk.c. False if the name is not a trunk or route list, or not a number that leads to one. */
bool sim_why_trunk(struct sim_why *w);
bool sim_why_routed_number(struct sim_why *w);
/* False if no user of that name has a provider. */
bool sim_why_user(struct sim_why *w);

/* ---- telling: why.c ----------------------------------------------------------------------- */
/* A sentence, with its line's end. */
void sim_why_say(struct sim_why *w, const char *format, ...) __attribute__((format(printf, 2, 3)));
/* Ends the table; key and types are for JSON, see sim_table_json. */
void sim_why_show(struct sim_why *w, const char *key, struct sim_table **table, const char *types);
/* Up to its line's end; NULL: nothing. */
void sim_why_put_fact(struct sdl_text *t, const char *value);
/* "; last refusal: ...", if there was one. */
void sim_why_put_refusal(struct sdl_text *t, const struct sim_why_found *f);
void sim_why_put_seconds(struct sdl_text *t, int64_t ns);
void sim_why_put_since(struct sdl_text *t, const struct sim_why *w, int64_t since_ns);
const char *sim_why_node_name(const struct sim_why *w, uint8_t node);

/* ---- asking: why.c ------------------------------------------------------------------------ */
/* label: of processes; NULL = all. */
void sim_why_ask_all(struct sim_why *w, const char *label);
/* The next process for which `is` holds: *i and *k begin at 0. */
bool sim_why_next(const struct sim_why *w,
		  bool (*is)(const struct sim_why *w, const struct sim_why_found *f), size_t *i,
		  size_t *k, struct sim_why_found *f);
bool sim_why_is_type(const struct sim_why_found *f, const char *type);
/* A fact that is the number of a node; 0: there is none. */
uint8_t sim_why_node_fact(const struct sim_door_process *p, const char *name);

#endif
