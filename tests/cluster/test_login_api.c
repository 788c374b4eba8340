/* Extension Mobility through the login API, AXL, RisPort and PerfMon. */
#include <stdlib.h>
#include <string.h>

#include "common/db/db_login.h"
#include "sim/verb/control.h"
#include "tests/lib/live.h"
#include "tests/lib/suite.h"

#define PATH		    "/emservice/EMServiceServlet"
#define TAG(name, text)	    "<" name ">" text "</" name ">"
#define DESK(n)		    TAG("deviceName", "SEP00000000000" #n)
#define LOGIN(n, user, ...) TAG("login", DESK(n) TAG("userID", user) __VA_ARGS__)

static void set_up(void)
{
	live_start("hot-desks");
	live->node = 2;
}

/* Returns the error code, or "". */
static const char *post(const char *user, const char *password, const char *content)
{
	const char *root = strstr(content, "Query>") ? "query" : "request";
	char body[1000];

	snprintf(
		body, sizeof(body),
		"xml=<%s>" TAG("appInfo", TAG("appID", "%s") TAG("appCertificate", "%s")) "%s</%s>",
		root, user ? user : live->user, user ? password : live->password, content, root);
	managed_post(live, PATH, body);
	ck_assert(live->reply.status == 200 && !managed_header(live, "Set-Cookie"));
	return managed_xpath(live, "//error/@code");
}

static void axl(const char *name, const char *content, const char *code)
{
	managed_soap(live, "/axl/", "<%s>%s</%s>", name, content, name);
	LIVE_IS("//axlcode", code);
}

START_TEST(EXM_02_the_api_answers_with_the_codes_of_cucm)
{
	static const char *const rows[][5] = {
		/* user, password, content, code, text of the result */
		{ NULL, NULL, "<login>", "1" },
		{ NULL, NULL, LOGIN(1, "bob", TAG("exclusiveDuration", TAG("time", "-1"))), "1" },
		{ "bob", "", "<logoutAll/>", "2" },
		{ "bob", "wrong", "<logoutAll/>", "3" },
		{ NULL, NULL, TAG("otherQuery", ""), "8" },
		{ "bob", "bob", LOGIN(1, "alice", ""), "10" },
		{ NULL, NULL, LOGIN(7, "alice", ""), "11" },
		{ NULL, NULL, LOGIN(1, "alice", TAG("deviceProfile", "Bob Desk")), "12" },
		{ NULL, NULL, TAG("logout", DESK(1)), "19" },
		{ NULL, NULL, LOGIN(9, "alice", ""), "22" },
		{ NULL, NULL, LOGIN(1, "eve", ""), "23" },
		{ NULL, NULL, LOGIN(1, " %2541lice ", ""), "", "" },
		{ "bob", "bob", LOGIN(1, "bob", ""), "18" },
		{ NULL, NULL, LOGIN(2, "alice", ""), "25" },
		{ "bob", "bob", TAG("logout", DESK(1)), "10" },
		{ "bob", "bob", LOGIN(2, "bob", ""), "", "" },
		{ "bob", "bob", "<logoutAll/>", "10" },
		{ NULL, NULL, TAG("userDevicesQuery", TAG("userID", "bob")), "",
		  "<user id=\"bob\">" DESK(2) },
		{ NULL, NULL, TAG("deviceProfileQuery", TAG("userID", "bob")), "", ">Bob Desk<" },
		{ NULL, NULL, TAG("deviceUserQuery", DESK(1)), "", TAG("userID", "alice") },
		{ NULL, NULL, "<logoutAll/>", "", "<success/>" },
		{ NULL, NULL, TAG("deviceUserQuery", DESK(2) DESK(3)), "",
		  "bob</lastlogin></device><device name=\"SEP000000000003\"><none/>" },
		{ NULL, NULL, TAG("deviceUserQuery", TAG("deviceName", "%26lt;")), "",
		  "\"&lt;\"><doesNotExist/>" },
	};

	for (size_t i = 0; i < sizeof(rows) / sizeof(rows[0]); i++)
		ck_assert_msg(!strcmp(post(rows[i][0], rows[i][1], rows[i][2]), rows[i][3]) &&
				      (!rows[i][4] || strstr(live->reply.body, rows[i][4])),
			      "%s: %s", rows[i][2], live->reply.body);
	live_soap(LIVE_PERFMON, "perfmonCollectCounterData",
		  TAG("Host", "ccm2") TAG("Object", "Cisco Extension Mobility"));
	LIVE_IS("concat((//Value)[1], (//Value)[2], (//Value)[3])", "229");
	for (unsigned seed = 1; seed <= 200;
	     seed++) { /* damaged requests get well-formed answers */
		char content[] = LOGIN(1, "alice", TAG("exclusiveDuration", TAG("time", "9")));
		unsigned state = seed;

		content[(size_t)rand_r(&state) % strlen(content)] =
			(char)(1 + rand_r(&state) % 255);
		post(NULL, NULL, content);
		LIVE_IS("count(/response/success | /response/failure)", "1");
	}
}

START_TEST(EXM_02_DIR_02_the_api_takes_either_certificate_and_reports_a_directory_outage)
{
	static const char form[] = "xml=" TAG(
		"query", TAG("appInfo", TAG("appID", "bob") TAG("appEncryptedCertificate", "%s"))
				 TAG("deviceUserQuery", DESK(1)));
	char body[400];

	for (int right = 0; right < 2; right++) {
		snprintf(body, sizeof(body), form, right ? "bob" : "wrong");
		managed_post(live, PATH, body);
		LIVE_IS("//error/@code", right ? "" : "3");
	}
	managed_admin(live, "add directoryserver ldap");
	managed_do(live, "fail_directory", NULL);
	ck_assert_str_eq(post("bob", "bob", LOGIN(1, "bob", "")), "9");
	ck_assert_str_eq(post(NULL, NULL, LOGIN(1, "bob", "")), "");
}

START_TEST(EXM_06_axl_provisions_a_profile_and_logs_in_without_the_publisher)
{
	const char *const phone = TAG("name", LIVE_PHONE), *const bob = TAG("userid", "bob");
	uint8_t nodes[DB_NODES_MAX];

	axl("addDeviceProfile",
	    TAG("deviceProfile",
		TAG("name", "Night")
			TAG("lines", TAG("line", TAG("dirn", TAG("pattern", "3001"))))),
	    "");
	axl("updateUser", TAG("userid", "bob") TAG("defaultProfile", "New"), "");
	axl("updateUser",
	    TAG("userid", "bob")
		    TAG("phoneProfiles", TAG("profileName", "Night") TAG("profileName", "Bob Desk"))
			    TAG("defaultProfile", "Night") TAG("ctiControlledDeviceProfiles",
							       TAG("profileName", "Alice Desk")),
	    "");
	axl("updateUser", TAG("userid", "bob") TAG("associatedDevices", TAG("device", LIVE_PHONE)),
	    "");
	axl("getUser", bob, "");
	LIVE_IS("concat(//associatedDevices, //phoneProfiles, //defaultProfile, "
		"//ctiControlledDeviceProfiles)",
		LIVE_PHONE "Bob DeskNightNightAlice Desk");
	axl("addIpPhoneServices",
	    TAG("ipPhoneServices",
		TAG("serviceName", "Backup")
			TAG("serviceUrl", "http://ccm3.example.com:8080/emapp/EMAppServlet")),
	    "");
	axl("updatePhone",
	    TAG("name", LIVE_PHONE)
		    TAG("services",
			TAG("service", TAG("telecasterServiceName", "Backup"))
				TAG("service", TAG("telecasterServiceName", "Extension Mobility"))),
	    "");
	ck_assert(db_login_nodes(live->db, LIVE_PHONE, nodes, NULL) == 2 && nodes[0] == 3);
	ck_assert(db_login_nodes(live->db, "SEP000000000002", nodes, NULL) == 1 && nodes[0] == 2);

	managed_do(live, "kill", "target", "ccm1", NULL);
	axl("doDeviceLogin", DESK(1) TAG("loginDuration", "60") TAG("userId", "bob"), "");
	managed_wait(live, 15000);
	/* The fixture reads the publisher's database, which gets the login at the catch-up. */
	managed_do(live, "start", "target", "ccm1", NULL);
	managed_wait(live, 2000);
	axl("getPhone", phone, "");
	LIVE_IS("concat(//loginUserId, //currentProfileName, //loginDuration, //dirn/pattern, "
		"//loginTime > 0)",
		"bobNight601001true");
	live_soap(LIVE_RISPORT, "selectCmDevice",
		  "<StateInfo/>" TAG("CmSelectionCriteria",
				     TAG("SelectBy", "DirNumber")
					     TAG("SelectItems", TAG("item", TAG("Item", "3001")))));
	LIVE_IS("concat(//LoginUserId, //DirNumber)", "bob3001-Registered");
	axl("executeSQLQuery",
	    TAG("sql", "select userid from extensionmobilitydynamic e, enduser u where e.fkenduser "
		       "= u.pkid"),
	    "");
	LIVE_IS("//return", "bob");
	axl("doDeviceLogout", DESK(1), "");
	axl("doDeviceLogout", DESK(1), "5003");
}

START_TEST(EXM_01_risport_lists_only_the_lines_that_the_phone_takes)
{
	managed_admin(live,
		      "add phone SEP000000000005 --model 7911 --pool office --allowhotelingflag t");
	managed_admin(live, "add line SEP000000000005 1 1005");
	axl("doDeviceLogin", DESK(5) TAG("loginDuration", "0") TAG("userId", "alice"), "");
	managed_wait(live, 15000);
	live_soap(LIVE_RISPORT, "selectCmDevice", "<StateInfo/><CmSelectionCriteria/>");
	LIVE_IS("//item[LoginUserId='alice']/DirNumber", "2001-Registered");
}
END_TEST

START_TEST(status_shows_the_number_of_the_profile)
{
	static const char *const requests[][2] = {
		{ "{\"verb\": \"status\", \"args\": {\"filter\": \"SEP000000000001\"}}", " 2001 " },
		{ "{\"verb\": \"status\", \"args\": {\"json\": true}}", "\\\"2001\\\"" },
	};

	ck_assert_str_eq(post(NULL, NULL, LOGIN(1, "alice", "")), "");
	managed_wait(live, 5000);
	for (size_t i = 0; i < 2; i++) {
		char *response = sim_control_answer(requests[i][0], strlen(requests[i][0]),
						    live->host, &(bool){ false });

		ck_assert_msg(strstr(response, requests[i][1]), "%.2000s", response);
		free(response);
	}
}
END_TEST

int main(int argc, char **argv)
{
	const struct suite_case cases[] = {
		SUITE_CASE_WITH(status_shows_the_number_of_the_profile, set_up, live_tear_down),
		SUITE_CASE_WITH(EXM_02_the_api_answers_with_the_codes_of_cucm, set_up,
				live_tear_down),
		SUITE_CASE_WITH(
			EXM_02_DIR_02_the_api_takes_either_certificate_and_reports_a_directory_outage,
			set_up, live_tear_down),
		SUITE_CASE_WITH(EXM_06_axl_provisions_a_profile_and_logs_in_without_the_publisher,
				set_up, live_tear_down),
		SUITE_CASE_WITH(EXM_01_risport_lists_only_the_lines_that_the_phone_takes, set_up,
				live_tear_down),
	};

	return suite_main(argc, argv, "cluster/test_login_api", cases,
			  sizeof(cases) / sizeof(cases[0]));
}
