/* Running a client, and sipp and tshark. baresip is in sip_client_baresip.c. */
#include "tests/lib/sip_client.h"

#include <arpa/inet.h>
#include <fcntl.h>
#include <poll.h>
#include <signal.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/prctl.h>
#include <sys/syscall.h>
#include <sys/wait.h>
#include <time.h>
#include <unistd.h>

#include "sdl/socket.h"
#include "tests/lib/rehome.h"
#include "tests/lib/sip_client_private.h"
#include "tests/lib/suite.h"

#define SHOWN	3000 /* Check limits the length of a message */
#define LOOK_MS 10

void sip_client_require(const char *program)
{
	char text[200];

	snprintf(text, sizeof(text), "command -v %s >/dev/null", program);
	if (system(text) == 0)
		return;
	snprintf(text, sizeof(text), "%s is not installed; 'scripts/setup --ci' installs it",
		 program);
	suite_skip(text);
}

static const char *read_log(const struct sip_client *c)
{
	char path[200];
	size_t n;
	FILE *f;

	snprintf(path, sizeof(path), "%s/%s.log", rehome_place, c->name);
	f = fopen(path, "re");
	ck_assert_ptr_nonnull(f);
	n = fread(rehome_output, 1, REHOME_OUTPUT - 1, f);
	rehome_output[n] = '\0';
	fclose(f);
	return rehome_output + (n > SHOWN ? n - SHOWN : 0);
}

static bool ends_within(const struct sip_client *c, int ms)
{
	struct pollfd end = { .fd = (int)syscall(SYS_pidfd_open, c->pid, 0), .events = POLLIN };
	bool ended;

	ck_assert_int_ge(end.fd, 0);
	ended = poll(&end, 1, ms) > 0;
	close(end.fd);
	return ended;
}

void sip_client_pause(const struct sip_client *c, time_t began, const char *what)
{
	if (time(NULL) - began > SIP_CLIENT_PATIENCE_S)
		ck_abort_msg("%s: waited in vain for %s:\n%s", c->name, what, read_log(c));
	if (ends_within(c, LOOK_MS))
		ck_abort_msg("%s ended before %s:\n%s", c->name, what, read_log(c));
}

void sip_client_start(struct sip_client *c, const char *name, const char *format, ...)
{
	char command[2048] = "exec ", path[PATH_MAX];
	const size_t n = strlen(command);
	va_list ap;
	int log;

	va_start(ap, format);
	vsnprintf(command + n, sizeof(command) - n, format, ap);
	va_end(ap);
	*c = (struct sip_client){ .control = -1 };
	snprintf(c->name, sizeof(c->name), "%s", name);
	if (realpath("tests/interop/sipp", path))
		setenv("SIPP", path, 1);
	snprintf(path, sizeof(path), "%s/%s.log", rehome_place, name);
	log = open(path, O_WRONLY | O_CREAT | O_TRUNC | O_APPEND | O_CLOEXEC, 0600);
	ck_assert_int_ge(log, 0);
	c->pid = fork();
	if (c->pid == 0) {
		prctl(PR_SET_PDEATHSIG, SIGKILL);
		dup2(open("/dev/null", O_RDONLY | O_CLOEXEC), 0);
		dup2(log, 1);
		dup2(log, 2);
		/* The user's own preferences must not change what a client does. */
		setenv("HOME", rehome_place, 1);
		unsetenv("XDG_CONFIG_HOME");
		if (chdir(rehome_place) == 0)
			execl("/bin/sh", "sh", "-c", command, (char *)NULL);
		_exit(127);
	}
	close(log);
	ck_assert_int_gt(c->pid, 0);
}

bool sip_client_succeeds(struct sip_client *c)
{
	int status = 0;

	if (!ends_within(c, SIP_CLIENT_PATIENCE_S * 1000))
		ck_abort_msg("%s does not end:\n%s", c->name, read_log(c));
	ck_assert_int_eq(waitpid(c->pid, &status, 0), c->pid);
	c->pid = 0;
	read_log(c);
	return status == 0;
}

void sip_client_finish(struct sip_client *c)
{
	if (!sip_client_succeeds(c))
		ck_abort_msg("%s failed:\n%s", c->name, read_log(c));
}

void sip_client_kill(struct sip_client *c)
{
	if (c->pid <= 0)
		return;
	kill(c->pid, SIGKILL);
	waitpid(c->pid, NULL, 0);
	if (c->control >= 0)
		close(c->control);
	c->pid = 0;
}

void sipp_start(struct sip_client *c, const char *name, const char *ip, const char *format, ...)
{
	char arguments[1024];
	va_list ap;

	va_start(ap, format);
	vsnprintf(arguments, sizeof(arguments), format, ap);
	va_end(ap);
	/* Without -bind_local, -i only goes into the messages. */
	sip_client_start(c, name,
			 "sipp -nostdin -i %s -bind_local -mi %s -ci %s -trace_err -error_file "
			 "/dev/stderr %s",
			 ip, ip, ip, arguments);
}

int rtp_sink_open(const char *ip, unsigned port)
{
	struct sockaddr_in here = { .sin_family = AF_INET, .sin_port = htons((uint16_t)port) };
	const struct timeval patience = { .tv_sec = SIP_CLIENT_PATIENCE_S };
	const int sink = socket(AF_INET, SOCK_DGRAM | SOCK_CLOEXEC, 0);

	ck_assert_int_ge(sink, 0);
	ck_assert_int_eq(inet_pton(AF_INET, ip, &here.sin_addr), 1);
	ck_assert_int_eq(bind(sink, (const struct sockaddr *)&here, sizeof(here)), 0);
	setsockopt(sink, SOL_SOCKET, SO_RCVTIMEO, &patience, sizeof(patience));
	return sink;
}

const char *rtp_sink_await(int sink, unsigned payload_type)
{
	static char sender[SDL_ADDRESS_SIZE];
	struct sockaddr_in from = { .sin_family = AF_INET };
	socklen_t size = sizeof(from);
	uint8_t packet[2048];
	const ssize_t n =
		recvfrom(sink, packet, sizeof(packet), 0, (struct sockaddr *)&from, &size);

	ck_assert_msg(n == 12 + 160, "expected 20 ms of G.711, and received %zd bytes", n);
	ck_assert_uint_eq(packet[1] & 0x7fu, payload_type);
	return sdl_address_text(
		(struct sdl_address){ ntohl(from.sin_addr.s_addr), ntohs(from.sin_port) }, sender);
}

static void run_tshark(const char *file, const char *filter, const char *fields,
		       const char *options)
{
	struct sip_client c;

	/* It warns on its standard error if it runs as root. */
	sip_client_start(&c, "tshark",
			 "tshark -n -r '%s' -Y '%s' -T fields $(printf ' -e %%s' %s) "
			 "-o ip.check_checksum:TRUE -o udp.check_checksum:TRUE "
			 "-o tcp.check_checksum:TRUE %s 2>tshark.errors",
			 file, filter, fields, options);
	sip_client_finish(&c);
}

unsigned tshark(const char *file, const char *filter, const char *fields)
{
	unsigned frames = 0;

	run_tshark(file, filter, fields, "");
	for (const char *at = rehome_output; (at = strchr(at, '\n')); at++)
		frames++;
	return frames;
}

void tshark_accepts(const char *file)
{
	const char *faulty = "_ws.malformed || _ws.expert.severity >= error || "
			     "(tcp.analysis.flags && !tcp.analysis.reused_ports)";

	/* A table of protocols follows the faulty frames. The filter does not apply to it. */
	run_tshark(file, faulty, "frame.number _ws.expert.message", "-z io,phs");
	ck_assert_msg(rehome_output[strspn(rehome_output, "\n")] == '=',
		      "faulty frames in %s:\n%.2000s", file, rehome_output);
	ck_assert_msg(rehome_said(" sip "), "%s has no SIP:\n%.2000s", file, rehome_output);
}
