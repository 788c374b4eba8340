/*
 * rehome compare: where two runs part.
 *
 * Programs go on beside each other, so the order of everything differs between any two runs of the real
 * host. What two programs tell each other about one device has an order: that is compared, and of all
 * places where such a conversation goes on differently, the earliest is the first difference; between runs of
 * different seeds, or of the real host, the earliest of those that phones and applications noticed.
 */
#include "sim/report/compare.h"

#include <stdlib.h>
#include <string.h>

#include "common/base/checked.h"

struct talk {
	char *key; /* both programs, and the device */
	const struct saved_row **rows[2];
	size_t n[2], size[2];
	UT_hash_handle hh;
};

/* Numbers that are given out as things come are no difference. */
static bool tells(const char *field)
{
	static const char *const telling[] = { "cause=",  "reason=", "state=",	 "node=",
					       "result=", "called=", "calling=", "dn=" };

	for (size_t i = 0; i < sizeof(telling) / sizeof(telling[0]); i++)
		if (!strncmp(field, telling[i], strlen(telling[i])))
			return true;
	return false;
}

/* The next telling field from *at on; its length, 0 at the end. */
static size_t next_field(const char **at)
{
	while (**at && !tells(*at)) {
		*at += strcspn(*at, " {");
		*at += strspn(*at, " {");
	}
	return strcspn(*at, " }");
}

static bool same(const struct saved_row *a, const struct saved_row *b)
{
	const char *x = a->text, *y = b->text;

	if (a->kind != b->kind || strcmp(a->name, b->name) != 0)
		return false;
	for (;;) {
		size_t n = next_field(&x), m = next_field(&y);

		if (n != m || strncmp(x, y, n) != 0)
			return false;
		if (!n)
			return true;
		x += n;
		y += m;
	}
}

static void take(struct talk **talks, const struct saved_report *run, int side,
		 const struct saved_row *row)
{
	const char *device = *row->device      ? row->device
			     : *row->to->label ? row->to->label
					       : row->from->label;
	char key[400];
	struct talk *t;

	snprintf(key, sizeof(key), "%s > %s > %s", run->programs[row->from->program].name,
		 run->programs[row->to->program].name, device);
	HASH_FIND_STR(*talks, key, t);
	if (!t) {
		t = checked_calloc(1, sizeof(*t));
		t->key = checked_strdup(key);
		HASH_ADD_KEYPTR(hh, *talks, t->key, strlen(t->key), t);
	}
	REPORT_GROW(t->rows[side], t->n[side], t->size[side]);
	t->rows[side][t->n[side]++] = row;
}

/* What is still under way when a scenario ends is cut off somewhere: that is no difference. */
static int64_t end_of(const struct saved_report *run)
{
	for (size_t i = run->rows_n; i--;)
		if (run->rows[i].kind == REPORT_VERDICT || run->rows[i].kind == REPORT_FAULT)
			return run->rows[i].at_ns;
	return INT64_MAX;
}

/* 0 if the report does not say when the cluster had started. */
static int64_t ready_of(const struct saved_report *run)
{
	return json_integer_value(json_object_get(run->data, "ready"));
}

/* The order in which programs start and phones register is random. Unless both reports say when that
 * was over, they are compared from the start of the first application. */
static size_t begin_of(const struct saved_report runs[2], int side)
{
	const struct saved_report *run = &runs[side];
	size_t first = 0;

	if (ready_of(&runs[0]) && ready_of(&runs[1])) {
		while (first < run->rows_n && run->rows[first].at_ns <= ready_of(run))
			first++;
		return first;
	}
	for (size_t i = 0; i < run->rows_n; i++)
		if (run->rows[i].kind == REPORT_PROGRAM && run->rows[i].from &&
		    run->programs[run->rows[i].from->program].app == SDL_APP_CTI)
			return i;
	return 0;
}

static bool counts(const struct saved_report *run, const struct saved_row *row)
{
	return row->kind <= REPORT_DISCARDED && row->kind != REPORT_INSIDE && row->from &&
	       row->to && run->programs[row->from->program].app != SDL_APP_HARNESS &&
	       run->programs[row->to->program].app != SDL_APP_HARNESS;
}

/* Where a conversation parts; NULL on the side where it was over. */
static bool parts(const struct talk *t, const int64_t end[2], struct difference *d)
{
	size_t i = 0;

	while (i < t->n[0] && i < t->n[1] && same(t->rows[0][i], t->rows[1][i]))
		i++;
	d->rows[0] = i < t->n[0] ? t->rows[0][i] : NULL;
	d->rows[1] = i < t->n[1] ? t->rows[1][i] : NULL;
	if (!d->rows[0] && !d->rows[1])
		return false;
	for (int side = 0; side < 2; side++)
		if (!d->rows[!side] && d->rows[side]->at_ns >= (end[0] < end[1] ? end[0] : end[1]))
			return false;
	d->at_ns = d->rows[0] && (!d->rows[1] || d->rows[0]->at_ns < d->rows[1]->at_ns)
			   ? d->rows[0]->at_ns
			   : d->rows[1]->at_ns;
	return true;
}

/* What phones and applications were told. */
static bool at_edge(const struct saved_report *run, const struct saved_row *row)
{
	int app = run->programs[row->to->program].app;

	return app == SDL_APP_PHONES || app == SDL_APP_CTI;
}

/* Only two runs of one seed are alike in all that happens between servers. */
static bool one_seed(const struct saved_report runs[2])
{
	const json_t *host[2], *seed[2];

	for (int side = 0; side < 2; side++) {
		host[side] = json_object_get(runs[side].data, "host");
		seed[side] = json_object_get(runs[side].data, "seed");
	}
	return json_equal(host[0], host[1]) && json_equal(seed[0], seed[1]) &&
	       !strcmp(json_string_value(host[0]) ? json_string_value(host[0]) : "", "virtual");
}

bool compare_runs(const struct saved_report runs[2], struct difference *first)
{
	int64_t end[2] = { end_of(&runs[0]), end_of(&runs[1]) };
	struct talk *talks = NULL, *t, *next;
	bool one = one_seed(runs);

	*first = (struct difference){ .at_ns = INT64_MAX, .inside = true };
	for (int side = 0; side < 2; side++)
		for (size_t i = one ? 0 : begin_of(runs, side); i < runs[side].rows_n; i++)
			if (counts(&runs[side], &runs[side].rows[i]))
				take(&talks, &runs[side], side, &runs[side].rows[i]);
	HASH_ITER (hh, talks, t, next) {
		struct difference d = { 0 };

		if (parts(t, end, &d)) {
			d.inside = !one && !at_edge(&runs[!d.rows[0]], d.rows[!d.rows[0]]);
			if (d.inside < first->inside ||
			    (d.inside == first->inside && d.at_ns < first->at_ns))
				*first = d;
		}
		HASH_DEL(talks, t);
		free(t->key);
		free(t->rows[0]);
		free(t->rows[1]);
		free(t);
	}
	return first->at_ns < INT64_MAX;
}
