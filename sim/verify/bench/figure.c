#include "sim/verify/bench/figure.h"

#include <jansson.h>
#include <limits.h>
#include <math.h>
#include <stdlib.h>
#include <string.h>

#include "sim/base/json_text.h"
#include "sim/base/table.h"

#define NOISE_MIN 0.10
#define NOISE_MAX 3.0
/* Of fewer samples than this nobody knows how much they vary. */
#define KNOWN_SAMPLES 3
#define NOISE_UNKNOWN 1.0
#define ABOUT	      0.9 /* the worst ratio that is "about 1" */

/* ---- samples ------------------------------------------------------------------------- */

void bench_sample(struct bench_samples *samples, double value)
{
	if (samples->n < BENCH_SAMPLES_MAX)
		samples->values[samples->n++] = value;
}

static int by_value(const void *a, const void *b)
{
	const double *x = a;
	const double *y = b;

	return (*x > *y) - (*x < *y);
}

static struct bench_quantity quantity(const struct bench_samples *samples)
{
	struct bench_quantity q = { .n = samples->n };
	double sorted[BENCH_SAMPLES_MAX];
	unsigned n = samples->n;

	if (n == 0)
		return q;
	memcpy(sorted, samples->values, n * sizeof(*sorted));
	qsort(sorted, n, sizeof(*sorted), by_value);
	q.median = n % 2 ? sorted[n / 2] : (sorted[n / 2 - 1] + sorted[n / 2]) / 2;
	q.min = sorted[0];
	q.max = sorted[n - 1];
	return q;
}

double bench_median(const struct bench_samples *samples)
{
	return quantity(samples).median;
}

/* ---- figures ------------------------------------------------------------------------- */

struct bench_figure *bench_figure(struct bench_report *report, const char *name, const char *unit,
				  enum bench_better better, const struct bench_samples *samples)
{
	struct bench_figure *f = &report->figures[report->n];

	if (report->n == BENCH_FIGURES_MAX)
		abort(); /* the rows are a fixed table */
	report->n++;
	memset(f, 0, sizeof(*f));
	snprintf(f->name, sizeof(f->name), "%s", name);
	snprintf(f->unit, sizeof(f->unit), "%s", unit);
	f->better = better;
	f->value = quantity(samples);
	return f;
}

void bench_yardstick(struct bench_figure *figure, const char *what,
		     const struct bench_samples *samples)
{
	snprintf(figure->yardstick, sizeof(figure->yardstick), "%s", what);
	figure->yard = quantity(samples);
}

void bench_yardstick_of(struct bench_figure *figure, const char *others)
{
	snprintf(figure->yardstick, sizeof(figure->yardstick), "is the yardstick of %s", others);
}

void bench_reference(struct bench_figure *figure, const char *what,
		     const struct bench_samples *samples)
{
	bench_yardstick(figure, what, samples);
	figure->informational = true;
}

void bench_transport(struct bench_figure *figure, const struct bench_samples *samples)
{
	figure->transport = quantity(samples);
}

void bench_aim(struct bench_figure *figure, const char *aim)
{
	snprintf(figure->aim, sizeof(figure->aim), "%s", aim);
}

static double ratio_to(const struct bench_figure *f, const struct bench_quantity *baseline)
{
	double value = f->value.median;
	double yard = baseline->median;

	if (baseline->n == 0 || !(value > 0) || !(yard > 0))
		return 0;
	return f->better == BENCH_HIGHER ? value / yard : yard / value;
}

double bench_ratio(const struct bench_figure *f)
{
	return ratio_to(f, &f->yard);
}

double bench_spread(const struct bench_quantity *q)
{
	return q->n > 1 && q->median > 0 ? (q->max - q->min) / q->median : 0;
}

/* ---- the table ----------------------------------------------------------------------- */

/* Three figures, and a blank between thousands: "1 234 567", "12.3", "0.123". */
static const char *number(double v, char *text, size_t size)
{
	char digits[32];
	size_t n, k = 0;

	if (!(v < 1e15)) {
		snprintf(text, size, "-");
		return text;
	}
	if (v > 0 && v < 0.09995) {
		snprintf(text, size, "%.*f", 2 - (int)floor(log10(v)), v);
		return text;
	}
	if (v < 999.5) {
		snprintf(text, size, "%.*f", v < 0.9995 ? 3 : v < 9.995 ? 2 : v < 99.95 ? 1 : 0, v);
		return text;
	}
	n = (size_t)snprintf(digits, sizeof(digits), "%.0f", v);
	for (size_t i = 0; i < n && k + 2 < size; i++) {
		if (i && (n - i) % 3 == 0)
			text[k++] = ' ';
		text[k++] = digits[i];
	}
	text[k] = '\0';
	return text;
}

static void show(const struct bench_quantity *q, char *text, size_t size)
{
	char median[40], min[40], max[40];

	number(q->median, median, sizeof(median));
	if (bench_spread(q) > BENCH_NOISY)
		snprintf(text, size, "%s (%s - %s)", median, number(q->min, min, sizeof(min)),
			 number(q->max, max, sizeof(max)));
	else
		snprintf(text, size, "%s", median);
}

/* The table's wording for a baseline or target. The stored strings cannot change: they are written
 * to JSON, and --compare matches baselines by them. */
static const char *label(const char *stored)
{
	static const char *const labels[][2] = {
		{ "24 bare messages a second", "24 bare messages per second" },
		{ "as cheap as in made-up clusters", "minimum-cost hash" },
		{ "as many processes that do nothing", "starting empty processes" },
		{ "as many signals alone", "its signals, without handlers" },
		{ "half of the yardstick", "ratio 0.5 or more" },
		{ "is the yardstick of 10x and 50x", "(baseline for 10x and 50x)" },
		{ "is the yardstick of over-8", "(baseline for over-8)" },
		{ "making it as a file", "creating a database file" },
		{ "ten times a tenth as many", "10% of the callers, times 10" },
		{ "the real host", "real time" },
		{ "the same in the clear", "unencrypted" },
		{ "the silence that a link allows", "link keepalive timeout" },
	};

	for (size_t i = 0; i < sizeof(labels) / sizeof(labels[0]); i++)
		if (!strcmp(labels[i][0], stored))
			return labels[i][1];
	return stored;
}

bool bench_missed(const struct bench_figure *f)
{
	const char *target = label(f->aim);
	char digits[sizeof(f->aim)];
	size_t n = 0;
	double limit;

	for (const char *c = target; *c; c++)
		if (strchr("0123456789.", *c))
			digits[n++] = *c;
	digits[n] = '\0';
	if (n == 0)
		return false;
	limit = strtod(digits, NULL);
	if (strstr(target, "ratio"))
		return bench_ratio(f) < (strstr(target, "about") ? limit * ABOUT : limit);
	return f->better == BENCH_HIGHER ? f->value.median < limit : f->value.median > limit;
}

static void print_notes(const struct bench_report *report, FILE *out)
{
	static const char *const notes[][2] = {
		{ "recovery.",
		  "time from the kill (.detected: from detection) until the last device is back." },
		{ "failures.",
		  "percentiles of the per-device delay (.detected: time until detection)." },
	};

	for (size_t i = 0; i < report->n; i++)
		if (report->figures[i].transport.n) {
			fputs("transport: the ratio to as many signals at the rate of "
			      "signals.streamed.\n",
			      out);
			break;
		}
	for (size_t k = 0; k < sizeof(notes) / sizeof(notes[0]); k++)
		for (size_t i = 0; i < report->n; i++)
			if (!strncmp(report->figures[i].name, notes[k][0], strlen(notes[k][0]))) {
				fprintf(out, "%s*: %s\n", notes[k][0], notes[k][1]);
				break;
			}
}

void bench_print(const struct bench_report *report, FILE *out)
{
	struct sim_table *t = sim_table_new();

	sim_table_row(t,
		      "figure\tmeasured\tunit\tbaseline\tcompared with\tratio\ttransport\ttarget");
	for (size_t i = 0; i < report->n; i++) {
		const struct bench_figure *f = &report->figures[i];
		char value[140], yard[140] = "", ratio[40] = "", transport[40] = "";

		show(&f->value, value, sizeof(value));
		if (f->yard.n && !f->informational)
			show(&f->yard, yard, sizeof(yard));
		if (bench_ratio(f) > 0 && !f->informational)
			number(bench_ratio(f), ratio, sizeof(ratio));
		if (f->transport.n)
			number(ratio_to(f, &f->transport), transport, sizeof(transport));
		sim_table_row(t, "%s\t%s\t%s\t%s\t%s\t%s\t%s\t%s%s", f->name, value, f->unit, yard,
			      f->informational ? "" : label(f->yardstick), ratio, transport,
			      label(f->aim), bench_missed(f) ? " (MISSED)" : "");
	}
	sim_table_print(&t, out);
	fputs("Medians, with (min - max) if the samples vary. A ratio above 1 is better than the "
	      "baseline.\n",
	      out);
	print_notes(report, out);
}

/* ---- JSON ---------------------------------------------------------------------------- */

static json_t *quantity_json(const struct bench_quantity *q)
{
	return json_pack("{s:f, s:f, s:f, s:i}", "median", q->median, "min", q->min, "max", q->max,
			 "samples", (int)q->n);
}

static json_t *figure_json(const struct bench_figure *f)
{
	json_t *o = json_pack("{s:s, s:s, s:s, s:o}", "name", f->name, "unit", f->unit, "better",
			      f->better == BENCH_HIGHER ? "higher" : "lower", "value",
			      quantity_json(&f->value));

	if (o && *f->yardstick)
		json_object_set_new(o, "yardstick", json_string(f->yardstick));
	if (o && f->yard.n) {
		json_object_set_new(o, "yard", quantity_json(&f->yard));
		json_object_set_new(o, "ratio", json_real(bench_ratio(f)));
	}
	if (o && f->informational)
		json_object_set_new(o, "informational", json_true());
	if (o && f->transport.n) {
		json_object_set_new(o, "transport", quantity_json(&f->transport));
		json_object_set_new(o, "transport_ratio", json_real(ratio_to(f, &f->transport)));
	}
	if (o && *f->aim) {
		json_object_set_new(o, "aim", json_string(f->aim));
		json_object_set_new(o, "missed", json_boolean(bench_missed(f)));
	}
	return o;
}

int bench_write(const struct bench_report *report, FILE *out, struct sim_error *err)
{
	json_t *list = json_array();
	json_t *o;
	int result;

	for (size_t i = 0; i < report->n; i++)
		json_array_append_new(list, figure_json(&report->figures[i]));
	o = json_pack("{s:s, s:b, s:o}", "version", REHOME_VERSION, "quick", report->quick,
		      "figures", list);
	if (!o)
		abort();
	result = json_dumpf(o, out, JSON_INDENT(1) | JSON_REAL_PRECISION(9));
	json_decref(o);
	fputc('\n', out);
	if (result < 0 || fflush(out) != 0)
		return sim_fail(err, SIM_UNKNOWN, "bench: the figures cannot be written");
	return 0;
}

static bool read_quantity(struct bench_quantity *q, json_t *o)
{
	json_int_t n;

	if (json_unpack(o, "{s:F, s:F, s:F}", "median", &q->median, "min", &q->min, "max",
			&q->max) < 0 ||
	    !sim_json_integer(json_object_get(o, "samples"), &n) || n < 0 || n > INT_MAX)
		return false;
	q->n = (unsigned)n;
	return true;
}

static bool read_figure(struct bench_figure *f, json_t *o)
{
	const char *name, *unit, *better;
	const char *yardstick = "", *aim = "";
	json_t *value, *yard = NULL;

	memset(f, 0, sizeof(*f));
	if (json_unpack(o, "{s:s, s:s, s:s, s:o, s?:s, s?:o, s?:s}", "name", &name, "unit", &unit,
			"better", &better, "value", &value, "yardstick", &yardstick, "yard", &yard,
			"aim", &aim) < 0)
		return false;
	snprintf(f->name, sizeof(f->name), "%s", name);
	snprintf(f->unit, sizeof(f->unit), "%s", unit);
	snprintf(f->yardstick, sizeof(f->yardstick), "%s", yardstick);
	snprintf(f->aim, sizeof(f->aim), "%s", aim);
	f->better = !strcmp(better, "higher") ? BENCH_HIGHER : BENCH_LOWER;
	return read_quantity(&f->value, value) &&
	       (!yard || json_is_null(yard) || read_quantity(&f->yard, yard));
}

int bench_read(struct bench_report *report, const char *path, struct sim_error *err)
{
	json_t *o = sim_json_file(path, err);
	json_t *list = json_object_get(o, "figures");
	bool good = json_is_array(list) && json_array_size(list) <= BENCH_FIGURES_MAX;

	memset(report, 0, sizeof(*report));
	if (!o)
		return -1;
	report->quick = json_is_true(json_object_get(o, "quick"));
	for (size_t i = 0; good && i < json_array_size(list); i++)
		good = read_figure(&report->figures[report->n++], json_array_get(list, i));
	json_decref(o);
	if (!good)
		return sim_fail(err, SIM_USAGE, "%s: not the output of 'rehome bench --json'",
				path);
	return 0;
}

/* ---- comparing ----------------------------------------------------------------------- */

static const struct bench_figure *find(const struct bench_report *report, const char *name)
{
	for (size_t i = 0; i < report->n; i++)
		if (!strcmp(report->figures[i].name, name))
			return &report->figures[i];
	return NULL;
}

static double larger(double a, double b)
{
	return a > b ? a : b;
}

static double noise(const struct bench_figure *a, const struct bench_figure *b, bool by_ratio)
{
	double n = larger(bench_spread(&a->value), bench_spread(&b->value));

	if (by_ratio)
		n += larger(bench_spread(&a->yard), bench_spread(&b->yard));
	if ((a->value.n < KNOWN_SAMPLES || b->value.n < KNOWN_SAMPLES) && n < NOISE_UNKNOWN)
		n = NOISE_UNKNOWN;
	return n < NOISE_MIN ? NOISE_MIN : n > NOISE_MAX ? NOISE_MAX : n;
}

/* How many times better it is now; 0: it cannot be said. */
static double change(const struct bench_figure *before, const struct bench_figure *now,
		     bool by_ratio)
{
	double a = by_ratio ? bench_ratio(before) : before->value.median;
	double b = by_ratio ? bench_ratio(now) : now->value.median;

	if (!(a > 0) || !(b > 0))
		return 0;
	return by_ratio || now->better == BENCH_HIGHER ? b / a : a / b;
}

bool bench_comparable(const struct bench_report *before, const struct bench_report *now)
{
	for (size_t i = 0; i < now->n; i++) {
		const struct bench_figure *a = find(before, now->figures[i].name);

		if (a && change(a, &now->figures[i], false) > 0)
			return true;
	}
	return false;
}

size_t bench_compare(const struct bench_report *before, const struct bench_report *now, FILE *out)
{
	struct sim_table *t = sim_table_new();
	const char *slower[BENCH_FIGURES_MAX];
	size_t worse = 0, common = 0;
	bool few_samples = false;

	sim_table_row(t, "figure\tbefore\tnow\tunit\tspeedup\tnoise\t");
	for (size_t i = 0; i < now->n; i++) {
		const struct bench_figure *b = &now->figures[i];
		const struct bench_figure *a = find(before, b->name);
		bool by_ratio = a && !b->informational && !strcmp(a->yardstick, b->yardstick) &&
				bench_ratio(a) > 0 && bench_ratio(b) > 0;
		double times = a ? change(a, b, by_ratio) : 0;
		double n = a ? noise(a, b, by_ratio) : 0;
		const char *verdict = times * (1 + n) < 1 ? "slower"
				      : times > 1 + n	  ? "faster"
							  : "";
		char was[140], is[140];

		if (!a || !(times > 0))
			continue;
		common++;
		if (*verdict == 's')
			slower[worse++] = b->name;
		few_samples |= a->value.n < KNOWN_SAMPLES || b->value.n < KNOWN_SAMPLES;
		show(&a->value, was, sizeof(was));
		show(&b->value, is, sizeof(is));
		sim_table_row(t, "%s\t%s\t%s\t%s\t%.2f%s\t%.0f %%\t%s", b->name, was, is, b->unit,
			      times, by_ratio ? " (by ratio)" : "", n * 100, verdict);
	}
	sim_table_print(&t, out);
	fprintf(out, "%zu figure%s compared, %zu slower beyond noise", common,
		common == 1 ? "" : "s", worse);
	for (size_t i = 0; i < worse; i++)
		fprintf(out, "%s %s", i ? "," : ":", slower[i]);
	fputs(".\n", out);
	if (before->quick != now->quick)
		fputs("Only one run used --quick, so sizes differ and noise is higher.\n", out);
	if (few_samples)
		fprintf(out,
			"Some figures have too few samples to tell a change from noise.\n"
			"Make both runs on an idle machine, with --repeat %d or more.\n",
			KNOWN_SAMPLES);
	return worse;
}
