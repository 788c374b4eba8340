/*
 * program.h - one running program, as its host sees it.
 *
 * The host (sdl/real, sdl/virt) creates a program, feeds it time, frames and connection events,
 * lets it take its turns, and offers it the world below. Nothing here does I/O.
 *
 * A turn: sdl_program_wake(now) fires what is due (first of all the supervision of the links, so
 * that a program that slept too long distrusts what is queued for it), then events are fed, then
 * sdl_program_step() until it says there is nothing left, then sdl_program_flush().
 */
#ifndef SDL_PROGRAM_H
#define SDL_PROGRAM_H

#include "sdl/sdl.h"
#include "sdl/record.h"
#include "sdl/socket.h"

/* A signal in packed form, as it lies in queues, on the control channel and in frames. */
struct sdl_envelope {
	struct sdl_pid to;
	struct sdl_pid from;
	struct sdl_tag tag;
	uint16_t number;
	uint32_t len;
	const uint8_t *bytes;
};

/* Transport handles. A program sends to a peer program over one outgoing line per peer; what comes
 * in names its sender itself. Connections (CTI) are two-way. `line` numbers are given by the
 * program, `conn` numbers by whoever starts it: client conns by the program, accepted ones by the
 * host. */
enum sdl_send_result { SDL_SENT = 0, SDL_SEND_FULL = -1, SDL_SEND_DOWN = -2 };

/* The other end of a connection, as the host found it out. */
struct sdl_conn_peer {
	uint32_t ip;
	const char *identity; /* the connection is encrypted, and the peer has the key of that name;
				 NULL = in the clear */
};

struct sdl_world {
	/* Outgoing line to a peer: connect (and reconnect by itself until closed); drop and reopen
	 * throws away whatever is queued in it. Events come back by sdl_program_line_up/down. */
	void (*line_open)(void *w, uint8_t node, uint16_t app);
	void (*line_close)(void *w, uint8_t node, uint16_t app);
	int (*line_send)(void *w, uint8_t node, uint16_t app, const void *frame, size_t len);
	/* CTI connections. */
	/* Encrypted with the key of that name; NULL = in the clear. Without such a key, or when the
	 * server does not know it, the connection is down at once. */
	void (*conn_open)(void *w, uint32_t conn, uint8_t node, const char *identity);
	void (*conn_close)(void *w, uint32_t conn);
	int (*conn_send)(void *w, uint32_t conn, const void *frame, size_t len);
	/* Media. Best effort. */
	void (*datagram)(void *w, const struct sdl_envelope *e);
	/* Raw sockets. Events come back by sdl_program_socket, possibly within the call. socket_reset
	 * ends a connection whose traffic cannot be kept, with a SocketDown. */
	void (*socket_open)(void *w, struct sdl_pid owner, enum sdl_socket_kind kind,
			    const struct sdl_flow *flow);
	void (*socket_send)(void *w, const struct sdl_flow *flow, const void *bytes, size_t len);
	void (*socket_close)(void *w, uint32_t socket);
	void (*socket_reset)(void *w, uint32_t socket);
	/* A signal for a served type; the answers come back by sdl_program_post. */
	void (*serve)(void *w, const struct sdl_type *type, const struct sdl_envelope *e);
	/* A signal for the harness (app 900). */
	void (*control)(void *w, const struct sdl_envelope *e);
	/* An alarm line, without line feed, for alarms.log. */
	void (*alarm)(void *w, const char *line);
	/* The program asked for its end. */
	void (*halt)(void *w, int status);
	/* A crash point was met: the program dies here and now, as by SIGKILL. */
	void (*crash)(void *w);
	/* A point was met where the harness does something (CrashPoint): tells it so. True: it has
	 * been done. False: the program stands until sdl_program_go_on(); the handler of a signal that
	 * is being handled comes to its end before. */
	bool (*hold)(void *w, uint32_t point);
	/* NULL, or: what counts in place of that draw. For a program that is repeated. */
	uint64_t (*draw)(void *w, uint64_t drawn, uint64_t below);
};

/* The dispatch tables that have been built. They are never changed or freed, and any programs and
 * threads may share them. Begin with zeros. */
struct sdl_indexes {
	struct sdl_index *_Atomic buckets[64];
};

struct sdl_config {
	uint8_t node;
	uint16_t app;
	uint64_t incarnation; /* grows with each start under the same name; > 0 */
	const char *name;     /* "ccm1", "phones1", an application's name; labels alarms and random
				 streams */
	const char *cluster_id;
	const char *token; /* the cluster's secret; hellos with another are refused */
	uint64_t seed;
	struct mutant_set mutants;	/* empty except in virtual time and replay */
	struct mutant_set *asked;	/* gets those that were asked for; may be NULL */
	const struct param_set *params; /* copied */
	const struct sdl_type *const *types;
	uint8_t types_n;
	uint8_t accept_type; /* served CTI connections are announced to instance 1 of it; 0 = none
				taken */
	void *context;	     /* sdl_context() */
	struct sdl_record *record; /* borrowed */
	const struct sdl_world *world;
	void *world_data;
	struct sdl_indexes *indexes; /* NULL: the program builds and frees its own */
	bool real_time;		     /* see sdl_shares_network() */
	bool repeated;	 /* in a replay, where signals to unrecorded processes are dropped */
	uint8_t cluster; /* c of 127.c.0.n; 0 = 1 */
};

/* Never NULL. A broken type table is reported by sdl_program_check() beforehand. */
struct sdl_program *sdl_program_new(const struct sdl_config *config, int64_t now);
void sdl_program_destroy(struct sdl_program **program);

/* Checks all tables: names, states reachable, no duplicate rows, timers in rows, a waiting state
 * has a timer or says what it waits for. 0, or -1 with the first breach in why. */
int sdl_program_check(const struct sdl_type *const *types, uint8_t n, char *why, size_t why_size);

/* Peers that this program keeps a link to from its start (server mesh). */
void sdl_program_link(struct sdl_program *p, uint8_t node, uint16_t app);
/* It no longer keeps it by itself: the line goes when the link does. */
void sdl_program_unlink(struct sdl_program *p, uint8_t node, uint16_t app);

/* Turn. */
void sdl_program_wake(struct sdl_program *p, int64_t now);
bool sdl_program_step(struct sdl_program *p); /* handles one signal; false = none was waiting */
void sdl_program_flush(struct sdl_program *p);
/* When it next wants sdl_program_wake; INT64_MAX = never. Waking it much later counts as a stall. */
int64_t sdl_program_deadline(struct sdl_program *p);
/* For a host that knows when a stall begins. It lasts until the next sdl_program_wake. */
void sdl_program_stall(struct sdl_program *p, int64_t now);

/* Events from the host. now must have been set by sdl_program_wake. */
void sdl_program_line_up(struct sdl_program *p, uint8_t node, uint16_t app);
void sdl_program_line_down(struct sdl_program *p, uint8_t node, uint16_t app);
/* identity: the line is encrypted, and its sender has that key; a frame of a node that it is not the
 * key of is refused. NULL = in the clear. */
void sdl_program_frame(struct sdl_program *p, const char *identity, const void *frame, size_t len);
#define SDL_NODE_IDENTITY "/node/%u"
void sdl_program_conn_up(struct sdl_program *p, uint32_t conn); /* client: connected */
/* Server: an unknown conn is a new one. */
void sdl_program_conn_frame(struct sdl_program *p, uint32_t conn, const struct sdl_conn_peer *peer,
			    const void *frame, size_t len);
void sdl_program_conn_down(struct sdl_program *p, uint32_t conn);
/* Likewise for want of a key: one's own that cannot be used or is not known there. */
void sdl_program_conn_refused(struct sdl_program *p, uint32_t conn, const char *why);
/* The key of an accepted connection is no longer valid: its owner is told, and it ends. */
void sdl_program_conn_revoked(struct sdl_program *p, uint32_t conn);
/* An event of a raw socket, by its signal's number. The bytes of a SocketDown are a string with the
 * error, or none if the peer closed the connection. */
void sdl_program_socket(struct sdl_program *p, struct sdl_pid owner, uint16_t number,
			const struct sdl_flow *flow, const void *bytes, size_t len);
/* False while the program is so far behind that raw sockets should not be read. */
bool sdl_program_takes_input(const struct sdl_program *p);
/* An envelope from the control channel, a served type or a datagram. Copied. Bytes that do not
 * unpack are dropped and recorded. */
void sdl_program_post(struct sdl_program *p, const struct sdl_envelope *e);

/* A fault of the line to a peer: what goes out to that peer is held until healed, and lost if the
 * link goes out of service meanwhile. (By signal: LinkFault, which delays, too.) */
void sdl_program_cut(struct sdl_program *p, uint8_t node, uint16_t app, bool cut);
/* What a LinkFault asks for, at once. */
struct LinkFault;
void sdl_program_line_fault(struct sdl_program *p, const struct LinkFault *fault);
/* What a CrashPoint asks for, from now on. */
struct CrashPoint;
void sdl_program_point(struct sdl_program *p, const struct CrashPoint *point);
/* Ends the stand at a point. */
void sdl_program_go_on(struct sdl_program *p);
/* From now on its clock, and with it all its timers, goes faster by so many millionths (slower, if
 * negative; more than -1000000). Times of its record stay those of the host. */
void sdl_program_skew(struct sdl_program *p, int32_t ppm);
/* Such a clock: faster by so many millionths since true_base, when it showed base. What it shows at
 * a later moment. */
struct sdl_skew {
	int32_t ppm;
	int64_t true_base;
	int64_t base;
};
int64_t sdl_skewed(const struct sdl_skew *skew, int64_t true_ns);

/* Looks from outside (tests, the door, benchmarks). */
const struct sdl_config *sdl_program_config(const struct sdl_program *p);
/* Changes a numeric parameter while the program runs. The event log does not have the change, so the
 * run cannot be replayed. */
void sdl_program_set_param(struct sdl_program *p, enum param_id id, int64_t value);
uint64_t sdl_program_signals(const struct sdl_program *p);    /* handled so far */
uint64_t sdl_program_unexpected(const struct sdl_program *p); /* discarded for want of a row */
int64_t sdl_program_counter(const struct sdl_program *p, enum counter_id counter);
/* How often it raised an alarm. */
uint64_t sdl_program_alarms(const struct sdl_program *p, enum alarm_id alarm);
bool sdl_program_linked(const struct sdl_program *p, uint8_t node, uint16_t app);
/* NULL if there is no such process. */
struct sdl_process *sdl_program_process(const struct sdl_program *p, struct sdl_pid pid);
/* Calls visit for each process, in order of type and instance. */
void sdl_program_each(struct sdl_program *p, void (*visit)(void *arg, struct sdl_process *process),
		      void *arg);
const struct sdl_type *sdl_process_type(const struct sdl_process *process);
const char *sdl_process_label(const struct sdl_process *process);

/* What a host hands to a served type: each answer is emitted as number and message. */
struct sdl_answer {
	bool (*emit)(void *arg, uint16_t number, const void *msg);
	void *arg;
};

/* What the served types of a program work with: a database, as a rule. On the real host all of it
 * is called in the database thread, on the virtual host inline. */
struct sdl_resource {
	/* The resource, or NULL with one sentence in why. */
	void *(*open)(void *arg, char *why, size_t why_size);
	void (*close)(void *resource);
	/* Optional. Called about once a second (real host), and when poked: looks whether the
	 * database was changed by somebody, and tells each change with sdl_answer(); it goes to
	 * instance 1 of notify_type. */
	void (*poll)(void *arg, void *resource, struct sdl_answer *a);
	/* Optional. Breaks it, for fault injection: what the bits mean is the resource's affair, 0 mends. */
	void (*damage)(void *resource, unsigned how);
	/* Optional. Called before each request and poll: returns the resource to use from now on,
	 * and closes the previous one if they differ. */
	void *(*select)(void *arg, void *resource);
	/* Optional, real time only. Begins or ends a transaction for many reads; false if it cannot. */
	bool (*read_together)(void *resource, bool begin);
	/* Optional, real time only. See sdl_prepared_read(). */
	bool (*read_prepared)(const char *run_dir, void *resource,
			      void (*each)(void *arg, const uint8_t *page, uint32_t len),
			      void *arg);
	uint8_t notify_type;
	void *arg;
};

/* Makes a signal by hand: packs msg into buffer. Returns its length, or -1 when it is too small. */
int64_t sdl_pack(uint16_t number, const void *msg, uint8_t *buffer, size_t size);

#endif
