/* Prints the commands that would fix a failed call. */
#include "sim/verb/show/why_private.h"

#include <string.h>

#include "common/base/e164.h"
#include "common/base/same_text.h"
#include "common/base/shell_text.h"
#include "common/db/db.h"
#include "common/db/db_login.h"
#include "sim/admin/object.h"
#include "sim/base/json_text.h"
#include "sim/state/effects.h"
#include "sim/topology/trunk_place.h"

#define KEY_SIZE (DB_DN + DB_NAME)

#define COMMANDS_MAX 2
#define WORDS_MAX    6

struct fix {
	const char *aim;			       /* "allow it" */
	const char *commands[COMMANDS_MAX][WORDS_MAX]; /* the arguments of rehome admin */
	/* It also affects the devices that have this search space, and those that can call this
	 * number. Either may be NULL. */
	const char *space;
	const CallNote *number;
};

struct advice {
	struct sim_why *w;
	const struct sim_host_options *o;
	const struct call *call;
	const char *caller;
};

/* ---- whom a fix affects ---- */

struct affected {
	const struct fix *fix;
	json_t *spaces, *devices; /* sets of names */
};

static int add_space(void *arg, const char *name, const char *partition)
{
	const struct affected *a = arg;

	if (same_text(name, a->fix->space) ||
	    (a->fix->number && !strcmp(partition, a->fix->number->partition)))
		json_object_set_new_nocheck(a->spaces, name, json_true());
	return 0;
}

static void add_device(const struct affected *a, const char *device, const char *css)
{
	if (*device && ((a->fix->number && !*a->fix->number->partition) ||
			(css && json_object_get(a->spaces, css))))
		json_object_set_new_nocheck(a->devices, device, json_true());
}

static int add_line(void *arg, const struct db_number *n)
{
	add_device(arg, n->device, n->device_css);
	add_device(arg, n->device, n->forwards.line_css);
	return 0;
}

/* A device profile counts as a device. */
static size_t count_others(const struct advice *v, const struct fix *fix)
{
	const struct sim_topology *t = v->o->topology;
	struct affected a = { fix, json_object(), json_object() };
	struct db_error unread;
	struct db_login login;
	size_t n;

	db_each_search_space(v->o->db, add_space, &a, &unread);
	db_each_number(v->o->db, add_line, &a, &unread);
	for (size_t i = 0; i < t->sip_trunks_n; i++)
		add_device(&a, t->sip_trunks[i].name, t->sip_trunks[i].css);
	for (size_t i = 0; i < t->gateways_n; i++)
		add_device(&a, t->gateways[i].name, t->gateways[i].css);
	if (v->caller)
		json_object_del(a.devices, v->caller);
	if (v->caller && !db_login_of(v->o->db, v->caller, &login, &unread))
		json_object_del(a.devices, login.profile);
	n = json_object_size(a.devices);
	json_decref(a.spaces);
	json_decref(a.devices);
	return n;
}

/* ---- printing ---- */

static json_t *fix_json(const struct fix *fix, size_t others)
{
	json_t *commands = json_array();

	for (size_t i = 0; i < COMMANDS_MAX && *fix->commands[i]; i++) {
		json_t *words = json_pack("[s]", "admin");

		for (size_t k = 0; k < WORDS_MAX && fix->commands[i][k]; k++)
			json_array_append_new(words, sim_json_text(fix->commands[i][k]));
		json_array_append_new(commands, words);
	}
	return json_pack("{s:s, s:o, s:I}", "aim", fix->aim, "commands", commands, "other_devices",
			 (json_int_t)others);
}

static void offer(const struct advice *v, const struct fix *fix)
{
	const size_t others = count_others(v, fix);
	json_t *json = v->w->json;
	char lines[2 * SHELL_WORD_SIZE];
	struct sdl_text text = sdl_text_in(lines, sizeof(lines));

	for (size_t i = 0; i < COMMANDS_MAX && *fix->commands[i]; i++) {
		const char *const *words = fix->commands[i];

		sdl_text_put(&text, "\n  rehome admin %s %s %s", SHELL_WORD(words[0]),
			     SHELL_WORD(words[1]),
			     SHELL_ARGUMENTS(words[2], words[3], words[4], words[5]));
	}
	sim_why_say(v->w, "To %s, run:%s", fix->aim, lines);
	if (others)
		sim_why_say(v->w, "That also affects calls from %zu other device%s.", others,
			    others > 1 ? "s" : "");
	if (json && !json_object_get(json, "fixes"))
		json_object_set_new(json, "fixes", json_array());
	if (json)
		json_array_append_new(json_object_get(json, "fixes"), fix_json(fix, others));
}

/* The number or pattern of a note, as a key of rehome admin. */
static const char *key_of(char key[KEY_SIZE], const CallNote *n)
{
	snprintf(key, KEY_SIZE, "%s%s%s", *n->pattern || !*n->number ? n->pattern : n->number,
		 *n->partition ? "/" : "", n->partition);
	return key;
}

/* ---- search spaces ---- */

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
	if (sim_device_is_voice_mail(d))
		return "voicemailport";
	return d->kind == SIM_PHONE ? "phone" : d->kind == SIM_PORT ? "port" : "routepoint";
}

static int stop_at_first(void *arg, const struct db_dependent *d)
{
	(void)arg;
	(void)d;
	return 1;
}

/* 1 if something uses the object, 0 if nothing does, and negative if there is no such object. */
static int use_of(const struct advice *v, enum db_kind kind, const char *name)
{
	struct db_error unread;

	return db_each_dependent(v->o->db, kind, name, stop_at_first, NULL, &unread);
}

static void extend_space(const struct advice *v, const CallNote *n, const CallNote *owner)
{
	char members[4000];
	struct sdl_text list = sdl_text_in(members, sizeof(members));
	struct db_error unread;

	if (db_each_reachable(v->o->db, n->css[0], add_member, &list, &unread) < 0)
		return;
	sdl_text_put(&list, "%s", n->partition);
	offer(v, &(struct fix){ "allow it",
				{ { "change", "searchspace", n->css[0], "--partitions", members } },
				n->css[0],
				owner });
}

struct forward_option {
	const CallNote *note; /* of a forward that has no search space */
	const char *name;
};

/* An option such as --cfb-css sets the search spaces of both the external and the internal forward, so
 * it could replace one that is in use. */
static int choose_option(void *arg, const struct db_number *n)
{
	struct forward_option *o = arg;
	const struct db_forwards *f = &n->forwards;
	const struct {
		NoteForward kind;
		const char *external, *internal; /* the search spaces */
		const char *both, *only_external, *only_internal;
	} pairs[] = {
		{ FORWARD(BUSY), f->cfb_css, f->cfb_int_css, "--cfb-css",
		  "--fkcallingsearchspace_cfb", "--fkcallingsearchspace_cfbint" },
		{ FORWARD(NO_ANSWER), f->cfna_css, f->cfna_int_css, "--cfna-css",
		  "--fkcallingsearchspace_cfna", "--fkcallingsearchspace_cfnaint" },
		{ FORWARD(UNREGISTERED), f->cfur_css, f->cfur_int_css, "--cfur-css",
		  "--fkcallingsearchspace_cfur", "--fkcallingsearchspace_cfurint" },
	};

	if (!e164_same(n->dn, *o->note->pattern ? o->note->pattern : o->note->number))
		return 0;
	for (size_t i = 0; i < sizeof(pairs) / sizeof(*pairs); i++) {
		if (pairs[i].kind != o->note->forward)
			continue;
		if (*pairs[i].external)
			o->name = pairs[i].only_internal;
		else if (*pairs[i].internal)
			o->name = pairs[i].only_external;
		else
			o->name = pairs[i].both;
	}
	return !strcmp(n->partition, o->note->partition);
}

static const char *forward_space_option(const struct advice *v, const struct call_step *forward)
{
	struct forward_option option = { forward->note, "--css" };
	struct db_error unread;

	if (forward->note->forward == FORWARD(ALL))
		return "--cfa-css";
	if (forward->note->forward == FORWARD(ON_FAILURE))
		return "--cfof-css";
	db_each_number(v->o->db, choose_option, &option, &unread);
	return option.name;
}

/* The type of object that gave a call its search space, and the option of rehome admin that sets it. */
struct space_setting {
	const char *type, *option;
};

/* owner: NULL for the caller. */
static struct space_setting setting_of(const struct advice *v, const CallNote *owner,
				       const struct call_step *forward)
{
	const struct sim_topology *t = v->o->topology;

	if (!owner)
		return (struct space_setting){ type_of(t, v->caller),
					       sim_topology_device(t, v->caller) ? "--device-css"
										 : "--css" };
	if (owner->own_css)
		return (struct space_setting){ "translation", "--css" };
	if (owner->kind == NOTED(HUNT_OVER))
		return (struct space_setting){ "huntpilot", owner->forward == FORWARD(HUNT_BUSY)
								    ? "--cfb-css"
								    : "--cfna-css" };
	return (struct space_setting){ "number",
				       forward ? forward_space_option(v, forward) : "--css" };
}

static void fix_scope(const struct advice *v, const struct call_step *step)
{
	const struct call_step *by = call_scope_step(v->call, step);
	const struct call_step *forward =
		by && !by->note->own_css ? call_forward_step(v->call, by) : NULL;
	const struct call_step *owning = forward ? forward : by;
	const CallNote *n = step->note, *owner = owning ? owning->note : NULL;
	char key[KEY_SIZE];
	const char *name = owner ? key_of(key, owner) : v->caller;
	struct space space = { .partition = n->partition };
	struct space_setting setting;
	struct db_error unread;

	if (n->n_css) {
		extend_space(v, n, owner);
		return;
	}
	setting = setting_of(v, owner, forward);
	db_each_search_space(v->o->db, find_space, &space, &unread);
	find_space(&space, "", "");
	/* With a value such as "on", a translation pattern's --css is the flag --caller-css. */
	if (owner && owner->own_css && *space.name && admin_flag(space.name) >= 0)
		setting.option = "--fkcallingsearchspace_translation";
	if (*space.name) {
		offer(v, &(struct fix){
				 "allow it",
				 { { "change", setting.type, name, setting.option, space.name } },
				 .number = owner });
		return;
	}
	snprintf(space.name, sizeof(space.name), "%.44s-only", n->partition);
	for (unsigned i = 2; use_of(v, DB_KIND_SEARCH_SPACE, space.name) >= 0; i++)
		snprintf(space.name, sizeof(space.name), "%.34s-only-%u", n->partition, i);
	offer(v, &(struct fix){ "allow it",
				{ { "add", "searchspace", space.name, n->partition },
				  { "change", setting.type, name, setting.option, space.name } },
				.number = owner });
}

/* ---- patterns and lists ---- */

static int changes_nothing(void *note, const struct db_pattern *p)
{
	const CallNote *n = note;

	return e164_same(p->pattern, n->pattern) && !strcmp(p->partition, n->partition) &&
	       !p->discard_predot && !*p->prefix && !*p->called_mask && !*p->css;
}

static void fix_block(const struct advice *v, CallNote *n)
{
	const char *type = n->value == DB_USAGE_TRANSLATION  ? "translation"
			   : n->value == DB_USAGE_HUNT_PILOT ? "huntpilot"
							     : "routepattern";
	char key[KEY_SIZE];
	struct db_error unread;

	key_of(key, n);
	if (n->value == DB_USAGE_ROUTE && !*n->device && !*n->group)
		sim_why_say(
			v->w,
			"The pattern also has no trunk, gateway or route list. To change it, see "
			"'rehome admin change routepattern --help'.");
	/* Without the block, such a pattern would match its own result, or nothing would. */
	else if (n->value == DB_USAGE_TRANSLATION &&
		 db_each_pattern(v->o->db, changes_nothing, n, &unread) > 0)
		offer(v,
		      &(struct fix){ "end the block", { { "remove", type, key } }, .number = n });
	else
		offer(v, &(struct fix){ "allow it",
					{ { "change", type, key, "--block", "f" } },
					.number = n });
}

/* The pilot or route pattern that has led to the step, or NULL. */
static const CallNote *entry_of(const struct call *c, const struct call_step *step)
{
	while (step != c->steps)
		if ((step = step->prev)->note->kind == NOTED(HUNT_PILOT) ||
		    step->note->kind == NOTED(ROUTE_PATTERN))
			return step->note;
	return NULL;
}

static void fix_trunk(const struct advice *v, const struct call_step *step)
{
	const CallNote *n = step->note;

	if (sim_why_blocked(v->w, n->device))
		return;
	if (step == v->call->steps || step->prev->note->kind != n->kind)
		sim_why_say(
			v->w,
			"The far end of the trunk was down or unreachable; see 'rehome why %s'.",
			SHELL_ARGUMENTS(n->device));
}

static void fix_step(const struct advice *v, const struct call_step *step)
{
	static const char *const options[] = { "--not-available", "--busy", "--no-answer" };
	const struct call *c = v->call;
	const CallNote *n = step->note;
	const struct call_step *loop =
		n->kind == NOTED(TOO_MANY_FORWARDS) ? call_loop_step(c, step) : NULL;
	struct sim_why *w = v->w;
	char key[KEY_SIZE];

	key_of(key, loop ? loop->note : n);
	if (n->kind == NOTED(NO_MATCH) && *n->partition && step->node <= SDL_NODES_MAX && v->caller)
		fix_scope(v, step);
	else if (n->kind == NOTED(BLOCKED))
		fix_block(v, step->note);
	else if (n->kind == NOTED(HUNT_LIST_DISABLED) || n->kind == NOTED(ROUTE_LIST_DISABLED))
		offer(v, &(struct fix){ "enable it",
					{ { "change",
					    n->kind == NOTED(HUNT_LIST_DISABLED) ? "huntlist"
										 : "routelist",
					    n->group, "--enabled", "t" } },
					.number = entry_of(c, step) });
	else if (n->kind == NOTED(HUNT_OPTION))
		offer(v, &(struct fix){ "hunt on",
					{ { "change", "linegroup", n->group, options[n->cause % 3],
					    "next-member" } },
					.number = entry_of(c, step) });
	else if (loop && loop->note->forward == FORWARD(ALL))
		offer(v, &(struct fix){ "end the loop",
					{ { "change", "number", key, "--cfa", "" } },
					.number = loop->note });
	else if (n->kind == NOTED(NO_DEVICE) && *n->hidden && !*n->to &&
		 !use_of(v, DB_KIND_NUMBER, key))
		offer(v, &(struct fix){ "reach the hidden number",
					{ { "remove", "number", key } },
					.number = n });
	else if (n->kind == NOTED(TRANSLATION_LOOP) || n->kind == NOTED(NO_DIGITS_LEFT))
		sim_why_say(w, "To see the pattern, run:\n  rehome admin show %s %s",
			    SHELL_WORD(n->value == DB_USAGE_ROUTE ? "routepattern" : "translation"),
			    SHELL_ARGUMENTS(key));
	else if (n->kind == NOTED(NO_MATCH) && step == c->steps && v->caller &&
		 !sim_topology_device(v->o->topology, v->caller) && *c->calling)
		sim_why_say(w,
			    "The call came in through %s, so that is the number after its "
			    "significant_digits and prefix.",
			    v->caller);
	else if (n->kind == NOTED(TRUNK_DOWN))
		fix_trunk(v, step);
	else if (n->kind == NOTED(NO_DEVICE))
		sim_why_say(w, "To put it on a device, see 'rehome admin add line --help'.");
}

/* A fix for an earlier configuration could undo the user's own. */
void sim_why_advise(struct sim_why *w, const struct call *c, const char *caller)
{
	struct sim_host *host = w->call->host;
	const struct advice v = { w, sim_host_options(host), c, caller };
	const bool has_line = caller && *c->calling &&
			      sim_topology_device(sim_host_options(host)->topology, caller);

	if (c->trial || effects_configured_ns(effects_known(host)) <= c->began_ns)
		for (const struct call_step *s = c->steps; s; s = s->next)
			fix_step(&v, s);
	else if (caller && *c->dialed)
		sim_why_say(w,
			    "The configuration may have changed since this call. To check it, "
			    "run:\n  rehome why %s",
			    SHELL_ARGUMENTS(c->dialed, "--from", has_line ? c->calling : caller));
}
