/* What webdialer reads from programs and browsers: SOAP requests, forms, cookies. */
#include <libxml/parser.h>
#include <stdlib.h>
#include <string.h>

#include "sim/apps/webdialer/dial_form.h"
#include "sim/web/session.h"
#include "sim/apps/webdialer/soap.h"
#include "tests/fuzz/input.h"

/* What was read comes back in answers, and must not break them. */
static void answer(struct soap_call *call)
{
	WebdialerAnswer m = WEBDIALER_ANSWER__INIT;
	WebdialerPhone phone = WEBDIALER_PHONE__INIT, *phones = &phone;
	char *line = call->line, *text;
	xmlDoc *doc;
	bool fault;

	m.text = call->destination;
	m.primary_line = call->line;
	phone.name = call->device;
	phone.description = call->user;
	phone.model = call->of;
	phone.lines = &line;
	phone.n_lines = 1;
	m.phones = &phones;
	m.n_phones = 1;
	text = soap_answer(call->dialect, call->operation, &m, &fault);
	doc = xmlReadMemory(text, (int)strlen(text), NULL, NULL, XML_PARSE_NOERROR);
	if (!doc)
		abort();
	xmlFreeDoc(doc);
	free(text);
}

/* A destination cannot leave its attribute. */
static void post(const char *text, size_t size)
{
	const struct web_request request = { .body = text, .body_n = size, .query = text };
	struct soap_call call;
	char *page;

	if (dial_form_read(&request, &call))
		return;
	page = dial_form_confirmation("<body>", call.destination);
	if (strchr(page + 1, '<') || strchr(page, '>') != page + strlen(page) - 1)
		abort();
	free(page);
}

/* Nobody is logged in by chance. */
static void guess(const char *text)
{
	static struct sessions *sessions;
	char cookie[SESSION_COOKIE];

	if (!sessions) {
		sessions = web_sessions_new("rehome-webdialer", "/webdialer");
		web_session_begin(sessions, "ada", 1, cookie);
	}
	if (web_session_user(sessions, text, 1))
		abort();
	web_session_end(sessions, text, cookie);
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
	char *text = malloc(size + 1); /* as a server hands it over */
	struct soap_call call;

	if (!text)
		abort();
	memcpy(text, data, size);
	text[size] = '\0';
	if (!soap_read(text, size, &call))
		answer(&call);
	post(text, size);
	guess(text);
	free(text);
	return 0;
}
