/* rehome up --listen, with the cluster in one network namespace and its clients in another. */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>
#include <unistd.h>

#include "tests/lib/rehome.h"
#include "tests/lib/sip_client.h"
#include "tests/lib/suite.h"

#define FIRST  "192.0.2.1"
#define SECOND "192.0.2.2"
#define FAR    "192.0.2.100"

static struct sip_client client;

static void set_up(void)
{
	sip_client_require("sipp");
	network_isolate();
	network_join(FIRST " " SECOND, FAR);
	rehome_set_up();
}

/* The word that follows the text in the output of the last command. */
static void word_after(const char *text, char word[64])
{
	rehome_says(text);
	ck_assert_int_eq(sscanf(strstr(rehome_output, text) + strlen(text), "%63s", word), 1);
}

/* Lists the sockets that are not on loopback as "tcp ADDRESS", sorted. */
static void list_public_sockets(void)
{
	sip_client_start(&client, "ss",
			 "ss -Hlntu | awk '$5 !~ /^127\\./ { print $1, $5 }' | LC_ALL=C sort");
	sip_client_finish(&client);
}

static bool far_phone_registers(const char *server, const char *password)
{
	network_go_far();
	sipp_start(&client, "register", FAR,
		   "-sf $SIPP/register.xml -m 1 -p 5060 -s 2001 -au 2001 -ap %s %s", password,
		   server);
	network_go_near();
	return sip_client_succeeds(&client);
}

/* Verifies the certificate, and leaves the status and the body in rehome_output. */
static void far_client_gets(const char *server, const char *credentials)
{
	rehome_write("get.py",
		     "import base64, http.client, ssl, sys\n"
		     "context = ssl.create_default_context(cafile='rehome/rehome/ca.pem')\n"
		     "c = http.client.HTTPSConnection(sys.argv[1], context=context)\n"
		     "basic = base64.b64encode(sys.argv[2].encode()).decode()\n"
		     "c.request('GET', '/axl/', headers={'Authorization': 'Basic ' + basic})\n"
		     "r = c.getresponse()\n"
		     "print('status', r.status, r.read().decode())\n");
	network_go_far();
	sip_client_start(&client, "https", "python3 get.py %s %s", server, credentials);
	network_go_near();
	sip_client_finish(&client);
}

static const struct {
	const char *listen, *sip, *https, *sockets;
} layouts[] = {
	{ FIRST, FIRST ":5062", FIRST ":8444",
	  "tcp " FIRST ":5060\ntcp " FIRST ":5062\ntcp " FIRST ":8022\ntcp " FIRST ":8023\n"
	  "tcp " FIRST ":8443\ntcp " FIRST ":8444\n"
	  "udp " FIRST ":5060\nudp " FIRST ":5062\n" },
	{ FIRST "," SECOND, SECOND ":5060", SECOND ":8443",
	  "tcp " FIRST ":5060\ntcp " FIRST ":8022\ntcp " FIRST ":8443\n"
	  "tcp " SECOND ":5060\ntcp " SECOND ":8022\ntcp " SECOND ":8443\n"
	  "udp " FIRST ":5060\nudp " SECOND ":5060\n" },
};

START_TEST(another_machine_reaches_sip_rtp_https_and_ssh_and_nothing_else)
{
	char password[64], credentials[100] = "RehomeAdmin:";
	int sink;

	ck_assert_msg(rehome_run("up sip-lab --management --random-passwords --listen %s",
				 layouts[_i].listen) == 0,
		      "%s", rehome_output);
	rehome_says(layouts[_i].sip);
	word_after("the digest password of 2001 is ", password);
	ck_assert_msg(!rehome_said("(as set)"), "%s", rehome_output);
	ck_assert_msg(far_phone_registers(layouts[_i].sip, password), "%s", rehome_output);
	list_public_sockets();
	ck_assert_str_eq(rehome_output, layouts[_i].sockets);
	ck_assert_int_eq(rehome_run("status --json"), 0);
	rehome_says(",\"listen\":\"" FIRST);

	network_go_far();
	sink = rtp_sink_open(FAR, 40000);
	sipp_start(&client, "call", FAR,
		   "-sf $SIPP/delayed-offer.xml -m 1 -p 5060 -key rtp 40000 -s 1002 -trace_msg "
		   "-message_file messages %s",
		   layouts[_i].sip);
	network_go_near();
	ck_assert_ptr_nonnull(strstr(rtp_sink_await(sink, 8), FIRST ":"));
	rehome_press(2, "hangup");
	sip_client_finish(&client);
	ck_assert(rehome_wrote("messages", "c=IN IP4 " FIRST "\r\n"));
	ck_assert(!rehome_wrote("messages", "127.1.0."));

	ck_assert_int_eq(rehome_run("env ccm2"), 0);
	word_after("AXL_PASSWORD=", credentials + strlen(credentials));
	far_client_gets(layouts[_i].https, credentials);
	rehome_says("status 200");
}
END_TEST

START_TEST(default_passwords_are_refused_at_the_start_and_later)
{
	ck_assert_int_eq(rehome_run("up sip-lab --listen " FIRST), 2);
	rehome_tells(
		(const char *[]){ "2001 (digest), 2002 (digest), aa", "--random-passwords", NULL });
	ck_assert_int_eq(
		rehome_run("up sip-lab --listen " FIRST " --random-passwords --management"), 0);
	ck_assert_int_eq(rehome_run("admin change applicationuser aa --password aa"), 2);
	rehome_says("refused while the cluster runs with --listen");
	ck_assert_int_eq(rehome_run("admin change enduser 2001 --digest-password 2001"), 2);
	rehome_says("refused while the cluster runs with --listen");

	/* A program that opens the database file does not know about --listen. */
	ck_assert_int_eq(rehome_run("admin --database %s/rehome/rehome/cluster.db change enduser "
				    "2001 --password 2001 --digest-password 2001",
				    rehome_place),
			 0);
	ck_assert_int_eq(rehome_run("poke"), 0);
	far_client_gets(FIRST ":8443", "2001:2001");
	rehome_tells((const char *[]){ "status 401", "Set another with 'rehome admin", NULL });
	do
		ck_assert(!far_phone_registers(FIRST, "2001"));
	while (rehome_run("why 2001") != 0 || !rehome_said("--digest-password"));
}
END_TEST

START_TEST(without_listen_nothing_leaves_loopback)
{
	char byte;
	int trunk, media;

	network_go_far();
	trunk = rtp_sink_open(FAR, 5060);
	network_go_near();
	ck_assert_int_eq(rehome_run("up sip-lab --management"), 0);

	/* The kernel would deliver this RTP, because the address is one of the same machine. */
	media = rtp_sink_open(FIRST, 40000);
	sipp_start(&client, "call", "127.1.0.90",
		   "-sf $SIPP/delayed-offer.xml -m 1 -p 5060 -mi " FIRST
		   " -key rtp 40000 -s 1002 127.1.0.1");
	rehome_until(0, "alarms", "OutsideAddressRefused: %[IPAddress=" FIRST "][Port=40000]");
	rehome_press(2, "hangup");
	sip_client_finish(&client);
	ck_assert_int_eq(recv(media, &byte, 1, MSG_DONTWAIT), -1);
	close(media);

	ck_assert_msg(rehome_run("admin change siptrunk lab-trunk --destinations " FAR) == 0, "%s",
		      rehome_output);
	rehome_until(-1, "why lab-trunk", "start the cluster with --listen");
	ck_assert_int_eq(rehome_run("phone 1001 call 94711"), 0);
	rehome_until(0, "alarms", "RouteListExhausted");
	ck_assert_int_eq(recv(trunk, &byte, 1, MSG_DONTWAIT), -1);
	list_public_sockets();
	ck_assert_str_eq(rehome_output, "");
}
END_TEST

START_TEST(a_wrong_address_is_explained)
{
	static const char *const wrong[][2] = {
		{ FAR, "is not an address of this machine" },
		{ "0.0.0.0", "give the address that phones will use" },
		{ FIRST ":5060", "without a port" },
		{ FIRST "," SECOND "," FAR, "3 addresses for 2 nodes" },
		{ SECOND, "Address already in use" },
	};

	rtp_sink_open(SECOND, 5062);
	for (size_t i = 0; i < sizeof(wrong) / sizeof(wrong[0]); i++) {
		ck_assert_int_eq(rehome_run("up sip-lab --listen %s", wrong[i][0]), 2);
		rehome_says(wrong[i][1]);
	}
}
END_TEST

/* serve starts a server. fetch writes its certificate and its page's status to a file. */
static const char pages[] = "server=\n"
			    "trap '[ -z \"$server\" ] || { kill $server; wait; }' EXIT\n"
			    "serve() {\n"
			    "	: >out; \"$program\" \"$@\" --port 8099 >out & server=$!\n"
			    "	until grep -q :// out; do kill -0 $server; sleep 0.05; done\n"
			    "}\n"
			    "stop() { kill $server; wait $server; server=; }\n"
			    "fetch() {\n"
			    "	python3 -c 'import http.client, ssl\n"
			    "c = http.client.HTTPSConnection(\"" FIRST
			    ":8099\", context=ssl._create_unverified_context())\n"
			    "c.request(\"GET\", \"/\")\n"
			    "print(c.sock.getpeercert(True).hex(), c.getresponse().status)' >$1\n"
			    "	grep -q ' 200$' $1\n"
			    "}\n";

START_TEST(the_console_and_a_class_use_https_on_any_address_but_loopback)
{
	rehome_script(pages,
		      "serve console --host=virtual --listen " FIRST "\n"
		      "grep -q 'https://" FIRST ":8099/#' out; fetch page; stop\n"
		      "serve console --host=virtual --listen 0.0.0.0; fetch page; stop\n"
		      "serve console --host=virtual --listen 127.0.0.2; grep -q http:// out; stop\n"
		      "serve class 1 --memory 8000 --listen " FIRST "\n"
		      "grep -q '^teacher: *https://' out; fetch first; stop\n"
		      "serve class 1 --memory 8000 --listen " FIRST "; fetch resumed; stop\n"
		      "cmp first resumed\n");
}
END_TEST

int main(int argc, char **argv)
{
	struct suite_case cases[] = {
#define CASE(t) SUITE_CASE_WITH(t, set_up, rehome_tear_down)
		CASE(another_machine_reaches_sip_rtp_https_and_ssh_and_nothing_else),
		CASE(default_passwords_are_refused_at_the_start_and_later),
		CASE(without_listen_nothing_leaves_loopback),
		CASE(a_wrong_address_is_explained),
		CASE(the_console_and_a_class_use_https_on_any_address_but_loopback),
	};

	cases[0].loop_to = sizeof(layouts) / sizeof(layouts[0]);
	return suite_main(argc, argv, "e2e/test_listen", cases, sizeof(cases) / sizeof(cases[0]));
}
