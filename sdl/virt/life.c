/* The lives of a program: what surrounds it but the network, its start and end, its turns, and what befalls it. */
#include "sdl/virt/host.h"

#include <stdio.h>
#include <stdlib.h>

#include "common/base/hash.h"
#include "common/log/alarm_stamp.h"
#include "common/msg/address.h"
#include "common/msg/messages.h"
#include "sdl/link/frame.h"

enum sdl_virt_state sdl_virt_state(const struct sdl_virt *v, int program)
{
	const struct program *p = &v->programs[program];

	return !p->running || p->killed ? SDL_VIRT_DOWN : p->frozen ? SDL_VIRT_FROZEN : SDL_VIRT_UP;
}

/* The program changed, or may be changed by whoever asked for it. */
static void touch(struct sdl_virt *v, int program)
{
	v->wakes[program] = WAKE_UNKNOWN;
	v->first_at = WAKE_UNKNOWN;
}

struct sdl_program *sdl_virt_running(struct sdl_virt *v, int program)
{
	touch(v, program);
	return v->programs[program].killed ? NULL : v->programs[program].running;
}

/* ---- the world of a program: what is not the network ---------------------------------------- */
struct asker {
	struct sdl_virt *virt;
	struct program *program;
	struct sdl_pid served;
	struct sdl_pid asker;
	struct sdl_tag tag;
};

/* Answers come later and in order, however fast they were made. */
static bool emit(void *arg, uint16_t number, const void *msg)
{
	const struct asker *a = arg;
	uint8_t bytes[SDL_SIGNAL_MAX];
	int64_t len = sdl_pack(number, msg, bytes, sizeof bytes);
	struct sdl_envelope e = { .to = a->asker,
				  .from = a->served,
				  .tag = a->tag,
				  .number = number,
				  .len = (uint32_t)len,
				  .bytes = bytes };

	if (len >= 0)
		post_later(a->virt, a->program, &e, &a->program->answers_until);
	return len >= 0;
}

static void *resource_of(struct program *p)
{
	if (p->spec.resource.select)
		p->resource = p->spec.resource.select(p->spec.resource.arg, p->resource);
	return p->resource;
}

static void world_serve(void *w, const struct sdl_type *type, const struct sdl_envelope *e)
{
	struct program *p = seat_program(w);
	struct asker asker = { p->virt, p, e->to, e->from, e->tag };
	struct sdl_answer answer = { emit, &asker };
	struct sdl_signal request = {
		.to = e->to, .from = e->from, .number = e->number, .tag = e->tag
	};

	if (p->crashed)
		return;
	request.msg =
		protobuf_c_message_unpack(signal_def(e->number)->message, NULL, e->len, e->bytes);
	type->serve(resource_of(p), &request, &answer);
	protobuf_c_message_free_unpacked((ProtobufCMessage *)request.msg, NULL);
}

static void world_control(void *w, const struct sdl_envelope *e)
{
	struct program *p = seat_program(w);

	if (!p->crashed && p->virt->options.control)
		p->virt->options.control(p->virt->options.arg, p->index, e);
}

static void world_alarm(void *w, const char *line)
{
	struct program *p = seat_program(w);
	char stamped[ALARM_STAMPED_MAX];

	if (p->crashed || !p->virt->options.alarm)
		return;
	alarm_stamp(stamped, ALARM_VIRTUAL_START_MS + p->virt->now / 1000000, p->alarms++, line);
	p->virt->options.alarm(p->virt->options.arg, p->index, stamped);
}

static void world_halt(void *w, int status)
{
	struct program *p = seat_program(w);

	p->halted = true;
	p->status = status;
}

static void world_crash(void *w)
{
	seat_program(w)->crashed = true;
}

/* Told when the handler has returned: what is done then may be done to this program, too. */
static bool world_hold(void *w, uint32_t point)
{
	struct program *p = seat_program(w);

	if (p->crashed || !p->virt->options.met ||
	    p->points_n == sizeof p->points / sizeof p->points[0])
		return true;
	p->points[p->points_n++] = point;
	return false;
}

static const struct sdl_world world = {
	.line_open = net_line_open,
	.line_close = net_line_close,
	.line_send = net_line_send,
	.conn_open = net_conn_open,
	.conn_close = net_conn_close,
	.conn_send = net_conn_send,
	.datagram = net_datagram,
	.socket_open = net_socket_open,
	.socket_send = net_socket_send,
	.socket_close = net_socket_close,
	.socket_reset = net_socket_reset,
	.serve = world_serve,
	.control = world_control,
	.alarm = world_alarm,
	.halt = world_halt,
	.crash = world_crash,
	.hold = world_hold,
};

/* ---- lives --------------------------------------------------------------------------------- */
static int open_resource(struct program *p, char *why, size_t why_size)
{
	if (!p->spec.resource.open)
		return 0;
	p->resource = p->spec.resource.open(p->spec.resource.arg, why, why_size);
	return p->resource ? 0 : -1;
}

static void close_resource(struct program *p)
{
	if (p->resource && p->spec.resource.close)
		p->spec.resource.close(p->resource);
	p->resource = NULL;
}

int sdl_virt_start(struct sdl_virt *v, int program, char *why, size_t why_size)
{
	struct program *p = &v->programs[program];
	struct sdl_config config = { .node = p->spec.node,
				     .app = p->spec.app,
				     .incarnation = p->life + 1,
				     .name = p->spec.name,
				     .cluster_id = p->spec.cluster_id,
				     .token = p->spec.token,
				     .seed = hash64_u64(v->options.seed, p->life + 1),
				     .mutants = p->spec.mutants,
				     .asked = p->spec.asked,
				     .params = p->spec.params,
				     .record = v->record,
				     .world = &world };

	if (p->killed && p->meeting) {
		p->again = true;
		return 0;
	}
	if (p->running || p->inside) {
		snprintf(why, why_size, "%s runs already", p->spec.name);
		return -1;
	}
	if (open_resource(p, why, why_size))
		return -1;
	p->seat = malloc(sizeof *p->seat);
	if (!p->seat)
		abort();
	*p->seat = (struct seat){ v, program };
	config.world_data = p->seat;
	p->spec.make(p->spec.arg, &config);
	if (sdl_program_check(config.types, config.types_n, why, why_size)) {
		close_resource(p);
		free(p->seat);
		p->seat = NULL;
		return -1;
	}
	p->life++;
	p->alarms = 0;
	p->frozen = p->halted = p->crashed = p->livelock = p->killed = p->standing = false;
	p->points_n = 0;
	p->inside = true;
	p->answers_until = p->control_until = 0;
	p->running = sdl_program_new(&config, v->now);
	p->context = config.context;
	if (p->skew_ppm)
		sdl_program_skew(p->running, p->skew_ppm);
	for (unsigned i = 0; i < p->spec.links_n; i++)
		sdl_program_link(p->running, p->spec.links[i].node, p->spec.links[i].app);
	if (v->options.started)
		v->options.started(v->options.arg, program);
	net_program_up(v, p);
	turn(v, p);
	return 0;
}

void program_end(struct sdl_virt *v, struct program *p)
{
	if (!p->running)
		return;
	touch(v, p->index);
	p->inside = true; /* what ends may still say something */
	net_program_down(v, p);
	sdl_program_destroy(&p->running);
	net_sockets_end(p);
	p->inside = p->killed = false;
	if (p->spec.unmake)
		p->spec.unmake(p->spec.arg, p->context);
	p->context = NULL;
	close_resource(p);
	free(p->seat);
	p->seat = NULL;
	while (p->inbox) {
		struct event *e = p->inbox;

		p->inbox = e->next;
		free(e);
	}
	p->inbox_last = NULL;
	p->frozen = false;
}

/* Whoever is at work when too much happens at one instant is ended for it; others go on. */
static void count_events(struct sdl_virt *v, struct program *p, uint32_t *n)
{
	if (++*n <= v->options.events_max)
		return;
	*n = 0;
	p->crashed = p->livelock = true;
}

static void work(struct sdl_virt *v, struct program *p)
{
	uint32_t steps = 0;

	while (!p->crashed && sdl_program_step(p->running)) {
		if (v->options.stepped)
			v->options.stepped(v->options.arg);
		count_events(v, p, &steps);
	}
}

/* Has the harness do what it wants at the points that were met. False: the program is frozen now, and
 * stands where it is. */
static bool at_points(struct sdl_virt *v, struct program *p)
{
	unsigned n = p->points_n;

	p->points_n = 0;
	p->meeting = true;
	for (unsigned i = 0; i < n; i++)
		v->options.met(v->options.arg, p->index, p->points[i]);
	p->meeting = false;
	p->standing = p->frozen;
	if (!p->frozen)
		sdl_program_go_on(p->running);
	return !p->frozen;
}

/* What is left of a turn. */
static void turn_on(struct sdl_virt *v, struct program *p)
{
	touch(v, p->index);
	p->inside = true;
	do {
		work(v, p);
	} while (p->points_n && !p->crashed && at_points(v, p));
	if (!p->crashed && !p->standing)
		sdl_program_flush(p->running);
	p->inside = false;
	if (p->crashed || p->halted) {
		enum sdl_virt_end how = p->livelock  ? SDL_VIRT_LIVELOCK
					: p->crashed ? SDL_VIRT_CRASHED
						     : SDL_VIRT_HALTED;
		bool killed = p->killed; /* whoever asked for it knows */
		bool again = p->again;
		int status = p->status;
		char why[200];

		program_end(v, p);
		p->again = false;
		if (again)
			sdl_virt_start(v, p->index, why, sizeof why);
		else if (!killed && v->options.ended)
			v->options.ended(v->options.arg, p->index, how, status);
	}
}

void turn(struct sdl_virt *v, struct program *p)
{
	touch(v, p->index);
	p->inside = true;
	count_events(v, p, &v->instant);
	sdl_program_wake(p->running, v->now);
	turn_on(v, p);
}

void sdl_virt_kill(struct sdl_virt *v, int program)
{
	struct program *p = &v->programs[program];

	p->crashed = true; /* what is in flight arrives up to a random point */
	p->killed = p->inside;
	if (!p->inside)
		program_end(v, p);
}

void sdl_virt_term(struct sdl_virt *v, int program)
{
	const struct program *p = &v->programs[program];
	struct sdl_envelope e = { .to = { .node = p->spec.node,
					  .type = TYPE_LINK_ADMIN,
					  .app = p->spec.app,
					  .inst = 1 },
				  .from = { .node = SDL_HARNESS_NODE, .app = SDL_APP_HARNESS },
				  .number = SIG_Terminate };

	sdl_virt_post(v, program, &e);
}

void sdl_virt_freeze(struct sdl_virt *v, int program)
{
	struct program *p = &v->programs[program];

	if (p->running) {
		p->frozen = true;
		sdl_program_stall(p->running, v->now);
	}
	touch(v, program);
}

/* Delivers the oldest deferred event, unless it has been lost meanwhile. */
static bool deliver_deferred(struct sdl_virt *v, struct program *p)
{
	struct event *e = p->inbox;
	bool comes;

	p->inbox = e->next;
	if (!p->inbox)
		p->inbox_last = NULL;
	comes = net_still_comes(v, e);
	if (comes) {
		p->inside = true;
		net_deliver(v, p, e);
	}
	free(e);
	return comes;
}

void sdl_virt_read_ahead(struct sdl_virt *v, int program)
{
	struct program *p = &v->programs[program];

	if (!p->running || !p->frozen || p->inside)
		return;
	p->inside = true;
	sdl_program_wake(p->running, v->now);
	while (p->inbox)
		deliver_deferred(v, p);
	p->inside = false;
}

/* Timers first, then what has waited: a program that slept too long distrusts its links. */
void sdl_virt_thaw(struct sdl_virt *v, int program)
{
	struct program *p = &v->programs[program];

	if (!p->running || !p->frozen)
		return;
	p->frozen = false;
	if (p->inside)
		return;
	if (p->standing) { /* the turn in which it was stopped comes to its end first */
		p->standing = false;
		sdl_program_go_on(p->running);
		turn_on(v, p);
	}
	if (p->running && !p->frozen)
		turn(v, p);
	while (p->running && !p->frozen && p->inbox)
		if (deliver_deferred(v, p))
			turn(v, p);
}

void sdl_virt_skew(struct sdl_virt *v, int program, int32_t ppm)
{
	struct program *p = &v->programs[program];

	p->skew_ppm = ppm;
	if (!p->running)
		return;
	if (!p->frozen) /* else it would run, and say that it lives: its clock differs from when it was frozen */
		sdl_program_wake(p->running, v->now);
	sdl_program_skew(p->running, ppm);
	touch(v, program);
}

void sdl_virt_post(struct sdl_virt *v, int program, const struct sdl_envelope *e)
{
	struct program *p = &v->programs[program];

	if (p->running)
		post_later(v, p, e, &p->control_until);
}

void sdl_virt_poke(struct sdl_virt *v)
{
	for (int i = 0; i < v->programs_n; i++) {
		struct program *p = &v->programs[i];
		struct asker asker = { .virt = v, .program = p };
		struct sdl_answer answer = { emit, &asker };

		if (!p->running || !p->spec.resource.poll)
			continue;
		asker.asker = (struct sdl_pid){ .node = p->spec.node,
						.type = p->spec.resource.notify_type,
						.app = p->spec.app,
						.inst = 1 };
		asker.served = asker.asker;
		p->spec.resource.poll(p->spec.resource.arg, resource_of(p), &answer);
	}
}
