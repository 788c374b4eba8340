#include "sim/verify/invariants/census.h"

#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>

#include "common/base/srst.h"
#include "sim/verify/invariants/watch_copies.h"

bool census_expect(struct census *c, enum watch_rule rule, bool ok, const char *format, ...)
{
	va_list ap;

	if (ok || c->failed)
		return ok;
	c->failed = true;
	c->rule = rule;
	va_start(ap, format);
	vsnprintf(c->why, c->why_size, format, ap);
	va_end(ap);
	return false;
}

void census_count(struct census *c, const struct sim_program *p, enum counter_id counter, size_t n)
{
	int64_t value = sdl_program_counter(sim_host_running(c->watch->host, p), counter);

	census_expect(c, WATCH_REST_COUNTERS, value == (int64_t)n, "%s: %s is %lld, not %zu",
		      p->name, counter_def(counter)->name, (long long)value, n);
}

struct sdl_process *census_next(const struct census *c, size_t *at, uint8_t node, uint16_t app,
				uint8_t type)
{
	while (*at < c->processes_n) {
		struct sdl_process *process = c->processes[(*at)++];
		struct sdl_pid pid = sdl_self(process);

		if ((!node || pid.node == node) && pid.app == app && pid.type == type)
			return process;
	}
	return NULL;
}

struct sdl_process *census_find(const struct census *c, struct sdl_pid pid)
{
	for (size_t i = 0; i < c->processes_n; i++)
		if (sdl_pid_equal(sdl_self(c->processes[i]), pid))
			return c->processes[i];
	return NULL;
}

static void collect(void *arg, struct sdl_process *process)
{
	struct census *c = arg;

	c->processes = watch_more(c->processes, c->processes_n, sizeof(process));
	c->processes[c->processes_n++] = process;
}

static bool is_running(const struct watch *w, const struct sim_program *p, uint16_t app)
{
	return p->app == app && !srst_is_router(p->node) && sim_host_running(w->host, p);
}

bool watch_census(const struct watch *w, enum watch_rule *rule, char *why, size_t why_size)
{
	struct census c = { .watch = w, .why = why, .why_size = why_size };
	size_t n;
	const struct sim_program *p = sim_host_programs(w->host, &n);

	for (size_t i = 0; i < n; i++)
		if (is_running(w, &p[i], SDL_APP_CALLMANAGER) ||
		    is_running(w, &p[i], SDL_APP_CTIMANAGER) || is_running(w, &p[i], SDL_APP_CTI))
			sdl_program_each(sim_host_running(w->host, &p[i]), collect, &c);
	for (size_t i = 0; i < w->asked_n; i++)
		census_expect(&c, WATCH_REST_ANSWERS, !w->asked[i].due,
			      "node %u has not responded to %s", w->asked[i].node,
			      signal_def(w->asked[i].signal)->name);
	for (size_t i = 0; i < n && !c.failed; i++) {
		if (is_running(w, &p[i], SDL_APP_CTIMANAGER))
			census_ctimanager(&c, &p[i]);
		if (is_running(w, &p[i], SDL_APP_CALLMANAGER))
			census_callmanager(&c, &p[i]);
		if (is_running(w, &p[i], SDL_APP_CTI))
			census_client(&c, &p[i]);
		if (is_running(w, &p[i], SDL_APP_PHONES))
			sdl_program_each(sim_host_running(w->host, &p[i]), census_phones, &c);
	}
	if (!c.failed && !watch_copies_agree(w, why, why_size)) {
		c.failed = true;
		c.rule = WATCH_PEERS;
	}
	free(c.processes);
	*rule = c.rule;
	return !c.failed;
}
