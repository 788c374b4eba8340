/* Names, lists of names, and what is at a site. */
#include "sim/tools/design/edit.h"

#include <ctype.h>

#include "sim/base/data.h"

#define LONG_LIST 16
#define PLAIN_MAX 36 /* leaves room for a suffix */

bool edit_has(struct db_names list, const char *name)
{
	for (size_t i = 0; i < list.n; i++)
		if (!strcasecmp(list.names[i], name))
			return true;
	return false;
}

/* Copies the list, except for the long one that grew last, which has room to spare. */
struct db_names edit_with(struct edit *e, struct db_names list, const char *name)
{
	const bool in_place = e->spare && list.names == e->growing.names && list.n == e->growing.n;
	const char **names = (const char **)list.names;

	if (!in_place || !names) {
		names = (const char **)sim_memory_alloc(e->memory,
							(2 * list.n + 1) * sizeof(*names));
		for (size_t i = 0; i < list.n; i++)
			names[i] = list.names[i];
	}
	names[list.n] = name;
	if (list.n >= LONG_LIST) {
		e->spare = in_place ? e->spare - 1 : list.n;
		e->growing = (struct db_names){ names, list.n + 1 };
	}
	return (struct db_names){ names, list.n + 1 };
}

struct db_names edit_replaced(struct edit *e, struct db_names list, struct db_names old,
			      struct db_names new)
{
	struct db_names result = EDIT_NONE;
	bool any = false;

	for (size_t i = 0; i < list.n; i++) {
		const bool is_old = edit_has(old, list.names[i]);

		for (size_t k = 0; k < (is_old ? new.n : 1); k++)
			result = edit_with(e, result, is_old ? new.names[k] : list.names[i]);
		any |= is_old;
	}
	return any ? result : list;
}

const char *edit_join(struct edit *e, struct db_names list, const char *separator)
{
	const char *text = "";

	for (size_t i = 0; i < list.n; i++)
		text = edit_format(e, "%s%s%s", text, i ? separator : "", list.names[i]);
	return text;
}

const char *edit_counted(struct edit *e, size_t n, const char *noun)
{
	return edit_format(e, "%zu %s%s", n, noun, n == 1 ? "" : "s");
}

const char *edit_kind(enum text_id id)
{
	static const char *const kinds[TEXT_TYPES] = {
		[TEXT_SITE] = "site",	  [TEXT_NODE] = "server",     [TEXT_POOL] = "pool",
		[TEXT_TRUNK] = "gateway", [TEXT_GATEWAY] = "gateway", [TEXT_APP] = "application",
	};

	return text_is_device(id) ? "device" : kinds[id];
}

const char *edit_title(struct edit *e, const struct text_object *o)
{
	const enum text_id id = text_id(o->type);
	const char *noun = id <= TEXT_POOL && edit_kind(id) ? edit_kind(id) : o->type->kind->title;

	return edit_format(e, "%s %s", noun, o->key);
}

const char *edit_new_name(struct edit *e, const char *key)
{
	const char *name = edit_member(e, key);

	if (name && (strchr(" -", *name) || name[strlen(name) - 1] == ' '))
		return edit_refuse(
			e, "a name cannot begin with a hyphen or a blank, or end with a blank");
	if (name && !strcmp(e->kind, "site") && !strcasecmp(name, SIM_MAIN_SITE))
		return edit_refuse(e, "'main' stands for the main site");
	return name;
}

const char *edit_plain(struct edit *e, const char *name)
{
	char *plain = sim_memory_alloc(e->memory, PLAIN_MAX + 1);

	for (size_t n = 0; *name && n < PLAIN_MAX; name++)
		if (isalnum((unsigned char)*name) || strchr("_.-", *name))
			plain[n++] = *name;
		else if (!n || plain[n - 1] != '_')
			plain[n++] = '_';
	return plain;
}

/* Types to which one field can refer share their names, and case makes no difference. */
bool edit_is_taken(struct edit *e, enum text_id id, const char *name)
{
	for (enum text_id other = 0; other < TEXT_TYPES; other++)
		if (other == id || text_type(other)->referred_as & text_type(id)->referred_as)
			TEXT_EACH (o, e->m, other)
				if (!strcasecmp(o->key, name))
					return true;
	return false;
}

const char *edit_unused(struct edit *e, enum text_id id, const char *name, const char *stem)
{
	stem = stem ? stem : edit_format(e, "%s-", name);
	for (int n = 2; edit_is_taken(e, id, name); n++)
		name = edit_format(e, "%s%d", stem, n);
	return name;
}

const char *edit_site_of(const struct text_object *o)
{
	return text_get(o, "site") ? text_get(o, "site") : SIM_MAIN_SITE;
}

const char *edit_location(const char *site)
{
	return strcmp(site, SIM_MAIN_SITE) ? site : EDIT_HUB;
}

struct db_names edit_servers_of(struct edit *e, const struct text_object *pool)
{
	return text_get_list(text_find(e->m, TEXT_GROUP, text_get(pool, "group")), "nodes");
}

/* The built-in pool is no part of a topology while it has no servers. */
bool edit_is_pool_at(struct edit *e, const struct text_object *pool, const char *site)
{
	return !strcmp(edit_site_of(pool), site) && edit_servers_of(e, pool).n;
}

const char *edit_srst_at(struct edit *e, const char *site)
{
	TEXT_EACH (pool, e->m, TEXT_POOL)
		if (edit_is_pool_at(e, pool, site) && text_get(pool, "srst"))
			return text_get(pool, "srst");
	return NULL;
}
