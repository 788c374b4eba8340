/* The editor support that `rehome new` sets up, with the real lua-language-server. */
#include "tests/lib/rehome.h"
#include "tests/lib/suite.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#define INSTALLED "build-luals/bin/lua-language-server" /* by scripts/setup */

/* Each of these files has one mistake, which is reported with these words. */
static const char *const mistakes[][2] = {
	{ "cluster('x'):kil 'ccm1'", "Undefined field `kil`" },
	{ "local c = cluster 'x' c:phone('1'):anser()", "Undefined field `anser`" },
	{ "local c = cluster 'x' c:talk('1', '2'):hang_up()", "Undefined field `hang_up`" },
	{ "setle '1s'", "Undefined global `setle`" },
	{ "local c = cluster 'x' c:cut('a', 'b', { oneway = true })", "no such field" },
	{ "local c = cluster 'x' c:activate('ccm1', 'callmanger')", "callmanger" },
	{ "---@type rehome.topology\nreturn { phonse = {} }", "no such field" },
	{ "---@type rehome.topology\nreturn { phones = { { 'SEP1', pol = 'a' } } }",
	  "no such field" },
};

START_TEST(the_server_accepts_the_templates_and_finds_misspellings)
{
	char server[PATH_MAX] = "lua-language-server", name[32], check[200];

	if (access(INSTALLED, X_OK) == 0)
		ck_assert_ptr_nonnull(realpath(INSTALLED, server));
	else if (system("command -v lua-language-server >/dev/null") != 0)
		suite_skip("lua-language-server is not installed; see scripts/setup --help");
	setenv("server", server, 1);
	for (size_t i = 0; i < sizeof(mistakes) / sizeof(mistakes[0]); i++) {
		snprintf(name, sizeof(name), "wrong%zu.lua", i);
		rehome_write(name, mistakes[i][0]);
	}
	rehome_script("",
		      "mkdir work && mv wrong*.lua work && cd work\n"
		      "for kind in scenario lesson topology; do $program new $kind $kind; done\n"
		      "\"$server\" --check . --checklevel Information --logpath ../server "
		      "--metapath ../meta >../found || true\n"
		      "cd .. && grep -q 'Diagnosis complete' found\n"
		      "grep -aoE '[a-z0-9]+[.]lua:' found >files\n"
		      "if grep -v wrong files; then cat found; false; fi\n");
	for (size_t i = 0; i < sizeof(mistakes) / sizeof(mistakes[0]); i++) {
		snprintf(check, sizeof(check), "grep -a -A4 'wrong%zu.lua:' found | grep -qF '%s'",
			 i, mistakes[i][1]);
		rehome_script("", check);
	}
}
END_TEST

START_TEST(new_refreshes_its_definitions_and_changes_no_other_file)
{
	rehome_script(
		"", "$program new scenario a/one >said\n"
		    "test $(wc -l <said) = 1\n"
		    "grep -q 'rehome run a/one.lua --challenge' said\n"
		    "cp a/.rehome/definitions.lua fresh && echo stale >>a/.rehome/definitions.lua\n"
		    "test $($program new scenario a/two | wc -l) = 1\n"
		    "cmp fresh a/.rehome/definitions.lua\n"
		    "$program run a --no-report\n"
		    "echo '{}' | tee mine a/.luarc.json >a/.rehome/definitions.lua\n"
		    "$program new lesson a/three >said\n"
		    "grep -F 'add \".rehome\" to \"workspace.library\" in a/.luarc.json' said\n"
		    "cmp mine a/.luarc.json\n"
		    "cmp mine a/.rehome/definitions.lua\n"
		    "cp mine .luarc.jsonc\n"
		    "$program new topology lab | grep -F 'in .luarc.jsonc'\n"
		    "test ! -e .luarc.json\n"
		    "$program new scenario b/c; test ! -e b/.rehome\n");
}
END_TEST

#define CASE(t) SUITE_CASE_WITH(t, rehome_set_up, rehome_tear_down)

int main(int argc, char **argv)
{
	const struct suite_case cases[] = {
		CASE(the_server_accepts_the_templates_and_finds_misspellings),
		CASE(new_refreshes_its_definitions_and_changes_no_other_file),
	};

	return suite_main(argc, argv, "e2e/test_language_server", cases,
			  sizeof(cases) / sizeof(cases[0]));
}
