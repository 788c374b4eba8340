/* What a run with SIP leaves behind, on both backends: its capture, its ladder and its replay. */
#include <stdio.h>
#include <stdlib.h>
#include <unistd.h>

#include "tests/lib/rehome.h"
#include "tests/lib/sip_client.h"
#include "tests/lib/suite.h"

static const char topology[] =
	"return { nodes = { 'ccm1' }, groups = { g = { 'ccm1' } }, pools = { devices = 'g' },\n"
	"phones = { { 'SEP000000002001', dn = '2001', digest_user = 'u', digest_password = 'p' } "
	"},\n"
	"sip_trunks = { { 'pstn', destinations = { '127.c.0.90' }, transport = 'tcp' } },\n"
	"route_patterns = { { '9XXX', trunk = 'pstn' } } }\n";

/* The CallManager connects to the trunk itself, and sends the INVITE before the connection is up. */
static const char scenario[] = "local c = cluster '%s/lab.lua'\n"
			       "local a = c:outside '2001'\n"
			       "local far = c:outside('pstn', { respond = 'answer' })\n"
			       "a:call '9123'\n"
			       "expect(a, 'OutsideCall', { state = 'Connected' }, within '10s')\n"
			       "c:cut('ccm1', '2001', { one_way = true })\n"
			       "far:hangup()\n"
			       "expect(far, 'OutsideCall', { state = 'Ended' }, within '10s')\n"
			       "never(a, 'OutsideCall', { state = 'Ended' }, within '100ms')\n"
			       "c:heal('ccm1', '2001')\n"
			       "expect(a, 'OutsideCall', { state = 'Ended' }, within '20s')\n";

START_TEST(a_bundle_with_sip_is_replayed_drawn_and_exported)
{
	static const char *const drawn[] = { ">SEP000000002001</text>", ">pstn</text>",
					     "200 OK (INVITE)", ", not sent" };
	const char *host = _i ? "real" : "virtual";
	char text[sizeof(scenario) + 100], bundle[100];

	sip_client_require("tshark");
	snprintf(text, sizeof(text), scenario, rehome_place);
	snprintf(bundle, sizeof(bundle), "%s/call-%s-1", rehome_place, host);
	rehome_write("lab.lua", topology);
	rehome_write("call.lua", text);
	ck_assert_msg(rehome_run("run %s/call.lua --host=%s --report %s", rehome_place, host,
				 rehome_place) == 0,
		      "%s", rehome_output);

	ck_assert_msg(rehome_run("replay %s", bundle) == 0, "%s", rehome_output);
	rehome_says("as recorded");

	ck_assert_int_eq(rehome_run("pcap %s/sip.pcap --bundle %s", rehome_place, bundle), 0);
	tshark_accepts("sip.pcap");
	tshark("sip.pcap", "tcp.flags == 2 || (tcp && sip.Method)", "tcp.dstport sip.Method");
	rehome_tells((const char *[]){ "5060\t\n5060\tINVITE\n5060\tACK\n", "\tBYE\n", NULL });
	/* What the cut has dropped is not in the capture. */
	tshark("sip.pcap", "udp && sip.Method == \"BYE\"", "frame.time_delta");
	ck_assert_msg(strtod(rehome_output, NULL) > 0.1, "%s", rehome_output);

	ck_assert_int_eq(rehome_run("ladder %s --from 1ms --rows 100 --svg %s/ladder.svg", bundle,
				    rehome_place),
			 0);
	for (size_t i = 0; i < sizeof(drawn) / sizeof(drawn[0]); i++)
		ck_assert_msg(rehome_wrote("ladder.svg", drawn[i]), "the ladder lacks %s",
			      drawn[i]);
	ck_assert_msg(!rehome_wrote("ladder.svg", ">127."), "a peer has no name");
}
END_TEST

START_TEST(a_built_in_application_does_not_spoil_the_replay)
{
	ck_assert_msg(rehome_run("run sim/scenarios/outside/cut.lua --host=real --report %s",
				 rehome_place) == 0,
		      "%s", rehome_output);
	ck_assert_msg(rehome_run("replay %s/cut-real-1", rehome_place) == 0, "%s", rehome_output);
	rehome_says("not replayed: built-in application");
}
END_TEST

START_TEST(wrong_arguments_are_explained)
{
	ck_assert_int_eq(rehome_run("pcap %s/x.pcap --bundle %s", rehome_place, rehome_place), 2);
	rehome_says("has no event logs");
	ck_assert_msg(rehome_run("up sip-lab") == 0, "%s", rehome_output);
	rehome_tells((const char *[]){ "sipp -sn uac ", " -mi 127.", " -ci 127.", "sipp -sn uas ",
				       " -mi 127.", " -ci 127.", NULL });
	ck_assert_int_eq(rehome_run("cut ccm1 2001"), 2);
	rehome_says("SEP000000002001 has no known address");
	ck_assert_int_eq(rehome_run("cut lab-trunk outside"), 2);
	rehome_says("make one side a node or a program");
	ck_assert_int_eq(rehome_run("cut ccm1 1001"), 2);
	rehome_says("there is no target '1001'");
	ck_assert_int_eq(rehome_run("cut ccm1 lab-trunk"), 0);
	ck_assert_int_eq(rehome_run("why lab-trnuk"), 2);
	rehome_says("did you mean 'lab-trunk'?");
	ck_assert_int_eq(rehome_run("why lab-group"), 2);
	rehome_says("is a route group");
}
END_TEST

static void isolated(void)
{
	network_isolate();
	rehome_set_up();
}

START_TEST(a_sip_port_that_is_in_use_is_reported)
{
	static const char *const commands[] = { "up sip-lab", "status", "why 2001",
						"why lab-trunk" };
	int taken;

	taken = rtp_sink_open("0.0.0.0", 5060);
	for (size_t i = 0; i < sizeof(commands) / sizeof(commands[0]); i++) {
		ck_assert_msg(rehome_run("%s", commands[i]) == 0, "%s", rehome_output);
		rehome_says("ccm2 cannot open its SIP port 127.");
		rehome_says(".0.2:5060: Address already in use");
	}
	close(taken);
}
END_TEST

START_TEST(a_call_from_an_unknown_address_is_explained)
{
	static struct sip_client sipp;

	sip_client_require("sipp");
	ck_assert_msg(rehome_run("up sip-lab") == 0, "%s", rehome_output);
	sipp_start(&sipp, "uac", "127.0.0.1",
		   "-sn uac -m 1 -p 5071 -s 1002 -trace_msg -message_file messages 127.1.0.1");
	ck_assert(!sip_client_succeeds(&sipp));
	ck_assert(rehome_wrote("messages", "127.0.0.1:5071 is not a trunk destination"));
	ck_assert_int_eq(rehome_run("why lab-trunk"), 0);
	rehome_says("ccm1 refused a call from 127.0.0.1:5071 ");
}
END_TEST

int main(int argc, char **argv)
{
	struct suite_case cases[] = {
#define CASE(t) SUITE_CASE_WITH(t, rehome_set_up, rehome_tear_down)
		CASE(a_bundle_with_sip_is_replayed_drawn_and_exported),
		CASE(a_built_in_application_does_not_spoil_the_replay),
		CASE(wrong_arguments_are_explained),
		SUITE_CASE_WITH(a_sip_port_that_is_in_use_is_reported, isolated, rehome_tear_down),
		SUITE_CASE_WITH(a_call_from_an_unknown_address_is_explained, isolated,
				rehome_tear_down),
	};

	cases[0].loop_to = 2;
	return suite_main(argc, argv, "e2e/test_sip_views", cases,
			  sizeof(cases) / sizeof(cases[0]));
}
