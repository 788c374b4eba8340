/* Verbs of phones and applications: a control signal to the program that plays them. */
#include "sim/verb/verb.h"

#include <limits.h>
#include <stdlib.h>
#include <string.h>

#include "common/base/cti_error.h"
#include "common/db/db.h"
#include "common/msg/address.h"
#include "common/msg/messages.h"
#include "common/rtp/tone.h"
#include "sdl/view/fields.h"
#include "sdl/view/text.h"
#include "sim/base/places.h"
#include "sim/host/given_password.h"
#include "sim/host/login.h"
#include "sim/host/reader.h"
#include "sim/host/task.h"
#include "sim/state/history.h"
#include "sim/state/state.h"
#include "sim/topology/nearest.h"
#include "sim/topology/trunk_place.h"
#include "sim/verb/key_note.h"
#include "sim/verb/outside.h"

#define READY_NS    20000000000LL
#define ANSWER_NS   2000000000LL
#define PROVIDER_NS 5000000000LL
#define PATIENT_NS  5000000000LL
#define FILE_NS	    20000000000LL

/* The generated messages take texts that are not const; they are only read. */
static char *text(const struct sim_call *call, const char *name)
{
	return (char *)(uintptr_t)sim_call_value(call, name);
}

/* ---- what came of a command ---------------------------------------------------------- */

struct answer {
	struct sim_call *call;
	bool came;
	uint32_t result;
	char text[600];
};

static void hear(void *arg, struct sim_program *program, const struct sdl_envelope *e)
{
	struct answer *a = arg;
	ProtobufCMessage *m;

	if (program != a->call->program || e->number != SIG_CommandResult || a->came)
		return;
	m = sdl_fields_unpack(e->number, e->bytes, e->len);
	if (m && !strcmp(((CommandResult *)m)->verb, a->call->verb->name)) {
		const CommandResult *r = (CommandResult *)m;

		a->came = true;
		a->result = r->result;
		snprintf(a->text, sizeof(a->text), "%s", r->text ? r->text : "");
		if (a->call->verb == sim_verb(SIM_ON_PHONE, "show") && !r->result && r->text)
			fprintf(a->call->out, "%s\n", r->text);
		for (size_t i = 0; i < r->n_shown; i++)
			fprintf(a->call->out, "%s\n", r->shown[i]);
	}
	sdl_fields_free(&m);
}

static bool came(void *arg)
{
	const struct answer *a = arg;

	return a->came || a->call->program->state == SIM_DOWN;
}

/* Posts the command; where somebody waits for it, what it came to is told. */
static int command(struct sim_call *call, uint8_t type, uint16_t number, const void *msg)
{
	struct answer a = { .call = call };
	bool patient = call->patient && number == SIG_AppCommand;
	int64_t wait_ns = patient ? PATIENT_NS : sim_call_value(call, "file") ? FILE_NS : ANSWER_NS;
	int result;

	sim_task_lock(call->program, call->verb); /* a result names nothing but its command */
	if (call->watch)
		sim_host_listen(call->host, hear, &a);
	result = sim_host_post_action(call->host, call->program, type, number, msg, call->action,
				      call->err);
	if (result == 0 && call->watch && call->program->state != SIM_FROZEN)
		sim_host_await(call->host, came, &a, sim_host_now(call->host) + wait_ns,
			       "%s to answer", call->subject);
	if (call->watch)
		sim_host_listen(call->host, NULL, NULL);
	sim_task_unlock();
	if (result == 0 && patient && !a.came)
		fprintf(call->out, "%s %s: there is no answer yet\n", call->subject,
			call->verb->name);
	if (result == 0 && a.came && a.result)
		return sim_fail(call->err, SIM_FAILED, "%s %s: %s%s%s", call->subject,
				call->verb->name, cti_error_name(a.result), *a.text ? ": " : "",
				a.text);
	return result;
}

/* A key that the phone does not have: where the database cannot tell, the phone is asked to press it. */
static int check_line(const struct sim_call *call)
{
	struct db *db = sim_host_options(call->host)->db;
	unsigned long line =
		sim_call_value(call, "line") ? strtoul(sim_call_value(call, "line"), NULL, 10) : 0;
	struct db_error unread;
	struct db_device d;
	char there[200] = "";
	struct sdl_text list = sdl_text_in(there, sizeof(there));
	bool has = false;

	if (!line || !db || db_device_by_name(db, call->subject, &d, &unread) < 0)
		return 0;
	for (size_t i = 0; i < d.n_lines; i++) {
		has = has || (unsigned long)d.lines[i].index == line;
		sdl_text_put(&list, "%s%d (%s)", i ? ", " : "", d.lines[i].index, d.lines[i].dn);
	}
	db_device_free(&d);
	return has ? 0
		   : sim_fail(call->err, SIM_USAGE, "%s %s: there is no line %lu; it has %s",
			      call->subject, call->verb->name, line, *there ? there : "none");
}

/* The arguments of play, record and audio. */
static int read_audio(const struct sim_call *call, PhoneCommand *m, char path[PATH_MAX])
{
	const char *file = sim_call_value(call, "file"), *tone = sim_call_value(call, "tone");
	const unsigned long hz = tone ? strtoul(tone, NULL, 10) : 0;

	if (file && tone)
		return sim_fail(call->err, SIM_USAGE, "%s play: give a file or a tone, not both",
				call->subject);
	if (hz && (hz < TONE_MIN_HZ || hz > TONE_MAX_HZ))
		return sim_fail(call->err, SIM_USAGE,
				"%s play: a tone has %d to %d Hz, or 0 for silence, not %s",
				call->subject, TONE_MIN_HZ, TONE_MAX_HZ, tone);
	if (file && !sim_place_absolute(path, PATH_MAX, file))
		return sim_fail(call->err, SIM_USAGE, "%s %s: the path is empty or too long",
				call->subject, call->verb->name);
	m->file = file ? path : NULL;
	m->has_tone_hz = tone != NULL;
	m->tone_hz = (uint32_t)hz;
	m->has_reset = m->reset = sim_call_value(call, "reset") != NULL;
	return 0;
}

/* A scenario does not wait for the CallManager, so that it can inject a fault meanwhile. */
static int press(struct sim_call *call, const PhoneCommand *m)
{
	const bool notes = call->patient && call->verb->subject == SIM_ON_PHONE &&
			   strcmp(m->verb, "show") != 0 && strcmp(m->verb, "audio") != 0;
	struct sim_reader *reader = notes ? sim_reader_from_now(call->host) : NULL;
	const int result = command(call, PHONES_PHONE_INIT, SIG_PhoneCommand, m);

	if (reader && result == 0)
		sim_key_note(call, reader);
	sim_reader_destroy(&reader);
	return result;
}

int sim_do_phone(struct sim_call *call)
{
	PhoneCommand m = PHONE_COMMAND__INIT;
	const struct sim_topology *t = sim_host_options(call->host)->topology;
	const bool gateway = sim_gateway_named(t, call->subject);
	char path[PATH_MAX], *names[SIM_TOPOLOGY_NODES];

	if ((!gateway && check_line(call) < 0) || read_audio(call, &m, path) < 0)
		return -1;
	m.calling = text(call, "from");
	if (m.calling && !gateway)
		return sim_fail(call->err, SIM_USAGE,
				"%s call: only a gateway can call from another number",
				call->subject);
	m.phone = (char *)(uintptr_t)call->subject;
	m.verb = (char *)(uintptr_t)call->verb->name;
	m.number = text(call, "number");
	if (call->verb->run == sim_do_outside)
		m.number = (char *)call->args[0];
	m.has_line = sim_call_value(call, "line") != NULL;
	m.line = m.has_line ? (uint32_t)strtoul(sim_call_value(call, "line"), NULL, 10) : 0;
	if (call->verb == sim_verb(SIM_ON_PHONE, "show"))
		for (m.node_names = names; m.n_node_names < t->nodes_n; m.n_node_names++)
			names[m.n_node_names] = (char *)(uintptr_t)t->nodes[m.n_node_names].name;
	if (press(call, &m) < 0)
		return -1;
	if (call->verb == sim_verb(SIM_ON_PHONE, "show") &&
	    sim_login_state(call->host, call->subject, path, sizeof(path)))
		fprintf(call->out, "%s\n", path);
	return 0;
}

/* What a device is opened with unless it is said; false: to watch and control only. */
static bool media_of(const struct sim_call *call, MediaRegistration *media)
{
	const struct sim_topology *t = sim_host_options(call->host)->topology;
	const struct sim_device *d = sim_topology_device(t, sim_call_value(call, "device"));
	const char *said = sim_call_value(call, "media");

	if (!said)
		said = !d || d->kind == SIM_PHONE ? "watch"
		       : d->kind == SIM_PORT	  ? "static"
						  : "dynamic";
	*media = !strcmp(said, "static")    ? MEDIA_REGISTRATION__STATIC
		 : !strcmp(said, "dynamic") ? MEDIA_REGISTRATION__DYNAMIC
					    : MEDIA_REGISTRATION__NO_MEDIA;
	return strcmp(said, "watch") != 0;
}

/* What a verb is to do it with, whatever its table calls that. */
static char *destination(const struct sim_call *call)
{
	static const char *const names[] = { "destination", "digits", "number", "group",
					     "switch",	    "data",   "text",	"after" };
	char *found = NULL;

	for (size_t i = 0; i < sizeof(names) / sizeof(names[0]) && !found; i++)
		found = text(call, names[i]);
	return found;
}

int sim_do_app(struct sim_call *call)
{
	AppCommand m = APP_COMMAND__INIT;
	const char *css = text(call, "css");

	m.verb = (char *)(uintptr_t)call->verb->name;
	m.device = text(call, "device");
	m.dn = text(call, "dn");
	m.destination = destination(call);
	m.party = text(call, "party");
	m.fixed = text(call, "fixed");
	m.calling = text(call, "calling");
	m.has_address_css = m.address_css = css && !strcmp(css, "address");
	m.original_called = text(call, "original_called");
	m.has_reset_original_called = m.reset_original_called =
		sim_call_value(call, "reset_original_called") != NULL;
	m.user = text(call, "user");
	m.password = text(call, "password");
	m.key = text(call, "key");
	m.partition = text(call, "partition");
	if (!strcmp(call->verb->name, "open") || !strcmp(call->verb->name, "register"))
		m.has_media = media_of(call, &m.media);
	m.has_auto_accept = m.auto_accept = sim_call_value(call, "auto_accept") != NULL;
	m.has_patient = m.patient = call->patient;
	if (m.password)
		sim_given_in_command(call->host, call->program, m.password);
	return command(call, APP_CTI_APPLICATION, SIG_AppCommand, &m);
}

static bool left_start(void *arg)
{
	const struct sim_program *p = arg;

	return p->state != SIM_STARTING;
}

/* Waits for the provider: in service, or refused by name. */
struct opening {
	struct sim_history *history;
	struct sim_program *program;
	int64_t since_ns; /* what came before was said to one that has ended */
	size_t next;
	bool open;
	uint32_t refused; /* a CTIERR */
	char text[400];	  /* what is said about it */
};

static void look_at(struct opening *o, const struct sim_event *e)
{
	ProtobufCMessage *m;

	if (e->time_ns < o->since_ns || e->kind != SIM_EVENT_SIGNAL ||
	    e->to.node != o->program->node || !state_is_application(e->to))
		return;
	if (e->number == SIG_ProviderInService)
		o->open = true;
	if (e->number != SIG_Response)
		return;
	m = sdl_fields_unpack(e->number, e->bytes, e->len);
	if (m && ((Response *)m)->result) {
		const char *said = ((Response *)m)->text;

		o->refused = ((Response *)m)->result;
		snprintf(o->text, sizeof(o->text), "%s",
			 said && *said ? said : cti_error_text(o->refused));
	}
	sdl_fields_free(&m);
}

static bool open_or_refused(void *arg)
{
	struct opening *o = arg;

	sim_history_update(o->history);
	for (; o->next < sim_history_n(o->history); o->next++)
		look_at(o, sim_history_at(o->history, o->next));
	return o->open || o->refused || o->program->state == SIM_DOWN;
}

static int wait_provider(struct sim_call *call, struct sim_program *p, int64_t since_ns,
			 const char *user)
{
	struct opening o = { .history = sim_history_new(call->host),
			     .program = p,
			     .since_ns = since_ns };
	struct sim_error unread;
	int result = 0;

	sim_host_await(call->host, open_or_refused, &o,
		       sim_host_now(call->host) + PROVIDER_NS + sim_host_slack(call->host, NULL),
		       "%s to open its provider", p->name);
	if (o.refused) /* it would wait for other words of its user; who types them starts it anew */
		sim_host_kill(call->host, p, &unread);
	if (o.refused)
		result = sim_fail(call->err, SIM_FAILED, "%s: user %s is refused: %s, %s", p->name,
				  user, cti_error_name(o.refused), o.text);
	else if (!o.open)
		fprintf(call->out, "%s runs; its provider is not in service yet\n", p->name);
	sim_history_destroy(&o.history);
	return result;
}

/* For a cluster that started without a CTIManager. */
static size_t activated_managers(struct sim_host *host, const char *names[10])
{
	const struct sim_topology *t = sim_host_options(host)->topology;
	size_t n = 0;

	for (size_t i = 0; i < t->nodes_n && n < 10; i++) {
		const struct sim_program *p =
			sim_host_program_at(host, (uint8_t)(i + 1), SDL_APP_CTIMANAGER);

		if (p && !p->deactivated)
			names[n++] = t->nodes[i].name;
	}
	return n;
}

/* "ccm1,ccm2" cut in place; all nodes with a CTIManager when it is NULL. */
static size_t managers(struct sim_host *host, char *list, const char *names[10])
{
	const struct sim_topology *t = sim_host_options(host)->topology;
	size_t n = 0;

	if (!list) {
		for (size_t i = 0; i < t->nodes_n && n < 10; i++)
			if (t->nodes[i].ctimanager)
				names[n++] = t->nodes[i].name;
		return n ? n : activated_managers(host, names);
	}
	for (char *save, *name = strtok_r(list, ", ", &save); name && n < 10;
	     name = strtok_r(NULL, ", ", &save))
		names[n++] = name;
	return n;
}

/* Names the valid choices. */
static int check_names(const struct sim_call *call, const struct sim_app_spec *spec)
{
	const struct sim_topology *t = sim_host_options(call->host)->topology;
	struct sim_nearest near;

	if (spec->user && !spec->password && !sim_topology_user(t, spec->user))
		return sim_fail(call->err, SIM_USAGE,
				"application %s: the topology has no user %s, so it needs a "
				"password or another --user%s",
				spec->name, spec->user, sim_nearest_user(&near, t, spec->user));
	for (size_t i = 0; i < spec->ctimanagers_n; i++)
		if (!sim_topology_node(t, spec->ctimanagers[i]))
			return sim_fail(call->err, SIM_USAGE,
					"application %s: there is no node %s%s", spec->name,
					spec->ctimanagers[i],
					sim_nearest_node(&near, t, spec->ctimanagers[i]));
	return sim_app_spec_check_options(spec, call->err);
}

int sim_do_start_app(struct sim_call *call)
{
	const char *names[10];
	const char *list = sim_call_value(call, "ctimanagers");
	char *own = list ? strdup(list) : NULL;
	struct sim_app_spec spec = { .name = sim_call_value(call, "name"),
				     .user = sim_call_value(call, "user"),
				     .password = sim_call_value(call, "password"),
				     .instance = sim_call_value(call, "instance"),
				     .kind = sim_call_value(call, "kind"),
				     .key = sim_call_value(call, "key"),
				     .config = sim_call_value(call, "config"),
				     .clock = sim_call_value(call, "clock"),
				     .ctimanagers = names };
	int64_t begun = sim_host_now(call->host);
	struct sim_program *p;
	int result;

	if (spec.key && *spec.key != '/' && strchr(spec.key, '/')) {
		free(own);
		return sim_fail(call->err, SIM_USAGE,
				"--key %s: give a key name or an absolute path", spec.key);
	}
	if (spec.config && *spec.config != '/' && strchr(spec.config, '/')) {
		free(own);
		return sim_fail(call->err, SIM_USAGE,
				"--config %s: give a built-in name or an absolute path",
				spec.config);
	}
	if (!spec.user)
		spec.user = spec.name;
	spec.ctimanagers_n = managers(call->host, own, names);
	result = check_names(call, &spec) < 0 ? -1 : sim_host_app(call->host, &spec, &p, call->err);
	free(own);
	if (result < 0)
		return -1;
	sim_host_await(call->host, left_start, p, sim_host_now(call->host) + READY_NS,
		       "%s to start", p->name);
	if (p->state == SIM_READY)
		return call->watch ? wait_provider(call, p, begun, spec.user) : 0;
	sim_host_broken(call->host);
	return sim_fail(call->err, SIM_FAILED, "%s did not start: %s", p->name, p->end);
}

int sim_do_spawn(struct sim_call *call)
{
	const char *directory = sim_call_value(call, "directory"),
		   *list = sim_call_value(call, "ctimanagers");
	const char *argv[] = { "/bin/sh",
			       "-c",
			       "cd -- \"$1\" && exec /bin/sh -c \"$2\"",
			       "sh",
			       directory ? directory : ".",
			       sim_call_value(call, "command"),
			       NULL };
	const char *names[10];
	char *own = list ? strdup(list) : NULL;
	struct sim_app_spec spec = { .name = sim_call_value(call, "name"),
				     .user = sim_call_value(call, "user"),
				     .password = sim_call_value(call, "password"),
				     .command = argv,
				     .ctimanagers = names };
	struct sim_program *p;
	int result;

	spec.ctimanagers_n = managers(call->host, own, names);
	result = check_names(call, &spec) < 0 ? -1 : sim_host_app(call->host, &spec, &p, call->err);
	free(own);
	return result;
}
