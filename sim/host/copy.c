#include "sim/host/copy.h"

#include <errno.h>
#include <stdlib.h>
#include <string.h>

#include "common/base/checked.h"
#include "sim/base/fork.h"
#include "sim/host/host_private.h"
#include "sim/host/task.h"
#include "sim/media/rtp.h"

#define REAL_PATIENCE_NS INT64_C(120000000000)

struct sim_copy {
	struct sim_host *host;
	sim_copy_job *job;
	void *arg;
	char *result; /* shared */
	size_t size;
	struct sim_fork fork;
};

static void ignore_step(void *arg, struct sim_host *host)
{
	(void)arg;
	(void)host;
}

static int run(void *arg)
{
	static const struct sim_watch nobody = { ignore_step, NULL };
	const struct sim_copy *c = arg;
	struct sim_host *host = c->host;
	size_t size;

	host->options.watch = &nobody;
	host->listener = NULL;
	host->collector = NULL;
	host->broken = NULL;
	host->filming.continuous = false;
	sim_tasks_forget();
	sim_sound_files_mute();
	size = json_dumpb(c->job(host, c->arg), c->result, c->size, JSON_COMPACT);
	return size && size < c->size ? 0 : SIM_UNKNOWN;
}

static bool has_ended(void *arg)
{
	return sim_fork_has_ended(arg);
}

static int finish(struct sim_copy *c)
{
	const int64_t deadline_ns = sim_host_now(c->host) + REAL_PATIENCE_NS;
	struct sim_program *broken = NULL;

	if (sim_host_is_virtual(c->host))
		return sim_fork_wait(&c->fork);
	while (sim_host_await(c->host, has_ended, &c->fork, deadline_ns, "a prediction") ==
	       SIM_BROKEN)
		broken = sim_host_broken(c->host);
	c->host->broken = c->host->broken ? c->host->broken : broken;
	if (sim_fork_has_ended(&c->fork))
		return sim_fork_wait(&c->fork);
	sim_fork_cancel(&c->fork);
	errno = ETIMEDOUT;
	return -1;
}

json_t *sim_host_in_copy(struct sim_host *host, sim_copy_job *job, void *arg, size_t size,
			 struct sim_error *err)
{
	struct sim_copy c = { host, job, arg, sim_shared_new(size), size, { 0 } };
	json_t *result = NULL;

	if (!c.result || sim_fork_start(&c.fork, run, &c) < 0 || finish(&c) < 0)
		sim_fail(err, SIM_UNKNOWN, "cannot run a copy of the cluster: %s", strerror(errno));
	else if (c.fork.signal || c.fork.status || !(result = json_loads(c.result, 0, NULL)))
		sim_fail(err, SIM_UNKNOWN, "a copy of the cluster ended with %s %d",
			 c.fork.signal ? "signal" : "status",
			 c.fork.signal ? c.fork.signal : c.fork.status);
	if (c.result)
		sim_shared_free(c.result, size);
	return result;
}

struct sim_copy *sim_copy_begin(struct sim_host *host, sim_copy_job *job, void *arg, size_t size)
{
	struct sim_copy *c = checked_calloc(1, sizeof(*c));

	*c = (struct sim_copy){ host, job, arg, sim_shared_new(size), size, { 0 } };
	if (c->result && sim_fork_start(&c->fork, run, c) < 0) {
		sim_shared_free(c->result, size);
		c->result = NULL;
	}
	return c;
}

bool sim_copy_has_ended(const struct sim_copy *c)
{
	return !c->result || sim_fork_has_ended(&c->fork);
}

json_t *sim_copy_end(struct sim_copy *c, bool waits)
{
	json_t *result = NULL;

	if (!waits && !sim_copy_has_ended(c))
		sim_fork_cancel(&c->fork);
	else if (c->result && !sim_fork_wait(&c->fork) && !c->fork.signal && !c->fork.status)
		result = json_loads(c->result, 0, NULL);
	if (c->result)
		sim_shared_free(c->result, c->size);
	free(c);
	return result;
}
