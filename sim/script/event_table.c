/* An event as the Lua table that expect returns and a handler receives. */
#include <stdio.h>
#include <string.h>

#include "sdl/view/fields.h"
#include "sim/script/warnings/account.h"
#include "sim/script/loops.h"
#include "sim/script/matcher.h"
#include "sim/script/option.h"

static void set_field(lua_State *L, const char *field, const char *text)
{
	lua_pushstring(L, text);
	lua_setfield(L, -2, field);
}

/* A value can be longer than SDL_FIELD_TEXT_MAX. */
static void set_whole_field(lua_State *L, const ProtobufCMessage *m, const char *field)
{
	char text[SDL_FIELD_TEXT_MAX], *whole;
	const int n = sdl_field_text(m, field, text, sizeof(text));

	if (n < 0)
		return;
	if ((size_t)n < sizeof(text)) {
		set_field(L, field, text);
		return;
	}
	whole = lua_newuserdatauv(L, (size_t)n + 1, 0);
	sdl_field_text(m, field, whole, (size_t)n + 1);
	lua_pushstring(L, whole);
	lua_setfield(L, -3, field);
	lua_pop(L, 1);
}

static void set_fields(lua_State *L, const struct sim_event *event)
{
	ProtobufCMessage *m = sdl_fields_unpack(event->number, event->bytes, event->len);
	const char *field;

	for (unsigned i = 0; m && (field = sdl_field_at(event->number, i)); i++)
		if (sdl_field_present(m, field))
			set_whole_field(L, m, field);
		else if (sdl_field_is_absent_flag(m, field) &&
			 matcher_event_sets(event->number, field))
			set_field(L, field, "false");
	sdl_fields_free(&m);
}

/* What is not known before the run is any value. */
static int anything(lua_State *L)
{
	loops_guess(L);
	lua_pushliteral(L, SIM_VALUE_ANY);
	return 1;
}

/* Its upvalues are the event's name and number; that of an alarm is SIG_NONE. */
static int read_absent(lua_State *L)
{
	const char *event = lua_tostring(L, lua_upvalueindex(1));
	uint16_t signal = (uint16_t)lua_tointeger(L, lua_upvalueindex(2));
	const char *field, *parameters;

	if (lua_type(L, 2) != LUA_TSTRING)
		return 0;
	field = lua_tostring(L, 2);
	parameters = signal || alarm_by_name(event) == ALARM_IDS
			     ? NULL
			     : matcher_alarm_parameters(alarm_by_name(event));
	if (signal ? !sdl_field_known(signal, field) || !matcher_event_sets(signal, field) ||
			     strchr(field, '.')
		   : !parameters || !matcher_in_list(parameters, field, NULL))
		account_field(L, event, field, false);
	return 0;
}

static int write_absent(lua_State *L)
{
	if (lua_type(L, 2) == LUA_TSTRING)
		account_field(L, "", lua_tostring(L, 2), true);
	lua_rawset(L, 1);
	return 0;
}

static void watch_absent(lua_State *L, uint16_t signal)
{
	lua_newtable(L);
	lua_getfield(L, -2, "name");
	lua_pushinteger(L, signal);
	lua_pushcclosure(L, read_absent, 2);
	lua_setfield(L, -2, "__index");
	lua_pushcfunction(L, write_absent);
	lua_setfield(L, -2, "__newindex");
	lua_setmetatable(L, -2);
}

static void set_alarm(lua_State *L, const struct sim_event *event)
{
	struct alarm_line alarm;
	char line[ALARM_LINE_MAX];

	snprintf(line, sizeof(line), "%.*s", (int)event->len, (const char *)event->bytes);
	if (alarm_parse(&alarm, line) < 0)
		return;
	for (size_t i = 0; i < alarm.params_n; i++)
		set_field(L, alarm.params[i].name, alarm.params[i].value);
	set_field(L, "name", alarm.name);
}

/* The event as a table: its fields, name, at (ns of the host's clock), took (ms since the mark). */
void engine_push_event(lua_State *L, size_t i, int64_t from_ns)
{
	struct engine *e = engine_of(L);
	const struct sim_event *event = i == SIZE_MAX ? NULL : sim_history_at(e->history, i);
	const struct signal_def *def = event ? signal_def(event->number) : NULL;

	lua_newtable(L);
	if (event && event->kind != SIM_EVENT_ALARM)
		set_fields(L, event);
	if (!event) {
		e->guessed = true;
		lua_newtable(L);
		lua_pushcfunction(L, anything);
		lua_setfield(L, -2, "__index");
		lua_setmetatable(L, -2);
	}
	option_place(L, event ? i : 0);
	lua_pushstring(L, def ? def->name : "");
	lua_setfield(L, -2, "name");
	lua_pushinteger(L, event ? event->time_ns : 0);
	lua_setfield(L, -2, "at");
	lua_pushinteger(L, event ? engine_took(e, from_ns, event->time_ns) / 1000000 : 0);
	lua_setfield(L, -2, "took");
	if (event && event->kind == SIM_EVENT_ALARM)
		set_alarm(L, event);
	if (event)
		watch_absent(L, event->kind == SIM_EVENT_ALARM ? SIG_NONE : event->number);
}
