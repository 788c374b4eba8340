/* Writes a model as a topology that a person could have written. */
#include "sim/tools/text/save.h"

#include <stdlib.h>
#include <string.h>

#include "common/base/checked.h"
#include "common/base/param.h"
#include "common/base/utf8.h"
#include "sim/base/counted.h"
#include "sim/base/data.h"
#include "sim/base/lua_token.h"
#include "sim/topology/site.h"
#include "sim/topology/topology_record.h"

#define WIDTH	   100
#define PIECE_SIZE 2400 /* a key and a string, with every byte escaped */

struct printer {
	struct text_model *m;
	const struct text_model *fresh;
	FILE *out;
	const char *section; /* to be opened by the next entry */
	bool open;	     /* a section */
	const char *before;  /* what separates the next piece from the last one */
	size_t column;
	int indent; /* of the entry, or of the rows of a table in it that has one on each line */
	bool one_pool, one_group, has_hash;
};

/* ---- Lua ------------------------------------------------------------------------------------ */

/* Returns the end of what it has written. */
static char *quote(char *to, const char *text, size_t n)
{
	*to++ = '"';
	for (const char *end = text + (n < DB_DESCRIPTION ? n : DB_DESCRIPTION); text < end;) {
		const size_t letter = (unsigned char)*text < 0x80 ? *text >= ' ' && *text != 0x7f
								  : utf8_letter(text);

		if (*text == '"' || *text == '\\')
			*to++ = '\\';
		to = letter ? (char *)memcpy(to, text, letter) + letter
			    : to + sprintf(to, "\\%03d", (unsigned char)*text);
		text += letter ? letter : 1;
	}
	return stpcpy(to, "\"");
}

static bool is_identifier(const char *name)
{
	static const char reserved[] = " and break do else elseif end false for function goto if "
				       "in local nil not or repeat return then true until while ";
	char word[16];

	snprintf(word, sizeof(word), " %.12s ", name);
	return *name > '9' && !strstr(reserved, word) &&
	       !name[strspn(name,
			    "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ_0123456789")];
}

static void new_line(struct printer *p, int indent)
{
	fprintf(p->out, "%s\n%*s", *p->before == ',' ? "," : "", indent, "");
	p->before = "";
	p->column = (size_t)indent - 2;
}

/* Writes `key = value`, or only the value. Starts a new line if this one is full. */
static void put(struct printer *p, const char *key, const char *value)
{
	const size_t n = (key ? strlen(key) + 3 : 0) + strlen(value);

	if (p->column + n + 5 > WIDTH && *p->before == ',')
		new_line(p, p->indent + 2);
	fputs_unlocked(p->before, p->out);
	if (key) {
		fputs_unlocked(key, p->out);
		fputs_unlocked(" = ", p->out);
	}
	fputs_unlocked(value, p->out);
	p->column += n + 2;
	p->before = ", ";
}

static void put_string(struct printer *p, const char *key, const char *text)
{
	char quoted[PIECE_SIZE];

	quote(quoted, text, strlen(text));
	put(p, key, quoted);
}

static void open_table(struct printer *p, const char *key)
{
	put(p, key, "{");
	p->before = " ";
}

static void close_table(struct printer *p)
{
	fputs_unlocked(*p->before == ',' ? " }" : "}", p->out);
	p->column += 2;
	p->before = ", ";
}

/* Opens a table, on a line of its own, whose rows each start with new_line(p, p->indent). */
static void open_block(struct printer *p, const char *key)
{
	if (*p->before)
		new_line(p, p->indent += 2);
	open_table(p, key);
	p->indent += 2;
}

/* `outer` is the indent before open_block. */
static void close_block(struct printer *p, int outer)
{
	new_line(p, p->indent - 2);
	put(p, NULL, "}");
	p->indent = outer;
}

static void put_list(struct printer *p, const char *key, struct db_names list)
{
	size_t width = (key ? strlen(key) : 0) + 10;

	for (size_t i = 0; i < list.n; i++)
		width += strlen(list.names[i]) + 4;
	/* A list that does not fit starts a line. */
	if (p->column + width > WIDTH && *p->before == ',')
		p->column = WIDTH;
	open_table(p, key);
	for (size_t i = 0; i < list.n; i++)
		put_string(p, NULL, list.names[i]);
	close_table(p);
}

static char *copy_of(const struct printer *p, const char *text, size_t n)
{
	return memcpy(sim_memory_alloc(p->m->memory, n + 1), text, n);
}

/* About the width of the table that starts a text, on one line. */
static size_t width_of(const char *table)
{
	struct sim_lua_token t = sim_lua_token(table);
	size_t width = 0;

	for (int depth = 0; t.kind && (depth += (*t.at == '{') - (*t.at == '}'));
	     t = sim_lua_token(t.at + t.n))
		width += *t.at == '[' || *t.at == ']' ? 0 : t.n + 1;
	return width;
}

/* Writes the value at *at, which sim_data_print has written, and moves past it and its comma. */
static void put_data(struct printer *p, const char *key, const char **at)
{
	const int outer = p->indent;
	bool block;

	if (*sim_lua_token(*at).at != '{') {
		const struct sim_lua_token t = sim_lua_token(*at);
		char *value = copy_of(p, t.at, t.kind == SIM_LUA_STRING ? t.n : strcspn(t.at, ","));

		put(p, key, value);
		*at = t.at + strlen(value) + 1;
		return;
	}
	block = (size_t)outer + (key ? strlen(key) : 0) + width_of(*at) + 6 > WIDTH;
	if (!block && p->column + (key ? strlen(key) : 0) + width_of(*at) + 8 > WIDTH &&
	    *p->before == ',')
		p->column = WIDTH;
	(block ? open_block : open_table)(p, key);
	for (*at = strchr(*at, '{') + 1; *sim_lua_token(*at).at != '}';) {
		const struct sim_lua_token t = sim_lua_token(*at), name = sim_lua_token(t.at + 1);
		char *own = *t.at == '[' ? copy_of(p, name.at + 1, name.n - 2) : NULL;

		if (own && !is_identifier(own))
			own = copy_of(p, t.at, name.n + 2);
		*at = own ? name.at + name.n + strlen("] =") : *at;
		if (block)
			new_line(p, p->indent);
		put_data(p, own, at);
	}
	if (block)
		close_block(p, outer);
	else
		close_table(p);
	*at = strchr(*at, '}') + 1;
	*at += **at == ',';
}

/* Starts a line in the current section. Returns the name as the key of a map, or NULL without one. */
static const char *begin_entry(struct printer *p, const char *name, char key[PIECE_SIZE])
{
	if (p->open)
		fputs_unlocked(",\n    ", p->out);
	else
		fprintf(p->out, "  %s = {\n    ", p->section);
	p->open = true;
	p->before = "";
	p->column = 2;
	p->indent = 4;
	if (!name || is_identifier(name))
		return name;
	*key = '[';
	memcpy(quote(key + 1, name, strlen(name)), "]", 2);
	return key;
}

static void begin_section(struct printer *p, const char *section)
{
	if (p->open)
		fputs(",\n  },\n", p->out);
	p->open = false;
	p->section = section;
}

/* ---- fields --------------------------------------------------------------------------------- */

static const struct sim_site *site_named(const struct printer *p, const char *name)
{
	return text_find(p->m, TEXT_SITE, name)->entry;
}

/* "gateway" instead of "trunk", for example, if that is what the value names. */
static const char *key_for(const struct printer *p, const struct text_field *f,
			   struct db_names names)
{
	const struct text_type *only = NULL;
	bool mixed = false;

	for (size_t i = 0; i < names.n; i++) {
		const struct text_object *o = text_referred(p->m, f->reference, names.names[i]);

		mixed |= !o || (only && only != o->type);
		only = o ? o->type : only;
	}
	return mixed || !only ? f->key : topology_alias(f->key, only->record);
}

static void put_field(struct printer *p, const struct text_object *o, size_t i)
{
	const struct text_field *f = &o->type->fields[i];
	const char *value = o->values[i], *key = f->key;
	const struct db_names names =
		f->holds == TOPOLOGY_LIST ? text_members(o, i) : (struct db_names){ &value, 1 };

	if (f->like && text_same(value, text_get(o, f->like)))
		return;
	if (f->like && !value)
		value = "";
	if (!value ||
	    ((f->how & ADMIN_NEEDED) && ((f->reference == ADMIN_REF_POOL && p->one_pool) ||
					 (f->reference == ADMIN_REF_GROUP && p->one_group))))
		return;
	if (f->reference == ADMIN_REF_ROUTE || f->reference == ADMIN_REF_WAYOUT)
		key = key_for(p, f, names);
	p->has_hash |= f->how & TEXT_SECRET;
	/* A user that is named needs an entry, even if a phone implies it. */
	for (size_t k = 0; f->reference == ADMIN_REF_ENDUSER && k < names.n; k++) {
		struct text_object *user = text_find(p->m, TEXT_END_USER, names.names[k]);

		user->entry = o;
		user->printed = false;
	}
	if (f->holds == TOPOLOGY_LIST)
		put_list(p, key, names);
	else if (f->holds == TOPOLOGY_STRING || f->words)
		put_string(p, key,
			   f->reference == ADMIN_REF_LOCATION ? site_named(p, value)->id : value);
	else
		put(p, key, value);
}

static void put_fields(struct printer *p, const struct text_object *o, size_t first)
{
	for (size_t i = first; i < o->type->n; i++)
		if (!(o->type->fields[i].how & TEXT_CUSTOM))
			put_field(p, o, i);
}

static bool has_values(const struct text_object *o)
{
	for (size_t i = 1; i < o->type->n; i++)
		if (o->values[i] && !(o->type->fields[i].how & TEXT_CUSTOM))
			return true;
	return false;
}

/* ---- devices -------------------------------------------------------------------------------- */

static bool is_counted(const char *first, const char *other, int by)
{
	char counted[SIM_COUNTED_SIZE];

	return sim_counted(counted, first, by) && !strcmp(counted, other);
}

static bool same_values(const struct text_object *a, const struct text_object *b, int except)
{
	for (int i = 1; i < (int)a->type->n; i++)
		if (i != except && !text_same(a->values[i], b->values[i]))
			return false;
	return true;
}

/* Whether `count` would make the second device of the first. */
static bool continues(const struct text_object *first, const struct text_object *other, int by)
{
	const struct text_object *a = first->line, *b = other->line;

	if (other->omitted || other->printed || text_get(first, "digest_user") ||
	    !same_values(first, other, 0))
		return false;
	for (; a && b; a = a->line, b = b->line)
		if (!is_counted(a->number->values[0], b->number->values[0], by) ||
		    !same_values(a, b, text_field(a->type, "dn")) ||
		    !same_values(a->number, b->number, 0))
			return false;
	return !a && !b;
}

static void mark_printed(struct text_object *device)
{
	device->printed = true;
	for (const struct text_object *line = device->line; line; line = line->line)
		line->number->printed = true;
}

static void put_limits(struct printer *p, const struct text_object *line)
{
	const enum text_id id = text_id(line->device->type);
	const enum db_class of = id == TEXT_ROUTE_POINT	      ? DB_CLASS_ROUTE_POINT
				 : id == TEXT_VOICE_MAIL_PORT ? DB_CLASS_VOICE_MAIL
							      : DB_CLASS_PHONE;
	const char *max = text_get(line, "max_calls"), *busy = text_get(line, "busy_trigger");
	int usual_max = 0, given_max = max ? (int)strtol(max, NULL, 10) : 0, unused = 0,
	    usual_busy = 0;

	db_line_limits(of, &usual_max, &unused);
	db_line_limits(of, &given_max, &usual_busy);
	if (max && given_max != usual_max)
		put(p, "max_calls", max);
	if (busy && strtol(busy, NULL, 10) != usual_busy)
		put(p, "busy_trigger", busy);
}

/* The settings of a shared number stand on its first line, unless this entry also makes others. */
static void put_line(struct printer *p, const struct text_object *line, int position, bool run)
{
	const int index = text_field(line->type, "index");

	put_string(p, "dn", line->number->values[0]);
	for (int i = 1; i < (int)line->type->n; i++)
		if (i == index ? strtol(line->values[i], NULL, 10) != position
			       : strcmp(line->type->fields[i].key, "dn") &&
					 !(line->type->fields[i].how & TEXT_CUSTOM))
			put_field(p, line, (size_t)i);
	put_limits(p, line);
	if (run || !line->number->printed)
		put_fields(p, line->number, 2);
}

static void put_model(struct printer *p, const struct text_object *phone)
{
	const char *name = text_get(phone, "model");
	const struct phone_model *model = phone_model_named(name);
	const bool sip = text_get(phone, "sip");

	if (model != phone_model_named(text_get(phone, "digest_user") ? "374" : "7960"))
		(name[strspn(name, "0123456789")] ? put_string : put)(p, "model", name);
	if (sip != phone_model_sip_only(model))
		put(p, "sip", sip ? "true" : "false");
}

static void put_device(struct printer *p, struct text_object *o)
{
	const bool nested =
		o->line && (o->line->line || text_get(o->line->number, "cti_restricted"));
	const int outer = p->indent;
	char name[SIM_COUNTED_SIZE];
	struct text_object *next;
	int count = 1, position = 0;

	while (sim_counted(name, o->key, count) &&
	       (next = text_find(p->m, text_id(o->type), name)) && continues(o, next, count)) {
		mark_printed(next);
		count++;
	}
	snprintf(name, sizeof(name), "%d", count);
	if (count > 1)
		put(p, "count", name);
	if (!o->line)
		put(p, "lines", "false");
	else if (!nested)
		put_line(p, o->line, ++position, count > 1);
	if (text_id(o->type) == TEXT_PHONE)
		put_model(p, o);
	put_fields(p, o, 1);
	if (nested) {
		open_block(p, "lines");
		for (const struct text_object *line = o->line; line; line = line->line) {
			new_line(p, p->indent);
			open_table(p, NULL);
			put_line(p, line, ++position, count > 1);
			close_table(p);
		}
		close_block(p, outer);
	}
	mark_printed(o);
	/* The entry implies a digest user that has nothing else. */
	next = text_get(o, "digest_user")
		       ? text_find(p->m, TEXT_END_USER, text_get(o, "digest_user"))
		       : NULL;
	if (next && !next->entry && !has_values(next) && !text_get(next, "password"))
		next->printed = true;
}

/* ---- sites, users and applications ---------------------------------------------------------- */

static void put_site_pool(struct printer *p, const struct sim_site *site,
			  const struct text_object *pool)
{
	const char *srst = text_get(pool, "srst");
	struct text_object *reference = srst ? text_find(p->m, TEXT_SRST, srst) : NULL;

	if (srst)
		open_table(p, NULL);
	put_string(p, NULL, pool->key);
	if (!srst)
		return;
	if (!strncmp(srst, site->id, strlen(site->id)) &&
	    !strcmp(srst + strlen(site->id), SIM_ROUTER_SUFFIX) && !has_values(reference)) {
		put(p, "srst", "true");
		reference->printed = reference->printed || !reference->entry;
	} else {
		put_string(p, "srst", srst);
		reference->entry = pool; /* it needs an entry of its own */
		reference->printed = false;
	}
	put_field(p, pool, (size_t)text_field(pool->type, "connection_monitor"));
	close_table(p);
}

static void put_members(struct printer *p, const struct sim_site *site, enum text_id id,
			const char *const *names, size_t n, size_t size)
{
	size_t listed = 0;

	for (size_t i = 0; i < n; i++) {
		const struct text_object *o = text_find(p->m, id, names[i * size / sizeof(*names)]);

		if (o->omitted || !text_get(o, "site"))
			continue;
		if (!listed++)
			open_table(p, o->type->section);
		if (id == TEXT_POOL)
			put_site_pool(p, site, o);
		else
			put_string(p, NULL, o->key);
	}
	if (listed)
		close_table(p);
}

static void put_site(struct printer *p, const struct sim_site *site)
{
	if (strcmp(site->id, site->name) != 0)
		put_string(p, "location", site->name);
	put_members(p, site, TEXT_NODE, site->nodes, site->nodes_n, sizeof(*site->nodes));
	put_members(p, site, TEXT_POOL, (const char *const *)site->pools, site->pools_n,
		    sizeof(*site->pools));
	put_members(p, site, TEXT_APP, site->apps, site->apps_n, sizeof(*site->apps));
}

static void put_user(struct printer *p, const struct text_object *o)
{
	const char *hash = text_get(o, "password");

	if (text_id(o->type) == TEXT_APP_USER)
		put(p, "application", "true");
	put_fields(p, o, 1);
	p->has_hash |= hash != NULL;
	if (hash)
		put_string(p, "password_hash", hash);
	else
		put(p, "password", "false");
}

static void put_app(struct printer *p, const struct text_object *o)
{
	const char *config = text_get(o, "config"),
		   *user = text_get(o, "user") ? text_get(o, "user") : o->key;

	put_fields(p, o, 1);
	if (text_get(o, "wrong_password") || (!text_referred(p->m, ADMIN_REF_ENDUSER, user) &&
					      !text_find(p->m, TEXT_APP_USER, user)))
		put_string(p, "password", "not the user's password");
	if (config && !strncmp(config, "return ", strlen("return ")))
		put_data(p, "config", &(const char *){ config + strlen("return ") });
	else if (config)
		put_string(p, "config", config);
}

static void put_parameter(struct printer *p, const char *key, const char *value)
{
	if (text_same(value, "True") || text_same(value, "False"))
		put(p, key, *value == 'T' ? "true" : "false");
	else if (value && !value[strspn(value, "0123456789")] && strlen(value) < 10 &&
		 (*value != '0' || !value[1]))
		put(p, key, value);
	else
		put_string(p, key, value ? value : "");
}

/* ---- the whole ------------------------------------------------------------------------------ */

static void put_entry(struct printer *p, struct text_object *o)
{
	const enum text_id id = text_id(o->type);
	const bool in_map = id == TEXT_SITE || id == TEXT_GROUP || id == TEXT_POOL ||
			    id == TEXT_SPACE || id == TEXT_DIAL_RULES ||
			    (id >= TEXT_END_USER && id <= TEXT_PARAMETER);
	char buffer[PIECE_SIZE];
	const char *key = begin_entry(p,
				      !in_map		? NULL
				      : id == TEXT_SITE ? site_named(p, o->key)->id
							: o->key,
				      buffer);

	if (id == TEXT_PARAMETER) {
		put_parameter(p, key, o->values[1]);
	} else if (id == TEXT_POOL && text_get(o, "media_list")) {
		open_table(p, key);
		put_string(p, "group", text_get(o, "group"));
		put_string(p, "media_list", text_get(o, "media_list"));
		close_table(p);
	} else if (id == TEXT_POOL || id == TEXT_PARTITION || (id == TEXT_NODE && !has_values(o))) {
		put_string(p, key, o->values[id == TEXT_POOL]);
	} else if (id == TEXT_GROUP || id == TEXT_SPACE || id == TEXT_DIAL_RULES) {
		put_list(p, key, text_members(o, 1));
	} else {
		open_table(p, key);
		if (!in_map)
			put_string(p, NULL, o->values[0]);
		if (text_is_device(id))
			put_device(p, o);
		else if (id == TEXT_SITE)
			put_site(p, o->entry);
		else if (id == TEXT_END_USER || id == TEXT_APP_USER)
			put_user(p, o);
		else if (id == TEXT_APP)
			put_app(p, o);
		else
			put_fields(p, o, 1);
		if (id == TEXT_TRUNK && !text_get(o, "destinations"))
			put(p, "destinations", "false");
		close_table(p);
	}
}

static int by_key(const void *a, const void *b)
{
	return strcmp((*(const struct text_object *const *)a)->key,
		      (*(const struct text_object *const *)b)->key);
}

static void put_type(struct printer *p, enum text_id id)
{
	struct text_object **sorted =
		(struct text_object **)checked_calloc(p->m->index[id].n + 1, sizeof(void *));
	size_t n = 0;

	if (!text_same(p->section, text_type(id)->section))
		begin_section(p, text_type(id)->section);
	/* Every database has the objects of a new one, but a file must define its pools and groups. */
	TEXT_EACH (o, p->m, id)
		if (!o->omitted && !o->printed && !text_get(o, "autostart") &&
		    (id == TEXT_GROUP || id == TEXT_POOL || !text_find(p->fresh, id, o->key)))
			sorted[n++] = o;
	if (id != TEXT_NODE && id != TEXT_DIRECTORY_SERVER)
		qsort((void *)sorted, n, sizeof(void *), by_key);
	for (size_t i = 0; i < n; i++)
		if (!sorted[i]->printed)
			put_entry(p, sorted[i]);
	free((void *)sorted);
}

static void put_switch(struct printer *p, const char *key, enum param_id id)
{
	struct text_object *o = text_find(p->m, TEXT_PARAMETER, param_def(id)->name);

	if (!o || !text_same(o->values[1], "True"))
		return;
	fprintf(p->out, "  %s = true,\n", key);
	o->printed = true;
}

static bool has_one(const struct text_model *m, enum text_id id)
{
	size_t n = 0;

	TEXT_EACH (o, m, id)
		n += !o->omitted;
	return n == 1;
}

bool text_print(struct text_model *m, const struct text_model *fresh, FILE *out)
{
	struct printer p = { m, fresh, out, .one_pool = has_one(m, TEXT_POOL),
			     .one_group = has_one(m, TEXT_GROUP) };

	fputs(TOPOLOGY_SAVED_HEADING "\nreturn {\n", out);
	put_switch(&p, "auto_restart", PARAM_AUTO_RESTART);
	if (m->objects[TEXT_SITE] && !m->topology->sites_declared)
		fputs("  assumed_sites = true, -- a node that no site lists is placed by its "
		      "name\n",
		      out);
	for (enum text_id id = TEXT_NODE; id < TEXT_TYPES; id++) {
		if (id != TEXT_LINE)
			put_type(&p, id);
		if (id == TEXT_POOL) {
			put_type(&p, TEXT_SITE);
			put_type(&p, TEXT_SRST);
		}
	}
	begin_section(&p, NULL);
	fputs("}\n", out);
	return p.has_hash;
}
