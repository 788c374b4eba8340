/* The HTML page of an audit: the result, the survival table and the map, the decisions, and then the
 * failures. Details are folded, and are not printed. */
#include "sim/tools/audit/audit.h"

#include <stdlib.h>
#include <string.h>

#include "common/base/xml_text.h"
#include "sim/base/output.h"
#include "sim/report/report.h"
#include "sim/tools/audit/output/view.h"

#define NAMES_IN_VIEW 8
#define KIND_MAX      50 /* failures that are shown in full */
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

/* ---- failures ------------------------------------------------------------------------ */

/* A cell links to its explanation, which is shown as the target. `shown` is the row's first failure. */
static void put_row(FILE *f, FILE *notes, size_t number, const json_t *row, const json_t *shown)
{
	json_t *cells = audit_table_cells(row), *explained = audit_table_cells(shown);

	xml_put(f, "<tr><th scope=\"row\">", number ? audit_text(row, "label") : "Nothing",
		"</th>");
	AUDIT_EACH_OF (cell, cells) {
		const json_t *own = json_array_get(explained, cell_index);
		const char *test = basename(audit_text(own, "scenario"));
		const char *title =
			*audit_text(own, "title") ? audit_text(own, "title") : "This works";

		fprintf(f, "<td><a class=\"%s\" href=\"#cell-%zu-%zu\" data-row=\"%zu\" ",
			audit_text(cell, "result"), number, cell_index, number);
		xml_put(f, "title=\"", title, "\">");
		fprintf(f, "%s ", audit_cell_symbol(cell));
		xml_put(f, "", audit_is(cell, "word", "?") ? "Unknown" : audit_text(cell, "word"),
			"</a></td>");
		fprintf(notes, "<div id=\"cell-%zu-%zu\">", number, cell_index);
		xml_put(notes, "<h3>", title, "</h3>");
		xml_put(notes, "<p>", audit_text(own, "text"), "</p>");
		if (*test)
			fprintf(notes, "<p><a href=\"%s\">%s</a> fails until this is fixed.</p>",
				test, test);
		fputs("</div>\n", notes);
	}
	fputs("</tr>\n", f);
	json_decref(cells);
	json_decref(explained);
}

static void put_survival(FILE *f, const json_t *table)
{
	const json_t *healthy = json_object_get(table, "healthy"),
		     *failures = json_object_get(table, "failures");
	json_t *heads = audit_table_heads(table);
	char *text;
	size_t size;
	FILE *notes = audit_text_open(&text, &size);

	xml_put(f, "<section id=\"survival\"><h2>", audit_text(table, "title"),
		"</h2>\n<div><table><thead><tr><th>If this fails</th>");
	AUDIT_EACH_OF (head, heads)
		xml_put(f, "<th>", audit_text(head, "label"), "</th>");
	json_decref(heads);
	fputs("</tr></thead>\n<tbody>\n", f);
	put_row(f, notes, 0, healthy, healthy);
	AUDIT_EACH (row, table, "rows") {
		const json_t *first = json_array_get(json_object_get(row, "failures"), 0);

		put_row(f, notes, row_index + 1, row,
			json_array_get(failures, (size_t)json_integer_value(first)));
	}
	fclose(notes);
	xml_put(f, "</tbody></table></div>\n<p class=\"hint\">", audit_text(table, "note"),
		" Select a cell to see why.</p>\n");
	fprintf(f, "<aside>%s</aside></section>\n", text);
	free(text);
}

static void put_failures(FILE *f, const json_t *result)
{
	const struct audit_view view = { put_line, f, NAMES_IN_VIEW, LINES_MAX };
	const json_t *state, *previous = NULL;
	size_t alike = 0;

	fprintf(f,
		"<h2>Failures</h2>\n<p class=\"hint\">Up to %d of each kind, without the pairs "
		"that leave all devices in service. <code>rehome audit --json</code> has "
		"all.</p>\n<div id=\"failures\">",
		KIND_MAX);
	for (size_t i = 0; (state = audit_state_at(result, i)); i++, previous = state) {
		alike = audit_is(previous, "kind", audit_text(state, "kind")) ? alike : 0;
		if ((audit_is(state, "kind", "pair") && !audit_size(state, "out_of_service")) ||
		    ++alike > KIND_MAX)
			continue;
		xml_put(f, "<details class=\"more\"><summary>", audit_text(state, "name"),
			"</summary><dl>");
		audit_view_failure(&view, state);
		fputs("</dl></details>\n", f);
	}
	fputs("</div>\n", f);
	if (audit_size(result, "application_failures")) {
		fputs("<details class=\"more\"><summary>When the application of a route point "
		      "fails</summary><dl>",
		      f);
		audit_view_application_failures(&view, result);
		fputs("</dl></details>\n", f);
	}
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
	const size_t n = audit_size(json_object_get(map, "scenes"), "moments");

	if (*audit_text(map, "omitted"))
		xml_put(f, "<p class=\"hint\" id=\"no-map\">This page has no map: ",
			audit_text(map, "omitted"), ".</p>\n");
	if (!audit_size(map, "films"))
		return;
	fprintf(f, "<section id=\"on-map\" hidden><header><h2>%s</h2><span id=\"choices\"></span>",
		n ? "Main findings" : "Map");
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
	char id[32], *moments = json_dumps(json_object_get(map, "scenes"), JSON_COMPACT);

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
		outcome, style, audit_size(map, "films") ? map_style : "", audit_tone(result),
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

	if (audit_size(old, "new_losses")) {
		fputs("<h2>Losses that the baseline lacks</h2>\n<dl>", f);
		audit_view_new_losses(&view, result);
		fputs("</dl>\n", f);
	}
	put_decisions(f, result);
	if (audit_size(old, "resolved") || audit_size(old, "not_rechecked")) {
		fputs("<h2>Findings that are gone</h2>\n<dl>", f);
		audit_view_baseline(&view, result);
		fputs("</dl>\n", f);
	}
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
	fputs("<div id=\"first\">", out.file);
	put_survival(out.file, json_object_get(result, "survival"));
	put_map(out.file, result, map);
	fputs("</div>\n", out.file);
	put_body(out.file, result);
	fputs("</main>\n", out.file);
	put_script(out.file, map);
	fputs("</body>\n</html>\n", out.file);
	return sim_output_commit(&out, err);
}
