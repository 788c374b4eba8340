/* Lessons: lesson, ask, ask_order, reveal. In a plain run nobody answers, and it is only checked that an
 * answer is one of those that could be given. docs/lessons.md is the manual. */
#include <lauxlib.h>
#include <string.h>

#include "sim/script/engine.h"

#define QUESTION "rehome.question"

struct question {
	struct sim_question is;
	size_t number;
};

static const char *field(lua_State *L, const char *name)
{
	lua_getfield(L, 1, name);
	return lua_tostring(L, -1);
}

/* lesson { title = "...", clause = "CMF-01", text = "..." } */
static int do_lesson(lua_State *L)
{
	struct engine *e = engine_of(L);
	const struct sim_lesson_taker *t = e->run->options.lesson;
	struct sim_lesson lesson;

	luaL_checktype(L, 1, LUA_TTABLE);
	lesson.title = field(L, "title");
	lesson.clause = field(L, "clause");
	lesson.text = field(L, "text");
	if (!lesson.title || !lesson.clause || !lesson.text)
		engine_raise(
			L, SIM_USAGE,
			"write lesson { title = \"...\", clause = \"CMF-01\", text = \"...\" }");
	e->run->checks = true;
	if (t)
		t->begin(t->arg, &lesson, e->mode == ENGINE_CHECK);
	return 0;
}

/* The texts of the list at i, which stays on the stack while they are used. */
static size_t read_list(lua_State *L, int i, const char *list[SIM_CHOICES_MAX])
{
	size_t n = (size_t)luaL_len(L, i);

	if (n < 2 || n > SIM_CHOICES_MAX)
		engine_raise(L, SIM_USAGE, "a question must have 2 to %d answers", SIM_CHOICES_MAX);
	luaL_checkstack(L, (int)n, "a question");
	for (size_t k = 0; k < n; k++) {
		lua_geti(L, i, (lua_Integer)k + 1);
		list[k] = luaL_checkstring(L, -1);
		for (size_t j = 0; j < k; j++)
			if (!strcmp(list[j], list[k]))
				engine_blame(L, list[k], "'%s' appears twice among the answers",
					     list[k]);
	}
	return n;
}

static int ask(lua_State *L, bool order)
{
	struct engine *e = engine_of(L);
	const struct sim_lesson_taker *t = e->run->options.lesson;
	const char *text = luaL_checkstring(L, 1);
	struct question *q;

	luaL_checktype(L, 2, LUA_TTABLE);
	q = lua_newuserdatauv(L, sizeof(*q), 2);
	luaL_setmetatable(L, QUESTION);
	memset(q, 0, sizeof(*q));
	/* Its texts live as long as it does. */
	lua_pushvalue(L, 1);
	lua_setiuservalue(L, 3, 1);
	lua_pushvalue(L, 2);
	lua_setiuservalue(L, 3, 2);
	q->is.text = text;
	q->is.order = order;
	q->is.choices_n = read_list(L, 2, q->is.choices);
	if (t && e->mode == ENGINE_RUN)
		q->number = t->ask(t->arg, &q->is);
	lua_settop(L, 3);
	return 1;
}

static int do_ask(lua_State *L)
{
	return ask(L, false);
}

static int do_ask_order(lua_State *L)
{
	return ask(L, true);
}

static bool is_choice(const struct sim_question *q, const char *text)
{
	for (size_t i = 0; i < q->choices_n; i++)
		if (!strcmp(q->choices[i], text))
			return true;
	return false;
}

/* reveal(question, answer, "why"): answer is one of its choices, or the list in the right order. */
static int do_reveal(lua_State *L)
{
	struct engine *e = engine_of(L);
	const struct sim_lesson_taker *t = e->run->options.lesson;
	const struct question *q = luaL_checkudata(L, 1, QUESTION);
	const char *answer[SIM_CHOICES_MAX];
	size_t n = 1;
	const char *why = luaL_checkstring(L, 3);

	if (q->is.order)
		n = read_list(L, 2, answer);
	else
		answer[0] = luaL_checkstring(L, 2);
	for (size_t i = 0; i < n; i++)
		if (!is_choice(&q->is, answer[i]))
			engine_blame(L, answer[i], "'%s' is not among the answers of '%s'",
				     answer[i], q->is.text);
	if (q->is.order && n != q->is.choices_n)
		engine_raise(L, SIM_USAGE, "the correct order for '%s' must include every answer",
			     q->is.text);
	if (t && e->mode == ENGINE_RUN)
		t->reveal(t->arg, q->number, answer, n, why);
	return 0;
}

void lesson_open(struct engine *e)
{
	luaL_newmetatable(e->L, QUESTION);
	lua_pop(e->L, 1);
	lua_register(e->L, "lesson", do_lesson);
	lua_register(e->L, "ask", do_ask);
	lua_register(e->L, "ask_order", do_ask_order);
	lua_register(e->L, "reveal", do_reveal);
}
