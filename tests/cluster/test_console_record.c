/* The console records each fault on a saved cluster, and the scenario passes. */
#include "sim/tools/console/console_private.h"
#include "tests/lib/fault_rows.h"
#include "tests/lib/suite.h"

#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "common/db/db.h"
#include "sim/base/data.h"
#include "sim/script/script.h"

#define SECOND 1000000000LL

static char folder[] = "/tmp/rehome-record-XXXXXX";
static struct console console;
static char answer[2000];

static bool is_watched(void *arg)
{
	(void)arg;
	return false;
}

static void discard(void *arg, uint64_t follower, const char *event, const char *text)
{
	(void)arg, (void)follower, (void)event, (void)text;
}

static void keep_answer(void *arg, uint64_t id, const char *type, const char *text)
{
	(void)arg, (void)id, (void)type;
	snprintf(answer, sizeof(answer), "%s", text);
}

/* Once, because it takes longer than a case. The file is gone afterward, so a scenario needs its copy. */
static void open_console(void)
{
	static const struct console_transport transport = { is_watched, NULL, discard,
							    keep_answer };
	char place[] = "/tmp/rehome-record-XXXXXX", path[64];
	struct sim_topology *t;
	struct sim_error err;
	struct db_error e;
	struct db *db;

	snprintf(path, sizeof(path), "%s/lab.db", mkdtemp(place));
	if (sim_topology_parse(&t, "lab", fault_topology, &err) < 0 ||
	    db_create(&db, path, &e) < 0 || sim_topology_fill(t, db, &err) < 0)
		abort();
	db_close(&db);
	sim_topology_destroy(&t);
	console = (struct console){ .transport = &transport, .now = console_scene() };
	if (stage_virtual(&console.now.stage, path, console.now.news, &err) < 0)
		abort();
	console_ask_snapshot(&console, 0);
	if (unlink(path) < 0 || rmdir(place) < 0)
		abort();
}

static void set_up(void)
{
	ck_assert_ptr_nonnull(mkdtemp(folder));
	ck_assert_int_eq(chdir(folder), 0);
}

static void tear_down(void)
{
	console_forget(&console.now);
	unlink("rec.db"), unlink("rec.lua");
	ck_assert_int_eq(rmdir(folder), 0);
}

static void post(const char *path, const char *body, const char *expected)
{
	ck_assert(console_request(&console, 1, path, body));
	ck_assert_msg(strstr(answer, expected), "%s: %s", body, answer);
}

static void pass(int seconds)
{
	struct stage *stage = console.now.stage;
	struct sim_error err;

	for (const int64_t end_ns = stage->now_ns + seconds * SECOND; stage->now_ns < end_ns;) {
		ck_assert_int_eq(stage->ops->move(stage, "step", &err), 0);
		stage->ops->read(stage, console.now.news);
	}
}

static void inject(struct fault_injection j)
{
	json_t *args = json_object();
	json_t *request = json_pack("{s:s, s:o}", "verb", j.verb->name, "args", args);
	char *body;

	for (unsigned i = 0; i < sim_verb_args(j.verb); i++)
		if (j.args[i])
			json_object_set_new(args, j.verb->args[i].name, json_string(j.args[i]));
	body = json_dumps(request, 0);
	post("/do", body, "\"status\":0");
	free(body);
	json_decref(request);
}

/* The nth fault that the console has a command for. */
static enum sim_fault_kind console_fault(int n)
{
	for (int i = 0; fault_row(i); i++) {
		const struct sim_verb *verb =
			sim_verb(SIM_ON_CLUSTER, sim_fault_command(fault_row(i)));

		if (verb && (verb->where & SIM_COMMAND) && n-- == 0)
			return fault_row(i);
	}
	return FAULT_NONE;
}

START_TEST(a_check_follows_each_fault_and_the_scenario_passes)
{
	const enum sim_fault_kind kind = console_fault(_i), end = sim_fault_def(kind)->end;
	const bool holds_back = sim_fault_def(kind)->properties & FAULT_HIDES_CHANGES;
	struct sim_error err;
	struct sim_run *run = calloc(1, sizeof(*run));
	char *text, *next;

	inject(fault_injection(kind));
	/* Only keepalives reveal a silent fault, and a SIP phone needs up to 147 s. */
	pass(150);
	/* The overload has ended in Code Red. */
	if (end && end != kind && kind != FAULT_OVERLOAD) {
		struct fault_injection repair = fault_injection(end);

		repair.args[0] = fault_injection(kind).args[0];
		inject(repair);
		pass(1);
	}
	post("/save", "{\"name\":\"rec\"}", "rehome run rec.lua");
	text = sim_data_file("rec.lua", "scenario", &err);
	next = strchr(strstr(text, "\nc:") + 1, '\n') + 1;
	if (holds_back || kind == FAULT_FLAP_WAN || kind == FAULT_FAIL_DIRECTORY)
		ck_assert_msg(!strncmp(next, "never(", 6), "%s", text);
	else
		ck_assert_msg(!strncmp(next, "expect(", 7) || !strncmp(next, "c:phone(", 8), "%s",
			      text);
	ck_assert_ptr_nonnull(strstr(text, "cluster \"rec.db\""));
	sim_scenario_run(run, "rec.lua", &(struct sim_run_options){ .seed = 7, .quiet = true });
	ck_assert_msg(run->verdict == SIM_PASSED, "%s\n%s", text, run->err.text);
	sim_run_free(run);
	free(run);
	free(text);
}
END_TEST

START_TEST(an_existing_database_is_not_replaced)
{
	fclose(fopen("rec.db", "w"));
	post("/save", "{\"name\":\"rec\"}", "rec.db: File exists");
	ck_assert_int_eq(access("rec.lua", F_OK), -1);
}
END_TEST

START_TEST(a_download_names_the_database_that_it_needs)
{
	console.remote = true;
	post("/save", "{\"name\":\"rec\"}", "\"needs\":\"lab.db\"");
	post("/scenario", "", "cluster \"lab.db\"");
	ck_assert_int_eq(access("rec.db", F_OK), -1);
}
END_TEST

int main(int argc, char **argv)
{
	struct suite_case cases[] = {
		SUITE_CASE_WITH(a_check_follows_each_fault_and_the_scenario_passes, set_up,
				tear_down),
		SUITE_CASE_WITH(an_existing_database_is_not_replaced, set_up, tear_down),
		SUITE_CASE_WITH(a_download_names_the_database_that_it_needs, set_up, tear_down),
	};

	suite_once(open_console);
	while (console_fault(cases[0].loop_to))
		cases[0].loop_to++;
	return suite_main(argc, argv, "cluster/test_console_record", cases,
			  sizeof(cases) / sizeof(cases[0]));
}
