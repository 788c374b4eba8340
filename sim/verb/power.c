#include "sim/verb/power.h"

#include "common/base/shell_text.h"
#include "sim/state/recovery.h"
#include "sim/host/fault/power.h"
#include "sim/topology/topology.h"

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
				node, SHELL_ARGUMENTS(node));
	case SIM_POWER_BOOTING:
		return sim_fail(call->err, SIM_USAGE,
				"%s is booting; use another node, or let time pass with 'advance'",
				node);
	default:
		return 0;
	}
}
