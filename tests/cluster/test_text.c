/* `rehome save FILE.lua` and `rehome apply`. */
#include <signal.h>
#include <sqlite3.h>
#include <stdlib.h>
#include <string.h>
#include <sys/wait.h>
#include <unistd.h>

#include "common/base/checked.h"
#include "common/db/db_recycle.h"
#include "common/db/db_snapshot.h"
#include "sim/admin/node.h"
#include "sim/admin/object.h"
#include "sim/tools/text/text.h"
#include "sim/base/data.h"
#include "sim/topology/topology.h"
#include "sim/topology/topology_field.h"
#include "tests/lib/db_admin.h"
#include "tests/lib/rehome.h"
#include "tests/lib/suite.h"

#define SEEDS 8 /* REHOME_TEXT_SEEDS=N runs more */

static struct sim_error problem;
static struct text_changes changes;
static char *printed, *unsaved, label[200];

static char *source_of(const char *file, const char *prefix)
{
	char *body = sim_data_file(file, "topology", &problem), *text;

	ck_assert_int_gt(asprintf(&text, "%s %s", prefix, body), 0);
	free(body);
	return text;
}

static struct db *create(const char *text)
{
	struct sim_topology *t;
	struct db *db;

	ck_assert_msg(sim_topology_parse(&t, "t.lua", text, &problem) == 0 &&
			      sim_topology_scratch(t, 1, &db, &problem) == 0,
		      "%s: %s", label, problem.text);
	sim_topology_destroy(&t);
	return db;
}

static char *save(struct db *db)
{
	char *text;
	size_t size, unused;
	FILE *out = checked_memstream(&text, &size), *notes;

	free(unsaved);
	notes = checked_memstream(&unsaved, &unused);
	ck_assert_msg(text_save(db, out, notes, &problem) == 0, "%s: %s", label, problem.text);
	fclose(out);
	fclose(notes);
	return text;
}

static int try_apply(struct db *db, const char *text, bool prune)
{
	struct admin a;
	size_t size;
	FILE *out;
	int rc;

	free(printed);
	out = checked_memstream(&printed, &size);
	admin_open(&a, db);
	ck_assert_int_eq(db_begin(db, NULL), 0);
	rc = text_apply(&a, "t.lua", text, prune, out, &changes, &problem);
	fclose(out);
	if (rc)
		db_rollback(db);
	else
		ck_assert_int_eq(db_commit(db, NULL), 0);
	admin_close(&a);
	return rc;
}

static void apply(struct db *db, const char *text, bool prune)
{
	ck_assert_msg(try_apply(db, text, prune) == 0, "%s: %s", label, problem.text);
}

static void changes_nothing(struct db *db, const char *text, bool prune)
{
	const sqlite3_int64 before = sqlite3_total_changes64(db_sqlite(db));

	apply(db, text, prune);
	ck_assert_msg(!*printed && sqlite3_total_changes64(db_sqlite(db)) == before,
		      "%s changes:\n%s", label, printed);
}

static void same(const char *a, const char *b, const char *what)
{
	size_t at = 0;

	while (a[at] && a[at] == b[at])
		at++;
	if (a[at] == b[at])
		return;
	while (at && a[at - 1] != '\n')
		at--;
	ck_abort_msg("%s: %s\n%.400s\n----\n%.400s", label, what, a + at, b + at);
}

/* ---- a second opinion: everything that `rehome admin` shows ---------------------------------- */

static int print_row(void *out, const struct admin_kind *kind, const char *const *values)
{
	fputs(kind->name, out);
	for (size_t i = 0; kind->columns[i].name; i++) {
		const char *name = kind->columns[i].name, *value = values[i];

		/* These have two spellings of their default. */
		if (value && !strcmp(kind->name, "application") &&
		    (!strcmp(value, "JTAPI") ||
		     (!strcmp(name, "userid") && values[0] && !strcmp(value, values[0]))))
			value = NULL;
		if (value && *value && strcmp(value, "Hub_None") != 0 &&
		    strcmp(name, "fkcommonphoneconfig") != 0)
			fprintf(out, " %s=%s", name, value);
	}
	fputc('\n', out);
	return 0;
}

static char *listing(struct db *db)
{
	struct db_error e = { 0 };
	struct admin a;
	char *text;
	size_t size;
	FILE *out = checked_memstream(&text, &size);

	admin_open(&a, db);
	for (size_t i = 0; admin_kind_at(i); i++)
		if (!strstr(admin_kind_at(i)->from, "temp."))
			ck_assert_msg(admin_list_objects(&a, admin_kind_at(i), NULL, print_row, out,
							 &e) == 0,
				      "%s", e.text);
	admin_close(&a);
	fclose(out);
	return text;
}

/* Two hashes of one password have different salts. */
static char *without_hashes(char *text)
{
	for (char *at = text; (at = strstr(at, "$argon2id$"));)
		while (*at != '"')
			*at++ = '*';
	return text;
}

static void same_cluster(struct db *a, struct db *b, const char *what)
{
	char *texts[4] = { listing(a), listing(b), without_hashes(save(a)),
			   without_hashes(save(b)) };

	same(texts[0], texts[1], what);
	same(texts[2], texts[3], what);
	for (int i = 0; i < 4; i++)
		free(texts[i]);
}

/* ---- the properties -------------------------------------------------------------------------- */

static void check_round_trip(struct db *db)
{
	char *text = save(db), *again;
	struct db *copy = create(text);

	ck_assert_msg(!*unsaved, "%s: not saved:\n%s", label, unsaved);
	ck_assert_ptr_null(strstr(text, "clear-text"));
	again = save(copy);
	same(text, again, "the text changes in a round trip");
	same_cluster(db, copy, "the cluster changes in a round trip");
	changes_nothing(db, text, true);
	db_recycle(&copy);
	free(text);
	free(again);
}

START_TEST(text_is_stable_and_applying_equals_creating_and_a_second_apply_changes_nothing)
{
	const char *more = getenv("REHOME_TEXT_SEEDS");
	const int seeds = more ? (int)strtol(more, NULL, 10) : SEEDS;
	struct db *applied = create("return { nodes = { 'hq' } }");

	for (int seed = 1; seed <= seeds; seed++) {
		struct db *created;
		char *text;

		snprintf(label, sizeof(label), "local SEED = %d", seed);
		text = source_of("tests/cluster/stored/random.lua", label);
		created = create(text);
		check_round_trip(created);
		apply(applied, text, true);
		ck_assert_uint_gt(changes.added + changes.changed + changes.removed, 0);
		same_cluster(applied, created, "applying differs from creating");
		changes_nothing(applied, text, true);
		db_recycle(&created);
		free(text);
	}
	db_close(&applied);
}
END_TEST

/* Neighbors can exclude each other, so a batch takes every 7th field. */
#define BATCHES 7

struct batch {
	int number, seen;
	FILE *out;
};

static void add_to_batch(void *arg, const struct topology_field *f)
{
	struct batch *b = arg;

	if (b->seen++ % BATCHES == b->number)
		fprintf(b->out, "['%s.%s'] = true, ", f->table, f->name);
}

static char *every_field(int batch)
{
	char *prefix, *text;
	size_t size;
	struct batch b = { batch, 0, checked_memstream(&prefix, &size) };

	snprintf(label, sizeof(label), "batch %d", batch);
	fputs("local CHANGED = { ", b.out);
	topology_each_field(add_to_batch, &b);
	fputs("}", b.out);
	fclose(b.out);
	text = source_of("tests/cluster/stored/every-field.lua", prefix);
	free(prefix);
	return text;
}

/* Each batch also takes back the one before, and the last one is empty. */
START_TEST(each_field_is_saved_and_applied)
{
	char *text = every_field(BATCHES);
	struct db *applied = create(text);

	for (int batch = 0; batch <= BATCHES; batch++) {
		struct db *created;

		free(text);
		text = every_field(batch);
		created = create(text);
		check_round_trip(created);
		apply(applied, text, true);
		same_cluster(applied, created, "applying differs from creating");
		db_recycle(&created);
	}
	db_close(&applied);
	free(text);
}
END_TEST

/* ---- examples -------------------------------------------------------------------------------- */

#define LAB(phones, more)                                                                          \
	"return { nodes = { 'a', 'b' }, groups = { g = { 'a', 'b' }, h = { 'b' } },\n"             \
	"pools = { p = 'g', q = 'h' },\n"                                                          \
	"phones = { " phones " },\n" more "}"
#define FIFTY "{ 'SEP001', count = 50, dn = '1001', pool = 'p' }"

static void admin(struct db *db, const char *line)
{
	struct db_error e;

	ck_assert_msg(db_admin(db, line, &e) == 0, "%s", e.text);
}

static void has(const char *text, const char *part)
{
	ck_assert_msg(strstr(text, part), "no '%s' in:\n%s", part, text);
}

START_TEST(a_saved_topology_has_runs_and_no_defaults)
{
	struct db *db = create(LAB(FIFTY, ""));
	char *text;

	admin(db, "change number 1020 --cfa 1001");
	admin(db,
	      "change node b --ctiid 2 --description ''"); /* repeating a fixed value is allowed */
	text = save(db);
	ck_assert_str_eq(strstr(text, "  phones"),
			 "  phones = {\n"
			 "    { \"SEP001\", count = 19, dn = \"1001\", pool = \"p\" },\n"
			 "    { \"SEP020\", dn = \"1020\", cfa = \"1001\", pool = \"p\" },\n"
			 "    { \"SEP021\", count = 30, dn = \"1021\", pool = \"p\" },\n"
			 "  },\n}\n");
	free(text);
	db_close(&db);
}
END_TEST

START_TEST(apply_reports_its_changes_and_removes_only_with_prune)
{
	static const char edited[] = LAB("{ 'SEP001', count = 10, dn = '1001', pool = 'q', cfur = "
					 "'9' }, { 'SEP900', count = 3, dn = '1900', pool = 'p' }",
					 "");
	struct db *db = create(LAB(FIFTY, ""));

	apply(db, edited, false);
	ck_assert_str_eq(printed, "  change phone SEP001 to SEP010 (10): pool p -> q\n"
				  "  add phone SEP900 to SEP902 (3)\n"
				  "  change directory number 1001 to 1010 (10): cfur none -> 9\n");
	ck_assert_uint_eq(changes.kept, 40);
	changes_nothing(db, edited, false);
	apply(db, edited, true);
	ck_assert_str_eq(printed, "  remove phone SEP011 to SEP050 (40)\n");
	db_close(&db);
}
END_TEST

START_TEST(what_text_cannot_express_is_named_and_left_alone)
{
	static const char edited[] =
		LAB(FIFTY, "users = { u = { password = 'x', devices = { 'SEP002' } } }");
	struct db *db = create(
			  LAB(FIFTY, "users = { u = { password = 'x', devices = { 'SEP001' } } }")),
		  *copy;
	char *text;

	admin(db, "add phone BARE --model 7960 --devicepool p");
	admin(db, "add controlled u BARE");
	admin(db, "add directoryserver ldap1 --site main");
	ck_assert_int_eq(sqlite3_exec(db_sqlite(db),
				      "UPDATE device SET tkmodel = 90 WHERE name = 'BARE'", NULL,
				      NULL, NULL),
			 0);
	admin(db, "change line SEP003 1 --e164mask 555XXXX");
	admin(db, "add parameter callmanager 'T302 Timer' b --paramvalue 4000");
	ck_assert_int_eq(sqlite3_exec(db_sqlite(db), "INSERT INTO region (name) VALUES ('Far')",
				      NULL, NULL, NULL),
			 0);
	text = save(db);
	ck_assert_str_eq(unsaved, "  phone, because its model is not simulated: BARE\n"
				  "  line, its e164mask: SEP003\n"
				  "  end user, all or part of its devices: u\n"
				  "  parameter, because it is set for one node: T302 Timer on b\n"
				  "  table region: 1 row\n");
	copy = create(text);
	changes_nothing(db, text, true);
	ck_assert_uint_eq(changes.skipped, 2);
	free(text);
	admin(db, "remove directoryserver ldap1");
	apply(db, edited, true);
	ck_assert_str_eq(printed, "  change end user u: devices gains SEP002, loses SEP001\n");
	text = listing(db);
	has(text, "devices=BARE,SEP002");
	has(text, "e164mask=555XXXX");
	free(text);
	admin(db, "add deviceprofile Desk 1001");
	sqlite3_exec(db_sqlite(db), "UPDATE devicenumplanmap SET busytrigger = 1", 0, 0, 0);
	sqlite3_exec(db_sqlite(db), "UPDATE device SET tkmodel = 115 WHERE tkclass = 254", 0, 0, 0);
	free(save(db));
	has(unsaved, "its model: Desk\n  device profile, the settings of its lines: Desk");
	db_close(&copy);
	db_close(&db);
}
END_TEST

START_TEST(all_refusals_are_reported_with_their_lines_and_nothing_changes)
{
	struct db *db = create(LAB(FIFTY, ""));
	char *before = listing(db), *after;

	/* The file is correct, but without --prune two numbers are taken. */
	ck_assert_int_lt(try_apply(db,
				   LAB("{ 'SEP001', dn = '1001', pool = 'q' }",
				       "translations = {\n{ '1002' },\n{ '7' },\n{ '1003' } }"),
				   false),
			 0);
	has(problem.text, "t.lua:5: cannot add translation pattern 1002: ");
	has(problem.text, "\nt.lua:7: cannot add translation pattern 1003: ");
	ck_assert_int_lt(try_apply(db, LAB(FIFTY, "translations = {\n{ '7' },\n{ '7' } }"), true),
			 0);
	has(problem.text, "t.lua:6: ");
	after = listing(db);
	ck_assert_str_eq(before, after);
	free(before);
	free(after);
	db_close(&db);
}
END_TEST

START_TEST(two_lines_can_exchange_their_numbers)
{
	static const char swapped[] =
		LAB("{ 'SEP1', pool = 'p', lines = { { dn = '2' }, { dn = '1' } } }", "");
	struct db *db =
		create(LAB("{ 'SEP1', pool = 'p', lines = { { dn = '1' }, { dn = '2' } } }", ""));

	apply(db, swapped, false);
	ck_assert_str_eq(
		printed,
		"  change line 1 of SEP1: dn 1 -> 2\n  change line 2 of SEP1: dn 2 -> 1\n");
	changes_nothing(db, swapped, true);
	db_close(&db);
}
END_TEST

/* ---- the commands ---------------------------------------------------------------------------- */

static int rows_to_live;

static void count_row(void *arg, int operation, const char *schema, const char *table,
		      sqlite3_int64 row)
{
	(void)arg, (void)operation, (void)schema, (void)table, (void)row;
	if (--rows_to_live == 0)
		raise(SIGKILL);
}

static int watch_connection(sqlite3 *sq, const char **message, const void *api)
{
	(void)message, (void)api;
	if (*sqlite3_db_filename(sq, "main"))
		sqlite3_update_hook(sq, count_row, NULL);
	return 0;
}

START_TEST(a_kill_during_apply_leaves_the_old_or_the_new_cluster)
{
	int status = 0, kills = 0;

	ck_assert_int_eq(chdir(rehome_place), 0);
	rehome_write("old.lua", LAB(FIFTY, ""));
	rehome_write("new.lua", LAB("{ 'SEP020', count = 60, dn = '2001', pool = 'q' }", ""));
	ck_assert_int_eq(rehome_here("admin create a.db --topology ./old.lua"), 0);
	for (int rows = 1; rows == 1 || WIFSIGNALED(status); rows *= 6) {
		const pid_t child = fork();

		if (!child) {
			rows_to_live = rows;
			sqlite3_auto_extension((void (*)(void))watch_connection);
			_exit(rehome_here("apply new.lua --database a.db --prune"));
		}
		ck_assert_int_eq(waitpid(child, &status, 0), child);
		kills += WIFSIGNALED(status);
		ck_assert_msg(rehome_here("apply %s.lua --database a.db --prune --check",
					  WIFSIGNALED(status) ? "old" : "new") == 0,
			      "%s", rehome_output);
	}
	ck_assert_int_ge(kills, 4);
	ck_assert_int_eq(rehome_here("apply old.lua --database a.db --check"), 1);
}
END_TEST

START_TEST(a_configuration_file_is_compared_by_its_contents_and_saved_from_the_database)
{
	ck_assert_int_eq(chdir(rehome_place), 0);
	rehome_write("soft.lua", "-- a comment\nreturn { phone = 'SEP001' }");
	rehome_write("t.lua",
		     LAB(FIFTY, "users = { u = { password = 'x' } }, apps = { u = { kind = "
				"'softphone', ctimanagers = { 'a' }, config = 'soft.lua' } }"));
	ck_assert_int_eq(rehome_here("admin create a.db --topology ./t.lua"), 0);
	ck_assert_msg(rehome_here("apply t.lua --database a.db --check") == 0, "%s", rehome_output);
	rehome_write("soft.lua", "return { phone = 'SEP002' }");
	ck_assert_int_eq(rehome_here("apply t.lua --database a.db --check"), 1);
	ck_assert_int_eq(rehome_here("apply t.lua --database a.db"), 0);
	ck_assert_int_eq(rehome_here("admin --database a.db show application u"), 0);
	rehome_says("/soft.lua");
	ck_assert_int_eq(rehome_here("save - --database a.db"), 0);
	rehome_says("\"SEP002\"");
}
END_TEST

START_TEST(an_import_gives_the_same_audit_after_a_round_trip)
{
	char *export = realpath("docs/examples/three-sites", NULL), *before;

	ck_assert_int_eq(chdir(rehome_place), 0);
	ck_assert_int_eq(rehome_run("import %s --database a.db", export), 0);
	ck_assert_int_eq(rehome_run("audit a.db --no-report --details"), 1);
	before = checked_strdup(rehome_output);
	ck_assert_int_eq(rehome_here("save a.lua --database a.db"), 0);
	rehome_says("end user, its mailid: reception, agent01, agent02 and 12 more");
	ck_assert_int_eq(rehome_here("apply a.lua --database a.db --prune --check"), 0);
	ck_assert_int_eq(unlink("a.db"), 0);
	ck_assert_int_eq(rehome_here("admin create a.db --topology a.lua"), 0);
	ck_assert_int_eq(rehome_run("audit a.db --no-report --details"), 1);
	same(before, rehome_output, "the audit differs");
	free(before);
	free(export);
}
END_TEST

int main(int argc, char **argv)
{
	const struct suite_case cases[] = {
		SUITE_CASE(
			text_is_stable_and_applying_equals_creating_and_a_second_apply_changes_nothing),
		SUITE_CASE(each_field_is_saved_and_applied),
		SUITE_CASE(a_saved_topology_has_runs_and_no_defaults),
		SUITE_CASE(apply_reports_its_changes_and_removes_only_with_prune),
		SUITE_CASE(what_text_cannot_express_is_named_and_left_alone),
		SUITE_CASE(all_refusals_are_reported_with_their_lines_and_nothing_changes),
		SUITE_CASE(two_lines_can_exchange_their_numbers),
		SUITE_CASE_WITH(a_kill_during_apply_leaves_the_old_or_the_new_cluster,
				rehome_set_up, rehome_tear_down),
		SUITE_CASE_WITH(
			a_configuration_file_is_compared_by_its_contents_and_saved_from_the_database,
			rehome_set_up, rehome_tear_down),
		SUITE_CASE_WITH(an_import_gives_the_same_audit_after_a_round_trip, rehome_set_up,
				rehome_tear_down),
	};

	return suite_main(argc, argv, "cluster/test_text", cases, sizeof(cases) / sizeof(cases[0]));
}
