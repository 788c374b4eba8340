/* Which scenarios run: checked, filtered, dealt out to shards like cards. */
#include "sim/tools/run/series.h"

#include <fnmatch.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "common/base/checked.h"
#include "sim/base/output.h"

bool series_name_matches(const char *path, const char *pattern)
{
	return strpbrk(pattern, "*?[") ? fnmatch(pattern, path, 0) == 0
				       : strstr(path, pattern) != NULL;
}

/* "CMF-06" is itself, "CMF" is every clause of the area. */
static bool clause_matches(const struct sim_run *run, const char *wanted)
{
	size_t n = strlen(wanted);

	for (size_t i = 0; i < run->judged_n; i++)
		for (const char *id = run->judged[i].clause; *id;) {
			if (!strncmp(id, wanted, n) && (!id[n] || strchr(" ,-", id[n])))
				return true;
			id += strcspn(id, " ,");
			id += strspn(id, " ,");
		}
	return false;
}

#define LIST_SIZE 512

static bool is_too_long(const char *list)
{
	return list && strlen(list) >= LIST_SIZE;
}

/* Does one of the list match? matched is set at the offset of each word that does. */
static bool any(const struct sim_run *run, const char *list, bool clause, bool matched[LIST_SIZE])
{
	char words[LIST_SIZE];
	char *rest = words;
	char *word;
	bool found = false;

	if (!list)
		return true;
	snprintf(words, sizeof(words), "%s", list);
	while ((word = strsep(&rest, ",")))
		if (*word &&
		    (clause ? clause_matches(run, word) : series_name_matches(run->path, word)))
			found = matched[word - words] = true;
	return found;
}

/* A misspelled word would leave its scenarios out unnoticed. */
static int require_matches(const char *option, const char *list, const bool matched[LIST_SIZE],
			   struct sim_error *err)
{
	char words[LIST_SIZE];
	char *rest = words;
	char *word;

	snprintf(words, sizeof(words), "%s", list ? list : "");
	while ((word = strsep(&rest, ",")))
		if (*word && !matched[word - words])
			return sim_fail(err, SIM_USAGE,
					"run: --%s %s matches no scenario; --list without a filter "
					"shows the scenarios",
					option, word);
	return 0;
}

/* Why it cannot run with these options; NULL = it can. Transcripts over real time would differ each time. */
static const char *skip_reason(const struct series *s, const struct sim_run *run)
{
	bool transcript = sim_scenario_is_transcript(run->path);

	if (run->is_data)
		return SIM_NOT_A_SCENARIO;
	if (s->parity && (transcript || run->spawns))
		return "--parity cannot run transcripts, or scenarios that use c:spawn";
	if (s->options.real && transcript)
		return "transcripts require --host=virtual";
	if ((s->options.real || s->parity) && run->virtual_only)
		return "'virtual = true' requires --host=virtual";
	if (s->parity && run->races)
		return "'races = true' rules out --parity; use --host=real";
	if (!s->options.real && run->spawns)
		return run->attaches ? "c:attach requires --host=real --relay"
				     : "c:spawn requires --host=real --allow-spawn";
	return NULL;
}

void series_skip(struct series *s, const char *path, const char *reason)
{
	s->skips = checked_realloc(s->skips, (s->skips_n + 1) * sizeof(*s->skips));
	s->skips[s->skips_n++] = (struct series_skip){ checked_strdup(path), reason };
}

/* Counts over all shards. */
struct tally {
	size_t chosen, skipped, invalid;
	bool names[LIST_SIZE], clauses[LIST_SIZE]; /* see any() */
	json_t *named;	/* the files on the command line, as keys of file_key() */
	json_t *inputs; /* likewise, the files that the scenarios read */
	json_t *data;	/* the paths of the named files that only hold data */
};

#define FILE_KEY_SIZE 40

/* The same for all paths of one file. */
static const char *file_key(const char *path, char key[FILE_KEY_SIZE])
{
	struct stat st = { 0 };

	stat(path, &st);
	snprintf(key, FILE_KEY_SIZE, "%jx:%jx", (uintmax_t)st.st_dev, (uintmax_t)st.st_ino);
	return key;
}

static void add_file(json_t *set, const char *path)
{
	char key[FILE_KEY_SIZE];

	json_object_set_new(set, file_key(path, key), json_true());
}

static bool has_file(const json_t *set, const char *path)
{
	char key[FILE_KEY_SIZE];

	return json_object_get(set, file_key(path, key));
}

/* *err keeps the first input error. */
static void add_invalid(struct series *s, const char *path, const struct sim_error *why,
			struct tally *t, struct sim_error *err)
{
	s->items[s->items_n++] = (struct series_item){ .path = checked_strdup(path),
						       .error = checked_strdup(why->text) };
	if (!t->invalid++)
		*err = *why;
}

/* The user has asked for this file, so a result without it would mislead. */
static void refuse_named(struct series *s, const char *path, const char *reason, struct tally *t,
			 struct sim_error *err)
{
	struct sim_error why;

	sim_fail(&why, SIM_USAGE, "%s: %s", path, reason);
	add_invalid(s, path, &why, t, err);
}

static void skip(struct series *s, const char *path, const char *reason,
		 const struct series_choice *choice, struct tally *t, struct sim_error *err)
{
	if (!t->skipped && !t->invalid)
		sim_fail(err, SIM_USAGE, "%s: %s", path, reason);
	if (t->skipped++ % choice->shards == choice->shard - 1)
		series_skip(s, path, reason);
}

static void choose(struct series *s, const char *path, const struct sim_run *run,
		   const struct series_choice *choice, struct tally *t, struct sim_error *err)
{
	const char *reason = skip_reason(s, run);
	const bool named = has_file(t->named, path);

	if (named && run->is_data)
		json_array_append_new(t->data, json_string_nocheck(path));
	else if (named && reason)
		refuse_named(s, path, reason, t, err);
	else if (reason)
		skip(s, path, reason, choice, t, err);
	else if (t->chosen++ % choice->shards == choice->shard - 1)
		s->items[s->items_n++] = (struct series_item){ .path = checked_strdup(path),
							       .seeded = run->seeded,
							       .seed = run->options.seed };
}

/* In `rehome run *.lua`, the shell also names the topologies of the scenarios. */
static void judge_data(struct series *s, const struct series_choice *choice, struct tally *t,
		       struct sim_error *err)
{
	for (size_t i = 0; i < json_array_size(t->data); i++) {
		const char *path = json_string_value(json_array_get(t->data, i));

		if (has_file(t->inputs, path))
			skip(s, path, SIM_NOT_A_SCENARIO, choice, t, err);
		else
			refuse_named(s, path, SIM_NOT_A_SCENARIO, t, err);
	}
}

static bool selected(const struct sim_run *run, const struct series_choice *choice, struct tally *t)
{
	bool named = any(run, choice->names, false, t->names);

	return any(run, choice->clauses, true, t->clauses) && named;
}

static volatile sig_atomic_t expired;

static void expire(int number)
{
	expired = number;
}

/* The check executes the scenario's code before the clock of --timeout starts. A short timeout is
 * rounded up, so that it does not make a correct file invalid. */
static int check_in_time(const struct series *s, struct sim_run *run, const char *path)
{
	struct sigaction before;
	int result;

	expired = 0;
	run->options.interrupted = &expired;
	sigaction(SIGALRM, &(struct sigaction){ .sa_handler = expire }, &before);
	alarm(s->limit_ns ? (unsigned)(s->limit_ns / 1000000000) + 3 : 0);
	result = sim_scenario_check(run, path, &run->err);
	alarm(0);
	sigaction(SIGALRM, &before, NULL);
	return result;
}

/* *err gets the first input error or, if there is none, the first reason to skip. */
static void look(struct series *s, const char *path, const struct series_choice *choice,
		 struct tally *t, struct sim_error *err)
{
	struct sim_run *run = checked_calloc(1, sizeof(*run));

	run->options.real = s->options.real && !sim_scenario_is_transcript(path);
	run->options.allow_spawn = s->options.allow_spawn || s->parity; /* it is left out */
	run->options.relay.on = s->options.relay.on || s->parity;
	sim_output_protect(path);
	if (check_in_time(s, run, path) < 0)
		add_invalid(s, path, &run->err, t, err);
	else if (selected(run, choice, t))
		choose(s, path, run, choice, t, err);
	for (void *i = json_object_iter(run->files); i; i = json_object_iter_next(run->files, i)) {
		sim_output_protect(json_object_iter_key(i));
		add_file(t->inputs, json_object_iter_key(i));
	}
	sim_run_free(run);
	free(run);
}

static const char *title_of(const char *path, size_t *n)
{
	const char *slash = strrchr(path, '/');
	const char *title = slash ? slash + 1 : path;
	const char *dot = strrchr(title, '.');

	*n = dot ? (size_t)(dot - title) : strlen(title);
	return title;
}

static bool same_title(const char *a, const char *b)
{
	size_t n, m;
	const char *x = title_of(a, &n);
	const char *y = title_of(b, &m);

	return n == m && !strncmp(x, y, n);
}

/* Scenarios of one name in several folders leave bundles that are named after the folders, too. */
static void tell_apart(struct series *s, char *const *paths, size_t n)
{
	for (size_t i = 0; i < s->items_n; i++) {
		struct series_item *item = &s->items[i];
		size_t same = 0;
		size_t len;
		char *dot;

		for (size_t k = 0; k < n; k++)
			same += same_title(item->path, paths[k]);
		if (same < 2)
			continue;
		title_of(item->path, &len);
		item->bundle = checked_strdup(item->path + strspn(item->path, "./"));
		/* A transcript may lie beside a scenario of its name. */
		dot = strrchr(item->bundle, '.');
		if (dot)
			*dot = strcmp(dot, ".lua") ? '-' : '\0';
		for (char *c = item->bundle; *c; c++)
			if (*c == '/')
				*c = '-';
	}
}

static void nothing(const struct series_choice *choice, size_t found, struct sim_error *err)
{
	sim_fail(err, SIM_USAGE,
		 "run: none of %zu scenarios %s%s%s%s%s; --list without a filter shows the "
		 "scenarios, and 'rehome clauses' shows their requirements",
		 found, choice->names ? "matches " : "", choice->names ? choice->names : "",
		 choice->names && choice->clauses ? " and " : "", choice->clauses ? "asserts " : "",
		 choice->clauses ? choice->clauses : "");
}

/* Each path that is missing or has no scenario becomes an item with an input error. */
static void list_bad_paths(struct series *s, const char *const *paths, size_t paths_n)
{
	s->items = checked_calloc(paths_n + 1, sizeof(*s->items));
	for (size_t i = 0; i < paths_n; i++) {
		struct sim_error err;
		char **found = NULL;
		size_t n = 0;

		if (sim_scenarios_find(&paths[i], 1, &found, &n, &err) < 0)
			s->items[s->items_n++] =
				(struct series_item){ .path = checked_strdup(paths[i]),
						      .error = checked_strdup(err.text) };
		for (size_t k = 0; k < n; k++) {
			sim_output_protect(found[k]);
			series_skip(s, found[k], "another path has no scenario");
			free(found[k]);
		}
		free(found);
	}
}

int series_select(struct series *s, const struct series_choice *choice, const char *const *paths,
		  size_t paths_n, struct sim_error *err)
{
	char **found = NULL;
	size_t n = 0;
	struct tally t;

	if (is_too_long(choice->names) || is_too_long(choice->clauses))
		return sim_fail(
			err, SIM_USAGE,
			"run: --name and --clause take at most %d bytes; name the files instead",
			LIST_SIZE - 1);
	if (sim_scenarios_find(paths, paths_n, &found, &n, err) < 0) {
		list_bad_paths(s, paths, paths_n);
		return -1;
	}
	s->items = checked_calloc(n + 1, sizeof(*s->items));
	t = (struct tally){ .named = json_object(), .inputs = json_object(), .data = json_array() };
	for (size_t i = 0; i < paths_n; i++)
		add_file(t.named, paths[i]);
	for (size_t i = 0; i < n; i++)
		look(s, found[i], choice, &t, err);
	judge_data(s, choice, &t, err);
	json_decref(t.named);
	json_decref(t.inputs);
	json_decref(t.data);
	if (!t.invalid && !t.chosen && !t.skipped)
		nothing(choice, n, err);
	tell_apart(s, found, n);
	for (size_t i = 0; i < n; i++)
		free(found[i]);
	free(found);
	if (t.invalid || !t.chosen)
		return -1;
	if (require_matches("name", choice->names, t.names, err) < 0 ||
	    require_matches("clause", choice->clauses, t.clauses, err) < 0)
		return -1;
	if (!s->items_n && !s->list)
		return sim_fail(err, SIM_USAGE,
				"run: --shard %u/%u has no scenario to run; use at most as many "
				"shards as scenarios (%zu)",
				choice->shard, choice->shards, t.chosen);
	*err = (struct sim_error){ 0 };
	return 0;
}

void series_forget(struct series *s)
{
	for (size_t i = 0; i < s->items_n; i++) {
		free(s->items[i].path);
		free(s->items[i].error);
		free(s->items[i].bundle);
	}
	free(s->items);
	for (size_t i = 0; i < s->skips_n; i++)
		free(s->skips[i].path);
	free(s->skips);
	for (size_t i = 0; i < s->results_n; i++) {
		json_decref(s->results[i].told);
		free(s->results[i].output);
	}
	free(s->results);
}
