#include <lauxlib.h>
#include <stdarg.h>
#include <stdlib.h>
#include <string.h>

#include "common/base/checked.h"
#include "common/base/e164.h"
#include "sim/script/warnings/private.h"
#include "sim/script/actions.h"
#include "sim/script/fiber.h"
#include "sim/script/files.h"
#include "sim/script/matcher.h"
#include "sim/state/effects.h"
#include "sim/topology/trunk_place.h"
#include "sim/verb/expectation.h"

#define FACTS_MAX 20000
#define MS_NS	  1000000

void account_begin(struct engine *e)
{
	if (e->mode != ENGINE_RUN)
		return;
	e->account = checked_calloc(1, sizeof(*e->account));
	e->account->lines = checked_calloc((size_t)e->lines_n + 1, 1);
	sites_survey(e);
}

void account_free(struct engine *e)
{
	struct account *a = e->account;
	struct fact *f;

	if (!a)
		return;
	f = a->facts;
	HASH_CLEAR(hh, a->facts);
	for (struct fact *next; f; f = next) {
		next = f->hh.next;
		free(f->subject);
		free(f);
	}
	for (struct account_handler *h = a->handlers, *next; h; h = next) {
		next = h->next;
		free(h);
	}
	for (size_t i = 0; i < a->sites_n; i++) {
		free(a->sites[i].keys);
		free(a->sites[i].fields);
	}
	free(a->sites);
	free(a->branches);
	free(a->functions);
	free(a->lines);
	free(a);
	e->account = NULL;
}

struct fact *account_fact(struct account *a, enum fact_kind kind, bool make, const char *format,
			  ...)
{
	char key[600] = { (char)('A' + kind) };
	struct fact *f;
	va_list ap;
	unsigned n;

	va_start(ap, format);
	vsnprintf(key + 1, sizeof(key) - 1, format, ap);
	va_end(ap);
	n = (unsigned)strlen(key);
	HASH_FIND(hh, a->facts, key, n, f);
	/* A long run finds many events, and they must leave room for the other kinds. */
	if (f || !make || HASH_COUNT(a->facts) >= FACTS_MAX / (kind == FACT_FOUND ? 2 : 1))
		return f;
	f = checked_calloc(1, sizeof(*f) + n + 1);
	f->kind = kind;
	memcpy(f->key, key, n);
	HASH_ADD_KEYPTR(hh, a->facts, f->key, n, f);
	return f;
}

static struct site *site_here(lua_State *L, const char *function)
{
	const struct account *a = engine_of(L)->account;
	int line;

	return a && !helper_running(L, &line) ? site_at(a, engine_line(L), function) : NULL;
}

/* ---- calls of checks ----------------------------------------------------------------- */

void account_called(lua_State *L, const char *function, const struct wanted *w)
{
	struct site *site = site_here(L, function);

	if (!site)
		return;
	site->called = true;
	for (size_t i = 0; !site->shared && i < site->keys_n; i++) {
		struct site_key *key = &site->keys[i];
		unsigned present = 0;

		for (unsigned step = 0; w && step < w->steps_n; step++)
			for (unsigned k = 0; k < w->steps[step].fields_n; k++)
				present += !strcmp(w->steps[step].fields[k], key->name);
		if (!w && lua_istable(L, 2)) { /* expect_audio */
			lua_pushstring(L, key->name);
			present = lua_rawget(L, 2) != LUA_TNIL;
			lua_pop(L, 1);
		}
		if (present < key->written)
			key->nil++;
		else
			key->set++;
	}
}

bool account_asserted(lua_State *L)
{
	const struct site *site = site_here(L, "assert");
	bool zero = lua_type(L, 1) == LUA_TNUMBER && lua_tonumber(L, 1) == 0;

	if (!site || site->guard)
		return false;
	if (zero && site->of_count)
		return true;
	if (zero)
		warning_add(engine_of(L), WARNING, site->line, "count-as-truth",
			    "assert accepts the number 0, which is true in Lua; compare it, as in "
			    "n > 0");
	else if (lua_isfunction(L, 1) || (site->of_table && lua_istable(L, 1)) ||
		 (lua_isstring(L, 1) &&
		  (site->or_literal ||
		   (site->has_message && (lua_isboolean(L, 2) || lua_isnumber(L, 2))))))
		warning_add(engine_of(L), WARNING, site->line, "constant-condition",
			    "assert accepts any %s; its first argument must be the whole condition",
			    luaL_typename(L, 1));
	return false;
}

/* The scenario has looked at what the actor received. */
static void observe(struct account *a, const struct actor *actor)
{
	struct fact *f =
		a->calls_open ? account_fact(a, FACT_CALL, false, "%s", actor->name) : NULL;

	if (f && !f->settled) {
		f->settled = true;
		a->calls_open--;
	}
}

void account_checked(struct engine *e, const struct actor *actor, int64_t from_ns)
{
	if (!e->account)
		return;
	if (actor)
		observe(e->account, actor);
	faults_witness(e, actor, from_ns, false);
}

/* A check has passed because something did not happen. */
static void rely(struct account *a)
{
	for (struct fact *f = a->facts; f && a->calls_open; f = f->hh.next)
		f->relied = true;
}

static struct fact *absent(lua_State *L, const struct wanted *w, bool instant)
{
	struct engine *e = engine_of(L);
	int line = engine_line(L);
	char text[500];
	struct fact *f;

	wanted_print(w, text, sizeof(text));
	f = account_fact(e->account, FACT_ABSENT, true, "%d %s", line, text);
	if (!f)
		return NULL;
	if (!f->subject) {
		f->subject = checked_malloc(sizeof(*f->subject));
		subject_read(e, w, f->subject);
		snprintf(f->what, sizeof(f->what), "%s",
			 w->steps_n > 1 ? "the sequence" : w->steps[0].name);
		f->line = line;
		f->down = f->instant = true;
	}
	f->instant = f->instant && instant;
	f->until = SIZE_MAX;
	f->actions = UINT32_MAX;
	return f;
}

/* Has the scenario only given commands that return at once since the matcher's mark? After an
 * open, a count of 0 is a precondition. */
static bool is_instant(const struct engine *e, const struct wanted *w)
{
	if (!e->view.acted || w->from_ns < e->view.from_ns || e->account->blocked_ns >= w->from_ns)
		return false;
	/* The count is then about the start of the cluster. */
	if (!actions_count(e->actions))
		return false;
	for (uint32_t i = actions_count(e->actions); i > 0; i--) {
		const struct action *a = actions_at(e->actions, i);

		if (a->at_ns < w->from_ns)
			break;
		if (!a->verb || matcher_in_list("open, lineopen, register", a->verb->name, NULL))
			return false;
	}
	return e->run->options.real || w->from_ns == sim_host_now(e->host);
}

/* The matcher has found that event, which may precede the fault whose effect it is to show. */
static void check_age(lua_State *L, const struct wanted *w, size_t event, enum severity severity)
{
	struct engine *e = engine_of(L);
	bool marked = w->has_from || w->has_after;
	const struct fault *fault = marked ? &e->account->last_fault : &e->account->first_fault;

	if (!e->current && event < fault->from && fault->mark == e->view.from &&
	    (!marked || e->view.acted))
		warning_add(e, marked ? NOTE : severity, engine_line(L), "repeated-event",
			    "the event is from before the fault at line %d; take a mark() there, "
			    "and search from it",
			    fault->line);
}

void account_counted(lua_State *L, const struct wanted *w, unsigned count, size_t last)
{
	struct engine *e = engine_of(L);
	const struct site *site = site_here(L, "seen");
	struct fact *f;

	e->queries++;
	if (!e->account)
		return;
	faults_witness(e, &w->actor, w->from_ns, false);
	if (!count && site && site->truth)
		warning_add(e, WARNING, site->line, "count-as-truth",
			    "seen returned 0, which this condition takes for true; write seen(...) "
			    "> 0");
	else if (site && site->truth)
		warning_add(e, NOTE, site->line, "count-as-truth",
			    "this condition would also take a count of 0 for true; write seen(...) "
			    "> 0");
	if (count)
		faults_expected(e->account, &w->actor, w->steps->name);
	if (site && site->unused)
		warning_add(e, WARNING, site->line, "unused-result",
			    "seen only counts, and its result is not used; did you mean expect?");
	e->early_queries += !count && is_instant(e, w);
	if (count && (site_here(L, "assert") || e->looking))
		check_age(L, w, last, NOTE);
	if (count)
		observe(e->account, &w->actor);
	else if (site_here(L, "assert"))
		rely(e->account);
	f = absent(L, w, site_here(L, "assert") && is_instant(e, w));
	if (f)
		f->settled = f->settled || count;
}

/* Has the scenario, after action number last, injected a fault or repeated a command that it had
 * given since from_ns? Then it waits for the effect of that. */
static bool acted_again(const struct engine *e, uint32_t last, int64_t from_ns)
{
	for (uint32_t i = actions_count(e->actions); i > last; i--) {
		const struct sim_verb *verb = actions_at(e->actions, i)->verb;

		if (!verb || verb->subject == SIM_ON_CLUSTER)
			return true;
		for (uint32_t k = last; k > 0 && actions_at(e->actions, k)->at_ns >= from_ns; k--)
			if (actions_at(e->actions, k)->verb == verb)
				return true;
	}
	return false;
}

void account_found(lua_State *L, const struct wanted *w, size_t event)
{
	struct engine *e = engine_of(L);
	uint32_t actions = actions_count(e->actions);
	char text[500];
	struct fact *f;

	if (!e->account)
		return;
	account_checked(e, &w->actor, w->from_ns);
	for (unsigned i = 0; i < w->steps_n; i++)
		faults_expected(e->account, &w->actor, w->steps[i].name);
	check_age(L, w, event, WARNING);
	fields_judge(e, site_here(L, "expect"), event);
	wanted_print(w, text, sizeof(text));
	f = account_fact(e->account, FACT_FOUND, true, "%zu %u %s %s", event, w->times,
			 fiber_title(e), text);
	if (!f)
		return;
	if (f->line && !e->current &&
	    (f->actions == actions ? !w->has_from || f->judged + 1 == e->view.judged
				   : acted_again(e, f->actions, w->from_ns)))
		warning_add(e,
			    f->actions != actions || f->judged + 1 == e->view.judged ? WARNING
										     : NOTE,
			    engine_line(L), "repeated-event",
			    "expect found the same event as it did at line %d; to wait for "
			    "another, use after(event) or times(n)",
			    f->line);
	f->line = engine_line(L);
	f->actions = actions;
	f->judged = e->view.judged;
}

void account_absent(lua_State *L, const struct wanted *w, int64_t until_ns)
{
	struct engine *e = engine_of(L);
	struct fact *f = e->account ? absent(L, w, false) : NULL;

	if (e->account)
		faults_witness(e, &w->actor, w->from_ns, false);
	if (!f)
		return;
	f->until = sim_history_n(e->history);
	f->actions = actions_count(e->actions);
	f->subject->from_ns = w->from_ns;
	f->because = f->down ? subject_obstacle(e, f->subject) : NULL;
	f->down = f->because != NULL;
	faults_look_beside(e, w, until_ns, f);
	if (!w->within_ns && until_ns <= w->from_ns)
		warning_add(e, WARNING, f->line, "empty-window",
			    "never has checked a time span of zero length");
	rely(e->account);
}

void account_flawed(lua_State *L, enum account_flaw flaw)
{
	static const struct {
		const char *code, *message;
	} flaws[] = {
		[ACCOUNT_FUNCTION] = { "constant-condition",
				       "the condition returns a function or an empty table, which "
				       "is always true" },
		[ACCOUNT_CONSTANT] = { "constant-condition",
				       "the condition of always cannot change; call seen inside "
				       "the function" },
		[ACCOUNT_EARLY] = { "empty-window", "the check passed before the action could have "
						    "any effect; let time pass first" },
		[ACCOUNT_NEGATIVE] = { "repeated-event", "the event is from before the mark, so "
							 "the time is negative" },
	};

	if (engine_of(L)->account)
		warning_add(engine_of(L), WARNING, engine_line(L), flaws[flaw].code, "%s",
			    flaws[flaw].message);
}

void account_idle(lua_State *L, const char *phone)
{
	struct engine *e = engine_of(L);
	const struct effect_calls calls = effects_calls(effects_of(e->host, true), phone, NULL);

	if (e->account && e->account->last_fault.line && calls.ended_ns < 0 && !calls.live)
		warning_add(e, NOTE, engine_line(L), "constant-condition",
			    "%s has had no call, so no call has ended", phone);
}

void account_heard(lua_State *L, size_t event, bool gap_at_once)
{
	struct engine *e = engine_of(L);
	const struct action *a;

	if (!e->account)
		return;
	fields_judge(e, site_here(L, "expect_audio"), event);
	a = actions_count(e->actions) ? actions_at(e->actions, actions_count(e->actions)) : NULL;
	if (gap_at_once && e->view.acted && a && a->verb && !(a->verb->where & SIM_WAITS) &&
	    (sim_fault_def(sim_verb_fault(a->verb))->properties &
		     (FAULT_KILLS | FAULT_LOSES | FAULT_DIVIDES) ||
	     matcher_in_list("hangup, hold", a->verb->name, NULL)))
		account_flawed(L, ACCOUNT_EARLY);
}

void account_late(lua_State *L, int64_t late_ns, const struct sim_pace *pace)
{
	struct engine *e = engine_of(L);
	char why[200];
	bool machine;

	if (!e->account || !e->run->options.real || late_ns < MS_NS)
		return;
	machine = late_ns <= sim_host_delay(e->host, pace) ||
		  sim_host_overloaded(e->host, pace, why, sizeof(why));
	if (!machine || !e->run->rehearsed)
		warning_add(e, machine || e->run->rehearsed ? NOTE : WARNING, engine_line(L),
			    "late",
			    "the deadline was missed by %lld ms, and met only through the slack "
			    "for real time%s",
			    (long long)(late_ns / MS_NS),
			    machine		? "; the machine's load may be the cause"
			    : e->run->rehearsed ? "; virtual time meets it"
						: "");
}

void account_left_waiting(struct engine *e, int line)
{
	if (!e->account)
		return;
	for (struct account_handler *h = e->account->handlers; h; h = h->next)
		if (h->first <= line && line <= h->last)
			h->cut_line = line;
}

void account_cut(struct engine *e, size_t judged, bool on_purpose)
{
	struct sim_judged *j = &e->run->judged[judged];

	if (!e->account || e->fatal || *j->seen)
		return;
	j->verdict = SIM_UNKNOWN;
	snprintf(j->seen, sizeof(j->seen), "its handler %s first",
		 on_purpose ? "was stopped" : "ended");
	e->account->lines[j->line <= e->lines_n ? j->line : 0] |=
		on_purpose ? LINE_STOPPED : LINE_DROPPED;
}

void account_field(lua_State *L, const char *event, const char *field, bool own)
{
	struct account *a = engine_of(L)->account;
	int line = engine_line(L);
	struct fact *f;
	int inner;

	if (!a || (!own && helper_running(L, &inner)))
		return;
	f = own ? account_fact(a, FACT_OWN, true, "%s", field)
		: account_fact(a, FACT_FIELD, true, "%d %s", line, field);
	if (!f)
		return;
	f->line = line;
	snprintf(f->who, sizeof(f->who), "%s", event);
	snprintf(f->what, sizeof(f->what), "%s", field);
}

/* Digits may follow, or a number sign may have ended them. */
static bool may_be_dialed(const struct engine *e, const char *number)
{
	const struct sim_topology *t = engine_topology(e);
	char digits[SITE_KEY_SIZE];

	snprintf(digits, sizeof(digits), "%.*s", (int)strcspn(number + 1, "#") + 1, number);
	for (size_t i = 0; i < t->devices_n; i++)
		for (size_t k = 0; k < t->devices[i].lines_n; k++)
			if (!strncmp(t->devices[i].lines[k].dn, digits, strlen(digits)))
				return true;
	return subject_number_exists(e, digits) || subject_number_exists(e, number);
}

void account_command(lua_State *L, const struct sim_call *call)
{
	struct engine *e = engine_of(L);
	struct account *a = e->account;

	if (a && sim_verb_has_effect(call->verb) && call->verb->task != SIM_TASK_CONFIGURE)
		effects_of(e->host, true);
	if (a && call->verb->run == sim_do_rest)
		faults_witness(e, NULL, 0, false);
	if (a && call->verb->where & SIM_WAITS)
		a->blocked_ns = sim_host_now(e->host);
	if (!a || e->current)
		return;
	if (!sim_call_injects(call->verb, call->args)) {
		/* What precedes a fault cannot show the effect of its repair either. */
		if (call->verb->task == SIM_TASK_FAULTS) {
			a->last_fault.mark = e->view.from;
			a->last_fault.repaired = true;
		}
		return;
	}
	sim_history_update(e->history);
	a->last_fault = (struct fault){ .line = engine_line(L),
					.mark = e->view.from,
					.from = sim_history_n(e->history),
					.at_ns = sim_host_now(e->host),
					.action = actions_count(e->actions) + 1 };
	if (!a->first_fault.line || a->first_fault.mark != e->view.from)
		a->first_fault = a->last_fault;
}

void account_skipped_rest(lua_State *L)
{
	if (engine_of(L)->account)
		engine_of(L)->account->skipped_rest = engine_line(L);
}

void account_acted(lua_State *L, const struct actor *actor, const struct sim_call *call)
{
	struct engine *e = engine_of(L);
	const char *number = call->args[actor->subject == SIM_ON_APP];
	char inbound[SIM_NAME_SIZE];
	struct fact *f;

	account_command(L, call);
	if (e->account && !e->current && !e->view.block && e->account->last_fault.line &&
	    sim_verb_fault(call->verb) && !sim_call_injects(call->verb, call->args))
		e->account->unchecked_repair = engine_line(L);
	if (!e->account || e->view.block || strcmp(call->verb->name, "call") != 0 ||
	    (actor->subject != SIM_ON_APP && actor->subject != SIM_ON_PHONE) || !number || !*number)
		return;
	number = sim_inbound_number(engine_topology(e), actor->name, number, inbound);
	if (!*number || may_be_dialed(e, e164_plain(number)))
		return;
	f = account_fact(e->account, FACT_CALL, true, "%s", actor->name);
	if (!f || (f->line && !f->settled))
		return;
	e->account->calls_open++;
	f->settled = f->relied = false;
	f->line = engine_line(L);
	snprintf(f->who, sizeof(f->who), "%s", actor->name);
	snprintf(f->what, sizeof(f->what), "%s", number);
}

/* ---- handlers ------------------------------------------------------------------------ */

struct account_handler *account_handler(lua_State *L, int function, const struct wanted *w)
{
	struct account *a = engine_of(L)->account;
	struct fact *f = a && w ? absent(L, w, false) : NULL;
	int line = engine_line(L);
	struct account_handler *h;
	lua_Debug ar;

	if (!a)
		return NULL;
	if (w)
		faults_witness(engine_of(L), &w->actor, w->from_ns, true);
	for (h = a->handlers; h; h = h->next)
		if (h->line == line && h->absent == f)
			return h;
	lua_pushvalue(L, function);
	lua_getinfo(L, ">S", &ar);
	if (helper_of(engine_of(L), &ar))
		ar.linedefined = ar.lastlinedefined = 0;
	h = checked_malloc(sizeof(*h));
	*h = (struct account_handler){ .next = a->handlers,
				       .line = line,
				       .first = ar.linedefined,
				       .last = ar.lastlinedefined,
				       .every = !w,
				       .waits = engine_of(L)->waits,
				       .absent = f };
	a->handlers = h;
	return h;
}

void account_handled(struct engine *e, struct account_handler *h, size_t event)
{
	if (!h)
		return;
	fields_judge(e, site_at(e->account, h->line, "on"), event);
	h->ran = true;
	if (h->absent) {
		h->absent->settled = true;
		observe(e->account, &h->absent->subject->actor);
	}
}
