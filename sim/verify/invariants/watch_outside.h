/* watch_outside.h - the invariants of outside phones and trunks (watch_outside*.c). */
#ifndef SIM_WATCH_WATCH_OUTSIDE_H
#define SIM_WATCH_WATCH_OUTSIDE_H

#include "sim/outside/outside.h"
#include "sim/verify/invariants/watch.h"

/* The instance number of the newest leg of each node. */
struct outside_legs {
	uint32_t newest[SDL_NODES_MAX + 1];
};

struct watch_outside {
	/* From the event log. */
	struct outside_legs legs;
	struct outside_listener {
		struct sdl_pid pid;
		char name[SIM_NAME_SIZE];
		char party[64];		       /* of its connected call; "": none */
		uint32_t port;		       /* at which it hears a phone; 0: none */
		uint32_t ip, from_ip;	       /* its own address, and that phone's */
		struct outside_legs forgotten; /* when it last started or was unplugged */
		bool unplugged;
		bool must_hear; /* a CallManager has died since, and nothing else has happened */
	} listeners[OUTSIDE_PEERS_MAX];
	size_t listeners_n;
	struct outside_transaction {
		struct sdl_pid pid;
		int64_t created_ns;
	} * transactions;
	size_t transactions_n;
	int64_t acted_ns; /* when a user, an application or a fault last did something */
	bool vanished;	  /* a peer has forgotten its calls without a BYE */
	bool noisy;	  /* datagrams may have been lost or delayed */

	/* From inspecting the processes. */
	struct outside_suspect {
		struct sdl_pid pid; /* of a leg, or of a peer's dialog */
		const char *what;
		int64_t since_ns;
	} * suspects;
	size_t suspects_n;
};

void watch_outside_free(struct watch_outside *o);
void watch_outside_entry(struct watch *w, const struct sdl_record_entry *e);
void watch_outside_gone(struct watch_outside *o, uint8_t node, uint16_t app);

/* Compares the calls of outside peers with their legs. Call it every few seconds. */
void watch_outside_look(struct watch *w);
/* Whether the last look found a difference that may still turn out to be a violation. */
bool watch_outside_suspects(const struct watch *w);
/* Whether a peer may have ended a call without telling its node, where it then lasts until its session
 * expires. */
bool watch_outside_may_lose_bye(const struct watch *w);
/* Whether the peer has restarted or been unplugged since that leg was created. */
bool watch_outside_forgot(const struct watch *w, const char *name, struct sdl_pid leg);
bool watch_outside_unplugged(const struct watch *w, const char *name);
/* Whether all phones are at home, and no call, dialog, or transaction from before since_ns is left.
 * If not, returns the rule and the reason. */
bool watch_outside_rests(const struct watch *w, int64_t since_ns, enum watch_rule *rule, char *why,
			 size_t size);

#endif
