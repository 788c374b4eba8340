/* Keeps the secrets of signals out of the event log. */
#include "sdl/secret.h"

#include <stdlib.h>
#include <string.h>
#include <uthash.h>

#include "common/base/checked.h"
#include "common/msg/messages.h"
#include "common/msg/secret.h"
#include "sdl/core/core.h"

/* A TCP connection whose last segment has ended in credentials or a URI, or may begin them. */
struct open_header {
	uint32_t socket;
	struct msg_stream mask;
	UT_hash_handle hh;
};

/* Returns the state of a socket's stream, and forgets it. */
static struct msg_stream take_stream(struct secrets *s, uint32_t socket)
{
	struct open_header *open;
	struct msg_stream mask = {};

	HASH_FIND(hh, s->open, &socket, sizeof(socket), open);
	if (open) {
		mask = open->mask;
		HASH_DEL(s->open, open);
		free(open);
	}
	return mask;
}

static void keep_stream(struct secrets *s, const struct sdl_envelope *e, struct msg_stream mask)
{
	SocketEvent *event = socket_event__unpack(nullptr, e->len, e->bytes);

	if (event && event->tcp) {
		struct open_header *open = checked_malloc(sizeof(*open));

		*open = (struct open_header){ .socket = e->from.inst, .mask = mask };
		HASH_ADD(hh, s->open, socket, sizeof(open->socket), open);
	}
	socket_event__free_unpacked(event, nullptr);
}

static bool is_idle(const struct msg_stream *stream)
{
	return sip_mask_is_idle(&stream->headers) && uri_mask_is_idle(&stream->uris);
}

struct sdl_envelope secrets_mask(struct secrets *s, const struct sdl_envelope *e)
{
	const bool received = e->number == SIG_SocketData || e->number == SIG_SocketDown;
	struct msg_stream stream = received ? take_stream(s, e->from.inst) : (struct msg_stream){};
	struct sdl_envelope masked = *e;

	if (!e->len)
		return masked;
	if (e->len > s->size) {
		s->size = e->len;
		s->copy = checked_realloc(s->copy, s->size);
	}
	masked.bytes = memcpy(s->copy, e->bytes, e->len);
	masked.len = (uint32_t)msg_mask(e->number, s->copy, e->len, received ? &stream : nullptr);
	if (e->number == SIG_SocketData && !is_idle(&stream))
		keep_stream(s, e, stream);
	return masked;
}

void secrets_free(struct secrets *s)
{
	while (s->open)
		take_stream(s, s->open->socket);
	free(s->copy);
	free(s->outcomes);
}

bool sdl_secret_outcome(struct sdl_process *self, bool outcome)
{
	struct sdl_program *p = self->type->program;
	struct secrets *s = &p->secrets;

	/* The logs of 0.5.0 and earlier have no outcomes, but they have the secrets. */
	if (s->outcomes_used < s->outcomes_n)
		outcome = s->outcomes[s->outcomes_used++];
	program_note(p, SDL_REC_OUTCOME, self->pid, self->pid, outcome, self->state, nullptr, 0);
	return outcome;
}
