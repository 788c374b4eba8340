#include "sim/tools/replay/tell.h"

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#include "sdl/view/fields.h"
#include "sdl/view/trace.h"
#include "sim/host/process_types.h"
#include "sim/base/table.h"
#include "sim/report/failure.h"

#define BEFORE	  8 /* entries that are shown */
#define AFTER	  4
#define LINE_SIZE 2048

/* ---- programs ------------------------------------------------------------------------ */

static void put_start(struct sim_table *t, const struct recorded_start *s)
{
	if (*s->why)
		sim_table_row(t, "%s\t\t\tnot replayed: %s", s->name, s->why);
	else
		sim_table_row(t, "%s\t%" PRIu64 "\t%" PRIu64 "\t%s", s->name,
			      s->beginning.incarnation, s->signals,
			      s->result == SDL_REPEAT_DIFFERS ? "differs" : "as recorded");
}

/* ---- the difference ------------------------------------------------------------------ */

static const char *what_differs(const struct sdl_record_entry *was,
				const struct sdl_record_entry *is)
{
	if (!is)
		return "the recorded entry did not occur";
	if (was->kind != is->kind || was->number != is->number)
		return "a different entry occurred";
	if (!sdl_pid_equal(was->to, is->to))
		return "the receiver differs";
	if (!sdl_pid_equal(was->from, is->from))
		return "the sender differs";
	if (was->state != is->state)
		return "the process state differs";
	return "the content differs";
}

/* Which fields say something else. */
static void put_fields(const struct sdl_record_entry *was, const struct sdl_record_entry *is,
		       FILE *out)
{
	ProtobufCMessage *then = sdl_fields_unpack(was->number, was->payload, was->payload_len);
	ProtobufCMessage *now = sdl_fields_unpack(is->number, is->payload, is->payload_len);
	const char *field;

	for (unsigned i = 0; then && now && (field = sdl_field_at(was->number, i)); i++) {
		char a[SDL_FIELD_TEXT_MAX], b[SDL_FIELD_TEXT_MAX];

		sdl_field_text(then, field, a, sizeof(a));
		sdl_field_text(now, field, b, sizeof(b));
		if (strcmp(a, b) != 0)
			fprintf(out, "%s: recorded %s, now %s\n", field, *a ? a : "absent",
				*b ? b : "absent");
	}
	if (then)
		sdl_fields_free(&then);
	if (now)
		sdl_fields_free(&now);
}

static void put_line(struct sdl_trace *trace, const struct sdl_record_entry *e, const char *title,
		     FILE *out)
{
	char line[LINE_SIZE] = "nothing";

	if (e && !sdl_trace_line(trace, e, line, sizeof(line)))
		return;
	sim_report_squeeze(line);
	fprintf(out, "%-11s %s\n", title, line);
}

static size_t entries_before(const struct sdl_record *record, uint64_t at)
{
	struct sdl_record_cursor cursor = { 0 };
	size_t n = 0;

	while (sdl_record_next(record, &cursor) && cursor.at < at)
		n++;
	return n;
}

static void put_neighbourhood(const struct recorded_start *s, int64_t day_ns, FILE *out)
{
	struct sdl_trace_options o = { .type = sim_type_of, .day_ns = day_ns, .details = true };
	struct sdl_trace *trace = sdl_trace_new(&o);
	struct sdl_record_cursor cursor = { 0 };
	const struct sdl_record_entry *e, *was, *is;
	uint64_t at = sdl_repeat_at(s->repeat);
	size_t before = entries_before(s->record, at);
	size_t after = 0;

	sdl_repeat_difference(s->repeat, &was, &is);
	while (after < AFTER && (e = sdl_record_next(s->record, &cursor))) {
		if (cursor.at == at) {
			put_line(trace, was, "recorded:", out);
			put_line(trace, is, "now:", out);
		} else if (cursor.at > at) {
			put_line(trace, e, "", out);
			after++;
		} else if (before-- <= BEFORE) {
			put_line(trace, e, "", out);
		} else { /* it counts the lines, and numbers them */
			sdl_trace_line(trace, e, NULL, 0);
		}
	}
	sdl_trace_destroy(&trace);
}

static void put_difference(const struct recorded_start *s, int64_t day_ns, FILE *out)
{
	const struct sdl_record_entry *was, *is;
	int64_t ms;

	sdl_repeat_difference(s->repeat, &was, &is);
	ms = (was->time_ns + day_ns) / 1000000 % 86400000;
	fprintf(out,
		"\nfirst difference: %s, start %" PRIu64 ", after %" PRIu64
		" signals, at %02d:%02d:%02d.%03d: %s\n",
		s->name, s->beginning.incarnation, s->signals, (int)(ms / 3600000),
		(int)(ms / 60000 % 60), (int)(ms / 1000 % 60), (int)(ms % 1000),
		what_differs(was, is));
	if (is && is->number && is->number == was->number)
		put_fields(was, is, out);
	put_neighbourhood(s, day_ns, out);
}

enum sim_exit tell_recorded(const struct recorded *r, int64_t day_ns, FILE *out)
{
	struct sim_table *t = sim_table_new();
	uint64_t signals = 0;
	size_t left_out = 0;

	sim_table_row(t, "PROGRAM\tSTART\tSIGNALS\t");
	for (size_t i = 0; i < r->n; i++) {
		put_start(t, &r->starts[i]);
		signals += r->starts[i].signals;
		left_out += r->starts[i].broken;
	}
	sim_table_print(&t, out);
	if (r->first) {
		put_difference(r->first, day_ns, out);
		return SIM_FAILED;
	}
	fprintf(out, "%" PRIu64 " signals replayed, all as recorded\n", signals);
	if (!left_out)
		return SIM_PASSED;
	fprintf(out, "%zu of %zu event logs could not be replayed\n", left_out, r->n);
	return SIM_UNKNOWN;
}
