/* contract.h - what each process of a call must send in response to each signal.
 *
 * A turn is the handling of one signal. The event log shows a local signal only when it is received,
 * so the turns of a CallManager are judged once its queue is empty. Each process has a contract, which
 * learns only from the log and claims the signals that the turn must have sent. Contracts use the
 * names of CallManager's states, but none of its functions.
 *
 * Turns and their messages stay valid as long as the checker.
 */
#ifndef SIM_WATCH_CALL_CONTRACT_H
#define SIM_WATCH_CALL_CONTRACT_H

#include "callmanager/base/party.h"
#include "common/base/same_text.h"
#include "common/sip/message.h"
#include "sim/verify/invariants/watch_private.h"

#define ANY	       UINT32_MAX /* matches any value of a 32-bit field */
#define NO_PID	       ((struct sdl_pid){ 0 })
#define IN(state, ...) (contract_bits((const int[]){ __VA_ARGS__, -1 }) >> (state)&1)

struct turn {
	struct turn *next;
	enum sdl_record_kind kind;
	uint16_t signal;
	struct sdl_pid from, to;
	int before, after; /* the receiver's states */
	void *msg;
	int64_t at_ns;
	bool throttled; /* the node is in Code Yellow */
};

struct contract_node {
	struct watch *watch;
	struct contract *contracts;
	struct turn *turns, *last_turn, *sent, *last_sent; /* not judged yet */
	/* Its links to CallManagers, CTIManagers and phones, by node. */
	bool reaches[UINT8_MAX + 1], reports_to[UINT8_MAX + 1], serves[UINT8_MAX + 1];
	const struct sdl_record_entry *params;
	int64_t counters[COUNTER_COUNT];
	bool judged; /* since the last inspection */
};

/* The first member of each kind of contract. */
struct contract {
	struct contract *next;
	struct contract_node *node;
	struct sdl_pid pid;
	struct sdl_process *process; /* NULL before its first inspection */
	const struct turn *turn;
	enum watch_rule rule; /* that a mistake in this turn violates */
	bool repeats; /* a signal of it has been saved, and so is in the log more than once */
	bool ended;
};

struct contract_kind {
	size_t size;
	void (*judge)(void *contract, const struct turn *t);
	void (*inspect)(void *contract, struct sdl_process *process); /* optional */
};

extern const struct contract_kind contract_leg, contract_line, contract_shared, contract_joining,
	contract_conference, contract_bridges, contract_slot, contract_park, contract_pickup,
	contract_ringing;

/* Claims a signal that the process has sent, and returns it or NULL. `to` may be NO_PID for any
 * receiver. Required numbers of the pattern must match, and other fields if they are set. */
const struct turn *contract_claim(void *contract, bool must, struct sdl_pid to, uint16_t signal,
				  const void *pattern);
#define SENDS(c, to, name, type, ...)                                                              \
	contract_claim(c, true, to, SIG_##name, &(type){ __VA_ARGS__ })
#define SENDS_AS(c, to, name, msg) contract_claim(c, true, to, SIG_##name, msg)
#define MAY_SEND(c, to, name)	   contract_claim(c, false, to, SIG_##name, NULL)
/* The message of the next such signal, which stays unclaimed, or NULL. */
const void *contract_peek(const void *contract, uint16_t signal);
void contract_release(void *contract, struct sdl_pid to, uint32_t cause);
void contract_respond(void *contract, const struct turn *request, uint32_t result, uint32_t ci);
void contract_require(void *contract, bool ok, const char *what);
/* A copy that lasts as long as the checker, or zeroed memory if data is NULL. */
void *contract_keep(void *contract, const void *data, size_t size);

/* A number of NULL is not known, and a line of NULL adds nothing to the number. */
struct party {
	char *number;
	CtiParty *line;
};

struct party contract_party(void *contract, char *number, const CtiParty *line);
struct party contract_line_party(void *contract, char *number, const LineConfig *line,
				 bool external);
/* The same party without its alerting name; as a member, its line is never NULL. */
struct party contract_answered(void *contract, struct party p);
CtiParty *contract_member(void *contract, struct party p);

/* Where a line forwards calls. `to` is NULL if it does not. */
struct forward {
	char *to;
	CcScope scope;
};

enum forward_case { IF_ALWAYS, IF_BUSY, IF_NO_ANSWER, IF_APP_FAILED, IF_UNREGISTERED };
struct forward contract_forward(LineConfig *line, DeviceKind kind, enum forward_case when);

static inline unsigned contract_bits(const int *values)
{
	unsigned bits = 0;

	while (*values >= 0)
		bits |= 1u << *values++;
	return bits;
}

static inline bool is_from(const struct turn *t, uint64_t pid)
{
	return sdl_pid_pack(t->from) == pid;
}

static inline bool is_connected(LegStand stand)
{
	return stand == LEG_STAND__STAND_CONNECTED || stand == LEG_STAND__STAND_HELD;
}

static inline bool is_phone(DeviceKind kind)
{
	return kind == DEVICE_KIND__DEVICE_SCCP_PHONE || kind == DEVICE_KIND__DEVICE_SIP_PHONE;
}

static inline bool is_withheld(const CtiParty *p)
{
	return p && (same_text(p->dn, SIP_ANONYMOUS) || same_text(p->name, SIP_ANONYMOUS_NAME));
}

/* Whether the turn reports the loss of that node. */
static inline bool loses(const struct turn *t, uint8_t node)
{
	return t->signal == SIG_SdlLinkOutOfService && ((SdlLinkStatus *)t->msg)->node == node;
}

/* The cause with which the turn reports the end or loss of that party, or 0. */
uint32_t contract_gone(const struct turn *t, struct sdl_pid party);

#endif
