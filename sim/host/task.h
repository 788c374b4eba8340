/*
 * task.h - commands that wait without blocking the supervisor.
 *
 * The supervisor runs each command as a task: a coroutine with its own stack. Tasks switch only in
 * the functions of this header. Everything else, including sim_host_until, runs without interruption,
 * so use that only for a prompt answer of a running program, and sim_host_await for any other wait.
 * Outside a task, as in a scenario, sim_host_await is the same as sim_host_until.
 *
 * A process has tasks for at most one host.
 */
#ifndef SIM_HOST_TASK_H
#define SIM_HOST_TASK_H

#include <poll.h>

#include "sim/host/host.h"

/* ---- in a command ---- */

/* Like sim_host_until, while other tasks run. The format completes "waiting for". An interrupted
 * task gets SIM_DEADLINE at once, and sim_host_interrupted is true. */
enum sim_until sim_host_await(struct sim_host *host, bool (*done)(void *arg), void *arg,
			      int64_t deadline_ns, const char *format, ...)
	__attribute__((format(printf, 5, 6)));
/* Lets other tasks run. Returns at wake_ns or earlier. */
void sim_task_yield(int64_t wake_ns);
/* Waits until no other task holds the lock that the two pointers name, and takes it. A task holds one
 * lock at a time. While it holds (host, NULL), only sim_tasks_end interrupts it. */
void sim_task_lock(const void *object, const void *use);
void sim_task_unlock(void);
/* What the running task was waiting for when it was interrupted, or NULL if it was not. */
const char *sim_task_interrupted(const struct sim_host *host);
/* Whether the running task has a watch, and waits in real time because of an obstacle to the clock. */
bool sim_task_cannot_skip(void);

/* For a fork of the supervisor, which runs only the code that has made it. */
void sim_tasks_forget(void);

/* ---- in the supervisor ---- */

struct sim_task_wait {
	const char *subject;  /* completes "waiting for" */
	const char *obstacle; /* why the clock cannot skip, or NULL */
	int64_t left_ns;      /* until its deadline */
};
/* Called whenever a task is resumed. False interrupts the task. */
typedef bool sim_task_watch(void *arg, const struct sim_task_wait *wait);
/* Runs run(arg) until it first waits or returns. */
void sim_task_start(struct sim_host *host, void (*run)(void *arg), void *arg);
/* Sets the watch of the running task, which gets the task's argument. */
void sim_task_set_watch(sim_task_watch *watch);
/* Resumes each task once. Takes sim_host_broken, and passes it to each of them. */
void sim_tasks_run(struct sim_host *host);
/* The time until sim_tasks_run is due, but no more than idle_ms. */
int sim_tasks_timeout_ms(const struct sim_host *host, int idle_ms);
/* Real host: like poll() for that time, with sim_host_fd among the descriptors. It skips idle time
 * while a task is in sim_host_await or a test waits (sim_clock_test), and from now on nothing else
 * does. */
int sim_tasks_poll(struct sim_host *host, struct pollfd *fds, nfds_t n, int idle_ms);
/* Interrupts all tasks, and runs them to their end. */
void sim_tasks_end(struct sim_host *host);
/* Passes a signal to the listeners (sim_host_listen) of the tasks that are waiting. */
void sim_tasks_hear(struct sim_program *program, const struct sdl_envelope *e);

#endif
