/*
 * envelope.h - SOAP 1.1 envelopes, for WebDialer and the management services.
 *
 * Requests are parsed with libxml2. A document type declaration is refused, so there are no
 * entities. They may be in UTF-16 or in the encoding that they declare; all text is then UTF-8.
 * Elements are found by local name, because clients differ in prefixes and namespaces.
 * Responses are written to a stream, with the prefix soapenv that scripts match as text.
 */
#ifndef SIM_WEB_ENVELOPE_H
#define SIM_WEB_ENVELOPE_H

#include <libxml/tree.h>
#include <stdbool.h>
#include <stdio.h>

#define ENVELOPE_TYPE		"text/xml; charset=utf-8"
#define ENVELOPE_DEPTH_MAX	32
#define ENVELOPE_ELEMENTS_MAX	100000
#define ENVELOPE_ATTRIBUTES_MAX 200 /* of one element */
#define ENVELOPE_REFERENCES_MAX 8   /* in a row */

struct envelope {
	xmlDoc *doc;
	const xmlNode *operation; /* the first element in the Body that is not a multiRef */
	const char *name;	  /* its local name */
	const char *uri;	  /* its namespace; "" if it has none */
	const char *protocol;	  /* for error messages */
	char error[240];
};

/* Returns false with e->error. Call envelope_free in either case. */
bool envelope_parse(struct envelope *e, const char *body, size_t n);
/* The same for XML that is not SOAP. It sets only e->doc. */
bool envelope_parse_plain(struct envelope *e, const char *protocol, const char *body, size_t n);
void envelope_free(struct envelope *e);

/* These accept a NULL node and then return NULL. A NULL name matches any element. */
const xmlNode *envelope_child(const xmlNode *parent, const char *name);
const xmlNode *envelope_next(const xmlNode *sibling, const char *name);
/* Follows the href="#id" of SOAP encoding to the element that has the value; without one, returns the
 * element. Returns NULL with e->error if a reference leads nowhere or in a circle. Each reference
 * costs a search of the Body. */
const xmlNode *envelope_resolve(struct envelope *e, const xmlNode *element);
/* The element's text, valid as long as the envelope; "" if it is empty or nil. */
const char *envelope_text(const xmlNode *element);
/* The same without surrounding white space, which is removed from the document. */
const char *envelope_token(const xmlNode *element);
/* The token of the parent's first child with that name. */
const char *envelope_field(const xmlNode *parent, const char *name);
const char *envelope_attribute(const xmlNode *element, const char *name);

/* Write everything up to and including <soapenv:Body>, and everything from its end tag on. */
void envelope_begin(FILE *out);
void envelope_end(FILE *out);
/* Writes <name>text</name> with the text escaped, or <name/> if it is NULL or empty. */
void envelope_put(FILE *out, const char *name, const char *text);
void envelope_put_number(FILE *out, const char *name, long long number);
/* Writes a complete envelope. code is "Client" or "Server"; detail is XML, or NULL. */
void envelope_fault(FILE *out, const char *code, const char *text, const char *detail);
/* Writes a WSDL with each @ADDRESS@ replaced. */
void envelope_wsdl(FILE *out, const char *wsdl, const char *address);

#endif
