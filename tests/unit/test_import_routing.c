/* Imports of trunks, gateways, sites and routes, with the headings that CUCM writes. */
#include <stdlib.h>
#include <string.h>

#include "tests/lib/bat_fixture.h"
#include "tests/lib/suite.h"

#define CLUSTER                                                                                    \
	"#callmanagergroup.csv\nCALL MANAGER GROUP NAME,CALL MANAGER 1\nG,CM_a\nH,CM_b\n"          \
	"#partition.csv\nNAME\nA\n"                                                                \
	"#css.csv\nNAME,ROUTE PARTITION 1\nC,A\n"
#define POOL "#devicepool.csv\nDEVICE POOL NAME,CISCO UNIFIED CALLMANAGER GROUP\nP,G\n"

#define SELECTS(sql, result) ck_assert_str_eq(bat_query(sql), result)

START_TEST(trunk_settings_are_read_from_the_headings_of_cucm)
{
	bat_import(
		CLUSTER POOL
		"#sipprofile.csv\nNAME,SEND OPTIONS PING FOR DEFAULT TRUNK SERVICE TYPE,KEEP ALIVE "
		"TIMER WHEN SIP TRUNK IS IN SERVICE OR PARTIALLY IN SERVICE (SECONDS),KEEP ALIVE "
		"TIMER "
		"WHEN SIP TRUNK IS OUT OF SERVICE (SECONDS),PING RETRY COUNT,PING RETRY TIMER "
		"(MILLISECONDS)\nS,t,20,30,3,250\n"
		"#securityprofile.csv\nNAME,TYPE OF TRANSPORT,TYPE OF "
		"TRANSPORT_OUT\nD,TCP+UDP,UDP\n"
		"#trunk.csv\nDEVICE NAME,DEVICE POOL,SIP TRUNK SECURITY PROFILE,SIP PROFILE,"
		"SIGNIFICANT DIGITS(H323DEVICE),PREFIX DN,SIGNIFICANT DIGITS(SIPDEVICE),"
		"PREFIX DN(SIPDEVICE),DESTINATION ADDRESS 1\nT,P,D,S,,,4,8,127.0.0.90\n"
		"#routegroup.csv\nNAME,TYPE DISTRIBUTE ALGORITHM,DEVICE NAME 1\nRG,Top Down,T\n");
	SELECTS("SELECT enableoutboundoptionsping, optionspingintervalwhenstatusok,"
		" optionspingintervalwhenstatusnotok, sipoptionspingretrycount, sipoptionspingtimer"
		" FROM sipprofile WHERE name = 'S'",
		"t|20|30|3|250");
	SELECTS("SELECT sigdigits, prefixdn FROM sipdevice", "4|8");
	SELECTS("SELECT s.name LIKE '%UDP%' FROM device d JOIN securityprofile s ON s.pkid ="
		" d.fksecurityprofile",
		"1");
	SELECTS("SELECT tkdistributealgorithm FROM routegroup WHERE name = 'RG'", "1");
}

START_TEST(hunt_options_may_have_unquoted_commas)
{
	bat_import(
		CLUSTER POOL
		"#directorynumber.csv\nDirectory Number\n1001\n"
		"#linegroup.csv\nNAME,TYPE HUNT ALGORITHM RNA,TYPE HUNT ALGORITHM BUSY,"
		"TYPE HUNT ALGORITHM DOWN,DN OR PATTERN 1,ROUTE PARTITION 1\n"
		"L,Try next member; then, try next group in Hunt List,Skip remaining members, and "
		"go directly to next group,Try next member, but do not go to next group,1001,\n"
		"#huntlist.csv\nNAME,CALLMANAGER GROUP,LINE GROUP 1\nHL,G,L\n"
		"#huntpilot.csv\nHUNT PILOT,ROUTETHIS PATTERN,BLOCKTHIS PATTERN,HUNT LIST 1\n"
		"2001,f,No Error,HL\n2002,t,Call Rejected,HL\n2003,t,f,HL\n2004,f,t,HL\n");
	SELECTS("SELECT tkhuntalgorithm_noanswer, tkhuntalgorithm_busy, "
		"tkhuntalgorithm_notavailable,"
		" (SELECT count(*) FROM linegroupnumplanmap) FROM linegroup",
		"1|3|2|1");
	SELECTS("SELECT blockenable FROM numplan WHERE dnorpattern LIKE '200_' ORDER BY "
		"dnorpattern",
		"f t f t");
}

START_TEST(parameters_that_decide_an_outage_are_imported)
{
	bat_import(
		"#serviceparameter.csv\nSERVER,PARAM NAME,PARAM VALUE,SERVICE TYPE\n"
		"EnterpriseWideData,Station2ndKeepaliveInterval,45,Cisco CallManager\n"
		"EnterpriseWideData,StopRoutingOnUserBusyFlag,F,Cisco CallManager\n"
		"EnterpriseWideData,StopRoutingOnQ931DisconnectCauseCode,3 21,Cisco CallManager\n"
		"#enterpriseparameter.csv\nPARAM NAME,PARAM VALUE\n"
		"ClusterSecurityMode,1\nConnectionMonitorDuration,300\n");
	SELECTS("SELECT paramname, paramvalue FROM processconfig ORDER BY 1",
		"Connection Monitor Duration|300 Station Standby KeepAlive Interval|45 "
		"Stop Routing on Q.931 Disconnect Cause Code|3 21 Stop Routing on User Busy "
		"Flag|False");
}

#define GATEWAYS                                                                                   \
	"SELECT d.name, tkdeviceprotocol, p.name, g.name, l.name, gatewaysigdigits, "              \
	"gatewayprefixdn"                                                                          \
	" FROM device d JOIN devicepool p ON p.pkid = fkdevicepool LEFT JOIN callmanagergroup g "  \
	"ON"                                                                                       \
	" g.pkid = d.fkcallmanagergroup LEFT JOIN location l ON l.pkid = d.fklocation"             \
	" WHERE tkclass = 2 ORDER BY 1"
#define UNCHECKED                                                                                  \
	"SELECT kind, name, partition FROM rehomeunchecked WHERE kind <> 'setting' ORDER BY 1, 2"
#define CHOICES                                                                                    \
	"SELECT p.name, l.name, g.name FROM devicepoolroutegroupmap JOIN devicepool p ON p.pkid =" \
	" fkdevicepool JOIN routegroup l ON l.pkid = fkroutegroup_local JOIN routegroup g ON "     \
	"g.pkid"                                                                                   \
	" = fkroutegroup ORDER BY 1, 2"
#define POOL_HEADING "#devicepool.csv\nDEVICE POOL NAME,CISCO UNIFIED CALLMANAGER GROUP,"
#define SECTIONS                                                                                   \
	"#gateway.csv\nEntity:GATEWAY\nDOMAIN NAME,PRODUCT,PROTOCOL,CALLMANAGER GROUP\n"           \
	"a.example.com,ISR,MGCP,H\nSKIGW0011223344,VG224,SCCP,G\n"                                 \
	"Entity:SLOTCONFIGURATION\nGATEWAY NAME,SLOT POSITION,VIC\na.example.com,0,T1\n"           \
	"Entity:ANALOG\nGATEWAY NAME,ENDPOINT NAME,DEVICE POOL,LOCATION,PORT NUMBER,DIRECTORY "    \
	"NUMBER 1\n"                                                                               \
	"a.example.com,S0/DS1-0,P,East,1,\na.example.com,S0/DS1-0,P,East,2,\n"                     \
	"SKIGW0011223344,AN0011223344400,P,East,0,1001\n"                                          \
	"Entity:H323\nDEVICE NAME,DEVICE POOL,SIGNIFICANT DIGITS,PREFIX DN\n192.0.2.1,P,4,8\n"

START_TEST(gateways_are_read_from_sections_plain_files_and_trunks)
{
	bat_import(CLUSTER POOL SECTIONS
		   "#gateways.csv\nGATEWAY NAME,PROTOCOL,DEVICE POOL\nb.example.com,H.323,P\n"
		   "#trunk.csv\nTRUNK TYPE,DEVICE PROTOCOL,DEVICE NAME,DEVICE POOL,"
		   "SIGNIFICANT DIGITS(H323DEVICE)\nH.225 Trunk,Inter-Cluster Trunk,ICT,P,7\n"
		   "#routegroup.csv\nNAME,DEVICE NAME 1,DEVICE SELECTION ORDER 1,DEVICE NAME 2,"
		   "DEVICE SELECTION ORDER 2\nRG,192.0.2.1,2,S0/DS1-0@a.example.com,1\n");
	SELECTS(GATEWAYS, "192.0.2.1|7|P||Hub_None|4|8 ICT|7|P||Hub_None|7| "
			  "S0/DS1-0@a.example.com|12|P|H|East|99| b.example.com|7|P||Hub_None|99|");
	SELECTS("SELECT name FROM routegroupdevicemap JOIN device d ON d.pkid = fkdevice"
		" ORDER BY deviceselectionorder",
		"S0/DS1-0@a.example.com 192.0.2.1");
	SELECTS(UNCHECKED, "number|1001|");

	/* Another import keeps what an export does not hold. */
	bat_query("UPDATE device SET gatewaypreserve = 't', gatewaycircuit = 3, gatewayprefixdn = "
		  "'1',"
		  " gatewaysrstpatterns = '911' WHERE name = '192.0.2.1'");
	bat_import(SECTIONS);
	SELECTS("SELECT gatewayprefixdn, gatewaypreserve, gatewaycircuit, gatewaysrstpatterns"
		" FROM device WHERE name = '192.0.2.1'",
		"8|t|3|911");
}

static const char *const strange_gateways[] = {
	"BOX,POOL OF BOX\ngw,P\n",
	"DEVICE NAME,DEVICE POOL\ngw,P\n",
	"DEVICE NAME,DEVICE POOL,PROTOCOL\ngw,P,MGCP,more\n",
	"DEVICE NAME,DEVICE POOL,PROTOCOL,SIGNIFICANT DIGITS\ngw,P,MGCP,many\n",
	"DEVICE NAME,DEVICE NAME\ngw,gw\n",
	"DEVICE NAME,DEVICE POOL\n\"gw",
	"Entity:GATEWAY\nDOMAIN NAME,SERVERS\nr,G\nEntity:PRI\nENDPOINT NAME,DEVICE POOL\ngw@r,P\n",
};

START_TEST(a_gateway_file_that_is_not_understood_is_not_checked)
{
	char export[1000];

	snprintf(export, sizeof(export), "%s%s",
		 CLUSTER POOL "#routegroup.csv\nNAME,DEVICE NAME 1\nRG,gw\n#gateway.csv\n",
		 strange_gateways[_i]);
	bat_import(export);
	SELECTS(GATEWAYS, "");
	SELECTS(UNCHECKED, "feature|gateways| routegroup|RG|");
	bat_import("#routegroup.csv\nNAME,DEVICE NAME 1\nRG,gw\n"
		   "#gateway.csv\nDEVICE NAME,DEVICE POOL,PROTOCOL\ngw,P,H.323\n");
	SELECTS(UNCHECKED, "");
}

/* Each damaged file is imported without an error, and what it loses is not checked. */
START_TEST(randomly_damaged_gateway_files_never_fail)
{
	static const char start[] =
		CLUSTER POOL "#routegroup.csv\nNAME,DEVICE NAME 1,DEVICE NAME 2\n"
			     "RG,192.0.2.1,S0/DS1-0@a.example.com\n";
	const size_t first = strlen(start) + strlen("#gateway.csv\n");
	unsigned seed = 38;

	for (int i = 0; i < 30; i++) {
		char export[sizeof(start) + sizeof(SECTIONS)];

		snprintf(export, sizeof(export), "%s%s", start, SECTIONS);
		for (int k = 0; k < 3; k++)
			export[first + (size_t)rand_r(&seed) % (strlen(export) - first)] =
				",\n\"@0"[rand_r(&seed) % 5];
		bat_tear_down();
		bat_set_up();
		bat_import(export);
		SELECTS("SELECT (SELECT count(*) < 2 FROM routegroupdevicemap) = count(*)"
			" FROM rehomeunchecked WHERE kind = 'routegroup'",
			"1");
	}
}

START_TEST(pools_get_their_sites_and_local_route_groups)
{
	bat_import(CLUSTER
		   "#srst.csv\nNAME,IP ADDRESS1,PORT1\nDisable,,2000\nR,192.0.2.1,2001\n"
		   "#routegroup.csv\nNAME\nRG\n" POOL_HEADING
		   "SRST REFERENCE,LOCATION,CONNECTION MONITOR DURATION,Local Route Group 1,"
		   "Route Group 1,Local Route Group 2,Route Group 2\n"
		   "P,G,R,East,300,Standard Local Route Group,RG,Emergency,Absent\n"
		   "Q,G,Disable,NULL,-1,Emergency,RG,,\n"
		   "#phone.csv\nDevice Name,Device Pool,Location\nSEP1,Q,West\nSEP2,Q,\n");
	SELECTS("SELECT p.name, s.name, ipaddr1, port1, l.name, connectionmonitorduration FROM"
		" devicepool p JOIN srst s ON s.pkid = fksrst LEFT JOIN location l ON l.pkid ="
		" fklocation ORDER BY 1",
		"P|R|192.0.2.1|2001|East|300 Q|Disable||2000||-1");
	SELECTS("SELECT l.name FROM device d JOIN location l ON l.pkid = fklocation ORDER BY "
		"d.name",
		"West Hub_None");
	SELECTS(CHOICES, "P|Emergency|Absent P|Standard Local Route Group|RG Q|Emergency|RG");
	SELECTS(UNCHECKED, "routegroup|Absent|");
	bat_import(POOL_HEADING "Local Route Group 0,Route Group 0\nP,G,,\n");
	SELECTS(CHOICES, "Q|Emergency|RG");
	bat_import(POOL_HEADING "LOCAL ROUTE GROUP\nQ,G,RG\n");
	SELECTS(CHOICES, "Q|Standard Local Route Group|RG");
}

START_TEST(media_resources_are_imported_only_if_they_are_complete)
{
#define MEDIA(server, member, list)                                                                \
	CLUSTER POOL_HEADING                                                                       \
		"MEDIA RESOURCE GROUP LIST\nP,G," list "\n"                                        \
		"#conferencebridge.csv\nNAME,DEVICE POOL,SERVER\nCFB_2,P," server "\nHW,P,NULL\n"  \
		"#mediaterminationpoint.csv\nNAME,DEVICE POOL\nMTP_2,P\n"                          \
		"#mediaresourcegroup.csv\nNAME,DEVICE 1,DEVICE 2\nM," member ",ANN_2\nN,HW,\n"     \
		"#mediaresourcegrouplist.csv\nNAME,SORT ORDER 1,MEDIA RESOURCE GROUP 1,SORT "      \
		"ORDER 2,"                                                                         \
		"MEDIA RESOURCE GROUP 2\nL,1,M,0,N\n"                                              \
		"#trunk.csv\nDEVICE NAME,DEVICE POOL,MEDIA RESOURCE GROUP LIST,MTP "               \
		"REQUIRED\nT,P,L,t\n"
	static const char *const incomplete[] = { MEDIA("", "CFB_2", "L"), MEDIA("x", "CFB_2", "L"),
						  MEDIA("a", "CFB_3", "L"),
						  MEDIA("a", "CFB_2", "K") };

	for (size_t i = 0; i < sizeof(incomplete) / sizeof(*incomplete); i++) {
		bat_import(incomplete[i]);
		SELECTS("SELECT name FROM device UNION ALL SELECT name FROM mediaresourcegroup",
			"T");
		SELECTS(UNCHECKED " LIMIT 1", "feature|media resources|");
	}
	bat_import(MEDIA("a", "CFB_2", "L"));
	SELECTS("SELECT d.name, tkmodel, n.name, mediacapacity, mtprequired, fkmediaresourcelist "
		"NOT NULL"
		" FROM device d LEFT JOIN processnode n ON n.pkid = fkprocessnode ORDER BY 1",
		"CFB_2|50|a|48|f|0 HW|52||10000|f|0 MTP_2|110|a|48|f|0 T|131||48|t|1");
	SELECTS("SELECT g.name FROM devicepool JOIN mediaresourcelistmember USING "
		"(fkmediaresourcelist)"
		" JOIN mediaresourcegroup g ON g.pkid = fkmediaresourcegroup ORDER BY sortorder",
		"N M");
	SELECTS("SELECT count(*) FROM rehomeunchecked WHERE kind GLOB '[fm]*'", "0");
}

START_TEST(voice_mail_ports_and_pilots_are_imported)
{
	bat_import(
		CLUSTER POOL
		"#voicemailport.csv\nPORT NAME,DEVICE POOL,DEVICE CSS,DIRECTORY NUMBER 1,"
		"ROUTE PARTITION 1\nCiscoUM1-VI1,P,C,8001,A\nCiscoUM1-VI2,P,C,,\n"
		"#linegroup.csv\nNAME,DN OR PATTERN 1,ROUTE PARTITION 1\nOne,8001,A\nTwo,8002,A\n"
		"#voicemailpilot.csv\nDIRECTORY NUMBER,CALLING SEARCH SPACE,IS DEFAULT\n,NULL,f\n"
		"+15550100,NULL,f\n8000,C,t\n");
	SELECTS("SELECT d.name, dnorpattern FROM device d LEFT JOIN devicenumplanmap ON fkdevice ="
		" d.pkid LEFT JOIN numplan n ON n.pkid = fknumplan WHERE tkclass = 8 ORDER BY 1",
		"CiscoUM1-VI1|8001 CiscoUM1-VI2|");
	SELECTS("SELECT directorynumber, fkcallingsearchspace NOT NULL, isdefault FROM"
		" voicemessagingpilot ORDER BY 1",
		"+15550100|0|f 8000|1|t");
	SELECTS(UNCHECKED, "linegroup|Two|");
}

START_TEST(a_cti_device_is_left_out_of_a_line_group)
{
	bat_import(CLUSTER POOL
		   "#ctiroutepoint.csv\nDEVICE NAME,DEVICE POOL,DIRECTORY NUMBER 1,ROUTE PARTITION "
		   "1\nRP,P,5000,A\n"
		   "#linegroup.csv\nNAME,DN OR PATTERN 1,ROUTE PARTITION 1\nOne,5000,A\n");
	SELECTS("SELECT count(*) FROM linegroupnumplanmap", "0");
	ck_assert(bat_noted("skipped", "CTI ports or route points", "5000/A"));
	SELECTS("SELECT count(*) FROM rehomeunchecked WHERE reason LIKE '%CTI port or route "
		"point%'",
		"1");
}

START_TEST(a_member_that_moves_to_a_cti_device_leaves_its_line_group)
{
	bat_import(CLUSTER POOL
		   "#voicemailport.csv\nPORT NAME,DEVICE POOL,DIRECTORY NUMBER 1,ROUTE PARTITION "
		   "1\nVM-VI1,P,5000,A\n"
		   "#linegroup.csv\nNAME,DN OR PATTERN 1,ROUTE PARTITION 1\nOne,5000,A\n");
	SELECTS("SELECT count(*) FROM linegroupnumplanmap", "1");
	bat_import("#voicemailport.csv\nPORT NAME,DEVICE POOL,DIRECTORY NUMBER 1,ROUTE PARTITION "
		   "1\nVM-VI1,P,5001,A\n"
		   "#ctiroutepoint.csv\nDEVICE NAME,DEVICE POOL,DIRECTORY NUMBER 1,ROUTE PARTITION "
		   "1\nRP,P,5000,A\n");
	SELECTS("SELECT count(*) FROM linegroupnumplanmap", "0");
}

START_TEST(directory_servers_are_imported_if_they_are_in_use)
{
	bat_import(CLUSTER POOL "#ldapauthentication.csv\nAUTHENTICATE END USERS,HOST NAME 1,HOST "
				"NAME 2\nf,a,\nt,c,b\n");
	SELECTS("SELECT hostname FROM ldapauthenticationhost ORDER BY 1", "b c");
}

START_TEST(what_is_left_out_is_recorded_until_an_import_has_it)
{
	bat_import(
		CLUSTER POOL
		"#partition.csv\nNAME,TIME SCHEDULE\nDay,Office hours\n"
		"#siproutepattern.csv\nIPV4 PATTERN\n*.example.com\n#aargroup.csv\nNAME\n"
		"#rdp.csv\nRemote Destination Profile Name,Directory Number "
		"1\nAgent,1001\nShared,1002\n"
		"#phone.csv\nDevice Name,Device Pool,Directory Number 1,Forward All Destination 1\n"
		"SEP1,P,1002,\nSEP2,P,1003,a@example.com\n"
		"#callpark.csv\nCALL PARK NUMBER,UNIFIED CALLMANAGER\n70X,\n71X,CM_a\n"
		"#linegroup.csv\nNAME,DN OR PATTERN 1\nAgents,1001\nPhones,1002\n"
		"#huntlist.csv\nNAME,CALLMANAGER GROUP,LINE GROUP 1\nHL,G,Phones\n"
		"#huntpilot.csv\nHUNT PILOT,HUNT LIST 1,MAXIMUM NUMBER OF CALLERS IN QUEUE 1\n"
		"2001,HL,32\n2002,HL,\n"
		"#trunk.csv\nDEVICE NAME,DEVICE POOL,DESTINATION ADDRESS 1,DESTINATION ADDRESS "
		"IPV6 1,"
		"DESTINATION PORT 1\nFirst,P,127.0.0.9,,5060\nSame,P,127.0.0.9,,5060\n"
		"Six,P,,2001:db8::1,5060\nSRV,P,example.com,,0\n"
		"#routelist.csv\nNAME,CALLMANAGER GROUP,ROUTE GROUP 1\nLacking,G,Absent\n"
		"Local,G,Standard Local Route Group\n"
		"#routepattern.csv\nROUTE PATTERN,ROUTE FILTER,DISCARD DIGITS,GATEWAY/ROUTE LIST\n"
		"9.@,Local,,First\n9.@,Long,,First\n1,Local,,First\n2,,,Absent\n3,,,\n4,,Other,"
		"First\n"
		"5,,,Lacking\n");
	SELECTS(UNCHECKED,
		"feature|SIP route patterns| huntpilot|2001| "
		"linegroup|Agents| number|1001| number|1003| parknumber|70X| partition|Day| "
		"routelist|Lacking| routelist|Local| routepattern|1| routepattern|2| "
		"routepattern|9.@| "
		"siptrunk|SRV| siptrunk|Same| siptrunk|Six|");
	SELECTS("SELECT dnorpattern FROM numplan WHERE blockenable = 't'", "");
	SELECTS("SELECT dnorpattern FROM numplan n JOIN devicenumplanmap ON fknumplan = n.pkid"
		" WHERE tkpatternusage = 5 ORDER BY 1",
		"1 4 5");
	bat_import("#partition.csv\nNAME,TIME SCHEDULE\nDay,\n#siproutepattern.csv\nIPV4 PATTERN\n"
		   "#routepattern.csv\nROUTE PATTERN,GATEWAY/ROUTE LIST\n2,First\n");
	SELECTS("SELECT name FROM rehomeunchecked WHERE name IN ('Day', 'SIP route patterns', '2')",
		"");
}

START_TEST(a_new_import_corrects_what_an_older_one_blocked)
{
	static const char export[] = CLUSTER POOL SECTIONS
		"#routepattern.csv\nROUTE PATTERN,GATEWAY/ROUTE LIST\n911,192.0.2.1\n";

	bat_import(CLUSTER POOL "#routepattern.csv\nROUTE PATTERN,ROUTE OPTION\n911,t\n");
	bat_query("INSERT INTO rehomeunchecked VALUES ('database', 'earlier import', '', 'old')");
	bat_import(POOL);
	SELECTS(UNCHECKED, "database|earlier import|");
	bat_import(export);
	SELECTS("SELECT blockenable, d.name FROM numplan n JOIN devicenumplanmap ON fknumplan ="
		" n.pkid JOIN device d ON d.pkid = fkdevice",
		"f|192.0.2.1");
	SELECTS(UNCHECKED, "number|1001|");
}

int main(int argc, char **argv)
{
#define CASE(t) SUITE_CASE_WITH(t, bat_set_up, bat_tear_down)
	struct suite_case cases[] = {
		CASE(a_gateway_file_that_is_not_understood_is_not_checked),
		CASE(gateways_are_read_from_sections_plain_files_and_trunks),
		CASE(randomly_damaged_gateway_files_never_fail),
		CASE(pools_get_their_sites_and_local_route_groups),
		CASE(media_resources_are_imported_only_if_they_are_complete),
		CASE(voice_mail_ports_and_pilots_are_imported),
		CASE(a_cti_device_is_left_out_of_a_line_group),
		CASE(a_member_that_moves_to_a_cti_device_leaves_its_line_group),
		CASE(directory_servers_are_imported_if_they_are_in_use),
		CASE(what_is_left_out_is_recorded_until_an_import_has_it),
		CASE(a_new_import_corrects_what_an_older_one_blocked),
		CASE(trunk_settings_are_read_from_the_headings_of_cucm),
		CASE(hunt_options_may_have_unquoted_commas),
		CASE(parameters_that_decide_an_outage_are_imported),
	};

	cases[0].loop_to = (int)(sizeof(strange_gateways) / sizeof(strange_gateways[0]));
	suite_once(db_preload);
	return suite_main(argc, argv, "unit/test_import_routing", cases,
			  sizeof(cases) / sizeof(cases[0]));
}
