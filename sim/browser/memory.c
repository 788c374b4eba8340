/* sim/base/fork.h and common/db/db_mapping.h, without processes or virtual memory. */
#include <errno.h>
#include <stdlib.h>
#include <unistd.h>

#include "common/db/db_mapping.h"
#include "sim/base/fork.h"
#include "sim/browser/browser.h"

#define SHARED_MAX 8

static struct browser_range ranges[SHARED_MAX + 2]; /* the last two are not in use at all */
struct sim_unused sim_fork_unused;

static const struct browser_range *unsaved(void)
{
	ranges[SHARED_MAX] =
		(struct browser_range){ (char *)sim_fork_unused.from, (char *)sim_fork_unused.to };
	ranges[SHARED_MAX + 1] = (struct browser_range){ (char *)emscripten_stack_get_end(),
							 (char *)emscripten_stack_get_current() };
	return ranges;
}

void *sim_shared_new(size_t size)
{
	for (struct browser_range *r = ranges; r < ranges + SHARED_MAX; r++)
		if (!r->from) {
			r->from = calloc(1, size);
			r->to = r->from ? r->from + size : NULL;
			return r->from;
		}
	errno = ENOMEM;
	return NULL;
}

void sim_shared_free(void *shared, size_t size)
{
	(void)size;
	for (struct browser_range *r = ranges; r < ranges + SHARED_MAX; r++)
		if (r->from == shared)
			*r = (struct browser_range){ 0 };
	free(shared);
}

int sim_fork_start(struct sim_fork *copy, int (*run)(void *arg), void *arg)
{
	*copy = (struct sim_fork){ .status = browser_isolate(run, arg, sbrk(0), unsaved(),
							     SHARED_MAX + 2) };
	return 0;
}

void sim_fork_aside(struct sim_fork *copy, char *(*run)(void *arg), void *arg)
{
	copy->pid = browser_aside(run, arg, sbrk(0), unsaved(), SHARED_MAX + 2);
}

char *sim_fork_collect(struct sim_fork *copy, bool canceled)
{
	return canceled ? calloc(1, 1) : browser_collect(copy->pid);
}

int sim_fork_wait(struct sim_fork *copy)
{
	(void)copy;
	return 0;
}

bool sim_fork_has_ended(const struct sim_fork *copy)
{
	(void)copy;
	return true;
}

void sim_fork_cancel(struct sim_fork *copy)
{
	(void)copy;
}

/* The browser provides a page of memory only when it is first used. */
void *db_mapping_new(size_t room)
{
	return malloc(room);
}

bool db_mapping_fill(void *mapping, int fd, size_t size)
{
	return pread(fd, mapping, size, 0) == (ssize_t)size;
}

void db_mapping_free(void *mapping, size_t room)
{
	(void)room;
	free(mapping);
}
