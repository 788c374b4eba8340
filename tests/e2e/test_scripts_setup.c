/* scripts/setup and scripts/requirements, with stand-ins for the package managers. */
#include "tests/lib/project.h"

/* A command of the machine that scripts/setup sees: nothing is in its PATH but these. */
static void add_command(const char *name, const char *script)
{
	char path[200];
	char text[500];

	snprintf(path, sizeof(path), "bin/%s", name);
	snprintf(text, sizeof(text), "#!/bin/bash\n%s\n", script);
	write_file(path, text);
	ck_assert_int_eq(chmod(path, 0755), 0);
}

static int set_up_machine(void)
{
	ck_assert_int_eq(run("mkdir -p bin && for c in dirname head tail env mktemp grep rm; do ln "
			     "-sf \"$(command -v $c)\" bin/; done"),
			 0);
	return run("PATH=$PWD/bin scripts/setup --quiet 2>&1");
}

START_TEST(setup_lists_what_to_install_where_there_is_no_dpkg)
{
	ck_assert_int_eq(set_up_machine(), 1);
	ck_assert_ptr_nonnull(strstr(output, "this is not Debian"));
	ck_assert_ptr_nonnull(strstr(output, "docs/reference/building.md"));
	ck_assert_ptr_nonnull(
		strstr(output, "\n  program protoc with protoc-gen-c, or protoc-c\n"));
	ck_assert_ptr_nonnull(strstr(output, "\n  library libzmq with its headers\n"));
}
END_TEST

START_TEST(setup_says_nothing_and_needs_no_root_when_nothing_is_missing)
{
	ck_assert_int_eq(run("mkdir bin"), 0);
	add_command("dpkg-query", "echo installed");
	add_command("apt-get", "exit 1");
	ck_assert_int_eq(set_up_machine(), 0);
	ck_assert_str_eq(output, "");
}
END_TEST

START_TEST(setup_without_root_says_what_root_has_to_type)
{
	ck_assert_int_eq(run("mkdir bin"), 0);
	add_command("dpkg-query",
		    "case ${!#} in check | chromium-headless-shell) ;; *) echo installed ;; esac");
	add_command("apt-get", "exit 1");
	add_command("id", "echo 1000");
	ck_assert_int_eq(set_up_machine(), 1);
	ck_assert_ptr_nonnull(strstr(output, "needs root; as root:\n"));
	ck_assert_ptr_nonnull(strstr(output, "apt-get install --no-install-recommends check\n"));
	ck_assert_int_eq(run("PATH=$PWD/bin scripts/setup --quiet --build 2>&1"), 0);
}
END_TEST

START_TEST(setup_for_the_quick_tests_adds_only_their_libraries)
{
	ck_assert_int_eq(run("mkdir bin"), 0);
	add_command("dpkg-query", "exit 1");
	add_command("apt-get", "exit 1");
	add_command("id", "echo 1000");
	ck_assert_int_eq(set_up_machine(), 1);
	ck_assert_int_eq(
		run("for level in build quick; do PATH=$PWD/bin scripts/setup --$level 2>&1 "
		    "| xargs -n 1 >$level.txt; done; grep -vxFf build.txt quick.txt"),
		0);
	ck_assert_str_eq(output, "check\nlibjsmn-dev\n");
}
END_TEST

START_TEST(setup_continues_without_a_browser_except_in_ci)
{
	ck_assert_int_eq(
		run("mkdir bin && ln -sf /bin/true scripts/requirements && "
		    "ln -sf /bin/true scripts/interop && "
		    "for c in parallel python3 git prove; do ln -s /bin/true bin/$c; done"),
		0);
	add_command("dpkg-query", "echo installed");
	add_command("apt-get", "echo \"$*\" >>asked; [[ $* != *chromium* ]]");
	add_command("chromium-browser", "exit 1");
	add_command("id", "echo 0");
	ck_assert_int_eq(set_up_machine(), 0);
	ck_assert_int_eq(run("CI= PATH=$PWD/bin scripts/setup --tests 2>&1"), 0);
	ck_assert_ptr_nonnull(strstr(output, "page tests will be skipped"));
	ck_assert_int_eq(run("grep 'install .* chromium-headless-shell' asked"), 0);
	ck_assert_int_eq(run("CI=true PATH=$PWD/bin scripts/setup --tests 2>&1"), 1);
	ck_assert_ptr_nonnull(strstr(output, "CI=true requires the page tests"));
}
END_TEST

START_TEST(setup_installs_the_npm_clients_once_and_requires_them_only_in_ci)
{
	ck_assert_int_eq(
		run("mkdir -p bin tests/interop && ln -sf /bin/true scripts/requirements && "
		    "cp \"$ROOT\"/tests/interop/package*.json tests/interop && "
		    "for c in flock cmp cp mkdir; do ln -s \"$(command -v $c)\" bin/; done"),
		0);
	add_command("dpkg-query", "echo installed");
	add_command("apt-get", "exit 1");
	add_command("chromium", "");
	add_command("node", "echo v24.1.0");
	add_command("npm", "exit 1");
	ck_assert_int_eq(set_up_machine(), 0);
	ck_assert_int_eq(run("PATH=$PWD/bin scripts/interop 2>&1"), 1);
	ck_assert_ptr_nonnull(strstr(output, "24.1.0 is too old; install version 26"));
	add_command("node", "echo v26.0.0");
	ck_assert_int_eq(run("CI= PATH=$PWD/bin scripts/setup --tests 2>&1"), 0);
	ck_assert_ptr_nonnull(strstr(output, "clients will be skipped"));
	ck_assert_int_eq(run("CI=true PATH=$PWD/bin scripts/setup --tests 2>&1"), 1);

	add_command("npm", "echo \"$1 $2\" >>../../asked; mkdir -p node_modules");
	ck_assert_int_eq(run("export CI=true PATH=$PWD/bin; scripts/setup --quiet --tests && "
			     "scripts/interop && echo >>tests/interop/package-lock.json && "
			     "scripts/interop --quiet && tail asked"),
			 0);
	ck_assert_str_eq(output, "ci --ignore-scripts\nci --ignore-scripts\n");
}
END_TEST

#define COMPILER(macro) "PATH=/usr/bin cpp -undef -D" macro

START_TEST(an_old_compiler_is_passed_over_and_setup_installs_a_new_one)
{
	ck_assert_int_eq(run("mkdir bin"), 0);
	add_command("cc", COMPILER("__GNUC__=15"));
	add_command("dpkg-query", "[ \"${!#}\" = clang-22 ] || echo installed");
	add_command("apt-get", "exit 1");
	add_command("id", "echo 1000");
	ck_assert_int_eq(set_up_machine(), 1);
	ck_assert_int_eq(run("PATH=$PWD/bin scripts/setup --build 2>&1"), 1);
	ck_assert_ptr_nonnull(strstr(output, "--no-install-recommends clang-22\n"));

	add_command("clang-22", COMPILER("__clang_major__=22"));
	ck_assert_int_eq(run("PATH=$PWD/bin scripts/requirements --cc"), 0);
	ck_assert_str_eq(output, "clang-22\n");
	ck_assert_int_eq(run("CC=cc PATH=$PWD/bin scripts/requirements"), 1);
	ck_assert_ptr_nonnull(strstr(output, "compiler GCC 16 or Clang 22, or later (CC is cc)\n"));
	ck_assert_int_eq(run("CC=cc PATH=$PWD/bin scripts/setup --build 2>&1"), 1);
	ck_assert_ptr_nonnull(strstr(output, "CC is cc, which is missing or too old; unset CC"));

	add_command("cc", COMPILER("__GNUC__=16"));
	ck_assert_int_eq(run("PATH=$PWD/bin scripts/requirements --cc"), 0);
	ck_assert_str_eq(output, "cc\n");
	ck_assert_int_eq(run("PATH=$PWD/bin scripts/setup --build 2>&1"), 0);
}
END_TEST

START_TEST(lua_is_found_under_each_name_but_only_in_version_5_4)
{
	ck_assert_int_eq(
		run("for p in lua5.4:5.4.4 lua-5.4:5.4 lua54:5.4.8 lua:5.4.6 lua:5.3.6 lua:5.5.0; "
		    "do "
		    "printf 'Name: L\\nDescription: L\\nVersion: %s\\n' ${p#*:} >${p%:*}.pc; "
		    "LUA_PKG= PKG_CONFIG_PATH= PKG_CONFIG_LIBDIR=. scripts/requirements --lua || "
		    "echo none; "
		    "rm *.pc; done"),
		0);
	ck_assert_str_eq(output, "lua5.4\nlua-5.4\nlua54\nlua\nnone\nnone\n");
}
END_TEST

static const struct {
	const char *apt;
	const char *cause;
} failures[] = {
	{ "Err:1 http://deb.debian.org Temporary failure resolving 'deb.debian.org'",
	  "cannot be reached: is there a network" },
	{ "E: Could not get lock /var/lib/dpkg/lock", "another package manager is at work" },
	{ "E: Unable to locate package check", "this distribution lacks packages" },
	{ "E: something else", "apt-get failed" },
};

START_TEST(setup_tells_why_packages_cannot_be_installed)
{
	char script[200];

	ck_assert_int_eq(run("mkdir bin"), 0);
	snprintf(script, sizeof(script), "echo \"%s\" >&2; exit 100", failures[_i].apt);
	add_command("dpkg-query", "exit 1");
	add_command("apt-get", script);
	add_command("id", "echo 0");
	ck_assert_int_eq(set_up_machine(), 1);
	ck_assert_msg(strstr(output, failures[_i].apt) != NULL, "%s", output);
	ck_assert_msg(strstr(output, failures[_i].cause) != NULL, "%s", output);
	ck_assert_int_eq(run("scripts/setup --nonsense 2>&1"), 2);
}
END_TEST

int main(int argc, char **argv)
{
	struct suite_case cases[] = {
		SUITE_CASE(setup_lists_what_to_install_where_there_is_no_dpkg),
		SUITE_CASE(setup_says_nothing_and_needs_no_root_when_nothing_is_missing),
		SUITE_CASE(setup_without_root_says_what_root_has_to_type),
		SUITE_CASE(setup_for_the_quick_tests_adds_only_their_libraries),
		SUITE_CASE(setup_continues_without_a_browser_except_in_ci),
		SUITE_CASE(setup_installs_the_npm_clients_once_and_requires_them_only_in_ci),
		SUITE_CASE(an_old_compiler_is_passed_over_and_setup_installs_a_new_one),
		SUITE_CASE(lua_is_found_under_each_name_but_only_in_version_5_4),
		SUITE_LOOP(setup_tells_why_packages_cannot_be_installed, 0,
			   sizeof(failures) / sizeof(failures[0])),
	};

	/* `make asan` exports it, but the stand-in machines lack that compiler. */
	unsetenv("CC");
	for (size_t i = 0; i < sizeof(cases) / sizeof(cases[0]); i++) {
		cases[i].setup = set_up;
		cases[i].teardown = tear_down;
	}
	return suite_main(argc, argv, "e2e/test_scripts_setup", cases,
			  sizeof(cases) / sizeof(cases[0]));
}
