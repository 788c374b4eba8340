#include "sim/manage/live/state.h"

#include <stdlib.h>
#include <string.h>

#include "common/base/shell_text.h"
#include "sim/base/json_text.h"
#include "sim/manage/live/query.h"

/* The index of the word, or 0. */
static size_t index_of(const char *const *words, size_t n, const char *word)
{
	while (--n && strcmp(words[n], word) != 0)
		;
	return n;
}

static void take_device(struct live_device *d, const json_t *row)
{
	static const char *const statuses[] = { "", "Registered", "UnRegistered", "Rejected" };

	d->status = (enum live_status)index_of(statuses, 4, sim_json_string(row, "status"));
	snprintf(d->node, sizeof(d->node), "%s", sim_json_string(row, "node"));
	snprintf(d->address, sizeof(d->address), "%s", sim_json_string(row, "address"));
	d->reason = (int)live_number(row, "reason");
	d->time = live_number(row, "time");
}

int live_devices(struct manage_call *call, struct live_device *devices, size_t n,
		 struct sim_error *err)
{
	json_t *names = json_array(), *by_name, *result, *row;
	size_t i;

	for (i = 0; i < n; i++) {
		devices[i] = (struct live_device){ .name = devices[i].name };
		json_array_append_new(names, sim_json_text(devices[i].name));
	}
	result = live_ask(call, "devices", json_pack("{s:o, s:b}", "names", names, "current", 1),
			  err);
	if (!result)
		return -1;
	by_name = json_object();
	json_array_foreach(json_object_get(result, "rows"), i, row)
		json_object_set(by_name, sim_json_string(row, "name"), row);
	for (i = 0; i < n; i++)
		take_device(&devices[i], json_object_get(by_name, devices[i].name));
	json_decref(by_name);
	json_decref(result);
	return 0;
}

static void take_service(struct live_service *s, const json_t *row)
{
	s->is = sim_service_named(sim_json_string(row, "name"));
	for (enum sim_service_state i = 0; sim_service_state_name(i); i++)
		if (!strcmp(sim_service_state_name(i), sim_json_string(row, "state")))
			s->state = i;
	s->frozen = json_is_true(json_object_get(row, "frozen"));
	s->pid = (int)live_number(row, "pid");
	s->started = live_number(row, "started");
	s->uptime_s = live_number(row, "uptime");
}

int live_services(struct manage_call *call, const char *name, struct live_node *node,
		  struct sim_error *err)
{
	json_t *filter = json_pack("{s:o}", "node", sim_json_text(name ? name : ""));
	json_t *result = live_ask(call, "services", filter, err);
	const json_t *is = json_array_get(json_object_get(result, "nodes"), 0);
	const json_t *rows = json_object_get(result, "rows");

	memset(node, 0, sizeof(*node));
	if (!result)
		return -1;
	snprintf(node->name, sizeof(node->name), "%s", sim_json_string(is, "name"));
	snprintf(node->address, sizeof(node->address), "%s", sim_json_string(is, "address"));
	node->number = (int)live_number(is, "number");
	node->reachable = json_is_true(json_object_get(is, "reachable"));
	for (size_t i = 0; i < json_array_size(rows) && i < SIM_SERVICES_MAX; i++) {
		take_service(&node->services[node->services_n], json_array_get(rows, i));
		node->services_n += node->services[node->services_n].is != NULL;
	}
	json_decref(result);
	if (!node->number)
		return sim_fail(err, SIM_USAGE,
				"the cluster has no node '%.100s'; give a node's name or address",
				name ? name : "");
	return 0;
}

static int command(struct manage_call *call, const char *verb, json_t *args, struct sim_error *err)
{
	char *output = manage_command(call, verb, args, err);
	int result = output ? 0 : -1;

	free(output);
	return result;
}

static json_t *target(const struct live_node *node, const struct live_service *service)
{
	return json_pack("{s:o}", "target",
			 json_sprintf("%s:%s", node->name, service->is->program));
}

struct activation {
	const struct live_node *node;
	const struct live_service *service;
	bool active;
};

static int write_activation(struct manage_call *call, void *arg, struct db_error *err)
{
	const struct activation *a = arg;

	return db_set_service(call->db, a->node->name, (enum db_service)a->service->is->id,
			      a->active, err);
}

/* The command of rehome that ends a service in this way. */
static const char *command_for(enum sim_service_action action)
{
	if (action == SIM_SERVICE_STOP)
		return "term";
	return action == SIM_SERVICE_RESTART ? "restart" : "deactivate";
}

int live_check(const struct manage_call *call, const struct live_node *node,
	       const struct live_service *service, enum sim_service_action action,
	       struct sim_error *err)
{
	if (sim_service_check(service->is, service->state, action, err) < 0)
		return -1;
	if (service->is->app == SDL_APP_MANAGEMENT && node->number == call->options->node &&
	    action != SIM_SERVICE_START && action != SIM_SERVICE_ACTIVATE)
		return sim_fail(
			err, SIM_USAGE,
			"%s on %s is handling this request and cannot stop itself; send the "
			"request to another node, or run 'rehome %s %s management'",
			service->is->name, node->name, SHELL_WORD(command_for(action)),
			SHELL_ARGUMENTS(node->name));
	if (service->state == SIM_SERVICE_NOT_ACTIVATED && action != SIM_SERVICE_ACTIVATE &&
	    action != SIM_SERVICE_DEACTIVATE)
		return sim_fail(err, SIM_USAGE, "%s is not activated on %s; activate it first",
				service->is->name, node->name);
	return 0;
}

int live_control(struct manage_call *call, const struct live_node *node,
		 const struct live_service *service, enum sim_service_action action,
		 struct sim_error *err)
{
	struct activation activation = { node, service, action == SIM_SERVICE_ACTIVATE };
	bool runs = service->state == SIM_SERVICE_STARTED || service->state == SIM_SERVICE_STARTING;
	struct db_error e = { 0 };

	if (live_check(call, node, service, action, err) < 0)
		return -1;
	if (service->is->type == SIM_SERVICE_CDR_AGENT && action == SIM_SERVICE_RESTART)
		return command(
			call, "platform",
			json_pack("{s:s, s:o}", "node", node->name, "line",
				  json_sprintf("utils service restart %s", service->is->name)),
			err);
	if ((action == SIM_SERVICE_START && runs) ||
	    (action == SIM_SERVICE_ACTIVATE && !sim_service_is_deployable(service->is)))
		return 0;
	if (action == SIM_SERVICE_ACTIVATE || action == SIM_SERVICE_DEACTIVATE)
		return manage_write(call, write_activation, &activation, &e) < 0
			       ? sim_fail_db(err, NULL, &e)
			       : 0;
	/* A frozen program cannot shut down gracefully. */
	if (runs &&
	    command(call, service->frozen ? "kill" : "term", target(node, service), err) < 0)
		return -1;
	return action == SIM_SERVICE_STOP ? 0 : command(call, "start", target(node, service), err);
}
