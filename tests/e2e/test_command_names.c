/* Names on the command line: both spellings, directory numbers, and unknown names. */
#include <stdlib.h>
#include <string.h>

#include "sim/base/spelling.h"
#include "sim/verb/control.h"
#include "tests/lib/rehome.h"
#include "tests/lib/suite.h"
#include "tests/lib/verbs.h"

#define LIST_TABLES  "sql 'select tabname from systables'"
#define LIST_COLUMNS "sql 'select tabname, colname from systables natural join syscolumns'"

struct step {
	const char *command;
	int status;
	const char *output;
};

static void run_steps(const struct step *step)
{
	for (; step->command; step++) {
		int status = *step->command == '-' ? rehome_run("%s", step->command)
						   : rehome_here("%s", step->command);

		ck_assert_msg(status == step->status, "%s: %s", step->command, rehome_output);
		rehome_says(step->output);
	}
}

START_TEST(every_command_and_option_has_both_spellings)
{
	struct sim_spelling (*spell)(const char *) = _i ? sim_hyphenated : sim_underscored;
	const struct sim_verb *table;
	size_t n = sim_verbs(&table);

	for (const struct sim_verb *v = table; v < table + n; v++) {
		ck_assert(sim_verb(v->subject, spell(v->name).text) == v);
		for (unsigned i = 0; i < sim_verb_args(v); i++) {
			struct sim_spelling name = spell(v->args[i].name);

			ck_assert_int_eq(sim_verb_option(v, name.text, strlen(name.text)),
					 v->args[i].use >= SIM_OPTION ? (int)i : -1);
		}
	}
}
END_TEST

START_TEST(both_spellings_work_on_a_running_cluster)
{
	static const struct step steps[] = {
		{ "set-line 6001 --max-calls 77 --busy_trigger 1", 0, "" },
		{ "sql 'select maxnumcalls from devicenumplanmap'", 0, "77" },
		{ "set-line 6001 --max-calls x", 2,
		  "set-line: max-calls 'x' is not a whole number" },
		{ "start_app ivr", 0, "" },
		{ "app ivr open 6001 --auto-accept", 0, "" },
		{ "app ivr provider-close", 0, "" },
		{ "at ccm1:callmanager CcSetupReq 'drop-link ccm1 ccm2 --one_way' --moment "
		  "after-sent",
		  0, "" },
		{ "shell -c lock-database", 0, "" },
		{ "lock_database", 2, "lock-database: the fault is already active" },
		{ "why 1002", 0, "SEP000000000002 " },
		{ "unlock-database", 0, "" },
		{ "completion words set", 0, "set-group\n" },
		{ "completion words set_", 0, "set_group\n" },
		{ "completion words set-line 6001 --max", 0, "--max-calls\n" },
		{ "completion words phone 10", 0, "1002\n" },
		{ 0 },
	};

	run_steps(steps);
}
END_TEST

START_TEST(an_unknown_name_comes_with_the_choices_or_a_command_that_lists_them)
{
	static const struct step steps[] = {
		{ "set-gruop", 2, "rehome help --all lists them; did you mean 'set-group'?" },
		{ "phoen 1002 answer", 2, "did you mean 'phone'?" },
		{ "status --zzz", 2, "[--json] [--effects]" },
		{ "run x --host zzz", 2, "valid choices: real, virtual" },
		{ "kill zzz", 2, "nodes are ccm1, ccm2;" },
		{ "activate zzz webdialer", 2, "valid choices: ccm1, ccm2" },
		{ "start-app ivr --ctimanagers zzz", 2, "valid choices: ccm1, ccm2" },
		{ "start-app zzz", 2, "valid choices: " },
		{ "reset zzz", 2, "valid choices: CTIP_6001, " },
		{ "reset --line 9", 2, "'rehome admin list line' lists them" },
		{ "phone zzz answer", 2, "valid choices: SEP000000000001, " },
		{ "phone 77 answer", 2, "valid choices: 1001, 1002, " },
		{ "phone 6001 answer", 2, "CTIP_6001 is a CTI port" },
		{ "app zzz capabilities", 2, "'rehome applications' lists them" },
		{ "why CTIP6001", 2, "list them; did you mean 'CTIP_6001'?" },
		{ "at ccm1 zzz 'kill ccm1'", 2, "'rehome process TYPE'" },
		{ "at ccm1 CcSetupReq zzz", 2, "slow, drop-link, " },
		{ "process zzz", 2, "'rehome process' lists them" },
		{ "trace zzz", 2, "'rehome trace' lists them" },
		{ "platform ccm1 zzz", 2, "'rehome shell -c help'" },
		{ "platform ccm1 'show perf query counter \"Cisco CallManager\" zzz'", 2,
		  "'show perf list counters CLASS'" },
		{ "--zzz", 2, "there is no option '--zzz'; rehome help --all lists them" },
		{ "kill app:zzz", 2, "'rehome applications' lists" },
		{ "sql 'select * from zzz'", 2, LIST_TABLES },
		{ "platform ccm1 'run sql select * from zzz'", 2, LIST_TABLES },
		{ LIST_TABLES, 0, "devicepool" },
		{ "sql 'select zzz from device'", 2, LIST_COLUMNS },
		{ "sql 'insert into device (zzz) values (1)'", 2, LIST_COLUMNS },
		{ LIST_COLUMNS, 0, "fkdevicepool" },
		{ "admin add line CTIP_6001 2 1/zzz", 2, "the database has none" },
		{ "set-line 1001 --line 5 --cfa 1", 2, "'rehome admin list line'" },
		{ "start-app ivr --kind ivr --config zzz", 2,
		  "no built-in configuration 'zzz'; valid choices: front-desk" },
		{ "start-app ivr --kind ivr --clock zzz", 2, "expected a time such as 18:30" },
		{ "start-app ivr", 0, "" },
		{ "app ivr open 5000", 0, "" },
		{ "app ivr lineopen 5000 9", 1, "'rehome admin list line'" },
		{ "app ivr auto zzz", 1, "'rehome help app auto'" },
		{ "--cluster zzz status", 2, "running: rehome" },
		{ 0 },
	};

	run_steps(steps);
}
END_TEST

static void administer(const char *words)
{
	ck_assert_msg(verb_do(SIM_ON_CLUSTER, "administer", "", words, NULL) == 0, "%s: %s", words,
		      verbs.err.text);
	verbs_advance(2);
}

static void stands_for(const char *number, const char *device)
{
	ck_assert_msg(verb_do(SIM_ON_CLUSTER, "why", "", number, NULL) == 0, "%s", verbs.err.text);
	verb_says(device);
	ck_assert_int_eq(verb_do(SIM_ON_CLUSTER, "reset", "", number, NULL), 0);
}

static void is_ambiguous(const char *number, const char *devices)
{
	ck_assert_int_eq(verb_do(SIM_ON_PHONE, "offhook", number, NULL, NULL), -1);
	ck_assert_ptr_nonnull(strstr(verbs.err.text, devices));
	ck_assert_int_eq(verb_do(SIM_ON_CLUSTER, "reset", "", number, NULL), -1);
	ck_assert_ptr_nonnull(strstr(verbs.err.text, devices));
}

START_TEST(a_directory_number_stands_for_its_device)
{
	verbs_advance(2);
	ck_assert_int_eq(verb_do(SIM_ON_PHONE, "call", "1002", "1003", NULL), 0);
	verbs_advance(2);
	ck_assert_int_eq(verb_do(SIM_ON_PHONE, "answer", "1003", NULL, NULL), 0);
	verbs_advance(2);
	ck_assert_int_eq(verb_do(SIM_ON_CLUSTER, "why", "", "SEP000000000003", NULL), 0);
	verb_says("CONNECTED");
	ck_assert_int_eq(verb_do(SIM_ON_CLUSTER, "status", "", "true", NULL), 0);
	verb_says("\"line\":\"1003\",\"party\":\"1002\",\"gci\":");

	administer("add phone SEP000000000099 --model 7960 --pool devices");
	administer("add line SEP000000000099 1 1099");
	administer("add line SEP000000000099 2 2099");
	stands_for("1099", "SEP000000000099 ");
	stands_for("2099", "SEP000000000099 ");
	administer("add line SEP000000000099 3 1004");
	is_ambiguous("1004", "valid choices: SEP000000000004, SEP000000000099");
	administer("add partition lab");
	administer("add line SEP000000000099 4 1005 --partition lab");
	is_ambiguous("1005", "valid choices: SEP000000000005, SEP000000000099");
	administer("add port 1006 --pool devices");
	stands_for("1006", "1006 is ");
}
END_TEST

START_TEST(the_control_socket_accepts_hyphens)
{
	const char *request = "{\"verb\":\"set-line\",\"args\":{\"device\":6001,\"max-calls\":3,"
			      "\"busy-trigger\":1}}";
	bool down = false;
	char *reply = sim_control_answer(request, strlen(request), verbs.host, &down);

	ck_assert_msg(strstr(reply, "\"status\":0") != NULL, "%s", reply);
	free(reply);
}
END_TEST

int main(int argc, char **argv)
{
	const struct suite_case cases[] = {
		SUITE_LOOP(every_command_and_option_has_both_spellings, 0, 2),
		SUITE_CASE_WITH(both_spellings_work_on_a_running_cluster, rehome_set_up_cluster,
				rehome_tear_down),
		SUITE_CASE_WITH(an_unknown_name_comes_with_the_choices_or_a_command_that_lists_them,
				rehome_set_up_cluster, rehome_tear_down),
		SUITE_CASE_WITH(a_directory_number_stands_for_its_device, verbs_up, verbs_down),
		SUITE_CASE_WITH(the_control_socket_accepts_hyphens, verbs_up, verbs_down),
	};

	return suite_main(argc, argv, "e2e/test_command_names", cases,
			  sizeof(cases) / sizeof(cases[0]));
}
