/* expect_audio: what a phone hears, and the longest gap in it. */
#include <lauxlib.h>
#include <stdio.h>
#include <string.h>

#include "common/msg/address.h"
#include "common/msg/messages.h"
#include "sdl/view/fields.h"
#include "sdl/view/text.h"
#include "common/rtp/tone.h"
#include "sim/script/warnings/account.h"
#include "sim/script/fiber.h"
#include "sim/script/group.h"
#include "sim/script/loops.h"
#include "sim/script/option.h"
#include "sim/verb/expectation.h"

#define MS_NS	INT64_C(1000000)
#define POLL_NS (100 * MS_NS)
#define USAGE	"write expect_audio(phone, { tone = 440, gap = \"100ms\" }, within \"2s\")"

enum { TONE_TOLERANCE_HZ = 15 };

struct listening {
	struct engine *e;
	char phone[SIM_NAME_SIZE];
	uint32_t tones_hz[TONES_MAX];
	size_t tones_n;
	int64_t gap_ns; /* -1: any */
	char digits[33];
	size_t judged;
	int64_t began_ns, deadline_ns;
	struct sim_pace pace;
	size_t next, last; /* in the history: the next event to read, and the latest report */
	bool heard;	   /* the latest report has all that is wanted, whatever its gap */
	bool waited;	   /* the first report was not enough */
	uint32_t longest_gap_ms;
	char report[180];
};

static void add_tone(lua_State *L, struct listening *x)
{
	lua_Integer hz = lua_tointeger(L, -1);

	if (hz < TONE_MIN_HZ || hz > TONE_MAX_HZ || x->tones_n == TONES_MAX)
		engine_blame(L, "tone",
			     "expect_audio: tone is a frequency from %d to %d Hz, or a list of up "
			     "to %d",
			     TONE_MIN_HZ, TONE_MAX_HZ, TONES_MAX);
	x->tones_hz[x->tones_n++] = (uint32_t)hz;
}

static void read_wanted(lua_State *L, int table, struct listening *x)
{
	static const char *const known[] = { "tone", "gap", "digits", NULL };
	int top = lua_gettop(L);
	const char *digits;

	engine_check_options(L, table, known);
	if (lua_getfield(L, table, "tone") == LUA_TTABLE)
		for (int i = 1; lua_rawgeti(L, top + 1, i) != LUA_TNIL; i++)
			add_tone(L, x);
	else if (!lua_isnil(L, -1))
		add_tone(L, x);
	if (lua_getfield(L, table, "gap") != LUA_TNIL)
		x->gap_ns = engine_time(L, lua_gettop(L), "gap");
	digits = engine_option_text(L, table, "digits");
	if (digits &&
	    (strlen(digits) >= sizeof(x->digits) || digits[strspn(digits, "0123456789*#ABCD")]))
		engine_blame(L, digits, "expect_audio: digits are up to 32 of 0-9 * # A-D");
	snprintf(x->digits, sizeof(x->digits), "%s", digits ? digits : "");
	lua_settop(L, top);
}

static void describe_wanted(const struct listening *x, struct sim_judged *j)
{
	struct sdl_text text = sdl_text_in(j->text, sizeof(j->text));

	sdl_text_put(&text, "%s hears%s", x->phone, x->tones_n || *x->digits ? "" : " audio");
	for (size_t i = 0; i < x->tones_n; i++)
		sdl_text_put(&text, "%s %u Hz", i ? " and" : "", (unsigned)x->tones_hz[i]);
	if (*x->digits)
		sdl_text_put(&text, "%s the digits %s", x->tones_n ? " and" : "", x->digits);
	if (x->gap_ns >= 0)
		sdl_text_put(&text, " with no gap over %lld ms", (long long)(x->gap_ns / MS_NS));
	snprintf(j->actor, sizeof(j->actor), "%s", x->phone);
}

static bool has_tone(const RtpStatistics *s, uint32_t hz)
{
	for (size_t i = 0; i < s->n_tones_hz; i++)
		if (s->tones_hz[i] + TONE_TOLERANCE_HZ >= hz &&
		    s->tones_hz[i] <= hz + TONE_TOLERANCE_HZ)
			return true;
	return false;
}

static void take_report(struct listening *x, const RtpStatistics *s)
{
	struct sdl_text text = sdl_text_in(x->report, sizeof(x->report));
	const char *digits = s->digits ? s->digits : "";
	size_t n = strlen(digits), wanted = strlen(x->digits);

	x->longest_gap_ms = s->open ? s->longest_gap_ms : 0;
	x->heard = s->open && s->packets && n >= wanted && !strcmp(digits + n - wanted, x->digits);
	for (size_t i = 0; i < x->tones_n; i++)
		x->heard = x->heard && has_tone(s, x->tones_hz[i]);
	if (!s->open) {
		sdl_text_put(&text,
			     "it has no RTP stream: no call with an outside end is connected, "
			     "or the call is on hold");
		return;
	}
	sdl_text_put(&text, "it hears%s", s->n_tones_hz ? "" : s->level ? " no tone" : " silence");
	for (size_t i = 0; i < s->n_tones_hz; i++)
		sdl_text_put(&text, "%s %u Hz", i ? " and" : "", (unsigned)s->tones_hz[i]);
	sdl_text_put(&text, "; longest gap %u ms, %u packets, %u lost%s%s",
		     (unsigned)s->longest_gap_ms, (unsigned)s->packets, (unsigned)s->lost,
		     n ? ", digits " : "", digits);
}

static bool hears(void *arg)
{
	struct listening *x = arg;
	struct sim_history *h = x->e->history;

	sim_history_update(h);
	for (; x->next < sim_history_n(h); x->next++) {
		const struct sim_event *event = sim_history_at(h, x->next);
		ProtobufCMessage *m;

		if (event->kind != SIM_EVENT_SIGNAL || event->number != SIG_RtpStatistics ||
		    strcmp(event->label, x->phone) != 0)
			continue;
		m = sdl_fields_unpack(event->number, event->bytes, event->len);
		if (m)
			take_report(x, (const RtpStatistics *)m);
		sdl_fields_free(&m);
		x->last = x->next;
	}
	return x->heard;
}

/* Returns when to ask again. */
static int64_t ask(struct listening *x)
{
	struct sim_host *host = x->e->host;
	struct sim_program *phones = sim_host_program(host, "phones");
	PhoneCommand command = PHONE_COMMAND__INIT;
	struct sim_error ignored;

	command.phone = x->phone;
	command.verb = (char *)"audio";
	if (phones)
		sim_host_post(host, phones, PHONES_PHONE_INIT, SIG_PhoneCommand, &command,
			      &ignored);
	x->e->view.expecting = true;
	return sim_host_now(host) + POLL_NS;
}

static int polled(lua_State *L, int status, lua_KContext ctx)
{
	struct listening *x = (struct listening *)ctx;
	struct engine *e = x->e;
	struct sim_judged *j = &e->run->judged[x->judged];
	int64_t now = sim_host_now(e->host);

	(void)status;
	engine_broken(L, e->until);
	engine_interrupted(L);
	x->waited = x->waited || !x->heard;
	if (!x->heard && now < x->deadline_ns + sim_host_slack(e->host, &x->pace))
		return engine_wait_again(L, hears, x, ask(x), polled);
	snprintf(j->seen, sizeof(j->seen), "%s", x->report);
	if (!x->heard || (x->gap_ns >= 0 && x->longest_gap_ms * MS_NS > x->gap_ns))
		engine_miss(L, j, &x->pace, x->phone, &(struct sim_checked){ .caller = x->phone },
			    "expected that %s, but %s", j->text, x->report);
	account_checked(e, actor_at(L, 1), 0);
	account_heard(L, x->last, x->gap_ns >= 0 && !x->waited);
	account_late(L, now - POLL_NS - x->deadline_ns, &x->pace);
	j->took_ns = engine_took(e, x->began_ns, now);
	engine_show_judged(e, j);
	engine_push_event(L, x->last, x->began_ns);
	engine_passed(e);
	return 1;
}

static void read_arguments(lua_State *L, int n, struct listening *x, struct sim_judged *j)
{
	for (int i = 2; i <= n; i++) {
		const struct option *o = option_at(L, i);

		if (o && o->kind == OPTION_WITHIN)
			j->deadline_ns = o->ns;
		else if (o && o->kind == OPTION_CLAUSE)
			snprintf(j->clause, sizeof(j->clause), "%s", o->text);
		else if (i == 2 && lua_istable(L, i))
			read_wanted(L, i, x);
		else
			engine_raise(L, SIM_USAGE, "expect_audio: argument %d is not valid; " USAGE,
				     i);
	}
	if (j->deadline_ns < 0)
		engine_raise(L, SIM_USAGE, "a deadline is required, such as within \"2s\"");
}

static int do_expect_audio(lua_State *L)
{
	struct engine *e = engine_of(L);
	const struct actor *actor = actor_at(L, 1);
	int n = lua_gettop(L);
	struct listening *x;
	struct sim_judged *j;

	if (group_at(L, 1, true))
		return group_each(L, do_expect_audio);
	if (!actor || actor->kind != ACTOR_PHONE)
		engine_raise(L, SIM_USAGE,
			     "expect_audio: the first argument must be a phone; " USAGE);
	loops_step(L);
	j = engine_judge(e, engine_line(L));
	j->deadline_ns = -1;
	x = lua_newuserdatauv(L, sizeof(*x), 0);
	*x = (struct listening){ .e = e,
				 .gap_ns = -1,
				 .judged = e->run->judged_n - 1,
				 .report = "the phone is not running" };
	snprintf(x->phone, sizeof(x->phone), "%s", actor->name);
	read_arguments(L, n, x, j);
	describe_wanted(x, j);
	account_called(L, "expect_audio", NULL);
	if (e->mode == ENGINE_CHECK) {
		engine_push_event(L, SIZE_MAX, 0);
		return 1;
	}
	engine_doing(e, j->line, "waiting until", j->text);
	sim_history_update(e->history);
	x->next = sim_history_n(e->history);
	x->began_ns = sim_host_now(e->host);
	x->deadline_ns = x->began_ns + j->deadline_ns;
	sim_host_pace_begin(e->host, &x->pace);
	x->pace.since_ns = e->run->ready_ns; /* the gap can lie anywhere in the call */
	return engine_wait(L, hears, x, ask(x), polled);
}

void audio_open(struct engine *e)
{
	lua_register(e->L, "expect_audio", do_expect_audio);
}
