/* Prompts, digits and conferences between outside phones and the simulated endpoints. */
#include <stdio.h>
#include <stdlib.h>

#include "common/rtp/g711.h"
#include "common/rtp/tone.h"
#include "sim/media/wav.h"
#include "tests/lib/rehome.h"
#include "tests/lib/scenario.h"
#include "tests/lib/suite.h"

#define LAB                                                                                        \
	"local c = cluster [[ return {"                                                            \
	" nodes = { 'ccm1', 'ccm2' }, groups = { g = { 'ccm1', 'ccm2' } }, pools = { p = 'g' },"   \
	" phones = { { 'SEP000000000001', model = 7960, dn = '1001' },"                            \
	"  { 'SEP000000000002', model = 7961, sip = true, dn = '1002' },"                          \
	"  { 'SEP000000002001', count = 2, model = 'Third-party SIP Device (Advanced)',"           \
	"    dn = '2001', digest_user = '2001', digest_password = '2001' } },"                     \
	" route_points = { { 'CTIRP_5000', dn = '5000' } },"                                       \
	" ports = { { 'CTIP_6001', count = 2, dn = '6001' } },"                                    \
	" users = { u = { application = true, password = 'u',"                                     \
	"  groups = { 'Standard CTI Enabled' },"                                                   \
	"  devices = { 'CTIRP_5000', 'CTIP_6001', 'CTIP_6002' } } } } ]]\n"

static void up(void)
{
	char path[PATH_MAX];
	int16_t second[G711_RATE_HZ];
	struct sim_error err;

	rehome_set_up();
	scenario_set_up();
	setenv("REHOME_SPEECH", "", 1);
	snprintf(path, sizeof(path), "%s/welcome.wav", rehome_place);
	tone_fill(1100, 0, second, G711_RATE_HZ);
	ck_assert_int_eq(sim_wav_create(path, &err), 0);
	for (int i = 0; i < 8; i++)
		ck_assert_int_eq(sim_wav_append(path, second, G711_RATE_HZ, &err), 0);
	rehome_write("menu.lua",
		     "return { route_point = 'CTIRP_5000', ports = { 'CTIP_6001' }, menus = {\n"
		     "welcome = { say = 'Welcome.', audio = 'welcome.wav', seconds = 1, wait = 2,\n"
		     " keys = { ['9'] = 'more' }, dial = { '1XXX' }, silence = '1002' },\n"
		     "more = { say = 'More.' } } }\n");
}

static void down(void)
{
	scenario_tear_down();
	rehome_tear_down();
}

/* The outside phone o has called the application of that kind, and hears its recording. */
static void with_menu(const char *kind, const char *then)
{
	char text[4000];

	snprintf(text, sizeof(text),
		 LAB "local app = c:app('menu', { user = 'u', kind = '%s',"
		     " ctimanagers = { 'ccm2' }, config = '%s/menu.lua' })\n"
		     "local o = c:outside('2001', { codec = 'pcma' })\n"
		     "advance '1s' o:call '5000'\n"
		     "expect_audio(o, { tone = 1100 }, within '1s')\n%s",
		 kind, rehome_place, then);
	scenario_passes(text);
}

START_TEST(app_03_a_caller_hears_each_prompt_and_reaches_an_extension_by_digits)
{
	with_menu("autoattendant",
		  "o:dial '5'\n"
		  "expect_audio(o, { tone = 620 }, within '1s')\n"
		  "expect_audio(o, { tone = 1100 }, within '2s')\n"
		  "o:dial '1001'\n"
		  "local a = c:phone '1001'\n"
		  "expect(a, 'StationCallState', { state = 'RingIn' }, within '2s')\n"
		  "a:answer()\n"
		  "expect_audio(o, { tone = 440 }, within '2s')\n");
	with_menu("ivr", "o:dial '9'\n"
			 "expect_audio(o, { tone = 620 }, within '1s')\n");
}
END_TEST

START_TEST(app_03_the_wait_for_a_key_starts_when_a_long_prompt_ends)
{
	with_menu("autoattendant", "local began = mark()\n"
				   "advance '7s'\n"
				   "expect_audio(o, { tone = 1100 }, within '200ms')\n"
				   "advance '2s'\n"
				   "assert(seen(c:phone '1002', 'SipInvite', from(began)) == 0)\n"
				   "expect(c:phone '1002', 'SipInvite', within '2s')\n");
}
END_TEST

START_TEST(app_03_a_caller_whose_callmanager_fails_hears_the_apology_before_the_stream_ends)
{
	with_menu("autoattendant",
		  "c:kill('ccm1', 'callmanager')\n"
		  "expect_audio(o, { tone = 620 }, within '1s')\n"
		  "expect(o, 'RtpPeerChanged', { state = 'RTP_GONE' }, within '3s')\n");
}
END_TEST

START_TEST(a_recording_that_cannot_be_played_is_refused_with_its_menu)
{
	char missing[100];

	snprintf(missing, sizeof(missing), "menu m: audio: cannot open %s/welcome.wav",
		 scenario_folder);
	scenario_refused(LAB "c:app('menu', { user = 'u', kind = 'ivr', config = { route_point = "
			     "'CTIRP_5000', ports = { 'CTIP_6001' }, menus = { m = { say = 'x', "
			     "audio = '/nonexistent.wav' } } } })",
			 2, "menu m: audio: cannot open /nonexistent.wav");
	scenario_refused(LAB "c:app('menu', { user = 'u', kind = 'ivr', config = { route_point = "
			     "'CTIRP_5000', ports = { 'CTIP_6001' }, menus = { m = { say = 'x', "
			     "audio = 'welcome.wav' } } } })",
			 2, missing);
}
END_TEST

START_TEST(phones_and_the_softphone_send_their_digits_once_and_in_the_stream)
{
	scenario_passes(LAB "local o = c:outside('2001', { respond = 'answer' })\n"
			    "local soft = c:app('soft', { user = 'u', kind = 'softphone',"
			    " ctimanagers = { 'ccm2' },"
			    " config = { device = 'CTIP_6002' } })\n"
			    "advance '1s'\n"
			    "for _, p in ipairs { c:phone '1001', c:phone '1002', soft } do\n"
			    "	p:call(p == soft and '2001' or '2001#') advance '1s'\n"
			    "	local m = mark()\n"
			    "	p:dial '11#' o:dial '*0' advance '1s'\n"
			    "	assert(seen(o, 'RtpDigit', from(m)) == 3 and seen(o, 'SipInfo', "
			    "from(m)) == 0)\n"
			    "	assert(seen(o, 'RtpDigit', { digits = '#' }, from(m)) == 1)\n"
			    "	assert(seen(p, 'RtpDigit', from(m)) == 2)\n"
			    "	p:hangup() advance '1s'\n"
			    "end\n");
}
END_TEST

START_TEST(cal_01_a_conference_mixes_both_laws_and_passes_each_digit_on_once)
{
	scenario_passes(
		LAB
		"local a = c:phone '1001'\n"
		"local u = c:outside('2001', { respond = 'answer', codec = 'pcmu', tone = 700 })\n"
		"local l = c:outside('2002', { respond = 'answer', codec = 'pcma', tone = 0 })\n"
		"a:play { tone = 0 }\n"
		"a:call '2001' advance '1s' a:conference '2002' advance '1s' a:conference()\n"
		"advance '1s'\n"
		"expect_audio(l, { tone = 700 }, within '1s')\n"
		"expect_audio(a, { tone = 700 }, within '1s')\n"
		"l:play { tone = 1300 }\n"
		"expect_audio(u, { tone = 1300 }, within '1s')\n"
		"local m = mark()\n"
		"u:dial '4' a:dial '5' advance '1s'\n"
		"assert(seen(l, 'RtpDigit', from(m)) == 1 and seen(l, 'SipInfo', from(m)) == 1)\n"
		"assert(seen(a, 'RtpDigit', from(m)) == 1 and seen(u, 'RtpDigit', from(m)) == "
		"0)\n");
}
END_TEST

int main(int argc, char **argv)
{
#define CASE(name) SUITE_CASE_WITH(name, up, down)
	const struct suite_case cases[] = {
		CASE(app_03_a_caller_hears_each_prompt_and_reaches_an_extension_by_digits),
		CASE(app_03_the_wait_for_a_key_starts_when_a_long_prompt_ends),
		CASE(app_03_a_caller_whose_callmanager_fails_hears_the_apology_before_the_stream_ends),
		CASE(a_recording_that_cannot_be_played_is_refused_with_its_menu),
		CASE(phones_and_the_softphone_send_their_digits_once_and_in_the_stream),
		CASE(cal_01_a_conference_mixes_both_laws_and_passes_each_digit_on_once),
	};

	return suite_main(argc, argv, "cluster/test_prompts", cases,
			  sizeof(cases) / sizeof(cases[0]));
}
