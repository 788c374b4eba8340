/* The model of a topology: what a database that it fills would contain. */
#include "sim/admin/model/model.h"

#include <stdlib.h>
#include <string.h>

#include "common/base/checked.h"
#include "common/base/e164.h"
#include "common/base/param.h"
#include "sim/apps/framework/kind.h"
#include "sim/base/data.h"
#include "sim/base/places.h"
#include "sim/topology/site.h"
#include "sim/topology/topology_record.h"
#include "sim/topology/topology_sip.h"

static void put_number(struct text_model *m, struct text_object *o, int field, int number)
{
	char text[16];

	snprintf(text, sizeof(text), "%d", number);
	text_put(m, o, field, text);
}

/* Sets the fields that are members of the struct. A member that is not set leaves the value alone,
 * as it does for the number of a shared line. */
static void put_members(struct text_model *m, struct text_object *o, const void *entry, int first)
{
	for (int i = first; i < (int)o->type->n; i++) {
		const struct text_field *f = &o->type->fields[i];
		const char *text;

		if (!(f->how & TEXT_MEMBER))
			continue;
		if (f->holds == TOPOLOGY_FLAG) {
			if (*DB_GET(bool, entry, f) != f->usual)
				text_put(m, o, i, f->usual ? "f" : "t");
		} else if (f->holds == TOPOLOGY_INTEGER) {
			if (*DB_GET(int, entry, f) != f->usual)
				put_number(m, o, i, *DB_GET(int, entry, f));
		} else if (f->admin->list) {
			text_put_list(m, o, i, DB_GET(struct db_names, entry, f)->names,
				      DB_GET(struct db_names, entry, f)->n);
		} else {
			text = *DB_GET(const char *, entry, f);
			if (!text && f->like)
				text = *DB_GET(const char *, entry,
					       &o->type->fields[text_field(o->type, f->like)]);
			if (text && *text && f->holds == TOPOLOGY_STRING && i)
				o->values[i] =
					text_value(f, text); /* the topology outlasts the model */
			else if (text && (*text || !f->reference))
				text_put(m, o, i, text);
		}
	}
}

static struct text_object *add(struct text_model *m, enum text_id id, const void *entry)
{
	struct text_object *o = text_new(m, id, entry);

	put_members(m, o, entry, 0);
	m->has_duplicates |= text_enter(m, o) != o;
	return o;
}

/* Adds an object that an entry implies, unless the topology defines it. */
static struct text_object *imply(struct text_model *m, enum text_id id, const char *name)
{
	struct text_object *o = text_new(m, id, NULL);

	text_put(m, o, 0, name);
	return text_enter(m, o);
}

void text_add_sites(struct text_model *m)
{
	const struct sim_topology *t = m->topology;

	for (size_t i = 0; i < t->sites_n; i++)
		text_set(m, add(m, TEXT_SITE, &t->sites[i]), "assumed",
			 t->sites_declared ? "f" : "t");
	for (size_t i = 0; i < t->pools_n; i++) {
		const struct sim_pool *p = &t->pools[i];
		struct text_object *o = add(m, TEXT_POOL, p);

		text_set(m, o, "group", p->group);
		text_set(m, o, "site", p->site ? sim_site_name(t, p->site) : NULL);
		if (!p->entry || !p->entry->srst)
			continue;
		text_set(m, o, "srst", imply(m, TEXT_SRST, p->entry->srst)->key);
		put_number(m, o, text_field(o->type, "connection_monitor"),
			   p->entry->connection_monitor_s);
	}
}

static void add_servers(struct text_model *m, const struct sim_topology *t)
{
	for (size_t i = 0; i < t->nodes_n; i++) {
		struct text_object *o = add(m, TEXT_NODE, &t->nodes[i]);
		const unsigned site = sim_site_of_node(t, o->key);

		if (site && !(t->nodes_assumed >> (i + 1) & 1))
			text_set(m, o, "site", sim_site_name(t, site));
	}
	for (size_t i = 0; i < t->groups_n; i++)
		text_put_list(m, add(m, TEXT_GROUP, &t->groups[i]), 1, t->groups[i].nodes,
			      t->groups[i].nodes_n);
}

/* The management service fills the group when it starts. */
struct text_object *text_default(struct text_model *m, enum text_id id)
{
	const struct sim_topology *t = m->topology;
	struct text_object *o = text_new(m, id, NULL);
	const char *members[SIM_TOPOLOGY_MEMBERS];
	bool management = false;
	size_t n = 0;

	for (size_t i = 0; i < t->nodes_n; i++) {
		management |= t->nodes[i].management;
		if (t->nodes[i].callmanager && n < SIM_TOPOLOGY_MEMBERS)
			members[n++] = t->nodes[i].name;
	}
	o->key = o->values[0] = TEXT_DEFAULT;
	if (id == TEXT_POOL)
		text_set(m, o, "group", TEXT_DEFAULT);
	else if (management)
		text_put_list(m, o, 1, members, n);
	return o;
}

static void add_trunk(struct text_model *m, const struct db_trunk *trunk)
{
	struct text_object *o = add(m, TEXT_TRUNK, trunk);
	char texts[DB_TRUNK_DESTINATIONS_MAX][DB_ADDRESS_SIZE + 16];
	const char *names[DB_TRUNK_DESTINATIONS_MAX];

	for (size_t i = 0; i < trunk->destinations_n; i++) {
		const struct db_destination *d = &trunk->destinations[i];

		snprintf(texts[i], sizeof(texts[i]), "%s:%d", d->address, d->port);
		names[i] = d->port == DB_SIP_PORT ? d->address : texts[i];
	}
	text_put_list(m, o, text_field(o->type, "destinations"), names, trunk->destinations_n);
	text_set(m, o, "transport", trunk->udp ? "udp" : NULL);
	for (size_t i = 0; i < o->type->n && !trunk->ping.enabled; i++)
		if (o->type->fields[i].write == text_write_ping)
			o->values[i] = NULL;
}

static void add_dial_plan(struct text_model *m, const struct sim_topology *t)
{
	for (size_t i = 0; i < t->partitions_n; i++)
		add(m, TEXT_PARTITION, (const void *)&t->partitions[i]);
	for (size_t i = 0; i < t->spaces_n; i++)
		text_put_list(m, add(m, TEXT_SPACE, &t->spaces[i]), 1, t->spaces[i].partitions,
			      t->spaces[i].partitions_n);
	for (size_t i = 0; i < t->dial_rules_n; i++)
		text_put_list(m, add(m, TEXT_DIAL_RULES, &t->dial_rules[i]), 1,
			      t->dial_rules[i].rules, t->dial_rules[i].rules_n);
	for (size_t i = 0; i < t->sip_trunks_n; i++)
		add_trunk(m, &t->sip_trunks[i]);
	for (size_t i = 0; i < t->pickup_groups_n; i++)
		add(m, TEXT_PICKUP, &t->pickup_groups[i]);
}

/* ---- devices -------------------------------------------------------------------------------- */

static void add_number(struct text_model *m, const struct sim_line *line)
{
	struct text_object *o = text_new(m, TEXT_NUMBER, line);
	char escaped[2 * DB_DN];

	text_put(m, o, 0,
		 line->escaped && e164_other(escaped, sizeof(escaped), line->dn) ? escaped
										 : line->dn);
	text_set(m, o, "partition", line->partition);
	put_members(m, text_enter(m, o), line, 2);
}

static void add_line(struct text_model *m, const struct sim_device *d, size_t i)
{
	struct text_object *o = text_new(m, TEXT_LINE, d);
	struct sim_line line = d->lines[i];

	line.index = line.index ? line.index : (int)i + 1;
	db_line_limits(d->kind == SIM_ROUTE_POINT    ? DB_CLASS_ROUTE_POINT
		       : sim_device_is_voice_mail(d) ? DB_CLASS_VOICE_MAIL
						     : DB_CLASS_PHONE,
		       &line.max_calls, &line.busy_trigger);
	o->values[0] = d->name;
	put_members(m, o, &line, 1);
	m->has_duplicates |= text_enter(m, o) != o;
	add_number(m, &d->lines[i]);
}

const char *text_phone_model(const struct phone_model *model, char buffer[16])
{
	snprintf(buffer, 16, "%u", model->box);
	return model->box && phone_model_named(buffer) == model ? buffer : model->name;
}

static void add_device(struct text_model *m, const struct sim_device *d)
{
	const enum text_id id = d->kind == SIM_PORT	      ? TEXT_PORT
				: d->kind == SIM_ROUTE_POINT  ? TEXT_ROUTE_POINT
				: sim_device_is_voice_mail(d) ? TEXT_VOICE_MAIL_PORT
							      : TEXT_PHONE;
	struct text_object *o = add(m, id, d);
	char text[DB_DIGEST_SIZE];

	if (id == TEXT_PHONE) {
		text_set(m, o, "model", text_phone_model(phone_model((uint32_t)d->model), text));
		text_set(m, o, "sip", d->sip ? "t" : "f");
		text_set(m, o, "transport", d->udp ? "udp" : NULL);
	}
	if (d->outside) {
		topology_digest_hash(d, text);
		text_set(m, o, "digest_hash", text);
		if (!text_find(m, TEXT_APP_USER, d->digest_user))
			imply(m, TEXT_END_USER, d->digest_user);
	}
	for (size_t i = 0; i < d->lines_n && !d->without_lines; i++)
		add_line(m, d, i);
}

/* ---- users, applications and parameters ----------------------------------------------------- */

static void add_user(struct text_model *m, const struct sim_user *u)
{
	struct text_object *o = add(m, u->application ? TEXT_APP_USER : TEXT_END_USER, u);

	text_set(m, o, "password", u->password ? "not hashed" : u->password_hash);
	if (text_same(u->display, u->name))
		text_set(m, o, "display", NULL);
}

static void print_config(struct sim_data *d, void *text)
{
	*(char **)text = sim_data_print(d->L, -1);
}

const char *text_config(struct text_model *m, const char *source)
{
	struct sim_error unread;
	struct sim_data d = {
		.memory = m->memory, .err = &unread, .name = "config", .text = source
	};
	char *text = NULL;
	const char *kept;

	sim_data_read(&d, print_config, (void *)&text);
	kept = text ? sim_memory_text(m->memory, text) : NULL;
	free(text);
	return kept;
}

const char *text_config_of(struct text_model *m, const char *config)
{
	char path[SIM_APP_PATH], whole[SIM_APP_PATH], *file;
	struct sim_error unread;
	const char *table;

	file = sim_app_file_find(config, path, &unread);
	table = file ? text_config(m, file) : NULL;
	free(file);
	return table || !sim_app_config_is_path(config) ||
			       !sim_place_absolute(whole, sizeof(whole), config)
		       ? table
		       : sim_memory_text(m->memory, whole);
}

static void add_app(struct text_model *m, const struct sim_topology *t,
		    const struct sim_application *a)
{
	struct text_object *o = add(m, TEXT_APP, a);

	text_set(m, o, "kind", a->kind);
	text_set(m, o, "user", text_same(a->user, a->name) ? NULL : a->user);
	text_put_list(m, o, text_field(o->type, "ctimanagers"), a->ctimanagers, a->ctimanagers_n);
	/* A file is compared by its contents, as a table is, and a built-in one by its name. */
	if (a->config &&
	    (sim_app_config_is_path(a->config) || !strncmp(a->config, "return", strlen("return"))))
		text_set(m, o, "config", text_config_of(m, a->config));
	else
		text_set(m, o, "config", a->config);
	text_set(m, o, "clock", a->clock);
	text_set(m, o, "key", a->key);
	text_set(m, o, "wrong_password", sim_application_has_wrong_password(t, a) ? "t" : "f");
}

static void add_apps(struct text_model *m, const struct sim_topology *t)
{
	for (size_t i = 0; i < t->apps_n; i++)
		add_app(m, t, &t->apps[i]);
	for (size_t i = 0; i < t->sites_n; i++)
		for (size_t k = 0; k < t->sites[i].apps_n; k++) {
			struct text_object *o = imply(m, TEXT_APP, t->sites[i].apps[k]);

			text_set(m, o, "site", t->sites[i].name);
			text_set(m, o, "autostart", o->entry ? "t" : "f");
		}
}

static void add_parameter(struct text_model *m, enum param_id id, const char *value)
{
	text_put(m, imply(m, TEXT_PARAMETER, param_def(id)->name), 1, value);
}

void text_from_topology(struct text_model *m, const struct sim_topology *t)
{
	*m = (struct text_model){ .memory = sim_memory_new(), .topology = t };
	for (enum text_id id = 0; id < TEXT_TYPES; id++) {
		const struct text_type *type = text_type(id);

		for (size_t i = 0;
		     type->record != DB_RECORDS && i < topology_records(t, type->record).n; i++)
			add(m, id, topology_records(t, type->record).items + i * type->kind->size);
	}
	add_servers(m, t);
	text_add_sites(m);
	add_dial_plan(m, t);
	for (size_t i = 0; i < t->users_n; i++)
		add_user(m, &t->users[i]);
	for (size_t i = 0; i < t->devices_n; i++)
		add_device(m, &t->devices[i]);
	for (size_t i = 0; i < t->numbers_n; i++)
		add_number(m, &t->numbers[i]);
	add_apps(m, t);
	for (size_t i = 0; i < t->parameters_n; i++)
		add_parameter(m, param_by_name(NULL, t->parameters[i].name),
			      t->parameters[i].value);
	if (t->auto_restart)
		add_parameter(m, PARAM_AUTO_RESTART, "True");
}
