/* Passes a request to another server of this project, which listens on a Unix socket. */
#include "sim/web/web_private.h"

#include <errno.h>
#include <poll.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>
#include <sys/socket.h>
#include <sys/un.h>
#include <unistd.h>

#include "common/base/checked.h"

#define LOOK_MS 100 /* how soon a shutdown is noticed */

/* These describe one connection, and the library writes its own. */
static bool is_per_connection(const char *name)
{
	static const char *const names[] = { "Connection", "Content-Length", "Date",
					     "Expect",	   "Host",	     "Transfer-Encoding" };

	for (size_t i = 0; i < sizeof(names) / sizeof(names[0]); i++)
		if (!strcasecmp(name, names[i]))
			return true;
	return false;
}

static enum MHD_Result put_header(void *out, enum MHD_ValueKind kind, const char *name,
				  const char *value)
{
	(void)kind;
	if (!is_per_connection(name))
		fprintf(out, "%s: %s\r\n", name, value ? value : "");
	return MHD_YES;
}

static int wait_for(const struct visit *v, int fd, short event)
{
	struct pollfd p = { .fd = fd, .events = event };

	while (poll(&p, 1, LOOK_MS) <= 0)
		if (v->request.web->ending || web_now_ns() - v->since_ns > WEB_ANSWER_NS)
			return ETIMEDOUT;
	return 0;
}

/* With HTTP/1.0 the response is not chunked, and ends with the connection. */
static int send_request(const struct visit *v, int fd)
{
	char *text = NULL;
	size_t n = 0;
	FILE *out = checked_memstream(&text, &n);
	int error = 0;

	fprintf(out, "%s %s HTTP/1.0\r\nConnection: close\r\nContent-Length: %zu\r\n",
		strcmp(v->request.method, "HEAD") != 0 ? v->request.method : "GET", v->target,
		v->request.body_n);
	MHD_get_connection_values(v->connection, MHD_HEADER_KIND, put_header, out);
	fputs("\r\n", out);
	fwrite(v->request.body, 1, v->request.body_n, out);
	fclose(out);
	for (size_t at = 0; at < n && !(error = wait_for(v, fd, POLLOUT));) {
		ssize_t sent = send(fd, text + at, n - at, MSG_NOSIGNAL);

		if (sent < 0)
			break; /* it may have refused a large body, and has then said so */
		at += (size_t)sent;
	}
	explicit_bzero(text, n);
	free(text);
	return error;
}

static int receive(const struct visit *v, int fd, char **text, size_t *n)
{
	FILE *out = checked_memstream(text, n);
	char bytes[16384];
	ssize_t got;
	int error;

	while (!(error = wait_for(v, fd, POLLIN)) && (got = recv(fd, bytes, sizeof(bytes), 0)) > 0)
		fwrite(bytes, 1, (size_t)got, out);
	fclose(out);
	return error;
}

static int answer(struct visit *v, char *text, size_t n)
{
	char *body = strstr(text, "\r\n\r\n"), *status = strchr(text, ' '), *rest;

	if (!body || !status)
		return ECONNRESET;
	*body = '\0';
	body += 4;
	v->status = (unsigned)strtoul(status, NULL, 10);
	v->response = MHD_create_response_from_buffer(n - (size_t)(body - text), body,
						      MHD_RESPMEM_MUST_COPY);
	if (!v->response)
		abort();
	strtok_r(text, "\r\n", &rest);
	for (char *name, *value; (name = strtok_r(NULL, "\r\n", &rest));)
		if ((value = strstr(name, ": "))) {
			*value = '\0';
			if (!is_per_connection(name))
				MHD_add_response_header(v->response, name, value + 2);
		}
	return 0;
}

int web_relay(const struct web_request *request, const char *path)
{
	struct visit *v = web_visit(request->web, request->id);
	struct sockaddr_un there = { .sun_family = AF_UNIX };
	int fd = socket(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC | SOCK_NONBLOCK, 0), error = 0;
	char *text = NULL;
	size_t n = 0;

	if (fd < 0)
		return errno;
	snprintf(there.sun_path, sizeof(there.sun_path), "%s", path);
	if (connect(fd, (struct sockaddr *)&there, sizeof(there)) < 0)
		error = errno;
	if (!error)
		error = send_request(v, fd);
	if (!error)
		error = receive(v, fd, &text, &n);
	if (!error && text)
		error = answer(v, text, n);
	free(text);
	close(fd);
	return error;
}
