/* Describes what the application has done with a call, and compares that with its normal work. */
#include "sim/script/drill/probe.h"

#include <string.h>

#include "sdl/view/text.h"

#define ALTERNATIVES_SHOWN 4
/* Whether these are needed depends on the state in which the application finds a call. */
#define UNCOUNTED (PROBE_ACCEPT | PROBE_MEDIA)

/* In the order of enum probe_action. */
static const char *const action_names[] = { "accept",	  "reject", "redirect", "answer",
					    "media",	  "dtmf",   "hold",	"consult",
					    "conference", "park",   "transfer", "hangup",
					    "retrieve",	  "call",   "data",	NULL };

const char *probe_actions_text(unsigned actions, char text[PROBE_TEXT_SIZE])
{
	struct sdl_text out = sdl_text_in(text, PROBE_TEXT_SIZE);

	text[0] = '\0';
	for (unsigned i = 0; action_names[i]; i++)
		if (actions & 1U << i)
			sdl_text_put(&out, "%s%s", *text ? ", " : "", action_names[i]);
	return text;
}

/* ---- one call ------------------------------------------------------------------------ */

/* Whether an earlier request of the same kind on the same line has succeeded. */
static bool has_precedent(const struct probe_call *call, const struct probe_act *act)
{
	for (const struct probe_act *a = call->acts; a < act; a++)
		if (a->done && a->action == act->action && a->line == act->line)
			return true;
	return false;
}

static bool is_repeat(const struct probe_call *call, const struct probe_act *act)
{
	return (!act->done || act->action & (PROBE_ACCEPT | PROBE_ANSWER)) &&
	       !(act->action & (PROBE_EXTRAS | PROBE_MEDIA)) && has_precedent(call, act);
}

unsigned probe_repeats(const struct probe_call *call)
{
	unsigned repeats = 0, media = 0;

	for (const struct probe_act *act = call->acts; act < call->acts + call->acts_n; act++) {
		/* Digits that are not compared can still be seen to be doubled. */
		repeats += is_repeat(call, act) || (act > call->acts && act->action == PROBE_DTMF &&
						    act[-1].action == PROBE_DTMF &&
						    !strcmp(act->argument, act[-1].argument));
		media += act->action == PROBE_MEDIA;
	}
	return repeats + (media > call->channels ? media - call->channels : 0);
}

static void add_step(struct probe_outline *o, unsigned action, const char *name,
		     const char *argument)
{
	if (!*argument || o->steps_n == PROBE_STEPS_MAX)
		return;
	o->steps[o->steps_n].action = action;
	snprintf(o->steps[o->steps_n++].text, PROBE_TEXT_SIZE, "%s %.120s", name, argument);
}

void probe_outline(const struct probe *p, const struct probe_call *call, struct probe_outline *o)
{
	struct sdl_text form = sdl_text_in(o->form, sizeof(o->form));
	struct sdl_text text = sdl_text_in(o->text, sizeof(o->text));
	unsigned counted = (call->done & ~(unsigned)UNCOUNTED) | p->work->extras;

	o->steps_n = 0;
	*o->form = *o->text = '\0';
	for (unsigned i = 0; action_names[i]; i++) {
		char digits[PROBE_TEXT_SIZE] = "";
		struct sdl_text all = sdl_text_in(digits, sizeof(digits));

		for (const struct probe_act *a = call->acts; a < call->acts + call->acts_n; a++) {
			if (a->action != (counted & 1U << i) || !a->done || is_repeat(call, a))
				continue;
			if (a->action == PROBE_DTMF) {
				sdl_text_put(&all, "%s", a->argument);
				continue;
			}
			sdl_text_put(&form, "%s%s", *o->form ? ", " : "", action_names[i]);
			sdl_text_put(&text, "%s%s%s%s", *o->text ? ", " : "", action_names[i],
				     *a->argument ? " " : "", a->argument);
			add_step(o, a->action, action_names[i], a->argument);
		}
		if (*digits) {
			sdl_text_put(&form, "%sdtmf", *o->form ? ", " : "");
			sdl_text_put(&text, "%sdtmf %s", *o->text ? ", " : "", digits);
			add_step(o, PROBE_DTMF, "dtmf", digits);
		}
	}
}

/* ---- steps --------------------------------------------------------------------------- */

const char *probe_argument(const struct probe_step *step)
{
	return strchr(step->text, ' ') + 1;
}

const char *probe_own_step(const struct probe *p, const struct probe_step *step,
			   char text[PROBE_TEXT_SIZE])
{
	static const char *const kinds[] = {
		[SIM_PHONE] = "PHONE", [SIM_PORT] = "PORT", [SIM_ROUTE_POINT] = "ROUTE-POINT"
	};
	const char *number = probe_argument(step);

	for (const struct probe_line *line = p->view.lines; line; line = line->hh.next)
		if (step->action != PROBE_DTMF && line->open &&
		    !strcmp(probe_line_number(line), number)) {
			snprintf(text, PROBE_TEXT_SIZE, "%.*s%s", (int)(number - step->text),
				 step->text, kinds[line->device->kind]);
			return text;
		}
	return NULL;
}

const char *probe_any_step(unsigned action, size_t length, char text[PROBE_TEXT_SIZE])
{
	size_t n = strlen(probe_actions_text(action, text));

	if (action == PROBE_DTMF)
		snprintf(text + n, PROBE_TEXT_SIZE - n, " ANY-%zu", length);
	else
		snprintf(text + n, PROBE_TEXT_SIZE - n, " ANY");
	return text;
}

static bool has_step(const struct probe *p, const json_t *set, const struct probe_step *step)
{
	char text[PROBE_TEXT_SIZE];

	return json_object_get(set, step->text) ||
	       json_object_get(set,
			       probe_any_step(step->action, strlen(probe_argument(step)), text)) ||
	       (probe_own_step(p, step, text) && json_object_get(set, text));
}

const struct probe_step *probe_wrong_step(const struct probe *p, const struct probe_outline *o,
					  bool busy)
{
	const struct probe_work *w = p->work;

	for (const struct probe_step *step = o->steps; step < o->steps + o->steps_n; step++)
		if (json_object_size(w->forms) && !has_step(p, w->steps, step) &&
		    !(busy && has_step(p, w->overflow, step)))
			return step;
	return NULL;
}

/* ---- verdicts ------------------------------------------------------------------------ */

bool probe_is_handled(const struct probe *p, const struct probe_call *call)
{
	return call->offered_ns && !(p->work->actions & ~call->done);
}

bool probe_is_normal(const struct probe *p, const struct probe_call *call, bool busy)
{
	struct probe_outline o;

	if (!probe_is_handled(p, call))
		return false;
	probe_outline(p, call, &o);
	return !json_object_size(p->work->forms) ||
	       (json_object_get(p->work->forms, o.form) && !probe_wrong_step(p, &o, busy));
}

bool probe_is_usual(const struct probe *p, unsigned action)
{
	json_t *forms = p->work->forms;
	char name[PROBE_TEXT_SIZE];

	probe_actions_text(action, name);
	for (void *at = json_object_iter(forms); at; at = json_object_iter_next(forms, at))
		if (strstr(json_object_iter_key(at), name))
			return true;
	return p->work->actions & action;
}

/* The members of the set that begin like that, as "a or b". */
static void list_alternatives(json_t *set, const char *prefix, size_t length, struct sdl_text *out)
{
	size_t n = 0;

	for (void *at = json_object_iter(set); at; at = json_object_iter_next(set, at)) {
		const char *key = json_object_iter_key(at);

		if (!strncmp(key, prefix, length) && n++ < ALTERNATIVES_SHOWN)
			sdl_text_put(out, "%s%s", n > 1 ? " or " : "", *key ? key : "nothing");
	}
	if (n > ALTERNATIVES_SHOWN)
		sdl_text_put(out, " or %zu more", n - ALTERNATIVES_SHOWN);
}

void probe_fail_work(struct probe *p, const char *phrase, bool busy)
{
	char expected[3 * PROBE_TEXT_SIZE] = "", refusal[PROBE_TEXT_SIZE];
	struct sdl_text out = sdl_text_in(expected, sizeof(expected));
	const struct probe_step *wrong;
	struct probe_outline o;

	probe_outline(p, p->call, &o);
	wrong = probe_wrong_step(p, &o, busy);
	if (wrong)
		list_alternatives(p->work->steps, wrong->text,
				  (size_t)(probe_argument(wrong) - wrong->text), &out);
	if (!*expected) {
		wrong = NULL;
		list_alternatives(p->work->forms, "", 0, &out);
	}
	probe_fail(p, SIM_FAILED, "other-work",
		   "The application handled %s to %s differently than in the healthy run "
		   "(expected: %s; seen: %s).%s%s",
		   phrase, p->work->number, expected, wrong ? wrong->text : o.text,
		   probe_refusal_text(p, refusal),
		   p->faulted ? ""
			      : " No fault had been injected yet, so its work varies in a way that "
				"the healthy run did not show.");
}
