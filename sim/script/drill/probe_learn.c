/* Finds a caller, and learns what the application opens and does while the cluster is healthy. */
#include "sim/script/drill/probe.h"

#include <string.h>

#include "common/db/db.h"
#include "sim/base/json_text.h"

#define CALLERS_MAX 32
#define RANK_BEST   3
#define WATCH_NS    (30 * PROBE_SECOND) /* for an application that never stops acting on a call */

/* ---- the caller ---------------------------------------------------------------------- */

struct candidate {
	const struct sim_device *device;
	char search_spaces[2 * DB_NAME];
	int rank;
};

/* A good caller survives the failure of the application's CallManager, and is not one of its devices. */
static int rank_of(struct probe *p, const struct sim_device *d)
{
	struct probe_view *v = &p->view;
	unsigned home = probe_view_home(v, d);
	bool opened = false, shares_node = false, has_backup;

	for (const struct probe_line *line = v->lines; line; line = line->hh.next) {
		opened = opened || line->device == d;
		shares_node = shares_node || line->callmanager == home;
	}
	v->callmanagers &= ~PROBE_NODE(home);
	has_backup = probe_view_home(v, d);
	v->callmanagers |= PROBE_NODE(home);
	return 2 * (has_backup || !shares_node) + !opened;
}

static bool describe_caller(struct probe *p, const struct sim_device *d, const json_t *avoid,
			    struct candidate *c)
{
	struct db_error unread;
	struct db_device row;
	bool usable;

	if (!sim_device_simulated(d) || !probe_view_home(&p->view, d) ||
	    db_device_by_name(p->e->db, d->name, &row, &unread))
		return false;
	usable = row.n_lines > 0;
	for (size_t i = 0; i < row.n_lines; i++)
		usable = usable && strcmp(row.lines[i].dn, p->work->number) != 0 &&
			 !json_object_get(avoid, row.lines[i].dn);
	if (usable) {
		c->device = d;
		c->rank = rank_of(p, d);
		snprintf(c->search_spaces, sizeof(c->search_spaces), "%s:%s", row.search_space,
			 row.lines[0].forwards.line_css);
	}
	db_device_free(&row);
	return usable;
}

static int by_rank(const void *a, const void *b)
{
	const struct candidate *x = a, *y = b;

	return x->rank != y->rank ? y->rank - x->rank : strcmp(x->device->name, y->device->name);
}

/* The best phone for each combination of search spaces. Applications tend to use the first phones. */
static size_t list_callers(struct probe *p, const json_t *avoid,
			   struct candidate callers[CALLERS_MAX])
{
	size_t n = 0;

	for (size_t i = p->topology->devices_n; i-- > 0 && n < CALLERS_MAX;) {
		struct candidate c;
		size_t k = 0;

		if (!describe_caller(p, &p->devices[i], avoid, &c))
			continue;
		while (k < n && strcmp(callers[k].search_spaces, c.search_spaces) != 0)
			k++;
		if (k == n)
			callers[n++] = c;
		else if (c.rank > callers[k].rank)
			callers[k] = c;
	}
	qsort(callers, n, sizeof(*callers), by_rank);
	return n;
}

static bool is_listed(const struct probe_work *w, const struct sim_device *d)
{
	for (size_t i = 0; i < w->callers_n; i++)
		if (w->callers[i] == d)
			return true;
	return false;
}

void probe_choose_callers(struct probe *p, const json_t *avoid)
{
	struct probe_work *w = p->work;
	struct candidate first = { 0 }, c;

	if (probe_view_is_outside(&p->view, w->callers[0])) {
		while (w->callers_n < PROBE_CALLS_MAX &&
		       (c.device = probe_gateway_caller(p, w->callers[0]->name, w->callers_n)))
			w->callers[w->callers_n++] = c.device;
		return;
	}
	describe_caller(p, w->callers[0], NULL, &first);
	for (size_t i = p->topology->devices_n; i-- > 0 && w->callers_n < PROBE_CALLS_MAX;)
		if (!is_listed(w, &p->devices[i]) &&
		    describe_caller(p, &p->devices[i], avoid, &c) && c.rank == RANK_BEST &&
		    !strcmp(c.search_spaces, first.search_spaces))
			w->callers[w->callers_n++] = c.device;
}

static bool try_callers(struct probe *p, const struct candidate *callers, size_t n)
{
	for (size_t i = 0; i < n; i++) {
		p->work->callers[0] = callers[i].device;
		p->work->callers_n = 1;
		for (struct probe_line *line = p->view.lines; line; line = line->hh.next)
			line->wanted = line->callmanager;
		sim_host_pace_begin(p->e->host, &p->pace);
		if (probe_dial(p))
			return true;
		probe_hang_up(p);
	}
	return false;
}

/* Places a call that reaches the application, from the given phone or one that is no destination. */
static void reach(struct probe *p, const struct sim_device *given)
{
	struct candidate callers[CALLERS_MAX] = { { .device = given } };
	size_t n = given ? 1 : list_callers(p, probe_sample_destinations(p), callers);
	const struct probe_view *v = &p->view;
	char refusal[PROBE_TEXT_SIZE];

	if (!n)
		probe_fail(p, SIM_FAILED, "no-caller",
			   "%s has no phone that could call %s. Add one.", p->topology->name,
			   p->work->number);
	probe_refusal_text(p, refusal);
	/* The application may still be opening lines. */
	for (int64_t began = probe_now(p); !try_callers(p, callers, n);)
		if (probe_expired(p, v->changed_ns, PROBE_IDLE_NS) ||
		    probe_expired(p, began, WATCH_NS))
			probe_fail(p, SIM_FAILED, "unreachable",
				   "A call to %s from %s does not reach the application, which has "
				   "opened %s%s.%s Check the number (--call), the search spaces, "
				   "and that the application registers the device.",
				   p->work->number, given ? given->name : "any phone",
				   v->lines->name, v->lines->hh.next ? " and other lines" : "",
				   refusal);
}

/* ---- the call ------------------------------------------------------------------------ */

/* Returns whether the application has finished with the call. */
static bool watch_call(struct probe *p)
{
	const struct probe_call *call = p->view.call;

	while (!probe_expired(p, probe_call_active_ns(call), p->pause_ns) &&
	       (probe_call_leg(call) || !probe_expired(p, call->left_ns, PROBE_SETTLE_NS))) {
		if (probe_expired(p, call->offered_ns, WATCH_NS + p->pause_ns))
			return false;
		probe_tick(p);
	}
	return call->acts_n < PROBE_REQUESTS_MAX;
}

/* Without an action of its own, the application monitors a phone or another application's device. */
static void check_handled(struct probe *p)
{
	const struct probe_call *call = p->view.call;
	const struct sim_device *device = call->legs[0].line->device;
	char refusal[PROBE_TEXT_SIZE];

	probe_refusal_text(p, refusal);
	if (!(call->done & ~(unsigned)PROBE_ACCEPT) && (call->requested & ~call->done))
		probe_fail(p, SIM_FAILED, "ignored",
			   "The application could not handle the call to %s.%s", p->work->number,
			   refusal);
	if (!call->done && device->kind != SIM_PHONE && !call->connected_ns && !call->redirected)
		probe_fail(p, SIM_FAILED, "ignored",
			   "The application ignored the call to %s. It must accept, answer, "
			   "redirect or reject a call at %s (RTP-09).",
			   p->work->number, device->name);
	if ((call->done & PROBE_ANSWER) && !call->caller_connected && !call->dropped_ns &&
	    !*call->destination)
		probe_fail(p, SIM_FAILED, "ignored",
			   "The application answered the call to %s, but it did not connect.%s "
			   "With dynamic media, it must set the RTP address of each call (MED-03).",
			   p->work->number, refusal);
}

/* Accepting counts only if nothing follows, because a call in a snapshot may be past that state. */
static unsigned essential(unsigned actions)
{
	return actions == PROBE_ACCEPT ? actions : actions & ~(unsigned)PROBE_ACCEPT;
}

static void learn_call(struct probe *p)
{
	const struct probe_call *call = p->view.call;

	check_handled(p);
	p->work->actions = essential(call->done);
	if (p->work->actions) {
		/* A busy machine must not make the application look slow: see await_request. */
		int64_t own_ns = call->first_action_ns - call->offered_ns -
				 sim_host_stalled(p->e->host, &p->pace);

		p->reacts_ns = own_ns > 0 ? own_ns : 0;
		p->work->takes_ns = call->last_action_ns - call->offered_ns;
	}
	if (call->connected_ns)
		p->keeps_ns = (probe_call_leg(p->view.call) ? probe_now(p) : call->left_ns) -
			      call->connected_ns;
}

/* ---- the findings -------------------------------------------------------------------- */

static json_t *place_of(const struct probe_line *line)
{
	return json_pack("{s:o, s:i, s:i}", "device", sim_json_text(line->device->name),
			 "callmanager", (int)line->callmanager, "ctimanager",
			 (int)line->ctimanager);
}

static void report_route(struct probe *p, bool connects)
{
	const struct probe_call *call = p->view.call;
	const struct probe_line *first = call->legs[0].line, *connected = first;
	json_t *devices = json_array();

	if (!first->callmanager) {
		json_decref(devices);
		probe_fail(p, SIM_FAILED, "not-opened", "The application closed %s after one call.",
			   first->name);
	}
	for (size_t i = call->legs_n; i-- > 0;) {
		json_array_insert_new(devices, 0, sim_json_text(call->legs[i].line->device->name));
		if (call->legs[i].connected && call->legs[i].line->callmanager)
			connected = call->legs[i].line;
	}
	if (call->ringing)
		json_array_append_new(devices, sim_json_text(call->ringing));
	json_array_append_new(devices, sim_json_text(call->caller->name));
	probe_found(p, "devices", devices);
	probe_found(p, "at_phone", json_boolean(first->device->kind == SIM_PHONE));
	probe_found(p, "ringing", place_of(first));
	if (connects)
		probe_found(p, "connected", place_of(connected));
}

static void report_behavior(struct probe *p)
{
	char actions[PROBE_TEXT_SIZE];
	json_t *lines = json_array();

	for (struct probe_line *line = p->view.lines; line; line = line->hh.next) {
		line->wanted = line->wanted && line->callmanager;
		if (line->wanted)
			json_array_append_new(lines, sim_json_text(line->name));
	}
	probe_found(p, "lines", lines);
	probe_found(p, "user", sim_json_text(p->view.user));
	probe_found(p, "heartbeat_s", json_integer(p->view.heartbeat_s));
	probe_found(p, "ctimanagers", json_integer(p->view.last_list));
	probe_found(p, "caller", sim_json_text(p->work->callers[0]->name));
	probe_found(p, "actions", json_string(probe_actions_text(p->work->actions, actions)));
	probe_found(p, "reacts_ms", probe_ms(p->reacts_ns));
	probe_found(p, "takes_ms", probe_ms(p->work->takes_ns));
	probe_found(p, "rests_ms", probe_ms(p->work->rests_ns));
	probe_found(p, "work", probe_work_json(p->work));
	probe_found(p, "keeps_ms", probe_ms(p->keeps_ns));
	probe_found(p, "timers", probe_timers_json(p));
	if (probe_obstacle(p))
		probe_found(p, "cannot_skip", sim_json_text(probe_obstacle(p)));
}

static void report_gaps(struct probe *p, bool finishes, bool answers, bool reacts)
{
	const struct probe_work *w = p->work;

	if (!w->actions && !w->extras)
		probe_unchecked(p,
				"The application did nothing with the calls to %s, so no work is "
				"compared: only that their events are still sent to it, and not "
				"whether it reads them.",
				w->number);
	else if (!finishes)
		probe_unchecked(p,
				"The application never finished with a call to %s, so only its "
				"kinds of action are compared.",
				w->number);
	if (p->needs_keys && w->keys[strspn(w->keys, ",")] && answers && !reacts)
		probe_fail(
			p, SIM_FAILED, "ignored",
			"The application took no action after the keys %s on a call to %s, so its "
			"menu cannot be checked. Correct --keys, raise --pause, or leave the keys "
			"out.",
			w->keys, w->number);
	if (*w->keys && answers && !reacts)
		probe_unchecked(p,
				"The application took no action after the keys %s on a call to %s.",
				w->keys, w->number);
	if (*w->keys && !answers)
		probe_unchecked(p,
				"No keys were pressed on calls to %s, because the application "
				"does not answer them.",
				w->number);
}

/* Returns false if the call must be repeated, as when the caller has turned out to be a destination. */
static bool learn_work(struct probe *p, bool any_caller)
{
	const struct probe_call *call = p->view.call;
	struct candidate others[CALLERS_MAX];
	bool finishes = watch_call(p), answers = call->connected_ns, connects;
	const bool at_phone = call->legs[0].line->device->kind == SIM_PHONE;
	bool reacts = call->last_action_ns - call->connected_ns >= TRAFFIC_FIRST_KEY_NS;

	if (any_caller && !strcmp(call->destination, call->caller->lines[0].dn)) {
		json_object_set_new(probe_sample_destinations(p), call->destination, json_true());
		probe_hang_up(p);
		return false;
	}
	if (probe_excuses_first_call(p)) {
		probe_end_calls(p);
		return false;
	}
	p->warm.incarnation = p->view.program->incarnation;
	learn_call(p);
	probe_report_requests(p, call);
	if (finishes)
		probe_sample_begin(p);
	connects = probe_connect(p);
	report_route(p, connects);
	probe_end_calls(p);
	while (finishes && !probe_sample_calls(p, any_caller)) {
		if (list_callers(p, probe_sample_destinations(p), others))
			return false;
		any_caller = false;
	}
	if (finishes)
		probe_sample_end(p);
	report_gaps(p, finishes, answers, reacts);
	/* The callers of a phone do not depend on the application. */
	if (!finishes || !p->work->actions || at_phone)
		return true;
	if (probe_find_agents(p)) {
		connects = true;
		report_route(p, connects);
	}
	if (connects)
		probe_learn_crowd(p);
	probe_end_calls(p);
	return true;
}

void probe_learn(struct probe *p)
{
	const struct probe_view *v = &p->view;
	const struct sim_device *given = p->work->callers_n ? p->work->callers[0] : NULL;

	if (!v->lines)
		engine_raise(p->e->L, SIM_USAGE, "probe: use starts before learn");
	probe_found(p, "started", json_true());
	reach(p, given);
	probe_found(p, "service_ms", probe_ms(v->period.served_ns - v->period.began_ns));
	while (!learn_work(p, !given)) {
		probe_pause(p, PROBE_SETTLE_NS);
		reach(p, given);
	}
	report_behavior(p);
}
