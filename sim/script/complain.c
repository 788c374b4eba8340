/* Mistakes in a scenario, shown as a compiler shows them: the line, and what it is about. */
#include "sim/script/fiber.h"

#include <ctype.h>
#include <lauxlib.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "common/base/checked.h"
#include "sim/base/secret.h"
#include "sim/script/files.h"

#define LINES_MAX 40 /* of a statement */

int engine_line(lua_State *L)
{
	const struct engine *e = engine_of(L);
	bool in_helper = false;
	lua_Debug ar;

	for (int level = 0; lua_getstack(L, level, &ar); level++) {
		lua_getinfo(L, "Sl", &ar);
		if (helper_of(e, &ar))
			in_helper = true;
		else if (ar.currentline > 0)
			return ar.currentline;
	}
	if (in_helper && e->view.line)
		return e->view.line;
	return e->last_line ? e->last_line : 1;
}

/* ---- finding ------------------------------------------------------------------------- */

struct place {
	int line;
	const char *text; /* the line's beginning in the source; NULL = not found */
	size_t column, width;
};

static const char *line_at(const char *source, int line)
{
	const char *p = source;

	for (int i = 1; p && i < line; i++) {
		p = strchr(p, '\n');
		p = p ? p + 1 : NULL;
	}
	return p;
}

static bool part_of_name(char c)
{
	return isalnum((unsigned char)c) || c == '_';
}

/* Where the words stand in a line, as a text or a name of their own. */
static const char *find(const char *line, size_t n, const char *words)
{
	size_t k = strlen(words);

	for (const char *p = line; k && p + k <= line + n; p++) {
		if (strncmp(p, words, k) != 0)
			continue;
		if ((p == line || !part_of_name(p[-1]) || !part_of_name(*p)) &&
		    (p + k == line + n || !part_of_name(p[k]) || !part_of_name(p[k - 1])))
			return p;
	}
	return NULL;
}

/* What brackets a line opens and leaves open; texts and comments have none. */
static int opened(const char *line, size_t n)
{
	int depth = 0;

	for (size_t i = 0; i < n; i++) {
		if (line[i] == '"' || line[i] == '\'') {
			char quote = line[i++];

			while (i < n && line[i] != quote)
				i += line[i] == '\\' ? 2 : 1;
		} else if (line[i] == '-' && i + 1 < n && line[i + 1] == '-') {
			break;
		} else {
			depth += strchr("({[", line[i]) != NULL;
			depth -= strchr(")}]", line[i]) != NULL;
		}
	}
	return depth;
}

/* In the statement that begins at that line. */
static bool find_in(const char *source, int line, const char *words, struct place *at)
{
	const char *p = line_at(source, line);
	int depth = 0;

	for (int i = 0; p && *p && i < LINES_MAX; i++) {
		size_t n = strcspn(p, "\n");
		const char *found = find(p, n, words);

		if (found) {
			/* Quotes belong to what they hold. */
			bool quoted = found > p && (found[-1] == '"' || found[-1] == '\'');

			*at = (struct place){ line + i, p, (size_t)(found - p) - quoted,
					      strlen(words) + 2 * quoted };
			return true;
		}
		depth += opened(p, n);
		if (depth <= 0)
			break;
		p += n + (p[n] == '\n');
	}
	return false;
}

/* What is being executed, or where that was called from. */
static bool find_called(lua_State *L, const char *words, struct place *at)
{
	struct engine *e = engine_of(L);
	lua_Debug ar;

	for (int level = 0; lua_getstack(L, level, &ar); level++) {
		lua_getinfo(L, "Sl", &ar);
		if (ar.currentline > 0 && !helper_of(e, &ar) &&
		    find_in(e->source, ar.currentline, words, at))
			return true;
	}
	return false;
}

int engine_culprit_line(lua_State *L, const char *culprit)
{
	struct place at;

	return find_called(L, culprit, &at) ? at.line : 0;
}

/* ---- showing ------------------------------------------------------------------------- */

static void whole_line(const char *source, int line, struct place *at)
{
	const char *p = line_at(source, line);
	size_t blank = p ? strspn(p, " \t") : 0;
	size_t n = p ? strcspn(p, "\n") : 0;

	*at = (struct place){ line, n > blank ? p : NULL, blank, n - blank };
}

/* The first n bytes of a line, without secrets. The caller frees them. */
static char *shown_part(const char *line, size_t n)
{
	char *part = checked_pointer(strndup(line, n));
	char *shown = sim_secret_hide_lua(part);

	free(part);
	return shown;
}

static size_t shown_length(const char *line, size_t n)
{
	char *shown = shown_part(line, n);

	n = strlen(shown);
	free(shown);
	return n;
}

/* The line, and below what it is about. Tabs stay what they are, so that both are under each other.
 */
static void show(const struct place *at, char *buf, size_t size)
{
	size_t n = at->text ? strcspn(at->text, "\n") : 0;
	size_t head, from, to;
	char *line;

	buf[0] = '\0';
	if (!n || n > 400)
		return;
	line = shown_part(at->text, n);
	from = shown_length(at->text, at->column);
	to = shown_length(at->text, at->column + at->width);
	head = (size_t)snprintf(buf, size, "\n%5d | %.450s\n      | ", at->line, line);
	for (size_t i = 0; i < from && line[i] && head + 2 < size; i++)
		buf[head++] = line[i] == '\t' ? '\t' : ' ';
	for (size_t i = from; i < to && head + 2 < size; i++)
		buf[head++] = '^';
	buf[head] = '\0';
	free(line);
}

/* ---- raising ------------------------------------------------------------------------- */

__attribute__((noreturn)) static void raise_at(lua_State *L, int line, enum sim_exit status,
					       const char *culprit, const char *text)
{
	struct engine *e = engine_of(L);
	char shown[1000] = "", ended[400], inner[LUA_IDSIZE + 20] = "";
	int helper_line;
	const struct helper *helper = helper_running(L, &helper_line);
	struct place at = { 0 };

	/* What nobody waited for any more has not failed. */
	if (e->run->options.interrupted && *e->run->options.interrupted) {
		snprintf(ended, sizeof(ended), "%s%s%.300s",
			 *e->run->options.interrupted == SIGALRM ? "the run timed out"
								 : "interrupted",
			 e->run->options.doing ? "; " : "",
			 e->run->options.doing ? e->run->options.doing : "");
		text = ended;
		status = SIM_UNKNOWN;
		e->run->blame = SIM_BLAME_ENDED;
	}
	if (status == SIM_USAGE && !e->fatal) {
		e->certain = find_called(L, culprit, &at);
		/* In a statement of many lines, the one that it is about. */
		if (at.line > line && at.line < line + LINES_MAX)
			line = at.line;
		if (helper && !e->certain)
			e->certain = find_in(helper->text, helper_line, culprit, &at);
		if (!e->certain)
			whole_line(helper ? helper->text : e->source, helper ? helper_line : line,
				   &at);
		show(&at, shown, sizeof(shown));
	}
	if (helper)
		snprintf(inner, sizeof(inner), "in %s:%d: ", helper->name, helper_line);
	if (!e->fatal)
		sim_fail(&e->err, status, "%s:%d: %s%s%s%s%s", e->path, line, fiber_title(e),
			 e->current ? ": " : "", inner, text, shown);
	e->fatal = true;
	lua_pushnil(L);
	lua_error(L);
	abort();
}

void engine_raise(lua_State *L, enum sim_exit status, const char *format, ...)
{
	char text[3800];
	va_list ap;

	va_start(ap, format);
	vsnprintf(text, sizeof(text), format, ap);
	va_end(ap);
	raise_at(L, engine_line(L), status, "", text);
}

void engine_fail_at(lua_State *L, int line, const char *format, ...)
{
	char text[3800];
	va_list ap;

	va_start(ap, format);
	vsnprintf(text, sizeof(text), format, ap);
	va_end(ap);
	raise_at(L, line, SIM_FAILED, "", text);
}

void engine_interrupted(lua_State *L)
{
	const volatile sig_atomic_t *interrupted = engine_of(L)->run->options.interrupted;

	if (interrupted && *interrupted)
		engine_raise(L, SIM_UNKNOWN, "interrupted");
}

void engine_blame(lua_State *L, const char *culprit, const char *format, ...)
{
	char text[2400];
	va_list ap;

	va_start(ap, format);
	vsnprintf(text, sizeof(text), format, ap);
	va_end(ap);
	raise_at(L, engine_line(L), SIM_USAGE, culprit, text);
}

void engine_raise_error(lua_State *L, const struct sim_error *err)
{
	struct sim_error copy = *err; /* err may be the engine's own, which raise_at overwrites */

	raise_at(L, engine_line(L), (enum sim_exit)copy.status, copy.culprit, copy.text);
}

void engine_mistake(struct engine *e, int line, const char *culprit, const char *format, ...)
{
	char text[1500], shown[1000];
	struct place at;
	va_list ap;

	va_start(ap, format);
	vsnprintf(text, sizeof(text), format, ap);
	va_end(ap);
	if (!find_in(e->source, line, culprit, &at))
		whole_line(e->source, line, &at);
	show(&at, shown, sizeof(shown));
	sim_fail(&e->err, SIM_USAGE, "%s:%d: %s%s", e->path, line, text, shown);
	e->fatal = true;
}

/* ---- errors of Lua itself ------------------------------------------------------------ */

/* What scenario's own assertions say is a verdict; other errors of Lua are mistakes in it. */
static bool is_verdict(const struct engine *e, const char *text)
{
	return *e->asserted && !strncmp(text, e->asserted, sizeof(e->asserted) - 1);
}

/* Lua names what it is about in quotes: near 'x', (local 'x'). */
static void quoted(const char *text, char *word, size_t size)
{
	const char *from = strrchr(text, '\'');
	const char *to = from;

	word[0] = '\0';
	while (from && from > text && *--from != '\'')
		;
	if (from && from < to)
		snprintf(word, size, "%.*s", (int)(to - from - 1), from + 1);
}

/* Where a text stops being Lua: at that of its words up to which it has the same error. */
static bool find_near(const char *source, int line, const char *error, const char *word,
		      struct place *at)
{
	const char *begin = line_at(source, line);
	size_t n = begin ? strcspn(begin, "\n") : 0, k = strlen(word);
	lua_State *L = strstr(error, " near '") ? luaL_newstate() : NULL;
	bool same = false;

	for (const char *p = begin; L && !same && p && (p = find(p, n - (size_t)(p - begin), word));
	     p += k) {
		*at = (struct place){ line, begin, (size_t)(p - begin), k };
		luaL_loadbufferx(L, source, (size_t)(p - source) + k, "=", "t");
		same = lua_isstring(L, -1) && strstr(lua_tostring(L, -1), error);
		lua_settop(L, 0);
	}
	if (L)
		lua_close(L);
	return same;
}

/* a:call 1002, within 5 */
static bool is_bare_number(const struct place *at)
{
	const char *p = at->text + at->column;

	if (!isdigit((unsigned char)*p))
		return false;
	while (p > at->text && strchr(" \t", p[-1]))
		p--;
	return p > at->text && part_of_name(p[-1]);
}

void engine_lua_error(struct engine *e, const char *text, const char *title)
{
	enum sim_exit status = is_verdict(e, text) ? SIM_FAILED : SIM_USAGE;
	const struct helper *helper = helper_named(e, text);
	const char *chunk = helper ? helper->name : e->chunk;
	const char *source = helper ? helper->text : e->source;
	const char *slash = strrchr(e->path, '/');
	size_t n = strlen(chunk);
	char word[SIM_NAME_SIZE], shown[1000] = "", file[700];
	const char *advice = "";
	struct place at;
	int line = 1;

	if (e->fatal)
		return;
	e->fatal = true;
	/* Lua does not say where memory ran out, nor in which file bytecode was found. */
	if (!strncmp(text, chunk, n) && text[n] == ':') {
		line = (int)strtol(text + n + 1, NULL, 10);
		text += n + 1;
		text += strspn(text, "0123456789");
		text += strspn(text, ": ");
		quoted(text, word, sizeof(word));
		if (find_near(source, line, text, word, &at))
			advice =
				is_bare_number(&at) ? "; a numeric argument needs parentheses" : "";
		else if (!find_in(source, line, word, &at))
			whole_line(source, line, &at);
		if (status == SIM_USAGE)
			show(&at, shown, sizeof(shown));
	}
	if (!helper)
		snprintf(file, sizeof(file), "%s", e->path);
	else if (status == SIM_FAILED)
		snprintf(file, sizeof(file), "%s:%d: in %s", e->path, e->asserted_line, chunk);
	else
		snprintf(file, sizeof(file), "%.*s%s", slash ? (int)(slash + 1 - e->path) : 0,
			 e->path, chunk);
	sim_fail(&e->err, status, "%s:%d: %s%s%.2000s%s%s", file, line, title, *title ? ": " : "",
		 text, advice, shown);
}

const char *engine_error_text(const struct engine *e, lua_State *L)
{
	return lua_isstring(L, -1) ? lua_tostring(L, -1) : e->asserted;
}

/* A check knows no results: what the scenario makes of them, and says of it, means nothing. */
void engine_take_error(struct engine *e)
{
	const char *text = engine_error_text(e, e->L);

	if (e->mode == ENGINE_RUN || !(e->guessed || is_verdict(e, text)))
		engine_lua_error(e, text, "");
}
