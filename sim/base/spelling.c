#include "sim/base/spelling.h"

#include <string.h>

static bool is_separator(char c)
{
	return c == '-' || c == '_';
}

bool sim_spelling_equal_n(const char *name, const char *text, size_t n)
{
	size_t i = 0;

	while (i < n && name[i] &&
	       (name[i] == text[i] || (is_separator(name[i]) && is_separator(text[i]))))
		i++;
	return i == n && !name[i];
}

bool sim_spelling_equal(const char *name, const char *word)
{
	return sim_spelling_equal_n(name, word, strlen(word));
}

static struct sim_spelling with_separator(const char *name, char separator)
{
	struct sim_spelling spelling = { "" };

	for (size_t i = 0; name[i] && i + 1 < sizeof(spelling.text); i++)
		spelling.text[i] = (char)(is_separator(name[i]) ? separator : name[i]);
	return spelling;
}

struct sim_spelling sim_hyphenated(const char *name)
{
	return with_separator(name, '-');
}

struct sim_spelling sim_underscored(const char *name)
{
	return with_separator(name, '_');
}
