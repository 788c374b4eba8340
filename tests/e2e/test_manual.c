/* The manual: every page is listed, every link resolves, and the tutorials work when installed. */
#include <ctype.h>
#include <glob.h>
#include <limits.h>
#include <spawn.h>
#include <stdbool.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/wait.h>
#include <unistd.h>

#include "tests/lib/rehome.h"
#include "tests/lib/released.h"
#include "tests/lib/sip_client.h"
#include "tests/lib/suite.h"

static glob_t tutorials;

/* Runs a shell command in which $1 is the test's directory and $2 is `argument`. */
static int shell(const char *command, const char *argument)
{
	const char *argv[] = { "sh", "-c", command, "sh", rehome_place, argument, NULL };
	int status;
	pid_t pid;

	ck_assert_int_eq(posix_spawnp(&pid, "sh", NULL, NULL, (char *const *)argv, environ), 0);
	ck_assert_int_eq(waitpid(pid, &status, 0), pid);
	ck_assert(WIFEXITED(status));
	return WEXITSTATUS(status);
}

/* Installs into $INSTALLED, which all cases share, unless an earlier case has done so. */
static void install(void)
{
	ck_assert_int_eq(shell("test -e $INSTALLED/done || { make -s B=\"${REHOME_BUILD:-build}\" "
			       "PREFIX=$INSTALLED LDCONFIG=: install && touch $INSTALLED/done; }",
			       ""),
			 0);
}

static void set_up(void)
{
	rehome_set_up();
	unsetenv("MAKEFLAGS");
	unsetenv("MAKELEVEL");
}

/* A page without its code blocks, starting with a newline. The caller frees it. */
static char *read_prose(const char *path)
{
	char *text = NULL, *line = NULL;
	size_t size = 0, capacity = 0;
	FILE *in = fopen(path, "re");
	FILE *out = open_memstream(&text, &size);
	bool fenced = false;

	ck_assert_msg(in && out, "cannot read %s", path);
	fputc('\n', out);
	while (getline(&line, &capacity, in) > 0) {
		if (strncmp(line + strspn(line, " "), "```", 3) == 0)
			fenced = !fenced;
		else if (!fenced)
			fputs(line, out);
	}
	free(line);
	fclose(in);
	fclose(out);
	return text;
}

/* GitHub's rule for anchors: lower case, hyphens for spaces, and no other punctuation. */
static bool heading_matches(const char *heading, const char *anchor)
{
	for (; *heading && *heading != '\n'; heading++) {
		int c = *heading == ' ' ? '-' : tolower((unsigned char)*heading);

		if ((isalnum(c) || c == '-' || c == '_') && c != *anchor++)
			return false;
	}
	return *anchor == '\0';
}

static bool has_anchor(const char *page, const char *anchor)
{
	char *text = read_prose(page);
	bool found = false;

	for (const char *at = text; !found && (at = strstr(at, "\n#")); at++)
		found = heading_matches(at + 1 + strspn(at + 1, "# "), anchor);
	free(text);
	return found;
}

static bool resolves(const char *page, const char *link)
{
	const char *anchor = strchrnul(link, '#');
	char path[PATH_MAX];

	if (strstr(link, "://"))
		return true;
	if (anchor == link)
		return has_anchor(page, anchor + 1);
	snprintf(path, sizeof(path), "%.*s%.*s", (int)(basename(page) - page), page,
		 (int)(anchor - link), link);
	return access(path, R_OK) == 0 && (!*anchor || has_anchor(path, anchor + 1));
}

/* Prints and counts the broken links in the pages that match the pattern. */
static int broken_links(const char *pattern)
{
	int broken = 0;
	glob_t pages;

	ck_assert_int_eq(glob(pattern, GLOB_BRACE, NULL, &pages), 0);
	for (char **page = pages.gl_pathv; *page; page++) {
		char *text = read_prose(*page);
		char link[256];

		for (const char *at = text; (at = strstr(at, "](")); at++) {
			if (sscanf(at, "](%255[^)]", link) == 1 && !resolves(*page, link)) {
				fprintf(stderr, "%s: broken link: %s\n", *page, link);
				broken++;
			}
		}
		free(text);
	}
	globfree(&pages);
	return broken;
}

START_TEST(the_index_lists_every_page)
{
	char *readme = read_prose("README.md");
	char *index = read_prose("docs/README.md");
	char link[PATH_MAX];
	glob_t pages;

	ck_assert_ptr_nonnull(strstr(readme, "](docs/README.md)"));
	ck_assert_ptr_nonnull(strstr(index, "](../CONTRIBUTING.md)"));
	ck_assert_int_eq(glob("docs/*/*.md", 0, NULL, &pages), 0);
	for (char **page = pages.gl_pathv; *page; page++) {
		snprintf(link, sizeof(link), "](%s)", *page + strlen("docs/"));
		ck_assert_msg(strstr(index, link), "docs/README.md does not list %s", *page);
	}
	globfree(&pages);
	free(index);
	free(readme);
}
END_TEST

/* A hash is a word of 7 to 40 hexadecimal digits, with both a letter and a digit. */
static bool has_commit_hash(const char *text)
{
	for (const char *at = text; *at;) {
		size_t n = strspn(at, "0123456789abcdef");

		if (n >= 7 && n <= 40 && !isalnum((unsigned char)at[n]) &&
		    strspn(at, "0123456789") < n && strspn(at, "abcdef") < n)
			return true;
		while (isalnum((unsigned char)*at))
			at++;
		if (*at)
			at++;
	}
	return false;
}

START_TEST(only_the_compatibility_page_names_commits)
{
	glob_t pages;

	ck_assert(has_commit_hash("since `68d249a`."));
	ck_assert(!has_commit_hash("defaced 14085551500 SEP00005e005320"));
	ck_assert_int_eq(glob("{README,docs/*,docs/*/*}.md", GLOB_BRACE, NULL, &pages), 0);
	for (char **page = pages.gl_pathv; *page; page++) {
		char *text = read_prose(*page);

		if (strcmp(*page, "docs/reference/compatibility.md") != 0)
			ck_assert_msg(!has_commit_hash(text), "%s names a commit; give the version",
				      *page);
		free(text);
	}
	globfree(&pages);
	for (size_t i = 0; i < RELEASES; i++)
		ck_assert_msg(
			shell("test $(grep -o $2 docs/reference/compatibility.md | wc -l) = 1",
			      released_commits[i]) == 0,
			"docs/reference/compatibility.md must name %s once", released_commits[i]);
}
END_TEST

START_TEST(the_upgrading_page_is_short)
{
	ck_assert_msg(shell("test $(wc -l <docs/reference/upgrading.md) -lt 150", "") == 0,
		      "keep docs/reference/upgrading.md under 150 lines; move rules to "
		      "reference pages");
}
END_TEST

START_TEST(the_manual_is_short)
{
	ck_assert_msg(shell("test $(wc -l <README.md) -le 100", "") == 0,
		      "keep README.md within 100 lines");
	ck_assert_msg(shell("test $(cat $2 | wc -w) -lt 25000", "docs/tutorials/* docs/guides/*") ==
			      0,
		      "keep the tutorials and guides under 25,000 words");
	ck_assert_msg(shell("test $(cat $2 | wc -w) -le 120000",
			    "docs/*.md docs/tutorials/* docs/guides/* docs/reference/*") == 0,
		      "keep the manual, without its internals, within 120,000 words");
}
END_TEST

START_TEST(ci_takes_the_samples_that_the_manual_sets_as_a_floor)
{
	ck_assert_msg(shell("shares() { sed 's/[$]{[A-Z_]*:-//' \"$@\" | "
			    "grep -oE 'REHOME_TEST_[A-Z0-9_]*SHARE=[0-9]+' | sort; }; "
			    "shares docs/internals/testing.md >$1/floor && test -s $1/floor && "
			    "shares .ci/run scripts/check scripts/steps | diff $1/floor -",
			    "") == 0,
		      "CI's samples differ from the table in docs/internals/testing.md; they may "
		      "only grow");
}
END_TEST

/* Messages and comments name pages. Released SQL and test data cannot be edited. */
START_TEST(the_pages_that_the_source_names_exist)
{
	ck_assert_int_eq(shell("scripts/sources | grep -vE '^tests/|[.]sql$' | "
			       "xargs grep -ohIP '(?<![$])docs/[a-z/-]+[.]md' | sort -u | xargs ls "
			       ">/dev/null",
			       ""),
			 0);
}
END_TEST

START_TEST(links_resolve_in_the_source_tree)
{
	ck_assert_int_eq(broken_links("{.,docs,docs/*}/*.md"), 0);
	ck_assert(!resolves("README.md", "docs/missing.md"));
	ck_assert(!resolves("README.md", "docs/guides/install.md#missing"));
}
END_TEST

START_TEST(links_resolve_in_the_installed_manual)
{
	char pattern[PATH_MAX];

	install();
	ck_assert_int_eq(shell("ln -s $INSTALLED/share $1", ""), 0);
	snprintf(pattern, sizeof(pattern), "%s/share/doc/rehome/{*,*/*}.md", rehome_place);
	ck_assert_int_eq(broken_links(pattern), 0);
	ck_assert(rehome_wrote("share/doc/rehome/README.md", "](index.md)"));
	ck_assert(rehome_wrote("share/doc/rehome/index.md", "](README.md)"));
	ck_assert_int_eq(
		shell("cd $1/share/doc/rehome/guides && "
		      "grep -q \"^cp $INSTALLED/share/rehome/examples/Ivr.java\" "
		      "drill-application.md && "
		      "! grep -rE --exclude=install.md '/usr/share/(rehome|java)|@PREFIX@' .",
		      ""),
		0);
}
END_TEST

START_TEST(a_wrong_tutorial_fails)
{
	static const char *const pages[][2] = {
		{ "```sh\nfalse\ntrue\n```\n", "page.md:1: exit status 1" },
		{ "<!-- exit: 1 -->\n```sh\ntrue\n```\n", "page.md:2: exit status 0" },
		{ "```sh\nseq 2\n```\n```text\n2\n1\n```\n", "page.md:4: the output lacks: 1" },
		{ "```sh\necho a b\n```\n```text\nb ... a\n```\n", "lacks: b ... a" },
		{ "<!-- wait -->\n```sh\ntrue\n```\n", "has no text block" },
		{ "```\ntrue\n```\n", "has no sh block" },
	};

	for (size_t i = 0; i < sizeof(pages) / sizeof(pages[0]); i++) {
		rehome_write("page.md", pages[i][0]);
		ck_assert_int_eq(shell("tests/lib/follow-tutorial $1/page.md $1 >$1/out", ""), 1);
		ck_assert_msg(rehome_wrote("out", pages[i][1]), "expected: %s", pages[i][1]);
	}
}
END_TEST

START_TEST(each_tutorial_works_from_an_installed_copy)
{
	const char *page = tutorials.gl_pathv[_i];

	if (!strcmp(page, "docs/tutorials/sip.md")) {
		sip_client_require("baresip");
		sip_client_require("sipp");
		sip_client_require("tshark");
		network_isolate();
	}
	install();
	ck_assert_msg(
		shell("tests/lib/follow-tutorial $INSTALLED/share/doc/rehome/${2#docs/} $INSTALLED",
		      page) == 0,
		"%s failed", page);
}
END_TEST

int main(int argc, char **argv)
{
	char installed[] = "/tmp/rehome-manual-XXXXXX";
	int status;

	if (glob("docs/{tutorials/*,"
		 "guides/{rehearse-outage,save-cluster,write-test,write-topology}}.md",
		 GLOB_BRACE, NULL, &tutorials) != 0) {
		fputs("no tutorials found; run this test from the top of the source tree\n",
		      stderr);
		return 2;
	}
	struct suite_case cases[] = {
		SUITE_CASE_WITH(each_tutorial_works_from_an_installed_copy, set_up,
				rehome_tear_down),
		SUITE_CASE_WITH(a_wrong_tutorial_fails, set_up, rehome_tear_down),
		SUITE_CASE(the_index_lists_every_page),
		SUITE_CASE(only_the_compatibility_page_names_commits),
		SUITE_CASE(the_upgrading_page_is_short),
		SUITE_CASE(the_manual_is_short),
		SUITE_CASE_WITH(ci_takes_the_samples_that_the_manual_sets_as_a_floor, rehome_set_up,
				rehome_tear_down),
		SUITE_CASE(the_pages_that_the_source_names_exist),
		SUITE_CASE(links_resolve_in_the_source_tree),
		SUITE_CASE_WITH(links_resolve_in_the_installed_manual, set_up, rehome_tear_down),
	};

	cases[0].loop_to = (int)tutorials.gl_pathc;
	if (!mkdtemp(installed) || setenv("INSTALLED", installed, 1))
		return 2;
	status = suite_main(argc, argv, "e2e/test_manual", cases, sizeof(cases) / sizeof(cases[0]));
	return system("rm -rf \"$INSTALLED\"") ? 2 : status;
}
