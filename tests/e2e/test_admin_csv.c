/* Bulk import and export, as an administrator types them. */
#include "tests/lib/rehome.h"
#include "tests/lib/suite.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

static char file[200], csv[200];

static void set_up(void)
{
	rehome_set_up();
	snprintf(file, sizeof(file), "%s/t.db", rehome_place);
	snprintf(csv, sizeof(csv), "%s/t.csv", rehome_place);
	ck_assert_int_eq(rehome_run("admin create %s --topology three-nodes", file), 0);
}

#define ADMIN(format, ...)                                                                         \
	rehome_run("admin --database %s " format, file __VA_OPT__(, ) __VA_ARGS__)
#define DONE(...) ck_assert_msg(ADMIN(__VA_ARGS__) == 0, "%s", rehome_output)

static void write_rows(const char *text)
{
	FILE *f = fopen(csv, "we");

	fputs(text, f);
	ck_assert_int_eq(fclose(f), 0);
}

START_TEST(chk_02_chk_03_thousands_of_phones_and_lines_are_imported_at_once)
{
	FILE *f = fopen(csv, "we");

	fputs("name,model,devicepool,description\n", f);
	for (int i = 0; i < 5000; i++)
		fprintf(f, "SEPA%011d,7960,devices,\"Desk %d, \"\"A\"\"\"\r\n", i, i);
	fclose(f);
	DONE("import phone %s", csv);
	rehome_says("phones: 5000 added, 0 changed");
	f = fopen(csv, "we");
	fputs("fkdevice,numplanindex,dnorpattern,cfnaintdestination\n", f);
	for (int i = 0; i < 5000; i++)
		fprintf(f, "SEPA%011d,1,%d,1001\n", i, 700000 + i);
	fclose(f);
	rehome_in = csv;
	DONE("import line --json");
	rehome_in = NULL;
	rehome_says("\"added\": 5000");
	DONE("show phone SEPA00000004999");
	rehome_says("description           Desk 4999, \"A\"\n");
	rehome_says("lines                 1:704999\n");
}
END_TEST

/* What is refused, and what is said; the first row that is right must not be kept. */
static const struct {
	const char *rows, *says;
} refused[] = {
	{ "", "The first row must name the columns: the file is empty" },
	{ "size,colour\nX,red\n", "Column 1: there is no phone column 'size'" },
	{ "name,model,devicepool,descripton\nSEP90,7960,devices,x\n",
	  "did you mean 'description'?" },
	{ "name,model,pool,Notes\nSEP90,7960,devices,x\n", "Column 4: there is no phone column" },
	{ "name,model,pool,lines\nSEP90,7960,devices,1:2\n", "'lines' is only shown" },
	{ "name,model,,pool\nSEP90,7960,x,devices\n", "Column 3 has a value on line 2" },
	{ "name,model,pool,mtprequired,dn,encryptd\nSEP90,7960,devices,t,2,t\n",
	  "did you mean 'encrypted'?" },
	{ "Device Name,Device Pool,Directory Number 1,Descripton\nSEP90,devices,2,x\n",
	  "did you mean 'DESCRIPTION'?" },
	{ "name,model,model\n", "'model' appears twice" },
	{ "name,model,devicepool\nSEP90,7960,devices\nSEP91,7960\n",
	  "Row 2 (line 3): it has 2 cells, but the first row has 3. Nothing was imported" },
	{ "name,model,devicepool\nSEP90,7960,devices\n\n\"SEP91\",7960,nope\n",
	  "Row 2 (line 4): There is no device pool 'nope'" },
	{ "name,model,devicepool\nSEP90,7960,devices\nSEP91,7960,\n",
	  "Row 2 (line 3): Adding phone 'SEP91': device 'SEP91' has no device pool" },
	{ "name,model,devicepool\nSEP90,7960,devices\nSEP90,7960,devices\n",
	  "Row 2 (line 3): Adding phone 'SEP90': a device 'SEP90' already exists" },
	{ "model,devicepool\n7960,devices\n",
	  "Row 1 (line 2): Missing argument; specify the phone" },
	{ "name,model,devicepool\nSEP90,7960,devices\nSEP91,\"79\n",
	  "Row 2 (line 3): a quote is not closed. Nothing was imported." },
};

START_TEST(an_import_is_all_or_nothing_and_names_the_row_that_is_bad)
{
	write_rows(refused[_i].rows);
	ck_assert_int_eq(ADMIN("import phone %s", csv), 2);
	rehome_says(refused[_i].says);
	ck_assert_int_eq(ADMIN("show phone SEP90"), 2);
}
END_TEST

START_TEST(enumerated_values_can_be_in_either_case)
{
	write_rows("name,model,protocol,pool\nSEP90,cisco 7970,sip,devices\n");
	DONE("import phone %s", csv);
	DONE("import phone %s --update", csv);
	rehome_says("phones: 0 added, 0 changed");
	DONE("list phone SEP90");
	rehome_says("SEP90  Cisco 7970  SIP");
	DONE("add phone --help --json");
	rehome_says("usage: rehome admin show|remove phone");
	ck_assert_int_eq(ADMIN("add routelist a/b Default"), 2);
	rehome_says("the route list name 'a/b' is not allowed");
}
END_TEST

START_TEST(users_and_their_phones_can_be_imported_as_the_error_says)
{
	const char *users = "userid,lastname,devices\nzoe,Z,SEP90\n";

	write_rows(users);
	ck_assert_int_eq(ADMIN("import enduser %s", csv), 2);
	rehome_says("without its column 'devices'");
	write_rows("userid,lastname\nzoe,Z\n");
	DONE("import enduser %s", csv);
	write_rows("name,model,pool,owner\nSEP90,7960,devices,zoe\n");
	DONE("import phone %s", csv);
	write_rows(users);
	DONE("import enduser %s --update", csv);
	rehome_says("0 added, 1 changed");
}
END_TEST

START_TEST(with_update_what_exists_is_changed)
{
	write_rows("name,model,devicepool,description\nSEP000000000001,7970,devices,new\n"
		   "SEP90,7960,devices,newer\n");
	ck_assert_int_eq(ADMIN("import phone %s", csv), 2);
	DONE("import phone %s --update", csv);
	rehome_says("phones: 1 added, 1 changed");
	DONE("list phone");
	rehome_says("SEP000000000001  Cisco 7970  SCCP              new");
	DONE("export phone %s", csv);
	DONE("import phone %s --update", csv);
	rehome_says("phones: 0 added, 0 changed");
	/* A cell that is emptied takes away what was there; one that is not there leaves it. */
	write_rows("name,description\nSEP000000000001,\n");
	DONE("import phone %s --update", csv);
	DONE("show phone SEP000000000001 --json");
	rehome_says("\"description\": null");
	rehome_says("\"tkmodel\": \"Cisco 7970\"");
	write_rows("name,protocol\nSEP000000000001,SCCP\nSEP90,SIP\n");
	ck_assert_int_eq(ADMIN("import phone %s --update", csv), 2);
	rehome_says("Row 2 (line 3): phone 'SEP90': tkdeviceprotocol cannot be changed");
}
END_TEST

START_TEST(a_file_can_have_the_fields_of_a_line_and_need_not_have_the_partition)
{
	DONE("add partition A");
	DONE("add partition B");
	write_rows(
		"name,model,pool,mtprequired,dn,partition,cfur\nSEP90,7960,devices,t,2001,A,9\n");
	DONE("import phone %s", csv);
	DONE("show phone SEP90 --json");
	rehome_says("\"mtprequired\": \"t\"");
	rehome_says("1:2001/A");
	write_rows("dnorpattern,alertingname\n2001,Desk\n");
	DONE("import number %s --update", csv);
	rehome_says("0 added, 1 changed");
	write_rows("fkdevice,numplanindex,dnorpattern,cfurdestination\nSEP90,1,2002,9\n");
	DONE("import line %s --update", csv);
	DONE("show number 2002/A --json");
	rehome_says("\"cfurdestination\": \"9\"");
	DONE("add number 2001/B");
	write_rows("dnorpattern,alertingname\n2001,Hall\n");
	ck_assert_int_eq(ADMIN("import number %s --update", csv), 2);
	rehome_says("add a column for the partition");
}
END_TEST

/* More than a pipe holds: when all of it is written, the import is reading. */
START_TEST(nobody_is_kept_from_writing_while_rows_come_through_a_pipe)
{
	char command[PATH_MAX + 300];
	FILE *rows;

	write_rows("");
	snprintf(command, sizeof(command), "'%s' admin --database '%s' import partition >/dev/null",
		 rehome_program, file);
	rows = popen(command, "w");
	ck_assert_ptr_nonnull(rows);
	fputs("name\n", rows);
	for (int i = 0; i < 200000; i++)
		fputc('\n', rows);
	fflush(rows);
	DONE("add partition Meanwhile");
	fputs("Piped\n", rows);
	ck_assert_int_eq(pclose(rows), 0);
	DONE("show partition Piped");
}
END_TEST

START_TEST(a_password_is_not_read_from_among_the_rows)
{
	write_rows("name,password\nu1,-\nu2,secret\n");
	rehome_in = csv;
	ck_assert_int_eq(ADMIN("import applicationuser"), 2);
	rehome_in = NULL;
	rehome_says("Row 1 (line 2): User 'u1' cannot have the password '-'");
}
END_TEST

/* In an order in which what is referred to comes first. */
static const char *const kinds[] = {
	"node",	      "service",	 "group",	 "partition",	"searchspace", "devicepool",
	"dialrules",  "phone",		 "port",	 "routepoint",	"number",      "line",
	"parknumber", "pickupgroup",	 "routepattern", "translation", "parameter",   "usergroup",
	"enduser",    "applicationuser", "linegroup",	 "huntlist",	"huntpilot"
};
#define KINDS (sizeof(kinds) / sizeof(kinds[0]))

START_TEST(what_is_exported_makes_the_same_cluster_again)
{
	char other[200];
	char *was[KINDS];

	snprintf(file, sizeof(file), "%s/plan.db", rehome_place);
	ck_assert_int_eq(rehome_run("admin create %s --topology dial-plan", file), 0);
	DONE("change service ccm1 'Cisco Tftp' --isactive t");
	DONE("add dialrules D '8... 0'");
	DONE("add parknumber 77XX ccm1");
	DONE("add pickupgroup PG 7100 --description 'First, floor'");
	DONE("add enduser alice --usergroups 'Standard CTI Enabled' --firstname A");
	DONE("add partition Plus");
	DONE("add number '\\+14085550101/Plus'");
	DONE("add number +14085550102");
	DONE("add linegroup Desks --members '\\+14085550102,+14085550101/Plus'");
	DONE("add group Hunt --members ccm1");
	DONE("add huntlist Desks --callmanagergroup Hunt --members Desks");
	DONE("add huntpilot '\\+14085557000/Plus' Desks --cfnadestination '\\+14085550102'");
	DONE("add huntpilot +140855571XX Desks");
	snprintf(other, sizeof(other), "%s/other.db", rehome_place);
	ck_assert_int_eq(rehome_run("admin create %s", other), 0);
	for (size_t i = 0; i < KINDS; i++) {
		DONE("export %s", kinds[i]);
		was[i] = strdup(rehome_output);
		ck_assert_ptr_nonnull(was[i]);
		write_rows(was[i]);
		ck_assert_msg(rehome_here("admin --database %s import %s %s --update", other,
					  kinds[i], csv) == 0,
			      "%s: %s", kinds[i], rehome_output);
	}
	for (size_t i = 0; i < KINDS; i++) {
		ck_assert_int_eq(rehome_here("admin --database %s export %s", other, kinds[i]), 0);
		ck_assert_str_eq(rehome_output, was[i]);
		free(was[i]);
	}
}
END_TEST

START_TEST(files_that_cannot_be_read_or_written_are_named)
{
	ck_assert_int_eq(ADMIN("import phone /nowhere/x.csv"), 2);
	rehome_says("/nowhere/x.csv: No such file or directory");
	ck_assert_int_eq(ADMIN("export phone /dev/null/x.csv"), 2);
	ck_assert_int_eq(ADMIN("export phone /dev/full"), 1);
	rehome_says("/dev/full: No space left on device");
	ck_assert_int_eq(ADMIN("import phone a b"), 2);
	rehome_says("Unexpected argument 'b'");
	ck_assert_int_eq(ADMIN("import device"), 2);
	rehome_says("import is not supported for the object type 'device'");
}
END_TEST

int main(int argc, char **argv)
{
#define CASE(t) SUITE_CASE_WITH(t, set_up, rehome_tear_down)
	struct suite_case cases[] = {
		CASE(an_import_is_all_or_nothing_and_names_the_row_that_is_bad),
		CASE(chk_02_chk_03_thousands_of_phones_and_lines_are_imported_at_once),
		CASE(a_file_can_have_the_fields_of_a_line_and_need_not_have_the_partition),
		CASE(with_update_what_exists_is_changed),
		CASE(enumerated_values_can_be_in_either_case),
		CASE(users_and_their_phones_can_be_imported_as_the_error_says),
		CASE(nobody_is_kept_from_writing_while_rows_come_through_a_pipe),
		CASE(a_password_is_not_read_from_among_the_rows),
		CASE(what_is_exported_makes_the_same_cluster_again),
		CASE(files_that_cannot_be_read_or_written_are_named),
	};

	cases[0].loop_to = (int)(sizeof(refused) / sizeof(refused[0]));
	return suite_main(argc, argv, "e2e/test_admin_csv", cases,
			  sizeof(cases) / sizeof(cases[0]));
}
