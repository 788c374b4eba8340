/* Records in files: shared mappings, so that what was written survives the writer. */
#include "sdl/core/record_ring.h"

#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/param.h>
#include <sys/stat.h>
#include <unistd.h>

/* A file grows by half at a time, within these limits: each step has a high fixed cost. */
#define PIECE_MIN ((size_t)64 << 10)
#define PIECE_MAX ((size_t)2 << 20)
#define PAGE	  4096

static struct record_ring *map(int fd, size_t len, int protection)
{
	void *at = mmap(NULL, len, protection, MAP_SHARED, fd, 0);

	return at == MAP_FAILED ? NULL : at;
}

/* Gives bytes of the ring their place on the disk. 0 or an error's number. */
static int place(int fd, size_t from, size_t upto)
{
	size_t begin = from ? sizeof(struct record_ring) + from : 0;
	int error;

	do
		error = posix_fallocate(fd, (off_t)begin,
					(off_t)(sizeof(struct record_ring) + upto - begin));
	while (error == EINTR);
	return error;
}

static bool grow(struct sdl_record *r, size_t upto)
{
	const size_t more = MIN(upto, r->ring->size);

	if (place(r->fd, r->reserved, more))
		return false;
#ifdef MADV_POPULATE_WRITE /* one system call is cheaper than a fault for each page */
	madvise((char *)r->ring + r->reserved / PAGE * PAGE, more - r->reserved,
		MADV_POPULATE_WRITE);
#endif
	r->reserved = more;
	return true;
}

/* A disk that is nearly full may still have room for the smallest piece. */
static bool reserve(struct sdl_record *r, size_t upto)
{
	const size_t piece = MIN(upto / 2, PIECE_MAX);

	return (piece > PIECE_MIN && grow(r, upto + piece)) || grow(r, upto + PIECE_MIN);
}

struct sdl_record *sdl_record_create(const char *path, size_t size)
{
	size_t ring_size = record_ring_size(size);
	size_t len = sizeof(struct record_ring) + ring_size;
	struct record_ring *ring = NULL;
	int fd = open(path, O_RDWR | O_CREAT | O_EXCL | O_CLOEXEC, 0600);
	struct sdl_record *r;
	int error;

	if (fd < 0)
		return NULL;
	error = ftruncate(fd, (off_t)len) ? errno : place(fd, 0, RECORD_RESERVED_FIRST);
	if (!error && !(ring = map(fd, len, PROT_READ | PROT_WRITE)))
		error = errno;
	if (error) {
		close(fd);
		unlink(path);
		errno = error;
		return NULL;
	}
	record_ring_init(ring, ring_size);
	r = record_over(ring, len);
	r->fd = fd;
	r->reserved = RECORD_RESERVED_FIRST;
	r->reserve = reserve;
	record_overflow_offer(r, path);
	return r;
}

static bool is_record(const struct record_ring *ring, size_t len)
{
	return !memcmp(ring->magic, RECORD_MAGIC, sizeof ring->magic) &&
	       ring->size <= len - sizeof *ring && ring->size >= 4096 &&
	       !(ring->size & (ring->size - 1)) &&
	       ring->entry_size == sizeof(struct sdl_record_entry);
}

struct sdl_record *sdl_record_attach(const char *path)
{
	struct record_ring *ring = NULL;
	struct stat st;
	int fd = open(path, O_RDONLY | O_CLOEXEC);

	if (fd < 0)
		return NULL;
	if (!fstat(fd, &st) && (size_t)st.st_size > sizeof *ring)
		ring = map(fd, (size_t)st.st_size, PROT_READ);
	close(fd);
	if (ring && !is_record(ring, (size_t)st.st_size)) {
		munmap(ring, (size_t)st.st_size);
		ring = NULL;
	}
	if (!ring) {
		errno = EINVAL;
		return NULL;
	}
	return record_over(ring, (size_t)st.st_size);
}

void sdl_record_destroy(struct sdl_record **record)
{
	struct sdl_record *r = *record;

	if (!r)
		return;
	if (r->mapped)
		munmap(r->ring, r->mapped);
	else
		free(r->ring);
	if (r->fd >= 0)
		close(r->fd);
	if (r->overflow.fd >= 0)
		close(r->overflow.fd);
	free(r->overflow.path);
	free(r->copy);
	free(r);
	*record = NULL;
}

static int write_out(int fd, const void *bytes, size_t left)
{
	const char *from = bytes;

	while (left) {
		ssize_t n = write(fd, from, left);

		if (n < 0 && errno == EFAULT) { /* it has no place on the disk: a hole */
			n = (ssize_t)(PAGE - (uintptr_t)from % PAGE);
			n = (size_t)n < left ? n : (ssize_t)left;
			lseek(fd, n, SEEK_CUR);
		}
		if (n < 0 && errno != EINTR)
			return -errno;
		if (n > 0) {
			from += n;
			left -= (size_t)n;
		}
	}
	return 0;
}

/* Entries of a ring that has not wrapped have the same offsets in any ring that holds them all. */
static size_t smallest_ring(size_t size, uint64_t head)
{
	while (size > PAGE && size / 2 >= head)
		size /= 2;
	return size;
}

size_t sdl_record_saved_size(const struct sdl_record *r)
{
	return smallest_ring(r->ring->size, sdl_record_head(r));
}

void sdl_record_unused(const struct sdl_record *r, const void **from, const void **to)
{
	*to = r->ring->bytes + r->ring->size;
	*from = sdl_record_head(r) < r->ring->size ? r->ring->bytes + sdl_record_head(r) : *to;
}

size_t sdl_record_size(const struct sdl_record *r)
{
	return r->ring->size;
}

int sdl_record_save(const struct sdl_record *r, const char *path)
{
	uint64_t head = sdl_record_head(r);
	struct record_ring header;
	char temporary[PATH_MAX + 8];
	int fd, rc;

	record_ring_init(&header, smallest_ring(r->ring->size, head));
	header.hash = r->ring->hash;
	header.head = head;
	header.tail = r->ring->tail;
	snprintf(temporary, sizeof(temporary), "%s.XXXXXX", path);
	fd = mkostemp(temporary, O_CLOEXEC);
	if (fd < 0)
		return -errno;
	rc = write_out(fd, &header, sizeof(header));
	if (!rc)
		rc = write_out(fd, r->ring->bytes, head < header.size ? head : header.size);
	if (!rc &&
	    (ftruncate(fd, (off_t)(sizeof(header) + header.size)) || rename(temporary, path)))
		rc = -errno;
	if (rc)
		unlink(temporary);
	close(fd);
	return rc;
}
