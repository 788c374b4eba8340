#include "sim/tools/audit/simulate/gateway.h"

#include "common/base/gateway_timer.h"
#include "sim/base/json_text.h"
#include "sim/tools/audit/simulate/simulation.h"
#include "sim/tools/audit/simulate/sites.h"
#include "sim/topology/trunk_place.h"

#define CIRCUIT_AUTO 1

static unsigned first_node(const struct audit *a, size_t gateway, uint32_t lost)
{
	const uint32_t *nodes = a->ways[gateway].nodes;

	for (size_t i = 0; i < SIM_TOPOLOGY_MEMBERS && nodes[i]; i++)
		if (audit_has(audit_callmanagers(a) & ~lost, nodes[i]))
			return nodes[i];
	return 0;
}

unsigned audit_gateway_node(const struct audit *a, const struct audit_failure *f, size_t gateway)
{
	return first_node(a, gateway, f->callmanagers | audit_cut_off(f, a->ways[gateway].site));
}

int audit_gateway_wait_s(const struct audit *a, size_t gateway, unsigned node)
{
	const struct param_set *params = &a->params[node];

	if (db_gateway_is_mgcp(&a->topology->gateways[gateway]))
		return 0;
	return audit_seconds_after(0, gateway_timeout_ns(params, PARAM_H225_TCP_TIMER));
}

static bool can_fall_back(const struct audit *a, size_t gateway)
{
	return a->ways[gateway].srst && a->ways[gateway].site->srst;
}

static json_t *node_json(const struct audit *a, unsigned node)
{
	return sim_json_text(node ? audit_node(a, node) : NULL);
}

/* ---- connected calls ----------------------------------------------------------------- */

static json_t *outcome(const char *result, const char *text)
{
	return json_pack("{s:s, s:s, s:s}", "result", result, "simulated", result, "text", text);
}

/* An export lacks the router's settings, so their defaults prove nothing about a real gateway. */
static json_t *unknown(const char *simulated, const char *text)
{
	return json_pack("{s:s, s:s, s:s}", "result", "unknown", "simulated", simulated, "text",
			 text);
}

static json_t *h323_calls(struct audit *a, const struct db_gateway *g, unsigned node)
{
	const bool allowed = param_value(&a->params[node], PARAM_PRESERVE_H323_CALLS);
	size_t stated;

	if (allowed && g->preserve)
		return outcome("preserved", "are preserved");
	audit_query(a, "SELECT 1 FROM processconfig WHERE paramname = ?1",
		    param_def(PARAM_PRESERVE_H323_CALLS)->name, &stated);
	if (!allowed && stated)
		return outcome("dropped",
			       "drop, because Allow Peer to Preserve H.323 Calls is off");
	return unknown("dropped", allowed ? "drop unless the gateway has 'call preserve'"
					  : "drop unless both the gateway and CallManager are set "
					    "to preserve them");
}

/* For a call with a phone at the gateway's site, when both lose these nodes. */
static json_t *connected_calls(struct audit *a, size_t gateway, uint32_t lost)
{
	const struct db_gateway *g = &a->topology->gateways[gateway];
	const unsigned node = first_node(a, gateway, 0);
	const bool falls_back = can_fall_back(a, gateway);

	if (!first_node(a, gateway, ~lost))
		return json_null();
	if (!db_gateway_is_mgcp(g))
		return h323_calls(a, g, node);
	if (first_node(a, gateway, lost) || !db_gateway_is_isdn(g))
		return outcome("preserved", "are preserved");
	if (falls_back && g->circuit != CIRCUIT_AUTO)
		return outcome("dropped", "drop, because MGCP fallback restarts an ISDN circuit");
	return falls_back ? unknown("dropped", "drop at MGCP fallback if the circuit is ISDN")
			  : unknown("preserved",
				    "drop if the circuit is ISDN and the router has MGCP fallback");
}

json_t *audit_gateways_json(struct audit *a)
{
	json_t *list = json_array();

	for (size_t i = 0; i < a->topology->gateways_n; i++) {
		const struct audit_site *site = a->ways[i].site;
		const bool mgcp = db_gateway_is_mgcp(&a->topology->gateways[i]);
		const unsigned node = first_node(a, i, 0);
		const uint32_t remote = site->wan ? audit_cut_off(site->wan, site) : 0;

		json_array_append_new(
			list, json_pack("{s:o, s:s, s:o, s:o, s:o, s:o}", "name",
					sim_json_text(a->ways[i].name), "protocol",
					mgcp ? "MGCP" : "H.323", "site", sim_json_text(site->name),
					"node", node_json(a, mgcp ? node : 0), "node_failure",
					connected_calls(a, i, 1u << node), "wan_failure",
					connected_calls(a, i, remote)));
	}
	return list;
}

/* ---- MGCP registrations -------------------------------------------------------------- */

static void add_move(const struct audit *a, const struct audit_failure *f, size_t i, json_t *list)
{
	const unsigned from = first_node(a, i, 0), to = audit_gateway_node(a, f, i);
	const bool fallback = !to && can_fall_back(a, i);
	const int seconds = audit_seconds_after(0, gateway_silence_ns(a->params, true));

	if (from == to || !db_gateway_is_mgcp(&a->topology->gateways[i]))
		return;
	json_array_append_new(list,
			      json_pack("{s:o, s:o, s:o, s:b, s:o*}", "name",
					sim_json_text(a->ways[i].name), "from", node_json(a, from),
					"to", node_json(a, to), "fallback", fallback, "outage_s",
					to || fallback ? json_integer(seconds) : NULL));
}

json_t *audit_gateway_moves_json(const struct audit *a, const struct audit_failure *f)
{
	json_t *list = json_array();

	for (size_t i = 0; f->branch && i < f->wan->gateways.n; i++)
		add_move(a, f, f->wan->gateways.of[i], list);
	for (size_t i = 0; !audit_is_local(f) && i < a->topology->gateways_n; i++)
		add_move(a, f, i, list);
	return list;
}
