/* The overload and relieve commands. */
#include "sim/verb/verb.h"

#include "sim/host/fault/overload.h"

#define MS		 1000000
#define DELAY_MAX_MS	 3600000
#define DELAY_DEFAULT_BY 5 /* times the Code Yellow Entry Latency */

static struct sim_program *running_callmanager(struct sim_call *call)
{
	struct sim_program *found[SIM_PROGRAMS_MAX];
	const int n = sim_host_target(call->host, call->args[0], found, call->err);

	for (int i = 0; i < n; i++)
		if (found[i]->app == SDL_APP_CALLMANAGER && found[i]->was_ready)
			return found[i];
	if (n >= 0)
		sim_fail(call->err, SIM_USAGE,
			 "%s %s: no CallManager is running there; see 'rehome status'",
			 call->verb->name, call->args[0]);
	return NULL;
}

int sim_do_overload(struct sim_call *call)
{
	struct sim_program *p = running_callmanager(call);
	struct param_set params;
	int64_t delay_ms;

	if (!p)
		return -1;
	sim_host_params(call->host, p->node, &params);
	delay_ms = call->args[1] ? sim_time_parse(call->args[1]) / MS
				 : DELAY_DEFAULT_BY *
					   param_value(&params, PARAM_CODE_YELLOW_ENTRY_LATENCY);
	if (delay_ms < 1 || delay_ms > DELAY_MAX_MS)
		return sim_fail(call->err, SIM_USAGE,
				"overload %s: the delay must be from 1ms to 60m; "
				"'relieve' removes it",
				call->args[0]);
	return sim_host_overload(call->host, p, (uint32_t)delay_ms, call->err);
}

int sim_do_relieve(struct sim_call *call)
{
	struct sim_program *p = running_callmanager(call);

	if (p && !p->overload_ms)
		return sim_fail(call->err, SIM_USAGE, "relieve %s: the node is not overloaded",
				call->args[0]);
	return p ? sim_host_overload(call->host, p, 0, call->err) : -1;
}
