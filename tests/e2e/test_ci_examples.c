/* The pipelines of docs/examples work as they stand: they are read, and the commands in them are run
 * as their runners would, each scenario of a small folder. */
#include "tests/lib/rehome.h"
#include "tests/lib/suite.h"

#include <ctype.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <sys/wait.h>
#include <unistd.h>

#define COMMANDS_MAX 12

static char text[1 << 16];
static char commands[COMMANDS_MAX][2000];
static size_t commands_n;

static void read_example(const char *name)
{
	char path[100];
	size_t n;
	FILE *f;

	snprintf(path, sizeof(path), "docs/examples/%s", name);
	f = fopen(path, "re");
	ck_assert_msg(f != NULL, "%s is missing", path);
	n = fread(text, 1, sizeof(text) - 1, f);
	text[n] = '\0';
	fclose(f);
}

static size_t indent_of(const char *line)
{
	return strspn(line, " ");
}

/* A block scalar: the lines below that are further in than its key. */
static const char *read_block(const char *line, size_t indent, char *command, size_t size)
{
	size_t n = 0;

	while (*line && (indent_of(line) > indent || *line == '\n')) {
		size_t len = strcspn(line, "\n") + 1;
		size_t in = indent_of(line);

		n += (size_t)snprintf(command + n, size - n, "%.*s", (int)(len - in), line + in);
		ck_assert_uint_lt(n, size);
		line += len;
	}
	return line;
}

/* All commands: values of `run`, elements of `script` and `before_script`. */
static void find_commands(void)
{
	size_t script = 0; /* the indent of the list that holds them; 0 = in none */

	commands_n = 0;
	for (const char *line = text; *line;) {
		size_t indent = indent_of(line);
		size_t len = strcspn(line, "\n");
		const char *at = line + indent;
		const char *value = NULL;

		ck_assert_msg(!memchr(line, '\t', len), "a tab: %.*s", (int)len, line);
		if (script && len && indent < script)
			script = 0;
		if (!strncmp(at, "script:", 7) || !strncmp(at, "before_script:", 14))
			script = indent + 2;
		else if (!strncmp(at, "run: ", 5))
			value = at + 5;
		else if (script && !strncmp(at, "- ", 2))
			value = at + 2;
		line += len + (line[len] == '\n');
		if (!value)
			continue;
		ck_assert_uint_lt(commands_n, COMMANDS_MAX);
		if (*value == '|')
			line = read_block(line, indent, commands[commands_n++],
					  sizeof(commands[0]));
		else
			snprintf(commands[commands_n++], sizeof(commands[0]), "%.*s",
				 (int)strcspn(value, "\n"), value);
	}
}

/* A user's repository with four scenarios, one of which may fail. */
static void check_out(bool one_fails)
{
	static const char *const scenarios[] = { "first", "basic-call", "group-order",
						 "kill-callmanager" };
	char line[5 * PATH_MAX];

	snprintf(line, sizeof(line), "mkdir -p %s/w/s %s/bin && ln -s %s %s/bin", rehome_place,
		 rehome_place, rehome_program, rehome_place);
	ck_assert_int_eq(system(line), 0);
	for (size_t i = 0; i < 4; i++) {
		snprintf(line, sizeof(line), "cp sim/scenarios/%s.lua %s/w/s/%zu-%s.lua",
			 scenarios[i], rehome_place, i, scenarios[i]);
		ck_assert_int_eq(system(line), 0);
	}
	/* By what came: however loaded the machine is, that is a failure, and no unknown. */
	if (one_fails)
		rehome_write("w/s/0-first.lua", "local c = cluster 'three-nodes'\n"
						"local m = mark()\nc:kill('ccm1', 'callmanager')\n"
						"never(c, 'SDLLinkOOS', { NodeID = 'ccm2' }, "
						"within '20s', from(m), clause 'CMF-12')\n");
}

/* One command by the shell that the runner has; its exit status. */
static int shell(const char *command)
{
	char path[200], line[400];
	FILE *f;
	int status;

	snprintf(path, sizeof(path), "%s/command", rehome_place);
	f = fopen(path, "we");
	ck_assert_ptr_nonnull(f);
	fputs(command, f);
	fclose(f);
	snprintf(line, sizeof(line),
		 "cd %s/w && PATH=$PWD/../bin:$PATH bash -e -o pipefail %s >%s/said 2>&1",
		 rehome_place, path, rehome_place);
	status = system(line);
	return WEXITSTATUS(status);
}

static bool in_file(const char *name, const char *what)
{
	static char held[1 << 18];
	char path[300];
	size_t n;
	FILE *f;

	snprintf(path, sizeof(path), "%s/%s", rehome_place, name);
	f = fopen(path, "re");
	ck_assert_msg(f != NULL, "%s is missing", path);
	n = fread(held, 1, sizeof(held) - 1, f);
	held[n] = '\0';
	fclose(f);
	return strstr(held, what) != NULL;
}

/* The step that installs Rehome needs root and a network. The existing build is used instead. */
static bool builds(const char *command)
{
	return strstr(command, "scripts/build") != NULL;
}

START_TEST(both_pipelines_are_yaml)
{
	ck_assert_int_eq(system("python3 -c 'import yaml, glob\n"
				"for f in glob.glob(\"docs/examples/*.yml\"):\n"
				"    assert isinstance(yaml.safe_load(open(f)), dict), f'"),
			 0);
}
END_TEST

START_TEST(the_development_container_installs_and_builds)
{
	ck_assert_int_eq(system("python3 -c 'import json\n"
				"c = json.load(open(\".devcontainer/devcontainer.json\"))\n"
				"words = c[\"postCreateCommand\"].split()\n"
				"assert c[\"remoteUser\"] == \"root\" and words[:3] == "
				"[\"scripts/setup\", \"&&\", \"make\"]'"),
			 0);
}
END_TEST

START_TEST(each_step_for_github_does_what_it_says)
{
	unsigned runs = 0;

	check_out(false);
	read_example("github-actions.yml");
	ck_assert_ptr_nonnull(strstr(text, "shard: [1]"));
	/* e2e/test_secrets shows that no other file of a bundle has a password. */
	ck_assert(strstr(text, " !rehome-report/**/*.lua\n") &&
		  strstr(text, " !rehome-report/**/*.db\n"));
	ck_assert_ptr_nonnull(strstr(text, "SHARD: ${{ matrix.shard }}/${{ strategy.job-total }}"));
	ck_assert_ptr_nonnull(strstr(text, "SCENARIOS: scenarios\n"));
	find_commands();
	ck_assert_uint_eq(commands_n, 3);
	setenv("SHARD", "2/4", 1);
	setenv("SCENARIOS", "s", 1);
	setenv("GITHUB_STEP_SUMMARY", "summary.md", 1);
	for (size_t i = 0; i < commands_n; i++) {
		if (builds(commands[i]))
			continue;
		runs += strstr(commands[i], "rehome run --challenge") != NULL;
		ck_assert_msg(shell(commands[i]) == 0, "%s", commands[i]);
	}
	ck_assert_uint_eq(runs, 2);
	ck_assert(in_file("w/junit-virtual.xml", "tests=\"1\" failures=\"0\" errors=\"0\""));
	ck_assert(in_file("w/junit-virtual.xml", "name=\"s/1-basic-call.lua\""));
	ck_assert(in_file("w/junit-real.xml", "tests=\"1\" failures=\"0\" errors=\"0\""));
	ck_assert(in_file("w/summary.md", "simulation backend: 1 passed"));
	ck_assert(in_file("w/summary.md", "real-time backend: 1 passed"));
}
END_TEST

START_TEST(a_failure_on_github_ends_the_step_and_is_drawn_in_the_summary)
{
	check_out(true);
	read_example("github-actions.yml");
	find_commands();
	setenv("SHARD", "1/4", 1);
	setenv("SCENARIOS", "s", 1);
	setenv("GITHUB_STEP_SUMMARY", "summary.md", 1);
	ck_assert_int_eq(shell(commands[1]), 1);
	ck_assert(in_file("w/junit-virtual.xml", "failures=\"1\""));
	ck_assert(in_file("w/summary.md", "```mermaid\nsequenceDiagram\n"));
	ck_assert(in_file("w/summary.md", "CMF-12: violated: never alarms: SDLLinkOOS"));
}
END_TEST

START_TEST(each_line_for_gitlab_does_what_it_says_and_one_failure_is_the_job_s)
{
	static char script[sizeof(commands)];

	check_out(true);
	read_example("gitlab-ci.yml");
	ck_assert_ptr_nonnull(strstr(text, "junit: junit-*.xml"));
	ck_assert_ptr_nonnull(strstr(text, "exclude:\n      - rehome-report/**/*.lua\n"
					   "      - rehome-report/**/*.db\n"));
	find_commands();
	ck_assert_uint_eq(commands_n, 5);
	setenv("CI_NODE_INDEX", "1", 1);
	setenv("CI_NODE_TOTAL", "4", 1);
	setenv("SCENARIOS", "s", 1);
	/* A job's lines are one script. */
	for (size_t i = 0; i < commands_n; i++)
		if (!builds(commands[i])) {
			strcat(script, commands[i]);
			strcat(script, "\n");
		}
	ck_assert_int_eq(shell(script), 1);
	ck_assert(in_file("w/junit-virtual.xml", "failures=\"1\""));
	ck_assert(in_file("w/junit-real.xml", "tests=\"1\""));
	ck_assert(in_file("w/summary.md", "real-time backend: "));
}
END_TEST

int main(int argc, char **argv)
{
	const struct suite_case cases[] = {
		SUITE_CASE(both_pipelines_are_yaml),
		SUITE_CASE(the_development_container_installs_and_builds),
		SUITE_CASE_WITH(each_step_for_github_does_what_it_says, rehome_set_up,
				rehome_tear_down),
		SUITE_CASE_WITH(a_failure_on_github_ends_the_step_and_is_drawn_in_the_summary,
				rehome_set_up, rehome_tear_down),
		SUITE_CASE_WITH(each_line_for_gitlab_does_what_it_says_and_one_failure_is_the_job_s,
				rehome_set_up, rehome_tear_down),
	};

	return suite_main(argc, argv, "e2e/test_ci_examples", cases,
			  sizeof(cases) / sizeof(cases[0]));
}
