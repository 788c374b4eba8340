/*
 * attendant - the console of whoever answers for a company (APP-05).
 *
 * Callers wait at a route point, ringing or hearing a greeting, until the attendant takes them; what is done with
 * them then is done at the attendant's own phone, by the desk (sim/apps/desk). Colleagues' phones are watched, so that
 * one sees who is free. The page is in page.c; a scenario does the same by verbs.
 */
#include "sim/apps/attendant/attendant.h"

#include <string.h>

#include <utlist.h>

#include "common/base/cti_error.h"

#define GREET_MS	 20000 /* so often a caller who waits hears that he does */
#define TAKE_MS		 5000  /* from the queue to the attendant's phone, at most */
#define REDIRECTED	 200   /* causes */
#define CALLMANAGER_DIED 508

enum { TIMER_GREET = 1 };

/* ---- callers who wait ------------------------------------------------------------------ */

static void greet(struct cti *cti, const struct desk_call *c)
{
	const struct attendant *a = cti_data(cti);

	if (a->settings->greeting && c->state == CTI_CONNECTED)
		sim_app_say(cti, c->call, a->settings->greeting);
}

static void greet_all(struct cti *cti)
{
	struct attendant *a = cti_data(cti);

	for (const struct desk_call *c = a->queue.calls; c; c = c->hh.next)
		greet(cti, c);
	a->greets = a->queue.calls != NULL;
	if (a->greets)
		cti_timer_start(cti, TIMER_GREET, GREET_MS);
}

static void on_waiting(struct cti *cti, const struct cti_event *e)
{
	struct attendant *a = cti_data(cti);

	sim_app_show(cti, NULL, "%s is waiting", e->calling);
	if (!a->settings->greeting) {
		cti_call_accept(cti, e->call); /* else it would go on elsewhere (RTP-09) */
		return;
	}
	cti_call_answer(cti, e->call);
	if (!a->greets)
		cti_timer_start(cti, TIMER_GREET, GREET_MS);
	a->greets = true;
}

static struct attendant_taken *taken_of(struct attendant *a, uint64_t call)
{
	for (size_t i = 0; i < ATTENDANT_TAKEN_MAX; i++)
		if (a->taken[i].call == call)
			return &a->taken[i];
	return NULL;
}

/* c: as it was. */
static void on_gone(struct cti *cti, const struct desk_call *c, const struct cti_event *e)
{
	struct attendant_taken *taken = taken_of(cti_data(cti), c->call);

	if (taken)
		taken->call = 0;
	else if (e->call_cause == CALLMANAGER_DIED)
		sim_app_show(cti, NULL, "%s waits no longer: the queue's CallManager has failed",
			     c->party);
	else if (e->call_cause == REDIRECTED)
		sim_app_show(cti, NULL, "%s is sent on", c->party);
	else
		sim_app_show(cti, NULL, "%s has hung up while waiting", c->party);
}

/* He still hears us, but nobody can take him any more. */
static void cut_off(struct cti *cti, const struct desk_call *c)
{
	struct attendant *a = cti_data(cti);
	AppCommand hangup = APP_COMMAND__INIT;

	hangup.verb = (char *)(uintptr_t) "hangup";
	hangup.has_call_handle = true;
	hangup.call_handle = c->call;
	sim_app_say(cti, c->call, "We are sorry, this call cannot go on. Please call again.");
	sim_desk_command(&a->queue, cti, &hangup);
}

static void queue_event(struct cti *cti, const struct cti_event *e)
{
	struct attendant *a = cti_data(cti);
	const struct desk_call *c = sim_desk_call(&a->queue, e->call);
	struct desk_call was = { 0 };

	if (c)
		was = *c;
	sim_desk_event(&a->queue, cti, e);
	if (!a->settings->queue || strcmp(e->device, a->settings->queue) != 0)
		return;
	if (e->kind == CTI_NEW_CALL || (e->kind == CTI_EXISTING_CALL && e->state == CTI_OFFERING)) {
		on_waiting(cti, e); /* offered still: what was done for him has been lost */
	} else if (e->kind == CTI_START_TRANSMISSION && c) {
		greet(cti, c);
	} else if (e->kind == CTI_CALL_CLOSED && c) {
		on_gone(cti, &was, e);
		c = sim_desk_call(&a->queue, e->call);
		if (c && c->care == DESK_VOICE)
			cut_off(cti, c);
	}
}

/* ---- taking one ------------------------------------------------------------------------ */

/* Who is on his way already cannot be taken again, by a second click. */
static bool can_be_taken(struct attendant *a, const struct desk_call *c)
{
	return c->care == DESK_CONTROLLED && !taken_of(a, c->call);
}

static struct desk_call *next_caller(struct attendant *a, const AppCommand *m)
{
	struct desk_call *c = a->queue.calls;

	if (m->has_call_handle && m->call_handle)
		return sim_desk_call(&a->queue, m->call_handle);
	while (c && (!can_be_taken(a, c) || (m->party && strcmp(m->party, c->party) != 0)))
		c = c->hh.next;
	return c;
}

static uint32_t take(struct cti *cti, const AppCommand *m)
{
	struct attendant *a = cti_data(cti);
	const struct desk_call *c = next_caller(a, m);
	const struct desk_line *line = a->own.lines;
	struct attendant_taken *taken;
	int seq;

	if (!line || !line->in_service)
		return CTIERR_LINE_OUT_OF_SERVICE;
	if (!c || !can_be_taken(a, c))
		return sim_app_refuse(cti, CTIERR_OPERATION_NOT_AVAILABLE_IN_CURRENT_STATE, "%s",
				      m->has_call_handle && m->call_handle
					      ? "that caller waits no longer"
				      : m->party ? "nobody waits with that number"
						 : "nobody waits");
	seq = cti_call_redirect(cti, c->call, line->dn);
	if (seq <= 0)
		return CTIERR_PROVIDER_NOT_OPEN;
	taken = &a->taken[a->taken_n++ % ATTENDANT_TAKEN_MAX];
	*taken = (struct attendant_taken){ .call = c->call,
					   .since_ms = cti_now_ms(cti),
					   .seq = seq };
	memcpy(taken->party, c->party, sizeof(taken->party));
	return CTIERR_SUCCESS;
}

static void on_taken_answer(struct cti *cti, const struct cti_event *e)
{
	struct attendant *a = cti_data(cti);

	for (size_t i = 0; i < ATTENDANT_TAKEN_MAX && e->result; i++) {
		struct attendant_taken *t = &a->taken[i];

		if (t->seq != e->seq)
			continue;
		sim_app_show(cti, NULL, "%s cannot be taken: %s", t->party,
			     cti_error_text(e->result));
		*t = (struct attendant_taken){ 0 };
	}
}

static void on_own_call(struct cti *cti, const struct cti_event *e)
{
	struct attendant *a = cti_data(cti);

	for (size_t i = 0; i < ATTENDANT_TAKEN_MAX; i++) {
		struct attendant_taken *t = &a->taken[i];

		if (!t->since_ms || cti_now_ms(cti) - t->since_ms >= TAKE_MS ||
		    strcmp(e->calling, t->party) != 0)
			continue;
		t->since_ms = 0;
		cti_call_answer(cti, e->call);
		return;
	}
}

static void own_event(struct cti *cti, const struct cti_event *e)
{
	struct attendant *a = cti_data(cti);

	sim_desk_event(&a->own, cti, e);
	if (e->kind == CTI_NEW_CALL && !e->outgoing && !strcmp(e->device, a->settings->phone))
		on_own_call(cti, e);
}

/* ---- colleagues ------------------------------------------------------------------------ */

enum attendant_lamp attendant_lamp(const struct attendant *a, const struct desk_line *line,
				   const char **party)
{
	enum attendant_lamp lamp = LAMP_IDLE;

	*party = NULL;
	if (!line->in_service)
		return a->field.ctimanager ? LAMP_OUT : LAMP_UNKNOWN;
	for (const struct desk_call *c = a->field.calls; c; c = c->hh.next) {
		bool rings = c->state == CTI_OFFERING || c->state == CTI_ACCEPTED;

		if (c->line != line || (rings && lamp == LAMP_BUSY))
			continue;
		lamp = rings ? LAMP_RINGS : LAMP_BUSY;
		*party = c->party;
	}
	return lamp;
}

/* ---- its kind -------------------------------------------------------------------------- */

static bool names_somebody(enum cti_event_kind kind)
{
	return kind == CTI_LINE_IN_SERVICE || kind == CTI_NEW_CALL || kind == CTI_EXISTING_CALL ||
	       kind == CTI_CALL_STATE_CHANGED || kind == CTI_CALL_PARTY_INFO_CHANGED;
}

static void on_event(struct cti *cti, const struct cti_event *e)
{
	struct attendant *a = cti_data(cti);

	own_event(cti, e);
	queue_event(cti, e);
	sim_desk_event(&a->field, cti, e);
	if (e->kind == CTI_RESPONSE) {
		on_taken_answer(cti, e);
		people_answered(&a->people, e);
	} else if (e->kind == CTI_TIMER && e->timer == TIMER_GREET) {
		greet_all(cti);
	} else if (names_somebody(e->kind)) {
		people_meet(&a->people, cti, e->provider, e->dn, false);
		people_meet(&a->people, cti, e->provider, e->outgoing ? e->called : e->calling,
			    e->kind == CTI_NEW_CALL);
	}
}

static void on_other(struct cti *cti, const struct sdl_signal *sig)
{
	struct attendant *a = cti_data(cti);

	sim_desk_other(&a->own, cti, sig);
	sim_desk_other(&a->queue, cti, sig);
}

/* Of those who wait only by their handle, or by a number that nobody else has. */
static bool is_waiting(struct attendant *a, const AppCommand *m)
{
	const struct desk_call *c;

	if (m->has_call_handle && m->call_handle)
		return sim_desk_call(&a->queue, m->call_handle) != NULL;
	for (c = a->own.calls; c && m->party; c = c->hh.next)
		if (!strcmp(c->party, m->party))
			return false;
	return m->party && next_caller(a, m);
}

static uint32_t tell_page(struct cti *cti)
{
	const struct attendant_lasting *l = sim_app_lasting(cti);

	if (*l->token)
		sim_app_answer(cti, "%s/#%s", l->address, l->token);
	else
		sim_app_answer(cti, "there is no page: in virtual time nobody could look at it");
	return CTIERR_SUCCESS;
}

/* For the page, which lists them at each letter: nobody is told in words besides. */
static uint32_t find(struct cti *cti, const AppCommand *m)
{
	struct attendant *a = cti_data(cti);
	AppCommand search = *m;

	search.verb = (char *)(uintptr_t) "search";
	return sim_desk_command(&a->field, cti, &search);
}

static uint32_t command(struct cti *cti, const AppCommand *m)
{
	struct attendant *a = cti_data(cti);

	if (!strcmp(m->verb, "find"))
		return find(cti, m);
	if (!strcmp(m->verb, "take"))
		return take(cti, m);
	if (!strcmp(m->verb, "page"))
		return tell_page(cti);
	return sim_desk_command(is_waiting(a, m) ? &a->queue : &a->own, cti, m);
}

static const char *device(struct sim_data *d, const char *name)
{
	if (name && (!*name || strlen(name) > CTI_DEVICE_MAX))
		data_stop(d, name, "a device name has at most %d characters", CTI_DEVICE_MAX);
	return name;
}

static void read_file(struct sim_data *d, void *settings)
{
	static const char what[] = "an attendant";
	struct attendant_settings *s = settings;

	data_only(d, what, (const char *const[]){ "phone", "queue", "greeting", "watch", NULL }, 0);
	s->phone = device(d, data_text(d, what, "phone"));
	s->queue = device(d, data_text(d, what, "queue"));
	s->greeting = data_text(d, what, "greeting");
	s->watch = data_texts(d, what, "watch", &s->watch_n);
	if (!s->phone)
		data_stop(d, NULL,
			  "an attendant needs phone = \"SEP...\", the attendant's own phone");
	for (size_t i = 0; i < s->watch_n; i++)
		if (!strcmp(device(d, s->watch[i]), s->phone))
			data_stop(d, s->phone,
				  "%s is the attendant's own phone and cannot be in 'watch'",
				  s->phone);
}

static void begin(struct cti *cti, const void *settings)
{
	struct attendant *a = cti_data(cti);
	const struct attendant_settings *s = a->settings = settings;
	struct sim_app_device phone = { .name = s->phone, .media = CTI_WATCH };
	struct sim_app_device queue = { .name = s->queue, .media = CTI_DYNAMIC_MEDIA };

	sim_desk_begin(&a->own);
	sim_desk_lasts(&a->own, &((struct attendant_lasting *)sim_app_lasting(cti))->history);
	sim_desk_begin(&a->queue);
	sim_desk_begin(&a->field);
	a->queue.silent = a->field.silent = true;
	sim_desk_open(&a->own, cti, &phone);
	if (s->queue)
		sim_desk_open(&a->queue, cti, &queue);
	for (size_t i = 0; i < s->watch_n; i++)
		sim_desk_open(&a->field, cti,
			      &(struct sim_app_device){ .name = s->watch[i],
							.media = CTI_WATCH,
							.one_of_many = true });
}

static void end(void *data)
{
	struct attendant *a = data;

	sim_desk_end(&a->own);
	sim_desk_end(&a->queue);
	sim_desk_end(&a->field);
	people_end(&a->people);
}

static const char *left(const void *data)
{
	const struct attendant *a = data;

	return a->own.calls	? "a call"
	       : a->queue.calls ? "somebody waiting"
	       : a->field.calls ? "a lamp on"
				: NULL;
}

static const struct cti_app callbacks = { .on_event = on_event };

static const char *device_of(const void *settings)
{
	const struct attendant_settings *s = settings;

	return s->phone;
}

const struct sim_app_kind sim_attendant = {
	.name = "attendant",
	.summary =
		"Serve an attendant console that shows waiting callers and line status in a "
		"browser.\v"
		"The attendant's phone and the monitored phones must be " SIM_APP_SUPPORTED_PHONES
		" Callers can use any phone.",
	.phones = "An attendant answers at an SCCP phone, or a SIP phone of the models 7911, 7941, "
		  "7961, 7970 and 7971; the same ones can be watched. Callers may have any phone.",
	.callbacks = &callbacks,
	.read = read_file,
	.settings_size = sizeof(struct attendant_settings),
	.data_size = sizeof(struct attendant),
	.lasting_size = sizeof(struct attendant_lasting),
	.begin = begin,
	.end = end,
	.left = left,
	.command = command,
	.own_page = true,
	.device = device_of,
	.other = on_other,
};
