#include "sim/manage/axl/axl.h"

#include <sqlite3.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

#include "sim/admin/impact.h"
#include "sim/base/json_text.h"
#include "sim/host/login.h"

/* These select what depends on the object ?1, as the name and value of an argument of `reset`. */
#define DEVICES(condition)                                                                         \
	"SELECT iif(tkclass = 18, 'trunk', 'device'), name FROM device"                            \
	" WHERE (" ADMIN_REGISTERS " OR tkclass = 18) AND " condition " ORDER BY name"
#define ITSELF DEVICES("pkid = ?1")
#define OF_LINES(condition)                                                                        \
	DEVICES("pkid IN (SELECT fkdevice FROM devicenumplanmap AS m JOIN numplan AS n"            \
		" ON n.pkid = m.fknumplan WHERE " condition ")")
#define POOLS(condition) "SELECT 'pool', name FROM devicepool WHERE " condition " ORDER BY name"
#define GROUPS(condition)                                                                          \
	"SELECT 'group', name FROM callmanagergroup WHERE " condition " ORDER BY name"

enum action { RESET = 1 << 0, RESTART = 1 << 1, APPLY = 1 << 2, ALL = RESET | RESTART | APPLY };

static const struct {
	const char *prefix, *reset_type;
	enum action action;
} actions[] = {
	{ "reset", "Reset", RESET },
	{ "restart", "Restart", RESTART },
	{ "apply", "Apply Configuration", APPLY },
};
#define ACTIONS (sizeof(actions) / sizeof(actions[0]))

static const struct target {
	const char *type;
	unsigned actions; /* those that AXL defines */
	const char *devices;
} targets[] = {
	{ "Phone", ALL, ITSELF },
	{ "CtiRoutePoint", ALL, ITSELF },
	{ "HuntList", RESET | APPLY, ITSELF },
	{ "RouteList", RESET | APPLY, ITSELF },
	{ "SipTrunk", RESET | RESTART, ITSELF },
	{ "Line", ALL, OF_LINES("n.pkid = ?1") },
	{ "RoutePartition", RESTART | APPLY, OF_LINES("n.fkroutepartition = ?1") },
	{ "VoiceMailProfile", ALL, OF_LINES("n.fkvoicemessagingprofile = ?1") },
	{ "DevicePool", ALL, POOLS("pkid = ?1") },
	{ "Region", RESTART | APPLY, POOLS("fkregion = ?1") },
	{ "DateTimeGroup", RESET | APPLY, POOLS("fkdatetimesetting = ?1") },
	{ "CallManagerGroup", RESET | APPLY, GROUPS("pkid = ?1") },
	{ "CallManager", ALL,
	  GROUPS("pkid IN (SELECT fkcallmanagergroup FROM callmanagergroupmember"
		 " WHERE fkcallmanager = ?1)") },
	{ "CommonDeviceConfig", RESET | APPLY, DEVICES("fkcommondeviceconfig = ?1") },
	{ "CommonPhoneConfig", RESET | APPLY, DEVICES("fkcommonphoneconfig = ?1") },
	{ "PhoneButtonTemplate", RESTART | APPLY, DEVICES("fkphonetemplate = ?1") },
	{ "SoftKeyTemplate", RESTART | APPLY, DEVICES("fksoftkeytemplate = ?1") },
	{ "PhoneSecurityProfile", RESET | APPLY, DEVICES("fksecurityprofile = ?1") },
	{ "SipTrunkSecurityProfile", RESET | APPLY, DEVICES("fksecurityprofile = ?1") },
	{ "SipProfile", RESTART | APPLY, DEVICES("fksipprofile = ?1") },
};

/* Appends the arguments of one `reset` command for each row. */
static int list_resets(struct axl_request *request, const char *sql, const char *pkid,
		       json_t *resets)
{
	struct db_error err;
	sqlite3_stmt *rows = admin_sql(request->call->admin, sql, 1, &pkid, &err);
	int rc;

	if (!rows)
		return axl_database_fault(request, &err);
	while ((rc = sqlite3_step(rows)) == SQLITE_ROW)
		json_array_append_new(
			resets,
			json_pack("{s:o}", sqlite3_column_text(rows, 0),
				  sim_json_text((const char *)sqlite3_column_text(rows, 1))));
	if (rc == SQLITE_DONE)
		return 0;
	db_last_error(request->call->db, "Finding the devices", &err);
	return axl_database_fault(request, &err);
}

/* Most changes reach a device at once, and the others when it registers. Applying them is therefore
 * a restart. */
static int reset(struct axl_request *request, json_t *args, enum action action)
{
	const char *name = json_string_value(json_object_iter_value(json_object_iter(args)));
	struct sim_error err;
	char *output;

	if (action != RESET)
		json_object_set_new(args, "restart", json_true());
	output = manage_command(request->call, "reset", json_incref(args), &err);
	free(output);
	return output ? 0 : axl_fault(request, AXL_GENERAL, "Cannot reset %s: %s", name, err.text);
}

static void act(struct axl_request *request, const char *sql, const char *pkid, enum action action)
{
	json_t *resets = json_array();
	char uuid[AXL_UUID_SIZE];
	int rc = list_resets(request, sql, pkid, resets);

	for (size_t i = 0; !rc && i < json_array_size(resets); i++)
		rc = reset(request, json_array_get(resets, i), action);
	json_decref(resets);
	if (!rc)
		fputs(axl_uuid(pkid, uuid), request->out);
}

/* The action that an operation's name begins with, or 0. *type is the rest of the name. */
static enum action action_of(const char *operation, const char **type)
{
	for (size_t i = 0; i < ACTIONS; i++) {
		const size_t n = strlen(actions[i].prefix);

		if (!strncmp(operation, actions[i].prefix, n)) {
			*type = operation + n;
			return actions[i].action;
		}
	}
	return 0;
}

static void act_on_object(struct axl_request *request)
{
	const struct target *target = request->subject;
	char pkid[DB_PKID];
	const char *type;

	if (axl_identify(request, target->type, pkid) == 0)
		act(request, target->devices, pkid, action_of(request->name, &type));
}

/* Returns 0 if neither element has a supported value. */
static enum action requested_action(const xmlNode *operation)
{
	const char *type = envelope_field(operation, "deviceResetType");
	const char *hard = envelope_field(operation, "isHardReset");

	for (size_t i = 0; type && i < ACTIONS; i++)
		if (!strcasecmp(type, actions[i].reset_type))
			return actions[i].action;
	if ((type && *type) || !hard)
		return 0;
	if (!strcasecmp(hard, "true") || !strcasecmp(hard, "t") || !strcmp(hard, "1"))
		return RESET;
	return !strcasecmp(hard, "false") || !strcasecmp(hard, "f") || !strcmp(hard, "0") ? RESTART
											  : 0;
}

/* The element's text is a name or a UUID. Without text, its uuid attribute counts. */
static int identify_device(struct axl_request *request, const xmlNode *element, char pkid[DB_PKID])
{
	const char *text = envelope_token(element), *uuid = envelope_attribute(element, "uuid");
	const char *given = *text || !uuid ? text : uuid;
	char key[DB_PKID];
	const char *const texts[] = { text, axl_pkid(given, key) ? key : NULL };
	struct db_error err;

	if (admin_look(request->call->admin,
		       "SELECT coalesce(max(CASE WHEN name = ?1 OR pkid = ?2 THEN pkid END),"
		       " CASE count(*) WHEN 1 THEN max(pkid) END, '') FROM device"
		       " WHERE name = ?1 COLLATE NOCASE OR pkid = ?2",
		       2, texts, pkid, DB_PKID, &err) < 0)
		return axl_database_fault(request, &err);
	return *pkid ? 0 : axl_not_found(request, *given ? given : "Device");
}

static void do_device_reset(struct axl_request *request)
{
	const xmlNode *device = envelope_child(request->operation, "deviceName");
	const enum action action = requested_action(request->operation);
	char pkid[DB_PKID];

	if (!device || !action)
		axl_fault(
			request, AXL_INVALID,
			"doDeviceReset needs deviceName, and either isHardReset (true or false) or "
			"deviceResetType (Reset, Restart or Apply Configuration).");
	else if (identify_device(request, device, pkid) == 0)
		act(request, ITSELF, pkid, action);
}

static void do_device_login(struct axl_request *request)
{
	const xmlNode *device = envelope_child(request->operation, "deviceName");
	const xmlNode *profile = envelope_child(request->operation, "profileName");
	const char *id = envelope_field(request->operation, "userId");
	const bool in = !strcmp(request->name, "doDeviceLogin");
	char pkid[2][DB_PKID] = { "", "" }, names[3][DB_NAME], uuid[AXL_UUID_SIZE];
	const struct sim_login_request r = {
		.action = in ? SIM_LOG_IN : SIM_LOG_OUT,
		.phone = names[0],
		.profile = in ? names[1] : NULL,
		.user = in ? names[2] : NULL,
		.duration_s = in ? manage_login_duration(
					   envelope_field(request->operation, "loginDuration"))
				 : 0
	};
	struct db_error err;
	int rc;

	if (!device || (in && (!id || r.duration_s < 0))) {
		axl_fault(request, AXL_INVALID, "%s needs deviceName%s.", request->name,
			  in ? ", userId, and a loginDuration of 0 to 99999999 seconds" : "");
		return;
	}
	if (identify_device(request, device, pkid[0]) ||
	    (profile && identify_device(request, profile, pkid[1])))
		return;
	rc = manage_end_user(request->call, id, names[2], &err);
	for (int i = 0; i < 2 && !rc; i++)
		rc = admin_look(request->call->admin, "SELECT name FROM device WHERE pkid = ?1", 1,
				(const char *[]){ pkid[i] }, names[i], DB_NAME, &err);
	if (rc)
		axl_database_fault(request, &err);
	else if ((rc = manage_phone_login(request->call, &r, &err)))
		axl_fault(request, rc == SIM_LOGIN_NO_USER ? AXL_NOT_FOUND : AXL_INVALID,
			  "%s (Extension Mobility error %d)", err.text, rc);
	else
		fputs(axl_uuid(pkid[0], uuid), request->out);
}

static const struct axl_operation *find(struct axl_request *request)
{
	static const struct axl_operation on_object = { .writes = true, .run = act_on_object },
					  on_device = { .writes = true, .run = do_device_reset },
					  on_login = { .writes = true, .run = do_device_login };
	const char *type = "";
	const enum action action = action_of(request->name, &type);

	for (size_t i = 0; action && i < sizeof(targets) / sizeof(targets[0]); i++) {
		if ((targets[i].actions & action) && !strcmp(type, targets[i].type)) {
			request->subject = &targets[i];
			return &on_object;
		}
	}
	if (!strcmp(request->name, "doDeviceLogin") || !strcmp(request->name, "doDeviceLogout"))
		return &on_login;
	return strcmp(request->name, "doDeviceReset") == 0 ? &on_device : NULL;
}

const struct axl_family axl_device_family = { .find = find };
