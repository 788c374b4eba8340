/* Parameters and administrative changes have the same effect on the virtual and the real host. */
#include "common/db/db.h"
#include "sim/admin/admin.h"
#include "sim/admin/kind.h"
#include "sim/host/run_dir.h"
#include "sim/state/mesh.h"
#include "sim/verb/supervisor.h"
#include "sim/verb/verb.h"
#include "tests/lib/rehome.h"
#include "tests/lib/suite.h"
#include "tests/lib/verbs.h"

#include <libgen.h>
#include <stdio.h>
#include <stdlib.h>

#define SCENARIO "tests/e2e/admin-changes.lua"
#define OK(call) ck_assert_msg((call) == 0, "%s", verbs.err.text)

/* Where a value comes from. Each source has its own value, as far as the range allows. */
enum source { DEFAULT, TOPOLOGY, CLUSTER, NODE };

static struct sim_topology *topology;
static struct sim_run_dir dir;
static struct db *db;

static const char *value_of(enum param_id id, enum source source)
{
	static char text[32];
	const struct param_def *d = param_def(id);

	if (id == PARAM_ALARM_EVENT_LEVEL && source != DEFAULT)
		return (const char *[]){ "Alert", "All", "Notice", "Debug" }[source % 4];
	if (d->unit == PARAM_STRING) {
		if (id == PARAM_TLS_MIN_VERSION)
			snprintf(text, sizeof(text), "1.%d", (int)source);
		else if (id == PARAM_STOP_ROUTING_ON_CAUSES)
			snprintf(text, sizeof(text), "3 2%d", (int)source);
		else
			snprintf(text, sizeof(text), "a=b/c %d", (int)source);
		return source == DEFAULT ? d->text : text;
	}
	const int64_t value = d->min + (d->value - d->min + source) % (d->max - d->min + 1);

	if (d->unit == PARAM_BOOL)
		return value ? "True" : "False";
	snprintf(text, sizeof(text), "%lld", (long long)value);
	return text;
}

/* A topology gives no service, so it can set only the first parameter of a name. Automatic restarts
 * would come before those of this test. */
static bool in_topology(enum param_id id)
{
	return param_by_name(NULL, param_def(id)->name) == id && id != PARAM_AUTO_RESTART;
}

static void start_cluster(bool real)
{
	static char programs[PATH_MAX];
	const struct sim_app_spec app = { .name = "u",
					  .user = "u",
					  .ctimanagers = (const char *[]){ "ccm1" },
					  .ctimanagers_n = 1 };
	struct sim_program *started;
	char *source;
	size_t size;
	FILE *f = open_memstream(&source, &size);

	fputs("return { nodes = { 'ccm1', 'ccm2' }, groups = { g = { 'ccm1' } }, pools = { p = 'g' "
	      "},"
	      " phones = { { 'SEP000000000001', dn = '1001' } },"
	      " users = { u = { password = 'u', groups = { 'Standard CTI Enabled' } } },"
	      " parameters = {",
	      f);
	for (enum param_id id = 0; id < PARAM_IDS; id++)
		if (in_topology(id))
			fprintf(f, "['%s'] = '%s',", param_def(id)->name, value_of(id, TOPOLOGY));
	fputs("} }", f);
	fclose(f);
	OK(sim_topology_parse(&topology, "test", source, &verbs.err));
	free(source);
	OK(sim_run_dir_new(&dir, NULL, &verbs.err));
	db = sim_database_make(dir.path, topology, &verbs.err);
	ck_assert_msg(db, "%s", verbs.err.text);
	snprintf(programs, sizeof(programs), "%s", rehome_program);
	const struct sim_host_options o = { .topology = topology,
					    .db = db,
					    .seed = 1,
					    .speed = 2,
					    .dir = dir.path,
					    .cluster = dir.cluster,
					    .number = dir.number,
					    .programs = dirname(programs) };

	OK((real ? sim_host_real : sim_host_virtual)(&verbs.host, &o, &verbs.err));
	OK(sim_host_up(verbs.host, sim_host_now(verbs.host) + 60000000000, &verbs.err));
	OK(verb_do(SIM_ON_CLUSTER, "activate", "", "ccm2", "webdialer"));
	OK(sim_host_app(verbs.host, &app, &started, &verbs.err));
}

/* DEFAULT removes the values. node: "" for the whole cluster. */
static void set_all(enum source source, const char *node)
{
	for (enum param_id id = 0; id < PARAM_IDS; id++) {
		const struct param_def *d = param_def(id);
		char line[300];
		int n = snprintf(line, sizeof(line), "%s parameter '%s' '%s' %s",
				 source == DEFAULT ? "remove"
				 : source == NODE  ? "add"
						   : "change",
				 param_service_name(d->service == PARAM_JTAPI_INI ? PARAM_ENTERPRISE
										  : d->service),
				 d->name, node);

		if (source != DEFAULT)
			snprintf(line + n, sizeof(line) - (size_t)n, " --paramvalue '%s'",
				 value_of(id, source));
		if (id != PARAM_AUTO_RESTART)
			OK(sim_admin_line(db, line, &verbs.err));
	}
}

static void restart_all(void)
{
	size_t n;
	struct sim_program *p = sim_host_programs(verbs.host, &n);

	for (size_t i = 0; i < n; i++)
		OK(sim_host_kill(verbs.host, &p[i], &verbs.err));
	for (size_t i = 0; i < n; i++)
		OK(sim_host_start(verbs.host, &p[i], &verbs.err));
}

struct recorded {
	const struct sim_program *program;
	struct param_set params;
};

static void read_params(void *arg, const struct sdl_record_entry *e)
{
	struct recorded *r = arg;
	char why[300];

	if (e->kind != SDL_REC_PARAMS || e->from.node != r->program->node ||
	    e->from.app != r->program->app)
		return;
	param_set_defaults(&r->params);
	ck_assert_msg(!param_set_read(&r->params, (const char *)e->payload, e->payload_len, why,
				      sizeof(why)),
		      "%s", why);
}

static bool is_ready(void *program)
{
	return ((struct sim_program *)program)->state == SIM_READY;
}

/* Checks the parameters that the program itself recorded at its last start. */
static void assert_params(struct sim_program *p, enum source source)
{
	constexpr int64_t START_MAX_NS = 200'000'000'000; /* a web service takes longest */
	struct sim_reader *reader = sim_reader_new(verbs.host);
	struct recorded r = { .program = p };

	ck_assert_msg(sim_host_until(verbs.host, is_ready, p,
				     sim_host_now(verbs.host) + START_MAX_NS) == SIM_DONE,
		      "%s is not ready: %s", p->name, p->end);
	sim_reader_read(reader, read_params, &r);
	sim_reader_destroy(&reader);
	ck_assert_int_eq(r.params.speed, 2);
	for (enum param_id id = 0; id < PARAM_IDS; id++) {
		const enum source from = id == PARAM_AUTO_RESTART ? DEFAULT : source;
		const char *wanted =
			value_of(id, from == TOPOLOGY && !in_topology(id) ? DEFAULT : from);
		char got[PARAM_TEXT_MAX + 1];

		param_print(&r.params, id, got, sizeof(got));
		ck_assert_msg(!strcmp(got, wanted), "%s, start %d: %s is %s, not %s", p->name,
			      (int)p->incarnation, param_def(id)->name, got, wanted);
	}
}

static void assert_all(enum source on_ccm2, enum source elsewhere)
{
	size_t n;
	struct sim_program *p = sim_host_programs(verbs.host, &n);

	ck_assert_uint_eq(n, 7); /* four servers, the phones, WebDialer, an application */
	for (size_t i = 0; i < n; i++)
		assert_params(&p[i], p[i].node == 2 ? on_ccm2 : elsewhere);
}

static void check_parameters(bool real)
{
	char *alarms;

	start_cluster(real);
	assert_all(TOPOLOGY, TOPOLOGY);

	set_all(NODE, "ccm2");
	set_all(CLUSTER, "");
	sim_host_damage(verbs.host, DB_LOCKED);
	restart_all();
	sim_host_damage(verbs.host, 0);
	assert_all(NODE, CLUSTER);

	set_all(DEFAULT, "ccm2");
	OK(verb_do(SIM_ON_CLUSTER, "administer", "", "change node ccm2 --name renamed", NULL));
	restart_all();
	assert_all(CLUSTER, CLUSTER);
	alarms = sim_host_alarms(verbs.host);
	ck_assert_msg(strstr(alarms, "[ClusterID=a=b/c 2][NodeID=renamed]"), "%.2000s", alarms);
	free(alarms);

	set_all(DEFAULT, "");
	restart_all();
	assert_all(DEFAULT, DEFAULT);

	verbs_down();
	verbs.text = NULL;
	db_close(&db);
	sim_run_dir_remove(&dir);
	sim_topology_destroy(&topology);
}

START_TEST(every_parameter_reaches_every_program_on_the_virtual_host)
{
	check_parameters(false);
}
END_TEST

START_TEST(every_parameter_reaches_every_program_on_the_real_host)
{
	check_parameters(true);
}
END_TEST

START_TEST(the_scenario_has_every_operation_on_every_object_type)
{
	static const struct {
		unsigned bit;
		const char *name;
	} operations[] = { { ADMIN_CAN_ADD, "add" },
			   { ADMIN_CAN_CHANGE, "change" },
			   { ADMIN_CAN_REMOVE, "remove" } };
	const struct admin_kind *kind;
	FILE *f = fopen(SCENARIO, "r");
	char *text = NULL, start[80];
	size_t size;

	ck_assert(f && getdelim(&text, &size, '\0', f) > 0);
	fclose(f);
	for (size_t k = 0; (kind = admin_kind_at(k)); k++) {
		/* Key files exist on the real host only (test_key_files.c); scenarios cannot change them. */
		if (kind == admin_kind("userkey") || kind == admin_kind("nodekey") ||
		    kind == admin_kind("usercert"))
			continue;
		for (size_t o = 0; o < sizeof(operations) / sizeof(operations[0]); o++) {
			snprintf(start, sizeof(start), "\"%s %s ", operations[o].name, kind->name);
			ck_assert_msg(!(kind->can & operations[o].bit) || strstr(text, start),
				      SCENARIO " needs a step %s...\" and a check of its effect",
				      start);
		}
	}
	free(text);
}
END_TEST

START_TEST(administrative_changes_have_the_same_effect_on_both_hosts)
{
	for (int real = 0; real < 2; real++) {
		ck_assert_msg(rehome_run("run " SCENARIO " --host=%s --report %s/r",
					 real ? "real" : "virtual", rehome_place) == 0,
			      "%.3000s", rehome_output);
	}
}
END_TEST

START_TEST(a_change_during_registration_is_not_lost)
{
	ck_assert_msg(rehome_run("run tests/e2e/changed-while-registering.lua --report %s/r",
				 rehome_place) == 0,
		      "%.3000s", rehome_output);
}
END_TEST

#define CASE(t) SUITE_CASE_WITH(t, rehome_set_up, rehome_tear_down)

int main(int argc, char **argv)
{
	const struct suite_case cases[] = {
		CASE(every_parameter_reaches_every_program_on_the_virtual_host),
		CASE(every_parameter_reaches_every_program_on_the_real_host),
		SUITE_CASE(the_scenario_has_every_operation_on_every_object_type),
		CASE(a_change_during_registration_is_not_lost),
		CASE(administrative_changes_have_the_same_effect_on_both_hosts),
	};

	return suite_main(argc, argv, "e2e/test_config_parity", cases,
			  sizeof(cases) / sizeof(cases[0]));
}
