/* A database holds everything that a topology can say, and gives the same cluster. */
#include <stdlib.h>
#include <string.h>

#include "common/db/db.h"
#include "common/db/db_recycle.h"
#include "sim/base/data.h"
#include "sim/topology/site.h"
#include "sim/topology/topology_field.h"
#include "sim/topology/topology_private.h"
#include "tests/lib/db_fixture.h"
#include "tests/lib/rehome.h"
#include "tests/lib/suite.h"
#include "tests/lib/verbs.h"

#define EVERY_FIELD "tests/cluster/stored/every-field.lua"

static const char *field; /* the one that is being changed */

#define SAME(a, b, member)                                                                         \
	ck_assert_msg((a)->member == (b)->member, "%s: " #member " differs", field)
#define SAME_TEXT(a, b, member)                                                                    \
	ck_assert_msg(same_text((a)->member, (b)->member), "%s: " #member " differs", field)
#define SAME_LIST(a, b, member)                                                                    \
	do {                                                                                       \
		SAME(a, b, member##_n);                                                            \
		for (size_t item = 0; item < (a)->member##_n; item++)                              \
			ck_assert_msg(same_text((a)->member[item], (b)->member[item]),             \
				      "%s: " #member " differs", field);                           \
	} while (0)

static bool same_text(const char *a, const char *b)
{
	return a && b ? !strcmp(a, b) : a == b;
}

static void same_sites(const struct sim_topology *a, const struct sim_topology *b)
{
	SAME(a, b, sites_n);
	SAME(a, b, sites_declared);
	for (size_t i = 0; i < a->sites_n; i++) {
		SAME_TEXT(a, b, sites[i].name);
		SAME_TEXT(a, b, sites[i].id);
		SAME_TEXT(a, b, sites[i].router_name);
		SAME(a, b, sites[i].router);
		SAME_LIST(&a->sites[i], &b->sites[i], nodes);
		SAME_LIST(&a->sites[i], &b->sites[i], apps);
	}
	for (const struct sim_pool *x = a->pools; x < a->pools + a->pools_n; x++) {
		const struct sim_pool *y = sim_topology_pool(b, x->name);
		const struct sim_device device = { .pool = x->name };

		SAME(x, y, site);
		SAME_LIST(sim_topology_group_of(a, &device), sim_topology_group_of(b, &device),
			  nodes);
		if (x->entry) {
			SAME_TEXT(x, y, entry->srst);
			SAME(x, y, entry->connection_monitor_s);
		}
	}
}

static void same_devices(const struct sim_topology *a, const struct sim_topology *b)
{
	SAME(a, b, devices_n);
	for (size_t i = 0; i < a->devices_n; i++) {
		const struct sim_device *x = &a->devices[i], *y = &b->devices[i];

		SAME_TEXT(x, y, name);
		SAME_TEXT(x, y, pool);
		SAME_TEXT(x, y, digest_user);
		SAME(x, y, kind);
		SAME(x, y, sip);
		SAME(x, y, udp);
		SAME(x, y, encrypted);
		SAME(x, y, enbloc);
		SAME(x, y, cti_restricted);
		SAME(x, y, lines_n);
		ck_assert_int_eq(sim_topology_model(x), sim_topology_model(y));
		for (size_t k = 0; k < x->lines_n; k++) {
			SAME_TEXT(x, y, lines[k].dn);
			SAME_TEXT(x, y, lines[k].partition);
			SAME_TEXT(x, y, lines[k].cfa);
			SAME_TEXT(x, y, lines[k].cfof);
			SAME(x, y, lines[k].cti_restricted);
		}
	}
}

static void same_users_and_apps(const struct sim_topology *a, const struct sim_topology *b)
{
	for (const struct sim_user *x = a->users; x < a->users + a->users_n; x++) {
		const struct sim_user *y = sim_topology_user(b, x->name);
		struct db_user stored = { 0 };

		SAME(x, y, application);
		SAME_LIST(x, y, groups);
		SAME_LIST(x, y, devices);
		snprintf(stored.secret, sizeof(stored.secret), "%s", y->password_hash);
		ck_assert(x->password ? db_password_matches(&stored, x->password)
				      : same_text(x->password_hash, y->password_hash));
	}
	SAME(a, b, apps_n);
	for (size_t i = 0; i < a->apps_n; i++) {
		SAME_TEXT(a, b, apps[i].name);
		SAME_TEXT(a, b, apps[i].kind);
		SAME_TEXT(a, b, apps[i].user);
		SAME_TEXT(a, b, apps[i].config);
		SAME_TEXT(a, b, apps[i].clock);
		SAME_TEXT(a, b, apps[i].key);
		SAME_LIST(&a->apps[i], &b->apps[i], ctimanagers);
		ck_assert(!a->apps[i].password == !b->apps[i].password);
	}
}

/* What the harness takes from a topology. The servers read only the database. */
static void same_for_the_harness(const struct sim_topology *a, const struct sim_topology *b)
{
	SAME(a, b, auto_restart);
	SAME(a, b, nodes_n);
	for (size_t i = 0; i < a->nodes_n; i++) {
		SAME_TEXT(a, b, nodes[i].name);
		SAME(a, b, nodes[i].callmanager);
		SAME(a, b, nodes[i].ctimanager);
		SAME(a, b, nodes[i].webdialer);
		SAME(a, b, nodes[i].management);
	}
	SAME(a, b, sip_trunks_n);
	SAME(a, b, gateways_n);
	SAME(a, b, route_lists_n);
	SAME(a, b, hunt_pilots_n);
	same_sites(a, b);
	same_devices(a, b);
	same_users_and_apps(a, b);
}

/* Stores the topology with that field changed, reads it back, and returns a hash of the rows. */
static uint64_t round_trip(const char *changed)
{
	struct sim_topology *written, *read;
	struct sim_error problem = { 0 };
	char *body = sim_data_file(EVERY_FIELD, "topology", &problem), *text, path[200];
	uint64_t hash;

	field = changed;
	ck_assert_int_gt(asprintf(&text, "local CHANGED = { ['%s'] = true } %s", changed, body), 0);
	ck_assert_msg(sim_topology_parse(&written, EVERY_FIELD, text, &problem) == 0 &&
			      sim_topology_scratch(written, 1, &db, &problem) == 0,
		      "%s: %s", changed, problem.text);
	hash = db_fixture_hash(db);
	snprintf(path, sizeof(path), "%s/stored.db", folder);
	remove(path);
	OK(db_copy_to(db, path, &err));
	ck_assert_msg(sim_topology_read_only(&read, path, &problem) == 0 &&
			      sim_topology_read_details(read, db, &problem) == 0,
		      "%s: %s", changed, problem.text);
	same_for_the_harness(written, read);
	sim_topology_destroy(&written);
	sim_topology_destroy(&read);
	db_recycle(&db);
	free(text);
	free(body);
	return hash;
}

struct fields {
	uint64_t unchanged;
	int n;
};

static void check_field(void *arg, const struct topology_field *f)
{
	struct fields *all = arg;
	char name[100];

	snprintf(name, sizeof(name), "%s.%s", f->table, f->name);
	/* These are accepted, and have no effect. */
	if (!strcmp(name, "route_pattern.css") || !strcmp(name, "topology.realistic"))
		return;
	ck_assert_msg(round_trip(name) != all->unchanged,
		      "%s does not change the database, or " EVERY_FIELD " lacks it", name);
	all->n++;
}

START_TEST(each_field_changes_the_database_and_is_read_back)
{
	struct fields all = { .unchanged = round_trip("") };

	ck_assert(round_trip("") == all.unchanged);
	topology_each_field(check_field, &all);
	ck_assert_int_gt(all.n, 130);
}
END_TEST

START_TEST(no_password_is_stored_in_clear)
{
	static char bytes[4 << 20];
	char path[200];
	size_t n;
	FILE *f;

	round_trip("app.password");
	snprintf(path, sizeof(path), "%s/stored.db", folder);
	f = fopen(path, "re");
	n = fread(bytes, 1, sizeof(bytes), f);
	fclose(f);
	ck_assert(n < sizeof(bytes) && memmem(bytes, n, "softphone", 9));
	ck_assert_ptr_null(memmem(bytes, n, "clear-text", 10));
}
END_TEST

/* ---- the shipped topologies ------------------------------------------------------------------ */

static char *shipped[64];
static int shipped_n;

static void note_shipped(void *arg, const char *name)
{
	(void)arg;
	shipped[shipped_n++] = strdup(name);
}

static char *views_of(const char *cluster)
{
	char *status, *both;

	verbs_up_on(cluster);
	verbs_advance(2);
	ck_assert_int_eq(verb_do(SIM_ON_CLUSTER, "status", "", NULL, NULL), 0);
	verb_says("REGISTERED AT");
	status = strdup(strchr(verbs.text, '\n')); /* the first line names the source */
	ck_assert_int_eq(verb_do(SIM_ON_CLUSTER, "applications", "", NULL, NULL), 0);
	ck_assert_int_gt(asprintf(&both, "%s%s", status, verbs.text), 0);
	ck_assert_msg(verb_do(SIM_ON_CLUSTER, "rest", "", NULL, NULL) == 0, "%s", verbs.err.text);
	verbs_down();
	free(status);
	return both;
}

/* The result without the name of its source, which the commands in it also contain. */
static const char audit[] = "audit() {\n"
			    "  \"$program\" audit \"$1\" --json --no-report --jobs 1 |\n"
			    "  sed -E '/^  \"(configuration|source)\":/d; s/ --database t.db//;"
			    " s/(rehome audit) [a-z][a-z-]*/\\1/;"
			    " s/= cluster\\([^,]*,//' >\"$2\"\n"
			    "  grep -q findings \"$2\"\n"
			    "}\n";

START_TEST(a_shipped_topology_gives_the_same_cluster_and_audit_through_a_database)
{
	const char *name = shipped[_i];
	char database[200], script[200], *direct, *stored;

	snprintf(database, sizeof(database), "%s/t.db", rehome_place);
	ck_assert_int_eq(rehome_here("admin create %s --topology %s", database, name), 0);
	direct = views_of(name);
	stored = views_of(database);
	ck_assert_msg(!strcmp(direct, stored), "%s:\n%.1800s\n%.1800s", name, direct, stored);
	snprintf(script, sizeof(script), "audit %s direct\naudit t.db stored\ndiff direct stored\n",
		 name);
	rehome_script(audit, script);
	free(direct);
	free(stored);
}
END_TEST

int main(int argc, char **argv)
{
	topology_each_shipped(note_shipped, NULL);
	const struct suite_case cases[] = {
		SUITE_CASE_WITH(each_field_changes_the_database_and_is_read_back,
				db_fixture_folder_up, db_fixture_folder_down),
		SUITE_CASE_WITH(no_password_is_stored_in_clear, db_fixture_folder_up,
				db_fixture_folder_down),
		{ .name = "a_shipped_topology_gives_the_same_cluster_and_audit_through_a_database",
		  .test = a_shipped_topology_gives_the_same_cluster_and_audit_through_a_database,
		  .setup = rehome_set_up,
		  .teardown = rehome_tear_down,
		  .loop_to = shipped_n,
		  .stress = true },
	};

	return suite_main(argc, argv, "cluster/test_stored_topology", cases,
			  sizeof(cases) / sizeof(cases[0]));
}
