/* Describes the changes of a plan. */
#include "sim/tools/text/plan.h"

#include <stdlib.h>
#include <string.h>

#include "common/base/checked.h"
#include "sim/base/counted.h"
#include "sim/tools/audit/audit.h"

#define VALUE_SHOWN 60
#define EXAMPLES    3

static void print_member(FILE *out, const char *lead, const char *before, const char *name)
{
	fprintf(out, strchr(name, ',') ? "%s%s\"%s\"" : "%s%s%s", lead, before, name);
}

/* Writes the members of one list that the other lacks. Returns whether there are any. */
static bool print_missing(FILE *out, const char *verb, struct db_names list, struct db_names other,
			  const char *lead)
{
	size_t n = 0;

	/* Both are sorted. */
	for (size_t i = 0, k = 0; i < list.n; i++) {
		while (k < other.n && strcmp(other.names[k], list.names[i]) < 0)
			k++;
		if ((k == other.n || strcmp(other.names[k], list.names[i]) != 0) && n++ < EXAMPLES)
			print_member(out, n > 1 ? "" : lead, n > 1 ? ", " : verb, list.names[i]);
	}
	if (n > EXAMPLES)
		fprintf(out, " and %zu more", n - EXAMPLES);
	return n;
}

static void print_list(FILE *out, const char *lead, const struct text_field *f,
		       struct db_names list)
{
	for (size_t i = 0; i < list.n; i++)
		print_member(out, i ? "" : lead, i ? (const char[]){ f->separator, '\0' } : "",
			     list.names[i]);
	if (!list.n)
		fprintf(out, "%snone", lead);
}

char *plan_details(const struct change *c)
{
	char *text, old[16], new[16];
	size_t size, shown = 0;
	FILE *out = checked_memstream(&text, &size);

	for (size_t i = 0; c->have && c->want && i < c->want->type->n; i++) {
		const struct text_field *f = &c->want->type->fields[i];
		const struct db_names had = text_members(c->have, i),
				      has = text_members(c->want, i);
		const char *hidden =
			c->have->hidden && f->holds != TOPOLOGY_LIST ? c->have->hidden[i] : NULL;
		const char *was = hidden ? hidden : text_spelled(f, c->have->values[i], old),
			   *now = text_spelled(f, c->want->values[i], new);
		const int like = f->like ? text_field(c->want->type, f->like) : -1;

		if (!(c->fields & TEXT_BIT(i)) ||
		    (f->write == text_write_ping && f->holds == TOPOLOGY_INTEGER &&
		     !text_get(c->want, "ping")) ||
		    text_same(hidden ? hidden : c->have->values[i], c->want->values[i]) ||
		    (like >= 0 && text_same(c->have->values[i], c->have->values[like]) &&
		     text_same(c->want->values[i], c->want->values[like])))
			continue;
		fprintf(out, "%s %s", shown++ ? ";" : ":",
			f->reference == ADMIN_REF_ROUTE ? "destination" : f->key);
		if (f->how & TEXT_SET) {
			print_missing(out, " loses ", had, has,
				      print_missing(out, " gains ", has, had, "") ? "," : "");
		} else if (f->holds == TOPOLOGY_LIST) {
			print_list(out, " ", f, had);
			print_list(out, " -> ", f, has);
		} else if (!(f->how & TEXT_SECRET) &&
			   strlen(was) + strlen(now) <= 2 * (size_t)VALUE_SHOWN) {
			fprintf(out, " %s -> %s", *was ? was : "none", *now ? now : "none");
		}
	}
	fclose(out);
	return text;
}

/* A line for each setting that is new or different, in the terms of CUCM Administration. */
static void print_settings(FILE *out, const struct text_object *have,
			   const struct text_object *want)
{
	const uint64_t differing = text_differences(have, want);

	for (size_t i = 0; i < want->type->n; i++) {
		const struct text_field *f = &want->type->fields[i];
		const char *label =
			f->column ? audit_menu_label(want->type->kind->name, f->column) : NULL;
		char buffer[16];
		const char *value = text_spelled(f, want->values[i], buffer);

		if (!(differing & TEXT_BIT(i)) || f->how & (ADMIN_KEY | TEXT_SECRET) ||
		    text_same(f->column, "name"))
			continue;
		label = label ? label : f->admin && f->admin->label ? f->admin->label : f->key;
		fprintf(out, "      %s", label);
		if (f->holds == TOPOLOGY_LIST)
			print_list(out, " = ", f, text_members(want, i));
		else
			fprintf(out, " = %s",
				*value && !strchr(value, '\n') ? value
				: *value		       ? "see the topology"
							       : "none");
		fputc('\n', out);
	}
}

static void print_instructions(FILE *out, const struct change *c)
{
	const char *then, *path = audit_menu_path(object_of(c)->type->kind->name, &then);

	fputc('\n', out);
	if (path)
		fprintf(out, "    in %s\n", path);
	if (c->want)
		print_settings(out, c->have, c->want);
	if (!c->have && c->want->line)
		fprintf(out, "      first line = %s\n", c->want->line->number->key);
	if (then && c->have && c->want)
		fprintf(out, "    then %s\n", then);
}

static void print_name(FILE *out, const struct text_object *o)
{
	if (text_id(o->type) == TEXT_LINE)
		fprintf(out, "%s of %s", text_get(o, "index"), o->values[0]);
	else
		fputs(*o->key ? o->key : "\"\"", out);
}

/* The lines of a device that comes or goes are not reported by themselves, nor are its numbers unless
 * they are removed. */
static void mark_implied(struct text_model *m, const struct text_model *other, bool numbers)
{
	TEXT_EACH (line, m, TEXT_LINE)
		if (line->device && line->number && !line->device->wanted &&
		    !text_find(other, text_id(line->device->type), line->device->key)) {
			line->printed = true;
			line->number->printed =
				numbers && !text_find(other, TEXT_NUMBER, line->number->key);
		}
}

/* Whether the second change is the same as the first, for the object with the next name or number. */
static bool continues(const struct change *first, const char *details, const struct change *c,
		      int by)
{
	const struct text_object *a = object_of(first), *b = object_of(c);
	char name[SIM_COUNTED_SIZE], *others;
	bool same = a->type == b->type && !first->have == !c->have && !first->want == !c->want &&
		    !b->printed && !c->listed && sim_counted(name, a->values[0], by) &&
		    !strcmp(name, b->values[0]) &&
		    text_same(strchr(a->key, '/'), strchr(b->key, '/'));

	others = same ? plan_details(c) : NULL;
	same = same && !strcmp(details, others);
	free(others);
	return same;
}

static void count_others(const struct plan *p)
{
	struct text_changes *total = p->total;

	for (enum text_id id = 0; id < TEXT_TYPES; id++)
		for (const struct text_object *o = if_any_unwanted(p, id); o; o = o->next)
			total->skipped += o->omitted && id != TEXT_LINE && !o->wanted &&
					  !text_find(&p->fresh, id, o->key);
	for (enum text_id id = 0; id < TEXT_TYPES && !p->prune; id++)
		for (const struct text_object *o = if_any_unwanted(p, id); o; o = o->next)
			if (!o->printed && o->marks != PLAN_SWAPPED && plan_is_extra(p, o) &&
			    total->kept++ < EXAMPLES)
				snprintf(total->examples + strlen(total->examples),
					 sizeof(total->examples) - strlen(total->examples),
					 "%s%s %.40s", total->kept > 1 ? ", " : "", title_of(o),
					 o->key);
}

/* Enters the new changes in the ledger. Returns whether any change is an addition. */
static bool list_changes(struct plan *p)
{
	bool adds = false;

	for (size_t i = 0; i < p->n; i++) {
		const struct change *c = &p->changes[i];

		adds |= !c->have;
		if (c->listed)
			continue;
		ledger_list(p->ledger, c->have, c->want, c->fields);
		if (c->want) {
			c->want->listed |= c->have ? c->fields : UINT64_MAX;
			c->want->printed = false;
		}
	}
	return adds;
}

static size_t *counter_of(struct text_changes *total, const struct change *c)
{
	if (!c->have)
		return &total->added;
	return c->want ? &total->changed : &total->removed;
}

void plan_report(struct plan *p, bool first)
{
	struct text_changes *total = p->total;
	FILE *out = p->out;
	const bool adds = list_changes(p);

	if (first && adds) {
		text_link_lines(&p->wanted);
		mark_implied(&p->wanted, &p->stored, true);
	}
	if (if_any_unwanted(p, TEXT_LINE))
		mark_implied(&p->stored, &p->wanted, !p->prune);
	for (size_t i = 0, n = 1; i < p->n; i += n) {
		const struct change *c = &p->changes[i];
		char *details;

		n = 1;
		if (object_of(c)->printed || c->listed)
			continue;
		total->parameters |= text_id(object_of(c)->type) == TEXT_PARAMETER;
		details = plan_details(c);
		while (i + n < p->n && continues(c, details, c + n, (int)n))
			n++;
		*counter_of(total, c) += n;
		fprintf(out, "  %s%s %s ", first ? "" : "then ", verb_of(c),
			title_of(object_of(c)));
		print_name(out, object_of(c));
		if (n > 1)
			fprintf(out, " to %s (%zu)",
				text_id(object_of(c)->type) == TEXT_LINE
					? object_of(c + n - 1)->values[0]
					: object_of(c + n - 1)->key,
				n);
		if (p->a->instructs)
			print_instructions(out, c);
		else
			fprintf(out, "%s\n", details);
		free(details);
	}
	if (first)
		count_others(p);
}
