#include "sim/web/form.h"

#include <stdio.h>
#include <string.h>

#include "common/library/http.h"

#define UNRESERVED "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789-._~"
#define ZERO_BYTE  "The request contains a zero byte."

static bool unescape(char *text)
{
	size_t n;

	for (char *plus = text; (plus = strchr(plus, '+'));)
		*plus = ' ';
	n = MHD_http_unescape(text);
	return n == strlen(text);
}

const char *form_decode(struct form *form, struct sim_memory *memory, const char *text, size_t n)
{
	size_t most = 1, count = 0;
	char *copy, *rest;

	*form = (struct form){ 0 };
	if (!n)
		return NULL;
	if (memchr(text, '\0', n))
		return ZERO_BYTE;
	for (size_t i = 0; i < n; i++)
		most += text[i] == '&';
	if (most > FORM_FIELDS_MAX)
		return "The request has too many fields.";
	form->fields = sim_memory_alloc(memory, most * sizeof(*form->fields));
	copy = memcpy(sim_memory_alloc(memory, n + 1), text, n);
	for (char *name = strtok_r(copy, "&", &rest); name; name = strtok_r(NULL, "&", &rest)) {
		char *value = name + strcspn(name, "=");

		if (*value)
			*value++ = '\0';
		if (!unescape(name) || !unescape(value))
			return ZERO_BYTE;
		form->fields[count++] = (struct form_field){ name, value };
	}
	form->n = count;
	return NULL;
}

const char *form_get(const struct form *form, const char *name)
{
	for (size_t i = 0; i < form->n; i++)
		if (!strcmp(form->fields[i].name, name))
			return form->fields[i].value;
	return NULL;
}

const char *form_encode(struct sim_memory *memory, const char *text)
{
	char *encoded = sim_memory_alloc(memory, 3 * strlen(text) + 1), *end = encoded;

	for (; *text; text++)
		if (strchr(UNRESERVED, *text))
			*end++ = *text;
		else
			end += snprintf(end, 4, "%%%02X", (unsigned char)*text);
	return encoded;
}
