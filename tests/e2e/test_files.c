/* Commands lose no data and accept files as people save them. Most cases are shell scripts in which
 * every command must succeed. */
#include <signal.h>
#include <stdlib.h>
#include <sys/resource.h>
#include <unistd.h>

#include "sim/base/output.h"
#include "sim/host/host.h"
#include "tests/lib/rehome.h"
#include "tests/lib/suite.h"

static const char functions[] =
	"rehome() { \"$program\" \"$@\"; }\n"
	"database() { rehome admin create x.db --topology three-nodes; }\n"
	"admin() { rehome admin --database x.db \"$@\"; }\n"
	"lesson() { rehome lesson 01-callmanager-dies --answers answers \"$@\"; }\n"
	"refused() {\n"
	"  want=$1; shift; status=0; (set +x; \"$@\" >said 2>&1) || status=$?\n"
	"  cat said; test $status = 2; grep -q \"$want\" said\n"
	"}\n"
	"printf '2\\n2\\n4 2 3 1\\n' >answers; nbsp=\u00a0; mark=\n";

static void script(const char *text)
{
	rehome_script(functions, text);
}

static void write_past_the_size_limit(enum sim_output_mode mode)
{
	struct sim_output out;
	struct sim_error err;
	struct rlimit before;
	char path[PATH_MAX];
	int result;

	snprintf(path, sizeof(path), "%s/out/file", rehome_place);
	ck_assert_int_eq(sim_output_open(&out, path, mode, &err), 0);
	fprintf(out.file, "%200s", "new");
	signal(SIGXFSZ, SIG_IGN);
	getrlimit(RLIMIT_FSIZE, &before);
	setrlimit(RLIMIT_FSIZE, &(struct rlimit){ 100, before.rlim_max });
	result = sim_output_commit(&out, &err);
	setrlimit(RLIMIT_FSIZE, &before);
	ck_assert_int_eq(result, -1);
}

START_TEST(a_failed_write_leaves_the_old_file)
{
	script("mkdir out; echo old >out/file");
	write_past_the_size_limit(SIM_OUTPUT_REPLACE);
	write_past_the_size_limit(SIM_OUTPUT_APPEND);
	script("echo old | cmp - out/file; test $(ls -A out) = file");
}
END_TEST

START_TEST(no_command_overwrites_a_database)
{
	script("database; cp x.db before; ln -s x.db link.csv; ln x.db hard.json\n"
	       "for f in x.db link.csv hard.json before x.db-wal x.db-shm new/../x.db-journal; do\n"
	       "  refused 'a database' admin export phone $f\n"
	       "done\n"
	       "refused 'a database' lesson --export link.csv\n"
	       "refused 'a database' lesson --export hard.json\n"
	       "refused 'a database' rehome explore --seeds 1..1 --out x.db-wal\n"
	       "lesson; bundle=$(echo rehome-report/01*)\n"
	       "refused 'a database' rehome ladder $bundle --svg x.db\n"
	       "refused 'a database' rehome ladder $bundle --png x.db\n"
	       "refused 'a database' rehome compare $bundle $bundle --html x.db\n"
	       "cmp x.db before\n");
}
END_TEST

START_TEST(no_command_overwrites_its_input)
{
	script("ln answers a.json; cp answers before\n"
	       "refused 'an input' lesson --export a.json\n"
	       "refused 'an input' rehome lesson 01-callmanager-dies --export a.json <answers\n"
	       "cmp a.json before\n"
	       "lesson; bundle=$(echo rehome-report/01*)\n"
	       "refused 'an input' rehome ladder $bundle --svg $bundle/report.html\n"
	       "refused 'an input' rehome compare $bundle $bundle --html $bundle/report.html\n");
}
END_TEST

START_TEST(a_scenario_survives_a_run_from_its_own_bundle)
{
	script("printf '> cluster three-nodes\\n> settle\\n' >scenario.lua\n"
	       "rehome run scenario.lua; copy=rehome-report/scenario-virtual-1/scenario.lua\n"
	       "rehome run $copy | grep scenario-virtual-1-rerun/; cmp scenario.lua $copy\n");
}
END_TEST

START_TEST(a_bundle_with_users_data_is_not_replaced)
{
	script("printf '> cluster three-nodes\\n> settle\\n' >s.lua; b=rehome-report/s-virtual-1\n"
	       "rehome run s.lua; rehome admin --database $b/cluster.db list phone\n"
	       "rehome run s.lua | grep $b/\n"
	       "refused input rehome compare $b $b --html $b/run.json\n"
	       "rehome run s.lua --trace $b/t; test -s $b/t\n"
	       "rehome admin create $b/mine.db; rehome run s.lua; rm $b/mine.db\n"
	       "rehome admin --database $b/cluster.db add partition P; rehome run s.lua\n"
	       "rehome admin --database $b/cluster.db show partition 'P '\n");
}
END_TEST

START_TEST(up_refuses_a_database_with_a_damaged_page)
{
	script("database; page=$(python3 -c \"import sqlite3; "
	       "print(*sqlite3.connect('x.db').execute("
	       "'select rootpage from sqlite_master where name = ?', "
	       "['devicenumplanmap']).fetchone())\")\n"
	       "dd if=/dev/zero of=x.db bs=4096 seek=$((page - 1)) count=1 conv=notrunc\n"
	       "rehome up --database x.db 2>&1 | grep damaged\n");
}
END_TEST

START_TEST(output_keeps_links_and_modes_and_reaches_pipes)
{
	script("database; admin export phone >want\n"
	       "ln -s a/b/real link; admin export phone link; cmp want a/b/real\n"
	       "echo old >link; chmod 640 link; admin export phone link; cmp want a/b/real\n"
	       "test -L link; test $(stat -c %a a/b/real) = 640; test $(ls -A a/b) = real\n"
	       "admin export phone /dev/stdout | cmp - want\n"
	       "{ echo a; admin export phone /dev/stdout; echo z; } >got\n"
	       "{ echo a; cat want; echo z; } | cmp - got\n");
}
END_TEST

START_TEST(endless_lines_are_refused)
{
	script("database\n"
	       "for byte in x ' '; do\n"
	       "  tr '\\0' \"$byte\" </dev/zero | refused 'line too long' rehome shell\n"
	       "  tr '\\0' \"$byte\" </dev/zero | refused 'line too long' admin import phone\n"
	       "done\n"
	       "refused 'line too long' lesson --answers /dev/zero --export c.csv\n"
	       "test ! -e c.csv; test $(grep -c 'it is:' said) = 0\n");
}
END_TEST

START_TEST(formulas_survive_export_and_import)
{
	script("database; admin add partition p --description =1+1\n"
	       "admin add partition q --description \"'=a,b\"; admin add number +4930\n"
	       "admin export partition p.csv; grep -Fx \"p,\\\"'=1+1\\\"\" p.csv\n"
	       "admin import partition p.csv --update | grep '0 added, 0 changed'\n"
	       "admin export number | tr -d '\"' | admin import number --update | grep ' 0 added, "
	       "0 ch'\n"
	       "printf \"name;description\\r\\np;'=1+1\\r\\n\" >p.csv\n"
	       "admin import partition p.csv --update | grep '0 added, 0 changed'\n");
}
END_TEST

START_TEST(unescaped_exports_are_taken_literally)
{
	script("database; printf "
	       "\"name,description\\na,=1\\nb,'=1\\nc,\\\"'=1,2\\\"\\nd,x$nbsp\\n\" >old.csv\n"
	       "admin import partition old.csv 2>&1 | grep 'line 3: .* keeps its apostrophe'\n"
	       "for cell in a:=1 \"b:'=1\" \"c:'=1,2\" d:x$nbsp; do\n"
	       "  admin show partition ${cell%:*} --json | grep -F \"\\\"${cell#*:}\\\"\"\n"
	       "done\n");
}
END_TEST

START_TEST(grades_follow_the_layout_of_the_file)
{
	script("head='\u00dcbung, 1\\r\\nPoints;note;Name;\\r\\n5;\"a\\nb\";ben;'\n"
	       "row='100;;Zo\u00eb;\\r\\n'\n"
	       "for code in WINDOWS-1252 UTF-8 UTF-16LE UTF-16BE; do\n"
	       "  printf \"$mark$head\" | iconv -f UTF-8 -t $code >c.csv\n"
	       "  lesson --export c.csv --student Zo\u00eb\n"
	       "  printf \"$mark$head\\r\\n$row$row$row\" | iconv -f UTF-8 -t $code | cmp - c.csv\n"
	       "  mark=\ufeff\n"
	       "done\n");
}
END_TEST

START_TEST(an_unusable_grade_file_is_refused_before_the_lesson)
{
	script("for text in 'a,b\\n' 'name,points\\n\"open,1\\n' 'name,points\\nZo\\353,1\\n'; do\n"
	       "  printf \"$text\" >c.csv\n"
	       "  refused c.csv lesson --export c.csv --student \u0141ukasz\n"
	       "  test $(wc -l <said) = 1; printf \"$text\" | cmp - c.csv\n"
	       "done\n");
}
END_TEST

START_TEST(a_typo_costs_one_answer)
{
	script("printf \"\ufeff\\r\\nccm9\\r\\n\\r\\n2 \\r\\n4${nbsp}2 3 1\" >answers\n"
	       "refused \"answers:2: 'ccm9'\" lesson --export c.csv --student =1+1\n"
	       "test \"$(sed 's/.*,//' c.csv | xargs)\" = 'points 0 100 100'\n"
	       "test $(grep -c \"^\\\"'=1+1\\\",\" c.csv) = 3\n");
}
END_TEST

START_TEST(pasted_transcripts_and_topologies_work)
{
	script("printf '> cluster three-nodes\\n> start-app ivr\\n> settle 1s\\n' >a.transcript\n"
	       "rehome run a.transcript --rewrite; grep ProviderInService a.transcript\n"
	       "{ echo; sed \"s/ /$nbsp/g; s/$/ \\r\\n  /\" a.transcript; } >b.transcript\n"
	       "rehome run b.transcript\n"
	       "printf '> cluster three-nodes\\n> status %1000s\\n' x >c.transcript\n"
	       "refused 'line too long' rehome run c.transcript\n"
	       "echo \"return$nbsp{ nodez = 1 }\" >t.lua\n"
	       "refused 'did you mean .nodes' rehome admin create t.db --topology t.lua\n");
}
END_TEST

START_TEST(prompts_and_the_bridge_accept_pasted_lines)
{
	script("rehome up three-nodes\n"
	       "printf \"\ufeffrun${nbsp}sql select${nbsp}name from device \\r\\n\\r\\n\" >script\n"
	       "rehome shell <script | grep CTIRP_5000\n"
	       "printf \"\ufeffwho$nbsp\\r\\n\" | rehome call | grep CTIRP_5000\n"
	       "refused 'line too long' rehome call </dev/zero\n"
	       "open='\"request\":\"ProviderOpen\",\"user\":\"ivr\",\"password\":\"ivr\","
	       "\"ctimanagers\":[1.0]'\n"
	       "for seconds in 30.0 null; do\n"
	       "  printf \"\ufeff{$open,$nbsp\\\"heartbeat_s\\\":$seconds}\\r\\n\" >request\n"
	       "  rehome app-bridge <request | grep '\"result\":\"OK\"'\n"
	       "done\n");
}
END_TEST

#define CASE(name) SUITE_CASE_WITH(name, rehome_set_up, rehome_tear_down)

int main(int argc, char **argv)
{
	const struct suite_case cases[] = {
		CASE(a_failed_write_leaves_the_old_file),
		CASE(no_command_overwrites_a_database),
		CASE(no_command_overwrites_its_input),
		CASE(a_scenario_survives_a_run_from_its_own_bundle),
		CASE(a_bundle_with_users_data_is_not_replaced),
		CASE(up_refuses_a_database_with_a_damaged_page),
		CASE(output_keeps_links_and_modes_and_reaches_pipes),
		CASE(endless_lines_are_refused),
		CASE(formulas_survive_export_and_import),
		CASE(unescaped_exports_are_taken_literally),
		CASE(grades_follow_the_layout_of_the_file),
		CASE(an_unusable_grade_file_is_refused_before_the_lesson),
		CASE(a_typo_costs_one_answer),
		CASE(pasted_transcripts_and_topologies_work),
		CASE(prompts_and_the_bridge_accept_pasted_lines),
	};

	return suite_main(argc, argv, "e2e/test_files", cases, sizeof(cases) / sizeof(cases[0]));
}
