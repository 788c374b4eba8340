/* The end of a run: compares what the scenario did with what its text has. */
#include <string.h>

#include "sdl/view/fields.h"
#include "sim/host/fault/outside_cut.h"
#include "sim/script/warnings/private.h"
#include "sim/script/actions.h"

/* ---- checks that did not run --------------------------------------------------------- */

static void mark_checked(const struct account *a, const struct site *site)
{
	if (!site->is_check || !site->called)
		return;
	a->functions[site->function].checked = true;
	for (size_t b = site->branch; b && !a->branches[b].checked; b = a->branches[b].parent)
		a->branches[b].checked = a->branches[a->branches[b].statement].any_checked = true;
}

/* Has another branch of an if statement around it made a check in its place? Or did an argument
 * switch it off in a function that has made other checks? */
static bool has_alternative(const struct account *a, const struct site *site)
{
	for (size_t b = site->branch; b && !a->branches[b].checked; b = a->branches[b].parent)
		if (a->branches[a->branches[b].statement].any_checked ||
		    (a->branches[b].optional && a->functions[site->function].checked))
			return true;
	return false;
}

static bool line_ran(const struct account *a, int line)
{
	for (const struct account_handler *h = a->handlers; h; h = h->next)
		if (h->line == line && h->ran)
			return true;
	return false;
}

static const struct account_handler *idle_handler(const struct account *a, int line)
{
	for (const struct account_handler *h = a->handlers; h; h = h->next)
		if (h->first <= line && line <= h->last && !line_ran(a, h->line))
			return h;
	return NULL;
}

/* Several scenarios may begin with the same helper functions and use only
 * some of them. A helper takes parameters. */
static bool is_spare_helper(const struct account *a, const struct function *f)
{
	for (size_t i = 0; i < a->functions_n && f->parameters && !f->used; i++)
		if (a->functions[i].parameters && a->functions[i].used)
			return true;
	return false;
}

static void judge_reached(struct engine *e, const struct site *site)
{
	const struct function *f = &e->account->functions[site->function];
	const struct account_handler *h;

	if (!site->is_check || site->called || site->guard || has_alternative(e->account, site))
		return;
	h = idle_handler(e->account, site->line);
	if (h)
		warning_add(e, WARNING, site->line, "not-reached",
			    "%s was never reached, because the handler at line %d never ran",
			    site->name, h->line);
	else if (!f->used)
		warning_add(e, is_spare_helper(e->account, f) ? NOTE : WARNING, site->line,
			    "not-reached",
			    "%s was never reached, because its function is not called", site->name);
	else
		warning_add(e, WARNING, site->line, "not-reached", "%s was never reached",
			    site->name);
}

static void judge_handler(struct engine *e, const struct account_handler *h)
{
	unsigned flags = 0;

	for (int line = h->first; line > 0 && line <= h->last && line <= e->lines_n; line++)
		flags |= e->account->lines[line];
	if (line_ran(e->account, h->line))
		return;
	if (h->waits == e->waits)
		warning_add(e, WARNING, h->line, "idle-handler",
			    "the handler never ran, because the scenario does not wait after this "
			    "line");
	/* A handler that only counts, or raises an error, is a way to write never. */
	else if (h->every || (flags & LINE_ACTS))
		warning_add(e, flags & LINE_FAULTS ? WARNING : NOTE, h->line, "idle-handler",
			    "the handler never ran%s",
			    flags & LINE_FAULTS ? ", so its fault was not injected" : "");
}

/* ---- faults that were not injected --------------------------------------------------- */

/* With line 0, anywhere. A fault that was refused is judged as a refusal. */
static bool tried_fault(const struct engine *e, int line)
{
	for (uint32_t i = 1; i <= actions_count(e->actions); i++) {
		const struct action *a = actions_at(e->actions, i);

		if (line ? a->line == line : a->fault || *a->error)
			return true;
	}
	return false;
}

static bool follows_cut(const struct account *a, int line)
{
	for (const struct account_handler *h = a->handlers; h; h = h->next)
		if (h->cut_line && h->cut_line <= line && line <= h->last)
			return true;
	return false;
}

/* A scenario may choose between faults, so a line that did not run is not a mistake by itself. */
static void judge_faults_reached(struct engine *e)
{
	const struct account *a = e->account;
	const bool any = tried_fault(e, 0);

	for (int line = 1; line <= e->lines_n; line++) {
		if (!(a->lines[line] & LINE_INJECTS) || idle_handler(a, line) ||
		    tried_fault(e, line))
			continue;
		if (follows_cut(a, line))
			warning_add(e, WARNING, line, "not-reached",
				    "the fault was never injected, because its handler was still "
				    "waiting at the end");
		else if (!any)
			warning_add(e, WARNING, line, "not-reached",
				    "this line was never reached, so the run had no fault at all");
	}
}

/* ---- checks that ran ----------------------------------------------------------------- */

static void judge_decided(struct engine *e)
{
	const uint8_t *lines = e->account->lines;

	for (size_t i = 0; i < e->run->judged_n; i++)
		if (e->run->judged[i].verdict == SIM_PASSED && e->run->judged[i].line <= e->lines_n)
			e->account->lines[e->run->judged[i].line] |= LINE_DECIDED;
	for (int line = 1; line <= e->lines_n; line++) {
		bool decided = lines[line] & LINE_DECIDED;

		if (lines[line] & LINE_NOT)
			warning_add(
				e, WARNING, line, "constant-condition",
				"not applies before the comparison, whose result is then constant");
		if (lines[line] & LINE_DROPPED)
			warning_add(e, decided ? NOTE : WARNING, line, "not-decided",
				    "the %scheck was not decided, because its handler ended first",
				    decided ? "last " : "");
		else if ((lines[line] & LINE_STOPPED) && !decided)
			warning_add(e, NOTE, line, "not-decided",
				    "the check was not decided, because its handler was stopped");
	}
}

static void judge_keys(struct engine *e, const struct site *site)
{
	for (size_t i = 0; i < site->keys_n; i++) {
		const struct site_key *key = &site->keys[i];
		bool optional = key->optional ||
				(key->function && e->account->functions[key->function].omits);

		if (key->nil && !(optional && key->set))
			warning_add(e, optional || (key->set && !key->function) ? NOTE : WARNING,
				    site->line, "nil-value",
				    "%s is %snil, so the matcher accepts any %s", key->name,
				    key->set ? "sometimes " : "", key->name);
	}
}

static bool any_event_has(const char *field)
{
	for (uint16_t i = 1; i < (uint16_t)SIGNAL_COUNT; i++)
		if (signal_def(i) && sdl_field_known(i, field))
			return true;
	return false;
}

static void judge_fact(struct engine *e, struct fact *f)
{
	struct account *a = e->account;

	if (f->settled)
		return;
	if (f->kind == FACT_ABSENT) {
		if (f->until == SIZE_MAX)
			f->because = subject_obstacle(e, f->subject);
		subject_judge(e, f);
		if (f->instant)
			warning_add(e, WARNING, f->line, "empty-window",
				    "no time has passed since the action, so seen has nothing to "
				    "count; "
				    "use never, or wait first");
	} else if (f->kind == FACT_CALL) {
		warning_add(e, f->relied ? WARNING : NOTE, f->line, "unknown-number",
			    "the number %s is not in the dial plan, and nothing checks what became "
			    "of the call at %s",
			    f->what, f->who);
	} else if (f->kind == FACT_NODE) {
		/* The table may not be an event. The node of a call record, for one, is a name. */
		fields_judge_node(e, NOTE, f->line, f->what);
	} else if (f->kind == FACT_FIELD && !account_fact(a, FACT_OWN, false, "%s", f->what) &&
		   !(account_fact(a, FACT_PRESENCE, false, "%d %s", f->line, f->what) &&
		     any_event_has(f->what))) {
		warning_add(e, WARNING, f->line, "missing-field",
			    "%s never has the field '%s', so its value is nil; 'rehome reference "
			    "events' lists the fields",
			    f->who, f->what);
	}
}

static void judge_whole(struct engine *e)
{
	const struct sim_run *run = e->run;
	const struct sim_program *leaked = e->host ? sim_host_leaked_close(e->host) : NULL;
	bool checked = run->judged_n || run->asserts;

	if (leaked)
		warning_add(e, NOTE, e->cluster_line, "gentle-fault",
			    "%s ended behind a cut, but its outside peers still saw their "
			    "connections close; use power_off for silence",
			    leaked->name);
	if (e->account->skipped_rest)
		warning_add(e, checked ? NOTE : WARNING, e->account->skipped_rest, "not-reached",
			    "the invariants were not checked, because c:rest() needs virtual time");
	else if (!checked && !run->checks && !run->spawns && !e->waits &&
		 !e->account->last_fault.line && !actions_count(e->actions))
		warning_add(e, WARNING, e->cluster_line, "not-reached",
			    "the scenario starts a cluster, but has neither a check nor an action");
}

/* GRP-10. Only the first alarm becomes a note. */
static void judge_user_groups(struct engine *e)
{
	const char *name = alarm_def(ALARM_CtiUserGroupMissing)->name;

	for (size_t i = 0; e->history && i < sim_history_n(e->history); i++) {
		const struct sim_event *event = sim_history_at(e->history, i);
		char line[ALARM_LINE_MAX];
		struct alarm_line alarm;

		if (event->kind != SIM_EVENT_ALARM ||
		    !memmem(event->bytes, event->len, name, strlen(name)))
			continue;
		snprintf(line, sizeof(line), "%.*s", (int)event->len, event->bytes);
		if (alarm_parse(&alarm, line) == 0 && alarm.id == ALARM_CtiUserGroupMissing)
			warning_add(e, NOTE, 1, "missing-group",
				    "user %s is not in '%s', which CUCM requires for some of its "
				    "phones",
				    alarm_value(&alarm, "LoginUserId"),
				    alarm_value(&alarm, "UserGroup"));
	}
}

void account_judge(struct engine *e)
{
	const struct account *a = e->account;

	if (!a || e->run->options.rerun)
		return;
	for (size_t i = 0; i < a->sites_n; i++)
		judge_keys(e, &a->sites[i]);
	faults_judge_opens(e);
	judge_user_groups(e);
	/* A run that ended early has not reached the rest for that reason. */
	if (e->fatal && !(e->finished && e->run->blame == SIM_BLAME_OVERLOAD)) {
		if (e->run->blame == SIM_BLAME_OVERLOAD)
			warnings_judge(e);
		return;
	}
	for (size_t i = 0; i < a->sites_n; i++)
		mark_checked(a, &a->sites[i]);
	for (size_t i = 0; i < a->sites_n; i++)
		judge_reached(e, &a->sites[i]);
	for (const struct account_handler *h = a->handlers; h; h = h->next)
		judge_handler(e, h);
	judge_faults_reached(e);
	judge_decided(e);
	judge_whole(e);
	faults_judge(e);
	if (e->run->options.challenge && e->host && !e->probe)
		faults_plan_reruns(e);
	for (struct fact *f = a->facts; f; f = f->hh.next)
		judge_fact(e, f);
	warnings_judge(e);
}
