/* What a Bulk Administration export becomes in the database. Each import is also repeated. */
#include <stdlib.h>
#include <string.h>

#include "tests/lib/bat_fixture.h"
#include "tests/lib/suite.h"

#define CLUSTER                                                                                    \
	"#callmanagergroup.csv\nCALL MANAGER GROUP NAME,CALL MANAGER 1,CALL MANAGER 2\n"           \
	"G,CM_b,CM_10.1.1.1\n"                                                                     \
	"#devicepool.csv\nDEVICE POOL NAME,CISCO UNIFIED CALLMANAGER GROUP\nP,G\n"                 \
	"#partition.csv\nNAME\nA\nB\n"                                                             \
	"#css.csv\nNAME,ROUTE PARTITION 1,ROUTE PARTITION 2\nC,B,A\n"
#define PHONES "#phone.csv\nDevice Name,Device Pool,Device Type,"

#define SELECTS(sql, result) ck_assert_str_eq(bat_query(sql), result)
#define MEMBERS                                                                                    \
	"SELECT n.name FROM callmanagergroupmember m JOIN callmanager c ON c.pkid = "              \
	"m.fkcallmanager JOIN processnode n ON n.pkid = c.fkprocessnode ORDER BY priority"
#define LINES                                                                                      \
	"SELECT d.name, numplanindex, dnorpattern FROM devicenumplanmap JOIN device d ON d.pkid "  \
	"= fkdevice JOIN numplan n ON n.pkid = fknumplan ORDER BY 1, 2"
#define ACTIVE                                                                                     \
	"SELECT n.name, count(s.pkid) FROM processnode n LEFT JOIN processnodeservice s ON "       \
	"s.fkprocessnode = n.pkid AND s.isactive = 't' WHERE nodeid > 1 GROUP BY nodeid"

START_TEST(nodes_are_inferred_from_groups_and_keep_deactivated_services)
{
	bat_import(CLUSTER);
	SELECTS(MEMBERS, "b 10.1.1.1");
	SELECTS(ACTIVE, "b|2 10.1.1.1|2");
	ck_assert(bat_noted("warnings", "inferred", "10.1.1.1"));
	ck_assert(bat_noted("warnings", "were activated", "b"));
	ck_assert_int_eq(db_set_service(bat_db, "b", DB_SERVICE_CTIMANAGER, false, NULL), 0);
	bat_import(CLUSTER);
	SELECTS(ACTIVE, "b|1 10.1.1.1|2");
}
END_TEST

START_TEST(each_user_with_the_same_groups_is_warned_of)
{
	bat_import("#enduser.csv\nUSER ID,LAST NAME,ACCESS CONTROL GROUP 1\n"
		   "a,A,Standard CCM End Users\n"
		   "b,B,Standard CTI Allow Control of All Devices\n"
		   "c,C,Standard CTI Allow Control of All Devices\n");
	ck_assert(!bat_noted("warnings", "unencrypted", "a"));
	ck_assert(bat_noted("warnings", "unencrypted", "b"));
	ck_assert(bat_noted("warnings", "unencrypted", "c"));
}
END_TEST

START_TEST(group_members_are_matched_with_servers)
{
	static const char *const exports[] = {
		"#server.csv\nHOST NAME/IP ADDRESS\n10.0.0.1\nb.example.com\nimp\n"
		"#callmanager.csv\nSERVER,CISCO UNIFIED CALLMANAGER NAME\n"
		"10.0.0.1,CM_first\nB.example.com,Second\n"
		"#CallManagerGroup.csv\nNAME,CALLMANAGER 1,CALLMANAGER 2\nG,second,CM_first\n",
		"#server.csv\nHOST NAME/IP "
		"ADDRESS,DESCRIPTION\n10.0.0.1,first\nb.example.com,\nimp,\n"
		"#callmanagergroup.csv\nNAME,CALL MANAGER 1,CALL MANAGER 2\nG,CM_b,CM_first\n",
	};

	bat_import(exports[_i]);
	SELECTS(MEMBERS, "b.example.com 10.0.0.1");
	SELECTS(ACTIVE, _i ? "10.0.0.1|2 b.example.com|2 imp|0" : "10.0.0.1|2 b.example.com|2");
	ck_assert(_i ? bat_noted("warnings", "run no service", "imp")
		     : bat_noted("skipped", "IM and Presence", "imp"));
}
END_TEST

START_TEST(a_lone_phone_file_gets_placeholders)
{
	bat_import("#x.txt\nMAC ADDRESS,DEVICE POOL,CSS,DIRECTORY NUMBER 1,ROUTE PARTITION 1\n"
		   "00:11:22:aa:bb:cc,P,C,1001,A\n");
	SELECTS(LINES, "SEP001122AABBCC|1|1001");
	SELECTS(MEMBERS, "ccm1");
	SELECTS("SELECT count(*) FROM callingsearchspacemember", "1");
	ck_assert(bat_noted("warnings", "devicepool.csv is missing", "P"));
	ck_assert(bat_noted("warnings", "no device type", "SEP001122AABBCC"));
}
END_TEST

START_TEST(an_update_follows_changed_models_protocols_and_lines)
{
#define HEADING PHONES "Device Protocol,Directory Number 1,Directory Number 2,Directory Number 3\n"
	bat_import(CLUSTER HEADING "SEP1,P,Cisco 7965,SCCP,1001,1002,1003\n");
	bat_import(HEADING "sep1,p,Cisco 8851,SIP,1002,1001,\n");
	SELECTS(LINES, "SEP1|1|1002 SEP1|2|1001");
	SELECTS("SELECT m.name, tkdeviceprotocol FROM device JOIN typemodel m ON enum = tkmodel",
		"Cisco 8851|11");
}
END_TEST

START_TEST(a_shared_number_takes_the_first_value_of_each_setting)
{
	bat_import(CLUSTER PHONES "Directory Number 1,Alerting Name 1,Forward All Destination 1\n"
				  "SEP1,P,7960,+1408,One,\nSEP2,P,7960,\\+1408,Two,\\+1212\n"
				  "#directorynumber.csv\nDirectory Number,Description,Active\n"
				  "\\+1408,\"Two\r\nlines\",f\n1002,,f\n1003,NULL,t\n");
	SELECTS("SELECT dnorpattern, alertingname, description, cfadestination FROM numplan n "
		"JOIN callforwarddynamic ON fknumplan = n.pkid ORDER BY 1",
		"1003||| \\+1408|One|Two lines|+1212");
	ck_assert(bat_noted("skipped", "inactive", "1002"));
}
END_TEST

START_TEST(unsupported_devices_and_forwards_are_named)
{
	bat_import(CLUSTER PHONES "Device Protocol,XML,Extension Mobility,Directory Number 1,"
				  "Forward All Voice Mail 1,Forward All Destination 1\n"
				  "AN1,P,H.323 Client,H.225,,f,1001,f,\n"
				  "SEP1,P,Cisco 8845,SIP,<a b=\"1\">1,7</a>,t,1002,t,1001\n"
				  "PORT,P,CTI Port,SCCP,,f,1003,f,5XXX\n");
	SELECTS(LINES, "PORT|1|1003 SEP1|1|1002");
	SELECTS("SELECT count(*), count(cfadestination) FROM callforwarddynamic", "3|0");
	SELECTS("SELECT count(*) FROM callforwarddynamic WHERE cfavoicemailenabled = 't'", "1");
	ck_assert(bat_noted("skipped", "'H.323 Client'", "AN1"));
	ck_assert(bat_noted("warnings", "voice mail", "1002"));
	ck_assert(bat_noted("warnings", "mask", "1003"));
	SELECTS("SELECT name FROM device WHERE allowhotelingflag = 't'", "SEP1");
}
END_TEST

START_TEST(profiles_get_their_users_and_phones_their_login_urls)
{
	static const char urls[] =
		"SELECT s.name, count(DISTINCT n.pkid), group_concat(DISTINCT d.name) FROM "
		"rehomeloginservice s JOIN rehomeloginnode n ON n.fkloginservice = s.pkid LEFT "
		"JOIN rehomeloginphone p ON p.fkloginservice = s.pkid LEFT JOIN device d ON d.pkid "
		"= fkdevice GROUP BY 1";

	bat_import(CLUSTER PHONES
		   "Service Name 1,Service Name 2\nSEP1,P,7960,e\u00a0m,All\nSEP2,P,7960,,\n"
		   "#ipphoneservices.csv\nSERVICE NAME,SERVICE URL,ENTERPRISE SUBSCRIPTION\n"
		   "E M,http://10.1.1.1:8080/emapp/EMAppServlet,f\nAll,http://lb/emapp/"
		   ",t\nUnused,http://b/"
		   "emapp/,f\nNews,http://a/,t\n"
		   "#deviceprofile.csv\nDevice Profile Name,Directory Number 1\nAnn "
		   "Desk,2001\nA/B,2002\n"
		   "#enduser.csv\nUSER ID,LAST NAME,DEVICE NAME 1,TYPE USER ASSOCIATION 1,DEFAULT "
		   "PROFILE 1\n"
		   "ann,A,ann\u00a0desk,Profile Available,t\n");
	SELECTS(LINES, "Ann Desk|1|2001");
	SELECTS(urls, "All|2| E M|1|SEP1");
	SELECTS("SELECT tkuserassociation, defaultprofile FROM enduserdevicemap", "2|t");
	bat_import("#enduser.csv\nUSER ID,DEVICE NAME 1,TYPE USER ASSOCIATION 1\nann,,\n");
	SELECTS("SELECT count(*) FROM enduserdevicemap", "0");
}

START_TEST(phones_of_unknown_models_get_a_stand_in)
{
#define MODELS                                                                                     \
	"SELECT m.name, tkdeviceprotocol FROM device d JOIN typemodel m ON enum = tkmodel ORDER "  \
	"BY d.name"
	bat_import(CLUSTER PHONES "Device Protocol\nSEP1,P,Cisco 7965,SCCP\n");
	bat_import(PHONES "Device Protocol\nSEP1,P,Cisco 9999,SIP\nSEP2,P,Cisco 8841,SCCP\n"
			  "SEP3,P,Cisco 7962G,SCCP\nSEP4,P,CP-8841-K9=,\nSEP5,P,Cisco 9999,\n"
			  "SEP6,P,Cisco 7965,SPI\nT,P,Universal Device Template,SIP\n");
	SELECTS(MODELS, "Cisco 8865|11 Cisco 7975|0 Cisco 7962|0 Cisco 8841|11 Cisco 8865|11 "
			"Cisco 7965|0");
	ck_assert(bat_noted("warnings", "'Cisco 9999' over SIP", "SEP1"));
	ck_assert(bat_noted("warnings", "'Cisco 8841' over SCCP", "SEP2"));
	ck_assert(bat_noted("warnings", "is ignored", "SEP6"));
	ck_assert(bat_noted("skipped", "Template", "T"));
}
END_TEST

START_TEST(placeholders_are_recorded_until_they_are_defined)
{
#define PLACEHOLDERS "SELECT kind, name FROM rehomeplaceholder ORDER BY 1, 2"
	bat_import(PHONES "CSS,DN 1,Partition 1\nSEP1,P,7960,C,1001,A\nSEP2,Default,7960,,,\n");
	SELECTS(PLACEHOLDERS, "devicepool|Default devicepool|P group|Default node|ccm1 "
			      "partition|A searchspace|C");
	bat_import("#partition.csv\nNAME\na\n#css.csv\nNAME,DESCRIPTION\nC,no members\n"
		   "#devicepool.csv\nNAME,GROUP\nDefault,Default\n");
	SELECTS(PLACEHOLDERS, "devicepool|P group|Default node|ccm1 searchspace|C");
	bat_import(CLUSTER);
	SELECTS(PLACEHOLDERS, "group|Default");
	SELECTS(ACTIVE, "b|2 10.1.1.1|2");
}
END_TEST

START_TEST(inferred_nodes_become_their_servers)
{
#define GROUPS	"#callmanagergroup.csv\nNAME,MEMBER 1,MEMBER 2\nG,CM_sub,CM_pub\n"
#define SERVERS "#server.csv\nNAME\n10.0.0.1\n10.0.0.2\n"
	if (_i == 2)
		bat_import(SERVERS);
	bat_import(_i == 1 ? SERVERS GROUPS : GROUPS);
	SELECTS(ACTIVE, _i == 2 ? "10.0.0.1|0 10.0.0.2|0 sub|2 pub|2" : "sub|2 pub|2");
	if (_i == 3) {
		bat_import("#server.csv\nNAME,DESCRIPTION\n10.0.0.1,pub\nsub.example.com,\n");
		SELECTS(ACTIVE, "sub.example.com|2 10.0.0.1|2");
	}
	bat_import(SERVERS "#callmanager.csv\nSERVER,NAME\n10.0.0.1,CM_pub\n10.0.0.2,CM_sub\n");
	SELECTS(ACTIVE, "10.0.0.2|2 10.0.0.1|2");
	SELECTS(MEMBERS, "10.0.0.2 10.0.0.1");
}
END_TEST

START_TEST(a_lost_plus_is_reported_where_the_value_matches_nothing)
{
	bat_import(CLUSTER PHONES
		   "DN 1,Forward All Destination 1\n"
		   "SEP1,P,7960,\\+14085551001,14085551002\nSEP2,P,7960,\\+14085551002,4930123456\n"
		   "SEP3,P,7960,\\+4930123456,12125550000\n"
		   "#translationpattern.csv\nPATTERN,CALLED PARTY TRANSFORM MASK\n"
		   "1XXX,1408555XXXX\n49!,\n");
	ck_assert(bat_noted("warnings", "leading +",
			    "14085551002 (phone.csv row 1, Forward All Destination 1)"));
	ck_assert(bat_noted(
		"warnings", "leading +",
		"1408555XXXX (translationpattern.csv row 1, CALLED PARTY TRANSFORM MASK)"));
	ck_assert(!bat_noted("warnings", "leading +",
			     "4930123456 (phone.csv row 2, Forward All Destination 1)"));
	ck_assert(!bat_noted("warnings", "leading +",
			     "12125550000 (phone.csv row 3, Forward All Destination 1)"));
}
END_TEST

START_TEST(missing_and_unrecognized_optional_files_are_not_fatal)
{
#define PILOT "#huntpilot.csv\nHUNT PILOT,HUNT LIST 1\n5000,HL\n"
	bat_import(CLUSTER PILOT "#serviceparameter.csv\nKEY,SETTING\na,b\n");
	ck_assert(bat_noted("warnings", "huntlist.csv is missing", "HL"));
	ck_assert_uint_eq(json_array_size(json_object_get(bat_summary, "ignored_files")), 1);
	bat_import(PILOT "#huntlist.csv\nNAME,GROUP,LINE GROUP 1\nHL,G,LG\n"
			 "#serviceparameter.csv\nSERVICE,PARAMETER NAME,PARAMETER VALUE\n"
			 "Cisco CallManager,TimerT302_msec,5000\n");
	ck_assert(bat_noted("warnings", "linegroup.csv is missing", "LG"));
	SELECTS("SELECT kind, name FROM rehomeunchecked WHERE kind <> 'setting'", "linegroup|LG");
	SELECTS("SELECT paramname FROM processconfig", "T302 Timer");
	ck_assert_int_ne(bat_try("#serviceparameter.csv\nKEY,SETTING\na,b\n"), 0);
	ck_assert_ptr_nonnull(strstr(bat_error.text, "'PARAM NAME'"));
}
END_TEST

START_TEST(the_clause_of_a_search_space_follows_its_partitions)
{
	static const char *const steps[][2] = {
		{ "UPDATE routepartition SET name = 'Z' WHERE name = 'B'", "Z:A" },
		{ "UPDATE callingsearchspacemember SET sortorder = 9 WHERE sortorder = 1", "A:Z" },
		{ "DELETE FROM callingsearchspacemember WHERE sortorder = 9", "A" },
		{ "DELETE FROM callingsearchspacemember", "" },
	};

	bat_import(CLUSTER);
	SELECTS("SELECT clause FROM callingsearchspace", "B:A");
	for (size_t i = 0; i < sizeof(steps) / sizeof(steps[0]); i++) {
		bat_query(steps[i][0]);
		SELECTS("SELECT clause FROM callingsearchspace", steps[i][1]);
	}
}
END_TEST

START_TEST(voice_mail_flags_follow_the_export)
{
#define VOICE_MAIL "#ctiroutepoint.csv\nDEVICE NAME,DEVICE POOL,DIRECTORY NUMBER 1,FORWARD "
	bat_import(CLUSTER VOICE_MAIL "ON CTI FAILURE VOICEMAIL 1\nRP,P,5000,t\n");
	bat_import(VOICE_MAIL "NO ANSWER INTERNAL VOICEMAIL 1\nRP,P,5000,t\n");
	SELECTS("SELECT cfdfvoicemailenabled, cfnaintvoicemailenabled FROM numplan", "t|t");
	ck_assert(bat_noted("warnings", "voice mail", "5000"));
	bat_import(VOICE_MAIL "ON CTI FAILURE VOICEMAIL 1\nRP,P,5000,f\n");
	SELECTS("SELECT cfdfvoicemailenabled, cfnaintvoicemailenabled FROM numplan", "f|t");
}
END_TEST

START_TEST(patterns_route_as_in_cucm_or_are_not_checked)
{
	bat_import(
		CLUSTER
		"#routepattern.csv\nROUTE PATTERN,ROUTE PARTITION,ROUTE OPTION,GATEWAY/ROUTE LIST\n"
		"9.!,A,f,Trunk\n9.@,A,f,Trunk\n911,A,f,\n"
		"#directorynumber.csv\nDirectory Number,Route Partition,Active\n911,A,t\n"
		"#css.csv\nNAME,ROUTE PARTITION 1\nURIs,Directory URI\n"
		"#translationpattern.csv\nTRANSLATION PATTERN,ROUTE PARTITION,ROUTE OPTION,"
		"DISCARD DIGITS,USE ORIGINATOR'S CALLING SEARCH SPACE,"
		"ROUTE NEXT HOP BY CALLING PARTY NUMBER\n"
		",B,f,NULL,f,f\n1X+,B,FALSE,predot trailing-#,f,f\n2X,B,t,,f,f\n3X,B,f,,t,f\n"
		"4X,B,f,,f,t\n5X,B,f,Other,f,f\n6000.0,B,f,,f,f\n800.0,B,f,PreDot,f,f\n");
	SELECTS("SELECT dnorpattern, tkpatternusage, blockenable, d.name FROM numplan LEFT JOIN "
		"digitdiscardinstruction d ON d.pkid = fkdigitdiscardinstruction ORDER BY 1",
		"|3|f| 1X+|3|f|PreDot Trailing-# 2X|3|t| 3X|3|f| 4X|3|f| 5X|3|f| 6000|3|f| "
		"800.0|3|f|PreDot 9.!|5|f| 911|5|f|");
	SELECTS("SELECT name FROM rehomeunchecked WHERE kind <> 'setting' ORDER BY 1",
		"4X 5X 9.! 9.@");
	ck_assert(bat_noted("warnings", "cannot follow", "9.!/A"));
	ck_assert(bat_noted("skipped", "patterns with @", "9.@/A"));
	SELECTS("SELECT dnorpattern FROM numplan WHERE useoriginatorcss = 't'", "3X");
	bat_import("#translationpattern.csv\nTRANSLATION PATTERN,ROUTE PARTITION\n9.!,A\n");
	SELECTS("SELECT tkpatternusage FROM numplan WHERE dnorpattern = '9.!'", "3");
}
END_TEST

START_TEST(hunting_pickup_park_and_parameters_are_imported)
{
	bat_import(CLUSTER PHONES
		   "Directory Number 1,Route Partition 1,Call Pickup Group 1\n"
		   "SEP1,P,7960,1001,A,PG\nSEP2,P,7960,1002,A,\n"
		   "#callpickupgroup.csv\nCPG NUMBER,ROUTE PARTITION,CPG NAME\n1001,B,PG\n"
		   "#callpark.csv\nCALL PARK NUMBER,UNIFIED CALLMANAGER\n77XX,CM_10.1.1.1\n"
		   "#linegroup.csv\nNAME,TYPE DISTRIBUTION ALGORITHM,LINE SELECTION ORDER 1,"
		   "DN OR PATTERN 1,ROUTE PARTITION 1,LINE SELECTION ORDER 2,DN OR PATTERN 2,"
		   "ROUTE PARTITION 2,DN OR PATTERN 3\nLG,top_down,1,1001,A,0,1002,A,8888\n"
		   "#huntlist.csv\nNAME,CALLMANAGER GROUP,LINE GROUP 1\nHL one,G,LG\n"
		   "#huntpilot.csv\nHUNT PILOT,MAXIMUM HUNT TIMER,HUNT LIST 1\n5000,600,HL one\n"
		   "#serviceparameter.csv\nSERVER,PARAM NAME,PARAM VALUE,SERVICE TYPE\n"
		   "EnterpriseWideData,ForwardNoAnswerTimeout,20,Cisco CallManager\n"
		   "b,Maximum Number of Registered Devices,7500,Cisco CallManager\n"
		   "EnterpriseWideData,TimerT302_msec,1,Cisco CallManager\n");
	SELECTS("SELECT dnorpattern FROM linegroupnumplanmap JOIN numplan n ON n.pkid = fknumplan "
		"ORDER BY lineselectionorder",
		"1002 1001");
	ck_assert(bat_noted("skipped", "line group members", "8888"));
	SELECTS("SELECT dnorpattern, tkpatternusage, r.name, cfnaduration FROM numplan LEFT JOIN "
		"routepartition r ON r.pkid = fkroutepartition WHERE tkpatternusage <> 2 ORDER BY "
		"1",
		"1001|4|B| 5000|7||600 77XX|0||");
	SELECTS("SELECT count(*) FROM pickupgrouplinemap", "1");
	SELECTS("SELECT paramname, paramvalue FROM processconfig ORDER BY 1",
		"Forward No Answer Timer|20 Maximum Number of Registered Devices|7500");
	ck_assert(bat_noted("skipped", "does not allow", "TimerT302_msec"));
}
END_TEST

START_TEST(users_get_their_groups_and_devices_but_no_credentials)
{
	char *summary;

	bat_import(CLUSTER PHONES
		   "Owner User ID,Application User 1\nSEP1,P,7960,DESK1,ivr\nSEP2,P,7960,gone,\n"
		   "#enduser.csv\nUSER ID,LAST NAME,PASSWORD 1,PIN 1,DIGEST CREDENTIALS,"
		   "ACCESS CONTROL GROUP 1,DEVICE NAME 1,DEVICE NAME 2,TYPE USER ASSOCIATION 2\n"
		   "desk1,Desk,s3cret,s3cret,s3cret,Other,sep1,UDP1,Profile Available\n"
		   "#appuser.csv\nAPPLICATION USER NAME,IS STANDARD APPLICATION USER,"
		   "DIR GROUP NAME 1,DEVICE NAME 1\nivr,f,Custom,SEP2\nCCMSysUser,t,,\n"
		   "#accesscntrlgrp.csv\nDIR GROUP NAME,FUNCTION ROLE NAME 1\n"
		   "Custom,Standard CTI Enabled\n");
	SELECTS("SELECT name, userid FROM device JOIN enduser u ON u.pkid = fkenduser",
		"SEP1|desk1");
	SELECTS("SELECT count(*) FROM enduserdevicemap", "1");
	SELECTS("SELECT count(*) FROM applicationuserdevicemap", "2");
	SELECTS("SELECT name FROM applicationuserdirgroupmap JOIN dirgroup g ON g.pkid = "
		"fkdirgroup",
		"Standard CTI Enabled");
	SELECTS("SELECT count(*) FROM credential", "0");
	ck_assert(bat_noted("skipped", "user groups", "Other"));
	ck_assert(bat_noted("skipped", "device profiles", "UDP1"));
	ck_assert(bat_noted("skipped", "built-in", "CCMSysUser"));
	ck_assert(bat_noted("skipped", "owners", "gone"));
	summary = json_dumps(bat_summary, 0);
	ck_assert_ptr_null(strstr(summary, "s3cret"));
	ck_assert_ptr_nonnull(strstr(summary, "\"PASSWORD\", \"PIN\", \"DIGEST CREDENTIALS\""));
	free(summary);
}
END_TEST

static const char *const errors[][2] = {
	{ PHONES "CSS\nSEP1,P,7960,C\n\nSEP2,P,7960,\"C,D\"\nSEP3,P,7960,C,D\n",
	  "phone.csv: row 3 (line 5): it has 5 cells, but the heading has 4" },
	{ PHONES "CSS\n,P,7960,C\n", "column 1 (Device Name): the cell is empty" },
	{ PHONES "CSS\nSEP1,P,7960,\nsep1,P,7960,\n", "already has the device 'sep1', on line 2" },
	{ PHONES "CSS\nSEP0123456789ABCD,P,7960,\n", "column 1 (Device Name): Adding phone" },
	{ PHONES "Directory Number 2\nSEP1,P,7960,1.40856E+10\n",
	  "column 4 (Directory Number 2): '1.40856E+10' is in scientific notation" },
	{ PHONES "Directory Number 1\nSEP1,P,7960,12 34\n",
	  "column 4 (Directory Number 1): Adding" },
	{ PHONES "DN 1,Maximum Number of Calls 1,Busy Trigger 1\nSEP1,P,7960,1,2,3\n",
	  "column 6 (Busy Trigger 1)" },
	{ PHONES "DN 1,Forward All Destination 1\nSEP1,P,7960,1,home\n",
	  "column 5 (Forward All Destination 1): 'home' is not a destination" },
	{ PHONES "DN 1,Forward No Answer Destination 1\nSEP1,P,7960,1,home\n",
	  "not a destination" },
	{ PHONES "Allow CTI Control Flag\nSEP1,P,7960,maybe\n",
	  "column 4 (Allow CTI Control Flag)" },
	{ PHONES "CSS\nSEP1,P,7960,C\nTotal,,1,\n",
	  "row 2 (line 3): it looks like a spreadsheet's" },
	{ "#partition.csv\nNAME\nCount\nTotal\n\n",
	  "row 2 (line 3): it looks like a spreadsheet's" },
	{ PHONES "CSS\nSEP1,P,\"79", "phone.csv: row 1 (line 2): " },
	{ PHONES "CSS,css\n", "column 5 (css): column 4 has the same heading" },
	{ "#phone.csv\nMAC ADDRESS,DEVICE POOL\n1122334455,P\n", "removed its leading zeros" },
	{ "#phone.csv\nSEP1,P\n", "phone.csv: the heading is missing" },
	{ "#group.csv\nNAME,CM\nH,CM_b\n", "group 'H' needs" },
	{ "#group.csv\nNAME,MEMBER 1,MEMBER 2\nH,b,CM_b\n",
	  "column 3 (MEMBER 2): the group already" },
};

START_TEST(an_error_names_the_file_row_and_column)
{
	char export[1000];

	snprintf(export, sizeof(export), CLUSTER "%s", errors[_i][0]);
	ck_assert_int_ne(bat_try(export), 0);
	ck_assert_msg(strstr(bat_error.text, errors[_i][1]), "%s", bat_error.text);
}
END_TEST

/* ---- the same table, as spreadsheets save it ----------------------------------------- */

#define COLUMNS 7
#define ROWS	3

static const char *const table[ROWS][COLUMNS] = {
	{ "Device Name", "Description", "Device Pool", "Device Type", "Allow CTI Control Flag",
	  "Directory Number 1", "Forward All Destination 1" },
	{ "SEP1", "B\u00fcro; 1, \u20ac", "P", "7960", "f", "2001", "14085550100" },
	{ "SEP2", "a|b", "P", "Cisco 8845", "t", "2002", "" },
};

static void put_cell(FILE *out, const char *text, bool heading, unsigned *seed)
{
	static const char *const flags[][2] = { { "FALSE", "TRUE" },
						{ "FALSCH", "WAHR" },
						{ "FAUX", "VRAI" } };
	const bool number = *text && !text[strspn(text, "0123456789")];
	const bool quoted = strpbrk(text, ",;|") || rand_r(seed) % 2;
	const bool other = rand_r(seed) % 2;

	fputs(quoted ? "\"" : other ? " " : "", out);
	if (heading && other)
		for (; *text; text++)
			fputs(*text == ' '
				      ? "  "
				      : (char[]){ (char)(*text >= 'a' ? *text - 32 : *text), 0 },
			      out);
	else if (other && strlen(text) == 1 && strchr("tf", *text))
		fputs(flags[rand_r(seed) % 3][*text == 't'], out);
	else if (other && strchr(text, ';'))
		fputs("B\xfcro; 1, \x80", out);
	else
		fprintf(out, "%s%s", !*text && other ? "NULL" : text, number && other ? ".0" : "");
	fputs(quoted ? "\"" : "", out);
}

static char *random_form(unsigned seed)
{
	const char separator = ",;\t|"[rand_r(&seed) % 4];
	const char *end = rand_r(&seed) % 2 ? "\r\n" : "\n";
	const int first = rand_r(&seed) % COLUMNS, extra = rand_r(&seed) % 200;
	char *text = NULL;
	size_t size;
	FILE *out = open_memstream(&text, &size);

	fprintf(out, CLUSTER "#%s\n%s", rand_r(&seed) % 2 ? "phone.csv" : "Book1.csv",
		rand_r(&seed) % 2 ? "\xef\xbb\xbf" : "");
	if (rand_r(&seed) % 2)
		fprintf(out, "sep=%c%s", separator, end);
	if (rand_r(&seed) % 2)
		fprintf(out, "Phones, all sites%s%c%s", end, separator, end);
	for (int row = 0; row < ROWS; row++) {
		for (int i = 0; i < COLUMNS; i++) {
			put_cell(out, table[row][(first + i) % COLUMNS], row == 0, &seed);
			fputc(separator, out);
		}
		for (int i = 1; i <= extra; i++)
			fprintf(out, "Speed Dial %d%c", i, separator);
		fprintf(out, "%s%s", end, rand_r(&seed) % 2 ? end : "");
	}
	fclose(out);
	return text;
}

START_TEST(random_spreadsheet_forms_give_the_same_database)
{
	for (unsigned seed = 1; seed <= 40; seed++) {
		char *export = random_form(seed);

		ck_assert_msg(bat_try(export) == 0, "seed %u: %s", seed, bat_error.text);
		ck_assert_msg(json_is_true(json_object_get(bat_summary, "modified")) == (seed == 1),
			      "seed %u changed the database", seed);
		free(export);
	}
	SELECTS("SELECT d.description, d.allowcticontrolflag, dnorpattern, cfadestination FROM "
		"device d "
		"JOIN devicenumplanmap m ON fkdevice = d.pkid JOIN numplan n ON n.pkid = "
		"m.fknumplan "
		"JOIN callforwarddynamic c ON c.fknumplan = n.pkid ORDER BY d.name",
		"B\u00fcro; 1, \u20ac|f|2001|14085550100 a|b|t|2002|");
}
END_TEST

START_TEST(randomly_damaged_exports_import_twice_or_fail_with_a_place)
{
	unsigned seed = 7, imported = 0;

	for (int round = 0; round < 150; round++) {
		char *export = random_form((unsigned)round);
		char *body = strstr(export, "\n#css.csv");
		const size_t n = strlen(body);

		for (int i = 0; i < 2; i++)
			body[10 + (size_t)rand_r(&seed) % (n - 11)] =
				"\",;\n9X+. @"[rand_r(&seed) % 10];
		if (bat_try(export) == 0) {
			bat_import(export);
			imported++;
		} else {
			ck_assert_msg(strstr(bat_error.text, ": row ") ||
					      strstr(bat_error.text, ": line ") ||
					      strstr(bat_error.text, "heading is missing"),
				      "round %d: %s", round, bat_error.text);
		}
		free(export);
	}
	ck_assert(imported > 10 && imported < 150);
}
END_TEST

START_TEST(grp_10_outbound_call_rollover_is_stored)
{
	bat_import(CLUSTER PHONES "Outbound Call Rollover\nSEP1,P,7931,rollover to any line\n"
				  "SEP2,P,7931,No Rollover\nSEP3,P,7931,Sometimes\n");
	SELECTS("SELECT name, value FROM device JOIN rehomeaxl ON owner = pkid",
		"SEP1|Rollover to any line");
	ck_assert(bat_noted("warnings", "Outbound Call Rollover", "SEP3"));
	bat_import(PHONES "Outbound Call Rollover\nSEP1,P,7931,No Rollover\n");
	SELECTS("SELECT count(*) FROM rehomeaxl", "0");
}
END_TEST

int main(int argc, char **argv)
{
#define CASE(t) SUITE_CASE_WITH(t, bat_set_up, bat_tear_down)
	struct suite_case cases[] = {
		CASE(an_error_names_the_file_row_and_column),
		CASE(group_members_are_matched_with_servers),
		CASE(inferred_nodes_become_their_servers),
		CASE(phones_of_unknown_models_get_a_stand_in),
		CASE(placeholders_are_recorded_until_they_are_defined),
		CASE(a_lost_plus_is_reported_where_the_value_matches_nothing),
		CASE(missing_and_unrecognized_optional_files_are_not_fatal),
		CASE(the_clause_of_a_search_space_follows_its_partitions),
		CASE(nodes_are_inferred_from_groups_and_keep_deactivated_services),
		CASE(a_lone_phone_file_gets_placeholders),
		CASE(each_user_with_the_same_groups_is_warned_of),
		CASE(an_update_follows_changed_models_protocols_and_lines),
		CASE(a_shared_number_takes_the_first_value_of_each_setting),
		CASE(unsupported_devices_and_forwards_are_named),
		CASE(profiles_get_their_users_and_phones_their_login_urls),
		CASE(voice_mail_flags_follow_the_export),
		CASE(patterns_route_as_in_cucm_or_are_not_checked),
		CASE(hunting_pickup_park_and_parameters_are_imported),
		CASE(users_get_their_groups_and_devices_but_no_credentials),
		CASE(random_spreadsheet_forms_give_the_same_database),
		CASE(randomly_damaged_exports_import_twice_or_fail_with_a_place),
		CASE(grp_10_outbound_call_rollover_is_stored),
	};

	cases[0].loop_to = (int)(sizeof(errors) / sizeof(errors[0]));
	cases[1].loop_to = 2;
	cases[2].loop_to = 4;
	suite_once(db_preload);
	return suite_main(argc, argv, "unit/test_import", cases, sizeof(cases) / sizeof(cases[0]));
}
