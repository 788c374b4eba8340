/* The further numbers of the application, and further ways through its menu. Each has a healthy run. */
#include "sim/tools/drill/drill.h"

#include <string.h>

#include "sdl/view/text.h"
#include "sim/base/json_text.h"

#define NUMBERS_SHOWN 5

const struct sim_device *drill_device(const struct drill *d, const char *line)
{
	char name[SIM_NAME_SIZE];

	snprintf(name, sizeof(name), "%.*s", (int)strcspn(line, "/"), line);
	return sim_topology_device(d->topology, name);
}

static const char *number_of(const char *line)
{
	return strchr(line, '/') + 1;
}

/* Whether the calls of a healthy run have arrived at that number, directly or not. */
static bool reaches(const struct drill_row *healthy, const char *number)
{
	json_t *lines = drill_finding(healthy, "reached");

	for (void *at = json_object_iter(lines); at; at = json_object_iter_next(lines, at))
		if (!strcmp(number_of(json_object_iter_key(at)), number))
			return true;
	return !strcmp(healthy->number, number);
}

static const struct drill_row *run_of(const struct drill *d, const char *number)
{
	for (size_t i = 0; i < d->others_n; i++)
		if (!strcmp(d->others[i].number, number))
			return &d->others[i];
	return NULL;
}

static void add_run(struct drill *d, const char *number, const char *keys)
{
	struct drill_row *row = &d->others[d->others_n++];

	*row = (struct drill_row){ .title = "Nothing fails.", .number = number, .keys = keys };
	snprintf(row->name, sizeof(row->name), "healthy-%zu", d->others_n + 1);
}

/* An application that routes calls, or does nothing with those at a phone, only monitors its phones. */
static bool is_monitored(const struct drill *d, const char *line)
{
	const bool controls_phones = json_is_true(drill_finding(&d->healthy, "at_phone")) &&
				     *drill_text(&d->healthy, "actions");

	return drill_device(d, line)->kind == SIM_PHONE && !controls_phones;
}

void drill_plan_others(struct drill *d)
{
	static const enum sim_kind order[] = { SIM_ROUTE_POINT, SIM_PORT, SIM_PHONE };
	const json_t *lines = drill_finding(&d->healthy, "lines");
	unsigned numbers = 0;

	d->healthy.number = d->number;
	d->healthy.keys = d->keys[0];
	for (size_t i = 1; i < d->keys_n; i++)
		add_run(d, d->number, d->keys[i]);
	for (size_t k = 0; k < sizeof(order) / sizeof(order[0]); k++)
		for (size_t i = 0; i < json_array_size(lines); i++) {
			const char *line = json_string_value(json_array_get(lines, i));
			const char *number = number_of(line);

			if (numbers < d->numbers_max && d->others_n < DRILL_OTHERS &&
			    drill_device(d, line)->kind == order[k] && !is_monitored(d, line) &&
			    !reaches(&d->healthy, number) && !run_of(d, number)) {
				add_run(d, number, d->keys[0]);
				numbers++;
			}
		}
}

static bool has_passed(const struct drill_row *row)
{
	return row->result.told && row->result.verdict == SIM_PASSED;
}

/* A port to which the application sends calls is checked by those, and may not expect direct ones. */
static bool is_covered(const struct drill *d, const char *number, const struct drill_row *before)
{
	for (const struct drill_row *other = d->others; other < before; other++)
		if (has_passed(other) && reaches(other, number))
			return true;
	return reaches(&d->healthy, number);
}

bool drill_checks(const struct drill *d, const struct drill_row *healthy)
{
	return has_passed(healthy) &&
	       (healthy->number == d->number || !is_covered(d, healthy->number, healthy));
}

static void explain_failures(const struct drill *d, json_t *sentences)
{
	const struct drill_row *end = d->others + d->others_n;

	for (const struct drill_row *row = d->others; row < end; row++) {
		struct drill_cells cells;
		char text[700];

		if (has_passed(row) ||
		    (row->number != d->number && is_covered(d, row->number, end)))
			continue;
		drill_cells(d, row, &cells);
		snprintf(text, sizeof(text),
			 "The rows do not call %s%s%s, because its healthy run did not pass. %.*s",
			 row->number, row->keys ? " with the keys " : "",
			 row->keys ? row->keys : "", (int)strcspn(cells.cause, "\n"), cells.cause);
		json_array_append_new(sentences, sim_json_text(text));
	}
}

void drill_unchecked_numbers(const struct drill *d, json_t *sentences)
{
	const json_t *lines = drill_finding(&d->healthy, "lines");
	char text[600];
	struct sdl_text out = sdl_text_in(text, sizeof(text));
	size_t n = 0;

	explain_failures(d, sentences);
	for (size_t i = 0; i < json_array_size(lines); i++) {
		const char *line = json_string_value(json_array_get(lines, i));
		const char *number = number_of(line);

		if (!is_monitored(d, line) && !run_of(d, number) &&
		    !is_covered(d, number, d->others + d->others_n) && n++ < NUMBERS_SHOWN)
			sdl_text_put(&out, "%s%s", n > 1 ? ", " : "The rows do not call ", number);
	}
	if (!n)
		return;
	if (n > NUMBERS_SHOWN)
		sdl_text_put(&out, " and %zu more numbers", n - NUMBERS_SHOWN);
	sdl_text_put(&out,
		     ", because --numbers is %u. They only check that the lines return to service.",
		     d->numbers_max);
	json_array_append_new(sentences, sim_json_text(text));
}
