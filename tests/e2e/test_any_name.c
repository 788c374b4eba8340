/* Names that contain every permitted character behave as plain names do. REHOME_TEST_SEEDS sets the
 * number of seeds. */
#include "tests/lib/audit.h"
#include "tests/lib/suite.h"

#include <stdlib.h>
#include <string.h>

#include "common/base/checked.h"
#include "common/base/prng.h"
#include "common/base/shell_text.h"
#include "sim/base/lua_text.h"

#define MARKS "!#$%&'()*+-.;<=>?@[]^_`{|}~"
#define ANY   MARKS " ,/:\"\\"

/* In a template, $ and a letter stand for one of these names, and $$ for $. */
static const struct {
	const char *letters, *characters;
} alphabets[] = {
	{ "abw", MARKS },	   /* nodes and a site */
	{ "i", MARKS ",\"\\" },	   /* an application */
	{ "PQ", MARKS " /:\"\\" }, /* partitions */
	{ "CDghpqu", ANY },	   /* search spaces, groups, pools and a user */
	{ "FGTR", "._-" },	   /* phones, a port and a route point */
	{ "W", "._-/@" },	   /* a gateway */
	{ "LH", "._- " },	   /* a line group and a hunt list */
};

static const char topology[] =
	"return { nodes = { '$a', '$b' }, groups = { ['$g'] = { '$a', '$b' }, ['$h'] = { '$b' } },"
	"pools = { ['$p'] = '$g', ['$q'] = '$h' }, partitions = { '$P', '$Q' },"
	"sites = { ['$w'] = { pools = { { '$q', srst = true } } } },"
	"search_spaces = { ['$C'] = { '$P', '$Q' }, ['$D'] = { '$Q' } },"
	"phones = { { '$F', dn = '1001', partition = '$P', css = '$C', pool = '$p', cfa = '4444' },"
	"  { '$G', dn = '2001', partition = '$Q', css = '$C', pool = '$q' } },"
	"ports = { { '$T', dn = '6001', pool = '$q' } },"
	"route_points = { { '$R', dn = '5000', partition = '$P', pool = '$p' } },"
	"line_groups = { { '$L', members = { '2001/$Q' } } },"
	"hunt_lists = { { '$H', group = '$h', line_groups = { '$L' } } },"
	"hunt_pilots = { { '7000', partition = '$P', hunt_list = '$H', cfna = '4445' } },"
	"gateways = { { '$W', protocol = 'MGCP', pool = '$p' } },"
	"translations = { { '112', partition = '$P', mask = '911', css = '$D' } },"
	"route_patterns = { { '911', partition = '$Q', gateway = '$W', urgent = true } },"
	"users = { ['$u'] = { application = true, password = 'x', devices = { '$T', '$R' },"
	"  groups = { 'Standard CTI Enabled' } } },"
	"apps = { ['$i'] = { user = '$u', ctimanagers = { '$a' } } },"
	"parameters = { ['Password Hash Memory'] = 8 } }";

static char names[128][64];

static void swap(char *a, char *b)
{
	const char c = *a;

	*a = *b;
	*b = c;
}

/* Each name has its letter and all its characters, in random order. Blanks and hyphens cause most
 * trouble at the ends, so they are often moved there. */
static void draw_name(struct prng *prng, char letter, const char *characters)
{
	char *name = names[(int)letter], *edge;
	const size_t length = (size_t)sprintf(name, "%c%s", letter, characters);
	const size_t end = prng_chance(prng, 1, 2) ? 0 : length - 1;

	for (size_t n = length; n > 1; n--)
		swap(&name[n - 1], &name[prng_below(prng, n)]);
	edge = strchr(name, prng_chance(prng, 2, 3) ? ' ' : '-');
	if (strchr("LH", letter)) /* these cannot have outer blanks */
		sprintf(name, "%c%s%c", letter, characters, letter);
	else if (edge)
		swap(edge, &name[end]);
}

/* The result is valid until the next call. Lua templates have ' for ". */
static const char *expand(const char *template, bool lua)
{
	static char *text;
	size_t size;
	FILE *out;

	free(text);
	out = checked_memstream(&text, &size);
	for (const char *c = template; *c; c++)
		if (*c != '$' || *++c == '$')
			fputc(lua && *c == '\'' ? '"' : *c, out);
		else if (lua)
			sim_lua_print(out, "$", names[(int)*c]);
		else
			fputs(SHELL_WORD(names[(int)*c]), out);
	fclose(out);
	return text;
}

static void shell(const char *script)
{
	rehome_script("rehome() { \"$program\" \"$@\"; }\n", script);
}

static void create(int seed)
{
	struct prng prng;

	prng_key(&prng, (uint64_t)seed, "names", "test");
	for (size_t i = 0; i < sizeof(alphabets) / sizeof(alphabets[0]); i++)
		for (const char *c = alphabets[i].letters; *c; c++)
			draw_name(&prng, *c, alphabets[i].characters);
	rehome_write("lab.lua", expand(topology, true));
	ck_assert_msg(!rehome_here("admin create lab.db --topology lab.lua"), "%.2000s",
		      rehome_output);
}

START_TEST(the_audit_its_scenarios_and_its_commands_work)
{
	/* As for plain names. A scenario fails until its finding is fixed. */
	static const struct {
		const char *kind;
		size_t devices;
		bool scenario;
	} expected[] = {
		{ "emergency-call-lost", 2, true },  { "forward-fails", 1, false },
		{ "group-of-one", 2, true },	     { "maintenance-outage", 2, false },
		{ "no-backup-ctimanager", 2, true }, { "no-failure-forward", 1, true },
	};
	json_t *result;

	create(_i);
	shell(expand("rehome audit --database lab.db --json --report out -j 1 "
		     "--maintenance=$a,$b --ctimanagers=$i=$a >audit.json || test $$? = 1",
		     false));
	result = json_load_file("audit.json", 0, NULL);
	ck_assert_uint_eq(audit_size(result, "findings"), 12);
	for (size_t i = 0; i < sizeof(expected) / sizeof(expected[0]); i++) {
		const json_t *finding = audit_element(result, "findings", "kind", expected[i].kind);

		ck_assert_uint_eq(audit_size(finding, "devices"), expected[i].devices);
		if (expected[i].scenario)
			ck_assert_msg(rehome_run("run --no-report %s",
						 audit_text(finding, "scenario")) == 1,
				      "%.2000s", rehome_output);
	}
	AUDIT_EACH (finding, result, "findings")
		AUDIT_EACH (command, finding, "commands") {
			const char *text = json_string_value(command);
			/* An audit that runs before the last fix fails. */
			const bool audits =
				!strncmp(text, "rehome audit ", strlen("rehome audit "));
			json_t *line = json_sprintf("%s%s", text, audits ? " || test $? = 1" : "");

			shell(json_string_value(line));
			json_decref(line);
		}
	AUDIT_EACH (finding, result, "findings")
		if (audit_is(finding, "kind", "group-of-one") ||
		    audit_is(finding, "kind", "no-failure-forward"))
			ck_assert_msg(
				!rehome_run("run --no-report %s", audit_text(finding, "scenario")),
				"%.2000s", rehome_output);
	json_decref(result);
}
END_TEST

START_TEST(why_and_the_checklist_know_each_name_and_suggest_commands_that_work)
{
	create(_i);
	shell(expand(
		"rehome up lab.db\n"
		"for name in $a $b $w $i $F $G $T $R $W; do\n"
		"  rehome why -- \"$$name\" | grep -F -- \"$$name\"\n"
		"done\n"
		"rehome why 911 | grep -F -- $W\n"
		"rehome kill -- $b:callmanager\n"
		"rehome why -- $b:callmanager | sed -n \"s/.*'\\(rehome start .*\\)'.$$/\\1/p\" "
		">undo\n"
		"test -s undo; . ./undo\n"
		"rehome kill app:$i\n"
		"rehome admin checklist -- $u | sed -n 's/.* is down; rehome /rehome /p' >undo\n"
		"test -s undo; . ./undo\n",
		false));
}
END_TEST

START_TEST(an_export_imports_to_the_same_objects)
{
	static const char *const kinds[] = {
		"location",    "node",	       "group",		  "srst",
		"devicepool",  "partition",    "searchspace",	  "number",
		"phone",       "port",	       "routepoint",	  "line",
		"linegroup",   "huntlist",     "huntpilot",	  "gateway",
		"translation", "routepattern", "applicationuser", "application",
	};

	create(_i);
	ck_assert_int_eq(rehome_here("admin create new.db"), 0);
	/* An import fills in these defaults, but a topology does not. */
	shell(expand("rehome admin --database lab.db change application --kind JTAPI -- $i\n"
		     "rehome admin --database lab.db change gateway --location Hub_None -- $W",
		     false));
	for (size_t i = 0; i < sizeof(kinds) / sizeof(kinds[0]); i++) {
		char *rows;

		ck_assert_int_eq(rehome_here("admin --database lab.db export %s", kinds[i]), 0);
		rehome_write("rows.csv", rows = checked_strdup(rehome_output));
		ck_assert_msg(!rehome_here("admin --database new.db import %s rows.csv --update",
					   kinds[i]) &&
				      !rehome_here("admin --database new.db export %s", kinds[i]) &&
				      !strcmp(rehome_output, rows),
			      "%.900s\n%.900s", rehome_output, rows);
		free(rows);
	}
}
END_TEST

#define SEEDS(t)                                                                                   \
	{                                                                                          \
		.name = #t, .test = (t), .setup = audit_set_up, .teardown = rehome_tear_down,      \
		.loop_from = 1, .loop_to = end                                                     \
	}

int main(int argc, char **argv)
{
	const char *given = getenv("REHOME_TEST_SEEDS");
	const int end = 1 + (given ? (int)strtol(given, NULL, 10) : 1);
	const struct suite_case cases[] = {
		SEEDS(the_audit_its_scenarios_and_its_commands_work),
		SEEDS(why_and_the_checklist_know_each_name_and_suggest_commands_that_work),
		SEEDS(an_export_imports_to_the_same_objects),
	};

	return suite_main(argc, argv, "e2e/test_any_name", cases, sizeof(cases) / sizeof(cases[0]));
}
