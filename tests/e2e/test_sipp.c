/* sipp as a phone and as the far end of sip-lab's trunk. tshark judges the traffic of each case. */
#include <string.h>

#include "tests/lib/rehome.h"
#include "tests/lib/sip_client.h"
#include "tests/lib/suite.h"

#define CCM1  "127.1.0.1"
#define CCM2  "127.1.0.2"
#define PHONE "127.1.1.1"
#define TRUNK "127.1.0.90"

static struct sip_client sipp, other;

static void set_up(void)
{
	sip_client_require("sipp");
	sip_client_require("tshark");
	network_isolate();
	rehome_set_up();
	ck_assert_msg(rehome_run("up sip-lab") == 0, "%s", rehome_output);
}

static void check_capture(void)
{
	ck_assert_msg(rehome_run("pcap %s/sip.pcap", rehome_place) == 0, "%s", rehome_output);
	tshark_accepts("sip.pcap");
}

static bool registers(const char *ip, const char *number, const char *password,
		      const char *transport)
{
	sipp_start(&sipp, "register", ip,
		   "-sf $SIPP/register.xml -m 1 -p 5060 -t %s -s %s -au %s -ap %s " CCM1, transport,
		   number, number, password);
	return sip_client_succeeds(&sipp);
}

START_TEST(sipp_registers_with_digest_over_udp_and_tcp)
{
	ck_assert(!registers(PHONE, "2001", "wrong", "u1"));
	ck_assert_msg(registers(PHONE, "2001", "2001", "u1"), "%s", rehome_output);
	ck_assert_msg(registers("127.1.1.2", "2002", "2002", "t1"), "%s", rehome_output);
	rehome_until(0, "why 2001", PHONE ":5060");
	check_capture();
	tshark("sip.pcap", "sip.Status-Code == 200", "ip.proto ip.dst");
	ck_assert_str_eq(rehome_output, "17\t" PHONE "\n6\t127.1.1.2\n");

	ck_assert_int_eq(rehome_run("trace ccm1:callmanager"), 0);
	rehome_tells((const char *[]){
		"Incoming SIP UDP message size ",
		" from " PHONE ":[5060]:\n[1,NET]\nREGISTER sip:" CCM1 " SIP/2.0\nVia: ",
		"Outgoing SIP UDP message to " PHONE ":[5060]:\n[2,NET]\nSIP/2.0 401 ",
		"Incoming SIP TCP message from 127.1.1.2 on port ", NULL });
}
END_TEST

START_TEST(sipp_cancels_a_call_and_makes_one_with_a_delayed_offer)
{
	const int sink = rtp_sink_open(TRUNK, 40000);

	sipp_start(&sipp, "cancel", TRUNK, "-sf $SIPP/cancel.xml -m 1 -p 5060 -t t1 -s 1001 " CCM1);
	sip_client_finish(&sipp);
	sipp_start(&sipp, "delayed", TRUNK,
		   "-sf $SIPP/delayed-offer.xml -m 1 -p 5060 -key rtp 40000 -s 1002 " CCM2);
	ck_assert_ptr_nonnull(strstr(rtp_sink_await(sink, 8), "127.1.0.101:"));
	rehome_press(2, "hangup");
	sip_client_finish(&sipp);
	check_capture();
	ck_assert_uint_eq(tshark("sip.pcap", "sip.Status-Code == 487", "frame.number"), 1);
}
END_TEST

START_TEST(sipp_repeats_a_call_after_422_on_a_trunk_and_on_a_line)
{
	ck_assert_msg(registers(PHONE, "2001", "2001", "u1"), "%s", rehome_output);
	for (int line = 0; line < 2; line++) {
		sipp_start(&sipp, "min-se", line ? PHONE : TRUNK,
			   "-sf $SIPP/min-se.xml -m 1 -p 5060 -key from %s -s 1001 " CCM1,
			   line ? "2001" : "5550100");
		sip_client_finish(&sipp);
	}
	check_capture();
	tshark("sip.pcap", "sip.Status-Code == 422", "ip.dst sip.Min-SE");
	ck_assert_str_eq(rehome_output, TRUNK "\t1800\n" PHONE "\t1800\n");
}
END_TEST

START_TEST(a_simulated_phone_calls_sipp_over_the_trunk)
{
	sipp_start(&sipp, "uas", TRUNK, "-sn uas -p 5060 -rtp_echo");
	ck_assert_int_eq(rehome_run("phone 1001 call 94711"), 0);
	rehome_talk(1); /* it hears its own echo */
	check_capture();
	tshark("sip.pcap", "sip.Method == \"INVITE\"", "sip.r-uri.user sip.from.user");
	rehome_says("4711\t1001\n");
}
END_TEST

/* The attendant's devices are on ccm1, and the calls arrive at ccm2. */
START_TEST(trunk_calls_reach_an_application_before_and_after_a_failover)
{
	const int sink = rtp_sink_open(TRUNK, 40000);

	rehome_until(0, "why CTIP_6004", "on ccm1 since");
	sipp_start(&other, "long", TRUNK,
		   "-sf $SIPP/delayed-offer.xml -m 1 -p 5070 -key rtp 40000 -s 5000 " CCM2);
	rtp_sink_await(sink, 8);
	sipp_start(&sipp, "before", TRUNK, "-sn uac -m 3 -l 1 -r 100 -p 5060 -s 5000 " CCM2);
	sip_client_finish(&sipp);

	ck_assert_int_eq(rehome_run("kill ccm1"), 0);
	rehome_until(0, "why CTIRP_5000", "on ccm2 since");
	rehome_until(0, "why CTIP_6004", "on ccm2 since");
	sipp_start(&sipp, "after", TRUNK, "-sn uac -m 3 -l 1 -r 100 -p 5060 -s 5000 " CCM2);
	sip_client_finish(&sipp);
	check_capture();
	/* The long call is preserved: the cluster has ended no call. */
	ck_assert_uint_eq(tshark("sip.pcap", "sip.Method == \"BYE\" && ip.src == " CCM2, "ip.dst"),
			  0);
}
END_TEST

int main(int argc, char **argv)
{
	const struct suite_case cases[] = {
#define CASE(t) SUITE_CASE_WITH(t, set_up, rehome_tear_down)
		CASE(sipp_registers_with_digest_over_udp_and_tcp),
		CASE(sipp_cancels_a_call_and_makes_one_with_a_delayed_offer),
		CASE(sipp_repeats_a_call_after_422_on_a_trunk_and_on_a_line),
		CASE(a_simulated_phone_calls_sipp_over_the_trunk),
		CASE(trunk_calls_reach_an_application_before_and_after_a_failover),
	};

	return suite_main(argc, argv, "e2e/test_sipp", cases, sizeof(cases) / sizeof(cases[0]));
}
