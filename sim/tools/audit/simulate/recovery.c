/* Recovery times, from the moments at which devices last came into service. */
#include "sim/tools/audit/simulate/simulation.h"

#define NEVER INT32_MAX

struct gap {
	const struct audit_pool *pool;
	int32_t seconds;
};

static int by_pool_and_time(const void *left, const void *right)
{
	const struct gap *l = left, *r = right;

	if (l->pool != r->pool)
		return l->pool < r->pool ? -1 : 1;
	return (l->seconds > r->seconds) - (l->seconds < r->seconds);
}

int32_t audit_seconds_after(int64_t began_ns, int64_t ns)
{
	return ns > began_ns ? (int32_t)((ns - began_ns - 1) / AUDIT_SECOND_NS + 1) : 0;
}

static int32_t or_never(int32_t seconds)
{
	return seconds == NEVER ? -1 : seconds;
}

int64_t audit_measure(const struct audit_cluster *c, int64_t began_ns,
		      const struct audit_state *state, struct audit_recovery *pools)
{
	struct audit *a = c->audit;
	struct gap *gaps = audit_alloc(a, a->devices_n, sizeof(*gaps));
	int64_t last_ns = 0;
	size_t n = 0;

	for (size_t i = 0; i < a->devices_n; i++) {
		struct audit_recovery *r = &pools[a->devices[i].pool - a->pools];
		const bool back = state->at[i] || state->srst[i];
		const int32_t seconds =
			back ? audit_seconds_after(began_ns, c->since_ns[i]) : NEVER;

		if (state->at[i] && c->since_ns[i] > last_ns)
			last_ns = c->since_ns[i];
		if (audit_stand_ins_since(c, i) > last_ns)
			last_ns = audit_stand_ins_since(c, i);
		if (!seconds || !audit_healthy(a)->at[i])
			continue;
		gaps[n++] = (struct gap){ a->devices[i].pool, seconds };
		r->devices++;
		r->in_srst += state->srst[i];
		r->never += !back;
	}
	qsort(gaps, n, sizeof(*gaps), by_pool_and_time);
	for (size_t i = 0; i < n;) {
		struct audit_recovery *r = &pools[gaps[i].pool - a->pools];

		r->half_s = or_never(gaps[i + (r->devices - 1) / 2].seconds);
		i += r->devices;
		r->all_s = or_never(gaps[i - 1].seconds);
	}
	return audit_seconds_after(began_ns, last_ns);
}
