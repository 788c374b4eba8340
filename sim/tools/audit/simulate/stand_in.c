/* Stand-ins for the applications of an audit: providers that open devices and accept calls. They share
 * one user that may control all devices, so the audit needs no passwords or keys. */
#include "sim/tools/audit/simulate/simulation.h"

#include <string.h>

#include "common/db/db_phone_rights.h"
#include "sim/host/fault/wan.h"
#include "sim/tools/audit/simulate/sites.h"

#define OPENS_AT_ONCE 1024
#define G711_ULAW     4

/* One device as one application sees it. */
struct audit_open {
	struct audit_stand_in *by;
	bool in_service;
	int64_t since_ns;
	struct audit_open *next; /* of the same device */
};

struct audit_stand_in {
	const struct audit_app *app;
	struct program *program;
	int provider; /* 0 = closed */
	uint8_t ctimanager;
	const struct audit_device *only;
	size_t asked; /* how many of its devices it has tried to open */
	struct audit_open *opens;
};

struct program {
	struct audit_cluster *cluster;
	struct cti_app callbacks;
	struct cti *cti;
	uint8_t node;
	size_t apps_n;
	struct audit_stand_in *by_provider[CTI_PROVIDERS_MAX + 1];
};

int audit_stand_ins_configure(struct audit *a, struct db_error *why)
{
	const struct db_user_spec user = { .userid = AUDIT_NAME,
					   .application = true,
					   .password = AUDIT_NAME };

	if (db_add_user(a->db, &user, why) < 0 ||
	    db_join_phone_groups(a->db, AUDIT_NAME, why) < 0 ||
	    db_join_group(a->db, AUDIT_NAME, db_group_name(DB_GROUP_CTI_ENABLED), why) < 0)
		return -1;
	return db_join_group(a->db, AUDIT_NAME, db_group_name(DB_GROUP_CONTROL_ALL), why);
}

/* ---- events -------------------------------------------------------------------------- */

static void open_next(struct audit_stand_in *s)
{
	const struct cti_media media = { .registration = CTI_NO_MEDIA, .codecs = { G711_ULAW } };

	while (s->asked < s->app->devices_n) {
		const struct audit_device *d = s->app->devices[s->asked++];

		if ((!s->only || d == s->only) &&
		    cti_device_open(s->program->cti, s->provider, d->is->name,
				    d->is->kind == SIM_PHONE ? NULL : &media) > 0)
			return;
	}
}

static void on_device_opened(struct audit_stand_in *s, const struct cti_event *e)
{
	const struct audit_device *d = audit_device(s->program->cluster->audit, e->device);

	for (size_t i = 0; d && d->is->kind != SIM_PHONE && !e->result && i < e->names_n; i++)
		cti_line_open(s->program->cti, e->device_handle, e->names[i], true);
	open_next(s);
}

static void set_service(struct audit_stand_in *s, const struct cti_event *e)
{
	const struct audit_cluster *c = s->program->cluster;
	const struct audit_device *d = audit_device(c->audit, e->device);

	for (struct audit_open *o = d ? c->opens[d - c->audit->devices] : NULL; o; o = o->next)
		if (o->by == s) {
			o->in_service = e->kind == CTI_DEVICE_IN_SERVICE;
			o->since_ns = sim_host_now(c->host);
		}
}

static void lose_provider(struct audit_stand_in *s)
{
	s->ctimanager = 0;
	for (size_t i = 0; i < s->app->devices_n; i++)
		s->opens[i].in_service = false;
}

static void on_event(struct cti *cti, const struct cti_event *e)
{
	struct program *p = cti_data(cti);
	struct audit_stand_in *s = e->provider > 0 && e->provider <= CTI_PROVIDERS_MAX
					   ? p->by_provider[e->provider]
					   : NULL;

	if (!s)
		return;
	switch (e->kind) {
	case CTI_RESPONSE:
		if (!strcmp(e->request, "DeviceOpen"))
			on_device_opened(s, e);
		break;
	case CTI_PROVIDER_OPEN_COMPLETED:
		for (size_t i = 0; i < OPENS_AT_ONCE; i++)
			open_next(s);
		break;
	case CTI_PROVIDER_IN_SERVICE:
		s->ctimanager = e->node;
		break;
	case CTI_PROVIDER_OUT_OF_SERVICE:
	case CTI_PROVIDER_CLOSED:
		lose_provider(s);
		break;
	case CTI_DEVICE_IN_SERVICE:
	case CTI_DEVICE_OUT_OF_SERVICE:
	case CTI_DEVICE_CLOSED:
		set_service(s, e);
		break;
	default:
		break;
	}
}

static void on_start(struct cti *cti)
{
	((struct program *)cti_data(cti))->cti = cti;
}

/* ---- starting and stopping ----------------------------------------------------------- */

void audit_stand_in_open(struct audit_cluster *c, const struct audit_app *app,
			 const struct audit_device *only)
{
	struct audit_stand_in *s = &c->stand_ins[app - c->audit->apps];
	char instance[24];
	struct cti_provider how = { .user = AUDIT_NAME,
				    .password = AUDIT_NAME,
				    .instance = instance };

	snprintf(instance, sizeof(instance), "%td", app - c->audit->apps);
	memcpy(how.ctimanagers, app->ctimanagers, sizeof(how.ctimanagers));
	s->only = only;
	s->asked = 0;
	if (app->login == AUDIT_ADMITTED &&
	    cti_provider_open(s->program->cti, &how, &s->provider) > 0)
		s->program->by_provider[s->provider] = s;
	else
		s->provider = 0;
}

void audit_stand_in_close(struct audit_cluster *c, const struct audit_app *app)
{
	struct audit_stand_in *s = &c->stand_ins[app - c->audit->apps];

	if (s->provider)
		cti_provider_close(s->program->cti, s->provider);
	s->provider = 0;
}

void audit_stand_ins_close_all(struct audit_cluster *c, const struct audit_device *device)
{
	for (const struct audit_open *o = c->opens[device - c->audit->devices]; o; o = o->next)
		audit_stand_in_close(c, o->by->app);
}

/* The application's name, as far as a program can have it. */
static const char *name_on_map(struct audit_cluster *c, size_t number)
{
	const char *own = c->audit->apps[number].name;
	char *name = (char *)audit_format(c->audit, "%s", strlen(own) > 40 ? "" : own);

	for (char *bad = name; (bad = strpbrk(bad, " /:"));)
		*bad = '-';
	return *name && !sim_host_program(c->host, audit_format(c->audit, "app:%s", name))
		       ? name
		       : audit_format(c->audit, "audit%zu", number);
}

static struct program *start_program(struct audit_cluster *c, size_t number, struct sim_error *err)
{
	struct program *p = audit_alloc(c->audit, 0, sizeof(*p));
	const struct audit_app *app = &c->audit->apps[number];
	const char *nodes[CTI_CTIMANAGERS_MAX] = { audit_node(c->audit,
							      (unsigned)c->topology.nodes_n) };
	struct sim_app_spec spec = { .name = c->for_map
						     ? name_on_map(c, number)
						     : audit_format(c->audit, "audit%zu", number),
				     .ctimanagers = nodes,
				     .ctimanagers_n = 1,
				     .callbacks = &p->callbacks };
	struct sim_program *started;

	for (size_t i = 0; c->for_map && i < CTI_CTIMANAGERS_MAX && app->ctimanagers[i]; i++) {
		nodes[i] = audit_node(c->audit, app->ctimanagers[i]);
		spec.ctimanagers_n = i + 1;
	}
	p->cluster = c;
	p->callbacks = (struct cti_app){ .data = p, .on_start = on_start, .on_event = on_event };
	if (sim_host_app(c->host, &spec, &started, err) < 0)
		return NULL;
	if (c->for_map)
		sim_wan_place(c->host, started->node, audit_site_number(c->audit, app->site));
	if (audit_cluster_advance(c, AUDIT_SECOND_NS / 100, err) < 0)
		return NULL;
	p->node = started->node;
	return p;
}

int audit_stand_ins_start(struct audit_cluster *c, struct sim_error *err)
{
	struct audit *a = c->audit;
	struct program **by_site = (struct program **)audit_alloc(a, a->sites_n, sizeof(*by_site));

	c->stand_ins = audit_alloc(a, a->apps_n, sizeof(*c->stand_ins));
	c->opens = audit_alloc(a, a->devices_n, sizeof(struct audit_open *));
	for (size_t i = 0; i < a->apps_n; i++) {
		struct audit_stand_in *s = &c->stand_ins[i];
		struct program **p = &by_site[a->apps[i].site - a->sites];

		if (!*p || c->for_map || (*p)->apps_n == CTI_PROVIDERS_MAX)
			*p = start_program(c, i, err);
		if (!*p)
			return -1;
		(*p)->apps_n++;
		s->app = &a->apps[i];
		s->program = *p;
		s->opens = audit_alloc(a, s->app->devices_n, sizeof(*s->opens));
		for (size_t k = 0; k < s->app->devices_n; k++) {
			struct audit_open **first = &c->opens[s->app->devices[k] - a->devices];

			s->opens[k] = (struct audit_open){ .by = s, .next = *first };
			*first = &s->opens[k];
		}
		audit_stand_in_open(c, s->app, NULL);
	}
	return 0;
}

/* ---- state --------------------------------------------------------------------------- */

int64_t audit_stand_ins_since(const struct audit_cluster *c, size_t device)
{
	int64_t since_ns = 0;

	for (const struct audit_open *o = c->opens[device]; o; o = o->next)
		if (o->in_service && o->since_ns > since_ns)
			since_ns = o->since_ns;
	return since_ns;
}

uint8_t audit_stand_in_node(const struct audit_cluster *c, size_t app)
{
	return c->stand_ins[app].program->node;
}

struct audit_app_state audit_stand_in_state(const struct audit_cluster *c, size_t app)
{
	const struct audit_stand_in *s = &c->stand_ins[app];
	struct audit_app_state state = { .ctimanager = s->ctimanager };

	for (size_t i = 0; i < s->app->devices_n; i++)
		state.in_service += s->opens[i].in_service;
	return state;
}
