/* Prints the story of a call, and what still stands in its way. */
#include "sim/verb/show/why_private.h"

#include <stdlib.h>
#include <string.h>
#include <utlist.h>

#include "common/base/checked.h"
#include "common/base/srst.h"
#include "common/db/db.h"
#include "sim/base/json_text.h"
#include "sim/host/fault/wan.h"
#include "sim/host/process_types.h"
#include "sim/state/effects.h"
#include "sim/topology/trunk_place.h"
#include "sim/traffic/traffic.h"

#define CULPRITS_MAX 4 /* whose present state is explained */

/* ---- the present state of what stood in its way ---- */

static void add_fact(struct state_explanation *x, const char *noun, const char *name,
		     const char *fact)
{
	struct state_reason *r = checked_calloc(1, sizeof(*r));

	if (asprintf(&r->text, "The %s %s %s", noun, name, fact) < 0)
		abort();
	LL_APPEND(x->reasons, r);
}

/* Only the gateway knows that, so a trial cannot. */
static bool is_full(struct sim_host *host, const struct db_gateway *g)
{
	const struct call_device *d =
		calls_device(effects_state(effects_known(host))->calls, g->name);
	int used = 0;

	for (const struct call_party *p = d ? d->parties : NULL; p; p = p->device_next)
		used += p->role == ROLE_GATEWAY;
	return g->channels && used >= (int)g->channels;
}

static void explain_culprit(struct sim_why *w, struct state_explanation *x, const char *name,
			    bool in_srst)
{
	const struct sim_topology *t = sim_host_options(w->call->host)->topology;
	const struct db_gateway *gateway = sim_topology_gateway(t, name);
	struct state_explanation own = { .state = x->state };

	if (!*name || !strcmp(name, w->name))
		return;
	if (sim_topology_trunk(t, name)) {
		state_explain_trunk(x, name, sim_trunk_nodes(t, sim_topology_trunk(t, name)));
		if (sim_host_is_virtual(w->call->host) && !call_has_keys(w->call->host, name))
			add_fact(x, "trunk", name,
				 "has no far end in this simulation; 'start-outside' simulates "
				 "one.");
		return;
	}
	if (gateway)
		state_explain_gateway(&own, name);
	else if (sim_topology_device(t, name) || sim_topology_resource(t, name))
		state_explain_device(&own, name);
	if (own.server && srst_is_router(own.server->node) && !in_srst)
		own.standing = STANDING_OUT;
	if (gateway && own.standing == STANDING_OUT)
		add_fact(x, "gateway", name, "is out of service.");
	else if (gateway && is_full(w->call->host, gateway))
		add_fact(x, "gateway", name,
			 "has no free channel, so it refuses new calls with cause 34.");
	if (own.standing == STANDING_OUT || sim_topology_resource(t, name))
		(gateway ? state_explain_gateway : state_explain_device)(x, name);
	state_explanation_free(&own);
}

/* A program that runs and is cut off from nothing has one reason, without a cause. */
static void explain_nodes(struct state_explanation *x, uint64_t nodes)
{
	for (const struct state_program *p = x->state->programs; p; p = p->next) {
		struct state_explanation own = { .state = x->state };

		if (p->app != SDL_APP_CALLMANAGER || !(nodes >> p->node % 64 & 1))
			continue;
		state_explain_program(&own, p);
		if (own.reasons->cause || own.reasons->next)
			state_explain_program(x, p);
		state_explanation_free(&own);
	}
}

static unsigned site_of(const struct sim_host *host, const char *name)
{
	const struct sim_topology *t = sim_host_options(host)->topology;
	const struct db_gateway *gateway = sim_topology_gateway(t, name);
	const struct sim_device *d = sim_topology_device(t, name);

	return gateway ? sim_site_of_pool(t, gateway->pool, NULL)
	       : d     ? sim_wan_site_of_device(host, d, NULL)
		       : 0;
}

/* Both ends can be in service, and still have no path for their audio. */
static void explain_wan_between(struct state_explanation *x, const char *a, const char *b)
{
	const unsigned sites[] = { site_of(x->state->host, a), site_of(x->state->host, b) };

	for (size_t i = 0; i < 2 && sites[0] != sites[1]; i++)
		if (sites[i] && sim_wan_link(x->state->host, sites[i])->failed)
			state_explain_site(x, sites[i]);
}

static void suspect(json_t *names, const char *name)
{
	if (json_object_size(names) < CULPRITS_MAX)
		json_object_set_new(names, name, json_true());
}

json_t *sim_why_suspects(const struct sim_host *host, const struct call *c, const char *caller,
			 bool only_offers)
{
	const struct sim_host_options *o = sim_host_options(host);
	uint64_t nodes = c->trial && !call_is_over(c) && !c->answered && c->outcome != CALL_OFFERED
				 ? UINT64_MAX
				 : 0;
	json_t *names = json_object();

	for (const struct call_step *s = c->steps; s; s = s->next) {
		const struct sim_device *d;

		/* A CallManager still offers calls to a phone whose loss it has not noticed. */
		if ((only_offers || !call_step_is_obstacle(s)) &&
		    (s->note->kind != NOTED(OFFERED) || (c->answered && !c->trial)))
			continue;
		nodes |= s->note->nodes;
		for (size_t i = 0; call_step_has_resource(s) && i < o->topology->media_resources_n;
		     i++) {
			const struct db_media_resource *r = &o->topology->media_resources[i];

			if (s->note->kind == NOTED(NO_RESOURCE) ? r->type == s->note->value
								: !strcmp(r->name, s->note->group))
				suspect(names, r->name);
		}
		if (*s->note->device)
			suspect(names, s->note->device);
		else if (json_object_size(names) < CULPRITS_MAX &&
			 call_line_devices(o->topology, o->db, s->note, &d, 1))
			suspect(names, d->name);
	}
	return json_pack("{s:o, s:I, s:s*, s:b}", "names", names, "nodes", (json_int_t)nodes,
			 "caller", c->trial ? caller : NULL, "srst",
			 c->steps && srst_is_router(c->steps->node));
}

json_t *sim_why_present(struct sim_why *w, const json_t *suspects)
{
	json_t *names = json_object_get(suspects, "names"), *facts = json_array(), *unread;
	const uint64_t nodes = (uint64_t)json_integer_value(json_object_get(suspects, "nodes"));
	const size_t n = json_object_size(names);
	struct state_explanation x = { 0 };
	const char *name, *label = "-"; /* which no process has */

	if (!n && !nodes)
		return facts;
	if (n == 1)
		label = json_object_iter_key(json_object_iter(names));
	x.state = state_read(w->call->host, n > 1 ? NULL : label);
	x.names_peer = true;
	explain_nodes(&x, nodes);
	json_object_foreach(names, name, unread)
		explain_culprit(w, &x, name, json_is_true(json_object_get(suspects, "srst")));
	json_object_foreach(names, name,
			    unread) if (!x.reasons && json_object_get(suspects, "caller"))
		explain_wan_between(&x, sim_json_string(suspects, "caller"), name);
	for (const struct state_reason *r = x.reasons; r; r = r->next)
		json_array_append_new(facts, sim_json_text(r->text));
	state_explanation_free(&x);
	state_destroy(&x.state);
	return facts;
}

void sim_why_now(struct sim_why *w, json_t *facts)
{
	const json_t *fact;
	size_t i;

	if (json_array_size(facts))
		sim_why_say(w, "Now:");
	json_array_foreach(facts, i, fact) sim_why_say(w, "  %s", json_string_value(fact));
	json_decref(facts);
}

/* ---- the story ---- */

static void say_audio(struct sim_why *w, const struct call *c)
{
	const struct call_route route = call_route(c);

	if (route.audio == CALL_AUDIO_BOTH)
		sim_why_say(w, "  Audio flows in both directions.");
	else if (route.audio == CALL_AUDIO_NONE)
		sim_why_say(w, "  No audio flows.");
	else if (route.audio == CALL_AUDIO_ONE_WAY)
		sim_why_say(w, "  Audio flows only from %s to %s.", route.audio_from,
			    route.audio_to);
}

struct call_names sim_why_names(struct sim_host *host)
{
	return (struct call_names){ effects_state(effects_known(host)), sim_host_day_ns(host),
				    NULL };
}

void sim_why_steps(struct sim_why *w, const struct call *c, const char *caller)
{
	const struct call_names names = sim_why_names(w->call->host);
	char line[SIM_WHY_TEXT_SIZE];
	unsigned i = 0;

	for (const struct call_step *s = c->steps; s; s = s->next) {
		struct sdl_text text = sdl_text_in(line, sizeof(line));

		if (c->steps_omitted && i++ == CALL_STEPS_MAX / 2)
			sim_why_say(w, "  (%u steps are left out.)", c->steps_omitted);
		call_step_text(&names, c, s, &text);
		if (*line && !call_step_repeats(c, s))
			sim_why_say(w, "  %s", line);
	}
	if (w->json)
		json_object_set_new(w->json, "story", sim_why_story_json(&names, c));
	if (!call_is_over(c))
		say_audio(w, c);
	if (!caller && c->parties)
		caller = c->parties->device->name;
	if (c->outcome == CALL_FAILED && !w->call->no_commands)
		sim_why_advise(w, c, caller);
}

void sim_why_story(struct sim_why *w, const struct call *c, const char *caller)
{
	const struct call_names names = sim_why_names(w->call->host);
	char line[SIM_WHY_TEXT_SIZE];
	struct sdl_text text = sdl_text_in(line, sizeof(line));
	bool lacks = false;
	json_t *suspects;

	w->told = c->number;
	call_headline(&names, c, &text);
	sim_why_say(w, "%s", line);
	sim_why_steps(w, c, caller);
	for (const struct call_step *s = c->steps; s; s = s->next)
		lacks |= call_step_has_resource(s) && call_step_is_obstacle(s);
	if (!lacks && !call_is_lost(c) && (c->outcome == CALL_ENDED || c->outcome == CALL_ANSWERED))
		return;
	suspects = sim_why_suspects(w->call->host, c, NULL, false);
	sim_why_now(w, sim_why_present(w, suspects));
	json_decref(suspects);
}

/* A call that depends on a media resource is worth telling before anything goes wrong. */
static bool went_wrong(const struct call *c)
{
	for (const struct call_step *s = c->steps; s; s = s->next)
		if (call_step_has_resource(s) && (!call_is_over(c) || call_step_is_obstacle(s)))
			return true;
	return c->outcome == CALL_FAILED || c->outcome == CALL_DROPPED || call_is_lost(c);
}

static const struct call *last_call(const struct calls *all, const char *device)
{
	const struct call_device *d = calls_device(all, device);

	return d ? calls_numbered(all, d->last_call) : NULL;
}

void sim_why_last_call(struct sim_why *w)
{
	const struct calls *all;
	const struct call *c;

	if (w->no_last_call)
		return;
	all = effects_state(effects_of(w->call->host, false))->calls;
	c = last_call(all, w->name);
	/* The last call of a conference's controller is its consult call. */
	for (const struct call_party *p = c ? calls_device(all, w->name)->parties : NULL;
	     p && !went_wrong(c); p = p->device_next)
		c = !call_party_is_present(p) || call_is_lost(p->call) || !went_wrong(p->call)
			    ? c
			    : p->call;
	if (c && went_wrong(c))
		sim_why_story(w, c, NULL);
	else if (!c && calls_device(all, w->name) && calls_device(all, w->name)->last_call)
		sim_why_say(
			w,
			"Its last call is no longer known: only the last %d ended calls are kept.",
			CALLS_ENDED_MAX);
}

static void explain_caller(struct sim_why *w, const char *caller)
{
	struct cluster_state *state = state_read(w->call->host, caller);
	struct state_explanation x = { .state = state };

	if (sim_topology_device(sim_host_options(w->call->host)->topology, caller))
		state_explain_device(&x, caller);
	sim_why_say_all(w, &x);
	state_destroy(&state);
}

/* Without a heading, the story would seem to be about the subject. */
static void tell_checked(struct sim_why *w, const struct call *c)
{
	if (*w->name)
		sim_why_say(w, SIM_WHY_STORY_HEADING);
	sim_why_story(w, c, NULL);
}

/* The cluster has moved on since, so its present state would mislead. */
static void tell_caller(struct sim_why *w, const struct sim_checked *checked)
{
	const struct ledger *l = traffic_find(w->call->host, checked->traffic)->ledger;
	const struct caller *c = l->callers[checked->traffic_caller - 1];
	const struct call *call = ledger_call_of(l, c);
	char line[SIM_WHY_TEXT_SIZE] = "";
	struct sdl_text text = sdl_text_in(line, sizeof(line));

	ledger_tell_events(c, &text);
	if (*line)
		sim_why_say(w, "%s", line);
	if (!call || !call->gci)
		return;
	sim_why_say(w, "The story of call %u|%u:", (unsigned)(call->gci >> 32),
		    (unsigned)call->gci);
	sim_why_steps(w, call, c->device);
}

static void tell_checked_call(struct sim_why *w, const struct sim_checked *checked)
{
	const struct calls *all = effects_state(effects_of(w->call->host, false))->calls;
	const struct call *c =
		checked->call ? calls_numbered(all, checked->call)
			      : last_call(all, checked->caller ? checked->caller : w->name);
	const unsigned own = c ? c->number : 0;
	const struct call *newest;

	if (checked->since_ns && checked->caller && !checked->call &&
	    (!c || c->began_ns < checked->since_ns)) {
		sim_why_say(w, "The logs of the CallManagers show no call from %s.",
			    checked->caller);
		if (strcmp(checked->caller, w->name) != 0)
			explain_caller(w, checked->caller);
		return;
	}
	if (c && own != w->told && (checked->caller || !call_is_over(c) || own == all->made))
		tell_checked(w, c);
	/* The call that the subject was waiting for may never have reached it. */
	newest = calls_numbered(all, all->made);
	if (newest && !checked->caller && !newest->trial && newest->number != own &&
	    (!newest->answered || went_wrong(newest)))
		tell_checked(w, newest);
}

void sim_why_checked_call(struct sim_why *w, const struct sim_checked *checked)
{
	if (checked->traffic_caller)
		tell_caller(w, checked);
	else if (!checked->traffic)
		tell_checked_call(w, checked);
}
