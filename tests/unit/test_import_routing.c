/* Imports of trunks, gateways, sites and routes, with the headings that CUCM writes. */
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
	bat_import("#serviceparameter.csv\nSERVER,PARAM NAME,PARAM VALUE,SERVICE TYPE\n"
		   "EnterpriseWideData,Station2ndKeepaliveInterval,45,Cisco CallManager\n"
		   "EnterpriseWideData,StopRoutingOnUserBusyFlag,F,Cisco CallManager\n"
		   "#enterpriseparameter.csv\nPARAM NAME,PARAM VALUE\n"
		   "ClusterSecurityMode,1\nConnectionMonitorDuration,300\n");
	SELECTS("SELECT paramname, paramvalue FROM processconfig ORDER BY 1",
		"Connection Monitor Duration|300 Station Standby KeepAlive Interval|45 "
		"Stop Routing on User Busy Flag|F");
}

int main(int argc, char **argv)
{
#define CASE(t) SUITE_CASE_WITH(t, bat_set_up, bat_tear_down)
	struct suite_case cases[] = {
		CASE(trunk_settings_are_read_from_the_headings_of_cucm),
		CASE(hunt_options_may_have_unquoted_commas),
		CASE(parameters_that_decide_an_outage_are_imported),
	};

	suite_once(db_preload);
	return suite_main(argc, argv, "unit/test_import_routing", cases,
			  sizeof(cases) / sizeof(cases[0]));
}
