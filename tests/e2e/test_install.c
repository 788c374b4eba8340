/* What `make install` leaves behind is enough to build an application on. */
#include "tests/lib/peer.h"
#include "tests/lib/suite.h"

#include <errno.h>
#include <linux/filter.h>
#include <linux/seccomp.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/prctl.h>
#include <sys/syscall.h>
#include <sys/wait.h>
#include <unistd.h>

static char dir[] = "/tmp/rehome-install-XXXXXX";
static char output[16384];

/* Runs a shell command in which $B is the build directory and $D where it was installed. */
static void must(const char *command)
{
	FILE *f = popen(command, "r");
	size_t len = fread(output, 1, sizeof(output) - 1, f);
	int status;

	/* Who is not listened to until the end dies of it. */
	while (fgetc(f) != EOF)
		;
	status = pclose(f);
	output[len] = '\0';
	ck_assert_msg(WIFEXITED(status) && WEXITSTATUS(status) == 0, "%s\n%.3000s", command,
		      output);
}

static void set_up(void)
{
	const char *build = getenv("REHOME_BUILD");

	ck_assert_ptr_nonnull(mkdtemp(dir));
	ck_assert_int_eq(setenv("B", build ? build : "build", 1), 0);
	ck_assert_int_eq(setenv("D", dir, 1), 0);
	unsetenv("MAKEFLAGS");
	unsetenv("MAKELEVEL");
}

/* One installation serves all cases. Each gets a tree of hard links to it, so a case may add and
 * remove files, but must not write to an installed one. */
static void install_all(void)
{
	set_up();
	/* Two at a time get into each other's way in the machine's own list of libraries. */
	must("test -e \"$ONCE/done\" || { make -s B=\"$B\" PREFIX=\"$ONCE/prefix\" LDCONFIG=: "
	     "install "
	     "2>&1 && touch \"$ONCE/done\"; }");
	must("cp -al \"$ONCE/prefix/.\" \"$D\" 2>&1");
	setenv("PKG_CONFIG_PATH", "", 1);
	must("printf '#include <cti.h>\\nint main(void)\\n{\\n\\treturn 0;\\n}\\n' >$D/app.c");
}

static void remove_all(void)
{
	must("rm -rf \"$D\"");
}

START_TEST(programs_library_header_and_scenarios_are_installed)
{
	must("cd $D && ls bin/rehome bin/callmanager bin/ctimanager bin/phones bin/ctiapp "
	     "include/cti.h lib/libcti.a lib/libcti.so lib/libcti.so.0 lib/pkgconfig/libcti.pc "
	     "share/rehome/topologies share/rehome/clauses.md 2>&1");
	must("$D/bin/rehome --help 2>&1");
}
END_TEST

START_TEST(what_is_installed_runs_far_from_the_sources)
{
	must("cd $D && mkdir run && XDG_RUNTIME_DIR=$D/run bin/rehome run --report $D/report "
	     "share/rehome/scenarios/first.lua --host=virtual 2>&1");
	must("cd $D && XDG_RUNTIME_DIR=$D/run bin/rehome run --report $D/report "
	     "share/rehome/scenarios/first.lua --host=real --retry-unknown 3 2>&1");
}
END_TEST

/* As a packager does it: below DESTDIR, for another PREFIX. */
START_TEST(the_readmes_program_is_built_with_what_a_package_would_hold)
{
	must("make -s B=\"$B\" DESTDIR=\"$D/package\" PREFIX=/usr install 2>&1");
	must("! grep -rlI \"$D\" $D/package 2>&1");
	must("cc -Wall -Wextra -Werror -o $D/answer $D/package/usr/share/rehome/examples/answer.c "
	     "$(PKG_CONFIG_SYSROOT_DIR=$D/package PKG_CONFIG_PATH=$D/package/usr/lib/pkgconfig "
	     "pkg-config --cflags --libs libcti) 2>&1");
	must("LD_LIBRARY_PATH=$D/package/usr/lib $D/answer --help 2>&1");
}
END_TEST

/* The sanitizer finds no leak of the library's, and tells of a crash itself. */
START_TEST(an_application_can_be_built_with_the_address_sanitizer)
{
	char number[8];

	must("cat >$D/end.c <<END\n"
	     "#include <cti.h>\n"
	     "static void begin(struct cti *cti)\n"
	     "{\n"
	     "	if (cti_data(cti))\n"
	     "		*(volatile char *)8 = 0;\n"
	     "	cti_end(cti, 7);\n"
	     "}\n"
	     "int main(int argc, char **argv)\n"
	     "{\n"
	     "	struct cti_app app = { .on_start = begin, .data = argv[2] };\n"
	     "	return argc < 2 ? 1 : cti_main(&app, 2, argv);\n"
	     "}\n"
	     "END\n");
	must("cc -fsanitize=address -I$D/include -o $D/end $D/end.c -L$D/lib -lcti 2>&1");
	/* Not in the first cluster, whose places somebody's real one may need. */
	peer_cluster();
	snprintf(number, sizeof(number), "%u", (unsigned)peer_cluster_number());
	setenv("C", number, 1);
	must("LD_LIBRARY_PATH=$D/lib $D/end --cluster=$C 2>&1; test $? = 7");
	must("LD_LIBRARY_PATH=$D/lib $D/end --cluster=$C crash 2>&1 | grep "
	     "'AddressSanitizer: SEGV'");
}
END_TEST

START_TEST(the_libraries_show_no_name_but_their_own)
{
	must("! nm -D --defined-only $D/lib/libcti.so | awk '{ print $3 }' | grep -v '^cti_'");
	must("! nm -g --defined-only $D/lib/libcti.a | awk 'NF == 3 { print $3 }' | grep -v "
	     "'^cti_'");
	must("nm -D --defined-only $D/lib/libcti.so | grep -q ' cti_'");
	must("readelf -d $D/lib/libcti.so | grep SONAME | grep -q 'libcti.so.0'");
}
END_TEST

START_TEST(the_header_stands_alone_in_c_and_in_cpp)
{
	must("cd $D && cc -std=c11 -Wall -Wextra -Werror -pedantic -c -o app.o app.c "
	     "$(PKG_CONFIG_PATH=$D/lib/pkgconfig pkg-config --cflags libcti) 2>&1");
	must("cd $D && c++ -x c++ -Wall -Wextra -Werror -c -o app.o app.c "
	     "$(PKG_CONFIG_PATH=$D/lib/pkgconfig pkg-config --cflags libcti) 2>&1");
}
END_TEST

/* Every object of the library is linked, so nothing that it needs may be missing. */
START_TEST(programs_link_with_what_pkg_config_says_shared_and_static)
{
	must("cd $D && cc -o shared app.c $(PKG_CONFIG_PATH=$D/lib/pkgconfig pkg-config --cflags "
	     "--libs libcti) -Wl,--no-as-needed,--no-undefined 2>&1 && LD_LIBRARY_PATH=$D/lib "
	     "./shared");
	must("cd $D && cc -o static app.c -Wl,--whole-archive lib/libcti.a -Wl,--no-whole-archive "
	     "$(PKG_CONFIG_PATH=$D/lib/pkgconfig pkg-config --cflags --static --libs libcti | "
	     "sed 's/-lcti//') -Iinclude 2>&1 && ./static && ! ldd static | grep libcti");
}
END_TEST

START_TEST(the_installed_manual_links_to_installed_files)
{
	must("cd $D/share/doc/rehome && grep -oh ']([^)#:]*[)#]' *.md | tr -d ']()#' | sort -u | "
	     "xargs ls -d 2>&1 >/dev/null");
	must("grep -q \"^sed .*$ONCE/prefix/share/rehome/examples/\" "
	     "$D/share/doc/rehome/tutorials/ci.md");
}
END_TEST

START_TEST(uninstall_removes_what_was_installed_and_nothing_else)
{
	must("umask 077 && make -s B=\"$B\" DESTDIR=\"$D/a b\" PREFIX='/R&D' LIBDIR='/R&D/lib64' "
	     "install 2>&1");
	must("find \"$D/a b\" ! -perm -o=r && grep -hE '^(prefix|libdir)' "
	     "$D/*/*/lib64/pkgconfig/libcti.pc");
	ck_assert_str_eq(output, "prefix=/R&D\nlibdir=${prefix}/lib64\n");
	must("touch \"$D/a b/R&D/share/rehome/scenarios/mine.lua\"");
	must("make -s B=$D/unbuilt DESTDIR=\"$D/a b\" PREFIX='/R&D' LIBDIR='/R&D/lib64' uninstall "
	     "2>&1");
	must("cd $D && find . ! -type d -o -path '*/rehome*'");
	ck_assert_str_eq(output, "./a b/R&D/share/rehome\n./a b/R&D/share/rehome/scenarios\n"
				 "./a b/R&D/share/rehome/scenarios/mine.lua\n");
}
END_TEST

START_TEST(the_source_archive_is_complete_and_reproduces_itself_without_git)
{
	must("make -s B=$D dist 2>&1 && cd $D && tar xf rehome-*.tar.gz && cd rehome-*/ && "
	     "test ! -e .git && make -n all tests 2>&1 >/dev/null && make -s dist 2>&1 && "
	     "cmp build/*.tar.gz ../*.tar.gz");
}
END_TEST

/* Packages the existing build; `make deb` differs only in compiling its own. */
START_TEST(the_package_declares_its_libraries_and_runs_where_it_is_unpacked)
{
	if (access("/etc/debian_version", F_OK) != 0)
		suite_skip("the package test needs Debian or Ubuntu");
	must("[ -e \"$B/tapi/x64/tapi32.dll\" ] || export MINGW_x64=absent-; "
	     "VERSION=" REHOME_VERSION
	     " SOURCE_DATE_EPOCH=1700000000 DPKG_DEB_COMPRESSOR_TYPE=none "
	     "packaging/deb \"$B\" $D 2>&1");
	must("dpkg-deb --field $D/rehome_*.deb Depends");
	ck_assert_msg(strstr(output, "libzmq5") && strstr(output, "libsqlite3-0 (>= 3.4") &&
			      !strstr(output, "-dev"),
		      "%s", output);
	must("for p in libsofia-sip-ua libsndfile libsamplerate libmicrohttpd libgnutls "
	     "libarchive libssl; "
	     "do dpkg-deb --field $D/rehome_*.deb Depends | grep -q $p || ! echo $p || exit; done");
	must("! dpkg-deb --field $D/rehome_*.deb Depends | grep libpulse");
	must("cd $D && dpkg-deb -x rehome_*.deb root && mkdir run empty && cd empty && "
	     "XDG_RUNTIME_DIR=$D/run ../root/usr/bin/rehome run --host=real --allow-spawn "
	     "--retry-unknown 3 "
	     "../root/usr/share/doc/rehome/examples/spawn-python.lua 2>&1");
	must("grep -q ^uthash.h $D/root/usr/share/doc/rehome/copyright");
}
END_TEST

START_TEST(the_notices_cover_the_parts_that_were_built)
{
	must("B=$D packaging/notices");
	ck_assert_msg(strstr(output, "utlist.h") && strstr(output, "Redistribution") &&
			      !strstr(output, "jsmn"),
		      "%s", output);
	must("mkdir -p $D/tapi/x64 $D/manual && touch $D/tapi/x64/tapi32.dll && B=$D "
	     "packaging/notices >$D/notices");
	must("grep -A12 ^jsmn.h $D/notices | grep 'Permission is hereby granted'");
	must("grep '^The mingw-w64 runtime' $D/notices && grep ^lunr.js $D/notices");
}
END_TEST

START_TEST(a_checkout_on_windows_has_the_same_bytes)
{
	must("cp -R .gitattributes Makefile scripts packaging tests/fuzz/corpus/sip $D && cd $D && "
	     "git init -q && git config core.autocrlf true && git add . 2>&1 && "
	     "git checkout-index -a --prefix=.git/copy/ && diff -rq -x .git . .git/copy");
}
END_TEST

START_TEST(a_kernel_that_is_too_old_is_named)
{
	struct sock_filter filter[] = {
		BPF_STMT(BPF_LD | BPF_W | BPF_ABS, offsetof(struct seccomp_data, nr)),
		BPF_JUMP(BPF_JMP | BPF_JEQ | BPF_K, SYS_pidfd_open, 0, 1),
		BPF_STMT(BPF_RET | BPF_K, SECCOMP_RET_ERRNO | ENOSYS),
		BPF_STMT(BPF_RET | BPF_K, SECCOMP_RET_ALLOW),
	};
	const struct sock_fprog program = { sizeof(filter) / sizeof(filter[0]), filter };

	ck_assert_int_eq(prctl(PR_SET_NO_NEW_PRIVS, 1, 0, 0, 0), 0);
	ck_assert_int_eq(prctl(PR_SET_SECCOMP, SECCOMP_MODE_FILTER, &program), 0);
	setenv("XDG_RUNTIME_DIR", dir, 1);
	must("$B/rehome run sim/scenarios/first.lua --no-report 2>&1");
	must("! $B/rehome run sim/scenarios/first.lua --no-report --host=real 2>&1");
	ck_assert_msg(strstr(output, "needs Linux 5.3"), "%s", output);
}
END_TEST

#define USER_FLAGS " CPPFLAGS=-DMINE CFLAGS=-fmine LDFLAGS=-Lmine "
#define PLAN	   " make -n B=$D/b CC=mycc all tests "

START_TEST(the_users_flags_are_added_to_every_command)
{
	unsetenv("WERROR");
	must(USER_FLAGS PLAN "| grep ^mycc >$D/environment");
	must(PLAN USER_FLAGS "| grep ^mycc | tee $D/plan | cmp - $D/environment");
	must("! grep -e ' -c ' $D/plan | grep -v -e '-std=c23 .*/b/gen .*-DMINE .*-fmine'");
	must("! grep -v -e ' -c ' $D/plan | grep -v -e '-fmine .*-Lmine'");
	must("! grep -e -Werror $D/plan");
	must(PLAN "WERROR=1 | grep -m 1 -e -Werror");
}
END_TEST

START_TEST(make_names_missing_libraries_before_it_compiles)
{
	must("! PKG_CONFIG_PATH= PKG_CONFIG_LIBDIR=$D make -s -j4 B=$D/b 2>&1");
	ck_assert_msg(strstr(output, "Missing:\n  library libzmq") &&
			      strstr(output, "scripts/setup"),
		      "%s", output);
	must("test ! -e $D/b/obj");
}
END_TEST

START_TEST(page_tests_are_skipped_without_a_browser_except_in_ci)
{
	must("ln -s \"$(command -v rm)\" $D/rm");
	setenv("REHOME_VERDICTS", dir, 1);
	must("CI= REHOME_TEST_LOGS=$D/logs REHOME_TEST_UNDER=\"env PATH=$D\" scripts/run-tests "
	     "\"$B\" e2e/test_report_map 2>&1");
	ck_assert_msg(strstr(output, " skipped: page tests need Chromium or Google Chrome\n"), "%s",
		      output);
	must("grep -c '\"verdict\":\"skipped\"' $D/e2e-test_report_map.jsonl");
	must("! CI=true PATH=$D \"$B\"/tests/e2e/test_report_map 2>&1");
	ck_assert_msg(strstr(output, "CI=true allows no skipped test"), "%s", output);
}
END_TEST

START_TEST(only_the_java_tests_need_a_jdk_and_they_skip_except_in_ci)
{
	must("make -n B=$D/b SAN=-fsanitize=address check >$D/plan && ! grep javac $D/plan");
	must("ln -s \"$(command -v realpath)\" $D/realpath");
	must("CI= PATH=$D tests/clients/test_java");
	ck_assert_msg(strstr(output, "skipped all: no JDK"), "%s", output);
	must("! CI=true PATH=$D tests/clients/test_java");
	ck_assert_msg(strstr(output, "0 passed, 1 failed"), "%s", output);
}
END_TEST

int main(int argc, char **argv)
{
	const struct suite_case cases[] = {
		SUITE_CASE_WITH(programs_library_header_and_scenarios_are_installed, install_all,
				remove_all),
		SUITE_CASE_WITH(what_is_installed_runs_far_from_the_sources, install_all,
				remove_all),
		SUITE_CASE_WITH(the_readmes_program_is_built_with_what_a_package_would_hold, set_up,
				remove_all),
		SUITE_CASE_WITH(an_application_can_be_built_with_the_address_sanitizer, install_all,
				remove_all),
		SUITE_CASE_WITH(the_libraries_show_no_name_but_their_own, install_all, remove_all),
		SUITE_CASE_WITH(the_header_stands_alone_in_c_and_in_cpp, install_all, remove_all),
		SUITE_CASE_WITH(programs_link_with_what_pkg_config_says_shared_and_static,
				install_all, remove_all),
		SUITE_CASE_WITH(the_installed_manual_links_to_installed_files, install_all,
				remove_all),
		SUITE_CASE_WITH(uninstall_removes_what_was_installed_and_nothing_else, set_up,
				remove_all),
		SUITE_CASE_WITH(the_source_archive_is_complete_and_reproduces_itself_without_git,
				set_up, remove_all),
		SUITE_CASE_WITH(the_package_declares_its_libraries_and_runs_where_it_is_unpacked,
				set_up, remove_all),
		SUITE_CASE_WITH(the_users_flags_are_added_to_every_command, set_up, remove_all),
		SUITE_CASE_WITH(make_names_missing_libraries_before_it_compiles, set_up,
				remove_all),
		SUITE_CASE_WITH(page_tests_are_skipped_without_a_browser_except_in_ci, set_up,
				remove_all),
		SUITE_CASE_WITH(only_the_java_tests_need_a_jdk_and_they_skip_except_in_ci, set_up,
				remove_all),
		SUITE_CASE_WITH(the_notices_cover_the_parts_that_were_built, set_up, remove_all),
		SUITE_CASE_WITH(a_checkout_on_windows_has_the_same_bytes, set_up, remove_all),
		SUITE_CASE_WITH(a_kernel_that_is_too_old_is_named, set_up, remove_all),
	};
#ifdef REHOME_SANITIZED
	/* Sanitized libraries are for our own tests; nobody installs them. */
	const size_t n = 1;
#else
	const size_t n = sizeof(cases) / sizeof(cases[0]);
#endif
	char once[] = "/tmp/rehome-installed-XXXXXX";
	int status;

	if (!mkdtemp(once) || setenv("ONCE", once, 1))
		return 2;
	status = suite_main(argc, argv, "e2e/test_install", cases, n);
	return system("rm -rf \"$ONCE\"") ? 2 : status;
}
