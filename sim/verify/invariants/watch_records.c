#include "sim/verify/invariants/watch_private.h"

void watch_records_entry(struct watch *w, const struct sdl_record_entry *e)
{
	(void)w;
	(void)e;
}

void watch_records_rest(struct watch *w)
{
	(void)w;
}

void watch_records_free(struct watch_records *records)
{
	(void)records;
}
