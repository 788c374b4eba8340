/* What applications are told because their user's groups allow it and they have asked for it: what is
 * parked, keys of streams. */
#include "sim/verify/invariants/watch_app_private.h"

#include <stdio.h>
#include <string.h>

#include "common/base/cti_error.h"

#define FILTER_PARK 1
#define FILTER_KEYS 2
#define MAY_ALL	    16
#define MAY_PARK    64

#define PARK_GROUP "Standard CTI Allow Call Park Monitoring"
#define KEYS_GROUP "Standard CTI Allow Reception of SRTP Key Material"

static struct app_filter *filter_of(struct watch_app *a, uint32_t provider)
{
	return &a->filter[provider % WATCH_PROVIDERS];
}

void watch_parked_unknown(struct watch_app *a, uint32_t provider)
{
	for (size_t i = a->parked_n; i > 0; i--)
		if (a->parked[i - 1].provider == provider)
			a->parked[i - 1] = a->parked[--a->parked_n];
}

void watch_filter_over(struct watch_app *a, uint32_t provider)
{
	watch_parked_unknown(a, provider);
	*filter_of(a, provider) = (struct app_filter){ 0 };
}

/* It may be in force before it is answered. */
void watch_filter_asked(struct watch_app *a, const struct app_request *r)
{
	filter_of(a, r->provider)->asked |= r->filter;
}

void watch_filter_answered(struct watch_app *a, const struct app_request *r, uint32_t result)
{
	struct app_filter *f = filter_of(a, r->provider);

	if (result == CTIERR_PROVIDER_CLOSED || result == CTIERR_PROTOCOL_TIMEOUT)
		f->uncertain = true;
	if (result)
		return;
	f->uncertain = false;
	f->asked = f->granted = r->filter;
	for (size_t i = 0; i < a->parked_n; i++)
		a->parked[i].doubtful |= a->parked[i].provider == r->provider;
}

/* Who may control all devices no longer has to log in anew. */
static void control_all(struct watch_app *a, uint64_t bit, bool may)
{
	if (!may && (a->super & bit))
		a->demoted |= bit;
	a->super = may ? a->super | bit : a->super & ~bit;
}

void watch_provider_opened(struct watch_app *a, uint32_t provider, uint32_t capabilities)
{
	control_all(a, UINT64_C(1) << provider % 64, (capabilities & MAY_ALL) != 0);
	filter_of(a, provider)->parks = capabilities & MAY_PARK;
	filter_of(a, provider)->capabilities = capabilities;
}

void watch_told_user(struct watch_app *a, const ProviderUserEvent *m)
{
	watch_provider_opened(a, (uint32_t)m->provider_id, m->capabilities);
	if (!(m->capabilities & MAY_PARK))
		watch_parked_unknown(a, (uint32_t)m->provider_id);
}

/* ---- parked calls -------------------------------------------------------------------- */

struct app_parked *watch_parked_at(const struct watch_app *a, uint64_t provider, uint32_t node,
				   const char *dn)
{
	for (size_t i = 0; i < a->parked_n; i++)
		if (a->parked[i].provider == provider && a->parked[i].node == node &&
		    !strcmp(a->parked[i].dn, dn))
			return &a->parked[i];
	return NULL;
}

static void park_told(struct watch *w, struct watch_app *a, const LineParkStatusEvent *m)
{
	const struct app_filter *f = filter_of(a, (uint32_t)m->provider_id);
	struct app_parked *known = watch_parked_at(a, m->provider_id, m->node, m->dn);
	bool parks = m->status == PARK_STATUS__CALLPARK;

	watch_check(w, WATCH_PARK_ORDER,
		    f->uncertain ||
			    (parks ? m->existing || !known || known->doubtful : known != NULL),
		    "%s: %s %s at node %u, where %s", a->name,
		    parks ? "a call is parked at" : "a parked call left", m->dn, m->node,
		    known ? "a call was already parked" : "no call was parked");
	if (parks && !known) {
		a->parked = watch_more(a->parked, a->parked_n, sizeof(*known));
		known = &a->parked[a->parked_n++];
		known->provider = (uint32_t)m->provider_id;
		known->node = m->node;
		snprintf(known->dn, sizeof(known->dn), "%s", m->dn);
	} else if (!parks && known) {
		*known = a->parked[--a->parked_n];
	}
	if (parks)
		known->doubtful = false;
}

void watch_told_park(struct watch *w, struct watch_app *a, const LineParkStatusEvent *m)
{
	const struct app_filter *f = filter_of(a, (uint32_t)m->provider_id);

	if (a->user)
		watch_check(
			w, WATCH_PARK_RIGHT, watch_in_user_group(w, a->user, PARK_GROUP, w->now_ns),
			"%s received an event for park number %s, which its user may not monitor",
			a->name, m->dn);
	watch_check(w, WATCH_ASKED, (f->asked & FILTER_PARK) != 0,
		    "%s received an event for park number %s without requesting it", a->name,
		    m->dn);
	park_told(w, a, m);
}

/* ---- keys ---------------------------------------------------------------------------- */

/* A stream's provider is in its call's handle; the event is one of the application's providers'. */
void watch_told_media(struct watch *w, const struct watch_app *a, const MediaEvent *m)
{
	uint32_t asked = 0;

	for (size_t i = 0; i < WATCH_PROVIDERS; i++)
		asked |= a->filter[i].asked;
	watch_check(w, WATCH_KEYS,
		    !m->has_key ||
			    ((asked & FILTER_KEYS) &&
			     (!a->user || watch_in_user_group(w, a->user, KEYS_GROUP, w->now_ns))),
		    "%s received an SRTP key for %s without permission or without requesting it",
		    a->name, m->device);
}
