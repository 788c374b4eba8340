/* Cc: the node-wide part of call control. It chooses the first call identifier of this incarnation,
 * and throttles new calls (Code Yellow).
 *
 *	ready --delay above the entry latency--> code_yellow --delay below the exit latency--> ready
 *	code_yellow --Code Yellow Duration--> Code Red: the program exits
 *
 * The expected delay is whatever the last CcOverloadInd said. It is never measured, so the load of
 * the machine cannot change the outcome of a test. */
#include "callmanager/call/throttle.h"

#include <inttypes.h>
#include <stdio.h>

enum { READY = 0, CODE_YELLOW = 1 };

static const struct sdl_state states[] = {
	[READY] = { "ready", 0, PARAM_NONE, "" },
	[CODE_YELLOW] = { "code_yellow", SIG_CodeYellowDurationTimer, PARAM_NONE, NULL },
};

static sdl_handler on_init, on_delay, on_delay_throttling, on_code_red, on_cdr_alarm;

static const struct sdl_row rows[] = {
	{ SDL_ANY, SIG_CcInitReq, on_init, 0 },
	{ READY, SIG_CcOverloadInd, on_delay, TO(CODE_YELLOW) },
	{ CODE_YELLOW, SIG_CcOverloadInd, on_delay_throttling, TO(READY) },
	{ CODE_YELLOW, SIG_CodeYellowDurationTimer, on_code_red, 0 },
	{ SDL_ANY, SIG_CdrAlarmInd, on_cdr_alarm, 0 },
};

#define DURATION_UNLIMITED 99999

struct cc {
	int64_t delay_ms;
	int64_t entered_ns;
	int64_t entries;
};

/* A handle of a call from before a restart must not fit a call of now: the base moves on with the
 * time, and by a second's worth of calls with each start, however soon it follows. A CallManager
 * makes far fewer legs in a second than this, and the numbers last for days.
 *
 * A node's range (cm_call_id) has 19 bits, so a power of two would repeat the same IDs after a restart
 * every 64 seconds. With this value, two bases within ten minutes differ by at least 467 there, and
 * none are equal for six days. */
#define CI_PER_SECOND 8271

static int on_init(struct sdl_process *self, const struct sdl_signal *sig)
{
	int64_t seconds = sdl_now(self) / 1000000000 + (int64_t)cm_context(self)->incarnation - 1;
	CcInitResult res = CC_INIT_RESULT__INIT;

	cm_context(self)->ci_base = (uint32_t)(seconds * CI_PER_SECOND);
	res.ok = true;
	sdl_send(self, sig->from, SIG_CcInitRes, &res);
	return sdl_state(self);
}

bool cm_throttle_call(struct sdl_process *self, uint64_t gci, const char *device,
		      const char *calling)
{
	struct cm_context *context = cm_context(self);

	if (!context->code_yellow)
		return false;
	context->calls_throttled++;
	sdl_count(self, COUNTER_CALLS_REJECTED_DUE_TO_THROTTLING, 1);
	sdl_info(self, "Code Yellow: the new call is refused");
	CM_NOTE(self, gci, CODE_YELLOW, .device = (char *)device, .number = (char *)calling);
	return true;
}

/* Raises an alarm with the four parameters that all three share, followed by `rest`. The names are
 * those of the alarm's definition. */
static void raise_alarm(struct sdl_process *self, enum alarm_id id, const int64_t *rest, size_t n)
{
	const struct param_set *set = sdl_params(self);
	const int64_t shared[] = { ((const struct cc *)sdl_data(self))->delay_ms,
				   param_value(set, PARAM_CODE_YELLOW_ENTRY_LATENCY),
				   param_value(set, PARAM_CODE_YELLOW_EXIT_LATENCY),
				   param_value(set, PARAM_THROTTLE_SAMPLE_SIZE) };
	const size_t first = sizeof shared / sizeof shared[0];
	struct alarm_param params[ALARM_PARAMS_MAX];
	char text[ALARM_PARAMS_MAX][24];

	for (size_t i = 0; i < first + n; i++) {
		snprintf(text[i], sizeof text[i], "%" PRId64,
			 i < first ? shared[i] : rest[i - first]);
		params[i] = (struct alarm_param){ alarm_def(id)->params[i], text[i] };
	}
	sdl_alarm(self, id, params, first + n);
}

static int64_t take_delay(struct sdl_process *self, const struct sdl_signal *sig)
{
	struct cc *cc = sdl_data(self);
	const int64_t delay_ms = ((const CcOverload *)sig->msg)->delay_ms;

	sdl_count(self, COUNTER_AVERAGE_EXPECTED_DELAY, delay_ms - cc->delay_ms);
	return cc->delay_ms = delay_ms;
}

static int on_delay(struct sdl_process *self, const struct sdl_signal *sig)
{
	const struct param_set *set = sdl_params(self);
	struct cc *cc = sdl_data(self);

	if (take_delay(self, sig) <= param_value(set, PARAM_CODE_YELLOW_ENTRY_LATENCY) ||
	    !param_value(set, PARAM_THROTTLE_SAMPLE_SIZE))
		return READY;
	cm_context(self)->code_yellow = true;
	cm_context(self)->calls_throttled = 0;
	cc->entered_ns = sdl_now(self);
	cc->entries++;
	sdl_count(self, COUNTER_CODE_YELLOW_ENTRY_EXIT, 1);
	sdl_count(self, COUNTER_TOTAL_CODE_YELLOW_ENTRY, 1);
	raise_alarm(self, ALARM_CodeYellowEntry, &cc->entries, 1);
	if (param_value(set, PARAM_CODE_YELLOW_DURATION) != DURATION_UNLIMITED)
		sdl_timer_start_param(self, SIG_CodeYellowDurationTimer,
				      PARAM_CODE_YELLOW_DURATION);
	return CODE_YELLOW;
}

static int on_delay_throttling(struct sdl_process *self, const struct sdl_signal *sig)
{
	const struct cc *cc = sdl_data(self);
	/* The three queue depths that follow are 0, because an injected delay queues nothing. */
	const int64_t rest[6] = { (sdl_now(self) - cc->entered_ns) / 1000000,
				  cm_context(self)->calls_throttled, cc->entries };

	if (take_delay(self, sig) >= param_value(sdl_params(self), PARAM_CODE_YELLOW_EXIT_LATENCY))
		return CODE_YELLOW;
	cm_context(self)->code_yellow = false;
	sdl_count(self, COUNTER_CODE_YELLOW_ENTRY_EXIT, -1);
	raise_alarm(self, ALARM_CodeYellowExit, rest, sizeof rest / sizeof rest[0]);
	return READY;
}

static int on_code_red(struct sdl_process *self, const struct sdl_signal *sig)
{
	const struct cc *cc = sdl_data(self);
	const int64_t rest[] = { param_value(sdl_params(self), PARAM_CODE_YELLOW_DURATION),
				 cm_context(self)->calls_throttled, cc->entries, cc->entries - 1 };

	(void)sig;
	sdl_count(self, COUNTER_CODE_RED_ENTRY_EXIT, 1);
	raise_alarm(self, ALARM_CodeRedEntry, rest, sizeof rest / sizeof rest[0]);
	sdl_halt(self, CM_EXIT_CODE_RED);
	return CODE_YELLOW;
}

static int on_cdr_alarm(struct sdl_process *self, const struct sdl_signal *sig)
{
	const CdrAlarm *ind = sig->msg;

	if (ind->alarm == ALARM_CDRAgentSendFileFailed ||
	    ind->alarm == ALARM_CDRAgentSendFileFailedContinues)
		sdl_alarm(self, ind->alarm,
			  (struct alarm_param[]){ { "Reason", ind->reason },
						  { "Publisher", ind->publisher } },
			  2);
	else if (ind->alarm == ALARM_CDRWriteFailed)
		sdl_alarm(self, ind->alarm, &(struct alarm_param){ "Reason", ind->reason }, 1);
	else if (ind->alarm == ALARM_EMRequestRefused && ind->device && ind->user)
		sdl_alarm(self, ind->alarm,
			  (struct alarm_param[]){ { "Reason", ind->reason },
						  { "DeviceName", ind->device },
						  { "UserID", ind->user } },
			  3);
	return sdl_state(self);
}

const struct sdl_type cm_cc = {
	.name = "Cc",
	.number = CM_CC,
	.at_start = true,
	.size = sizeof(struct cc),
	.states = states,
	.states_n = sizeof states / sizeof states[0],
	.rows = rows,
	.rows_n = sizeof rows / sizeof rows[0],
};
