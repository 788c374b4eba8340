/* What `rehome admin --help` prints, from the tables. */
#include <string.h>

#include "sim/admin/admin.h"
#include "sim/admin/field.h"
#include "sim/admin/unsimulated.h"
#include "sim/admin/work.h"

static const char *const types[] = {
	[ADMIN_TEXT] = "TEXT",	       [ADMIN_WHOLE] = "NUMBER", [ADMIN_FLAG] = "t|f",
	[ADMIN_REFERS] = "NAME",       [ADMIN_LIST] = "A,B,...", [ADMIN_SECRET] = "TEXT",
	[ADMIN_SHOWN] = "(read-only)",
};

#define TERM_WIDTH 32

/* Prints the left column of a row. The description of a long term goes on the next line. */
static void term(FILE *out, const char *prefix, const char *name, const char *arguments)
{
	int n = fprintf(out, "  %s%s %s", prefix, name, arguments);

	if (n > TERM_WIDTH) {
		fputc('\n', out);
		n = 0;
	}
	fprintf(out, "%*s", TERM_WIDTH + 2 - n, "");
}

static void help_of_column(const struct admin_kind *kind, size_t column, FILE *out)
{
	const struct admin_column *c = &kind->columns[column];
	const struct admin_option option = admin_hyphenated(admin_option(kind, column));
	const char *preset = option.inverted ? NULL : c->preset;

	term(out, c->type == ADMIN_SHOWN ? "" : "--", option.name, types[c->type]);
	fprintf(out, "%s%s%s%s%s\n",
		option.inverted ? "whether applications are denied control" : c->help,
		c->how & ADMIN_UNSIMULATED ? "; " NOT_SIMULATED : "", preset ? "; default: " : "",
		preset ? preset : "",
		(c->how & (ADMIN_FIXED | ADMIN_KEY)) == ADMIN_FIXED ? "; cannot be changed later"
								    : "");
}

static void help_of_options(const struct admin_kind *kind, FILE *out)
{
	struct admin_option option;
	const char *field;
	size_t column;

	for (size_t i = 0; kind->columns[i].name; i++)

		help_of_column(kind, i, out);
	for (size_t i = 0; admin_other_option(kind, i, &option); i++) {
		term(out, "--", admin_hyphenated(option).name, option.value);
		fprintf(out, "%s\n", option.help);
	}
	if (admin_series_applies(kind))
		fputs("\nA device with one line also takes its options, with the meanings that "
		      "they have in a topology; 'rehome admin change line --help' lists them.\n",
		      out);
	if (kind == admin_kind("line"))
		fputs("\nIt also takes --dn-description and --pickup-group for its number.\n", out);
	if (kind == admin_kind("line") || kind == admin_kind("number"))
		fputs("\nUnlike the fields of a topology, --cfb, --cfna and --cfur leave the "
		      "forward for internal calls alone. "
		      "--cfb-css and the like set both search spaces.\n",
		      out);
	for (size_t i = 0; (field = admin_clash(kind, i, &column)); i++) {
		const struct admin_column *c = &kind->columns[column];

		fprintf(out,
			"\nAs an abbreviation, --%s%s means --%s here, unlike in a topology.\n",
			field,
			c->type == ADMIN_FLAG			? " with t or f"
			: c->reference == ADMIN_REF_RINGSETTING ? " with a name or 0 to 5"
								: "",
			admin_hyphenated(admin_option(kind, column)).name);
	}
}

static void help_of_kind(const struct admin_kind *kind, FILE *out)
{
	char key[200];

	fprintf(out, "%s: %s\n\n", kind->title, kind->help);
	admin_key_usage(kind, false, key, sizeof(key));
	fprintf(out, "usage: rehome admin show%s %s %s\n",
		kind->can & ADMIN_CAN_REMOVE ? "|remove" : "", kind->name, key);
	if (kind->can & ADMIN_CAN_CHANGE)
		fprintf(out, "       rehome admin change %s %s --COLUMN VALUE...\n", kind->name,
			key);
	admin_key_usage(kind, true, key, sizeof(key));
	if (kind->can & ADMIN_CAN_ADD)
		fprintf(out, "       rehome admin add %s %s [--COLUMN VALUE]...\n", kind->name,
			key);
	fputs("\nColumns:\n", out);
	help_of_options(kind, out);
	if (admin_series_applies(kind)) {
		fputs("\nOptions of add:\n", out);
		for (const struct admin_series_option *o = admin_series_options; o->name; o++) {
			term(out, "--", o->name, o->value);
			fprintf(out, "%s\n", o->help);
		}
	}
	fputs("\nThe names are those of a topology; CUCM's column names work too.\n'rehome admin "
	      "--help' lists the other operations and options.\n",
	      out);
}

static void overview(FILE *out)
{
	const struct admin_kind *kind;

	fputs("usage: rehome admin OPERATION ... [--cluster NAME | --database FILE] [--json]\n\n"
	      "Configure a running cluster or a database file.\n\nOperations:\n",
	      out);
	for (const struct work_operation *o = work_operations; o->name; o++) {
		term(out, "", o->name, o->usage);
		fprintf(out, "%s\n", o->help);
	}
	fputs("\nOptions:\n", out);
	for (const struct work_option *o = work_options; o->name; o++) {
		term(out, "--", o->name, o->value ? o->value : "");
		fprintf(out, "%s\n", o->help);
	}
	fputs("\nObject types and their keys ('rehome admin add TYPE --help' lists the columns):\n",
	      out);
	for (size_t i = 0; (kind = admin_kind_at(i)); i++) {
		char key[200];

		admin_key_usage(kind, false, key, sizeof(key));
		term(out, "", kind->name, key);
		fprintf(out, "%s\n", kind->help);
	}
	for (const struct admin_alias *a = admin_aliases; a->name; a++) {
		term(out, "", a->name, "");
		fprintf(out, "the same as %s\n", a->kind);
	}
	fputs("\nInstead of the NAME of an existing device, you can give its number.\n", out);
}

void sim_admin_help(const char *const *words, size_t n, FILE *out)
{
	const struct admin_kind *kind = NULL;
	const struct work_operation *o = work_operations;
	struct db_error unknown;

	while (n > 1 && o->name && strcmp(o->name, words[0]) != 0)
		o++;
	for (size_t i = 0; i < n && !kind; i++)
		kind = admin_kind(words[i]);
	if (kind)
		help_of_kind(kind, out);
	else if (n > 1 && o->can && *words[1] != '-' && work_no_kind(words[1], &unknown))
		fprintf(out, "%s\n", unknown.text);
	else
		overview(out);
}
