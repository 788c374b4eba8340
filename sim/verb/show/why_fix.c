/* Prints the commands that would fix a failed call. */
#include "sim/verb/show/why_private.h"

#include <string.h>

#include "common/base/shell_text.h"
#include "common/db/db.h"
#include "sim/admin/object.h"
#include "sim/state/effects.h"
#include "sim/topology/trunk_place.h"

#define KEY_SIZE (DB_DN + DB_NAME)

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
void sim_why_advise(struct sim_why *w, const struct call *c, const char *caller)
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
