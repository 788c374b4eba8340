/* class.h - `rehome class` (docs/guides/class.md). One process serves all pages and owns the store. It forks a
 * console for each student. */
#ifndef SIM_TOOLS_CLASS_CLASS_H
#define SIM_TOOLS_CLASS_CLASS_H

#include <sqlite3.h>

#include "sim/tools/console/student.h"
#include "sim/verb/command.h"
#include "sim/web/web.h"

#define CLASS_SEATS   201 /* indexed by the student's ID, from 1 */
#define CLASS_PENDING 32

struct class_seat {
	pid_t pid; /* 0 if no process is running */
	int requests, messages;
	char channel[12], *input; /* input: the part of a message that has arrived */
	size_t input_n, requests_n;
	uint64_t recent[CLASS_PENDING]; /* requests that may still need a response */
};

struct class_room {
	struct web *web;
	sqlite3 *db;
	const char *store, *topology;
	long students_max, cpu_s, memory_mib;
	char *result;
	struct sim_error error; /* of the latest statement that failed */
	char problem[300];	/* why the latest answer could not be stored */
	struct class_seat seats[CLASS_SEATS];
	uint16_t removed[CLASS_SEATS]; /* gives the next student a new channel */
};

int class_command(struct sim_command *command, struct sim_error *err);

/* store.c: locks and opens room->store, and begins a transaction. Returns 0, or -1 with room->error. */
int class_store_open(struct class_room *room, int lock);
/* Runs statements formatted by sqlite3_mprintf; strings need %Q. Returns the last value selected, which
 * is valid until the next call, or "" if there is none. Returns NULL with room->error. */
const char *class_sql(struct class_room *room, const char *format, ...);

/* seat.c: passes a request to a student's process, which is started if necessary. False if it cannot. */
bool class_pass(struct class_room *room, long student, uint64_t id, const char *path,
		const char *body);
/* Call when the student's `messages` is readable. */
void class_receive(struct class_room *room, long student);
/* Ends the process, and returns its wait status. */
int class_stop(struct class_seat *seat);

extern const struct web_route class_routes[]; /* pages.c */

#endif
