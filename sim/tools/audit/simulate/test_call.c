/* Makes a test call, and reads its story until it rings, leaves the cluster or fails. The signals of
 * digit analysis add what the story omits: all search spaces, and the trunks that were not tried. */
#include "sim/tools/audit/simulate/test_call.h"

#include "callmanager/route/forwarding.h"
#include "common/base/cause.h"
#include "common/base/same_text.h"
#include "common/db/db_sip.h"
#include "common/msg/address.h"
#include "common/msg/messages.h"
#include "sdl/view/fields.h"
#include "sim/tools/audit/simulate/gateway.h"
#include "sim/tools/audit/simulate/media.h"
#include "sim/topology/trunk_place.h"

#define CALLER "audit.caller"

/* The next number is looked up in these search spaces. A placeholder among them has all partitions. */
static void on_scope(struct test_call *t, const char *const *css, size_t n)
{
	const struct audit *a = t->cluster->audit;

	t->gap = audit_gap(a, NULL);
	for (size_t i = 0; i < n; i++) {
		t->gap = t->gap ? t->gap : audit_gap(a, css[i]);
		if (!t->result->unchecked)
			t->result->unchecked = audit_unchecked(a, "searchspace", css[i]);
	}
}

static void on_request(struct test_call *t, const DaReq *m)
{
	on_scope(t, m->scope ? (const char *const *)m->scope->css : NULL,
		 m->scope ? m->scope->n_css : 0);
}

static void on_pattern(struct test_call *t, const CallNote *n)
{
	struct audit_call *r = t->result;

	r->pattern = audit_pattern(t->cluster->audit, n->pattern, n->partition);
	r->first_pattern = r->first_pattern || t->dialed ? r->first_pattern : r->pattern;
	r->blocked = n->kind == NOTED(BLOCKED);
	if (r->pattern && r->pattern->unchecked)
		r->unchecked = r->pattern->unchecked;
	if (r->pattern && !r->pattern->originator && !r->blocked)
		on_scope(t, &r->pattern->css, 1);
	snprintf(r->digits, sizeof(r->digits), "%s", n->to);
}

/* 0 if no node of the step takes the call, 1 if one does, and -1 if one does but cannot reach the
 * far end. */
static int try_step(const struct test_call *t, const CcRouteStep *step, const struct audit_way *way)
{
	struct sim_host *host = t->cluster->host;
	const bool far_end = way->site == t->cluster->isolated;
	int result = 0;

	for (size_t k = 0; k < step->n_node; k++) {
		const uint8_t node = (uint8_t)step->node[k];
		const struct sim_program *p = sim_host_program_at(host, node, SDL_APP_CALLMANAGER);

		if (!p || p->state != SIM_READY ||
		    is_isolated(t->cluster, node) != is_isolated(t->cluster, t->callmanager->node))
			continue;
		if (is_isolated(t->cluster, node) == far_end && way->needs != t->cluster->failure)
			return 1;
		result = -1;
	}
	return result;
}

static_assert(DB_ROUTE_MEMBERS_MAX <= 128, "audit_call.turns has a bit for each member");

/* The members of a circular group take calls in turn. The result has all of them, and `way` is the
 * first in the configuration, so that it does not depend on earlier calls. */
static void take(const struct audit *a, struct audit_call *r, const struct audit_way *way,
		 const char *group)
{
	const struct audit_way *other = way;

	if (r->way && !r->circle)
		r->circle = sim_topology_route_group(a->topology, group);
	for (size_t i = 0; r->circle && i < r->circle->trunks_n; i++) {
		const struct audit_way *member = audit_way(a, r->circle->trunks[i]);

		r->turns[i / 64] |= (uint64_t)(member == way || member == r->way) << i % 64;
	}
	if (!r->way || way < r->way) {
		other = r->way;
		r->way = way;
	}
	if (other && other->location != r->way->location)
		r->in_turn = other;
}

static void note_timeout(struct test_call *t, const struct audit_way *way)
{
	const struct audit *a = t->cluster->audit;
	const int wait_s =
		way->trunk ? 0
			   : audit_gateway_wait_s(a, (size_t)(way - a->ways), t->callmanager->node);

	if (way->trunk ? !way->trunk->ping.enabled : wait_s > 0) {
		t->result->timed_out = way->name;
		t->result->wait_s += wait_s;
	}
}

/* Gateways and the far ends of trunks are not simulated. They respond unless they have failed, or a WAN
 * failure cuts them off. */
static void on_route(struct test_call *t, const CcRoute *route)
{
	const struct audit *a = t->cluster->audit;
	struct audit_call *r = t->result;
	const struct audit_way *needy = NULL;
	const char *circle = NULL;

	for (size_t i = 0; i < route->n_step; i++) {
		const CcRouteStep *step = route->step[i];
		const struct audit_way *way = audit_way(a, step->trunk);
		int taken;

		if (r->way && !(circle && same_text(circle, step->group)))
			break;
		if (!way || (way->trunk && !way->trunk->destinations_n && !way->unchecked))
			continue;
		taken = try_step(t, step, way);
		if (taken &&
		    audit_way_lacks_mtp(a, t->cluster->failure, t->callmanager->node, way)) {
			needy = taken > 0 && (!needy || way < needy) ? way : needy;
			continue;
		}
		if (taken < 0 && !r->way)
			note_timeout(t, way);
		if (taken > 0) {
			take(a, r, way, circle);
			circle = step->group;
		}
	}
	r->way = r->way ? r->way : needy; /* audit_judge_media() then reports what it lacks */
	/* Its unknown destination may be the one that has failed. */
	if (r->way && t->cluster->failure->host && !r->unchecked)
		r->unchecked = r->way->unchecked;
	if (r->way)
		return;
	r->no_way_out = true;
	r->cause = CAUSE_CALL_TEMPORARYFAILURE;
	t->doubt = route->route_list ? audit_unchecked(a, "routelist", route->route_list) : NULL;
}

/* Whether the import knows that the cluster has more than the audit does. */
static const char *doubt_about(const struct test_call *t, const DaRes *m, bool unmatched)
{
	const struct audit *a = t->cluster->audit;
	const char *number = m->dn ? m->dn : m->called ? m->called : m->digits;
	const char *why = audit_unchecked(a, "number", number);

	why = why ? why : audit_unchecked(a, "huntpilot", number);
	if (!why && m->hunt)
		why = audit_unchecked(a, "huntlist", m->hunt->hunt_list);
	if (why || !unmatched)
		return why;
	return a->plan->lacks_lines && !(t->emergency && !t->result->pattern) ? AUDIT_GAP : t->gap;
}

static void on_analysis(struct test_call *t, const DaRes *m)
{
	const struct audit *a = t->cluster->audit;
	struct audit_call *r = t->result;

	if (t->dialed && r->forwards_n < AUDIT_FORWARDS_MAX)
		snprintf(r->forwards[r->forwards_n++], DB_DN, "%s", m->digits);
	t->dialed = true;
	t->analyses++;
	r->waits = m->result == DA_RESULT__DA_MORE;
	r->cause = m->result == DA_RESULT__DA_NONE ? m->cause : 0;
	r->unmatched = r->cause == CAUSE_CALL_UNALLOCATEDNUMBER && !m->dn;
	r->voice_mail = m->dn && audit_has_voice_mail(a, m->dn, m->partition, t->external);
	t->doubt = doubt_about(t, m, r->unmatched);
	if (r->unmatched && !t->doubt && r->pattern && r->pattern->translation)
		t->doubt = audit_unchecked(a, "number", r->digits);
	r->hunted = r->hunted || m->hunt;
	t->over = r->cause || r->waits || m->route;
	if (m->route)
		on_route(t, m->route);
}

static void note_hunt_option(struct audit_hunt_option *option, const CallNote *n)
{
	snprintf(option->group, sizeof(option->group), "%s", n->group);
	option->outcome = (uint8_t)n->cause;
}

static void on_call(void *arg, const struct call_event *event)
{
	struct test_call *t = arg;
	const struct audit *a = t->cluster->audit;
	const CallNote *n = event->step ? event->step->note : NULL;
	const struct audit_device *d =
		n && n->kind == NOTED(OFFERED) ? audit_device(a, n->device) : NULL;
	struct audit_call *r = t->result;

	if (d && r->ringing_n++ < AUDIT_RINGING_MAX)
		r->ringing[r->ringing_n - 1] = (uint32_t)(d - a->devices);
	if (event->kind == CALL_FAILS)
		r->cause = event->call->cause;
	else if (n && n->kind <= NOTED(BLOCKED))
		on_pattern(t, n);
	else if (n && n->kind == NOTED(HUNT_OPTION))
		note_hunt_option(&r->hunt_option, n);
	else if (n && (n->kind == NOTED(NOT_SENT_ON) || n->kind == NOTED(APPLICATION_LOST)))
		r->cause = n->cause;
}

/* The steps of an analysis follow its response in the log. */
static void end_analysis(struct test_call *t, ProtobufCMessage **response)
{
	if (*response)
		on_analysis(t, (const DaRes *)*response);
	sdl_fields_free(response);
}

void audit_call_follow(void *cluster, struct sim_host *host)
{
	struct test_call *t = ((struct audit_cluster *)cluster)->call;
	ProtobufCMessage *response = NULL, *request;

	(void)host;
	for (const struct sdl_record_entry *e;
	     t && !t->over && (e = sdl_record_next(t->callmanager->record, &t->cursor));) {
		if (e->kind != SDL_REC_CALL)
			end_analysis(t, &response);
		if (!t->over)
			calls_follow(t->calls, e);
		if (e->kind != SDL_REC_SIGNAL || t->over)
			continue;
		if (e->number == SIG_DaRes)
			response = sdl_fields_unpack(e->number, e->payload, e->payload_len);
		request = e->number == SIG_DaReq
				  ? sdl_fields_unpack(e->number, e->payload, e->payload_len)
				  : NULL;
		if (request)
			on_request(t, (const DaReq *)request);
		sdl_fields_free(&request);
	}
	end_analysis(t, &response);
}

static bool is_over(void *t)
{
	return ((const struct test_call *)t)->over;
}

int audit_call_watch(struct test_call *t, struct audit_call *result, struct sim_error *err)
{
	struct sim_host *host = t->cluster->host;

	memset(result, 0, sizeof(*result)); /* with its padding, because results are compared */
	result->made = true;
	t->result = result;
	t->over = false;
	t->cursor.at = sdl_record_head(t->callmanager->record);
	t->calls = calls_new(on_call, t);
	t->cluster->call = t;
	sim_host_until(host, is_over, t, sim_host_now(host) + STEP_NS);
	t->cluster->call = NULL;
	calls_destroy(&t->calls);
	if (t->analyses > CM_FORWARD_HOPS_MAX && !result->ringing_n && !result->way)
		result->cause = 0; /* a loop */
	if (!result->unchecked && !result->ringing_n && !result->way)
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

int audit_call_dial(struct test_call *t, struct audit_cluster *c, const struct request *r,
		    unsigned steps, struct audit_call *result, struct sim_error *err)
{
	CcTestCall m = CC_TEST_CALL__INIT;
	char *css[2];

	*t = (struct test_call){
		.cluster = c,
		.callmanager = sim_host_program_at(c->host, (uint8_t)r->node, SDL_APP_CALLMANAGER),
		.external = r->external,
		.emergency = r->emergency != NULL,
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
	    audit_call_watch(t, result, err) < 0)
		return -1;
	if (!r->forward && !result->unchecked &&
	    (result->no_way_out || result->unmatched ||
	     (result->blocked && result->pattern && !*result->pattern->target)))
		result->unchecked = audit_unchecked(c->audit, "database", "earlier import");
	if (result->no_way_out && m.pool && !result->unchecked) /* it may have local route groups */
		result->unchecked = audit_unchecked(c->audit, "devicepool", m.pool);
	return 0;
}
