/* The terminal output of an audit. The findings come last, where they stay in view. */
#include "sim/tools/audit/audit.h"

#include <string.h>

#include "common/base/shell_text.h"
#include "sim/base/wrap.h"
#include "sim/tools/audit/view.h"
#include "sim/tools/run/series.h"

#define NAMES_MAX   3
#define LINES_MAX   10
#define INDENT	    15
#define COLUMNS_MAX 100

#define BOLD   "\033[1m"
#define RED    "\033[1;31m"
#define GREEN  "\033[32m"
#define YELLOW "\033[33m"

static const char *color(const char *escape)
{
	return series_on_terminal() ? escape : "";
}

static const char *plain(void)
{
	return color("\033[0m");
}

/* Names come from users' files, and must not control the terminal. */
static void put(const char *text, size_t n)
{
	for (const unsigned char *c = (const unsigned char *)text; *c && n; c++, n--)
		if (*c == 0xc2 && c[1] >= 0x80 && c[1] < 0xa0 && n > 1) { /* U+0080 to U+009F */
			putchar('?');
			c++;
			n--;
		} else {
			putchar(*c < ' ' || *c == '\177' ? '?' : *c);
		}
}

/* Continues a line at that column, and indents further lines. */
static void put_wrapped(const char *text, size_t column, size_t indent)
{
	size_t width = series_on_terminal() && sim_wrap_columns() < COLUMNS_MAX ? sim_wrap_columns()
										: COLUMNS_MAX;

	for (bool first = true; *text; first = false) {
		size_t word = strcspn(text, " ");

		if (!first && column + 1 + word > width)
			column = (size_t)printf("\n%*s", (int)indent, "") - 1;
		else if (!first)
			column += (size_t)printf(" ");
		put(text, word);
		column += word;
		text += word + (text[word] == ' ');
	}
	printf("%s\n", plain());
}

static void show_line(void *arg, const char *label, const char *text, bool bad)
{
	(void)arg;
	printf("   %-*s%s", INDENT - 3, label, color(bad ? RED : ""));
	put_wrapped(text, INDENT, INDENT + 2);
}

static struct audit_view view = { show_line, NULL, NAMES_MAX, LINES_MAX, NULL };

static void show_heading(const char *before, const char *name, const char *after)
{
	printf("\n%s%s", color(BOLD), before);
	put(name, SIZE_MAX);
	printf("%s%s\n", after, plain());
}

/* Pairs are too many to describe one by one. */
static void show_pairs(const json_t *result)
{
	size_t pairs = 0, harmful = 0;

	AUDIT_EACH (f, result, "failures") {
		size_t devices = audit_size(f, "out_of_service");
		size_t calls = audit_calls_lost(f) + audit_services_lost(f, view.healthy) +
			       audit_dials_changed(f, view.healthy, true);

		if (!audit_is(f, "kind", "pair"))
			continue;
		pairs++;
		if (!devices && !audit_apps_lost(f) && !calls)
			continue;
		if (!harmful++) {
			show_heading("Pairs of failures, with what they leave without service", "",
				     "");
			puts("   DEVICES  APPS  NUMBERS  PAIR");
		}
		printf("   %7zu  %4zu  %7zu  ", devices, audit_apps_lost(f), calls);
		put(audit_text(f, "name"), SIZE_MAX);
		putchar('\n');
	}
	if (pairs)
		printf("%s%zu of %zu pairs leave everything in service.\n", harmful ? "   " : "\n",
		       pairs - harmful, pairs);
}

static bool has_effect(const json_t *failure, const json_t *healthy)
{
	return audit_dials_changed(failure, healthy, false) ||
	       audit_services_lost(failure, healthy) || audit_size(failure, "pools") ||
	       audit_size(failure, "applications") ||
	       audit_calls_lost(failure) != audit_calls_lost(healthy) ||
	       !json_equal(json_object_get(failure, "route_points"),
			   json_object_get(healthy, "route_points"));
}

static void show_failures(const json_t *result)
{
	const json_t *healthy = json_object_get(result, "healthy");
	json_t *harmless = json_pack("{s:[]}", "names");

	show_heading("Without a failure", "", "");
	audit_view_failure(&view, healthy);
	AUDIT_EACH (f, result, "failures") {
		if (audit_is(f, "kind", "pair") || audit_is(f, "kind", "maintenance"))
			continue;
		if (!has_effect(f, healthy)) {
			json_array_append(json_object_get(harmless, "names"),
					  json_object_get(f, "name"));
			continue;
		}
		show_heading(audit_is(f, "kind", "node")  ? "When node "
			     : audit_is(f, "kind", "wan") ? "When the "
							  : "When ",
			     audit_text(f, "name"), " fails");
		audit_view_failure(&view, f);
	}
	if (audit_size(harmless, "names")) {
		char *names = audit_names(harmless, "names", SIZE_MAX);

		show_heading("Failures that change nothing", "", "");
		fputs("   ", stdout);
		put_wrapped(names, 3, 3);
		free(names);
	}
	json_decref(harmless);
	if (audit_size(result, "application_failures"))
		show_heading("When the application of a route point fails", "", "");
	audit_view_application_failures(&view, result);
	show_pairs(result);
}

static void show_maintenance(const json_t *result)
{
	AUDIT_EACH (f, result, "failures")
		if (audit_is(f, "kind", "maintenance")) {
			char step[40];

			snprintf(step, sizeof(step), "Maintenance step %lld: ",
				 audit_number(json_object_get(f, "step"), "number"));
			show_heading(step, audit_text(f, "name"), "");
			audit_view_failure(&view, f);
		}
}

/* Commands are not wrapped, so that they can be copied. */
static void show_command(const char *label, const char *before, const char *text)
{
	printf("   %-*s%s", INDENT - 3, label, before);
	put(text, SIZE_MAX);
	putchar('\n');
}

static void show_finding(const json_t *finding, size_t number)
{
	const char *severity = audit_text(finding, "severity");
	char *devices = audit_names(finding, "devices", 2 * (size_t)NAMES_MAX), word[PATH_MAX];
	int column;

	printf("\n%s", color(!strcmp(severity, "critical")  ? RED
			     : !strcmp(severity, "warning") ? YELLOW
							    : BOLD));
	column = printf("%zu. %s: ", number, severity);
	fputs(plain(), stdout);
	put_wrapped(audit_text(finding, "summary"), (size_t)column, 3);
	if (*devices)
		show_line(NULL, "devices", devices, false);
	show_line(NULL, "fix", audit_text(finding, "advice"), false);
	AUDIT_EACH (place, finding, "cucm")
		show_line(NULL, place_index ? "" : "where", json_string_value(place), false);
	AUDIT_EACH (command, finding, "commands")
		show_command(command_index ? "" : "in Rehome", "", json_string_value(command));
	if (*audit_text(finding, "scenario"))
		show_command("to see it", "rehome run ",
			     shell_text(audit_text(finding, "scenario"), word, sizeof(word)));
	free(devices);
}

/* In a file or a pipe, the verdict is one line, and the last. */
static void show_verdict(const json_t *result)
{
	const char *tone = audit_tone(result);
	char tally[AUDIT_TALLY_SIZE];
	json_t *text =
		json_sprintf("%s %s", audit_text(result, "summary"), audit_tally(result, tally));

	printf("%s%s%s: ",
	       color(!strcmp(tone, "passed")   ? GREEN
		     : !strcmp(tone, "failed") ? RED
					       : YELLOW),
	       audit_text(result, "outcome"), plain());
	if (series_on_terminal()) {
		put_wrapped(json_string_value(text), strlen(audit_text(result, "outcome")) + 2, 0);
	} else {
		put(json_string_value(text), SIZE_MAX);
		putchar('\n');
	}
	json_decref(text);
}

void audit_show(const json_t *result, bool brief)
{
	const json_t *old = json_object_get(result, "baseline");
	size_t findings = audit_size(result, "findings");

	view.healthy = json_object_get(result, "healthy");
	printf("%sAudit of %s ", color(BOLD), audit_text(result, "source"));
	put(audit_text(result, "configuration"), SIZE_MAX);
	printf("%s: %zu node%s, %lld device%s\n", plain(), audit_size(result, "nodes"),
	       audit_size(result, "nodes") == 1 ? "" : "s", audit_number(result, "devices"),
	       audit_number(result, "devices") == 1 ? "" : "s");
	audit_view_assumptions(&view, result);
	if (!brief && !old) {
		show_failures(result);
		show_maintenance(result);
	}
	if (findings)
		show_heading(old ? "New findings" : "Findings", "", ", worst first");
	AUDIT_EACH (finding, result, "findings")
		show_finding(finding, finding_index + 1);
	if (audit_size(old, "resolved") || audit_size(old, "not_rechecked"))
		show_heading("Findings of ", audit_text(old, "file"), " that are gone");
	audit_view_baseline(&view, result);
	putchar('\n');
	if (findings && audit_is(result, "source", "topology"))
		put_wrapped(
			"The commands change a running cluster. For a lasting fix, make the same "
			"change in the topology.",
			0, 0);
	audit_view_limits(&view, result);
	if (*audit_text(result, "report")) {
		fputs("report: ", stdout);
		put(audit_text(result, "report"), SIZE_MAX);
		putchar('\n');
	}
	show_verdict(result);
}
