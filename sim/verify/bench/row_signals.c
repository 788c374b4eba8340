/* Signals between programs and on the virtual host, and what packing them costs. */
#include <stdlib.h>
#include <string.h>

#include "common/base/hash.h"
#include "common/msg/codec.h"
#include "common/msg/messages.h"
#include "sim/verify/bench/link.h"

#define STREAM_WINDOW 16384
#define STREAM_EVERY  2048

static struct bench_traffic stream(const struct bench *b)
{
	struct bench_traffic t = { .window = STREAM_WINDOW, .every = STREAM_EVERY };

	t.n = STREAM_EVERY * (b->quick ? 25u : 500u);
	return t;
}

static struct bench_traffic alone(const struct bench *b)
{
	return (struct bench_traffic){ .n = b->quick ? 200 : 5000, .window = 1, .every = 1 };
}

static double rate(const struct bench_traffic *t, const struct bench_taken *taken)
{
	return taken->wall_ns > 0 ? t->n * 1e9 / (double)taken->wall_ns : 0;
}

/* ---- the yardstick of all that sends ------------------------------------------------- */

/* The two transports take turns, so that both see the same machine. */
int bench_message_rates(struct bench *bench, struct sim_error *err)
{
	const struct bench_traffic t = stream(bench);
	struct bench_taken bare, own;
	struct sim_run_dir dir;

	if (sim_run_dir_new(&dir, NULL, err) < 0)
		return -1;
	while (bench->signal.n < bench->repeat && bench_link_zmq(&t, &dir, &bare, err) == 0 &&
	       bench_link_sdl(&t, &dir, &own, err) == 0) {
		bench_sample(&bench->message, rate(&t, &bare));
		bench_sample(&bench->signal, rate(&t, &own));
	}
	sim_run_dir_remove(&dir);
	return bench->signal.n < bench->repeat ? -1 : 0;
}

void bench_message_baselines(const struct bench *bench, struct bench_figure *figure,
			     double messages, double scale)
{
	struct bench_samples baselines[2] = { bench->message, bench->signal };
	char what[60];

	for (struct bench_samples *s = baselines; s < baselines + 2; s++)
		for (unsigned i = 0; i < s->n; i++)
			s->values[i] = figure->better == BENCH_HIGHER
					       ? s->values[i] / messages
					       : scale * messages / s->values[i];
	snprintf(what, sizeof(what), "%.*f bare messages each", messages < 9.5, messages);
	bench_yardstick(figure, what, &baselines[0]);
	bench_transport(figure, &baselines[1]);
}

static int sample_trip(struct bench *b, const struct sim_run_dir *dir, bool bare,
		       struct bench_trips *trips, struct sim_error *err)
{
	const struct bench_traffic t = alone(b);
	struct bench_taken taken;

	if ((bare ? bench_link_zmq : bench_link_sdl)(&t, dir, &taken, err) < 0)
		return -1;
	bench_sample(&trips->us, (double)taken.wall_ns / t.n / 1e3);
	bench_sample(&trips->cpu_us, (double)taken.cpu_ns / t.n / 1e3);
	bench_sample(&trips->switches, (double)taken.switches / t.n);
	return 0;
}

/* Fills b->trips unless this run already has, and in turn with it `own`, if that is given. */
static int round_trips(struct bench *b, struct bench_trips *own, struct sim_error *err)
{
	struct sim_run_dir dir;
	int result = 0;

	if (sim_run_dir_new(&dir, NULL, err) < 0)
		return -1;
	for (unsigned i = 0; i < b->repeat && result == 0; i++) {
		if (b->trips.us.n == i)
			result = sample_trip(b, &dir, true, &b->trips, err);
		if (own && result == 0)
			result = sample_trip(b, &dir, false, own, err);
	}
	sim_run_dir_remove(&dir);
	return result;
}

int bench_round_trip(struct bench *bench, struct bench_samples *us, struct sim_error *err)
{
	int result = round_trips(bench, NULL, err);

	for (unsigned i = 0; i < bench->trips.us.n; i++)
		bench_sample(us, bench->trips.us.values[i]);
	return result;
}

int bench_message_cost(struct bench *bench, struct bench_samples *cpu_us,
		       struct bench_samples *switches, struct sim_error *err)
{
	int result = round_trips(bench, NULL, err);

	for (unsigned i = 0; i < bench->trips.us.n; i++) {
		bench_sample(cpu_us, bench->trips.cpu_us.values[i] / 2);
		bench_sample(switches, bench->trips.switches.values[i] / 2);
	}
	return result;
}

/* ---- between two programs ------------------------------------------------------------ */

struct both {
	struct bench_samples sdl; /* the figure */
	struct bench_samples zmq; /* its yardstick */
};

int bench_row_signals(struct bench *bench, struct sim_error *err)
{
	struct bench_trips own = { 0 };
	struct bench_figure *f;

	if (bench_message_rates(bench, err) < 0 || round_trips(bench, &own, err) < 0)
		return -1;
	f = bench_figure(&bench->report, "signals.streamed", "signals/s", BENCH_HIGHER,
			 &bench->signal);
	bench_yardstick(f, "bare libzmq, 100 bytes each", &bench->message);
	bench_aim(f, "half of the yardstick");
	f = bench_figure(&bench->report, "signals.round-trip", "us", BENCH_LOWER, &own.us);
	bench_yardstick(f, "bare libzmq", &bench->trips.us);
	f = bench_figure(&bench->report, "signals.round-trip-cpu", "us", BENCH_LOWER, &own.cpu_us);
	bench_yardstick(f, "bare libzmq", &bench->trips.cpu_us);
	return 0;
}

/* ---- the same, encrypted ------------------------------------------------------------- */

static int measure_curve(struct bench *b, const struct sim_run_dir *dir, struct both *rates,
			 struct both *us, struct sim_error *err)
{
	struct bench_traffic s = stream(b), a = alone(b);
	struct bench_taken taken;

	for (unsigned i = 0; i < b->repeat; i++)
		for (int curve = 0; curve < 2; curve++) {
			s.secure = a.secure = curve;
			if (bench_link_sdl(&s, dir, &taken, err) < 0)
				return -1;
			bench_sample(curve ? &rates->sdl : &rates->zmq, rate(&s, &taken));
			if (bench_link_sdl(&a, dir, &taken, err) < 0)
				return -1;
			bench_sample(curve ? &us->sdl : &us->zmq,
				     (double)taken.wall_ns / a.n / 1e3);
		}
	return 0;
}

int bench_row_curve(struct bench *bench, struct sim_error *err)
{
	struct both rates = { 0 }, us = { 0 };
	struct bench_figure *f;
	struct sim_run_dir dir;
	int result;

	if (sim_run_dir_new(&dir, NULL, err) < 0)
		return -1;
	result = measure_curve(bench, &dir, &rates, &us, err);
	sim_run_dir_remove(&dir);
	if (result < 0)
		return -1;
	f = bench_figure(&bench->report, "curve.streamed", "signals/s", BENCH_HIGHER, &rates.sdl);
	bench_yardstick(f, "the same in the clear", &rates.zmq);
	f = bench_figure(&bench->report, "curve.round-trip", "us", BENCH_LOWER, &us.sdl);
	bench_yardstick(f, "the same in the clear", &us.zmq);
	return 0;
}

/* ---- the virtual host ---------------------------------------------------------------- */

/* What any runtime does for a signal that it records: copy it into a ring and out again, and chain
 * a hash over it. */
static double skeleton_ns(uint32_t n)
{
	enum { RING = 1 << 22 };
	uint8_t *ring = malloc(RING + 256);
	uint8_t message[BENCH_MESSAGE_BYTES] = { 0 };
	uint64_t hash = 1;
	int64_t start = bench_cpu_ns();
	int64_t took;

	if (!ring)
		abort();
	for (uint32_t i = 0; i < n; i++) {
		uint8_t *place = ring + (size_t)i * 128 % RING;

		memcpy(message, &i, sizeof(i));
		memcpy(place, message, sizeof(message));
		hash = hash64(hash, place, sizeof(message));
		memcpy(message, place, sizeof(message));
	}
	took = bench_cpu_ns() - start;
	free(ring);
	return hash ? (double)took / n : 0; /* the hash is used, so the loop stays */
}

int bench_signal_rate(const struct bench *bench, struct bench_samples *rate, struct sim_error *err)
{
	struct bench_traffic t = stream(bench);
	struct bench_taken taken;

	if (bench_link_virtual(&t, &taken, err) < 0)
		return -1;
	bench_sample(rate, t.n * 1e9 / (double)taken.cpu_ns);
	return 0;
}

int bench_row_virtual(struct bench *bench, struct sim_error *err)
{
	struct bench_samples rates = { 0 }, skeleton = { 0 };
	struct bench_figure *f;

	for (unsigned i = 0; i < bench->repeat; i++) {
		bench_sample(&skeleton, 1e9 / skeleton_ns(stream(bench).n));
		if (bench_signal_rate(bench, &rates, err) < 0)
			return -1;
	}
	f = bench_figure(&bench->report, "virtual.signals", "signals/s", BENCH_HIGHER, &rates);
	bench_yardstick(f, "copy to a ring, hash, copy back", &skeleton);
	bench_aim(f, "1 000 000");
	return 0;
}

/* ---- encoding ------------------------------------------------------------------------ */

static void fill_event(CallEvent *e)
{
	static char device[] = "CTIP_100001", dn[] = "4000001", calling[] = "4000002";

	call_event__init(e);
	e->call_handle = UINT64_C(1) << 32 | 4711;
	e->line_handle = UINT64_C(1) << 32 | 15;
	e->device = device;
	e->dn = dn;
	e->has_global_call_handle = e->has_state = e->has_cause = true;
	e->global_call_handle = UINT64_C(1) << 32 | 4712;
	e->calling = calling;
	e->called = dn;
	e->original_called = dn;
}

static double encoding_ns(uint32_t n, double *bare)
{
	static _Alignas(8) uint8_t memory[8192], buffer[SDL_SIGNAL_MAX];
	uint8_t packed[256] = { 0 }, copied[256];
	int64_t len = 0, start, took;
	CallEvent e;

	fill_event(&e);
	start = bench_cpu_ns();
	for (uint32_t i = 0; i < n; i++) {
		struct msg_space space = { memory, memory + sizeof(memory) };

		e.call_handle++;
		len = sdl_pack(SIG_CallStateChanged, &e, buffer, sizeof(buffer));
		if (len < 0 ||
		    !msg_codecs[SIG_CallStateChanged].unpack(buffer, buffer + len, &space))
			return 0;
	}
	took = bench_cpu_ns() - start;
	start = bench_cpu_ns();
	for (uint32_t i = 0; i < n; i++) {
		memcpy(copied, packed, sizeof(packed));
		__asm__ volatile("" ::"r"(copied) : "memory");
		memcpy(packed, copied, sizeof(packed));
		__asm__ volatile("" ::"r"(packed) : "memory");
	}
	*bare = (double)(bench_cpu_ns() - start) / n;
	return (double)took / n;
}

int bench_row_encoding(struct bench *bench, struct sim_error *err)
{
	struct bench_samples cost = { 0 }, copy = { 0 };
	uint32_t n = bench->quick ? 20000 : 1000000;
	struct bench_figure *f;

	for (unsigned i = 0; i < bench->repeat; i++) {
		double bare;
		double ns = encoding_ns(n, &bare);

		if (!(ns > 0))
			return sim_fail(err, SIM_UNKNOWN, "bench: cannot decode the signal");
		bench_sample(&cost, ns);
		bench_sample(&copy, bare);
	}
	f = bench_figure(&bench->report, "encoding.call-event", "ns", BENCH_LOWER, &cost);
	bench_yardstick(f, "copying 256 bytes twice", &copy);
	return 0;
}
