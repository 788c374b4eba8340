/* Callers between the route point, the ports and where they go. */
#include "sim/apps/voice/voice.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "common/base/checked.h"
#include "common/base/cti_error.h"

#define CALLMANAGER_DIED 508
#define PROMISE_MS	 5000 /* a caller who is not there by then has hung up on the way */
#define RECOGNISE_S	 2
enum { TIMER_PROMISES = 1, TIMER_CALLERS };

static struct voice *voice_of(const struct cti *cti)
{
	return cti_data(cti);
}

/* ---- callers ------------------------------------------------------------------------- */

struct caller *voice_caller(const struct voice *v, uint64_t call)
{
	struct caller *c;

	HASH_FIND(hh, v->callers, &call, sizeof(call), c);
	return c;
}

static struct caller *add(struct voice *v, const struct cti_event *e)
{
	struct caller *c = checked_calloc(1, sizeof(*c));

	c->call = e->call;
	c->global_call = e->global_call;
	snprintf(c->number, sizeof(c->number), "%s", *e->calling ? e->calling : "somebody");
	voice_know(c, "number", c->number, false);
	HASH_ADD(hh, v->callers, call, sizeof(c->call), c);
	return c;
}

static void remove_caller(struct voice *v, struct caller *c)
{
	for (size_t i = 0; i < c->facts_n; i++) {
		free(c->facts[i].name);
		free(c->facts[i].value);
	}
	free(c->facts);
	HASH_DELETE(hh, v->callers, c);
	free(c);
}

void caller_timer(struct cti *cti, struct caller *c, int seconds)
{
	struct voice *v = voice_of(cti);

	if (!c->timer)
		c->timer = TIMER_CALLERS + v->timers++ % 0x10000000;
	cti_timer_start(cti, c->timer, (uint32_t)seconds * 1000);
}

void voice_know(struct caller *c, const char *name, const char *value, bool collected)
{
	size_t i = 0;

	while (i < c->facts_n && strcmp(c->facts[i].name, name) != 0)
		i++;
	if (i == c->facts_n) {
		c->facts = checked_realloc(c->facts, ++c->facts_n * sizeof(*c->facts));
		c->facts[i] = (struct voice_fact){ .name = checked_strdup(name) };
	}
	free(c->facts[i].value);
	c->facts[i].value = checked_strdup(value);
	c->facts[i].collected = collected;
}

const char *voice_fact(const struct caller *c, const char *name)
{
	for (size_t i = 0; i < c->facts_n; i++)
		if (!strcmp(c->facts[i].name, name))
			return c->facts[i].value;
	return NULL;
}

/* ---- from the route point to a port -------------------------------------------------- */

static struct voice_port *port_named(const struct voice *v, const char *name)
{
	for (size_t i = 0; i < v->file->ports_n; i++)
		if (!strcmp(v->ports[i].name, name))
			return &v->ports[i];
	return NULL;
}

static struct voice_port *free_port(const struct voice *v)
{
	for (size_t i = 0; i < v->file->ports_n; i++) {
		struct voice_port *p = &v->ports[i];

		if (p->in_service && !p->call && !p->promised_ms)
			return p;
	}
	return NULL;
}

/* Who came first goes first. */
static void distribute(struct cti *cti)
{
	struct voice *v = voice_of(cti);

	for (struct caller *c = v->callers; c; c = c->hh.next) {
		struct voice_port *port =
			c->state == CALLER_QUEUED && !c->unobserved ? free_port(v) : NULL;

		if (c->state == CALLER_QUEUED && !port)
			return;
		if (!port)
			continue;
		c->seq = cti_call_redirect(cti, c->call, port->dn);
		if (c->seq < 0)
			continue;
		c->state = CALLER_GIVEN;
		c->port = port;
		port->promised_ms = cti_now_ms(cti);
		cti_timer_start(cti, TIMER_PROMISES, PROMISE_MS);
	}
}

static void look_at_promises(struct cti *cti)
{
	struct voice *v = voice_of(cti);
	bool more = false;

	for (size_t i = 0; i < v->file->ports_n; i++) {
		struct voice_port *p = &v->ports[i];

		if (p->promised_ms && cti_now_ms(cti) - p->promised_ms >= PROMISE_MS &&
		    !sdl_mutant(cti_process(cti), MUTANT_PORT_PROMISED_FOR_EVER))
			p->promised_ms = 0;
		more = more || p->promised_ms;
	}
	if (more)
		cti_timer_start(cti, TIMER_PROMISES, PROMISE_MS);
	distribute(cti);
}

/* Rings until a port is free; unless accepted, the call would go on elsewhere (RTP-09). */
static void queue(struct cti *cti, const struct cti_event *e)
{
	struct voice *v = voice_of(cti);
	struct caller *c = voice_caller(v, e->call);

	if (c)
		c->unobserved = false;
	else
		c = add(v, e);
	distribute(cti);
	if (c->state != CALLER_QUEUED || e->state != CTI_OFFERING)
		return;
	sim_app_show(cti, NULL, "%s waits: no port is free", c->number);
	cti_call_accept(cti, c->call);
}

/* ---- at a port ----------------------------------------------------------------------- */

static struct caller *take(struct voice *v, struct voice_port *port, const struct cti_event *e)
{
	struct caller *c = add(v, e);

	port->promised_ms = 0;
	port->call = e->call;
	c->port = port;
	v->most = ++v->now > v->most ? v->now : v->most;
	return c;
}

static void at_port(struct cti *cti, struct voice_port *port, const struct cti_event *e)
{
	struct voice *v = voice_of(cti);
	struct caller *c = take(v, port, e);

	c->state = CALLER_ANSWERED;
	c->recognised = !v->kind || !v->kind->recognise;
	v->served++;
	cti_call_answer(cti, e->call);
	if (!c->recognised)
		v->kind->recognise(cti, c);
}

static size_t menu_of_the_hour(struct cti *cti)
{
	const struct voice_file *f = voice_of(cti)->file;

	return voice_file_open(f, sim_app_week_ms(cti)) ? f->open : f->closed;
}

void voice_recognised(struct cti *cti, struct caller *c)
{
	c->recognised = true;
	if (c->state == CALLER_HEARS)
		menu_begin(cti, c, menu_of_the_hour(cti), "");
}

/* He hears us from now on; also when he had put us on hold meanwhile. */
static void on_heard(struct cti *cti, struct caller *c)
{
	if (c->state == CALLER_MENU) {
		menu_begin(cti, c, c->menu, "");
	} else if (c->state == CALLER_ANSWERED && c->recognised) {
		menu_begin(cti, c, menu_of_the_hour(cti), "");
	} else if (c->state == CALLER_ANSWERED) {
		c->state = CALLER_HEARS;
		caller_timer(cti, c, RECOGNISE_S);
	}
}

void voice_go(struct cti *cti, struct caller *c, const char *number)
{
	snprintf(c->going, sizeof(c->going), "%s", number);
	sim_app_show(cti, NULL, "%s goes to %s", c->number, number);
	c->state = CALLER_LEAVING;
	c->seq = cti_call_redirect(cti, c->call, number);
	if (c->timer)
		cti_timer_stop(cti, c->timer);
}

/* Sends the caller back to the route point. Its number is unknown until its line has been in service. */
static void start_over(struct cti *cti, struct caller *c)
{
	const struct voice *v = voice_of(cti);

	if (*v->dn) {
		voice_go(cti, c, v->dn);
		return;
	}
	sim_app_show(cti, NULL, "%s is disconnected: the route point is not open", c->number);
	c->state = CALLER_ANSWERED; /* so that found_again repeats this after a failover */
	cti_call_disconnect(cti, c->call);
}

/* His port was closed and is open again: he hears nothing any more. So he begins anew, as if he had called. */
static void left_over(struct cti *cti, struct voice_port *port, const struct cti_event *e)
{
	start_over(cti, take(voice_of(cti), port, e));
}

/* ---- what came of it ----------------------------------------------------------------- */

/* Who has taken the port is told later: until then it stays promised, and another one is tried. What else is
 * wrong with him would be wrong at once again: he waits until something changes, or promises are looked at. */
static void not_given(struct cti *cti, struct caller *c, uint32_t result)
{
	bool busy = result == CTIERR_REDIRECT_CALL_DESTINATION_BUSY;

	if (!busy)
		c->port->promised_ms = 0;
	c->state = CALLER_QUEUED;
	c->port = NULL;
	if (busy)
		distribute(cti);
}

static void on_refused(struct cti *cti, struct caller *c, uint32_t result)
{
	struct voice *v = voice_of(cti);

	if (c->state == CALLER_GIVEN) {
		not_given(cti, c, result);
		return;
	}
	if (c->state != CALLER_LEAVING)
		return;
	sim_app_show(cti, NULL, "%s cannot go to %s: %s", c->number, c->going,
		     cti_error_text(result));
	if (v->kind && v->kind->refused && v->kind->refused(cti, c, result))
		return;
	menu_begin(cti, c, c->menu,
		   result == CTIERR_REDIRECT_CALL_DESTINATION_BUSY
			   ? "That line is busy. "
			   : "That number cannot be reached. ");
}

static void on_response(struct cti *cti, const struct cti_event *e)
{
	struct voice *v = voice_of(cti);

	for (struct caller *c = v->callers; c && e->result; c = c->hh.next)
		if (c->seq == e->seq) {
			c->seq = 0;
			on_refused(cti, c, e->result);
			return;
		}
}

static void gone(struct cti *cti, struct caller *c)
{
	struct voice *v = voice_of(cti);

	if (c->timer)
		cti_timer_stop(cti, c->timer);
	if (c->port && c->port->call == c->call) {
		c->port->call = 0;
		v->now--;
	}
	if (v->kind && v->kind->left)
		v->kind->left(cti, c, c->state == CALLER_LEAVING);
	remove_caller(v, c);
	distribute(cti);
}

/* Nobody can move him any more, but he still hears us. */
static void cut_off(struct cti *cti, struct caller *c)
{
	sim_app_show(cti, NULL, "%s is lost: the CallManager of his port has failed", c->number);
	voice_say(cti, c, "We are sorry, this call cannot go on. Please call again.");
	sim_app_hang_up(cti, c->call);
}

/* Of what was asked, or happened, as the CTIManager died, nothing is told any more. */
static void found_again(struct cti *cti, struct caller *c, bool offered)
{
	if (c->state == CALLER_MENU)
		menu_begin(cti, c, c->menu, ""); /* what he pressed meanwhile is lost */
	else if (c->state == CALLER_ANSWERED && offered)
		cti_call_answer(cti, c->call);
	else if (c->state == CALLER_ANSWERED)
		start_over(cti, c); /* as left_over: we do not know where he listens */
}

/* ---- events -------------------------------------------------------------------------- */

static void on_call(struct cti *cti, const struct cti_event *e, bool snapshot)
{
	struct voice *v = voice_of(cti);
	struct voice_port *port = port_named(v, e->device);
	struct caller *c = voice_caller(v, e->call);
	bool offered = e->state == CTI_OFFERING || e->state == CTI_ACCEPTED;

	if (e->outgoing)
		return;
	if (!strcmp(e->device, v->file->route_point)) {
		if (offered)
			queue(cti, e);
	} else if (port && c) {
		c->unobserved = false;
		if (snapshot)
			found_again(cti, c, offered);
	} else if (port && offered) {
		at_port(cti, port, e);
	} else if (port && snapshot && e->state == CTI_CONNECTED) {
		left_over(cti, port, e);
	}
}

/* device NULL: anywhere. */
static bool is_at(const struct voice *v, const struct caller *c, const char *device)
{
	return !device || (c->state <= CALLER_GIVEN ? !strcmp(device, v->file->route_point)
						    : c->port && !strcmp(c->port->name, device));
}

/* The snapshot of a line is complete: who is not in it has gone (CTF-08). */
static void on_snapshot(struct cti *cti, const char *device)
{
	struct voice *v = voice_of(cti);
	struct caller *c, *next;

	HASH_ITER (hh, v->callers, c, next)
		if (c->unobserved && is_at(v, c, device))
			gone(cti, c);
}

/* Nothing is heard of their calls any more, and nothing can be done with them. */
static void all_gone(struct cti *cti, const char *device)
{
	struct voice *v = voice_of(cti);

	for (struct caller *c = v->callers; c; c = c->hh.next)
		c->unobserved = c->unobserved || is_at(v, c, device);
	on_snapshot(cti, device);
}

static void on_line(struct cti *cti, const struct cti_event *e, bool in_service)
{
	struct voice *v = voice_of(cti);
	struct voice_port *port = port_named(v, e->device);

	if (in_service && !strcmp(e->device, v->file->route_point))
		snprintf(v->dn, sizeof(v->dn), "%s", e->dn);
	if (!port || (*port->dn && strcmp(port->dn, e->dn) != 0))
		return; /* callers go to the first line of a port */
	port->in_service = in_service;
	if (!in_service)
		port->promised_ms = 0;
	snprintf(port->dn, sizeof(port->dn), "%s", e->kind == CTI_LINE_CLOSED ? "" : e->dn);
	if (in_service)
		distribute(cti);
}

static void on_timer(struct cti *cti, const struct cti_event *e)
{
	struct voice *v = voice_of(cti);

	if (e->timer == TIMER_PROMISES) {
		look_at_promises(cti);
		return;
	}
	for (struct caller *c = v->callers; c; c = c->hh.next) {
		if (c->timer != e->timer)
			continue;
		if (c->unobserved)
			caller_timer(cti, c, 1); /* nothing can be done with his call now */
		else if (c->state == CALLER_HEARS)
			voice_recognised(cti, c);
		else if (c->state == CALLER_MENU)
			menu_timeout(cti, c);
		else if (c->state == CALLER_HELD)
			v->kind->waited(cti, c);
		return;
	}
}

void voice_event(struct cti *cti, const struct cti_event *e)
{
	struct caller *c = e->call ? voice_caller(voice_of(cti), e->call) : NULL;

	switch (e->kind) {
	case CTI_NEW_CALL:
	case CTI_EXISTING_CALL:
		on_call(cti, e, e->kind == CTI_EXISTING_CALL);
		break;
	case CTI_EXISTING_CALL_COMPLETED:
		on_snapshot(cti, e->device);
		break;
	case CTI_START_TRANSMISSION:
		if (c)
			on_heard(cti, c);
		break;
	case CTI_DTMF:
		if (c)
			menu_digits(cti, c, e->digits);
		break;
	case CTI_CALL_CLOSED:
		if (c && c->state > CALLER_GIVEN && e->call_cause == CALLMANAGER_DIED)
			cut_off(cti, c);
		if (c)
			gone(cti, c);
		break;
	case CTI_CALL_OBSERVATION_ENDED:
		if (c)
			c->unobserved = true;
		break;
	case CTI_RESPONSE:
		on_response(cti, e);
		break;
	case CTI_LINE_IN_SERVICE:
	case CTI_LINE_OUT_OF_SERVICE:
	case CTI_LINE_CLOSED:
		on_line(cti, e, e->kind == CTI_LINE_IN_SERVICE);
		if (e->kind == CTI_LINE_CLOSED)
			all_gone(cti, e->device);
		break;
	case CTI_PROVIDER_CLOSED:
		for (size_t i = 0; i < voice_of(cti)->file->ports_n; i++) {
			voice_of(cti)->ports[i].in_service = false;
			voice_of(cti)->ports[i].dn[0] = '\0';
		}
		all_gone(cti, NULL);
		break;
	case CTI_TIMER:
		on_timer(cti, e);
		break;
	default:
		break;
	}
}

/* ---- life ---------------------------------------------------------------------------- */

void voice_begin(struct cti *cti, struct voice *v, const struct voice_file *file,
		 const struct voice_kind *kind)
{
	struct sim_app_device device = { .name = file->route_point, .media = CTI_DYNAMIC_MEDIA };

	v->file = file;
	v->kind = kind;
	v->ports = checked_calloc(file->ports_n, sizeof(*v->ports));
	sim_app_open(cti, &device);
	for (size_t i = 0; i < file->ports_n; i++) {
		snprintf(v->ports[i].name, sizeof(v->ports[i].name), "%s", file->ports[i]);
		device = (struct sim_app_device){ .name = file->ports[i],
						  .media = CTI_STATIC_MEDIA,
						  .one_of_many = true };
		sim_app_open(cti, &device);
	}
}

const char *voice_left(const void *voice)
{
	const struct voice *v = voice;

	for (size_t i = 0; i < v->file->ports_n; i++)
		if (v->ports[i].call || v->ports[i].promised_ms)
			return "a port for somebody";
	return v->callers ? "a caller" : NULL;
}

void voice_end(struct voice *v)
{
	while (v->callers)
		remove_caller(v, v->callers);
	free(v->ports);
}
