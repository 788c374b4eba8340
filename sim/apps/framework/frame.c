/* What every application that ships with the cluster does alike: it keeps open what its kind has asked for,
 * and does its own part of each event before the kind's callback runs. */
#include "sim/apps/framework/frame.h"

#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <utlist.h>

#include "common/base/checked.h"
#include "common/base/cti_error.h"
#include "common/rtp/packet.h"
#include "ctimanager/client/client.h"
#include "sim/media/media.h"

#define DAY_MS	 INT64_C(86400000)
#define BEGIN_MS (10 * INT64_C(3600000)) /* virtual time begins on a Monday at 10:00 */

struct sim_app *sim_app_of(const struct cti *cti)
{
	return sdl_context(cti_process(cti));
}

/* ---- devices ------------------------------------------------------------------------- */

struct app_kept *sim_app_kept(const struct sim_app *app, const char *device)
{
	struct app_kept *k;

	DL_FOREACH(app->kept, k)
	if (!strcmp(k->name, device))
		return k;
	return NULL;
}

static void open_kept(struct sim_app *app, const struct app_kept *k)
{
	struct app_device *device = sim_app_book_add_device(&app->book, k->name);

	device->registration = k->media;
	if (k->media == CTI_STATIC_MEDIA)
		device->port = sim_app_streams_port(&app->streams);
	if (sim_app_open_device(app, device) < 0)
		sim_app_book_remove_device(&app->book, device);
}

static void note_lines(struct sim_app *app, const char *device, const struct cti_event *e)
{
	struct app_kept *k = sim_app_kept(app, device);

	if (!k)
		return;
	free(k->lines);
	k->lines = checked_calloc(e->names_n + 1, sizeof(*k->lines));
	for (k->lines_n = 0; k->lines_n < e->names_n; k->lines_n++)
		snprintf(k->lines[k->lines_n], sizeof(*k->lines), "%s", e->names[k->lines_n]);
}

/* A line may be closed without its device, when the device moves while the line is being opened (CTF-10). */
static void open_lines(struct sim_app *app, const struct app_kept *k)
{
	struct app_device *device = sim_app_book_device(&app->book, k->name);

	for (size_t i = 0; device && device->handle && i < k->lines_n; i++)
		if (!sim_app_book_line(device, k->lines[i]))
			sim_app_open_line(app, device, k->lines[i]);
}

/* All that is not open and could be. */
static void open_all(struct sim_app *app)
{
	struct app_kept *k;

	if (!app->provider_open)
		return;
	DL_FOREACH(app->kept, k)
	if (!sim_app_book_device(&app->book, k->name))
		open_kept(app, k);
	else
		open_lines(app, k);
}

void sim_app_open(struct cti *cti, const struct sim_app_device *device)
{
	struct sim_app *app = sim_app_of(cti);
	struct app_kept *k = sim_app_kept(app, device->name);

	if (k)
		return;
	k = checked_calloc(1, sizeof(*k));
	snprintf(k->name, sizeof(k->name), "%s", device->name);
	k->media = device->media;
	k->one_of_many = device->one_of_many;
	DL_APPEND(app->kept, k);
	open_all(app);
}

static void again(struct sim_app *app)
{
	cti_timer_start(app->cti, APP_TIMER_AGAIN, SIM_APP_AGAIN_MS);
}

static void on_again(struct sim_app *app)
{
	if (app->provider_open) {
		open_all(app);
	} else if (!app->provider_opening) {
		app->provider_opening = true;
		if (cti_provider_open(app->cti, &app->provider, &app->provider_number) < 0)
			app->provider_opening = false;
	}
}

/* ---- events -------------------------------------------------------------------------- */

/* What has to be done about it; the frame's bookkeeping is done. */
static void keep(struct sim_app *app, const struct cti_event *e, const char *device)
{
	bool opens = e->kind == CTI_RESPONSE &&
		     (!strcmp(e->request, "ProviderOpen") || !strcmp(e->request, "DeviceOpen") ||
		      !strcmp(e->request, "LineOpen"));

	switch (e->kind) {
	case CTI_RESPONSE:
		if (opens && e->result)
			again(app);
		else if (!strcmp(e->request, "ProviderOpen"))
			open_all(app);
		else if (*device)
			note_lines(app, device, e);
		break;
	case CTI_DEVICE_IN_SERVICE:
		if (e->names_n) /* a login may have changed them */
			note_lines(app, e->device, e);
		open_all(app);
		break;
	case CTI_PROVIDER_OUT_OF_SERVICE:
		if (e->no_backup) /* it ends the provider, and CTI_PROVIDER_CLOSED begins a new one */
			cti_provider_close(app->cti, e->provider);
		break;
	case CTI_PROVIDER_CLOSED:
	case CTI_DEVICE_CLOSED:
	case CTI_LINE_CLOSED:
		if (!sdl_mutant(cti_process(app->cti), MUTANT_CLOSED_FOR_GOOD))
			again(app);
		break;
	default:
		break;
	}
}

static void tell_unheard(struct sim_app *app)
{
	char list[200];

	if (!app->provider_opening && !app->provider_open) /* refused, which was told */
		return;
	cti_list_ctimanagers(&app->provider, "node ", list, sizeof(list));
	sim_app_show(app->cti, NULL, "no CTIManager answers at %s; trying again", list);
}

static void on_timer(struct sim_app *app, const struct cti_event *e)
{
	if (e->timer == APP_TIMER_AGAIN)
		on_again(app);
	else if (e->timer == APP_TIMER_TELL)
		sim_app_tell_many(app);
	else if (e->timer == APP_TIMER_UNHEARD)
		tell_unheard(app);
	else if (e->timer != APP_TIMER_STREAMS && app->kind->callbacks->on_timer)
		app->kind->callbacks->on_timer(app->cti, e);
}

static void on_event(struct cti *cti, const struct cti_event *e)
{
	struct sim_app *app = sim_app_of(cti);
	cti_callback *own = cti_event_callback(&sim_app_callbacks, e->kind);
	struct cti_event answer = *e;
	const struct app_asked *asked =
		e->kind == CTI_RESPONSE ? sim_app_book_asked(&app->book, e->seq) : NULL;
	char device[CTI_DEVICE_MAX + 1] = "", owner[CTI_DEVICE_MAX + 1], dn[CTI_DN_MAX + 1];

	if (e->kind == CTI_RESPONSE && !strcmp(e->request, "DeviceOpen")) {
		snprintf(device, sizeof(device), "%s", asked ? asked->device->name : "");
		answer.device = device; /* a refusal does not say whose it is */
	} else if (asked && asked->line && !strcmp(e->request, "LineOpen")) {
		snprintf(dn, sizeof(dn), "%s", asked->line->dn);
		snprintf(owner, sizeof(owner), "%s", asked->device->name);
		answer.device = owner;
		answer.dn = dn;
	}
	if (sim_app_callbacks.on_event)
		sim_app_callbacks.on_event(cti, e);
	if (own)
		own(cti, e);
	sim_app_tell(app, e, device);
	keep(app, e, device);
	if (e->kind == CTI_TIMER)
		on_timer(app, e);
	if (app->kind->callbacks->on_event)
		app->kind->callbacks->on_event(cti, &answer);
}

static void on_start(struct cti *cti)
{
	struct sim_app *app = sim_app_of(cti);

	sim_app_callbacks.on_start(cti);
	app->started_ms = cti_now_ms(cti);
	cti_timer_start(cti, APP_TIMER_UNHEARD, CTI_UNANSWERED_MS);
	if (app->kind->begin)
		app->kind->begin(cti, app->settings);
	if (app->kind->callbacks->on_start)
		app->kind->callbacks->on_start(cti);
}

/* ---- for kinds ----------------------------------------------------------------------- */

/* Who gave the present command by a command line reads that. */
static void tell_asker(const struct cti *cti, const char *text)
{
	CommandResult *answer = sim_app_of(cti)->answer;
	char *copy;

	if (!answer)
		return;
	copy = checked_strdup(text);
	answer->shown =
		checked_realloc(answer->shown, (answer->n_shown + 1) * sizeof(*answer->shown));
	answer->shown[answer->n_shown++] = copy;
}

void sim_app_answer(struct cti *cti, const char *format, ...)
{
	char text[300];
	va_list args;

	va_start(args, format);
	vsnprintf(text, sizeof(text), format, args);
	va_end(args);
	tell_asker(cti, text);
}

uint32_t sim_app_refuse(struct cti *cti, uint32_t result, const char *format, ...)
{
	struct sim_app *app = sim_app_of(cti);
	va_list args;

	va_start(args, format);
	vsnprintf(app->refusal, sizeof(app->refusal), format, args);
	va_end(args);
	return result;
}

struct sim_app_asker sim_app_later(struct cti *cti)
{
	struct sim_app *app = sim_app_of(cti);
	struct sim_app_asker asker = { 0 };

	if (app->asker)
		asker = *app->asker;
	app->asker = NULL;
	return asker;
}

static void free_shown(CommandResult *answer)
{
	while (answer->n_shown)
		free(answer->shown[--answer->n_shown]);
	free(answer->shown);
}

void sim_app_late_begin(struct cti *cti, const struct sim_app_asker *asker)
{
	struct sim_app *app = sim_app_of(cti);

	if (!*asker->verb)
		return;
	command_result__init(&app->late);
	app->answer = &app->late;
}

void sim_app_late_end(struct cti *cti, const struct sim_app_asker *asker, uint32_t result,
		      const char *text)
{
	struct sim_app *app = sim_app_of(cti);

	if (!*asker->verb)
		return;
	app->answer = NULL;
	app->late.verb = (char *)(uintptr_t)asker->verb;
	app->late.result = result;
	app->late.text = (char *)(uintptr_t)text;
	sdl_send(cti_process(cti), asker->pid, SIG_CommandResult, &app->late);
	free_shown(&app->late);
}

void sim_app_show(struct cti *cti, const char *to, const char *format, ...)
{
	Shown m = SHOWN__INIT;
	char text[600];
	va_list ap;

	va_start(ap, format);
	vsnprintf(text, sizeof(text), format, ap);
	va_end(ap);
	m.text = text;
	m.to = (char *)(uintptr_t)to;
	sdl_send(cti_process(cti), sdl_self(cti_process(cti)), SIG_Shown, &m);
	if (!to)
		tell_asker(cti, text);
}

void *sim_app_lasting(const struct cti *cti)
{
	return sim_app_of(cti)->lasting;
}

int64_t sim_app_week_ms(const struct cti *cti)
{
	const struct sim_app *app = sim_app_of(cti);
	int64_t now = cti_now_ms(cti);

	if (app->clock_ms >= 0)
		now = app->clock_ms + now - app->started_ms;
	else
		now = app->week_ms ? app->week_ms() : BEGIN_MS + now;
	return now % (7 * DAY_MS);
}

void sim_app_say(struct cti *cti, uint64_t call, const char *words)
{
	sim_app_play(cti, call, &(struct sim_prompt){ .words = words });
}

void sim_app_play(struct cti *cti, uint64_t call, const struct sim_prompt *prompt)
{
	const struct app_call *c = sim_app_book_call(&sim_app_of(cti)->book, call);

	if (c && c->transmitting)
		sim_media_say(cti_process(cti), c->port, prompt);
}

static struct sdl_address address_of(const struct sim_app *app, const struct app_call *c)
{
	return (struct sdl_address){ app->streams.ip, (uint16_t)c->port };
}

bool sim_app_send_digits(struct cti *cti, uint64_t call, const char *digits)
{
	const struct sim_app *app = sim_app_of(cti);
	const struct app_call *c = sim_app_book_call(&app->book, call);

	if (!c || !c->transmitting || !c->events || !*digits || digits[strspn(digits, RTP_DIGITS)])
		return false;
	sim_rtp_digits(cti_process(cti), address_of(app, c), digits);
	return true;
}

void sim_app_hear_digit(struct sim_app *app, const RtpDigit *digit)
{
	const struct app_call *c = sim_app_book_call_at_port(&app->book, digit->port);
	struct cti_event e = { 0 };
	DtmfEvent m = DTMF_EVENT__INIT;

	if (!c || c->ended)
		return;
	m.device = (char *)c->device;
	m.dn = (char *)c->dn;
	m.call_handle = c->handle;
	m.digits = digit->digits;
	cti_event_fill(&e, SIG_Dtmf, &m);
	e.provider = app->provider_number;
	cti_deliver(app->cti, &e);
	cti_event_free(&e);
}

int sim_app_write(struct cti *cti, uint64_t call, const char *text)
{
	const struct app_book *book = &sim_app_of(cti)->book;
	const struct app_call *c = sim_app_book_call(book, call);
	const struct app_device *device = c ? sim_app_book_device(book, c->device) : NULL;
	uint8_t data[SIM_TEXT_DATA_MAX];

	if (c && c->transmitting) {
		sim_media_write(cti_process(cti), c->port, text);
		return 0;
	}
	if (!device || device->registration != CTI_WATCH || c->state != CTI_CONNECTED || c->ended)
		return -1;
	return cti_device_data_pass_through(cti, device->handle, data,
					    sim_media_text_to_data(text, data));
}

uint64_t sim_app_call_at(const struct cti *cti, uint32_t port)
{
	const struct app_call *c = sim_app_book_call_at_port(&sim_app_of(cti)->book, port);

	return c ? c->handle : 0;
}

void sim_app_hang_up(struct cti *cti, uint64_t call)
{
	struct sim_app *app = sim_app_of(cti);
	struct app_call *c = sim_app_book_call(&app->book, call);

	if (c && c->ended && c->real)
		sim_rtp_finish(cti_process(cti), address_of(app, c));
	if (c && c->ended)
		sim_app_streams_call_over(&app->book, cti, c, APP_CALL_ENDED);
}

bool sim_app_hears(const struct cti *cti, uint64_t call)
{
	const struct app_call *c = sim_app_book_call(&sim_app_of(cti)->book, call);

	return c && c->ended && (c->receiving || c->transmitting);
}

/* ---- for exploration ------------------------------------------------------------------- */

const char *sim_app_kept_at(const struct sim_app *app, size_t i)
{
	const struct app_kept *k = app->kept;

	while (k && i--)
		k = k->next;
	return k ? k->name : NULL;
}

const char *sim_app_left(const struct sim_app *app)
{
	return app->kind->left(app->callbacks.data);
}

/* ---- what its user does ---------------------------------------------------------------- */

void sim_app_user(struct sim_app *app, const struct sdl_signal *sig)
{
	const AppCommand *m = sig->msg;
	CommandResult result = COMMAND_RESULT__INIT;
	struct sim_app_asker asker = { .pid = sig->from };
	bool later = false;
	char text[200];

	snprintf(asker.verb, sizeof(asker.verb), "%s", m->verb);
	result.verb = m->verb;
	result.device = m->device;
	if (app->kind->command) {
		app->answer = &result;
		app->asker = &asker;
		app->refusal[0] = '\0';
		result.result = app->kind->command(app->cti, m);
		later = !app->asker && !result.result;
		app->asker = NULL;
		app->answer = NULL;
		snprintf(text, sizeof(text), "%s",
			 *app->refusal ? app->refusal : cti_error_text(result.result));
	} else {
		result.result = CTIERR_OPERATION_NOT_ALLOWED;
		snprintf(text, sizeof(text),
			 "an application of kind %s does what its file says, "
			 "and takes no commands",
			 app->kind->name);
	}
	result.text = text;
	if (result.result)
		sim_app_show(app->cti, NULL, "%s: %s", m->verb, text);
	if (!later)
		sdl_send(cti_process(app->cti), sig->from, SIG_CommandResult, &result);
	free_shown(&result);
}

/* ---- life ---------------------------------------------------------------------------- */

void sim_app_begin(struct sim_app *app, const struct sim_app_options *options)
{
	const struct sim_app_kind *kind = options->kind;

	app->kind = kind;
	app->settings = options->settings;
	app->clock_ms = options->clock ? sim_app_clock_parse(options->clock) : -1;
	app->week_ms = options->week_ms;
	app->shown = options->shown;
	app->lasting = options->lasting ? options->lasting : calloc(1, kind->lasting_size + 1);
	app->own_lasting = !options->lasting;
	if (!app->lasting)
		abort();
	app->callbacks = *kind->callbacks;
	app->callbacks.on_start = on_start;
	app->callbacks.on_event = on_event;
	app->callbacks.on_timer = NULL;
	app->callbacks.data = checked_calloc(1, kind->data_size + 1);
}

void sim_app_end(struct sim_app *app)
{
	struct app_kept *k, *next;

	DL_FOREACH_SAFE (app->kept, k, next) {
		free(k->lines);
		free(k);
	}
	if (app->kind && app->kind->end)
		app->kind->end(app->callbacks.data);
	if (app->kind)
		free(app->callbacks.data);
	if (app->own_lasting)
		free(app->lasting);
}
