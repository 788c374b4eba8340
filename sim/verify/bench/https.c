#include "sim/verify/bench/https.h"

#include <arpa/inet.h>
#include <netinet/tcp.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "common/library/tls.h"

struct bench_https {
	int fd;
	gnutls_session_t session;
	gnutls_certificate_credentials_t credentials;
	char text[1 << 17];
};

struct bench_https *bench_https_open(const struct web *server, struct sim_error *err)
{
	const char *address = web_address(server);
	const struct sockaddr_in there = {
		.sin_family = AF_INET,
		.sin_port = htons((uint16_t)strtoul(strrchr(address, ':') + 1, NULL, 10)),
		.sin_addr.s_addr = htonl(INADDR_LOOPBACK),
	};
	struct bench_https *c = calloc(1, sizeof(*c));
	const int on = 1;
	int rc = GNUTLS_E_PUSH_ERROR;

	if (!c || gnutls_certificate_allocate_credentials(&c->credentials) < 0 ||
	    gnutls_init(&c->session, GNUTLS_CLIENT | GNUTLS_NO_SIGNAL) < 0)
		abort();
	gnutls_set_default_priority(c->session);
	gnutls_credentials_set(c->session, GNUTLS_CRD_CERTIFICATE, c->credentials);
	c->fd = socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0);
	setsockopt(c->fd, IPPROTO_TCP, TCP_NODELAY, &on, sizeof(on));
	gnutls_transport_set_int(c->session, c->fd);
	if (connect(c->fd, (const struct sockaddr *)&there, sizeof(there)) == 0)
		while ((rc = gnutls_handshake(c->session)) < 0 && !gnutls_error_is_fatal(rc))
			;
	if (rc < 0) {
		sim_fail(err, SIM_FAILED, "cannot connect to %s: %s", address, gnutls_strerror(rc));
		bench_https_close(&c);
	}
	return c;
}

void bench_https_close(struct bench_https **client)
{
	struct bench_https *c = *client;

	if (!c)
		return;
	gnutls_deinit(c->session);
	gnutls_certificate_free_credentials(c->credentials);
	if (c->fd >= 0)
		close(c->fd);
	free(c);
	*client = NULL;
}

/* The body of the response, once all of it is among the n bytes. */
static const char *whole_body(const char *text, size_t n)
{
	static const char header[] = "\r\nContent-Length:";
	const char *end = strstr(text, "\r\n\r\n"), *length = end ? strstr(text, header) : NULL;

	if (!length || n - (size_t)(end + 4 - text) < strtoul(length + strlen(header), NULL, 10))
		return NULL;
	return end + 4;
}

const char *bench_https_post(struct bench_https *c, const char *path, const char *headers,
			     const char *body, struct sim_error *err)
{
	int length =
		snprintf(c->text, sizeof(c->text),
			 "POST %s HTTP/1.1\r\nHost: localhost\r\n%sContent-Length: %zu\r\n\r\n%s",
			 path, headers, strlen(body), body);
	ssize_t rc = gnutls_record_send(c->session, c->text, (size_t)length);
	const char *response = NULL;
	size_t n = 0;

	while (!response && (rc > 0 || rc == GNUTLS_E_AGAIN || rc == GNUTLS_E_INTERRUPTED)) {
		rc = gnutls_record_recv(c->session, c->text + n, sizeof(c->text) - 1 - n);
		n += rc > 0 ? (size_t)rc : 0;
		c->text[n] = '\0';
		response = whole_body(c->text, n);
	}
	if (response && !strncmp(c->text, "HTTP/1.1 200", 12))
		return response;
	sim_fail(err, SIM_FAILED, "POST %s failed: %.600s", path,
		 response ? response : "the connection was closed");
	return NULL;
}
