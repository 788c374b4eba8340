/* A statically linked application of release 68d249a still works: its recorded frames are sent to
 * a CTIManager of this build, which has to answer as the released one did. */
#include <sodium.h>
#include <stdio.h>
#include <string.h>
#include <zmq.h>

#include "sdl/link/frame.h"
#include "sdl/view/fields.h"
#include "tests/lib/released.h"
#include "tests/lib/suite.h"

#define RELEASED_SIGNAL_MAX 477 /* a released library disconnects on any higher number */
#define BYTES_MAX	    4096
#define UNMATCHED_MAX	    64
#define PATIENCE_MS	    120000

struct signal_copy {
	uint16_t number;
	uint32_t len;
	uint8_t bytes[BYTES_MAX];
};

static void *dealer;
/* Received, and not yet found in the recording. Signals of different lines may come in any order. */
static struct signal_copy unmatched[UNMATCHED_MAX];
static size_t unmatched_n, matched_n;
/* Call handles count up from a value that differs from run to run. */
static int64_t first_call_recorded, first_call_now;

static void each_signal(const struct frame *f, void (*visit)(const struct sdl_envelope *e))
{
	size_t at = 0;

	for (unsigned i = 0; i < f->count; i++) {
		struct sdl_envelope e;
		int64_t n = envelope_read(&e, f->body + at, f->body_len - at);

		ck_assert_int_gt(n, 0);
		at += (size_t)n;
		visit(&e);
	}
}

static void note_first_call(const struct sdl_envelope *e, int64_t *first)
{
	ProtobufCMessage *m = sdl_fields_unpack(e->number, e->bytes, e->len);

	ck_assert_ptr_nonnull(m);
	if (!*first)
		sdl_field_int(m, "call_handle", first);
	sdl_fields_free(&m);
}

/* Replaces, in place, the call handles of a recorded signal with those of this run. */
static void translate(const struct sdl_envelope *e)
{
	ProtobufCMessage *m = sdl_fields_unpack(e->number, e->bytes, e->len);

	for (unsigned i = 0; i < m->descriptor->n_fields; i++) {
		const ProtobufCFieldDescriptor *f = &m->descriptor->fields[i];

		if (!strcmp(f->name, "call_handle") || !strcmp(f->name, "global_call_handle"))
			*(int64_t *)((char *)m + f->offset) += first_call_now - first_call_recorded;
	}
	ck_assert_uint_eq(protobuf_c_message_get_packed_size(m), e->len);
	protobuf_c_message_pack(m, (uint8_t *)e->bytes);
	sdl_fields_free(&m);
}

static void keep(const struct sdl_envelope *e)
{
	ck_assert_uint_le(e->number, RELEASED_SIGNAL_MAX);
	ck_assert_uint_lt(unmatched_n, UNMATCHED_MAX);
	if (e->number == SIG_ServerHeartbeat)
		return;
	note_first_call(e, &first_call_now);
	unmatched[unmatched_n].number = e->number;
	unmatched[unmatched_n].len = e->len;
	memcpy(unmatched[unmatched_n++].bytes, e->bytes, e->len);
}

/* Returns the kind of the next frame. */
static int receive(const char *awaited)
{
	uint8_t bytes[BYTES_MAX];
	struct frame f;
	int n = 0;

	while (n == 0) /* empty frames only probe the connection */
		n = zmq_recv(dealer, bytes, sizeof(bytes), 0);
	ck_assert_msg(n >= FRAME_HEADER && n <= BYTES_MAX,
		      "signal %zu, %s, did not come as recorded", matched_n + 1, awaited);
	ck_assert_int_eq(frame_read(&f, bytes, (size_t)n), FRAME_OK);
	each_signal(&f, keep);
	return f.kind;
}

/* Fields added since the release are packed after the recorded ones. */
static void await(const struct sdl_envelope *e)
{
	const char *name = signal_def(e->number)->name;
	size_t i = 0;

	note_first_call(e, &first_call_recorded);
	while (first_call_recorded && !first_call_now)
		receive(name);
	translate(e);
	for (;; i++) {
		while (i == unmatched_n)
			receive(name);
		if (unmatched[i].number == e->number && unmatched[i].len >= e->len &&
		    !memcmp(unmatched[i].bytes, e->bytes, e->len))
			break;
	}
	memmove(&unmatched[i], &unmatched[--unmatched_n], sizeof(unmatched[0]));
	matched_n++;
}

static void play(const char *line)
{
	uint8_t bytes[BYTES_MAX];
	struct frame f;
	size_t n;

	ck_assert(
		!sodium_hex2bin(bytes, sizeof(bytes), line + 1, strlen(line + 1), " \n", &n, NULL));
	ck_assert_int_eq(frame_read(&f, bytes, n), FRAME_OK);
	if (*line == '>') {
		each_signal(&f, translate);
		ck_assert_int_eq(zmq_send(dealer, bytes, n, 0), (int)n);
	} else if (f.kind == FRAME_WELCOME) {
		ck_assert_int_eq(receive("the welcome"), FRAME_WELCOME);
	} else {
		each_signal(&f, await);
	}
}

START_TEST(a_released_application_logs_in_and_completes_a_call)
{
	const int patience_ms = PATIENCE_MS, linger_ms = 0;
	FILE *recording = fopen("conversation.txt", "re");
	char line[2 * BYTES_MAX];
	void *context;

	ck_assert_ptr_nonnull(recording);
	snprintf(line, sizeof(line), "tcp://127.%u.0.1:2748", released_up());
	context = zmq_ctx_new();
	dealer = zmq_socket(context, ZMQ_DEALER);
	zmq_setsockopt(dealer, ZMQ_RCVTIMEO, &patience_ms, sizeof(patience_ms));
	zmq_setsockopt(dealer, ZMQ_LINGER, &linger_ms, sizeof(linger_ms));
	ck_assert_int_eq(zmq_connect(dealer, line), 0);
	while (fgets(line, sizeof(line), recording))
		if (*line != '#')
			play(line);
	ck_assert_uint_gt(matched_n, 30);
	ck_assert_uint_eq(unmatched_n, 0);
	fclose(recording);
	zmq_close(dealer);
	zmq_ctx_term(context);
}
END_TEST

int main(int argc, char **argv)
{
	const struct suite_case cases[] = {
		SUITE_CASE_WITH(a_released_application_logs_in_and_completes_a_call,
				released_set_up, rehome_tear_down),
	};

	return suite_main(argc, argv, "compat/test_wire", cases, sizeof(cases) / sizeof(cases[0]));
}
