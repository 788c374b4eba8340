#include "sim/verb/twin.h"

#include <stdlib.h>
#include <string.h>
#include <sys/param.h>

#include "common/base/checked.h"
#include "common/base/hash.h"
#include "common/db/db_replica.h"
#include "common/db/db_snapshot.h"
#include "sim/base/json_text.h"
#include "sim/host/fault/replication.h"
#include "sim/host/host_child.h"
#include "sim/host/host_private.h"
#include "sim/state/effects.h"
#include "sim/state/home.h"
#include "sim/state/mesh.h"
#include "sim/verb/outside.h"

#define SECOND_NS    INT64_C(1000000000)
#define READY_NS     (30 * SECOND_NS)
#define PAUSE_MAX_NS (600 * SECOND_NS)
#define CALM_MAX_NS  (40 * SECOND_NS) /* before any command, only the pings of trunks take time */
#define DEVICE_S_MAX 10000000	      /* devices times the seconds to simulate */
#define SHARERS_MAX  64

struct twin {
	struct sim_host *real, *host;
	struct db *db;
	int64_t calls_from_ns; /* earlier calls are left out */
	sim_twin_job *job;
	void *arg;
};

/* ---- the journal ---- */

void sim_twin_note(const struct sim_call *call)
{
	const struct sim_verb *verb = call->verb;
	struct sim_host *host = call->host;
	json_t *args;

	/* A command at a signal is repeated by the one that has placed it. */
	if (sim_host_is_virtual(host) || sim_host_standing(host) || !(verb->where & SIM_VIRTUAL) ||
	    verb == sim_verb(SIM_ON_PHONE, "audio") ||
	    !(verb->subject || verb->task == SIM_TASK_FAULTS || verb->run == sim_do_start_outside))
		return;
	args = json_array();
	for (unsigned i = 0; i < sim_verb_args(verb); i++)
		json_array_append_new(args, sim_json_text(call->args[i]));
	sim_host_journal(host,
			 json_pack("{s:i, s:s, s:o, s:o}", "subject", (int)verb->subject, "verb",
				   verb->name, "name", sim_json_text(call->subject), "args", args));
}

/* The pause before an entry or, after the last one, until now. */
static int64_t pause_ns(const struct sim_host *real, size_t index, int64_t now_ns)
{
	const json_t *entry = json_array_get(real->journal, index);
	const int64_t at_ns = entry ? json_integer_value(json_object_get(entry, "at")) : now_ns;
	int64_t last_ns;
	bool calm = true;

	for (size_t i = 0; i < index && calm; i++)
		calm = !json_object_get(json_array_get(real->journal, i), "verb");
	last_ns = index ? json_integer_value(
				  json_object_get(json_array_get(real->journal, index - 1), "at"))
			: real->up_ns;
	return MAX(0, MIN(at_ns - last_ns, calm ? CALM_MAX_NS : PAUSE_MAX_NS));
}

static void pass(struct sim_host *host, int64_t until_ns)
{
	while (sim_host_until(host, NULL, NULL, until_ns) == SIM_BROKEN)
		sim_host_broken(host);
}

static bool begins_call(const char *verb)
{
	static const char *const verbs[] = { "call",   "dial", "offhook",  "pickup",
					     "unpark", "page", "make_call" };

	for (size_t i = 0; i < sizeof(verbs) / sizeof(verbs[0]); i++)
		if (!strcmp(verb, verbs[i]))
			return true;
	return false;
}

/* A command can fail, as it did before, or because it is about something that the twin lacks. */
static void repeat(struct twin *t, const json_t *entry, FILE *out)
{
	struct sim_error unread;
	struct sim_call call = { .host = t->host, .out = out, .err = &unread };
	const json_t *arg;
	size_t i;

	if (!json_object_get(entry, "verb")) {
		sim_host_adopt_app(t->host, t->real, sim_json_string(entry, "name"));
		return;
	}
	if (json_integer_value(json_object_get(entry, "at")) < t->calls_from_ns &&
	    begins_call(sim_json_string(entry, "verb")))
		return;
	call.verb =
		sim_verb((enum sim_subject)json_integer_value(json_object_get(entry, "subject")),
			 sim_json_string(entry, "verb"));
	call.subject = sim_json_string(entry, "name");
	json_array_foreach(json_object_get(entry, "args"), i, arg) call.args[i] =
		json_string_value(arg);
	sim_verb_run(&call);
}

static void replay(struct twin *t, int64_t now_ns)
{
	const size_t n = json_array_size(t->real->journal);
	int64_t at_ns = sim_host_now(t->host);
	char *text;
	size_t size;
	FILE *out = checked_memstream(&text, &size);

	for (size_t i = 0; i <= n; i++) {
		at_ns += pause_ns(t->real, i, now_ns);
		pass(t->host, MAX(at_ns, sim_host_now(t->host)));
		if (i < n)
			repeat(t, json_array_get(t->real->journal, i), out);
	}
	fclose(out);
	free(text);
}

/* ---- comparing ---- */

static bool differs(struct sim_error *err, const char *name)
{
	sim_fail(err, SIM_UNKNOWN, "predictions cannot follow what has happened to %s", name);
	return false;
}

/* Where each program thinks that the device or trunk is in service, and how many calls it has. */
static uint64_t fingerprint(const struct sim_host *host, const char *name)
{
	const struct cluster_state *s = effects_state(effects_known(host));
	const struct call_device *d = calls_device(s->calls, name);
	uint64_t sum = 0;

	STATE_EACH (p, s, name, ROLE_ANY)
		if (p->role == ROLE_TRUNK
			    ? p->details->service == SERVICE_NONE && p->details->alarmed
			    : state_is_registered(p) &&
				      (p->role == ROLE_STATION || p->role == ROLE_PHONE ||
				       p->role == ROLE_GATEWAY || p->role == ROLE_RESOURCE))
			sum += hash64_u64(p->role, (uint64_t)p->program->node << 8 | p->at);
	for (const struct call_party *p = d ? d->parties : NULL; p; p = p->device_next)
		if (call_party_is_present(p))
			sum += hash64_u64(p->state, p->role);
	return sum;
}

static void use(json_t *uses, const char *name)
{
	json_object_set_new(json_object_get(uses, "names"), name, json_true());
}

json_t *sim_twin_uses(const struct sim_host *host, const char *caller, const struct call *c)
{
	const struct sim_topology *t = host->options.topology;
	json_t *uses = json_pack("{s:{}}", "names");

	use(uses, caller);
	for (const struct call_step *s = c ? c->steps : NULL; s; s = s->next) {
		const NoteKind kind = s->note->kind;
		const struct sim_device *devices[SHARERS_MAX];
		CallNote line = *s->note;
		size_t n;

		use(uses, line.device);
		/* Any device of the line could have changed the result. */
		line.kind = NOTED(UNREGISTERED);
		line.device = (char *)"";
		n = kind == NOTED(LINE) || kind == NOTED(SHARED_LINE) || kind == NOTED(MEMBER) ||
				    kind == NOTED(UNREGISTERED)
			    ? call_line_devices(t, host->options.db, &line, devices, SHARERS_MAX)
			    : 0;
		while (n--)
			use(uses, devices[n]->name);
		for (size_t i = 0; call_step_has_resource(s) && i < t->media_resources_n; i++)
			use(uses, t->media_resources[i].name);
		if (kind == NOTED(HUNT_PILOT) || kind == NOTED(PARK_NUMBER) ||
		    (kind == NOTED(ROUTE_PATTERN) && *s->note->group))
			json_object_set_new(uses, "history", json_true());
	}
	return uses;
}

static unsigned calls_made(const struct sim_host *host)
{
	return effects_state(effects_known(host))->calls->made - host->trials;
}

bool sim_twin_agrees(const struct sim_host *twin, const struct sim_host *real, const json_t *uses,
		     struct sim_error *err)
{

	const char *name;
	json_t *unread;

	json_object_foreach(json_object_get(uses, "names"), name,
			    unread) if (fingerprint(twin, name) !=
					fingerprint(real, name)) return differs(err, name);
	/* Earlier calls decide whose turn it is. */
	if (json_object_get(uses, "history") && calls_made(twin) != calls_made(real))
		return differs(err, "the earlier calls");
	return true;
}

static bool programs_agree(struct twin *t, struct sim_error *err)
{
	for (const struct sim_program *p = t->real->programs;
	     p < t->real->programs + t->real->programs_n; p++) {
		const struct sim_program *own = sim_host_program(t->host, p->name);

		if ((p->app == SDL_APP_CALLMANAGER || p->app == SDL_APP_CTIMANAGER || own) &&
		    p->app != SDL_APP_CTI && p->app != SDL_APP_MANAGEMENT &&
		    p->state != (own ? own->state : SIM_DOWN))
			return differs(err, p->name);
	}
	return true;
}

/* ---- making it ---- */

/* The process ends after the job, so nothing is freed. */
static json_t *live(struct sim_host *real, void *arg)
{
	const int64_t now_ns = sim_host_now(real);
	struct twin *t = arg;
	struct sim_topology topology = *real->options.topology;
	struct sim_host_options o = {
		.topology = &topology, .db = t->db, .seed = 1, .speed = real->options.speed
	};
	struct sim_error err = { 0 };

	topology.apps_n = 0;
	if (sim_host_virtual(&t->host, &o, &err) < 0 || sim_host_up(t->host, READY_NS, &err) < 0)
		return json_pack("{s:o}", "no", sim_json_text(err.text));
	sim_phones_counted(t->host, READY_NS, READY_NS, NULL);
	/* What keys have written, such as a forward, is there already or has been overwritten. */
	db_query_only(o.db, true);
	effects_of(t->host, true);
	replay(t, now_ns);
	effects_of(t->host, true);
	return programs_agree(t, &err) ? json_pack("{s:o}", "result", t->job(t->host, real, t->arg))
				       : json_pack("{s:o}", "no", sim_json_text(err.text));
}

/* The twin has only today's configuration, which would route an older call differently, and which a device
 * does not take during a call. Returns the first moment without a call since the last change, or -1. */
static int64_t calm_since(const struct sim_host *real)
{
	const struct calls *all = effects_state(effects_known(real))->calls;
	int64_t at_ns = db_last_change(real->options.db) != real->change ? sim_host_now(real)
									 : real->changed_ns;

	for (unsigned n = 1; n <= all->made; n++) {
		const struct call *c = calls_numbered(all, n);

		if (c && c->began_ns <= at_ns && !call_is_over(c))
			return -1;
		if (c && c->began_ns <= at_ns)
			at_ns = MAX(at_ns, c->ended_ns);
	}
	return at_ns;
}

/* NULL if nothing stands against a twin. */
static const char *objection(struct twin *t)
{
	struct sim_host *real = t->real;
	const size_t n = json_array_size(real->journal);
	int64_t total_ns = 0;

	if (sim_host_damaged(real) & DB_LOCKED)
		return "the database is locked";
	t->calls_from_ns = calm_since(real);
	if (t->calls_from_ns < 0)
		return "the configuration has changed during a call";
	for (uint8_t node = 1; node <= DB_NODES_MAX; node++)
		if (sim_host_replica(real, node).state != SIM_REPLICA_CURRENT &&
		    sim_host_nodes_connected(real, node, node))
			return "a node uses its own copy of the database";
	for (size_t i = 0; i < real->programs_n; i++)
		if (real->programs[i].app == SDL_APP_CALLMANAGER &&
		    real->programs[i].state != SIM_DOWN &&
		    real->programs[i].started_ns < real->parameters_changed_ns)
			return "a parameter has changed since the CallManagers started";
	for (size_t i = 0; i <= n && n < SIM_JOURNAL_MAX; i++)
		total_ns += pause_ns(real, i, sim_host_now(real));
	return n >= SIM_JOURNAL_MAX ||
			       total_ns / SECOND_NS * (int64_t)real->options.topology->devices_n >
				       DEVICE_S_MAX
		       ? "the history of this cluster is too long to simulate"
		       : NULL;
}

json_t *sim_twin_ask(struct sim_host *real, sim_twin_job *job, void *arg, size_t size,
		     struct sim_error *err)
{
	struct twin t = { .real = real, .job = job, .arg = arg };
	json_t *answer, *result;
	const char *against;

	/* A program may just have been stopped or killed from outside. */
	host_child_look_for_stops(real);
	sim_host_until(real, NULL, NULL, 0);
	effects_of(real, false);
	against = objection(&t);
	if (against || db_copy_to_memory(&t.db, real->options.db, NULL)) {
		sim_fail(err, SIM_UNKNOWN, "%s", against ? against : "the database cannot be read");
		return NULL;
	}
	answer = sim_host_in_copy(real, live, &t, size, err);
	db_close(&t.db);
	result = json_incref(json_object_get(answer, "result"));
	if (answer && !result)
		sim_fail(err, SIM_UNKNOWN, "%s", sim_json_string(answer, "no"));
	json_decref(answer);
	return result;
}
