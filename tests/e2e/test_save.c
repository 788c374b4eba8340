/* A cluster's database file, `rehome save`, and the copy that `rehome down` keeps. */
#include "sim/base/error.h"
#include "sim/base/output.h"
#include "tests/lib/rehome.h"
#include "tests/lib/suite.h"

static const char functions[] =
	"rehome() { \"$program\" \"$@\"; }\n"
	"refused() { status=$1 text=$2; shift 2; s=0; \"$@\" >out 2>&1 || s=$?; cat out;"
	" [ $s = $status ] && grep -q -e \"$text\" out; }\n"
	"has() { rehome admin --database \"$1\" show partition \"$2\"; }\n"
	"kept() { sed -n 's/^ *rehome up //p' out; }\n"
	"soon() { until \"$@\"; do sleep 0.1; done; }\n"
	"export XDG_STATE_HOME=$PWD/state\n";

START_TEST(save_replaces_a_file_only_with_force_and_only_with_a_whole_copy)
{
	rehome_script(
		functions,
		"rehome up --nodes 1\n"
		"rehome admin add partition One\n"
		"rehome save new/a.db\n"
		"cp new/a.db old.db\n"
		"rehome admin add partition Two\n"
		"refused 2 'add --force' rehome save new/a.db\n"
		"refused 2 'not a text file' rehome save a.transcript\n"
		"refused 2 'not a regular file' rehome save new --force\n"
		/* Exceeding the limit kills the command, or fails the write if that is ignored. */
		"if (ulimit -f 100; rehome save new/a.db --force); then exit 1; fi\n"
		"(trap '' XFSZ; ulimit -f 100; refused 2 'cannot write' rehome save new/a.db "
		"--force)\n"
		"cmp new/a.db old.db\n"
		/* These leave a log beside the old file, which must not be applied to the new. */
		"rehome admin --database new/a.db add partition Stale\n"
		"has new/a.db Stale\n"
		"rehome lock-database\n"
		"rehome freeze ccm1\n"
		"rehome save new/a.db --force\n"
		"[ \"$(ls -A new)\" = a.db ]\n"
		"has new/a.db Two\n"
		"refused 2 'no partition' has new/a.db Stale\n"
		"rehome thaw ccm1\n"
		"rehome down >out\n"
		"[ ! -s out ]; [ ! -e state ]\n"
		"rehome up new/a.db\n"
		"refused 2 'already has every change' rehome save new/a.db\n"
		"rehome up --nodes 1 --cluster other\n"
		"refused 2 'a cluster is using' rehome save new/a.db --force --cluster other\n"
		"rehome down --cluster other\n"
		"rehome admin add partition Three\n"
		"rehome down\n"
		"has new/a.db Three\n"
		"[ ! -e state ]\n");
}
END_TEST

START_TEST(apply_changes_a_running_cluster_and_calls_continue)
{
	rehome_script(
		functions,
		"at() { rehome why $1 | grep -q \"registered on $2\"; }\n"
		"talks() { rehome phone $1 show | grep -qi connected; }\n"
		"rehome up --nodes 3\n"
		"rehome save lab.lua\n"
		"refused 2 'force' rehome save lab.lua\n"
		"rehome phone 1001 call 1002\n"
		"soon rehome phone 1002 answer\n"
		"soon talks 1001\n"
		"sed -i 's/{ \"ccm1\", \"ccm2\" }/{ \"ccm3\" }/; s/count = 8/count = 9/' lab.lua\n"
		"refused 1 'add phone SEP000000000009' rehome apply lab.lua --check --audit\n"
		"grep 'new  *critical: Group .* has only one' out\n"
		"grep 'would need a reset' out\n"
		"rehome apply lab.lua --reset | grep 'being reset'\n"
		"rehome apply lab.lua --reset | grep 'Nothing was reset'\n"
		"rehome advance 1m\n" /* the phones boot */
		"soon at 1009 ccm3\n"
		"soon at 1003 ccm3\n"
		"at 1001 ccm1; talks 1001\n"
		"rehome apply lab.lua --check --prune\n"
		"echo 'return { nodes = { \"ccm1\" }, management = true, apps = { a = { "
		"ctimanagers = { \"ccm1\" } } },"
		" users = { a = { password = \"old\", groups = { \"Standard CTI Enabled\" } } } }' "
		">a.lua\n"
		"rehome down --discard; rehome up ./a.lua\n"
		"rehome apply a.lua --check --prune\n"
		"sed -i s/old/new/ a.lua; rehome apply a.lua\n"
		"rehome restart app:a; soon eval 'rehome why app:a | grep -q \"in service\"'\n"
		"rehome down --discard\n");
}
END_TEST

START_TEST(apply_reports_what_remains_and_gives_no_error_after_its_commit)
{
	rehome_script(
		functions,
		"rehome admin create a.db\n"
		"echo 'return { nodes = { \"a\", \"b\" } }' >ab.lua\n"
		"rehome apply ab.lua --database a.db --audit | grep 'no earlier audit'\n"
		"echo 'return { nodes = { \"b\", \"a\" }, partitions = { \"P\" } }' >ba.lua\n"
		"refused 1 publisher rehome apply ba.lua --database a.db\n"
		"has a.db P\n"
		"refused 1 'cannot be made to match' rehome apply ba.lua --database a.db --check\n"
		"rehome apply ab.lua --database a.db --prune >/dev/full 2>out\n"
		"grep 'the changes are stored' out\n"
		"rehome apply ab.lua --database a.db --prune --check\n");
}
END_TEST

START_TEST(down_keeps_every_copy_of_unsaved_changes)
{
	rehome_script(functions,
		      "mkdir -p state/rehome\n"
		      "for i in 1 2 3 4 5 6 7; do\n"
		      "  touch -d \"2020-01-0$i\" state/rehome/rehome-2020010$i-000000.db\n"
		      "done\n"
		      "rehome up --nodes 1\n"
		      "rehome sql \"insert into routepartition (name) values ('Kept')\"\n"
		      "rehome save a.lua\n"
		      "rehome down >out\n"
		      "grep 'Kept a copy' out\n"
		      "has \"$(kept)\" Kept\n"
		      "rehome up --nodes 1\n"
		      "rehome admin add partition Again\n"
		      "! rehome save \"$(rehome status | sed -n '1s/.*, //p')/a.db\" 2>out\n"
		      "grep 'run directory' out\n"
		      "rehome down\n"
		      "[ $(ls state/rehome/*.db | wc -l) = 9 ]\n"
		      "rm -r state\n"
		      "for how in '--discard' \"--owner $$\" unchanged; do\n"
		      "  rehome up --nodes 1 --cluster c --management $(echo $how | grep owner)\n"
		      "  rehome admin --cluster c list node\n"
		      "  [ \"$how\" = unchanged ] || rehome admin --cluster c add partition Lost\n"
		      "  rehome down --cluster c $(echo $how | grep discard) >out\n"
		      "  [ ! -s out ]; [ ! -e state ]\n"
		      "done\n"
		      "touch state\n"
		      "rehome up --nodes 1\n"
		      "rehome admin add partition Elsewhere\n"
		      "rehome down >out\n"
		      "grep warning out\n"
		      "has \"$(kept)\" Elsewhere\n");
}
END_TEST

START_TEST(down_keeps_a_copy_if_the_file_that_started_the_cluster_is_lost)
{
	rehome_script(functions,
		      "echo 'return { nodes = { \"a\" }, partitions = { \"One\" } }' >t.lua\n"
		      "rehome up t.lua; sed -i s/One/Two/ t.lua; rehome down >out\n"
		      "[ ! -s out ]\n"
		      "rehome up t.lua; rm t.lua; rehome down >out\n"
		      "grep 't.lua was moved' out\n"
		      "mv \"$(kept)\" o.db\n"
		      "rehome up o.db --copy; rehome down >out\n"
		      "[ ! -s out ]\n"
		      "rehome up o.db --copy; echo other >o.db; rehome down >out\n"
		      "mv \"$(kept)\" o.db\n"
		      "\"$program\" up o.db --copy --foreground >said &\n"
		      "soon grep -q 'is ready' said\n"
		      "kill -9 $!; wait $! || rm o.db\n"
		      "soon eval 'rehome down 2>out'\n"
		      "has \"$(kept)\" Two\n");
}
END_TEST

START_TEST(changes_that_cannot_be_copied_stay_in_the_run_directory)
{
	rehome_script(functions, "mkfifo ready\n"
				 "\"$program\" up --nodes 1 --foreground >ready 2>said &\n"
				 "exec 3<ready; read -r line <&3\n"
				 "rehome admin add partition One\n"
				 "runs=$(dirname \"$(rehome status | sed -n '1s/.*, //p')\")\n"
				 "touch state \"$runs/.kept\"\n"
				 "refused 2 'still running' rehome down\n"
				 "kill $!; wait $!\n"
				 "grep 'the changes remain in' said\n"
				 "rm state \"$runs/.kept\"\n"
				 "rehome down 2>out\n"
				 "has \"$(kept)\" One\n");
}
END_TEST

START_TEST(one_of_several_simultaneous_commands_creates_a_file)
{
	rehome_script(functions,
		      "race() {\n"
		      "  for i in 1 2 3 4; do (rehome \"$@\" && echo $i >>won) & done; wait\n"
		      "  [ $(wc -l <won) = 1 ]; rm won\n"
		      "}\n"
		      "race admin create a.db --topology company\n"
		      "race save a.lua --database a.db 2>out\n"
		      "[ $(grep -c 'already exists; add --force' out) = 3 ]\n"
		      "race new topology b\n");
}
END_TEST

START_TEST(a_new_output_keeps_a_file_that_appears_before_the_commit)
{
	char path[PATH_MAX], head[16] = "";
	struct sim_output out;
	struct sim_error err;

	snprintf(path, sizeof(path), "%s/a.lua", rehome_place);
	ck_assert_int_eq(sim_output_open(&out, path, SIM_OUTPUT_CREATE, &err), 0);
	fputs("second", out.file);
	rehome_write("a.lua", "first");
	ck_assert_int_eq(sim_output_commit(&out, &err), -1);
	ck_assert_ptr_nonnull(strstr(err.text, "File exists"));
	sim_file_head(path, head, sizeof(head) - 1);
	ck_assert_str_eq(head, "first");
}
END_TEST

START_TEST(the_file_alone_gets_each_change_and_only_changes)
{
	rehome_script(functions,
		      "umask 022\n"
		      "rehome up --nodes 1 --management\n"
		      "rehome activate ccm1 webdialer\n"
		      "rehome env | grep AXL_PASSWORD >password\n"
		      "rehome save lab.db\n"
		      "rehome down\n"
		      "rehome admin create new.db\n"
		      "[ \"$(stat -c %a lab.db new.db | uniq)\" = 600 ]\n"
		      "cp lab.db before.db\n"
		      "refused 2 comma rehome admin --database lab.db add partition a,b\n"
		      "rehome up lab.db --management\n"
		      "rehome env | grep AXL_PASSWORD | grep -v -F -f password\n"
		      "rehome down\n"
		      "cmp lab.db before.db; [ ! -e lab.db-wal ]\n"
		      "rehome up lab.db\n"
		      "rehome admin add partition One\n"
		      "copied() { rm -f copy.db*; cp lab.db copy.db; has copy.db One; }\n"
		      "soon copied\n"
		      "soon [ ! -s lab.db-wal ]\n");
}
END_TEST

START_TEST(a_cluster_continues_on_a_copy_when_its_file_is_moved_deleted_or_replaced)
{
	rehome_script(functions,
		      "rehome admin create other.db --topology three-nodes\n"
		      "rehome up --nodes 1 --management\n"
		      "rehome save first.db\n"
		      "rehome down\n"
		      "for how in 'mv lab.db moved.db' 'rm lab.db' 'rm lab.db-shm' 'mv new.db "
		      "lab.db'; do\n"
		      "  cp first.db lab.db; cp other.db new.db\n"
		      "  rehome up lab.db\n"
		      "  rehome admin add partition Before\n"
		      "  $how\n"
		      "  rehome save rescue.db --force\n"
		      "  has rescue.db Before\n"
		      /* The supervisor and the CallManager must both see the new phone. */
		      "  rehome admin add phone SEP000000002001 --pool devices --dn 2001 2>&1 |"
		      " grep 'runs on a copy'\n"
		      "  if [ -e moved.db ] && ! has moved.db Direct; then\n"
		      "    rehome admin --database moved.db add partition Direct\n"
		      "    cp moved.db alone.db; has alone.db Direct\n"
		      "  fi\n"
		      "  registered() { rehome why 2001 | grep 'registered on'; }\n"
		      "  soon registered\n"
		      "  rehome down --directory kept >out\n"
		      "  grep 'lab.db or its log was moved, replaced or deleted' out\n"
		      "  [ \"$(dirname \"$(kept)\")\" -ef kept ]; [ $(stat -c %a kept) = 700 ]\n"
		      "  rehome admin --database \"$(kept)\" show phone SEP000000002001\n"
		      "  [ ! -e lab.db-wal ]\n"
		      "done\n"
		      "has moved.db Before\n"
		      "cmp lab.db other.db\n");
}
END_TEST

START_TEST(the_changes_of_a_killed_supervisor_are_kept)
{
	rehome_script(functions,
		      "gone() { ! rehome status; }\n"
		      "killed() {\n"
		      "  rm -f ready; mkfifo ready\n"
		      "  \"$program\" up --nodes 1 --management --foreground >ready &\n"
		      "  { read -r line; \"$@\"; kill -9 $!; } <ready\n"
		      "  wait $! || soon gone\n"
		      "}\n"
		      "killed rehome admin list node\n"
		      "refused 2 'no cluster' rehome down\n"
		      "killed rehome admin add partition One\n"
		      /* A test's cluster must neither delete the changes nor take them. */
		      "rehome up --nodes 1 --owner $$ --cluster test\n"
		      "rehome down --cluster test\n"
		      "[ ! -e state ]\n"
		      "rehome up --nodes 1 2>out\n"
		      "has \"$(kept)\" One\n"
		      "[ $(stat -c %a state) = 700 ]\n"
		      "rehome down\n"
		      "killed rehome admin add partition Two\n"
		      "rehome down 2>out\n"
		      "has \"$(kept)\" Two\n");
}
END_TEST

START_TEST(a_saved_application_needs_its_files_in_the_folder_of_the_database)
{
	rehome_script(
		functions,
		"mkdir -p lab/conf elsewhere\n"
		"echo 'CREATE TABLE customer (number);' >lab/conf/c.sql\n"
		"echo 'return { route_point = \"CTIRP_5000\", ports = { \"CTIP_6001\" },"
		" customers = \"c.sql\", menus = { m = { say = \"x\" } } }' >lab/conf/ivr.lua\n"
		"rehome up --nodes 1\n"
		"rehome admin add application ivr --kind ivr --config lab/conf/ivr.lua\n"
		"refused 0 'c.sql is not in' rehome save elsewhere/a.db\n"
		"[ -z \"$(rehome save lab/a.db 2>&1 | grep warning)\" ]\n"
		"rehome down\n"
		"refused 2 'c.sql is not in' rehome up elsewhere/a.db\n"
		"mv lab moved\n"
		"rehome up moved/a.db\n");
}
END_TEST

START_TEST(a_database_in_a_read_only_folder_is_read_and_runs_as_a_copy)
{
	rehome_script(
		functions,
		"mkdir ro\n"
		"rehome admin create ro/lab.db --topology three-nodes\n"
		"has ro/lab.db None || rm -f ro/lab.db-shm\n" /* leaves an empty log */
		"cp ro/lab.db before.db\n"
		"chmod 555 ro; trap 'chmod 755 ro' EXIT\n"
		"[ $(id -u) != 0 ] || rehome() {\n"
		"  setpriv --inh-caps=-all --bounding-set=-dac_override \"$program\" \"$@\"; }\n"
		"rehome admin --database ro/lab.db list node\n"
		"rehome sql --database ro/lab.db 'select name from device'\n"
		"rehome up ro/lab.db | grep 'runs on a copy'\n"
		"rehome admin add partition One\n"
		"rehome down >out\n"
		"has \"$(kept)\" One\n"
		"cmp ro/lab.db before.db\n");
}
END_TEST

#define CASE(name) SUITE_CASE_WITH(name, rehome_set_up, rehome_tear_down)

int main(int argc, char **argv)
{
	const struct suite_case cases[] = {
		CASE(save_replaces_a_file_only_with_force_and_only_with_a_whole_copy),
		CASE(apply_changes_a_running_cluster_and_calls_continue),
		CASE(apply_reports_what_remains_and_gives_no_error_after_its_commit),
		CASE(down_keeps_every_copy_of_unsaved_changes),
		CASE(down_keeps_a_copy_if_the_file_that_started_the_cluster_is_lost),
		CASE(changes_that_cannot_be_copied_stay_in_the_run_directory),
		CASE(one_of_several_simultaneous_commands_creates_a_file),
		CASE(a_new_output_keeps_a_file_that_appears_before_the_commit),
		CASE(the_file_alone_gets_each_change_and_only_changes),
		CASE(a_cluster_continues_on_a_copy_when_its_file_is_moved_deleted_or_replaced),
		CASE(the_changes_of_a_killed_supervisor_are_kept),
		CASE(a_saved_application_needs_its_files_in_the_folder_of_the_database),
		CASE(a_database_in_a_read_only_folder_is_read_and_runs_as_a_copy),
	};

	return suite_main(argc, argv, "e2e/test_save", cases, sizeof(cases) / sizeof(cases[0]));
}
