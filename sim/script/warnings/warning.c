/* The list of a run's warnings, and the verdict that follows from it. */
#include <stdarg.h>
#include <stdlib.h>
#include <string.h>

#include "common/base/checked.h"
#include "sim/base/json_text.h"
#include "sim/script/warnings/private.h"
#include "sim/script/strict.h"

/* Notes stop earlier, so that they cannot crowd out a warning. */
#define NOTES_MAX    100
#define WARNINGS_MAX 200

void warning_add(struct engine *e, enum severity severity, int line, const char *code,
		 const char *format, ...)
{
	struct sim_run *run = e->run;
	struct sim_report_warning w = {
		.file = run->path, .line = line, .code = code, .note = severity == NOTE
	};
	size_t at = run->warnings_n;
	va_list ap;

	if (e->account && line <= e->lines_n && (e->account->lines[line] & LINE_NOWARN))
		return;
	va_start(ap, format);
	vsnprintf(w.message, sizeof(w.message), format, ap);
	va_end(ap);
	for (size_t i = 0; i < run->warnings_n; i++) {
		if (run->warnings[i].line != line || strcmp(run->warnings[i].code, code) != 0)
			continue;
		if (run->warnings[i].note && !w.note)
			run->warnings[i] = w;
		return;
	}
	if (run->warnings_n >= (w.note ? NOTES_MAX : WARNINGS_MAX)) {
		for (size_t i = 0; i < run->warnings_n; i++)
			if (!strcmp(run->warnings[i].code, "omitted"))
				return;
		w.code = "omitted";
		w.note = true;
		snprintf(w.message, sizeof(w.message), "further notes or warnings are omitted");
	}
	run->warnings = checked_realloc(run->warnings, ++run->warnings_n * sizeof(w));
	for (; at > 0 && run->warnings[at - 1].line > line; at--)
		run->warnings[at] = run->warnings[at - 1];
	run->warnings[at] = w;
}

void account_new_key(struct engine *e, int line, const char *key)
{
	warning_add(e, NOTE, line, "new-key",
		    "keys that the transcript lacks, such as '%s', were not compared; "
		    "--rewrite adds them",
		    key);
}

/* A check with a warning does not count as passed, in the report or for its requirements. */
static void withdraw(struct sim_run *run, const struct sim_report_warning *w)
{
	for (struct sim_judged *j = run->judged; j < run->judged + run->judged_n; j++) {
		if (w->note || j->line != w->line || j->verdict != SIM_PASSED)
			continue;
		j->verdict = SIM_UNKNOWN;
		snprintf(j->seen, sizeof(j->seen), "warning: %s", w->message);
	}
}

void warnings_judge(struct engine *e)
{
	for (size_t i = 0; i < e->run->warnings_n && e->run->judged_n; i++)
		withdraw(e->run, &e->run->warnings[i]);
	for (size_t i = 0; i < e->run->warnings_n; i++) {
		const struct sim_report_warning *w = &e->run->warnings[i];

		if (!w->note)
			strict_fail(e, w->line,
				    "warning: %s\nIf the line is correct, end it with -- nowarn.",
				    w->message);
	}
}

json_t *sim_run_warnings(const struct sim_run *run)
{
	json_t *list = json_array();

	for (size_t i = 0; i < run->warnings_n; i++) {
		const struct sim_report_warning *w = &run->warnings[i];

		json_array_append_new(list,
				      json_pack("{s:i, s:s, s:s, s:o}", "line", w->line, "severity",
						w->note ? "note" : "warning", "code", w->code,
						"message", sim_json_text(w->message)));
	}
	return list;
}
