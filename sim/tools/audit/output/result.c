/* The result of an audit as JSON; docs/reference/audit.md describes the keys. */
#include "sim/tools/audit/findings/check.h"

#include <string.h>

#include "common/base/checked.h"
#include "sim/base/json_text.h"
#include "sim/tools/audit/simulate/maintenance.h"
#include "sim/tools/audit/simulate/service.h"

static json_t *node_name(const struct audit *a, unsigned node)
{
	return node ? sim_json_text(audit_node(a, node)) : json_null();
}

static json_t *integer(size_t n)
{
	return json_integer((json_int_t)n);
}

/* ---- one failure --------------------------------------------------------------------- */

/* For the healthy cluster, every device counts as moving from nowhere to its node. */
static json_t *moves_json(const struct audit *a, const struct audit_failure *f)
{
	json_t *devices[AUDIT_NODES][AUDIT_NODES] = { 0 }, *moves = json_array();

	AUDIT_EACH_INDEX (i, audit_affected(a, f)) {
		unsigned from = f->scope == AUDIT_HEALTHY ? 0 : audit_before(a, f)->at[i];
		unsigned to = audit_at(a, f->state, i);

		if (!to || from == to)
			continue;
		if (!devices[from][to])
			devices[from][to] = json_array();
		json_array_append(devices[from][to], a->devices[i].name);
	}
	for (unsigned from = 0; from < AUDIT_NODES; from++)
		for (unsigned to = 0; to < AUDIT_NODES; to++)
			if (devices[from][to])
				json_array_append_new(moves, json_pack("{s:o, s:o, s:o}", "from",
								       node_name(a, from), "to",
								       node_name(a, to), "devices",
								       devices[from][to]));
	return moves;
}

static json_t *lost_json(const struct audit *a, const struct audit_failure *f)
{
	json_t *names = json_array();

	AUDIT_EACH_INDEX (i, audit_affected(a, f))
		if (audit_lost(a, f, i))
			json_array_append(names, a->devices[i].name);
	return names;
}

/* Only the pools that the failure affects. */
static json_t *pools_json(const struct audit *a, const struct audit_failure *f)
{
	struct effect {
		size_t moved, lost, srst;
		uint32_t to;
	} * effects;
	size_t first = a->pools_n, end = 0; /* the range of the pools of its devices */
	json_t *pools = json_array();

	AUDIT_EACH_INDEX (i, audit_affected(a, f)) {
		const size_t pool = (size_t)(a->devices[i].pool - a->pools);

		first = pool < first ? pool : first;
		end = pool < end ? end : pool + 1;
	}
	if (!end)
		return pools;
	effects = checked_calloc(end - first, sizeof(*effects));
	AUDIT_EACH_INDEX (i, audit_affected(a, f)) {
		struct effect *e = &effects[a->devices[i].pool - &a->pools[first]];
		unsigned at = audit_at(a, f->state, i);

		e->lost += audit_lost(a, f, i);
		e->srst += audit_in_srst(a, f->state, i);
		if (at && at != audit_before(a, f)->at[i]) {
			e->moved++;
			e->to |= 1u << at;
		}
	}
	for (size_t i = 0; i < end - first; i++) {
		json_t *to;

		if (!effects[i].moved && !effects[i].lost && !effects[i].srst)
			continue;
		to = json_array();
		for (unsigned node = 1; node < AUDIT_NODES; node++)
			if (audit_has(effects[i].to, node))
				json_array_append_new(to, node_name(a, node));
		json_array_append_new(pools, json_pack("{s:o, s:o, s:o, s:o, s:o}", "name",
						       sim_json_text(a->pools[first + i].name),
						       "moved", integer(effects[i].moved), "to", to,
						       "out_of_service", integer(effects[i].lost),
						       "in_srst", integer(effects[i].srst)));
	}
	free(effects);
	return pools;
}

/* A service that does not run has no load. */
static json_t *gauge(bool runs, int64_t value, int64_t limit)
{
	return runs ? json_pack("{s:I, s:I}", "value", (json_int_t)value, "limit",
				(json_int_t)limit)
		    : json_null();
}

static json_t *load_json(const struct audit *a, const struct audit_failure *f)
{
	json_t *list = json_array();

	for (unsigned node = 1; node <= a->topology->nodes_n; node++) {
		const struct audit_load *load = &f->state->load[node], *limit = &a->limits[node];
		bool calls = audit_has(audit_callmanagers(a) & ~f->callmanagers, node);
		bool cti = audit_has(audit_ctimanagers(a) & ~f->ctimanagers, node);

		if (calls || cti)
			json_array_append_new(
				list, json_pack("{s:o, s:o, s:o, s:o}", "node", node_name(a, node),
						"registered_devices",
						gauge(calls, load->registered, limit->registered),
						"cti_devices",
						gauge(cti, load->devices_open, limit->devices_open),
						"cti_connections",
						gauge(cti, load->connections, limit->connections)));
	}
	return list;
}

/* Only the applications that the failure affects. */
static json_t *app_states_json(const struct audit *a, const struct audit_failure *f)
{
	json_t *list = json_array();

	for (size_t i = 0; i < a->apps_n; i++) {
		const struct audit_app_state *now = &f->state->apps[i];
		const struct audit_app_state *before = &audit_before(a, f)->apps[i];
		size_t lost = before->in_service > now->in_service
				      ? before->in_service - now->in_service
				      : 0;

		if (f->scope == AUDIT_HEALTHY || lost || now->ctimanager != before->ctimanager)
			json_array_append_new(
				list,
				json_pack("{s:o, s:b, s:o, s:b, s:o}", "name",
					  sim_json_text(a->apps[i].name), "in_service",
					  now->ctimanager != 0, "ctimanager",
					  node_name(a, now->ctimanager), "moved",
					  now->ctimanager && now->ctimanager != before->ctimanager,
					  "devices_lost", integer(lost)));
	}
	return list;
}

static json_t *programs_json(struct audit *a, const struct audit_failure *f)
{
	json_t *list = json_array();

	for (unsigned node = 1; node <= a->topology->nodes_n; node++)
		for (int cti = 0; cti < 2; cti++)
			if (audit_has(cti ? f->ctimanagers : f->callmanagers, node))
				json_array_append_new(list,
						      sim_json_text(audit_format(
							      a, "%s:%s", audit_node(a, node),
							      cti ? "ctimanager" : "callmanager")));
	return list;
}

static json_t *failure_json(struct audit *a, const struct audit_failure *f, const json_t *healthy)
{
	json_t *json = json_pack("{s:o, s:s, s:o, s:o, s:o, s:o, s:o, s:o}", "name",
				 sim_json_text(f->name), "kind", f->kind, "programs",
				 programs_json(a, f), "moves", moves_json(a, f), "out_of_service",
				 lost_json(a, f), "pools", pools_json(a, f), "load",
				 load_json(a, f), "applications", app_states_json(a, f));

	audit_describe_calls(a, f, healthy, json);
	audit_describe_outage(a, f, json);
	if (f->scope != AUDIT_HEALTHY && f->state->recovery_s)
		json_object_set_new(json, "recovery_s", json_integer(f->state->recovery_s));
	return json;
}

/* ---- the configuration --------------------------------------------------------------- */

static void describe_configuration(struct audit *a, json_t *result)
{
	static const char *const sources[] = { "assumed", "topology", "option" };
	json_t *nodes = json_array(), *pools = json_array(), *apps = json_array();
	json_t *excluded = json_array();

	for (unsigned node = 1; node <= a->topology->nodes_n; node++)
		if (*audit_node(a, node))
			json_array_append_new(nodes, node_name(a, node));
	for (const struct audit_pool *p = a->pools; p < a->pools + a->pools_n; p++)
		if (p->devices_n)
			json_array_append_new(pools, json_pack("{s:o, s:o, s:o}", "name",
							       sim_json_text(p->name), "group",
							       sim_json_text(p->group->name),
							       "devices", integer(p->devices_n)));
	for (const struct audit_app *app = a->apps; app < a->apps + a->apps_n; app++)
		json_array_append_new(apps, json_pack("{s:o, s:o, s:o, s:o, s:s}", "name",
						      sim_json_text(app->name), "user",
						      sim_json_text(app->user), "devices",
						      integer(app->devices_n), "ctimanagers",
						      audit_app_ctimanagers(a, app),
						      "ctimanagers_from", sources[app->source]));
	for (const struct audit_device *d = a->devices; d && d < a->devices + a->devices_n; d++)
		if (d->excluded)
			json_array_append_new(excluded, json_pack("{s:O, s:s}", "device", d->name,
								  "reason", d->excluded));
	json_object_update_new(result, json_pack("{s:o, s:o, s:o, s:o, s:o}", "nodes", nodes,
						 "devices", integer(a->devices_n), "pools", pools,
						 "applications", apps, "not_simulated", excluded));
}

/* A sentence about the objects that an import had to invent, or NULL. */
static const char *placeholders(struct audit *a)
{
	size_t n;
	const char **row =
		audit_query(a,
			    "SELECT kind || ' ' || min(name) || iif(count(*) > 1, ' and ' || "
			    "(count(*) - 1) || ' more', '') FROM rehomeplaceholder "
			    "WHERE kind <> 'sipprofile' GROUP BY kind",
			    NULL, &n);
	const char *list = n ? row[0] : NULL;

	for (size_t i = 1; i < n; i++)
		list = audit_format(a, "%s; %s", list, row[i]);
	return n ? audit_format(a,
				"The export was incomplete, so the import invented these objects: "
				"%s. The results do not describe the real cluster until you import "
				"the missing files.",
				list)
		 : NULL;
}

/* Whether the limit is the default, and matters. */
static bool default_limit(struct audit *a)
{
	const struct param_def *limit = param_def(PARAM_MAX_REGISTERED_DEVICES);
	size_t n;

	audit_query(a, "SELECT 1 FROM processconfig WHERE paramname = ?1", limit->name, &n);
	return !n && (int64_t)a->devices_n > limit->value;
}

static json_t *assumptions_json(struct audit *a)
{
	const char *invented = placeholders(a);
	bool assumed = false, unowned = false, sites = false, outside = false;
	json_t *list = json_array();

	for (const struct audit_app *app = a->apps; app < a->apps + a->apps_n; app++) {
		assumed = assumed || app->source == AUDIT_ASSUMED;
		unowned = unowned || !app->user;
	}
	for (size_t i = 0; i < a->failures_n; i++)
		sites = sites || !strcmp(a->failures[i].kind, "site");
	for (size_t i = 0; i < a->devices_n; i++)
		outside = outside || a->devices[i].is->outside;

	const struct {
		bool holds;
		const char *text;
	} all[] = {
		{ assumed,
		  "The configuration does not say which CTIManagers an application uses. The audit "
		  "assumes two, preferably from the CallManager group of its devices. Give the "
		  "real "
		  "ones with --ctimanagers USER=NODE,NODE." },
		{ a->apps_n > 0, "Each application opens all of its user's devices, accepts calls, "
				 "and reopens its devices after a failover." },
		{ unowned,
		  "Some CTI ports or route points belong to no user in Standard CTI Enabled. "
		  "The audit opens them as the application (no user)." },
		{ outside,
		  "Each outside phone is set up with every node of its group. A third-party "
		  "phone that knows only one node does not fail over." },
		{ default_limit(a), "The configuration does not set Maximum Number of Registered "
				    "Devices, so the default applies." },
		{ sites, "A site outage stops the site's servers. Its phones can still reach the "
			 "other servers." },
	};

	for (size_t i = 0; i < sizeof(all) / sizeof(all[0]); i++)
		if (all[i].holds)
			json_array_append_new(list, json_string(all[i].text));
	if (invented)
		json_array_append_new(list, sim_json_text(invented));
	return list;
}

/* ---- the whole ----------------------------------------------------------------------- */

static json_t *finding_json(const struct audit_finding *k)
{
	static const char *const severities[] = { "critical", "warning", "note" };
	const struct audit_finding *root = k;
	json_t *failures = json_array(), *json;

	AUDIT_EACH_FAILURE (f, k->failures)
		json_array_append_new(failures, sim_json_text(f->name));
	while (root->cause)
		root = root->cause;
	json = json_pack("{s:s, s:s, s:o, s:O, s:b, s:o, s:O, s:o, s:o, s:O, s:O, s:o}", "severity",
			 severities[k->severity], "kind", k->kind, "subject",
			 sim_json_text(k->subject), "about", k->about, "emergency", k->emergency,
			 "summary", sim_json_text(k->summary), "devices", k->devices, "failures",
			 failures, "advice", sim_json_text(k->advice), "commands", k->commands,
			 "cucm", k->cucm, "scenario", sim_json_text(k->path));
	json_object_update_new(
		json,
		json_pack("{s:o, s:s, s:s?, s:o, s:o, s:o, s:b}", "number", integer(k->number),
			  "check", k->check->name, "source", k->check->source, "objects",
			  json_array_size(k->objects) ? json_incref(k->objects)
						      : json_pack("[o]", sim_json_text(k->subject)),
			  "caused_by", root == k ? json_null() : integer(root->number), "settle",
			  sim_json_text(k->settle), "placeholder", k->undefined));
	json_object_set(json, "fix", k->fix ? k->fix : json_null());
	return json;
}

static json_t *findings_json(const struct audit *a)
{
	json_t *list = json_array();

	for (const struct audit_finding *k = a->findings; k; k = k->next)
		json_array_append_new(list, finding_json(k));
	return list;
}

static const char *source_kind(const struct audit *a)
{
	if (a->cluster)
		return "cluster";
	return a->on_database ? "database" : "topology";
}

json_t *audit_result(struct audit *a)
{
	const char *caveat =
		placeholders(a) ? " The configuration has placeholders; see the assumptions." : "";
	json_t *healthy = failure_json(a, a->failures, NULL), *failures = json_array(), *result;

	for (size_t i = 1; i < a->failures_n; i++)
		json_array_append_new(failures, failure_json(a, &a->failures[i], healthy));
	for (size_t i = 0; i < a->steps_n; i++)
		json_array_append_new(failures, failure_json(a, &a->steps[i].down, healthy));
	/* audit_conclude sets the verdict, and begins the summary. */
	result = json_pack("{s:o, s:s, s:n, s:s, s:o, s:o}", "configuration",
			   sim_json_text(a->cluster ? a->cluster : a->source), "source",
			   source_kind(a), "verdict", "summary",
			   audit_format(a, "%s%s", audit_maintenance_summary(a), caveat),
			   "findings", findings_json(a), "assumptions", assumptions_json(a));
	json_object_set(result, "checks", a->checks);
	json_object_set(result, "not_checked", a->not_checked);
	describe_configuration(a, result);
	json_object_update_new(result,
			       json_pack("{s:o, s:o}", "healthy", healthy, "failures", failures));
	audit_describe_plan(a, result);
	audit_describe_sites(a, result);
	return result;
}
