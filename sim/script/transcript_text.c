#include "sim/script/transcript_text.h"

#include <jansson.h>
#include <stdlib.h>

#include "common/base/checked.h"
#include "sim/script/warnings/account.h"

#define OUTPUT_BEGINS	"  "
#define DIFFERENCE_SIZE 4096

/* The line without trailing blanks and with ASCII spaces; free(). */
static char *normalized_line(const char *line)
{
	char *text = checked_calloc(trimmed_length(line) + 1, 1);

	memcpy(text, line, trimmed_length(line));
	sim_blank_normalize(text, strlen(text), SIM_SYNTAX_PLAIN);
	return text;
}

bool transcript_expects(const char *line)
{
	char *text = normalized_line(line);
	bool indented = !strncmp(text, OUTPUT_BEGINS, strlen(OUTPUT_BEGINS));

	free(text);
	return indented;
}

/* Removes the SIGNALS column from a row of status. It counts internal signals, which vary between
 * releases. */
static void drop_signal_count(char *row)
{
	int from = 0, to = 0;

	sscanf(row, " %*s ready - %*[0-9.] %*[a-z]%n %*[0-9] %n", &from, &to);
	if (to)
		memmove(row + from, row + to, strlen(row + to) + 1);
}

static bool same_line(const char *a, const char *b)
{
	char *x = normalized_line(a), *y = normalized_line(b);
	bool same;

	drop_signal_count(x);
	drop_signal_count(y);
	same = !strcmp(x, y);
	free(x);
	free(y);
	return same;
}

static const char *next_nonblank_line(const char *line)
{
	do
		line = next_line(line);
	while (*line && !trimmed_length(line));
	return line;
}

/* Removes the keys that only the actual value has, and notes that they were not compared. */
static void drop_new_keys(lua_State *L, json_t *actual, json_t *expected)
{
	const char *key;
	json_t *value;
	void *next;

	for (size_t i = 0; i < json_array_size(expected); i++)
		drop_new_keys(L, json_array_get(actual, i), json_array_get(expected, i));
	json_object_foreach_safe(json_is_object(expected) ? actual : nullptr, next, key, value)
	{
		drop_new_keys(L, value, json_object_get(expected, key));
		if (json_object_get(expected, key))
			continue;
		account_new_key(L, key);
		json_object_del(actual, key);
	}
}

/* Reads a JSON document that fills its lines, and moves *text to its end. NULL if there is none. */
static json_t *read_document(const char **text)
{
	json_error_t error;
	json_t *document = json_loads(*text, JSON_DISABLE_EOF_CHECK, &error);

	if (document && !trimmed_length(*text += error.position))
		return document;
	json_decref(document);
	return NULL;
}

static void differ(char *text, const char *want, const char *output)
{
	snprintf(text, DIFFERENCE_SIZE, "expected: %.*s\nactual:   %.*s", (int)line_length(want),
		 want, (int)line_length(output), output);
}

/* If both begin with JSON, compares it and moves past it. A later release may have added keys. */
static bool compare_json(lua_State *L, const char **want, const char **output, char *difference)
{
	const char *want_end = *want, *output_end = *output, *a, *b;
	json_auto_t *actual = read_document(&output_end);
	json_auto_t *expected = actual ? read_document(&want_end) : nullptr;
	char *x, *y;

	if (!expected)
		return false;
	drop_new_keys(L, actual, expected);
	a = x = json_dumps(expected, JSON_INDENT(2) | JSON_SORT_KEYS);
	b = y = json_dumps(actual, JSON_INDENT(2) | JSON_SORT_KEYS);
	for (; *a && *b && same_line(a, b); b = next_line(b))
		a = next_line(a);
	if (*a || *b)
		differ(difference, a, b);
	free(x);
	free(y);
	*want = want_end;
	*output = output_end;
	return true;
}

void transcript_compare(lua_State *L, const char *line, const char *output)
{
	const char *want = next_nonblank_line(line);
	char difference[DIFFERENCE_SIZE] = "";

	for (; *output || transcript_expects(want); output = next_line(output)) {
		if (!transcript_expects(want))
			differ(difference, "", output);
		else if (!compare_json(L, &want, &output, difference) && !same_line(want, output))
			differ(difference, want, output);
		if (*difference)
			engine_raise(L, SIM_FAILED,
				     "the output differs; use --rewrite to accept it\n%s",
				     difference);
		want = next_nonblank_line(want);
	}
}

char *transcript_indent(const char *text)
{
	char *result = NULL;
	size_t size = 0;
	FILE *f = checked_memstream(&result, &size);

	for (; *text; text = next_line(text)) {
		size_t n = line_length(text);

		while (n && text[n - 1] == ' ')
			n--;
		if (n)
			fprintf(f, OUTPUT_BEGINS "%.*s\n", (int)n, text);
	}
	fclose(f);
	return result;
}
