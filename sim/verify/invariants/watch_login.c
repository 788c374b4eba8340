/* Who gets in: what an application has asked with, and what came of it. */
#include "sim/verify/invariants/watch_app_private.h"

#include <stdio.h>
#include <string.h>

#include "common/base/cti_error.h"
#include "sim/host/given_password.h"
#include "sim/host/host_private.h"

#define ENABLED_GROUP "Standard CTI Enabled"
#define SECURE_GROUP  "Standard CTI Secure Connection"

/* The harness creates it, or gives it a new password, when the cluster starts. */
static const struct sim_user service_user = {
	.name = SIM_SERVICE_USER,
	.application = true,
	.groups = (const char *[]){ ENABLED_GROUP, "Standard CTI Allow Control of All Devices" },
	.groups_n = 2,
};

static struct app_login *login_of(struct watch_app *a, uint32_t provider)
{
	return &a->login[provider % WATCH_PROVIDERS];
}

void watch_login_restore(struct watch *w, struct watch_app *a, const struct sdl_record_entry *e,
			 ProtobufCMessage *m)
{
	if (e->number == SIG_AppCommand && ((AppCommand *)m)->password) {
		a->password = sim_given_nth(w->host, a->node, a->incarnation, a->passwords_n++);
		a->password_tag = e->tag;
		((AppCommand *)m)->password = (char *)a->password;
	} else if (e->number == SIG_ClientProviderOpen) {
		const bool commanded = a->password && e->tag.seq == a->password_tag.seq &&
				       sdl_pid_equal(e->tag.origin, a->password_tag.origin);

		((ClientProviderOpen *)m)->password =
			(char *)(commanded ? a->password
					   : sim_given_own_at(w->host, a->node, e->time_ns));
		a->password = commanded ? NULL : a->password;
	}
}

void watch_login_asked(struct watch *w, struct watch_app *a, const ClientProviderOpen *m)
{
	struct app_login *l = login_of(a, m->provider);

	memset(l, 0, sizeof(*l));
	l->user = sim_topology_user(w->topology, m->user);
	l->right = watch_password(w, l->user, m->password, true);
	l->wrong = watch_password(w, l->user, m->password, false);
	if (!strcmp(m->user, SIM_SERVICE_USER) && !w->administered_ns) {
		l->user = &service_user;
		l->right = !strcmp(m->password, w->host->service_password);
		l->wrong = !l->right;
	}
	l->encrypted = m->key && *m->key;
	l->another = l->encrypted && strcmp(m->key, m->user) != 0;
	l->lost_ns = w->now_ns;
	w->guessed |= l->wrong || l->another;
	for (size_t i = 0; i < m->n_node && i < SIM_TOPOLOGY_NODES; i++) {
		l->list |= 1u << m->node[i];
		l->order[i] = (uint8_t)m->node[i];
	}
}

static bool secure(const struct watch *w)
{
	return watch_parameter(w, "Cluster Security Mode", 0) != 0;
}

void watch_login_taken(struct watch *w, struct watch_app *a, const ProviderEvent *m)
{
	struct app_login *l = login_of(a, (uint32_t)m->provider_id);

	l->node = (uint8_t)m->node;
	if (l->encrypted || (secure(w) && l->user))
		watch_check(w, WATCH_SECURE,
			    l->encrypted
				    ? !l->another
				    : watch_outside_user_group(w, l->user, SECURE_GROUP, w->now_ns),
			    "%s logged in %s", a->name,
			    l->encrypted ? "with another user's key"
					 : "unencrypted, but its user requires encryption");
	watch_check(w, WATCH_LOGIN,
		    l->right && watch_in_user_group(w, l->user, ENABLED_GROUP, w->now_ns),
		    "%s logged in %s", a->name,
		    l->right ? "although its user is not in " ENABLED_GROUP
			     : "with a wrong password");
}

void watch_login_refused(struct watch *w, struct watch_app *a, const struct app_request *r,
			 uint32_t result)
{
	const struct app_login *l = login_of(a, r->provider);
	bool due = true;

	if (result == CTIERR_DIRECTORY_LOGIN_FAILED)
		due = l->wrong || l->another;
	else if (result == CTIERR_DIRECTORY_LOGIN_NOT_ALLOWED)
		due = l->user && watch_outside_user_group(w, l->user, ENABLED_GROUP, r->asked_ns);
	else if (result == CTIERR_CONNECTION_ON_INVALID_PORT)
		due = l->user && secure(w) && !l->encrypted &&
		      watch_in_user_group(w, l->user, SECURE_GROUP, r->asked_ns);
	watch_check(w, WATCH_REFUSED, due, "%s was refused with %s, which does not apply", a->name,
		    cti_error_name(result));
}

/* ---- at rest ------------------------------------------------------------------------- */

static unsigned connections(const struct watch *w, uint8_t node)
{
	unsigned n = 0;

	for (const struct watch_app *a = w->apps; a; a = a->next)
		for (size_t i = 0; i < WATCH_PROVIDERS; i++)
			n += a->login[i].node == node && (a->in_service >> i & 1);
	return n;
}

/* Is there a CTIManager for it: one of its list that is activated, and has a connection left? */
static bool has_place(const struct watch *w, const struct app_login *l)
{
	for (size_t i = 0; i < w->topology->nodes_n; i++)
		if (l->list >> (i + 1) & 1 && watch_serves(w, i + 1) &&
		    connections(w, (uint8_t)(i + 1)) <
			    watch_parameter(w, "Maximum CTI Connections", 800))
			return true;
	return false;
}

/* The provider that this device was opened with. */
bool watch_login_waits(const struct watch *w, const struct watch_app *a, const struct app_device *d)
{
	uint64_t bit = watch_provider_of(d);
	const struct app_login *l = &a->login[__builtin_ctzll(bit)];

	return !(a->in_service & bit) && l->list && !has_place(w, l);
}

bool watch_login_stranded(const struct watch *w, const struct watch_app *a)
{
	for (size_t i = 0; i < WATCH_PROVIDERS && !a->in_service; i++)
		if (a->login[i].list && has_place(w, &a->login[i]))
			return false;
	return !a->in_service;
}

/* A built-in application keeps opening providers, so one must come into service if it may log in. */
static bool wants_provider(const struct watch *w, const struct watch_app *a)
{
	bool may = false;

	for (const struct app_login *l = a->login; a->shipped && l < a->login + WATCH_PROVIDERS;
	     l++)
		may |= l->user && !l->wrong && !l->another &&
		       watch_in_user_group_now(w, l->user, ENABLED_GROUP) &&
		       (l->encrypted || !secure(w) ||
			!watch_in_user_group_now(w, l->user, SECURE_GROUP));
	return a->provider_asked || may;
}

bool watch_login_rests(const struct watch *w, const struct watch_app *a, enum watch_rule *rule,
		       char *why, size_t why_size)
{
	*rule = WATCH_REST_PROVIDERS;
	if (wants_provider(w, a) && !a->in_service && !watch_login_stranded(w, a)) {
		snprintf(why, why_size, "%s: its provider is out of service", a->name);
		return false;
	}
	for (size_t i = 0; i < WATCH_PROVIDERS; i++) {
		const struct app_login *l = &a->login[i];

		if (!(a->in_service >> i & 1))
			continue;
		*rule = WATCH_REST_ENABLED;
		if (l->user && !watch_in_user_group_now(w, l->user, ENABLED_GROUP)) {
			snprintf(why, why_size, "%s is in service, but its user is not in %s",
				 a->name, ENABLED_GROUP);
			return false;
		}
		*rule = WATCH_REST_LIMIT;
		if (connections(w, l->node) > watch_parameter(w, "Maximum CTI Connections", 800)) {
			snprintf(why, why_size, "%u providers are in service at node %u",
				 connections(w, l->node), l->node);
			return false;
		}
	}
	return true;
}
