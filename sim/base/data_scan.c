#include "sim/base/data_scan.h"

#include <ctype.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "common/base/checked.h"
#include "sim/base/grow.h"

#define BUILD	       "rehome_build_"
#define INTEGER_DIGITS 18

struct edit {
	const char *at;
	size_t n; /* bytes to replace */
	char with[40];
};

struct scanner {
	struct data_scan *out;
	struct sim_lua_token before, now, next;
	const char *keyed_value; /* where the value of the latest field with a key starts */
	size_t words;		 /* names and strings so far */
	struct edit *edits;
	size_t edits_n;
	struct sim_lua_token *keys; /* room for those of one constructor */
	size_t keys_max;
};

static int add_item(struct scanner *s, struct data_item item)
{
	s->out->items = sim_grow(s->out->items, (size_t)s->out->items_n, sizeof(item));
	s->out->items[s->out->items_n] = item;
	return s->out->items_n++;
}

static void add_edit(struct scanner *s, const char *at, size_t n, const char *before, int number,
		     const char *after)
{
	struct edit *e;

	if (s->edits_n > DATA_SCAN_MAX)
		return;
	s->edits = sim_grow(s->edits, s->edits_n, sizeof(*e));
	e = &s->edits[s->edits_n++];
	*e = (struct edit){ at, n, "" };
	if (after)
		snprintf(e->with, sizeof(e->with), "%s%d%s", before, number, after);
	else
		snprintf(e->with, sizeof(e->with), "%s", before);
}

static bool is_full(const struct scanner *s)
{
	return s->out->items_n > DATA_SCAN_MAX || s->edits_n > DATA_SCAN_MAX;
}

/* A full scanner sees the end of the text. */
static void step(struct scanner *s)
{
	s->before = s->now;
	s->now = s->next;
	s->next = sim_lua_token(is_full(s) ? "" : s->now.at + s->now.n);
}

static bool has_leading_zero(const struct sim_lua_token *t)
{
	return t->at[0] == '0' && isdigit((unsigned char)t->at[1]);
}

static enum data_form token_form(const struct scanner *s)
{
	if (s->now.kind == SIM_LUA_STRING)
		return data_string_form(&s->now);
	if (s->now.kind == SIM_LUA_NAME && !sim_lua_token_in(&s->before, ".") &&
	    (sim_lua_token_in(&s->next, "= == ~= or and then") ||
	     sim_lua_token_in(&s->before, "== ~= not")))
		return DATA_VARIABLE;
	if (!has_leading_zero(&s->now))
		return DATA_PLAIN;
	if (sim_lua_token_in(&s->before, "..") || sim_lua_token_in(&s->next, ".."))
		return DATA_JOINED;
	return s->now.at == s->keyed_value ? DATA_PLAIN : DATA_ZEROS;
}

static bool at_close(const struct scanner *s)
{
	return s->now.kind == SIM_LUA_END || sim_lua_token_in(&s->now, ") ] } end until");
}

static void scan_table(struct scanner *s);

/* Consumes a token or, if it opens a bracket or a block, everything up to the end of that. Lua has
 * already limited the depth. */
static void scan_element(struct scanner *s)
{
	const enum data_form form = token_form(s);
	const bool opens = sim_lua_token_in(&s->now, "( [ function do if repeat");

	s->words += s->now.kind != SIM_LUA_NUMBER && s->now.kind != SIM_LUA_SIGN;
	if (*s->now.at == '{') {
		s->words++;
		scan_table(s);
		return;
	}
	if (form != DATA_PLAIN)
		add_item(s, (struct data_item){ .value = s->now, .form = form });
	step(s);
	while (opens && !at_close(s))
		scan_element(s);
	if (opens)
		step(s);
}

static struct data_item scan_field(struct scanner *s)
{
	struct data_item f = { .is_field = true, .next = -1 };
	size_t first_n, words;

	if (sim_lua_token_in(&s->now, "[")) {
		f.key = s->now;
		scan_element(s);
		f.bracket = s->before.at;
	} else if (s->now.kind == SIM_LUA_NAME && sim_lua_token_in(&s->next, "=")) {
		f.key = s->now;
		step(s);
	}
	if (f.key.n) {
		step(s);
		s->keyed_value = s->now.at;
	}
	f.value = s->now;
	first_n = f.value.n;
	words = s->words;
	while (!at_close(s) && !sim_lua_token_in(&s->now, ", ;"))
		scan_element(s);
	if (is_full(s))
		return f;
	f.value.n = (size_t)(s->before.at + s->before.n - f.value.at);
	if (f.value.kind == SIM_LUA_NAME && f.value.n == first_n)
		f.form = sim_lua_token_in(&f.value, "true false nil") ? DATA_PLAIN : DATA_NAME;
	else if (f.key.n && has_leading_zero(&f.value))
		f.form = DATA_ZEROS;
	else if (f.key.n && s->words == words && !memchr(f.value.at, '+', f.value.n) &&
		 (f.value.n > INTEGER_DIGITS || strspn(f.value.at, "0123456789") < f.value.n))
		f.form = DATA_NUMERAL;
	return f;
}

/* The key of a field as Lua reads it, or an empty token if only Lua can tell. */
static struct sim_lua_token plain_key(const struct data_item *f)
{
	struct sim_lua_token key;

	if (!f->bracket)
		return f->key;
	key = sim_lua_token(f->key.at + 1);
	if (key.kind != SIM_LUA_STRING || memchr(key.at, '\\', key.n) ||
	    sim_lua_token(key.at + key.n).at != f->bracket)
		return (struct sim_lua_token){ 0 };
	return (struct sim_lua_token){ key.kind, key.at + 1, key.n - 2 };
}

static int by_key(const void *a, const void *b)
{
	const struct sim_lua_token *x = a, *y = b;

	return x->n != y->n ? (x->n > y->n) - (x->n < y->n) : memcmp(x->at, y->at, x->n);
}

/* A rewritten text is compiled again, which takes a third of the time of reading it. */
static bool needs_check(struct scanner *s, int first)
{
	const struct data_item *items = s->out->items;
	size_t n = 0;

	for (int i = first; i >= 0; i = items[i].next) {
		if (n == s->keys_max)
			s->keys = sim_grow(s->keys, s->keys_max++, sizeof(*s->keys));
		s->keys[n] = plain_key(&items[i]);
		if (items[i].form != DATA_PLAIN || !s->keys[n++].n)
			return true;
	}
	if (n > 1)
		qsort(s->keys, n, sizeof(*s->keys), by_key);
	for (size_t i = 1; i < n; i++)
		if (!by_key(&s->keys[i - 1], &s->keys[i]))
			return true;
	return false;
}

static void rewrite_table(struct scanner *s, int first, const char *open, const char *close)
{
	add_edit(s, open, 1, "(" BUILD "(", first, ",{");
	add_edit(s, close, 1, "}))", 0, NULL);
	for (int i = first; i >= 0; i = s->out->items[i].next) {
		const struct data_item *f = &s->out->items[i];

		if (f->bracket) {
			add_edit(s, f->key.at, 1, "[", DATA_KEY_SLOT(i), "]=(");
			add_edit(s, f->bracket, 1, "),[", DATA_VALUE_SLOT(i), "]");
		} else if (f->key.n) {
			add_edit(s, f->key.at, f->key.n, "[", DATA_VALUE_SLOT(i), "]");
		}
	}
}

static void scan_table(struct scanner *s)
{
	const char *open = s->now.at;
	int first = -1, last = -1, positions = 0;

	for (step(s); !at_close(s);) {
		struct data_item f = scan_field(s);

		s->out->has_notes |= f.form != DATA_PLAIN;
		f.position = f.key.n ? 0 : ++positions;
		if (f.key.n || f.form != DATA_PLAIN) {
			const int i = add_item(s, f);

			*(last < 0 ? &first : &s->out->items[last].next) = i;
			last = i;
		}
		if (!at_close(s))
			step(s);
	}
	if (!is_full(s) && needs_check(s, first))
		rewrite_table(s, first, open, s->now.at);
	step(s);
}

static int by_place(const void *a, const void *b)
{
	const struct edit *x = a, *y = b;

	return (x->at > y->at) - (x->at < y->at);
}

static void apply_edits(struct scanner *s, const char *text)
{
	size_t size;
	FILE *out = checked_memstream(&s->out->code, &size);

	qsort(s->edits, s->edits_n, sizeof(*s->edits), by_place);
	fputs("local " BUILD " = ... return (function(...) ", out);
	for (const struct edit *e = s->edits; e < s->edits + s->edits_n; e++) {
		fwrite(text, 1, (size_t)(e->at - text), out);
		fputs(e->with, out);
		text = e->at + e->n;
	}
	fprintf(out, "%s\nend)()", text);
	fclose(out);
}

void data_scan(struct data_scan *scan, const char *text)
{
	struct scanner s = { .out = scan, .next = sim_lua_token(text) };

	*scan = (struct data_scan){ 0 };
	for (step(&s); s.now.kind != SIM_LUA_END;)
		scan_element(&s);
	if (is_full(&s)) {
		free(scan->items);
		*scan = (struct data_scan){ .too_large = true };
	} else if (s.edits_n) {
		apply_edits(&s, text);
	}
	free(s.edits);
	free(s.keys);
}

void data_scan_free(struct data_scan *scan)
{
	free(scan->items);
	free(scan->code);
}
