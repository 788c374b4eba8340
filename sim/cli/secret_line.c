#include "sim/cli/secret_line.h"

#include <stdlib.h>
#include <string.h>

#include "sim/admin/kind.h"
#include "sim/base/secret_syntax.h"
#include "sim/base/words.h"
#include "sim/verb/verb.h"

/* Whether the command gets a secret by its position, without a name. */
static bool takes_secret(const struct sim_verb *verb)
{
	for (unsigned i = 0; i < sim_verb_args(verb); i++) {
		const struct sim_arg *arg = &verb->args[i];

		if (arg->use < SIM_OPTION && sim_secret_is_name(arg->name, strlen(arg->name)))
			return true;
	}
	return false;
}

/* A column can be abbreviated. */
static bool sets_secret(const struct admin_kind *kind, const char *word)
{
	const char *name;
	int column;

	if (strncmp(word, "--", 2) != 0)
		return false;
	column = admin_column(kind, word + 2, strcspn(word + 2, "="));
	name = column < 0 ? "" : kind->columns[column].name;
	return sim_secret_is_name(name, strlen(name));
}

/* `name` may be that of a command, or of a type of `rehome admin`. */
static bool is_secret_after(const char *name, const char *word)
{
	const struct admin_kind *kind = admin_kind(name);

	for (enum sim_subject subject = 0; subject < SIM_SUBJECTS; subject++) {
		const struct sim_verb *verb = sim_verb(subject, name);

		if (verb && takes_secret(verb))
			return true;
	}
	return kind && sets_secret(kind, word);
}

bool shell_line_has_secret(const char *line)
{
	struct shell_words words = {};
	const char *why;
	bool found = false;

	if (strcasestr(line, "password") || strcasestr(line, "credential")) /* also in SQL */
		return true;
	if (sim_secret_find_named(line, SIM_TEXT_COMMAND).at)
		return true;
	shell_words_read(&words, line, &why);
	for (size_t i = 0; i < words.n; i++)
		for (size_t k = i + 1; k < words.n; k++)
			found |= is_secret_after(words.word[i], words.word[k]);
	shell_words_free(&words);
	return found;
}
