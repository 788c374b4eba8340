/*
 * session.h - what was done in the console, as the scenario that does it again.
 *
 * Each request that has succeeded is a line, and as much time passes between two lines as did then. A
 * check follows each fault (check.h). Faults without time between them share the check of the last one.
 */
#ifndef SIM_CONSOLE_SESSION_H
#define SIM_CONSOLE_SESSION_H

#include <jansson.h>

#include "sim/verb/verb.h"

struct session;

struct session *session_new(void);
void session_destroy(struct session **session);

/* The cluster's topology: its name, and its text (NULL: it runs on a database of its own). */
void session_topology(struct session *session, const char *name, const char *text);
void session_speed(struct session *session, int speed);
/* For a cluster without a text: keeps a copy of its database, which session_save() writes. Only with
 * `again` does it replace an earlier copy. */
void session_database(struct session *session, const char *path, bool again);

/* All is done after that scenario, which was over at that time. */
void session_after(struct session *session, const char *path, int64_t now_ns);
bool session_is_after(const struct session *session);

/* The scenario's line for a request of the control socket's form: 0, or -1 with *err when there is no such
 * verb, or an argument is impossible. line is allocated; NULL: the verb only looks. */
int session_line(const json_t *request, char **line, struct sim_error *err);
/* A request is made, and has its answer; returns its number. Only those that have succeeded are lines. held: time
 * stood still, so that the moment is meant as it is; else it is told in tenths of seconds. */
size_t session_begin(struct session *session, int64_t now_ns, const char *line, bool held);
/* deeds: how many requests the run has by now. */
void session_end(struct session *session, size_t number, int64_t now_ns, size_t deeds, bool done);
/* Before a run is lived through again, which tells its alarms again; and then: what was done later than
 * that is not done. */
void session_forget_alarms(struct session *session);
void session_cut(struct session *session, size_t deeds);
/* An alarm's line, when it came. */
void session_alarm(struct session *session, int64_t now_ns, const char *line, size_t len);
void session_clear(struct session *session);

/* All lines so far as JSON: [[ms, line], ...]; the caller's. */
char *session_json(const struct session *session);
/* The scenario, allocated. */
char *session_text(const struct session *session, int64_t now_ns);
/* The name of the database file that this text needs, or NULL. */
const char *session_needs(const struct session *session);
/* Writes NAME.lua into the working directory, and NAME.db if it needs a database. An existing file is
 * left alone. said gets how to run it. If said is NULL, only checks that the scenario can be saved. */
int session_save(const struct session *session, int64_t now_ns, const char *name, char *said,
		 size_t size, struct sim_error *err);

#endif
