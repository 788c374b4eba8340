/* A program: its turn, and the handling of one signal. */
#include "sdl/core/core.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "common/base/srst.h"
#include "common/msg/address.h"
#include "common/msg/messages.h"
#include "sdl/link/link.h"

#define PREFETCHED 384 /* bytes of a process */

int sdl_save(struct sdl_process *self, const struct sdl_signal *sig)
{
	(void)sig;
	return self->state;
}

int sdl_ignore(struct sdl_process *self, const struct sdl_signal *sig)
{
	(void)sig;
	return self->state;
}

struct sdl_pid program_self(const struct sdl_program *p)
{
	return (struct sdl_pid){
		.node = p->config.node, .type = TYPE_LINK_ADMIN, .app = p->config.app, .inst = 1
	};
}

/* ---- life ---------------------------------------------------------------------------------- */
static char *copy_text(const char *text)
{
	char *copy = strdup(text ? text : "");

	if (!copy)
		abort();
	return copy;
}

static void start_types(struct sdl_program *p)
{
	for (uint8_t i = 0; i < p->config.types_n; i++) {
		const struct sdl_type *def = p->config.types[i];
		struct type_index *t = calloc(1, sizeof *t);

		if (!t)
			abort();
		type_index_init(t, p, def);
		p->types[def->number] = t;
	}
	for (uint8_t i = 0; i < p->config.types_n; i++) {
		const struct sdl_type *def = p->config.types[i];

		struct sdl_process *process;

		if (!def->at_start)
			continue;
		process = process_new(p, p->types[def->number], program_self(p));
		p->tag = (struct sdl_tag){ .origin = process->pid, .seq = ++p->triggers };
		process_start(process);
	}
}

/* What it takes to make the program again lies in its record. */
static void note_beginning(struct sdl_program *p)
{
	struct sdl_record_entry start = { .kind = SDL_REC_START,
					  .node = p->config.node,
					  .app = p->config.app,
					  .time_ns = p->now,
					  .seq = p->config.incarnation };
	struct sdl_record_entry params = start;
	size_t len = param_set_write(&p->params, (char *)p->scratch, sizeof p->scratch);

	sdl_record_append(p->config.record, &start, p->name, strlen(p->name));
	params.kind = SDL_REC_PARAMS;
	params.seq = 0;
	params.to = params.from = program_self(p);
	sdl_record_append(p->config.record, &params, p->scratch, len);
}

struct sdl_program *sdl_program_new(const struct sdl_config *config, int64_t now)
{
	struct sdl_program *p = malloc(sizeof *p);

	_Static_assert(sizeof *p - offsetof(struct sdl_program, scratch) < sizeof p->scratch + 8,
		       "scratch must be last");
	if (!p)
		abort();
	memset(p, 0, offsetof(struct sdl_program, scratch));
	p->config = *config;
	p->params = *config->params;
	p->name = copy_text(config->name);
	p->cluster_id = copy_text(config->cluster_id);
	p->token = copy_text(config->token);
	p->config.name = p->name;
	p->config.cluster_id = p->cluster_id;
	p->config.token = p->token;
	p->now = p->true_now = p->started = now;
	alarm_origin_init(&p->origin,
			  config->app == SDL_APP_CTIMANAGER    ? "Cisco CTIManager"
			  : config->app == SDL_APP_CALLMANAGER ? "Cisco CallManager"
							       : p->name,
			  p->cluster_id, p->name);
	if (srst_is_router(config->node))
		alarm_origin_mark_router(&p->origin);
	arena_init(&p->arena);
	note_beginning(p);
	p->links = links_new(p);
	start_types(p);
	return p;
}

static void free_processes(struct type_index *t)
{
	for (uint32_t page = 0; page < t->pages_n; page++)
		for (uint32_t i = 0; t->pages[page] && i < PROCESSES_PER_PAGE; i++)
			if (t->pages[page]->process[i])
				process_free(t->pages[page]->process[i]);
}

void sdl_program_destroy(struct sdl_program **program)
{
	struct sdl_program *p = *program;

	if (!p)
		return;
	for (int i = 0; i < 256; i++)
		if (p->types[i])
			free_processes(p->types[i]);
	for (int i = 0; i < 256; i++) /* only now: what ends may still send to others */
		if (p->types[i]) {
			type_index_free(p->types[i]);
			free(p->types[i]);
		}
	queues_free(p);
	for (struct tally *t; (t = p->tallies); free(t))
		HASH_DEL(p->tallies, t);
	links_destroy(&p->links);
	sockets_free(&p->sockets);
	secrets_free(&p->secrets);
	timers_free(&p->timers);
	arena_free(&p->arena);
	free(p->name);
	free(p->cluster_id);
	free(p->token);
	free(p);
	*program = NULL;
}

/* ---- record -------------------------------------------------------------------------------- */
void program_alarm(struct sdl_program *p, enum alarm_id id, const struct alarm_param *params,
		   size_t n)
{
	char line[ALARM_LINE_MAX];
	const size_t len = alarm_format(line, id, &p->origin, params, n);

	p->alarms[id]++;
	program_note(p, SDL_REC_ALARM, program_self(p), program_self(p), 0, 0, line, len);
	p->config.world->alarm(p->config.world_data, line);
}

bool program_meet_points(struct sdl_program *p, uint16_t signal, uint8_t when)
{
	bool stood = false;

	for (int i = 0; i < CRASH_POINTS_MAX; i++) {
		struct crash_point *c = &p->crash[i];

		if (c->signal != signal || c->when != when || !c->left || --c->left)
			continue;
		c->signal = SIG_NONE;
		if (c->point) {
			p->held |= !p->config.world->hold(p->config.world_data, c->point);
			stood = true;
			continue;
		}
		/* Where the host cannot kill at once, nothing more is handled, nor remembered. */
		p->halting = p->crashed = true;
		p->config.world->crash(p->config.world_data);
	}
	return stood;
}

void sdl_program_point(struct sdl_program *p, const CrashPoint *point)
{
	if (point->signal == SIG_NONE) { /* removes all points */
		memset(p->crash, 0, sizeof(p->crash));
		return;
	}
	if (!point->nth) { /* a point in some program needs a signal that could be combined */
		p->uncombined = true;
		return;
	}
	for (int i = 0; i < CRASH_POINTS_MAX; i++) {
		struct crash_point *c = &p->crash[i];

		if (c->signal != SIG_NONE)
			continue;
		*c = (struct crash_point){ (uint16_t)point->signal, point->nth,
					   (uint8_t)point->when, point->point };
		p->had_points = true;
		break;
	}
}

void sdl_program_go_on(struct sdl_program *p)
{
	p->held = false;
}

/* The queue's classes and their counters have the same order. */
void program_count_handled(struct sdl_program *p, uint16_t number)
{
	if (p->unrecorded)
		return;
	p->handled++;
	p->counters[COUNTER_QUEUE_PROCESSED_HIGH + signal_def(number)->klass]++;
}

/* ---- one signal ---------------------------------------------------------------------------- */
void program_enqueue(struct sdl_program *p, const struct sdl_envelope *e, uint64_t session)
{
	const char *receiver = (const char *)process_find(p, e->to);
	struct queued *q;

	if (p->config.repeated && program_is_unrecorded(p, e->to))
		return;
	/* One that has waited for a while has left the cache, and loads while the signal is queued. */
	if (receiver) {
#pragma GCC unroll 6
		for (size_t at = 0; at < PREFETCHED; at += 64)
			__builtin_prefetch(receiver + at);
	}
	q = queued_new(p, e);
	q->session = session;
	queue_push(&p->queues[signal_def(e->number)->klass], q);
}

void program_notify(struct sdl_program *p, struct sdl_pid to, struct sdl_pid from, uint16_t number,
		    const void *msg)
{
	uint8_t bytes[1024]; /* a sentence with a path in it, too */
	int64_t len = sdl_pack(number, msg, bytes, sizeof bytes);
	struct sdl_envelope e = { .to = to,
				  .from = from,
				  .number = number,
				  .len = len < 0 ? 0 : (uint32_t)len,
				  .bytes = bytes };

	e.tag.origin = from;
	e.tag.seq = ++p->triggers;
	program_enqueue(p, &e, 0);
}

static void illegal(const struct sdl_process *process, const struct sdl_row *row, int next)
{
	fprintf(stderr,
		"%s(%u): the row of %s in state %s does not go to state %d; add TO() to the row or "
		"fix the handler\n",
		process->type->def->name, process->pid.inst, signal_def(row->signal)->name,
		process->type->def->states[process->state].name, next);
	abort();
}

/* False: it is to be saved. */
static bool run(struct sdl_process *process, const struct sdl_row *row,
		const struct sdl_signal *sig)
{
	struct sdl_program *p = process->type->program;
	int next;

	p->current = process;
	next = row->handler(process, sig);
	p->current = NULL;
	if (next == SDL_SAVE)
		return false;
	if (next == SDL_STOP) {
		if (!(row->next & TO_STOP))
			illegal(process, row, next);
		process_free(process);
		return true;
	}
	if ((next & 0xff) >= process->type->def->states_n ||
	    ((next & 0xff) != process->state && !(row->next & TO((unsigned)next & 0xff))))
		illegal(process, row, next & 0xff);
	if (next != process->state)
		process_enter(process, next);
	return true;
}

static void save(struct sdl_process *process, const struct sdl_envelope *e, uint64_t session)
{
	struct queued *q = queued_new_saved(e);

	q->session = session;
	if (!process->saved) {
		process->saved = calloc(1, sizeof *process->saved);
		if (!process->saved)
			abort();
	}
	queue_push(process->saved, q);
	program_note_envelope(process->type->program, SDL_REC_SAVED, e, process->state);
}

/* False: a point was met before it was handled, and it has to come again. */
static bool deliver(struct sdl_program *p, const struct sdl_envelope *e, uint64_t session,
		    bool *met)
{
	bool within = e->from.node == p->config.node && e->from.app == p->config.app;
	struct sdl_process *process = process_find(p, e->to);
	struct sdl_signal sig = { .to = e->to,
				  .from = e->from,
				  .number = e->number,
				  .tag = e->tag,
				  .packed = e->bytes,
				  .packed_len = e->len };
	enum sdl_admission admission = process ? SDL_ADMIT : SDL_DISCARD;
	const struct sdl_row *row;

	p->tag = e->tag;
	if (process && process->type->def->admit)
		admission = process->type->def->admit(process, &sig);
	if (admission == SDL_DISCARD) {
		program_note_envelope(p, SDL_REC_STALE, e, 0);
		return true;
	}
	if (admission == SDL_DEFER) {
		save(process, e, session);
		return true;
	}
	row = type_row(process->type, process->state, e->number);
	if (!row) {
		p->unexpected++;
		program_note_envelope(p, SDL_REC_UNEXPECTED, e, process->state);
		return true;
	}
	process->type->taken[row - process->type->def->rows]++;
	if (row->handler == sdl_save) {
		save(process, e, session);
		return true;
	}
	sig.msg = arena_unpack_signal(&p->arena, e);
	if (!sig.msg) {
		program_note_envelope(p, SDL_REC_MALFORMED, e, process->state);
		arena_reset(&p->arena);
		if (e->from.type == 0 && e->from.inst)
			links_conn_malformed(p->links, e->from.inst);
		return true;
	}
	if (!*met && program_crash_check(p, e->number, 2) && links_ended(p->links, e, session)) {
		program_note_envelope(p, SDL_REC_STALE, e, 0);
		arena_reset(&p->arena);
		return true;
	}
	*met = true;
	if (p->crashed || p->held) {
		arena_reset(&p->arena);
		return p->crashed;
	}
	program_note_envelope(p, within ? SDL_REC_SIGNAL : SDL_REC_IN, e, process->state);
	p->unrecorded = process->type->def->unrecorded;
	program_count_handled(p, e->number);
	if (!run(process, row, &sig))
		save(process, e, session);
	p->unrecorded = false;
	arena_reset(&p->arena);
	program_crash_check(p, e->number, 3);
	return true;
}

/* A timer fires when its turn has come, not before: until then it can be stopped. */
static bool step_timer(struct sdl_program *p)
{
	struct timer *t = timers_due(p);
	struct sdl_envelope e = { 0 };

	if (!t)
		return false;
	e.to = e.from = t->process->pid;
	e.number = t->number;
	e.bytes = p->scratch;
	e.tag.origin = t->process->pid;
	e.tag.seq = ++p->triggers;
	p->timers.firing = (typeof(p->timers.firing)){ t->process, t->number, t->at };
	if (deliver(p, &e, 0, &t->met))
		free(t);
	else
		timers_back(p, t);
	p->timers.firing.process = nullptr;
	return true;
}

bool sdl_program_step(struct sdl_program *p)
{
	struct queued *q = NULL;
	int k = 0;

	if (p->halting || p->held)
		return false;
	if (p->timers.length && p->timers.heap[0].at <= p->now && step_timer(p))
		return true;
	while (k < SIGNAL_CLASSES && !(q = queue_pop(&p->queues[k])))
		k++;
	if (!q)
		return false;
	if (q->envelope.to.type == 0) /* of a connection: who owns it now? */
		q->envelope.to = links_conn_take(p->links, &q->envelope);
	if (deliver(p, &q->envelope, q->session, &q->met))
		queued_free(p, q);
	else
		queue_push_back(&p->queues[k], q);
	return true;
}

void sdl_program_flush(struct sdl_program *p)
{
	links_flush(p->links);
}

void sdl_program_post(struct sdl_program *p, const struct sdl_envelope *e)
{
	struct sdl_envelope copy = *e;

	if (!signal_def(e->number) || e->len > SDL_SIGNAL_MAX) {
		program_note_text(p, SDL_REC_MALFORMED, program_self(p),
				  "posted signal with an unknown number or too long");
		return;
	}
	if (!copy.tag.seq) {
		copy.tag.origin = e->from;
		copy.tag.seq = ++p->triggers;
	}
	program_enqueue(p, &copy, 0);
}

/* ---- looks from outside -------------------------------------------------------------------- */
const struct sdl_config *sdl_program_config(const struct sdl_program *p)
{
	return &p->config;
}

uint64_t sdl_program_signals(const struct sdl_program *p)
{
	return p->handled;
}

uint64_t sdl_program_unexpected(const struct sdl_program *p)
{
	return p->unexpected;
}

void sdl_program_set_param(struct sdl_program *p, enum param_id id, int64_t value)
{
	p->params.value[id] = value;
}

int64_t sdl_program_counter(const struct sdl_program *p, enum counter_id counter)
{
	int64_t total = 0;

	switch (counter) {
	case COUNTER_CALLMANAGER_HEARTBEAT:
		return p->config.app == SDL_APP_CALLMANAGER
			       ? (p->now - p->started - p->stalled) / 1000000000
			       : 0;
	case COUNTER_QUEUE_PRESENT_HIGH:
	case COUNTER_QUEUE_PRESENT_NORMAL:
	case COUNTER_QUEUE_PRESENT_LOW:
	case COUNTER_QUEUE_PRESENT_LOWEST:
		return p->queues[counter - COUNTER_QUEUE_PRESENT_HIGH].length;
	case COUNTER_QUEUE_PROCESSED_TOTAL:
		for (int k = 0; k < SIGNAL_CLASSES; k++)
			total += p->counters[COUNTER_QUEUE_PROCESSED_HIGH + k];
		return total;
	default:
		return p->counters[counter];
	}
}

uint64_t sdl_program_alarms(const struct sdl_program *p, enum alarm_id alarm)
{
	return p->alarms[alarm];
}

bool sdl_program_linked(const struct sdl_program *p, uint8_t node, uint16_t app)
{
	return links_up(p->links, node, app);
}

void program_each_of(struct sdl_program *p, uint8_t type,
		     void (*visit)(void *arg, struct sdl_process *process), void *arg)
{
	const struct type_index *t = p->types[type];

	for (uint32_t page = 0; t && page < t->pages_n; page++) {
		uint32_t last = t->created - page * PROCESSES_PER_PAGE;

		for (uint32_t j = 0; t->pages[page] && j < PROCESSES_PER_PAGE && j <= last; j++)
			if (t->pages[page]->process[j])
				visit(arg, t->pages[page]->process[j]);
	}
}

void sdl_program_each(struct sdl_program *p, void (*visit)(void *arg, struct sdl_process *process),
		      void *arg)
{
	for (int i = 0, left = p->config.types_n; left && i < 256; i++) {
		if (!p->types[i])
			continue;
		program_each_of(p, (uint8_t)i, visit, arg);
		left--;
	}
}

struct sdl_process *sdl_program_process(const struct sdl_program *p, struct sdl_pid pid)
{
	return process_find(p, pid);
}

const struct sdl_type *sdl_process_type(const struct sdl_process *process)
{
	return process->type->def;
}

const char *sdl_process_label(const struct sdl_process *process)
{
	return process->label_longer ? process->label.longer : process->label.shorter;
}
