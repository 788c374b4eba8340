/* rehome why NAME --check JSON, for test libraries; see docs/internals/test-libraries.md. */
#include "sim/verb/show/why_private.h"

#include <stdlib.h>
#include <string.h>

#include "common/base/checked.h"
#include "sim/base/json_text.h"
#include "sim/host/task.h"
#include "sim/state/deadline.h"
#include "sim/state/history.h"
#include "sim/verb/show/review.h"

#define SECONDS_MAX 1e6
#define PAUSE_NS    INT64_C(10000000) /* between two looks */

static int read_text(const json_t *request, const char *key, char *text, size_t size,
		     struct sim_error *err)
{
	const json_t *value = json_object_get(request, key);

	if (!value || json_is_null(value))
		return 0;
	if (!json_is_string(value) || json_string_length(value) >= size)
		return sim_fail(err, SIM_USAGE, "talk: %s must be a string of at most %zu bytes",
				key, size - 1);
	snprintf(text, size, "%s", json_string_value(value));
	return 0;
}

static int read_check(struct sim_expectation *x, json_t *request, struct sim_error *err)
{
	const char *kind, *wanted = "", *other = "", *ids[2] = { "0", "0" };
	json_int_t began = 0, step_ns = 0;
	int step = 0, call = 0;
	json_error_t why;
	double seconds = (double)SIM_DEADLINE_MIN_NS / 1e9;

	if (json_unpack_ex(request, &why, 0, "{s:s, s?F, s?s, s?s, s?I, s?I, s?i, s?i, s?[s, s]}",
			   "check", &kind, "within", &seconds, "wanted", &wanted, "other", &other,
			   "began", &began, "since", &step_ns, "step", &step, "call", &call, "ids",
			   &ids[0], &ids[1]) < 0)
		return sim_fail(err, SIM_USAGE, "why: --check: %s", why.text);
	while (x->kind < EXPECTED_KINDS && strcmp(sim_expected_name(x->kind), kind) != 0)
		x->kind++;
	if (x->kind == EXPECTED_KINDS)
		return sim_fail(err, SIM_USAGE, "why: --check: there is no check '%s'", kind);
	if (!(seconds >= 0 && seconds <= SECONDS_MAX) || began < 0 || step_ns < 0 ||
	    began > INT64_MAX / 2 || step_ns > INT64_MAX / 2)
		return sim_fail(err, SIM_USAGE, "%s: the time must be from 0 to %.0f seconds", kind,
				SECONDS_MAX);
	for (size_t i = 0; i < ROUTE_FACTS; i++) {
		const json_t *fact = json_object_get(request, sim_route_facts[i]);

		if (fact && !json_is_null(fact) && !json_string_length(fact))
			return sim_fail(err, SIM_USAGE, "%s: %s must be a string that is not empty",
					kind, sim_route_facts[i]);
		snprintf(x->route[i], sizeof(x->route[i]), "%s",
			 json_is_string(fact) ? json_string_value(fact) : "");
	}
	if (read_text(request, "answered_by", x->answerers, sizeof(x->answerers), err) < 0 ||
	    read_text(request, "keys", x->keys, sizeof(x->keys), err) < 0)
		return -1;
	snprintf(x->wanted, sizeof(x->wanted), "%s", wanted);
	snprintf(x->other, sizeof(x->other), "%s", other);
	x->within_ns = (int64_t)(seconds * 1e9);
	x->untimed = !json_object_get(request, "within") ||
		     json_is_true(json_object_get(request, "untimed"));
	x->began_ns = began;
	x->step_ns = step_ns;
	x->step = began ? (unsigned)step : 0;
	x->call = (unsigned)call;
	for (int i = 0; i < 2; i++)
		x->ids[i] = strtoull(ids[i], NULL, 10);
	return 0;
}

static json_t *message(struct sim_host *host, const struct sim_expectation *x)
{
	char expected[400], *text = NULL;
	size_t size;
	FILE *out = checked_memstream(&text, &size);
	struct sim_checked checked;
	struct sim_error unread;
	json_t *json;

	sim_expectation_print(x, sim_host_options(host)->topology, expected, sizeof(expected));
	fprintf(out, "expected that %s", expected);
	if (x->verdict == EXPECTATION_TIMEOUT && x->kind != EXPECT_PRESERVED)
		fprintf(out, " within %g s", (double)x->within_ns / 1e9);
	fprintf(out, ", but %s\n", x->seen);
	sim_why_print(host,
		      &(struct sim_why_query){
			      .name = x->culprit,
			      .checked = sim_expectation_checked(x, &checked) ? &checked : NULL,
			      .wrapped = true },
		      out, &unread);
	fclose(out);
	text[size - 1] = '\0';
	json = sim_json_text(text);
	free(text);
	return json;
}

/* Clients pass each answer back as an argument, so only those that ask get the long story. */
static void write_check(struct sim_call *call, const struct sim_expectation *x, bool story)
{
	static const char *const verdicts[] = { "pending", "met", "failed", "timeout" };
	const struct sim_key *key = &x->key;
	char ids[2][24];
	json_t *answer;

	for (int i = 0; i < 2; i++)
		snprintf(ids[i], sizeof(ids[i]), "%llu", (unsigned long long)x->ids[i]);
	answer = json_pack("{s:s, s:s, s:f, s:o, s:o, s:I, s:I, s:i, s:i, s:[s, s]}", "verdict",
			   verdicts[x->verdict], "check", sim_expected_name(x->kind), "within",
			   (double)x->within_ns / 1e9, "wanted", sim_json_text(x->wanted), "other",
			   sim_json_text(x->other), "began", (json_int_t)x->began_ns, "since",
			   (json_int_t)x->step_ns, "step", (int)x->step, "call", (int)x->call,
			   "ids", ids[0], ids[1]);
	for (size_t i = 0; i < ROUTE_FACTS; i++)
		if (*x->route[i])
			json_object_set_new(answer, sim_route_facts[i], sim_json_text(x->route[i]));
	if (*x->answerers)
		json_object_set_new(answer, "answered_by", sim_json_text(x->answerers));
	if (*x->keys)
		json_object_set_new(answer, "keys", sim_json_text(x->keys));
	if (x->untimed)
		json_object_set_new(answer, "untimed", json_true());
	if (*x->channel)
		json_object_set_new(answer, "channel", json_string(x->channel));
	if (key->verb)
		json_object_set_new(
			answer, "run",
			json_pack("[s, o, s, o*, o*]", sim_subject_def(key->verb->subject)->word,
				  sim_json_text(key->subject), key->verb->name,
				  *key->argument ? sim_json_text(key->argument) : NULL,
				  key->line ? json_sprintf("--line=%s", key->line) : NULL));
	if (x->verdict > EXPECTATION_MET)
		json_object_set_new(answer, "message", message(call->host, x));
	if (story && x->kind == EXPECT_TALK)
		json_object_set_new(answer, "story",
				    x->verdict == EXPECTATION_MET
					    ? sim_expectation_story(x, call->host)
					    : json_true());
	json_dumpf(answer, call->out, JSON_COMPACT);
	fputc('\n', call->out);
	json_decref(answer);
}

struct wait {
	const struct sim_expectation *x;
	struct sim_host *host;
	struct sim_history *history;
	size_t next; /* the first event that it has not seen */
	int64_t looked_ns;
	bool news;
};

static bool has_news(void *arg)
{
	struct wait *w = arg;

	sim_history_update(w->history);
	for (; w->next < sim_history_n(w->history); w->next++) {
		const char *label = sim_history_at(w->history, w->next)->label;

		if (!strcmp(label, w->x->subject) || (*label && !strcmp(label, w->x->other)))
			w->news = true;
	}
	return w->news && sim_host_now(w->host) > w->looked_ns + PAUSE_NS;
}

/* Looks again until the check is decided, or the client has to press a key. */
static int await_verdict(struct sim_call *call, struct sim_expectation *x)
{
	struct wait w = { .x = x, .host = call->host };
	char expected[400];
	int result = 0;

	sim_expectation_print(x, sim_host_options(w.host)->topology, expected, sizeof(expected));
	while (result == 0 && x->verdict == EXPECTATION_PENDING && !x->key.verb) {
		if (!w.history && x->kind != EXPECT_SERVED)
			w.history = sim_history_new(w.host);
		w.news = false;
		w.looked_ns = sim_host_now(w.host);
		sim_host_broken(w.host); /* the end of the test reports it */
		sim_host_await(w.host, w.history ? has_news : NULL, &w, x->next_ns,
			       "the check that %s", expected);
		if (sim_host_interrupted(w.host))
			result = sim_fail(call->err, SIM_UNKNOWN, "why: the check was interrupted");
		else
			result = sim_expectation_look(x, w.host, 0, call->err);
	}
	sim_history_destroy(&w.history);
	return result;
}

int sim_why_check(struct sim_call *call, const char *text)
{
	const struct sim_host_options *o = sim_host_options(call->host);
	struct sim_expectation x = { 0 };
	json_error_t why;
	json_t *request = sim_json_parse(text, strlen(text), 0, &why);
	int result = request ? read_check(&x, request, call->err)
			     : sim_fail(call->err, SIM_USAGE, "why: --check: %s", why.text);
	const bool story = json_is_true(json_object_get(request, "story"));
	const bool waits = json_is_true(json_object_get(request, "wait"));

	json_decref(request);
	snprintf(x.subject, sizeof(x.subject), "%s", call->args[0]);
	if (result < 0 || sim_expectation_prepare(&x, o->topology, o->db, call->err) < 0 ||
	    sim_expectation_look(&x, call->host, 0, call->err) < 0)
		return -1;
	if (waits && await_verdict(call, &x) < 0)
		return -1;
	/* A test may require that a check fails. */
	if (x.verdict != EXPECTATION_PENDING)
		sim_review_check(call->host, &x);
	write_check(call, &x, story);
	return 0;
}
