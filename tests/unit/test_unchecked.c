/* The rows of rehomeunchecked follow their objects, and the rules of the objects of version 6. */
#include "sim/admin/unchecked.h"

#include "tests/lib/db_admin.h"
#include "tests/lib/db_fixture.h"
#include "tests/lib/suite.h"

#include <string.h>

#define COUNT(array) (sizeof(array) / sizeof((array)[0]))

static void set_up(void)
{
	static const char *const lines[] = {
		"add partition Far",
		"add number 4001",
		"add number 4002/Far",
		"add gateway gw MGCP --pool Default",
		"add siptrunk T --pool Default",
		"add routegroup RG",
		"add localroutegroup Local",
		"add routelist RL G12",
		"add linegroup LG",
		"add huntlist HL G12",
		"add routepattern '\\+911/Far'",
		"add translation 0",
		"add partition Spare",
		"add srst R",
		"change devicepool Default --srst R",
	};

	db_fixture_up();
	for (size_t i = 0; i < COUNT(lines); i++)
		OK(db_admin(db, lines[i], &err));
}

static const struct step {
	const char *kind, *name, *partition, *line;
	const char *left; /* the row afterwards, as NAME/PARTITION, or "" */
} steps[] = {
	{ "routepattern", "+911", "Far", "change routepattern +911/Far --destination gw", "" },
	{ "routepattern", "+911", "Far", "change routepattern +911/Far --description x",
	  "+911/Far" },
	{ "routepattern", "+911", NULL, "change routepattern +911/Far --destination gw", "+911/" },
	{ "routepattern", "\\+911", "Far", "remove routepattern +911/Far", "" },
	{ "routepattern", "+911", "Far", "change routepattern +911/Far --dnorpattern 112",
	  "112/Far" },
	{ "translation", "0", NULL, "change translation 0 --calledpartytransformationmask 4001",
	  "" },
	{ "number", "4002", "Far", "change partition Far --name Near", "4002/Near" },
	{ "number", "4001", NULL, "remove number 4001", "" },
	{ "huntpilot", "7000", NULL, "add huntpilot 7000 HL", "" },
	{ "routegroup", "RG", NULL, "change routegroup RG --members gw", "" },
	{ "routegroup", "RG", NULL, "change routegroup RG --name New", "New/" },
	{ "routegroup", "RG", NULL, "remove routegroup RG", "" },
	{ "routelist", "RL", NULL, "change routelist RL --members Local", "" },
	{ "routelist", "RL", NULL, "change routelist RL --name New", "New/" },
	{ "linegroup", "LG", NULL, "change linegroup LG --members 4001", "" },
	{ "linegroup", "LG", NULL, "remove linegroup LG", "" },
	{ "huntlist", "HL", NULL, "change huntlist HL --members LG", "" },
	{ "siptrunk", "T", NULL, "change siptrunk T --destinations 127.0.0.90", "" },
	{ "siptrunk", "T", NULL, "remove siptrunk T", "" },
	{ "partition", "Spare", NULL, "remove partition Spare", "" },
};

START_TEST(a_row_is_renamed_with_its_object_and_ends_when_that_is_complete_or_gone)
{
	const struct step *s = &steps[_i];
	struct admin a;
	char left[100];

	admin_open(&a, db);
	OK(admin_unchecked_add(&a, s->kind, s->name, s->partition, "why", &err));
	OK(db_admin(db, s->line, &err));
	OK(admin_look(&a, "SELECT name || '/' || partition FROM rehomeunchecked", 0, NULL, left,
		      sizeof(left), &err));
	ck_assert_str_eq(left, s->left);
	admin_close(&a);
}
END_TEST

START_TEST(invalid_objects_are_refused)
{
	static const char *const lines[][2] = {
		{ "add gateway 'a b' MGCP --pool Default", "slashes and @" },
		{ "add gateway g SIP --pool Default", "valid choices: H.323, MGCP" },
		{ "change gateway gw --sigdigits 40", "0 to 32, or 99" },
		{ "add port a@b --pool Default", "is not allowed" },
		{ "add line gw 1 4001", "There is no device 'gw'" },
		{ "change routegroup Local --members gw", "There is no route group 'Local'" },
		{ "add poolroutegroup Default RG RG", "There is no local route group 'RG'" },
		{ "add poolroutegroup Default Local Local", "There is no route group 'Local'" },
		{ "add phone p --model 80 --pool Default", "not a phone that Rehome simulates" },
		{ "add voicemailpilot 7X", "up to 50 of the characters" },
		{ "add srst R", "already exists" },
		{ "remove srst R", "in use" },
		{ "change srst Disable --name Off", "cannot be renamed or removed" },
		{ "add location Hub_None", "already exists" },
		{ "change devicepool Default --connectionmonitorduration 2592001", "0 to 2592000" },
	};

	for (size_t i = 0; i < COUNT(lines); i++) {
		ck_assert_msg(db_admin(db, lines[i][0], &err) != 0, "accepted: %s", lines[i][0]);
		SAYS(lines[i][1]);
	}
}
END_TEST

int main(int argc, char **argv)
{
	const struct suite_case cases[] = {
		{ .name = "a_row_is_renamed_with_its_object_and_ends_when_that_is_complete_or_gone",
		  .test = a_row_is_renamed_with_its_object_and_ends_when_that_is_complete_or_gone,
		  .setup = set_up,
		  .teardown = db_fixture_down,
		  .loop_to = COUNT(steps) },
		SUITE_CASE_WITH(invalid_objects_are_refused, set_up, db_fixture_down),
	};

	return suite_main(argc, argv, "unit/test_unchecked", cases, COUNT(cases));
}
