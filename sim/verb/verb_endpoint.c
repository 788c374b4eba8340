/* Verbs of phones and applications: a control signal to the program that plays them. */
#include "sim/verb/verb.h"

#include <limits.h>
#include <stdlib.h>
#include <string.h>

#include "common/base/checked.h"
#include "common/base/cti_error.h"
#include "common/base/e164.h"
#include "common/base/shell_text.h"
#include "common/db/db.h"
#include "common/db/db_sip.h"
#include "common/msg/address.h"
#include "common/msg/messages.h"
#include "common/rtp/tone.h"
#include "sdl/view/fields.h"
#include "sdl/view/text.h"
#include "sim/base/gate.h"
#include "sim/base/places.h"
#include "sim/host/task.h"
#include "sim/state/door.h"
#include "sim/host/fault/replication.h"
#include "sim/topology/nearest.h"
#include "sim/state/effects.h"
#include "sim/state/history.h"
#include "sim/host/outside.h"
#include "sim/topology/trunk_place.h"
#include "sim/verb/device_number.h"
#include "sim/verb/outside.h"

#define READY_NS    20000000000LL
#define DOOR_NS	    2000000000LL
#define ANSWER_NS   2000000000LL
#define PROVIDER_NS 5000000000LL
#define PATIENT_NS  5000000000LL
#define FILE_NS	    20000000000LL

static const char *value(const struct sim_call *call, const char *name)
{
	for (unsigned i = 0; i < sim_verb_args(call->verb); i++)
		if (!strcmp(call->verb->args[i].name, name))
			return call->args[i];
	return NULL;
}

/* The generated messages take texts that are not const; they are only read. */
static char *text(const struct sim_call *call, const char *name)
{
	return (char *)(uintptr_t)value(call, name);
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
	int64_t wait_ns = patient ? PATIENT_NS : value(call, "file") ? FILE_NS : ANSWER_NS;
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
	unsigned long line = value(call, "line") ? strtoul(value(call, "line"), NULL, 10) : 0;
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
	const char *file = value(call, "file"), *tone = value(call, "tone");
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
	m->has_reset = m->reset = value(call, "reset") != NULL;
	return 0;
}

int sim_do_phone(struct sim_call *call)
{
	PhoneCommand m = PHONE_COMMAND__INIT;
	const bool gateway =
		sim_gateway_named(sim_host_options(call->host)->topology, call->subject);
	char path[PATH_MAX];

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
	m.has_line = value(call, "line") != NULL;
	m.line = m.has_line ? (uint32_t)strtoul(value(call, "line"), NULL, 10) : 0;
	return command(call, PHONES_PHONE_INIT, SIG_PhoneCommand, &m);
}

/* What a device is opened with unless it is said; false: to watch and control only. */
static bool media_of(const struct sim_call *call, MediaRegistration *media)
{
	const struct sim_topology *t = sim_host_options(call->host)->topology;
	const struct sim_device *d = sim_topology_device(t, value(call, "device"));
	const char *said = value(call, "media");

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
		value(call, "reset_original_called") != NULL;
	m.user = text(call, "user");
	m.password = text(call, "password");
	m.key = text(call, "key");
	m.partition = text(call, "partition");
	if (!strcmp(call->verb->name, "open") || !strcmp(call->verb->name, "register"))
		m.has_media = media_of(call, &m.media);
	m.has_auto_accept = m.auto_accept = value(call, "auto_accept") != NULL;
	m.has_patient = m.patient = call->patient;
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

/* sim_host_app rejects the same names, in the words that transcripts match and without the choices. */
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
	const char *list = value(call, "ctimanagers");
	char *own = list ? strdup(list) : NULL;
	struct sim_app_spec spec = { .name = value(call, "name"),
				     .user = value(call, "user"),
				     .password = value(call, "password"),
				     .instance = value(call, "instance"),
				     .kind = value(call, "kind"),
				     .key = value(call, "key"),
				     .config = value(call, "config"),
				     .clock = value(call, "clock"),
				     .ctimanagers = names };
	int64_t begun = sim_host_now(call->host);
	struct sim_program *p;
	int result;

	if (spec.key && *spec.key != '/' && strchr(spec.key, '/')) {
		free(own);
		return sim_fail(
			call->err, SIM_USAGE, "--key %s: %s", spec.key,
			sim_call_wording(call, "give a key name or an absolute path",
					 "a key file is named by its whole path, from '/' on"));
	}
	if (spec.config && *spec.config != '/' && strchr(spec.config, '/')) {
		free(own);
		return sim_fail(call->err, SIM_USAGE, "--config %s: %s", spec.config,
				sim_call_wording(call, "give a built-in name or an absolute path",
						 "a file is named by its whole path, from '/' on, "
						 "or by its name below sim/applications"));
	}
	if (!spec.user)
		spec.user = spec.name;
	spec.ctimanagers_n = managers(call->host, own, names);
	result = call->interactive && check_names(call, &spec) < 0
			 ? -1
			 : sim_host_app(call->host, &spec, &p, call->err);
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
	const char *directory = value(call, "directory"), *list = value(call, "ctimanagers");
	const char *argv[] = { "/bin/sh",
			       "-c",
			       "cd -- \"$1\" && exec /bin/sh -c \"$2\"",
			       "sh",
			       directory ? directory : ".",
			       value(call, "command"),
			       NULL };
	const char *names[10];
	char *own = list ? strdup(list) : NULL;
	struct sim_app_spec spec = { .name = value(call, "name"),
				     .user = value(call, "user"),
				     .password = value(call, "password"),
				     .command = argv,
				     .ctimanagers = names };
	struct sim_program *p;
	int result;

	spec.ctimanagers_n = managers(call->host, own, names);
	result = check_names(call, &spec) < 0 ? -1 : sim_host_app(call->host, &spec, &p, call->err);
	free(own);
	return result;
}

/* ---- finding the subject ------------------------------------------------------------- */

static bool app_known(void *arg, const char *name)
{
	char full[SIM_NAME_SIZE + 4];

	sim_app_full_name(name, full, sizeof(full));
	return sim_host_program(arg, full) != NULL;
}

/* Applications of different kinds have different verbs, or none. */
static int suits(struct sim_call *call)
{
	const char *kind = sim_host_app_kind(call->host, call->program);
	enum sim_subject subject = sim_subject_of_kind(kind);

	if (subject == call->verb->subject)
		return 0;
	if (subject == SIM_SUBJECTS)
		return sim_fail(
			call->err, SIM_USAGE, "application %s is of kind %s: %s", call->subject,
			kind,
			sim_call_wording(call,
					 "it follows its configuration file and takes no commands",
					 "it does what its file says, and has no verbs"));
	return sim_fail(call->err, SIM_USAGE, "write 'rehome %s %s %s'",
			sim_subject_def(subject)->word, SHELL_WORD(call->subject),
			sim_call_wording(call, "COMMAND", "VERB"));
}

/* A phone that was removed during a call is there until that has ended. */
static bool is_leaving(struct sim_call *call)
{
	struct sim_door door;
	struct sim_error unread;
	bool there = false;

	if (call->program && call->program->state == SIM_READY &&
	    sim_door_ask(call->host, call->program, SIM_DOOR_PROCESSES, 0, call->subject,
			 sim_host_now(call->host) + DOOR_NS, &door, &unread) == 0) {
		there = door.processes_n > 0;
		sim_door_free(&door);
	}
	return there;
}

static int need_outside_peer(struct sim_call *call)
{
	if (sim_host_outside(call->host, call->subject))
		return 0;
	return sim_fail(call->err, SIM_USAGE,
			"%s is outside the cluster; to control it, simulate it with %s%s%s",
			call->subject,
			call->interactive ? "'rehome start-outside " : "c:outside \"",
			call->interactive ? SHELL_WORD(call->subject) : call->subject,
			call->interactive ? "'" : "\"");
}

static int find_subject(struct sim_call *call)
{
	const struct sim_topology *t = sim_host_options(call->host)->topology;
	const struct sim_device *d;
	char name[SIM_NAME_SIZE + 4];

	if (call->verb->subject == SIM_ON_CLUSTER)
		return 0;
	if (call->verb->subject != SIM_ON_PHONE) {
		sim_app_full_name(call->subject, name, sizeof(name));
		call->program = sim_host_program(call->host, name);
		return call->program
			       ? suits(call)
			       : sim_fail(call->err, SIM_USAGE,
					  "there is no application '%s'; 'start-app %s' "
					  "starts one%s",
					  call->subject, SHELL_WORD(call->subject),
					  sim_call_wording(call,
							   ", and 'rehome applications' lists them",
							   ""));
	}
	call->program = sim_host_program(call->host, "phones");
	if (call->program && sim_gateway_named(t, call->subject)) {
		call->subject = sim_gateway_named(t, call->subject);
		return 0;
	}
	if (sim_outside_trunk(t, call->subject)) {
		call->subject = sim_outside_trunk(t, call->subject);
		return need_outside_peer(call);
	}
	if (sim_phone_resolve(t, sim_host_options(call->host)->db, &call->subject, call->err) < 0)
		return -1;
	d = sim_topology_device(t, call->subject);
	if (d && d->outside)
		return need_outside_peer(call);
	if (d ? d->kind != SIM_PHONE : !is_leaving(call))
		return sim_phone_unknown(t, call->subject, call->err);
	return call->program ? 0 : sim_fail(call->err, SIM_USAGE, "there are no phones");
}

static int resolve_numbers(struct sim_call *call)
{
	const struct sim_host_options *o = sim_host_options(call->host);

	for (unsigned i = 0; i < sim_verb_args(call->verb); i++) {
		const char **name = &call->args[i];
		struct sim_nearest near;

		if (call->verb->args[i].type == SIM_ARG_DIGITS ||
		    call->verb->args[i].type == SIM_ARG_PARTY)
			*name = e164_plain(*name);
		if (call->verb->args[i].type != SIM_ARG_DEVICE || !*name)
			continue;
		if (sim_device_resolve(o->topology, o->db, name, call->err) < 0)
			return -1;
		if (sim_topology_device(o->topology, *name) ||
		    (call->verb->run == sim_do_unplug && sim_gateway_named(o->topology, *name)))
			continue;
		for (size_t k = 0;
		     k < o->topology->sip_trunks_n && !strcmp(call->verb->name, "reset"); k++)
			if (!strcmp(o->topology->sip_trunks[k].name, *name))
				return sim_blame(call->err, *name,
						 "reset: '%s' is a SIP trunk; give it with --trunk",
						 *name);
		/* sim_verb_check would accept a number that only the topology still has. */
		sim_nearest_begin(&near, *name);
		for (size_t k = 0; k < o->topology->devices_n; k++)
			sim_nearest_try(&near, o->topology->devices[k].name);
		return sim_blame(call->err, *name, "%s: there is no device '%s' in %s%s",
				 call->verb->name, *name, o->topology->name,
				 sim_nearest_listed_by(&near, "rehome status"));
	}
	return 0;
}

/* Names the command that lists the valid choices, for errors whose source does not know them. */
static void add_hint(const struct sim_call *call)
{
	struct sim_error *err = call->err;

	if (!call->interactive)
		return;
	if (!strncmp(err->culprit, "app:", 4))
		sim_error_append(err, "; 'rehome applications' lists the applications");
	else if (strstr(err->text, ": UNDEFINED_LINE: "))
		sim_error_append(err, "; 'rehome admin list line' lists the lines");
	else if (!strcmp(call->verb->name, "auto") && strstr(err->text, ": INVALID_PARAMETER: "))
		sim_error_append(err, "; 'rehome help app auto' lists the actions");
}

/* Tells the tracker of effects which log entries belong to a command. */
static int run_tracked(struct sim_call *call)
{
	const struct sim_verb *verb = call->verb;
	const bool places = verb->run == sim_do_at || verb->run == sim_do_crash_at;
	char line[SIM_NOTE_SIZE];
	struct sdl_text words = sdl_text_in(line, sizeof(line));
	int result;

	if (!sim_verb_has_effect(verb))
		return verb->run(call);
	sdl_text_put(&words, "%s%s%s", verb->name, verb->subject ? " " : "",
		     verb->subject ? call->subject : "");
	for (unsigned i = 0; i < sim_verb_args(verb); i++)
		if (call->args[i] && verb->args[i].use != SIM_OPTION &&
		    verb->run != sim_do_administer)
			sdl_text_put(&words, " %s", call->args[i]);
		else if (call->args[i] && verb->args[i].type == SIM_ARG_FLAG)
			sdl_text_put(&words, " --%s", verb->args[i].name);
	effects_begin(call->host,
		      places				 ? EFFECT_PLACES
		      : verb->task == SIM_TASK_CONFIGURE ? EFFECT_CONFIGURES
							 : EFFECT_INJECTS,
		      line, call->line);
	result = verb->run(call);
	effects_end(call->host);
	return result;
}

bool sim_verb_has_effect(const struct sim_verb *verb)
{
	return verb->task == SIM_TASK_FAULTS || verb->task == SIM_TASK_CONFIGURE ||
	       verb->run == sim_do_rest || sim_verb_fault(verb);
}

/* Runs the command with the paths that the gate allows. */
static int run_gated(struct sim_call *call)
{
	const char *given[SIM_ARGS_MAX];
	char *own[SIM_ARGS_MAX] = { 0 };
	int result = 0;

	memcpy(given, call->args, sizeof(given));
	for (unsigned i = 0; sim_gate() && !result && i < sim_verb_args(call->verb); i++) {
		const struct sim_arg *arg = &call->verb->args[i];

		if (!given[i] || !sim_arg_is_path(arg, given[i]))
			continue;
		own[i] = checked_calloc(1, PATH_MAX);
		result = (arg->type == SIM_ARG_NEW_FILE ? sim_gate_write : sim_gate_read)(
			own[i], given[i], call->err);
		call->args[i] = *own[i] ? own[i] : NULL;
	}
	if (!result)
		result = run_tracked(call);
	for (unsigned i = 0; i < SIM_ARGS_MAX; i++) {
		call->args[i] = own[i] ? given[i] : call->args[i];
		free(own[i]);
	}
	return result;
}

int sim_verb_run(struct sim_call *call)
{
	const struct sim_topology *t = sim_host_options(call->host)->topology;
	unsigned host = sim_host_is_virtual(call->host) ? SIM_VIRTUAL : SIM_REAL;
	int result;

	if (!call->verb->run || !(call->verb->where & host))
		return sim_fail(call->err, SIM_USAGE, "%s does not work on the %s backend",
				call->verb->name, host == SIM_REAL ? "real-time" : "simulation");
	if (find_subject(call) < 0 || resolve_numbers(call) < 0)
		return -1;
	if (sim_verb_check(call->verb, call->args, t, app_known, call->host, call->err) < 0) {
		add_hint(call);
		return -1;
	}
	result = run_gated(call);
	if (result == 0)
		result = sim_host_replicate(call->host, call->err);
	if (result < 0)
		add_hint(call);
	return result;
}
