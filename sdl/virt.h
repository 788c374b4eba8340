/*
 * virt.h - the virtual host: a whole cluster of programs in one operating-system process, in
 * virtual time, from one seed. Same seed, same order of calls here -> the same record and hash.
 *
 * Lines between programs behave as TCP with ZeroMQ on it does: first in first out, lost only by a
 * disconnection (what a dead program had sent arrives up to a random point), a high-water mark,
 * reconnection. A frozen program does nothing; what comes for it waits. Nothing here reads a clock,
 * and there are no threads. Programs are named by the index that sdl_virt_add returned.
 */
#ifndef SDL_VIRT_H
#define SDL_VIRT_H

#include "sdl/program.h"

struct sdl_virt;

/* By itself, with a status; at a crash point; because time did not go on for it. */
enum sdl_virt_end { SDL_VIRT_HALTED, SDL_VIRT_CRASHED, SDL_VIRT_LIVELOCK };

struct sdl_virt_options {
	uint64_t seed;
	size_t record_size;  /* bytes; 0 = 1 MiB */
	int64_t latency_ns;  /* of every line, at least; > 0; 0 = 200 us */
	int64_t jitter_ns;   /* at most that much more, at random; 0 = none (teaching) */
	uint32_t queue_max;  /* high-water mark in frames; 0 = 100,000 */
	uint32_t events_max; /* events at one instant that are a livelock; 0 = 1,000,000 */
	/* Told as it happens; may be NULL. ended: the program is gone already. */
	void (*control)(void *arg, int program, const struct sdl_envelope *e);
	void (*ended)(void *arg, int program, enum sdl_virt_end how, int status);
	/* The program exists, and has not taken its first turn. */
	void (*started)(void *arg, int program);
	/* line: see common/log/alarm_stamp.h */
	void (*alarm)(void *arg, int program, const char *line);
	/* A program stands at a point (CrashPoint) in the middle of its turn, until this returns. Anything
	 * may be struck meanwhile, that very program too; killed and started, it starts when its turn is
	 * over. NULL = there are no points. */
	void (*met)(void *arg, int program, uint32_t point);
	/* Is there a key of that name? NULL = of every name. */
	bool (*has_key)(void *arg, const char *identity);
	/* A signal was taken from a queue and is done with. Looks at everything, changes nothing.
	 */
	void (*stepped)(void *arg);
	void *arg;
};

struct sdl_virt_program {
	/* Fills types, types_n, accept_type and context of a new life. The rest comes from here. */
	void (*make)(void *arg, struct sdl_config *config);
	/* Frees the context of a life that has ended. Optional. */
	void (*unmake)(void *arg, void *context);
	void *arg;
	const char *name; /* borrowed for life, as the following */
	uint8_t node;
	uint16_t app;
	const char *cluster_id;
	const char *token;
	const struct param_set *params;
	struct mutant_set mutants;
	struct mutant_set *asked;
	struct sdl_resource resource; /* opened at start, closed at the end */
	struct {
		uint8_t node;
		uint16_t app;
	} links[64]; /* lines kept from the start */
	unsigned links_n;
	bool serve_cti;
};

enum sdl_virt_state { SDL_VIRT_DOWN, SDL_VIRT_UP, SDL_VIRT_FROZEN };

struct sdl_virt *sdl_virt_new(const struct sdl_virt_options *options);
void sdl_virt_destroy(struct sdl_virt **virt);

/* The spec is copied. */
int sdl_virt_add(struct sdl_virt *v, const struct sdl_virt_program *spec);
int sdl_virt_find(const struct sdl_virt *v, uint8_t node, uint16_t app); /* -1 = none */
/* Replaces the specification before a restart; node and app must stay the same. */
void sdl_virt_update(struct sdl_virt *v, int program, const struct sdl_virt_program *spec);
enum sdl_virt_state sdl_virt_state(const struct sdl_virt *v, int program);
/* NULL while it is down. */
struct sdl_program *sdl_virt_running(struct sdl_virt *v, int program);

/* 0, or -1 with one sentence in why (its resource would not open, it runs already). */
int sdl_virt_start(struct sdl_virt *v, int program, char *why, size_t why_size);
/* SIGKILL. A callback may ask it for the very program that called: that is down at once for all who
 * ask, nothing of it leaves any more, and it can be started again when the callback's event is over. */
void sdl_virt_kill(struct sdl_virt *v, int program);
void sdl_virt_term(struct sdl_virt *v, int program);   /* SIGTERM: it ends in order */
void sdl_virt_freeze(struct sdl_virt *v, int program); /* SIGSTOP */
void sdl_virt_thaw(struct sdl_virt *v, int program);   /* SIGCONT */
/* Before a thaw: queues all that has arrived. Otherwise each arrival is handled in a turn of its own. */
void sdl_virt_read_ahead(struct sdl_virt *v, int program);
/* Its clock, now and after each start, goes faster by so many millionths (sdl_program_skew). */
void sdl_virt_skew(struct sdl_virt *v, int program, int32_t ppm);
/* What happens to the datagrams of raw sockets from now on, in percent. A late one is delayed by up to
 * late_ns, and later ones overtake it. */
struct sdl_virt_noise {
	uint16_t port; /* only datagrams from or to this port; 0 = all */
	uint8_t lost, duplicated, late;
	int64_t late_ns;
};
void sdl_virt_noise(struct sdl_virt *v, const struct sdl_virt_noise *noise);
/* A signal from the harness, after the usual delay. */
void sdl_virt_post(struct sdl_virt *v, int program, const struct sdl_envelope *e);
/* The database was changed by the harness: all programs look at once. */
void sdl_virt_poke(struct sdl_virt *v);

int64_t sdl_virt_now(const struct sdl_virt *v);
/* When the next event is; INT64_MAX = never again. */
int64_t sdl_virt_next(struct sdl_virt *v);
/* Lets one event happen. False if there is none. */
bool sdl_virt_step(struct sdl_virt *v);
/* Lets everything up to that time happen; now is `until` afterwards. */
void sdl_virt_advance(struct sdl_virt *v, int64_t until);

struct sdl_record *sdl_virt_record(struct sdl_virt *v);
/* Signals handled by all programs so far, and those discarded for want of a row. */
uint64_t sdl_virt_signals(const struct sdl_virt *v);
uint64_t sdl_virt_unexpected(const struct sdl_virt *v);

#endif
