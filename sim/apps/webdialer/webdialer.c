/*
 * webdialer - a service of a node: users of IP phones make and end calls from web pages and desktop
 * programs (APP-06).
 *
 * It has one provider, as a user who may control all devices; whom it serves, and from which phone, the
 * directory of the cluster's users says (directory.c).
 */
#include "sim/apps/webdialer/webdialer.h"

#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

#include "common/base/checked.h"
#include "common/base/cti_error.h"
#include "common/base/e164.h"
#include "common/base/hash.h"
#include "sim/base/blank.h"
#include "sim/apps/webdialer/directory.h"

static const struct {
	const char *verb;
	enum wd_wish wish;
} wishes[] = {
	{ "make_call", WD_MAKE_CALL },
	{ "end_call", WD_END_CALL },
	{ "profile", WD_PROFILE }, /* logs him in, too */
};

static const char *const sentences[] = {
#define RESULT(number, name, text) [number] = text,
#include "sim/apps/webdialer/result.def"
#undef RESULT
};

/* ---- answers --------------------------------------------------------------------------- */

static void forget_password(struct wd_request *r)
{
	if (r->password)
		explicit_bzero(r->password, strlen(r->password));
	free(r->password);
	r->password = NULL;
}

/* Sends it, and ends the request. */
static void tell(struct cti *cti, struct wd_request *r, WebdialerAnswer *m)
{
	struct webdialer *wd = wd_of(cti);

	m->verb = (char *)(uintptr_t)wishes[r->wish].verb;
	m->user = r->user;
	m->has_desk = r->desk != 0;
	m->desk = r->desk;
	sdl_send(cti_process(cti), sdl_self(cti_process(cti)), SIG_WebdialerAnswer, m);
	cti_timer_stop(cti, r->number);
	HASH_DEL(wd->requests, r);
	wd_phone_leave(cti, r);
	forget_password(r);
	free(r);
}

void wd_answer(struct cti *cti, struct wd_request *r, enum wd_result result, const char *format,
	       ...)
{
	WebdialerAnswer m = WEBDIALER_ANSWER__INIT;
	char text[400];
	va_list ap;

	va_start(ap, format);
	if (format)
		vsnprintf(text, sizeof(text), format, ap);
	else
		snprintf(text, sizeof(text), "%s", sentences[result]);
	va_end(ap);
	m.code = result;
	m.text = text;
	tell(cti, r, &m);
}

/* ---- who is it, and may he? ------------------------------------------------------------- */

static struct throttle_limits limits_of(const struct cti *cti)
{
	const struct param_set *p = sdl_params(cti_process(cti));

	return (struct throttle_limits){ .failed_max = param_value(p, PARAM_FAILED_LOGINS_MAX),
					 .window_ns = param_ns(p, PARAM_FAILED_LOGIN_TIMER) };
}

static int64_t now_ns(const struct cti *cti)
{
	return cti_now_ms(cti) * 1000000;
}

static struct sdl_pid attempt_of(uint32_t number)
{
	return (struct sdl_pid){ .app = SDL_APP_CTI, .inst = number };
}

static void ask_directory(struct cti *cti, struct wd_request *r)
{
	WebdialerQuery q = WEBDIALER_QUERY__INIT;

	q.request = r->number;
	q.user = r->user;
	q.party = strcmp(r->party, r->user) != 0 ? r->party : NULL;
	q.password = sdl_mutant(cti_process(cti), MUTANT_ANY_PASSWORD_DIALS) ? NULL : r->password;
	sdl_send(cti_process(cti), sdl_local(cti_process(cti), WD_USERS), SIG_WebdialerQuery, &q);
	forget_password(r);
}

static void go_on(struct cti *cti, struct wd_request *r, enum throttle_verdict verdict)
{
	if (verdict == THROTTLE_PROCEED)
		ask_directory(cti, r);
	else if (verdict == THROTTLE_REFUSE)
		wd_answer(cti, r, WD_AUTHENTICATION,
			  "Too many wrong passwords; please try again in a minute.");
}

/* Everybody is at an address of his own: browsers of this machine have one and the same, and who guesses
 * there is not to keep the others out. */
static void log_in(struct cti *cti, struct wd_request *r)
{
	const struct throttle_limits limits = limits_of(cti);
	const struct throttle_attempt attempt = { .who = attempt_of(r->number),
						  .ip = (uint32_t)hash64_text(0, r->user),
						  .user = r->user };

	throttle_forget(&wd_of(cti)->throttle, now_ns(cti));
	go_on(cti, r, throttle_ask(&wd_of(cti)->throttle, &attempt, &limits, now_ns(cti)));
}

static struct wd_request *request_of(const struct webdialer *wd, uint32_t number)
{
	struct wd_request *r;

	HASH_FIND_INT(wd->requests, &number, r);
	return r;
}

/* Those who had to wait for the outcome of others may go on. */
static void logged_in(struct cti *cti, uint32_t number, uint32_t code)
{
	const struct throttle_limits limits = limits_of(cti);
	struct webdialer *wd = wd_of(cti);
	struct throttle_attempt next;
	enum throttle_verdict verdict;

	throttle_over(&wd->throttle, attempt_of(number),
		      code == WD_AUTHENTICATION ? THROTTLE_WRONG
		      : code == WD_DIRECTORY	? THROTTLE_UNKNOWN
						: THROTTLE_RIGHT,
		      &limits, now_ns(cti));
	while (throttle_next(&wd->throttle, &limits, now_ns(cti), &next, &verdict)) {
		struct wd_request *r = request_of(wd, next.who.inst);

		if (r)
			go_on(cti, r, verdict);
		else
			throttle_over(&wd->throttle, next.who, THROTTLE_UNKNOWN, &limits,
				      now_ns(cti));
	}
}

/* ---- which phone ------------------------------------------------------------------------- */

/* The index of the line with that number and, unless that is "", in that partition; or -1. Without a
 * partition, a line that has none is preferred. */
static int find_line(const WebdialerPhone *p, const char *dn, const char *partition)
{
	int found = -1;

	for (size_t i = 0; dn && i < p->n_lines; i++) {
		if (strcmp(e164_plain(p->lines[i]), e164_plain(dn)) != 0)
			continue;
		if (!strcasecmp(wd_partition(p, i), partition))
			return (int)i;
		if (!*partition && found < 0)
			found = (int)i;
	}
	return found;
}

static bool has_line(const WebdialerPhone *p, const char *dn)
{
	return find_line(p, dn, "") >= 0;
}

/* The one that he names, or that has a call of his to end, or his primary line, or the first. */
static const WebdialerPhone *phone_for(const struct webdialer *wd, const struct wd_request *r,
				       const char *dn, const WebdialerRecord *record)
{
	const WebdialerPhone *found = NULL;

	for (size_t i = record->n_phones; i-- > 0;) {
		const WebdialerPhone *p = record->phones[i];

		if (*r->device ? !strcasecmp(r->device, p->name)
			       : !*dn || find_line(p, dn, r->partition) >= 0)
			found = found && !*r->device && has_line(found, record->primary_line) &&
						!has_line(p, record->primary_line)
					? found
					: p;
	}
	for (size_t i = 0; r->wish == WD_END_CALL && !*r->device && i < record->n_phones; i++)
		if (wd_phone_calls(wd, record->phones[i]->name))
			found = record->phones[i];
	return found;
}

/* The position, from 1, that the request's number may stand for; or 0. */
static int position_of(const struct wd_request *r)
{
	const size_t digits = strspn(r->dn, "0123456789");

	if (!r->dn_or_position || *r->partition || r->dn[digits] || digits > 2 || r->dn[0] == '0')
		return 0;
	return (int)strtol(r->dn, NULL, 10);
}

/* The index of the line that the request means, or -1. */
static int line_for(const WebdialerPhone *p, const struct wd_request *r, const char *primary)
{
	int line = *r->dn ? find_line(p, r->dn, r->partition) : find_line(p, primary, "");

	if (line < 0)
		line = *r->dn ? position_of(r) - 1 : 0;
	return line < (int)p->n_lines ? line : -1;
}

static void use_phone(struct cti *cti, struct wd_request *r, const WebdialerRecord *record)
{
	const WebdialerPhone *p = phone_for(wd_of(cti), r, r->dn, record);
	int line;

	if (!p && position_of(r))
		p = phone_for(wd_of(cti), r, "", record);
	line = p ? line_for(p, r, record->primary_line) : -1;
	if (!record->n_phones || (p && !p->n_lines)) {
		wd_answer(cti, r, WD_NO_DEVICE, "No phone is configured for %s.", r->party);
	} else if (line < 0) {
		wd_answer(cti, r, WD_NO_DEVICE, "%s has no phone %s%s%s%s%s.", r->party, r->device,
			  *r->dn ? " with line " : "", r->dn, *r->partition ? " in partition " : "",
			  r->partition);
	} else {
		snprintf(r->device, sizeof(r->device), "%s", p->name);
		snprintf(r->dn, sizeof(r->dn), "%s", e164_plain(p->lines[line]));
		snprintf(r->partition, sizeof(r->partition), "%s", wd_partition(p, (size_t)line));
		wd_phone_ask(cti, r);
	}
}

static void on_record(struct cti *cti, const WebdialerRecord *record)
{
	struct wd_request *r = request_of(wd_of(cti), record->request);
	WebdialerAnswer m = WEBDIALER_ANSWER__INIT;

	logged_in(cti, record->request, record->code);
	if (!r)
		return;
	if (record->code) {
		wd_answer(cti, r, (enum wd_result)record->code, NULL);
	} else if (r->wish == WD_PROFILE) {
		m.text = (char *)(uintptr_t)sentences[WD_SUCCESS];
		m.phones = record->phones;
		m.n_phones = record->n_phones;
		m.primary_line = record->primary_line;
		tell(cti, r, &m);
	} else if (!wd_of(cti)->provider) {
		wd_answer(cti, r, WD_UNAVAILABLE, NULL);
	} else {
		use_phone(cti, r, record);
	}
}

/* ---- wishes ------------------------------------------------------------------------------- */

/* "(555) 12-34" is 5551234. False: it is no number. */
static bool read_number(char to[CTI_DN_MAX + 1], const char *from)
{
	size_t n = 0;

	for (; from && *from; from++) {
		from += sim_blank_span(from);
		if (!*from)
			break;
		if (strchr("-./()", *from))
			continue;
		if (!strchr("0123456789*#+", *from) || n == CTI_DN_MAX)
			return false;
		to[n++] = *from;
	}
	to[n] = '\0';
	return n > 0;
}

static bool fits(const char *text, size_t max)
{
	return !text || strlen(text) <= max;
}

static bool too_many(const struct cti *cti)
{
	int64_t calls = 0;

	for (const struct wd_request *r = wd_of(cti)->requests; r; r = r->hh.next)
		calls += r->wish == WD_MAKE_CALL;
	return !sdl_mutant(cti_process(cti), MUTANT_DIALER_NEVER_BUSY) &&
	       calls > param_value(sdl_params(cti_process(cti)), PARAM_WEBDIALER_CALLS_MAX);
}

static struct wd_request *add_request(struct cti *cti, const AppCommand *m, enum wd_wish wish)
{
	struct webdialer *wd = wd_of(cti);
	struct wd_request *r = checked_calloc(1, sizeof(*r));

	r->number = ++wd->last_number;
	r->wish = wish;
	r->desk = m->desk;
	snprintf(r->user, sizeof(r->user), "%s", m->user ? m->user : "");
	snprintf(r->party, sizeof(r->party), "%s",
		 m->party && *m->party ? m->party
		 : m->user	       ? m->user
				       : "");
	snprintf(r->partition, sizeof(r->partition), "%s", m->partition ? m->partition : "");
	r->dn_or_position = m->dn_or_position;
	snprintf(r->device, sizeof(r->device), "%s", m->device ? m->device : "");
	snprintf(r->dn, sizeof(r->dn), "%s", m->dn ? e164_plain(m->dn) : "");
	r->password = m->password ? strdup(m->password) : NULL;
	if (m->password && !r->password)
		abort();
	HASH_ADD_INT(wd->requests, number, r);
	cti_timer_start(cti, r->number, WD_ANSWER_MS);
	return r;
}

static uint32_t command(struct cti *cti, const AppCommand *m)
{
	struct wd_request *r;
	size_t w = 0;

	while (w < sizeof(wishes) / sizeof(wishes[0]) && strcmp(wishes[w].verb, m->verb) != 0)
		w++;
	if (w == sizeof(wishes) / sizeof(wishes[0]))
		return CTIERR_OPERATION_NOT_ALLOWED;
	r = add_request(cti, m, wishes[w].wish);
	if (!*r->user || !fits(m->user, WD_USER_MAX) || !fits(m->device, CTI_DEVICE_MAX) ||
	    !fits(m->dn, CTI_DN_MAX) || !fits(m->password, WD_PASSWORD_MAX) ||
	    !fits(m->party, WD_USER_MAX) || !fits(m->partition, CTI_DN_MAX))
		wd_answer(cti, r, WD_NO_DEVICE, "A name is missing or too long.");
	else if (r->wish == WD_MAKE_CALL &&
		 !read_number(r->destination, e164_plain(m->destination)))
		wd_answer(cti, r, WD_UNREACHABLE,
			  "That is no number to call: digits, * # and + are.");
	else if (r->wish != WD_PROFILE && !wd_of(cti)->provider)
		wd_answer(cti, r, WD_UNAVAILABLE, NULL);
	else if (r->wish == WD_MAKE_CALL && too_many(cti))
		wd_answer(cti, r, WD_OVERLOADED, NULL);
	else if (r->password)
		log_in(cti, r);
	else
		ask_directory(cti, r);
	return CTIERR_SUCCESS;
}

/* ---- its kind ----------------------------------------------------------------------------- */

static void on_other(struct cti *cti, const struct sdl_signal *sig)
{
	struct webdialer *wd = wd_of(cti);

	if (sig->number == SIG_WebdialerRecord)
		on_record(cti, sig->msg);
	else if (sig->number == SIG_WebdialerAnswer && wd->answered)
		wd->answered(wd->desk, sig->msg);
}

static void on_timer(struct cti *cti, const struct cti_event *e)
{
	struct wd_request *r = request_of(wd_of(cti), e->timer);

	if (r && r->out_of_order)
		wd_answer_unreachable(cti, r, false);
	else if (r && r->lost)
		wd_answer(cti, r, WD_UNAVAILABLE,
			  "It is not known whether %s is being called: please look at %s.",
			  r->destination, r->device);
	else if (r && r->call && r->wish == WD_MAKE_CALL)
		wd_answer(cti, r, WD_SUCCESS, "%s is being called.", r->destination);
	else if (r && r->phone && !r->seq)
		wd_answer(cti, r, WD_UNAVAILABLE,
			  "%s is not in service now. If a call goes on there, hang up at the "
			  "phone; then try again.",
			  r->device);
	else if (r)
		wd_answer(cti, r, WD_UNAVAILABLE, NULL);
}

/* Who waits for something of the CTIManager that is lost is told at once; but his call may have been made. */
static void out_of_service(struct cti *cti, bool closed)
{
	struct wd_request *r, *next;

	wd_of(cti)->provider = 0;
	HASH_ITER (hh, wd_of(cti)->requests, r, next)
		if (r->phone && r->seq && r->wish == WD_MAKE_CALL && !closed) {
			r->lost = true;
			cti_timer_start(cti, r->number, WD_ANSWER_MS);
		} else if (r->phone) {
			wd_answer(cti, r, WD_UNAVAILABLE, NULL);
		}
}

static void on_event(struct cti *cti, const struct cti_event *e)
{
	struct webdialer *wd = wd_of(cti);

	if (e->kind == CTI_PROVIDER_IN_SERVICE)
		wd->provider = e->provider;
	if (e->kind == CTI_PROVIDER_OUT_OF_SERVICE || e->kind == CTI_PROVIDER_CLOSED)
		out_of_service(cti, e->kind == CTI_PROVIDER_CLOSED);
	if (e->kind == CTI_PROVIDER_CLOSED)
		wd_phones_free(wd);
	wd_phone_event(cti, e);
}

static void end(void *data)
{
	struct webdialer *wd = data;
	struct wd_request *r, *next;

	HASH_ITER (hh, wd->requests, r, next) {
		HASH_DEL(wd->requests, r);
		forget_password(r);
		free(r);
	}
	wd_phones_free(wd);
	throttle_free(&wd->throttle);
	if (wd->close)
		wd->close(wd->desk);
}

static const char *left(const void *data)
{
	const struct webdialer *wd = data;

	return wd->requests ? "a request" : wd->phones ? "a phone open" : NULL;
}

static const struct sdl_type *const types[] = { &wd_directory, NULL };
static const struct cti_app callbacks = { .on_event = on_event, .on_timer = on_timer };

extern const struct sim_app_kind sim_webdialer;
const struct sim_app_kind sim_webdialer = {
	.name = "webdialer",
	.summary = "Let users make and end calls on their phones from a web page or through SOAP.\v"
		   "Users need " SIM_APP_SUPPORTED_PHONES,
	.phones = "Calls are made from SCCP phones, and from SIP phones of the models 7911, 7941, "
		  "7961, "
		  "7970 and 7971.",
	.callbacks = &callbacks,
	.data_size = sizeof(struct webdialer),
	.end = end,
	.left = left,
	.command = command,
	.types = types,
	.other = on_other,
	.of_node = true,
	.page = "/webdialer/",
};
