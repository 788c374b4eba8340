/* The HTML page of an audit: the result, the main findings on the map and the decisions, then the sites
 * and failures that behave alike. Details are folded, and are not printed. */
#include "sim/tools/audit/audit.h"

#include <stdlib.h>
#include <string.h>

#include "common/base/xml_text.h"
#include "sim/base/output.h"
#include "sim/report/report.h"
#include "sim/tools/audit/output/view.h"

#define NAMES_IN_VIEW 8
#define MEMBERS_MAX   25 /* failures of one group that are shown in full */
#define LINES_MAX     50

static const char style[] =
#include "report.css.inc"
/* The second file overrides rules of the first. */
#include "page/tools/audit/output/audit.css.inc"
	;
static const char map_style[] =
#include "sim/map/styles.def"
	;
/* It follows the map's scripts. sim/browser/generate/main.c needs the same text for a hash. */
static const char script[] =
#include "page/tools/audit/output/audit.js.inc"
	;

/* A long list is folded behind its first names. */
static void put_names(FILE *f, const char *before, const json_t *object, const char *key,
		      const char *after)
{
	const size_t n = audit_size(object, key);
	char *few = audit_names(object, key, n > NAMES_IN_VIEW ? NAMES_IN_VIEW / 2 : n),
	     *all = audit_names(object, key, SIZE_MAX);

	fputs(n ? before : "", f);
	if (n > NAMES_IN_VIEW)
		xml_put(f, "<details><summary>", few, "</summary>");
	xml_put(f, "", all, n > NAMES_IN_VIEW ? "</details>" : "");
	fputs(n ? after : "", f);
	free(few);
	free(all);
}

static void put_line(void *f, const char *label, const char *text, bool bad)
{
	if (*label)
		xml_put(f, "<dt>", label, "</dt>");
	xml_put(f, bad ? "<dd class=\"bad\">" : "<dd>", text, "</dd>\n");
}

/* ---- decisions ----------------------------------------------------------------------- */

static void put_finding(FILE *f, const json_t *finding)
{
	const char *scenario = audit_text(finding, "scenario");

	xml_put(f, "<div class=\"finding\"><p>", audit_text(finding, "summary"), "</p>\n<dl>");
	if (*audit_text(finding, "settle"))
		put_line(f, "to settle", audit_text(finding, "settle"), false);
	put_line(f, "fix", audit_text(finding, "advice"), false);
	AUDIT_EACH (place, finding, "cucm")
		put_line(f, place_index ? "" : "where", json_string_value(place), false);
	fputs("</dl><details><summary>Devices, commands and source</summary><dl>", f);
	put_names(f, "<dt>devices</dt><dd>", finding, "devices", "</dd>\n");
	AUDIT_EACH (command, finding, "commands")
		xml_put(f, command_index ? "<dd><pre>" : "<dt>in Rehome</dt><dd><pre>",
			json_string_value(command), "</pre></dd>\n");
	if (*scenario)
		fprintf(f,
			"<dt>scenario</dt><dd><a href=\"%s\">%s</a> fails until this is "
			"fixed.</dd>",
			basename(scenario), basename(scenario));
	put_line(f, "check", audit_text(finding, "check"), false);
	if (*audit_text(finding, "source"))
		put_line(f, "source", audit_text(finding, "source"), false);
	fputs("</dl></details></div>\n", f);
}

static void put_folded(FILE *f, const json_t *result, const json_t *indexes, size_t first,
		       const char *what)
{
	const size_t n = json_array_size(indexes) - first;

	if (!n)
		return;
	fprintf(f, "<details class=\"more\"><summary>%zu %sfinding%s %s</summary>\n", n,
		first ? "more " : "", n == 1 ? "" : "s", what);
	for (size_t i = first; i < first + n; i++)
		put_finding(f, audit_finding_at(result, json_array_get(indexes, i)));
	fputs("</details>\n", f);
}

static void put_decision(FILE *f, const json_t *result, const json_t *decision, size_t number)
{
	const json_t *findings = json_object_get(decision, "findings");
	const size_t shown = json_array_size(findings) == 2 ? 2 : 1;
	char label[AUDIT_TALLY_SIZE];

	fprintf(f, "<section class=\"decision %s\" id=\"decision-%zu\"><h3>%zu. ",
		audit_flag(decision, "emergency") ? "critical" : audit_text(decision, "severity"),
		number, number);
	xml_put(f, "", audit_text(decision, "title"), "");
	fprintf(f, " <span class=\"badge\">%s</span></h3>\n",
		audit_decision_label(decision, label));
	if (audit_size(decision, "objects") > 2)
		put_names(f, "<div class=\"objects\">", decision, "objects", "</div>\n");
	for (size_t i = 0; i < shown; i++)
		put_finding(f, audit_finding_at(result, json_array_get(findings, i)));
	put_folded(f, result, findings, shown, "like this");
	/* The label may rest on a consequence, so the worst one stays in view. */
	if (audit_size(decision, "consequences"))
		xml_put(f, "<p><b>This also fixes:</b> ",
			audit_text(audit_finding_at(
					   result,
					   json_array_get(json_object_get(decision, "consequences"),
							  0)),
				   "summary"),
			"</p>\n");
	put_folded(f, result, json_object_get(decision, "consequences"), 0, "with this cause");
	fputs("</section>\n", f);
}

/* ---- sites and failures -------------------------------------------------------------- */

static void put_cell(FILE *f, const char *tone, const char *text)
{
	fprintf(f, "<td class=\"%s\">", tone);
	xml_put(f, *text ? "" : "&ndash;", text, "</td>");
}

static void put_sites(FILE *f, const json_t *result)
{
	json_t *groups = audit_site_groups(result);

	fputs("<h2>Sites</h2>\n<p class=\"hint\">Sites that behave alike share a row.</p>\n<table "
	      "id=\"sites\">"
	      "<thead><tr><th>Sites</th><th>Can call</th><th>These calls need</th><th>Without its "
	      "WAN link</th></tr></thead>\n<tbody>\n",
	      f);
	AUDIT_EACH_OF (g, groups) {
		put_names(f, "<tr><th scope=\"row\">", g, "names", "");
		fprintf(f, "<small>%lld phone%s</small></th>", audit_number(g, "phones"),
			audit_number(g, "phones") == 1 ? "" : "s");
		put_cell(f, audit_flag(g, "calls_lost") ? "lost" : "", audit_text(g, "calls"));
		put_cell(f, *audit_text(g, "losses") ? "lost" : "", audit_text(g, "losses"));
		put_cell(f, audit_flag(g, "wan_lost") ? "lost" : "", audit_text(g, "wan"));
		fputs("</tr>\n", f);
	}
	fputs("</tbody></table>\n", f);
	json_decref(groups);
}

static void put_failures(FILE *f, const json_t *result)
{
	const struct audit_view view = { put_line, f, NAMES_IN_VIEW, LINES_MAX };
	json_t *groups = audit_failure_groups(result);

	fputs("<h2>Failures</h2>\n<p class=\"hint\">Failures with the same effect share a row. "
	      "<code>rehome audit --json</code> has each in full.</p>\n<table id=\"failures\">"
	      "<thead><tr><th>Failure</th><th>Effect</th></tr></thead>\n<tbody>\n",
	      f);
	AUDIT_EACH_OF (g, groups) {
		put_names(f, "<tr><th scope=\"row\">", g, "names", "</th>");
		fprintf(f, "<td class=\"%s\"><details><summary>", audit_text(g, "tone"));
		xml_put(f, "", audit_text(g, "effect"), "</summary>\n");
		for (size_t i = 0; i < audit_size(g, "states") && i < MEMBERS_MAX; i++) {
			const json_t *state =
				audit_state_at(result, (size_t)json_integer_value(json_array_get(
							       json_object_get(g, "states"), i)));

			xml_put(f, "<div class=\"state\"><h4>", audit_text(state, "name"),
				"</h4><dl>");
			audit_view_failure(&view, state);
			fputs("</dl></div>\n", f);
		}
		if (audit_size(g, "states") > MEMBERS_MAX)
			fprintf(f, "<p>And %zu more like these.</p>",
				audit_size(g, "states") - MEMBERS_MAX);
		fputs("</details></td></tr>\n", f);
	}
	fputs("</tbody></table>\n<details class=\"more\"><summary>Without a failure</summary><dl>",
	      f);
	audit_view_failure(&view, audit_state_at(result, 0));
	fputs("</dl></details>\n", f);
	if (audit_size(result, "application_failures")) {
		fputs("<details class=\"more\"><summary>When the application of a route point "
		      "fails</summary><dl>",
		      f);
		audit_view_application_failures(&view, result);
		fputs("</dl></details>\n", f);
	}
	json_decref(groups);
}

/* ---- the map ------------------------------------------------------------------------- */

/* JSON has "<" only in strings, where it could end the element. */
static void put_data(FILE *f, const char *id, const char *json)
{
	fprintf(f, "<script type=\"application/json\" id=\"%s\">", id);
	for (; *json; json++)
		if (*json == '<')
			fputs("\\u003c", f);
		else
			putc(*json, f);
	fputs("</script>\n", f);
}

/* The script fills the section in, and shows it. */
static void put_map(FILE *f, const json_t *result, const json_t *map)
{
	const size_t n = audit_size(map, "moments");

	if (*audit_text(map, "omitted"))
		xml_put(f, "<p class=\"hint\" id=\"no-map\">This page has no map: ",
			audit_text(map, "omitted"), ".</p>\n");
	if (!n)
		return;
	fputs("<section id=\"on-map\" hidden><header><h2>Main findings</h2><span "
	      "id=\"choices\"></span>",
	      f);
	if (n < audit_size(result, "decisions"))
		fprintf(f,
			"<span class=\"hint\">The map shows the first %zu of %zu decisions.</span>",
			n, audit_size(result, "decisions"));
	fputs("</header>\n<div id=\"moment\" aria-live=\"polite\"></div><div "
	      "id=\"player\"></div></section>\n",
	      f);
}

static void put_script(FILE *f, const json_t *map)
{
	char id[32], *moments = json_dumps(json_object_get(map, "moments"), JSON_COMPACT);

	if (!moments)
		return;
	put_data(f, "moments", moments);
	AUDIT_EACH (film, map, "films") {
		snprintf(id, sizeof(id), "film-%zu", film_index);
		put_data(f, id, json_string_value(film));
	}
	fprintf(f, "<script>%s%s</script>\n", sim_report_map_script, script);
	free(moments);
}

/* ---- the page ------------------------------------------------------------------------ */

static void put_checks(FILE *f, const json_t *result)
{
	char tally[AUDIT_TALLY_SIZE];

	fprintf(f,
		"<details class=\"more\"><summary>%s</summary>\n<table "
		"id=\"checks\"><thead><tr><th>Rule</th>"
		"<th>Passed</th><th>Failed</th><th>Not checked</th></tr></thead>\n<tbody>\n",
		audit_check_tally(result, tally));
	AUDIT_EACH (check, result, "checks") {
		xml_put(f, "<tr><th scope=\"row\">", audit_text(check, "rule"), "<small>");
		xml_put(f, "", audit_text(check, "source"), "</small></th>");
		fprintf(f, "<td>%lld</td><td class=\"%s\">", audit_number(check, "passed"),
			audit_is(check, "result", "failed") ? "lost" : "");
		put_names(f, "", check, "failed", "");
		fprintf(f, "</td><td class=\"%s\">",
			audit_is(check, "result", "not_checked") ? "doubt" : "");
		put_names(f, "", check, "not_checked", "");
		fputs("</td></tr>\n", f);
	}
	fputs("</tbody></table></details>\n", f);
}

static void put_head(FILE *f, const json_t *result, const json_t *map)
{
	const char *outcome = audit_text(result, "outcome");
	char tally[AUDIT_TALLY_SIZE], checks[AUDIT_TALLY_SIZE];

	fprintf(f,
		"<!DOCTYPE html>\n<html lang=\"en\">\n<head>\n<meta charset=\"utf-8\">\n"
		"<meta http-equiv=\"Content-Security-Policy\" content=\"default-src 'none'; "
		"style-src 'unsafe-inline'; script-src 'unsafe-inline'; base-uri 'none'; "
		"form-action 'none'\">\n"
		"<meta name=\"viewport\" content=\"width=device-width, initial-scale=1\">\n"
		"<title>Redundancy audit: "
		"%s</title>\n<style>\n%s%s</style>\n</head>\n<body>\n<main>\n"
		"<h1 class=\"%s\">Result: %s</h1>\n",
		outcome, style, audit_size(map, "moments") ? map_style : "", audit_tone(result),
		outcome);
	xml_put(f, "<p>", audit_text(result, "summary"), " ");
	xml_put(f, "", audit_tally(result, tally), "</p>\n");
	xml_put(f, "<p class=\"hint\">Redundancy audit of ", audit_text(result, "configuration"),
		". ");
	fprintf(f,
		"Nodes: %zu. Sites: %zu. Devices: %lld. Failures "
		"simulated: %zu. "
		"<a href=\"#limits\">%s</a></p>\n",
		audit_size(result, "nodes"), audit_size(result, "sites"),
		audit_number(result, "devices"), audit_size(result, "failures"),
		audit_check_tally(result, checks));
}

static void put_decisions(FILE *f, const json_t *result)
{
	const json_t *old = json_object_get(result, "baseline");
	char label[AUDIT_TALLY_SIZE];

	xml_put(f,
		old ? "<h2 id=\"findings\">Decisions that are new since "
		    : "<h2 id=\"findings\">Decisions to make",
		audit_text(old, "file"), "</h2>\n");
	fputs(audit_size(result, "decisions") ? "" : "<p>None in what was checked.</p>\n", f);
	if (audit_size(result, "decisions") > 2) {
		fputs("<ol id=\"decisions\">\n", f);
		AUDIT_EACH (d, result, "decisions") {
			fprintf(f, "<li class=\"%s\"><a href=\"#decision-%zu\">",
				audit_flag(d, "emergency") ? "critical" : audit_text(d, "severity"),
				d_index + 1);
			xml_put(f, "", audit_text(d, "title"), "</a> ");
			fprintf(f, "<span class=\"badge\">%s</span></li>\n",
				audit_decision_label(d, label));
		}
		fputs("</ol>\n", f);
	}
	AUDIT_EACH (decision, result, "decisions")
		put_decision(f, result, decision, decision_index + 1);
}

static void put_body(FILE *f, const json_t *result)
{
	const struct audit_view view = { put_line, f, NAMES_IN_VIEW, LINES_MAX };
	const json_t *old = json_object_get(result, "baseline");

	put_decisions(f, result);
	if (audit_size(old, "resolved") || audit_size(old, "not_rechecked")) {
		fputs("<h2>Findings that are gone</h2>\n<dl>", f);
		audit_view_baseline(&view, result);
		fputs("</dl>\n", f);
	}
	put_sites(f, result);
	if (audit_size(result, "gateways")) {
		fputs("<h2>Gateways</h2>\n<dl>", f);
		audit_view_gateways(&view, result);
		fputs("</dl>\n", f);
	}
	put_failures(f, result);
	fputs("<h2 id=\"limits\">Limits of this audit</h2>\n<dl>", f);
	audit_view_limits(&view, result);
	audit_view_assumptions(&view, result);
	AUDIT_EACH (command, result, "site_commands")
		xml_put(f, command_index ? "<dd><pre>" : "<dt>keep --site</dt><dd><pre>",
			json_string_value(command), "</pre></dd>\n");
	fputs("</dl>\n", f);
	put_checks(f, result);
}

int audit_write_page(const json_t *result, const json_t *map, const char *path,
		     struct sim_error *err)
{
	struct sim_output out;

	if (sim_output_open(&out, path, SIM_OUTPUT_REPLACE, err) < 0)
		return -1;
	put_head(out.file, result, map);
	put_map(out.file, result, map);
	put_body(out.file, result);
	fputs("</main>\n", out.file);
	put_script(out.file, map);
	fputs("</body>\n</html>\n", out.file);
	return sim_output_commit(&out, err);
}
