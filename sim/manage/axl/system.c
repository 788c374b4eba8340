#include "sim/manage/axl/axl.h"

#include <stdlib.h>
#include <string.h>
#include <sys/utsname.h>

#include "sim/manage/base/version.h"

#define STRING50 51

static void get_ccm_version(struct axl_request *request)
{
	struct admin *admin = request->call->admin;
	const char *node = envelope_field(request->operation, "processNodeName");
	char version[MANAGE_VERSION_SIZE], found[DB_PKID];
	struct db_error err;

	if (admin_look(admin, "SELECT pkid FROM processnode WHERE name = ?1 COLLATE NOCASE", 1,
		       &node, found, sizeof(found), &err) < 0) {
		axl_database_fault(request, &err);
		return;
	}
	if (node && *node && !*found) {
		axl_not_found(request, "ProcessNode");
		return;
	}
	manage_version(request->call, version);
	fputs("<componentVersion>", request->out);
	envelope_put(request->out, "version", version);
	fputs("</componentVersion>", request->out);
}

static void get_num_devices(struct axl_request *request)
{
	const char *class = envelope_field(request->operation, "class");
	struct db_error err;
	char count[24];

	if (admin_look(request->call->admin,
		       "SELECT (SELECT count(*) FROM device WHERE tkclass = enum) FROM "
		       "typeclass WHERE name = ?1 COLLATE NOCASE",
		       1, &class, count, sizeof(count), &err) < 0)
		axl_database_fault(request, &err);
	else if (!*count)
		axl_fault(request, AXL_INVALID, "class must be a device class, such as Phone.");
	else
		fputs(count, request->out);
}

static void get_os_version(struct axl_request *request)
{
	struct utsname os = { 0 };

	uname(&os);
	os.release[STRING50 - 1] = '\0';
	fputs("<os>", request->out);
	envelope_put(request->out, "osName", os.sysname);
	envelope_put(request->out, "osVersion", os.release);
	fputs("</os>", request->out);
}

static void authenticate_user(struct axl_request *request)
{
	const char *user = envelope_field(request->operation, "userid");
	const char *password = envelope_text(envelope_child(request->operation, "password"));
	const char *pin = envelope_field(request->operation, "pin");
	const bool by_pin = pin && (!password || !*password);
	struct db_error err;
	int right;

	if (!user || (!password && !pin)) {
		axl_fault(request, AXL_INVALID,
			  "doAuthenticateUser needs userid, and password or pin.");
		return;
	}
	right = manage_check_password(request->call, user, by_pin ? pin : password, by_pin, &err);
	if (right < 0) {
		axl_database_fault(request, &err);
		return;
	}
	envelope_put(request->out, "userAuthenticated", right ? "true" : "false");
	envelope_put_number(request->out, "code", !right);
}

static const struct axl_operation *find(struct axl_request *request)
{
	static const struct {
		const char *name;
		struct axl_operation operation;
	} operations[] = {
		{ "getCCMVersion", { .run = get_ccm_version } },
		{ "getNumDevices", { .run = get_num_devices } },
		{ "getOSVersion", { .run = get_os_version } },
		{ "doAuthenticateUser", { .run = authenticate_user } },
	};

	for (size_t i = 0; i < sizeof(operations) / sizeof(operations[0]); i++)
		if (!strcmp(request->name, operations[i].name))
			return &operations[i].operation;
	return NULL;
}

const struct axl_family axl_system_family = { .find = find };
