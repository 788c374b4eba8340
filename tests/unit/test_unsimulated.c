/* A setting either takes effect, or gives a warning where it is accepted. */
#include "sim/admin/unsimulated.h"

#include <sqlite3.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "common/db/db_statements.h"
#include "tests/lib/db_admin.h"
#include "tests/lib/db_fixture.h"
#include "tests/lib/suite.h"

static char read_columns[20000], warnings[2000];

static int note_column(void *arg, int action, const char *table, const char *column,
		       const char *database, const char *trigger)
{
	const size_t n = strlen(read_columns);
	char name[200];

	(void)arg, (void)database, (void)trigger;
	if (action != SQLITE_READ)
		return SQLITE_OK;
	snprintf(name, sizeof(name), " %s.%s ", table, column);
	if (!strstr(read_columns, name))
		snprintf(read_columns + n, sizeof(read_columns) - n, "%s", name);
	return SQLITE_OK;
}

/* The queries with which programs read their configuration. Dependency records are not among them. */
static void collect_read_columns(void)
{
	static const char *const statements[][2] = {
#define X(id, sql) { #id, sql },
		DB_STATEMENTS(X)
#undef X
	};

	sqlite3_set_authorizer(db_sqlite(db), note_column, NULL);
	for (size_t i = 0; i < sizeof(statements) / sizeof(statements[0]); i++) {
		sqlite3_stmt *stmt;

		if ((strncmp(statements[i][1], "SELECT", 6) != 0 &&
		     strncmp(statements[i][1], "WITH", 4) != 0) ||
		    !strncmp(statements[i][0], "USES_", 5))
			continue;
		ck_assert_int_eq(
			sqlite3_prepare_v2(db_sqlite(db), statements[i][1], -1, &stmt, NULL), 0);
		sqlite3_finalize(stmt);
	}
	sqlite3_set_authorizer(db_sqlite(db), NULL, NULL);
}

static const char *table_of(const struct admin_kind *kind, const struct admin_column *c)
{
	if (c->list)
		return c->list->table;
	return c->place == 't'	 ? kind->table
	       : c->place == 'n' ? "numplan"
	       : c->place == 'c' ? "callforwarddynamic"
	       : c->place == 's' ? "sipdevice"
				 : NULL;
}

/* Records are sent to the programs whole. Columns at other places have functions of their own. */
START_TEST(each_column_is_read_by_a_program_or_is_marked_as_not_simulated)
{
	static const char descriptive[] = " description department mailid ";
	/* The audit reads these with queries of its own. */
	static const char audited[] = " ipaddr1 port1 isdefault ";
	const struct admin_kind *kind;
	size_t checked = 0;

	collect_read_columns();
	for (size_t k = 0; (kind = admin_kind_at(k)); k++)
		for (const struct admin_column *c = kind->columns; c->name && !kind->size; c++) {
			char name[200];

			snprintf(name, sizeof(name), " %s ", c->name);
			if (c->type == ADMIN_SHOWN || (c->how & ADMIN_KEY) || !table_of(kind, c) ||
			    strstr(descriptive, name) || strstr(audited, name))
				continue;
			snprintf(name, sizeof(name), " %s.%s ", table_of(kind, c),
				 c->list ? c->list->column : c->name);
			ck_assert_msg(!strstr(read_columns, name) == !!(c->how & ADMIN_UNSIMULATED),
				      "%s of %s must have ADMIN_UNSIMULATED exactly if no query of "
				      "db_statements.h reads it",
				      name, kind->name);
			checked++;
		}
	ck_assert_uint_gt(checked, 100);
}
END_TEST

/* Runs a line of `rehome admin`, or loads the fields of a topology, and returns standard error. */
static const char *warnings_of(const char *text)
{
	const int before = dup(STDERR_FILENO);
	FILE *capture = tmpfile();
	struct sim_error problem = { 0 };
	int rc;

	ck_assert(capture && before >= 0);
	dup2(fileno(capture), STDERR_FILENO);
	rc = strchr(text, '{')
		     ? db_fixture_topology("return { nodes = { 'a' }, groups = { g = { 'a' } },"
					   " pools = { p = 'g' }, search_spaces = { s = {} },",
					   text, &problem)
		     : db_admin(db, text, &err);
	dup2(before, STDERR_FILENO);
	close(before);
	ck_assert_msg(rc == 0, "%s: %s%s", text, err.text, problem.text);
	rewind(capture);
	warnings[fread(warnings, 1, sizeof(warnings) - 1, capture)] = '\0';
	fclose(capture);
	return warnings;
}

START_TEST(a_setting_without_effect_gives_a_warning_unless_it_is_the_default)
{
	static const char *const lines[][2] = {
		{ "change line CTIP_1 1 --e164mask 555XXXX",
		  "e164mask of lines is " NOT_SIMULATED },
		{ "change line CTIP_1 1 --ringsetting disable", "tkringsetting of lines" },
		{ "change line CTIP_1 1 --ringsetting 'use system default' --e164mask ''", "" },
		{ "change port CTIP_1 --location Hub_None", "" },
		{ "change enduser alice --allowcticontrolflag f",
		  "allowcticontrolflag of end users" },
		{ "change line CTIP_1 1 --autoanswer 2", "auto answer on CTI ports" },
		{ "change number 1001/Internal --devicefailuredn 6001", "CTI failure on phones" },
		{ "change number 1001/Internal --autoanswer 2", "" },
		{ "change number 6001/Internal --devicefailuredn 1001", "" },
		{ "add parknumber 7[0-4]X ccm1", "7[0-4]X is " NOT_SIMULATED },
		{ "add parknumber +88XX ccm1", "" },
		{ "change service ccm1 tftp --isactive t", "Cisco Tftp" },
		{ "change parameter callmanager 'Digit Analysis Timer' --paramvalue 7",
		  "Digit Analysis" },
		{ "change parameter callmanager 'Digit Analysis Timer' --paramvalue 6", "" },
		{ "add usergroup a --roles 'standard cti enabled,Standard AXL API Access'", "" },
		{ "add usergroup b --roles 'Standard Packet Sniffing'", "role Standard Packet" },
		{ "change usergroup 'Standard CTI Enabled' --roles ''", "removal of its own role" },
		{ "add membership alice 'standard cti allow call recording'", "call recording is" },
		{ "add membership alice 'standard cti enabled'", "" },
		{ "phones = { { 'P', dn = '1', cfof = '2' } }",
		  "P: a setting has no effect: cfof" },
		{ "ports = { { 'P', dn = '1', auto_answer = 'speaker' } }", "auto_answer" },
		{ "ports = { { 'P', dn = '1', model = 7960 } }", "model and sip" },
		{ "route_patterns = { { '9', css = 's' } }", "css is only for translations" },
		{ "park_numbers = { { '7!', node = 'a' } }", "up to five X" },
		{ "parameters = { ['Digit Analysis Timer'] = 7 }", "not simulated" },
		{ "ports = { { 'P', dn = '1', cfof = '2' } }, translations = { { '9', css = 's' } "
		  "}",
		  "" },
	};

	for (size_t i = 0; i < sizeof(lines) / sizeof(lines[0]); i++) {
		const char *said = warnings_of(lines[i][0]);

		ck_assert_msg(*lines[i][1] ? strstr(said, lines[i][1]) != NULL : !*said, "%s: %s",
			      lines[i][0], said);
	}
}
END_TEST

int main(int argc, char **argv)
{
#define CASE(t) SUITE_CASE_WITH(t, db_fixture_up, db_fixture_down)
	const struct suite_case cases[] = {
		CASE(each_column_is_read_by_a_program_or_is_marked_as_not_simulated),
		CASE(a_setting_without_effect_gives_a_warning_unless_it_is_the_default),
	};

	return suite_main(argc, argv, "unit/test_unsimulated", cases,
			  sizeof(cases) / sizeof(cases[0]));
}
