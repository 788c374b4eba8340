/*
 * traffic.h - callers, and the people who answer them.
 *
 * A traffic belongs to its host, and acts whenever time passes there, whoever is waiting. It only
 * presses the keys of simulated phones and gateways. Its ledger tells what came of that.
 *
 * Callers arrive by themselves if the plan has a rate. Otherwise the owner places them.
 */
#ifndef SIM_TRAFFIC_TRAFFIC_H
#define SIM_TRAFFIC_TRAFFIC_H

#include "common/base/prng.h"
#include "sim/traffic/ledger.h"

#define TRAFFIC_KEYS	     "0123456789*#," /* a comma is a pause */
#define TRAFFIC_KEYS_MAX     40
#define TRAFFIC_FIRST_KEY_NS INT64_C(500000000) /* after the answer */
#define TRAFFIC_FIRST_NUMBER 5550100		/* of the callers on a gateway */

struct traffic_plan {
	char to[CALL_NUMBER_SIZE];
	char keys[TRAFFIC_KEYS_MAX + 1];
	json_t *from; /* names of phones, or gateways; the traffic takes the array */
	bool take_turns; /* otherwise the first free phone calls, which leaves the others to be agents */
	uint64_t seed;
	int64_t interval_ns; /* between two arrivals, on average; 0 = there are none */
	int64_t talk_ns;     /* 0 = callers who are served do not hang up */
	int64_t patience_ns; /* 0 = nor do those who wait */
	int64_t answer_ns;
	int64_t alone_ns; /* that an agent stays in an application's call that has no caller */
};

enum traffic_chore_kind {
	CHORE_ARRIVE,
	CHORE_DIAL_TONE, /* a caller whose call has reached no server gives up */
	CHORE_KEY,
	CHORE_GIVE_UP,
	CHORE_FINISH, /* a caller has talked enough */
	CHORE_HANG_UP,
	CHORE_ANSWER,
	CHORE_LEAVE, /* an agent hangs up, because the caller is gone */
	CHORE_LEAVE_ALONE,
	CHORE_KINDS,
};

/* What a caller still has to press. */
struct traffic_keys {
	const char *left; /* NULL = the owner has given none yet */
	int64_t last_ns;  /* 0 = it has pressed none */
	bool due;	  /* there is a chore for the next one */
};

struct traffic {
	unsigned id; /* from 1 */
	struct sim_host *host;
	struct traffic_plan plan; /* the owner may change answer_ns */
	struct ledger *ledger;
	bool unlisted;	/* the report leaves it out */
	bool answering; /* the owner may keep the agents from answering */
	enum { TRAFFIC_FLOWS, TRAFFIC_PAUSED, TRAFFIC_STOPPED } state;
	unsigned unplaced; /* arrivals that found no free phone */
	uint64_t changes;  /* grows with each stage of a caller, and each key */
	struct traffic *next;

	/* private */
	struct prng random;
	int64_t slot_ns;	   /* the start of the interval of the next arrival */
	int64_t interdigit_ns;	   /* that a SIP phone may wait before it sends a number */
	int64_t hunting_ns;	   /* that a gateway may spend on silent nodes */
	size_t turn;		   /* of the phones */
	struct traffic_keys *keys; /* by the caller's index */
	struct traffic_chore *chores[CHORE_KINDS];
};

/* ---- traffic.c ---- */

struct traffic *traffic_start(struct sim_host *host, const struct traffic_plan *plan);
/* Removes it from its host. Its calls stay as they are. */
void traffic_destroy(struct traffic **traffic);
/* The first of the host's traffics, or the one with that ID. NULL if there is none. */
struct traffic *traffic_first(const struct sim_host *host);
struct traffic *traffic_find(const struct sim_host *host, unsigned id);

/* calling: the number of a caller on a gateway; NULL = the next one, or the phone's own. */
struct caller *traffic_place(struct traffic *t, const char *device, const char *calling,
			     const char *to);
/* The caller presses them once the call is answered. The text must outlive the call. */
void traffic_give_keys(struct traffic *t, struct caller *c, const char *keys);
const struct traffic_keys *traffic_keys_of(const struct traffic *t, const struct caller *c);
void traffic_hang_up(struct traffic *t, struct caller *c);
/* The phones that are ringing now are answered by that time. */
void traffic_answer_by(struct traffic *t, int64_t at_ns);
/* Has the person with whom the caller talks press "hold" or "resume". */
void traffic_press_at(struct traffic *t, const struct caller *c, const char *key);

/* ---- traffic_check.c ---- */

enum traffic_verdict { TRAFFIC_PENDING, TRAFFIC_MET, TRAFFIC_FAILED, TRAFFIC_UNKNOWN };

struct traffic_result {
	enum traffic_verdict verdict;
	const struct caller
		*culprit; /* the worst caller, or one who is still waiting; may be NULL */
};

/* Reads outcomes that are separated by commas into a set of bits. */
int traffic_read_outcomes(const char *names, unsigned *outcomes, struct sim_error *err);
/* One look of expect_served, which says what it has seen. The arrivals pause while the verdict is
 * pending, so end a check that is given up with traffic_resume(). */
struct traffic_result traffic_check(struct traffic *t, unsigned accepted, struct sdl_text *seen);
void traffic_resume(struct traffic *t);
/* The longest time that such a check can take in a cluster that works. */
int64_t traffic_check_ns(const struct traffic *t);
/* The caller owns these results. The second is an array of all traffics of the host, with stories. */
json_t *traffic_json(const struct traffic *t, bool stories);
json_t *traffic_report(const struct sim_host *host);

#endif
