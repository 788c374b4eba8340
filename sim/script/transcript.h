/*
 * transcript.h - a command line a line, and below each what comes of it.
 *
 *	# A phone calls another.
 *	> cluster three-nodes
 *	> phone SEP000000000001 call 1002
 *	> settle 10s
 *	     0.0 s  SEP000000000002  StationCallState ...
 *
 * Lines that begin with "> " are done: verbs as on the command line, and cluster, settle and
 * advance as in scenarios. Indented lines are what is expected of the line above them: what the verb
 * says, and what phones, applications and alarms told until it was done. The rest is remarks. A
 * transcript runs as a scenario that has a line for each of its lines; virtual host only.
 */
#ifndef SIM_SCRIPT_TRANSCRIPT_H
#define SIM_SCRIPT_TRANSCRIPT_H

#include "sim/script/engine.h"

/* Is this text one? No scenario begins so. */
bool transcript_is(const char *text);
/* The scenario that it is; the caller frees it. */
char *transcript_scenario(const char *text);
void transcript_open(struct engine *e);
/* Writes the file anew, with what came below each line. 0, or -1 and e->err. */
int transcript_rewrite(struct engine *e);
void transcript_end(struct engine *e);

#endif
