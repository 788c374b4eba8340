/* released.h - a fixture for tests of the files that release 68d249a wrote. */
#ifndef TESTS_LIB_RELEASED_H
#define TESTS_LIB_RELEASED_H

#include "tests/lib/rehome.h"

/* Like rehome_set_up(); also copies and unpacks the release's files into the test's directory and
 * makes that the working directory. */
void released_set_up(void);
/* Starts a cluster on the released database. Returns c of its addresses, 127.c.0.n. */
unsigned released_up(void);
/* Runs a shell command, with rehome in PATH, and fails the test unless it exits with 0. */
__attribute__((format(printf, 1, 2))) void released_sh(const char *format, ...);

#endif
