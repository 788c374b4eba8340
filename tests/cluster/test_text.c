/* `rehome save FILE.lua` and `rehome apply`. */
#include <signal.h>
#include <sqlite3.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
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
#include "tests/lib/topology_text.h"

#define SEEDS 8 /* REHOME_TEXT_SEEDS=N runs more */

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

/* ---- swapped names and numbers --------------------------------------------------------------- */

#define WORDS_MAX 4096
#define SWAPS	  12 /* of each topology; REHOME_TEXT_SWAPS=N runs more */

static const char *const swapped_topologies[] = { "company",   "gateways",	  "hunting",
						  "hot-desks", "park-and-pickup", "sip-lab" };

struct word {
	const char *at;
	size_t length;
};

/* The quoted strings of a saved topology that are numbers, or else those that are names. */
static size_t find_words(const char *text, bool numbers, struct word words[WORDS_MAX])
{
	size_t n = 0;

	for (const char *at = text; n < WORDS_MAX && (at = strchr(at, '"')); at++) {
		const size_t length = strcspn(++at, "\"");

		if (length && (strspn(at, "0123456789X.!") == length) == numbers)
			words[n++] = (struct word){ at, length };
		at += length;
	}
	return n;
}

static bool same_word(struct word a, struct word b)
{
	return a.length == b.length && !memcmp(a.at, b.at, a.length);
}

/* Exchanges two numbers or two names, in two places or wherever they appear. */
static char *with_a_swap(const char *text, unsigned *seed)
{
	static struct word words[WORDS_MAX];
	const size_t n = find_words(text, rand_r(seed) % 2, words);

	if (!n)
		abort();

	const size_t a = (size_t)rand_r(seed) % n, b = (size_t)rand_r(seed) % n;
	const bool everywhere = rand_r(seed) % 4;
	char *result;
	size_t size;
	FILE *out = checked_memstream(&result, &size);

	snprintf(label + strlen(label), sizeof(label) - strlen(label), ", %.*s and %.*s",
		 (int)words[a].length, words[a].at, (int)words[b].length, words[b].at);
	for (size_t i = 0; i < n; i++) {
		struct word now = words[i];

		if (i == a || (everywhere && same_word(words[i], words[a])))
			now = words[b];
		else if (i == b || (everywhere && same_word(words[i], words[b])))
			now = words[a];
		fprintf(out, "%.*s%.*s", (int)(words[i].at - text), text, (int)now.length, now.at);
		text = words[i].at + words[i].length;
	}
	fputs(text, out);
	fclose(out);
	return result;
}

/* NULL if the topology has a mistake. */
static struct db *create_if_valid(const char *text)
{
	struct sim_topology *t;
	struct db *db = NULL;

	if (sim_topology_parse(&t, "t.lua", text, &problem) < 0)
		return NULL;
	if (sim_topology_scratch(t, 1, &db, &problem) < 0)
		db_close(&db);
	sim_topology_destroy(&t);
	return db;
}

START_TEST(applying_a_swap_equals_creating_it_or_reports_the_difference)
{
	const char *more = getenv("REHOME_TEXT_SWAPS");
	const int swaps = more ? (int)strtol(more, NULL, 10) : SWAPS;
	unsigned seed = (unsigned)_i;
	char path[100], *source, *text;
	struct db *applied;
	int valid = 0;

	snprintf(path, sizeof(path), "sim/topologies/%s.lua", swapped_topologies[_i]);
	source = source_of(path, "");
	applied = create(source);
	text = save(applied);
	for (int i = 0; i < swaps; i++) {
		char *swapped;
		struct db *created;

		snprintf(label, sizeof(label), "%s", swapped_topologies[_i]);
		swapped = with_a_swap(text, &seed);
		created = create_if_valid(swapped);
		if (created) {
			valid++;
			apply(applied, swapped, true);
			if (!changes.unmade)
				same_cluster(applied, created, "applying differs from creating");
			db_recycle(&created);
			db_recycle(&applied);
			applied = create(text);
		}
		free(swapped);
	}
	ck_assert_int_gt(valid, 0);
	db_close(&applied);
	free(text);
	free(source);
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

static int keep_value(void *text, int n, char **values, char **names)
{
	(void)n, (void)names;
	snprintf(text, 200, "%s", values[0] ? values[0] : "NULL");
	return 0;
}

/* Runs SQL, and returns the first value of its last row. */
static const char *value(struct db *db, const char *sql)
{
	static char text[200];

	*text = '\0';
	ck_assert_msg(!sqlite3_exec(db_sqlite(db), sql, keep_value, text, NULL), "%s",
		      sqlite3_errmsg(db_sqlite(db)));
	return text;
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
	ck_assert_str_eq(printed, "  remove directory number 1011 to 1050 (40)\n  remove phone "
				  "SEP011 to SEP050 (40)\n");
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
				  "  line, its external phone number mask: SEP003\n"
				  "  end user, all or part of its devices: u\n"
				  "  parameter, because it is set for one node: T302 Timer on b\n"
				  "  region: Far\n");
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
	has(unsaved, "its model: Desk\n  device profile, the busy trigger of its lines: Desk");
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

#define LINES(lines) LAB("{ 'SEP1', pool = 'p', lines = { " lines " } }", "")

START_TEST(a_line_moves_to_another_button_with_its_settings)
{
	static const char masks[] = "SELECT group_concat(x) FROM (SELECT dnorpattern || "
				    "coalesce(e164mask, '') AS x FROM devicenumplanmap JOIN "
				    "numplan AS n ON n.pkid = fknumplan ORDER BY numplanindex)";
	struct db *db = create(LINES("{ dn = '1' }, { dn = '2' }, { dn = '3' }"));

	value(db, "UPDATE devicenumplanmap SET e164mask = char(64 + numplanindex)");
	apply(db, LINES("{ dn = '2' }, { dn = '3' }, { dn = '1' }"), false);
	has(printed, "  change line 1 of SEP1: index 2 -> 1\n");
	ck_assert_str_eq(value(db, masks), "2B,3C,1A");
	apply(db, LINES("{ dn = '3' }, { dn = '1' }"), false);
	has(printed, "  remove line 1 of SEP1\n");
	ck_assert_str_eq(value(db, masks), "3C,1A");
	apply(db, LINES("{ dn = '4' }, { dn = '3' }, { dn = '1' }"), false);
	ck_assert_str_eq(value(db, masks), "4,3C,1A");
	apply(db, LINES("{ dn = '4' }, { dn = '5' }, { dn = '1' }"), false);
	has(printed, "  change line 2 of SEP1: dn 3 -> 5\n");
	ck_assert_str_eq(value(db, masks), "4,5C,1A");
	db_close(&db);
}
END_TEST

#define PROFILES(athens, zurich)                                                                   \
	LAB(FIFTY, "users = { bob = { password = false }, ['Doe, J'] = { password = false } },\n"  \
		   "device_profiles = { { 'Athens', " athens " }, { 'Zurich', " zurich " } }")

START_TEST(a_member_that_stays_in_a_list_keeps_its_settings)
{
	struct db *db = create(PROFILES("lines = { '1001', '1002' }", "users = { 'bob' }"));

	value(db, "UPDATE enduserdevicemap SET defaultprofile = 't'; UPDATE devicenumplanmap SET "
		  "numplanindex = 4, busytrigger = 1 WHERE numplanindex = 2");
	free(save(db));
	ck_assert_str_eq(unsaved, "  device profile, the busy trigger of its lines: Athens\n"
				  "  device profile, the default profile of its users: Zurich\n"
				  "  device profile, the gaps between its lines: Athens\n");
	apply(db, PROFILES("lines = { '1001', '1002', '1003' }", "users = { 'Doe, J', 'bob' }"),
	      true);
	ck_assert_str_eq(printed,
			 "  change device profile Athens: lines 1001,1002 -> 1001,1002,1003\n"
			 "  change device profile Zurich: users gains \"Doe, J\"\n");
	ck_assert_str_eq(value(db, "SELECT userid FROM enduser AS u JOIN enduserdevicemap ON "
				   "fkenduser = u.pkid WHERE defaultprofile = 't'"),
			 "bob");
	ck_assert_str_eq(
		value(db, "SELECT numplanindex FROM devicenumplanmap WHERE busytrigger = 1"), "4");
	admin(db, "change deviceprofile Athens --users 'bob, Doe, J'");
	ck_assert_str_eq(value(db, "SELECT count(*) FROM enduserdevicemap"), "4");
	db_close(&db);
}
END_TEST

#define TRUNK(fields)                                                                              \
	LAB(FIFTY,                                                                                 \
	    "sip_trunks = { { 't', pool = 'p', destinations = { '127.0.0.9' }, " fields " } }")

START_TEST(a_trunk_leaves_a_sip_profile_alone_that_is_not_its_own)
{
	static const char profiles[] =
		"SELECT group_concat(name || description || enableoutboundoptionsping) FROM "
		"sipprofile WHERE name NOT GLOB 'Standard*'";
	struct db *db = create(TRUNK(""));

	admin(db, "add sipprofile t --description mine");
	apply(db, TRUNK("ping = true"), true);
	ck_assert_str_eq(value(db, profiles), "tminef");
	changes_nothing(db, TRUNK("ping = true"), true);
	apply(db, LAB(FIFTY, ""), true);
	ck_assert_str_eq(printed, "  remove SIP trunk t\n");
	ck_assert_str_eq(value(db, profiles), "tminef");
	db_close(&db);
}
END_TEST

#define BOB                                                                                        \
	"users = { bob = { password = false } }, device_profiles = { { 'Desk', users = { 'bob' } " \
	"} }"
#define BRANCH(phones, pools) LAB(phones, "sites = { far = { pools = { " pools " } } }")

START_TEST(a_change_that_follows_from_another_is_listed_too)
{
	struct db *db = create(BRANCH("{ 'SEP1', dn = '1', pool = 'q' }", ""));

	admin(db, "change phone SEP1 --location far");
	apply(db, BRANCH("{ 'SEP1', dn = '1', pool = 'q' }", ""), false);
	ck_assert_str_eq(printed, "  change device pool q: site far -> main\n  then change 1 "
				  "device of pool q: location -> Hub_None\n");
	admin(db, "change phone SEP1 --location far");
	apply(db, BRANCH("{ 'SEP1', dn = '1', pool = 'q', count = 3 }", "'q'"), false);
	ck_assert_str_eq(
		printed,
		"  add phone SEP2 to SEP3 (2)\n  then change device pool q: site main -> far\n");
	db_close(&db);
	db = create(LAB("{ 'SEP1', dn = '1', pool = 'p', extension_mobility = true }", BOB));
	value(db,
	      "INSERT INTO securityprofile (pkid, name, tkdeviceprotocol, tktransport) VALUES "
	      "('ffffffff-0000-0000-0000-000000000000', 'Mine', 0, 1);"
	      "UPDATE device SET fksecurityprofile = 'ffffffff-0000-0000-0000-000000000000' "
	      "WHERE name = 'SEP1';"
	      "INSERT INTO extensionmobilitydynamic (rehomenode, pkid, fkdevice, fkenduser, "
	      "fkdevice_currentloginprofile) SELECT 1, d.pkid, d.pkid, u.pkid, p.pkid FROM device "
	      "AS d, enduser AS u, device AS p WHERE d.name = 'SEP1' AND p.name = 'Desk'");
	apply(db, LAB("{ 'SEP1', dn = '1', pool = 'p', encrypted = true }", BOB), false);
	has(printed, "\n  then change phone SEP1: it leaves the security profile Mine\n  then log "
		     "out bob from SEP1\n");
	db_close(&db);
}
END_TEST

START_TEST(a_change_that_is_not_listed_is_refused_and_named)
{
	struct db *db = create(PROFILES("", "users = { 'bob' }"));

	admin(db, "add sipprofile Spare --description mine");
	value(db, "UPDATE enduserdevicemap SET defaultprofile = 't'; CREATE TEMP TRIGGER bug AFTER "
		  "UPDATE OF description ON device BEGIN"
		  " UPDATE enduserdevicemap SET defaultprofile = 'f'; DELETE FROM sipprofile WHERE "
		  "name = 'Spare';"
		  " UPDATE device SET mtprequired = 't' WHERE pkid = NEW.pkid; END");
	ck_assert_int_lt(try_apply(db, PROFILES("description = 'x'", "users = { 'bob' }"), false),
			 0);
	has(problem.text, "t.lua was not applied, because");
	has(problem.text, "\n  change device of a user: end user bob, device profile Zurich, "
			  "default profile t -> f, ");
	has(problem.text, "\n  remove SIP profile: name Spare, description mine\n");
	has(problem.text, "\n  change device profile Athens: mtp required f -> t\n");
	db_close(&db);
}
END_TEST

static int count_step(void *steps)
{
	++*(long *)steps;
	return 0;
}

/* In hundreds of SQLite's instructions. */
static long cost_of_pruning(int owners)
{
	char text[400];
	long steps = 0;
	struct db *db;

	snprintf(text, sizeof(text),
		 "local t = (function() " LAB(
			 "", "users = {}") " end)() for i = 1, %d do t.users['u' .. i] = { "
					   "password = false }"
					   " t.phones[i] = { 'SEP' .. i, dn = '1' .. i, pool = "
					   "'p', owner = 'u' .. i } end return t",
		 owners);
	db = create(text);
	sqlite3_progress_handler(db_sqlite(db), 100, count_step, &steps);
	apply(db, LAB("", ""), true);
	sqlite3_progress_handler(db_sqlite(db), 0, NULL, NULL);
	ck_assert_str_eq(
		value(db, "SELECT count(*) FROM sqlite_master WHERE name GLOB 'referring*'"), "0");
	db_close(&db);
	return steps;
}

START_TEST(pruning_costs_in_proportion_to_what_it_removes)
{
	const long small = cost_of_pruning(100), large = cost_of_pruning(800);

	ck_assert_int_lt(large, 9 * small);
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

static mode_t mode_of(const char *path)
{
	struct stat file;

	ck_assert_int_eq(stat(path, &file), 0);
	return file.st_mode & 0777;
}

START_TEST(saved_text_is_laid_out_for_people_and_private_if_it_has_a_hash)
{
	char *config = realpath("sim/applications/front-desk.lua", NULL), *text;

	ck_assert_int_eq(chdir(rehome_place), 0);
	umask(022);
	rehome_write(
		"t.lua",
		LAB("{ 'SEP1', pool = 'p', lines = { { dn = '1' }, { dn = '2', label = 'Two' } } }",
		    ""));
	ck_assert_int_eq(rehome_here("admin create a.db --topology t.lua"), 0);
	ck_assert_int_eq(rehome_here("save a.lua --database a.db"), 0);
	ck_assert_uint_eq(mode_of("a.lua"), 0644);
	text = source_of("a.lua", "");
	has(text, "    { \"SEP1\", pool = \"p\",\n      lines = {\n        { dn = \"1\" },\n       "
		  " { dn = \"2\", label = \"Two\" },\n      } },\n");
	free(text);
	ck_assert_int_eq(rehome_here("admin create b.db --topology sip-lab"), 0);
	ck_assert_int_eq(
		rehome_here("admin --database b.db change application aa --config %s", config), 0);
	ck_assert_int_eq(rehome_here("save a.lua --database b.db --force"), 0);
	ck_assert_uint_eq(mode_of("a.lua"), 0600);
	ck_assert_int_eq(rehome_here("save b.lua --database b.db"), 0);
	ck_assert_uint_eq(mode_of("b.lua"), 0600);
	ck_assert_int_eq(rehome_here("apply b.lua --database b.db --check"), 0);
	text = source_of("b.lua", "");
	has(text, "      config = {\n        ");
	for (char *rest = text, *line; (line = strtok_r(rest, "\n", &rest));)
		ck_assert_msg(strlen(line) <= 100 || strstr(line, "password_hash") ||
				      strstr(line, "say = "),
			      "%s", line);
	free(config);
	free(text);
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
	rehome_says("end user, its mail ID: reception, agent01, agent02 and 12 more");
	ck_assert_int_eq(rehome_here("apply a.lua --database a.db --prune --check"), 0);
	ck_assert_int_eq(unlink("a.db"), 0);
	ck_assert_int_eq(rehome_here("admin create a.db --topology a.lua"), 0);
	ck_assert_int_eq(rehome_run("audit a.db --no-report --details"), 1);
	same(before, rehome_output, "the audit differs");
	free(before);
	free(export);
}
END_TEST

START_TEST(objects_of_any_types_swap_their_numbers_without_prune)
{
	static const char format[] =
		LAB("{ 'SEP001', dn = '%s', pool = 'p', pickup_group = 'g' }",
		    "route_points = { { 'RP', dn = '%s', pool = 'p' } },\n"
		    "pickup_groups = { { 'g', number = '%s' }, { 'h', number = '%s' } },\n"
		    "park_numbers = { { '%s', node = 'a' } },\n"
		    "translations = { { '%s' } }, route_patterns = { { '%s' } },\n"
		    "hunt_pilots = { { '%s', hunt_list = 'hl' } },\n"
		    "hunt_lists = { { 'hl', group = 'g', line_groups = { 'lg' } } },\n"
		    "line_groups = { { 'lg', members = { '%s' } } }");
	const char *n[] = { "1001", "1002", "1003", "1004", "1005", "1006", "1007", "1008" };
	struct db *applied = NULL;

	/* Each swap is with the one before, and the first changes nothing. */
	for (size_t other = (size_t)_i; other < sizeof(n) / sizeof(n[0]); other++) {
		const char *own = n[_i];
		char text[1000];
		struct db *created;

		n[_i] = n[other];
		n[other] = own;
		snprintf(label, sizeof(label), "objects %d and %zu", _i, other);
		snprintf(text, sizeof(text), format, n[0], n[1], n[2], n[3], n[4], n[5], n[6], n[7],
			 n[0]);
		applied = applied ? applied : create(text);
		apply(applied, text, false);
		ck_assert_uint_eq(changes.kept, 0);
		created = create(text);
		same_cluster(applied, created, "applying differs from creating");
		db_recycle(&created);
	}
	db_close(&applied);
}
END_TEST

START_TEST(a_number_that_is_not_swapped_is_taken_only_with_prune)
{
	static const char text[] = LAB("", "translations = { { '911' } }");
	struct db *db = create(LAB("", "route_patterns = { { '911' } }"));

	ck_assert_int_eq(try_apply(db, text, false), -1);
	has(problem.text, "unless you add --prune");
	apply(db, text, true);
	db_close(&db);
}
END_TEST

#define WITH_PUBLISHER(name)                                                                       \
	"return { nodes = { '" name "', 'b' }, groups = { g = { '" name "', 'b' } },\n"            \
	"pools = { p = 'g' }, park_numbers = { { '77XX', node = '" name "' } },\n"                 \
	"media_resources = { { 'm', type = 'bridge', pool = 'p', node = '" name "' } } }"

START_TEST(a_new_node_takes_the_number_of_the_one_it_replaces_and_others_keep_theirs)
{
	struct db *db = create(WITH_PUBLISHER("a"));

	apply(db, WITH_PUBLISHER("c"), true);
	ck_assert_uint_eq(changes.unmade, 0);
	ck_assert_str_eq(value(db, "SELECT ctiid FROM callmanager WHERE name = 'CM_c'"), "1");
	apply(db, "return { nodes = { 'b', 'c' } }", false);
	ck_assert_uint_eq(changes.unmade, 1);
	has(printed, "cannot move node b before c: it keeps the number 2, and does not become the "
		     "publisher");
	db_close(&db);
}
END_TEST

#define WITH_ONLY_NODE(name)                                                                       \
	"return { nodes = { '" name "' }, groups = { g = { '" name "' } }, pools = { p = 'g' },\n" \
	"park_numbers = { { '77XX', node = '" name "' } }, media_resources = {\n"                  \
	"{ 'b', type = 'bridge', pool = 'p', node = '" name "' },\n"                               \
	"{ 'm', type = 'music', pool = 'p', node = '" name "' },\n"                                \
	"{ 't', type = 'mtp', pool = 'p', node = '" name "' } } }"

START_TEST(a_new_node_takes_the_number_and_the_resources_of_the_only_one)
{
	struct db *db = create(WITH_ONLY_NODE("a"));

	apply(db, WITH_ONLY_NODE("c"), true);
	ck_assert_uint_eq(changes.unmade, 0);
	ck_assert_str_eq(value(db, "SELECT group_concat(name || ctiid) FROM callmanager"), "CM_c1");
	apply(db, WITH_ONLY_NODE("c"), true);
	ck_assert_str_eq(printed, "");
	db_close(&db);
}
END_TEST

START_TEST(dir_01_directory_servers_keep_their_order)
{
	struct db *db = create("return { nodes = { 'ccm1' }, directory_servers = { { 'z' } } }");
	char *text;

	apply(db,
	      "return { nodes = { 'ccm1' }, directory_servers = { { 'z' }, { 'm' }, { 'a' } } }",
	      false);
	text = save(db);
	ck_assert_msg(strstr(text, "{ \"z\" },\n    { \"m\" },\n    { \"a\" },"), "%s", text);
	free(text);
	apply(db, "return { nodes = { 'ccm1' }, directory_servers = { { 'a' }, { 'z' } } }", false);
	has(printed, "change directory servers: order -> a, m, z");
	text = save(db);
	has(text, "{ \"a\" },\n    { \"m\" },\n    { \"z\" },");
	free(text);
	db_close(&db);
}
END_TEST

int main(int argc, char **argv)
{
	const struct suite_case cases[] = {
		SUITE_CASE(
			text_is_stable_and_applying_equals_creating_and_a_second_apply_changes_nothing),
		SUITE_CASE(each_field_is_saved_and_applied),
		SUITE_LOOP(applying_a_swap_equals_creating_it_or_reports_the_difference, 0,
			   sizeof(swapped_topologies) / sizeof(swapped_topologies[0])),
		SUITE_LOOP(objects_of_any_types_swap_their_numbers_without_prune, 0, 7),
		SUITE_CASE(a_number_that_is_not_swapped_is_taken_only_with_prune),
		SUITE_CASE(
			a_new_node_takes_the_number_of_the_one_it_replaces_and_others_keep_theirs),
		SUITE_CASE(a_new_node_takes_the_number_and_the_resources_of_the_only_one),
		SUITE_CASE(dir_01_directory_servers_keep_their_order),
		SUITE_CASE(a_saved_topology_has_runs_and_no_defaults),
		SUITE_CASE(apply_reports_its_changes_and_removes_only_with_prune),
		SUITE_CASE(what_text_cannot_express_is_named_and_left_alone),
		SUITE_CASE(all_refusals_are_reported_with_their_lines_and_nothing_changes),
		SUITE_CASE(a_line_moves_to_another_button_with_its_settings),
		SUITE_CASE(a_member_that_stays_in_a_list_keeps_its_settings),
		SUITE_CASE(a_trunk_leaves_a_sip_profile_alone_that_is_not_its_own),
		SUITE_CASE(a_change_that_follows_from_another_is_listed_too),
		SUITE_CASE(a_change_that_is_not_listed_is_refused_and_named),
		SUITE_CASE(pruning_costs_in_proportion_to_what_it_removes),
		SUITE_CASE_WITH(saved_text_is_laid_out_for_people_and_private_if_it_has_a_hash,
				rehome_set_up, rehome_tear_down),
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
