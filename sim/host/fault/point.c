/* Points: where a program stands, at a signal, while something is done. See host.h. */
#include "sim/host/host_private.h"

#include <stdio.h>
#include <stdlib.h>

#include "common/base/checked.h"
#include "common/msg/address.h"
#include "common/msg/messages.h"

struct sim_point {
	struct sim_program *program;
	uint64_t incarnation;
	struct sim_place_of place;
	sim_act *act;
	void *arg;
	bool met;
};

static const char *const moments[] = { "before it sends", "after it has sent", "before it handles",
				       "after it has handled" };

/* Whether a mass failover replaces the signal with a combined one (ctimanager/device_backlog.c). */
static bool can_be_combined(uint16_t signal)
{
	switch (signal) {
	case SIG_CcCtiInit:
	case SIG_CtiLineOpenLineReq:
	case SIG_CtiLineOpenLineRes:
	case SIG_CtiExistingCallCompletedNotify:
	case SIG_DeviceInService:
	case SIG_DeviceOutOfService:
	case SIG_LineInService:
	case SIG_LineOutOfService:
	case SIG_ExistingCallCompleted:
		return true;
	default:
		return false;
	}
}

/* A point with the count 0 tells a CTIManager to send every signal separately. */
void sim_host_keep_separate(struct sim_host *host, struct sim_program *program)
{
	CrashPoint m = CRASH_POINT__INIT;
	struct sim_error ignored; /* one that has just ended sends nothing */

	if (!host->separate || program->app != SDL_APP_CTIMANAGER || !program->was_ready)
		return;
	m.signal = SIG_DeviceServiceChanged;
	if (host->ops->point)
		host->ops->point(host, program, &m);
	else
		sim_host_post(host, program, TYPE_LINK_ADMIN, SIG_CrashPoint, &m, &ignored);
}

static int post_point(struct sim_host *host, struct sim_program *program,
		      const struct sim_place_of *place, uint32_t point, struct sim_error *err)
{
	CrashPoint m = CRASH_POINT__INIT;

	if (!host->separate && can_be_combined(place->signal)) {
		host->separate = true;
		for (size_t i = 0; i < host->programs_n; i++)
			sim_host_keep_separate(host, &host->programs[i]);
	}
	m.signal = place->signal;
	m.nth = place->nth;
	m.when = place->moment;
	m.has_point = point != 0;
	m.point = point;
	if (host->ops->point && program->state != SIM_DOWN &&
	    !sim_host_start_pending(host, program)) {
		host->ops->point(host, program, &m);
		return 0;
	}
	if (sim_host_post(host, program, TYPE_LINK_ADMIN, SIG_CrashPoint, &m, err) < 0)
		return -1;
	if (program->state == SIM_READY)
		host->ops->taken(host, program);
	return 0;
}

int sim_host_crash_at(struct sim_host *host, struct sim_program *program,
		      const struct sim_place_of *place, struct sim_error *err)
{
	if (post_point(host, program, place, 0, err) < 0)
		return -1;
	program->doomed = place->signal != SIG_NONE || program->ending;
	if (place->signal == SIG_NONE)
		return 0;
	program->doomed_at = place->signal;
	program->doomed_nth = place->nth;
	sim_host_note(host, FAULT_CRASH_POINT, "%s %s %u %s", program->name,
		      signal_def(place->signal)->name, place->nth, moments[place->moment]);
	return 0;
}

int sim_host_at(struct sim_host *host, struct sim_program *program,
		const struct sim_place_of *place, sim_act *act, void *arg, struct sim_error *err)
{
	struct sim_point *p;

	host->points = checked_realloc(host->points, (host->points_n + 1) * sizeof(*host->points));
	p = &host->points[host->points_n++];
	*p = (struct sim_point){ .program = program,
				 .incarnation = program->incarnation,
				 .place = *place,
				 .act = act,
				 .arg = arg };
	if (!post_point(host, program, place, (uint32_t)host->points_n, err))
		return 0;
	host->points[host->points_n - 1].met = true; /* nothing is to strike there */
	return -1;
}

void sim_host_forget_points(struct sim_host *host)
{
	for (size_t i = 0; i < host->points_n; i++)
		host->points[i].met = true;
}

static void did_not_come(const struct sim_program *program, uint16_t signal, uint32_t nth,
			 char *text, size_t size)
{
	char which[32] = "";

	if (nth > 1)
		snprintf(which, sizeof(which), " number %u", nth);
	snprintf(text, size, "%s did not come to %s%s", program->name, signal_def(signal)->name,
		 which);
}

void sim_host_unstruck(const struct sim_host *host, char *text, size_t size)
{
	*text = '\0';
	for (size_t i = 0; i < host->points_n && !*text; i++) {
		const struct sim_point *p = &host->points[i];

		if (!p->met)
			did_not_come(p->program, p->place.signal, p->place.nth, text, size);
	}
	for (size_t i = 0; i < host->programs_n && !*text; i++)
		if (host->programs[i].doomed && !host->programs[i].ending &&
		    host->programs[i].state != SIM_DOWN)
			did_not_come(&host->programs[i], host->programs[i].doomed_at,
				     host->programs[i].doomed_nth, text, size);
}

void sim_host_points_free(struct sim_host *host)
{
	for (size_t i = 0; i < host->points_n; i++)
		free(host->points[i].arg);
	free(host->points);
	free(host->met);
}

/* ---- met ----------------------------------------------------------------------------- */

void sim_host_do_point(struct sim_host *host, struct sim_program *program, uint32_t number)
{
	struct sim_point *p;

	/* Numbers are what a program says. */
	if (number < 1 || number > host->points_n)
		return;
	p = &host->points[number - 1];
	if (p->met || p->program != program || p->incarnation != program->incarnation)
		return;
	p->met = true;
	host->standing = true;
	p->act(host, p->arg);
	host->standing = false;
}

void sim_host_point_met(struct sim_host *host, struct sim_program *program,
			const struct sdl_envelope *e)
{
	PointMet *m = point_met__unpack(NULL, e->len, e->bytes);

	if (!m)
		return;
	host->met = checked_realloc(host->met, (host->met_n + 1) * sizeof(*host->met));
	host->met[host->met_n].program = program;
	host->met[host->met_n++].point = m->point;
	point_met__free_unpacked(m, NULL);
}

void sim_host_do_points(struct sim_host *host)
{
	for (size_t i = 0; i < host->met_n; i++) {
		struct sim_program *program = host->met[i].program;

		sim_host_do_point(host, program, host->met[i].point);
		if (program->state != SIM_DOWN)
			host->ops->go_on(host, program);
	}
	host->met_n = 0;
}

bool sim_host_standing(const struct sim_host *host)
{
	return host->standing;
}
