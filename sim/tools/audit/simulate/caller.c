/* Makes all test calls of a state, each at the node where its caller is. */
#include "sim/tools/audit/simulate/test_call.h"

#include "sim/tools/audit/simulate/ability.h"
#include "sim/tools/audit/simulate/media.h"

#define OPEN_STEPS_MAX 1000

static int add_macro(struct audit *a, const struct audit_pattern *p, struct db_error *why)
{
	char *pattern = (char *)sim_memory_text(a->memory, p->pattern);
	const struct db_pattern_spec spec = { .pattern = pattern,
					      .partition = *p->partition ? p->partition : NULL,
					      .usage = DB_USAGE_ROUTE,
					      .block = true };

	*strchr(pattern, '@') = '!';
	return db_add_pattern(a->db, &spec, why);
}

int audit_callers_configure(struct audit *a, struct db_error *why)
{
	struct db_error taken;

	for (size_t i = 1; i < a->partitions_n; i++)
		if (db_add_search_space(a->db, audit_partition_css(a, i), &a->partitions[i], 1,
					why) < 0)
			return -1;
	/* If the pattern with ! exists too, audit_pattern gives the one with @ for it. */
	for (size_t i = 0; i < a->plan->patterns_n; i++)
		if (strchr(a->plan->patterns[i].pattern, '@'))
			add_macro(a, &a->plan->patterns[i], &taken);
	return 0;
}

/* ---- callers ------------------------------------------------------------------------- */

/* A line that has rung must be idle before the next call. */
static int call(struct audit_cluster *c, const struct request *r, struct audit_call *result,
		struct sim_error *err)
{
	struct test_call t;

	if (!r->node || !r->number)
		return 0;
	if (audit_call_dial(&t, c, r, 1, result, err) < 0)
		return -1;
	return t.over ? 0 : audit_cluster_advance(c, STEP_NS / 4, err);
}

/* The first node whose CallManager runs, preferably one that no WAN failure has cut off; or 0. */
static unsigned calling_node(const struct audit_cluster *c)
{
	unsigned isolated = 0;

	for (unsigned node = 1; node <= c->topology.nodes_n; node++) {
		const struct sim_program *p =
			sim_host_program_at(c->host, (uint8_t)node, SDL_APP_CALLMANAGER);

		if (!p || p->state != SIM_READY)
			continue;
		if (!is_isolated(c, node))
			return node;
		isolated = isolated ? isolated : node;
	}
	return isolated;
}

static unsigned node_of(const struct audit *a, const struct audit_state *state,
			const struct audit_caller *caller)
{
	for (size_t i = 0; i < caller->devices_n; i++)
		if (audit_at(a, state, caller->devices[i]))
			return audit_at(a, state, caller->devices[i]);
	return 0;
}

/* If the service's caller is out of service, another one that could make the call takes its place. */
static unsigned node_for(const struct audit *a, const struct audit_state *state,
			 const struct audit_service *s)
{
	unsigned node = node_of(a, state, s->caller);

	for (size_t i = 0; !node && i < s->caller->site->callers.n; i++) {
		const struct audit_caller *c = &a->plan->callers[s->caller->site->callers.of[i]];

		if ((!s->local || !strcmp(c->pool, s->pool)) &&
		    audit_reaches(a, c->css, s->pattern->partition))
			node = node_of(a, state, c);
	}
	return node;
}

/* A forward may use a local route group, so the caller has the pool of the number's own device. */
static struct request to_number(struct audit_cluster *c, const struct audit_number *n,
				bool external)
{
	const struct audit_plan *plan = c->audit->plan;

	return (struct request){ .node = calling_node(c),
				 .number = n->dial,
				 .css = { audit_partition_css(c->audit, n->caller) },
				 .pool = n->device	   ? n->device->pool->name
					 : plan->callers_n ? plan->callers->pool
							   : NULL,
				 .external = external,
				 .forward = true };
}

/* ---- all calls ----------------------------------------------------------------------- */

/* Whether a call of the healthy cluster must have the same result now, if it can be made. Ringing takes
 * time, in which all phones send keepalives, so a call is not repeated only to ring the same phone. */
static bool is_unaffected(const struct audit_cluster *c, const struct audit_state *state,
			  const struct request *r, const struct audit_call *call)
{
	const struct audit *a = c->audit;
	const struct audit_failure *f = c->failure;

	if (f->resource)
		return true;
	if (state == audit_healthy(a) || (f->wan && !f->branch) || f->app || !call->made ||
	    call->forwards_n || call->hunted)
		return false;
	if (call->way)
		return audit_is_inside(f) && !f->callmanagers;
	if (call->ringing_n == 1)
		return (r->ability || a->devices[call->ringing[0]].phone_site) &&
		       audit_at(a, state, call->ringing[0]);
	return call->unmatched || call->blocked;
}

/* The number of an ability is chosen only if the call is made. */
static struct request from_caller(const struct audit *a, const struct audit_state *state,
				  const struct audit_caller *caller, size_t index)
{
	const struct audit_plan *plan = a->plan;
	struct request r = { .node = node_of(a, state, caller),
			     .css = { caller->css[0], caller->css[1] },
			     .pool = caller->pool,
			     .caller = caller };

	if (index < audit_first_ability(a)) {
		const struct audit_dial *d =
			&plan->dials[(index - audit_first_dialed(a)) % plan->dials_n];

		r.number = d->number;
		r.emergency = d->emergency ? d : NULL;
		return r;
	}
	r.ability = &plan->abilities[(index - audit_first_ability(a)) % plan->abilities_n];
	r.node = caller->phones.n && r.ability->kind != AUDIT_EMERGENCY ? r.node : 0;
	return r;
}

static struct request request_for(struct audit_cluster *c, const struct audit_state *state,
				  size_t index)
{
	const struct audit *a = c->audit;
	const struct audit_plan *plan = a->plan;
	const size_t numbers = a->numbers_n + a->pilots_n;
	const struct audit_caller *caller = audit_dialer(a, index);
	const struct audit_service *s;

	if (index < audit_first_dialed(a))
		return to_number(c, &a->numbers[index % numbers], index >= numbers);
	if (caller)
		return from_caller(a, state, caller, index);
	s = &plan->services[index - audit_first_service(a)];
	return (struct request){ .node = s->skipped  ? 0
					 : s->caller ? node_for(a, state, s)
						     : calling_node(c),
				 .number = s->dial,
				 .css = { s->css[0], s->css[1] },
				 .pool = s->pool };
}

/* Tries other numbers until one exercises the service. */
static int improve(struct audit_cluster *c, struct audit_service *s, struct request r,
		   struct audit_call *result, struct sim_error *err)
{
	for (unsigned attempt = 0; r.node && audit_service_retry(c->audit, s, result, attempt);
	     attempt++) {
		r.number = s->dial;
		if (call(c, &r, result, err) < 0)
			return -1;
	}
	result->made = result->made && !s->skipped;
	return 0;
}

/* Analyzes the number after each digit, as for a phone that is off hook. */
static int dial_slowly(struct audit_cluster *c, struct request r, struct audit_call *result,
		       struct sim_error *err)
{
	struct audit_call part = { .waits = true };
	const char *number = r.number;
	size_t n = 0;

	r.incomplete = true;
	while (r.node && part.waits && number[n]) {
		r.number = audit_format(c->audit, "%.*s", (int)++n, number);
		if (call(c, &r, &part, err) < 0)
			return -1;
	}
	result->waits = r.node && part.waits;
	/* A caller of 9.999 reaches 999 after three keys, and that is where it wants to go. */
	for (size_t i = 0; r.emergency && part.way && i < c->audit->plan->dials_n; i++)
		if (c->audit->plan->dials[i].emergency &&
		    !strcmp(c->audit->plan->dials[i].number, r.number))
			return 0;
	result->captured =
		number[n] && !part.unchecked && (result->way || result->ringing_n) ? (uint8_t)n : 0;
	return 0;
}

/* Equal bytes mean an equal call. Other bytes for an equal call only store it once more. */
static bool is_same(const void *call, const void *other)
{
	return !memcmp(call, other, sizeof(struct audit_call));
}

static int make_call(struct audit_cluster *c, struct audit_state *state, size_t index,
		     struct sim_error *err)
{
	struct audit *a = c->audit;
	const struct audit_call *before = audit_call_in(a, audit_healthy(a), index);
	struct request r = request_for(c, state, index);
	struct audit_change *change = &state->changes[state->changes_n];
	/* The loss of an MTP can change the route. */
	const bool same =
		r.node ? !(before->needs_media && before->way && audit_mtp_is_vital(a, r.node)) &&
				 is_unaffected(c, state, &r, before)
		       : state != audit_healthy(a) && !before->made;

	if (same && !before->needs_media)
		return 0;
	if (!same && r.node && r.ability)
		r.number = audit_sample(a, c->failure, r.caller, r.ability);
	memset(change, 0, sizeof(*change));
	change->index = index;
	if (same)
		memcpy(&change->call, before, sizeof(*before));
	else if (call(c, &r, &change->call, err) < 0)
		return -1;
	if (r.emergency)
		audit_judge_call(a, r.emergency, &change->call);
	if (state != audit_healthy(a)) {
		change->call.waits = before->waits;
		change->call.captured = before->captured;
	} else if (index >= audit_first_service(a)) {
		if (improve(c, &a->plan->services[index - audit_first_service(a)], r, &change->call,
			    err) < 0)
			return -1;
	} else if ((r.emergency || r.ability) && r.number &&
		   dial_slowly(c, r, &change->call, err) < 0) {
		return -1;
	}
	if (index >= audit_first_dialed(a))
		audit_judge_media(a, c->failure, r.node, r.caller, &change->call);
	state->changes_n += state == audit_healthy(a) || !is_same(&change->call, before);
	return 0;
}

int audit_call_all(struct audit_cluster *c, struct audit_state *state, struct sim_error *err)
{
	struct audit *a = c->audit;
	const struct audit_failure *f = c->failure;
	const bool healthy = state == audit_healthy(a);
	const size_t n = audit_is_local(f) ? f->calls.n
					   : audit_calls_n(a) - (healthy ? 0 : a->plan->forwards_n);

	for (size_t i = 0; i < n; i++) {
		if (healthy)
			sim_progress_show(&a->progress, "Making test call %zu of %zu", i + 1, n);
		if (make_call(c, state, audit_is_local(f) ? f->calls.of[i] : i, err) < 0)
			return -1;
	}
	return audit_is_local(f) ? 0 : audit_cluster_advance(c, 2 * STEP_NS, err);
}

/* Only the route point is open, so the call cannot go to another device of the application. Closing the
 * provider has the same effect as a crash (APF-03). */
static int call_while_failing(struct audit_cluster *c, const struct audit_number *n,
			      struct audit_call *result, struct sim_error *err)
{
	const struct request r = to_number(c, n, false);
	struct audit_call offer;
	struct test_call t;

	audit_stand_in_open(c, n->device->owner, n->device);
	for (unsigned i = 0; i < OPEN_STEPS_MAX &&
			     !audit_stand_ins_since(c, (size_t)(n->device - c->audit->devices));
	     i++)
		if (audit_cluster_advance(c, STEP_NS, err) < 0)
			return -1;
	if (audit_cluster_advance(c, STEP_NS, err) < 0 ||
	    audit_call_dial(&t, c, &r, 2, &offer, err) < 0)
		return -1;
	audit_stand_in_close(c, n->device->owner);
	/* The call may ring elsewhere, as with Call Forward All or on a shared line. */
	if (offer.ringing_n != 1 || &c->audit->devices[offer.ringing[0]] != n->device)
		*result = offer;
	else if (audit_call_watch(&t, result, err) < 0)
		return -1;
	result->voice_mail = result->voice_mail || n->voice_mail;
	return audit_cluster_advance(c, 2 * STEP_NS, err);
}

int audit_call_without(struct audit_cluster *c, const struct audit_app *app, struct sim_error *err)
{
	const struct audit *a = c->audit;

	if (app->death && app->death->calls.n) {
		audit_stand_in_close(c, app);
		c->failure = app->death;
		if (audit_cluster_advance(c, AUDIT_SECOND_NS, err) < 0 ||
		    audit_call_all(c, app->death->state, err) < 0)
			return -1;
	}
	for (size_t i = 0; i < a->numbers_n; i++)
		if (a->numbers[i].device->owner == app)
			audit_stand_ins_close_all(c, a->numbers[i].device);
	if (audit_cluster_advance(c, AUDIT_SECOND_NS, err) < 0)
		return -1;
	for (size_t i = 0; i < a->numbers_n && calling_node(c); i++) {
		const struct audit_number *n = &a->numbers[i];
		const struct request inside = to_number(c, n, false),
				     outside = to_number(c, n, true);

		if (n->device->owner != app)
			continue;
		if (call(c, &inside, &a->forwarding[i].later, err) < 0 ||
		    call(c, &outside, &a->forwarding[i].external, err) < 0 ||
		    (audit_healthy(a)->at[n->device - a->devices] &&
		     call_while_failing(c, n, &a->forwarding[i].waiting, err) < 0))
			return -1;
	}
	return 0;
}
