#include "sim/phone/xsi.h"

#include <ctype.h>
#include <libxml/parser.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define DECLARATION "<?xml version=\"1.0\" encoding=\"utf-8\"?>\n"
#define PREFIX	    "CiscoIPPhone"
#define FIELD	    "XML="
#define ITEMS_MAX   3

enum { ERROR_PARSING = 1, ERROR_FRAMING = 2 };

static const char displayed[] = "Text Menu IconMenu IconFileMenu GraphicMenu GraphicFileMenu "
				"Directory Input Image ImageFile Status StatusFile";
static const char schemes[] =
	"http https App Device Dial Display EditDial Init Key Notify Play QueryStringParam RTPRx "
	"RTPTx RTPMRx RTPMTx SendDigits SoftKey Vibrate";

/* Whether the first n bytes of name are one of the words, ignoring case. */
static bool is_among(const char *words, const char *name, size_t n)
{
	while (*words) {
		size_t length = strcspn(words, " ");

		if (length == n && !strncasecmp(words, name, n))
			return true;
		words += length + (words[length] == ' ');
	}
	return false;
}

/* Without a document type there are no entities to expand. */
static void refuse_doctype(void *parser, const xmlChar *name, const xmlChar *public_id,
			   const xmlChar *system_id)
{
	(void)name;
	(void)public_id;
	(void)system_id;
	((xmlParserCtxt *)parser)->wellFormed = 0;
	xmlStopParser(parser);
}

static xmlDoc *parse_as(const uint8_t *data, size_t n, const char *encoding)
{
	xmlParserCtxt *parser = xmlNewParserCtxt();
	xmlDoc *doc;

	if (!parser)
		abort();
	parser->sax->internalSubset = refuse_doctype;
	doc = xmlCtxtReadMemory(parser, (const char *)data, (int)n, NULL, encoding,
				XML_PARSE_NONET | XML_PARSE_NOERROR | XML_PARSE_NOWARNING |
					XML_PARSE_IGNORE_ENC);
	xmlFreeParserCtxt(parser);
	return doc;
}

/* Copies the value of a form field, and returns its length. XML always has a '<', which URL encoding
 * would have replaced, so a value that has one is taken as it is. */
static size_t field_value(const uint8_t *value, size_t n, uint8_t *out)
{
	const bool encoded = !memchr(value, '<', n);
	size_t length = 0;

	for (size_t i = 0; i < n; i++) {
		uint8_t c = value[i];

		if (encoded && c == '+') {
			c = ' ';
		} else if (encoded && c == '%' && i + 2 < n && isxdigit(value[i + 1]) &&
			   isxdigit(value[i + 2])) {
			c = (uint8_t)strtoul((char[]){ (char)value[i + 1], (char)value[i + 2], 0 },
					     NULL, 16);
			i += 2;
		}
		out[length++] = c;
	}
	return length;
}

static xmlDoc *parse(const uint8_t *data, size_t n)
{
	uint8_t value[SIM_XSI_MAX];
	xmlDoc *doc;

	while (n && !data[n - 1]) /* the terminator of a C string */
		n--;
	if (!n || n > SIM_XSI_MAX)
		return NULL;
	/* Some applications send what they would post to the phone's web server. */
	if (n > strlen(FIELD) && !memcmp(data, FIELD, strlen(FIELD))) {
		n = field_value(data + strlen(FIELD), n - strlen(FIELD), value);
		data = value;
	}
	doc = parse_as(data, n, "UTF-8");
	return doc ? doc : parse_as(data, n, "ISO-8859-1");
}

static void add_item(xmlNode *response, const char *url, const char *data, const char *status)
{
	xmlNode *item = xmlNewChild(response, NULL, BAD_CAST "ResponseItem", NULL);

	xmlNewProp(item, BAD_CAST "URL", BAD_CAST url);
	xmlNewProp(item, BAD_CAST "Data", BAD_CAST data);
	xmlNewProp(item, BAD_CAST "Status", BAD_CAST status);
}

static bool answer_item(xmlNode *response, const xmlNode *item, sim_xsi_execute *execute, void *arg)
{
	char *url = xmlStrEqual(item->name, BAD_CAST "ExecuteItem")
			    ? (char *)xmlGetProp(item, BAD_CAST "URL")
			    : NULL;
	size_t scheme;

	if (!url)
		return false;
	scheme = strcspn(url, ":");
	if (!scheme || !url[scheme])
		add_item(response, url, "Invalid URI", "1");
	else if (!is_among(schemes, url, scheme))
		add_item(response, url, "URI not found", "6");
	else if (execute && !execute(arg, url))
		add_item(response, url, "Failure", "6");
	else
		add_item(response, url, "Success", "0");
	xmlFree(url);
	return true;
}

/* Returns false if the object is invalid. */
static bool answer(xmlNode *response, xmlNode *object, sim_xsi_execute *execute, void *arg)
{
	const char *name = object ? (const char *)object->name : "";
	unsigned items = 0;

	if (strncmp(name, PREFIX, strlen(PREFIX)) != 0)
		return false;
	name += strlen(PREFIX);
	if (strcmp(name, "Execute") != 0) {
		add_item(response, "", "Success", "0");
		return is_among(displayed, name, strlen(name));
	}
	for (xmlNode *item = xmlFirstElementChild(object); item; item = xmlNextElementSibling(item))
		if (++items > ITEMS_MAX || !answer_item(response, item, execute, arg))
			return false;
	return items > 0;
}

static int put_error(char reply[SIM_XSI_MAX + 1], int number)
{
	return snprintf(reply, SIM_XSI_MAX + 1, DECLARATION "<CiscoIPPhoneError Number=\"%d\"/>\n",
			number);
}

static int put_response(char reply[SIM_XSI_MAX + 1], xmlNode *response)
{
	xmlBuffer *text = xmlBufferCreate();
	int n;

	if (!text || xmlNodeDump(text, NULL, response, 0, 0) < 0)
		abort();
	n = snprintf(reply, SIM_XSI_MAX + 1, DECLARATION "%s\n",
		     (const char *)xmlBufferContent(text));
	xmlBufferFree(text);
	return n;
}

/* Returns the length that the response needs, or 0 if the object is invalid. */
static int respond(char reply[SIM_XSI_MAX + 1], xmlNode *object, sim_xsi_execute *execute,
		   void *arg)
{
	xmlNode *response = xmlNewNode(NULL, BAD_CAST "CiscoIPPhoneResponse");
	int length = answer(response, object, execute, arg) ? put_response(reply, response) : 0;

	xmlFreeNode(response);
	return length;
}

size_t sim_xsi_reply(const uint8_t *data, size_t n, char reply[SIM_XSI_MAX + 1],
		     sim_xsi_execute *execute, void *arg)
{
	xmlDoc *request = parse(data, n);
	xmlNode *object = xmlDocGetRootElement(request);
	/* A dry run, so that no part of a refused object is executed. */
	int length = respond(reply, object, NULL, NULL);

	if (execute && length && length <= SIM_XSI_MAX)
		length = respond(reply, object, execute, arg);
	if (!length || length > SIM_XSI_MAX)
		length = put_error(reply, length ? ERROR_FRAMING : ERROR_PARSING);
	xmlFreeDoc(request);
	return (size_t)length;
}
