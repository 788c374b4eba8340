#include "sim/manage/axl/axl.h"

#include <ctype.h>
#include <stdarg.h>
#include <stdlib.h>
#include <string.h>

#include "common/base/checked.h"
#include "sim/manage/axl/map.h"
#include "sim/manage/axl/throttle.h"

#define NAMESPACE	 "http://www.cisco.com/AXL/API/"
#define STATUS_INCORRECT 599 /* CUCM's status for a version that it does not serve */
#define FAMILIES_MAX	 8
#define NOT_FOUND	 "Item not valid: The specified %.300s was not found"

/* Ends with NULL. The first family that knows an operation runs it. */
static const struct axl_family *const families[FAMILIES_MAX] = {
	&axl_object_family, &axl_sql_family,	   &axl_change_family, &axl_device_family,
	&axl_system_family, &axl_directory_family, &axl_absent_family, NULL,
};

struct service {
	void *states[FAMILIES_MAX];
	struct axl_throttle *throttle;
	struct axl_map *map;
};

static const struct version {
	const char *name;
	int schema;
} versions[] = {
	{ "1.0", 115 }, /* an alias of 11.5 */
	{ "10.0", 100 }, { "10.5", 105 }, { "11.0", 110 }, { "11.5", 115 },
	{ "12.0", 120 }, { "12.5", 125 }, { "14.0", 140 }, { "15.0", 150 },
};

static int fault(struct axl_request *request, int code, const char *text, const char *more)
{
	char message[2000], *detail = NULL;
	size_t n;
	FILE *out = checked_memstream(&detail, &n);

	snprintf(message, sizeof(message), "%s%s%s", text, *more ? "\n" : "", more);
	fputs("<axlError>", out);
	envelope_put_number(out, "axlcode", code);
	envelope_put(out, "axlmessage", message);
	envelope_put(out, "request", request->name);
	fputs("</axlError>", out);
	fclose(out);
	manage_restart(request->call);
	request->out = request->call->out;
	request->call->reply->status = 500;
	/* CUCM blames the client for what the database refuses, and itself for everything else. */
	envelope_fault(request->out, code < AXL_GENERAL ? "Client" : "Server", text, detail);
	free(detail);
	request->failed = true;
	return -1;
}

int axl_fault(struct axl_request *request, int code, const char *format, ...)
{
	char text[1200];
	va_list args;

	va_start(args, format);
	vsnprintf(text, sizeof(text), format, args);
	va_end(args);
	return fault(request, code, text, "");
}

int axl_not_found(struct axl_request *request, const char *what)
{
	return axl_fault(request, AXL_NOT_FOUND, NOT_FOUND, what);
}

int axl_not_found_in(struct axl_request *request, const char *what, const xmlNode *element)
{
	return axl_fault(request, AXL_NOT_FOUND, NOT_FOUND " (element %.100s/%.100s)", what,
			 (const char *)element->parent->name, (const char *)element->name);
}

static bool is_duplicate(const char *key)
{
	/* A rule that SQLite reports by its columns is a unique index. */
	static const struct {
		const char *key, *columns;
	} rules[] = {
		{ "RH_DEVICE_CASE", "" },
		{ "RH_USER_TWICE", "" },
#define RULE(key, reported, sentence) { #key, reported },
#include "common/db/db_rule.def"
#undef RULE
	};

	for (size_t i = 0; i < sizeof(rules) / sizeof(*rules); i++)
		if (rules[i].columns && !strcmp(rules[i].key, key))
			return true;
	return false;
}

int axl_duplicate(struct axl_request *request, const char *explanation)
{
	return fault(request, AXL_DUPLICATE,
		     "Could not insert new row - duplicate value in a UNIQUE INDEX column "
		     "(Unique Index:).",
		     explanation);
}

int axl_database_fault(struct axl_request *request, const struct db_error *err)
{
	switch (err->code) {
	case DB_ENOTFOUND:
		return axl_fault(request, AXL_NOT_FOUND,
				 "Item not valid: The specified item was not found. %s", err->text);
	case DB_EINUSE:
		return axl_fault(request, AXL_REFERENCED,
				 "Key value for constraint is still being referenced. %s",
				 err->text);
	case DB_ELOCKED:
		return axl_busy(request, err->text);
	case DB_EINPUT:
	case DB_ECONSTRAINT:
		return is_duplicate(err->key) ? axl_duplicate(request, err->text)
					      : axl_fault(request, AXL_INVALID, "%s", err->text);
	default:
		return axl_fault(request, AXL_GENERAL, "%s", err->text);
	}
}

bool axl_pkid(const char *uuid, char pkid[DB_PKID])
{
	size_t n = 0;

	for (; *uuid; uuid++) {
		if (strchr("{}- \t\r\n", *uuid))
			continue;
		if (n == 8 || n == 13 || n == 18 || n == 23)
			pkid[n++] = '-';
		if (n == DB_PKID - 1 || !isxdigit((unsigned char)*uuid))
			return false;
		pkid[n++] = (char)tolower((unsigned char)*uuid);
	}
	pkid[n] = '\0';
	return n == DB_PKID - 1;
}

const char *axl_uuid(const char *pkid, char uuid[AXL_UUID_SIZE])
{
	size_t n = 0;

	uuid[n++] = '{';
	for (; *pkid && n < AXL_UUID_SIZE - 2; pkid++)
		uuid[n++] = (char)(*pkid >= 'a' && *pkid <= 'z' ? *pkid - 'a' + 'A' : *pkid);
	uuid[n++] = '}';
	uuid[n] = '\0';
	return uuid;
}

static const struct version *version_named(const char *name)
{
	size_t n = strcspn(name, " \"'/");

	for (size_t i = 0; i < sizeof(versions) / sizeof(*versions); i++)
		if (strlen(versions[i].name) == n && !strncmp(versions[i].name, name, n))
			return &versions[i];
	return NULL;
}

/* The namespace decides, because a client can only read a response in its own namespace. Without a
 * version there, SOAPAction does. */
static const struct version *version_of(const struct envelope *e, const char *action)
{
	const char *in_action = action ? strstr(action, "ver=") : NULL;
	const struct version *version = in_action ? version_named(in_action + 4) : versions;

	if (version && !strncmp(e->uri, NAMESPACE, strlen(NAMESPACE))) {
		const struct version *in_namespace = version_named(e->uri + strlen(NAMESPACE));

		if (in_namespace != versions)
			return in_namespace;
	}
	return version;
}

static const struct axl_operation *find_operation(struct axl_request *request)
{
	const struct service *service = request->call->state;

	for (size_t i = 0; families[i]; i++) {
		const struct axl_operation *operation;

		request->state = service->states[i];
		operation = families[i]->find(request);
		if (operation)
			return operation;
	}
	return NULL;
}

/* Leaves the start tag of the response open. */
static void begin_response(const struct axl_request *request, const struct envelope *e,
			   const struct version *version)
{
	const char *sequence = envelope_attribute(e->operation, "sequence");
	const size_t digits = sequence ? strspn(sequence, "0123456789") : 0;

	if (version == versions && strcmp(e->uri, NAMESPACE "1.0") != 0)
		version = version_named("11.5");
	envelope_begin(request->out);
	fprintf(request->out, "<ns:%sResponse xmlns:ns=\"" NAMESPACE "%s\"", e->name,
		version->name);
	if (digits && digits < 20 && !sequence[digits])
		fprintf(request->out, " sequence=\"%s\"", sequence);
}

static void respond(struct axl_request *request, const struct envelope *e)
{
	const struct version *version = version_of(e, request->call->request->soap_action);
	const struct axl_operation *operation;

	if (!version) {
		manage_refuse(request->call, STATUS_INCORRECT,
			      "Incorrect axl version. Supported axl versions are "
			      "10.x, 11.x, 12.x, 14.0 and 15.0");
		return;
	}
	request->version = version->schema;
	operation = find_operation(request);
	if (!operation) {
		axl_fault(request, AXL_UNKNOWN_REQUEST,
			  "Rehome does not support the operation %.200s. "
			  "The supported operations are listed in the manual's page axl.md, "
			  "which is installed in share/doc/rehome.",
			  e->name);
		return;
	}
	if (operation->writes &&
	    (!manage_require(request->call, MANAGE_AXL_WRITE) || !axl_write_begin(request)))
		return;
	begin_response(request, e, version);
	fputs(operation->bare ? ">" : "><return>", request->out);
	operation->run(request);
	if (operation->writes)
		axl_write_end(request);
	if (request->failed)
		return;
	fprintf(request->out, "%s</ns:%sResponse>", operation->bare ? "" : "</return>", e->name);
	envelope_end(request->out);
}

static void handle(struct manage_call *call)
{
	const struct service *service = call->state;
	struct axl_request request = {
		.call = call, .out = call->out, .throttle = service->throttle, .map = service->map
	};
	struct envelope e;

	if (!strcmp(call->request->method, "GET")) {
		call->reply->type = MANAGE_HTML;
		/* Scripts look for these words to check their credentials. */
		fputs("<html><head><title>Cisco CallManager: AXL Web Service</title></head><body>"
		      "<h1>Cisco CallManager: AXL Web Service</h1>"
		      "<p>The AXL Web Service is working and accepting requests. "
		      "Use HTTP POST to send a request.</p></body></html>\n",
		      call->out);
		return;
	}
	if (envelope_parse(&e, call->request->body, call->request->body_n)) {
		request.operation = e.operation;
		request.name = e.name;
		respond(&request, &e);
	} else {
		axl_fault(&request, AXL_INVALID, "%s", e.error);
	}
	envelope_free(&e);
}

static void *open_families(void)
{
	struct service *service = checked_calloc(1, sizeof(*service));

	for (size_t i = 0; families[i]; i++)
		service->states[i] = families[i]->open ? families[i]->open() : NULL;
	service->throttle = axl_throttle_new();
	service->map = axl_map_new();
	return service;
}

static void close_families(void *state)
{
	struct service *service = state;

	for (size_t i = 0; families[i]; i++)
		if (families[i]->close)
			families[i]->close(service->states[i]);
	axl_map_destroy(&service->map);
	axl_throttle_destroy(&service->throttle);
	free(service);
}

const struct manage_service axl_service = {
	.path = "/axl",
	.rights = MANAGE_AXL_READ | MANAGE_AXL_WRITE,
	.handle = handle,
	.open = open_families,
	.close = close_families,
};
