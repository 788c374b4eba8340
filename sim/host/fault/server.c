#include "sim/host/fault/server.h"

#include "sim/host/fault/replication_private.h"
#include "sim/topology/topology.h"

/* The database is all that such a server runs, so its state is kept with the node's store. */
enum sim_fault_kind sim_host_server_fault(const struct sim_host *host, uint8_t node)
{
	return node < STORES ? host->replication->stores[node].stopped_by : FAULT_NONE;
}

void sim_host_forget_server_fault(struct sim_host *host, unsigned node)
{
	if (node < STORES)
		host->replication->stores[node].stopped_by = FAULT_NONE;
}

/* Why the command does not apply to a server that is stopped by that fault, or NULL. */
static const char *refusal(enum sim_fault_kind command, enum sim_fault_kind stopped_by)
{
	if (command == FAULT_THAW)
		return stopped_by == FAULT_FREEZE ? NULL : "is not frozen";
	if (stopped_by == FAULT_FREEZE)
		return command == FAULT_KILL ? NULL : "is frozen: thaw or kill it";
	if (command == FAULT_START)
		return stopped_by ? NULL : "runs already";
	return stopped_by ? "is down; 'start' starts it" : NULL;
}

int sim_host_server_command(struct sim_host *host, uint8_t node, enum sim_fault_kind kind,
			    struct sim_error *err)
{
	const char *name = host->options.topology->nodes[node - 1].name;
	const char *why = refusal(kind, sim_host_server_fault(host, node));
	const bool resumes = sim_fault_def(kind)->role == FAULT_ENDS;

	if (why)
		return sim_fail(err, SIM_USAGE, "%s %s", name, why);
	sim_fault_log(host, kind, .a = name);
	sim_host_set_server(host, node, resumes);
	host->replication->stores[node].stopped_by = resumes ? FAULT_NONE : kind;
	return sim_host_replicate(host, err);
}
