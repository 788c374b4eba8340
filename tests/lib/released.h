/* released.h - a fixture for tests of the files that the releases wrote. */
#ifndef TESTS_LIB_RELEASED_H
#define TESTS_LIB_RELEASED_H

#include "tests/lib/rehome.h"

/* Indexes of released_commits. */
enum {
	RELEASE_0_1_0_FIRST,
	RELEASE_0_1_0_SECOND,
	RELEASE_0_2_0,
	RELEASE_0_3_0,
	RELEASE_0_4_0,
	RELEASE_0_5_0,
	RELEASES,
	RELEASE_LAST = RELEASES - 1
};

/* The folders of tests/compat, oldest first. */
extern const char *const released_commits[RELEASES];

/* A case that runs with each index of released_commits in _i, from `first` to `last`. */
#define RELEASED_RANGE(t, first, last)                                                             \
	{                                                                                          \
		.name = #t, .test = (t), .setup = rehome_set_up, .teardown = rehome_tear_down,     \
		.loop_from = (first), .loop_to = (last) + 1                                        \
	}
/* The same, up to the latest release. */
#define RELEASED_CASE(t, first) RELEASED_RANGE(t, first, RELEASE_LAST)

/* After rehome_set_up(): copies a release's files into the test's directory and makes that the
 * working directory. Archives stay packed. $SOURCE becomes the root of the source tree. */
void released_enter(const char *release);
/* rehome_set_up(), then released_enter() of the last release. */
void released_set_up(void);
/* Starts a cluster on the released database. Returns c of its addresses, 127.c.0.n. */
unsigned released_up(void);
/* Runs a shell command, with rehome in PATH, and fails the test unless it exits with 0. */
__attribute__((format(printf, 1, 2))) void released_sh(const char *format, ...);

#endif
