#include "sim/state/ready.h"

#include <stdlib.h>
#include <string.h>
#include <sys/param.h>

#include "common/base/checked.h"
#include "sdl/view/text.h"
#include "sim/host/fault/power.h"
#include "sim/host/fault/replication.h"
#include "sim/host/host_private.h"
#include "sim/host/task.h"
#include "sim/state/deadline.h"
#include "sim/state/effects.h"
#include "sim/state/explain_private.h"
#include "sim/topology/topology.h"

#define SECOND_NS INT64_C(1000000000)
/* After the last move, CTIManagers and applications still have to follow it. */
#define QUIET_NS  (SECOND_NS / 10)
#define NAMED_MAX 3 /* of the things that are waited for */

struct survey {
	struct sim_ready *r;
	struct sim_host *host;
	int64_t now_ns;
	const char *except; /* a party that is left out, or "" */
	struct sdl_text text;
	size_t left, refused; /* things that are waited for, and the refused parties among them */
	int64_t due_ns;	      /* the next known timer that matters; 0 = none */
	int64_t retry_ns;     /* when the last refused party tries again */
};

/* Counts one more thing. Returns whether the caller is to name it in s->text. */
static bool add(struct survey *s)
{
	if (s->left && s->left < NAMED_MAX)
		sdl_text_put(&s->text, "; ");
	return s->left++ < NAMED_MAX;
}

static bool is_started(const struct survey *s, const struct sim_program *p)
{
	return s->r->started[p - s->host->programs];
}

/* ---- programs, links and replicas ---- */

static void survey_programs(struct survey *s)
{
	const struct sim_host *host = s->host;

	for (const struct sim_program *p = host->programs; p < host->programs + host->programs_n;
	     p++) {
		const int64_t launch_ns = host->power.launch_ns[p - host->programs];
		const bool booting = sim_host_power(host, p->node) == SIM_POWER_BOOTING;

		if (!is_started(s, p) || p->state != SIM_STARTING)
			continue;
		s->due_ns = MAX(s->due_ns, launch_ns);
		if (!add(s))
			continue;
		sdl_text_put(&s->text, "%s is still %s", p->name, booting ? "booting" : "starting");
		if (launch_ns)
			sdl_text_put(&s->text, ", %s left", LASTS(launch_ns - s->now_ns));
	}
}

/* A node without programs has only its boot to wait for. */
static void survey_boots(struct survey *s)
{
	const struct sim_topology *t = s->host->options.topology;

	for (uint8_t node = 1; node <= (uint8_t)t->nodes_n; node++) {
		const int64_t booted_ns = s->host->power.nodes[node].booted_ns;

		if (sim_host_power(s->host, node) != SIM_POWER_BOOTING ||
		    sim_host_has_services(s->host, node) || !s->r->started_nodes[node])
			continue;
		s->due_ns = MAX(s->due_ns, booted_ns);
		if (add(s))
			sdl_text_put(&s->text, "%s is still booting, %s left",
				     t->nodes[node - 1].name, LASTS(booted_ns - s->now_ns));
	}
}

static bool is_running(const struct sim_program *p)
{
	return p->state == SIM_READY && !p->ordered && !p->ending;
}

/* Besides a cut, a delay can keep a link down for good. */
static bool is_impaired(const struct sim_host *host, const struct sim_program *a,
			const struct sim_program *b)
{
	const ptrdiff_t i = a - host->programs, k = b - host->programs;

	return sim_host_is_blocked(host, a, b) || sim_host_is_blocked(host, b, a) ||
	       host->network.paths[i][k].delay_ns || host->network.paths[k][i].delay_ns;
}

static bool needs_link(const struct survey *s, const struct sim_program *from,
		       const struct sim_program *to)
{
	if (!is_started(s, from) && !is_started(s, to))
		return false;
	if (!is_running(from) || !is_running(to) || !sim_host_links_to(s->host, from, to))
		return false;
	return !is_impaired(s->host, from, to);
}

static void survey_links(struct survey *s)
{
	struct cluster_state *state = state_new(s->host);

	for (struct state_program *from = state->programs; from; from = from->next)
		for (const struct state_program *to = state->programs; to; to = to->next) {
			const struct sim_door_link *link;

			if (!needs_link(s, from->is, to->is))
				continue;
			if (from->source != SOURCE_ANSWER)
				state_look(state, from, SIM_DOOR_LINKS, ROLE_ANY, "-");
			link = state_link(from, to);
			if (link && !link->in_service && add(s))
				sdl_text_put(&s->text, "%s has no link to %s yet", from->name,
					     to->name);
		}
	state_destroy(&state);
}

static void survey_replicas(struct survey *s)
{
	const struct sim_topology *t = s->host->options.topology;

	for (uint8_t node = 1; sim_host_has_replicas(s->host) && node <= t->nodes_n; node++) {
		const struct sim_replica replica = sim_host_replica(s->host, node);

		if (replica.state != SIM_REPLICA_CATCHING_UP)
			continue;
		s->due_ns = MAX(s->due_ns, replica.due_ns);
		if (add(s))
			sdl_text_put(&s->text, "%s is catching up with the publisher, %s left",
				     t->nodes[node - 1].name, LASTS(replica.due_ns - s->now_ns));
	}
}

/* ---- phones, CTI devices and providers ---- */

struct party {
	const struct state_process *process;
	int64_t due_ns;
};

static const char *name_of(const struct state_process *p)
{
	return p->role == ROLE_PROVIDER ? p->program->name : p->label;
}

/* Whether the process decides where its device or provider is in service. */
static bool is_party(const struct survey *s, const struct cluster_state *state,
		     const struct state_process *p)
{
	if (p->program->source != SOURCE_ANSWER || p->phase == PHASE_CLOSED)
		return false;
	if (!strcmp(name_of(p), s->except))
		return false;
	if (p->role == ROLE_CONTROLLER) {
		const struct sim_device *d =
			state_next(state, NULL, p->label, ROLE_PHONE)
				? NULL
				: sim_topology_device(s->host->options.topology, p->label);

		return d && d->kind != SIM_PHONE;
	}
	return p->role == ROLE_PHONE || p->role == ROLE_PROVIDER;
}

/* Whether the started programs offer the party a better server than the one that it has. */
static bool can_move(const struct survey *s, struct cluster_state *state,
		     const struct state_process *p)
{
	const bool is_provider = p->role == ROLE_PROVIDER;
	const uint16_t app = is_provider ? SDL_APP_CTIMANAGER : SDL_APP_CALLMANAGER;
	const struct state_process *server = is_provider ? NULL : state_server(state, p->label);
	const unsigned rank = server ? state_rank(p, server->at) : p->group_n;
	const struct sim_device *phone;
	unsigned site;

	/* A provider stays with any CTIManager that works. */
	if (!rank || p->details->busy || (is_provider && state_is_registered(p)))
		return false;
	phone = p->role == ROLE_PHONE ? sim_topology_device(s->host->options.topology, p->label)
				      : NULL;
	site = phone ? sim_wan_site_of_device(s->host, phone, NULL)
		     : sim_wan_site_of(s->host, p->program->node);
	for (unsigned i = 0; i < rank; i++) {
		const struct state_program *member = state_program_at(state, p->group[i], app);

		if (!member || (!is_started(s, member->is) && !is_started(s, p->program->is)))
			continue;
		if (!is_impaired(s->host, p->program->is, member->is) &&
		    !explain_is_blocked(state, p->program, site, member->node, app))
			return true;
	}
	return false;
}

static bool needs_help(const struct state_reason *reason)
{
	return reason->awaited == AWAITS_CALL || reason->awaited == AWAITS_ADMINISTRATOR ||
	       reason->cause == BECAUSE_DATABASE || reason->cause == BECAUSE_DIRECTORY;
}

/* The step that the party will take by itself, or NULL. */
static const struct state_reason *next_step(const struct state_explanation *x)
{
	const struct state_reason *step = NULL;

	for (const struct state_reason *reason = x->reasons; reason; reason = reason->next) {
		const bool passes = reason->awaited == AWAITS_TIMER ||
				    reason->awaited == AWAITS_TURN ||
				    reason->awaited == AWAITS_ANSWER;

		if (needs_help(reason))
			return NULL;
		if (passes && !step)
			step = reason;
	}
	return step;
}

static bool was_refused(const struct state_explanation *x)
{
	for (const struct state_reason *reason = x->reasons; reason; reason = reason->next)
		if (reason->cause == BECAUSE_REFUSED)
			return true;
	return false;
}

/* Returns false if there is nothing to wait for. */
static bool survey_party(struct survey *s, struct cluster_state *state, struct party *party)
{
	const struct state_process *p = party->process;
	struct state_explanation x = { .state = state };
	const struct state_reason *step;

	if (p->role == ROLE_PROVIDER)
		state_explain_application(&x, p->program);
	else
		state_explain_device(&x, p->label);
	step = next_step(&x);
	if (step) {
		party->due_ns = step->until_ns;
		if (was_refused(&x)) {
			s->refused++;
			s->retry_ns = MAX(s->retry_ns, MAX(step->until_ns, s->now_ns));
		}
		if (add(s))
			sdl_text_put(&s->text, "%s (%.*s)", name_of(p), (int)strlen(step->text) - 1,
				     step->text);
	}
	state_explanation_free(&x);
	return step != NULL;
}

static void survey_parties(struct survey *s)
{
	struct cluster_state *state = state_read(s->host, NULL);
	struct party *parties = NULL;
	size_t all = 0, n = 0;

	/* An explanation can add processes, so list them first. */
	STATE_EACH (p, state, NULL, ROLE_ANY)
		if (is_party(s, state, p) && can_move(s, state, p)) {
			parties = checked_realloc(parties, (all + 1) * sizeof(*parties));
			parties[all++] = (struct party){ .process = p };
		}
	for (size_t i = 0; i < all; i++)
		if (survey_party(s, state, &parties[i]))
			parties[n++] = parties[i];
	/* Watching the one in the middle halves the list with each survey, also if they move in order. */
	if (n) {
		const struct party *watched = &parties[n / 2];

		snprintf(s->r->watched, sizeof(s->r->watched), "%s", name_of(watched->process));
		s->r->watches_app = watched->process->role == ROLE_PROVIDER;
		s->due_ns = watched->due_ns ? watched->due_ns + SECOND_NS : 0;
	}
	free(parties);
	state_destroy(&state);
}

/* ---- the wait ---- */

static void survey_stage(struct survey *s)
{
	switch (s->r->stage) {
	case READY_PROGRAMS:
		survey_programs(s);
		break;
	case READY_BOOTS:
		survey_boots(s);
		break;
	case READY_LINKS:
		survey_links(s);
		break;
	case READY_REPLICAS:
		survey_replicas(s);
		break;
	case READY_PARTIES:
		survey_parties(s);
		break;
	case READY_QUIET:
		break;
	}
}

static void end_text(struct survey *s)
{
	if (s->left > NAMED_MAX)
		sdl_text_put(&s->text, "; and %zu more", s->left - NAMED_MAX);
}

static void begin(struct sim_ready *r, struct sim_host *host)
{
	if (!r->host)
		r->began_ns = r->progress_ns = sim_host_now(host);
	r->host = host;
}

void sim_ready_add(struct sim_ready *r, struct sim_host *host, const struct sim_program *program)
{
	begin(r, host);
	r->started[program - host->programs] = true;
}

void sim_ready_add_node(struct sim_ready *r, struct sim_host *host, uint8_t node)
{
	begin(r, host);
	r->started_nodes[node] = true;
}

static const struct sim_program *failed_program(const struct sim_ready *r)
{
	for (size_t i = 0; r->stage == READY_PROGRAMS && i < r->host->programs_n; i++) {
		const struct sim_program *p = &r->host->programs[i];

		if (r->started[i] && p->state == SIM_DOWN && p == r->host->broken)
			return p;
	}
	return NULL;
}

/* Whether only refused parties are left, and all have tried again without success. */
static bool is_refused_for_good(struct survey *s)
{
	struct sim_ready *r = s->r;

	if (r->stage != READY_PARTIES)
		return false;
	if (!r->fewest || s->left < r->fewest) {
		r->fewest = s->left;
		r->progress_ns = s->now_ns;
		r->retried_ns = 0;
	}
	if (s->refused < s->left)
		return false;
	if (!r->retried_ns)
		r->retried_ns = s->retry_ns + SECOND_NS;
	s->due_ns = r->retried_ns;
	return s->now_ns >= r->retried_ns;
}

/* The time counts from the last progress, so the size of the cluster does not matter. */
static int64_t deadline_of(const struct sim_ready *r, int64_t now_ns)
{
	const int64_t least_ns = r->progress_ns + SIM_DEADLINE_MIN_NS;

	if (now_ns < least_ns)
		return INT64_MAX;
	return r->progress_ns + sim_deadline_of_cluster(r->host) + sim_host_slack(r->host, NULL);
}

enum sim_ready_verdict sim_ready_look(struct sim_ready *r, struct sim_error *err)
{
	const struct sim_program *failed = r->host ? failed_program(r) : NULL;
	struct survey s;
	int64_t deadline_ns;

	if (!r->host)
		return SIM_READY_MET;
	if (failed) {
		sim_host_broken(r->host);
		sim_fail(err, SIM_FAILED, "%s did not start: %s", failed->name, failed->end);
		return SIM_READY_FAILED;
	}
	if (r->stage == READY_QUIET)
		return sim_host_now(r->host) >= r->next_ns ? SIM_READY_MET : SIM_READY_PENDING;
	/* A boot that has just ended lets the subscribers begin to catch up. */
	if (sim_host_replicate(r->host, err) < 0)
		return SIM_READY_FAILED;
	r->changes = effects_changes(effects_of(r->host, false));
	r->looked_ns = sim_host_now(r->host);
	for (;; r->stage++) {
		s = (struct survey){ .r = r,
				     .host = r->host,
				     .now_ns = sim_host_now(r->host),
				     .except = "",
				     .text = sdl_text_in(r->waiting_for, sizeof(r->waiting_for)) };
		survey_stage(&s);
		if (r->stage == READY_QUIET || (s.left && !is_refused_for_good(&s)))
			break;
	}
	end_text(&s);
	if (r->stage == READY_QUIET) {
		sdl_text_put(&s.text, "the last signals are on their way");
		r->next_ns = s.now_ns + QUIET_NS;
		return SIM_READY_PENDING;
	}
	deadline_ns = deadline_of(r, s.now_ns);
	if (s.now_ns >= deadline_ns) {
		sim_fail(err, SIM_FAILED, "the cluster is not ready after %s: %s",
			 LASTS(s.now_ns - r->began_ns), r->waiting_for);
		return SIM_READY_FAILED;
	}
	/* Without a timer, looks are only a safeguard, and become rarer. */
	r->next_ns = s.due_ns > s.now_ns
			     ? s.due_ns
			     : s.now_ns + MAX(SECOND_NS, (s.now_ns - r->progress_ns) / 4);
	r->next_ns = MIN(r->next_ns, deadline_ns);
	return SIM_READY_PENDING;
}

static bool is_starting(const struct sim_ready *r)
{
	for (size_t i = 0; i < r->host->programs_n; i++)
		if (r->started[i] && r->host->programs[i].state == SIM_STARTING)
			return true;
	return false;
}

static bool has_returned(const struct sim_ready *r, struct effects *effects)
{
	const struct effect_service *service = r->watches_app
						       ? effects_service(effects, NULL, r->watched)
						       : effects_service(effects, r->watched, NULL);

	return service && service->at && service->since_ns > r->looked_ns;
}

bool sim_ready_has_news(void *arg)
{
	struct sim_ready *r = arg;
	struct effects *effects = effects_known(r->host);

	if (r->stage == READY_PROGRAMS)
		return !is_starting(r);
	if (r->stage != READY_LINKS && r->stage != READY_PARTIES)
		return false;
	effects_update(effects);
	if (effects_changes(effects) == r->changes)
		return false;
	if (r->stage == READY_LINKS)
		return true;
	r->changes = effects_changes(effects);
	return has_returned(r, effects);
}

/* While a live cluster cannot skip, its user reads the times in waiting_for. */
static bool has_stale_text(const struct sim_ready *r)
{
	return sim_task_cannot_skip() && sim_host_now(r->host) - r->looked_ns >= SECOND_NS;
}

static bool needs_look(void *r)
{
	return sim_ready_has_news(r) || has_stale_text(r);
}

int sim_ready_await(struct sim_ready *r, struct sim_error *err)
{
	enum sim_ready_verdict verdict;

	while ((verdict = sim_ready_look(r, err)) == SIM_READY_PENDING) {
		const struct sim_program *broken = r->host->broken;

		if (broken)
			return sim_fail(err, SIM_FAILED,
					"%s ended before the cluster was ready: %s", broken->name,
					broken->end);
		if (sim_host_interrupted(r->host))
			return sim_fail(err, SIM_UNKNOWN, "interrupted while %s", r->waiting_for);
		sim_host_await(r->host, needs_look, r, r->next_ns, "the cluster: %s",
			       r->waiting_for);
	}
	return verdict == SIM_READY_MET ? 0 : -1;
}

int sim_ready_await_applications(struct sim_host *host, struct sim_error *err)
{
	struct sim_ready ready = { 0 };

	for (size_t i = 0; i < host->programs_n; i++)
		if (host->programs[i].app == SDL_APP_CTI)
			sim_ready_add(&ready, host, &host->programs[i]);
	return sim_ready_await(&ready, err);
}

void sim_ready_describe(struct sim_host *host, const char *except, char *text, size_t size)
{
	struct sim_ready r = { .host = host };
	struct survey s = { .r = &r,
			    .host = host,
			    .now_ns = sim_host_now(host),
			    .except = except,
			    .text = sdl_text_in(text, size) };

	for (size_t i = 0; i < host->programs_n; i++)
		r.started[i] = true;
	for (size_t node = 1; node <= SDL_NODES_MAX; node++)
		r.started_nodes[node] = true;
	for (r.stage = READY_PROGRAMS; r.stage < READY_QUIET; r.stage++)
		survey_stage(&s);
	end_text(&s);
}
