/* Resets of pools, groups and trunks as commands, in AXL and in the pages, and the changes that need
 * one. */
#include <stdlib.h>
#include <string.h>

#include <jansson.h>

#include "sim/verb/control.h"
#include "tests/lib/pages.h"
#include "tests/lib/suite.h"

#define NS	"xmlns:ns=\"http://www.cisco.com/AXL/API/15.0\""
#define NAME(x) "<name>" x "</name>"

static const char topology[] =
	"return { nodes = { 'ccm1', 'ccm2' },"
	" groups = { main = { 'ccm1', 'ccm2' }, ['far away'] = { 'ccm2' } },"
	" pools = { office = 'main', lobby = 'main', branch = 'far away' }, phones = {"
	" { 'SEP1', dn = '1001', pool = 'office', count = 2 }, { 'SEP3', dn = '1003', pool = "
	"'lobby' },"
	" { 'SEP4', dn = '1004', pool = 'branch' } },"
	" sip_trunks = { { 'carrier', destinations = { '127.c.0.85' }, pool = 'office' } } }";

static void set_up(void)
{
	pages_begin(topology);
	managed_admin(pages_cluster, "add group empty ccm1");
	managed_admin(pages_cluster, "remove groupmember empty ccm1");
}

/* The output or the error of a command as a user types it. args is JSON with single quotes. */
static const char *typed(const char *verb, const char *args)
{
	static char text[4000];
	const char *output, *error;
	json_t *reply;
	bool down = false;
	char *answer;

	snprintf(text, sizeof(text), "{'verb': '%s', 'args': {%s}}", verb, args);
	for (char *quote = text; (quote = strchr(quote, '\''));)
		*quote = '"';
	answer = sim_control_answer(text, strlen(text), pages_cluster->host, &down);
	reply = json_loads(answer, 0, NULL);
	ck_assert_int_eq(json_unpack(reply, "{s:s, s:s}", "output", &output, "error", &error), 0);
	snprintf(text, sizeof(text), "%s%s", output, error);
	json_decref(reply);
	free(answer);
	return text;
}

static void contains(const char *text, const char *part)
{
	ck_assert_msg(strstr(text, part) != NULL, "'%s' lacks '%s'", text, part);
}

static int alarms(const char *name)
{
	char *text = sim_host_alarms(pages_cluster->host), *rest = text;
	int n = 0;

	for (const char *line; (line = strsep(&rest, "\n"));)
		n += strstr(line, name) != NULL;
	free(text);
	return n;
}

/* The trunk runs on two nodes. */
static void expect_resets(int reset, int restarted, bool trunk)
{
	managed_wait(pages_cluster, 3000);
	ck_assert_int_eq(alarms("DeviceResetInitiated"), reset);
	ck_assert_int_eq(alarms("DeviceRestartInitiated"), restarted);
	ck_assert_int_eq(alarms("SIPStopped"), trunk ? 2 : 0);
	ck_assert_int_eq(alarms("SIPStarted"), trunk ? 4 : 2);
}

static const struct {
	const char *args, *says;
	const char *operation, *content;
	const char *page, *command;
	int reset, restarted;
	bool trunk;
} resets[] = {
	{ "'pool': 'office'", "Resetting 2 devices and 1 SIP trunk.", "resetDevicePool",
	  NAME("office"), "devicepool/edit?name=office", "rehome reset --pool office", 2, 0, true },
	{ "'group': 'main'", "Resetting 3 devices and 1 SIP trunk.", "resetCallManagerGroup",
	  NAME("main"), "group/edit?name=main", "rehome reset --group main", 3, 0, true },
	{ "'group': 'far away', 'restart': true", "Restarting 1 device.", "applyCallManagerGroup",
	  NAME("far away"), "group/edit?name=far+away", "rehome reset --restart --group 'far away'",
	  0, 1, false },
	{ "'trunk': 'CARRIER'", "Resetting 1 SIP trunk.", "doDeviceReset",
	  "<deviceName>carrier</deviceName><isHardReset>t</isHardReset>",
	  "siptrunk/edit?name=carrier", "rehome reset --trunk carrier", 0, 0, true },
	{ "'trunk': 'carrier', 'restart': true", "Restarting 1 SIP trunk.", "restartSipTrunk",
	  NAME("carrier"), "siptrunk/edit?name=carrier", "rehome reset --restart --trunk carrier",
	  0, 0, true },
	{ "'pool': 'Default'", "Resetting 0 devices.", "resetDevicePool", NAME("Default"),
	  "devicepool/edit?name=Default", "rehome reset --pool Default", 0, 0, false },
};
#define RESETS (sizeof(resets) / sizeof(resets[0]))

START_TEST(the_command_resets_the_members_and_counts_them)
{
	contains(typed("reset", resets[_i].args), resets[_i].says);
	expect_resets(resets[_i].reset, resets[_i].restarted, resets[_i].trunk);
}
END_TEST

START_TEST(axl_resets_the_same_members)
{
	contains(managed_soap(pages_cluster, "/axl/", "<ns:%s " NS ">%s</ns:%s>",
			      resets[_i].operation, resets[_i].content, resets[_i].operation),
		 "<return>{");
	expect_resets(resets[_i].reset, resets[_i].restarted, resets[_i].trunk);
}
END_TEST

START_TEST(the_pages_reset_the_same_members)
{
	pages_open("/ccmadmin/%s", resets[_i].page);
	pages_press(strstr(resets[_i].args, "restart") ? "Restart" : "Reset");
	pages_says(resets[_i].says);
	ck_assert_str_eq(pages_xpath("//*[@id = 'command']"), resets[_i].command);
	expect_resets(resets[_i].reset, resets[_i].restarted, resets[_i].trunk);
}
END_TEST

START_TEST(a_wrong_reset_is_explained_and_resets_nothing)
{
	contains(typed("reset", "'pool': 'ofice'"), "did you mean 'office'?");
	contains(typed("reset", "'group': 'mian'"), "did you mean 'main'?");
	contains(typed("reset", "'trunk': 'carier'"), "did you mean 'carrier'?");
	contains(typed("reset", "'trunk': 'SEP1'"), "there is no SIP trunk 'SEP1'");
	contains(typed("reset", "'device': 'SEP1', 'pool': 'office'"), "give either");
	contains(typed("reset", ""), "--trunk TRUNK");
	expect_resets(0, 0, false);
}
END_TEST

START_TEST(a_pool_with_more_devices_than_one_signal_holds_is_reset_once)
{
	typed("administer", "'words': 'add phone SEP100 --pool lobby --dn 2100 --count 449'");
	typed("administer", "'words': 'add voicemailport VM1 --pool lobby --dn 3000'");
	managed_wait(pages_cluster, 60000);
	ck_assert_str_eq(typed("reset", "'pool': 'lobby'"), "Resetting 451 devices.\n");
	expect_resets(451, 0, false);
}
END_TEST

START_TEST(why_explains_a_trunk_during_its_reset)
{
	typed("reset", "'trunk': 'carrier'");
	managed_wait(pages_cluster, 100);
	contains(typed("why", "'name': 'carrier'"), "No Service");
	contains(typed("why", "'name': 'carrier'"), "the trunk is being reset");
	managed_wait(pages_cluster, 2000);
	ck_assert_ptr_null(strstr(typed("why", "'name': 'carrier'"), "being reset"));
}
END_TEST

START_TEST(usr_07_a_command_says_which_reset_its_change_needs)
{
	ck_assert_str_eq(typed("set_group", "'group': 'main', 'nodes': 'ccm1,ccm2'"), "");
	ck_assert_str_eq(typed("set_device", "'device': 'SEP1', 'pool': 'lobby'"), "");
	ck_assert_str_eq(typed("set_group", "'group': 'main', 'nodes': 'ccm2,ccm1'"),
			 "3 devices keep their current CallManagers until they are reset: "
			 "rehome reset --group main\n");
	ck_assert_str_eq(typed("set_device", "'device': 'SEP2', 'pool': 'branch'"),
			 "1 device keeps its current CallManagers until it is reset: "
			 "rehome reset SEP2\n");
	contains(typed("set_group", "'group': 'far away', 'nodes': 'ccm1'"),
		 ": rehome reset --group 'far away'\n");
	contains(typed("set_pool", "'pool': 'branch', 'group': 'main'"),
		 "2 devices keep their current CallManagers until they are reset: "
		 "rehome reset --pool branch\n");
	contains(typed("set_pool", "'pool': 'lobby', 'group': 'empty'"),
		 "warning: 2 devices have no CallManager, because group 'empty' is empty");
}
END_TEST

START_TEST(usr_07_the_pages_say_which_reset_a_change_needs)
{
	pages_open("/ccmadmin/devicepool/edit?name=office");
	pages_set("fkcallmanagergroup", "far away");
	pages_press("Save");
	ck_assert_str_eq(pages_xpath("//*[@id = 'reset']"),
			 "2 devices keep their current CallManagers until they are reset: "
			 "rehome reset --pool office");
	pages_set("fkcallmanagergroup", "empty");
	pages_press("Save");
	pages_says("Warning: 2 devices have no CallManager");
	ck_assert_int_eq(pages_count("//*[@id = 'reset']"), 0);
}
END_TEST

#define CASE(name) SUITE_CASE_WITH(name, set_up, pages_end)

int main(int argc, char **argv)
{
	struct suite_case cases[] = {
		CASE(the_command_resets_the_members_and_counts_them),
		CASE(axl_resets_the_same_members),
		CASE(the_pages_reset_the_same_members),
		CASE(a_wrong_reset_is_explained_and_resets_nothing),
		CASE(a_pool_with_more_devices_than_one_signal_holds_is_reset_once),
		CASE(why_explains_a_trunk_during_its_reset),
		CASE(usr_07_a_command_says_which_reset_its_change_needs),
		CASE(usr_07_the_pages_say_which_reset_a_change_needs),
	};

	cases[0].loop_to = cases[1].loop_to = cases[2].loop_to = RESETS;
	return suite_main(argc, argv, "cluster/test_reset", cases,
			  sizeof(cases) / sizeof(cases[0]));
}
