/* What may follow on a line: from the tables of commands here, else as rehome itself is completed. */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

#include "common/base/checked.h"
#include "sim/cli/completion.h"
#include "sim/verb/show/platform.h"
#include "sim/cli/shell.h"
#include "sim/base/words.h"

/* Words of phrases come first, and often; names, of which there may be many, come once. */
#define PHRASES_MAX 100

/* One look at a line. The line editor completes what is behind the last blank, even within a quote that is
 * open, of which all is one word. */
struct look {
	const struct shell *shell;
	const char *begin; /* of the word to complete, without its quote */
	size_t had;	   /* so much of it, quote and all, is before what the editor completes */
	char quote;	   /* with which it begins; 0 = none */
	char *text;
	char *word[SHELL_WORDS_MAX];
	size_t n;
	char **told;
	size_t told_n;
};

/* Names of several words go between quotes: those that were begun with, else such as the name has not. */
static char quote_for(const struct look *l, const char *word, size_t length)
{
	if (l->quote)
		return l->quote;
	if (memchr(word, '\'', length))
		return '"';
	return memchr(word, ' ', length) ? '\'' : '\0';
}

static char *typed(const struct look *l, const char *word, size_t length)
{
	const char quote[2] = { quote_for(l, word, length) };
	char *text = checked_malloc(length + 3);

	snprintf(text, length + 3, "%s%.*s%s", quote, (int)length, word, quote);
	memmove(text, text + l->had, strlen(text + l->had) + 1);
	return text;
}

static void tell(struct look *l, const char *word, size_t length)
{
	char *copy;

	if (length < strlen(l->begin) || strncasecmp(word, l->begin, strlen(l->begin)) != 0)
		return;
	copy = typed(l, word, length);
	for (size_t i = 0; i < l->told_n && i < PHRASES_MAX; i++)
		if (!strcmp(l->told[i], copy)) {
			free(copy);
			return;
		}
	l->told = checked_realloc(l->told, (l->told_n + 1) * sizeof(*l->told));
	l->told[l->told_n++] = copy;
}

/* The word of a phrase that comes next, if the line from word `from` on is a beginning of it. */
static void next_of(struct look *l, size_t from, const char *phrase)
{
	for (size_t i = from; *phrase; i++) {
		size_t length = strcspn(phrase, " ");

		if (i == l->n) {
			tell(l, phrase, length);
			return;
		}
		if (strlen(l->word[i]) != length || strncasecmp(l->word[i], phrase, length) != 0)
			return;
		phrase += length;
		phrase += strspn(phrase, " ");
	}
}

/* ---- the platform's commands --------------------------------------------------------------- */

static bool begins_with(const struct look *l, const char *phrase)
{
	size_t i = 0;

	for (; *phrase; i++) {
		size_t length = strcspn(phrase, " ");

		if (i == l->n || strlen(l->word[i]) != length ||
		    strncasecmp(l->word[i], phrase, length) != 0)
			return false;
		phrase += length;
		phrase += strspn(phrase, " ");
	}
	return true;
}

static void tell_platform(struct look *l)
{
	const struct platform_command *commands;
	size_t n = platform_commands(&commands);

	for (size_t i = 0; i < n; i++) {
		const struct platform_command *c = &commands[i];
		size_t from = shell_phrase_length(c->phrase);

		next_of(l, 0, c->phrase);
		if (!c->choice || !begins_with(l, c->phrase))
			continue;
		if (strstr(c->wants, "...")) /* one after the other */
			from = l->n;
		for (size_t k = 0; c->choice(k); k++)
			next_of(l, from, c->choice(k));
	}
}

/* ---- verbs ----------------------------------------------------------------------------------- */

/* These words, as they stand after "rehome". */
static void tell_rehome(struct look *l, const char *const *line, size_t n)
{
	const char *words[SHELL_WORDS_MAX + 3] = { "--cluster", l->shell->cluster };
	char *text = NULL, *save = NULL;
	size_t size;
	FILE *out = checked_memstream(&text, &size);

	for (size_t i = 0; i < n; i++)
		words[2 + i] = line[i];
	words[2 + n] = l->begin;
	sim_completion_words(words, n + 3, out);
	fclose(out);
	for (char *w = strtok_r(text, "\n", &save); w; w = strtok_r(NULL, "\n", &save))
		tell(l, w, strlen(w));
	free(text);
}

/* The text in words, and what becomes of the last one. */
static void split(struct look *l)
{
	char *save = NULL;

	l->n = 0;
	for (char *w = strtok_r(l->text, " \t", &save); w && l->n < SHELL_WORDS_MAX;
	     w = strtok_r(NULL, " \t", &save))
		l->word[l->n++] = w;
}

/* Phrases have their quotes in them, and are looked at word by word. */
static void look_on_phrases(struct look *l)
{
	const char *wants, *help, *name;

	split(l);
	for (size_t i = 0; (name = shell_own(i, &wants, &help)); i++)
		next_of(l, 0, name);
	tell_platform(l);
}

/* Where a quote begins that is not closed; NULL: none is open. */
static char *open_quote(char *text)
{
	char *open = NULL;

	for (char *c = text; *c; c++)
		if (!open && (*c == '\'' || *c == '"'))
			open = c;
		else if (open && *c == *open)
			open = NULL;
	return open;
}

static void look_on_verbs(struct look *l)
{
	static const char *const node[] = {
		"platform"
	}; /* a verb whose first word is a node, too */
	char *open = open_quote(l->text), *whole = NULL;
	struct shell_words words;
	const char *unread;

	if (asprintf(&whole, "%s%s", open ? open : "", l->begin) < 0)
		abort();
	l->had = open ? strlen(open) : 0;
	l->quote = *whole == '\'' || *whole == '"' ? *whole : '\0';
	l->begin = whole + (l->quote != '\0');
	if (open)
		*open = '\0';
	if (shell_words_read(&words, l->text, &unread) == 0) {
		if (words.n == 1 && !strcasecmp(words.word[0], "node"))
			tell_rehome(l, node, 1);
		else
			tell_rehome(l, (const char *const *)words.word, words.n);
	}
	shell_words_free(&words);
	free(whole);
}

void shell_candidates(const struct shell *shell, const char *text, const char *begin,
		      void (*told)(void *arg, const char *word), void *arg)
{
	struct look l = { .shell = shell, .begin = begin, .text = checked_strdup(text) };

	look_on_phrases(&l);
	free(l.text);
	l.text = checked_strdup(text);
	look_on_verbs(&l);
	for (size_t i = 0; i < l.told_n; i++) {
		told(arg, l.told[i]);
		free(l.told[i]);
	}
	free(l.told);
	free(l.text);
}
