/* The pages that add, copy, edit and delete one object. */
#include <string.h>

#include "sim/admin/user.h"
#include "sim/manage/pages/change.h"
#include "sim/manage/pages/field.h"

#define MEMBERS_MAX 10000

/* A kind that writes a secret to a file is changed only from the command line. */
static bool names_a_file(const struct admin_kind *kind)
{
	for (const struct admin_column *c = kind->columns; c->name; c++)
		if (c->type == ADMIN_SECRET && !admin_is_password(c))
			return true;
	return false;
}

bool page_can(const struct page *p, const struct admin_kind *kind, unsigned operation)
{
	return p->writable && (kind->can & operation) &&
	       (operation == ADMIN_CAN_REMOVE || !names_a_file(kind)) &&
	       (strcmp(kind->name, "service") || (p->call->rights & MANAGE_CONTROL));
}

static bool allow(struct page *p, unsigned operation)
{
	if (page_can(p, p->kind, operation))
		return true;
	if (!(p->kind->can & operation))
		page_fail(p, 404, "This operation does not exist for %s.", p->kind->plural);
	else if (!p->writable || !names_a_file(p->kind))
		page_fail(p, 403, "User '%s' is not allowed to change %s.", p->call->user,
			  p->kind->plural);
	else
		page_fail(p, 403, "Use the command line to create %s.", p->kind->plural);
	return false;
}

/* ---- reading ------------------------------------------------------------------------- */

struct reading {
	struct page *page;
	const char **values;
};

static int keep_values(void *arg, const struct admin_kind *kind, const char *const *values)
{
	const struct reading *r = arg;

	for (size_t i = 0; kind->columns[i].name; i++)
		r->values[i] = page_text(r->page, "%s", values[i] ? values[i] : "");
	return 0;
}

bool page_read_object(struct page *p, struct admin_object *o, const char **values)
{
	const struct admin_column *c = p->kind->columns;
	struct reading reading = { p, values };
	struct db_error e = { 0 };

	*o = (struct admin_object){ .kind = p->kind };
	for (size_t i = 0; c[i].name; i++) {
		const char *key = page_query(p, c[i].name);

		values[i] = "";
		if (c[i].how & ADMIN_KEY)
			o->text[i] = !*key && c[i].preset ? c[i].preset : key;
	}
	if (admin_read(p->admin, o, keep_values, &reading, &e)) {
		page_fail_db(p, &e);
		return false;
	}
	for (size_t i = 0; c[i].name; i++) /* as stored: device names ignore case */
		if (c[i].how & ADMIN_KEY)
			o->text[i] = values[i];
	return true;
}

const char *page_key_text(struct page *p, const struct admin_object *o)
{
	const char *key = "";

	for (size_t i = 0; o->kind->columns[i].name; i++) {
		const struct admin_column *c = &o->kind->columns[i];

		if ((c->how & ADMIN_KEY) && o->text[i] && *o->text[i])
			key = page_text(p, "%s%s%s", key,
					c->reference == ADMIN_REF_PARTITION ? "/"
					: i				    ? " / "
									    : "",
					o->text[i]);
	}
	return key;
}

static bool read_fields(struct page *p, struct admin_object *o, struct fields *f)
{
	const struct admin_column *c = p->kind->columns;
	struct db_error e = { 0 };

	if (!page_read_object(p, o, f->value))
		return false;
	for (size_t i = 0; c[i].name; i++) {
		struct names members = { .memory = p->memory };

		if (c[i].type == ADMIN_FLAG && !*f->value[i])
			f->value[i] = "f";
		if (c[i].type != ADMIN_LIST || field_is_related(p->kind, i))
			continue;
		if (admin_search_members(p->admin, c[i].list, o->pkid, names_add, &members, &e)) {
			page_fail_db(p, &e);
			return false;
		}
		f->value[i] = names_join(&members, '\n');
	}
	return true;
}

/* ---- saving -------------------------------------------------------------------------- */

/* A user's groups change one by one, which leaves concurrent changes of other groups alone. */
static void set_list(struct page *p, struct change *change, const struct fields *f, size_t i)
{
	const struct names was = names_split(p, f->was[i] && !f->adding ? f->was[i] : "");
	const struct names now = names_split(p, f->value[i]);

	if (now.n > MEMBERS_MAX || was.n > MEMBERS_MAX)
		db_error_set(&p->error, DB_EINPUT, "A list can have at most %d names.",
			     MEMBERS_MAX);
	else if (f->kind->columns[i].list->reference == ADMIN_REF_USERGROUP)
		change_ties(p, change, "membership", f->value[0], &was, &now);
	else
		change->first->value[i] = names_join(&now, ',');
}

static bool is_given(const struct fields *f, size_t i)
{
	const struct admin_column *c = &f->kind->columns[i];

	return field_is_settable(f, i) && !(c->how & ADMIN_KEY) && *f->value[i] &&
	       !(c->preset && !strcmp(c->preset, f->value[i]));
}

/* The user who is to control a device that is added from the checklist, or NULL. */
static const char *controller(const struct page *p, const struct fields *f)
{
	return f->adding && status_applies(f->kind) ? form_get(&p->query, "checklist") : NULL;
}

/* `keys` are those of the object before the change. */
static bool save(struct page *p, const struct fields *f, const char *const *keys)
{
	const struct admin_column *c = f->kind->columns;
	struct admin_object after = { .kind = f->kind };
	struct change change = { 0 };
	struct change_step *step =
		change_add(p, &change, f->adding ? ADMIN_CAN_ADD : ADMIN_CAN_CHANGE, f->kind, keys);
	bool any = f->adding;

	for (size_t i = 0; c[i].name; i++) {
		if (f->adding ? !is_given(f, i) : !field_changed(p, f, i))
			continue;
		if (c[i].type == ADMIN_LIST)
			set_list(p, &change, f, i);
		else
			step->value[i] = f->value[i];
	}
	for (size_t i = 0; c[i].name; i++) {
		/* A line's number and partition together select its directory number. */
		if (!f->adding && i && c[i].reference == ADMIN_REF_PARTITION &&
		    !(c[i].how & ADMIN_KEY) && (step->value[i - 1] || step->value[i])) {
			step->value[i - 1] = f->value[i - 1];
			step->value[i] = f->value[i];
		}
		any = any || step->value[i];
		after.text[i] = step->value[i] ? step->value[i] : step->key[i];
	}
	if (controller(p, f))
		change_add(p, &change, ADMIN_CAN_ADD, admin_kind("controlled"),
			   (const char *[ADMIN_COLUMNS_MAX]){ controller(p, f), keys[0] });
	if (!any) {
		change.first = step->next;
		change.n--;
	}
	if (p->error.code) {
		p->call->reply->status = page_status_of(&p->error);
		return false;
	}
	return change_apply(p, &change,
			    page_text(p, "%s %s was %s.", page_capital(p, f->kind->title),
				      page_key_text(p, &after), f->adding ? "added" : "changed"),
			    page_object_url(p, f->kind, "edit", after.text));
}

/* ---- pages --------------------------------------------------------------------------- */

/* Keeps the parameter that makes change_apply return to the checklist. */
static void begin_form(struct page *p, const char *url)
{
	const char *user = form_get(&p->query, "checklist");

	page_form(p, user ? page_url(p, url, "checklist", user) : url);
}

static void show_new(struct page *p, const struct fields *f)
{
	page_begin(p, page_text(p, "New %s", label_of_kind(p, p->kind, false)), "", p->kind->help);
	if (controller(p, f))
		html(p, "<p>The %s will be added to the Controlled Devices of <b>%s</b>.</p>\n",
		     p->kind->title, controller(p, f));
	begin_form(p, page_text(p, PAGES "/%s/new", p->kind->name));
	fields_write(p, f);
	html(p,
	     "<div class=\"save\"><button class=\"primary\">Save</button> "
	     "<a class=\"button\" href=\"" PAGES "/%s\">Cancel</a></div></form>\n",
	     p->kind->name);
	page_end(p);
}

static void explain_key(struct page *p)
{
	char usage[200];

	admin_key_usage(p->kind, false, usage, sizeof(usage));
	page_begin(p, page_text(p, "New %s", label_of_kind(p, p->kind, false)), "", p->kind->help);
	html(p,
	     "<p>The secret key is written to a file, so it can be created only from the command "
	     "line:</p><pre>%s add %s %s --file FILE</pre>\n",
	     change_program(p, "admin"), p->kind->name, usage);
	page_end(p);
}

/* The query can supply initial values. */
void page_new(struct page *p)
{
	struct fields f = { .kind = p->kind, .adding = true, .writable = true };

	if (!p->post && names_a_file(p->kind)) {
		explain_key(p);
		return;
	}
	if (!allow(p, ADMIN_CAN_ADD))
		return;
	for (size_t i = 0; p->kind->columns[i].name; i++) {
		const struct admin_column *c = &p->kind->columns[i];

		f.value[i] = p->post ? "" : page_query(p, c->name);
		if (!*f.value[i] && c->preset)
			f.value[i] = c->preset;
	}
	if (p->post)
		fields_read(p, &f);
	if (!p->post || !save(p, &f, f.value))
		show_new(p, &f);
}

void page_copy(struct page *p)
{
	struct fields f = { .kind = p->kind, .adding = true, .writable = true };
	struct admin_object o;

	if (!allow(p, ADMIN_CAN_ADD) || !read_fields(p, &o, &f))
		return;
	f.value[0] = "";
	for (size_t i = 0; p->kind->columns[i].name; i++)
		if (p->kind->columns[i].type == ADMIN_WHOLE &&
		    (p->kind->columns[i].how & ADMIN_FIXED))
			f.value[i] = "";
	show_new(p, &f);
}

static void write_action(struct page *p, const struct admin_object *o, const char *action,
			 const char *text)
{
	html(p, "<a class=\"button\" href=\"%s\">%s</a>\n",
	     page_object_url(p, p->kind, action, o->text), text);
}

static void write_actions(struct page *p, const struct admin_object *o)
{
	const struct admin_kind *kind = p->kind;
	const char *name = o->text[0];

	html(p, "<div class=\"actions\">");
	if (status_applies(kind)) {
		const struct names one = { p->memory, &name, 1 };

		html_status(p, name, status_of_devices(p, &one));
	}
	if (p->writable)
		html_reset_buttons(p, o);
	if (kind->depends == DB_KIND_USER)
		html(p, "<a class=\"button\" href=\"%s\">CTI Checklist</a>\n",
		     page_url(p, PAGES "/checklist", "user", name));
	if (kind->depends >= 0)
		write_action(p, o, "depends", "Dependency Records");
	if (kind->depends >= 0 && page_can(p, kind, ADMIN_CAN_ADD))
		write_action(p, o, "copy", "Copy");
	if (page_can(p, kind, ADMIN_CAN_REMOVE))
		write_action(p, o, "delete", "Delete");
	html(p, "</div>\n");
}

void page_edit(struct page *p)
{
	struct fields f = { .kind = p->kind, .writable = page_can(p, p->kind, ADMIN_CAN_CHANGE) };
	const char *stored[ADMIN_COLUMNS_MAX];
	struct admin_object o;

	if ((p->post && !allow(p, ADMIN_CAN_CHANGE)) || !read_fields(p, &o, &f))
		return;
	memcpy(f.was, f.value, sizeof(f.was));
	memcpy(stored, f.value, sizeof(stored));
	if (p->post) {
		fields_read(p, &f);
		if (save(p, &f, o.text))
			return;
	}
	page_begin(p, label_of_kind(p, p->kind, false), page_key_text(p, &o), NULL);
	write_actions(p, &o);
	html(p, "<div class=\"object\"><div class=\"settings\">");
	if (f.writable)
		begin_form(p, page_object_url(p, p->kind, "edit", o.text));
	fields_write(p, &f);
	if (f.writable)
		html(p, "<div class=\"save\"><button class=\"primary\">Save</button></div></form>");
	html(p, "</div>\n");
	if (!page_related(p, stored))
		return;
	html(p, "</div>\n");
	page_end(p);
}

/* A line or membership leads back to its device or user. */
static const char *after_delete(struct page *p, const char *const *values)
{
	const char *owner = link_to(p, label_target(&p->kind->columns[0]), values[0]);

	return owner && (p->kind->columns[1].how & ADMIN_KEY)
		       ? owner
		       : page_text(p, PAGES "/%s", p->kind->name);
}

/* Appends the removal of each object of the kind whose `column` names the device, and collects the
 * values of its column `shown`. Returns false after page_fail_db. */
static bool remove_parts(struct page *p, struct change *change, const char *kind,
			 const char *column, const char *device, const char *shown,
			 struct names *names)
{
	struct admin_search search = { .kind = admin_kind(kind),
				       .brief = true,
				       .limit = MEMBERS_MAX };
	struct rows rows;

	search.equal[page_column(search.kind, column)] = device;
	if (!page_search(p, &search, &rows))
		return false;
	for (size_t i = 0; i < rows.n; i++) {
		change_add(p, change, ADMIN_CAN_REMOVE, search.kind, rows.at[i]);
		names_add(names, rows.at[i][page_column(search.kind, shown)]);
	}
	return true;
}

static void write_parts(struct page *p, const char *text, const struct names *names)
{
	if (!names->n)
		return;
	html(p, "<p>%s:", text);
	for (size_t i = 0; i < names->n; i++)
		html(p, "%s <b>%s</b>", i ? "," : "", names->at[i]);
	html(p, ".</p>\n");
}

/* As in CUCM, a device's lines and its associations with users are deleted with it. */
void page_delete(struct page *p)
{
	const bool device = p->kind->depends == DB_KIND_DEVICE;
	struct names lines = { .memory = p->memory }, users = lines;
	const char *values[ADMIN_COLUMNS_MAX], *key;
	struct change change = { 0 };
	struct admin_object o;

	if (!allow(p, ADMIN_CAN_REMOVE) || !page_read_object(p, &o, values))
		return;
	key = page_key_text(p, &o);
	if (device &&
	    (!remove_parts(p, &change, "line", "fkdevice", values[0], "dnorpattern", &lines) ||
	     !remove_parts(p, &change, "controlled", "device", values[0], "user", &users)))
		return;
	change_add(p, &change, ADMIN_CAN_REMOVE, p->kind, o.text);
	if (p->post &&
	    change_apply(p, &change,
			 page_text(p, "%s %s was deleted.", page_capital(p, p->kind->title), key),
			 after_delete(p, values)))
		return;
	if (p->error.code == DB_EINUSE && p->kind->depends >= 0 && !device) {
		page_in_use(p, values, key);
		return;
	}
	page_begin(p, page_text(p, "Delete %s", label_of_kind(p, p->kind, false)), key, NULL);
	page_form(p, page_object_url(p, p->kind, "delete", o.text));
	html(p, "<p>Delete the %s <b>%s</b>? This cannot be undone.</p>\n", p->kind->title, key);
	write_parts(p, "Its lines are deleted with it", &lines);
	write_parts(p, "It is removed from the Controlled Devices of these users", &users);
	html(p, "<div class=\"actions\"><button class=\"danger\">Delete</button>\n");
	write_action(p, &o, "edit", "Cancel");
	if (p->kind->depends >= 0)
		write_action(p, &o, "depends", "Dependency Records");
	html(p, "</div></form>\n");
	page_end(p);
}
