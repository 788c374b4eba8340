/* The RIS collector agrees with the servers after random faults, and after lost log entries. */
#include "tests/lib/live.h"
#include "sim/state/mesh.h"
#include "tests/lib/short_timers.h"
#include "tests/lib/suite.h"

#include <stdlib.h>
#include <string.h>

#include "common/base/prng.h"
#include "sim/state/door.h"
#include "sim/topology/topology.h"

static int64_t counter(struct sim_program *p, enum counter_id id)
{
	struct sim_door door;
	struct sim_error err;
	int64_t value;

	sim_door_ask(live->host, p, SIM_DOOR_COUNTERS, 0, NULL,
		     sim_host_now(live->host) + 1000000000, &door, &err);
	value = door.counters[id];
	sim_door_free(&door);
	return value;
}

static void agrees(const char *table, const char *more, const char *name, enum counter_id id)
{
	struct sim_program *p = sim_host_program(live->host, name);
	int64_t expected = p->state == SIM_DOWN ? 0 : counter(p, id);
	char filter[100];
	json_t *result;

	snprintf(filter, sizeof(filter), "{\"node\":\"%.4s\",%s}", name, more);
	result = live_table(live->host, table, filter);
	ck_assert_msg((int64_t)json_array_size(json_object_get(result, "rows")) == expected,
		      "%s %s should have %lld rows: %.3000s", table, filter, (long long)expected,
		      json_dumps(result, 0));
	json_decref(result);
}

static void check(void)
{
	for (int node = 1; node <= 2; node++) {
		const char *cm = node == 1 ? "ccm1:callmanager" : "ccm2:callmanager";
		const char *ctim = node == 1 ? "ccm1:ctimanager" : "ccm2:ctimanager";

		agrees("devices", "\"status\":\"Registered\",\"class\":\"Phone\"", cm,
		       COUNTER_REGISTERED_HARDWARE_PHONES);
		agrees("devices", "\"status\":\"Registered\",\"class\":\"Cti\"", cm,
		       COUNTER_REGISTERED_OTHER_STATION_DEVICES);
		agrees("open-devices", "\"status\":\"Open\"", ctim, COUNTER_DEVICES_OPEN);
		agrees("open-lines", "\"status\":\"Open\"", ctim, COUNTER_LINES_OPEN);
	}
}

static void start_application(void)
{
	managed_do(live, "start-app", "name", "ivr", "ctimanagers", "ccm1,ccm2", NULL);
	managed_wait(live, 1000);
	live_do("app", "ivr", "open", "{\"device\":\"CTIP_6001\"}");
	live_do("app", "ivr", "open", "{\"device\":\"" LIVE_PHONE "\"}");
}

START_TEST(records_agree_with_the_counters_after_random_faults)
{
	static const char *const targets[] = { "ccm1:callmanager", "ccm2:callmanager",
					       "ccm1:ctimanager", "ccm2:ctimanager", "phones" };
	struct prng prng;

	prng_key(&prng, (uint64_t)_i, "", "faults");
	start_application();
	for (int step = 0; step < 12; step++) {
		const char *target = targets[prng_below(&prng, 5)];
		const char *verb = (const char *[]){ "kill", "term", "restart",
						     "freeze" }[prng_below(&prng, 4)];

		if (sim_host_program(live->host, target)->state == SIM_DOWN)
			verb = "start";
		managed_do(live, verb, "target", target, NULL);
		managed_wait(live, (int64_t)prng_below(&prng, 100000));
		if (!strcmp(verb, "freeze"))
			managed_do(live, "thaw", "target", target, NULL);
		managed_wait(live, 4321);
		check();
	}
}
END_TEST

static void up_without_management(const char *topology, size_t record_size)
{
	struct sim_host_options o = { .seed = 1, .speed = 1, .record_size = record_size };
	struct sim_error err = { 0 };
	struct db_error e;

	live = calloc(1, sizeof(*live));
	ck_assert_int_eq(sim_topology_load(&live->topology, topology, &err), 0);
	short_timers_add(live->topology);
	ck_assert_int_eq(db_memory(&live->db, &e), 0);
	ck_assert_int_eq(sim_topology_fill(live->topology, live->db, &err), 0);
	o.topology = live->topology;
	o.db = live->db;
	ck_assert_int_eq(sim_host_virtual(&live->host, &o, &err), 0);
	ck_assert_int_eq(sim_host_up(live->host, 10000000000, &err), 0);
}

START_TEST(an_srst_router_is_not_collected)
{
	up_without_management("branch-office", 0);
	managed_wait(live, 2000);
	check();
	managed_do(live, "fail-wan", "site", "branch", NULL);
	managed_wait(live, 300000);
	check();
	managed_do(live, "kill", "target", "branch:srst", NULL);
	managed_wait(live, 1000);
	check();
}
END_TEST

/* Without management the collector starts at its first use, when the small log has wrapped. */
START_TEST(the_servers_are_asked_when_the_log_has_overflowed)
{
	json_t *result;

	up_without_management("three-nodes", 1);
	start_application();
	managed_wait(live, 3600000);
	check();
	result = live_table(live->host, "devices", "{\"model\":7,\"addresses\":[\"127.1.2.*\"]}");
	ck_assert_uint_eq(json_array_size(json_object_get(result, "rows")), 8);
	json_decref(result);
	live_do("app", "ivr", "lineclose", "{\"device\":\"CTIP_6001\",\"dn\":\"6001\"}");
	check();
}
END_TEST

int main(int argc, char **argv)
{
	const struct suite_case cases[] = {
		LIVE_LOOP(records_agree_with_the_counters_after_random_faults, 8),
		SUITE_CASE_WITH(an_srst_router_is_not_collected, NULL, live_tear_down),
		SUITE_CASE_WITH(the_servers_are_asked_when_the_log_has_overflowed, NULL,
				live_tear_down),
	};

	return suite_main(argc, argv, "cluster/test_collector", cases,
			  sizeof(cases) / sizeof(cases[0]));
}
