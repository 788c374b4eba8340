/* Follows the event logs, and records programs, links, applications, faults and marks. */
#include "sim/state/film_private.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/param.h>
#include <utlist.h>

#include "common/base/checked.h"
#include "common/base/srst.h"
#include "sim/base/json_text.h"
#include "sim/base/secret.h"
#include "sim/host/host_private.h"
#include "sim/host/reader.h"

#define MARK_NS 1000 /* a mark is this much later than what came before it */
/* Without a change, after which the state is scored. It is longer than the pause between two phones
 * at the default Station Registration Rate. */
#define BURST_NS  INT64_C(250000000)
#define RESYNC_NS INT64_C(2000000000)

static json_t *fault_json(const struct sim_fault *fault);

/* ---- programs, their links and their providers ---- */

static const char *role_of(const struct state_program *p)
{
	return srst_is_router(p->node)	       ? "router"
	       : p->app == SDL_APP_CALLMANAGER ? "callmanager"
	       : p->app == SDL_APP_CTIMANAGER  ? "ctimanager"
	       : p->app == SDL_APP_PHONES      ? "phones"
	       : p->node >= SIM_NODE_APP_FIRST ? "application"
					       : "service";
}

static void record_links(struct sim_film *f, const struct state_program *p)
{
	for (const struct state_program *peer = f->state->programs; peer; peer = peer->next) {
		const struct sim_door_link *link = state_link(p, peer);
		struct film_thing *thing;
		char name[SIM_NOTE_SIZE];

		snprintf(name, sizeof(name), "%s %s", p->name, peer->name);
		thing = film_find(f, FILM_LINK, name);
		if (!thing && link && peer->is)
			thing = film_thing(f, FILM_LINK, name,
					   json_pack("[s, o, o]", "link", sim_json_text(p->name),
						     sim_json_text(peer->name)));
		if (thing) {
			const char *value = !link	       ? NULL
					    : link->in_service ? "{\"up\":true}"
							       : "{\"up\":false}";
			const int64_t since_ns = thing->changed_ns;

			if (film_set(f, thing, value, value ? strlen(value) + 1 : 0) && link)
				film_blame(f, effects_cause_of_link(f->effects, p, peer,
								    link->in_service, since_ns));
		}
	}
}

/* An external application may have no log; then only its CTIManager's view is known. */
static void record_provider(struct sim_film *f, const struct state_program *app)
{
	const struct sim_app *spec = sim_host_app_of(f->host, app->is);
	uint8_t group[STATE_GROUP_MAX] = { 0 }, at = 0, newest = 0;
	uint64_t listed = 0;
	bool logged = false;

	for (size_t i = 0; i < f->sessions_n; i++) {
		const struct state_process *p = f->sessions[i];

		if (p->role == ROLE_PROVIDER && p->program == app) {
			logged = true;
			at = state_is_registered(p) ? p->at : at;
		} else if (p->client == app->node && state_is_registered(p)) {
			listed |= UINT64_C(1) << p->at;
			newest = p->at;
		}
	}
	if (spec)
		memcpy(group, spec->ctimanagers, spec->ctimanagers_n);
	if (film_set_json(f,
			  film_thing(f, FILM_PROVIDER, app->name,
				     json_pack("[s, o]", "provider", sim_json_text(app->name))),
			  json_pack("{s:i, s:o, s:o}", "at",
				    logged || app->state == SIM_DOWN ? at : newest, "listed",
				    film_nodes_json(listed), "group", film_group_json(group))))
		film_blame(f, effects_cause_of_device(f->effects, app->name, at, 0));
}

static void record_program(struct sim_film *f, const struct state_program *p)
{
	const struct sim_topology *t = f->host->options.topology;
	const bool app = p->node >= SIM_NODE_APP_FIRST;
	const char *colon = strchr(p->name, ':');
	const struct sim_app *own = p->is ? sim_host_app_of(f->host, p->is) : NULL;
	/* Another program chooses its interface itself. */
	const char *api = own && !own->command && !own->remote ? sim_app_interface(own) : NULL;
	struct film_thing *thing;

	if (!p->is || (app && !p->since_ns && p->state == SIM_DOWN))
		return;
	thing = film_thing(
		f, FILM_PROGRAM, p->name,
		json_pack("[s, o, i, s]", "program", sim_json_text(p->name), p->node, role_of(p)));
	if (film_set_json(
		    f, thing,
		    p->fault == FAULT_REMOVE || (p->is->removed && !p->since_ns) ||
				    (p->is->deactivated && !p->since_ns)
			    ? NULL
			    : json_pack(
				      "{s:o, s:o, s:s, s:s*, s:o*, s:o*, s:s*, s:s*, s:o*, s:s*}",
				      "title", sim_json_text(colon ? colon + 1 : p->name), "site",
				      sim_json_text(
					      sim_site_name(t, sim_wan_site_of(f->host, p->node))),
				      "state", sim_state_name(p->state), "fault",
				      p->fault ? sim_fault_def(p->fault)->name : NULL, "booting",
				      p->node < 64 && f->booting >> p->node & 1 ? json_true()
										: NULL,
				      "yellow", p->code_yellow ? json_true() : NULL, "kind",
				      sim_host_app_kind(f->host, p->is), "device",
				      sim_host_app_device(f->host, p->is), "stop",
				      p->fault ? fault_json(&(struct sim_fault){ .kind = p->fault })
					       : NULL,
				      "api", api))) {
		film_blame(f, effects_cause_of_program(f->effects, p));
		if (p->app == SDL_APP_CALLMANAGER)
			film_touch_all(f);
	}
	if (app)
		record_provider(f, p);
	else
		record_links(f, p);
}

/* Records what the entries of one instant have changed. */
static void flush(struct sim_film *f)
{
	for (const struct state_program *p = f->state->programs; p && f->programs_dirty;
	     p = p->next)
		record_program(f, p);
	f->programs_dirty = false;
	film_devices(f);
}

static void on_change(void *arg, const struct state_process *p, enum state_phase before)
{
	struct sim_film *f = arg;
	size_t i = 0;

	effects_on_change(f->effects, p, before);
	if (p->role != ROLE_PROVIDER && p->role != ROLE_HANDLER) {
		struct film_thing **device = &p->subject->filmed;

		if (!*device || !(*device)->cast)
			*device = film_find(f, FILM_DEVICE, p->label);
		if (*device)
			(*device)->subject = p->subject;
		film_touch(f, *device);
		return;
	}
	while (i < f->sessions_n && f->sessions[i] != p)
		i++;
	if (i == f->sessions_n)
		f->sessions = checked_realloc(f->sessions,
					      ++f->sessions_n * sizeof(struct state_process *));
	f->sessions[i] = p;
	if (p->phase == PHASE_ENDED)
		memmove(f->sessions + i, f->sessions + i + 1,
			(--f->sessions_n - i) * sizeof(struct state_process *));
	f->programs_dirty = true;
}

/* ---- marks and faults ---- */

static void mark(struct sim_film *f, json_t *value)
{
	flush(f);
	f->now_ns = MAX(f->now_ns, f->last_ns + MARK_NS);
	film_set_json(f, film_thing(f, FILM_MARK, "", json_pack("[s, s]", "mark", "story")), value);
}

static json_t *fault_json(const struct sim_fault *fault)
{
	static const char *const targets[] = { "text",	    "program",	"program",   "service",
					       "node",	    "pair",	"site",	     "phone",
					       "directory", "database", "datagrams", "user" };
	const struct sim_fault_def *def = sim_fault_def(fault->kind);
	char detail[100];

	sim_fault_values(fault, detail, sizeof(detail));
	return json_pack("{s:s, s:s, s:s, s:s, s:s*, s:i}", "on", targets[def->target], "wording",
			 def->wording, "detail", detail, "end", sim_fault_command(def->end),
			 "label", def->label, "properties", (int)def->properties);
}

static bool ends(const struct sim_film *f, const struct sim_fault *now, const struct sim_fault *old)
{
	const struct sim_fault_def *def = sim_fault_def(old->kind);

	if (now->kind == def->end && !strcmp(now->a, old->a) && !strcmp(now->b, old->b))
		return true;
	/* These belong to one start of a program. */
	return now->kind == FAULT_START && !strcmp(now->a, old->a) &&
	       (def->target == FAULT_ON_CALLMANAGER ||
		(def->target == FAULT_ON_PAIR && sim_host_program(f->host, old->b)));
}

static void keep_fault(struct sim_film *f, const struct sdl_record_entry *e)
{
	struct film_fault *fault = checked_calloc(1, sizeof(*fault));
	const char *name;
	char key[SIM_NOTE_SIZE];

	sim_fault_parse(&fault->is, e->payload, e->payload_len);
	name = sim_fault_def(fault->is.kind)->name;
	if (sim_fault_has(&fault->is, FAULT_DIVIDES))
		fault->divides = sim_fault_def(fault->is.kind)->target;
	snprintf(key, sizeof(key), "%s %s %s", name, fault->is.a, fault->is.b);
	fault->thing =
		film_thing(f, FILM_FAULT, key,
			   json_pack("[s, s, o, o]", "fault", name, sim_json_text(fault->is.a),
				     sim_json_text(fault->is.b)));
	film_set_json(f, fault->thing, fault_json(&fault->is));
	LL_PREPEND(f->faults, fault);
}

static void on_fault(struct sim_film *f, const struct sdl_record_entry *e)
{
	static const char *const roles[] = { "informs", "begins", "ends" };
	struct film_fault *old, *next;
	struct sim_fault fault;
	json_t *value;

	sim_fault_parse(&fault, e->payload, e->payload_len);
	if (!fault.kind)
		return;
	f->disturbed = true;
	value = fault_json(&fault);
	json_object_update_new(value, json_pack("{s:s, s:s, s:o, s:o, s:I, s:I}", "fault",
						sim_fault_def(fault.kind)->name, "role",
						roles[sim_fault_role(&fault)], "a",
						sim_json_text(fault.a), "b", sim_json_text(fault.b),
						"command", (json_int_t)e->tag.seq, "effect",
						(json_int_t)effects_number(e)));
	if (fault.kind == FAULT_LOGIN)
		json_object_set_new(value, "label", sim_json_text(fault.a));
	mark(f, value);
	film_outdate(f);
	LL_FOREACH_SAFE(f->faults, old, next)
	if (ends(f, &fault, &old->is) ||
	    (fault.kind == old->is.kind && !strcmp(fault.a, old->is.a) &&
	     !strcmp(fault.b, old->is.b))) {
		film_set(f, old->thing, NULL, 0);
		LL_DELETE(f->faults, old);
		free(old);
	}
	if (sim_fault_role(&fault) == FAULT_BEGINS && sim_fault_def(fault.kind)->end &&
	    !sim_fault_has(&fault, FAULT_STOPS))
		keep_fault(f, e);
	for (struct state_program *p = f->state->programs; p; p = p->next) {
		if (sim_fault_names(&fault, p->name) != 1)
			continue;
		if (sim_fault_def(fault.kind)->target == FAULT_ON_NODE &&
		    sim_fault_has(&fault, FAULT_KILLS))
			f->booting |= UINT64_C(1) << p->node;
		if (fault.kind == FAULT_BOOTED)
			f->booting &= ~(UINT64_C(1) << p->node);
	}
	if (sim_fault_def(fault.kind)->target == FAULT_ON_SITE)
		film_touch_all(f);
	if (sim_fault_def(fault.kind)->target == FAULT_ON_PAIR)
		film_touch_gateways(f);
	if (fault.kind == FAULT_SET)
		f->cast_change = -1; /* set_group and the like leave host->change as it is */
	f->sampled_ns = 0;
}

/* ---- following ---- */

static void on_entry(void *arg, const struct sdl_record_entry *e)
{
	struct sim_film *f = arg;

	if (e->time_ns > f->now_ns) {
		if (f->dirty || f->programs_dirty)
			flush(f);
		f->now_ns = e->time_ns;
	}
	if (!f->things_n)
		film_cast(f);
	if (e->kind == SDL_REC_FAULT)
		on_fault(f, e);
	effects_follow(f->effects, e);
	if (e->kind == SDL_REC_SIGNAL && e->app == SDL_APP_CTI)
		film_follow_app(f, e);
	if (e->kind == SDL_REC_LINK && e->app == SDL_APP_PHONES)
		film_touch_gateways(f);
	if (e->kind == SDL_REC_FAULT || e->kind == SDL_REC_START || e->kind == SDL_REC_END ||
	    e->kind == SDL_REC_LINK ||
	    (e->kind == SDL_REC_STATE && state_role_of(e->to) == ROLE_CALL_CONTROL))
		f->programs_dirty = true;
}

/* The host knows of programs that have no log, or that died without a word. */
static void follow_host(struct sim_film *f)
{
	for (struct state_program *p = f->state->programs; p; p = p->next) {
		const struct sim_program *is = p->is;

		if (!is || is->state == p->state || is->since_ns <= p->since_ns ||
		    (is->state == SIM_STARTING && p->state == SIM_READY))
			continue;
		flush(f);
		f->disturbed |= is->state == SIM_DOWN || is->state == SIM_FROZEN;
		f->now_ns = MAX(f->now_ns, is->since_ns);
		state_follow_program(f->state, is->since_ns, p, is->state);
		f->programs_dirty = true;
	}
}

/* Replaces a state that has missed entries with the answers of the programs. */
static void resynchronize(struct sim_film *f)
{
	struct cluster_state *s = state_read(f->host, NULL);

	for (struct state_program *p = s->programs; p; p = p->next)
		if (p->app == SDL_APP_CTI && p->state != SIM_DOWN)
			state_recall(s, p);
	f->disturbed = true;
	f->lost = sim_reader_lost(f->reader);
	f->lost_ns = f->now_ns = MAX(f->now_ns, sim_host_now(f->host));
	f->programs_dirty = true;
	state_replace(f->state, &s);
	film_touch_all(f);
}

/* may_ask: time may pass on a real host. */
static void follow(struct sim_film *f, bool may_ask, bool finally)
{
	if (f->busy)
		return;
	f->busy = true;
	sim_reader_read(f->reader, on_entry, f);
	/* Reading a large configuration after each of many changes would take too long. */
	if (f->cast_programs != f->host->programs_n ||
	    (f->cast_change != f->host->change &&
	     (may_ask || f->devices_n <= FILM_SMALL_MAX ||
	      sim_host_now(f->host) > f->cast_ns + film_pause_ns(f)))) {
		flush(f);
		film_cast(f);
	}
	follow_host(f);
	may_ask |= sim_host_is_virtual(f->host);
	if (may_ask && sim_reader_lost(f->reader) != f->lost &&
	    (finally || sim_host_now(f->host) > f->lost_ns + RESYNC_NS + film_pause_ns(f)))
		resynchronize(f);
	flush(f);
	if (may_ask)
		film_waits(f, finally);
	f->busy = false;
}

static void follow_logs(struct sim_film *f)
{
	follow(f, false, false);
	/* Time can pass up to the next fault without another call, so this looks ahead. */
	if (f->score && !f->tried && !f->busy && sim_host_is_virtual(f->host) &&
	    !sim_host_standing(f->host) && f->host->ops->next(f->host) > f->outdated_ns + BURST_NS)
		f->score(f, false);
}

static void destroy(struct sim_film *f)
{
	film_collect(f, true);
	json_decref(f->abilities);
	for (struct film_fault *next; f->faults; f->faults = next) {
		next = f->faults->next;
		free(f->faults);
	}
	film_store_free(f);
	state_destroy(&f->state);
	effects_destroy(f->effects);
	sim_reader_destroy(&f->reader);
	free(f->sessions);
	free(f);
}

static void keep_up(void *film)
{
	follow(film, false, false);
}

struct sim_film *sim_film(struct sim_host *host, bool continuously)
{
	if (!host->film) {
		struct sim_film *f = host->film = checked_calloc(1, sizeof(*f));

		*f = (struct sim_film){ .host = host,
					.reader = sim_reader_new(host),
					.state = state_new(NULL) };
		f->effects = effects_new(host, f->state);
		f->state->ignored = 1U << ROLE_BINDING;
		f->state->changed = on_change;
		f->state->changed_arg = f;
		state_follow_calls(f->state, film_on_call, f);
		host->filming = (struct sim_filming){ follow_logs, destroy, false };
	}
	if (continuously) {
		host->filming.continuous = true;
		sim_reader_keep_up(host->film->reader, keep_up, host->film);
	}
	return host->film;
}

static struct sim_film *present(struct sim_host *host)
{
	struct sim_film *f = host ? host->film : NULL;

	if (f) {
		follow(f, false, false);
		f->now_ns = MAX(f->now_ns, sim_host_now(host));
	}
	return f;
}

void sim_film_mark(struct sim_host *host, json_t *value)
{
	struct sim_film *f = present(host);

	if (!f) {
		json_decref(value);
		return;
	}
	sim_secret_hide_json(value);
	mark(f, value);
}

void sim_film_line(struct sim_host *host, int line)
{
	struct sim_film *f = present(host);
	struct film_thing *thing = f ? film_find(f, FILM_LINE, "") : NULL;
	char text[16];

	if (f && !thing)
		thing = film_thing(f, FILM_LINE, "", json_pack("[s, s]", "mark", "line"));
	if (f)
		film_set(f, thing, text, (size_t)snprintf(text, sizeof(text), "%d", line) + 1);
}

uint64_t sim_film_events(struct sim_film *f)
{
	follow(f, false, false);
	return f->events;
}

char *sim_film_json(struct sim_film *f, uint64_t since)
{
	follow(f, true, !since);
	film_collect(f, false);
	return film_print(f, since);
}
