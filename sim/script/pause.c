/* --step: before a fault the user is asked what will happen, and may take his time. The cluster goes on
 * meanwhile, but his thinking is no part of what anything took. */
#include <stdio.h>
#include <stdlib.h>

#include "sim/base/wrap.h"
#include "sim/script/engine.h"

void engine_ask(struct engine *e, const char *what)
{
	int64_t from_ns = sim_host_now(e->host);

	sim_wrap("  next: %s. What will happen, and what will the application see? (Enter) ", what);
	for (int c = getchar(); c != '\n' && c != EOF;)
		c = getchar();
	e->pauses = realloc(e->pauses, (e->pauses_n + 1) * sizeof(*e->pauses));
	if (!e->pauses)
		abort();
	e->pauses[e->pauses_n++] = (struct engine_pause){ from_ns, sim_host_now(e->host) };
}

int64_t engine_took(const struct engine *e, int64_t from_ns, int64_t to_ns)
{
	int64_t took = to_ns - from_ns;

	for (size_t i = 0; i < e->pauses_n; i++) {
		const struct engine_pause *p = &e->pauses[i];
		int64_t begin = p->from_ns > from_ns ? p->from_ns : from_ns;
		int64_t end = p->to_ns < to_ns ? p->to_ns : to_ns;

		if (end > begin)
			took -= end - begin;
	}
	return took;
}
