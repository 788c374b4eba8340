/* The timers of a cluster. With the defaults, a recovery takes minutes, and few random steps fall
 * after its end. Most seeds therefore write shorter values into their topology. */
#include "sim/verify/explore/plan/plan_private.h"

#include <string.h>

#define DEFAULT_TIMERS_PERCENT 15

static const struct short_timer {
	enum param_id id;
	unsigned least, most;
} short_timers[] = {
	{ PARAM_STATION_AVOID_TIME, 0, 60 },	  { PARAM_STATION_REGISTRATION_RATE, 0, 10 },
	{ PARAM_STATION_BOOT_TIME, 3, 10 },	  { PARAM_SRST_REGISTRATION_TIME, 0, 15 },
	{ PARAM_CCM_START_TIME, 0, 3 },		  { PARAM_CTIM_START_TIME, 0, 3 },
	{ PARAM_WEB_START_TIME, 0, 3 },		  { PARAM_NODE_BOOT_TIME, 0, 10 },
	{ PARAM_PROVIDER_OPEN_TIME, 0, 20 },	  { PARAM_PROVIDER_OPEN_DEVICE_TIME, 0, 2 },
	{ PARAM_DIRECTORY_SERVER_TIMEOUT, 0, 4 }, { PARAM_REPLICATION_CATCH_UP_TIME, 0, 5 },
};

bool plan_seed_has_default_timers(uint64_t seed)
{
	struct prng dice;

	prng_key(&dice, seed, "explore", "default timers");
	return plan_chance(&dice, DEFAULT_TIMERS_PERCENT);
}

static bool sets(const char *source, enum param_id id)
{
	return strstr(source, param_def(id)->name) != NULL;
}

/* On one line, because minimizing removes lines and the values only make sense together. */
static void write_link_timers(FILE *f, unsigned retry_ms)
{
	fprintf(f, "\n\t\t[\"%s\"] = 1000, [\"%s\"] = 3000, [\"%s\"] = %u,",
		param_def(PARAM_SDL_LINK_KEEPALIVE_INTERVAL)->name,
		param_def(PARAM_SDL_LINK_KEEPALIVE_TIMEOUT)->name,
		param_def(PARAM_SDL_LINK_TCP_RETRY_TIME)->name, retry_ms);
}

void plan_timers(const struct plan *p, const char *source, FILE *f)
{
	struct prng dice;
	unsigned percent; /* of the timers that are longer than the least value */

	if (p->default_timers)
		return;
	prng_key(&dice, p->seed, "explore", "short timers");
	/* The steps of models and races expect each recovery at once. */
	percent = plan_seed_model(p->seed) || p->races ? 0 : 25 * plan_roll(&dice, 3);
	if (!sets(source, PARAM_SDL_LINK_KEEPALIVE_TIMEOUT))
		write_link_timers(f, plan_chance(&dice, percent) ? 500 : 0);
	for (size_t i = 0; i < sizeof(short_timers) / sizeof(short_timers[0]); i++) {
		const struct short_timer *t = &short_timers[i];
		unsigned value = t->least;

		if (plan_chance(&dice, percent))
			value += 1 + plan_roll(&dice, t->most - t->least);
		if (!sets(source, t->id))
			fprintf(f, "\n\t\t[\"%s\"] = %u,", param_def(t->id)->name, value);
	}
}
