/* Compares what `rehome audit` derives about gateways with what simulated gateways do. */
#include "tests/lib/audit.h"
#include "tests/lib/suite.h"

#include <stdarg.h>
#include <string.h>

#define MGCP  "protocol = 'MGCP', "
#define H323  "protocol = 'H.323', "
#define SRST  "srst_patterns = { '911' }, "
#define ALLOW "['Allow Peer to Preserve H.323 Calls'] = true"

/* Gateway gw is at a branch with SRST. Calls to 911 can also use hq. */
static void lab(const char *gateway, const char *parameters)
{
	char text[2000];

	snprintf(
		text, sizeof(text),
		"nodes = { 'a', 'b', 'c' }, pools = { p = 'g', q = 'g' }, "
		"groups = { g = { 'a', 'b' }, one = { 'a' }, near = { 'a', 'c' } }, "
		"sites = { w = { nodes = { %s }, pools = { { 'q', srst = true } } } }, "
		"phones = { { 'SEP1', dn = '2001', pool = 'q' } }, "
		"gateways = { { 'gw', pool = 'q', %s }, { 'hq', " H323 "pool = 'p' } }, "
		"route_groups = { { 'rg', trunks = { 'gw', 'hq' }, algorithm = 'top_down' } }, "
		"route_lists = { { 'rl', route_groups = { 'rg' }, group = 'g' } }, "
		"route_patterns = { { '911', route_list = 'rl' }, { '8XXX', route_list = 'rl' } }, "
		"parameters = { %s }",
		strstr(gateway, "near") ? "'c'" : "", gateway, parameters);
	audit_lab(text);
}

static void run(const char *scenario, int status)
{
	ck_assert_msg(rehome_run("run --no-report %s", scenario) == status, "%.2000s",
		      rehome_output);
}

__attribute__((format(printf, 1, 2))) static void simulate(const char *format, ...)
{
	char text[2000] = "local c = cluster('lab.lua', { virtual = true })\n"
			  "local gw, phone = c:gateway 'gw', c:phone '2001'\nadvance '20s'\n";
	va_list args;

	va_start(args, format);
	vsnprintf(text + strlen(text), sizeof(text) - strlen(text), format, args);
	va_end(args);
	rehome_write("proof.lua", text);
	run("proof.lua", 0);
}

static const json_t *wan(const json_t *result)
{
	return audit_element(result, "failures", "kind", "wan");
}

static const json_t *survival(const json_t *result, const char *key)
{
	return json_object_get(audit_element(result, "gateways", "name", "gw"), key);
}

static const struct {
	const char *gateway, *parameters, *wan_result;
} kinds[] = {
	{ MGCP, "", "unknown" },
	{ MGCP SRST "group = 'one'", "", "unknown" },
	{ MGCP SRST "circuit = 'isdn'", "", "dropped" },
	{ MGCP SRST "circuit = 'cas'", "", "preserved" },
	{ MGCP SRST "group = 'near'", "", "preserved" },
	{ H323 "preserve = true", "", "unknown" },
	{ H323, "['Allow Peer to Preserve H.323 Calls'] = false", "dropped" },
	{ H323, ALLOW, "unknown" },
	{ H323 "preserve = true", ALLOW, "preserved" },
};

START_TEST(connected_calls_end_as_predicted)
{
	const json_t *r;

	lab(kinds[_i].gateway, kinds[_i].parameters);
	r = audit_json(AUDIT_ANY_VERDICT, "lab.lua --no-report");
	simulate("local call = c:talk(gw, '2001') c:power_off 'a' call:expect_%s(within '3m')",
		 audit_text(survival(r, "node_failure"), "simulated"));
	simulate("local call = c:talk(gw, '2001') c:fail_wan 'w' call:expect_%s(within '3m')",
		 audit_text(survival(r, "wan_failure"), "simulated"));
	ck_assert_str_eq(audit_text(survival(r, "wan_failure"), "result"), kinds[_i].wan_result);
}
END_TEST

START_TEST(an_mgcp_gateway_moves_after_the_predicted_time)
{
	const json_t *r, *move;

	lab(MGCP SRST, "['MGCP KeepAlive Timeout'] = 40");
	r = audit_json(0, "lab.lua --no-report");
	audit_assert(audit_element(r, "failures", "name", "b"), "gateway_moves", "[]");
	for (int i = 0; i < 3; i++) {
		move = audit_element(i ? audit_element(r, "failures", "name", "a") : wan(r),
				     "gateway_moves", "name", "gw");
		simulate("expect(gw, 'GatewayKeepAliveAck', from(mark()), within '16s') c:%s\n"
			 "never(gw, 'GatewayUnregistered', within '%llds')\n"
			 "gw:wait_for_node('%s', within '1100ms')",
			 (const char *[]){ "fail_wan 'w'", "kill 'a'", "power_off 'a'" }[i],
			 audit_number(move, "outage_s") - 1,
			 audit_flag(move, "fallback") ? "w:srst" : audit_text(move, "to"));
	}
}
END_TEST

START_TEST(a_call_waits_for_a_dead_h323_gateway)
{
	const json_t *f;

	lab(H323, "['H225 TCP Timer'] = 7");
	f = audit_element(audit_json(1, "lab.lua --no-report"), "failures", "name", "gateway gw");
	audit_assert(audit_element(f, "dial", "number", "911"), "wait_s", "7");
	ck_assert_int_eq(rehome_run("audit lab.lua --no-report --details"), 1);
	rehome_says("after waiting 7 s");
	rehome_says("gw, hq: connected calls drop");
	simulate("c:unplug 'gw' advance '5m' phone:call '911'\n"
		 "never(c:gateway 'hq', 'GatewayCall', within '6900ms')\n"
		 "expect(c:gateway 'hq', 'GatewayCall', within '200ms')");
}
END_TEST

static const struct {
	const char *gateway, *number, *kind, *fix;
} gaps[] = {
	{ H323 "srst_patterns = { '8XXX' }", "911", "srst-emergency-call-fails", "911" },
	{ MGCP "srst_patterns = { '9.!' }", "911", "srst-emergency-call-fails", "'9.!,911'" },
	{ MGCP SRST "group = 'near'", "911", "srst-emergency-call-fails", "911 --group g" },
	{ H323 SRST "answer = true", "8123", "srst-call-fails", "911,8.1XX" },
};

START_TEST(a_call_that_fails_in_srst_has_a_finding_and_a_scenario)
{
	char options[100], scenario[500];
	const json_t *r;

	lab(gaps[_i].gateway, "");
	snprintf(options, sizeof(options), "--database lab.db --dial %s", gaps[_i].number);
	r = audit_json(!strcmp(gaps[_i].number, "911"), options);
	audit_assert(audit_element(wan(r), "dial", "number", gaps[_i].number), "result", "'lost'");
	snprintf(scenario, sizeof(scenario), "%s",
		 audit_text(audit_element(r, "findings", "kind", gaps[_i].kind), "scenario"));
	run(scenario, 1);
	ck_assert_int_eq(
		rehome_run("admin --database lab.db change gateway gw --gatewaysrstpatterns %s",
			   gaps[_i].fix),
		0);
	run(scenario, 0);
	r = audit_json(0, options);
	audit_assert(audit_element(wan(r), "dial", "number", gaps[_i].number), "via", "['gw']");
	audit_assert(audit_element(r, "checks", "name", "srst-calls"), "result", "'passed'");
}
END_TEST

START_TEST(without_patterns_calls_in_srst_are_neither_checked_nor_resolved)
{
	const json_t *r;

	lab(gaps[0].gateway, "}, assumed_sites = true, numbers = {"); /* as after an import */
	r = audit_json(1, "--database lab.db --no-report --maintenance a+b");
	audit_element(r, "findings", "kind", "maintenance-blocks-emergency");
	rehome_write("old.json", rehome_output);
	ck_assert_int_eq(
		rehome_run("admin --database lab.db change gateway gw --gatewaysrstpatterns ''"),
		0);
	r = audit_json(0, "--database lab.db --no-report --baseline old.json");
	rehome_says("--srst-patterns LIST");
	audit_assert(audit_element(wan(r), "dial", "number", "911"), "result", "'srst'");
	audit_element(json_object_get(r, "baseline"), "not_rechecked", "kind", gaps[0].kind);
}
END_TEST

START_TEST(a_scenario_unplugs_the_only_gateway_of_a_route)
{
	const json_t *r;

	lab(MGCP, "");
	ck_assert_int_eq(rehome_run("admin --database lab.db change routegroup rg --members gw"),
			 0);
	r = audit_json(1, "--database lab.db");
	r = audit_element(r, "findings", "kind",
			  _i ? "route-needs-gateway" : "emergency-call-lost");
	run(audit_text(r, "scenario"), 1);
	ck_assert_int_eq(rehome_run("admin --database lab.db change routegroup rg --members gw,hq"),
			 0);
	run(audit_text(r, "scenario"), 0);
}
END_TEST

#define LOOP(t, n)                                                                                 \
	{                                                                                          \
		.name = #t, .test = (t), .setup = audit_set_up, .teardown = rehome_tear_down,      \
		.loop_to = (n)                                                                     \
	}

int main(int argc, char **argv)
{
	const struct suite_case cases[] = {
		LOOP(connected_calls_end_as_predicted, sizeof(kinds) / sizeof(kinds[0])),
		LOOP(an_mgcp_gateway_moves_after_the_predicted_time, 1),
		LOOP(a_call_waits_for_a_dead_h323_gateway, 1),
		LOOP(a_call_that_fails_in_srst_has_a_finding_and_a_scenario,
		     sizeof(gaps) / sizeof(gaps[0])),
		LOOP(without_patterns_calls_in_srst_are_neither_checked_nor_resolved, 1),
		LOOP(a_scenario_unplugs_the_only_gateway_of_a_route, 2),
	};

	return suite_main(argc, argv, "e2e/test_audit_gateways", cases,
			  sizeof(cases) / sizeof(cases[0]));
}
