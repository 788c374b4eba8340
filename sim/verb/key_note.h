/* key_note.h - tells the user that a CallManager has refused a key, or that a call has failed.
 *
 * A phone confirms only that its key was pressed, so the outcome is read from the event logs. */
#ifndef SIM_VERB_KEY_NOTE_H
#define SIM_VERB_KEY_NOTE_H

#include "sim/verb/verb.h"

#define SIM_KEY_NOTE_FAILED "note: the call failed"

/* The reader must have been created just before the command. Waits briefly for the CallManagers, and
 * prints nothing if the key has worked or its outcome is not known by then. */
void sim_key_note(struct sim_call *call, struct sim_reader *reader);

#endif
