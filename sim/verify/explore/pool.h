/* pool.h - a fast allocator for the small blocks of a worker, which has one thread.
 *
 * `rehome` is linked with --wrap for the functions of pool.c, such as malloc and free. They
 * pass everything on to the C library until the pool has memory. From then on, a library must not
 * free or resize a block that Rehome has allocated. */
#ifndef SIM_EXPLORE_POOL_H
#define SIM_EXPLORE_POOL_H

#include <stddef.h>

#define POOL_SIZE ((size_t)256 << 20)

/* NULL, or POOL_SIZE bytes. Set it only once. */
extern char *pool_memory;

#endif
