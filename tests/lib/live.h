/* live.h - requests to RisPort70, PerfMon and ControlCenter, on the cluster of tests/lib/manage.h. */
#ifndef TESTS_LIB_LIVE_H
#define TESTS_LIB_LIVE_H

#include <check.h>
#include <jansson.h>

#include "tests/lib/manage.h"

#define LIVE_RISPORT	  "/realtimeservice2/services/RISService70"
#define LIVE_PERFMON	  "/perfmonservice2/services/PerfmonService"
#define LIVE_CONTROL	  "/controlcenterservice2/services/ControlCenterServices"
#define LIVE_CONTROL_EX	  LIVE_CONTROL "Ex"
#define LIVE_CONTROL_PORT "/controlcenterservice/services/ControlCenterServicesPort"
#define LIVE_PHONE	  "SEP000000000001"

extern struct managed *live;

/* The topology three-nodes, without rate limits. */
void live_set_up(void);
void live_start(const char *topology);
void live_tear_down(void);

/* Calls an operation with that content. A response other than a fault must conform to the schema in
 * the service's WSDL. Returns the HTTP status. */
unsigned live_soap(const char *path, const char *operation, const char *format, ...)
	__attribute__((format(printf, 3, 4)));
/* Runs a command of a phone or an application, which must succeed, and waits for a second. */
void live_do(const char *subject, const char *name, const char *verb, const char *json_args);
/* The output of the `live` command. */
json_t *live_table(struct sim_host *host, const char *table, const char *filter);

/* Entries of a suite that use live_set_up. */
#define LIVE_CASE(t) SUITE_CASE_WITH(t, live_set_up, live_tear_down)
#define LIVE_LOOP(t, n)                                                                            \
	{                                                                                          \
		.name = #t, .test = (t), .setup = live_set_up, .teardown = live_tear_down,         \
		.loop_to = (n)                                                                     \
	}

#define LIVE_IS(xpath, value)                                                                      \
	ck_assert_msg(!strcmp(managed_xpath(live, xpath), value),                                  \
		      "%s is '%s', not '%s', in %.3000s", xpath, managed_xpath(live, xpath),       \
		      value, live->reply.body)
#define LIVE_FAULT(text)                                                                           \
	ck_assert_msg(live->reply.status == 500 &&                                                 \
			      strstr(managed_xpath(live, "//faultstring"), text),                  \
		      "no fault with '%s': %.3000s", text, live->reply.body)

#endif
