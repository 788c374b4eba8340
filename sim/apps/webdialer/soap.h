/*
 * soap.h - the language of WebDialer's SOAP service: requests become a struct, answers become XML.
 *
 * Operations, their parameters and the names of fields are the field's; service.wsdl describes them. Types and
 * namespaces of a request are not looked at, so that clients of the older, encoded style are understood, too.
 */
#ifndef SIM_WEBDIALER_SOAP_H
#define SIM_WEBDIALER_SOAP_H

#include <stdbool.h>
#include <stddef.h>

#include "common/msg/messages.h"

enum soap_operation {
	SOAP_MAKE_CALL,
	SOAP_END_CALL,
	SOAP_PROFILE,
	SOAP_PROFILE_DETAIL,
	SOAP_PRIMARY_LINE,
	SOAP_IS_USER,
	SOAP_OPERATIONS
};

#define SOAP_TEXT                                                                                  \
	200 /* bytes; what is longer than any name is cut, and refused by whoever gets it */

struct soap_call {
	enum soap_operation operation;
	char user[SOAP_TEXT], password[SOAP_TEXT]; /* who asks */
	char of[SOAP_TEXT];			   /* on whose behalf; "" = his own */
	char destination[SOAP_TEXT];
	char device[SOAP_TEXT], line[SOAP_TEXT];
};

/* NULL, or one sentence about what is wrong with the request. */
const char *soap_read(const char *body, size_t n, struct soap_call *call);
/* Documents; free(). *fault: it is one, which HTTP has to say, too. */
char *soap_answer(enum soap_operation operation, const WebdialerAnswer *answer, bool *fault);
char *soap_fault(const char *why);
/* The description of the service at that address. */
char *soap_wsdl(const char *address);

#endif
