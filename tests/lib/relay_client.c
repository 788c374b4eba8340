#include "tests/lib/relay_client.h"

#include <arpa/inet.h>
#include <check.h>
#include <stdarg.h>
#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>

static char *requote(char *text)
{
	for (char *quote = text; (quote = strchr(quote, '\''));)
		*quote = '"';
	return text;
}

FILE *remote_connect(const char *relay, const char *from)
{
	struct sockaddr_in here = { .sin_family = AF_INET }, there = here;
	const int fd = socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0);
	const size_t colon = strcspn(relay, ":");
	char host[32];

	snprintf(host, sizeof(host), "%.*s", (int)colon, relay);
	ck_assert_int_ge(fd, 0);
	ck_assert_msg(relay[colon] && inet_pton(AF_INET, host, &there.sin_addr) == 1, "%s", relay);
	there.sin_port = htons((uint16_t)strtol(relay + colon + 1, NULL, 10));
	inet_pton(AF_INET, from ? from : "127.0.0.1", &here.sin_addr);
	ck_assert_int_eq(bind(fd, (struct sockaddr *)&here, sizeof(here)), 0);
	ck_assert_int_eq(connect(fd, (struct sockaddr *)&there, sizeof(there)), 0);
	return fdopen(fd, "r");
}

void remote_send(FILE *remote, const char *format, ...)
{
	static char line[20000];
	va_list ap;
	int n;

	va_start(ap, format);
	n = vsnprintf(line, sizeof(line) - 1, format, ap);
	va_end(ap);
	ck_assert_int_lt(n, (int)sizeof(line) - 1);
	requote(line)[n++] = '\n';
	ck_assert_int_eq(send(fileno(remote), line, (size_t)n, MSG_NOSIGNAL), n);
}

const char *remote_expect(FILE *remote, const char *text)
{
	static char *line;
	static size_t size;
	char wanted[300], last[1000] = "";

	snprintf(wanted, sizeof(wanted), "%s", text);
	requote(wanted);
	while (getline(&line, &size, remote) > 0) {
		if (strstr(line, wanted))
			return line;
		snprintf(last, sizeof(last), "%s", line);
	}
	ck_abort_msg("the connection ended without %s; its last line was %s", wanted, last);
	return "";
}

void remote_expect_error(FILE *remote, const char *text)
{
	const char *line = remote_expect(remote, "{'event':'RelayError'");

	ck_assert_msg(strstr(line, text), "%s", line);
	ck_assert_int_eq(fgetc(remote), EOF);
	fclose(remote);
}
