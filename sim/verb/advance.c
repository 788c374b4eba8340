#include "sim/verb/advance.h"

#include "sim/host/task.h"

int sim_do_advance(struct sim_call *call)
{
	const char *time = call->args[0];
	const int64_t until_ns = sim_host_now(call->host) + sim_time_parse(time);
	const enum sim_until result =
		sim_host_await(call->host, nullptr, nullptr, until_ns, "%s to pass", time);

	if (result == SIM_BROKEN) {
		const struct sim_program *p = sim_host_broken(call->host);

		return sim_fail(call->err, SIM_FAILED, "%s %s (unexpected)", p->name, p->end);
	}
	if (sim_host_interrupted(call->host))
		return sim_fail(call->err, SIM_UNKNOWN, "advance: interrupted before %s had passed",
				time);
	return 0;
}
