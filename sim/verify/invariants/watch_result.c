/* Each request gets its answer: it does not wait while the cluster is calm, and
 * a fault or a rule explains its refusal. */
#include "sim/verify/invariants/watch_view.h"

#include <string.h>
#include <sys/param.h>

#include "common/msg/cti_relay.h"
#include "sim/host/fault/replication.h"
#include "sim/verify/invariants/progress.h"

#define LATENCY_NS INT64_C(1000000)

/* Whether nothing has been able to delay or lose a signal since then. */
static bool is_calm(const struct watch *w, int64_t since_ns)
{
	return !w->split ||
	       (since_ns > MAX(w->progress->unsure_ns, w->delayed_ns) && !watch_troubled(w) &&
		!w->database_repairs && !sim_host_damaged(w->host) && !watch_phones_astray(w) &&
		since_ns > MAX(w->troubled_ns, 0) +
				   2 * progress_timer(w, PARAM_SDL_LINK_KEEPALIVE_TIMEOUT));
}

/* Whether no other request for a call, of any application, has overlapped this one. A forward
 * can also occupy the call, but for long only during a fault. */
static bool is_alone(const struct watch *w, const struct app_request *r)
{
	for (const struct watch_app *a = w->apps; a; a = a->next) {
		if (a->answered_ns >= r->asked_ns)
			return false;
		for (size_t i = 0; i < a->requests_n; i++)
			if (a->requests[i].of_call)
				return false;
	}
	return is_calm(w, r->asked_ns);
}

#define IN(state) (1u << CTI_CALL_STATE__##state)

/* Whether the request suits the only call of its device. Otherwise the contracts judge its result. */
static bool suits(struct watch_app *a, const struct app_request *r, const CallEvent *call)
{
	/* A phone accepts its calls itself, even if it is unplugged and they stay offered. */
	const struct app_device *d = watch_device_named(a, call->device);
	const bool accepts = d && d->device && d->device->kind != SIM_PHONE;
	const unsigned states = r->signal == SIG_CallAccept   ? (accepts ? IN(OFFERING) : 0)
				: r->signal == SIG_CallAnswer ? IN(OFFERING) | IN(ACCEPTED)
				: r->signal == SIG_CallHold || r->signal == SIG_CallPlayDtmf
					? IN(CONNECTED)
				: r->signal == SIG_CallRetrieve	  ? IN(ONHOLD)
				: r->signal == SIG_CallDial	  ? IN(DIALTONE)
				: r->signal == SIG_CallDisconnect ? ~(IN(DISCONNECTED) | IN(ONHOLD))
								  : 0;
	size_t calls = 0;

	for (size_t i = 0; i < a->views_n; i++)
		calls += !strcmp(a->views[i].last->device, call->device);
	return calls == 1 && states >> call->state & 1 && a->ended_ns < r->asked_ns &&
	       !a->requests_n;
}

/* A later event can still explain these refusals, so the subject keeps them until then. */
static void blame(const struct watch *w, struct watch_app *a, const struct app_request *r,
		  uint32_t result, bool missing)
{
	struct app_device *d;
	struct app_line *l = watch_line_by_handle(a, r->handle, &d);
	struct app_view *v = watch_view_of(a, r->handle);

	if (!r->handle || r->signal == SIG_LineOpen ||
	    (v && signal_def(r->signal)->message == &call_with_others__descriptor))
		return;
	if (r->of_call && v && !v->last->remote && v->told_ns < r->asked_ns &&
	    (missing || (suits(a, r, v->last) && is_alone(w, r))))
		v->refusal = result;
	if (!r->of_call && l && missing && l->served_ns < r->asked_ns)
		l->refusal = result;
}

static const struct app_device *device_of(struct watch_app *a, const struct app_request *r)
{
	const struct app_view *v = r->of_call ? watch_view_of(a, r->handle) : NULL;
	struct app_device *d = NULL;

	if (v)
		return watch_device_named(a, v->last->device);
	return r->of_call || watch_line_by_handle(a, r->handle, &d)
		       ? d
		       : watch_device_by_handle(a, r->handle);
}

/* Opens are judged by their device in the topology. */
static bool is_explained(struct watch *w, struct watch_app *a, const struct app_request *r,
			 uint32_t result)
{
	const bool opens = r->signal == SIG_ClientDeviceOpen;
	const struct app_device *d = opens || !r->handle ? NULL : device_of(a, r);
	const struct sim_device *device = opens ? sim_topology_find_device(w->topology, r->name)
					  : d	? d->device
						: NULL;
	const bool as_configured =
		device && !w->changes_n && !w->administered_ns && !w->topology->from_database;

	switch (result) {
	case CTIERR_TIMEOUT:
	case CTIERR_PROTOCOL_TIMEOUT:
		return !is_calm(w, r->asked_ns) || r->signal == SIG_ClientProviderOpen ||
		       r->dials_slowly;
	case CTIERR_DB_ERROR:
		return w->split || sim_host_has_replicas(w->host);
	case CTIERR_ACCESS_TO_DEVICE_DENIED:
		return !as_configured || !a->user || !watch_controls_now(w, a->user, device->name);
	case CTIERR_INVALID_DEVICE_NAME:
		return !as_configured;
	case CTIERR_MEDIA_ALREADY_TERMINATED_NONE:
	case CTIERR_MEDIA_ALREADY_TERMINATED_STATIC:
	case CTIERR_MEDIA_ALREADY_TERMINATED_DYNAMIC:
		return !device || w->ends || w->split ||
		       w->uses[device - w->topology->devices].shared;
	case CTIERR_RESOURCE_NOT_AVAILABLE:
		return !d || w->throttles[d->node].since_ns || !d->registered ||
		       d->media.type == MEDIA_REGISTRATION__NO_MEDIA || d->uncertain ||
		       d->registered_ns >= r->asked_ns || a->requests_n;
	case CTIERR_ILLEGAL_DEVICE_TYPE:
	case CTIERR_CANNOT_TERMINATE_MEDIA_ON_PHONE:
		return !device || device->kind == SIM_PHONE;
	case CTIERR_INVALID_DTMFDIGITS:
		return true;
	case CTIERR_ILLEGAL_HANDLE:
	case CTIERR_INVALID_LINE_HANDLE:
	case CTIERR_CALLHANDLE_UNKNOWN_TO_LINECONTROL:
	case CTIERR_PROVIDER_NOT_OPEN:
	case CTIERR_PROVIDER_CLOSED:
	case CTIERR_DEVICE_NOT_OPEN:
	case CTIERR_ASSOCIATED_LINE_NOT_OPEN:
	case CTIERR_DEVICE_OUT_OF_SERVICE:
	case CTIERR_LINE_OUT_OF_SERVICE:
		blame(w, a, r, result, true);
		return true;
	case CTIERR_CLUSTER_LINK_FAILURE:
		return w->split ||
		       MAX(w->progress->link_ns, w->progress->fault_ns) >= r->asked_ns - LATENCY_NS;
	default:
		blame(w, a, r, result, false);
		return true;
	}
}

void watch_result(struct watch *w, struct watch_app *a, const struct app_request *r,
		  const Response *m)
{
	struct app_device *d;
	struct app_line *l = watch_line_by_handle(a, r->handle, &d);

	if (l && !m->result && r->signal == SIG_LineGetForwardInfo)
		watch_know_forward(l, m->number);
	if (r->signal == SIG_ClientGetDeviceInfo && !m->result && !a->has_list && !m->more &&
	    !a->shipped) {
		a->has_list = true;
		a->listed = a->acquired;
		for (size_t i = 0; i < m->n_device; i++)
			watch_know_control(w, a, m->device[i], true);
	}
	if (m->result)
		watch_check(w, WATCH_REFUSAL, is_explained(w, a, r, m->result),
			    "%s: %s %s failed with %s", a->name, signal_def(r->signal)->name,
			    r->name, cti_error_name(m->result));
	if (r->of_call)
		a->answered_ns = w->now_ns;
	if (m->result == CTIERR_PROTOCOL_TIMEOUT)
		a->abandoned = true;
}

void watch_results_quiet(struct watch *w)
{
	for (struct watch_app *a = w->apps; a; a = a->next)
		for (const struct app_request *r = a->requests;
		     r && r < a->requests + a->requests_n; r++)
			if (msg_cti_request(r->signal) && !r->dials_slowly &&
			    is_calm(w, r->asked_ns))
				watch_check(w, WATCH_ANSWER_DUE, false,
					    "%s: %s has no response although the cluster is quiet",
					    a->name, signal_def(r->signal)->name);
}
