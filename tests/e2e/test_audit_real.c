/* The predictions of `rehome audit` against real processes, one cluster for each single failure. */
#include "tests/lib/audit.h"
#include "tests/lib/suite.h"

#include <stdlib.h>
#include <string.h>
#include <time.h>

#define LAB	   "tests/e2e/audit-lab.lua"
#define SITES	   "tests/e2e/audit-sites.lua"
#define FAILURES   12
#define PATIENCE_S 120
#define STEP_S	   20
#define RECOVERY_S 1200	 /* longer than phones avoid a failed node */
#define CALLER	   "HQ1" /* in service after every failure */

static const json_t *result;
static json_t *status;

static void must(const char *command)
{
	ck_assert_msg(rehome_run("%s", command) == 0, "%s: %.2000s", command, rehome_output);
}

static bool lists(const json_t *object, const char *key, const char *name)
{
	AUDIT_EACH (text, object, key)
		if (!strcmp(json_string_value(text), name))
			return true;
	return false;
}

static const char *predicted_node(const json_t *failure, const char *device)
{
	if (lists(failure, "in_srst", device))
		return audit_text(audit_element(result, "sites", "name",
						audit_text(failure, "name") + strlen("WAN of ")),
				  "srst");
	if (lists(failure, "out_of_service", device))
		return "";
	AUDIT_EACH (move, failure, "moves")
		if (lists(move, "devices", device))
			return audit_text(move, "to");
	AUDIT_EACH (move, json_object_get(result, "healthy"), "moves")
		if (lists(move, "devices", device))
			return audit_text(move, "to");
	return "";
}

static const json_t *registration(const char *device)
{
	return json_array_get(
		json_object_get(audit_element(status, "devices", "name", device), "at"), 0);
}

/* Each of these returns what differs from the prediction, or NULL. */
typedef const char *comparison(const json_t *prediction);

static const char *devices_differ(const json_t *failure)
{
	AUDIT_EACH (d, status, "devices") {
		const char *name = audit_text(d, "name");
		const json_t *at = registration(name);
		/* Timing decides which of them a full node takes, so only its load is compared. */
		bool competes =
			!strncmp(name, "SPARE", 5) && lists(failure, "programs", "hub:callmanager");

		if ((at && !audit_is(at, "state", "registered")) ||
		    (!competes && !audit_is(at, "node", predicted_node(failure, name))))
			return name;
	}
	return NULL;
}

static const char *load_differs(const json_t *failure)
{
	AUDIT_EACH (node, failure, "load") {
		long long registered = 0;

		AUDIT_EACH (d, status, "devices")
			registered += audit_is(registration(audit_text(d, "name")), "node",
					       audit_text(node, "node"));
		if (registered !=
		    audit_number(json_object_get(node, "registered_devices"), "value"))
			return audit_text(node, "node");
	}
	return NULL;
}

static const char *applications_differ(const json_t *failure)
{
	AUDIT_EACH (app, json_object_get(result, "healthy"), "applications") {
		const char *name = audit_text(app, "name"), *real = "";
		const char *predicted = audit_text(app, "ctimanager");

		AUDIT_EACH (change, failure, "applications")
			if (audit_is(change, "name", name))
				predicted = audit_text(change, "ctimanager");
		AUDIT_EACH (p, status, "providers")
			if (audit_is(p, "user", name))
				real = json_string_value(json_array_get(
					json_object_get(status, "nodes"),
					strtoul(audit_text(p, "process"), NULL, 10) - 1));
		if (strcmp(real, predicted) != 0)
			return name;
	}
	return NULL;
}

static const char *state_differs(const json_t *failure)
{
	const char *what = devices_differ(failure);

	what = what ? what : load_differs(failure);
	return what ? what : applications_differ(failure);
}

static const char *call_differs(const json_t *call)
{
	const json_t *own = json_array_get(json_object_get(registration(CALLER), "calls"), 0);

	if (!audit_is(own, "state", audit_is(call, "result", "lost") ? "REORDER" : "RINGBACK"))
		return "the caller's state";
	AUDIT_EACH (d, status, "devices") {
		const char *name = audit_text(d, "name");

		if (strcmp(name, CALLER) != 0 &&
		    lists(call, "rings", name) != (audit_size(registration(name), "calls") > 0))
			return name;
	}
	return NULL;
}

static const char *has_calls(const json_t *unused)
{
	(void)unused;
	AUDIT_EACH (d, status, "devices")
		if (audit_size(registration(audit_text(d, "name")), "calls"))
			return audit_text(d, "name");
	return NULL;
}

static const char *difference(comparison *differs, const json_t *prediction)
{
	must("status --json");
	json_decref(status);
	status = json_loads(rehome_output, 0, NULL);
	return differs(prediction);
}

/* Skips cluster time until the recovery is as predicted. */
static void advance_to(comparison *differs, const json_t *prediction)
{
	const char *what;

	for (int passed_s = 0; (what = difference(differs, prediction)); passed_s += STEP_S) {
		ck_assert_msg(passed_s < RECOVERY_S, "%s: %s differs from the prediction: %.3000s",
			      audit_text(prediction, "name"), what, rehome_output);
		ck_assert_int_eq(rehome_run("advance %ds", STEP_S), 0);
	}
}

/* Waits in real time, because a skip would let a ringing call be forwarded. */
static void await(comparison *differs, const json_t *prediction)
{
	const time_t end = time(NULL) + PATIENCE_S;

	for (int i = 0;; rehome_pause(i++)) {
		const char *what = difference(differs, prediction);

		if (!what)
			return;
		ck_assert_msg(time(NULL) < end, "%s%s: %s differs from the prediction: %.3000s",
			      audit_text(prediction, "name"), audit_text(prediction, "number"),
			      what, rehome_output);
	}
}

START_TEST(real_processes_do_what_the_audit_predicts)
{
	const json_t *failure;

	rehome_set_up();
	result = audit_json(1, LAB " --no-report");
	ck_assert_uint_eq(audit_size(result, "failures"), FAILURES);
	failure = json_array_get(json_object_get(result, "failures"), (size_t)_i);

	must("up " LAB);
	must("app ivr open MAIN --auto-accept");
	must("app ivr open PORT --auto-accept");
	must("app crm open LOCAL --auto-accept");
	must("app crm open BRANCH1");
	advance_to(state_differs, json_object_get(result, "healthy"));
	ck_assert_int_eq(rehome_run("kill %s", audit_text(failure, "name")), 0);
	advance_to(state_differs, failure);
	for (int pilots = 0; pilots < 2; pilots++)
		AUDIT_EACH (call, failure, pilots ? "hunt_pilots" : "route_points") {
			ck_assert_int_eq(
				rehome_run("phone " CALLER " call %s", audit_text(call, "number")),
				0);
			await(call_differs, call);
			must("phone " CALLER " hangup");
			await(has_calls, NULL);
		}
	advance_to(state_differs, failure);
	rehome_tear_down();
}
END_TEST

START_TEST(wan_failures_and_a_restart_order_go_as_predicted)
{
	const json_t *healthy;
	size_t compared = 0;

	rehome_set_up();
	result = audit_json(1, SITES " --no-report --maintenance hq1,hq2");
	healthy = json_object_get(result, "healthy");
	must("up " SITES);
	must("app ivr open PORT");
	advance_to(state_differs, healthy);
	AUDIT_EACH (f, result, "failures") {
		const bool wan = audit_is(f, "kind", "wan");
		const char *target = strrchr(audit_text(f, "name"), ' ');

		if (!wan && !audit_is(f, "kind", "maintenance"))
			continue;
		ck_assert_int_eq(rehome_run("%s%s", wan ? "fail-wan" : "term", target), 0);
		advance_to(state_differs, f);
		ck_assert_int_eq(rehome_run("%s%s", wan ? "restore-wan" : "start", target), 0);
		ck_assert_uint_eq(audit_size(json_object_get(f, "step"), "devices_not_returned"),
				  0);
		advance_to(devices_differ, healthy);
		compared++;
	}
	advance_to(state_differs, healthy);
	ck_assert_uint_eq(compared, 4);
	rehome_tear_down();
}
END_TEST

int main(int argc, char **argv)
{
	const struct suite_case cases[] = {
		SUITE_LOOP(real_processes_do_what_the_audit_predicts, 0, FAILURES),
		SUITE_CASE(wan_failures_and_a_restart_order_go_as_predicted),
	};

	return suite_main(argc, argv, "e2e/test_audit_real", cases,
			  sizeof(cases) / sizeof(cases[0]));
}
