#include "sim/script/transcript_time.h"

#include <ctype.h>
#include <stdlib.h>
#include <string.h>
#include <sys/param.h>
#include <time.h>

#define SECOND_MS  INT64_C(1000)
#define DIGITS	   "0123456789"
#define DIGITS_MAX 9 /* so that no sum overflows */
#define SPACES	   " \n"

static const struct unit {
	const char *name;
	int64_t ms;
} units[] = {
	{ "h", 3600 * SECOND_MS },
	{ "min", 60 * SECOND_MS },
	{ "s", SECOND_MS },
	{ "ms", 1 },
};

/* Whether the character can be inside a name or a number. */
static bool continues_word(char c)
{
	return isalnum((unsigned char)c) || c == '_';
}

/* A number and that unit, such as "1.5 s". */
static struct transcript_time read_part(const char *text, const struct unit *unit)
{
	const size_t whole = strspn(text, DIGITS);
	struct transcript_time t = { .resolution_ms = unit->ms };
	const char *at = text + whole;

	if (!whole || whole > DIGITS_MAX)
		return (struct transcript_time){};
	t.ms = strtoll(text, nullptr, 10) * unit->ms;
	if (*at == '.' && isdigit((unsigned char)at[1])) {
		for (at++; isdigit((unsigned char)*at); at++) {
			t.resolution_ms /= 10;
			t.ms += (*at - '0') * t.resolution_ms;
		}
	}
	if (!strspn(at, SPACES)) /* "300s" is a setting */
		return (struct transcript_time){};
	at += strspn(at, SPACES);
	if (strncmp(at, unit->name, strlen(unit->name)) != 0)
		return (struct transcript_time){};
	at += strlen(unit->name);
	if (continues_word(*at))
		return (struct transcript_time){};
	t.length = (size_t)(at - text);
	return t;
}

/* Parts with falling units, such as "3 min 4 s". Nothing follows seconds in the same time. */
static struct transcript_time read_duration(const char *text)
{
	struct transcript_time sum = {};

	for (size_t i = 0; i < sizeof(units) / sizeof(units[0]); i++) {
		const size_t start =
			sum.length ? sum.length + strspn(text + sum.length, SPACES) : 0;
		const struct transcript_time part = read_part(text + start, &units[i]);

		if (!part.length)
			continue;
		sum.ms += part.ms;
		sum.resolution_ms = part.resolution_ms;
		sum.length = start + part.length;
		if (units[i].ms <= SECOND_MS)
			break;
	}
	return sum;
}

static struct transcript_time read_time_of_day(const char *text)
{
	struct tm time = {};
	const char *end = strptime(text, "%H:%M:%S", &time);

	if (!end || end - text != strlen("12:00:07"))
		return (struct transcript_time){};
	if (*end == '.' && isdigit((unsigned char)end[1]))
		end += 1 + strspn(end + 1, DIGITS);
	return (struct transcript_time){
		.ms = ((time.tm_hour * 60 + time.tm_min) * 60 + time.tm_sec) * SECOND_MS,
		.resolution_ms = SECOND_MS,
		.length = (size_t)(end - text),
	};
}

struct transcript_time transcript_time_read(const char *text)
{
	struct transcript_time t = {};

	if (!isdigit((unsigned char)*text))
		return t;
	t = read_duration(text);
	return t.length ? t : read_time_of_day(text);
}

bool transcript_time_equal(struct transcript_time a, struct transcript_time b)
{
	const int64_t apart_ms = llabs(a.ms - b.ms);

	/* 1.99 s and 2.01 s are printed as "1 s" and "2 s". */
	return apart_ms < SECOND_MS || apart_ms <= MIN(a.resolution_ms, b.resolution_ms);
}

/* The time at that place in a text, unless its digits end a name or an address. */
static struct transcript_time time_at(const char *text, const char *at)
{
	if (at > text && (continues_word(at[-1]) || at[-1] == '.'))
		return (struct transcript_time){};
	return transcript_time_read(at);
}

static bool has_time(const char *text)
{
	for (const char *at = text; *at; at++)
		if (time_at(text, at).length)
			return true;
	return false;
}

bool transcript_text_equal(const char **a, const char **b)
{
	const char *const text_a = *a, *const text_b = *b;
	const bool any_layout = has_time(text_a) && has_time(text_b);

	while (**a || **b) {
		const struct transcript_time x = time_at(text_a, *a), y = time_at(text_b, *b);

		if (x.length && y.length) {
			if (!transcript_time_equal(x, y))
				return false;
			*a += x.length;
			*b += y.length;
		} else if (any_layout && strspn(*a, SPACES) && strspn(*b, SPACES)) {
			*a += strspn(*a, SPACES);
			*b += strspn(*b, SPACES);
		} else if (**a == **b) {
			++*a;
			++*b;
		} else {
			return false;
		}
	}
	return true;
}
