#include "tests/lib/suite.h"

#include <ctype.h>
#include <errno.h>
#include <signal.h>
#include <stdbool.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/prctl.h>
#include <sys/times.h>
#include <unistd.h>

#include "common/base/hash.h"
#include "common/db/db.h"
#include "common/db/db_recycle.h"
#include "sim/script/script.h"

/* Check cannot skip a case, so a skipped case fails with a message that has this prefix. */
#define SKIP_PREFIX "suite_skip: "

#define SWEEP_MIN     20
#define PREPARED_FROM 12
#define WARMED_FROM   4

/* The leak check of each case scans all that the case has inherited, which costs more than opening
 * a database does. */
#ifdef REHOME_SANITIZED
#define PRELOAD false
#else
#define PRELOAD true
#endif

enum outcome { PASSED, FAILED, SKIPPED, OUTCOMES };

static const struct suite_case *running;

size_t suite_clauses(const char *case_name, char ids[SUITE_CLAUSES_MAX][8])
{
	const char *s = case_name;
	size_t n = 0;

	while (n < SUITE_CLAUSES_MAX && islower((unsigned char)s[0]) &&
	       islower((unsigned char)s[1]) && islower((unsigned char)s[2]) && s[3] == '_' &&
	       isdigit((unsigned char)s[4]) && isdigit((unsigned char)s[5]) && s[6] == '_') {
		for (int i = 0; i < 3; i++)
			ids[n][i] = (char)toupper((unsigned char)s[i]);
		ids[n][3] = '-';
		ids[n][4] = s[4];
		ids[n][5] = s[5];
		ids[n][6] = '\0';
		n++;
		s += 7;
	}
	return n;
}

static FILE *open_verdicts(const char *name)
{
	const char *dir = getenv("REHOME_VERDICTS");
	char path[4096];
	FILE *f;

	if (!dir || !*dir)
		return NULL;
	int len = snprintf(path, sizeof(path), "%s/%s.jsonl", dir, name);
	if (len < 0 || (size_t)len >= sizeof(path)) {
		fprintf(stderr, "%s: REHOME_VERDICTS is too long\n", name);
		exit(2);
	}
	for (char *s = path + strlen(dir) + 1; *s; s++)
		if (*s == '/')
			*s = '-';
	f = fopen(path, "w");
	if (!f) {
		fprintf(stderr, "%s: cannot write verdicts to %s: %s\n", name, path,
			strerror(errno));
		exit(2);
	}
	return f;
}

static void write_verdict(FILE *f, const char *name, const char *case_name, enum outcome outcome)
{
	static const char *const names[OUTCOMES] = { "passed", "failed", "skipped" };
	char ids[SUITE_CLAUSES_MAX][8];
	size_t n;

	if (!f)
		return;
	n = suite_clauses(case_name, ids);
	fprintf(f, "{\"test\":\"%s\",\"case\":\"%s\",\"clauses\":[", name, case_name);
	for (size_t i = 0; i < n; i++)
		fprintf(f, "%s\"%s\"", i ? "," : "", ids[i]);
	fprintf(f, "],\"verdict\":\"%s\"}\n", names[outcome]);
	fflush(f);
}

#ifdef REHOME_COVERAGE
extern void __gcov_dump(void);

/* What a case that is to abort has reached would not be counted else. */
static void count_before_abort(int number)
{
	(void)number;
	__gcov_dump();
}
#endif

/* Check gives each case a process group of its own, which a kill of the runner's would miss. */
static void die_with_runner(void)
{
	prctl(PR_SET_PDEATHSIG, SIGKILL);
#ifdef REHOME_COVERAGE
	signal(SIGABRT, count_before_abort);
#endif
}

int suite_share(const char *variable)
{
	const char *text = getenv(variable);
	int share = text ? atoi(text) : 1;

	return share > 1 ? share : 1;
}

int suite_offset(int share)
{
	const char *text = getenv("REHOME_TEST_OFFSET");

	return text ? (int)(strtoul(text, NULL, 10) % (unsigned long)share) : 0;
}

static int case_share(const char *name)
{
	if (!strncmp(name, "cluster/", 8))
		return suite_share("REHOME_TEST_CLUSTER_SHARE");
	return strncmp(name, "e2e/", 4) ? 1 : suite_share("REHOME_TEST_E2E_SHARE");
}

/* Sweeps are the long loops of the virtual-time cluster tests, and all loops of these programs. */
static bool is_sweep(const char *name, const struct suite_case *c)
{
	static const char *const costly[] = { "compat/test_commands", "compat/test_files",
					      "interop/test_axl_map", "unit/test_db_upgrade" };

	for (size_t i = 0; i < sizeof(costly) / sizeof(costly[0]); i++)
		if (!strcmp(name, costly[i]))
			return true;
	return !strncmp(name, "cluster/", 8) && c->loop_to - c->loop_from >= SWEEP_MIN;
}

/* Slow tools run a sample of each loop. */
static int loop_share(const char *name, const struct suite_case *c)
{
	return suite_share("REHOME_TEST_SHARE") * case_share(name) *
	       (is_sweep(name, c) ? suite_share("REHOME_TEST_SWEEP_SHARE") : 1);
}

static int processes_n; /* that this run of the program will fork for its cases */

void suite_prepare(struct db_template *template)
{
	if (PRELOAD && processes_n >= PREPARED_FROM)
		db_template_prepare(template);
}

/* Most cases begin with a database, and it takes as long to open as all the rest of them. */
static void prepare_new_database(void)
{
	if (PRELOAD)
		db_preload();
	suite_prepare(NULL);
}

/* Valgrind translates code when it first runs, and a forked case inherits the translations. */
static void warm_up(const char *scenario)
{
	static struct sim_run run;

	sim_scenario_run(&run, scenario,
			 &(struct sim_run_options){ .seed = 1, .speed = 1, .quiet = true });
	sim_run_free(&run);
}

static void (*once[4])(void) = { prepare_new_database };
static size_t once_n = 1;

void suite_once(void (*make)(void))
{
	if (once_n == sizeof(once) / sizeof(once[0]))
		abort();
	once[once_n++] = make;
}

static void make_once(void)
{
	while (once_n)
		once[--once_n]();
}

static SRunner *runner_of(const char *name, const struct suite_case *c)
{
	Suite *suite = suite_create(name);
	TCase *tcase = tcase_create(c->name);
	const int share = loop_share(name, c), turns = c->loop_to - c->loop_from;
	/* The offset modulo this has selected the case, so it cannot select the iterations too. */
	const int cases = case_share(name);
	SRunner *runner;

	tcase_set_timeout(tcase, 0);
	if (turns > 0)
		for (int i = c->loop_from +
			     suite_offset(cases * (share < turns ? share : turns)) / cases;
		     i < c->loop_to; i += share)
			tcase_add_loop_test(tcase, c->test, i, i + 1);
	else if (c->signal)
		tcase_add_test_raise_signal(tcase, c->test, c->signal);
	else
		tcase_add_test(tcase, c->test);
	suite_add_tcase(suite, tcase);
	runner = srunner_create(suite);
	tcase_add_unchecked_fixture(tcase, make_once, NULL);
	if (srunner_fork_status(runner) == CK_FORK)
		tcase_add_checked_fixture(tcase, die_with_runner, NULL);
	if (c->setup || c->teardown)
		tcase_add_checked_fixture(tcase, c->setup, c->teardown);
	return runner;
}

void suite_skip(const char *reason)
{
	const char *ci = getenv("CI");

	if (running->teardown)
		running->teardown();
	ck_assert_msg(!ci || strcmp(ci, "true") != 0, "CI=true allows no skipped test: %s", reason);
	ck_abort_msg(SKIP_PREFIX "%s", reason);
	abort();
}

static enum outcome outcome_of(TestResult **failures, int n)
{
	for (int i = 0; i < n; i++)
		if (strncmp(tr_msg(failures[i]), SKIP_PREFIX, strlen(SKIP_PREFIX)) != 0)
			return FAILED;
	return n ? SKIPPED : PASSED;
}

/* With REHOME_TEST_TIMES set, prints the processor and elapsed seconds of a case. */
static void print_times(const char *case_name, clock_t began, const struct tms *before)
{
	double ticks = (double)sysconf(_SC_CLK_TCK);
	struct tms now;
	clock_t elapsed = times(&now) - began;
	clock_t used = now.tms_cutime + now.tms_cstime - before->tms_cutime - before->tms_cstime;

	if (getenv("REHOME_TEST_TIMES"))
		printf("time %.2f %.2f %s\n", (double)used / ticks, (double)elapsed / ticks,
		       case_name);
}

/* One Check runner per case, so that each result is on the screen before the next case starts. */
static enum outcome run_case(const char *name, const struct suite_case *c)
{
	SRunner *runner = runner_of(name, c);
	int failed;
	TestResult **results;
	enum outcome outcome;
	struct tms before;
	clock_t began = times(&before);

	running = c;
	srunner_run_all(runner, CK_SILENT);
	print_times(c->name, began, &before);
	failed = srunner_ntests_failed(runner);
	results = srunner_failures(runner);
	outcome = outcome_of(results, failed);
	if (outcome == SKIPPED)
		printf("skipped %s: %s\n", c->name, tr_msg(results[0]) + strlen(SKIP_PREFIX));
	else
		printf("%s %s\n", failed ? "FAILED" : "passed", c->name);
	for (int i = 0; outcome == FAILED && i < failed; i++)
		printf("\t%s:%d: %s\n", tr_lfile(results[i]), tr_lno(results[i]),
		       tr_msg(results[i]));
	free(results);
	fflush(stdout);
	srunner_free(runner);
	return outcome;
}

static bool wanted(const char *case_name, int argc, char **argv)
{
	if (argc < 2)
		return true;
	for (int i = 1; i < argc; i++)
		if (strstr(case_name, argv[i]))
			return true;
	return false;
}

static bool deferred(const struct suite_case *c)
{
	const char *stress = getenv("REHOME_TEST_STRESS");

	return c->stress && stress && !strcmp(stress, "0");
}

/* Whether a case is in the sample of its program. Programs begin at different cases, so that the
 * samples of all commits are of similar size even though many programs have few cases. */
static bool in_sample(const char *name, const struct suite_case *cases, size_t index)
{
	const int share = case_share(name);
	int position = (int)(hash64_text(0, name) % (uint64_t)share);

	for (size_t i = 0; i < index; i++)
		position += !deferred(&cases[i]);
	return position % share == suite_offset(share);
}

int suite_main(int argc, char **argv, const char *name, const struct suite_case *cases, size_t n)
{
	unsigned count[OUTCOMES] = { 0 };
	const bool e2e = !strncmp(name, "e2e/", 4);
	const char *scenario = getenv("REHOME_TEST_WARM_UP");
	FILE *verdicts;

	if (argc == 2 && strcmp(argv[1], "--list") == 0) {
		for (size_t i = 0; i < n; i++)
			puts(cases[i].name);
		return 0;
	}
	if (argc > 1 && argv[1][0] == '-') {
		fprintf(stderr, "usage: %s [--list | WORD...]\n", argv[0]);
		return 2;
	}
	verdicts = open_verdicts(name);
	/* End-to-end tests use their databases in other programs. */
	for (size_t i = 0; i < n && !e2e; i++)
		if (argc < 2 ? in_sample(name, cases, i) : wanted(cases[i].name, argc, argv))
			processes_n += 1 + (cases[i].loop_to - cases[i].loop_from) /
						   loop_share(name, &cases[i]);
	if (scenario && processes_n >= WARMED_FROM && !strncmp(name, "cluster/", 8))
		warm_up(scenario);
	for (size_t i = 0; i < n; i++) {
		enum outcome outcome;

		if (!wanted(cases[i].name, argc, argv))
			continue;
		if (deferred(&cases[i])) {
			printf("deferred %s\n", cases[i].name);
			continue;
		}
		if (argc < 2 && !in_sample(name, cases, i)) {
			printf("unsampled %s\n", cases[i].name);
			continue;
		}
		outcome = run_case(name, &cases[i]);
		write_verdict(verdicts, name, cases[i].name, outcome);
		count[outcome]++;
	}
	if (verdicts)
		fclose(verdicts);
	printf("%s: %u passed, %u failed\n", name, count[PASSED], count[FAILED]);
	if (argc > 1 && count[PASSED] + count[FAILED] + count[SKIPPED] == 0) {
		fprintf(stderr, "%s: no case has such a name; see --list\n", name);
		return 2;
	}
	return count[FAILED] ? 1 : 0;
}
