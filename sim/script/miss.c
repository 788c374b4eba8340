/* A check that was not met: whose fault that is, and what its subject is waiting for. */
#include <stdarg.h>
#include <stdlib.h>
#include <string.h>

#include "common/base/checked.h"
#include "sdl/view/text.h"
#include "sim/script/engine.h"
#include "sim/state/ready.h"
#include "sim/verb/expectation.h"

char *engine_why(struct engine *e, const struct sim_why_query *question, struct sim_error *err)
{
	char *said = NULL;
	size_t n;
	FILE *out = checked_memstream(&said, &n);

	sim_why_print(e->host, question, out, err);
	fclose(out);
	said[n ? n - 1 : 0] = '\0';
	return said;
}

static void explain(struct engine *e, const char *subject, const struct sim_checked *checked,
		    char *text, size_t size)
{
	const struct sim_why_query question = { subject, .checked = checked, .instant = true };
	struct sdl_text out = sdl_text_in(text, size);
	struct sim_error unread;
	char *rest;
	char *said = !*subject && !checked ? checked_strdup("") : engine_why(e, &question, &unread);

	if (*said)
		sdl_text_put(&out, "\nwhy%s%s:", *subject ? " " : "", subject);
	e->run->explained = *said && *subject;
	/* The end of a story has its cause. A line has at least 12 characters, and gains 2. */
	for (rest = said; strlen(rest) * 7 / 6 + 200 > size && strchr(rest, '\n');)
		rest = strchr(rest, '\n') + 1;
	if (rest != said)
		sdl_text_put(&out, "\n  (The beginning is left out.)");
	for (char *line; (line = strtok_r(rest, "\n", &rest));)
		sdl_text_put(&out, "\n%s%s", strcmp(line, SIM_WHY_STORY_HEADING) ? "  " : "", line);
	free(said);
}

/* The explanation of the subject covers what the subject itself waits for. */
static void add_pending(struct engine *e, const char *subject, char *text, size_t size)
{
	const size_t used = strlen(text);
	char pending[600];

	sim_ready_describe(e->host, subject, pending, sizeof(pending));
	if (*pending)
		snprintf(text + used, size - used, "\nthe cluster is not ready: %s", pending);
}

void engine_miss(lua_State *L, struct sim_judged *j, const struct sim_pace *pace,
		 const char *subject, const struct sim_checked *checked, const char *format, ...)
{
	struct engine *e = engine_of(L);
	char text[2200], why[2800], late[200];
	/* What fails in virtual time too is not due to this machine. */
	const bool overloaded = pace && j->line != e->run->rehearsal_line &&
				sim_host_overloaded(e->host, pace, late, sizeof(late));
	va_list ap;

	va_start(ap, format);
	vsnprintf(text, sizeof(text), format, ap);
	va_end(ap);
	j->verdict = SIM_UNKNOWN;
	engine_interrupted(L);
	if (pace)
		add_pending(e, subject, text, sizeof(text));
	explain(e, subject, checked, why, sizeof(why) - strlen(text));
	j->verdict = overloaded ? SIM_UNKNOWN : SIM_FAILED;
	e->run->blame = overloaded ? SIM_BLAME_OVERLOAD : SIM_BLAME_PRODUCT;
	e->run->missed_line = j->line;
	engine_show_judged(e, j);
	if (overloaded)
		engine_raise(L, SIM_UNKNOWN, "the machine is overloaded (%s): %s%s", late, text,
			     why);
	engine_raise(L, SIM_FAILED, "%s%s%s%s", j->clause, *j->clause ? ": " : "", text, why);
}
