/* selectCmDevice and selectCmDeviceExt. The supervisor has the registrations; descriptions and lines
 * come from the database. */
#include "sim/manage/live/ris.h"

#include <sqlite3.h>
#include <string.h>

#include "common/base/e164.h"
#include "common/base/phone_model.h"
#include "common/base/xml_text.h"
#include "sim/base/json_text.h"
#include "sim/base/selection.h"
#include "sim/manage/live/query.h"

#define ANY_MODEL 255

enum { BY_NAME, BY_IPV4, BY_IPV6, BY_NUMBER, BY_DESCRIPTION };
enum { DESCRIPTION, PRODUCT, CTI_ALLOWED, OWNER, NUMBER, LOGIN_MODEL };

static const char details_sql[] =
	"SELECT d.description, d.tkproduct, d.allowcticontrolflag, u.userid, n.dnorpattern, "
	"iif(l.pkid IS NULL, 0, d.tkmodel) "
	"FROM device d LEFT JOIN rehomelogin l ON l.pkid = d.pkid LEFT JOIN enduser u ON u.pkid = "
	"coalesce(l.fkenduser, d.fkenduser) "
	"LEFT JOIN devicenumplanmap m ON m.fkdevice = coalesce(l.fkprofile, d.pkid) "
	"LEFT JOIN numplan n ON n.pkid = m.fknumplan WHERE d.name = ?1 ORDER BY m.numplanindex";

/* ---- criteria ---- */

struct lookup {
	struct sim_selection wanted;
	json_t *names;
};

static void match(void *arg, const char *const *columns)
{
	struct lookup *l = arg;

	if (sim_selection_has(&l->wanted, columns[1]))
		json_array_append_new(l->names, sim_json_text(columns[0]));
}

static int look_up(struct live_request *r, int by, json_t *items, json_t *names)
{
	struct lookup l = { .names = names };
	json_t *item;
	size_t i;
	int result;

	json_array_foreach(items, i, item)
	{
		if (by == BY_NUMBER)
			json_array_set_new(items, i,
					   json_string(e164_plain(json_string_value(item))));
	}
	result = sim_selection_read(&l.wanted, items, &r->err);
	if (result == 0 && by == BY_DESCRIPTION)
		result = live_each_row(r->call, "SELECT name, description FROM device", NULL, match,
				       &l, &r->err);
	else if (result == 0 && l.wanted.patterns_n)
		result = live_each_line(r->call, NULL, match, &l, &r->err);
	else
		for (i = 0; result == 0 && i < l.wanted.names_n; i++)
			result = live_each_line(r->call, l.wanted.names[i], match, &l, &r->err);
	sim_selection_free(&l.wanted);
	return result;
}

static int read_items(struct live_request *r, const xmlNode *criteria, json_t *filter)
{
	static const char *const choices[] = { "Name",	    "IPV4Address", "IPV6Address",
					       "DirNumber", "Description", NULL };
	int by = live_choice(r, criteria, "SelectBy", choices, BY_NAME);
	json_t *items;
	int result = 0;

	if (by < 0)
		return -1;
	items = ris_items(envelope_child(criteria, "SelectItems"), "Item", by != BY_DESCRIPTION);
	if (items && (by == BY_NAME || by == BY_IPV4))
		json_object_set(filter, by == BY_NAME ? "names" : "addresses", items);
	else if (items)
		json_object_set_new(filter, "names", json_array());
	if (items && (by == BY_NUMBER || by == BY_DESCRIPTION))
		result = look_up(r, by, items, json_object_get(filter, "names"));
	json_decref(items);
	return result;
}

static int read_criteria(struct live_request *r, const xmlNode *criteria, json_t *filter)
{
	static const char *const classes[] = {
		"Any",	    "Phone",	"Gateway", "H323", "Cti", "VoiceMail", "MediaResources",
		"SIPTrunk", "HuntList", "Unknown", NULL
	};
	static const char *const statuses[] = { "Any",	    "Registered",	   "UnRegistered",
						"Rejected", "PartiallyRegistered", "Unknown",
						NULL };
	static const char *const protocols[] = { "Any", "SCCP", "SIP", "Unknown", NULL };
	static const char *const downloads[] = { "Any",	       "Unknown", "Upgrading",
						 "Successful", "Failed",  NULL };
	int download = live_choice(r, criteria, "DownloadStatus", downloads, 0);
	long long model = ANY_MODEL;

	if (download < 0 || ris_number(r, criteria, "Model", &model) < 0 ||
	    ris_filter_choice(r, filter, "class", criteria, "DeviceClass", classes) < 0 ||
	    ris_filter_choice(r, filter, "status", criteria, "Status", statuses) < 0 ||
	    ris_filter_choice(r, filter, "protocol", criteria, "Protocol", protocols) < 0 ||
	    read_items(r, criteria, filter) < 0)
		return -1;
	if (model != ANY_MODEL)
		json_object_set_new(filter, "model", json_integer(model));
	if (download > 1) /* no device downloads firmware */
		json_object_set_new(filter, "names", json_array());
	return 0;
}

/* ---- devices ---- */

static json_t *column(sqlite3_stmt *details, int i)
{
	return sim_json_text((const char *)sqlite3_column_text(details, i));
}

/* A device that has been deleted has no details, and neither has any while the database is locked. */
static json_t *read_details(sqlite3_stmt *details, const char *name)
{
	json_t *device = json_pack("{s:[]}", "lines"), *lines = json_object_get(device, "lines");

	if (!details)
		return device;
	sqlite3_bind_text(details, 1, name, -1, SQLITE_STATIC);
	while (sqlite3_step(details) == SQLITE_ROW) {
		const uint32_t number = (uint32_t)sqlite3_column_int(details, LOGIN_MODEL);
		const struct phone_model *model = number ? phone_model(number) : NULL;

		/* A device profile can have more lines than the phone takes. */
		if (model && json_array_size(lines) == model->max_lines)
			break;
		json_object_update_new(device, json_pack("{s:o, s:i, s:o, s:o}", "description",
							 column(details, DESCRIPTION), "product",
							 sqlite3_column_int(details, PRODUCT),
							 "cti", column(details, CTI_ALLOWED),
							 "owner", column(details, OWNER)));
		if (sqlite3_column_type(details, NUMBER) != SQLITE_NULL)
			json_array_append_new(lines, column(details, NUMBER));
	}
	sqlite3_reset(details);
	return device;
}

static void write_numbers(FILE *out, const json_t *lines, const char *status)
{
	live_open(out, "DirNumber");
	for (size_t i = 0; i < json_array_size(lines); i++) {
		fputs(i ? "," : "", out);
		xml_text(out, json_string_value(json_array_get(lines, i)));
		fprintf(out, "-%s", status);
	}
	live_close(out, "DirNumber");
}

static void write_lines(FILE *out, const json_t *lines, const char *status)
{
	live_put_number(out, "NumOfLines", (long long)json_array_size(lines));
	live_open(out, "LinesStatus");
	for (size_t i = 0; i < json_array_size(lines); i++) {
		live_open(out, "item");
		live_put(out, "DirectoryNumber", json_string_value(json_array_get(lines, i)));
		live_put(out, "Status", status);
		live_close(out, "item");
	}
	live_close(out, "LinesStatus");
}

static void write_trunk(FILE *out)
{
	static const char *const fields[] = {
		"ConfigName",	   "TechPrefix", "Zone",     "RemoteCmServer1", "RemoteCmServer2",
		"RemoteCmServer3", "AltGkList",	 "ActiveGk", "CallSignalAddr",	"RasAddr",
	};

	live_open(out, "H323Trunk");
	for (size_t i = 0; i < sizeof(fields) / sizeof(fields[0]); i++)
		live_put_nil(out, fields[i]);
	live_close(out, "H323Trunk");
}

static void write_address(FILE *out, const char *address)
{
	live_open(out, "IPAddress");
	if (*address) {
		live_open(out, "item");
		live_put(out, "IP", address);
		live_put(out, "IPAddrType", "ipv4");
		live_put(out, "Attribute", "AdministrativeAndSignaling");
		live_close(out, "item");
	}
	live_close(out, "IPAddress");
}

static void write_device(void *arg, FILE *out, const json_t *row)
{
	json_t *device = read_details(arg, sim_json_string(row, "name"));
	const json_t *lines = json_object_get(device, "lines");
	const char *status = sim_json_string(row, "status");

	live_put(out, "Name", sim_json_string(row, "name"));
	write_numbers(out, lines, status);
	live_put(out, "DeviceClass", sim_json_string(row, "class"));
	live_put_number(out, "Model", live_number(row, "model"));
	live_put_number(out, "Product", live_number(device, "product"));
	live_put_number(out, "BoxProduct", 0);
	live_put(out, "Httpd", "No");
	live_put_number(out, "RegistrationAttempts", live_number(row, "attempts"));
	live_put_bool(out, "IsCtiControllable", !strcmp(sim_json_string(device, "cti"), "t"));
	live_put(out, "LoginUserId", sim_json_string(device, "owner"));
	live_put(out, "Status", status);
	live_put_number(out, "StatusReason", live_number(row, "reason"));
	live_put_number(out, "PerfMonObject", 0);
	live_put_number(out, "DChannel", 0);
	live_put(out, "Description", sim_json_string(device, "description"));
	write_trunk(out);
	live_put_number(out, "TimeStamp", live_number(row, "time"));
	live_put(out, "Protocol", sim_json_string(row, "protocol"));
	write_lines(out, lines, status);
	live_put(out, "ActiveLoadID", NULL);
	live_put(out, "InactiveLoadID", NULL);
	live_put(out, "DownloadStatus", "Unknown");
	live_put(out, "DownloadFailureReason", NULL);
	live_put(out, "DownloadServer", NULL);
	write_address(out, sim_json_string(row, "address"));
	json_decref(device);
}

static int select_devices(struct live_request *r, bool current)
{
	const struct ris_layout layout = { "selectCmDeviceReturn",
					   "SelectCmDeviceResult",
					   "TotalDevicesFound",
					   "CmNodes",
					   "CmDevices",
					   write_device,
					   current };
	const xmlNode *criteria = envelope_child(r->operation, "CmSelectionCriteria");
	json_t *filter = ris_filter(r, criteria, "MaxReturnedDevices");
	sqlite3_stmt *details = NULL;
	json_t *result = NULL;
	int rc = -1;

	json_object_set_new(filter, "current", json_boolean(current));
	if (filter && read_criteria(r, criteria, filter) == 0)
		result = live_ask(r->call, "devices", json_incref(filter), &r->err);
	if (result) {
		sqlite3_prepare_v2(db_sqlite(r->call->db), details_sql, -1, &details, NULL);
		ris_write(r, &layout, filter, result, details);
		sqlite3_finalize(details);
		rc = 0;
	}
	json_decref(result);
	json_decref(filter);
	return rc;
}

int ris_select_devices(struct live_request *r)
{
	return select_devices(r, false);
}

int ris_select_current_devices(struct live_request *r)
{
	return select_devices(r, true);
}
