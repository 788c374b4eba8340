/* Conditions on the fields of an event that ignore that all fields are strings. */
#include <ctype.h>

#include "sdl/view/fields.h"
#include "sim/script/matcher.h"
#include "sim/script/warnings/survey.h"
#include "sim/topology/site.h"

#define CODE "impossible-value"

void survey_field(struct survey *s, size_t site_index, struct lexer l)
{
	struct site *site = &s->a->sites[site_index];
	struct site_field f = { .line = l.now.line };

	if (!token_is(&l.now, ".") || l.next.kind != NAME || site->fields_n == WANTED_FIELDS)
		return;
	snprintf(f.name, sizeof(f.name), "%.47s", l.next.text);
	lexer_step(&l);
	lexer_step(&l);
	if (is_sign(&l.now, "=~") && token_is(&l.next, "=")) {
		const struct token value = l.third;

		for (int i = 0; i < 3; i++)
			lexer_step(&l);
		if (isdigit((unsigned char)*value.at) || is_one_of(&value, "true, false"))
			f.use = FIELD_NOT_TEXT;
		else if (token_is(&value, "nil"))
			f.use = FIELD_NIL;
		else if (value.kind == TEXT && value.whole && *value.text && !is_sign(&l.now, "."))
			f.use = FIELD_TEXT;
		else
			return;
		snprintf(f.text, sizeof(f.text), "%s", value.text);
	} else if (is_sign(&l.now, ":.[") || !survey_is_condition(s, &l)) {
		return;
	}
	site->fields = grow(site->fields, site->fields_n, sizeof(*site->fields));
	site->fields[site->fields_n++] = f;
}

void fields_judge_node(struct engine *e, enum severity severity, int line, const char *name)
{
	if (sim_server_number(engine_topology(e), name))
		warning_add(e, severity, line, "node-name",
			    "the node of an event is its number as a string, so it never equals "
			    "\"%s\"; put node = \"%s\" in the matcher",
			    name, name);
}

void fields_judge(struct engine *e, const struct site *site, size_t index)
{
	const struct sim_event *event;
	ProtobufCMessage *m;

	if (!site || site->shared || !site->fields_n || index == SIZE_MAX)
		return;
	event = sim_history_at(e->history, index);
	if (event->kind != SIM_EVENT_SIGNAL)
		return;
	m = sdl_fields_unpack(event->number, event->bytes, event->len);
	for (const struct site_field *f = site->fields; m && f < site->fields + site->fields_n;
	     f++) {
		char text[SDL_FIELD_TEXT_MAX];

		if (sdl_field_is_absent_flag(m, f->name) &&
		    matcher_event_sets(event->number, f->name))
			strcpy(text, "false");
		else if (sdl_field_text(m, f->name, text, sizeof(text)) < 0 ||
			 !strcmp(f->name, "name"))
			continue;
		if (f->use == FIELD_NOT_TEXT)
			warning_add(e, WARNING, f->line, CODE,
				    "%s is the string \"%.40s\", so it never equals a number or a "
				    "boolean",
				    f->name, text);
		else if ((f->use == FIELD_TRUTH || f->use == FIELD_NIL) && !strcmp(text, "false"))
			warning_add(e, WARNING, f->line, CODE,
				    "%s is the string \"false\", which is true in Lua and not nil; "
				    "compare it "
				    "with \"true\"",
				    f->name);
		else if (f->use == FIELD_TEXT && !strcmp(f->name, "node"))
			fields_judge_node(e, WARNING, f->line, f->text);
		else if (f->use == FIELD_TEXT &&
			 !sdl_field_accepts(event->number, f->name, f->text, text, sizeof(text)))
			warning_add(
				e, WARNING, f->line, CODE,
				"%s is never \"%s\"; 'rehome reference events' lists its values",
				f->name, f->text);
	}
	sdl_fields_free(&m);
}
