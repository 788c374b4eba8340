/* How fast this machine is just now. The protocol's deadlines know nothing of it, so that a real run
 * gives them what the machine was seen to take, and says so when it took too much. */
#include "sim/host/host_private.h"

#include <stdio.h>
#include <string.h>
#include <sys/param.h>

#include "sim/base/proc.h"
#include "sim/clock/clock.h"

#define LEAST_NS  500000000LL  /* of slack, on any machine */
#define READY_MAX 5000000000LL /* of that of the start that counts */
#define LAG_MAX	  1000000000LL
#define LAG_TIMES 10
/* The waits of several busy threads add up faster than time passes, so they need a limit too. */
#define KEPT_MAX   30000000000LL
#define BUSY_TIMES 30 /* a deadline covers so many turns of programs, more or less */
#define TOO_LATE                                                                                   \
	300000000LL /* the harness was woken that much later, or a program that long kept */
#define TOO_MUCH 4  /* waiting: a quarter of the time */
#define SECOND	 1000000000LL
#define RECENT	 (SECOND / 10) /* a look at the programs that is good enough */

static int64_t least(int64_t a, int64_t b)
{
	return a < b ? a : b;
}

/* An external program may do its work in child processes, behind a shell. A look costs more than a
 * skip of the clock, so a recent one is used again. */
static void look(const struct sim_host *host, int64_t age_max_ns)
{
	struct sim_host *measured = (struct sim_host *)host;

	if (sim_clock_real_ns() - host->pace.looked_ns < age_max_ns)
		return;
	for (size_t i = 0; i < host->programs_n; i++) {
		const struct sim_program *p = &host->programs[i];

		measured->pace.waited_ns[i] =
			sim_proc_times(p->pid, sim_host_spawned(host, p)).waited_ns;
		measured->pace.pids[i] = p->pid;
	}
	measured->pace.looked_ns = sim_clock_real_ns();
}

void sim_host_late(struct sim_host *host, int64_t late_ns)
{
	if (late_ns > host->pace.lag_ns)
		host->pace.lag_ns = late_ns;
	if (late_ns > TOO_LATE) {
		host->pace.late_ns = late_ns;
		host->pace.late_at_ns = sim_host_now(host);
	}
}

void sim_host_pace_begin(struct sim_host *host, struct sim_pace *pace)
{
	memset(pace, 0, sizeof(*pace));
	if (!sim_host_is_virtual(host))
		look(host, RECENT);
	/* After the look: what it finds was before. */
	pace->began_ns = pace->since_ns = sim_host_now(host);
	if (sim_host_is_virtual(host))
		return;
	memcpy(pace->pids, host->pace.pids, sizeof(pace->pids));
	memcpy(pace->waited_ns, host->pace.waited_ns, sizeof(pace->waited_ns));
}

static int64_t waited_since(const struct sim_host *host, const struct sim_pace *pace, size_t i)
{
	const bool same = host->pace.pids[i] == pace->pids[i];

	return host->pace.waited_ns[i] - (same ? pace->waited_ns[i] : 0);
}

/* The program that was kept waiting longest since then; 0 ns: none. */
static int64_t kept_waiting(const struct sim_host *host, const struct sim_pace *pace,
			    const char **name)
{
	int64_t worst = 0;

	if (sim_host_is_virtual(host))
		return 0;
	look(host, RECENT);
	for (size_t i = 0; i < host->programs_n; i++) {
		const struct sim_program *p = &host->programs[i];
		int64_t ns = waited_since(host, pace, i);

		if (ns > worst) {
			worst = ns;
			*name = p->name;
		}
	}
	return worst;
}

int64_t sim_host_delay(const struct sim_host *host, const struct sim_pace *pace)
{
	const char *name;

	return LAG_TIMES * least(host->pace.lag_ns, LAG_MAX) +
	       (pace ? least(kept_waiting(host, pace, &name), KEPT_MAX) : 0);
}

int64_t sim_host_slack(const struct sim_host *host, const struct sim_pace *pace)
{
	if (sim_host_is_virtual(host))
		return BUSY_TIMES * host->options.busy_ns;
	return LEAST_NS + 2 * least(host->pace.ready_ns, READY_MAX) + sim_host_delay(host, pace);
}

int64_t sim_host_stalled(const struct sim_host *host, const struct sim_pace *pace)
{
	const int64_t late_ns = host->pace.late_at_ns > pace->since_ns ? host->pace.late_ns : 0;
	const char *name;

	return MAX(late_ns, kept_waiting(host, pace, &name));
}

bool sim_host_overloaded(const struct sim_host *host, const struct sim_pace *pace, char *text,
			 size_t size)
{
	const char *name = "";
	int64_t kept;

	if (sim_host_is_virtual(host))
		return false;
	look(host, 0);
	kept = kept_waiting(host, pace, &name);
	if (kept > TOO_LATE && kept > (sim_host_now(host) - pace->began_ns) / TOO_MUCH)
		snprintf(text, size, "%s was ready to run for %lld ms and got no processor", name,
			 (long long)(kept / 1000000));
	else if (host->pace.late_at_ns > pace->since_ns)
		snprintf(text, size, "the harness itself was %lld ms late",
			 (long long)(host->pace.late_ns / 1000000));
	else
		return false;
	return true;
}
