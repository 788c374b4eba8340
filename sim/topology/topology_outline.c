#include "sim/topology/topology_outline.h"

#include <stdlib.h>

#include "sim/base/blank.h"
#include "sim/base/grow.h"

#define ITEMS_MAX 1000000 /* the lines of later entries are found by their names */
#define DEPTH_MAX 2	  /* the sections, and their entries */

struct scanner {
	struct outline *o;
	struct sim_lua_token now, next;
	int line, line_before;
};

static int newlines(const char *from, const char *to)
{
	int n = 0;

	for (; from < to; from++)
		n += *from == '\n' || (*from == '\r' && from[1] != '\n');
	return n;
}

static void step(struct scanner *s)
{
	s->line_before = s->line;
	s->line += newlines(s->now.at, s->next.at);
	s->now = s->next;
	s->next = sim_lua_token(s->now.at + s->now.n);
}

static bool at_key(const struct scanner *s)
{
	return s->now.kind == SIM_LUA_NAME && sim_lua_token_in(&s->next, "=");
}

/* Starts at the opening brace, and stops at the closing one. */
static void scan_table(struct scanner *s, struct sim_lua_token section, int depth)
{
	size_t positions = 0;

	for (step(s); s->now.n && *s->now.at != '}';) {
		const bool keyed = at_key(s) || sim_lua_token_in(&s->now, "[");
		struct outline_item item = {
			.section = section,
			.name = sim_lua_token_in(&s->now, "{ [") ? s->next : s->now,
			.position = keyed ? 0 : ++positions,
			.at = s->now.at,
			.first = s->line,
		};

		for (int open = 0; s->now.n && !strchr(open ? "}" : "},;", *s->now.at); step(s)) {
			open += (*s->now.at == '(') - (*s->now.at == ')');
			if (*s->now.at == '{')
				scan_table(s, keyed ? item.name : (struct sim_lua_token){ 0 },
					   depth + 1);
		}
		item.end = s->now.at;
		item.last = s->line_before;
		if (depth <= DEPTH_MAX && s->o->n < ITEMS_MAX) {
			s->o->items = sim_grow(s->o->items, s->o->n, sizeof(item));
			s->o->items[s->o->n++] = item;
		}
		if (*s->now.at != '}')
			step(s);
	}
}

void outline_scan(struct outline *o, const char *source)
{
	struct scanner s = { .o = o, .line = 1 };

	*o = (struct outline){ .code = sim_blank_normalized(source, SIM_SYNTAX_LUA) };
	s.now.at = o->code;
	s.next = sim_lua_token(o->code);
	for (step(&s); s.now.n; step(&s)) {
		struct sim_lua_token variable = { 0 };

		if (at_key(&s)) { /* local phones = { ... } */
			variable = s.now;
			step(&s);
			step(&s);
		}
		if (*s.now.at == '{')
			scan_table(&s, variable, 1);
	}
}

void outline_free(struct outline *o)
{
	free(o->code);
	free(o->items);
}

/* Backslashes are ignored, because Lua strings double them. */
bool outline_is(const struct sim_lua_token *token, const char *word)
{
	const size_t quote = token->kind == SIM_LUA_STRING;

	if (!word || !token->n)
		return false;
	for (size_t i = quote; i < token->n - quote; i++) {
		while (*word == '\\')
			word++;
		if (token->at[i] != '\\' && token->at[i] != *word++)
			return false;
	}
	return !*word;
}

const struct outline_item *outline_find(const struct outline *o, const char *section,
					const char *name, size_t position)
{
	const struct outline_item *best = NULL;
	int most = 0;

	for (size_t i = 0; i < o->n; i++) {
		const struct outline_item *item = &o->items[i];
		int score = 0;

		if (!name && !position && !item->position && outline_is(&item->name, section))
			score = item->section.n ? 1 : 2;
		else if (outline_is(&item->section, section))
			score = 2 * outline_is(&item->name, name) +
				(position && item->position == position);
		if (score > most) {
			most = score;
			best = item;
		}
	}
	return best;
}

int outline_line(const struct outline_item *item, const char *word)
{
	for (struct sim_lua_token t = sim_lua_token(item->at); word && t.at < item->end;
	     t = sim_lua_token(t.at + t.n))
		if (outline_is(&t, word))
			return item->first + newlines(item->at, t.at);
	return item->first;
}
