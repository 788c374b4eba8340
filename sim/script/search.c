#include "sim/script/search.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

#include "common/base/checked.h"
#include "common/log/alarm.h"
#include "common/msg/address.h"
#include "sdl/view/fields.h"
#include "sim/script/actions.h"

void search_begin(struct search *s, struct engine *e, const struct wanted *w)
{
	char name[SIM_NAME_SIZE + 4];
	struct sim_program *p;

	*s = (struct search){ .wanted = w, .engine = e, .next = w->from };
	if (w->actor.kind != ACTOR_APP)
		return;
	sim_app_full_name(w->actor.name, name, sizeof(name));
	p = sim_host_program(e->host, name);
	if (p)
		s->app = (struct sdl_pid){
			.node = p->node, .app = p->app, .type = APP_CTI_APPLICATION, .inst = 1
		};
}

bool search_actor(const struct search *s, const struct sim_event *event)
{
	switch (s->wanted->actor.kind) {
	case ACTOR_CLUSTER:
		return event->kind == SIM_EVENT_ALARM;
	case ACTOR_APP:
		return event->kind != SIM_EVENT_ALARM && sdl_pid_equal(event->to, s->app);
	default:
		return event->kind == SIM_EVENT_SIGNAL && event->to.app == SDL_APP_PHONES &&
		       !strcmp(event->label, s->wanted->actor.name);
	}
}

static bool alarm_is(const struct wanted_step *step, const struct sim_event *event)
{
	char line[ALARM_LINE_MAX];
	struct alarm_line *alarm;
	bool is;

	snprintf(line, sizeof(line), "%.*s", (int)event->len, (const char *)event->bytes);
	alarm = checked_malloc(sizeof(*alarm));
	is = alarm_parse(alarm, line) == 0 && !strcmp(alarm->name, step->name);
	for (unsigned i = 0; is && i < step->fields_n; i++) {
		const char *value = alarm_value(alarm, step->fields[i]);

		is = !strcmp(value ? value : "", step->values[i]);
	}
	free(alarm);
	return is;
}

/* An application's events spell a device's name as the application did. */
static bool device_is(const struct sim_topology *t, ProtobufCMessage *m, const char *name)
{
	char *device = sdl_field_device(m);

	return device && !strcasecmp(device, name) && sim_topology_respell(t, device) &&
	       !strcmp(device, name);
}

static bool step_is(const struct sim_topology *t, const struct wanted_step *step,
		    const struct sim_event *event)
{
	ProtobufCMessage *m;
	bool is;

	if (event->kind == SIM_EVENT_ALARM)
		return alarm_is(step, event);
	if (event->number != step->signal || event->transient)
		return false;
	m = sdl_fields_unpack(event->number, event->bytes, event->len);
	is = m != NULL;
	for (unsigned i = 0; is && i < step->fields_n; i++)
		is = sdl_field_matches(m, step->fields[i], step->values[i]) ||
		     (!strcmp(step->fields[i], "device") && device_is(t, m, step->values[i]));
	sdl_fields_free(&m);
	return is;
}

/* A matcher expects a refusal if it names the error, not if it accepts any response. */
static bool names_error(const struct wanted_step *step)
{
	return *wanted_field(step, "result") || *wanted_field(step, "code") ||
	       *wanted_field(step, "text") || *wanted_field(step, "status");
}

bool search_look(struct search *s)
{
	struct sim_history *h = s->engine->history;

	sim_history_update(h);
	for (; s->next < sim_history_n(h) && s->step < s->wanted->steps_n; s->next++) {
		const struct sim_event *event = sim_history_at(h, s->next);

		if (s->until_ns && event->time_ns > s->until_ns)
			break;
		if (!search_actor(s, event) ||
		    !step_is(engine_topology(s->engine), &s->wanted->steps[s->step], event))
			continue;
		s->last = s->next;
		if (event->refused && !s->passive && names_error(&s->wanted->steps[s->step]))
			actions_at(s->engine->actions, event->refused)->expected = true;
		if (++s->step == s->wanted->steps_n && ++s->count < s->wanted->times)
			s->step = 0;
	}
	return s->step == s->wanted->steps_n;
}

size_t search_nearest(const struct search *s)
{
	struct wanted_step like = { 0 };

	if (s->step == s->wanted->steps_n)
		return s->last;
	like.signal = s->wanted->steps[s->step].signal;
	like.name = s->wanted->steps[s->step].name;
	like.fields[0] = "device";
	like.values[0] = wanted_field(&s->wanted->steps[s->step], "device");
	like.fields_n = *like.values[0] != '\0';
	for (size_t i = sim_history_n(s->engine->history); i-- > s->wanted->from;) {
		const struct sim_event *event = sim_history_at(s->engine->history, i);

		if (search_actor(s, event) && step_is(engine_topology(s->engine), &like, event))
			return i;
	}
	return SIZE_MAX;
}

void search_missing(const struct search *s, const char *nearest, char *buf, size_t size)
{
	const struct wanted *w = s->wanted;
	char step[260];
	int n = 0;

	buf[0] = '\0';
	if (s->step == w->steps_n)
		return;
	if (w->times > 1)
		n = snprintf(buf, size, "\nit occurred %u of %u times", s->count, w->times);
	if (w->steps_n == 1)
		return;
	wanted_print_step(w, s->step, step, sizeof(step));
	snprintf(buf + n, size - (size_t)n, "\nmissing: %s; the last %s:%s%s", step,
		 w->steps[s->step].name, *nearest ? "\n  " : " none", nearest);
}
