#include "sim/topology/sample_number.h"

#include <fnmatch.h>
#include <stdio.h>
#include <string.h>

#include "callmanager/route/dial_pattern.h"

/* The first two are emergency numbers wherever they appear. The others can also be extensions. */
static const char *const emergency_numbers[] = { "911", "112", "999", "000", "110", "111", "119" };
static const char *const access_codes[] = { "", "9", "0", "8" };
#define UNAMBIGUOUS 2
#define COUNT(list) (sizeof(list) / sizeof((list)[0]))

/* The first key, from that digit on, that a set such as [2-5] matches. */
static char key_in(const char *set, size_t length, unsigned digit)
{
	static const char keys[] = "0123456789*#";
	char glob[DB_DN + 1];

	snprintf(glob, sizeof(glob), "%.*s", (int)length, set);
	for (unsigned i = 0; i < strlen(keys); i++) {
		const char key[] = { keys[i < 10 ? (digit + i) % 10 : i], '\0' };

		if (fnmatch(glob, key, 0) == 0)
			return key[0];
	}
	return '0';
}

void sim_pattern_instance(const char *pattern, unsigned digit, char number[DB_DN])
{
	size_t n = 0;

	for (const char *c = pattern; *c && n < DB_DN - 1; c++) {
		size_t set = *c == '[' ? strcspn(c, "]") : 0;

		if (set && c[set]) {
			number[n++] = key_in(c, set + 1, digit);
			c += set;
		} else if (*c == 'X' || *c == '!') {
			number[n++] = (char)('0' + digit);
		} else if (*c == '+' ? !n || c[-1] == '\\' || c[-1] == '.' : !strchr("\\.?", *c)) {
			number[n++] = *c;
		}
	}
	number[n] = '\0';
}

bool sim_is_known_emergency_number(const char *digits)
{
	for (size_t i = 0; i < COUNT(emergency_numbers) && strlen(digits) >= 3; i++)
		if (!strcmp(digits + strlen(digits) - 3, emergency_numbers[i]))
			return true;
	return false;
}

static bool says_emergency(const char *text)
{
	static const char *const words[] = { "emergen", "notruf", "urgence", "e911" };

	for (size_t i = 0; i < COUNT(words); i++)
		if (strcasestr(text, words[i]) && !strcasestr(text, "non-") &&
		    !strcasestr(text, "non "))
			return true;
	return false;
}

/* Whether the pattern is made for the number: it has at most one wildcard, for a single digit. */
static bool is_made_for(const struct cm_pattern *p, const char *number)
{
	size_t wildcards = 0;

	if (p->n != strlen(number))
		return false;
	for (size_t i = 0; i < p->n; i++) {
		const uint32_t key = 1u << (number[i] - '0'), set = p->element[i].set;

		if (!(set & key) || p->element[i].many || p->element[i].optional)
			return false;
		wildcards += set != key;
	}
	return wildcards <= 1;
}

void sim_emergency_numbers(const struct sim_pattern *p,
			   void (*add)(void *arg, const char *number, enum sim_certainty),
			   void *arg)
{
	const bool named =
		p->emergency || says_emergency(p->description) || says_emergency(p->partition);
	const bool literal = p->emergency || !strpbrk(p->pattern, "X![?@");
	const char *macro = strchr(p->pattern, '@');
	char plain[DB_DN], number[DB_DN + 3];
	struct cm_pattern parsed;

	if (macro) { /* the North American plan, which is the default, has 911 */
		snprintf(number, sizeof(number), "%.*s911", (int)(macro - p->pattern), p->pattern);
		sim_pattern_instance(number, 0, plain);
		add(arg, plain, SIM_GUESSED);
	}
	if (macro || !cm_pattern_parse(&parsed, p->pattern))
		return;
	sim_pattern_instance(p->pattern, 0, plain);
	if (!p->blocked && *plain && (p->emergency || (named && literal && strlen(plain) <= 5)))
		add(arg, plain, p->emergency ? SIM_CERTAIN : SIM_GUESSED);
	for (size_t i = 0; parsed.n <= 4 && i < COUNT(emergency_numbers); i++)
		for (size_t k = 0; k < COUNT(access_codes); k++) {
			snprintf(number, sizeof(number), "%s%s", access_codes[k],
				 emergency_numbers[i]);
			/* 9112 and 8XXX are likely to be extensions, but 9.112 is not. */
			if (is_made_for(&parsed, number) &&
			    (!k || parsed.dot == 1 || !strcmp(plain, "9911")) &&
			    ((!p->blocked && (named || !p->translation)) ||
			     (i < UNAMBIGUOUS && literal)))
				add(arg, number,
				    !literal		       ? SIM_GUESSED
				    : i < UNAMBIGUOUS || named ? SIM_CERTAIN
							       : SIM_LITERAL);
		}
}
