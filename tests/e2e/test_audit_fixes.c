/* Applies the fixes of findings, as edits and as commands, and audits again: the finding must be gone,
 * and nothing may be worse. REHOME_AUDIT_SEEDS is the number of further random clusters of each sort. */
#include "tests/lib/audit.h"
#include "tests/lib/suite.h"

#include <stdlib.h>
#include <string.h>

#include "common/base/shell_text.h"
#include "common/db/db.h"
#include "sim/base/error.h"
#include "sim/tools/audit/output/verdict.h"
#include "sim/tools/design/design.h"

#define COUNT(array) (sizeof(array) / sizeof((array)[0]))
#define ADMIN	     "rehome admin --database lab.db"

/* The ten kinds that the most clusters have, and one that a new application has. */
static const char *const kinds[] = {
	"emergency-call-lost",
	"group-of-one",
	"route-needs-gateway",
	"gateway-on-one-node",
	"srst-emergency-call-fails",
	"site-without-srst",
	"emergency-call-leaves-elsewhere",
	"srst-inbound-call-fails",
	"emergency-call-fails",
	"remote-bridge",
	"no-backup-ctimanager",
};

/* A first design, in which each site lacks something else. */
static const char design[] =
	"nodes = { 'a', 'b' }, groups = { g = { 'a', 'b' } }, "
	"pools = { hq = 'g', p1 = 'g', p2 = 'g', p3 = 'g' }, "
	"sites = { ['Köln'] = { pools = { 'p1' } }, Boston = { pools = { { 'p2', srst = true } "
	"} }, "
	"Denver = { pools = { { 'p3', srst = true } } } }, "
	"phones = { { 'SEP1', dn = '1001', pool = 'hq' }, { 'SEP2', dn = '2001', pool = 'p1' }, "
	"{ 'SEP3', dn = '3001', pool = 'p2' }, { 'SEP4', dn = '4001', pool = 'p3' } }, "
	"gateways = { { 'BOSTON-GW', protocol = 'MGCP', pool = 'hq' }, "
	"{ 'denver', protocol = 'MGCP', pool = 'p3' } }, "
	"route_groups = { { 'out', trunks = { 'BOSTON-GW' } } }, "
	"route_lists = { { 'pstn', route_groups = { 'out' }, group = 'g' } }, "
	"route_patterns = { { '911', route_list = 'pstn', urgent = true }, "
	"{ '9.1XXXXXXXXXX', route_list = 'pstn' } }, ports = { { 'P1', dn = '6001', pool = 'hq' } "
	"}, "
	"users = { ivr = { application = true, password = 'x', groups = { 'Standard CTI Enabled' "
	"}, "
	"devices = { 'P1' } } }, apps = { ivr = { ctimanagers = { 'a' } } }";

static char root[PATH_MAX], cluster[100];
static json_t *tried; /* the kinds whose fix has been applied */

/* Gives each finding an `about`, which identifies it. */
static json_t *audit(const char *database)
{
	json_t *result;

	rehome_run("audit --database %s --json --no-report --jobs 1", database);
	result = json_loads(rehome_output, 0, NULL);
	ck_assert_msg(json_object_get(result, "survival"), "%s: %.2000s", cluster, rehome_output);
	AUDIT_EACH (k, result, "findings")
		if (!audit_size(k, "about"))
			json_array_append(json_object_get(k, "about"),
					  json_object_get(k, "subject"));
	return result;
}

/* ---- comparing two audits ------------------------------------------------------------ */

static bool overlap(const json_t *left, const json_t *right)
{
	AUDIT_EACH_OF (name, left)
		if (audit_lists(right, json_string_value(name)))
			return true;
	return false;
}

static bool has_finding(const json_t *result, const char *kind, const char *name)
{
	AUDIT_EACH (k, result, "findings")
		if (audit_is(k, "kind", kind) && audit_lists(json_object_get(k, "about"), name))
			return true;
	return false;
}

static bool includes_fix(const json_t *k, const json_t *other)
{
	const json_t *own = json_object_get(json_object_get(k, "fix"), "edit"),
		     *its = json_object_get(json_object_get(other, "fix"), "edit");
	size_t found = 0;

	AUDIT_EACH (wanted, its, "commands")
		AUDIT_EACH (command, own, "commands")
			found += json_equal(wanted, command) != 0;
	return found && found >= audit_size(its, "commands");
}

/* A fix that includes another is as severe as that, and so may uncover milder findings. */
static int rank_of_fix(const json_t *result, const json_t *k)
{
	AUDIT_EACH (other, result, "findings") /* the most severe is first */
		if (includes_fix(k, other))
			return audit_rank(audit_text(other, "severity"));
	return audit_rank(audit_text(k, "severity"));
}

static void compare_findings(const json_t *before, const json_t *after, const json_t *fixed)
{
	const json_t *failures = json_object_get(fixed, "failures");

	AUDIT_EACH (k, after, "findings") {
		ck_assert_msg(!audit_is(k, "kind", audit_text(fixed, "kind")) ||
				      !overlap(json_object_get(k, "about"),
					       json_object_get(fixed, "about")) ||
				      (json_array_size(failures) &&
				       !overlap(failures, json_object_get(k, "failures"))),
			      "%s: this remains: %s", cluster, audit_text(k, "summary"));
		AUDIT_EACH_OF (name, json_object_get(k, "about"))
			ck_assert_msg(has_finding(before, audit_text(k, "kind"),
						  json_string_value(name)) ||
					      audit_rank(audit_text(k, "severity")) >
						      rank_of_fix(before, fixed),
				      "%s: the fix of %s causes this: %s", cluster,
				      audit_text(fixed, "kind"), audit_text(k, "summary"));
	}
}

static size_t badness(const json_t *cell)
{
	return audit_is(cell, "result", "lost")		 ? 3 + (size_t)audit_number(cell, "phones")
	       : audit_is(cell, "result", "not_checked") ? 2
							 : audit_is(cell, "result", "reduced");
}

static void compare_row(const json_t *before, const json_t *after, const json_t *fixed)
{
	/* Calls that always left at another site now do so only if the site's own way out fails. The
	 * table calls just the latter reduced. */
	const size_t allowed =
		audit_is(fixed, "kind", "emergency-call-leaves-elsewhere") &&
		(audit_is(before, "kind", "gateway") || audit_is(before, "kind", "far_end"));

	ck_assert_uint_eq(audit_size(after, "cells"), audit_size(before, "cells"));
	AUDIT_EACH (old, before, "cells") {
		const json_t *cell = json_array_get(json_object_get(after, "cells"), old_index);

		ck_assert_msg(badness(cell) <= badness(old) || badness(cell) <= allowed,
			      "%s: the fix of %s causes this: %s", cluster,
			      audit_text(fixed, "kind"), audit_text(cell, "text"));
	}
}

static void compare_tables(const json_t *before, const json_t *after, const json_t *fixed)
{
	compare_row(json_object_get(before, "healthy"), json_object_get(after, "healthy"), fixed);
	AUDIT_EACH (row, before, "failures")
		compare_row(row, audit_element(after, "failures", "name", audit_text(row, "name")),
			    fixed);
}

/* ---- applying fixes ------------------------------------------------------------------ */

static void copy_database(const char *to)
{
	char command[100];

	snprintf(command, sizeof(command), "rm -f %s* && cp lab.db %s", to, to);
	ck_assert_int_eq(system(command), 0);
}

static void run_command(const json_t *command)
{
	const char *words = json_string_value(command) + strlen(ADMIN);

	ck_assert_msg(rehome_here("admin --database typed.db%s", words) == 0, "%s:%s: %.1000s",
		      cluster, words, rehome_output);
}

/* The commands of the edit, as the audit prints them. */
static json_t *commands_of(const json_t *edit)
{
	json_t *list = json_array();

	AUDIT_EACH (words, edit, "commands") {
		char line[4000] = ADMIN;

		AUDIT_EACH_OF (word, words)
			snprintf(line + strlen(line), sizeof(line) - strlen(line), " %s",
				 SHELL_WORD(json_string_value(word)));
		json_array_append_new(list, json_string(line));
	}
	return list;
}

/* Of the findings that need the same new object, only the first has the command that adds it. */
static void type_commands(const json_t *result, const json_t *fixed, const json_t *edit)
{
	json_t *needed = commands_of(edit);

	copy_database("typed.db");
	AUDIT_EACH (k, result, "findings")
		AUDIT_EACH (command, k, "commands")
			if (k == fixed ||
			    (audit_number(k, "number") < audit_number(fixed, "number") &&
			     strstr(json_string_value(command), ADMIN " add ") &&
			     audit_lists(needed, json_string_value(command))))
				run_command(command);
	json_decref(needed);
}

static void make_edit(const json_t *edit)
{
	json_t *result = json_object();
	struct sim_error err = { 0 };
	struct db *db;

	copy_database("edited.db");
	ck_assert_int_eq(db_open(&db, "edited.db", DB_READ_WRITE, NULL), 0);
	ck_assert_int_eq(db_begin(db, NULL), 0);
	ck_assert_msg(design_edit(db, edit, result, &err) == 0, "%s: %s", cluster, err.text);
	ck_assert_int_eq(db_commit(db, NULL), 0);
	db_close(&db);
	json_decref(result);
}

static void try_fix(const json_t *before, const json_t *k)
{
	const json_t *fix = json_object_get(k, "fix");
	static const char *const databases[] = { "edited.db", "typed.db" };

	ck_assert_msg(*audit_text(fix, "label") && strlen(audit_text(fix, "label")) < 50, "%s",
		      audit_text(fix, "label"));
	make_edit(json_object_get(fix, "edit"));
	type_commands(before, k, json_object_get(fix, "edit"));
	for (size_t i = 0; i < COUNT(databases); i++) {
		json_t *after = audit(databases[i]);

		compare_findings(before, after, k);
		compare_tables(json_object_get(before, "survival"),
			       json_object_get(after, "survival"), k);
		json_decref(after);
	}
	json_object_set_new(tried, audit_text(k, "kind"), json_true());
}

static bool is_whole(const json_t *k)
{
	const json_t *edit = json_object_get(json_object_get(k, "fix"), "edit");

	return edit && audit_size(k, "commands") == audit_size(edit, "commands");
}

/* No names clash, and fixes that share no new object work in any order, such as the reverse. */
static void type_all_commands(const json_t *result)
{
	copy_database("typed.db");
	for (size_t i = audit_size(result, "findings"); i--;) {
		const json_t *k = json_array_get(json_object_get(result, "findings"), i);

		AUDIT_EACH (command, k, "commands")
			if (is_whole(k))
				run_command(command);
	}
	AUDIT_EACH (k, result, "findings")
		AUDIT_EACH (command, k, "commands")
			if (!is_whole(k) && strstr(json_string_value(command), ADMIN))
				run_command(command);
}

/* Tries the first fix of each kind in lab.db. */
static void try_cluster(void)
{
	json_t *result = audit("lab.db"), *seen = json_object();

	AUDIT_EACH (k, result, "findings")
		if (json_is_object(json_object_get(k, "fix")) &&
		    !json_object_get(seen, audit_text(k, "kind"))) {
			json_object_set_new(seen, audit_text(k, "kind"), json_true());
			try_fix(result, k);
		}
	type_all_commands(result);
	json_decref(seen);
	json_decref(result);
	ck_assert_int_eq(system("rm lab.db*"), 0);
}

/* ---- the clusters -------------------------------------------------------------------- */

/* random_map.lua is a scenario: it needs math.random, and is cut off after its topology. */
static void try_file(const char *path, int seed)
{
	char command[2 * PATH_MAX];

	snprintf(cluster, sizeof(cluster), "%s %d", path, seed);
	snprintf(command, sizeof(command),
		 "(echo 'local SEED = %d local s = SEED * 7919 + 1 "
		 "local math = { min = math.min, random = function(n) "
		 "s = s * 6364136223846793005 + 1442695040888963407 return (s >> 33) %% n + 1 end "
		 "}'; "
		 "sed '/^local function text/{s/.*/return t/;q;}' '%s/%s') > lab.lua",
		 seed, root, path);
	ck_assert_int_eq(system(command), 0);
	ck_assert_msg(rehome_here("admin create lab.db --topology lab.lua") == 0, "%s: %.1000s",
		      cluster, rehome_output);
	try_cluster();
}

START_TEST(each_common_fix_removes_its_finding_and_makes_nothing_worse)
{
	static const char *const files[] = { "sim/topologies/call-center.lua",
					     "sim/topologies/media.lua",
					     "sim/browser/clusters/one-server.lua",
					     "tests/e2e/audit-lab.lua",
					     "tests/e2e/audit-sites.lua" };
	static const int dial_plans[] = { 12, 22, 37 }, maps[] = { 17, 20 };
	const char *more = getenv("REHOME_AUDIT_SEEDS");

	tried = json_object();
	snprintf(cluster, sizeof(cluster), "the design");
	audit_lab(design);
	try_cluster();
	snprintf(cluster, sizeof(cluster), "the export");
	ck_assert_int_eq(
		rehome_run("import '%s/docs/examples/three-sites' --database lab.db", root), 0);
	try_cluster();
	for (size_t i = 0; i < COUNT(files); i++)
		try_file(files[i], 0);
	for (size_t i = 0; i < COUNT(dial_plans); i++)
		try_file("tests/e2e/audit-random.lua", dial_plans[i]);
	for (size_t i = 0; i < COUNT(maps); i++)
		try_file("tests/lib/random_map.lua", maps[i]);
	for (int seed = more ? (int)strtol(more, NULL, 10) : 0; seed > 0; seed--) {
		try_file("tests/e2e/audit-random.lua", seed);
		try_file("tests/lib/random_map.lua", seed);
	}
	for (size_t i = 0; i < COUNT(kinds); i++)
		ck_assert_msg(json_object_get(tried, kinds[i]), "no cluster has a fix for %s",
			      kinds[i]);
	json_decref(tried);
}
END_TEST

START_TEST(the_backup_of_an_only_server_is_a_new_one)
{
	const json_t *k;

	audit_topology("nodes = { 'a' }, groups = { g = { 'a' } }, pools = { p = 'g' }, "
		       "phones = { { 'SEP1', dn = '1001' } }");
	k = audit_element(audit_json(1, "lab.lua"), "findings", "kind", "group-of-one");
	audit_assert(k, "fix",
		     "{'label':'Add a new server ccm2 to group "
		     "g','edit':{'op':'admin','commands':[['add','node',"
		     "'ccm2'],['change','node','ccm2','--callmanager','t'],"
		     "['change','group','g','--nodes','a,ccm2']]}}");
}
END_TEST

START_TEST(a_new_gateway_is_hardware_to_buy_and_answers_like_the_old_one)
{
	const json_t *k = audit_element(audit_json(1, "call-center"), "findings", "kind",
					"emergency-call-lost");
	char *fix = json_dumps(json_object_get(k, "fix"), JSON_COMPACT);

	ck_assert_ptr_nonnull(strstr(audit_text(k, "advice"), "hardware that must be bought"));
	ck_assert_msg(strstr(fix, "\"--answer\",\"t\""), "%s", fix);
	free(fix);
}
END_TEST

int main(int argc, char **argv)
{
#define CASE(t) SUITE_CASE_WITH(t, audit_set_up, rehome_tear_down)
	const struct suite_case cases[] = {
		CASE(each_common_fix_removes_its_finding_and_makes_nothing_worse),
		CASE(the_backup_of_an_only_server_is_a_new_one),
		CASE(a_new_gateway_is_hardware_to_buy_and_answers_like_the_old_one),
	};

	if (!realpath(".", root))
		return EXIT_FAILURE;
	return suite_main(argc, argv, "e2e/test_audit_fixes", cases, COUNT(cases));
}
