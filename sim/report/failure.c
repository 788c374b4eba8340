/* A run that did not pass, in a screenful: its end, seen from whom the expectation was about. */
#include "sim/report/failure.h"

#include <stdlib.h>
#include <string.h>

#include "common/base/checked.h"
#include "common/base/srst.h"
#include "sdl/view/trace.h"
#include "sim/report/report_private.h"

#define LINE_SIZE   600
#define DEVICES_MAX 3 /* more would push the reason for the failure off a terminal */

struct last_lines {
	char **lines;
	size_t n, max; /* n counts all; the ring keeps the last ones */
};

static FILE *text_open(char **text, size_t *n)
{
	FILE *f = checked_memstream(text, n);

	return f;
}

/* ---- the last records ------------------------------------------------------------------------ */

static const char *program_name(struct report_model *m, const struct sdl_record_entry *e)
{
	return report_text(&m->names, report_program_of(m, e)->name);
}

/* line: as it is shown; it has the names of devices that a signal is about. */
static bool about(struct report_model *m, const struct sim_report_concern *c,
		  const struct sdl_record_entry *e, const char *line)
{
	if (e->kind == SDL_REC_FAULT)
		return true;
	if (e->kind == SDL_REC_OUT) /* who got it says so, too */
		return false;
	if (report_is_keepalive(e->number) && e->kind >= SDL_REC_SIGNAL && e->kind <= SDL_REC_OUT)
		return false;
	if (*c->device &&
	    (!strncmp(e->tag.device, c->device, sizeof(e->tag.device)) || strstr(line, c->device)))
		return true;
	if (c->program && *c->device)
		return false; /* of a program with many devices, those of this one */
	if (c->program)
		return !strcmp(program_name(m, e), c->program);
	return e->kind == SDL_REC_LINK || e->kind == SDL_REC_ALARM || e->kind == SDL_REC_START ||
	       e->kind == SDL_REC_END;
}

static void keep(struct last_lines *l, const char *line)
{
	char **at = &l->lines[l->n++ % l->max];

	free(*at);
	*at = checked_strdup(line);
}

void sim_report_squeeze(char *line)
{
	char *tag = line;
	char *data;
	char *to = line;

	for (int i = 0; tag && i < 7; i++)
		tag = strchr(i ? tag + 1 : tag, '|');
	data = tag ? strstr(tag, "|[") : NULL;
	data = data ? strchr(data, ']') : NULL;
	if (data && tag[-1] != ' ')
		data = NULL; /* an alarm's own text */
	if (data)
		memmove(tag + 1, data + 1, strlen(data + 1) + 1);

	for (const char *at = line; *at; at++) {
		bool blank = *at == ' ' || *at == '\n';

		if (!blank || (to > line && to[-1] != ' '))
			*to++ = blank ? ' ' : *at;
	}
	*to = '\0';
}

static void read_last(struct report_model *m, const struct sim_report_concern *c,
		      struct last_lines *l)
{
	struct sdl_trace_options o = { .type = m->in->type_of,
				       .arg = m->in->type_arg,
				       .day_ns = m->in->time_of_day_ns };
	struct sdl_trace *trace = sdl_trace_new(&o);
	char line[LINE_SIZE], named[LINE_SIZE + 130];

	for (size_t i = 0; i < m->history.n; i++) {
		const struct sdl_record_entry *e = m->history.items[i].entry;

		if (!e || !sdl_trace_line(trace, e, line, sizeof(line)) || !about(m, c, e, line))
			continue;
		sim_report_squeeze(line);
		snprintf(named, sizeof(named), "%-16.128s %s", program_name(m, e), line);
		keep(l, named);
	}
	sdl_trace_destroy(&trace);
}

static char *last_records(struct report_model *m, const struct sim_report_concern *c)
{
	struct last_lines l = { .max = c->last_max ? c->last_max : 1 };
	char *text;
	size_t n;
	FILE *f = text_open(&text, &n);

	l.lines = checked_calloc(l.max, sizeof(*l.lines));
	read_last(m, c, &l);
	for (size_t i = l.n > l.max ? l.n - l.max : 0; i < l.n; i++)
		fprintf(f, "%s\n", l.lines[i % l.max]);
	for (size_t i = 0; i < l.max; i++)
		free(l.lines[i]);
	free(l.lines);
	fclose(f);
	return text;
}

/* ---- where the devices were ------------------------------------------------------------------- */

static const char *node_name(const struct report_model *m, uint8_t node)
{
	for (size_t i = 0; srst_is_router(node) && i < m->in->programs_n; i++)
		if (m->in->programs[i].node == node)
			return m->in->programs[i].name;
	return node >= 1 && node <= m->in->nodes_n ? m->in->nodes[node - 1] : "?";
}

static bool held(const struct report_device *d)
{
	for (size_t i = 0; i < d->tracks_n; i++)
		for (size_t k = 0; d->tracks[i].program < 0 && k < d->tracks[i].n; k++)
			if (d->tracks[i].spans[k].to_ns < 0)
				return true;
	return false;
}

/* between: what parts it from the one before. */
static void span_text(FILE *f, struct report_model *m, const struct report_track *t,
		      const struct report_span *s, const char **between)
{
	static const char *const names[] = { [REPORT_HELD] = "registered",
					     [REPORT_IN] = "in service",
					     [REPORT_OUT] = "out of service",
					     [REPORT_CLOSED] = "closed",
					     [REPORT_NOTHING] = "nothing" };

	fprintf(f, "%s ", *between);
	*between = ";";
	if (t->program >= 0)
		fprintf(f, "%s reports ", report_text(&m->names, m->programs[t->program].name));
	if (s->to_ns >= 0)
		fprintf(f, "unregistered since %.3f s; last at %s",
			(double)(s->to_ns - m->from_ns) / 1e9, node_name(m, s->node));
	else
		fprintf(f, "%s%s%s%s%s since %.3f s", names[s->service], s->node ? " at " : "",
			s->node ? node_name(m, s->node) : "", s->why ? ", " : "",
			report_text(&m->names, s->why), (double)(s->from_ns - m->from_ns) / 1e9);
}

/* Who says what of it, since when. After a partition two CallManagers may have it; where none has it,
 * the last one is told. Programs that are gone say nothing. */
static void device_line(FILE *f, struct report_model *m, const struct report_device *d)
{
	const char *between = "";

	fprintf(f, "%s:", report_text(&m->names, d->name));
	for (size_t i = 0; i < d->tracks_n; i++) {
		const struct report_track *t = &d->tracks[i];
		const struct report_span *last = NULL;
		bool any = false;

		for (size_t k = 0; k < t->n; k++) {
			const struct report_span *s = &t->spans[k];

			if (s->to_ns < 0)
				span_text(f, m, t, s, &between);
			any |= s->to_ns < 0;
			last = !last || s->to_ns >= last->to_ns ? s : last;
		}
		if (last && !any && t->program < 0)
			span_text(f, m, t, last, &between);
	}
	fputc('\n', f);
}

static char *where_devices(struct report_model *m, const struct sim_report_concern *c)
{
	struct report_device *d, *next;
	size_t all = 0, homeless = 0, told = 0, n;
	char *text;
	FILE *f = text_open(&text, &n);

	HASH_ITER (hh, m->devices, d, next) {
		bool named = !strcmp(report_text(&m->names, d->name), c->device);

		all++;
		homeless += !held(d);
		if (named || (!held(d) && told < DEVICES_MAX)) {
			device_line(f, m, d);
			told++;
		}
	}
	fprintf(f, "%zu devices, %zu of them unregistered\n", all, homeless);
	fclose(f);
	return text;
}

/* ---- the picture ------------------------------------------------------------------------------ */

static size_t place_of(struct report_model *m, uint32_t process)
{
	struct sdl_pid p = sdl_pid_unpack(m->process_at[process]->key.pid);

	return report_program(m, p.node, p.app);
}

static bool drawn(const struct report_row *row)
{
	switch ((enum report_kind)row->kind) {
	case REPORT_SIGNAL:
	case REPORT_VANISHED:
	case REPORT_NOT_SENT:
	case REPORT_DISCARDED:
		return !row->keepalive;
	case REPORT_FAULT:
	case REPORT_VERDICT:
	case REPORT_LINK:
	case REPORT_PROGRAM:
		return true;
	default:
		return false;
	}
}

static bool row_about(struct report_model *m, const struct sim_report_concern *c,
		      const struct report_row *row)
{
	if (row->kind == REPORT_FAULT || row->kind == REPORT_VERDICT)
		return true;
	if (*c->device && !strcmp(report_text(&m->names, row->device), c->device))
		return true;
	if (row->kind == REPORT_LINK || row->kind == REPORT_PROGRAM)
		return !c->program && !*c->device;
	if (c->program && *c->device)
		return false;
	return !c->program ||
	       !strcmp(report_text(&m->names, m->programs[place_of(m, row->from)].name),
		       c->program) ||
	       !strcmp(report_text(&m->names, m->programs[place_of(m, row->to)].name), c->program);
}

/* Mermaid has marks of its own in texts. */
static void safe(FILE *f, const char *text, size_t max)
{
	for (size_t i = 0; text[i] && i < max; i++) {
		unsigned char c = (unsigned char)text[i];

		fputc(c < ' ' || c >= 0x7f || strchr(";#<>{}\"`%\\", c) ? ' ' : c, f);
	}
}

static void draw(FILE *f, struct report_model *m, const struct report_row *row, size_t first,
		 size_t last)
{
	static const char *const arrows[] = { [REPORT_SIGNAL] = "->>",
					      [REPORT_VANISHED] = "--x",
					      [REPORT_NOT_SENT] = "--x",
					      [REPORT_DISCARDED] = "-x" };
	const char *device = report_text(&m->names, row->device);
	double at = (double)(row->at_ns - m->from_ns) / 1e9;

	if (row->kind == REPORT_FAULT || row->kind == REPORT_VERDICT) {
		bool bad = row->kind == REPORT_VERDICT &&
			   m->in->verdicts[row->extra].result != SIM_REPORT_PASSED;

		fprintf(f, "  Note over p%zu,p%zu: %.3f s %s", first, last, at,
			row->kind == REPORT_FAULT ? "FAULT "
			: bad			  ? "MISSED "
						  : "seen ");
		safe(f, report_text(&m->names, row->text), 100);
	} else if (row->kind == REPORT_LINK || row->kind == REPORT_PROGRAM) {
		fprintf(f, "  Note over p%zu: %.3f s ", place_of(m, row->from), at);
		safe(f, report_text(&m->names, row->kind == REPORT_LINK ? row->name : row->text),
		     60);
	} else {
		fprintf(f, "  p%zu%sp%zu: %.3f s ", place_of(m, row->from), arrows[row->kind],
			place_of(m, row->to), at);
		safe(f, report_text(&m->names, row->name), 60);
		if (*device) {
			fputc(' ', f);
			safe(f, device, 40);
		}
	}
	fputc('\n', f);
}

/* Marks the programs that have a column. */
static void columns_of(struct report_model *m, const struct report_row *row, bool *shown)
{
	if (row->kind == REPORT_FAULT) {
		const struct report_fault *fault = &m->faults[row->extra];

		for (uint8_t i = 0; i < fault->a_n; i++)
			shown[fault->a[i]] = true;
	} else if (row->kind != REPORT_VERDICT) {
		shown[place_of(m, row->from)] = true;
		shown[place_of(m, row->to)] = true;
	}
}

/* The first row of the last so many. */
static size_t first_row(struct report_model *m, const struct sim_report_concern *c, bool *shown)
{
	size_t wanted = 0, i = m->rows_n;

	while (i > 0 && wanted < c->ladder_max) {
		const struct report_row *row = &m->rows[--i];

		if (!drawn(row) || !row_about(m, c, row))
			continue;
		columns_of(m, row, shown);
		wanted++;
	}
	return i;
}

static char *picture(struct report_model *m, const struct sim_report_concern *c)
{
	bool shown[512] = { false };
	size_t n, first = 0, last = 0, row;
	char *text;
	FILE *f = text_open(&text, &n);

	for (size_t i = 0; i < m->rows_n; i++) /* so that all programs are known */
		if (drawn(&m->rows[i]) && m->rows[i].kind != REPORT_FAULT &&
		    m->rows[i].kind != REPORT_VERDICT) {
			place_of(m, m->rows[i].from);
			place_of(m, m->rows[i].to);
		}
	row = m->programs_n < 512 ? first_row(m, c, shown) : m->rows_n;
	fputs("sequenceDiagram\n", f);
	for (size_t i = m->programs_n < 512 ? m->programs_n : 0; i-- > 0;)
		first = shown[i] ? i : first;
	for (size_t i = 0; i < m->programs_n && i < 512; i++) {
		if (!shown[i])
			continue;
		last = i;
		fprintf(f, "  participant p%zu as ", i);
		for (const char *at = report_text(&m->names, m->programs[i].name); *at; at++)
			fputc(*at == ':' ? ' ' : *at, f);
		fputc('\n', f);
	}
	for (; row < m->rows_n && shown[last]; row++)
		if (drawn(&m->rows[row]) && row_about(m, c, &m->rows[row]))
			draw(f, m, &m->rows[row], first, last);
	fclose(f);
	return text;
}

void sim_report_failure(const struct sim_report *report, const struct sim_report_concern *concern,
			struct sim_report_failure *failure)
{
	struct sim_report whole = *report;
	struct report_model m;

	whole.signals_max = SIZE_MAX;
	report_model_make(&m, &whole);
	failure->last = last_records(&m, concern);
	failure->state = where_devices(&m, concern);
	failure->ladder = picture(&m, concern);
	report_model_free(&m);
}
