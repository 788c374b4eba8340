/* Every type of the AXL mapping, with generated values for all of its fields. */
#include <libxml/xmlschemas.h>
#include <sqlite3.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "common/base/prng.h"
#include "sim/manage/axl/map.h"
#include "sim/web/envelope.h"
#include "tests/lib/interop.h"
#include "tests/lib/manage.h"
#include "tests/lib/suite.h"

#define N(array)     (sizeof(array) / sizeof((array)[0]))
#define EXPECTED_MAX 600

static const struct {
	const char *name;
	int number;
} versions[] = {
	{ "11.5", 115 }, { "12.0", 120 }, { "12.5", 125 }, { "14.0", 140 }, { "15.0", 150 },
};

/* The values that cannot be arbitrary, by element. */
static const char *const required[][2] = {
	{ "product", "Cisco 7970" },
	{ "protocol", "SIP" },
	{ "busyTrigger", "1" },
	{ "duration", "17" },
	{ "parameter", "Pattern" },
	{ "ipccExtension", "7003" },
	{ "sipOptionsRetryTimer", "250" },
};

static struct managed *m;
static struct axl_map *map;
static xmlSchemaValidCtxt *validator; /* or NULL */
static size_t version;
static struct prng prng;
static unsigned serial;
static int first_number; /* of the object that is being generated */
static struct {
	char path[160], value[100];
} expected[EXPECTED_MAX];
static size_t expected_n;

static void set_up(void)
{
	static const char *const lines[] = {
		"add partition A",
		"add partition B",
		"add searchspace C A",
		"add searchspace D B",
		"add number 7001",
		"add number 7002",
		"add number 7011",
		"add number 7012",
		"add linegroup G 7001",
		"add linegroup H 7002",
		"add huntlist L Default G",
		"add pickupgroup P 7100",
		"add dialrules R 9....",
		"add enduser u1",
		"add enduser u2",
		"add deviceprofile Desk",
		"add number 7003/A",
		"add siptrunk T --devicepool Default",
		"add siptrunk U --devicepool Default",
		"add routegroup V T",
		"add routegroup W U",
		"add mediaresource CFB bridge --pool Default",
		"add mediaresource MOH music --pool Default --node ccm1",
		"add mediaresource MTP mtp --pool Default",
		"add mediagroup M CFB",
		"add mediagroup N MTP",
		"add medialist ML M",
		"add gateway S0/DS1-0@gw MGCP --pool Default",
		"add gateway AALN/S0/0@gw MGCP --pool Default",
	};

	m = managed_new("three-nodes");
	map = axl_map_new();
	for (size_t i = 0; i < N(lines); i++)
		managed_admin(m, lines[i]);
	managed_hash_cheaply(m);
	version = N(versions) - 1;
}

static void tear_down(void)
{
	axl_map_destroy(&map);
	managed_destroy(&m);
}

static const char *look(const char *sql)
{
	static char text[200];
	sqlite3_stmt *stmt;

	ck_assert_msg(!sqlite3_prepare_v2(db_sqlite(m->db), sql, -1, &stmt, NULL), "%s", sql);
	snprintf(text, sizeof(text), "%s",
		 sqlite3_step(stmt) == SQLITE_ROW ? (const char *)sqlite3_column_text(stmt, 0)
						  : "");
	sqlite3_finalize(stmt);
	return text;
}

static void on_invalid(void *arg, xmlError *error)
{
	(void)arg;
	ck_abort_msg("%s: %s", versions[version].name, error->message);
}

static void attempt(const char *verb, const struct axl_type *type, const char *content)
{
	struct envelope e;

	managed_soap(m, "/axl/", "<a:%s%s xmlns:a=\"http://www.cisco.com/AXL/API/%s\">%s</a:%s%s>",
		     verb, type->name, versions[version].name, content, verb, type->name);
	if (!validator || m->reply.status != 200)
		return;
	ck_assert(envelope_parse(&e, m->reply.body, m->reply.body_n));
	ck_assert_int_eq(xmlSchemaValidateOneElement(validator, (xmlNode *)e.operation), 0);
	envelope_free(&e);
}

static void call(const char *verb, const struct axl_type *type, const char *content)
{
	attempt(verb, type, content);
	ck_assert_msg(m->reply.status == 200, "%s%s: %.1500s", verb, type->name, m->reply.body);
}

/* The name of an existing object. Items of one list get different ones. */
static const char *target(const struct axl_reference *r, int item)
{
	char sql[300];

	snprintf(sql, sizeof(sql), "SELECT %s FROM %s WHERE %s ORDER BY rowid LIMIT 1 OFFSET %d",
		 r->name, r->table, r->where ? r->where : "1", item);
	return look(sql);
}

/* Returns false if the field has no value that the test could know to be valid. */
static bool value_for(const struct axl_field *f, int item, char value[100])
{
	static const char *const texts[] = { "a<b", "R&D \"x\"", "Zo\xc3\xab", "it's", "]]>" };
	size_t n = 0;

	value[0] = '\0';
	while (f->values && f->values[n])
		n++;
	if (f->refers)
		snprintf(value, 100, "%s", target(f->refers, item));
	else if (!strcmp(f->name, "userId"))
		snprintf(value, 100, "u%d", item + 1);
	else if (!strcmp(f->name, "addressIpv4"))
		snprintf(value, 100, "127.0.%u.%u", (unsigned)item, ++serial % 250);
	else if (n)
		snprintf(value, 100, "%s", f->values[prng_below(&prng, n)]);
	else if (f->form == AXL_FLAG)
		snprintf(value, 100, "%s", prng_below(&prng, 2) ? "true" : "false");
	else if (f->form == AXL_NUMBER)
		snprintf(value, 100, "%d", 3 * item + 2 + (int)prng_below(&prng, 3));
	else if (f->form != AXL_ENUM && (f->column || f->sql) &&
		 strcmp(f->name, "description") != 0)
		snprintf(value, 100, "%s%u", strcmp(f->name, "name") ? "" : "N", 50000 + ++serial);
	else if (f->form != AXL_ENUM)
		snprintf(value, 100, "%s", texts[prng_below(&prng, N(texts))]);
	for (size_t i = 0; i < N(required); i++)
		if (!strcmp(f->name, required[i][0]))
			snprintf(value, 100, "%s", required[i][1]);
	return *value;
}

static void expect(const char *path, const char *value)
{
	ck_assert_uint_lt(expected_n, EXPECTED_MAX);
	snprintf(expected[expected_n].path, sizeof(expected[0].path), "%s", path);
	snprintf(expected[expected_n++].value, sizeof(expected[0].value), "%s", value);
}

static void generate(FILE *out, const struct axl_field *fields, const char *above, int item,
		     bool adding);

static void generate_one(FILE *out, const struct axl_field *f, const char *path, int item,
			 bool adding)
{
	char name[100], value[100], below[200];

	snprintf(name, sizeof(name), "%s", f->name);
	if (!adding && (f->how & AXL_KEY))
		snprintf(name, sizeof(name), "new%c%s", f->name[0] - 'a' + 'A', f->name + 1);
	if (f->form == AXL_ANY) {
		fprintf(out, "<%s><a><b>1 &lt; 2</b></a></%s>", name, name);
		snprintf(below, sizeof(below), "%s/a/b", path);
		expect(below, "1 < 2");
	} else if (f->form == AXL_GROUP && (f->refers || !strcmp(name, "dirn"))) {
		snprintf(value, sizeof(value), "%d", first_number + item);
		fprintf(out, "<%s><pattern>%s</pattern></%s>", name, value, name);
		snprintf(below, sizeof(below), "%s/pattern", path);
		expect(below, value);
	} else if (f->form == AXL_GROUP) {
		fprintf(out, "<%s>", name);
		generate(out, f->fields, path, item, adding);
		fprintf(out, "</%s>", name);
	} else if (value_for(f, item, value)) {
		envelope_put(out, name, value);
		expect(path, f->form == AXL_SECRET ? "" : value);
	}
}

static void generate(FILE *out, const struct axl_field *fields, const char *above, int item,
		     bool adding)
{
	bool chosen = false;

	for (const struct axl_field *f = fields; f->name; f++) {
		const bool choice =
			(f->how & AXL_CHOICE) || (f->form == AXL_TEXT && (f->how & AXL_OPTIONAL));
		/* Lists without positions are sorted by name, so they get one item. */
		const bool twice = (f->how & AXL_MANY) && f->uuid;
		char path[160];

		if (((f->how & (AXL_FIXED | AXL_SHARED)) && strcmp(f->name, "dirn") != 0) ||
		    (choice && chosen) || f->since > versions[version].number)
			continue;
		chosen = chosen || choice;
		for (int i = 0; i <= twice; i++) {
			snprintf(path, sizeof(path), "%s/%s[%d]", above, f->name, i + 1);
			generate_one(out, f, path, twice ? i : item, adding);
		}
	}
}

/* The content of an add, or of an update of that UUID. The caller frees it. */
static char *content_for(const struct axl_object *o, const char *uuid)
{
	char *content;
	size_t n;
	FILE *out = open_memstream(&content, &n);

	expected_n = 0;
	/* A route point cannot have a number that is in a line group. */
	first_number = strcmp(o->name, "ctiRoutePoint") ? 7001 : 7011;
	if (uuid)
		envelope_put(out, "uuid", uuid);
	else
		fprintf(out, "<%s>", o->name);
	generate(out, o->field.fields, "//return/*", 0, !uuid);
	if (!uuid)
		fprintf(out, "</%s>", o->name);
	fclose(out);
	return content;
}

static void write_and_compare(const struct axl_object *o, char uuid[40], bool adding)
{
	const struct axl_type *type = o->root.source->type;
	char *content = content_for(o, adding ? NULL : uuid), key[60];

	call(adding ? "add" : "update", type, content);
	free(content);
	if (adding)
		snprintf(uuid, 40, "%s", managed_xpath(m, "//return"));
	ck_assert_str_eq(managed_xpath(m, "//return"), uuid);
	snprintf(key, sizeof(key), "<uuid>%s</uuid>", uuid);
	call("get", type, key);
	for (size_t i = 0; i < expected_n; i++) {
		const char *value = managed_xpath(m, expected[i].path);

		ck_assert_msg(!strcmp(value, expected[i].value), "%s %s: sent '%s', got '%s'",
			      type->name, expected[i].path, expected[i].value, value);
	}
}

static void exercise(const struct axl_object *o)
{
	const struct axl_type *type = o->root.source->type;
	char uuid[40], key[60], listed[120];

	if (!(type->can & AXL_CAN_LIST)) {
		if (type->can)
			call("get", type,
			     strstr(type->name, "Analog") ? "<name>AALN/S0/0@gw</name>"
							  : "<name>S0/DS1-0@gw</name>");
		return;
	}
	if (type->can & AXL_CAN_ADD) {
		write_and_compare(o, uuid, true);
		write_and_compare(o, uuid, false);
	}
	call("list", type, "");
	if (!(type->can & AXL_CAN_ADD))
		snprintf(uuid, sizeof(uuid), "%s", managed_xpath(m, "//return/*[1]/@uuid"));
	snprintf(listed, sizeof(listed), "count(//return/%s[@uuid = '%s'])", o->name, uuid);
	ck_assert_msg(strcmp(managed_xpath(m, listed), "0") != 0, "%s is not listed", type->name);
	snprintf(key, sizeof(key), "<uuid>%s</uuid>", uuid);
	if (type->can & AXL_CAN_GET)
		call("get", type, key);
	if (type->can & AXL_CAN_UPDATE)
		call("update", type, key);
	if (type->can & AXL_CAN_REMOVE) {
		call("remove", type, key);
		attempt("get", type, key);
		ck_assert_str_eq(managed_xpath(m, "//axlcode"), "5007");
	}
	ck_assert_msg(!strcmp(look("SELECT count(*) FROM rehomeaxl"), "0"),
		      "%s leaves fields behind", type->name);
}

START_TEST(get_returns_what_add_and_update_sent)
{
	prng_key(&prng, (uint64_t)_i, "", "axl");
	for (size_t i = 0; i < map->objects_n; i++)
		exercise(&map->objects[i]);
}
END_TEST

START_TEST(all_responses_validate_against_the_schema)
{
	char path[1000];
	xmlSchemaParserCtxt *parser;
	xmlSchema *schema;

	version = (size_t)_i;
	snprintf(path, sizeof(path), "%s/AXLSoap.xsd", interop_schema(versions[version].name));
	parser = xmlSchemaNewParserCtxt(path);
	schema = xmlSchemaParse(parser);
	ck_assert_ptr_nonnull(schema);
	validator = xmlSchemaNewValidCtxt(schema);
	xmlSchemaSetValidStructuredErrors(validator, (xmlStructuredErrorFunc)on_invalid, NULL);
	prng_key(&prng, 100 + version, "", "axl");
	for (size_t i = 0; i < map->objects_n; i++) {
		const struct axl_type *type = map->objects[i].root.source->type;
		char key[60];

		/* The objects that AXL did not write have default values. */
		attempt("list", type, "");
		snprintf(key, sizeof(key), "<uuid>%s</uuid>", managed_xpath(m, "//return/*/@uuid"));
		if ((type->can & AXL_CAN_GET) && strchr(key, '{'))
			call("get", type, key);
		exercise(&map->objects[i]);
	}
	xmlSchemaFreeValidCtxt(validator);
	validator = NULL;
	xmlSchemaFree(schema);
	xmlSchemaFreeParserCtxt(parser);
}
END_TEST

static unsigned char *image(sqlite3_int64 *size)
{
	unsigned char *bytes = sqlite3_serialize(db_sqlite(m->db), "main", size, 0);

	ck_assert_ptr_nonnull(bytes);
	return bytes;
}

/* Puts a control character into a random value, which no field accepts. */
static char *damaged(const char *content)
{
	const size_t n = strlen(content);
	size_t at = (size_t)prng_below(&prng, n);
	char *text;

	while (content[at] != '>' || !content[at + 1] || content[at + 1] == '<')
		at = (at + 1) % n;
	ck_assert_int_gt(asprintf(&text, "%.*sx&#127;%s", (int)at + 1, content, content + at + 1),
			 0);
	return text;
}

START_TEST(a_failed_write_changes_nothing)
{
	size_t failures = 0;

	prng_key(&prng, 7, "", "axl");
	for (size_t i = 0; i < 6 * map->objects_n; i++) {
		const struct axl_object *o = &map->objects[i / 6];
		const struct axl_type *type = o->root.source->type;
		sqlite3_int64 size, new_size;
		unsigned char *before, *after;
		char uuid[40], *content, *bad;

		if (!(type->can & AXL_CAN_ADD))
			continue;
		if (i % 6 == 0)
			write_and_compare(o, uuid, true);
		content = content_for(o, i % 2 ? uuid : NULL);
		bad = damaged(content);
		before = image(&size);
		attempt(i % 2 ? "update" : "add", type, bad);
		after = image(&new_size);
		failures += m->reply.status == 500;
		ck_assert_msg(m->reply.status == 200 ||
				      (size == new_size && !memcmp(before, after, (size_t)size)),
			      "%s changed the database: %s", type->name, m->reply.body);
		sqlite3_free(before);
		sqlite3_free(after);
		free(content);
		free(bad);
	}
	ck_assert_uint_gt(failures, 4 * map->objects_n);
}
END_TEST

START_TEST(the_manual_lists_each_type_with_its_operations)
{
	static const char *const verbs[] = { "get", "list", "add", "update", "remove" };
	static char manual[30000];
	FILE *file = fopen("docs/reference/axl.md", "r");
	size_t rows = 0, hidden = 0;

	ck_assert_ptr_nonnull(file);
	ck_assert_uint_lt(fread(manual, 1, sizeof(manual) - 1, file), sizeof(manual) - 1);
	fclose(file);
	for (const struct axl_type *type = axl_types; type->name; type++) {
		char row[200];
		int n = snprintf(row, sizeof(row), "\n| `%s` |", type->name);

		if (!type->can) {
			hidden++;
			continue;
		}
		for (size_t i = 0; i < N(verbs) && type->can != AXL_CAN_ALL; i++)
			if (type->can & (1u << i))
				n += snprintf(row + n, sizeof(row) - (size_t)n, "%s %s",
					      row[n - 1] == '|' ? "" : ",", verbs[i]);
		snprintf(row + n, sizeof(row) - (size_t)n, "%s | %s%s",
			 type->can == AXL_CAN_ALL ? " all" : "", type->kind ? "`" : "",
			 type->kind ? type->kind : "");
		ck_assert_msg(strstr(manual, row) != NULL, "docs/reference/axl.md needs the row %s",
			      row);
	}
	for (const char *at = strstr(manual, "\n| Type |"); at && at[1] == '|';
	     at = strchr(at + 1, '\n'))
		rows++;
	ck_assert_uint_eq(rows - 2 + hidden, map->objects_n);
}
END_TEST

int main(int argc, char **argv)
{
	struct suite_case cases[] = {
		SUITE_LOOP(get_returns_what_add_and_update_sent, 0, 2),
		SUITE_LOOP(all_responses_validate_against_the_schema, 0, N(versions)),
		SUITE_CASE(a_failed_write_changes_nothing),
		SUITE_CASE(the_manual_lists_each_type_with_its_operations),
	};

	for (size_t i = 0; i < N(cases); i++) {
		cases[i].setup = set_up;
		cases[i].teardown = tear_down;
	}
	return suite_main(argc, argv, "interop/test_axl_map", cases, N(cases));
}
