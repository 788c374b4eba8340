/* host_child.h - a program of the real host: a process of the operating system, with its control channel.
 * Only for the real host, whose operations most of these are (host.h says what each does).
 */
#ifndef SIM_HARNESS_HOST_CHILD_H
#define SIM_HARNESS_HOST_CHILD_H

#include <limits.h>

#include "sim/clock/clock.h"
#include "sim/host/host.h"
#include "sim/host/spawned.h"

struct host_child {
	int pidfd;	 /* -1: it does not run */
	int control;	 /* -1: nobody is there */
	unsigned echoes; /* SDL_CONTROL_ECHO that came back */
	bool joining;	 /* the control channel is somebody's who has not said hello */
	struct spawned spawned;
};

#define HOST_RELAY_EVENT (UINT64_MAX - 1)

struct host_real {
	struct sim_host host;
	int epoll;	   /* data.u64: index of the program * 2, + 1 for its control channel */
	int64_t looked_ns; /* for stops, in real time */
	struct sim_clock *clock;
	int64_t told_commits; /* what the programs last looked into the database for */
	uint64_t told_faults;
	int alarms;	   /* holds alarms.log with options.all_alarms, or -1 */
	struct host_kept { /* sockets that the supervisor keeps open for a node without power */
		int fds[16];
		size_t n;
	} kept[SDL_NODES_MAX + 1];
	struct host_child children[SIM_PROGRAMS_MAX];
	char programs[PATH_MAX]; /* the folder they are in */
};

struct host_real *host_real_of(const struct sim_host *host);
int64_t host_real_now(const struct sim_host *host);
/* sim_clock_poll, which also ends at the host's own next deadline. fds must include sim_host_fd. */
int host_real_poll(struct sim_host *host, struct pollfd *fds, nfds_t n, struct sim_clock_wait wait);

int host_child_start(struct sim_host *host, struct sim_program *p, struct sim_error *err);
int host_child_kill(struct sim_host *host, struct sim_program *p, struct sim_error *err);
int host_child_term(struct sim_host *host, struct sim_program *p, struct sim_error *err);
int host_child_freeze(struct sim_host *host, struct sim_program *p, struct sim_error *err);
int host_child_thaw(struct sim_host *host, struct sim_program *p, struct sim_error *err);
int host_child_post(struct sim_host *host, struct sim_program *p, const struct sdl_envelope *e,
		    struct sim_error *err);
void host_child_taken(struct sim_host *host, struct sim_program *p);
void host_child_go_on(struct sim_host *host, struct sim_program *p);
void host_child_damage(struct sim_host *host, struct sim_program *p, unsigned how);
/* It looks into the database. */
void host_child_poke(struct sim_host *host, const struct sim_program *p);

/* host_silence.c */
void host_silence(struct sim_host *host, uint8_t node, bool silent);
/* Keeps a copy of a dying program's control channel until the node is no longer silent. */
void host_keep_control(struct sim_host *host, uint8_t node, int control);

/* reader.c: deletes the records of all starts of a program that is down. */
void sim_host_remove_logs(struct sim_host *host, const struct sim_program *program);

/* Something came from its control channel, or, if not, its end did. */
void host_child_happened(struct sim_host *host, struct sim_program *p, bool control);
/* Notices programs that were stopped or continued by a signal from outside, and logs that. */
void host_child_look_for_stops(struct sim_host *host);
/* Kills it where it still runs, and lets go of all that belongs to it. */
void host_child_end(struct sim_host *host, struct sim_program *p);
/* If a remote application has just closed its connection, waits briefly for its bridge to exit. */
void host_child_end_if_hung_up(struct sim_host *host, struct sim_program *p);
/* Whether Wine is still preparing its prefix for the application. */
bool sim_host_app_booting(struct sim_host *host, const struct sim_program *program);
/* Sends the signal to it and to whatever it has started. */
int host_child_strike(struct sim_host *host, const struct sim_program *p, int number);

#endif
