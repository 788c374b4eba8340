#include "common/db/db_mapping.h"

#include <sys/mman.h>

void *db_mapping_new(size_t room)
{
	void *mapping = mmap(NULL, room, PROT_READ | PROT_WRITE,
			     MAP_PRIVATE | MAP_NORESERVE | MAP_ANONYMOUS, -1, 0);

	return mapping == MAP_FAILED ? NULL : mapping;
}

bool db_mapping_fill(void *mapping, int fd, size_t size)
{
	return mmap(mapping, size, PROT_READ | PROT_WRITE, MAP_PRIVATE | MAP_NORESERVE | MAP_FIXED,
		    fd, 0) != MAP_FAILED;
}

void db_mapping_free(void *mapping, size_t room)
{
	munmap(mapping, room);
}
