/* What inventory scripts read: types that Rehome lacks, gateways and sites, and SQL as on CUCM. */
#include <sqlite3.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "tests/lib/manage.h"
#include "tests/lib/suite.h"
#include "tests/lib/verbs.h"

#define IS(path, value) ck_assert_str_eq(managed_xpath(m, path), value)
#define STANDARD	"Standard Local Route Group"
#define LOCAL(name, value)                                                                         \
	"<localRouteGroup><name>" name "</name><value>" value "</value></localRouteGroup>"
#define FIRST_PHONE                                                                                \
	" from registrationdynamic r, device d, typerisstatus s where r.fkdevice = d.pkid"         \
	" and s.enum = r.tkrisstatus and d.name = 'SEP000000000001'"

static struct managed *m;

static void set_up(void)
{
	m = managed_new("sip-lab");
	/* The tests count the stored parameters. */
	ck_assert_int_eq(
		sqlite3_exec(db_sqlite(m->db), "DELETE FROM processconfig", NULL, NULL, NULL), 0);
}

static void tear_down(void)
{
	managed_destroy(&m);
}

static void post(const char *operation, const char *content)
{
	managed_soap(m, "/axl/", "<a:%s xmlns:a=\"http://www.cisco.com/AXL/API/14.0\">%s</a:%s>",
		     operation, content, operation);
}

__attribute__((format(printf, 2, 3))) static void ok(const char *operation, const char *format, ...)
{
	char *content;
	va_list args;

	va_start(args, format);
	ck_assert_int_ge(vasprintf(&content, format, args), 0);
	va_end(args);
	post(operation, content);
	free(content);
	ck_assert_msg(m->reply.status == 200, "%s: %.1500s", operation, m->reply.body);
}

static void fails(const char *operation, const char *content, const char *code)
{
	post(operation, content);
	IS("//axlcode", code);
}

/* The values of all rows, without separators. */
static void selects(const char *query, const char *expected)
{
	ok("executeSQLQuery", "<sql><![CDATA[%s]]></sql>", query);
	ck_assert_msg(!strcmp(managed_xpath(m, "//return"), expected), "%s: %s", query,
		      managed_xpath(m, "//return"));
}

static void updates(const char *statement, const char *rows)
{
	ok("executeSQLUpdate", "<sql><![CDATA[%s]]></sql>", statement);
	IS("//rowsUpdated", rows);
}

static void warns(const char *text)
{
	const char *header = managed_header(m, "Rehome-Warning");

	ck_assert_msg(text ? header && strstr(header, text) : !header, "%s",
		      header ? header : "none");
}

static void execute(const char *sql)
{
	ck_assert_int_eq(sqlite3_exec(db_sqlite(m->db), sql, NULL, NULL, NULL), 0);
}

static void stored_is(const char *sql, const char *expected)
{
	sqlite3_stmt *stmt;

	ck_assert_int_eq(sqlite3_prepare_v2(db_sqlite(m->db), sql, -1, &stmt, NULL), 0);
	ck_assert_int_eq(sqlite3_step(stmt), SQLITE_ROW);
	ck_assert_pstr_eq((const char *)sqlite3_column_text(stmt, 0), expected);
	sqlite3_finalize(stmt);
}

START_TEST(a_type_that_is_not_modeled_has_no_objects)
{
	static const char *const unsupported[] = { "addMeetMe",	 "updateMeetMe",    "removeMeetMe",
						   "listMeetM",	 "listmeetme",	    "list",
						   "listPhones", "updateLdapSystem" };

	ok("listAdvertisedPatterns", "<searchCriteria/>");
	ok("listPhoneNtp", "<searchCriteria><name>%%</name></searchCriteria>");
	IS("concat(count(//return), count(//return/*))", "10");
	warns("does not model PhoneNtp");
	fails("getMeetMe", "<pattern>1</pattern>", "5007");
	fails("getLdapSystem", "", "5007");
	warns("does not model LdapSystem");
	for (size_t i = 0; i < sizeof(unsupported) / sizeof(*unsupported); i++)
		fails(unsupported[i], "", "5002");
	ok("listGateway", "<searchCriteria/>");
	warns(NULL);
	execute("INSERT INTO rehomeunchecked (kind, name, reason) VALUES"
		" ('feature', 'gateways', 'x'), ('feature', 'meet-me conferences', 'x')");
	ok("listMeetMe", "<searchCriteria/>");
	warns("meet-me conferences");
	ok("listGateway", "<searchCriteria/>");
	warns("left out objects of these features: gateways");
}
END_TEST

START_TEST(gateways_and_voice_mail_are_the_objects_of_rehome_admin)
{
	managed_admin(m, "add gateway S0/SU0/DS1-0@gw.example.com MGCP --pool Default");
	managed_admin(m, "add gateway AALN/S0/SU1/0@gw.example.com MGCP --pool Default");
	ok("addH323Gateway", "<h323Gateway><name>192.0.2.1</name><devicePoolName>Default</"
			     "devicePoolName><sigDigits>4</sigDigits></h323Gateway>");
	stored_is("SELECT tkmodel || ' ' || gatewaysigdigits FROM device WHERE name = '192.0.2.1'",
		  "62 4");
	managed_admin(m, "change gateway 192.0.2.1 --gatewaypreserve t --gatewaycircuit cas "
			 "--gatewaysrstpatterns 9.!,911");
	ok("updateH323Gateway", "<name>192.0.2.1</name><sigDigits>5</sigDigits>");
	stored_is("SELECT printf('%d %s %d %s', gatewaysigdigits, gatewaypreserve, gatewaycircuit,"
		  " gatewaysrstpatterns) FROM device WHERE name = '192.0.2.1'",
		  "5 t 3 9.!,911");
	ok("listH323Gateway", "<returnedTags><name/></returnedTags>");
	IS("//return", "192.0.2.1");
	ok("listGateway", "<searchCriteria><domainName>gw%%</domainName></searchCriteria>");
	IS("//return", "gw.example.comMGCPDefault");
	ok("getGatewayEndpointAnalogAccess", "<name>AALN/S0/SU1/0@gw.example.com</name>");
	IS("concat(//domainName, ' ', //endpoint/devicePoolName)", "gw.example.com Default");
	fails("getGatewayEndpointDigitalAccessPri", "<name>AALN/S0/SU1/0@gw.example.com</name>",
	      "5007");
	fails("removeGateway", "<domainName>gw.example.com</domainName>", "5002");

	managed_admin(m, "add partition VM");
	ok("addVoiceMailPort", "<voiceMailPort><name>CiscoUM1-VI1</name><devicePoolName>Default</"
			       "devicePoolName><dnPattern>7001</dnPattern><routePartition>VM</"
			       "routePartition></voiceMailPort>");
	ok("updateVoiceMailPort", "<name>CiscoUM1-VI1</name><dnPattern>7002</dnPattern>");
	warns(NULL);
	ok("updateVoiceMailPort",
	   "<name>CiscoUM1-VI1</name><newName>CiscoUM1-VI1</newName><externalMask>1XXX</"
	   "externalMask><geoLocationName/><preemption>Default</preemption>");
	warns("ignored: externalMask, preemption");
	ok("getVoiceMailPort", "<name>CiscoUM1-VI1</name>");
	IS("concat(//dnPattern, '/', //routePartition)", "7002/VM");
	ok("addVoiceMailPilot", "<voiceMailPilot><dirn>7000</dirn></voiceMailPilot>");
	ok("addSrst", "<srst><name>Router</name><ipAddress>192.0.2.2</ipAddress></srst>");
	ok("addLocalRouteGroup", "<localRouteGroup><name>Local</name></localRouteGroup>");
	ok("listChange",
	   "<objectList><object>H323Gateway</object><object>Srst</object><object>VoiceMailPilot</"
	   "object><object>LocalRouteGroup</object></objectList>");
	IS("concat(//change[@type = 'H323Gateway'][1]/action, //change[@type = 'Srst']/action,"
	   " //change[@type = 'VoiceMailPilot']/action, //change[@type = 'LocalRouteGroup']/action,"
	   " count(//change[action = 'a']))",
	   "aaaa4");
}
END_TEST

START_TEST(the_local_route_groups_of_a_pool_are_the_real_mapping)
{
	static const char mapping[] =
		"SELECT group_concat(x) FROM (SELECT l.name || '=' || g.name AS x"
		" FROM devicepoolroutegroupmap JOIN routegroup AS l ON l.pkid = fkroutegroup_local"
		" JOIN routegroup AS g ON g.pkid = fkroutegroup ORDER BY 1)";

	managed_admin(m, "add routegroup A lab-trunk");
	managed_admin(m, "add routegroup B lab-trunk");
	managed_admin(m, "add localroutegroup Old");
	ok("updateLocalRouteGroup", "<localRouteGroup><name>Old</name><newName>Fax</"
				    "newName><newDescription>d</newDescription></localRouteGroup>");
	ok("getLocalRouteGroup", "<name>Fax</name>");
	IS("//description", "d");
	ok("updateDevicePool", "<name>Default</name>" LOCAL(STANDARD, "A") LOCAL("Fax", "B"));
	stored_is(mapping, "Fax=B," STANDARD "=A");
	ok("getDevicePool", "<name>Default</name>");
	IS("concat(//localRouteGroupName, //localRouteGroup[name = 'Fax']/value)", "AB");
	/* A client edits one of the two elements and sends both. */
	ok("updateDevicePool",
	   "<name>Default</name><localRouteGroupName>B</localRouteGroupName>" LOCAL(STANDARD, "A"));
	stored_is(mapping, "Fax=B," STANDARD "=B");
	ok("updateDevicePool",
	   "<name>Default</name><localRouteGroupName>B</localRouteGroupName>" LOCAL(STANDARD, "A")
		   LOCAL("Fax", ""));
	stored_is(mapping, STANDARD "=A");
	fails("updateDevicePool", "<name>Default</name>" LOCAL("A", "B"), "5007");
	fails("updateDevicePool", "<name>Default</name>" LOCAL("Fax", "Fax"), "5007");
}
END_TEST

START_TEST(clients_see_real_addresses_and_can_write_them_back)
{
	static const char destination[] =
		"<destination><addressIpv4>127.1.0.90</addressIpv4><port>5060</port><sortOrder>1</"
		"sortOrder></destination>";
	char uuid[40];

	ok("getSipTrunk", "<name>lab-trunk</name>");
	IS("//addressIpv4", "127.1.0.90");
	snprintf(uuid, sizeof(uuid), "%s", managed_xpath(m, "//destination/@uuid"));
	ok("updateSipTrunk", "<name>lab-trunk</name><destinations>%s</destinations>", destination);
	ok("getSipTrunk", "<name>lab-trunk</name>");
	IS("//destination/@uuid", uuid);
	selects("select address from siptrunkdestination where address = '127.1.0.90'",
		"127.1.0.90");
	ok("executeSQLQuery", "<sql>select * from siptrunkdestination</sql>");
	IS("//address", "127.1.0.90");
	updates("update siptrunkdestination set address = '127.1.0.90' where address like "
		"'127.1.%'",
		"1");
	managed_admin(m, "change siptrunk lab-trunk --destinations 127.1.0.90:5060,127.1.0.91");
	stored_is("SELECT group_concat(address) FROM (SELECT * FROM siptrunkdestination ORDER BY "
		  "sortorder)",
		  "127.c.0.90,127.1.0.91");
	ok("updateSipTrunk", "<name>lab-trunk</name><removeDestinations>%s</removeDestinations>",
	   destination);
	stored_is("SELECT group_concat(address) FROM siptrunkdestination", "127.1.0.91");
	for (int i = 0; i < 2; i++) {
		const char *written = i ? "127.1.0.92" : "127.c.0.92";

		ok("updateSipTrunk",
		   "<name>lab-trunk</name><destinations><destination><addressIpv4>%s</"
		   "addressIpv4></destination></destinations>",
		   written);
		ok("getSipTrunk", "<name>lab-trunk</name>");
		IS("//addressIpv4", written);
	}
}
END_TEST

START_TEST(parameters_have_the_names_and_values_of_cucm)
{
	selects("select paramname, paramvalue from processconfig where paramname = "
		"'ClusterSecurityMode'",
		"ClusterSecurityMode0");
	warns(NULL);
	selects("select (select paramvalue from processconfig where paramname = \"ClusterID\")",
		"StandAloneCluster");
	selects("select paramvalue from processconfig where paramname like 'AutoCallPick%'", "F");
	updates("update processconfig set paramvalue = 'T' where paramname = "
		"'AutoCallPickupEnabled'",
		"1");
	stored_is("SELECT paramname || paramvalue FROM processconfig", "Auto Call Pickup EnabledT");
	managed_admin(m,
		      "change parameter callmanager 'Auto Call Pickup Enabled' --paramvalue True");
	selects("select p.paramvalue from processconfig p where p.paramname = "
		"'AutoCallPickupEnabled'",
		"T");
	selects("select paramname, paramvalue from processconfig where paramname = 'Auto Call "
		"Pickup Enabled'",
		"Auto Call Pickup EnabledTrue");
	updates("update processconfig p set p.paramvalue = 'F' where paramname like 'Auto Call%'",
		"1");
	updates("insert into processconfig (tkservice, paramname, paramvalue) values (0, "
		"'TimerT302_msec', 4000)",
		"1");
	ok("getServiceParameter", "<processNodeName>ccm1</processNodeName><name>T302 "
				  "Timer</name><service>Cisco CallManager</service>");
	IS("//value", "4000");
	selects("select count(*) from processconfig where paramname in ('ClusterID', 'MohEnabled')",
		"1");
	warns("'MohEnabled'");
	selects("select distinct paramvalue from processconfig where paramname = 'CdrEnabled'",
		"F");
}
END_TEST

START_TEST(rehomes_own_parameter_names_select_only_stored_rows)
{
	static const char insert[] =
		"insert into processconfig (tkservice, paramname, paramvalue) select 0, 'T302 "
		"Timer', 4000"
		" where not exists (select 1 from processconfig where paramname = 'T302 Timer')";

	selects("select count(*) from processconfig where paramname = 'T302 Timer'", "0");
	warns("'T302 Timer'");
	updates(insert, "1");
	updates(insert, "0");
	updates("update processconfig set paramvalue = 5000 where paramname = 'T302 Timer'", "1");
	warns(NULL);
	selects("select paramname, paramvalue from processconfig where paramname like 'T302%'",
		"T302 Timer5000");
	updates("delete from processconfig where paramname = 'T302 Timer'", "1");
	warns(NULL);
	updates(insert, "1");
	updates("update processconfig p set paramvalue = 6000, tkparam = 1 where p.paramname = "
		"'TimerT302_msec'",
		"1");
	stored_is("SELECT paramname || paramvalue FROM processconfig", "T302 Timer6000");
	updates("delete from processconfig where paramname = 'TimerT302_msec'", "1");
	stored_is("SELECT count(*) FROM processconfig", "0");
}
END_TEST

START_TEST(a_value_that_rehome_never_stores_gets_a_warning)
{
	static const char *const queries[][2] = {
		{ "device where tkclass = 253", "253" },
		{ "device d where d.tkclass in (1, '4')", "'4'" },
		{ "device d where 12 = d.tkclass", "12" },
		{ "device where tkmodel = 126", "126" },
		{ "device where tkdeviceprofile = 2", "tkdeviceprofile 2" },
		{ "device where name like 'MTP%'", "'MTP%'" },
		{ "device, typeclass c where c.enum = tkclass and c.name = \"Device Profile\"",
		  NULL },
		{ "device where tkmodel in (select enum from typemodel where name matches "
		  "'Music*')",
		  "Music" },
		{ "numplan where tkpatternusage = 8", "8" },
		{ "enduserdevicemap where tkuserassociation = 9", "9" },
		{ "processconfig where lower(paramname) like lower('%MOH%')", "MOH" },
		{ "processconfig p where 'MohEnabled' = p.paramname", "MohEnabled" },
		{ "device where tkclass in (1, 2, 8) and tkmodel = 7 and tkclass <> 254", NULL },
		{ "device d, typemodel m where m.name like 'Cisco%' and d.name = 'absent'", NULL },
		{ "numplan where tkpatternusage = 3 and tkpatternusage not in (8)", NULL },
		{ "processconfig where paramname like '%Timer%' and paramvalue = 'x'", NULL },
	};

	for (size_t i = 0; i < sizeof(queries) / sizeof(*queries); i++) {
		ok("executeSQLQuery", "<sql><![CDATA[select count(*) from %s]]></sql>",
		   queries[i][0]);
		warns(queries[i][1]);
	}
	execute("UPDATE device SET tkdeviceprofile = 2 WHERE name = 'SEP000000000001'");
	selects("select count(*) from device where tkdeviceprofile = 2", "1");
	warns(NULL);
}
END_TEST

START_TEST(text_that_is_not_set_compares_as_in_cucm)
{
	static const char *const queries[][2] = {
		{ "select count(*) from enduser where mailid = ''", "2" },
		{ "select count(*) from enduser where mailid <> '' or mailid is not null", "0" },
		{ "select count(*), count(mailid) from enduser where mailid is null", "20" },
		{ "select count(*) from enduser where mailid is '' and mailid isnull", "2" },
		{ "select count(*) from (select * from enduser) where mailid is null", "2" },
		{ "select first 1 nvl(m, 'a'), nvl2(m, 1, 2), decode(m, '', 'b'), decode(m, null, "
		  "'c')"
		  " from (select mailid as m from enduser)",
		  "a2bc" },
		{ "select first 1 coalesce(title, mailid, 'a'), decode(title, '', 'b') from "
		  "enduser",
		  "ab" },
		{ "select count(*) from enduser where mailid not like '%@%' and length(title) = 0",
		  "2" },
		{ "select count(*) from (select * from enduser) where mailid = ''", "2" },
		{ "select count(*) from (select mailid from enduser) where mailid = ''", "2" },
		{ "select mailid, count(*) from enduser group by mailid", "2" },
		{ "select first 1 'a' || middlename || 'b' from enduser", "ab" },
		{ "select count(*) from device d left join enduser u on u.pkid = d.fkenduser"
		  " where u.mailid is null and d.name = 'lab-trunk'",
		  "1" },
		{ "select count(*) > 0 from callforwarddynamic where cfadestination = ''", "1" },
		{ "select count(*) from callforwarddynamic where cfadestination is not null", "0" },
		{ "select count(*) from device d, sipprofile p where p.pkid = d.fksipprofile",
		  "3" },
	};

	for (size_t i = 0; i < sizeof(queries) / sizeof(*queries); i++)
		selects(queries[i][0], queries[i][1]);
	updates("update enduser u set title = 'x' where u.title = ''", "2");
	updates("update numplan set cfbdestination = '' where dnorpattern = '1001'", "1");
	selects("select count(*) from telecasterservice", "0");
	warns("telecasterservice");
	selects("select d.name from device d, phonetemplate t where d.fkphonetemplate = t.pkid",
		"");
	warns("fkphonetemplate");
}
END_TEST

START_TEST(registrationdynamic_follows_a_phone_and_remembers_it)
{
	selects("select lastknownucm, s.name, lastactive, lastseen > 0" FIRST_PHONE,
		"ccm1Registered01");
	warns(NULL);
	selects("select count(*) from registrationdynamic where lastseen = 0", "2");
	verbs.host = m->host;
	ck_assert_int_eq(verb_do(SIM_ON_PHONE, "call", "SEP000000000001", "1002", NULL), 0);
	managed_wait(m, 2000);
	selects("select lastactive > 0" FIRST_PHONE, "1");
	ck_assert_int_eq(verb_do(SIM_ON_PHONE, "hangup", "SEP000000000001", NULL, NULL), 0);
	managed_wait(m, 2000);
	managed_do(m, "kill", "target", "ccm1:callmanager", NULL);
	managed_wait(m, 60000);
	selects("select lastknownucm, s.name, lastactive > 0" FIRST_PHONE, "ccm2Registered1");
	managed_do(m, "power_off", "node", "ccm2", NULL);
	managed_wait(m, 60000);
	selects("select lastknownucm, s.name, lastknownipaddress" FIRST_PHONE,
		"ccm2Unregistered127.1.2.1");
	ok("getRegistrationDynamic", "<device>SEP000000000001</device>");
	IS("concat(//lastKnownUcm, //risStatus)", "ccm2Unregistered");
	fails("executeSQLUpdate", "<sql>delete from registrationdynamic</sql>", "-274");
}
END_TEST

START_TEST(the_change_log_keeps_the_latest_100000)
{
	char queue[40], request[120];

	ok("listChange", "<objectList><object>Srst</object></objectList>");
	snprintf(queue, sizeof(queue), "%s", managed_xpath(m, "//queueId"));
	execute("DELETE FROM rehomeobjectchange; INSERT INTO rehomeobjectchange (id, tablename) "
		"VALUES (1, 'x'), (2, 'x'), (3, 'x'), (100001, 'x')");
	managed_admin(m, "add srst Router");
	ok("listChange", "<startChangeId queueId=\"%s\">3</startChangeId>", queue);
	IS("concat(//firstChangeId, ' ', //lastChangeId, ' ', count(//change))", "3 100002 1");
	snprintf(request, sizeof(request), "<startChangeId queueId=\"%s\">2</startChangeId>",
		 queue);
	fails("listChange", request, "5007");
	ok("listChange", "%s", "");
	IS("count(//change)", "1");
}
END_TEST

START_TEST(devices_are_counted_by_class)
{
	ok("getNumDevices", "<class>Phone</class>");
	IS("//return", "8"); /* as in CUCM, CTI ports are of this class */
	ok("getNumDevices", "<class>Trunk</class>");
	IS("//return", "1");
	ok("getNumDevices", "<class>Gateway</class>");
	IS("//return", "0");
	fails("getNumDevices", "<class>Fone</class>", "5003");
	fails("getNumDevices", "", "5003");
}
END_TEST

#define CASE(name) SUITE_CASE_WITH(name, set_up, tear_down)

int main(int argc, char **argv)
{
	const struct suite_case cases[] = {
		CASE(a_type_that_is_not_modeled_has_no_objects),
		CASE(gateways_and_voice_mail_are_the_objects_of_rehome_admin),
		CASE(the_local_route_groups_of_a_pool_are_the_real_mapping),
		CASE(clients_see_real_addresses_and_can_write_them_back),
		CASE(parameters_have_the_names_and_values_of_cucm),
		CASE(rehomes_own_parameter_names_select_only_stored_rows),
		CASE(a_value_that_rehome_never_stores_gets_a_warning),
		CASE(text_that_is_not_set_compares_as_in_cucm),
		CASE(registrationdynamic_follows_a_phone_and_remembers_it),
		CASE(devices_are_counted_by_class),
		CASE(the_change_log_keeps_the_latest_100000),
	};

	return suite_main(argc, argv, "cluster/test_axl_inventory", cases,
			  sizeof(cases) / sizeof(cases[0]));
}
