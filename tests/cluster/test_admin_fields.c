/* `rehome admin` takes the fields of a topology by their names, and numbers for devices. */
#include <string.h>

#include "common/base/shell_text.h"
#include "common/db/db_recycle.h"
#include "sim/admin/field.h"
#include "sim/admin/model/model.h"
#include "tests/lib/db_admin.h"
#include "tests/lib/topology_text.h"

static void admin(struct db *db, const char *line)
{
	struct db_error e;

	ck_assert_msg(db_admin(db, line, &e) == 0, "%s: %s", line, e.text);
}

static void refuses(struct db *db, const char *line, const char *part)
{
	struct db_error e;

	ck_assert_msg(db_admin(db, line, &e) != 0, "%s", line);
	ck_assert_msg(strstr(e.text, part), "%s: %s", line, e.text);
}

static void saves(struct db *db, const char *part)
{
	char *text = save(db);

	ck_assert_msg(strstr(text, part), "no %s in:\n%s", part, text);
	free(text);
}

static void read_model(struct text_model *m, struct db *db)
{
	struct db_error e = { 0 };
	struct admin a;

	admin_open(&a, db);
	ck_assert_msg(text_from_db(m, &a, &e) == 0, "%s", e.text);
	admin_close(&a);
}

/* Sets the fields in which the objects differ. Returns how many those are. */
static int change(struct db *db, const struct text_object *have, const struct text_object *want)
{
	const struct admin_object key = text_key(have);
	char *line, name[300], buffer[16];
	size_t size;
	FILE *out = checked_memstream(&line, &size);
	int n = 0;

	admin_key_text(&key, name, sizeof(name));
	fprintf(out, "change %s %s", key.kind->name,
		strchr(have->key, ' ') ? SHELL_WORD(name) : name);
	for (size_t i = 0; i < want->type->n; i++) {
		const struct text_field *f = &want->type->fields[i];
		const struct db_names members = text_members(want, i);

		if (text_same(have->values[i], want->values[i]))
			continue;
		fprintf(out, " --%s '", f->write == text_write_password ? "password_hash" : f->key);
		for (size_t k = 0; k < members.n; k++)
			fprintf(out, "%.*s%s", k > 0, &f->separator, members.names[k]);
		fprintf(out, "%s'",
			f->holds == TOPOLOGY_LIST ? "" : text_spelled(f, want->values[i], buffer));
		n++;
	}
	fclose(out);
	if (n)
		admin(db, line);
	free(line);
	return n;
}

/* Neighbors can exclude each other, so a batch takes every 7th field. */
#define BATCHES 7

struct batch {
	int number, seen;
	FILE *out;
};

/* These add objects, or change a key or what is not one object's. */
static void add_to_batch(void *arg, const struct topology_field *f)
{
	struct batch *b = arg;

	if (b->seen++ % BATCHES == b->number && strcmp(f->table, "topology") != 0 &&
	    strcmp(f->table, "site") != 0 && strcmp(f->name, "srst") != 0 &&
	    strcmp(f->name, "dn") != 0 &&
	    (strcmp(f->name, "partition") != 0 || strcmp(f->table, "line") != 0) &&
	    strcmp(f->name, "count") != 0)
		fprintf(b->out, "['%s.%s'] = true, ", f->table, f->name);
}

static struct db *every_field(int number)
{
	char *prefix, *text;
	size_t size;
	struct batch b = { number, 0, checked_memstream(&prefix, &size) };
	struct db *db;

	fputs("local CHANGED = { ", b.out);
	topology_each_field(add_to_batch, &b);
	fputs("}", b.out);
	fclose(b.out);
	text = source_of("tests/cluster/stored/every-field.lua", prefix);
	db = create(text);
	free(prefix);
	free(text);
	return db;
}

START_TEST(each_field_is_an_option_with_the_same_meaning)
{
	int fields = 0;

	for (int batch = 0; batch < BATCHES; batch++) {
		struct db *db = every_field(BATCHES), *created = every_field(batch);
		struct text_model before, wanted, after;

		read_model(&before, db);
		read_model(&wanted, created);
		for (enum text_id id = 0; id < TEXT_PARAMETER; id++)
			TEXT_EACH (o, &wanted, id)
				if (text_find(&before, id, o->key))
					fields += change(db, text_find(&before, id, o->key), o);
		read_model(&after, db);
		for (enum text_id id = 0; id < TEXT_PARAMETER; id++)
			TEXT_EACH (o, &wanted, id) {
				const struct text_object *is = text_find(&after, id, o->key);

				for (size_t i = 0; is && i < o->type->n; i++)
					ck_assert_msg(text_same(is->values[i], o->values[i]),
						      "%s of %s is %s, not %s",
						      o->type->fields[i].key, o->key, is->values[i],
						      o->values[i]);
			}
		text_free(&before);
		text_free(&wanted);
		text_free(&after);
		db_recycle(&db);
		db_recycle(&created);
	}
	ck_assert_int_gt(fields, 130);
}
END_TEST

static void option_sets_its_column(const struct admin_kind *kind, size_t column)
{
	const struct admin_option option = admin_hyphenated(admin_option(kind, column));
	struct admin_object o = { .kind = kind };
	const char *value = "x";

	if (kind->columns[column].type == ADMIN_FLAG)
		value = "t";
	else if (kind->columns[column].type == ADMIN_WHOLE)
		value = "9";
	ck_assert_msg(admin_take_option(&o, option.name, strlen(option.name), value) &&
			      o.text[column],
		      "%s --%s", kind->name, option.name);
}

static void abbreviations_set_their_column(const struct admin_kind *kind, size_t column)
{
	const char *name = kind->columns[column].name;

	for (size_t n = 3; n <= strlen(name); n++) {
		struct admin_object o = { .kind = kind };

		if (admin_column(kind, name, n) != (int)column)
			continue;
		ck_assert_msg(admin_take_option(&o, name, n, "1") && text_same(o.text[column], "1"),
			      "%s --%.*s", kind->name, (int)n, name);
	}
}

START_TEST(the_help_names_each_column_so_that_it_is_found_and_abbreviations_keep_their_columns)
{
	for (size_t k = 0; admin_kind_at(k); k++) {
		const struct admin_kind *kind = admin_kind_at(k);

		for (size_t i = 0; kind->columns[i].name; i++) {
			if (kind->columns[i].type == ADMIN_SHOWN)
				continue;
			option_sets_its_column(kind, i);
			abbreviations_set_their_column(kind, i);
		}
	}
}
END_TEST

#define LAB                                                                                        \
	"return { nodes = { 'a', 'b' }, groups = { g = { 'a' } }, pools = { p = 'g' }, "           \
	"partitions = { 'P' }, search_spaces = { S = { 'P' } },"                                   \
	"pickup_groups = { { 'team', number = '7' } }, users = { u = { password = false } }, "     \
	"phones = { { 'SEP1', dn = '1001', count = 2 } } }"

START_TEST(a_device_takes_the_fields_of_its_only_line)
{
	struct db *db = create(LAB);

	admin(db, "add phone SEP3 --pool p --dn 1003 --partition P --count 2 --cfb 9 "
		  "--pickup-group team --sip t --transport udp");
	saves(db, "{ \"SEP3\", count = 2, dn = \"1003\", partition = \"P\", cfb = \"9\", "
		  "pickup_group = \"team\",\n      sip = true, transport = \"udp\" }");
	ck_assert_str_eq(unsaved, "");
	admin(db, "change phone 1001 --label Hall --ring 20 --css S --cti-restricted t");
	saves(db, "{ \"SEP1\", dn = \"1001\", label = \"Hall\", ring = 20, device_css = \"S\", "
		  "cti_restricted = true }");
	admin(db, "add phone SEP9 --pool p --dn 1009 --digest-user real --digest-password secret");
	saves(db, "{ \"SEP9\", dn = \"1009\", digest_user = \"real\",\n      digest_hash = ");
	admin(db, "add line 1002 2 2002");
	refuses(db, "change phone 1002 --label x", "has 2 lines");
	refuses(db, "change phone 1001 --transport udp", "only a SIP phone");
	refuses(db, "change phone 1001 --sip maybe", "sip 'maybe' must be t|f");
	refuses(db, "change phone 1001 --max-calls many", "max_calls 'many' is not a whole number");
	refuses(db, "change phone 1001 --lable x", "did you mean 'label'");
	db_close(&db);
}
END_TEST

START_TEST(an_abbreviation_takes_the_values_that_its_column_accepts)
{
	struct db *db = create(LAB);

	admin(db, "add translation 0 --mask 1001 --css S");
	admin(db, "add translation 5 --mask 1001 --css t");
	saves(db, "{ \"0\", mask = \"1001\", css = \"S\" },\n    { \"5\", mask = \"1001\", "
		  "caller_css = true }");
	admin(db, "change number 1001 --cfb 9");
	saves(db, "cfb = \"9\", cfb_int = \"\"");
	db_close(&db);
}
END_TEST

START_TEST(a_number_stands_for_its_device_and_a_site_lists_its_members)
{
	struct db *db = create(LAB);

	admin(db, "add deviceprofile Desk 1002");
	admin(db, "change line 1002 1 --label x");
	admin(db, "add controlled u 1002");
	saves(db, "devices = { \"SEP2\" }");
	admin(db, "change enduser u --devices 1001,SEP2");
	saves(db, "devices = { \"SEP1\", \"SEP2\" }");
	admin(db, "add line SEP1 2 1002");
	refuses(db, "remove controlled u 1002", "is on several devices (SEP1, SEP2)");
	admin(db, "add site far --nodes a --pools p");
	admin(db, "change site far --nodes b");
	refuses(db, "change site far --assumed maybe", "must be t or f");
	admin(db, "change site far --assumed f");
	saves(db, "return {\n  nodes");
	admin(db, "change site far --assumed t");
	saves(db, "assumed_sites = true");
	admin(db, "change pool p --srst true");
	saves(db, "far = { nodes = { \"b\" }, pools = { { \"p\", srst = true } } }");
	admin(db, "change pool p --srst false");
	saves(db, "far = { nodes = { \"b\" }, pools = { \"p\" } }");
	db_close(&db);
}
END_TEST

int main(int argc, char **argv)
{
	const struct suite_case cases[] = {
		SUITE_CASE(each_field_is_an_option_with_the_same_meaning),
		SUITE_CASE(
			the_help_names_each_column_so_that_it_is_found_and_abbreviations_keep_their_columns),
		SUITE_CASE(a_device_takes_the_fields_of_its_only_line),
		SUITE_CASE(an_abbreviation_takes_the_values_that_its_column_accepts),
		SUITE_CASE(a_number_stands_for_its_device_and_a_site_lists_its_members),
	};

	return suite_main(argc, argv, "cluster/test_admin_fields", cases,
			  sizeof(cases) / sizeof(cases[0]));
}
