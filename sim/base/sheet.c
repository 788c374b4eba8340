#include "sim/base/sheet.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

#include "sim/base/blank.h"

static const char digits[] = "0123456789";

const char sheet_total_message[] = "it looks like a spreadsheet's total row; delete the row";

/* 1.40856E+10, 1,4E+10 or 1E+10. The sign is required, since 001122E33445 is a MAC address. */
static bool is_scientific(const char *p)
{
	p += *p == '+';
	if (strspn(p, digits) != 1)
		return false;
	p++;
	if (*p == '.' || *p == ',')
		p += 1 + strspn(p + 1, digits);
	return (*p == 'E' || *p == 'e') && p[1] == '+' && p[2] && !p[2 + strspn(p + 2, digits)];
}

/* 7.960E+03 still has all its digits. */
static bool expand_scientific(char *text)
{
	char *mantissa = text + (*text == '+'), *e = strpbrk(text, "Ee");
	const size_t decimals = e == mantissa + 1 ? 0 : (size_t)(e - mantissa) - 2;

	if (strtoul(e + 2, NULL, 10) != decimals)
		return false;
	memmove(mantissa + 1, mantissa + 2, decimals);
	mantissa[1 + decimals] = '\0';
	return true;
}

/* 1,001 or 14.085.550.100, with one of the given marks between the groups. */
static bool is_grouped(const char *p, const char *marks)
{
	size_t first = strspn(p, digits);
	size_t groups = 0;

	if (first < 1 || first > 3 || *p == '0')
		return false;
	for (p += first; *p && strchr(marks, *p) && strspn(p + 1, digits) == 3; p += 4)
		groups++;
	if (*p == '.' || *p == ',')
		p += 1 + strspn(p + 1, "0");
	return groups && !*p;
}

/* The length of 7960 in 7960.0 or 7960,00; 0 for any other text. */
static size_t whole_part(const char *text)
{
	size_t sign = *text == '+' || *text == '-';
	size_t n = sign + strspn(text + sign, digits);
	const char *zeros = text + n + 1;

	if (n == sign || (text[n] != '.' && text[n] != ','))
		return 0;
	return *zeros == '0' && !zeros[strspn(zeros, "0")] ? n : 0;
}

bool sheet_is_decimal(const char *text)
{
	size_t n = whole_part(text);

	return n >= 3 && strcmp(text + n, ".0") == 0;
}

static void unwrap(char **cell)
{
	char *text = *cell;
	size_t n = strlen(text);

	if (n >= 3 && text[0] == '=' && text[1] == '"' && text[n - 1] == '"') {
		text[n - 1] = '\0';
		*cell += 2;
	} else if (text[0] == '\'' && text[1] && strchr("0123456789+\\*#", text[1])) {
		*cell += 1;
	}
}

const char *sheet_restore(char **cell, enum sheet_value value)
{
	size_t whole;

	sim_blank_trim(*cell);
	unwrap(cell);
	if (value != SHEET_NAME)
		sim_blank_normalize(*cell, strlen(*cell), SIM_SYNTAX_PLAIN);
	if (is_scientific(*cell) && (value == SHEET_NAME || !expand_scientific(*cell)))
		return "is in scientific notation: a spreadsheet has rounded it. Format the column "
		       "as text and enter the value again";
	if (value != SHEET_NAME && is_grouped(*cell, value == SHEET_DIGITS ? ",.' " : ",' "))
		return "has a thousands separator: a spreadsheet has formatted it as a number. "
		       "Format the column as text";
	whole = whole_part(*cell);
	if (whole && (value == SHEET_DIGITS || (value == SHEET_NAME && sheet_is_decimal(*cell))))
		(*cell)[whole] = '\0';
	return NULL;
}

bool sheet_time(const char *text, char time[SHEET_TIME_SIZE])
{
	const size_t n = strspn(text, digits);
	unsigned long hour = strtoul(text, NULL, 10);
	const char *minutes, *rest;
	bool pm;

	if (n < 1 || n > 2 || text[n] != ':' || strspn(minutes = text + n + 1, digits) != 2)
		return false;
	rest = minutes + 2;
	if (!strncmp(rest, ":00", 3))
		rest += rest[3] == '.' || rest[3] == ',' ? 4 + strspn(rest + 4, "0") : 3;
	rest += sim_blank_span(rest);
	pm = !strcasecmp(rest, "PM") || !strcasecmp(rest, "p.m.");
	if (*rest && (hour > 12 || !(pm || !strcasecmp(rest, "AM") || !strcasecmp(rest, "a.m."))))
		return false;
	if (*rest)
		hour = hour % 12 + (pm ? 12 : 0);
	snprintf(time, SHEET_TIME_SIZE, "%02lu:%.2s", hour % 100, minutes);
	return true;
}

static bool is_amount(const char *text)
{
	return !text[strspn(text, "0123456789.,:+-Ee() ")] || strncasecmp(text, "=SUM(", 5) == 0;
}

const char *sheet_flag(const char *text)
{
	static const char *const words[][2] = {
		{ "wahr", "falsch" },	   { "vrai", "faux" },	{ "verdadero", "falso" },
		{ "verdadeiro", "falso" }, { "vero", "falso" }, { "waar", "onwaar" },
	};

	for (size_t i = 0; i < sizeof(words) / sizeof(words[0]); i++) {
		if (strcasecmp(text, words[i][0]) == 0)
			return "t";
		if (strcasecmp(text, words[i][1]) == 0)
			return "f";
	}
	return text;
}

static bool is_total_label(const char *text)
{
	static const char *const labels[] = { "total",	     "totals", "subtotal", "sum",
					      "grand total", "count",  "summe",	   "gesamt" };

	for (size_t i = 0; i < sizeof(labels) / sizeof(labels[0]); i++) {
		size_t n = strlen(labels[i]);

		if (strncasecmp(text, labels[i], n) == 0 &&
		    (!text[n] || (strchr(": ", text[n]) && is_amount(text + n))))
			return true;
	}
	return false;
}

bool sheet_is_total(char *const *cells, size_t n)
{
	size_t labels = 0;

	for (size_t i = 0; i < n; i++) {
		if (is_amount(cells[i]))
			continue;
		if (labels++ || !is_total_label(cells[i]))
			return false;
	}
	return labels == 1 && n > 1;
}
