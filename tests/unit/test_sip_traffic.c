/* SIP messages as traces and ladders get them from a record. */
#include <stdlib.h>
#include <string.h>

#include "common/base/prng.h"
#include "common/msg/messages.h"
#include "sdl/program.h"
#include "sdl/view/sip_traffic.h"
#include "tests/lib/suite.h"

static struct sdl_sip_traffic *traffic;
static char seen[4000];
static struct sdl_text text;

static void note_title(void *arg, const struct sdl_sip_message *m)
{
	(void)arg;
	sdl_sip_put_title(&text, m);
	sdl_text_put(&text, ";");
}

static void receive(uint16_t number, uint32_t socket, const char *bytes, size_t len)
{
	struct sdl_record_entry *e = calloc(1, sizeof(*e) + len + 100);
	SocketEvent event;

	ck_assert_ptr_nonnull(e);
	sdl_flow_to_event(&(struct sdl_flow){ .socket = socket, .tcp = true }, &event);
	event.has_bytes = len > 0;
	event.bytes = (ProtobufCBinaryData){ len, (uint8_t *)(uintptr_t)bytes };
	e->kind = SDL_REC_IN;
	e->number = number;
	e->from.app = SDL_APP_OUTSIDE;
	e->payload_len = (uint32_t)sdl_pack(number, &event, e->payload, len + 100);
	sdl_sip_traffic_next(&traffic, e, note_title, NULL);
	free(e);
}

START_TEST(the_messages_of_a_connection_do_not_depend_on_its_reads)
{
	static const char stream[] = "INVITE sip:1@a SIP/2.0\r\nl: 3\r\n\r\nabc"
				     "SIP/2.0 180 Ringing\r\ncseq : 7 INVITE\r\nl: 0\r\n\r\n"
				     "BYE sip:1@a SIP/2.0\r\nContent-Length: 0\r\n\r\n";
	struct prng prng;

	prng_key(&prng, 1, "test", "reads");
	for (int round = 0; round < 500; round++) {
		text = sdl_text_in(seen, sizeof(seen));
		/* A connection that ends in the middle of a message leaves nothing behind. */
		receive(SIG_SocketData, 1, "OPTIONS sip", 11);
		receive(SIG_SocketDown, 1, NULL, 0);
		for (size_t at = 0, n; at < strlen(stream); at += n) {
			n = 1 + prng_below(&prng, strlen(stream) - at);
			receive(SIG_SocketData, 1, stream + at, n);
			receive(SIG_SocketData, 2, "x", 1);
		}
		ck_assert_str_eq(seen, "INVITE;180 Ringing (INVITE);BYE;");
		sdl_sip_traffic_free(&traffic);
	}
}
END_TEST

START_TEST(a_peer_cannot_write_control_characters_or_lines_of_its_own)
{
	static const char bytes[] = "SIP/2.0 200 \033[2J\r\n\r\nA\rB\0\xff\xc2\x9b caf\xc3\xa9\nC";
	const struct sdl_sip_message m = { .bytes = bytes, .len = sizeof(bytes) - 1 };

	text = sdl_text_in(seen, sizeof(seen));
	sdl_sip_put_title(&text, &m);
	sdl_sip_put_lines(&text, &m, "\n  ");
	ck_assert_str_eq(seen, "200 .[2J\n  SIP/2.0 200 .[2J\n  A.B.... caf\xc3\xa9\n  C");

	/* Header values reach traces and `why` this way. */
	text = sdl_text_in(seen, sizeof(seen));
	sdl_text_put_clean(&text, "\033\xc2\x9b\xc2\xa9z", 6);
	ck_assert_str_eq(seen, "..\xc2\xa9z");
}
END_TEST

START_TEST(a_traced_message_has_the_heading_of_cucm_and_no_line_of_the_trace)
{
	static const char bytes[] =
		"BYE sip:a SIP/2.0\r\n\r\nv=0\r\n1.000 |10:00:00.000 |Alarm |x\r\n";
	static const char *const headings[] = {
		"//SIP/SIPUdp/wait_SdlDataInd: Incoming SIP UDP message size 57 from "
		"10.0.0.2:[5070]:",
		"//SIP/SIPUdp/wait_SdlSPISignal: Outgoing SIP UDP message to 10.0.0.2:[5070]:",
		"SIPTcp - wait_SdlReadRsp: Incoming SIP TCP message from 10.0.0.2 on port 5070 "
		"index 6 with 57 bytes:",
		"SIPTcp - wait_SdlSPISignal: Outgoing SIP TCP message to 10.0.0.2 on port 5070 "
		"index 6",
	};

	for (unsigned i = 0; i < 4; i++) {
		const struct sdl_sip_message m = {
			{ 3, i / 2, { 0x0a000001, 5060 }, { 0x0a000002, 5070 } },
			i % 2,
			bytes,
			sizeof(bytes) - 1
		};

		text = sdl_text_in(seen, sizeof(seen));
		sdl_sip_put_traced(&text, &m, 7);
		ck_assert_str_eq(
			strchr(seen, '\n'),
			"\n[7,NET]\nBYE sip:a SIP/2.0\n\nv=0\n 1.000 |10:00:00.000 |Alarm |x");
		*strchr(seen, '\n') = '\0';
		ck_assert_str_eq(seen, headings[i]);
	}
}
END_TEST

int main(int argc, char **argv)
{
	const struct suite_case cases[] = {
		SUITE_CASE(the_messages_of_a_connection_do_not_depend_on_its_reads),
		SUITE_CASE(a_traced_message_has_the_heading_of_cucm_and_no_line_of_the_trace),
		SUITE_CASE(a_peer_cannot_write_control_characters_or_lines_of_its_own),
	};

	return suite_main(argc, argv, "unit/test_sip_traffic", cases,
			  sizeof(cases) / sizeof(cases[0]));
}
