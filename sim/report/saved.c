/* The data of a page, back in columns and texts. */
#include "sim/report/saved.h"

#include <dirent.h>
#include <errno.h>
#include <fnmatch.h>
#include <limits.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>
#include <sys/stat.h>

#include "common/base/checked.h"
#include "sim/base/nearest.h"
#include "sim/base/output.h"

static const char begins[] = "<script type=\"application/json\" id=\"data\">";

static char *read_all(const char *path, struct sim_error *err)
{
	FILE *f = fopen(path, "re");
	struct stat st;
	char *text;

	if (!f || fstat(fileno(f), &st) < 0) {
		sim_fail(err, SIM_USAGE, "%s: cannot read the report: %s", path, strerror(errno));
		if (f)
			fclose(f);
		return NULL;
	}
	sim_output_protect(path);
	text = checked_calloc((size_t)st.st_size + 1, 1);
	st.st_size = (off_t)fread(text, 1, (size_t)st.st_size, f);
	fclose(f);
	return text;
}

static void *list(size_t n, size_t size)
{
	return checked_calloc(n + 1, size);
}

static int64_t number(const json_t *array, size_t i)
{
	return json_integer_value(json_array_get(array, i));
}

static const char *text_at(const struct saved_report *r, int64_t i)
{
	const char *text = json_string_value(
		json_array_get(json_object_get(r->data, "s"), i < 0 ? SIZE_MAX : (size_t)i));

	return text ? text : "";
}

static void read_programs(struct saved_report *r)
{
	const json_t *programs = json_object_get(r->data, "programs");
	const json_t *processes = json_object_get(r->data, "processes");

	r->programs_n = json_array_size(programs);
	r->programs = list(r->programs_n, sizeof(*r->programs));
	for (size_t i = 0; i < r->programs_n; i++) {
		const json_t *p = json_array_get(programs, i);

		r->programs[i] = (struct saved_program){ text_at(r, number(p, 0)),
							 (int)number(p, 1), (int)number(p, 2) };
	}
	r->processes_n = json_array_size(processes);
	r->processes = list(r->processes_n, sizeof(*r->processes));
	for (size_t i = 0; i < r->processes_n; i++) {
		const json_t *p = json_array_get(processes, i);
		size_t program = (size_t)number(p, 0);

		r->processes[i] = (struct saved_process){ program < r->programs_n ? program : 0,
							  text_at(r, number(p, 4)) };
	}
}

static const struct saved_process *process_at(const struct saved_report *r, int64_t i)
{
	return i >= 0 && (size_t)i < r->processes_n ? &r->processes[i] : NULL;
}

static void read_rows(struct saved_report *r)
{
	const json_t *rows = json_object_get(r->data, "rows");
	const json_t *column[9];
	static const char *const keys[] = { "k", "t", "f", "o", "n", "x", "d", "c", "e" };
	int64_t at_ns = 0;

	for (size_t c = 0; c < 9; c++)
		column[c] = json_object_get(rows, keys[c]);
	r->rows_n = json_array_size(column[0]);
	r->rows = list(r->rows_n, sizeof(*r->rows));
	for (size_t i = 0; i < r->rows_n; i++) {
		struct saved_row *row = &r->rows[i];

		at_ns += number(column[1], i);
		row->kind = (enum report_kind)number(column[0], i);
		row->at_ns = at_ns;
		if (row->kind != REPORT_FOLD && row->kind != REPORT_FAULT &&
		    row->kind != REPORT_NARRATION && row->kind != REPORT_VERDICT) {
			row->from = process_at(r, number(column[2], i));
			row->to = process_at(r, number(column[3], i));
		}
		row->name = text_at(r, number(column[4], i));
		row->text = text_at(r, number(column[5], i));
		row->device = text_at(r, number(column[6], i));
		row->call = text_at(r, number(column[7], i));
		row->extra = (size_t)number(column[8], i);
	}
}

/* The whole bundle is an input, except for pictures and pages that were made from it earlier. */
static void protect_bundle(const char *path)
{
	static const char *const inputs[] = {
		"*.json", "*.lua", "*.rec", "*.txt", "*.log", "*.mmd"
	};
	DIR *dir = opendir(path);
	const struct dirent *e;
	char file[PATH_MAX];

	while (dir && (e = readdir(dir))) {
		snprintf(file, sizeof(file), "%s/%s", path, e->d_name);
		for (size_t i = 0; i < sizeof(inputs) / sizeof(inputs[0]); i++)
			if (fnmatch(inputs[i], e->d_name, 0) == 0)
				sim_output_protect(file);
	}
	if (dir)
		closedir(dir);
}

int saved_report_read(struct saved_report *r, const char *path, struct sim_error *err)
{
	char file[PATH_MAX];
	struct stat st;
	json_error_t why;
	char *page, *data, *end;

	memset(r, 0, sizeof(*r));
	snprintf(file, sizeof(file), "%s%s", path,
		 stat(path, &st) == 0 && S_ISDIR(st.st_mode) ? "/report.html" : "");
	protect_bundle(path);
	page = read_all(file, err);
	if (!page)
		return -1;
	data = strstr(page, begins);
	end = data ? strstr(data, "</script>") : NULL;
	if (end) {
		data += sizeof(begins) - 1;
		r->data = json_loadb(data, (size_t)(end - data), 0, &why);
	}
	free(page);
	if (!json_is_object(r->data) || !json_object_get(r->data, "rows")) {
		saved_report_free(r);
		return sim_fail(err, SIM_USAGE, "%s is not a Rehome run report", file);
	}
	if (json_integer_value(json_object_get(r->data, "lost")) ||
	    json_integer_value(json_object_get(r->data, "leftOut")) ||
	    json_is_true(json_object_get(r->data, "deleted")))
		fprintf(stderr, "(%s omits some signals of the run)\n", file);
	if (json_integer_value(json_object_get(r->data, "devicesLeftOut")))
		fprintf(stderr, "(%s omits some devices of the run)\n", file);
	r->title = json_string_value(json_object_get(r->data, "title"));
	read_programs(r);
	read_rows(r);
	return 0;
}

void saved_report_free(struct saved_report *r)
{
	json_decref(r->data);
	free(r->programs);
	free(r->processes);
	free(r->rows);
	memset(r, 0, sizeof(*r));
}

static const json_t *fault_of(const struct saved_report *r, const struct saved_row *fault)
{
	return json_array_get(json_object_get(r->data, "faults"), fault->extra);
}

enum report_verb saved_verb(const struct saved_report *r, const struct saved_row *fault)
{
	return (enum report_verb)number(fault_of(r, fault), 0);
}

size_t saved_struck(const struct saved_report *r, const struct saved_row *fault, int list_no,
		    size_t programs[REPORT_STRUCK_MAX])
{
	const json_t *struck = json_array_get(fault_of(r, fault), (size_t)list_no);
	size_t n = 0;

	for (size_t i = 0; i < json_array_size(struck) && n < REPORT_STRUCK_MAX; i++)
		if ((size_t)number(struck, i) < r->programs_n)
			programs[n++] = (size_t)number(struck, i);
	return n;
}

bool saved_is_device(const struct saved_report *r, const char *name)
{
	const json_t *devices = json_object_get(r->data, "devices");

	for (size_t i = 0; i < json_array_size(devices); i++)
		if (!strcmp(text_at(r, number(json_array_get(devices, i), 0)), name))
			return true;
	return false;
}

const char *saved_device_spelling(const struct saved_report *r, const char *name)
{
	const json_t *devices = json_object_get(r->data, "devices");

	if (!name || saved_is_device(r, name))
		return name;
	for (size_t i = 0; i < json_array_size(devices); i++) {
		const char *known = text_at(r, number(json_array_get(devices, i), 0));

		if (!strcasecmp(known, name))
			return known;
	}
	return name;
}

void saved_list_devices(const struct saved_report *r, struct sim_nearest *nearest)
{
	const json_t *devices = json_object_get(r->data, "devices");

	for (size_t i = 0; i < json_array_size(devices); i++)
		sim_nearest_try(nearest, text_at(r, number(json_array_get(devices, i), 0)));
}

void saved_list_nodes(const struct saved_report *r, struct sim_nearest *nearest)
{
	const json_t *nodes = json_object_get(r->data, "nodes");

	for (size_t i = 0; i < json_array_size(nodes); i++)
		sim_nearest_try(nearest, json_string_value(json_array_get(nodes, i)));
}

void saved_list_calls(const struct saved_report *r, struct sim_nearest *nearest)
{
	json_t *seen = json_object();

	for (size_t i = 0; i < r->rows_n; i++) {
		if (!json_object_get(seen, r->rows[i].call))
			sim_nearest_try(nearest, r->rows[i].call);
		json_object_set_new(seen, r->rows[i].call, json_true());
	}
	json_decref(seen);
}
