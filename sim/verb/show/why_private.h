/* why_private.h - what the files of rehome why share. */
#ifndef SIM_HARNESS_WHY_PRIVATE_H
#define SIM_HARNESS_WHY_PRIVATE_H

#include "sdl/view/text.h"
#include "sim/base/table.h"
#include "sim/state/calls.h"
#include "sim/state/explain.h"
#include "sim/verb/expectation.h"

#define SIM_WHY_TEXT_SIZE 900 /* of a sentence */

struct sim_why {
	struct sim_call *call;
	const char *name;
	struct cluster_state *state;
	/* Transcripts compare the output, and the time that it takes. They keep the terse wording and
	 * the queries of version 0.2.0. */
	bool terse;
	bool wrapped;
	json_t *json; /* what is told is gathered there; NULL: it is printed */
	bool said, after_table;
	bool instant; /* no time may pass in a simulation */
	bool no_last_call;
	unsigned told;		     /* the number of the call whose story was told last */
	char subject[SIM_NAME_SIZE]; /* storage for name */
};

/* ---- why.c ---- */
/* Replaces the state with that of the processes that have the label; NULL = all. */
void sim_why_read(struct sim_why *w, const char *label);
/* A sentence, with its line's end. */
void sim_why_say(struct sim_why *w, const char *format, ...) __attribute__((format(printf, 2, 3)));
/* Says its sentences, and frees it. */
void sim_why_say_all(struct sim_why *w, struct state_explanation *x);
/* sim_why_say() with two wordings, which take the same arguments. */
#define SIM_WHY_SAY(w, terse_format, format, ...)                                                  \
	((w)->terse ? sim_why_say(w, terse_format, __VA_ARGS__)                                    \
		    : sim_why_say(w, format, __VA_ARGS__))
/* Ends the table; key and types are for JSON, see sim_table_json. */
void sim_why_show(struct sim_why *w, const char *key, struct sim_table **table, const char *types);
/* The time since then, as "4.0 s". */
#define SIM_WHY_SINCE(w, at_ns) state_seconds(sim_host_now((w)->call->host) - (at_ns)).text
/* Adds a sentence for each of sim_sip_ports that is not open and, with strangers, for each that has
 * refused an unknown caller. */
void sim_why_sip_ports(struct sim_why *w, const struct cluster_state *ports, bool strangers);

/* Explains w->name, whatever it stands for. */
int sim_why_name(struct sim_why *w);

/* ---- why_story.c ---- */
/* caller: the calling device, if the call has no parties. Time may pass, which can free the call. */
void sim_why_story(struct sim_why *w, const struct call *c, const char *caller);
/* Tells the last call of the device w->name if it has failed or was dropped. */
void sim_why_last_call(struct sim_why *w);
void sim_why_checked_call(struct sim_why *w, const struct sim_checked *checked);

/* ---- why_fix.c ---- */
/* Prints the commands that would fix a failed call. caller: the calling device, or NULL. */
void sim_why_advise(struct sim_why *w, const struct call *c, const char *caller);

/* ---- why_json.c ---- */
json_t *sim_why_story_json(const struct call_names *names, const struct call *c);

/* ---- the questions ---- */
/* why_from.c */
bool sim_why_is_number(const char *name);
int sim_why_from(struct sim_why *w, const char *from);
int sim_why_number(struct sim_why *w);
int sim_why_call(struct sim_why *w);			    /* why_call.c */
int sim_why_check(struct sim_call *call, const char *text); /* why_check.c */
/* why_trunk.c. False if the name is not a trunk or route list, or not a number that leads to one. */
bool sim_why_trunk(struct sim_why *w);
bool sim_why_routed_number(struct sim_why *w);
/* why_terse.c */
void sim_why_terse_device(struct sim_why *w);
void sim_why_terse_app(struct sim_why *w, struct state_program *app);
void sim_why_terse_place(struct sim_why *w, uint8_t server, unsigned site);

#endif
