/* Values that a spreadsheet has changed are restored, or rejected with the cause. */
#include <stdio.h>
#include <string.h>

#include "sim/admin/admin.h"
#include "sim/admin/update.h"
#include "sim/base/sheet.h"
#include "tests/lib/db_admin.h"
#include "tests/lib/db_fixture.h"
#include "tests/lib/suite.h"

static const struct {
	enum sheet_value value;
	const char *text, *restored, *cause;
} cells[] = {
	{ SHEET_DIGITS, "7960.0", "7960", NULL },
	{ SHEET_DIGITS, "4,00", "4", NULL },
	{ SHEET_DIGITS, "7.960E+03", "7960", NULL },
	{ SHEET_DIGITS, "4E+00", "4", NULL },
	{ SHEET_DIGITS, "=\"0123\"", "0123", NULL },
	{ SHEET_DIGITS, "'+1408", "+1408", NULL },
	{ SHEET_DIGITS, "7960.5", "7960.5", NULL },
	{ SHEET_DIGITS, "1.40856E+10", NULL, "scientific notation" },
	{ SHEET_DIGITS, "1,40856E+10", NULL, "scientific notation" },
	{ SHEET_DIGITS, "2,000", NULL, "thousands separator" },
	{ SHEET_DIGITS, "1.001", NULL, "thousands separator" },
	{ SHEET_DIGITS, "7\u00a0960", NULL, "thousands separator" },
	{ SHEET_PATTERN, "9.0", "9.0", NULL },
	{ SHEET_PATTERN, "9.911", "9.911", NULL },
	{ SHEET_NAME, "1001.0", "1001", NULL },
	{ SHEET_NAME, "2.0", "2.0", NULL },
	{ SHEET_NAME, "10.100.200.201", "10.100.200.201", NULL },
	{ SHEET_NAME, "001122E33445", "001122E33445", NULL },
	{ SHEET_NAME, "1.12233E+11", NULL, "scientific notation" },
};

START_TEST(a_cell_is_restored_or_rejected)
{
	char text[40], *cell = text;
	const char *why;

	snprintf(text, sizeof(text), "%s", cells[_i].text);
	why = sheet_restore(&cell, cells[_i].value);
	if (cells[_i].cause) {
		ck_assert_msg(why && strstr(why, cells[_i].cause), "%s", cells[_i].text);
	} else {
		ck_assert_pstr_eq(why, NULL);
		ck_assert_str_eq(cell, cells[_i].restored);
	}
}
END_TEST

START_TEST(a_total_row_has_one_label_and_only_numbers)
{
	ck_assert(sheet_is_total((char *[]){ "Total", "", "15,930" }, 3));
	ck_assert(sheet_is_total((char *[]){ "", "TOTAL: 3", "" }, 3));
	ck_assert(!sheet_is_total((char *[]){ "Total", "Sales" }, 2));
	ck_assert(!sheet_is_total((char *[]){ "Summer", "3" }, 2));
	ck_assert(!sheet_is_total((char *[]){ "1001", "3" }, 2));
}
END_TEST

START_TEST(a_time_of_day_becomes_hours_and_minutes)
{
	static const char *const times[][2] = {
		{ "3:30", "03:30" },
		{ "03:30:00", "03:30" },
		{ "3:30:00 AM", "03:30" },
		{ "3:30\u202fpm", "15:30" },
		{ "12:05 AM", "00:05" },
		{ "12:05 p.m.", "12:05" },
		{ "18:30:00.000", "18:30" },
		{ "3:30:15", NULL },
		{ "13:30 PM", NULL },
		{ "3:3", NULL },
		{ "330", NULL },
		{ "Sun 03:00", NULL },
	};
	char time[SHEET_TIME_SIZE];

	for (size_t i = 0; i < sizeof(times) / sizeof(times[0]); i++)
		ck_assert_pstr_eq(sheet_time(times[i][0], time) ? time : NULL, times[i][1]);
}
END_TEST

/* ---- every column of `rehome admin import` ---- */

static const char lab[] =
	"return { nodes = { 'a' }, groups = { g = { 'a' } }, pools = { p = 'g' },"
	"phones = { { 'SEP1', dn = '1001' } }, ports = { { 'P', dn = '6001' } },"
	"route_points = { { 'R', dn = '5000' } }, gateways = { { 'gw', protocol = 'MGCP' } },"
	"line_groups = { { 'lg', members = { '1001' } } },"
	"hunt_lists = { { 'hl', line_groups = { 'lg' } } }, hunt_pilots = { { '7000', hunt_list = "
	"'hl' } },"
	"route_patterns = { { '911', gateway = 'gw' } }, translations = { { '112' } },"
	"users = { u = { password = 'x' } }, apps = { app = { user = 'u', ctimanagers = { 'a' } } "
	"} }";
static char path[100], csv[100], row[ADMIN_COLUMNS_MAX][100];
static struct admin admin;

static int keep_first(void *arg, const struct admin_kind *kind, const char *const *values)
{
	for (size_t i = 0; kind->columns[i].name; i++)
		snprintf(row[i], sizeof(row[i]), "%s", values[i] ? values[i] : "");
	return *(bool *)arg = true;
}

/* Reads the kind's first object into `row`. */
static bool read_first(const struct admin_kind *kind)
{
	bool found = false;

	admin_list_objects(&admin, kind, NULL, keep_first, &found, &err);
	return found;
}

static bool accepts(const struct admin_kind *kind, size_t column, const char *value)
{
	struct admin_object o = { .kind = kind };
	int rc;

	for (size_t i = 0; kind->columns[i].name; i++)
		o.text[i] = i == column ? value : kind->columns[i].how & ADMIN_KEY ? row[i] : NULL;
	OK(db_begin(db, &err));
	rc = admin_update(&admin, &o, &err);
	db_rollback(db);
	return rc == ADMIN_SAME || rc == ADMIN_CHANGED;
}

/* Imports the cells that are set into the object of `row`, and checks what is stored. */
static void import(const struct admin_kind *kind, const char *const *const *forms)
{
	const char *const words[] = { "--database", path, "import", kind->name, csv, "--update" };
	struct sim_error problem = { 0 };
	FILE *f = fopen(csv, "w");

	for (int line = 0; line < 2; line++)
		for (size_t i = 0; i == 0 || kind->columns[i - 1].name; i++)
			if (!kind->columns[i].name)
				fputs("\r\n", f);
			else if (forms[i] || kind->columns[i].how & ADMIN_KEY)
				fprintf(f, "%s%s", i ? "," : "",
					!line	   ? kind->columns[i].name
					: forms[i] ? forms[i][1]
						   : row[i]);
	fclose(f);
	ck_assert_msg(!sim_admin_run(NULL, words, 6, NULL, &problem), "%s", problem.text);
	read_first(kind);
	for (size_t i = 0; kind->columns[i].name; i++)
		if (forms[i])
			ck_assert_str_eq(row[i], forms[i][0]);
}

/* The database itself shows which columns hold numbers or times: they take a value, but not its
 * spreadsheet form. So a column whose type does not say so fails here. */
START_TEST(every_column_of_numbers_or_times_takes_its_spreadsheet_form)
{
	static const char *const forms[][2] = { { "911", "911.0" },
						{ "2", "2.0" },
						{ "03:30", "3:30:00 AM" } };
	struct sim_error problem = { 0 };
	const struct admin_kind *kind;
	size_t checked = 0;
	FILE *f;

	snprintf(path, sizeof(path), "%s/lab.db", folder);
	snprintf(csv, sizeof(csv), "%s/lab.lua", folder);
	fputs(lab, f = fopen(csv, "w"));
	fclose(f);
	ck_assert_msg(!sim_admin_run(NULL, (const char *[]){ "create", path, "--topology", csv }, 4,
				     NULL, &problem),
		      "%s", problem.text);
	OK(db_open(&db, path, DB_READ_WRITE, &err));
	OK(db_admin(db, "add siptrunk t 127.0.0.9 --pool p", &err));
	OK(db_admin(db, "change application app --kind autoattendant --config front-desk", &err));
	admin_open(&admin, db);
	for (size_t k = 0; (kind = admin_kind_at(k)); k++) {
		const char *const *chosen[ADMIN_COLUMNS_MAX] = { 0 };
		const size_t before = checked;

		if (!(kind->can & ADMIN_CAN_CHANGE) || !kind->table || !read_first(kind))
			continue;
		for (size_t i = 0; kind->columns[i].name; i++) {
			const struct admin_column *c = &kind->columns[i];

			if (c->how & ADMIN_KEY || (c->type != ADMIN_TEXT && c->type != ADMIN_WHOLE))
				continue;
			/* A pattern such as 2.0 is valid as it is. */
			for (size_t v = 0; v < sizeof(forms) / sizeof(forms[0]); v++)
				if (accepts(kind, i, forms[v][0]) &&
				    ((c->identifier && !v) || !accepts(kind, i, forms[v][1])))
					chosen[i] = forms[v];
			checked += chosen[i] != NULL;
		}
		if (checked > before)
			import(kind, chosen);
	}
	ck_assert_uint_ge(checked, 48);
	admin_close(&admin);
	db_close(&db);
}
END_TEST

int main(int argc, char **argv)
{
	const struct suite_case cases[] = {
		SUITE_LOOP(a_cell_is_restored_or_rejected, 0, sizeof(cells) / sizeof(cells[0])),
		SUITE_CASE(a_total_row_has_one_label_and_only_numbers),
		SUITE_CASE(a_time_of_day_becomes_hours_and_minutes),
		SUITE_CASE_WITH(every_column_of_numbers_or_times_takes_its_spreadsheet_form,
				db_fixture_folder_up, db_fixture_folder_down),
	};

	return suite_main(argc, argv, "unit/test_sheet", cases, sizeof(cases) / sizeof(cases[0]));
}
