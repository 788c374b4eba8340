/* Follows the event logs, and groups their fault entries by command. */
#include "sim/state/effects_private.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <utlist.h>

#include "common/base/checked.h"
#include "common/log/alarm.h"
#include "common/msg/address.h"
#include "sim/host/host_private.h"
#include "sim/host/reader.h"
#include "sim/topology/trunk_place.h"

#define REAL_PAUSE_NS INT64_C(50000000) /* between two reads that nobody has asked for */
#define ORDERS_MAX    10000		/* unread ones; their entries are overwritten by then */

struct device *effects_device(struct effects *all, const char *name, bool make)
{
	const size_t len = strlen(name);
	struct device *d;

	HASH_FIND(hh, all->devices, name, len, d);
	if (d || !make)
		return d;
	d = checked_calloc(1, sizeof(*d) + len + 1);
	memcpy(d->name, name, len);
	d->noun = NOUN_NONE;
	d->calls.ended_ns = d->calls.dropped_ns = -1;
	HASH_ADD_KEYPTR(hh, all->devices, d->name, len, d);
	return d;
}

bool effect_is_felt(const struct felt *felt, const struct effect *e)
{
	for (size_t i = felt->n; i-- > 0 && i + RECENT_MAX > felt->n;)
		if (felt->effects[i] == e)
			return true;
	return false;
}

void effect_harm(struct device *d, const struct effect *e)
{
	effect_feel(&d->felt, e);
	effect_feel(&d->harms, e);
}

void effect_feel(struct felt *felt, const struct effect *e)
{
	if (!e || effect_is_felt(felt, e))
		return;
	felt->effects = checked_realloc(felt->effects, ++felt->n * sizeof(struct effect *));
	felt->effects[felt->n - 1] = e;
}

/* ---- fault entries ---- */

static void drop_order(struct effects *all)
{
	struct order *o = all->orders;

	DL_DELETE(all->orders, o);
	free(o->text);
	free(o);
}

/* Takes the commands that were over before that entry. */
static void pass_orders(struct effects *all, int64_t now_ns, uint64_t seq)
{
	while (all->orders && all->orders->last < seq && all->orders->at_ns <= now_ns) {
		if (all->orders->kind == EFFECT_CONFIGURES)
			all->configured_ns = all->orders->at_ns;
		else if (all->orders->kind == EFFECT_PLACES)
			all->placed_line = all->orders->line;
		drop_order(all);
	}
}

static struct effect *effect_of(struct effects *all, const struct sdl_record_entry *entry,
				const struct sim_fault *f)
{
	struct order *o = all->orders && all->orders->after < entry->seq ? all->orders : NULL;
	char text[SIM_NOTE_SIZE];
	const bool placed = sim_fault_has(f, FAULT_INTERNAL) && *sim_fault_command(f->kind);
	struct effect *e;

	if (o && o->effect)
		return o->effect;
	if (!all->reader && all->n && all->list[all->n - 1]->number == effects_number(entry))
		return all->list[all->n - 1];
	snprintf(text, sizeof(text), "%.*s", (int)entry->payload_len, entry->payload);
	e = checked_calloc(1, sizeof(*e));
	*e = (struct effect){ .index = all->n,
			      .number = effects_number(entry),
			      .text = !all->reader ? NULL
						   : checked_strdup(o && o->kind == EFFECT_INJECTS
									    ? o->text
									    : text),
			      .line = o && o->line  ? o->line
				      : o || placed ? all->placed_line
						    : 0,
			      .command = o ? o->command : 0,
			      .seq = entry->seq,
			      .at_ns = entry->time_ns,
			      .down_before = all->down,
			      .down_after = all->down };
	all->list = checked_realloc(all->list, ++all->n * sizeof(struct effect *));
	all->list[e->index] = e;
	if (o)
		o->effect = e;
	return e;
}

static void on_fault(struct effects *all, const struct sdl_record_entry *entry)
{
	struct sim_fault f;
	struct effect *e;

	all->seq = entry->seq;
	all->state->now_ns = entry->time_ns;
	pass_orders(all, INT64_MAX, entry->seq);
	sim_fault_parse(&f, entry->payload, entry->payload_len);
	/* A film's tracker is not told of commands. */
	if (!all->reader &&
	    (f.kind == FAULT_SET || f.kind == FAULT_ADMINISTER || f.kind == FAULT_LOGIN))
		all->configured_ns = entry->time_ns;
	if (!f.kind || sim_fault_role(&f) == FAULT_INFORMS || f.kind == FAULT_BOOTED)
		return;
	e = effect_of(all, entry, &f);
	effect_add_targets(all, e, &f);
	e->is_fault |= sim_fault_role(&f) == FAULT_BEGINS;
	if (sim_fault_has(&f, FAULT_BREAKS))
		service_touch(all, e);
	calls_touch(all, sim_fault_role(&f) == FAULT_BEGINS ? e : NULL);
}

/* ---- other entries ---- */

/* A link counts once, when the first of its ends loses it. */
static void on_link_lost(struct effects *all, const struct sdl_record_entry *entry)
{
	const struct state_program *a = state_program_at(all->state, entry->node, entry->app);
	const struct state_program *b = state_program_at(all->state, entry->to.node, entry->to.app);
	const struct sim_door_link *own = a && b ? state_link(a, b) : NULL;
	const struct sim_door_link *other = own ? state_link(b, a) : NULL;
	struct effect *e;

	if (!own || !own->in_service || (other && !other->in_service))
		return;
	e = blame_link(all, a, b, own->since_ns);
	if (e)
		e->links++;
}

/* Whether the fault keeps the node from a directory server. */
static bool hides_directory(const struct effects *all, const struct target *t, uint8_t node)
{
	const struct sim_topology *topology = sim_host_options(all->host)->topology;

	for (size_t i = 0; t->site && i < topology->directory_servers_n; i++)
		if ((sim_directory_site(topology, &topology->directory_servers[i]) == t->site) !=
		    (sim_wan_site_of(all->host, node) == t->site))
			return true;
	return sim_fault_def(t->kind)->target == FAULT_ON_DIRECTORY;
}

static void on_alarm(struct effects *all, const struct sdl_record_entry *entry)
{
	char line[ALARM_LINE_MAX];
	struct alarm_line alarm;

	if (!sim_host_options(all->host)->topology->directory_servers_n)
		return;
	snprintf(line, sizeof(line), "%.*s", (int)entry->payload_len, entry->payload);
	if (alarm_parse(&alarm, line) < 0 || alarm.id != ALARM_LDAPServerUnreachable)
		return;
	for (size_t i = all->n; i-- > 0 && i + RECENT_MAX > all->n;)
		for (const struct target *t = all->list[i]->targets; t; t = t->next)
			if (!t->repairs && !t->ended_ns && hides_directory(all, t, entry->node)) {
				all->list[i]->logins++;
				return;
			}
}

void effects_follow(void *arg, const struct sdl_record_entry *entry)
{
	struct effects *all = arg;
	struct effect *e;

	if (entry->kind == SDL_REC_FAULT)
		on_fault(all, entry);
	else if (all->orders)
		pass_orders(all, entry->time_ns, all->seq + 1);
	if (entry->kind == SDL_REC_LINK || entry->kind == SDL_REC_FAULT)
		all->changes++;
	if (entry->kind == SDL_REC_LINK && !entry->state)
		on_link_lost(all, entry);
	if (entry->kind == SDL_REC_ALARM && entry->app == SDL_APP_CTIMANAGER)
		on_alarm(all, entry);
	state_follow(all->state, entry);
	if (entry->kind != SDL_REC_STATE || state_role_of(entry->to) != ROLE_CALL_CONTROL ||
	    state_phase_of(entry->to, entry->state) != PHASE_THROTTLED)
		return;
	e = blame_overload(all, state_program_at(all->state, entry->node, entry->app));
	if (e)
		e->code_yellow = true;
}

static void follow_watched(void *arg, const struct sdl_record_entry *entry)
{
	const struct effects *all = arg;

	effects_follow(arg, entry);
	for (const struct effect_watcher *w = all->watchers; w; w = w->next)
		w->entry(w->arg, entry);
}

static void on_watched_call(void *arg, const struct call_event *event)
{
	const struct effects *all = arg;

	effects_on_call(arg, event);
	for (const struct effect_watcher *w = all->watchers; w; w = w->next)
		w->call(w->arg, event);
}

void effects_watch(struct effects *all, struct effect_watcher *watcher)
{
	LL_APPEND(all->watchers, watcher);
}

void effects_unwatch(struct effects *all, struct effect_watcher *watcher)
{
	LL_DELETE(all->watchers, watcher);
}

void effects_on_change(void *arg, const struct state_process *p, enum state_phase before)
{
	struct effects *all = arg;

	(void)before;
	all->changes++;
	if (p->role == ROLE_TRUNK)
		routes_trunk_changed(all, p);
	service_changed(all, p);
}

uint64_t effects_changes(const struct effects *all)
{
	return all->changes;
}

/* ---- following ---- */

/* The host knows the names of the programs, and the end of those that could not log it. */
static void follow_host(struct effects *all, bool states)
{
	for (size_t i = 0; i < all->host->programs_n; i++) {
		const struct sim_program *is = &all->host->programs[i];
		struct state_program *p =
			state_program_add(all->state, is->node, is->app, is->name);

		if (states && is->state == SIM_DOWN && p->state != SIM_DOWN)
			state_follow_program(all->state, is->since_ns, p, SIM_DOWN);
		p->is = is;
	}
}

static void follow(struct effects *all)
{
	const int64_t before_ns = all->read_ns;
	const uint64_t lost = sim_reader_lost(all->reader);

	all->read_ns = sim_host_now(all->host);
	follow_host(all, false);
	sim_reader_read(all->reader, follow_watched, all);
	follow_host(all, true);
	if (sim_reader_lost(all->reader) == lost)
		return;
	all->ever_lost = true;
	for (size_t i = all->n; i-- > 0 && all->list[i]->at_ns >= before_ns;)
		all->list[i]->incomplete = before_ns != 0;
	if (all->n && before_ns)
		all->list[all->n - 1]->incomplete = true;
}

static void follow_logs(struct effects *all, bool now)
{
	if (all->reader && !all->busy &&
	    (now || sim_host_is_virtual(all->host) ||
	     sim_host_now(all->host) > all->read_ns + REAL_PAUSE_NS))
		follow(all);
}

static void resynchronize(struct effects *all)
{
	struct cluster_state *answers;

	all->busy = true;
	answers = state_read(all->host, NULL);
	for (struct state_program *p = answers->programs; p; p = p->next)
		if (p->app == SDL_APP_CTI && p->state != SIM_DOWN)
			state_recall(answers, p);
	all->busy = false;
	all->lost = sim_reader_lost(all->reader);
	state_replace(all->state, &answers);
}

void effects_destroy(struct effects *all)
{
	struct device *d = all->devices;
	struct witness *w = all->witnesses;

	HASH_CLEAR(hh, all->witnesses);
	for (struct witness *next; w; w = next) {
		next = w->hh.next;
		free(w);
	}
	for (unsigned i = 0; i < all->commands_n && i < COMMANDS_MAX; i++)
		free(all->commands[i].text);
	free(all->spans);
	json_decref(all->rerun.plan);
	HASH_CLEAR(hh, all->devices);
	for (struct device *next; d; d = next) {
		next = d->hh.next;
		for (const struct view *v = d->views; v; v = v->next)
			free(v->counted);
		FREE_LIST(d->views);
		free(d->felt.effects);
		free(d->harms.effects);
		free(d);
	}
	for (size_t i = 0; i < all->n; i++) {
		struct effect *e = all->list[i];

		for (const struct target *t = e->targets; t; t = t->next)
			free(t->name);
		FREE_LIST(e->targets);
		FREE_LIST(e->tallies);
		free(e->text);
		free(e);
	}
	while (all->orders)
		drop_order(all);
	free(all->list);
	if (all->reader)
		state_destroy(&all->state);
	sim_reader_destroy(&all->reader);
	free(all);
}

struct effects *effects_new(struct sim_host *host, struct cluster_state *state)
{
	struct effects *all = checked_calloc(1, sizeof(*all));

	all->host = host;
	all->state = state;
	return all;
}

struct effects *effects_tracker(struct sim_host *host)
{
	if (!host->effects) {
		host->effects = effects_new(host, NULL);
		host->tracking = (struct sim_tracking){ follow_logs, effects_destroy, false };
	}
	return host->effects;
}

static void keep_up(void *all)
{
	follow_logs(all, true);
}

struct effects *effects_track(struct sim_host *host)
{
	struct effects *all = effects_tracker(host);

	if (!all->reader) {
		all->reader = sim_reader_new(host);
		sim_reader_keep_up(all->reader, keep_up, all);
		all->state = state_new(NULL);
		all->state->host = host;
		all->state->ignored =
			1U << ROLE_BINDING | 1U << ROLE_TRUNK_CALL | 1U << ROLE_GATEWAY_CALL;
		all->state->changed = effects_on_change;
		all->state->changed_arg = all;
		state_follow_calls(all->state, on_watched_call, all);
	}
	return all;
}

struct effects *effects_of(struct sim_host *host, bool continuously)
{
	struct effects *all = effects_track(host);

	host->tracking.continuous |= continuously;
	follow_logs(all, true);
	if (!all->busy && !sim_host_standing(host) && sim_reader_lost(all->reader) != all->lost)
		resynchronize(all);
	return all;
}

struct effects *effects_known(const struct sim_host *host)
{
	return host->effects;
}

void effects_update(struct effects *all)
{
	follow_logs(all, true);
}

void effects_begin(struct sim_host *host, enum effect_command kind, const char *text, int line)
{
	struct effects *all = effects_tracker(host);
	struct order *o;

	if (all->depth++)
		return;
	host->command = (uint32_t)host->fault_seq + 1;
	if (all->orders && host->fault_seq > all->orders->after + ORDERS_MAX)
		drop_order(all);
	o = checked_calloc(1, sizeof(*o));
	*o = (struct order){ .kind = kind,
			     .text = checked_strdup(text),
			     .line = line,
			     .at_ns = sim_host_now(host),
			     .after = host->fault_seq,
			     .last = UINT64_MAX };
	DL_APPEND(all->orders, o);
}

void effects_end(struct sim_host *host)
{
	if (--host->effects->depth)
		return;
	host->effects->orders->prev->last = host->fault_seq;
	host->command = 0;
}

int64_t effects_configured_ns(const struct effects *all)
{
	int64_t at_ns = all->configured_ns;

	for (const struct order *o = all->orders; o; o = o->next)
		at_ns = o->kind == EFFECT_CONFIGURES ? o->at_ns : at_ns;
	return at_ns;
}

size_t effects_count(const struct effects *all)
{
	return all->n;
}

uint64_t effects_seq(const struct sim_host *host)
{
	return host->fault_seq;
}

const struct cluster_state *effects_state(const struct effects *all)
{
	return all->state;
}

bool effects_incomplete(const struct effects *all)
{
	return all->ever_lost;
}
