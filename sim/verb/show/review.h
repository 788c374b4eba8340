/*
 * review.h - the notes and reruns for a test that uses a running cluster, as pytest and JUnit do.
 *
 * docs/internals/test-libraries.md has the format of `rehome status --review`.
 */
#ifndef SIM_VERB_SHOW_REVIEW_H
#define SIM_VERB_SHOW_REVIEW_H

#include "sim/verb/expectation.h"

/* A client's command has succeeded, or its check was decided. These note what it has looked at. */
void sim_review_command(const struct sim_call *call);
void sim_review_check(struct sim_host *host, const struct sim_expectation *x);

int sim_review(struct sim_call *call, const char *request);

#endif
