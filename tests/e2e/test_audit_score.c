/* The headline, table, verdict, exit status, JSON and JUnit file of `rehome audit` have one count. */
#include <stdlib.h>
#include <string.h>

#include "tests/lib/audit.h"
#include "tests/lib/suite.h"

#define COUNT(array) (sizeof(array) / sizeof((array)[0]))
#define SEEDS	     4

#define SERVERS(nodes)                                                                             \
	"nodes = { " nodes " }, groups = { g = { 'a', 'b' }, one = { 'a' } }, "                    \
	"pools = { p = 'g', q = 'g', lone = 'one' }, partitions = { 'sos' }, "                     \
	"search_spaces = { s = { 'sos' } }, "
#define TWO SERVERS("'a', 'b'")
#define ROUTE(gateways, patterns)                                                                  \
	"gateways = { { 'g1', protocol = 'H.323', pool = 'p' }, "                                  \
	"{ 'g2', protocol = 'H.323', pool = 'p' } }, "                                             \
	"route_groups = { { 'r', algorithm = 'top_down', trunks = { " gateways " } } }, "          \
	"route_lists = { { 'l', route_groups = { 'r' }, group = 'g' } }, "                         \
	"route_patterns = { " patterns " }, "
#define SOS	 "{ '911', route_list = 'l', urgent = true, partition = 'sos' }, "
#define TWO_WAYS ROUTE("'g1', 'g2'", SOS)
#define ONE_WAY	 ROUTE("'g1'", SOS)
#define PHONES(more)                                                                               \
	"phones = { { 'SEP1', count = 2, dn = '1001', pool = 'p', css = 's' }, " more " }, "
#define LOBBY	  "{ 'SEP5', dn = '1005', pool = 'p' }, "
#define BRANCH(n) "{ 'SEP11', count = " #n ", dn = '2001', pool = 'q', css = 's' }, "
#define FAR	  "sites = { far = { pools = { 'q' } } }, "
#define PORT                                                                                       \
	"ports = { { 'PORT', dn = '6001', pool = 'p' } }, users = { ivr = { application = true, "  \
	"password = 'x', devices = { 'PORT' }, groups = { 'Standard CTI Enabled' } } }, "

#define INBOUND "{ 'g1', protocol = 'H.323', pool = 'p' }"
#define SPARE(members)                                                                             \
	"nodes = { 'a', 'b', 'c', 'd' }, groups = { g = { 'a', 'b' }, h = { " members " } }, "     \
	"pools = { p = 'g', q = 'h' }, search_spaces = { s = {} }, "                               \
	"gateways = { { 'gw', protocol = 'MGCP', pool = 'q' }, " INBOUND " }, " PHONES("")
#define IDLE_APP(nodes)                                                                            \
	"users = { u = { application = true, password = 'x', "                                     \
	"groups = { 'Standard CTI Enabled' } } }, apps = { u = { ctimanagers = { " nodes           \
	" } } }, "

/* ---- agreement ---- */

struct counts {
	long long survived, failed, not_checked;
};

static size_t occurrences(const char *text, const char *part)
{
	size_t n = 0;

	for (; (text = strstr(text, part)); text++)
		n++;
	return n;
}

static void assert_cells(const json_t *table, const json_t *failure)
{
	const json_t *verdict = json_object_get(failure, "verdict");
	const json_t *healthy = json_object_get(json_object_get(table, "healthy"), "cells");

	ck_assert(audit_flag(failure, "survived") == audit_is(verdict, "result", "ok"));
	AUDIT_EACH (cell, failure, "cells") {
		const json_t *ability =
			json_array_get(json_object_get(table, "abilities"), cell_index);

		if (audit_is(json_array_get(healthy, cell_index), "result", "lost"))
			ck_assert(!audit_is(cell, "result", "ok"));
		if (audit_is(ability, "kind", "emergency") && audit_is(cell, "result", "lost"))
			ck_assert(audit_is(verdict, "result", "lost"));
		if (audit_is(cell, "result", "not_checked"))
			ck_assert(!audit_flag(failure, "survived"));
	}
}

/* The states are computed apart from the table, so they are a second opinion. */
static void assert_state(const json_t *state, const json_t *verdict)
{
	bool lost = false;

	AUDIT_EACH (call, state, "dial")
		lost |= audit_is(call, "number", "911") && audit_number(call, "failing");
	if (!audit_is(verdict, "result", "not_checked"))
		lost |= audit_size(state, "out_of_service") > 0;
	ck_assert_msg(!lost || audit_is(verdict, "result", "lost"), "%s",
		      audit_text(state, "name"));
}

static struct counts count_rows(const json_t *result)
{
	const json_t *table = json_object_get(result, "survival");
	struct counts n = { 0 };

	AUDIT_EACH (row, table, "rows")
		AUDIT_EACH (index, row, "failures") {
			const json_t *f = json_array_get(json_object_get(table, "failures"),
							 (size_t)json_integer_value(index));
			const json_t *verdict = json_object_get(row, "verdict");

			ck_assert_str_eq(audit_text(json_object_get(f, "verdict"), "word"),
					 audit_text(verdict, "word"));
			assert_cells(table, f);
			assert_state(
				audit_member(result, "failures", "name", audit_text(f, "name")),
				verdict);
			n.survived += audit_is(verdict, "result", "ok");
			n.failed += audit_is(verdict, "result", "lost");
			n.not_checked += audit_is(verdict, "result", "not_checked");
		}
	return n;
}

static void assert_junit(struct counts n)
{
	char script[700];

	snprintf(script, sizeof(script),
		 "python3 -S -c 'import xml.etree.ElementTree as x\n"
		 "suite = x.parse(\"j.xml\").getroot()\n"
		 "cases = [c for c in suite if c.get(\"name\").startswith(\"failure: \")]\n"
		 "n = [sum(c.find(k) is not None for c in cases) for k in (\"failure\", "
		 "\"skipped\")]\n"
		 "assert (len(cases) - sum(n), *n) == (%lld, %lld, %lld), n\n"
		 "assert (suite.get(\"failures\") != \"0\") == %d'\n",
		 n.survived, n.failed, n.not_checked, n.failed > 0);
	rehome_script("", script);
}

/* Audits lab.lua, and returns the headline. */
static const char *agreed_title(const char *options)
{
	const json_t *result, *table;
	char text[300];
	struct counts n;

	snprintf(text, sizeof(text), "lab.lua --no-report --jobs 1 --junit j.xml %s", options);
	result = audit_json(AUDIT_ANY_VERDICT, text);
	table = json_object_get(result, "survival");
	n = count_rows(result);
	ck_assert_int_eq(audit_number(table, "survived"), n.survived);
	ck_assert_int_eq(audit_number(table, "failed"), n.failed);
	ck_assert_int_eq(audit_number(table, "not_checked"), n.not_checked);
	ck_assert_int_eq(audit_number(result, "exit_status"), n.failed > 0);
	assert_junit(n);

	ck_assert_int_eq(rehome_run("audit %s", text), n.failed > 0);
	snprintf(text, sizeof(text), "Survives %lld of %lld single failure", n.survived,
		 n.survived + n.failed + n.not_checked);
	ck_assert_uint_eq(occurrences(rehome_output, text), 2);
	ck_assert_uint_eq(occurrences(rehome_output, n.failed ? "\nfailed" : "\npassed: "), 1);
	return audit_text(table, "title");
}

static const struct {
	const char *topology, *options, *title;
} designs[] = {
	{ TWO TWO_WAYS PHONES(""), "", "Survives 3 of 3 single failures" },
	/* Unused servers add nothing. */
	{ SERVERS("'a', 'b', 'c', 'd'") TWO_WAYS PHONES(""), "",
	  "Survives 3 of 3 single failures" },
	/* Nor do those that only an unused gateway or application needs. */
	{ "gateways = { " INBOUND " }, "
	  "nodes = { 'a', 'b', 'c' }, groups = { g = { 'a', 'b' }, h = { 'c' } }, "
	  "pools = { p = 'g', q = 'h' }, search_spaces = { s = {} }, sip_trunks = { { 't', "
	  "pool = 'q', destinations = { '127.0.0.8', '127.0.0.9' }, ping = true } }, " PHONES(""),
	  "", "Survives 2 of 2 single failures" },
	{ SPARE("'c'"), "", "Survives 2 of 2 single failures" },
	{ SPARE("'c', 'd'"), "", "Survives 2 of 2 single failures" },
	{ SERVERS("'a', 'b', 'c', 'd'") PHONES("") IDLE_APP("'c', 'd'"), "",
	  "Survives 2 of 2 single failures" },
	{ SERVERS("'a', 'b', 'c', 'd'") PHONES("") IDLE_APP("'c'"), "",
	  "Survives 2 of 2 single failures" },
	{ TWO ONE_WAY PHONES(""), "", "Survives 2 of 3 single failures" },
	{ TWO TWO_WAYS PHONES(LOBBY), "", "Survives 0 of 8 single failures" },
	{ TWO FAR PHONES(BRANCH(1)), "", "Survives 2 of 3 single failures" },
	{ TWO PHONES(""), "--site dc=a,b", "Survives 2 of 3 single failures" },
	/* No column shows a second emergency number, nor a phone that has only SRST. */
	{ TWO ROUTE("'g1', 'g2'", SOS
		    "{ '9.911', gateway = 'g2', urgent = true, discard = 'predot' }") PHONES(""),
	  "", "Survives 3 of 4 single failures" },
	{ TWO "sites = { far = { pools = { { 'lone', srst = true } } } }, "
	      "phones = { { 'SEP1', count = 2, dn = '1001', pool = 'lone' } }",
	  "", "Survives 1 of 3 single failures" },
	/* The CTIManagers are unknown, sufficient, or too few. */
	{ TWO PHONES("") PORT, "",
	  "Survives 2 of 6 single failures, 1 with other calls lost; 4 not checked" },
	{ TWO PHONES("") PORT, "--ctimanagers a,b",
	  "Survives 4 of 4 single failures, 1 with other calls lost" },
	{ TWO PHONES("") PORT, "--ctimanagers a",
	  "Survives 2 of 4 single failures, 1 with other calls lost" },
};

START_TEST(all_outputs_have_the_expected_count)
{
	audit_topology(designs[_i].topology);
	ck_assert_str_eq(agreed_title(designs[_i].options), designs[_i].title);
}
END_TEST

START_TEST(all_outputs_agree_on_a_random_cluster)
{
	char script[200];

	snprintf(script, sizeof(script),
		 "{ echo 'local SEED = %d'; cat \"$TREE\"/tests/e2e/%s-random.lua; } >lab.lua\n",
		 1 + _i / 2, _i % 2 ? "audit" : "survival");
	rehome_script("", script);
	agreed_title("");
}
END_TEST

START_TEST(a_wan_failure_that_needs_an_assumed_server_is_not_checked)
{
	const json_t *wan;

	audit_lab("nodes = { 'a', 'b', 'oslo1' }, groups = { g = { 'a', 'b' }, "
		  "h = { 'oslo1', 'a' } }, pools = { p = 'g', q = 'h' }, " PHONES(
			  "{ 'SEP11', count = 2, dn = '2001', pool = 'q' }") "search_spaces = { s "
									     "= {} }");
	ck_assert_int_eq(rehome_run("admin --database lab.db add location Oslo"), 0);
	ck_assert_int_eq(rehome_run("admin --database lab.db change devicepool q --location Oslo"),
			 0);
	for (int placed = 0; placed < 2; placed++) {
		const json_t *result = audit_json(0, placed ? "lab.db --no-report --site Oslo=oslo1"
							    : "lab.db --no-report");

		wan = audit_element(json_object_get(result, "survival"), "failures", "kind", "wan");
		audit_element(wan, "cells", "result", placed ? "reduced" : "not_checked");
		ck_assert(audit_flag(wan, "survived") == placed);
	}
}
END_TEST

START_TEST(the_legend_says_that_an_application_may_lose_its_own_devices)
{
	const char *rule = "own ports and route points stop with it";
	const json_t *table;

	audit_topology(_i ? TWO PHONES("") PORT : TWO PHONES(""));
	table = json_object_get(audit_json(0, "lab.lua --no-report"), "survival");
	ck_assert_int_eq(strstr(audit_text(table, "note"), rule) != nullptr, _i);
}
END_TEST

static const struct {
	const char *topology, *reason;
} unknowns[] = {
	{ TWO ROUTE("'g1', 'g2'", "{ '991', route_list = 'l' }") PHONES(""), "routes 991, but no" },
	{ TWO ROUTE("'g1', 'g2'", "{ '9.1XXXXXXXXXX', route_list = 'l' }") PHONES(""),
	  "name it with --dial" },
	{ TWO PHONES("{ 'SEP9', dn = '911', pool = 'p' }"), "to 911" },
};

START_TEST(an_audit_that_cannot_judge_does_not_pass)
{
	audit_topology(unknowns[_i].topology);
	audit_json(3, "lab.lua --no-report --junit j.xml");
	rehome_script("", "grep -q 'failures=\"0\" errors=\"1\"' j.xml\ngrep -q '<error' j.xml\n");
	ck_assert_int_eq(rehome_run("audit lab.lua --no-report"), 3);
	ck_assert_ptr_nonnull(strstr(rehome_output, "\nunknown: "));
	ck_assert_ptr_nonnull(strstr(strstr(rehome_output, "\nunknown: "), unknowns[_i].reason));
}
END_TEST

/* ---- baselines ---- */

static const struct {
	const char *before, *after;
	const char *new_loss; /* NULL if the audit passes */
} changes[] = {
	{ TWO ONE_WAY PHONES(LOBBY), TWO ONE_WAY PHONES(LOBBY), NULL },
	{ TWO ONE_WAY PHONES(""), TWO TWO_WAYS PHONES(""), NULL },
	{ TWO TWO_WAYS PHONES(""), TWO ONE_WAY PHONES(""), "2 devices when gateway g1 fails" },
	{ TWO TWO_WAYS PHONES(""), TWO ROUTE("'g1', 'g2'", "") PHONES(""),
	  "Calls to 911 fail for 2 devices even without a failure" },
	/* The finding is the same as before, but it has more phones. */
	{ TWO TWO_WAYS PHONES(LOBBY "{ 'SEP6', dn = '1006', pool = 'p', css = 's' }"),
	  TWO TWO_WAYS PHONES(LOBBY "{ 'SEP6', dn = '1006', pool = 'p' }"), "(SEP6)" },
	{ TWO TWO_WAYS PHONES(LOBBY),
	  TWO TWO_WAYS PHONES(LOBBY "{ 'SEP6', dn = '1006', pool = 'p' }"), "(SEP6)" },
	{ TWO "sites = { ['w\\xff'] = { pools = { 'q' } } }, " PHONES(BRANCH(1)),
	  TWO "sites = { ['w\\xff'] = { pools = { 'q' } } }, " PHONES(BRANCH(1)), NULL },
	/* A new phone shares the accepted weakness of its pool. */
	{ TWO FAR TWO_WAYS PHONES(BRANCH(1)), TWO FAR TWO_WAYS PHONES(BRANCH(3)), NULL },
	{ TWO PHONES(BRANCH(1)), TWO FAR PHONES(BRANCH(1)),
	  "1 device has no service when the WAN of far fails" },
};

static void assert_comparison(const char *baseline, const char *new_loss)
{
	const json_t *result;
	char text[200];

	snprintf(text, sizeof(text), "lab.lua --no-report --junit j.xml --baseline %s", baseline);
	result = audit_json(new_loss != NULL, text);
	ck_assert_msg(!new_loss || strstr(audit_text(result, "summary"), new_loss), "%s",
		      audit_text(result, "summary"));
	rehome_script("",
		      new_loss ? "grep -q '<failure' j.xml\n" : "grep -q 'failures=\"0\"' j.xml\n");
}

/* In 0.5.0 and earlier, a result has no `losses`. */
START_TEST(only_a_new_loss_fails_against_a_baseline)
{
	audit_topology(changes[_i].before);
	rehome_script("", "\"$program\" audit lab.lua --json --no-report >new.json || test $? = 1\n"
			  "sed 's/^  \"losses\":/  \"other\":/' new.json >old.json\n"
			  "if cmp -s new.json old.json; then false; fi\n");
	audit_topology(changes[_i].after);
	assert_comparison("new.json", changes[_i].new_loss);
	assert_comparison("old.json", changes[_i].new_loss);
}
END_TEST

#define LOOP(t, n)                                                                                 \
	{                                                                                          \
		.name = #t, .test = (t), .setup = audit_set_up, .teardown = rehome_tear_down,      \
		.loop_to = (n)                                                                     \
	}

int main(int argc, char **argv)
{
	const char *given = getenv("REHOME_AUDIT_SEEDS");
	const int seeds = given ? (int)strtol(given, NULL, 10) : SEEDS;
	const struct suite_case cases[] = {
		LOOP(all_outputs_have_the_expected_count, COUNT(designs)),
		LOOP(all_outputs_agree_on_a_random_cluster, 2 * seeds),
		LOOP(a_wan_failure_that_needs_an_assumed_server_is_not_checked, 1),
		LOOP(an_audit_that_cannot_judge_does_not_pass, COUNT(unknowns)),
		LOOP(the_legend_says_that_an_application_may_lose_its_own_devices, 2),
		LOOP(only_a_new_loss_fails_against_a_baseline, COUNT(changes)),
	};
	char tree[PATH_MAX];

	if (!realpath(".", tree) || setenv("TREE", tree, 1) < 0)
		return 2;
	return suite_main(argc, argv, "e2e/test_audit_score", cases, COUNT(cases));
}
