/* Two baresip softphones in sip-lab. Each sends a tone of its own, and the tests listen to what it
 * receives. */
#include <signal.h>

#include "tests/lib/rehome.h"
#include "tests/lib/sip_client.h"
#include "tests/lib/sip_client_private.h"
#include "tests/lib/suite.h"

#define CCM1 "127.1.0.1"
#define CCM2 "127.1.0.2"

enum { ALICE_HZ = 700, BOB_HZ = 1100, MOMENT_MS = 200 };

static struct sip_client alice, bob;

static void set_up(void)
{
	sip_client_require("baresip");
	sip_client_require("tshark");
	network_isolate();
	rehome_set_up();
	ck_assert_msg(rehome_run("up sip-lab") == 0, "%s", rehome_output);
	baresip_start(&alice, &(struct baresip){ .user = "2001",
						 .ip = "127.1.1.1",
						 .server = CCM1,
						 .tone_hz = ALICE_HZ });
	baresip_start(&bob, &(struct baresip){ .user = "2002",
					       .ip = "127.1.1.2",
					       .server = CCM1,
					       .standby = CCM2,
					       .tone_hz = BOB_HZ,
					       .tcp = true });
}

static void check_capture(void)
{
	ck_assert_msg(rehome_run("pcap %s/sip.pcap", rehome_place) == 0, "%s", rehome_output);
	tshark_accepts("sip.pcap");
}

static void both_hear(unsigned ms)
{
	baresip_hears(&alice, BOB_HZ, ms);
	baresip_hears(&bob, ALICE_HZ, ms);
}

static void alice_calls_bob(void)
{
	baresip_do(&alice, "dial", "2002");
	baresip_await(&alice, "CALL_ESTABLISHED");
	baresip_await(&bob, "CALL_ESTABLISHED");
	both_hear(MOMENT_MS);
}

START_TEST(cal_02_the_tone_continues_after_the_callmanager_is_killed)
{
	pid_t callmanager;

	alice_calls_bob();
	ck_assert_int_eq(rehome_processes("callmanager", "--node=1", &callmanager), 1);
	ck_assert_int_eq(kill(callmanager, SIGKILL), 0);
	rehome_until(0, "why 2002", "on ccm2 since");
	both_hear(1000);
	ck_assert(!baresip_saw(&alice, "CALL_CLOSED") && !baresip_saw(&bob, "CALL_CLOSED"));

	/* Bob's standby registration takes new calls. */
	baresip_do(&bob, "hangup", "");
	rehome_until(0, "why 1001", "on ccm2 since");
	ck_assert_int_eq(rehome_run("phone 1001 call 2002"), 0);
	baresip_await(&bob, "CALL_ESTABLISHED");
	check_capture();
}
END_TEST

START_TEST(baresip_hears_the_attendant_and_dials_an_extension)
{
	rehome_until(0, "why CTIP_6004", "on ccm1 since");
	baresip_do(&alice, "dial", "5000");
	baresip_await(&alice, "CALL_ESTABLISHED");
	baresip_hears(&alice, 0, MOMENT_MS);
	baresip_do(&alice, "sndcode", "2002");
	baresip_await(&bob, "CALL_ESTABLISHED");
	both_hear(MOMENT_MS);
	baresip_do(&bob, "hangup", "");
	baresip_await(&alice, "CALL_CLOSED");
	check_capture();
}
END_TEST

START_TEST(baresip_holds_resumes_and_transfers)
{
	baresip_do(&alice, "dial", "1002");
	baresip_await(&alice, "CALL_ESTABLISHED");
	baresip_hears(&alice, 0, MOMENT_MS);
	baresip_do(&alice, "hold", "");
	rehome_until(0, "why 2001", "ONHOLD");
	baresip_do(&alice, "resume", "");
	/* baresip 1.1 closes its recording when it holds a call, so only its log shows the new stream. */
	if (rehome_wrote("2001.log", "baresip v1.1."))
		for (const time_t began = time(NULL); !rehome_wrote("2001.log", "SSRC changed");)
			sip_client_pause(&alice, began, "the resumed stream");
	else
		baresip_hears(&alice, 0, MOMENT_MS);
	baresip_do(&alice, "hangup", "");
	baresip_await(&alice, "CALL_CLOSED");

	alice_calls_bob();
	baresip_do(&bob, "transfer", "1002");
	baresip_await(&bob, "CALL_CLOSED");
	baresip_hears(&alice, 440, MOMENT_MS);
	rehome_press(2, "hangup");
	baresip_await(&alice, "CALL_CLOSED");
	check_capture();
}
END_TEST

int main(int argc, char **argv)
{
	const struct suite_case cases[] = {
#define CASE(t) SUITE_CASE_WITH(t, set_up, rehome_tear_down)
		CASE(cal_02_the_tone_continues_after_the_callmanager_is_killed),
		CASE(baresip_hears_the_attendant_and_dials_an_extension),
		CASE(baresip_holds_resumes_and_transfers),
	};

	return suite_main(argc, argv, "e2e/test_baresip", cases, sizeof(cases) / sizeof(cases[0]));
}
