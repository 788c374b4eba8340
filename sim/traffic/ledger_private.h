/* ledger_private.h - what the parts of the ledger share. */
#ifndef SIM_TRAFFIC_LEDGER_PRIVATE_H
#define SIM_TRAFFIC_LEDGER_PRIVATE_H

#include "sim/traffic/ledger.h"

#define SECOND_NS INT64_C(1000000000)

struct ledger_link {
	unsigned call;
	struct caller *caller;
	UT_hash_handle hh;
};

struct ledger_device {
	struct caller *caller; /* who is using the phone; NULL = nobody */
	UT_hash_handle hh;
	char name[];
};

static inline const struct calls *ledger_calls(const struct ledger *l)
{
	return effects_state(l->effects)->calls;
}

/* The time of the entry that is being read. */
static inline int64_t ledger_now(const struct ledger *l)
{
	return ledger_calls(l)->now_ns;
}

static inline bool caller_is_waiting(const struct ledger *l, const struct caller *c)
{
	return c->stage != STAGE_GONE && !c->diverted_ns && !ledger_served_ns(l, c);
}

/* ---- ledger_wait.c: agents, and the time for which callers wait in vain ---- */

struct ledger_agent *ledger_add_agent(struct ledger *l, const char *device, bool person);
/* The device has got or lost a call. */
void ledger_agent_changed(struct ledger *l, const struct call_device *device);
/* Finds out whether the cluster works, if that may have changed. */
void ledger_look(struct ledger *l, int64_t now_ns);
/* The caller stops waiting, for better or worse. */
void ledger_end_wait(struct ledger *l, struct caller *c, int64_t now_ns);
/* The same because that agent has answered. */
void ledger_answered(struct ledger *l, struct caller *c, struct ledger_agent *agent);

/* ---- ledger_excuse.c ---- */

/* Why the caller's call fails now. step is its obstacle, or NULL if the log shows none. */
struct ledger_excuse ledger_excuse(struct ledger *l, const struct caller *c,
				   const struct call_step *step, int64_t now_ns);

/* ---- ledger_event.c ---- */

void ledger_note_event(struct ledger *l, const struct sdl_record_entry *entry);

#endif
