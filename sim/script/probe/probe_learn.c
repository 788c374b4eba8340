/* Finds a caller, and learns what the application opens and does while the cluster is healthy. */
#include "sim/script/probe/probe.h"

#include <string.h>

#include "common/db/db.h"
#include "sim/base/json_text.h"

#define CALLERS_MAX 32
#define WATCH_NS    (30 * PROBE_SECOND) /* for an application that never stops acting on a call */

/* ---- the caller ---------------------------------------------------------------------- */

struct caller {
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

static bool describe_caller(struct probe *p, const struct sim_device *d, const char *busy,
			    struct caller *c)
{
	struct db_error unread;
	struct db_device row;
	bool usable;

	if (!sim_device_simulated(d) || !probe_view_home(&p->view, d) ||
	    db_device_by_name(p->e->db, d->name, &row, &unread))
		return false;
	usable = row.n_lines > 0;
	for (size_t i = 0; i < row.n_lines; i++)
		usable = usable && strcmp(row.lines[i].dn, p->number) != 0 &&
			 strcmp(row.lines[i].dn, busy) != 0;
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
	const struct caller *x = a, *y = b;

	return x->rank != y->rank ? y->rank - x->rank : strcmp(x->device->name, y->device->name);
}

/* The best phone for each combination of search spaces. Applications tend to use the first phones. */
static size_t list_callers(struct probe *p, const char *busy, struct caller callers[CALLERS_MAX])
{
	size_t n = 0;

	for (size_t i = p->topology->devices_n; i-- > 0 && n < CALLERS_MAX;) {
		struct caller c;
		size_t k = 0;

		if (!describe_caller(p, &p->devices[i], busy, &c))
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

static bool try_callers(struct probe *p, const struct caller *callers, size_t n)
{
	for (size_t i = 0; i < n; i++) {
		p->view.caller = callers[i].device;
		for (struct probe_line *line = p->view.lines; line; line = line->hh.next)
			line->wanted = line->callmanager;
		if (probe_dial(p))
			return true;
		probe_hang_up(p);
	}
	return false;
}

/* Places a call that reaches the application, from the given phone or one without the number busy. */
static void reach(struct probe *p, const struct sim_device *given, const char *busy)
{
	struct caller callers[CALLERS_MAX] = { { .device = given } };
	size_t n = given ? 1 : list_callers(p, busy, callers);
	const struct probe_view *v = &p->view;
	char refusal[PROBE_TEXT_SIZE];

	if (!n)
		probe_fail(p, SIM_FAILED, "no-caller",
			   "%s has no phone that could call %s. Add one.", p->topology->name,
			   p->number);
	probe_refusal_text(p, refusal);
	/* The application may still be opening lines. */
	for (int64_t began = probe_now(p); !try_callers(p, callers, n);)
		if (probe_expired(p, v->changed_ns, PROBE_IDLE_NS) ||
		    probe_expired(p, began, WATCH_NS))
			probe_fail(p, SIM_FAILED, "unreachable",
				   "A call to %s from %s does not reach the application, which has "
				   "opened %s%s.%s Check the number (--call), the search spaces, "
				   "and that the application registers the device.",
				   p->number, given ? given->name : "any phone", v->lines->name,
				   v->lines->hh.next ? " and other lines" : "", refusal);
}

/* ---- the call ------------------------------------------------------------------------ */

static void watch_call(struct probe *p)
{
	const struct probe_call *call = &p->view.call;

	while (!probe_expired(p, call->offered_ns, WATCH_NS + p->pause_ns) &&
	       !probe_expired(p, call->last_action_ns ? call->last_action_ns : call->offered_ns,
			      p->pause_ns) &&
	       (probe_view_leg(&p->view) || !probe_expired(p, call->left_ns, PROBE_SETTLE_NS)))
		probe_tick(p);
}

/* Without an action of its own, the application monitors a phone or another application's device. */
static void check_handled(struct probe *p)
{
	const struct probe_call *call = &p->view.call;
	const struct sim_device *device = call->legs[0].line->device;
	char refusal[PROBE_TEXT_SIZE];

	probe_refusal_text(p, refusal);
	if (!(call->done & ~(unsigned)PROBE_ACCEPT) && (call->requested & ~call->done))
		probe_fail(p, SIM_FAILED, "ignored",
			   "The application could not handle the call to %s.%s", p->number,
			   refusal);
	if (!call->done && device->kind != SIM_PHONE && !call->connected_ns && !call->redirected)
		probe_fail(p, SIM_FAILED, "ignored",
			   "The application ignored the call to %s. It must accept, answer, "
			   "redirect or reject a call at %s (RTP-09).",
			   p->number, device->name);
	if ((call->done & PROBE_ANSWER) && !call->caller_connected && !call->dropped_ns &&
	    !*call->destination)
		probe_fail(p, SIM_FAILED, "ignored",
			   "The application answered the call to %s, but it did not connect.%s "
			   "With dynamic media, it must set the RTP address of each call (MED-03).",
			   p->number, refusal);
}

/* Accepting counts only if nothing follows, because a call in a snapshot may be past that state. */
static unsigned essential(unsigned actions)
{
	return actions == PROBE_ACCEPT ? actions : actions & ~(unsigned)PROBE_ACCEPT;
}

static void learn_call(struct probe *p)
{
	const struct probe_call *call = &p->view.call;

	check_handled(p);
	p->actions = essential(call->done);
	if (p->actions) {
		/* A busy machine must not make the application look slow: see await_request. */
		int64_t own_ns = call->first_action_ns - call->offered_ns -
				 sim_host_stalled(p->e->host, &p->pace);

		p->reacts_ns = own_ns > 0 ? own_ns : 0;
		p->takes_ns = call->last_action_ns - call->offered_ns;
	}
	if (call->connected_ns)
		p->keeps_ns = (probe_view_leg(&p->view) ? probe_now(p) : call->left_ns) -
			      call->connected_ns;
}

/* Only what the application does with both calls is required of it later. */
static void confirm_call(struct probe *p)
{
	const struct probe_call *call = &p->view.call;
	char first[PROBE_TEXT_SIZE];
	bool reached = probe_dial(p);

	if (reached && !probe_await_actions(p, call->offered_ns))
		probe_check_load(p);
	if (!reached || (p->actions && !(p->actions & call->done)))
		probe_fail(p, SIM_FAILED, "ignored",
			   "The application did not handle a second call to %s like the first "
			   "(%s). It must treat consecutive calls alike.",
			   p->number,
			   p->actions ? probe_actions_text(p->actions, first) : "monitor");
	p->actions &= call->done;
	/* The first call's time may have been reduced too much. This one needs no warm-up. */
	if (p->actions && call->first_action_ns - call->offered_ns > p->reacts_ns)
		p->reacts_ns = call->first_action_ns - call->offered_ns;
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
	const struct probe_call *call = &p->view.call;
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
	json_array_append_new(devices, sim_json_text(p->view.caller->name));
	probe_found(p, "devices", devices);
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
	probe_found(p, "caller", sim_json_text(p->view.caller->name));
	probe_found(p, "actions", json_string(probe_actions_text(p->actions, actions)));
	probe_found(p, "reacts_ms", probe_ms(p->reacts_ns));
	probe_found(p, "takes_ms", probe_ms(p->takes_ns));
	probe_found(p, "keeps_ms", probe_ms(p->keeps_ns));
}

void probe_learn(struct probe *p)
{
	const struct probe_view *v = &p->view;
	const struct sim_device *given = v->caller;

	if (!v->lines)
		engine_raise(p->e->L, SIM_USAGE, "probe: use starts before learn");
	reach(p, given, "");
	probe_found(p, "service_ms", probe_ms(v->period.served_ns - v->period.began_ns));
	watch_call(p);
	if (!given && !strcmp(v->call.destination, v->caller->lines[0].dn)) {
		probe_hang_up(p);
		probe_pause(p, PROBE_SETTLE_NS);
		reach(p, NULL, v->caller->lines[0].dn);
		watch_call(p);
	}
	learn_call(p);
	report_route(p, probe_connect(p));
	probe_hang_up(p);
	probe_pause(p, PROBE_SETTLE_NS / 2);
	confirm_call(p);
	probe_hang_up(p);
	report_behavior(p);
}
