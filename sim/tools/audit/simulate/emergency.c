/* Which numbers of a dial plan are emergency numbers, and which of them each caller needs. */
#include "sim/tools/audit/simulate/service.h"

#include <string.h>

#include "sim/tools/audit/output/view.h"

#define GUESSES_MAX	(AUDIT_DIALS_MAX * 3 / 4) /* with the numbers before them */
#define NATIONAL_DIGITS 10

static bool ends_with(const char *text, const char *end)
{
	return strlen(text) >= strlen(end) && !strcmp(text + strlen(text) - strlen(end), end);
}

/* Without its access code. */
static const char *bare(const char *number)
{
	return number + (strlen(number) == 4);
}

bool audit_is_unambiguous(const char *number)
{
	return !strcmp(bare(number), "911") || !strcmp(bare(number), "112");
}

static bool is_literal(const struct audit_pattern *p)
{
	return p->emergency || !strpbrk(p->pattern, "X![?@");
}

/* ---- recognizing them ---------------------------------------------------------------- */

static void add(void *arg, const char *number, enum sim_certainty standing)
{
	struct audit *a = arg;
	struct audit_plan *plan = a->plan;
	struct audit_dial *d = plan->dials;

	while (d < plan->dials + plan->dials_n && strcmp(d->number, number) != 0)
		d++;
	if (d == plan->dials + plan->dials_n) {
		if (plan->dials_n >= (standing == SIM_GUESSED ? GUESSES_MAX : AUDIT_DIALS_MAX)) {
			plan->dropped = sim_memory_text(a->memory, number);
			return;
		}
		plan->dials[plan->dials_n++].number = sim_memory_text(a->memory, number);
	}
	d->emergency = true;
	d->standing = standing > d->standing ? standing : d->standing;
}

static struct audit_dial *find_dial(struct audit_plan *plan, const char *number)
{
	for (size_t i = 0; i < plan->dials_n; i++)
		if (!strcmp(plan->dials[i].number, number))
			return &plan->dials[i];
	return nullptr;
}

/* A caller in an emergency dials 911, although the dial plan has only 9.911. */
static void add_without_access_code(struct audit *a, const struct audit_dial *coded)
{
	const char *number = bare(coded->number);
	struct audit_dial *d = find_dial(a->plan, number);

	if (coded->standing != SIM_CERTAIN || !audit_is_unambiguous(number))
		return;
	if (!strchr("908", *coded->number) || audit_gap(a, nullptr))
		return;
	if (d && (!d->required || d->standing != SIM_GUESSED))
		return;
	add(a, number, SIM_LITERAL);
	d = find_dial(a->plan, number);
	if (d)
		d->implied = true;
}

/* Emergency Responder takes the calls at a route point. */
void audit_add_emergency_numbers(struct audit *a)
{
	for (size_t i = 0; i < a->numbers_n; i++)
		if (!strcmp(a->numbers[i].pattern, "911"))
			add(a, a->numbers[i].pattern, SIM_CERTAIN);
	for (const struct audit_pattern *p = a->plan->patterns;
	     p < a->plan->patterns + a->plan->patterns_n; p++)
		sim_emergency_numbers(&(struct sim_pattern){ p->pattern, p->partition,
							     p->description, p->translation,
							     p->blocked, p->emergency },
				      add, a);
	for (size_t i = 0; i < a->plan->dials_n; i++)
		add_without_access_code(a, &a->plan->dials[i]);
}

void audit_share_emergency_numbers(struct audit *a, const struct audit *other)
{
	for (size_t i = 0; i < other->plan->dials_n; i++)
		if (other->plan->dials[i].standing != SIM_GUESSED)
			add(a, other->plan->dials[i].number, other->plan->dials[i].standing);
}

void audit_add_baseline_numbers(struct audit *a, const json_t *baseline)
{
	AUDIT_EACH (dial, baseline, "dial") {
		const char *number = audit_text(dial, "number");

		if (!audit_flag(dial, "emergency") || find_dial(a->plan, number))
			continue;
		if (!*number || strlen(number) >= DB_DN || number[strspn(number, "0123456789*#+")])
			continue;
		add(a, number, audit_is_unambiguous(number) ? SIM_CERTAIN : SIM_GUESSED);
	}
}

bool audit_is_emergency_number(const struct audit *a, const char *number)
{
	for (size_t i = 0; i < a->plan->dials_n; i++)
		if (!strcmp(a->plan->dials[i].number, number))
			return a->plan->dials[i].standing == SIM_CERTAIN;
	return false;
}

bool audit_is_side_number(const struct audit *a, const struct audit_dial *d)
{
	for (size_t i = 0;
	     d->emergency && !d->required && d->standing == SIM_GUESSED && i < a->plan->dials_n;
	     i++)
		if (a->plan->dials[i].standing == SIM_CERTAIN)
			return true;
	return false;
}

/* A short number, such as 991, or a national one. Tie lines, and the catch-all 9.! of a lab, are neither. */
static bool is_public_route(struct audit *a, const struct audit_pattern *p)
{
	const size_t digits = strlen(audit_instance(a, p->pattern, 0));
	const char *dot = strchr(p->pattern, '.');

	if (p->translation || p->blocked || !*p->target)
		return false;
	return digits >= NATIONAL_DIGITS ||
	       (is_literal(p) && strlen(dot ? dot + 1 : p->pattern) == 3);
}

const char *audit_emergency_doubt(struct audit *a)
{
	const struct audit_plan *plan = a->plan;

	if (plan->dials_n || !plan->callers_n)
		return nullptr;
	for (size_t i = 0; i < plan->patterns_n; i++)
		if (is_public_route(a, &plan->patterns[i]))
			return audit_format(a,
					    "The dial plan routes %s, but no known emergency "
					    "number; add yours, or name it with --dial.",
					    plan->patterns[i].pattern);
	return nullptr;
}

/* ---- calls that only seem to work ---------------------------------------------------- */

static bool is_emergency_route(const struct audit *a, const struct audit_dial *d,
			       const char *target)
{
	for (const struct audit_pattern *p = a->plan->patterns;
	     p < a->plan->patterns + a->plan->patterns_n; p++)
		if (!strcmp(p->target, target) && is_literal(p) &&
		    ends_with(p->pattern, bare(d->number)))
			return true;
	return false;
}

bool audit_is_mangled(const struct audit_call *call)
{
	return call->diverted && call->first_pattern && is_literal(call->first_pattern);
}

/* A phone that lacks the pattern 911 may reach 9.!, which sends 11, or the tie line 9XX. */
void audit_judge_call(const struct audit *a, const struct audit_dial *d, struct audit_call *call)
{
	const struct audit_pattern *p = call->first_pattern;
	const bool has_own = d->standing != SIM_GUESSED;

	if (!d->emergency || call->unchecked || !(call->way || call->ringing_n))
		return;
	if (call->way && audit_is_unambiguous(d->number) &&
	    strlen(call->digits) < AUDIT_DIGITS_MIN) {
		call->diverted = true;
		return;
	}
	if (p && is_literal(p))
		call->unchecked =
			call->way && audit_is_unambiguous(d->number) &&
					!sim_is_known_emergency_number(call->digits)
				? "the dial plan changes the number to one that is not a known "
				  "emergency number"
				: audit_unchecked(a, "schedule", p->partition);
	else if (!p || !call->way)
		call->diverted =
			has_own && call->ringing_n && a->devices[call->ringing[0]].phone_site;
	else if (audit_is_unambiguous(d->number) && !ends_with(call->digits, bare(d->number)))
		call->diverted = true;
	else if (has_own && !is_literal(call->pattern)) {
		call->diverted = !is_emergency_route(a, d, call->pattern->target);
		if (!call->diverted)
			call->unchecked = "they miss the emergency pattern, and only a wildcard "
					  "takes them to its route";
	}
}

/* ---- which numbers a caller needs ---------------------------------------------------- */

static bool is_barred(const struct audit *a, const struct audit_caller *c, size_t dial)
{
	const struct audit_call *call = audit_dial_call(a, audit_healthy(a), c, dial);

	return (call->diverted && !audit_is_mangled(call)) ||
	       (!call->forwards_n && !call->unchecked &&
		(call->blocked ||
		 (call->unmatched && !(call->first_pattern && is_literal(call->first_pattern)))));
}

/* Whether some caller has the number but not the other one, as in another country. */
static bool are_apart(const struct audit *a, size_t dial, size_t other)
{
	for (const struct audit_caller *c = a->plan->callers;
	     c < a->plan->callers + a->plan->callers_n; c++)
		if (!is_barred(a, c, dial) && is_barred(a, c, other))
			return true;
	return false;
}

/* Whether a caller that has only the other number is served. A guess never replaces a literal number,
 * nor does 9911, which needs an access code, replace 911. */
static enum audit_need replacement(const struct audit *a, size_t dial, size_t other)
{
	const struct audit_dial *d = &a->plan->dials[dial], *o = &a->plan->dials[other];

	if (!d->emergency || d->required || !o->emergency || !strcmp(o->number + 1, d->number) ||
	    (o->standing == SIM_GUESSED && d->standing != SIM_GUESSED))
		return AUDIT_NEEDED;
	if (d->implied && bare(o->number) != o->number)
		return AUDIT_NEEDED;
	if (o->standing == SIM_GUESSED)
		return AUDIT_PERHAPS_REPLACED;
	if (!strcmp(d->number + 1, o->number) ||
	    (d->standing != SIM_CERTAIN && o->standing == SIM_CERTAIN))
		return AUDIT_REPLACED;
	return o->standing == SIM_CERTAIN &&
			       (!audit_is_unambiguous(d->number) || are_apart(a, dial, other))
		       ? AUDIT_REPLACED
		       : AUDIT_PERHAPS_REPLACED;
}

void audit_find_needs(struct audit *a)
{
	struct audit_plan *plan = a->plan;

	plan->needs = audit_alloc(a, plan->callers_n * plan->dials_n, 1);
	for (size_t dial = 0; dial < plan->dials_n; dial++)
		for (size_t other = 0; other < plan->dials_n; other++) {
			const enum audit_need need = replacement(a, dial, other);

			for (size_t i = 0; need != AUDIT_NEEDED && i < plan->callers_n; i++) {
				uint8_t *best = &plan->needs[i * plan->dials_n + dial];

				if (need > *best && is_barred(a, &plan->callers[i], dial) &&
				    !is_barred(a, &plan->callers[i], other))
					*best = (uint8_t)need;
			}
		}
}
