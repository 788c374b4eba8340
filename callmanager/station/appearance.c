#include "callmanager/station/appearance.h"

#include <string.h>
#include <utlist.h>

#include "callmanager/route/registry.h"
#include "callmanager/station/phone.h"

#define TAKEOVER_NS INT64_C(5000000000)
/* Keeps the ci of appearances apart from those of legs, also in the 24 bits that phones see. */
#define CI_OFFSET 0x40800000u

static bool has_ended(CtiCallState state)
{
	return state == CTI_CALL_STATE__DISCONNECTED || state == CTI_CALL_STATE__IDLE;
}

static struct cm_appearance *appearance_of(const struct cm_station *s, const CcLineCall *line_call)
{
	struct cm_appearance *a = s->appearances;

	while (a && a->report->line_call->id != line_call->id)
		a = a->next;
	return a;
}

static const struct cm_station_call *own_call_of(const struct cm_station *s,
						 const CcLineCall *line_call)
{
	const struct cm_station_call *call = s->calls;

	while (call && (call->line_call.id != line_call->id || has_ended(call->state)))
		call = call->next;
	return call;
}

/* Updates an appearance, or creates one if a is NULL. */
static struct cm_appearance *store(struct cm_station *s, struct cm_appearance *a,
				   struct cm_station_line *line, const CcAppearance *report)
{
	if (!a) {
		a = calloc(1, sizeof *a);
		if (!a)
			abort();
		a->line = line;
		LL_APPEND(s->appearances, a);
	}
	free(a->report);
	a->report = msg_clone(report);
	a->deadline_ns = 0;
	return a;
}

static void discard(struct cm_station *s, struct cm_appearance *a)
{
	LL_DELETE(s->appearances, a);
	free(a->report);
	free(a);
}

void cm_appearance_free_all(struct cm_station *s)
{
	while (s->appearances)
		discard(s, s->appearances);
}

/* ---- to the CTIManagers --------------------------------------------------------------------- */

static CtiCallNotify describe(const struct cm_station *s, const struct cm_appearance *a)
{
	CtiCallNotify n = *a->report->call;

	n.device = s->name;
	n.ci = a->ci;
	n.has_consult_of = false;
	return n;
}

static void notify(struct sdl_process *self, const struct cm_appearance *a, CtiCallState state,
		   uint32_t cause)
{
	CtiCallNotify n = describe(sdl_data(self), a);

	n.state = state;
	n.cause = cause;
	if (a->ci)
		cm_station_tell(self, a->line, SIG_CtiRemoteCallNotify, &n);
}

static void stop_unused_timer(struct sdl_process *self)
{
	const struct cm_station *s = sdl_data(self);

	for (const struct cm_appearance *a = s->appearances; a; a = a->next)
		if (a->deadline_ns)
			return;
	sdl_timer_stop(self, SIG_AppearanceTimer);
}

static void end(struct sdl_process *self, struct cm_appearance *a, uint32_t cause)
{
	cm_appearance_answer(self, a, CTIERR_CALL_DROPPED);
	notify(self, a, CTI_CALL_STATE__IDLE, cause);
	discard(sdl_data(self), a);
	stop_unused_timer(self);
}

void cm_appearance_snapshot(struct sdl_process *self, const struct cm_station_line *line,
			    struct sdl_pid to)
{
	const struct cm_station *s = sdl_data(self);

	for (const struct cm_appearance *a = s->appearances; a; a = a->next) {
		CtiCallNotify n = describe(s, a);

		if (a->line == line && a->ci)
			sdl_send(self, to, SIG_CtiRemoteCallNotify, &n);
	}
}

/* ---- calls of other devices ----------------------------------------------------------------- */

static void await_takeover(struct sdl_process *self, struct cm_appearance *a)
{
	a->deadline_ns = sdl_now(self) + TAKEOVER_NS;
	if (!sdl_timer_running(self, SIG_AppearanceTimer))
		sdl_timer_start(self, SIG_AppearanceTimer, TAKEOVER_NS);
}

int cm_appearance_on_timer(struct sdl_process *self, const struct sdl_signal *sig)
{
	const struct cm_station *s = sdl_data(self);
	struct cm_appearance *a, *next;

	(void)sig;
	for (a = s->appearances; a; a = next) {
		next = a->next;
		if (a->deadline_ns > sdl_now(self))
			sdl_timer_start(self, SIG_AppearanceTimer, TAKEOVER_NS);
		else if (a->deadline_ns)
			end(self, a, CAUSE_CALL_NORMALCALLCLEARING);
	}
	return sdl_state(self);
}

int cm_appearance_on_report(struct sdl_process *self, const struct sdl_signal *sig)
{
	struct cm_station *s = sdl_data(self);
	struct cm_context *context = cm_context(self);
	const CcAppearance *report = sig->msg;
	const CtiCallNotify *call = report->call;
	struct cm_station_line *line = cm_station_line_of(s, call->dn, call->partition);
	const struct cm_station_call *own = own_call_of(s, report->line_call);
	struct cm_appearance *a = appearance_of(s, report->line_call);
	uint32_t moves = report->line_call->moves;

	if (!line || !sdl_link_up(self, sig->from.node, SDL_APP_CALLMANAGER) ||
	    (own && moves < own->line_call.moves) || (a && moves < a->report->line_call->moves))
		return sdl_state(self);
	if (has_ended(call->state)) {
		if (a && report->taken)
			await_takeover(self, a);
		else if (a)
			end(self, store(s, a, line, report), call->cause);
		return sdl_state(self);
	}
	if (a && a->report->leg != report->leg) /* a third device was faster */
		cm_appearance_answer(self, a, CTIERR_OPERATION_NOT_AVAILABLE_IN_CURRENT_STATE);
	if (sig->from.node != sdl_self(self).node)
		sdl_watch(self, sig->from.node, SDL_APP_CALLMANAGER);
	a = store(s, a, line, report);
	stop_unused_timer(self);
	if (!a->ci && !own)
		a->ci = cm_call_id(self, ++context->appearances) + CI_OFFSET;
	notify(self, a, call->state, call->cause);
	return sdl_state(self);
}

void cm_appearance_node_lost(struct sdl_process *self, uint8_t node)
{
	const struct cm_station *s = sdl_data(self);
	struct cm_appearance *a, *next;

	for (a = s->appearances; a; a = next) {
		next = a->next;
		if (sdl_pid_unpack(a->report->leg).node == node && !a->deadline_ns)
			end(self, a, CAUSE_CALL_CALLMANAGER_FAILURE);
	}
}

/* ---- calls of this device ------------------------------------------------------------------- */

static CcAppearance report_of(struct cm_station_call *call, CtiCallNotify *now)
{
	CcAppearance report = CC_APPEARANCE__INIT;

	report.line_call = &call->line_call;
	report.call = now;
	report.leg = sdl_pid_pack(call->leg);
	return report;
}

void cm_appearance_introduce(struct sdl_process *self, struct cm_station_call *call,
			     struct sdl_pid to)
{
	CtiCallNotify now = cm_station_describe(sdl_data(self), call);
	CcAppearance report = report_of(call, &now);

	if (call->reported)
		sdl_send(self, to, SIG_CcAppearanceInd, &report);
}

struct broadcast {
	struct sdl_process *self;
	const CcAppearance *report;
};

static void send_report(void *arg, const struct cm_registration *to)
{
	const struct broadcast *b = arg;

	if (strcmp(to->device, b->report->call->device) != 0)
		sdl_send(b->self, to->device_pid, SIG_CcAppearanceInd, b->report);
}

static void leg_began(struct sdl_process *self, const struct cm_station_call *call)
{
	struct cm_station *s = sdl_data(self);
	struct cm_appearance *a = appearance_of(s, &call->line_call);

	if (!a)
		return;
	if (a->ci == call->ci) {
		cm_appearance_answer(self, a, CTIERR_SUCCESS);
		discard(s, a);
		stop_unused_timer(self);
	} else if (a->report->line_call->moves < call->line_call.moves) {
		end(self, a, CAUSE_CALL_NORMALCALLCLEARING);
	} else { /* the offer arrives after another device has answered */
		cm_appearance_answer(self, a, CTIERR_OPERATION_NOT_AVAILABLE_IN_CURRENT_STATE);
		notify(self, a, CTI_CALL_STATE__IDLE, CAUSE_CALL_NORMALCALLCLEARING);
		a->ci = 0;
	}
}

static void leg_ended(struct sdl_process *self, const struct cm_station_call *call,
		      const CcAppearance *report)
{
	struct cm_station *s = sdl_data(self);
	struct cm_appearance *a = appearance_of(s, &call->line_call);

	if (!a && report->taken) {
		a = store(s, NULL, call->line, report);
		a->report->call->state = CTI_CALL_STATE__CONNECTED;
		await_takeover(self, a);
	}
	if (!a || a->ci)
		return;
	a->ci = call->ci;
	notify(self, a, a->report->call->state, call->cause);
}

void cm_appearance_own_call(struct sdl_process *self, struct cm_station_call *call,
			    const CcCallInd *ind)
{
	CcAppearance report = report_of(call, ind->call);
	struct broadcast b = { self, &report };
	/* While a call rings, the other devices have legs of their own. */
	bool has_call = !cm_phone_call_waits(call) && !has_ended(call->state);

	report.taken = ind->taken;
	if (ind->kind == CALL_IND_KIND__CALL_NEW)
		leg_began(self, call);
	if (call->state == CTI_CALL_STATE__DISCONNECTED)
		leg_ended(self, call, &report);
	if (has_call || call->reported)
		cm_registry_each_registration(cm_context(self)->registry, call->line->dn,
					      call->line->partition, send_report, &b);
	call->reported = has_call;
}
