/* Callers that reach the application through a gateway. Each is a stand-in device that has the gateway's
 * name and a number of its own, by which its call is told from the others. */
#include "sim/script/drill/probe.h"

#include "common/msg/address.h"
#include "common/msg/messages.h"
#include "sim/topology/trunk_place.h"
#include "sim/verb/expectation.h"

#define FIRST_NUMBER 5550100

const struct sim_device *probe_gateway_caller(struct probe *p, const char *name, size_t nth)
{
	const struct db_gateway *g = sim_topology_gateway(p->topology, name);
	struct probe_outside *caller = &p->view.outside[nth];

	if (!g || (p->view.gateway && p->view.gateway != g) ||
	    (g->channels && nth >= (size_t)g->channels))
		return NULL;
	if (!p->view.gateway && p->e->host)
		p->view.gateway_node = sim_device_node(p->e->host, g->name);
	p->view.gateway = g;
	snprintf(caller->number, sizeof(caller->number), "%u", FIRST_NUMBER + (unsigned)nth);
	caller->line.dn = caller->number;
	caller->device = (struct sim_device){ .name = g->name,
					      .outside = true,
					      .pool = g->pool,
					      .lines = &caller->line,
					      .lines_n = 1 };
	return &caller->device;
}

void probe_caller_key(struct probe *p, const struct sim_device *caller, const char *key,
		      const char *number)
{
	PhoneCommand m = PHONE_COMMAND__INIT;
	struct sim_error err = { 0 };

	if (!probe_view_is_outside(&p->view, caller)) {
		probe_key(p, caller->name, key, number);
		return;
	}
	m.phone = (char *)caller->name;
	m.verb = (char *)key;
	m.number = (char *)number;
	m.calling = (char *)caller->lines->dn;
	if (sim_host_post(p->e->host, sim_host_program(p->e->host, "phones"), PHONES_PHONE_INIT,
			  SIG_PhoneCommand, &m, &err) < 0)
		engine_raise_error(p->e->L, &err);
}
