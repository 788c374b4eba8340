/* One caller and the menu that he hears: keys, numbers that he dials, digits that he gives. */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "common/base/checked.h"
#include "sim/apps/voice/voice.h"
#include "sim/media/media.h"

static const struct voice_file *file_of(struct cti *cti)
{
	const struct voice *v = cti_data(cti);

	return v->file;
}

/* ---- what he hears ------------------------------------------------------------------- */

/* Returns `text`, which may be NULL and may move, with n more bytes. */
static char *append(char *text, const char *more, size_t n)
{
	const size_t had = text ? strlen(text) : 0;

	text = checked_realloc(text, had + n + 1);
	memcpy(text + had, more, n);
	text[had + n] = '\0';
	return text;
}

/* Returns the words with the facts in them, as in "Good morning, {name}.", for the caller to free. */
static char *fill(const struct caller *c, const char *before, const char *words)
{
	char *text = checked_strdup(before);
	const char *open, *close;

	while ((open = strchr(words, '{')) && (close = strchr(open, '}'))) {
		char *name = append(nullptr, open + 1, (size_t)(close - open - 1));
		const char *value = voice_fact(c, name);

		text = append(text, words, (size_t)(open - words));
		if (value)
			text = append(text, value, strlen(value));
		free(name);
		words = close + 1;
	}
	return append(text, words, strlen(words));
}

void voice_say(struct cti *cti, const struct caller *c, const char *words)
{
	char *text = fill(c, "", words);

	sim_app_say(cti, c->call, text);
	free(text);
}

void menu_timer(struct cti *cti, struct caller *c)
{
	const struct voice_menu *m = &file_of(cti)->menus[c->menu];

	caller_timer(cti, c, m->say_s + m->wait_s);
}

void menu_begin(struct cti *cti, struct caller *c, size_t menu, const char *before)
{
	const struct voice_menu *m = &file_of(cti)->menus[menu];
	char *text = fill(c, before, m->say);

	if (c->state != CALLER_MENU || c->menu != menu)
		sim_app_show(cti, NULL, "%s hears %s", c->number, m->name);
	if (c->menu != menu)
		c->tries = 0;
	c->state = CALLER_MENU;
	c->menu = menu;
	c->typed[0] = '\0';
	sim_app_play(cti, c->call, &(struct sim_prompt){ text, m->audio, before });
	free(text);
	menu_timer(cti, c);
}

/* A real prompt may take longer than its menu says. */
void voice_other(struct cti *cti, const struct sdl_signal *sig)
{
	const RtpDone *done = sig->number == SIG_RtpDone ? sig->msg : NULL;
	struct caller *c =
		done ? voice_caller(cti_data(cti), sim_app_call_at(cti, done->port)) : NULL;
	const struct voice_menu *m = c ? &file_of(cti)->menus[c->menu] : NULL;
	const int seconds = done ? (int)((done->length_ms + 999) / 1000) : 0;

	if (c && c->state == CALLER_MENU && !*c->typed && seconds > m->say_s)
		caller_timer(cti, c, seconds + m->wait_s);
}

/* ---- what he wants ------------------------------------------------------------------- */

static void act(struct cti *cti, struct caller *c, const struct voice_action *a, const char *before)
{
	const struct voice *v = cti_data(cti);

	switch (a->act) {
	case VOICE_AGAIN:
		menu_begin(cti, c, c->menu, before);
		break;
	case VOICE_MENU:
		menu_begin(cti, c, a->index, before);
		break;
	case VOICE_NUMBER:
		voice_go(cti, c, a->number);
		break;
	case VOICE_AGENTS:
		v->kind->agents(cti, c, a->index);
		break;
	case VOICE_HANG_UP:
		sim_app_show(cti, NULL, "%s is hung up", c->number);
		cti_call_disconnect(cti, c->call);
		break;
	}
}

/* Nothing of use: so often, and somebody else takes care. If nobody can, he is hung up in the end: it may be
 * another machine, or a call that was parked and forgotten. */
void menu_fail(struct cti *cti, struct caller *c, const struct voice_action *a, const char *before)
{
	static const struct voice_action hang_up = { .act = VOICE_HANG_UP };
	const struct voice_menu *m = &file_of(cti)->menus[c->menu];

	c->tries++;
	act(cti, c,
	    c->tries >= 2 * m->tries ? &hang_up
	    : c->tries >= m->tries   ? &m->give_up
				     : a,
	    before);
}

static void wrong(struct cti *cti, struct caller *c)
{
	static const struct voice_action again = { .act = VOICE_AGAIN };

	sim_app_show(cti, NULL, "%s pressed %s, which is nothing", c->number, c->typed);
	menu_fail(cti, c, &again, "That is not possible. ");
}

/* ---- what he presses ----------------------------------------------------------------- */

/* 1: all of the pattern; 0: its beginning; -1: neither. */
static int compare(const char *typed, const char *pattern)
{
	for (; *typed; typed++, pattern++)
		if (!*pattern ||
		    (*pattern != *typed && (*pattern != 'X' || *typed > '9' || *typed < '0')))
			return -1;
	return !*pattern;
}

struct match {
	const struct voice_action *key; /* what was typed is that */
	bool number;			/* or a number that may be dialled */
	bool more;			/* or the beginning of something */
};

static struct match match_typed(const struct voice_menu *m, const char *typed)
{
	struct match found = { 0 };

	for (size_t i = 0; i < m->keys_n; i++) {
		int same = compare(typed, m->keys[i].digits);

		if (same == 1)
			found.key = &m->keys[i].action;
		found.more = found.more || same == 0;
	}
	for (size_t i = 0; i < m->dial_n; i++) {
		int same = compare(typed, m->dial[i]);

		found.number = found.number || same == 1;
		found.more = found.more || same == 0;
	}
	return found;
}

/* ended: nothing more will come. */
static void choose(struct cti *cti, struct caller *c, bool ended)
{
	const struct voice_menu *m = &file_of(cti)->menus[c->menu];
	struct match found = match_typed(m, c->typed);
	char number[sizeof(c->typed)];

	if (found.more && !ended) {
		caller_timer(cti, c, m->wait_s);
	} else if (found.key) {
		sim_app_show(cti, NULL, "%s pressed %s", c->number, c->typed);
		act(cti, c, found.key, "");
	} else if (found.number) {
		snprintf(number, sizeof(number), "%s", c->typed);
		voice_go(cti, c, number);
	} else {
		wrong(cti, c);
	}
}

static void collected(struct cti *cti, struct caller *c)
{
	const struct voice_menu *m = &file_of(cti)->menus[c->menu];

	voice_know(c, m->collect, c->typed, true);
	sim_app_show(cti, NULL, "%s gave %s %s", c->number, m->collect, c->typed);
	act(cti, c, &m->next, "");
}

static void press(struct cti *cti, struct caller *c, char key)
{
	const struct voice_menu *m = &file_of(cti)->menus[c->menu];
	size_t n = strlen(c->typed);

	bool late = key == '#' && c->complete;

	c->complete = false;
	if (late && !match_typed(m, "#").key)
		return;
	if (m->collect && key == '#' && n) {
		collected(cti, c);
		return;
	}
	if (n == VOICE_TYPED_MAX || (m->collect && (key < '0' || key > '9')))
		return;
	c->typed[n] = key;
	c->typed[n + 1] = '\0';
	if (!m->collect) {
		choose(cti, c, false);
	} else if ((int)n + 1 == m->digits) {
		c->complete = true;
		collected(cti, c);
	} else {
		caller_timer(cti, c, m->wait_s);
	}
}

/* Keys are for the menu that is heard when they come: those behind one that led elsewhere, too. */
void menu_digits(struct cti *cti, struct caller *c, const char *digits)
{
	for (; *digits && c->state == CALLER_MENU; digits++)
		press(cti, c, *digits);
}

void menu_timeout(struct cti *cti, struct caller *c)
{
	const struct voice_menu *m = &file_of(cti)->menus[c->menu];

	if (!*c->typed)
		menu_fail(cti, c, &m->silence, "");
	else if (m->collect)
		collected(cti, c);
	else
		choose(cti, c, true);
}
