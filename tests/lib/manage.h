/* manage.h - the management services of a simulated cluster, called without HTTP. */
#ifndef TESTS_LIB_MANAGE_H
#define TESTS_LIB_MANAGE_H

#include "common/db/db.h"
#include "sim/host/host.h"
#include "sim/manage/base/manage.h"

struct managed {
	struct sim_topology *topology;
	struct db *db;
	struct sim_host *host;
	struct manage *nodes[DB_NODES_MAX + 1]; /* by node number, created on first use */
	/* What the next requests use. At first: node 1, the generated administrator, no cookie. */
	uint8_t node;
	const char *user, *password; /* user NULL: no credentials */
	const char *cookie, *soap_action;
	const char *authorization; /* the header, if there is no user */
	struct manage_reply reply; /* the latest */
};

/* Starts the topology (a built-in name, or Lua source) with management on all nodes, and lets it settle. */
struct managed *managed_new(const char *topology);
void managed_destroy(struct managed **m);

/* The service of the node that m->node names. */
struct manage *managed_service(struct managed *m);

/* These return the reply's body, valid until the next request. target may have a query. */
const char *managed_get(struct managed *m, const char *target);
const char *managed_post(struct managed *m, const char *target, const char *body);
/* Posts the text as the content of a SOAP Body. The prefixes soapenv and xsi are declared. */
const char *managed_soap(struct managed *m, const char *target, const char *format, ...)
	__attribute__((format(printf, 3, 4)));
/* A header of the latest reply, or NULL. */
const char *managed_header(const struct managed *m, const char *name);
/* The string value of an XPath expression over the latest reply, whose namespaces are ignored:
 * "//phone/name", "count(//item)". Valid until the next call. */
const char *managed_xpath(const struct managed *m, const char *expression);

/* Runs a command of the cluster that must succeed: managed_do(m, "kill", "target", "ccm1", NULL). */
void managed_do(struct managed *m, const char *verb, ...) __attribute__((sentinel));
/* Runs a line of `rehome admin` that must succeed, and notifies the cluster. */
void managed_admin(struct managed *m, const char *line);
/* Lowers the cost of hashing new passwords, which by default exceeds that of most tests. */
void managed_hash_cheaply(struct managed *m);
void managed_wait(struct managed *m, int64_t ms);

#endif
