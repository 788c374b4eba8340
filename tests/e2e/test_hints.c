/* The commands that messages suggest work when they are pasted into a shell. */
#include "tests/lib/rehome.h"
#include "tests/lib/suite.h"

/* `paste PATTERN` runs the commands that the file "out" has, from the pattern to the end of the line. */
static const char functions[] =
	"PATH=$(dirname \"$program\"):$PATH\n"
	"paste() { cat out; grep -o -e \"$1.*\" out >pasted; sh -ex pasted; }\n"
	"soon() { until \"$@\"; do sleep 0.1; done; }\n"
	"export XDG_STATE_HOME=$PWD/state\n"
	"cat >lab.lua <<'END'\n"
	"return { nodes = { '--a', 'b' }, groups = { ['--g'] = { '--a' } },\n"
	"  pools = { ['-h'] = '--g' }, partitions = { '--p', '--q' },\n"
	"  search_spaces = { ['--help'] = { '--q' } },\n"
	"  phones = { { '--css', dn = '1001', css = '--help', pool = '-h', cti_restricted = true "
	"},\n"
	"    { '-h', dn = '1002', partition = '--p', pool = '-h' } },\n"
	"  users = { ['--u'] = { password = 'x', devices = { '--css' } } } }\n"
	"END\n";

START_TEST(a_suggested_command_acts_on_the_same_cluster_and_takes_any_name)
{
	rehome_script(functions,
		      "rehome --cluster lab up ./lab.lua\n"
		      "rehome --cluster lab why 1002 --from 1001 >out\n"
		      "paste 'rehome admin'\n"
		      "soon eval 'rehome why --cluster lab 1002 --from 1001 | grep \"would be "
		      "offered\"'\n"
		      "rehome admin --cluster=lab checklist -- --u >out || true\n"
		      "paste 'rehome admin[^;]* \\(phone\\|membership\\) '\n"
		      "rehome admin --cluster lab checklist -- --u | grep 'CHK-02.* ok '\n"
		      "rehome --cluster lab unplug -- --css\n"
		      "REHOME_CLUSTER=lab rehome why -- --css | tr \"'\" '\\n' >out\n"
		      "paste 'rehome plug'\n"
		      "rehome --cluster lab phone --css show\n"
		      "rehome --cluster lab admin show pool none 2>&1 | tr \"'\" '\\n' >out\n"
		      "paste 'rehome admin'\n"
		      "rehome --cluster lab down >out\n"
		      "paste 'rehome up'\n"
		      "rehome --cluster lab down\n");
}
END_TEST

START_TEST(a_suggested_command_acts_on_the_same_database_and_stored_text_is_not_changed)
{
	rehome_script(
		functions,
		"rehome admin create 'my lab.db' --topology ./lab.lua\n"
		"rehome audit --database 'my lab.db' --no-report >out || true\n"
		"paste 'rehome admin'\n"
		"rehome admin --database 'my lab.db' checklist -- --u >out || true\n"
		"paste 'rehome admin[^;]* phone '\n"
		"rehome admin --database 'my lab.db' change phone --description 'see rehome "
		"audit now' -- -h\n"
		"rehome admin --database 'my lab.db' show phone -- -h | grep 'rehome audit now'\n"
		"rehome save --database 'my lab.db' - | grep 'rehome audit now'\n"
		"rehome save --database 'my lab.db' -- --saved.lua >out\n"
		"paste 'rehome apply'\n");
}
END_TEST

#define CASE(name) SUITE_CASE_WITH(name, rehome_set_up, rehome_tear_down)

int main(int argc, char **argv)
{
	const struct suite_case cases[] = {
		CASE(a_suggested_command_acts_on_the_same_cluster_and_takes_any_name),
		CASE(a_suggested_command_acts_on_the_same_database_and_stored_text_is_not_changed),
	};

	return suite_main(argc, argv, "e2e/test_hints", cases, sizeof(cases) / sizeof(cases[0]));
}
