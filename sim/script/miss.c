/* A check that was not met: whose fault that is, and what its subject is waiting for. */
#include <stdarg.h>
#include <stdlib.h>
#include <string.h>

#include "common/base/checked.h"
#include "sdl/view/text.h"
#include "sim/script/engine.h"
#include "sim/verb/expectation.h"

static void read_why(struct engine *e, const char *name, bool wrapped, char *text, size_t size)
{
	char *said = NULL;
	size_t n;
	FILE *out = checked_memstream(&said, &n);

	sim_why_print(e->host, name, wrapped, out);
	fclose(out);
	snprintf(text, size, "%.*s", (int)(n ? n - 1 : 0), said);
	free(said);
}

void engine_why(struct engine *e, const char *name, char *text, size_t size)
{
	read_why(e, name, true, text, size);
}

static void explain(struct engine *e, const char *subject, char *text, size_t size)
{
	char said[1200] = "";
	struct sdl_text out = sdl_text_in(text, size);

	/* A transcript compares its errors. */
	if (*subject && !e->transcript)
		read_why(e, subject, false, said, sizeof(said));
	if (*said)
		sdl_text_put(&out, "\nwhy %s:", subject);
	for (char *rest = said, *line; (line = strtok_r(rest, "\n", &rest));)
		sdl_text_put(&out, "\n  %s", line);
	e->run->explained = *said;
}

void engine_miss(lua_State *L, struct sim_judged *j, const struct sim_pace *pace,
		 const char *subject, const char *format, ...)
{
	struct engine *e = engine_of(L);
	char text[2200], why[1400], late[200];
	/* What fails in virtual time too is not due to this machine. */
	const bool overloaded = pace && j->line != e->run->rehearsal_line &&
				sim_host_overloaded(e->host, pace, late, sizeof(late));
	va_list ap;

	va_start(ap, format);
	vsnprintf(text, sizeof(text), format, ap);
	va_end(ap);
	j->verdict = SIM_UNKNOWN;
	engine_interrupted(L);
	explain(e, subject, why, sizeof(why));
	j->verdict = overloaded ? SIM_UNKNOWN : SIM_FAILED;
	e->run->blame = overloaded ? SIM_BLAME_OVERLOAD : SIM_BLAME_PRODUCT;
	e->run->missed_line = j->line;
	engine_show_judged(e, j);
	if (overloaded)
		engine_raise(L, SIM_UNKNOWN, "the machine is overloaded (%s): %s%s", late, text,
			     why);
	engine_raise(L, SIM_FAILED, "%s%s%s%s", j->clause, *j->clause ? ": " : "", text, why);
}
