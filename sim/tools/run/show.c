/* What people are told: a line for each run that has ended, all that is known of a failure, and on
 * a terminal, below that, what runs just now. */
#include "sim/tools/run/series.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "common/base/checked.h"
#include "common/base/shell_text.h"
#include "sim/base/json_text.h"
#include "sim/base/wrap.h"

#define EFFECTS_MAX 20 /* lines of one run */
#define RUNNING_MAX 8  /* lines of what runs */

static unsigned status_lines; /* that stand on the terminal, to be taken away */

static bool single(const struct series *s)
{
	return s->items_n == 1 && s->rounds == 1;
}

static const char *paint(const struct series *s, enum sim_exit verdict)
{
	return !s->terminal ? "" : verdict == SIM_PASSED ? "\033[32m" : "\033[1;31m";
}

static const char *plain(const struct series *s)
{
	return s->terminal ? "\033[0m" : "";
}

/* ---- what runs ------------------------------------------------------------------------------- */

void show_clear(void)
{
	for (; status_lines; status_lines--)
		fputs("\033[1A\033[2K", stdout);
	fflush(stdout);
}

/* No line is wrapped, so that as many go away as were written. */
void show_status_line(unsigned columns, const char *text)
{
	printf("%.*s\n", (int)columns - 1, text);
	status_lines++;
}

static void clock_text(double seconds, char text[32])
{
	snprintf(text, 32, "%d:%02d", (int)seconds / 60, (int)seconds % 60);
}

static void show_counts(const struct series *s, unsigned columns, unsigned running)
{
	char line[300], time[32], of[32] = "";

	clock_text((double)(series_now() - s->began_ns) / 1e9, time);
	if (s->rounds)
		snprintf(of, sizeof(of), " of %zu", s->items_n * s->rounds);
	snprintf(line, sizeof(line),
		 "-- %s  %zu%s done: %u passed, %u failed, %u unknown; %u running", time,
		 s->results_n, of, s->count[SIM_PASSED], s->count[SIM_FAILED] + s->count[SIM_USAGE],
		 s->count[SIM_UNKNOWN], running);
	show_status_line(columns, line);
}

void show_status(const struct series *s, const struct series_job *jobs)
{
	unsigned columns, running = 0, shown = 0;

	if (s->observer)
		s->observer->status(s->observer->arg, s, jobs);
	if (!s->terminal)
		return;
	show_clear();
	columns = sim_wrap_columns();
	for (unsigned i = 0; i < s->jobs; i++)
		running += jobs[i].pid > 0;
	if (!single(s))
		show_counts(s, columns, running);
	for (unsigned i = 0; i < s->jobs && shown < RUNNING_MAX; i++) {
		const struct series_job *job = &jobs[i];
		char line[700], doing[SIM_DOING_SIZE];

		if (job->pid <= 0)
			continue;
		/* It may be written while it is read. */
		memcpy(doing, job->page->doing, sizeof(doing));
		doing[sizeof(doing) - 1] = '\0';
		snprintf(line, sizeof(line), "   %6.1f s  %s  %s",
			 (double)(series_now() - job->began_ns) / 1e9, job->result.item->path,
			 job->ended_ns ? "stopping" : doing);
		show_status_line(columns, line);
		shown++;
	}
	fflush(stdout);
}

/* ---- a failure -------------------------------------------------------------------------------- */

static void section(FILE *f, const char *title, const char *text, unsigned columns)
{
	if (!*text)
		return;
	fprintf(f, "%s\n", title);
	while (*text) {
		size_t n = strcspn(text, "\n");

		fprintf(f, "  %.*s\n", (int)(columns > 12 && n > columns - 8 ? columns - 8 : n),
			text);
		text += n + (text[n] == '\n');
	}
}

char *show_failure(const struct series_result *r, unsigned columns)
{
	const bool explained = json_is_true(json_object_get(r->told, "explained"));
	char *text = NULL;
	size_t n;
	FILE *f = checked_memstream(&text, &n);

	fprintf(f, "%s\n%s", series_text(r, "why"), series_text(r, "log"));
	if (r->verdict != SIM_USAGE && !explained)
		section(f,
			"last event log entries of the programs involved:", series_text(r, "last"),
			columns);
	if (!explained)
		section(f, "cluster state:", series_text(r, "state"), 0);
	if (*series_text(r, "crash"))
		fprintf(f, "crash output: %s\n", series_text(r, "crash"));
	if (r->verdict == SIM_UNKNOWN && *series_text(r, "class"))
		fprintf(f, "class: %s\n", series_text(r, "class"));
	fclose(f);
	return text;
}

/* Such a scenario passes whatever comes of its verbs; a transcript compares just that. */
static bool expects_nothing(const struct series_result *r)
{
	const json_t *judged = json_object_get(r->told, "judged");

	return r->verdict == SIM_PASSED && judged && !json_array_size(judged) &&
	       !json_is_true(json_object_get(r->told, "asserts")) &&
	       !sim_scenario_is_transcript(r->item->path);
}

static unsigned count_warnings(const struct series_result *r)
{
	const json_t *list = json_object_get(r->told, "warnings");
	unsigned n = 0;

	for (size_t i = 0; i < json_array_size(list); i++)
		n += !strcmp(
			json_string_value(json_object_get(json_array_get(list, i), "severity")),
			"warning");
	return n;
}

static void remark_challenge(const struct series_result *r, FILE *f)
{
	int faults, needed, undecided, decided;

	if (json_unpack(r->told, "{s:{s:i, s:i, s:i}}", "challenge", "faults", &faults, "needed",
			&needed, "undecided", &undecided) < 0)
		return;
	decided = faults - undecided;
	if (!faults)
		fputs("no fault was challenged\n", f);
	if (decided)
		fprintf(f, "depends on %d of %d fault%s\n", needed, decided,
			decided > 1 ? "s" : "");
	if (undecided)
		fprintf(f, "the challenge of %d fault%s was inconclusive\n", undecided,
			undecided > 1 ? "s" : "");
}

char *show_remarks(const struct series_result *r)
{
	const unsigned warnings = count_warnings(r);
	const json_int_t speed = json_integer_value(json_object_get(r->told, "speed"));
	char *text = NULL;
	size_t n;
	FILE *f = checked_memstream(&text, &n);

	if (expects_nothing(r))
		fputs("the scenario has no expectations; only its actions were checked\n", f);
	if (r->verdict == SIM_PASSED && warnings)
		fprintf(f, "%u warning%s\n", warnings, warnings > 1 ? "s" : "");
	if (speed > 1)
		fprintf(f, "with speed %lld, not CUCM's timers\n", speed);
	remark_challenge(r, f);
	if (*series_text(r, "unstruck"))
		fprintf(f, "a fault was never injected: %s\n", series_text(r, "unstruck"));
	fclose(f);
	return text;
}

char *show_refusals(const struct series_result *r)
{
	const json_t *list = json_object_get(r->told, "refusals");
	char *text = NULL;
	size_t n;
	FILE *f = checked_memstream(&text, &n);

	for (size_t i = 0; i < json_array_size(list); i++) {
		const char *action, *error, *message;
		int line, count;

		if (json_unpack(json_array_get(list, i), "{s:i, s:s, s:s, s:s, s:i}", "line", &line,
				"action", &action, "error", &error, "message", &message, "count",
				&count) < 0)
			continue;
		fprintf(f, "%s:%d: refused: %s: %s: %s", r->item->path, line, action, error,
			message);
		if (count > 1)
			fprintf(f, " (%d times)", count);
		fputc('\n', f);
	}
	fclose(f);
	return text;
}

char *show_warnings(const struct series_result *r)
{
	const json_t *list = json_object_get(r->told, "warnings");
	char *text = NULL;
	size_t n;
	FILE *f = checked_memstream(&text, &n);

	for (size_t i = 0; i < json_array_size(list); i++) {
		const char *severity, *message;
		int line;

		if (!json_unpack(json_array_get(list, i), "{s:i, s:s, s:s}", "line", &line,
				 "severity", &severity, "message", &message))
			fprintf(f, "%s:%d: %s: %s\n", r->item->path, line, severity, message);
	}
	fclose(f);
	return text;
}

char *show_faults(const struct series_result *r, size_t lines_max)
{
	const json_t *list = json_object_get(r->told, "effects");
	const size_t total = json_array_size(list);
	char *text = NULL;
	size_t n;
	FILE *f = checked_memstream(&text, &n);

	for (size_t i = 0; i < total && i < lines_max; i++)
		fprintf(f, "%s: %s\n", sim_json_string(json_array_get(list, i), "fault"),
			sim_json_string(json_array_get(list, i), "effect"));
	if (total > lines_max)
		fprintf(f, "(%zu more faults are in the report)\n", total - lines_max);
	fclose(f);
	return text;
}

char *show_problems(const struct series_result *r)
{
	char *refusals = show_refusals(r), *warnings = show_warnings(r), *text;

	if (asprintf(&text, "%s%s", refusals, warnings) < 0)
		abort();
	free(warnings);
	free(refusals);
	return text;
}

static void indented(const char *text, const char *by)
{
	while (*text) {
		size_t n = strcspn(text, "\n");

		printf("%s%.*s\n", n ? by : "", (int)n, text);
		text += n + (text[n] == '\n');
	}
}

/* ---- lines ------------------------------------------------------------------------------------- */

static void where(const struct series_result *r, const char *by)
{
	const char *bundle = series_text(r, "bundle");

	if (*bundle)
		printf("%sreport: %s/report.html\n", by, bundle);
	if (r->verdict != SIM_PASSED && *series_text(r, "repeat"))
		printf("%srepeat with: %s\n", by, series_text(r, "repeat"));
	if (r->verdict != SIM_PASSED && *bundle)
		printf("%sstep through it: rehome replay %s --step\n", by, SHELL_PATH(bundle));
}

static void show_times(const struct series_result *r)
{
	const json_t *times = json_object_get(r->told, "times");
	size_t i;
	const json_t *row;

	json_array_foreach(json_object_get(times, "times"), i, row)
	{
		double took = json_number_value(json_object_get(row, "took_ms"));
		double budget = json_number_value(json_object_get(row, "budget_ms"));

		printf("  %-32s %8.0f ms", json_string_value(json_object_get(row, "what")), took);
		if (json_is_true(json_object_get(row, "over")))
			printf("  OVER BUDGET of %.0f ms", budget);
		putchar('\n');
	}
	if (json_is_true(json_object_get(times, "over")))
		printf("  %-32s %8.0f ms  OVER BUDGET of %.0f ms\n", "the whole run",
		       json_number_value(json_object_get(times, "took_ms")),
		       json_number_value(json_object_get(times, "budget_ms")));
}

static void remarks(const struct series_result *r)
{
	char *text = show_remarks(r);

	for (char *rest = text, *line; (line = strtok_r(rest, "\n", &rest));)
		printf("  (%s)", line);
	putchar('\n');
	free(text);
}

static void refusals(const struct series_result *r, const char *by)
{
	char *effects = show_faults(r, EFFECTS_MAX), *text = show_problems(r);

	if (*effects && series_on_terminal())
		indented("effects when the scenario ended:\n", by);
	indented(effects, by);
	indented(text, by);
	free(effects);
	free(text);
}

/* Skips the first line of a failure if the list of refusals and warnings has shown it. */
static const char *after_refusals(const struct series_result *r, const char *failure)
{
	char *list = show_problems(r);
	size_t n = strcspn(failure, "\n");
	bool shown = n && memmem(list, strlen(list), failure, n);

	free(list);
	return shown ? failure + n + 1 : failure;
}

static unsigned over_budget(const struct series_result *r)
{
	const json_t *times = json_object_get(r->told, "times");
	unsigned n = json_is_true(json_object_get(times, "over"));
	size_t i;
	const json_t *row;

	json_array_foreach(json_object_get(times, "times"), i, row) n +=
		json_is_true(json_object_get(row, "over"));
	return n;
}

/* Of a run that was shown as it went on. */
static void show_whole(const struct series *s, const struct series_result *r)
{
	if (s->brief && r->verdict == SIM_PASSED && !over_budget(r)) {
		char *problems = show_problems(r);

		fputs(problems, stdout);
		free(problems);
		return;
	}
	refusals(r, "");
	if (r->verdict != SIM_PASSED) {
		char *failure = show_failure(r, s->terminal ? sim_wrap_columns() : 0);

		fflush(stdout);
		fputs(after_refusals(r, failure), stderr);
		free(failure);
	}
	show_times(r);
	if (r->verdict != SIM_USAGE) {
		where(r, "");
		printf("verdict: %s%s%s", paint(s, r->verdict), series_verdict(r->verdict),
		       plain(s));
		remarks(r);
		if (*series_text(r, "hash"))
			printf("trace hash: %s\n", series_text(r, "hash"));
	}
}

static void show_line(const struct series *s, const struct series_result *r)
{
	printf("%s%-7s%s %8.2f s  %s", paint(s, r->verdict), series_verdict(r->verdict), plain(s),
	       r->took_s, r->item->path);
	if (s->rounds != 1)
		printf("  seed %llu", (unsigned long long)r->seed);
	if (r->attempt > 1)
		printf("  attempt %u", r->attempt);
	if (over_budget(r))
		printf("  over budget");
	remarks(r);
	refusals(r, "    ");
	if (over_budget(r))
		show_times(r);
	if (r->verdict == SIM_PASSED)
		return;
	if (r->output)
		indented(r->output, "    | ");
	char *failure = show_failure(r, s->terminal ? sim_wrap_columns() : 0);

	indented(after_refusals(r, failure), "    ");
	free(failure);
	where(r, "    ");
}

void show_begin(const struct series *s)
{
	if (s->form == SERIES_TAP)
		tap_begin();
}

void show_started(const struct series *s, struct series_job *job)
{
	if (s->form == SERIES_JSON)
		json_started(&job->result);
	else if (s->stream && !s->brief) {
		show_clear();
		printf("scenario: %s\n", job->result.item->path);
	}
	fflush(stdout);
}

void show_output(const struct series *s, struct series_job *job, bool rest)
{
	char *line = job_line(job, rest);

	if (line)
		show_clear();
	for (; line; line = job_line(job, rest)) {
		sim_wrap("%s", line);
		free(line);
	}
	(void)s;
	fflush(stdout);
}

void show_result(const struct series *s, const struct series_result *r)
{
	if (s->form == SERIES_TAP)
		tap_result(r);
	else if (s->form == SERIES_JSON)
		json_result(r);
	else if (s->form == SERIES_LINES) {
		show_clear();
		if (s->stream)
			show_whole(s, r);
		else
			show_line(s, r);
	}
	fflush(stdout);
}

static void show_kept(const struct series *s)
{
	printf("the cluster stays up: rehome --cluster %s status | shell | down\n",
	       SHELL_WORD(s->kept));
}

static void list_failures(const struct series *s)
{
	for (size_t i = 0; i < s->results_n; i++) {
		const struct series_result *r = &s->results[i];
		const char *why = series_text(r, "why");

		if (r->verdict != SIM_PASSED)
			printf("  %-7s %s\n          %.*s\n", series_verdict(r->verdict),
			       r->item->path, (int)strcspn(why, "\n"), why);
	}
}

/* One line for each reason. */
static void list_skips(const struct series *s)
{
	for (size_t i = 0; i < s->skips_n; i++) {
		size_t first = 0, n = 0;

		while (s->skips[first].reason != s->skips[i].reason)
			first++;
		for (size_t k = i; first == i && k < s->skips_n; k++)
			n += s->skips[k].reason == s->skips[i].reason;
		if (n)
			printf("%zu skipped: %s (%s%s)\n", n, s->skips[i].reason, s->skips[i].path,
			       n > 1 ? ", ..." : "");
	}
}

void show_end(const struct series *s)
{
	if (s->form == SERIES_TAP) {
		tap_end(s);
	} else if (s->form == SERIES_JSON) {
		json_end(s);
	} else if (s->form == SERIES_LINES) {
		if (!single(s)) {
			if (s->results_n > 20)
				list_failures(s);
			printf("%u passed, %u failed, %u unknown", s->count[SIM_PASSED],
			       s->count[SIM_FAILED], s->count[SIM_UNKNOWN]);
			if (s->count[SIM_USAGE])
				printf(", %u invalid", s->count[SIM_USAGE]);
			printf(" in %.1f s\n", (double)(series_now() - s->began_ns) / 1e9);
		}
		list_skips(s);
		if (*s->kept)
			show_kept(s);
	}
	fflush(stdout);
}
