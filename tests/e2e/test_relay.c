/* Remote applications and commands on a running cluster, and in a scenario. */
#include "sim/host/run_dir.h"
#include "tests/lib/rehome.h"
#include "tests/lib/relay_client.h"
#include "tests/lib/suite.h"

#include <jansson.h>
#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>

#define LOGIN                                                                                      \
	"{'request':'ProviderOpen','user':'ivr','password':'ivr','ctimanagers':['cucm1','ccm2']}"

static char relay[200], token[40];

/* Call it right after `up --relay`. */
static void find_relay(void)
{
	json_t *variables;

	rehome_says("the relay is at 127.");
	ck_assert_msg(rehome_run("env --json --user ivr") == 0, "%s", rehome_output);
	rehome_says("\"REHOME_PASSWORD\": \"ivr\"");
	variables = json_loads(rehome_output, 0, NULL);
	snprintf(relay, sizeof(relay), "%s",
		 json_string_value(json_object_get(variables, "REHOME_RELAY")));
	snprintf(token, sizeof(token), "%s",
		 json_string_value(json_object_get(variables, "REHOME_RELAY_TOKEN")));
	json_decref(variables);
}

static void set_up(void)
{
	rehome_set_up();
	rehome_up_with_short_timers("--relay");
	find_relay();
}

static FILE *connect_as(const char *name, const char *given)
{
	FILE *app = remote_connect(relay, NULL);
	char text[80];

	remote_send(app, "{'hello':1,'name':'%s','hosts':'cucm1=ccm1'}", name);
	snprintf(text, sizeof(text), "'name':'%s','speed':1", given);
	remote_expect(app, text);
	return app;
}

static FILE *connect_with_token(void)
{
	FILE *commands = remote_connect(relay, NULL);

	remote_send(commands, "{'hello':1,'token':'%s','exclusive':true}", token);
	return commands;
}

static void command(FILE *commands, const char *words, int status, const char *text)
{
	char start[20];
	const char *response;

	remote_send(commands, "{'command':[%s]}", words);
	response = remote_expect(commands, "{'status':");
	snprintf(start, sizeof(start), "{\"status\":%d,", status);
	ck_assert_msg(strstr(response, start) && strstr(response, text), "%s: %.2000s", words,
		      response);
}

START_TEST(ctf_01_a_remote_application_fails_over_and_is_a_fault_target)
{
	FILE *app = connect_as("ivr", "ivr"), *second = connect_as("ivr", "ivr-2");
	FILE *commands = connect_with_token(), *next;

	remote_expect(commands, "'topology':'three-nodes'");
	next = connect_with_token();
	remote_send(next, "{'command':['status','--programs']}");
	remote_send(app, LOGIN);
	remote_send(second, LOGIN);
	remote_expect(app, "'event':'ProviderInService'");
	command(commands, "'applications'", 0, "ivr   ccm1,ccm2    ready  ccm1      127.0.0.1");
	remote_send(commands, "{'command':['status','--json']}");
	ck_assert(!strstr(remote_expect(commands, "{'status':0"), "password"));
	command(commands, "'kill','ccm1:ctimanager'", 0, "");
	ck_assert(strstr(remote_expect(app, "'event':'ProviderInService'"), "ccm2"));
	command(commands, "'report'", 0, "app:ivr");
	command(commands, "'spawn','x','true'", 2, "not available through the relay");
	command(commands, "'restart','app:ivr'", 2, "restart it on its own machine");
	command(commands, "'kill','app:ivr'", 0, "");
	remote_expect_error(app, "has ended this application");
	command(commands, "'start','app:ivr'", 2, "start it on its own machine");
	command(commands, "'events','nobody','--follow'", 2, "there is no application");
	command(commands, "'kill','app:ivr-2'", 0, "");
	remote_send(commands, "{'command':['events','ivr','--follow']}");
	remote_expect(commands, "'event':'ProviderOutOfService'");
	fclose(commands);
	/* The next test has had to wait for its turn, so it sees both applications down. */
	ck_assert(strstr(strstr(remote_expect(next, "{'status':0"), "app:ivr-2"),
			 "killed by signal 9"));
	fclose(next);
	fclose(second);
	app = connect_as("ivr", "ivr");
	ck_assert_int_eq(rehome_run("down"), 0);
	remote_expect_error(app, "");
	ck_assert_int_eq(rehome_programs(SIM_RELAY_PROGRAM), 0);
}
END_TEST

START_TEST(a_wrong_token_is_refused_and_new_names_reuse_old_places)
{
	FILE *client = remote_connect(relay, NULL);

	remote_send(client, "{'hello':1,'token':''}");
	remote_expect_error(client, "REHOME_RELAY_TOKEN is not");
	for (int i = 0; i < SIM_RELAY_APPLICATIONS + 6; i++) {
		char name[20];

		snprintf(name, sizeof(name), "test%d", i);
		client = connect_as(name, name);
		shutdown(fileno(client), SHUT_WR);
		ck_assert_int_eq(fgetc(client), EOF);
		fclose(client);
	}
	ck_assert_int_eq(rehome_run("status --programs"), 0);
	ck_assert(rehome_said("app:test37") && rehome_said("disconnected"));
	ck_assert(!rehome_said("app:test0"));
	ck_assert_int_eq(rehome_run("events test0"), 2);
}
END_TEST

/* The bridge learns of --listen from the run directory, so no other address is needed. */
START_TEST(with_listen_a_default_password_is_refused_even_if_it_is_right)
{
	const struct public_addresses listen = { .n = 1, .ip = { 0xc0000201 } };
	char dir[SIM_RUN_DIR_SIZE];
	struct sim_error err;
	FILE *app;

	ck_assert_int_eq(sim_run_dir_find(dir, SIM_CLUSTER_DEFAULT, &err), 0);
	ck_assert_int_eq(sim_run_dir_set_listen(dir, &listen, &err), 0);
	app = connect_as("ivr", "ivr");
	remote_send(app, LOGIN);
	ck_assert(strstr(remote_expect(app, "'event':'Response'"), "equals the user's name"));
	fclose(app);
}
END_TEST

START_TEST(env_does_not_print_a_password_that_has_been_changed)
{
	ck_assert_int_eq(rehome_run("env --user IVR"), 2); /* a login is case-sensitive */
	ck_assert_int_eq(rehome_run("admin change applicationuser ivr --password other"), 0);
	ck_assert_int_eq(rehome_run("env --user ivr"), 2);
	rehome_says("does not have the current password");
}
END_TEST

START_TEST(a_wan_failure_cuts_every_connection_of_an_application_at_the_site)
{
	FILE *apps[2];

	rehome_write(
		"site.lua",
		"return { nodes = { 'ccm1', 'ccm2' }, sites = { far = { apps = { 'desk' } } },\n"
		"users = { ivr = { application = true, password = 'ivr',\n"
		"groups = { 'Standard CTI Enabled' } } } }\n");
	ck_assert_msg(rehome_run("up %s/site.lua --relay", rehome_place) == 0, "%s", rehome_output);
	find_relay();
	for (int i = 0; i < 2; i++)
		apps[i] = connect_as("desk", i ? "desk-2" : "desk");
	ck_assert_int_eq(rehome_run("reaches app:desk-2 ccm1:ctimanager"), 0);
	ck_assert_int_eq(rehome_run("fail-wan far"), 0);
	ck_assert_int_eq(rehome_run("reaches app:desk-2 ccm1:ctimanager"), 1);
	fclose(apps[0]);
	fclose(apps[1]);
}
END_TEST

/* Otherwise it could do the work of the tested one, which would then pass. */
START_TEST(a_drill_takes_the_same_name_on_another_machine_as_another_application)
{
	FILE *first = connect_as("ivr", "ivr"), *second = remote_connect(relay, "127.0.0.2");

	remote_send(second, "{'hello':1,'name':'ivr'}");
	remote_expect(second, "'name':'ivr-2'");
	ck_assert_int_eq(rehome_run("drill --attach --call 5000"), 2);
	rehome_says("choose between ivr and ivr-2");
	fclose(first);
	fclose(second);
}
END_TEST

/* The client is bash, which can open TCP connections. */
static const char client_script[] =
	"exec 3<>/dev/tcp/${REHOME_RELAY/://}\n"
	"echo '{\"hello\":1,\"name\":\"far\",\"join\":\"'$1'\"}' >&3\n"
	"echo '{\"request\":\"ProviderOpen\",\"user\":\"ivr\",\"password\":\"ivr\",'"
	"'\"ctimanagers\":[\"ccm1\",\"ccm2\"]}' >&3\n"
	"cat <&3\n";

START_TEST(ctf_01_a_scenario_has_remote_applications_and_spawned_ones_that_use_the_relay)
{
	rehome_write("client.sh", client_script);
	rehome_write(
		"remote.lua",
		"local c = cluster 'three-nodes'\n"
		"local own = c:spawn { name = 'own', cmd = 'bash ' .. beside 'client.sh' .. ' "
		"$REHOME_TOKEN' }\n"
		"expect(own, 'ProviderInService', { node = 'ccm1' }, within '60s')\n"
		"local m = mark()\n"
		"c:spawn { name = 'machine', cmd = { 'bash', beside 'client.sh' }, wait = false }\n"
		"local far = c:attach 'far'\n"
		"expect(far, 'ProviderInService', { node = 'ccm1' }, within '60s', from(m))\n"
		"c:kill 'ccm1:ctimanager'\n"
		"expect(own, 'ProviderInService', { node = 'ccm2' }, within '60s')\n"
		"expect(far, 'ProviderInService', { node = 'ccm2' }, within '60s')\n");
	ck_assert_msg(rehome_run("run %s/remote.lua --host=real --allow-spawn --relay --no-report",
				 rehome_place) == 0,
		      "%.4000s", rehome_output);
	rehome_says("waiting for a remote application with REHOME_APP=far REHOME_RELAY='127.");
}
END_TEST

static const struct {
	const char *words;
	int status;
	const char *says;
} mistakes[] = {
	{ "up --relay-at 70000", 2, "expected a port from 0 to 65535" },
	{ "up --relay-at localhost:2750", 2, "such as 127.0.0.1:2750" },
	{ "up --relay-at 0.0.0.0:2750", 2, "add --listen" },
	{ "run attach.lua --relay", 2, "--relay requires --host=real" },
	{ "run attach.lua --host=real", 2, "add --host=real --relay" },
	{ "run attach.lua", 2, "c:attach requires --host=real --relay" },
	{ "run attach.lua --host=real --listen 192.0.2.1", 2, "add --relay" },
	{ "run attach.lua --host=real --relay-at 2750 -j2", 2, "cannot share" },
	{ "run attach.lua --host=real --relay-at 0 --listen 192.0.2.1 --no-report", 2,
	  "default passwords" },
	{ "run attach.lua --host=real --relay --no-report", 3, "app:far has not connected" },
};

START_TEST(mistakes_are_explained)
{
	char words[300];
	const char *file = strstr(mistakes[_i].words, "attach.lua");

	rehome_write(
		"attach.lua",
		"local c = cluster 'three-nodes'\n"
		"expect(c:attach('far', { within = '1ms' }), 'ProviderInService', within '1s')\n");
	snprintf(words, sizeof(words), "%s%s%s%s", file ? "run " : "", file ? rehome_place : "",
		 file ? "/" : "", file ? file : mistakes[_i].words);
	ck_assert_msg(rehome_run("%s", words) == mistakes[_i].status, "%s", rehome_output);
	rehome_says(mistakes[_i].says);
}
END_TEST

int main(int argc, char **argv)
{
	const struct suite_case cases[] = {
		SUITE_CASE_WITH(ctf_01_a_remote_application_fails_over_and_is_a_fault_target,
				set_up, rehome_tear_down),
		SUITE_CASE_WITH(a_wrong_token_is_refused_and_new_names_reuse_old_places, set_up,
				rehome_tear_down),
		SUITE_CASE_WITH(
			ctf_01_a_scenario_has_remote_applications_and_spawned_ones_that_use_the_relay,
			rehome_set_up, rehome_tear_down),
		SUITE_CASE_WITH(with_listen_a_default_password_is_refused_even_if_it_is_right,
				set_up, rehome_tear_down),
		SUITE_CASE_WITH(env_does_not_print_a_password_that_has_been_changed, set_up,
				rehome_tear_down),
		SUITE_CASE_WITH(a_wan_failure_cuts_every_connection_of_an_application_at_the_site,
				rehome_set_up, rehome_tear_down),
		SUITE_CASE_WITH(
			a_drill_takes_the_same_name_on_another_machine_as_another_application,
			set_up, rehome_tear_down),
		{ .name = "mistakes_are_explained",
		  .test = mistakes_are_explained,
		  .setup = rehome_set_up,
		  .teardown = rehome_tear_down,
		  .loop_to = sizeof(mistakes) / sizeof(mistakes[0]) },
	};

	return suite_main(argc, argv, "e2e/test_relay", cases, sizeof(cases) / sizeof(cases[0]));
}
