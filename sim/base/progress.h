/* progress.h - one line on a terminal that shows how far a long operation has got. */
#ifndef SIM_BASE_PROGRESS_H
#define SIM_BASE_PROGRESS_H

#include <stdbool.h>
#include <stdint.h>

/* A zeroed struct shows nothing. */
struct sim_progress {
	int fd; /* 0: there is no terminal */
	int64_t due_ms;
	bool shown;
};

/* Shows nothing unless fd is a terminal, and nothing during the first half second. */
struct sim_progress sim_progress_on(int fd);
/* Replaces the line, at most five times a second. progress may be NULL. */
void sim_progress_show(struct sim_progress *progress, const char *format, ...)
	__attribute__((format(printf, 2, 3)));
/* Erases the line. */
void sim_progress_clear(struct sim_progress *progress);

#endif
