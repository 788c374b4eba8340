#include "sim/host/service.h"

#include <string.h>
#include <strings.h>
#include <sys/param.h>

#include "sim/host/cdr.h"
#include "sim/host/fault/replication.h"
#include "sim/host/fault/server.h"
#include "sim/host/host_private.h"

#define NO_ID		SIM_SERVICE_NO_ID
#define PART_OF(type)	SIM_SERVICE_##type, NO_ID, 0, NULL
#define IN_TOMCAT(type) SIM_SERVICE_##type, NO_ID, SDL_APP_MANAGEMENT, NULL

static const struct sim_service services[] = {
	{ "A Cisco DB", "Platform Services", PART_OF(NODE) },
	{ "A Cisco DB Replicator", "Platform Services", PART_OF(NODE) },
	{ "Cisco AXL Web Service", "Database and Admin Services", SIM_SERVICE_PROGRAM,
	  DB_SERVICE_MANAGEMENT, SDL_APP_MANAGEMENT, "management" },
	{ "Cisco CDR Agent", "CDR Services", PART_OF(CDR_AGENT) },
	{ "Cisco CDR Repository Manager", "CDR Services", PART_OF(PUBLISHER) },
	{ "Cisco CTIManager", "CM Services", SIM_SERVICE_PROGRAM, DB_SERVICE_CTIMANAGER,
	  SDL_APP_CTIMANAGER, "ctimanager" },
	{ "Cisco CallManager", "CM Services", SIM_SERVICE_PROGRAM, DB_SERVICE_CALLMANAGER,
	  SDL_APP_CALLMANAGER, "callmanager" },
	{ "Cisco CallManager Admin", "Admin Services", IN_TOMCAT(TOMCAT) },
	{ "Cisco CallManager Serviceability", "System Services", IN_TOMCAT(TOMCAT) },
	{ "Cisco Database Layer Monitor", "DB Services", PART_OF(NODE) },
	{ "Cisco Extension Mobility", "CM Services", SIM_SERVICE_WEB, DB_SERVICE_MOBILITY,
	  SDL_APP_MANAGEMENT, NULL },
	{ "Cisco Extension Mobility Application", "CM Services", IN_TOMCAT(WEB) },
	{ "Cisco IP Voice Media Streaming App", "CM Services", SIM_SERVICE_MEDIA, 3, 0, NULL },
	{ "Cisco RIS Data Collector", "Performance and Monitoring", PART_OF(NODE) },
	{ "Cisco Tftp", "CM Services", SIM_SERVICE_ABSENT, DB_SERVICE_TFTP, 0, NULL },
	{ "Cisco Tomcat", "Platform Services", SIM_SERVICE_TOMCAT, NO_ID, SDL_APP_MANAGEMENT,
	  "management" },
	{ "Cisco WebDialer Web Service", "CTI Services", SIM_SERVICE_PROGRAM, DB_SERVICE_WEBDIALER,
	  SDL_APP_CTI, "webdialer" },
	{ "SOAP -Log Collection APIs", "SOAP Services", IN_TOMCAT(TOMCAT) },
	{ "SOAP -Performance Monitoring APIs", "SOAP Services", IN_TOMCAT(TOMCAT) },
	{ "SOAP -Real-Time Service APIs", "SOAP Services", IN_TOMCAT(TOMCAT) },
};
#define SERVICES (sizeof(services) / sizeof(services[0]))
static_assert(SERVICES <= SIM_SERVICES_MAX, "raise SIM_SERVICES_MAX");

const struct sim_service *sim_service_at(size_t i)
{
	return i < SERVICES ? &services[i] : NULL;
}

const struct sim_service *sim_service_named(const char *name)
{
	for (size_t i = 0; i < SERVICES; i++)
		if (!strcasecmp(services[i].name, name))
			return &services[i];
	return NULL;
}

const char *sim_service_state_name(enum sim_service_state state)
{
	static const char *const names[] = { "not activated", "failed", "stopped", "starting",
					     "started" };

	return state <= SIM_SERVICE_STARTED ? names[state] : NULL;
}

bool sim_service_is_deployable(const struct sim_service *service)
{
	return service->type == SIM_SERVICE_PROGRAM;
}

/* ---- state ---- */

static struct sim_service_status program_status(const struct sim_program *p)
{
	struct sim_service_status s = { .state = SIM_SERVICE_NOT_ACTIVATED };

	if (!p || p->deactivated)
		return s;
	s.frozen = p->state == SIM_FROZEN;
	s.started_ns = p->started_ns;
	if (p->state != SIM_DOWN)
		s.state = p->state == SIM_STARTING ? SIM_SERVICE_STARTING : SIM_SERVICE_STARTED;
	else /* A kill is a failure, even if a command has ordered it. */
		s.state = p->ordered && p->fate.how != SIM_KILLED ? SIM_SERVICE_STOPPED
								  : SIM_SERVICE_FAILED;
	return s;
}

/* After a fault of the whole node, it has the state of its healthiest program. */
static struct sim_service_status node_status(const struct sim_host *host, uint8_t node)
{
	struct sim_service_status best = { .state = SIM_SERVICE_NOT_ACTIVATED };
	int64_t started_ns = host->power.servers[node].since_ns;

	for (const struct sim_program *p = host->programs; p < host->programs + host->programs_n;
	     p++) {
		const struct sim_service_status s = program_status(p->node == node ? p : NULL);

		if (s.state > best.state)
			best = s;
		if (s.state == SIM_SERVICE_STARTED)
			started_ns = MIN(started_ns, s.started_ns);
	}
	if (sim_host_server_fault(host, node) == FAULT_TERM)
		return (struct sim_service_status){ .state = SIM_SERVICE_STOPPED };
	if (sim_host_server_fault(host, node) == FAULT_KILL)
		return (struct sim_service_status){ .state = SIM_SERVICE_FAILED };
	if (!sim_host_server_up(host, node) && best.state != SIM_SERVICE_NOT_ACTIVATED)
		return best;
	return (struct sim_service_status){ SIM_SERVICE_STARTED, false, started_ns };
}

/* Without a configured bridge, each CallManager's node has a built-in one. */
static bool has_media(struct sim_host *host, uint8_t node)
{
	const struct sim_topology *t = host->options.topology;
	bool built_in =
		program_status(sim_host_program_at(host, node, SDL_APP_CALLMANAGER)).state !=
		SIM_SERVICE_NOT_ACTIVATED;

	for (size_t i = 0; i < t->media_resources_n; i++) {
		const struct db_media_resource *r = &t->media_resources[i];

		if (r->node && !strcmp(r->node, t->nodes[node - 1].name))
			return true;
		built_in = built_in && r->type != DB_MEDIA_BRIDGE;
	}
	return built_in;
}

bool sim_service_status(struct sim_host *host, uint8_t node, const struct sim_service *service,
			struct sim_service_status *status)
{
	*status =
		program_status(service->app ? sim_host_program_at(host, node, service->app) : NULL);
	switch (service->type) {
	case SIM_SERVICE_PROGRAM:
	case SIM_SERVICE_ABSENT:
		break;
	case SIM_SERVICE_TOMCAT:
		return status->state != SIM_SERVICE_NOT_ACTIVATED;
	case SIM_SERVICE_WEB: /* Phones can also log in while the program starts. */
		if (status->state == SIM_SERVICE_NOT_ACTIVATED ||
		    status->state == SIM_SERVICE_STARTING)
			*status = node_status(host, node);
		break;
	case SIM_SERVICE_MEDIA:
		if (has_media(host, node))
			*status = node_status(host, node);
		break;
	case SIM_SERVICE_NODE:
	case SIM_SERVICE_CDR_AGENT:
	case SIM_SERVICE_PUBLISHER:
		*status = node_status(host, node);
		if (service->type == SIM_SERVICE_CDR_AGENT)
			status->started_ns = MAX(status->started_ns, host->cdr_agent_ns[node]);
		return service->type != SIM_SERVICE_PUBLISHER || node == sim_host_publisher(host);
	}
	return true;
}

/* ---- control ---- */

int sim_service_check(const struct sim_service *service, enum sim_service_state state,
		      enum sim_service_action action, struct sim_error *err)
{
	const bool deploys = action == SIM_SERVICE_ACTIVATE || action == SIM_SERVICE_DEACTIVATE;
	const bool starts = action == SIM_SERVICE_START || action == SIM_SERVICE_ACTIVATE;
	const bool restarts =
		action == SIM_SERVICE_RESTART && service->type == SIM_SERVICE_CDR_AGENT;
	const char *name = service->name;

	if (deploys ? sim_service_is_deployable(service) : service->program != NULL)
		return 0;
	if (state == SIM_SERVICE_STARTED && (starts || restarts))
		return 0;
	if (service->type == SIM_SERVICE_ABSENT)
		return sim_fail(err, SIM_USAGE, "Rehome does not run the service %s", name);
	if (service->type == SIM_SERVICE_MEDIA)
		return sim_fail(
			err, SIM_USAGE,
			"%s runs on the nodes that have software media resources, and cannot "
			"be controlled separately; 'rehome admin list mediaresource' lists "
			"the configured ones",
			name);
	if (service->type == SIM_SERVICE_WEB || service->type == SIM_SERVICE_TOMCAT)
		return sim_fail(
			err, SIM_USAGE,
			"%s is part of the node's web server, and cannot be controlled "
			"separately; where Cisco AXL Web Service is activated, control that",
			name);
	return sim_fail(err, SIM_USAGE, "%s starts and stops only with its node in Rehome%s", name,
			service->type == SIM_SERVICE_CDR_AGENT
				? "; while it runs, it can be restarted"
				: "");
}

void sim_service_restart_cdr_agent(struct sim_host *host, uint8_t node)
{
	struct sim_cdr_node *n = &host->cdr->nodes[node];

	n->send_ns = host->cdr_agent_ns[node] = sim_host_now(host);
	n->failures = 0;
	sim_cdr_advance(host);
}
