/* https.h - one persistent HTTPS connection to a server of this process, for benchmarks. */
#ifndef SIM_TOOLS_BENCH_HTTPS_H
#define SIM_TOOLS_BENCH_HTTPS_H

#include "sim/web/web.h"

struct bench_https;

/* Returns NULL with *err. */
struct bench_https *bench_https_open(const struct web *server, struct sim_error *err);
void bench_https_close(struct bench_https **client);
/* Posts the body with further header lines, each ending in CR LF. Returns the body of a response with
 * status 200, valid until the next request, or NULL with *err. */
const char *bench_https_post(struct bench_https *client, const char *path, const char *headers,
			     const char *body, struct sim_error *err);

#endif
