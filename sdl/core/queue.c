/* Queues of packed signals. The signals of one class are stored consecutively in slabs. They leave
 * in about the order in which they came, so a slab is soon empty and can be used again. */
#include "sdl/core/core.h"

#include <stdlib.h>
#include <string.h>

#define SLAB_SIZE   8192
#define IN_SLAB_MAX (SLAB_SIZE / 2)

struct slab {
	uint32_t used;
	uint16_t signals; /* that have not been freed */
	uint8_t klass;
	_Alignas(8) uint8_t bytes[SLAB_SIZE];
};

static void *must_malloc(size_t size)
{
	void *block = malloc(size);

	if (!block)
		abort();
	return block;
}

static inline struct queued *fill(struct queued *q, struct slab *slab, const struct sdl_envelope *e)
{
	q->next = NULL;
	q->slab = slab;
	q->session = 0;
	q->met = false;
	q->envelope = *e;
	q->envelope.bytes = (uint8_t *)(q + 1);
	if (e->len)
		memcpy(q + 1, e->bytes, e->len);
	return q;
}

struct queued *queued_new_saved(const struct sdl_envelope *e)
{
	return fill(must_malloc(sizeof(struct queued) + e->len), NULL, e);
}

struct queued *queued_new(struct sdl_program *p, const struct sdl_envelope *e)
{
	const uint32_t size = ((uint32_t)sizeof(struct queued) + e->len + 7) & ~7u;
	const uint8_t klass = signal_def(e->number)->klass;
	struct slab *slab = p->slabs[klass];

	if (size > IN_SLAB_MAX)
		return queued_new_saved(e);
	if (!slab || slab->used + size > SLAB_SIZE) { /* its last signal frees the full one */
		slab = p->slabs[klass] = p->spare ? p->spare : must_malloc(sizeof *slab);
		p->spare = NULL;
		slab->used = slab->signals = 0;
		slab->klass = klass;
	}
	slab->used += size;
	slab->signals++;
	return fill((struct queued *)(void *)(slab->bytes + slab->used - size), slab, e);
}

void queued_free(struct sdl_program *p, struct queued *q)
{
	struct slab *slab = q->slab;

	if (!slab) {
		free(q);
		return;
	}
	if (--slab->signals)
		return;
	if (slab == p->slabs[slab->klass])
		slab->used = 0;
	else if (!p->spare)
		p->spare = slab;
	else
		free(slab);
}

void queues_free(struct sdl_program *p)
{
	struct queued *q;

	for (int k = 0; k < SIGNAL_CLASSES; k++) {
		while ((q = queue_pop(&p->queues[k])))
			queued_free(p, q);
		free(p->slabs[k]);
	}
	free(p->spare);
}

void queue_push_back(struct queue *queue, struct queued *q)
{
	q->next = queue->head;
	queue->head = q;
	if (!queue->tail)
		queue->tail = q;
	queue->length++;
}

void queue_purge(struct sdl_program *p, struct queue *queue,
		 bool (*drop)(const struct queued *q, const void *arg), const void *arg)
{
	struct queue kept = { 0 };
	struct queued *q;

	while ((q = queue_pop(queue))) {
		if (drop(q, arg)) {
			program_note_envelope(p, SDL_REC_STALE, &q->envelope, 0);
			queued_free(p, q);
		} else {
			queue_push(&kept, q);
		}
	}
	*queue = kept;
}
