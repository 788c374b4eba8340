/*
 * Rtp - the sockets and the clock of all real streams of a program.
 *
 * One timer serves all streams. Each frame is due 20 ms after the previous one was due, not after it
 * was sent, so the streams do not drift. While all streams lead to closed ports on this machine, the
 * timer sleeps through the frames that are not sent, so that the cluster's clock can skip.
 */
#include "sim/media/rtp_private.h"

#include <stdlib.h>
#include <string.h>
#include <sys/param.h>
#include <utlist.h>

#include "common/base/checked.h"
#include "common/msg/address.h"
#include "sdl/program.h"
#include "sim/media/path.h"

#define NS_PER_MS INT64_C(1000000)
#define FRAME_NS  (RTP_FRAME_MS * NS_PER_MS)

enum {
	CATCH_UP_FRAMES = 10, /* after a longer stall, frames are skipped */
	HEARD_FOR_MS = 1000,
	QUIET_AFTER_MS = 200,
	SETTLE_FRAMES = 6,
	UNREFUSED_FRAMES = 3,
	REFUSED_FOR_MS = 1500, /* other machines send one ICMP error per second */
	/* After the first two seconds, a closed port on another machine gets one frame in so many. */
	PROBE_AFTER_FRAMES = 100,
	PROBE_EVERY_FRAMES = 10,
	/* One on this machine is tried again after a part of the stream's age, up to a limit. */
	RETRY_AGE_PART = 8,
	RETRY_MAX_FRAMES = 50,
};

enum { READY = 0 };

static const struct sdl_state states[] = {
	[READY] = { .name = "ready", .waits = "" },
};

static sdl_handler on_open, on_close, on_digits, on_ask, on_data, on_refused, on_down, on_timer,
	on_use;

static const struct sdl_row rows[] = {
	{ READY, SIG_RtpOpen, on_open, 0 },
	{ READY, SIG_RtpClose, on_close, 0 },
	{ READY, SIG_RtpDigits, on_digits, 0 },
	{ READY, SIG_RtpAsk, on_ask, 0 },
	{ READY, SIG_MediaUseInd, on_use, 0 },
	{ READY, SIG_MediaRtp, rtp_on_for_media, 0 },
	{ READY, SIG_MediaTickTimer, rtp_on_probe_timer, 0 },
	{ READY, SIG_SocketUp, sdl_ignore, 0 },
	{ READY, SIG_SocketData, on_data, 0 },
	{ READY, SIG_SocketRefused, on_refused, 0 },
	{ READY, SIG_SocketDown, on_down, 0 },
	{ READY, SIG_RtpTimer, on_timer, 0 },
	{ READY, SIG_RtpPlay, rtp_on_play, 0 },
	{ READY, SIG_RtpRecord, rtp_on_record, 0 },
	{ READY, SIG_SoundSamples, rtp_on_samples, 0 },
	{ READY, SIG_SoundDone, rtp_on_job_done, 0 },
};

static int64_t now_ms(const struct sdl_process *self)
{
	return sdl_now(self) / NS_PER_MS;
}

struct rtp_end *rtp_end_at(struct sdl_process *self, uint32_t ip, uint32_t port)
{
	struct rtp_engine *engine = sdl_data(self);
	const uint64_t key = (uint64_t)ip << 32 | port;
	struct rtp_end *end;

	HASH_FIND(hh, engine->ends, &key, sizeof(key), end);
	if (end)
		return end;
	end = checked_calloc(1, sizeof(*end));
	end->key = key;
	end->own = (struct sdl_address){ ip, (uint16_t)port };
	rtp_statistics__init(&end->last);
	HASH_ADD(hh, engine->ends, key, sizeof(key), end);
	return end;
}

static struct rtp_end *end_of_socket(struct sdl_process *self, const SocketEvent *event)
{
	const struct rtp_engine *engine = sdl_data(self);
	struct rtp_socket *socket;

	HASH_FIND(hh, engine->sockets, &event->socket, sizeof(event->socket), socket);
	return socket ? socket->end : NULL;
}

static void forget_socket(struct sdl_process *self, struct rtp_session *s)
{
	struct rtp_engine *engine = sdl_data(self);

	HASH_DEL(engine->sockets, &s->socket);
	s->flow.socket = 0;
}

static void close_socket(struct sdl_process *self, struct rtp_session *s)
{
	sdl_socket_close(self, s->flow.socket);
	forget_socket(self, s);
}

static void open_socket(struct sdl_process *self, struct rtp_end *end)
{
	struct rtp_engine *engine = sdl_data(self);
	struct rtp_session *s = end->session;
	const struct sdl_address bound =
		s->config.simulated ? sdl_public_address(self, (uint8_t)end->own.ip, end->own.port)
				    : end->own;

	s->flow = sdl_socket_open(self, SDL_SOCKET_UDP, bound, (struct sdl_address){ 0 });
	s->socket = (struct rtp_socket){ .number = s->flow.socket, .end = end };
	HASH_ADD(hh, engine->sockets, number, sizeof(s->socket.number), &s->socket);
}

/* ---- sleeping ------------------------------------------------------------------------------- */

static bool is_gone(const struct rtp_session *s)
{
	return s->reported && s->state == RTP_PEER_STATE__RTP_GONE;
}

/* This machine refuses every packet at once, so the last one shows whether the port is closed. */
static uint32_t frames_before_retry(const struct rtp_session *s)
{
	if (!is_gone(s) || s->unrefused || s->frames >= s->retry_frame)
		return 0;
	return s->retry_frame - s->frames;
}

/* The number of coming frames in which the stream has nothing to do. */
static uint32_t idle_frames(const struct rtp_end *end)
{
	const struct rtp_session *s = end->session;

	if (s->config.room || s->config.relay || end->recording)
		return 0;
	if (rtp_sound_prompting(end) || *s->sender.waiting)
		return 0;
	return frames_before_retry(s);
}

static void try_to_sleep(struct sdl_process *self)
{
	struct rtp_engine *engine = sdl_data(self);
	uint32_t frames = engine->device ? 0 : RETRY_MAX_FRAMES;
	int64_t left_ns;

	for (const struct rtp_end *end = engine->open; end; end = end->next)
		frames = MIN(frames, idle_frames(end));
	left_ns = engine->due_ns + frames * FRAME_NS - sdl_now(self);
	if (!frames || left_ns <= 0)
		return;
	engine->sleeping = true;
	sdl_timer_start(self, SIG_RtpTimer, left_ns);
}

/* Accounts for the frames that have passed during the sleep. */
static void end_sleep(struct sdl_process *self)
{
	struct rtp_engine *engine = sdl_data(self);
	const uint32_t passed = (uint32_t)(MAX(sdl_now(self) - engine->due_ns, 0) / FRAME_NS);

	engine->sleeping = false;
	engine->due_ns += passed * FRAME_NS;
	for (struct rtp_end *end = engine->open; end; end = end->next) {
		end->session->frames += passed;
		rtp_sender_skip(&end->session->sender, passed);
		rtp_sound_skip(end, passed);
	}
}

void rtp_wake(struct sdl_process *self)
{
	const struct rtp_engine *engine = sdl_data(self);

	if (!engine->sleeping)
		return;
	end_sleep(self);
	if (engine->open)
		sdl_timer_start(self, SIG_RtpTimer, MAX(engine->due_ns - sdl_now(self), 0));
}

/* ---- opening and closing -------------------------------------------------------------------- */

static void begin_session(struct sdl_process *self, struct rtp_end *end)
{
	struct rtp_engine *engine = sdl_data(self);
	struct rtp_session *s = checked_calloc(1, sizeof(*s));

	s->sender.ssrc = (uint32_t)sdl_random(self, "rtp", UINT32_MAX);
	s->sender.sequence = (uint16_t)sdl_random(self, "rtp", INT16_MAX);
	s->sender.timestamp = (uint32_t)sdl_random(self, "rtp", INT32_MAX);
	end->session = s;
	if (!engine->open) {
		engine->due_ns = sdl_now(self);
		sdl_timer_start(self, SIG_RtpTimer, 0);
	}
	DL_APPEND(engine->open, end);
}

static void meet_peer(struct sdl_process *self, struct rtp_end *end)
{
	struct rtp_session *s = end->session;

	memset(&s->receiver, 0, sizeof(s->receiver));
	s->opened_ms = now_ms(self);
	s->refused_ms = -1;
	s->frames = s->retry_frame = 0;
	s->reported = false;
	end->digits[0] = '\0';
}

static RtpStatistics count(const struct sdl_process *self, const struct rtp_session *s)
{
	const struct rtp_receiver *r = &s->receiver;
	const int64_t waited_ms = now_ms(self) - (r->started ? r->gap_from_ms : s->opened_ms);
	RtpStatistics m = RTP_STATISTICS__INIT;

	m.packets = r->packets;
	m.lost = r->lost;
	m.longest_gap_ms = waited_ms > r->longest_gap_ms ? (uint32_t)waited_ms : r->longest_gap_ms;
	return m;
}

static void end_session(struct sdl_process *self, struct rtp_end *end)
{
	struct rtp_engine *engine = sdl_data(self);
	struct rtp_session *s = end->session;

	end->last = count(self, s);
	rtp_sound_stop(self, end);
	if (s->flow.socket)
		close_socket(self, s);
	free(s);
	end->session = NULL;
	DL_DELETE(engine->open, end);
	if (!engine->open)
		sdl_timer_stop(self, SIG_RtpTimer);
	if (!engine->open && engine->device)
		engine->device->stop(engine->device->arg);
}

static int on_open(struct sdl_process *self, const struct sdl_signal *sig)
{
	const RtpStream *m = sig->msg;
	struct rtp_end *end = rtp_end_at(self, m->ip, m->port);
	struct rtp_session *s = end->session;
	const bool same =
		s && !s->closing && s->config.to_ip == m->to_ip && s->config.to_port == m->to_port;

	rtp_wake(self);
	if (s && s->closing)
		end_session(self, end);
	if (!end->session)
		begin_session(self, end);
	s = end->session;
	if (s->flow.socket && s->config.simulated != m->simulated)
		close_socket(self, s);
	s->config = *m;
	if (!m->owner)
		s->config.owner = sdl_pid_pack(sig->from);
	s->sender.law = m->codec == SIM_RTP_ALAW ? G711_ALAW : G711_ULAW;
	s->sender.event_type = m->event_payload <= INT8_MAX ? (uint8_t)m->event_payload : 0;
	if (!same)
		meet_peer(self, end);
	if (!s->flow.socket)
		open_socket(self, end);
	s->flow.remote = (struct sdl_address){ m->to_ip, (uint16_t)m->to_port };
	return READY;
}

static int on_close(struct sdl_process *self, const struct sdl_signal *sig)
{
	const RtpStream *m = sig->msg;
	struct rtp_end *end = rtp_end_at(self, m->ip, m->port);

	if (end->session && end->session->finishes && rtp_sound_prompting(end))
		end->session->closing = true;
	else if (end->session)
		end_session(self, end);
	return READY;
}

/* ---- other requests ------------------------------------------------------------------------- */

static int on_digits(struct sdl_process *self, const struct sdl_signal *sig)
{
	const RtpRequest *m = sig->msg;
	const struct rtp_end *end = rtp_end_at(self, m->ip, m->port);

	rtp_wake(self);
	if (end->session && m->text)
		rtp_sender_queue(&end->session->sender, m->text);
	return READY;
}

static int on_ask(struct sdl_process *self, const struct sdl_signal *sig)
{
	const RtpRequest *m = sig->msg;
	struct rtp_end *end = rtp_end_at(self, m->ip, m->port);
	struct rtp_session *s = end->session;
	RtpStatistics answer = s ? count(self, s) : end->last;
	struct tone_analysis tones = { 0 };

	if (s)
		tones = rtp_receiver_tones(&s->receiver, now_ms(self));
	answer.ip = m->ip;
	answer.port = m->port;
	answer.tone_hz = tones.loudest_hz;
	answer.tones_hz = tones.hz;
	answer.n_tones_hz = tones.n;
	answer.level = tones.level;
	answer.open = s != NULL;
	answer.digits = end->digits;
	answer.has_asker = m->has_asker;
	answer.asker = m->asker;
	sdl_send(self, sig->from, SIG_RtpStatistics, &answer);
	if (!m->reset)
		return READY;
	rtp_statistics__init(&end->last);
	end->digits[0] = '\0';
	if (s) {
		s->receiver.packets = s->receiver.lost = s->receiver.longest_gap_ms = 0;
		s->receiver.gap_from_ms = s->opened_ms = now_ms(self);
	}
	return READY;
}

static int on_use(struct sdl_process *self, const struct sdl_signal *sig)
{
	media_paths_set(&((struct rtp_engine *)sdl_data(self))->paths, sig);
	return READY;
}

static bool is_blocked(struct sdl_process *self, const struct rtp_session *s)
{
	return media_paths_block(((const struct rtp_engine *)sdl_data(self))->paths, s->config.port,
				 s->config.to_ip, s->config.to_port);
}

/* ---- the peer ------------------------------------------------------------------------------- */

static void report(struct sdl_process *self, const struct rtp_end *end, RtpPeerState state,
		   const char *error)
{
	struct rtp_session *s = end->session;
	RtpPeerChanged m = RTP_PEER_CHANGED__INIT;

	if (s->closing || (s->reported && s->state == state))
		return;
	s->reported = true;
	m.state = s->state = state;
	m.ip = end->own.ip;
	m.port = end->own.port;
	m.from_ip = s->config.to_ip;
	m.from_port = s->config.to_port;
	m.error = (char *)error;
	sdl_send(self, sdl_pid_unpack(s->config.owner), SIG_RtpPeerChanged, &m);
}

/* Counts frames rather than time where it can, so that a stall does not change the result. */
static bool is_refused(const struct rtp_session *s, int64_t now)
{
	if (s->refused_ms < 0 || !s->config.send)
		return false;
	return s->unrefused < UNREFUSED_FRAMES ||
	       (!ip_is_loopback(s->flow.remote.ip) && now - s->refused_ms < REFUSED_FOR_MS);
}

static void supervise(struct sdl_process *self, const struct rtp_end *end)
{
	const struct rtp_session *s = end->session;
	const int64_t now = now_ms(self);
	const int64_t quiet_ms = s->receiver.started ? now - s->receiver.last_ms : INT64_MAX;

	/* Both ends open their ports at about the same time, so the first packets prove nothing. */
	if (s->flow.socket && !s->receiver.started && s->frames < SETTLE_FRAMES)
		return;
	if (!s->flow.socket || (is_refused(s, now) && quiet_ms > QUIET_AFTER_MS))
		report(self, end, RTP_PEER_STATE__RTP_GONE, NULL);
	else if (quiet_ms < HEARD_FOR_MS)
		report(self, end, RTP_PEER_STATE__RTP_HEARD, NULL);
	else
		report(self, end, RTP_PEER_STATE__RTP_SILENT, NULL);
}

static void hear_digit(struct sdl_process *self, struct rtp_end *end, char digit)
{
	const struct rtp_engine *engine = sdl_data(self);
	const RtpStream *config = &end->session->config;
	char text[] = { digit, '\0' };
	const size_t n = strlen(end->digits);
	const size_t dropped = n == RTP_DIGITS_KEPT;
	RtpDigit m = RTP_DIGIT__INIT;

	memmove(end->digits, end->digits + dropped, n - dropped);
	memcpy(end->digits + n - dropped, text, sizeof(text));
	m.ip = end->own.ip;
	m.port = end->own.port;
	m.digits = text;
	sdl_send(self, sdl_pid_unpack(config->owner), SIG_RtpDigit, &m);
	for (struct rtp_end *other = engine->open; other && config->room; other = other->next)
		if (other != end && other->session->config.room == config->room)
			rtp_sender_queue(&other->session->sender, text);
}

/* A peer need not send from the address at which it receives. But while it is heard, a stranger or the
 * previous peer must not disturb it. */
static bool accepts(struct rtp_session *s, struct sdl_address from, int64_t now)
{
	if (s->receiver.started && now - s->receiver.last_ms <= QUIET_AFTER_MS &&
	    !sdl_address_equal(from, s->source) && !sdl_address_equal(from, s->flow.remote))
		return false;
	s->source = from;
	return true;
}

/* Returns false if a media resource blocks either side. */
static bool relay(struct sdl_process *self, const struct rtp_session *in, const SocketEvent *event,
		  const struct rtp_packet *packet)
{
	struct rtp_session *out = rtp_end_at(self, in->config.ip, in->config.relay)->session;

	if (is_blocked(self, in) || (out && is_blocked(self, out)))
		return false;
	if (out && out->flow.socket && out->flow.remote.port &&
	    !(in->config.drop_events && packet->type >= RTP_FIRST_DYNAMIC_TYPE)) {
		sdl_socket_send(self, &out->flow, event->bytes.data, event->bytes.len);
		out->unrefused++;
	}
	return true;
}

static int on_data(struct sdl_process *self, const struct sdl_signal *sig)
{
	const SocketEvent *event = sig->msg;
	struct rtp_end *end = end_of_socket(self, event);
	struct rtp_packet packet;
	bool passes;
	char digit;

	/* A blocked relay still has to know that its parties send. */
	if (!end || end->session->closing ||
	    (!end->session->config.relay && is_blocked(self, end->session)) ||
	    !rtp_parse(&packet, event->bytes.data, event->bytes.len) ||
	    !accepts(end->session, sdl_flow_of(event).remote, now_ms(self)))
		return READY;
	rtp_wake(self);
	passes = !end->session->config.relay || relay(self, end->session, event, &packet);
	digit = rtp_receiver_take(&end->session->receiver, &packet, now_ms(self));
	supervise(self, end);
	if (digit && passes)
		hear_digit(self, end, digit);
	return READY;
}

static void note_refusal(const struct sdl_process *self, struct rtp_session *s)
{
	s->refused_ms = now_ms(self);
	s->unrefused = 0;
	if (ip_is_loopback(s->flow.remote.ip))
		s->retry_frame = s->frames + MIN(s->frames / RETRY_AGE_PART, RETRY_MAX_FRAMES);
}

static int on_refused(struct sdl_process *self, const struct sdl_signal *sig)
{
	const struct rtp_end *end = end_of_socket(self, sig->msg);

	if (!end || !sdl_address_equal(sdl_flow_of(sig->msg).remote, end->session->flow.remote))
		return READY;
	note_refusal(self, end->session);
	try_to_sleep(self);
	return READY;
}

static int on_down(struct sdl_process *self, const struct sdl_signal *sig)
{
	const SocketEvent *event = sig->msg;
	const struct rtp_end *end = end_of_socket(self, event);

	if (end) {
		forget_socket(self, end->session);
		report(self, end, RTP_PEER_STATE__RTP_GONE, event->text);
	}
	return READY;
}

/* ---- frames --------------------------------------------------------------------------------- */

/* What the streams of the room have received, except for `end`, which may be NULL. */
static void mix(const struct rtp_engine *engine, uint64_t room, const struct rtp_end *end,
		int16_t samples[RTP_FRAME_SAMPLES])
{
	int sum[RTP_FRAME_SAMPLES] = { 0 };

	for (const struct rtp_end *other = engine->open; other; other = other->next) {
		if (other == end || other->session->config.room != room)
			continue;
		for (int i = 0; i < RTP_FRAME_SAMPLES; i++)
			sum[i] += other->session->heard[i];
	}
	for (int i = 0; i < RTP_FRAME_SAMPLES; i++)
		samples[i] = (int16_t)(sum[i] > INT16_MAX   ? INT16_MAX
				       : sum[i] < INT16_MIN ? INT16_MIN
							    : sum[i]);
}

static bool sends(struct sdl_process *self, const struct rtp_session *s)
{
	if (!s->config.send || s->config.relay || !s->flow.socket || !s->flow.remote.port)
		return false;
	if (is_blocked(self, s))
		return false;
	if (ip_is_loopback(s->flow.remote.ip))
		return !frames_before_retry(s);
	return !is_gone(s) || s->frames < PROBE_AFTER_FRAMES || s->frames % PROBE_EVERY_FRAMES == 0;
}

static void send_frame(struct sdl_process *self, struct rtp_end *end,
		       const int16_t spoken[RTP_FRAME_SAMPLES])
{
	const struct rtp_engine *engine = sdl_data(self);
	struct rtp_session *s = end->session;
	int16_t samples[RTP_FRAME_SAMPLES];
	struct rtp_datagram packets[2];
	const bool sending = sends(self, s);
	size_t n;

	if (s->config.room)
		mix(engine, s->config.room, end, samples);
	else if (engine->device)
		memcpy(samples, spoken, sizeof(samples));
	else
		rtp_sound_next(end, samples);
	s->frames++;
	if (!sending) {
		rtp_sender_skip(&s->sender, 1);
		return;
	}
	n = rtp_sender_frame(&s->sender, samples, packets);
	for (size_t i = 0; i < n; i++)
		sdl_socket_send(self, &s->flow, packets[i].bytes, packets[i].len);
	s->unrefused++;
	if (sdl_address_refusal(self, s->flow.remote.ip))
		note_refusal(self, s);
}

static void run_frame(struct sdl_process *self)
{
	const struct rtp_engine *engine = sdl_data(self);
	int16_t heard[RTP_FRAME_SAMPLES], spoken[RTP_FRAME_SAMPLES] = { 0 };
	struct rtp_end *end, *next;

	DL_FOREACH(engine->open, end)
	{
		if (engine->device)
			rtp_receiver_catch_up(&end->session->receiver);
		if (end->session->config.room || end->recording || engine->device)
			rtp_receiver_read(&end->session->receiver, end->session->heard);
		if (end->recording)
			rtp_sound_record(self, end);
	}
	if (engine->device && engine->open) {
		mix(engine, 0, NULL, heard);
		engine->device->frame(engine->device->arg, heard, spoken);
	}
	DL_FOREACH_SAFE (engine->open, end, next) {
		send_frame(self, end, spoken);
		supervise(self, end);
		if (end->session->closing && !rtp_sound_prompting(end))
			end_session(self, end);
	}
}

void sim_rtp_attach(struct sdl_program *program, const struct sim_rtp_device *device)
{
	const struct sdl_config *config = sdl_program_config(program);
	const struct sdl_pid pid = {
		.node = config->node, .app = config->app, .type = ENDPOINT_RTP, .inst = 1
	};
	struct rtp_engine *engine = sdl_data(sdl_program_process(program, pid));

	engine->device = device;
}

static int on_timer(struct sdl_process *self, const struct sdl_signal *sig)
{
	struct rtp_engine *engine = sdl_data(self);
	int64_t missed;
	struct rtp_end *end;

	(void)sig;
	if (engine->sleeping)
		end_sleep(self);
	missed = (sdl_now(self) - engine->due_ns) / FRAME_NS;
	if (missed > CATCH_UP_FRAMES) {
		engine->due_ns += missed * FRAME_NS;
		DL_FOREACH(engine->open, end)
		rtp_sender_skip(&end->session->sender, (uint32_t)missed);
	}
	run_frame(self);
	engine->due_ns += FRAME_NS;
	/* Frames that are overdue leave time in between to read the packets that wait for them. */
	if (engine->open)
		sdl_timer_start(self, SIG_RtpTimer,
				engine->due_ns > sdl_now(self) ? engine->due_ns - sdl_now(self)
							       : NS_PER_MS);
	return READY;
}

static void stop(struct sdl_process *self)
{
	struct rtp_engine *engine = sdl_data(self);
	struct rtp_end *end = engine->ends, *next;

	rtp_probes_free(engine);
	media_paths_free(engine->paths);
	HASH_CLEAR(hh, engine->sockets);
	HASH_CLEAR(hh, engine->ends);
	for (; end; end = next) {
		next = end->hh.next;
		rtp_sound_free(end);
		free(end->session);
		free(end);
	}
}

const struct sdl_type sim_rtp = {
	.name = "Rtp",
	.number = ENDPOINT_RTP,
	.at_start = true,
	.unrecorded = true,
	.size = sizeof(struct rtp_engine),
	.states = states,
	.states_n = sizeof(states) / sizeof(states[0]),
	.rows = rows,
	.rows_n = sizeof(rows) / sizeof(rows[0]),
	.stop = stop,
};
