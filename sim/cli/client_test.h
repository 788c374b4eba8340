/*
 * client_test.h - finds what fails a test that uses a running cluster, as pytest and JUnit do.
 *
 * Between `status --test=strict` and `status --test=end`, the supervisor follows the commands of its
 * clients as a scenario follows its actions. docs/internals/test-libraries.md has the protocol.
 */
#ifndef SIM_CLI_CLIENT_TEST_H
#define SIM_CLI_CLIENT_TEST_H

#include "sim/verb/control.h"

extern const struct sim_control_observer client_test_observer;

#endif
