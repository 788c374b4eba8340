/* The CPU time of administration pages with a large database. */
#include <sodium.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "sim/host/run_dir.h"
#include "sim/manage/pages/pages.h"
#include "sim/verify/bench/bench.h"
#include "sim/verify/bench/export.h"

#define DEVICES 40000
#define USER	"bench"

struct site {
	char database[SIM_RUN_DIR_SIZE + 16], cookie[200];
	struct db *db;
	struct manage *manage;
};

static char *ask_nobody(void *arg, const char *line)
{
	(void)arg;
	(void)line;
	return NULL;
}

static int64_t now(void *arg)
{
	(void)arg;
	return bench_now_ns();
}

static int request(struct site *s, const char *path, const char *query, const char *body,
		   struct sim_error *err)
{
	struct manage_reply reply;
	unsigned status;

	manage_handle(s->manage,
		      &(struct manage_request){ .method = *body ? "POST" : "GET",
						.path = path,
						.query = query,
						.body = body,
						.body_n = strlen(body),
						.cookie = s->cookie },
		      &reply);
	for (size_t i = 0; i < MANAGE_HEADERS_MAX && reply.headers[i].name; i++)
		if (!strcmp(reply.headers[i].name, "Set-Cookie"))
			snprintf(s->cookie, sizeof(s->cookie), "%s", reply.headers[i].value);
	status = reply.status;
	manage_reply_free(&reply);
	return status == (*body ? 303 : 200)
		       ? 0
		       : sim_fail(err, SIM_FAILED, "bench: %s returned status %u", path, status);
}

static int open_site(struct site *s, size_t devices, struct sim_error *err)
{
	static const struct manage_service *const services[] = { &pages_service, NULL };
	char password[33], login[80];
	const struct db_user_spec user = { .userid = USER,
					   .application = true,
					   .password = password };
	unsigned char random[16];
	struct db_error e = { 0 };

	randombytes_buf(random, sizeof(random));
	sodium_bin2hex(password, sizeof(password), random, sizeof(random));
	snprintf(login, sizeof(login), "user=" USER "&password=%s", password);
	if (bench_export_import(s->database, devices, err) < 0)
		return -1;
	if (db_open(&s->db, s->database, DB_READ_WRITE, &e) || db_add_user(s->db, &user, &e) ||
	    db_join_group(s->db, USER, manage_group_for(MANAGE_PAGES_READ), &e))
		return sim_fail_db(err, s->database, &e);
	s->manage = manage_new(&(struct manage_options){ .services = services,
							 .node = 1,
							 .db = s->db,
							 .ask = ask_nobody,
							 .now = now },
			       err);
	return s->manage ? request(s, "/ccmadmin/login", NULL, login, err) : -1;
}

static int skip_row(void *arg, const struct admin_kind *kind, const char *const *values)
{
	(void)arg;
	(void)kind;
	(void)values;
	return 0;
}

static int read_all_phones(struct site *s, struct bench_samples *ms, struct sim_error *err)
{
	const int64_t start = bench_cpu_ns();
	struct db_error e = { 0 };
	struct admin admin;
	int rc;

	admin_open(&admin, s->db);
	rc = admin_list_objects(&admin, admin_kind("phone"), NULL, skip_row, NULL, &e);
	admin_close(&admin);
	bench_sample(ms, (double)(bench_cpu_ns() - start) / 1e6);
	return rc ? sim_fail_db(err, s->database, &e) : 0;
}

static int measure(struct bench *bench, struct site *s, size_t devices, struct sim_error *err)
{
	char late[32], name[48];
	struct {
		const char *name, *path, *query;
		struct bench_samples ms;
	} pages[] = {
		{ .name = "list", .path = "/ccmadmin/phone", .query = late },
		{ .name = "find", .path = "/ccmadmin/phone", .query = "by=lines&how=ends&text=12" },
		{ .name = "suggest",
		  .path = "/ccmadmin/line/suggest",
		  .query = "column=fkdevice&text=none" },
	};
	const size_t n = sizeof(pages) / sizeof(pages[0]);
	struct bench_samples all = { 0 };

	snprintf(late, sizeof(late), "page=%zu", devices * 9 / 10 / 50);
	for (unsigned turn = 0; turn < bench->repeat; turn++) {
		if (read_all_phones(s, &all, err) < 0)
			return -1;
		for (size_t i = 0; i < n; i++) {
			const int64_t start = bench_cpu_ns();

			if (request(s, pages[i].path, pages[i].query, "", err) < 0)
				return -1;
			bench_sample(&pages[i].ms, (double)(bench_cpu_ns() - start) / 1e6);
		}
	}
	for (size_t i = 0; i < n; i++) {
		snprintf(name, sizeof(name), "pages.%s.%zu", pages[i].name, devices);
		bench_yardstick(bench_figure(&bench->report, name, "ms", BENCH_LOWER, &pages[i].ms),
				"reading all phones", &all);
	}
	return 0;
}

int bench_row_pages(struct bench *bench, struct sim_error *err)
{
	const size_t wanted = bench->devices_max < DEVICES ? bench->devices_max : DEVICES;
	const size_t devices = wanted < 100 ? 100 : wanted;
	struct site s = { 0 };
	struct sim_run_dir dir;
	int result;

	if (sodium_init() < 0)
		abort();
	if (sim_run_dir_new(&dir, NULL, err) < 0)
		return -1;
	snprintf(s.database, sizeof(s.database), "%s/pages.db", dir.path);
	result = open_site(&s, devices, err) < 0 ? -1 : measure(bench, &s, devices, err);
	manage_destroy(&s.manage);
	db_close(&s.db);
	sim_run_dir_remove(&dir);
	return result;
}
