/* The results of a drill in words, as JSON and as JUnit XML. */
#include "sim/tools/drill/drill.h"

#include <string.h>

#include "common/base/checked.h"
#include "sim/base/json_text.h"
#include "sim/script/matcher.h"

json_t *drill_finding(const struct drill_row *row, const char *key)
{
	return json_object_get(json_object_get(row->result.told, "probe"), key);
}

const char *drill_text(const struct drill_row *row, const char *key)
{
	return sim_json_string(json_object_get(row->result.told, "probe"), key);
}

long long drill_number(const struct drill_row *row, const char *key)
{
	return json_integer_value(drill_finding(row, key));
}

long long drill_work(const struct drill_row *healthy, const char *key)
{
	return json_integer_value(json_object_get(drill_finding(healthy, "work"), key));
}

/* ---- a row --------------------------------------------------------------------------- */

static const char *verdict_of(const struct drill_row *row)
{
	if (*row->skipped || !row->result.told)
		return "skipped";
	/* A failure that the probe has not found is one of Rehome, such as the crash of a server. */
	if (row->result.verdict != SIM_PASSED && !drill_finding(row, "code"))
		return "unknown";
	return series_verdict(row->result.verdict);
}

unsigned drill_count(const struct drill *d, const char *verdict)
{
	unsigned n = 0;

	for (size_t i = 0; i < d->rows_n; i++)
		n += !strcmp(verdict_of(&d->rows[i]), verdict);
	return n;
}

/* An interrupted call is not the cause if the application also stops working without one. */
static const struct drill_row *explaining_row(const struct drill *d, const struct drill_row *row)
{
	const char *code = drill_text(row, "code");

	if (!matcher_in_list("stale-call, ignored-snapshot, stranded", code, NULL))
		return row;
	for (const struct drill_row *idle = d->rows; idle < row; idle++)
		if ((idle->target == row->target || row->target == DRILL_NODE) &&
		    idle->state == DRILL_IDLE && !strcmp(drill_text(idle, "code"), "not-resumed"))
			return idle;
	return row;
}

/* The user has not written the scenario, so its name and line number are left out. */
static const char *runner_message(const struct drill_row *row)
{
	const char *why = series_text(&row->result, "why");

	if (!row->path || strncmp(why, row->path, strlen(row->path)) != 0)
		return why;
	why += strlen(row->path);
	why += strspn(why, ":0123456789");
	return why + strspn(why, " ");
}

static void print_time(const struct drill_row *row, const char *key, char text[24])
{
	if (drill_finding(row, key) && drill_finding(row, "faulted"))
		snprintf(text, 24, "%.2f s", (double)drill_number(row, key) / 1000);
}

void drill_cells(const struct drill *d, const struct drill_row *row, struct drill_cells *cells)
{
	const json_t *devices = drill_finding(row, "not_reopened");
	const char *first = json_string_value(json_array_get(devices, 0));
	const char *requirement = drill_text(row, "required_by");
	const struct drill_row *why = explaining_row(d, row);

	*cells = (struct drill_cells){
		verdict_of(row),	 verdict_of(row),	   "-", "-", "-", "-",
		drill_text(why, "code"), drill_text(why, "cause"), why
	};
	if (!strcmp(cells->verdict, "skipped")) {
		cells->cause = *row->skipped ? row->skipped : "The row was not run.";
		return;
	}
	if (!*cells->cause)
		cells->cause = runner_message(row);
	if (!strcmp(series_text(&row->result, "class"), "ended"))
		cells->code = "ended";
	if (!strcmp(cells->verdict, "unknown"))
		return;
	cells->result = row->result.verdict == SIM_PASSED ? "recovered" : "FAILED";
	print_time(row, "detected_ms", cells->detected);
	print_time(row, "service_ms", cells->service);
	snprintf(cells->lost, sizeof(cells->lost), *requirement ? "%lld (%s)" : "%lld%s",
		 drill_number(row, "calls_lost"), requirement);
	if (json_array_size(devices) > 1)
		snprintf(cells->not_reopened, sizeof(cells->not_reopened), "%zu devices",
			 json_array_size(devices));
	else
		snprintf(cells->not_reopened, sizeof(cells->not_reopened), "%s",
			 first ? first : "none");
}

/* ---- for programs -------------------------------------------------------------------- */

static json_t *row_json(const struct drill *d, const struct drill_row *row)
{
	json_t *devices = drill_finding(row, "not_reopened");
	struct drill_cells cells;

	drill_cells(d, row, &cells);
	return json_pack(
		"{s:s, s:s, s:O?, s:O?, s:I, s:O?, s:o, s:s, s:o, s:o, s:s, s:s, s:O?}", "name",
		row->name, "verdict", cells.verdict, "detected_ms",
		drill_finding(row, "detected_ms"), "service_ms", drill_finding(row, "service_ms"),
		"calls_lost", drill_number(row, "calls_lost"), "required_by",
		drill_finding(row, "required_by"), "not_reopened",
		devices ? json_incref(devices) : json_array(), "code", cells.code, "cause",
		sim_json_text(cells.cause), "scenario", sim_json_text(row->path ? row->path : ""),
		"bundle", series_text(&row->result, "bundle"), "log",
		series_text(&row->result, "log"), "stages", drill_finding(row, "stages"));
}

/* The further numbers and keys that the rows check. */
static json_t *numbers_json(const struct drill *d)
{
	json_t *all = json_array();

	for (const struct drill_row *o = d->others; o < d->others + d->others_n; o++)
		if (drill_checks(d, o))
			json_array_append_new(all,
					      json_pack("{s:o, s:s?, s:O, s:O}", "number",
							sim_json_text(o->number), "keys", o->keys,
							"actions", drill_finding(o, "actions"),
							"work", drill_finding(o, "work")));
	return all;
}

json_t *drill_json(const struct drill *d)
{
	static const char *const learned[] = { "user",	      "caller", "lines", "actions",
					       "heartbeat_s", "work",	NULL };
	static const char *const verdicts[] = { "passed", "failed", "unknown", "skipped", NULL };
	json_t *healthy = row_json(d, &d->healthy), *rows = json_array();
	json_t *all = json_pack("{s:o, s:o}", "healthy", healthy, "rows", rows);

	for (const char *const *key = learned; *key; key++)
		json_object_set(healthy, *key, drill_finding(&d->healthy, *key));
	for (size_t i = 0; i < d->rows_n; i++)
		json_array_append_new(rows, row_json(d, &d->rows[i]));
	for (const char *const *verdict = verdicts; *verdict; verdict++)
		json_object_set_new(all, *verdict, json_integer(drill_count(d, *verdict)));
	json_object_set_new(all, "realistic", json_true());
	json_object_set_new(all, "heartbeat_s",
			    drill_used_shortcut(d) ? json_integer(d->heartbeat_s) : json_null());
	json_object_set_new(all, "attached", json_pack("s?", d->app));
	json_object_set_new(all, "clock_rate", json_integer(d->clock_rate));
	json_object_set_new(all, "cannot_skip",
			    json_pack("O?", drill_finding(&d->healthy, "cannot_skip")));
	json_object_set_new(all, "numbers", numbers_json(d));
	json_object_set_new(all, "failures", drill_failures(d));
	json_object_set_new(all, "unchecked", drill_unchecked(d));
	json_object_set(all, "missing_groups", d->missing_groups);
	json_object_set_new(all, "took_ms", json_integer((series_now() - d->began_ns) / 1000000));
	return all;
}

/* JUnit shows what is not checked as the output of the healthy run. */
static void add_notes(const struct drill *d, json_t *told)
{
	json_t *unchecked = drill_unchecked(d), *notes = json_array();

	for (size_t i = 0; i < json_array_size(unchecked); i++)
		json_array_append_new(notes, json_pack("{s:i, s:s, s:O}", "line", (int)i + 1,
						       "severity", "not checked", "message",
						       json_array_get(unchecked, i)));
	for (size_t i = 0; i < json_array_size(d->missing_groups); i++)
		json_array_append_new(notes, json_pack("{s:i, s:s, s:O}", "line", 1, "severity",
						       "missing group", "message",
						       json_array_get(d->missing_groups, i)));
	json_object_set_new(told, "warnings", notes);
	json_decref(unchecked);
}

static void add_shortcut(const struct drill *d, json_t *told)
{
	json_object_set_new(told, "remark",
			    json_sprintf("%sshortcut: --heartbeat %us\n",
					 sim_json_string(told, "remark"), d->heartbeat_s));
}

int drill_write_junit(struct drill *d, const char *path, struct sim_error *err)
{
	struct series_item *items = checked_calloc(d->rows_n + 1, sizeof(*items));
	struct series_result *results = checked_calloc(d->rows_n + 1, sizeof(*results));
	struct series_skip *skips = checked_calloc(d->rows_n + 1, sizeof(*skips));
	struct series s = { .options.clock_rate = d->clock_rate,
			    .junit = path,
			    .junit_class = "drill",
			    .rounds = 1,
			    .results = results,
			    .skips = skips,
			    .began_ns = d->began_ns };
	int status;

	for (size_t i = 0; i <= d->rows_n; i++) {
		struct drill_row *row = i ? &d->rows[i - 1] : &d->healthy;
		struct series_result *r = &results[s.results_n];
		struct drill_cells cells;

		drill_cells(d, row, &cells);
		if (!row->result.told) {
			skips[s.skips_n++] = (struct series_skip){ row->name, cells.cause };
			continue;
		}
		items[i] = (struct series_item){ .path = row->name };
		*r = row->result;
		r->item = &items[i];
		r->verdict = strcmp(cells.verdict, "unknown") == 0 ? SIM_UNKNOWN : r->verdict;
		r->told = json_copy(r->told);
		json_object_set_new(r->told, "why", json_string(cells.cause));
		json_object_set_new(r->told, "class", json_string(cells.code));
		if (row->shortest_path)
			json_object_set_new(r->told, "remark",
					    json_sprintf("shortest sequence that repeats: %s\n",
							 row->shortest_path));
		else if (row->tried)
			json_object_set_new(r->told, "remark",
					    json_string("the failure did not repeat\n"));
		if (drill_shortens_heartbeat(d, row))
			add_shortcut(d, r->told);
		if (!i)
			add_notes(d, r->told);
		s.count[r->verdict]++;
		s.results_n++;
	}
	status = junit_write(&s, err);
	for (size_t i = 0; i < s.results_n; i++)
		json_decref(results[i].told);
	free(items);
	free(results);
	free(skips);
	return status;
}
