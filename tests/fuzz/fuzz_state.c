/* A fault's entry in the event log, a process's description of itself, and a series of entries from
 * which a cluster's state is derived. */
#include <stdlib.h>
#include <string.h>

#include "sim/state/calls.h"
#include "sim/state/state_private.h"
#include "tests/fuzz/input.h"

static struct sdl_pid process_of(uint8_t byte)
{
	static const struct sdl_pid pids[] = {
		{ .app = SDL_APP_CALLMANAGER, .type = 10 },
		{ .app = SDL_APP_CALLMANAGER, .type = 11 },
		{ .app = SDL_APP_CALLMANAGER, .type = 7 },
		{ .app = SDL_APP_CTIMANAGER, .type = 11 },
		{ .app = SDL_APP_PHONES, .type = 10 },
		{ .app = SDL_APP_CTI, .type = 4 },
		{ .app = SDL_APP_CTI, .type = 10 },
		{ 0 },
	};
	struct sdl_pid pid = pids[byte & 7];

	pid.node = 1 + (byte >> 3 & 1);
	pid.inst = 1 + (byte >> 4 & 1);
	return pid;
}

static void follow(struct cluster_state *s, struct input *in)
{
	static const uint16_t signals[] = { SIG_DaRegisterReq,	 SIG_DaUnregisterReq,
					    SIG_CcCallInd,	 SIG_Response,
					    SIG_DeviceInService, SIG_DeviceOutOfService,
					    SIG_DeviceClosed,	 SIG_DeviceClose };
	const uint8_t choice = input_byte(in), len = input_byte(in) & 63;
	struct sdl_record_entry *e = calloc(1, sizeof(*e) + len);

	if (!e)
		abort();
	e->kind = choice & 31;
	e->number = e->kind == SDL_REC_CALL ? SIG_CallNote : signals[choice >> 5];
	e->state = input_byte(in) & 15;
	e->to = process_of(input_byte(in));
	e->from = process_of(input_byte(in));
	e->node = e->to.node;
	e->app = e->to.app;
	while (e->payload_len < len)
		e->payload[e->payload_len++] = input_byte(in);
	state_follow(s, e);
	free(e);
}

static void tell(void *state, const struct call_event *event)
{
	const struct call_names names = { .state = state };
	char line[200];
	struct sdl_text text = sdl_text_in(line, sizeof(line));

	if (event->step && !call_step_repeats(event->call, event->step))
		call_step_text(&names, event->call, event->step, &text);
	call_headline(&names, event->call, &text);
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
	struct cluster_state *s = state_new(NULL);
	struct state_program *program =
		state_program_add(s, 3, SDL_APP_CALLMANAGER, "ccm3:callmanager");
	struct input in = { data, size };
	struct sim_fault fault;

	sim_fault_parse(&fault, data, size);
	if (fault.kind >= FAULT_KINDS || strlen(fault.a) + strlen(fault.b) > size)
		abort();
	state_describe(state_add(s, program, 1, ROLE_BINDING, "x"),
		       strndup((const char *)data, size));
	if (size & 1)
		state_follow_calls(s, tell, s);
	while (in.left)
		follow(s, &in);
	for (const struct state_program *p = s->programs; p; p = p->next)
		if (p->serving > HASH_COUNT(s->processes))
			abort();
	state_destroy(&s);
	return 0;
}
