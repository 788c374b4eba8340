#include "sim/script/transcript_compare.h"

#include <jansson.h>
#include <math.h>
#include <regex.h>
#include <stdio.h>
#include <stdlib.h>

#include "common/base/checked.h"
#include "sim/base/grow.h"
#include "sim/script/transcript_text.h"
#include "sim/script/transcript_time.h"

#define EVENT_RESOLUTION_MS 100

/* "  1.5 s  ivr  DeviceInService device=CTIP_6001 node=2" */
struct event {
	char *text;
	const char *what; /* in the text, after the time */
	struct transcript_time time;
	int line;     /* of its command */
	size_t place; /* among the events of its side */
};

/* The expected or the actual output of a step. */
struct side {
	char *text; /* all lines but the events */
	size_t text_size;
	FILE *text_file; /* while the side is being read */
	bool is_data;
	int text_line; /* the first command that has such lines; 0 = none */
	struct event *events;
	size_t events_n;
};

static void differ(struct transcript_comparison *c, int line, const char *expected,
		   const char *actual)
{
	if (!*expected)
		expected = "  (no further line)";
	if (!*actual)
		actual = "  (no further line)";
	c->line = line;
	snprintf(c->difference, sizeof(c->difference), "expected: %.*s\nactual:   %.*s",
		 (int)line_length(expected), expected, (int)line_length(actual), actual);
}

/* ---- reading --------------------------------------------------------------------------------- */

/* Numbers without a unit that depend on the order of signals, or on times below a second. The last
 * group of each pattern is the number. */
static const struct measure {
	const char *pattern;
	enum { SIGNALS, SECONDS } kind;
} measures[] = {
	{ "^ +[^ ]+ +ready +- +[0-9.]+ s +([0-9]+)", SIGNALS }, /* status */
	{ "_queue_signals_[^ ]+ ([0-9]+)$", SIGNALS },		/* metrics */
	{ "-> QueueSignals.* = ([0-9]+)$", SIGNALS },		/* show perf */
	{ "_heart_beat_[^ ]+ ([0-9]+)$", SECONDS },
	{ "-> CallManagerHeartBeat += ([0-9]+)$", SECONDS },
	{ ", (reg|unr|rej), .*, ([0-9]+)$", SECONDS },			   /* show risdb */
	{ "^ +[0-9:]{8} .* ([0-9]+) +[0-9a-z]+ +[^ ]+ +[^ ]+$", SECONDS }, /* cdr */
};

static const regex_t *compiled(size_t i)
{
	static regex_t all[sizeof(measures) / sizeof(measures[0])];

	if (!all[i].re_nsub && regcomp(&all[i], measures[i].pattern, REG_EXTENDED) != 0)
		abort();
	return &all[i];
}

/* Prints the line. A count of signals becomes 0, and a number of seconds gets its unit. */
static void print_comparable(FILE *out, const char *line)
{
	for (size_t i = 0; i < sizeof(measures) / sizeof(measures[0]); i++) {
		regmatch_t groups[3];
		const regmatch_t *number = &groups[compiled(i)->re_nsub];

		if (regexec(compiled(i), line, 3, groups, 0) != 0)
			continue;
		if (measures[i].kind == SECONDS)
			fprintf(out, "%.*s s%s\n", (int)number->rm_eo, line, line + number->rm_eo);
		else
			fprintf(out, "%.*s0%s\n", (int)number->rm_so, line, line + number->rm_eo);
		return;
	}
	fprintf(out, "%s\n", line);
}

/* Takes the text, if it is an event. */
static bool add_event(struct side *side, char *text, int line)
{
	const char *start = text + strspn(text, " ");
	const struct transcript_time time = transcript_time_read(start);

	if (time.resolution_ms != EVENT_RESOLUTION_MS || strncmp(start + time.length, "  ", 2) != 0)
		return false;
	side->events = sim_grow(side->events, side->events_n, sizeof(*side->events));
	side->events[side->events_n] = (struct event){ .text = text,
						       .what = start + time.length,
						       .time = time,
						       .line = line,
						       .place = side->events_n };
	side->events_n++;
	return true;
}

static void add_output(struct side *side, const char *output, int line)
{
	for (; *output; output = next_line(output)) {
		char *text = transcript_normalized(output);

		if (add_event(side, text, line))
			continue;
		if (side->is_data)
			fprintf(side->text_file, "%s\n", text);
		else
			print_comparable(side->text_file, text);
		free(text);
		if (!side->text_line)
			side->text_line = line;
	}
}

static void side_free(struct side *side)
{
	for (size_t i = 0; i < side->events_n; i++)
		free(side->events[i].text);
	free(side->events);
	free(side->text);
}

/* ---- text ------------------------------------------------------------------------------------ */

static const char *line_start(const char *text, const char *at)
{
	while (at > text && at[-1] != '\n')
		at--;
	return at;
}

static void compare_lines(struct transcript_comparison *c, int line, const char *expected,
			  const char *actual)
{
	const char *a = expected, *b = actual;

	if (!transcript_text_equal(&a, &b))
		differ(c, line, line_start(expected, a), line_start(actual, b));
}

static void compare_data(struct transcript_comparison *c, int line, const char *expected,
			 const char *actual)
{
	size_t n = 0;

	while (expected[n] && expected[n] == actual[n])
		n++;
	if (expected[n] != actual[n])
		differ(c, line, line_start(expected, expected + n), line_start(actual, actual + n));
}

/* ---- JSON ------------------------------------------------------------------------------------ */

/* The keys whose numbers are times, and their units. */
static const struct time_key {
	const char *name;
	int64_t unit_ms;
} time_keys[] = {
	{ "now", 1 }, { "since", 1 }, { "time", 1000 }, { "started", 1000 }, { "seconds", 1000 },
};

/* As in text, whole seconds may differ by one. */
static bool equal_times(const char *key, const json_t *a, const json_t *b)
{
	const double apart = fabs(json_number_value(a) - json_number_value(b));

	if (!json_is_number(a) || !json_is_number(b))
		return false;
	for (size_t i = 0; i < sizeof(time_keys) / sizeof(time_keys[0]); i++)
		if (!strcmp(key, time_keys[i].name))
			return apart <= 1 || apart * (double)time_keys[i].unit_ms < 1000;
	return false;
}

/* "2,100,10,8" ends with an instance number, and those are given out in the order of signals. */
static bool equal_processes(const char *key, const json_t *a, const json_t *b)
{
	const char *x = json_string_value(a), *y = json_string_value(b);

	if (strcmp(key, "process") != 0 || !x || !y || !strrchr(x, ','))
		return false;
	return strncmp(x, y, (size_t)(strrchr(x, ',') - x) + 1) == 0;
}

/* Changes the actual value where it may differ: removes the keys that only it has, and gives it the
 * expected times and processes if they count as equal. */
static void adapt(struct transcript_comparison *c, json_t *actual, json_t *expected)
{
	const char *key;
	json_t *value;
	void *next;

	for (size_t i = 0; i < json_array_size(expected); i++)
		adapt(c, json_array_get(actual, i), json_array_get(expected, i));
	if (!json_is_object(expected))
		return;
	json_object_foreach_safe(actual, next, key, value)
	{
		json_t *wanted = json_object_get(expected, key);

		if (!wanted) {
			if (!*c->new_key)
				snprintf(c->new_key, sizeof(c->new_key), "%s", key);
			json_object_del(actual, key);
		} else if (equal_times(key, value, wanted) || equal_processes(key, value, wanted)) {
			json_object_set(actual, key, wanted);
		} else {
			adapt(c, value, wanted);
		}
	}
}

/* Returns false unless both texts are JSON. */
static bool compare_json(struct transcript_comparison *c, int line, const char *expected_text,
			 const char *actual_text)
{
	json_auto_t *actual = json_loads(actual_text, 0, nullptr);
	json_auto_t *expected = json_loads(expected_text, 0, nullptr);
	char *a, *b;

	if (!actual || !expected)
		return false;
	adapt(c, actual, expected);
	a = json_dumps(expected, JSON_INDENT(2) | JSON_SORT_KEYS);
	b = json_dumps(actual, JSON_INDENT(2) | JSON_SORT_KEYS);
	compare_lines(c, line, a, b);
	free(a);
	free(b);
	return true;
}

/* ---- events ---------------------------------------------------------------------------------- */

static int by_content_and_time(const void *first, const void *second)
{
	const struct event *a = first, *b = second;
	const int order = strcmp(a->what, b->what);

	if (order)
		return order;
	if (a->time.ms != b->time.ms)
		return a->time.ms < b->time.ms ? -1 : 1;
	return (a->place > b->place) - (a->place < b->place);
}

static void sort_events(struct side *side)
{
	if (side->events_n)
		qsort(side->events, side->events_n, sizeof(*side->events), by_content_and_time);
}

static const struct event *earlier(const struct event *a, const struct event *b)
{
	return a && a->place < b->place ? a : b;
}

/* Pairs the events of both sides, and reports the first of each side that is left over. */
static void compare_events(struct transcript_comparison *c, struct side *expected,
			   struct side *actual)
{
	const struct event *missing = nullptr, *unexpected = nullptr;
	size_t i = 0, k = 0;

	sort_events(expected);
	sort_events(actual);
	while (i < expected->events_n && k < actual->events_n) {
		const struct event *a = &expected->events[i], *b = &actual->events[k];

		if (!strcmp(a->what, b->what) && transcript_time_equal(a->time, b->time)) {
			i++;
			k++;
		} else if (by_content_and_time(a, b) < 0) {
			missing = earlier(missing, &expected->events[i++]);
		} else {
			unexpected = earlier(unexpected, &actual->events[k++]);
		}
	}
	while (i < expected->events_n)
		missing = earlier(missing, &expected->events[i++]);
	while (k < actual->events_n)
		unexpected = earlier(unexpected, &actual->events[k++]);
	if (missing)
		differ(c, missing->line, missing->text, unexpected ? unexpected->text : "");
	else if (unexpected)
		differ(c, unexpected->line, "", unexpected->text);
}

/* ---- a step ---------------------------------------------------------------------------------- */

struct transcript_comparison transcript_compare(const struct transcript_output *step, size_t n)
{
	struct transcript_comparison c = {};
	struct side expected = { .is_data = step->is_data }, actual = expected;
	int text_line;

	expected.text_file = checked_memstream(&expected.text, &expected.text_size);
	actual.text_file = checked_memstream(&actual.text, &actual.text_size);
	for (size_t i = 0; i < n; i++) {
		add_output(&expected, step[i].expected, step[i].line);
		add_output(&actual, step[i].actual, step[i].line);
	}
	fclose(expected.text_file);
	fclose(actual.text_file);

	text_line = actual.text_line ? actual.text_line : expected.text_line;
	if (step->is_data)
		compare_data(&c, text_line, expected.text, actual.text);
	else if (!compare_json(&c, text_line, expected.text, actual.text))
		compare_lines(&c, text_line, expected.text, actual.text);
	if (!c.line)
		compare_events(&c, &expected, &actual);
	side_free(&expected);
	side_free(&actual);
	return c;
}
