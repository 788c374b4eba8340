/* Results as JSON lines. */
#include "sim/verify/explore/explore_private.h"

#include <errno.h>
#include <jansson.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "sim/base/input.h"
#include "sim/base/json_text.h"
#include "sim/verify/invariants/watch_private.h"

static int by_value(const void *a, const void *b)
{
	uint64_t x = *(const uint64_t *)a;
	uint64_t y = *(const uint64_t *)b;

	return x < y ? -1 : x > y;
}

/* Merged files can repeat a seed. Returns how many are left. */
static size_t sort_unique(uint64_t *seeds, size_t n)
{
	size_t kept = 0;

	if (n)
		qsort(seeds, n, sizeof(*seeds), by_value);
	for (size_t i = 0; i < n; i++)
		if (!kept || seeds[kept - 1] != seeds[i])
			seeds[kept++] = seeds[i];
	return kept;
}

bool explore_known(const struct explore *x, uint64_t seed)
{
	return x->known_n && bsearch(&seed, x->known, x->known_n, sizeof(seed), by_value);
}

/* Seeds have 64 bits, numbers of JSON have not: they are texts. A line cut short is none. False if it is
 * no result. */
static bool take_line(struct explore *x, const char *line)
{
	json_t *o = sim_json_parse(line, strlen(line), 0, NULL);
	const char *commit = json_string_value(json_object_get(o, "commit"));
	const char *seed = json_string_value(json_object_get(o, "seed"));
	const char *verdict = json_string_value(json_object_get(o, "verdict"));
	uint64_t number = seed ? strtoull(seed, NULL, 10) : 0;
	const bool of_mutant = json_object_get(o, "mutant"); /* says nothing about its seed */
	bool result;

	if (commit && seed && !of_mutant && !strcmp(commit, x->commit) && number >= x->first &&
	    number <= x->last) {
		x->known = watch_more(x->known, x->known_n, sizeof(*x->known));
		x->known[x->known_n++] = number;
		if (verdict && !strcmp(verdict, "failed")) {
			x->failed = watch_more(x->failed, x->known_failed, sizeof(*x->failed));
			x->failed[x->known_failed++] = number;
		}
	}
	x->foreign_n += commit && seed && strcmp(commit, x->commit) != 0;
	result = commit && seed;
	json_decref(o);
	return result;
}

int explore_resume(struct explore *x, const char *path, struct sim_error *err)
{
	FILE *f = fopen(path, "re");
	struct stat st;
	bool ours = true;
	struct sim_input in = { .file = f, .name = path };
	int got = 0;

	if (!f && errno == ENOENT)
		return 0;
	if (!f)
		return sim_fail(err, SIM_USAGE, "%s: %s", path, strerror(errno));
	if (fstat(fileno(f), &st) ||
	    !S_ISREG(st.st_mode)) { /* a terminal, a pipe: nothing to know */
		fclose(f);
		return 0;
	}
	while (ours && (got = sim_input_line(&in, err)) > 0) {
		if (!*in.line)
			continue;
		ours = take_line(x, in.line) || in.allow_zeros;
		in.allow_zeros = true; /* after the first result, skip lines that a crash damaged */
	}
	x->torn = fseek(f, -1, SEEK_END) == 0 && getc(f) != '\n';
	sim_input_free(&in);
	fclose(f);
	if (got < 0)
		return -1;
	if (ours && in.encoding != SIM_BYTES)
		return sim_fail(err, SIM_USAGE, "%s is UTF-16; save it as UTF-8", path);
	if (!ours)
		return sim_fail(err, SIM_USAGE,
				"%s is not a results file; specify a results file or a new file",
				path);
	x->known_n = sort_unique(x->known, x->known_n);
	x->known_failed = sort_unique(x->failed, x->known_failed);
	return 0;
}

/* One write per line: several processes append to the same file. */
int explore_append(const struct explore *x, json_t *line)
{
	char *text = json_dumps(line, JSON_COMPACT | JSON_PRESERVE_ORDER | JSON_REAL_PRECISION(6));
	size_t n = text ? strlen(text) + 1 : 0;
	int error = text ? 0 : EINVAL;

	if (text)
		text[n - 1] = '\n';
	/* A full disk first takes part of the line, and refuses only the next write. */
	for (size_t done = 0; x->out >= 0 && done < n && !error;) {
		ssize_t written = write(x->out, text + done, n - done);

		if (written >= 0)
			done += (size_t)written;
		else if (errno != EINTR)
			error = errno;
	}
	free(text);
	json_decref(line);
	return x->out >= 0 ? error : 0;
}

void explore_write(const struct explore *x, uint64_t seed, const struct trial *trial, json_t *pairs,
		   double ms)
{
	const struct watch_breach *b = &trial->breach;
	char number[24], hash[20];
	json_t *o;
	int error;

	snprintf(number, sizeof(number), "%llu", (unsigned long long)seed);
	snprintf(hash, sizeof(hash), "%016llx", (unsigned long long)trial->hash);
	o = json_pack("{s:s, s:s, s:s, s:f, s:I, s:s}", "commit", x->commit, "seed", number,
		      "verdict", b->broken ? "failed" : "passed", "ms", ms, "signals",
		      (json_int_t)trial->signals, "hash", hash);
	if (o && b->broken) {
		json_object_set_new(o, "rule", json_string(watch_rule_def(b->rule)->name));
		json_object_set_new(o, "clause", json_string(watch_rule_def(b->rule)->clause));
		json_object_set_new(o, "text", sim_json_text(b->text));
		json_object_set_new(o, "at_ms", json_integer(b->at_ns / 1000000));
	}
	json_object_set_new(o, "pairs", pairs);
	json_object_set_new(o, "cells_filled", json_integer(atomic_load(&x->shared->cells_filled)));
	error = explore_append(x, o);
	if (error) {
		atomic_store(&x->shared->unwritten, error);
		atomic_store(&x->shared->stop, true);
	}
}
