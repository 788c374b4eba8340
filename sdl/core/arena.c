/* Memory of the message being handled: bumped while it is unpacked, thrown away as a whole. A
 * message may need many times its packed size; the cap keeps a hostile one from taking the program
 * down. */
#include "sdl/core/core.h"

#include <stdlib.h>
#include <string.h>

#include "common/msg/codec.h"

#define CHUNK_SIZE 16384
#define GROWTH	   8 /* unpacked bytes for each packed one; enough for nearly all messages */
#define ARENA_MAX  (4u << 20)

struct arena_chunk {
	struct arena_chunk *next;
	size_t size;
	size_t used;
	_Alignas(16) unsigned char bytes[];
};

static struct arena_chunk *chunk_new(size_t size)
{
	struct arena_chunk *c = malloc(sizeof *c + size);

	if (!c)
		abort();
	c->next = NULL;
	c->size = size;
	c->used = 0;
	return c;
}

static inline struct arena_chunk *chunk_with_room(struct arena *a, size_t size)
{
	struct arena_chunk *c = a->chunks;

	if (c->used + size > c->size) {
		c = chunk_new(size > CHUNK_SIZE ? size : CHUNK_SIZE);
		c->next = a->chunks;
		a->chunks = c;
	}
	return c;
}

static void *arena_alloc(void *data, size_t size)
{
	struct arena *a = data;
	struct arena_chunk *c;

	size = (size + 7) & ~(size_t)7;
	if (size > ARENA_MAX || a->used + size > ARENA_MAX)
		return NULL;
	c = chunk_with_room(a, size);
	a->used += size;
	c->used += size;
	return c->bytes + c->used - size;
}

static void arena_release(void *data, void *pointer)
{
	(void)data;
	(void)pointer; /* all at once, in arena_reset */
}

void arena_init(struct arena *a)
{
	a->allocator = (ProtobufCAllocator){ arena_alloc, arena_release, a };
	a->chunks = chunk_new(CHUNK_SIZE);
	a->used = 0;
}

void arena_reset(struct arena *a)
{
	while (a->chunks->next) {
		struct arena_chunk *c = a->chunks;

		a->chunks = c->next;
		free(c);
	}
	a->chunks->used = 0;
	a->used = 0;
}

void arena_free(struct arena *a)
{
	while (a->chunks) {
		struct arena_chunk *c = a->chunks;

		a->chunks = c->next;
		free(c);
	}
}

static inline void *unpack(struct arena *a, const struct msg_codec *codec,
			   const ProtobufCMessageDescriptor *d, const uint8_t *bytes, size_t len)
{
	struct arena_chunk *c = chunk_with_room(a, len * GROWTH);
	struct msg_space space = { c->bytes + c->used, c->bytes + c->size };
	void *msg = codec && bytes ? codec->unpack(bytes, bytes + len, &space) : NULL;

	if (!msg)
		return protobuf_c_message_unpack(d, &a->allocator, len, bytes);
	a->used += (size_t)(space.at - c->bytes) - c->used;
	c->used = (size_t)(space.at - c->bytes);
	return msg;
}

void *arena_unpack(struct arena *a, const ProtobufCMessageDescriptor *d, const uint8_t *bytes,
		   size_t len)
{
	return unpack(a, msg_codec_of(d), d, bytes, len);
}

void *arena_unpack_signal(struct arena *a, const struct sdl_envelope *e)
{
	return unpack(a, &msg_codecs[e->number], signal_def(e->number)->message, e->bytes, e->len);
}
