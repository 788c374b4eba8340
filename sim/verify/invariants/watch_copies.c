#include "sim/verify/invariants/watch_private.h"

void watch_copies_look(struct watch *w)
{
	(void)w;
}

void watch_copies_free(struct watch_copies *copies)
{
	(void)copies;
}
