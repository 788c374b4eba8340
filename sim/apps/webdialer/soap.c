#include "sim/apps/webdialer/soap.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

#include "common/base/checked.h"
#include "common/base/xml_text.h"
#include "sim/apps/webdialer/webdialer.h"
#include "sim/base/blank.h"
#include "sim/web/envelope.h"

#define NO_PARTITION "no partition"

static const char literal_wsdl[] =
#include "page/apps/webdialer/service.wsdl.inc"
	;
static const char wd70_wsdl[] =
#include "page/apps/webdialer/wd70.wsdl.inc"
	;
static const char document_wsdl[] =
#include "page/apps/webdialer/document.wsdl.inc"
	;

const char soap_arrays_schema[] =
	"<xsd:schema xmlns:xsd='http://www.w3.org/2001/XMLSchema'"
	" targetNamespace='http://schemas.xmlsoap.org/soap/encoding/'>"
	"<xsd:attribute name='arrayType' type='xsd:string'/>"
	"<xsd:complexType name='Array'><xsd:sequence>"
	"<xsd:any processContents='lax' minOccurs='0' maxOccurs='unbounded'/>"
	"</xsd:sequence><xsd:anyAttribute processContents='lax'/></xsd:complexType>"
	"</xsd:schema>\n";

static const struct {
	const char *uri, *prefix, *wsdl;
} dialects[SOAP_DIALECTS] = {
	[SOAP_LITERAL] = { "urn:WebdialerSoap", "w", literal_wsdl },
	[SOAP_WD70] = { "urn:WD70", "ns1", wd70_wsdl },
	[SOAP_DOCUMENT] = { "http://webdialer.ccm.cisco.com", "ns2", document_wsdl },
};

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

static void read_text(struct envelope *e, const xmlNode *element, char to[SOAP_TEXT])
{
	const char *text = envelope_text(envelope_resolve(e, element));

	snprintf(to, SOAP_TEXT, "%s", text ? text : "");
}

/* "?" is the placeholder of generated requests. Cisco's own samples leave it in. */
static void read_name(struct envelope *e, const xmlNode *element, char to[SOAP_TEXT])
{
	read_text(e, element, to);
	sim_blank_trim(to);
	if (!strcmp(to, "?"))
		*to = '\0';
}

/* "1001", or "1001 ; Internal" as a profile has it. "0" leaves the choice to the service. */
static void read_line(struct envelope *e, const xmlNode *element, struct soap_call *call)
{
	char text[SOAP_TEXT];
	const char *semicolon;

	read_name(e, element, text);
	semicolon = strchr(text, ';');
	if (strcmp(text, "0") != 0)
		snprintf(call->line, sizeof(call->line), "%.*s", (int)strcspn(text, ";"), text);
	snprintf(call->partition, sizeof(call->partition), "%s", semicolon ? semicolon + 1 : "");
	sim_blank_trim(call->line);
	sim_blank_trim(call->partition);
	if (!strcasecmp(call->partition, NO_PARTITION))
		*call->partition = '\0';
}

static void read_parameter(struct envelope *e, enum parameter kind, const xmlNode *element,
			   struct soap_call *call)
{
	element = envelope_resolve(e, element);
	if (kind == DESTINATION) {
		read_name(e, element, call->destination);
	} else if (kind == USER) {
		read_name(e, element, call->of);
	} else if (kind == CREDENTIAL) {
		read_name(e, envelope_child(element, "userID"), call->user);
		read_text(e, envelope_child(element, "password"), call->password);
	} else {
		read_name(e, envelope_child(element, "user"), call->of);
		read_name(e, envelope_child(element, "deviceName"), call->device);
		read_line(e, envelope_child(element, "lineNumber"), call);
	}
}

/* By name if the request uses those of a WSDL, and otherwise by position. */
static const xmlNode *parameter_at(const xmlNode *operation, size_t position)
{
	static const char *const names[][3] = { { "in0", "in1", "in2" },
						{ "args0", "args1", "args2" } };
	const xmlNode *element = envelope_child(operation, NULL);

	for (size_t i = 0; i < sizeof(names) / sizeof(names[0]); i++)
		if (envelope_child(operation, names[i][0]) &&
		    envelope_child(operation, names[i][position]))
			return envelope_child(operation, names[i][position]);
	for (size_t i = 0; i < position; i++)
		element = envelope_next(element, NULL);
	return element;
}

static const char *read_operation(struct envelope *e, struct soap_call *call)
{
	size_t o = 0;

	while (o < SOAP_OPERATIONS && strcmp(e->name, operations[o].name) != 0)
		o++;
	if (o == SOAP_OPERATIONS)
		return "There is no such operation; the service's WSDL lists them.";
	call->operation = (enum soap_operation)o;
	for (size_t d = 0; d < SOAP_DIALECTS; d++)
		if (!strcmp(e->uri, dialects[d].uri))
			call->dialect = (enum soap_dialect)d;
	for (size_t i = 0; i < 3 && operations[o].parameters[i]; i++) {
		const xmlNode *element = parameter_at(e->operation, i);

		if (!element)
			return missing[operations[o].parameters[i]];
		read_parameter(e, operations[o].parameters[i], element, call);
	}
	return NULL;
}

const char *soap_read(const char *body, size_t n, struct soap_call *call)
{
	struct envelope e;
	const char *why = NULL;

	memset(call, 0, sizeof(*call));
	if (envelope_parse(&e, body, n))
		why = read_operation(&e, call);
	snprintf(call->error, sizeof(call->error), "%s", e.error);
	envelope_free(&e);
	return *call->error ? call->error : why;
}

/* ---- answers ------------------------------------------------------------------------------- */

struct writer {
	FILE *f;
	char *text;
	size_t size;
	enum soap_dialect dialect;
};

static void begin(struct writer *w, enum soap_dialect dialect)
{
	*w = (struct writer){ .dialect = dialect };
	w->f = checked_memstream(&w->text, &w->size);
}

static char *finish(struct writer *w)
{
	if (fclose(w->f) != 0)
		abort();
	return w->text;
}

static const char *prefix(const struct writer *w)
{
	return w->dialect == SOAP_DOCUMENT ? "ns2:" : "";
}

/* Only SOAP encoding has types in its messages. */
static void open_tag(const struct writer *w, const char *name, const char *type)
{
	if (w->dialect == SOAP_WD70)
		fprintf(w->f, "<%s xsi:type=\"%s\">", name, type);
	else
		fprintf(w->f, "<%s%s>", prefix(w), name);
}

static void close_tag(const struct writer *w, const char *name)
{
	fprintf(w->f, "</%s%s>", prefix(w), name);
}

static void put(const struct writer *w, const char *name, const char *type, const char *text)
{
	open_tag(w, name, type);
	xml_text(w->f, text);
	close_tag(w, name);
}

/* Returns the name of the members: in SOAP encoding an array is one element with items, and otherwise
 * its element is repeated. */
static const char *open_array(const struct writer *w, const char *name, const char *type,
			      const char *item_type, size_t n)
{
	if (w->dialect != SOAP_WD70)
		return name;
	fprintf(w->f, "<%s xsi:type=\"%s\" soapenc:arrayType=\"%s[%zu]\">", name, type, item_type,
		n);
	return "item";
}

static void close_array(const struct writer *w, const char *name)
{
	if (w->dialect == SOAP_WD70)
		close_tag(w, name);
}

static void put_lines(const struct writer *w, const WebdialerPhone *p)
{
	const char *item =
		open_array(w, "lines", "ns1:ArrayOf_soapenc_string", "xsd:string", p->n_lines);

	for (size_t i = 0; i < p->n_lines; i++) {
		const char *partition = *wd_partition(p, i) ? wd_partition(p, i) : NO_PARTITION;
		char line[2 * SOAP_TEXT];

		snprintf(line, sizeof(line), "%s ; %s", p->lines[i], partition);
		put(w, item, "xsd:string", w->dialect == SOAP_LITERAL ? p->lines[i] : line);
	}
	close_array(w, "lines");
}

static void put_phones(const struct writer *w, const WebdialerAnswer *m, bool detail)
{
	const char *list = detail ? "deviceInfoListDetail" : "deviceInfoList";
	const char *type = detail ? "ns1:WDDeviceInfoDetail" : "ns1:WDDeviceInfo";
	const char *item = open_array(
		w, list, detail ? "ns1:ArrayOfWDDeviceInfoDetail" : "ns1:ArrayOfWDDeviceInfo", type,
		m->n_phones);

	for (size_t i = 0; i < m->n_phones; i++) {
		const WebdialerPhone *p = m->phones[i];

		open_tag(w, item, type);
		put(w, "deviceName", "xsd:string", p->name);
		if (w->dialect != SOAP_LITERAL)
			put_lines(w, p);
		if (detail) {
			put(w, "phoneDesc", "xsd:string", p->description);
			put(w, "phoneType", "xsd:string", p->model);
		}
		if (w->dialect == SOAP_LITERAL)
			put_lines(w, p);
		close_tag(w, item);
	}
	close_array(w, list);
}

static void put_result(const struct writer *w, const char *name, enum soap_operation operation,
		       const WebdialerAnswer *m)
{
	const bool calls = operation == SOAP_MAKE_CALL || operation == SOAP_END_CALL;
	const bool detail = operation == SOAP_PROFILE_DETAIL;
	const bool code_first = calls || w->dialect == SOAP_LITERAL;
	const char *profile_type = detail ? "ns1:ConfigResponseDetail" : "ns1:GetConfigResponse";
	char code[12];

	snprintf(code, sizeof(code), "%u", (unsigned)m->code);
	open_tag(w, name, calls ? "ns1:CallResponse" : profile_type);
	if (code_first)
		put(w, "responseCode", "xsd:int", code);
	/* Clients of CUCM compare this text. */
	put(w, calls ? "responseDescription" : "description", "xsd:string",
	    m->code == WD_SUCCESS && w->dialect != SOAP_LITERAL ? "Success" : m->text);
	if (!calls)
		put_phones(w, m, detail);
	if (!code_first)
		put(w, "responseCode", "xsd:int", code);
	close_tag(w, name);
}

char *soap_answer(enum soap_dialect dialect, enum soap_operation operation,
		  const WebdialerAnswer *m, bool *fault)
{
	static const char encoded[] =
		" soapenv:encodingStyle=\"http://schemas.xmlsoap.org/soap/encoding/\""
		" xmlns:soapenc=\"http://schemas.xmlsoap.org/soap/encoding/\""
		" xmlns:xsd=\"http://www.w3.org/2001/XMLSchema\""
		" xmlns:xsi=\"http://www.w3.org/2001/XMLSchema-instance\"";
	const char *name = operations[operation].name, *ns = dialects[dialect].prefix;
	char returned[40] = "return";
	struct writer w;

	/* These two have no place for a result. */
	*fault = (operation == SOAP_PRIMARY_LINE && m->code) ||
		 (operation == SOAP_IS_USER && m->code == WD_DIRECTORY);
	if (*fault)
		return soap_fault(m->text);
	if (dialect != SOAP_DOCUMENT)
		snprintf(returned, sizeof(returned), "%sReturn", name);
	begin(&w, dialect);
	envelope_begin(w.f);
	fprintf(w.f, "<%s:%sResponse xmlns:%s=\"%s\"%s>", ns, name, ns, dialects[dialect].uri,
		dialect == SOAP_WD70 ? encoded : "");
	if (operation == SOAP_PRIMARY_LINE)
		put(&w, returned, "xsd:string", m->primary_line ? m->primary_line : "");
	else if (operation == SOAP_IS_USER)
		put(&w, returned, "xsd:boolean", m->code == WD_SUCCESS ? "true" : "false");
	else
		put_result(&w, returned, operation, m);
	fprintf(w.f, "</%s:%sResponse>", ns, name);
	envelope_end(w.f);
	fputc('\n', w.f);
	return finish(&w);
}

char *soap_fault(const char *why)
{
	struct writer w;

	begin(&w, SOAP_LITERAL);
	envelope_fault(w.f, "Client", why, NULL);
	fputc('\n', w.f);
	return finish(&w);
}

char *soap_wsdl(enum soap_dialect dialect, const char *address)
{
	struct writer w;

	begin(&w, dialect);
	envelope_wsdl(w.f, dialects[dialect].wsdl, address);
	return finish(&w);
}
