/*
 * axl.h - the Administrative XML service (AXL) at /axl/.
 *
 * axl.c selects the version and the operation, checks the user's rights, and writes the envelope. An
 * operation writes the content of <return> to request->out, or calls one of the fault functions,
 * which discard whatever has been written. See docs/reference/axl.md.
 */
#ifndef SIM_MANAGE_AXL_AXL_H
#define SIM_MANAGE_AXL_AXL_H

#include "sim/manage/base/call.h"
#include "sim/web/envelope.h"

#define AXL_UUID_SIZE 39 /* upper case, in braces */

/* Values of axlcode. Negative values other than -1 are those of Informix. */
enum axl_code {
	AXL_GENERAL = -1,
	AXL_SYNTAX = -201,
	AXL_DUPLICATE = -239,
	AXL_NULL = -391,
	AXL_CHECK = -530,
	AXL_REFERENCED = -692,
	AXL_UNKNOWN = 5000,
	AXL_UNKNOWN_REQUEST = 5002,
	AXL_INVALID = 5003,
	AXL_NOT_FOUND = 5007,
};

struct axl_request {
	struct manage_call *call;
	FILE *out;		  /* call->out */
	const xmlNode *operation; /* the Body's first child */
	const char *name;	  /* its local name */
	int version;		  /* of the schema: 100 for 10.0, 115 for 11.5 */
	const void *subject;	  /* for the operation: whatever its finder has put here */
	void *state;		  /* from its family's open */
	struct axl_throttle *throttle;
	const struct axl_map *map;
	bool failed; /* the response is complete, and is not a result */
};

struct axl_operation {
	bool writes; /* needs MANAGE_AXL_WRITE */
	bool bare;   /* its response has no <return> element */
	void (*run)(struct axl_request *request);
};

/* A set of operations. The families are listed in axl.c. */
struct axl_family {
	/* The operation that request->name means, or NULL. May set request->subject. */
	const struct axl_operation *(*find)(struct axl_request *request);
	void *(*open)(void); /* optional: state that all threads of a node share */
	void (*close)(void *state);
};

extern const struct axl_family axl_object_family, axl_sql_family, axl_change_family,
	axl_device_family, axl_system_family, axl_directory_family, axl_absent_family;
extern const struct manage_service axl_service;

/* Finds the object of that type, such as "Phone", that the children of the request's operation
 * identify. Returns 0, or -1 after a fault. */
int axl_identify(struct axl_request *request, const char *type, char pkid[DB_PKID]);
/* Fills registrationdynamic if the SQL names it. Returns 0, or -1 after a fault. */
int axl_prepare_tables(struct axl_request *request, const char *sql);

/* Replaces the response by a fault with HTTP status 500. Returns -1. */
int axl_fault(struct axl_request *request, int code, const char *format, ...)
	__attribute__((format(printf, 3, 4)));
/* The fault for a missing object. `what` is its type or its name. */
int axl_not_found(struct axl_request *request, const char *what);
/* The same for a reference, whose element the fault names. */
int axl_not_found_in(struct axl_request *request, const char *what, const xmlNode *element);
/* The fault for a duplicate key. Scripts compare faultstring, so only axlmessage explains. */
int axl_duplicate(struct axl_request *request, const char *explanation);
/* The fault for an error of the database or of sim/admin: CUCM's code and text, if it has them,
 * followed by our message. */
int axl_database_fault(struct axl_request *request, const struct db_error *err);

/* Converts a UUID in either case, with or without braces and hyphens. False if it is none. */
bool axl_pkid(const char *uuid, char pkid[DB_PKID]);
/* Returns uuid. */
const char *axl_uuid(const char *pkid, char uuid[AXL_UUID_SIZE]);

#endif
