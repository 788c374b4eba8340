/* The web server alone: who is served, who is refused, what is told to whom. The client is a thread, as
 * blocking as clients are. */
#include "sim/web/form.h"
#include "sim/web/web.h"
#include "tests/lib/suite.h"

#include <arpa/inet.h>
#include <gnutls/gnutls.h>
#include <poll.h>
#include <pthread.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

static struct web *web;
static uint64_t waiting, following;
static int changed;
static char said[1 << 20];

/* ---- a server ------------------------------------------------------------------------------ */

static const char *value_of_to(const struct web_request *r)
{
	static char value[200];
	struct sim_memory *memory = sim_memory_new();
	struct form query;
	const char *to;

	form_decode(&query, memory, r->query, r->query ? strlen(r->query) : 0);
	to = form_get(&query, "to");
	snprintf(value, sizeof(value), "%s", to ? to : "");
	sim_memory_free(&memory);
	return *value ? value : NULL;
}

static void on_cookies(void *arg, const struct web_request *r)
{
	(void)arg;
	web_say(r, 200, "[%s]", web_header(r, "Cookie"));
}

static void on_echo(void *arg, const struct web_request *r)
{
	const char *to = value_of_to(r);

	(void)arg;
	changed++;
	web_say(r, 200, "%s %s [%s] to=%s", r->method, r->path, r->body, to ? to : "nobody");
}

static void on_wait(void *arg, const struct web_request *r)
{
	(void)arg;
	waiting = r->id;
}

static void on_events(void *arg, const struct web_request *r)
{
	(void)arg;
	web_follow(r, "news");
	web_tell_one(r->web, r->id, "first", "you\nalone");
	following = r->id;
}

static void on_redirect(void *arg, const struct web_request *r)
{
	const char *to = value_of_to(r);
	struct web_answer a = { .status = 302, .headers = { { "Location", to ? to : "/" } } };

	(void)arg;
	web_answer(r->web, r->id, &a);
}

static const struct web_route routes[] = {
	{ "GET", "/", .text = "<p>page", .type = "text/html; charset=utf-8" },
	{ "POST", "/change", .handler = on_echo },
	{ "POST", "/open", .handler = on_echo, .access = WEB_OPEN },
	{ "GET", "/secret", .handler = on_echo, .access = WEB_TOKEN },
	{ "GET", "/under/*", .handler = on_echo },
	{ "POST", "/under/some*", .handler = on_echo },
	{ "POST", "/under/something", .handler = on_echo },
	{ "GET", "/cookies", .handler = on_cookies },
	{ "GET", "/wait", .handler = on_wait },
	{ "GET", "/events", .handler = on_events },
	{ "GET", "/away", .handler = on_redirect },
	{ 0 }
};

static void serve_as(bool https, const char *token)
{
	struct web_options o = {
		.routes = routes, .body_max = 1000, .https = https, .token = token
	};
	struct sim_error err = { 0 };

	ck_assert_msg(web_new(&web, &o, &err) == 0, "%s", err.text);
}

static void set_up(void)
{
	serve_as(false, NULL);
}

static void tear_down(void)
{
	web_destroy(&web);
}

/* ---- a client ------------------------------------------------------------------------------ */

struct client {
	const char *words;
	const char *until; /* reads until that has come; NULL = to the end of the connection */
	char *got;
	size_t size;
	int done[2];
	pthread_t thread;
};

static int connected(void)
{
	struct sockaddr_in a = { .sin_family = AF_INET };
	int fd = socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0);

	a.sin_port = htons((uint16_t)atoi(strrchr(web_address(web), ':') + 1));
	a.sin_addr.s_addr = htonl(INADDR_LOOPBACK);
	ck_assert_int_eq(connect(fd, (struct sockaddr *)&a, sizeof(a)), 0);
	return fd;
}

static void *ask(void *arg)
{
	struct client *c = arg;
	int fd = connected();
	size_t n = 0;
	ssize_t got;

	send(fd, c->words, strlen(c->words), MSG_NOSIGNAL);
	c->got[0] = '\0';
	while (n < c->size - 1 && (got = recv(fd, c->got + n, c->size - 1 - n, 0)) > 0) {
		n += (size_t)got;
		c->got[n] = '\0';
		if (c->until && strstr(c->got, c->until))
			break;
	}
	close(fd);
	close(c->done[1]);
	return NULL;
}

static void begin(struct client *c, void *(*run)(void *arg))
{
	ck_assert_int_eq(pipe(c->done), 0);
	ck_assert_int_eq(pthread_create(&c->thread, NULL, run, c), 0);
}

/* Serves until the client is done, or that is not 0 any more. */
static void serve(struct client *c, const uint64_t *until)
{
	struct pollfd fds[2] = { { .fd = web_fd(web), .events = POLLIN }, { .fd = c->done[0] } };

	while (!fds[1].revents && (!until || !*until)) {
		poll(fds, 2, -1);
		web_dispatch(web);
	}
	if (until && *until)
		return;
	pthread_join(c->thread, NULL);
	close(c->done[0]);
}

static const char *request(const char *words)
{
	struct client c = { .words = words, .got = said, .size = sizeof(said) };

	begin(&c, ask);
	serve(&c, NULL);
	return said;
}

#define END "Connection: close\r\n\r\n"

/* The method and path, with headers, to this server. */
__attribute__((format(printf, 1, 2))) static const char *asked(const char *format, ...)
{
	char line[2000], words[3000];
	va_list args;

	va_start(args, format);
	vsnprintf(line, sizeof(line), format, args);
	va_end(args);
	snprintf(words, sizeof(words), "%.*s HTTP/1.1\r\nHost: %s\r\n%s" END,
		 (int)strcspn(line, "\n"), line, strstr(web_address(web), "://") + 3,
		 line[strcspn(line, "\n")] ? line + strcspn(line, "\n") + 1 : "");
	return request(words);
}

static void has(const char *what)
{
	ck_assert_msg(strstr(said, what), "no '%s' in: %.3000s", what, said);
}

/* ---- pages ---------------------------------------------------------------------------------- */

START_TEST(a_page_is_served_with_a_policy_that_runs_nothing_inline)
{
	asked("GET /");
	has("HTTP/1.1 200 OK\r\n");
	has("Content-Type: text/html; charset=utf-8\r\n");
	has("Content-Security-Policy: default-src 'none'; script-src 'self';");
	has("frame-ancestors 'none'");
	has("X-Content-Type-Options: nosniff");
	has("\r\n\r\n<p>page");
	asked("HEAD /");
	has("Content-Length: 7\r\n");
	ck_assert_ptr_null(strstr(said, "<p>page"));
	asked("GET /under/some/thing?to=me%%20too");
	has("GET /under/some/thing [] to=me too");
	asked("GET /nowhere");
	has("HTTP/1.1 404 ");
	asked("GET /change");
	has("HTTP/1.1 405 ");
	has("Allow: POST\r\n");
	asked("PUT /under/something");
	has("Allow: GET, HEAD, POST\r\n");
	asked("GET /cookies\nCookie: a=1; b=2\r\ncookie: c=3\r\n");
	has("[a=1; b=2; c=3]");
}
END_TEST

START_TEST(an_answer_may_have_headers_but_no_lines_of_its_own)
{
	asked("GET /away?to=/there");
	has("HTTP/1.1 302 ");
	has("Location: /there\r\n");
	asked("GET /away?to=x%%0d%%0aSet-Cookie:%%20a=b");
	has("HTTP/1.1 500 ");
	ck_assert_ptr_null(strstr(said, "Set-Cookie"));
}
END_TEST

/* ---- who may -------------------------------------------------------------------------------- */

START_TEST(what_changes_something_needs_the_token)
{
	const char *own = web_address(web);
	const char *token = web_token(web);
	char wrong[WEB_TOKEN_SIZE];

	asked("POST /change");
	has("HTTP/1.1 403 ");
	snprintf(wrong, sizeof(wrong), "%s", token);
	wrong[31] = wrong[31] == '0' ? '1' : '0';
	asked("POST /change\nX-Rehome-Token: %s\r\n", wrong);
	has("HTTP/1.1 403 ");
	asked("POST /change?token=%s", token); /* not from a mere link or form */
	has("HTTP/1.1 403 ");
	ck_assert_int_eq(changed, 0);
	asked("POST /change?to=x\nX-Rehome-Token: %s\r\nOrigin: %s\r\n", token, own);
	has("POST /change [] to=x");
	asked("GET /secret");
	has("HTTP/1.1 403 ");
	asked("GET /secret?token=%s", token);
	has("HTTP/1.1 200 ");
	ck_assert_int_eq(changed, 2);
}
END_TEST

START_TEST(a_page_of_an_earlier_server_works_with_the_next_one)
{
	char token[WEB_TOKEN_SIZE];

	snprintf(token, sizeof(token), "%s", web_token(web));
	web_destroy(&web);
	serve_as(false, NULL);
	asked("POST /change\nX-Rehome-Token: %s\r\n", token);
	has("HTTP/1.1 403 ");
	web_destroy(&web);
	serve_as(false, token);
	asked("POST /change\nX-Rehome-Token: %s\r\n", token);
	has("HTTP/1.1 200 ");
}
END_TEST

START_TEST(pages_from_elsewhere_change_nothing)
{
	const char *port = strrchr(web_address(web), ':');

	asked("POST /open\nOrigin: http://evil.example\r\n");
	has("HTTP/1.1 403 ");
	asked("POST /open\nOrigin: http://127.0.0.1:1\r\n");
	has("HTTP/1.1 403 ");
	asked("POST /open\nOrigin: null\r\n");
	has("HTTP/1.1 403 ");
	asked("POST /open\nOrigin: http://127.0.0.1.evil.example%s\r\n", port);
	has("HTTP/1.1 403 ");
	asked("POST /open\nOrigin: https://127.0.0.1%s\r\n", port);
	has("HTTP/1.1 403 ");
	ck_assert_int_eq(changed, 0);
	asked("POST /open\nOrigin: http://localhost%s\r\n", port);
	has("HTTP/1.1 200 ");
	asked("POST /open"); /* a program, not a browser */
	has("HTTP/1.1 200 ");
}
END_TEST

START_TEST(a_name_that_leads_here_is_not_this_server)
{
	request("GET / HTTP/1.1\r\nHost: evil.example\r\n" END);
	has("HTTP/1.1 421 ");
	request("GET / HTTP/1.1\r\nHost: 127.0.0.1.evil.example\r\n" END);
	has("HTTP/1.1 421 ");
	request("GET / HTTP/1.1\r\nHost: localhost\r\n" END);
	has("HTTP/1.1 200 ");
}
END_TEST

START_TEST(nothing_is_served_to_other_machines)
{
	struct web_options o = { .routes = routes, .address = "0.0.0.0" };
	struct sim_error err = { 0 };
	struct web *other;

	ck_assert_int_eq(web_new(&other, &o, &err), -1);
	ck_assert_ptr_null(other);
	ck_assert_msg(strstr(err.text, "0.0.0.0 is not a loopback address"), "%s", err.text);
	o.address = "127.0.0.1";
	o.port = (uint16_t)atoi(strrchr(web_address(web), ':') + 1);
	ck_assert_int_eq(web_new(&other, &o, &err), -1);
	ck_assert_msg(strstr(err.text, "Address already in use"), "%s", err.text);
}
END_TEST

static void publish(void)
{
	struct web_options o = { .routes = routes, .published = true };
	struct sim_error err = { 0 };

	ck_assert_msg(web_new(&web, &o, &err) == 0, "%s", err.text);
}

START_TEST(a_published_server_takes_any_host_but_no_foreign_page_and_no_missing_token)
{
	static const struct {
		const char *line, *host, *origin;
		bool token;
		int status;
	} rows[] = {
		{ "GET /", "lab.example:9000", NULL, false, 200 },
		{ "GET /under/x", "lab.example:9000", NULL, false, 403 },
		{ "HEAD /under/x", "localhost", NULL, false, 403 },
		{ "GET /under/x", "lab.example:9000", NULL, true, 200 },
		{ "POST /change", "lab.example:9000", "http://lab.example:9000", true, 200 },
		{ "POST /change", "LAB.example", "http://lab.example", true, 200 },
		{ "POST /change", "[::1]:9000", "http://[::1]:9000", true, 200 },
		{ "POST /change", "lab.example", "https://lab.example", true, 200 },
		{ "POST /change", "lab.example", NULL, true, 200 },
		{ "POST /change", "lab.example", "http://lab.example", false, 403 },
		{ "POST /change", "lab.example:9000", "http://lab.example:9001", true, 403 },
		{ "POST /change", "lab.example:9000", "http://lab.example", true, 403 },
		{ "POST /change", "lab.example", "http://lab.example.org", true, 403 },
		{ "POST /open", "lab.example", "http://other.example", false, 403 },
		{ "POST /open", "lab.example", "null", false, 403 },
		{ "POST /open", "lab.example", "http://lab.example", false, 200 },
	};

	for (size_t i = 0; i < sizeof(rows) / sizeof(rows[0]); i++) {
		char words[400];

		snprintf(words, sizeof(words),
			 "%s HTTP/1.1\r\nHost: %s\r\n%s: %s\r\nX-Rehome-Token: %s\r\n" END,
			 rows[i].line, rows[i].host, rows[i].origin ? "Origin" : "Accept",
			 rows[i].origin ? rows[i].origin : "*/*",
			 rows[i].token ? web_token(web) : "none");
		ck_assert_msg(atoi(request(words) + strlen("HTTP/1.1 ")) == rows[i].status, "%s%s",
			      words, said);
	}
}
END_TEST

START_TEST(a_published_server_needs_one_ipv4_address)
{
	static const char *const wrong[] = { "",   "lab",	"127.0.0.1:80",
					     "::", "224.0.0.1", "127.100.100.1000" };
	struct sim_error err = { 0 };
	struct web *other;

	for (size_t i = 0; i < sizeof(wrong) / sizeof(wrong[0]); i++) {
		struct web_options o = { .routes = routes, .published = true, .address = wrong[i] };

		ck_assert_int_eq(web_new(&other, &o, &err), -1);
		ck_assert_msg(strstr(err.text, "give an IPv4 address"), "%s", err.text);
	}
}
END_TEST

/* ---- size and time --------------------------------------------------------------------------- */

START_TEST(a_body_is_taken_up_to_its_limit)
{
	char words[20000], body[1002];
	size_t n;

	memset(body, 'a', sizeof(body));
	for (int over = 0; over < 2; over++) {
		body[1000 + over] = '\0';
		snprintf(words, sizeof(words),
			 "POST /open HTTP/1.1\r\nHost: localhost\r\nContent-Length: %d\r\n" END
			 "%s",
			 1000 + over, body);
		request(words);
		has(over ? "HTTP/1.1 413 " : "HTTP/1.1 200 ");
		memset(body, 'a', sizeof(body));
	}
	/* Without saying how long it is. */
	body[1001] = '\0';
	snprintf(words, sizeof(words),
		 "POST /open HTTP/1.1\r\nHost: localhost\r\nTransfer-Encoding: chunked\r\n" END
		 "3E9\r\n%s\r\n0\r\n\r\n",
		 body);
	request(words);
	has("HTTP/1.1 413 ");
	/* Nor ever ending. */
	n = strlen("POST /open HTTP/1.1\r\nHost: localhost\r\nTransfer-Encoding: chunked\r\n" END);
	while (n + 1100 < sizeof(words))
		n += (size_t)snprintf(words + n, sizeof(words) - n, "3E9\r\n%s\r\n", body);
	request(words);
	ck_assert_str_eq(said, "");
	ck_assert_int_eq(changed, 1);
}
END_TEST

START_TEST(an_answer_may_come_later_and_others_are_served_meanwhile)
{
	static char first[4000];
	struct client c = { .words = "GET /wait HTTP/1.1\r\nHost: localhost\r\n" END,
			    .got = first,
			    .size = sizeof(first) };

	begin(&c, ask);
	serve(&c, &waiting);
	asked("GET /");
	has("200 OK");
	web_answer(web, waiting, &(struct web_answer){ .text = "at last" });
	web_answer(web, waiting, &(struct web_answer){ .text = "twice" });
	serve(&c, NULL);
	ck_assert_msg(strstr(first, "\r\n\r\nat last"), "%s", first);
	web_answer(web, waiting, &(struct web_answer){ .text = "nobody is there any more" });
}
END_TEST

START_TEST(after_a_crowd_that_wanted_nothing_others_are_served_again)
{
	struct pollfd busy = { .fd = web_fd(web), .events = POLLIN };
	int crowd[250];

	for (size_t i = 0; i < sizeof(crowd) / sizeof(crowd[0]); i++)
		crowd[i] = connected();
	while (poll(&busy, 1, 100) > 0) /* it takes as many as it may */
		web_dispatch(web);
	for (size_t i = 0; i < sizeof(crowd) / sizeof(crowd[0]); i++)
		close(crowd[i]);
	asked("GET /");
	has("200 OK");
}
END_TEST

START_TEST(who_waits_when_the_server_ends_is_let_go)
{
	static char first[4000];
	struct client c = { .words = "GET /wait HTTP/1.1\r\nHost: localhost\r\n" END,
			    .got = first,
			    .size = sizeof(first) };

	begin(&c, ask);
	serve(&c, &waiting);
	web_destroy(&web);
	ck_assert_ptr_null(web);
	pthread_join(c.thread, NULL);
	close(c.done[0]);
}
END_TEST

/* ---- events ---------------------------------------------------------------------------------- */

START_TEST(followers_are_told_what_their_channel_is_told)
{
	static char got[20000];
	struct client c = { .words = "GET /events HTTP/1.1\r\nHost: localhost\r\n\r\n",
			    .until = "data: last\n\n",
			    .got = got,
			    .size = sizeof(got) };

	begin(&c, ask);
	serve(&c, &following);
	ck_assert_uint_eq(web_followers(web, "news"), 1);
	ck_assert_uint_eq(web_followers(web, "others"), 0);
	web_tell(web, "others", "not", "for you");
	web_tell(web, "news", "then", "{}");
	web_dispatch(web);
	web_tell(web, "news", "then", "last");
	serve(&c, NULL);
	ck_assert_msg(strstr(got, "Content-Type: text/event-stream"), "%s", got);
	ck_assert_msg(strstr(got, "event: first\ndata: you\ndata: alone\n\n"), "%s", got);
	ck_assert_msg(strstr(got, "event: then\ndata: {}\n\n"), "%s", got);
	ck_assert_ptr_null(strstr(got, "for you"));
}
END_TEST

START_TEST(a_follower_who_does_not_read_holds_up_nobody_and_is_let_go)
{
	static char news[1 << 16];
	const char *words = "GET /events HTTP/1.1\r\nHost: localhost\r\n\r\n";
	int fd = connected();
	int told = 0;

	send(fd, words, strlen(words), MSG_NOSIGNAL);
	while (!following) {
		struct pollfd p = { .fd = web_fd(web), .events = POLLIN };

		poll(&p, 1, -1);
		web_dispatch(web);
	}
	memset(news, 'n', sizeof(news) - 1);
	while (web_followers(web, "news")) {
		web_tell(web, "news", "news", news);
		web_dispatch(web);
		ck_assert_int_lt(++told, 1000); /* 64 MiB: more than any socket holds, and 8 */
	}
	ck_assert_int_gt(told, 100);
	asked("GET /");
	has("200 OK");
	close(fd);
}
END_TEST

/* ---- HTTPS ------------------------------------------------------------------------------------ */

/* Trusts nobody but the server's certificate, and wants it to be that of 127.0.0.1. */
static void *ask_securely(void *arg)
{
	struct client *c = arg;
	gnutls_certificate_credentials_t trusted;
	gnutls_session_t session;
	gnutls_datum_t pem = { (unsigned char *)(uintptr_t)web_certificate(web),
			       (unsigned)strlen(web_certificate(web)) };
	int fd = connected();
	size_t n = 0;
	ssize_t got;

	gnutls_certificate_allocate_credentials(&trusted);
	ck_assert_int_eq(gnutls_certificate_set_x509_trust_mem(trusted, &pem, GNUTLS_X509_FMT_PEM),
			 1);
	gnutls_init(&session, GNUTLS_CLIENT);
	gnutls_set_default_priority(session);
	gnutls_credentials_set(session, GNUTLS_CRD_CERTIFICATE, trusted);
	gnutls_session_set_verify_cert(session, "127.0.0.1", 0);
	gnutls_transport_set_int(session, fd);
	got = gnutls_handshake(session);
	if (got == 0)
		got = gnutls_record_send(session, c->words, strlen(c->words));
	while (got > 0 && (got = gnutls_record_recv(session, c->got + n, c->size - 1 - n)) > 0)
		n += (size_t)got;
	if (!n)
		n = (size_t)snprintf(c->got, c->size, "%s", gnutls_strerror((int)got));
	c->got[n] = '\0';
	gnutls_deinit(session);
	gnutls_certificate_free_credentials(trusted);
	close(fd);
	close(c->done[1]);
	return NULL;
}

START_TEST(https_has_a_certificate_that_clients_can_check)
{
	struct client c = { .words = "GET /under/tls HTTP/1.1\r\nHost: 127.0.0.1\r\n" END,
			    .got = said,
			    .size = sizeof(said) };

	serve_as(true, NULL);
	ck_assert_int_eq(strncmp(web_address(web), "https://127.0.0.1:", 18), 0);
	begin(&c, ask_securely);
	serve(&c, NULL);
	has("200 OK");
	has("GET /under/tls");
	web_destroy(&web);
}
END_TEST

#define CASE(t) SUITE_CASE_WITH(t, set_up, tear_down)

int main(int argc, char **argv)
{
	const struct suite_case cases[] = {
		CASE(a_page_is_served_with_a_policy_that_runs_nothing_inline),
		CASE(an_answer_may_have_headers_but_no_lines_of_its_own),
		CASE(what_changes_something_needs_the_token),
		CASE(a_page_of_an_earlier_server_works_with_the_next_one),
		CASE(pages_from_elsewhere_change_nothing),
		CASE(a_name_that_leads_here_is_not_this_server),
		CASE(nothing_is_served_to_other_machines),
		SUITE_CASE_WITH(
			a_published_server_takes_any_host_but_no_foreign_page_and_no_missing_token,
			publish, tear_down),
		SUITE_CASE(a_published_server_needs_one_ipv4_address),
		CASE(a_body_is_taken_up_to_its_limit),
		CASE(an_answer_may_come_later_and_others_are_served_meanwhile),
		CASE(after_a_crowd_that_wanted_nothing_others_are_served_again),
		CASE(who_waits_when_the_server_ends_is_let_go),
		CASE(followers_are_told_what_their_channel_is_told),
		CASE(a_follower_who_does_not_read_holds_up_nobody_and_is_let_go),
		SUITE_CASE(https_has_a_certificate_that_clients_can_check),
	};

	return suite_main(argc, argv, "proc/test_web", cases, sizeof(cases) / sizeof(cases[0]));
}
