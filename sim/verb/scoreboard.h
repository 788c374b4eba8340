/*
 * scoreboard.h - whether the phones of each site can call, as part of the film (sim/state/film.h).
 *
 * Each value is the result of a call that is placed in a copy of the simulation, or in a twin of a real
 * cluster. There is one call for each ability (sim/topology/abilities.h) and each group of phones that
 * have the same state and rights. A value lasts until the next change of the film that can affect a
 * call. The cluster is never changed.
 */
#ifndef SIM_VERB_SCOREBOARD_H
#define SIM_VERB_SCOREBOARD_H

#include "sim/host/host.h"

/* When a simulation is scored: after each burst of changes, unless the cluster is too large. */
enum sim_scoring {
	SIM_SCORE_NONE,
	SIM_SCORE_LIVE,	  /* it does not wait, and leaves states out if the copies fall behind */
	SIM_SCORE_PLAYED, /* likewise, but they may fall far behind, as a scenario runs ahead */
	SIM_SCORE_ALL,	  /* it waits for every value, at any size */
};

/* Adds a scoreboard to the host's film, unless it has one. */
void sim_scoreboard_keep(struct sim_host *host, enum sim_scoring scoring);
/* Records the values that have arrived, and scores the present state even during a burst. A cluster
 * that is too large is scored only if `requested`. A real one is scored only here, which takes time.
 * It does nothing if the host has no scoreboard. */
void sim_scoreboard_update(struct sim_host *host, bool requested);

#endif
