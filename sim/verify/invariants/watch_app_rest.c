/* Applications when everything should be at rest. */
#include "sim/verify/invariants/watch_app_private.h"

#include <stdio.h>
#include <string.h>

#include "sim/verify/invariants/progress.h"

void watch_each_call(const struct watch *w, uint8_t app_node,
		     void (*call)(void *arg, const char *device, uint64_t handle), void *arg)
{
	const struct watch_app *a = watch_app_at(w, app_node);

	for (size_t i = 0; a && i < a->calls_n; i++)
		call(arg, a->calls[i].device, a->calls[i].handle);
}

void watch_each_closed_line(const struct watch *w, uint8_t app_node,
			    void (*line)(void *arg, const char *device, const char *dn), void *arg)
{
	const struct watch_app *a = watch_app_at(w, app_node);

	for (size_t i = 0; a && i < a->devices_n; i++) {
		struct app_device *d = &a->devices[i];

		for (size_t k = 0; d->open && d->device && k < d->device->lines_n; k++)
			if (!watch_line_named(d, d->device->lines[k].dn))
				line(arg, d->name, d->device->lines[k].dn);
	}
}

bool watch_has_barred_line(const struct watch *w, uint8_t app_node)
{
	const struct watch_app *a = watch_app_at(w, app_node);

	for (size_t i = 0; a && i < a->devices_n; i++)
		if (a->devices[i].line_barred)
			return true;
	return false;
}

/* MED-07: whether an extended provider must see the device as a port that nobody has registered. */
static bool is_vacant(const struct watch *w, const struct app_device *d)
{
	bool uncertain = !d->device; /* added later, so its kind is unknown */

	if (d->device && d->device->kind != SIM_PORT)
		return false;
	for (struct watch_app *a = w->apps; a; a = a->next) {
		const struct app_device *other = watch_device_named(a, d->name);

		if (!other || watch_login_waits(w, a, other))
			continue;
		if (other->registered && !other->uncertain)
			return false;
		uncertain |= other->uncertain;
	}
	return !uncertain || d->service == TOLD_OUT_OF_SERVICE;
}

static bool device_rests(const struct watch *w, const struct watch_app *a,
			 const struct app_device *d, char *why, size_t why_size)
{
	if (!d->device && d->open && !watch_there(w, d->name)) {
		snprintf(why, why_size, "%s: %s is still open after it was removed", a->name,
			 d->name);
		return false;
	}
	if (w->partial && !d->device)
		return true;
	if (w->partial && !watch_has_member(w, d->device)) {
		snprintf(why, why_size, "%s: %s has no CallManager, but its cause is %d", a->name,
			 d->name, d->service == TOLD_OUT_OF_SERVICE ? d->cause : 0);
		return d->service == TOLD_OUT_OF_SERVICE &&
		       d->cause == OUT_OF_SERVICE_CAUSE__NOCALLMANAGER_AVAILABLE;
	}
	/* REST_PHONES checks that there is no room for a phone that is not registered. */
	if (watch_crowded(w) && (!d->device || d->device->kind == SIM_PHONE)) {
		const uint32_t node = d->service == TOLD_IN_SERVICE ? d->node : 0;

		snprintf(why, why_size, "%s: %s is not reported where it is registered", a->name,
			 d->name);
		if (d->device && !d->device->outside && watch_phone_node(w, d->device) != node)
			return false;
		if (!node)
			return true;
	}
	if (a->extended && is_vacant(w, d)) {
		if (d->service == TOLD_OUT_OF_SERVICE)
			return true;
		snprintf(why, why_size, "%s: %s is in service, but nobody has registered it",
			 a->name, d->name);
		return false;
	}
	if (d->service != TOLD_IN_SERVICE) {
		snprintf(why, why_size, "%s: %s is out of service, cause %d", a->name, d->name,
			 d->cause);
		return false;
	}
	if (d->device &&
	    !watch_is_home(w, d->device, d->node, watch_registered(w, d->device, d->node))) {
		snprintf(why, why_size, "%s: %s is at node %u, which is not first in its group",
			 a->name, d->name, d->node);
		return false;
	}
	for (size_t i = 0; i < d->lines_n; i++)
		if (d->lines[i].service != TOLD_IN_SERVICE) {
			snprintf(why, why_size, "%s: line %s of %s is out of service, cause %d",
				 a->name, d->lines[i].dn, d->name, d->lines[i].cause);
			return false;
		}
	return true;
}

/* USR-04: changes have been told long since. */
static const struct app_device *not_his(const struct watch *w, const struct watch_app *a)
{
	for (size_t i = 0; a->user && i < a->devices_n; i++)
		if (a->devices[i].open && !watch_login_waits(w, a, &a->devices[i]) &&
		    !watch_controls_now(w, a->user, a->devices[i].name))
			return &a->devices[i];
	return NULL;
}

bool watch_app_rests(const struct watch *w, uint8_t app_node, enum watch_rule *rule, char *why,
		     size_t why_size)
{
	const struct watch_app *a = watch_app_at(w, app_node);

	if (!a || (w->partial && watch_login_stranded(w, a)))
		return true;
	if (!watch_login_rests(w, a, rule, why, why_size))
		return false;
	*rule = WATCH_REST_ANSWERS;
	if (a->requests_n) {
		snprintf(why, why_size, "%s: %s (%s) has no response", a->name,
			 signal_def(a->requests[0].signal)->name, a->requests[0].name);
		return false;
	}
	/* A connection that was cut delivers what it holds with the next heartbeat. */
	if (a->abandoned && a->in_service && a->heard_ns <= w->progress->unsure_ns) {
		snprintf(why, why_size, "%s: a request that has timed out may still arrive",
			 a->name);
		return false;
	}
	*rule = WATCH_REST_CALLS;
	if (a->calls_n) {
		snprintf(why, why_size, "%s: call %llx on %s is %s", a->name,
			 (unsigned long long)a->calls[0].handle, a->calls[0].device,
			 watch_call_state_name(a->calls[0].state));
		return false;
	}
	*rule = WATCH_REST_PARK;
	for (size_t i = 0; i < a->parked_n; i++)
		if (!a->parked[i].doubtful &&
		    !a->filter[a->parked[i].provider % WATCH_PROVIDERS].uncertain) {
			snprintf(why, why_size, "%s: a call is parked at %s of node %u", a->name,
				 a->parked[i].dn, a->parked[i].node);
			return false;
		}
	*rule = WATCH_REST_CONTROL;
	if (not_his(w, a)) {
		snprintf(why, why_size, "%s: %s is open, but its user does not control it", a->name,
			 not_his(w, a)->name);
		return false;
	}
	*rule = WATCH_REST_RIGHTS;
	if (a->demoted) {
		snprintf(why, why_size,
			 "%s: its user lost control of all devices, but it has not logged in again",
			 a->name);
		return false;
	}
	*rule = WATCH_REST_DEVICES;
	for (size_t i = 0; i < a->devices_n; i++)
		if (!watch_login_waits(w, a, &a->devices[i]) &&
		    !device_rests(w, a, &a->devices[i], why, why_size))
			return false;
	return true;
}
