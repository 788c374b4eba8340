/* ControlCenter: the status of services, and their start, stop and activation. */
#include "sim/manage/live/services.h"

#include <string.h>
#include <strings.h>
#include <time.h>

#include "sim/manage/base/version.h"
#include "sim/manage/live/query.h"
#include "sim/manage/live/soap.h"
#include "sim/manage/live/state.h"

#define NO_REASON	(-1)
#define UNKNOWN_SERVICE (-1010)
#define NAMES_MAX	200
#define PRODUCT_ID	"CallManager"

static const struct {
	const char *status;
	int reason;
	const char *text; /* CUCM writes a blank for none, and scripts rely on the end tag */
} states[] = {
	[LIVE_NOT_ACTIVATED] = { "Stopped", -1068, "Service Not Activated" },
	[LIVE_STARTING] = { "Starting", NO_REASON, " " },
	[LIVE_STARTED] = { "Started", NO_REASON, " " },
	[LIVE_STOPPED] = { "Stopped", -1069, "Commanded Out of Service" },
	[LIVE_FAILED] = { "Stopped", -1019, "Component is not running" },
};

struct names {
	const char *name[NAMES_MAX];
	size_t n;
};

/* Reads the parent's children. Empty and repeated names are skipped. */
static int read_names(struct live_request *r, const xmlNode *parent, struct names *names)
{
	names->n = 0;
	for (const xmlNode *e = envelope_child(parent, NULL); e; e = envelope_next(e, NULL)) {
		const char *name = envelope_token(e);
		bool skip = !*name;

		for (size_t i = 0; i < names->n; i++)
			skip = skip || !strcasecmp(names->name[i], name);
		if (!skip && names->n == NAMES_MAX)
			return sim_fail(&r->err, SIM_USAGE,
					"a request can name at most %d services", NAMES_MAX);
		if (!skip)
			names->name[names->n++] = name;
	}
	return 0;
}

static int read_node(struct live_request *r, const char *name, struct live_node *node)
{
	if (live_services(r->call, name, node, &r->err) < 0)
		return -1;
	if (!node->reachable)
		return sim_fail(&r->err, SIM_FAILED,
				"the node %s is not responding; 'rehome status' shows its state",
				node->name);
	return 0;
}

static const struct live_service *service_of(const struct live_node *node, const char *name)
{
	for (size_t i = 0; i < node->services_n; i++)
		if (!strcasecmp(node->services[i].name, name))
			return &node->services[i];
	return NULL;
}

/* ---- status ---- */

static void write_service(FILE *out, const char *name, const struct live_service *s)
{
	bool runs = s && (s->state == LIVE_STARTED || s->state == LIVE_STARTING);
	time_t started = runs ? (time_t)s->started : 0;
	char date[32] = "";
	struct tm tm;

	if (runs && gmtime_r(&started, &tm))
		strftime(date, sizeof(date), "%a %b %e %H:%M:%S %Y", &tm);
	live_open(out, "item");
	live_put(out, "ServiceName", s ? s->name : name);
	live_put(out, "ServiceStatus", s ? states[s->state].status : "Unknown");
	live_put_number(out, "ReasonCode", s ? states[s->state].reason : UNKNOWN_SERVICE);
	live_put(out, "ReasonCodeString",
		 s ? states[s->state].text
		   : "Invalid service; soapGetStaticServiceList lists them");
	live_put(out, "StartTime", date);
	live_put_number(out, "UpTime", runs ? s->uptime_s : -1);
	live_close(out, "item");
}

static void write_services(FILE *out, const char *wrapper, const struct live_node *node,
			   const struct names *names)
{
	live_open(out, wrapper);
	live_put_number(out, "ReturnCode", 0);
	live_put_number(out, "ReasonCode", NO_REASON);
	live_put(out, "ReasonString", NULL);
	live_open(out, "ServiceInfoList");
	for (size_t i = 0; i < names->n; i++)
		write_service(out, names->name[i], service_of(node, names->name[i]));
	for (size_t i = 0; !names->n && i < node->services_n; i++)
		write_service(out, NULL, &node->services[i]);
	live_close(out, "ServiceInfoList");
	live_close(out, wrapper);
}

static int get_status(struct live_request *r)
{
	struct live_node node;
	struct names names;

	if (read_names(r, r->operation, &names) < 0 || read_node(r, NULL, &node) < 0)
		return -1;
	write_services(r->out, "soapGetServiceStatusReturn", &node, &names);
	return 0;
}

/* ---- changes ---- */

/* The status in the response explains why a service was skipped. */
static bool is_skipped(const struct live_service *s, enum live_action action)
{
	return !s || (s->state == LIVE_NOT_ACTIVATED && action != LIVE_ACTIVATE);
}

static int change(struct live_request *r, const xmlNode *request, enum live_action action,
		  const char *wrapper)
{
	const char *node_name = envelope_field(request, "NodeName");
	struct live_node node;
	struct names names;

	if (read_names(r, envelope_child(request, "ServiceList"), &names) < 0 ||
	    read_node(r, node_name, &node) < 0)
		return -1;
	if (!names.n)
		return sim_fail(&r->err, SIM_USAGE, "ServiceList names no service");
	for (size_t i = 0; i < names.n; i++) {
		const struct live_service *s = service_of(&node, names.name[i]);

		if (!is_skipped(s, action) && live_check(r->call, &node, s, action, &r->err) < 0)
			return -1;
	}
	for (size_t i = 0; i < names.n; i++) {
		const struct live_service *s = service_of(&node, names.name[i]);

		if (!is_skipped(s, action) && live_control(r->call, &node, s, action, &r->err) < 0)
			return -1;
	}
	if (read_node(r, node_name, &node) < 0)
		return -1;
	write_services(r->out, wrapper, &node, &names);
	return 0;
}

static int control(struct live_request *r)
{
	static const char *const types[] = { "Start", "Stop", "Restart", NULL };
	static const enum live_action actions[] = { LIVE_START, LIVE_STOP, LIVE_RESTART };
	const xmlNode *request = envelope_child(r->operation, "ControlServiceRequest");
	int type = live_choice(r, request, "ControlType", types, -1);

	return type < 0 ? -1 : change(r, request, actions[type], "soapDoControlServicesReturn");
}

static int deploy(struct live_request *r)
{
	static const char *const types[] = { "Deploy", "UnDeploy", NULL };
	const xmlNode *request = envelope_child(r->operation, "DeploymentServiceRequest");
	int type = live_choice(r, request, "DeployType", types, -1);

	return type < 0 ? -1
			: change(r, request, type ? LIVE_DEACTIVATE : LIVE_ACTIVATE,
				 "soapDoServiceDeploymentReturn");
}

/* ---- lists ---- */

static void write_specifications(FILE *out, const struct live_node *node, bool with_product)
{
	live_open(out, "Services");
	for (const struct live_service *s = node->services; s < node->services + node->services_n;
	     s++) {
		bool webdialer = s->id == DB_SERVICE_WEBDIALER;
		bool management = s->id == DB_SERVICE_MANAGEMENT;

		live_open(out, "item");
		live_put(out, "ServiceName", s->name);
		live_put(out, "ServiceType", webdialer || management ? "Servlet" : "Service");
		live_put_bool(out, "Deployable", *s->program != '\0');
		live_put(out, "GroupName",
			 webdialer    ? "CTI Services"
			 : management ? "Database and Admin Services"
				      : "CM Services");
		if (with_product)
			live_put(out, "ProductID", PRODUCT_ID);
		live_put_nil(out, "DependentServices");
		live_close(out, "item");
	}
	live_close(out, "Services");
}

static int list_services(struct live_request *r)
{
	struct live_node node;

	if (read_node(r, NULL, &node) < 0)
		return -1;
	live_open(r->out, "soapGetStaticServiceListReturn");
	write_specifications(r->out, &node, false);
	live_close(r->out, "soapGetStaticServiceListReturn");
	return 0;
}

static int list_products(struct live_request *r)
{
	json_t *cluster = live_ask(r->call, "services", json_pack("{s:i}", "limit", 0), &r->err);
	struct live_node node;

	if (!cluster || read_node(r, NULL, &node) < 0) {
		json_decref(cluster);
		return -1;
	}
	live_open(r->out, "getProductInformationListReturn");
	live_put(r->out, "ActiveServerVersion", MANAGE_CUCM_VERSION);
	live_put(r->out, "PrimaryNode",
		 sim_json_string(json_array_get(json_object_get(cluster, "nodes"), 0), "name"));
	live_put(r->out, "SecondaryNode", NULL);
	live_open(r->out, "Products");
	live_open(r->out, "item");
	live_put(r->out, "ProductName", "Cisco Unified Communications Manager");
	live_put(r->out, "ProductVersion", MANAGE_CUCM_VERSION);
	live_put(r->out, "ProductDescription", "Simulated by Rehome " REHOME_VERSION);
	live_put(r->out, "ProductID", PRODUCT_ID);
	live_put(r->out, "ShortName", "CUCM");
	live_close(r->out, "item");
	live_close(r->out, "Products");
	write_specifications(r->out, &node, true);
	live_close(r->out, "getProductInformationListReturn");
	json_decref(cluster);
	return 0;
}

static const struct live_operation operations[] = {
	{ "soapGetServiceStatus", get_status, MANAGE_MONITOR, NULL },
	{ "soapDoControlServices", control, MANAGE_CONTROL, NULL },
	{ "soapDoServiceDeployment", deploy, MANAGE_CONTROL, NULL },
	{ "soapGetStaticServiceList", list_services, MANAGE_MONITOR, NULL },
	{ "getProductInformationList", list_products, MANAGE_MONITOR, NULL },
	{ 0 },
};

static void handle(struct manage_call *call)
{
	static const struct live_interface control_center = { .name = "ControlCenter",
							      .operations = operations };

	live_serve(call, &control_center);
}

static const char wsdl[] =
#include "page/manage/live/control_center.wsdl.inc"
	;

const struct manage_service live_control_center = {
	.path = "/controlcenterservice2/services/ControlCenterServices",
	.rights = MANAGE_MONITOR | MANAGE_CONTROL,
	.wsdl = wsdl,
	.handle = handle,
};
