/* The terminal output of an audit. The survival table comes first, and the verdict is the last line. */
#include "sim/tools/audit/audit.h"

#include <string.h>
#include <sys/param.h>

#include "common/base/shell_text.h"
#include "sim/base/wrap.h"
#include "sim/tools/audit/output/verdict.h"
#include "sim/tools/run/series.h"

#define NAMES_MAX    3
#define LINES_MAX    10
#define GROUPS_MAX   12 /* of failures */
#define LABEL_WIDTH  24
#define CELL_WIDTH   13
#define FINDINGS_MAX 3 /* of a decision */
#define INDENT	     15
#define COLUMNS_MAX  100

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

static size_t line_width(void)
{
	return series_on_terminal() ? MIN(sim_wrap_columns(), COLUMNS_MAX) : COLUMNS_MAX;
}

/* Continues a line at that column, and indents further lines. */
static void put_wrapped(const char *text, size_t column, size_t indent)
{
	const size_t width = line_width();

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

static const struct audit_view view = { show_line, NULL, NAMES_MAX, LINES_MAX };

static void show_heading(const char *before, const char *name, const char *after)
{
	printf("\n%s%s", color(BOLD), before);
	put(name, SIZE_MAX);
	printf("%s%s\n", after, plain());
}

static void show_names(const char *label, const json_t *object, const char *key, size_t max)
{
	char *names = audit_names(object, key, max);

	if (*names)
		show_line(NULL, label, names, false);
	free(names);
}

/* ---- failures ------------------------------------------------------------------------ */

static void show_rest(size_t n, size_t max, const char *what)
{
	if (n > max)
		printf("   The report and --details have %zu more %s.\n", n - max, what);
}

/* Cuts or pads the text to that many characters. */
static void put_column(const char *text, int width)
{
	size_t n = 0;

	for (; text[n] && (width || (text[n] & 0xc0) == 0x80); n++)
		width -= (text[n] & 0xc0) != 0x80;
	put(text, n);
	printf("%s%*s", plain(), width, "");
}

static const char *cell_color(const json_t *cell)
{
	if (*audit_text(cell, "label"))
		return BOLD;
	if (audit_is(cell, "result", "lost"))
		return RED;
	return audit_is(cell, "result", "ok") || audit_is(cell, "result", "no_effect") ? ""
										       : YELLOW;
}

/* Consumes the cells. */
static void show_row(const char *label, json_t *cells, size_t first, size_t n)
{
	fputs("   ", stdout);
	put_column(label, LABEL_WIDTH);
	for (size_t i = first; i < first + n && i < json_array_size(cells); i++) {
		const json_t *cell = json_array_get(cells, i);
		const bool head = *audit_text(cell, "label");

		printf(" %s%s%s", color(cell_color(cell)), head ? "" : audit_cell_symbol(cell),
		       head ? "" : " ");
		put_column(audit_text(cell, head ? "label" : "word"), CELL_WIDTH - (head ? 1 : 3));
	}
	putchar('\n');
	json_decref(cells);
}

/* The columns that do not fit continue in a further block. */
static void show_survival(const json_t *table, size_t max)
{
	const size_t spare = line_width() - MIN(line_width(), 3 + LABEL_WIDTH + CELL_WIDTH);
	const size_t n = 1 + spare / CELL_WIDTH;

	show_heading("", audit_text(table, "title"), "");
	for (size_t first = 0; first <= audit_size(table, "abilities"); first += n) {
		show_row("If this fails", audit_table_heads(table), first, n);
		show_row("(nothing)", audit_table_cells(json_object_get(table, "healthy")), first,
			 n);
		AUDIT_EACH (row, table, "rows")
			if (row_index < max)
				show_row(audit_text(row, "label"), audit_table_cells(row), first,
					 n);
	}
	show_rest(audit_size(table, "rows"), max, "rows");
	fputs("   ", stdout);
	put_wrapped(audit_text(table, "note"), 3, 3);
}

static void show_state(const json_t *f)
{
	char step[40];

	snprintf(step, sizeof(step),
		 "Maintenance step %lld: ", audit_number(json_object_get(f, "step"), "number"));
	show_heading(audit_is(f, "kind", "maintenance") ? step
		     : audit_is(f, "kind", "node")	? "When node "
		     : audit_is(f, "kind", "wan")	? "When the "
							: "When ",
		     audit_text(f, "name"), audit_is(f, "kind", "maintenance") ? "" : " fails");
	audit_view_failure(&view, f);
}

static bool any_recovers(const json_t *result)
{
	AUDIT_EACH (f, result, "failures") {
		if (audit_is(f, "kind", "pair") || audit_is(f, "kind", "maintenance"))
			continue;
		AUDIT_EACH (r, f, "recovery")
			if (audit_number(r, "all_s"))
				return true;
	}
	return false;
}

/* The table lacks site outages, pairs, recovery times and restart steps, so they need no --details. */
static void show_failures(const json_t *result, bool details)
{
	size_t shown = 0, pairs = 0, harmless = 0;
	bool dialed = false; /* a number that the table does not have */

	AUDIT_EACH (dial, result, "dial")
		dialed |= !json_is_true(json_object_get(dial, "emergency"));
	if (details || dialed) {
		show_heading("Without a failure", "", "");
		audit_view_failure(&view, audit_state_at(result, 0));
	}
	AUDIT_EACH (f, result, "failures")
		if (audit_is(f, "kind", "pair")) {
			pairs++;
			harmless += !audit_size(f, "out_of_service");
		} else if (details || audit_is(f, "kind", "maintenance") ||
			   (audit_is(f, "kind", "site") && shown++ < 3 * (size_t)GROUPS_MAX)) {
			show_state(f);
		}
	show_rest(shown, 3 * (size_t)GROUPS_MAX, "failures");
	if (pairs)
		printf("\n%zu of %zu pairs leave every device in service.\n", harmless, pairs);
	if (!details && any_recovers(result)) {
		show_heading("Recovery times", "", "");
		audit_view_longest_recoveries(&view, result);
	}
	if (details && audit_size(result, "application_failures")) {
		show_heading("When the application of a route point fails", "", "");
		audit_view_application_failures(&view, result);
	}
}

/* ---- decisions ----------------------------------------------------------------------- */

/* The length of the first shell word or, if that is an option, of the option and its value. */
static size_t argument_length(const char *text)
{
	bool quoted = false, option = *text == '-';
	size_t n = 0;

	for (; text[n]; n++)
		if (text[n] == '\'') {
			quoted = !quoted;
		} else if (!quoted && text[n] == '\\' && text[n + 1]) {
			n++;
		} else if (!quoted && text[n] == ' ') {
			if (!option)
				break;
			option = false;
		}
	return n;
}

/* On a terminal, a long command continues after a backslash, so that it can be copied. */
static void show_command(const char *label, const char *before, const char *text)
{
	const size_t width = series_on_terminal() ? sim_wrap_columns() - strlen(" \\") : SIZE_MAX;
	const bool wrapping = sim_wrap_stdout(false);
	size_t column = (size_t)printf("   %-*s%s", INDENT - 3, label, before);

	for (bool first = true; *text; first = false) {
		const size_t n = argument_length(text);

		if (!first && column + 1 + n > width) {
			column = INDENT + 2 + n > width ? 3 : INDENT + 2;
			printf(" \\\n%*s", (int)column, "");
		} else if (!first) {
			column += (size_t)printf(" ");
		}
		put(text, n);
		column += n;
		text += n + (text[n] == ' ');
	}
	putchar('\n');
	sim_wrap_stdout(wrapping);
}

static void show_finding(const json_t *finding, bool details)
{

	fputs("   ", stdout);
	put_wrapped(audit_text(finding, "summary"), 3, 3);
	show_names("devices", finding, "devices", details ? 2 * (size_t)NAMES_MAX : NAMES_MAX);
	if (*audit_text(finding, "settle"))
		show_line(NULL, "to settle", audit_text(finding, "settle"), false);
	show_line(NULL, "fix", audit_text(finding, "advice"), false);
	AUDIT_EACH (place, finding, "cucm")
		if (details || place_index < FINDINGS_MAX)
			show_line(NULL, place_index ? "" : "where", json_string_value(place),
				  false);
	AUDIT_EACH (command, finding, "commands")
		if (details || audit_size(finding, "commands") <= FINDINGS_MAX)
			show_command(command_index ? "" : "in Rehome", "",
				     json_string_value(command));
	if (!details && audit_size(finding, "commands") > FINDINGS_MAX)
		show_command("in Rehome", "", "--details has the commands");
	if (*audit_text(finding, "scenario"))
		show_command("to see it", "rehome run ",
			     SHELL_PATH(audit_text(finding, "scenario")));
	if (details && *audit_text(finding, "source"))
		show_line(NULL, "source", audit_text(finding, "source"), false);
}

static void show_title(const json_t *decision, size_t number)
{
	char label[AUDIT_TALLY_SIZE];
	int column;

	fputs(color(audit_is(decision, "severity", "critical") || audit_flag(decision, "emergency")
			    ? RED
		    : audit_is(decision, "severity", "warning") ? YELLOW
								: BOLD),
	      stdout);
	column = printf("%zu. %s: ", number, audit_decision_label(decision, label));
	printf("%s%s", plain(), color(BOLD));
	put_wrapped(audit_text(decision, "title"), (size_t)column, 3);
}

/* Of many findings of one check, the first stands for all. */
static void show_decision(const json_t *result, const json_t *decision, size_t number, bool details)
{
	const size_t n = audit_size(decision, "findings");
	struct audit_topic also = { &view, "also fixes", details ? SIZE_MAX : FINDINGS_MAX, 0 };

	putchar('\n');
	show_title(decision, number);
	if (audit_size(decision, "objects") > 2)
		show_names("concerns", decision, "objects", details ? SIZE_MAX : LINES_MAX);
	AUDIT_EACH (index, decision, "findings")
		if (details || !index_index || n <= FINDINGS_MAX)
			show_finding(audit_finding_at(result, index), details);
	if (!details && n > FINDINGS_MAX)
		printf("   The report and --details have %zu more findings like this.\n", n - 1);
	AUDIT_EACH (index, decision, "consequences")
		audit_say(&also, false, "%s",
			  audit_text(audit_finding_at(result, index), "summary"));
	audit_topic_end(&also);
}

static void show_decisions(const json_t *result, bool details)
{
	const json_t *old = json_object_get(result, "baseline");
	const size_t n = audit_size(result, "decisions");
	char count[100];

	snprintf(count, sizeof(count),
		 n == 1 ? ": 1 decision to make"
			: ": %zu decisions to make, emergency calls first, then by severity",
		 n);
	if (n)
		show_heading(old ? "New findings" : "Findings", "", count);
	AUDIT_EACH (decision, result, "decisions")
		show_decision(result, decision, decision_index + 1, details);
	if (n && audit_is(result, "source", "topology")) {
		putchar('\n');
		put_wrapped(
			"The commands change a running cluster. For a lasting fix, make the same "
			"change in the topology.",
			0, 0);
	}
	if (audit_size(old, "resolved") || audit_size(old, "not_rechecked"))
		show_heading("Findings of ", audit_text(old, "file"), " that are gone");
	audit_view_baseline(&view, result);
}

/* ---- the whole ----------------------------------------------------------------------- */

static void show_outcome(const json_t *result)
{
	const char *tone = audit_tone(result);

	printf("%s%s%s",
	       color(!strcmp(tone, "passed")   ? GREEN
		     : !strcmp(tone, "failed") ? RED
					       : YELLOW),
	       audit_text(result, "outcome"), plain());
}

/* In a file or a pipe, the verdict is one line, and the last. */
static void show_verdict(const json_t *result)
{
	char tally[AUDIT_TALLY_SIZE];
	json_t *text =
		json_sprintf("%s %s", audit_text(result, "summary"), audit_tally(result, tally));

	show_outcome(result);
	fputs(": ", stdout);
	if (series_on_terminal()) {
		put_wrapped(json_string_value(text), strlen(audit_text(result, "outcome")) + 2, 0);
	} else {
		put(json_string_value(text), SIZE_MAX);
		putchar('\n');
	}
	json_decref(text);
}

void audit_show(const json_t *result, enum audit_length length)
{
	const size_t max = length == AUDIT_DETAILS ? SIZE_MAX : GROUPS_MAX;
	char tally[AUDIT_TALLY_SIZE];

	printf("%sAudit of %s ", color(BOLD), audit_text(result, "source"));
	put(audit_text(result, "configuration"), SIZE_MAX);
	printf("%s: %zu node%s, %lld device%s\n", plain(), audit_size(result, "nodes"),
	       audit_size(result, "nodes") == 1 ? "" : "s", audit_number(result, "devices"),
	       audit_number(result, "devices") == 1 ? "" : "s");
	fputs("Result: ", stdout);
	show_outcome(result);
	printf(". %s\n", audit_check_tally(result, tally));
	if (length != AUDIT_BRIEF)
		show_survival(json_object_get(result, "survival"), max);
	if (audit_size(json_object_get(result, "baseline"), "new_losses"))
		show_heading("Losses that the baseline lacks", "", "");
	audit_view_new_losses(&view, result);
	show_decisions(result, length == AUDIT_DETAILS);
	if (length != AUDIT_BRIEF) {
		if (audit_size(result, "gateways"))
			show_heading("Gateways", "", "");
		audit_view_gateways(&view, result);
		show_failures(result, length == AUDIT_DETAILS);
	}
	show_heading("Limits of this audit", "", "");
	audit_view_limits(&view, result);
	if (length == AUDIT_BRIEF)
		show_line(NULL, "assumed", "--details lists the assumptions.", false);
	else
		audit_view_assumptions(&view, result);
	AUDIT_EACH (command, result, "site_commands")
		show_command(command_index ? "" : "keep --site", "", json_string_value(command));
	putchar('\n');
	/* On a terminal, the beginning has scrolled away. */
	AUDIT_EACH (decision, result, "decisions")
		if (series_on_terminal())
			show_title(decision, decision_index + 1);
	if (*audit_text(result, "report")) {
		fputs("report: ", stdout);
		put(audit_text(result, "report"), SIZE_MAX);
		putchar('\n');
	}
	show_verdict(result);
}

void audit_show_changes(const json_t *result, const json_t *before, const json_t *after)
{
	const json_t *old = json_object_get(result, "baseline");
	struct audit_topic added = { &view, "new", SIZE_MAX, 0 };

	printf("\nAudit findings: %zu new, %zu resolved, %zu unchanged.\n",
	       audit_size(result, "findings"), audit_size(old, "resolved"),
	       audit_size(old, "unchanged"));
	audit_view_losses(&view, before, after);
	AUDIT_EACH (k, result, "findings") {
		char *more = audit_names(k, "added", NAMES_MAX);

		if (*more)
			audit_say(&added, true, "%s: the finding %s about %s now also covers %s.",
				  audit_text(k, "severity"), audit_text(k, "kind"),
				  audit_text(k, "subject"), more);
		else
			audit_say(&added, !audit_is(k, "severity", "note"), "%s: %s",
				  audit_text(k, "severity"), audit_text(k, "summary"));
		free(more);
	}
	audit_view_baseline(&view, result);
}
