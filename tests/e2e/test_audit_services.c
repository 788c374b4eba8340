/* The test calls of `rehome audit`: each weak configuration gets its finding, and a sound one none. */
#include "tests/lib/audit.h"
#include "tests/lib/suite.h"

#include <string.h>

#define CLUSTER                                                                                    \
	"nodes = { 'a', 'b', 'c' }, groups = { g = { 'a', 'b' }, h = { 'c' } }, "                  \
	"pools = { p = 'g', q = 'h', r = 'g' }, partitions = { 'In', 'Out', 'None', 'Park' }, "    \
	"search_spaces = { All = { 'In', 'Out' }, Local = { 'In' }, Empty = { 'None' } }, "
#define PHONE(fields)                                                                              \
	"phones = { { 'SEP1', dn = '1001', pool = 'p', css = 'All' }, "                            \
	"{ 'SEP2', dn = '1002', partition = 'In', " fields " } }, "
#define PHONES PHONE("pool = 'p', css = 'All'")
#define TRUNK(fields)                                                                              \
	"sip_trunks = { { 't', destinations = { '192.0.2.1', '192.0.2.2' }, ping = true, " fields  \
	" } }, "
#define SOUND_TRUNK	TRUNK("pool = 'p', css = 'Local'")
#define ROUTES(entries) "route_patterns = { " entries " }, "
#define EMERGENCY	"{ '911', partition = 'Out', trunk = 't' }, "
#define LIST(members)                                                                              \
	"route_groups = { { 'G', trunks = { " members " } } }, "                                   \
	"route_lists = { { 'L', group = 'g', route_groups = { 'G' } } }, "
#define GATEWAYS(pool)                                                                             \
	"gateways = { { 'S0@gw', protocol = 'MGCP', pool = '" pool                                 \
	"' }, { 'S1@gw', protocol = 'MGCP', pool = '" pool "' } }, "
#define VIA_LIST ROUTES("{ '911', route_list = 'L' }")
#define BRANCH(srst)                                                                               \
	"sites = { far = { pools = { { 'r', srst = " srst                                          \
	" } } } }, " PHONE("pool = 'r', css = 'All'")
#define MEDIA(type, pool) "media_resources = { { 'M', type = '" type "', pool = '" pool "' } }, "
#define POINT(line)	  "route_points = { { 'RP', pool = 'p', dn = '5000', " line " } }, "
#define USER(groups)                                                                               \
	"users = { ivr = { application = true, password = 'x', groups = { " groups                 \
	" }, devices = { 'RP' } } }, "
#define SUPER "'Standard CTI Enabled', 'Standard CTI Allow Control of All Devices'"
#define IVR   USER("'Standard CTI Enabled'")
#define HUNT_LIST(members, list)                                                                   \
	"line_groups = { { 'M', members = { " members                                              \
	" } } }, hunt_lists = { { 'H', group = 'g', "                                              \
	"line_groups = { 'M' }, " list " } }, "
#define HUNT(members, list)                                                                        \
	HUNT_LIST(members, list) "hunt_pilots = { { '7000', hunt_list = 'H' } }, "

static const struct row {
	const char *topology, *options;
	int status;
	const char *findings; /* kind:subject of each, in order; ! marks emergency */
	const char *says;     /* in the terminal, or NULL */
} rows[] = {
	/* emergency calls */
	{ PHONES SOUND_TRUNK ROUTES(EMERGENCY), "--details", 0, "", "yes, via t" },
	{ PHONES TRUNK("pool = 'q', css = 'Local'") ROUTES(EMERGENCY), "", 1,
	  "!emergency-call-lost:911 trunk-on-one-node:t", "2 phones cannot call 911 when c fails" },
	{ PHONE("pool = 'p', css = 'Local'") SOUND_TRUNK ROUTES(EMERGENCY), "", 1,
	  "!emergency-call-fails:911", "1 phone cannot call 911 even without a failure" },
	{ PHONE("pool = 'q', css = 'Local'") SOUND_TRUNK ROUTES(EMERGENCY), "", 1,
	  "!emergency-call-fails:911 group-of-one:h",
	  "1. critical, emergency calls: Make emergency" },
	{ PHONES ROUTES("{ '911' }"), "", 1, "!emergency-call-fails:911", "has no destination" },
	{ PHONES SOUND_TRUNK ROUTES(EMERGENCY "{ '91XXX', trunk = 't' }"), "", 0,
	  "emergency-call-waits:911", "T302" },
	{ PHONES SOUND_TRUNK ROUTES(
		  "{ '911', urgent = true, trunk = 't' }, { '91XXX', trunk = 't' }"),
	  "", 0, "", NULL },
	{ PHONE("pool = 'q', css = 'All'") SOUND_TRUNK ROUTES(EMERGENCY), "", 1, "!group-of-one:h",
	  NULL },
	/* Each country's phones need only their own number, unless --dial names it. */
	{ PHONE("pool = 'p', css = 'Empty'")
		  SOUND_TRUNK ROUTES(EMERGENCY "{ '112', partition = 'None', trunk = 't' }"),
	  "", 0, "", NULL },
	{ PHONE("pool = 'p', css = 'Empty'")
		  SOUND_TRUNK ROUTES(EMERGENCY "{ '112', partition = 'None', trunk = 't' }"),
	  "--dial 911", 1, "!emergency-call-fails:911", NULL },
	{ PHONES SOUND_TRUNK ROUTES("{ '9.!', trunk = 't' }"), "--dial '9 (555) 0100' --dial 8123",
	  0, "call-fails:8123", "matches nothing" },
	{ PHONES SOUND_TRUNK ROUTES("{ '911', block = true }, { '9.911', trunk = 't' }"), "", 1,
	  "!emergency-call-fails:911", "is blocked by pattern 911" },
	{ PHONES TRUNK("pool = 'q', css = 'Local'") ROUTES(EMERGENCY), "--dial 1001", 1,
	  "!emergency-call-lost:911 trunk-on-one-node:t", "and emergency calls fail" },
	{ PHONES SOUND_TRUNK ROUTES(
		  EMERGENCY) "translations = { { '9', mask = '1001', urgent = true } }",
	  "", 1, "!emergency-call-captured:911", "an urgent pattern matches 9." },
	{ PHONES SOUND_TRUNK ROUTES("{ '999', trunk = 't', urgent = true }, "
				    "{ '9.999', trunk = 't', urgent = true, discard = 'predot' }"),
	  "", 0, "", NULL },
	/* A word or a wildcard does not stand in for 911, and its own failure is only a note. */
	{ PHONE("pool = 'p', css = 'Local'") SOUND_TRUNK ROUTES(EMERGENCY "{ '11X', trunk = 't' }"),
	  "", 1, "!emergency-call-fails:911", NULL },
	{ PHONE("pool = 'p', css = 'Local'")
		  SOUND_TRUNK ROUTES(EMERGENCY "{ '9.!', discard = 'predot', trunk = 't' }"),
	  "", 1, "!emergency-call-fails:911 emergency-call-waits:911", "9.! sends it to t as 11" },
	{ PHONES SOUND_TRUNK ROUTES(EMERGENCY "{ '11X', route_list = 'L' }") GATEWAYS("p")
		  LIST("'S0@gw'"),
	  "", 0,
	  "route-needs-gateway:L emergency-call-lost:112 emergency-call-lost:110 "
	  "emergency-call-lost:111 emergency-call-lost:119",
	  "If 112 is an emergency number, as assumed" },
	{ PHONES SOUND_TRUNK ROUTES("{ '11X', trunk = 't' }"), "", 0, "",
	  "only a wildcard or a description suggests that 112" },
	{ PHONES SOUND_TRUNK ROUTES("{ '9.911', trunk = 't' }"), "", 1,
	  "!emergency-call-fails:911 emergency-call-needs-access-code:9911", "Calls to 911 fail" },
	{ PHONES SOUND_TRUNK ROUTES("{ '0.112', trunk = 't' }"), "", 1,
	  "!emergency-call-fails:112 emergency-call-needs-access-code:0112", "Calls to 112 fail" },
	{ PHONES SOUND_TRUNK ROUTES(EMERGENCY "{ '0.112', trunk = 't' }"), "", 0,
	  "emergency-call-needs-access-code:0112", NULL },
	{ PHONES "route_points = { { 'RP', pool = 'p', dn = '911' } }, " IVR, "", 1,
	  "!no-failure-forward:RP", "1 failure blocks emergency calls (application ivr)" },
	{ PHONES "route_points = { { 'RP', pool = 'p', dn = '911' } }", "", 1,
	  "!no-failure-forward:RP", "(application (no user))" },
	{ PHONES SOUND_TRUNK ROUTES("{ '911', mask = '411', trunk = 't' }"), "", 3, "",
	  "Emergency calls were not checked" },
	/* A failure is not blamed for a call that never works. */
	{ PHONE("pool = 'p', css = 'Local'") GATEWAYS("p") SOUND_TRUNK LIST("'S0@gw', 't'")
		  ROUTES("{ '911', partition = 'Out', route_list = 'L' }"),
	  "", 1, "!emergency-call-fails:911", "gw \u2713 \u2717 1 phone" },
	/* gateways and far ends that fail */
	{ PHONES GATEWAYS("p") LIST("'S0@gw', 'S1@gw'") VIA_LIST, "", 1, "!emergency-call-lost:911",
	  "when gateway gw fails" },
	{ PHONES GATEWAYS("p") LIST("'S0@gw'") ROUTES("{ '9.!', route_list = 'L' }"), "", 0,
	  "route-needs-gateway:L", NULL },
	{ PHONES GATEWAYS("p") SOUND_TRUNK LIST("'S0@gw', 't'") VIA_LIST, "", 0, "", NULL },
	{ PHONES "sip_trunks = { { 't', destinations = { '192.0.2.1' }, ping = true, pool = 'p' }, "
		 "{ 'u', destinations = { '192.0.2.1:5070' }, ping = true, pool = 'p' } }, " LIST(
			 "'t', 'u'") VIA_LIST,
	  "", 1, "!emergency-call-lost:911 trunk-single-destination:t trunk-single-destination:u",
	  "when far end 192.0.2.1 fails" },
	/* A circular group sends every second call to the other site. */
	{ BRANCH("true") GATEWAYS("r") SOUND_TRUNK LIST("'S0@gw', 't'") VIA_LIST, "", 1,
	  "!srst-emergency-call-fails:far !emergency-call-leaves-elsewhere:main "
	  "!emergency-call-leaves-elsewhere:far",
	  "from site far in turn also leave at site main" },
	/* design rules */
	{ "phones = { { 'SEP1', count = 100, dn = '1001', pool = 'p' } }", "", 0,
	  "publisher-serves-phones:a", "primary CallManager of 100 phones" },
	{ "phones = { { 'SEP1', count = 99, dn = '1001', pool = 'p' } }", "", 0, "", NULL },
	{ BRANCH("true") MEDIA("bridge", "p"), "", 0, "bridge-lost:M remote-bridge:far",
	  "silences its conferences" },
	{ BRANCH("true") MEDIA("mtp", "r") TRUNK("pool = 'p', css = 'Local', mtp_required = true"),
	  "", 0, "remote-mtp:main mtp-lost:M", NULL },
	{ BRANCH("true") MEDIA("mtp", "p") TRUNK("pool = 'p', css = 'Local', mtp_required = true"),
	  "", 0, "mtp-lost:M", "cannot be held" },
	{ BRANCH("true") "parameters = { ['Connection Monitor Duration'] = 0 }", "", 0,
	  "no-connection-monitor:r", NULL },
	{ "sites = { far = { pools = { { 'r', srst = true } } } }, phones = { { 'SEP1', dn = '1', "
	  "pool = 'p', cfur = '2' }, "
	  "{ 'SEP2', dn = '2', pool = 'r' } }",
	  "", 0, "no-unregistered-forward:r", NULL },
	{ PHONES TRUNK("pool = 'p', css = 'Local', mtp_required = true"), "", 0, "no-mtp:p MTP",
	  "need an MTP or transcoder" },
	{ PHONES MEDIA("transcoder", "p") TRUNK("pool = 'p', css = 'Local', mtp_required = true"),
	  "", 0, "mtp-lost:M", "cannot be held" },
	{ PHONE("pool = 'p', extension_mobility = true") "login_services = { { 's' } }", "", 0,
	  "no-login-service:phones", "Nobody can log in" },
	{ BRANCH("true") "directory_servers = { { 'l', site = 'far' }, { 'm', site = 'far' } }", "",
	  0, "remote-directory:l", NULL },
	{ PHONES "directory_servers = { { 'l' } }", "", 0, "single-directory-server:l", NULL },
	{ PHONES "directory_servers = { { 'l' }, { 'm' } }", "", 0, "", NULL },
	{ "phones = { { 'SEP1', dn = '1', pool = 'p', extension_mobility = true }, { 'SEP2', dn = "
	  "'2', pool = 'p', extension_mobility = true } }, "
	  "login_services = { { 's', nodes = { 'b' } }, { 't', nodes = { 'c' }, phones = { 'SEP2' "
	  "} } }",
	  "", 0, "single-login-node:b", "URLs of 1 phone" },
	/* gateways and sites */
	{ PHONES
	  "gateways = { { 'S0/DS1-0@gw', protocol = 'MGCP', pool = 'p', group = 'h' } }, " LIST(
		  "'S0/DS1-0@gw'") VIA_LIST,
	  "--details", 1,
	  "!emergency-call-lost:911 !emergency-call-lost:911 gateway-on-one-node:S0/DS1-0@gw",
	  "via S0/DS1-0@gw" },
	{ PHONES SOUND_TRUNK
	  "gateways = { { 'gw', protocol = 'H.323', pool = 'q' } }, " LIST("'gw', 't'") VIA_LIST,
	  "", 0, "gateway-on-one-node:gw", NULL },
	{ BRANCH("true") SOUND_TRUNK ROUTES(EMERGENCY), "", 1, "!srst-emergency-call-fails:far",
	  "has no gateway at the site" },
	{ BRANCH("true") SOUND_TRUNK ROUTES(EMERGENCY) "assumed_sites = true", "", 0, "",
	  "SRST router" },
	{ BRANCH("true") TRUNK("pool = 'r', css = 'Local'") ROUTES(EMERGENCY), "", 1,
	  "!emergency-call-lost:911", "when the WAN of far fails" },
	{ BRANCH("true") TRUNK("pool = 'r', css = 'Local'") ROUTES("{ '9.!', trunk = 't' }"), "", 0,
	  "route-needs-wan:t", NULL },
	/* other patterns */
	{ "phones = { { 'SEP1', dn = '1', pool = 'q' }, { 'SEP2', dn = '2', pool = 'r' } }, " TRUNK(
		  "pool = 'q'") ROUTES("{ '9.!', trunk = 't' }"),
	  "", 1, "group-of-one:h trunk-on-one-node:t", "This affects calls to 9.!." },
	{ PHONES TRUNK("pool = 'q', css = 'Local'") ROUTES("{ '9.!', trunk = 't' }"), "", 0,
	  "trunk-on-one-node:t", "This affects calls to 9.!." },
	{ PHONES "translations = { { '0', mask = '1999' } }", "", 0, "translation-fails:0",
	  "to 1999, which matches nothing" },
	{ PHONES "translations = { { '555XXX', mask = '1XXX' } }", "", 0, "", NULL },
	{ PHONES "translations = { { '5550XX', mask = '20XX' } }", "", 0,
	  "translation-fails:5550XX", NULL },
	{ PHONES "translations = { { '0', mask = '1002', css = 'Empty' } }", "", 0,
	  "translation-fails:0", NULL },
	{ PHONES "translations = { { '0', mask = '1002', css = 'Local' } }", "", 0, "", NULL },
	/* forwards */
	{ PHONE("pool = 'p', cfur = '1999'"), "", 0, "forward-fails:forwards",
	  "SEP2 forwards to 1999" },
	{ PHONE("pool = 'p', cfur = '1001'"), "", 0, "", NULL },
	{ PHONES POINT("cfna = '1999', cfna_int = '1001', cfof = '1001'") IVR, "", 0,
	  "external-forward-fails:RP", "--cfna 1001" },
	{ "phones = { { 'SEP1', dn = '1', pool = 'p', cfa = '2' }, { 'SEP2', dn = '2', pool = 'p', "
	  "cfa = '1' } }",
	  "", 0, "forward-fails:forwards", "in a loop" },
	{ PHONES POINT("cfna = '1001', cfb = '1999'") IVR, "", 0, "forward-fails:forwards",
	  "RP forwards to 1999" },
	{ PHONES POINT("cfna = '1002', css = 'Local'") IVR, "", 0, "no-failure-forward:RP",
	  "--cfna-css Local" },
	{ PHONES POINT("cfna = '1001', cfb = '1002', css = 'Local'") IVR, "", 0,
	  "forward-without-search-space:forwards", "RP forwards to 1002" },
	{ PHONES POINT("cfna = '1002', cfna_css = 'Local'") IVR, "", 0, "", NULL },
	/* hunting and park */
	{ PHONES HUNT_LIST("'1001'",
			   "") "hunt_pilots = { { '7000', hunt_list = 'H', cfb = '4444' } }",
	  "", 0, "forward-fails:forwards", "pilot 7000 forwards to 4444" },
	{ PHONES "park_numbers = { { '77XX', node = 'a', partition = 'Park' } }", "", 0,
	  "partition-unreachable:Park", NULL },
	{ PHONES HUNT("'1001'", ""), "", 0, "", NULL },
	{ PHONES HUNT("", ""), "", 0, "hunt-pilot-fails:7000", "rings no member" },
	{ PHONES HUNT("'1001'", "enabled = false"), "", 0, "hunt-pilot-fails:7000", "Enable" },
	{ BRANCH("true") HUNT("'1002/In'", ""), "", 0, "hunt-pilot-lost:7000", NULL },
	{ PHONES "park_numbers = { { '77XX', node = 'a' } }", "", 0, "park-missing:b",
	  "register with b when a fails" },
	{ PHONES "park_numbers = { { '77XX', node = 'a' }, { '78XX', node = 'b' } }", "", 0, "",
	  NULL },
	/* calls from trunks */
	{ "phones = { { 'SEP2', dn = '1002', partition = 'In', pool = 'p' } }, " TRUNK(
		  "pool = 'p'"),
	  "", 0, "inbound-calls-fail:t", NULL },
	{ PHONES POINT("partition = 'Out', cfna = '1001'") IVR SOUND_TRUNK, "", 0,
	  "not-dialable-from-trunks:trunks", "can dial 5000" },
	{ PHONES POINT("cfna = '1001'") IVR TRUNK("pool = 'p', significant_digits = 3"), "", 0,
	  "inbound-calls-fail:t", NULL },
	{ PHONES POINT("cfna = '1001'")
		  IVR TRUNK("pool = 'p', significant_digits = 3, prefix = '5'"),
	  "", 0, "", NULL },
	/* logins */
	{ PHONE("pool = 'p', css = 'All', model = 8841") POINT("cfna = '1001'") USER(SUPER), "", 0,
	  "missing-cti-group:ivr", "Add a CTI group" },
	{ PHONE("pool = 'p', css = 'All', model = 8841") POINT("cfna = '1001'") USER(
		  SUPER
		  ", 'Standard CTI Allow Control of Phones supporting Connected Xfer and conf'"),
	  "", 0, "", NULL },
	{ PHONE("pool = 'p', css = 'All', model = 6921") "users = { u = { password = 'x', groups = "
							 "{ " SUPER " } }, v = { password = 'x', "
							 "groups = { " SUPER " } } }",
	  "", 0, "missing-cti-group:end users", NULL },
	{ PHONES POINT("cfna = '1001'") USER("") "apps = { ivr = { ctimanagers = { 'a', 'b' } } }",
	  "", 1, "application-cannot-log-in:ivr", "is not in Standard CTI Enabled" },
	{ PHONES POINT("cfna = '1001'") IVR
	  "apps = { ivr = { password = 'y', ctimanagers = { 'a', 'b' } } }",
	  "", 1, "application-cannot-log-in:ivr", "has another password" },
	{ PHONES POINT("cfna = '1001'") USER(""), "", 0, "application-cannot-log-in:ivr", NULL },
};

static const char *findings_of(const json_t *result)
{
	static char found[600];

	*found = '\0';
	AUDIT_EACH (f, result, "findings")
		snprintf(found + strlen(found), sizeof(found) - strlen(found), "%s%s%s:%s",
			 f_index ? " " : "",
			 json_is_true(json_object_get(f, "emergency")) ? "!" : "",
			 audit_text(f, "kind"), audit_text(f, "subject"));
	return found;
}

/* The terminal wraps its lines. */
static void assert_said(const char *text)
{
	char *to = rehome_output;

	for (const char *from = rehome_output; *from; from++)
		if (!strchr(" \n", *from) || (to > rehome_output && to[-1] != ' '))
			*to++ = *from == '\n' ? ' ' : *from;
	*to = '\0';
	rehome_says(text);
}

static void lab(const char *fields)
{
	char text[2000];

	snprintf(text, sizeof(text), CLUSTER "%s", fields);
	audit_lab(text);
}

START_TEST(a_weak_configuration_gets_its_finding_and_a_sound_one_none)
{
	const struct row *r = &rows[_i];
	char options[200], fields[2000];

	audit_set_up();
	snprintf(fields, sizeof(fields), CLUSTER "%s", r->topology);
	audit_topology(fields);
	snprintf(options, sizeof(options), "lab.lua --no-report %s", r->options);
	ck_assert_str_eq(findings_of(audit_json(r->status, options)), r->findings);
	if (r->says) {
		ck_assert_int_eq(rehome_run("audit %s", options), r->status);
		assert_said(r->says);
	}
	rehome_tear_down();
}
END_TEST

START_TEST(the_default_numbers_are_the_emergency_numbers_of_the_dial_plan)
{
	lab(PHONES SOUND_TRUNK
	    "translations = { { '110', mask = '1001' }, { '8112', mask = '1001' } "
	    "}, " ROUTES("{ '9.[2-9]11', trunk = 't' }, { '0.112', trunk = 't' }, { '999', trunk = "
			 "'t' }, "
			 "{ '9XXX', trunk = 't' }, { '000', block = true }"));
	audit_assert(audit_json(3, "lab.lua --no-report"), "dial",
		     "[{'number':'0112','emergency':true},{'number':'9911','emergency':true},"
		     "{'number':'999','emergency':true},{'number':'112','emergency':true}]");
}
END_TEST

static void sql(const char *statement)
{
	ck_assert_msg(rehome_run("sql --database lab.db \"%s\"", statement) == 0, "%s",
		      rehome_output);
}

START_TEST(what_the_import_could_not_represent_is_not_checked)
{
	const json_t *result;

	lab(PHONES POINT("cfna = '95550100', cfof = '8000'") IVR LIST("")
		    ROUTES("{ '8XXX', route_list = 'L' }"));
	ck_assert_str_eq(findings_of(audit_json(0, "--database lab.db --no-report")),
			 "no-failure-forward:RP route-group-empty:G route-list-empty:L");
	sql("insert into rehomeunchecked values ('routepattern', '9.@', '', 'it uses @'), "
	    "('routegroup', 'G', '', 'a member is missing')");
	result = audit_json(3, "--database lab.db --no-report");
	ck_assert_str_eq(findings_of(result), "");
	audit_assert(json_array_get(json_object_get(json_object_get(result, "healthy"), "dial"), 0),
		     "result", "'not_checked'");
	audit_assert(audit_element(result, "not_checked", "what", "emergency calls"), "names",
		     "['9911 from main']");
	audit_assert(audit_element(result, "not_checked", "what", "route groups"), "names",
		     "['G']");
	ck_assert_ptr_nonnull(strstr(audit_text(result, "summary"), "not checked"));
}
END_TEST

START_TEST(an_export_can_mark_emergency_numbers_and_require_codes)
{
	rehome_write("routepattern.csv", "ROUTE PATTERN,REQUIRE FORCED AUTHORIZATION CODE,IS AN "
					 "EMERGENCY SERVICES NUMBER,GATEWAY/ROUTE LIST\n"
					 "5555,t,t,t\n6666,t,f,t\n");
	lab(PHONES SOUND_TRUNK);
	ck_assert_msg(rehome_run("import routepattern.csv --database lab.db") == 0, "%s",
		      rehome_output);
	ck_assert_str_eq(findings_of(audit_json(1, "--database lab.db --no-report")),
			 "!emergency-call-needs-code:5555");
	rehome_write("routepattern.csv", "ROUTE PATTERN,IS AN EMERGENCY SERVICES NUMBER\n5555,f\n");
	ck_assert_int_eq(rehome_run("import routepattern.csv --database lab.db"), 0);
	audit_assert(audit_json(0, "--database lab.db --no-report"), "dial", "[]");
}
END_TEST

START_TEST(a_router_at_another_location_and_a_line_without_cti_control_are_found)
{
	static const char *const changes[] = {
		"add srst R 127.0.0.91",
		"add srst S 127.0.0.91",
		"add location East",
		"add location West",
		"change devicepool p --fksrst R --fklocation East",
		"change devicepool r --fksrst R --fklocation West",
		"change number 5000 --allowcticontrolflag f",
	};

	lab(PHONES POINT("cfna = '1001'") IVR);
	for (size_t i = 0; i < sizeof(changes) / sizeof(changes[0]); i++)
		ck_assert_msg(rehome_run("admin --database lab.db %s", changes[i]) == 0, "%s",
			      rehome_output);
	ck_assert_str_eq(findings_of(audit_json(0, "--database lab.db --no-report")),
			 "srst-at-other-site:r cti-control-not-allowed:RP");
	ck_assert_int_eq(rehome_run("admin --database lab.db change devicepool r --fksrst S"), 0);
	audit_element(audit_json(0, "lab.db --no-report"), "findings", "kind",
		      "srst-at-other-site");
	rehome_run("audit --database lab.db --no-report --site Est=c");
	rehome_says("did you mean 'East'?");
}
END_TEST

START_TEST(the_sizes_of_the_design_guides_are_checked)
{
	rehome_write("lab.lua", "local t = { nodes = {}, groups = {}, pools = {}, phones = {} }\n"
				"for i = 1, 10 do t.nodes[i] = 'n' .. i end\n"
				"for i = 2, 9 do t.groups['g' .. i], t.pools['p' .. i] = { 'n' .. "
				"i, 'n10' }, 'g' .. i\n"
				"t.phones[i - 1] = { 'SEP' .. i .. '0000', dn = i * 10000, pool = "
				"'p' .. i, count = i == 2 and 2001 or 1 } end\n"
				"t.sites = { far = { pools = { { 'p2', srst = true } } } }\n"
				"return t");
	ck_assert_str_eq(findings_of(audit_json(0, "lab.lua --no-report")),
			 "srst-overloaded:far too-many-subscribers:cluster shared-backup:n10");
	for (int phones = 1250; phones <= 1251; phones++) {
		char text[300];

		snprintf(text, sizeof(text),
			 "return { nodes = { 'a', 'b' }, groups = { g = { 'b', 'a' } }, "
			 "pools = { p = 'g' }, "
			 "phones = { { 'SEP1', count = %d, dn = '1001', pool = 'p' } } }",
			 phones);
		rehome_write("lab.lua", text);
		ck_assert_str_eq(findings_of(audit_json(0, "lab.lua --no-report")),
				 phones > 1250 ? "publisher-serves-phones:a" : "");
	}
}
END_TEST

/* Node a has the most room, but can back up only two of the three groups. */
START_TEST(a_suggested_backup_does_not_become_a_shared_one)
{
	const json_t *findings, *k;
	size_t i;

	audit_lab("nodes = { 'a', 'b', 'c', 'd' }, "
		  "groups = { a = { 'a', 'b' }, b = { 'b' }, c = { 'c' }, d = { 'd' } }, "
		  "pools = { a = 'a', b = 'b', c = 'c', d = 'd' }, "
		  "phones = { { 'SEP1', dn = '1001', pool = 'a' }, "
		  "{ 'SEP200', dn = '2000', pool = 'b', count = 20 }, "
		  "{ 'SEP300', dn = '3000', pool = 'c', count = 20 }, "
		  "{ 'SEP400', dn = '4000', pool = 'd', count = 20 } }");
	findings = json_object_get(audit_json(1, "--database lab.db --no-report"), "findings");
	json_array_foreach(findings, i, k)
	{
		const json_t *command = json_array_get(json_object_get(k, "commands"), 0);

		ck_assert_int_eq(rehome_run("%s", json_string_value(command) + strlen("rehome ")),
				 0);
	}
	ck_assert_str_eq(findings_of(audit_json(0, "--database lab.db --no-report")), "");
}
END_TEST

/* The file's name suggests phones or users, but its heading says what it has. */
START_TEST(an_invalid_row_counts_by_its_type)
{
	const char *file = _i ? "user-911.csv" : "phone-911.csv";

	audit_set_up();
	lab(PHONE("pool = 'p', css = 'Local'") SOUND_TRUNK ROUTES(EMERGENCY));
	rehome_write(file, "ROUTE PATTERN,ROUTE PARTITION,URGENT PRIORITY,GATEWAY/ROUTE LIST\n"
			   "911,In,perhaps,t\n5555,In,f,t\n");
	ck_assert_msg(rehome_run("import %s --database lab.db --skip-invalid", file) == 0, "%s",
		      rehome_output);
	ck_assert_str_eq(findings_of(audit_json(3, "--database lab.db --no-report")), "");
	rehome_run("audit --database lab.db --no-report");
	rehome_says("mergency calls were not checked");
	rehome_tear_down();
}
END_TEST

START_TEST(an_invalid_phone_does_not_hide_a_missing_emergency_pattern)
{
	lab(PHONE("pool = 'p', css = 'Local'") SOUND_TRUNK ROUTES(EMERGENCY));
	rehome_write("desks.csv", "Device Name,Device Pool,CSS,Device Type,Directory Number 1\n"
				  "SEP3,p,All,Cisco 7960,1003\nSEP4,p,All,Cisco 7960,<none?>\n");
	ck_assert_msg(rehome_run("import desks.csv --database lab.db --skip-invalid") == 0, "%s",
		      rehome_output);
	ck_assert_str_eq(findings_of(audit_json(1, "--database lab.db --no-report")),
			 "!emergency-call-fails:911");
}
END_TEST

START_TEST(a_number_that_cannot_be_dialed_is_refused)
{
	static const char *const bad[] = { "''", "9X1", "911,112", "'<b>'",
					   "123456789012345678901234567890123456789012345678901" };

	lab(PHONES);
	for (size_t i = 0; i < sizeof(bad) / sizeof(bad[0]); i++) {
		ck_assert_int_eq(rehome_run("audit lab.lua --dial %s", bad[i]), 2);
		rehome_says("--dial");
	}
}
END_TEST

#define CASE(name) SUITE_CASE_WITH(name, audit_set_up, rehome_tear_down)

int main(int argc, char **argv)
{
	const struct suite_case cases[] = {
		SUITE_LOOP(a_weak_configuration_gets_its_finding_and_a_sound_one_none, 0,
			   sizeof(rows) / sizeof(rows[0])),
		CASE(the_default_numbers_are_the_emergency_numbers_of_the_dial_plan),
		CASE(what_the_import_could_not_represent_is_not_checked),
		CASE(an_export_can_mark_emergency_numbers_and_require_codes),
		CASE(a_router_at_another_location_and_a_line_without_cti_control_are_found),
		CASE(the_sizes_of_the_design_guides_are_checked),
		CASE(a_suggested_backup_does_not_become_a_shared_one),
		SUITE_LOOP(an_invalid_row_counts_by_its_type, 0, 2),
		CASE(an_invalid_phone_does_not_hide_a_missing_emergency_pattern),
		CASE(a_number_that_cannot_be_dialed_is_refused),
	};

	return suite_main(argc, argv, "e2e/test_audit_services", cases,
			  sizeof(cases) / sizeof(cases[0]));
}
