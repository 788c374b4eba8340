/* fact_set.h - the facts (sdl/facts.h) of all running servers and of the database, as hashes. */
#ifndef SIM_WATCH_FACT_SET_H
#define SIM_WATCH_FACT_SET_H

#include "sim/host/host.h"

struct fact {
	uint64_t key, value;
	char *text;			   /* NULL without FACTS_WITH_TEXT */
	const struct sim_program *program; /* NULL: the database */
	enum sdl_fact_kind kind;
};

struct fact_set {
	struct fact *facts; /* sorted by key and value */
	size_t n;
};

enum {
	FACTS_AT_REST =
		1, /* also which lines a device must have; a phone can delay that (EXM-21) */
	FACTS_LOCAL = 2,
	FACTS_WITH_TEXT = 4,
	FACTS_AFTER_STALE = 8,
};

struct fact_set fact_set_read(struct sim_host *host, unsigned how);
void fact_set_free(struct fact_set *set);
/* Whether it is a running CallManager or CTIManager, and not an SRST router. */
bool fact_set_covers(const struct sim_program *p);

#endif
