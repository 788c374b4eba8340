/* device.c - the timelines of each device: one for the CallManagers, of which two may have it during a
 * partition, one for the phone, and one for each application. They record the changes of sim/state. */
#include "sim/report/report_private.h"

#include <stdlib.h>
#include <string.h>

#include "common/base/checked.h"
#include "common/base/cti_error.h"
#include "sim/state/state.h"

#define CALLMANAGERS (-1)

struct follower {
	struct report_model *model;
	struct cluster_state *state;
};

static struct report_device *device_of(struct report_model *m, const char *name)
{
	uint32_t number = report_name_of_row(&m->names, name);
	struct report_device *d;

	if (!number)
		return NULL;
	HASH_FIND(hh, m->devices, &number, sizeof(number), d);
	if (d)
		return d;
	d = checked_calloc(1, sizeof(*d));
	d->name = number;
	HASH_ADD(hh, m->devices, name, sizeof(d->name), d);
	return d;
}

static struct report_track *track_of(struct report_device *d, int program, bool make)
{
	for (size_t i = 0; i < d->tracks_n; i++)
		if (d->tracks[i].program == program)
			return &d->tracks[i];
	if (!make)
		return NULL;
	REPORT_GROW(d->tracks, d->tracks_n, d->tracks_size);
	d->tracks[d->tracks_n] = (struct report_track){ .program = program };
	return &d->tracks[d->tracks_n++];
}

static struct report_span *span_new(struct report_track *t, int64_t at_ns,
				    enum report_service service, uint8_t node)
{
	REPORT_GROW(t->spans, t->n, t->size);
	t->spans[t->n] = (struct report_span){
		.from_ns = at_ns, .to_ns = -1, .service = service, .node = node
	};
	return &t->spans[t->n++];
}

/* What one observer knows: one thing at a time. */
static void see(struct report_track *t, int64_t at_ns, enum report_service service, uint8_t node,
		uint32_t why)
{
	struct report_span *last = t->n ? &t->spans[t->n - 1] : NULL;

	if (last && last->to_ns < 0) {
		if (last->service == service && last->node == node && last->why == why)
			return;
		last->to_ns = at_ns;
	}
	if (service != REPORT_NOTHING)
		span_new(t, at_ns, service, node)->why = why;
}

/* ---- the CallManagers' view ---------------------------------------------------------------- */
static struct report_span *held_by(struct report_device *d, uint8_t node)
{
	struct report_track *t = track_of(d, CALLMANAGERS, false);

	for (size_t i = t ? t->n : 0; i-- > 0;)
		if (t->spans[i].node == node && t->spans[i].to_ns < 0)
			return &t->spans[i];
	return NULL;
}

static void on_station(struct report_device *d, const struct state_process *p, int64_t at_ns)
{
	struct report_span *span = held_by(d, p->at);

	if (span && !state_is_registered(p))
		span->to_ns = at_ns;
	if (span || !state_is_registered(p))
		return;
	if (d->last_node && d->last_node != p->at) {
		REPORT_GROW(d->moves, d->moves_n, d->moves_size);
		d->moves[d->moves_n++] =
			(struct report_move){ at_ns, d->last_node, p->at,
					      state_rank(p, p->at) < state_rank(p, d->last_node) };
	}
	d->kind = p->kind;
	d->last_node = p->at;
	span_new(track_of(d, CALLMANAGERS, true), at_ns, REPORT_HELD, p->at);
}

static const char *reason_of(const struct state_process *p, enum state_phase before)
{
	if (p->role == ROLE_PHONE)
		return p->phase == PHASE_OFF	 ? "unplugged"
		       : before == PHASE_LEAVING ? "unregistered"
						 : "link lost";
	if (p->phase == PHASE_CLOSED)
		return p->cause ? cti_error_name(p->cause) : "";
	return p->cause ? state_enum_name(&out_of_service_cause__descriptor, (int)p->cause) : "";
}

static void on_change(void *arg, const struct state_process *p, enum state_phase before)
{
	const struct follower *f = arg;
	struct report_model *m = f->model;
	const int64_t at_ns = f->state->now_ns;
	const bool in = state_is_registered(p);
	struct report_device *d = device_of(m, p->label);
	struct report_track *t;

	if (d && p->role == ROLE_STATION)
		on_station(d, p, at_ns);
	if (!d || p->role == ROLE_STATION)
		return;
	t = track_of(d, (int)report_program(m, p->program->node, p->program->app),
		     in || p->role == ROLE_OBSERVER);
	if (t && (in || p->phase == PHASE_ENDED))
		see(t, at_ns, in ? REPORT_IN : REPORT_NOTHING, p->at, 0);
	else if (t && (p->role == ROLE_OBSERVER || t->spans[t->n - 1].service == REPORT_IN))
		see(t, at_ns, p->phase == PHASE_CLOSED ? REPORT_CLOSED : REPORT_OUT, 0,
		    report_name(&m->names, reason_of(p, before)));
}

void report_devices(struct report_model *m)
{
	struct follower f = { m, state_new(NULL) };
	struct sim_fault fault;

	f.state->ignored = ~(1U << ROLE_STATION | 1U << ROLE_PHONE | 1U << ROLE_OBSERVER);
	f.state->changed = on_change;
	f.state->changed_arg = &f;
	for (const struct report_program *p = m->programs; p && p < m->programs + m->programs_n;
	     p++)
		state_program_add(f.state, p->node, p->app, report_text(&m->names, p->name));
	for (size_t i = 0; i < m->history.n; i++) {
		const struct report_item *item = &m->history.items[i];

		if (item->entry) {
			state_follow(f.state, item->entry);
		} else {
			sim_fault_parse(&fault, item->text, strlen(item->text));
			state_follow_fault(f.state, item->at_ns, &fault);
		}
	}
	state_destroy(&f.state);
}

void report_devices_free(struct report_model *m)
{
	struct report_device *d, *next;

	HASH_ITER (hh, m->devices, d, next) {
		HASH_DEL(m->devices, d);
		for (size_t i = 0; i < d->tracks_n; i++)
			free(d->tracks[i].spans);
		free(d->tracks);
		free(d->moves);
		free(d);
	}
}
