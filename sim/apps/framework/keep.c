#include "sim/apps/framework/keep.h"

#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/stat.h>
#include <unistd.h>

#include "sim/apps/framework/kind.h"

/* Returns false if a file of another size remains at path. */
static bool check_size(const struct sim_app_kind *kind, const char *path, bool move_aside)
{
	char aside[PATH_MAX + 16];
	struct stat st;
	int n = 0;

	if (stat(path, &st) || !S_ISREG(st.st_mode) || !st.st_size ||
	    (size_t)st.st_size == kind->lasting_size)
		return true;
	fprintf(stderr,
		"%s: %s has %lld bytes instead of %zu: it is damaged or belongs to another program "
		"or version; ",
		kind->name, path, (long long)st.st_size, kind->lasting_size);
	do
		snprintf(aside, sizeof(aside), "%s.%d", path, ++n);
	while (lstat(aside, &st) == 0);
	if (move_aside && rename(path, aside) == 0) {
		fprintf(stderr, "moved it to %s\n", aside);
		return true;
	}
	fprintf(stderr, "move it away or give another file with --keep\n");
	return false;
}

/* Allocates every block first: touching a hole on a full file system raises SIGBUS. */
static void *map_file(int fd, size_t size)
{
	int error;

	if (fd < 0 || ftruncate(fd, (off_t)size))
		return MAP_FAILED;
	do
		error = posix_fallocate(fd, 0, (off_t)size);
	while (error == EINTR);
	errno = error;
	return error ? MAP_FAILED : mmap(NULL, size, PROT_READ | PROT_WRITE, MAP_SHARED, fd, 0);
}

static void *map_copy(const char *path, size_t size)
{
	void *copy = mmap(NULL, size, PROT_READ | PROT_WRITE, MAP_PRIVATE | MAP_ANONYMOUS, -1, 0);
	int fd = open(path, O_RDONLY | O_NONBLOCK | O_CLOEXEC);

	if (copy == MAP_FAILED)
		abort();
	if (fd >= 0) {
		if (pread(fd, copy, size, 0) != (ssize_t)size)
			memset(copy, 0, size);
		close(fd);
	}
	return copy;
}

void *sim_app_keep_open(const struct sim_app_kind *kind, const char *path, bool move_aside)
{
	void *state;
	int fd;

	if (!check_size(kind, path, move_aside))
		return NULL;
	fd = open(path, O_RDWR | O_CREAT | O_CLOEXEC, 0600);
	state = map_file(fd, kind->lasting_size);
	if (state == MAP_FAILED) {
		fprintf(stderr, "%s: cannot write %s: %s; new calls will not be saved\n",
			kind->name, path, strerror(errno));
		state = map_copy(path, kind->lasting_size);
	}
	if (fd >= 0)
		close(fd);
	return state;
}
