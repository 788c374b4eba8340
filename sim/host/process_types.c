#include "sim/host/process_types.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>

#include "callmanager/base/callmanager.h"
#include "ctimanager/ctimanager.h"
#include "sdl/view/trace.h"
#include "sim/apps/framework/app.h"
#include "sim/host/host.h"
#include "sim/host/management.h"
#include "sim/phone/phones.h"

/* The tables are const; the programs' own functions know which they have. */
static const struct sdl_type *find(const struct sdl_config *config, uint8_t number)
{
	for (uint8_t i = 0; i < config->types_n; i++)
		if (config->types[i]->number == number)
			return config->types[i];
	return NULL;
}

static const struct sdl_type *of_app(struct sdl_config *config, uint8_t number)
{
	struct sim_app_options o = { .provider = { .user = "", .password = "", .instance = "" },
				     .node = 102 };
	struct sim_app *app = sim_app_new(&o);
	const struct sdl_type *type;

	sim_app_program(config, app);
	type = find(config, number);
	sim_app_destroy(&app);
	return type;
}

static const struct sdl_type *look_up(uint16_t app, uint8_t number)
{
	struct sdl_config config = { .node = 1, .app = app, .incarnation = 1, .name = "" };
	struct cm_context cm = { 0 };
	struct phones_context phones = { 0 };

	switch (app) {
	case SDL_APP_CALLMANAGER:
		cm_program(&config, &cm);
		return find(&config, number);
	case SDL_APP_CTIMANAGER:
		ctim_program(&config);
		return find(&config, number);
	case SDL_APP_PHONES:
		phones_program(&config, &phones);
		return find(&config, number);
	case SDL_APP_MANAGEMENT:
		management_program(&config);
		return find(&config, number);
	case SDL_APP_CTI:
		return of_app(&config, number);
	default:
		return NULL;
	}
}

/* A trace asks for every entry, and look_up() sets up a whole program. */
const struct sdl_type *sim_type_of(void *arg, uint16_t app, uint8_t number)
{
	static _Thread_local struct cached_type {
		uint32_t key;
		const struct sdl_type *type;
	} cache[257];
	const uint32_t key = (uint32_t)app << 8 | number;
	struct cached_type *slot = &cache[key % (sizeof(cache) / sizeof(cache[0]))];

	(void)arg;
	if (slot->key != key || !slot->type)
		*slot = (struct cached_type){ key, look_up(app, number) };
	return slot->type;
}

int64_t sim_host_day_ns(const struct sim_host *host)
{
	return sim_host_is_virtual(host) ? SDL_TRACE_VIRTUAL_DAY_NS : sim_record_day_ns();
}

int64_t sim_record_day_ns(void)
{
	struct timespec wall, mono;
	struct tm local;

	clock_gettime(CLOCK_REALTIME, &wall);
	clock_gettime(CLOCK_MONOTONIC, &mono);
	localtime_r(&wall.tv_sec, &local);
	return ((int64_t)local.tm_hour * 3600 + local.tm_min * 60 + local.tm_sec - mono.tv_sec) *
		       1000000000 +
	       wall.tv_nsec - mono.tv_nsec;
}

int64_t sim_record_epoch_ns(void)
{
	struct timespec wall, mono;

	clock_gettime(CLOCK_REALTIME, &wall);
	clock_gettime(CLOCK_MONOTONIC, &mono);
	return (int64_t)(wall.tv_sec - mono.tv_sec) * 1000000000 + wall.tv_nsec - mono.tv_nsec;
}
