#include "tests/lib/failure_gateways.h"

#include <stdbool.h>
#include <stdlib.h>

enum { FAULTS = 6, VARIANTS = 2 }; /* inbound or outbound */
enum outcome { DROPPED, PRESERVED };

static const struct {
	const char *title, *command;
} faults[FAULTS] = {
	{ "Its node crashes", "c:kill 'ccm1'" },
	{ "Its node loses power", "c:power_off 'ccm1'" },
	{ "Cut off from its node", "c:cut('gw', 'ccm1')" },
	{ "The phone's node crashes", "c:kill 'ccm3'" },
	{ "The WAN fails", "c:fail_wan 'branch'" },
	{ "Unplugged", "gw:unplug()" },
};

#define MGCP	 "protocol = 'MGCP'"
#define H323	 "protocol = 'H.323'"
#define FALLBACK ", srst_patterns = { '9XXX' }"
#define KEPT	 PRESERVED, PRESERVED, PRESERVED, PRESERVED

static const struct row {
	const char *state, *title, *settings;
	bool allowed;
	enum outcome outcomes[FAULTS];
} rows[] = {
	{ "ringing", "MGCP", MGCP, false, { DROPPED } },
	{ "ringing", "H.323 with both settings", H323 ", preserve = true", true, { DROPPED } },
	{ "held", "MGCP", MGCP, false, { DROPPED } },
	{ "connected", "MGCP", MGCP, false, { KEPT, PRESERVED } },
	{ "connected", "MGCP with fallback, ISDN", MGCP FALLBACK, false, { KEPT } },
	{ "connected",
	  "MGCP with fallback, analog or CAS",
	  MGCP FALLBACK ", circuit = 'cas'",
	  false,
	  { KEPT, PRESERVED } },
	{ "connected", "H.323", H323, false, { DROPPED } },
	{ "connected", "H.323 with only `preserve`", H323 ", preserve = true", false, { DROPPED } },
	{ "connected", "H.323 with only the parameter", H323, true, { DROPPED } },
	{ "connected",
	  "H.323 with both settings",
	  H323 ", preserve = true",
	  true,
	  { KEPT, PRESERVED } },
};
#define ROWS (int)(sizeof(rows) / sizeof(rows[0]))

int failure_gateway_cells(void)
{
	return ROWS * FAULTS * VARIANTS;
}

static const char scenario[] =
	"strict(false) -- each cell takes only some of the branches\n"
	"local c = cluster([[ return { nodes = { 'ccm1', 'ccm2', 'ccm3' },\n"
	" groups = { g = { 'ccm1', 'ccm2' }, p = { 'ccm3', 'ccm2' } }, pools = { g = 'g', p = 'p' "
	"},\n"
	" sites = { branch = { pools = { 'g', { 'p', srst = true } } } },\n"
	" phones = { { 'SEP1', dn = '1001', pool = 'p' } }, gateways = { { 'gw', pool = 'g', %s } "
	"},\n"
	" route_patterns = { { '9XXX', gateway = 'gw' } },\n"
	" parameters = { ['Allow Peer to Preserve H.323 Calls'] = %d } } ]])\n"
	"local gw, phone, state, call = c:gateway 'gw', c:phone '1001', '%s', nil\n"
	"local a, b, number = gw, phone, '1001'\n"
	"if %d == 1 then a, b, number = phone, gw, '9123' end\n"
	"if state == 'ringing' then a:call(number) a:wait_for_state 'RINGBACK'\n"
	"else call = c:talk(a, number) end\n"
	"if state == 'held' then phone:hold() phone:wait_for_state 'ONHOLD' advance '1s' end\n"
	"%s\n"
	"if %d == 1 then call:expect_preserved(within '130s') b:hangup()\n"
	"elseif call then call:expect_dropped(within '130s')\n"
	"else gw:wait_for_state('IDLE', within '70s') advance '70s'\n"
	" if a == phone and not c:why('1001'):find 'RINGBACK' then a:hangup() end end\n"
	"a:wait_for_state('IDLE', within '10s') b:wait_for_state('IDLE', within '10s')\n"
	"c:rest()\n";

char *failure_gateway_scenario(int cell)
{
	const struct row *row = &rows[cell / VARIANTS / FAULTS];
	const int fault = cell / VARIANTS % FAULTS;
	char *text;

	if (asprintf(&text, scenario, row->settings, row->allowed, row->state, cell % 2,
		     faults[fault].command, row->outcomes[fault] == PRESERVED) < 0)
		abort();
	return text;
}

void failure_gateway_document(FILE *out)
{
	fputs("\n## Calls through a gateway\n\n"
	      "A [gateway](../reference/gateways.md) and a phone are at one site with SRST, and "
	      "use different "
	      "nodes at\n"
	      "the main site. The outcome applies to both parties, and to inbound and outbound "
	      "calls. For\n"
	      "H.323, the settings are the gateway's `preserve` and the parameter Allow Peer to "
	      "Preserve H.323\n"
	      "Calls. If only the gateway is lost, a route list offers a ringing outbound call to "
	      "its next member.\n\n| Call state | Gateway |",
	      out);
	for (int f = 0; f < FAULTS; f++)
		fprintf(out, " %s |", faults[f].title);
	fputs("\n|---|---|---|---|---|---|---|---|\n", out);
	for (const struct row *row = rows; row < rows + ROWS; row++) {
		fprintf(out, "| %s | %s |", row->state, row->title);
		for (int f = 0; f < FAULTS; f++)
			fputs(row->outcomes[f] == PRESERVED ? " preserved |" : " dropped |", out);
		fputc('\n', out);
	}
}
