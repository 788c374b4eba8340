/* rehome why TRUNK, GATEWAY, ROUTE LIST, or a NUMBER that leaves the cluster. */
#include "sim/verb/show/why_private.h"

#include <sqlite3.h>
#include <string.h>

#include "callmanager/route/registry.h"
#include "common/db/db_message.h"
#include "sim/base/json_text.h"
#include "sim/topology/trunk_place.h"
#include "sim/verb/allow.h"
#include "sim/verb/show/outside_state.h"
#include "sim/verb/show/trunk_state.h"

static const struct sim_topology *topology_of(const struct sim_why *w)
{
	return sim_host_options(w->call->host)->topology;
}

/* ---- what an import left out ---------------------------------------------------------------- */

#define UNCHECKED                                                                                  \
	"SELECT name || iif(partition = '', '', '/' || partition) AS key, reason FROM "            \
	"rehomeunchecked WHERE "
#define OF_OBJECT(kinds) UNCHECKED "kind IN (" kinds ") AND name = ?1"
#define OF_PATTERN	 UNCHECKED "kind IN ('routepattern', 'translation') AND ltrim(key, '\\') = ?1"
/* The database lacks these objects. Only the digits before an @ can be compared. */
#define OF_MISSING_NUMBER                                                                          \
	UNCHECKED "(kind IN ('number', 'huntpilot') AND ltrim(name, '\\') = ?1)"                   \
		  " OR (kind IN ('routepattern', 'translation') AND name GLOB '*@*' AND ?1 GLOB"   \
		  " replace(replace(ltrim(substr(name, 1, instr(name, '@') - 1), '\\'), '.', "     \
		  "''), 'X', '?') || '*')"

/* Returns the number of rows. */
static size_t say_unchecked(struct sim_why *w, const char *sql, const char *name)
{
	struct db *db = sim_host_options(w->call->host)->db;
	sqlite3_stmt *rows = NULL;
	size_t n = 0;

	if (!db || sqlite3_prepare_v2(db_sqlite(db), sql, -1, &rows, NULL))
		return 0;
	sqlite3_bind_text(rows, 1, name, -1, SQLITE_STATIC);
	for (; sqlite3_step(rows) == SQLITE_ROW; n++)
		sim_why_say(w, "For %s, the import could not represent all of %s: %s.", w->name,
			    sqlite3_column_text(rows, 0), sqlite3_column_text(rows, 1));
	sqlite3_finalize(rows);
	return n;
}

/* ---- trunks --------------------------------------------------------------------------------- */

static void add_node(struct sim_table *table, const struct sim_why *w, const json_t *node)
{
	const json_t *destinations = json_object_get(node, "destinations"), *to;
	size_t i;

	if (!json_array_size(destinations))
		sim_table_row(table, "%s\t-\t-\t-\t%s", sim_json_string(node, "node"),
			      sim_json_string(node, "reason"));
	json_array_foreach(destinations, i, to) sim_table_row(
		table, "%s\t%s\t%s\t%s\t%s", sim_json_string(node, "node"),
		sim_json_string(to, "address"), sim_json_string(to, "state"),
		SIM_WHY_SINCE(w, json_integer_value(json_object_get(to, "since")) * 1000000),
		sim_json_string(to, "reason"));
}

static void show_calls(struct sim_why *w, const json_t *calls, bool channels)
{
	struct sim_table *table = sim_table_new();
	const json_t *call;
	size_t i;

	sim_table_row(table, "%s\tSTATE\tLINE\tOTHER PARTY", channels ? "CHANNEL" : "CALL");
	json_array_foreach(calls, i, call)
		sim_table_row(table, "%s\t%s\t%s\t%s", sim_json_string(call, "call"),
			      sim_json_string(call, "state"), sim_json_string(call, "line"),
			      sim_json_string(call, "party"));
	sim_why_show(w, channels ? "channels" : "calls", &table, "tttt");
}

static void say_blocked(void *w, const struct sim_blocked *blocked)
{
	sim_why_say(w, "The destination %s is blocked. To allow it, run:\n  %s", blocked->address,
		    blocked->command);
}

size_t sim_why_blocked(struct sim_why *w, const char *trunk)
{
	return sim_blocked_each(sim_host_options(w->call->host), trunk, say_blocked, w);
}

static void explain_trunk(struct sim_why *w, const struct cluster_state *view,
			  const struct db_trunk *trunk, const struct cluster_state *ports)
{
	json_t *state = sim_trunk_state(view, trunk), *node;
	struct sim_table *table = sim_table_new();
	struct state_explanation x = { .state = w->state };
	char ping[SIM_WHY_TEXT_SIZE] =
		"OPTIONS ping is off, so only a call finds a destination down";
	size_t i;

	if (trunk->ping.enabled)
		snprintf(ping, sizeof(ping),
			 "It pings each destination every %d s, or every %d s while it is down",
			 trunk->ping.up_s, trunk->ping.down_s);
	sim_why_say(w, "%s is a SIP trunk over %s, and its status is %s. %s.", trunk->name,
		    sim_json_string(state, "transport"), sim_json_string(state, "service"), ping);
	sim_why_sip_ports(w, ports, true);
	state_explain_trunk(&x, trunk->name, sim_trunk_nodes(topology_of(w), trunk));
	sim_why_say_all(w, &x);
	if (!sim_why_blocked(w, trunk->name) && trunk->ping.enabled)
		sim_why_say(
			w, "A destination that is down returns to service when it answers a ping.");
	sim_table_row(table, "NODE\tDESTINATION\tSTATE\tSINCE\tREASON");
	json_array_foreach(json_object_get(state, "nodes"), i, node) add_node(table, w, node);
	sim_why_show(w, "destinations", &table, "ttttt");
	if (json_array_size(json_object_get(state, "calls")))
		show_calls(w, json_object_get(state, "calls"), false);
	json_decref(state);
}

static void explain_gateway(struct sim_why *w, const struct cluster_state *view,
			    const struct db_gateway *gateway)
{
	json_t *state = sim_gateway_state(view, gateway), *node;
	struct state_explanation x = { .state = w->state };
	struct sim_table *table = sim_table_new();
	size_t i;

	sim_why_say(w, "%s is an %s gateway in pool %s, and its status is %s%s.", gateway->name,
		    sim_json_string(state, "transport"), gateway->pool,
		    sim_json_string(state, "service"), sim_service_remark(state));
	state_explain_gateway(&x, gateway->name);
	if (w->json && x.server && db_gateway_is_mgcp(gateway))
		json_object_set(w->json, "node", json_object_get(state, "at"));
	sim_why_say_all(w, &x);
	sim_table_row(table, "NODE\tSERVICE\tREASON");
	json_array_foreach(json_object_get(state, "nodes"), i, node)
		sim_table_row(table, "%s\t%s\t%s", sim_json_string(node, "node"),
			      sim_json_string(node, "service"), sim_json_string(node, "reason"));
	sim_why_show(w, "nodes", &table, "ttt");
	if (json_array_size(json_object_get(state, "channels")))
		show_calls(w, json_object_get(state, "channels"), true);
	if (json_array_size(json_object_get(state, "calls")))
		show_calls(w, json_object_get(state, "calls"), false);
	json_decref(state);
}

/* ---- route lists ---------------------------------------------------------------------------- */

static void add_group(struct sim_table *table, const struct cluster_state *view, const char *label,
		      const struct db_route_group *g)
{
	const char *order = g->algorithm == DB_TOP_DOWN ? "top down" : "circular";

	if (!g->trunks_n)
		sim_table_row(table, "%s\t%s\t-\t-", label, order);
	for (size_t i = 0; i < g->trunks_n; i++) {
		json_t *state = sim_member_state(view, g->trunks[i]);

		sim_table_row(table, "%s\t%s\t%s\t%s%s", label, order, g->trunks[i],
			      sim_json_string(state, "service"), sim_service_remark(state));
		json_decref(state);
	}
}

static void add_member(struct sim_why *w, struct sim_table *table, const struct cluster_state *view,
		       const char *member)
{
	const struct db_route_group *g;
	const char *pool;
	char label[3 * DB_NAME + 20];
	size_t n = 0;

	for (size_t at = 0; (g = sim_route_member_next(topology_of(w), member, &at, &pool)); n++) {
		if (pool)
			snprintf(label, sizeof(label), "%s (%s in pool %s)", g->name, member, pool);
		add_group(table, view, pool ? label : g->name, g);
		say_unchecked(w, OF_OBJECT("'routegroup'"), g->name);
	}
	if (!n)
		sim_table_row(table, "%s (set in no pool)\t-\t-\t-", member);
}

static void explain_list(struct sim_why *w, const struct cluster_state *view,
			 const struct db_route_list *list)
{
	json_t *state = sim_route_list_state(view, list);
	const char *reason = sim_json_string(state, "reason");
	struct sim_table *table = sim_table_new();

	sim_why_say(w, "The route list %s is %s%s.", list->name,
		    *reason ? "out of service, because " : "in service", reason);
	sim_table_row(table, "ROUTE GROUP\tORDER\tTRUNK\tSERVICE");
	for (size_t i = 0; i < list->route_groups_n; i++)
		add_member(w, table, view, list->route_groups[i]);
	sim_why_show(w, "trunks", &table, "tttt");
	json_decref(state);
}

static bool explain(struct sim_why *w, const char *name)
{
	const struct db_trunk *trunk;
	const struct db_gateway *gateway;
	const struct db_route_list *list;
	struct cluster_state *ports;

	if (!sim_topology_trunk(topology_of(w), name) &&
	    !sim_topology_gateway(topology_of(w), name) &&
	    !sim_topology_route_list(topology_of(w), name))
		return false;
	ports = sim_sip_ports(w->call->host);
	sim_why_read(w, NULL); /* time passes, so the topology can change */
	trunk = sim_topology_trunk(topology_of(w), name);
	list = sim_topology_route_list(topology_of(w), name);
	gateway = sim_topology_gateway(topology_of(w), name);
	say_unchecked(w, OF_OBJECT("'siptrunk', 'routelist'"),
		      trunk  ? trunk->name
		      : list ? list->name
			     : name);
	if (trunk)
		explain_trunk(w, w->state, trunk, ports);
	else if (gateway)
		explain_gateway(w, w->state, gateway);
	else if (list)
		explain_list(w, w->state, list);
	state_destroy(&ports);
	return trunk || gateway || list;
}

bool sim_why_trunk(struct sim_why *w)
{
	if (!explain(w, w->name))
		return false;
	sim_why_last_call(w);
	return true;
}

/* ---- numbers -------------------------------------------------------------------------------- */

struct analysis {
	struct cm_registry *registry;
	json_t *partitions; /* the keys are those that have a pattern; "" is none */
	size_t unchecked;   /* blocking patterns that an import could not represent */
};

static int load_pattern(void *arg, const struct db_pattern *row)
{
	struct analysis *a = arg;
	struct db_pattern_config config;

	db_pattern_config_make(&config, row);
	cm_registry_load(a->registry, &config.number);
	json_object_set_new(a->partitions, row->partition, json_true());
	return 0;
}

static int load_space(void *arg, const char *name, const char *partition)
{
	const struct analysis *a = arg;
	SearchSpaceConfig space = SEARCH_SPACE_CONFIG__INIT;

	space.name = (char *)name;
	space.partition = (char **)&partition;
	space.n_partition = partition && *partition;
	cm_registry_load_space(a->registry, &space);
	return 0;
}

/* trunk: that of a route pattern, or NULL. */
static const char *target_type(const struct sim_why *w, const char *trunk)
{
	if (!trunk)
		return "route list";
	return sim_topology_gateway(topology_of(w), trunk) ? "gateway" : "trunk";
}

/* The caller is not known, so the number is analyzed once for each partition. Returns the trunk or
 * route list, or NULL. */
static const char *analyze(struct sim_why *w, struct analysis *a, const char *partition,
			   json_t *told)
{
	struct cm_notes notes = { .n = 0 };
	const struct cm_query query = { .digits = w->name,
					.complete = true,
					.scope = { .partition = *partition ? partition : NULL },
					.notes = &notes };
	const struct cm_route route = cm_registry_route(a->registry, &query);
	const CallNote *last = notes.list[notes.n - 1];
	char key[DB_DN + DB_NAME];
	const char *target;

	snprintf(key, sizeof(key), "%s%s%s", last->pattern ? last->pattern : "",
		 last->partition ? "/" : "", last->partition ? last->partition : "");
	if (last->kind == NOTED(BLOCKED) && !json_object_get(told, key) &&
	    say_unchecked(w, OF_PATTERN, key)) {
		sim_why_say(w, "CallManagers reject calls to %s, which matches %s.", w->name, key);
		json_object_set_new(told, key, json_true());
		a->unchecked++;
	}
	if (route.result != DA_RESULT__DA_TRUNK)
		return NULL;
	if (json_object_get(told, key))
		return NULL;
	json_object_set_new(told, key, json_true());
	target = route.pattern->trunk ? route.pattern->trunk : route.pattern->route_list;
	sim_why_say(w, "%s matches the route pattern %s, which sends it to %s %s as %s.", w->name,
		    key, target_type(w, route.pattern->trunk), target, route.called);
	return target;
}

bool sim_why_routed_number(struct sim_why *w)
{
	struct db *db = sim_host_options(w->call->host)->db;
	const char *partition, *first = NULL;
	struct db_error unread;
	struct analysis a;
	json_t *told, *value;

	if (!db || strlen(w->name) >= CM_DN_SIZE)
		return false;
	a = (struct analysis){ .registry = cm_registry_new(0), .partitions = json_object() };
	told = json_object();
	cm_registry_load_begin(a.registry);
	db_each_search_space(db, load_space, &a, &unread);
	db_each_pattern(db, load_pattern, &a, &unread);
	cm_registry_load_end(a.registry);
	json_object_foreach(a.partitions, partition, value)
	{
		const char *target = analyze(w, &a, partition, told);

		first = first ? first : target;
	}
	if (!json_object_size(told))
		a.unchecked = say_unchecked(w, OF_MISSING_NUMBER, w->name);
	if (first && json_object_size(told) == 1)
		explain(w, first);
	json_decref(told);
	json_decref(a.partitions);
	cm_registry_destroy(&a.registry);
	return first || a.unchecked;
}
