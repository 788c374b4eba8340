/* ControlCenter: the status of services, and their start, stop and activation. */
#include "sim/manage/live/log_collection.h"
#include "sim/manage/live/services.h"

#include <string.h>
#include <strings.h>
#include <time.h>

#include "common/base/xml_text.h"
#include "sim/manage/base/version.h"
#include "sim/manage/live/query.h"
#include "sim/manage/live/soap.h"
#include "sim/manage/live/state.h"

#define NO_REASON	(-1)
#define UNKNOWN_SERVICE (-1010)
#define NAMES_MAX	200
#define PRODUCT_ID	"CallManager"
#define PORT_TYPES	"http://cisco.com/ccm/serviceability/soap/ControlCenterServices/"

static const struct {
	const char *status;
	int reason;
	const char *text; /* CUCM writes a blank for none, and scripts rely on the end tag */
} states[] = {
	[SIM_SERVICE_NOT_ACTIVATED] = { "Stopped", -1068, "Service Not Activated" },
	[SIM_SERVICE_STARTING] = { "Starting", NO_REASON, " " },
	[SIM_SERVICE_STARTED] = { "Started", NO_REASON, " " },
	[SIM_SERVICE_STOPPED] = { "Stopped", -1069, "Commanded Out of Service" },
	[SIM_SERVICE_FAILED] = { "Stopped", -1019, "Component is not running" },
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
		if (!strcasecmp(node->services[i].is->name, name))
			return &node->services[i];
	return NULL;
}

/* ---- status ---- */

/* The older path has unqualified elements, and states the type of each. */
static void open_element(const struct live_request *r, const char *name, const char *type)
{
	if (r->encoded)
		fprintf(r->out, "<%s xsi:type=\"%s\">", name, type);
	else
		live_open(r->out, name);
}

static void close_element(const struct live_request *r, const char *name)
{
	fprintf(r->out, "</%s%s>", r->encoded ? "" : "ns1:", name);
}

static void put(const struct live_request *r, const char *name, const char *type, const char *text)
{
	if (!r->encoded) {
		live_put(r->out, name, text);
		return;
	}
	open_element(r, name, type);
	xml_text(r->out, text);
	close_element(r, name);
}

static void put_number(const struct live_request *r, const char *name, long long number)
{
	open_element(r, name, "xsd:integer");
	fprintf(r->out, "%lld", number);
	close_element(r, name);
}

static void write_service(const struct live_request *r, const char *name,
			  const struct live_service *s)
{
	bool runs = s && (s->state == SIM_SERVICE_STARTED || s->state == SIM_SERVICE_STARTING);
	time_t started = runs ? (time_t)s->started : 0;
	char date[32] = "";
	struct tm tm;

	if (runs && gmtime_r(&started, &tm))
		strftime(date, sizeof(date), "%a %b %e %H:%M:%S %Y", &tm);
	open_element(r, "item", "ns2:ServiceInformation");
	put(r, "ServiceName", "xsd:string", s ? s->is->name : name);
	put(r, "ServiceStatus", "ns2:ServiceStatus", s ? states[s->state].status : "Unknown");
	put_number(r, "ReasonCode", s ? states[s->state].reason : UNKNOWN_SERVICE);
	put(r, "ReasonCodeString", "xsd:string",
	    s ? states[s->state].text : "Invalid service; soapGetStaticServiceList lists them");
	put(r, "StartTime", "xsd:string", date);
	put_number(r, "UpTime", runs ? s->uptime_s : -1);
	close_element(r, "item");
}

static void write_services(const struct live_request *r, const char *wrapper,
			   const struct live_node *node, const struct names *names)
{
	if (r->encoded)
		fputs("<ServiceInformationResponse xmlns:ns2=\"" PORT_TYPES "\" "
		      "xsi:type=\"ns2:ServiceInformationResponse\">",
		      r->out);
	else
		live_open(r->out, wrapper);
	put(r, "ReturnCode", "ns2:ReturnCode", "0");
	put_number(r, "ReasonCode", NO_REASON);
	put(r, "ReasonString", "xsd:string", "");
	if (r->encoded)
		fprintf(r->out,
			"<ServiceInfoList xsi:type=\"soapenc:Array\" "
			"soapenc:arrayType=\"ns2:ServiceInformation[%zu]\">",
			names->n ? names->n : node->services_n);
	else
		live_open(r->out, "ServiceInfoList");
	for (size_t i = 0; i < names->n; i++)
		write_service(r, names->name[i], service_of(node, names->name[i]));
	for (size_t i = 0; !names->n && i < node->services_n; i++)
		write_service(r, NULL, &node->services[i]);
	close_element(r, "ServiceInfoList");
	close_element(r, r->encoded ? "ServiceInformationResponse" : wrapper);
}

static int get_status(struct live_request *r)
{
	/* In SOAP encoding, ServiceStatus is an array instead of a repeated element. */
	const xmlNode *array = envelope_child(r->operation, "ServiceStatus");
	struct live_node node;
	struct names names;

	if (read_names(r, envelope_child(array, NULL) ? array : r->operation, &names) < 0 ||
	    read_node(r, NULL, &node) < 0)
		return -1;
	write_services(r, "soapGetServiceStatusReturn", &node, &names);
	return 0;
}

/* ---- changes ---- */

/* The status in the response explains why a service was skipped. */
static bool is_skipped(const struct live_service *s, enum sim_service_action action)
{
	return !s || (s->state == SIM_SERVICE_NOT_ACTIVATED && action != SIM_SERVICE_ACTIVATE);
}

static int change(struct live_request *r, const xmlNode *request, enum sim_service_action action,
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
	write_services(r, wrapper, &node, &names);
	return 0;
}

static int control_as(struct live_request *r, const xmlNode *request, const char *wrapper)
{
	static const char *const types[] = { "Start", "Stop", "Restart", NULL };
	static const enum sim_service_action actions[] = { SIM_SERVICE_START, SIM_SERVICE_STOP,
							   SIM_SERVICE_RESTART };
	int type = live_choice(r, request, "ControlType", types, -1);

	return type < 0 ? -1 : change(r, request, actions[type], wrapper);
}

static int control(struct live_request *r)
{
	return control_as(r, envelope_child(r->operation, "ControlServiceRequest"),
			  "soapDoControlServicesReturn");
}

/* Clients differ in the name of the request element. ProductId and DependencyType have no effect,
 * because there is one product, and no service depends on another. */
static int control_ex(struct live_request *r)
{
	return control_as(r, envelope_child(r->operation, NULL), "soapDoControlServicesExReturn");
}

static int deploy(struct live_request *r)
{
	static const char *const types[] = { "Deploy", "UnDeploy", NULL };
	const xmlNode *request = envelope_child(r->operation, "DeploymentServiceRequest");
	int type = live_choice(r, request, "DeployType", types, -1);

	return type < 0 ? -1
			: change(r, request, type ? SIM_SERVICE_DEACTIVATE : SIM_SERVICE_ACTIVATE,
				 "soapDoServiceDeploymentReturn");
}

static int refuse_deployment(struct live_request *r)
{
	return sim_fail(&r->err, SIM_USAGE,
			"Rehome activates services only through the database; "
			"use soapDoServiceDeployment of ControlCenterServices");
}

/* ---- lists ---- */

/* Each level includes the previous one. */
enum detail { BASIC, WITH_PRODUCT, WITH_ENUM };

static void write_specifications(FILE *out, const struct live_node *node, enum detail detail)
{
	live_open(out, "Services");
	for (const struct live_service *s = node->services; s < node->services + node->services_n;
	     s++) {
		const struct sim_service *is = s->is;
		const bool servlet = (is->app == SDL_APP_MANAGEMENT || is->app == SDL_APP_CTI) &&
				     (sim_service_is_deployable(is) || !is->program);

		live_open(out, "item");
		live_put(out, "ServiceName", is->name);
		live_put(out, "ServiceType", servlet ? "Servlet" : "Service");
		live_put_bool(out, "Deployable", sim_service_is_deployable(is));
		live_put(out, "GroupName", is->group);
		if (detail >= WITH_PRODUCT)
			live_put(out, "ProductID", PRODUCT_ID);
		if (detail >= WITH_ENUM)
			live_put_number(out, "ServiceEnum", is->id);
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
	write_specifications(r->out, &node, BASIC);
	live_close(r->out, "soapGetStaticServiceListReturn");
	return 0;
}

static int read_publisher(struct live_request *r, char name[DB_NAME])
{
	json_t *cluster = live_ask(r->call, "services", json_pack("{s:i}", "limit", 0), &r->err);

	if (!cluster)
		return -1;
	snprintf(name, DB_NAME, "%s",
		 sim_json_string(json_array_get(json_object_get(cluster, "nodes"), 0), "name"));
	json_decref(cluster);
	return 0;
}

static int list_products(struct live_request *r)
{
	char publisher[DB_NAME], version[MANAGE_VERSION_SIZE];
	struct live_node node;

	if (read_publisher(r, publisher) < 0 || read_node(r, NULL, &node) < 0)
		return -1;
	manage_version(r->call, version);
	live_open(r->out, "getProductInformationListReturn");
	live_put(r->out, "ActiveServerVersion", version);
	live_put(r->out, "PrimaryNode", publisher);
	live_put(r->out, "SecondaryNode", NULL);
	live_open(r->out, "Products");
	live_open(r->out, "item");
	live_put(r->out, "ProductName", "Cisco Unified Communications Manager");
	live_put(r->out, "ProductVersion", version);
	live_put(r->out, "ProductDescription", "Simulated by Rehome " REHOME_VERSION);
	live_put(r->out, "ProductID", PRODUCT_ID);
	live_put(r->out, "ShortName", "CUCM");
	live_close(r->out, "item");
	live_close(r->out, "Products");
	write_specifications(r->out, &node, WITH_PRODUCT);
	live_close(r->out, "getProductInformationListReturn");
	return 0;
}

static int list_services_ex(struct live_request *r)
{
	char publisher[DB_NAME];
	struct live_node node;

	if (read_publisher(r, publisher) < 0 || read_node(r, NULL, &node) < 0)
		return -1;
	live_open(r->out, "getStaticServiceListExtendedReturn");
	live_put_bool(r->out, "PrimaryNode", strcmp(node.name, publisher) == 0);
	live_put_bool(r->out, "SecondaryNode", strcmp(node.name, publisher) != 0);
	write_specifications(r->out, &node, WITH_ENUM);
	live_close(r->out, "getStaticServiceListExtendedReturn");
	return 0;
}

/* ---- the services ---- */

static void handle(struct manage_call *call)
{
	static const struct live_operation operations[] = {
		{ "soapGetServiceStatus", get_status, MANAGE_MONITOR, NULL },
		{ "soapDoControlServices", control, MANAGE_CONTROL, NULL },
		{ "soapDoServiceDeployment", deploy, MANAGE_CONTROL, NULL },
		{ "soapGetStaticServiceList", list_services, MANAGE_MONITOR, NULL },
		{ "getProductInformationList", list_products, MANAGE_MONITOR, NULL },
		{ 0 },
	};
	static const struct live_interface control_center = { .name = "ControlCenter",
							      .operations = operations };

	live_serve(call, &control_center);
}

static void handle_ex(struct manage_call *call)
{
	static const struct live_operation operations[] = {
		{ "getStaticServiceListExtended", list_services_ex, MANAGE_MONITOR, NULL },
		{ "soapDoControlServicesEx", control_ex, MANAGE_CONTROL, NULL },
		{ "soapDoServiceDeploymentNoDbUpdate", refuse_deployment, MANAGE_CONTROL, NULL },
		{ "getFileDirectoryList", live_list_directory, MANAGE_MONITOR, NULL },
		{ 0 },
	};
	static const struct live_interface ex = { .name = "ControlCenterServicesEx",
						  .operations = operations };

	live_serve(call, &ex);
}

static void handle_port(struct manage_call *call)
{
	static const struct live_operation operations[] = {
		{ "soapGetServiceStatus", get_status, MANAGE_MONITOR, NULL },
		{ "soapDoControlServices", control, MANAGE_CONTROL, NULL },
		{ "soapDoServiceDeployment", deploy, MANAGE_CONTROL, NULL },
		{ 0 },
	};
	static const struct live_interface port = { .name = "ControlCenterServicesPort",
						    .operations = operations,
						    .encoded = true };

	live_serve(call, &port);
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

static const char wsdl_ex[] =
#include "page/manage/live/control_center_ex.wsdl.inc"
	;

const struct manage_service live_control_center_ex = {
	.path = "/controlcenterservice2/services/ControlCenterServicesEx",
	.rights = MANAGE_MONITOR | MANAGE_CONTROL,
	.wsdl = wsdl_ex,
	.handle = handle_ex,
};

const struct manage_service live_control_center_port = {
	.path = "/controlcenterservice/services/ControlCenterServicesPort",
	.rights = MANAGE_MONITOR | MANAGE_CONTROL,
	.handle = handle_port,
};
