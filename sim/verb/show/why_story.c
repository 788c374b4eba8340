/* Prints the story of a call, what still stands in its way, and the command that would fix it. */
#include "sim/verb/show/why_private.h"

#include <stdlib.h>
#include <string.h>
#include <utlist.h>

#include "common/base/checked.h"
#include "common/base/shell_text.h"
#include "common/db/db.h"
#include "sim/base/json_text.h"
#include "sim/host/process_types.h"
#include "sim/state/effects.h"
#include "sim/topology/trunk_place.h"
#include "sim/admin/object.h"

#define CULPRITS_MAX 4 /* whose present state is explained */
#define KEY_SIZE     (DB_DN + DB_NAME)

/* ---- fixes ---- */

static const char *key_of(char key[KEY_SIZE], const char *pattern, const char *partition)
{
	snprintf(key, KEY_SIZE, "%s%s%s", pattern, *partition ? "/" : "", partition);
	return key;
}

static void say_change(struct sim_why *w, const char *aim, const char *type, const char *key,
		       const char *option, const char *value)
{
	sim_why_say(w, "To %s, run:\n  rehome admin change %s %s %s %s", aim, SHELL_WORD(type),
		    SHELL_WORD(key), SHELL_WORD(option), SHELL_WORD(value));
}

static int add_member(void *arg, const char *partition)
{
	sdl_text_put(arg, "%s,", partition);
	return 0;
}

struct space {
	const char *partition;
	char name[DB_NAME], current[DB_NAME];
	unsigned members;
	bool has;
};

/* Finds a search space that has this partition and no other, so that it allows nothing else. */
static int find_space(void *arg, const char *name, const char *partition)
{
	struct space *s = arg;

	if (strcmp(s->current, name) != 0) {
		if (s->has && s->members == 1)
			snprintf(s->name, sizeof(s->name), "%s", s->current);
		snprintf(s->current, sizeof(s->current), "%s", name);
		s->members = 0;
	}
	s->members++;
	s->has = !strcmp(partition, s->partition);
	return 0;
}

static const char *type_of(const struct sim_topology *t, const char *device)
{
	const struct sim_device *d = sim_topology_device(t, device);

	if (!d)
		return sim_topology_gateway(t, device) ? "gateway" : "siptrunk";
	return d->kind == SIM_PHONE ? "phone" : d->kind == SIM_PORT ? "port" : "routepoint";
}

static void fix_scope(struct sim_why *w, const struct call *c, const struct call_step *step,
		      const char *caller)
{
	const struct sim_host_options *o = sim_host_options(w->call->host);
	const struct call_step *by = call_scope_step(c, step);
	const struct call_step *forward =
		by && !by->note->own_css ? call_forward_step(c, by) : NULL;
	const CallNote *n = step->note, *owner = forward ? forward->note : by ? by->note : NULL;
	const char *type = "number", *option = "--css";
	char members[4000], key[KEY_SIZE];
	struct sdl_text list = sdl_text_in(members, sizeof(members));
	struct space space = { .partition = n->partition };
	struct db_error unread;

	if (n->n_css) {
		if (db_each_reachable(o->db, n->css[0], add_member, &list, &unread) < 0)
			return;
		sdl_text_put(&list, "%s", n->partition);
		say_change(w, "allow it", "searchspace", n->css[0], "--partitions", members);
		return;
	}
	if (owner)
		key_of(key, *owner->pattern ? owner->pattern : owner->number, owner->partition);
	if (!owner) {
		type = type_of(o->topology, caller);
		option = sim_topology_device(o->topology, caller) ? "--device-css" : "--css";
	} else if (owner->own_css) {
		type = "translation";
	} else if (owner->kind == NOTED(HUNT_OVER)) {
		type = "huntpilot";
		option = owner->forward == FORWARD(HUNT_BUSY) ? "--cfb-css" : "--cfna-css";
	}
	db_each_search_space(o->db, find_space, &space, &unread);
	find_space(&space, "", "");
	/* With a value such as "on", a translation pattern's --css is the flag --caller-css. */
	if (owner && owner->own_css && *space.name && admin_flag(space.name) >= 0)
		option = "--fkcallingsearchspace_translation";
	if (*space.name) {
		say_change(w, "allow it", type, owner ? key : caller, option, space.name);
		return;
	}
	snprintf(space.name, sizeof(space.name), "%.44s-only", n->partition);
	sim_why_say(w,
		    "To allow it, run:\n  rehome admin add searchspace %s %s\n"
		    "  rehome admin change %s %s %s %s",
		    SHELL_WORD(space.name), SHELL_WORD(n->partition), SHELL_WORD(type),
		    SHELL_WORD(owner ? key : caller), SHELL_WORD(option), SHELL_WORD(space.name));
}

static void fix(struct sim_why *w, const struct call *c, const struct call_step *step,
		const char *caller)
{
	static const char *const options[] = { "--not-available", "--busy", "--no-answer" };
	const CallNote *n = step->note;
	const struct call_step *last = step;
	char key[KEY_SIZE];

	key_of(key, n->pattern, n->partition);
	if (n->kind == NOTED(NO_MATCH) && *n->partition && step->node <= SDL_NODES_MAX && caller)
		fix_scope(w, c, step, caller);
	else if (n->kind == NOTED(BLOCKED) && n->value == DB_USAGE_ROUTE && !*n->device &&
		 !*n->group)
		sim_why_say(
			w,
			"The pattern also has no trunk, gateway or route list. To change it, see "
			"'rehome admin change routepattern --help'.");
	else if (n->kind == NOTED(BLOCKED))
		say_change(w, "allow it",
			   n->value == DB_USAGE_TRANSLATION  ? "translation"
			   : n->value == DB_USAGE_HUNT_PILOT ? "huntpilot"
							     : "routepattern",
			   key, "--block", "f");
	else if (n->kind == NOTED(HUNT_LIST_DISABLED) || n->kind == NOTED(ROUTE_LIST_DISABLED))
		say_change(w, "enable it",
			   n->kind == NOTED(HUNT_LIST_DISABLED) ? "huntlist" : "routelist",
			   n->group, "--enabled", "t");
	else if (n->kind == NOTED(HUNT_OPTION))
		say_change(w, "hunt on", "linegroup", n->group, options[n->cause % 3],
			   "next-member");
	else if (n->kind == NOTED(TRANSLATION_LOOP) || n->kind == NOTED(NO_DIGITS_LEFT))
		sim_why_say(w, "To see the pattern, run:\n  rehome admin show %s %s",
			    SHELL_WORD(n->value == DB_USAGE_ROUTE ? "routepattern" : "translation"),
			    SHELL_WORD(key));
	else if (n->kind == NOTED(NO_MATCH) && step == c->steps && caller &&
		 !sim_topology_device(sim_host_options(w->call->host)->topology, caller) &&
		 *c->calling)
		sim_why_say(w,
			    "The call came in through %s, so that is the number after its "
			    "significant_digits and prefix.",
			    caller);
	else if (n->kind == NOTED(TRUNK_DOWN) &&
		 (step == c->steps || step->prev->note->kind != n->kind))
		sim_why_say(
			w, "The far end of the trunk was down or unreachable; see 'rehome why %s'.",
			SHELL_WORD(n->device));
	else if (n->kind == NOTED(NO_DEVICE))
		sim_why_say(w, "To put it on a device, see 'rehome admin add line --help'.");
	while (n->kind == NOTED(TOO_MANY_FORWARDS) && last != c->steps && !last->note->forward)
		last = last->prev;
	if (last != step && last->note->forward == FORWARD(ALL))
		say_change(w, "end the loop", "number",
			   key_of(key, last->note->pattern, last->note->partition), "--cfa", "");
}

/* A fix for an earlier configuration could undo the user's own. */
static void advise(struct sim_why *w, const struct call *c, const char *caller)
{
	struct sim_host *host = w->call->host;
	const bool has_line = caller && *c->calling &&
			      sim_topology_device(sim_host_options(host)->topology, caller);

	if (c->trial || !w->call->interactive ||
	    effects_configured_ns(effects_known(host)) <= c->began_ns)
		for (const struct call_step *s = c->steps; s; s = s->next)
			fix(w, c, s, caller);
	else if (caller && *c->dialed)
		sim_why_say(w,
			    "The configuration may have changed since this call. To check it, "
			    "run:\n  rehome why %s --from %s",
			    SHELL_WORD(c->dialed), SHELL_WORD(has_line ? c->calling : caller));
}

/* ---- the present state of what stood in its way ---- */

static void add_fact(struct state_explanation *x, const char *gateway, const char *fact)
{
	struct state_reason *r = checked_calloc(1, sizeof(*r));

	if (asprintf(&r->text, "The gateway %s %s", gateway, fact) < 0)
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

static void explain_culprit(struct sim_why *w, struct state_explanation *x, const char *name)
{
	const struct sim_topology *t = sim_host_options(w->call->host)->topology;
	const struct db_gateway *gateway = sim_topology_gateway(t, name);
	struct state_explanation own = { .state = x->state };

	if (!*name || !strcmp(name, w->name))
		return;
	if (sim_topology_trunk(t, name)) {
		state_explain_trunk(x, name, sim_trunk_nodes(t, sim_topology_trunk(t, name)));
		return;
	}
	if (gateway)
		state_explain_gateway(&own, name);
	else if (sim_topology_device(t, name) || sim_topology_resource(t, name))
		state_explain_device(&own, name);
	if (gateway && own.standing == STANDING_OUT)
		add_fact(x, name, "is out of service.");
	else if (gateway && is_full(w->call->host, gateway))
		add_fact(x, name, "has no free channel, so it refuses new calls with cause 34.");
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

static void explain_culprits(struct sim_why *w, const struct call *c)
{
	const struct sim_host_options *o = sim_host_options(w->call->host);
	char names[CULPRITS_MAX][SIM_NAME_SIZE];
	struct state_explanation x = { 0 };
	uint64_t nodes = c->trial && !c->over ? UINT64_MAX : 0;
	size_t n = 0;

	for (const struct call_step *s = c->steps; s; s = s->next) {
		const struct sim_device *d;

		/* A CallManager still offers calls to a phone whose loss it has not noticed. */
		if (!call_step_is_obstacle(s) && (s->note->kind != NOTED(OFFERED) || c->answered))
			continue;
		nodes |= s->note->nodes;
		for (size_t i = 0; call_step_has_resource(s) && i < o->topology->media_resources_n;
		     i++) {
			const struct db_media_resource *r = &o->topology->media_resources[i];

			if (n < CULPRITS_MAX && (s->note->kind == NOTED(NO_RESOURCE)
							 ? r->type == s->note->value
							 : !strcmp(r->name, s->note->group)))
				snprintf(names[n++], SIM_NAME_SIZE, "%s", r->name);
		}
		if (n < CULPRITS_MAX &&
		    (call_line_devices(o->topology, o->db, s->note, &d, 1) || *s->note->device))
			snprintf(names[n++], SIM_NAME_SIZE, "%s",
				 *s->note->device ? s->note->device : d->name);
		for (size_t i = 0; i + 1 < n; i++)
			n -= !strcmp(names[i], names[n - 1]);
	}
	if (!n && !nodes)
		return;
	x.state = state_read(w->call->host, n == 1 ? names[0]
					    : n	   ? NULL
						   : "-"); /* c may be gone now */
	explain_nodes(&x, nodes);
	for (size_t i = 0; i < n; i++)
		explain_culprit(w, &x, names[i]);
	if (x.reasons)
		sim_why_say(w, "Now:");
	for (const struct state_reason *r = x.reasons; r; r = r->next)
		sim_why_say(w, "  %s", r->text);
	state_explanation_free(&x);
	state_destroy(&x.state);
}

/* ---- the story ---- */

static void say_audio(struct sim_why *w, const struct call *c)
{
	const struct call_party *ends[2] = { NULL, NULL };
	size_t n = 0;
	bool there, back;

	for (const struct call_party *p = c->parties; p; p = p->next)
		if (!p->gone && p->role != ROLE_GATEWAY && n++ < 2)
			ends[n - 1] = p;
	if (n != 2 || !c->answered)
		return;
	there = !c->silenced && call_audio_flows(ends[0], ends[1]);
	back = !c->silenced && call_audio_flows(ends[1], ends[0]);
	if (there == back)
		sim_why_say(w, there ? "  Audio flows in both directions." : "  No audio flows.");
	else
		sim_why_say(w, "  Audio flows only from %s to %s.", ends[back]->line,
			    ends[there]->line);
}

static json_t *story_json(const struct call *c)
{
	static const char *const outcomes[] = { "dialing", "offered", "answered", "failed",
						"dropped", "ended",   "unknown" };

	return json_pack("{s:o, s:o, s:o, s:s, s:i, s:[]}", "call",
			 json_sprintf("%u|%u", (unsigned)(c->gci >> 32), (unsigned)c->gci),
			 "calling", sim_json_text(c->calling), "dialed", sim_json_text(c->dialed),
			 "outcome", outcomes[c->outcome], "cause", (int)c->cause, "steps");
}

void sim_why_story(struct sim_why *w, const struct call *c, const char *caller)
{
	struct sim_host *host = w->call->host;
	const struct call_names names = { effects_state(effects_known(host)), sim_host_day_ns(host),
					  NULL };
	json_t *story = w->json ? story_json(c) : NULL;
	char line[SIM_WHY_TEXT_SIZE];
	struct sdl_text text = sdl_text_in(line, sizeof(line));
	unsigned i = 0;
	bool lacks = false;

	w->told = c->number;
	call_headline(&names, c, &text);
	sim_why_say(w, "%s", line);
	for (const struct call_step *s = c->steps; s; s = s->next) {
		if (c->steps_omitted && i++ == CALL_STEPS_MAX / 2)
			sim_why_say(w, "  (%u steps are left out.)", c->steps_omitted);
		text = sdl_text_in(line, sizeof(line));
		call_step_text(&names, c, s, &text);
		if (story)
			json_array_append_new(
				json_object_get(story, "steps"),
				json_pack("{s:s, s:o, s:o}", "kind",
					  state_enum_name(&note_kind__descriptor,
							  (int)s->note->kind) +
						  strlen("NOTE_"),
					  "node",
					  sim_json_text(state_node_name(names.state, s->node).text),
					  "text", sim_json_text(line)));
		if (*line && !call_step_repeats(c, s))
			sim_why_say(w, "  %s", line);
	}
	if (story)
		json_object_set_new(w->json, "story", story);
	if (!c->over)
		say_audio(w, c);
	if (!caller && c->parties)
		caller = c->parties->device->name;
	if (c->outcome == CALL_FAILED)
		advise(w, c, caller);
	for (const struct call_step *s = c->steps; s; s = s->next)
		lacks |= call_step_has_resource(s) && call_step_is_obstacle(s);
	if (lacks || c->lost || (c->outcome != CALL_ENDED && c->outcome != CALL_ANSWERED))
		explain_culprits(w, c);
}

/* A call that depends on a media resource is worth telling before anything goes wrong. */
static bool went_wrong(const struct call *c)
{
	for (const struct call_step *s = c->steps; s; s = s->next)
		if (call_step_has_resource(s) && (!c->over || call_step_is_obstacle(s)))
			return true;
	return c->outcome == CALL_FAILED || c->outcome == CALL_DROPPED || c->lost;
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

	if (w->terse || w->no_last_call)
		return;
	all = effects_state(effects_of(w->call->host, false))->calls;
	c = last_call(all, w->name);
	/* The last call of a conference's controller is its consult call. */
	for (const struct call_party *p = c ? calls_device(all, w->name)->parties : NULL;
	     p && !went_wrong(c); p = p->device_next)
		c = p->gone || p->call->lost || !went_wrong(p->call) ? c : p->call;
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

void sim_why_checked_call(struct sim_why *w, const struct sim_checked *checked)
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
	if (c && own != w->told && (checked->caller || !c->over || own == all->made))
		sim_why_story(w, c, NULL);
	/* The call that the subject was waiting for may never have reached it. */
	newest = calls_numbered(all, all->made);
	if (newest && !checked->caller && !newest->trial && newest->number != own &&
	    (!newest->answered || went_wrong(newest)))
		sim_why_story(w, newest, NULL);
}
