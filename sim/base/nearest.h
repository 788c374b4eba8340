/* nearest.h - "did you mean": of all names that there are, the one most like a name that there is
 * not. */
#ifndef SIM_HARNESS_NEAREST_H
#define SIM_HARNESS_NEAREST_H

#include <stddef.h>

struct sim_nearest {
	char word[64];
	char best[64];
	size_t distance; /* of best: letters to change, add, leave out or swap */
	char says[100];
};

void sim_nearest_begin(struct sim_nearest *n, const char *word);
/* NULL is none. */
void sim_nearest_try(struct sim_nearest *n, const char *name);
/* "; did you mean 'ccm1'?", or "" when nothing is like it. Lives as long as *n. */
const char *sim_nearest_says(struct sim_nearest *n);

/* The same in one call, for names of one kind. */
const char *sim_nearest_signal(struct sim_nearest *n, const char *word);
const char *sim_nearest_of(struct sim_nearest *n, const char *words, const char *word);

#endif
