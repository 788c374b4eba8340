/* The model as JSON, as the page's script reads it: columns and numbers, so that 100,000 rows are
 * read at once. Times are nanoseconds from the page's time zero. */
#include "sim/report/report_private.h"

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#include "sim/base/json_text.h"
#include "sim/base/secret.h"
#include "sim/report/chart.h"
#include "sim/report/json.h"

#define APPEND(array, ...)                                                                         \
	append(array, (const int64_t[]){ __VA_ARGS__ },                                            \
	       sizeof((int64_t[]){ __VA_ARGS__ }) / sizeof(int64_t))

/* Returns the array. */
static json_t *append(json_t *array, const int64_t *values, size_t n)
{
	for (size_t i = 0; i < n; i++)
		json_array_append_new(array, json_integer(values[i]));
	return array;
}

static int64_t since(const struct report_model *m, int64_t at_ns)
{
	return at_ns > m->from_ns ? at_ns - m->from_ns : 0;
}

static json_t *text(const char *s)
{
	return sim_json_text(s ? s : "");
}

/* A report is meant to be shared. */
static json_t *masked(const char *source)
{
	char *hidden = sim_secret_hide_lua(source);
	json_t *result = text(hidden);

	free(hidden);
	return result;
}

static void head(struct report_writer *w, const struct report_model *m)
{
	const struct sim_report *in = m->in;
	const int64_t day_ns = INT64_C(86400000000000);

	report_member(w, "title", text(in->title));
	report_member(w, "result", json_integer(in->result));
	if (in->lesson)
		report_member(w, "lesson", json_deep_copy(in->lesson));
	if (json_array_size(in->traffic))
		report_member(w, "traffic", json_incref((json_t *)in->traffic));
	report_member(w, "why", text(in->why));
	report_member(w, "host", text(in->host));
	report_member(w, "seed", json_sprintf("%" PRIu64, in->seed));
	report_member(w, "commit", text(in->commit));
	report_member(w, "hash",
		      in->trace_hash ? json_sprintf("%016" PRIx64, in->trace_hash) : text(""));
	report_member(w, "topology", text(in->topology));
	report_member(w, "repeat", text(in->repeat));
	report_member(w, "unstruck", text(in->unstruck));
	report_member(w, "day",
		      json_integer(((in->time_of_day_ns + m->from_ns) % day_ns + day_ns) % day_ns));
	report_member(w, "source", masked(in->source));
	report_member(w, "zero", json_integer(m->from_ns / 1000));
	report_member(w, "ready", json_integer(since(m, in->ready_ns)));
	report_member(w, "to", json_integer(since(m, m->to_ns)));
	report_member(w, "lost", json_integer((json_int_t)m->history.lost));
	report_member(w, "deleted", json_boolean(in->records_deleted));
	report_member(w, "leftOut", json_integer((json_int_t)m->left_out));
	report_member(w, "devicesLeftOut",
		      json_integer((json_int_t)(HASH_COUNT(m->devices) - m->devices_shown)));
	report_array(w, "nodes");
	for (size_t i = 0; i < in->nodes_n; i++)
		report_element(w, text(in->nodes[i]));
}

static void programs(struct report_writer *w, const struct report_model *m)
{
	report_array(w, "programs");
	for (size_t i = 0; i < m->programs_n; i++) {
		const struct report_program *p = &m->programs[i];
		json_t *changes = json_array();

		for (size_t k = 0; k < p->changes_n; k++)
			APPEND(changes, since(m, p->changes[k].at_ns), p->changes[k].life);
		report_element(w,
			       json_pack("[i, i, i, o]", (int)p->name, p->node, p->app, changes));
	}
	report_array(w, "processes");
	for (size_t i = 0; i < m->processes_n; i++) {
		const struct report_process *p = m->process_at[i];
		struct sdl_pid pid = sdl_pid_unpack(p->key.pid);

		for (uint32_t k = 0; k < m->programs_n; k++)
			if (m->programs[k].node == pid.node && m->programs[k].app == pid.app)
				report_element(w, APPEND(json_array(), k, pid.type, p->type,
							 pid.inst, (uint32_t)p->key.label));
	}
}

static void verdicts(struct report_writer *w, const struct report_model *m)
{
	report_array(w, "verdicts");
	for (size_t i = 0; i < m->in->verdicts_n; i++) {
		const struct sim_report_verdict *v = &m->in->verdicts[i];
		json_t *row = json_pack("[i, o, o, o, o]", (int)v->result, text(v->clause),
					text(v->file), text(v->text), text(v->seen));

		report_element(
			w, APPEND(row, v->line, v->deadline_ns, v->took_ns, since(m, v->at_ns)));
	}
	json_t *clauses = json_object();

	for (size_t i = 0; i < m->in->clauses_n; i++) {
		const struct sim_report_clause *c = &m->in->clauses[i];

		json_object_set_new(clauses, c->id,
				    json_pack("[o, o]", text(c->text), text(c->scenario)));
	}
	report_member(w, "clauses", clauses);
	report_array(w, "times");
	for (size_t i = 0; i < m->in->times_n; i++)
		report_element(w, json_pack("[o, I]", text(m->in->times[i].what),
					    (json_int_t)m->in->times[i].took_ns));
}

static json_t *numbers(const uint8_t *n, size_t count)
{
	json_t *list = json_array();

	for (size_t i = 0; i < count; i++)
		APPEND(list, n[i]);
	return list;
}

static void faults_and_folds(struct report_writer *w, const struct report_model *m)
{
	report_array(w, "faults");
	for (size_t i = 0; i < m->faults_n; i++) {
		const struct report_fault *fault = &m->faults[i];

		report_element(w, json_pack("[i, o, o]", fault->verb, numbers(fault->a, fault->a_n),
					    numbers(fault->b, fault->b_n)));
	}
	report_array(w, "folds");
	for (size_t i = 0; i < m->folds_n; i++) {
		const struct report_fold *fold = &m->folds[i];
		json_t *row = APPEND(json_array(), since(m, fold->to_ns));

		for (uint32_t k = 0; k < fold->parts_n; k++) {
			const struct report_fold_part *p = &m->parts[fold->parts_at + k];

			APPEND(row, p->name, p->from, p->to, p->handled, p->vanished);
		}
		report_element(w, row);
	}
}

static json_t *track(const struct report_model *m, const struct report_track *t)
{
	json_t *spans = json_array();

	for (size_t k = 0; k < t->n; k++) {
		const struct report_span *s = &t->spans[k];
		int64_t to = s->to_ns < 0 ? m->to_ns : s->to_ns;

		APPEND(spans, since(m, s->from_ns), since(m, to), s->service, s->node, s->why);
	}
	return json_pack("[i, o]", t->program, spans);
}

static void devices(struct report_writer *w, const struct report_model *m)
{
	report_array(w, "devices");
	for (const struct report_device *d = m->devices; d; d = d->hh.next) {
		json_t *tracks, *moves;

		if (!d->shown)
			continue;
		tracks = json_array();
		moves = json_array();
		for (size_t i = 0; i < d->tracks_n; i++)
			json_array_append_new(tracks, track(m, &d->tracks[i]));
		for (size_t i = 0; i < d->moves_n; i++)
			if (d->moves[i].at_ns >= m->from_ns)
				APPEND(moves, since(m, d->moves[i].at_ns), d->moves[i].from,
				       d->moves[i].to, d->moves[i].home);
		report_element(
			w, json_pack("[i, i, o, o]", (int)d->name, (int)d->kind, tracks, moves));
	}
}

static json_t *chart(const struct report_model *m)
{
	struct report_chart *c;
	json_t *json;

	if (m->in->chart)
		return report_chart_json(m->in->chart, m->from_ns);
	c = report_chart_new();
	for (const struct report_program *p = m->programs; p && p < m->programs + m->programs_n;
	     p++)
		report_chart_program(c, p->node, p->app, report_text(&m->names, p->name));
	for (size_t i = 0; i < m->history.n; i++) {
		const struct report_item *item = &m->history.items[i];

		if (item->entry)
			report_chart_add(c, item->entry);
		else
			report_chart_fault(c, item->at_ns, item->text);
	}
	if (m->history.lost)
		report_chart_lose(c);
	json = report_chart_json(c, m->from_ns);
	report_chart_destroy(&c);
	return json;
}

/* One column of the rows. Times are told as what they are later than the row before. */
enum column { KIND, TIME, FROM, TO, NAME, TEXT, STATE, DEVICE, CALL, CHAIN, LATENCY, EXTRA };

static int64_t cell(const struct report_model *m, size_t i, enum column column)
{
	const struct report_row *row = &m->rows[i];

	switch (column) {
	case KIND:
		return row->kind;
	case TIME:
		return i ? row->at_ns - m->rows[i - 1].at_ns : since(m, row->at_ns);
	case FROM:
		return row->from;
	case TO:
		return row->to;
	case NAME:
		return row->name;
	case TEXT:
		return row->text;
	case STATE:
		return row->state;
	case DEVICE:
		return row->device;
	case CALL:
		return row->call;
	case CHAIN:
		return row->chain;
	case LATENCY:
		return row->sent_ns < 0 ? -1 : row->at_ns - row->sent_ns;
	case EXTRA:
		return row->extra;
	}
	return 0;
}

static void rows(struct report_writer *w, const struct report_model *m)
{
	static const char keys[] = "ktfonxsdcgle";

	report_object(w, "rows");
	for (size_t c = 0; keys[c]; c++) {
		report_array(w, (const char[]){ keys[c], '\0' });
		for (size_t i = 0; i < m->rows_n; i++)
			report_element(w, json_integer(cell(m, i, (enum column)c)));
	}
	report_object_end(w);
}

void report_json(FILE *f, const struct report_model *m)
{
	struct report_writer w = { .file = f };

	report_object(&w, NULL);
	head(&w, m);
	programs(&w, m);
	verdicts(&w, m);
	faults_and_folds(&w, m);
	devices(&w, m);
	rows(&w, m);
	report_member(&w, "chart", chart(m));
	report_array(&w, "s");
	for (size_t i = 0; i < m->names.n; i++)
		report_element(&w, text(m->names.at[i]->kept ? m->names.at[i]->text : ""));
	report_object_end(&w);
}
