/* Db: what call processing asks the database. Runs in the host's database thread. */
#include "callmanager/base/process.h"
#include "common/db/db_cache.h"
#include "common/db/db_cdr.h"
#include "common/db/db_message.h"
#include "common/msg/clone.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

/* Numbers in one answer: as many as a signal holds even if all texts of a NumberConfig are of full length. */
#define NUMBER_MAX (6 * DB_DN + 8 * DB_NAME + DB_TEXT + 64)
#define PAGE	   (SDL_SIGNAL_MAX / NUMBER_MAX)

static void serve_init(struct db *db, struct sdl_answer *a)
{
	struct db_error err = { 0 };
	DbInitRes res;

	db_init_answer(db, &res, &err);
	sdl_answer(a, SIG_DbInitRes, &res);
}

static void serve_device(struct db *db, const DbDeviceReq *req, struct sdl_answer *a)
{
	struct db_device_config config;
	struct db_device device;
	struct db_login login;
	struct db_error err = { 0 };
	DbDeviceRes res = DB_DEVICE_RES__INIT;

	res.name = req->name;
	res.has_cookie = req->has_cookie;
	res.cookie = req->cookie;
	if (db_device_by_name(db, req->name, &device, &err)) {
		res.result = db_result(err.code);
		res.text = err.text;
		sdl_answer(a, SIG_DbDeviceRes, &res);
		return;
	}
	db_device_config_make(&config, &device);
	if (device.logged_in && db_cdr_add_login(db, &config.message, &login, &err))
		res.text = err.text;
	else
		res.device = &config.message;
	res.result = db_result(err.code);
	if (!sdl_answer(a, SIG_DbDeviceRes, &res)) {
		res.device = NULL;
		res.result = DB_RESULT__DB_ERROR;
		res.text = DB_DEVICE_TOO_LONG;
		sdl_answer(a, SIG_DbDeviceRes, &res);
	}
	db_device_config_free(&config);
	db_device_free(&device);
}

static void serve_forward(struct db *db, const DbForwardReq *req, struct sdl_answer *a)
{
	struct db_error err = { 0 };
	DbForwardRes res = DB_FORWARD_RES__INIT;
	char number[DB_DN] = "", css[DB_NAME] = "";
	bool waiting = false;
	int rc = 0;

	if (req->has_message_waiting)
		rc = db_set_message_waiting(db, req->dn, req->partition, req->message_waiting,
					    &err);
	if (req->has_set && req->set)
		rc = db_set_forward_all(db, req->dn, req->partition, req->number, &err);
	if (!rc)
		rc = db_forward_all(db, req->dn, req->partition, number, css, &err);
	if (!rc)
		rc = db_message_waiting(db, req->dn, req->partition, &waiting, &err);
	res.has_message_waiting = res.message_waiting = waiting;
	res.has_lamp = res.lamp = req->has_message_waiting;
	res.result = db_result(rc);
	res.text = rc ? err.text : NULL;
	res.dn = req->dn;
	res.partition = req->partition;
	res.number = number[0] ? number : NULL;
	res.css = css[0] ? css : NULL;
	res.has_asker = req->has_asker;
	res.asker = req->asker;
	res.has_async_response = req->has_async_response;
	res.async_response = req->async_response;
	sdl_answer(a, SIG_DbForwardRes, &res);
}

/* A page being filled; its texts live as long as the page. */
struct page {
	struct sdl_answer *answer;
	size_t n;
	uint64_t last;
	NumberConfig number[PAGE];
	NumberConfig *list[PAGE];
	struct db_number row[PAGE];
	char *css[PAGE][2];
	SearchSpaceConfig **space; /* one, or NULL */
	CdrConfig cdr;
};

static void page_send(struct page *page, const struct db_error *err, bool more)
{
	DbNumbersRes res = DB_NUMBERS_RES__INIT;

	res.result = db_result(err->code);
	res.text = err->code ? (char *)err->text : NULL;
	res.number = page->list;
	res.n_number = page->n;
	res.last = page->last;
	res.more = more;
	res.search_space = page->space;
	res.n_search_space = page->space != NULL;
	res.cdr = page->cdr.enabled ? &page->cdr : NULL;
	sdl_answer(page->answer, SIG_DbNumbersRes, &res);
	page->n = 0;
}

static char *set(char *text)
{
	return text[0] ? text : NULL;
}

static void set_forwards(NumberConfig *n, struct db_forwards *f)
{
	n->cfa = set(f->cfa);
	n->cfna = set(f->cfna);
	n->cfna_int = set(f->cfna_int);
	n->cfur = set(f->cfur);
	n->cfur_int = set(f->cfur_int);
	n->cfa_css = set(f->cfa_css);
	n->cfna_css = set(f->cfna_css);
	n->cfna_int_css = set(f->cfna_int_css);
	n->cfur_css = set(f->cfur_css);
	n->cfur_int_css = set(f->cfur_int_css);
}

static int page_add(void *arg, const struct db_number *row)
{
	static const struct db_error fine;
	struct page *page = arg;
	struct db_number *r;
	NumberConfig *n;

	if (row->usage != DB_USAGE_DEVICE)
		return 0;
	if (page->n == PAGE)
		page_send(page, &fine, true);
	r = &page->row[page->n];
	n = &page->number[page->n];
	*r = *row;
	number_config__init(n);
	n->dn = r->dn;
	n->partition = set(r->partition);
	n->name = set(r->name);
	n->has_kind = r->device[0] != '\0';
	if (r->device_class == DB_CLASS_DEVICE_PROFILE) /* it is a phone's line when it is used */
		r->device_class = DB_CLASS_PHONE;
	n->kind = n->has_kind ? db_device_kind(r->device_class, r->model, r->protocol)
			      : DEVICE_KIND__DEVICE_UNKNOWN;
	set_forwards(n, &r->forwards);
	n->css = page->css[page->n];
	n->n_css = db_css_order(n->css, n->kind, r->forwards.line_css, r->device_css);
	page->list[page->n++] = n;
	page->last++;
	return 0;
}

static int page_add_pattern(void *arg, const struct db_pattern *row)
{
	static const struct db_error fine;
	struct page *page = arg;
	struct db_pattern_config config;

	db_pattern_config_make(&config, row);
	page_send(page, &fine, true); /* what was gathered, for the list is borrowed */
	page->list[page->n++] = &config.number;
	page->last++;
	page_send(page, &fine, true);
	return 0;
}

/* The partitions of one search space, as they come; a long list goes in pieces, each added to the one before. */
#define PARTITIONS 200

struct space_rows {
	struct page *page;
	char name[DB_NAME];
	char **partition;
	size_t n;
};

static void space_send(struct space_rows *rows)
{
	static const struct db_error fine;
	SearchSpaceConfig space = SEARCH_SPACE_CONFIG__INIT;
	SearchSpaceConfig *one = &space;

	if (!rows->name[0])
		return;
	space.name = rows->name;
	space.partition = rows->partition;
	space.n_partition = rows->n;
	rows->page->space = &one;
	page_send(rows->page, &fine, true);
	rows->page->space = NULL;
	for (size_t i = 0; i < rows->n; i++)
		free(rows->partition[i]);
	rows->n = 0;
}

static int space_add(void *arg, const char *css, const char *partition)
{
	struct space_rows *rows = arg;

	if (strcmp(rows->name, css) != 0) {
		space_send(rows);
		snprintf(rows->name, sizeof rows->name, "%s", css);
	}
	if (!partition[0])
		return 0;
	if (rows->n == PARTITIONS)
		space_send(rows);
	rows->partition = realloc(rows->partition, (rows->n + 1) * sizeof *rows->partition);
	if (!rows->partition || !(rows->partition[rows->n++] = strdup(partition)))
		abort();
	return 0;
}

static int send_spaces(struct db *db, struct page *page, struct db_error *err)
{
	struct space_rows rows = { .page = page };
	int rc = db_each_search_space(db, space_add, &rows, err);

	space_send(&rows);
	free(rows.partition);
	return rc;
}

static void send_whole_page(void *answer, const DbNumbersRes *page)
{
	sdl_answer(answer, SIG_DbNumbersRes, page);
}

/* One walk over all search spaces, numbers and patterns, answered in pages: the last one says so. */
static bool read_numbers(struct db *db, struct sdl_answer *a)
{
	struct page *page = calloc(1, sizeof *page);
	struct db_error err = { 0 };

	if (!page)
		abort();
	page->answer = a;
	if (db_read_begin(db, &err) == 0 && send_spaces(db, page, &err) == 0 &&
	    db_each_number(db, page_add, page, &err) == 0 &&
	    db_each_pattern(db, page_add_pattern, page, &err) == 0 &&
	    db_each_hunt_page(db, send_whole_page, a, &err) == 0 &&
	    db_each_media_page(db, send_whole_page, a, &err) == 0 &&
	    db_each_sip_page(db, send_whole_page, a, &err) == 0 &&
	    db_cdr_config(db, &page->cdr, &err) == 0)
		err.code = 0;
	db_read_end(db);
	page_send(page, &err, false);
	free(page);
	return !err.code;
}

struct keeping {
	struct db_cached *pages;
	struct sdl_answer *answer;
};

static bool keep_page(void *arg, uint16_t number, const void *page)
{
	struct keeping *k = arg;

	db_cached_add(k->pages, msg_clone(page));
	return sdl_answer(k->answer, number, page);
}

static void serve_numbers(struct db *db, struct sdl_answer *a)
{
	struct keeping k = { db_cached(db, __func__, ""), a };

	if (!k.pages)
		read_numbers(db, a);
	else if (!k.pages->complete)
		k.pages->complete = read_numbers(db, &(struct sdl_answer){ keep_page, &k });
	else
		for (size_t i = 0; i < k.pages->parts_n; i++)
			sdl_answer(a, SIG_DbNumbersRes, k.pages->parts[i]);
}

struct park_rows {
	ParkNumberConfig *rows;
	size_t n;
};

static int add_park(void *arg, const char *pattern, const char *partition, int node_id)
{
	struct park_rows *all = arg;
	ParkNumberConfig *p;

	all->rows = realloc(all->rows, (all->n + 1) * sizeof *all->rows);
	if (!all->rows)
		abort();
	p = &all->rows[all->n++];
	park_number_config__init(p);
	p->pattern = strdup(pattern);
	p->node = (uint32_t)node_id;
	p->partition = partition ? strdup(partition) : NULL;
	if (!p->pattern || (partition && !p->partition))
		abort();
	return 0;
}

static void serve_park_numbers(struct db *db, struct sdl_answer *a)
{
	struct park_rows all = { .n = 0 };
	struct db_error err = { 0 };
	DbParkNumbersRes res = DB_PARK_NUMBERS_RES__INIT;
	ParkNumberConfig *list[DB_PARK_NUMBERS_MAX];

	if (db_each_park_number(db, add_park, &all, &err) == 0)
		err.code = 0;
	res.result = db_result(err.code);
	res.n_number = all.n < DB_PARK_NUMBERS_MAX ? all.n : DB_PARK_NUMBERS_MAX;
	res.number = list;
	for (size_t i = 0; i < res.n_number; i++)
		list[i] = &all.rows[i];
	while (db_park_numbers_res__get_packed_size(&res) > SDL_SIGNAL_MAX)
		res.n_number--; /* only if hundreds have partitions with names of over 100 bytes */
	sdl_answer(a, SIG_DbParkNumbersRes, &res);
	for (size_t i = 0; i < all.n; i++) {
		free(all.rows[i].pattern);
		free(all.rows[i].partition);
	}
	free(all.rows);
}

static void serve(void *resource, const struct sdl_signal *request, struct sdl_answer *a)
{
	switch (request->number) {
	case SIG_DbInitReq:
		serve_init(resource, a);
		break;
	case SIG_DbDeviceReq:
		serve_device(resource, request->msg, a);
		break;
	case SIG_DbForwardReq:
		serve_forward(resource, request->msg, a);
		break;
	case SIG_DbNumbersReq:
		serve_numbers(resource, a);
		break;
	case SIG_DbParkNumbersReq:
		serve_park_numbers(resource, a);
		break;
	}
}

const struct sdl_type cm_db = {
	.name = "Db",
	.number = CM_DB,
	.serve = serve,
};
