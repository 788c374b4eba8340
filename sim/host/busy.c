#include "sim/host/busy.h"

#include <string.h>

void busy_begin(struct busy *b, uint64_t seed, int64_t most_ns)
{
	memset(b, 0, sizeof(*b));
	b->most_ns = most_ns;
	prng_key(&b->prng, seed, "harness", "busy");
}

bool busy_lose(struct busy *b, size_t who, int64_t now_ns)
{
	struct turn *t = &b->turns[who];

	if (!b->most_ns || t->waits_until || now_ns < t->works_until)
		return false;
	/* Of who had nothing to do for long, it is as likely that it goes on at once. */
	if (now_ns - t->works_until > b->most_ns && prng_chance(&b->prng, 1, 2)) {
		busy_end(b, who, now_ns);
		return false;
	}
	t->waits_until = now_ns + prng_between(&b->prng, 1, b->most_ns);
	return true;
}

int64_t busy_first(const struct busy *b, size_t *who)
{
	int64_t first = INT64_MAX;

	for (size_t i = 0; b->most_ns && i < BUSY_ALL; i++)
		if (b->turns[i].waits_until && b->turns[i].waits_until < first) {
			first = b->turns[i].waits_until;
			*who = i;
		}
	return first;
}

void busy_end(struct busy *b, size_t who, int64_t now_ns)
{
	if (!b->most_ns)
		return;
	b->turns[who].waits_until = 0;
	b->turns[who].works_until = now_ns + prng_between(&b->prng, 1, b->most_ns);
}
