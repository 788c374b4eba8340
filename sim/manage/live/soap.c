#include "sim/manage/live/soap.h"

#include <string.h>
#include <strings.h>

#include "common/base/shell_text.h"

#define SOAP_ENCODING "\"http://schemas.xmlsoap.org/soap/encoding/\""
#define ENCODED_ATTRIBUTES                                                                         \
	" soapenv:encodingStyle=" SOAP_ENCODING " xmlns:soapenc=" SOAP_ENCODING                    \
	" xmlns:xsd=\"http://www.w3.org/2001/XMLSchema\" " LIVE_XMLNS_XSI

void live_open(FILE *out, const char *name)
{
	fprintf(out, "<ns1:%s>", name);
}

void live_close(FILE *out, const char *name)
{
	fprintf(out, "</ns1:%s>", name);
}

void live_put(FILE *out, const char *name, const char *text)
{
	char qualified[64];

	snprintf(qualified, sizeof(qualified), "ns1:%s", name);
	envelope_put(out, qualified, text);
}

void live_put_number(FILE *out, const char *name, long long number)
{
	fprintf(out, "<ns1:%s>%lld</ns1:%s>", name, number, name);
}

void live_put_bool(FILE *out, const char *name, bool value)
{
	live_put(out, name, value ? "true" : "false");
}

void live_put_nil(FILE *out, const char *name)
{
	fprintf(out, "<ns1:%s " LIVE_XMLNS_XSI " xsi:nil=\"1\"/>", name);
}

int live_choice(struct live_request *r, const xmlNode *parent, const char *field,
		const char *const *choices, int absent)
{
	const char *value = envelope_field(parent, field);

	if (!value)
		value = "";
	if (!*value && absent >= 0)
		return absent;
	for (int i = 0; choices[i]; i++)
		if (!strcasecmp(choices[i], value))
			return i;
	sim_fail(&r->err, SIM_USAGE, "%s is '%.60s', but must be one of", field, value);
	for (int i = 0; choices[i]; i++) {
		sim_error_append(&r->err, i ? ", " : " ");
		sim_error_append(&r->err, choices[i]);
	}
	return -1;
}

static const struct live_operation *find(struct live_request *r,
					 const struct live_interface *interface, const char *name)
{
	const struct live_operation *all = interface->operations;

	for (const struct live_operation *o = all; o->name; o++)
		if (!strcasecmp(o->name, name))
			return o;
	sim_fail(&r->err, SIM_USAGE, "%s has no operation '%.80s'; its operations are",
		 interface->name, name);
	for (const struct live_operation *o = all; o->name; o++) {
		sim_error_append(&r->err, o == all ? " " : ", ");
		sim_error_append(&r->err, o->name);
	}
	return NULL;
}

static int check_rate(struct live_request *r, const struct live_interface *interface)
{
	if (!interface->rate_fault || manage_within_rate(r->call, interface->rate))
		return 0;
	return sim_fail(&r->err, SIM_FAILED,
			"%s %lld requests per minute. To raise the limit, run: rehome admin change "
			"parameter enterprise %s --value NUMBER",
			interface->rate_fault,
			(long long)param_value(r->call->params, interface->rate),
			SHELL_WORD(param_def(interface->rate)->name));
}

static int respond(struct live_request *r, const struct live_interface *interface,
		   const struct envelope *e)
{
	const struct live_operation *o = find(r, interface, e->name);
	const char *prefix = interface->encoded && !*e->uri ? "" : "ns1:";
	char name[80];

	if (!o)
		return -1;
	if (!manage_require(r->call, o->rights))
		return 0;
	if (check_rate(r, interface) < 0)
		return -1;
	snprintf(name, sizeof(name), "%s%s", o->element ? o->element : o->name,
		 o->element ? "" : "Response");
	r->operation = e->operation;
	envelope_begin(r->out);
	fprintf(r->out, "<%s%s xmlns:ns1=\"http://schemas.cisco.com/ast/soap\"%s>", prefix, name,
		interface->encoded ? ENCODED_ATTRIBUTES : "");
	if (o->run(r) < 0)
		return -1;
	fprintf(r->out, "</%s%s>", prefix, name);
	envelope_end(r->out);
	return 0;
}

void live_answer(struct live_request *r, const struct live_interface *interface)
{
	struct manage_call *call = r->call;
	struct envelope e;

	if (strcmp(call->request->method, "POST") != 0) {
		manage_refuse(call, 405, "Send requests to %s as SOAP messages with POST.",
			      interface->name);
		manage_header(call, "Allow", "POST");
		return;
	}
	if (envelope_parse(&e, call->request->body, call->request->body_n)
		    ? respond(r, interface, &e)
		    : sim_fail(&r->err, SIM_USAGE, "%s", e.error)) {
		manage_restart(call);
		call->reply->status = 500;
		envelope_fault(call->out, r->err.status == SIM_USAGE ? "Client" : "Server",
			       r->err.text, NULL);
	}
	envelope_free(&e);
}

void live_serve(struct manage_call *call, const struct live_interface *interface)
{
	struct live_request r = { .call = call, .out = call->out, .encoded = interface->encoded };

	live_answer(&r, interface);
}
