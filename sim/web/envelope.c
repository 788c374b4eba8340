#include "sim/web/envelope.h"

#include <errno.h>
#include <libxml/SAX2.h>
#include <libxml/parser.h>
#include <limits.h>
#include <pthread.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

#include "common/base/xml_text.h"
#include "sim/web/web.h"

#define BLANKS	 " \t\r\n"
#define BOM	 "\xEF\xBB\xBF"
#define SOAP_1_2 ((const xmlChar *)"http://www.w3.org/2003/05/soap-envelope")

struct parse {
	struct envelope *e;
	unsigned elements;
};

static void refuse(xmlParserCtxt *context, const char *why, int limit)
{
	struct envelope *e = ((struct parse *)context->_private)->e;

	snprintf(e->error, sizeof(e->error), "The request has more than %d %s.", limit, why);
	xmlStopParser(context);
}

static void on_declaration(void *context, const xmlChar *name, const xmlChar *external,
			   const xmlChar *system)
{
	struct envelope *e = ((struct parse *)((xmlParserCtxt *)context)->_private)->e;

	(void)name;
	(void)external;
	(void)system;
	snprintf(e->error, sizeof(e->error),
		 "This is not a %s request: remove the document type declaration.", e->protocol);
	xmlStopParser(context);
}

static void on_element(void *arg, const xmlChar *name, const xmlChar *prefix, const xmlChar *uri,
		       int namespaces_n, const xmlChar **namespaces, int attributes_n,
		       int defaulted_n, const xmlChar **attributes)
{
	xmlParserCtxt *context = arg;
	struct parse *p = context->_private;

	if (context->nodeNr >= ENVELOPE_DEPTH_MAX)
		refuse(context, "levels of elements", ENVELOPE_DEPTH_MAX);
	else if (++p->elements > ENVELOPE_ELEMENTS_MAX)
		refuse(context, "elements", ENVELOPE_ELEMENTS_MAX);
	else
		xmlSAX2StartElementNs(arg, name, prefix, uri, namespaces_n, namespaces,
				      attributes_n, defaulted_n, attributes);
}

static void on_error(void *arg, xmlError *error)
{
	struct envelope *e = ((struct parse *)((xmlParserCtxt *)arg)->_private)->e;
	const char *text = error->message ? error->message : "";

	if (*e->error || error->level != XML_ERR_FATAL)
		return;
	snprintf(e->error, sizeof(e->error),
		 "This is not a %s request: invalid XML at line %d: %.*s", e->protocol, error->line,
		 (int)strcspn(text, "\n"), text);
	/* It would go on, and could then take for a tag what has_crowded_tag has skipped. */
	((xmlParserCtxt *)arg)->instate = XML_PARSER_EOF;
}

static bool begins(const char *text, size_t n, const char *prefix)
{
	return n >= strlen(prefix) && !memcmp(text, prefix, strlen(prefix));
}

/* The length of the CDATA section, comment or processing instruction at text, or 0. */
static size_t opaque_length(const char *text, size_t n)
{
	static const char *const marks[][2] = { { "<![CDATA[", "]]>" },
						{ "<!--", "-->" },
						{ "<?", "?>" } };

	if (n < 2 || (text[1] != '!' && text[1] != '?'))
		return 0;
	for (size_t i = 0; i < sizeof(marks) / sizeof(marks[0]); i++)
		if (begins(text, n, marks[i][0])) {
			const size_t open = strlen(marks[i][0]), close = strlen(marks[i][1]);
			const char *end = memmem(text + open, n - open, marks[i][1], close);

			return end ? (size_t)(end - text) + close : n;
		}
	return 0;
}

/* libxml2 reports a tag only after comparing all its attributes, which takes quadratic time, so
 * their quoted values are counted first. */
static bool has_crowded_tag(const char *body, size_t n)
{
	unsigned count = 0;
	bool in_tag = false;
	char quote = '\0';

	for (size_t i = 0; i < n && count <= ENVELOPE_ATTRIBUTES_MAX; i++) {
		char c = body[i];

		if (c == '<') {
			const size_t opaque = in_tag ? 0 : opaque_length(body + i, n - i);

			i += opaque ? opaque - 1 : 0;
			in_tag = !opaque;
			count = 0;
			quote = '\0';
		} else if (quote) {
			quote = c == quote ? '\0' : quote;
		} else if (in_tag && (c == '"' || c == '\'')) {
			quote = c;
			count++;
		} else if (c == '>') {
			in_tag = false;
		}
	}
	return count > ENVELOPE_ATTRIBUTES_MAX;
}

/* Scripts often have a line break before the XML declaration, which XML does not allow. */
static size_t leading_blanks(const char *body, size_t n)
{
	size_t at = begins(body, n, BOM) ? strlen(BOM) : 0;

	while (at < n && body[at] && strchr(BLANKS, body[at]))
		at++;
	return at;
}

/* The encoding to convert from, or NULL for UTF-8. Some libraries declare UTF-16 for a string that
 * they then send in UTF-8, so only the bytes tell whether it is UTF-16. */
static const char *encoding_of(const char *body, size_t n, char name[41])
{
	const size_t start = leading_blanks(body, n);
	char declaration[200];
	const char *at;

	if (begins(body, n, "\xFF\xFE") || (n > 1 && body[0] && !body[1]))
		return "UTF-16LE";
	if (begins(body, n, "\xFE\xFF") || (n > 1 && !body[0] && body[1]))
		return "UTF-16BE";
	if (begins(body, n, BOM) || !begins(body + start, n - start, "<?xml"))
		return NULL;
	n = opaque_length(body + start, n - start);
	snprintf(declaration, sizeof(declaration), "%.*s", (int)(n < 199 ? n : 199), body + start);
	at = strstr(declaration, "encoding");
	if (!at || sscanf(at, "encoding = %*['\"]%40[-A-Za-z0-9._]", name) != 1)
		return NULL;
	return !strcasecmp(name, "UTF-8") || !strcasecmp(name, "UTF-16") ? NULL : name;
}

static void read_document(struct envelope *e, const char *body, size_t n)
{
	static pthread_once_t once = PTHREAD_ONCE_INIT;
	struct parse p = { .e = e };
	xmlParserCtxt *context;

	pthread_once(&once, xmlInitParser);
	context = xmlNewParserCtxt();
	if (!context)
		abort();
	context->_private = &p;
	context->sax->internalSubset = on_declaration;
	context->sax->startElementNs = on_element;
	context->sax->serror = (xmlStructuredErrorFunc)on_error;
	/* Without these nodes, the text of an element is one string. */
	context->sax->comment = NULL;
	context->sax->processingInstruction = NULL;
	e->doc = xmlCtxtReadMemory(context, body, (int)n, NULL, NULL,
				   XML_PARSE_NONET | XML_PARSE_NOCDATA | XML_PARSE_IGNORE_ENC);
	if (!context->wellFormed && !*e->error)
		snprintf(e->error, sizeof(e->error), "This is not a %s request.", e->protocol);
	xmlFreeParserCtxt(context);
}

static void read_utf8(struct envelope *e, const char *body, size_t n)
{
	const size_t start = leading_blanks(body, n);

	body += start;
	n -= start;
	/* From any other beginning, libxml2 might guess another encoding. */
	if (n < 2 || n > INT_MAX || body[0] != '<' || !body[1])
		snprintf(e->error, sizeof(e->error), "This is not a %s request.", e->protocol);
	else if (has_crowded_tag(body, n))
		snprintf(e->error, sizeof(e->error),
			 "The request has an element with more than %d attributes.",
			 ENVELOPE_ATTRIBUTES_MAX);
	else
		read_document(e, body, n);
}

static const xmlNode *operation_in(const xmlNode *body)
{
	const xmlNode *element = envelope_child(body, NULL);

	while (element && !strcmp((const char *)element->name, "multiRef"))
		element = envelope_next(element, NULL);
	return element;
}

bool envelope_parse_plain(struct envelope *e, const char *protocol, const char *body, size_t n)
{
	char name[41], *converted = NULL;
	const char *encoding = encoding_of(body, n, name);

	*e = (struct envelope){ .protocol = protocol, .name = "", .uri = "" };
	if (!encoding || (converted = web_to_utf8(encoding, "", body, &n)))
		read_utf8(e, converted ? converted : body, n);
	else if (errno == EILSEQ)
		snprintf(e->error, sizeof(e->error), "This is not a %s request: invalid %s.",
			 protocol, encoding);
	else
		snprintf(e->error, sizeof(e->error),
			 "The encoding %s is not supported; send the request in UTF-8.", encoding);
	free(converted);
	return !*e->error;
}

bool envelope_parse(struct envelope *e, const char *body, size_t n)
{
	const xmlNode *root;

	if (!envelope_parse_plain(e, "SOAP", body, n))
		return false;
	root = e->doc ? xmlDocGetRootElement(e->doc) : NULL;
	if (root && !strcmp((const char *)root->name, "Envelope"))
		e->operation = operation_in(envelope_child(root, "Body"));
	if (!root || !e->operation || (root->ns && xmlStrEqual(root->ns->href, SOAP_1_2))) {
		snprintf(e->error, sizeof(e->error), "%s",
			 e->operation ? "SOAP 1.2 is not supported; send the request as SOAP 1.1."
				      : "This is not a SOAP request: it needs an Envelope whose "
					"Body has an operation.");
		return false;
	}
	e->name = (const char *)e->operation->name;
	if (e->operation->ns && e->operation->ns->href)
		e->uri = (const char *)e->operation->ns->href;
	return true;
}

void envelope_free(struct envelope *e)
{
	xmlFreeDoc(e->doc);
	e->doc = NULL;
	e->operation = NULL;
}

static const xmlNode *element_from(const xmlNode *node, const char *name)
{
	while (node && (node->type != XML_ELEMENT_NODE ||
			(name && strcmp((const char *)node->name, name) != 0)))
		node = node->next;
	return node;
}

const xmlNode *envelope_child(const xmlNode *parent, const char *name)
{
	return parent ? element_from(parent->children, name) : NULL;
}

const xmlNode *envelope_next(const xmlNode *sibling, const char *name)
{
	return sibling ? element_from(sibling->next, name) : NULL;
}

/* ENVELOPE_DEPTH_MAX bounds the recursion. */
static const xmlNode *with_id(const xmlNode *parent, const char *id)
{
	for (const xmlNode *n = envelope_child(parent, NULL); n; n = envelope_next(n, NULL)) {
		const char *own = envelope_attribute(n, "id");
		const xmlNode *found = own && !strcmp(own, id) ? n : with_id(n, id);

		if (found)
			return found;
	}
	return NULL;
}

const xmlNode *envelope_resolve(struct envelope *e, const xmlNode *element)
{
	const char *href;

	for (int i = 0; (href = envelope_attribute(element, "href")); i++) {
		if (i == ENVELOPE_REFERENCES_MAX) {
			snprintf(
				e->error, sizeof(e->error),
				"The reference %.60s is in a circle or in a chain of more than %d.",
				href, ENVELOPE_REFERENCES_MAX);
			return NULL;
		}
		element = *href == '#' ? with_id(e->operation->parent, href + 1) : NULL;
		if (!element)
			snprintf(e->error, sizeof(e->error),
				 "The reference %.60s matches no id in the Body.", href);
	}
	return element;
}

static const char *text_from(const xmlNode *node)
{
	return node && node->type == XML_TEXT_NODE && node->content ? (const char *)node->content
								    : "";
}

const char *envelope_text(const xmlNode *element)
{
	return element ? text_from(element->children) : NULL;
}

const char *envelope_token(const xmlNode *element)
{
	const char *text = envelope_text(element), *start;
	xmlChar *trimmed;
	size_t n;

	if (!text)
		return NULL;
	start = text + strspn(text, BLANKS);
	n = strlen(start);
	while (n && strchr(BLANKS, start[n - 1]))
		n--;
	if (!start[n])
		return start;
	trimmed = xmlStrndup((const xmlChar *)start, (int)n);
	if (!trimmed)
		abort();
	xmlNodeSetContent(element->children, trimmed);
	xmlFree(trimmed);
	return envelope_text(element);
}

const char *envelope_field(const xmlNode *parent, const char *name)
{
	return envelope_token(envelope_child(parent, name));
}

const char *envelope_attribute(const xmlNode *element, const char *name)
{
	for (const xmlAttr *a = element ? element->properties : NULL; a; a = a->next)
		if (!strcmp((const char *)a->name, name))
			return text_from(a->children);
	return NULL;
}

void envelope_begin(FILE *out)
{
	fputs("<?xml version=\"1.0\" encoding=\"UTF-8\"?>"
	      "<soapenv:Envelope xmlns:soapenv=\"http://schemas.xmlsoap.org/soap/envelope/\">"
	      "<soapenv:Body>",
	      out);
}

void envelope_end(FILE *out)
{
	fputs("</soapenv:Body></soapenv:Envelope>", out);
}

void envelope_put(FILE *out, const char *name, const char *text)
{
	fputc('<', out);
	fputs(name, out);
	if (!text || !*text) {
		fputs("/>", out);
		return;
	}
	fputc('>', out);
	xml_text(out, text);
	fputs("</", out);
	fputs(name, out);
	fputc('>', out);
}

void envelope_put_number(FILE *out, const char *name, long long number)
{
	fprintf(out, "<%s>%lld</%s>", name, number, name);
}

void envelope_fault(FILE *out, const char *code, const char *text, const char *detail)
{
	envelope_begin(out);
	fprintf(out, "<soapenv:Fault><faultcode>soapenv:%s</faultcode>", code);
	envelope_put(out, "faultstring", text);
	if (detail)
		fprintf(out, "<detail>%s</detail>", detail);
	fputs("</soapenv:Fault>", out);
	envelope_end(out);
}

void envelope_wsdl(FILE *out, const char *wsdl, const char *address)
{
	static const char mark[] = "@ADDRESS@";

	for (const char *at; (at = strstr(wsdl, mark)); wsdl = at + strlen(mark)) {
		fwrite(wsdl, 1, (size_t)(at - wsdl), out);
		xml_text(out, address);
	}
	fputs(wsdl, out);
}
