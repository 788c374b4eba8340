/* What a cluster with --listen sends to the addresses of its configuration. The carrier is a mock in
 * another network namespace. */
#include <arpa/inet.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>
#include <unistd.h>

#include "tests/lib/rehome.h"
#include "tests/lib/sip_client.h"
#include "tests/lib/suite.h"

#define LAB	"192.0.2.1"
#define CARRIER "192.0.2.10"
#define PBX	"192.0.2.20"
#define MEDIA	"192.0.2.21" /* the PBX's second address, which the cluster does not know */

#define UP	      "up lab.db --listen " LAB
#define ALLOW_CARRIER "rehome allow " CARRIER ":5060 --cluster rehome\n"
#define ALLOW_BACKUP  "rehome allow " CARRIER ":5070 --cluster rehome\n"

static const char topology[] =
	"return { nodes = { 'ccm1' }, groups = { g = { 'ccm1' } }, pools = { p = 'g' },\n"
	"phones = { { 'SEP000000000001', dn = '1001', auto_answer = 'speaker' } },\n"
	"sip_trunks = {\n"
	" { 'carrier', destinations = { '" CARRIER ":5060' }, transport = 'udp', ping = true },\n"
	" { 'backup', destinations = { '" CARRIER ":5070', 'sbc.example.com' } },\n"
	" { 'pbx', destinations = { '" PBX ":5060' }, transport = 'udp' } },\n"
	"route_groups = { { 'out', trunks = { 'carrier', 'backup' }, algorithm = 'top_down' } },\n"
	"route_lists = { { 'list', route_groups = { 'out' } } },\n"
	"route_patterns = { { '911', route_list = 'list' } } }\n";

static struct sip_client client;
static char scenario[PATH_MAX];

static void set_up(void)
{
	network_isolate();
	network_join(LAB, CARRIER " " PBX " " MEDIA);
	rehome_set_up();
	ck_assert_int_eq(chdir(rehome_place), 0);
	rehome_write("lab.lua", topology);
	ck_assert_msg(rehome_run("admin create lab.db --topology lab.lua") == 0, "%s",
		      rehome_output);
}

static int far_udp(const char *ip, unsigned port)
{
	network_go_far();

	const int fd = rtp_sink_open(ip, port);

	network_go_near();
	return fd;
}

static struct sockaddr_in address_of(const char *ip, uint16_t port)
{
	return (struct sockaddr_in){ .sin_family = AF_INET,
				     .sin_port = htons(port),
				     .sin_addr.s_addr = inet_addr(ip) };
}

static int far_listener(const char *ip, uint16_t port)
{
	const struct sockaddr_in here = address_of(ip, port);

	network_go_far();

	const int fd = socket(AF_INET, SOCK_STREAM | SOCK_NONBLOCK | SOCK_CLOEXEC, 0);

	network_go_near();
	ck_assert_int_eq(bind(fd, (const struct sockaddr *)&here, sizeof(here)), 0);
	ck_assert_int_eq(listen(fd, 1), 0);
	return fd;
}

static bool has_datagram(int fd)
{
	char byte;

	return recv(fd, &byte, 1, MSG_DONTWAIT) >= 0;
}

/* Skips other messages, and leaves this one in rehome_output. */
static void receives(int fd, const char *start)
{
	do {
		const ssize_t n = recv(fd, rehome_output, REHOME_OUTPUT - 1, 0);

		ck_assert_msg(n > 0, "no '%s' has arrived", start);
		rehome_output[n] = '\0';
	} while (strncmp(rehome_output, start, strlen(start)) != 0);
}

/* A request of a peer at port 5060 of that address. */
static void request(int fd, const char *from, const char *method, const char *to_tag)
{
	const struct sockaddr_in lab = address_of(LAB, 5060);
	char text[600];
	const int n = snprintf(text, sizeof(text),
			       "%s sip:1001@" LAB " SIP/2.0\r\n"
			       "Via: SIP/2.0/UDP %s:5060;branch=z9hG4bK%s\r\n"
			       "From: <sip:7@%s>;tag=1\r\nTo: <sip:1001@" LAB ">%s\r\n"
			       "Call-ID: 1\r\nCSeq: 1 %s\r\nContact: <sip:7@" CARRIER ">\r\n"
			       "Max-Forwards: 70\r\nContent-Length: 0\r\n\r\n",
			       method, from, method, from, to_tag, method);

	ck_assert_int_eq(sendto(fd, text, (size_t)n, 0, (const struct sockaddr *)&lab, sizeof(lab)),
			 n);
}

static void emergency_call_fails(void)
{
	ck_assert_int_eq(rehome_run("phone 1001 call 911"), 0);
	rehome_until(0, "alarms", "RouteListExhausted");
}

START_TEST(a_destination_gets_nothing_until_it_is_allowed)
{
	const int carrier = far_udp(CARRIER, 5060);
	const int backup = far_listener(CARRIER, 5070);

	ck_assert_int_eq(rehome_run(UP), 0);
	rehome_says(ALLOW_CARRIER);
	rehome_says(ALLOW_BACKUP);
	emergency_call_fails();
	ck_assert(!has_datagram(carrier));
	for (const char *const *command =
		     (const char *[]){ "status", "why carrier", "why 1001", "allow", nullptr };
	     *command; command++)
		rehome_until(-1, *command, ALLOW_CARRIER);
	rehome_until(-1, "why 1001", "carrier had no destination that Rehome");
	ck_assert(!rehome_said("OPTIONS"));

	/* A peer gets its response, but that allows nothing. */
	request(carrier, CARRIER, "OPTIONS", "");
	receives(carrier, "SIP/2.0 200");
	ck_assert_int_eq(rehome_run("reset --trunk carrier"), 0);
	rehome_until(-1, "why carrier", "blocked until you allow it");
	ck_assert(!has_datagram(carrier));

	ck_assert_int_eq(rehome_run("allow " CARRIER ":5060 --cluster rehome"), 0);
	receives(carrier, "OPTIONS ");
	rehome_run("phone 1001 hangup");
	ck_assert_int_eq(rehome_run("phone 1001 call 911"), 0);
	receives(carrier, "INVITE sip:911@" CARRIER);
	ck_assert_int_eq(rehome_run("allow"), 0);
	rehome_tells((const char *[]){ CARRIER ":5060 is allowed", ALLOW_BACKUP, nullptr });
	ck_assert_int_eq(accept(backup, nullptr, nullptr), -1);
}
END_TEST

START_TEST(a_permission_outlasts_a_callmanager_but_not_the_cluster)
{
	const int carrier = far_udp(CARRIER, 5060);

	ck_assert_int_eq(rehome_run(UP), 0);
	ck_assert_int_eq(rehome_run("kill ccm1:callmanager"), 0);
	ck_assert_int_eq(rehome_run("allow " CARRIER), 0);
	ck_assert_int_eq(rehome_run("start ccm1:callmanager"), 0);
	receives(carrier, "OPTIONS ");
	ck_assert_int_eq(rehome_run("down"), 0);
	while (has_datagram(carrier))
		;

	ck_assert_int_eq(rehome_run(UP " --allow " PBX), 0);
	rehome_says(ALLOW_CARRIER);
	ck_assert(!rehome_said("allow " PBX));
	emergency_call_fails();
	ck_assert(!has_datagram(carrier));
}
END_TEST

START_TEST(a_typed_destination_is_allowed_and_one_from_a_file_is_not)
{
	const int imported = far_udp(CARRIER, 5080);
	const int typed = far_udp(CARRIER, 5090);

	ck_assert_int_eq(rehome_run(UP), 0);
	rehome_write("trunks.csv", "name,destinations\ncarrier," CARRIER ":5080\n");
	ck_assert_msg(rehome_run("admin import siptrunk trunks.csv --update") == 0, "%s",
		      rehome_output);
	ck_assert_int_eq(rehome_run("admin change siptrunk carrier --description Mine"), 0);
	rehome_until(-1, "why carrier", "rehome allow " CARRIER ":5080");
	emergency_call_fails();
	ck_assert_int_eq(
		rehome_run("admin change siptrunk carrier --destinations " CARRIER ":5090"), 0);
	receives(typed, "OPTIONS ");
	ck_assert(!has_datagram(imported));
}
END_TEST

static void calls_with_media_at(const char *from, const char *media)
{
	network_go_far();
	sipp_start(&client, "call", from,
		   "-sf '%s' -m 1 -p 5060 -mi %s -key rtp 40000 -s 1001 " LAB, scenario, media);
	network_go_near();
}

static void hang_up(void)
{
	rehome_press(1, "hangup");
	sip_client_finish(&client);
}

static void set_up_sipp(void)
{
	sip_client_require("sipp");
	ck_assert_ptr_nonnull(realpath("tests/interop/sipp/delayed-offer.xml", scenario));
	set_up();
}

START_TEST(a_peer_that_calls_in_has_audio_but_cannot_direct_it_to_a_blocked_address)
{
	static const char *const heard[][2] = { { PBX, MEDIA }, { CARRIER, CARRIER } };
	const int carrier = far_udp(CARRIER, 40000);

	ck_assert_int_eq(rehome_run(UP), 0);
	calls_with_media_at(PBX, CARRIER);
	rehome_until(0, "alarms", "OutsideAddressRefused: %[IPAddress=" CARRIER "][Port=40000]");
	hang_up();
	ck_assert(!has_datagram(carrier));
	close(carrier);
	for (size_t i = 0; i < sizeof(heard) / sizeof(heard[0]); i++) {
		const int sink = far_udp(heard[i][1], 40000);

		calls_with_media_at(heard[i][0], heard[i][1]);
		rtp_sink_await(sink, 8);
		hang_up();
	}
}
END_TEST

/* The Contact of request() is the carrier. The ACK has no answer, so the cluster ends the call. */
START_TEST(a_contact_cannot_direct_requests_to_a_blocked_address)
{
	const int carrier = far_udp(CARRIER, 5060);
	const int pbx = far_udp(PBX, 5060);
	char tag[60];

	ck_assert_int_eq(rehome_run(UP), 0);
	request(pbx, PBX, "INVITE", "");
	receives(pbx, "SIP/2.0 200");
	ck_assert_int_eq(sscanf(strstr(rehome_output, "\nTo: "), "%*[^;]%59s", tag), 1);
	request(pbx, PBX, "ACK", tag);
	receives(pbx, "BYE ");
	ck_assert(!has_datagram(carrier));
}
END_TEST

START_TEST(a_wrong_permission_is_explained_and_changes_nothing)
{
	ck_assert_int_eq(rehome_run("up lab.db --allow " CARRIER), 2);
	rehome_says("--allow requires --listen");
	ck_assert_int_eq(rehome_run(UP " --allow 0.0.0.0"), 2);
	rehome_says("allow each destination by its own address");
	ck_assert_int_eq(rehome_run("up lab.db"), 0);
	ck_assert_int_eq(rehome_run("allow " CARRIER), 2);
	rehome_says("start it with --listen");
	ck_assert_int_eq(rehome_run("down"), 0);
	ck_assert_int_eq(rehome_run(UP), 0);
	ck_assert_int_eq(rehome_run("allow " CARRIER ",sbc.example.com"), 2);
	rehome_says("'sbc.example.com' is not an IPv4 address");
	rehome_until(0, "allow", ALLOW_CARRIER);
}
END_TEST

int main(int argc, char **argv)
{
#define CASE(t, up) SUITE_CASE_WITH(t, up, rehome_tear_down)
	const struct suite_case cases[] = {
		CASE(a_destination_gets_nothing_until_it_is_allowed, set_up),
		CASE(a_permission_outlasts_a_callmanager_but_not_the_cluster, set_up),
		CASE(a_typed_destination_is_allowed_and_one_from_a_file_is_not, set_up),
		CASE(a_peer_that_calls_in_has_audio_but_cannot_direct_it_to_a_blocked_address,
		     set_up_sipp),
		CASE(a_contact_cannot_direct_requests_to_a_blocked_address, set_up),
		CASE(a_wrong_permission_is_explained_and_changes_nothing, set_up),
	};

	return suite_main(argc, argv, "e2e/test_allow", cases, sizeof(cases) / sizeof(cases[0]));
}
