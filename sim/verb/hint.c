#include "sim/verb/hint.h"

#include <ctype.h>
#include <stdio.h>
#include <string.h>

#include "common/base/shell_text.h"
#include "sim/host/run_dir.h"
#include "sim/verb/command.h"
#include "sim/verb/verb.h"

#define PROGRAM "rehome "

/* The commands of the rehome process itself that use a running cluster. */
static const struct local_command {
	const char *name;
	bool on_database; /* with --database, it uses a file instead */
} local_commands[] = {
	{ "admin", true },    { "apply", true },   { "audit", true },	    { "save", true },
	{ "sql", true },      { "alarms", false }, { "app-bridge", false }, { "call", false },
	{ "console", false }, { "down", false },   { "env", false },	    { "events", false },
	{ "report", false },  { "shell", false },  { "trace", false },	    { "up", false },
};

static const char *cluster, *database;

static const struct local_command *local_command(const struct sim_verb *verb)
{
	for (size_t i = 0; i < sizeof(local_commands) / sizeof(local_commands[0]); i++)
		if (verb == sim_verb(SIM_ON_CLUSTER, local_commands[i].name))
			return &local_commands[i];
	return nullptr;
}

static bool takes_cluster(const struct sim_verb *verb)
{
	return (verb->where & SIM_COMMAND) || local_command(verb);
}

static bool takes_database(const struct sim_verb *verb)
{
	return local_command(verb) && local_command(verb)->on_database;
}

static bool starts_with_word(const char *text, const char *word)
{
	return strncmp(text, word, strlen(word)) == 0 && strchr(" ='\n.,", text[strlen(word)]);
}

/* `rehome admin` parses its own options, so they are still among its words. */
static void select_as_admin(const struct sim_command *command)
{
	for (size_t i = 0; i < command->rest_n && strcmp(command->rest[i], "--") != 0; i++) {
		const char *word = command->rest[i];
		const char *equals = strchr(word, '=');
		const char *value = equals ? equals + 1 : command->rest[i + 1];

		if (starts_with_word(word, "--cluster"))
			cluster = value;
		else if (starts_with_word(word, "--database"))
			database = value;
	}
}

void sim_hint_select(const struct sim_command *command)
{
	if (!takes_cluster(command->verb))
		return;
	cluster = command->cluster;
	if (command->verb->args[0].type == SIM_ARG_REST)
		select_as_admin(command);
	else if (takes_database(command->verb))
		database = sim_command_value(command, "database");
	/* The variable may have been set for this command alone. */
	if (!cluster && strcmp(sim_cluster_name(nullptr), SIM_CLUSTER_DEFAULT) != 0)
		cluster = sim_cluster_name(nullptr);
}

bool sim_hint_needs_option(void)
{
	return cluster || database;
}

static bool follows(const char *text, const char *at, const char *words)
{
	const size_t n = strlen(words);

	return (size_t)(at - text) >= n && strncmp(at - n, words, n) == 0;
}

/* "rehome" is also the name of the default cluster, and the end of paths. */
static bool starts_command(const char *text, const char *at)
{
	if (at > text && !strchr(" \n'\"(", at[-1]))
		return false;
	return !follows(text, at, "luster ") && !follows(text, at, "usage: ");
}

/* Whether the rest of the command selects its target, or needs none. */
static bool is_complete(const char *rest)
{
	if (starts_with_word(rest, "admin create") || starts_with_word(rest, "admin kinds"))
		return true;
	for (const char *at = rest; *at && !strchr(";\n", *at); at++) {
		if (starts_with_word(at, " --") || starts_with_word(at, "rehome"))
			return false; /* only names follow, or the next command */
		if (starts_with_word(at, " --cluster") || starts_with_word(at, " --database") ||
		    starts_with_word(at, " --help"))
			return true;
	}
	return false;
}

/* As in "the hash that 'rehome save' wrote": without its arguments, it is only a name. */
static bool is_only_named(const struct sim_verb *verb, const char *after)
{
	const struct sim_arg *first = &verb->args[0];

	return *after == '\'' && first->name &&
	       (first->use == SIM_NEEDED || first->type == SIM_ARG_REST);
}

/* Where the option belongs in the command at `at`, or nullptr if it gets none. */
static const char *place_of_option(const char *at)
{
	const char *word = at + strlen(PROGRAM);
	const size_t n = strspn(word, "abcdefghijklmnopqrstuvwxyz-_");
	const struct sim_verb *verb;
	char name[40];

	if (is_complete(word) || isalnum((unsigned char)word[n]))
		return nullptr;
	snprintf(name, sizeof(name), "%.*s", (int)n, word);
	if (sim_subject_named(name) != SIM_ON_CLUSTER) /* no option can precede its NAME */
		return !database && word[n] == ' ' ? word - 1 : nullptr;
	verb = sim_verb(SIM_ON_CLUSTER, name);
	if (!verb || is_only_named(verb, word + n))
		return nullptr;
	if (database)
		return takes_database(verb) ? word + n : nullptr;
	return takes_cluster(verb) ? word + n : nullptr;
}

void sim_hint_write(const char *text, FILE *out)
{
	const char *written = text;

	for (const char *at = text; sim_hint_needs_option() && (at = strstr(at, PROGRAM)); at++) {
		const char *place = starts_command(text, at) ? place_of_option(at) : nullptr;

		if (!place)
			continue;
		fwrite(written, 1, (size_t)(place - written), out);
		fprintf(out, " --%s %s", database ? "database" : "cluster",
			SHELL_WORD(database ? database : cluster));
		written = place;
	}
	fputs(written, out);
}
