/* Removals. One pass after another marks what must go too. Then the commands run from the last type
 * of the model to the first, because a type refers only to earlier ones. */
#include "sim/tools/design/edit.h"

enum { GONE = 1, UNUSED = 2, USED_BY_GONE = 4, USED = 8 }; /* text_object.marks */

static bool is_gone(const struct text_object *o)
{
	return o && o->marks & GONE;
}

/* Glue only connects other objects. It goes when it is empty, and is not reported. */
static bool is_glue(enum text_id id)
{
	return id == TEXT_LINE || id == TEXT_POOL_GROUP || id == TEXT_ROUTE_GROUP ||
	       id == TEXT_ROUTE_LIST || id == TEXT_MEDIA_GROUP;
}

/* What a field refers to that is gone. */
static struct db_names lost(struct edit *e, const struct text_object *o, size_t field)
{
	const struct text_field *f = &o->type->fields[field];
	const struct db_names all =
		f->holds == TOPOLOGY_LIST
			? text_members(o, field)
			: (struct db_names){ (const char **)&o->values[field], 1 };
	struct db_names names = EDIT_NONE;

	for (size_t i = 0; i < all.n && f->reference && o->values[field]; i++)
		if (is_gone(text_referred(e->m, f->reference, all.names[i])))
			names = edit_with(e, names, all.names[i]);
	return names;
}

static bool must_go(struct edit *e, const struct text_object *o, struct db_names devices)
{
	for (size_t i = 0; i < o->type->n; i++) {
		const struct text_field *f = &o->type->fields[i];
		const size_t n = lost(e, o, i).n;

		if (n && (f->holds == TOPOLOGY_LIST
				  ? is_glue(text_id(o->type)) && n == text_get_list(o, f->key).n
				  : strcmp(f->key, "location") != 0))
			return true;
	}
	return text_id(o->type) == TEXT_APP && text_same(edit_config(e, o, devices, EDIT_NONE), "");
}

static void use(struct text_object *part, const struct text_object *owner)
{
	if (part && strcmp(part->key, TEXT_DEFAULT) != 0 &&
	    strcmp(part->key, "Use Default Gateway") != 0)
		part->marks |= is_gone(owner) ? USED_BY_GONE : USED;
}

/* Marks the objects that exist only for the sake of others. */
static void mark_parts(struct edit *e, const struct text_object *o)
{
	const struct db_names devices = text_get_list(o, "devices");

	use(o->number, o);
	use(text_find(e->m, TEXT_GROUP, text_get(o, "group")), o);
	use(text_find(e->m, TEXT_SRST, text_get(o, "srst")), o);
	if (text_id(o->type) == TEXT_APP)
		use(text_find(e->m, TEXT_APP_USER,
			      text_get(o, "user") ? text_get(o, "user") : o->key),
		    o);
	for (size_t i = 0; i < devices.n; i++) {
		use(text_find(e->m, TEXT_PORT, devices.names[i]), o);
		use(text_find(e->m, TEXT_ROUTE_POINT, devices.names[i]), o);
	}
}

/* Returns whether the object goes. Otherwise it clears the marks for the next pass. */
static bool decide(struct edit *e, struct text_object *o, struct db_names devices)
{
	if (must_go(e, o, devices))
		o->marks = GONE;
	else
		o->marks = o->marks == USED_BY_GONE ? GONE | UNUSED : 0;
	return is_gone(o);
}

/* Returns the names of the devices that go. */
static struct db_names mark(struct edit *e)
{
	struct db_names devices = EDIT_NONE;

	/* The marks of parts take effect in the next pass, so it takes two without news to be sure. */
	for (int quiet = 0; quiet < 2; quiet++) {
		devices = EDIT_NONE;
		for (enum text_id id = 0; id < TEXT_TYPES; id++)
			TEXT_EACH (o, e->m, id) {
				if (!is_gone(o) && decide(e, o, devices))
					quiet = -1;
				if (is_gone(o) && text_is_device(id))
					devices = edit_with(e, devices, o->key);
				mark_parts(e, o);
			}
	}
	return devices;
}

static void report(struct edit *e, const struct text_object *o, const char *fate)
{
	size_t phones = 0;

	if (text_id(o->type) == TEXT_POOL)
		TEXT_EACH (phone, e->m, TEXT_PHONE)
			phones += text_same(text_get(phone, "pool"), o->key);
	if (!is_glue(text_id(o->type)) && !e->failed)
		sim_json_append(e->result, "dependents",
				json_sprintf("%s%s%s%s", edit_title(e, o), phones ? ", with " : "",
					     phones ? edit_counted(e, phones, "phone") : "", fate));
}

/* Reports what goes besides the target. Devices are counted, and the phones of a pool are with it. */
static void report_gone(struct edit *e, const struct text_object *target)
{
	for (enum text_id id = 0; id < TEXT_TYPES; id++) {
		size_t n = 0;

		TEXT_EACH (o, e->m, id)
			if (is_gone(o) && o != target && text_is_device(id))
				n++;
			else if (is_gone(o) && o != target && !(o->marks & UNUSED))
				report(e, o, "");
		if (n && (id != TEXT_PHONE || text_id(target->type) != TEXT_SITE))
			sim_json_append(
				e->result, "dependents",
				json_string(edit_counted(e, n, text_type(id)->kind->title)));
	}
}

/* They stay as they are, and the audit then says how to correct them. */
static void report_forwards(struct edit *e)
{
	static const char *const forwards[] = { "cfa",	    "cfb",  "cfb_int",	"cfna",
						"cfna_int", "cfur", "cfur_int", "cfof" };
	json_t *gone = json_object();
	size_t n = 0;

	TEXT_EACH (number, e->m, TEXT_NUMBER)
		if (is_gone(number))
			json_object_set_new_nocheck(gone, number->values[0], json_true());
	TEXT_EACH (number, e->m, TEXT_NUMBER)
		for (size_t i = 0; !is_gone(number) && i < sizeof(forwards) / sizeof(*forwards);
		     i++)
			if (json_object_get(gone, text_get(number, forwards[i]))) {
				n++;
				break;
			}
	json_decref(gone);
	if (n)
		sim_json_append(e->result, "dependents",
				json_sprintf("the forwards of %s, which would lead nowhere",
					     edit_counted(e, n, "number")));
}

/* The first server that stays and runs the service, which a model marks only if it is off. */
static const char *spare_server(struct edit *e, bool cti)
{
	TEXT_EACH (node, e->m, TEXT_NODE)
		if (!is_gone(node) && !text_get(node, cti ? "ctimanager" : "callmanager"))
			return node->key;
	edit_refuse(e, "the last server that runs a %s cannot be removed",
		    cti ? "CTIManager" : "CallManager");
	return "";
}

static const char *option_of(struct edit *e, const char *key)
{
	char *option = edit_format(e, "--%s", key);

	for (char *c = option; (c = strchr(c, '_'));)
		*c = '-';
	return option;
}

/* Takes names out of a list. A list of servers that would be empty gets another one. */
static void shorten(struct edit *e, const struct text_object *o, const char *key,
		    struct db_names gone)
{
	const enum text_id id = text_id(o->type);
	struct db_names rest = edit_replaced(e, text_get_list(o, key), gone, EDIT_NONE);
	const char *fate = ", which would get smaller";

	if (id == TEXT_GROUP || id == TEXT_APP) {
		rest = rest.n ? rest : edit_with(e, rest, spare_server(e, id == TEXT_APP));
		fate = edit_format(e, ", which would use %s", edit_join(e, rest, " and "));
	}
	CHANGE(e, o, option_of(e, key), edit_join(e, rest, ","));
	if (id != TEXT_GROUP)
		report(e, o, fate);
	for (enum text_id user = 0; user < TEXT_TYPES && id == TEXT_GROUP; user++)
		TEXT_EACH (other, e->m, user)
			if (!is_gone(other) && text_same(text_get(other, "group"), o->key))
				report(e, other, fate);
}

/* Makes an object that stays independent of those that go. */
static void detach(struct edit *e, const struct text_object *o, struct db_names devices)
{
	const char *config =
		text_id(o->type) == TEXT_APP ? edit_config(e, o, devices, EDIT_NONE) : NULL;

	if (config) {
		CHANGE(e, o, "--config", config);
		report(e, o, ", which would lose devices");
	}
	for (size_t i = 0; i < o->type->n; i++) {
		const char *key = o->type->fields[i].key;
		const struct db_names gone = lost(e, o, i);

		if (!strcmp(key, "devices"))
			for (size_t k = 0; k < gone.n; k++)
				ADMIN(e, "remove", "controlled", o->key, gone.names[k]);
		else if (gone.n && !strcmp(key, "location"))
			CHANGE(e, o, "--location", EDIT_HUB);
		else if (gone.n)
			shorten(e, o, key, gone);
	}
}

static void remove_object(struct edit *e, const struct text_object *o)
{
	const char *second = text_get(o, text_id(o->type) == TEXT_LINE ? "index" : "local_group");

	if (second)
		ADMIN(e, "remove", o->type->kind->name, o->values[0], second);
	else
		ADMIN(e, "remove", o->type->kind->name, o->key);
}

/* A pool that has lost its route group uses that of another site. */
static void reroute(struct edit *e)
{
	const struct text_model *before = e->m;

	TEXT_EACH (entry, before, TEXT_POOL_GROUP) {
		const struct text_object *pool = text_find(before, TEXT_POOL, entry->values[0]);

		if (!is_gone(entry) || is_gone(pool))
			continue;
		if (e->m == before)
			edit_refresh(e);
		edit_route_pool(e, entry->values[0], edit_site_of(pool),
				text_get(entry, "local_group"));
	}
}

void edit_release_srst(struct edit *e, const char *srst)
{
	if (!srst || !strcmp(srst, "Use Default Gateway"))
		return;
	edit_refresh(e);
	if (text_find(e->m, TEXT_SRST, srst) && !text_having(e->m, TEXT_POOL, "srst", srst))
		ADMIN(e, "remove", "srst", srst);
}

static const char *remove_router(struct edit *e, const char *site)
{
	if (!site || !edit_srst_at(e, site))
		return site ? edit_refuse(e, "%s has no SRST router", site) : NULL;
	TEXT_EACH (pool, e->m, TEXT_POOL)
		if (edit_is_pool_at(e, pool, site) && text_get(pool, "srst")) {
			CHANGE(e, pool, "--srst", "");
			edit_release_srst(e, text_get(pool, "srst"));
		}
	return edit_format(e, "removed the SRST router at %s", site);
}

const char *edit_remove(struct edit *e)
{
	const json_t *consent = json_object_get(e->request, "with_dependents");
	struct text_object *target;
	struct db_names devices;

	if (consent && !json_is_boolean(consent))
		return edit_refuse(e, "the edit's \"with_dependents\" must be true or false");
	if (!strcmp(e->kind, "router"))
		return remove_router(e, edit_need_site(e, "name"));
	if (!(target = edit_need(e, e->kind, edit_member(e, "name"))))
		return NULL;
	target->marks = GONE;
	devices = mark(e);
	if (is_gone(text_find(e->m, TEXT_POOL, TEXT_DEFAULT)))
		return edit_refuse(e, "the pool Default is built in, and must stay");
	if (!*spare_server(e, false))
		return NULL;
	report_gone(e, target);
	report_forwards(e);
	if (text_id(target->type) == TEXT_POOL)
		edit_pin_servers(e, edit_site_of(target), target);
	for (enum text_id id = TEXT_TYPES; id-- > 0;)
		TEXT_EACH (o, e->m, id)
			if (is_gone(o))
				remove_object(e, o);
			else
				detach(e, o, devices);
	reroute(e);
	if (json_object_get(e->result, "dependents") && (e->failed || !json_is_true(consent))) {
		json_object_set_new(e->result, "removable", json_boolean(!e->failed));
		return edit_refuse(e, "%s is in use", target->key);
	}
	json_object_del(e->result, "dependents");
	return edit_format(e, "removed %s", edit_title(e, target));
}
