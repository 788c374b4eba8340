#include "sim/script/refusal.h"

#include <lauxlib.h>
#include <stdlib.h>
#include <string.h>

#include "common/base/checked.h"
#include "sim/base/json_text.h"
#include "sim/host/host_private.h"
#include "sim/base/nearest.h"
#include "sim/script/warnings/account.h"
#include "sim/script/fiber.h"
#include "sim/script/loops.h"
#include "sim/script/matcher.h"
#include "sim/script/option.h"
#include "sim/script/strict.h"

#define POLL_NS	     20000000LL
#define DISTINCT_MAX 100 /* refusals after these are merged by line */

uint32_t refusals_track(lua_State *L, const struct sim_verb *verb, const char *text)
{
	struct engine *e = engine_of(L);
	const struct action action = { .line = engine_line(L),
				       .at_ns = sim_host_now(e->host),
				       .text = (char *)(uintptr_t)text,
				       .verb = verb,
				       .block = e->view.block,
				       .fault_seq = e->host->fault_seq,
				       .delivered = !verb || verb->subject == SIM_ON_CLUSTER };

	if (!verb || verb->subject != SIM_ON_CLUSTER)
		e->responses_ns = action.at_ns + ACTION_RESPONSE_NS;
	return actions_add(e->actions, &action);
}

void refusals_raise(lua_State *L, uint32_t action, const struct sim_error *err)
{
	struct engine *e = engine_of(L);
	struct action *a = actions_at(e->actions, action);
	/* A violated invariant or a broken harness is not a refusal. */
	bool refused = err->status != SIM_UNKNOWN && a->verb->run != sim_do_rest;
	/* A refused login ends only a drill, which would otherwise blame the application. */
	const bool by_cluster =
		a->verb->run == sim_do_login && err->status == SIM_FAILED && !e->probe;

	if (refused)
		action_refuse(a, ACTION_NOT_DONE, err->text);
	if (!refused || !(a->block || by_cluster))
		engine_raise(L, (enum sim_exit)err->status, "%s", err->text);
}

void refusals_poll(struct engine *e)
{
	if (sim_host_now(e->host) < e->responses_ns)
		sim_history_update(e->history);
}

/* ---- expect_refused ------------------------------------------------------------------ */

struct block {
	struct engine *e;
	unsigned number, outer;
	uint32_t first;	    /* action */
	const char *reason; /* on the Lua stack; "" = any */
	size_t judged;
	int64_t deadline_ns;
	struct sim_pace pace;
};

static bool all_refused(void *arg)
{
	const struct block *b = arg;

	sim_history_update(b->e->history);
	for (uint32_t i = b->first; i <= actions_count(b->e->actions); i++) {
		const struct action *a = actions_at(b->e->actions, i);

		if (a->block == b->number && !*a->error)
			return false;
	}
	return true;
}

static void judge_action(lua_State *L, const struct block *b, struct action *a)
{
	struct sim_judged *j = &b->e->run->judged[b->judged];
	char late[200];

	a->expected = true;
	if (action_unanswered(a))
		action_refuse(a, ACTION_NOT_DONE, action_unanswered(a));
	snprintf(j->text, sizeof(j->text), "%.110s is refused%s%.70s", a->text,
		 *b->reason ? " with " : "", b->reason);
	if (*a->error)
		snprintf(j->seen, sizeof(j->seen), "%s: %.130s", a->error, a->why);
	else
		snprintf(j->seen, sizeof(j->seen), "it was not refused");
	if (*a->error && (!strcmp(a->error, b->reason) || strstr(a->why, b->reason)))
		return;
	j->verdict = SIM_FAILED;
	if (!*a->error && sim_host_overloaded(b->e->host, &b->pace, late, sizeof(late))) {
		b->e->run->blame = SIM_BLAME_OVERLOAD;
		engine_raise(L, SIM_UNKNOWN,
			     "the machine is overloaded (%s): %s was not refused in time", late,
			     a->text);
	}
	engine_raise(L, SIM_FAILED, "%s%sexpected that %s, but %s%s", j->clause,
		     *j->clause ? ": " : "", j->text, *a->error ? "the error was " : "", j->seen);
}

static int block_judged(lua_State *L, int status, lua_KContext ctx)
{
	struct block *b = (struct block *)ctx;
	struct engine *e = b->e;
	int64_t later = b->deadline_ns + sim_host_slack(e->host, &b->pace);
	struct action *last = NULL;

	(void)status;
	engine_broken(L, e->until);
	engine_interrupted(L);
	if (e->until == SIM_DEADLINE && later > sim_host_now(e->host))
		return engine_wait_again(L, all_refused, b, later, block_judged);
	e->run->judged[b->judged].at_ns = sim_host_now(e->host);
	for (uint32_t i = b->first; i <= actions_count(e->actions); i++)
		if (actions_at(e->actions, i)->block == b->number)
			judge_action(L, b, last = actions_at(e->actions, i));
	if (!last)
		engine_raise(L, SIM_USAGE, "expect_refused: the function performs no action");
	engine_show_judged(e, &e->run->judged[b->judged]);
	engine_passed(e);
	return 0;
}

static int block_ran(lua_State *L, int status, lua_KContext ctx)
{
	struct block *b = (struct block *)ctx;
	struct engine *e = b->e;

	e->view.block = b->outer;
	if (status != LUA_OK && status != LUA_YIELD)
		return lua_error(L);
	if (e->mode == ENGINE_CHECK)
		return 0;
	engine_doing(e, engine_line(L), "waiting for", "a refusal");
	b->deadline_ns = sim_host_now(e->host) + e->run->judged[b->judged].deadline_ns;
	sim_host_pace_begin(e->host, &b->pace);
	e->view.expecting = true;
	e->view.judged = b->judged;
	return engine_wait(L, all_refused, b, b->deadline_ns, block_judged);
}

/* A reason in capitals is an error name; any other is a part of the message. */
static void check_reason(lua_State *L, const char *reason)
{
	static const char *const names[] = {
		ACTION_NOT_DONE,
#define CTIERR(name, value, text) #name,
#include "common/base/cti_error.def"
#undef CTIERR
#define RESULT(number, name, sentence) #name,
#include "sim/apps/webdialer/result.def"
#undef RESULT
	};
	struct sim_nearest near;

	if (!*reason || reason[strspn(reason, "ABCDEFGHIJKLMNOPQRSTUVWXYZ_")])
		return;
	sim_nearest_begin(&near, reason);
	for (size_t i = 0; i < sizeof(names) / sizeof(names[0]); i++) {
		if (!strcmp(names[i], reason))
			return;
		sim_nearest_try(&near, names[i]);
	}
	engine_blame(L, reason, "there is no error '%s'%s", reason,
		     sim_nearest_listed_by(&near, MATCHER_LIST_CODES));
}

/* expect_refused(function() ... end [, "ERROR"] [, within "2s"] [, clause "ID"]) */
static int do_expect_refused(lua_State *L)
{
	struct engine *e = engine_of(L);
	int top = lua_gettop(L);
	bool valid = lua_isfunction(L, 1);
	struct sim_judged *j = engine_judge(e, engine_line(L));
	struct block *b = lua_newuserdatauv(L, sizeof(*b), 0);

	*b = (struct block){ .e = e,
			     .number = ++e->blocks,
			     .outer = e->view.block,
			     .reason = "",
			     .first = actions_count(e->actions) + 1,
			     .judged = e->run->judged_n - 1 };
	snprintf(j->text, sizeof(j->text), "an action is refused");
	j->deadline_ns = ACTION_RESPONSE_NS;
	for (int i = 2; i <= top; i++) {
		const struct option *o = option_at(L, i);

		if (o && o->kind == OPTION_WITHIN)
			j->deadline_ns = o->ns;
		else if (o && o->kind == OPTION_CLAUSE)
			snprintf(j->clause, sizeof(j->clause), "%s", o->text);
		else if (lua_type(L, i) == LUA_TSTRING && !*b->reason)
			b->reason = lua_tostring(L, i);
		else
			valid = false;
	}
	if (!valid)
		engine_raise(
			L, SIM_USAGE,
			"write expect_refused(function() a:answer() end, \"ILLEGAL_CALLSTATE\")");
	if (!e->topology)
		engine_raise(L, SIM_USAGE, "expect_refused: there is no cluster yet");
	check_reason(L, b->reason);
	account_called(L, "expect_refused", NULL);
	loops_step(L);
	e->view.block = b->number;
	lua_pushvalue(L, 1);
	return block_ran(L, lua_pcallk(L, 0, 0, 0, (lua_KContext)b, block_ran), (lua_KContext)b);
}

void refusals_open(struct engine *e)
{
	lua_register(e->L, "expect_refused", do_expect_refused);
}

/* ---- the end of the scenario --------------------------------------------------------- */

static bool all_settled(struct engine *e, const struct sim_pace *pace)
{
	int64_t now = sim_host_now(e->host), slack = sim_host_slack(e->host, pace);
	/* The last line may have removed the obstacle, so this wait counts from there. */
	bool early = now < e->ended_ns + ACTION_RESPONSE_NS + slack;

	sim_history_update(e->history);
	for (uint32_t i = actions_count(e->actions); i > 0; i--)
		if (action_settles_at(actions_at(e->actions, i), slack) > now ||
		    (early && actions_lost(e->actions, i)))
			return false;
	return !early || *e->withdrawn || !strict_uninjected_line(e);
}

/* On a loaded machine, a silent program may only be waiting for a processor. */
static void let_programs_run(struct sim_host *host)
{
	size_t n;
	struct sim_program *programs = sim_host_programs(host, &n);

	for (size_t i = 0; i < n && !sim_host_is_virtual(host); i++)
		if (!sim_host_spawned(host, &programs[i]))
			sim_host_ask(host, &programs[i]);
}

/* On an overloaded machine, what has not happened yet may only be late. */
static void judge_missing(struct engine *e, const struct sim_pace *pace)
{
	char late[200];
	bool overloaded = sim_host_overloaded(e->host, pace, late, sizeof(late));
	int line = strict_uninjected_line(e);

	for (uint32_t i = 1; i <= actions_count(e->actions); i++) {
		struct action *a = actions_at(e->actions, i);

		if (!actions_lost(e->actions, i) || sim_history_lost(e->history, 0))
			continue;
		if (!overloaded)
			action_refuse(a, ACTION_NOT_DONE, action_unanswered(a));
		else if (!line && strict_applies(e))
			line = a->line;
	}
	if (!line)
		return;
	if (!overloaded) {
		strict_fail(e, line,
			    "the fault was never injected: %s\nIf it is not needed, remove it.",
			    e->run->unstruck);
		return;
	}
	e->fatal = e->action_failed = true;
	e->run->blame = SIM_BLAME_OVERLOAD;
	sim_fail(&e->err, SIM_UNKNOWN,
		 "%s:%d: the machine is overloaded (%s): the action was not carried out in time",
		 e->path, line, late);
}

void refusals_await(struct engine *e)
{
	const volatile sig_atomic_t *interrupted = e->run->options.interrupted;
	struct sim_pace pace;

	sim_host_pace_begin(e->host, &pace);
	while (!all_settled(e, &pace)) {
		if (sim_host_until(e->host, NULL, NULL, sim_host_now(e->host) + POLL_NS) ==
			    SIM_BROKEN ||
		    (interrupted && *interrupted))
			return;
		if (all_settled(e, &pace))
			let_programs_run(e->host);
	}
	judge_missing(e, &pace);
}

static void list_refusal(struct sim_run *run, const struct action *a)
{
	struct sim_report_refusal now = { .file = run->path, .line = a->line, .count = 1 };

	snprintf(now.action, sizeof(now.action), "%s", a->text);
	snprintf(now.error, sizeof(now.error), "%s", a->error);
	snprintf(now.message, sizeof(now.message), "%s", a->why);
	for (size_t i = 0; i < run->refusals_n; i++) {
		struct sim_report_refusal *r = &run->refusals[i];

		if (r->line == now.line && !strcmp(r->error, now.error) &&
		    (run->refusals_n >= DISTINCT_MAX || !strcmp(r->action, now.action))) {
			r->count++;
			return;
		}
	}
	run->refusals = checked_realloc(run->refusals, (run->refusals_n + 1) * sizeof(now));
	run->refusals[run->refusals_n++] = now;
}

void refusals_judge(struct engine *e)
{
	struct sim_run *run = e->run;

	sim_history_update(e->history);
	for (uint32_t i = 1; i <= actions_count(e->actions); i++)
		if (actions_mistaken(e->actions, i))
			list_refusal(run, actions_at(e->actions, i));
	if (run->refusals_n) {
		const struct sim_report_refusal *r = &run->refusals[0];

		strict_fail(e, r->line,
			    "refused: %s: %s: %s\nIf that is intended, use expect_refused.",
			    r->action, r->error, r->message);
	}
}

json_t *sim_run_refusals(const struct sim_run *run)
{
	json_t *list = json_array();

	for (size_t i = 0; i < run->refusals_n; i++) {
		const struct sim_report_refusal *r = &run->refusals[i];

		json_array_append_new(list,
				      json_pack("{s:i, s:o, s:o, s:o, s:i}", "line", r->line,
						"action", sim_json_text(r->action), "error",
						sim_json_text(r->error), "message",
						sim_json_text(r->message), "count", (int)r->count));
	}
	return list;
}
