/* In and out of service, as applications are told. */
#include "sim/verify/invariants/watch_app_private.h"

#include <string.h>

static bool legal_cause(int cause)
{
	return cause >= 1001 && cause <= 1009;
}

/* Out of service once, and again only when it becomes 1003 or 1006. */
static bool once(enum app_service service, int before, int cause)
{
	return service != TOLD_OUT_OF_SERVICE ||
	       (cause != before && (cause == 1003 || cause == 1006));
}

static void device_out(struct watch *w, struct watch_app *a, struct app_device *d, int cause)
{
	const struct app_call *c = watch_any_call(a, d->name, NULL);
	bool rehome = cause == 1002;

	watch_check(w, WATCH_OOS_CAUSE, legal_cause(cause), "%s: %s out of service with cause %d",
		    a->name, d->name, cause);
	watch_check(w, WATCH_OOS_ONCE, once(d->service, d->cause, cause),
		    "%s: %s out of service with cause %d, but it already was with cause %d",
		    a->name, d->name, cause, d->cause);
	watch_check(w, rehome ? WATCH_REHOME_IDLE : WATCH_OOS_ORDER, !c,
		    "%s: %s out of service with cause %d before call %llx ended", a->name, d->name,
		    cause, c ? (unsigned long long)c->handle : 0);
	for (size_t i = 0; i < d->lines_n; i++)
		watch_check(w, WATCH_OOS_ORDER, d->lines[i].service != TOLD_IN_SERVICE,
			    "%s: %s out of service before its line %s", a->name, d->name,
			    d->lines[i].dn);
	watch_cause_of_outage(w, a, d, cause);
	if (d->service == TOLD_IN_SERVICE)
		d->lost_ns = w->now_ns;
	d->service = TOLD_OUT_OF_SERVICE;
	d->cause = cause;
}

static void device_in(struct watch *w, struct watch_app *a, struct app_device *d, uint32_t node)
{
	watch_check(w, WATCH_OOS_ONCE, d->service != TOLD_IN_SERVICE,
		    "%s: duplicate in-service event for %s", a->name, d->name);
	if (d->device)
		watch_check(w, WATCH_IS_GROUP,
			    watch_in_group(w, d->device, node,
					   watch_was_registered(w, d->device, node)),
			    "%s: %s in service at node %u, which is not in its group", a->name,
			    d->name, node);
	d->service = TOLD_IN_SERVICE;
	d->node = node;
	d->served_ns = w->now_ns;
}

void watch_told_device(struct watch *w, struct watch_app *a, uint16_t signal, const DeviceEvent *m)
{
	struct app_device *d = watch_device_named(a, m->device);

	if (!watch_check(w, WATCH_OPEN_ONLY, d != NULL, "%s: %s for %s, which is not open", a->name,
			 signal_def(signal)->name, m->device))
		return;
	watch_check(w, WATCH_EVENT_NAMES, !d->handle || m->device_handle == d->handle,
		    "%s: %s for %s has another handle", a->name, signal_def(signal)->name, d->name);
	if (signal == SIG_DeviceClosed)
		watch_cause_of_close(w, a, d, m->reason);
	for (size_t i = 0; signal == SIG_DeviceClosed && i < d->lines_n; i++)
		watch_check(w, WATCH_OOS_ORDER, !d->lines[i].open,
			    "%s: %s is closed before its line %s", a->name, d->name,
			    d->lines[i].dn);
	if (signal == SIG_DeviceInService)
		device_in(w, a, d, m->node);
	else if (signal == SIG_DeviceOutOfService)
		device_out(w, a, d, (int)m->cause);
	else
		watch_drop_device(w, a, d);
}

static void line_out(struct watch *w, struct watch_app *a, struct app_device *d, struct app_line *l,
		     int cause)
{
	const struct app_call *c = watch_any_call(a, d->name, l->dn);

	watch_check(w, WATCH_OOS_CAUSE, legal_cause(cause),
		    "%s: line %s out of service with cause %d", a->name, l->dn, cause);
	watch_check(
		w, WATCH_OOS_ONCE, once(l->service, l->cause, cause),
		"%s: line %s of %s out of service with cause %d, but it already was with cause %d",
		a->name, l->dn, d->name, cause, l->cause);
	watch_check(w, cause == 1002 ? WATCH_REHOME_IDLE : WATCH_OOS_ORDER, !c,
		    "%s: line %s of %s out of service with cause %d before call %llx ended",
		    a->name, l->dn, d->name, cause, c ? (unsigned long long)c->handle : 0);
	l->service = TOLD_OUT_OF_SERVICE;
	l->cause = cause;
}

void watch_told_line(struct watch *w, struct watch_app *a, uint16_t signal, const LineEvent *m)
{
	struct app_device *d = watch_device_named(a, m->device);
	struct app_line *l = watch_line_named(d, m->dn);

	if (!watch_check(w, WATCH_OPEN_ONLY, l != NULL, "%s: %s for %s of %s, which is not open",
			 a->name, signal_def(signal)->name, m->dn, m->device))
		return;
	watch_check(w, WATCH_EVENT_NAMES,
		    (!l->handle || m->line_handle == l->handle) &&
			    (signal != SIG_LineInService || m->node == d->node),
		    "%s: %s for %s of %s has another handle or node", a->name,
		    signal_def(signal)->name, l->dn, d->name);
	l->snapshot_due = signal == SIG_LineInService;
	if (signal == SIG_LineOutOfService) {
		line_out(w, a, d, l, (int)m->cause);
	} else if (signal == SIG_LineClosed) {
		watch_cause_of_close(w, a, d, m->reason);
		watch_drop_line(a, d, l);
	} else {
		watch_check(w, WATCH_IS_ORDER, d->service == TOLD_IN_SERVICE,
			    "%s: line %s in service before %s", a->name, l->dn, d->name);
		watch_check(w, WATCH_OOS_ONCE, l->service != TOLD_IN_SERVICE,
			    "%s: duplicate in-service event for line %s of %s", a->name, l->dn,
			    d->name);
		l->service = TOLD_IN_SERVICE;
		l->served_ns = w->now_ns;
		l->forward_known = false;
		l->refusal = 0;
	}
}

void watch_told_snapshot(struct watch_app *a, const ExistingCallCompleted *m)
{
	struct app_line *l = watch_line_named(watch_device_named(a, m->device), m->dn);

	if (l && l->handle == m->line_handle)
		l->snapshot_due = false;
}
