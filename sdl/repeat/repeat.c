/* The host of a program that is repeated: its record stands in for the outside world. */
#include "sdl/repeat.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "common/base/checked.h"
#include "common/log/pattern_note.h"
#include "common/msg/secret.h"
#include "sdl/link/link.h"

struct sdl_repeat {
	struct sdl_program *program;
	struct sdl_world world;
	enum sdl_repeat_result result;
	uint64_t signals;
	/* What was recorded, and the entry of it that is to come; NULL = there is no more. */
	const struct sdl_record *recorded;
	struct sdl_record_cursor then_cursor;
	const struct sdl_record_entry *then;
	/* What comes. */
	struct sdl_record *record;
	struct sdl_record_cursor now_cursor;
	struct sdl_record_entry *was, *is; /* that differ */
};

/* ---- what is compared ---------------------------------------------------------------- */

static bool is_of_the_door(uint16_t number)
{
	return number >= SIG_DoorQuery && number <= SIG_DoorEnd;
}

static bool is_from_outside(const struct sdl_record_entry *e)
{
	return e->from.node != e->node || e->from.app != e->app;
}

static bool counts(const struct sdl_record_entry *e)
{
	switch (e->kind) {
	case SDL_REC_ALARM:
	case SDL_REC_MALFORMED:
	case SDL_REC_FAULT:
	case SDL_REC_OFFER: /* older logs have none of these three */
	case SDL_REC_OUTCOME:
	case SDL_REC_CALL:
		return false;
	case SDL_REC_INFO: /* only older logs have pattern notes */
		return !pattern_note_is(e->payload, e->payload_len);
	case SDL_REC_STALE:
		return !is_from_outside(e);
	case SDL_REC_IN:
	case SDL_REC_OUT:
		return !is_of_the_door(e->number);
	default:
		return true;
	}
}

static bool is_signal(const struct sdl_record_entry *e)
{
	return e->kind == SDL_REC_SIGNAL || e->kind == SDL_REC_IN;
}

/* Whoever sends over a connection or a socket does not learn whether it is breaking or cut. */
static uint8_t kind_of(const struct sdl_record_entry *e)
{
	const bool unknown = e->to.type == 0 || e->to.app == SDL_APP_OUTSIDE;

	return e->kind == SDL_REC_LOST && unknown ? SDL_REC_OUT : e->kind;
}

/* A replay computes a digest response from the substitute of a password. The log has neither. */
static bool is_logged_as(const struct sdl_record_entry *logged, const uint8_t *bytes, size_t len)
{
	uint8_t *masked;
	bool equal;

	if (len == logged->payload_len && !memcmp(bytes, logged->payload, len))
		return true;
	if (!len || !msg_has_secrets(logged->number))
		return false;
	masked = memcpy(checked_malloc(len), bytes, len);
	len = msg_mask(logged->number, masked, len, NULL);
	equal = len == logged->payload_len && !memcmp(masked, logged->payload, len);
	free(masked);
	return equal;
}

static bool same(const struct sdl_record_entry *a, const struct sdl_record_entry *b)
{
	/* The replay has its parameters from that entry, which each release words in its own way. */
	if (a->kind == SDL_REC_PARAMS)
		return b->kind == SDL_REC_PARAMS;
	return kind_of(a) == kind_of(b) && sdl_pid_equal(a->to, b->to) &&
	       sdl_pid_equal(a->from, b->from) && a->number == b->number && a->state == b->state &&
	       is_logged_as(a, b->payload, b->payload_len);
}

static struct sdl_record_entry *copy_of(const struct sdl_record_entry *e)
{
	struct sdl_record_entry *copy = e ? malloc(e->len) : NULL;

	if (e && !copy)
		abort();
	return e ? memcpy(copy, e, e->len) : NULL;
}

static void differ(struct sdl_repeat *r, const struct sdl_record_entry *is)
{
	r->result = SDL_REPEAT_DIFFERS;
	r->was = copy_of(r->then);
	r->is = copy_of(is);
}

static void next_recorded(struct sdl_repeat *r)
{
	do
		r->then = sdl_record_next(r->recorded, &r->then_cursor);
	while (r->then && !counts(r->then));
}

/* Compares what has come since. The first program may have been killed in the middle of a turn.
 * Returns whether the last entry was a discarded signal. */
static bool compare(struct sdl_repeat *r)
{
	const struct sdl_record_entry *is;
	bool discarded = false;

	while (r->result == SDL_REPEAT_SAME && (is = sdl_record_next(r->record, &r->now_cursor))) {
		discarded = is->kind == SDL_REC_STALE;
		if (!counts(is))
			continue;
		if (!r->then) {
			r->result = SDL_REPEAT_OVER;
		} else if (!same(r->then, is)) {
			differ(r, is);
		} else {
			r->signals += is_signal(is);
			next_recorded(r);
			/* What is taken down after an orderly end is not looked at. */
			if (is->kind == SDL_REC_END)
				r->result = SDL_REPEAT_OVER;
		}
	}
	return discarded;
}

/* ---- the world ----------------------------------------------------------------------- */

static void line_nothing(void *w, uint8_t node, uint16_t app)
{
	(void)w;
	(void)node;
	(void)app;
}

static int line_send(void *w, uint8_t node, uint16_t app, const void *frame, size_t len)
{
	(void)frame;
	(void)len;
	line_nothing(w, node, app);
	return SDL_SENT;
}

static void conn_open(void *w, uint32_t conn, uint8_t node, const char *identity)
{
	(void)w;
	(void)conn;
	(void)node;
	(void)identity;
}

static void conn_close(void *w, uint32_t conn)
{
	(void)w;
	(void)conn;
}

static int conn_send(void *w, uint32_t conn, const void *frame, size_t len)
{
	(void)frame;
	(void)len;
	conn_close(w, conn);
	return SDL_SENT;
}

static void socket_open(void *w, struct sdl_pid owner, enum sdl_socket_kind kind,
			const struct sdl_flow *flow)
{
	(void)owner;
	(void)kind;
	conn_close(w, flow->socket);
}

static void socket_send(void *w, const struct sdl_flow *flow, const void *bytes, size_t len)
{
	conn_send(w, flow->socket, bytes, len);
}

static void envelope_nothing(void *w, const struct sdl_envelope *e)
{
	(void)w;
	(void)e;
}

/* The answers are in the record. */
static void serve(void *w, const struct sdl_type *type, const struct sdl_envelope *e)
{
	(void)type;
	envelope_nothing(w, e);
}

static void alarm_nothing(void *w, const char *line)
{
	(void)w;
	(void)line;
}

static void halt(void *w, int status)
{
	(void)w;
	(void)status;
}

static void crash(void *w)
{
	(void)w;
}

static bool hold(void *w, uint32_t point)
{
	(void)w;
	(void)point;
	return true;
}

/* What was drawn then, if it draws now, too. */
static uint64_t draw(void *w, uint64_t drawn, uint64_t below)
{
	struct sdl_repeat *r = w;
	uint64_t then;

	compare(r);
	if (r->result != SDL_REPEAT_SAME || !r->then || r->then->kind != SDL_REC_DRAW ||
	    r->then->payload_len != sizeof(then))
		return drawn;
	memcpy(&then, r->then->payload, sizeof(then));
	return then < below ? then : drawn;
}

static const struct sdl_world world = {
	.line_open = line_nothing,
	.line_close = line_nothing,
	.line_send = line_send,
	.conn_open = conn_open,
	.conn_close = conn_close,
	.conn_send = conn_send,
	.datagram = envelope_nothing,
	.socket_open = socket_open,
	.socket_send = socket_send,
	.socket_close = conn_close,
	.socket_reset = conn_close,
	.serve = serve,
	.control = envelope_nothing,
	.alarm = alarm_nothing,
	.halt = halt,
	.crash = crash,
	.hold = hold,
	.draw = draw,
};

/* ---- life ---------------------------------------------------------------------------- */

int sdl_repeat_begin(const struct sdl_record *recorded, struct sdl_repeat_beginning *b, char *why,
		     size_t why_size)
{
	struct sdl_record_cursor cursor = { 0 };
	const struct sdl_record_entry *e = sdl_record_next(recorded, &cursor);

	*b = (struct sdl_repeat_beginning){ .lost = cursor.lost };
	if (cursor.lost || !e || e->kind != SDL_REC_START) {
		snprintf(why, why_size,
			 cursor.lost
				 ? "its first %llu bytes were overwritten: a longer run needs a "
				   "larger --record-size"
				 : "it does not begin with the start of a program",
			 (unsigned long long)cursor.lost);
		return -1;
	}
	snprintf(b->name, sizeof(b->name), "%.*s", (int)e->payload_len, (const char *)e->payload);
	b->node = e->node;
	b->app = e->app;
	b->incarnation = e->seq;
	b->time_ns = e->time_ns;
	param_set_defaults(&b->params);
	e = sdl_record_next(recorded, &cursor);
	if (!e || e->kind != SDL_REC_PARAMS) {
		snprintf(why, why_size,
			 "it does not contain the program's parameters: an older build wrote it");
		return -1;
	}
	return param_set_read(&b->params, (const char *)e->payload, e->payload_len, why, why_size);
}

static void read_outcomes(const struct sdl_record *recorded, struct secrets *s)
{
	struct sdl_record_cursor cursor = { 0 };
	const struct sdl_record_entry *e;

	while ((e = sdl_record_next(recorded, &cursor))) {
		if (e->kind != SDL_REC_OUTCOME)
			continue;
		s->outcomes = checked_realloc(s->outcomes, (s->outcomes_n + 1) * sizeof(bool));
		s->outcomes[s->outcomes_n++] = e->number != 0;
	}
}

struct sdl_repeat *sdl_repeat_new(const struct sdl_record *recorded,
				  const struct sdl_repeat_beginning *b,
				  const struct sdl_config *config, struct sdl_record *record)
{
	struct sdl_repeat *r = calloc(1, sizeof(*r));
	struct sdl_config c = *config;
	struct secrets secrets = { 0 };

	if (!r)
		abort();
	read_outcomes(recorded, &secrets);
	r->world = world;
	r->recorded = recorded;
	r->record = record;
	r->now_cursor.at = sdl_record_head(record);
	next_recorded(r);
	c.node = b->node;
	c.app = b->app;
	c.incarnation = b->incarnation;
	c.name = b->name;
	c.cluster_id = param_text(&b->params, PARAM_CLUSTER_ID);
	c.token = "";
	c.seed = 1; /* draws are those of the record */
	c.params = &b->params;
	c.record = record;
	c.world = &r->world;
	c.world_data = r;
	c.repeated = true;
	r->program = sdl_program_new(&c, b->time_ns);
	r->program->secrets = secrets;
	compare(r);
	return r;
}

void sdl_repeat_destroy(struct sdl_repeat **repeat)
{
	struct sdl_repeat *r = *repeat;

	if (!r)
		return;
	r->program->crashed = true; /* its end is none of the run's */
	sdl_program_destroy(&r->program);
	free(r->was);
	free(r->is);
	free(r);
	*repeat = NULL;
}

/* ---- a step -------------------------------------------------------------------------- */

/* What the program does next by itself: a timer that is due, or the first signal of its queues. */
static bool has_ready(const struct sdl_program *p, const struct sdl_record_entry *e)
{
	const struct queued *q = NULL;

	if (timers_first(&p->timers) <= p->now) {
		const struct timer *t = p->timers.heap[0].timer;

		return t->number == e->number && sdl_pid_equal(t->process->pid, e->to) &&
		       sdl_pid_equal(e->from, e->to);
	}
	for (int k = 0; k < SIGNAL_CLASSES && !q; k++)
		q = p->queues[k].head;
	return q && q->envelope.number == e->number && sdl_pid_equal(q->envelope.to, e->to) &&
	       sdl_pid_equal(q->envelope.from, e->from) &&
	       is_logged_as(e, q->envelope.bytes, q->envelope.len);
}

/* Answers and news of the database, and media from an endpoint of the same program, come by way of the
 * host. */
static bool is_from_host(const struct sdl_program *p, const struct sdl_record_entry *e)
{
	const struct type_index *from = p->types[e->from.type];

	return e->number == SIG_DbChangeNotify || signal_def(e->number)->reach == REACH_MEDIA ||
	       (from && (from->def->serve || from->def->unrecorded));
}

/* In front of what waits: its turn has come, though that of its class may not have. */
static void feed(struct sdl_program *p, const struct sdl_record_entry *then)
{
	struct sdl_envelope e = { .to = then->to,
				  .from = then->from,
				  .tag = then->tag,
				  .number = then->number,
				  .len = then->payload_len,
				  .bytes = then->payload };
	const struct signal_def *def = signal_def(e.number);
	struct queued *q;

	if (e.from.type == 0 && e.from.inst) {
		links_conn_repeat(p->links, &e);
		/* Whose it is, the program has to know. */
		if (e.number != SIG_SdlConnAccepted && e.number != SIG_SdlConnUp)
			e.to.type = 0;
	}
	q = queued_new(p, &e);
	q->session = def->reach == REACH_LINK;
	queue_push_back(&p->queues[def->klass], q);
}

static void handle(struct sdl_program *p, const struct sdl_record_entry *then)
{
	if (!signal_def(then->number))
		return; /* of a record that is damaged */
	if (!has_ready(p, then) && (is_from_outside(then) || is_from_host(p, then)))
		feed(p, then);
	sdl_program_step(p);
}

static void change_link(struct sdl_program *p, const struct sdl_record_entry *then)
{
	struct peer *peer = peer_get(p->links, then->to.node, then->to.app);

	if (then->payload_len == sizeof(peer->incarnation))
		memcpy(&peer->incarnation, then->payload, sizeof(peer->incarnation));
	if (then->state && !peer->in_service)
		peer_in_service(p->links, peer);
	else if (!then->state && peer->in_service)
		peer_out_of_service(p->links, peer, (enum _LinkReason)then->number);
}

enum sdl_repeat_result sdl_repeat_step(struct sdl_repeat *r)
{
	struct sdl_program *p = r->program;
	uint64_t at = r->then_cursor.at;

	if (r->result != SDL_REPEAT_SAME)
		return r->result;
	if (!r->then)
		return r->result = SDL_REPEAT_OVER;
	if (r->then->time_ns > p->now)
		p->now = p->true_now = r->then->time_ns;
	r->now_cursor.at = sdl_record_head(r->record);
	switch (r->then->kind) {
	case SDL_REC_LINK:
		change_link(p, r->then);
		break;
	case SDL_REC_SIGNAL:
	case SDL_REC_IN:
	case SDL_REC_UNEXPECTED:
	case SDL_REC_STALE:
	case SDL_REC_SAVED:
		handle(p, r->then);
		break;
	default: /* the last signal led to that, and this time it did not */
		break;
	}
	/* A saved signal from outside can be first in the queue. Discarding it does not count. */
	while (compare(r) && r->then_cursor.at == at && sdl_program_step(p))
		;
	if (r->result == SDL_REPEAT_SAME && r->then && r->then_cursor.at == at)
		differ(r, NULL);
	return r->result;
}

/* ---- looks --------------------------------------------------------------------------- */

int64_t sdl_repeat_next(const struct sdl_repeat *r)
{
	return r->then && r->result == SDL_REPEAT_SAME ? r->then->time_ns : INT64_MAX;
}

enum sdl_repeat_result sdl_repeat_result(const struct sdl_repeat *r)
{
	return r->result;
}

void sdl_repeat_difference(const struct sdl_repeat *r, const struct sdl_record_entry **was,
			   const struct sdl_record_entry **is)
{
	*was = r->was;
	*is = r->is;
}

uint64_t sdl_repeat_at(const struct sdl_repeat *r)
{
	return r->then_cursor.at;
}

uint64_t sdl_repeat_signals(const struct sdl_repeat *r)
{
	return r->signals;
}

struct sdl_program *sdl_repeat_program(const struct sdl_repeat *r)
{
	return r->program;
}
