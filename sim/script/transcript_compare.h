/*
 * transcript_compare.h - compares the expected output of a step with its actual output.
 *
 * A step is a command and the waits that follow it. Its output is the command's text, and events.
 * The result must not depend on the order of simultaneous signals, or on times below a second. So an
 * event matches an equal one that is less than a second away, under any line of the step.
 */
#ifndef SIM_SCRIPT_TRANSCRIPT_COMPARE_H
#define SIM_SCRIPT_TRANSCRIPT_COMPARE_H

#include <stddef.h>

/* The output under one line of a step. Both texts are indented lines. */
struct transcript_output {
	int line;
	char *expected;
	char *actual;
	bool is_data; /* the command printed stored data, whose text must be equal exactly */
};

struct transcript_comparison {
	int line;	       /* of the command whose output differs; 0 = none does */
	char difference[3000]; /* the expected and the actual line */
	char new_key[100];     /* a key of JSON output that was not expected, or "" */
};

struct transcript_comparison transcript_compare(const struct transcript_output *step, size_t n);

#endif
