/*
 * real.h - the real host: one program as an operating-system process, over ZeroMQ and the monotonic
 * clock. (design: ports and addresses of the field on 127.c.0.n, c = the cluster's number.)
 *
 * A program's main():
 *
 *	struct sdl_real_options o;
 *
 *	sdl_real_options_init(&o, SDL_APP_CALLMANAGER, "ccm");
 *	sdl_real_parse(&o, argc, argv, NULL, NULL);
 *	cm_program(&o.config, &context);
 *	o.resource = (struct sdl_resource){ ... };
 *	return sdl_real_run(&o);
 *
 * A library inside a foreign program opens a host, polls sdl_real_fd() for reading in whatever loop
 * there is, and calls sdl_real_dispatch() when it is readable. sdl_real_run() does the same.
 * Handlers run only inside sdl_real_dispatch() (and sdl_real_close()). One thread per host.
 *
 * ZeroMQ contexts do not survive fork: open a host after any fork, start programs with posix_spawn.
 *
 * Ports: 127.c.0.n:8002 SDL of a callmanager, 8003 of a ctimanager, 8004 of any other program; 2748
 * CTI, 2749 CTI encrypted (CURVE, where there are keys); 16384 (UDP) media of programs with node 101 and above. Taken by somebody else: an error that
 * names it. The abstract socket `rehome-c-n-app` is held for life: a second program of the same
 * node and application refuses, names the first by its process number and leaves it alone (MGR-02).
 */
#ifndef SDL_REAL_H
#define SDL_REAL_H

#include <argp.h>

#include "common/base/node_name.h"
#include "sdl/program.h"

enum {
	SDL_PORT_CALLMANAGER = 8002,
	SDL_PORT_CTIMANAGER = 8003,
	SDL_PORT_OTHERS = 8004,
	SDL_PORT_CTI = 2748,
	SDL_PORT_CTI_SECURE = 2749,
	SDL_PORT_MEDIA = 16384,
};

/* Nodes of programs that are not servers, the first of them for the phones of a cluster. A library takes the
 * first free one of the others when given node 0. */
enum { SDL_NODE_OTHERS_MIN = 101, SDL_NODE_OTHERS_MAX = 253 };

/* Exit statuses. */
enum { SDL_EXIT_OK = 0, SDL_EXIT_FAILED = 1, SDL_EXIT_USAGE = 2 };

struct sdl_real;

struct sdl_peer {
	uint8_t node;
	uint16_t app;
};

#define SDL_PEERS_MAX 64
/* The default size of a program's record file. */
#define SDL_REAL_RECORD_SIZE ((size_t)16 * 1024 * 1024)

struct sdl_real_options {
	/* node, app, name, incarnation, cluster_id, token, seed: from the options; types, types_n,
	 * accept_type, context: from the program's own function; params: &params below unless set;
	 * record and world are filled by the host. seed 0: at random. */
	struct sdl_config config;
	struct param_set params;
	uint8_t cluster; /* c of 127.c.0.n, 1..254; 0 = 1 */
	int speed;	 /* divides the scaled timers */
	/* Directory of the run: the record (sdl_real_record_path), alarms.log. NULL: a record in
	 * memory only, alarms to nowhere. */
	const char *run_dir;
	bool secure_links;  /* links are encrypted, and each end proves its node (GRP-06) */
	const char *keys;   /* directory of keys (below); NULL = run_dir/keys, if it is there */
	size_t record_size; /* bytes; 0 = default */
	int hwm;	    /* messages that may wait on a line or connection; 0 = 100,000 */
	int control_fd; /* SOCK_SEQPACKET to the supervisor; its end is the program's end. -1: none
			 */
	int parent;	/* process number that must be the parent (sdl_real_run only); 0: any */
	struct sdl_peer links[SDL_PEERS_MAX]; /* linked from the start */
	unsigned links_n;
	bool of_node; /* an application that is a service of a node, and lives at its address */
	bool listen;  /* binds an SDL port and may have links; false: connections and media only */
	bool serve_cti; /* binds the CTI port */
	struct sdl_resource resource;
	/* Of the program's own, for sdl_real_run: begun once it is up, with a descriptor (-1 = none); whenever
	 * that is readable, ready is called between two turns. Either may be NULL. */
	int (*beside_open)(void *arg, struct sdl_real *real);
	void (*beside_ready)(void *arg, struct sdl_real *real);
	/* Optional: receives the damage for connections that the program opens itself. */
	void (*beside_damage)(void *arg, unsigned how);
	void *beside_arg;
	/* Filled by sdl_real_parse for whoever needs it. */
	const char *program; /* argv[0] */
	char token_text[128];
	char name_text[PROGRAM_NAME_SIZE];
	char run_text[108];
};

/* Defaults of that application: no links; listen unless SDL_APP_CTI; serve_cti if CTIMANAGER.
 * prefix makes the default name with the node number: "ccm" gives "ccm1". */
void sdl_real_options_init(struct sdl_real_options *o, uint16_t app, const char *prefix);

/* The common command line: --node --cluster --run --name --incarnation --speed --control-fd
 * --parent --link --token-file --cluster-id --record-size. `more` (may be NULL) adds the program's
 * own options; its parser gets `input`. Prints usage and exits with status 2 on a mistake. Borrows
 * argv for life. */
void sdl_real_parse(struct sdl_real_options *o, int argc, char **argv, const struct argp *more,
		    void *input);

/* ---- a program that the harness has started by a command of somebody's (c:spawn) ------------- */
/* What its environment says; docs/reference/scenarios.md tells it to people. */
#define SDL_JOIN_NODES	     "REHOME_NODES" /* the names of nodes 1, 2, ..., separated by commas */
#define SDL_JOIN_NAME	     "REHOME_APP"   /* the application's name in the run */
#define SDL_JOIN_ADDRESS     "REHOME_ADDRESS" /* its own: 127.c.0.n */
#define SDL_JOIN_RUN	     "REHOME_RUN"     /* the directory of the run */
#define SDL_JOIN_TOKEN	     "REHOME_TOKEN"   /* another one for each start */
#define SDL_JOIN_SPEED	     "REHOME_SPEED"
#define SDL_JOIN_CTIMANAGERS "REHOME_CTIMANAGERS" /* addresses with commas, primary first */
#define SDL_JOIN_USER	     "REHOME_USER"
#define SDL_JOIN_PASSWORD    "REHOME_PASSWORD"
#define SDL_JOIN_ALWAYS	     "REHOME_JOIN" /* if set, options cannot select another cluster */
/* A program can have this many libraries in the run at once. The first uses the program's node number,
 * and each further one a number that is higher by the stride. */
enum { SDL_JOIN_LIBRARIES = 4, SDL_JOIN_STRIDE = 40 };
/* A library in such a program takes its place in the run: node, name, record, control channel. Not where
 * options name another cluster, or other libraries of the program have all its places: false. The control
 * channel is the caller's to close after the host. */
bool sdl_real_join(struct sdl_real_options *o);
/* Where the harness listens for it (SOCK_SEQPACKET). The first packet is "TOKEN INCARNATION", what follows
 * is the control channel. */
#define SDL_JOIN_HELLO_MAX 100
struct sockaddr_un;
void sdl_real_join_address(const char *run_dir, uint8_t node, struct sockaddr_un *address);

/* Runs the program to its end; returns the exit status. SIGTERM and SIGINT end it in order. */
int sdl_real_run(struct sdl_real_options *o);

/* ---- a host inside somebody else's loop ------------------------------------------------------ */
/* Options are borrowed for the life of the host. NULL: one sentence in why. */
struct sdl_real *sdl_real_open(struct sdl_real_options *o, char *why, size_t why_size);
/* Lets what was last sent go out (at most some 200 ms), then takes everything down. */
void sdl_real_close(struct sdl_real **real);
/* An epoll descriptor, readable whenever sdl_real_dispatch() has something to do. */
int sdl_real_fd(const struct sdl_real *real);
/* One turn; never blocks. False when the program has ended: sdl_real_status() says how. */
bool sdl_real_dispatch(struct sdl_real *real);
int sdl_real_status(const struct sdl_real *real);
struct sdl_program *sdl_real_program(struct sdl_real *real);
/* Its directory of the run, or NULL. */
const char *sdl_real_run_dir(const struct sdl_real *real);
/* Posts into the program, between two dispatches or within one; makes sdl_real_fd() readable. */
void sdl_real_post(struct sdl_real *real, const struct sdl_envelope *e);
/* Makes sdl_real_fd() readable. From any thread. */
void sdl_real_wakeup(struct sdl_real *real);
/* A new incarnation by the clock, for programs that nobody gives one. */
uint64_t sdl_real_incarnation(void);
/* CLOCK_MONOTONIC in nanoseconds: the time of programs on the real host. */
int64_t sdl_real_now(void);

/* ---- keys ------------------------------------------------------------------------------------ */
/* A directory of keys (sdl/real/key_store.c says what is in it). Files are of this user alone. Writers
 * return 0, or -1 with a sentence in why. Programs look for each connection; whoever changes keys pokes
 * those that run, for the connections that are up. */
enum sdl_key_kind { SDL_KEY_USER, SDL_KEY_NODE };
struct sdl_key {
	char name[SDL_IDENTITY_MAX + 1]; /* a user, or a node's number */
	char public_key[41];		 /* as Z85 */
	int64_t made;			 /* seconds since 1970 */
};
/* Makes a key and the directory unless there is one by that name. */
int sdl_real_key_for_user(const char *dir, const char *name, char *why, size_t why_size);
int sdl_real_key_for_node(const char *dir, uint8_t node, char *why, size_t why_size);
/* Makes one, in place of the one that there may be. file: where the pair goes, which must be no file
 * yet; only the public half stays in the directory. NULL: the directory keeps the pair. */
int sdl_real_key_make(const char *dir, enum sdl_key_kind kind, const char *name, const char *file,
		      char *why, size_t why_size);
int sdl_real_key_remove(const char *dir, enum sdl_key_kind kind, const char *name, char *why,
			size_t why_size);
/* False: there is none. */
bool sdl_real_key_look(const char *dir, enum sdl_key_kind kind, const char *name,
		       struct sdl_key *key);
/* In no order; non-zero ends it and is returned. */
typedef int sdl_key_visit(void *arg, const struct sdl_key *key);
int sdl_real_key_each(const char *dir, enum sdl_key_kind kind, sdl_key_visit *visit, void *arg);

/* ---- the control channel -------------------------------------------------------------------- */
/* Packets both ways are envelopes as sdl/link/frame.h encodes them, one each. One packet of this
 * single byte tells a program to look for changes of the database at once. */
#define SDL_CONTROL_POKE 'p'
/* And one of two bytes, the second one bits, damages the resource of its served types. */
#define SDL_CONTROL_DAMAGE 'd'
/* A program that has said PointMet reads its packets and goes on with this one. */
#define SDL_CONTROL_GO_ON 'g'
/* Followed by a byte with a param_id, and an int64_t: the parameter's value from now on. */
#define SDL_CONTROL_PARAM 'v'
/* Followed by a node and an application number / 100: that peer is starting, so dial it now. */
#define SDL_CONTROL_STARTING 's'
/* LinkFaults and CrashPoints are in force as soon as they are read. This packet comes back when all
 * before it have been. */
#define SDL_CONTROL_ECHO 'e'

/* Where that program's record lies: "RUN/ccm1-100.3.rec". */
void sdl_real_record_path(const char *run_dir, const char *name, uint16_t app, uint64_t incarnation,
			  char *buffer, size_t size);
/* The reverse, for a file name: returns the application and the length of the program's name, which
 * may itself contain dots and dashes. Returns 0 for any other file. */
uint16_t sdl_real_record_app(const char *file, size_t *name_length);
/* Tells the servers of a cluster that the database was changed: they look at once instead of within
 * a second. For whoever writes; from any process. */
void sdl_real_poke(uint8_t cluster);
/* Whether a program has that place of the cluster, whoever started it. */
bool sdl_real_taken(uint8_t cluster, uint8_t node, uint16_t app);
/* The address of a program's SDL port, "127.7.0.1:8002". */
void sdl_real_address(uint8_t cluster, uint8_t node, uint16_t app, char *buffer, size_t size);

#endif
