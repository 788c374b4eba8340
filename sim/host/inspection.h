/*
 * inspection.h - asks the client of an app-bridge about its own state.
 *
 * The asker sends SIM_INSPECT_SIGNAL to the bridge, which writes the event Inspect. jtapi.jar and the
 * Python package reply with the request Inspection, and the bridge puts that object into a file in the
 * run directory. If no reply comes, a second signal makes the bridge answer itself, with `unread`: whether
 * its client has left output unread.
 *
 * The keys of a reply are all optional. A remote client chooses their values, so trust none of them.
 *
 *	blocked_ms	how long an event has waited for the application
 *	stacks		those of its threads, as text
 *	request_error	the last exception that a request has raised: text, age_ms, and stale if the
 *			request was for an object that a failover had ended
 *	handler_error	the last exception that an observer has thrown: text and age_ms
 */
#ifndef SIM_HOST_INSPECTION_H
#define SIM_HOST_INSPECTION_H

#include <jansson.h>
#include <signal.h>
#include <sys/types.h>

/* A process without a handler ignores it. It is queued, unlike the one that a terminal sends. */
#define SIM_INSPECT_SIGNAL SIGWINCH

/* Returns an array with the answer of each bridge among that process and its descendants. It can take
 * a few seconds of real time. The caller owns the result. */
json_t *sim_inspect(const char *run_dir, pid_t application);
/* Publishes the answer of this process. */
void sim_inspect_answer(const char *run_dir, const json_t *answer);

#endif
