/*
 * Fields that Rehome does not model. rehomeaxl has those that differ from their defaults: a simple
 * value as text, a reference as a pkid, and a list as XML. Stored XML is parsed and copied again for
 * each response, because it may have another version and because the database file can be edited.
 */
#include "sim/manage/axl/work.h"

#include <stdlib.h>
#include <string.h>

#include "common/base/checked.h"
#include "common/base/xml_text.h"

#define KEPT_MAX       65536 /* bytes of one list */
#define LATEST_VERSION 999

struct copy {
	struct axl_work *work;
	FILE *out;
	const bool *wanted;
	int version;
	int rc; /* of the last invalid value, which is replaced by the default */
};

static void copy_any(FILE *out, const xmlNode *node)
{
	const char *name = (const char *)node->name;
	const xmlNode *child = envelope_child(node, NULL);

	if (strchr(name, ':')) /* an undeclared prefix */
		return;
	fprintf(out, "<%s>", name);
	if (!child)
		xml_text(out, envelope_text(node));
	for (; child; child = envelope_next(child, NULL))
		copy_any(out, child);
	fprintf(out, "</%s>", name);
}

static void copy_all(struct copy *c, const struct axl_element *e, const xmlNode *parent);

static void copy_one(struct copy *c, const struct axl_element *e, const xmlNode *node)
{
	const struct axl_field *f = e->field;
	bool chosen = false;
	const char *value;

	if (f->form == AXL_ANY) {
		copy_any(c->out, node);
		return;
	}
	if (f->form != AXL_GROUP) {
		const int rc = axl_value(c->work, f, node, &value);

		c->rc = rc ? rc : c->rc;
		axl_put(c->out, e, rc || f->form == AXL_SECRET ? NULL : value, NULL);
		return;
	}
	fprintf(c->out, "<%s>", f->name);
	for (size_t i = 0; i < e->children_n; i++) {
		const struct axl_element *child = &e->children[i];

		if (child->field->how & AXL_CHOICE) {
			if (chosen || axl_is_blank(envelope_child(node, child->field->name), false))
				continue;
			chosen = true;
		}
		if (axl_is_wanted(child, c->wanted, c->version))
			copy_all(c, child, node);
	}
	fprintf(c->out, "</%s>", f->name);
}

/* Copies the parent's children that are this element. */
static void copy_all(struct copy *c, const struct axl_element *e, const xmlNode *parent)
{
	const bool many = e->field->how & AXL_MANY;
	const xmlNode *node = envelope_child(parent, e->field->name);

	if (!many &&
	    (e->field->form == AXL_ANY ? !envelope_child(node, NULL) : axl_is_blank(node, false))) {
		fputs(e->blank, c->out);
		return;
	}
	for (; node; node = many ? envelope_next(node, e->field->name) : NULL)
		if (!many || !axl_is_blank(node, false))
			copy_one(c, e, node);
}

/* The stored elements become the children of e->operation. */
static bool parse(struct envelope *e, const char *xml)
{
	char *text;
	const int n = asprintf(&text, "<Envelope><Body><kept>%s</kept></Body></Envelope>", xml);
	bool parsed;

	if (n < 0)
		abort();
	parsed = envelope_parse(e, text, (size_t)n);
	free(text);
	return parsed;
}

int axl_put_kept(struct axl_work *w, const struct axl_element *e, const char *value,
		 const bool *wanted)
{
	struct copy c = { w, w->request->out, wanted, w->request->version, 0 };
	const struct axl_reference *r = e->field->refers;
	const char *name = NULL;
	struct envelope stored;
	char sql[200];
	int rc = 0;

	if (e->whole) {
		copy_all(&c, e, parse(&stored, value) ? stored.operation : NULL);
		envelope_free(&stored);
		w->code = 0;
	} else if (r) {
		snprintf(sql, sizeof(sql), "SELECT %s FROM %s WHERE pkid = ?1", r->name, r->table);
		rc = axl_look(w, sql, value, NULL, &name);
		axl_put(c.out, e, name, value);
	} else {
		axl_put(c.out, e, value, NULL);
	}
	return rc;
}

/* The XML of one node, or with `all` of those of its children that are this element. */
static int xml_of(struct axl_work *w, const struct axl_element *e, const xmlNode *node, bool all,
		  const char **xml)
{
	char *text = NULL;
	size_t n;
	struct copy c = { w, checked_memstream(&text, &n), NULL, LATEST_VERSION, 0 };

	(all ? copy_all : copy_one)(&c, e, node);
	fclose(c.out);
	*xml = axl_print(w, "%s", text);
	free(text);
	return c.rc;
}

/* Applies addList or removeList to the stored XML of a list. */
static int change_items(struct axl_work *w, const struct axl_element *e, const xmlNode *change,
			bool adding, const char **xml)
{
	const struct axl_element *item = e->children;
	const char *name = e->field->name, *one;
	const size_t tag = strlen(name) + 2, n = strlen(*xml);
	char *items = axl_allocate(w, 2 * KEPT_MAX), *at;
	int rc = 0;

	if (n > 2 * tag && n <= KEPT_MAX)
		memcpy(items, *xml + tag, n - 2 * tag - 1);
	for (const xmlNode *node = envelope_child(change, item->field->name);
	     node && !rc && strlen(items) <= KEPT_MAX;
	     node = envelope_next(node, item->field->name)) {
		rc = xml_of(w, item, node, false, &one);
		at = strstr(items, one);
		if (adding && !at)
			snprintf(items + strlen(items), KEPT_MAX, "%s", one);
		else if (!adding && at)
			memmove(at, at + strlen(one), strlen(at + strlen(one)) + 1);
	}
	*xml = *items ? axl_print(w, "<%s>%s</%s>", name, items, name) : e->blank;
	return rc;
}

static int whole_value(struct axl_edit *edit, const struct axl_element *e, const xmlNode *parent,
		       const xmlNode *node, const char **xml)
{
	struct axl_work *w = edit->work;
	const bool list = e->children_n == 1;
	const xmlNode *add = list ? axl_prefixed(parent, "add", e->field->name) : NULL;
	const xmlNode *drop = list ? axl_prefixed(parent, "remove", e->field->name) : NULL;
	int rc = 0;

	*xml = NULL;
	if (node)
		rc = xml_of(w, e, parent, true, xml);
	else if (add || drop)
		rc = axl_look(w, "SELECT value FROM rehomeaxl WHERE owner = ?1 AND element = ?2",
			      edit->pkid, e->path, xml);
	if (!*xml && (add || drop))
		*xml = "";
	if (!rc && drop)
		rc = change_items(w, e, drop, false, xml);
	if (!rc && add)
		rc = change_items(w, e, add, true, xml);
	if (!rc && *xml && strlen(*xml) >= KEPT_MAX)
		return axl_refuse(w, AXL_INVALID,
				  "%s is too large; the maximum is %d bytes of XML.",
				  e->field->name, KEPT_MAX);
	return rc;
}

int axl_keep(struct axl_edit *edit, const struct axl_element *e, const xmlNode *parent,
	     const xmlNode *node)
{
	const struct axl_field *f = e->field;
	const char *preset = f->preset ? f->preset : f->form == AXL_FLAG ? "false" : "";
	struct axl_work *w = edit->work;
	const char *value = NULL;
	int rc = 0;

	if (e->whole)
		rc = whole_value(edit, e, parent, node, &value);
	else if (node)
		rc = f->refers ? axl_resolve(w, f, node, &value) : axl_value(w, f, node, &value);
	if (rc || !value)
		return rc;
	if (!*value || !strcmp(value, e->whole ? e->blank : preset))
		return axl_run(w, "DELETE FROM rehomeaxl WHERE owner = ?1 AND element = ?2",
			       edit->pkid, e->path, NULL);
	axl_note(w, &w->unsimulated, f->name);
	return axl_run(w, "REPLACE INTO rehomeaxl (owner, element, value) VALUES (?1, ?2, ?3)",
		       edit->pkid, e->path, value);
}
