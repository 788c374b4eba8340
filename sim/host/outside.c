#include "sim/host/outside.h"

#include <stdlib.h>
#include <string.h>

#include "common/base/checked.h"
#include "common/msg/address.h"
#include "sim/host/host_private.h"

const OutsidePlug *sim_host_outside_at(const struct sim_host *host, size_t index)
{
	return index < OUTSIDE_PEERS_MAX ? host->outside[index] : NULL;
}

/* The index of that peer, or else the first free one. */
static size_t index_of(const struct sim_host *host, const char *name)
{
	size_t i = 0;

	while (sim_host_outside_at(host, i) && strcmp(host->outside[i]->phone, name) != 0)
		i++;
	return i;
}

const OutsidePlug *sim_host_outside(const struct sim_host *host, const char *name)
{
	return sim_host_outside_at(host, index_of(host, name));
}

static OutsidePlug *copy(const OutsidePlug *plug)
{
	size_t size = outside_plug__get_packed_size(plug);
	uint8_t *bytes = checked_malloc(size);
	OutsidePlug *result;

	outside_plug__pack(plug, bytes);
	result = outside_plug__unpack(NULL, size, bytes);
	if (!result)
		abort();
	free(bytes);
	return result;
}

int sim_host_outside_start(struct sim_host *host, OutsidePlug *plug, struct sim_error *err)
{
	struct sim_program *phones = sim_host_program(host, "phones");
	size_t i = index_of(host, plug->phone);

	if (i == OUTSIDE_PEERS_MAX)
		return sim_fail(err, SIM_USAGE, "at most %d outside peers can be simulated",
				OUTSIDE_PEERS_MAX);
	if (phones && phones->state == SIM_DOWN)
		return sim_fail(
			err, SIM_USAGE,
			"outside peers run in the program phones, which is down; start it first");
	plug->host = OUTSIDE_FIRST_HOST + (uint32_t)i;
	outside_plug__free_unpacked(host->outside[i], NULL);
	host->outside[i] = copy(plug);
	if (phones && (host->plug || !phones->was_ready))
		return 0;
	if (phones)
		return sim_host_post(host, phones, PHONES_PHONE_INIT, SIG_OutsidePlug, plug, err);
	phones = sim_host_declare(host, SIM_NODE_PHONES, SDL_APP_PHONES, "phones", "");
	return phones ? sim_host_start(host, phones, err)
		      : sim_fail(err, SIM_USAGE, "more than %d programs", SIM_PROGRAMS_MAX);
}

void sim_host_outside_plug(struct sim_host *host, struct sim_program *phones)
{
	struct sim_error ignored;

	for (size_t i = 0; sim_host_outside_at(host, i); i++)
		sim_host_post(host, phones, PHONES_PHONE_INIT, SIG_OutsidePlug, host->outside[i],
			      &ignored);
}

void sim_host_outside_free(struct sim_host *host)
{
	for (size_t i = 0; i < OUTSIDE_PEERS_MAX; i++)
		outside_plug__free_unpacked(host->outside[i], NULL);
}

int sim_host_noise(struct sim_host *host, const struct sim_noise *noise, struct sim_error *err)
{
	if (!host->ops->noise)
		return sim_fail(err, SIM_USAGE,
				"noise needs the simulation backend (--host=virtual)");
	sim_fault_log(host, FAULT_NOISE, .values = { noise->lost, noise->duplicated, noise->late });
	host->noisy = noise->lost || noise->duplicated || noise->late;
	host->ops->noise(host, noise);
	return 0;
}
