#include "sim/verb/usage.h"

#include <ctype.h>
#include <string.h>

#include "sdl/view/text.h"
#include "sim/base/spelling.h"

#define USAGE_COLUMNS 80
#define ERROR_COLUMNS 72 /* leaves room for "rehome: " */

const char *sim_arg_short(const struct sim_arg *arg)
{
	if (strcmp(arg->name, "jobs") == 0)
		return "-j";
	return strcmp(arg->name, "command") == 0 ? "-c" : NULL;
}

const char *sim_arg_title(const struct sim_arg *arg)
{
	return arg->type == SIM_ARG_DEVICE ? "device" : arg->name;
}

static void put_upper(struct sdl_text *text, const char *name)
{
	for (; *name; name++)
		sdl_text_put(text, "%c", toupper((unsigned char)*name));
}

static const char *value_name(const struct sim_arg *option)
{
	switch (option->type) {
	case SIM_ARG_COUNT:
	case SIM_ARG_ORDINAL:
		return "n";
	case SIM_ARG_DIGITS:
	case SIM_ARG_PARTY:
		return "number";
	case SIM_ARG_TIME:
		return "time";
	case SIM_ARG_NODES:
		return "nodes";
	case SIM_ARG_FILE:
	case SIM_ARG_NEW_FILE:
		return "file";
	case SIM_ARG_DIRECTORY:
		return "dir";
	default:
		return option->name;
	}
}

static void put_arg(struct sdl_text *text, const struct sim_arg *arg)
{
	if (arg->use < SIM_OPTION) {
		put_upper(text, sim_arg_title(arg));
		return;
	}
	sdl_text_put(text, "--%s", sim_hyphenated(arg->name).text);
	if (arg->type != SIM_ARG_FLAG) {
		sdl_text_put(text, " ");
		put_upper(text, value_name(arg));
	}
}

void sim_arg_label(const struct sim_arg *arg, char *buf, size_t size)
{
	struct sdl_text text = sdl_text_in(buf, size);
	const char *letter = sim_arg_short(arg);

	if (letter)
		sdl_text_put(&text, "%s, ", letter);
	put_arg(&text, arg);
}

void sim_arg_describe(const struct sim_arg *arg, char *buf, size_t size)
{
	struct sdl_text text = sdl_text_in(buf, size);

	sdl_text_put(&text, "%s", arg->help);
	if (!arg->choices)
		return;
	sdl_text_put(&text, " One of: ");
	for (const char *c = arg->choices; *c; c++)
		sdl_text_put(&text, "%s%c", *c == ' ' ? "," : "", *c == '_' ? '-' : *c);
	sdl_text_put(&text, ".");
}

static void format_usage(const struct sim_verb *verb, bool options, char *buf, size_t size)
{
	struct sdl_text text = sdl_text_in(buf, size);

	if (verb->subject)
		sdl_text_put(&text, "%s NAME ", sim_subject_def(verb->subject)->word);
	sdl_text_put(&text, "%s", sim_hyphenated(verb->name).text);
	for (unsigned i = 0; i < sim_verb_args(verb); i++) {
		const struct sim_arg *arg = &verb->args[i];

		if (arg->use == SIM_TOOL_OPTION || (!options && arg->use == SIM_OPTION))
			continue;
		sdl_text_put(&text, " %s", arg->use == SIM_NEEDED ? "" : "[");
		if (arg->type == SIM_ARG_PROGRAM)
			sdl_text_put(&text, "-- ");
		put_arg(&text, arg);
		sdl_text_put(&text, "%s%s",
			     arg->type == SIM_ARG_REST || arg->type == SIM_ARG_PROGRAM ? " ..."
										       : "",
			     arg->use == SIM_NEEDED ? "" : "]");
	}
}

void sim_verb_usage(const struct sim_verb *verb, char *buf, size_t size)
{
	format_usage(verb, true, buf, size);
}

void sim_usage_brief(const struct sim_verb *verb, char *buf, size_t size)
{
	format_usage(verb, false, buf, size);
}

void sim_usage_wrapped(const struct sim_verb *verb, const char *prefix, char *buf, size_t size)
{
	struct sdl_text text = sdl_text_in(buf, size);
	size_t indent = strlen(prefix), column = indent;
	char usage[SIM_USAGE_SIZE];

	sim_verb_usage(verb, usage, sizeof(usage));
	sdl_text_put(&text, "%s", prefix);
	for (const char *part = usage; *part;) {
		const char *next = strstr(part + 1, " [");
		size_t n = next ? (size_t)(next - part) : strlen(part);

		if (column + n > USAGE_COLUMNS) {
			sdl_text_put(&text, "\n%*s", (int)indent - 1, "");
			column = indent - 1;
		}
		sdl_text_put(&text, "%.*s", (int)n, part);
		column += n;
		part += n;
	}
}

int sim_usage_append(const struct sim_verb *verb, const char *prefix, struct sim_error *err)
{
	size_t used = strlen(err->text);
	char usage[SIM_USAGE_SIZE];
	bool fits;

	sim_usage_wrapped(verb, prefix, usage, sizeof(usage));
	fits = used + 2 + strlen(usage) <= ERROR_COLUMNS && !strchr(err->text, '?');
	snprintf(err->text + used, sizeof(err->text) - used, "%s%s", fits ? "; " : "\n", usage);
	return -1;
}

/* If text starts with the name, hyphenates it and returns the next word. Otherwise returns NULL. */
static char *hyphenate(char *text, const char *name)
{
	size_t n = strcspn(text, ": ");

	if (!sim_spelling_equal_n(name, text, n))
		return NULL;
	memcpy(text, sim_hyphenated(name).text, n);
	return text + n + strspn(text + n, ": ");
}

void sim_usage_hyphenate(const struct sim_verb *verb, struct sim_error *err)
{
	char *rest = hyphenate(err->text, verb->name);

	for (unsigned i = 0; rest && i < sim_verb_args(verb); i++)
		hyphenate(rest, verb->args[i].name);
}
