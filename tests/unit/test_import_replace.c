/* What a later export removes from a database, what it keeps, and when it is refused. */
#include "common/base/prng.h"
#include "sim/admin/admin.h"
#include "sim/admin/bat/bat.h"
#include "sim/admin/node.h"
#include "sim/base/json_text.h"
#include "tests/lib/bat_fixture.h"
#include "tests/lib/suite.h"

#include <stdlib.h>
#include <string.h>

#define SELECTS(sql, rows) ck_assert_str_eq(bat_query(sql), rows)
#define COUNT(array)	   (sizeof(array) / sizeof((array)[0]))

static void set_up(void)
{
	bat_set_up();
	bat_mode = 0;
}

/* ---- random pairs of exports --------------------------------------------------------- */

#define OBJECTS	    4 /* of a type, at most */
#define MEMBERS_MAX 3

/* In a row, %d is the object's number, and {x} that of a random object of the type x. A list has as
 * many columns as its longest row needs. Types share names and numbers, so that these move. */
static const struct type {
	char letter;
	const char *file, *heading, *row;
	const char *list_heading, *member; /* or NULL */
	const char *excludes;		   /* the types that can have the same name */
	bool needed;			   /* it has an object, and each list has a member */
} types[] = {
	{ 'n', "callmanager", "SERVER,CALLMANAGER NAME", "n%d,CM_n%d", .needed = true },
	{ 'g', "callmanagergroup", "NAME", "G%d", "CALLMANAGER %d", "CM_n%d n", .needed = true },
	{ 'o', "location", "NAME", "O%d", .needed = true },
	{ 's', "srst", "NAME,IP ADDRESS 1", "S%d,127.0.1.{n}", .needed = true },
	{ 'p', "partition", "NAME,TIME SCHEDULE", "P%d,", .needed = true },
	{ 'c', "css", "NAME", "C%d", "PARTITION %d", "P%d p", .needed = true },
	{ 'f', "sipprofile", "NAME,ENABLE OPTIONS PING", "F%d,t", .needed = true },
	{ 'a', "localroutegroup", "NAME", "A%d", .needed = true },
	{ 'r', "routegroup", "NAME", "R%d", "DEVICE NAME %d", "T%d t", .needed = true },
	{ 'm', "mediaresourcegroup", "NAME", "M%d", "DEVICE %d", "CFB%d b", .needed = true },
	{ 'M', "mediaresourcegrouplist", "NAME", "ML%d", "MEDIA RESOURCE GROUP %d", "M%d m",
	  .needed = true },
	{ 'b', "conferencebridge", "NAME,SERVER,DEVICE POOL", "CFB%d,n{n},D{d}", .needed = true },
	{ 'd', "devicepool",
	  "NAME,GROUP,LOCATION,SRST,MEDIA RESOURCE GROUP LIST,LOCAL ROUTE GROUP 1,ROUTE GROUP 1",
	  "D%d,G{g},O{o},S{s},ML{M},A{a},R{r}", .needed = true },
	{ 't', "trunk",
	  "NAME,DEVICE POOL,SIP PROFILE,CSS,LOCATION,PREFIX DN,SIG DIGITS,RUN ON EVERY "
	  "NODE,ADDRESS 1,PORT 1",
	  "T%d,D{d},F{f},C{c},O{o},,4,t,127.0.2.{g},5060", .needed = true },
	{ 'w', "gateway", "DEVICE NAME,PROTOCOL,DEVICE POOL,CALLMANAGER GROUP", "T%d,H.323,D{d},",
	  .excludes = "t" },
	{ 'W', "gateway", "DEVICE NAME,PROTOCOL,DEVICE POOL,CALLMANAGER GROUP",
	  "S0/DS1-%d@gw,MGCP,D{d},G{g}", .excludes = "" },
	{ 'l', "routelist", "NAME,GROUP", "L%d,G{g}", "ROUTE GROUP %d", "R%d r", .needed = true },
	{ 'k', "callpickupgroup", "CPG NAME,CPG NUMBER,PARTITION", "K%d,7%d,P{p}", .needed = true },
	{ 'u', "enduser", "USER ID,LAST NAME", "u%d,N{n}", "DEVICE NAME %d", "E%d e",
	  .excludes = "" },
	{ 'U', "appuser", "NAME", "u%d", "DEVICE NAME %d", "E%d e", .excludes = "u" },
	{ 'i', "directorynumber", "DN,PARTITION,LINE CSS,PICKUP GROUP", "1%d,,C{c},K{k}",
	  .needed = true },
	{ 'e', "phone", "DEVICE NAME,DEVICE POOL,DEVICE TYPE,CSS,OWNER", "E%d,D{d},7970,C{c},u{u}",
	  "DN %d", "1%d i", .excludes = "" },
	{ 'q', "ctiroutepoint", "DEVICE NAME,DEVICE POOL,DN 1,PARTITION 1", "E%d,D{d},2%d,P{p}",
	  .excludes = "e" },
	{ 'v', "voicemailport", "PORT NAME,DEVICE POOL,DN 1", "V%d,D{d},3%d", .excludes = "" },
	{ 'V', "voicemailpilot", "DIRECTORY NUMBER,CSS", "3%d,C{c}", .excludes = "" },
	{ 'x', "deviceprofile", "DEVICE PROFILE NAME", "X%d", "DN %d", "1%d i", .excludes = "" },
	{ 'y', "linegroup", "NAME", "Y%d", "DN %d", "1%d i", .needed = true },
	{ 'h', "huntlist", "NAME,GROUP", "H%d,G{g}", "LINE GROUP %d", "Y%d y", .needed = true },
	{ 'j', "huntpilot", "HUNT PILOT,PARTITION,HUNT LIST 1", "1%d,,H{h}", .excludes = "i" },
	{ 'R', "routepattern", "ROUTE PATTERN,PARTITION,GATEWAY/ROUTE LIST", "2%d,P{p},L{l}",
	  .excludes = "q" },
	{ '@', "routepattern", "ROUTE PATTERN,PARTITION,GATEWAY/ROUTE LIST", "%d.@,P{p},T{t}",
	  .excludes = "" },
	{ 'T', "translationpattern", "PATTERN,PARTITION,CSS,CALLED PARTY TRANSFORM MASK",
	  "2%d,P{p},C{c},1{i}", .excludes = "qR" },
	{ 'K', "callpark", "NUMBER,PARTITION,CALLMANAGER", "8%dX,P{p},CM_n{n}", .excludes = "" },
	{ 'z', "ldapauthentication", "AUTHENTICATE END USERS,HOST NAME 1", "t,ldap%d",
	  .excludes = "d" },
	{ 'S', "ipphoneservice", "SERVICE NAME,SERVICE URL,ENTERPRISE SUBSCRIPTION",
	  "EM%d,http://n{n}:8080/emapp/EMAppServlet,t", .excludes = "" },
	{ 'P', "serviceparameter", "SERVER,PARAM NAME,PARAM VALUE",
	  "n%d,StationKeepaliveInterval,4{g}", .excludes = "" },
};

struct export
{
	struct prng dice;
	unsigned has[128]; /* by letter: a bit for each object */
	FILE *out;
};

static int roll(struct export *x, unsigned n)
{
	return (int)prng_below(&x->dice, n);
}

/* Another object than those in `taken`, or 9, which never exists. */
static int pick(struct export *x, char letter, unsigned taken)
{
	const unsigned choices = x->has[(int)letter] & ~taken;
	int n = 9;

	while (choices && !(choices >> n & 1))
		n = roll(x, OBJECTS);
	return n;
}

static void put_cells(struct export *x, const char *row, int number)
{
	for (const char *c = row; *c; c++)
		if (*c == '%' || *c == '{') {
			fprintf(x->out, "%d", *c == '%' ? number : pick(x, c[1], 0));
			c += *c == '%' ? 1 : 2;
		} else {
			fputc(*c, x->out);
		}
}

static void put_members(struct export *x, const struct type *t, int width)
{
	char member[20];
	unsigned taken = 0;

	snprintf(member, sizeof(member), ",%.*s", (int)strcspn(t->member, " "), t->member);
	for (int n = width ? 1 + roll(x, (unsigned)width) : 0; n; n--) {
		const int number = pick(x, t->member[strlen(t->member) - 1], taken);

		taken |= 1u << number;
		if (number < OBJECTS)
			put_cells(x, member, number);
	}
}

static void put_file(struct export *x, const struct type *t)
{
	const int width = t->member ? t->needed + roll(x, MEMBERS_MAX) : 0;

	fprintf(x->out, "#%s.csv\n%s", t->file, t->heading);
	/* As in CUCM, a list without members has a column with the number 0. */
	for (int i = t->member && !width ? 0 : 1; i <= width; i++) {
		fputc(',', x->out);
		put_cells(x, t->list_heading, i);
	}
	for (int i = 0; i < OBJECTS; i++)
		if (x->has[(int)t->letter] >> i & 1) {
			fputc('\n', x->out);
			put_cells(x, t->row, i);
			if (t->member)
				put_members(x, t, width);
		}
	fputc('\n', x->out);
}

/* Both exports have the pool D0, which shows that they are of one cluster. */
static char *random_export(uint64_t seed)
{
	struct export x = { 0 };
	char *text;
	size_t size;

	prng_key(&x.dice, seed, "", "export");
	x.out = open_memstream(&text, &size);
	for (const struct type *t = types; t < types + COUNT(types); t++) {
		unsigned *has = &x.has[(int)t->letter];

		*has = (unsigned)roll(&x, 1u << OBJECTS);
		if (t->needed)
			*has |= 1u << (t->letter == 'd' ? 0 : roll(&x, OBJECTS));
		else if (!roll(&x, 4))
			*has = 0;
		for (const char *other = t->excludes; other && *other; other++)
			*has &= ~x.has[(int)*other];
	}
	for (const struct type *t = types; t < types + COUNT(types); t++)
		if (x.has[(int)t->letter] || strchr("euUPqw", t->letter) || roll(&x, 2))
			put_file(&x, t);
	fclose(x.out);
	return text;
}

/* A node keeps its number, and a list its gaps. */
static int put_object(void *lines, const struct admin_kind *kind, const char *const *values)
{
	char text[2000];
	int n = snprintf(text, sizeof(text), "%s", kind->name);

	for (size_t i = 0; kind->columns[i].name; i++)
		if (values[i] && strcmp(kind->columns[i].name, "ctiid") != 0)
			n += snprintf(text + n, sizeof(text) - (size_t)n, " %s=%s",
				      kind->columns[i].name, values[i]);
	return json_object_set_new(lines, text, json_true());
}

/* The objects and notes of the database, as a set of lines. */
static json_t *contents(void)
{
	json_t *lines = json_object();
	const struct admin_kind *kind;
	struct admin admin;

	admin_open(&admin, bat_db);
	ck_assert_int_eq(admin_parameter_table(bat_db, &bat_error), 0);
	for (size_t i = 0; (kind = admin_kind_at(i)); i++)
		if (!strstr(kind->name, "key") && strcmp(kind->name, "usercert") != 0)
			ck_assert_msg(!admin_list_objects(&admin, kind, NULL, put_object, lines,
							  &bat_error),
				      "%s", bat_error.text);
	admin_close(&admin);
	json_object_set_new(
		lines,
		bat_query("SELECT 'notes', * FROM rehomeunchecked WHERE kind <> 'setting'"
			  " UNION SELECT '', *, '', '' FROM rehomeplaceholder"),
		json_true());
	return lines;
}

static void check_includes(json_t *all, json_t *part, const char *what)
{
	for (void *i = json_object_iter(part); i; i = json_object_iter_next(part, i))
		ck_assert_msg(json_object_get(all, json_object_iter_key(i)), "%s: %.900s", what,
			      json_object_iter_key(i));
}

START_TEST(an_export_gives_the_same_database_whatever_was_imported_before)
{
	char *first = random_export(2 * (uint64_t)_i),
	     *second = random_export(2 * (uint64_t)_i + 1);
	json_t *updated, *fresh;

	ck_assert_msg(bat_try(second) == 0, "%s", bat_error.text);
	fresh = contents();
	bat_tear_down();
	set_up();
	ck_assert_msg(bat_try(first) == 0, "%s", bat_error.text);
	ck_assert_msg(bat_try(second) == 0, "%s", bat_error.text);
	ck_assert_uint_gt(json_array_size(json_object_get(bat_summary, "removed")), 0);
	updated = contents();
	check_includes(fresh, updated, "left over");
	check_includes(updated, fresh, "missing");
	ck_assert_str_eq(bat_query("PRAGMA foreign_key_check"), "");
	ck_assert_msg(bat_try(second) == 0, "again: %s", bat_error.text);
	ck_assert(json_is_false(json_object_get(bat_summary, "modified")));
	json_decref(updated);
	json_decref(fresh);
	free(first);
	free(second);
}
END_TEST

/* ---- examples ------------------------------------------------------------------------ */

#define CLUSTER                                                                                    \
	"#callmanager.csv\nSERVER,CALLMANAGER NAME\nsub,CM_sub\n"                                  \
	"#callmanagergroup.csv\nNAME,CALLMANAGER 1\nG,CM_sub\n"
#define POOLS(rows) "#devicepool.csv\nNAME,GROUP\nP,G\n" rows
#define PHONES(rows)                                                                               \
	"#phone.csv\nDevice Name,Device Pool,Device Type,DN 1,CSS\nSEP1,P,7960,1001,All\n" rows
#define PATTERNS(rows) "#routepattern.csv\nROUTE PATTERN,BLOCK,GATEWAY/ROUTE LIST\n112,t,\n" rows
#define SPACES	       "#css.csv\nNAME\nAll\n"
#define USERS	       "#enduser.csv\nUSER ID,LAST NAME\nann,A\n"
#define DEVICES	       CLUSTER POOLS("Q,G\n") PHONES("SEP2,Q,7960,1002,\n")
#define OLD	       DEVICES SPACES USERS PATTERNS("911,t,\n")
#define NEW	       CLUSTER POOLS("") PHONES("") SPACES USERS PATTERNS("")
#define NAMES                                                                                      \
	"SELECT name FROM device UNION SELECT dnorpattern FROM numplan UNION SELECT name FROM"     \
	" devicepool WHERE name <> 'Default'"

static void administer(const char *line)
{
	struct sim_error err;

	ck_assert_msg(sim_admin_line(bat_db, line, &err) == 0, "%s", err.text);
}

static void check_reported(const char *section, const char *expected)
{
	char *text = json_dumps(json_object_get(bat_summary, section), JSON_COMPACT);

	for (char *quote = text; (quote = strchr(quote, '"'));)
		*quote = '\'';
	ck_assert_str_eq(text, expected);
	free(text);
}

START_TEST(a_complete_export_says_what_it_removes)
{
	bat_import(OLD);
	bat_import(NEW);
	SELECTS(NAMES, "1001 112 P SEP1");
	check_reported("removed", "[{'kind':'routepattern','names':['911']},"
				  "{'kind':'phone','names':['SEP2']},"
				  "{'kind':'number','names':['1002']},"
				  "{'kind':'devicepool','names':['Q']}]");
}
END_TEST

START_TEST(what_was_added_in_rehome_stays_with_what_it_uses)
{
	bat_import(OLD);
	administer("add port Lab --pool Q");
	administer("add application ivr");
	administer("change parameter enterprise 'Enable Dependency Records' --value True");
	bat_import(NEW);
	SELECTS(NAMES, "1001 112 Lab P Q SEP1");
	check_reported("kept", "[{'kind':'port','names':['Lab']},"
			       "{'kind':'devicepool','names':['Q']}]");
	bat_mode = BAT_REPLACE;
	bat_import(NEW);
	SELECTS(NAMES, "1001 112 P SEP1");
	SELECTS("SELECT name FROM rehomeapplication UNION ALL SELECT paramvalue FROM processconfig",
		"ivr True");
}
END_TEST

static const struct {
	const char *input, *says;
} ambiguous[] = {
	{ PATTERNS(""), "'911', which the input lacks, but the input is not a complete export" },
	{ PHONES(""), "'SEP2'" },
	{ CLUSTER POOLS("Q,G\n") SPACES USERS PATTERNS(
		  "911,t,\n") "#phone.csv\nDevice Name,Device Pool\nSEP1,P\nSEP2,Q\n",
	  "no column DIRECTORY NUMBER 1" },
	{ DEVICES SPACES PATTERNS("911,t,\n"), "'ann', which the input lacks, but its file seems" },
	{ DEVICES USERS PATTERNS("911,t,\n"), "'All', which the input lacks, but its file seems" },
	{ DEVICES SPACES USERS "#header.txt\nTime : now\nFile : phone\n", "its file seems" },
	{ DEVICES SPACES USERS "#header.txt\nFile : routepattern\n", "its file seems" },
	{ DEVICES SPACES USERS "#routepattern.csv\n\n", "its file seems" },
	{ DEVICES SPACES PATTERNS("911,t,\n") "#enduser.csv\n\n", "its file seems" },
	{ DEVICES SPACES USERS "#routepattern.csv\nROUTE PATTERN,DESCRIPTION\n112,X\n",
	  "only some of the columns" },
	{ DEVICES SPACES USERS PATTERNS("9,1,1,t,\n"), "could not be read" },
	{ DEVICES SPACES PATTERNS("911,t,\n") "#enduser.csv\nWho,What\nann,A\n",
	  "could not be read" },
	{ "#callmanager.csv\nSERVER,NAME\neast,CM_east\n#group.csv\nNAME,MEMBER 1\nE,CM_east\n"
	  "#devicepool.csv\nNAME,GROUP\nE,E\n#phone.csv\nDevice Name,Device Pool\nSEP7,E\n",
	  "another cluster or site" },
};

START_TEST(ambiguous_input_is_refused_until_an_option_decides)
{
	bat_import(OLD);
	bat_skips = true;
	ck_assert_int_eq(bat_try(ambiguous[_i].input), DB_EINPUT);
	ck_assert_msg(strstr(bat_error.text, ambiguous[_i].says) &&
			      strstr(bat_error.text, "--replace") &&
			      strstr(bat_error.text, "--merge"),
		      "%s", bat_error.text);
	bat_mode = BAT_MERGE;
	bat_import(ambiguous[_i].input);
	check_reported("removed", "[]");
	bat_mode = BAT_REPLACE;
	ck_assert_msg(bat_try(ambiguous[_i].input) == 0, "%s", bat_error.text);
	ck_assert_uint_gt(json_array_size(json_object_get(bat_summary, "removed")), 0);
}
END_TEST

START_TEST(insert_files_and_invalid_rows_remove_nothing)
{
	bat_import(OLD);
	bat_import("#new.txt\nMAC ADDRESS,DEVICE POOL,DIRECTORY NUMBER 1\n0000000000A1,P,1003\n");
	bat_import("#phone.csv\nDevice Name,Device Pool\nSEP0000000000A1,P\nSEP4,P\n");
	SELECTS(NAMES, "1001 1002 1003 112 911 P Q SEP0000000000A1 SEP1 SEP2 SEP4");
	bat_skips = true;
	bat_import(DEVICES SPACES USERS PATTERNS("911,maybe,\n"));
	SELECTS(NAMES, "1001 1002 112 911 P Q SEP1 SEP2");
}
END_TEST

#define LINES "SELECT count(*) FROM devicenumplanmap"

static void check_refused(const char *input, const char *says)
{
	ck_assert_int_eq(bat_try(input), DB_EINPUT);
	ck_assert_msg(strstr(bat_error.text, says), "%s", bat_error.text);
}

/* As after an import by an earlier release. */
START_TEST(objects_of_unknown_origin_need_an_option)
{
	bat_import(OLD);
	bat_query("DELETE FROM rehomeimported");
	ck_assert_int_eq(bat_try(PATTERNS("")), DB_EINPUT);
	ck_assert_int_eq(bat_try(NEW), DB_EINPUT);
	ck_assert_ptr_nonnull(strstr(bat_error.text, "may have been added in Rehome"));
	bat_import(OLD);
	bat_import(NEW);
	SELECTS(NAMES, "1001 112 P SEP1");
}
END_TEST

START_TEST(a_few_columns_of_stored_objects_are_an_update)
{
	bat_import(OLD);
	bat_import("#Book1.csv\nDevice Name,Device Pool\nSEP1,Q\n");
	bat_import("#Book1.csv\nROUTE PATTERN,GATEWAY/ROUTE LIST\n911,\n");
	SELECTS(NAMES, "1001 1002 112 911 P Q SEP1 SEP2");
	SELECTS("SELECT count(DISTINCT fkdevicepool) FROM device", "1");
	check_refused("#Book1.csv\nDevice Name,Device Pool\nSEP1,Q\nSEP3,Q\n",
		      "lacks 1 object. Use --merge");
	bat_mode = BAT_REPLACE;
	bat_import("#phone.csv\nDevice Name,Device Pool,CSS\nSEP1,P,\nSEP2,P,\n");
	SELECTS(LINES, "2");
}
END_TEST

START_TEST(an_unknown_name_does_not_replace_a_stored_value)
{
	bat_import(OLD
		   "#trunk.csv\nNAME,DEVICE POOL\nTRK,P\n#routegroup.csv\nNAME,DEVICE 1\nRG,TRK\n");
	bat_import("#Book1.csv\nDevice Name,Owner User ID\nSEP1,ann\n");
	bat_import("#Book1.csv\nROUTE PATTERN,GATEWAY/ROUTE LIST\n911,TRK\n");
	check_refused("#Book1.csv\nDevice Name,Owner User ID\nSEP1,anne\n",
		      "'anne' does not exist");
	check_refused("#Book1.csv\nDevice Name,CSS\nSEP1,Alll\n", "did you mean 'All'?");
	check_refused("#Book1.csv\nDevice Name,CSS\nSEP2,Other\n", "'Other' does not exist");
	check_refused("#Book1.csv\nDevice Name,Partition 1\nSEP2,Other\n",
		      "'Other' does not exist");
	check_refused("#Book1.csv\nROUTE PATTERN,GATEWAY/ROUTE LIST\n911,TRX\n",
		      "'TRX' does not exist");
	check_refused("#Book1.csv\nDevice Name,Location\nSEP2,Other\n", "'Other' does not exist");
	check_refused("#devicepool.csv\nNAME,LOCAL ROUTE GROUP 1,ROUTE GROUP 1\nP,Standard Local "
		      "Route Group,RX\n",
		      "'RX' does not exist");
	bat_import("#linegroup.csv\nNAME,DN 1\nLG,1001\n");
	check_refused("#linegroup.csv\nNAME,DN 1\nLG,1010\n", "'1010' does not exist");
	check_refused("#routegroup.csv\nNAME,DEVICE 1\nRG,TRX\n", "'TRX' does not exist");
	bat_import("#Book1.csv\nMAC ADDRESS,DEVICE POOL,CSS\n0000000000A1,P,Other\n");
}
END_TEST

START_TEST(an_update_file_is_recognized_or_told_what_to_be_called)
{
	const json_t *ignored;

	bat_import(OLD "#trunk.csv\nNAME,DEVICE POOL\nTRK,P\n");
	bat_import("#Book1.csv\nDEVICE NAME,DESTINATION ADDRESS 1\nTRK,127.0.0.9\n");
	SELECTS("SELECT address FROM siptrunkdestination", "127.0.0.9");
	bat_import("#Book1.csv\nDESTINATION ADDRESS 1,DEVICE NAME\n127.0.0.8,TRK\n");
	SELECTS("SELECT address FROM siptrunkdestination", "127.0.0.8");
	check_refused("#Book1.csv\nDEVICE NAME,DESCRIPTION\nTRK,x\n", "a file named trunk.csv");
	bat_import(USERS "#Book1.csv\nNAME,ROUTE PARTITION 1\nAll,X\n");
	ignored = json_object_get(bat_summary, "ignored_files");
	ck_assert_ptr_nonnull(
		strstr(sim_json_string(json_array_get(ignored, 0), "reason"), "css.csv"));
}
END_TEST

START_TEST(a_copy_of_a_file_is_named_and_cannot_be_skipped)
{
	bat_skips = true;
	check_refused("#routepattern - Copy.csv\nROUTE PATTERN,BLOCK\n911,t\n" OLD,
		      "of another file, 'routepattern - Copy.csv'");
}
END_TEST

int main(int argc, char **argv)
{
#define CASE(t) SUITE_CASE_WITH(t, set_up, bat_tear_down)
	struct suite_case cases[] = {
		CASE(an_export_gives_the_same_database_whatever_was_imported_before),
		CASE(ambiguous_input_is_refused_until_an_option_decides),
		CASE(a_complete_export_says_what_it_removes),
		CASE(what_was_added_in_rehome_stays_with_what_it_uses),
		CASE(insert_files_and_invalid_rows_remove_nothing),
		CASE(objects_of_unknown_origin_need_an_option),
		CASE(a_few_columns_of_stored_objects_are_an_update),
		CASE(an_unknown_name_does_not_replace_a_stored_value),
		CASE(an_update_file_is_recognized_or_told_what_to_be_called),
		CASE(a_copy_of_a_file_is_named_and_cannot_be_skipped),
	};

	cases[0].loop_to = 10;
	cases[1].loop_to = (int)COUNT(ambiguous);
	return suite_main(argc, argv, "unit/test_import_replace", cases, COUNT(cases));
}
