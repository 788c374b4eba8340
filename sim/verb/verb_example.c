/* A command's example as a command line. */
#include "sim/verb/verb.h"

#include <ctype.h>
#include <stdarg.h>
#include <string.h>

#include "common/base/shell_text.h"
#include "sim/base/spelling.h"

/* Who acts in the examples: ivr, and two phones. */
#define PHONE_A "SEP000000000001"
#define PHONE_B "SEP000000000002"
#define PHONE_O "2001" /* an outside phone of sip-lab */

struct line {
	char *buf;
	size_t size, n;
};

__attribute__((format(printf, 2, 3))) static void put(struct line *l, const char *format, ...)
{
	va_list ap;
	int n;

	va_start(ap, format);
	n = vsnprintf(l->buf + l->n, l->size - l->n, format, ap);
	va_end(ap);
	l->n = l->n + (size_t)n < l->size ? l->n + (size_t)n : l->size - 1;
}

/* A word as a shell takes it. */
static void put_word(struct line *l, const char *word, size_t n)
{
	char text[SHELL_WORD_SIZE];

	snprintf(text, sizeof(text), "%.*s", (int)n, word);
	put(l, "%s", SHELL_WORD(text));
}

static const struct sim_arg *arg_of(const struct sim_verb *verb, const char *name, size_t n)
{
	int i = sim_verb_option(verb, name, n);

	return i < 0 ? NULL : &verb->args[i];
}

/* The value at *p: "text" or a bare word; *n = its length. Moves behind it. */
static const char *value_at(const char **p, size_t *n)
{
	const char *value = *p;

	if (*value == '"') {
		*n = strcspn(++value, "\"");
		*p = value + *n + (value[*n] == '"');
	} else {
		*n = strcspn(value, " ,})");
		*p = value + *n;
	}
	return value;
}

/* What is between the parentheses of the scenario's form: texts, and { name = value }. */
static void put_args(struct line *l, const struct sim_verb *verb, const char *p)
{
	const char *value;
	size_t n;

	while (*(p += strspn(p, " (),{}"))) {
		const struct sim_arg *option = NULL;

		if (*p != '"') {
			n = strspn(p, "abcdefghijklmnopqrstuvwxyz_");
			option = n && !strncmp(p + n, " = ", 3) ? arg_of(verb, p, n) : NULL;
			p += option ? n + 3 : 0;
		}
		value = value_at(&p, &n);
		if (option)
			put(l, " --%s", sim_hyphenated(option->name).text);
		if (option && option->type == SIM_ARG_FLAG)
			continue;
		put(l, " ");
		put_word(l, value, n);
	}
}

void sim_verb_example(const struct sim_verb *verb, char *buf, size_t size)
{
	struct line l = { buf, size, 0 };
	const char *colon = strchr(verb->example, ':');

	buf[0] = '\0';
	if (!(verb->where & (SIM_COMMAND | SIM_HERE)))
		return;
	if (!(verb->where & SIM_SCENARIO)) {
		const char *own = strstr(verb->example, "rehome ");

		put(&l, "%s", own == verb->example ? own + strlen("rehome ") : verb->example);
		return;
	}
	if (verb->subject == SIM_ON_PHONE)
		put(&l, "phone %s ",
		    verb->example[0] == 'o'   ? PHONE_O
		    : verb->example[0] == 'b' ? PHONE_B
					      : PHONE_A);
	else if (verb->subject !=
		 SIM_ON_CLUSTER) /* in examples an application's variable has its name */
		put(&l, "%s %.*s ", sim_subject_def(verb->subject)->word,
		    (int)(colon - verb->example), verb->example);
	put(&l, "%s", sim_hyphenated(verb->name).text);
	put_args(&l, verb, colon + 1 + strlen(verb->name));
}
