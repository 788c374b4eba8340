/* Real audio between simulated phones, a bridge and applications that terminate RTP themselves. The
 * program "far" has an RTP engine and plays the applications' ends. */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "common/msg/cti_relay.h"
#include "common/rtp/tone.h"
#include "sdl/link/link_admin.h"
#include "sim/media/media.h"
#include "sim/media/wav.h"
#include "tests/lib/cm_calls.h"
#include "tests/lib/rehome.h"
#include "tests/lib/suite.h"
#include "tests/lib/trunk_bed.h"

enum { FAR_NODE = 120, LISTENER = 20, FIRST = 30000, SECOND = 30002 };

/* 127.9.0.200, 192.0.2.1 and 192.0.2.200, all on the simulated network. */
#define LOCAL_IP  0x7f0900c8U
#define LISTEN_IP 0xc0000201U
#define REMOTE_IP 0xc00002c8U

static struct cm_cluster k;
static char path[PATH_MAX];
static uint32_t far_ip;
static struct sip_peer *gateway;

static const struct sdl_state states[] = { { .name = "ready", .waits = "" } };

static int on_ask(struct sdl_process *self, const struct sdl_signal *sig)
{
	sdl_forward(self, sdl_local(self, ENDPOINT_RTP), sig);
	return 0;
}

static const struct sdl_row rows[] = {
	{ 0, SIG_RtpOpen, on_ask, 0 },		 { 0, SIG_RtpAsk, on_ask, 0 },
	{ 0, SIG_RtpDigit, sdl_ignore, 0 },	 { 0, SIG_RtpPeerChanged, sdl_ignore, 0 },
	{ 0, SIG_RtpStatistics, sdl_ignore, 0 },
};

static const struct sdl_type listener = { .name = "Listener",
					  .number = LISTENER,
					  .at_start = true,
					  .states = states,
					  .states_n = 1,
					  .rows = rows,
					  .rows_n = sizeof(rows) / sizeof(rows[0]) };

static void make_far(void *arg, struct sdl_config *config)
{
	static const struct sdl_type *const types[] = { &sdl_link_admin, &listener, &sim_rtp,
							&sim_sound_files };

	(void)arg;
	config->types = types;
	config->types_n = sizeof(types) / sizeof(types[0]);
}

static void make_with(uint32_t ip, struct public_addresses listen)
{
	far_ip = ip;
	rehome_set_up();
	snprintf(path, sizeof(path), "%s/sound.wav", rehome_place);
	cm_cluster_up(&k);
	cluster_params(k.c)->listen = listen;
	cluster_add(k.c, &(struct sdl_virt_program){ .make = make_far,
						     .name = "far",
						     .node = FAR_NODE,
						     .app = SDL_APP_CTI });
}

static void start(void)
{
	cm_cluster_start(&k, 3);
	cluster_start(k.c, "far");
	cm_plug_bridge(&k, 1);
	cm_plug_all(&k);
	cm_open(&k, 1, 1, "CTIRP_5000", MEDIA_REGISTRATION__DYNAMIC, CTIERR_SUCCESS);
	cm_open_line(&k, 1, "5000", CTIERR_SUCCESS);
}

static void up_with(uint32_t ip, struct public_addresses listen)
{
	make_with(ip, listen);
	start();
}

static void up(void)
{
	up_with(LOCAL_IP, (struct public_addresses){ 0 });
}

static void down(void)
{
	cluster_destroy(&k.c);
	if (gateway)
		sip_peer_free(gateway);
	gateway = NULL;
	db_close(&k.db);
	rehome_tear_down();
}

/* ---- the applications' ends ----------------------------------------------------------------- */

static bool take_address(const void *msg, void *arg)
{
	const CtiMediaNotify *m = msg;
	RtpStream *stream = arg;

	stream->to_ip = m->ip;
	stream->to_port = m->port;
	return m->ci == stream->room;
}

/* Gives the port for a call that asks for one. Returns the stream that the application would open. */
static RtpStream give_port(uint32_t ci, uint32_t port)
{
	CtiDeviceSetRTPForCallReq req = CTI_DEVICE_SET_RTPFOR_CALL_REQ__INIT;
	RtpStream stream = RTP_STREAM__INIT;

	req.ci = ci;
	stream.room = ci;
	stream.ip = req.ip = far_ip;
	stream.port = req.port = port;
	cm_ask(&k, 1, SIG_CtiDeviceSetRTPForCallReq, &req, CTIERR_SUCCESS);
	ck_assert(cm_until(&k, "ctim1", NULL, SIG_CtiStartTransmissionNotify, take_address, &stream,
			   SECONDS(1)));
	stream.room = 0;
	stream.codec = SIM_RTP_ULAW;
	stream.event_payload = 96;
	return stream;
}

static uint32_t answer(void)
{
	const uint32_t ci = cm_new_call(&k, 1, CTI_CALL_STATE__OFFERING);

	cm_request(&k, 1, SIG_CtiLineCallAnswerReq, ci, CTIERR_SUCCESS);
	ck_assert(cm_hears(&k, 1, SIG_CtiOpenLogicalChannelNotify, SECONDS(1)));
	return ci;
}

/* With hz 0 it listens, but sends nothing. */
static void open_far(RtpStream stream, uint32_t hz)
{
	stream.send = hz != 0;
	stream.tone_hz = hz;
	cluster_post(k.c, "far", LISTENER, SIG_RtpOpen, &stream);
}

static RtpStream call_application(const char *phone, uint32_t hz)
{
	RtpStream stream;

	cm_press(&k, phone, "call", "5000");
	stream = give_port(answer(), FIRST);
	open_far(stream, hz);
	cluster_advance(k.c, SECONDS(1));
	return stream;
}

static void request(uint8_t type, uint16_t signal, uint32_t port, const char *text)
{
	RtpRequest m = RTP_REQUEST__INIT;

	m.ip = far_ip;
	m.port = port;
	m.text = (char *)text;
	cluster_post(k.c, "far", type, signal, &m);
}

/* ---- what is heard -------------------------------------------------------------------------- */

struct heard {
	unsigned packets, lost, gap_ms, level;
	char tones[60], digits[40];
	bool open;
};

static bool take_heard(const void *msg, void *arg)
{
	const RtpStatistics *m = msg;
	struct heard *h = arg;

	*h = (struct heard){ m->packets, m->lost, m->longest_gap_ms, m->level, .open = m->open };
	for (size_t i = 0, n = 0; i < m->n_tones_hz; i++)
		n += (size_t)snprintf(h->tones + n, sizeof(h->tones) - n, "%s%u", i ? " " : "",
				      m->tones_hz[i]);
	snprintf(h->digits, sizeof(h->digits), "%s", m->digits);
	return true;
}

static struct heard await_heard(const char *program)
{
	struct heard h;

	ck_assert(cluster_until_signal(k.c, program, NULL, SIG_RtpStatistics, take_heard, &h,
				       MS(10)));
	return h;
}

static struct heard far_hears(uint32_t port)
{
	cluster_mark(k.c);
	request(LISTENER, SIG_RtpAsk, port, NULL);
	return await_heard("far");
}

static struct heard phone_hears(const char *phone)
{
	cm_press(&k, phone, "audio", NULL);
	return await_heard("phones");
}

#define TONES(heard_, expected)                                                                    \
	do {                                                                                       \
		const struct heard h_ = heard_;                                                    \
		ck_assert_str_eq(h_.tones, expected);                                              \
	} while (0)

static bool has_result(const void *msg, void *arg)
{
	return ((const CommandResult *)msg)->result == *(const uint32_t *)arg;
}

static void command(const char *phone, const char *verb, const char *file, uint32_t hz,
		    uint32_t result)
{
	PhoneCommand m = PHONE_COMMAND__INIT;

	m.phone = (char *)phone;
	m.verb = (char *)verb;
	m.file = (char *)file;
	m.has_tone_hz = true;
	m.tone_hz = hz;
	cluster_mark(k.c);
	cluster_post(k.c, "phones", PHONES_PHONE_INIT, SIG_PhoneCommand, &m);
	ck_assert(cluster_until_signal(k.c, "phones", NULL, SIG_CommandResult, has_result, &result,
				       MS(100)));
}

static unsigned count(const char *phone, uint16_t signal)
{
	return cluster_count_signal(k.c, "phones", phone, signal, NULL, NULL);
}

/* ---- calls ---------------------------------------------------------------------------------- */

START_TEST(med_03_an_application_and_a_phone_exchange_50_packets_a_second)
{
	struct heard before, after;

	call_application(PHONE_A, 700);
	ck_assert_uint_eq(count(PHONE_A, SIG_MediaStreamStarted), 1);
	before = far_hears(FIRST);
	cluster_advance(k.c, SECONDS(60));
	ck_assert_uint_eq(count(NULL, SIG_SocketData) + count(NULL, SIG_RtpPeerChanged), 0);
	ck_assert_uint_eq(count(PHONE_A, SIG_MediaStreamStopped), 0);
	after = far_hears(FIRST);
	ck_assert_str_eq(after.tones, "440");
	ck_assert_int_le(abs((int)(after.packets - before.packets) - 3000), 1);
	ck_assert(after.lost == 0 && after.gap_ms <= 21);
	TONES(phone_hears(PHONE_A), "700");
	cm_hang_up(&k, PHONE_A);
	ck_assert(!phone_hears(PHONE_A).open);
	ck_assert_uint_ge(far_hears(FIRST).gap_ms, 950);
}
END_TEST

START_TEST(simulated_phones_open_no_rtp_stream_to_each_other)
{
	struct heard h;

	cm_three_confer(&k);
	h = phone_hears(PHONE_A);
	ck_assert(!h.open && !h.packets);
}
END_TEST

/* _i 0: the application talks. 1: it only listens. */
START_TEST(cal_02_cal_04_a_preserved_call_keeps_its_audio_until_the_port_closes)
{
	RtpStream stream;

	up();
	stream = call_application(PHONE_A, _i ? 0 : 700);
	cluster_advance(k.c, SECONDS(5));
	ck_assert_uint_eq(count(PHONE_A, SIG_MediaStreamStarted), !_i);
	cluster_kill(k.c, "ccm1");
	cluster_advance(k.c, SECONDS(30));
	ck_assert_uint_eq(count(PHONE_A, SIG_MediaStreamStopped), 0);
	ck_assert_uint_eq(count(PHONE_A, SIG_StationRegisterAck), 0);
	ck_assert_uint_le(far_hears(FIRST).gap_ms, 21);
	cluster_post(k.c, "far", ENDPOINT_RTP, SIG_RtpClose, &stream);
	ck_assert(cm_phone_gets(&k, PHONE_A, SIG_StationRegisterAck, SECONDS(3)));
	down();
}
END_TEST

START_TEST(an_application_that_does_not_listen_is_missed_like_one_without_ticks)
{
	RtpStream stream;

	cm_press(&k, PHONE_A, "call", "5000");
	stream = give_port(answer(), FIRST);
	ck_assert(cm_phone_gets(&k, PHONE_A, SIG_MediaStreamStopped, MS(2100)));
	cluster_advance(k.c, SECONDS(5));
	ck_assert_uint_eq(cm_legs_in(&k, 1, "active10"), 2);
	cluster_mark(k.c);
	open_far(stream, 0);
	ck_assert(cm_phone_gets(&k, PHONE_A, SIG_MediaStreamStarted, SECONDS(2)));
	cluster_advance(k.c, SECONDS(1));
	TONES(far_hears(FIRST), "440");
}
END_TEST

/* The port is closed for 400 ms, or for a minute. */
START_TEST(an_application_that_listens_late_soon_gets_every_packet)
{
	const int64_t closed = _i ? SECONDS(60) : MS(400), delay_max = _i ? MS(1020) : MS(70);
	RtpStream stream;
	struct heard before, after;

	cm_press(&k, PHONE_A, "call", "5000");
	stream = give_port(answer(), FIRST);
	cluster_advance(k.c, closed);
	open_far(stream, 0);
	cluster_advance(k.c, delay_max);
	before = far_hears(FIRST);
	ck_assert_uint_gt(before.packets, 0);
	cluster_advance(k.c, SECONDS(2));
	after = far_hears(FIRST);
	ck_assert_int_le(abs((int)(after.packets - before.packets) - 100), 1);
	TONES(after, "440");
}
END_TEST

START_TEST(with_listen_an_application_is_given_the_address_that_it_can_reach)
{
	RtpStream stream;

	up_with(_i ? REMOTE_IP : LOCAL_IP,
		(struct public_addresses){ 2, { LISTEN_IP, REMOTE_IP } });
	stream = call_application(PHONE_A, 700);
	ck_assert_uint_eq(stream.to_ip, _i ? LISTEN_IP : sim_media_ip(1, 101));
	TONES(far_hears(FIRST), "440");
	TONES(phone_hears(PHONE_A), "700");
	down();
}
END_TEST

START_TEST(without_listen_an_address_on_another_machine_gets_nothing)
{
	up_with(REMOTE_IP, (struct public_addresses){ 0 });
	cm_press(&k, PHONE_A, "call", "5000");
	give_port(answer(), FIRST);
	ck_assert(cm_phone_gets(&k, PHONE_A, SIG_MediaStreamStopped, MS(2100)));
	ck_assert_uint_eq(
		sdl_program_alarms(cluster_program(k.c, "phones"), ALARM_OutsideAddressRefused), 1);
	down();
}
END_TEST

START_TEST(audio_resumes_on_time_after_a_freeze)
{
	unsigned before;

	call_application(PHONE_A, 700);
	before = far_hears(FIRST).packets;
	cluster_freeze(k.c, "phones");
	cluster_advance(k.c, MS(100));
	cluster_thaw(k.c, "phones");
	cluster_advance(k.c, MS(900));
	ck_assert_uint_ge(far_hears(FIRST).packets - before, 50);
	cluster_freeze(k.c, "phones");
	cluster_advance(k.c, SECONDS(1));
	cluster_thaw(k.c, "phones");
	cluster_advance(k.c, SECONDS(1));
	ck_assert_uint_le(far_hears(FIRST).packets - before, 103);
	TONES(far_hears(FIRST), "440");
}
END_TEST

START_TEST(a_phone_hears_each_digit_once_and_signals_its_own_to_an_application)
{
	call_application(PHONE_A, 700);
	cluster_mark(k.c);
	request(ENDPOINT_RTP, SIG_RtpDigits, FIRST, "11#");
	cluster_advance(k.c, SECONDS(1));
	ck_assert_uint_eq(count(PHONE_A, SIG_RtpDigit), 3);
	ck_assert(strcmp(phone_hears(PHONE_A).digits, "11#") == 0);
	cm_press(&k, PHONE_A, "dial", "5");
	ck_assert(cm_hears(&k, 1, SIG_CtiDTMFNotify, SECONDS(1)));
	cluster_advance(k.c, SECONDS(1));
	ck_assert(!*far_hears(FIRST).digits);
}
END_TEST

START_TEST(what_one_phone_records_another_can_play)
{
	struct sim_error err;
	struct sim_wav wav;

	command(PHONE_A, "record", path, 0, CTIERR_SUCCESS);
	call_application(PHONE_A, 700);
	cluster_advance(k.c, SECONDS(2));
	command(PHONE_A, "record", NULL, 0, CTIERR_SUCCESS);
	cm_hang_up(&k, PHONE_A);
	ck_assert_msg(sim_wav_read(&wav, path, &err) == 0, "%s", err.text);
	ck_assert_msg(wav.n >= 24000 && wav.n <= 24320, "%zu samples", wav.n);
	for (size_t at = TONE_WINDOW; at + TONE_WINDOW <= wav.n; at += TONE_WINDOW) {
		const struct tone_analysis found = tone_analyze(wav.samples + at);

		ck_assert(found.n == 1 && found.loudest_hz == 700 && found.level == 13);
	}
	free(wav.samples);

	command(PHONE_B, "play", path, 0, CTIERR_SUCCESS);
	command(PHONE_B, "play", "/nonexistent.wav", 0, CTIERR_INVALID_PARAMETER);
	command(PHONE_B, "record", "/nonexistent/x.wav", 0, CTIERR_INVALID_PARAMETER);
	call_application(PHONE_B, 0);
	cluster_advance(k.c, SECONDS(3));
	TONES(far_hears(FIRST), "700");
	command(PHONE_B, "play", NULL, 0, CTIERR_SUCCESS);
	cluster_advance(k.c, SECONDS(1));
	ck_assert_uint_eq(far_hears(FIRST).level, 0);
}
END_TEST

/* ---- conferences ---------------------------------------------------------------------------- */

/* B adds the route point to its call. Returns the application's stream to the bridge. */
static RtpStream add_application(uint32_t port)
{
	uint32_t ci;

	cm_press(&k, PHONE_B, "conference", "5000");
	ci = answer();
	give_port(ci, port);
	cluster_advance(k.c, MS(200));
	cm_press(&k, PHONE_B, "conference", NULL);
	cluster_advance(k.c, MS(200));
	return give_port(ci, port);
}

/* A plays 440 Hz, B 1000 Hz, and the applications 700 Hz in mu-law and 1500 Hz in A-law. */
static void confer(RtpStream far[2])
{
	command(PHONE_B, "play", NULL, 1000, CTIERR_SUCCESS);
	cm_talk(&k, PHONE_A, "1002", PHONE_B);
	far[0] = add_application(FIRST);
	open_far(far[0], 700);
	far[1] = add_application(SECOND);
	far[1].codec = SIM_RTP_ALAW;
	open_far(far[1], 1500);
	cluster_advance(k.c, SECONDS(1));
}

START_TEST(cal_01_each_party_of_a_conference_hears_all_but_itself)
{
	RtpStream far[2];

	confer(far);
	TONES(far_hears(FIRST), "440 1000 1500");
	TONES(far_hears(SECOND), "440 700 1000");
	TONES(phone_hears(PHONE_A), "700 1000 1500");
	TONES(phone_hears(PHONE_B), "440 700 1500");
	request(ENDPOINT_RTP, SIG_RtpDigits, FIRST, "42");
	cluster_advance(k.c, SECONDS(1));
	ck_assert(strcmp(phone_hears(PHONE_A).digits, "42") == 0);
	cm_press(&k, PHONE_A, "hold", NULL);
	cluster_advance(k.c, SECONDS(1));
	TONES(far_hears(FIRST), "1000 1500");
	cm_press(&k, PHONE_A, "resume", NULL);
	cluster_advance(k.c, SECONDS(1));
	TONES(far_hears(FIRST), "440 1000 1500");
}
END_TEST

START_TEST(cal_02_a_conference_outlives_its_callmanager_until_one_party_is_left)
{
	RtpStream far[2];

	confer(far);
	open_far(far[1], 0);
	cluster_kill(k.c, "ccm1");
	cluster_advance(k.c, SECONDS(20));
	TONES(far_hears(SECOND), "440 700 1000");
	cm_hang_up(&k, PHONE_A);
	cluster_post(k.c, "far", ENDPOINT_RTP, SIG_RtpClose, &far[0]);
	cluster_advance(k.c, SECONDS(10));
	TONES(far_hears(SECOND), "1000");
	ck_assert_uint_le(far_hears(SECOND).gap_ms, 21);
	cm_hang_up(&k, PHONE_B);
	ck_assert_uint_ge(far_hears(SECOND).gap_ms, 900);
}
END_TEST

START_TEST(a_conference_goes_back_to_ticks_when_its_real_party_leaves)
{
	cm_three_confer(&k);
	open_far(add_application(FIRST), 700);
	cluster_advance(k.c, SECONDS(1));
	TONES(phone_hears(PHONE_D), "440 700");
	cm_press(&k, PHONE_B, "rmlstc", NULL);
	cluster_advance(k.c, SECONDS(5));
	ck_assert_uint_eq(count(PHONE_D, SIG_MediaStreamStopped), 0);
	ck_assert(!phone_hears(PHONE_D).open);
}
END_TEST

/* ---- the media termination point ------------------------------------------------------------- */

#define CALLER_SDP                                                                                 \
	"v=0\no=- 1 1 IN IP4 127.9.0.200\ns=-\nc=IN IP4 127.9.0.200\nt=0 0\n"                      \
	"m=audio 30002 RTP/AVP 0 120\na=rtpmap:120 telephone-event/8000\n"

static void up_with_trunk(enum mtp_use use, const char *parameter)
{
	const struct db_trunk trunk = trunk_to("t", "0");
	char why[100];

	make_with(LOCAL_IP, (struct public_addresses){ 0 });
	k.mtp = use;
	ck_assert(!param_set_parse(cluster_params(k.c), PARAM_CTI_DIGITS_MTP, parameter, why,
				   sizeof(why)));
	TRUNK_DB(db_add_trunk(k.db, &trunk, &err));
	gateway = sip_peer_new(k.c, 150, 1, SIP_PEER_UDP);
	start();
}

/* The application has the port FIRST and plays 700 Hz, and the caller has SECOND and plays 900 Hz.
 * Returns whether they send to each other directly. */
static bool open_media(struct sip_call *call, uint32_t ci, bool offers)
{
	CtiDeviceSetRTPForCallReq req = CTI_DEVICE_SET_RTPFOR_CALL_REQ__INIT;
	RtpStream app = RTP_STREAM__INIT, caller;
	const WireMessage *ok;

	app.room = req.ci = ci;
	app.ip = req.ip = far_ip;
	app.port = req.port = FIRST;
	cm_ask(&k, 1, SIG_CtiDeviceSetRTPForCallReq, &req, CTIERR_SUCCESS);
	ok = SIP_RESPONSE(gateway, 200, "INVITE");
	sip_call_ack(call, ok, offers ? NULL : CALLER_SDP);
	ck_assert(cm_until(&k, "ctim1", NULL, SIG_CtiStartTransmissionNotify, take_address, &app,
			   SECONDS(1)));
	app.room = 0;
	app.codec = SIM_RTP_ULAW;
	caller = app;
	caller.port = SECOND;
	caller.to_ip = ok->sdp->ip;
	caller.to_port = ok->sdp->port;
	caller.event_payload = ok->sdp->event_payload;
	ck_assert_uint_eq(caller.event_payload, offers ? 120 : 101);
	open_far(app, 700);
	open_far(caller, 900);
	cluster_advance(k.c, MS(300));
	TONES(far_hears(FIRST), "900");
	TONES(far_hears(SECOND), "700");
	ck_assert_int_eq(app.to_port == SECOND, caller.to_port == FIRST);
	return app.to_port == SECOND;
}

static bool call_from_trunk(struct sip_call *call, bool offers)
{
	cluster_mark(k.c);
	sip_call_invite(call, gateway, "5550100", "5000", NULL, offers ? CALLER_SDP : NULL);
	return open_media(call, answer(), offers);
}

static bool append_digits(const void *msg, void *text)
{
	strncat(text, ((const CtiDTMFNotify *)msg)->digits, 1);
	return true;
}

static void caller_presses(const char *keys, const char *as_events, const char *in_stream)
{
	char events[40] = "";
	struct heard h;

	cluster_mark(k.c);
	request(ENDPOINT_RTP, SIG_RtpDigits, SECOND, keys);
	cluster_advance(k.c, SECONDS(1));
	cluster_count_signal(k.c, "ctim1", NULL, SIG_CtiDTMFNotify, append_digits, events);
	ck_assert_str_eq(events, as_events);
	h = far_hears(FIRST);
	ck_assert_str_eq(h.digits, in_stream);
}

static const struct {
	enum mtp_use use;
	const char *parameter, *events, *stream;
} mtp_uses[] = {
	{ MTP_REPORT, "1", "11#0", "11#0" }, { MTP_REPLACE, "1", "11#0", "" },
	{ MTP_REPORT, "2", "11#0", "" },     { MTP_REPLACE, "0", "", "11#0" },
	{ MTP_NONE, "2", "", "11#0" },
};

static void note_process(void *arg, struct sdl_process *process)
{
	*(struct sdl_process **)arg = process;
}

static int64_t tally(const char *name)
{
	struct sdl_process *any = NULL;

	sdl_program_each(cluster_program(k.c, "ccm1"), note_process, (void *)&any);
	return *sdl_tally(any, COUNTER_OF_CALLMANAGER, "", name);
}

START_TEST(an_application_gets_a_callers_keys_as_events_or_in_its_stream)
{
	struct sip_call call;

	up_with_trunk(mtp_uses[_i].use, mtp_uses[_i].parameter);
	ck_assert_int_eq(call_from_trunk(&call, _i != 1), !*mtp_uses[_i].events);
	caller_presses("11#0", mtp_uses[_i].events, mtp_uses[_i].stream);
	ck_assert_int_eq(tally("MTPResourceActive"), *mtp_uses[_i].events != 0);
	trunk_bye(&call);
	cluster_advance(k.c, MS(500));
	ck_assert_int_eq(tally("MTPResourceActive"), 0);
	if (*mtp_uses[_i].events)
		TONES(far_hears(FIRST), "");
	down();
}
END_TEST

START_TEST(an_application_can_have_the_keys_removed_from_one_stream)
{
	CtiLineCallSwitchReq req = CTI_LINE_CALL_SWITCH_REQ__INIT;
	struct sip_call call;

	up_with_trunk(MTP_REPORT, "1");
	cluster_mark(k.c);
	sip_call_invite(&call, gateway, "5550100", "5000", NULL, CALLER_SDP);
	req.ci = answer();
	req.on = true;
	cm_ask(&k, 1, SIG_CtiLineCallDetectDtmfReq, &req, CTIERR_SUCCESS);
	open_media(&call, req.ci, true);
	caller_presses("42", "42", "");
	req.on = false;
	cm_ask(&k, 1, SIG_CtiLineCallDetectDtmfReq, &req, CTIERR_SUCCESS);
	cluster_advance(k.c, MS(10));
	caller_presses("7", "7", "7");
	TONES(far_hears(FIRST), "900");
	down();
}
END_TEST

START_TEST(the_mtp_is_used_again_after_a_hold)
{
	struct sip_call call;

	up_with_trunk(MTP_REPLACE, "1");
	call_from_trunk(&call, true);
	sip_call_request(&call, "INVITE", NULL, CALLER_SDP "a=sendonly\n");
	sip_call_ack(&call, SIP_RESPONSE(gateway, 200, "INVITE"), NULL);
	caller_presses("1", "", "");
	sip_call_request(&call, "INVITE", NULL, CALLER_SDP);
	ck_assert(cm_hears(&k, 1, SIG_CtiOpenLogicalChannelNotify, SECONDS(1)));
	ck_assert(!open_media(&call, k.driver[1].ci, true));
	caller_presses("2", "2", "");
	down();
}
END_TEST

START_TEST(cal_02_audio_through_the_mtp_survives_its_callmanager)
{
	struct sip_call call;

	up_with_trunk(MTP_REPORT, "1");
	call_from_trunk(&call, true);
	(_i ? cluster_term : cluster_kill)(k.c, "ccm1");
	cluster_advance(k.c, SECONDS(60));
	TONES(far_hears(FIRST), "900");
	TONES(far_hears(SECOND), "700");
	caller_presses("5", "", "5");
	down();
}
END_TEST

START_TEST(without_an_mtp_the_audio_flows_directly)
{
	struct sip_call call;

	up_with_trunk(MTP_REPLACE, "1");
	(_i ? cluster_freeze : cluster_kill)(k.c, "phones");
	ck_assert(call_from_trunk(&call, true));
	caller_presses("5", "", "5");
	ck_assert_int_eq(tally("MTPResourceActive"), 0);
	ck_assert_int_eq(tally("MTPOutOfResources"), 1);
	down();
}
END_TEST

int main(int argc, char **argv)
{
#define CASE(name) SUITE_CASE_WITH(name, up, down)
	const struct suite_case cases[] = {
		CASE(med_03_an_application_and_a_phone_exchange_50_packets_a_second),
		CASE(simulated_phones_open_no_rtp_stream_to_each_other),
		SUITE_LOOP(cal_02_cal_04_a_preserved_call_keeps_its_audio_until_the_port_closes, 0,
			   2),
		CASE(an_application_that_does_not_listen_is_missed_like_one_without_ticks),
		{ "an_application_that_listens_late_soon_gets_every_packet",
		  an_application_that_listens_late_soon_gets_every_packet, up, down, .loop_to = 2 },
		SUITE_LOOP(with_listen_an_application_is_given_the_address_that_it_can_reach, 0, 2),
		SUITE_CASE(without_listen_an_address_on_another_machine_gets_nothing),
		CASE(audio_resumes_on_time_after_a_freeze),
		CASE(a_phone_hears_each_digit_once_and_signals_its_own_to_an_application),
		CASE(what_one_phone_records_another_can_play),
		CASE(cal_01_each_party_of_a_conference_hears_all_but_itself),
		CASE(cal_02_a_conference_outlives_its_callmanager_until_one_party_is_left),
		CASE(a_conference_goes_back_to_ticks_when_its_real_party_leaves),
		SUITE_LOOP(an_application_gets_a_callers_keys_as_events_or_in_its_stream, 0, 5),
		SUITE_CASE(an_application_can_have_the_keys_removed_from_one_stream),
		SUITE_CASE(the_mtp_is_used_again_after_a_hold),
		SUITE_LOOP(cal_02_audio_through_the_mtp_survives_its_callmanager, 0, 2),
		SUITE_LOOP(without_an_mtp_the_audio_flows_directly, 0, 2),
	};

	return suite_main(argc, argv, "cluster/test_audio", cases,
			  sizeof(cases) / sizeof(cases[0]));
}
