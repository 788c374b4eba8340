/* Every field of every event matches false, 0 or "", whether its sender has set that value
 * or omitted the field. The events are made from the signal table and put into a scenario's history. */
#include <lauxlib.h>
#include <stdlib.h>

#include "common/base/phone_model.h"
#include "common/msg/address.h"
#include "sdl/view/fields.h"
#include "sdl/view/meaning.h"
#include "sim/script/matcher.h"
#include "tests/lib/scenario.h"
#include "tests/lib/suite.h"

#define DEPTH_MAX 2

/* forge(SIGNAL, EXPLICIT) does not exist in the check pass. */
static const char every_field[] =
	"local m = mark()\n"
	"local c = cluster [[ return { nodes = { 'a' }, groups = { g = { 'a' } },\n"
	"  pools = { p = 'g' }, gateways = { { 'GW', protocol = 'MGCP' } },\n"
	"  users = { app = { password = 'x', groups = { 'Standard CTI Enabled' } } },\n"
	"  phones = { { 'SCCP', dn = '1' }, { 'SIP', dn = '2', sip = true },\n"
	"    { 'OUTSIDE', dn = '3', digest_user = 'u', digest_password = 'p' } } } ]]\n"
	"c:app('app', { ctimanagers = { 'a' } })\n"
	"local function check(who, event, f, explicit)\n"
	"  local what, zero, handled = event .. '.' .. f.path, { [f.path] = f.zero }\n"
	"  assert(seen(who, event, zero, from(m)) == 1, what) -- nowarn\n"
	"  local got = expect(who, event, zero, from(m), within '0s') -- nowarn\n"
	"  if f.other then\n"
	"    never(who, event, { [f.path] = f.other }, from(m), within '0s') -- nowarn\n"
	"  end\n"
	"  on(who, event, zero, from(m), times(1), function(e) handled = e end) -- nowarn\n"
	"  advance '1us'\n"
	"  assert(handled, what)\n"
	"  if f.path:find '%.' then return end\n"
	"  local text = got[f.path]\n"
	"  if not text and f.zero ~= false and (not explicit or f.zero == '') then return end\n"
	"  assert(text and text == (f.text or text) and handled[f.path] == text, what)\n"
	"  assert(seen(who, event, { [f.path] = text }, from(m)) > 0, what) -- nowarn\n"
	"end\n"
	"local forge, n = rawget(_G, 'forge'), 0\n"
	"for signal = 1, forge and SIGNALS or 0 do\n"
	"  for _, explicit in ipairs { false, true } do\n"
	"    local who, event, fields = forge(signal, explicit)\n"
	"    for _, f in ipairs(fields or {}) do check(who, event, f, explicit) n = n + 1 end\n"
	"  end\n"
	"end\n"
	"assert(n > 2000, n)\n";

static bool has_zero(const ProtobufCFieldDescriptor *f)
{
	return f->type != PROTOBUF_C_TYPE_ENUM ||
	       protobuf_c_enum_descriptor_get_value(f->descriptor, 0);
}

static bool is_text(const ProtobufCFieldDescriptor *f)
{
	return f->type == PROTOBUF_C_TYPE_STRING || f->type == PROTOBUF_C_TYPE_BYTES;
}

static void put_varint(FILE *out, uint64_t value)
{
	for (; value > 127; value >>= 7)
		fputc((int)(value & 127) | 128, out);
	fputc((int)value, out);
}

static void put_zero(FILE *out, const ProtobufCFieldDescriptor *f)
{
	static const char zeros[8];
	const ProtobufCEnumDescriptor *names = f->descriptor;

	if (f->type == PROTOBUF_C_TYPE_FIXED64) {
		put_varint(out, f->id << 3 | PROTOBUF_C_WIRE_TYPE_64BIT);
		fwrite(zeros, 8, 1, out);
	} else if (f->type == PROTOBUF_C_TYPE_FIXED32) {
		put_varint(out, f->id << 3 | PROTOBUF_C_WIRE_TYPE_32BIT);
		fwrite(zeros, 4, 1, out);
	} else {
		put_varint(out,
			   f->id << 3 | (is_text(f) ? PROTOBUF_C_WIRE_TYPE_LENGTH_PREFIXED : 0));
		put_varint(out, has_zero(f) ? 0 : (uint64_t)names->values[0].value);
	}
}

/* A message that has one of each structure, and its optional fields only if `explicit`. To free(). */
static char *pack(const ProtobufCMessageDescriptor *type, bool explicit, int depth, size_t *size)
{
	char *bytes = NULL;
	FILE *out = open_memstream(&bytes, size);

	for (const ProtobufCFieldDescriptor *f = type->fields; f < type->fields + type->n_fields;
	     f++) {
		const bool required = f->label == PROTOBUF_C_LABEL_REQUIRED;
		size_t n;

		if (f->type != PROTOBUF_C_TYPE_MESSAGE) {
			if (required || (explicit && f->label == PROTOBUF_C_LABEL_OPTIONAL))
				put_zero(out, f);
		} else if (required || depth < DEPTH_MAX) {
			char *inner = pack(f->descriptor, explicit, depth + 1, &n);

			put_varint(out, f->id << 3 | PROTOBUF_C_WIRE_TYPE_LENGTH_PREFIXED);
			put_varint(out, n);
			fwrite(inner, 1, n, out);
			free(inner);
		}
	}
	fclose(out);
	return bytes;
}

/* A matcher with 0 or "" for these is an input error. */
static bool is_refused(const ProtobufCMessageDescriptor *type, const ProtobufCFieldDescriptor *f)
{
	if (f->label == PROTOBUF_C_LABEL_REQUIRED &&
	    matcher_in_list("device, node, status", f->name, NULL))
		return true;
	return sdl_meaning(type, f) == SECRET;
}

/* Pushes { zero = ..., text = ..., other = ... }. Numbers that are shown by name have no text. */
static void push_values(lua_State *L, const ProtobufCMessageDescriptor *type,
			const ProtobufCFieldDescriptor *f)
{
	const char *values = "return { zero = 0 }";

	if (is_text(f) || f->label == PROTOBUF_C_LABEL_REPEATED)
		values = "return { zero = '', text = '' }";
	else if (f->type == PROTOBUF_C_TYPE_BOOL)
		values = "return { zero = false, text = 'false', other = true }";
	else if (!strcmp(f->name, "node"))
		values = "return { zero = 0, text = '0', other = 1 }";
	else if (f->type == PROTOBUF_C_TYPE_UINT32 && sdl_meaning(type, f) == PLAIN)
		values = "return { zero = 0, text = '0', other = 200 }";
	ck_assert_int_eq(luaL_dostring(L, values), LUA_OK);
}

/* Appends to the list on top of the stack. */
static void list_fields(lua_State *L, uint16_t signal, const ProtobufCMessageDescriptor *type,
			const char *prefix, int depth)
{
	for (const ProtobufCFieldDescriptor *f = type->fields; f < type->fields + type->n_fields;
	     f++) {
		char path[200];

		if (!depth && !matcher_event_sets(signal, f->name))
			continue;
		if (f->type == PROTOBUF_C_TYPE_MESSAGE) {
			snprintf(path, sizeof(path), "%s%s%s", prefix, f->name,
				 f->label == PROTOBUF_C_LABEL_REPEATED ? ".1." : ".");
			if (depth < DEPTH_MAX)
				list_fields(L, signal, f->descriptor, path, depth + 1);
		} else if (has_zero(f) && !is_refused(type, f)) {
			push_values(L, type, f);
			lua_pushfstring(L, "%s%s", prefix, f->name);
			lua_setfield(L, -2, "path");
			lua_rawseti(L, -2, (lua_Integer)lua_rawlen(L, -2) + 1);
		}
	}
}

static const char *phone_of(uint16_t signal)
{
	if (!strncmp(signal_def(signal)->name, "Outside", 7) || signal == SIG_RtpPeerChanged)
		return "OUTSIDE";
	if (matcher_receives(PHONE_SCCP, signal))
		return "SCCP";
	return matcher_receives(PHONE_SIP, signal) ? "SIP" : "GW";
}

/* Pushes an actor that can receive the event, and addresses the event to it. */
static void push_receiver(lua_State *L, struct sim_event *event)
{
	const struct sim_program *app = sim_host_program(engine_of(L)->host, "app:app");

	if (matcher_receives(0, event->number)) {
		event->to = (struct sdl_pid){
			.node = app->node, .app = app->app, .type = APP_CTI_APPLICATION, .inst = 1
		};
		engine_push_actor(L, ACTOR_APP, "app")->spawned = true;
	} else {
		event->to.app = SDL_APP_PHONES;
		event->label = phone_of(event->number);
		engine_push_actor(L, ACTOR_PHONE, event->label);
	}
}

/* Makes the signal the only event of the history. Returns its actor, its name and its fields. */
static int forge(lua_State *L)
{
	static uint8_t payload[4096];
	const uint16_t signal = (uint16_t)lua_tointeger(L, 1);
	struct sim_history *history = engine_of(L)->history;
	struct sim_event event = { .kind = SIM_EVENT_SIGNAL, .label = "", .bytes = payload };
	size_t size;
	char *bytes;

	if (!signal_def(signal) || !matcher_is_received(signal))
		return 0;
	sim_history_update(history);
	for (size_t i = 0; i < sim_history_n(history); i++)
		*(struct sim_event *)sim_history_at(history, i) = event;
	bytes = pack(signal_def(signal)->message, lua_toboolean(L, 2), 0, &size);
	ck_assert_uint_le(size, sizeof(payload));
	memcpy(payload, bytes, size);
	free(bytes);
	event.number = signal;
	event.len = (uint32_t)size;
	push_receiver(L, &event);
	*(struct sim_event *)sim_history_at(history, 0) = event;
	lua_pushstring(L, signal_def(signal)->name);
	lua_newtable(L);
	list_fields(L, signal, signal_def(signal)->message, "", 0);
	return 3;
}

static void add_forge(void *run, struct sim_host *)
{
	lua_State *L = ((struct sim_run *)run)->engine->L;

	lua_register(L, "forge", forge);
	lua_pushinteger(L, SIGNAL_COUNT - 1);
	lua_setglobal(L, "SIGNALS");
}

START_TEST(false_0_and_empty_match_in_every_field)
{
	static struct sim_run run;
	const struct sim_run_options options = {
		.seed = 1, .speed = 1, .quiet = true, .ready = add_forge, .over_arg = &run
	};
	FILE *file = fopen(scenario_path, "w");

	fputs(every_field, file);
	fclose(file);
	sim_scenario_run(&run, scenario_path, &options);
	ck_assert_msg(run.verdict == SIM_PASSED, "%.900s", run.err.text);
	sim_run_free(&run);
}
END_TEST

#define INVITED                                                                                    \
	"local c = cluster 'sip-phones' local b = c:phone '1002' c:phone('1005'):call '1002'\n"    \
	"local e = expect(b, 'SipInvite', { ringout = false }, within '2s')\n"

START_TEST(never_fails_on_a_flag_that_the_sender_has_omitted)
{
	scenario_ends(INVITED "never(b, 'SipInvite', { update = false }, within '1s')", SIM_FAILED,
		      3, "violated");
}
END_TEST

START_TEST(an_absent_field_reads_as_nil_unless_it_is_a_flag)
{
	scenario_passes(INVITED "assert(e.refer == nil)");
	scenario_ends(INVITED "assert(e.ringout ~= nil)", SIM_FAILED, 3, "and not nil");
	scenario_ends(INVITED "assert(e.ringout)", SIM_FAILED, 3,
		      "ringout is the string \"false\"");
}
END_TEST

START_TEST(an_absent_parameter_of_an_alarm_matches_empty_text)
{
	scenario_passes(PHONES "c:kill 'phones'\n"
			       "local e = expect(c, 'DeviceUnregistered', { ExactReason = '' }, "
			       "within '5s')\nassert(e.ExactReason == nil)");
}
END_TEST

#define CASE(t) SUITE_CASE_WITH(t, scenario_set_up, scenario_tear_down)

int main(int argc, char **argv)
{
	const struct suite_case cases[] = {
		CASE(false_0_and_empty_match_in_every_field),
		CASE(never_fails_on_a_flag_that_the_sender_has_omitted),
		CASE(an_absent_field_reads_as_nil_unless_it_is_a_flag),
		CASE(an_absent_parameter_of_an_alarm_matches_empty_text),
	};

	return suite_main(argc, argv, "cluster/test_zero_fields", cases,
			  sizeof(cases) / sizeof(cases[0]));
}
