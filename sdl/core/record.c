/* The ring of the record, and reading along. Files are made in sdl/real/record_file.c. */
#include "sdl/core/record_ring.h"

#include <stdlib.h>
#include <string.h>

#include "common/base/hash.h"

#define ATTEMPTS_MAX 4
#define CACHE_LINE   64
#define PREFETCH     1024 /* bytes ahead of the writer */
#define BATCH	     512  /* bytes that are prepared in advance, for the next few entries */

struct sdl_record *record_over(struct record_ring *ring, size_t mapped)
{
	struct sdl_record *r = calloc(1, sizeof *r);

	if (!r)
		abort();
	r->ring = ring;
	r->mapped = mapped;
	r->reserved = ring->size;
	r->fd = -1;
	r->overflow = (struct record_overflow){ .fd = -1, .safe = UINT64_MAX };
	if (mapped) {
		r->copy = malloc(RECORD_ENTRY_MAX);
		if (!r->copy)
			abort();
	}
	return r;
}

void record_ring_init(struct record_ring *ring, size_t size)
{
	memcpy(ring->magic, RECORD_MAGIC, sizeof ring->magic);
	ring->size = size;
	ring->entry_size = sizeof(struct sdl_record_entry);
	ring->hash = 0x7265686f6d65; /* any constant: the chain begins there */
	atomic_store(&ring->head, 0);
	atomic_store(&ring->tail, 0);
}

size_t record_ring_size(size_t size)
{
	size_t power = 65536 * 2;

	while (power < size)
		power *= 2;
	return power;
}

struct sdl_record *sdl_record_new(size_t size)
{
	struct record_ring *ring;

	size = record_ring_size(size);
	/* Only the bytes that have been written are ever read or saved. */
	ring = malloc(sizeof *ring + size);
	if (!ring)
		abort();
	memset(ring, 0, sizeof *ring);
	record_ring_init(ring, size);
	return record_over(ring, 0);
}

bool sdl_record_enlarge(struct sdl_record *r)
{
	const size_t size = 2 * r->ring->size;
	struct record_ring *ring;

	/* Entries of a ring that has not wrapped have the same offsets in a larger one. */
	if (r->mapped || sdl_record_head(r) + r->prepared > r->ring->size)
		return false;
	ring = realloc(r->ring, sizeof *ring + size);
	if (!ring)
		return false;
	r->ring = ring;
	r->reserved = ring->size = size;
	return true;
}

/* Makes room: the oldest entries go, and tail says so before their bytes do. */
static void make_room(struct sdl_record *r, uint64_t head, size_t len)
{
	struct record_ring *ring = r->ring;
	uint64_t tail = atomic_load_explicit(&ring->tail, memory_order_relaxed);

	while (head + len - tail > ring->size) {
		const struct sdl_record_entry *e =
			(const void *)(ring->bytes + (tail & (ring->size - 1)));

		tail += e->len;
	}
	if (tail > r->overflow.safe)
		r->overflow.save(r, tail);
	atomic_store_explicit(&ring->tail, tail, memory_order_release);
	atomic_thread_fence(memory_order_release);
}

/* Whether an entry can lie there, and behind it the one that says that the rest is skipped. */
static bool has_place(struct sdl_record *r, size_t at, size_t len)
{
	size_t upto = at + len + sizeof(struct sdl_record_entry);

	if (at + len > r->ring->size)
		return false;
	if (upto > r->ring->size)
		upto = r->ring->size;
	return upto <= r->reserved || r->reserve(r, upto);
}

/* Entries do not wrap: the rest of the ring is skipped. */
static uint64_t skip_rest(struct sdl_record *r, uint64_t head)
{
	struct record_ring *ring = r->ring;
	const size_t at = head & (ring->size - 1);
	const size_t pad = ring->size - at;
	const struct sdl_record_entry skip = { .len = (uint32_t)pad, .kind = 0 };

	make_room(r, head, pad);
	if (!r->mapped)
		memset(ring->bytes + at, 0, pad);
	memcpy(ring->bytes + at, &skip, pad < sizeof skip ? 8 : sizeof skip);
	atomic_store_explicit(&ring->head, head + pad, memory_order_release);
	return head + pad;
}

void record_prepare(struct sdl_record *r, size_t len)
{
	struct record_ring *ring = r->ring;
	const size_t mask = ring->size - 1;
	uint64_t head = atomic_load_explicit(&ring->head, memory_order_relaxed);

	if (!has_place(r, head & mask, len))
		head = skip_rest(r, head);
	if ((head & mask) + len + BATCH + sizeof(struct sdl_record_entry) <= r->reserved)
		len += BATCH;
	/* The ring is larger than the CPU's caches. */
	for (uint64_t at = head + PREFETCH; at < head + PREFETCH + len; at += CACHE_LINE)
		__builtin_prefetch(ring->bytes + (at & mask), 1);
	make_room(r, head, len);
	r->prepared = len;
}

void record_hash(struct sdl_record *r, const struct sdl_record_entry *e)
{
	const uint64_t fields[4] = { (uint64_t)e->time_ns, sdl_pid_pack(e->from),
				     sdl_pid_pack(e->to), e->number };

	r->ring->hash =
		hash64(hash64(r->ring->hash, fields, sizeof fields), e->payload, e->payload_len);
}

void sdl_record_append(struct sdl_record *r, struct sdl_record_entry *entry, const void *payload,
		       size_t payload_len)
{
	struct sdl_record_entry *e = record_begin(r, payload, payload_len);

	entry->len = e->len;
	entry->payload_len = e->payload_len;
	memcpy(e, entry, sizeof *entry);
	record_commit(r, e, true);
}

uint64_t sdl_record_hash(const struct sdl_record *r)
{
	return r->ring->hash;
}

bool sdl_record_in_memory(const struct sdl_record *r)
{
	return !r->mapped;
}

uint64_t sdl_record_head(const struct sdl_record *r)
{
	return atomic_load_explicit(&r->ring->head, memory_order_acquire);
}

/* The length of the entry at `at`, or 0 if what lies there is none. */
static size_t entry_len(const struct record_ring *ring, uint64_t at, uint64_t head)
{
	size_t offset = at & (ring->size - 1);
	const struct sdl_record_entry *e = (const void *)(ring->bytes + offset);
	uint32_t len = __atomic_load_n(&e->len, __ATOMIC_RELAXED);

	return len < 8 || len % 8 || len > ring->size - offset || len > head - at ? 0 : len;
}

static bool is_whole(const struct sdl_record_entry *e, size_t len)
{
	return len >= sizeof *e && e->len == len && record_entry_len(e->payload_len) == len;
}

/* An entry of a ring that another program writes is copied, and counts only if it was not
 * overwritten meanwhile. */
static const struct sdl_record_entry *taken(const struct sdl_record *r, uint64_t at, size_t len)
{
	const struct sdl_record_entry *e =
		(const void *)(r->ring->bytes + (at & (r->ring->size - 1)));

	if (!r->copy)
		return e;
	/* Of a skipped rest only the head: the other bytes may have no place on the disk. */
	if ((len > RECORD_ENTRY_MAX || !e->kind) && len > sizeof *e)
		len = sizeof *e;
	memcpy(r->copy, e, len);
	return (const void *)r->copy;
}

__attribute__((always_inline)) static inline void prefetch(const struct record_ring *ring,
							   uint64_t at)
{
	for (size_t ahead = PREFETCH; ahead <= PREFETCH + CACHE_LINE; ahead += CACHE_LINE)
		__builtin_prefetch(ring->bytes + ((at + ahead) & (ring->size - 1)));
}

/* The next entry before `tail`, from the overflow file. After NULL, the cursor is at `tail`. */
static const struct sdl_record_entry *next_overwritten(const struct sdl_record *r, uint64_t tail,
						       struct sdl_record_cursor *cursor)
{
	const struct sdl_record_entry *e = (const void *)r->copy;

	while (r->overflow.load && cursor->at >= r->overflow.released && cursor->at < tail) {
		const size_t n = r->overflow.load(r, cursor->at);

		if (n < 8 || e->len < 8 || e->len > tail - cursor->at)
			break;
		if (e->kind && (n < e->len || !is_whole(e, e->len)))
			break;
		cursor->at += e->len;
		if (e->kind)
			return e;
	}
	cursor->lost += tail - cursor->at;
	cursor->at = tail;
	return NULL;
}

__attribute__((noinline)) static const struct sdl_record_entry *
next_checked(const struct sdl_record *r, struct sdl_record_cursor *cursor)
{
	struct record_ring *ring = r->ring;
	uint64_t head;

	for (int attempts = 0; attempts < ATTEMPTS_MAX; attempts++) {
		uint64_t tail = atomic_load_explicit(&ring->tail, memory_order_acquire);
		const struct sdl_record_entry *e;
		size_t len;

		if (cursor->at < tail && (e = next_overwritten(r, tail, cursor)))
			return e;
		head = sdl_record_head(r);
		if (cursor->at >= head)
			return NULL;
		prefetch(ring, cursor->at);
		len = entry_len(ring, cursor->at, head);
		e = len ? taken(r, cursor->at, len) : NULL;
		atomic_thread_fence(memory_order_acquire);
		if (atomic_load_explicit(&ring->tail, memory_order_relaxed) > cursor->at)
			continue; /* overwritten while we looked */
		if (!e || (e->kind && !is_whole(e, len)))
			break;
		cursor->at += len;
		if (e->kind)
			return e;
		attempts--; /* the skipped end of the ring */
	}
	/* A broken file, or a writer that is always faster: go on at its newest. */
	head = sdl_record_head(r);
	cursor->lost += head - cursor->at;
	cursor->at = head;
	return NULL;
}

const struct sdl_record_entry *sdl_record_next(const struct sdl_record *r,
					       struct sdl_record_cursor *cursor)
{
	const struct record_ring *ring = r->ring;
	const struct sdl_record_entry *e =
		(const void *)(ring->bytes + (cursor->at & (ring->size - 1)));

	/* A ring in memory cannot be damaged, or overwritten during this call. */
	if (r->mapped || cursor->at < atomic_load_explicit(&ring->tail, memory_order_relaxed))
		return next_checked(r, cursor);
	if (cursor->at >= sdl_record_head(r))
		return NULL;
	if (!e->kind)
		return next_checked(r, cursor);
	prefetch(ring, cursor->at);
	cursor->at += e->len;
	return e;
}
