#include "sim/verb/show/live.h"

#include <stdlib.h>
#include <string.h>
#include <strings.h>

#include "common/db/db_record.h"
#include "sim/base/json_text.h"
#include "sim/host/fault/replication.h"
#include "sim/host/service.h"
#include "sim/phone/phone.h"
#include "sim/host/login.h"
#include "sim/state/state.h"
#include "sim/verb/show/metrics.h"
#include "sim/verb/show/platform.h"
#include "sim/verb/replication.h"

#define ANSWER_NS 2000000000LL

bool live_query_wants(const struct live_query *q, const char *member, const char *value)
{
	const char *wanted = json_string_value(json_object_get(q->filter, member));

	return !wanted || !strcasecmp(wanted, value);
}

json_t *live_query_row(struct live_query *q, struct live_query_node *node)
{
	json_t *row;

	node->found++;
	if (json_array_size(q->rows) >= q->limit)
		return NULL;
	row = json_pack("{s:o}", "node", sim_json_text(node->name));
	json_array_append_new(q->rows, row);
	return row;
}

/* ---- nodes ---- */

static bool reaches(const struct live_query *q, const struct sim_program *p)
{
	return p && sim_host_reaches(q->call->host, q->from ? q->from : p, p);
}

/* A node has no program for its platform. It responds if one of its programs does. If none is ready, it
 * responds unless the whole node was killed, frozen or powered off. */
static bool node_responds(const struct live_query *q, uint8_t node)
{
	size_t n;
	const struct sim_program *programs = sim_host_programs(q->call->host, &n);
	bool silent = false, ready = false;

	for (const struct sim_program *p = programs; p < programs + n; p++) {
		if (p->node != node)
			continue;
		if (p == q->from || reaches(q, p))
			return true;
		ready = ready || p->state == SIM_READY;
		silent = silent || p->state == SIM_FROZEN || (p->state == SIM_DOWN && p->unplugged);
	}
	return !ready && (!silent || sim_host_nodes_connected(
					     q->call->host, q->from ? q->from->node : node, node));
}

static bool is_node(const struct live_query *q, const char *text, const char *name, uint8_t number)
{
	char address[SIM_ADDRESS_SIZE];

	sim_host_address(q->call->host, number, address);
	return !text || !strcasecmp(text, name) || !strcmp(text, address) ||
	       ((!*text || !strcasecmp(text, "localhost")) && q->from && q->from->node == number);
}

static void choose_nodes(struct live_query *q)
{
	const struct sim_topology *t = sim_host_options(q->call->host)->topology;
	const char *wanted = json_string_value(json_object_get(q->filter, "node"));
	json_int_t from = json_integer_value(json_object_get(q->filter, "from"));

	if (from >= 1 && from <= SDL_NODES_MAX)
		q->from = sim_host_program_at(q->call->host, (uint8_t)from, SDL_APP_MANAGEMENT);
	for (size_t i = 0; i < t->nodes_n && i < SDL_NODES_MAX; i++) {
		uint8_t number = (uint8_t)(i + 1);
		const char *name = t->nodes[i].name;

		if (*name && is_node(q, wanted, name, number))
			q->nodes[q->nodes_n++] =
				(struct live_query_node){ .number = number,
							  .name = name,
							  .reachable = node_responds(q, number) };
	}
}

static json_t *describe_nodes(const struct live_query *q)
{
	json_t *nodes = json_array();

	for (const struct live_query_node *n = q->nodes; n < q->nodes + q->nodes_n; n++) {
		int64_t started_ns = sim_collected(q->collector, n->number)->started_ns;
		char address[SIM_ADDRESS_SIZE];

		sim_host_address(q->call->host, n->number, address);
		json_array_append_new(nodes, json_pack("{s:o, s:i, s:s, s:b, s:I, s:I}", "name",
						       sim_json_text(n->name), "number", n->number,
						       "address", address, "reachable",
						       n->reachable, "started",
						       sim_collector_time(q->collector, started_ns),
						       "found", (json_int_t)n->found));
		if (n->omitted)
			json_object_set_new(json_array_get(nodes, (size_t)(n - q->nodes)),
					    "omitted", json_true());
	}
	return nodes;
}

/* ---- services ---- */

static void add_service(struct live_query *q, struct live_query_node *node,
			const struct sim_service *service)
{
	struct sim_host *host = q->call->host;
	const struct sim_program *p =
		service->program ? sim_host_program_at(host, node->number, service->app) : NULL;
	struct sim_service_status s;
	json_t *row;

	if (!sim_service_status(host, node->number, service, &s))
		return;
	row = live_query_row(q, node);
	json_object_update_new(row, json_pack("{s:s, s:i, s:s, s:s}", "name", service->name, "id",
					      service->id, "program",
					      service->program ? service->program : "", "state",
					      sim_service_state_name(s.state)));
	if (s.state >= SIM_SERVICE_STARTING)
		json_object_update_new(
			row,
			json_pack("{s:b, s:i, s:I, s:I}", "frozen", s.frozen, "pid",
				  p ? (int)p->pid : 0, "started",
				  sim_collector_time(q->collector, s.started_ns), "uptime",
				  (json_int_t)((sim_host_now(host) - s.started_ns) / 1000000000)));
}

/* They are listed without the database, so that they can be controlled while it is locked. */
static int services(struct live_query *q)
{
	for (struct live_query_node *n = q->nodes; n < q->nodes + q->nodes_n; n++)
		for (size_t i = 0; n->reachable && sim_service_at(i); i++)
			add_service(q, n, sim_service_at(i));
	return 0;
}

/* ---- what a server is asked for ---- */

static struct sim_program *server(const struct live_query *q, const struct live_query_node *node,
				  uint16_t app)
{
	struct sim_program *p = sim_host_program_at(q->call->host, node->number, app);

	return reaches(q, p) ? p : NULL;
}

void live_query_put(struct live_query *q, struct live_query_node *n, const char *object,
		    const char *instance, const char *name, json_int_t value)
{
	if (live_query_wants(q, "object", object))
		json_object_update_new(live_query_row(q, n),
				       json_pack("{s:s, s:s, s:I, s:o*}", "object", object, "name",
						 name, "value", value, "instance",
						 *instance ? sim_json_text(instance) : NULL));
}

/* CUCM's names for music do not follow those of the other media resources. */
static const char *counter_of(const char *tally)
{
	return !strcmp(tally, "MOHResourceTotal")	? "MOHTotalUnicastResources"
	       : !strcmp(tally, "MOHResourceActive")	? "MOHUnicastResourceActive"
	       : !strcmp(tally, "MOHResourceAvailable") ? "MOHUnicastResourceAvailable"
							: tally;
}

static bool has_configured_bridge(const struct sim_topology *t)
{
	for (size_t i = 0; i < t->media_resources_n; i++)
		if (t->media_resources[i].type == DB_MEDIA_BRIDGE)
			return true;
	return false;
}

#define KEPT(key) json_integer_value(json_object_get(kept, key "\\"))
/* Rows of the same counter add up. */
static void tallies(struct live_query *q, struct live_query_node *n, json_t *kept)
{
	const bool media = KEPT("Rehome\\Bridges"); /* the same program runs the MTP */
	const bool bridge =
		media && !has_configured_bridge(sim_host_options(q->call->host)->topology);
	/* The streams of configured MTPs are not the built-in one's. */
	const json_int_t mtp_calls = KEPT("Cisco CallManager\\MTPResourceActive") -
				     KEPT("Cisco CallManager\\MTPResourceTotal") +
				     KEPT("Cisco CallManager\\MTPResourceAvailable");
	json_t *value;
	char object[61], name[61];
	const char *key;
	int at;

	json_object_foreach(kept, key, value)
	{
		if (sscanf(key, "%60[^\\]\\%60[^\\]\\%n", object, name, &at) == 2 &&
		    strcmp(object, COUNTER_OF_MGCP_ENDPOINT) != 0)
			live_query_put(q, n, object, key + at, counter_of(name),
				       json_integer_value(value));
	}
	for (const struct sim_registration *r = sim_collected(q->collector, n->number)->trunks; r;
	     r = r->hh.next) {
		const bool up = r->status == SIM_REGISTERED;

		if (r->sip) {
			live_query_put(q, n, "Cisco SIP", r->name, "CallsActive", 0);
		} else if (r->model == SIM_MODEL_H323) {
			live_query_put(q, n, "Cisco H323", r->name, "CallsActive", 0);
		} else if (r->model == SIM_MODEL_HUNT_LIST) {
			live_query_put(q, n, "Cisco Hunt Lists", r->name, "HuntListInService", up);
			live_query_put(q, n, COUNTER_OF_CALLMANAGER, "", "HuntListsInService", up);
		}
	}
	live_query_mgcp(q, n, kept);
	live_query_put(q, n, COUNTER_OF_CALLMANAGER, "", "SWConferenceResourceTotal",
		       bridge ? BRIDGE_PORTS : 0);
	live_query_put(
		q, n, COUNTER_OF_CALLMANAGER, "", "SWConferenceResourceAvailable",
		bridge * (BRIDGE_PORTS - KEPT("Cisco CallManager\\SWConferenceResourceActive")));
	live_query_put(q, n, COUNTER_OF_CALLMANAGER, "", "MTPResourceTotal",
		       media ? MTP_CALLS_MAX : 0);
	live_query_put(q, n, COUNTER_OF_CALLMANAGER, "", "MTPResourceAvailable",
		       media * (MTP_CALLS_MAX - mtp_calls));
}

static int counters(struct live_query *q)
{
	const bool tallied = json_is_true(json_object_get(q->filter, "tallies"));

	if (tallied)
		sim_collector_place(q->collector, true);
	for (struct live_query_node *n = q->nodes; n < q->nodes + q->nodes_n; n++) {
		struct platform p = { .call = q->call, .number = n->number };
		struct sim_door door = { 0 };
		uint16_t asked = 0;

		for (int id = 0; id < COUNTER_COUNT; id++) {
			const struct counter_def *def = counter_def((enum counter_id)id);
			uint16_t app = sim_counter_app(def);

			if (!live_query_wants(q, "object", def->object) || !server(q, n, app))
				continue;
			if (app != asked) {
				sim_door_free(&door);
				platform_ask(&p, app, SIM_DOOR_COUNTERS, &door);
				asked = app;
			}
			if (door.complete)
				live_query_put(q, n, def->object, "", def->name, door.counters[id]);
		}
		sim_door_free(&door);
		for (const struct sim_replication_counter *c = sim_replication_counters;
		     c->name && n->reachable &&
		     live_query_wants(q, "object", SIM_REPLICATION_CLASS);
		     c++)
			live_query_put(q, n, SIM_REPLICATION_CLASS, SIM_REPLICATION_INSTANCE,
				       c->name, c->value(q->call->host));
		if (n->reachable && json_object_get(q->filter, "object")) {
			const struct sim_login_counts c =
				sim_login_counts(q->call->host, n->number);

			live_query_put(q, n, SIM_LOGIN_CLASS, "", "LoginsSuccessful", c.logins);
			live_query_put(q, n, SIM_LOGIN_CLASS, "", "LogoutsSuccessful", c.logouts);
			live_query_put(q, n, SIM_LOGIN_CLASS, "",
				       "Total Login/LogoutRequestsAttempted", c.attempts);
		}
		if (tallied && server(q, n, SDL_APP_CALLMANAGER))
			platform_ask(&p, SDL_APP_CALLMANAGER, SIM_DOOR_TALLIES, &door);
		if (tallied && (n->reachable = door.complete))
			tallies(q, n, door.tallies);
		sim_door_free(&door);
	}
	return 0;
}

static json_t *text_of(const char *text)
{
	return sim_json_text(text ? text : "");
}

static int calls(struct live_query *q)
{
	for (struct live_query_node *n = q->nodes; n < q->nodes + q->nodes_n; n++) {
		struct cluster_state *s = state_new(q->call->host);

		n->reachable = server(q, n, SDL_APP_CALLMANAGER) &&
			       state_ask(s, state_program_at(s, n->number, SDL_APP_CALLMANAGER),
					 SIM_DOOR_ABOUT, ROLE_LEG, NULL, ANSWER_NS);
		STATE_EACH (leg, s, NULL, ROLE_LEG)
			if (n->reachable && leg->calls)
				json_object_update_new(
					live_query_row(q, n),
					json_pack("{s:o, s:o, s:o, s:o, s:s}", "pilot",
						  text_of(leg->details->pilot), "device",
						  text_of(leg->details->device), "number",
						  text_of(leg->calls->line), "partition",
						  text_of(leg->details->partition), "state",
						  leg->state));
		state_destroy(&s);
	}
	return 0;
}

/* ---- the command ---- */

static const struct {
	const char *name;
	int (*fill)(struct live_query *q);
	const char *filters; /* besides from, node and limit */
} tables[] = {
	{ "devices", live_query_devices,
	  "names addresses class model protocol status current history" },
	{ "providers", live_query_providers, "status ids addresses users" },
	{ "open-devices", live_query_open_devices, "status ids addresses users names" },
	{ "open-lines", live_query_open_lines, "status ids addresses users names numbers" },
	{ "services", services, "" },
	{ "counters", counters, "object tallies" },
	{ "calls", calls, "" },
};

static int check_filter(json_t *filter, const char *known, struct sim_error *err)
{
	char all[128], word[64];
	const char *key;
	json_t *value;

	if (!json_is_object(filter))
		return sim_fail(
			err, SIM_USAGE,
			"live: the filter must be a JSON object, such as {\"node\":\"ccm1\"}");
	snprintf(all, sizeof(all), " from node limit %s ", known);
	json_object_foreach(filter, key, value)
	{
		snprintf(word, sizeof(word), " %.60s ", key);
		if (!strstr(all, word))
			return sim_fail(err, SIM_USAGE,
					"live: this table has no filter '%.60s'; use one of:%s",
					key, all);
	}
	return 0;
}

int sim_do_live(struct sim_call *call)
{
	const char *text = call->args[1] ? call->args[1] : "{}";
	json_error_t unread;
	json_t *filter = sim_json_parse(text, strlen(text), 0, &unread);
	const json_t *limit = json_object_get(filter, "limit");
	struct live_query q = { .call = call, .filter = filter, .rows = json_array() };
	size_t t = 0;
	int result;

	while (strcmp(tables[t].name, call->args[0]) != 0)
		t++; /* it is one of the command's choices */
	q.limit = json_is_integer(limit) ? (size_t)json_integer_value(limit) : SIZE_MAX;
	result = check_filter(filter, tables[t].filters, call->err);
	if (result == 0) {
		q.collector = sim_collector(call->host);
		choose_nodes(&q);
		result = tables[t].fill(&q);
	}
	if (result == 0) {
		json_t *all = json_pack("{s:o, s:O}", "nodes", describe_nodes(&q), "rows", q.rows);

		json_dumpf(all, call->out, JSON_COMPACT);
		fputc('\n', call->out);
		json_decref(all);
	}
	json_decref(q.rows);
	json_decref(filter);
	return result;
}
