/* Text input: lines are trimmed, UTF-16 becomes valid UTF-8, and normalizing keeps the line count.
 * An audit's baseline is either refused or can be compared. */
#include <stdlib.h>
#include <string.h>

#include "common/base/utf8.h"
#include "sim/admin/key.h"
#include "sim/base/blank.h"
#include "sim/base/input.h"
#include "sim/cli/cli.h"
#include "sim/tools/audit/output/verdict.h"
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

/* Compared with itself, a baseline has no finding that is gone. */
static void check_baseline(const char *text, size_t n)
{
	struct sim_error err;
	json_t *old = audit_baseline_parse("old", text, n, &err), *result;

	for (int same = 0; old && same < 2; same++) {
		result = same ? json_pack("{s:O}", "findings", json_object_get(old, "findings"))
			      : json_object();
		audit_baseline_apply(result, old, "old");
		if (same && audit_size(json_object_get(result, "baseline"), "resolved"))
			abort();
		json_decref(result);
	}
	json_decref(old);
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
	struct sim_input in = { .name = "input" };
	struct sim_error err;
	char *text;
	int64_t at = 0;

	if (!size)
		return 0;
	check_baseline((const char *)data, size);
	in.file = fmemopen((void *)(uintptr_t)data, size, "r");
	while (sim_input_line(&in, &err) > 0)
		check_line(&in);
	sim_input_free(&in);
	fclose(in.file);
	text = strndup((const char *)data, size);
	if (admin_usercert_time(text, &at) && llabs(at) > 1825LL * 86400)
		abort();
	for (enum sim_syntax syntax = SIM_SYNTAX_PLAIN; syntax <= SIM_SYNTAX_LUA; syntax++) {
		char *clean = sim_blank_normalized(text, syntax);

		if (count_lines(clean) != count_lines(text))
			abort();
		free(clean);
	}
	free(text);
	return 0;
}
