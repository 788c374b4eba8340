/* Transcripts: command lines with what comes of them; and what rehome new makes. */
#include "tests/lib/rehome.h"
#include "tests/lib/suite.h"

#include <glob.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

static char path[200];
static char text[1 << 16];

static void set_up(void)
{
	rehome_set_up();
	snprintf(path, sizeof(path), "%s/a.transcript", rehome_place);
}

static void write_it(const char *content)
{
	FILE *f = fopen(path, "w");

	ck_assert_ptr_nonnull(f);
	fputs(content, f);
	fclose(f);
}

static const char *read_it(void)
{
	FILE *f = fopen(path, "r");
	size_t n;

	ck_assert_ptr_nonnull(f);
	n = fread(text, 1, sizeof(text) - 1, f);
	text[n] = '\0';
	fclose(f);
	return text;
}

static int run_it(const char *options)
{
	return rehome_run("run %s --host=virtual --no-report %s", path, options);
}

START_TEST(what_comes_of_each_line_is_written_below_it_and_compared_from_then_on)
{
	char *found;

	write_it("# A call.\n> cluster three-nodes\n\n"
		 "> phone SEP000000000001 call 1002\n> settle\n  this is old\n"
		 "> phone SEP000000000002 answer\n> advance 2s\n");
	ck_assert_int_eq(run_it(""), 1);
	rehome_says("a.transcript:5: the output differs");
	rehome_says("expected:   this is old");
	ck_assert_int_eq(run_it("--rewrite"), 0);
	ck_assert_ptr_null(strstr(rehome_output, "has no expectations"));
	read_it();
	ck_assert_ptr_eq(strstr(text, "# A call.\n> cluster three-nodes\n\n> phone"), text);
	ck_assert_ptr_null(strstr(text, "this is old"));
	ck_assert_ptr_nonnull(strstr(text, "s  SEP000000000002  StationCallState state=RingIn"));
	ck_assert_ptr_nonnull(strstr(text, "s  SEP000000000001  StationCallState state=Connected"));
	ck_assert_int_eq(run_it(""), 0);
	/* A line too few, and one too many. */
	found = strstr(text, "  0.");
	*strchr(found, '\n') = '\0';
	write_it(text);
	ck_assert_int_eq(run_it(""), 1);
	rehome_says("expected:   (no further line)\n");
	write_it("> cluster three-nodes\n  something\n");
	ck_assert_int_eq(run_it(""), 1);
	rehome_says("actual:     (no further line)\n");
}
END_TEST

START_TEST(json_output_may_only_have_more_keys)
{
	static const struct {
		const char *expected;
		int status;
	} cases[] = {
		{ "{\"effects\": [{\"fault\": \"kill ccm3\"}]}", 0 },
		{ "{\r\n  \"effects\": [{}]\r\n  } \r", 0 },
		{ "{\"effects\": [{\"fault\": \"kill ccm2\"}]}", 1 },
		{ "{\"effects\": [{\"cause\": null}]}", 1 },
		{ "{\"effects\": []}", 1 },
		{ "{\"effects\": [{}, {}]}", 1 },
		{ "{\"effects\": {}}", 1 },
		{ "{} and more", 1 },
		{ "{}\n  {}", 1 },
	};

	for (size_t i = 0; i < sizeof(cases) / sizeof(*cases); i++) {
		snprintf(text, sizeof(text),
			 "> cluster three-nodes\n> kill ccm3\n> status --effects --json\n  %s\n",
			 cases[i].expected);
		write_it(text);
		ck_assert_msg(run_it("") == cases[i].status, "%s\n%s", text, rehome_output);
	}
}
END_TEST

START_TEST(a_new_key_is_noted_and_not_blamed_for_a_wrong_value)
{
	write_it("> cluster three-nodes\n> kill ccm3\n> status --effects --json\n  {}\n");
	ck_assert_int_eq(run_it("--strict"), 0);
	ck_assert_msg(strstr(rehome_output, ":3: note: keys that the transcript lacks"), "%s",
		      rehome_output);
	write_it("> cluster three-nodes\n> kill ccm3\n> status --effects --json\n"
		 "  {\"effects\": [{\"fault\": \"kill ccm2\"}]}\n");
	ck_assert_int_eq(run_it(""), 1);
	ck_assert_msg(strstr(rehome_output, "actual:         \"fault\": \"kill ccm3\""), "%s",
		      rehome_output);
}
END_TEST

START_TEST(the_transcript_of_the_manual_passes_as_it_stands)
{
	FILE *f = fopen("docs/reference/transcripts.md", "re");
	FILE *to = fopen(path, "we");
	char line[400];
	bool in = false;

	ck_assert(f && to);
	while (fgets(line, sizeof(line), f) && !(in && line[0] == '\n')) {
		in = in || !strcmp(line, "    # An application opens a port.\n");
		if (in)
			fputs(line + 4, to);
	}
	fclose(f);
	fclose(to);
	ck_assert_ptr_nonnull(strstr(read_it(), "\n> cluster three-nodes\n"));
	ck_assert_msg(run_it("") == 0, "%s", rehome_output);
}
END_TEST

START_TEST(what_a_verb_shows_and_refuses_is_part_of_it)
{
	write_it("> cluster three-nodes\n> status\n> start-app ivr\n> app ivr close CTIP_6001\n");
	ck_assert_int_eq(run_it("--rewrite"), 0);
	read_it();
	ck_assert_ptr_nonnull(strstr(text, "  ccm1:callmanager  ready"));
	ck_assert_ptr_nonnull(strstr(text, "  error: ivr close: DEVICE_NOT_OPEN"));
	ck_assert_int_eq(run_it(""), 0);
}
END_TEST

START_TEST(a_transcript_is_checked_before_anything_starts)
{
	static const struct {
		const char *content, *says;
	} wrong[] = {
		{ "> kill ccm1\n", "a.transcript:1: there is no cluster yet" },
		{ "> cluster three-nods\n", "a.transcript:1: there is no topology 'three-nods'" },
		{ "> cluster three-nodes\n> kil ccm1\n", "did you mean 'kill'?" },
		{ "> cluster three-nodes\n\n> kill ccm9\n",
		  "    3 | > kill ccm9\n      |        ^^^^" },
		{ "> cluster three-nodes\n> phone SEP9 call 1\n", "there is no phone 'SEP9'" },
		{ "> cluster three-nodes\n> phone 6001 answer\n", "CTIP_6001 is a CTI port" },
		{ "> cluster three-nodes\n> app x close CTIP_6001\n",
		  "there is no application 'x'" },
		{ "> cluster three-nodes\n> up\n", "up cannot be used in a transcript" },
		{ "> cluster three-nodes\n> settle soon\n", "settle: write a time" },
		{ "> cluster three-nodes\n>\n", "expected a command" },
		{ "> cluster three-nodes\n> phone 'SEP\n", "a.transcript:2: " },
		{ "> format 99\n> cluster three-nodes\n",
		  "a.transcript:1: transcripts have only one format; delete this line" },
		{ "> format\n", "a.transcript:1: transcripts have only one format" },
		{ "> format 2 2\n", "transcripts have only one format" },
	};

	for (size_t i = 0; i < sizeof(wrong) / sizeof(wrong[0]); i++) {
		write_it(wrong[i].content);
		ck_assert_msg(run_it("--rewrite") == 2, "%s", wrong[i].content);
		rehome_says(wrong[i].says);
		ck_assert_str_eq(read_it(), wrong[i].content);
	}
	write_it("> cluster three-nodes\n");
	ck_assert_int_eq(rehome_run("run %s --host=real", path), 2);
	rehome_says("transcripts require --host=virtual");
}
END_TEST

START_TEST(a_transcript_sees_what_a_user_sees)
{
	static const char *const seen[] = {
		"7 of 7 programs ready",
		"SEP000000000001 has been registered on ccm1 since",
		"Cisco RIS Data Collector[STARTED]",
		"error: thaw ccm1: no program is in the required state; see 'rehome status'",
		"valid choices: front-desk, hotline",
		"note: the call failed with reorder tone",
		"2|524289", /* each node has its own range of call IDs */
	};

	write_it("> cluster three-nodes\n> status\n> why 1001\n"
		 "> platform ccm1 'utils service list'\n> thaw ccm1\n"
		 "> start-app y --user ivr --kind ivr --config nothing\n"
		 "> kill ccm1\n> settle\n> phone 1001 call 9\n> why 1001\n");
	ck_assert_int_eq(run_it("--rewrite"), 0);
	read_it();
	for (size_t i = 0; i < sizeof(seen) / sizeof(seen[0]); i++)
		ck_assert_msg(strstr(text, seen[i]), "%s is missing", seen[i]);
}
END_TEST

START_TEST(a_transcript_of_0_5_0_fails_with_the_upgrade_step_and_passes_after_it)
{
	static const char *const names[] = { "old-format-1", "format-2", "new" };

	for (size_t i = 0; i < sizeof(names) / sizeof(names[0]); i++) {
		snprintf(path, sizeof(path), "tests/compat/fdede43e/%s.transcript", names[i]);
		read_it();
		snprintf(path, sizeof(path), "%s/a.transcript", rehome_place);
		write_it(text);
		ck_assert_int_eq(run_it(""), 1);
		rehome_says("use --rewrite to accept it or to upgrade an old transcript");
		ck_assert_int_eq(run_it("--rewrite"), 0);
		ck_assert_ptr_null(strstr(read_it(), "> format"));
		ck_assert_int_eq(run_it(""), 0);
	}
}
END_TEST

#define OPENED                                                                                     \
	"> cluster three-nodes\n> start-app ivr --ctimanagers ccm1\n> settle\n"                    \
	"  2.0 s  ivr  ProviderInService node=1\n"                                                 \
	"  1.1 s  ivr  ProviderOpenCompleted node=1\n"                                             \
	"  1.1 s  ivr  Response result=SUCCESS heartbeat_s=30 capabilities=0 strict=true\n"

START_TEST(the_format_line_has_no_effect_and_rewrite_removes_it_but_keeps_crlf)
{
	write_it("\xef\xbb\xbf>  format\t2 \t\r\n" OPENED);
	ck_assert_msg(run_it("") == 0, "%s", rehome_output);
	ck_assert_int_eq(run_it("--rewrite"), 0);
	ck_assert_ptr_eq(strstr(read_it(), "> cluster three-nodes\r\n"), text);
	ck_assert_ptr_nonnull(strstr(text, "ProviderInService node=1\r\n"));
}
END_TEST

START_TEST(stored_data_that_looks_like_a_time_is_compared_exactly)
{
	write_it("> cluster three-nodes\n"
		 "> platform ccm1 \"run sql select first 1 5 || ' ms' as delay from device\"\n");
	ck_assert_int_eq(run_it("--rewrite"), 0);
	ck_assert_int_eq(run_it(""), 0);
	*strstr(strstr(read_it(), "\n  delay"), "5 ms") = '6';
	write_it(text);
	ck_assert_int_eq(run_it(""), 1);
	rehome_says("expected:   6 ms");
}
END_TEST

START_TEST(expected_output_after_a_comment_is_compared)
{
	write_it("> cluster three-nodes\n# Nothing happens.\n  but this is expected\n");
	ck_assert_int_eq(run_it(""), 1);
	rehome_says("expected:   but this is expected");
}
END_TEST

/* Both kinds for a topology, into the place. */
static void make_new(const char *topology)
{
	ck_assert_int_eq(
		rehome_run("new scenario %s/%s --topology %s", rehome_place, topology, topology),
		0);
	ck_assert_msg(rehome_run("run %s/%s.lua --no-report", rehome_place, topology) == 0,
		      "%s: %s", topology, rehome_output);
	ck_assert_int_eq(
		rehome_run("new transcript %s/%s --topology %s", rehome_place, topology, topology),
		0);
	for (int again = 0; again < 2; again++)
		ck_assert_msg(rehome_run("run %s/%s.transcript --no-report%s", rehome_place,
					 topology, again ? "" : " --rewrite") == 0,
			      "%s: %s", topology, rehome_output);
}

START_TEST(what_new_makes_runs_whatever_the_cluster)
{
	glob_t found;

	ck_assert_int_eq(glob("sim/topologies/*.lua", 0, NULL, &found), 0);
	for (size_t i = 0; i < found.gl_pathc; i++) {
		char name[100];

		ck_assert_int_eq(sscanf(found.gl_pathv[i], "sim/topologies/%99[^.]", name), 1);
		make_new(name);
	}
	globfree(&found);
}
END_TEST

START_TEST(new_leaves_what_is_there_and_refuses_what_it_does_not_know)
{
	ck_assert_int_eq(rehome_run("new scenario %s/s0", rehome_place), 0);
	ck_assert_int_eq(rehome_run("new scenario %s/s0", rehome_place), 2);
	rehome_says("File exists");
	ck_assert_int_eq(rehome_run("new scenario %s/none --topology nowhere", rehome_place), 2);
	ck_assert_int_eq(rehome_run("new poem %s/p", rehome_place), 2);
	rehome_says("valid choices: lesson, scenario, topology, transcript");
}
END_TEST

START_TEST(a_new_topology_passes_the_audit)
{
	ck_assert_int_eq(rehome_run("new topology %s/lab", rehome_place), 0);
	ck_assert_int_eq(rehome_run("audit %s/lab.lua --no-report", rehome_place), 0);
	rehome_says("No findings");
	rehome_says("\u25d0 Local");
	ck_assert_int_eq(rehome_run("admin create %s/lab.db --topology company", rehome_place), 0);
	ck_assert_int_eq(
		rehome_run("new topology %s/copy --topology %s/lab.db", rehome_place, rehome_place),
		2);
	rehome_says("is a database");
}
END_TEST

START_TEST(a_command_with_too_many_words_is_refused)
{
	rehome_write(
		"a.transcript",
		"> cluster three-nodes\n"
		"> sql select 1 + 1 + 1 + 1 + 1 + 1 + 1 + 1 + 1 + 1 + 1 + 1 + 1 + 1 + 1 + 1\n");
	ck_assert_int_eq(rehome_run("run %s/a.transcript --no-report", rehome_place), 2);
	rehome_says("too many words; the limit is 32");
}
END_TEST

START_TEST(what_new_makes_passes_on_real_programs)
{
	ck_assert_int_eq(rehome_run("new scenario %s/real", rehome_place), 0);
	ck_assert_msg(rehome_run("run %s/real.lua --host=real --retry-unknown 3 --no-report",
				 rehome_place) == 0,
		      "%s", rehome_output);
}
END_TEST

#define CASE(t) SUITE_CASE_WITH(t, set_up, rehome_tear_down)

int main(int argc, char **argv)
{
	const struct suite_case cases[] = {
		CASE(what_comes_of_each_line_is_written_below_it_and_compared_from_then_on),
		CASE(json_output_may_only_have_more_keys),
		CASE(a_new_key_is_noted_and_not_blamed_for_a_wrong_value),
		CASE(the_transcript_of_the_manual_passes_as_it_stands),
		CASE(what_a_verb_shows_and_refuses_is_part_of_it),
		CASE(a_transcript_is_checked_before_anything_starts),
		CASE(a_transcript_sees_what_a_user_sees),
		CASE(a_transcript_of_0_5_0_fails_with_the_upgrade_step_and_passes_after_it),
		CASE(the_format_line_has_no_effect_and_rewrite_removes_it_but_keeps_crlf),
		CASE(stored_data_that_looks_like_a_time_is_compared_exactly),
		CASE(expected_output_after_a_comment_is_compared),
		CASE(a_command_with_too_many_words_is_refused),
		SUITE_STRESS(what_new_makes_runs_whatever_the_cluster, set_up, rehome_tear_down),
		CASE(new_leaves_what_is_there_and_refuses_what_it_does_not_know),
		CASE(a_new_topology_passes_the_audit),
		CASE(what_new_makes_passes_on_real_programs),
	};

	return suite_main(argc, argv, "e2e/test_transcripts", cases,
			  sizeof(cases) / sizeof(cases[0]));
}
