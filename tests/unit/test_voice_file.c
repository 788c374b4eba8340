/* The file of autoattendant and ivr: what it may say, and when somebody is there. */
#include "sim/apps/framework/kind.h"
#include "sim/apps/voice/file.h"
#include "tests/lib/suite.h"

#include <stdlib.h>
#include <string.h>

#define BEGIN "return { route_point = 'CTIRP_5000', ports = { 'CTIP_6001' }, "

static struct sim_memory *memory;
static struct sim_error err;

static void set_up(void)
{
	memory = sim_memory_new();
}

static void tear_down(void)
{
	sim_memory_free(&memory);
}

static const struct voice_file *parse(const char *kind, const char *text)
{
	struct sim_app_file file = { .name = "desk.lua", .text = text };

	return sim_app_settings(sim_app_kind(kind), memory, &file, &err);
}

static void says(const char *kind, const char *text, const char *what)
{
	ck_assert_ptr_null(parse(kind, text));
	ck_assert_msg(strstr(err.text, what) != NULL, "'%s' does not say '%s'", err.text, what);
}

static bool open_at(const struct voice_file *f, const char *when)
{
	ck_assert_int_ge(sim_app_clock_parse(when), 0);
	return voice_file_open(f, sim_app_clock_parse(when));
}

START_TEST(app_03_the_files_that_ship_can_be_read)
{
	static const char *const names[][2] = { { "autoattendant", "front-desk" },
						{ "ivr", "hotline" } };

	for (size_t i = 0; i < 2; i++) {
		char path[SIM_APP_PATH];
		char *text = sim_app_file_find(names[i][1], path, &err);

		ck_assert_msg(text != NULL, "%s", err.text);
		ck_assert_msg(parse(names[i][0], text) != NULL, "%s", err.text);
		free(text);
	}
}
END_TEST

START_TEST(app_03_business_hours_have_days_and_go_over_midnight)
{
	const struct voice_file *f =
		parse("autoattendant",
		      BEGIN "hours = { 'Mon-Fri 08:00-18:00', 'Sat 22:00-02:00' }, menus = { "
			    "welcome = { say = 'a' }, closed = { say = 'b' } } }");

	ck_assert_msg(f != NULL, "%s", err.text);
	ck_assert(open_at(f, "Mon 08:00"));
	ck_assert(open_at(f, "Fri 17:59"));
	ck_assert(!open_at(f, "Fri 18:00"));
	ck_assert(!open_at(f, "Mon 07:59"));
	ck_assert(!open_at(f, "Sat 12:00"));
	ck_assert(open_at(f, "Sat 23:00"));
	ck_assert(open_at(f, "Sun 01:59"));
	ck_assert(!open_at(f, "Sun 02:00"));
	ck_assert(!open_at(f, "Mon 01:00"));
}
END_TEST

START_TEST(app_03_without_hours_somebody_is_always_there)
{
	const struct voice_file *f =
		parse("autoattendant", BEGIN "menus = { welcome = { say = 'a' } } }");

	ck_assert_msg(f != NULL, "%s", err.text);
	ck_assert(open_at(f, "Sun 03:00"));
}
END_TEST

START_TEST(app_03_a_mistake_in_the_file_is_told_with_its_line)
{
	says("autoattendant", "return { ports = { 'P1' } }", "route_point has to name a device");
	says("autoattendant",
	     BEGIN "menus = {\n w = { say = 'a',\n keys = { ['1'] = 'salse' } } } }",
	     "desk.lua:3: menu w: 1: \"salse\" is not a number or a known action");
	says("autoattendant", BEGIN "menus = { w = { say = 'a', silence = 'operator' } } }",
	     "there is no operator");
	says("autoattendant", BEGIN "hours = { 'Mon-Fri 8-18' }, menus = { w = { say = 'a' } } }",
	     "write \"Mon-Fri 08:00-18:00\"");
	says("autoattendant", BEGIN "menus = { w = { say = 'a', dial = { '1...' } } } }",
	     "X for any digit");
	says("autoattendant", BEGIN "menus = { w = { say = 'a', collect = 'order' } } }",
	     "has no field 'collect'");
	says("autoattendant",
	     BEGIN "hours = { 'Mon 08:00-18:00' }, menus = { welcome = { say = 'a' } } }",
	     "closed");
	says("ivr", BEGIN "menus = { w = { say = 'a', collect = 'order' } } }",
	     "collect requires next");
	says("ivr", BEGIN "agents = { sales = {} }, menus = { w = { say = 'a' } } }",
	     "group sales is empty");
}
END_TEST

START_TEST(app_03_ports_can_be_counted_up)
{
	const struct voice_file *f =
		parse("autoattendant",
		      "return { route_point = 'R', ports = { 'CTIP_0998', count = 300 }, "
		      "menus = { w = { say = 'a' } } }");

	ck_assert_msg(f != NULL, "%s", err.text);
	ck_assert_uint_eq(f->ports_n, 300);
	ck_assert_str_eq(f->ports[0], "CTIP_0998");
	ck_assert_str_eq(f->ports[299], "CTIP_1297");
}
END_TEST

START_TEST(an_unknown_name_is_reported_with_the_valid_choices)
{
	static const char *const rows[][2] = {
		{ BEGIN "open = 'x', menus = { day = { say = 'a' }, night = { say = 'b' } } }",
		  "no such menu; valid choices: day, night" },
		{ BEGIN "hours = { 'Mon 08:00-18:00' }, menus = { day = { say = 'a' } } }",
		  "no such menu; valid choices: day" },
		{ BEGIN "agents = { sales = { 'P' } }, menus = { w = { say = 'a', silence = "
			"'salse' } } }",
		  "valid choices: again, hang up, operator, sales, w; did you mean 'sales'?" },
	};
	struct sdl_resource database;
	char path[SIM_APP_PATH], why[300];

	for (size_t i = 0; i < sizeof(rows) / sizeof(rows[0]); i++)
		says("ivr", rows[i][0], rows[i][1]);
	ck_assert_ptr_null(sim_app_file_find("x", path, &err));
	ck_assert_msg(strstr(err.text, "valid choices: front-desk, hotline") != NULL, "%s",
		      err.text);
	sim_app_kind("ivr")->resource(&database, &(struct voice_file){ .customers = "x" });
	ck_assert_ptr_null(database.open(database.arg, why, sizeof(why)));
	ck_assert_msg(strstr(why, "valid choices: customers") != NULL, "%s", why);
}
END_TEST

int main(int argc, char **argv)
{
	const struct suite_case cases[] = {
		SUITE_CASE_WITH(an_unknown_name_is_reported_with_the_valid_choices, set_up,
				tear_down),
		SUITE_CASE_WITH(app_03_the_files_that_ship_can_be_read, set_up, tear_down),
		SUITE_CASE_WITH(app_03_business_hours_have_days_and_go_over_midnight, set_up,
				tear_down),
		SUITE_CASE_WITH(app_03_without_hours_somebody_is_always_there, set_up, tear_down),
		SUITE_CASE_WITH(app_03_a_mistake_in_the_file_is_told_with_its_line, set_up,
				tear_down),
		SUITE_CASE_WITH(app_03_ports_can_be_counted_up, set_up, tear_down),
	};

	return suite_main(argc, argv, "unit/test_voice_file", cases,
			  sizeof(cases) / sizeof(cases[0]));
}
