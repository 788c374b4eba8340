#include "sim/verb/show/trunk_state.h"
#include "common/base/media_type.h"
#include "common/base/srst.h"

#include <string.h>

#include "sdl/view/text.h"
#include "sim/base/json_text.h"
#include "sim/base/table.h"
#include "sim/host/fault/outside_cut.h"
#include "sim/host/fault/wan.h"
#include "sim/host/fault/wiring.h"
#include "sim/state/explain.h"
#include "sim/verb/allow.h"

#define CELL_SIZE 400

static const char *const service_names[SERVICES] = { "No Service", "Partial Service", "Unknown",
						     "Full Service" };

static const struct sim_topology *topology_of(const struct cluster_state *view)
{
	return sim_host_options(view->host)->topology;
}

/* NULL, with the reason, if the node's CallManager has not answered. */
static const struct state_program *answered(const struct cluster_state *view, unsigned node,
					    const char **reason)
{
	const struct state_program *known =
		state_program_at(view, (uint8_t)node, SDL_APP_CALLMANAGER);
	const struct sim_program *p = known ? known->is : NULL;

	if (!p || p->deactivated)
		*reason = "CallManager is not activated";
	else if (p->state == SIM_FROZEN)
		*reason = "CallManager is frozen";
	else if (p->state != SIM_READY)
		*reason = p->state == SIM_STARTING ? "CallManager is starting"
						   : "CallManager is down";
	else if (known->source != SOURCE_ANSWER)
		*reason = "CallManager does not answer";
	else
		return known;
	return NULL;
}

/* ---- trunks --------------------------------------------------------------------------------- */

static json_t *destination_of(const struct state_item *to)
{
	return json_pack("{s:o, s:s, s:I, s:s}", "address", sim_json_text(to->address), "state",
			 to->service == SERVICE_FULL   ? "up"
			 : to->service == SERVICE_NONE ? "down"
						       : "unknown",
			 "since", (json_int_t)(to->ns / 1000000), "reason", to->reason);
}

static void add_calls(const struct cluster_state *view, const struct state_program *server,
		      const char *name, enum state_role role, json_t *calls)
{
	STATE_EACH (p, view, name, role)
		if (p->program == server && p->calls)
			json_array_append_new(
				calls,
				json_pack("{s:s, s:s, s:o, s:o, s:s, s:o}", "call", p->calls->id,
					  "state",
					  state_enum_name(&cti_call_state__descriptor,
							  (int)p->calls->state),
					  "line", sim_json_text(p->calls->line), "party",
					  sim_json_text(p->calls->party), "gci", p->calls->gci,
					  "process",
					  json_sprintf("%u,%u,%u,%u", p->pid.node, p->pid.app,
						       p->pid.type, (unsigned)p->pid.inst)));
}

/* Calls go on at a node that no longer runs the trunk, so every node is searched for them. */
static enum state_service describe_node(const struct cluster_state *view, const char *trunk,
					unsigned node, json_t *nodes, json_t *calls)
{
	const char *reason = "the trunk has not started yet";
	const struct state_program *server = answered(view, node, &reason);
	json_t *destinations = json_array();
	enum state_service service = SERVICE_NONE;

	add_calls(view, server, trunk, ROLE_TRUNK_CALL, calls);
	STATE_EACH (p, view, trunk, ROLE_TRUNK) {
		if (p->program != server)
			continue;
		service = p->details->service;
		for (const struct state_item *to = p->details->items; to; to = to->next)
			json_array_append_new(destinations, destination_of(to));
		reason = json_array_size(destinations) ? "" : "the trunk has no destination";
		if (p->details->resetting)
			reason = "the trunk is being reset";
	}
	if (nodes)
		json_array_append_new(
			nodes, json_pack("{s:o, s:s, s:s, s:O}", "node",
					 sim_json_text(topology_of(view)->nodes[node - 1].name),
					 "service", service_names[service], "reason", reason,
					 "destinations", destinations));
	json_decref(destinations);
	return service;
}

json_t *sim_trunk_state(const struct cluster_state *view, const struct db_trunk *trunk)
{
	const struct sim_topology *t = topology_of(view);
	const uint32_t runs = sim_trunk_nodes(t, trunk);
	json_t *nodes = json_array(), *calls = json_array();
	size_t count[SERVICES] = { 0 };
	enum state_service service = SERVICE_FULL;

	for (unsigned node = 1; node <= t->nodes_n; node++)
		if (runs >> node & 1)
			count[describe_node(view, trunk->name, node, nodes, calls)]++;
		else
			describe_node(view, trunk->name, node, NULL, calls);
	if (count[SERVICE_NONE] == json_array_size(nodes))
		service = SERVICE_NONE;
	else if (count[SERVICE_NONE] || count[SERVICE_PARTIAL])
		service = SERVICE_PARTIAL;
	else if (count[SERVICE_UNKNOWN])
		service = SERVICE_UNKNOWN;
	return json_pack("{s:o, s:s, s:s, s:b, s:o, s:o}", "name", sim_json_text(trunk->name),
			 "service", service_names[service], "transport", trunk->udp ? "UDP" : "TCP",
			 "ping", trunk->ping.enabled, "nodes", nodes, "calls", calls);
}

/* ---- gateways ------------------------------------------------------------------------------- */

static bool describe_gateway(const struct cluster_state *view, const struct db_gateway *gateway,
			     unsigned node, json_t *nodes)
{
	const struct sim_topology *t = topology_of(view);
	const char *reason = "";
	const struct state_program *server = answered(view, node, &reason);

	if (server && sim_wan_between(view->host, sim_wan_site_of(view->host, (uint8_t)node),
				      sim_site_of_pool(t, gateway->pool, NULL)))
		reason = "a WAN link is down";
	if (server && sim_host_is_cut_outside(view->host, server->is, gateway->name))
		reason = "it is cut off";
	if (sim_host_is_unplugged(view->host, gateway->name))
		reason = "it is unplugged";
	json_array_append_new(nodes, json_pack("{s:o, s:s, s:s, s:[]}", "node",
					       sim_json_text(t->nodes[node - 1].name), "service",
					       service_names[*reason ? SERVICE_NONE : SERVICE_FULL],
					       "reason", reason, "destinations"));
	return !*reason;
}

/* The gateway's own view of its calls, which includes the preserved ones. */
static json_t *channels_of(const struct cluster_state *view, const char *gateway)
{
	json_t *channels = json_array();

	STATE_EACH (p, view, gateway, ROLE_CHANNEL)
		if (p->calls)
			json_array_append_new(
				channels,
				json_pack("{s:s, s:s, s:o, s:o, s:s}", "call", p->calls->id,
					  "state",
					  p->calls->preserved
						  ? "PRESERVED"
						  : state_enum_name(&cti_call_state__descriptor,
								    (int)p->calls->state),
					  "line", sim_json_text(p->calls->line), "party",
					  sim_json_text(p->calls->party), "gci", p->calls->gci));
	return channels;
}

static bool serves_router(const struct cluster_state *view, const char *gateway)
{
	struct state_explanation x = { .state = (struct cluster_state *)view };

	state_explain_gateway(&x, gateway);
	state_explanation_free(&x);
	return x.server && srst_is_router(x.server->node);
}

const char *sim_service_remark(const json_t *member)
{
	return json_is_true(json_object_get(member, "srst_only")) ? " (SRST only)" : "";
}

json_t *sim_gateway_state(const struct cluster_state *view, const struct db_gateway *gateway)
{
	const struct state_process *self = state_next(view, NULL, gateway->name, ROLE_GATEWAY);
	const uint8_t at = self ? self->at : 0;
	json_t *nodes = json_array(), *calls = json_array();
	uint32_t group[SIM_TOPOLOGY_MEMBERS];
	const size_t n = sim_gateway_nodes(topology_of(view), gateway, group);
	bool serves = false;
	size_t up = 0;

	for (size_t i = 0; i < n; i++)
		if (describe_gateway(view, gateway, group[i], nodes)) {
			serves |= at == group[i] || (self && self->phase == PHASE_STANDBY);
			up++;
		}
	for (const struct state_program *p = view->programs; p; p = p->next)
		if (p->source == SOURCE_ANSWER)
			add_calls(view, p, gateway->name, ROLE_GATEWAY_CALL, calls);
	return json_pack("{s:o, s:s, s:s, s:b, s:o, s:o, s:b, s:o, s:o, s:b}", "name",
			 sim_json_text(gateway->name), "service",
			 service_names[!serves	? SERVICE_NONE
				       : up < n ? SERVICE_PARTIAL
						: SERVICE_FULL],
			 "transport", db_gateway_is_mgcp(gateway) ? "MGCP" : "H.323", "ping", false,
			 "nodes", nodes, "calls", calls, "gateway", true, "at",
			 sim_json_text(at ? state_node_name(view, at).text : ""), "channels",
			 channels_of(view, gateway->name), "srst_only",
			 !serves && serves_router(view, gateway->name));
}

json_t *sim_member_state(const struct cluster_state *view, const char *name)
{
	const struct db_trunk *trunk = sim_topology_trunk(topology_of(view), name);
	const struct db_gateway *gateway = sim_topology_gateway(topology_of(view), name);

	if (trunk)
		return sim_trunk_state(view, trunk);
	return gateway ? sim_gateway_state(view, gateway) : NULL;
}

/* ---- route lists ---------------------------------------------------------------------------- */

/* Adds the group's trunks and gateways that `seen` lacks. Returns whether one of them has service. */
static bool add_members(const struct cluster_state *view, const struct db_route_group *g,
			json_t *seen, json_t *trunks)
{
	bool usable = false;

	for (size_t i = 0; i < g->trunks_n; i++) {
		json_t *member = json_object_get(seen, g->trunks[i])
					 ? NULL
					 : sim_member_state(view, g->trunks[i]);
		const char *service = sim_json_string(member, "service");

		if (!member)
			continue;
		usable = usable || strcmp(service, service_names[SERVICE_NONE]) != 0;
		json_array_append_new(trunks, json_pack("{s:O, s:s}", "name",
							json_object_get(member, "name"), "service",
							service));
		json_object_set_new(seen, g->trunks[i], member);
	}
	return usable;
}

/* What one call can try. Of a local route group, it gets only the trunks of the caller's pool. */
static json_t *choices_of(const struct sim_topology *t, const struct db_route_list *list)
{
	json_t *choices = json_array();

	for (size_t i = 0; i < list->route_groups_n; i++) {
		const struct db_route_group *g = sim_topology_route_group(t, list->route_groups[i]);

		if (!g)
			json_array_append_new(choices, json_sprintf("%s (per device pool)",
								    list->route_groups[i]));
		for (size_t k = 0; g && k < g->trunks_n; k++)
			json_array_append_new(choices, sim_json_text(g->trunks[k]));
	}
	return choices;
}

json_t *sim_route_list_state(const struct cluster_state *view, const struct db_route_list *list)
{
	const struct sim_topology *t = topology_of(view);
	json_t *nodes = json_array(), *trunks = json_array(), *seen = json_object();
	const struct db_route_group *g;
	const char *reason, *pool;
	bool usable = false, local = false;

	for (unsigned node = 1; node <= t->nodes_n; node++)
		if (sim_route_list_nodes(t, list) >> node & 1 && answered(view, node, &reason))
			json_array_append_new(nodes, sim_json_text(t->nodes[node - 1].name));
	for (size_t i = 0; i < list->route_groups_n; i++) {
		local = local || !sim_topology_route_group(t, list->route_groups[i]);
		for (size_t at = 0;
		     (g = sim_route_member_next(t, list->route_groups[i], &at, &pool));)
			usable = add_members(view, g, seen, trunks) || usable;
	}
	json_decref(seen);
	if (!list->enabled)
		reason = "it is disabled";
	else if (!json_array_size(nodes))
		reason = "no CallManager of its group is running";
	else if (!json_array_size(trunks))
		reason = local ? "no device pool gives its local route group a trunk or gateway"
			       : "it has no trunks";
	else if (!usable)
		reason = "none of its trunks has service";
	else
		reason = "";
	return json_pack("{s:o, s:b, s:s, s:o, s:o, s:o}", "name", sim_json_text(list->name),
			 "in_service", !*reason, "reason", reason, "nodes", nodes, "trunks", trunks,
			 "choices", choices_of(t, list));
}

/* ---- rehome status -------------------------------------------------------------------------- */

/* Joins strings, or one member of objects. */
static const char *joined(const json_t *array, const char *key, char cell[CELL_SIZE])
{
	struct sdl_text text = sdl_text_in(cell, CELL_SIZE);

	for (size_t i = 0; i < json_array_size(array); i++) {
		const json_t *element = json_array_get(array, i);

		sdl_text_put(&text, "%s%s", i ? ", " : "",
			     key ? sim_json_string(element, key) : json_string_value(element));
	}
	return json_array_size(array) ? cell : "-";
}

static const char *node_details(const json_t *node, char cell[CELL_SIZE])
{
	const json_t *destinations = json_object_get(node, "destinations");
	struct sdl_text text = sdl_text_in(cell, CELL_SIZE);

	for (size_t i = 0; i < json_array_size(destinations); i++) {
		const json_t *to = json_array_get(destinations, i);
		const char *state = sim_json_string(to, "state");

		sdl_text_put(&text, "%s%s", i ? ", " : "", sim_json_string(to, "address"));
		if (strcmp(state, "unknown") != 0)
			sdl_text_put(&text, " %s", state);
	}
	return json_array_size(destinations) ? cell : sim_json_string(node, "reason");
}

static void add_trunk(struct sim_table *table, const json_t *trunk)
{
	const json_t *nodes = json_object_get(trunk, "nodes");
	const char *service = sim_json_string(trunk, "service");
	const bool unpinged = !json_is_true(json_object_get(trunk, "ping")) &&
			      !strcmp(service, service_names[SERVICE_UNKNOWN]);
	const char *at = sim_json_string(trunk, "at");
	const json_t *channels = json_object_get(trunk, "channels");
	char cell[CELL_SIZE];

	for (size_t i = 0; i == 0 || i < json_array_size(nodes); i++) {
		const json_t *node = json_array_get(nodes, i);
		const char *details = node_details(node, cell);

		if (!*details && *at && !strcmp(at, sim_json_string(node, "node")))
			details = "registered";
		if (i == 0)
			sim_table_row(table, "%s\t%s%s\t%zu\t%s\t%s",
				      sim_json_string(trunk, "name"), service,
				      unpinged ? " (no ping)" : sim_service_remark(trunk),
				      json_array_size(channels ? channels
							       : json_object_get(trunk, "calls")),
				      node ? sim_json_string(node, "node") : "-", details);
		else
			sim_table_row(table, "\t\t\t%s\t%s", sim_json_string(node, "node"),
				      details);
	}
	if (strchr(at, ':')) /* a router */
		sim_table_row(table, "\t\t\t%s\tfallback", at);
}

static void add_route_list(struct sim_table *table, const json_t *list)
{
	const char *reason = sim_json_string(list, "reason");
	char nodes[CELL_SIZE], trunks[CELL_SIZE];

	sim_table_row(table, "%s\t%s\t%s\t%s\t%s", sim_json_string(list, "name"),
		      *reason ? "out of service" : "in service",
		      joined(json_object_get(list, "nodes"), NULL, nodes),
		      joined(json_object_get(list, "choices"), NULL, trunks), reason);
}

static void print_resources(const struct cluster_state *view, FILE *out)
{
	const struct sim_topology *t = topology_of(view);
	struct sim_table *table = sim_table_new();

	sim_table_row(table, "MEDIA RESOURCE\tTYPE\tRUNS ON\tREGISTERED WITH\tSTREAMS");
	for (const struct db_media_resource *r = t->media_resources;
	     r < t->media_resources + t->media_resources_n; r++) {
		const struct state_process *p = state_next(view, NULL, r->name, ROLE_RESOURCE);

		sim_table_row(table, "%s\t%s\t%s\t%s%s\t%u of %d", r->name,
			      media_type(r->type, r->node)->noun, r->node ? r->node : "hardware",
			      p && p->at ? state_node_name(view, p->at).text : "-",
			      p && p->phase == PHASE_OFF ? " (no power)" : "",
			      p ? p->details->streams : 0, r->capacity);
	}
	fputc('\n', out);
	sim_table_print(&table, out);
}

void sim_trunks_print(const struct cluster_state *view, FILE *out)
{
	const struct sim_topology *t = topology_of(view);
	struct sim_table *table;

	if (t->sip_trunks_n) {
		table = sim_table_new();
		sim_table_row(table, "TRUNK\tSERVICE\tCALLS\tNODE\tDESTINATIONS");
		for (size_t i = 0; i < t->sip_trunks_n; i++) {
			json_t *trunk = sim_trunk_state(view, &t->sip_trunks[i]);

			add_trunk(table, trunk);
			json_decref(trunk);
		}
		fputc('\n', out);
		sim_table_print(&table, out);
		sim_blocked_print(sim_host_options(view->host), out);
	}
	if (t->gateways_n) {
		table = sim_table_new();
		sim_table_row(table, "GATEWAY\tSERVICE\tCALLS\tNODE\t");
		for (size_t i = 0; i < t->gateways_n; i++) {
			json_t *gateway = sim_gateway_state(view, &t->gateways[i]);

			add_trunk(table, gateway);
			json_decref(gateway);
		}
		fputc('\n', out);
		sim_table_print(&table, out);
	}
	if (t->media_resources_n)
		print_resources(view, out);
	if (t->route_lists_n) {
		table = sim_table_new();
		sim_table_row(table, "ROUTE LIST\tSTATE\tRUNS ON\tTRUNKS\t");
		for (size_t i = 0; i < t->route_lists_n; i++) {
			json_t *list = sim_route_list_state(view, &t->route_lists[i]);

			add_route_list(table, list);
			json_decref(list);
		}
		fputc('\n', out);
		sim_table_print(&table, out);
	}
}
