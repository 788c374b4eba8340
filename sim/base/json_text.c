#include "sim/base/json_text.h"

#include <errno.h>
#include <math.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "common/base/checked.h"
#include "common/base/utf8.h"
#include "sim/base/blank.h"
#include "sim/base/input.h"
#include "sim/base/error.h"

#define FILE_MAX_BYTES (16u << 20)
#define EXACT_MAX      0x1p53 /* a larger double may have been rounded */

json_t *sim_json_text(const char *text)
{
	json_t *o = text ? json_string(text) : json_null();
	char *clean = NULL;
	size_t size;
	FILE *f;

	if (o)
		return o;
	f = checked_memstream(&clean, &size);
	while (*text) {
		size_t n = utf8_letter(text);

		if (n)
			fwrite(text, 1, n, f);
		else
			fputs(UTF8_UNKNOWN, f);
		text += n ? n : 1;
	}
	fclose(f);
	o = json_string(clean);
	free(clean);
	return o;
}

void sim_json_print(FILE *out, json_t *value)
{
	json_dumpf(value, out, JSON_INDENT(2));
	fputc('\n', out);
	json_decref(value);
}

void sim_json_print_line(FILE *out, json_t *value)
{
	json_dumpf(value, out, JSON_COMPACT);
	fputc('\n', out);
	json_decref(value);
}

json_t *sim_json_parse(const char *text, size_t n, size_t flags, json_error_t *error)
{
	char *copy = checked_calloc(1, n + 1);
	json_t *value;

	if (n)
		memcpy(copy, text, n);
	value = json_loadb(copy, sim_blank_normalize(copy, n, SIM_SYNTAX_JSON), flags, error);
	explicit_bzero(copy, n); /* requests can contain passwords */
	free(copy);
	return value;
}

json_t *sim_json_file(const char *path, struct sim_error *err)
{
	size_t n;
	char *text = sim_input_file(path, FILE_MAX_BYTES, &n);
	json_error_t why;
	json_t *value;

	if (!text) {
		sim_fail(err, SIM_USAGE, "unable to open %s: %s", path,
			 errno == EFBIG ? "it is larger than 16 MiB" : strerror(errno));
		return NULL;
	}
	value = sim_json_parse(text, n, 0, &why);
	free(text);
	if (!value)
		sim_fail(err, SIM_USAGE, "%s:%d: %s", path, why.line, why.text);
	return value;
}

bool sim_json_integer(const json_t *json, json_int_t *value)
{
	double real = json_real_value(json);
	bool whole = json_is_real(json) && fabs(real) <= EXACT_MAX && real == floor(real);

	*value = whole ? (json_int_t)real : json_integer_value(json);
	return whole || json_is_integer(json);
}

void sim_json_token(json_t *object, const char *key)
{
	const json_t *value = json_object_get(object, key);
	const char *text = json_string_value(value);
	json_int_t whole;

	if (text) {
		text += sim_blank_span(text);
		json_object_set_new(object, key,
				    json_stringn(text, sim_blank_end(text, strlen(text))));
	} else if (sim_json_integer(value, &whole)) {
		json_object_set_new(object, key, json_sprintf("%" JSON_INTEGER_FORMAT, whole));
	}
}

void sim_json_append(json_t *object, const char *key, json_t *value)
{
	if (!json_object_get(object, key))
		json_object_set_new(object, key, json_array());
	json_array_append_new(json_object_get(object, key), value);
}

const char *sim_json_string(const json_t *object, const char *key)
{
	const char *text = json_string_value(json_object_get(object, key));

	return text ? text : "";
}
