#include "sim/host/launches.h"

#include "common/base/checked.h"
#include "sim/host/host_private.h"

void sim_launches_record(struct sim_host *host, struct sim_launches *launches)
{
	host->power.recorded = launches;
}

void sim_launches_follow(struct sim_host *host, const struct sim_launches *launches)
{
	host->power.followed = launches;
}

int64_t sim_launches_delay_ns(const struct sim_host *host, const struct sim_program *p)
{
	const struct sim_launches *launches = host->power.followed;

	for (size_t i = 0; launches && i < launches->n; i++) {
		const struct sim_launch *l = &launches->list[i];

		if (l->node == p->node && l->app == p->app && l->incarnation == p->incarnation)
			return l->took_ns;
	}
	return 0;
}

void sim_launches_ready(struct sim_host *host, const struct sim_program *p)
{
	struct sim_launches *launches = host->power.recorded;
	const int64_t due_ns = host->power.due_ns[p - host->programs];

	if (!launches)
		return;
	launches->list =
		checked_realloc(launches->list, (launches->n + 1) * sizeof(*launches->list));
	launches->list[launches->n++] =
		(struct sim_launch){ .node = p->node,
				     .app = p->app,
				     .incarnation = p->incarnation,
				     .took_ns = sim_host_now(host) - due_ns };
}
