/* gateway.h - gives the simulated gateways their configuration, power and cuts. */
#ifndef SIM_HOST_GATEWAY_H
#define SIM_HOST_GATEWAY_H

#include "sim/host/host.h"

/* Sends the gateway of that name its present GatewayPlug; NULL stands for all gateways. A gateway that
 * is no longer in the topology gets one that takes it out of service. */
void sim_host_plug_gateway(struct sim_host *host, const char *name);
/* The same for a media resource. */
void sim_host_plug_resource(struct sim_host *host, const char *name);

#endif
