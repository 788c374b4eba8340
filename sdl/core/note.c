/* A program's entries in the event log. There is about one for each signal, so they are built in place. */
#include "sdl/core/core.h"

#include <string.h>

#include "common/msg/secret.h"
#include "sdl/core/record_ring.h"

bool program_is_unrecorded(const struct sdl_program *p, struct sdl_pid pid)
{
	const struct type_index *t = p->types[pid.type];

	return t && t->def->unrecorded && pid.node == p->config.node && pid.app == p->config.app;
}

static bool is_logged(const struct sdl_program *p, const struct sdl_envelope *e)
{
	return !p->crashed && !p->unrecorded && !program_is_unrecorded(p, e->to);
}

static void write_entry(struct sdl_program *p, enum sdl_record_kind kind,
			const struct sdl_envelope *e, uint16_t state)
{
	struct sdl_record_entry *r = record_begin(p->config.record, e->bytes, e->len);

	r->kind = (uint8_t)kind;
	r->node = p->config.node;
	r->app = p->config.app;
	r->time_ns = p->true_now;
	r->seq = ++p->seq;
	r->to = e->to;
	r->from = e->from;
	r->number = e->number;
	r->state = state;
	for (int k = 0; k < SIGNAL_CLASSES; k++)
		r->depth[k] = (uint16_t)(p->queues[k].length < UINT16_MAX ? p->queues[k].length
									  : UINT16_MAX);
	r->tag = e->tag;
	/* Only simulations are compared by their trace hash. */
	record_commit(p->config.record, r, !p->config.real_time);
}

void program_note_envelope(struct sdl_program *p, enum sdl_record_kind kind,
			   const struct sdl_envelope *e, uint16_t state)
{
	struct sdl_envelope masked;

	if (!is_logged(p, e))
		return;
	/* A replay has only the secrets that an old log has, and compares them with that log. */
	if (msg_has_secrets(e->number) && !p->config.repeated) {
		masked = secrets_mask(&p->secrets, e);
		e = &masked;
	}
	write_entry(p, kind, e, state);
}

void program_note(struct sdl_program *p, enum sdl_record_kind kind, struct sdl_pid to,
		  struct sdl_pid from, uint16_t number, uint16_t state, const void *payload,
		  size_t len)
{
	const struct sdl_envelope e = { .to = to,
					.from = from,
					.tag = p->tag,
					.number = number,
					.len = (uint32_t)len,
					.bytes = payload };

	if (is_logged(p, &e))
		write_entry(p, kind, &e, state);
}

void program_note_text(struct sdl_program *p, enum sdl_record_kind kind, struct sdl_pid to,
		       const char *text)
{
	program_note(p, kind, to, to, 0, 0, text, strlen(text));
}
