/* Texts that somebody else has written: as JSON and as XML have them. */
#include "tests/lib/suite.h"

#include <stdio.h>
#include <stdlib.h>

#include "common/base/utf8.h"
#include "common/base/xml_text.h"
#include "sdl/view/text.h"
#include "sim/base/json_text.h"

/* Bytes, and what stands for them in JSON and, but for marks, in XML. */
static const struct {
	const char *bytes, *text;
} texts[] = {
	{ "", "" },
	{ "Café 中 😀", "Café 中 😀" },
	{ "Caf\xe9", "Caf" UTF8_UNKNOWN },
	{ "cut in a letter: \xe4\xb8", "cut in a letter: " UTF8_UNKNOWN UTF8_UNKNOWN },
	{ "too long: \xc0\xaf, \xe0\x80\xaf",
	  "too long: " UTF8_UNKNOWN UTF8_UNKNOWN ", " UTF8_UNKNOWN UTF8_UNKNOWN UTF8_UNKNOWN },
	{ "half a pair: \xed\xa0\x80", "half a pair: " UTF8_UNKNOWN UTF8_UNKNOWN UTF8_UNKNOWN },
	{ "beyond: \xf4\x90\x80\x80.",
	  "beyond: " UTF8_UNKNOWN UTF8_UNKNOWN UTF8_UNKNOWN UTF8_UNKNOWN "." },
};

START_TEST(bytes_that_are_no_letter_are_shown_as_such)
{
	json_t *o = sim_json_text(texts[_i].bytes);
	char *xml = NULL;
	size_t size;
	FILE *f = open_memstream(&xml, &size);

	ck_assert_str_eq(json_string_value(o), texts[_i].text);
	xml_text(f, texts[_i].bytes);
	fclose(f);
	ck_assert_str_eq(xml, texts[_i].text);
	free(xml);
	json_decref(o);
}
END_TEST

START_TEST(capitals_of_other_alphabets_become_small_letters)
{
	char text[] = "GRÜSSE, Łódź, ŽIŽKA; ΌΜΗΡΟΣ; ЁЛКА, Ґ; × 中 😀 \xd0";

	utf8_small(text);
	ck_assert_str_eq(text, "grüsse, łódź, žižka; όμηροσ; ёлка, ґ; × 中 😀 \xd0");
}
END_TEST

#define MIXED "%s=%u,%u%s; 100%% of %02x %s", "node", 0U, 4294967295U, "", 7U, "end"

START_TEST(formatted_text_is_cut_and_counted_as_by_snprintf)
{
	for (size_t size = 0; size < 50; size++) {
		char ours[50] = "", theirs[50] = "";
		struct sdl_text t = sdl_text_in(ours, size);

		sdl_text_put(&t, MIXED);
		ck_assert_int_eq((int)t.wanted, snprintf(theirs, size, MIXED));
		ck_assert_mem_eq(ours, theirs, sizeof(ours));
	}
}
END_TEST

int main(int argc, char **argv)
{
	const struct suite_case cases[] = {
		SUITE_LOOP(bytes_that_are_no_letter_are_shown_as_such, 0,
			   sizeof texts / sizeof *texts),
		SUITE_CASE(formatted_text_is_cut_and_counted_as_by_snprintf),
		SUITE_CASE(capitals_of_other_alphabets_become_small_letters),
	};

	return suite_main(argc, argv, "unit/test_text", cases, sizeof cases / sizeof *cases);
}
