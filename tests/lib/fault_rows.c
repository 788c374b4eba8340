#include "tests/lib/fault_rows.h"

#include <check.h>
#include <stdio.h>
#include <string.h>

const char fault_topology[] =
	"return { nodes = { 'ccm1', 'ccm2', 'ccm3', 'spare' }, groups = { g = { 'ccm2', 'ccm3' } },"
	" pools = { hq = 'g', far = 'g' }, sites = { branch = { pools = { { 'far', srst = true } } "
	"} },"
	" phones = { { 'SEPA', dn = '1001', pool = 'hq' }, { 'SEPB', dn = '1002', pool = 'hq' },"
	" { 'SEPC', dn = '1003', pool = 'hq', model = 7961, sip = true }, { 'SEPF', dn = '2001', "
	"pool = 'far' } },"
	" directory_servers = { { 'ldap1' } }, ports = { { 'PORT', dn = '6001', pool = 'hq' } }, "
	"parameters = { ['Code Yellow "
	"Duration'] = 5 },"
	" users = { ivr = { application = true, password = 'ivr', groups = { 'Standard CTI "
	"Enabled' },"
	" devices = { 'PORT', 'SEPC' } } }, apps = { ivr = { ctimanagers = { 'ccm1', 'ccm3' } } } "
	"}";

/* The rows that have no command of their own. */
static const struct {
	enum sim_fault_kind kind;
	const char *command, *argument;
} provoked[] = {
	{ FAULT_CODE_RED, "overload", "ccm2" },
	{ FAULT_REMOVE, "administer", "remove node spare" },
};

static const char *argument(const struct sim_arg *arg, unsigned position)
{
	switch (arg->type) {
	case SIM_ARG_TARGET:
	case SIM_ARG_SIDE:
		return position ? "phones" : "ccm2:callmanager";
	case SIM_ARG_NODE:
		return "ccm2";
	case SIM_ARG_SITE:
		return "branch";
	case SIM_ARG_DEVICE:
		return "SEPA";
	case SIM_ARG_CHOICE:
		return "callmanager";
	case SIM_ARG_SIGNAL:
		return "StationKeepAlive";
	case SIM_ARG_TIME:
		return strcmp(arg->name, "delay") ? "20s" : "40s"; /* a phone outlasts 20 s */
	case SIM_ARG_RATE:
		return "20%";
	default:
		ck_abort_msg("no value is known for the argument '%s'", arg->name);
	}
}

enum sim_fault_kind fault_row(int n)
{
	for (enum sim_fault_kind kind = FAULT_NONE; kind < FAULT_KINDS; kind++)
		if (sim_fault_def(kind)->role == FAULT_BEGINS && n-- == 0)
			return kind;
	return FAULT_NONE;
}

struct fault_injection fault_injection(enum sim_fault_kind kind)
{
	struct fault_injection j = { sim_verb(SIM_ON_CLUSTER, sim_fault_command(kind)), { NULL } };

	for (size_t i = 0; i < sizeof(provoked) / sizeof(provoked[0]); i++)
		if (provoked[i].kind == kind)
			return (struct fault_injection){ sim_verb(SIM_ON_CLUSTER,
								  provoked[i].command),
							 { provoked[i].argument } };
	ck_assert_msg(j.verb, "%s has no command; add it to provoked[]", sim_fault_def(kind)->name);
	for (unsigned i = 0; i < sim_verb_args(j.verb); i++)
		if (j.verb->args[i].use == SIM_NEEDED)
			j.args[i] = argument(&j.verb->args[i], i);
		else if (j.verb->args[i].type == SIM_ARG_COUNT)
			j.args[i] = "10";
	return j;
}

const char *fault_spelled(const struct fault_injection *j, bool lua)
{
	static char text[300];
	FILE *f = fmemopen(text, sizeof(text), "w");
	unsigned given = 0, options = 0;

	fprintf(f, lua ? "c:%s(" : "%s", j->verb->name);
	for (unsigned i = 0; i < sim_verb_args(j->verb); i++) {
		if (j->args[i] && j->verb->args[i].use < SIM_OPTION)
			fprintf(f, lua ? "%s'%s'" : "%.0s %s", given++ ? ", " : "", j->args[i]);
		else if (j->args[i] && lua)
			fprintf(f, "%s%s = %s,", options++ ? "" : "{ ", j->verb->args[i].name,
				j->args[i]);
		else if (j->args[i])
			fprintf(f, " --%s %s", j->verb->args[i].name, j->args[i]);
	}
	fputs(!lua ? "" : options ? " })" : ")", f);
	fclose(f);
	return text;
}

int fault_run(const struct fault_injection *j)
{
	struct sim_call call = {
		.verb = j->verb, .host = verbs.host, .subject = "", .out = stdout, .err = &verbs.err
	};

	memcpy(call.args, j->args, sizeof(call.args));
	return sim_verb_run(&call);
}

void fault_cluster_up(void)
{
	verbs_up_as(fault_topology);
	verbs_advance(1);
	ck_assert_int_eq(verb_do(SIM_ON_APP, "open", "ivr", "PORT", NULL), 0);
	ck_assert_int_eq(verb_do(SIM_ON_APP, "open", "ivr", "SEPC", NULL), 0);
	ck_assert_int_eq(verb_do(SIM_ON_PHONE, "call", "SEPA", "1002", NULL), 0);
	verbs_advance(1);
	ck_assert_int_eq(verb_do(SIM_ON_PHONE, "answer", "SEPB", NULL, NULL), 0);
	verbs_advance(1);
}

void fault_inject(enum sim_fault_kind kind)
{
	const struct fault_injection j = fault_injection(kind);

	ck_assert_msg(fault_run(&j) == 0, "%s: %s", fault_spelled(&j, false), verbs.err.text);
}

enum sim_fault_kind fault_logged_as(enum sim_fault_kind kind)
{
	return sim_fault_def(kind)->logs ? sim_fault_def(kind)->logs : kind;
}
