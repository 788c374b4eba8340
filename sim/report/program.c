/* Programs: their lives, and what struck them. */
#include "sim/host/fault/fault.h"
#include "sim/host/fault/outside_cut.h"
#include "sim/report/report_private.h"

#include <stdlib.h>
#include <string.h>

#include "common/base/checked.h"

static uint32_t made_up_name(struct report_model *m, uint8_t node, uint16_t app)
{
	static const struct {
		uint16_t app;
		const char *name;
	} apps[] = {
		{ SDL_APP_CALLMANAGER, "callmanager" }, { SDL_APP_CTIMANAGER, "ctimanager" },
		{ SDL_APP_PHONES, "phones" },		{ SDL_APP_CTI, "application" },
		{ SDL_APP_HARNESS, "harness" },		{ SDL_APP_MANAGEMENT, "management" },
	};
	const char *what = "program";
	char text[200];

	for (size_t i = 0; i < sizeof(apps) / sizeof(apps[0]); i++)
		if (apps[i].app == app)
			what = apps[i].name;
	if (app == SDL_APP_HARNESS)
		return report_name(&m->names, what);
	if (node >= 1 && node <= m->in->nodes_n && m->in->nodes[node - 1])
		snprintf(text, sizeof(text), "%.160s:%s", m->in->nodes[node - 1], what);
	else
		snprintf(text, sizeof(text), "node%u:%s", node, what);
	return report_name(&m->names, text);
}

size_t report_program(struct report_model *m, uint8_t node, uint16_t app)
{
	struct report_program *p;

	for (size_t i = 0; i < m->programs_n; i++)
		if (m->programs[i].node == node && m->programs[i].app == app)
			return i;
	REPORT_GROW(m->programs, m->programs_n, m->programs_size);
	p = &m->programs[m->programs_n];
	memset(p, 0, sizeof(*p));
	p->node = node;
	p->app = app;
	for (size_t i = 0; i < m->in->programs_n && !p->name; i++)
		if (m->in->programs[i].node == node && m->in->programs[i].app == app)
			p->name = report_name(&m->names, m->in->programs[i].name);
	if (!p->name)
		p->name = made_up_name(m, node, app);
	return m->programs_n++;
}

struct report_program *report_program_of(struct report_model *m, const struct sdl_record_entry *e)
{
	size_t number = report_program(m, e->node, e->app);

	return &m->programs[number];
}

void report_life_change(struct report_program *p, int64_t at_ns, enum report_life life)
{
	if (p->changes_n && p->changes[p->changes_n - 1].life == life)
		return;
	REPORT_GROW(p->changes, p->changes_n, p->changes_size);
	p->changes[p->changes_n++] = (struct report_change){ at_ns, life };
}

/* ---- labels --------------------------------------------------------------------------------- */
uint32_t report_label(struct report_model *m, struct sdl_pid pid)
{
	uint64_t key = sdl_pid_pack(pid);
	struct report_label *label;

	HASH_FIND(hh, m->labels, &key, sizeof(key), label);
	if (!label)
		return 0;
	for (size_t i = 0; i < m->programs_n; i++)
		if (m->programs[i].node == pid.node && m->programs[i].app == pid.app &&
		    m->programs[i].starts == label->starts)
			return report_name_n(&m->names, (const char *)label->entry->payload,
					     label->entry->payload_len);
	return 0;
}

void report_label_set(struct report_model *m, const struct sdl_record_entry *e)
{
	uint64_t key = sdl_pid_pack(e->to);
	struct report_label *label;

	HASH_FIND(hh, m->labels, &key, sizeof(key), label);
	if (!label) {
		label = checked_calloc(1, sizeof(*label));
		label->pid = key;
		HASH_ADD(hh, m->labels, pid, sizeof(label->pid), label);
	}
	label->starts = report_program_of(m, e)->starts;
	label->entry = e;
}

/* ---- faults --------------------------------------------------------------------------------- */
static enum report_verb mark_of(const struct sim_fault *f)
{
	const bool pair = sim_fault_def(f->kind)->target == FAULT_ON_PAIR;

	if (sim_fault_role(f) == FAULT_ENDS)
		return sim_fault_affects(f, FAULT_SUSPENDS) ? REPORT_THAW
		       : sim_fault_affects(f, FAULT_KILLS)  ? REPORT_START
		       : pair				    ? REPORT_HEAL
							    : REPORT_RESTORE;
	if (pair)
		return sim_fault_has(f, FAULT_LOSES | FAULT_DIVIDES) ? REPORT_CUT : REPORT_SLOW;
	return sim_fault_has(f, FAULT_KILLS)	    ? REPORT_KILL
	       : sim_fault_has(f, FAULT_SHUTS_DOWN) ? REPORT_TERM
	       : sim_fault_has(f, FAULT_SUSPENDS)   ? REPORT_FREEZE
						    : REPORT_OTHER;
}

void report_fault_read(struct report_model *m, const char *text, struct report_fault *fault)
{
	struct sim_fault f;

	sim_fault_parse(&f, text, strlen(text));
	*fault = (struct report_fault){ .text = report_name(&m->names, text),
					.verb = (uint8_t)mark_of(&f) };
	for (size_t i = 0; i < m->programs_n; i++) {
		const bool outside = m->programs[i].app == SDL_APP_OUTSIDE;
		int side = sim_fault_names(&f, report_text(&m->names, m->programs[i].name));

		if (!side && outside)
			side = sim_fault_names(&f, SIM_OUTSIDE);
		if (side == 1 && fault->a_n < REPORT_STRUCK_MAX)
			fault->a[fault->a_n++] = (uint8_t)i;
		if (side == 2 && fault->b_n < REPORT_STRUCK_MAX)
			fault->b[fault->b_n++] = (uint8_t)i;
	}
}
