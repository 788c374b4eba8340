/* Any text in which secrets are hidden, with a known password in the middle of it. */
#include <stdlib.h>
#include <string.h>

#include "common/base/checked.h"
#include "sim/base/secret.h"
#include "tests/fuzz/input.h"

#define PASSWORD "Zq7-marked/password"

static void check(char *hidden)
{
	if (strstr(hidden, PASSWORD))
		abort();
	free(hidden);
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
	const char *input = (const char *)data;
	const size_t half = size / 2;
	char *text;
	size_t n;
	FILE *f = checked_memstream(&text, &n);

	fprintf(f, "%.*s" PASSWORD "%.*s", (int)half, input, (int)(size - half), input + half);
	fclose(f);
	sim_secret_add(PASSWORD);
	for (enum sim_text_kind kind = SIM_TEXT_PROSE; kind <= SIM_TEXT_OUTPUT; kind++)
		check(sim_secret_hide(text, kind));
	check(sim_secret_hide_lua(text));
	free(text);
	return 0;
}
