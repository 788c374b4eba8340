/* Checks what `rehome why` would say against what the checker knows from the event log. */
#include "sim/verify/invariants/watch_app_private.h"

#include <string.h>

#include "common/base/srst.h"
#include "sdl/view/text.h"
#include "sim/host/fault/wiring.h"
#include "sim/state/explain.h"
#include "sim/topology/trunk_place.h"

static const struct watch_program *known(const struct watch *w, const struct state_program *p)
{
	for (size_t i = 0; i < w->programs_n; i++)
		if (w->programs[i].node == p->node && w->programs[i].app == p->app)
			return &w->programs[i];
	return NULL;
}

static bool is_up(const struct watch *w, const struct state_program *p)
{
	return known(w, p) ? known(w, p)->up
			   : srst_is_router(p->node); /* routers are not followed */
}

static const char *judge_reasons(const struct watch *w, const struct state_explanation *x)
{
	bool cause = false, awaited = false;

	for (const struct state_reason *r = x->reasons; r; r = r->next) {
		const struct watch_program *p = r->program ? known(w, r->program) : NULL;

		if (r->text[strlen(r->text) - 1] != '.' || strstr(r->text, "  ") ||
		    *r->text == ' ' || strstr(r->text, "(null)") || strstr(r->text, "nowhere"))
			return "has an incomplete sentence";
		if (p && r->cause == BECAUSE_DOWN && p->up)
			return "blames a program that is running";
		if (p && r->cause == BECAUSE_FROZEN && p->up && p->frozen_ns < p->thawed_ns &&
		    p->thawed_ns != r->program->since_ns)
			return "calls a program frozen that is not";
		cause |= r->cause != BECAUSE_NOTHING;
		awaited |= r->awaited != AWAITS_NOTHING;
	}
	if (x->standing != STANDING_OUT && (!x->server || !is_up(w, x->server)))
		return "reports service from a program that is down";
	if (x->standing != STANDING_HOME && !cause)
		return "gives no cause";
	return x->standing != STANDING_HOME && !awaited ? "does not say what happens next" : NULL;
}

static const char *judge_device(const struct watch *w, const struct state_explanation *x,
				const struct sim_device *d)
{
	const struct state_program *phones =
		state_program_at(x->state, SIM_NODE_PHONES, SDL_APP_PHONES);
	const uint8_t said = x->server ? x->server->node : 0;
	const uint8_t believed = watch_phone_node(w, d);
	bool held = !said || srst_is_router(said), missed = false;

	for (const struct watch_station *s = w->stations; s && s < w->stations + w->stations_n;
	     s++) {
		const struct state_program *p = state_program_at(x->state, s->pid.node, s->pid.app);

		if (s->device != d)
			continue;
		held |= s->pid.node == said;
		missed |= !said && s->serves && p->state == SIM_READY &&
			  (!sim_device_simulated(d) ||
			   (s->pid.node == believed && phones->state == SIM_READY));
	}
	if (!held)
		return "names a CallManager that does not have it";
	if (missed && !sim_host_is_unplugged(w->host, d->name))
		return "misses its registration";
	if (sim_device_simulated(d) && x->standing != STANDING_OUT && !srst_is_router(said) &&
	    believed && said != believed)
		return "names another node than the phone was told";
	return NULL;
}

static const char *judge_application(const struct watch *w, const struct state_explanation *x,
				     const struct state_program *p)
{
	const struct watch_app *a = watch_app_at(w, p->node);
	bool closing = false;

	STATE_EACH (provider, x->state, NULL, ROLE_PROVIDER)
		closing |= provider->program == p && provider->phase == PHASE_CLOSED;
	return p->state == SIM_READY && a && !closing && (a->in_service != 0) != (x->server != NULL)
		       ? "disagrees with the provider's last event"
		       : NULL;
}

static void report(struct watch *w, struct state_explanation *x, const char *name, const char *flaw)
{
	char said[sizeof(w->breach.text)] = "";
	struct sdl_text t = sdl_text_in(said, sizeof(said));

	flaw = flaw ? flaw : judge_reasons(w, x);
	for (const struct state_reason *r = x->reasons; r && flaw; r = r->next)
		for (const char *c = r->text; c == r->text || c[-1]; c++)
			if (*c != STATE_NBSP[0])
				sdl_text_put(&t, "%c", *c && *c != STATE_NBSP[1] ? *c : ' ');
	watch_check(w, WATCH_WHY, !flaw, "why %s %s: %s", name, flaw, said);
	state_explanation_free(x);
}

void watch_why(struct watch *w)
{
	struct cluster_state *s = state_read(w->host, NULL);
	const struct sim_topology *now = sim_host_options(w->host)->topology;

	watch_look(w);
	w->now_ns = sim_host_now(w->host);
	watch_reasons(w);
	for (size_t i = 0; i < now->devices_n; i++) {
		const char *name = now->devices[i].name;
		const struct sim_device *original = sim_topology_device(w->topology, name);
		struct state_explanation x = { .state = s };

		state_explain_device(&x, name);
		report(w, &x, name, original ? judge_device(w, &x, original) : NULL);
	}
	for (size_t i = 0; i < now->gateways_n; i++) {
		struct state_explanation x = { .state = s };

		state_explain_gateway(&x, now->gateways[i].name);
		report(w, &x, now->gateways[i].name, NULL);
	}
	for (struct state_program *p = s->programs; p; p = p->next) {
		struct state_explanation x = { .state = s };

		if (p->app != SDL_APP_CTI)
			continue;
		state_explain_application(&x, p);
		report(w, &x, p->name, judge_application(w, &x, p));
	}
	state_destroy(&s);
}
