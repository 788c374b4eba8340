#include "sim/host/service_alarm.h"

#include "common/base/quick_text.h"
#include "common/log/alarm_stamp.h"
#include "common/msg/address.h"
#include "sim/host/host_private.h"
#include "sim/host/service.h"
#include "sim/topology/topology.h"

/* ProcessID counts the starts of the service, so that it is the same in real and virtual time. The
 * Service Manager does not know the cluster's ID. */
static void raise_for(struct sim_host *host, const struct sim_program *program, enum alarm_id id,
		      const char *name)
{
	const struct sdl_pid service = {
		.node = program->node, .type = TYPE_LINK_ADMIN, .app = program->app, .inst = 1
	};
	struct sdl_record_entry entry = { .kind = SDL_REC_ALARM,
					  .node = SDL_HARNESS_NODE,
					  .app = SDL_APP_HARNESS,
					  .to = service,
					  .from = service,
					  .time_ns = sim_host_now(host) };
	char start[TEXT_DECIMAL_MAX + 1], line[ALARM_LINE_MAX];
	const struct alarm_param params[] = {
		{ "ServiceName", name },
		id == ALARM_ServiceFailed
			? (struct alarm_param){ "Reason", "Service stopped abruptly" }
			: (struct alarm_param){ "ProcessID", start },
	};
	struct alarm_origin origin;
	size_t len;

	if (program->node > SDL_NODES_MAX || host->ending)
		return;
	text_decimal(start, program->incarnation);
	alarm_origin_init(&origin, ALARM_SERVICE_MANAGER, "",
			  host->options.topology->nodes[program->node - 1].name);
	len = alarm_format(line, id, &origin, params, 2);
	if (host->logs_n && host->logs[0].record)
		sdl_record_append(host->logs[0].record, &entry, line, len);
	host->ops->alarm(host, host->service_alarms[program->node]++, line);
}

/* The management program is both the AXL service and Tomcat. */
static void raise_alarm(struct sim_host *host, const struct sim_program *program, enum alarm_id id)
{
	const struct sim_service *service;

	for (size_t i = 0; (service = sim_service_at(i)); i++)
		if (service->program && service->app == program->app)
			raise_for(host, program, id, service->name);
}

void sim_service_started(struct sim_host *host, const struct sim_program *program)
{
	raise_alarm(host, program, ALARM_ServiceStarted);
}

/* When the whole node fails, its Service Manager fails with it. */
void sim_service_ended(struct sim_host *host, const struct sim_program *program)
{
	if (!program->unplugged)
		raise_alarm(host, program,
			    sim_exited_with(program, 0) ? ALARM_ServiceStopped
							: ALARM_ServiceFailed);
}
