/* grow.h - arrays that grow by one element at a time, without a separate capacity. */
#ifndef SIM_BASE_GROW_H
#define SIM_BASE_GROW_H

#include <string.h>

#include "common/base/checked.h"

/* Returns the array with a zeroed element n. It is reallocated when n is 0 or a power of two. */
static inline void *sim_grow(void *array, size_t n, size_t size)
{
	if (!array || (n & (n - 1)) == 0)
		array = checked_realloc(array, (n ? 2 * n : 1) * size);
	memset((char *)array + n * size, 0, size);
	return array;
}

#endif
