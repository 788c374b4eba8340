#include "sim/verb/power.h"

#include "sim/state/recovery.h"
#include "sim/host/fault/power.h"
#include "sim/topology/topology.h"
#include "sim/verb/show/why_private.h"

static uint8_t node_number(const struct sim_call *call, const char *name)
{
	return (uint8_t)sim_topology_node(sim_host_options(call->host)->topology, name);
}

int sim_do_power_off(struct sim_call *call)
{
	return sim_host_power_off(call->host, node_number(call, call->args[0]), call->err);
}

int sim_do_clear_faults(struct sim_call *call)
{
	return sim_host_clear_faults(call->host, call->args[0] ? sim_time_parse(call->args[0]) : 0,
				     call->err);
}

int sim_require_power(const struct sim_call *call, const char *node)
{
	switch (sim_host_power(call->host, node_number(call, node))) {
	case SIM_POWER_OFF:
		return sim_fail(call->err, SIM_USAGE,
				"%s is powered off; use another node, or boot it with 'start %s'",
				node, node);
	case SIM_POWER_BOOTING:
		return sim_fail(call->err, SIM_USAGE, "%s is booting; use another node, or wait",
				node);
	default:
		return 0;
	}
}

static void explain_node(struct sim_why *w, uint8_t node)
{
	const struct sim_host *host = w->call->host;
	const char *name = sim_why_node_name(w, node);
	char phase[SIM_PHASE_SIZE];

	if (sim_host_power(host, node) == SIM_POWER_OFF) {
		sim_why_say(w,
			    "%s is powered off: its peers hear nothing and wait for their own "
			    "timers. 'start %s' boots it.",
			    name, name);
		return;
	}
	for (const struct sim_program *p = w->programs; p < w->programs + w->n; p++)
		if (p->node == node && sim_host_phase(host, p, phase))
			sim_why_say(w, "%s is %s: connections to it %s.", p->name, phase,
				    sim_host_power(host, node) == SIM_POWER_ON ? "are refused"
									       : "time out");
}

void sim_why_power(struct sim_why *w, uint8_t node)
{
	for (uint8_t other = 1; other <= SDL_NODES_MAX; other++)
		if (!node || other == node)
			explain_node(w, other);
}
