/*
 * fork.h - runs a function in a copy of this process, so that only its writes to shared memory last.
 *
 * The web page has no processes. There, sim/browser/memory.c runs the function at once and then
 * restores the memory.
 */
#ifndef SIM_BASE_FORK_H
#define SIM_BASE_FORK_H

#include <stdbool.h>
#include <stddef.h>
#include <sys/types.h>

struct sim_fork {
	pid_t pid;
	int status,
		signal; /* after sim_fork_wait: the function's result, or what killed the copy */
	char *text;	/* private: the result of sim_fork_aside */
};

/* Zeroed memory that later copies share with this process. Returns NULL with errno. */
void *sim_shared_new(size_t size);
void sim_shared_free(void *shared, size_t size);

/* The copy ends with this process. Both return 0, or -1 with errno. */
int sim_fork_start(struct sim_fork *copy, int (*run)(void *arg), void *arg);
int sim_fork_wait(struct sim_fork *copy);
/* Whether sim_fork_wait would return at once. */
bool sim_fork_has_ended(const struct sim_fork *copy);
/* Ends the copy, in place of sim_fork_wait. */
void sim_fork_cancel(struct sim_fork *copy);

/* Runs a function that returns a string. Even in the web page, this process goes on meanwhile. */
void sim_fork_aside(struct sim_fork *copy, char *(*run)(void *arg), void *arg);
/* Returns NULL while it runs, unless that is `canceled`. Then returns its string to free, or "". */
char *sim_fork_collect(struct sim_fork *copy, bool canceled);
/* A copy never reads this memory before it writes it, so the web page need not save it. */
extern struct sim_unused {
	const void *from, *to;
} sim_fork_unused;

#endif
