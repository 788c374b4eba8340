/*
 * The full-screen softphone with a private PulseAudio server. Its speaker is the null sink "ear", and
 * its microphone is the monitor of the null sink "mouth", which plays 700 Hz.
 *
 * A busy machine causes gaps of its own, so these tests check that the streams are never closed.
 * cluster/test_sound_device counts the frames.
 */
#include <errno.h>
#include <fcntl.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/prctl.h>
#include <sys/socket.h>
#include <sys/un.h>
#include <sys/wait.h>
#include <unistd.h>

#include "common/rtp/tone.h"
#include "tests/lib/rehome.h"
#include "tests/lib/softphone.h"
#include "tests/lib/suite.h"

enum { PHONE_HZ = 1100, RING_HZ = 800, RINGBACK_HZ = 480, REORDER_HZ = 620, ATTEMPTS = 2000 };

static struct terminal t;
static char server_variable[100];
static pid_t server;

/* ---- the server ----------------------------------------------------------------------------- */

static pid_t start(const char *command, int output)
{
	const pid_t pid = fork();

	if (pid == 0) {
		prctl(PR_SET_PDEATHSIG, SIGKILL);
		dup2(output, STDOUT_FILENO);
		dup2(open("/dev/null", O_WRONLY | O_CLOEXEC), STDERR_FILENO);
		if (chdir(rehome_place) == 0)
			execl("/bin/sh", "sh", "-c", command, NULL);
		_exit(127);
	}
	return pid;
}

static FILE *start_reading(const char *command, pid_t *pid)
{
	int ends[2];

	ck_assert_int_eq(pipe2(ends, O_CLOEXEC), 0);
	*pid = start(command, ends[1]);
	close(ends[1]);
	return fdopen(ends[0], "r");
}

/* The number that a command prints, or -1. */
static long number_from(const char *command)
{
	char line[100];
	pid_t pid;
	FILE *output = start_reading(command, &pid);
	const long number = fgets(line, sizeof(line), output) ? strtol(line, NULL, 10) : -1;

	ck_assert_int_eq(fclose(output), 0);
	waitpid(pid, NULL, 0);
	return number;
}

/* The server never reuses the number of a stream. -1: it is closed. */
static long microphone(void)
{
	return number_from("pactl list short source-outputs | awk '$2 == 1'");
}

static long speaker(void)
{
	return number_from("pactl list short sink-inputs | awk '$2 == 0'");
}

static void start_server(void)
{
	server = start("exec pulseaudio -n --file=server.pa --daemonize=no --use-pid-file=no "
		       "--exit-idle-time=-1 --realtime=no --high-priority=no --disable-shm=yes",
		       STDOUT_FILENO);
	for (int i = 0; number_from("pactl list short sinks") < 0; rehome_pause(i++))
		ck_assert_msg(waitpid(server, NULL, WNOHANG) == 0, "pulseaudio has ended");
}

static void kill_server(void)
{
	if (server) {
		kill(server, SIGKILL);
		waitpid(server, NULL, 0);
	}
	server = 0;
}

/* Keeps PulseAudio's programs away from the user's server, files, display and message bus. */
static void set_up_place(void)
{
	static const char *const folders[] = { "HOME", "XDG_CONFIG_HOME", "PULSE_RUNTIME_PATH",
					       "PULSE_STATE_PATH" };

	rehome_set_up();
	rehome_up_with_short_timers("");
	for (size_t i = 0; i < sizeof(folders) / sizeof(folders[0]); i++)
		setenv(folders[i], rehome_place, 1);
	unsetenv("DISPLAY");
	setenv("DBUS_SESSION_BUS_ADDRESS", "unix:path=/nonexistent", 1);
	setenv("PULSE_SINK", "ear", 1);
	setenv("PULSE_SOURCE", "mouth.monitor", 1);
	snprintf(server_variable, sizeof(server_variable), "PULSE_SERVER=unix:%s/sound",
		 rehome_place);
	putenv(server_variable);
}

static void set_up(void)
{
	char script[500];

	set_up_place();
	if (number_from("command -v pulseaudio >&2 && command -v parec >&2 && echo 1") < 0)
		suite_skip("this test needs pulseaudio and pulseaudio-utils");
	snprintf(script, sizeof(script),
		 "load-module module-null-sink sink_name=ear rate=8000 channels=1 norewinds=1\n"
		 "load-module module-null-sink sink_name=mouth rate=8000 channels=1 norewinds=1\n"
		 "load-module module-sine sink=mouth frequency=700\n"
		 "load-module module-native-protocol-unix socket=%s/sound auth-anonymous=1\n",
		 rehome_place);
	rehome_write("server.pa", script);
	start_server();
	ck_assert_int_eq(rehome_run("phone 1002 play --tone %d", PHONE_HZ), 0);
	softphone_begin(&t, server_variable);
}

static void tear_down(void)
{
	kill_server();
	rehome_tear_down();
}

/* ---- listening ------------------------------------------------------------------------------ */

static bool has_tone(const int16_t samples[TONE_WINDOW], uint32_t hz)
{
	const struct tone_analysis found = tone_analyze(samples);

	for (size_t i = 0; i < found.n; i++)
		if (found.hz[i] == hz)
			return true;
	return false;
}

static void user_hears(uint32_t hz)
{
	int16_t samples[TONE_WINDOW] = { 0 };
	pid_t pid;
	FILE *ear = start_reading("exec parec --device=ear.monitor --format=s16ne --rate=8000 "
				  "--channels=1 --latency-msec=50",
				  &pid);

	for (int i = 0; !has_tone(samples, hz); i++)
		ck_assert_msg(i < ATTEMPTS && fread(samples, sizeof(samples), 1, ear) == 1,
			      "the speaker does not play %u Hz", hz);
	kill(pid, SIGKILL);
	waitpid(pid, NULL, 0);
	ck_assert_int_eq(fclose(ear), 0);
}

static void both_hear(void)
{
	user_hears(PHONE_HZ);
	rehome_until(0, "phone 1002 audio", "tone 700 Hz");
}

/* Its packets arrive, and are silent. */
static void phone_hears_silence(void)
{
	for (int i = 0; rehome_run("phone 1002 audio") != 0 || !rehome_said("level 0%") ||
			rehome_said("received 0 ");
	     rehome_pause(i++))
		ck_assert_msg(i < ATTEMPTS, "%s", rehome_output);
}

static void microphone_closes(void)
{
	for (int i = 0; microphone() >= 0; rehome_pause(i++))
		ck_assert_msg(i < ATTEMPTS, "the microphone stays open");
}

static void call_phone(void)
{
	terminal_type(&t, "1002\n");
	rehome_press(2, "answer");
	terminal_draws(&t, "h hold");
}

/* ---- the tests ------------------------------------------------------------------------------ */

START_TEST(app_08_a_tone_goes_each_way_while_the_ctimanager_and_the_callmanager_fail)
{
	long speaker_before;
	long microphone_before;

	call_phone();
	both_hear();
	rehome_talk(2);
	speaker_before = speaker();
	microphone_before = microphone();
	ck_assert(speaker_before >= 0 && microphone_before >= 0);
	ck_assert_int_eq(rehome_run("kill ccm1:ctimanager"), 0);
	terminal_draws(&t, "the call with 1002 is back");
	both_hear();
	ck_assert_int_eq(rehome_run("kill ccm1:callmanager"), 0);
	terminal_draws(&t, "voice only");
	terminal_draws(&t, "in service at node 2");
	both_hear();
	rehome_says("lost 0,");
	ck_assert_int_eq(speaker(), speaker_before);
	ck_assert_int_eq(microphone(), microphone_before);
	terminal_type(&t, "x");
	microphone_closes();
	softphone_quit(&t);
}
END_TEST

START_TEST(app_02_the_microphone_is_closed_while_ringing_muted_or_on_hold)
{
	rehome_press(2, "call 6001");
	user_hears(RING_HZ);
	ck_assert_int_eq(microphone(), -1);
	terminal_type(&t, "a");
	both_hear();
	terminal_draws(&t, "mic [#");
	terminal_draws(&t, "speaker [#");
	terminal_type(&t, "m");
	terminal_draws(&t, "mic muted");
	microphone_closes();
	phone_hears_silence();
	terminal_type(&t, "m");
	both_hear();
	terminal_type(&t, "h");
	microphone_closes();
	terminal_type(&t, "c1003\n");
	user_hears(RINGBACK_HZ);
	ck_assert_int_eq(microphone(), -1);
	terminal_type(&t, "x");
	terminal_draws(&t, "h retrieve");
	terminal_type(&t, "h");
	both_hear();
	softphone_quit(&t);
}
END_TEST

/* The tone is short, so the number is dialed until it is heard. */
START_TEST(app_02_a_call_that_fails_is_followed_by_a_tone)
{
	const pid_t caller = start("while printf 'c1999\\n'; do sleep 0.5; done", t.fd);

	user_hears(REORDER_HZ);
	kill(caller, SIGKILL);
	waitpid(caller, NULL, 0);
	softphone_quit(&t);
}
END_TEST

START_TEST(app_02_a_call_that_another_application_answers_begins_muted)
{
	ck_assert_msg(rehome_run("start-app other --user ivr") == 0, "%s", rehome_output);
	for (int i = 0; rehome_run("app other open CTIP_6001 --media watch") != 0;
	     rehome_pause(i++))
		ck_assert_msg(i < ATTEMPTS, "%s", rehome_output);
	rehome_press(2, "call 6001");
	for (int i = 0; rehome_run("app other answer CTIP_6001") != 0; rehome_pause(i++))
		ck_assert_msg(i < ATTEMPTS, "%s", rehome_output);
	terminal_draws(&t, "mic muted");
	user_hears(PHONE_HZ);
	ck_assert_int_eq(microphone(), -1);
	terminal_type(&t, "m");
	both_hear();
	softphone_quit(&t);
}
END_TEST

START_TEST(app_02_a_call_outlasts_a_sound_server_that_hangs_and_dies)
{
	call_phone();
	both_hear();
	kill(server, SIGSTOP);
	terminal_type(&t, "h");
	terminal_draws(&t, "h retrieve");
	terminal_type(&t, "h");
	terminal_draws(&t, "h hold");
	phone_hears_silence();
	kill_server();
	terminal_draws(&t, "no sound: ");
	start_server();
	both_hear();
	kill(server, SIGSTOP);
	softphone_quit(&t);
}
END_TEST

START_TEST(app_02_without_a_server_or_the_library_it_says_so_and_makes_calls)
{
	char variable[100];

	rehome_write("libpulse.so.0", "");
	snprintf(variable, sizeof(variable), "LD_LIBRARY_PATH=%s", rehome_place);
	softphone_begin(&t, _i ? variable : NULL);
	terminal_draws(&t, _i ? "no sound: libpulse is not installed" : "no sound: Connection");
	call_phone();
	rehome_talk(2);
	rehome_until(0, "phone 1002 audio", "no RTP stream is open");
	softphone_quit(&t);
}
END_TEST

/* A sound server that accepts connections and never answers. */
static int listen_as_server(void)
{
	struct sockaddr_un address = { .sun_family = AF_UNIX };
	const int fd = socket(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC | SOCK_NONBLOCK, 0);

	snprintf(address.sun_path, sizeof(address.sun_path), "%s/sound", rehome_place);
	ck_assert_int_eq(bind(fd, (struct sockaddr *)&address, sizeof(address)), 0);
	ck_assert_int_eq(listen(fd, 8), 0);
	return fd;
}

START_TEST(app_02_softphones_of_scenarios_and_topologies_never_reach_the_sound_server)
{
	const int fd = listen_as_server();

	rehome_write(
		"calls.lua",
		"local c = cluster [[ return { nodes = { 'ccm1' }, groups = { g = { 'ccm1' } },\n"
		" pools = { p = 'g' }, ports = { { 'CTIP_6001', count = 3, dn = '6001' } },\n"
		" users = { u = { password = 'u', groups = { 'Standard CTI Enabled' },\n"
		"  devices = { 'CTIP_6001', 'CTIP_6002', 'CTIP_6003' } } },\n"
		" apps = { a = { kind = 'softphone', user = 'u', ctimanagers = { 'ccm1' },\n"
		"  config = { device = 'CTIP_6001' } } } } ]]\n"
		"local m = mark()\n"
		"local b = c:app('b', { kind = 'softphone', ctimanagers = { 'ccm1' },\n"
		" user = 'u', config = { device = "
		"'CTIP_6002' } })\n"
		"local x = c:spawn { user = 'u', env = { TERM = 'xterm' }, cmd = { 'script', "
		"'-qc',\n"
		" 'exec softphone --set device=CTIP_6003', '/dev/null' } }\n"
		"expect(x, 'Shown', { text = 'no sound: a scenario has started this softphone' },\n"
		" from(m), within '120s')\n"
		"expect(b, 'LineInService', from(m), within '120s')\n"
		"b:call '6001'\n"
		"expect(b, 'Shown', { text = 'it rings at 6001' }, from(m), within '120s')\n"
		"c:app 'a':answer()\n"
		"expect(b, 'Shown', { text = 'connected with 6001' }, from(m), within '120s')\n");
	ck_assert_msg(rehome_run("run %s/calls.lua --host=real --allow-spawn --no-report",
				 rehome_place) == 0,
		      "%.3000s", rehome_output);
	ck_assert(accept4(fd, NULL, NULL, SOCK_CLOEXEC) < 0 && errno == EAGAIN);

	/* The user's own does reach it, and makes calls without an answer from it. */
	softphone_begin(&t, server_variable);
	call_phone();
	for (int i = 0; accept4(fd, NULL, NULL, SOCK_CLOEXEC) < 0; rehome_pause(i++))
		ck_assert_int_lt(i, ATTEMPTS);
	softphone_quit(&t);
}
END_TEST

#define CASE(test) SUITE_CASE_WITH(test, set_up, tear_down)

int main(int argc, char **argv)
{
	const struct suite_case cases[] = {
		CASE(app_08_a_tone_goes_each_way_while_the_ctimanager_and_the_callmanager_fail),
		CASE(app_02_the_microphone_is_closed_while_ringing_muted_or_on_hold),
		CASE(app_02_a_call_that_fails_is_followed_by_a_tone),
		CASE(app_02_a_call_that_another_application_answers_begins_muted),
		CASE(app_02_a_call_outlasts_a_sound_server_that_hangs_and_dies),
		{ .name = "app_02_without_a_server_or_the_library_it_says_so_and_makes_calls",
		  .test = app_02_without_a_server_or_the_library_it_says_so_and_makes_calls,
		  .setup = set_up_place,
		  .teardown = tear_down,
		  .loop_to = 2 },
		SUITE_CASE_WITH(
			app_02_softphones_of_scenarios_and_topologies_never_reach_the_sound_server,
			set_up_place, tear_down),
	};

	return suite_main(argc, argv, "e2e/test_softphone_sound", cases,
			  sizeof(cases) / sizeof(cases[0]));
}
