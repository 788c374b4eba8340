/* Imports phones, CTI ports and CTI route points. */
#include "sim/admin/bat/bat_update.h"

#include <ctype.h>
#include <sqlite3.h>
#include <string.h>
#include <strings.h>

#include "common/base/phone_model.h"

#define MAC_DIGITS     12
#define PHONE_NAME_MAX 15
/* Of each protocol, a model that has room for many lines and allows CTI control. */
#define STAND_IN_SIP  "8865"
#define STAND_IN_SCCP "7975"

/* SEP and the digits of a MAC address. Any other text is a device name, as it is in BAT. */
static int name_of_mac(struct bat_place at, char name[BAT_NAME_SIZE], struct db_error *e)
{
	const char *mac = bat_get(at.row, at.field, 0);
	char digits[BAT_NAME_SIZE];
	size_t n = 0;

	for (const char *c = mac; *c; c++)
		if (!strchr(":-.", *c))
			digits[n++] = (char)toupper((unsigned char)*c);
	digits[n] = '\0';
	if (n && n < MAC_DIGITS && strspn(mac, "0123456789") == n)
		return bat_fail(
			at, e,
			"'%s' is too short for a MAC address: a spreadsheet has removed its "
			"leading zeros. Format the column as text and enter the value again.",
			mac);
	if (n == MAC_DIGITS && strspn(digits, "0123456789ABCDEF") == n)
		snprintf(name, BAT_NAME_SIZE, "SEP%.12s", digits);
	else
		snprintf(name, BAT_NAME_SIZE, "%s", mac);
	return 0;
}

static struct bat_place name_place(const struct bat_row *row)
{
	const bool by_mac = bat_get(row, BAT_F_MAC, 0) && !bat_has(row, BAT_F_DEVICE, 0);

	return (struct bat_place){ row, by_mac ? BAT_F_MAC : BAT_F_DEVICE, 0 };
}

static int name_of(const struct bat_row *row, char name[BAT_NAME_SIZE], struct db_error *e)
{
	const struct bat_place at = name_place(row);

	if (!bat_has(row, at.field, 0))
		return bat_fail(at, e, "the cell is empty, but a device needs a name.");
	if (at.field == BAT_F_MAC)
		return name_of_mac(at, name, e);
	snprintf(name, BAT_NAME_SIZE, "%s", bat_get(row, at.field, 0));
	return 0;
}

void bat_device_name(const struct bat_row *row, char name[BAT_NAME_SIZE])
{
	struct bat *bat = row->table->bat;
	const struct bat_place fault = bat->fault;
	struct db_error ignored; /* writing the device reports it */

	if (bat_has(row, BAT_F_DEVICE_PROFILE, 0))
		snprintf(name, BAT_NAME_SIZE, "%s", bat_get(row, BAT_F_DEVICE_PROFILE, 0));
	else if (name_of(row, name, &ignored))
		*name = '\0';
	bat->fault = fault;
}

static void check_mac(struct bat *bat, const struct bat_row *row, const char *name)
{
	char other[BAT_NAME_SIZE];
	struct db_error ignored;

	if (bat_has(row, BAT_F_MAC, 0) && bat_has(row, BAT_F_DEVICE, 0) &&
	    (name_of_mac((struct bat_place){ row, BAT_F_MAC, 0 }, other, &ignored) ||
	     strcasecmp(other, name) != 0))
		bat_warn(
			bat,
			"a device is identified by its name, so the MAC addresses of these devices "
			"are ignored",
			name);
	bat->fault.row = NULL;
}

/* The files of devices can have the same headings, so a row without a type may mean any device. */
static enum bat_file stored_type(const struct bat_row *row, const char *name)
{
	static const enum bat_file types[] = { BAT_PHONE, BAT_PORT, BAT_ROUTE_POINT,
					       BAT_VOICE_MAIL_PORT };

	for (size_t i = 0; i < sizeof(types) / sizeof(types[0]); i++)
		if (bat_is_stored(row->table->bat, types[i], name))
			return types[i];
	return row->table->file;
}

static enum bat_file type_of(const struct bat_row *row, const char *name)
{
	const char *model = bat_get(row, BAT_F_MODEL, 0);

	if (!model && row->table->file == BAT_PHONE && !bat_replaces(row))
		return stored_type(row, name);
	if (model && strcasecmp(model, "CTI Port") == 0)
		return BAT_PORT;
	if (model && strcasecmp(model, "CTI Route Point") == 0)
		return BAT_ROUTE_POINT;
	return row->table->file;
}

static int skip(struct bat *bat, struct bat_row *row, const char *name, const char *type,
		const char *protocol)
{
	char reason[400], lower[BAT_NAME_SIZE];

	snprintf(reason, sizeof(reason),
		 "devices of the type '%.128s'%s%.128s, which are not SCCP or SIP phones%s", type,
		 protocol ? " over " : "", protocol ? protocol : "",
		 bat_has(row, BAT_F_DN, 1) ? " (their numbers are kept)" : "");
	(bat_has(row, BAT_F_DN, 1) ? bat_skipped : bat_skipped_minor)(bat, reason, name);
	bat_count(bat, bat_kind(BAT_PHONE), BAT_SKIPPED);
	bat_lower(name, lower);
	json_object_set_new_nocheck(bat->not_imported, lower, json_true());
	row->outcome = BAT_SKIPPED;
	return 0;
}

/* `rehome admin` cannot change a protocol, but a phone can have been converted since the last export. */
static int change_protocol(struct bat *bat, struct bat_row *row, const struct bat_draft *d,
			   bool sip, struct db_error *e)
{
	const int64_t before = db_last_change(bat->admin->db);
	const char *texts[] = { d->object.text[0], sip ? "11" : "0",
				sip ? "Standard SIP Non-Secure Profile"
				    : "Standard SCCP Non-Secure Profile" };

	if (admin_run(bat->admin, &d->object, "Changing",
		      "UPDATE device SET tkdeviceprotocol = ?2, fkdialrules = NULL, "
		      "fksecurityprofile ="
		      " (SELECT pkid FROM securityprofile WHERE name = ?3) WHERE name = ?1 AND"
		      " tkdeviceprotocol <> ?2 AND tkclass = 1 AND tkmodel <> 72",
		      3, texts, e))
		return bat_locate((struct bat_place){ row, BAT_F_PROTOCOL, 0 }, e);
	if (db_last_change(bat->admin->db) != before)
		row->outcome = BAT_CHANGED;
	return 0;
}

/* Also accepts product names and part numbers: Cisco IP Phone 7962G, CP-8841-K9=. */
static const struct phone_model *model_named(const char *type)
{
	static const char *const prefixes[] = { "Cisco ", "Unified ", "IP ", "Desk ",
						"Phone ", "CP-",      "DP-" };
	static const char *const suffixes[] = { "=", "-K9", "G" };
	const struct phone_model *model = phone_model_named(type);
	char name[BAT_NAME_SIZE];

	if (model)
		return model;
	for (size_t i = 0; i < sizeof(prefixes) / sizeof(prefixes[0]); i++)
		if (strncasecmp(type, prefixes[i], strlen(prefixes[i])) == 0)
			type += strlen(prefixes[i]);
	snprintf(name, sizeof(name), "Cisco %s", type);
	for (size_t i = 0; i < sizeof(suffixes) / sizeof(suffixes[0]); i++) {
		char *end = name + strlen(name) - strlen(suffixes[i]);

		if (strcasecmp(end, suffixes[i]) == 0)
			*end = '\0';
	}
	return phone_model_named(name);
}

/* PHONE_SIP, PHONE_SCCP, or 0 for any other text. */
static unsigned protocol_named(const char *text)
{
	if (strcasecmp(text, "SIP") == 0 || strcmp(text, "11") == 0)
		return PHONE_SIP;
	return strcasecmp(text, "SCCP") == 0 || strcmp(text, "0") == 0 ? PHONE_SCCP : 0;
}

/* phone.csv also lists templates, profiles and devices that do not register as phones do. */
static bool is_phone(const char *name, const char *type, const char *protocol)
{
	static const char *const others[] = { "Template", "Profile", "Remote Device", "H.323" };

	for (size_t i = 0; i < sizeof(others) / sizeof(others[0]); i++)
		if (strcasestr(type, others[i]))
			return false;
	return (!protocol || protocol_named(protocol)) && strlen(name) <= PHONE_NAME_MAX;
}

static bool is_simulated(const struct bat_row *row, const char *name)
{
	const char *type = bat_has(row, BAT_F_MODEL, 0) ? bat_get(row, BAT_F_MODEL, 0) : NULL;
	const char *protocol =
		bat_has(row, BAT_F_PROTOCOL, 0) ? bat_get(row, BAT_F_PROTOCOL, 0) : NULL;

	if (!type)
		return !protocol || protocol_named(protocol);
	return is_phone(name, type, protocol) || model_named(type);
}

enum bat_file bat_device_type(const struct bat_row *row, const char *name)
{
	const enum bat_file type = type_of(row, name);

	return type != BAT_PHONE || is_simulated(row, name) ? type : BAT_FILES;
}

/* A phone that is left out would be missing from the audit of its group. */
static const struct phone_model *stand_in(struct bat *bat, const char *name, const char *type,
					  bool sip)
{
	const struct phone_model *model = phone_model_named(sip ? STAND_IN_SIP : STAND_IN_SCCP);
	char reason[400];

	snprintf(reason, sizeof(reason), "Rehome has no '%.128s' over %s, so these phones are %s",
		 type, sip ? "SIP" : "SCCP", model->name);
	bat_warn(bat, reason, name);
	return model;
}

static const struct phone_model *assume_model(struct bat *bat, const char *name, bool sip)
{
	bat_warn(bat,
		 sip ? "these SIP phones have no device type, so they are Cisco 8845"
		     : "these phones have no device type, so they are Cisco 7960",
		 name);
	return phone_model_named(sip ? "8845" : "7960");
}

/* Sets the model and protocol, or marks the row as skipped. */
static int set_model(struct bat *bat, struct bat_row *row, struct bat_draft *d, struct db_error *e)
{
	const char *name = d->object.text[0];
	const char *type = bat_has(row, BAT_F_MODEL, 0) ? bat_get(row, BAT_F_MODEL, 0) : NULL;
	const char *given =
		bat_has(row, BAT_F_PROTOCOL, 0) ? bat_get(row, BAT_F_PROTOCOL, 0) : NULL;
	const struct phone_model *model = type ? model_named(type) : NULL;
	const bool adding = d->outcome == BAT_ADDED;
	unsigned protocol = given ? protocol_named(given) : 0;

	if (!model && !is_simulated(row, name))
		return skip(bat, row, name, type ? type : "unknown", given);
	if (given && !protocol)
		bat_warn(bat, "the protocol of these phones is not SCCP or SIP and is ignored",
			 name);
	if (!type && adding)
		model = assume_model(bat, name, protocol == PHONE_SIP);
	if (!protocol && (model ? phone_model_sip_only(model) : type != NULL))
		protocol = PHONE_SIP;
	else if (!protocol && model && (adding || !(model->protocols & PHONE_SIP)))
		protocol = PHONE_SCCP;
	if (type && protocol && (!model || !(model->protocols & protocol)))
		model = stand_in(bat, name, type, protocol == PHONE_SIP);
	if (model)
		bat_set(d, "tkmodel", model->name, (struct bat_place){ row, BAT_F_MODEL, 0 });
	if (!protocol)
		return 0;
	bat_set(d, "tkdeviceprotocol", protocol == PHONE_SIP ? "SIP" : "SCCP",
		(struct bat_place){ row, BAT_F_PROTOCOL, 0 });
	return adding ? 0 : change_protocol(bat, row, d, protocol == PHONE_SIP, e);
}

static void set_user(struct bat *bat, struct bat_draft *d, const char *column, struct bat_place at,
		     const char *unknown)
{
	const char *given = bat_get(at.row, at.field, 0), *user = given;

	if (given && *given) {
		user = bat_find(bat, ADMIN_REF_ENDUSER, given);
		if (!user) {
			bat_skipped(bat, unknown, given);
			bat_suggest(bat, ADMIN_REF_ENDUSER, given, at);
		}
	}
	if (given)
		bat_set(d, column, user ? user : "", at);
}

static void note_controllers(struct bat *bat, const struct bat_row *row, const char *device)
{
	for (const struct bat_cell *c = row->cells; c < row->cells + row->n; c++) {
		char user[BAT_NAME_SIZE];

		if (c->slot->field != BAT_F_ITS_END_USER && c->slot->field != BAT_F_ITS_APP_USER)
			continue;
		bat_lower(c->text, user);
		if (!json_object_get(bat->controllers, user))
			json_object_set_new_nocheck(bat->controllers, user, json_array());
		json_array_append_new(json_object_get(bat->controllers, user),
				      json_string_nocheck(device));
	}
}

/* The setting determines which users can control the phone (GRP-10). It is stored where AXL has it. */
static int write_rollover(struct bat *bat, struct bat_row *row, const struct bat_draft *d,
			  struct db_error *e)
{
	static const char *const values[] = { "No Rollover", "Rollover Within Same DN",
					      "Rollover to any line", NULL };
	static const char clear[] =
		"DELETE FROM rehomeaxl WHERE element = 'outboundCallRollover' AND "
		"value <> ?2 AND owner = (SELECT pkid FROM device WHERE name = ?1)";
	static const char set[] =
		"INSERT OR IGNORE INTO rehomeaxl (owner, element, value) SELECT pkid, "
		"'outboundCallRollover', ?2 FROM device WHERE name = ?1";
	const int before = sqlite3_total_changes(db_sqlite(bat->admin->db));
	const char *const *value = values, *args[2] = { d->name };

	if (!bat_has(row, BAT_F_ROLLOVER, 0))
		return 0;
	while (*value && strcasecmp(*value, bat_get(row, BAT_F_ROLLOVER, 0)) != 0)
		value++;
	args[1] = *value;
	if (!*value)
		bat_warn(bat,
			 "the Outbound Call Rollover of these phones is unknown and is ignored",
			 d->name);
	else if (admin_run(bat->admin, &d->object, "Changing", clear, 2, args, e) ||
		 (value != values &&
		  admin_run(bat->admin, &d->object, "Changing", set, 2, args, e)))
		return e->code;
	if (sqlite3_total_changes(db_sqlite(bat->admin->db)) == before)
		return 0;
	bat->modified = true;
	row->outcome = row->outcome == BAT_UNCHANGED ? BAT_CHANGED : row->outcome;
	/* This notifies a running cluster. */
	return admin_run(bat->admin, &d->object, "Changing",
			 "UPDATE device SET name = name WHERE name = ?1", 1, args, e);
}

/* Files of trunks and gateways can have the same headings as those of phones. */
static int check_not_trunk(struct bat *bat, struct bat_place at, const char *name,
			   struct db_error *e)
{
	if (!bat->had_objects || bat->complete || !bat_find(bat, ADMIN_REF_WAYOUT, name))
		return 0;
	return bat_fail(
		at, e,
		"'%.100s' is a trunk or gateway, but this is read as a file of %s. To update "
		"it, put its row in a file named %s.",
		name, bat_kind(at.row->table->file)->plural,
		bat_is_stored(bat, BAT_GATEWAY, name) ? "gateway.csv" : "trunk.csv");
}

static int write_device(struct bat *bat, struct bat_row *row, struct db_error *e)
{
	const struct bat_place at = name_place(row);
	enum bat_file type;
	char name[BAT_NAME_SIZE];
	const char *stored;
	struct bat_draft d;

	if (name_of(row, name, e) || bat_unique(bat, "device", name, at, e))
		return e->code;
	if (check_not_trunk(bat, at, name, e))
		return e->code;
	check_mac(bat, row, name);
	type = type_of(row, name);
	stored = bat_find(bat, ADMIN_REF_DEVICE, name);
	bat_draft(&d, bat_kind(type));
	bat_set(&d, "name", stored ? stored : name, at);
	d.outcome = stored ? BAT_UNCHANGED : BAT_ADDED;
	row->outcome = BAT_UNCHANGED;
	if (type == BAT_PHONE && set_model(bat, row, &d, e))
		return e->code;
	if (row->outcome == BAT_SKIPPED)
		return 0;
	if (bat_copy(bat, &d, row, BAT_PART_ONE, 0, e))
		return e->code;
	if (!stored && !bat_get(row, BAT_F_ITS_POOL, 0) && !(bat->flags & BAT_ASSUME)) {
		bat_set(&d, "fkdevicepool", "Default", at);
		bat_warn(bat, "these devices have no device pool, so they are in Default", name);
	}
	if (type != BAT_VOICE_MAIL_PORT)
		set_user(bat, &d, "fkenduser", (struct bat_place){ row, BAT_F_OWNER, 0 },
			 "device owners that are not imported end users");
	if (type == BAT_PHONE)
		set_user(bat, &d, "digestuser", (struct bat_place){ row, BAT_F_DIGEST_USER, 0 },
			 "digest users that are not imported end users");
	if (bat_save(bat, &d, e) || bat_may_exist(bat, &d, e))
		return e->code;
	if (d.outcome != BAT_UNCHANGED)
		row->outcome = d.outcome;
	bat_marks(bat, row, 0, d.name);
	note_controllers(bat, row, d.name);
	if (write_rollover(bat, row, &d, e) || bat_subscribe(bat, row, d.name, e) ||
	    bat_write_lines(bat, row, d.name, e))
		return e->code;
	bat_count(bat, d.object.kind, row->outcome);
	return 0;
}

int bat_write_devices(struct bat *bat, struct db_error *e)
{
	static const enum bat_file files[] = { BAT_PHONE, BAT_PORT, BAT_ROUTE_POINT,
					       BAT_VOICE_MAIL_PORT };
	/* These have numbers too. */
	static const enum bat_file others[] = { BAT_DEVICE_PROFILE, BAT_NUMBER, BAT_PROFILE,
						BAT_GATEWAY };
	const size_t n = sizeof(files) / sizeof(files[0]);
	int rc = 0;

	for (size_t i = 0; !rc && i < n; i++)
		rc = bat_each(bat, files[i], bat_collect_numbers, e);
	for (size_t i = 0; !rc && i < sizeof(others) / sizeof(others[0]); i++)
		rc = bat_each(bat, others[i], bat_collect_numbers, e);
	if (!rc)
		rc = bat_write_numbers(bat, e);
	if (!rc)
		rc = bat_write_services(bat, e);
	for (size_t i = 0; !rc && i < n; i++)
		rc = bat_each(bat, files[i], write_device, e);
	if (!rc)
		rc = bat_each(bat, BAT_DEVICE_PROFILE, bat_write_profile, e);
	return rc ? rc : bat_check_numbers(bat, e);
}
