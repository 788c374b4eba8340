/* The ways out that `rehome audit` predicts for emergency calls, against real processes. */
#include "tests/lib/audit.h"
#include "tests/lib/suite.h"

#include <string.h>
#include <time.h>

#define PATIENCE_S 120

/* The gateway of headquarters has only node a. West prefers it, and then uses its own. */
static const char lab[] =
	"nodes = { 'a', 'b', 'c' }, groups = { g = { 'a', 'b' }, w = { 'c', 'b' }, one = { 'a' } "
	"}, "
	"pools = { hq = 'g', west = 'w' }, sites = { west = { nodes = { 'c' }, pools = { 'west' } "
	"} }, "
	"phones = { { 'HQ1', dn = '1001', pool = 'hq' }, { 'WEST1', dn = '2001', pool = 'west' } "
	"}, "
	"gateways = { { 'ds1@hq', protocol = 'MGCP', pool = 'hq', group = 'one' }, "
	"{ 'gw.west', protocol = 'H.323', pool = 'west' } }, "
	"route_groups = { { 'H', trunks = { 'ds1@hq' } }, "
	"{ 'W', algorithm = 'top_down', trunks = { 'ds1@hq', 'gw.west' } } }, "
	"local_route_groups = { { 'Local' } }, pool_route_groups = { "
	"{ 'hq', local_group = 'Local', route_group = 'H' }, "
	"{ 'west', local_group = 'Local', route_group = 'W' } }, "
	"route_lists = { { 'L', group = 'g', all_nodes = true, route_groups = { 'Local' } } }, "
	"route_patterns = { { '911', route_list = 'L' } }";

static const struct outage {
	const char *failure, *command;
	const char *nodes[2], *ways_out[2]; /* of HQ1 and WEST1 */
} outages[] = {
	{ "a", "kill a", { "b", "c" }, { "", "gw.west" } },
	{ "c", "kill c", { "a", "b" }, { "ds1@hq", "ds1@hq" } },
	{ "WAN of west", "fail-wan west", { "a", "c" }, { "ds1@hq", "gw.west" } },
};

static json_t *status;

static const json_t *registration(const char *phone)
{
	return json_array_get(
		json_object_get(audit_element(status, "devices", "name", phone), "at"), 0);
}

static bool is_idle_at(const char *phone, const char *node)
{
	AUDIT_EACH (trunk, status, "trunks")
		if (audit_size(trunk, "calls"))
			return false;
	return audit_is(registration(phone), "node", node) &&
	       audit_is(registration(phone), "state", "registered");
}

static bool leaves_on(const char *phone, const char *gateway)
{
	const json_t *call = json_array_get(json_object_get(registration(phone), "calls"), 0);

	AUDIT_EACH (trunk, status, "trunks")
		if (audit_is(trunk, "name", gateway) != (audit_size(trunk, "calls") > 0))
			return false;
	return audit_is(call, "state", *gateway ? "RINGBACK" : "REORDER");
}

static void await(bool (*holds)(const char *, const char *), const char *phone, const char *what)
{
	const time_t end = time(NULL) + PATIENCE_S;

	for (int i = 0;; rehome_pause(i++)) {
		ck_assert_int_eq(rehome_run("status --json"), 0);
		json_decref(status);
		status = json_loads(rehome_output, 0, NULL);
		if (holds(phone, what))
			return;
		ck_assert_msg(time(NULL) < end, "%s, %s: %.3000s", phone, what, rehome_output);
	}
}

START_TEST(emergency_calls_leave_as_the_audit_predicts)
{
	static const char *const phones[] = { "HQ1", "WEST1" }, *const sites[] = { "main", "west" };
	const struct outage *o = &outages[_i];
	const json_t *failure;

	audit_set_up();
	audit_lab(lab);
	failure =
		audit_element(audit_json(1, "lab.lua --no-report"), "failures", "name", o->failure);
	ck_assert_msg(rehome_run("up lab.lua") == 0, "%s", rehome_output);
	await(is_idle_at, "HQ1", "a");
	await(is_idle_at, "WEST1", "c");
	ck_assert_int_eq(rehome_run("%s", o->command), 0);
	ck_assert_int_eq(rehome_run("advance 3m"), 0); /* phones and gateways notice */
	for (size_t i = 0; i < 2; i++) {
		const json_t *via =
			json_object_get(audit_element(failure, "dial", "site", sites[i]), "via");

		ck_assert_str_eq(json_array_size(via) ? json_string_value(json_array_get(via, 0))
						      : "",
				 o->ways_out[i]);
		await(is_idle_at, phones[i], o->nodes[i]);
		ck_assert_msg(rehome_run("phone %s call 911", phones[i]) == 0, "%s", rehome_output);
		await(leaves_on, phones[i], o->ways_out[i]);
		ck_assert_int_eq(rehome_run("phone %s hangup", phones[i]), 0);
	}
	rehome_tear_down();
}
END_TEST

int main(int argc, char **argv)
{
	const struct suite_case cases[] = {
		SUITE_LOOP(emergency_calls_leave_as_the_audit_predicts, 0,
			   sizeof(outages) / sizeof(outages[0])),
	};

	return suite_main(argc, argv, "e2e/test_audit_real_calls", cases,
			  sizeof(cases) / sizeof(cases[0]));
}
