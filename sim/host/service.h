/*
 * service.h - the services of a node, for the shell, ControlCenter and the administration pages.
 *
 * Only a few services are programs. The others are part of the management program, or the harness
 * does their work for the node, and they have the state of that program or node.
 */
#ifndef SIM_HOST_SERVICE_H
#define SIM_HOST_SERVICE_H

#include "sim/host/host.h"

#define SIM_SERVICES_MAX  24
#define SIM_SERVICE_NO_ID (-1)

/* What provides a service. */
enum sim_service_type {
	SIM_SERVICE_PROGRAM,
	SIM_SERVICE_TOMCAT, /* the management program; listed only where that is activated */
	SIM_SERVICE_WEB,    /* the same, but where it is not activated, the node */
	SIM_SERVICE_NODE,
	SIM_SERVICE_CDR_AGENT, /* the node; it can also be restarted */
	SIM_SERVICE_PUBLISHER,
	SIM_SERVICE_MEDIA, /* a node that has a software media resource */
	SIM_SERVICE_ABSENT,
};

struct sim_service {
	const char *name, *group;
	enum sim_service_type type;
	int id;		     /* its row of typeservice, or SIM_SERVICE_NO_ID */
	uint16_t app;	     /* of the program that provides it, or 0 */
	const char *program; /* that is started and stopped for it, or NULL */
};

enum sim_service_state {
	SIM_SERVICE_NOT_ACTIVATED,
	SIM_SERVICE_FAILED,
	SIM_SERVICE_STOPPED, /* by a command */
	SIM_SERVICE_STARTING,
	SIM_SERVICE_STARTED,
};

struct sim_service_status {
	enum sim_service_state state;
	bool frozen;	    /* it still counts as started, because nothing has noticed */
	int64_t started_ns; /* while it is starting or started */
};

enum sim_service_action {
	SIM_SERVICE_START,
	SIM_SERVICE_STOP,
	SIM_SERVICE_RESTART,
	SIM_SERVICE_ACTIVATE,
	SIM_SERVICE_DEACTIVATE,
};

/* In the order of their names; NULL past the last. */
const struct sim_service *sim_service_at(size_t i);
/* Ignores case. NULL if there is none. */
const struct sim_service *sim_service_named(const char *name);
/* "not activated", "started", ...; NULL past the last state. */
const char *sim_service_state_name(enum sim_service_state state);
/* Whether it can be activated and deactivated. */
bool sim_service_is_deployable(const struct sim_service *service);

/* False if the node does not list the service. */
bool sim_service_status(struct sim_host *host, uint8_t node, const struct sim_service *service,
			struct sim_service_status *status);
/* Fails, with the reason, if Rehome cannot do that to such a service in that state. */
int sim_service_check(const struct sim_service *service, enum sim_service_state state,
		      enum sim_service_action action, struct sim_error *err);
/* Takes no time. The agent forgets its failures, and sends the waiting files at once. */
void sim_service_restart_cdr_agent(struct sim_host *host, uint8_t node);

#endif
