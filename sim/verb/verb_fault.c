/* Faults at a signal, and those that are not of programs. */
#include "sim/verb/verb.h"

#include <stdlib.h>
#include <string.h>

#include "common/base/checked.h"
#include "common/db/db.h"
#include "common/msg/messages.h"
#include "sim/base/blank.h"
#include "sim/base/spelling.h"
#include "sim/host/fault/directory.h"
#include "sim/host/fault/fault.h"
#include "sim/state/effects.h"
#include "sim/verb/usage.h"

/* ---- a fault in words ---------------------------------------------------------------- */

static int no_fault(const char *name, struct sim_error *err)
{
	const struct sim_verb *verbs;
	size_t n = sim_verbs(&verbs);
	char list[400] = "";
	size_t used = 0;

	for (size_t i = 0; i < n && used < sizeof(list); i++)
		if (verbs[i].where & SIM_FAULT)
			used += (size_t)snprintf(list + used, sizeof(list) - used, "%s%s",
						 used ? ", " : "",
						 sim_hyphenated(verbs[i].name).text);
	return sim_fail(err, SIM_USAGE, "'%.60s' is not a fault; valid choices: %s", name, list);
}

static unsigned next_word(const struct sim_words *w)
{
	unsigned k = 0;

	while (k < sim_verb_args(w->verb) && (w->verb->args[k].use >= SIM_OPTION || w->args[k]))
		k++;
	return k;
}

int sim_words_parse(struct sim_words *w, const char *text, struct sim_error *err)
{
	char *rest;
	char *word;

	memset(w, 0, sizeof(*w));
	if (strlen(text) >= sizeof(w->text))
		return sim_fail(err, SIM_USAGE, "a fault is at most %zu characters long",
				sizeof(w->text) - 1);
	strcpy(w->text, text);
	sim_blank_normalize(w->text, strlen(w->text), SIM_SYNTAX_PLAIN);
	word = strtok_r(w->text, " ", &rest);
	w->verb = word ? sim_verb(SIM_ON_CLUSTER, word) : NULL;
	if (!w->verb || !(w->verb->where & SIM_FAULT))
		return no_fault(word ? word : "", err);
	while ((word = strtok_r(NULL, " ", &rest))) {
		bool option = !strncmp(word, "--", 2);
		int k = option ? sim_verb_option(w->verb, word + 2, strlen(word + 2))
			       : (int)next_word(w);

		if (k < 0 || k == (int)sim_verb_args(w->verb)) {
			sim_fail(err, SIM_USAGE, "%s: %s '%.60s'",
				 sim_hyphenated(w->verb->name).text,
				 option ? "there is no option" : "unexpected argument", word);
			return sim_usage_append(w->verb, "usage: ", err);
		}
		if (option && w->verb->args[k].type != SIM_ARG_FLAG &&
		    !(word = strtok_r(NULL, " ", &rest)))
			return sim_fail(err, SIM_USAGE, "%s: --%s needs a value",
					sim_hyphenated(w->verb->name).text, w->verb->args[k].name);
		w->args[k] = w->verb->args[k].type == SIM_ARG_FLAG ? "true" : word;
	}
	return 0;
}

enum sim_fault_kind sim_verb_fault(const struct sim_verb *verb)
{
	const enum sim_fault_kind kind = verb ? sim_fault_of_command(verb->name) : FAULT_NONE;
	const bool of_phone = sim_fault_def(kind)->target == FAULT_ON_PHONE;

	return kind && (verb->subject == SIM_ON_CLUSTER ||
			(verb->subject == SIM_ON_PHONE && of_phone))
		       ? kind
		       : FAULT_NONE;
}

enum sim_fault_kind sim_call_injects(const struct sim_verb *verb, const char *const *args)
{
	struct sim_error unread;
	struct sim_words words;
	struct sim_fault f = { 0 };

	if (verb->run == sim_do_at && sim_words_parse(&words, args[2], &unread) == 0) {
		verb = words.verb;
		args = words.args;
	}
	if (verb->run == sim_do_administer &&
	    !strncmp(args[0], "remove node ", strlen("remove node ")))
		return FAULT_REMOVE;
	f.kind = sim_verb_fault(verb);
	for (unsigned i = 0; f.kind && i < sim_verb_args(verb); i++)
		if (verb->args[i].type == SIM_ARG_TIME || verb->args[i].type == SIM_ARG_RATE ||
		    verb->args[i].type == SIM_ARG_COUNT)
			f.values[0] |= args[i] && strpbrk(args[i], "123456789");
	return sim_fault_role(&f) == FAULT_BEGINS ? f.kind : FAULT_NONE;
}

/* ---- at a signal --------------------------------------------------------------------- */

/* In the order of enum sim_moment. */
static enum sim_moment moment_of(const char *text)
{
	static const char *const names[] = { "before_sent", "after_sent", "before_handled",
					     "after_handled" };
	enum sim_moment m = SIM_AFTER_HANDLED;

	while (m > SIM_BEFORE_SENT && !sim_spelling_equal(names[m], text))
		m--;
	return m;
}

/* The program, and where: nth and moment are those arguments, or NULL. */
static struct sim_program *place_of(struct sim_call *call, const char *nth, const char *moment,
				    struct sim_place_of *place)
{
	struct sim_program *found[SIM_PROGRAMS_MAX];
	int n = sim_host_target(call->host, call->args[0], found, call->err);

	if (n < 0)
		return NULL;
	if (n > 1) {
		sim_fail(call->err, SIM_USAGE, "%s %s: name one program", call->verb->name,
			 call->args[0]);
		return NULL;
	}
	*place = (struct sim_place_of){ .signal = signal_by_name(call->args[1]),
					.nth = nth ? (uint32_t)strtoul(nth, NULL, 10) : 1,
					.moment = moment_of(moment ? moment : "before_handled") };
	return found[0];
}

/* What was struck at a point before is no mistake of whoever placed this one. */
static void strike(struct sim_host *host, void *arg)
{
	const char *text = arg;
	struct sim_error err = { 0 };
	struct sim_words words;
	struct sim_call call = { .host = host, .subject = "", .out = stderr, .err = &err };

	if (sim_words_parse(&words, text, &err) == 0) {
		call.verb = words.verb;
		memcpy(call.args, words.args, sizeof(call.args));
		if (sim_verb_run(&call) == 0)
			return;
	}
	sim_host_note(host, FAULT_NOT_DONE, "%s: %.200s", text, err.text);
}

/* A rerun acts at the moment of the crash, so the program must pause there. */
static int crash_at(struct sim_call *call, struct sim_program *p, const struct sim_place_of *place)
{
	char kill[SIM_NOTE_SIZE];

	if (effects_rerun(call->host)->phase != RERUN_PLACED)
		return sim_host_crash_at(call->host, p, place, call->err);
	snprintf(kill, sizeof(kill), "kill %s", p->name);
	return sim_host_at(call->host, p, place, strike, checked_strdup(kill), call->err);
}

int sim_do_crash_at(struct sim_call *call)
{
	struct sim_place_of place;
	struct sim_program *p = place_of(call, call->args[2], call->args[3], &place);

	return p ? crash_at(call, p, &place) : -1;
}

/* A program that is to kill itself needs nobody for it. */
static bool kills_itself(struct sim_call *call, const struct sim_words *words,
			 const struct sim_program *p)
{
	struct sim_program *found[SIM_PROGRAMS_MAX];
	struct sim_error err;

	return sim_verb_fault(words->verb) == FAULT_KILL && !words->args[1] &&
	       sim_host_target(call->host, words->args[0], found, &err) == 1 && found[0] == p;
}

int sim_do_at(struct sim_call *call)
{
	const char *fault = call->args[2];
	struct sim_words words;
	struct sim_place_of place;
	struct sim_program *p = place_of(call, call->args[3], call->args[4], &place);
	char *copy;

	if (!p || sim_words_parse(&words, fault, call->err) < 0)
		return -1;
	if (!(words.verb->where & (sim_host_is_virtual(call->host) ? SIM_VIRTUAL : SIM_REAL)))
		return sim_fail(call->err, SIM_USAGE, "%s does not work on this host",
				words.verb->name);
	if (p->state == SIM_DOWN)
		return sim_fail(call->err, SIM_USAGE, "%s is down", p->name);
	if (kills_itself(call, &words, p))
		return crash_at(call, p, &place);
	copy = checked_strdup(fault);
	sim_host_note(call->host, FAULT_POINT, "%s %s %u: %s", p->name, call->args[1], place.nth,
		      fault);
	return sim_host_at(call->host, p, &place, strike, copy, call->err);
}

/* ---- lines, the database, clocks ------------------------------------------------------ */

static int drop_one(struct sim_call *call, struct sim_program *a, struct sim_program *b)
{
	return sim_host_drop(call->host, a, b, call->err);
}

int sim_do_drop_link(struct sim_call *call)
{
	return sim_each_pair(call, drop_one, call->args[2] != NULL);
}

int sim_do_database(struct sim_call *call)
{
	const enum sim_fault_kind kind = sim_verb_fault(call->verb);
	const bool begins = sim_fault_def(kind)->role == FAULT_BEGINS;
	const unsigned bit =
		kind == FAULT_FILL_DISK || kind == FAULT_FREE_DISK ? DB_FULL : DB_LOCKED;
	const unsigned now = sim_host_damaged(call->host);

	if (((now & bit) != 0) == begins)
		return sim_fail(call->err, SIM_USAGE, "%s: %s", call->verb->name,
				begins ? "the fault is already active" : "the fault is not active");
	sim_host_damage(call->host, now ^ bit);
	return 0;
}

int sim_do_directory(struct sim_call *call)
{
	return sim_directory_set(call->host, call->args[0],
				 sim_verb_fault(call->verb) == FAULT_FAIL_DIRECTORY, call->err);
}

int sim_do_skew(struct sim_call *call)
{
	struct sim_program *found[SIM_PROGRAMS_MAX];
	int n = sim_host_target(call->host, call->args[0], found, call->err);

	for (int i = 0; i < n; i++)
		if (sim_host_skew(call->host, found[i], sim_rate_parse(call->args[1]), call->err) <
		    0)
			return -1;
	return n < 0 ? -1 : 0;
}
