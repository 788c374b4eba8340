/* Text input: lines are trimmed, UTF-16 becomes valid UTF-8, and normalizing keeps the line count. */
#include <stdlib.h>
#include <string.h>

#include "common/base/utf8.h"
#include "sim/base/blank.h"
#include "sim/base/input.h"
#include "sim/cli/cli.h"
#include "tests/fuzz/input.h"

static size_t count_lines(const char *text)
{
	size_t n = 0;

	for (; *text; text++)
		n += *text == '\n';
	return n;
}

static void check_line(struct sim_input *in)
{
	size_t n = strlen(in->line);
	int argc = 1;

	if (sim_blank_span(in->line) || sim_blank_end(in->line, n) != n)
		abort();
	for (const char *p = in->line; in->encoding != SIM_BYTES && *p; p += utf8_letter(p))
		if (!utf8_letter(p))
			abort();
	free(sim_command_unpaste(&argc, &in->line));
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
	struct sim_input in = { .name = "input" };
	struct sim_error err;
	char *text;

	if (!size)
		return 0;
	in.file = fmemopen((void *)(uintptr_t)data, size, "r");
	while (sim_input_line(&in, &err) > 0)
		check_line(&in);
	sim_input_free(&in);
	fclose(in.file);
	text = strndup((const char *)data, size);
	for (enum sim_syntax syntax = SIM_SYNTAX_PLAIN; syntax <= SIM_SYNTAX_LUA; syntax++) {
		char *clean = sim_blank_normalized(text, syntax);

		if (count_lines(clean) != count_lines(text))
			abort();
		free(clean);
	}
	free(text);
	return 0;
}
