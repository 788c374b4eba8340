/* service_alarm.h - the alarms that a node's Service Manager raises about the node's services. */
#ifndef SIM_HOST_SERVICE_ALARM_H
#define SIM_HOST_SERVICE_ALARM_H

#include "sim/host/host.h"

/* Both ignore programs that are not services of a node. */
void sim_service_started(struct sim_host *host, const struct sim_program *program);
void sim_service_ended(struct sim_host *host, const struct sim_program *program);

#endif
