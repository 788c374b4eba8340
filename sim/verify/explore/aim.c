#include "sim/verify/explore/aim.h"

#include <stdio.h>
#include <string.h>
#include <sys/param.h>

#include "common/msg/address.h"
#include "sim/host/process_types.h"
#include "sim/verify/invariants/watch.h"

#define QUICK_NS    INT64_C(100000000)	/* steps with shorter waits belong together */
#define RELINK_NS   INT64_C(2500000000) /* until a dropped link and its devices are back */
#define TARGETS_MAX 512
#define TIMES_MAX   4  /* random faults meet a state that is entered more often */
#define ROWS_MIN    4  /* a state with fewer transitions of its own has little to test */
#define STEPS_APART 8  /* between two targets */
#define STEPS_ADDED 12 /* more than one target needs */

struct target {
	size_t steps;	 /* that were done before it */
	int64_t wait_ns; /* since the last of them */
	struct sdl_pid pid;
	uint16_t signal;
	uint32_t nth;	       /* of that signal in that program since the last step */
	struct sdl_tag tag;    /* names the device that caused the signal */
	const unsigned *times; /* that the state was entered */
};

/* The first index of the counts is 0 for CallManagers and 1 for CTIManagers. */
struct aim {
	struct target targets[TARGETS_MAX];
	size_t targets_n;
	struct target last; /* the signal that is being handled */
	uint16_t handled[2][SIM_TOPOLOGY_NODES][SIGNAL_COUNT];
	unsigned times[2][WATCH_TYPES][WATCH_STATES];
};

struct aim *aim_new(void)
{
	return checked_calloc(1, sizeof(struct aim));
}

static bool is_transient(const struct sdl_type *type, uint16_t number)
{
	const struct sdl_state *state = &type->states[number];
	unsigned rows = 0;

	if (!state->timer && !(state->waits && *state->waits))
		return false;
	for (uint16_t i = 0; i < type->rows_n; i++)
		rows += type->rows[i].state == number;
	return rows >= ROWS_MIN;
}

void aim_record(struct aim *a, const struct sdl_record_entry *e, size_t steps, int64_t step_ns)
{
	const bool cti = e->app == SDL_APP_CTIMANAGER;
	const struct sdl_type *type = sim_type_of(NULL, e->app, e->to.type);

	if ((!cti && e->app != SDL_APP_CALLMANAGER) || e->node > SIM_TOPOLOGY_NODES || !type ||
	    type->serve)
		return;
	if (steps != a->last.steps) {
		memset(a->handled, 0, sizeof(a->handled));
		a->last = (struct target){ .steps = steps };
	}
	if (e->kind == SDL_REC_SIGNAL || e->kind == SDL_REC_IN) {
		const uint32_t nth = ++a->handled[cti][e->node - 1][e->number];

		a->last =
			(struct target){ steps, e->time_ns - step_ns, e->to, e->number, nth, e->tag,
					 NULL };
	} else if (e->kind == SDL_REC_STATE && sdl_pid_equal(e->to, a->last.pid) &&
		   is_transient(type, e->state)) {
		unsigned *times = &a->times[cti][e->to.type][e->state];

		a->last.times = times;
		if (++*times <= TIMES_MAX && a->targets_n < TARGETS_MAX)
			a->targets[a->targets_n++] = a->last;
	}
}

/* ---- the variation ------------------------------------------------------------------- */

struct adding {
	struct plan *plan;
	struct prng *dice;
	size_t at; /* where the next step goes */
};

/* A command for a device, an application or, with the subject "", the cluster. */
static struct plan_step *add(struct adding *a, enum sim_subject on, const char *subject,
			     const char *verb, const char *arg)
{
	struct plan_step *step = plan_insert(a->plan, a->at++, verb, arg);

	step->verb = sim_verb(on, verb);
	snprintf(step->subject, sizeof(step->subject), "%s", subject);
	return step;
}

static void skip_quick_steps(struct adding *a, size_t most)
{
	for (;
	     most > 0 && a->at + 1 < a->plan->steps_n && a->plan->steps[a->at].after_ns < QUICK_NS;
	     most--)
		a->at++;
}

/* A CallManager loses another, a CTIManager or its phones. It need not be that of the target, because
 * the other party of a call may fail too. */
static void add_drop(struct adding *a, const struct target *t)
{
	const struct sim_topology *topology = a->plan->topology;
	const char *own = topology->nodes[t->pid.node - 1].name;
	const char *any = topology->nodes[prng_below(a->dice, topology->nodes_n)].name;
	const bool cti = t->pid.app == SDL_APP_CTIMANAGER;
	const uint64_t what = prng_below(a->dice, 10);
	struct plan_step *step = add(a, SIM_ON_CLUSTER, "", "drop_link", "");

	snprintf(step->args[0], PLAN_ARG_SIZE, "%s:callmanager", cti || what > 7 ? any : own);
	if (cti || what < 2)
		snprintf(step->args[1], PLAN_ARG_SIZE, "%s:ctimanager",
			 cti || !a->plan->apps_n ? own : a->plan->apps[0].managers[0]);
	else if (what < 6 && any != own)
		snprintf(step->args[1], PLAN_ARG_SIZE, "%s:callmanager", any);
	else
		strcpy(step->args[1], "phones");
}

static void add_target(struct adding *a, const struct target *t)
{
	struct plan *p = a->plan;
	const struct sim_device *d = sim_topology_device(p->topology, t->tag.device);
	const bool closes = p->apps_n && prng_chance(a->dice, 1, 2);
	const char *app = closes ? p->apps[prng_below(a->dice, p->apps_n)].name : NULL;
	const int64_t wait_ns = (t->wait_ns / 1000 + 1) * 1000;
	const size_t first = t->steps + 1;
	struct plan_step *step;
	char program[48];

	if (!d)
		d = &p->topology->devices[prng_below(a->dice, p->topology->devices_n)];
	snprintf(program, sizeof(program), "%.30s:%s", p->topology->nodes[t->pid.node - 1].name,
		 t->pid.app == SDL_APP_CTIMANAGER ? "ctimanager" : "callmanager");
	a->at = t->steps;
	p->steps[a->at].after_ns -= MIN(wait_ns, p->steps[a->at].after_ns);
	step = add(a, SIM_ON_CLUSTER, "", "at", program);
	snprintf(step->args[1], PLAN_ARG_SIZE, "%s", signal_def(t->signal)->name);
	snprintf(step->args[2], PLAN_ARG_SIZE, "freeze %s", program);
	snprintf(step->args[3], PLAN_ARG_SIZE, "%u", t->nth);
	strcpy(step->args[4], "after_handled");

	if (prng_chance(a->dice, 1, 2))
		strcpy(add(a, SIM_ON_CLUSTER, "", "reset", d->name)->args[2], "true");
	if (prng_chance(a->dice, 1, 2) && sim_device_simulated(d)) {
		add(a, SIM_ON_PHONE, d->name, "unplug", "");
		add(a, SIM_ON_PHONE, d->name, "plug", "");
	}
	if (closes)
		add(a, SIM_ON_APP, app, "close", d->name);
	if (prng_chance(a->dice, 1, 2) || a->at == first)
		add_drop(a, t);
	p->steps[first].after_ns = wait_ns;

	/* The next requests arrive in that state too. A long freeze lets its timers expire. */
	skip_quick_steps(a, 3);
	step = add(a, SIM_ON_CLUSTER, "", "thaw", program);
	strcpy(step->args[2], "true");
	step->after_ns = prng_chance(a->dice, 1, 5) ? plan_quiet_ns(p) : QUICK_NS / 4;
	skip_quick_steps(a, STEPS_APART);
	if (closes)
		add(a, SIM_ON_APP, app, "open", d->name)->after_ns = QUICK_NS;
	p->steps[a->at].after_ns += RELINK_NS;
}

bool aim_vary(const struct aim *a, struct plan *p, struct prng *dice)
{
	const struct target *chosen[PLAN_STEPS_MAX] = { NULL };
	const size_t n = MIN(p->steps_n, PLAN_STEPS_MAX - STEPS_ADDED - STEPS_APART);
	struct adding adding = { p, dice, 0 };

	for (unsigned times = 1; times <= TIMES_MAX; times++)
		for (const struct target *t = a->targets; t < a->targets + a->targets_n; t++) {
			bool fits = *t->times == times && t->steps < n;

			for (size_t i = t->steps - MIN(t->steps, STEPS_APART);
			     fits && i < t->steps + STEPS_APART; i++)
				fits = !chosen[i];
			if (fits)
				chosen[t->steps] = t;
		}
	/* From the end, so that the earlier steps keep their places. */
	for (size_t i = n; i-- > 0;)
		if (chosen[i])
			add_target(&adding, chosen[i]);
	return adding.at > 0;
}
