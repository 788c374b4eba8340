/* Where to make a fix on a real cluster: the menus and fields of CUCM Administration. */
#include "sim/tools/audit/findings/finding.h"

#include <string.h>

#include "sim/admin/field.h"
#include "sim/base/json_text.h"
#include "sim/tools/audit/output/view.h"

#define COUNT(array) (sizeof(array) / sizeof((array)[0]))
#define ROUTE	     "Call Routing > Route/Hunt > "

static const struct menu {
	const char *kind, *path;
	const char *then; /* what makes a change take effect, or NULL */
} menus[] = {
	{ "node", "System > Server", NULL },
	{ "service", "Cisco Unified Serviceability > Tools > Service Activation", NULL },
	{ "location", "System > Location Info > Location", NULL },
	{ "srst", "System > SRST", NULL },
	{ "parameter", "System > Service Parameters", NULL },
	{ "group", "System > Cisco Unified CM Group", "reset the group's devices" },
	{ "devicepool", "System > Device Pool", "reset the pool's devices" },
	{ "directoryserver", "System > LDAP > LDAP Authentication", NULL },
	{ "loginservice", "Device > Device Settings > Phone Services", NULL },
	{ "searchspace", "Call Routing > Class of Control > Calling Search Space", NULL },
	{ "number", "Call Routing > Directory Number", NULL },
	{ "translation", "Call Routing > Translation Pattern", NULL },
	{ "parknumber", "Call Routing > Call Park", NULL },
	{ "routepattern", ROUTE "Route Pattern", NULL },
	{ "routegroup", ROUTE "Route Group", NULL },
	{ "routelist", ROUTE "Route List", "reset the route list" },
	{ "huntlist", ROUTE "Hunt List", "reset the hunt list" },
	{ "huntpilot", ROUTE "Hunt Pilot", NULL },
	{ "voicemailpilot", "Advanced Features > Voice Mail > Voice Mail Pilot", NULL },
	{ "localroutegroup", ROUTE "Local Route Group Names", NULL },
	{ "mediaresource", "Media Resources > Conference Bridge", NULL },
	{ "phone", "Device > Phone", "reset the phone" },
	{ "port", "Device > Phone", "reset the port" },
	{ "routepoint", "Device > CTI Route Point", "reset the route point" },
	{ "poolroutegroup", "System > Device Pool: Local Route Group Settings", NULL },
	{ "gateway", "Device > Gateway", "reset the gateway" },
	{ "siptrunk", "Device > Trunk", "reset the trunk" },
	{ "sipprofile", "Device > Device Settings > SIP Profile", "reset its trunks" },
	{ "applicationuser", "User Management > Application User", NULL },
	{ "membership", "User Management > User Settings > Access Control Group", NULL },
	{ "restart", "Cisco Unified OS Administration > Settings > Version: Restart", NULL },
	{ "application", "Not in CUCM, but in the settings of the application", NULL },
};

/* The first match applies; a kind of NULL matches all. */
static const struct field {
	const char *kind, *column, *label;
} fields[] = {
	{ "node", "name", "Host Name/IP Address" },
	{ "group", "members", "Selected Cisco Unified Communications Managers" },
	{ "searchspace", "members", "Selected Partitions" },
	{ "routegroup", "members", "Selected Devices" },
	{ "routepattern", "dnorpattern", "Route Pattern" },
	{ "routepattern", "destination", "Gateway/Route List" },
	{ "siptrunk", "destinations", "Destination Address" },
	{ "siptrunk", "fkcallingsearchspace", "Inbound Calls, Calling Search Space" },
	{ "huntlist", "routelistenabled", "Enable this Hunt List" },
	{ NULL, "members", "Selected Groups" },
	{ NULL, "name", "Name" },
	{ NULL, "fkcallmanagergroup", "Cisco Unified Communications Manager Group" },
	{ NULL, "fkdevicepool", "Device Pool" },
	{ NULL, "fklocation", "Location" },
	{ NULL, "fksrst", "SRST Reference" },
	{ NULL, "fkcallingsearchspace", "Calling Search Space" },
	{ NULL, "fkcallingsearchspace_translation", "Calling Search Space" },
	{ NULL, "fksipprofile", "SIP Profile" },
	{ NULL, "runonallnodes", "Run On All Active Unified CM Nodes" },
	{ NULL, "routelistenabled", "Enable this Route List" },
	{ NULL, "enableoutboundoptionsping", "Enable OPTIONS Ping to monitor destination status" },
	{ NULL, "patternurgency", "Urgent Priority" },
	{ NULL, "cfadestination", "Forward All" },
	{ NULL, "cfbdestination", "Forward Busy External" },
	{ NULL, "cfbintdestination", "Forward Busy Internal" },
	{ NULL, "cfnadestination", "Forward No Answer External" },
	{ NULL, "cfnaintdestination", "Forward No Answer Internal" },
	{ NULL, "cfurdestination", "Forward Unregistered External" },
	{ NULL, "cfurintdestination", "Forward Unregistered Internal" },
	{ NULL, "devicefailuredn", "Forward on CTI Failure" },
	{ NULL, "fkcallingsearchspace_devicefailure",
	  "Forward on CTI Failure, Calling Search Space" },
};

const char *audit_menu_path(const char *kind, const char **then)
{
	for (const struct menu *m = menus; m < menus + COUNT(menus); m++)
		if (!strcmp(m->kind, kind)) {
			*then = m->then;
			return m->path;
		}
	return *then = NULL;
}

const char *audit_menu_label(const char *kind, const char *column)
{
	for (const struct field *f = fields; f < fields + COUNT(fields); f++)
		if ((!f->kind || !strcmp(f->kind, kind)) && !strcmp(f->column, column))
			return f->label;
	return NULL;
}

static const struct admin_column *column_of(const char *kind, const char *option)
{
	const struct admin_kind *k = admin_kind(kind);
	int i = k && !strchr(option, ' ') ? admin_option_column(k, option, strlen(option)) : -1;

	return i < 0 ? NULL : &k->columns[i];
}

static const char *label_of(struct audit *a, const char *kind, const char *option)
{
	static const char css[] = "fkcallingsearchspace_";
	const struct admin_column *c = *option >= 'a' ? column_of(kind, option) : NULL;
	const char *name = c ? c->name : option;

	if (audit_menu_label(kind, name))
		return audit_menu_label(kind, name);
	if (!strncmp(name, css, strlen(css))) /* it is in the row of its forward */
		return audit_format(
			a, "%s, Calling Search Space",
			label_of(a, kind, audit_format(a, "%sdestination", name + strlen(css))));
	return c && c->label ? c->label : option;
}

static void add(struct audit *a, struct audit_finding *finding, const char *kind,
		const char *object, const char *settings, bool existing)
{
	const char *then, *path = audit_menu_path(kind, &then);
	const char *text = audit_format(a, "%s%s%s%s%s", path ? path : kind, object ? " > " : "",
					object ? object : "", *settings ? ": " : "", settings);

	if (then && existing && *settings)
		text = audit_format(a, "%s; then %s", text, then);
	audit_add_once(a, finding->cucm, &finding->cucm_set, sim_json_text(text));
}

void audit_fix_menu(struct audit *a, struct audit_finding *finding, const char *kind,
		    const char *object, const char *field)
{
	add(a, finding, kind, object, field ? label_of(a, kind, field) : "", true);
}

static const char *append(struct audit *a, const char *settings, const char *kind,
			  const char *option, const char *value)
{
	const struct admin_column *c = column_of(kind, option);

	if (c && c->type == ADMIN_FLAG)
		value = *value == 't' ? "checked" : "unchecked";
	for (const char *comma = value;
	     c && c->type == ADMIN_LIST && (comma = strchr(comma, ','));) {
		int n = (int)(comma + 1 - value);

		value = audit_format(a, "%.*s %s", n, value, value + n);
		comma = value + n;
	}
	return audit_format(a, "%s%s%s = %s", settings, *settings ? "; " : "",
			    label_of(a, kind, option), *value ? value : "<None>");
}

static const char *service_name(const char *service)
{
	return strcmp(service, "ctimanager") ? "Cisco CallManager" : "Cisco CTIManager";
}

void audit_menu_of_command(struct audit *a, struct audit_finding *finding, const char *const *words)
{
	const char *kind = admin_kind(words[1])->name, *object = words[2], *settings = "";
	const char *const *word = words + 3;
	bool adds = !strcmp(words[0], "add");

	if (!strcmp(kind, "node") && !adds) { /* NODE --SERVICE t */
		kind = "service";
		settings = audit_format(a, "%s = checked", service_name(words[3] + strlen("--")));
	} else if (!strcmp(kind, "parameter")) { /* SERVICE NAME [NODE] --value VALUE */
		bool own = *words[4] != '-';

		object = audit_format(a, "%s > %s", own ? words[4] : "each server",
				      service_name(words[2]));
		settings = audit_format(a, "%s = %s", words[3], words[5 + own]);
	} else if (!strcmp(kind, "membership")) { /* USER GROUP */
		object = words[3];
		settings = audit_format(a, "%s user %s", adds ? "Add" : "Remove", words[2]);
	} else {
		if (adds) {
			settings = append(a, "", kind, admin_kind(kind)->columns[0].name, object);
			object = "Add New";
		}
		for (const struct admin_column *c = admin_kind(kind)->columns; c->name; c++)
			if (c->how & ADMIN_WORD && *word && strncmp(*word, "--", 2) != 0)
				settings = append(a, settings, kind, c->name, *word++);
		for (; word[0] && word[1]; word += 2)
			settings =
				append(a, settings, kind, word[0] + strspn(word[0], "-"), word[1]);
	}
	add(a, finding, kind, object, settings, !adds);
}
