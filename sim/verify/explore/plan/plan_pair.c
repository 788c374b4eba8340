#include "sim/verify/explore/plan/plan_pair.h"

#include <string.h>

#include "sim/verify/explore/plan/plan_private.h"

#define ON(target) (1u << FAULT_ON_##target)
#define SERVERS	   (ON(PROGRAM) | ON(NODE) | ON(PAIR))
#define STRIDE	   37 /* a prime above any number of faults, so that it skips no cell */

static const struct subject {
	const char *name;
	unsigned targets;
	bool cuts_only; /* its links cannot be slowed or dropped */
} subjects[PAIR_SUBJECTS] = {
	[PAIR_PHONE] = { "phone", SERVERS | ON(PHONE) | ON(CALLMANAGER), 0 },
	[PAIR_GATEWAY] = { "gateway", SERVERS | ON(PHONE) | ON(SITE), true },
	[PAIR_SRST] = { "srst", ON(PROGRAM) | ON(SITE), 0 },
	[PAIR_DEVICE] = { "cti-device", SERVERS, 0 },
	[PAIR_PROVIDER] = { "provider", SERVERS | ON(SERVICE), 0 },
	[PAIR_APPLICATION] = { "application", ON(PROGRAM), 0 },
	[PAIR_LIST] = { "hunt-or-route-list", SERVERS, 0 },
	[PAIR_REPLICA] = { "replica", SERVERS | ON(DATABASE), true },
	[PAIR_TRUNK] = { "trunk", SERVERS | ON(DATAGRAMS), true },
	[PAIR_OUTSIDE_PHONE] = { "outside-phone", SERVERS | ON(PHONE), true },
};

const char *plan_subject_name(enum plan_subject subject)
{
	return subjects[subject].name;
}

/* A wrong clock starts no recovery, and an internal fault cannot be planned for a given time. */
static bool applies(const struct subject *subject, enum sim_fault_kind kind)
{
	const struct sim_fault_def *def = sim_fault_def(kind);

	if (def->role != FAULT_BEGINS || !*sim_fault_command(kind) ||
	    def->properties & (FAULT_SKEWS | FAULT_INTERNAL) ||
	    !(subject->targets >> def->target & 1))
		return false;
	if (def->properties & FAULT_HIDES_CHANGES)
		return subject->targets & ON(DATABASE);
	return def->target != FAULT_ON_PAIR || !subject->cuts_only ||
	       def->properties & FAULT_DIVIDES;
}

unsigned plan_subject_faults(enum plan_subject subject, enum sim_fault_kind faults[FAULT_KINDS])
{
	unsigned n = 0;

	for (enum sim_fault_kind kind = FAULT_NONE + 1; kind < FAULT_KINDS; kind++)
		if (applies(&subjects[subject], kind))
			faults[n++] = kind;
	return n;
}

struct plan_cell plan_cell_at(enum plan_subject subject, uint64_t turn)
{
	enum sim_fault_kind faults[FAULT_KINDS];
	const uint64_t n = plan_subject_faults(subject, faults);
	uint64_t at;

	if (!n)
		return (struct plan_cell){ 0 };
	at = turn % (n * n) * STRIDE % (n * n);
	return (struct plan_cell){ subject, faults[at / n], faults[at % n] };
}

/* Returns how many arguments name the target. */
static unsigned name_target(struct plan_step *step, enum sim_fault_target target,
			    const struct plan_targets *t, const char *server)
{
	const int node_n = (int)strcspn(server, ":");
	const bool of_node = target == FAULT_ON_NODE || target == FAULT_ON_CALLMANAGER ||
			     target == FAULT_ON_SERVICE;

	if (target == FAULT_ON_DATABASE || target == FAULT_ON_DATAGRAMS)
		return 0;
	snprintf(step->args[0], PLAN_ARG_SIZE, "%.*s", of_node ? node_n : SIM_NAME_SIZE,
		 target == FAULT_ON_SITE    ? t->site
		 : target == FAULT_ON_PHONE ? t->device
		 : target == FAULT_ON_PAIR  ? t->client
					    : server);
	if (target != FAULT_ON_PAIR && target != FAULT_ON_SERVICE)
		return 1;
	snprintf(step->args[1], PLAN_ARG_SIZE, "%s", of_node ? server + node_n + 1 : server);
	return 2;
}

bool plan_pair_step(struct plan_steps *s, enum sim_fault_kind kind, const struct plan_targets *t,
		    unsigned server, bool repair)
{
	const struct sim_fault_def *def = sim_fault_def(kind);
	struct plan *p = s->d->plan;
	const size_t before = p->steps_n;
	struct plan_step *step = &p->steps[before];

	if (repair && !def->end)
		return false;
	plan_add(s, SIM_ON_CLUSTER, "", sim_fault_command(repair ? def->end : kind), NULL);
	if (p->steps_n == before)
		return false;
	for (unsigned i = name_target(step, def->target, t, t->servers[server]);
	     i < sim_verb_args(step->verb); i++) {
		const struct sim_arg *arg = &step->verb->args[i];

		if (arg->type == SIM_ARG_TIME && arg->use == SIM_NEEDED)
			snprintf(step->args[i], PLAN_ARG_SIZE, repair ? "0" : "%ums",
				 1 + plan_roll(&s->dice, def->values ? 1000 : 8000));
		else if ((arg->type == SIM_ARG_COUNT || arg->type == SIM_ARG_ORDINAL) && !repair)
			snprintf(step->args[i], PLAN_ARG_SIZE, "%u",
				 1 + plan_roll(&s->dice, def->values ? 20 : 3));
		else if (!strcmp(arg->name, "no-wait"))
			strcpy(step->args[i], "true");
	}
	return true;
}
