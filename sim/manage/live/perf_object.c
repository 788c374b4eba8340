/* The table of PerfMon's objects, and those that describe CallManager and CTIManager. */
#include "sim/manage/live/perf.h"

#include <stdlib.h>
#include <string.h>
#include <strings.h>

#include "common/base/e164.h"
#include "common/log/counter.h"
#include "sim/base/json_text.h"
#include "sim/host/login.h"
#include "sim/manage/live/query.h"
#include "sim/verb/replication.h"

#define LINE_NAME_SIZE (DB_NAME + DB_DN)
#define ABSENT	       "Always 0, because Rehome does not have this feature"

static const struct {
	const char *object, *names, *help;
} rows[] = {
#include "sim/manage/live/perf_counter.def"
};

void perf_set(json_t *values, const char *instance, const char *counter, long long value)
{
	if (!json_object_get(values, instance))
		json_object_set_new(values, instance, json_object());
	json_object_set_new(json_object_get(values, instance), counter, json_integer(value));
}

static json_t *ask(struct live_request *r, const char *table, const char *node, json_t *filter)
{
	json_object_update_new(filter, json_pack("{s:s*}", "node", node));
	return live_ask(r->call, table, filter, &r->err);
}

static int no_values(struct live_request *r, const struct perf_object *object, const char *node)
{
	return sim_fail(&r->err, SIM_FAILED,
			"%s has no values on %s: its service is not running, or is not responding",
			object->name, node);
}

static void add_instance(json_t *values, const struct perf_object *object, const char *instance)
{
	const bool known = json_object_get(values, instance);
	struct perf_counter counter;

	for (size_t i = 0; !known && perf_counter_at(object, i, &counter); i++)
		perf_set(values, instance, counter.name, 0);
}

static int sample_server(struct live_request *r, const struct perf_object *object, const char *node,
			 const json_t *instances, json_t *values)
{
	const bool tallied = strcmp(object->name, COUNTER_OF_CTIMANAGER) != 0;
	json_t *result = ask(r, "counters", node,
			     json_pack("{s:s, s:b}", "object", object->name, "tallies", tallied)),
	       *row;
	const bool runs = json_is_true(
		json_object_get(json_array_get(json_object_get(result, "nodes"), 0), "reachable"));
	size_t i;

	(void)instances;
	if (!result)
		return -1;
	if (!object->has_instances)
		add_instance(values, object, "");
	json_array_foreach(json_object_get(result, "rows"), i, row)
	{
		const char *instance = sim_json_string(row, "instance"),
			   *name = sim_json_string(row, "name");

		add_instance(values, object, instance);
		perf_set(values, instance, name,
			 live_number(json_object_get(values, instance), name) +
				 live_number(row, "value"));
	}
	json_decref(result);
	return i || (tallied && runs) ? 0 : no_values(r, object, node);
}

/* The devices among the names (consumed; NULL = all) that are registered at the node. */
static json_t *registered(struct live_request *r, const char *node, json_t *names)
{
	return ask(r, "devices", node,
		   json_pack("{s:s, s:o*}", "status", "Registered", "names", names));
}

static int sample_phones(struct live_request *r, const struct perf_object *object, const char *node,
			 const json_t *instances, json_t *values)
{
	json_t *alive = json_object(), *result = NULL, *row;
	size_t i;

	if (sample_server(r, object, node, NULL, alive) == 0)
		result = registered(r, node, json_deep_copy(instances));
	json_decref(alive);
	if (!result)
		return -1;
	json_array_foreach(json_object_get(result, "rows"), i, row)
	{
		if (strcmp(sim_json_string(row, "class"), "MediaResources") != 0)
			perf_set(values, sim_json_string(row, "name"), "CallsAttempted",
				 live_number(row, "calls"));
	}
	json_decref(result);
	return 0;
}

/* ---- Cisco Lines ---- */

static void line_name(char name[LINE_NAME_SIZE], const char *number, const char *partition)
{
	snprintf(name, LINE_NAME_SIZE, "%s%s%s", partition, *partition ? ":" : "", number);
}

/* by_device has an array of instances for each device. */
static void add_line(void *by_device, const char *const *columns)
{
	char name[LINE_NAME_SIZE];

	line_name(name, columns[1], columns[2]);
	if (!json_object_get(by_device, columns[0]))
		json_object_set_new(by_device, columns[0], json_array());
	json_array_append_new(json_object_get(by_device, columns[0]), sim_json_text(name));
}

/* Sets the counter of each line that is registered at the node to 0. */
static int list_lines(struct live_request *r, const char *node, const json_t *instances,
		      json_t *values)
{
	json_t *by_device = json_object(), *names = instances ? json_array() : NULL;
	json_t *result = NULL, *item, *line;
	const char *device;
	int rc = instances ? 0 : live_each_line(r->call, NULL, add_line, by_device, &r->err);
	size_t i, k;

	for (i = 0; rc == 0 && i < json_array_size(instances); i++) {
		const char *name = json_string_value(json_array_get(instances, i));
		const char *colon = strrchr(name, ':');

		rc = live_each_line(r->call, colon ? colon + 1 : name, add_line, by_device,
				    &r->err);
	}
	json_object_foreach(by_device, device, item)
		json_array_append_new(names, json_string(device));
	result = rc == 0 ? registered(r, node, json_incref(names)) : NULL;
	json_array_foreach(json_object_get(result, "rows"), i, item)
	{
		json_array_foreach(json_object_get(by_device, sim_json_string(item, "name")), k,
				   line) perf_set(values, json_string_value(line), "Active", 0);
	}
	rc = result ? 0 : -1;
	json_decref(result);
	json_decref(names);
	json_decref(by_device);
	return rc;
}

static int sample_lines(struct live_request *r, const struct perf_object *object, const char *node,
			const json_t *instances, json_t *values)
{
	json_t *calls = ask(r, "calls", node, json_object()), *row;
	const json_t *asked = json_array_get(json_object_get(calls, "nodes"), 0);
	size_t i;
	int rc;

	if (!calls)
		return -1;
	rc = json_is_true(json_object_get(asked, "reachable"))
		     ? list_lines(r, node, instances, values)
		     : no_values(r, object, node);
	json_array_foreach(json_object_get(calls, "rows"), i, row)
	{
		char name[LINE_NAME_SIZE];
		const json_t *line;

		line_name(name, sim_json_string(row, "number"), sim_json_string(row, "partition"));
		line = json_object_get(values, name);
		if (line)
			perf_set(values, name, "Active", live_number(line, "Active") + 1);
	}
	json_decref(calls);
	return rc;
}

/* Each hunt list, its answered calls and its available members. ?1 is [calls, devices]. */
#define NUMBER E164_SQL_PLAIN("dnorpattern")
static const char hunt_sql[] =
	"WITH c AS MATERIALIZED (SELECT value->>'device' AS dev, value->>'pilot' AS pilot, value"
	"->>'number' AS dn, value->>'partition' AS pt FROM json_each(?1, '$[0].rows')), l AS NOT "
	"MATERIALIZED (SELECT m.*, d.name AS dev, " NUMBER " AS dn, ifnull(p.name, '') AS pt FROM "
	"devicenumplanmap m" LIVE_LINE_DEVICE
	" AND d.pkid NOT IN rehomehlogdynamic JOIN numplan n ON n.pkid = "
	"m.fknumplan LEFT JOIN routepartition p ON p.pkid = n.fkroutepartition) SELECT name, "
	"(SELECT count(*) FROM l, c WHERE l.fkdevice = h.pkid AND pilot = rtrim(l.dn || '/' || "
	"l.pt, '/')), (SELECT count(DISTINCT fknumplan) FROM routelist r JOIN linegroupnumplanmap "
	"USING (fklinegroup) JOIN l USING (fknumplan) WHERE r.fkdevice = h.pkid AND +dev IN "
	"(SELECT value->>'name' FROM json_each(?1, '$[1].rows')) AND (NOT busytrigger OR "
	"busytrigger > (SELECT count(*) FROM c WHERE (dev, dn, pt) = (l.dev, l.dn, l.pt)))) "
	"FROM device h WHERE tkclass = 7";

static void add_hunt_list(void *values, const char *const *columns)
{
	if (!live_number(json_object_get(values, columns[0]), "HuntListInService"))
		return;
	perf_set(values, columns[0], "CallsActive", strtoll(columns[1], NULL, 10));
	perf_set(values, columns[0], "MembersAvailable", strtoll(columns[2], NULL, 10));
}

static int sample_hunt_lists(struct live_request *r, const struct perf_object *object,
			     const char *node, const json_t *instances, json_t *values)
{
	json_t *state = json_pack("[o, o]", ask(r, "calls", NULL, json_object()),
				  registered(r, NULL, NULL));
	char *text = json_dumps(state, JSON_COMPACT);
	int rc = text ? sample_server(r, object, node, instances, values) : -1;

	if (rc == 0)
		rc = live_each_row(r->call, hunt_sql, text, add_hunt_list, values, &r->err);
	free(text);
	json_decref(state);
	return rc;
}

/* ---- the table ---- */

const struct perf_object *perf_object_at(size_t i)
{
	static const struct perf_object servers[] = {
		{ COUNTER_OF_CALLMANAGER, false, sample_server },
		{ COUNTER_OF_SYSTEM, false, sample_server },
		{ COUNTER_OF_CTIMANAGER, false, sample_server },
		{ COUNTER_OF_SIP, false, sample_server },
		{ "Cisco Lines", true, sample_lines },
		{ "Cisco Phones", true, sample_phones },
		{ SIM_REPLICATION_CLASS, true, sample_server },
		{ "Cisco SIP", true, sample_server },
		{ "Cisco SIP Station", false, sample_server },
		{ "Cisco Hunt Lists", true, sample_hunt_lists },
		{ "Cisco MGCP Gateways", true, sample_server },
		{ "Cisco H323", true, sample_server },
		{ SIM_LOGIN_CLASS, false, sample_server },
		{ "Cisco Recording", false, sample_server },
		{ "Cisco MGCP PRI Device", true, sample_server },
		{ "Cisco MGCP T1CAS Device", true, sample_server },
	};
	static const struct perf_object *const machine[] = { &perf_memory, &perf_process,
							     &perf_processor };
	size_t n = sizeof(servers) / sizeof(servers[0]);

	if (i < n)
		return &servers[i];
	return i - n < sizeof(machine) / sizeof(machine[0]) ? machine[i - n] : NULL;
}

const struct perf_object *perf_object_named(const char *name)
{
	const struct perf_object *object;

	if (!strcasecmp(name, "Cisco CTIManager")) /* CUCM uses both spellings */
		name = COUNTER_OF_CTIMANAGER;
	for (size_t i = 0; (object = perf_object_at(i)); i++)
		if (!strcasecmp(object->name, name))
			break;
	return object;
}

static bool found(struct perf_counter *counter, const char *name, const char *help)
{
	snprintf(counter->name, sizeof(counter->name), "%.*s", (int)strcspn(name, ","), name);
	counter->help = help;
	return true;
}

bool perf_counter_at(const struct perf_object *object, size_t i, struct perf_counter *counter)
{
	for (enum counter_id id = 0; id < COUNTER_COUNT; id++)
		if (!strcmp(counter_def(id)->object, object->name) && i-- == 0)
			return found(counter, counter_def(id)->name, counter_def(id)->help);
	for (size_t k = 0; k < sizeof(rows) / sizeof(rows[0]); k++)
		for (const char *at = rows[k].names; at && !strcmp(rows[k].object, object->name);
		     at = strchr(at + 1, ','))
			if (i-- == 0)
				return found(counter, at + (*at == ','), rows[k].help);
	return false;
}

bool perf_counter_named(const struct perf_object *object, const char *name,
			struct perf_counter *counter)
{
	for (size_t i = 0; perf_counter_at(object, i, counter); i++)
		if (!strcasecmp(counter->name, name))
			return true;
	return false;
}

json_t *perf_nodes(struct live_request *r)
{
	json_t *result = live_ask(r->call, "services", json_pack("{s:i}", "limit", 0), &r->err);
	json_t *nodes = json_incref(json_object_get(result, "nodes"));

	json_decref(result);
	return nodes;
}

const json_t *perf_node(const struct live_request *r, const json_t *nodes, const char *host)
{
	const json_t *node;
	size_t i;

	json_array_foreach(nodes, i, node)
	{
		if (!strcasecmp(host, sim_json_string(node, "name")) ||
		    !strcmp(host, sim_json_string(node, "address")) ||
		    (!strcasecmp(host, "localhost") &&
		     live_number(node, "number") == r->call->options->node))
			return node;
	}
	return NULL;
}

json_t *perf_sample(struct live_request *r, const struct perf_object *object, const json_t *node,
		    const json_t *instances)
{
	json_t *values = json_object();

	if (object->sample(r, object, sim_json_string(node, "name"), instances, values) == 0)
		return values;
	json_decref(values);
	return NULL;
}
