/* Findings about routes, translations, forwards, hunt pilots, call park and calls from trunks. */
#include "sim/tools/audit/finding.h"

#include <string.h>

#include "sim/base/json_text.h"
#include "sim/tools/audit/service.h"
#include "sim/tools/audit/view.h"

static struct audit_finding *add(struct audit *a, const struct audit_failure *f, const char *kind,
				 const char *subject)
{
	struct audit_finding *finding = audit_finding_add(a, f->scope, kind, subject);

	finding->severity = f->scope == AUDIT_PAIR ? AUDIT_NOTE : AUDIT_WARNING;
	return finding;
}

/* The finding of a kind with that prefix that covers the failure, or NULL. subject NULL: any. */
static struct audit_finding *existing(struct audit *a, const char *prefix, const char *subject,
				      const struct audit_failure *f)
{
	for (struct audit_finding *k = a->findings; k < a->findings + a->findings_n; k++)
		if (!strncmp(k->kind, prefix, strlen(prefix)) &&
		    (!subject || !strcmp(k->subject, subject)) &&
		    (f->scope == AUDIT_HEALTHY
			     ? strstr(k->kind, "-empty") || strstr(k->kind, "-disabled") ||
				       strstr(k->kind, "without-destination") ||
				       strstr(k->kind, "without-callmanager")
			     : audit_lists(k->failures, f->name)))
			return k;
	return NULL;
}

static const char *names_in(struct audit *a, const json_t *object, const char *key)
{
	char *names = audit_names(object, key, 3);
	const char *kept = sim_memory_text(a->memory, names);

	free(names);
	return kept;
}

/* ---- routes without a way out -------------------------------------------------------- */

static const char *service_name(struct audit *a, const struct audit_service *s)
{
	return s->pattern		     ? s->pattern->pattern
	       : s->kind == AUDIT_VOICE_MAIL ? audit_format(a, "voice mail (%s)", s->dial)
					     : s->dial;
}

/* Whether the findings about dialed numbers have it already. */
static bool is_dialed(const struct audit *a, const struct audit_failure *f, size_t service)
{
	const struct audit_service *s = &a->plan->services[service];

	for (size_t i = 0; s->caller && i < a->plan->dials_n; i++) {
		const struct audit_call *call = audit_dial_call(a, f->state, s->caller, i);

		if (call->first_pattern == s->pattern && audit_call_lost(call))
			return true;
	}
	return false;
}

static bool lacks_way_out(const struct audit *a, const struct audit_failure *f, size_t i,
			  const char *target)
{
	const struct audit_call *call = &f->state->services[i];

	return call->no_way_out && audit_service_lost(a, f, i) &&
	       (!target || !strcmp(call->pattern->target, target)) && !is_dialed(a, f, i);
}

static bool is_like(const struct audit_failure *f, const struct audit_failure *g)
{
	return f->scope == g->scope && !f->wan == !g->wan;
}

static void report_route(struct audit *a, const struct audit_failure *f, size_t first)
{
	const struct audit_service *s = &a->plan->services[first];
	const struct audit_call *call = &f->state->services[first];
	const struct audit_call *healthy = &audit_healthy(a)->services[first];
	const char *target = call->pattern->target, *names;
	struct audit_finding *finding = existing(a, "", target, f);
	json_t *lost = json_pack("{s:[], s:[]}", "names", "pools");

	for (size_t i = first; i < audit_services_in(a, f->state); i++) {
		const char *both[] = { service_name(a, &a->plan->services[i]),
				       a->plan->services[i].pool };

		for (size_t k = 0; k < 2 && lacks_way_out(a, f, i, target); k++)
			if (!audit_lists(json_object_get(lost, k ? "pools" : "names"), both[k]))
				json_array_append_new(json_object_get(lost, k ? "pools" : "names"),
						      sim_json_text(both[k]));
	}
	names = names_in(a, lost, "names");
	if (!finding && healthy->trunk)
		finding = existing(a, "", healthy->trunk, f);
	if (finding) {
		finding->summary =
			audit_format(a, "%s This affects calls to %s.", finding->summary, names);
		json_decref(lost);
		return;
	}
	finding = add(a, f,
		      f->wan	 ? "route-needs-wan"
		      : f->scope ? "route-lost"
				 : "route-fails",
		      target);
	finding->summary = audit_format(
		a, "Calls to %s%s have no way out through %s %s.", names,
		s->caller ? audit_format(a, " from pool %s", names_in(a, lost, "pools")) : "",
		target, audit_when(a, f));
	for (const struct audit_failure *g = f; g < a->failures + a->failures_n; g++)
		for (size_t i = 0; is_like(f, g) && i < audit_services_in(a, g->state); i++)
			if (lacks_way_out(a, g, i, target)) {
				audit_finding_failure(finding, g);
				break;
			}
	audit_fix_route(a, finding, f, call, healthy, s->pool);
	json_decref(lost);
}

/* A target is reported once for the healthy cluster, once for servers and once for the WAN. */
static void find_routes(struct audit *a)
{
	json_t *seen = json_object();

	for (const struct audit_failure *f = a->failures; f < a->failures + a->failures_n; f++)
		for (size_t i = 0; i < audit_services_in(a, f->state); i++) {
			const char *key;

			if (!lacks_way_out(a, f, i, NULL))
				continue;
			key = audit_format(a, "%d %s", f->wan ? 2 : f->scope != AUDIT_HEALTHY,
					   f->state->services[i].pattern->target);
			if (!json_object_get(seen, key))
				report_route(a, f, i);
			json_object_set_nocheck(seen, key, json_true());
		}
	json_decref(seen);
}

/* ---- calls that lead nowhere --------------------------------------------------------- */

static void report_pattern(struct audit *a, const struct audit_service *s,
			   const struct audit_call *call)
{
	static const char *const words[][4] = {
		[AUDIT_ROUTE] = { "route-pattern-fails", "Route pattern", "routepattern",
				  "destination" },
		[AUDIT_TRANSLATION] = { "translation-fails", "Translation pattern", "translation",
					"Calling Search Space" },
		[AUDIT_VOICE_MAIL] = { "voice-mail-fails", "Voice mail pilot", "voicemailpilot",
				       "fkcallingsearchspace" },
	};
	const char *const *w = words[s->kind];
	const char *key =
		s->pattern ? audit_key(a, s->pattern->pattern, s->pattern->partition) : s->dial;
	struct audit_finding *finding = add(a, a->failures, w[0], key);

	finding->summary =
		audit_format(a, "%s %s does not work: a call to %s %s.", w[1], key,
			     *s->dial ? s->dial : "no number", audit_call_text(a, NULL, call));
	finding->advice = s->kind == AUDIT_ROUTE
				  ? "Give it a gateway, trunk or route list, or remove it."
				  : "Correct its number or its search space, or remove it.";
	audit_fix_menu(a, finding, w[2], key, w[3]);
}

/* A large cluster has many stale forwards, so they share one finding. */
static void report_forward(struct audit *a, size_t *index, json_t *listed,
			   const struct audit_service *s, const struct audit_call *call)
{
	char *rest = (char *)sim_memory_text(a->memory, s->devices);
	struct audit_finding *finding;
	const char *first = audit_format(a, "%.*s", (int)strcspn(rest, ","), rest);

	if (!*index) {
		finding =
			add(a, a->failures,
			    s->bare ? "forward-without-search-space" : "forward-fails", "forwards");
		finding->summary =
			s->bare ? audit_format(a,
					       "Some forwards have no search space, so CUCM does "
					       "not find their destinations; "
					       "Rehome uses those of the line. For example, %s "
					       "forwards to %s.",
					       first, s->dial)
				: audit_format(a,
					       "Some forwards lead to numbers that do not work. "
					       "For example, "
					       "%s forwards to %s, and that call %s.",
					       first, s->dial, audit_call_text(a, NULL, call));
		finding->advice = s->bare ? "Give each forward a search space of its own."
					  : "Correct the destination or the search space of each "
					    "forward. The calls of the healthy cluster list them.";
		if (audit_device(a, first))
			audit_fix_menu(a, finding, "number",
				       audit_format(a, "the lines of %s", first), s->forward);
		else
			audit_fix_menu(a, finding, "huntpilot", first + strlen("pilot "),
				       "Call Forward Settings");
		*index = a->findings_n;
	}
	finding = &a->findings[*index - 1];
	audit_finding_about(finding, audit_format(a, "%s %s", s->forward, s->dial));
	for (const char *name; (name = strsep(&rest, ","));)
		if (audit_device(a, name) && !json_object_get(listed, name)) {
			json_object_set_nocheck(listed, name, json_true());
			json_array_append(finding->devices, audit_device(a, name)->name);
		}
}

static void find_dead_ends(struct audit *a)
{
	const struct audit_pattern *reported = NULL;
	json_t *listed[2] = { json_object(), json_object() };
	size_t forwards[2] = { 0 };

	for (size_t i = 0; i < a->plan->services_n; i++) {
		const struct audit_service *s = &a->plan->services[i];
		const struct audit_call *call = &audit_healthy(a)->services[i];

		if (!audit_service_lost(a, a->failures, i) || !audit_is_dead_end(call) ||
		    is_dialed(a, a->failures, i) || (s->pattern && s->pattern == reported))
			continue;
		reported = s->pattern;
		if (s->kind == AUDIT_FORWARD)
			report_forward(a, &forwards[s->bare], listed[s->bare], s, call);
		else
			report_pattern(a, s, call);
	}
	json_decref(listed[0]);
	json_decref(listed[1]);
}

/* ---- hunt pilots --------------------------------------------------------------------- */

static const struct audit_call *lost_call(const struct audit_failure *f, size_t i)
{
	return audit_call_lost(&f->state->calls[i])	 ? &f->state->calls[i]
	       : audit_call_lost(&f->state->external[i]) ? &f->state->external[i]
							 : NULL;
}

/* The finding about a group that fails mentions the pilots that fail with it. */
static void check_pilot(struct audit *a, size_t i)
{
	const struct audit_number *n = &a->numbers[i];
	const struct audit_failure *f = a->failures, *end = a->failures + a->failures_n;
	struct audit_finding *finding;

	while (f < end && !lost_call(f, i))
		f++;
	if (f == end || existing(a, "group-", f->scope ? NULL : n->group->name, f))
		return;
	finding = add(a, f, f->scope ? "hunt-pilot-lost" : "hunt-pilot-fails",
		      audit_key(a, n->pattern, n->partition));
	finding->summary = audit_format(
		a, "Hunt pilot %s loses calls %s: a call%s %s.", n->dial, audit_when(a, f),
		lost_call(f, i) == &f->state->calls[i] ? "" : " from a trunk",
		audit_call_text(a, n, lost_call(f, i)));
	for (const struct audit_failure *g = f; f->scope && g < end; g++)
		if (is_like(f, g) && lost_call(g, i))
			audit_finding_failure(finding, g);
	if (n->hunt_list->enabled) {
		finding->advice =
			"Add a member that stays in service, or forward the pilot's calls.";
		audit_fix_menu(a, finding, "huntlist", n->hunt_list->name, "members");
		audit_fix_menu(a, finding, "huntpilot", finding->subject, "Forward Hunt No Answer");
	} else {
		finding->advice = "Enable its hunt list, unless that is intended.";
		AUDIT_FIX(a, finding, "change", "huntlist", n->hunt_list->name,
			  "--routelistenabled", "t");
	}
	if (!f->wan)
		audit_scenario_call(a, finding, f, n);
}

/* ---- call park ----------------------------------------------------------------------- */

/* For each caller, the nodes that have a park number which it can reach. */
static uint32_t *park_nodes(struct audit *a)
{
	uint32_t *nodes = audit_alloc(a, a->plan->callers_n, sizeof(*nodes));
	size_t n;
	const char **row = audit_query(
		a,
		"SELECT n.dnorpattern, p.name, c.ctiid FROM numplan n JOIN callmanager c ON c.pkid "
		"= "
		"n.fkcallmanager LEFT JOIN routepartition p ON p.pkid = n.fkroutepartition "
		"WHERE n.tkpatternusage = 0",
		NULL, &n);

	for (size_t i = 0; i < n; i++, row += 3)
		for (size_t k = 0; k < a->plan->callers_n; k++)
			if (audit_reaches(a, a->plan->callers[k].css, row[1]))
				nodes[k] |= audit_unchecked(a, "parknumber", row[0])
						    ? UINT32_MAX
						    : 1u << strtoul(row[2], NULL, 10);
	return nodes;
}

/* A phone parks a call with the numbers of the node at which it is registered. */
static void check_park(struct audit *a, const uint32_t *nodes, unsigned node)
{
	bool *listed = audit_alloc(a, a->devices_n, sizeof(bool));
	const struct audit_failure *first = NULL;
	struct audit_finding *finding = NULL;

	for (const struct audit_failure *f = a->failures; f < a->failures + a->failures_n; f++)
		for (size_t k = 0; k < a->plan->callers_n && (!first || is_like(first, f)); k++) {
			const struct audit_caller *c = &a->plan->callers[k];

			for (size_t i = 0;
			     nodes[k] && !audit_has(nodes[k], node) && i < c->devices_n; i++) {
				if (f->state->at[c->devices[i]] != node)
					continue;
				finding = finding ? finding
						  : add(a, first = f, "park-missing",
							audit_node(a, node));
				if (!audit_lists(finding->failures, f->name))
					audit_finding_failure(finding, f);
				if (!listed[c->devices[i]])
					json_array_append(finding->devices,
							  a->devices[c->devices[i]].name);
				listed[c->devices[i]] = true;
			}
		}
	if (!finding)
		return;
	finding->summary = audit_format(
		a,
		"Phones register with %s %s, and cannot park calls there, because it has no park "
		"number that they can reach.",
		finding->subject, audit_when(a, first));
	finding->advice = "Give that CallManager its own range of park numbers.";
	audit_fix_menu(a, finding, "parknumber", "Add New", "Cisco Unified Communications Manager");
}

/* ---- what trunks can dial ------------------------------------------------------------ */

/* The numbers inside the cluster that each trunk or gateway can dial. A pattern with more
 * than X for wildcards is not compared with the prefix and the significant digits. */
#define INBOUND                                                                                    \
	"WITH inbound AS (SELECT d.name, d.tkclass, d.fkcallingsearchspace AS css, "               \
	"coalesce(x.prefixdn, d.gatewayprefixdn, '') AS prefix, "                                  \
	"coalesce(x.sigdigits, d.gatewaysigdigits) AS digits FROM device d "                       \
	"LEFT JOIN sipdevice x ON x.fkdevice = d.pkid WHERE d.tkclass IN (2, 18)), "               \
	"inside AS NOT MATERIALIZED (SELECT *, replace(ltrim(dnorpattern, '\\'), '.', '') AS dn "  \
	"FROM numplan "                                                                            \
	"WHERE tkpatternusage IN (2, 3, 7)), "                                                     \
	"reached AS NOT MATERIALIZED (SELECT * FROM inbound i, inside n WHERE "                    \
	"(n.fkroutepartition IS NULL "                                                             \
	"OR n.fkroutepartition IN (SELECT fkroutepartition FROM callingsearchspacemember "         \
	"WHERE fkcallingsearchspace = i.css)) AND (dn GLOB '*[![?]*' OR (length(dn) <= "           \
	"length(prefix) + digits "                                                                 \
	"AND prefix LIKE replace(substr(dn, 1, length(prefix)), 'X', '_')))) "

static void find_inbound(struct audit *a)
{
	const struct audit_failure note = { .scope = AUDIT_PAIR };
	json_t *hidden = json_pack("{s:[]}", "numbers");
	size_t n, translated, found;
	const char **row =
		audit_query(a,
			    INBOUND "SELECT name, tkclass FROM inbound i WHERE NOT EXISTS "
				    "(SELECT 1 FROM reached WHERE name = i.name)",
			    NULL, &n);
	struct audit_finding *finding;

	for (size_t i = 0; i < n; i++, row += 2) {
		finding = add(a, a->failures, "inbound-calls-fail", row[0]);
		finding->summary = audit_format(a,
						"Calls from %s reach no number inside the cluster, "
						"given its search space and inbound digits.",
						row[0]);
		finding->advice = "If it should take inbound calls, correct its search space, "
				  "significant digits and prefix.";
		audit_fix_menu(a, finding, *row[1] == '2' ? "gateway" : "siptrunk", row[0],
			       "fkcallingsearchspace");
	}
	audit_query(a, INBOUND "SELECT 1 FROM reached WHERE tkpatternusage = 3 LIMIT 1", NULL,
		    &translated);
	for (size_t i = 0; i < a->numbers_n + a->pilots_n && !translated &&
			   a->topology->sip_trunks_n + a->topology->gateways_n > n;
	     i++) {
		audit_query(a, INBOUND "SELECT 1 FROM reached WHERE dnorpattern = ?1 LIMIT 1",
			    a->numbers[i].pattern, &found);
		if (!found)
			json_array_append_new(json_object_get(hidden, "numbers"),
					      sim_json_text(a->numbers[i].dial));
	}
	if (audit_size(hidden, "numbers")) {
		finding = add(a, &note, "not-dialable-from-trunks", "trunks");
		finding->summary = audit_format(a,
						"No trunk or gateway can dial %s, given its search "
						"space and inbound digits.",
						names_in(a, hidden, "numbers"));
		finding->advice =
			"If outside callers need these numbers, add their partitions to the "
			"inbound search space.";
		AUDIT_EACH (number, hidden, "numbers")
			audit_finding_about(finding, json_string_value(number));
		audit_fix_menu(a, finding, "siptrunk", NULL, "fkcallingsearchspace");
	}
	json_decref(hidden);
}

static void find_unreachable(struct audit *a)
{
	size_t n;
	const char **row = audit_query(
		a,
		"SELECT p.name, min(n.dnorpattern) FROM numplan n "
		"JOIN routepartition p ON p.pkid = n.fkroutepartition "
		"WHERE (n.tkpatternusage IN (0, 7) OR n.pkid IN (SELECT fknumplan "
		"FROM devicenumplanmap m JOIN device d ON d.pkid = m.fkdevice WHERE d.tkclass = "
		"10)) "
		"AND p.pkid NOT IN (SELECT fkroutepartition FROM callingsearchspacemember) "
		"AND EXISTS (SELECT 1 FROM callingsearchspace) GROUP BY 1",
		NULL, &n);

	for (size_t i = 0; i < n; i++, row += 2) {
		struct audit_finding *finding =
			add(a, a->failures, "partition-unreachable", row[0]);

		finding->summary =
			audit_format(a,
				     "No search space has partition %s, so nobody can call its "
				     "route points, hunt pilots and park numbers, such as %s.",
				     row[0], row[1]);
		finding->advice = "Add the partition to the search spaces of the callers.";
		audit_fix_menu(a, finding, "searchspace", NULL, "members");
	}
}

void audit_find_in_services(struct audit *a)
{
	const uint32_t *parking = park_nodes(a);

	find_routes(a);
	find_dead_ends(a);
	for (size_t i = a->numbers_n; i < a->numbers_n + a->pilots_n; i++)
		check_pilot(a, i);
	if (a->plan->partial)
		return;
	for (unsigned node = 1; node <= a->topology->nodes_n; node++)
		check_park(a, parking, node);
	find_inbound(a);
	find_unreachable(a);
}
