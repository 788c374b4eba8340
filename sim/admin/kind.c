#include "sim/admin/kind.h"

#include <ctype.h>
#include <stdio.h>
#include <string.h>

#include "sdl/view/text.h"
#include "sim/admin/field.h"

const struct admin_kind *admin_kind_at(size_t i)
{
	static const struct admin_kind *const tables[] = {
		admin_device_kinds, admin_plan_kinds,  admin_pattern_kinds, admin_hunt_kinds,
		admin_trunk_kinds,  admin_route_kinds, admin_media_kinds,   admin_cluster_kinds,
		admin_system_kinds, admin_site_kinds,  admin_user_kinds,    admin_login_kinds
	};

	for (size_t t = 0; t < sizeof(tables) / sizeof(tables[0]); t++)
		for (const struct admin_kind *k = tables[t]; k->name; k++)
			if (i-- == 0)
				return k;
	return NULL;
}

bool admin_same_name(const char *name, const char *word, size_t length)
{
	for (size_t i = 0; i < length; i++) {
		name += strspn(name, "-_");
		if (i > 0 && (word[i] == '-' || word[i] == '_'))
			continue;
		if (*name++ != word[i])
			return false;
	}
	return !*name;
}

const struct admin_alias admin_aliases[] = {
	{ "app", "application" }, { "css", "searchspace" }, { "dn", "number" },
	{ "pool", "devicepool" }, { "site", "location" },   { 0 },
};

const struct admin_kind *admin_kind(const char *name)
{
	const struct admin_kind *k;

	for (const struct admin_alias *a = admin_aliases; a->name; a++)
		if (!strcmp(name, a->name))
			name = a->kind;
	for (size_t i = 0; (k = admin_kind_at(i)); i++)
		if (admin_same_name(k->name, name, strlen(name)))
			return k;
	return NULL;
}

size_t admin_columns(const struct admin_kind *kind)
{
	size_t n = 0;

	while (kind->columns[n].name)
		n++;
	return n;
}

/* Without the fk or tk that says what kind of column it is. */
static const char *short_name(const char *name)
{
	return !strncmp(name, "fk", 2) || !strncmp(name, "tk", 2) ? name + 2 : name;
}

static bool begins(const char *text, const char *name, size_t length)
{
	return !strncasecmp(text, name, length);
}

static bool ends(const char *text, const char *name, size_t length)
{
	size_t n = strlen(text);

	return n > length && !strncasecmp(text + n - length, name, length);
}

/* The one column whose name fits in part; -1: none, or several. */
static int only(const struct admin_kind *kind, unsigned later, const char *name, size_t length,
		bool (*fits)(const char *text, const char *name, size_t length))
{
	int found = -1;

	for (size_t i = 0; length > 2 && kind->columns[i].name; i++)
		if ((kind->columns[i].how & ADMIN_LATER) == later &&
		    fits(short_name(kind->columns[i].name), name, length)) {
			if (found >= 0)
				return -1;
			found = (int)i;
		}
	return found;
}

static int find_column(const struct admin_kind *kind, const char *name, size_t length)
{
	int found = -1;

	for (size_t i = 0; kind->columns[i].name; i++) {
		const char *own = kind->columns[i].name, *brief = short_name(own);

		if ((strlen(own) == length && begins(own, name, length)) ||
		    (strlen(brief) == length && begins(brief, name, length)))
			return (int)i;
	}
	/* A forward is named by where it leads. */
	for (size_t i = 0; kind->columns[i].name; i++)
		if (begins(kind->columns[i].name, name, length) &&
		    !strcmp(kind->columns[i].name + length, "destination"))
			return (int)i;
	for (unsigned later = 0; later <= ADMIN_LATER && found < 0; later += ADMIN_LATER) {
		found = only(kind, later, name, length, begins);
		if (found < 0)
			found = only(kind, later, name, length, ends);
	}
	return found;
}

int admin_column(const struct admin_kind *kind, const char *name, size_t length)
{
	char underscored[64];
	int found;

	/* Code gives the full name, for every row of an import. */
	for (const struct admin_column *c = kind->columns; c->name; c++)
		if (*c->name == *name && !strncmp(c->name, name, length) && !c->name[length])
			return (int)(c - kind->columns);
	found = find_column(kind, name, length);
	if (found < 0 && admin_same_name("site", name, length))
		return find_column(kind, "fklocation", strlen("fklocation"));
	if (found >= 0 || length > sizeof(underscored))
		return found;
	for (size_t i = 0; kind->columns[i].name; i++)
		if (admin_same_name(kind->columns[i].name, name, length) ||
		    admin_same_name(short_name(kind->columns[i].name), name, length))
			return (int)i;
	for (size_t i = 0; i < length; i++)
		underscored[i] = name[i] == '-' ? '_' : name[i];
	return find_column(kind, underscored, length);
}

int admin_check_ambiguous(const struct admin_kind *kind, const char *name, size_t length,
			  struct db_error *e)
{
	enum { SHOWN = 4 };
	char list[SHOWN * 64];
	struct sdl_text text = sdl_text_in(list, sizeof(list));
	unsigned n = 0;

	for (const struct admin_column *c = kind->columns; length > 2 && c->name; c++) {
		const char *own = short_name(c->name);

		if ((begins(own, name, length) || ends(own, name, length)) && ++n <= SHOWN)
			sdl_text_put(&text, "%s%s", n > 1 ? ", " : "", own);
	}
	if (n > SHOWN)
		sdl_text_put(&text, " and %u more", n - SHOWN);
	if (n < 2)
		return 0;
	return db_error_set(e, DB_EINPUT, "Column '%.*s' is ambiguous; use one of %s.", (int)length,
			    name, list);
}

char *admin_key_usage(const struct admin_kind *kind, bool with_words, char *buf, size_t size)
{
	size_t n = 0;

	buf[0] = '\0';
	for (size_t i = 0; kind->columns[i].name && n < size; i++) {
		const struct admin_column *c = &kind->columns[i];
		const struct admin_option option = admin_option(kind, i);
		const char *name = option.name;
		char upper[40];
		size_t k = 0;
		bool optional;

		if (!(c->how & ADMIN_KEY) && !(with_words && (c->how & ADMIN_WORD)))
			continue;
		optional = (c->how & ADMIN_KEY) && c->preset;
		if (c->reference == ADMIN_REF_PARTITION) { /* behind a slash */
			n += (size_t)snprintf(buf + n, size - n, "[/PARTITION]");
			continue;
		}
		for (; name[k] && k < sizeof(upper) - 1; k++)
			upper[k] = (char)toupper((unsigned char)name[k]);
		upper[k] = '\0';
		n += (size_t)snprintf(buf + n, size - n, optional ? "%s[%s]" : "%s%s", n ? " " : "",
				      upper);
	}
	return buf;
}
