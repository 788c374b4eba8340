/* rehome metrics --listen PORT: the same text over HTTP, for this machine only. */
#include "sim/verb/show/metrics.h"

#include <stdlib.h>

#include "common/base/checked.h"
#include "sim/verb/control.h"
#include "sim/host/run_dir.h"
#include "sim/web/web.h"

/* The text as it is now; an error's sentence when there is none. */
static void on_metrics(void *cluster, const struct web_request *request)
{
	struct web_answer answer = { .type = "text/plain; version=0.0.4; charset=utf-8" };
	const char *none[SIM_ARGS_MAX] = { 0 };
	char dir[SIM_RUN_DIR_SIZE];
	struct sim_error err = { 0 };
	char *text = NULL;
	FILE *out = checked_memstream(&text, &answer.size);

	if (sim_run_dir_find(dir, cluster, &err) < 0 ||
	    sim_control_ask(dir, sim_verb(SIM_ON_CLUSTER, "metrics"), "", none, out, &err) != 0) {
		answer.status = 503;
		answer.type = NULL;
		fprintf(out, "%s\n", err.text);
	}
	fclose(out);
	answer.text = text;
	web_answer(request->web, request->id, &answer);
	free(text);
}

static void on_elsewhere(void *cluster, const struct web_request *request)
{
	(void)cluster;
	web_say(request, 404, "The metrics are at /metrics.\n");
}

int sim_metrics_listen(struct sim_command *command, struct sim_error *err)
{
	static const struct web_route routes[] = { { "GET", "/metrics", .handler = on_metrics },
						   { "GET", "*", .handler = on_elsewhere },
						   { 0 } };
	const char *cluster = sim_cluster_name(command->cluster);
	unsigned long port = strtoul(sim_command_value(command, "listen"), NULL, 10);
	struct web *web;

	if (port > 65535)
		return sim_fail(
			err, SIM_USAGE,
			"metrics: --listen must be a port from 0 to 65535 (0 picks a free one)");
	web_hold_signals();
	if (web_new(&web,
		    &(struct web_options){ .port = (uint16_t)port,
					   .routes = routes,
					   .arg = (void *)(uintptr_t)cluster },
		    err) < 0)
		return -1;
	printf("metrics of cluster %s at %s/metrics\n", cluster, web_address(web));
	fflush(stdout);
	web_serve(web);
	web_destroy(&web);
	return 0;
}
