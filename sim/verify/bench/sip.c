#include "sim/verify/bench/sip.h"
#include "sim/verify/bench/external.h"

#include <arpa/inet.h>
#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <signal.h>
#include <stdarg.h>
#include <stdlib.h>
#include <string.h>
#include <sys/prctl.h>
#include <sys/wait.h>
#include <unistd.h>

#include "common/base/checked.h"

#define PORT	      5060
#define WORDS_MAX     48
#define POLL_NS	      INT64_C(50000000)
#define START_POLLS   200
#define REGISTER_RATE 3000

static const char caller_xml[] =
#include "page/verify/bench/sip_caller.xml.inc"
	;
static const char callee_xml[] =
#include "page/verify/bench/sip_callee.xml.inc"
	;
static const char phone_xml[] =
#include "page/verify/bench/sip_phone.xml.inc"
	;
static const char kamailio_cfg[] =
#include "page/verify/bench/sip_kamailio.cfg.inc"
	;

int bench_sip_check(struct sim_error *err)
{
	char path[PATH_MAX];

	if (!bench_find_program("sipp", path))
		sim_fail(err, SIM_USAGE, "sipp is not in PATH; install the package sip-tester");
	else if (!bench_find_program("kamailio", path))
		sim_fail(err, SIM_USAGE, "kamailio is not in PATH; install the package kamailio");
	else
		return 0;
	return BENCH_SKIPPED;
}

static FILE *open_file(const struct bench_cluster *c, const char *name, const char *mode)
{
	char path[PATH_MAX];

	snprintf(path, sizeof(path), "%s/%s", c->dir.path, name);
	return fopen(path, mode);
}

static int write_file(const struct bench_cluster *c, const char *name, const char *text,
		      struct sim_error *err)
{
	FILE *f = open_file(c, name, "we");
	const bool written = f && fputs(text, f) >= 0;

	if (f && fclose(f) == 0 && written)
		return 0;
	return sim_fail(err, SIM_UNKNOWN, "bench: %s/%s: %s", c->dir.path, name, strerror(errno));
}

/* Runs a command in the cluster's directory, with its output in the file log. Spaces separate the
 * words. */
__attribute__((format(printf, 4, 5))) static pid_t spawn(const struct bench_cluster *c,
							 const char *log, struct sim_error *err,
							 const char *format, ...)
{
	char line[600], path[PATH_MAX], *argv[WORDS_MAX] = { 0 }, *rest = line;
	va_list args;
	pid_t pid;

	va_start(args, format);
	vsnprintf(line, sizeof(line), format, args);
	va_end(args);
	for (size_t n = 0; rest && n < WORDS_MAX - 1; n++)
		argv[n] = strsep(&rest, " ");
	if (!bench_find_program(line, path))
		return sim_fail(err, SIM_USAGE, "bench: %s is not in PATH", line);
	pid = fork();
	if (pid < 0)
		return sim_fail(err, SIM_UNKNOWN, "bench: fork: %s", strerror(errno));
	if (pid == 0) {
		sigset_t none;
		int fd = chdir(c->dir.path) ? -1 : open(log, O_WRONLY | O_CREAT | O_TRUNC, 0600);

		sigemptyset(&none);
		sigprocmask(SIG_SETMASK, &none, NULL);
		prctl(PR_SET_PDEATHSIG, SIGTERM);
		if (fd >= 0 && dup2(fd, STDOUT_FILENO) >= 0 && dup2(fd, STDERR_FILENO) >= 0)
			execv(path, argv);
		_exit(127);
	}
	return pid;
}

/* The log is removed with the cluster, so its first lines go to the terminal. */
static int fail_with_log(const struct bench_cluster *c, const char *log, const char *what,
			 struct sim_error *err)
{
	FILE *f = open_file(c, log, "re");
	char line[200];

	fputc('\n', stderr);
	for (int i = 0; f && i < 12 && fgets(line, sizeof(line), f); i++)
		fprintf(stderr, "  %s", line);
	if (f)
		fclose(f);
	return sim_fail(err, SIM_FAILED, "bench: %s; its output is above", what);
}

static bool listens(const struct bench_cluster *c, unsigned host)
{
	FILE *f = fopen("/proc/net/udp", "re");
	char line[300], address[20];
	bool found = false;

	snprintf(address, sizeof(address), ": %08X:%04X",
		 htonl(127u << 24 | (uint32_t)c->dir.cluster << 16 | host), PORT);
	while (f && !found && fgets(line, sizeof(line), f))
		found = strstr(line, address) != NULL;
	if (f)
		fclose(f);
	return found;
}

static pid_t await_server(struct bench_cluster *c, pid_t pid, unsigned host, const char *log,
			  const char *failure, struct sim_error *err)
{
	if (pid < 0)
		return -1;
	for (int i = 0; i < START_POLLS; i++) {
		if (bench_cluster_rest(c, POLL_NS, err) < 0) {
			bench_sip_stop(pid);
			return -1;
		}
		if (waitpid(pid, NULL, WNOHANG) != 0)
			return fail_with_log(c, log, failure, err);
		if (listens(c, host))
			return pid;
	}
	bench_sip_stop(pid);
	return fail_with_log(c, log, failure, err);
}

static pid_t sipp(const struct bench_cluster *c, unsigned host, const char *log,
		  const char *arguments, struct sim_error *err)
{
	char ip[32];

	snprintf(ip, sizeof(ip), "127.%d.0.%u", c->dir.cluster, host);
	return spawn(c, log, err,
		     "sipp -nostdin -i %s -p %d -bind_local -mi %s -ci %s -buff_size 4000000 %s",
		     ip, PORT, ip, ip, arguments);
}

pid_t bench_sip_callee(struct bench_cluster *c, struct sim_error *err)
{
	if (write_file(c, "callee.xml", callee_xml, err) < 0)
		return -1;
	return await_server(c, sipp(c, BENCH_SIP_CALLEE, "callee.log", "-sf callee.xml", err),
			    BENCH_SIP_CALLEE, "callee.log", "sipp did not start", err);
}

pid_t bench_sip_kamailio(struct bench_cluster *c, enum bench_kamailio role, struct sim_error *err)
{
	static const char *const definitions[] = {
		[BENCH_KAMAILIO_PROXY] = "",
		[BENCH_KAMAILIO_DIALOGS] = " -A DIALOGS",
		[BENCH_KAMAILIO_REGISTRAR] = " -A PASSWORD=\"" BENCH_SIP_PASSWORD "\"",
	};
	pid_t pid;

	if (write_file(c, "kamailio.cfg", kamailio_cfg, err) < 0)
		return -1;
	/* Of Kamailio's allocators, fm without joining of free blocks takes the least CPU time. */
	pid = spawn(c, "kamailio.log", err,
		    "kamailio -DD -E -f kamailio.cfg -Y . -O 2 -x fm -X fm -m 512 -b 4000000 "
		    "-l udp:127.%d.0.%d:%d -A CALLEE=\"sip:127.%d.0.%d:%d\"%s",
		    c->dir.cluster, BENCH_SIP_KAMAILIO, PORT, c->dir.cluster, BENCH_SIP_CALLEE,
		    PORT, definitions[role]);
	return await_server(c, pid, BENCH_SIP_KAMAILIO, "kamailio.log", "Kamailio did not start",
			    err);
}

void bench_sip_stop(pid_t pid)
{
	if (pid <= 0)
		return;
	kill(pid, SIGTERM);
	waitpid(pid, NULL, 0);
}

/* The last column of a line of the statistics that sipp prints when it exits. */
static unsigned long successes(const struct bench_cluster *c)
{
	FILE *f = open_file(c, "caller.log", "re");
	unsigned long n = 0;
	char line[200];

	while (f && fgets(line, sizeof(line), f))
		if (strstr(line, "Successful call") && strchr(line, '|'))
			n = strtoul(strrchr(line, '|') + 1, NULL, 10);
	if (f)
		fclose(f);
	return n;
}

static int run_client(struct bench_cluster *c, const char *arguments, unsigned needed,
		      const char *failure, struct sim_error *err)
{
	const pid_t pid = sipp(c, BENCH_SIP_CALLER, "caller.log", arguments, err);

	if (pid < 0)
		return -1;
	while (waitpid(pid, NULL, WNOHANG) == 0)
		if (bench_cluster_rest(c, POLL_NS, err) < 0) {
			bench_sip_stop(pid);
			return -1;
		}
	return successes(c) >= needed ? 0 : fail_with_log(c, "caller.log", failure, err);
}

int bench_sip_call(struct bench_cluster *c, unsigned server, unsigned calls, unsigned rate,
		   struct sim_error *err)
{
	char arguments[200];

	/* The limit on concurrent calls slows the load down before a busy server causes retransmissions. */
	snprintf(arguments, sizeof(arguments),
		 "-sf caller.xml -s " BENCH_SIP_NUMBER
		 " -m %u -r %u -l %u -recv_timeout 10000 127.%d.0.%u:%d",
		 calls, rate, rate / 5, c->dir.cluster, server, PORT);
	if (write_file(c, "caller.xml", caller_xml, err) < 0)
		return -1;
	if (server == BENCH_SIP_KAMAILIO)
		return run_client(c, arguments, calls - calls / 100,
				  "calls through Kamailio failed", err);
	return run_client(c, arguments, calls, "calls through CallManager failed", err);
}

int bench_sip_register(struct bench_cluster *c, unsigned server, unsigned from, unsigned to,
		       struct sim_error *err)
{
	char arguments[200], *users = NULL;
	size_t size = 0;
	FILE *f = checked_memstream(&users, &size);
	int result;

	fputs("SEQUENTIAL\n", f);
	for (unsigned n = BENCH_SIP_FIRST_PHONE + from; n < BENCH_SIP_FIRST_PHONE + to; n++)
		fprintf(f, "%u;[authentication username=%u password=" BENCH_SIP_PASSWORD "]\n", n,
			n);
	fclose(f);
	result = write_file(c, "users.csv", users, err);
	free(users);
	if (result < 0 || write_file(c, "phone.xml", phone_xml, err) < 0)
		return -1;
	snprintf(arguments, sizeof(arguments),
		 "-sf phone.xml -inf users.csv -m %u -r %d -l 100 -recv_timeout 40000 "
		 "127.%d.0.%u:%d",
		 to - from, REGISTER_RATE, c->dir.cluster, server, PORT);
	return run_client(c, arguments, to - from, "registrations failed", err);
}
