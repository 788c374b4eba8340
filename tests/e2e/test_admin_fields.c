/* `admin export` and `admin import` carry every column of every type, and each field of field.def. */
#include "sim/admin/kind.h"
#include "tests/lib/rehome.h"
#include "tests/lib/suite.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#define COUNT(array) (sizeof(array) / sizeof((array)[0]))
#define ADMIN(database, format, ...)                                                               \
	rehome_here("admin --database %s " format, database __VA_OPT__(, ) __VA_ARGS__)
#define DONE(...) ck_assert_msg(ADMIN(__VA_ARGS__) == 0, "%s", rehome_output)

static const struct field {
	const char *kind, *key, *value, *help;
} fields[] = {
#define EXTRA(...) { __VA_ARGS__ },
#include "sim/admin/field.def"
#undef EXTRA
};

/* One object of each type, after those that it refers to. It has a value in each column that
 * refers to something or has a syntax; the test fills in the others. */
static const struct object {
	const char *kind, *key, *options;
} objects[] = {
	{ "location", "East", "" },
	{ "node", "n1", "--location East" },
	{ "group", "G", "--members n1" },
	{ "partition", "P", "" },
	{ "searchspace", "C", "--members P" },
	{ "srst", "S", "--ipaddr1 127.0.0.9" },
	{ "medialist", "ML", "" },
	{ "devicepool", "D", "--callmanagergroup G" },
	{ "mediaresource", "MR", "--mediatype transcoder --devicepool D" },
	{ "mediagroup", "MG", "--members MR" },
	{ "dialrules", "DR", "--patterns '8... 0'" },
	{ "usergroup", "UG", "--roles 'Standard CTI Enabled'" },
	{ "enduser", "ann", "--usergroups UG" },
	{ "phone", "SEP1", "--model 7970 --protocol SIP --pool D" },
	{ "port", "CP", "--pool D" },
	{ "routepoint", "RP", "--pool D" },
	{ "voicemailport", "VM", "--pool D" },
	{ "number", "1001/P", "" },
	{ "deviceprofile", "UDP", "--lines 1001/P --users ann" },
	{ "line", "SEP1 1", "1001/P --maxnumcalls 9" },
	{ "applicationuser", "app", "--usergroups UG --devices SEP1" },
	{ "pickupgroup", "PG", "7100" },
	{ "parknumber", "77XX/P", "n1" },
	{ "sipprofile", "SP", "" },
	{ "siptrunk", "T", "--pool D --destinations 127.0.0.7:5070" },
	{ "gateway", "S0/DS1-0@gw", "--protocol MGCP --pool D" },
	{ "routegroup", "RG", "--members T" },
	{ "localroutegroup", "LR", "" },
	{ "poolroutegroup", "D LR", "RG" },
	{ "routelist", "RL", "--callmanagergroup G --members RG" },
	{ "routepattern", "9.X/P", "--destination RL" },
	{ "translation", "8.X/P", "" },
	{ "linegroup", "LG", "--members 1001/P" },
	{ "huntlist", "HL", "--callmanagergroup G --members LG" },
	{ "huntpilot", "5000/P", "HL" },
	{ "voicemailpilot", "5000 C", "" },
	{ "directoryserver", "ldap1", "" },
	{ "application", "ivr", "--userid app --ctimanagers n1" },
	{ "loginservice", "EM", "--nodes n1 --phones SEP1" },
};

static void set_up(void)
{
	rehome_set_up();
	ck_assert_int_eq(chdir(rehome_place), 0);
	ck_assert_int_eq(rehome_here("admin create a.db"), 0);
	ck_assert_int_eq(rehome_here("admin create b.db"), 0);
	for (const struct object *o = objects; o < objects + COUNT(objects); o++)
		DONE("a.db", "add %s %s %s", o->kind, o->key, o->options);
}

/* The rows of a type (free). */
static char *exported(const char *database, const char *kind)
{
	DONE(database, "export %s", kind);
	return strdup(rehome_output);
}

/* The configuration as a topology (free). */
static char *saved(const char *database)
{
	ck_assert_msg(rehome_here("save - --database %s", database) == 0, "%s", rehome_output);
	return strdup(strstr(rehome_output, "return"));
}

/* Pools and media resources refer to each other, and so do users and devices. */
static void copy(void)
{
	DONE("b.db", "add medialist ML");
	DONE("b.db", "add enduser ann");
	for (int last = 0; last < 2; last++)
		for (const struct object *o = objects; o < objects + COUNT(objects); o++) {
			if (last != (!strcmp(o->kind, "medialist") || !strcmp(o->kind, "enduser")))
				continue;
			DONE("a.db", "export %s rows.csv", o->kind);
			DONE("b.db", "import %s rows.csv --update", o->kind);
		}
}

/* Tries values until the type's export changes. */
static bool vary(const struct object *o, const struct admin_column *c)
{
	static const char *const flags[] = { "t", "f", NULL };
	static const char *const others[] = { "7",     "700",  "2",    "3", "UDP",
					      "22:00", "fast", "CTIP", NULL };
	static const char *const names[] = {
		[ADMIN_REF_CSS] = "C",		[ADMIN_REF_LOCATION] = "East",
		[ADMIN_REF_SRST] = "S",		[ADMIN_REF_MEDIALIST] = "ML",
		[ADMIN_REF_ENDUSER] = "ann",	[ADMIN_REF_DIALRULES] = "DR",
		[ADMIN_REF_SIPPROFILE] = "SP",	[ADMIN_REF_GROUP] = "G",
		[ADMIN_REF_DISCARD] = "PreDot", [ADMIN_REF_NODE] = "n1",
		[ADMIN_REF_DEVICE] = "CP",	[ADMIN_REF_NUMBER] = "1001/P",
		[ADMIN_REF_MEDIAGROUP] = "MG",
	};
	const enum admin_reference reference = c->list ? c->list->reference : c->reference;
	const char *const named[] = { reference < COUNT(names) ? names[reference] : NULL, NULL };
	const char *const *value = c->type == ADMIN_FLAG ? flags : others;
	char *before = exported("a.db", o->kind);
	bool varied = false;

	for (value = *named ? named : value; *value && !varied; value++)
		if (ADMIN("a.db", "change %s %s --%s %s", o->kind, o->key, c->name, *value) == 0) {
			DONE("a.db", "export %s", o->kind);
			varied = strcmp(before, rehome_output) != 0;
		}
	free(before);
	return varied;
}

START_TEST(each_column_keeps_its_value)
{
	char *before, *after;
	int varied = 0;

	for (const struct object *o = objects; o < objects + COUNT(objects); o++)
		for (const struct admin_column *c = admin_kind(o->kind)->columns; c->name; c++)
			if (!(c->how & (ADMIN_KEY | ADMIN_WORD | ADMIN_FIXED)) &&
			    c->type != ADMIN_SHOWN && c->type != ADMIN_SECRET)
				varied += vary(o, c);
	ck_assert_int_gt(varied, 150);
	copy();
	for (const struct object *o = objects; o < objects + COUNT(objects); o++) {
		before = exported("a.db", o->kind);
		after = exported("b.db", o->kind);
		ck_assert_str_eq(after, before);
		free(before);
		free(after);
	}
}
END_TEST

static bool is_secret(const struct field *f)
{
	return strstr(f->key, "password") || strstr(f->key, "hash");
}

/* A value that the object does not have yet. */
static const char *value_of(const struct field *f)
{
	static const char *const values[][2] = {
		{ "callmanager", "f" },
		{ "assumed", "f" },
		{ "sip", "f" },
		{ "nodes", "" },
		{ "pools", "D" },
		{ "apps", "ivr" },
		{ "partition", "P" },
		{ "transport", "udp" },
		{ "pickup_group", "PG" },
		{ "ping_retry_ms", "700" },
		{ "digest_hash", "0123456789abcdef0123456789abcdef" },
	};

	for (size_t i = 0; i < COUNT(values); i++)
		if (!strcmp(values[i][0], f->key))
			return values[i][1];
	return !strcmp(f->value, "t|f") ? "t" : "7";
}

static const struct object *object_of(const struct field *f)
{
	const struct object *o = objects;

	while (o < objects + COUNT(objects) && strcmp(o->kind, f->kind) != 0)
		o++;
	ck_assert_msg(o < objects + COUNT(objects), "add a %s to the objects", f->kind);
	return o;
}

/* Sets the field with a file. */
static void import_field(const struct field *f)
{
	const struct object *o = object_of(f);
	const struct admin_kind *kind = admin_kind(f->kind);
	char text[400], *value = strdup(value_of(f));

	if (!strcmp(f->key, "password_hash")) {
		DONE("a.db", "add applicationuser other --password secret");
		ck_assert_int_eq(
			rehome_here("sql --database a.db \"SELECT credentials FROM credential "
				    "WHERE fkapplicationuser NOT NULL AND credentials <> ''\""),
			0);
		free(value);
		value = strndup(strchr(rehome_output, '$'),
				strcspn(strchr(rehome_output, '$'), " \n"));
		DONE("a.db", "remove applicationuser other");
	}
	snprintf(text, sizeof(text), "%s,%s\n%.*s,\"%s\"\n", kind->columns->name, f->key,
		 (int)strcspn(o->key, "/"), o->key, value);
	rehome_write("field.csv", text);
	DONE("a.db", "import %s field.csv --update", f->kind);
	free(value);
}

enum { PLAIN, PROTOCOLS, SECRETS, ROUNDS };

/* Only a SIP phone without encryption has a transport. */
static int round_of(const struct field *f)
{
	if (is_secret(f))
		return SECRETS;
	return !strcmp(f->key, "sip") || !strcmp(f->key, "encrypted") ? PROTOCOLS : PLAIN;
}

/* A password can be imported, but is never exported. */
START_TEST(each_field_keeps_its_value)
{
	char *usual, *last, *copied;

	DONE("a.db", "change phone SEP1 --digestuser %s", _i == SECRETS ? "ann" : "''");
	usual = saved("a.db");
	last = strdup(usual);
	for (const struct field *f = fields; f < fields + COUNT(fields); f++) {
		char *now;

		if (round_of(f) != _i)
			continue;
		import_field(f);
		now = saved("a.db");
		ck_assert_msg(strcmp(last, now) != 0, "%s.%s has its default", f->kind, f->key);
		free(last);
		last = now;
	}
	copy();
	copied = saved("b.db");
	ck_assert_str_eq(copied, _i == SECRETS ? usual : last);
	free(usual);
	free(last);
	free(copied);
}
END_TEST

int main(int argc, char **argv)
{
	struct suite_case cases[] = {
		SUITE_CASE_WITH(each_field_keeps_its_value, set_up, rehome_tear_down),
		SUITE_CASE_WITH(each_column_keeps_its_value, set_up, rehome_tear_down),
	};

	cases[0].loop_to = ROUNDS;
	return suite_main(argc, argv, "e2e/test_admin_fields", cases, COUNT(cases));
}
