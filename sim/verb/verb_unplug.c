/* The unplug and plug commands, of the cluster and of a phone. */
#include "sim/verb/verb.h"

#include <string.h>

#include "sim/host/fault/wiring.h"
#include "sim/topology/trunk_place.h"
#include "sim/verb/device_number.h"
#include "sim/verb/outside.h"

int sim_do_unplug(struct sim_call *call)
{
	const struct sim_host_options *o = sim_host_options(call->host);
	const bool of_phone = call->verb->subject == SIM_ON_PHONE;
	const char *name = of_phone ? call->subject : call->args[0];
	const char *box = sim_appliance_named(o->topology, name);
	const struct sim_device *d;
	struct sim_call own = *call;

	if (box)
		return sim_host_unplug_gateway(
			call->host, box, sim_verb_fault(call->verb) == FAULT_UNPLUG, call->err);
	if (!of_phone && sim_phone_resolve(o->topology, o->db, &name, call->err) < 0)
		return -1;
	d = sim_topology_device(o->topology, name);
	if (d && sim_device_simulated(d))
		return sim_host_unplug(call->host, d, sim_verb_fault(call->verb) == FAULT_UNPLUG,
				       call->err);
	if (of_phone)
		return sim_do_outside(call);
	if (!d || !d->outside)
		return sim_phone_unknown(o->topology, call->args[0], call->err);
	own.verb = sim_verb(SIM_ON_PHONE, call->verb->name);
	own.subject = name;
	own.args[0] = NULL;
	return sim_verb_run(&own);
}
