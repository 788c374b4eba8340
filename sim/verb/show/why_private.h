/* why_private.h - what the files of rehome why share. */
#ifndef SIM_HARNESS_WHY_PRIVATE_H
#define SIM_HARNESS_WHY_PRIVATE_H

#include "common/db/db.h"
#include "sdl/view/text.h"
#include "sim/base/table.h"
#include "sim/state/calls_place.h"
#include "sim/state/explain.h"
#include "sim/verb/expectation.h"
#include "sim/verb/predict.h"

#define SIM_WHY_TEXT_SIZE 900 /* of a sentence */
#define SIM_WHY_PARTIAL	  "; it was followed only that far, because "

struct sim_why {
	struct sim_call *call;
	const char *name;
	struct cluster_state *state;
	bool wrapped;
	json_t *json; /* what is told is gathered there; NULL: it is printed */
	bool gathers; /* for sim_why_repeat() */
	bool said, after_table;
	bool instant; /* no time may pass in a simulation */
	bool no_last_call;
	unsigned told; /* the number of the call whose story was told last */
};

/* ---- why.c ---- */
/* Replaces the state with that of the processes that have the label; NULL = all. */
void sim_why_read(struct sim_why *w, const char *label);
/* A sentence, with its line's end. */
void sim_why_say(struct sim_why *w, const char *format, ...) __attribute__((format(printf, 2, 3)));
/* An answer that is only gathered, in its member json. */
struct sim_why sim_why_gather(struct sim_call *call, const char *name);
/* Tells what was gathered, and frees it. */
void sim_why_repeat(struct sim_why *w, json_t *gathered);
/* Says its sentences, and frees it. */
void sim_why_say_all(struct sim_why *w, struct state_explanation *x);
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
/* Its parts: the steps and fixes; the devices and nodes that may have stood in its way; sentences about
 * their present state, for which time may pass; and the paragraph of those sentences, which it frees. */
void sim_why_steps(struct sim_why *w, const struct call *c, const char *caller);
json_t *sim_why_suspects(const struct sim_host *host, const struct call *c, const char *caller,
			 bool only_offers);
json_t *sim_why_present(struct sim_why *w, const json_t *suspects);
void sim_why_now(struct sim_why *w, json_t *facts);
struct call_names sim_why_names(struct sim_host *host);
/* Tells the last call of the device w->name if it has failed or was dropped. */
void sim_why_last_call(struct sim_why *w);
void sim_why_checked_call(struct sim_why *w, const struct sim_checked *checked);

/* ---- why_fix.c ---- */
/* Prints the commands that would fix a failed call, and adds them to the JSON as "fixes". caller: the
 * calling device, or NULL. */
void sim_why_advise(struct sim_why *w, const struct call *c, const char *caller);

/* ---- why_trunk.c ---- */
/* Says how to allow each blocked destination of the trunk, and returns their number. */
size_t sim_why_blocked(struct sim_why *w, const char *trunk);

/* ---- why_json.c ---- */
json_t *sim_why_story_json(const struct call_names *names, const struct call *c);

/* ---- the questions ---- */
/* why_from.c */
bool sim_why_is_number(const char *name);
int sim_why_from(struct sim_why *w, const char *from);
/* The node that serves a device or gateway, or 0. */
uint8_t sim_why_server(struct sim_host *host, const char *name);
/* Adds to the story's JSON how far it goes and, unless that is NULL, another outcome. */
void sim_why_followed(struct sim_why *w, enum call_reach reach, const char *outcome);
/* why_trial.c */
struct sim_caller {
	const char *name; /* as it was given */
	char device[DB_NAME];
	struct db_line line; /* zero for a trunk or gateway */
};
/* because: why the call is not placed. Returns 1 if no node serves the caller. */
int sim_why_trial(struct sim_why *w, const struct sim_caller *caller, const char *because);
/* Whether the call could ever fail for lack of an MTP or transcoder. */
bool sim_why_may_need_resource(struct sim_host *host, const struct call *c);
int sim_why_number(struct sim_why *w);
int sim_why_call(struct sim_why *w);			    /* why_call.c */
int sim_why_check(struct sim_call *call, const char *text); /* why_check.c */
/* why_trunk.c. False if the name is not a trunk or route list, or not a number that leads to one. */
bool sim_why_trunk(struct sim_why *w);
bool sim_why_routed_number(struct sim_why *w);

#endif
