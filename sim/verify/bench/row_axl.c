/* The rate of AXL's getPhone over HTTPS, and how its cost grows with the database. */
#include <sodium.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "common/base/checked.h"
#include "common/db/db.h"
#include "sim/host/run_dir.h"
#include "sim/manage/http.h"
#include "sim/manage/services.h"
#include "sim/verify/bench/bench.h"
#include "sim/verify/bench/export.h"
#include "sim/verify/bench/https.h"
#include "sim/web/envelope.h"

#define DEVICES 40000
#define ROUNDS	20 /* in each sample, so that all its figures see the same machine */
#define USER	"bench"

struct site {
	size_t devices;
	char database[SIM_RUN_DIR_SIZE + 32], headers[200];
	char (*phones)[16];
	size_t phones_n, next;
	struct manage *manage;
	struct web *web;
	struct bench_https *client;
	char *canned; /* a response to getPhone */
};

static void on_axl(void *arg, const struct web_request *request)
{
	manage_serve(((struct site *)arg)->manage, request);
}

static void on_static(void *arg, const struct web_request *request)
{
	web_answer(request->web, request->id,
		   &(struct web_answer){ .type = ENVELOPE_TYPE,
					 .text = ((struct site *)arg)->canned });
}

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

static int add_phone(void *arg, const char *name)
{
	struct site *s = arg;

	if (!strncmp(name, "SEP", 3) && s->phones_n < s->devices)
		snprintf(s->phones[s->phones_n++], sizeof(*s->phones), "%s", name);
	return 0;
}

static int make_database(struct site *s, struct sim_error *err)
{
	char password[33], credentials[64], encoded[100];
	const struct db_user_spec user = { .userid = USER,
					   .application = true,
					   .password = password };
	unsigned char random[16];
	struct db_error e = { 0 };
	struct db *db = NULL;
	bool failed;

	randombytes_buf(random, sizeof(random));
	sodium_bin2hex(password, sizeof(password), random, sizeof(random));
	snprintf(credentials, sizeof(credentials), USER ":%s", password);
	sodium_bin2base64(encoded, sizeof(encoded), (const unsigned char *)credentials,
			  strlen(credentials), sodium_base64_VARIANT_ORIGINAL);
	snprintf(s->headers, sizeof(s->headers),
		 "Authorization: Basic %s\r\nContent-Type: text/xml\r\n", encoded);
	s->phones = checked_calloc(s->devices, sizeof(*s->phones));
	if (bench_export_import(s->database, s->devices, err) < 0)
		return -1;
	failed = db_open(&db, s->database, DB_READ_WRITE, &e) || db_add_user(db, &user, &e) ||
		 db_join_group(db, USER, "Standard AXL API Access", &e) ||
		 db_each_name(db, DB_KIND_DEVICE, add_phone, s, &e);
	db_close(&db);
	if (failed)
		return sim_fail_db(err, s->database, &e);
	return s->phones_n ? 0 : sim_fail(err, SIM_USAGE, "bench: axl needs more devices");
}

/* The phones are taken in a scattered order, so that neighbors in the file do not help. */
static const char *get_phone(struct site *s, const char *path, struct sim_error *err)
{
	char body[400];

	s->next = (s->next + 104729) % s->phones_n;
	snprintf(body, sizeof(body),
		 "<soapenv:Envelope xmlns:soapenv=\"http://schemas.xmlsoap.org/soap/envelope/\" "
		 "xmlns:ns=\"http://www.cisco.com/AXL/API/14.0\"><soapenv:Body><ns:getPhone>"
		 "<name>%s</name></ns:getPhone></soapenv:Body></soapenv:Envelope>",
		 s->phones[s->next]);
	return bench_https_post(s->client, path, s->headers, body, err);
}

static int open_site(struct site *s, const char *dir, const char *name, struct sim_error *err)
{
	static const struct web_route routes[] = {
		{ "POST", "/static", .handler = on_static, .access = WEB_OPEN },
		{ "POST", "/axl/", .handler = on_axl, .access = WEB_OPEN },
		{ 0 },
	};
	const struct manage_options services = { .services = manage_services,
						 .node = 1,
						 .address = "",
						 .database = s->database,
						 .ask = ask_nobody,
						 .now = now };
	const struct web_options server = {
		.routes = routes, .arg = s, .https = true, .threads = true
	};
	const char *response;

	snprintf(s->database, sizeof(s->database), "%s/%s.db", dir, name);
	if (make_database(s, err) < 0 || !(s->manage = manage_new(&services, err)) ||
	    web_new(&s->web, &server, err) < 0 || !(s->client = bench_https_open(s->web, err)) ||
	    !(response = get_phone(s, "/axl/", err)))
		return -1;
	s->canned = checked_strdup(response);
	return 0;
}

static void close_site(struct site *s)
{
	bench_https_close(&s->client);
	web_destroy(&s->web);
	manage_destroy(&s->manage);
	free(s->phones);
	free(s->canned);
}

struct cost {
	struct site *site;
	const char *path;
	struct bench_samples rate, cpu_us;
};

static int sample(struct cost *costs, size_t n, unsigned batch, struct sim_error *err)
{
	int64_t wall[3] = { 0 }, cpu[3] = { 0 };

	for (size_t turn = 0; turn < ROUNDS * n; turn++) {
		const size_t i = turn % n;

		wall[i] -= bench_now_ns();
		cpu[i] -= bench_cpu_ns();
		for (unsigned k = 0; k < batch; k++)
			if (!get_phone(costs[i].site, costs[i].path, err))
				return -1;
		wall[i] += bench_now_ns();
		cpu[i] += bench_cpu_ns();
	}
	for (size_t i = 0; i < n; i++) {
		bench_sample(&costs[i].rate, 1e9 * ROUNDS * batch / (double)wall[i]);
		bench_sample(&costs[i].cpu_us, (double)cpu[i] / 1e3 / ROUNDS / batch);
	}
	return 0;
}

static int measure(struct bench *bench, struct site *small, struct site *large,
		   struct sim_error *err)
{
	struct cost costs[3] = { { .site = large, .path = "/axl/" },
				 { .site = large, .path = "/static" },
				 { .site = small, .path = "/axl/" } };
	struct bench_figure *f;
	char name[48];

	for (unsigned i = 0; i < bench->repeat; i++)
		if (sample(costs, 3, bench->quick ? 5 : 200, err) < 0)
			return -1;
	snprintf(name, sizeof(name), "axl.getphone.%zu", large->devices);
	f = bench_figure(&bench->report, name, "requests/s", BENCH_HIGHER, &costs[0].rate);
	bench_yardstick(f, "a static reply of the same size", &costs[1].rate);
	bench_aim(f, "ratio 0.33 or more");
	snprintf(name, sizeof(name), "axl.request.%zu", large->devices);
	f = bench_figure(&bench->report, name, "us", BENCH_LOWER, &costs[0].cpu_us);
	snprintf(name, sizeof(name), "the same with %zu devices", small->devices);
	bench_yardstick(f, name, &costs[2].cpu_us);
	bench_aim(f, "ratio 0.77 or more");
	return 0;
}

int bench_row_axl(struct bench *bench, struct sim_error *err)
{
	const size_t wanted = bench->devices_max < DEVICES ? bench->devices_max : DEVICES;
	struct site large = { .devices = wanted < 100 ? 100 : wanted };
	struct site small = { .devices = large.devices / 10 };
	struct sim_run_dir dir;
	int result = -1;

	if (sodium_init() < 0)
		abort();
	if (sim_run_dir_new(&dir, NULL, err) < 0)
		return -1;
	if (open_site(&small, dir.path, "small", err) == 0 &&
	    open_site(&large, dir.path, "large", err) == 0)
		result = measure(bench, &small, &large, err);
	close_site(&small);
	close_site(&large);
	sim_run_dir_remove(&dir);
	return result;
}
