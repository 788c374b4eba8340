/* The verdict, page, JUnit file and baseline of `rehome audit`. */
#include "tests/lib/audit.h"
#include "tests/lib/browser.h"
#include "tests/lib/suite.h"

#include <stdlib.h>
#include <string.h>

/* The emergency numbers have one trunk, which runs on node c alone. */
#define EMERGENCY                                                                                  \
	"nodes = { 'a', 'b', 'c' }, groups = { g = { 'a', 'b' }, h = { 'c' } }, "                  \
	"pools = { p = 'g', q = 'h', ['<i>\\'\"&\\u{9b}'] = 'g' }, "                               \
	"phones = { { 'SEP1', count = 20, dn = '1001', pool = 'p' }, "                             \
	"{ 'SEP50', dn = '1050', pool = '<i>\\'\"&\\u{9b}' } }, "                                  \
	"sip_trunks = { { 't', destinations = { '192.0.2.1', '192.0.2.2' }, pool = 'q', ping = "   \
	"true } }, "                                                                               \
	"route_patterns = { { '911', trunk = 't' }, { '112', trunk = 't' }, { '9XXXX', trunk = "   \
	"'t' } }, "                                                                                \
	"sites = { west = { pools = { { '<i>\\'\"&\\u{9b}', srst = true } } } }, assumed_sites = " \
	"true"

static const char functions[] =
	"rehome() { \"$program\" \"$@\"; }\n"
	"exits() { want=$1; shift; got=0; \"$program\" \"$@\" >said 2>&1 || got=$?; tail -n 3 "
	"said; test $got "
	"= $want; }\n"
	"has() { grep -q -e \"$2\" \"$1\" || { cat \"$1\"; false; }; }\n"
	"once() { test $(tr -s '\\n ' ' ' <\"$1\" | grep -o -e \"$2\" | wc -l) = 1; }\n"
	/* Checks the counts of a JUnit file against its elements, and prints the failing cases. */
	"failing() { python3 -c 'import sys, xml.etree.ElementTree as x; s = "
	"x.parse(\"j.xml\").getroot(); "
	"assert [int(s.get(k)) for k in (\"tests\", \"failures\", \"skipped\")] == "
	"[len(s.findall(k)) for k in (\"testcase\", \"*/failure\", \"*/skipped\")]; "
	"print(*(c.get(\"name\").split(\":\")[0] for c in s.findall(\"*[failure]\")))'; }\n";

START_TEST(lost_emergency_calls_fail_the_audit_and_its_junit_file)
{
	audit_lab(EMERGENCY);
	rehome_script(
		functions,
		"exits 1 audit lab.lua --junit j.xml\n"
		"tail -n 1 said | grep '^failed, and emergency calls fail: '\n"
		"sed -n 4p said | grep '^Survives 2 of 5 single failures; 1 not checked$'\n"
		"has said '^1. critical, emergency calls: Use all nodes for trunk t$'\n"
		"has said 'also fixes  21 phones at west, main cannot call 112, 911'\n"
		"has said '^   c  *\u2713  *\u2717 All  *\u2717 All'\n"
		"has j.xml 'name=\"check group-redundancy\"'\n"
		"has said \"<i>'\\\"&? \"; test $(grep -c $(printf '\\302\\233') said) = 0\n"
		"for f in said rehome-report/audit/index.html; do\n"
		"  once $f 'does not replace test calls'; once $f \"SRST router's dial plan\"; "
		"done\n"
		"test \"$(failing)\" = 'verdict failure failure emergency-call-lost'\n"
		"has j.xml '<skipped message=\"not checked: west'\n"
		"exits 1 audit lab.lua --brief --junit j.xml --fail-on warning\n"
		"has said '^failed, and emergency calls fail'; has said 'calls in SRST (west)'\n"
		"failing | grep ' emergency-call-lost trunk-on-one-node'\n"
		"exits 2 audit lab.lua --junit j.xml --fail-on error; has j.xml '<error '\n"
		"exits 2 audit lab.lua --junit lab.db; exits 2 audit lab.db --junit lab.lua\n");
}
END_TEST

START_TEST(the_page_starts_with_the_survival_table_and_the_decisions)
{
	char page[PATH_MAX];

	audit_lab(EMERGENCY);
	audit_json(1, "lab.lua");
	snprintf(page, sizeof(page), "%s/rehome-report/audit/index.html", rehome_place);
	browser_begin();
	browser_open(page);
	ck_assert_str_eq(browser_ask("document.title"),
			 "Redundancy audit: failed, and emergency calls fail");
	ck_assert_str_eq(browser_ask("[...document.querySelectorAll('h1.passed, i')].filter(e => "
				     "e.textContent).length"),
			 "0");
	ck_assert_str_eq(
		browser_ask("[...document.querySelectorAll('h2')].map(h => h.innerText).join()"),
		"Survives 2 of 5 single failures; 1 not checked,Main findings,Decisions to "
		"make,Failures,Limits of this audit");
	ck_assert_str_eq(browser_ask("document.querySelector('.decision h3').innerText"),
			 "1. Use all nodes for trunk t critical, emergency calls");
	ck_assert_str_eq(
		browser_ask("[...document.querySelector('#survival tbody').rows[1].cells].map(c => "
			    "c.textContent.trim()).join('|')"),
		"c|\u2713|\u2717 All|\u2717 All|\u2717 Emergency");
	browser_end();
}
END_TEST

#define AFTER_FAILURE(name)                                                                        \
	"player.t === player.film.now && $('moment').textContent.includes('" name " fails.')"

/* The name of the group must not end the element that holds it. */
START_TEST(the_page_shows_the_main_findings_on_the_map)
{
	char page[PATH_MAX];

	rehome_write(
		"lab.lua",
		"return { nodes = { 'ccma', 'ccmb' }, groups = { ['</script>'] = { 'ccma' }, g = { "
		"'ccmb', 'ccma' } }, "
		"pools = { p = '</script>', q = 'g' }, sites = { west = { pools = { 'q' } } }, "
		"phones = { { 'SEP1', dn = '1001', pool = 'p' }, { 'SEP2', dn = '2001', pool = 'q' "
		"} } }");
	rehome_script(functions, "sed 's/dn = .2001./count = 1000, &/' lab.lua >big.lua\n"
				 "exits 1 audit big.lua; has rehome-report/audit/index.html 'no "
				 "map: .* 1000 devices'\n"
				 "exits 1 audit lab.lua\n");
	snprintf(page, sizeof(page), "%s/rehome-report/audit/index.html", rehome_place);
	browser_begin();
	browser_open(page);
	ck_assert_str_eq(browser_ask("document.querySelector('h1').innerText"), "Result: failed");
	browser_shows(AFTER_FAILURE(
		"ccma") " && $('moment').textContent.startsWith('Group </script> has')");
	browser_shows("/ccma[^.]* killed/.test($('player').innerText)");
	browser_ask("player.highlight = names => { window.highlighted = names; }");
	browser_click("#decision-2 button");
	browser_shows(AFTER_FAILURE("WAN of west") " && highlighted.includes('SEP2')");
	browser_shows("player.film.marks.some(mark => mark.fault === 'fail_wan')");
	browser_end();
}
END_TEST

/* Each of 150 sites lacks SRST and has one gateway. */
START_TEST(many_sites_that_are_alike_need_few_decisions_and_lines)
{
	rehome_write("lab.lua",
		     "local t = { nodes = { 'a', 'b' }, groups = { g = { 'a', 'b' } }, pools = {}, "
		     "sites = {}, "
		     "phones = {}, gateways = {}, partitions = {}, search_spaces = {}, "
		     "route_patterns = {} }\n"
		     "t.route_groups, t.route_lists = {}, {}\n"
		     "for i = 1, 150 do local s = 's' .. i\n"
		     "t.pools[s], t.sites[s] = 'g', { pools = { s } }\n"
		     "t.partitions[i], t.search_spaces[s] = s, { s }\n"
		     "t.phones[i] = { 'SEP' .. i, dn = 1000 + i, pool = s, css = s }\n"
		     "t.gateways[i] = { 'gw' .. i, protocol = 'H.323', pool = s }\n"
		     "t.route_patterns[i] = { '911', partition = s, route_list = 'l' .. i }\n"
		     "t.route_groups[i] = { s, trunks = { 'gw' .. i } }\n"
		     "t.route_lists[i] = { 'l' .. i, group = 'g', route_groups = { s } } end\n"
		     "return t");
	rehome_script(
		functions,
		"exits 1 audit lab.lua; test $(wc -l <said) -lt 70; has said ': 2 decisions'\n"
		"has said 'Set up SRST at 150 sites'; has said 'second way out at 150 sites'\n"
		"has said '300 findings'; has said 'WAN of 150 sites .*That site'\n"
		"rehome audit lab.lua --json --no-report | python3 -c 'import json, sys; "
		"f = json.load(sys.stdin)[\"failures\"]; "
		"print(*sorted({(s[\"kind\"], s[\"changes_only\"], len(s[\"dial\"])) for s in "
		"f[6:]}))' >got\n"
		"has got \"^('gateway', True, 1) ('wan', False, 150)$\"\n");
}
END_TEST

START_TEST(an_old_baseline_shows_what_changed)
{
	rehome_write(
		"lab.lua",
		"return { nodes = { 'a', 'b' }, groups = { g = { 'a', 'b' }, h = { 'b' } }, "
		"pools = { p = 'g', q = 'h' }, phones = { { 'SEP1', dn = '1001', pool = 'p' }, "
		"{ 'SEP2', count = 3, dn = '1002', pool = 'q' } }, "
		"route_points = { { 'RP', dn = '5001', pool = 'p' } } }");
	rehome_script(
		functions,
		"iconv -t UTF-16 <\"$RELEASED\" >old.json\n"
		"exits 0 audit lab.lua --baseline old.json\n"
		"has said '1 new finding, 1 resolved, 1 unchanged'; test $(grep -c 'Group h' said) "
		"= 0\n"
		"has rehome-report/audit/index.html '<dt>resolved.*5000'\n"
		"exits 0 audit lab.lua --baseline old.json --fail-on critical --junit j.xml\n"
		"has said '^passed against the baseline: Survives 1 of 6'; test \"$(failing)\" = "
		"''\n"
		"exits 1 audit lab.lua --baseline old.json --fail-on note --junit j.xml --json\n"
		"test \"$(failing)\" = 'verdict no-failure-forward'; mv said new.json\n"
		"exits 0 audit lab.lua --baseline new.json --fail-on note; has said '2 unchanged'\n"
		"exits 2 audit lab.lua --baseline new.json --junit new.json; has new.json "
		"findings\n"
		"head -c 900 new.json >cut.json; exits 2 audit lab.lua --baseline cut.json\n"
		"echo '{}' >other.json; exits 2 audit lab.lua --baseline other.json\n"
		"exits 2 audit lab.lua --baseline none.json\n"
		"truncate -s 300M big.json; exits 2 audit lab.lua --baseline big.json\n"
		"has said 'larger than 256 MiB'\n"
		"exits 2 audit lab.lua --json --baseline said; has said 'is empty'\n");
}
END_TEST

START_TEST(a_fix_resolves_a_finding_although_far_ends_and_srst_are_not_checked)
{
	audit_lab(EMERGENCY);
	rehome_script(
		functions,
		"sed 's/ping = true/ping = false/; s/srst = true/srst = false/' lab.lua >old.lua\n"
		"rehome audit old.lua --json --no-report | sed 's/\"not_checked\":/\"x\":/' "
		">old.json\n"
		"exits 0 audit lab.lua --baseline old.json --no-report; has said ', 2 resolved, "
		"'\n");
}
END_TEST

#define CASE(name) SUITE_CASE_WITH(name, audit_set_up, rehome_tear_down)

int main(int argc, char **argv)
{
	const struct suite_case cases[] = {
		CASE(lost_emergency_calls_fail_the_audit_and_its_junit_file),
		CASE(the_page_starts_with_the_survival_table_and_the_decisions),
		CASE(a_fix_resolves_a_finding_although_far_ends_and_srst_are_not_checked),
		CASE(the_page_shows_the_main_findings_on_the_map),
		CASE(many_sites_that_are_alike_need_few_decisions_and_lines),
		CASE(an_old_baseline_shows_what_changed),
	};
	char released[PATH_MAX];

	/* The output of a build before the release of 0.2.0, for the topology of its test
	 * with number 5000 and one phone in q. */
	if (!realpath("tests/e2e/audit-baseline.json", released) ||
	    setenv("RELEASED", released, 1) < 0)
		return 2;
	return suite_main(argc, argv, "e2e/test_audit_output", cases,
			  sizeof(cases) / sizeof(cases[0]));
}
