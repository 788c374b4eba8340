/* The cluster that a seed means, written down as a topology. */
#include "sim/verify/explore/plan/plan_private.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "sim/verify/explore/plan/plan_wan.h"

void plan_members(const struct plan_drawn *d, struct prng *dice, char *nodes, size_t size)
{
	unsigned order[SIM_TOPOLOGY_NODES];
	unsigned most = d->nodes < 3 ? d->nodes : 3;
	unsigned n = 1 + plan_roll(dice, most);
	size_t used = 0;

	if (d->redundant && n < most && plan_chance(dice, 70))
		n++;
	for (unsigned i = 0; i < d->nodes; i++)
		order[i] = i + 1;
	for (unsigned i = 0; i < n && used < size; i++) {
		unsigned k = i + plan_roll(dice, d->nodes - i);
		unsigned node = order[k];

		order[k] = order[i];
		order[i] = node;
		used += (size_t)snprintf(nodes + used, size - used, "%sccm%u", i ? "," : "", node);
	}
}

static void write_group(struct plan_drawn *d, FILE *f, unsigned number)
{
	char nodes[40];
	const char *between = "";
	char *rest = nodes;

	plan_members(d, &d->dice, nodes, sizeof(nodes));
	if (d->races) /* so that the node of each device is known */
		snprintf(nodes, sizeof(nodes), "ccm%u", number);
	fprintf(f, "\t\tg%u = {", number);
	for (char *name; (name = strtok_r(rest, ",", &rest)); between = ",")
		fprintf(f, "%s \"%s\"", between, name);
	fprintf(f, " },\n");
}

static void write_forward(struct plan_drawn *d, FILE *f, const char *name, unsigned percent)
{
	char dn[12];
	bool set = plan_chance(&d->dice, percent);

	plan_number(d, &d->dice, dn, sizeof(dn));
	if (!set)
		return;
	fprintf(f, ", %s = \"%s\"", name, dn);
	if (d->partitions && strcmp(name, "cfa") != 0) /* that one uses the line's */
		fprintf(f, ", %s_css = \"all\"", name);
}

/* In some clusters phones speak SIP, as models that may be controlled and others; half of them have
 * dial rules, none of which takes any number. */
static void write_sip(struct prng *dice, FILE *f)
{
	static const unsigned models[] = { 7911, 7941, 7961, 7970, 7971, 7940 };
	unsigned model = models[plan_roll(dice, sizeof(models) / sizeof(models[0]))];

	fprintf(f, ", sip = true, model = %u", model);
	if (plan_chance(dice, 30))
		fprintf(f, ", transport = \"udp\"");
	if (plan_chance(dice, 70))
		fprintf(f, ", dial_rules = \"plan\"");
}

static void write_line(struct plan_drawn *d, FILE *f, unsigned dn, bool phone)
{
	/* A shared line has one set of forwards, which the checker takes from its first device. */
	const bool shares = d->races && dn == 1001 && d->user_devices_n[0];

	fprintf(f, "dn = \"%u\"", dn);
	write_forward(d, f, "cfa", shares ? 0 : 4);
	write_forward(d, f, "cfb", shares ? 0 : 25);
	write_forward(d, f, "cfna", shares ? 0 : 40);
	write_forward(d, f, "cfof", phone || shares ? 0 : 40);
	if (plan_chance(&d->dice, 30))
		fprintf(f, ", ring = %u", 5 + plan_roll(&d->dice, 60));
	/* One draw a statement: compilers differ in which argument they evaluate first. */
	if (phone && plan_chance(&d->dice, d->races ? 60 : 30)) {
		unsigned trigger = 1 + plan_roll(&d->dice, 2);

		fprintf(f, ", max_calls = %u, busy_trigger = %u", 2 + plan_roll(&d->dice, 2),
			trigger);
	}
	if (phone)
		fprintf(f, ", pickup_group = \"all\"");
	plan_dialing_line(d, f, phone);
}

/* Half of the devices that can in some clusters; drawn apart, too. */
static bool is_encrypted(const struct plan_drawn *d, unsigned dn)
{
	struct prng dice;
	bool some;

	prng_key(&dice, d->plan->seed, "explore", "encrypted");
	some = plan_chance(&dice, 40);
	for (unsigned i = dn % 100; i > 0; i--)
		plan_roll(&dice, 2);
	return some && plan_chance(&dice, 50);
}

static void write_device(struct plan_drawn *d, FILE *f, const char *name, unsigned dn, bool phone,
			 struct prng *sip)
{
	bool speaks_sip = sip && plan_chance(sip, 50);
	unsigned second = plan_dialing_second(d, dn);
	/* For races, each user has all devices, and the nodes get them in turn. */
	unsigned pool = d->races ? d->user_devices_n[0] % d->nodes : plan_roll(&d->dice, 2);

	fprintf(f, "\t\t{ \"%s\", pool = \"p%u\"", name, 1 + pool);
	fprintf(f, second && !speaks_sip ? ", lines = { { " : ", ");
	write_line(d, f, dn, phone);
	if (second && !speaks_sip)
		fprintf(f, " }, { dn = \"%u\" } }", second);
	if (phone && plan_chance(&d->dice, 30))
		fprintf(f, ", enbloc = true");
	if (phone && d->logins)
		fprintf(f, ", extension_mobility = true");
	if (speaks_sip)
		write_sip(sip, f);
	if (!speaks_sip && is_encrypted(d, dn))
		fprintf(f, ", encrypted = true");
	plan_resource_fields(d, false, f);
	fprintf(f, " },\n");
	for (unsigned u = 0; u < d->users; u++)
		if (plan_chance(&d->dice, (phone ? 50u : 80u) + (d->redundant ? 15 : 0)) ||
		    d->races)
			snprintf(d->user_devices[u][d->user_devices_n[u]++], 20, "%s", name);
}

static void write_devices(struct plan_drawn *d, FILE *f)
{
	char name[20];
	struct prng shared, sip;

	/* In some clusters phones share the first one's number; drawn apart, so that the others are as
	 * they were. */
	prng_key(&shared, d->plan->seed, "explore", "shared lines");
	bool some = plan_chance(&shared, 30);

	prng_key(&sip, d->plan->seed, "explore", "sip phones");
	bool sips = plan_chance(&sip, d->races ? 80 : 40);

	fprintf(f,
		"\tdial_rules = { plan = { \"1... 0\", \"5... 0\", \"6... 0\", \"77. 2\" } },\n");
	fprintf(f, "\tphones = {\n");
	for (unsigned i = 0; i < d->phones; i++) {
		bool shares = plan_chance(&shared, 50) && some && i > 0;

		if (d->races)
			shares = i == 1;
		snprintf(name, sizeof(name), "SEP%012u", i + 1);
		write_device(d, f, name, shares ? 1001 : 1001 + i, true, sips ? &sip : NULL);
	}
	plan_shipped_devices(d, f, SIM_PHONE);
	plan_outside_phones(d, f);
	fprintf(f, "\t},\n\tports = {\n");
	for (unsigned i = 0; i < d->ports; i++) {
		snprintf(name, sizeof(name), "CTIP_%u", 6001 + i);
		write_device(d, f, name, d->races && some && i ? 1001 : 6001 + i, false, NULL);
	}
	plan_shipped_devices(d, f, SIM_PORT);
	fprintf(f, "\t},\n\troute_points = {\n");
	for (unsigned i = 0; i < d->points; i++) {
		snprintf(name, sizeof(name), "CTIRP_%u", 5000 + i);
		write_device(d, f, name, 5000 + i, false, NULL);
	}
	plan_shipped_devices(d, f, SIM_ROUTE_POINT);
	fprintf(f, "\t},\n");
}

/* What users may beside their devices; drawn apart, so that the others are as they were. */
static void write_rights(struct prng *dice, FILE *f)
{
	if (plan_chance(dice, 50))
		fprintf(f, ", \"Standard CTI Allow Call Park Monitoring\"");
	if (plan_chance(dice, 50))
		fprintf(f, ", \"Standard CTI Allow Reception of SRTP Key Material\"");
	if (plan_chance(dice, 75)) /* the spare 8845 requires it */
		fprintf(f, ", \"Standard CTI Allow Control of Phones supporting Connected Xfer and "
			   "conf\"");
}

static void write_users(struct plan_drawn *d, FILE *f)
{
	struct prng rights;

	prng_key(&rights, d->plan->seed, "explore", "rights");
	fprintf(f, "\tusers = {\n");
	for (unsigned u = 0; u < d->users; u++) {
		bool all = plan_chance(&d->dice, 10);

		fprintf(f,
			"\t\tuser%u = { application = %s, password = \"secret\",\n"
			"\t\t\tgroups = { \"Standard CTI Enabled\"%s",
			u + 1, plan_chance(&d->dice, 50) ? "true" : "false",
			all ? ", \"Standard CTI Allow Control of All Devices\"" : "");
		write_rights(&rights, f);
		if (d->races)
			fprintf(f, ", \"Standard CTI Allow Calling Number Modification\"");
		plan_security_groups(d, f, u);
		fprintf(f, " },\n\t\t\tdevices = {");
		for (unsigned i = 0; i < d->user_devices_n[u]; i++)
			fprintf(f, "%s \"%s\"", i ? "," : "", d->user_devices[u][i]);
		fprintf(f, " } },\n");
	}
	plan_shipped_users(d, f);
	if (d->logins)
		fprintf(f,
			"\t\tem1 = { password = false }, em2 = { password = false },\n\t},\n"
			"\tnumbers = { { \"4001\", cfur = \"1001\" }, { \"4002\" } },\n"
			"\tlogin_services = { { \"em\", nodes = { \"ccm%u\", \"ccm1\" } } },\n"
			"\tdevice_profiles = {\n\t\t{ \"dp1\", lines = { \"4001\" }, users = { "
			"\"em1\" } },\n"
			"\t\t{ \"dp2\", lines = { \"4002\", \"4001\" }, users = { \"em2\" } },\n",
			d->nodes);
	fprintf(f, "\t},\n");
}

/* Each node parks calls at numbers of its own, the first of them alone in some clusters; phones are one
 * pickup group. Drawn apart, so that the others are as they were. */
static void write_features(struct plan_drawn *d, FILE *f)
{
	struct prng dice;

	prng_key(&dice, d->plan->seed, "explore", "park");
	fprintf(f, "\tpark_numbers = {");
	for (unsigned i = 1; i <= d->nodes; i++)
		fprintf(f, " { \"88%u%c\", node = \"ccm%u\" },", i,
			plan_chance(&dice, 50) ? 'X' : '0', i);
	fprintf(f, " },\n\tpickup_groups = { { \"all\", number = \"7900\" } },\n");
}

static void write_park_parameters(struct plan_drawn *d, FILE *f)
{
	struct prng dice;

	prng_key(&dice, d->plan->seed, "explore", "park parameters");
	if (plan_chance(&dice, 50))
		fprintf(f, "\t\t[\"Call Park Reversion Timer\"] = %u,\n", 1 + plan_roll(&dice, 20));
	if (plan_chance(&dice, 50))
		fprintf(f, "\t\t[\"Auto Call Pickup Enabled\"] = true,\n");
}

/* Few limits get in the way of the calls, and their timers are short. */
static void write_race_settings(struct plan_drawn *d, FILE *f)
{
	const char *partition = d->partitions ? "/red" : "";

	fprintf(f,
		"\tline_groups = { { \"lg1\", algorithm = \"%s\", members = { \"%u%s\", \"%u%s\" } "
		"} "
		"},\n",
		plan_chance(&d->dice, 75) ? "broadcast" : "circular", 999 + d->phones, partition,
		1000 + d->phones, partition);
	if (!d->patterns) /* for numbers of any length */
		fprintf(f, "\ttranslations = { { \"3!\", mask = \"1003\", calling_mask = \"41XX\" "
			   "} },\n");
	fprintf(f, "\thunt_lists = { { \"hl1\", group = \"g1\", line_groups = { \"lg1\" } } },\n"
		   "\thunt_pilots = { { \"7100\", hunt_list = \"hl1\" } },\n\tparameters = {\n");
	fprintf(f, "\t\t[\"Call Park Reversion Timer\"] = %u,\n", PLAN_RACE_TIMER_S);
	fprintf(f, "\t\t[\"Maximum Hold Duration Timer\"] = %u,\n", PLAN_RACE_TIMER_S / 60);
	fprintf(f, "\t\t[\"Maximum Call Duration Timer\"] = %u,\n", 2 * PLAN_RACE_TIMER_S / 60);
	if (plan_chance(&d->dice, 20))
		fprintf(f, "\t\t[\"Maximum Ad Hoc Conference\"] = 3,\n");
	if (plan_chance(&d->dice, 50))
		fprintf(f, "\t\t[\"Auto Call Pickup Enabled\"] = true,\n");
	plan_security_parameters(d, f);
	fprintf(f, "\t},\n");
}

static void write_parameters(struct plan_drawn *d, FILE *f)
{
	fprintf(f, "\tparameters = {\n");
	if (plan_chance(&d->dice, 30))
		fprintf(f, "\t\t[\"Maximum Devices Per Provider\"] = %u,\n",
			1 + plan_roll(&d->dice, 3));
	if (plan_chance(&d->dice, 30))
		fprintf(f, "\t\t[\"Maximum Devices Per Node\"] = %u,\n",
			1 + plan_roll(&d->dice, 3));
	if (plan_chance(&d->dice, 20))
		fprintf(f, "\t\t[\"Owner Alive Timer\"] = %u,\n", 5 + plan_roll(&d->dice, 115));
	if (plan_chance(&d->dice, 50))
		fprintf(f, "\t\t[\"Maximum Outstanding Opens Per CallManager\"] = %u,\n",
			1 + plan_roll(&d->dice, 2));
	if (d->redundant && plan_chance(&d->dice, 25))
		fprintf(f, "\t\t[\"Maximum Number of Registered Devices\"] = %u,\n",
			d->phones + (d->shipped != NULL) + plan_roll(&d->dice, 2));
	write_park_parameters(d, f);
	plan_security_parameters(d, f);
	if (d->gateways && plan_chance(&d->dice, 60))
		fputs("\t\t[\"Allow Peer to Preserve H.323 Calls\"] = true,\n", f);
	plan_overload_parameters(d, f);
	fprintf(f, "\t},\n");
}

int plan_parse(struct plan *p, struct sim_error *err)
{
	static const char table[] = "\tparameters = {";
	char *drawn = p->source;
	const char *at = strstr(drawn, table);
	const char *end = at ? at : strrchr(drawn, '}');
	size_t size;
	FILE *f = checked_memstream(&p->source, &size);

	fprintf(f, "%.*s%s\n\t\t[\"CDR Enabled Flag\"] = true,", (int)(end - drawn), drawn, table);
	if (p->seed % 7)
		fputs("\n\t\t[\"CDR Log Calls with Zero Duration Flag\"] = true,", f);
	plan_timers(p, drawn, f);
	if (at)
		fputs(at + strlen(table), f);
	else
		fprintf(f, "\n\t},\n%s", end);
	fclose(f);
	free(drawn);
	return sim_topology_parse(&p->topology, "explored cluster", p->source, err);
}

int plan_cluster(struct plan_drawn *d, struct sim_error *err)
{
	static const unsigned sizes[] = { 10, 25, 40, 15, 10 };
	size_t size = 0;
	FILE *f = checked_memstream(&d->plan->source, &size);
	int result;

	prng_key(&d->dice, d->plan->seed, "explore", "cluster");
	d->nodes = 1 + plan_weighted(&d->dice, sizes, 5);
	d->phones = 1 + plan_roll(&d->dice, 5);
	d->ports = plan_roll(&d->dice, 4);
	d->points = plan_roll(&d->dice, 3);
	d->users = 1 + plan_roll(&d->dice, 2);
	if (d->redundant) {
		d->nodes = 2 + plan_roll(&d->dice, 3);
		d->phones = 2 + plan_roll(&d->dice, 2);
		d->ports = 1 + plan_roll(&d->dice, 2);
		d->points = 1;
	}
	plan_dialing(d);
	plan_security(d);
	plan_hunting(d);
	plan_outside(d);
	plan_gateways(d);
	plan_resources(d);
	d->logins = d->plan->seed % 7 == 3 && !d->races && !d->shipped;
	if (d->races) {
		d->nodes = 2 + plan_roll(&d->dice, 2);
		d->phones = PLAN_RACE_PHONES;
		d->ports = PLAN_RACE_PORTS;
		d->points = 0;
		d->partitions = plan_chance(&d->dice, 50);
		d->hunting = false;
	}
	fprintf(f, "return {\n\tnodes = {");
	for (unsigned i = 1; i <= d->nodes; i++)
		fprintf(f,
			plan_shipped_serves(d, i) ? "%s { \"ccm%u\", webdialer = true }"
						  : "%s \"ccm%u\"",
			i > 1 ? "," : "", i);
	fprintf(f, " },\n\tgroups = {\n");
	write_group(d, f, 1);
	write_group(d, f, 2);
	if (d->races && d->nodes == 3)
		write_group(d, f, 3);
	fprintf(f, "\t},\n\tpools = { p1 = \"g1\", p2 = \"g2\"%s },\n",
		d->races && d->nodes == 3 ? ", p3 = \"g3\"" : "");
	plan_directory(d, plan_sites(d, f), f);
	plan_dialing_tables(d, f);
	write_devices(d, f);
	plan_outside_trunks(d, f);
	plan_gateway_tables(d, f);
	plan_resource_tables(d, f);
	write_features(d, f);
	write_users(d, f);
	if (d->races)
		write_race_settings(d, f);
	else
		write_parameters(d, f);
	plan_shipped_apps(d, f);
	result = plan_hunt_tables(d, f, err);
	fprintf(f, "}\n");
	fclose(f);
	if (result < 0)
		return result;
	return plan_parse(d->plan, err);
}
