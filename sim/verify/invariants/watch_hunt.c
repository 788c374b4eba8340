#include "sim/verify/invariants/watch_hunt.h"

#include "callmanager/call/leg.h"
#include "callmanager/call/shared_line.h"
#include "common/db/db_hunt.h"
#include "sdl/view/fields.h"

/* ---- forwarding (HNT-08) -------------------------------------------------------------------- */

static bool is_forward(FeatureReason reason)
{
	return reason == FEATURE_REASON__FORWARDALL || reason == FEATURE_REASON__FORWARDBUSY ||
	       reason == FEATURE_REASON__FORWARDNOANSWER;
}

/* A member that forwards either rejects the call because of Call Forward All, or redirects it. */
void watch_hunt_entry(struct watch *w, const struct sdl_record_entry *e)
{
	ProtobufCMessage *m;

	if (e->to.type != CM_HUNT_LIST_CDRC ||
	    (e->kind != SDL_REC_SIGNAL && e->kind != SDL_REC_IN) ||
	    (e->number != SIG_CcSetupRej && e->number != SIG_CcRedirectReq))
		return;
	m = sdl_fields_unpack(e->number, e->payload, e->payload_len);
	if (!m)
		return;
	watch_check(w, WATCH_HUNT_NO_FORWARD,
		    e->number == SIG_CcSetupRej
			    ? ((const CcSetupRej *)m)->cause != CAUSE_CALL_NORMALCALLCLEARING
			    : !is_forward(((const CcRedirect *)m)->reason),
		    "node %u: a member forwards a hunted call", e->from.node);
	sdl_fields_free(&m);
}

/* ---- ringing (HNT-06) ----------------------------------------------------------------------- */

struct survey {
	struct watch_hunts now;
	int64_t speed;
	struct sdl_pid *offered; /* the legs that hunts count as having the call */
	size_t offered_n;
};

static void take(void *arg, struct sdl_process *process)
{
	struct survey *s = arg;
	const uint8_t type = sdl_self(process).type;
	const struct shared_line *hunt = sdl_data(process);
	const struct leg *leg = sdl_data(process);
	const int state = sdl_state(process);

	for (size_t i = 0; type == CM_HUNT_LIST_CDRC && i < hunt->n; i++)
		if (hunt->all[i].place == HAS_IT) {
			s->offered = watch_more(s->offered, s->offered_n, sizeof(*s->offered));
			s->offered[s->offered_n++] = hunt->all[i].leg;
		}
	if (type != CM_LINE_CDPC || !leg->hunted || !leg->shared ||
	    (state != LEG_CALL_PRESENT && state != LEG_CALL_RECEIVED))
		return;
	s->speed = sdl_params(process)->speed;
	s->now.ringing = watch_more(s->now.ringing, s->now.ringing_n, sizeof(*s->now.ringing));
	s->now.ringing[s->now.ringing_n++] =
		(struct watch_member){ .leg = sdl_self(process), .ci = leg->ci };
}

static bool is_offered(const struct survey *s, struct sdl_pid leg)
{
	for (size_t i = 0; i < s->offered_n; i++)
		if (sdl_pid_equal(s->offered[i], leg))
			return true;
	return false;
}

static int64_t longest_rna_ns(const struct sim_topology *t, int64_t speed)
{
	int longest_s = 0;

	for (size_t i = 0; i < t->line_groups_n; i++)
		if (t->line_groups[i].rna_timeout_s > longest_s)
			longest_s = t->line_groups[i].rna_timeout_s;
	return longest_s * INT64_C(1000000000) / speed;
}

void watch_hunt_look(struct watch *w, struct watch_hunts *last, int64_t period_ns)
{
	struct survey s = { .speed = 1 };
	size_t n;
	struct sim_program *programs = sim_host_programs(w->host, &n);

	for (size_t i = 0; i < n && w->topology->hunt_pilots_n; i++) {
		struct sdl_program *running = sim_host_running(w->host, &programs[i]);

		if (programs[i].app == SDL_APP_CALLMANAGER && running)
			sdl_program_each(running, take, &s);
	}
	s.now.timeout_ns = longest_rna_ns(w->topology, s.speed);
	for (size_t i = 0; i < s.now.ringing_n; i++) {
		struct watch_member *m = &s.now.ringing[i];

		for (size_t k = 0; k < last->ringing_n; k++)
			if (sdl_pid_equal(last->ringing[k].leg, m->leg) &&
			    last->ringing[k].ci == m->ci)
				*m = last->ringing[k];
		m->orphaned = is_offered(&s, m->leg) ? 0 : m->orphaned + 1;
		/* A period of slack covers clock skew and disturbances between two looks. */
		watch_check(w, WATCH_HUNT_RINGS,
			    m->orphaned < 2 && m->looks * period_ns <= s.now.timeout_ns + period_ns,
			    "node %u: a member has been ringing for %u s, %s", m->leg.node,
			    (unsigned)(m->looks * period_ns / 1000000000),
			    m->orphaned ? "although its hunt has moved on" : "past its timeout");
		m->looks++;
	}
	free(s.offered);
	free(last->ringing);
	*last = s.now;
}
