/* The HTML page of an audit: the verdict, matrices, findings, and each failure in detail. */
#include "sim/tools/audit/audit.h"

#include <string.h>

#include "common/base/xml_text.h"
#include "sim/base/output.h"
#include "sim/tools/audit/page.h"

#define NAMES_MAX      500
#define PAIR_NAMES_MAX 10 /* there can be hundreds of pairs */
#define NAMES_IN_VIEW  12
#define UNCHECKED_MAX  50
#define LINES_MAX      200

static const char style[] =
#include "report.css.inc"
/* The second file overrides rules of the first. */
#include "page/tools/audit/audit.css.inc"
	;

void audit_put_names(FILE *f, const char *before, const json_t *object, const char *key, size_t max,
		     const char *after)
{
	char *names = audit_names(object, key, max);

	xml_put(f, before, names, after);
	free(names);
}

static void put_line(void *f, const char *label, const char *text, bool bad)
{
	if (*label)
		xml_put(f, "<dt>", label, "</dt>");
	xml_put(f, bad ? "<dd class=\"bad\">" : "<dd>", text, "</dd>\n");
}

/* ---- findings ------------------------------------------------------------------------ */

static void put_finding(FILE *f, const json_t *finding)
{
	const char *scenario = audit_text(finding, "scenario");

	fprintf(f, "<li class=\"%s\"><p><span class=\"badge\">%s</span> ",
		audit_text(finding, "severity"), audit_text(finding, "severity"));
	xml_put(f, "<b>", audit_text(finding, "summary"), "</b></p>\n<dl>");
	if (audit_size(finding, "devices") > NAMES_IN_VIEW) {
		audit_put_names(f, "<dt>devices</dt><dd><details><summary>", finding, "devices",
				NAMES_IN_VIEW / 2, "</summary></details>");
		/* Outside the element, so that it is also printed while that is closed. */
		audit_put_names(f, "<div>", finding, "devices", SIZE_MAX, "</div></dd>\n");
	} else if (audit_size(finding, "devices")) {
		audit_put_names(f, "<dt>devices</dt><dd>", finding, "devices", SIZE_MAX, "</dd>\n");
	}
	put_line(f, "fix", audit_text(finding, "advice"), false);
	AUDIT_EACH (place, finding, "cucm")
		put_line(f, place_index ? "" : "where", json_string_value(place), false);
	AUDIT_EACH (command, finding, "commands")
		xml_put(f, command_index ? "<dd><pre>" : "<dt>in Rehome</dt><dd><pre>",
			json_string_value(command), "</pre></dd>\n");
	if (*scenario)
		fprintf(f,
			"<dt>scenario</dt><dd><a href=\"%s\">%s</a> fails until this is "
			"fixed.</dd>",
			basename(scenario), basename(scenario));
	fputs("</dl></li>\n", f);
}

/* ---- the page ------------------------------------------------------------------------ */

static void put_failure(FILE *f, const json_t *result, size_t number)
{
	const json_t *failure = audit_state_at(result, number);
	const struct audit_view view = { put_line, f,
					 audit_is(failure, "kind", "pair") ? PAIR_NAMES_MAX
									   : NAMES_MAX,
					 LINES_MAX, audit_state_at(result, 0) };

	fprintf(f, "<section id=\"failure-%zu\"><h3>", number);
	xml_put(f, audit_is(failure, "kind", "node") ? "Node " : "",
		number ? audit_text(failure, "name") : "No failure", "</h3>\n<dl>");
	audit_view_failure(&view, failure);
	fputs("</dl></section>\n", f);
}

static void put_head(FILE *f, const json_t *result)
{
	const char *outcome = audit_text(result, "outcome");
	char tally[AUDIT_TALLY_SIZE];

	fprintf(f,
		"<!DOCTYPE html>\n<html lang=\"en\">\n<head>\n<meta charset=\"utf-8\">\n"
		"<meta name=\"viewport\" content=\"width=device-width, initial-scale=1\">\n"
		"<title>Redundancy audit: "
		"%s</title>\n<style>\n%s</style>\n</head>\n<body>\n<main>\n"
		"<h1 class=\"%s\">Redundancy audit of ",
		outcome, style, audit_tone(result));
	xml_put(f, "", audit_text(result, "configuration"), " ");
	xml_put(f, "<span class=\"badge\">", outcome, "</span></h1>\n");
	xml_put(f, "<p><b>", audit_text(result, "summary"), "</b> ");
	fprintf(f,
		"<a href=\"#findings\">%s</a></p>\n<p class=\"hint\">Nodes: %zu. Devices: %lld. "
		"Applications: %zu. "
		"Failures simulated: %zu.</p>\n<dl id=\"limits\">",
		audit_tally(result, tally), audit_size(result, "nodes"),
		audit_number(result, "devices"), audit_size(result, "applications"),
		audit_size(result, "failures"));
	audit_view_limits(&(struct audit_view){ put_line, f, UNCHECKED_MAX, LINES_MAX, NULL },
			  result);
	fputs("</dl>\n", f);
}

static void put_body(FILE *f, const json_t *result)
{
	const struct audit_view view = { put_line, f, NAMES_MAX, LINES_MAX, NULL };
	const json_t *old = json_object_get(result, "baseline");

	if (audit_size(audit_state_at(result, 0), "dial")) {
		fputs("<h2>Can each site call, and by which way out?</h2>\n", f);
		audit_put_dial_matrices(f, result);
	}
	xml_put(f, old ? "<h2 id=\"findings\">New findings since " : "<h2 id=\"findings\">Findings",
		audit_text(old, "file"), "</h2>\n");
	fputs(audit_size(result, "findings") ? "<ol>\n" : "<p>None in what was checked.</p>\n", f);
	AUDIT_EACH (finding, result, "findings")
		put_finding(f, finding);
	fputs(audit_size(result, "findings") ? "</ol>\n" : "", f);
	if (audit_size(old, "resolved") || audit_size(old, "not_rechecked")) {
		fputs("<h2>Findings that are gone</h2>\n<dl>", f);
		audit_view_baseline(&view, result);
		fputs("</dl>\n", f);
	}
	fputs("<h2>Failures by device pool</h2>\n<p class=\"hint\">A dash means that nothing "
	      "changes. Each failure links to its details.</p>\n",
	      f);
	audit_put_pool_matrix(f, result);
	if (audit_size(result, "assumptions") || audit_size(result, "not_simulated")) {
		fputs("<h2>Assumptions</h2>\n<dl>", f);
		audit_view_assumptions(&view, result);
		fputs("</dl>\n", f);
	}
	if (audit_size(result, "application_failures")) {
		fputs("<h2>When the application of a route point fails</h2>\n<dl>", f);
		audit_view_application_failures(&view, result);
		fputs("</dl>\n", f);
	}
	fputs("<h2>Failures in detail</h2>\n<p class=\"hint\">Long lists are cut short; "
	      "<code>rehome audit --json</code> has them in full.</p>\n",
	      f);
	for (size_t i = 0; i <= audit_size(result, "failures"); i++)
		put_failure(f, result, i);
}

int audit_write_page(const json_t *result, const char *path, struct sim_error *err)
{
	struct sim_output out;

	if (sim_output_open(&out, path, SIM_OUTPUT_REPLACE, err) < 0)
		return -1;
	put_head(out.file, result);
	put_body(out.file, result);
	fputs("</main>\n</body>\n</html>\n", out.file);
	return sim_output_commit(&out, err);
}
