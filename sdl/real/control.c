/*
 * control.c - the channel to the supervisor: one envelope a packet, and the stand at points.
 *
 * What goes out and finds no room waits here, in order: a supervisor that is slow, or frozen, must
 * not stop a heartbeat. It is never thrown away; the supervisor asked for it.
 */
#include <errno.h>
#include <poll.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/epoll.h>
#include <sys/socket.h>

#include "common/msg/address.h"
#include "common/msg/messages.h"
#include "sdl/core/core.h"
#include "sdl/link/frame.h"
#include "sdl/real/host.h"

#define PACKETS_PER_TURN 256

struct packet {
	struct packet *next;
	size_t len;
	uint8_t bytes[];
};

int control_open(struct sdl_real *r, char *why, size_t why_size)
{
	int fd = r->options->control_fd;
	int type = 0;
	socklen_t size = sizeof(type);

	if (fd < 0)
		return 0;
	if (getsockopt(fd, SOL_SOCKET, SO_TYPE, &type, &size) || type != SOCK_SEQPACKET) {
		snprintf(why, why_size,
			 "descriptor %d is not a control channel (a SOCK_SEQPACKET socket)", fd);
		return -1;
	}
	r->control.held = r->options->beside_open != NULL;
	int room = 1024 * 1024;
	setsockopt(fd, SOL_SOCKET, SO_SNDBUF, &room, sizeof(room));
	if (real_watch(r, &r->control.source, fd)) {
		snprintf(why, why_size, "cannot watch the control channel: %s", strerror(errno));
		return -1;
	}
	return 0;
}

static void want_room(struct sdl_real *r, bool want)
{
	struct epoll_event event = { .events = want ? EPOLLIN | EPOLLOUT : EPOLLIN,
				     .data.ptr = &r->control.source };

	if (r->control.writing == want)
		return;
	r->control.writing = want;
	epoll_ctl(r->epoll, EPOLL_CTL_MOD, r->control.source.fd, &event);
}

static bool send_packet(struct sdl_real *r, const uint8_t *bytes, size_t len)
{
	return send(r->control.source.fd, bytes, len, MSG_DONTWAIT | MSG_NOSIGNAL) >= 0 ||
	       (errno != EAGAIN && errno != EWOULDBLOCK && errno != ENOBUFS);
}

static void send_waiting(struct sdl_real *r)
{
	struct packet *p;

	if (r->control.held)
		return;
	while ((p = r->control.first) && send_packet(r, p->bytes, p->len)) {
		r->control.first = p->next;
		if (!p->next)
			r->control.last = NULL;
		free(p);
	}
	want_room(r, r->control.first != NULL);
}

void control_release(struct sdl_real *r)
{
	r->control.held = false;
	if (r->control.first)
		send_waiting(r);
}

static struct packet *packet_new(size_t size)
{
	struct packet *p = malloc(sizeof(*p) + size);

	if (!p)
		abort();
	p->next = NULL;
	return p;
}

static void packet_send(struct sdl_real *r, struct packet *p)
{
	if (r->control.last)
		r->control.last->next = p;
	else
		r->control.first = p;
	r->control.last = p;
	send_waiting(r);
}

void control_send(void *w, const struct sdl_envelope *e)
{
	struct sdl_real *r = w;
	struct packet *p;

	if (r->control.source.fd < 0)
		return;
	p = packet_new(ENVELOPE_HEADER + e->len);
	p->len = envelope_write(p->bytes, e);
	packet_send(r, p);
}

static void echo(struct sdl_real *r)
{
	struct packet *p = packet_new(1);

	p->len = 1;
	p->bytes[0] = SDL_CONTROL_ECHO;
	packet_send(r, p);
}

/* What strikes the program itself is in force from now on, not from when its turn comes. */
static bool take_fault(struct sdl_real *r, const struct sdl_envelope *e)
{
	if (e->number == SIG_LinkFault) {
		LinkFault *fault = link_fault__unpack(NULL, e->len, e->bytes);

		if (fault)
			sdl_program_line_fault(r->program, fault);
		link_fault__free_unpacked(fault, NULL);
		return true;
	}
	if (e->number == SIG_CrashPoint) {
		CrashPoint *point = crash_point__unpack(NULL, e->len, e->bytes);
		/* Without a count it changes which signals are sent, so a replay needs it logged. */
		const bool taken = !point || point->nth || point->signal == SIG_NONE;

		if (point && taken)
			sdl_program_point(r->program, point);
		crash_point__free_unpacked(point, NULL);
		return taken;
	}
	return false;
}

static void take_packet(struct sdl_real *r, const uint8_t *bytes, size_t len)
{
	struct sdl_envelope e;

	if (len == 1 && bytes[0] == SDL_CONTROL_POKE) {
		database_poke(r);
		conns_keys(r);
		return;
	}
	if (len == 2 && bytes[0] == SDL_CONTROL_DAMAGE) {
		database_damage(r, bytes[1]);
		if (r->options->beside_damage)
			r->options->beside_damage(r->options->beside_arg, bytes[1]);
		return;
	}
	if (len == 3 && bytes[0] == SDL_CONTROL_STARTING) {
		line_resume(r, bytes[1], (uint16_t)(bytes[2] * 100));
		return;
	}
	if (len == 10 && bytes[0] == SDL_CONTROL_PARAM && bytes[1] < PARAM_TEXTS_FIRST) {
		memcpy(&r->program->params.value[bytes[1]], bytes + 2, sizeof(int64_t));
		return;
	}
	if (len == 1 && bytes[0] == SDL_CONTROL_ECHO) {
		echo(r);
		return;
	}
	if (envelope_read(&e, bytes, len) != (int64_t)len ||
	    signal_def(e.number)->reach != REACH_CONTROL) {
		fprintf(stderr, "%s: invalid packet on the control channel\n", r->config.name);
		return;
	}
	e.to.node = r->config.node;
	e.to.app = r->config.app;
	if (!take_fault(r, &e))
		sdl_program_post(r->program, &e);
}

void control_read(struct sdl_real *r)
{
	uint8_t bytes[SDL_FRAME_MAX + ENVELOPE_HEADER];

	for (int i = 0; i < PACKETS_PER_TURN; i++) {
		ssize_t len = recv(r->control.source.fd, bytes, sizeof(bytes), MSG_DONTWAIT);

		if (len > 0) {
			take_packet(r, bytes, (size_t)len);
			continue;
		}
		if (len < 0 && (errno == EAGAIN || errno == EWOULDBLOCK || errno == EINTR))
			break;
		r->orphaned = true;
		r->ended = true;
		r->status = SDL_EXIT_FAILED;
		break;
	}
	r->control.source.ready = false;
	if (r->control.first && !r->orphaned)
		send_waiting(r);
}

/* Blocks until the descriptor can be read or written. */
static void wait_for(const struct sdl_real *r, short what)
{
	struct pollfd p = { .fd = r->control.source.fd, .events = what };

	while (poll(&p, 1, -1) < 0 && errno == EINTR)
		;
}

/* Takes one packet of who stands at a point. False: it was the word to go on. */
static bool take_standing(struct sdl_real *r)
{
	uint8_t bytes[SDL_FRAME_MAX + ENVELOPE_HEADER];
	ssize_t len;

	wait_for(r, POLLIN);
	len = recv(r->control.source.fd, bytes, sizeof(bytes), MSG_DONTWAIT);
	if (len < 0 && (errno == EAGAIN || errno == EWOULDBLOCK || errno == EINTR))
		return true;
	if (len <= 0) { /* the supervisor is gone, and with it whoever could say so */
		r->orphaned = r->ended = true;
		r->status = SDL_EXIT_FAILED;
		return false;
	}
	if (len == 1 && bytes[0] == SDL_CONTROL_GO_ON)
		return false;
	take_packet(r, bytes, (size_t)len);
	return true;
}

bool control_hold(void *w, uint32_t point)
{
	struct sdl_real *r = w;
	uint8_t bytes[32];
	PointMet met = POINT_MET__INIT;
	struct sdl_envelope e = { .to = { .node = SDL_HARNESS_NODE, .app = SDL_APP_HARNESS },
				  .from = real_self(r, TYPE_LINK_ADMIN),
				  .number = SIG_PointMet,
				  .bytes = bytes };

	if (r->control.source.fd < 0)
		return true;
	alarms_flush(r);
	raw_flush(r);
	met.point = point;
	e.len = (uint32_t)sdl_pack(SIG_PointMet, &met, bytes, sizeof(bytes));
	control_send(r, &e);
	while (r->control.first) {
		wait_for(r, POLLOUT);
		send_waiting(r);
	}
	while (take_standing(r))
		;
	return true;
}

void control_close(struct sdl_real *r)
{
	struct packet *p;

	if (r->control.source.fd >= 0) {
		if (!r->orphaned)
			send_waiting(r);
		real_unwatch(r, &r->control.source);
	}
	while ((p = r->control.first)) {
		r->control.first = p->next;
		free(p);
	}
	r->control.last = NULL;
}
