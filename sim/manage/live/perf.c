/* PerfMon: the operations that need no session. */
#include "sim/manage/live/perf.h"

#include <stdlib.h>

#include "common/base/checked.h"
#include "common/base/xml_text.h"
#include "sim/manage/live/query.h"
#include "sim/manage/live/services.h"

#define CSTATUS_VALID	1
#define CSTATUS_INVALID 2

void perf_write_value(FILE *out, const char *ns, const char *tag, const char *path,
		      const json_t *value)
{
	fprintf(out, "<%1$s%2$s><%1$sName>", ns, tag);
	xml_text(out, path);
	fprintf(out,
		"</%1$sName><%1$sValue>%3$lld</%1$sValue><%1$sCStatus>%4$d</%1$sCStatus></"
		"%1$s%2$s>",
		ns, tag, json_integer_value(value), value ? CSTATUS_VALID : CSTATUS_INVALID);
}

static const char *field(const struct live_request *r, const char *name)
{
	const char *text = envelope_field(r->operation, name);

	return text ? text : "";
}

/* The node that the request's Host names, or NULL with r->err. */
static json_t *read_host(struct live_request *r)
{
	json_t *nodes = perf_nodes(r);
	const json_t *node = perf_node(r, nodes, field(r, "Host"));
	json_t *copy =
		json_is_true(json_object_get(node, "reachable")) ? json_deep_copy(node) : NULL;

	if (nodes && !node)
		sim_fail(&r->err, SIM_USAGE,
			 "the cluster has no node '%.100s'; give a node's name or address as Host",
			 field(r, "Host"));
	else if (node && !copy)
		sim_fail(&r->err, SIM_FAILED, "the node %s is not responding",
			 sim_json_string(node, "name"));
	json_decref(nodes);
	return copy;
}

static const struct perf_object *read_object(struct live_request *r, const char *name)
{
	const struct perf_object *object = perf_object_named(name);

	if (!object)
		sim_fail(&r->err, SIM_FAILED,
			 "Object '%.100s' not found; perfmonListCounter lists the objects", name);
	return object;
}

/* All values of the request's Object on its Host, or NULL with r->err. */
static json_t *sample(struct live_request *r, const struct perf_object **object)
{
	json_t *node, *values;

	*object = read_object(r, field(r, "Object"));
	node = *object ? read_host(r) : NULL;
	values = node ? perf_sample(r, *object, node, NULL) : NULL;
	json_decref(node);
	return values;
}

static int collect(struct live_request *r, const char *ns, const char *tag)
{
	const struct perf_object *object;
	json_t *values = sample(r, &object), *counters, *value;
	const char *instance, *counter;
	char path[PERF_PATH_MAX];

	if (!values)
		return -1;
	json_object_foreach(values, instance, counters)
	{
		json_object_foreach(counters, counter, value)
		{
			if (perf_path_format(path, field(r, "Host"), object->name, instance,
					     counter))
				perf_write_value(r->out, ns, tag, path, value);
		}
	}
	json_decref(values);
	return 0;
}

static int collect_object(struct live_request *r)
{
	return collect(r, "ns1:", "perfmonCollectCounterDataReturn");
}

static int list_instances(struct live_request *r)
{
	const struct perf_object *object;
	json_t *values = sample(r, &object), *counters;
	const char *instance;

	if (!values)
		return -1;
	json_object_foreach(values, instance, counters)
	{
		if (!*instance)
			continue;
		live_open(r->out, "perfmonListInstanceReturn");
		live_put(r->out, "Name", instance);
		live_close(r->out, "perfmonListInstanceReturn");
	}
	json_decref(values);
	return 0;
}

/* The two interfaces differ only in their tags. No name needs escaping. */
static int list_as(struct live_request *r, const char *ns, const char *tag, const char *item)
{
	json_t *node = read_host(r);
	const struct perf_object *object;
	struct perf_counter counter;

	for (size_t i = 0; node && (object = perf_object_at(i)); i++) {
		fprintf(r->out,
			"<%1$s%2$s><%1$sName>%3$s</%1$sName><%1$sMultiInstance>%4$s"
			"</%1$sMultiInstance><%1$sArrayOfCounter>",
			ns, tag, object->name, object->has_instances ? "true" : "false");
		for (size_t k = 0; perf_counter_at(object, k, &counter); k++)
			fprintf(r->out, "<%1$s%2$s><%1$sName>%3$s</%1$sName></%1$s%2$s>", ns, item,
				counter.name);
		fprintf(r->out, "</%1$sArrayOfCounter></%1$s%2$s>", ns, tag);
	}
	json_decref(node);
	return *r->err.text ? -1 : 0;
}

static int list_counters(struct live_request *r)
{
	return list_as(r, "ns1:", "perfmonListCounterReturn", "item");
}

static int describe_counter(struct live_request *r)
{
	const struct perf_object *object;
	struct perf_counter counter;
	struct perf_path path;

	if (!perf_path_parse(&path, field(r, "Counter")))
		return sim_fail(&r->err, SIM_USAGE,
				"Counter is '%.200s', but must have the form "
				"\\\\HOST\\OBJECT\\COUNTER or \\\\HOST\\OBJECT(INSTANCE)\\COUNTER",
				field(r, "Counter"));
	object = read_object(r, path.object);
	if (!object)
		return -1;
	if (!perf_counter_named(object, path.counter, &counter))
		return sim_fail(
			&r->err, SIM_FAILED,
			"Counter '%.100s' not found in %s; perfmonListCounter lists the counters",
			path.counter, object->name);
	live_put(r->out, "perfmonQueryCounterDescriptionReturn", counter.help);
	return 0;
}

/* ---- PerfmonPort, the older interface that Nagios checks use ---- */

static int port_collect_object(struct live_request *r)
{
	fputs("<ArrayOfCounterInfo>", r->out);
	if (collect(r, "", "ArrayOfCounterInfo") < 0)
		return -1;
	fputs("</ArrayOfCounterInfo>", r->out);
	return 0;
}

static int port_list_counters(struct live_request *r)
{
	fputs("<ArrayOfObjectInfo>", r->out);
	if (list_as(r, "", "ArrayOfObjectInfo", "ArrayOfCounter") < 0)
		return -1;
	fputs("</ArrayOfObjectInfo>", r->out);
	return 0;
}

/* ---- the services ---- */

#define RATE_FAULT                                                                                 \
	"Exceeded allowed rate for Perfmon information. Current allowed rate for perfmon "         \
	"information is"

static void handle(struct manage_call *call)
{
	static const struct live_operation operations[] = {
		{ "perfmonCollectCounterData", collect_object, MANAGE_MONITOR, NULL },
		{ "perfmonListCounter", list_counters, MANAGE_MONITOR, NULL },
		{ "perfmonListInstance", list_instances, MANAGE_MONITOR, NULL },
		{ "perfmonQueryCounterDescription", describe_counter, MANAGE_MONITOR, NULL },
		{ "perfmonOpenSession", perf_open_session, MANAGE_MONITOR, NULL },
		{ "perfmonAddCounter", perf_add_counters, MANAGE_MONITOR, NULL },
		{ "perfmonRemoveCounter", perf_remove_counters, MANAGE_MONITOR, NULL },
		{ "perfmonCollectSessionData", perf_collect_session, MANAGE_MONITOR, NULL },
		{ "perfmonCloseSession", perf_close_session, MANAGE_MONITOR, NULL },
		{ 0 },
	};
	static const struct live_interface perfmon = {
		.name = "PerfMon",
		.operations = operations,
		.rate = PARAM_PERFORMANCE_QUERIES_PER_MINUTE,
		.rate_fault = RATE_FAULT,
	};

	live_serve(call, &perfmon);
}

static void handle_port(struct manage_call *call)
{
	static const struct live_operation operations[] = {
		{ "perfmonCollectCounterData", port_collect_object, MANAGE_MONITOR, NULL },
		{ "perfmonListCounter", port_list_counters, MANAGE_MONITOR, NULL },
		{ 0 },
	};
	static const struct live_interface port = {
		.name = "PerfmonPort",
		.operations = operations,
		.rate = PARAM_PERFORMANCE_QUERIES_PER_MINUTE,
		.rate_fault = RATE_FAULT,
	};

	live_serve(call, &port);
}

static void *open_state(void)
{
	struct perf_state *state = checked_calloc(1, sizeof(*state));

	pthread_mutex_init(&state->mutex, NULL);
	state->sessions = json_object();
	state->baselines = json_object();
	return state;
}

static void close_state(void *arg)
{
	struct perf_state *state = arg;

	json_decref(state->sessions);
	json_decref(state->baselines);
	pthread_mutex_destroy(&state->mutex);
	free(state);
}

static const char wsdl[] =
#include "page/manage/live/perfmon.wsdl.inc"
	;

const struct manage_service live_perfmon = {
	.path = "/perfmonservice2/services/PerfmonService",
	.rights = MANAGE_MONITOR,
	.wsdl = wsdl,
	.handle = handle,
	.open = open_state,
	.close = close_state,
};

const struct manage_service live_perfmon_port = {
	.path = "/perfmonservice/services/PerfmonPort",
	.rights = MANAGE_MONITOR,
	.handle = handle_port,
	.open = open_state,
	.close = close_state,
};
