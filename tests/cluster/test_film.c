/* What sim/state/film.h records, read from its JSON as a page would read it. */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/param.h>

#include "common/base/checked.h"
#include "sim/base/json_text.h"
#include "sim/state/film.h"
#include "tests/lib/fault_rows.h"
#include "tests/lib/suite.h"

#define N(array) (sizeof(array) / sizeof((array)[0]))

/* ---- reading a film ---- */

struct reel {
	json_t *part;	 /* the newest */
	json_t *things;	 /* of all parts */
	json_t *changes; /* [ms, thing, value] */
};

static struct reel reel;

static double number(const json_t *object, const char *key)
{
	return json_number_value(json_object_get(object, key));
}

static void add_part(struct reel *r)
{
	const uint64_t since = (uint64_t)number(r->part, "next");
	char *text = sim_film_json(sim_film(verbs.host, false), since);
	json_int_t us = 0, thing = 0;
	const json_t *changes;

	if (!r->part)
		*r = (struct reel){ .things = json_array(), .changes = json_array() };
	json_decref(r->part);
	r->part = json_loads(text, 0, NULL);
	ck_assert_msg(r->part, "%.1000s", text);
	free(text);
	ck_assert_uint_eq((uint64_t)number(r->part, "since"), since);
	json_array_extend(r->things, json_object_get(r->part, "things"));
	changes = json_object_get(r->part, "changes");
	for (size_t i = 0; i < json_array_size(changes); i += 3) {
		const size_t value = (size_t)json_integer_value(json_array_get(changes, i + 2));

		us += json_integer_value(json_array_get(changes, i));
		thing += json_integer_value(json_array_get(changes, i + 1));
		if (json_array_append_new(
			    r->changes, json_pack("[f, O, O]", (double)us / 1000,
						  json_array_get(r->things, (size_t)thing),
						  json_array_get(json_object_get(r->part, "values"),
								 value))) < 0)
			ck_abort_msg("change %zu has no thing or no value", i / 3);
	}
}

static void forget(struct reel *r)
{
	json_decref(r->part);
	json_decref(r->things);
	json_decref(r->changes);
	*r = (struct reel){ 0 };
}

static bool is_about(const json_t *change, const char *kind, const char *name)
{
	const json_t *thing = json_array_get(change, 1);

	return !strcmp(json_string_value(json_array_get(thing, 0)), kind) &&
	       !strcmp(json_string_value(json_array_get(thing, 1)), name);
}

/* The newest change of a thing, as the film has it now. */
static const json_t *last_change(const char *kind, const char *name)
{
	add_part(&reel);
	for (size_t i = json_array_size(reel.changes); i--;)
		if (is_about(json_array_get(reel.changes, i), kind, name))
			return json_array_get(reel.changes, i);
	return NULL;
}

/* "[thing] value", with single quotes; "" if there has been no such thing. Valid until the next call. */
static const char *now(const char *kind, const char *name)
{
	static char text[1000];
	const json_t *change = last_change(kind, name);
	FILE *f = fmemopen(text, sizeof(text), "w");

	*text = '\0';
	for (size_t i = 1; change && i <= 2; i++) {
		json_dumpf(json_array_get(change, i), f, JSON_COMPACT | JSON_ENCODE_ANY);
		fputs(i == 1 ? " " : "", f);
	}
	fclose(f);
	for (char *quote; (quote = strchr(text, '"'));)
		*quote = '\'';
	return text;
}

#define HAS(kind, name, part)                                                                      \
	ck_assert_msg(strstr(now(kind, name), part), "%s %s lacks %s: %s", kind, name, part,       \
		      now(kind, name))
#define GONE(kind, name) HAS(kind, name, "] null")

/* ---- the cluster ---- */

static void does(const char *verb, const char *first, const char *second)
{
	ck_assert_msg(verb_do(SIM_ON_CLUSTER, verb, "", first, second) == 0, "%s %s: %s", verb,
		      first, verbs.err.text);
}

static void presses(const char *phone, const char *key, const char *digits)
{
	ck_assert_msg(verb_do(SIM_ON_PHONE, key, phone, digits, NULL) == 0, "%s: %s", key,
		      verbs.err.text);
	verbs_advance(1);
}

static void administer(const char *line)
{
	does("administer", line, NULL);
	verbs_advance(5);
}

static void up(void)
{
	fault_cluster_up();
	sim_film(verbs.host, true);
	add_part(&reel);
}

static void down(void)
{
	forget(&reel);
	verbs_down();
}

/* ---- recording ---- */

START_TEST(recording_does_not_change_the_simulation)
{
	uint64_t hashes[2];
	int64_t ends[2];

	for (int filmed = 0; filmed < 2; filmed++) {
		fault_cluster_up();
		if (filmed)
			sim_film(verbs.host, true);
		fault_inject(fault_row(_i));
		for (int i = 0; i < 4; i++) {
			verbs_advance(10);
			if (filmed)
				add_part(&reel);
		}
		does("clear_faults", NULL, NULL);
		hashes[filmed] = sim_host_trace_hash(verbs.host);
		ends[filmed] = sim_host_now(verbs.host);
		ck_assert(!filmed || json_array_size(reel.changes));
		down();
	}
	ck_assert_uint_eq(hashes[0], hashes[1]);
	ck_assert_int_eq(ends[0], ends[1]);
}
END_TEST

START_TEST(the_parts_add_up_to_the_whole)
{
	static const char *const steps[][2] = {
		{ "kill", "ccm2" },
		{ "fail_wan", "branch" },
		{ "administer", "add phone SEPN --pool hq" },
		{ "start", "ccm2" },
		{ "restore_wan", "branch" },
		{ "freeze", "app:ivr" },
	};
	struct reel whole = { 0 };

	up();
	for (size_t i = 0; i < N(steps); i++) {
		does(steps[i][0], steps[i][1], NULL);
		add_part(&reel);
		ck_assert_uint_gt(json_array_size(json_object_get(reel.part, "changes")), 0);
		verbs_advance(100);
		add_part(&reel);
	}
	add_part(&whole);
	add_part(&reel);
	ck_assert(json_equal(reel.things, whole.things));
	ck_assert(json_equal(reel.changes, whole.changes));
	ck_assert(number(whole.part, "lost") == 0 && number(whole.part, "merged") == 0);
	add_part(&whole);
	ck_assert_uint_eq(json_array_size(json_object_get(whole.part, "changes")), 0);
	ck_assert_uint_eq(json_array_size(json_object_get(whole.part, "things")), 0);
	forget(&whole);
	down();
}
END_TEST

/* Lines are details, which have a lower limit than other changes, such as marks. */
START_TEST(old_changes_are_merged_to_bound_the_size)
{
	const int made = _i ? 80000 : 20000;
	const size_t limit = _i ? 52000 : 9000;
	size_t later = 0, moves = 0;
	char last[30];

	up();
	does("kill", "ccm2:callmanager", NULL);
	verbs_advance(5);
	for (int i = 1; i <= made; i++) {
		if (i % 1000 == 1)
			verbs_advance(1);
		if (_i)
			sim_film_mark(verbs.host, json_integer(i));
		else
			sim_film_line(verbs.host, i);
	}
	forget(&reel);
	add_part(&reel);
	ck_assert_uint_lt(json_array_size(reel.changes), limit);
	ck_assert(number(reel.part, "merged") > 0);
	/* After that time, nothing is missing. */
	for (size_t i = json_array_size(reel.changes); i--;) {
		const json_t *change = json_array_get(reel.changes, i);

		moves += is_about(change, "phone", "SEPF");
		if (is_about(change, "mark", _i ? "story" : "line") &&
		    json_number_value(json_array_get(change, 0)) > number(reel.part, "merged") &&
		    json_integer_value(json_array_get(change, 2)) != made - (json_int_t)later++)
			ck_abort_msg("a change after the merged part is missing");
	}
	ck_assert_uint_gt(later, limit / 4);
	ck_assert(_i ? moves == 1 : moves > 1);
	snprintf(last, sizeof(last), "] %d", made);
	HAS("mark", _i ? "story" : "line", last);
	HAS("phone", "SEPF", "'at':3");
	HAS("program", "ccm2:callmanager", "'state':'down'");
	down();
}
END_TEST

START_TEST(a_log_that_has_wrapped_is_corrected_from_the_programs)
{
	verbs.record_size = 1 << 18;
	fault_cluster_up();
	verbs.record_size = 0;
	HAS("phone", "SEPF", "'at':2");
	ck_assert(number(reel.part, "lost") == 0);
	does("kill", "ccm2:callmanager", NULL);
	does("fail_wan", "branch", NULL);
	add_part(&reel); /* in real time, faults have a log of their own */
	does("cut", "spare", "ccm3");
	verbs_advance(3600);
	HAS("link", "spare:callmanager", "'up':false");
	HAS("phone", "SEPC", "'at':3,'listed':[3]");
	ck_assert(number(reel.part, "lost") > 3600 * 1000);
	HAS("port", "PORT", "'at':3");
	HAS("phone", "SEPF", "'at':21");
	HAS("program", "ccm2:callmanager", "'state':'down','fault':'kill'");
	HAS("provider", "app:ivr", "'at':1");
	HAS("program", "ccm2:callmanager", "'stop':{'on':'program','wording':'was killed'");
	HAS("fault", "fail_wan", "'on':'site'");
	HAS("fault", "fail_wan", "'end':'restore_wan','properties':40");
	/* It follows the log again. */
	does("start", "ccm2:callmanager", NULL);
	does("restore_wan", "branch", NULL);
	add_part(&reel);
	verbs_advance(185);
	HAS("phone", "SEPC", "'at':2");
	GONE("fault", "fail_wan");
	down();
}
END_TEST

/* ---- countdowns ---- */

static const struct {
	const char *fault, *target, *other, *repair;
	const char *who, *brief;
	const char *kind,
		*before;       /* the thing, and the part of its value that the countdown ends */
	int early_ms, late_ms; /* by which the change may miss the countdown's end */
} countdowns[] = {
	{ "freeze", "ccm2", NULL, NULL, "SEPF", "gives up", "phone", "'at':2,", 1, 100 },
	{ "cut", "ccm2:callmanager", "phones", NULL, "SEPF", "gives up", "phone", "'at':2,", 1000,
	  1000 },
	{ "fail_wan", "branch", NULL, "restore_wan", "SEPF", "returns", "phone", "'at':21,", 1,
	  100 },
	{ "power_off", "ccm2", NULL, "start", "ccm2:callmanager", "ready", "program", "'starting'",
	  1, 1000 },
	{ "freeze", "app:ivr", NULL, NULL, "app:ivr", "times out", "provider", "'listed':[1]", 1000,
	  1000 },
	{ "freeze", "ccm1:ctimanager", NULL, NULL, "app:ivr", "gives up", "provider", "'at':1,",
	  1000, 1000 },
	{ "freeze", "ccm2:callmanager", NULL, NULL, "ccm1:callmanager", "link times out", "link",
	  "'up':true", 10000, 1000 },
};

START_TEST(a_countdown_ends_when_the_awaited_change_happens)
{
	const char *who = countdowns[_i].who, *kind = countdowns[_i].kind;
	double first = 0, until = 0, changed;
	int shown_s = 0;

	up();
	does(countdowns[_i].fault, countdowns[_i].target, countdowns[_i].other);
	if (countdowns[_i].repair) {
		verbs_advance(300);
		does(countdowns[_i].repair, countdowns[_i].target, NULL);
	}
	verbs_advance(1);
	for (int s = 0; strstr(now(kind, who), countdowns[_i].before); s++) {
		const json_t *wait = json_array_get(last_change("wait", who), 2);

		ck_assert_msg(s < 1000, "nothing happens: %s", now("wait", who));
		if (!strcmp(sim_json_string(wait, "brief"), countdowns[_i].brief)) {
			until = number(wait, "until");
			first = first > 0 ? first : until;
			shown_s++;
		}
		verbs_advance(1);
	}
	ck_assert_msg(shown_s > 1, "there was no countdown; now: %s", now(kind, who));
	changed = json_number_value(json_array_get(last_change(kind, who), 0));
	ck_assert_msg(changed > MAX(first, until) - countdowns[_i].early_ms &&
			      changed < MIN(first, until) + countdowns[_i].late_ms,
		      "%s %s at %.0f ms, later at %.0f ms, but the change is at %.0f ms", who,
		      countdowns[_i].brief, first, until, changed);
	verbs_advance(1);
	ck_assert_msg(!strstr(now("wait", who), countdowns[_i].brief), "%s", now("wait", who));
	down();
}
END_TEST

START_TEST(a_healthy_cluster_waits_for_nothing_and_records_nothing)
{
	uint64_t events;

	up();
	verbs_advance(10);
	add_part(&reel);
	events = sim_film_events(sim_film(verbs.host, true));
	verbs_advance(600);
	add_part(&reel);
	ck_assert_uint_eq(json_array_size(json_object_get(reel.part, "changes")), 0);
	ck_assert_uint_eq(sim_film_events(sim_film(verbs.host, true)), events);
	does("unplug", "SEPF", NULL);
	ck_assert_uint_gt(sim_film_events(sim_film(verbs.host, true)), events);
	down();
}
END_TEST

/* ---- the configuration ---- */

START_TEST(devices_and_pools_are_added_changed_renamed_and_removed)
{
	up();
	administer("add group other ccm3,ccm1");
	administer("add devicepool new other");
	HAS("pool", "new", "'group':[3,1]"); /* although it has no devices */
	administer("add phone SEPN --pool new --dn 1009");
	HAS("pool", "new", "'group':[3,1]");
	HAS("phone", "SEPN", "'1009'");
	HAS("phone", "SEPN", "'at':3");
	administer("change devicepool new --name newer");
	GONE("pool", "new");
	HAS("pool", "newer", "'group':[3,1]");
	HAS("phone", "SEPN", "'at':3");
	does("set_group", "other", "ccm1,ccm2");
	HAS("pool", "newer", "'group':[1,2]");
	does("set_pool", "hq", "other");
	HAS("pool", "hq", "'group':[1,2]");
	administer("change phone SEPN --name SEPM");
	GONE("phone", "SEPN");
	HAS("phone", "SEPM", "'at':1");
	administer("change phone SEPM --pool far");
	does("reset", "SEPM", NULL);
	verbs_advance(61);
	HAS("phone", "SEPM", "'at':2");
	administer("remove devicepool newer");
	GONE("pool", "newer");
	administer("remove line SEPM 1");
	administer("remove phone SEPM");
	GONE("phone", "SEPM");
	down();
}
END_TEST

START_TEST(nodes_are_added_renamed_and_removed)
{
	up();
	administer("add node ccm5");
	HAS("node", "ccm5", "['node','ccm5',5] {");
	administer("change node spare --name extra");
	GONE("node", "spare");
	GONE("program", "spare:callmanager");
	HAS("node", "extra", "['node','extra',4] {");
	HAS("program", "extra:callmanager", "'state':'ready'");
	administer("remove node extra");
	GONE("node", "extra");
	GONE("program", "extra:callmanager");
	GONE("program", "extra:ctimanager");
	down();
}
END_TEST

/* ---- calls and trunks ---- */

START_TEST(cal_04_a_call_is_preserved_until_its_phones_hang_up)
{
	up();
	HAS("calls", "SEPA", "'CONNECTED','1001','1002']]");
	presses("SEPF", "call", "1003");
	HAS("calls", "SEPF", "'RINGBACK','2001','1003']]");
	does("kill", "ccm2:callmanager", NULL);
	verbs_advance(5);
	GONE("calls", "SEPF"); /* it had not been answered */
	GONE("calls", "SEPC");
	HAS("phone", "SEPA", "'phase':'preserved','at':0");
	HAS("calls", "SEPA", "'PRESERVED','1001','1002']]");
	HAS("calls", "SEPB", "'PRESERVED','1002','1001']]");
	presses("SEPA", "hangup", NULL);
	verbs_advance(5);
	GONE("calls", "SEPA");
	GONE("calls", "SEPB");
	HAS("phone", "SEPA", "'phase':'in','at':3");
	down();
}
END_TEST

/* The trunk leads back into the cluster. */
START_TEST(trunks_and_gateways_follow_their_nodes)
{
	verbs_up_as("return { nodes = { 'ccm1', 'ccm2' }, groups = { g = { 'ccm1', 'ccm2' } },"
		    " pools = { p = 'g' }, phones = { { 'SEP1', count = 2, dn = '1001' } },"
		    " sip_trunks = { { 'loop', destinations = { '127.1.0.1' } } },"
		    " route_patterns = { { '9.XXXX', discard = 'PreDot', trunk = 'loop' } } }");
	sim_film(verbs.host, true);
	administer("add gateway gw MGCP --pool p");
	HAS("trunk", "loop", "'phase':'in','at':1,'listed':[1,2]");
	HAS("gateway", "gw", "'phase':'in','at':1,'listed':[1]");
	presses("SEP1", "call", "91002");
	presses("SEP2", "answer", NULL);
	HAS("calls", "loop", "'CONNECTED'");
	presses("SEP1", "hangup", NULL);
	GONE("calls", "loop");
	does("kill", "ccm1", NULL);
	verbs_advance(1);
	HAS("trunk", "loop", "'phase':'in','at':2,'listed':[2]");
	verbs_advance(30);
	HAS("gateway", "gw", "'phase':'in','at':2,'listed':[2]");
	does("kill", "ccm2", NULL);
	HAS("trunk", "loop", "'phase':'out','at':0");
	verbs_advance(31);
	HAS("gateway", "gw", "'phase':'out','at':0");
	down();
}
END_TEST

int main(int argc, char **argv)
{
	int faults = 0;

	while (fault_row(faults))
		faults++;
	const struct suite_case cases[] = {
		SUITE_LOOP(recording_does_not_change_the_simulation, 0, faults),
		SUITE_CASE(the_parts_add_up_to_the_whole),
		SUITE_LOOP(old_changes_are_merged_to_bound_the_size, 0, 2),
		SUITE_CASE(a_log_that_has_wrapped_is_corrected_from_the_programs),
		SUITE_LOOP(a_countdown_ends_when_the_awaited_change_happens, 0, N(countdowns)),
		SUITE_CASE(a_healthy_cluster_waits_for_nothing_and_records_nothing),
		SUITE_CASE(devices_and_pools_are_added_changed_renamed_and_removed),
		SUITE_CASE(nodes_are_added_renamed_and_removed),
		SUITE_CASE(cal_04_a_call_is_preserved_until_its_phones_hang_up),
		SUITE_CASE(trunks_and_gateways_follow_their_nodes),
	};

	return suite_main(argc, argv, "cluster/test_film", cases, N(cases));
}
