/* The Lua side of sim/verb/expectation.h. */
#include <lauxlib.h>
#include <stdlib.h>
#include <string.h>
#include <sys/param.h>

#include "common/base/quick_text.h"
#include "sim/script/warnings/account.h"
#include "sim/script/fiber.h"
#include "sim/script/group.h"
#include "sim/script/loops.h"
#include "sim/script/option.h"
#include "sim/script/result.h"
#include "sim/script/traffic.h"
#include "sim/state/deadline.h"
#include "sim/state/effects.h"
#include "sim/topology/site.h"
#include "sim/traffic/traffic.h"
#include "sim/verb/expectation.h"

#define CALL	 "rehome.call"
#define PAUSE_NS INT64_C(10000000) /* between two looks in real time */

struct waiting {
	struct sim_expectation x;
	struct engine *e;
	struct actor actors[2]; /* whose events can change the result */
	struct sim_pace pace;
	size_t judged, next; /* in the run's checks, and in the history */
	int64_t looked_ns;
	bool news;
	size_t n, at,
		met; /* subjects: how many, the one in x, and how many before it have passed */
	char subjects[][SIM_NAME_SIZE];
};

static const char *const usages[EXPECTED_KINDS] = {
	"phone:wait_for_state \"RINGING\"",
	"phone:wait_for_node \"ccm2\"",
	"c:talk(\"1001\", \"1002\")",
	"call:expect_preserved(within \"10s\")",
	"call:expect_dropped(within \"10s\")",
	"expect_failover(app, \"CTIRP_5000\", \"ccm2\", within \"10s\")",
	"c:wait_for_apps() or c:wait_for_apps { \"ivr\" }",
	"calls:expect_served() or calls:expect_served { accept = \"forwarded\" }",
};

[[noreturn]] static void misuse(lua_State *L, enum sim_expected kind)
{
	engine_blame(L, sim_expected_name(kind), "%s: write %s", sim_expected_name(kind),
		     usages[kind]);
}

static void read_name(lua_State *L, int i, enum sim_expected kind, char name[SIM_NAME_SIZE])
{
	const char *text = engine_name_at(L, i);

	if (!text)
		misuse(L, kind);
	snprintf(name, SIM_NAME_SIZE, "%s", text);
}

/* ---- waiting ---- */

static bool has_news(void *arg)
{
	struct waiting *w = arg;
	struct sim_history *h = w->e->history;

	sim_history_update(h);
	for (; w->next < sim_history_n(h); w->next++) {
		const char *label = sim_history_at(h, w->next)->label;

		w->news = w->news || !strcmp(label, w->x.subject) ||
			  (*label && !strcmp(label, w->x.other));
	}
	return w->news || sim_expectation_has_news(&w->x, w->e->host);
}

static int finish(lua_State *L, struct waiting *w)
{
	if (w->x.kind != EXPECT_TALK)
		return 0;
	*(struct sim_expectation *)lua_newuserdatauv(L, sizeof(w->x), 1) = w->x;
	luaL_setmetatable(L, CALL);
	if (w->e->mode == ENGINE_RUN) {
		result_push(L, sim_expectation_story(&w->x, w->e->host));
		lua_setiuservalue(L, -2, 1);
	}
	return 1;
}

static void turn_to(struct waiting *w, size_t subject)
{
	w->at = subject % w->n;
	memcpy(w->x.subject, w->subjects[w->at], SIM_NAME_SIZE);
	if (w->x.kind != EXPECT_FAILOVER && w->x.kind != EXPECT_SERVED)
		memcpy(w->actors[0].name, w->x.subject, SIM_NAME_SIZE);
}

/* Names the present subject as the one that the check is about. */
static void describe(const struct waiting *w, struct sim_judged *j)
{
	sim_expectation_print(&w->x, engine_topology(w->e), j->text, sizeof(j->text));
	if (w->n > 1)
		snprintf(j->text + strlen(j->text), sizeof(j->text) - strlen(j->text),
			 " (one of %zu)", w->n);
	if (w->x.kind != EXPECT_READY && w->x.kind != EXPECT_SERVED)
		snprintf(j->device, sizeof(j->device), "%s", w->x.subject);
	memcpy(j->actor, w->actors[w->x.kind == EXPECT_FAILOVER].name, SIM_NAME_SIZE);
	j->deadline_ns = w->x.within_ns;
}

/* All subjects must pass at the same time, except that a failover passes only once. A look begins with
 * the subject that failed last, so most looks are at one subject. */
static int look_at_all(struct waiting *w, struct sim_error *err)
{
	struct sim_expectation *x = &w->x;
	const struct engine *e = w->e;

	if (x->kind != EXPECT_FAILOVER)
		w->met = 0;
	for (;; turn_to(w, w->at + 1)) {
		if (sim_expectation_look(x, e->host, sim_host_slack(e->host, &w->pace), err) < 0)
			return -1;
		if (x->verdict != EXPECTATION_MET || ++w->met == w->n)
			return 0;
	}
}

static void account(lua_State *L, const struct waiting *w)
{
	const struct sim_expectation *x = &w->x;
	const bool looks_back = x->kind == EXPECT_PRESERVED || x->kind == EXPECT_DROPPED ||
				x->kind == EXPECT_FAILOVER;

	if (x->kind != EXPECT_PRESERVED)
		account_late(L, w->looked_ns - PAUSE_NS - x->began_ns - x->within_ns, &w->pace);
	if (x->kind == EXPECT_STATE && !strcmp(x->wanted, "IDLE") && w->n == 1)
		account_idle(L, x->subject);
	if (x->kind == EXPECT_NODE || x->kind == EXPECT_FAILOVER) {
		account_moved(w->e, &w->actors[x->kind == EXPECT_FAILOVER]);
		account_met(L, x->arrived_ns, x->began_ns, x->untimed ? INT64_MAX : x->within_ns);
	}
	if (x->kind == EXPECT_SERVED)
		account_checked(w->e, NULL,
				sim_expectation_traffic(x, w->e->host)->ledger->began_ns);
	for (int i = 0; i < 2; i++)
		if (*w->actors[i].name)
			account_checked(w->e, &w->actors[i], looks_back ? 0 : x->began_ns);
}

static int look(lua_State *L, int status, lua_KContext ctx)
{
	struct waiting *w = (struct waiting *)ctx;
	struct sim_expectation *x = &w->x;
	struct engine *e = w->e;
	struct sim_error err = { 0 };
	struct sim_judged *j = &e->run->judged[w->judged];
	struct sim_checked checked;
	char waited[80] = "";

	(void)status;
	engine_broken(L, e->until);
	engine_interrupted(L);
	/* In real time, a look costs the programs work, so a burst of events gets only one. */
	if (e->run->options.real && sim_host_now(e->host) < w->looked_ns + PAUSE_NS)
		return engine_wait_again(L, NULL, w, w->looked_ns + PAUSE_NS, look);
	has_news(w);
	w->news = false;
	if (look_at_all(w, &err) < 0)
		engine_raise_error(L, &err);
	w->looked_ns = sim_host_now(e->host);
	if (x->verdict == EXPECTATION_PENDING) {
		if (x->key.verb)
			engine_perform(L, x->key.verb, x->key.subject,
				       *x->key.argument ? x->key.argument : NULL, x->key.line);
		e->view.expecting = true;
		return engine_wait_again(L, has_news, w, x->next_ns, look);
	}
	text_copy(j->seen, sizeof(j->seen), x->seen);
	if (w->n > 1)
		describe(w, j);
	j->deadline_ns = x->within_ns;
	if (x->verdict == EXPECTATION_TIMEOUT && x->untimed)
		snprintf(waited, sizeof(waited),
			 "\nthe default deadline was %lld s; within sets another",
			 (long long)(x->within_ns / 1000000000));
	if (x->verdict != EXPECTATION_MET)
		engine_miss(L, j, x->verdict == EXPECTATION_TIMEOUT ? &w->pace : NULL, x->culprit,
			    sim_expectation_checked(x, &checked) ? &checked : NULL,
			    "%sexpected that %s, but %s%s",
			    x->verdict == EXPECTATION_TIMEOUT && x->kind != EXPECT_PRESERVED
				    ? "timed out: "
				    : "",
			    j->text, x->seen, waited);
	j->took_ns = engine_took(e, x->began_ns, w->looked_ns);
	for (size_t i = 0; i < w->n; i++, turn_to(w, w->at + 1))
		account(L, w);
	engine_show_judged(e, j);
	if (x->kind == EXPECT_SERVED)
		engine_say(e, x->seen);
	engine_passed(e);
	return finish(L, w);
}

static void copy_option(lua_State *L, const char *option, const char *text, char *to, size_t size)
{
	if (text && strlen(text) >= size)
		engine_blame(L, option, "%s is longer than %zu characters", option, size - 1);
	snprintf(to, size, "%s", text ? text : "");
}

static void read_route(lua_State *L, int table, struct sim_expectation *x)
{
	const int top = lua_gettop(L);

	copy_option(L, "answered_by", traffic_push_names(L, table, "answered_by"), x->answerers,
		    sizeof(x->answerers));
	lua_settop(L, top);
	for (lua_pushnil(L); lua_next(L, table); lua_settop(L, top + 1)) {
		const char *key = lua_type(L, -2) == LUA_TSTRING ? lua_tostring(L, -2) : "";
		const char *value = engine_name_at(L, lua_gettop(L));
		size_t i = 0;

		while (i < ROUTE_FACTS && strcmp(key, sim_route_facts[i]) != 0)
			i++;
		if (i < ROUTE_FACTS && value && *value)
			snprintf(x->route[i], sizeof(x->route[i]), "%s", value);
		else if (!strcmp(key, "keys") && value)
			copy_option(L, "keys", value, x->keys, sizeof(x->keys));
		else if (strcmp(key, "answered_by") != 0)
			engine_blame(L, *key ? key : "talk",
				     "talk: write { gateway = \"hq-gw\", sent = \"911\", "
				     "sent_calling = \"1001\" }, or a part of that, or { keys = "
				     "\"1\", answered_by = \"1003\" }");
	}
}

static void read_accepted(lua_State *L, int table, struct sim_expectation *x)
{
	static const char *const known[] = { "accept", NULL };
	const int top = lua_gettop(L);

	engine_check_options(L, table, known);
	copy_option(L, "accept", traffic_push_names(L, table, "accept"), x->wanted,
		    sizeof(x->wanted));
	lua_settop(L, top);
}

static void read_options(lua_State *L, int first, int last, struct sim_expectation *x,
			 struct sim_judged *j)
{
	x->within_ns = -1;
	for (int i = first; i <= last; i++) {
		const struct option *o = option_at(L, i);

		if (o && o->kind == OPTION_WITHIN)
			x->within_ns = o->ns;
		else if (o && o->kind == OPTION_CLAUSE)
			snprintf(j->clause, sizeof(j->clause), "%s", o->text);
		else if (x->kind == EXPECT_TALK && lua_istable(L, i))
			read_route(L, i, x);
		else if (x->kind == EXPECT_SERVED && lua_istable(L, i))
			read_accepted(L, i, x);
		else
			misuse(L, x->kind);
	}
	if (x->within_ns < 0 && x->kind == EXPECT_PRESERVED)
		misuse(L, x->kind);
}

static void add_subject(lua_State *L, struct waiting *w, int list)
{
	struct engine *e = w->e;
	struct sim_expectation *x = &w->x;
	struct sim_error err = { 0 };

	if (list) {
		lua_rawgeti(L, list, (lua_Integer)w->n + 1);
		read_name(L, lua_gettop(L), x->kind, x->subject);
		lua_pop(L, 1);
	}
	if ((e->mode == ENGINE_RUN || !(e->may_administer || !strcmp(x->subject, SIM_VALUE_ANY) ||
					!strcmp(x->wanted, SIM_VALUE_ANY))) &&
	    sim_expectation_prepare(x, engine_topology(e), e->db, &err) < 0)
		engine_raise_error(L, &err);
	memcpy(w->subjects[w->n++], x->subject, SIM_NAME_SIZE);
}

/* Unless list is 0, the subjects are in the list at that index. The arguments from `options` on are
 * within, clause and the route of a talk. */
static int begin(lua_State *L, const struct sim_expectation *x, int list, int options)
{
	struct engine *e = engine_of(L);
	const int last = lua_gettop(L);
	const size_t n = list ? lua_rawlen(L, list) : 1;
	struct waiting *w = lua_newuserdatauv(L, sizeof(*w) + n * SIM_NAME_SIZE, 0);
	struct sim_judged *j;

	*w = (struct waiting){ .x = *x, .e = e };
	loops_step(L);
	j = engine_judge(e, engine_line(L));
	w->judged = e->run->judged_n - 1;
	read_options(L, options, last, &w->x, j);
	w->x.untimed = w->x.within_ns < 0;
	if (w->x.untimed)
		w->x.within_ns = SIM_DEADLINE_MIN_NS;
	while (w->n < n)
		add_subject(L, w, list);
	account_called(L, sim_expected_name(x->kind), NULL);
	w->actors[0].kind = x->kind == EXPECT_READY ? ACTOR_APP : ACTOR_PHONE;
	w->actors[1].kind = x->kind == EXPECT_FAILOVER ? ACTOR_APP : ACTOR_PHONE;
	memcpy(w->actors[1].name, w->x.other, SIM_NAME_SIZE);
	turn_to(w, 0);
	describe(w, j);
	if (e->mode == ENGINE_CHECK)
		return finish(L, w);
	effects_of(e->host, true);
	engine_doing(e, j->line, x->kind == EXPECT_PRESERVED ? "checking that" : "waiting until",
		     j->text);
	sim_history_update(e->history);
	w->next = sim_history_n(e->history);
	sim_host_pace_begin(e->host, &w->pace);
	e->until = SIM_DONE;
	return engine_continue(L, w, look);
}

/* ---- the functions ---- */

static void need_actor(lua_State *L, enum actor_kind kind, const char *method)
{
	if (!actor_at(L, 1) || actor_at(L, 1)->kind != kind)
		engine_blame(L, method, "write x:%s(...), with a colon", method);
}

/* c:talk(a, b), phone:wait_for_state(state) and phone:wait_for_node(node) */
static int do_with_names(lua_State *L)
{
	struct sim_expectation x = { .kind = (enum sim_expected)lua_tointeger(
					     L, lua_upvalueindex(1)) };
	const int first = x.kind == EXPECT_TALK ? 2 : 1;

	if (x.kind != EXPECT_TALK && group_at(L, 1, true)) {
		read_name(L, 2, x.kind, x.wanted);
		return begin(L, &x, 1, 3);
	}
	need_actor(L, x.kind == EXPECT_TALK ? ACTOR_CLUSTER : ACTOR_PHONE,
		   sim_expected_name(x.kind));
	read_name(L, first, x.kind, x.subject);
	read_name(L, first + 1, x.kind, x.wanted);
	return begin(L, &x, 0, first + 2);
}

static int do_expect_failover(lua_State *L)
{
	struct sim_expectation x = { .kind = EXPECT_FAILOVER };

	if (!actor_at(L, 1) || actor_at(L, 1)->kind != ACTOR_APP)
		misuse(L, x.kind);
	read_name(L, 1, x.kind, x.other);
	read_name(L, 3, x.kind, x.wanted);
	if (group_at(L, 2, false))
		return begin(L, &x, 2, 4);
	read_name(L, 2, x.kind, x.subject);
	return begin(L, &x, 0, 4);
}

static int do_wait_for_apps(lua_State *L)
{
	const struct engine *e = engine_of(L);
	struct sim_expectation x = { .kind = EXPECT_READY };

	need_actor(L, ACTOR_CLUSTER, "wait_for_apps");
	if (group_at(L, 2, false))
		return begin(L, &x, 2, 3);
	if (engine_name_at(L, 2)) {
		read_name(L, 2, x.kind, x.subject);
		return begin(L, &x, 0, 3);
	}
	if (!e->apps_n)
		engine_blame(L, "wait_for_apps",
			     "wait_for_apps: %s has no applications; start one with c:app",
			     e->topology->name);
	lua_newtable(L);
	lua_insert(L, 2);
	for (size_t i = 0; i < e->apps_n; i++) {
		lua_pushstring(L, e->apps[i]);
		lua_rawseti(L, 2, (lua_Integer)i + 1);
	}
	return begin(L, &x, 2, 3);
}

static int do_fate(lua_State *L)
{
	const enum sim_expected kind = (enum sim_expected)lua_tointeger(L, lua_upvalueindex(1));
	const struct sim_expectation *call = luaL_testudata(L, 1, CALL);
	struct sim_expectation x;

	if (!call)
		misuse(L, kind);
	x = *call;
	x.kind = kind;
	x.began_ns = 0;
	x.step = 0;
	return begin(L, &x, 0, 2);
}

int failover_expect_served(lua_State *L)
{
	struct sim_expectation x = { .kind = EXPECT_SERVED };

	if (!traffic_at(L, 1))
		misuse(L, x.kind);
	snprintf(x.subject, sizeof(x.subject), "%u", *traffic_at(L, 1));
	return begin(L, &x, 0, 2);
}

static int do_hangup(lua_State *L)
{
	const struct sim_expectation *call = luaL_testudata(L, 1, CALL);

	if (!call)
		engine_blame(L, "hangup", "write call:hangup(), with a colon");
	loops_step(L);
	if (engine_of(L)->mode == ENGINE_RUN)
		engine_perform(L, sim_verb(SIM_ON_PHONE, "hangup"), call->subject,
			       *call->channel ? call->channel : NULL, NULL);
	return 0;
}

const char *failover_methods(enum sim_subject subject)
{
	if (subject == SIM_ON_CLUSTER)
		return "talk traffic why explain node wait_for_apps";
	return subject == SIM_ON_PHONE ? "wait_for_state wait_for_node why node" : "why";
}

bool failover_has_method(enum sim_subject subject, const char *key)
{
	const size_t n = strlen(key);

	for (const char *p = failover_methods(subject); n && (p = strstr(p, key)); p += n)
		if ((p == failover_methods(subject) || p[-1] == ' ') && (!p[n] || p[n] == ' '))
			return true;
	return false;
}

void failover_push_method(lua_State *L, const char *key)
{
	for (enum sim_expected kind = EXPECT_STATE; kind <= EXPECT_TALK; kind++)
		if (!strcmp(key, sim_expected_name(kind))) {
			lua_pushinteger(L, kind);
			lua_pushcclosure(L, do_with_names, 1);
			return;
		}
	if (!strcmp(key, "traffic")) {
		lua_pushcfunction(L, traffic_new);
		return;
	}
	lua_pushstring(L, key);
	lua_pushcclosure(L, strcmp(key, "wait_for_apps") ? engine_question : do_wait_for_apps, 1);
}

static int call_index(lua_State *L)
{
	const char *key = luaL_checkstring(L, 2);

	for (enum sim_expected kind = EXPECT_PRESERVED; kind <= EXPECT_DROPPED; kind++)
		if (!strcmp(key, sim_expected_name(kind))) {
			lua_pushinteger(L, kind);
			lua_pushcclosure(L, do_fate, 1);
			return 1;
		}
	if (!strcmp(key, "story")) {
		if (engine_of(L)->mode == ENGINE_RUN)
			lua_getiuservalue(L, 1, 1);
		else
			result_push_guess(L, "$Story");
		return 1;
	}
	if (strcmp(key, "hangup") != 0)
		engine_blame(L, key,
			     "a call has expect_preserved, expect_dropped, hangup and story, but "
			     "not '%s'",
			     key);
	lua_pushcfunction(L, do_hangup);
	return 1;
}

void failover_open(struct engine *e)
{
	luaL_newmetatable(e->L, CALL);
	lua_pushcfunction(e->L, call_index);
	lua_setfield(e->L, -2, "__index");
	lua_pop(e->L, 1);
	lua_register(e->L, "expect_failover", do_expect_failover);
}
