/* Repairs pasted command lines. A shell does not split words at a no-break space, so one argument can
 * hold several words or end in an invisible character. */
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "common/base/checked.h"
#include "sim/base/blank.h"
#include "sim/cli/cli.h"

static bool is_option(const char *word)
{
	return strncmp(word, "--", 2) == 0;
}

static bool takes_exact_text(const char *option)
{
	static const char *const prefixes[] = { "--pass", "--desc", "--text", "--command" };

	for (size_t i = 0; i < sizeof(prefixes) / sizeof(prefixes[0]); i++)
		if (strncmp(option, prefixes[i], strlen(prefixes[i])) == 0)
			return true;
	return false;
}

/* The length of a run of blanks that starts with one that the shell does not know. */
static size_t pasted_span(const char *text)
{
	return (unsigned char)*text >= 0x80 || *text == '\r' ? sim_blank_span(text) : 0;
}

/* Whether the next word is still part of VERB, phone NAME VERB or admin OPERATION KIND. */
static bool expects_keyword(char *const *words, int n)
{
	int keywords = 1, seen = 0;

	for (int i = 0; i < n; i++)
		if (is_option(words[i]))
			i += !strchr(words[i], '=') && strcmp(words[i], "--json") != 0;
		else if (!seen++ && (sim_subject_named(words[i]) || strcmp(words[i], "admin") == 0))
			keywords = 3;
	return seen < keywords && (!n || strcmp(words[n - 1], "create") != 0);
}

/* Appends the words of one argument. An argument that starts with a value may have been quoted, so it
 * is split only before an option. */
static int split(char **words, int n, char *text)
{
	bool has_words = false, keyword = false;

	while (*text) {
		char *at;

		if ((n && takes_exact_text(words[n - 1]) && !strchr(words[n - 1], '=')) ||
		    access(text, F_OK) == 0)
			break;
		has_words = true;
		text += pasted_span(text);
		if (!*text)
			break;
		keyword = keyword || is_option(text) || expects_keyword(words, n);
		words[n++] = text;
		for (at = text; *at;) {
			size_t span = pasted_span(at);

			if (*at == '=' && takes_exact_text(text))
				return n;
			keyword = keyword && *at != '=';
			if (span && (keyword || !at[span] ||
				     (is_option(at + span) && !strchr(text, ' ')))) {
				*at = '\0';
				at += span;
				break;
			}
			at += span ? span : 1;
		}
		text = at;
	}
	if (*text || !has_words)
		words[n++] = text;
	return n;
}

char **sim_command_unpaste(int *argc, char **argv)
{
	size_t room = 1;
	bool exact = false;
	char **words;
	int n = 0;

	for (int i = 0; i < *argc; i++)
		room += strlen(argv[i]) / 2 + 1;
	words = checked_calloc(room, sizeof(*words));
	for (int i = 0; i < *argc; i++) {
		exact = exact || strcmp(argv[i], "--") == 0;
		if (exact)
			words[n++] = argv[i];
		else
			n = split(words, n, argv[i]);
	}
	*argc = n;
	return words;
}
