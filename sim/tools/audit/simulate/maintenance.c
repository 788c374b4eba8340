#include "sim/tools/audit/simulate/maintenance.h"

#include <string.h>

#include "sim/host/fault/power.h"
#include "sim/tools/audit/simulate/simulation.h"
#include "sim/tools/audit/simulate/sites.h"

#define HOUR_NS (3600 * AUDIT_SECOND_NS)

/* ---- the order ----------------------------------------------------------------------- */

unsigned audit_publisher(const struct audit *a)
{
	unsigned node = 1;

	while (!*audit_node(a, node))
		node++;
	return node;
}

uint32_t audit_omitted_nodes(const struct audit *a)
{
	uint32_t nodes = audit_callmanagers(a) | audit_ctimanagers(a) | 1u << audit_publisher(a);

	for (size_t i = 0; i < a->steps_n; i++)
		nodes &= ~a->steps[i].nodes;
	return nodes;
}

/* The length of the first node in the list. A name can contain +, so the longest one is taken. */
static size_t name_length(struct audit *a, const char *list)
{
	size_t n = strcspn(list, ",");
	struct sim_error ignored;
	uint8_t node;

	while (memchr(list, '+', n) &&
	       audit_read_nodes(a, "", audit_format(a, "%.*s", (int)n, list), &node, 1, &ignored) <
		       0)
		n = (size_t)((const char *)memrchr(list, '+', n) - list);
	return n;
}

int audit_plan_maintenance(struct audit *a, const char *order, struct sim_error *err)
{
	struct audit_step step = { 0 };
	uint32_t listed = 0;

	a->steps = audit_alloc(a, AUDIT_NODES, sizeof(*a->steps));
	for (const char *c = order;; c++) {
		const size_t n = name_length(a, c);
		uint8_t node;

		if (strspn(c, " \t") >= n)
			return sim_fail(
				err, SIM_USAGE,
				"audit: --maintenance: a node name is missing in '%.100s'\n"
				"Give the order as NODE,NODE. NODE+NODE restarts two together.",
				order);
		if (audit_read_nodes(a, "maintenance", audit_format(a, "%.*s", (int)n, c), &node, 1,
				     err) < 0)
			return -1;
		if (audit_has(listed, node))
			return sim_fail(err, SIM_USAGE, "audit: --maintenance: %s is listed twice",
					audit_node(a, node));
		listed |= 1u << node;
		step.name = step.nodes ? audit_format(a, "%s + %s", step.name, audit_node(a, node))
				       : audit_node(a, node);
		step.nodes |= 1u << node;
		c += n;
		if (*c == '+')
			continue;
		step.down = (struct audit_failure){
			.name = audit_format(a, "restart of %s", step.name),
			.kind = "maintenance",
			.scope = AUDIT_SINGLE,
			.callmanagers = step.nodes & audit_callmanagers(a),
			.ctimanagers = step.nodes & audit_ctimanagers(a),
			.nodes = step.nodes,
			.step = &a->steps[a->steps_n],
		};
		a->steps[a->steps_n++] = step;
		step.nodes = 0;
		if (!*c)
			return 0;
	}
}

bool audit_step_loses(const struct audit *a, const struct audit_step *step, size_t device)
{
	return audit_healthy(a)->at[device] &&
	       (!step->down.state->at[device] || !step->after->at[device]);
}

size_t audit_bad_steps(const struct audit *a)
{
	size_t bad = 0;

	for (const struct audit_step *s = a->steps; s && s < a->steps + a->steps_n; s++)
		for (size_t i = 0; i < a->devices_n; i++)
			if (audit_step_loses(a, s, i)) {
				bad++;
				break;
			}
	return bad;
}

/* ---- the simulation ------------------------------------------------------------------ */

static bool belongs(const struct sim_program *p, const struct audit_step *step)
{
	return p->node < AUDIT_NODES && audit_has(step->nodes, p->node);
}

/* Waits until all programs of the step are in that state. */
static int await(struct audit_cluster *c, const struct audit_step *step, enum sim_state state,
		 struct sim_error *err)
{
	const int64_t end_ns = sim_host_now(c->host) + 4 * HOUR_NS;
	size_t n;
	const struct sim_program *programs = sim_host_programs(c->host, &n);

	for (const struct sim_program *p = programs; p < programs + n; p++)
		while (belongs(p, step) && p->state != state) {
			if (sim_host_now(c->host) > end_ns)
				return sim_fail(err, SIM_UNKNOWN, "%s is never %s", p->name,
						sim_state_name(state));
			if (audit_cluster_advance(c, AUDIT_SECOND_NS / 100, err) < 0)
				return -1;
		}
	return 0;
}

int audit_shut_down(struct audit_cluster *c, const struct audit_step *step, struct sim_error *err)
{
	size_t n;
	struct sim_program *programs = sim_host_programs(c->host, &n);

	for (struct sim_program *p = programs; p < programs + n; p++)
		if (belongs(p, step) && sim_host_term(c->host, p, err) < 0)
			return -1;
	/* The closes must reach the peers before the power is gone. */
	if (await(c, step, SIM_DOWN, err) < 0 ||
	    audit_cluster_advance(c, AUDIT_SECOND_NS / 100, err) < 0)
		return -1;
	for (uint8_t node = 1; node < AUDIT_NODES; node++)
		if (audit_has(step->nodes, node) && sim_host_power_off(c->host, node, err) < 0)
			return -1;
	return 0;
}

/* How long phones can take to ask for their return. One that waits for more than an hour in SRST counts
 * as not having returned. */
static int64_t return_ns(const struct audit_cluster *c, const struct audit_state *down)
{
	const struct audit *a = c->audit;
	struct param_set params;
	int64_t monitor_ns = 0;

	sim_host_params(c->host, 0, &params);
	for (size_t i = 0; i < a->devices_n; i++) {
		const int seconds = a->devices[i].pool->place->monitor_s;
		const int64_t ns = seconds < 0
					   ? param_ns(&params, PARAM_CONNECTION_MONITOR_DURATION)
					   : seconds * AUDIT_SECOND_NS;

		if (down->srst[i] && ns > monitor_ns)
			monitor_ns = ns < HOUR_NS ? ns : HOUR_NS;
	}
	return monitor_ns + audit_cluster_silence_ns(c) +
	       param_ns(&params, PARAM_STATION_STANDBY_KEEPALIVE_INTERVAL);
}

/* Keeping the nodes down for the test calls would distort the times, so a fork makes the calls. */
static int restart(struct audit_cluster *c, const struct audit_step *step, struct sim_error *err)
{
	const struct audit *a = c->audit;
	const int64_t began_ns = sim_host_now(c->host);
	struct audit_state *after = step->after;

	if (audit_fork_failure(c, &step->down, err) < 0 || audit_shut_down(c, step, err) < 0)
		return -1;
	for (uint8_t node = 1; node < AUDIT_NODES; node++)
		if (audit_has(step->nodes, node) && sim_host_boot(c->host, node, err) < 0)
			return -1;
	if (await(c, step, SIM_READY, err) < 0)
		return -1;
	after->ready_s = (sim_host_now(c->host) - began_ns) / AUDIT_SECOND_NS;
	if (audit_cluster_settle(c, return_ns(c, step->down.state), after, err) < 0)
		return -1;
	after->recovery_s = audit_measure(c, began_ns, after, after->recovery);
	for (size_t i = 0; i < a->devices_n && after->outage_s >= 0; i++) {
		const int64_t seconds = audit_seconds_after(began_ns, c->since_ns[i]);

		if (audit_step_loses(a, step, i) && (!after->at[i] || seconds > after->outage_s))
			after->outage_s = after->at[i] ? seconds : -1;
	}
	return 0;
}

int audit_maintain(struct audit_cluster *c, struct sim_error *err)
{
	for (size_t i = 0; i < c->audit->steps_n; i++)
		if (restart(c, &c->audit->steps[i], err) < 0)
			return -1;
	return 0;
}
