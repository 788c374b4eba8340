/* The behavior of AXL's object operations. test_axl_map.c covers each type and field. */
#include <sqlite3.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "common/db/db_phone_rights.h"
#include "common/db/db_stock.h"
#include "sim/manage/axl/axl.h"
#include "tests/lib/manage.h"
#include "tests/lib/suite.h"
#include "tests/lib/verbs.h"

#define API   "http://www.cisco.com/AXL/API/"
#define NAMED "<name>SEP00000000AA01</name>"
#define PHONE NAMED "<product>Cisco 7970</product><devicePoolName>Default</devicePoolName>"
#define LINE(index, number, more)                                                                  \
	"<line><index>" #index "</index><dirn><pattern>" #number "</pattern></dirn>" more "</"     \
	"line>"
#define MEMBER(name, index)                                                                        \
	"<member><routePartitionName>" name "</routePartitionName><index>" #index                  \
	"</index></member>"
#define LINE_USER(id)                                                                              \
	"<associatedEndusers><enduser><userId>" id "</userId></enduser></associatedEndusers>"
#define DUPLICATE                                                                                  \
	"Could not insert new row - duplicate value in a UNIQUE INDEX column (Unique Index:)."
#define IS(path, value) ck_assert_str_eq(managed_xpath(m, path), value)

static struct managed *m;

static void set_up(void)
{
	m = managed_new("three-nodes");
	managed_admin(m, "change parameter enterprise 'Password Hash Memory' --paramvalue 8");
}

static void tear_down(void)
{
	managed_destroy(&m);
}

static void post(const char *operation, const char *content)
{
	managed_soap(m, "/axl/", "<a:%s xmlns:a=\"" API "14.0\">%s</a:%s>", operation, content,
		     operation);
}

__attribute__((format(printf, 2, 3))) static void ok(const char *operation, const char *format, ...)
{
	char content[3000];
	va_list args;

	va_start(args, format);
	vsnprintf(content, sizeof(content), format, args);
	va_end(args);
	post(operation, content);
	ck_assert_msg(m->reply.status == 200, "%s: %.1500s", operation, m->reply.body);
}

static void fails(const char *operation, const char *content, const char *code, const char *text)
{
	post(operation, content);
	ck_assert_msg(m->reply.status == 500, "%s %s: %.1500s", operation, content, m->reply.body);
	ck_assert_msg(!strcmp(managed_xpath(m, "//axlcode"), code) &&
			      strstr(managed_xpath(m, "//axlmessage"), text),
		      "%s", m->reply.body);
	IS("//axlError/request", operation);
}

static void has(const char *text)
{
	ck_assert_msg(strstr(m->reply.body, text) != NULL, "'%s' is not in %.2000s", text,
		      m->reply.body);
}

START_TEST(the_response_has_the_version_of_the_request)
{
	static const char *const cases[][3] = {
		/* namespace, SOAPAction, response */
		{ API "11.5", NULL, "11.5" },
		{ API "15.0", "\"CUCM:DB ver=12.5 listCss\"", "15.0" },
		{ API "1.0", "CUCM:DB ver=12.5", "12.5" },
		{ API "1.0", NULL, "1.0" },
		{ "urn:other", "CUCM:DB ver=12.0 listCss", "12.0" },
		{ "urn:other", NULL, "11.5" },
		{ API "10.5", NULL, "10.5" },
		{ "urn:other", "CUCM:DB ver=10.0", "10.0" },
		{ API "9.1", NULL, NULL },
		{ API "14.0", "CUCM:DB ver=99.0", NULL },
	};
	char start[200];

	for (size_t i = 0; i < sizeof(cases) / sizeof(*cases); i++) {
		m->soap_action = cases[i][1];
		managed_soap(m, "/axl/", "<listCss xmlns=\"%s\" sequence=\"7\"/>", cases[i][0]);
		ck_assert_uint_eq(m->reply.status, cases[i][2] ? 200 : 599);
		snprintf(start, sizeof(start),
			 "<soapenv:Body><ns:listCssResponse xmlns:ns=\"" API "%s\" sequence=\"7\">",
			 cases[i][2] ? cases[i][2] : "");
		has(cases[i][2] ? start
				: "Supported axl versions are 10.x, 11.x, 12.x, 14.0 and 15.0");
	}
	managed_get(m, "/axl/");
	has("The AXL Web Service is working and accepting requests.");
}
END_TEST

START_TEST(faults_have_the_codes_and_texts_of_cucm)
{
	fails("getPhone", NAMED, "5007", "");
	IS("//faultstring", "Item not valid: The specified SEP00000000AA01 was not found");
	fails("getLine", "<pattern>1</pattern><routePartitionName>X</routePartitionName>", "5007",
	      "");
	IS("//faultstring", "Item not valid: The specified Line was not found");
	fails("removeUser", "<uuid>nonsense</uuid>", "5007", "specified User was");
	fails("getCss", "", "5003", "specify uuid, or name");
	fails("addPhone", "<phone>" NAMED "</phone>", "-391", "element product");
	fails("addPhone", PHONE, "5003", "needs the element phone");
	fails("addPhone", "<phone>" PHONE "<locationName>Mars</locationName></phone>", "5007",
	      "Mars");
	fails("addPhone", "<phone>" PHONE "<hlogStatus>Maybe</hlogStatus></phone>", "5003",
	      "'Off'");
	fails("addPhone",
	      "<phone>" PHONE "<lines>" LINE(1, 5, "") LINE(2, 5, "") "</lines></phone>", "-239",
	      "");
	fails("getLine", "<pattern>5</pattern>", "5007", "");
	ok("addPhone", "<phone>" PHONE "</phone>");
	fails("addPhone", "<phone>" PHONE "</phone>", "-239", "SEP00000000AA01");
	IS("//faultstring", DUPLICATE);
	fails("addRegion", "<region><name>Default</name></region>", "-239", "already exists");
	fails("removeDevicePool", "<name>Default</name>", "-692", "SEP00000000AA01");
	fails("addGateway", "", "5002", "addGateway");
	fails("addCallManager", "", "5002", "addCallManager");
	fails("listPhone", "<searchCriteria><colour>a</colour></searchCriteria>", "5003", "colour");
	fails("listPhone", "<skip>-1</skip>", "5003", "skip");
}
END_TEST

START_TEST(objects_are_found_in_any_spelling)
{
	char uuid[AXL_UUID_SIZE], pkid[DB_PKID];

	ok("addRoutePartition", "<routePartition><name>P</name></routePartition>");
	snprintf(uuid, sizeof(uuid), "%s", managed_xpath(m, "//return"));
	ck_assert(axl_pkid(uuid, pkid));
	ok("getRoutePartition", "<uuid>%s</uuid>", pkid);
	IS("//routePartition/@uuid", uuid);
	ok("getRoutePartition", "<name>\n p\n</name>");
	IS("//routePartition/@uuid", uuid);
	ok("addLine", "<line><pattern>\\+1408</pattern><routePartitionName uuid=\"%s\"/></line>",
	   pkid);
	ok("addLine", "<line><pattern>\\+1408</pattern><description>none</description></line>");
	ok("getLine", "<pattern>+1408</pattern><routePartitionName>P</routePartitionName>");
	IS("//line/pattern", "\\+1408");
	IS("//line/routePartitionName/@uuid", uuid);
	ok("getLine", "<pattern>\\+1408</pattern><routePartitionName xsi:nil=\"true\"/>");
	IS("//line/description", "none");
	ok("updateLine",
	   "<pattern>\\+1408</pattern><routePartitionName/><newPattern>77</newPattern>"
	   "<newRoutePartitionName>P</newRoutePartitionName>");
	ok("getLine", "<pattern>77</pattern><routePartitionName>P</routePartitionName>");
	IS("//line/description", "none");
	ok("addTransPattern",
	   "<transPattern><pattern/><routePartitionName>P</routePartitionName></transPattern>");
	ok("updateTransPattern", "<pattern/><routePartitionName>P</routePartitionName>"
				 "<patternUrgency>t</patternUrgency>");
	ok("removeTransPattern", "<pattern/><routePartitionName>P</routePartitionName>");
	ok("addCallPickupGroup", "<callPickupGroup><name>G</name><pattern>88</pattern>"
				 "<routePartitionName>P</routePartitionName></callPickupGroup>");
	ok("getCallPickupGroup", "<pattern>88</pattern><routePartitionName>P</routePartitionName>");
	IS("//callPickupGroup/name", "G");
}
END_TEST

START_TEST(lists_are_searched_paged_and_reduced_to_the_returned_tags)
{
	for (int i = 0; i < 5; i++)
		ok("addLine",
		   "<line><pattern>\\+4%d</pattern><description>Desk %d</description></line>", i,
		   i % 2);
	ok("listLine", "<searchCriteria><pattern>\\+4%%</pattern><description>dESK 0</description>"
		       "<usage/></searchCriteria><returnedTags><pattern/></returnedTags>");
	IS("//return", "\\+40\\+42\\+44");
	IS("count(//line/*)", "3");
	ok("listLine", "<searchCriteria><pattern>+4_</pattern></searchCriteria>"
		       "<returnedTags><pattern/></returnedTags><skip>1</skip><first>2</first>");
	IS("//return", "\\+41\\+42");
	ok("listLine", "<skip>1000</skip>");
	IS("count(//return/*)", "0");
	ok("listRoutePlan", "<searchCriteria><dnOrPattern>1001</dnOrPattern></searchCriteria>");
	IS("concat(//type, ' ', //routeDetail)", "Device SEP000000000001");
	ok("getPhone", "<name>sep000000000001</name><returnedTags><lines><line><dirn><pattern/>"
		       "</dirn></line></lines><name/></returnedTags>");
	IS("//phone", "SEP0000000000011001");
	ok("getPhone", "<name>SEP000000000001</name><returnedTags uuid=\"\"/>");
	IS("concat(count(//phone/*), count(//phone/@uuid))", "01");
	managed_admin(m, "change parameter enterprise 'AXL Maximum Result Size' --paramvalue 4");
	fails("listLine", "", "-1", "Query request too large. Total rows matched:");
}
END_TEST

START_TEST(lines_are_replaced_added_and_removed)
{
	struct db_device device;
	struct db_error err;

	ok("addPhone",
	   "<phone>" PHONE "<lines>" LINE(1, 71, "<label>a</label>") LINE(
		   2, 72, "<recordingProfileName>b</recordingProfileName>") "</lines></phone>");
	ok("updatePhone",
	   NAMED "<lines>" LINE(1, 72, "") LINE(2, 71, "") LINE(3, 73, "") "</lines>");
	ok("updatePhone",
	   NAMED "<removeLines><lineIdentifier><directoryNumber>73</directoryNumber>"
		 "</lineIdentifier></removeLines><addLines>" LINE(3, 74, "") "</addLines>");
	ok("getPhone", NAMED);
	IS("concat(//line[1]/dirn, //line[1]/recordingProfileName, //line[2]/dirn, //line[2]/label,"
	   " //line[3]/dirn, count(//line))",
	   "72b71a743");
	fails("updatePhone", NAMED "<addLines>" LINE(1, 75, "") "</addLines>", "-239", "");
	ok("removeLine", "<pattern>71</pattern>");
	ck_assert_int_eq(db_device_by_name(m->db, "SEP00000000AA01", &device, &err), 0);
	ck_assert_uint_eq(device.n_lines, 2);
	ck_assert_str_eq(device.lines[1].dn, "74");
	db_device_free(&device);
	ok("updatePhone", NAMED "<lines/>");
	ok("getLine", "<pattern>72</pattern>");
	IS("count(//associatedDevices/device)", "0");
}
END_TEST

START_TEST(members_keep_their_order)
{
	for (int name = 'A'; name <= 'C'; name++)
		ok("addRoutePartition", "<routePartition><name>%c</name></routePartition>", name);
	ok("addCss",
	   "<css><name>S</name><members>" MEMBER("A", 2) MEMBER("B", 1) "</members></css>");
	ok("updateCss", "<name>S</name><addMembers>" MEMBER("C", 2) "</addMembers>");
	ok("getCss", "<name>S</name>");
	IS("concat(//clause, ' ', //members)", "B:C:A B1C2A3");
	ok("updateCss", "<name>S</name><removeMembers>" MEMBER("B", 1) "</removeMembers>");
	ok("getCss", "<name>S</name>");
	IS("//members", "C2A3");
	fails("updateCss", "<name>S</name><addMembers>" MEMBER("C", 9) "</addMembers>", "-239", "");
	ok("addCallManagerGroup",
	   "<callManagerGroup><name>G</name><members><member><callManagerName>CM_ccm2"
	   "</callManagerName><priority>1</priority></member><member><callManagerName>ccm1"
	   "</callManagerName><priority>2</priority></member></members></callManagerGroup>");
	ok("getCallManagerGroup", "<name>G</name>");
	IS("//members", "CM_ccm21CM_ccm12");
	ok("addUser", "<user><lastName>U</lastName><userid>u</userid></user>");
	ok("updateUser", "<userid>u</userid><addAssociatedHeadsets><headset>a</headset>"
			 "<headset>b</headset></addAssociatedHeadsets>");
	ok("updateUser", "<userid>u</userid><removeAssociatedHeadsets><headset>a</headset>"
			 "</removeAssociatedHeadsets>");
	ok("getUser", "<userid>u</userid>");
	IS("//associatedHeadsets", "b");
}
END_TEST

START_TEST(users_get_access_and_their_secrets_stay_hidden)
{
	const char *administrator = m->user, *password = m->password;

	ok("addPhone",
	   "<phone><name>Port1</name><product>CTI Port</product><protocol>SCCP</protocol>"
	   "<devicePoolName>Default</devicePoolName></phone>");
	ok("addUser", "<user><lastName>A</lastName><userid>ann</userid><password>secret "
		      "one</password><pin>86420</pin>"
		      "<digestCredentials>secret two</digestCredentials><associatedDevices><device>"
		      "Port1</device><device>port1</device></associatedDevices></user>");
	ok("updatePhone", "<name>Port1</name><ownerUserName>ANN</ownerUserName>");
	ok("addUserGroup",
	   "<userGroup><name>Readers</name><userRoles><userRole><roleName>Standard AXL "
	   "Read Only API Access</roleName></userRole></userRoles></userGroup>");
	ok("updateUserGroup",
	   "<name>Readers</name><addMembers><member><userId>ann</userId></member></addMembers>");
	ok("updateUser", "<userid>ann</userid><password/><pin/>");
	m->user = "ann";
	m->password = "secret one";
	ok("getUser", "<userid>ann</userid>");
	IS("concat(//password, //pin, //digestCredentials, //associatedDevices, ' ', "
	   "//userGroup/name)",
	   "Port1 Readers");
	post("removePhone", "<name>Port1</name>");
	ck_assert_uint_eq(m->reply.status, 403);
	ok("executeSQLQuery", "<sql>select * from rehomeaxl, enduser</sql>");
	ck_assert(!strstr(m->reply.body, "secret") && !strstr(m->reply.body, "86420"));
	m->user = administrator;
	m->password = password;
	ok("removeUser", "<userid>ann</userid>");
	ok("getPhone", "<name>Port1</name>");
	IS("concat(//phone/model, //ownerUserName)", "CTI Port");
}
END_TEST

START_TEST(stock_names_are_accepted)
{
	ok("addPhone",
	   "<phone>" NAMED "<product>Cisco 8845</product><devicePoolName>Default</devicePoolName>"
	   "<phoneTemplateName>Standard 8845 SIP</phoneTemplateName><securityProfileName>Cisco "
	   "8845 - "
	   "Standard SIP Non-Secure Profile</securityProfileName></phone>");
	ok("getPhone", NAMED);
	IS("concat(//phone/protocol, ', ', //phoneTemplateName, ', ', //sipProfileName, ', ', "
	   "//locationName)",
	   "SIP, Standard 8845 SIP, Standard SIP Profile, Hub_None");
	fails("updatePhone", NAMED "<phoneTemplateName>Mine</phoneTemplateName>", "5007", "Mine");
	fails("removeLocation", "<name>Hub_None</name>", "5003", "built in");
	fails("updateRegion", "<name>Default</name><newName>A</newName>", "5003", "built in");
}
END_TEST

START_TEST(parameters_and_services_are_read_and_set)
{
	static const char key[] = "<processNodeName>%s</processNodeName><name>T302 Timer</name>"
				  "<service>Cisco CallManager</service>%s";
	static const char service[] = "<processNodeName>ccm2</processNodeName>"
				      "<service>Cisco CTIManager</service>%s";
	struct db_node nodes[DB_NODES_MAX];
	struct db_error err;

	ok("updateServiceParameter", key, "EnterpriseWideData", "<value>4000</value>");
	ok("updateServiceParameter", key, "ccm2", "<value>5000</value>");
	ok("getServiceParameter", key, "ccm1", "");
	IS("//value", "4000");
	ok("getServiceParameter", key, "ccm2", "");
	IS("//value", "5000");
	for (int on = 0; on < 2; on++) {
		static const char flag[] = "<processNodeName>EnterpriseWideData</processNodeName>"
					   "<name>Enable Dependency Records</name>"
					   "<service>Enterprise Wide</service><value>%s</value>";

		ok("updateServiceParameter", flag, on ? "T" : "F");
		ok("getServiceParameter", flag, "");
		IS("//value", on ? "T" : "F");
	}
	for (int clear = 0; clear < 2; clear++) {
		static const char causes[] =
			"<processNodeName>EnterpriseWideData</processNodeName>"
			"<name>StopRoutingOnQ931DisconnectCauseCode</name>"
			"<service>Cisco CallManager</service><value>%s</value>";

		ok("updateServiceParameter", causes, clear ? "" : "3 21");
		ok("getServiceParameter", causes, "");
		IS("//value", clear ? "" : "3 21");
	}
	ok("updateProcessNodeService", service, "<isActive>false</isActive>");
	ok("updateProcessNodeService", service, "<traceLevel>3</traceLevel>");
	ok("getProcessNodeService", service, "");
	IS("concat(//isActive, //traceLevel)", "false3");
	ck_assert_int_eq(db_nodes(m->db, nodes, &err), 3);
	ck_assert_uint_eq(nodes[1].services & (1u << DB_SERVICE_CTIMANAGER), 0);
}
END_TEST

START_TEST(stored_xml_cannot_break_a_response)
{
	ok("addPhone", "<phone>" PHONE "<vendorConfig><a>1</a></vendorConfig></phone>");
	ck_assert_int_eq(sqlite3_exec(db_sqlite(m->db), "UPDATE rehomeaxl SET value = '</phone><b'",
				      NULL, NULL, NULL),
			 0);
	ok("getPhone", NAMED);
	IS("concat(count(//vendorConfig), count(//vendorConfig/*))", "10");
}
END_TEST

static void sql_is(const char *query, const char *expected)
{
	ok("executeSQLQuery", "<sql>%s</sql>", query);
	IS("//return", expected);
}

START_TEST(new_names_must_differ_in_more_than_case)
{
	static const char *const types[][2] = {
		{ "RoutePartition", "routePartition" },
		{ "Css", "css" },
		{ "UserGroup", "userGroup" },
		{ "LineGroup", "lineGroup" },
		{ "Location", "location" },
		{ "SipDialRules", "sipDialRules" },
	};
	char add[40], update[40], twin[100];

	for (size_t i = 0; i < sizeof(types) / sizeof(*types); i++) {
		const char *element = types[i][1];

		snprintf(add, sizeof(add), "add%s", types[i][0]);
		snprintf(update, sizeof(update), "update%s", types[i][0]);
		snprintf(twin, sizeof(twin), "<%s><name>ONE</name></%s>", element, element);
		ok(add, "<%s><name>one</name></%s>", element, element);
		ok(add, "<%s><name>two</name></%s>", element, element);
		fails(add, twin, "-239", "'one' already exists");
		fails(update, "<name>two</name><newName>One</newName>", "-239", "'one'");
		ok(update, "<name>one</name><newName>One</newName>");
	}
	ok("addUser", "<user><lastName>Z</lastName><userid>zoe</userid></user>");
	fails("addUser", "<user><lastName>Z</lastName><userid>ZOE</userid></user>", "-239", "zoe");
	fails("addAppUser", "<appUser><userid>Zoe</userid></appUser>", "-239", "zoe");
}
END_TEST

START_TEST(a_lookup_does_not_guess_among_names_that_differ_in_case)
{
	managed_admin(m, "add enduser zoe");
	managed_admin(m, "add enduser ZOE");
	ok("addPhone", "<phone>" PHONE "<ownerUserName>ZOE</ownerUserName></phone>");
	sql_is("select userid from enduser u, device d where d.fkenduser = u.pkid"
	       " and d.name = 'SEP00000000AA01'",
	       "ZOE");
	fails("removeUser", "<userid>Zoe</userid>", "5003", "several");
	fails("updatePhone", NAMED "<ownerUserName>Zoe</ownerUserName>", "5003", "several");
	fails("updateUserGroup",
	      "<name>Standard CTI Enabled</name><addMembers><member>"
	      "<userId>Zoe</userId></member></addMembers>",
	      "5003", "several");
	ok("updateUser", "<userid>ZOE</userid><newUserid>ZOE</newUserid>");
	ok("removeUser", "<userid>zoe</userid>");
	ok("getUser", "<userid>Zoe</userid>");
	IS("//user/userid", "ZOE");
}
END_TEST

START_TEST(a_translation_can_keep_the_search_space_of_the_caller)
{
	managed_admin(m, "add partition E164");
	managed_admin(m, "add searchspace Staff E164");
	ok("updatePhone", "<name>SEP000000000001</name>"
			  "<callingSearchSpaceName>Staff</callingSearchSpaceName>");
	ok("updateLine", "<pattern>1002</pattern><newPattern>\\+14085550103</newPattern>"
			 "<newRoutePartitionName>E164</newRoutePartitionName>");
	ok("addTransPattern",
	   "<transPattern><pattern>9.1[2-9]XX[2-9]XXXXXX</pattern><digitDiscardInstructionName>"
	   "PreDot</digitDiscardInstructionName><prefixDigitsOut>+</prefixDigitsOut>"
	   "</transPattern>");
	verbs.host = m->host;
	for (int on = 0; on < 2; on++) {
		ok("updateTransPattern",
		   "<pattern>9.1[2-9]XX[2-9]XXXXXX</pattern>"
		   "<useOriginatorCss>%d</useOriginatorCss>",
		   on);
		managed_wait(m, 30000);
		ck_assert_int_eq(
			verb_do(SIM_ON_PHONE, "call", "SEP000000000001", "914085550103", NULL), 0);
		managed_wait(m, 1000);
		verb_do(SIM_ON_PHONE, "answer", "SEP000000000002", NULL, NULL);
		managed_wait(m, 1000);
		managed_soap(m, "/perfmonservice2/services/PerfmonService",
			     "<perfmonCollectCounterData><Host>ccm1</Host><Object>Cisco CallManager"
			     "</Object></perfmonCollectCounterData>");
		IS("//*[substring-after(Name, 'CallManager\\') = 'CallsActive']/Value",
		   on ? "1" : "0");
		verb_do(SIM_ON_PHONE, "hangup", "SEP000000000001", NULL, NULL);
		verb_do(SIM_ON_PHONE, "hangup", "SEP000000000002", NULL, NULL);
	}
}
END_TEST

START_TEST(stock_objects_can_be_read_before_they_are_used)
{
	ok("getPhoneButtonTemplate", "<name>Standard 8865 SIP</name>");
	ok("getPhoneSecurityProfile", "<name>Cisco 8865 - Standard SIP Non-Secure Profile</name>");
	IS("concat(//phoneType, ' ', //protocol)", "Cisco 8865 SIP");
	ok("listPhoneButtonTemplate", "<searchCriteria><name>%%8865%%</name></searchCriteria>"
				      "<returnedTags><name/></returnedTags>");
	IS("//return", "Standard 8865 SIPStandard 8865NR SIP");
	ok("getLocation", "<name>Shadow</name>");
	ok("getUserGroup", "<name>Standard CTI Allow Call Recording</name>");
	IS("//userRoles", "Standard CTI Allow Call Recording");
	ok("addUser", "<user><lastName>U</lastName><userid>u</userid><associatedGroups><userGroup>"
		      "<name>Third Party Application Users</name></userGroup><userGroup><name>"
		      "Application Client Users</name></userGroup></associatedGroups></user>");
	ok("updatePhoneButtonTemplate", "<name>Standard 8865 SIP</name><newName>Mine</newName>");
	ck_assert_int_eq(db_add_stock(m->db, &(struct db_error){ 0 }), 0);
	sql_is("select name from phonetemplate where tkmodel = 36225", "Mine");
	sql_is("select count(*) from location", "3");
}
END_TEST

START_TEST(sql_shows_the_settings_of_phones_and_lines)
{
	managed_admin(m, "add enduser ann");
	fails("addPhone",
	      "<phone>" PHONE "<lines>" LINE(1, 71, LINE_USER("nobody")) "</lines></phone>", "5007",
	      "nobody was not found (element enduser/userId)");
	ok("addPhone",
	   "<phone>" PHONE "<lines>" LINE(
		   1, 71,
		   LINE_USER("ANN") "<recordingFlag>Selective Call Recording "
				    "Enabled</recordingFlag>") "</lines>"
							       "<dndStatus>true</"
							       "dndStatus><hlogStatus>Off</"
							       "hlogStatus>"
							       "<callInfoPrivacyStatus>On</"
							       "callInfoPrivacyStatus></phone>");
	sql_is("select dndstatus, hlog, tkstatus_callinfoprivate from dnddynamic d"
	       " join devicehlogdynamic h on h.fkdevice = d.fkdevice"
	       " join deviceprivacydynamic p on p.fkdevice = d.fkdevice where dndstatus = 't'",
	       "tf1");
	sql_is("select userid, tkrecordingflag from devicenumplanmapendusermap m"
	       " join enduser u on u.pkid = m.fkenduser join recordingdynamic r"
	       " on r.fkdevicenumplanmap = m.fkdevicenumplanmap",
	       "ann2");
	ok("removePhone", NAMED);
	sql_is("select count(*) from devicenumplanmapendusermap", "0");
}
END_TEST

START_TEST(sql_shows_the_ipcc_extension_and_the_publisher)
{
	static const char ipcc[] = "select dnorpattern from endusernumplanmap m"
				   " join numplan n on n.pkid = m.fknumplan where tkdnusage = 2";
	static const char nodes[] = "select p.name from processnode p join typenodeusage t"
				    " on t.enum = p.tknodeusage where t.name = 'Publisher'";

	managed_admin(m, "add enduser ann");
	managed_admin(m, "add partition A");
	managed_admin(m, "add partition B");
	managed_admin(m, "add number 71/A");
	ok("updateUser", "<userid>ann</userid><ipccExtension>71</ipccExtension>");
	sql_is(ipcc, "71");
	managed_admin(m, "add number 71/B");
	fails("updateUser", "<userid>ann</userid><ipccExtension>71</ipccExtension>", "5003",
	      "several");
	ok("updateUser", "<userid>ann</userid><ipccExtension>71</ipccExtension>"
			 "<ipccRoutePartition>B</ipccRoutePartition>");
	ok("getUser", "<userid>ann</userid>");
	IS("concat(//ipccExtension, //ipccRoutePartition, //primaryExtension)", "71B");
	fails("updateUser", "<userid>ann</userid><ipccExtension>72</ipccExtension>", "5007", "72");
	ok("updateUser", "<userid>ann</userid><ipccExtension/>");
	sql_is(ipcc, "");
	sql_is(nodes, "ccm1");
}
END_TEST

START_TEST(the_blanks_of_a_template_are_ignored)
{
	ok("addPhone",
	   "<phone>" PHONE "<callingSearchSpaceName uuid=\"?\"/><lines><line><index/>"
	   "<dirn uuid=\"?\"><pattern/></dirn></line><lineIdentifier><directoryNumber/>"
	   "</lineIdentifier><line><dirn><pattern>71</pattern></dirn></line></lines><speeddials>"
	   "<speeddial><dirn/><index> </index></speeddial></speeddials></phone>");
	ok("getPhone", NAMED);
	IS("concat(count(//line), //line/index, count(//speeddial))", "110");
	fails("updatePhone", NAMED "<lines><line><label>a</label></line></lines>", "-391", "dirn");
}
END_TEST

START_TEST(what_cucm_refuses_is_refused)
{
	fails("addUser", "<user><userid>u</userid></user>", "-391", "element lastName");
	fails("addRoutePartition", "<routePartition><name>a:b</name></routePartition>", "5003",
	      "':'");
	fails("addPhone", "<phone>" PHONE "<locationName>nope</locationName></phone>", "5007", "");
	IS("//faultstring",
	   "Item not valid: The specified nope was not found (element phone/locationName)");
}
END_TEST

START_TEST(parameters_are_found_by_their_internal_names)
{
	ok("updateServiceParameter",
	   "<processNodeName>ccm1</processNodeName><name>TimerT302_msec"
	   "</name><service>Cisco CallManager</service><value>4000</value>");
	sql_is("select paramvalue from processconfig where paramname = 'T302 Timer'", "4000");
	ok("listServiceParameter", "<searchCriteria><name>ClusterID</name></searchCriteria>");
	IS("//value", "StandAloneCluster");
}
END_TEST

#define CASE(name) SUITE_CASE_WITH(name, set_up, tear_down)

START_TEST(a_header_names_the_elements_that_are_not_simulated)
{
	ok("addPhone", "<phone>" PHONE "<description>x</description></phone>");
	ck_assert_ptr_null(managed_header(m, "Rehome-Warning"));
	ok("updatePhone", NAMED "<dndStatus>true</dndStatus><unattendedPort>true</unattendedPort>"
				"<lines>" LINE(1, 2001, "<e164Mask>5XXX</e164Mask>") "</lines>");
	ck_assert_str_eq(managed_header(m, "Rehome-Warning"),
			 "the column e164mask of lines is stored, but not simulated; "
			 "stored, but not simulated: unattendedPort, dndStatus");
}
END_TEST

START_TEST(gateways_local_route_groups_and_srst_references_survive_updates)
{
	managed_admin(m, "add gateway S0/DS1-0@gw MGCP --pool devices");
	managed_admin(m, "add routegroup PRI S0/DS1-0@gw");
	managed_admin(m, "add localroutegroup Local");
	managed_admin(m, "add routelist Out devices Local");
	managed_admin(m, "add routepattern 911");
	ok("updateRouteGroup", "<name>PRI</name><addMembers/><newName>T1</newName>");
	ok("getRouteGroup", "<name>T1</name>");
	IS("//member/deviceName", "S0/DS1-0@gw");
	ok("updateRouteGroup",
	   "<name>T1</name><members><member><deviceSelectionOrder>1"
	   "</deviceSelectionOrder><deviceName>S0/DS1-0@gw</deviceName></member></members>");
	ok("updateRouteList",
	   "<name>Out</name><addMembers><member><routeGroupName>T1</routeGroupName>"
	   "<selectionOrder>2</selectionOrder></member></addMembers>");
	ok("getRouteList", "<name>Out</name>");
	IS("concat(//member[1]/routeGroupName, ' ', //member[2]/routeGroupName)", "Local T1");
	ok("updateRoutePattern", "<pattern>911</pattern><destination><gatewayName>S0/DS1-0@gw"
				 "</gatewayName></destination>");
	fails("removeRouteGroup", "<name>Local</name>", "5007", "not found");
	ok("executeSQLQuery", "<sql>select d.name from device d, devicenumplanmap m where"
			      " m.fkdevice = d.pkid and d.tkclass = 2</sql>");
	IS("//row/name", "S0/DS1-0@gw");
	ok("getRoutePattern", "<pattern>911</pattern>");
	IS("//destination/gatewayName", "S0/DS1-0@gw");
	ok("getDevicePool", "<name>devices</name>");
	IS("//srstName", "Disable");
	ok("updateDevicePool", "<name>devices</name><srstName>Router</srstName>");
	ok("executeSQLQuery", "<sql>select s.name from srst s, devicepool p where p.fksrst = s.pkid"
			      " and p.name = 'devices'</sql>");
	IS("//row/name", "Router");
}
END_TEST

START_TEST(media_resources_in_use_cannot_be_removed)
{
	ok("addTranscoder",
	   "<transcoder><name>X</name><devicePoolName>devices</devicePoolName></transcoder>");
	ok("addMediaResourceGroup",
	   "<mediaResourceGroup><name>G</name><members><member><deviceName>X"
	   "</deviceName></member></members></mediaResourceGroup>");
	ok("updateDevicePool",
	   "<name>devices</name><mediaResourceListName>L</mediaResourceListName>");
	ok("updateMediaResourceList",
	   "<name>L</name><addMembers><member><mediaResourceGroupName>G"
	   "</mediaResourceGroupName><order>0</order></member></addMembers>");
	ok("getMediaResourceList", "<name>L</name>");
	IS("concat(//clause, ' ', //members)", "G G0");
	fails("getMtp", "<name>X</name>", "5007", "");
	fails("removeTranscoder", "<name>X</name>", "-692", "media resource group 'G'");
	fails("removeMediaResourceGroup", "<name>G</name>", "-692", "list 'L'");
	fails("removeMediaResourceList", "<name>L</name>", "-692", "device pool 'devices'");
}
END_TEST

START_TEST(version_10_omits_later_elements)
{
	for (int major = 10; major <= 11; major++) {
		managed_soap(m, "/axl/",
			     "<getPhone xmlns=\"" API
			     "%d.5\"><name>SEP000000000001</name></getPhone>",
			     major);
		IS("//phone/name", "SEP000000000001");
		IS("count(//elinGroup)", major == 10 ? "0" : "1");
	}
}
END_TEST

START_TEST(grp_10_rollover_requires_its_group_and_notifies_the_cluster)
{
	static const char *const values[] = { "Rollover to any line", "No Rollover" };
	struct db_missing_group missing[DB_PHONE_GROUPS_N];

	for (int i = 0; i < 2; i++) {
		ck_assert_int_eq(sqlite3_exec(db_sqlite(m->db), "DELETE FROM rehomechange", NULL,
					      NULL, NULL),
				 0);
		ok("updatePhone",
		   "<name>SEP000000000001</name><outboundCallRollover>%s</outboundCallRollover>",
		   values[i]);
		ck_assert_int_eq(db_missing_groups(m->db, "ivr", NULL, missing, NULL), !i);
		ck_assert_int_eq(sqlite3_exec(db_sqlite(m->db),
					      "DELETE FROM rehomechange WHERE tablename = 'device'",
					      NULL, NULL, NULL),
				 0);
		ck_assert_int_gt(sqlite3_changes(db_sqlite(m->db)), 0);
	}
}
END_TEST

int main(int argc, char **argv)
{
	const struct suite_case cases[] = {
		CASE(the_response_has_the_version_of_the_request),
		CASE(faults_have_the_codes_and_texts_of_cucm),
		CASE(objects_are_found_in_any_spelling),
		CASE(lists_are_searched_paged_and_reduced_to_the_returned_tags),
		CASE(lines_are_replaced_added_and_removed),
		CASE(members_keep_their_order),
		CASE(users_get_access_and_their_secrets_stay_hidden),
		CASE(stock_names_are_accepted),
		CASE(parameters_and_services_are_read_and_set),
		CASE(stored_xml_cannot_break_a_response),
		CASE(new_names_must_differ_in_more_than_case),
		CASE(a_lookup_does_not_guess_among_names_that_differ_in_case),
		CASE(a_translation_can_keep_the_search_space_of_the_caller),
		CASE(stock_objects_can_be_read_before_they_are_used),
		CASE(sql_shows_the_settings_of_phones_and_lines),
		CASE(sql_shows_the_ipcc_extension_and_the_publisher),
		CASE(the_blanks_of_a_template_are_ignored),
		CASE(what_cucm_refuses_is_refused),
		CASE(parameters_are_found_by_their_internal_names),
		CASE(a_header_names_the_elements_that_are_not_simulated),
		CASE(gateways_local_route_groups_and_srst_references_survive_updates),
		CASE(media_resources_in_use_cannot_be_removed),
		CASE(version_10_omits_later_elements),
		CASE(grp_10_rollover_requires_its_group_and_notifies_the_cluster),
	};

	return suite_main(argc, argv, "cluster/test_axl_objects", cases,
			  sizeof(cases) / sizeof(cases[0]));
}
