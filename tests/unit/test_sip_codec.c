#include "common/sip/message.h"

#include <stdio.h>
#include <string.h>

#include "common/base/prng.h"
#include "common/sip/digest.h"
#include "common/sip/q850.h"
#include "common/sip/sdp.h"
#include "common/sip/stream.h"
#include "common/sip/uri.h"
#include "tests/lib/suite.h"

#define N(a)	 (sizeof(a) / sizeof((a)[0]))
#define VIA	 "Via: SIP/2.0/UDP 127.0.0.9:5070;branch=z9hG4bK1\r\n"
#define DIALOG	 "From: <sip:2001@a>;tag=f\r\nTo: <sip:2002@a>\r\nCall-ID: c@a\r\n"
#define HEADERS	 VIA DIALOG "CSeq: 1 INVITE\r\n"
#define INVITE	 "INVITE sip:2002@a SIP/2.0\r\n" HEADERS
#define SDP	 "v=0\r\no=- 7 8 IN IP4 127.0.0.9\r\ns=-\r\nc=IN IP4 127.0.0.9\r\nt=0 0\r\n"
#define WITH_SDP INVITE "Content-Type: application/sdp\r\n\r\n"

static const char full[] =
	"INVITE sip:%2B1%2399@127.0.0.1:5062;transport=TCP SIP/2.0\r\n"
	"v: SIP / 2.0 / TCP phone:5070;rport;branch=z9hG4bK1 , SIP/2.0/UDP b;branch=2\r\n"
	"f: \"A, \\\"B\\\" <c>\" <sip:2001@a>;tag=f\r\n"
	"t: sip:*9#@a\r\n"
	"i: c@a\r\n"
	"CSeq: 7\r\n INVITE\r\n"
	"Max-Forwards: 0\r\n"
	"m: <sip:x@127.0.0.9:5070>;+sip.instance=\"<urn:uuid:1>\";video;expires=0;"
	"+u.sip!devicename.ccm.cisco.com=\"SEP1\";cisco-keep-alive\r\n"
	"Record-Route: <sip:p1;lr>, <sip:p2>\r\nRoute: <sip:p3;lr>\r\n"
	"Expires: 180\r\nMin-Expires: 60\r\nRetry-After: 5 (busy);duration=1\r\n"
	"k: timer,replaces\r\nRequire: 100rel\r\nAllow: ACK\r\nAllow: BYE\r\n"
	"x: 1800;refresher=uas\r\nMin-SE: 90\r\n"
	"Proxy-Authorization: Digest username=\"u\",realm=\"r\", nonce=\"n\",qop=auth,nc=01\r\n"
	"Authorization: Basic dTpw\r\n"
	"WWW-Authenticate: Digest realm=\"r\", qop=\"auth,auth-int\", stale=TRUE\r\n"
	"r: <sip:3@a?X=1&Replaces=d%40a%3Bto-tag%3D1%3Bfrom-tag%3D2>\r\nb: <sip:4@a>\r\n"
	"Replaces: e@a;to-tag=3;from-tag=4;early-only\r\n"
	"o: refer;id=9\r\nSubscription-State: terminated;reason=noresource;expires=0\r\n"
	"Reason: SIP;cause=200, Q.850;cause=17;text=\"a,b\"\r\n"
	"P-Asserted-Identity: Al Ice <tel:+15550100>, <sip:5@a>\r\n"
	"Remote-Party-ID: <sip:6@a>;party=calling\r\nDiversion: <sip:7@a>;reason=no-answer\r\n"
	"User-Agent: test/1\r\nc: Text/Plain;charset=X\r\nl: 2\r\n\r\nhiEXTRA";

static struct sip_parsed parsed;
static char text[SIP_MESSAGE_MAX + 100];

static void release(void)
{
	sip_parsed_free(&parsed);
}

static const WireMessage *parse(const char *bytes)
{
	release();
	ck_assert_msg(sip_parse(bytes, strlen(bytes), &parsed) == SIP_VALID, "%s: %s",
		      parsed.reason, bytes);
	return parsed.message;
}

static const char *print(const WireMessage *m)
{
	ck_assert_uint_gt(sip_print(m, text, sizeof(text)), 0);
	return text;
}

static void expect_routing(const WireMessage *m)
{
	ck_assert(m->method == WIRE_METHOD__WIRE_INVITE && m->cseq == 7 && !m->status);
	ck_assert_str_eq(m->uri->text, "sip:%2B1%2399@127.0.0.1:5062;transport=TCP");
	ck_assert_str_eq(m->uri->user, "+1#99");
	ck_assert(m->uri->port == 5062 && m->uri->transport == WIRE_TRANSPORT__WIRE_TCP);
	ck_assert_uint_eq(m->n_via, 2);
	ck_assert_str_eq(m->via[1], "SIP/2.0/UDP b;branch=2");
	ck_assert_str_eq(m->top_via->host, "phone");
	ck_assert_str_eq(m->top_via->branch, "z9hG4bK1");
	ck_assert(m->top_via->has_rport && m->top_via->port == 5070);
	ck_assert_int_eq(m->top_via->transport, WIRE_TRANSPORT__WIRE_TCP);
	ck_assert_str_eq(m->from->display, "A, \"B\" <c>");
	ck_assert_str_eq(m->from->tag, "f");
	ck_assert_str_eq(m->to->uri->user, "*9#");
	ck_assert(m->has_max_forwards && m->max_forwards == 0);
	ck_assert_str_eq(m->contact[0]->instance, "<urn:uuid:1>");
	ck_assert_str_eq(m->contact[0]->device_name, "SEP1");
	ck_assert_str_eq(m->contact[0]->param[0], "video");
	ck_assert(m->contact[0]->keep_alive && m->contact[0]->has_expires_s);
	ck_assert(m->n_record_route == 2 && m->n_route == 1);
	ck_assert(m->record_route[0]->uri->loose_route && !m->record_route[1]->uri->loose_route);
}

static void expect_features(const WireMessage *m)
{
	ck_assert(m->expires_s == 180 && m->min_expires_s == 60 && m->retry_after_s == 5);
	ck_assert(sip_has_token(m->supported, m->n_supported, "Replaces"));
	ck_assert(m->n_require == 1 && m->n_allow == 2);
	ck_assert(m->session_expires_s == 1800 && m->min_se_s == 90);
	ck_assert_int_eq(m->refresher, WIRE_REFRESHER__WIRE_UAS);
	ck_assert(m->n_credentials == 1 && m->credentials[0]->proxy);
	ck_assert_str_eq(m->credentials[0]->username, "u");
	ck_assert_str_eq(m->credentials[0]->nc, "01");
	ck_assert_str_eq(m->challenge[0]->qop, "auth,auth-int");
	ck_assert(m->challenge[0]->stale && !m->challenge[0]->proxy);
	ck_assert_str_eq(m->refer_to->uri->text, "sip:3@a");
	ck_assert_str_eq(m->refer_replaces->call_id, "d@a");
	ck_assert_str_eq(m->refer_replaces->from_tag, "2");
	ck_assert_str_eq(m->referred_by->uri->user, "4");
	ck_assert_str_eq(m->replaces->to_tag, "3");
	ck_assert(m->replaces->early_only && m->has_subscription_expires_s);
	ck_assert_str_eq(m->event, "refer");
	ck_assert_str_eq(m->event_id, "9");
	ck_assert_str_eq(m->subscription_reason, "noresource");
	ck_assert_uint_eq(m->q850_cause, 17);
	ck_assert_str_eq(m->asserted_identity->display, "Al Ice");
	ck_assert_str_eq(m->asserted_identity->uri->user, "+15550100");
	ck_assert_str_eq(m->remote_party->param[0], "party=calling");
	ck_assert_str_eq(m->diversion[0]->uri->user, "7");
	ck_assert_str_eq(m->user_agent, "test/1");
	ck_assert_str_eq(m->content_type, "text/plain;charset=X");
	ck_assert(m->body.len == 2 && memcmp(m->body.data, "hi", 2) == 0);
}

START_TEST(every_field_survives_parsing_packing_and_printing)
{
	uint8_t packed[4096];
	WireMessage *copy;

	expect_routing(parse(full));
	expect_features(parsed.message);
	copy = wire_message__unpack(NULL, wire_message__pack(parsed.message, packed), packed);
	expect_routing(parse(print(copy)));
	expect_features(parsed.message);
	wire_message__free_unpacked(copy, NULL);
}
END_TEST

START_TEST(cisco_and_wildcard_addresses_are_accepted)
{
	ck_assert(parse(print(parse(INVITE "Contact: *\r\n\r\n")))->contact[0]->star);
	parse(INVITE "Refer-To: <urn:X-cisco-remotecc:token-registration>\r\n\r\n");
	ck_assert_str_eq(parsed.message->refer_to->uri->text,
			 "urn:X-cisco-remotecc:token-registration");
}
END_TEST

#define FOUR(x) x x x x
static const struct {
	enum sip_verdict verdict;
	uint32_t status;
	const char *bytes;
} verdicts[] = {
	{ SIP_VALID, 0, INVITE "Date: never\r\nWarning: \"\r\nDiversion: <\r\nAllow: @\r\n\r\n" },
	{ SIP_VALID, 0, "SIP/2.0 200\r\n" HEADERS "c: application/sdp\r\n\r\njunk" },
	{ SIP_MALFORMED, 400, "BYE sip:a SIP/2.0\r\n" HEADERS "\r\n" },
	{ SIP_MALFORMED, 400, "INVITE sip:a:99999 SIP/2.0\r\n" HEADERS "\r\n" },
	{ SIP_MALFORMED, 400, "INVITE sip:1%0d%0a@a SIP/2.0\r\n" HEADERS "\r\n" },
	{ SIP_MALFORMED, 400, "INVITE\r\n" HEADERS "\r\n" },
	{ SIP_MALFORMED, 400, INVITE },
	{ SIP_MALFORMED, 400, INVITE "Content-Length: 5\r\n\r\nabc" },
	{ SIP_MALFORMED, 400, INVITE "Content-Length: -1\r\n\r\n" },
	{ SIP_MALFORMED, 400, INVITE "To: <sip:b>\r\n\r\n" },
	{ SIP_MALFORMED, 400, INVITE "Contact: *, <sip:a>\r\n\r\n" },
	{ SIP_MALFORMED, 400, INVITE "Route: " FOUR(FOUR("<sip:a>,")) "<sip:a>\r\n\r\n" },
	{ SIP_MALFORMED, 400, WITH_SDP "junk" },
	{ SIP_MALFORMED, 400, WITH_SDP SDP "m=image 9 udptl \x80\r\n" },
	{ SIP_MALFORMED, 400, WITH_SDP SDP "m=audio 9x /y 0\r\n" },
	{ SIP_MALFORMED, 400, WITH_SDP SDP "m=audio 9\r\n" },
	{ SIP_MALFORMED, 400, WITH_SDP SDP "c=IN IP5 1\r\n" },
	{ SIP_MALFORMED, 400, WITH_SDP SDP FOUR(FOUR("m=a 0 b\n")) "m=a 0 b\n" },
	{ SIP_MALFORMED, 400, WITH_SDP "v=1\no=- 7 8 IN IP4 a\n" },
	{ SIP_MALFORMED, 400, WITH_SDP "v=0\no=7 8 IN IP4 a\n" },
	{ SIP_MALFORMED, 400, WITH_SDP "v=0\no=- 7 8 IN IP4 a\nm=audio 9 RTP/AVP 0\n" },
	{ SIP_VALID, 0, WITH_SDP "v=0\no=- 7 8 IN IP4 a\nm=audio 0 RTP/AVP 0\n" },
	{ SIP_MALFORMED, 416, "INVITE mailto:a@b SIP/2.0\r\n" HEADERS "\r\n" },
	{ SIP_MALFORMED, 505, "INVITE sip:a SIP/3.0\r\n" HEADERS "\r\n" },
	{ SIP_DROP, 0, "" },
	{ SIP_DROP, 0, "GET / HTTP/1.1\r\nHost: a\r\n\r\n" },
	{ SIP_DROP, 0, "INVITE sip:a SIP/2.0\r\n" VIA DIALOG "\r\n" },
	{ SIP_DROP, 0, "INVITE sip:a SIP/2.0\r\nVia: junk\r\n" HEADERS "\r\n" },
	{ SIP_DROP, 0, "ACK sip:a SIP/2.0\r\n" HEADERS "\r\n" },
	{ SIP_DROP, 0, "SIP/2.0 99 Low\r\n" HEADERS "\r\n" },
	{ SIP_DROP, 0, "SIP/2.0 200 OK\r\n" HEADERS "l: 1\r\n\r\n" },
};

START_TEST(bad_messages_are_answered_or_dropped)
{
	for (size_t i = 0; i < N(verdicts); i++) {
		const char *bytes = verdicts[i].bytes;
		enum sip_verdict verdict = sip_parse(bytes, strlen(bytes), &parsed);

		ck_assert_msg(verdict == verdicts[i].verdict && parsed.status == verdicts[i].status,
			      "row %zu: %d, %u", i, verdict, parsed.status);
		ck_assert((verdict == SIP_DROP) == !parsed.message);
		ck_assert((verdict == SIP_VALID) == !parsed.reason);
		release();
	}
	strcpy(text, INVITE "\r\n");
	ck_assert_int_eq(sip_parse(text, SIP_MESSAGE_MAX, &parsed), SIP_VALID);
	release();
	ck_assert_int_eq(sip_parse(text, SIP_MESSAGE_MAX + 1, &parsed), SIP_MALFORMED);
	ck_assert_uint_eq(parsed.status, 513);
}
END_TEST

START_TEST(a_response_copies_the_request_and_records_its_source)
{
	struct sip_response response;
	const WireMessage *m = sip_response_init(&response, parse(full), 180, "t", 0x7f000009, 41);
	size_t len = strlen(print(m));

	ck_assert_str_eq(text, "SIP/2.0 180 Ringing\r\n"
			       "Via: SIP / 2.0 / TCP phone:5070;branch=z9hG4bK1"
			       ";received=127.0.0.9;rport=41\r\n"
			       "Via: SIP/2.0/UDP b;branch=2\r\n"
			       "Record-Route: <sip:p1;lr>\r\nRecord-Route: <sip:p2>\r\n"
			       "From: \"A, \\\"B\\\" <c>\" <sip:2001@a>;tag=f\r\n"
			       "To: <sip:*9#@a>;tag=t\r\nCall-ID: c@a\r\nCSeq: 7 INVITE\r\n"
			       "Content-Length: 0\r\n\r\n");
	ck_assert_uint_eq(sip_print(m, text, len), 0);
	ck_assert_uint_eq(sip_print(m, text, len + 1), len);
	m = sip_response_init(&response, parse(INVITE "\r\n"), 100, NULL, 0x7f000009, 41);
	ck_assert_ptr_nonnull(strstr(print(m), VIA DIALOG));
}
END_TEST

static size_t count_of(const char *bytes, char wanted)
{
	size_t n = 0;

	for (; *bytes; bytes++)
		n += *bytes == wanted;
	return n;
}

START_TEST(hostile_text_cannot_add_a_header_or_break_a_uri)
{
	static const char alphabet[] = "\r\n\"\\<>;,:@%#+?&=/ a1\xc3\xa9";
	struct prng prng;

	prng_key(&prng, 1, "test", "sip");
	for (int round = 0; round < 2000; round++) {
		char hostile[16] = "", clean[16] = "";
		size_t len = 1 + prng_below(&prng, sizeof(hostile) - 1);
		WireMessage m = *parse(INVITE "\r\n");
		WireAddress from = WIRE_ADDRESS__INIT;
		WireUri uri = WIRE_URI__INIT;

		for (size_t i = 0; i < len; i++) {
			hostile[i] = alphabet[prng_below(&prng, sizeof(alphabet) - 1)];
			clean[i] = strchr("\r\n", hostile[i]) ? ' ' : hostile[i];
		}
		uri.user = clean;
		uri.host = "a";
		from.uri = m.uri = &uri;
		from.display = from.tag = m.phrase = m.user_agent = m.call_id = hostile;
		m.from = &from;
		m.status = round % 2 ? 486 : 0;
		print(&m);
		ck_assert_uint_eq(count_of(text, '\n'), m.status ? 9 : 10);
		ck_assert_uint_eq(count_of(text, '\r'), count_of(text, '\n'));
		m = *parse(text);
		ck_assert_str_eq(m.from->display, clean);
		ck_assert_str_eq(m.from->uri->user, clean);
		ck_assert_str_eq(m.from->uri->host, "a");
		ck_assert_str_eq(m.status ? m.phrase : m.uri->user, clean);
	}
}
END_TEST

START_TEST(extra_headers_stay_on_one_line)
{
	WireMessage m = *parse(INVITE "\r\n");
	char *extra[] = { "", " folded", "X-A: 1\r\nX-B: 2" };

	m.extra = extra;
	m.n_extra = N(extra);
	ck_assert_ptr_nonnull(strstr(print(&m), "INVITE\r\nX-A: 1  X-B: 2\r\nContent-Length"));
}
END_TEST

#define FROM(value)                                                                                \
	"INVITE sip:1@a SIP/2.0\r\n" VIA "From: " value "\r\nTo: <sip:1@a>\r\nCall-ID: c\r\n"      \
	"CSeq: 1 INVITE\r\n\r\n"

START_TEST(a_display_name_needs_no_quotes)
{
	ck_assert_str_eq(parse(FROM("Zo\xc3\xab <sip:2@a>;tag=f"))->from->display, "Zo\xc3\xab");
	ck_assert_str_eq(parse(FROM("Desk, 2 (A)<sip:2@a>"))->from->display, "Desk, 2 (A)");
	ck_assert_str_eq(parse(FROM("\"a\\\x07z\" <sip:2@a>"))->from->display, "a z");
	ck_assert_ptr_null(parse(FROM("<sip:2@a>"))->from->display);
}
END_TEST

START_TEST(an_invalid_from_is_reported_to_its_sender)
{
	static const char *const requests[] = { FROM("\"open <sip:2@a>"), FROM("< sip:2@a >"),
						FROM("sip:2@a;x=<sip:3@a>"), FROM("") };

	for (size_t i = 0; i < N(requests); i++) {
		ck_assert_int_eq(sip_parse(requests[i], strlen(requests[i]), &parsed),
				 SIP_MALFORMED);
		ck_assert_str_eq(parsed.reason, "Invalid From Header");
		release();
	}
}
END_TEST

START_TEST(a_contact_can_have_many_feature_tags)
{
	parse(INVITE "Contact: <sip:a>" FOUR(FOUR(";+a;+b")) ";expires=5\r\n\r\n");
	ck_assert_uint_eq(parsed.message->contact[0]->expires_s, 5);
}
END_TEST

START_TEST(uris_are_compared_by_their_parts)
{
	ck_assert(sip_uri_same("sip:1@a;ob;transport=udp", "SIP:%31@A:5060;TRANSPORT=UDP"));
	ck_assert(!sip_uri_same("sip:1@a;ob;rinstance=1", "sip:1@a;rinstance=12"));
	ck_assert(!sip_uri_same("sip:1@a:5062", "sip:1@a"));
	ck_assert(!sip_uri_same("sip:1@a", "sip:a"));
	ck_assert(!sip_uri_same("sip:1@a", "sip:1@b"));
	ck_assert(!sip_uri_same("sip:1@a", "tel:1"));
}
END_TEST

START_TEST(mistakes_in_unused_sdp_lines_are_ignored)
{
	static const char request[] = WITH_SDP
		"v=0\r\no=Front  Desk 7 8 IN IP4 127.0.0.9 \r\ns=-\r\nc=IN IP4 127.0.0.9\r\n"
		"b=fast\r\nt=0 0\r\nm=audio 4000 RTP/AVP 96 97 0 101\r\na=\r\na=fmtp:x\r\n"
		"a=rtpmap:96 no-rate\r\na=rtpmap:97 AMR WB/16000\r\n"
		"a=rtpmap:101 telephone-event/8000\r\na=sendonly\r\n";
	const WireSdp *sdp;

	/* Some phones also send the NUL at the end of the string. */
	ck_assert_int_eq(sip_parse(request, sizeof(request), &parsed), SIP_VALID);
	sdp = parsed.message->sdp;
	ck_assert(sdp->port == 4000 && sdp->n_codec == 1 && sdp->event_payload == 101);
	ck_assert(sdp->session_version == 8 && sdp->direction == WIRE_DIRECTION__WIRE_SENDONLY);
}
END_TEST

START_TEST(a_stream_is_cut_alike_at_every_split)
{
	static const char *const pieces[] = { "\r\n\r\n", INVITE "l:\r\n 4\r\n\r\n\r\n\r\n", "\r\n",
					      INVITE "content-length : 0\r\n\r\n" };
	static const enum sip_cut kinds[] = { SIP_CUT_PING, SIP_CUT_MESSAGE, SIP_CUT_CRLF,
					      SIP_CUT_MESSAGE };
	size_t total = (size_t)snprintf(text, sizeof(text), "%s%s%s%s", pieces[0], pieces[1],
					pieces[2], pieces[3]);

	for (size_t split = 0; split <= total; split++) {
		size_t at = 0, have = split, taken;

		for (size_t i = 0; i < N(pieces); i++, at += taken) {
			enum sip_cut cut = sip_stream_cut(text + at, have - at, &taken);

			if (cut == SIP_CUT_INCOMPLETE) {
				have = total;
				cut = sip_stream_cut(text + at, have - at, &taken);
			}
			ck_assert(cut == kinds[i] && taken == strlen(pieces[i]));
		}
	}
}
END_TEST

static enum sip_cut cut(const char *bytes)
{
	size_t taken;

	return sip_stream_cut(bytes, strlen(bytes), &taken);
}

START_TEST(a_stream_without_a_usable_length_is_refused)
{
	ck_assert_int_eq(cut(INVITE "\r\n"), SIP_CUT_NO_LENGTH);
	ck_assert_int_eq(cut(INVITE "l: x\r\n\r\n"), SIP_CUT_NO_LENGTH);
	ck_assert_int_eq(cut(INVITE "l: 1\r\nl: 2\r\n\r\n"), SIP_CUT_NO_LENGTH);
	ck_assert_int_eq(cut(INVITE "l: 4294967296\r\n\r\n"), SIP_CUT_TOO_LONG);
	memset(text, 0, sizeof(text));
	ck_assert_int_eq(cut(memset(text, 'a', SIP_MESSAGE_MAX - 1)), SIP_CUT_INCOMPLETE);
	ck_assert_int_eq(cut(memset(text, 'a', SIP_MESSAGE_MAX)), SIP_CUT_TOO_LONG);
}
END_TEST

START_TEST(an_answer_rejects_the_other_streams_in_order)
{
	const WireSdp *offer =
		parse(WITH_SDP SDP "a=sendonly\r\nm=video 9 RTP/AVP 97\r\n"
				   "m=audio 4000 RTP/AVP 96 8 0 100 101\r\nc=IN IP4 127.0.0.7\r\n"
				   "a=rtpmap:96 opus/48000/2\r\na=ptime:30\r\n"
				   "a=rtpmap:100 telephone-event/48000\r\n"
				   "a=rtpmap:101 telephone-event/8000\r\n"
				   "m=image 9 udptl t38\r\n")
			->sdp;
	WireSdp answer;

	ck_assert(!offer->unusable && offer->ip == 0x7f000007 && offer->port == 4000);
	ck_assert(offer->session_id == 7 && offer->session_version == 8 && offer->ptime_ms == 30);
	ck_assert(offer->n_codec == 2 && offer->codec[1] == WIRE_CODEC__WIRE_PCMU);
	ck_assert(offer->direction == WIRE_DIRECTION__WIRE_SENDONLY);
	answer = *offer;
	answer.session_id = answer.session_version = answer.ptime_ms = 0;
	answer.n_codec = 1;
	answer.direction = WIRE_DIRECTION__WIRE_RECVONLY;
	answer.ip = answer.origin_ip = 0x7f000001;
	answer.port = 16384;
	ck_assert_uint_gt(sip_sdp_print(&answer, text, sizeof(text)), 0);
	ck_assert_str_eq(text, "v=0\r\no=- 0 0 IN IP4 127.0.0.1\r\ns=-\r\nc=IN IP4 127.0.0.1\r\n"
			       "t=0 0\r\nm=video 0 RTP/AVP 97\r\nm=audio 16384 RTP/AVP 8 101\r\n"
			       "a=rtpmap:8 PCMA/8000\r\na=rtpmap:101 telephone-event/8000\r\n"
			       "a=fmtp:101 0-15\r\na=recvonly\r\nm=image 0 udptl t38\r\n");
}
END_TEST

START_TEST(sdp_survives_printing_and_parsing)
{
	struct prng prng;

	prng_key(&prng, 1, "test", "sdp");
	for (int round = 0; round < 500; round++) {
		WireCodec codecs[] = { WIRE_CODEC__WIRE_PCMA, WIRE_CODEC__WIRE_PCMU };
		WireMessage m = *parse(INVITE "\r\n");
		WireSdp sdp = WIRE_SDP__INIT;
		uint8_t before[200], after[200];
		size_t len;

		sdp.session_id = prng_u64(&prng);
		sdp.session_version = prng_u64(&prng);
		sdp.origin_ip = 0x7f000001;
		sdp.ip = round % 5 ? 0x7f000000 + (uint32_t)prng_below(&prng, 1 << 24) : 0;
		sdp.port = (uint32_t)prng_between(&prng, 1, 65535);
		sdp.direction = (WireDirection)prng_below(&prng, 4);
		sdp.codec = codecs;
		sdp.n_codec = 1 + prng_below(&prng, 2);
		sdp.event_payload = round % 3 ? (uint32_t)prng_between(&prng, 96, 127) : 0;
		sdp.ptime_ms = (uint32_t)prng_below(&prng, 4) * 10;
		m.sdp = &sdp;
		len = wire_sdp__pack(&sdp, before);
		ck_assert_uint_eq(wire_sdp__pack(parse(print(&m))->sdp, after), len);
		ck_assert_mem_eq(before, after, len);
	}
}
END_TEST

START_TEST(sdp_without_plain_g711_over_ipv4_is_unusable)
{
	ck_assert(parse(WITH_SDP SDP "m=audio 9 RTP/SAVP 0\r\n")->sdp->unusable);
	ck_assert(parse(WITH_SDP SDP "m=audio 9 RTP/AVP 18\r\n")->sdp->unusable);
	ck_assert(parse(WITH_SDP SDP "m=audio 0 RTP/AVP 0\r\n")->sdp->unusable);
	ck_assert(parse(WITH_SDP SDP "m=audio 9 RTP/AVP 0\r\nc=IN IP6 ::1\r\n")->sdp->unusable);
	ck_assert(parse(WITH_SDP SDP "m=audio 9 UDP/TLS/RTP/SAVPF 0\r\n")->sdp->unusable);
	ck_assert(parse(WITH_SDP SDP)->sdp->unusable);
	parse(WITH_SDP SDP "m=audio 9 RTP/SAVP 0\r\nm=audio 10 RTP/AVP 0\r\n");
	ck_assert(parsed.message->sdp->port == 10 && parsed.message->sdp->audio_index == 1);
}
END_TEST

START_TEST(a_stream_inherits_only_from_the_session)
{
	const WireSdp *sdp =
		parse(WITH_SDP SDP "a=ptime:30\ra=recvonly\r m=audio 9 RTP/AVP 0 97\n"
				   "c=IN IP4 224.0.0.1/9\na=ptime:10\na=inactive\n"
				   "a=rtpmap:97 telephone-event/8000\n"
				   "m=audio 10/2 RTP/AVP 0 8 8 97\na=rtpmap:0 G729/8000")
			->sdp;

	ck_assert(sdp->ip == 0x7f000009 && sdp->port == 10 && sdp->ptime_ms == 30);
	ck_assert(sdp->direction == WIRE_DIRECTION__WIRE_RECVONLY && !sdp->event_payload);
	ck_assert(sdp->n_codec == 1 && sdp->codec[0] == WIRE_CODEC__WIRE_PCMA);
}
END_TEST

START_TEST(sdp_is_found_in_a_multipart_body)
{
	parse(INVITE "Content-Type: multipart/mixed; boundary=\"b 1\"\r\n\r\n"
		     "--b 1\r\nContent-Type: text/plain\r\n\r\nv=1\r\n"
		     "--b 1\r\nContent-Type: application/sdp\r\n\r\n" SDP
		     "m=audio 9 RTP/AVP 0\r\n\r\n--b 1--\r\n");
	ck_assert_uint_eq(parsed.message->sdp->port, 9);
}
END_TEST

#define AUDIO SDP "m=audio 9 RTP/AVP 0\r\n"
#define TYPED(type)                                                                                \
	INVITE "c: " type "\r\n\r\n" AUDIO,                                                        \
		INVITE "c: multipart/mixed;boundary=b\r\n\r\n--b\r\nc: " type "\r\n\r\n" AUDIO     \
		       "\r\n--b--\r\n"
static const struct {
	const char *whole, *part;
	bool sdp;
} content_types[] = {
	{ TYPED("Application/SDP"), true },
	{ TYPED("application / sdp"), true },
	{ TYPED("application/\r\n sdp\t;x=1"), true },
	{ TYPED("application/sd"), false },
	{ TYPED("application/sdp2"), false },
	{ TYPED("text/plain;x=application/sdp"), false },
};

START_TEST(a_media_type_may_contain_white_space)
{
	for (size_t i = 0; i < N(content_types); i++) {
		ck_assert_int_eq(parse(content_types[i].whole)->sdp != NULL, content_types[i].sdp);
		ck_assert_int_eq(parse(content_types[i].part)->sdp != NULL, content_types[i].sdp);
	}
}
END_TEST

/* The values with qop are those of RFC 2617 3.5. */
START_TEST(digest_matches_the_reference_values)
{
	WireDigest digest = WIRE_DIGEST__INIT;
	char ha1[SIP_DIGEST_SIZE], response[SIP_DIGEST_SIZE];

	sip_digest_ha1("Mufasa", "testrealm@host.com", "Circle Of Life", ha1);
	digest.nonce = "dcd98b7102dd2f0e8b11d0f600bfb0c093";
	digest.uri = "/dir/index.html";
	ck_assert(sip_digest_response(ha1, "GET", &digest, response));
	ck_assert_str_eq(response, "670fd8c2df070c60b045671b8b24ff02");
	digest.qop = "auth";
	digest.response = "6629fae49393a05397450978507c4ef1";
	ck_assert(!sip_digest_check(ha1, "GET", &digest));
	digest.nc = "00000001";
	digest.cnonce = "0a4f113b";
	ck_assert(sip_digest_check(ha1, "GET", &digest));
	ck_assert(!sip_digest_check(ha1, "PUT", &digest));
	digest.algorithm = "SHA-256";
	ck_assert(!sip_digest_check(ha1, "GET", &digest));
}
END_TEST

START_TEST(causes_and_statuses_map_both_ways)
{
	static const uint32_t pairs[][2] = {
		{ 404, 1 }, { 486, 17 }, { 403, 21 }, { 484, 28 }, { 503, 41 }, { 488, 65 },
	};

	for (size_t i = 0; i < N(pairs); i++) {
		ck_assert_uint_eq(sip_cause_of_status(pairs[i][0]), pairs[i][1]);
		ck_assert_uint_eq(sip_status_of_cause(pairs[i][1]), pairs[i][0]);
	}
	ck_assert(sip_cause_of_status(480) == 18 && sip_cause_of_status(408) == 102);
	ck_assert(sip_cause_of_status(499) == 31 && sip_status_of_cause(508) == 500);
}
END_TEST

int main(int argc, char **argv)
{
	const struct suite_case cases[] = {
		SUITE_CASE_WITH(every_field_survives_parsing_packing_and_printing, NULL, release),
		SUITE_CASE_WITH(cisco_and_wildcard_addresses_are_accepted, NULL, release),
		SUITE_CASE_WITH(bad_messages_are_answered_or_dropped, NULL, release),
		SUITE_CASE_WITH(a_response_copies_the_request_and_records_its_source, NULL,
				release),
		SUITE_CASE_WITH(hostile_text_cannot_add_a_header_or_break_a_uri, NULL, release),
		SUITE_CASE_WITH(extra_headers_stay_on_one_line, NULL, release),
		SUITE_CASE_WITH(a_display_name_needs_no_quotes, NULL, release),
		SUITE_CASE_WITH(an_invalid_from_is_reported_to_its_sender, NULL, release),
		SUITE_CASE_WITH(a_contact_can_have_many_feature_tags, NULL, release),
		SUITE_CASE_WITH(uris_are_compared_by_their_parts, NULL, release),
		SUITE_CASE_WITH(mistakes_in_unused_sdp_lines_are_ignored, NULL, release),
		SUITE_CASE_WITH(a_stream_is_cut_alike_at_every_split, NULL, release),
		SUITE_CASE_WITH(a_stream_without_a_usable_length_is_refused, NULL, release),
		SUITE_CASE_WITH(an_answer_rejects_the_other_streams_in_order, NULL, release),
		SUITE_CASE_WITH(sdp_survives_printing_and_parsing, NULL, release),
		SUITE_CASE_WITH(sdp_without_plain_g711_over_ipv4_is_unusable, NULL, release),
		SUITE_CASE_WITH(a_stream_inherits_only_from_the_session, NULL, release),
		SUITE_CASE_WITH(sdp_is_found_in_a_multipart_body, NULL, release),
		SUITE_CASE_WITH(a_media_type_may_contain_white_space, NULL, release),
		SUITE_CASE_WITH(digest_matches_the_reference_values, NULL, release),
		SUITE_CASE_WITH(causes_and_statuses_map_both_ways, NULL, release),
	};

	return suite_main(argc, argv, "unit/test_sip_codec", cases, N(cases));
}
