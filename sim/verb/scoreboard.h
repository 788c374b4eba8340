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

#include "sim/state/film.h"

/* Adds a scoreboard to the host's film, unless it has one. */
void sim_scoreboard_keep(struct sim_host *host, enum sim_scoring scoring);
/* Scores the present state, even during a burst, if the host has a scoreboard. A large cluster is scored
 * only if `requested`. A real one is scored only here, which takes time. */
void sim_scoreboard_update(struct sim_host *host, bool requested);

#endif
