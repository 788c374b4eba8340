#include "sim/state/recovery.h"

#include <stdlib.h>
#include <string.h>
#include <sys/param.h>

#include "common/msg/address.h"
#include "sdl/view/text.h"
#include "sim/host/fault/clear.h"
#include "sim/host/fault/power.h"
#include "sim/host/fault/replication.h"
#include "sim/host/host_private.h"
#include "sim/state/door.h"
#include "sim/topology/topology.h"

#define ROUND_NS      INT64_C(20000000)
#define ANSWER_NS     INT64_C(2000000000)
#define CALLS_NS      INT64_C(10000000000) /* for calls that nothing else delays */
#define TIMEOUT_NS    INT64_C(300000000000)
#define RESTART_ROUND 15

struct survey {
	struct sim_host *host;
	unsigned round;
	unsigned left, calls; /* problems, and how many of them are calls */
	struct sdl_text text;
};

static void add(struct survey *s, const char *who, const char *problem, const char *detail)
{
	sdl_text_put(&s->text, "%s%s %s%s", s->left++ ? "; " : "", who, problem, detail);
}

/* Whether a phone, or a device of a CTIManager, is at the first activated member of its group. */
static bool is_home(struct sim_host *host, const struct sim_door_process *d)
{
	char *group = (char *)sim_door_fact(d, "group", 0);

	while (group && *group != '\n') {
		const uint8_t node = (uint8_t)strtoul(group, &group, 10);
		const struct sim_program *p = sim_host_program_at(host, node, SDL_APP_CALLMANAGER);

		if (!node || (p && !p->deactivated))
			return node == strtoul(sim_door_fact(d, "at", 0), NULL, 10);
	}
	return true;
}

static void survey_process(struct survey *s, struct sim_program *p,
			   const struct sim_door_process *d)
{
	const bool is_phone = !strcmp(d->type, "SccpPhone") || !strcmp(d->type, "SipPhone");
	const bool settled = !strcmp(d->state, is_phone ? "registered" : "in_service");
	const struct sim_device *known;
	struct sim_error unread;

	if (!strcmp(d->type, "OutsidePeer")) {
		sim_host_press(s->host, d->label, strcmp(d->state, "off") ? "hangup" : "plug");
		sim_host_press(s->host, d->label, "reject");
	} else if (sim_door_fact(d, sim_door_is_station(d->type) ? "call" : "busy", 0)) {
		add(s, d->label, "has a call", "");
		s->calls++;
		/* A ringing call can be ended only after it has been answered. */
		if (is_phone && s->round % 4 == 3)
			sim_host_press(s->host, d->label, "answer");
		if (is_phone)
			sim_host_press(s->host, d->label, "hangup");
		else if (s->round == RESTART_ROUND) /* no phone can end it */
			sim_host_kill(s->host, p, &unread);
	} else if (sim_door_fact(d, "at", 0) && !sim_door_fact(d, "refused", 0) &&
		   !sim_door_fact(d, "call", 0) && (is_phone || p->app == SDL_APP_CTIMANAGER)) {
		known = sim_topology_device(s->host->options.topology, d->label);
		/* An outside phone, or a port that is only watched, may never register. */
		if ((known && known->outside) ||
		    (!strcmp(d->state, "waiting") && !(known && sim_device_simulated(known))))
			return;
		if (!is_home(s->host, d) ||
		    (!settled && strtoul(sim_door_fact(d, "at", 0), NULL, 10)))
			add(s, d->label, "is not in service at its primary CallManager", "");
	}
}

static void survey_program(struct survey *s, struct sim_program *p)
{
	struct sim_host *host = s->host;
	struct sim_error unread;
	struct sim_door door;

	sim_door_ask(host, p, SIM_DOOR_PROCESSES | SIM_DOOR_ABOUT | SIM_DOOR_LINKS, 0, NULL,
		     sim_host_now(host) + ANSWER_NS, &door, &unread);
	if (!door.complete)
		add(s, p->name, "does not respond", "");
	if (sim_in_code_yellow(&door))
		add(s, p->name, "is in Code Yellow", "");
	for (size_t i = 0; i < door.links_n; i++) {
		const struct sim_program *to =
			sim_host_program_at(host, door.links[i].node, door.links[i].app);

		if (to && !to->deactivated && sim_host_links_to(host, p, to) &&
		    !door.links[i].in_service)
			add(s, p->name, "has no link to ", to->name);
	}
	for (size_t i = 0; i < door.processes_n; i++)
		survey_process(s, p, &door.processes[i]);
	sim_door_free(&door);
}

static void survey(struct survey *s)
{
	struct sim_host *host = s->host;
	struct sim_error unread;

	for (struct sim_program *p = host->programs; p < host->programs + host->programs_n; p++) {
		if (p->deactivated || p->removed || sim_host_spawned(host, p))
			continue;
		/* It was still shutting down when the faults were ended. */
		if (p->state == SIM_DOWN && p->ordered && sim_host_start(host, p, &unread) == 0)
			sim_power_hurry(host);
		if (p->state != SIM_READY || p->ordered)
			add(s, p->name, "is ", p->end[0] ? "down" : "not ready");
		else if (p->app != SDL_APP_CTI && p->app != SDL_APP_MANAGEMENT)
			survey_program(s, p);
	}
	if (sim_host_has_replicas(host))
		add(s, "database replication", "has not caught up", "");
}

int sim_host_clear_faults(struct sim_host *host, int64_t timeout_ns, struct sim_error *err)
{
	const int64_t began_ns = sim_host_now(host);
	const int64_t usual_ns = host->options.realistic ? 6 * TIMEOUT_NS : TIMEOUT_NS;
	int64_t faulty_ns = began_ns, now, end_ns;
	struct sim_program *broken = NULL;
	struct survey s = { .host = host };
	char left[700];

	sim_host_end_faults(host);
	/* A device that is just moving can escape one survey, so a recovery needs two clean ones. */
	for (bool was_clean = true;; was_clean = !s.left, s.round++) {
		broken = broken ? broken : host->broken;
		host->broken = NULL;
		s.left = s.calls = 0;
		s.text = sdl_text_in(left, sizeof(left));
		survey(&s);
		now = sim_host_now(host);
		faulty_ns = s.left > s.calls ? now : faulty_ns;
		end_ns = timeout_ns ? began_ns + timeout_ns
				    : MIN(began_ns + usual_ns,
					  faulty_ns + CALLS_NS + sim_host_slack(host, NULL));
		if (!s.left ? was_clean : now >= end_ns || sim_host_interrupted(host))
			break;
		sim_host_until(host, NULL, NULL,
			       now + MIN(MAX(ROUND_NS, (now - began_ns) / 10), 25 * ROUND_NS));
	}
	host->broken = broken ? broken : host->broken;
	if (!s.left)
		return 0;
	return sim_fail(err, SIM_FAILED, "the cluster has not recovered after %.1f s: %s",
			(double)(sim_host_now(host) - began_ns) / 1e9, left);
}
