/* Delta debugging: of the steps first, larger pieces before single ones, then of the cluster, then of the
 * waits between the steps that are left. */
#include "sim/verify/explore/shrink_private.h"

#include <signal.h>
#include <stdlib.h>
#include <string.h>
#include <sys/wait.h>
#include <unistd.h>

#include "sim/base/job.h"
#include "sim/verify/invariants/proof.h"

#define STEP_RUNS 400
#define WAIT_RUNS 300
#define LONG_LIFE 20000 /* signals */
#define MS_NS	  1000000LL

/* What ends the process is tried in another one. */
static bool kills(struct trial *t)
{
	int status = 0;
	pid_t pid = fork();

	if (pid == 0) {
		trial_run(t);
		_exit(0);
	}
	return pid > 0 && waitpid(pid, &status, 0) == pid && WIFSIGNALED(status) &&
	       WTERMSIG(status) != SIGPROF;
}

bool shrink_still_fails(struct shrinking *s, const struct plan *plan, bool *failed)
{
	struct trial t = { .plan = plan, .failed = failed, .mutants = s->mutants };

	s->runs++;
	if (*sim_job_signal && !failed) /* keep the shortest plan so far */
		return false;
	if (s->rule == WATCH_CRASH)
		return kills(&t);
	trial_run(&t);
	s->runs += (unsigned)(t.signals / LONG_LIFE); /* it counts for several */
	return t.breach.broken && t.breach.rule == s->rule;
}

/* Takes the plan over if it fails as it should. */
static bool settle(struct shrinking *s, const struct plan *try)
{
	if (!shrink_still_fails(s, try, NULL))
		return false;
	*s->plan = *try;
	return true;
}

/* ---- steps --------------------------------------------------------------------------- */

/* Before step i; behind the last one, before rest. */
static int64_t *wait_of(struct plan *p, size_t i)
{
	return i < p->steps_n ? &p->steps[i].after_ns : &p->rest_ns;
}

void shrink_remove_steps(struct plan *p, size_t from, size_t n)
{
	int64_t wait_ns = 0;

	for (size_t i = from; i < from + n; i++)
		wait_ns += p->steps[i].after_ns;
	p->steps_n -= n;
	memmove(&p->steps[from], &p->steps[from + n], (p->steps_n - from) * sizeof(p->steps[0]));
	*wait_of(p, from) += wait_ns;
}

/* Leaves out up to `piece` steps from `from` on, if it can. Returns where the next piece begins. */
static size_t leave_out(struct shrinking *s, size_t from, size_t piece, bool *less)
{
	struct plan try = *s->plan;
	size_t n = try.steps_n - from < piece ? try.steps_n - from : piece;

	shrink_remove_steps(&try, from, n);
	if (!settle(s, &try))
		return from + n;
	*less = true;
	return from;
}

static void without_failed(struct shrinking *s)
{
	bool failed[PLAN_STEPS_MAX] = { false };
	struct plan try = *s->plan;

	if (!shrink_still_fails(s, s->plan, failed))
		return;
	for (size_t i = try.steps_n; i > 0; i--)
		if (failed[i - 1])
			shrink_remove_steps(&try, i - 1, 1);
	if (try.steps_n < s->plan->steps_n)
		settle(s, &try);
}

static void fewer_steps(struct shrinking *s)
{
	for (size_t piece = (s->plan->steps_n + 1) / 2; piece && s->runs < STEP_RUNS;) {
		bool less = false;

		for (size_t from = 0; from < s->plan->steps_n && s->runs < STEP_RUNS;)
			from = leave_out(s, from, piece, &less);
		if (piece == 1 && !less)
			break;
		piece = piece > 1 ? piece / 2 : 1;
	}
}

/* ---- waits --------------------------------------------------------------------------- */

static bool no_wait(struct shrinking *s, size_t from, size_t piece)
{
	struct plan try = *s->plan;
	int64_t sum = 0;

	for (size_t i = from; i < from + piece && i <= try.steps_n; i++) {
		sum += *wait_of(&try, i);
		*wait_of(&try, i) = 0;
	}
	return sum == 0 || settle(s, &try);
}

static bool wait_for(struct shrinking *s, size_t i, int64_t ns)
{
	struct plan try = *s->plan;

	*wait_of(&try, i) = ns;
	return settle(s, &try);
}

/* The first of these that does, or the next whole second, tenth, hundredth, millisecond. */
static void round_wait(struct shrinking *s, size_t i)
{
	static const int64_t ms[] = { 1, 10, 100, 500, 1000, 2000, 5000, 10000, 20000, 30000 };
	int64_t is = *wait_of(s->plan, i);

	for (size_t k = 0; k < sizeof(ms) / sizeof(ms[0]) && ms[k] * MS_NS < is; k++)
		if (wait_for(s, i, ms[k] * MS_NS))
			return;
	for (int64_t unit = 1000 * MS_NS; unit >= MS_NS && s->runs < WAIT_RUNS; unit /= 10)
		if (is % unit == 0 || wait_for(s, i, is + unit - is % unit) ||
		    (is > unit && wait_for(s, i, is - is % unit)))
			return;
}

static void shorter_waits(struct shrinking *s)
{
	size_t n = s->plan->steps_n + 1;

	s->runs = 0;
	for (size_t piece = n; piece && s->runs < WAIT_RUNS; piece /= 2)
		for (size_t from = 0; from < n && s->runs < WAIT_RUNS; from += piece)
			no_wait(s, from, piece);
	for (size_t i = 0; i < n && s->runs < WAIT_RUNS; i++)
		if (*wait_of(s->plan, i))
			round_wait(s, i);
}

/* A scenario is checked from its c:rest on, so it must get there before a late recovery. */
static void stop_at_deadline(struct shrinking *s)
{
	struct trial t = { .plan = s->plan, .mutants = s->mutants };
	struct plan try = *s->plan;

	if ((s->rule < WATCH_LINK_RETURNS || s->rule > WATCH_SRST_LEAVES) && s->rule != WATCH_WHY)
		return;
	trial_run(&t);
	try.steps_n = t.steps_done;
	try.rest_ns = (t.waited_ns + 999) / 1000 * 1000;
	if (t.waited_ns >= 0)
		settle(s, &try);
}

/* A trial ends at its violation, but a scenario would go on to steps that may be impossible. */
static void without_unreached(struct shrinking *s)
{
	struct trial t = { .plan = s->plan, .mutants = s->mutants };
	struct plan try = *s->plan;

	if (s->rule == WATCH_CRASH)
		return;
	trial_run(&t);
	if (t.steps_done >= try.steps_n)
		return;
	try.rest_ns = try.steps[t.steps_done].after_ns;
	try.steps_n = t.steps_done;
	settle(s, &try);
}

void shrink_failed(struct plan *plan, enum watch_rule rule, struct mutant_set mutants)
{
	struct shrinking s = { .plan = plan, .rule = rule, .mutants = mutants };

	without_failed(&s);
	without_unreached(&s);
	stop_at_deadline(&s);
}

void shrink_plan(struct plan *plan, enum watch_rule rule, struct mutant_set mutants)
{
	struct shrinking s = { .plan = plan, .rule = rule, .mutants = mutants };

	without_failed(&s);
	if (rule >= WATCH_TRUNK_STATUS &&
	    rule <= WATCH_HUNT_ENDS) /* any other change would make the predictions wrong */
		return;
	if (rule == WATCH_WHY) /* it is checked after some steps, but always at the end */
		stop_at_deadline(&s);
	fewer_steps(&s);
	shrink_cluster(&s);
	shorter_waits(&s);
	without_failed(&s);
	stop_at_deadline(&s);
}

/* ---- the scenario -------------------------------------------------------------------- */

static void write_time(FILE *out, int64_t ns)
{
	if (ns == 0)
		return;
	if (ns % 1000000000 == 0)
		fprintf(out, "advance \"%llds\"\n", (long long)(ns / 1000000000));
	else if (ns % 1000000 == 0)
		fprintf(out, "advance \"%lldms\"\n", (long long)(ns / 1000000));
	else
		fprintf(out, "advance \"%lldus\"\n", (long long)(ns / 1000));
}

static void write_app(FILE *out, const struct plan_app *a)
{
	fprintf(out,
		"local %s = c:app(\"%s\", { user = \"%s\", heartbeat = \"%ds\", ctimanagers = {",
		a->name, a->name, a->user, a->heartbeat_s);
	for (size_t i = 0; i < a->managers_n; i++)
		fprintf(out, "%s \"%s\"", i ? "," : "", a->managers[i]);
	fprintf(out, " }, ");
	if (a->extended)
		fputs("extended = true, ", out);
	if (a->tapi)
		fputs("kind = \"TAPI\", ", out);
	if (*a->key)
		fprintf(out, "key = \"%s\", ", a->key);
	if (a->wrong_password)
		fprintf(out, "password = \"guess\", ");
	fprintf(out, "wait = false })\n");
}

/* A name of Lua: "one-way" is one_way there. */
static void put_option(FILE *out, const char *name)
{
	for (; *name; name++)
		fputc(*name == '-' ? '_' : *name, out);
	fputs(" = ", out);
}

/* Options stand in a table behind the other arguments. */
static void write_args(FILE *out, const struct plan_step *s)
{
	bool options = false;
	bool first = true;

	fputc('(', out);
	for (int pass = 0; pass < 2; pass++)
		for (unsigned i = 0; i < sim_verb_args(s->verb) && i < PLAN_ARGS_MAX; i++) {
			const struct sim_arg *a = &s->verb->args[i];

			if (!*s->args[i] || (a->use >= SIM_OPTION) != (pass == 1))
				continue;
			fputs(first ? "" : ", ", out);
			if (pass == 1 && !options)
				fputs("{ ", out);
			options = options || pass == 1;
			first = false;
			if (pass == 1)
				put_option(out, a->name);
			if (a->type == SIM_ARG_FLAG)
				fputs("true", out);
			else
				fprintf(out, strchr(s->args[i], '"') ? "[=[%s]=]" : "\"%s\"",
					s->args[i]);
		}
	fputs(options ? " })\n" : ")\n", out);
}

static void write_step(FILE *out, const struct plan_step *s)
{
	if (s->verb->run == sim_do_rest)
		fputs("c:predicted(\"SERVICE_WORKS\", \"" PROOF_FAULTS_STAY "\")\n", out);
	switch (s->verb->subject) {
	case SIM_ON_CLUSTER:
		fprintf(out, "c:%s", s->verb->name);
		break;
	case SIM_ON_PHONE:
		fprintf(out, "c:phone(\"%s\"):%s", s->subject, s->verb->name);
		break;
	case SIM_ON_APP:
		fprintf(out, "%s:%s", s->subject, s->verb->name);
		break;
	default:
		fprintf(out, "c:app(\"%s\"):%s", s->subject, s->verb->name);
		break;
	}
	write_args(out, s);
}

void shrink_write(const struct plan *plan, const struct watch_breach *breach, bool prove, FILE *out)
{
	fprintf(out, "-- %s: %s.\n-- Found by exploration, seed %llu: %s.\n",
		watch_rule_clause(breach->rule), watch_rule_def(breach->rule)->text,
		(unsigned long long)plan->seed, breach->text);
	fputs("strict(false) -- random actions can be refused\n", out);
	fprintf(out, "local c = cluster([[\n%s]], { seed = \"%llu\", speed = %d })\n", plan->source,
		(unsigned long long)plan->seed, plan->speed);
	for (size_t i = 0; i < plan->apps_n; i++)
		write_app(out, &plan->apps[i]);
	fputc('\n', out);
	for (size_t i = 0; i < plan->steps_n; i++) {
		write_time(out, plan->steps[i].after_ns);
		write_step(out, &plan->steps[i]);
	}
	write_time(out, plan->rest_ns);
	fputs(breach->rule == WATCH_WHY || (breach->rule == WATCH_CALL_REASON && !prove)
		      ? "c:rest({ why = true })\n"
	      : prove ? "c:rest({ prove = true })\n"
		      : "c:rest()\n",
	      out);
}
