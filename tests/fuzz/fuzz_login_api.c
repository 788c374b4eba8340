/* Forms for the login API. Each must get a well-formed response with status 200. */
#include <stdlib.h>
#include <string.h>

#include "sim/manage/login_api.h"
#include "sim/topology/topology.h"
#include "sim/web/envelope.h"
#include "tests/fuzz/input.h"

static char *ask(void *arg, const char *line)
{
	(void)arg;
	(void)line;
	return strdup("{\"status\":0,\"output\":\"{}\",\"error\":\"\"}");
}

/* A minute passes for each request, so that the login throttle does not hide the parser. */
static int64_t now(void *arg)
{
	return *(int64_t *)arg += 60000000000;
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
	static const struct manage_service *const services[] = { &login_api_service, NULL };
	static int64_t clock;
	static struct manage_options o = {
		.services = services, .node = 1, .ask = ask, .now = now, .arg = &clock
	};
	static struct sim_topology *topology;
	static struct manage *manage;
	char *body =
		strndup((const char *)data, size < LOGIN_API_BODY_MAX ? size : LOGIN_API_BODY_MAX);
	const struct manage_request request = {
		.method = "POST", .path = LOGIN_API_PATH, .body = body, .body_n = strlen(body)
	};
	struct manage_reply reply;
	struct envelope response;
	struct sim_error err;

	if (!manage &&
	    (sim_topology_load(&topology, "hot-desks", &err) || db_memory(&o.db, NULL) ||
	     sim_topology_fill(topology, o.db, &err) ||
	     db_join_group(o.db, "bob", "Standard EM Authentication Proxy Rights", NULL) ||
	     !(manage = manage_new(&o, &err))))
		abort();
	manage_handle(manage, &request, &reply);
	if (reply.status != 200 || !envelope_parse_plain(&response, "", reply.body, reply.body_n))
		abort();
	envelope_free(&response);
	manage_reply_free(&reply);
	free(body);
	return 0;
}
