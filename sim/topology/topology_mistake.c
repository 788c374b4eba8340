#include "sim/topology/topology_mistake.h"

#include <limits.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>

#include "common/db/db.h"
#include "sim/base/counted.h"
#include "sim/base/data.h"
#include "sim/base/grow.h"

#define SHOWN_MAX 20
#define TRIED_MAX 200  /* a faulty section with more entries is assumed to have any name */
#define TEXT_MAX  1800 /* a scenario passes on 2000 bytes of an error */

struct topology_mistake {
	struct topology_entry entry;
	const struct outline_item *item; /* of the entry; NULL if it is computed */
	char word[160], text[800];
	int line;
	size_t order;
	bool finding, lacks_device, hidden;
};

static bool same(const char *a, const char *b)
{
	return a && b && !strcmp(a, b);
}

static bool same_entry(const struct topology_entry *a, const struct topology_entry *b)
{
	return a->position == b->position && same(a->section, b->section) &&
	       (a->position || same(a->name, b->name));
}

bool topology_enter(struct topology_mistakes *m, const char *section, const char *name,
		    size_t position)
{
	m->entry = (struct topology_entry){ section, name, position };
	m->faulty = m->stopped;
	for (size_t i = 0; i < m->n && !m->faulty; i++)
		m->faulty = same_entry(&m->items[i].entry, &m->entry);
	return !m->faulty;
}

static struct topology_mistake *add(struct topology_mistakes *m, const char *word, const char *text)
{
	struct topology_mistake *new;

	if (!m->outline.code)
		outline_scan(&m->outline, m->source ? m->source : "");
	m->items = sim_grow(m->items, m->n, sizeof(*new));
	new = &m->items[m->n];
	new->order = m->n++;
	snprintf(new->word, sizeof(new->word), "%s", word ? word : "");
	snprintf(new->text, sizeof(new->text), "%s", text);
	m->stopped = m->stopped || m->first_only || m->n >= TOPOLOGY_MISTAKES_MAX;
	return new;
}

static void locate(const struct topology_mistakes *m, struct topology_mistake *x, const char *word)
{
	const struct topology_entry *e = &x->entry;
	const struct outline_item *section;

	x->item = outline_find(&m->outline, e->section ? e->section : word, e->name, e->position);
	x->line = x->item ? outline_line(x->item, word)
			  : sim_data_line(m->outline.code, e->name, word);
	if (!x->item && x->line == 1 && (section = outline_find(&m->outline, e->section, NULL, 0)))
		x->line = section->first;
}

int topology_mistake(struct topology_mistakes *m, const char *word, const char *format, ...)
{
	struct topology_mistake *new;
	char text[sizeof(new->text)];
	va_list ap;

	m->faulty = true;
	if (m->stopped)
		return -1;
	va_start(ap, format);
	vsnprintf(text, sizeof(text), format, ap);
	va_end(ap);
	new = add(m, word, text);
	new->entry = m->entry;
	locate(m, new, word);
	return -1;
}

int topology_refused(struct topology_mistakes *m, const char *word, const struct db_error *e)
{
	if (!m->n || e->code != DB_ENOTFOUND)
		topology_mistake(m, word, "%s", e->text);
	m->faulty = true;
	m->stopped = m->stopped || sim_storage_failed(e);
	return -1;
}

void topology_lacks_device(struct topology_mistakes *m)
{
	if (same_entry(&m->items[m->n - 1].entry, &m->entry))
		m->items[m->n - 1].lacks_device = true;
}

static bool is_entry_on(const struct outline_item *item, int line)
{
	return item->section.n && item->first <= line && line <= item->last;
}

/* Findings come last, but count as the first mistakes, so they have a limit of their own. */
void topology_finding(struct topology_mistakes *m, int line, const char *word, const char *text)
{
	struct topology_mistake *new = add(m, word, text);

	new->finding = true;
	new->line = line;
	for (size_t i = 0; i < m->outline.n && !new->item; i++)
		if (is_entry_on(&m->outline.items[i], line))
			new->item = &m->outline.items[i];
}

/* ---- mistakes that follow from others ---------------------------------------------------- */

static bool is_of_section(const struct topology_mistake *x)
{
	return !x->finding && !x->entry.name && !x->entry.position;
}

/* Whether a finding or a faulty section may have kept the item from being read. */
static bool affects(const struct topology_mistake *cause, const struct outline_item *item)
{
	return cause->finding
		       ? is_entry_on(item, cause->line)
		       : outline_is(&item->section,
				    cause->entry.section ? cause->entry.section : cause->word);
}

/* Whether the word, without a partition, is one of the `count` names that start with the token. */
static bool counts_to(struct sim_lua_token t, unsigned long long count, const char *word)
{
	char first[160], wanted[160], next[SIM_COUNTED_SIZE];
	const size_t quote = t.kind == SIM_LUA_STRING;
	size_t stem;
	unsigned long long by;

	snprintf(first, sizeof(first), "%.*s", (int)(t.n - 2 * quote), t.at + quote);
	snprintf(wanted, sizeof(wanted), "%.*s", (int)strcspn(word, "/"), word);
	if (outline_is(&t, wanted) || !strcasecmp(first, wanted))
		return true;
	for (stem = 0; first[stem] && first[stem] == wanted[stem];)
		stem++;
	by = strtoull(wanted + stem, NULL, 10) - strtoull(first + stem, NULL, 10);
	return by < count && sim_counted(next, first, (int)(by & INT_MAX)) && !strcmp(next, wanted);
}

/* Whether the entry may define the device or number. The faulty field may be a misspelt count. */
static bool defines(const struct outline_item *item, const char *field, const char *word)
{
	unsigned long long count = 0;

	for (int pass = 0; pass < 2; pass++)
		for (struct sim_lua_token t = sim_lua_token(item->at); t.at < item->end;
		     t = sim_lua_token(t.at + t.n)) {
			const char *value = t.at + t.n;

			if (!pass && outline_is(&t, "count"))
				count += strtoull(value + strspn(value, " =\"'"), NULL, 10);
			else if (!pass && outline_is(&t, field))
				count += strtoull(value + strspn(value, " ="), NULL, 10);
			else if (pass && counts_to(t, count, word))
				return true;
		}
	return false;
}

static bool is_in_devices(const struct topology_mistake *x)
{
	const char *key = x->entry.section;

	return !key || same(key, "phones") || strstr(key, "ports") || same(key, "route_points");
}

/* The same mistake again, as in a loop. */
static bool repeats(const struct topology_mistake *x, const struct topology_mistake *earlier)
{
	return earlier->order < x->order && x->line == earlier->line &&
	       (same(x->text, earlier->text) ||
		(!x->item && !earlier->item && same(x->word, earlier->word) &&
		 same(x->entry.section, earlier->entry.section)));
}

/* Whether x refers to the item, which is faulty. */
static bool refers_to(const struct topology_mistake *x, const struct topology_mistake *cause,
		      const struct outline_item *item)
{
	if (item == x->item)
		return false;
	return x->lacks_device ? defines(item, cause->word, x->word)
			       : outline_is(&item->name, x->word);
}

static bool follows(const struct outline *o, const struct topology_mistake *x,
		    const struct topology_mistake *cause)
{
	const struct outline_item *own = x->item, *other = cause->item;
	size_t tried = 0;

	if (x->finding || x == cause)
		return false;
	if (repeats(x, cause))
		return true;
	if (cause->finding && (!other || same(x->word, cause->word) ||
			       (own ? own->first <= cause->line && cause->line <= own->last
				    : x->line == cause->line)))
		return true;
	/* A faulty entry other than a device keeps its name, so references to it are no mistakes. */
	if (x->lacks_device ? !is_in_devices(cause)
			    : cause->entry.name || (!cause->finding && cause->order > x->order))
		return false;
	if (!cause->finding && !is_of_section(cause)) {
		const bool nameless =
			!other || (!cause->entry.name && other->name.kind != SIM_LUA_STRING);

		return (x->lacks_device && nameless) || (other && refers_to(x, cause, other));
	}
	/* The word is a section if x says that it is empty, as for a device that needs a pool. */
	if (!same(x->word, x->entry.section) &&
	    (cause->finding
		     ? outline_is(&other->section, x->word)
		     : same(x->word, "pools") || same(x->word, "groups") || same(x->word, "nodes")))
		return true;
	for (size_t i = 0; i < o->n; i++)
		if (affects(cause, &o->items[i]) &&
		    (++tried > TRIED_MAX || refers_to(x, cause, &o->items[i])))
			return true;
	return false;
}

/* ---- the report -------------------------------------------------------------------------- */

static int by_line(const void *left, const void *right)
{
	const struct topology_mistake *a = left, *b = right;

	/* Lua's order of the fields of a table varies from run to run. */
	return a->line != b->line ? a->line - b->line : strcmp(a->text, b->text);
}

static void report(struct topology_mistakes *m, struct sim_error *err)
{
	size_t shown = 0, rest = 0;
	char line[sizeof(err->text)];

	sim_fail(err, SIM_USAGE, "%s", "");
	for (struct topology_mistake *x = m->items; x < m->items + m->n; x++) {
		char *choices = strstr(x->text, "; valid ");
		const char *hint = choices ? strstr(choices, "; did you mean") : NULL;

		if (x->hidden)
			continue;
		/* Lists of names would crowd out the later mistakes. */
		if (choices && (strlen(err->text) > TEXT_MAX / 3 || strstr(err->text, choices)))
			memmove(choices, hint ? hint : "", hint ? strlen(hint) + 1 : 1);
		snprintf(line, sizeof(line), "%s%s:%d: %s", shown ? "\n" : "", m->path, x->line,
			 x->text);
		if (shown &&
		    (rest || shown == SHOWN_MAX || strlen(err->text) + strlen(line) > TEXT_MAX)) {
			rest++;
			continue;
		}
		sim_error_append(err, line);
		shown++;
	}
	snprintf(line, sizeof(line), "\nand %s%zu more mistake%s", m->stopped ? "at least " : "",
		 rest, rest == 1 ? "" : "s");
	if (rest)
		sim_error_append(err, line);
}

int topology_mistakes_end(struct topology_mistakes *m, struct sim_error *err)
{
	if (!m->n)
		return 0;
	for (size_t i = 0; i < m->n; i++)
		for (size_t k = 0; k < m->n && !m->items[i].hidden; k++)
			m->items[i].hidden = follows(&m->outline, &m->items[i], &m->items[k]);
	qsort(m->items, m->n, sizeof(*m->items), by_line);
	report(m, err);
	free(m->items);
	outline_free(&m->outline);
	*m = (struct topology_mistakes){ .path = m->path, .source = m->source };
	return -1;
}
