#include "common/log/alarm.h"

#include <ctype.h>
#include <stdbool.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

static const struct alarm_def defs[ALARM_IDS] = {
#define ALARM(number, name_, facility_, severity_, text_, ...)                                     \
	[ALARM_##name_] = { .name = #name_,                                                        \
			    .text = text_,                                                         \
			    .params = { __VA_ARGS__ },                                             \
			    .facility = ALARM_UC_##facility_,                                      \
			    .severity = severity_ },
#include "common/log/alarm.def"
#undef ALARM
};

/* The fixed parts of each line. A mass failover raises five alarms for each device. */
#define HEAD(name, facility, severity) "%UC_" #facility "-" #severity "-" #name ": %"
static const struct {
	const char *head;
	size_t head_len, text_len;
} fixed[ALARM_IDS] = {
#define ALARM(number, name, facility, severity, text, ...)                                         \
	[ALARM_##name] = { HEAD(name, facility, severity),                                         \
			   sizeof(HEAD(name, facility, severity)) - 1, sizeof(text) - 1 },
#include "common/log/alarm.def"
#undef ALARM
};

const struct alarm_def *alarm_def(enum alarm_id id)
{
	if (id >= ALARM_IDS)
		abort();
	return &defs[id];
}

const char *alarm_facility_name(enum alarm_facility facility)
{
	static const char *const names[] = {
		[ALARM_UC_CTI] = "UC_CTI",	   [ALARM_UC_CALLMANAGER] = "UC_CALLMANAGER",
		[ALARM_UC_GENERIC] = "UC_GENERIC", [ALARM_UC_SERVICEMANAGER] = "UC_SERVICEMANAGER",
		[ALARM_UC_CDRREP] = "UC_CDRREP",   [ALARM_UC_IMS] = "UC_IMS",
	};

	return names[facility];
}

enum alarm_id alarm_by_name(const char *name)
{
	for (int i = 0; i < ALARM_IDS; i++)
		if (*defs[i].name == *name && strcmp(defs[i].name, name) == 0)
			return (enum alarm_id)i;
	return ALARM_IDS;
}

static size_t write_text(char *out, const char *text)
{
	size_t len = strlen(text);

	memcpy(out, text, len);
	return len;
}

static bool is_plain(unsigned char c)
{
	static const bool special[256] = {
		[0 ... ' ' - 1] = true, ['['] = true, ['\\'] = true, [']'] = true, [0x7f] = true
	};

	return !special[c];
}

/* Continues after the first `at` bytes, which needed no escapes. */
static size_t escape_rest(char out[ALARM_VALUE_MAX], const char *value, size_t at)
{
	static const char hex[] = "0123456789ABCDEF";
	size_t cut = at; /* last place where "..." would still fit */

	for (const char *s = value + at; *s; s++) {
		unsigned char c = (unsigned char)*s;
		size_t width = is_plain(c) ? 1 : 4;

		if (at + 3 <= ALARM_VALUE_MAX)
			cut = at;
		if (at + width > ALARM_VALUE_MAX)
			return cut + write_text(out + cut, "...");
		if (width == 1) {
			out[at++] = *s;
			continue;
		}
		out[at++] = '\\';
		out[at++] = 'x';
		out[at++] = hex[c >> 4];
		out[at++] = hex[c & 15];
	}
	return at;
}

static inline size_t escape(char *restrict out, const char *restrict value)
{
	size_t at = 0;

	for (char c; is_plain((unsigned char)(c = value[at])) && at + 3 < ALARM_VALUE_MAX; at++)
		out[at] = c;
	return value[at] ? escape_rest(out, value, at) : at;
}

size_t alarm_escape(char out[ALARM_VALUE_MAX], const char *value)
{
	return escape(out, value);
}

static inline size_t write_param(char *out, const char *name, const char *value)
{
	size_t at = (size_t)(stpcpy(out + 1, name) - out);

	out[0] = '[';
	out[at++] = '=';
	at += escape(out + at, value);
	out[at++] = ']';
	return at;
}

/* Callers usually give the parameters in order, so the search begins at the likely place. */
static size_t place_of(const struct alarm_def *def, const char *name, size_t likely)
{
	if (likely < ALARM_PARAMS_MAX &&
	    def->params[likely] == name) /* the linker merges strings */
		return likely;
	for (size_t i = 0; i < ALARM_PARAMS_MAX; i++) {
		size_t place = (likely + i) % ALARM_PARAMS_MAX;

		if (def->params[place] && strcmp(def->params[place], name) == 0)
			return place;
	}
	abort();
}

void alarm_origin_init(struct alarm_origin *origin, const char *app, const char *cluster,
		       const char *node)
{
	size_t at = write_param(origin->text, "AppID", app);

	at += write_param(origin->text + at, "ClusterID", cluster);
	at += write_param(origin->text + at, "NodeID", node);
	origin->len = at + write_text(origin->text + at, ": ");
}

void alarm_origin_mark_router(struct alarm_origin *origin)
{
	origin->len -= strlen(": ");
	origin->len += write_text(origin->text + origin->len, "[Router=SRST]: ");
}

size_t alarm_format(char line[ALARM_LINE_MAX], enum alarm_id id, const struct alarm_origin *origin,
		    const struct alarm_param *params, size_t n)
{
	const struct alarm_def *def = alarm_def(id);
	const char *values[ALARM_PARAMS_MAX] = { 0 };
	size_t at = fixed[id].head_len;

	for (size_t i = 0; i < n; i++) {
		size_t place = place_of(def, params[i].name, i);

		if (!values[place])
			values[place] = params[i].value;
	}
	memcpy(line, fixed[id].head, at);
	for (size_t p = 0; p < ALARM_PARAMS_MAX && def->params[p]; p++)
		if (values[p])
			at += write_param(line + at, def->params[p], values[p]);
	memcpy(line + at, origin->text, origin->len);
	at += origin->len;
	memcpy(line + at, def->text, fixed[id].text_len + 1);
	return at + fixed[id].text_len;
}

static int hex_digit(char c)
{
	if (c >= '0' && c <= '9')
		return c - '0';
	return c >= 'A' && c <= 'F' ? c - 'A' + 10 : -1;
}

/* Undoes alarm_escape in place; -1 at a sequence that alarm_escape does not make. */
static int unescape(char *value)
{
	char *to = strchr(value, '\\');

	if (!to)
		return 0;
	for (const char *s = to; *s; s++) {
		int high;
		int low;

		if (*s != '\\') {
			*to++ = *s;
			continue;
		}
		if (s[1] != 'x' || (high = hex_digit(s[2])) < 0 || (low = hex_digit(s[3])) < 0)
			return -1;
		*to++ = (char)(high << 4 | low);
		s += 3;
	}
	*to = '\0';
	return 0;
}

/* Ends the text at the first `what` after s; returns what follows, NULL if it is not there. */
static inline char *split(char *s, const char *what)
{
	char *at = what[1] ? strstr(s, what) : strchr(s, *what);

	if (!at)
		return NULL;
	*at = '\0';
	return at + strlen(what);
}

static char *parse_head(struct alarm_line *alarm, char *s)
{
	char *severity;
	char *rest;

	if (*s != '%')
		return NULL;
	alarm->facility = s + 1;
	severity = split(s, "-");
	if (!severity || !isdigit((unsigned char)severity[0]) || severity[1] != '-')
		return NULL;
	alarm->severity = severity[0] - '0';
	alarm->name = severity + 2;
	rest = split(severity + 2, ": %");
	alarm->id = alarm_by_name(alarm->name);
	return rest;
}

static char *parse_param(struct alarm_line *alarm, char *s)
{
	struct alarm_param *param = &alarm->params[alarm->params_n];
	char *value;
	char *rest = split(s, "]");

	if (!rest || alarm->params_n == sizeof(alarm->params) / sizeof(alarm->params[0]))
		return NULL;
	value = split(s, "=");
	if (!value || unescape(value) != 0)
		return NULL;
	param->name = s + 1;
	param->value = value;
	alarm->params_n++;
	return rest;
}

int alarm_parse(struct alarm_line *alarm, const char *line)
{
	size_t len = strcspn(line, "\n");
	char *s;

	memset(alarm, 0, offsetof(struct alarm_line, bytes));
	if (len >= ALARM_LINE_MAX)
		return -1;
	memcpy(alarm->bytes, line, len);
	alarm->bytes[len] = '\0';
	s = parse_head(alarm, alarm->bytes);
	while (s && *s == '[')
		s = parse_param(alarm, s);
	if (!s || s[0] != ':' || s[1] != ' ')
		return -1;
	alarm->text = s + 2;
	return 0;
}

const char *alarm_value(const struct alarm_line *alarm, const char *param)
{
	for (size_t i = 0; i < alarm->params_n; i++)
		if (*alarm->params[i].name == *param && strcmp(alarm->params[i].name, param) == 0)
			return alarm->params[i].value;
	return NULL;
}
