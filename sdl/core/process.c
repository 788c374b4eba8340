/* Process types made fast, and their instances: pages of pointers, so that finding one costs the
 * same however many there are, and walking them goes by age. */
#include "sdl/core/core.h"

#include <stdatomic.h>
#include <stdlib.h>
#include <string.h>

static void *must_calloc(size_t n, size_t size)
{
	void *p = calloc(n ? n : 1, size ? size : 1);

	if (!p)
		abort();
	return p;
}

/* Depends only on the states and signals of the rows, so programs can share it. */
struct sdl_index {
	struct sdl_index *next;
	uint64_t key;
	uint16_t columns;
	uint8_t column[SIGNAL_COUNT];
	uint16_t row[];
};

static struct sdl_index *build_index(const struct sdl_type *def, uint64_t key)
{
	struct sdl_index head = { .key = key }, *x;
	size_t cells;

	for (uint16_t i = 0; i < def->rows_n; i++)
		if (!head.column[def->rows[i].signal])
			head.column[def->rows[i].signal] = (uint8_t)++head.columns;
	head.columns++;
	cells = (size_t)def->states_n * head.columns;
	x = must_calloc(1, sizeof *x + cells * sizeof *x->row);
	*x = head;
	for (uint16_t i = 0; i < def->rows_n; i++) {
		const struct sdl_row *r = &def->rows[i];
		uint16_t *column = &x->row[x->column[r->signal]];

		if (r->state < def->states_n)
			column[(size_t)r->state * x->columns] = (uint16_t)(i + 1);
		for (size_t cell = 0; r->state == SDL_ANY && cell < cells; cell += x->columns)
			if (!column[cell])
				column[cell] = (uint16_t)(i + 1);
	}
	return x;
}

static struct sdl_index *share_index(struct sdl_indexes *all, const struct sdl_type *def)
{
	_Atomic(struct sdl_index *) *bucket;
	struct sdl_index *x;
	uint64_t key = def->states_n;

	for (uint16_t i = 0; i < def->rows_n; i++)
		key = (key ^ key >> 32 ^ (uint64_t)def->rows[i].state << 16 ^ def->rows[i].signal) *
		      UINT64_C(0x9E3779B97F4A7C15);
	bucket = &all->buckets[key >> 58];
	for (x = atomic_load(bucket); x && x->key != key;)
		x = x->next;
	if (!x) {
		x = build_index(def, key);
		while (!atomic_compare_exchange_weak(bucket, &x->next, x))
			;
	}
	return x;
}

void type_index_init(struct type_index *t, struct sdl_program *p, const struct sdl_type *def)
{
	struct sdl_index *x =
		p->config.indexes ? share_index(p->config.indexes, def) : build_index(def, 0);

	*t = (struct type_index){
		.def = def, .program = p, .column = x->column, .row = x->row, .columns = x->columns
	};
	t->own = p->config.indexes ? NULL : x;
	t->taken = must_calloc(def->rows_n, sizeof *t->taken);
}

void type_index_free(struct type_index *t)
{
	for (uint32_t i = 0; i < t->pages_n; i++)
		free(t->pages[i]);
	free(t->pages);
	free(t->own);
	free(t->taken);
}

static void slot_set(struct type_index *t, struct sdl_process *process)
{
	uint32_t inst = process->pid.inst;
	uint32_t page = inst / PROCESSES_PER_PAGE;

	if (page >= t->pages_n) {
		uint32_t n = page + 1 > 2 * t->pages_n ? page + 1 : 2 * t->pages_n;

		t->pages = realloc(t->pages, n * sizeof *t->pages);
		if (!t->pages)
			abort();
		memset(t->pages + t->pages_n, 0, (n - t->pages_n) * sizeof *t->pages);
		t->pages_n = n;
	}
	if (!t->pages[page]) {
		t->pages[page] = must_calloc(1, sizeof **t->pages);
		if (page && t->pages[page - 1] && !t->pages[page - 1]->live) {
			free(t->pages[page - 1]); /* emptied while more could be born in it */
			t->pages[page - 1] = NULL;
		}
	}
	t->pages[page]->process[inst % PROCESSES_PER_PAGE] = process;
	t->pages[page]->live++;
	t->live++;
}

/* A page whose processes have all ended goes, unless more are to be born in it. */
static void slot_clear(struct type_index *t, uint32_t inst)
{
	uint32_t page = inst / PROCESSES_PER_PAGE;

	t->pages[page]->process[inst % PROCESSES_PER_PAGE] = NULL;
	t->live--;
	if (--t->pages[page]->live == 0 && page < t->created / PROCESSES_PER_PAGE) {
		free(t->pages[page]);
		t->pages[page] = NULL;
	}
}

struct sdl_process *process_new(struct sdl_program *p, struct type_index *t, struct sdl_pid parent)
{
	/* Unlike calloc, malloc reuses the block that was freed last, which is still in the cache. */
	struct sdl_process *process = malloc(sizeof *process + t->def->size);

	if (!process)
		abort();
	*process = (struct sdl_process){ .parent = parent, .type = t };
	memset(process->data, 0, t->def->size);
	t->created++;
	process->pid = (struct sdl_pid){ .node = p->config.node,
					 .type = t->def->number,
					 .app = p->config.app,
					 .inst = t->created };
	process->born = process->since = p->now;
	slot_set(t, process);
	return process;
}

void process_start(struct sdl_process *process)
{
	const struct sdl_type *def = process->type->def;
	int first = 0;

	program_note(process->type->program, SDL_REC_CREATED, process->pid, process->parent, 0, 0,
		     NULL, 0);
	if (def->start) {
		struct sdl_process *creator = process->type->program->current;

		process->type->program->current = process;
		first = def->start(process);
		process->type->program->current = creator;
	}
	if (first == SDL_STOP) {
		process_free(process);
		return;
	}
	process_enter(process, first | SDL_REENTER);
}

/* What was saved comes again, before anything newer, once the state is another. */
void sdl_release_saved(struct sdl_process *process)
{
	struct sdl_program *p = process->type->program;
	struct queue *saved = process->saved;
	struct queued *q;

	if (!saved)
		return;
	process->saved = NULL;
	for (int k = SIGNAL_CLASSES - 1; k >= 0; k--) {
		struct queue front = { 0 };
		struct queue rest = { 0 };

		while ((q = queue_pop(saved)))
			queue_push(signal_def(q->envelope.number)->klass == k ? &front : &rest, q);
		*saved = rest;
		if (!front.head)
			continue;
		front.tail->next = p->queues[k].head;
		if (!p->queues[k].tail)
			p->queues[k].tail = front.tail;
		p->queues[k].head = front.head;
		p->queues[k].length += front.length;
	}
	free(saved);
}

void process_enter(struct sdl_process *process, int next)
{
	const struct sdl_state *states = process->type->def->states;
	uint8_t to = (uint8_t)(next & 0xff);
	uint8_t from = process->state;

	if (to == from && !(next & SDL_REENTER))
		return;
	if (to != from) {
		/* One that both states share, and the process arms: the handler just did. */
		if (states[from].timer &&
		    (states[to].timer != states[from].timer || states[to].param != PARAM_NONE))
			sdl_timer_stop(process, states[from].timer);
		process->state = to;
		process->since = process->type->program->now;
		program_note(process->type->program, SDL_REC_STATE, process->pid, process->pid,
			     from, to, NULL, 0);
		sdl_release_saved(process);
	}
	if (states[to].timer && states[to].param != PARAM_NONE)
		sdl_timer_start_param(process, states[to].timer, states[to].param);
}

static void saved_free(struct sdl_process *process)
{
	struct queued *q;

	if (!process->saved)
		return;
	while ((q = queue_pop(process->saved))) {
		program_note_envelope(process->type->program, SDL_REC_STALE, &q->envelope, 0);
		queued_free(process->type->program, q);
	}
	free(process->saved);
}

void process_free(struct sdl_process *process)
{
	struct type_index *t = process->type->program->types[process->pid.type];

	if (t->def->stop)
		t->def->stop(process);
	timer_stop_all(process);
	while (process->watches)
		sdl_unwatch(process, process->watches->node, process->watches->app);
	saved_free(process);
	program_note(process->type->program, SDL_REC_STOPPED, process->pid, process->pid, 0,
		     process->state, NULL, 0);
	slot_clear(t, process->pid.inst);
	if (process->label_longer)
		free(process->label.longer);
	free(process);
}
