#include "sim/apps/webdialer/dial_form.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "common/base/checked.h"
#include "common/base/xml_text.h"
#include "sim/base/blank.h"
#include "sim/web/form.h"

static void copy(char to[SOAP_TEXT], const char *text)
{
	snprintf(to, SOAP_TEXT, "%s", text ? text : "");
}

static void read_fields(const struct form *body, const struct form *query, struct soap_call *call)
{
	const char *destination = form_get(body, "destination");

	copy(call->destination, destination ? destination : form_get(query, "destination"));
	/* As in a link, this was the unencoded + of an E.164 number. */
	if (call->destination[0] == ' ' && call->destination[1] >= '0' &&
	    call->destination[1] <= '9')
		call->destination[0] = '+';
	/* Passwords do not belong in a URL, so credentials are read from the body only. */
	copy(call->password, form_get(body, "pwd"));
	copy(call->user, form_get(body, "appid"));
	copy(call->of, form_get(body, "uid"));
	sim_blank_trim(call->user);
	sim_blank_trim(call->of);
	if (!*call->user || !*call->password)
		copy(call->user, *call->password ? call->of : "");
}

const char *dial_form_read(const struct web_request *request, struct soap_call *call)
{
	const char *url = request->query ? request->query : "";
	struct sim_memory *memory = sim_memory_new();
	struct form body, query;
	const char *why = form_decode(&body, memory, request->body, request->body_n);

	*call = (struct soap_call){ .operation = SOAP_MAKE_CALL };
	if (!why)
		why = form_decode(&query, memory, url, strlen(url));
	if (!why)
		read_fields(&body, &query, call);
	sim_memory_free(&memory);
	return why;
}

char *dial_form_confirmation(const char *page, const char *destination)
{
	const char *attributes = strstr(page, "<body") + strlen("<body");
	char *text = NULL;
	size_t size;
	FILE *f = checked_memstream(&text, &size);

	fwrite(page, 1, (size_t)(attributes - page), f);
	if (*destination) {
		fputs(" data-destination=\"", f);
		xml_text(f, destination);
		fputc('"', f);
	}
	fputs(attributes, f);
	if (fclose(f) != 0)
		abort();
	return text;
}

char *dial_form_result(const WebdialerAnswer *answer)
{
	char *text = NULL;
	size_t size;
	FILE *f = checked_memstream(&text, &size);

	fprintf(f,
		"<!DOCTYPE html>\n<html lang=\"en\">\n<head>\n<meta charset=\"utf-8\">\n"
		"<meta name=\"viewport\" content=\"width=device-width, initial-scale=1\">\n"
		"<title>WebDialer</title>\n<link rel=\"icon\" href=\"data:,\">\n"
		"<link rel=\"stylesheet\" href=\"/webdialer/webdialer.css\">\n</head>\n"
		"<body class=\"webdialer\">\n<header><h1>WebDialer</h1></header>\n"
		"<main><p id=\"said\" role=\"status\" class=\"%s\" data-code=\"%u\">",
		answer->code ? "bad" : "good", (unsigned)answer->code);
	xml_text(f, answer->text);
	fputs("</p></main>\n</body>\n</html>\n", f);
	if (fclose(f) != 0)
		abort();
	return text;
}
