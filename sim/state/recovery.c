#include "sim/state/recovery.h"

#include <sys/param.h>

#include "common/msg/address.h"
#include "sdl/view/text.h"
#include "sim/host/fault/clear.h"
#include "sim/host/fault/power.h"
#include "sim/host/fault/replication.h"
#include "sim/host/host_private.h"
#include "sim/host/task.h"
#include "sim/state/deadline.h"
#include "sim/state/ready.h"
#include "sim/state/state.h"
#include "sim/topology/topology.h"

#define ROUND_NS      INT64_C(20000000)
#define CALLS_NS      INT64_C(10000000000) /* for calls that nothing else delays */
#define BRIEF_NS      INT64_C(500000000)   /* most recoveries take less */
#define RESTART_ROUND 15

struct survey {
	struct sim_host *host;
	unsigned round;
	unsigned left, calls; /* problems, and how many of them are calls */
	struct sdl_text text;
};

static void add(struct survey *s, const char *who, const char *problem, const char *detail)
{
	sdl_text_put(&s->text, "%s%s %s%s", s->left++ ? "; " : "", who, problem, detail);
}

/* Whether a phone, or a device of a CTIManager, is at the first activated member of its group. */
static bool is_home(struct sim_host *host, const struct state_process *d)
{
	for (unsigned i = 0; i < d->group_n; i++) {
		const struct sim_program *p =
			sim_host_program_at(host, d->group[i], SDL_APP_CALLMANAGER);

		if (p && !p->deactivated)
			return d->at == p->node;
	}
	return d->group_n || !d->at;
}

static void survey_process(struct survey *s, struct sim_program *p, const struct state_process *d)
{
	const bool is_phone = d->role == ROLE_PHONE;
	const struct sim_device *known;
	struct sim_error unread;

	if (d->role == ROLE_OUTSIDE_PEER) {
		sim_host_press(s->host, d->label, d->phase == PHASE_OFF ? "plug" : "hangup");
		sim_host_press(s->host, d->label, "reject");
	} else if (d->role == ROLE_STATION ? d->calls != NULL : d->details->busy) {
		add(s, d->label, "has a call", "");
		s->calls++;
		/* A ringing call can be ended only after it has been answered. */
		if (is_phone && s->round % 4 == 3)
			sim_host_press(s->host, d->label, "answer");
		if (is_phone)
			sim_host_press(s->host, d->label, "hangup");
		else if (s->round == RESTART_ROUND) /* no phone can end it */
			sim_host_kill(s->host, p, &unread);
	} else if ((is_phone || d->role == ROLE_CONTROLLER) && !d->details->refused.text &&
		   !d->calls) {
		known = sim_topology_device(s->host->options.topology, d->label);
		/* An outside phone, or a port that is only watched, may never register. */
		if ((known && known->outside) ||
		    (!is_phone && d->phase == PHASE_OUT && !(known && sim_device_simulated(known))))
			return;
		if (!is_home(s->host, d) || (d->phase != PHASE_IN_SERVICE && d->at))
			add(s, d->label, "is not in service at its primary CallManager", "");
	}
}

static void survey_program(struct survey *s, struct sim_program *p)
{
	struct cluster_state *state = state_new(s->host);
	struct state_program *asked = state_program_at(state, p->node, p->app);

	if (!state_ask(state, asked, SIM_DOOR_PROCESSES | SIM_DOOR_ABOUT | SIM_DOOR_LINKS, ROLE_ANY,
		       NULL, STATE_ANSWER_NS))
		add(s, p->name, "does not respond", "");
	if (asked->code_yellow)
		add(s, p->name, "is in Code Yellow", "");
	for (const struct state_program *to = state->programs; to; to = to->next) {
		const struct sim_door_link *link = state_link(asked, to);

		if (link && !link->in_service && !to->is->deactivated &&
		    sim_host_links_to(s->host, p, to->is))
			add(s, p->name, "has no link to ", to->name);
	}
	STATE_EACH (d, state, NULL, ROLE_ANY)
		survey_process(s, p, d);
	state_destroy(&state);
}

static void survey(struct survey *s)
{
	struct sim_host *host = s->host;
	struct sim_error unread;

	for (struct sim_program *p = host->programs; p < host->programs + host->programs_n; p++) {
		if (p->deactivated || p->removed || sim_host_spawned(host, p))
			continue;
		/* It was still shutting down when the faults were ended. */
		if (p->state == SIM_DOWN && p->ordered && sim_host_start(host, p, &unread) == 0)
			sim_power_hurry(host);
		if (p->state != SIM_READY || p->ordered)
			add(s, p->name, "is ", p->end[0] ? "down" : "not ready");
		else if (p->app != SDL_APP_CTI && p->app != SDL_APP_MANAGEMENT)
			survey_program(s, p);
	}
	if (sim_host_has_replicas(host))
		add(s, "database replication", "has not caught up", "");
}

/* Sleeps until the next step of a recovery that takes minutes, such as the return of a phone. Returns
 * false if no such step is known. */
static bool await_timers(struct sim_host *host, int64_t end_ns)
{
	struct sim_ready ready = { 0 };
	struct sim_error unread;

	for (size_t i = 0; i < host->programs_n; i++)
		sim_ready_add(&ready, host, &host->programs[i]);
	if (sim_ready_look(&ready, &unread) != SIM_READY_PENDING || ready.stage == READY_QUIET)
		return false;
	sim_host_await(host, sim_ready_has_news, &ready, MIN(ready.next_ns, end_ns), "recovery: %s",
		       ready.waiting_for);
	return true;
}

/* Ending a call takes several key presses, so the rounds stay short while there is one. */
static int64_t pause_ns(const struct survey *s, int64_t waited_ns)
{
	const int64_t most_ns = s->calls || !s->left ? 25 * ROUND_NS : CALLS_NS;

	return MIN(MAX(ROUND_NS, waited_ns / 10), most_ns);
}

int sim_host_clear_faults(struct sim_host *host, int64_t timeout_ns, struct sim_error *err)
{
	const int64_t began_ns = sim_host_now(host);
	const int64_t usual_ns = sim_deadline_of_cluster(host);
	int64_t faulty_ns = began_ns, now, end_ns;
	struct sim_program *broken = NULL;
	struct survey s = { .host = host };
	char left[700];

	sim_host_end_faults(host);
	/* A device that is just moving can escape one survey, so a recovery needs two clean ones. */
	for (bool was_clean = true;; was_clean = !s.left, s.round++) {
		broken = broken ? broken : host->broken;
		host->broken = NULL;
		s.left = s.calls = 0;
		s.text = sdl_text_in(left, sizeof(left));
		survey(&s);
		now = sim_host_now(host);
		faulty_ns = s.left > s.calls ? now : faulty_ns;
		end_ns = timeout_ns ? began_ns + timeout_ns
				    : MIN(began_ns + usual_ns,
					  faulty_ns + CALLS_NS + sim_host_slack(host, NULL));
		if (!s.left ? was_clean : now >= end_ns || sim_host_interrupted(host))
			break;
		if (!s.left || s.calls || now - began_ns < BRIEF_NS || !await_timers(host, end_ns))
			sim_host_await(host, NULL, NULL, now + pause_ns(&s, now - began_ns),
				       "recovery: %s", s.left ? left : "a final check");
	}
	host->broken = broken ? broken : host->broken;
	if (!s.left)
		return 0;
	return sim_fail(err, SIM_FAILED, "the cluster has not recovered after %.1f s: %s",
			(double)(sim_host_now(host) - began_ns) / 1e9, left);
}
