/* A cluster that a failed run leaves standing (--keep): to be asked at a prompt, or by the command. */
#include "tests/lib/rehome.h"
#include "tests/lib/suite.h"
#include "tests/lib/terminal.h"

#include <stdio.h>
#include <string.h>
#include <sys/wait.h>
#include <unistd.h>

#define HEAD                                                                                       \
	"local c = cluster 'three-nodes'\n"                                                        \
	"local ivr = c:app('ivr', { user = 'ivr', ctimanagers = { 'ccm1', 'ccm2' } })\n"           \
	"ivr:open 'CTIRP_5000'\n"

START_TEST(a_failed_virtual_cluster_is_kept_for_verbs_at_a_prompt)
{
	char path[300];

	rehome_write(
		"wrong.lua", HEAD
		"c:kill('ccm1', 'callmanager')\n"
		"expect(ivr, 'DeviceInService', { node = 'ccm3' }, within '5s', from(mark()))\n");
	rehome_write(
		"lines",
		"status\nadvance 2s\nstart ccm1:callmanager\nadvance nothing\nfrob\n"
		"status\nrehome admin add translation 4999 --calledpartytransformationmask 1002\n"
		"advance 1s\nwhy 4999 --from 1001\nquit\n");
	snprintf(path, sizeof(path), "%s/lines", rehome_place);
	rehome_in = path;
	ck_assert_int_eq(
		rehome_run("run %s/wrong.lua --keep --report %s/r", rehome_place, rehome_place), 1);
	rehome_in = NULL;
	rehome_says("the cluster is paused at 6.1");
	rehome_says("ccm1:callmanager  down");
	rehome_says("\n8.1");
	rehome_says("The cluster is ready after ");
	rehome_says("advance: time 'nothing' is not a time");
	rehome_says("there is no command 'frob'");
	rehome_says("ccm1:callmanager  ready");
	rehome_says("from 1001 to 4999 would be offered to 1002");
	rehome_says("verdict: failed");
}
END_TEST

START_TEST(at_a_terminal_the_prompt_of_a_kept_cluster_is_left_alone)
{
	char path[300];
	char *const argv[] = { rehome_program, "run", path, "--keep", "--no-report", NULL };
	struct terminal t;
	ssize_t got;
	int status;

	rehome_write("fails.lua", HEAD "assert(false)\n");
	snprintf(path, sizeof(path), "%s/fails.lua", rehome_place);
	terminal_start(&t, argv);
	terminal_shows(&t, "virtual> ");
	terminal_type(&t, "advance 30m\nquit\n"); /* long enough for what runs to be shown again */
	while ((got = read(t.fd, t.shown, sizeof(t.shown) - 1)) > 0) {
		t.shown[got] = '\0';
		ck_assert_msg(!strstr(t.shown, "\033[2K"), "it writes over the prompt:\n%s",
			      t.shown);
	}
	ck_assert_int_eq(waitpid(t.pid, &status, 0), t.pid);
	ck_assert(WIFEXITED(status) && WEXITSTATUS(status) == 1);
	close(t.fd);
}
END_TEST

START_TEST(a_failed_real_cluster_is_kept_up_until_it_is_taken_down)
{
	char name[64] = "";
	char *at;

	/* What comes and should not have is a failure however busy the machine is. */
	rehome_write("never.lua", HEAD "expect(ivr, 'DeviceInService', within '60s')\n"
				       "c:kill('ccm1', 'callmanager')\n"
				       "never(ivr, 'DeviceOutOfService', within '60s')\n");
	ck_assert_int_eq(rehome_run("run %s/never.lua --host=real --keep --report %s/r",
				    rehome_place, rehome_place),
			 1);
	at = strstr(rehome_output, "the cluster stays up: rehome --cluster ");
	ck_assert_msg(at != NULL, "%s", rehome_output);
	ck_assert_int_eq(sscanf(at, "the cluster stays up: rehome --cluster %63s", name), 1);
	ck_assert_int_eq(rehome_run("--cluster %s status", name), 0);
	rehome_says("ccm2:callmanager");
	ck_assert_int_eq(rehome_run("--cluster %s start ccm1:callmanager", name), 0);
	ck_assert_int_eq(rehome_run("--cluster %s down", name), 0);
	ck_assert_int_eq(rehome_run("--cluster %s status", name), 2);
}
END_TEST

int main(int argc, char **argv)
{
	const struct suite_case cases[] = {
#define CASE(t) SUITE_CASE_WITH(t, rehome_set_up, rehome_tear_down)
		CASE(a_failed_virtual_cluster_is_kept_for_verbs_at_a_prompt),
		CASE(at_a_terminal_the_prompt_of_a_kept_cluster_is_left_alone),
		CASE(a_failed_real_cluster_is_kept_up_until_it_is_taken_down),
	};

	return suite_main(argc, argv, "e2e/test_kept", cases, sizeof(cases) / sizeof(cases[0]));
}
