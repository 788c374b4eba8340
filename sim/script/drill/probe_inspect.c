/*
 * Asks the application's library what only it can know: whether the application still reads its events,
 * where its threads are, and which of its requests failed before they were sent. sim/host/inspection.h
 * describes how.
 */
#include "sim/script/drill/probe.h"

#include <string.h>
#include <sys/param.h>

#include "sim/base/json_text.h"
#include "sim/host/inspection.h"
#include "sim/state/state.h"

/* A shorter delay may be a slow handler. */
#define BLOCKED_NS (3 * PROBE_SECOND)
#define DOOR_NS	   (2 * PROBE_SECOND)

static int64_t duration_of(const json_t *answer, const char *key)
{
	return json_integer_value(json_object_get(answer, key)) * 1000000;
}

static void read_error(const struct probe *p, const json_t *error, char *out, size_t size)
{
	struct sdl_text text = sdl_text_in(out, size);
	const char *said = sim_json_string(error, "text");

	if (*said && p->faulted && duration_of(error, "age_ms") <= probe_now(p) - p->faulted_ns)
		sdl_text_put_clean(&text, said, strlen(said));
}

static void read_answer(struct probe *p, const json_t *answer)
{
	struct probe_inspection *found = &p->inspection;
	const json_t *request = json_object_get(answer, "request_error");
	const int64_t blocked_ns = duration_of(answer, "blocked_ms");

	found->blocked_ns = MAX(found->blocked_ns, blocked_ns);
	if (blocked_ns >= BLOCKED_NS || json_is_true(json_object_get(answer, "unread"))) {
		found->blocked = true;
		probe_found(p, "stacks", sim_json_text(sim_json_string(answer, "stacks")));
	}
	if (!*found->request_error) {
		read_error(p, request, found->request_error, sizeof(found->request_error));
		found->stale =
			*found->request_error && json_is_true(json_object_get(request, "stale"));
	}
	if (!*found->handler_error)
		read_error(p, json_object_get(answer, "handler_error"), found->handler_error,
			   sizeof(found->handler_error));
}

/* libcti answers at its door only from the loop that also delivers the events. */
static bool is_library_blocked(struct probe *p)
{
	const struct sim_program *app = p->view.program;
	struct cluster_state *s;
	bool answers;

	if (p->api != PROBE_LIBCTI || !p->served || !sim_host_app_library(p->e->host, app, 0))
		return false;
	s = state_new(p->e->host);
	answers = state_ask(s, state_program_at(s, app->node, app->app), SIM_DOOR_ABOUT, ROLE_ANY,
			    NULL, DOOR_NS);
	state_destroy(&s);
	return !answers;
}

static void ask(struct probe *p)
{
	json_t *answers = sim_inspect(sim_host_options(p->e->host)->dir, p->view.program->pid);

	for (size_t i = 0; i < json_array_size(answers); i++)
		read_answer(p, json_array_get(answers, i));
	if (!json_array_size(answers))
		p->inspection.blocked = is_library_blocked(p);
	json_decref(answers);
}

void probe_inspect(struct probe *p)
{
	const struct sim_program *app = p->view.program;

	if (p->inspection.done || app->pid <= 0 || app->state == SIM_DOWN)
		return;
	p->inspection.done = true;
	ask(p);
	if (p->inspection.blocked || !p->inspection.blocked_ns)
		return;
	probe_pause(p, BLOCKED_NS);
	ask(p);
}
