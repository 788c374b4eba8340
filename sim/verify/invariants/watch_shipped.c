/* Applications that ship with the cluster: what they tell their users, and whether they are ready for the next
 * one when all is well again. */
#include "sim/verify/invariants/watch_app_private.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "common/msg/address.h"
#include "sim/apps/framework/kind.h"
#include "sim/apps/webdialer/webdialer.h"

#define USERS 8

/* Who has asked something of WebDialer. */
struct wisher {
	char name[40];
	unsigned asked; /* and not heard of it */
	unsigned right; /* with his password: so often he may be served */
};

struct watch_shipped {
	unsigned untold; /* losses of its CTIManager */
	struct wisher wishers[USERS];
	unsigned calls;	   /* that are being made */
	int64_t called_ns; /* the last one was asked for then */
	char number[40];   /* of the caller who was sent away last, */
	char to[40];	   /* and where to */
};

static const char *kind_at(const struct watch *w, uint8_t node)
{
	size_t n;
	const struct sim_program *p = sim_host_programs(w->host, &n);

	for (size_t i = 0; i < n; i++)
		if (p[i].node == node && p[i].app == SDL_APP_CTI)
			return sim_host_app_kind(w->host, &p[i]);
	return NULL;
}

struct watch_shipped *watch_shipped_new(const struct watch *w, uint8_t node)
{
	return kind_at(w, node) ? checked_calloc(1, sizeof(struct watch_shipped)) : NULL;
}

/* ---- WebDialer ------------------------------------------------------------------------- */

static struct wisher *wisher(struct watch_shipped *s, const char *name)
{
	size_t i = 0;

	while (i < USERS - 1 && *s->wishers[i].name && strcmp(s->wishers[i].name, name) != 0)
		i++;
	snprintf(s->wishers[i].name, sizeof(s->wishers[i].name), "%s", name);
	return &s->wishers[i];
}

static void wishes(struct watch *w, struct watch_shipped *s, const AppCommand *m)
{
	const struct sim_user *u = m->user ? sim_topology_user(w->topology, m->user) : NULL;
	bool right = watch_password(w, u, m->password, true);

	if (!m->user)
		return;
	wisher(s, m->user)->asked++;
	wisher(s, m->user)->right += right;
	if (strcmp(m->verb, "make_call") != 0)
		return;
	s->calls++;
	s->called_ns = w->now_ns;
}

/* Of several wishes it is not known which is answered: wrong ones have time until all are. */
static void answered(struct watch *w, struct watch_shipped *s, const WebdialerAnswer *m)
{
	struct wisher *u = wisher(s, m->user);

	if (m->code == WD_SUCCESS) {
		watch_check(w, WATCH_WEB_LOGIN, u->right > 0,
			    "%s was served despite a wrong password: %s", m->user, m->text);
		u->right -= u->right > 0;
	}
	u->asked -= u->asked > 0;
	if (!u->asked)
		u->right = 0;
	if (!strcmp(m->verb, "make_call") && s->calls)
		s->calls--;
}

/* Refusals are there at the instant of the request. */
static void busy(struct watch *w, const struct watch_shipped *s)
{
	unsigned most = watch_parameter(w, "Maximum Concurrent Call Requests", 3);

	if (s->calls && w->now_ns > s->called_ns && !w->split)
		watch_check(w, WATCH_WEB_BUSY, s->calls <= most,
			    "%u calls are being placed at once; the limit is %u", s->calls, most);
}

/* ---- what is shown ----------------------------------------------------------------------- */

static void shown(struct watch *w, struct watch_shipped *s, const Shown *m)
{
	char number[40], to[40];

	if (strstr(m->text, " is lost; ") && s->untold)
		s->untold--;
	if (sscanf(m->text, "%39s goes to %39s", number, to) == 2) {
		memcpy(s->number, number, sizeof(number));
		memcpy(s->to, to, sizeof(to));
	}
	if (m->to && !strcmp(m->to, s->to) && sscanf(m->text, "number: %39[^,]", number) == 1)
		watch_check(w, WATCH_RECORD, !strcmp(number, s->number),
			    "%s was sent to %s, who is shown: %s", s->number, s->to, m->text);
}

void watch_shipped_told(struct watch *w, struct watch_app *a, uint16_t signal,
			const ProtobufCMessage *m)
{
	struct watch_shipped *s = a->shipped;

	busy(w, s);
	if (signal == SIG_ProviderOutOfService)
		s->untold++;
	else if (signal == SIG_ProviderInService)
		watch_check(w, WATCH_TOLD, !s->untold,
			    "%s lost its CTIManager without telling its user", a->name);
	else if (signal == SIG_Shown)
		shown(w, s, (const Shown *)m);
	else if (signal == SIG_AppCommand)
		wishes(w, s, (const AppCommand *)m);
	else if (signal == SIG_WebdialerAnswer)
		answered(w, s, (const WebdialerAnswer *)m);
}

/* ---- at rest ----------------------------------------------------------------------------- */

static void take_app(void *arg, struct sdl_process *process)
{
	if (sdl_self(process).type == APP_CTI_APPLICATION)
		*(const struct sim_app **)arg = sdl_context(process);
}

/* May it have the device, and is that there for it? */
static bool may_open(const struct watch *w, const struct watch_app *a, const char *name)
{
	const struct sim_device *d = sim_topology_device(w->topology, name);

	return d && !w->administered_ns && a->user && a->in_service &&
	       watch_controls_now(w, a->user, name) && watch_unrestricted_now(w, d) &&
	       !watch_openers(w, name) &&
	       (d->kind == SIM_PHONE || !watch_crowded(w) || watch_has_room(w, d));
}

bool watch_shipped_rests(const struct watch *w, uint8_t app_node, struct sdl_program *running,
			 enum watch_rule *rule, char *why, size_t why_size)
{
	struct watch_app *a = watch_app_at(w, app_node);
	const struct sim_app *app = NULL;
	const char *kept, *left;

	if (!a || !a->shipped || !running)
		return true;
	sdl_program_each(running, take_app, &app);
	*rule = WATCH_REST_KEPT;
	for (size_t i = 0; (kept = sim_app_kept_at(app, i)); i++)
		if (!watch_device_named(a, kept) && may_open(w, a, kept)) {
			snprintf(why, why_size, "%s: %s is not open", a->name, kept);
			return false;
		}
	*rule = WATCH_REST_SERVED;
	/* Without its provider or a CallManager that has room, it cannot know that a call has ended. */
	for (size_t i = 0; i < a->devices_n; i++)
		if (a->devices[i].service != TOLD_IN_SERVICE && watch_crowded(w))
			return true;
	left = a->in_service && !w->partial ? sim_app_left(app) : NULL;
	if (left)
		snprintf(why, why_size, "%s still has %s", a->name, left);
	return !left;
}
