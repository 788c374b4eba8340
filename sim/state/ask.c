/* The state from the running programs. This is the only reader of the "name value" lines with which a
 * process describes itself (sdl_type.about). */
#include "sim/state/state_private.h"

#include <jansson.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <utlist.h>

#include "common/base/checked.h"

static char *word(char **line)
{
	return *line ? strsep(line, " ") : "";
}

static long long number(char **line)
{
	return strtoll(word(line), NULL, 10);
}

static const char *rest(char **line)
{
	return *line ? *line : "";
}

#define COPY(array, text) snprintf(array, sizeof(array), "%s", text)

static void take_call(struct state_process *p, char *line)
{
	struct state_call *call = checked_calloc(1, sizeof(*call));
	const ProtobufCEnumValue *state;

	COPY(call->id, word(&line));
	state = protobuf_c_enum_descriptor_get_value_by_name(&cti_call_state__descriptor,
							     word(&line));
	call->state = state ? (CtiCallState)state->value : CTI_CALL_STATE__IDLE;
	COPY(call->line, word(&line));
	COPY(call->party, rest(&line));
	LL_APPEND(p->calls, call);
}

static void take_shown(struct state_details *d, char *line)
{
	struct state_shown *shown = checked_calloc(1, sizeof(*shown));

	shown->id = strtoull(word(&line), NULL, 10);
	shown->state = (enum display_state)number(&line);
	shown->audio = (enum display_audio)number(&line);
	LL_APPEND(d->shown, shown);
}

static enum state_service service_of(const char *name)
{
	return !strcmp(name, "full") || !strcmp(name, "up") ? SERVICE_FULL
	       : !strcmp(name, "partial")		    ? SERVICE_PARTIAL
	       : !strcmp(name, "unknown")		    ? SERVICE_UNKNOWN
							    : SERVICE_NONE;
}

static void take_item(struct state_details *d, const char *key, char *line)
{
	struct state_item item = { 0 }, *copy;

	if (!strcmp(key, "contact")) {
		item.number = word(&line);
		item.address = word(&line);
		item.transport = word(&line);
		item.ns = number(&line);
	} else if (!strcmp(key, "destination")) {
		item.kind = ITEM_DESTINATION;
		item.address = word(&line);
		item.service = service_of(word(&line));
		item.ns = number(&line);
		item.reason = rest(&line);
	} else if (!strcmp(key, "opener")) {
		item.kind = ITEM_OPEN_DEVICE;
		item.provider = word(&line);
		item.media = number(&line);
	} else if (!strcmp(key, "opened")) {
		item.kind = ITEM_OPEN_LINE;
		item.provider = word(&line);
		item.number = word(&line);
		item.partition = rest(&line);
	} else {
		return;
	}
	copy = memcpy(checked_malloc(sizeof(item)), &item, sizeof(item));
	LL_APPEND(d->items, copy);
}

/* The lines that have a single value. */
static bool take_value(struct state_process *p, struct state_details *d, const char *key,
		       char *line)
{
	const struct {
		const char *key;
		const char **text;
		uint8_t *node;
		unsigned *count;
		bool *flag;
	} values[] = {
		{ "at", .node = &p->at },
		{ "client", .node = &p->client },
		{ "candidate", .node = &d->candidate },
		{ "target", .node = &d->target },
		{ "srst", .node = &d->router },
		{ "cause", .count = &p->cause },
		{ "streams", .count = &d->streams },
		{ "missed", .count = &d->missed },
		{ "devices", .count = &d->devices },
		{ "out", .count = &d->devices_out },
		{ "busy", .flag = &d->busy },
		{ "booting", .flag = &d->booting },
		{ "resetting", .flag = &d->resetting },
		{ "unreachable", .flag = &d->unreachable },
		{ "waiting", .flag = &d->waiting },
		{ "user", .text = &d->user },
		{ "agent", .text = &d->agent },
		{ "address", .text = &d->address },
		{ "error", .text = &d->error },
		{ "device", .text = &d->device },
		{ "partition", .text = &d->partition },
		{ "pilot", .text = &d->pilot },
	};

	for (size_t i = 0; i < sizeof(values) / sizeof(values[0]); i++) {
		if (strcmp(values[i].key, key) != 0)
			continue;
		if (values[i].text)
			*values[i].text = rest(&line);
		else if (values[i].node)
			*values[i].node = (uint8_t)number(&line);
		else if (values[i].count)
			*values[i].count = (unsigned)number(&line);
		else if (values[i].flag)
			*values[i].flag = true;
		return true;
	}
	return false;
}

/* Only a CallManager gives the time. */
static struct state_event event_of(const struct state_process *p, char *line)
{
	const int64_t at_ns = p->program->app == SDL_APP_CALLMANAGER ? number(&line) : 0;

	return (struct state_event){ rest(&line), at_ns };
}

static void take_line(struct state_process *p, struct state_details *d, char *line)
{
	const char *key = word(&line);

	if (!strcmp(key, "refused")) {
		d->refused = event_of(p, line);
	} else if (!strcmp(key, "ended")) {
		d->ended = event_of(p, line);
	} else if (!strcmp(key, "stranger")) {
		d->stranger = event_of(p, line);
	} else if (!strcmp(key, "group") || !strcmp(key, "ctimanagers")) {
		while (line && p->group_n < STATE_GROUP_MAX)
			p->group[p->group_n++] = (uint8_t)number(&line);
	} else if (!strcmp(key, "down") || !strcmp(key, "avoids")) {
		const unsigned rank = state_rank(p, (uint8_t)number(&line));

		if (rank < p->group_n && line)
			d->avoid_ns[rank] = number(&line);
		else if (rank < p->group_n)
			d->down[rank] = true;
	} else if (!strcmp(key, "call")) {
		take_call(p, line);
	} else if (p->calls && !strcmp(key, "preserved")) {
		p->calls->preserved = true;
	} else if (p->calls && !strcmp(key, "gci")) {
		COPY(p->calls->gci, rest(&line));
	} else if (p->calls && !strcmp(key, "line")) {
		COPY(p->calls->line, rest(&line));
	} else if (p->calls && !strcmp(key, "far")) {
		COPY(p->calls->party, rest(&line));
	} else if (!strcmp(key, "shows")) {
		take_shown(d, line);
	} else if (!strcmp(key, "numbers")) {
		d->knows_numbers = !strcmp(rest(&line), "known");
	} else if (!strcmp(key, "monitor")) {
		d->monitor_ns = number(&line);
	} else if (!strcmp(key, "patience")) {
		d->patience_ns = number(&line);
	} else if (!strcmp(key, "peer")) {
		d->peer = strtoull(rest(&line), NULL, 10);
	} else if (!strcmp(key, "service")) {
		d->service = service_of(rest(&line));
	} else if (!take_value(p, d, key, line)) {
		take_item(d, key, line);
	}
}

void state_describe(struct state_process *p, char *lines)
{
	struct state_details *d;

	if (!lines)
		return;
	d = state_details_of(p);
	for (d->text = lines; lines && *lines;)
		take_line(p, d, strsep(&lines, "\n"));
}

static void take_process(struct cluster_state *s, struct state_program *program,
			 struct sim_door_process *from)
{
	const uint64_t id = sdl_pid_pack(from->pid);
	struct state_process *p = state_find(s, program, id);

	if (p)
		state_remove(s, p);
	p = state_add(s, program, id, state_role_of(from->pid), from->label);
	p->pid = from->pid;
	state_enter(p, state_number(p->pid, from->state));
	p->since_ns = from->since_ns;
	p->born_ns = from->born_ns;
	p->timers = from->timers;
	from->timers = NULL;
	if (p->role == ROLE_STATION || p->role == ROLE_HANDLER || p->role == ROLE_BINDING)
		p->at = program->node;
	if (p->role == ROLE_CALL_CONTROL)
		program->code_yellow = p->phase == PHASE_THROTTLED;
	state_describe(p, from->about);
	from->about = NULL;
}

/* Only a leg knows its global call ID. */
static void find_global_ids(struct cluster_state *s, const struct state_program *program)
{
	STATE_EACH (leg, s, NULL, ROLE_LEG)
		if (leg->program == program && leg->calls && leg->details->device)
			STATE_EACH (station, s, leg->details->device, ROLE_STATION)
				for (struct state_call *c = station->calls; c; c = c->next)
					if (!strcmp(c->id, leg->calls->id))
						memcpy(c->gci, leg->calls->gci, sizeof(c->gci));
}

/* The program keeps the rest of the answer. */
static bool take(struct cluster_state *s, struct state_program *p, struct sim_door *door,
		 enum state_role role)
{
	for (size_t i = 0; i < door->processes_n; i++) {
		const enum state_role is = state_role_of(door->processes[i].pid);

		if (is && (!role || is == role))
			take_process(s, p, &door->processes[i]);
	}
	sim_door_free_processes(door);
	if (!door->links && p->door.links) {
		door->links = p->door.links;
		door->links_n = p->door.links_n;
		p->door.links = NULL;
	}
	sim_door_free(&p->door);
	p->door = *door;
	if (!role && p->app == SDL_APP_CALLMANAGER)
		find_global_ids(s, p);
	if (door->complete)
		p->source = SOURCE_ANSWER;
	s->now_ns = sim_host_now(s->host);
	return door->complete;
}

bool state_ask(struct cluster_state *s, struct state_program *p, int what, enum state_role role,
	       const char *label, int64_t timeout_ns)
{
	bool complete = p && (p->is->state == SIM_READY || p->is->state == SIM_STARTING);

	for (unsigned i = 0; complete && (role ? state_type_with(p->app, role, i) != 0 : !i); i++) {
		struct sim_error unread;
		struct sim_door door;

		sim_door_ask(s->host, sim_host_program_at(s->host, p->node, p->app),
			     what | (role ? SIM_DOOR_PROCESSES : 0),
			     state_type_with(p->app, role, i), label,
			     sim_host_now(s->host) + timeout_ns, &door, &unread);
		complete = take(s, p, &door, role);
	}
	return complete;
}

bool state_look(struct cluster_state *s, struct state_program *p, int what, enum state_role role,
		const char *label)
{
	struct sim_door door;

	if (!p || !sim_host_is_virtual(s->host))
		return state_ask(s, p, what, role, label, STATE_ANSWER_NS);
	sim_door_look(s->host, p->is, what | (role ? SIM_DOOR_PROCESSES : 0), label, &door);
	return take(s, p, &door, role);
}

struct cluster_state *state_read(struct sim_host *host, const char *label)
{
	struct cluster_state *s = state_new(host);

	for (struct state_program *p = s->programs; p; p = p->next) {
		/* An application has few processes, and its providers concern all of its devices. */
		if (p->state == SIM_READY)
			state_look(s, p, SIM_DOOR_PROCESSES | SIM_DOOR_LINKS | SIM_DOOR_ABOUT,
				   ROLE_ANY, p->app == SDL_APP_CTI ? NULL : label);
	}
	state_recall_silent(s);
	return s;
}
