/* The decoder of query strings and form data, and the quoting of commands. */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "common/base/prng.h"
#include "common/base/shell_text.h"
#include "sim/base/words.h"
#include "sim/web/form.h"
#include "tests/lib/suite.h"

#define ROUNDS 2000

static struct sim_memory *memory;
static struct prng prng;

static void set_up(void)
{
	memory = sim_memory_new();
	prng_key(&prng, 1, "test", "form");
}

static void tear_down(void)
{
	sim_memory_free(&memory);
}

/* With no alphabet, any bytes. */
static char *random_text(const char *alphabet)
{
	const size_t n = prng_below(&prng, 24);
	char *text = sim_memory_alloc(memory, n + 1);

	for (size_t i = 0; i < n; i++)
		text[i] = alphabet ? alphabet[prng_below(&prng, strlen(alphabet))]
				   : (char)prng_between(&prng, 1, 255);
	return text;
}

START_TEST(fields_are_decoded_as_browsers_encode_them)
{
	const char text[] = "a=1+2%2B3&&b&c=%zz%4&a=x=y&%C3%A9=%26";
	struct form form;

	ck_assert_ptr_null(form_decode(&form, memory, text, strlen(text)));
	ck_assert_uint_eq(form.n, 5);
	ck_assert_str_eq(form_get(&form, "a"), "1 2+3");
	ck_assert_str_eq(form_get(&form, "b"), "");
	ck_assert_str_eq(form_get(&form, "c"), "%zz%4");
	ck_assert_str_eq(form.fields[3].value, "x=y");
	ck_assert_str_eq(form_get(&form, "\u00e9"), "&");
	ck_assert_ptr_null(form_get(&form, "d"));
}
END_TEST

START_TEST(zero_bytes_and_too_many_fields_are_refused)
{
	char many[FORM_FIELDS_MAX];
	struct form form;

	memset(many, '&', sizeof(many));
	ck_assert_ptr_null(form_decode(&form, memory, many, sizeof(many) - 1));
	ck_assert_ptr_nonnull(form_decode(&form, memory, many, sizeof(many)));
	ck_assert_ptr_nonnull(form_decode(&form, memory, "a=\0", 3));
	ck_assert_ptr_nonnull(form_decode(&form, memory, "a=1&b=%00", 9));
	ck_assert_uint_eq(form.n, 0);
}
END_TEST

START_TEST(decoding_reverses_encoding)
{
	for (int i = 0; i < ROUNDS; i++) {
		const char *name = random_text(NULL), *value = random_text(NULL);
		struct form form;
		char text[200];

		snprintf(text, sizeof(text), "%s=%s", form_encode(memory, name),
			 form_encode(memory, value));
		ck_assert(!form_decode(&form, memory, text, strlen(text)) && form.n == 1 &&
			  !strcmp(form_get(&form, name), value));
	}
}
END_TEST

START_TEST(any_text_is_refused_or_decoded_to_no_more_bytes)
{
	for (int i = 0; i < ROUNDS; i++) {
		const char *text = random_text("%%%&=+0aF ");
		struct form form;
		size_t size = 0;

		if (form_decode(&form, memory, text, strlen(text)))
			ck_assert_ptr_nonnull(strstr(text, "%00"));
		for (size_t k = 0; k < form.n; k++)
			size += strlen(form.fields[k].name) + strlen(form.fields[k].value);
		ck_assert_uint_le(size, strlen(text));
	}
}
END_TEST

START_TEST(a_quoted_word_is_one_word_in_the_rehome_shell)
{
	for (int i = 0; i < ROUNDS; i++) {
		const char *text = random_text("a '\"\\$;*"), *why;
		const char *quoted = SHELL_WORD(text);
		struct shell_words words;

		ck_assert_msg(shell_words_read(&words, quoted, &why) == 0 && words.n == 1 &&
				      !strcmp(words.word[0], text),
			      "%s", quoted);
		shell_words_free(&words);
	}
}
END_TEST

#define CASE(t) SUITE_CASE_WITH(t, set_up, tear_down)

int main(int argc, char **argv)
{
	const struct suite_case cases[] = {
		CASE(fields_are_decoded_as_browsers_encode_them),
		CASE(zero_bytes_and_too_many_fields_are_refused),
		CASE(decoding_reverses_encoding),
		CASE(any_text_is_refused_or_decoded_to_no_more_bytes),
		CASE(a_quoted_word_is_one_word_in_the_rehome_shell),
	};

	return suite_main(argc, argv, "unit/test_form", cases, sizeof(cases) / sizeof(cases[0]));
}
