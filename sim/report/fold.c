/* Keepalives become one row per stretch between two other things, and legs find their calls. */
#include "sim/report/report_private.h"

#include <stdlib.h>
#include <string.h>

#include "sim/state/calls.h"

/* ---- calls --------------------------------------------------------------------------------- */
/* The first signals of a leg precede the one that makes it a party. */
#define AHEAD_NS 5000000

/* By its global handle; by that of the leg as long as nobody has told the other. */
static uint32_t call_name(struct report_model *m, const struct report_row *row)
{
	uint64_t handle = row->gci ? row->gci : row->leg;
	char text[40];

	if (!handle)
		return 0;
	snprintf(text, sizeof(text), "%s%u|%u", row->gci ? "" : "leg ", (unsigned)(handle >> 32),
		 (unsigned)handle);
	return report_name(&m->names, text);
}

void report_calls(struct report_model *m)
{
	struct calls *calls = calls_new(NULL, NULL);
	const struct report_item *item = m->history.items, *end = item + m->history.n;

	for (struct report_row *row = m->rows; row && row < m->rows + m->rows_n; row++) {
		if (row->kind > REPORT_DISCARDED)
			continue;
		for (; item < end && item->at_ns <= row->at_ns + AHEAD_NS; item++)
			if (item->entry)
				calls_follow(calls, item->entry);
		for (size_t k = 0; k < 3 && !row->gci; k++) {
			const struct call_party *p = calls_party(
				calls, k ? m->process_at[k == 1 ? row->from : row->to]->key.pid
					 : row->leg);

			row->gci = p ? p->call->gci : 0;
		}
		row->call = call_name(m, row);
	}
	calls_destroy(&calls);
}

/* ---- keepalives ---------------------------------------------------------------------------- */
static uint32_t program_of(struct report_model *m, uint32_t process)
{
	struct sdl_pid p = sdl_pid_unpack(m->process_at[process]->key.pid);

	return (uint32_t)report_program(m, p.node, p.app);
}

static void add_to(struct report_model *m, struct report_fold *fold, const struct report_row *row)
{
	uint32_t from = program_of(m, row->from);
	uint32_t to = program_of(m, row->to);
	struct report_fold_part *part = NULL;

	for (uint32_t i = 0; i < fold->parts_n && !part; i++) {
		struct report_fold_part *p = &m->parts[fold->parts_at + i];

		if (p->name == row->name && p->from == from && p->to == to)
			part = p;
	}
	if (!part) {
		REPORT_GROW(m->parts, m->parts_n, m->parts_size);
		part = &m->parts[m->parts_n++];
		*part = (struct report_fold_part){ .name = row->name, .from = from, .to = to };
		fold->parts_n++;
	}
	if (row->kind == REPORT_SIGNAL || row->kind == REPORT_INSIDE)
		part->handled++;
	else
		part->vanished++;
	fold->to_ns = row->at_ns;
}

/* Rows that people see by themselves; what goes on inside programs lets a stretch go on. */
static bool ends_stretch(const struct report_row *row)
{
	return row->kind != REPORT_INSIDE && row->kind != REPORT_INFO && row->kind != REPORT_ALARM;
}

void report_fold(struct report_model *m)
{
	bool open = false;
	size_t n = 0;

	for (size_t i = 0; i < m->rows_n; i++) {
		struct report_row row = m->rows[i];

		if (!row.keepalive) {
			if (ends_stretch(&row))
				open = false;
			m->rows[n++] = row;
			continue;
		}
		if (!open) {
			REPORT_GROW(m->folds, m->folds_n, m->folds_size);
			m->folds[m->folds_n++] =
				(struct report_fold){ .parts_at = (uint32_t)m->parts_n };
			m->rows[n] = (struct report_row){ .kind = REPORT_FOLD,
							  .at_ns = row.at_ns,
							  .sent_ns = -1,
							  .extra = (uint32_t)m->folds_n - 1 };
			n++;
			open = true;
		}
		add_to(m, &m->folds[m->folds_n - 1], &row);
	}
	m->rows_n = n;
}
