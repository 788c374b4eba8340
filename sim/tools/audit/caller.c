/* Test calls. A CallManager places each for a caller that has no phone (FarEnd), so they do not count
 * toward any limit. A call is followed in the event log until it rings, leaves the cluster or fails. */
#include "sim/tools/audit/simulation.h"

#include <string.h>

#include "common/base/cause.h"
#include "common/log/pattern_note.h"
#include "common/msg/address.h"
#include "common/msg/messages.h"
#include "sdl/view/fields.h"
#include "sim/tools/audit/service.h"
#include "sim/tools/audit/sites.h"
#include "sim/topology/trunk_place.h"

#define STEP_MS	       30 /* ample for a chain of forwards */
#define STEP_NS	       (STEP_MS * AUDIT_SECOND_NS / 1000)
#define OPEN_STEPS_MAX 1000
#define CALLER	       "audit.caller"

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

/* ---- following a call ---------------------------------------------------------------- */

struct test_call {
	struct audit_cluster *cluster;
	struct sim_program *callmanager;
	struct sdl_pid leg; /* the caller's */
	bool external;
	bool dialed;	   /* the first number has been analyzed */
	bool over;	   /* nothing more can happen in the cluster */
	const char *doubt; /* why a failure may not be one in the real cluster */
	struct audit_call *result;
	struct sdl_record_cursor cursor;
};

static void on_leg(struct test_call *t, struct sdl_pid leg, const CcLegInit *m)
{
	const struct audit *a = t->cluster->audit;
	const struct audit_device *d = audit_device(a, m->device);
	struct audit_call *r = t->result;

	if (!strcmp(m->device, CALLER))
		t->leg = leg;
	if (d && r->ringing_n++ < AUDIT_RINGING_MAX)
		r->ringing[r->ringing_n - 1] = (uint32_t)(d - a->devices);
}

static void on_pattern(struct test_call *t, const struct sdl_record_entry *e)
{
	struct audit_call *r = t->result;
	char note[1024], *rest = note + strlen(PATTERN_NOTE_PREFIX), *field[PATTERN_NOTE_FIELDS];

	snprintf(note, sizeof(note), "%.*s", (int)e->payload_len, (const char *)e->payload);
	for (size_t i = 0; i < PATTERN_NOTE_FIELDS; i++)
		field[i] = rest ? strsep(&rest, "|") : "";
	r->pattern = audit_pattern(t->cluster->audit, field[PATTERN_NOTE_PATTERN],
				   field[PATTERN_NOTE_PARTITION]);
	r->first_pattern = r->first_pattern || t->dialed ? r->first_pattern : r->pattern;
	r->blocked = !strcmp(field[PATTERN_NOTE_KIND], PATTERN_NOTE_BLOCKED);
	if (r->pattern && r->pattern->unchecked)
		r->unchecked = r->pattern->unchecked;
	snprintf(r->digits, sizeof(r->digits), "%s", field[PATTERN_NOTE_CALLED]);
}

static bool is_isolated(const struct audit_cluster *c, unsigned node)
{
	return c->isolated && audit_has(c->isolated->nodes, node);
}

static bool is_behind_wan(const struct audit_cluster *c, const char *pool)
{
	return c->isolated && !strcmp(audit_pool_site(c->audit, pool), c->isolated->name);
}

/* 0 if no node of the step takes the call, 1 if one does, and -1 if one does but cannot reach the
 * far end. */
static int try_step(const struct test_call *t, const CcRouteStep *step, const char *pool)
{
	struct sim_host *host = t->cluster->host;
	const bool far_end = is_behind_wan(t->cluster, pool);
	int result = 0;

	for (size_t k = 0; k < step->n_node; k++) {
		const uint8_t node = (uint8_t)step->node[k];
		const struct sim_program *p = sim_host_program_at(host, node, SDL_APP_CALLMANAGER);

		if (!p || p->state != SIM_READY ||
		    is_isolated(t->cluster, node) != is_isolated(t->cluster, t->callmanager->node))
			continue;
		if (is_isolated(t->cluster, node) == far_end)
			return 1;
		result = -1;
	}
	return result;
}

/* The far ends of trunks are not simulated. They respond unless a WAN failure cuts them off. */
static void on_route(struct test_call *t, const CcRoute *route)
{
	const struct audit *a = t->cluster->audit;
	struct audit_call *r = t->result;

	for (size_t i = 0; i < route->n_step; i++) {
		const CcRouteStep *step = route->step[i];
		const struct db_trunk *trunk = sim_topology_trunk(a->topology, step->trunk);
		const struct db_gateway *gateway = sim_topology_gateway(a->topology, step->trunk);
		int taken;

		if (!gateway && !(trunk && (trunk->destinations_n ||
					    audit_unchecked(a, "siptrunk", trunk->name))))
			continue;
		taken = try_step(t, step, trunk ? trunk->pool : gateway->pool);
		if (taken < 0 && trunk && !trunk->ping.enabled)
			r->timed_out = trunk->name;
		if (taken > 0) {
			r->trunk = trunk ? trunk->name : gateway->name;
			r->gateway = !trunk;
			return;
		}
	}
	r->no_way_out = true;
	r->cause = CAUSE_CALL_TEMPORARYFAILURE;
	t->doubt = route->route_list ? audit_unchecked(a, "routelist", route->route_list) : NULL;
}

/* Whether the import knows that the cluster has more than the audit does. */
static const char *doubt_about(const struct audit *a, const DaRes *m, bool unmatched)
{
	const char *number = m->dn ? m->dn : m->called ? m->called : m->digits;
	const char *why = audit_unchecked(a, "number", number);

	why = why ? why : audit_unchecked(a, "huntpilot", number);
	if (!why && m->hunt)
		why = audit_unchecked(a, "huntlist", m->hunt->hunt_list);
	return why || !unmatched ? why : a->plan->partial;
}

static void on_analysis(struct test_call *t, const DaRes *m)
{
	const struct audit *a = t->cluster->audit;
	struct audit_call *r = t->result;

	if (t->dialed && r->forwards_n < AUDIT_FORWARDS_MAX)
		snprintf(r->forwards[r->forwards_n++], DB_DN, "%s", m->digits);
	t->dialed = true;
	r->waits = m->result == DA_RESULT__DA_MORE;
	r->cause = m->result == DA_RESULT__DA_NONE ? m->cause : 0;
	r->unmatched = r->cause == CAUSE_CALL_UNALLOCATEDNUMBER && !m->dn;
	r->voice_mail = m->dn && audit_has_voice_mail(a, m->dn, m->partition, t->external);
	t->doubt = doubt_about(a, m, r->unmatched);
	if (r->unmatched && !t->doubt && r->pattern && r->pattern->translation)
		t->doubt = audit_unchecked(a, "number", r->digits);
	t->over = r->cause || r->waits || m->route;
	if (m->route)
		on_route(t, m->route);
}

static void follow(struct test_call *t, const struct sdl_record_entry *e)
{
	bool to_caller = sdl_pid_equal(e->to, t->leg);
	ProtobufCMessage *m;

	if (e->kind == SDL_REC_INFO && pattern_note_is(e->payload, e->payload_len))
		on_pattern(t, e);
	if ((e->kind != SDL_REC_SIGNAL && e->kind != SDL_REC_IN) ||
	    (!to_caller && e->number != SIG_CcLegInit))
		return;
	m = sdl_fields_unpack(e->number, e->payload, e->payload_len);
	if (m && e->number == SIG_CcLegInit)
		on_leg(t, e->to, (const CcLegInit *)m);
	else if (m && e->number == SIG_DaRes)
		on_analysis(t, (const DaRes *)m);
	else if (m && e->number == SIG_CcSetupRej)
		t->result->cause = ((const CcSetupRej *)m)->cause;
	else if (m && e->number == SIG_CcReleaseInd && !t->result->cause)
		t->result->cause = ((const CcRelease *)m)->cause;
	sdl_fields_free(&m);
}

void audit_call_follow(void *cluster, struct sim_host *host)
{
	struct test_call *t = ((struct audit_cluster *)cluster)->call;

	(void)host;
	for (const struct sdl_record_entry *e;
	     t && !t->over && (e = sdl_record_next(t->callmanager->record, &t->cursor));)
		follow(t, e);
}

static bool is_over(void *t)
{
	return ((const struct test_call *)t)->over;
}

/* Lets the call proceed, and writes what happens to it from now on into the result. */
static int watch(struct test_call *t, struct audit_call *result, struct sim_error *err)
{
	struct sim_host *host = t->cluster->host;

	*result = (struct audit_call){ .made = true };
	t->result = result;
	t->over = false;
	t->cursor.at = sdl_record_head(t->callmanager->record);
	t->cluster->call = t;
	sim_host_until(host, is_over, t, sim_host_now(host) + STEP_NS);
	t->cluster->call = NULL;
	if (!result->unchecked && !result->ringing_n && !result->trunk)
		result->unchecked = t->doubt;
	if (audit_cluster_advance(t->cluster, 0, err) < 0)
		return -1;
	if (t->cursor.lost || !t->dialed)
		return sim_fail(err, SIM_UNKNOWN, "cannot follow a test call at %s: %s",
				t->callmanager->name,
				t->cursor.lost ? "the event log has overflowed"
					       : "it did not dial");
	return 0;
}

/* ---- making a call ------------------------------------------------------------------- */

struct request {
	unsigned node; /* 0: the call cannot be made */
	const char *number;
	const char *css[2], *pool; /* NULL or "": none */
	bool external, incomplete;
	bool forward; /* to a route point or hunt pilot, whose findings mention an older import */
};

/* The caller hangs up after that many steps. */
static int dial(struct test_call *t, struct audit_cluster *c, const struct request *r,
		unsigned steps, struct audit_call *result, struct sim_error *err)
{
	CcTestCall m = CC_TEST_CALL__INIT;
	char *css[2];

	*t = (struct test_call){
		.cluster = c,
		.callmanager = sim_host_program_at(c->host, (uint8_t)r->node, SDL_APP_CALLMANAGER),
		.external = r->external,
	};
	m.device = (char *)CALLER;
	m.called = (char *)r->number;
	m.complete = !r->incomplete;
	m.external = r->external;
	m.duration_ms = steps * STEP_MS;
	m.pool = r->pool && *r->pool ? (char *)r->pool : NULL;
	m.css = css;
	for (size_t i = 0; i < 2; i++)
		if (r->css[i] && *r->css[i])
			css[m.n_css++] = (char *)r->css[i];
	if (sim_host_post(c->host, t->callmanager, CM_DA, SIG_CcTestCallReq, &m, err) < 0 ||
	    watch(t, result, err) < 0)
		return -1;
	for (size_t i = 0; i < m.n_css && !result->unchecked; i++)
		result->unchecked = audit_unchecked(c->audit, "searchspace", css[i]);
	if (!r->forward && !result->unchecked &&
	    (result->no_way_out || result->unmatched ||
	     (result->blocked && result->pattern && !*result->pattern->target)))
		result->unchecked = audit_unchecked(c->audit, "database", "earlier import");
	if (result->no_way_out && m.pool && !result->unchecked) /* it may have local route groups */
		result->unchecked = audit_unchecked(c->audit, "devicepool", m.pool);
	return 0;
}

/* A line that has rung must be idle before the next call. */
static int call(struct audit_cluster *c, const struct request *r, struct audit_call *result,
		struct sim_error *err)
{
	struct test_call t;

	if (!r->node)
		return 0;
	if (dial(&t, c, r, 1, result, err) < 0)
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

static unsigned node_of(const struct audit_state *state, const struct audit_caller *caller)
{
	for (size_t i = 0; i < caller->devices_n; i++)
		if (state->at[caller->devices[i]])
			return state->at[caller->devices[i]];
	return 0;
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

/* Whether a call of the healthy cluster must have the same result now, if it can be made. That
 * spares most calls in the WAN failure of a branch without servers, of which there can be hundreds. */
static bool is_unaffected(const struct audit_cluster *c, const struct audit_state *state,
			  const struct audit_call *call)
{
	const struct audit *a = c->audit;
	const struct db_trunk *trunk =
		call->trunk ? sim_topology_trunk(a->topology, call->trunk) : NULL;

	if (!c->isolated || c->isolated->nodes || !call->made || call->forwards_n)
		return false;
	if (call->trunk)
		return !is_behind_wan(c,
				      trunk ? trunk->pool
					    : sim_topology_gateway(a->topology, call->trunk)->pool);
	return call->ringing_n == 1 ? state->at[call->ringing[0]] != 0
				    : call->unmatched || call->blocked;
}

static int call_numbers(struct audit_cluster *c, struct audit_call *calls, bool external,
			struct sim_error *err)
{
	for (size_t i = 0; i < c->audit->numbers_n + c->audit->pilots_n; i++) {
		const struct request r = to_number(c, &c->audit->numbers[i], external);

		if (call(c, &r, &calls[i], err) < 0)
			return -1;
	}
	return 0;
}

static int call_service(struct audit_cluster *c, struct audit_state *state, size_t i,
			struct sim_error *err)
{
	struct audit_service *s = &c->audit->plan->services[i];
	struct request r = { .node = s->caller ? node_of(state, s->caller) : calling_node(c),
			     .css = { s->css[0], s->css[1] },
			     .pool = s->pool };

	if (r.node && is_unaffected(c, state, &audit_healthy(c->audit)->services[i])) {
		state->services[i] = audit_healthy(c->audit)->services[i];
		return 0;
	}
	for (unsigned attempt = 0; r.node && !s->skipped; attempt++) {
		r.number = s->dial;
		if (call(c, &r, &state->services[i], err) < 0)
			return -1;
		if (state != audit_healthy(c->audit) ||
		    !audit_service_retry(c->audit, s, &state->services[i], attempt))
			break;
	}
	state->services[i].made = state->services[i].made && !s->skipped;
	return 0;
}

static int dial_all(struct audit_cluster *c, struct audit_state *state,
		    const struct audit_caller *caller, struct sim_error *err)
{
	struct audit *a = c->audit;
	struct request r = { .node = node_of(state, caller),
			     .css = { caller->css[0], caller->css[1] },
			     .pool = caller->pool };

	for (size_t i = 0; i < a->plan->dials_n; i++) {
		struct audit_call *result = audit_dial_call(a, state, caller, i), slowly = { 0 };

		if (r.node &&
		    is_unaffected(c, state, audit_dial_call(a, audit_healthy(a), caller, i))) {
			*result = *audit_dial_call(a, audit_healthy(a), caller, i);
			continue;
		}
		r.number = a->plan->dials[i].number;
		r.incomplete = false;
		if (call(c, &r, result, err) < 0)
			return -1;
		r.incomplete = true;
		if (state == audit_healthy(a) && a->plan->dials[i].emergency &&
		    call(c, &r, &slowly, err) < 0)
			return -1;
		result->waits = slowly.waits;
	}
	return 0;
}

int audit_call_all(struct audit_cluster *c, struct audit_state *state, struct sim_error *err)
{
	const struct audit_plan *plan = c->audit->plan;

	if (call_numbers(c, state->calls, false, err) < 0 ||
	    call_numbers(c, state->external, true, err) < 0)
		return -1;
	for (size_t i = 0; i < plan->callers_n; i++)
		if (dial_all(c, state, &plan->callers[i], err) < 0)
			return -1;
	for (size_t i = 0; i < audit_services_in(c->audit, state); i++)
		if (call_service(c, state, i, err) < 0)
			return -1;
	return audit_cluster_advance(c, 2 * STEP_NS, err);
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
	if (audit_cluster_advance(c, STEP_NS, err) < 0 || dial(&t, c, &r, 2, &offer, err) < 0)
		return -1;
	audit_stand_in_close(c, n->device->owner);
	/* The call may ring elsewhere, as with Call Forward All or on a shared line. */
	if (offer.ringing_n != 1 || &c->audit->devices[offer.ringing[0]] != n->device)
		*result = offer;
	else if (watch(&t, result, err) < 0)
		return -1;
	result->voice_mail = result->voice_mail || n->voice_mail;
	return audit_cluster_advance(c, 2 * STEP_NS, err);
}

int audit_call_without(struct audit_cluster *c, const struct audit_app *app, struct sim_error *err)
{
	const struct audit *a = c->audit;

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
