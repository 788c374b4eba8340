/* The data of the chart of devices in service (sim/report/chart.h). */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "common/msg/messages.h"
#include "sdl/program.h"
#include "sim/report/chart.h"
#include "tests/lib/suite.h"
#include "tests/lib/verbs.h"

static struct report_chart *chart;
static struct sim_reader *reader;
static json_t *data;

/* Phones at headquarters, and two at a branch with SRST. */
static void up(int phones)
{
	char text[600];

	snprintf(text, sizeof(text),
		 "return { nodes = { 'ccm1', 'ccm2' },"
		 "groups = { all = { 'ccm1', 'ccm2' } }, pools = { hq = 'all', far = 'all' },"
		 "sites = { branch = { pools = { { 'far', srst = true } } } }, phones = {"
		 "{ 'SEP000000010000', count = %d, dn = '10000', pool = 'hq' },"
		 "{ 'SEP000000020000', count = 2, dn = '20000', pool = 'far' } } }",
		 phones);
	verbs_up_as(text);
	chart = report_chart_new();
	reader = sim_reader_new(verbs.host);
}

static void down(void)
{
	json_decref(data);
	data = NULL;
	sim_reader_destroy(&reader);
	report_chart_destroy(&chart);
	verbs_down();
}

static void add(void *arg, const struct sdl_record_entry *entry)
{
	report_chart_add(arg, entry);
}

static void update(void)
{
	sim_reader_read(reader, add, chart);
	json_decref(data);
	data = report_chart_json(chart, 0);
}

static void after(const char *command, const char *target, int seconds)
{
	if (command)
		ck_assert_msg(verb_do(SIM_ON_CLUSTER, command, "", target, NULL) == 0, "%s",
			      verbs.err.text);
	verbs_advance(seconds);
	update();
}

/* Compares the last element of a list, without its time. */
static void last_is(const char *list, const char *expected)
{
	const json_t *all = json_object_get(data, list);
	json_t *last = json_copy(json_array_get(all, json_array_size(all) - 1));
	char *text;

	json_array_remove(last, 0);
	text = json_dumps(last, JSON_COMPACT);
	ck_assert_str_eq(text, expected);
	free(text);
	json_decref(last);
}

START_TEST(a_power_loss_empties_its_node_long_before_the_phones_move)
{
	up(3);
	after(NULL, NULL, 1);
	last_is("samples", "[5,0,0]");
	after("power_off", "ccm1", 20);
	last_is("samples", "[0,0,0]");
	after(NULL, NULL, 40);
	last_is("samples", "[0,5,0]");
	after("start", "ccm1", 480);
	last_is("samples", "[5,0,0]");
	after("unplug", "10000", 0);
	after(NULL, NULL, 1);
	last_is("samples", "[4,0,0]");
	last_is("faults", "[\"unplug SEP000000010000\",false]");
	after("plug", "10000", 70);
	last_is("samples", "[5,0,0]");
	last_is("faults", "[\"plug SEP000000010000\",true]");
}
END_TEST

START_TEST(a_router_is_a_node_and_no_phone_counts_twice)
{
	const json_t *sample;
	size_t i;

	up(3);
	after(NULL, NULL, 1);
	after("fail_wan", "branch", 150);
	last_is("nodes", "[\"branch:srst\"]");
	last_is("samples", "[3,0,2]");
	after("freeze", "branch:srst", 1);
	last_is("samples", "[3,0,0]");
	after("thaw", "branch:srst", 1);
	last_is("samples", "[3,0,2]");
	after("restore_wan", "branch", 200);
	last_is("samples", "[5,0,0]");
	after("freeze", "ccm1", 100);
	after("thaw", "ccm1", 1);
	last_is("samples", "[0,5,0]");
	json_array_foreach(json_object_get(data, "samples"), i, sample)
	{
		int counts[3];
		double ms;

		ck_assert_int_eq(json_unpack((json_t *)(uintptr_t)sample, "[f, i, i, i]", &ms,
					     &counts[0], &counts[1], &counts[2]),
				 0);
		ck_assert_int_le(counts[0] + counts[1] + counts[2], 5);
	}
}
END_TEST

static void cti_port(uint16_t number, uint8_t node, const void *message)
{
	static uint64_t buffer[64];
	struct sdl_record_entry *e = (struct sdl_record_entry *)buffer;

	*e = (struct sdl_record_entry){
		.kind = SDL_REC_SIGNAL, .node = node, .app = SDL_APP_CALLMANAGER, .number = number
	};
	e->payload_len = (uint32_t)sdl_pack(number, message, e->payload, 200);
	report_chart_add(chart, e);
	update();
}

START_TEST(a_port_that_two_nodes_register_counts_once_until_both_release_it)
{
	DaRegistration registration = DA_REGISTRATION__INIT;
	DaUnregister removal = DA_UNREGISTER__INIT;

	registration.device = removal.device = (char *)"CTIP_6001";
	registration.kind = DEVICE_KIND__DEVICE_CTI_PORT;
	up(3);
	after(NULL, NULL, 1);
	cti_port(SIG_DaRegisterReq, 1, &registration);
	last_is("samples", "[6,0,0]");
	cti_port(SIG_DaRegisterReq, 2, &registration);
	last_is("samples", "[5,1,0]");
	cti_port(SIG_DaUnregisterReq, 2, &removal);
	last_is("samples", "[6,0,0]");
	cti_port(SIG_DaUnregisterReq, 1, &removal);
	last_is("samples", "[5,0,0]");
}
END_TEST

START_TEST(merged_samples_keep_the_shortest_outage)
{
	const int64_t second_ns = 1000000000;
	const json_t *sample;
	bool found = false;
	size_t i;

	up(3);
	after(NULL, NULL, 1);
	ck_assert_int_eq(verb_do(SIM_ON_CLUSTER, "fail_wan", "", "branch", NULL), 0);
	after(NULL, NULL, 200);
	last_is("samples", "[3,0,2]");
	for (int64_t s = 1000; s < 1000 + 2 * REPORT_CHART_SAMPLES_MAX; s++) {
		report_chart_fault(chart, s * second_ns, "freeze branch:srst");
		if (s == 1234) {
			report_chart_fault(chart, s * second_ns + 1000, "freeze ccm1:callmanager");
			report_chart_fault(chart, s * second_ns + 2000, "thaw ccm1:callmanager");
		}
		report_chart_fault(chart, s * second_ns + 3000, "thaw branch:srst");
	}
	update();
	last_is("samples", "[3,0,2]");
	ck_assert_uint_le(json_array_size(json_object_get(data, "samples")),
			  REPORT_CHART_SAMPLES_MAX);
	ck_assert_uint_eq(json_array_size(json_object_get(data, "faults")),
			  REPORT_CHART_FAULTS_MAX);
	json_array_foreach(json_object_get(data, "samples"), i, sample) found =
		found || (json_real_value(json_array_get(sample, 0)) == 1234000.001 &&
			  json_integer_value(json_array_get(sample, 1)) == 0);
	ck_assert(found);
}
END_TEST

static void skip(void *arg, const struct sdl_record_entry *entry)
{
	(void)arg;
	(void)entry;
}

START_TEST(after_lost_entries_the_chart_starts_again_from_the_status)
{
	json_t *status;

	up(3);
	verbs_advance(1);
	sim_reader_read(reader, skip, NULL);
	report_chart_lose(chart);
	update();
	ck_assert(json_is_false(json_object_get(data, "complete")));
	ck_assert_int_eq(verb_do(SIM_ON_CLUSTER, "status", "", "true", NULL), 0);
	status = json_loads(verbs.text, 0, NULL);
	report_chart_recover(chart, status, sim_host_now(verbs.host));
	json_decref(status);
	update();
	ck_assert(json_is_true(json_object_get(data, "complete")));
	last_is("samples", "[5,0,0]");
	after("kill", "ccm1", 5);
	last_is("samples", "[0,5,0]");
}
END_TEST

START_TEST(a_chart_says_when_it_omits_faults)
{
	up(1);
	for (int i = 0; i < REPORT_CHART_FAULTS_MAX; i++)
		report_chart_fault(chart, i, "heal");
	update();
	ck_assert(json_is_false(json_object_get(data, "faults_omitted")));
	report_chart_fault(chart, REPORT_CHART_FAULTS_MAX, "heal");
	update();
	ck_assert(json_is_true(json_object_get(data, "faults_omitted")));
}
END_TEST

#define CASE(name) SUITE_CASE_WITH(name, NULL, down)

int main(int argc, char **argv)
{
	const struct suite_case cases[] = {
		CASE(a_power_loss_empties_its_node_long_before_the_phones_move),
		CASE(a_router_is_a_node_and_no_phone_counts_twice),
		CASE(a_port_that_two_nodes_register_counts_once_until_both_release_it),
		CASE(merged_samples_keep_the_shortest_outage),
		CASE(after_lost_entries_the_chart_starts_again_from_the_status),
		CASE(a_chart_says_when_it_omits_faults),
	};

	return suite_main(argc, argv, "cluster/test_chart", cases,
			  sizeof(cases) / sizeof(cases[0]));
}
