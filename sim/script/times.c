/* What a run took, against what it may take: times.json. */
#include "sim/script/script.h"

#include <stdio.h>

#include "sim/base/json_text.h"

static json_t *ms(int64_t ns)
{
	return json_real((double)(ns / 1000) / 1000.0);
}

static bool row_over(const struct sim_told *row)
{
	return row->budget_ns >= 0 && row->took_ns > row->budget_ns;
}

static bool whole_over(const struct sim_run *run)
{
	return run->budget_ns > 0 && run->took_ns > run->budget_ns;
}

static int put_over(char *buf, size_t size, const char *comma, const char *what, int64_t took_ns,
		    int64_t budget_ns)
{
	int n = snprintf(buf, size, "%s%s took %.0f ms of %.0f ms", comma, what,
			 (double)took_ns / 1e6, (double)budget_ns / 1e6);

	return (size_t)n < size ? n : 0; /* whole ones only */
}

bool sim_run_over(const struct sim_run *run, char *buf, size_t size)
{
	bool over = whole_over(run);
	int n = 0;

	if (over)
		n = put_over(buf, size, "", "the whole run", run->took_ns, run->budget_ns);
	for (size_t i = 0; i < run->times_n; i++) {
		const struct sim_told *row = &run->times[i];

		if (!row_over(row))
			continue;
		over = true;
		n += put_over(buf + n, size - (size_t)n, n ? ", " : "", row->text, row->took_ns,
			      row->budget_ns);
	}
	buf[n] = '\0';
	return over;
}

json_t *sim_run_times(const struct sim_run *run)
{
	json_t *rows = json_array();
	json_t *o;

	for (size_t i = 0; i < run->times_n; i++) {
		const struct sim_told *t = &run->times[i];
		json_t *row = json_pack("{s:o, s:o}", "what", sim_json_text(t->text), "took_ms",
					ms(t->took_ns));

		if (row && t->budget_ns >= 0) {
			json_object_set_new(row, "budget_ms", ms(t->budget_ns));
			json_object_set_new(row, "over", json_boolean(row_over(t)));
		}
		json_array_append_new(rows, row);
	}
	o = json_pack("{s:o, s:s, s:I, s:i, s:o, s:o}", "scenario", sim_json_text(run->path),
		      "host", run->options.real ? "real" : "virtual", "seed",
		      (json_int_t)run->options.seed, "speed", run->options.speed, "took_ms",
		      ms(run->took_ns), "times", rows);
	if (run->budget_ns > 0) {
		json_object_set_new(o, "budget_ms", ms(run->budget_ns));
		json_object_set_new(o, "over", json_boolean(whole_over(run)));
	}
	if (run->options.real) /* what deadlines were given for the machine, at last */
		json_object_set_new(o, "slack_ms", ms(run->slack_ns));
	return o;
}
