/* terminal.h - softphone for a person at a terminal: what he sees, and which keys he has. */
#ifndef SIM_SOFTPHONE_TERMINAL_H
#define SIM_SOFTPHONE_TERMINAL_H

#include "sim/apps/softphone/softphone.h"
#include "sim/apps/softphone/sound.h"

/* For sim_app_main(), when input and output are a terminal. */
extern const struct sim_app_desk softphone_terminal;
/* Gives the terminal back; harmless where it was not taken. */
void softphone_terminal_end(void);

/* ---- between terminal.c (keys) and screen.c (what is drawn) ----------------------------- */
#define SAID_MAX 50

enum terminal_list { LIST_CALLS, LIST_HISTORY, LIST_DIRECTORY, LISTS };

struct said {
	char clock[8]; /* "10:05" */
	char text[300];
};

struct terminal {
	const struct sim_desk *desk;
	struct sound *sound;	      /* NULL = it has none */
	enum terminal_list list;      /* the one in which the arrows move */
	const struct desk_line *line; /* from which is called; NULL = there is none yet */
	uint64_t call;		      /* the chosen one; 0 = none */
	uint64_t present;	      /* whom he talked with or called at last; 0 = none */
	size_t at[LISTS];	      /* the chosen entry of the others */
	const char *asks;	      /* "Transfer to": what is being typed; NULL = nothing */
	const char *verb;	      /* what is done with it */
	char typed[DESK_NOTE_MAX + 1];
	struct said said[SAID_MAX]; /* oldest first */
	size_t said_n;
	unsigned missed; /* calls that he has seen */
	int64_t now_ms;	 /* as cti_now_ms */
};

void screen_draw(const struct terminal *t);
/* With which call that is done now: two are connected from the one for which the other was made, and answered is one that
 * rings if the chosen one does not. NULL = none. */
const struct desk_call *terminal_call(const struct terminal *t, enum desk_act act);

/* What a key does with the chosen call, in the order in which they are shown. */
struct terminal_key {
	char key;
	const char *label; /* "hold" */
	enum desk_act act;
	const char *asks; /* a number or text first; NULL = nothing */
};
extern const struct terminal_key terminal_keys[]; /* ends with key 0 */

#endif
