/* calls_private.h - what the parts of the call model and the state share. */
#ifndef SIM_STATE_CALLS_PRIVATE_H
#define SIM_STATE_CALLS_PRIVATE_H

#include "sim/state/calls.h"
#include "sim/state/state_private.h"

/* ---- calls.c ---- */

/* A newer owner takes a key over. */
void calls_index(struct call_key **table, struct call_key *entry, uint64_t key, void *of);
void calls_tell(struct calls *all, struct call_event event);
/* With `fresh`, an older call with that ID is from before a restart. */
struct call *calls_get(struct calls *all, uint64_t gci, bool fresh);
void calls_add_step(struct calls *all, struct call *c, uint8_t node, const CallNote *note);
void calls_fail(struct calls *all, struct call *c, uint32_t cause);
void calls_end(struct calls *all, struct call *c);
/* The open detail records of a node are lost. With 0, all are forgotten, and no call is marked. */
void calls_forget_records(struct calls *all, uint8_t node);

/* ---- calls_party.c ---- */

/* Whether a CallManager or its gateway still reports on the party. */
static inline bool calls_party_is_told(const struct call_party *p)
{
	return !call_party_is_orphan(p) && p->presence != PARTY_CLOSED;
}

/* `is` has the party's public members. Returns the party, or NULL if the report does not count. */
struct call_party *calls_update_party(struct calls *all, const struct call_party *is, uint64_t gci,
				      const char *device, const CcCallInd *told);
void calls_close_party(struct calls *all, struct call_party *p);
void calls_impair(struct call *c);
void calls_hang_up(struct call *c);
void calls_process_changed(struct calls *all, const struct state_process *is);
void calls_node_ended(struct calls *all, uint8_t node);
/* d may be NULL. */
void calls_device_hangs_up(struct calls *all, const struct call_device *d);
/* A simulated outside phone has ended the call of that orphan. */
void calls_peer_ends(struct calls *all, struct call_party *p);

/* ---- calls_device.c ---- */

struct call_device *calls_make_device(struct calls *all, const char *name);
void calls_follow_device(struct calls *all, const struct sdl_record_entry *e);
/* Forgets what has become of all calls, and takes those of the processes of `answers`. */
void calls_replace(struct calls *all, const struct cluster_state *answers);

#endif
