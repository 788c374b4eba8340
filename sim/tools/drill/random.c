/* The rows of `drill --random`: their steps, and the search for the shortest sequence that fails. */
#include "sim/tools/drill/drill.h"

#include <string.h>

#include "common/base/checked.h"
#include "common/base/same_text.h"
#include "sim/base/lua_text.h"
#include "sim/base/output.h"
#include "sim/verify/explore/plan/plan.h"

#define STEPS_MAX   12
#define PAUSE_MS    1200  /* at most, unless the planner wants more */
#define CALLING_MS  3000  /* callers are active for at most this much of a pause */
#define DETECTED_MS 70000 /* until a silent fault has been detected */
#define ROUNDS_MAX  8
#define SHRUNK_MAX  3 /* failures, each with another cause */
#define TRIALS_MAX  (2 * STEPS_MAX + 5)
#define ALL_STEPS   ((1U << STEPS_MAX) - 1)

struct step {
	enum sim_fault_kind kind;
	bool repairs, one_way;
	char a[SIM_NAME_SIZE], b[SIM_NAME_SIZE], delay[24];
	unsigned pause_ms; /* after it */
};

struct sequence {
	struct step steps[STEPS_MAX];
	size_t n;
};

/* ---- steps ---- */

static void draw(const struct drill *d, const struct drill_row *row, struct sequence *q)
{
	const struct sim_node *nodes[SIM_TOPOLOGY_NODES];
	struct plan *plan = checked_calloc(1, sizeof(*plan));
	const size_t n = drill_used_nodes(d, row, nodes);
	unsigned active[2] = { 0, 0 };
	struct prng dice;

	for (unsigned i = 0; i < n; i++) {
		active[0] = same_text(nodes[i]->name, row->callmanager) ? i : active[0];
		active[1] = same_text(nodes[i]->name, row->ctimanager) ? i : active[1];
	}
	plan_draw_outages(plan, row->seed, nodes, n, active, "app:drill", STEPS_MAX);
	prng_key(&dice, row->seed, "drill", "pauses");
	for (q->n = 0; q->n < plan->steps_n; q->n++) {
		const struct plan_step *from = &plan->steps[q->n];
		const enum sim_fault_kind kind = sim_verb_fault(from->verb);
		const struct sim_fault_def *def = sim_fault_def(kind);
		struct step *s = &q->steps[q->n];

		*s = (struct step){ .kind = kind, .repairs = def->role == FAULT_ENDS };
		snprintf(s->a, sizeof(s->a), "%.*s", SIM_NAME_SIZE - 1, from->args[0]);
		if (def->target == FAULT_ON_PAIR)
			snprintf(s->b, sizeof(s->b), "%.*s", SIM_NAME_SIZE - 1, from->args[1]);
		if (kind == FAULT_SLOW) {
			snprintf(s->delay, sizeof(s->delay), "%.23s", from->args[2]);
			s->repairs = !sim_time_parse(s->delay);
		}
		s->one_way = (kind == FAULT_CUT || kind == FAULT_DROP_LINK) && *from->args[2];
		s->pause_ms = (unsigned)(from->after_ns / 1000000);
		if (prng_below(&dice, 4))
			s->pause_ms += (unsigned)prng_below(&dice, PAUSE_MS);
		if ((def->properties & FAULT_DIVIDES) && prng_below(&dice, 2))
			s->pause_ms += DETECTED_MS;
	}
	free(plan);
}

static bool is_same_target(const struct step *x, const struct step *y)
{
	return (!strcmp(x->a, y->a) && !strcmp(x->b, y->b)) ||
	       (!strcmp(x->a, y->b) && !strcmp(x->b, y->a));
}

/* Returns the chosen steps that are possible after those before them, and sets *lasting to the faults that
 * have not ended. Both have a bit for each step. */
static unsigned possible(const struct sequence *q, unsigned chosen, unsigned *lasting)
{
	unsigned result = 0;

	*lasting = 0;
	for (size_t i = 0; i < q->n; i++) {
		const struct step *s = &q->steps[i];
		unsigned ends = 0;
		bool blocked = !(chosen >> i & 1);

		for (size_t k = 0; k < i; k++) {
			const struct step *old = &q->steps[k];
			const struct sim_fault_def *def = sim_fault_def(old->kind);

			if (!(*lasting >> k & 1))
				continue;
			if (is_same_target(s, old) &&
			    (s->repairs ? def->end == s->kind
					: old->kind == FAULT_FREEZE && (s->kind == FAULT_KILL ||
									s->kind == FAULT_RESTART)))
				ends |= 1U << k;
			else if (is_same_target(s, old)
					 ? !s->repairs
					 : *s->b && !s->repairs &&
						   (def->properties & FAULT_STOPS) &&
						   (!strcmp(old->a, s->a) || !strcmp(old->a, s->b)))
				blocked = true;
		}
		if (blocked || (s->repairs && !ends))
			continue;
		result |= 1U << i;
		*lasting &= ~ends;
		if (!s->repairs && sim_fault_def(s->kind)->end)
			*lasting |= 1U << i;
	}
	return result;
}

static bool starts_server(const struct step *s)
{
	return s->kind == FAULT_START || s->kind == FAULT_RESTART;
}

static void write_step(const struct step *s, FILE *f)
{
	sim_lua_print(f, "c:$(\"$\"", sim_fault_command(s->kind), s->a);
	if (*s->b)
		sim_lua_print(f, ", \"$\"", s->b);
	if (*s->delay)
		sim_lua_print(f, ", \"$\"", s->delay);
	if (s->one_way)
		fputs(", { one_way = true }", f);
	if (starts_server(s))
		fputs(", " DRILL_NO_WAIT, f);
	fputs(")\n", f);
}

/* Calls throughout the minutes of an outage would cost much and show nothing new. */
static void write_pause(const struct step *s, FILE *f)
{
	if (starts_server(s))
		fputs("p:waits()\n", f);
	if (s->pause_ms <= CALLING_MS) {
		fprintf(f, "p:idles \"%ums\"\n", s->pause_ms);
		return;
	}
	fprintf(f, "p:idles \"%ums\"\np:waits \"%ums\"\np:idles \"%ums\"\n", CALLING_MS / 2,
		s->pause_ms - CALLING_MS, CALLING_MS / 2);
}

void drill_write_steps(const struct drill *d, const struct drill_row *row, FILE *f)
{
	struct sequence q;
	unsigned lasting, steps;

	draw(d, row, &q);
	steps = possible(&q, row->steps, &lasting);
	for (size_t i = 0; i < q.n; i++)
		if (steps >> i & 1) {
			write_step(&q.steps[i], f);
			write_pause(&q.steps[i], f);
		}
	fputs(lasting ? "\n-- Repair what is left.\n" : "", f);
	for (size_t i = 0; i < q.n; i++)
		if (lasting >> i & 1) {
			struct step repair = q.steps[i];

			repair.kind = sim_fault_def(repair.kind)->end;
			repair.one_way = false;
			if (*repair.delay)
				strcpy(repair.delay, "0");
			write_step(&repair, f);
		}
}

json_t *drill_steps_json(const struct drill *d, const struct drill_row *row, unsigned chosen)
{
	json_t *list = json_array();
	struct sequence q;
	unsigned lasting, steps;

	draw(d, row, &q);
	steps = possible(&q, chosen, &lasting);
	for (const struct step *s = q.steps; s < q.steps + q.n; s++)
		if (steps >> (s - q.steps) & 1)
			json_array_append_new(list, json_sprintf("%s %s%s%s%s%s%s",
								 sim_fault_command(s->kind), s->a,
								 *s->b ? " " : "", s->b,
								 *s->delay ? " " : "", s->delay,
								 s->one_way ? " --one-way" : ""));
	return list;
}

void drill_select_random(struct drill *d, unsigned n, uint64_t seed)
{
	free(d->rows);
	d->rows = checked_calloc(n, sizeof(*d->rows));
	for (d->rows_n = 0; d->rows_n < n; d->rows_n++) {
		struct drill_row *row = &d->rows[d->rows_n];

		*row = (struct drill_row){ .title = "Random faults occur during continuous calls.",
					   .kind = DRILL_RANDOM,
					   .seed = seed + d->rows_n,
					   .steps = ALL_STEPS };
		snprintf(row->name, sizeof(row->name), "random-%llu",
			 (unsigned long long)row->seed);
	}
}

/* ---- shrinking ---- */

struct trials {
	struct drill_row rows[TRIALS_MAX];
	size_t n;
};

static void add_trial(struct trials *t, const struct drill_row *row, unsigned steps)
{
	struct drill_row *trial = &t->rows[t->n];

	*trial = *row;
	trial->steps = steps;
	trial->path = NULL;
	trial->result = (struct series_result){ 0 };
	snprintf(trial->name, sizeof(trial->name), "%.28s-%u", row->name, (unsigned)++t->n % 100);
}

static void add_shorter(struct trials *t, const struct drill_row *row, const struct sequence *q,
			unsigned best, unsigned chosen)
{
	unsigned lasting;
	const unsigned steps = possible(q, best & chosen, &lasting);

	for (size_t i = 0; i < t->n; i++)
		if (t->rows[i].steps == steps)
			return;
	if (steps && steps != best)
		add_trial(t, row, steps);
}

/* The first two trials repeat the best sequence so far. common: the steps that all failing trials of the
 * last round had. */
static void plan_trials(struct trials *t, const struct drill_row *row, const struct sequence *q,
			unsigned best, unsigned common, bool first)
{
	const unsigned half = (1U << q->n / 2) - 1;

	t->n = 0;
	add_trial(t, row, best);
	add_trial(t, row, best);
	add_shorter(t, row, q, best, common);
	add_shorter(t, row, q, best, half);
	add_shorter(t, row, q, best, ~half);
	for (size_t i = 0; i < q->n; i++) {
		add_shorter(t, row, q, best, first ? 1U << i : ~(1U << i));
		if (first)
			add_shorter(t, row, q, best, i % 2 ? 7U << (i - 1) : ~(3U << i));
	}
}

static bool fails_alike(const struct drill_row *trial, const struct drill_row *row)
{
	return trial->result.verdict == SIM_FAILED &&
	       !strcmp(drill_text(trial, "code"), drill_text(row, "code"));
}

/* A sequence counts once it has failed in two rounds. */
static int shrink(struct drill *d, drill_runner *run, struct drill_row *row, struct sim_error *err)
{
	struct trials *t = checked_calloc(1, sizeof(*t));
	struct sequence q;
	unsigned lasting, best, common = ALL_STEPS;
	int status = 0;

	draw(d, row, &q);
	best = possible(&q, ALL_STEPS, &lasting);
	for (int round = 0; best && round < ROUNDS_MAX && status == 0 && !drill_stopped(d);
	     round++) {
		unsigned shorter = 0;

		snprintf(d->shrinking, sizeof(d->shrinking), "shrinking %s from %d steps",
			 row->name, __builtin_popcount(best));
		plan_trials(t, row, &q, best, common, round == 0);
		common = ALL_STEPS;
		status = run(d, t->rows, t->n, err);
		for (size_t i = 0; i < t->n; i++) {
			const unsigned steps = t->rows[i].steps;

			common &= fails_alike(&t->rows[i], row) ? steps : ALL_STEPS;
			if (fails_alike(&t->rows[i], row) && steps == best)
				row->shortest = best;
			else if (fails_alike(&t->rows[i], row) &&
				 (!shorter ||
				  __builtin_popcount(steps) < __builtin_popcount(shorter)))
				shorter = steps;
		}
		row->tried = row->tried || !drill_stopped(d);
		drill_free_rows(t->rows, t->n);
		/* No trial of the first round lacks just one step. */
		best = shorter							     ? shorter
		       : round == 0 && row->shortest && __builtin_popcount(best) > 2 ? best
										     : 0;
	}
	*d->shrinking = '\0';
	free(t);
	return status;
}

static int save_shortest(const struct drill *d, struct drill_row *row, struct sim_error *err)
{
	struct drill_row shortest = *row;
	int status;

	shortest.steps = row->shortest;
	snprintf(shortest.name, sizeof(shortest.name), "%.28s-shortest", row->name);
	status = drill_save(d, &shortest, d->scenarios, err);
	row->shortest_path = shortest.path;
	return status;
}

int drill_shrink(struct drill *d, drill_runner *run, struct sim_error *err)
{
	unsigned shrunk = 0;

	for (struct drill_row *row = d->rows; row < d->rows + d->rows_n && shrunk < SHRUNK_MAX;
	     row++) {
		const struct drill_row *same = d->rows;

		while (same < row && !(same->shortest && fails_alike(same, row)))
			same++;
		/* An application that fails before the first fault has no sequence. */
		if (row->kind != DRILL_RANDOM || row->result.verdict != SIM_FAILED ||
		    !drill_finding(row, "code") || !drill_finding(row, "faulted") || same < row)
			continue;
		shrunk++;
		if (shrink(d, run, row, err) < 0 ||
		    (row->shortest && save_shortest(d, row, err) < 0))
			return -1;
	}
	return 0;
}
