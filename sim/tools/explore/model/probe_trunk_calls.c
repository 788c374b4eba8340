/* The model of single calls on trunks (TRK) and to hunt lists (HNT). A seed plays the scenes below in
 * random order, with random nodes, callers and transports. Each leaves the cluster as it found it.
 *
 * trunk1 and trunk2 share an address and run on one node. In the table, these are replaced:
 *
 *	$A $B	two phones, at the nodes $a and $b
 *	$t $u	the node of the trunks, whose CallManager is $T, and another node
 *	$H $C $D	the headers of an incoming call, and the caller and diversions that follow
 *	$L $R	a number of the maximum length, and a dialog that does not exist */
#include "sim/tools/explore/model/probe.h"

#include <stdlib.h>
#include <string.h>

#define LONG	     "12345678901234567890123456789012345678901234567890"
#define ROWS(a)	     (sizeof(a) / sizeof((a)[0]))
#define PICK(a)	     (&(a)[probe_roll(p, ROWS(a))])
#define DESTINATIONS CHANGE "trunk1 --destinations "
#define PING	     "administer change sipprofile trunk2 --ping "
#define CHANGE	     "administer change siptrunk "
#define LOADING	     "at $T|CcParkLoadReq|freeze $T;" /* it has asked for the dial plan */
#define PINGS	     "|maybe *: WIRE_OPTIONS 0"
#define TO_TRUNK     "1. ccm$t INVITE *.71:5060 *"

struct row {
	const char *given, *expected;
};

/* The expected number and name. */
static const struct row callers[] = {
	{ "From: Zoë", "5550100 Zoë" },
	{ "From: " LONG LONG, "5550100 " LONG "1234567890123" },
	{ "From: Ann&Remote-Party-ID: <sip:+1-555.0102;x=y@h>", "+15550102 Ann" },
	{ "P-Asserted-Identity: Bo <sip:a!b@h>&Remote-Party-ID: Cy <sip:2@h>", "a_b Bo" },
	{ "From: Ann&Privacy: id", "anonymous Anonymous" },
	{ "Remote-Party-ID: Cy <sip:5550100@h>;privacy=uri", "anonymous Cy" },
	{ "Remote-Party-ID: Cy <sip:5550102@h>;privacy=name", "5550102 Anonymous" },
};

/* The expected reason, the original called number and its kind, and the last redirecting number. */
static const struct row diversions[] = {
	{ "", "NORMAL 100? - " },
	{ "&Diversion: <sip:61@h>;x=no-answer;reason=user-busy", "FORWARDBUSY 61 1 61" },
	{ "&Diversion: <sip:61@h>;reason=no-answer,<sip:62@h>", "FORWARDNOANSWER 62 1 61" },
	{ "&Diversion: <sip:61@h>;privacy=full,<sip:62@h>", "FORWARDALL 62 1 anonymous" },
};

/* A row has actions, separated by semicolons, and the events that they cause. A command is followed by
 * a pause of 100 ms. Other actions are "wait MS", "why" for trunk2, and items of a prediction. */
static const struct scene {
	enum watch_rule rule;
	struct row rows[6];
} scenes[] = {
	/* This one is played only once, at the start. */
	{ WATCH_TRUNK_IN_CALL,
	  { { "$A call 3000;$A hangup;trunk1 call 00$a;inspect $T trunk1",
	      TO_TRUNK "|*: Ended -|$A rings *|*Attempted=2|*InProgress=1" },
	    { "$A answer;$A hold;inspect $T trunk1", "*Attempted=2|*InProgress=1|*Active=1" },
	    { "trunk1 hangup;inspect $T trunk1", "*: Ended -|*Attempted=2|*Completed=1" },
	    { "$A call 3000;trunk1 answer;trunk1 send_invite 1?Replaces;$A hangup;trunk1 call $L",
	      TO_TRUNK "|*: Ended -|*: Ended -|*: Ended 484" },
	    { "wait 1000;inspect $T trunk1", "*Attempted=3|*Completed=2" } } },
	{ WATCH_TRUNK_CALLED,
	  { { "trunk1 send_invite 00$a?$H", "$A rings *|*: $A ACCEPTED $C $D|*: trunk1 $C" },
	    { "$A answer;inspect $T SIPCdpc", "SIPCdpc trunk1 *: * CONNECTED * $A;gci $t/[1-9]*" },
	    { "$A hangup", "*: Ended -" },
	    { "trunk2 send_invite 77-$B?$H", "$B rings *|*: $B ACCEPTED $C $D|*: trunk2 $C" },
	    { "trunk2 hangup;inspect $T SIPCdpc", "*: Ended -" },
	    { "trunk1 send_invite 00$a?Privacy: id&Diversion: <sip:5550100@h>;trunk1 hangup",
	      "$A rings *: anonymous to anonymous|*: Ended -" } } },
	{ WATCH_TRUNK_CALLED,
	  { { "trunk1 call $L;trunk2 send_invite $L0", "*: Ended 484|*: Ended 484" },
	    { "trunk1 send_invite x;trunk1 call 777", "*: Ended 404|*: Ended 404" },
	    { "trunk1 send_invite 00$a?Max-Forwards: 0", "*: Ended 483" },
	    { "trunk1 call 800;trunk1 hangup", "1. ccm$t gateway *: 5550100 to 1800|*: Ended -" },
	    { "trunk1 send_invite 091?Max-Forwards: 5;wait 300;trunk1 hangup",
	      "1091 rings *|" TO_TRUNK " to 3002, 4 hops, *|*: Ended -|*: Ended -" } } },
	{ WATCH_ROUTED,
	  { { "$A call 1091;wait 300", "1091 rings *|" TO_TRUNK " to 3003, * 1091 *=no-answer" },
	    { "$A hangup;1091 offhook;$A call 1091",
	      "*: Ended -|" TO_TRUNK " to 3001, * 1091 *=user-busy" },
	    { "$A hangup;1091 hangup", "*: Ended -" } } },
	{ WATCH_ROUTED,
	  { { "trunk1 respond trying;$A call 3000;wait 6000",
	      TO_TRUNK "|* SipCancel at 6000 ms: *TIMER*|*: Ended -|$A fails with cause 102" },
	    { "$A hangup;$A call 4000;inspect $T SIPCdpc", TO_TRUNK "|* OFFERING *gci $a/[1-9]*" },
	    { "$A hangup;wait 6200", "*: Ended -" },
	    { "trunk1 respond ring;$A call 4000;wait 6200", TO_TRUNK },
	    { "$A hangup", "*: Ended -" } } },
	/* After a transfer, the rest of the route starts at the node of the new caller. */
	{ WATCH_ROUTED,
	  { { "$B call $A;$A answer;$A transfer 4000;$A transfer;inspect $T SIPCdpc",
	      "$A rings *|" TO_TRUNK "|* ACCEPTED 4000 $B;gci $b/*" },
	    { "trunk1 reject 503;inspect ccm$b:callmanager FarEnd",
	      "*: Ended 503|1. ccm$b gateway *|FarEnd gw? *: gateway $b/[1-9]* ACCEPTED 4000 $B;" },
	    { "$B hangup", "*: 4000 IDLE $B *" } } },
	{ WATCH_ROUTED,
	  { { "trunk1 respond trying;$B call $A;$A answer;$A transfer 4000;$A transfer;wait 6000",
	      "$A rings *|" TO_TRUNK "|*: Ended -|2. ccm$b gateway *: $B to 4000" },
	    { "$B hangup;trunk1 respond ring", "" } } },
	{ WATCH_TRUNK_CALLED,
	  { { "overload ccm$t;wait 1000;trunk1 call 00$a", "*: Ended 503|*: 503 *CONGESTION" },
	    { "relieve ccm$t;wait 2000;inspect $T SIPCdpc", "" } } },
	/* A call that is queued behind a change finds the trunk gone, or still down. */
	{ WATCH_ROUTED,
	  { { "cut ccm$u|ccm$t;at $T|DaLoadReq|freeze $T;100$u call 3000;" CHANGE "trunk1 --name x",
	      "" },
	    { "heal ccm$u|ccm$t;" LOADING "thaw $T||true;thaw $T||true",
	      "ccm$t SIPStopped trunk1|100$u fails with cause 41" },
	    { "100$u hangup;" CHANGE "x --name trunk1", "ccm$t SIPStopped x" } } },
	{ WATCH_ROUTED,
	  { { "trunk2 respond 503;" PING "t;wait 300",
	      "* SIPTrunkOOS at *|* SIPTrunkOOS trunk2 *" PINGS },
	    { LOADING CHANGE "trunk1 --prefix 2;100$u call 5000;thaw $T||true",
	      "100$u fails with cause 41" PINGS },
	    /* The route of a failed transfer does not apply to the next one. */
	    { "100$u hangup;$A call 3000;trunk1 answer;trunk1 blind_transfer 5000",
	      TO_TRUNK "|* SipNotify *: 503" PINGS },
	    { "1091 offhook;trunk1 blind_transfer 1091",
	      "1. ccm$t INVITE * to 3001, *|*: Ended -" PINGS },
	    { "$A hangup;1091 hangup;" PING "f;trunk2 respond ring;" CHANGE "trunk1 --prefix 1",
	      "*: Ended -" PINGS } } },
	/* Simultaneous calls take turns in a circular group. */
	{ WATCH_ROUTED,
	  { { "freeze $T;test_call ccm$t|1800|in|g2;test_call ccm$t|1800|in|g2", "" },
	    { "thaw $T||true;inspect $T FarEnd",
	      "1. *: anonymous to 1800|2. *: anonymous to 1800|FarEnd gw1 *|FarEnd gw2 *" },
	    { "test_call ccm$t|1091;wait 1000;inspect $T FarEnd",
	      "1091 rings *|" TO_TRUNK " anonymous to 3002, *|*: Ended -" } } },
	{ WATCH_TRUNK_IN_CALL,
	  { { "$A call 3000;trunk1 answer", TO_TRUNK "|*: 3000 CONNECTED $A *" },
	    { "trunk1 send_invite 1?Replaces", "*: Ended -|*: Connected -" },
	    { "trunk1 send_invite 1?Replaces;trunk1 transfer 00$b;$B answer",
	      "*: Ended 603|$B rings *" },
	    { "trunk1 transfer", "*: Ended -|*: Ended -|*: $B CONNECTED $A *" },
	    { "$A hangup;trunk1 send_invite 1?Replaces: $R;inspect $T SIPCdpc",
	      "*: Ended 481|SIPCdpc trunk1 ended: " },
	    { "wait 1000;inspect $T SIPCdpc", "" } } },
	/* The consultation ends just before the transfer. */
	{ WATCH_TRUNK_IN_CALL,
	  { { "$A call 3000;trunk1 answer;trunk1 transfer 00$b;$B answer", TO_TRUNK "|$B rings *" },
	    { "cut ccm$t|outside|true;$B hangup;trunk1 transfer;heal ccm$t|outside;wait 2000",
	      "*: Ended -|* SipNotify *: 481" },
	    { "$A hangup", "*: Ended -" } } },
	/* The replacement crosses the end of the call. */
	{ WATCH_TRUNK_IN_CALL,
	  { { "$A call 3000;trunk1 answer;freeze $T;$A hangup", TO_TRUNK },
	    { "trunk1 send_invite 1?Replaces;thaw $T||true;wait 1000",
	      "*: Ended *|*: Ended *" } } },
	{ WATCH_TRUNK_IN_CALL,
	  { { "$A call 3000;trunk1 answer;trunk1 blind_transfer 1900;$A hangup",
	      TO_TRUNK "|2. ccm$a gateway *: $A to 1900|*: Ended -" } } },
	/* A call outlives its trunk, and keeps the SIP port open. */
	{ WATCH_TRUNK_IN_CALL,
	  { { "$A call 3000;trunk1 answer;set_group g2|ccm$u",
	      TO_TRUNK "|ccm$t SIPStopped trunk1|ccm$t SIPStopped trunk2|ccm$u SIPStarted trunk1" },
	    { "$A hangup;inspect $T SIPRegistrar", "*: Ended -|SIPRegistrar * closed: *" },
	    { "set_group g2|ccm$t", "ccm$u SIPStopped *|ccm$u SIPStopped *" } } },
	{ WATCH_TRUNK_STATUS,
	  { { "clock;" PING "t;wait 1100;inspect $T SIPD",
	      "*: WIRE_OPTIONS 0|* at 1[01]00 ms: WIRE_OPTIONS 0|* SIPTrunkISV *|*service full;*" },
	    { "clock;trunk2 unplug;wait 1600;inspect $T SIPD",
	      "* SIPTrunkOOS at 1[56]00 ms:|* SIPTrunkOOS trunk2 *|*service none;* no response;" },
	    { "clock;trunk2 plug;trunk2 respond 503;wait 2300;inspect $T SIPD;why",
	      "* at 2[34]00 ms: WIRE_OPTIONS 0|* 2.[5-7] s *|*service none;* responds with 503;" },
	    { "trunk2 unplug;administer change siptrunk trunk2 --transport tcp;inspect $T SIPD",
	      "* SIPTrunkOOS at *|* SIPTrunkOOS trunk2 *|*service none;* no connection;" },
	    { PING "f;trunk2 plug;trunk2 respond ring", "" },
	    { "administer change siptrunk trunk2 --transport udp", "" } } },
	{ WATCH_TRUNK_STATUS,
	  { { DESTINATIONS "a.invalid,127.c.0.71;inspect $T SIPD",
	      "*PartiallyISV trunk1 *.71:5060 local=2, a.invalid:5060|*partial;* not resolved*" },
	    { DESTINATIONS "b.invalid,127.1.0.71", "*PartiallyISV trunk1 * b.invalid:5060" },
	    { "$A call 3000;$A hangup;" DESTINATIONS "127.c.0.71", TO_TRUNK "|*: Ended -" } } },
	/* Each call goes on from its own member of a circular group. A node that was cut off does not
	 * set the position back. */
	{ WATCH_HUNT_ORDER,
	  { { "$A call 7001;$B call 7001;wait 400;$A hangup;$B hangup",
	      "1011 rings at 0 *|1012 rings at 100 *|1012 rings at 500 *|1013 rings at 600 *" },
	    { "cut ccm1|ccm2;drop_link ccm1|ccm2;1001 call 7001;1001 hangup", "1011 rings *" },
	    { "heal ccm1|ccm2;wait 2000;$A call 7001;wait 500;$A hangup",
	      "1012 rings *|1013 rings *" } } },
	/* Simultaneous calls are offered to different idle members, so that none refuses. */
	{ WATCH_HUNT_ORDER,
	  { { "$A call 7002;$B call 7002;$A hangup;$B hangup", "101? rings *|101? rings *" } } },
	/* An earlier group's outcome selects no option. Only the answered line is in use elsewhere. */
	{ WATCH_HUNT_ORDER,
	  { { "1091 offhook;$A call 7003;inspect ccm$a:callmanager HuntListCdrc",
	      "1013 rings *|*: $A RINGBACK 7003 -|HuntListCdrc hl3 ringing: " },
	    { "wait 500;1014 answer",
	      "*Rej *: USERBUSY|1011 rings *|1014 rings *|1014 rings *|"
	      "*: $A CONNECTED 1014 -|*: 1014 IDLE * true|*: 1011 IDLE * -" },
	    { "$A hangup;1091 hangup", "" } } },
};

static const char tables[] =
	"\t\t{ 'SEP000000001091', dn = '1091', pool = 'n1', busy_trigger = 1, ring = 3,\n"
	"\t\t\tcfb = '3001', cfna = '3002', cfna_int = '3003' },\n"
	"\t\t{ 'SEP000000001015', dn = '1014', pool = 'n2' },\n\t},\n"
	"\tline_groups = { { 'lg1', members = { '1011', '1012', '1013' }, algorithm = 'circular',\n"
	"\t\t\trna_timeout = 5 },\n"
	"\t\t{ 'lg2', members = { '1011', '1012' }, algorithm = 'longest_idle' },\n"
	"\t\t{ 'lg3', members = { '1013' }, rna_timeout = 5 },\n"
	"\t\t{ 'lg4', members = { '1091' }, algorithm = 'longest_idle', no_answer = 'stop' },\n"
	"\t\t{ 'lg5', members = { '1011', '1014' }, algorithm = 'broadcast' } },\n"
	"\thunt_lists = { { 'hl1', group = 'n1', line_groups = { 'lg1' } },\n"
	"\t\t{ 'hl2', group = 'g3', line_groups = { 'lg2' } },\n"
	"\t\t{ 'hl3', group = 'g3', line_groups = { 'lg3', 'lg4', 'lg5' } } },\n"
	"\thunt_pilots = { { '7001', hunt_list = 'hl1' }, { '7002', hunt_list = 'hl2' },\n"
	"\t\t{ '7003', hunt_list = 'hl3' } },\n"
	"\tpartitions = { 'in' }, search_spaces = { ['in'] = { 'in' } },\n\tsip_trunks = {\n"
	"\t\t{ 'trunk1', destinations = { '127.c.0.71' }, pool = 'g2', transport = '%s',\n"
	"\t\t\tprefix = '1', css = 'in' },\n"
	"\t\t{ 'trunk2', destinations = { '127.c.0.71:5070' }, pool = 'g2', transport = 'udp',\n"
	"\t\t\tsignificant_digits = 4, ping = true, ping_up = 10, ping_down = 25,\n"
	"\t\t\tping_retry_ms = 100, ping_retries = 2 } },\n"
	"\tgateways = { { 'gw1', protocol = 'H.323', pool = 'g3' },\n"
	"\t\t{ 'gw2', protocol = 'MGCP', pool = 'g3' } },\n"
	"\troute_groups = { { 'rg1', trunks = { 'trunk1' } },\n"
	"\t\t{ 'rg2', trunks = { 'gw1', 'gw2' } } },\n\tlocal_route_groups = { { 'rg3' } },\n"
	"\tpool_route_groups = { { 'g2', local_group = 'rg3', route_group = 'rg2' } },\n"
	"\troute_lists = { { 'rl1', route_groups = { 'rg1', 'rg2' }, group = 'g3' },\n"
	"\t\t{ 'rl2', route_groups = { 'rg3' }, group = 'g3' } },\n"
	"\troute_patterns = { { '3XXX', trunk = 'trunk1' }, { '4XXX', route_list = 'rl1' },\n"
	"\t\t{ '18!', route_list = 'rl2', partition = 'in' }, { '5XXX', trunk = 'trunk2' },\n"
	"\t\t{ '19XX', gateway = 'gw1', partition = 'in' } },\n"
	"\tparameters = { ['SIP Expires Timer'] = 60000 },\n";

static const char watched[] =
	"watch CcCallInd call.dn call.state call.calling call.calling_party.name call.reason "
	"call.original_called call.original_called_party.kind call.last_redirecting|"
	"watch CcCallInd@SIPCdpc call.device call.calling call.calling_party.name|"
	"watch CcCallInd call.dn call.state call.called taken|watch CcSetupRej@HuntListCdrc cause|"
	"watch CcSetupReq@SIPD called|always * CcSetupReq *: [34]*|watch SipFailure status cause|"
	"always * SipFailure *|watch SipNotify status|always * SipNotify *|"
	"watch OutsideCall state status|watch SipCancel cause|watch SIPTrunkOOS|"
	"watch SipWireRequest message.method message.max_forwards|always * WIRE_INVITE *|"
	"always * CcCallInd *|always * OutsideCall *: [!E]*|always * SipCancel *|"
	"always * hears ringback|always * talks to *|always * responds *: *|always * cause 200|"
	"always * SIPStarted *|always FarEnd test_call *|always SIPD *: service unknown;ping off;*";

typedef char variables['z' + 1][PLAN_ARG_SIZE];

#define SET(name, ...) snprintf(values[name], PLAN_ARG_SIZE, __VA_ARGS__)

static void expand(struct sdl_text *text, const char *from, variables values)
{
	for (; *from; from++)
		if (*from == '$')
			sdl_text_put(text, "%s", values[(int)*++from]);
		else
			sdl_text_put(text, "%c", *from);
}

static void act(struct probe *p, const char *action, variables values)
{
	char words[2 * PLAN_ARG_SIZE], who[20] = "", *rest = words;
	struct sdl_text text = sdl_text_in(words, sizeof(words));
	const char *verb;

	expand(&text, action, values);
	if (!strncmp(words, "wait ", 5)) {
		p->wait_ms += (unsigned)strtoul(words + 5, NULL, 10);
	} else if (!strcmp(words, "why")) {
		probe_run(p, "*ccm?*:5070*down*;why;trunk2");
	} else if (!strncmp(words, "inspect ", 8) || !strcmp(words, "clock")) {
		probe_do(p, "", "predicted", "TRUNK_STATUS|%s", words);
	} else {
		if (*words == '1')
			snprintf(who, sizeof(who), "SEP00000000%.4s", strsep(&rest, " "));
		else if (!strncmp(words, "trunk", 5))
			snprintf(who, sizeof(who), "%.6s", strsep(&rest, " "));
		verb = strsep(&rest, " ");
		probe_do(p, who, verb, "%s", rest ? rest : "");
		p->wait_ms = 100;
	}
}

static void play(struct probe *p, const struct scene *scene, variables values)
{
	const struct probe_order nodes = probe_order(p, PROBE_NODES, PROBE_NODES);

	for (unsigned i = 0; i < 2; i++) {
		SET('A' + i, "%u", 1001 + nodes.at[i]);
		SET('a' + i, "%u", 1 + nodes.at[i]);
	}
	for (size_t i = 0; i < ROWS(scene->rows) && scene->rows[i].given; i++) {
		const struct row *row = &scene->rows[i], *caller = PICK(callers);
		const struct row *diversion = PICK(diversions);
		char actions[PLAN_ARG_SIZE], *rest = actions;

		SET('H', "%s%s", caller->given, diversion->given);
		SET('C', "%s", caller->expected);
		SET('D', "%s", diversion->expected);
		snprintf(actions, sizeof(actions), "%s", row->given);
		while (rest)
			act(p, strsep(&rest, ";"), values);
		expand(&p->expected, row->expected, values);
		sdl_text_put(&p->expected, *row->expected ? "|" : "");
		probe_check(p, scene->rule, 0);
	}
}

void probe_trunk_calls(struct probe *p, FILE *topology)
{
	static const char *const peers[] = { "udp|early", "udp|delayed", "tcp|early",
					     "tcp|delayed" };
	const unsigned node = probe_roll(p, PROBE_NODES);
	variables values = { ['L'] = LONG, ['R'] = "x;to-tag=y;from-tag=z" };

	SET('t', "%u", node + 1);
	SET('u', "%u", (node + 1) % PROBE_NODES + 1);
	SET('T', "ccm%u:callmanager", node + 1);
	for (unsigned dn = 1011; dn <= 1014; dn++)
		fprintf(topology, "\t\t{ 'SEP%012u', dn = '%u', pool = 'n1' },\n", dn, dn);
	fprintf(topology, tables, probe_roll(p, 2) ? "udp" : "tcp");
	act(p, "set_group g2|ccm$t", values);
	act(p, PING "f", values);
	for (unsigned i = 1; i <= 2; i++)
		probe_do(p, "", "start_outside", "trunk%u|%s", i, *PICK(peers));
	probe_expect(p, "%s", watched);
	probe_check(p, WATCH_TRUNK_STATUS, 1000);
	for (size_t i = 0; p->steps.d->plan->steps_n < PLAN_STEPS_MAX - 100;
	     i = 1 + probe_roll(p, ROWS(scenes) - 1))
		play(p, &scenes[i], values);
}
