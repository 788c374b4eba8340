/* The results of the test calls. A failure stores only those that it changes. */
#include "sim/tools/audit/simulate/service.h"

#include <stdlib.h>

#include "sim/tools/audit/simulate/media.h"
#include "sim/tools/audit/simulate/sites.h"

size_t audit_first_dialed(const struct audit *a)
{
	return 2 * (a->numbers_n + a->pilots_n);
}

size_t audit_first_ability(const struct audit *a)
{
	return audit_first_dialed(a) + a->plan->callers_n * a->plan->dials_n;
}

size_t audit_first_service(const struct audit *a)
{
	return audit_first_ability(a) + a->plan->callers_n * a->plan->abilities_n;
}

size_t audit_calls_n(const struct audit *a)
{
	return audit_first_service(a) + a->plan->services_n;
}

size_t audit_dial_index(const struct audit *a, const struct audit_caller *c, size_t dial)
{
	return audit_first_dialed(a) + (size_t)(c - a->plan->callers) * a->plan->dials_n + dial;
}

const struct audit_caller *audit_dialer(const struct audit *a, size_t index)
{
	const struct audit_plan *plan = a->plan;

	if (index < audit_first_dialed(a) || index >= audit_first_service(a))
		return NULL;
	return index < audit_first_ability(a)
		       ? &plan->callers[(index - audit_first_dialed(a)) / plan->dials_n]
		       : &plan->callers[(index - audit_first_ability(a)) / plan->abilities_n];
}

static int by_index(const void *index, const void *change)
{
	const size_t left = *(const size_t *)index,
		     right = ((const struct audit_change *)change)->index;

	return (left > right) - (left < right);
}

const struct audit_call *audit_call_in(const struct audit *a, const struct audit_state *s,
				       size_t index)
{
	const struct audit_change *change =
		s == audit_healthy(a)
			? NULL
			: bsearch(&index, s->changes, s->changes_n, sizeof(*change), by_index);

	return change ? &change->call : &audit_healthy(a)->changes[index].call;
}

const struct audit_call *audit_number_call(const struct audit *a, const struct audit_state *s,
					   size_t number, bool external)
{
	return audit_call_in(a, s, number + (external ? a->numbers_n + a->pilots_n : 0));
}

const struct audit_call *audit_dial_call(const struct audit *a, const struct audit_state *s,
					 const struct audit_caller *c, size_t dial)
{
	return audit_call_in(a, s, audit_dial_index(a, c, dial));
}

const struct audit_call *audit_service_call(const struct audit *a, const struct audit_state *s,
					    size_t i)
{
	return audit_call_in(a, s, audit_first_service(a) + i);
}

const char *audit_call_doubt(const struct audit *a, size_t index)
{
	AUDIT_EACH_FAILURE (f, a->changed_by[index])
		if (audit_call_in(a, f->state, index)->unchecked)
			return audit_call_in(a, f->state, index)->unchecked;
	return NULL;
}

const char *audit_number_doubt(const struct audit *a, size_t number)
{
	const char *doubt = audit_call_doubt(a, number);

	return doubt ? doubt : audit_call_doubt(a, a->numbers_n + a->pilots_n + number);
}

enum audit_reach audit_reach(const struct audit *a, const struct audit_state *s,
			     const struct audit_caller *c, size_t device, size_t dial)
{
	const size_t index = audit_dial_index(a, c, dial);
	const struct audit_call *call = audit_call_in(a, s, index);

	if (a->plan->needs[index - audit_first_dialed(a)] != AUDIT_NEEDED)
		return AUDIT_NOT_DIALABLE;
	if (!audit_at(a, s, device))
		return audit_in_srst(a, s, device) ? AUDIT_IN_SRST : AUDIT_NO_SERVICE;
	if (call->unchecked)
		return AUDIT_UNKNOWN;
	return (call->ringing_n || call->way) && !call->diverted && !call->lacks ? AUDIT_WORKS
										 : AUDIT_FAILS;
}

/* ---- which failure can change which call --------------------------------------------- */

static void depends_on_site(struct audit *a, size_t index, const struct audit_site *site)
{
	if (audit_is_branch(site))
		audit_add_index(a, &site->wan->calls, index);
}

static void depends_on_media(struct audit *a, size_t index, const struct audit_end *end)
{
	if (!audit_call_in(a, audit_healthy(a), index)->needs_media)
		return;
	AUDIT_EACH_INDEX (i, &end->usable) {
		depends_on_site(a, index, a->resources[i].site);
		if (a->resources[i].failure)
			audit_add_index(a, &a->resources[i].failure->calls, index);
	}
}

/* A call can change only where it starts, rings, leaves or gets a media resource. A forward on the way does not need the phone
 * that it is set on. */
void audit_find_affected_calls(struct audit *a)
{
	const struct audit_plan *plan = a->plan;
	const size_t services = audit_first_service(a);

	for (size_t i = 0; i < audit_calls_n(a) - plan->forwards_n; i++) {
		const struct audit_call *call = audit_call_in(a, audit_healthy(a), i);
		const struct audit_caller *c =
			i >= services ? plan->services[i - services].caller : audit_dialer(a, i);

		if (c) {
			depends_on_site(a, i, c->site);
			depends_on_media(a, i, a->devices[c->devices[0]].end);
		}
		for (size_t k = 0; k < call->ringing_n && k < AUDIT_RINGING_MAX; k++) {
			const struct audit_device *d = &a->devices[call->ringing[k]];

			depends_on_site(a, i, d->phone_site);
			depends_on_media(a, i, d->end);
			if (audit_dialer(a, i) && !d->phone_site && d->owner && d->owner->death)
				audit_add_index(a, &d->owner->death->calls, i);
		}
		AUDIT_EACH_WAY (way, a, call) {
			depends_on_site(a, i, way->site);
			depends_on_media(a, i, way->end);
			if (way->needs)
				audit_add_index(a, &way->needs->calls, i);
		}
	}
}

void audit_index_changes(struct audit *a)
{
	a->changed_by = audit_alloc(a, audit_calls_n(a), sizeof(*a->changed_by));
	for (const struct audit_failure *f = a->failures; f < a->failures + a->failures_n; f++)
		for (size_t i = 0; i < f->state->changes_n; i++)
			audit_add_failure(a, &a->changed_by[f->state->changes[i].index], f);
}

void audit_add_failure(struct audit *a, struct audit_failures *list, const struct audit_failure *f)
{
	if (list->n && list->of[list->n - 1] == f)
		return;
	list->of = (const struct audit_failure **)audit_grow(a, (void *)list->of, list->n,
							     sizeof(const struct audit_failure *));
	list->of[list->n++] = f;
}
