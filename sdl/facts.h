/* facts.h - how a process lists the rows of its tables, so that a simulation can compare the copies.
 *
 * A fact is a line of text and an optional message. The text before the first colon is its key, and
 * the rest and the message are its value. Facts with the same key must have the same value, in all
 * programs. The kind says who must have the key.
 */
#ifndef SDL_FACTS_H
#define SDL_FACTS_H

enum sdl_fact_kind {
	SDL_FACT_LOADED,  /* from the database, by every CallManager */
	SDL_FACT_SETTING, /* from the database, by the processes that need it */
	SDL_FACT_SHARED,  /* every CallManager has it */
	/* An original, of which every program of that kind has an SDL_FACT_COPY. */
	SDL_FACT_FOR_CALLMANAGERS,
	SDL_FACT_FOR_CTIMANAGERS,
	SDL_FACT_COPY,	/* its original must exist */
	SDL_FACT_LOCAL, /* compared only with the same program after a restart */
};

struct sdl_facts {
	/* message is a protobuf-c message or NULL. The format may have only %s, %u and %llu. A NULL
	 * string is the same as "". */
	void (*add)(struct sdl_facts *facts, enum sdl_fact_kind kind, const void *message,
		    const char *format, ...) __attribute__((format(printf, 4, 5)));
	bool after_stale; /* a node has had an old copy of the database */
};

#define SDL_FACT(facts, kind, ...) (facts)->add(facts, SDL_FACT_##kind, __VA_ARGS__)

#endif
