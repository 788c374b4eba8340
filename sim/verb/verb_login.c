/* The commands login, logout, hunt_login and hunt_logout of a phone. */
#include "sim/verb/verb.h"

#include <stdlib.h>
#include <string.h>

#include "sim/host/fault/wan.h"
#include "sim/host/login.h"
#include "sim/state/state.h"

/* Where the phone believes that it is registered, or 0. */
static uint8_t registered_at(struct sim_call *call)
{
	struct cluster_state *s = state_read(call->host, call->subject);
	const struct state_process *phone = state_next(s, NULL, call->subject, ROLE_PHONE);
	const struct state_process *p = phone ? phone : state_server(s, call->subject);
	const uint8_t node = !p || !state_is_registered(p) ? 0 : phone ? p->at : p->program->node;

	state_destroy(&s);
	return node;
}

static bool has_srst(struct sim_call *call)
{
	const struct sim_topology *t = sim_host_options(call->host)->topology;
	const struct sim_device *d = t->sites_n ? sim_topology_device(t, call->subject) : NULL;
	const struct sim_site_pool *pool = NULL;

	if (d)
		sim_wan_site_of_device(call->host, d, &pool);
	return pool && pool->srst;
}

int sim_do_login(struct sim_call *call)
{
	const struct sim_topology *t = sim_host_options(call->host)->topology;
	const bool hunt = *call->verb->name == 'h', in = strstr(call->verb->name, "login");
	const char *node = sim_call_value(call, "node"),
		   *duration = sim_call_value(call, "duration");
	struct sim_login_request r = {
		.action = hunt ? (in ? SIM_HUNT_LOG_IN : SIM_HUNT_LOG_OUT)
			  : in ? SIM_LOG_IN
			       : SIM_LOG_OUT,
		.phone = call->subject,
		.user = sim_call_value(call, "user"),
		.profile = sim_call_value(call, "profile"),
		.duration_s = duration ? (sim_time_parse(duration) + 999999999) / 1000000000 : 0,
		.node = (uint8_t)(node ? sim_topology_node(t, node) : 0),
	};
	const struct sim_login_result *result;
	char text[SIM_NOTE_SIZE];

	if (!sim_host_options(call->host)->db)
		return sim_fail(call->err, SIM_USAGE, "%s: the cluster's database is not open",
				call->verb->name);
	if (!node && (hunt || has_srst(call)))
		r.registered = registered_at(call);
	result = sim_login(call->host, &r);
	sim_login_describe(call->host, result, text, sizeof(text));
	if (sim_call_value(call, "json"))
		fprintf(call->out, "{\"code\":%d,\"text\":\"%s\"}\n", result->code,
			sim_login_text(result->code));
	else if (result->code)
		return sim_fail(call->err, SIM_FAILED, "%s", text);
	else if (call->watch)
		fprintf(call->out, "%s\n", text);
	return 0;
}
