/* What programs are told: TAP (version 13), or one JSON object a line. */
#include "sim/tools/run/series.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "common/base/utf8.h"
#include "sim/base/blank.h"
#include "sim/base/json_text.h"

static unsigned tap_n;

/* YAML forbids these characters or takes them for line breaks. */
static bool is_control(const char *c)
{
	const unsigned char *u = (const unsigned char *)c;

	return (u[0] < ' ' && u[0] != '\t') || u[0] == 0x7f || (u[0] == 0xc2 && u[1] < 0xa0) ||
	       (u[0] == 0xe2 && u[1] == 0x80 && (u[2] == 0xa8 || u[2] == 0xa9)) ||
	       (u[0] == 0xef && u[1] == 0xbf && u[2] >= 0xbe);
}

/* Prints n bytes as one line of valid UTF-8, with a backslash before the characters in escaped. */
static void tap_text(const char *text, size_t n, const char *escaped)
{
	for (const char *c = text; c < text + n;) {
		size_t size = utf8_letter(c);

		if (strchr(escaped, *c))
			putchar('\\');
		if (!size || is_control(c))
			putchar('?');
		else
			fwrite(c, 1, size, stdout);
		c += size ? size : 1;
	}
}

static void tap_name(const char *path, uint64_t seed)
{
	/* A number sign would begin a directive. */
	tap_text(path, strlen(path), "#\\");
	if (seed != 1)
		printf(" seed %llu", (unsigned long long)seed);
}

static void yaml_block(const char *key, const char *text)
{
	/* The first line sets the indentation of the block, and prove rejects an empty block. */
	text += sim_blank_span(text);
	if (!*text)
		return;
	printf("  %s: |\n", key);
	while (*text) {
		size_t n = strcspn(text, "\n");

		fputs("    ", stdout);
		tap_text(text, n, "");
		putchar('\n');
		text += n + (text[n] == '\n');
	}
}

void tap_begin(void)
{
	tap_n = 0;
	puts("TAP version 13");
}

void tap_result(const struct series_result *r)
{
	char *failure, *remarks = show_remarks(r), *refusals = show_refusals(r);
	char *warnings = show_warnings(r), *effects = show_faults(r, 1000);

	printf("%sok %u - ", r->verdict == SIM_PASSED ? "" : "not ", ++tap_n);
	tap_name(r->item->path, r->seed);
	putchar('\n');
	printf("  ---\n  duration_ms: %.0f\n", r->took_s * 1000);
	if (r->verdict != SIM_PASSED) {
		failure = show_failure(r, 0);
		printf("  verdict: %s\n  class: %s\n", series_verdict(r->verdict),
		       *series_text(r, "class") ? series_text(r, "class") : "none");
		yaml_block("message", failure);
		yaml_block("repeat", series_text(r, "repeat"));
		free(failure);
	}
	yaml_block("effects", effects);
	free(effects);
	yaml_block("refusals", refusals);
	free(refusals);
	yaml_block("warnings", warnings);
	free(warnings);
	yaml_block("remarks", remarks);
	free(remarks);
	puts("  ...");
}

void tap_retried(const struct series_result *r)
{
	printf("# attempt %u is unknown and will be retried: ", r->attempt);
	tap_name(r->item->path, r->seed);
	putchar('\n');
}

void tap_end(const struct series *s)
{
	for (size_t i = 0; i < s->skips_n; i++) {
		printf("ok %u - ", ++tap_n);
		tap_name(s->skips[i].path, 1);
		printf(" # SKIP %s\n", s->skips[i].reason);
	}
	printf("1..%u\n", tap_n);
}

/* ---- JSON ------------------------------------------------------------------------------------ */

static void put(json_t *o)
{
	if (o)
		json_dumpf(o, stdout, JSON_COMPACT);
	putchar('\n');
	json_decref(o);
}

static json_t *result_of(const char *event, const struct series_result *r)
{
	return json_pack("{s:s, s:o, s:I, s:i}", "event", event, "scenario",
			 sim_json_text(r->item->path), "seed", (json_int_t)r->seed, "attempt",
			 (int)r->attempt);
}

void json_listed(const struct series_item *item)
{
	put(json_pack("{s:s, s:o}", "event", "listed", "scenario", sim_json_text(item->path)));
}

void json_started(const struct series_result *r)
{
	put(result_of("started", r));
}

void json_result(const struct series_result *r)
{
	json_t *o = result_of("result", r);

	if (r->told)
		json_object_update(o, r->told);
	json_object_set_new(o, "took_s", json_real(r->took_s));
	json_object_set_new(o, "output", sim_json_text(r->output ? r->output : ""));
	put(o);
}

void json_end(const struct series *s)
{
	json_t *skipped = json_array();

	for (size_t i = 0; i < s->skips_n; i++)
		json_array_append_new(skipped, json_pack("{s:o, s:s}", "scenario",
							 sim_json_text(s->skips[i].path), "reason",
							 s->skips[i].reason));
	put(json_pack("{s:s, s:i, s:i, s:i, s:i, s:f, s:b, s:o}", "event", "end", "passed",
		      (int)s->count[SIM_PASSED], "failed", (int)s->count[SIM_FAILED], "unknown",
		      (int)s->count[SIM_UNKNOWN], "refused", (int)s->count[SIM_USAGE], "took_s",
		      (double)(series_now() - s->began_ns) / 1e9, "timed_out", (int)s->timed_out,
		      "skipped", skipped));
}
