#include "sim/host/copy.h"

#include <errno.h>
#include <string.h>

#include "sim/host/host_private.h"
#include "sim/host/task.h"
#include "sim/media/rtp.h"

#define REAL_PATIENCE_NS INT64_C(120000000000)

struct copy {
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

static json_t *do_job(const struct copy *c)
{
	static const struct sim_watch nobody = { ignore_step, NULL };
	struct sim_host *host = c->host;

	host->options.watch = &nobody;
	host->listener = NULL;
	host->collector = NULL;
	host->broken = NULL;
	host->people.traffic = NULL;
	host->filming.continuous = false;
	sim_tasks_forget();
	sim_sound_files_mute();
	return c->job(host, c->arg);
}

static int run(void *arg)
{
	const struct copy *c = arg;
	const size_t size = json_dumpb(do_job(c), c->result, c->size, JSON_COMPACT);

	return size && size < c->size ? 0 : SIM_UNKNOWN;
}

static char *run_aside(void *arg)
{
	return json_dumps(do_job(arg), JSON_COMPACT);
}

/* Most of a simulation's memory is the part of its event log that has not been written yet. */
static void spare_log(const struct sim_host *host)
{
	sim_fork_unused = (struct sim_unused){ 0 };
	if (host && sim_host_is_virtual(host))
		sdl_record_unused(host->logs[0].record, &sim_fork_unused.from, &sim_fork_unused.to);
}

void sim_host_aside(struct sim_host *host, struct sim_fork *copy, sim_copy_job *job, void *arg)
{
	spare_log(host);
	sim_fork_aside(copy, run_aside, &(struct copy){ .host = host, .job = job, .arg = arg });
	spare_log(NULL);
}

static bool has_ended(void *arg)
{
	return sim_fork_has_ended(arg);
}

static int finish(struct copy *c)
{
	const int64_t deadline_ns = sim_host_now(c->host) + REAL_PATIENCE_NS;
	struct sim_program *broken = NULL;

	if (sim_host_is_virtual(c->host))
		return sim_fork_wait(&c->fork);
	c->host->clock_holds++;
	while (sim_host_await(c->host, has_ended, &c->fork, deadline_ns, "a prediction") ==
	       SIM_BROKEN)
		broken = sim_host_broken(c->host);
	c->host->clock_holds--;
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
	struct copy c = { host, job, arg, sim_shared_new(size), size, { 0 } };
	json_t *result = NULL;

	spare_log(host);
	if (!c.result || sim_fork_start(&c.fork, run, &c) < 0 || finish(&c) < 0)
		sim_fail(err, SIM_UNKNOWN, "cannot run a copy of the cluster: %s", strerror(errno));
	else if (c.fork.signal || c.fork.status || !(result = json_loads(c.result, 0, NULL)))
		sim_fail(err, SIM_UNKNOWN, "a copy of the cluster ended with %s %d",
			 c.fork.signal ? "signal" : "status",
			 c.fork.signal ? c.fork.signal : c.fork.status);
	spare_log(NULL);
	if (c.result)
		sim_shared_free(c.result, size);
	return result;
}
