/* The single-pass readers of common/sip/plain.h agree with sofia-sip. Each random value is parsed in
 * two equivalent spellings, the second of which those readers decline. */
#include "common/sip/plain.h"

#include <stdio.h>
#include <string.h>

#include "common/base/prng.h"
#include "tests/lib/suite.h"

#define N(a)   (sizeof(a) / sizeof((a)[0]))
#define ROUNDS 10000
#define SIZE   1024

static struct sip_arena *arena;
static struct prng prng;

static void set_up(void)
{
	arena = sip_arena_new();
	prng_key(&prng, 1, "test", "plain");
}

static void tear_down(void)
{
	sip_arena_free(arena);
}

static char *copy(const char *text)
{
	return sip_arena_copy(arena, text, strlen(text));
}

/* Up to two insertions, replacements or deletions. */
static void mutate(const char *model, char text[SIZE])
{
	static const char alphabet[] = "0123456789;=.:@/ \"\\<>%-+[]?&(aulrX";

	snprintf(text, SIZE, "%s", model);
	for (uint64_t n = prng_below(&prng, 3); n > 0; n--) {
		char *at = text + prng_below(&prng, strlen(text));
		const uint64_t kind = prng_below(&prng, 3);

		if (kind == 0)
			memmove(at + 1, at, strlen(at) + 1);
		if (kind == 1)
			memmove(at, at + 1, strlen(at));
		else
			*at = alphabet[prng_below(&prng, sizeof(alphabet) - 1)];
	}
}

static void expect_same(const void *plain, const void *general, const char *text)
{
	uint8_t a[4 * SIZE], b[4 * SIZE];
	const size_t len = protobuf_c_message_pack(plain, a);

	if (!general || protobuf_c_message_pack(general, b) != len || memcmp(a, b, len) != 0)
		ck_abort_msg("the parsers disagree about: %s", text);
}

START_TEST(uris_agree)
{
	static const char *const models[] = { "sip:+1(5)@a.b-c:5062;transport=tcp;lr;x=1",
					      "sip:10.0.0.1;lr=on;transport=udp", "sip:7@a" };
	unsigned accepted = 0;

	for (size_t i = 0; i < ROUNDS; i++) {
		char text[SIZE], *rest;
		const WireUri *plain;
		WireUri *general;

		mutate(models[i % N(models)], text);
		if (!(plain = sip_plain_uri(arena, text, '\0', &rest)))
			continue;
		accepted++;
		text[0] = 'S';
		general = sip_syntax_uri(arena, copy(text));
		if (general)
			general->text[0] = 's';
		expect_same(plain, general, text);
	}
	ck_assert_uint_gt(accepted, ROUNDS / 3);
}
END_TEST

START_TEST(nothing_after_the_end_of_a_uri_counts_as_a_parameter)
{
	char text[] = "Sip:a;transports;lrx\0;lr;transport=tcp";
	const WireUri *uri = sip_syntax_uri(arena, text);

	ck_assert_ptr_nonnull(uri);
	ck_assert(!uri->loose_route);
	ck_assert_int_eq(uri->transport, ((WireUri)WIRE_URI__INIT).transport);
}
END_TEST

START_TEST(parameters_agree)
{
	unsigned accepted = 0;

	for (size_t i = 0; i < ROUNDS; i++) {
		char text[SIZE], spaced[SIZE + 8], *cut;
		struct sip_value plain, general;
		bool same;

		mutate(";tag=a-1.b;+sip.instance=\"<urn:x;y>\";video;expires=60", text);
		if (!sip_plain_params(cut = copy(text), &plain)) {
			if (strcmp(cut, text) != 0)
				ck_abort_msg("declined, but changed: %s", text);
			continue;
		}
		accepted++;
		snprintf(spaced, sizeof(spaced), "w; %s", text + 1);
		same = sip_syntax_value(spaced, &general) && general.n_param == plain.n_param;
		for (size_t k = 0; same && k < plain.n_param; k++)
			same = strcmp(plain.param[k], general.param[k]) == 0;
		if (!same)
			ck_abort_msg("the parsers disagree about: %s", text);
	}
	ck_assert_uint_gt(accepted, ROUNDS / 3);
}
END_TEST

START_TEST(vias_agree)
{
	static const char *const models[] = { "SIP/2.0/UDP 10.0.0.9:5070;rport;branch=z9hG4bK-1",
					      "SIP/2.0/TCP a.b;received=10.0.0.1;rport=7" };
	unsigned accepted = 0;

	for (size_t i = 0; i < ROUNDS; i++) {
		char text[SIZE], spaced[SIZE + 8];
		WireVia via = WIRE_VIA__INIT;
		const WireVia *plain, *general;
		char *start;

		mutate(models[i % N(models)], text);
		start = copy(text);
		if (!sip_plain_via(strsep(&start, ";"), &via))
			continue;
		accepted++;
		snprintf(spaced, sizeof(spaced), "SIP %s", text + strlen("SIP"));
		plain = sip_syntax_via(arena, copy(text));
		general = sip_syntax_via(arena, spaced);
		if (plain)
			expect_same(plain, general, text);
		else
			ck_assert_ptr_null(general);
	}
	ck_assert_uint_gt(accepted, ROUNDS / 3);
}
END_TEST

int main(int argc, char **argv)
{
	const struct suite_case cases[] = {
		SUITE_CASE_WITH(uris_agree, set_up, tear_down),
		SUITE_CASE_WITH(nothing_after_the_end_of_a_uri_counts_as_a_parameter, set_up,
				tear_down),
		SUITE_CASE_WITH(parameters_agree, set_up, tear_down),
		SUITE_CASE_WITH(vias_agree, set_up, tear_down),
	};

	return suite_main(argc, argv, "unit/test_sip_plain", cases, N(cases));
}
