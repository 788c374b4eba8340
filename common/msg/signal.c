#include "common/msg/signal.h"

#include <string.h>

#include "common/msg/messages.h"

const struct signal_def signal_defs[SIGNAL_COUNT] = {
#define SIGNAL(number, name, klass, reach, message)                                                \
	[SIG_##name] = { #name, SIGNAL_##klass, REACH_##reach, &message##__descriptor },
#include "common/msg/signal.def"
#undef SIGNAL
};

uint16_t signal_by_name(const char *name)
{
	for (uint16_t i = SIG_NONE + 1; i < SIGNAL_COUNT; i++)
		if (!strcmp(signal_defs[i].name, name))
			return i;
	return SIG_NONE;
}

static uint32_t mix(uint32_t hash, const char *text)
{
	for (const char *c = text; *c; c++)
		hash = (hash ^ (uint8_t)*c) * 16777619u;
	return (hash ^ 0xff) * 16777619u;
}

uint32_t signal_fingerprint(void)
{
	uint32_t hash = 2166136261u;

	for (uint16_t i = SIG_NONE + 1; i < SIGNAL_COUNT; i++) {
		const ProtobufCMessageDescriptor *m = signal_defs[i].message;

		hash = mix(hash, signal_defs[i].name);
		for (unsigned f = 0; f < m->n_fields; f++) {
			hash = mix(hash, m->fields[f].name);
			hash = (hash ^ m->fields[f].id) * 16777619u;
		}
	}
	return hash;
}
