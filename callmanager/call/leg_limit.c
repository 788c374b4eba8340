/* How long a call, and a party's time on hold, may last: service parameters, each with its alarm. */
#include "callmanager/call/leg.h"

#include <stdio.h>

static void limit(struct sdl_process *self, uint16_t timer, enum param_id longest)
{
	int64_t ns = param_ns(sdl_params(self), longest);

	if (ns > 0) /* 0: as long as they like */
		sdl_timer_start(self, timer, ns);
}

void leg_limit_call(struct sdl_process *self)
{
	limit(self, SIG_MaxCallDurationTimer, PARAM_MAX_CALL_DURATION_TIMER);
}

void leg_limit_hold(struct sdl_process *self)
{
	limit(self, SIG_MaxHoldDurationTimer, PARAM_MAX_HOLD_DURATION_TIMER);
}

int leg_on_too_long(struct sdl_process *self, const struct sdl_signal *sig)
{
	const struct leg *leg = sdl_data(self);
	bool held = sig->number == SIG_MaxHoldDurationTimer;
	char call[24];

	snprintf(call, sizeof call, "%u|%u", (unsigned)(leg->gci >> 32), (unsigned)leg->gci);
	sdl_alarm(self, held ? ALARM_MaxHoldDurationTimeout : ALARM_MaxCallDurationTimeout,
		  (const struct alarm_param[]){ { "DeviceName", leg->is->device },
						{ "DirNum", leg->is->line->dn },
						{ "CallId", call } },
		  3);
	return leg_end(self, held ? NOTED(HELD_TOO_LONG) : NOTED(TOO_LONG),
		       CAUSE_CALL_NORMALCALLCLEARING);
}
