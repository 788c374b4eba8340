/* All signals get jitter and postpone heartbeats. */
#include <stdlib.h>

#include "common/msg/messages.h"
#include "sdl/link/link_admin.h"
#include "tests/lib/cluster.h"
#include "tests/lib/short_timers.h"
#include "tests/lib/suite.h"

#define LATENCY_NS 200000
#define SENDER	   2 /* the process type */

/* ---- two linked programs; on request, the first sends one signal to the second ---- */

enum { WAIT };
enum { FIRST, SECOND };

static sdl_handler on_StationKeypadButton;

static const struct sdl_state states[] = { [WAIT] = { .name = "wait", .waits = "the test" } };
static const struct sdl_row rows[] = {
	{ WAIT, SIG_StationKeypadButton, on_StationKeypadButton, 0 },
};
static const struct sdl_type sender = { .name = "Sender",
					.number = SENDER,
					.at_start = true,
					.states = states,
					.states_n = 1,
					.rows = rows,
					.rows_n = 1 };

/* The button is the number of the signal. It goes to an instance that does not exist. */
static int on_StationKeypadButton(struct sdl_process *self, const struct sdl_signal *sig)
{
	const StationKeypadButton *m = sig->msg;
	const ProtobufCMessageDescriptor *type = signal_def((uint16_t)m->button)->message;
	const struct sdl_pid to = {
		.node = 2, .app = SDL_APP_CALLMANAGER, .type = SENDER, .inst = 9
	};
	void *empty = malloc(type->sizeof_message);

	ck_assert_ptr_nonnull(empty);
	protobuf_c_message_init(type, empty);
	sdl_send(self, to, (uint16_t)m->button, empty);
	free(empty);
	return WAIT;
}

static void make(void *arg, struct sdl_config *config)
{
	static const struct sdl_type *const types[] = { &sdl_link_admin, &sender };

	(void)arg;
	config->types = types;
	config->types_n = 2;
}

static struct sdl_virt *linked_programs(void)
{
	static struct param_set params;
	struct sdl_virt *v =
		sdl_virt_new(&(struct sdl_virt_options){ .seed = 1, .jitter_ns = LATENCY_NS });
	char why[200];

	param_set_defaults(&params);
	short_timers_set(&params);
	for (int i = FIRST; i <= SECOND; i++) {
		const struct sdl_virt_program spec = {
			.make = make,
			.name = i == FIRST ? "first" : "second",
			.node = (uint8_t)(1 + i),
			.app = SDL_APP_CALLMANAGER,
			.cluster_id = "test",
			.token = "token",
			.params = &params,
			.links = { { (uint8_t)(2 - i), SDL_APP_CALLMANAGER } },
			.links_n = 1,
		};

		ck_assert_msg(sdl_virt_start(v, sdl_virt_add(v, &spec), why, sizeof(why)) == 0,
			      "%s", why);
	}
	return v;
}

struct effect {
	bool jittered;
	bool postponed_heartbeat;
};

/* Heartbeats go out each second, and a link is lost after 3 seconds of silence. The signal is sent
 * at 1.5 s and the sender freezes at 2.2 s. If the heartbeat at 2 s was postponed, the link is lost
 * 3 seconds after the signal arrived; otherwise 3 seconds after that heartbeat. */
static struct effect effect_of(uint16_t signal)
{
	struct sdl_virt *v = linked_programs();
	StationKeypadButton m = STATION_KEYPAD_BUTTON__INIT;
	uint8_t bytes[16];
	struct sdl_envelope request = {
		.to = { .node = 1, .app = SDL_APP_CALLMANAGER, .type = SENDER, .inst = 1 },
		.number = SIG_StationKeypadButton,
		.bytes = bytes,
	};
	struct sdl_record_cursor cursor = { 0 };
	const struct sdl_record_entry *e;
	int64_t sent = 0, arrived = 0, lost = 0;

	m.button = signal;
	request.len = (uint32_t)sdl_pack(request.number, &m, bytes, sizeof(bytes));
	sdl_virt_advance(v, MS(1500));
	sdl_virt_post(v, FIRST, &request);
	sdl_virt_advance(v, MS(2200));
	sdl_virt_freeze(v, FIRST);
	sdl_virt_advance(v, SECONDS(6));
	while ((e = sdl_record_next(sdl_virt_record(v), &cursor))) {
		if (e->kind == SDL_REC_OUT && e->number == signal)
			sent = e->time_ns;
		else if (e->node == 2 && e->kind == SDL_REC_LINK && !e->state)
			lost = e->time_ns;
		else if (e->node == 2 && sent && !arrived)
			arrived = e->time_ns;
	}
	sdl_virt_destroy(&v);
	ck_assert_msg(sent && arrived && lost && arrived < sent + MS(1), "%s did not arrive",
		      signal_def(signal)->name);
	return (struct effect){ .jittered = arrived > sent + LATENCY_NS,
				.postponed_heartbeat = lost == arrived + SECONDS(3) };
}

START_TEST(every_link_signal_gets_jitter_and_postpones_a_heartbeat)
{
	for (unsigned signal = 1; signal < SIGNAL_COUNT; signal++) {
		const struct signal_def *def = signal_def((uint16_t)signal);
		struct effect effect;

		if (def->reach != REACH_LINK)
			continue;
		effect = effect_of((uint16_t)signal);
		ck_assert_msg(effect.jittered, "%s got no jitter", def->name);
		ck_assert_msg(effect.postponed_heartbeat, "%s postponed no heartbeat", def->name);
	}
}
END_TEST

int main(int argc, char **argv)
{
	const struct suite_case cases[] = {
		SUITE_CASE(every_link_signal_gets_jitter_and_postpones_a_heartbeat),
	};

	return suite_main(argc, argv, "cluster/test_timing", cases,
			  sizeof(cases) / sizeof(cases[0]));
}
