/* The data of every release opens whole, and the scenarios, lessons and topologies of the last run. */
#include <glob.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "common/base/param_retired.h"
#include "tests/lib/released.h"
#include "tests/lib/suite.h"

#define DONE(...) ck_assert_msg(rehome_run(__VA_ARGS__) == 0, "%s", rehome_output)

/* In an order in which they can be imported. */
#define KINDS                                                                                      \
	"location node service group srst devicepool mediaresource mediagroup medialist "          \
	"partition "                                                                               \
	"searchspace dialrules number pickupgroup phone port routepoint voicemailport usergroup "  \
	"enduser deviceprofile line linegroup huntlist huntpilot sipprofile siptrunk gateway "     \
	"routegroup localroutegroup poolroutegroup routelist parknumber routepattern translation " \
	"voicemailpilot groupmember parameter applicationuser membership controlled application "  \
	"directoryserver loginservice"

/* Calls the function with each kind that the release exported. */
static void each_kind(void (*function)(const char *database, const char *kind),
		      const char *database)
{
	char kinds[] = KINDS, path[100];

	for (char *rest = kinds, *kind; (kind = strsep(&rest, " "));) {
		snprintf(path, sizeof(path), "exports/%s.csv", kind);
		if (access(path, F_OK) == 0)
			function(database, kind);
	}
}

static void export_kind(const char *database, const char *kind)
{
	char name[100];

	ck_assert_msg(rehome_here("admin --database %s export %s", database, kind) == 0, "%s: %s",
		      kind, rehome_output);
	snprintf(name, sizeof(name), "now-%s.csv", kind);
	rehome_write(name, rehome_output);
}

static void import_kind(const char *database, const char *kind)
{
	ck_assert_msg(rehome_here("admin --database %s import %s exports/%s.csv --update", database,
				  kind, kind) == 0,
		      "%s: %s", kind, rehome_output);
}

/* What is known about the bundles of each release. */
static const struct {
	size_t event_logs;
	const char *additions; /* a sed script that removes what traces have gained since */
	const char *device, *device_in_lower_case, *signal;
	const char *replayed;
} stories[RELEASES] = {
	{ 7, "/^\\||AppInfo  \\|(Digit analysis|\\|)/d; s/CI=[0-9]+ (GCI=[0-9@]+ )?//", "CTIP_6001",
	  "ctip_6001", "DeviceOutOfService", "5 programs from their event logs, 1 fault" },
	{ 9, "", "SEPC", "sepc", "SipInvite", "7 programs from their event logs, 1 fault" },
	{ 10, "", "SEPC", "sepc", "SipInvite", "8 programs from their event logs, 6 faults" },
	{ 10, "", "SEPC", "sepc", "SipInvite", "8 programs from their event logs, 2 faults" },
	{ 10, "", "SEPC", "sepc", "SipInvite", "8 programs from their event logs, 4 faults" },
	{ 10, "", "SEPC", "sepc", "SipInvite", "8 programs from their event logs, 4 faults" },
};

/* An export of parameters also lists the defaults of its release, which are not stored data. */
static void omit_default_parameters(void)
{
	rehome_write(
		"stored.py",
		"import csv, sqlite3\n"
		"db = sqlite3.connect('file:cluster.db?immutable=1', uri=True)\n"
		"stored = {row[0] for row in db.execute('SELECT paramname FROM processconfig')}\n"
		"head, *rows = csv.reader(open('exports/parameter.csv', newline=''))\n"
		"with open('exports/parameter.csv', 'w', newline='') as out:\n"
		"  csv.writer(out).writerows([head, *(r for r in rows if r[1] in stored)])\n");
	if (access("exports/parameter.csv", F_OK) == 0)
		released_sh("python3 -S stored.py");
}

static void omit_retired_parameters(void)
{
	size_t n;
	const struct param_retired *retired = param_retired_table(&n);

	for (size_t i = 0; i < n && access("exports/parameter.csv", F_OK) == 0; i++)
		released_sh("sed -i '/,%s,/d' exports/parameter.csv", retired[i].name);
}

/* Every row of the released exports is in the database, which may have gained rows and columns.
 * An apostrophe that guards a cell against spreadsheets is not part of the value, and an import
 * gives a gateway without a location, or an application without a kind, the default one. */
static void has_the_exported_rows(const char *database)
{
	rehome_write(
		"compare.py",
		"import csv, os\n"
		"defaults = ('gateway.csv', '', 'Hub_None'), ('application.csv', '', 'JTAPI')\n"
		"for name in os.listdir('exports'):\n"
		"  old, new = (list(csv.DictReader(open(p, encoding='utf-8-sig', newline='')))\n"
		"              for p in (f'exports/{name}', f'now-{name}'))\n"
		"  assert old or name == 'parameter.csv'\n"
		"  for row in old:\n"
		"    assert any(all(n[k] in (v, chr(39) + v) or (name, v, n[k]) in defaults\n"
		"                   for k, v in row.items()) for n in new), row\n");
	omit_retired_parameters();
	each_kind(export_kind, database);
	released_sh("python3 -S compare.py");
	DONE("admin --database %s show searchspace All --json", database);
	rehome_says("\"=1+1\"");
	DONE("admin --database %s show routepattern 9.!/Intern --json", database);
	rehome_says("\"'quoted'\"");
}

START_TEST(the_database_has_all_its_objects)
{
	released_enter(released_commits[_i]);
	omit_default_parameters();
	/* Reading upgrades a copy in memory. Writing upgrades the file, once for all exports. */
	DONE("admin --database cluster.db show searchspace All");
	rehome_says("=1+1");
	DONE("admin --database cluster.db add partition Added");
	has_the_exported_rows("cluster.db");
}
END_TEST

START_TEST(the_exports_import_unchanged)
{
	released_enter(released_commits[_i]);
	DONE("admin create new.db");
	if (_i == RELEASE_0_1_0_SECOND) {
		/* Locations had no export, and phones and their owners refer to each other. */
		DONE("sql --database new.db \"INSERT INTO location (name) VALUES ('Branch')\"");
		released_sh("cut -d, -f1 exports/enduser.csv | rehome admin --database new.db "
			    "import enduser >log");
	}
	if (_i >= RELEASE_0_4_0) /* a pool has a list, whose resources have a pool */
		DONE("admin --database new.db add medialist all");
	each_kind(import_kind, "new.db");
	has_the_exported_rows("new.db");
}
END_TEST

/* Reduces the released and the present layout of a SIP message to its direction, transport, peer and
 * lines. */
static const char sip_layout[] =
	"s/Incoming SIP message, (...) ([0-9.:]+) .*/from \\1 \\2/\n"
	"s/Outgoing SIP message, (...) [^ ]+ -> ([0-9.:]+),.*/to \\1 \\2/\n"
	"s/[^|]* SIP UDP message .*(from|to) ([0-9.]+):.([0-9]+).*/\\1 UDP \\2:\\3/\n"
	"s/[^|]* SIP TCP message (from|to) ([0-9.]+) on port ([0-9]+).*/\\1 TCP \\2:\\3/\n"
	"s/^ +//\n"
	"/^(.[0-9]+,NET.)?$/d\n";

START_TEST(each_record_gives_the_trace_that_the_release_wrote)
{
	glob_t found;

	released_enter(released_commits[_i]);
	released_sh("tar -xmf bundles.tar.*");
	rehome_write("sip.sed", sip_layout);
	ck_assert_int_eq(glob("story-*/*.rec", 0, NULL, &found), 0);
	ck_assert_uint_eq(found.gl_pathc, stories[_i].event_logs);
	for (size_t i = 0; i < found.gl_pathc; i++)
		released_sh(
			"f=%s; sed -Ef sip.sed ${f%%.rec}.txt >wanted; TZ=EST5 rehome trace $f | "
			"sed -E '%s' | sed -Ef sip.sed | diff wanted -",
			found.gl_pathv[i], stories[_i].additions);
	released_sh("for f in story-real-1/*.rec; do rehome trace $f; done >trace; "
		    "grep -q ' CI=[0-9]' trace; grep -q 'Digit analysis: match' trace");
	globfree(&found);
}
END_TEST

/* A replay may diverge (status 1), because behaviour may have been corrected since. Either way, it
 * reports what the bundle has recorded. */
static void replays_both_bundles(int release)
{
	ck_assert_int_le(rehome_run("replay story-real-1"), 1);
	rehome_says(stories[release].replayed);
	ck_assert_msg(!rehome_said("LinkAdmin - parameters speed=50.\n"), "%s", rehome_output);
	ck_assert_int_le(rehome_run("replay story-virtual-1"), 1);
	ck_assert_msg(rehome_said("verdict: passed, as recorded") ||
			      rehome_said(", recorded as passed"),
		      "%s", rehome_output);
	ck_assert_int_eq(rehome_said("recorded with the short timers"), release != RELEASE_0_2_0);
	rehome_write("replayed", rehome_output);
	released_sh("hash=$(grep trace_hash story-virtual-1/run.json | cut -d '\"' -f 4); "
		    "grep -q \"^trace hash: .*${hash:?}\" replayed");
}

START_TEST(bundles_of_both_hosts_can_be_drawn_compared_and_replayed)
{
	static const char *const bundles[] = { "story-virtual-1", "story-real-1" };

	released_enter(released_commits[_i]);
	released_sh("tar -xmf bundles.tar.*");
	for (size_t i = 0; i < 2; i++) {
		DONE("ladder %s --device %s --svg ladder.svg", bundles[i], stories[_i].device);
		DONE("ladder %s --device %s --svg ladder.svg", bundles[i],
		     stories[_i].device_in_lower_case);
		ck_assert(rehome_wrote("ladder.svg", stories[_i].signal));
		DONE("compare %s %s", bundles[i], bundles[i]);
		DONE("admin --database %s/cluster.db list device", bundles[i]);
		rehome_says(stories[_i].device);
	}
	replays_both_bundles(_i);
}
END_TEST

START_TEST(a_lesson_is_graded_and_appended_to_the_released_grades)
{
	released_enter(released_commits[_i]);
	released_sh("cp grades.csv before.csv");
	DONE("lesson ./lesson.lua --answers answers.txt --export grades.csv --student s2");
	released_sh("sed '1d; s/^s1/s2/' before.csv | cat before.csv - | diff - grades.csv");
}
END_TEST

START_TEST(a_lesson_shows_its_steps_and_exports_the_same_grades)
{
	static const char take[] = "lesson ./lesson.lua --answers answers.txt --student";

	released_enter(released_commits[_i]);
	ck_assert_int_eq(rehome_run("%s s1 --export now.json", take), 1);
	rehome_tells((const char *[]){
		"The first crash", "The phone's group lists ccm1, and then ccm2.\n\n",
		"Where does the phone register?", "It is the next member of the group.",
		"The second crash", "Which node follows ccm2?", "Only ccm3 is still running.",
		NULL });
	rehome_write("compare.py",
		     "import json\n"
		     "old, new = (json.load(open(f)) for f in ('grades.json', 'now.json'))\n"
		     "rows = zip(old.pop('answers'), new.pop('answers'), strict=True)\n"
		     "for then, now in (old, new), *rows:\n"
		     "  assert then.items() <= now.items(), now\n");
	released_sh("python3 -S compare.py; cp grades.csv before.csv");
	ck_assert_int_eq(rehome_run("%s s2 --export grades.csv", take), 1);
	released_sh("sed '1d; s/^s1/s2/' before.csv | cat before.csv - | diff - grades.csv");
}
END_TEST

START_TEST(lesson_scores_are_listed_and_survive_an_update)
{
	released_enter(released_commits[_i]);
	setenv("XDG_STATE_HOME", rehome_place, 1);
	rehome_write("compare.py", "import json, sys\n"
				   "scores = json.load(open('lessons.json'))['points']\n"
				   "scores['01-callmanager-dies'] = int(sys.argv[1])\n"
				   "listed = {row['name']: row['points'] for row in "
				   "json.load(sys.stdin) if row['done']}\n"
				   "assert listed == scores, listed\n");
	released_sh("mkdir -p rehome; cp lessons.json rehome; rehome lesson --json | python3 -S "
		    "compare.py 233");
	released_sh("printf '2\\n2\\n4 2 3 1\\n' | rehome lesson 01-callmanager-dies >log; "
		    "rehome lesson --json | python3 -S compare.py 300");
}
END_TEST

START_TEST(the_stored_login_media_resources_and_directory_servers_work)
{
	DONE("run features.lua --strict --no-report");
	rehome_says("verdict: passed");
}
END_TEST

#define NO_EFFECT "no effect: " PARAM_RETIRED_REASON

START_TEST(a_topology_or_scenario_with_a_retired_switch_runs_and_is_told_if_that_is_off)
{
	static const char *const settings[] = { "realistic = true", "realistic = false",
						"parameters = { ['strict jtapi'] = true }",
						"parameters = { ['strict jtapi'] = false }" };

	for (size_t i = 0; i < 2 * sizeof(settings) / sizeof(settings[0]); i++) {
		const char *setting = settings[i / 2];
		const bool off = strstr(setting, "false"), in_topology = i % 2;
		char text[200];

		snprintf(text, sizeof(text), "return { nodes = { 'ccm1', 'ccm2' }, %s }",
			 in_topology ? setting : "");
		rehome_write("t.lua", text);
		snprintf(text, sizeof(text),
			 "local c = cluster('./t.lua', { %s }) c:kill 'ccm1' expect(c, "
			 "'SDLLinkOOS')",
			 in_topology ? "" : setting);
		rehome_write("s.lua", text);
		DONE("run s.lua --realistic --no-report");
		ck_assert_msg(rehome_said(NO_EFFECT) == off, "%s: %s", setting, rehome_output);
	}
}
END_TEST

START_TEST(a_stored_retired_parameter_is_reported_until_it_is_deleted)
{
	DONE("admin create new.db --topology three-nodes");
	released_sh("sqlite3 new.db \"INSERT INTO processconfig (pkid, fkprocessnode, tkservice, "
		    "paramname, paramvalue) SELECT pkid, pkid, 2, 'Strict JTAPI', 'False' FROM "
		    "processnode WHERE nodeid = 1\"");
	rehome_write("s.lua", "local c = cluster 'new.db' c:kill 'ccm1' expect(c, 'SDLLinkOOS')");
	DONE("run s.lua --no-report");
	rehome_says(NO_EFFECT);
	DONE("save saved-now.lua --database new.db");
	ck_assert(!rehome_wrote("saved-now.lua", "Strict"));
	DONE("sql --database new.db \"DELETE FROM processconfig WHERE paramname = 'Strict "
	     "JTAPI'\"");
	DONE("run s.lua --no-report");
	ck_assert_msg(!rehome_said(NO_EFFECT), "%s", rehome_output);
}
END_TEST

START_TEST(a_retired_parameter_is_skipped_by_an_import_and_refused_by_hand)
{
	DONE("admin create new.db --topology three-nodes");
	DONE("admin --database new.db import parameter exports/parameter.csv --update");
	rehome_says("skipped the parameter Strict JTAPI, because");
	ck_assert_int_ne(rehome_here("admin --database new.db change parameter ctimanager "
				     "'Strict JTAPI' --value False"),
			 0);
	rehome_says("The parameter 'Strict JTAPI' was removed");
	ck_assert_int_ne(rehome_here("admin --database new.db add parameter ctimanager "
				     "'Strict JTAPI' ccm2 False"),
			 0);
	rehome_says("The parameter 'Strict JTAPI' was removed");
}
END_TEST

START_TEST(the_files_of_rehome_new_run)
{
	DONE("run new/scenario.lua --no-report");
	rehome_says("verdict: passed");
	rehome_write("answers.txt", "ccm2\n");
	DONE("lesson new/lesson.lua --answers answers.txt");
	rehome_says("100 of 100 points");
	DONE("admin create new.db --topology new/topology.lua");
	DONE("admin --database new.db show phone SEP000000003005");
	rehome_says("denver");
}
END_TEST

START_TEST(a_saved_topology_describes_its_database)
{
	released_enter(released_commits[_i]);
	DONE("apply saved.lua --check --prune --database cluster.db");
	/* The check is able to fail. */
	released_sh("sed -i s/SEPX/SEPY/ saved.lua");
	ck_assert_int_eq(rehome_run("apply saved.lua --check --prune --database cluster.db"), 1);
	rehome_says("SEPY");
}
END_TEST

START_TEST(call_records_keep_their_names_columns_and_values)
{
	released_sh("tar -xmf bundles.tar.xz; cp story-virtual-1/scenario.lua story.lua");
	DONE("run story.lua");
	released_sh("python3 -S \"$SOURCE\"/tests/compat/call_records.py story-real-1 "
		    "story-virtual-1 rehome-report/story-virtual-1");
}
END_TEST

START_TEST(a_node_presents_the_released_host_keys)
{
	unsigned cluster;

	if (system("command -v ssh-keyscan >/dev/null"))
		suite_skip("no OpenSSH client; scripts/setup --tests installs it");
	released_enter(released_commits[_i]);
	cluster = released_up();
	released_sh("tar -xmf ssh.tar.xz; cp -R ssh rehome/*/");
	DONE("activate ccm1 management");
	released_sh("eval \"$(rehome env)\"; cut -d ' ' -f 2- ssh/known_hosts | sort >released; "
		    "ssh-keyscan -T 300 -t ecdsa,rsa -p $CUCM_SSH_PORT 127.%u.0.1 2>log | "
		    "cut -d ' ' -f 2- | sort | diff released -",
		    cluster);
}
END_TEST

/* A film is stored only in a report, with the scripts that play it. Rehome never reads it back,
 * but must still find the signals in that page. */
START_TEST(a_report_that_has_a_film_opens_without_its_bundle)
{
	released_enter(released_commits[_i]);
	released_sh("tar -xOf bundles.tar.xz story-virtual-1/report.html "
		    ">report.html; "
		    "tar -xOf bundles.tar.xz story-real-1/report.html >other.html");
	ck_assert(rehome_wrote("report.html", "id=\"film-data\">{\"since\":0,"));
	DONE("ladder report.html --device SEPC --svg ladder.svg");
	ck_assert(rehome_wrote("ladder.svg", "SipInvite"));
	DONE("compare report.html other.html");
}
END_TEST

/* A later audit may have additional findings, but must recognize each one of the baseline. It fails
 * only for a failure that the release did not simulate. */
START_TEST(an_audit_baseline_keeps_its_findings)
{
	released_enter(released_commits[_i]);
	rehome_write("compare.py",
		     "import json\n"
		     "old, new = (json.load(open(f)) for f in ('baseline.json', 'now.json'))\n"
		     "unchanged = new['baseline']['unchanged']\n"
		     "assert len(unchanged) == len(old['findings']) > 0, new['baseline']\n"
		     "simulated = [f['name'] for f in old['failures']] + [None]\n"
		     "known = [k for k in new['losses'] if k['failure'] in simulated]\n"
		     "assert known and not any(k['new'] for k in known), known\n"
		     "assert new['exit_status'] == (known != new['losses']), new['summary']\n");
	released_sh("xz -d baseline.json.xz; rehome audit --database cluster.db --no-report --json "
		    "--baseline baseline.json >now.json || [ $? = 1 ]; python3 -S compare.py");
}
END_TEST

START_TEST(an_audit_keeps_its_json_keys)
{
	released_sh(
		"xz -d baseline.json.xz; "
		"rehome audit --database cluster.db --no-report --json >now.json || [ $? = 1 ]; "
		"python3 -S \"$SOURCE\"/tests/compat/json_keys.py baseline.json now.json");
}
END_TEST

/* Status 1 means that this run was slower. */
START_TEST(a_benchmark_is_compared_with_saved_figures)
{
	released_enter(released_commits[_i]);
	ck_assert_int_le(rehome_run("bench signals --quick --compare bench.json"), 1);
	rehome_tells((const char *[]){ "1 084 544", "3 figures compared", NULL });
}
END_TEST

/* Results count only for the commit that wrote them. */
START_TEST(saved_results_of_explore_are_read)
{
	released_enter(released_commits[_i]);
	released_sh("REHOME_COMMIT=$(head -n 1 seeds.jsonl | cut -d '\"' -f 4) "
		    "rehome explore --seeds 1..2 --resume seeds.jsonl >log 2>&1; "
		    "grep -q '^2 seeds already have results, 0 of them failed' log");
}
END_TEST

START_TEST(a_class_resumes_with_its_links_students_and_grades)
{
	released_enter(released_commits[_i]);
	released_sh("tar -xmf class.tar.xz; python3 -S \"$SOURCE\"/tests/compat/classroom.py");
}
END_TEST

START_TEST(stored_answers_count_for_reworded_questions)
{
	released_enter(released_commits[_i]);
	released_sh("tar -xmf class.tar.xz; python3 -S \"$SOURCE\"/tests/compat/lessons.py");
}
END_TEST

START_TEST(axl_returns_the_objects_that_were_added_through_it)
{
	released_enter(released_commits[_i]);
	DONE("up --database cluster.db --management");
	released_sh("eval \"$(rehome env)\"; python3 -S \"$SOURCE\"/tests/compat/axl.py axl.txt");
}
END_TEST

START_TEST(the_keys_and_the_stored_password_open_an_encrypted_connection)
{
	released_enter(released_commits[_i]);
	released_up();
	released_sh("tar -xmf keys.tar.*; cp -R keys rehome/*/");
	DONE("restart ccm1:ctimanager");
	DONE("start-app one --user ivr --password ivr --key %s/ivr.key --ctimanagers ccm1",
	     rehome_place);
	DONE("app one open CTIP_6001");
	/* The same key after it has been pasted into an editor. */
	released_sh("sed -i '1s/^/\xEF\xBB\xBF/; s/$/ \xC2\xA0\\r\\n/' ivr.key");
	DONE("start-app two --user ivr --password ivr --key %s/ivr.key --ctimanagers ccm1",
	     rehome_place);
}
END_TEST

#define ONLY(name, release) RELEASED_RANGE(name, release, release)
#define PROGRAM(name)	    SUITE_CASE_WITH(name, released_set_up, rehome_tear_down)

int main(int argc, char **argv)
{
	const struct suite_case cases[] = {
		RELEASED_CASE(the_database_has_all_its_objects, 0),
		RELEASED_CASE(the_exports_import_unchanged, 0),
		RELEASED_CASE(each_record_gives_the_trace_that_the_release_wrote, 0),
		RELEASED_CASE(bundles_of_both_hosts_can_be_drawn_compared_and_replayed, 0),
		RELEASED_RANGE(stored_answers_count_for_reworded_questions, RELEASE_0_2_0,
			       RELEASE_0_4_0),
		ONLY(a_lesson_is_graded_and_appended_to_the_released_grades, RELEASE_0_1_0_FIRST),
		RELEASED_CASE(an_audit_baseline_keeps_its_findings, RELEASE_0_2_0),
		RELEASED_CASE(a_class_resumes_with_its_links_students_and_grades, RELEASE_0_2_0),
		RELEASED_RANGE(axl_returns_the_objects_that_were_added_through_it,
			       RELEASE_0_1_0_SECOND, RELEASE_0_2_0),
		RELEASED_CASE(a_lesson_shows_its_steps_and_exports_the_same_grades, RELEASE_0_3_0),
		RELEASED_CASE(lesson_scores_are_listed_and_survive_an_update, RELEASE_0_3_0),
		RELEASED_CASE(a_saved_topology_describes_its_database, RELEASE_0_4_0),
		RELEASED_CASE(a_node_presents_the_released_host_keys, RELEASE_0_4_0),
		RELEASED_CASE(a_report_that_has_a_film_opens_without_its_bundle, RELEASE_0_3_0),
		RELEASED_CASE(a_benchmark_is_compared_with_saved_figures, RELEASE_0_5_0),
		RELEASED_CASE(saved_results_of_explore_are_read, RELEASE_0_5_0),
		ONLY(the_keys_and_the_stored_password_open_an_encrypted_connection,
		     RELEASE_0_1_0_FIRST),
		RELEASED_CASE(the_keys_and_the_stored_password_open_an_encrypted_connection,
			      RELEASE_0_5_0),
		PROGRAM(the_stored_login_media_resources_and_directory_servers_work),
		PROGRAM(the_files_of_rehome_new_run),
		PROGRAM(a_topology_or_scenario_with_a_retired_switch_runs_and_is_told_if_that_is_off),
		PROGRAM(a_stored_retired_parameter_is_reported_until_it_is_deleted),
		PROGRAM(a_retired_parameter_is_skipped_by_an_import_and_refused_by_hand),
		PROGRAM(call_records_keep_their_names_columns_and_values),
		PROGRAM(an_audit_keeps_its_json_keys),
	};

	return suite_main(argc, argv, "compat/test_files", cases, sizeof(cases) / sizeof(cases[0]));
}
