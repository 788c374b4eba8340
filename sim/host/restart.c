/* What a service manager does: a service of a node that died is started again, three times (topology:
 * auto_restart). */
#include "sim/host/host_private.h"

#include <string.h>

#include "common/msg/address.h"
#include "sim/topology/topology.h"

#define RESTARTS_MAX 3

static bool is_service(const struct sim_program *p)
{
	return p->node < SIM_NODE_PHONES;
}

void sim_host_died(struct sim_host *host, struct sim_program *program)
{
	/* Who was asked to end has not died, and a machine without power starts nothing. */
	if (!host->options.topology->auto_restart || host->ending || host->drilled ||
	    !is_service(program) || program->deactivated || program->unplugged ||
	    sim_exited_with(program, 0) || program->restarts >= RESTARTS_MAX)
		return;
	program->restart = host->restart = true;
}

void sim_host_restart(struct sim_host *host)
{
	host->restart = false;
	for (size_t i = 0; i < host->programs_n; i++) {
		struct sim_program *p = &host->programs[i];
		unsigned restarts = p->restarts + 1;
		struct sim_error err;

		if (!p->restart)
			continue;
		p->restart = false;
		/* What cannot be started is down, as status shows. */
		if (p->state == SIM_DOWN && !p->deactivated)
			sim_host_start(host, p, &err);
		p->restarts = restarts;
	}
}
