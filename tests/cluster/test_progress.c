/* Each invariant with a deadline holds in a recovery, and fails in the same recovery with a bug: a
 * mutant, or a timer that never expires. */
#include "tests/lib/suite.h"

#include <stdio.h>
#include <string.h>

#include "callmanager/base/process.h"
#include "common/db/db.h"
#include "common/msg/address.h"
#include "sim/admin/admin.h"
#include "sim/host/fault/fault.h"
#include "sim/state/mesh.h"
#include "sim/verb/verb.h"
#include "sim/verify/invariants/watch_private.h"

#define SECOND_NS INT64_C(1000000000)

static struct {
	struct sim_topology *topology;
	struct db *db;
	struct sim_host *host;
	struct watch *watch;
	uint16_t lost_timer;
	struct sim_parameter limit; /* the only parameter of the cluster, if it has a name */
} k;

static void lose_timer(void *arg, struct sdl_process *process)
{
	(void)arg;
	sdl_timer_stop(process, k.lost_timer);
}

static bool look(void *arg)
{
	size_t n;
	const struct sim_program *p = sim_host_programs(k.host, &n);

	(void)arg;
	for (size_t i = 0; i < n && k.lost_timer; i++)
		if (sim_host_running(k.host, &p[i]))
			sdl_program_each(sim_host_running(k.host, &p[i]), lose_timer, NULL);
	watch_look(k.watch);
	return watch_breach(k.watch)->broken;
}

static void pass(int64_t seconds)
{
	sim_host_until(k.host, look, NULL, sim_host_now(k.host) + seconds * SECOND_NS);
}

static void act(enum sim_subject subject, const char *verb, const char *a, const char *b)
{
	struct sim_error err = { 0 };
	struct sim_call call = { .verb = sim_verb(subject, verb),
				 .host = k.host,
				 .subject = subject == SIM_ON_APP ? "ivr" : "",
				 .args = { a, b },
				 .out = stdout,
				 .err = &err };

	ck_assert_msg(sim_verb_run(&call) == 0, "%s: %s", verb, err.text);
}

static void up(struct mutant_set mutants)
{
	const char *managers[] = { "ccm1", "ccm2" };
	const struct sim_app_spec app = {
		.name = "ivr", .user = "ivr", .ctimanagers = managers, .ctimanagers_n = 2
	};
	struct sim_host_options o = { .seed = 1, .speed = 1, .mutants = mutants };
	struct sim_error err = { 0 };
	struct db_error why = { 0 };
	struct sim_program *program;

	ck_assert_msg(sim_topology_load(&k.topology, "branch-office", &err) == 0, "%s", err.text);
	k.topology->parameters = &k.limit;
	k.topology->parameters_n = k.limit.name != NULL;
	ck_assert_int_eq(db_memory(&k.db, &why), 0);
	ck_assert_msg(sim_topology_fill(k.topology, k.db, &err) == 0, "%s", err.text);
	o.topology = k.topology;
	o.db = k.db;
	ck_assert_msg(sim_host_virtual(&k.host, &o, &err) == 0, "%s", err.text);
	k.watch = watch_new(k.host, NULL);
	ck_assert_msg(sim_host_up(k.host, 30 * SECOND_NS, &err) == 0, "%s", err.text);
	ck_assert_msg(sim_host_app(k.host, &app, &program, &err) == 0, "%s", err.text);
	pass(3);
	act(SIM_ON_APP, "open", "CTIP_6001", NULL);
	pass(1);
}

static void down(void)
{
	watch_destroy(&k.watch);
	sim_host_destroy(&k.host);
	db_close(&k.db);
	k.topology->parameters = NULL;
	sim_topology_destroy(&k.topology);
	k.lost_timer = SIG_NONE;
}

/* Steps are separated by commas. Each is a number of seconds, or a command and its arguments. */
static void perform(const char *steps)
{
	for (; *steps && !look(NULL); steps += strcspn(steps, ","), steps += *steps == ',') {
		char verb[20] = "", a[40] = "", b[40] = "";

		sscanf(steps, "%19[^ ,] %39[^ ,] %39[^ ,]", verb, a, b);
		if (*verb <= '9')
			pass(strtol(verb, NULL, 10));
		else
			act(sim_verb(SIM_ON_CLUSTER, verb) ? SIM_ON_CLUSTER : SIM_ON_APP, verb, a,
			    *b ? b : NULL);
	}
}

static void assert_holds(void)
{
	ck_assert_msg(!watch_breach(k.watch)->broken, "%s", watch_breach(k.watch)->text);
}

static void assert_broken(enum watch_rule rule)
{
	const struct watch_breach *b = watch_breach(k.watch);

	ck_assert_msg(b->broken && b->rule == rule, "not %s: %s", watch_rule_def(rule)->name,
		      b->text);
}

/* The last wait is just long enough for the deadline, so it also shows how tight that is. */
static void compare(enum watch_rule rule, struct mutant_set mutants, uint16_t lost_timer,
		    const char *steps)
{
	up(MUTANTS_NONE);
	perform(steps);
	assert_holds();
	down();
	up(mutants);
	k.lost_timer = lost_timer;
	perform(steps);
	assert_broken(rule);
	down();
}

static void with_mutant(enum watch_rule rule, enum mutant_id mutant, const char *steps)
{
	compare(rule, mutants_only(mutant), SIG_NONE, steps);
}

static void without_timer(enum watch_rule rule, uint16_t timer, const char *steps)
{
	compare(rule, MUTANTS_NONE, timer, steps);
}

START_TEST(mgr_12_a_link_that_stays_down_on_a_working_path_is_found)
{
	up(MUTANTS_NONE);
	perform("cut ccm1:callmanager ccm2:callmanager,12,heal ccm1:callmanager "
		"ccm2:callmanager,5");
	assert_holds();
	sdl_program_cut(sim_host_running(k.host, sim_host_program(k.host, "ccm1:callmanager")), 2,
			SDL_APP_CALLMANAGER, true);
	pass(33);
	assert_broken(WATCH_LINK_RETURNS);
	down();
}
END_TEST

START_TEST(cmf_12_a_link_that_stays_up_to_a_frozen_peer_is_found)
{
	with_mutant(WATCH_LINK_LOST, MUTANT_SILENCE_IGNORED, "freeze ccm2:ctimanager,32");
}
END_TEST

START_TEST(ctf_02_a_provider_that_does_not_retry_is_found)
{
	with_mutant(WATCH_PROVIDER_RETURNS, MUTANT_LIST_ONCE_ROUND,
		    "kill ccm2:ctimanager,kill ccm1:ctimanager,1,start ccm2:ctimanager,63");
}
END_TEST

START_TEST(ctf_02_a_provider_that_waits_for_a_silent_backup_is_found)
{
	without_timer(
		WATCH_PROVIDER_RETURNS, SIG_ClientConnectTimer,
		"cut app:ivr ccm2:ctimanager,kill ccm1:ctimanager,1,start ccm1:ctimanager,153");
}
END_TEST

START_TEST(ctf_02_a_provider_that_does_not_retry_after_a_connection_limit_is_found)
{
	const struct sim_app_spec other = { .name = "other",
					    .user = "ivr",
					    .ctimanagers = (const char *[]){ "ccm2" },
					    .ctimanagers_n = 1 };
	struct sim_program *program;

	k.limit = (struct sim_parameter){ "Maximum CTI Connections", "1" };
	up(MUTANTS_NONE);
	ck_assert_int_eq(sim_host_app(k.host, &other, &program, &(struct sim_error){ 0 }), 0);
	perform("1,kill ccm1:ctimanager,100");
	assert_holds();
	k.lost_timer = SIG_ClientRetryTimer;
	perform("31");
	assert_broken(WATCH_PROVIDER_RETURNS);
	down();
	k.limit.name = NULL;
}
END_TEST

START_TEST(mgr_13_a_provider_that_stays_with_a_frozen_ctimanager_is_found)
{
	without_timer(WATCH_PROVIDER_LEAVES, SIG_ClientHeartbeatTimer, "freeze ccm1:ctimanager,99");
}
END_TEST

START_TEST(mgr_14_a_request_that_does_not_time_out_is_found)
{
	without_timer(WATCH_ANSWER_DUE, SIG_ClientRequestTimer,
		      "freeze ccm1:ctimanager,forwarded CTIP_6001,31");
}
END_TEST

START_TEST(cmf_10_a_device_that_ignores_a_returning_member_is_found)
{
	with_mutant(WATCH_DEVICE_RETURNS, MUTANT_WAITS_FOR_EVER,
		    "kill ccm2:callmanager,kill ccm1:callmanager,1,start ccm2:callmanager,61");
}
END_TEST

START_TEST(ctf_03_a_line_that_is_not_reopened_is_found)
{
	with_mutant(WATCH_DEVICE_RETURNS, MUTANT_LINES_NOT_REOPENED, "kill ccm1:ctimanager,3");
}
END_TEST

START_TEST(ctf_03_it_is_also_found_after_a_change_of_group_and_at_a_full_node)
{
	with_mutant(WATCH_DEVICE_RETURNS, MUTANT_LINES_NOT_REOPENED,
		    "set_group central ccm1,3,kill ccm1:ctimanager,3");
	k.limit = (struct sim_parameter){ "Maximum Number of Registered Devices", "6" };
	with_mutant(WATCH_DEVICE_RETURNS, MUTANT_LINES_NOT_REOPENED, "kill ccm1:ctimanager,3");
	k.limit.name = NULL;
}
END_TEST

START_TEST(cmf_07_a_port_that_does_not_rehome_is_found)
{
	with_mutant(WATCH_DEVICE_REHOMES, MUTANT_NEVER_REHOMES,
		    "kill ccm1:callmanager,1,start ccm1:callmanager,61");
}
END_TEST

START_TEST(phn_01_a_phone_that_does_not_register_after_booting_is_found)
{
	without_timer(WATCH_PHONE_REGISTERS, SIG_StationRetryTimer, "reset SEP000000001001,62");
}
END_TEST

START_TEST(phn_05_a_phone_that_does_not_poll_its_standby_is_found)
{
	without_timer(WATCH_PHONE_STANDBY, SIG_StationPollTimer, "70");
}
END_TEST

START_TEST(cmf_15_a_phone_that_does_not_fall_back_is_found)
{
	with_mutant(WATCH_PHONE_FALLS_BACK, MUTANT_PHONE_STAYS,
		    "kill ccm1:callmanager,1,start ccm1:callmanager,125");
}
END_TEST

START_TEST(wan_05_a_phone_that_does_not_enter_srst_is_found)
{
	without_timer(WATCH_SRST_ENTERS, SIG_StationSrstTimer,
		      "kill ccm2:callmanager,kill ccm1:callmanager,30");
}
END_TEST

START_TEST(wan_08_a_phone_that_does_not_leave_srst_is_found)
{
	with_mutant(WATCH_SRST_LEAVES, MUTANT_PHONE_STAYS,
		    "fail_wan branch,200,restore_wan branch,250");
}
END_TEST

static void route(DaResult result)
{
	struct sdl_record_entry *e = calloc(1, sizeof(*e) + 64);
	DaRes m = DA_RES__INIT;

	ck_assert_ptr_nonnull(e);
	m.digits = m.dn = (char *)"1001";
	m.result = result;
	e->kind = SDL_REC_SIGNAL;
	e->node = 2;
	e->app = SDL_APP_CALLMANAGER;
	e->number = SIG_DaRes;
	e->payload_len = (uint32_t)da_res__pack(&m, e->payload);
	watch_progress_entry(k.watch, e);
	free(e);
}

START_TEST(cal_07_a_registered_line_that_another_node_does_not_know_is_found)
{
	up(MUTANTS_NONE);
	route(DA_RESULT__DA_ROUTE);
	assert_holds();
	route(DA_RESULT__DA_NONE);
	assert_broken(WATCH_CALL_ROUTED);
	down();
}
END_TEST

/* The checker is told of a fault that did not happen, so that the two disagree. */
START_TEST(an_explanation_that_contradicts_the_checker_is_found)
{
	up(MUTANTS_NONE);
	watch_why(k.watch);
	assert_holds();
	sim_fault_log(k.host, FAULT_KILL, .a = "ccm1:callmanager");
	watch_why(k.watch);
	assert_broken(WATCH_WHY);
	down();
}
END_TEST

/* Another process, such as `rehome admin`, writes to the database and then sends "poke". */
START_TEST(a_change_by_another_process_is_no_violation_once_it_is_announced)
{
	struct sim_error err = { 0 };

	for (int announced = 0; announced <= 1; announced++) {
		up(MUTANTS_NONE);
		ck_assert_msg(
			!sim_admin_line(k.db, "add group other ccm2,ccm1", &err) &&
				!sim_admin_line(
					k.db, "change devicepool headquarters --group other", &err),
			"%s", err.text);
		if (announced)
			act(SIM_ON_CLUSTER, "poke", NULL, NULL);
		perform("3,reset CTIP_6001,30");
		ck_assert_msg(watch_breach(k.watch)->broken == !announced, "%d: %s", announced,
			      watch_breach(k.watch)->text);
		down();
	}
}
END_TEST

static void print_fault(void *out, const struct sdl_record_entry *e)
{
	if (e->kind == SDL_REC_FAULT)
		fprintf(out, "%.*s\n", (int)e->payload_len, (const char *)e->payload);
}

START_TEST(the_checker_follows_changes_in_any_spelling_and_the_log_keeps_its_text)
{
	const struct sim_user *ivr;
	struct sim_reader *reader;
	char *text;
	size_t size;
	FILE *out = checked_memstream(&text, &size);

	up(MUTANTS_NONE);
	ivr = sim_topology_user(k.topology, "ivr");
	act(SIM_ON_CLUSTER, "administer", "add port --pool Default 'NEW' --dn 6999", NULL);
	watch_look(k.watch);
	ck_assert(watch_there(k.watch, "NEW"));
	act(SIM_ON_CLUSTER, "administer", "remove line NEW 1", NULL);
	act(SIM_ON_CLUSTER, "administer", "remove port NEW", NULL);
	act(SIM_ON_CLUSTER, "set_group", "Default", "ccm2, ccm1");
	act(SIM_ON_CLUSTER, "dissociate", "ivr", "CTIP_6001");
	act(SIM_ON_CLUSTER, "leave_group", "ivr", "Standard CTI Enabled");
	watch_look(k.watch);
	ck_assert(!watch_there(k.watch, "NEW"));
	ck_assert(watch_lines_changed(k.watch, &(struct sim_device){ .name = "new" }));
	ck_assert(!watch_lines_changed(k.watch, sim_topology_device(k.topology, "CTIP_6001")));
	ck_assert(!watch_controls_now(k.watch, ivr, "CTIP_6001"));
	ck_assert(watch_controls(k.watch, ivr, "CTIP_6001", sim_host_now(k.host)));
	ck_assert(!watch_in_user_group_now(k.watch, ivr, "Standard CTI Enabled"));

	reader = sim_reader_new(k.host);
	sim_reader_read(reader, print_fault, out);
	sim_reader_destroy(&reader);
	fclose(out);
	ck_assert_msg(strstr(text,
			     "administer remove port NEW\nset group/Default ccm2,ccm1\n"
			     "set user/ivr/CTIP_6001 not\nset user/ivr/StandardCTIEnabled out\n"),
		      "%s", text);
	free(text);
	down();
}
END_TEST

int main(int argc, char **argv)
{
	const struct suite_case cases[] = {
		SUITE_CASE(mgr_12_a_link_that_stays_down_on_a_working_path_is_found),
		SUITE_CASE(cmf_12_a_link_that_stays_up_to_a_frozen_peer_is_found),
		SUITE_CASE(ctf_02_a_provider_that_does_not_retry_is_found),
		SUITE_CASE(ctf_02_a_provider_that_waits_for_a_silent_backup_is_found),
		SUITE_CASE(ctf_02_a_provider_that_does_not_retry_after_a_connection_limit_is_found),
		SUITE_CASE(mgr_13_a_provider_that_stays_with_a_frozen_ctimanager_is_found),
		SUITE_CASE(mgr_14_a_request_that_does_not_time_out_is_found),
		SUITE_CASE(cmf_10_a_device_that_ignores_a_returning_member_is_found),
		SUITE_CASE(ctf_03_a_line_that_is_not_reopened_is_found),
		SUITE_CASE(ctf_03_it_is_also_found_after_a_change_of_group_and_at_a_full_node),
		SUITE_CASE(cmf_07_a_port_that_does_not_rehome_is_found),
		SUITE_CASE(phn_01_a_phone_that_does_not_register_after_booting_is_found),
		SUITE_CASE(phn_05_a_phone_that_does_not_poll_its_standby_is_found),
		SUITE_CASE(cmf_15_a_phone_that_does_not_fall_back_is_found),
		SUITE_CASE(wan_05_a_phone_that_does_not_enter_srst_is_found),
		SUITE_CASE(wan_08_a_phone_that_does_not_leave_srst_is_found),
		SUITE_CASE(cal_07_a_registered_line_that_another_node_does_not_know_is_found),
		SUITE_CASE(an_explanation_that_contradicts_the_checker_is_found),
		SUITE_CASE(a_change_by_another_process_is_no_violation_once_it_is_announced),
		SUITE_CASE(the_checker_follows_changes_in_any_spelling_and_the_log_keeps_its_text),
	};

	return suite_main(argc, argv, "cluster/test_progress", cases,
			  sizeof(cases) / sizeof(cases[0]));
}
