/* The file in which a drill lists the rows that did not pass, and --last-failed, which selects them. */
#include "sim/tools/drill/drill.h"

#include <string.h>
#include <unistd.h>

#include "sim/base/json_text.h"
#include "sim/base/output.h"

#define FILE_NAME "last-failed.json"

static int read_previous(struct drill *d, const char *report, struct sim_error *err)
{
	char path[PATH_MAX];
	json_t *file, *rows;

	snprintf(path, sizeof(path), "%s/drill/" FILE_NAME, report);
	if (access(path, F_OK) < 0)
		return sim_fail(err, SIM_USAGE,
				"drill: there is no previous drill in %s; omit --last-failed, or "
				"name its directory with --report",
				report);
	file = sim_json_file(path, err);
	if (json_unpack(file, "{s:o}", "rows", &rows) == 0 && json_is_object(rows))
		d->last_failed = json_incref(rows);
	json_decref(file);
	if (!d->last_failed)
		return sim_fail(err, SIM_USAGE, "drill: cannot read %s; omit --last-failed", path);
	if (!json_object_size(d->last_failed))
		return sim_fail(err, SIM_USAGE,
				"drill: no row failed in the previous drill; omit --last-failed to "
				"run all rows");
	return 0;
}

/* The seeds that failed need not be consecutive. */
static void select_sequences(struct drill *d)
{
	json_t *rows = d->last_failed;
	struct drill one = { 0 };
	size_t n = 0;

	drill_select_random(d, (unsigned)json_object_size(rows), 0);
	for (void *at = json_object_iter(rows); at; at = json_object_iter_next(rows, at)) {
		drill_select_random(&one, 1,
				    (uint64_t)json_integer_value(json_object_iter_value(at)));
		d->rows[n++] = one.rows[0];
	}
	free(one.rows);
}

int drill_select_failed(struct drill *d, const char *report, bool narrowed, struct sim_error *err)
{
	size_t n = 0;

	if (read_previous(d, report, err) < 0)
		return -1;
	if (!narrowed && json_is_integer(json_object_iter_value(json_object_iter(d->last_failed))))
		select_sequences(d);
	for (size_t i = 0; i < d->rows_n; i++)
		if (json_object_get(d->last_failed, d->rows[i].name))
			d->rows[n++] = d->rows[i];
	d->rows_n = n;
	if (!n)
		return sim_fail(err, SIM_USAGE,
				"drill: none of the selected rows failed in the previous drill; "
				"'rehome drill --last-failed --list' shows those that did");
	return 0;
}

int drill_write_failed(const struct drill *d, struct sim_error *err)
{
	char path[sizeof(d->report) + sizeof(FILE_NAME)];
	struct sim_output out;
	json_t *rows;

	snprintf(path, sizeof(path), "%s/" FILE_NAME, d->report);
	if (sim_output_open(&out, path, SIM_OUTPUT_REPLACE, err) < 0)
		return -1;
	/* A row that --last-failed has not repeated stays in the list. */
	rows = d->last_failed ? json_copy(d->last_failed) : json_object();
	for (const struct drill_row *row = d->rows; row < d->rows + d->rows_n; row++)
		if (*row->skipped || (row->result.told && row->result.verdict == SIM_PASSED))
			json_object_del(rows, row->name);
		else
			json_object_set_new(rows, row->name,
					    row->kind == DRILL_RANDOM
						    ? json_integer((json_int_t)row->seed)
						    : json_null());
	sim_json_print(out.file, json_pack("{s:o}", "rows", rows));
	return sim_output_commit(&out, err);
}
