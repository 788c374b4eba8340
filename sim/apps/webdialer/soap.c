#include "sim/apps/webdialer/soap.h"

#include <libxml/parser.h>
#include <libxml/tree.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "common/base/xml_text.h"
#include "sim/apps/webdialer/webdialer.h"

static const char wsdl[] =
#include "page/apps/webdialer/service.wsdl.inc"
	;

/* ---- requests ---------------------------------------------------------------------------- */

/* What a parameter of an operation is. */
enum parameter { NONE, CREDENTIAL, DESTINATION, USER_PROFILE, USER };

#define MISSING(what) "The " what " is missing; the service's WSDL lists the parameters."
static const char *const missing[] = {
	[CREDENTIAL] = MISSING("Credential (userID, password)"),
	[DESTINATION] = MISSING("destination"),
	[USER_PROFILE] = MISSING("UserProfile (user, deviceName, lineNumber)"),
	[USER] = MISSING("user"),
};

static const struct {
	const char *name;
	enum parameter parameters[4];
} operations[SOAP_OPERATIONS] = {
	[SOAP_MAKE_CALL] = { "makeCallSoap", { CREDENTIAL, DESTINATION, USER_PROFILE } },
	[SOAP_END_CALL] = { "endCallSoap", { CREDENTIAL, USER_PROFILE } },
	[SOAP_PROFILE] = { "getProfileSoap", { CREDENTIAL, USER } },
	[SOAP_PROFILE_DETAIL] = { "getProfileDetailSoap", { CREDENTIAL } },
	[SOAP_PRIMARY_LINE] = { "getPrimaryLine", { CREDENTIAL } },
	[SOAP_IS_USER] = { "isClusterUserSoap", { USER } },
};

static xmlNode *first_element(xmlNode *node)
{
	while (node && node->type != XML_ELEMENT_NODE)
		node = node->next;
	return node;
}

static bool is(const xmlNode *node, const char *name)
{
	return node && !strcmp((const char *)node->name, name);
}

static void text_of(const xmlNode *node, char to[SOAP_TEXT])
{
	xmlChar *text = xmlNodeGetContent(node);

	snprintf(to, SOAP_TEXT, "%s", text ? (const char *)text : "");
	xmlFree(text);
}

static void read_fields(const xmlNode *parameter, struct soap_call *call)
{
	const struct {
		const char *name;
		char *to;
	} fields[] = { { "userID", call->user },
		       { "password", call->password },
		       { "user", call->of },
		       { "deviceName", call->device },
		       { "lineNumber", call->line } };

	for (xmlNode *n = first_element(parameter->children); n; n = first_element(n->next))
		for (size_t i = 0; i < sizeof(fields) / sizeof(fields[0]); i++)
			if (is(n, fields[i].name))
				text_of(n, fields[i].to);
}

static const char *read_operation(const xmlNode *operation, struct soap_call *call)
{
	xmlNode *parameter = first_element(operation->children);
	size_t o = 0;

	while (o < SOAP_OPERATIONS && !is(operation, operations[o].name))
		o++;
	if (o == SOAP_OPERATIONS)
		return "There is no such operation; the service's WSDL lists them.";
	call->operation = (enum soap_operation)o;
	for (const enum parameter *p = operations[o].parameters; *p; p++) {
		if (!parameter)
			return missing[*p];
		if (*p == DESTINATION)
			text_of(parameter, call->destination);
		else if (*p == USER)
			text_of(parameter, call->of);
		else
			read_fields(parameter, call);
		parameter = first_element(parameter->next);
	}
	return NULL;
}

/* A document with declarations of its own (entities, say) is none of this service's: it ends there. */
static void refuse_declarations(void *context, const xmlChar *name, const xmlChar *external,
				const xmlChar *system)
{
	(void)name;
	(void)external;
	(void)system;
	xmlStopParser(context);
}

static xmlDoc *parse(const char *body, size_t n)
{
	xmlParserCtxt *context = xmlNewParserCtxt();
	xmlDoc *doc;
	bool whole;

	if (!context)
		abort();
	context->sax->internalSubset = refuse_declarations;
	doc = xmlCtxtReadMemory(context, body, (int)n, NULL, NULL,
				XML_PARSE_NONET | XML_PARSE_NOERROR | XML_PARSE_NOWARNING);
	whole = context->wellFormed;
	xmlFreeParserCtxt(context);
	if (whole)
		return doc;
	xmlFreeDoc(doc);
	return NULL;
}

const char *soap_read(const char *body, size_t n, struct soap_call *call)
{
	xmlDoc *doc = parse(body, n);
	xmlNode *root = doc ? xmlDocGetRootElement(doc) : NULL;
	xmlNode *part = is(root, "Envelope") ? first_element(root->children) : NULL;
	const char *why = "This is not a SOAP request.";

	memset(call, 0, sizeof(*call));
	while (part && !is(part, "Body"))
		part = first_element(part->next);
	part = part ? first_element(part->children) : NULL;
	if (part)
		why = read_operation(part, call);
	xmlFreeDoc(doc);
	return why;
}

/* ---- answers ------------------------------------------------------------------------------- */

static FILE *begin(char **text, size_t *size)
{
	FILE *f = open_memstream(text, size);

	if (!f)
		abort();
	fputs("<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n"
	      "<soapenv:Envelope xmlns:soapenv=\"http://schemas.xmlsoap.org/soap/envelope/\">"
	      "<soapenv:Body>",
	      f);
	return f;
}

static void end(FILE *f)
{
	fputs("</soapenv:Body></soapenv:Envelope>\n", f);
	fclose(f);
}

static void put(FILE *f, const char *name, const char *text)
{
	fprintf(f, "<%s>", name);
	xml_text(f, text);
	fprintf(f, "</%s>", name);
}

static void put_phones(FILE *f, const WebdialerAnswer *m, bool detail)
{
	const char *list = detail ? "deviceInfoListDetail" : "deviceInfoList";

	for (size_t i = 0; i < m->n_phones; i++) {
		const WebdialerPhone *p = m->phones[i];

		fprintf(f, "<%s>", list);
		put(f, "deviceName", p->name);
		if (detail) {
			put(f, "phoneDesc", p->description);
			put(f, "phoneType", p->model);
		}
		for (size_t k = 0; k < p->n_lines; k++)
			put(f, "lines", p->lines[k]);
		fprintf(f, "</%s>", list);
	}
}

static void put_result(FILE *f, enum soap_operation operation, const WebdialerAnswer *m)
{
	bool calls = operation == SOAP_MAKE_CALL || operation == SOAP_END_CALL;

	fprintf(f, "<responseCode>%u</responseCode>", (unsigned)m->code);
	put(f, calls ? "responseDescription" : "description", m->text);
	if (!calls)
		put_phones(f, m, operation == SOAP_PROFILE_DETAIL);
}

char *soap_answer(enum soap_operation operation, const WebdialerAnswer *m, bool *fault)
{
	const char *name = operations[operation].name;
	char returned[40], *text = NULL;
	size_t size;
	FILE *f;

	/* These two have no place for a result. */
	*fault = (operation == SOAP_PRIMARY_LINE && m->code) ||
		 (operation == SOAP_IS_USER && m->code == WD_DIRECTORY);
	if (*fault)
		return soap_fault(m->text);
	f = begin(&text, &size);
	snprintf(returned, sizeof(returned), "%sReturn", name);
	fprintf(f, "<w:%sResponse xmlns:w=\"urn:WebdialerSoap\">", name);
	if (operation == SOAP_PRIMARY_LINE) {
		put(f, returned, m->primary_line ? m->primary_line : "");
	} else if (operation == SOAP_IS_USER) {
		put(f, returned, m->code == WD_SUCCESS ? "true" : "false");
	} else {
		fprintf(f, "<%s>", returned);
		put_result(f, operation, m);
		fprintf(f, "</%s>", returned);
	}
	fprintf(f, "</w:%sResponse>", name);
	end(f);
	return text;
}

char *soap_fault(const char *why)
{
	char *text = NULL;
	size_t size;
	FILE *f = begin(&text, &size);

	fputs("<soapenv:Fault><faultcode>soapenv:Client</faultcode>", f);
	put(f, "faultstring", why);
	fputs("</soapenv:Fault>", f);
	end(f);
	return text;
}

char *soap_wsdl(const char *address)
{
	static const char mark[] = "@ADDRESS@";
	const char *at = strstr(wsdl, mark);
	char *text = NULL;

	if (asprintf(&text, "%.*s%s%s", (int)(at - wsdl), wsdl, address, at + strlen(mark)) < 0)
		abort();
	return text;
}
