/* The skipping clock with real programs. tests/proc/test_clock_library.c tests each kind of wait. */
#include "sim/clock/clock.h"
#include "tests/lib/rehome.h"
#include "tests/lib/suite.h"

#include <arpa/inet.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#define COUNT(array) (sizeof(array) / sizeof((array)[0]))
#define RUN	     "run s.lua --host=real --allow-spawn "
#define DRILL	     "drill --user ivr --call 6001 "

static constexpr int64_t SECOND = 1'000'000'000;

static void set_up(void)
{
	char path[PATH_MAX];

	rehome_set_up();
	ck_assert_ptr_nonnull(realpath("tests/e2e/clock", path));
	setenv("SCRIPTS", path, 1);
	ck_assert_int_eq(chdir(rehome_place), 0);
}

/* Returns the real time that it took. */
static int64_t runs(int status, const char *words, const char *says)
{
	const int64_t began_ns = sim_clock_real_ns();

	ck_assert_msg(rehome_run("%s", words) == status, "%s: %.3000s", words, rehome_output);
	rehome_says(says);
	return sim_clock_real_ns() - began_ns;
}

static void write_scenario(const char *spawn, const char *then)
{
	char text[1000];

	snprintf(text, sizeof(text),
		 "local c = cluster 'one-ctimanager'\n"
		 "local x = c:spawn { name = 'x', user = 'ivr', wait = false, %s }\n%s\n",
		 spawn, then);
	rehome_write("s.lua", text);
}

/* A shell command in the background, whose first line of output is its process id. */
struct background {
	FILE *output;
	pid_t pid;
};

static struct background start(const char *command)
{
	char line[PATH_MAX + 200];
	struct background b;

	snprintf(line, sizeof(line), "echo $$; exec %s 2>&1", command);
	b.output = popen(line, "re");
	ck_assert_ptr_nonnull(fgets(line, sizeof(line), b.output));
	b.pid = (pid_t)strtol(line, nullptr, 10);
	return b;
}

/* Puts its next line into rehome_output. */
static void read_line(struct background *b)
{
	ck_assert_ptr_nonnull(fgets(rehome_output, REHOME_OUTPUT, b->output));
}

static void stop(struct background *b)
{
	kill(b->pid, SIGTERM);
	while (fgetc(b->output) != EOF)
		;
	pclose(b->output);
}

START_TEST(invalid_rates_are_input_errors)
{
	write_scenario("cmd = 'true'", "");
	runs(2, "run s.lua --clock-rate 10", "requires --host=real");
	runs(2, RUN "--clock-rate 0", "must be 1 to 1000000");
	runs(2, DRILL "--clock-rate 2.5 -- x", "2.5");
}
END_TEST

START_TEST(an_application_sees_the_skipped_time_and_keeps_its_own_preload)
{
	write_scenario("cmd = { 'sh', '-c', 'echo $LD_PRELOAD; a=$(date +%s); sleep 200; "
		       "echo slept $((($(date +%s) - a) / 100)) hundred; exec sleep 999' }, "
		       "env = { LD_PRELOAD = 'libm.so.6' }",
		       "advance '5m' assert(true)");
	runs(0, RUN "--timeout 199s", "verdict: passed");
	ck_assert(rehome_wrote("rehome-report/s-real-1/logs/app-x.log", "libm.so.6:/"));
	ck_assert(rehome_wrote("rehome-report/s-real-1/logs/app-x.log", "slept 2 hundred"));
}
END_TEST

START_TEST(an_application_with_a_sanitizer_follows)
{
	rehome_write("sleeper.c",
		     "#include <stdio.h>\n#include <unistd.h>\n"
		     "int main(void) { sleep(200); dprintf(1, \"woke\"); return pause(); }\n");
	ck_assert_int_eq(system("${CC:-gcc} -fsanitize=address -o sleeper sleeper.c"), 0);
	write_scenario("cmd = { './sleeper' }", "advance '5m' assert(true)");
	runs(0, RUN "--timeout 199s", "verdict: passed");
	ck_assert(rehome_wrote("rehome-report/s-real-1/logs/app-x.log", "woke"));
}
END_TEST

START_TEST(a_rate_limits_the_skips_and_results_record_it)
{
	write_scenario("cmd = { 'sleep', '999' }", "advance '100s' assert(true)");
	ck_assert_int_ge(runs(0, RUN "--clock-rate 100 --timeout 99s --json --junit out.xml",
			      "\"clock_rate\":100"),
			 SECOND * 9 / 10);
	rehome_says("--seed 1 --clock-rate 100 --allow-spawn");
	ck_assert(rehome_wrote("out.xml", "name=\"clock_rate\" value=\"100\""));
	write_scenario("cmd = { 'sh', '-c', 'echo \"<$REHOME_CLOCK>\"; exec sleep 999' }",
		       "advance '2s' assert(true)");
	ck_assert_int_ge(runs(0, RUN "--clock-rate 1", "verdict: passed"), 2 * SECOND);
	ck_assert(rehome_wrote("rehome-report/s-real-1/logs/app-x.log", "<>"));
}
END_TEST

static const char idle[] = "#include <unistd.h>\n"
			   "#ifdef GO\n"
			   "_Alignas(16) char header[] = \"\\xff Go buildinf:\";\n"
			   "#endif\n"
			   "int main(void) { return pause(); }\n";

static const struct {
	const char *flags; /* with which idle.c is compiled */
	const char *command, *why;
} obstacles[] = {
	{ "-static", "./idle", "idle is statically linked" },
	{ "-DGO", "./idle; exit", "idle is a Go program" },
	{ nullptr, "env -i /bin/sleep 999", "sleep was started without LD_PRELOAD" },
};

START_TEST(a_program_that_cannot_follow_keeps_real_speed_and_is_named)
{
	char text[PATH_MAX + 100];

	if (obstacles[_i].flags) {
		rehome_write("idle.c", idle);
		snprintf(text, sizeof(text), "${CC:-gcc} %s -o idle idle.c", obstacles[_i].flags);
		ck_assert_int_eq(system(text), 0);
	}
	snprintf(text, sizeof(text), "cmd = { 'sh', '-c', '%s' }", obstacles[_i].command);
	write_scenario(text, "advance '60m' assert(true)");
	snprintf(text, sizeof(text), "%s " RUN "--no-report", rehome_program);

	struct background run = start(text);

	do
		read_line(&run);
	while (!rehome_said("cannot skip"));
	stop(&run);
	rehome_says(obstacles[_i].why);
	rehome_says("can take 60 min. --speed N shortens");
	ck_assert_int_eq(rehome_servers(), 0);
}
END_TEST

/* The server thinks, and pauses in the middle of its answer. Each timeout is far longer. The
 * run would miss its own if logging kept real speed. */
START_TEST(requests_to_an_outside_server_do_not_time_out)
{
	struct background server = start("python3 \"$SCRIPTS/server.py\"");
	char spawn[300];

	read_line(&server);
	snprintf(spawn, sizeof(spawn),
		 "cmd = { 'sh', '-c', 'exec python3 \"$SCRIPTS/client.py\" %ld' }",
		 strtol(rehome_output, nullptr, 10));
	write_scenario(spawn, "advance '5m' assert(true)");

	const int status = rehome_run(RUN "--timeout 290s");

	stop(&server);
	ck_assert_msg(status == 0, "%.3000s", rehome_output);
	ck_assert(rehome_wrote("rehome-report/s-real-1/logs/app-x.log",
			       "http: whole\nevent loop: whole\nunix: whole\ndatabase: free\n"));
}
END_TEST

static int connect_to_ctimanager(void)
{
	const char *network = strstr(rehome_output, " on 127.");
	const int fd = socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0);

	ck_assert_ptr_nonnull(network);

	const uint32_t cluster = (uint32_t)strtol(network + strlen(" on 127."), nullptr, 10);
	const struct sockaddr_in to = { .sin_family = AF_INET,
					.sin_port = htons(2748),
					.sin_addr = { htonl(127u << 24 | cluster << 16 | 2) } };

	ck_assert_int_eq(connect(fd, (const struct sockaddr *)&to, sizeof(to)), 0);
	return fd;
}

START_TEST(a_live_cluster_skips_for_a_command_unless_a_client_is_connected)
{
	runs(0, "up --nodes 2", "is ready");

	const int client = connect_to_ctimanager();

	ck_assert_int_ge(runs(0, "advance 1s", ""), SECOND);
	close(client);
	runs(0, "freeze ccm1:callmanager", "");
	runs(0, "why SEP000000000001", "ccm1");
	ck_assert_int_lt(runs(0, "advance 5m", ""), 290 * SECOND);
	runs(0, "why SEP000000000001", "registered on ccm2");
	runs(0, "kill ccm1:callmanager", "");
	runs(0, "start ccm1:callmanager", "");
}
END_TEST

#define CASE(t) SUITE_CASE_WITH(t, set_up, rehome_tear_down)

int main(int argc, char **argv)
{
	const struct suite_case cases[] = {
		CASE(invalid_rates_are_input_errors),
		CASE(an_application_sees_the_skipped_time_and_keeps_its_own_preload),
		CASE(an_application_with_a_sanitizer_follows),
		CASE(a_rate_limits_the_skips_and_results_record_it),
		{ .name = "a_program_that_cannot_follow_keeps_real_speed_and_is_named",
		  .test = a_program_that_cannot_follow_keeps_real_speed_and_is_named,
		  .setup = set_up,
		  .teardown = rehome_tear_down,
		  .loop_to = COUNT(obstacles) },
		CASE(requests_to_an_outside_server_do_not_time_out),
		CASE(a_live_cluster_skips_for_a_command_unless_a_client_is_connected),
	};

	return suite_main(argc, argv, "e2e/test_clock", cases, COUNT(cases));
}
