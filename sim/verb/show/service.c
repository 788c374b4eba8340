/* utils service ...: the services of a node as its service manager lists them. */
#include "sim/verb/show/platform.h"

#include <stdlib.h>
#include <string.h>

#include "common/db/db.h"
#include "sim/host/service.h"

const char *platform_service_choice(size_t i)
{
	for (size_t k = 0; sim_service_at(k); k++) {
		const struct sim_service *s = sim_service_at(k);

		if ((s->program || s->type == SIM_SERVICE_CDR_AGENT) && !i--)
			return s->name;
	}
	return NULL;
}

static enum sim_service_state state_of(const struct platform *p, const struct sim_service *s)
{
	struct sim_service_status status;

	sim_service_status(p->call->host, p->number, s, &status);
	return status.state;
}

static void print(const struct platform *p, const struct sim_service *s,
		  enum sim_service_state state)
{
	static const char *const texts[] = {
		[SIM_SERVICE_NOT_ACTIVATED] = "[STOPPED]  Service Not Activated",
		[SIM_SERVICE_STARTING] = "[STARTING]",
		[SIM_SERVICE_STARTED] = "[STARTED]",
		[SIM_SERVICE_STOPPED] = "[STOPPED]  Command Out of Service",
		[SIM_SERVICE_FAILED] = "[STOPPED]  Component is not running",
	};

	fprintf(p->out, "%s%s\n", s->name, texts[state]);
}

int platform_service_list(struct platform *p)
{
	struct sim_service_status status;

	fputs("Requesting service status, please wait...\nService Manager is running\n"
	      "Getting list of all services\n>> Return code = 0\n",
	      p->out);
	for (size_t i = 0; sim_service_at(i); i++)
		if (sim_service_status(p->call->host, p->number, sim_service_at(i), &status))
			print(p, sim_service_at(i), status.state);
	fprintf(p->out, "Primary Node =%s\n", p->number == 1 ? "true" : "false");
	return 0;
}

/* The service that the line names; NULL with an error if the action is not possible. */
static const struct sim_service *find(struct platform *p, enum sim_service_action action)
{
	char *name = shell_words_join(p->words, p->first);
	const struct sim_service *s = sim_service_named(name);
	struct sim_service_status status;
	int result;

	if (!s || !sim_service_status(p->call->host, p->number, s, &status))
		result = sim_fail(p->call->err, SIM_USAGE,
				  "Service '%.60s' is not one of this node's; 'utils service list' "
				  "shows them",
				  name);
	else if (s->program && status.state == SIM_SERVICE_NOT_ACTIVATED)
		result = sim_fail(p->call->err, SIM_FAILED, "%s[STOPPED]  Service Not Activated",
				  s->name);
	else
		result = sim_service_check(s, status.state, action, p->call->err);
	free(name);
	return result < 0 ? NULL : s;
}

/* Has a verb of the cluster done to the service. */
static int have(struct platform *p, const struct sim_service *s, const char *verb)
{
	char target[SIM_NAME_SIZE * 2];
	struct sim_call call = *p->call;

	snprintf(target, sizeof(target), "%s:%s", p->node, s->program);
	call.verb = sim_verb(SIM_ON_CLUSTER, verb);
	memset(call.args, 0, sizeof(call.args));
	call.args[0] = target;
	/* After a wait, the state of the service says it all. */
	call.interactive = call.interactive && !call.patient;
	return sim_verb_run(&call);
}

static int start(struct platform *p, const struct sim_service *s)
{
	fprintf(p->out, "Service Manager is running\n");
	if (state_of(p, s) < SIM_SERVICE_STARTING) {
		print(p, s, SIM_SERVICE_STARTING);
		if (have(p, s, "start") < 0)
			return -1;
	}
	print(p, s, state_of(p, s));
	return 0;
}

static int stop(struct platform *p, const struct sim_service *s)
{
	if (p->call->from && p->call->from == platform_program(p, s->app))
		return sim_fail(p->call->err, SIM_FAILED,
				"%s serves this session, so it cannot be stopped from here; use "
				"'rehome shell'",
				s->name);
	fprintf(p->out, "Service Manager is running\n");
	if (state_of(p, s) >= SIM_SERVICE_STARTING) {
		fprintf(p->out, "%s[STOPPING]\n", s->name);
		if (have(p, s, "term") < 0)
			return -1;
	}
	print(p, s, state_of(p, s));
	return 0;
}

int platform_service_start(struct platform *p)
{
	const struct sim_service *s = find(p, SIM_SERVICE_START);

	return s ? start(p, s) : -1;
}

int platform_service_stop(struct platform *p)
{
	const struct sim_service *s = find(p, SIM_SERVICE_STOP);

	return s ? stop(p, s) : -1;
}

int platform_service_restart(struct platform *p)
{
	const struct sim_service *s = find(p, SIM_SERVICE_RESTART);

	if (s && s->type == SIM_SERVICE_CDR_AGENT)
		sim_service_restart_cdr_agent(p->call->host, p->number);
	else if (!s || stop(p, s) < 0)
		return -1;
	return start(p, s);
}
