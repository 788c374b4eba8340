/*
 * server.h - faults of a node without services, such as a dedicated publisher.
 *
 * Such a node has no program that a fault could stop, so kill, term, freeze, thaw and start act on its
 * server itself. They take effect at once. The event log has the name of the node as their target.
 */
#ifndef SIM_HOST_FAULT_SERVER_H
#define SIM_HOST_FAULT_SERVER_H

#include "sim/host/fault/fault.h"

int sim_host_server_command(struct sim_host *host, uint8_t node, enum sim_fault_kind kind,
			    struct sim_error *err);
/* The fault that has stopped the server, or FAULT_NONE. */
enum sim_fault_kind sim_host_server_fault(const struct sim_host *host, uint8_t node);
/* Ends that fault without a log entry, because the node has lost power, is gone or has a program. */
void sim_host_forget_server_fault(struct sim_host *host, unsigned node);
/* Whether an entry of the event log is about such a server. */
bool sim_fault_is_on_server(const struct sim_fault *fault);

#endif
