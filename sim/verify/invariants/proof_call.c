#include "sim/verify/invariants/proof_call.h"

#include <stdio.h>
#include <string.h>

#include "common/db/db.h"
#include "common/msg/address.h"
#include "sdl/view/fields.h"
#include "sim/host/outside.h"
#include "sim/state/calls.h"
#include "sim/verify/invariants/rest.h"

#define DIALED_NS 30000000000LL /* includes a SIP phone's dial timer and the interdigit timer */
#define STEP_NS	  3000000000LL

struct proof_call {
	struct watch *watch;
	const struct sim_device *device; /* NULL: whichever rings */
	const char *caller, *callee, *dn;
	bool tentative; /* a failure is returned, and is no violation yet */
	const char *failure;
	unsigned calls; /* in the story, before this one */
	struct db_line line;
	unsigned ends;		   /* of programs, before the call */
	bool asked[UINT8_MAX + 1]; /* for a media address, by the application's node */
	bool caller_hears, callee_hears;
	bool (*reached)(struct proof_call *c);
};

/* ---- who takes part ------------------------------------------------------------------ */

static struct app_line *line_in_service(const struct proof_call *c, struct watch_app *a)
{
	struct app_line *l =
		c->device ? watch_line_named(watch_device_named(a, c->device->name), c->dn) : NULL;

	return l && l->service == TOLD_IN_SERVICE ? l : NULL;
}

/* Whether a built-in application has the device open, or may reopen it at any moment. */
static bool is_shipped(const struct watch *w, const char *device)
{
	for (struct watch_app *a = w->apps; a; a = a->next) {
		if (a->shipped && watch_device_named(a, device))
			return true;
		for (size_t i = 0; a->shipped && a->user && i < a->user->devices_n; i++)
			if (!strcmp(a->user->devices[i], device))
				return true;
	}
	return false;
}

static bool is_open(const struct proof_call *c)
{
	bool open = false;

	for (struct watch_app *a = c->watch->apps; a; a = a->next) {
		const struct app_device *d = watch_device_named(a, c->device->name);

		if (d && d->uncertain)
			return false;
		open |= line_in_service(c, a) != NULL;
	}
	return open && !c->device->outside && !is_shipped(c->watch, c->device->name);
}

static bool terminates(const struct proof_call *c, struct watch_app *a, MediaRegistration type)
{
	const struct app_device *d =
		line_in_service(c, a) ? watch_device_named(a, c->device->name) : NULL;

	return d && d->registered && d->media.type == type;
}

/* NULL if nobody can answer. */
static struct watch_app *answerer(const struct proof_call *c)
{
	for (struct watch_app *a = c->watch->apps; a && c->device; a = a->next)
		if (c->device->kind == SIM_PHONE
			    ? line_in_service(c, a) != NULL
			    : terminates(c, a, MEDIA_REGISTRATION__STATIC) ||
				      terminates(c, a, MEDIA_REGISTRATION__DYNAMIC))
			return a;
	return NULL;
}

const struct watch_app *proof_owner(const struct watch *w, const struct sim_device *device)
{
	const struct proof_call c = { (struct watch *)w, device, .dn = device->lines[0].dn };

	return is_open(&c) ? answerer(&c) : NULL;
}

static bool read_line(struct proof_call *c)
{
	struct db_device now;
	struct db_error ignored;
	bool found = false;

	if (db_device_by_name(sim_host_options(c->watch->host)->db, c->device->name, &now,
			      &ignored))
		return false;
	for (size_t i = 0; i < now.n_lines && !found; i++) {
		c->line = now.lines[i];
		found = !strcmp(c->line.dn, c->dn);
	}
	db_device_free(&now);
	return found;
}

/* Whether another line has the number in another partition, or may answer first. */
static bool has_rival(const struct proof_call *c)
{
	const struct sim_topology *t = c->watch->topology;

	for (size_t i = 0; i < t->devices_n; i++)
		for (size_t k = 0; k < t->devices[i].lines_n; k++) {
			const struct sim_device *d = &t->devices[i];
			const struct sim_line *l = &d->lines[k];

			if (strcmp(l->dn, c->dn) != 0)
				continue;
			if (strcmp(l->partition ? l->partition : "", c->line.partition) != 0 ||
			    (d != c->device &&
			     (c->line.auto_answer || is_shipped(c->watch, d->name))))
				return true;
		}
	return false;
}

static int is_partition(void *arg, const char *partition)
{
	return !strcmp(arg, partition);
}

static bool reaches(const struct proof_call *c, const struct sim_device *caller)
{
	struct db *db = sim_host_options(c->watch->host)->db;
	char *partition = (char *)c->line.partition;
	struct db_device now;
	struct db_error ignored;
	bool found;

	if (db_device_by_name(db, caller->name, &now, &ignored))
		return false;
	found = db_each_reachable(db, now.search_space, is_partition, partition, &ignored) > 0 ||
		(now.n_lines && db_each_reachable(db, now.lines[0].forwards.line_css, is_partition,
						  partition, &ignored) > 0);
	db_device_free(&now);
	return found;
}

static bool can_call(const struct proof_call *c, const struct sim_device *d)
{
	const uint8_t node = watch_phone_node(c->watch, d);

	/* A phone may stay with its SRST router while the CallManagers are full. */
	if (!sim_device_simulated(d) || !d->lines_n || !node || node > SDL_NODES_MAX)
		return false;
	for (size_t i = 0; i < d->lines_n; i++)
		if (!strcmp(d->lines[i].dn, c->dn))
			return false;
	return !*c->line.partition || reaches(c, d);
}

/* The search starts after the called device, so that callers on several nodes are used. */
static const char *find_caller(const struct proof_call *c)
{
	const struct sim_topology *t = c->watch->topology;

	for (size_t i = 1; i <= t->devices_n; i++) {
		const struct sim_device *d =
			&t->devices[((size_t)(c->device - t->devices) + i) % t->devices_n];

		if (can_call(c, d))
			return d->name;
	}
	return NULL;
}

/* ---- acting and waiting -------------------------------------------------------------- */

static void press(const struct proof_call *c, const char *phone, const char *verb,
		  const char *number)
{
	PhoneCommand m = PHONE_COMMAND__INIT;
	struct sim_host *host = c->watch->host;
	struct sim_error ignored;

	m.phone = (char *)phone;
	m.verb = (char *)verb;
	m.number = (char *)number;
	sim_host_post(host, sim_host_program(host, "phones"), PHONES_PHONE_INIT, SIG_PhoneCommand,
		      &m, &ignored);
}

static void command(const struct proof_call *c, const struct watch_app *a, const char *verb,
		    const char *device, const char *what)
{
	AppCommand m = APP_COMMAND__INIT;
	struct sim_host *host = c->watch->host;
	struct sim_error ignored;

	m.verb = (char *)verb;
	m.device = (char *)device;
	m.destination = (char *)what;
	sim_host_post(host, sim_host_program_at(host, a->node, SDL_APP_CTI), APP_CTI_APPLICATION,
		      SIG_AppCommand, &m, &ignored);
}

/* The caller may be a CTI port. */
static void caller_acts(const struct proof_call *c, const char *key, const char *request,
			const char *number)
{
	const struct sim_device *d = sim_topology_device(c->watch->topology, c->caller);
	const struct watch_app *a = d && d->kind != SIM_PHONE ? proof_owner(c->watch, d) : NULL;

	if (a)
		command(c, a, request, c->caller, number);
	else
		press(c, c->caller, key, number);
}

/* NULL until the call has reached a CallManager. */
static const struct call *story(const struct proof_call *c)
{
	const struct call_device *d = calls_device(c->watch->story->calls, c->caller);

	return d && d->last_call > c->calls ? calls_numbered(c->watch->story->calls, d->last_call)
					    : NULL;
}

/* Nodes may rightly disagree about a forward, so such a call proves nothing. */
static bool is_forwarded(const struct proof_call *c)
{
	const struct call *call = c->tentative ? story(c) : NULL;

	for (const struct call_step *s = call ? call->steps : NULL; s; s = s->next)
		if (s->note->kind == NOTED(FORWARDS_ALL))
			return true;
	return false;
}

static bool is_over(const struct proof_call *c)
{
	return c->watch->breach.broken || c->watch->ends != c->ends || is_forwarded(c);
}

static bool look(void *arg)
{
	struct proof_call *c = arg;

	watch_look(c->watch);
	return is_over(c) || (c->reached && c->reached(c));
}

/* With `reached` NULL, only lets the time pass. Returns whether the call can go on. */
static bool await(struct proof_call *c, bool (*reached)(struct proof_call *c), int64_t ns,
		  enum watch_rule rule, const char *failure)
{
	struct watch *w = c->watch;

	c->reached = reached;
	if (sim_host_until(w->host, look, c, sim_host_now(w->host) + ns) == SIM_BROKEN)
		watch_break(w, WATCH_ENDED, "%s %s", sim_host_broken(w->host)->name,
			    sim_host_broken(w->host)->end);
	if (is_over(c) || !reached)
		return !is_over(c);
	c->failure = reached(c) ? NULL : failure;
	return c->tentative
		       ? !c->failure
		       : watch_check(w, rule, !c->failure, "a call from %s to line %s of %s %s",
				     c->caller, c->dn, c->callee, failure);
}

void watch_proof_entry(struct watch *w, const struct sdl_record_entry *e)
{
	struct proof_call *c = w->proof;
	ProtobufCMessage *m;

	if (e->kind != SDL_REC_SIGNAL)
		return;
	if (e->number == SIG_DeviceCallOpenLogicalChannel && e->app == SDL_APP_CTI)
		c->asked[e->node] = true;
	m = e->number == SIG_MediaStreamStarted
		    ? sdl_fields_unpack(e->number, e->payload, e->payload_len)
		    : NULL;
	if (!m)
		return;
	c->caller_hears |= !strcmp(((const MediaStreamEvent *)m)->device, c->caller);
	c->callee_hears |= !strcmp(((const MediaStreamEvent *)m)->device, c->callee);
	sdl_fields_free(&m);
}

/* ---- the steps of the call ----------------------------------------------------------- */

/* Also learns who that is, if it is not known yet. */
static bool rings(struct proof_call *c)
{
	const struct call *call = story(c);

	for (const struct call_party *p = call ? call->parties : NULL; p; p = p->next)
		if (!p->outgoing && call_party_is_present(p) &&
		    p->state == CTI_CALL_STATE__ACCEPTED &&
		    (!c->device || !strcmp(p->device->name, c->callee))) {
			c->callee = p->device->name;
			return true;
		}
	return false;
}

static bool is_offered(struct proof_call *c)
{
	bool offered = false;

	if (c->tentative && (!c->device || c->device->kind == SIM_PHONE) && !rings(c))
		return false;
	for (struct watch_app *a = c->watch->apps; a; a = a->next) {
		if (!line_in_service(c, a))
			continue;
		if (!watch_any_call(a, c->device->name, c->dn))
			return false;
		offered = true;
	}
	/* While the caller dials, the line can be out of service for a moment, to try a better node. */
	return offered || c->tentative;
}

/* USR-02: a line accepts by itself while an application that has it open wants that. */
static bool accepts_as_asked(struct proof_call *c)
{
	const struct app_call *call = NULL;
	bool wanted = false;

	for (struct watch_app *a = c->watch->apps; a; a = a->next) {
		const struct app_line *l =
			watch_line_named(watch_device_named(a, c->device->name), c->dn);

		if (!l || watch_login_stranded(c->watch, a))
			continue;
		if (l->uncertain || (l->auto_accept && !line_in_service(c, a)))
			return true;
		wanted |= l->auto_accept;
		call = call ? call : watch_any_call(a, c->device->name, c->dn);
	}
	return !call || wanted == (call->state == CTI_CALL_STATE__ACCEPTED);
}

static bool has_media(struct proof_call *c)
{
	const struct sim_host *host = c->watch->host;
	const struct call *call = story(c);
	unsigned senders = 0;

	/* The audio of outside peers has invariants of its own. */
	if (sim_host_outside(host, c->caller) || sim_host_outside(host, c->callee)) {
		for (const struct call_party *p = call ? call->parties : NULL; p; p = p->next)
			senders += p->sends;
		return senders >= 2;
	}
	for (struct watch_app *a = c->watch->apps; a; a = a->next)
		if (terminates(c, a, MEDIA_REGISTRATION__DYNAMIC) && !c->asked[a->node])
			return false;
	return c->caller_hears && c->callee_hears;
}

static bool has_ended(struct proof_call *c)
{
	if (c->tentative) /* a node that is out of reach may keep other calls */
		return !story(c) || call_is_over(story(c));
	for (uint8_t node = 1; node <= SDL_NODES_MAX; node++)
		if (watch_legs(c->watch, node))
			return false;
	for (const struct watch_app *a = c->watch->apps; a; a = a->next)
		if (a->calls_n)
			return false;
	return true;
}

static void make_call(struct proof_call *c)
{
	const int64_t moment_ns = 20000000;
	const struct watch_app *a;

	for (a = c->watch->apps; a; a = a->next)
		for (size_t i = 0; i < a->devices_n && !a->shipped; i++)
			if (watch_line_named(&a->devices[i], c->dn)) {
				command(c, a, "auto", a->devices[i].name, "off");
				command(c, a, "media", NULL, "auto");
			}
	caller_acts(c, "call", "call", c->dn);
	if (!await(c, is_offered, DIALED_NS, WATCH_PROOF_OFFERED, "is not offered"))
		return;
	if (c->device && c->device->kind != SIM_PHONE &&
	    !(await(c, NULL, moment_ns, WATCH_RULES, "") &&
	      await(c, accepts_as_asked, 0, WATCH_REST_SETTINGS,
		    "ignores the auto-accept setting")))
		return;
	a = answerer(c);
	if (a && !c->line.auto_answer)
		command(c, a, "answer", c->device->name, NULL);
	if (!a && c->tentative && await(c, NULL, moment_ns, WATCH_RULES, ""))
		press(c, c->callee, "answer", NULL);
	if ((a || c->tentative) &&
	    !await(c, has_media, STEP_NS, WATCH_PROOF_MEDIA, "has no two-way media"))
		return;
	caller_acts(c, "hangup", "drop", NULL);
	if (await(c, has_ended, STEP_NS, WATCH_PROOF_MEDIA, "does not end"))
		await(c, NULL, moment_ns, WATCH_RULES, "");
}

bool proof_call(struct watch *w, const struct sim_device *device, const char *dn)
{
	struct proof_call c = {
		.watch = w, .device = device, .callee = device->name, .dn = dn, .ends = w->ends
	};

	if (!is_open(&c) || !read_line(&c) || *c.line.forwards.cfa || has_rival(&c))
		return true;
	c.caller = find_caller(&c);
	if (!c.caller)
		return true;
	w->proof = &c;
	make_call(&c);
	w->proof = NULL;
	return w->ends == c.ends;
}

const char *proof_try(struct watch *w, const struct proof_attempt *attempt)
{
	struct proof_call c = { .watch = w,
				.device = attempt->device,
				.caller = attempt->caller,
				.callee = attempt->device ? attempt->device->name : "",
				.dn = attempt->dn,
				.tentative = true,
				.calls = w->story->calls->made,
				.ends = w->ends };

	w->proof = &c;
	make_call(&c);
	for (int i = 0; i < 2 && is_forwarded(&c); i++) { /* at first, nobody may have it yet */
		rest_hang_up(w->host, w);
		sim_host_until(w->host, NULL, NULL, sim_host_now(w->host) + STEP_NS / 10);
		watch_look(w);
	}
	w->proof = NULL;
	return w->ends == c.ends ? c.failure : "is interrupted";
}
