#include "sim/verify/invariants/fact_set.h"

#include <stdarg.h>

#include "callmanager/route/facts.h"
#include "callmanager/wire/wire.h"
#include "common/base/hash.h"
#include "common/base/srst.h"
#include "common/db/db_cdr.h"
#include "common/db/db_message.h"
#include "common/msg/hash.h"
#include "sdl/view/fields.h"
#include "sdl/view/text.h"
#include "sim/base/grow.h"

#define TEXT_SIZE 1000

struct reading {
	struct sdl_facts sink;
	struct fact_set set;
	unsigned how;
	struct db *db;
	const struct sim_program *program;
};

/* The arguments are hashed as they are, because printing them would take most of the time. */
__attribute__((format(printf, 4, 5))) static void
add(struct sdl_facts *sink, enum sdl_fact_kind kind, const void *message, const char *format, ...)
{
	struct reading *r = (struct reading *)sink;
	const size_t key_len = strcspn(format, ":");
	uint64_t value = 0;
	uint64_t key = hash64(0, format, key_len);
	const bool prints = r->how & FACTS_WITH_TEXT;
	char line[TEXT_SIZE], fields[TEXT_SIZE] = "";
	struct sdl_text text = sdl_text_in(line, sizeof(line));
	const char *at = format;
	va_list ap;

	if (kind == SDL_FACT_LOCAL && !(r->how & FACTS_LOCAL))
		return;
	va_start(ap, format);
	for (const char *c; (c = strchr(at, '%')); at = c + (c[1] == 'l' ? 4 : 2)) {
		uint64_t *hash = c < format + key_len ? &key : &value;
		const char *s = c[1] == 's' ? va_arg(ap, const char *) : NULL;
		const unsigned long long n = c[1] == 'l'   ? va_arg(ap, unsigned long long)
					     : c[1] == 'u' ? va_arg(ap, unsigned)
							   : 0;

		*hash = s && *s ? hash64_text(*hash, s) : hash64_u64(*hash, n);
		if (prints && c[1] == 's')
			sdl_text_put(&text, "%.*s%s", (int)(c - at), at, s ? s : "");
		else if (prints)
			sdl_text_put(&text, "%.*s%llu", (int)(c - at), at, n);
	}
	va_end(ap);
	if (message)
		value = msg_hash(value, message);
	if (prints && message)
		sdl_fields_print(message, fields, sizeof(fields));
	if (prints)
		sdl_text_put(&text, "%s%s%s", at, message ? " " : "", fields);
	r->set.facts = sim_grow(r->set.facts, r->set.n, sizeof(struct fact));
	r->set.facts[r->set.n++] =
		(struct fact){ key, value, prints ? checked_strdup(line) : NULL, r->program, kind };
}

/* What cm_station_facts() and the device's lines must say. */
static void read_device(struct reading *r, const char *name)
{
	const struct sim_program *program = r->program;
	struct sdl_facts *f = &r->sink;
	struct db_device_config config;
	struct db_device device;
	struct db_login login;

	if (db_device_by_name(r->db, name, &device, NULL))
		return;
	db_device_config_make(&config, &device);
	if (device.logged_in)
		db_cdr_add_login(r->db, &config.message, &login, NULL);
	r->program = NULL;
	if (r->how & FACTS_AT_REST)
		SDL_FACT(f, SETTING, NULL, CM_FACT_LINES, name, (unsigned)config.message.n_line);
	for (size_t i = 0; i < config.message.n_line; i++) {
		const LineConfig *l = config.message.line[i];

		cm_line_facts(name, l, f);
		if (r->how & FACTS_AT_REST)
			SDL_FACT(f, SETTING, NULL, CM_FACT_BUTTON, l->index, name, l->dn,
				 l->partition);
		SDL_FACT(f, SETTING, NULL, CM_FACT_FORWARD, l->dn, l->partition, l->cfa);
		SDL_FACT(f, SETTING, NULL, CM_FACT_LAMP, l->dn, l->partition, l->message_waiting);
		SDL_FACT(f, SETTING, NULL, CM_FACT_OPTIONS, l->dn, l->partition, name,
			 l->cti_allowed, l->auto_answer, l->auto_answer_headset, l->pickup_group,
			 l->n_css ? l->css[0] : "", l->n_css > 1 ? l->css[1] : "");
	}
	r->program = program;
	db_device_config_free(&config);
	db_device_free(&device);
}

static void read_process(void *arg, struct sdl_process *process)
{
	struct reading *r = arg;
	const struct sdl_type *type = sdl_process_type(process);
	const char *label = sdl_process_label(process);
	const bool is_device =
		type == &cm_station_d || type == &cm_sip_station_d || type == &cm_cti_station_d;
	/* A provider does not return to its first CTIManager, and a gateway need not (GWY-03). */
	const bool moves = r->program->app == SDL_APP_CTIMANAGER || type == &cm_mgcpd;

	if (type->facts)
		type->facts(process, &r->sink);
	/* A device describes itself and its lines, and SIP's exchanges end by their own timers. */
	if (*label && type->states && !is_device && type != &cm_line_control &&
	    type != &wire_dialog && type != &wire_transaction)
		SDL_FACT(&r->sink, LOCAL, NULL, "%s %s at node %u: %s", type->name, label,
			 moves ? 0 : r->program->node, type->states[sdl_state(process)].name);
	if (is_device)
		read_device(r, label);
}

static int by_key(const void *a, const void *b)
{
	const struct fact *x = a, *y = b;

	return x->key != y->key ? (x->key > y->key) - (x->key < y->key)
				: (x->value > y->value) - (x->value < y->value);
}

bool fact_set_covers(const struct sim_program *p)
{
	return (p->app == SDL_APP_CALLMANAGER || p->app == SDL_APP_CTIMANAGER) &&
	       !srst_is_router(p->node) && p->state != SIM_DOWN;
}

struct fact_set fact_set_read(struct sim_host *host, unsigned how)
{
	struct reading r = { .sink = { add, how & FACTS_AFTER_STALE },
			     .how = how,
			     .db = sim_host_options(host)->db };
	size_t n;
	const struct sim_program *p = sim_host_programs(host, &n);

	for (r.program = p; r.program < p + n; r.program++)
		if (fact_set_covers(r.program) && sim_host_running(host, r.program))
			sdl_program_each(sim_host_running(host, r.program), read_process, &r);
	if (r.set.n)
		qsort(r.set.facts, r.set.n, sizeof(struct fact), by_key);
	return r.set;
}

void fact_set_free(struct fact_set *set)
{
	for (size_t i = 0; i < set->n; i++)
		free(set->facts[i].text);
	free(set->facts);
	*set = (struct fact_set){ 0 };
}
