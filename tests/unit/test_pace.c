/* What a loaded machine adds to a deadline, as it is measured. */
#include "tests/lib/suite.h"

#include <poll.h>
#include <pthread.h>
#include <sched.h>
#include <signal.h>
#include <string.h>
#include <sys/wait.h>
#include <time.h>
#include <unistd.h>

#include "sim/host/host_private.h"

static int64_t now_of(const struct sim_host *host)
{
	struct timespec t;

	(void)host;
	clock_gettime(CLOCK_MONOTONIC, &t);
	return (int64_t)t.tv_sec * 1000000000 + t.tv_nsec;
}

static const struct sim_host_ops real = { .now = now_of };
static const struct sim_host_ops virtual = { .is_virtual = true, .now = now_of };

START_TEST(the_virtual_host_adds_nothing)
{
	struct sim_host host = { .ops = &virtual };
	struct sim_pace pace;
	char text[100];

	host.pace.ready_ns = 1000000000;
	sim_host_late(&host, 900000000);
	sim_host_pace_begin(&host, &pace);
	ck_assert_int_eq(sim_host_slack(&host, &pace), 0);
	ck_assert(!sim_host_overloaded(&host, &pace, text, sizeof(text)));
}
END_TEST

START_TEST(slack_grows_with_what_the_start_took_and_how_late_the_harness_was)
{
	struct sim_host host = { .ops = &real };
	int64_t quiet = sim_host_slack(&host, NULL);

	ck_assert_int_gt(quiet, 0);
	host.pace.ready_ns = 400000000;
	ck_assert_int_eq(sim_host_slack(&host, NULL), quiet + 800000000);
	sim_host_late(&host, 20000000);
	sim_host_late(&host, 10000000); /* the worst one counts */
	ck_assert_int_eq(sim_host_slack(&host, NULL), quiet + 800000000 + 200000000);
	/* It has an end. */
	host.pace.ready_ns = host.pace.lag_ns = INT64_MAX / 4;
	ck_assert_int_lt(sim_host_slack(&host, NULL), INT64_C(30000000000));
}
END_TEST

START_TEST(a_harness_that_was_late_while_somebody_waited_can_judge_nothing)
{
	struct sim_host host = { .ops = &real };
	struct sim_pace before, after;
	char text[100];

	sim_host_pace_begin(&host, &before);
	sim_host_late(&host, 100000000);
	ck_assert(!sim_host_overloaded(&host, &before, text, sizeof(text)));
	poll(NULL, 0, 1);
	sim_host_late(&host, 400000000);
	poll(NULL, 0, 1);
	sim_host_pace_begin(&host, &after);
	ck_assert(sim_host_overloaded(&host, &before, text, sizeof(text)));
	ck_assert_str_eq(text, "the harness itself was 400 ms late");
	ck_assert(!sim_host_overloaded(&host, &after, text, sizeof(text)));
}
END_TEST

/* The first one that this process may have: a container need not have that of number 0. */
static void stay_on_one_processor(void)
{
	cpu_set_t ours, one;
	size_t first = 0;

	if (sched_getaffinity(0, sizeof(ours), &ours))
		_exit(1);
	while (!CPU_ISSET(first, &ours))
		first++;
	CPU_ZERO(&one);
	CPU_SET(first, &one);
	if (sched_setaffinity(0, sizeof(one), &one))
		_exit(1);
}

static pid_t spins_on_one_processor(void)
{
	pid_t pid = fork();

	if (pid != 0)
		return pid;
	stay_on_one_processor();
	for (;;)
		;
}

START_TEST(a_program_that_gets_no_processor_is_seen_and_extends_the_deadline)
{
	struct sim_host host = { .ops = &real, .programs_n = 1 };
	struct sim_pace pace;
	pid_t spinners[3];
	char text[100];
	int64_t slack;

	if (access("/proc/self/schedstat", R_OK) < 0)
		return; /* this kernel does not say */
	for (int i = 0; i < 3; i++)
		spinners[i] = spins_on_one_processor();
	strcpy(host.programs[0].name, "ccm1:callmanager");
	host.programs[0].pid = spinners[0];
	sim_host_pace_begin(&host, &pace);
	slack = sim_host_slack(&host, NULL);
	/* Three share what one could have: each waits two thirds of the time. */
	while (!sim_host_overloaded(&host, &pace, text, sizeof(text)))
		poll(NULL, 0, 10);
	ck_assert_ptr_nonnull(strstr(text, "ccm1:callmanager was ready to run for "));
	ck_assert_int_gt(sim_host_slack(&host, &pace) - slack, 300000000);
	for (int i = 0; i < 3; i++) {
		kill(spinners[i], SIGKILL);
		waitpid(spinners[i], NULL, 0);
	}
}
END_TEST

static void *spins(void *arg)
{
	for (;;)
		;
	return arg;
}

/* Whose first thread has nothing to do, as that of a program whose connections are busy. */
static pid_t spins_in_three_threads_on_one_processor(void)
{
	pthread_t thread;
	pid_t pid = fork();

	if (pid != 0)
		return pid;
	stay_on_one_processor();
	for (int i = 0; i < 3; i++)
		pthread_create(&thread, NULL, spins, NULL);
	for (;;)
		pause();
}

START_TEST(each_thread_of_a_program_counts)
{
	struct sim_host host = { .ops = &real, .programs_n = 1 };
	struct sim_pace pace;
	char text[100];

	if (access("/proc/self/schedstat", R_OK) < 0)
		return; /* this kernel does not say */
	host.programs[0].pid = spins_in_three_threads_on_one_processor();
	sim_host_pace_begin(&host, &pace);
	while (!sim_host_overloaded(&host, &pace, text, sizeof(text)))
		poll(NULL, 0, 10);
	kill(host.programs[0].pid, SIGKILL);
	waitpid(host.programs[0].pid, NULL, 0);
}
END_TEST

START_TEST(a_deadline_passes_however_long_a_program_is_kept_waiting)
{
	const int64_t hour_ns = 3600 * INT64_C(1000000000);
	struct sim_host host = { .ops = &real, .programs_n = 1 };
	struct sim_pace pace;

	host.programs[0].pid = getpid();
	sim_host_pace_begin(&host, &pace);
	pace.waited_ns[0] -= hour_ns;
	ck_assert_int_eq(sim_host_delay(&host, &pace), INT64_C(30000000000));
}
END_TEST

int main(int argc, char **argv)
{
	const struct suite_case cases[] = {
		SUITE_CASE(the_virtual_host_adds_nothing),
		SUITE_CASE(slack_grows_with_what_the_start_took_and_how_late_the_harness_was),
		SUITE_CASE(a_harness_that_was_late_while_somebody_waited_can_judge_nothing),
		SUITE_CASE(a_program_that_gets_no_processor_is_seen_and_extends_the_deadline),
		SUITE_CASE(each_thread_of_a_program_counts),
		SUITE_CASE(a_deadline_passes_however_long_a_program_is_kept_waiting),
	};

	return suite_main(argc, argv, "unit/test_pace", cases, sizeof(cases) / sizeof(cases[0]));
}
