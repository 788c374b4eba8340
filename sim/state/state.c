#include "sim/state/calls_private.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <utlist.h>

#include "common/base/checked.h"
#include "common/db/db.h"
#include "common/db/db_replica.h"

static const struct state_details no_details;

struct cluster_state *state_new(struct sim_host *host)
{
	struct cluster_state *s = checked_calloc(1, sizeof(*s));
	size_t n = 0;
	const struct sim_program *programs = host ? sim_host_programs(host, &n) : NULL;

	s->host = host;
	s->now_ns = host ? sim_host_now(host) : 0;
	for (size_t i = 0; i < n; i++) {
		const struct sim_program *is = &programs[i];
		struct state_program *p = state_program_add(s, is->node, is->app, is->name);

		p->is = is;
		p->state = is->state;
		p->since_ns = is->since_ns;
		p->fault = is->removed	     ? FAULT_REMOVE
			   : is->deactivated ? FAULT_DEACTIVATE
					     : is->fault;
	}
	return s;
}

static void free_process(struct state_process *p)
{
	struct state_details *details = (struct state_details *)(uintptr_t)p->details;

	if (details != &no_details) {
		FREE_LIST(details->items);
		FREE_LIST(details->shown);
		free(details->text);
		free(details);
	}
	FREE_LIST(p->calls);
	free(p->timers);
	free(p);
}

void state_destroy(struct cluster_state **state)
{
	struct cluster_state *s = *state;
	struct state_subject *subject;

	if (!s)
		return;
	calls_destroy(&s->calls);
	subject = s->subjects;
	HASH_CLEAR(hh, s->processes);
	HASH_CLEAR(hh, s->subjects);
	for (struct state_subject *next; subject; subject = next) {
		for (struct state_process *p = subject->first, *after; p; p = after) {
			after = p->next;
			free_process(p);
		}
		next = subject->hh.next;
		free(subject);
	}
	for (struct state_program *p = s->programs; p; p = p->next)
		sim_door_free(&p->door);
	FREE_LIST(s->programs);
	free(s);
	*state = NULL;
}

/* ---- programs ---- */

struct state_program *state_program_at(const struct cluster_state *s, uint8_t node, uint16_t app)
{
	struct state_program *p = s->programs;

	while (p && (p->node != node || p->app != app))
		p = p->next;
	return p;
}

struct state_program *state_program_add(struct cluster_state *s, uint8_t node, uint16_t app,
					const char *name)
{
	struct state_program *p = state_program_at(s, node, app);

	if (!p) {
		p = checked_calloc(1, sizeof(*p));
		p->node = node;
		p->app = app;
		p->state = SIM_READY;
		LL_APPEND(s->programs, p);
	}
	if (!*p->name && name)
		snprintf(p->name, sizeof(p->name), "%s", name);
	return p;
}

const struct sim_door_link *state_link(const struct state_program *from,
				       const struct state_program *to)
{
	for (size_t i = 0; i < from->door.links_n; i++)
		if (from->door.links[i].node == to->node && from->door.links[i].app == to->app)
			return &from->door.links[i];
	return NULL;
}

/* ---- processes ---- */

struct state_process *state_add(struct cluster_state *s, struct state_program *program, uint64_t id,
				enum state_role role, const char *label)
{
	struct state_process *p = checked_calloc(1, sizeof(*p));
	const size_t len = strlen(label);

	HASH_FIND(hh, s->subjects, label, len, p->subject);
	if (!p->subject) {
		p->subject = checked_calloc(1, sizeof(*p->subject) + len + 1);
		memcpy(p->subject->name, label, len + 1);
		HASH_ADD_KEYPTR(hh, s->subjects, p->subject->name, len, p->subject);
	}
	p->role = role;
	p->program = program;
	p->label = p->subject->name;
	p->type = p->state = "";
	p->details = &no_details;
	p->since_ns = p->born_ns = s->now_ns;
	p->key = (struct state_key){ program, id };
	HASH_ADD(hh, s->processes, key, sizeof(p->key), p);
	/* The list of processes without a label can be long, and its order does not matter. */
	if (len)
		LL_APPEND(p->subject->first, p);
	else
		LL_PREPEND(p->subject->first, p);
	return p;
}

struct state_details *state_details_of(struct state_process *p)
{
	if (p->details == &no_details)
		p->details = checked_calloc(1, sizeof(*p->details));
	return (struct state_details *)(uintptr_t)p->details;
}

struct state_process *state_find(const struct cluster_state *s, const struct state_program *program,
				 uint64_t id)
{
	struct state_process *p;
	struct state_key key;

	memset(&key, 0, sizeof(key));
	key.program = program;
	key.id = id;
	HASH_FIND(hh, s->processes, &key, sizeof(key), p);
	return p;
}

void state_remove(struct cluster_state *s, struct state_process *p)
{
	HASH_DEL(s->processes, p);
	LL_DELETE(p->subject->first, p);
	free_process(p);
}

struct state_process *state_next(const struct cluster_state *s, const struct state_process *after,
				 const char *label, enum state_role role)
{
	struct state_process *p = !after ? s->processes : label ? after->next : after->hh.next;
	struct state_subject *subject;

	if (label && !after) {
		HASH_FIND_STR(s->subjects, label, subject);
		p = subject ? subject->first : NULL;
	}
	while (p && role && p->role != role)
		p = label ? p->next : p->hh.next;
	return p;
}

bool state_is_registered(const struct state_process *p)
{
	return p->phase == PHASE_IN_SERVICE || p->phase == PHASE_RETURNING ||
	       p->phase == PHASE_LEAVING || p->phase == PHASE_KEPT;
}

const struct state_process *state_server_of(const struct state_subject *device)
{
	const struct state_process *phone = device->first, *newest = NULL;

	while (phone && phone->role != ROLE_PHONE)
		phone = phone->next;
	if (phone && !state_is_registered(phone))
		return NULL;
	for (const struct state_process *station = device->first; station; station = station->next)
		if (station->role == ROLE_STATION && state_is_registered(station) &&
		    station->program->state != SIM_FROZEN &&
		    (!phone || !phone->at || phone->at == station->at) &&
		    (!newest || station->born_ns >= newest->born_ns))
			newest = station;
	return newest;
}

const struct state_process *state_server(const struct cluster_state *s, const char *device)
{
	const struct state_process *any = state_next(s, NULL, device, ROLE_ANY);

	return any ? state_server_of(any->subject) : NULL;
}

unsigned state_rank(const struct state_process *p, uint8_t node)
{
	unsigned rank = 0;

	while (rank < p->group_n && p->group[rank] != node)
		rank++;
	return rank;
}

/* The introspection interface lists timers as "NAME 1234 ms, ...". */
int64_t state_timer(const struct state_process *p, uint16_t signal)
{
	const char *name = signal_def(signal)->name;
	const size_t len = strlen(name);

	for (const char *at = p->timers; at && (at = strstr(at, name)); at += len)
		if ((at == p->timers || at[-1] == ' ') && at[len] == ' ')
			return strtoll(at + len, NULL, 10) * 1000000;
	return -1;
}

bool state_configured(struct db *db, const char *name, struct db_device *device)
{
	const unsigned damage = db ? db_broken(db) : 0;
	struct db_error unread;
	bool found;

	if (damage & DB_LOCKED)
		db_break(db, damage & ~(unsigned)DB_LOCKED);
	found = db && db_device_by_name(db, name, device, &unread) == 0;
	if (damage & DB_LOCKED)
		db_break(db, damage);
	return found;
}
