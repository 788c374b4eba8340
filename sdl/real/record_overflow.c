#include "sdl/record_overflow.h"

#include <fcntl.h>
#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/param.h>
#include <unistd.h>

#include "sdl/core/record_ring.h"

#define SUFFIX	    ".overflow"
#define HEADER_SIZE 4096
#define PIECES	    8 /* the writer copies, and the owner releases, this part of the ring at a time */
#define ENTRY_GUESS 512 /* most entries are shorter, and take one read */

/* The writer can read the header while the owner writes it, and must recognize a mixture. */
struct header {
	uint64_t released;
	uint64_t complement;
};

void sdl_record_overflow_create(const char *path)
{
	char name[PATH_MAX];
	int fd;

	snprintf(name, sizeof(name), "%s" SUFFIX, path);
	fd = open(name, O_WRONLY | O_CREAT | O_CLOEXEC, 0600);
	if (fd >= 0)
		close(fd);
}

void sdl_record_overflow_remove(const char *path)
{
	char name[PATH_MAX];

	snprintf(name, sizeof(name), "%s" SUFFIX, path);
	unlink(name);
}

static void name_file(struct record_overflow *o, const char *path)
{
	if (asprintf(&o->path, "%s" SUFFIX, path) < 0)
		abort();
}

/* Most event logs never wrap, so the file is opened when it is first needed. */
static bool open_file(struct record_overflow *o)
{
	if (o->fd < 0)
		o->fd = open(o->path, O_RDWR | O_CLOEXEC);
	return o->fd >= 0;
}

/* ---- the writer ---------------------------------------------------------------------- */

static uint64_t read_released(const struct record_overflow *o)
{
	struct header header;

	if (pread(o->fd, &header, sizeof(header), 0) != (ssize_t)sizeof(header))
		return 0;
	return header.released == ~header.complement ? header.released : 0;
}

static bool copy_out(const struct sdl_record *r, uint64_t from, uint64_t to)
{
	const struct record_ring *ring = r->ring;

	while (from < to) {
		const size_t offset = from & (ring->size - 1);
		const ssize_t n =
			pwrite(r->overflow.fd, ring->bytes + offset,
			       MIN(to - from, ring->size - offset), (off_t)(HEADER_SIZE + from));

		if (n <= 0)
			return false;
		from += (uint64_t)n;
	}
	return true;
}

static void save(struct sdl_record *r, uint64_t tail)
{
	struct record_overflow *o = &r->overflow;
	const uint64_t to = MIN(tail + r->ring->size / PIECES, sdl_record_head(r));
	uint64_t released;

	if (!open_file(o)) {
		o->safe = to;
		return;
	}
	released = read_released(o);
	if (released >= tail)
		o->safe = released;
	else if (copy_out(r, MAX(o->safe, released), to))
		o->safe = to;
	else /* later pieces would hide the gap in the middle of an entry */
		o->safe = UINT64_MAX;
}

void record_overflow_offer(struct sdl_record *r, const char *path)
{
	name_file(&r->overflow, path);
	r->overflow.save = save;
	r->overflow.safe = 0;
}

/* ---- the owner ----------------------------------------------------------------------- */

static size_t load(const struct sdl_record *r, uint64_t position)
{
	const struct sdl_record_entry *e = (const void *)r->copy;
	const off_t offset = (off_t)(HEADER_SIZE + position);
	ssize_t n;

	/* The open descriptor is only a cache, so reading does not change the event log. */
	if (!open_file((struct record_overflow *)(uintptr_t)&r->overflow))
		return 0;
	n = pread(r->overflow.fd, r->copy, ENTRY_GUESS, offset);
	if (n == ENTRY_GUESS && e->kind && e->len > ENTRY_GUESS && e->len <= RECORD_ENTRY_MAX)
		n = pread(r->overflow.fd, r->copy, e->len, offset);
	return n > 0 ? (size_t)n : 0;
}

struct sdl_record *sdl_record_attach_owned(const char *path)
{
	struct sdl_record *r = sdl_record_attach(path);

	if (r) {
		name_file(&r->overflow, path);
		r->overflow.load = load;
	}
	return r;
}

void sdl_record_release(struct sdl_record *r, uint64_t position)
{
	struct record_overflow *o = &r->overflow;
	const struct header header = { position, ~position };

	if (!o->load || position < o->released + r->ring->size / PIECES || !open_file(o))
		return;
	o->released = position;
	/* If either call fails, the file only takes more space. */
	if (pwrite(o->fd, &header, sizeof(header), 0) == (ssize_t)sizeof(header))
		fallocate(o->fd, FALLOC_FL_PUNCH_HOLE | FALLOC_FL_KEEP_SIZE, HEADER_SIZE,
			  (off_t)position);
}
