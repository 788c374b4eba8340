/* The functions of lessons (docs/reference/lessons.md). In a plain run nobody answers: settings take their reference
 * solutions, and every goal must be met. */
#include <ctype.h>
#include <lauxlib.h>
#include <stdlib.h>
#include <string.h>

#include "common/base/checked.h"
#include "sim/base/json_text.h"
#include "sim/base/wrap.h"
#include "sim/script/engine.h"
#include "sim/state/film.h"

#define QUESTION	"rehome.question"
#define BOARD_ITEMS_MAX 12

struct question {
	struct sim_question is;
	size_t number;
};

/* The texts are borrowed from the arguments. All but `why` can be NULL. */
struct explanation {
	const char *why, *hint;
	const char *on; /* a part of the map, and words that it displays, in order */
	const char *shows[SIM_CHOICES_MAX];
	size_t shows_n;
};

/* NULL if the value is neither a string nor a number. */
static const char *field(lua_State *L, const char *name, const char *absent)
{
	return lua_getfield(L, 1, name) == LUA_TNIL ? absent : lua_tostring(L, -1);
}

/* Turns each run of whitespace into one space or, if it has a blank line, into "\n\n". To free(). */
static char *reflow(const char *text)
{
	char *all = checked_malloc(strlen(text) + 1), *end = all;

	while (*text) {
		const char *word = text;
		int lines = 0;

		for (; isspace((unsigned char)*word); word++)
			lines += *word == '\n';
		if (word == text)
			*end++ = *word++;
		else if (end > all && *word)
			end = stpcpy(end, lines > 1 ? "\n\n" : " ");
		text = word;
	}
	*end = '\0';
	return all;
}

/* lesson { title = "...", text = "...", clause = "CMF-01", chapter = "..." } */
static int do_lesson(lua_State *L)
{
	struct engine *e = engine_of(L);
	const struct sim_lesson_taker *t = e->run->options.lesson;
	struct sim_lesson lesson;
	char *recap;

	luaL_checktype(L, 1, LUA_TTABLE);
	lesson.title = field(L, "title", NULL);
	lesson.text = field(L, "text", NULL);
	lesson.clause = field(L, "clause", "");
	lesson.chapter = field(L, "chapter", "");
	lesson.recap = field(L, "recap", "");
	if (!lesson.title || !lesson.text || !lesson.clause || !lesson.chapter || !lesson.recap)
		engine_raise(L, SIM_USAGE,
			     "write lesson { title = \"...\", text = \"...\" }, and optionally "
			     "clause = \"CMF-01\", chapter = \"...\" and recap = \"...\"");
	recap = reflow(lesson.recap);
	lesson.recap = lua_pushstring(L, recap);
	free(recap);
	e->run->checks = e->run->is_lesson = true;
	engine_gate(e);
	if (t)
		t->begin(t->arg, &lesson, e->mode == ENGINE_CHECK);
	return 0;
}

/* step(title, text) */
static int do_step(lua_State *L)
{
	struct engine *e = engine_of(L);
	struct sim_run *run = e->run;
	const char *title = luaL_checkstring(L, 1), *text = luaL_checkstring(L, 2);
	struct sim_step *step;

	if (e->mode == ENGINE_CHECK) {
		run->steps_total++;
		return 0;
	}
	run->steps = checked_realloc(run->steps, (run->steps_n + 1) * sizeof(*step));
	step = &run->steps[run->steps_n];
	*step = (struct sim_step){ e->host ? sim_host_now(e->host) : 0, reflow(title),
				   reflow(text) };
	/* The check pass cannot count steps that depend on events. */
	if (++run->steps_n > run->steps_total)
		run->steps_total = run->steps_n;
	sim_film_mark(e->host, json_pack("{s:o, s:o}", "step", sim_json_text(step->title), "text",
					 sim_json_text(step->text)));
	if (!run->options.quiet)
		sim_wrap("\nStep %zu of %zu: %s\n%s\n", run->steps_n, run->steps_total, step->title,
			 step->text);
	return 0;
}

/* callout(on, text) */
static int do_callout(lua_State *L)
{
	const struct engine *e = engine_of(L);
	const char *on = luaL_checkstring(L, 1);
	char *text = reflow(luaL_checkstring(L, 2));

	if (e->mode != ENGINE_CHECK)
		sim_film_mark(e->host, json_pack("{s:o, s:o}", "callout", sim_json_text(text), "on",
						 sim_json_text(on)));
	free(text);
	return 0;
}

static size_t count_keys(lua_State *L, int table)
{
	size_t n = 0;

	for (lua_pushnil(L); lua_next(L, table); lua_pop(L, 1))
		n++;
	return n;
}

/* Leaves the texts of an item of the board on the stack. Returns its `state`, or NULL. */
static const char *read_item(lua_State *L, lua_Integer i, const char **text)
{
	static const char *const states[] = { "done", "open", "failed", NULL };
	const int item = lua_gettop(L) + 1;

	if (lua_geti(L, 1, i) != LUA_TTABLE || lua_geti(L, item, 1) != LUA_TSTRING)
		return NULL;
	*text = lua_tostring(L, -1);
	if (count_keys(L, item) == 1)
		return "";
	lua_getfield(L, item, "state");
	for (const char *const *state = states; *state && lua_isstring(L, -1); state++)
		if (!strcmp(*state, lua_tostring(L, -1)))
			return *state;
	return NULL;
}

/* board { user = "..." }, or board { title = "...", { "text", state = "done" }, ... } */
static int do_board(lua_State *L)
{
	const struct engine *e = engine_of(L);
	const char *texts[BOARD_ITEMS_MAX], *states[BOARD_ITEMS_MAX], *title, *user;
	size_t n;
	json_t *items;

	luaL_checktype(L, 1, LUA_TTABLE);
	n = lua_rawlen(L, 1);
	title = engine_option_text(L, 1, "title");
	user = engine_option_text(L, 1, "user");
	if (n > BOARD_ITEMS_MAX || !title != !n || (user && title) ||
	    count_keys(L, 1) != n + (title || user))
		engine_raise(L, SIM_USAGE,
			     "a board has either a user, or a title and 1 to %d items",
			     BOARD_ITEMS_MAX);
	luaL_checkstack(L, 3 * BOARD_ITEMS_MAX + 2, "a board");
	for (size_t i = 0; i < n; i++)
		if (!(states[i] = read_item(L, (lua_Integer)i + 1, &texts[i])))
			engine_raise(L, SIM_USAGE,
				     "write item %zu of the board as { \"text\" }, optionally with "
				     "state = \"done\", \"open\" or \"failed\"",
				     i + 1);
	if (e->mode == ENGINE_CHECK)
		return 0;
	items = json_array();
	if (title && !e->run->options.quiet)
		sim_wrap("\n%s\n", title);
	for (size_t i = 0; i < n; i++) {
		json_array_append_new(items,
				      json_pack("{s:o, s:s}", "text", sim_json_text(texts[i]),
						"state", states[i]));
		if (!e->run->options.quiet)
			sim_wrap("  %-6s  %s\n", states[i], texts[i]);
	}
	sim_film_mark(e->host, json_pack("{s:{s:o*, s:o*, s:o}}", "board", "title",
					 title ? sim_json_text(title) : NULL, "user",
					 user ? sim_json_text(user) : NULL, "items", items));
	return 0;
}

/* The texts of the list at i, which stay valid until the run ends. */
static size_t read_list(lua_State *L, int i, const char *list[SIM_CHOICES_MAX])
{
	size_t n = (size_t)luaL_len(L, i);

	if (n < 2 || n > SIM_CHOICES_MAX)
		engine_raise(L, SIM_USAGE, "a question must have 2 to %d answers", SIM_CHOICES_MAX);
	for (size_t k = 0; k < n; k++) {
		lua_geti(L, i, (lua_Integer)k + 1);
		if (!lua_isstring(L, -1))
			engine_raise(L, SIM_USAGE, "answer %zu is a %s; write a string or a number",
				     k + 1, luaL_typename(L, -1));
		list[k] = engine_keep_text(L, -1);
		lua_pop(L, 1);
		for (size_t j = 0; j < k; j++)
			if (!strcmp(list[j], list[k]))
				engine_blame(L, list[k], "'%s' appears twice among the answers",
					     list[k]);
	}
	return n;
}

/* Every question, setting and goal passes through here. Returns its number for disclose(). */
static size_t pose(struct engine *e, struct sim_question *q, size_t *chosen)
{
	const struct sim_lesson_taker *t = e->run->options.lesson;

	e->run->is_lesson = true;
	if (e->mode == ENGINE_CHECK) {
		e->run->questions_total += q->kind != SIM_SETTING;
		e->run->challenge = e->run->challenge || q->kind == SIM_GOAL;
		return 0;
	}
	q->step = e->run->steps_n;
	if (t)
		sim_film_mark(e->host, json_pack("{s:b}", "ask", true));
	return t ? t->ask(t->arg, q, chosen) : 0;
}

/* The texts of `shows`, which stay on the stack. */
static size_t read_texts(lua_State *L, int i, const char *list[SIM_CHOICES_MAX])
{
	size_t n = 0;

	luaL_checkstack(L, SIM_CHOICES_MAX + 1, "an explanation");
	while (lua_geti(L, i, (lua_Integer)n + 1) != LUA_TNIL) {
		if (n == SIM_CHOICES_MAX || !lua_isstring(L, -1))
			engine_raise(L, SIM_USAGE,
				     "'shows' must be a text, or a list of up to %d texts",
				     SIM_CHOICES_MAX);
		list[n++] = lua_tostring(L, -1);
	}
	return n;
}

/* Reads the last two arguments of reveal or goal. */
static struct explanation read_explanation(lua_State *L, bool goal)
{
	const char *const known[] = { "on", "shows", goal ? "hint" : NULL, NULL };
	struct explanation x = { .why = luaL_checkstring(L, 3) };

	/* An explanation that ends in :gsub() is followed by its count. */
	if (lua_isnoneornil(L, 4) || lua_isinteger(L, 4))
		return x;
	if (!lua_istable(L, 4))
		engine_raise(L, SIM_USAGE,
			     "the options of %s must be a table, such as { on = \"1001\", "
			     "shows = \"on ccm2\" }",
			     goal ? "goal" : "reveal");
	engine_check_options(L, 4, known);
	x.on = engine_option_text(L, 4, "on");
	if (lua_getfield(L, 4, "shows") == LUA_TTABLE)
		x.shows_n = read_texts(L, lua_gettop(L), x.shows);
	else if ((*x.shows = engine_option_text(L, 4, "shows")))
		x.shows_n = 1;
	x.hint = engine_option_text(L, 4, "hint");
	if (!x.on != !x.shows_n)
		engine_raise(L, SIM_USAGE, "the options 'on' and 'shows' must be used together");
	return x;
}

/* Every correct answer and goal passes through here. */
static void disclose(struct engine *e, size_t number, const char *const *answer, size_t n,
		     const struct explanation *x)
{
	const struct sim_lesson_taker *t = e->run->options.lesson;
	json_t *mark;
	char *text;

	if (e->mode == ENGINE_CHECK || !t)
		return;
	mark = json_pack("{s:I}", "reveal", (json_int_t)number);
	if (x->on)
		json_object_update_new(mark, json_pack("{s:o, s:o}", "on", sim_json_text(x->on),
						       "shows", json_array()));
	for (size_t i = 0; i < x->shows_n; i++)
		json_array_append_new(json_object_get(mark, "shows"), sim_json_text(x->shows[i]));
	sim_film_mark(e->host, mark);
	/* In a lesson without steps, an explanation keeps its line breaks. */
	text = e->run->steps_n ? reflow(x->why) : NULL;
	t->reveal(t->arg, number, answer, n, text ? text : x->why);
	free(text);
}

static int ask(lua_State *L, bool order)
{
	struct question *q;

	luaL_checkstring(L, 1);
	luaL_checktype(L, 2, LUA_TTABLE);
	q = lua_newuserdatauv(L, sizeof(*q), 0);
	luaL_setmetatable(L, QUESTION);
	memset(q, 0, sizeof(*q));
	q->is.text = engine_keep_text(L, 1);
	q->is.order = order;
	q->is.choices_n = read_list(L, 2, q->is.choices);
	q->number = pose(engine_of(L), &q->is, &(size_t){ 0 });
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

static size_t find_choice(lua_State *L, const struct sim_question *q, const char *text)
{
	for (size_t i = 0; i < q->choices_n; i++)
		if (!strcmp(q->choices[i], text))
			return i;
	engine_blame(L, text, "'%s' is not among the answers of '%s'", text, q->text);
}

/* choose(question, choices, reference): returns the student's choice and its position. */
static int do_choose(lua_State *L)
{
	struct sim_question q = { .kind = SIM_SETTING, .text = luaL_checkstring(L, 1) };
	const char *reference = luaL_checkstring(L, 3);
	size_t chosen;

	luaL_checktype(L, 2, LUA_TTABLE);
	q.choices_n = read_list(L, 2, q.choices);
	chosen = find_choice(L, &q, reference);
	pose(engine_of(L), &q, &chosen);
	lua_pushstring(L, q.choices[chosen]);
	lua_pushinteger(L, (lua_Integer)chosen + 1);
	return 2;
}

/* goal(text, met, "why", options): as in eventually, a count of 0 is false. */
static int do_goal(lua_State *L)
{
	struct engine *e = engine_of(L);
	struct sim_question q = { .kind = SIM_GOAL,
				  .text = luaL_checkstring(L, 1),
				  .choices = { "met", "not met" },
				  .choices_n = 2 };
	const struct explanation x = read_explanation(L, true);
	size_t missed =
		lua_type(L, 2) == LUA_TNUMBER ? lua_tonumber(L, 2) == 0 : !lua_toboolean(L, 2);

	e->run->checks = true;
	if (missed && e->mode == ENGINE_RUN && !e->run->options.lesson)
		engine_raise(L, SIM_FAILED, "the reference solution misses the goal '%s'", q.text);
	if (x.hint) {
		char *hint = reflow(x.hint);

		q.hint = lua_pushstring(L, hint);
		free(hint);
	}
	disclose(e, pose(e, &q, &missed), q.choices, 1, &x);
	return 0;
}

/* reveal(question, answer, "why", options): answer is a choice, or all in the correct order. */
static int do_reveal(lua_State *L)
{
	const struct question *q = luaL_checkudata(L, 1, QUESTION);
	const char *answer[SIM_CHOICES_MAX];
	size_t n = 1;
	const struct explanation x = read_explanation(L, false);

	if (q->is.order)
		n = read_list(L, 2, answer);
	else
		answer[0] = luaL_checkstring(L, 2);
	for (size_t i = 0; i < n; i++)
		find_choice(L, &q->is, answer[i]);
	if (q->is.order && n != q->is.choices_n)
		engine_raise(L, SIM_USAGE, "the correct order for '%s' must include every answer",
			     q->is.text);
	disclose(engine_of(L), q->number, answer, n, &x);
	return 0;
}

void lesson_open(struct engine *e)
{
	if (e->mode == ENGINE_CHECK) {
		e->run->steps_total = e->run->questions_total = 0;
		e->run->challenge = false;
	}
	luaL_newmetatable(e->L, QUESTION);
	lua_pop(e->L, 1);
	lua_register(e->L, "lesson", do_lesson);
	lua_register(e->L, "ask", do_ask);
	lua_register(e->L, "ask_order", do_ask_order);
	lua_register(e->L, "reveal", do_reveal);
	lua_register(e->L, "step", do_step);
	lua_register(e->L, "callout", do_callout);
	lua_register(e->L, "board", do_board);
	lua_register(e->L, "choose", do_choose);
	lua_register(e->L, "goal", do_goal);
}
