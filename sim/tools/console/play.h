/*
 * play.h - a scenario that runs a signal at a time, so that somebody can watch it.
 *
 * It has a thread, for it waits in the middle of things; but that runs only while play_turn does, and whoever
 * calls it has the cluster for himself before and after. While the scenario runs he only looks; when it is over
 * the cluster is his.
 *
 * The web page has no threads. Its first turn (sim/browser/play.c) runs the scenario to its end or to a
 * question without an answer. To continue from there, begin a new play.
 */
#ifndef SIM_CONSOLE_PLAY_H
#define SIM_CONSOLE_PLAY_H

#include "sim/script/script.h"

#define PLAY_SEED 1

struct play;

enum play_state {
	PLAY_RUNS,
	PLAY_STANDS, /* for play_stand: it goes on with the next turn all the same */
	PLAY_OVER,   /* the cluster still stands, if there is one */
};

/* In virtual time; taker NULL: nobody is asked. */
struct play *play_new(const char *path, const struct sim_lesson_taker *taker);
/* It is given up if it is not over. */
void play_destroy(struct play **play);

/* One signal further; at first to where its cluster is ready. */
enum play_state play_turn(struct play *play);
enum play_state play_state(const struct play *play);
/* NULL before its cluster is there. */
struct sim_host *play_host(const struct play *play);
const struct sim_run *play_run(const struct play *play);
/* When it was over. */
int64_t play_ended_ns(const struct play *play);

/* In the scenario, as in the taker's functions: it stands here until the next turn. False: it is given up. */
bool play_stand(struct play *play, bool needs_answer);
/* Whether it stands and cannot continue. */
bool play_is_stuck(const struct play *play);

#endif
