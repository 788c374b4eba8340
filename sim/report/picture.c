/* Which rows a picture has. */
#include "sim/host/fault/fault.h"
#include "sim/report/picture.h"

#include <stdlib.h>
#include <string.h>

#include "common/base/checked.h"

#define PHONES_MAX 4

struct lives {
	size_t *next; /* change of each program */
	uint8_t *now;
};

static void take_changes(struct lives *l, const struct saved_report *run, size_t program,
			 int64_t at_ns)
{
	const json_t *changes =
		json_array_get(json_array_get(json_object_get(run->data, "programs"), program), 3);

	for (; l->next[program] + 1 < json_array_size(changes) &&
	       json_integer_value(json_array_get(changes, l->next[program])) <= at_ns;
	     l->next[program] += 2)
		l->now[program] =
			(uint8_t)json_integer_value(json_array_get(changes, l->next[program] + 1));
}

/* Of what happened within an instant, the row that tells of a change says where it was. */
static void live(struct lives *l, const struct saved_report *run, const struct saved_row *row)
{
	size_t struck[REPORT_STRUCK_MAX];
	size_t n = row->kind == REPORT_FAULT ? saved_struck(run, row, 1, struck) : 0;

	for (size_t i = 0; i < n; i++)
		take_changes(l, run, struck[i], row->at_ns);
	if (row->kind == REPORT_PROGRAM && row->from)
		take_changes(l, run, row->from->program, row->at_ns);
}

static bool is_about(const struct saved_row *row, const char *device)
{
	return !strcmp(row->device, device) || !strcmp(row->from->label, device) ||
	       !strcmp(row->to->label, device);
}

static bool at_node(const struct saved_report *run, const struct saved_row *row, const char *node)
{
	size_t len = strlen(node);
	const char *from = run->programs[row->from->program].name;
	const char *to = run->programs[row->to->program].name;

	return (!strncmp(from, node, len) && from[len] == ':') ||
	       (!strncmp(to, node, len) && to[len] == ':');
}

static bool is_chosen(const struct saved_report *run, const struct saved_row *row,
		      const struct picture_choice *c)
{
	if (row->at_ns < c->from_ns || (c->to_ns && row->at_ns > c->to_ns))
		return false;
	if (row->kind == REPORT_FAULT || row->kind == REPORT_NARRATION)
		return true;
	if (row->kind > REPORT_DISCARDED || row->kind == REPORT_INSIDE || !row->from || !row->to)
		return false;
	if (run->programs[row->from->program].app == SDL_APP_HARNESS ||
	    run->programs[row->to->program].app == SDL_APP_HARNESS)
		return false;
	return (!c->device || is_about(row, c->device)) &&
	       (!c->call || !strcmp(row->call, c->call)) &&
	       (!c->node || at_node(run, row, c->node));
}

static bool same_end(const struct picture *p, const struct saved_process *a,
		     const struct saved_process *b)
{
	return a->program == b->program &&
	       (!p->phones || p->run->programs[a->program].app != SDL_APP_PHONES ||
		!strcmp(a->label, b->label));
}

static bool alike(const struct picture *p, const struct saved_row *a, const struct saved_row *b)
{
	return a->kind == b->kind && a->from && b->from && a->kind <= REPORT_DISCARDED &&
	       !strcmp(a->name, b->name) && same_end(p, a->from, b->from) &&
	       same_end(p, a->to, b->to);
}

/* "cut A B" and "cut B A": one line is enough. */
static bool other_way(const struct saved_row *a, const struct saved_row *b)
{
	struct sim_fault one, two;

	if (a->kind != REPORT_FAULT || b->kind != REPORT_FAULT || a->at_ns != b->at_ns)
		return false;
	sim_fault_parse(&one, a->text, strlen(a->text));
	sim_fault_parse(&two, b->text, strlen(b->text));
	return one.kind == two.kind && !strcmp(one.a, two.b) && !strcmp(one.b, two.a) && *one.b;
}

static void add(struct picture *p, const struct saved_row *row, const uint8_t *lives, size_t max)
{
	struct picture_row *last = p->rows_n ? &p->rows[p->rows_n - 1] : NULL;

	if (last && other_way(last->row, row))
		return;
	if (last && !p->more && row != p->marked && last->row != p->marked &&
	    alike(p, last->row, row)) {
		last->times++;
	} else if (p->rows_n == max) {
		p->more++;
	} else {
		uint8_t *then = p->lives + p->rows_n * p->run->programs_n;

		memcpy(then, lives, p->run->programs_n);
		p->rows[p->rows_n++] = (struct picture_row){ row, 1, then };
	}
}

/* Looks for one more than there is room for. */
static bool phones_are_few(const struct saved_report *run, const struct picture_choice *choice,
			   size_t first)
{
	const char *seen[PHONES_MAX + 1];
	size_t n = 0;

	for (size_t i = first; i < run->rows_n && n <= PHONES_MAX; i++) {
		const struct saved_row *row = &run->rows[i];

		if (!row->from || !is_chosen(run, row, choice))
			continue;
		for (int k = 0; k < 2 && n <= PHONES_MAX; k++) {
			const struct saved_process *end = k ? row->to : row->from;
			size_t at = 0;

			if (!*end->label || run->programs[end->program].app != SDL_APP_PHONES)
				continue;
			while (at < n && strcmp(seen[at], end->label) != 0)
				at++;
			if (at == n)
				seen[n++] = end->label;
		}
	}
	return n <= PHONES_MAX;
}

void picture_choose(struct picture *p, const struct saved_report *run,
		    const struct picture_choice *choice)
{
	struct lives l = { checked_calloc(run->programs_n + 1, sizeof(size_t)),
			   checked_calloc(run->programs_n + 1, 1) };
	size_t first = choice->first;

	p->run = run;
	p->device = choice->device;
	p->rows = checked_calloc(choice->rows_max + 1, sizeof(*p->rows));
	p->lives = checked_calloc(choice->rows_max + 1, run->programs_n + 1);
	while (choice->after_fault && first < run->rows_n && run->rows[first].kind != REPORT_FAULT)
		first++;
	if (first == run->rows_n)
		first = 0; /* nothing was struck */
	p->phones = phones_are_few(run, choice, first);
	memset(l.now, REPORT_UP, run->programs_n);
	for (size_t i = 0; i < run->rows_n; i++) {
		live(&l, run, &run->rows[i]);
		if (i >= first && is_chosen(run, &run->rows[i], choice))
			add(p, &run->rows[i], l.now, choice->rows_max);
	}
	free(l.next);
	free(l.now);
}

void picture_free(struct picture *p)
{
	free(p->rows);
	free(p->lives);
	memset(p, 0, sizeof(*p));
}
