/* display.h - the state of a call as a phone's user sees it, the same for every protocol. */
#ifndef SIM_BASE_DISPLAY_H
#define SIM_BASE_DISPLAY_H

#include <stdbool.h>
#include <stdint.h>

#include "sdl/view/text.h"

struct PhoneCommand;

enum display_state {
	DISPLAY_IDLE,
	DISPLAY_DIALING,
	DISPLAY_RINGBACK,
	DISPLAY_RINGING,
	DISPLAY_CONNECTED,
	DISPLAY_ONHOLD,
	DISPLAY_BUSY,
	DISPLAY_REORDER,
	DISPLAY_REMOTE,	  /* another phone of a shared line has the call */
	DISPLAY_CHANGING, /* between two states; a test cannot wait for it */
};

enum display_audio {
	DISPLAY_SILENT,
	DISPLAY_OPEN, /* in both directions, and the other side's stream has not ended */
	DISPLAY_HEARD,
};

/* "RINGING" */
const char *display_name(enum display_state state);

/* Adds a line to a phone's description of itself (sim/state/ask.c). Call 0 is the handset: its dial
 * tone, or the tone of a call that has failed. */
void display_put(struct sdl_text *text, uint64_t call, enum display_state state,
		 enum display_audio audio);

/* Writes "2 (sub1)" in the answer to `show`, or "2" if the command has no name for the node. The number
 * comes first, so that a script can read it in either form. */
void display_put_node(struct sdl_text *text, const struct PhoneCommand *show, unsigned node);

#endif
