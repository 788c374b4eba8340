/* Every number that a release sent or stored has the same meaning in this build. The list of the last
 * release includes those of the earlier ones.
 * `test_numbers --print` writes this build's list, which is how a release's numbers.txt is made. */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "common/base/cause.h"
#include "common/base/cti_error.h"
#include "common/base/param_retired.h"
#include "sdl/core/record_ring.h"
#include "sdl/link/frame.h"
#include "sim/apps/framework/kind.h"
#include "sim/apps/desk/desk.h"
#include "sim/host/host.h"
#include "sim/host/process_types.h"
#include "sim/apps/webdialer/webdialer.h"
#include "tests/lib/released.h"
#include "tests/lib/suite.h"

#define DESCRIPTORS_MAX 4096

struct listing {
	FILE *out;
	const void *seen[DESCRIPTORS_MAX];
	size_t seen_n;
};

static bool first_visit(struct listing *l, const void *descriptor)
{
	for (size_t i = 0; i < l->seen_n; i++)
		if (l->seen[i] == descriptor)
			return false;
	if (l->seen_n == DESCRIPTORS_MAX)
		abort();
	l->seen[l->seen_n++] = descriptor;
	return true;
}

static void list_enum(struct listing *l, const ProtobufCEnumDescriptor *e)
{
	if (!first_visit(l, e))
		return;
	for (unsigned i = 0; i < e->n_values; i++)
		fprintf(l->out, "value %s %d %s\n", e->name, e->values[i].value, e->values[i].name);
}

/* The required fields are counted: one more would make every old message unreadable. */
static void list_message(struct listing *l, const ProtobufCMessageDescriptor *m)
{
	unsigned required = 0;

	if (!first_visit(l, m))
		return;
	for (unsigned i = 0; i < m->n_fields; i++) {
		const ProtobufCFieldDescriptor *f = &m->fields[i];
		const char *of = "-";

		if (f->type == PROTOBUF_C_TYPE_MESSAGE) {
			of = ((const ProtobufCMessageDescriptor *)f->descriptor)->name;
			list_message(l, f->descriptor);
		} else if (f->type == PROTOBUF_C_TYPE_ENUM) {
			of = ((const ProtobufCEnumDescriptor *)f->descriptor)->name;
			list_enum(l, f->descriptor);
		}
		required += f->label == PROTOBUF_C_LABEL_REQUIRED;
		fprintf(l->out, "field %s %u %s label %d type %d %s\n", m->name, f->id, f->name,
			(int)f->label, (int)f->type, of);
	}
	fprintf(l->out, "message %s requires %u\n", m->name, required);
}

static void list_signals(FILE *out)
{
	struct listing l = { .out = out };

	for (unsigned i = 1; i < SIGNAL_COUNT; i++) {
		const struct signal_def *s = signal_def((uint16_t)i);

		fprintf(out, "signal %u %s %s\n", i, s->name, s->message->name);
		if (s->reach == REACH_CTI_REQ || s->reach == REACH_CTI_EVENT)
			fprintf(out, "%s %u\n", s->reach == REACH_CTI_REQ ? "request" : "event", i);
		list_message(&l, s->message);
	}
}

static void list_type(FILE *out, int app, const struct sdl_type *type)
{
	if (!type)
		return;
	fprintf(out, "process %d %u %s\n", app, type->number, type->name);
	for (unsigned i = 0; i < type->states_n; i++)
		fprintf(out, "state %d %s %u %s\n", app, type->name, i, type->states[i].name);
}

static void list_processes(FILE *out)
{
	static const uint16_t apps[] = { SDL_APP_CALLMANAGER, SDL_APP_CTIMANAGER, SDL_APP_PHONES,
					 SDL_APP_CTI };

	for (size_t i = 0; i < sizeof(apps) / sizeof(apps[0]); i++)
		for (unsigned number = 1; number <= UINT8_MAX; number++)
			list_type(out, apps[i], sim_type_of(NULL, apps[i], (uint8_t)number));
	for (size_t i = 0; sim_app_kind_at(i); i++)
		for (const struct sdl_type *const *t = sim_app_kind_at(i)->types; t && *t; t++)
			list_type(out, SDL_APP_CTI, *t);
}

static void list_retired_parameters(FILE *out)
{
	size_t n;
	const struct param_retired *retired = param_retired_table(&n);

	for (size_t i = 0; i < n; i++)
		fprintf(out, "parameter %s/%s\n", param_service_name(retired[i].service),
			retired[i].name);
}

static void list_tables(FILE *out)
{
	for (int i = 0; i < ALARM_IDS; i++)
		fprintf(out, "alarm %d %s\n", i, alarm_def((enum alarm_id)i)->name);
	for (int i = 0; i < COUNTER_COUNT; i++)
		fprintf(out, "counter %d %s\n", i, counter_def((enum counter_id)i)->name);
	for (int i = 0; i < MUTANTS; i++)
		fprintf(out, "mutant %d %s\n", i, mutant((enum mutant_id)i)->name);
	for (int i = 0; i < PARAM_IDS; i++) { /* stored by name */
		const struct param_def *p = param_def((enum param_id)i);

		fprintf(out, "parameter %s/%s\n", param_service_name(p->service), p->name);
	}
	list_retired_parameters(out);
#define CAUSE(set, id, name, value) fprintf(out, "cause %s %d %s\n", #set, value, name);
#include "common/base/cause.def"
#define CTIERR(name, value, text) fprintf(out, "error %#x %s\n", (unsigned)(value), #name);
#include "common/base/cti_error.def"
#define RESULT(number, name, ...) fprintf(out, "webdialer %d %s\n", number, #name);
#include "sim/apps/webdialer/result.def"
}

/* clang-format off */
#define C(name) { #name, (name) }
#define RING(member) { "ring." #member, offsetof(struct record_ring, member) }
#define ENTRY(member) { "entry." #member, offsetof(struct sdl_record_entry, member) }
static const struct {
	const char *name;
	size_t value;
} constants[] = {
	C(SDL_APP_HARNESS), C(SDL_HARNESS_NODE), C(SDL_FRAME_MAX), C(FRAME_VERSION), C(FRAME_HEADER),
	C(ENVELOPE_HEADER), C(FRAME_HELLO), C(FRAME_DATA), C(FRAME_HEARTBEAT), C(FRAME_GOODBYE),
	C(FRAME_CONNECT), C(FRAME_WELCOME),
	C(SIGNAL_HIGH), C(SIGNAL_NORMAL), C(SIGNAL_LOW), C(SIGNAL_LOWEST),
	C(SDL_REC_START), C(SDL_REC_SIGNAL), C(SDL_REC_IN), C(SDL_REC_OUT), C(SDL_REC_LOST),
	C(SDL_REC_UNEXPECTED), C(SDL_REC_STALE), C(SDL_REC_SAVED), C(SDL_REC_CREATED),
	C(SDL_REC_STOPPED), C(SDL_REC_STATE), C(SDL_REC_LABEL), C(SDL_REC_INFO), C(SDL_REC_LINK),
	C(SDL_REC_ALARM), C(SDL_REC_PARAMS), C(SDL_REC_DRAW), C(SDL_REC_MALFORMED), C(SDL_REC_FAULT),
	C(SDL_REC_END),
	C(SIM_BEFORE_SENT), C(SIM_AFTER_SENT), C(SIM_BEFORE_HANDLED), C(SIM_AFTER_HANDLED),
	C(DESK_MISSED), C(DESK_RECEIVED), C(DESK_PLACED),
	RING(size), RING(entry_size), RING(hash), RING(head), RING(tail), RING(bytes),
	ENTRY(kind), ENTRY(node), ENTRY(app), ENTRY(time_ns), ENTRY(seq), ENTRY(to.node),
	ENTRY(to.type), ENTRY(to.app), ENTRY(to.inst), ENTRY(from), ENTRY(number), ENTRY(state),
	ENTRY(depth), ENTRY(payload_len), ENTRY(tag.origin), ENTRY(tag.seq), ENTRY(tag.ip),
	ENTRY(tag.device), ENTRY(payload),
};
/* clang-format on */

static void list_all(FILE *out)
{
	list_signals(out);
	list_processes(out);
	list_tables(out);
	for (size_t i = 0; i < sizeof(constants) / sizeof(constants[0]); i++)
		fprintf(out, "constant %s %zu\n", constants[i].name, constants[i].value);
}

START_TEST(released_numbers_keep_their_meaning)
{
	FILE *released;
	char *now = NULL, path[100], line[300] = "\n";
	size_t size, n = 0;
	FILE *out = open_memstream(&now, &size);

	snprintf(path, sizeof(path), "tests/compat/%s/numbers.txt", released_commits[RELEASE_LAST]);
	released = fopen(path, "re");
	ck_assert_ptr_nonnull(released);
	fputc('\n', out);
	list_all(out);
	fclose(out);
	for (; fgets(line + 1, sizeof(line) - 1, released); n++)
		ck_assert_msg(strstr(now, line),
			      "%s:%zu no longer holds:%sSee docs/reference/compatibility.md", path,
			      n + 1, line);
	ck_assert_uint_gt(n, 2000);
	fclose(released);
	free(now);
}
END_TEST

/* Each table has as many places as rows, so a number used twice leaves a place empty. */
START_TEST(no_number_is_used_twice)
{
	for (unsigned i = 1; i < SIGNAL_COUNT; i++)
		ck_assert_msg(signal_def((uint16_t)i)->name, "no signal has number %u", i);
	for (int i = 0; i < ALARM_IDS; i++)
		ck_assert_msg(alarm_def((enum alarm_id)i)->name, "no alarm has number %d", i);
	for (int i = 0; i < COUNTER_COUNT; i++)
		ck_assert_msg(counter_def((enum counter_id)i)->name, "no counter has number %d", i);
	for (int i = 0; i < MUTANTS; i++)
		ck_assert_msg(mutant((enum mutant_id)i)->name, "no mutant has number %d", i);
}
END_TEST

int main(int argc, char **argv)
{
	const struct suite_case cases[] = {
		SUITE_CASE(released_numbers_keep_their_meaning),
		SUITE_CASE(no_number_is_used_twice),
	};

	if (argc == 2 && !strcmp(argv[1], "--print")) {
		list_all(stdout);
		return 0;
	}
	return suite_main(argc, argv, "compat/test_numbers", cases,
			  sizeof(cases) / sizeof(cases[0]));
}
