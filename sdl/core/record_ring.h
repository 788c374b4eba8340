/*
 * record_ring.h - how a record lies in memory and in its file: this struct, then `size` bytes.
 */
#ifndef SDL_CORE_RECORD_RING_H
#define SDL_CORE_RECORD_RING_H

#include <stdatomic.h>
#include <string.h>

#include "sdl/record.h"

#define RECORD_MAGIC "RHREC001"

struct record_ring {
	char magic[8];
	uint64_t size; /* of bytes; a power of two */
	uint64_t entry_size;
	uint64_t hash;
	_Atomic uint64_t head; /* bytes ever written */
	_Atomic uint64_t tail; /* the oldest byte that is still whole */
	_Alignas(16) unsigned char bytes[];
};

/* Of a file so much has a place on the disk from the start: more than any entry. */
#define RECORD_RESERVED_FIRST 131072

/* More than any entry has: its payload is a signal or a text. */
#define RECORD_ENTRY_MAX (SDL_FRAME_MAX + sizeof(struct sdl_record_entry))

/* See record_overflow.h. */
struct record_overflow {
	char *path; /* NULL = the event log has no overflow file */
	int fd;
	/* The writer may overwrite what is before `safe`. save() raises that to at least `tail`. */
	uint64_t safe;
	void (*save)(struct sdl_record *r, uint64_t tail);
	/* The owner can read from `released` on. load() reads the entry at a position into `copy`,
	 * and returns the number of bytes that it has read. */
	uint64_t released;
	size_t (*load)(const struct sdl_record *r, uint64_t position);
};

struct sdl_record {
	struct record_ring *ring;
	size_t mapped;	     /* length of the mapping; 0 = from malloc */
	unsigned char *copy; /* of the entry last read, when somebody else may be writing */
	/* A file gets its place on the disk as it is written: to write where there is none would end the
	 * program. Bytes of the ring that have one, and how to get as many as `upto`; false = no space. */
	size_t reserved;
	bool (*reserve)(struct sdl_record *r, size_t upto);
	int fd;		 /* for reserve */
	size_t prepared; /* bytes at the head that can be written without any check */
	struct record_overflow overflow;
};

size_t record_ring_size(size_t size);
void record_ring_init(struct record_ring *ring, size_t size);
struct sdl_record *record_over(struct record_ring *ring, size_t mapped);
/* Makes the writer of the file at `path` use an overflow file, if an owner asks for one. */
void record_overflow_offer(struct sdl_record *r, const char *path);

/* Prepares at least `len` contiguous bytes at the head, which may move to the start of the ring. */
void record_prepare(struct sdl_record *r, size_t len);
/* Adds an entry to the trace hash. */
void record_hash(struct sdl_record *r, const struct sdl_record_entry *e);

static inline size_t record_entry_len(size_t payload_len)
{
	return (sizeof(struct sdl_record_entry) + payload_len + 7) & ~(size_t)7;
}

/* Starts an entry in the ring with its lengths and payload. The caller sets all other fields and
 * then commits it, which makes it visible to readers. `hashed` includes it in the trace hash. */
static inline struct sdl_record_entry *record_begin(struct sdl_record *r, const void *payload,
						    size_t payload_len)
{
	const size_t len = record_entry_len(payload_len);
	struct record_ring *ring = r->ring;
	struct sdl_record_entry *e;

	if (len > r->prepared)
		record_prepare(r, len);
	r->prepared -= len;
	e = (void *)(ring->bytes +
		     (atomic_load_explicit(&ring->head, memory_order_relaxed) & (ring->size - 1)));
	memset((unsigned char *)e + len - 8, 0, 8); /* the padding */
	e->len = (uint32_t)len;
	e->payload_len = (uint32_t)payload_len;
	if (payload_len)
		memcpy(e->payload, payload, payload_len);
	return e;
}

static inline void record_commit(struct sdl_record *r, const struct sdl_record_entry *e,
				 bool hashed)
{
	const uint64_t head = atomic_load_explicit(&r->ring->head, memory_order_relaxed);

	if (hashed && (e->kind == SDL_REC_SIGNAL || e->kind == SDL_REC_IN))
		record_hash(r, e);
	atomic_store_explicit(&r->ring->head, head + e->len, memory_order_release);
}

#endif
