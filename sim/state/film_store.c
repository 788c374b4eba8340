/* The things, values and changes of a film, within a bounded size, and their JSON. */
#include "sim/state/film_private.h"

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>
#include <sys/param.h>

#include "common/base/checked.h"
#include "sim/base/json_text.h"

#define DETAILS_MAX	  8000
#define CHANGES_MAX	  50000
#define CHANGES_PER_THING 16

char *film_text_of(json_t *value)
{
	char *text = checked_pointer(
		json_dumps(value, JSON_COMPACT | JSON_ENCODE_ANY | JSON_REAL_PRECISION(15)));

	json_decref(value);
	return text;
}

json_t *film_ms(int64_t ns)
{
	const int64_t us = ns / 1000;

	return json_real((double)us / 1000);
}

/* ---- things and values ---- */

struct film_thing *film_find(const struct sim_film *f, enum film_kind kind, const char *name)
{
	char key[SIM_NOTE_SIZE];
	const size_t len = strnlen(name, sizeof(key) - 1);
	struct film_thing *thing;

	*key = (char)('a' + kind);
	memcpy(key + 1, name, len);
	HASH_FIND(hh, f->names, key, len + 1, thing);
	return thing;
}

struct film_thing *film_thing(struct sim_film *f, enum film_kind kind, const char *name,
			      json_t *description)
{
	struct film_thing *thing = film_find(f, kind, name);
	const size_t len = strnlen(name, SIM_NOTE_SIZE - 1);
	char *text = film_text_of(description);

	if (thing && !strcmp(thing->description, text)) {
		free(text);
		return thing;
	}
	if (thing) {
		film_set(f, thing, NULL, 0);
		thing->cast = false;
		HASH_DEL(f->names, thing);
	}
	thing = checked_calloc(1, sizeof(*thing) + len + 2);
	thing->kind = kind;
	thing->number = (uint32_t)f->things_n;
	thing->seq = f->seq++;
	thing->description = text;
	*thing->key = (char)('a' + kind);
	memcpy(thing->key + 1, name, len);
	HASH_ADD_KEYPTR(hh, f->names, thing->key, len + 1, thing);
	if (f->things_n % 1024 == 0)
		f->things = checked_realloc(f->things,
					    (f->things_n + 1024) * sizeof(struct film_thing *));
	return f->things[f->things_n++] = thing;
}

static struct film_value *hold(struct sim_film *f, const void *bytes, size_t size)
{
	struct film_value *value;

	if (!size)
		return NULL;
	HASH_FIND(hh, f->values, bytes, size, value);
	if (!value) {
		value = checked_calloc(1, sizeof(*value) + size);
		value->size = size;
		memcpy(value->bytes, bytes, size);
		HASH_ADD_KEYPTR(hh, f->values, value->bytes, size, value);
	}
	value->users++;
	return value;
}

static void release(struct sim_film *f, struct film_value *value)
{
	if (!value || --value->users)
		return;
	HASH_DEL(f->values, value);
	free(value);
}

/* ---- changes ---- */

static bool is_detail(const struct film_thing *thing)
{
	return thing->kind >= FILM_CALLS;
}

/* Of the older half of the details, or of the other changes, keeps the last one of each thing. The
 * film is then right from the end of that half on. */
static void merge_old(struct sim_film *f, bool details)
{
	size_t old = (details ? f->details_n : f->changes_n - f->details_n) / 2, end = 0, kept = 0;

	while (old)
		old -= is_detail(f->changes[end++].thing) == details;
	for (size_t i = 0; i < f->things_n; i++)
		f->things[i]->kept = false;
	for (size_t i = end; i-- > 0;) {
		struct film_change *c = &f->changes[i];

		if (is_detail(c->thing) != details || !c->thing->kept) {
			c->thing->kept = true;
			continue;
		}
		f->merged_ns = MAX(f->merged_ns, f->changes[end - 1].at_ns);
		f->details_n -= details;
		release(f, c->value);
		c->thing = NULL;
	}
	for (size_t i = 0; i < f->changes_n; i++)
		if (f->changes[i].thing)
			f->changes[kept++] = f->changes[i];
	f->changes_n = kept;
	if (details)
		f->details_kept = f->details_n;
}

bool film_set(struct sim_film *f, struct film_thing *thing, const void *bytes, size_t size)
{
	const struct film_value *old = thing->value;

	/* The same mark or event can occur twice. */
	if (thing->kind != FILM_MARK && thing->kind != FILM_EVENT &&
	    (old && size ? old->size == size && !memcmp(old->bytes, bytes, size) : !old && !size))
		return false;
	if (thing->kind < FILM_MARK || thing->kind == FILM_CALLS)
		film_outdate(f);
	if (f->changes_n == f->changes_size) {
		f->changes_size = 2 * f->changes_size + 256;
		f->changes = checked_realloc(f->changes, f->changes_size * sizeof(*f->changes));
	}
	thing->value = hold(f, bytes, size);
	thing->changed_ns = f->now_ns;
	f->changes[f->changes_n++] =
		(struct film_change){ f->now_ns, f->seq++, thing, thing->value, 0 };
	f->details_n += is_detail(thing);
	if (thing->kind < FILM_MARK || thing->kind == FILM_CALLS || thing->kind == FILM_STORY)
		f->events++;
	if (thing->kind < FILM_MARK && !f->stale_ns)
		f->stale_ns = MAX(f->now_ns, 1);
	f->last_ns = MAX(f->last_ns, f->now_ns);
	if (f->details_n > MAX(DETAILS_MAX, f->details_kept * 5 / 4))
		merge_old(f, true);
	if (f->changes_n - f->details_n > CHANGES_MAX + CHANGES_PER_THING * f->things_n)
		merge_old(f, false);
	return true;
}

bool film_set_json(struct sim_film *f, struct film_thing *thing, json_t *value)
{
	char *text = value ? film_text_of(value) : NULL;
	const bool changed = film_set(f, thing, text, text ? strlen(text) + 1 : 0);

	free(text);
	return changed;
}

void film_blame(struct sim_film *f, uint32_t cause)
{
	f->changes[f->changes_n - 1].cause = cause;
}

void film_event(struct sim_film *f, const char *name, json_t *value)
{
	struct film_thing *thing = film_find(f, FILM_EVENT, name);

	if (!thing)
		thing = film_thing(f, FILM_EVENT, name,
				   json_pack("[s, o]", "event", sim_json_text(name)));
	film_set_json(f, thing, value);
}

void film_store_free(struct sim_film *f)
{
	struct film_value *value = f->values;

	HASH_CLEAR(hh, f->values);
	for (struct film_value *next; value; value = next) {
		next = value->hh.next;
		free(value);
	}
	HASH_CLEAR(hh, f->names);
	for (size_t i = 0; i < f->things_n; i++) {
		film_forget_legs(f->things[i]);
		free(f->things[i]->legs);
		free(f->things[i]->description);
		free(f->things[i]);
	}
	free(f->things);
	free(f->changes);
}

/* ---- JSON: jansson encodes each thing and value, and the lists are joined here ---- */

static void print_value(FILE *out, const struct film_change *c)
{
	char *text = NULL;

	if (c->thing->kind == FILM_DEVICE)
		text = film_text_of(film_device_json(c->value));
	else if (c->thing->kind == FILM_CALLS)
		text = film_text_of(film_calls_json(c->value));
	fprintf(out, ",%s", text ? text : c->value->bytes);
	free(text);
}

static void print_causes(FILE *out, const struct film_change *first, const struct film_change *end)
{
	for (const struct film_change *c = first; c < end; c++)
		if (c == first || c->cause != c[-1].cause)
			fprintf(out, "%s%td,%" PRIu32, c > first ? "," : "", c - first, c->cause);
}

char *film_print(struct sim_film *f, uint64_t since)
{
	const struct film_change *end = f->changes + f->changes_n, *first = end;
	size_t thing = f->things_n, size;
	int64_t last_us = 0, last_thing = 0;
	uint32_t values = 0;
	char *text = NULL;
	FILE *out = checked_memstream(&text, &size);
	char *head = film_text_of(json_pack("{s:I, s:I, s:o, s:o, s:o}", "since", (json_int_t)since,
					    "next", (json_int_t)f->seq, "now",
					    film_ms(MAX(f->last_ns, sim_host_now(f->host))), "lost",
					    film_ms(f->lost_ns), "merged", film_ms(f->merged_ns)));

	while (first > f->changes && first[-1].seq >= since)
		first--;
	while (thing && f->things[thing - 1]->seq >= since)
		thing--;
	fprintf(out, "%.*s,\"things\":[", (int)strlen(head) - 1, head);
	free(head);
	for (size_t i = thing; i < f->things_n; i++)
		fprintf(out, "%s%s", i > thing ? "," : "", f->things[i]->description);
	fputs("],\"values\":[null", out);
	for (const struct film_change *c = first; c < end; c++)
		if (c->value && !c->value->number) {
			c->value->number = ++values;
			print_value(out, c);
		}
	fputs("],\"changes\":[", out);
	for (const struct film_change *c = first; c < end; c++) {
		fprintf(out, "%s%" PRId64 ",%" PRId64 ",%" PRIu32, c > first ? "," : "",
			c->at_ns / 1000 - last_us, c->thing->number - last_thing,
			c->value ? c->value->number : 0);
		last_us = c->at_ns / 1000;
		last_thing = c->thing->number;
	}
	fputs("],\"causes\":[", out);
	print_causes(out, first, end);
	fputs("]}", out);
	for (const struct film_change *c = first; c < end; c++)
		if (c->value)
			c->value->number = 0;
	fclose(out);
	return text;
}
