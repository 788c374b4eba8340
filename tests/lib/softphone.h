/* softphone.h - the full-screen softphone on CTIP_6001 of the cluster of rehome_set_up_cluster(). */
#ifndef TESTS_LIB_SOFTPHONE_H
#define TESTS_LIB_SOFTPHONE_H

#include "tests/lib/terminal.h"

/* Waits until its line is in service. variable is "NAME=VALUE" for its environment, or NULL; only
 * that can give it a sound server. */
void softphone_begin(struct terminal *t, const char *variable);
/* Quits it by keys, and checks its exit status. */
void softphone_quit(struct terminal *t);

#endif
