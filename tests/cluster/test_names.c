/* Phone models, device names in any case, and host names as node names, in running clusters. */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "common/base/node_name.h"
#include "common/base/phone_model.h"
#include "tests/lib/scenario.h"
#include "tests/lib/suite.h"

/* Follows a list `phones` of { model, fields, controllable, lines, typemodel.enum }. Each phone is
 * called on its last line, before and after a failover. */
static const char model_scenario[] =
	"local rows = {}\n"
	"for i, p in ipairs(phones) do\n"
	"  local lines = {}\n"
	"  for k = 1, p[4] do lines[k] = ('{ dn = \"2%03d%03d\" }'):format(i, k) end\n"
	"  p.name, p.dn = 'SEP' .. i, ('2%03d%03d'):format(i, p[4])\n"
	"  rows[i] = ('{ %q, model = %q, %s lines = { %s } },'):format(p.name, p[1], p[2],\n"
	"    table.concat(lines, ','))\n"
	"end\n"
	"local c = cluster([[return { nodes = { 'a', 'b' }, groups = { g = { 'a', 'b' } },\n"
	"  pools = { p = 'g' }, users = { u = { application = true, password = 'u', groups = {\n"
	"    'Standard CTI Enabled', 'Standard CTI Allow Control of All Devices',\n"
	"    'Standard CTI Allow Control of Phones supporting Connected Xfer and conf',\n"
	"    'Standard CTI Allow Control of Phones supporting Rollover Mode' } } },\n"
	"  phones = { { 'PEER', dn = '1000' }, ]] .. table.concat(rows) .. '} }')\n"
	"local peer, app = c:phone 'PEER', c:app('u', { ctimanagers = { 'b' } })\n"
	"local function exercise(p)\n"
	"  local phone, m = c:phone(p.name), mark()\n"
	"  peer:call(p.dn) advance '1s' phone:answer()\n"
	"  expect(phone, 'MediaStreamStarted', within '2s', from(m))\n"
	"  if p[3] then expect(app, 'NewCall', { device = p.name, dn = p.dn }, within '1s', "
	"from(m)) end\n"
	"  phone:hangup() advance '1s' m = mark()\n"
	"  phone:call '1000'\n"
	"  expect(peer, 'StationCallState', { state = 'RingIn' }, within '20s', from(m))\n"
	"  phone:hangup() advance '1s'\n"
	"end\n"
	"for _, p in ipairs(phones) do\n"
	"  local m = mark()\n"
	"  app:open(p.name)\n"
	"  if p[3] then\n"
	"    expect(app, 'LineInService', { device = p.name, dn = p.dn }, within '5s', from(m))\n"
	"  else\n"
	"    expect(app, 'Response', { result = 'DEVICE_RESTRICTED' }, within '5s', from(m))\n"
	"  end\n"
	"  exercise(p)\n"
	"end\n"
	"local m = mark()\n"
	"c:kill 'a:callmanager' advance '60s'\n"
	"for _, p in ipairs(phones) do\n"
	"  assert(seen(c, 'DeviceRegistered',\n"
	"    { DeviceName = p.name, NodeID = 'b', DeviceType = p[5] }, m), p[1])\n"
	"  exercise(p)\n"
	"end\n";

static void add_phone(FILE *f, const struct phone_model *m, bool sip)
{
	fprintf(f, "{ '%s', '%s', %s, %d, %d }, ", m->name,
		sip && !phone_model_sip_only(m) ? "sip = true," : "",
		!sip || m->cti_over_sip ? "true" : "false", m->max_lines, m->number);
}

START_TEST(dev_01_dev_02_every_model_registers_calls_fails_over_and_is_opened)
{
	const struct phone_model *m;
	char *text = NULL;
	size_t size = 0;
	FILE *f = open_memstream(&text, &size);

	fputs("local phones = { ", f);
	for (size_t i = 0; (m = phone_model_at(i)); i++) {
		if (m->protocols & PHONE_SCCP)
			add_phone(f, m, false);
		if (m->protocols & PHONE_SIP)
			add_phone(f, m, true);
	}
	fprintf(f, "}\n%s", model_scenario);
	fclose(f);
	scenario_passes(text);
	free(text);
}
END_TEST

#define CASE_CLUSTER                                                                               \
	"local c = cluster [[return { nodes = { 'a', 'b' }, groups = { g = { 'a', 'b' } },\n"      \
	"  pools = { p = 'g' }, ports = { { 'Port1', dn = '6001' } },\n"                           \
	"  phones = { { 'SEPAA', dn = '1001' }, { 'sepaa', dn = '1002' },\n"                       \
	"    { 'SEPBB', dn = '1003' } },\n"                                                        \
	"  users = { u = { application = true, password = 'u', devices = { 'PORT1', 'sepaa' },\n"  \
	"    groups = { 'Standard CTI Enabled' } } } }]]\n"                                        \
	"local app = c:app('u', { ctimanagers = { 'a', 'b' } })\n"

START_TEST(commands_and_references_ignore_case_and_an_exact_match_wins)
{
	scenario_passes(CASE_CLUSTER
			"app:open 'port1'\n"
			"expect(app, 'LineInService', { device = 'Port1' }, within '5s')\n"
			"app:open 'sepaa'\n"
			"expect(app, 'LineInService', { dn = '1002' }, within '5s')\n"
			"local m = mark() app:open 'SEPAA'\n"
			"expect(app, 'Response', { result = 'ACCESS_TO_DEVICE_DENIED' },"
			" within '5s', from(m))\n"
			"c:phone('sepBB'):call '1002'\n"
			"expect(c:phone 'sepaa', 'StationCallState', { state = 'RingIn' },"
			" within '5s')\n"
			"m = mark() c:administer 'change phone sepbb --name SEPbb'\n"
			"expect_refused(function() c:phone('SEPbb'):hangup() end, 'no call')\n"
			"expect(c, 'DeviceRegistered', { DeviceName = 'SEPbb' }, within '30s',"
			" from(m))\n");
}
END_TEST

/* Unlike a command, a configuration file reaches DeviceOpen as it is written. */
START_TEST(an_application_opens_a_device_in_another_case_and_fails_over)
{
	scenario_passes(
		CASE_CLUSTER
		"local desk = c:app('desk', { kind = 'softphone', user = 'u',\n"
		"  ctimanagers = { 'a', 'b' }, config = { device = 'pORT1' } })\n"
		"expect(desk, 'LineInService', { device = 'Port1' }, within '5s')\n"
		"local m = mark() app:open 'Port1'\n"
		"expect(app, 'Response', { result = 'MEDIA_ALREADY_TERMINATED_STATIC' },"
		" within '5s', from(m))\n"
		"m = mark() c:kill 'a:callmanager' c:kill 'a:ctimanager'\n"
		"expect(desk, 'LineInService', { node = 'b' }, within '60s', from(m))\n"
		"advance '30s' m = mark() c:phone('SEPBB'):call '6001'\n"
		"expect(desk, 'NewCall', { device = 'Port1' }, within '5s', from(m))\n"
		"m = mark() c:administer 'remove controlled u port1'\n"
		"expect(desk, 'DeviceClosed', { device = 'Port1' }, within '5s', from(m))\n");
}
END_TEST

/* The first two names have the greatest length, and differ only in the last character. */
START_TEST(nodes_may_have_long_host_names_and_addresses)
{
	char text[3000], prefix[NODE_NAME_MAX];

	snprintf(prefix, sizeof(prefix), "CUCM-100.Example.%0*d",
		 (int)(sizeof(prefix) - sizeof("CUCM-100.Example.")), 0);
	snprintf(
		text, sizeof(text),
		"local one, two, ip = '%.*s1', '%.*s2', '10.1.1.11'\n"
		"local c = cluster(([[return { nodes = { %%q, %%q, %%q }, pools = { p = 'g' },\n"
		"  groups = { g = { %%q, %%q } }, ports = { { 'P', dn = '6001' } },\n"
		"  users = { u = { application = true, password = 'u', devices = { 'P' },\n"
		"    groups = { 'Standard CTI Enabled' } } } }]]):format(one, two, ip, two, one))\n"
		"local app = c:app('u', { ctimanagers = { two, ip } })\n"
		"app:open 'P'\n"
		"expect(app, 'DeviceInService', { node = two }, within '5s')\n"
		"local m = mark()\n"
		"c:at(ip .. ':ctimanager', 'DeviceOpen', 'kill %.*s2:callmanager')\n"
		"c:kill(two .. ':ctimanager')\n"
		"expect(app, 'ProviderInService', { node = ip }, within '10s', from(m))\n"
		"expect(app, 'DeviceInService', { node = one }, within '30s', from(m))\n"
		"expect(c, 'SDLLinkOOS', { NodeID = one }, within '10s', from(m))\n"
		"m = mark() c:start(two) c:set_group('g', table.concat({ ip, one, two }, ','))\n"
		"c:reset 'P'\n"
		"expect(app, 'DeviceInService', { node = ip }, within '60s', from(m))\n"
		"c:cut(one, two) advance '30s' c:heal(one, two) c:rest()\n",
		NODE_NAME_MAX - 1, prefix, NODE_NAME_MAX - 1, prefix, NODE_NAME_MAX - 1, prefix);
	scenario_passes(text);
}
END_TEST

int main(int argc, char **argv)
{
	const struct suite_case cases[] = {
		SUITE_CASE_WITH(dev_01_dev_02_every_model_registers_calls_fails_over_and_is_opened,
				scenario_set_up, scenario_tear_down),
		SUITE_CASE_WITH(commands_and_references_ignore_case_and_an_exact_match_wins,
				scenario_set_up, scenario_tear_down),
		SUITE_CASE_WITH(an_application_opens_a_device_in_another_case_and_fails_over,
				scenario_set_up, scenario_tear_down),
		SUITE_CASE_WITH(nodes_may_have_long_host_names_and_addresses, scenario_set_up,
				scenario_tear_down),
	};

	return suite_main(argc, argv, "cluster/test_names", cases,
			  sizeof(cases) / sizeof(cases[0]));
}
