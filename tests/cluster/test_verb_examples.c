/* The examples of the table of verbs, run as they stand: as a scenario, and as a command line. */
#include "sim/verb/outside.h"
#include "tests/lib/scenario.h"
#include "tests/lib/suite.h"
#include "tests/lib/sweep.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define EXAMPLES                                                                                   \
	"local c = cluster \"examples\"\n"                                                         \
	"local a, b = c:phone \"SEP000000000001\", c:phone \"SEP000000000002\"\n"                  \
	"local desk, reception = c:app \"desk\", c:app \"reception\""

#define SIP_LAB "local c = cluster \"sip-lab\"\nlocal a, o = c:phone \"1001\", c:outside \"2001\""

/* What has to have happened before, in a scenario's words, one act after the other. */
struct before {
	enum sim_subject subject;
	const char *verb;
	const char *acts;
};

#define CALL	"a:call \"1002\";b:answer()"
#define PORT	"ivr:open \"CTIP_6001\""
#define OFFERED PORT ";b:call \"6001\""
#define TALKS	OFFERED ";ivr:answer \"CTIP_6001\""
#define PHONE	"ivr:open \"SEP000000000001\""
#define POINT	"ivr:open \"CTIRP_5000\""
#define HEARD	PORT ";a:call \"6001\";ivr:answer \"CTIP_6001\""
#define CALLED	PHONE ";b:call \"1001\";a:answer()"
#define SUPER	"c:join_group(\"ivr\", \"Standard CTI Allow Control of All Devices\")"
#define WEB                                                                                        \
	"c:administer \"add enduser ada --password secret\";c:associate(\"ada\", "                 \
	"\"SEP000000000001\");"                                                                    \
	"c:activate(\"ccm1\", \"webdialer\");web = c:app \"ccm1:webdialer\""
#define TWO CALL ";b:hold();" PORT ";ivr:call(\"CTIP_6001\", \"1002\");b:answer();b:select \"1001\""
/* Of who has a desk, and its number. */
#define RINGS(number)	  "a:call \"" number "\""
#define TALK(who, number) RINGS(number) ";" who ":answer()"
#define DESK(subject, who, number)                                                                 \
	{ subject, "dial", who ":call()" }, { subject, "answer", RINGS(number) },                  \
		{ subject, "hangup", RINGS(number) }, { subject, "hold", TALK(who, number) },      \
		{ subject, "retrieve", TALK(who, number) ";" who ":hold()" },                      \
		{ subject, "transfer", TALK(who, number) },                                        \
		{ subject, "conference", TALK(who, number) },                                      \
		{ subject, "redirect", RINGS(number) }, { subject, "park", TALK(who, number) },    \
		{ subject, "unpark", TALK(who, number) ";" who ":park()" },                        \
		{ subject, "pickup", "a:call \"1002\"" },                                          \
	{                                                                                          \
		subject, "note", TALK(who, number)                                                 \
	}

static const struct before befores[] = {
	{ SIM_ON_CLUSTER, "thaw", "c:freeze \"app:ivr\"" },
	{ SIM_ON_CLUSTER, "start", "c:kill \"ccm1\"" },
	{ SIM_ON_CLUSTER, "activate", "c:deactivate(\"ccm3\", \"ctimanager\")" },
	{ SIM_ON_CLUSTER, "heal", "c:cut(\"ccm1\", \"ccm2\")" },
	{ SIM_ON_CLUSTER, "restore_wan", "c:fail_wan \"branch\"" },
	{ SIM_ON_CLUSTER, "restore_directory", "c:fail_directory()" },
	{ SIM_ON_CLUSTER, "relieve", "c:overload \"ccm1\"" },
	{ SIM_ON_CLUSTER, "unlock_database", "c:lock_database()" },
	{ SIM_ON_CLUSTER, "repair_replication", "c:break_replication \"ccm2\"" },
	{ SIM_ON_CLUSTER, "plug", "c:unplug \"1001\"" },
	{ SIM_ON_CLUSTER, "free_disk", "c:fill_disk()" },
	{ SIM_ON_PHONE, "dial", "a:offhook()" },
	{ SIM_ON_PHONE, "logout", "a:login \"alice\"" },
	{ SIM_ON_PHONE, "reject", "a:call \"2001\"" },
	{ SIM_ON_PHONE, "blind_transfer", "a:call \"2001\";o:answer()" },
	{ SIM_ON_PHONE, "plug", "o:unplug()" },
	{ SIM_ON_PHONE, "answer", "a:call \"1002\"" },
	{ SIM_ON_PHONE, "hangup", CALL },
	{ SIM_ON_PHONE, "hold", CALL },
	{ SIM_ON_PHONE, "resume", CALL ";a:hold()" },
	{ SIM_ON_PHONE, "park", CALL },
	{ SIM_ON_PHONE, "transfer", CALL },
	{ SIM_ON_PHONE, "conference", CALL },
	{ SIM_ON_PHONE, "select", CALL },
	{ SIM_ON_PHONE, "dirtrfr", TWO },
	{ SIM_ON_PHONE, "join", TWO },
	{ SIM_ON_PHONE, "rmlstc", TWO ";b:join()" },
	{ SIM_ON_PHONE, "pickup", PORT ";ivr:call(\"CTIP_6001\", \"1001\")" },
	{ SIM_ON_PHONE, "qrt", PHONE ";" CALL },
	{ SIM_ON_APP, "filter",
	  "c:join_group(\"ivr\", \"Standard CTI Allow Call Park Monitoring\")" },
	{ SIM_ON_APP, "acquire", SUPER },
	{ SIM_ON_APP, "deacquire",
	  SUPER ";c:dissociate(\"ivr\", \"CTIP_6001\");ivr:acquire \"CTIP_6001\"" },
	{ SIM_ON_APP, "register", PORT },
	{ SIM_ON_APP, "unregister", PORT },
	{ SIM_ON_APP, "close", POINT },
	{ SIM_ON_APP, "lineopen", POINT ";ivr:lineclose(\"CTIRP_5000\", \"5000\")" },
	{ SIM_ON_APP, "lineclose", POINT },
	{ SIM_ON_APP, "accept", POINT ";a:call \"5000\"" },
	{ SIM_ON_APP, "answer", OFFERED },
	{ SIM_ON_APP, "redirect", PORT ";" POINT ";a:call \"5000\"" },
	{ SIM_ON_APP, "hold", TALKS },
	{ SIM_ON_APP, "retrieve", TALKS ";ivr:hold \"CTIP_6001\"" },
	{ SIM_ON_APP, "drop", TALKS },
	{ SIM_ON_APP, "call", PORT },
	{ SIM_ON_APP, "transfer", HEARD },
	{ SIM_ON_APP, "consult", HEARD },
	{ SIM_ON_APP, "conference", HEARD },
	{ SIM_ON_APP, "complete", HEARD ";ivr:consult(\"CTIP_6001\", \"1002\");b:answer()" },
	{ SIM_ON_APP, "direct_transfer",
	  HEARD ";ivr:hold \"CTIP_6001\";ivr:call(\"CTIP_6001\", \"1002\");b:answer()" },
	{ SIM_ON_APP, "join",
	  CALLED ";ivr:hold \"SEP000000000001\";" PORT
		 ";ivr:call(\"SEP000000000001\", \"6001\");ivr:answer \"CTIP_6001\"" },
	{ SIM_ON_APP, "park", CALLED },
	{ SIM_ON_APP, "unpark", CALLED ";ivr:park \"SEP000000000001\"" },
	{ SIM_ON_APP, "pickup", PHONE ";" PORT ";ivr:call(\"CTIP_6001\", \"1002\")" },
	{ SIM_ON_APP, "dial", PHONE ";ivr:call \"SEP000000000001\"" },
	{ SIM_ON_APP, "dtmf", TALKS },
	{ SIM_ON_APP, "detect_dtmf", TALKS },
	{ SIM_ON_APP, "mwi_on", PORT },
	{ SIM_ON_APP, "mwi_off", PORT },
	{ SIM_ON_APP, "forward", PORT },
	{ SIM_ON_APP, "forwarded", PORT },
	{ SIM_ON_APP, "autoaccept", PORT },
	{ SIM_ON_APP, "passthrough", PHONE },
	{ SIM_ON_APP, "auto", POINT },
	{ SIM_ON_APP, "setrtp",
	  "ivr:media \"hand\";" POINT ";a:call \"5000\";ivr:answer \"CTIRP_5000\"" },
	{ SIM_ON_APP, "provider_open",
	  "ivr:provider_close();c:administer \"change applicationuser ivr --password guess\"" },
	{ SIM_ON_WEBDIALER, "make_call", WEB },
	{ SIM_ON_WEBDIALER, "end_call", WEB ";web:make_call(\"ada\", \"secret\", \"1002\")" },
	{ SIM_ON_WEBDIALER, "profile", WEB },
	DESK(SIM_ON_SOFTPHONE, "desk", "1003"),
	DESK(SIM_ON_ATTENDANT, "reception", "1004"),
	{ SIM_ON_ATTENDANT, "take", "a:call \"5100\"" },
};

static const char *before(const struct sim_verb *verb)
{
	for (size_t i = 0; i < sizeof(befores) / sizeof(befores[0]); i++)
		if (befores[i].subject == verb->subject && !strcmp(befores[i].verb, verb->name))
			return befores[i].acts;
	return "";
}

static bool needs_sip_lab(const struct sim_verb *verb)
{
	return verb->run == sim_do_outside || verb->run == sim_do_start_outside ||
	       (verb->run == sim_do_unplug && verb->subject == SIM_ON_PHONE);
}

/* ---- as a scenario ------------------------------------------------------------------- */

static void put_acts(FILE *f, const char *acts)
{
	while (*acts) {
		size_t n = strcspn(acts, ";");

		fprintf(f, "%.*s\nsettle \"60s\"\n", (int)n, acts);
		acts += n + (acts[n] == ';');
	}
}

static void run_scenario(const struct sim_verb *verb)
{
	char text[2000] = "";
	FILE *f = fmemopen(text, sizeof(text), "w");
	struct sim_run *run;

	ck_assert_ptr_nonnull(f);
	if (needs_sip_lab(verb))
		fputs(SIP_LAB "\n", f);
	else
		fprintf(f,
			"%s\nlocal ivr = c:app(\"ivr\", { ctimanagers = { \"ccm1\", \"ccm2\" } "
			"})\nsettle "
			"\"60s\"\n",
			EXAMPLES);
	put_acts(f, before(verb));
	fprintf(f, "%s\nadvance \"2s\"\n", verb->example);
	fclose(f);
	run = scenario_run(text, 1);
	ck_assert_msg(run->verdict == SIM_PASSED, "%s: %s", verb->name, run->err.text);
	scenario_done(run);
}

START_TEST(each_example_of_a_scenario_runs)
{
	const struct sim_verb *verbs;
	size_t n = sim_verbs(&verbs), runs = 0;

	for (size_t i = 0; i < n; i++)
		if ((verbs[i].where & SIM_SCENARIO) && (verbs[i].where & SIM_VIRTUAL)) {
			if (sweep_takes(runs))
				run_scenario(&verbs[i]);
			runs++;
		}
	ck_assert_uint_gt(runs, 60);
}
END_TEST

/* ---- as command lines ---------------------------------------------------------------- */

/* "a:call \"1002\"" as a command line has it. */
static void put_line(FILE *f, const char *act, size_t n)
{
	char example[200], line[300];
	const char *colon;
	struct sim_verb verb;
	char name[40];

	snprintf(example, sizeof(example), "%.*s", (int)n, act);
	colon = strchr(example, ':');
	snprintf(name, sizeof(name), "%.*s", (int)strspn(colon + 1, "abcdefghijklmnopqrstuvwxyz_"),
		 colon + 1);
	verb = *sim_verb(*example == 'c'   ? SIM_ON_CLUSTER
			 : *example == 'i' ? SIM_ON_APP
			 : *example == 'd' ? SIM_ON_SOFTPHONE
			 : *example == 'r' ? SIM_ON_ATTENDANT
					   : SIM_ON_PHONE,
			 name);
	verb.example = example;
	sim_verb_example(&verb, line, sizeof(line));
	fprintf(f, "> %s\n> settle 60s\n", line);
}

static void read_back(char *text, size_t size)
{
	FILE *f = fopen(scenario_path, "r");

	ck_assert_ptr_nonnull(f);
	text[fread(text, 1, size - 1, f)] = '\0';
	fclose(f);
}

static void run_line(const struct sim_verb *verb)
{
	static char text[1 << 16];
	struct sim_run_options o = { .seed = 1, .speed = 1, .quiet = true, .rewrite = true };
	struct sim_run *run = calloc(1, sizeof(*run));
	FILE *f = fopen(scenario_path, "w");
	char line[300];

	ck_assert_ptr_nonnull(run);
	ck_assert_ptr_nonnull(f);
	fputs(needs_sip_lab(verb) ? "> cluster sip-lab\n> start-outside 2001\n> settle 60s\n"
				  : "> cluster examples\n",
	      f);
	if (!needs_sip_lab(verb) && strcmp(verb->name, "start-app") != 0)
		fputs("> start-app ivr --ctimanagers ccm1,ccm2\n> settle 60s\n", f);
	for (const char *acts = before(verb); *acts;) {
		size_t n = strcspn(acts, ";");

		/* Transcripts cannot add users, and do not wait for the requests that need them. */
		if (strncmp(acts, "c:administer", 12) != 0 &&
		    strncmp(acts, "c:associate(\"ada", 16) != 0)
			put_line(f, acts, n);
		acts += n + (acts[n] == ';');
	}
	sim_verb_example(verb, line, sizeof(line));
	fprintf(f, "> %s\n> advance 2s\n", line);
	fclose(f);
	sim_scenario_run(run, scenario_path, &o);
	ck_assert_msg(run->verdict == SIM_PASSED, "%s: %s", verb->name, run->err.text);
	read_back(text, sizeof(text));
	ck_assert_msg(!strstr(text, "\n  error: "), "%s:\n%s", verb->name, text);
	scenario_done(run);
}

START_TEST(each_example_of_a_command_line_runs)
{
	const struct sim_verb *verbs;
	size_t n = sim_verbs(&verbs), runs = 0;

	for (size_t i = 0; i < n; i++)
		if ((verbs[i].where & SIM_COMMAND) && (verbs[i].where & SIM_VIRTUAL)) {
			if (sweep_takes(runs))
				run_line(&verbs[i]);
			runs++;
		}
	ck_assert_uint_gt(runs, 60);
}
END_TEST

#define CASE(t) SUITE_CASE_WITH(t, scenario_set_up, scenario_tear_down)

int main(int argc, char **argv)
{
	const struct suite_case cases[] = {
		CASE(each_example_of_a_scenario_runs),
		CASE(each_example_of_a_command_line_runs),
	};

	return suite_main(argc, argv, "cluster/test_verb_examples", cases,
			  sizeof(cases) / sizeof(cases[0]));
}
