/* Guessed passwords: how many logins of a user at an address fail at a CTIManager, as its CTIHandlers tell
 * CtiManager. Also the logins that need the directory. */
#include "sim/verify/invariants/watch_private.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "common/base/cti_error.h"
#include "sdl/view/fields.h"
#include "sim/host/fault/directory.h"
#include "sim/host/fault/wan.h"
#include "sim/verify/invariants/watch_wan.h"

#define SECOND_NS INT64_C(1000000000)

/* Who logs in over a connection. */
struct asker {
	struct sdl_pid handler;
	uint32_t ip;
	char user[32];
	int64_t checked_ns; /* when its password went to be checked */
	bool unanswered;    /* no directory server could check it */
};

struct failure {
	uint8_t node;
	uint32_t ip;
	char user[32];
	int64_t at_ns;
};

struct watch_guesses {
	struct asker *askers;
	size_t askers_n;
	struct failure *failures;
	size_t failures_n;
	unsigned failed_servers; /* a bit for each directory server */
	int64_t directory_ns;	 /* of the last fault or repair that may concern them */
};

struct watch_guesses *watch_guesses_new(void)
{
	return checked_calloc(1, sizeof(struct watch_guesses));
}

void watch_guesses_free(struct watch_guesses *g)
{
	free(g->askers);
	free(g->failures);
	free(g);
}

/* A CTIManager that is started anew has forgotten them. */
void watch_guesses_node_gone(struct watch_guesses *g, uint8_t node)
{
	for (size_t i = g->askers_n; i > 0; i--)
		if (g->askers[i - 1].handler.node == node)
			g->askers[i - 1] = g->askers[--g->askers_n];
	for (size_t i = g->failures_n; i > 0; i--)
		if (g->failures[i - 1].node == node)
			g->failures[i - 1] = g->failures[--g->failures_n];
}

static struct asker *asker_of(struct watch_guesses *g, struct sdl_pid handler)
{
	for (size_t i = 0; i < g->askers_n; i++)
		if (sdl_pid_equal(g->askers[i].handler, handler))
			return &g->askers[i];
	return NULL;
}

static void asks(struct watch *w, struct sdl_pid handler, const CtiProviderOpenReq *m)
{
	struct watch_guesses *g = w->guesses;
	struct asker *a = asker_of(g, handler);

	if (!a) {
		g->askers = watch_more(g->askers, g->askers_n, sizeof(*a));
		a = &g->askers[g->askers_n++];
	}
	*a = (struct asker){ .handler = handler, .ip = m->ip };
	snprintf(a->user, sizeof(a->user), "%s", m->login_id);
}

static unsigned failed_since(const struct watch_guesses *g, const struct asker *a, int64_t since_ns)
{
	unsigned n = 0;

	for (size_t i = 0; i < g->failures_n; i++) {
		const struct failure *f = &g->failures[i];

		n += f->node == a->handler.node && f->ip == a->ip && f->at_ns > since_ns &&
		     !strcmp(f->user, a->user);
	}
	return n;
}

/* Failures of long ago are forgotten all at once: one less than the limit may have come just before, and
 * then as many as it is. */
static void fails(struct watch *w, struct sdl_pid handler)
{
	struct watch_guesses *g = w->guesses;
	const struct asker *a = asker_of(g, handler);
	unsigned limit = watch_parameter(w, "Maximum Failed Logins", 5);
	int64_t window_ns = watch_parameter(w, "Failed Login Timer", 60) * SECOND_NS /
			    sim_host_options(w->host)->speed;
	struct failure *f;
	unsigned n;

	if (!a)
		return;
	g->failures = watch_more(g->failures, g->failures_n, sizeof(*f));
	f = &g->failures[g->failures_n++];
	f->node = handler.node;
	f->ip = a->ip;
	f->at_ns = watch_own_ns(w, handler, w->now_ns);
	memcpy(f->user, a->user, sizeof(f->user));
	n = failed_since(g, a, f->at_ns - window_ns);
	watch_check(w, WATCH_GUESSED, n < 2 * limit,
		    "%u logins of %s have failed at node %u within %lld ms, and the limit is %u", n,
		    a->user, handler.node, (long long)(window_ns / 1000000), limit);
}

/* Who knows the password has mistyped it before. */
static void gets_in(struct watch *w, struct sdl_pid handler)
{
	struct watch_guesses *g = w->guesses;
	const struct asker *a = asker_of(g, handler);

	for (size_t i = a ? g->failures_n : 0; i > 0; i--) {
		const struct failure *f = &g->failures[i - 1];

		if (f->node == handler.node && f->ip == a->ip && !strcmp(f->user, a->user))
			g->failures[i - 1] = g->failures[--g->failures_n];
	}
}

unsigned watch_directory_skipped(const struct watch *w, const struct sim_user *user, uint8_t node)
{
	const struct sim_topology *t = w->topology;

	if (!t->directory_servers_n || !user || user->application)
		return 0;
	for (unsigned i = 0; i < t->directory_servers_n; i++)
		if (!(w->guesses->failed_servers >> i & 1) &&
		    !watch_wan_separates(w, sim_wan_site_of(w->host, node),
					 sim_directory_site(t, &t->directory_servers[i])))
			return i;
	return DB_DIRECTORY_LOST;
}

void watch_directory_fault(struct watch *w, const struct sim_fault *f)
{
	const enum sim_fault_target on = sim_fault_def(f->kind)->target;

	w->split |= on == FAULT_ON_DIRECTORY;
	if (on == FAULT_ON_SITE || on == FAULT_ON_DIRECTORY)
		w->guesses->directory_ns = w->now_ns;
	for (size_t i = 0; on == FAULT_ON_DIRECTORY && i < w->topology->directory_servers_n; i++)
		if (!strcmp(w->topology->directory_servers[i].name, f->a))
			w->guesses->failed_servers ^= 1u << i;
}

static void follow_directory(struct watch *w, const struct sdl_record_entry *e)
{
	struct watch_guesses *g = w->guesses;
	struct asker *a = e->kind == SDL_REC_SIGNAL ? asker_of(g, e->to) : NULL;
	ProtobufCMessage *m;

	if (a && e->number == SIG_CtiProceedWithAppLogin) {
		a->checked_ns = w->now_ns;
	} else if (a && e->number == SIG_CtiUserSettingsRes) {
		watch_check(w, WATCH_DIRECTORY, !a->unanswered,
			    "node %u lets %s in without the directory", e->node, a->user);
	} else if (a && e->number == SIG_CtiLoginCheckRes && g->directory_ns < a->checked_ns &&
		   !w->administered_ns &&
		   (m = sdl_fields_unpack(e->number, e->payload, e->payload_len))) {
		const CtiLoginCheckRes *res = (const CtiLoginCheckRes *)m;
		const unsigned skipped = watch_directory_skipped(
			w, sim_topology_user(w->topology, a->user), e->node);

		a->unanswered = res->result == CTIERR_DIRECTORY_LOGIN_TIMEOUT;
		watch_check(w, WATCH_DIRECTORY,
			    res->result == CTIERR_DIRECTORY_TEMPORARY_UNAVAILABLE ||
				    skipped == (a->unanswered ? DB_DIRECTORY_LOST : res->skipped),
			    "node %u checks the login of %s with %s, after %u servers", e->node,
			    a->user, cti_error_name(res->result), res->skipped);
		sdl_fields_free(&m);
	}
}

void watch_guess_entry(struct watch *w, const struct sdl_record_entry *e)
{
	ProtobufCMessage *m;

	if (w->topology->directory_servers_n)
		follow_directory(w, e);
	if (e->kind != SDL_REC_SIGNAL ||
	    (e->number != SIG_CtiProviderOpenReq && e->number != SIG_CtiLoginOutcomeNotify))
		return;
	m = sdl_fields_unpack(e->number, e->payload, e->payload_len);
	if (m && e->number == SIG_CtiProviderOpenReq)
		asks(w, e->from, (const CtiProviderOpenReq *)m);
	else if (m && ((CtiLoginOutcomeNotify *)m)->result == CTIERR_DIRECTORY_LOGIN_FAILED)
		fails(w, e->from);
	else if (m && !((CtiLoginOutcomeNotify *)m)->result)
		gets_in(w, e->from);
	sdl_fields_free(&m);
}
