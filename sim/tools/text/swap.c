/* Numbers that objects of different types swap.
 *
 * The number is the key of most such objects, so a swap looks like removals and additions. It leaves
 * as many objects as there were, and therefore needs no --prune. */
#include <jansson.h>
#include <stdio.h>

#include "common/db/db.h"
#include "sim/admin/model/model.h"
#include "sim/tools/text/plan.h"

constexpr size_t KEY_SIZE = DB_DN + DB_NAME;

/* These share the numbers of a partition. */
static const enum text_id numbered[] = { TEXT_TRANSLATION, TEXT_ROUTE_PATTERN, TEXT_PARK,
					 TEXT_PICKUP,	   TEXT_NUMBER,	       TEXT_HUNT_PILOT };
constexpr size_t NUMBERED_N = sizeof(numbered) / sizeof(numbered[0]);

static const char *number_of(const struct text_object *o, char key[KEY_SIZE])
{
	const char *partition = text_get(o, "partition");

	snprintf(key, KEY_SIZE, "%s/%s",
		 text_id(o->type) == TEXT_PICKUP ? text_get(o, "number") : o->values[0],
		 partition ? partition : "");
	return key;
}

/* The type of the object that has the same number in the file, if it is another one. */
static enum text_id successor(const json_t *types, const struct text_object *stored)
{
	char key[KEY_SIZE];
	const json_t *type = json_object_get(types, number_of(stored, key));

	if (!type || json_integer_value(type) == text_id(stored->type))
		return TEXT_TYPES;
	return (enum text_id)json_integer_value(type);
}

void plan_mark_swapped(struct plan *p)
{
	json_t *types = json_object();
	bool takes_over[TEXT_TYPES + 1] = {};
	char key[KEY_SIZE];

	for (size_t i = 0; i < NUMBERED_N; i++)
		TEXT_EACH (o, &p->wanted, numbered[i])
			json_object_set_new_nocheck(types, number_of(o, key),
						    json_integer(numbered[i]));
	for (size_t i = 0; i < NUMBERED_N; i++)
		TEXT_EACH (o, &p->stored, numbered[i])
			takes_over[successor(types, o)] = true;
	for (size_t i = 0; i < NUMBERED_N; i++)
		TEXT_EACH (o, &p->stored, numbered[i])
			if (takes_over[numbered[i]] && successor(types, o) != TEXT_TYPES)
				o->marks = PLAN_SWAPPED;
	json_decref(types);
}
