/*
 * verbs.h - a cluster of three nodes on the virtual host, and verbs as they are typed: what they say.
 *
 *	verbs_up();
 *	ck_assert_int_eq(verb_do(SIM_ON_CLUSTER, "kill", "", "ccm1:callmanager", NULL), 0);
 *	verbs_down();
 */
#ifndef TESTS_LIB_VERBS_H
#define TESTS_LIB_VERBS_H

#include "sim/host/host.h"
#include "sim/verb/verb.h"

struct verbs {
	struct sim_host *host;
	char *text; /* of the last verb */
	struct sim_error err;
	/* These may be set before the cluster is started. */
	bool short_timers;  /* see short_timers.h; verbs_down resets it */
	size_t record_size; /* see struct sim_host_options */
};

extern struct verbs verbs;

/* All programs are ready. */
void verbs_up(void);
/* Of a topology that stands there as text. */
void verbs_up_as(const char *source);
/* Of a built-in topology, a topology file or a database. */
void verbs_up_on(const char *name);
void verbs_down(void);
/* who: the phone or application; arguments may be NULL. What the verb returns. */
int verb_do(enum sim_subject subject, const char *name, const char *who, const char *first,
	    const char *second);
/* The same as typed on the command line, with arguments by name: "height", "24", NULL. */
int verb_typed(enum sim_subject subject, const char *name, const char *who, ...)
	__attribute__((sentinel));
void verbs_advance(int seconds);
/* The last text has that, or has it not. */
void verb_says(const char *what);
/* The same, wherever its lines are broken. They must fit 80 columns. */
void verb_explains(const char *what);
void verb_says_not(const char *what);

#endif
