/* The scoreboard of a film, compared with what happens when each phone really dials. */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/wait.h>

#include "common/base/checked.h"
#include "common/base/hash.h"
#include "sim/base/json_text.h"
#include "sim/host/copy.h"
#include "sim/host/host_private.h"
#include "sim/state/calls_place.h"
#include "sim/state/film_private.h"
#include "sim/verb/scoreboard.h"
#include "tests/lib/suite.h"
#include "tests/lib/verbs.h"

#define SEEDS	 16
#define PHONES	 4 /* at each site */
#define PATIENCE 60

static const char *const sites[] = { "main", "s2", "s3" };
static uint64_t draws;

static int draw(int n)
{
	draws = hash64_u64(draws, 1);
	return (int)(draws >> 33) % n;
}

/* ---- the film ---- */

/* The value of each score, and under "" that of the scoreboard, at that time. */
static json_t *scores_at(int64_t at_ns)
{
	char *text = sim_film_json(sim_film(verbs.host, false), 0);
	json_t *film = json_loads(text, 0, NULL), *scores = json_object();
	const json_t *changes = json_object_get(film, "changes");
	json_int_t us = 0, thing = 0;

	for (size_t i = 0; i < json_array_size(changes); i += 3) {
		const size_t value = (size_t)json_integer_value(json_array_get(changes, i + 2));
		const json_t *is;

		us += json_integer_value(json_array_get(changes, i));
		thing += json_integer_value(json_array_get(changes, i + 1));
		is = json_array_get(json_object_get(film, "things"), (size_t)thing);
		if (us <= at_ns / 1000 &&
		    !strncmp(json_string_value(json_array_get(is, 0)), "score", 5))
			json_object_set(scores, json_string_value(json_array_get(is, 1)),
					json_array_get(json_object_get(film, "values"), value));
	}
	json_decref(film);
	free(text);
	return scores;
}

/* How many phones have that result; -1 if the scoreboard has no values at that time. */
static int count_at(int64_t at_ns, const char *score, const json_t *works)
{
	json_t *scores = scores_at(at_ns), *call;
	int n = 0;

	for (size_t i = 0; (call = json_array_get(json_object_get(scores, score), i)); i++)
		if (json_object_get(call, "works") == works)
			n += (int)json_integer_value(json_object_get(call, "phones"));
	if (!json_is_true(json_object_get(json_object_get(scores, ""), "known")))
		n = -1;
	json_decref(scores);
	return n;
}

static int count(const char *score, const json_t *works)
{
	return count_at(INT64_MAX, score, works);
}

/* ---- real calls ---- */

struct dialing {
	char phone[16], number[16], callee[16]; /* the callee, unless it is "", answers */
};

static const char *phone_name(char name[16], int site, int i)
{
	snprintf(name, 16, "SEP00000000%c00%c", '1' + site, '1' + i);
	return name;
}

static bool shows(const char *phone, int state, enum display_audio audio)
{
	struct cluster_state *display = call_display(verbs.host, phone);
	bool found = false;

	for (const struct state_shown *s = call_shown(display); s; s = s->next)
		found |= (state < 0 || (int)s->state == state) && s->audio >= audio;
	state_destroy(&display);
	return found;
}

/* Only the keys and the display of the phones are used. Gateways and the application answer. */
static json_t *dial(struct sim_host *copy, void *arg)
{
	const struct dialing *d = arg;
	const enum display_audio needed = strcmp(d->number, "5000") ? DISPLAY_HEARD : 0;

	for (int i = 0; i < 8 && shows(d->phone, -1, 0); i++) {
		call_press(copy, d->phone, "hangup", NULL, 0);
		verbs_advance(1);
	}
	call_press(copy, d->phone, "call", d->number, 0);
	for (int s = 0; s < PATIENCE && !shows(d->phone, DISPLAY_CONNECTED, needed); s++) {
		verbs_advance(1);
		if (*d->callee && shows(d->callee, DISPLAY_RINGING, 0))
			call_press(copy, d->callee, "answer", NULL, 0);
	}
	return json_pack("[b]", shows(d->phone, DISPLAY_CONNECTED, needed));
}

static bool connects(struct dialing *d)
{
	json_t *result = sim_host_in_copy(verbs.host, dial, d, 100, &verbs.err);
	const bool works = json_is_true(json_array_get(result, 0));

	ck_assert_msg(result, "%s", verbs.err.text);
	json_decref(result);
	return works;
}

/* Without a number, it tries every other phone, beginning with those of its own site. */
static bool can_call(int sites_n, int site, int phone, const char *number)
{
	struct dialing d = { .callee = "" };

	phone_name(d.phone, site, phone);
	for (int i = 0; i < (number ? 1 : sites_n * PHONES); i++) {
		if (!number)
			phone_name(d.callee, (site + i / PHONES) % sites_n, i % PHONES);
		snprintf(d.number, sizeof(d.number), "%s", number ? number : d.callee + 11);
		if (strcmp(d.callee, d.phone) != 0 && connects(&d))
			return true;
	}
	return false;
}

static bool can_call_site(int site, int phone, int other)
{
	struct dialing d;
	bool can = false;

	phone_name(d.phone, site, phone);
	for (int i = 0; i < PHONES && !can; i++) {
		snprintf(d.number, sizeof(d.number), "%s", phone_name(d.callee, other, i) + 11);
		can = connects(&d);
	}
	return can;
}

/* ---- generated clusters ---- */

/* The last phone of each site may not call out. Calls to an unreachable branch go to the operator. */
static void generate(int sites_n)
{
	char *text;
	size_t size;
	FILE *f = checked_memstream(&text, &size);

	fputs("local t = { nodes = { 'n1', 'n2', 'n3' }, groups = {}, pools = {}, sites = {},"
	      "gateways = {}, phones = {}, route_groups = {}, pool_route_groups = {},"
	      "partitions = { 'pstn' }, search_spaces = { all = { 'pstn' } },"
	      "local_route_groups = { { 'local' } },"
	      "route_lists = { { 'out', route_groups = { 'local', 'main' }, group = 'main' } },"
	      "route_patterns = { { '911', route_list = 'out', urgent = true },"
	      "  { '9.[2-9]XXXXXX', route_list = 'out', partition = 'pstn' } },"
	      "route_points = { { 'RP', dn = '5000', pool = 'main', cfna = '1001' } },"
	      "ports = { { 'P1', count = 2, dn = '6001', pool = 'main' } },"
	      "users = { u = { application = true, password = 'u', devices = { 'RP', 'P1', 'P2' },"
	      "  groups = { 'Standard CTI Enabled' } } },"
	      "apps = { ivr = { kind = 'ivr', user = 'u', ctimanagers = { 'n1', 'n2' }, config = {"
	      "  route_point = 'RP', ports = { 'P1', count = 2 }, operator = '1001',"
	      "  menus = { welcome = { say = 'Hello', keys = { ['0'] = 'operator' } } } } } } }\n"
	      "local function site(n, name, group, srst, protocol, channels, sip)\n"
	      "  t.groups[name], t.pools[name] = group, name\n"
	      "  t.sites[name] = n > 1 and { pools = { { name, srst = srst } } } or nil\n"
	      "  t.gateways[n] = { name .. '-gw', protocol = protocol, pool = name, answer = true,"
	      "    channels = channels, srst_patterns = n > 1 and srst and { '911', '9.!' } or nil "
	      "}\n"
	      "  t.route_groups[n] = { name, trunks = { name .. '-gw' } }\n"
	      "  t.pool_route_groups[n] = { name, local_group = 'local', route_group = name }\n"
	      "  for i = 1, 4 do t.phones[#t.phones + 1] = { 'SEP00000000' .. n .. '00' .. i,"
	      "    dn = n .. '00' .. i, pool = name, sip = sip, css = i < 4 and 'all' or nil,"
	      "    cfur = n > 1 and '1001' or nil } "
	      "end\n"
	      "end\n",
	      f);
	for (int i = 0; i < sites_n; i++) {
		static const char *const groups[] = { "'n1', 'n2'", "'n2', 'n3'", "'n2', 'n1'",
						      "'n1'" };
		const char *group = groups[draw(4)], *srst = draw(4) ? "true" : "false";
		const char *gateway = draw(2) ? "MGCP" : "H.323", *sip = draw(3) ? "false" : "true";

		fprintf(f, "site(%d, '%s', { %s }, %s, '%s', %d, %s)\n", i + 1, sites[i], group,
			srst, gateway, 1 + draw(2), sip);
	}
	fputs("return t", f);
	fclose(f);
	verbs_up_as(text);
	free(text);
}

/* A fault that does not apply is refused, which leaves one fault fewer. */
static void inject(int sites_n)
{
	static const char *const faults[][3] = {
		{ "kill", "n1" },      { "kill", "n2" },      { "freeze", "n1" },
		{ "freeze", "n2" },    { "power_off", "n1" }, { "fail_wan", "s2" },
		{ "fail_wan", "s2" },  { "kill", "app:ivr" }, { "freeze", "app:ivr" },
		{ "cut", "n1", "n2" },
	};
	const int which = draw(11), site = draw(sites_n);
	char phone[16];

	if (which == 10)
		ck_assert_int_eq(
			verb_do(SIM_ON_PHONE, "unplug", phone_name(phone, site, 1), NULL, NULL), 0);
	else
		verb_do(SIM_ON_CLUSTER, faults[which][0], "", faults[which][1], faults[which][2]);
}

START_TEST(the_scoreboard_agrees_with_a_real_call_from_every_phone)
{
	static const char *const abilities[][2] = {
		{ "inside" }, { "out", "95555555" }, { "emergency", "911" }, { "app:ivr", "5000" }
	};
	static const int pauses[] = { 1, 1, 10, 40, 200 };
	char phone[16], score[40];
	int sites_n;

	draws = (uint64_t)_i;
	sites_n = draw(2) ? 3 : 2;
	generate(sites_n);
	verbs_advance(5);
	sim_scoreboard_keep(verbs.host, SIM_SCORE_ALL);
	for (int site = 0; site < sites_n; site++)
		if (draw(2))
			verb_do(SIM_ON_PHONE, "call", phone_name(phone, site, 0), "95555555", NULL);
	verbs_advance(1);
	for (int faults = 1 + draw(2); faults; faults--) {
		inject(sites_n);
		verbs_advance(pauses[draw(5)]);
	}
	sim_scoreboard_update(verbs.host, false);
	for (int site = 0; site < sites_n; site++)
		for (int i = 0; i < 4; i++) {
			int yes = 0;

			for (int k = 0; k < PHONES; k++)
				yes += can_call(sites_n, site, k, abilities[i][1]);
			snprintf(score, sizeof(score), "%s %s", abilities[i][0], sites[site]);
			ck_assert_msg(count(score, json_true()) == yes &&
					      count(score, json_false()) == PHONES - yes,
				      "seed %d, %s: %d phones can call, but the scoreboard has %s",
				      _i, score, yes,
				      json_dumps(json_object_get(scores_at(INT64_MAX), score), 0));
		}
	for (int site = 0; site < sites_n; site++) {
		int yes = 0;

		for (int i = 0; i < sites_n * PHONES; i++)
			yes += i / PHONES != site && can_call_site(site, i % PHONES, i / PHONES);
		snprintf(score, sizeof(score), "sites %s", sites[site]);
		ck_assert_msg(count(score, json_true()) == yes &&
				      count(score, json_false()) == (sites_n - 1) * PHONES - yes,
			      "seed %d, %s: %d calls work, but the scoreboard has %s", _i, score,
			      yes, json_dumps(json_object_get(scores_at(INT64_MAX), score), 0));
	}
}
END_TEST

/* ---- when values hold ---- */

static void wait_for_copies(void)
{
	siginfo_t info;

	for (const struct film_round *r = verbs.host->film->rounds; r; r = r->next)
		ck_assert_int_eq(waitid(P_PID, (id_t)r->copy.pid, &info, WEXITED | WNOWAIT), 0);
}

static uint64_t run_failure(enum sim_scoring scoring, int64_t *failed_ns)
{
	verbs_up_on("call-center");
	if (scoring)
		sim_scoreboard_keep(verbs.host, scoring);
	verbs_advance(5);
	*failed_ns = sim_host_now(verbs.host);
	ck_assert_int_eq(verb_do(SIM_ON_CLUSTER, "fail_wan", "", "Denver", NULL), 0);
	verbs_advance(100);
	return sim_host_trace_hash(verbs.host);
}

START_TEST(late_values_have_the_time_of_their_state_and_change_nothing)
{
	int64_t at_ns;
	const uint64_t hash = run_failure(SIM_SCORE_NONE, &at_ns);

	ck_assert_int_eq(count("emergency Denver", json_true()), -1);
	verbs_down();
	ck_assert_uint_eq(run_failure(SIM_SCORE_PLAYED, &at_ns), hash);
	wait_for_copies();
	ck_assert_int_eq(count_at(at_ns - 1000000, "emergency Denver", json_true()), 8);
	ck_assert_int_eq(count_at(at_ns + 100000000, "emergency Denver", json_false()), 8);
	ck_assert_int_eq(count("emergency Denver", json_true()), 8);
	ck_assert_int_eq(count("app:Call-center Denver", json_false()), 8);

	ck_assert_int_eq(verb_do(SIM_ON_CLUSTER, "kill", "", "ccm1", NULL), 0);
	ck_assert_int_eq(count_at(at_ns + 99000000000, "inside Boston", json_true()), 8);
}
END_TEST

START_TEST(a_large_cluster_is_scored_only_on_request)
{
	verbs_up_as("return { nodes = { 'a' }, groups = { g = { 'a' } }, pools = { p = 'g' },"
		    "phones = { { 'SEP000000001001', count = 201, dn = '1001' } } }");
	sim_scoreboard_keep(verbs.host, SIM_SCORE_LIVE);
	verbs_advance(5);
	sim_scoreboard_update(verbs.host, false);
	ck_assert_ptr_null(verbs.host->film->rounds);
	ck_assert_int_eq(count("inside main", json_true()), -1);
	sim_scoreboard_update(verbs.host, true);
	wait_for_copies();
	ck_assert_int_eq(count("inside main", json_true()), 201);
	ck_assert_int_eq(verb_do(SIM_ON_PHONE, "unplug", "1001", NULL, NULL), 0);
	verbs_advance(1);
	ck_assert_int_eq(count("inside main", json_true()), -1);
}
END_TEST

START_TEST(an_unplugged_gateway_is_not_said_to_release_a_call)
{
	json_t *scores;
	char *text;
	int64_t at_ns;

	run_failure(SIM_SCORE_PLAYED, &at_ns);
	ck_assert_int_eq(verb_do(SIM_ON_PHONE, "unplug", "boston-gw", NULL, NULL), 0);
	verbs_advance(2);
	wait_for_copies();
	scores = scores_at(INT64_MAX);
	text = json_dumps(json_object_get(scores, "emergency Boston"), 0);
	ck_assert_msg(strstr(text, "boston-gw cannot carry the call") && !strstr(text, "due to"),
		      "%s", text);
	free(text);
	json_decref(scores);
}
END_TEST

int main(int argc, char **argv)
{
	const struct suite_case cases[] = {
		{ "the_scoreboard_agrees_with_a_real_call_from_every_phone",
		  the_scoreboard_agrees_with_a_real_call_from_every_phone, NULL, verbs_down,
		  .loop_to = SEEDS },
		SUITE_CASE_WITH(late_values_have_the_time_of_their_state_and_change_nothing, NULL,
				verbs_down),
		SUITE_CASE_WITH(a_large_cluster_is_scored_only_on_request, NULL, verbs_down),
		SUITE_CASE_WITH(an_unplugged_gateway_is_not_said_to_release_a_call, NULL,
				verbs_down),
	};

	return suite_main(argc, argv, "cluster/test_scoreboard", cases,
			  sizeof(cases) / sizeof(cases[0]));
}
