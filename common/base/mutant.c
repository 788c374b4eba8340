#include "common/base/mutant.h"

#include <stdio.h>
#include <string.h>

static const struct mutant mutants[MUTANTS] = {
#define MUTANT(number, id, name_, program_, clause_, seeds_, text_)                                \
	[MUTANT_##id] = { name_, program_, clause_, text_, seeds_ },
#include "common/base/mutant.def"
#undef MUTANT
};

const struct mutant *mutant(enum mutant_id id)
{
	return &mutants[id];
}

struct mutant_set mutants_only(enum mutant_id id)
{
	struct mutant_set set = MUTANTS_NONE;

	mutants_add(&set, id);
	return set;
}

void mutants_add(struct mutant_set *set, enum mutant_id id)
{
	set->bits[id / 8] |= (uint8_t)(1u << id % 8);
}

bool mutants_has(const struct mutant_set *set, enum mutant_id id)
{
	return set->bits[id / 8] & 1u << id % 8;
}

bool mutants_any(const struct mutant_set *set)
{
	return memcmp(set, &MUTANTS_NONE, sizeof(*set)) != 0;
}

int mutants_by_name(const char *names, struct mutant_set *set, const char **unknown)
{
	for (;;) {
		size_t n = strcspn(names, ",");
		unsigned id = 0;

		while (id < MUTANTS &&
		       (strlen(mutants[id].name) != n || strncmp(mutants[id].name, names, n) != 0))
			id++;
		if (id == MUTANTS) {
			*unknown = names;
			return -1;
		}
		mutants_add(set, (enum mutant_id)id);
		if (!names[n])
			return 0;
		names += n + 1;
	}
}

void mutants_names(struct mutant_set set, char *names, size_t size)
{
	size_t at = 0;

	names[0] = '\0';
	for (unsigned id = 0; id < MUTANTS && at < size; id++)
		if (mutants_has(&set, (enum mutant_id)id))
			at += (size_t)snprintf(names + at, size - at, "%s%s", at ? "," : "",
					       mutants[id].name);
}

void mutants_to_decimal(struct mutant_set set, char text[MUTANTS_DECIMAL_SIZE])
{
	text[0] = '\0';
	do {
		unsigned rest = 0;

		for (size_t i = sizeof(set.bits); i-- > 0;) {
			rest = rest << 8 | set.bits[i];
			set.bits[i] = (uint8_t)(rest / 10);
			rest %= 10;
		}
		memmove(text + 1, text, strlen(text) + 1);
		text[0] = (char)('0' + rest);
	} while (mutants_any(&set));
}

int mutants_from_decimal(const char *text, struct mutant_set *set)
{
	*set = MUTANTS_NONE;
	for (; *text >= '0' && *text <= '9'; text++) {
		unsigned carry = (unsigned)(*text - '0');

		for (size_t i = 0; i < sizeof(set->bits); i++) {
			carry += set->bits[i] * 10u;
			set->bits[i] = (uint8_t)carry;
			carry >>= 8;
		}
		if (carry)
			return -1;
	}
	return *text || set->bits[(MUTANTS - 1) / 8] >> ((MUTANTS - 1) % 8 + 1) ? -1 : 0;
}
