/* `rehome process`: prints the state table of a process type. */
#include <stdio.h>
#include <string.h>

#include "common/msg/address.h"
#include "sdl/view/table.h"
#include "sim/cli/cli.h"
#include "sim/base/json_text.h"
#include "sim/base/wrap.h"
#include "sim/host/process_types.h"

static const uint16_t apps[] = { SDL_APP_CALLMANAGER, SDL_APP_CTIMANAGER, SDL_APP_PHONES,
				 SDL_APP_CTI };
static const char *const programs[] = { "callmanager", "ctimanager", "phones", "application" };

/* { "callmanager": ["LinkAdmin", ...], ... } */
static json_t *all_types(void)
{
	json_t *all = json_object();

	for (size_t i = 0; i < sizeof(apps) / sizeof(apps[0]); i++) {
		json_t *names = json_array();

		for (unsigned number = 1; number < 256; number++) {
			const struct sdl_type *type = sim_type_of(NULL, apps[i], (uint8_t)number);

			if (type)
				json_array_append_new(names, json_string(type->name));
		}
		json_object_set_new(all, programs[i], names);
	}
	return all;
}

static void list_types(void)
{
	json_t *all = all_types(), *names, *name;
	const char *program;
	size_t i;

	json_object_foreach(all, program, names)
	{
		printf("%s:%*s", program, 12 - (int)strlen(program), "");
		json_array_foreach(names, i, name)
		{
			printf(" %s", json_string_value(name));
		}
		putchar('\n');
	}
	json_decref(all);
}

static json_t *state_json(const struct sdl_state *state)
{
	const struct signal_def *timer = state->timer ? signal_def(state->timer) : NULL;

	return json_pack("{s:s, s:s?, s:s?, s:s?}", "name", state->name, "timer",
			 timer ? timer->name : NULL, "parameter",
			 timer && state->param < PARAM_IDS ? param_def(state->param)->name : NULL,
			 "waits", state->waits && *state->waits ? state->waits : NULL);
}

static json_t *row_json(const struct sdl_type *type, const struct sdl_row *row)
{
	json_t *to = json_array();

	for (unsigned s = 0; s < type->states_n; s++)
		if (row->next & TO(s))
			json_array_append_new(to, json_string(type->states[s].name));
	return json_pack("{s:s, s:s?, s:s, s:o, s:b}", "signal", signal_def(row->signal)->name,
			 "state", row->state == SDL_ANY ? NULL : type->states[row->state].name,
			 "does",
			 row->handler == sdl_save     ? "saves"
			 : row->handler == sdl_ignore ? "ignores"
						      : "handles",
			 "to", to, "may_end", (row->next & TO_STOP) != 0);
}

static json_t *type_json(const struct sdl_type *type)
{
	json_t *states = json_array(), *rows = json_array();

	for (size_t i = 0; i < type->states_n; i++)
		json_array_append_new(states, state_json(&type->states[i]));
	for (size_t i = 0; i < type->rows_n; i++)
		json_array_append_new(rows, row_json(type, &type->rows[i]));
	return json_pack("{s:s, s:i, s:o, s:o}", "name", type->name, "number", type->number,
			 "states", states, "rows", rows);
}

static void list_rows(const struct sdl_type *type, unsigned state)
{
	for (const struct sdl_row *row = type->rows; row < type->rows + type->rows_n; row++) {
		if (row->state != state)
			continue;
		printf("  %-34s  %s", signal_def(row->signal)->name,
		       row->handler == sdl_save	    ? "saved"
		       : row->handler == sdl_ignore ? "ignored"
		       : row->next		    ? "->"
						    : "handled");
		for (unsigned s = 0; s < type->states_n; s++)
			if (row->next & TO(s))
				printf(" %s", type->states[s].name);
		puts(row->next & TO_STOP ? " (stop)" : "");
	}
}

static void list_states(const struct sdl_type *type)
{
	printf("%s (type %u); --matrix shows it as a table, with its timers\n", type->name,
	       type->number);
	for (unsigned s = 0; s < type->states_n; s++) {
		printf("\n%s\n", type->states[s].name);
		list_rows(type, s);
	}
	puts("\nin any state");
	list_rows(type, SDL_ANY);
}

static const struct sdl_type *by_name(const char *name)
{
	for (size_t i = 0; i < sizeof(apps) / sizeof(apps[0]); i++)
		for (unsigned number = 1; number < 256; number++) {
			const struct sdl_type *type = sim_type_of(NULL, apps[i], (uint8_t)number);

			if (type && !strcasecmp(type->name, name))
				return type;
		}
	return NULL;
}

int sim_cmd_process(struct sim_command *command, struct sim_error *err)
{
	const char *name = sim_command_value(command, "type");
	const struct sdl_type *type = name ? by_name(name) : NULL;
	bool json = sim_command_value(command, "json") != NULL;

	if (json && sim_command_value(command, "dot"))
		return sim_fail(err, SIM_USAGE, "process: --dot and --json cannot be combined");
	if (name && !type)
		return sim_fail(err, SIM_USAGE,
				"there is no process type '%s'; 'rehome process' lists them", name);
	if (json)
		sim_json_print(stdout, type ? type_json(type) : all_types());
	else if (!type)
		list_types();
	else if (type->serve)
		printf("%s is a database-thread worker and has no states\n", type->name);
	else if (sim_command_value(command, "dot"))
		sdl_table_dot(type, stdout);
	else if (sim_wrap_width(stdout))
		list_states(type);
	else
		sdl_table_matrix(type, stdout);
	return 0;
}
