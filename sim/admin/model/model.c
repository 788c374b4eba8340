/* The objects of a model, and the one spelling of their values. */
#include "sim/admin/model/model.h"

#include <stdlib.h>
#include <string.h>
#include <strings.h>

#include "common/base/checked.h"
#include "common/base/e164.h"
#include "common/base/hash.h"
#include "sim/base/data.h"
#include "sim/topology/site.h"

#define KEY_SIZE 600

const char *text_get(const struct text_object *o, const char *key)
{
	const int i = o ? text_field(o->type, key) : -1;

	return i < 0 ? NULL : o->values[i];
}

struct db_names text_get_list(const struct text_object *o, const char *key)
{
	const int i = o && o->lists ? text_field(o->type, key) : -1;

	if (i < 0)
		return (struct db_names){ NULL, 0 };
	return o->lists[i].stored.n ? o->lists[i].stored : o->lists[i].members;
}

struct text_object *text_having(const struct text_model *m, enum text_id id, const char *key,
				const char *value)
{
	TEXT_EACH (o, m, id)
		if (text_same(text_get(o, key), value))
			return o;
	return NULL;
}

bool text_same(const char *a, const char *b)
{
	return a == b || (a && b && !strcmp(a, b));
}

const char *text_spelled(const struct text_field *f, const char *value, char buffer[16])
{
	if (value)
		return value;
	if (f->holds == TOPOLOGY_FLAG)
		return f->usual ? "true" : "false";
	if (f->reference == ADMIN_REF_LOCATION)
		return SIM_MAIN_SITE;
	if (f->words)
		return f->usual ? f->words[f->usual - 1] : "";
	if (f->holds != TOPOLOGY_INTEGER || f->usual < f->min)
		return f->preset ? f->preset : "";
	snprintf(buffer, 16, "%d", f->usual);
	return buffer;
}

struct text_object *text_new(struct text_model *m, enum text_id id, const void *entry)
{
	const struct text_type *type = text_type(id);
	struct text_object *o =
		sim_memory_alloc(m->memory, sizeof(*o) + type->n * sizeof(*o->values));

	o->type = type;
	o->entry = entry;
	return o;
}

static int by_text(const void *a, const void *b)
{
	return strcmp(*(const char *const *)a, *(const char *const *)b);
}

/* Sorts a set, and removes the backslash before the plus sign of a number. */
void text_put_list(struct text_model *m, struct text_object *o, int field, const char *const *names,
		   size_t n)
{
	const struct text_field *f = &o->type->fields[field];
	size_t size = 1, kept = 0;
	const char **copy;
	char *end;

	o->values[field] = NULL;
	if (!n && !o->lists)
		return;
	if (!o->lists)
		o->lists = sim_memory_alloc(m->memory, o->type->n * sizeof(*o->lists));
	copy = (const char **)sim_memory_alloc(m->memory, (n + 1) * sizeof(*copy));
	for (size_t i = 0; i < n; i++) {
		copy[i] = sim_memory_text(m->memory, f->reference == ADMIN_REF_NUMBER
							     ? e164_plain(names[i])
							     : names[i]);
		size += strlen(copy[i]) + 12;
	}
	if (f->how & TEXT_SET)
		qsort((void *)copy, n, sizeof(*copy), by_text);
	end = sim_memory_alloc(m->memory, size);
	o->values[field] = n ? end : NULL;
	for (size_t i = 0; i < n; i++)
		if (!kept || !(f->how & TEXT_SET) || strcmp(copy[i], copy[kept - 1]) != 0) {
			copy[kept++] = copy[i];
			end += sprintf(end, "%zu:%s", strlen(copy[i]), copy[i]);
		}
	o->lists[field].members = (struct db_names){ copy, kept };
}

struct db_names text_members(const struct text_object *o, size_t field)
{
	return o && o->lists ? o->lists[field].members : (struct db_names){ NULL, 0 };
}

const char *text_value(const struct text_field *f, const char *raw)
{
	if (f->holds == TOPOLOGY_FLAG) {
		const bool on = raw && (*raw == 't' || *raw == '1');

		return on == f->usual ? NULL : on ? "true" : "false";
	}
	if (!raw || !*raw)
		return NULL;
	if (f->holds == TOPOLOGY_INTEGER) {
		const long number = strtol(raw, NULL, 10);

		if (number == f->usual)
			return NULL;
		for (long i = 0; f->words && f->words[i]; i++)
			if (i + 1 == number)
				return f->words[i];
	}
	if (f->preset && !strcasecmp(raw, f->preset))
		return NULL;
	return f->admin->digits ? e164_plain(raw) : raw;
}

void text_put(struct text_model *m, struct text_object *o, int field, const char *raw)
{
	if (o->type->fields[field].holds == TOPOLOGY_LIST) {
		char *copy = checked_strdup(raw ? raw : "");
		struct db_names list;

		admin_split(NULL, ADMIN_REF_NONE, copy, &list);
		text_put_list(m, o, field, list.names, list.n);
		free((void *)list.names);
		free(copy);
		return;
	}
	raw = text_value(&o->type->fields[field], raw);
	o->values[field] = raw ? sim_memory_text(m->memory, raw) : NULL;
	if (!field && !o->values[0])
		o->values[0] = "";
}

void text_set(struct text_model *m, struct text_object *o, const char *key, const char *raw)
{
	const int i = text_field(o->type, key);

	if (i >= 0)
		text_put(m, o, i, raw);
}

/* The slot that has the key, or the free one for it. */
static struct text_slot *slot_of(const struct text_index *index, uint64_t hash, const char *key)
{
	for (size_t i = hash;; i++) {
		struct text_slot *slot = &index->slots[i & (index->size - 1)];

		if (!slot->object || (key && slot->hash == hash && !strcmp(slot->object->key, key)))
			return slot;
	}
}

static void grow(struct text_index *index)
{
	const struct text_index old = *index;

	index->size = old.size ? 4 * old.size : 16;
	index->slots = checked_calloc(index->size, sizeof(*index->slots));
	for (size_t i = 0; i < old.size; i++)
		if (old.slots[i].object)
			*slot_of(index, old.slots[i].hash, NULL) = old.slots[i];
	free(old.slots);
}

struct text_object *text_find(const struct text_model *m, enum text_id id, const char *key)
{
	return key && m->index[id].n ? slot_of(&m->index[id], hash64_text(0, key), key)->object
				     : NULL;
}

static const char *first_key(const struct text_object *o)
{
	return strcmp(o->type->fields[0].column, "dnorpattern") ? o->values[0]
								: e164_plain(o->values[0]);
}

static const char *joined(char key[KEY_SIZE], const char *first, const char *second)
{
	if (!second)
		return first;
	snprintf(key, KEY_SIZE, "%s/%s", first, second);
	return key;
}

struct text_object *text_enter(struct text_model *m, struct text_object *o)
{
	const enum text_id id = text_id(o->type);
	struct text_index *index = &m->index[id];
	struct text_slot *slot;
	uint64_t hash;
	char key[KEY_SIZE];

	o->key = first_key(o);
	for (size_t i = 1; i < o->type->n; i++)
		if ((o->type->fields[i].how & ADMIN_KEY) && o->values[i])
			o->key = sim_memory_text(m->memory, joined(key, o->key, o->values[i]));
	if (2 * index->n >= index->size)
		grow(index);
	hash = hash64_text(0, o->key);
	slot = slot_of(index, hash, o->key);
	if (slot->object)
		return slot->object;
	*slot = (struct text_slot){ hash, o };
	*(index->n++ ? &index->last->next : &m->objects[id]) = o;
	index->last = o;
	return o;
}

struct text_object *text_referred(const struct text_model *m, enum admin_reference reference,
				  const char *name)
{
	for (enum text_id id = 0; id < TEXT_TYPES; id++) {
		struct text_object *o =
			m->objects[id] && m->objects[id]->type->referred_as >> reference & 1
				? text_find(m, id, name)
				: NULL;

		if (o && !o->omitted)
			return o;
	}
	return NULL;
}

static long index_of(const struct text_object *line)
{
	return strtol(strrchr(line->key, '/') + 1, NULL, 10);
}

void text_link_lines(struct text_model *m)
{
	TEXT_EACH (line, m, TEXT_LINE) {
		struct text_object **at;
		char key[KEY_SIZE];

		line->device = text_referred(m, ADMIN_REF_DEVICE, line->values[0]);
		line->number =
			text_find(m, TEXT_NUMBER,
				  joined(key, text_get(line, "dn"), text_get(line, "partition")));
		if (line->omitted || !line->device || !line->number)
			continue;
		for (at = &line->device->line; *at && index_of(*at) < index_of(line);)
			at = &(*at)->line;
		line->line = *at;
		*at = line;
	}
}

void text_free(struct text_model *m)
{
	for (enum text_id id = 0; id < TEXT_TYPES; id++)
		free(m->index[id].slots);
	sim_topology_destroy(&m->owned);
	sim_memory_free(&m->memory);
	*m = (struct text_model){ 0 };
}
