/* Compares the audit's findings about logins, media resources, inbound calls, SRST and hidden numbers
 * with answered calls, and tests what `rehome apply --audit` says about a change. */
#include "tests/lib/audit.h"
#include "tests/lib/suite.h"

#include <string.h>

/* A row fills in the @. */
#define CLUSTER                                                                                    \
	"nodes = { 'a', 'b', 'c', { 'pub', callmanager = false, ctimanager = false } }, "          \
	"groups = { g = { 'a', 'b' }, one = { 'c' }, far = { 'c', 'a' } }, "                       \
	"pools = { p = 'g', m = 'one', r = 'g', s = 'far' }, "                                     \
	"partitions = { 'Old', 'In', 'Out', 'New' }, "                                             \
	"search_spaces = { All = { 'Old', 'In', 'Out' }, In = { 'In' }, Out = { 'Out' } }, "       \
	"parameters = { ['Fail Call If MTP Allocation Fails'] = true }, "
#define PHONES(more)                                                                               \
	"phones = { { 'SEP1', count = 3, dn = '1001', partition = 'In', css = 'All', "             \
	"pool = 'p' }, " more " }, "
#define GATEWAY(name, fields) "{ '" name "', protocol = 'MGCP', answer = true, " fields " }, "
#define TWO_WAYS(first, second, patterns)                                                          \
	"gateways = { " GATEWAY("g1", "pool = 'p', " first) GATEWAY(                               \
		"g2",                                                                              \
		"pool = 'p', " second) " }, "                                                      \
				       "route_groups = { { 'rg', trunks = { 'g1', 'g2' } } }, "    \
				       "route_lists = { { 'rl', route_groups = { 'rg' }, group = " \
				       "'g' } }, "                                                 \
				       "route_patterns = { { '911', route_list = 'rl', urgent = "  \
				       "true, "                                                    \
				       "partition = 'Out' }, " patterns " }, "
#define IN		       "css = 'In'"
#define MTP		       ", mtp_required = true"
#define WAYS		       TWO_WAYS(IN, IN, "")
#define MTP_WAYS	       TWO_WAYS(IN MTP, IN MTP, "")
#define MEDIA(all)	       "media_resources = { " all " }, "
#define SOFT(name, type, node) "{ '" name "', type = '" type "', node = '" node "', pool = 'p' }, "
#define HARD(name, type, pool) "{ '" name "', type = '" type "', pool = '" pool "' }, "
#define PROFILE(phone)                                                                             \
	PHONES("{ 'SEP9', dn = '1009', pool = 'p', extension_mobility = true, " phone " }")        \
	"numbers = { { '4001', css = 'In' } }, users = { al = { password = 'x' } }, "              \
	"device_profiles = { { 'udp', lines = { '4001' }, users = { 'al' } } }, "                  \
	"login_services = { { 'EM', nodes = { 'a', 'b' } } }, "
#define BRANCH(dn, gateway, more)                                                                  \
	PHONES("{ 'SEP7', count = 2, dn = '" dn "', partition = 'In', css = 'All', pool = 'r' }")  \
	"sites = { w = { pools = { { 'r', srst = true } } } }, "                                   \
	"gateways = { " GATEWAY("gw", "pool = 'r', " gateway) " }, " more
#define ATTENDANT                                                                                  \
	"ports = { { 'CTIP1', dn = '6001', partition = 'In', pool = 'p' } }, "                     \
	"users = { u = { application = true, password = 'x', devices = { 'CTIP1' }, "              \
	"groups = { 'Standard CTI Enabled' } } }, "
#define OPEN_PORT                                                                                  \
	"c:app('u', { user = 'u', password = 'x', ctimanagers = { 'a', 'b' } }):open 'CTIP1' "

/* Both members of the circular group get a call. */
#define TWICE(number) "for _ = 1, 2 do c:talk('1001', '" number "'):hangup() advance '2s' end"
#define CONFERENCE(from, second, third)                                                            \
	"c:talk('" from "', '" second "') local p = c:phone '" from "' p:conference '" third "' "  \
	"advance '2s' c:phone('" third "'):answer() advance '2s' local m = mark() p:conference() " \
	"expect(c:phone '" second "', 'StationStartMediaTransmission', from(m), within '2s')"
#define KEYS(from, number, to)                                                                     \
	"local p = c:phone '" from "' p:offhook() advance '1s' for k in ('" number                 \
	"'):gmatch '.' "                                                                           \
	"do pcall(p.dial, p, k) advance '300ms' end c:phone('" to "'):wait_for_state 'RINGING'"
#define RINGS(from, number, to)                                                                    \
	"c:" from ":call '" number "' c:phone('" to "'):wait_for_state 'RINGING'"
#define FAIL(how) "c:" how " advance '5m' "

static const struct row {
	const char *topology, *weak, *sound;
	const char *kind, *says;
	const char *call; /* a scenario that passes only on the sound topology */
} rows[] = {
	{ PROFILE("@") WAYS, "css = 'All'", "device_css = 'Out'", "emergency-call-fails",
	  "1 phone cannot call 911 after a login with device profile udp",
	  "c:phone('1009'):login 'al' advance '30s' c:talk('SEP9', '911')" },

	{ PHONES("") MTP_WAYS MEDIA(SOFT("M", "mtp", "pub") "@"), "", SOFT("N", "mtp", "a"),
	  "emergency-call-lost", "when pub fails: the call fails, because g1",
	  FAIL("power_off 'pub'") TWICE("911") },
	/* The route goes on to a member that needs no MTP. */
	{ PHONES("") TWO_WAYS(IN MTP, IN "@", "") MEDIA(SOFT("M", "mtp", "pub")), MTP, "",
	  "emergency-call-lost", "when pub fails", FAIL("power_off 'pub'") TWICE("911") },
	{ PHONES("") MTP_WAYS MEDIA(HARD("M", "transcoder", "p") "@"), "", SOFT("N", "mtp", "a"),
	  "emergency-call-lost", "when media resource M fails", FAIL("unplug 'M'") TWICE("911") },
	{ PHONES("") MTP_WAYS MEDIA(HARD("M", "mtp", "m") HARD("N", "mtp", "@")), "m", "p",
	  "mtp-lost", "Calls of g1 fail when c fails", FAIL("kill 'c:callmanager'") TWICE("911") },
	{ PHONES("{ 'SEP9', dn = '1009', pool = 'p', css = 'All', mtp_required = true }")
		  WAYS MEDIA("@"),
	  "", SOFT("M", "mtp", "a") SOFT("N", "mtp", "b"), "emergency-call-fails",
	  "1 phone cannot call 911 even without a failure", "c:talk('1009', '911')" },
	{ PHONES("") MTP_WAYS "sites = { w = { pools = { 'r' } } }, " MEDIA(
		  HARD("M", "mtp", "r") HARD("N", "mtp", "@")),
	  "r", "p", "emergency-call-lost", "when the WAN of w fails",
	  FAIL("fail_wan 'w'") TWICE("911") },
	{ PHONES("") ATTENDANT TWO_WAYS(IN ", codecs = 'g729'", IN, "") MEDIA("@"), "",
	  HARD("X", "transcoder", "p") HARD("Y", "transcoder", "p"), "no-transcoder",
	  "between CTIP1 (G.711) and g1 (G.729)", OPEN_PORT "c:talk(c:gateway 'g1', '6001')" },
	{ PHONES("") ATTENDANT TWO_WAYS(IN ", codecs = 'g729'", IN, "")
		  MEDIA(HARD("X", "transcoder", "p") "@"),
	  "", HARD("Y", "transcoder", "p"), "transcoder-lost", "when media resource X fails",
	  OPEN_PORT FAIL("unplug 'X'") "c:talk(c:gateway 'g1', '6001')" },
	{ PHONES("") ATTENDANT
	  "sip_trunks = { { 't', destinations = { '127.c.0.85' }, pool = 'p', " IN
	  " } }, " MEDIA(SOFT("M", "mtp", "pub") "@"),
	  "", SOFT("N", "mtp", "a"), "mtp-lost", "Callers on t cannot reach CTIP1 when pub fails",
	  OPEN_PORT FAIL("power_off 'pub'") "c:talk(c:outside 't', '6001')" },
	{ PHONES("") MEDIA(SOFT("B", "bridge", "a") "@"), "", SOFT("C", "bridge", "b"),
	  "bridge-lost", "cannot hold a conference when a fails",
	  FAIL("power_off 'a'") CONFERENCE("1001", "1002", "1003") },
	{ PHONES("") TWO_WAYS(IN ", codecs = 'g729'", IN, "{ '8', gateway = 'g1' }")
		  MEDIA(SOFT("B", "bridge", "a") SOFT("C", "bridge", "b") "@"),
	  "", HARD("X", "transcoder", "p") HARD("Y", "transcoder", "p"), "no-transcoder",
	  "between B (G.711) and g1 (G.729)",
	  "c:talk('1001', '1002') local p = c:phone '1001' p:conference '8' advance '2s' "
	  "p:conference() never(c:gateway 'g1', 'GatewayCall', { state = 'Ended' }, within '5s')" },
	/* The bridges are at the site, but register across the WAN. */
	{ PHONES("{ 'SEP7', count = 3, dn = '2001', pool = 's' }") "sites = { w = { nodes = { 'c' "
								   "}, pools = { 's', 'r' } } "
								   "}, " MEDIA(
									   HARD("B", "bridge",
										"@") SOFT("C",
											  "bridge",
											  "a")
										   SOFT("D",
											"bridge",
											"b")),
	  "r", "s", "bridge-lost", "pool s cannot hold a conference when the WAN of w fails",
	  FAIL("fail_wan 'w'") CONFERENCE("2001", "2002", "2003") },

	{ PHONES("{ 'SEP9', dn = '1009', pool = 'p', css = 'All' }")
		  TWO_WAYS(IN, "@", "") "translations = { { '0', mask = '1001', css = 'In' } }",
	  "", IN, "inbound-calls-lost",
	  "extension 1002 at site main when gateway g1 fails, because g2",
	  FAIL("unplug 'g1'") RINGS("gateway('g2')", "1002", "1002") },

	{ PHONES("") TWO_WAYS(IN, "css = 'Out'", "") "translations = { { '555100[@]', mask = "
						     "'XXXX', css = 'In', partition = 'Out' } }",
	  "12", "1-3", "inbound-calls-lost", "extension 1003 at site main when gateway g1 fails",
	  FAIL("unplug 'g1'") RINGS("gateway('g2')", "5551003", "1003") },
	{ PHONES("{ 'SEP7', dn = '2001', pool = 's' }") "sites = { w = { nodes = { 'c' }, pools = "
							"{ 's' } } }, "
							"sip_trunks = { { 't', destinations = { "
							"'127.c.0.85' }, pool = 's', mtp_required "
							"= true } }, "
							"route_patterns = { { '8', trunk = 't' } "
							"}, " MEDIA(HARD("M", "mtp", "@")),
	  "p", "s", "remote-mtp", "Site w has no MTP",
	  "c:outside('t', { respond = 'answer' }) " FAIL(
		  "fail_wan 'w'") "assert(c:explain('8', { from = '2001' }).story.audio == "
				  "'both')" },

	{ BRANCH("2001", IN ", srst_patterns = { '@' }", ""), "2X", "9X",
	  "srst-internal-call-fails", "after 20",
	  FAIL("fail_wan 'w'") KEYS("2002", "2001", "2001") },
	{ BRANCH("2001", IN ", srst_patterns = { '911', '@' }",
		 "route_patterns = { { '911', gateway = 'gw' } }"),
	  "9X", "8X", "srst-emergency-call-fails", "is taken by an SRST pattern after 91",
	  FAIL("fail_wan 'w'") "c:talk('2001', '911', { sent = '911' })" },
	{ BRANCH("2001", IN "@", ""), "", ", srst_patterns = { '911' }", "srst-inbound-call-fails",
	  "gateway gw has no SRST patterns",
	  FAIL("fail_wan 'w'") RINGS("gateway('gw')", "2001", "2001") },
	{ BRANCH("@2001", IN ", srst_patterns = { '911' }",
		 "translations = { { '2XXX', partition = 'Old', prefix = '8', css = 'In' } }, "
		 "numbers = { { '82001', partition = 'In', cfur = '1001', cfur_css = 'In' } }"),
	  "8", "", "srst-internal-call-fails", "only translation pattern 2XXX/Old makes it 82001",
	  FAIL("fail_wan 'w'") RINGS("phone('SEP8')", "2001", "SEP7") },
	{ BRANCH("82001", "css = 'Out', srst_patterns = { '911' }, significant_digits = 4, @",
		 "translations = { { '2XXX', partition = 'Out', prefix = '8', css = 'In' } }"),
	  "", "prefix = '8'", "srst-inbound-call-fails", "Outside callers cannot call 2001",
	  FAIL("fail_wan 'w'") RINGS("gateway('gw')", "5552001", "SEP7") },
	{ BRANCH("2001", IN "@", "route_patterns = { { '911', gateway = 'gw' } }"), "",
	  ", srst_patterns = { '911' }", "srst-emergency-call-fails", "matches no SRST pattern",
	  FAIL("fail_wan 'w'") "c:talk('2001', '911')" },
	{ PHONES("{ 'SEP7', dn = '2001', pool = 'r', cfur = '@', cfur_css = 'All' }, "
		 "{ 'SEP8', dn = '2002', pool = 'r' }") "sites = { w = { pools = { { 'r', srst = "
							"true } } } }",
	  "2002", "1002", "unregistered-forward-fails",
	  "is forwarded to 2002, which is out of service",
	  FAIL("fail_wan 'w'") "c:phone('1001'):call '2001' c:phone('1001'):wait_for_state "
			       "'RINGBACK'" },
	{ PHONES("") "gateways = { " GATEWAY("gw",
					     "pool = 'p', " IN) " }, "
								"route_patterns = { { '@', gateway "
								"= 'gw', discard = 'PreDot' } }",
	  "9.11", "911", "emergency-call-fails", "leaves on gateway gw as 11",
	  "c:phone('1001'):call '911' expect(c:gateway 'gw', 'GatewayCall', { called = '911' }, "
	  "within '5s')" },

	{ PHONES("{ 'SEP9', dn = '9115', pool = 'p', css = 'All', partition = '@' }") WAYS, "In",
	  NULL, "number-behind-urgent-pattern", "911/Out takes a call to 9115/In after 3 digits",
	  KEYS("1001", "9115", "SEP9") },
	{ PHONES("") TWO_WAYS(IN, IN, "{ '8.!', route_list = 'rl', urgent = @ }"), "true", "false",
	  "number-behind-urgent-pattern", "8.! takes a call to 8.! after 2 digits",
	  "local p = c:phone '1001' p:offhook() advance '1s' for _ = 1, 2 do p:dial '8' "
	  "advance '300ms' end advance '1s' p:wait_for_state('DIALING', within '1s')" },
	{ PHONES("{ 'SEP9', dn = '0800', pool = 'p' }") "translations = { { '0', mask = '1002', "
							"css = 'In', urgent = @ } }",
	  "true", "false", "number-behind-urgent-pattern", "0 takes a call to 0800 after 1 digit",
	  KEYS("1001", "0800", "SEP9") },
	{ PHONES("{ 'SEP9', dn = '2009', pool = 'p', partition = '@' }"), "New", "In",
	  "partition-unreachable", "such as 2009", RINGS("phone('SEP1')", "2009", "SEP9") },
	{ PHONES("") "numbers = { { '1002', partition = '@' } }", "Old", "Out",
	  "number-behind-partition", "the unassigned number 1002/Old comes first",
	  RINGS("phone('SEP1')", "1002", "SEP2") },
	{ PHONES("") TWO_WAYS(IN, IN, "{ '1002', route_list = 'rl', partition = '@' }"), "Old",
	  "Out", "number-behind-partition", "do not reach 1002/In",
	  RINGS("phone('SEP1')", "1002", "SEP2") },
	{ PHONES("") "translations = { { '0', mask = '1002', css = 'In', partition = 'In' } }, "
		     "numbers = { { '0', partition = '@' } }",
	  "Old", "Out", "number-behind-partition", "do not reach 0/In",
	  RINGS("phone('SEP1')", "0", "SEP2") },
};

static void write_lab(const char *topology, const char *value)
{
	const char *at = strchr(topology, '@');
	char text[3000];

	snprintf(text, sizeof(text), CLUSTER "%.*s%s%s", (int)(at - topology), topology, value,
		 at + 1);
	audit_topology(text);
}

static bool has_finding(const json_t *result, const char *kind, const char *says)
{
	AUDIT_EACH (k, result, "findings")
		if (audit_is(k, "kind", kind) && strstr(audit_text(k, "summary"), says))
			return true;
	return false;
}

START_TEST(a_finding_appears_if_and_only_if_the_call_fails)
{
	const struct row *r = &rows[_i];
	char scenario[1000];

	snprintf(scenario, sizeof(scenario),
		 "local c = cluster('lab.lua', { virtual = true }) advance '20s' %s", r->call);
	rehome_write("call.lua", scenario);
	for (int weak = 1; weak >= !r->sound; weak--) {
		write_lab(r->topology, weak ? r->weak : r->sound);
		ck_assert_msg(has_finding(audit_json(AUDIT_ANY_VERDICT, "lab.lua --no-report"),
					  r->kind, weak ? r->says : "") == weak,
			      "row %d, weak %d: %.2000s", _i, weak,
			      strstr(rehome_output, "\"findings\""));
		ck_assert_msg(rehome_run("run --no-report call.lua") == weak,
			      "row %d, weak %d: %.2000s", _i, weak, rehome_output);
	}
}
END_TEST

/* Each looks like a weakness of the table above, but is a design. */
static const char *const designs[] = {
	PHONES("{ 'SEP9', dn = '1002', partition = 'Old', pool = 'p', css = 'All' }") "@",
	PHONES("") "numbers = { { '1002', partition = 'Old', cfa = '1003', cfa_css = 'In' } }@",
	PHONES("{ 'SEP9', dn = '9', pool = 'p', css = 'In' }") "translations = { { '1002', "
							       "partition = 'Old', block = true } "
							       "}@",
	PHONES("") "translations = { { '10X', mask = '100X', urgent = true, "
		   "css = 'In', partition = 'Out' } }@",
	PHONES("") TWO_WAYS(IN, IN, "{ '91XXX', route_list = 'rl' }") "@",
	PHONES("") TWO_WAYS(IN ", codecs = 'g729'", IN ", codecs = 'g711'", "") "@",
};

START_TEST(a_design_has_no_finding)
{
	write_lab(designs[_i], "");
	audit_assert(audit_json(AUDIT_NO_LOSS, "lab.lua --no-report"), "findings", "[]");
}
END_TEST

START_TEST(mrs_02_a_device_can_use_its_own_list_and_that_of_its_pool)
{
	rehome_write("lab.lua",
		     "return { nodes = { 'a' }, groups = { g = { 'a' } }, "
		     "pools = { p = { group = 'g', media_list = 'pool' }, q = 'g' }, "
		     "media_resources = { { 'M', type = 'mtp', pool = 'p' } }, "
		     "media_groups = { { 'm', members = { 'M' } } }, "
		     "media_lists = { { 'own' }, { 'pool', groups = { 'm' } } }, phones = { "
		     "{ 'SEP1', dn = '1', pool = 'p', media_list = 'own'" MTP " }, "
		     "{ 'SEP2', dn = '2', pool = 'q', media_list = 'own'" MTP " } } }");
	rehome_run("audit lab.lua --no-report --json");
	rehome_says("Devices in pool q need an MTP");
	ck_assert(!rehome_said("Devices in pool p need an MTP"));
}
END_TEST

START_TEST(a_call_names_every_member_of_a_circular_group_and_needs_each)
{
	const json_t *r;

	write_lab(PHONES("") WAYS "@", "");
	r = audit_json(0, "lab.lua --no-report");
	audit_assert(audit_element(json_object_get(r, "healthy"), "dial", "number", "911"), "via",
		     "['g1','g2']");
	audit_assert(audit_element(audit_element(r, "failures", "name", "gateway g2"), "dial",
				   "number", "911"),
		     "via", "['g1']");
}
END_TEST

#define CHANGING(members, number, more)                                                            \
	BRANCH("2001",                                                                             \
	       IN ", srst_patterns = { '911' } }, { 'hq', protocol = 'MGCP', pool = 'p', " IN,     \
	       "route_groups = { { 'w', trunks = { 'gw' } }, { 'hq', trunks = { 'hq' } } }, "      \
	       "local_route_groups = { { 'own' } }, pool_route_groups = { "                        \
	       "{ 'p', local_group = 'own', route_group = 'hq' }, "                                \
	       "{ 'r', local_group = 'own', route_group = 'w' } }, "                               \
	       "route_lists = { { 'rl', group = 'g', route_groups = { " members " } } }, "         \
	       "route_patterns = { { '" number "', route_list = 'rl' } }, " more "@")
#define BACKED CHANGING("'own', 'hq'", "911", "")
#define ALONE  CHANGING("'own'", "911", "")

static const struct {
	const char *before, *after, *says, *omits;
} changes[] = {
	{ BACKED, ALONE, "worse w: calls to 911 now fail if gateway gw fails (SEP7, SEP8)",
	  "main" },
	{ ALONE, BACKED, "better w: calls to 911 no longer fail if gateway gw fails", "main" },
	{ ALONE, CHANGING("'own'", "555", ""), "worse main: calls to 911 now always fail",
	  "resolved warning" },
	{ CHANGING("'own'", "555", ""), ALONE, "better main: calls to 911 now work",
	  "911 now fail" },
	{ CHANGING("'own'", "555", ""),
	  CHANGING("'own'", "555", "translations = { { '555', partition = 'Old', block = true } }"),
	  "worse main: route pattern 555 can no longer be used", "better" },
	{ ALONE, CHANGING("'own'", "911", "numbers = { { '7' } }"), "0 new, 0 resolved", "main" },
};

START_TEST(apply_names_only_the_sites_that_a_change_affects)
{
	char *to = rehome_output;

	write_lab(changes[_i].before, "");
	ck_assert_int_eq(rehome_here("admin create lab.db --topology lab.lua"), 0);
	write_lab(changes[_i].after, "");
	ck_assert_int_eq(rehome_run("apply lab.lua --database lab.db --dry-run --prune --audit"),
			 0);
	for (const char *from = strstr(rehome_output, "Audit findings"); *from; from++)
		if (!strchr(" \n", *from) || to[-1] != ' ')
			*to++ = (char)(*from == '\n' ? ' ' : *from);
	*to = '\0';
	rehome_says(changes[_i].says);
	ck_assert_msg(!rehome_said(changes[_i].omits), "%.2000s", rehome_output);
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
		LOOP(a_finding_appears_if_and_only_if_the_call_fails,
		     sizeof(rows) / sizeof(rows[0])),
		LOOP(a_design_has_no_finding, sizeof(designs) / sizeof(designs[0])),
		LOOP(mrs_02_a_device_can_use_its_own_list_and_that_of_its_pool, 1),
		LOOP(a_call_names_every_member_of_a_circular_group_and_needs_each, 1),
		LOOP(apply_names_only_the_sites_that_a_change_affects,
		     sizeof(changes) / sizeof(changes[0])),
	};

	return suite_main(argc, argv, "e2e/test_audit_calls", cases,
			  sizeof(cases) / sizeof(cases[0]));
}
