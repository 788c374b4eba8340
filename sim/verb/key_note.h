/* key_note.h - tells the user that a CallManager has refused or ignored a key, or that a call has failed.
 *
 * A phone confirms only that its key was pressed, so the outcome is read from the event logs. */
#ifndef SIM_VERB_KEY_NOTE_H
#define SIM_VERB_KEY_NOTE_H

#include "common/msg/signal.h"
#include "sim/verb/verb.h"

#define SIM_KEY_NOTE_FAILED "note: the call failed"

/* The reader must have been created just before the command. Waits briefly for the CallManagers, and
 * prints nothing if the key has worked. */
void sim_key_note(struct sim_call *call, struct sim_reader *reader);

/* For a signal that a phone's station process handles because of a key: the CTIERR code with which
 * it refuses the key, or 0. Sets *why to a static string, or to NULL if the code says it all. */
uint32_t sim_key_result(const struct sim_verb *key, const struct sdl_record_entry *e,
			const char **why);
/* Whether a signal from the station process shows the phone that its key has had an effect. */
static inline bool sim_key_confirmed_by(uint16_t signal)
{
	return signal != SIG_SipReferRes && signal != SIG_SipTrying;
}

#endif
