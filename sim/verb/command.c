#include "sim/verb/command.h"

#include <stdlib.h>
#include <string.h>

#include "common/base/checked.h"
#include "sim/base/blank.h"
#include "sim/verb/control.h"
#include "sim/base/nearest.h"
#include "sim/base/spelling.h"
#include "sim/verb/usage.h"

static int usage_of(const struct sim_verb *verb, struct sim_error *err, const char *what)
{
	sim_fail(err, SIM_USAGE, "%s: %s", sim_hyphenated(verb->name).text, what);
	return sim_usage_append(verb, "usage: rehome ", err);
}

/* "--name=value" or "--name value" or a flag; *i is the place in argv. */
static int parse_option(struct sim_command *c, int argc, char **argv, int *i, struct sim_error *err)
{
	const char *text = argv[*i] + 2;
	size_t n = strcspn(text, "=");
	const char *value = text[n] ? text + n + 1 : NULL;
	bool cluster = n == 7 && !strncmp(text, "cluster", n);
	struct sim_nearest near;
	char what[300], word[64];

	for (unsigned k = 0; k < sim_verb_args(c->verb) || cluster; k++) {
		const struct sim_arg *a = &c->verb->args[k];
		bool flag = !cluster && a->type == SIM_ARG_FLAG;

		if (!cluster && (a->use < SIM_OPTION || !sim_spelling_equal_n(a->name, text, n)))
			continue;
		if (flag && value) {
			snprintf(what, sizeof(what), "--%.*s does not take a value", (int)n, text);
			return usage_of(c->verb, err, what);
		}
		if (!flag && !value && *i + 1 >= argc) {
			snprintf(what, sizeof(what), "%.100s needs a value", argv[*i]);
			return usage_of(c->verb, err, what);
		}
		if (!flag && !value)
			value = argv[++*i];
		if (cluster) {
			c->cluster = value;
			return 0;
		}
		c->args[k] = flag ? "true" : value;
		c->options[c->options_n++] = a->name;
		c->options[c->options_n++] = c->args[k];
		return 0;
	}
	snprintf(word, sizeof(word), "%.*s", (int)n, text);
	sim_nearest_begin(&near, word);
	for (unsigned k = 0; k < sim_verb_args(c->verb); k++)
		if (c->verb->args[k].use >= SIM_OPTION)
			sim_nearest_try(&near, sim_hyphenated(c->verb->args[k].name).text);
	snprintf(what, sizeof(what), "there is no option %.100s%s", argv[*i],
		 sim_nearest_hint(&near));
	return usage_of(c->verb, err, what);
}

/* -j4, as make has it, is short for --jobs=4; -c LINE, as shells have it, for --command=LINE. */
static bool parse_short(struct sim_command *c, int argc, char **argv, int *i)
{
	for (unsigned k = 0; k < sim_verb_args(c->verb); k++) {
		const char *letter = sim_arg_short(&c->verb->args[k]);

		if (!letter || strncmp(argv[*i], letter, 2) != 0 ||
		    (!argv[*i][2] && *i + 1 >= argc))
			continue;
		c->args[k] = argv[*i][2] ? argv[*i] + 2 : argv[++*i];
		return true;
	}
	return false;
}

static int parse_word(struct sim_command *c, char *word, struct sim_error *err)
{
	char what[200];

	for (unsigned k = 0; k < sim_verb_args(c->verb); k++)
		if (c->verb->args[k].use < SIM_OPTION && c->verb->args[k].type != SIM_ARG_PROGRAM &&
		    !c->args[k]) {
			c->args[k] = word;
			c->rest[c->rest_n++] = word;
			return 0;
		}
	if (!strcmp(c->verb->name, "run") || !strcmp(c->verb->name, "class")) {
		c->rest[c->rest_n++] = word;
		return 0;
	}
	snprintf(what, sizeof(what), "unexpected argument '%.100s'", word);
	return usage_of(c->verb, err, what);
}

/* Takes the words after "--" if the command runs a program. */
static bool parse_program(struct sim_command *c, int argc, char **argv)
{
	unsigned n = sim_verb_args(c->verb);

	if (!n || c->verb->args[n - 1].type != SIM_ARG_PROGRAM)
		return false;
	for (c->rest_n = 0; c->rest_n < (size_t)argc; c->rest_n++)
		c->rest[c->rest_n] = argv[c->rest_n];
	c->rest[c->rest_n] = NULL;
	c->args[n - 1] = c->rest[0];
	return true;
}

int sim_command_unknown(enum sim_subject subject, const char *name, struct sim_error *err)
{
	const struct sim_verb *verbs;
	size_t n = sim_verbs(&verbs);
	char help[40] = "rehome help --all";
	struct sim_nearest near;

	sim_nearest_begin(&near, name);
	for (size_t i = 0; i < n; i++)
		if (verbs[i].subject == subject && (verbs[i].where & (SIM_COMMAND | SIM_HERE)))
			sim_nearest_try(&near, sim_hyphenated(verbs[i].name).text);
	for (int s = SIM_ON_PHONE; !subject && s < SIM_SUBJECTS; s++)
		sim_nearest_try(&near, sim_subject_def((enum sim_subject)s)->word);
	if (subject)
		snprintf(help, sizeof(help), "rehome %s --help", sim_subject_def(subject)->word);
	return sim_fail(err, SIM_USAGE, "there is no %s '%s'; %s lists them%s",
			*name == '-' ? "option" : "command", name, help, sim_nearest_hint(&near));
}

/* A name can look like an option, if a command follows it. */
static bool has_name_and_verb(enum sim_subject subject, int argc, char **argv)
{
	if (argc < 3 || !strncmp(argv[2], "--", 2))
		return false;
	return strncmp(argv[1], "--", 2) != 0 || sim_verb(subject, argv[2]);
}

/* VERB, or phone NAME VERB, app NAME VERB ... */
static int parse_verb(struct sim_command *c, int argc, char **argv, int *next,
		      struct sim_error *err)
{
	enum sim_subject subject = sim_subject_named(argv[0]);

	*next = subject ? 3 : 1;
	if (subject && !has_name_and_verb(subject, argc, argv))
		return sim_fail(
			err, SIM_USAGE,
			"usage: rehome %s NAME COMMAND ...; rehome %s --help lists the commands",
			argv[0], argv[0]);
	c->subject = subject ? argv[1] : "";
	c->verb = sim_verb(subject, argv[*next - 1]);
	if (!c->verb)
		return sim_command_unknown(subject, argv[*next - 1], err);
	if (!(c->verb->where & (SIM_COMMAND | SIM_HERE)))
		return sim_fail(err, SIM_USAGE, "%s is for scenarios only, as in %s", c->verb->name,
				c->verb->example);
	return 0;
}

static void trim_values(struct sim_command *c)
{
	for (unsigned i = 0; i < sim_verb_args(c->verb); i++)
		if (c->args[i] && sim_control_is_token(&c->verb->args[i]))
			sim_blank_trim((char *)(uintptr_t)c->args[i]);
}

int sim_command_parse(struct sim_command *command, int argc, char **argv, struct sim_error *err)
{
	bool words_only = false, invalid = false;
	struct sim_error later;
	int i;

	memset(command, 0, sizeof(*command));
	command->rest = checked_calloc(3 * (size_t)argc + 1, sizeof(char *));
	command->options = command->rest + argc + 1;
	if (parse_verb(command, argc, argv, &i, err) < 0)
		return -1;
	if (command->verb->args[0].name && command->verb->args[0].type == SIM_ARG_REST) {
		command->args[0] = i < argc ? argv[i] : NULL;
		for (; i < argc; i++)
			command->rest[command->rest_n++] = argv[i];
	}
	for (; i < argc; i++) {
		struct sim_error *first = invalid ? &later : err;
		int result;

		if (!words_only && !strcmp(argv[i], "--")) {
			if (parse_program(command, argc - i - 1, argv + i + 1))
				break;
			words_only = true;
			continue;
		}
		if (!words_only && parse_short(command, argc, argv, &i))
			continue;
		result = !words_only && !strncmp(argv[i], "--", 2)
				 ? parse_option(command, argc, argv, &i, first)
				 : parse_word(command, argv[i], first);
		invalid = invalid || result < 0;
	}
	if (invalid)
		return -1;
	trim_values(command);
	if (sim_verb_check(command->verb, command->args, NULL, NULL, NULL, err) == 0)
		return 0;
	sim_usage_hyphenate(command->verb, err);
	return -1;
}

const char *sim_command_value(const struct sim_command *command, const char *name)
{
	for (unsigned i = 0; i < sim_verb_args(command->verb); i++)
		if (!strcmp(command->verb->args[i].name, name))
			return command->args[i];
	return NULL;
}

const char *sim_command_nth(const struct sim_command *command, const char *name, size_t nth)
{
	for (size_t i = 0; i < command->options_n; i += 2)
		if (!strcmp(command->options[i], name) && nth-- == 0)
			return command->options[i + 1];
	return NULL;
}
