/* The parts of the JSON result about sites, SRST, recovery times and maintenance. */
#include "sim/tools/audit/findings/finding.h"

#include "sim/base/json_text.h"
#include "sim/tools/audit/simulate/gateway.h"
#include "sim/tools/audit/simulate/maintenance.h"
#include "sim/tools/audit/simulate/sites.h"

static json_t *nodes_json(const struct audit *a, uint32_t nodes)
{
	json_t *list = json_array();

	for (unsigned node = 1; node <= a->topology->nodes_n; node++)
		if (audit_has(nodes, node) && *audit_node(a, node))
			json_array_append_new(list, sim_json_text(audit_node(a, node)));
	return list;
}

static json_t *seconds_json(int64_t seconds)
{
	return seconds < 0 ? json_null() : json_integer(seconds);
}

/* ---- one state ----------------------------------------------------------------------- */

/* All branches share their times, so `branch` selects the pools of one. NULL selects all. */
static void add_recovery(const struct audit *a, json_t *list, const char *fault,
			 const struct audit_recovery *pools, const struct audit_site *branch)
{
	for (const struct audit_recovery *r = pools; r && r < pools + a->pools_n; r++)
		if (r->devices && (!branch || a->pools[r - pools].place->site == branch))
			json_array_append_new(
				list,
				json_pack("{s:s, s:o, s:i, s:i, s:i, s:o, s:o}", "fault", fault,
					  "pool", sim_json_text(a->pools[r - pools].name),
					  "devices", (int)r->devices, "in_srst", (int)r->in_srst,
					  "never", (int)r->never, "half_s", seconds_json(r->half_s),
					  "all_s", seconds_json(r->all_s)));
}

static json_t *step_json(const struct audit *a, const struct audit_step *s)
{
	const struct audit_state *after = s->after, *healthy = audit_healthy(a);
	json_t *devices = json_array(), *apps = json_array();
	const int64_t wait_s =
		after->recovery_s > after->ready_s ? after->recovery_s : after->ready_s;

	for (size_t i = 0; i < a->devices_n; i++)
		if (healthy->at[i] && after->at[i] != healthy->at[i])
			json_array_append(devices, a->devices[i].name);
	for (size_t i = 0; i < a->apps_n; i++)
		if (after->apps[i].ctimanager != healthy->apps[i].ctimanager)
			json_array_append_new(apps, sim_json_text(a->apps[i].name));
	return json_pack("{s:i, s:o, s:b, s:o, s:o, s:I, s:o, s:I}", "number",
			 (int)(s - a->steps) + 1, "nodes", nodes_json(a, s->nodes), "restored",
			 !json_array_size(devices) && !json_array_size(apps),
			 "devices_not_returned", devices, "applications_not_returned", apps,
			 "ready_s", (json_int_t)after->ready_s, "outage_s",
			 seconds_json(after->outage_s), "wait_s", (json_int_t)wait_s);
}

static const char *fault_of(const struct audit_failure *f)
{
	if (f->wan)
		return "wan";
	return f->step ? "shutdown" : "crash";
}

static const char *site_of(const struct audit_failure *f)
{
	if (f->wan)
		return f->wan->name;
	return f->host ? f->host_site->name : NULL;
}

void audit_describe_outage(struct audit *a, const struct audit_failure *f, json_t *state)
{
	json_t *list = json_array();

	AUDIT_EACH_INDEX (i, audit_affected(a, f))
		if (audit_in_srst(a, f->state, i))
			json_array_append(list, a->devices[i].name);
	json_object_set_new(state, "in_srst", list);
	json_object_set_new(state, "site", sim_json_text(site_of(f)));
	if (f->step)
		json_object_set_new(state, "step", step_json(a, f->step));
	else
		json_object_set_new(state, "gateway_moves", audit_gateway_moves_json(a, f));
	if (f->scope == AUDIT_HEALTHY)
		return;
	list = json_array();
	add_recovery(a, list, fault_of(f), f->state->recovery, f->state->branch);
	add_recovery(a, list, "power_loss", f->state->power_loss, NULL);
	json_object_set_new(state, "recovery", list);
}

/* ---- the whole ----------------------------------------------------------------------- */

static json_t *site_json(const struct audit *a, const struct audit_site *s)
{
	json_t *pools = json_array(), *apps = json_array();
	const char *srst = NULL;
	size_t elsewhere = 0, phones = 0;

	AUDIT_EACH_INDEX (i, &s->phones)
		phones += !sim_device_is_voice_mail(a->devices[i].is);
	for (const struct audit_place *p = a->places; p < a->places + a->places_n; p++)
		if (p->site == s) {
			json_array_append_new(pools, sim_json_text(p->pool));
			srst = srst ? srst : p->srst;
			elsewhere += p->elsewhere;
		}
	for (size_t i = 0; i < a->apps_n; i++)
		if (a->apps[i].site == s)
			json_array_append_new(apps, sim_json_text(a->apps[i].name));
	return json_pack("{s:o, s:s, s:o, s:o, s:o, s:o, s:o, s:o, s:I, s:I}", "name",
			 sim_json_text(s->name), "from", s->from, "stands_for",
			 sim_json_text(s->alias), "nodes", nodes_json(a, s->nodes), "nodes_assumed",
			 nodes_json(a, s->assumed), "pools", pools, "srst", sim_json_text(srst),
			 "applications", apps, "devices_elsewhere", (json_int_t)elsewhere, "phones",
			 (json_int_t)phones);
}

static void assume(json_t *result, bool holds, const char *text)
{
	if (holds)
		json_array_append_new(json_object_get(result, "assumptions"), sim_json_text(text));
}

static void assume_sites(struct audit *a, json_t *result)
{
	const char *places = audit_assumed_places(a, UINT32_MAX);
	bool wan = false, srst = false, apps = false;

	for (size_t i = 0; i < a->failures_n; i++)
		wan = wan || a->failures[i].wan;
	for (size_t i = 0; i < a->pools_n; i++)
		srst = srst || a->pools[i].place->srst;
	for (size_t i = 0; i < a->apps_n; i++)
		apps = apps || a->apps[i].site_assumed;
	assume(result, wan && !a->topology->sites_declared,
	       "The sites are proposed from the locations and SRST references of the device pools. "
	       "Each has one WAN link, and no backup path.");
	assume(result, wan && places,
	       audit_format(
		       a,
		       "The configuration does not say where its servers are. The audit assumes "
		       "that %s. Correct this with --site SITE=NODE,NODE.",
		       places ? places : ""));
	if (audit_main_is_guessed(a))
		assume(result, true,
		       audit_format(a,
				    "%s is taken for the main site, because it is the largest "
				    "without SRST. "
				    "If the servers are in a data center without phones, give "
				    "--site " AUDIT_HUB "=NODE,NODE.",
				    a->sites->alias));
	assume(result, wan && apps,
	       "An application that no topology places runs at the site of its primary "
	       "CTIManager.");
	assume(result, srst,
	       "Each SRST router works, and has room for all its phones. Except in a WAN failure, "
	       "a "
	       "phone in SRST counts as without service.");
	assume(result, srst || a->ways_n || a->topology->media_resources_n,
	       "Nobody answers a test call. The results for gateways, trunks, media resources and "
	       "SRST are derived from the configuration; 'rehome why NUMBER --from DEVICE' places "
	       "a whole call.");
}

static bool affects_times(const struct audit *a, enum param_id id)
{
	switch (id) {
	case PARAM_NODE_BOOT_TIME:
	case PARAM_CCM_START_TIME:
	case PARAM_CTIM_START_TIME:
	case PARAM_FALLBACK_QUEUE_DEPTH:
		return a->steps_n > 0;
	case PARAM_WEB_START_TIME:
	case PARAM_STATION_BOOT_TIME:
	case PARAM_REPLICATION_CATCH_UP_TIME:
	case PARAM_PROVIDER_OPEN_DEVICE_TIME:
	case PARAM_CTI_DIGITS_MTP:
		return false;
	default:
		return true;
	}
}

static const char *unit_of(enum param_id id)
{
	if (param_def(id)->unit == PARAM_SECONDS)
		return " s";
	if (param_def(id)->unit == PARAM_MS)
		return " ms";
	return id == PARAM_STATION_REGISTRATION_RATE ? " per second" : "";
}

/* A value that the configuration sets is not an assumption of the audit. */
static void assume_values(struct audit *a, json_t *result)
{
	size_t n, set;
	const struct param_source *table = param_sources(&n);
	json_t *list = json_array();
	const char *text = "";

	for (const struct param_source *r = table; r < table + n; r++) {
		const struct param_def *def = param_def(r->id);
		const char *unit = unit_of(r->id);

		audit_query(a, "SELECT 1 FROM processconfig WHERE paramname = ?1", def->name, &set);
		if (r->documented || set || !affects_times(a, r->id))
			continue;
		text = audit_format(a, "%s%s%s %lld%s", text, *text ? ", " : "", def->name,
				    (long long)def->value, unit);
		json_array_append_new(list, json_pack("{s:s, s:I, s:s}", "name", def->name, "value",
						      (json_int_t)def->value, "unit",
						      unit + (*unit == ' ')));
	}
	json_object_set_new(result, "assumed_values", list);
	assume(result, *text,
	       audit_format(a,
			    "The times depend on these assumed values: %s. If you have measured "
			    "your own, set them as service parameters.",
			    text));
}

const char *audit_maintenance_summary(struct audit *a)
{
	const size_t bad = audit_bad_steps(a);

	if (!bad)
		return a->steps_n ? " The restart order keeps all devices in service." : "";
	return audit_format(a, " The restart order leaves devices without service in %zu of %s.",
			    bad, audit_count(a, a->steps_n, "step"));
}

static json_t *maintenance_json(struct audit *a)
{
	json_t *steps = json_array();

	for (size_t i = 0; i < a->steps_n; i++)
		json_array_append_new(steps, sim_json_text(a->steps[i].down.name));
	return json_pack("{s:o, s:o}", "steps", steps, "omitted",
			 nodes_json(a, audit_omitted_nodes(a)));
}

void audit_describe_sites(struct audit *a, json_t *result)
{
	json_t *sites = json_array();

	for (size_t i = 0; i < a->sites_n; i++)
		json_array_append_new(sites, site_json(a, &a->sites[i]));
	json_object_set_new(result, "sites", sites);
	json_object_set_new(result, "gateways", audit_gateways_json(a));
	json_object_set(result, "site_commands", a->site_commands);
	assume_sites(a, result);
	assume_values(a, result);
	if (a->steps_n)
		json_object_set_new(result, "maintenance", maintenance_json(a));
	assume(result, a->steps_n > 0,
	       "Each restart begins only when the nodes before it are ready and the phones have "
	       "fallen "
	       "back. Phones in SRST first wait for their Connection Monitor Duration.");
}
