#include "sim/base/secret_syntax.h"

#include <ctype.h>
#include <string.h>
#include <strings.h>

#define NAME_LETTERS "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789_-"
#define BLANKS	     " \t"
#define WORD_ENDS    " \t\r\n\"'"
#define COUNT(array) (sizeof(array) / sizeof((array)[0]))

/* ---- names -------------------------------------------------------------------------------------- */

/* Ignores case, hyphens and underscores. Returns where the ending begins, or NULL. */
static const char *find_ending(const char *name, size_t n, const char *ending)
{
	for (size_t left = strlen(ending); left; n--) {
		if (!n)
			return nullptr;
		if (name[n - 1] == '-' || name[n - 1] == '_')
			continue;
		if (tolower((unsigned char)name[n - 1]) != ending[--left])
			return nullptr;
	}
	return name + n;
}

static bool equals(struct sim_span s, const char *word)
{
	return s.n == strlen(word) && !strncmp(s.at, word, s.n);
}

bool sim_secret_is_name(const char *name, size_t n)
{
	static const char *const endings[] = { "password",   "passwd",	    "passphrase",
					       "secret",     "token",	    "credentials",
					       "digesthash", "passwordhash" };
	/* These also end other words, such as bypass. */
	static const char *const words[] = { "pass", "pwd", "pw", "pin", "ha1" };

	if (equals((struct sim_span){ name, n }, "PWD")) /* the shell's directory */
		return false;
	for (size_t i = 0; i < COUNT(endings); i++)
		if (find_ending(name, n, endings[i]))
			return true;
	for (size_t i = 0; i < COUNT(words); i++) {
		const char *word = find_ending(name, n, words[i]);

		if (word && (word == name || !isalpha((unsigned char)word[-1])))
			return true;
	}
	return false;
}

/* ---- values ------------------------------------------------------------------------------------- */

static const struct sim_span none;

/* The length of a quote, which may be escaped, or 0. */
static size_t quote_at(const char *p)
{
	const size_t escape = *p == '\\';

	return p[escape] == '"' || p[escape] == '\'' ? escape + 1 : 0;
}

static struct sim_span quoted_value(const char *quote, size_t quote_n)
{
	const char *value = quote + quote_n, *end = value;

	if (!strncmp(value + strspn(value, BLANKS), "..", 2))
		return none; /* the quote has ended a string of Lua */
	while (*end && *end != '\n' && strncmp(end, quote, quote_n) != 0)
		end += *end == '\\' && end[1] ? 2 : 1;
	return (struct sim_span){ value, (size_t)(end - value) };
}

static struct sim_span bare_value(const char *value, const char *ends)
{
	struct sim_span s = { value, strcspn(value, ends) };

	while (s.n && strchr(",})\\", value[s.n - 1]))
		s.n--;
	return strncmp(value, "--", 2) != 0 ? s : none;
}

/* `ends` are the characters that end a value without quotes; NULL if it needs quotes. */
static struct sim_span value_at(const char *p, const char *ends)
{
	p += strspn(p, BLANKS);
	if (quote_at(p))
		return quoted_value(p, quote_at(p));
	return ends ? bare_value(p, ends) : none;
}

/* p follows the name of an option: --name x, --name=x, or "--name", "x" in a list. */
static struct sim_span option_value(const char *p, enum sim_text_kind kind)
{
	if (*p == '=')
		return value_at(p + 1, WORD_ENDS);
	if (quote_at(p) && p[quote_at(p)] == ',')
		return value_at(p + quote_at(p) + 1, nullptr);
	if (*p == ' ' || *p == '\t')
		return value_at(p, kind == SIM_TEXT_PROSE ? nullptr : WORD_ENDS);
	return none;
}

/* p follows any other name. */
static struct sim_span field_value(const char *p, enum sim_text_kind kind)
{
	if (*p == '>') {
		const size_t n = strcspn(p + 1, "<\n");
		const bool is_content = strspn(p + 1, BLANKS) < n && !strncmp(p + 1 + n, "</", 2);

		return is_content ? (struct sim_span){ p + 1, n } : none;
	}
	if (*p == '=' && p[1] != '=' && p[1] != ' ')
		return value_at(p + 1, WORD_ENDS ";&");
	p += quote_at(p);
	p += *p == ']';
	p += strspn(p, BLANKS);
	if (*p == ':' || (*p == '=' && p[1] != '='))
		return value_at(p + 1, kind == SIM_TEXT_OUTPUT ? WORD_ENDS : nullptr);
	return none;
}

/* p follows a user's name. */
static struct sim_span after_colon(const char *p, const char *ends)
{
	return *p == ':' ? (struct sim_span){ p + 1, strcspn(p + 1, ends) } : none;
}

static struct sim_span uri_password(const char *user)
{
	const struct sim_span s =
		after_colon(user + strcspn(user, WORD_ENDS ":/@<>["), WORD_ENDS "/@<>");

	return s.at && s.at[s.n] == '@' ? s : none;
}

static bool is_sip_scheme(struct sim_span name)
{
	return !strncasecmp(name.at, "sip:", name.n + 1) ||
	       !strncasecmp(name.at, "sips:", name.n + 1);
}

/* The options of libcti's programs (-p), SIPp (-ap) and curl (-u USER:PASSWORD). */
static struct sim_span short_option_value(struct sim_span name, enum sim_text_kind kind)
{
	struct sim_span s;

	if (equals(name, "-ap"))
		return option_value(name.at + name.n, kind);
	if (equals(name, "-p")) {
		s = option_value(name.at + name.n, kind);
		if (!s.at || strspn(s.at, "0123456789") >= s.n || memchr(s.at, '/', s.n))
			return none; /* other programs take a port or a path */
		return s;
	}
	if (equals(name, "-u") || equals(name, "--user")) {
		s = option_value(name.at + name.n, kind);
		return s.at ? after_colon(s.at + strcspn(s.at, WORD_ENDS ":"), WORD_ENDS) : none;
	}
	return none;
}

static struct sim_span value_of(struct sim_span name, enum sim_text_kind kind)
{
	const char *after = name.at + name.n;
	const bool is_option = *name.at == '-';

	if (!strncmp(after, "://", strlen("://")))
		return uri_password(after + strlen("://"));
	if (is_sip_scheme(name))
		return uri_password(after + 1);
	if (sim_secret_is_name(name.at, name.n))
		return is_option ? option_value(after, kind) : field_value(after, kind);
	return is_option ? short_option_value(name, kind) : none;
}

/* "-" reads a password from standard input, and false means that there is none. */
static bool is_password(struct sim_span s)
{
	return s.n && !equals(s, "-") && !equals(s, "false") && !equals(s, "nil");
}

struct sim_span sim_secret_find_named(const char *text, enum sim_text_kind kind)
{
	for (const char *p = text; *(p += strcspn(p, NAME_LETTERS));) {
		const struct sim_span name = { p, strspn(p, NAME_LETTERS) };
		const struct sim_span value = value_of(name, kind);

		if (is_password(value))
			return value;
		p += name.n;
	}
	return none;
}
