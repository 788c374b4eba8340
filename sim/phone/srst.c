#include "sim/phone/srst.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "common/base/checked.h"
#include "common/base/phone_model.h"
#include "common/base/srst.h"
#include "sim/phone/registration.h"

#define NS_PER_S INT64_C(1000000000)

void sim_srst_configure(struct sdl_process *self, const PhoneSrst *srst)
{
	struct sim_phone *phone = sdl_data(self);

	phone->srst.node = srst && srst_is_router(srst->node) ? (uint8_t)srst->node : 0;
	phone->srst.monitor_s = srst && srst->has_monitor_s ? (int32_t)srst->monitor_s : -1;
	if (sim_srst_active(self) && phone->place.at != phone->srst.node)
		phone->place.reset_due = true;
}

bool sim_srst_active(struct sdl_process *self)
{
	const struct sim_phone *phone = sdl_data(self);

	return srst_is_router(phone->place.at);
}

void sim_srst_registered(struct sdl_process *self, char *const *numbers, size_t n)
{
	struct sim_phone *phone = sdl_data(self);
	struct phone_srst *srst = &phone->srst;
	size_t size = 0;

	memset(srst->answers_since_ns, 0, sizeof(srst->answers_since_ns));
	if (sim_srst_active(self)) {
		sdl_info(self, "in SRST fallback");
		return;
	}
	srst->due = false;
	phone->connection.down &= ~PHONE_NODE_BIT(srst->node); /* no poll would clear it */
	sdl_timer_stop(self, SIG_StationSrstTimer);
	sdl_timer_stop(self, SIG_StationConnectionMonitorTimer);
	srst->numbers_n = (uint8_t)(n < PHONE_LINES_MAX ? n : PHONE_LINES_MAX);
	for (size_t i = 0; i < srst->numbers_n; i++)
		size += strlen(numbers[i]) + 1;
	free(srst->numbers);
	srst->numbers = checked_malloc(size + 1);
	for (size_t i = 0, at = 0; i < srst->numbers_n; at += strlen(numbers[i++]) + 1)
		memcpy(srst->numbers + at, numbers[i], strlen(numbers[i]) + 1);
}

uint8_t sim_srst_choose(struct sdl_process *self)
{
	struct sim_phone *phone = sdl_data(self);
	struct phone_srst *srst = &phone->srst;
	const uint64_t router = PHONE_NODE_BIT(srst->node);

	if (!srst->node || !srst->numbers || sdl_timer_running(self, SIG_StationSrstTimer))
		return 0;
	if (!srst->due && param_value(sdl_params(self), PARAM_SRST_REGISTRATION_TIME)) {
		sdl_timer_start_param(self, SIG_StationSrstTimer, PARAM_SRST_REGISTRATION_TIME);
		return 0;
	}
	if (!((phone->connection.down | phone->place.refused) & router) &&
	    sim_connection_reaches(self, srst->node) && sim_phone_cm_usable(self, srst->node))
		return srst->node;
	/* The router is not polled, so the phone simply tries again. */
	phone->connection.down &= ~router;
	phone->place.refused &= ~router;
	sdl_timer_start_param(self, SIG_StationSrstTimer, PARAM_STATION_RETRY_INTERVAL);
	return 0;
}

int sim_phone_on_srst_due(struct sdl_process *self, const struct sdl_signal *sig)
{
	struct sim_phone *phone = sdl_data(self);

	(void)sig;
	phone->srst.due = true;
	if (sdl_state(self) != PHONE_UNREGISTERED || phone->place.booting)
		return sdl_state(self);
	return sim_phone_choose(self);
}

void sim_srst_send_numbers(struct sdl_process *self)
{
	struct sim_phone *phone = sdl_data(self);
	struct sdl_pid db = sim_phone_door(self, phone->place.at);
	DeviceConfig config = DEVICE_CONFIG__INIT;
	LineConfig lines[PHONE_LINES_MAX], *list[PHONE_LINES_MAX];
	uint32_t router = phone->place.at;
	char *number = phone->srst.numbers;
	char name[16], *site = name;

	snprintf(name, sizeof(name), SRST_PARTITION, (unsigned)phone->voice.site);
	for (uint32_t i = 0; i < phone->srst.numbers_n; i++, number += strlen(number) + 1) {
		line_config__init(&lines[i]);
		lines[i].index = i + 1;
		lines[i].dn = number;
		if (router == SRST_NODE_SHARED) {
			lines[i].partition = site;
			lines[i].css = &site;
			lines[i].n_css = 1;
		}
		list[i] = &lines[i];
	}
	config.name = phone->name;
	config.kind = sdl_self(self).type == PHONES_SIP_PHONE ? DEVICE_KIND__DEVICE_SIP_PHONE
							      : DEVICE_KIND__DEVICE_SCCP_PHONE;
	config.has_model = true;
	config.model = phone->model;
	config.group = &router;
	config.n_group = 1;
	config.line = list;
	config.n_line = phone->srst.numbers_n;
	db.type = CM_DB;
	sdl_send(self, db, SIG_SrstPhoneConfig, &config);
}

/* ---- the Connection Monitor Duration ------------------------------------------------------- */

/* The time until the phone may return to the member of that rank; INT64_MAX if it does not answer. */
static int64_t remaining_ns(struct sdl_process *self, unsigned rank)
{
	const struct phone_srst *srst = &((struct sim_phone *)sdl_data(self))->srst;
	const int64_t duration_ns =
		srst->monitor_s < 0 ? param_ns(sdl_params(self), PARAM_CONNECTION_MONITOR_DURATION)
				    : srst->monitor_s * NS_PER_S / sdl_params(self)->speed;

	if (!srst->answers_since_ns[rank])
		return INT64_MAX;
	return srst->answers_since_ns[rank] + duration_ns - sdl_now(self);
}

/* The least of those times that is longer than `above_ns`. */
static int64_t soonest_ns(struct sdl_process *self, int64_t above_ns)
{
	int64_t soonest = INT64_MAX;

	for (unsigned rank = 0; rank < PHONE_GROUP_MAX; rank++) {
		const int64_t left_ns = remaining_ns(self, rank);

		if (left_ns > above_ns && left_ns < soonest)
			soonest = left_ns;
	}
	return soonest;
}

static void start_monitor_timer(struct sdl_process *self)
{
	const int64_t left_ns = soonest_ns(self, 0);

	if (left_ns != INT64_MAX)
		sdl_timer_start(self, SIG_StationConnectionMonitorTimer, left_ns);
}

void sim_srst_answered(struct sdl_process *self, uint8_t node, int64_t sent_ns)
{
	struct sim_phone *phone = sdl_data(self);
	const unsigned rank = sim_place_rank(&phone->place, node);

	if (!sim_srst_active(self) || rank == phone->place.group_n ||
	    phone->srst.answers_since_ns[rank])
		return;
	phone->srst.answers_since_ns[rank] = sent_ns;
	start_monitor_timer(self);
	sdl_timer_start_param(self, SIG_StationPollTimer, PARAM_STATION_RETRY_INTERVAL);
}

void sim_srst_interrupted(struct sdl_process *self, uint8_t node)
{
	struct sim_phone *phone = sdl_data(self);
	const unsigned rank = sim_place_rank(&phone->place, node);

	if (rank < phone->place.group_n)
		phone->srst.answers_since_ns[rank] = 0;
}

bool sim_srst_monitors(struct sdl_process *self)
{
	return sim_srst_active(self) && soonest_ns(self, INT64_MIN) != INT64_MAX;
}

uint64_t sim_srst_withheld(struct sdl_process *self)
{
	const struct sim_phone *phone = sdl_data(self);
	uint64_t nodes = 0;

	for (unsigned rank = 0; sim_srst_active(self) && rank < phone->place.group_n; rank++)
		if (remaining_ns(self, rank) > 0)
			nodes |= PHONE_NODE_BIT(phone->place.group[rank]);
	return nodes;
}

int sim_phone_on_monitor_due(struct sdl_process *self, const struct sdl_signal *sig)
{
	(void)sig;
	if (sim_srst_active(self))
		start_monitor_timer(self);
	return sim_phone_settle(self);
}

void sim_srst_about(struct sdl_process *self, struct sdl_text *text)
{
	const struct sim_phone *phone = sdl_data(self);

	if (phone->srst.node)
		sdl_text_put(text, "srst %u\nnumbers %s\n", phone->srst.node,
			     phone->srst.numbers ? "known" : "unknown");
	if (sim_srst_monitors(self))
		sdl_text_put(text, "monitor %lld\n", (long long)soonest_ns(self, INT64_MIN));
}
