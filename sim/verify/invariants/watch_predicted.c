/* Compares what happens to probe calls and registrations with what the `predicted` command says.
 *
 * From the first such command on, each event of interest is kept as a string. Times count
 * from the first leg that is created after a complete comparison. */
#include <fnmatch.h>
#include <stdarg.h>
#include <string.h>

#include "callmanager/base/process.h"
#include "common/log/alarm.h"
#include "sdl/socket.h"
#include "sdl/view/fields.h"
#include "sdl/view/text.h"
#include "sim/verify/invariants/proof.h"
#include "sim/verify/invariants/watch_private.h"

enum { EVENT_SIZE = 300, EVENTS_MAX = 500 }; /* further events are ignored */

struct strings {
	char all[EVENTS_MAX][EVENT_SIZE];
	size_t n;
};

struct watch_predicted {
	struct strings events, always, watched;
	bool only_watched;
	int64_t began_ns;
	unsigned attempts;
};

__attribute__((format(printf, 2, 3))) static void add(struct strings *s, const char *format, ...)
{
	va_list ap;

	va_start(ap, format);
	if (s->n < EVENTS_MAX)
		vsnprintf(s->all[s->n++], EVENT_SIZE, format, ap);
	va_end(ap);
}

/* Removes the first event that matches, or all of them. Returns whether there was one. */
static bool take(struct strings *events, const char *pattern, bool all)
{
	const size_t before = events->n;

	events->n = 0;
	for (size_t i = 0; i < before; i++)
		if ((!all && events->n < i) || fnmatch(pattern, events->all[i], 0) != 0)
			memmove(events->all[events->n++], events->all[i], EVENT_SIZE);
	return events->n < before;
}

static void judge(struct watch *w, enum watch_rule rule, const char *item)
{
	struct watch_predicted *p = w->predicted;
	const bool last = !strcmp(item, "nothing else");
	bool ok = true;

	if (!strncmp(item, "always ", 7))
		add(&p->always, "%s", item + 7);
	else if (!strcmp(item, "watch only"))
		p->only_watched = true;
	else if (!strcmp(item, "watch nothing"))
		p->watched.n = 0;
	else if (!strncmp(item, "watch ", 6))
		add(&p->watched, "%s", item + 6);
	else if (!strncmp(item, "saw ", 4))
		add(&p->events, "%s", item + 4);
	else if (!strcmp(item, "clock"))
		p->began_ns = w->now_ns;
	else if (!strcmp(item, "run"))
		p->began_ns = p->began_ns ? p->began_ns : w->now_ns;
	else if (!strncmp(item, "maybe ", 6))
		take(&p->events, item + 6, true);
	else if (!last)
		ok = take(&p->events, item, false);
	for (size_t i = 0; i < p->always.n && (last || !ok); i++)
		take(&p->events, p->always.all[i], true);
	watch_check(w, rule, ok && !(last && p->events.n), "predicted '%s', but saw '%s'", item,
		    p->events.n ? p->events.all[0] : "nothing");
	if (last)
		p->began_ns = p->attempts = 0;
}

static void on_note(struct watch *w, const struct sim_fault *f)
{
	char text[SIM_NOTE_SIZE], *rest = text;
	enum watch_rule rule = 0;

	if (f->kind != FAULT_PREDICTED)
		return;
	if (!fnmatch("* " PROOF_FAULTS_STAY, f->a, 0)) {
		w->faults_stay_ns = w->now_ns;
		return;
	}
	if (!fnmatch("* " FRESH_ITEM, f->a, 0)) {
		w->fresh = true;
		return;
	}
	snprintf(text, sizeof(text), "%s", f->a);
	if (!w->predicted)
		w->predicted = checked_calloc(1, sizeof(*w->predicted));
	for (const char *name = strsep(&rest, " "); rule + 1 < WATCH_RULES; rule++)
		if (!strcmp(watch_rule_def(rule)->name, name))
			break;
	while (rest)
		judge(w, rule, strsep(&rest, "|"));
}

/* ---- events --------------------------------------------------------------------------------- */

/* Rounded to 100 ms, which hides the time that signals take. */
static long ms_since(const struct watch *w, int64_t ns)
{
	return ns ? (long)((w->now_ns - ns + 50000000) / 100000000 * 100) : 0;
}

static void on_alarm(struct watch *w, const struct sdl_record_entry *e)
{
	char line[ALARM_LINE_MAX], values[EVENT_SIZE] = "";
	struct sdl_text text = sdl_text_in(values, sizeof(values));
	const struct sim_device *d;
	struct alarm_line a;

	snprintf(line, sizeof(line), "%.*s", (int)e->payload_len, (const char *)e->payload);
	if (alarm_parse(&a, line) < 0)
		return;
	for (const struct alarm_param *p = a.params; p < a.params + a.params_n; p++)
		if (strstr(p->name, "Name") || strstr(p->name, "Peers") ||
		    strstr(p->name, "Reason"))
			sdl_text_put(&text, " %s", p->value);
	d = sim_topology_device(w->topology, a.params[0].value);
	if (d ? d->outside : strstr(a.name, "SIP") || strstr(a.name, "Exhausted"))
		add(&w->predicted->events, "ccm%u %s%s", e->node, a.name, values);
}

static void on_request(struct watch *w, const struct sdl_record_entry *e, const SipWireStart *start)
{
	struct watch_predicted *p = w->predicted;
	const WireMessage *m = start->message;
	const WireAddress *by = m->n_diversion ? m->diversion[0] : NULL;
	char to[SDL_ADDRESS_SIZE];

	add(&p->events, "%u. ccm%u INVITE %s %s at %ld ms: %s to %s, %u hops, via %s %s",
	    ++p->attempts, e->node, sdl_address_text(sdl_flow_of(start->flow).remote, to),
	    start->flow->tcp ? "TCP" : "UDP", ms_since(w, p->began_ns), start->invite->from,
	    start->invite->to, m->has_max_forwards ? m->max_forwards : 70,
	    by ? by->uri->user : "nobody", by && by->n_param ? by->param[0] : "");
}

static void on_response(struct strings *events, uint8_t node, const WireMessage *m)
{
	add(events, "ccm%u responds %u: expires %u, contact %u, minimum %u", node, m->status,
	    m->expires_s, m->n_contact ? m->contact[0]->expires_s : 0, m->min_expires_s);
}

static void on_call(struct watch *w, const CcCallInd *ind)
{
	struct watch_predicted *p = w->predicted;
	const CtiCallNotify *c = ind->call;

	if (ind->kind != CALL_IND_KIND__CALL_STATE)
		return;
	if (c->state == CTI_CALL_STATE__ACCEPTED)
		add(&p->events, "%s rings at %ld ms: %s to %s", c->dn, ms_since(w, p->began_ns),
		    c->calling, c->original_called);
	else if (c->state == CTI_CALL_STATE__RINGBACK)
		add(&p->events, "%s hears ringback", c->calling);
	else if (c->state == CTI_CALL_STATE__CONNECTED)
		add(&p->events, "%s talks to %s", c->calling, c->called);
	else if (c->state >= CTI_CALL_STATE__BUSY && c->cause != CAUSE_CALL_NORMALCALLCLEARING)
		add(&p->events, "%s fails with cause %u", c->calling, c->cause);
}

static void on_signal(struct watch *w, const struct sdl_record_entry *e)
{
	struct watch_predicted *p = w->predicted;
	const bool registrar = e->from.type == CM_SIP_REGISTRAR || e->from.type == CM_SIP_BINDING;
	ProtobufCMessage *m = sdl_fields_unpack(e->number, e->payload, e->payload_len);

	if (!m)
		return;
	if (e->number == SIG_SipWireStart && e->from.type == CM_SIP_CDPC)
		on_request(w, e, (const SipWireStart *)m);
	else if (e->number == SIG_SipWireRespond && registrar)
		on_response(&p->events, e->node, ((const SipWireRespond *)m)->message);
	else if (e->number == SIG_CcCallInd && e->to.type == CM_STATION_D)
		on_call(w, (const CcCallInd *)m);
	else if (e->number == SIG_CcSetupReq && e->to.type == CM_GATEWAY_CDPC)
		add(&p->events, "%u. ccm%u gateway at %ld ms: %s to %s", ++p->attempts, e->node,
		    ms_since(w, p->began_ns), ((const CcSetup *)m)->calling,
		    ((const CcSetup *)m)->called);
	else if (e->number == SIG_SipRinging && e->to.type == CM_SIP_STATION_D)
		add(&p->events, "ccm%u rings an outside phone", e->node);
	sdl_fields_free(&m);
}

/* The event of a "watch SIGNAL FIELD..." item. */
static void on_watched_signal(struct watch *w, const struct sdl_record_entry *e, const char *who,
			      char *fields)
{
	ProtobufCMessage *m = sdl_fields_unpack(e->number, e->payload, e->payload_len);
	char values[EVENT_SIZE] = "", value[SDL_FIELD_TEXT_MAX];
	struct sdl_text text = sdl_text_in(values, sizeof(values));

	while (m && fields)
		sdl_text_put(&text, " %s",
			     sdl_field_text(m, strsep(&fields, " "), value, sizeof(value)) < 0
				     ? "-"
				     : value);
	add(&w->predicted->events, "%s %s at %ld ms:%s", who, signal_def(e->number)->name,
	    ms_since(w, w->predicted->began_ns), values);
	sdl_fields_free(&m);
}

/* The event of a "watch ALARM PARAMETER..." item. */
static void on_watched_alarm(struct watch *w, const struct alarm_line *a, const char *who,
			     char *params)
{
	char values[EVENT_SIZE] = "";
	struct sdl_text text = sdl_text_in(values, sizeof(values));

	while (params) {
		const char *value = alarm_value(a, strsep(&params, " "));

		sdl_text_put(&text, " %s", value ? value : "-");
	}
	add(&w->predicted->events, "%s %s at %ld ms:%s", who, a->name,
	    ms_since(w, w->predicted->began_ns), values);
}

/* `rest` follows the name in a "watch" item, and may begin with "@PROCESS". */
static bool is_receiver(struct watch *w, const struct sdl_record_entry *e, const char *rest)
{
	const struct sdl_type *type = *rest == '@' ? watch_type_of(w, e) : NULL;
	const size_t n = strcspn(rest, " ");

	return type ? strlen(type->name) == n - 1 && !strncmp(rest + 1, type->name, n - 1) : !n;
}

static void on_watched(struct watch *w, const struct sdl_record_entry *e)
{
	const struct strings *watched = &w->predicted->watched;
	const struct sim_program *p = sim_host_program_at(w->host, e->node, e->app);
	char line[ALARM_LINE_MAX], item[EVENT_SIZE];
	struct alarm_line a;
	const char *name;
	size_t n;

	if (e->kind == SDL_REC_ALARM) {
		snprintf(line, sizeof(line), "%.*s", (int)e->payload_len, (const char *)e->payload);
		if (alarm_parse(&a, line) < 0)
			return;
		name = a.name;
	} else if (e->kind == SDL_REC_SIGNAL || e->kind == SDL_REC_IN) {
		name = signal_def(e->number)->name;
	} else {
		return;
	}
	n = strlen(name);
	for (size_t i = 0; p && i < watched->n; i++) {
		const char *spec = watched->all[i];
		char *rest = item;

		if (*spec != *name || strncmp(spec, name, n) != 0 || !is_receiver(w, e, spec + n))
			continue;
		snprintf(item, sizeof(item), "%s", spec);
		strsep(&rest, " ");
		if (e->kind == SDL_REC_ALARM)
			on_watched_alarm(w, &a, p->name, rest);
		else
			on_watched_signal(w, e, p->name, rest);
	}
}

/* The events of a "watch note PATTERN" item. The start of a program is the note "PROGRAM runs". */
static void on_watched_note(struct watch *w, const struct sdl_record_entry *e)
{
	struct watch_predicted *p = w->predicted;
	char text[EVENT_SIZE];

	if (e->kind == SDL_REC_START)
		snprintf(text, sizeof(text), "note %s runs",
			 sim_host_program_at(w->host, e->node, e->app)->name);
	else
		snprintf(text, sizeof(text), "note %.*s", (int)e->payload_len, (char *)e->payload);
	for (size_t i = 0; i < p->watched.n; i++)
		if (fnmatch(p->watched.all[i], text, 0) == 0)
			add(&p->events, "%s at %ld ms", text + 5, ms_since(w, p->began_ns));
}

void watch_predicted_entry(struct watch *w, const struct sdl_record_entry *e)
{
	if (e->kind == SDL_REC_FAULT)
		on_note(w, &w->fault);
	if (!w->predicted)
		return;
	if (e->kind == SDL_REC_FAULT || e->kind == SDL_REC_START)
		on_watched_note(w, e);
	else if (w->predicted->watched.n)
		on_watched(w, e);
	if (w->predicted->only_watched || e->app != SDL_APP_CALLMANAGER || e->node > SDL_NODES_MAX)
		return;
	if (e->kind == SDL_REC_CREATED && e->to.type == CM_LINE_CDPC && !w->predicted->began_ns)
		w->predicted->began_ns = w->now_ns;
	else if (e->kind == SDL_REC_ALARM)
		on_alarm(w, e);
	else if (e->kind == SDL_REC_SIGNAL || e->kind == SDL_REC_IN)
		on_signal(w, e);
}
