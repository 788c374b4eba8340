/* The rows of db_field.def against the schema, the messages and the statement cache. */
#include "common/db/db_field.h"

#include <sqlite3.h>
#include <stdio.h>
#include <string.h>

#include "common/msg/messages.h"
#include "tests/lib/db_admin.h"
#include "tests/lib/db_fixture.h"
#include "tests/lib/suite.h"

/* One object of each type, with nothing but what it needs. */
static const char *const objects[] = {
	"add linegroup agents 4001",
	"add huntlist support G12 agents",
	"add huntpilot 7000 support",
	"add routegroup carriers --members ''",
	"add routelist pstn G12 carriers",
	"add gateway 192.0.2.1 H.323 --pool Default",
	"add localroutegroup local",
	"add poolroutegroup Default local carriers",
	"add parknumber 77XX ccm1",
	"add routepattern 9.!",
	"add translation 0",
	"add voicemailpilot 8000",
	"add mediaresource CFB bridge --pool Default",
	"add mediagroup bridges CFB",
	"add medialist all bridges",
	"add deviceprofile desk --lines 4001",
	"add loginservice url --nodes ccm1",
	"add directoryserver ldap1",
};

static void set_up(void)
{
	db_fixture_up();
	OK(db_add_line(db, "SEP000000000001", &(struct db_line_spec){ .index = 2, .dn = "4001" },
		       &err));
	for (size_t i = 0; i < sizeof(objects) / sizeof(objects[0]); i++)
		OK(db_admin(db, objects[i], &err));
	OK(db_add_record(db, DB_RECORD_UNCHECKED,
			 &(struct db_unchecked){ "9.@", "routepattern", NULL, "@" }, &err));
	OK(db_add_record(db, DB_RECORD_PLACEHOLDER, &(struct db_placeholder){ "G12", "group" },
			 &err));
}

static bool is_number(const struct admin_column *c)
{
	return c->type == ADMIN_FLAG || db_holds_int(c);
}

static int has_the_defaults(void *seen, const void *record)
{
	const struct admin_kind **kind = seen;

	for (const struct admin_column *c = *kind ? (*kind)->columns : NULL; c && c->name; c++) {
		int stored;

		if (!is_number(c) || (c->how & ADMIN_NEEDED))
			continue;
		stored = c->type == ADMIN_FLAG ? *DB_GET(bool, record, c) : *DB_GET(int, record, c);
		ck_assert_msg(stored == c->initial, "%s: the schema has %d, the table %d", c->name,
			      stored, c->initial);
	}
	*kind = NULL;
	return 0;
}

/* `rehome admin add` leaves the columns that it is not given to the schema. */
START_TEST(the_defaults_are_those_of_the_schema)
{
	const struct admin_kind *kind = db_record_kind((enum db_record)_i);

	OK(db_each_record(db, (enum db_record)_i, has_the_defaults, &kind, &err));
	ck_assert_msg(!kind, "add a %s to `objects`", kind->title);
}
END_TEST

static bool accepts(const struct admin_kind *kind, const struct admin_column *c, int value)
{
	char sql[400];

	snprintf(sql, sizeof(sql), "UPDATE %s SET %s = %d WHERE %s", kind->from, c->name, value,
		 kind->where ? kind->where : "1");
	if (sqlite3_exec(db_sqlite(db), sql, NULL, NULL, NULL) == SQLITE_OK)
		return sqlite3_changes(db_sqlite(db)) > 0;
	db_last_error(db, "Changing", &err);
	return false;
}

static void check_range(const struct admin_kind *kind, const struct admin_column *c)
{
	char range[40];

	ck_assert_msg(accepts(kind, c, c->min) && accepts(kind, c, c->max), "%s: %s", c->name,
		      err.text);
	ck_assert_msg(!accepts(kind, c, c->min - 1) && !accepts(kind, c, c->max + 1),
		      "%s: the schema allows more than %d to %d", c->name, c->min, c->max);
	ck_assert_pstr_eq(err.key, c->rule);
	snprintf(range, sizeof(range), " %d to %d", c->min, c->max);
	SAYS(c->limits ? c->limits : range);
}

/* The keywords count the rows of the type table. */
static void check_keywords(const struct admin_column *c)
{
	char sql[400];
	int n = 0;

	while (c->words[n])
		n++;
	snprintf(sql, sizeof(sql), "SELECT count(*) FROM (%s)", admin_reference(c->reference)->all);
	ck_assert_int_eq(db_fixture_int(db, sql), n);
}

START_TEST(the_ranges_are_those_of_the_schema)
{
	const struct admin_kind *kind = db_record_kind((enum db_record)_i);

	for (const struct admin_column *c = kind->columns; c->name; c++)
		/* The schema has never limited the port of an SRST reference. */
		if (c->type == ADMIN_WHOLE && _i != DB_RECORD_SRST_REFERENCE)
			check_range(kind, c);
		else if (c->words)
			check_keywords(c);
}
END_TEST

static bool fits(const struct admin_column *c, const ProtobufCFieldDescriptor *f)
{
	if ((c->list != NULL) != (f->label == PROTOBUF_C_LABEL_REPEATED))
		return false;
	if (db_holds_int(c))
		return f->type == PROTOBUF_C_TYPE_UINT32 || f->type == PROTOBUF_C_TYPE_INT32;
	return f->type == (c->type == ADMIN_FLAG ? PROTOBUF_C_TYPE_BOOL : PROTOBUF_C_TYPE_STRING);
}

static const struct {
	enum db_record type;
	const ProtobufCMessageDescriptor *message;
} messages[] = {
	{ DB_RECORD_LINE_GROUP, &line_group_config__descriptor },
	{ DB_RECORD_HUNT_LIST, &hunt_list_config__descriptor },
	{ DB_RECORD_HUNT_PILOT, &hunt_pilot_config__descriptor },
	{ DB_RECORD_HUNT_PILOT, &pattern_config__descriptor },
	{ DB_RECORD_ROUTE_GROUP, &route_group_config__descriptor },
	{ DB_RECORD_ROUTE_LIST, &route_list_config__descriptor },
};

START_TEST(a_message_field_has_the_type_of_its_member)
{
	for (const struct admin_column *c = db_record_kind(messages[_i].type)->columns; c->name;
	     c++) {
		const ProtobufCFieldDescriptor *f = protobuf_c_message_descriptor_get_field_by_name(
			messages[_i].message, c->message ? c->message : c->member);

		ck_assert_msg(f ? fits(c, f) : !c->message, "%s does not match its field",
			      c->member);
	}
}
END_TEST

/* Each constant makes another statement. */
static int add_partitions(void *arg, const void *record)
{
	char constant[40], pkid[DB_PKID];

	(void)record;
	for (int *n = arg, last = *n + 300; *n < last; ++*n) {
		snprintf(constant, sizeof(constant), "name = 'P%d'", *n);
		ck_assert_int_eq(db_insert(db, "routepartition", constant, NULL, 0, pkid), 0);
	}
	return 0;
}

START_TEST(a_full_statement_cache_keeps_the_running_statement)
{
	int n = 0;

	OK(db_admin(db, "add linegroup second 4001", &err));
	add_partitions(&n, NULL);
	OK(db_each_record(db, DB_RECORD_LINE_GROUP, add_partitions, &n, &err));
	ck_assert_int_eq(
		db_fixture_int(db, "SELECT count(*) FROM routepartition WHERE name GLOB 'P[0-9]*'"),
		900);
}
END_TEST

#define LOOP(t, n)                                                                                 \
	{                                                                                          \
		.name = #t, .test = (t), .setup = set_up, .teardown = db_fixture_down,             \
		.loop_to = (n)                                                                     \
	}

int main(int argc, char **argv)
{
	const struct suite_case cases[] = {
		LOOP(the_defaults_are_those_of_the_schema, DB_RECORDS),
		LOOP(the_ranges_are_those_of_the_schema, DB_RECORDS),
		LOOP(a_message_field_has_the_type_of_its_member,
		     sizeof(messages) / sizeof(messages[0])),
		SUITE_CASE_WITH(a_full_statement_cache_keeps_the_running_statement, set_up,
				db_fixture_down),
	};

	return suite_main(argc, argv, "unit/test_db_field", cases,
			  sizeof(cases) / sizeof(cases[0]));
}
