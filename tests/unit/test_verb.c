#include "sim/verb/verb.h"
#include "tests/lib/suite.h"

#include <stdlib.h>
#include <string.h>

#include "sim/verb/command.h"

static struct sim_topology *topology;

static void set_up(void)
{
	struct sim_error err;

	ck_assert_msg(sim_topology_load(&topology, "three-nodes", &err) == 0, "%s", err.text);
}

static void tear_down(void)
{
	sim_topology_destroy(&topology);
}

static bool knows_ivr(void *arg, const char *name)
{
	(void)arg;
	return !strcmp(name, "ivr");
}

START_TEST(each_verb_is_there_once_and_has_help_and_an_example)
{
	const struct sim_verb *verbs;
	size_t n = sim_verbs(&verbs);

	for (size_t i = 0; i < n; i++) {
		ck_assert_ptr_eq(sim_verb(verbs[i].subject, verbs[i].name), &verbs[i]);
		ck_assert_uint_gt(strlen(verbs[i].help), 10);
		ck_assert_ptr_nonnull(strstr(verbs[i].example, verbs[i].name));
		/* What is not done by the command itself has a function. */
		ck_assert((verbs[i].run != NULL) == !(verbs[i].where & SIM_HERE));
	}
	ck_assert_uint_gt(n, 30);
}
END_TEST

START_TEST(each_argument_of_a_verb_is_explained_in_a_sentence)
{
	const struct sim_verb *verbs;
	size_t n = sim_verbs(&verbs);

	for (size_t i = 0; i < n; i++)
		for (unsigned k = 0; k < sim_verb_args(&verbs[i]); k++) {
			const char *help = verbs[i].args[k].help;

			ck_assert_msg(help && strlen(help) > 4 && help[strlen(help) - 1] == '.',
				      "%s %s", verbs[i].name, verbs[i].args[k].name);
		}
}
END_TEST

START_TEST(an_example_is_shown_as_a_scenario_and_as_a_command_line_have_it)
{
	static const struct {
		enum sim_subject subject;
		const char *verb, *line;
	} lines[] = {
		{ SIM_ON_CLUSTER, "kill", "kill ccm1 callmanager" },
		{ SIM_ON_CLUSTER, "start", "start ccm1" },
		{ SIM_ON_CLUSTER, "crash_at", "crash-at ccm1:callmanager CcSetupReq --nth 2" },
		{ SIM_ON_CLUSTER, "set_line", "set-line CTIP_6001 --cfna 1001 --busy-trigger 1" },
		{ SIM_ON_CLUSTER, "join_group",
		  "join-group ivr 'Standard CTI Allow Control of All Devices'" },
		{ SIM_ON_CLUSTER, "status", "status" },
		{ SIM_ON_CLUSTER, "rest", "" },
		{ SIM_ON_PHONE, "answer", "phone SEP000000000002 answer" },
		{ SIM_ON_PHONE, "call", "phone SEP000000000001 call 5000" },
		{ SIM_ON_APP, "dtmf", "app ivr dtmf CTIP_6001 '12#'" },
	};

	for (size_t i = 0; i < sizeof(lines) / sizeof(lines[0]); i++) {
		char buf[300];

		sim_verb_example(sim_verb(lines[i].subject, lines[i].verb), buf, sizeof(buf));
		ck_assert_str_eq(buf, lines[i].line);
	}
}
END_TEST

START_TEST(times_are_read_with_their_units)
{
	ck_assert_int_eq(sim_time_parse("2s"), 2000000000);
	ck_assert_int_eq(sim_time_parse("500ms"), 500000000);
	ck_assert_int_eq(sim_time_parse("1.5s"), 1500000000);
	ck_assert_int_eq(sim_time_parse("1m"), 60000000000);
	ck_assert_int_eq(sim_time_parse("-1s"), -1);
	ck_assert_int_eq(sim_time_parse("2 s"), -1);
	ck_assert_int_eq(sim_time_parse(""), -1);
	ck_assert_int_eq(sim_time_parse("s"), -1);
	ck_assert_int_eq(sim_time_parse("99999999999999999999h"), -1);
}
END_TEST

START_TEST(a_number_without_a_unit_is_no_time_unless_it_is_0)
{
	const char *const words[] = { "run", "sim/scenarios", "--timeout", "300" };
	char *argv[4];
	struct sim_command c;
	struct sim_error err;

	ck_assert_int_eq(sim_time_parse("300"), -1);
	ck_assert_int_eq(sim_time_parse("0.5"), -1);
	ck_assert_int_eq(sim_time_parse("0"), 0);
	for (int i = 0; i < 4; i++)
		argv[i] = (char *)(uintptr_t)words[i];
	ck_assert_int_eq(sim_command_parse(&c, 4, argv, &err), -1);
	ck_assert_str_eq(err.text, "run: timeout '300' is not a time: write 500ms, 2s or 1m");
	free(c.rest);
}
END_TEST

static bool target(const char *text)
{
	const struct sim_arg arg = { "target", SIM_ARG_TARGET, SIM_NEEDED, NULL, "" };
	struct sim_error err;

	return sim_arg_check(&arg, text, topology, knows_ivr, NULL, &err) == 0;
}

START_TEST(a_target_is_a_node_a_program_an_application_or_the_phones)
{
	ck_assert(target("ccm1"));
	ck_assert(target("ccm3:ctimanager"));
	ck_assert(target("app:ivr"));
	ck_assert(target("phones"));
	ck_assert(!target("ccm4"));
	ck_assert(!target("ccm1:sshd"));
	ck_assert(!target("app:other"));
	ck_assert(!target(""));
	ck_assert(!target("ccm1:"));
}
END_TEST

START_TEST(arguments_that_cannot_be_are_refused_with_a_sentence)
{
	const char *none[SIM_ARGS_MAX] = { 0 };
	const char *letters[SIM_ARGS_MAX] = { "12a" };
	const char *choice[SIM_ARGS_MAX] = { "ccm1", "kernel" };
	struct sim_error err;

	ck_assert_int_eq(
		sim_verb_check(sim_verb(SIM_ON_CLUSTER, "kill"), none, topology, NULL, NULL, &err),
		-1);
	ck_assert_ptr_nonnull(strstr(err.text, "target is missing"));
	ck_assert_int_eq(
		sim_verb_check(sim_verb(SIM_ON_PHONE, "call"), letters, topology, NULL, NULL, &err),
		-1);
	ck_assert_ptr_nonnull(strstr(err.text, "not a number to dial"));
	ck_assert_int_eq(sim_verb_check(sim_verb(SIM_ON_CLUSTER, "kill"), choice, topology, NULL,
					NULL, &err),
			 -1);
	ck_assert_ptr_nonnull(
		strstr(err.text, "program 'kernel' is not valid; valid choices: callmanager, "));
	ck_assert_int_eq(sim_verb_check(sim_verb(SIM_ON_CLUSTER, "crash_at"), choice, topology,
					NULL, NULL, &err),
			 -1);
	ck_assert_ptr_nonnull(strstr(err.text, "no signal 'kernel'"));
}
END_TEST

START_TEST(the_first_of_several_is_1)
{
	static const char *const right[] = { "1", "12", "1000000" };
	static const char *const wrong[] = {
		"0", "-1", "", "1x", "1000001", "18446744073709551617"
	};
	const char *args[SIM_ARGS_MAX] = { 0 };
	const struct sim_verb *hold = sim_verb(SIM_ON_PHONE, "hold");
	struct sim_error err;

	for (size_t i = 0; i < sizeof(right) / sizeof(right[0]); i++) {
		args[0] = right[i];
		ck_assert_int_eq(sim_verb_check(hold, args, topology, NULL, NULL, &err), 0);
	}
	for (size_t i = 0; i < sizeof(wrong) / sizeof(wrong[0]); i++) {
		args[0] = wrong[i];
		ck_assert_int_eq(sim_verb_check(hold, args, topology, NULL, NULL, &err), -1);
		ck_assert_ptr_nonnull(strstr(err.text, "must be a number from 1 to 1000000"));
	}
}
END_TEST

/* What is wrong with a fault that is placed at a signal; "" = nothing. */
static const char *wrong_fault(const char *fault)
{
	static struct sim_error err;
	const char *args[SIM_ARGS_MAX] = { "ccm1:callmanager", "CcSetupReq", fault };

	err.text[0] = '\0';
	sim_verb_check(sim_verb(SIM_ON_CLUSTER, "at"), args, topology, knows_ivr, NULL, &err);
	return err.text;
}

START_TEST(a_fault_at_a_signal_is_a_verb_that_strikes_with_its_arguments)
{
	static const char *const right[] = {
		"kill ccm1:callmanager",	  "freeze ccm2 callmanager",
		"  cut ccm1  app:ivr --one-way ", "slow ccm1 ccm2 200ms",
		"drop_link phones ccm1",	  "lock_database",
		"restart ccm2 --no-wait",	  "skew ccm1 -2%"
	};
	static const struct {
		const char *fault, *why;
	} wrong[] = { { "", "'' is not a fault; valid choices: kill" },
		      { "fly ccm1", "'fly' is not a fault" },
		      { "status", "'status' is not a fault" },
		      { "set_group g1 ccm1", "'set_group' is not a fault" },
		      { "at ccm1 CcSetupReq kill", "'at' is not a fault" },
		      { "kill", "target is missing" },
		      { "kill ccm9", "there is no target 'ccm9'" },
		      { "kill ccm1 kernel", "callmanager, ctimanager" },
		      { "kill ccm1 callmanager now", "unexpected argument 'now'" },
		      { "kill ccm1 --gently", "there is no option '--gently'" },
		      { "cut ccm1", "b is missing" },
		      { "unplug", "device is missing; usage: unplug DEVICE" },
		      { "cut ccm1 app:other", "there is no target" },
		      { "slow ccm1 ccm2 soon", "not a time" },
		      { "skew ccm1 2", "not a rate" } };
	char long_one[SIM_NOTE_SIZE + 1];

	for (size_t i = 0; i < sizeof(right) / sizeof(right[0]); i++)
		ck_assert_msg(!*wrong_fault(right[i]), "%s: %s", right[i], wrong_fault(right[i]));
	for (size_t i = 0; i < sizeof(wrong) / sizeof(wrong[0]); i++)
		ck_assert_msg(strstr(wrong_fault(wrong[i].fault), wrong[i].why), "%s: %s",
			      wrong[i].fault, wrong_fault(wrong[i].fault));
	memset(long_one, 'x', sizeof(long_one) - 1);
	long_one[sizeof(long_one) - 1] = '\0';
	ck_assert_ptr_nonnull(strstr(wrong_fault(long_one), "characters long"));
}
END_TEST

START_TEST(rates_are_percent_or_millionths_between_half_and_double)
{
	static const char *const wrong[] = { "",       "%",    "2",    "two%",
					     "1e3ppm", "0x2%", "-51%", "100.1%",
					     "--2%",   "2%%",  "2 %",  "nan%",
					     "+",      "-",    "ppm",  "99999999999%" };

	ck_assert_int_eq(sim_rate_parse("2%"), 20000);
	ck_assert_int_eq(sim_rate_parse("+0.5%"), 5000);
	ck_assert_int_eq(sim_rate_parse("-50%"), -500000);
	ck_assert_int_eq(sim_rate_parse("100%"), 1000000);
	ck_assert_int_eq(sim_rate_parse("-300ppm"), -300);
	ck_assert_int_eq(sim_rate_parse("0"), 0);
	for (size_t i = 0; i < sizeof(wrong) / sizeof(wrong[0]); i++)
		ck_assert_msg(sim_rate_parse(wrong[i]) == INT32_MIN, "'%s'", wrong[i]);
}
END_TEST

static int parse(struct sim_command *c, struct sim_error *err, int argc, const char *const *words)
{
	char *argv[16];

	for (int i = 0; i < argc; i++)
		argv[i] = (char *)(uintptr_t)words[i];
	return sim_command_parse(c, argc, argv, err);
}

START_TEST(a_command_line_becomes_a_verb_with_its_arguments)
{
	const char *const words[] = { "cut", "ccm1", "--one-way", "ccm2", "--cluster=two" };
	const char *const phone[] = { "phone", "SEP000000000001", "dial", "12" };
	struct sim_command c;
	struct sim_error err;

	ck_assert_msg(parse(&c, &err, 5, words) == 0, "%s", err.text);
	ck_assert_str_eq(c.verb->name, "cut");
	ck_assert_str_eq(sim_command_value(&c, "a"), "ccm1");
	ck_assert_str_eq(sim_command_value(&c, "b"), "ccm2");
	ck_assert_ptr_nonnull(sim_command_value(&c, "one-way"));
	ck_assert_str_eq(c.cluster, "two");
	free(c.rest);
	ck_assert_int_eq(parse(&c, &err, 4, phone), 0);
	ck_assert_int_eq((int)c.verb->subject, SIM_ON_PHONE);
	ck_assert_str_eq(c.subject, "SEP000000000001");
	ck_assert_str_eq(sim_command_value(&c, "number"), "12");
	free(c.rest);
}
END_TEST

START_TEST(a_command_line_that_is_wrong_is_refused)
{
	static const char *const wrong[][4] = {
		{ "explode", NULL },
		{ "kill", NULL },
		{ "kill", "ccm1", "callmanager", "more" },
		{ "kill", "--hard", "ccm1", NULL },
		{ "up", "--nodes", NULL },
		{ "up", "--nodes", "x", NULL },
		{ "phone", "SEP1", NULL },
		{ "app", "ivr", "frob", NULL },
	};

	for (size_t i = 0; i < sizeof(wrong) / sizeof(wrong[0]); i++) {
		struct sim_command c;
		struct sim_error err = { 0 };
		int n = 0;

		while (n < 4 && wrong[i][n])
			n++;
		ck_assert_msg(parse(&c, &err, n, wrong[i]) == -1, "case %zu", i);
		ck_assert_int_eq(err.status, SIM_USAGE);
		ck_assert_uint_gt(strlen(err.text), 10);
		free(c.rest);
	}
}
END_TEST

int main(int argc, char **argv)
{
	const struct suite_case cases[] = {
		SUITE_CASE(each_verb_is_there_once_and_has_help_and_an_example),
		SUITE_CASE(each_argument_of_a_verb_is_explained_in_a_sentence),
		SUITE_CASE(an_example_is_shown_as_a_scenario_and_as_a_command_line_have_it),
		SUITE_CASE(times_are_read_with_their_units),
		SUITE_CASE(a_number_without_a_unit_is_no_time_unless_it_is_0),
		SUITE_CASE_WITH(a_target_is_a_node_a_program_an_application_or_the_phones, set_up,
				tear_down),
		SUITE_CASE_WITH(arguments_that_cannot_be_are_refused_with_a_sentence, set_up,
				tear_down),
		SUITE_CASE_WITH(the_first_of_several_is_1, set_up, tear_down),
		SUITE_CASE_WITH(a_fault_at_a_signal_is_a_verb_that_strikes_with_its_arguments,
				set_up, tear_down),
		SUITE_CASE(rates_are_percent_or_millionths_between_half_and_double),
		SUITE_CASE(a_command_line_becomes_a_verb_with_its_arguments),
		SUITE_CASE(a_command_line_that_is_wrong_is_refused),
	};

	return suite_main(argc, argv, "unit/test_verb", cases, sizeof(cases) / sizeof(cases[0]));
}
