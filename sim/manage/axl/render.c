/* Writes objects as XML. A get spends most of its time here, so it avoids formatted output. */
#include "sim/manage/axl/work.h"

#include <stdlib.h>
#include <string.h>

#include "common/base/checked.h"
#include "common/base/xml_text.h"

/* An object has hundreds of small pieces, for which fwrite costs more than the copying. */
struct buffer {
	FILE *file;
	size_t n;
	char text[8000];
};

struct row {
	struct axl_work *work;
	struct buffer *out;
	const bool *wanted;
	sqlite3_stmt *stmt;
	/* Its fields from rehomeaxl, once they have been read: pairs of a path and a value. */
	bool kept_read;
	char *kept;
	size_t kept_n;
};

bool axl_is_wanted(const struct axl_element *e, const bool *wanted, int version)
{
	return wanted ? wanted[e->number] : e->field->since <= version;
}

struct selection {
	int version;
	bool listing;
	bool *wanted, *columns;
};

static bool names_a_child(const struct axl_element *e, const xmlNode *tags)
{
	for (size_t i = 0; i < e->children_n; i++)
		if (envelope_child(tags, e->children[i].field->name))
			return true;
	return false;
}

/* `tags` is NULL to select all children. `own` is false within the rows of a group. */
static void select_children(struct selection *s, const struct axl_element *e, const xmlNode *tags,
			    bool own)
{
	s->wanted[e->number] = true;
	if (own && s->columns) {
		const int needed[] = { e->column, e->uuid, e->ctiid };

		for (size_t i = 0; i < sizeof(needed) / sizeof(*needed); i++)
			if (needed[i] >= 0)
				s->columns[needed[i]] = true;
	}
	for (size_t i = 0; i < e->children_n; i++) {
		const struct axl_element *child = &e->children[i];
		const struct axl_field *f = child->field;
		const xmlNode *tag = envelope_child(tags, f->name);

		if ((tags && !tag) || f->since > s->version ||
		    (s->listing && f->listed_until && f->listed_until < s->version))
			continue;
		select_children(s, child, names_a_child(child, tag) ? tag : NULL,
				own && !child->source);
	}
}

bool *axl_select(struct axl_work *w, const xmlNode *tags, bool listing, bool *columns)
{
	struct selection s = { .version = w->request->version, .listing = listing };

	s.wanted = axl_allocate(w, w->object->elements_n * sizeof(bool));
	s.columns = columns;
	/* An empty returnedTags selects everything, unless it asks for the uuid attribute. */
	if (!envelope_child(tags, NULL) && !envelope_attribute(tags, "uuid"))
		tags = NULL;
	select_children(&s, &w->object->root, tags, true);
	return s.wanted;
}

static void flush(struct buffer *out)
{
	if (out->n)
		fwrite(out->text, 1, out->n, out->file);
	out->n = 0;
}

static inline void put(struct buffer *out, const char *text, size_t n)
{
	if (n > sizeof(out->text) - out->n) {
		flush(out);
		fwrite(text, 1, n, out->file);
		return;
	}
	memcpy(out->text + out->n, text, n);
	out->n += n;
}

#define PUT(out, literal) put(out, literal, sizeof(literal) - 1)

static void put_text(struct buffer *out, const char *text)
{
	size_t n = 0;

	while (text[n] >= ' ' && text[n] <= '~' && text[n] != '&' && text[n] != '<' &&
	       text[n] != '>' && text[n] != '"')
		n++;
	put(out, text, n);
	if (text[n]) {
		flush(out);
		xml_text(out->file, text + n);
	}
}

static void open_tag(struct buffer *out, const struct axl_element *e, const char *pkid,
		     const char *ctiid)
{
	char uuid[AXL_UUID_SIZE];

	PUT(out, "<");
	put(out, e->field->name, e->name_n);
	if (ctiid) {
		PUT(out, " ctiid=\"");
		put_text(out, ctiid);
		PUT(out, "\"");
	}
	if (pkid) {
		PUT(out, " uuid=\"");
		put_text(out, axl_uuid(pkid, uuid));
		PUT(out, "\"");
	}
	PUT(out, ">");
}

static void close_tag(struct buffer *out, const struct axl_element *e)
{
	PUT(out, "</");
	put(out, e->field->name, e->name_n);
	PUT(out, ">");
}

static void put_value(struct buffer *out, const struct axl_element *e, const char *value,
		      const char *pkid)
{
	if (!value || !*value) {
		put(out, e->blank, e->blank_n);
		return;
	}
	open_tag(out, e, e->field->how & AXL_PLAIN ? NULL : pkid, NULL);
	put_text(out, e->field->form != AXL_FLAG ? value : *value == 't' ? "true" : "false");
	close_tag(out, e);
}

void axl_put(FILE *out, const struct axl_element *e, const char *value, const char *pkid)
{
	struct buffer buffer;

	buffer.file = out;
	buffer.n = 0;
	put_value(&buffer, e, value, pkid);
	flush(&buffer);
}

static const char *cell(const struct row *r, int column)
{
	return column < 0 ? NULL : (const char *)sqlite3_column_text(r->stmt, column);
}

static int read_kept(struct row *r)
{
	const char *owner = cell(r, 0);
	sqlite3_stmt *stmt =
		admin_sql(r->work->admin, "SELECT element, value FROM rehomeaxl WHERE owner = ?1",
			  1, &owner, &r->work->err);
	int rc;

	r->kept_read = true;
	while ((rc = axl_step(r->work, stmt)) > 0)
		for (int i = 0; i < 2; i++) {
			const char *text = (const char *)sqlite3_column_text(stmt, i);
			const size_t size = text ? strlen(text) + 1 : 1;
			char *grown = checked_realloc(r->kept, r->kept_n + size);

			memcpy(grown + r->kept_n, text ? text : "", size);
			r->kept = grown;
			r->kept_n += size;
		}
	return rc;
}

static int render_kept(struct row *r, const struct axl_element *e)
{
	const int rc = r->kept_read ? 0 : read_kept(r);

	for (size_t at = 0; at < r->kept_n && !rc;) {
		const char *path = r->kept + at, *value = path + strlen(path) + 1;

		if (*path == *e->path && !strcmp(path, e->path)) {
			flush(r->out);
			return axl_put_kept(r->work, e, value, r->wanted);
		}
		at = (size_t)(value - r->kept) + strlen(value) + 1;
	}
	put(r->out, e->blank, e->blank_n);
	return rc;
}

static int render(struct row *r, const struct axl_element *e);

static int render_row(const struct row *like, sqlite3_stmt *stmt, const struct axl_element *e)
{
	struct row r = {
		.work = like->work, .out = like->out, .wanted = like->wanted, .stmt = stmt
	};
	const int rc = render(&r, e);

	free(r.kept);
	return rc;
}

static int render_rows(struct row *r, const struct axl_element *e)
{
	const struct axl_element *item = e->children;
	const char *owner = cell(r, 0);
	sqlite3_stmt *stmt = NULL;
	int rc = 0;

	if (e->column < 0 || cell(r, e->column)) {
		stmt = admin_sql(r->work->admin, item->source->select[0], 1, &owner, &r->work->err);
		rc = axl_step(r->work, stmt);
	}
	if (rc <= 0) {
		put(r->out, e->blank, e->blank_n);
		return rc;
	}
	open_tag(r->out, e, NULL, NULL);
	while (rc > 0) {
		rc = render_row(r, stmt, item);
		if (!rc)
			rc = axl_step(r->work, stmt);
	}
	sqlite3_reset(stmt);
	close_tag(r->out, e);
	return rc;
}

static int render(struct row *r, const struct axl_element *e)
{
	const int version = r->work->request->version;
	int rc = 0;

	if (e->kept && cell(r, e->column)) { /* its SQL gives the XML, which takes precedence */
		flush(r->out);
		return axl_put_kept(r->work, e, cell(r, e->column), r->wanted);
	}
	if (e->kept)
		return render_kept(r, e);
	if (e->field->form != AXL_GROUP || e->whole) {
		const char *value = cell(r, e->column);

		put_value(r->out, e, value, value ? cell(r, e->uuid) : NULL);
		return 0;
	}
	if (e->children->source)
		return render_rows(r, e);
	if ((e->field->how & AXL_OPTIONAL) && !cell(r, e->column)) {
		put(r->out, e->blank, e->blank_n);
		return 0;
	}
	open_tag(r->out, e, cell(r, e->uuid), cell(r, e->ctiid));
	for (size_t i = 0; i < e->children_n && !rc; i++)
		if (axl_is_wanted(&e->children[i], r->wanted, version))
			rc = render(r, &e->children[i]);
	close_tag(r->out, e);
	return rc;
}

int axl_render(struct axl_work *w, sqlite3_stmt *row, const bool *wanted)
{
	struct buffer buffer;
	const struct row like = { .work = w, .out = &buffer, .wanted = wanted };
	int rc;

	buffer.file = w->request->out;
	buffer.n = 0;
	rc = render_row(&like, row, &w->object->root);
	flush(&buffer);
	return rc;
}
