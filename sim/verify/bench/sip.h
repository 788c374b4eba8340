/* sip.h - runs sipp and Kamailio beside a benchmark cluster, on its loopback addresses. */
#ifndef SIM_TOOLS_BENCH_SIP_H
#define SIM_TOOLS_BENCH_SIP_H

#include "sim/verify/bench/cluster.h"

/* The last bytes of their addresses. All use port 5060. */
enum { BENCH_SIP_CCM = 1, BENCH_SIP_CALLER = 90, BENCH_SIP_CALLEE = 91, BENCH_SIP_KAMAILIO = 92 };

enum bench_kamailio { BENCH_KAMAILIO_PROXY, BENCH_KAMAILIO_DIALOGS, BENCH_KAMAILIO_REGISTRAR };

#define BENCH_SIP_NUMBER      "7000" /* that the caller dials */
#define BENCH_SIP_FIRST_PHONE 1000000
#define BENCH_SIP_PASSWORD    "bench-password"

/* Returns BENCH_SKIPPED, with the reason in *err, if sipp or Kamailio is missing. */
int bench_sip_check(struct sim_error *err);

/* These two return the process once it listens, or -1. It ends with this process at the latest. */
pid_t bench_sip_callee(struct bench_cluster *cluster, struct sim_error *err);
pid_t bench_sip_kamailio(struct bench_cluster *cluster, enum bench_kamailio role,
			 struct sim_error *err);
void bench_sip_stop(pid_t pid);

/* Makes calls through the server at rate per second. Fails unless all of them complete. Through
 * Kamailio 1% may fail, because sipp does not recover from every loss that a proxy passes on. */
int bench_sip_call(struct bench_cluster *cluster, unsigned server, unsigned calls, unsigned rate,
		   struct sim_error *err);
/* Registers the phones [from, to) with digest authentication. */
int bench_sip_register(struct bench_cluster *cluster, unsigned server, unsigned from, unsigned to,
		       struct sim_error *err);

#endif
