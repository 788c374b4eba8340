/* What reaches a node's logs from outside. An input that begins with < is the content of a SOAP Body
 * for the log collection services, and any other is typed at the SSH prompt. The cluster ignores
 * commands, which fuzz_control covers, so it never changes. */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <sodium.h>

#include "sim/host/host.h"
#include "sim/manage/live/log_collection.h"
#include "sim/manage/ssh/terminal.h"
#include "sim/state/mesh.h"
#include "sim/topology/topology.h"
#include "tests/fuzz/input.h"

static const struct manage_service *const services[] = { &live_log_collection, &live_get_file,
							 NULL };
static struct manage_credentials credentials = { .user = SIM_ADMINISTRATOR };
static char authorization[300] = "Basic ";
static struct manage *manage;

static void check(bool condition)
{
	if (!condition)
		abort();
}

static char *ask(void *arg, const char *line)
{
	(void)arg, (void)line;
	return NULL;
}

static int64_t now(void *arg)
{
	(void)arg;
	return 0;
}

/* A small event log keeps the traces short, and has wrapped. */
static void begin(void)
{
	static struct sim_host_options o = { .seed = 1, .speed = 1, .record_size = 1 << 14 };
	struct manage_options m = { .services = services, .node = 1, .ask = ask, .now = now };
	struct sim_topology *topology;
	struct sim_error err;
	struct db_error e;
	char text[200];

	check(sim_topology_parse(&topology, "fuzz",
				 "return { nodes = { 'ccm1' }, management = true }", &err) == 0);
	check(db_memory(&m.db, &e) == 0 && sim_topology_fill(topology, m.db, &err) == 0);
	o.topology = topology;
	o.db = m.db;
	check(sim_host_virtual(&m.simulated, &o, &err) == 0 &&
	      sim_host_up(m.simulated, 10000000000, &err) == 0);
	credentials.password = sim_host_administrator_password(m.simulated);
	snprintf(text, sizeof(text), "%s:%s", credentials.user, credentials.password);
	sodium_bin2base64(authorization + 6, sizeof(authorization) - 6, (const unsigned char *)text,
			  strlen(text), sodium_base64_VARIANT_ORIGINAL);
	manage = manage_new(&m, &err);
	check(manage);
}

static void post(const char *path, const uint8_t *data, size_t size)
{
	struct manage_request request = { .method = "POST",
					  .path = path,
					  .authorization = authorization };
	struct manage_reply reply;
	char *body;
	FILE *f = open_memstream(&body, &request.body_n);

	envelope_begin(f);
	fwrite(data, 1, size, f);
	envelope_end(f);
	fclose(f);
	request.body = body;
	manage_handle(manage, &request, &reply);
	check(reply.status == 200 ? !strncmp(reply.body, "--MIMEBoundary", 14)
				  : reply.status == 500 && strstr(reply.body, "Fault>"));
	manage_reply_free(&reply);
	free(body);
}

/* Nothing that is typed comes back as an escape sequence. */
static void on_output(void *arg, const char *bytes, size_t n, bool error)
{
	(void)arg;
	check(!error && !memchr(bytes, '\033', n));
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
	struct terminal t = { .credentials = &credentials, .write = on_output, .rows = 5 };

	if (!manage)
		begin();
	if (size && data[0] == '<') {
		for (size_t i = 0; services[i]; i++)
			post(services[i]->path, data, size);
		return 0;
	}
	t.manage = manage;
	terminal_input(&t, (const char *)data, size);
	terminal_end_input(&t);
	check(t.over);
	terminal_free(&t);
	return 0;
}
