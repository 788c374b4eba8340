/* A softphone with a sound device, in virtual time, where each frame can be accounted for. */
#include <stdlib.h>
#include <string.h>

#include "common/rtp/packet.h"
#include "common/rtp/tone.h"
#include "sim/apps/softphone/softphone.h"
#include "sim/media/rtp.h"
#include "tests/lib/suite.h"
#include "tests/lib/verbs.h"

enum { SPOKEN_HZ = 700, FRAMES_PER_S = 1000 / RTP_FRAME_MS, AUDIBLE = 1000 };

static const char topology[] =
	"return { nodes = { 'ccm1', 'ccm2' }, groups = { g = { 'ccm1', 'ccm2' } }, pools = { p = "
	"'g' },"
	" phones = { { 'SEP000000000001', model = 7960, dn = '1001' },"
	"  { 'SEP000000000002', model = 7961, sip = true, dn = '1002' },"
	"  { 'SEP000000002001', model = 'Third-party SIP Device (Advanced)', dn = '2001',"
	"    digest_user = '2001', digest_password = '2001' } },"
	" park_numbers = { { '7700', node = 'ccm1' } },"
	" route_points = { { 'CTIRP_5000', dn = '5000' } },"
	" ports = { { 'CTIP_6001', count = 3, dn = '6001' } },"
	" users = { u = { application = true, password = 'u', groups = { 'Standard CTI Enabled' },"
	"  devices = { 'CTIRP_5000', 'CTIP_6001', 'CTIP_6002', 'CTIP_6003' } } },"
	" apps = { ada = { kind = 'softphone', user = 'u', ctimanagers = { 'ccm1', 'ccm2' },"
	"   config = { device = 'CTIP_6001' } },"
	"  fay = { kind = 'softphone', user = 'u', ctimanagers = { 'ccm2' },"
	"   config = { device = 'CTIP_6002' } },"
	"  ivr = { kind = 'ivr', user = 'u', ctimanagers = { 'ccm2' }, config = {"
	"   route_point = 'CTIRP_5000', ports = { 'CTIP_6003' },"
	"   menus = { welcome = { say = 'Welcome.', wait = 60, keys = { ['1'] = '1001' } } } } } } "
	"}";

struct headset {
	struct sim_rtp_device device;
	unsigned frames;
	unsigned audible; /* of these frames */
	unsigned stops;
	int16_t recent[TONE_WINDOW];
};

static struct headset ada;

static void on_frame(void *arg, const int16_t *heard, int16_t *spoken)
{
	struct headset *h = arg;
	const size_t kept = TONE_WINDOW - RTP_FRAME_SAMPLES;
	bool audible = false;

	tone_fill(SPOKEN_HZ, h->frames++ * RTP_FRAME_SAMPLES, spoken, RTP_FRAME_SAMPLES);
	memmove(h->recent, h->recent + RTP_FRAME_SAMPLES, kept * sizeof(*heard));
	memcpy(h->recent + kept, heard, RTP_FRAME_SAMPLES * sizeof(*heard));
	for (int i = 0; i < RTP_FRAME_SAMPLES; i++)
		audible = audible || heard[i] > AUDIBLE;
	h->audible += audible;
}

static void on_stop(void *arg)
{
	((struct headset *)arg)->stops++;
}

static void plug(struct headset *h, const char *app)
{
	*h = (struct headset){ .device = { on_frame, on_stop, h, true } };
	sim_app_attach(sim_host_running(verbs.host, sim_host_program(verbs.host, app)), &h->device);
}

static void up(void)
{
	setenv("REHOME_SPEECH", "", 1);
	verbs_up_as(topology);
	verbs_advance(2);
	plug(&ada, "app:ada");
}

static void act(enum sim_subject subject, const char *who, const char *verb, const char *argument)
{
	ck_assert_msg(verb_do(subject, verb, who, argument, NULL) == 0, "%s", verbs.err.text);
	verbs_advance(1);
}

static void call(const char *number)
{
	act(SIM_ON_SOFTPHONE, "ada", "call", number);
	act(SIM_ON_PHONE, number, "answer", NULL);
}

static void phone_hears(const char *number, const char *what)
{
	ck_assert_msg(verb_typed(SIM_ON_PHONE, "audio", number, NULL) == 0, "%s", verbs.err.text);
	verb_says(what);
}

static uint32_t tone_at(const struct headset *h)
{
	return tone_analyze(h->recent).loudest_hz;
}

START_TEST(app_08_no_frame_is_missing_when_the_servers_fail)
{
	static const char *const failures[][2] = { { "ccm1:callmanager", "ccm1:ctimanager" },
						   { "ccm1:ctimanager", "ccm1:callmanager" },
						   { "ccm1", "ccm2:callmanager" } };
	const char *number = _i % 2 ? "1002" : "1001";
	const unsigned seconds = 15;
	int64_t began_ns;

	call(number);
	began_ns = sim_host_now(verbs.host);
	ada.audible = 0;
	for (int i = 0; i < 2; i++) {
		act(SIM_ON_CLUSTER, "", "kill", failures[_i / 2][i]);
		verbs_advance((int)seconds);
	}
	ck_assert_int_ge(ada.audible,
			 (sim_host_now(verbs.host) - began_ns) / 1000000 / RTP_FRAME_MS);
	ck_assert_uint_eq(ada.stops, 0);
	ck_assert_uint_eq(tone_at(&ada), 440);
	phone_hears(number, "lost 0, longest gap 20 ms");
	verb_says("tone 700 Hz");
	act(SIM_ON_PHONE, number, "hangup", NULL);
	ck_assert_uint_eq(ada.stops, 1);
}
END_TEST

/* Without a speech program, each prompt is a tone of one second. */
START_TEST(app_04_the_prompt_and_the_apology_of_the_ivr_are_heard_in_full)
{
	act(SIM_ON_SOFTPHONE, "ada", "call", "5000");
	verbs_advance(1);
	ck_assert_uint_eq(ada.audible, FRAMES_PER_S);
	act(SIM_ON_CLUSTER, "", "kill", "ccm1:callmanager");
	verbs_advance(1);
	ck_assert_uint_eq(ada.audible, 2 * FRAMES_PER_S);
	ck_assert_uint_eq(ada.stops, 1);
}
END_TEST

START_TEST(app_02_sound_follows_a_redirect_and_stops_during_a_hold)
{
	unsigned frames;

	act(SIM_ON_SOFTPHONE, "ada", "call", "5000");
	act(SIM_ON_SOFTPHONE, "ada", "dial", "1");
	act(SIM_ON_PHONE, "1001", "answer", NULL);
	phone_hears("1001", "tone 700 Hz");
	act(SIM_ON_PHONE, "1001", "hold", NULL);
	frames = ada.frames;
	verbs_advance(1);
	ck_assert_uint_eq(ada.frames, frames);
	act(SIM_ON_PHONE, "1001", "resume", NULL);
	ck_assert_uint_eq(tone_at(&ada), 440);
	phone_hears("1001", "tone 700 Hz");
}
END_TEST

START_TEST(app_02_a_conference_is_mixed_and_outlives_its_callmanager)
{
	struct tone_analysis heard;

	ck_assert_int_eq(verb_typed(SIM_ON_PHONE, "play", "1002", "tone", "1100", NULL), 0);
	call("1001");
	act(_i ? SIM_ON_PHONE : SIM_ON_SOFTPHONE, _i ? "1001" : "ada", "conference", "1002");
	act(SIM_ON_PHONE, "1002", "answer", NULL);
	act(_i ? SIM_ON_PHONE : SIM_ON_SOFTPHONE, _i ? "1001" : "ada", "conference", NULL);
	phone_hears("1001", "700");
	act(SIM_ON_CLUSTER, "", "kill", "ccm1:callmanager");
	verbs_advance(5);
	heard = tone_analyze(ada.recent);
	ck_assert(heard.n == 2 && heard.hz[0] == 440 && heard.hz[1] == 1100);
	phone_hears("1002", "700");
}
END_TEST

START_TEST(app_02_an_outside_phone_and_another_softphone_are_heard)
{
	static struct headset fay;

	act(SIM_ON_CLUSTER, "", "start-outside", "2001");
	ck_assert_int_eq(verb_typed(SIM_ON_PHONE, "play", "2001", "tone", "1100", NULL), 0);
	call("2001");
	ck_assert_uint_eq(tone_at(&ada), 1100);
	phone_hears("2001", "tone 700 Hz");
	act(SIM_ON_SOFTPHONE, "ada", "hangup", NULL);
	plug(&fay, "app:fay");
	act(SIM_ON_SOFTPHONE, "ada", "call", "6002");
	act(SIM_ON_SOFTPHONE, "fay", "answer", NULL);
	ck_assert_uint_eq(tone_at(&ada), SPOKEN_HZ);
	ck_assert_uint_eq(tone_at(&fay), SPOKEN_HZ);
}
END_TEST

static bool newest_call_is_unmuted(void)
{
	const struct sdl_program *p =
		sim_host_running(verbs.host, sim_host_program(verbs.host, "app:ada"));
	const struct softphone *s = cti_data(sim_app_cti(sdl_program_config(p)->context));
	const struct desk_call *c = s->desk.calls;

	ck_assert_ptr_nonnull(c);
	while (c->hh.next)
		c = c->hh.next;
	return c->unmuted;
}

START_TEST(app_02_calls_that_the_user_places_unparks_or_answers_are_unmuted)
{
	call("1001");
	ck_assert(newest_call_is_unmuted());
	act(SIM_ON_SOFTPHONE, "ada", "park", NULL);
	act(SIM_ON_SOFTPHONE, "ada", "unpark", "7700");
	ck_assert(newest_call_is_unmuted());
	act(SIM_ON_SOFTPHONE, "ada", "transfer", "1002");
	ck_assert(newest_call_is_unmuted());
	act(SIM_ON_SOFTPHONE, "ada", "transfer", NULL);
	act(SIM_ON_SOFTPHONE, "fay", "call", "6001");
	ck_assert(!newest_call_is_unmuted());
	act(SIM_ON_SOFTPHONE, "ada", "answer", NULL);
	ck_assert(newest_call_is_unmuted());
}
END_TEST

START_TEST(app_02_a_device_that_does_not_work_leaves_a_call_with_ticks)
{
	ada.device.works = false;
	call("1001");
	phone_hears("1001", "no RTP stream is open");
	ck_assert_uint_eq(ada.frames, 0);
}
END_TEST

#define CASE(t) SUITE_CASE_WITH(t, up, verbs_down)
#define LOOP(t, n)                                                                                 \
	{                                                                                          \
		.name = #t, .test = (t), .setup = up, .teardown = verbs_down, .loop_to = (n)       \
	}

int main(int argc, char **argv)
{
	const struct suite_case cases[] = {
		LOOP(app_08_no_frame_is_missing_when_the_servers_fail, 6),
		CASE(app_04_the_prompt_and_the_apology_of_the_ivr_are_heard_in_full),
		CASE(app_02_sound_follows_a_redirect_and_stops_during_a_hold),
		LOOP(app_02_a_conference_is_mixed_and_outlives_its_callmanager, 2),
		CASE(app_02_an_outside_phone_and_another_softphone_are_heard),
		CASE(app_02_calls_that_the_user_places_unparks_or_answers_are_unmuted),
		CASE(app_02_a_device_that_does_not_work_leaves_a_call_with_ticks),
	};

	return suite_main(argc, argv, "cluster/test_sound_device", cases,
			  sizeof(cases) / sizeof(cases[0]));
}
