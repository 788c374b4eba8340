#include "sim/script/timeline.h"

#include <stdlib.h>
#include <sys/param.h>

#include "common/base/checked.h"
#include "sim/host/launches.h"
#include "sim/script/fiber.h"

/* A calm run acts after this long without news. Its follower must not wait as long, because it could
 * not make up for an action that came late. */
static constexpr int64_t QUIET_NS = 250'000'000;
static constexpr int64_t FOLLOWER_QUIET_NS = 10'000'000;
static constexpr int64_t REST_MAX_NS = 5'000'000'000;

/* A burst is a series of actions without a wait. A long one, such as a loop over thousands of devices,
 * goes on in batches, because each rest costs real time. */
static constexpr size_t SINGLE_ACTIONS = 32;
static constexpr size_t BATCH_ACTIONS = 100;

struct sim_timeline {
	int64_t *steps_ns; /* when each step began, counted from ready_ns */
	size_t steps_n;
	size_t burst_n; /* actions so far */
	struct sim_launches launches;
	struct sim_pace pace; /* of the current step */
};

void timeline_begin(struct engine *e)
{
	struct sim_run *run = e->run;

	if (!run->options.saw)
		return;
	run->timeline = checked_calloc(1, sizeof(*run->timeline));
	sim_host_pace_begin(e->host, &run->timeline->pace);
	if (run->options.follows)
		sim_launches_follow(e->host, &run->options.follows->timeline->launches);
	else
		sim_launches_record(e->host, &run->timeline->launches);
}

static void end_step(struct sim_run *run, struct sim_host *host)
{
	run->stalled_ns = MAX(run->stalled_ns, sim_host_stalled(host, &run->timeline->pace));
	sim_host_pace_begin(host, &run->timeline->pace);
}

static bool begins_step(const struct sim_run *run, size_t place_in_burst)
{
	if (!run->options.calm)
		return place_in_burst == 0;
	return place_in_burst < SINGLE_ACTIONS || place_in_burst % BATCH_ACTIONS == 0;
}

void timeline_act(struct engine *e)
{
	struct sim_run *run = e->run;
	struct sim_timeline *t = run->timeline;
	const struct sim_run *leader = run->options.follows;

	/* Concurrent functions need not act in the same order, or as often, in both runs. */
	if (!t || e->current)
		return;
	if (!e->view.acted)
		t->burst_n = 0;
	if (!begins_step(run, t->burst_n++))
		return;
	/* A rest would hold them up. */
	if (run->options.calm && !fibers_run(e))
		engine_rest(e, leader ? FOLLOWER_QUIET_NS : QUIET_NS, REST_MAX_NS);
	if (leader && t->steps_n < leader->timeline->steps_n)
		sim_host_until(e->host, nullptr, nullptr,
			       run->ready_ns + leader->timeline->steps_ns[t->steps_n]);
	end_step(run, e->host);
	t->steps_ns = checked_realloc(t->steps_ns, (t->steps_n + 1) * sizeof(*t->steps_ns));
	t->steps_ns[t->steps_n++] = sim_host_now(e->host) - run->ready_ns;
}

bool timeline_is_compared(const struct engine *e)
{
	const struct sim_run_options *o = &e->run->options;

	return o->saw && (o->follows || o->busy_ms);
}

void timeline_end(struct engine *e)
{
	if (e->run->timeline)
		end_step(e->run, e->host);
}

void timeline_destroy(struct sim_timeline **timeline)
{
	if (!*timeline)
		return;
	free((*timeline)->steps_ns);
	free((*timeline)->launches.list);
	free(*timeline);
	*timeline = nullptr;
}
