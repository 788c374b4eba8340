/* gateway_timer.h - timing that simulated gateways and their CallManagers agree on. */
#ifndef COMMON_BASE_GATEWAY_TIMER_H
#define COMMON_BASE_GATEWAY_TIMER_H

#include "common/base/param.h"

/* A timeout in seconds. --speed does not make the other side respond faster, so it stops at 5 s. */
static inline int64_t gateway_timeout_ns(const struct param_set *params, enum param_id id)
{
	const int64_t seconds = param_value(params, id);
	const int64_t least_ns = (seconds < 5 ? seconds : 5) * 1000000000;

	return param_ns(params, id) > least_ns ? param_ns(params, id) : least_ns;
}

/* How long a registration or call lasts without a keepalive: at least two intervals. */
static inline int64_t gateway_silence_ns(const struct param_set *params, bool mgcp)
{
	const int64_t least_ns = 2 * param_ns(params, PARAM_GATEWAY_KEEPALIVE_INTERVAL);
	const int64_t ns = gateway_timeout_ns(params, mgcp ? PARAM_MGCP_KEEPALIVE_TIMEOUT
							   : PARAM_H225_KEEPALIVE_TIMEOUT);

	return ns > least_ns ? ns : least_ns;
}

#endif
