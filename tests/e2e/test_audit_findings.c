/* Each kind of finding of `rehome audit`: it is reported, its scenario fails, and after its commands
 * the scenario passes and the audit is clean. */
#include "tests/lib/audit.h"
#include "tests/lib/suite.h"

#include <stdlib.h>
#include <string.h>

#define NODES	  "nodes = { 'a', 'b', 'c' }, "
#define REDUNDANT "groups = { g = { 'a', 'b' } }, pools = { p = 'g' }, "
#define PHONES	  "phones = { { 'SEP1', count = 3, dn = '1001', pool = 'p' } }, "
#define USER(devices)                                                                              \
	"users = { ivr = { application = true, password = 'x', "                                   \
	"groups = { 'Standard CTI Enabled' }, devices = { " devices " } } }, "
#define PORTS	    "ports = { { 'P1', count = 2, dn = '6001', pool = 'p' } }, " USER("'P1', 'P2'")
#define POINT(line) "route_points = { { 'RP', pool = 'p', " line " } }, " USER("'RP'")
#define LIMIT(n)    "parameters = { ['Maximum Number of Registered Devices'] = " #n " }, "
/* A member of a line group need not be in any search space. */
#define PARTITIONS                                                                                 \
	"partitions = { 'In', 'Main Desk' }, phones = { { 'SEP1', dn = '\\\\+4930100', "           \
	"partition = 'In', pool = 'p' } }, "                                                       \
	"line_groups = { { 'L', members = { '\\\\+4930100/In' } } }, "

static const struct flaw {
	const char *topology, *options;
	int status;
	const char *findings; /* severity:kind:subject of each, in order */
	const char *devices;  /* of the first */
	const char *after;    /* the options after the fix, if the fix is an option */
} flaws[] = {
	{ NODES "groups = { g = { 'a' } }, pools = { p = 'g' }, " PHONES, "", 1,
	  "critical:group-of-one:g", "['SEP1','SEP2','SEP3']", NULL },
	{ NODES "groups = { g = { 'a' } }, pools = { p = 'g' }, " PORTS, "", 1,
	  "critical:group-of-one:g", "['P1','P2']", NULL },
	{ "nodes = { 'a' }, groups = { g = { 'a' }, h = { 'a' } }, pools = { p = 'g', q = 'h' }, "
	  "phones = { { 'SEP1', dn = '1', pool = 'p' }, "
	  "{ 'SEP2', count = 2, dn = '2', pool = 'q', model = 8845 } }",
	  "", 1, "critical:group-of-one:h critical:group-of-one:g", "['SEP2','SEP3']", NULL },
	{ "nodes = { 'a', { 'b', callmanager = false }, 'c' }, " REDUNDANT PHONES, "", 1,
	  "critical:group-of-one:g", "['SEP1','SEP2','SEP3']", NULL },
	/* The new backup needs a higher limit. */
	{ "nodes = { 'a', 'b' }, groups = { g = { 'a' }, h = { 'b' } }, "
	  "pools = { p = 'g', q = 'h' }, phones = { { 'SEP1', count = 3, dn = '1', pool = 'p' }, "
	  "{ 'SEP5', count = 2, dn = '5', pool = 'q' } }, " LIMIT(3),
	  "", 1, "critical:group-of-one:g critical:group-of-one:h", "['SEP1','SEP2','SEP3']",
	  NULL },
	{ NODES "groups = { g = { 'a', 'b' }, h = { 'b', 'c' } }, pools = { p = 'g', q = 'h' }, "
		"phones = { { 'SEP1', count = 3, dn = '1', pool = 'p' }, "
		"{ 'SEP5', count = 2, dn = '5', pool = 'q' } }, " LIMIT(4),
	  "", 1, "critical:overloaded-backup:b", "['SEP1']", NULL },
	{ NODES REDUNDANT PHONES PORTS LIMIT(4), "", 1,
	  "critical:overloaded-backup:b critical:overloaded-backup:a", NULL, NULL },
	{ NODES REDUNDANT PHONES, "--site north=a,b", 1, "critical:group-in-one-site:g",
	  "['SEP1','SEP2','SEP3']", NULL },
	{ NODES REDUNDANT PHONES, "--pairs", 0, "note:group-of-two:g", "['SEP1','SEP2','SEP3']",
	  NULL },
	{ NODES REDUNDANT PORTS, "--ctimanagers ivr=c", 1, "critical:no-backup-ctimanager:ivr",
	  "['P1','P2']", "--ctimanagers ivr=c,a" },
	{ NODES REDUNDANT PHONES USER("'SEP2'"), "--ctimanagers a", 0,
	  "warning:no-backup-ctimanager:ivr", "['SEP2']", "--ctimanagers ivr=a,b" },
	{ "nodes = { 'a', { 'b', ctimanager = false } }, " REDUNDANT PORTS, "--ctimanagers a,b", 1,
	  "critical:no-backup-ctimanager:ivr", "['P1','P2']", NULL },
	{ NODES REDUNDANT PORTS "parameters = { ['Maximum Devices Per Node'] = 1 }", "", 0,
	  "warning:overloaded-ctimanager:a warning:overloaded-ctimanager:b", "['P1','P2']", NULL },
	{ NODES REDUNDANT PORTS "parameters = { ['Maximum Devices Per Provider'] = 1 }", "", 0,
	  "warning:overloaded-provider:ivr", "['P1','P2']", NULL },
	{ NODES REDUNDANT
	  "ports = { { 'P1', count = 2, dn = '6001' } }, "
	  "users = { x = { password = 'x', groups = { 'Standard CTI Enabled' }, "
	  "devices = { 'P1' } } }, parameters = { ['Maximum CTI Connections'] = 1 }",
	  "", 1, "critical:too-many-connections:x critical:too-many-connections:(no user)", NULL,
	  NULL },
	{ NODES REDUNDANT PHONES POINT("dn = '5000'"), "", 0, "warning:no-failure-forward:RP",
	  "['RP']", NULL },
	{ NODES REDUNDANT PHONES POINT("dn = '10[0-2]X', cfof = '1002'"), "", 0,
	  "warning:no-failure-forward:RP", "['RP']", NULL },
	{ NODES REDUNDANT PHONES POINT("dn = '5000', cfna = '1002', cfof = '4711'"), "", 0,
	  "warning:no-failure-forward:RP", "['RP']", NULL },
	{ NODES REDUNDANT PHONES POINT("dn = '5000', cfur = '1002'"), "", 0,
	  "warning:no-failure-forward:RP", "['RP']", NULL },
	{ NODES REDUNDANT PHONES POINT("dn = '5000', cfna = '5000'"), "", 0,
	  "warning:no-failure-forward:RP", "['RP']", NULL },
	{ NODES REDUNDANT PARTITIONS POINT(
		  "dn = '\\\\+4930500', partition = 'Main Desk', "
		  "cfna = '+4930100', cfof = '+4930100'") "search_spaces = { Desk = { 'Main Desk' "
							  "} }",
	  "", 0, "warning:no-failure-forward:RP", "['RP']", NULL },
	{ NODES REDUNDANT PHONES POINT(
		  "dn = '5000', cfna = '9555'") "route_patterns = { { '9!', block = true } }",
	  "", 0, "warning:no-failure-forward:RP", "['RP']", NULL },
	{ NODES REDUNDANT PHONES POINT("dn = '5000', cfa = '4711', cfna = '1001'"), "", 0,
	  "warning:no-failure-forward:RP", "['RP']", NULL },
	{ NODES REDUNDANT PARTITIONS POINT("dn = '\\\\+4930500', cfna_int = '+4930100', cfna_css = "
					   "'C'") "search_spaces = { C = { 'In' } }",
	  "", 0, "warning:internal-forward-only:RP", "['RP']", NULL },
	/* The destination fails with the application. */
	{ NODES REDUNDANT PHONES "route_points = { { 'RP', dn = '5000', cfna = '6001' } }, "
				 "ports = { { 'P1', dn = '6001' } }, " USER("'RP', 'P1'"),
	  "", 0, "warning:no-failure-forward:RP", "['RP']", NULL },
	{ NODES
	  "groups = { g = { 'a' }, h = { 'b', 'c' } }, pools = { p = 'g', q = 'h' }, "
	  "phones = { { 'SEP1', dn = '1001', pool = 'p' }, { 'SEP2', dn = '1002', pool = 'q' } "
	  "}, " POINT("dn = '5000', cfna = '1001'"),
	  "", 1, "critical:group-of-one:g warning:forward-out-of-service:RP", "['RP','SEP1']",
	  NULL },
	{ NODES "groups = { g = { 'a', 'b' }, h = { 'c' } }, pools = { p = 'g' }, " PHONES
		"line_groups = { { 'L', members = { '1001' } } }, "
		"hunt_lists = { { 'H', group = 'h', line_groups = { 'L' } } }, "
		"hunt_pilots = { { '7000', hunt_list = 'H' } }",
	  "", 0, "warning:group-of-one:h", "[]", NULL },
	{ "nodes = { 'a', 'b', { 'c', callmanager = false } }, groups = { g = { 'c', 'a' } }, "
	  "pools = { p = 'g' }, " PHONES,
	  "", 1, "critical:group-of-one:g", "['SEP1','SEP2','SEP3']", NULL },
};

static void assert_findings(const json_t *result, const char *expected)
{
	char found[600] = "";

	AUDIT_EACH (f, result, "findings")
		snprintf(found + strlen(found), sizeof(found) - strlen(found), "%s%s:%s:%s",
			 f_index ? " " : "", audit_text(f, "severity"), audit_text(f, "kind"),
			 audit_text(f, "subject"));
	ck_assert_str_eq(found, expected);
}

static void run_scenarios(const json_t *result, int status)
{
	AUDIT_EACH (f, result, "findings")
		ck_assert_msg(rehome_run("run --no-report %s", audit_text(f, "scenario")) == status,
			      "%s: %.3000s", audit_text(f, "summary"), rehome_output);
}

/* Returns the options of the last audit that a command suggests, or NULL. */
static const char *run_commands(const json_t *result)
{
	static const char audit[] = "rehome audit --database lab.db ";
	const char *options = NULL;

	AUDIT_EACH (f, result, "findings") {
		ck_assert_uint_gt(audit_size(f, "commands"), 0);
		AUDIT_EACH (command, f, "commands") {
			const char *text = json_string_value(command);

			if (!strncmp(text, audit, strlen(audit)))
				options = text + strlen(audit);
			else
				ck_assert_msg(rehome_run("%s", text + strlen("rehome ")) == 0,
					      "%s: %.2000s", text, rehome_output);
		}
	}
	return options;
}

START_TEST(a_finding_has_a_scenario_that_shows_it_and_commands_that_fix_it)
{
	const struct flaw *flaw = &flaws[_i];
	const json_t *result;
	const char *suggested;
	char options[300];

	audit_set_up();
	audit_lab(flaw->topology);
	snprintf(options, sizeof(options), "--database lab.db %s", flaw->options);
	result = audit_json(flaw->status ? flaw->status : AUDIT_NO_LOSS, options);
	assert_findings(result, flaw->findings);
	if (flaw->devices)
		audit_assert(json_array_get(json_object_get(result, "findings"), 0), "devices",
			     flaw->devices);
	run_scenarios(result, 1);

	suggested = run_commands(result);
	if (flaw->after) {
		ck_assert_ptr_nonnull(suggested);
		ck_assert_ptr_nonnull(strstr(suggested, flaw->after));
		snprintf(options, sizeof(options), "--database lab.db %s", suggested);
	} else {
		run_scenarios(result, 0);
	}
	assert_findings(audit_json(AUDIT_NO_LOSS, options), "");
	ck_assert_int_ne(system("ls rehome-report/audit/finding-*.lua >/dev/null 2>&1"), 0);
	rehome_tear_down();
}
END_TEST

START_TEST(a_scenario_keeps_the_sites_that_the_topology_names)
{
	const json_t *result;

	audit_set_up();
	audit_topology(NODES REDUNDANT PHONES POINT(
		"dn = '5000'") "sites = { far = { nodes = { 'c' } } }, "
			       "directory_servers = { { 'l1' }, { 'l2', site = 'far' } }");
	result = audit_json(AUDIT_NO_LOSS, "lab.lua");
	ck_assert_int_eq(rehome_run("run --no-report %s",
				    audit_text(audit_element(result, "findings", "kind",
							     "no-failure-forward"),
					       "scenario")),
			 1);
	ck_assert_ptr_nonnull(strstr(rehome_output, "APF-03: violated"));
	rehome_tear_down();
}
END_TEST

#define ATTENDANT(forward)                                                                         \
	NODES REDUNDANT PHONES                                                                     \
		"route_points = { { 'RP', dn = '5000', " forward                                   \
		" } }, " USER("'RP', 'SEP1'") "apps = { ivr = { kind = 'attendant', ctimanagers "  \
					      "= { 'a', 'b' }, "                                   \
					      "config = { phone = 'SEP1', queue = 'RP' } } }"

START_TEST(a_stand_in_replaces_the_configured_application)
{
	const char *run = "run --no-report rehome-report/audit/finding-1.lua";

	audit_set_up();
	audit_topology(ATTENDANT(""));
	assert_findings(audit_json(0, "lab.lua"), "warning:no-failure-forward:RP");
	ck_assert_int_eq(rehome_run("%s", run), 1);
	ck_assert_ptr_nonnull(strstr(rehome_output, "APF-03: violated"));
	audit_topology(ATTENDANT("cfna = '1002', cfof = '1002'"));
	ck_assert_msg(rehome_run("%s", run) == 0, "%.3000s", rehome_output);
	rehome_tear_down();
}
END_TEST

START_TEST(a_stored_line_group_with_a_cti_port_opens_and_is_reported)
{
	static const char *const sources[] = { "lab.lua", "lab.db" };

	audit_set_up();
	rehome_write("lab.lua",
		     "-- A Rehome cluster. 'rehome reference topologies' describes the fields.\n"
		     "return { " NODES REDUNDANT PHONES "ports = { { 'PORT', dn = '6001' } },"
		     "line_groups = { { 'M', members = { '1001', '6001' } } } }");
	ck_assert_int_eq(rehome_here("admin create lab.db --topology lab.lua"), 0);
	for (size_t i = 0; i < sizeof(sources) / sizeof(*sources); i++) {
		ck_assert_int_eq(rehome_run("audit %s --fail-on warning", sources[i]), 1);
		rehome_says("Line group M has number 6001 of PORT");
	}
	ck_assert_int_eq(rehome_here("admin --database lab.db change linegroup M --members 1001"),
			 0);
	ck_assert_int_eq(rehome_run("audit lab.db --fail-on warning"), 0);
	rehome_tear_down();
}
END_TEST

int main(int argc, char **argv)
{
	const struct suite_case cases[] = {
		SUITE_LOOP(a_finding_has_a_scenario_that_shows_it_and_commands_that_fix_it, 0,
			   sizeof(flaws) / sizeof(flaws[0])),
		SUITE_LOOP(a_scenario_keeps_the_sites_that_the_topology_names, 0, 1),
		SUITE_LOOP(a_stand_in_replaces_the_configured_application, 0, 1),
		SUITE_LOOP(a_stored_line_group_with_a_cti_port_opens_and_is_reported, 0, 1),
	};

	return suite_main(argc, argv, "e2e/test_audit_findings", cases,
			  sizeof(cases) / sizeof(cases[0]));
}
