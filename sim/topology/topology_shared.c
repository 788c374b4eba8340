/* Gives all appearances of a number the same settings. This comes before any default, so that the
 * cfb of one device does not replace the cfb_int of another. */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "common/base/checked.h"
#include "common/db/db_field.h"
#include "sim/base/data.h"
#include "sim/topology/topology_field.h"
#include "sim/topology/topology_private.h"

#define WARNINGS_MAX 10

struct appearance {
	struct sim_line *line;
	const struct sim_device *device; /* NULL: an entry of numbers */
	size_t position;		 /* in the order in which they are stored */
};

static int by_number(const struct sim_line *a, const struct sim_line *b)
{
	const int order = strcmp(a->dn, b->dn);

	return order ? order
		     : strcmp(a->partition ? a->partition : "", b->partition ? b->partition : "");
}

static int by_appearance(const void *left, const void *right)
{
	const struct appearance *a = left, *b = right;
	const int order = by_number(a->line, b->line);

	return order ? order : (a->position > b->position) - (a->position < b->position);
}

static size_t size_of(const struct topology_field *f)
{
	return f->holds == TOPOLOGY_STRING ? sizeof(char *)
	       : f->holds == TOPOLOGY_FLAG ? sizeof(bool)
					   : sizeof(int);
}

static bool same(const struct topology_field *f, const struct sim_line *a, const struct sim_line *b)
{
	const char *x = f->holds == TOPOLOGY_STRING ? *DB_GET(const char *, a, f) : NULL;
	const char *y = x ? *DB_GET(const char *, b, f) : NULL;

	return y ? !strcmp(x, y) : !memcmp(DB_GET(char, a, f), DB_GET(char, b, f), size_of(f));
}

/* A conflict is only a warning, because merge() gives it a defined result. */
static void warn(const struct sim_topology *t, const struct appearance *a,
		 const struct appearance *b, const char *field)
{
	fprintf(stderr,
		"warning: %s:%d: %s and %s share the number %s, so only one of their values of %s "
		"is used; set it on one of them\n",
		t->path,
		b->device ? sim_data_line(t->source, NULL, b->device->entry)
			  : sim_data_line(t->source, "numbers", b->line->dn),
		a->device ? a->device->name : "an entry of numbers",
		b->device ? b->device->name : "an entry of numbers", b->line->dn, field);
}

/* The last value wins, except that an empty search space replaces no other. */
static void merge(const struct sim_topology *t, const struct topology_field *f,
		  const struct appearance *first, const struct appearance *end, int *warnings)
{
	static const struct sim_line unset;
	const struct appearance *winner = NULL;
	const bool space = f->column && strstr(f->column, "searchspace");
	bool conflict = false;

	for (const struct appearance *a = first; a < end; a++) {
		if (same(f, a->line, &unset))
			continue;
		if (winner && !conflict && (conflict = !same(f, winner->line, a->line)) &&
		    (*warnings)-- > 0)
			warn(t, winner, a, f->name);
		if (!winner || !space || **DB_GET(const char *, a->line, f))
			winner = a;
	}
	for (const struct appearance *a = first; winner && a < end; a++)
		memmove(DB_SET(char, a->line, f), DB_GET(char, winner->line, f), size_of(f));
}

void topology_merge_shared_lines(struct sim_topology *t, bool warns)
{
	int warnings = warns ? WARNINGS_MAX : 0;
	struct appearance *all;
	size_t n = t->numbers_n;

	for (size_t i = 0; i < t->devices_n; i++)
		n += t->devices[i].lines_n;
	all = checked_calloc(n + 1, sizeof(*all));
	n = 0;
	for (size_t i = 0; i < t->devices_n; i++)
		for (size_t k = 0; k < t->devices[i].lines_n; k++, n++)
			all[n] = (struct appearance){ &t->devices[i].lines[k], &t->devices[i], n };
	for (size_t i = 0; i < t->numbers_n; i++, n++)
		all[n] = (struct appearance){ &t->numbers[i], NULL, n };
	qsort(all, n, sizeof(*all), by_appearance);
	for (size_t i = 0, end = 0; i < n; i = end) {
		while (end < n && !by_number(all[i].line, all[end].line))
			end++;
		for (size_t k = i; end > i + 1 && k < end; k++)
			all[k].line->written =
				memcpy(sim_topology_alloc(t, sizeof(struct sim_line)), all[k].line,
				       sizeof(struct sim_line));
		for (const struct topology_field *f = topology_fields; end > i + 1 && f->name; f++)
			if (!f->own && !strcmp(f->table, "line"))
				merge(t, f, all + i, all + end, &warnings);
	}
	free(all);
}
