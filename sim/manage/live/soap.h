/* soap.h - what the three services share: dispatch, faults, and elements with the prefix ns1. */
#ifndef SIM_MANAGE_LIVE_SOAP_H
#define SIM_MANAGE_LIVE_SOAP_H

#include "sim/manage/base/call.h"
#include "sim/web/envelope.h"

#define LIVE_XMLNS_XSI "xmlns:xsi=\"http://www.w3.org/2001/XMLSchema-instance\""

struct live_request {
	struct manage_call *call;
	const xmlNode *operation;
	FILE *out;
	bool encoded; /* as in the interface */
	struct sim_error err;
	char *attachment; /* a file for the caller of live_answer to send and free, or NULL */
	size_t attachment_n;
};

struct live_operation {
	const char *name;
	/* Writes the content of the response element, or returns -1 with r->err for a fault. */
	int (*run)(struct live_request *r);
	unsigned rights;
	const char *element; /* of the response; NULL = the name followed by Response */
};

struct live_interface {
	const char *name;
	const struct live_operation *operations; /* ends with a NULL name */
	enum param_id rate;
	const char *rate_fault; /* up to the limit's value; NULL = there is no limit */
	/* RPC with SOAP encoding: the response element has a namespace only if the request has one,
	 * and declares the prefixes xsi, xsd and soapenc. */
	bool encoded;
};

void live_serve(struct manage_call *call, const struct live_interface *interface);
/* The same for a request whose call and out are set. */
void live_answer(struct live_request *r, const struct live_interface *interface);

void live_open(FILE *out, const char *name);
void live_close(FILE *out, const char *name);
void live_put(FILE *out, const char *name, const char *text);
void live_put_number(FILE *out, const char *name, long long number);
void live_put_bool(FILE *out, const char *name, bool value);
void live_put_nil(FILE *out, const char *name);

/* The index of a field's value among the choices, which end with NULL. Case is ignored. An absent or
 * empty field gives `absent`. Returns -1 with r->err. */
int live_choice(struct live_request *r, const xmlNode *parent, const char *field,
		const char *const *choices, int absent);

#endif
