/* `rehome save`, and the copy that `rehome down` keeps. */
#include "tests/lib/rehome.h"
#include "tests/lib/suite.h"

static const char functions[] =
	"rehome() { \"$program\" \"$@\"; }\n"
	"refused() { status=$1 text=$2; shift 2; s=0; \"$@\" >out 2>&1 || s=$?; cat out;"
	" [ $s = $status ] && grep -q -e \"$text\" out; }\n"
	"has() { rehome admin --database \"$1\" show partition \"$2\"; }\n"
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
		"refused 2 'not a text file' rehome save a.lua\n"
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

START_TEST(down_keeps_the_last_copies_of_unsaved_changes)
{
	rehome_script(functions,
		      "mkdir -p state/rehome\n"
		      "for i in 1 2 3 4 5; do\n"
		      "  touch -d \"2020-01-0$i\" state/rehome/old-2020010$i-000000.db\n"
		      "done\n"
		      "touch -d 2019-01-01 state/rehome/mine.db\n"
		      "touch -d 2019-01-02 state/rehome/changed-20190101-000000.db\n"
		      "rehome up --nodes 1\n"
		      "rehome sql \"insert into routepartition (name) values ('Kept')\"\n"
		      "rehome down >out\n"
		      "has \"$(sed -n 's/^ *rehome up //p' out)\" Kept\n"
		      "[ ! -e state/rehome/old-20200101-000000.db ]\n"
		      "ls state/rehome/old-20200102-000000.db state/rehome/mine.db\n"
		      "ls state/rehome/changed-20190101-000000.db\n"
		      "rehome up --nodes 1\n"
		      "rehome admin add partition Again\n"
		      "! rehome save \"$(rehome status | sed -n '1s/.*, //p')/a.db\" 2>out\n"
		      "grep 'run directory' out\n"
		      "rehome down\n"
		      "[ $(ls state/rehome/*.db | wc -l) = 7 ]\n"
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
		      "has \"$(sed -n 's/^ *rehome up //p' out)\" Elsewhere\n");
}
END_TEST

#define CASE(name) SUITE_CASE_WITH(name, rehome_set_up, rehome_tear_down)

int main(int argc, char **argv)
{
	const struct suite_case cases[] = {
		CASE(save_replaces_a_file_only_with_force_and_only_with_a_whole_copy),
		CASE(down_keeps_the_last_copies_of_unsaved_changes),
	};

	return suite_main(argc, argv, "e2e/test_save", cases, sizeof(cases) / sizeof(cases[0]));
}
