/* Compares the audit of random clusters with calls that are placed after each single failure.
 * REHOME_AUDIT_SEEDS is the number of clusters, or FIRST..LAST. */
#include "tests/lib/audit.h"
#include "tests/lib/suite.h"

#include <stdlib.h>
#include <string.h>

#define SEEDS 4

static char tests[PATH_MAX];

/* Writes a file of tests/e2e to the place, after a definition. */
static void copy(const char *from, const char *to, const char *definition)
{
	char path[PATH_MAX + 32];
	FILE *in, *out = fopen(to, "w");

	snprintf(path, sizeof(path), "%s/%s", tests, from);
	in = fopen(path, "r");
	ck_assert_msg(in && out, "cannot copy %s", path);
	fputs(definition, out);
	for (int c; (c = getc(in)) != EOF;)
		putc(c, out);
	fclose(in);
	fclose(out);
}

/* The result has only integers, and strings that Lua reads as JSON does. */
static void put_lua(FILE *out, json_t *value)
{
	const char *key;
	json_t *member;
	size_t i;

	if (json_is_null(value)) {
		fputs("nil", out);
	} else if (!json_is_object(value) && !json_is_array(value)) {
		json_dumpf(value, out, JSON_ENCODE_ANY);
	} else {
		putc('{', out);
		json_object_foreach(value, key, member)
		{
			fprintf(out, "['%s']=", key);
			put_lua(out, member);
			putc(',', out);
		}
		json_array_foreach(value, i, member)
		{
			put_lua(out, member);
			putc(',', out);
		}
		putc('}', out);
	}
}

START_TEST(the_audit_agrees_with_placed_calls)
{
	char seed[64], *text;
	json_t *result;
	size_t size;
	FILE *out;

	snprintf(seed, sizeof(seed), "local SEED, FACTS = %d, false ", _i);
	copy("audit-random.lua", "lab.lua", seed);
	snprintf(seed, sizeof(seed), "local SEED, FACTS = %d, true ", _i);
	copy("audit-random.lua", "facts.lua", seed);
	rehome_run("audit lab.lua --json --no-report --jobs 1 --dial 911 --dial 95550100");
	result = json_loads(rehome_output, 0, NULL);
	ck_assert_msg(result != NULL, "seed %d: %.2000s", _i, rehome_output);

	out = open_memstream(&text, &size);
	ck_assert(out != NULL);
	fputs("local facts, audit = require 'facts', ", out);
	put_lua(out, result);
	fclose(out);
	copy("audit-compare.lua", "compare.lua", text);
	free(text);
	json_decref(result);
	ck_assert_msg(rehome_run("run --no-report compare.lua") == 0, "seed %d: %.3000s", _i,
		      rehome_output);
}
END_TEST

int main(int argc, char **argv)
{
	const char *given = getenv("REHOME_AUDIT_SEEDS"),
		   *dots = given ? strstr(given, "..") : NULL;
	const int number = given ? (int)strtol(given, NULL, 10) : SEEDS;
	const struct suite_case cases[] = { {
		.name = "the_audit_agrees_with_placed_calls",
		.test = the_audit_agrees_with_placed_calls,
		.setup = audit_set_up,
		.teardown = rehome_tear_down,
		.loop_from = dots ? number : 1,
		.loop_to = (dots ? (int)strtol(dots + 2, NULL, 10) : number) + 1,
	} };

	if (!realpath("tests/e2e", tests))
		return EXIT_FAILURE;
	return suite_main(argc, argv, "e2e/test_audit_random", cases, 1);
}
