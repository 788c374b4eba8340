/* selectCtiItem. */
#include "sim/manage/live/ris.h"

#include "sim/manage/live/query.h"

enum { PROVIDER, DEVICE, LINE };
enum { BY_ID, BY_IPV4, BY_IPV6, BY_USER };

static void set_items(json_t *filter, const char *key, const xmlNode *list, const char *field)
{
	json_t *items = ris_items(list, field, true);

	if (items)
		json_object_set_new(filter, key, items);
}

/* Returns the class. */
static int read_criteria(struct live_request *r, const xmlNode *criteria, json_t *filter)
{
	static const char *const classes[] = { "Provider", "Device", "Line", NULL };
	static const char *const statuses[] = { "Any",	      "Open",	 "Closed",
						"OpenFailed", "Unknown", NULL };
	static const char *const bys[] = { "AppId", "AppIPV4Address", "AppIPV6Address", "UserId",
					   NULL };
	static const char *const keys[] = { "ids", "addresses", "addresses", "users" };
	int class = live_choice(r, criteria, "CtiMgrClass", classes, PROVIDER);
	int by = class < 0 ? -1 : live_choice(r, criteria, "SelectAppBy", bys, BY_ID);

	if (by < 0 || ris_filter_choice(r, filter, "status", criteria, "Status", statuses) < 0)
		return -1;
	set_items(filter, keys[by], envelope_child(criteria, "AppItems"), "AppItem");
	if (by == BY_IPV6)
		json_array_clear(json_object_get(filter, keys[by]));
	if (class >= DEVICE)
		set_items(filter, "names", envelope_child(criteria, "DevNames"), "DevName");
	if (class == LINE)
		set_items(filter, "numbers", envelope_child(criteria, "DirNumbers"), "DirNumber");
	return class;
}

static void write_status(FILE *out, const char *prefix, const json_t *item)
{
	char name[32];

	snprintf(name, sizeof(name), "%sStatus", prefix);
	live_put(out, name, sim_json_string(item, "status"));
	snprintf(name, sizeof(name), "%sStatusReason", prefix);
	live_put_number(out, name, live_number(item, "reason"));
	snprintf(name, sizeof(name), "%sTimeStamp", prefix);
	live_put_number(out, name, live_number(item, "time"));
}

static void write_item(void *arg, FILE *out, const json_t *row)
{
	const json_t *provider = json_object_get(row, "provider");
	const json_t *device = json_object_get(row, "device"), *line = json_object_get(row, "line");

	(void)arg;
	live_put(out, "AppId", sim_json_string(row, "id"));
	live_put(out, "UserId", sim_json_string(provider, "name"));
	live_put(out, "AppIpAddr", sim_json_string(row, "address"));
	live_put(out, "AppIpv6Addr", NULL);
	write_status(out, "App", provider);
	if (device) {
		live_open(out, "CtiDevice");
		live_put_bool(out, "AppControlsMedia", json_is_true(json_object_get(row, "media")));
		live_put(out, "DeviceName", sim_json_string(device, "name"));
		write_status(out, "Device", device);
		live_close(out, "CtiDevice");
	} else {
		live_put_nil(out, "CtiDevice");
	}
	if (line) {
		live_open(out, "CtiLine");
		live_put(out, "DirNumber", sim_json_string(line, "name"));
		write_status(out, "Line", line);
		live_close(out, "CtiLine");
	} else {
		live_put_nil(out, "CtiLine");
	}
}

int ris_select_cti_items(struct live_request *r)
{
	static const struct ris_layout layout = { "selectCtiItemReturn",
						  "SelectCtiItemResult",
						  "TotalItemsFound",
						  "CtiNodes",
						  "CtiItems",
						  write_item,
						  false };
	static const char *const tables[] = { "providers", "open-devices", "open-lines", NULL };
	const xmlNode *criteria = envelope_child(r->operation, "CtiSelectionCriteria");
	json_t *filter = ris_filter(r, criteria, "MaxReturnedItems");
	int class = filter ? read_criteria(r, criteria, filter) : -1;
	json_t *result =
		class < 0 ? NULL : live_ask(r->call, tables[class], json_incref(filter), &r->err);
	int rc = result ? 0 : -1;

	if (result)
		ris_write(r, &layout, filter, result, NULL);
	json_decref(result);
	json_decref(filter);
	return rc;
}
