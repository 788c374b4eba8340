/*
 * page.h - one request for an administration page, and what the files of this folder share.
 *
 * Strings that these functions return are valid until the end of the request.
 */
#ifndef SIM_MANAGE_PAGES_PAGE_H
#define SIM_MANAGE_PAGES_PAGE_H

#include "sim/admin/search.h"
#include "sim/manage/base/call.h"
#include "sim/web/form.h"

#define PAGES		  "/ccmadmin"
#define PAGE_COUNT(array) (sizeof(array) / sizeof((array)[0]))

struct page {
	struct manage_call *call;
	struct admin *admin;
	struct sim_memory *memory;
	struct form query, form;
	const struct admin_kind *kind; /* from the path, or NULL */
	bool post, writable;
	struct db_error error;	/* why a change was refused; page_begin shows it */
	const char *reset_note; /* which devices a change leaves waiting for a reset, or NULL */
};

struct names {
	struct sim_memory *memory;
	const char **at;
	size_t n;
};

/* ---- text.c ---- */
/* Writes markup. The format can have %s, which is escaped, %d and %zu. */
void html(struct page *p, const char *format, ...) __attribute__((format(printf, 2, 3)));
void html_hidden(struct page *p, const char *name, const char *value);
void html_option(struct page *p, const char *value, const char *label, bool selected);
char *page_text(struct page *p, const char *format, ...) __attribute__((format(printf, 2, 3)));
/* "40,000" */
const char *page_number(struct page *p, size_t n);
/* With a capital first letter. */
const char *page_capital(struct page *p, const char *text);
/* A parameter of the query; "" if it is absent. */
const char *page_query(const struct page *p, const char *name);
/* Appends a parameter to the query of a URL. */
const char *page_url(struct page *p, const char *url, const char *name, const char *value);
/* The URL of this request, without the named parameters. The list ends with NULL. */
const char *page_here(struct page *p, ...) __attribute__((sentinel));
/* The page of one object, such as "edit". Only the keys among the values are used. */
const char *page_object_url(struct page *p, const struct admin_kind *kind, const char *action,
			    const char *const *values);
/* Appends a copy; arg is a struct names. */
void names_add(void *arg, const char *name);
bool names_have(const struct names *names, const char *name);
/* The lines of a text, without blank ones. */
struct names names_split(struct page *p, const char *text);
const char *names_join(const struct names *names, char separator);
/* The index of the column with exactly that name, or -1. */
int page_column(const struct admin_kind *kind, const char *name);

/* ---- frame.c ---- */
/* Writes the page up to its heading, followed by the result of the latest change. */
void page_begin(struct page *p, const char *title, const char *subject, const char *hint);
void page_end(struct page *p);
/* Replaces the response by an error page. */
void page_fail(struct page *p, unsigned status, const char *format, ...)
	__attribute__((format(printf, 3, 4)));
void page_fail_db(struct page *p, const struct db_error *e);
unsigned page_status_of(const struct db_error *e);
void page_redirect(struct page *p, const char *url);
/* Opens a form that is posted to the URL, with the CSRF token. */
void page_form(struct page *p, const char *url);
void page_home(struct page *p);

/* ---- label.c ---- */
struct label {
	const char *text, *section, *help;
};
struct label label_of_column(struct page *p, const struct admin_kind *kind, size_t column);
const char *label_of_kind(struct page *p, const struct admin_kind *kind, bool plural);
/* What the names in a column are names of, such as "device pool"; NULL for other columns. */
const char *label_target(const struct admin_column *c);
/* A query for the names that a column can hold, or NULL. */
const char *label_choices(const struct admin_column *c);

/* ---- list.c ---- */
struct rows {
	struct page *page;
	const char *const **at; /* the values of each row; never NULL strings */
	size_t n, total;
};
/* Reads search->limit rows and counts all. Returns false after page_fail_db. */
bool page_search(struct page *p, const struct admin_search *search, struct rows *rows);
/* Takes the condition and the page number from the query. */
void list_search(struct page *p, const struct admin_kind *kind, struct admin_search *search);
/* The controls of a find form, and the links to other pages of the result. */
void list_find_controls(struct page *p, const struct admin_search *search);
void list_pager(struct page *p, size_t skip, size_t limit, size_t total);
/* The brief columns that the search does not fix. With `ticked`, rows have checkboxes. */
void list_table(struct page *p, const struct admin_search *search, const struct rows *rows,
		const struct names *ticked);
void page_list(struct page *p);

/* ---- link.c ---- */
/* The page of an object by its type, as in label_target and dependency records; NULL if the type has
 * no pages. */
const char *link_to(struct page *p, const char *type, const char *name);
void html_link(struct page *p, const char *url, const char *text);
void page_open(struct page *p);

/* ---- edit.c, related.c ---- */
/* Reads the object that the query names. Returns false after page_fail_db. */
bool page_read_object(struct page *p, struct admin_object *o, const char **values);
/* "1000/Internal", "SEP000000000001 / 1" */
const char *page_key_text(struct page *p, const struct admin_object *o);
/* Whether the pages offer the operation (ADMIN_CAN_...) to this user. */
bool page_can(const struct page *p, const struct admin_kind *kind, unsigned operation);
void page_new(struct page *p);
void page_copy(struct page *p);
void page_edit(struct page *p);
void page_delete(struct page *p);
/* Tables of the objects that belong to one. Returns false after page_fail_db. */
bool page_related(struct page *p, const char *const *values);
void page_suggest(struct page *p); /* field.c */

/* ---- status.c ---- */
bool status_applies(const struct admin_kind *kind);
/* Writes the buttons Reset and Restart, if the object's type has them. */
void html_reset_buttons(struct page *p, const struct admin_object *o);
/* The registration status of each device, as a class and a text. */
struct status {
	const char *class, *text;
};
struct status *status_of_devices(struct page *p, const struct names *devices);
void html_status(struct page *p, const char *device, const struct status *status);
void page_status(struct page *p);
void page_reset(struct page *p);

/* ---- pages with a file of their own ---- */
void page_activation(struct page *p);
void page_association(struct page *p);
void page_checklist(struct page *p);
void page_depends(struct page *p);
/* For a refused removal: lists the first objects that use this one. */
void page_in_use(struct page *p, const char *const *values, const char *key);
void page_service_parameters(struct page *p);
void page_enterprise_parameters(struct page *p);

#endif
