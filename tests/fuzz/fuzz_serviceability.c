/* Requests to RisPort70, PerfMon and ControlCenter on a simulated cluster. The input is the content of
 * a SOAP Body, and goes to each service. @ stands for the handle of an open PerfMon session. */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <sodium.h>

#include "sim/host/host.h"
#include "sim/manage/live/services.h"
#include "sim/state/mesh.h"
#include "sim/topology/topology.h"
#include "sim/verb/control.h"
#include "sim/web/envelope.h"
#include "tests/fuzz/input.h"

/* Inputs stop services and open sessions, so the cluster is replaced regularly. */
#define INPUTS_PER_CLUSTER 150

static const struct manage_service *const services[] = { &live_risport,
							 &live_perfmon,
							 &live_perfmon_port,
							 &live_control_center,
							 &live_control_center_ex,
							 &live_control_center_port,
							 NULL };
static struct sim_topology *topology;
static struct db *db;
static struct sim_host *host;
static struct manage *manage;
static char authorization[300] = "Basic ", session[DB_PKID];
static int64_t clock_ns;

static void check(bool condition)
{
	if (!condition)
		abort();
}

static char *ask(void *arg, const char *line)
{
	bool down = false;

	(void)arg;
	return sim_control_answer(line, strlen(line), host, &down);
}

static int64_t now(void *arg)
{
	(void)arg;
	return clock_ns;
}

/* Every response is a SOAP envelope: a result, or a fault with status 500. */
static void post(const char *path, const uint8_t *data, size_t size)
{
	struct manage_request request = { .method = "POST",
					  .path = path,
					  .authorization = authorization };
	struct manage_reply reply;
	struct envelope e;
	char *body;
	FILE *f = open_memstream(&body, &request.body_n);

	envelope_begin(f);
	for (size_t i = 0; i < size; i++)
		if (data[i] == '@')
			fputs(session, f);
		else
			fputc(data[i], f);
	envelope_end(f);
	fclose(f);
	request.body = body;
	manage_handle(manage, &request, &reply);
	check(envelope_parse(&e, reply.body, reply.body_n));
	check(reply.status == (strcmp(e.name, "Fault") != 0 ? 200 : 500));
	if (!strcmp(e.name, "perfmonOpenSessionResponse"))
		snprintf(session, sizeof(session), "%s", envelope_field(e.operation, NULL));
	envelope_free(&e);
	manage_reply_free(&reply);
	free(body);
}

static void begin(void)
{
	static const char open[] = "<perfmonOpenSession/>";
	struct sim_host_options options = { .seed = 1, .speed = 1, .record_size = 1 << 20 };
	char credentials[200];
	struct sim_error err;
	struct db_error e;

	manage_destroy(&manage);
	sim_host_destroy(&host);
	db_close(&db);
	check(topology || sim_topology_load(&topology, "examples", &err) == 0);
	topology->nodes[0].management = true;
	check(db_memory(&db, &e) == 0 && sim_topology_fill(topology, db, &err) == 0);
	options.topology = topology;
	options.db = db;
	check(sim_host_virtual(&host, &options, &err) == 0 &&
	      sim_host_up(host, 10000000000, &err) == 0);
	sim_host_until(host, NULL, NULL, sim_host_now(host) + 1000000000);
	snprintf(credentials, sizeof(credentials), SIM_ADMINISTRATOR ":%s",
		 sim_host_administrator_password(host));
	sodium_bin2base64(authorization + 6, sizeof(authorization) - 6,
			  (const unsigned char *)credentials, strlen(credentials),
			  sodium_base64_VARIANT_ORIGINAL);
	manage = manage_new(
		&(struct manage_options){
			.services = services, .node = 1, .db = db, .ask = ask, .now = now },
		&err);
	check(manage);
	post(live_perfmon.path, (const uint8_t *)open, strlen(open));
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
	static unsigned inputs;

	if (inputs++ % INPUTS_PER_CLUSTER == 0)
		begin();
	clock_ns += 5000000000; /* stays within the rate limits */
	for (size_t i = 0; services[i]; i++)
		post(services[i]->path, data, size);
	return 0;
}
