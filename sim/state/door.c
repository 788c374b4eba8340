#include "sim/state/door.h"

#include <jansson.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "common/base/checked.h"
#include "common/base/quick_text.h"
#include "common/msg/address.h"
#include "common/msg/messages.h"
#include "sdl/core/core.h"
#include "sdl/link/link.h"
#include "sim/base/grow.h"
#include "sdl/view/fields.h"
#include "sdl/view/text.h"

#define ABOUT_SIZE  2000
#define TIMERS_SIZE 800

struct asking {
	struct sim_door *door;
	struct sim_program *program;
	uint32_t cookie;
};

static void take_process(struct sim_door *door, const DoorProcess *m)
{
	struct sim_door_process *p;
	char timers[TIMERS_SIZE];
	struct sdl_text t = sdl_text_in(timers, sizeof(timers));

	door->processes = sim_grow(door->processes, door->processes_n, sizeof(*p));
	p = &door->processes[door->processes_n++];
	p->pid = sdl_pid_unpack(m->pid);
	snprintf(p->type, sizeof(p->type), "%s", m->type);
	snprintf(p->state, sizeof(p->state), "%s", m->state);
	snprintf(p->label, sizeof(p->label), "%s", m->label ? m->label : "");
	p->since_ns = m->since_ns;
	p->born_ns = m->born_ns;
	p->about = m->about ? checked_strdup(m->about) : NULL;
	for (size_t i = 0; i < m->n_timers; i++)
		sdl_text_put(&t, "%s%s", i ? ", " : "", m->timers[i]);
	p->timers = checked_strdup(timers);
}

static void take_link(struct sim_door *door, const DoorLink *m)
{
	struct sim_door_link *l;

	door->links = sim_grow(door->links, door->links_n, sizeof(*l));
	l = &door->links[door->links_n++];
	l->node = (uint8_t)m->node;
	l->app = (uint16_t)m->app;
	l->in_service = m->in_service;
	l->cut = m->cut;
	l->since_ns = m->since_ns;
	l->reason = (int)m->reason;
}

static void take_counter(struct sim_door *door, const DoorCounter *m)
{
	if (m->tally)
		json_object_set_new(door->tallies, m->tally, json_integer(m->value));
	else if (m->counter < COUNTER_COUNT)
		door->counters[m->counter] = m->value;
}

static void take_alarm(struct sim_door *door, const DoorAlarm *m)
{
	if (m->alarm < ALARM_IDS)
		door->alarms[m->alarm] = m->raised;
}

static void take(struct asking *a, uint16_t number, const ProtobufCMessage *m)
{
	const DoorEnd *end = (const DoorEnd *)m;

	if (number == SIG_DoorProcess && ((const DoorProcess *)m)->cookie == a->cookie) {
		take_process(a->door, (const DoorProcess *)m);
	} else if (number == SIG_DoorLink && ((const DoorLink *)m)->cookie == a->cookie) {
		take_link(a->door, (const DoorLink *)m);
	} else if (number == SIG_DoorCounter && ((const DoorCounter *)m)->cookie == a->cookie) {
		take_counter(a->door, (const DoorCounter *)m);
	} else if (number == SIG_DoorAlarm && ((const DoorAlarm *)m)->cookie == a->cookie) {
		take_alarm(a->door, (const DoorAlarm *)m);
	} else if (number == SIG_DoorEnd && end->cookie == a->cookie) {
		a->door->signals = end->signals;
		a->door->unexpected = end->unexpected;
		a->door->complete = true;
	}
}

static void hear(void *arg, struct sim_program *program, const struct sdl_envelope *e)
{
	struct asking *a = arg;
	ProtobufCMessage *m;

	if (program != a->program || (e->number != SIG_DoorProcess && e->number != SIG_DoorLink &&
				      e->number != SIG_DoorCounter && e->number != SIG_DoorAlarm &&
				      e->number != SIG_DoorEnd))
		return;
	m = sdl_fields_unpack(e->number, e->bytes, e->len);
	if (m)
		take(a, e->number, m);
	sdl_fields_free(&m);
}

static bool answered(void *arg)
{
	const struct asking *a = arg;

	return a->door->complete || a->program->state == SIM_DOWN;
}

int sim_door_ask(struct sim_host *host, struct sim_program *program, int what, uint8_t type,
		 const char *label, int64_t deadline_ns, struct sim_door *door,
		 struct sim_error *err)
{
	/* An earlier question whose answers are still to come began at another time. What it is goes into the
	 * trace: a count would depend on the runs before this one. */
	struct asking a = { .door = door,
			    .program = program,
			    .cookie = (uint32_t)sim_host_now(host) };
	DoorQuery q = DOOR_QUERY__INIT;

	memset(door, 0, sizeof(*door));
	if (program->state == SIM_FROZEN)
		return 0;
	q.cookie = a.cookie;
	q.has_type = type != 0;
	q.type = type;
	q.label = (char *)(uintptr_t)label;
	q.has_processes = q.has_links = q.has_counters = q.has_alarms = true;
	q.processes = (what & SIM_DOOR_PROCESSES) != 0;
	q.links = (what & SIM_DOOR_LINKS) != 0;
	q.counters = (what & SIM_DOOR_COUNTERS) != 0;
	q.alarms = (what & SIM_DOOR_ALARMS) != 0;
	q.has_about = true;
	q.about = (what & SIM_DOOR_ABOUT) != 0;
	q.has_tallies = q.tallies = (what & SIM_DOOR_TALLIES) != 0;
	door->tallies = q.tallies ? json_object() : NULL;
	sim_host_listen(host, hear, &a);
	if (sim_host_post(host, program, TYPE_LINK_ADMIN, SIG_DoorQuery, &q, err) < 0) {
		sim_host_listen(host, NULL, NULL);
		return -1;
	}
	sim_host_until(host, answered, &a, deadline_ns);
	sim_host_listen(host, NULL, NULL);
	return 0;
}

/* ---- looking ------------------------------------------------------------------------------ */

struct looking {
	struct sim_door *door;
	bool about;
	const char *label;
	int64_t now_ns; /* by the program's clock */
};

static void look_at_process(void *arg, struct sdl_process *process)
{
	const struct looking *l = arg;
	const struct sdl_type *type = process->type->def;
	struct sim_door *door = l->door;
	struct sim_door_process *p;
	char about[ABOUT_SIZE], list[TIMERS_SIZE];
	struct sdl_text t = sdl_text_in(about, sizeof(about)),
			timers = sdl_text_in(list, sizeof(list));

	if (l->label && strcmp(l->label, sdl_process_label(process)) != 0)
		return;
	door->processes = sim_grow(door->processes, door->processes_n, sizeof(*p));
	p = &door->processes[door->processes_n++];
	p->pid = process->pid;
	text_copy(p->type, sizeof(p->type), type->name);
	text_copy(p->state, sizeof(p->state), type->states[process->state].name);
	text_copy(p->label, sizeof(p->label), sdl_process_label(process));
	p->since_ns = process->since;
	p->born_ns = process->born;
	for (const struct timer *r = process->timers; r; r = r->next)
		sdl_text_put(&timers, "%s%s %lld ms", timers.wanted ? ", " : "",
			     signal_def(r->number)->name, (long long)(r->at - l->now_ns) / 1000000);
	if (timers.wanted >= sizeof(list))
		strcpy(list + sizeof(list) - sizeof("..."), "...");
	p->timers = checked_strdup(list);
	if (!l->about)
		return;
	if (type->about)
		type->about(process, &t);
	if (t.wanted)
		p->about = checked_strdup(about);
}

void sim_door_look(struct sim_host *host, const struct sim_program *program, int what,
		   const char *label, struct sim_door *door)
{
	struct sdl_program *running = sim_host_running(host, program);
	struct looking l = { door, (what & SIM_DOOR_ABOUT) != 0, label,
			     running ? sdl_skewed(&running->skew, sim_host_now(host)) : 0 };

	memset(door, 0, sizeof(*door));
	if (!running)
		return;
	if (what & SIM_DOOR_PROCESSES) {
		/* Processes report times relative to their program's clock, which stops between turns. */
		const int64_t last_turn_ns = running->now;

		running->now = l.now_ns;
		sdl_program_each(running, look_at_process, &l);
		running->now = last_turn_ns;
	}
	for (const struct peer *peer = running->links->peers; peer && (what & SIM_DOOR_LINKS);
	     peer = peer->next) {
		if (!peer->incarnation && !peer->wanted)
			continue;
		door->links = sim_grow(door->links, door->links_n, sizeof(*door->links));
		door->links[door->links_n++] = (struct sim_door_link){
			.node = peer->node,
			.app = peer->app,
			.in_service = peer->in_service,
			.since_ns = peer->since,
			.reason = (int)peer->reason,
			.cut = peer->cut,
		};
	}
	door->tallies = what & SIM_DOOR_TALLIES ? json_object() : NULL;
	for (const struct tally *t = running->tallies; t && door->tallies; t = t->hh.next)
		json_object_set_new(door->tallies, t->key, json_integer(t->value));
	door->signals = running->handled;
	door->unexpected = running->unexpected;
	door->complete = true;
}

void sim_door_free_processes(struct sim_door *door)
{
	for (size_t i = 0; i < door->processes_n; i++) {
		free(door->processes[i].about);
		free(door->processes[i].timers);
	}
	free(door->processes);
	door->processes = NULL;
	door->processes_n = 0;
}

void sim_door_free(struct sim_door *door)
{
	sim_door_free_processes(door);
	free(door->links);
	json_decref(door->tallies);
	memset(door, 0, sizeof(*door));
}
