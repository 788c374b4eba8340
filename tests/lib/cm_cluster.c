#include "tests/lib/cm_cluster.h"

#include <check.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "common/db/db_recycle.h"
#include "sim/phone/phones.h"
#include "tests/lib/cluster_programs.h"
#include "tests/lib/db_fault.h"
#include "tests/lib/suite.h"

#define OK(call)                                                                                   \
	do {                                                                                       \
		struct db_error err = { 0 };                                                       \
		ck_assert_msg((call) >= 0, "%s", err.text);                                        \
	} while (0)

static const char *const ccm[] = { "", "ccm1", "ccm2", "ccm3" };
static const char *const ctim[] = { "", "ctim1", "ctim2" };

/* ---- making it ----------------------------------------------------------------------------- */

static void add_device(struct db *db, const char *name, int model, const char *pool,
		       const struct db_line_spec *line)
{
	const struct db_device_spec device = { .name = name, .model = model, .device_pool = pool };

	OK(db_add_device(db, &device, &err));
	OK(db_add_line(db, name, line, &err));
}

static void fill(struct db *db)
{
	static const char *const g12[] = { "ccm1", "ccm2" };
	static const char *const g3[] = { "ccm3" };
	static const enum db_service both[] = { DB_SERVICE_CALLMANAGER, DB_SERVICE_CTIMANAGER };
	const struct db_group_spec groups[] = { { .name = "G12", .nodes = g12, .n_nodes = 2 },
						{ .name = "G3", .nodes = g3, .n_nodes = 1 } };

	for (int i = 1; i <= 3; i++) {
		const struct db_node_spec node = {
			.name = ccm[i], .node_id = i, .services = both, .n_services = 2
		};

		OK(db_add_node(db, &node, &err));
	}
	OK(db_add_group(db, &groups[0], &err));
	OK(db_add_group(db, &groups[1], &err));
	OK(db_add_park_number(db, "8801", NULL, "ccm1", &err));
	OK(db_add_park_number(db, "882X", NULL, "ccm2", &err));
	OK(db_add_park_number(db, "883X", NULL, "ccm3", &err));
	OK(db_add_device_pool(db, "P12", "G12", &err));
	OK(db_add_device_pool(db, "P3", "G3", &err));
	add_device(db, PHONE_A, DB_MODEL_7960, "P12",
		   &(struct db_line_spec){ .index = 1, .dn = "1001" });
	add_device(db, PHONE_B, DB_MODEL_7960, "P12",
		   &(struct db_line_spec){ .index = 1, .dn = "1002" });
	add_device(db, PHONE_C, DB_MODEL_7960, "P12",
		   &(struct db_line_spec){ .index = 1, .dn = "1003" });
	add_device(db, PHONE_D, DB_MODEL_7960, "P3",
		   &(struct db_line_spec){ .index = 1, .dn = "1004" });
	add_device(db, "CTIP_1", DB_MODEL_CTI_PORT, "P12",
		   &(struct db_line_spec){ .index = 1, .dn = "6001", .cfna = "1003" });
	add_device(db, "CTIP_2", DB_MODEL_CTI_PORT, "P12",
		   &(struct db_line_spec){ .index = 1, .dn = "6002" });
	add_device(
		db, "CTIRP_5000", DB_MODEL_CTI_ROUTE_POINT, "P12",
		&(struct db_line_spec){ .index = 1, .dn = "5000", .cfna = "1003", .cfof = "1002" });
	OK(db_add_pickup_group(db, "sales", "8900", &err));
	OK(db_set_pickup_group(db, "1002", NULL, "sales", &err));
	OK(db_set_pickup_group(db, "1003", NULL, "sales", &err));
	OK(db_set_pickup_group(db, "1004", NULL, "sales", &err));
}

static struct db_template *filled; /* what each cluster begins with */

static void fill_once(void)
{
	struct db *db;

	OK(db_memory(&db, &err));
	db_seed(db, 1);
	fill(db);
	filled = db_template_new(db);
	suite_prepare(filled);
	db_close(&db);
}

__attribute__((constructor)) static void before_cases(void)
{
	suite_once(fill_once);
}

/* One database for all, as on the hosts. */
static void *open_db(void *arg, char *why, size_t why_size)
{
	struct cm_cluster *k = arg;

	(void)why, (void)why_size;
	return k->db;
}

static void close_db(void *resource)
{
	(void)resource;
}

static void make_cm(void *arg, struct sdl_config *config)
{
	cluster_make_callmanager(arg, config);
	db_fault_program(config);
}

static void make_driver(void *arg, struct sdl_config *config)
{
	cti_driver_program(config, arg);
}

static void link_to(struct sdl_virt_program *spec, uint8_t node, uint16_t app)
{
	spec->links[spec->links_n].node = node;
	spec->links[spec->links_n++].app = app;
}

static void add_cm(struct cm_cluster *k, uint8_t node)
{
	struct sdl_virt_program spec = { .make = make_cm,
					 .unmake = cluster_free_context,
					 .name = ccm[node],
					 .node = node,
					 .app = SDL_APP_CALLMANAGER,
					 .resource = { .open = open_db,
						       .close = close_db,
						       .notify_type = CM_DEVICE_MANAGER,
						       .arg = k } };

	for (uint8_t other = 1; other <= 3; other++) {
		if (other != node)
			link_to(&spec, other, SDL_APP_CALLMANAGER);
		if (other <= 2)
			link_to(&spec, other, SDL_APP_CTIMANAGER);
	}
	cluster_add(k->c, &spec);
}

void cm_cluster_up(struct cm_cluster *k)
{
	struct sdl_virt_program phones = { .make = cluster_make_phones,
					   .unmake = cluster_free_context,
					   .name = "phones",
					   .node = 101,
					   .app = SDL_APP_PHONES };

	*k = (struct cm_cluster){ .c = cluster_new(1) };
	OK(db_clone(&k->db, filled, &err));
	db_seed(k->db, 2);
	for (uint8_t node = 1; node <= 3; node++) {
		add_cm(k, node);
		link_to(&phones, node, SDL_APP_CALLMANAGER);
	}
	cluster_add(k->c, &phones);
	for (uint8_t node = 1; node <= 2; node++) {
		struct sdl_virt_program spec = { .make = make_driver,
						 .arg = &k->driver[node],
						 .name = ctim[node],
						 .node = node,
						 .app = SDL_APP_CTIMANAGER };

		for (uint8_t other = 1; other <= 3; other++)
			link_to(&spec, other, SDL_APP_CALLMANAGER);
		cluster_add(k->c, &spec);
	}
}

void cm_forward(struct cm_cluster *k, const char *device, const struct db_line_spec *forwards)
{
	OK(db_change_line(k->db, device, forwards, &err));
}

void cm_cluster_start(struct cm_cluster *k, unsigned nodes)
{
	for (unsigned node = 1; node <= nodes; node++) {
		cluster_start(k->c, ccm[node]);
		ck_assert(cluster_until_signal(k->c, ccm[node], NULL, SIG_Ready, NULL, NULL,
					       SECONDS(2)));
	}
	cluster_start(k->c, "phones");
	cluster_start(k->c, "ctim1");
	cluster_start(k->c, "ctim2");
	cluster_advance(k->c, MS(500));
	cluster_mark(k->c);
}

/* Those that the record still has. */
static void name_unexpected(struct cm_cluster *k)
{
	struct sdl_record_cursor cursor = { 0 };
	const struct sdl_record_entry *e;

	while ((e = sdl_record_next(sdl_virt_record(cluster_virt(k->c)), &cursor)))
		if (e->kind == SDL_REC_UNEXPECTED)
			fprintf(stderr,
				"nobody expected %s at (%u,%u,%u,%u) in state %u, from "
				"(%u,%u,%u,%u)\n",
				signal_def(e->number)->name, e->to.node, e->to.app, e->to.type,
				e->to.inst, e->state, e->from.node, e->from.app, e->from.type,
				e->from.inst);
}

static void nothing_left(struct cm_cluster *k, uint8_t node)
{
	static const char *const types[] = { "LineCdpc",   "Transfer", "Join",
					     "Conference", "ParkSlot", "Pickup" };

	for (size_t i = 0; i < sizeof types / sizeof types[0]; i++)
		ck_assert_msg(cm_processes(k, node, types[i]) == 0, "%u of %s are left at node %u",
			      cm_processes(k, node, types[i]), types[i], node);
}

void cm_cluster_down(struct cm_cluster *k)
{
	name_unexpected(k);
	for (uint8_t node = 1; node <= 3; node++)
		if (cluster_is_up(k->c, ccm[node]))
			nothing_left(k, node);
	cluster_destroy(&k->c);
	db_template_recycle(filled, &k->db);
}

/* ---- waiting ------------------------------------------------------------------------------- */

struct wait {
	const char *name;
	const char *label;
	uint16_t signal;
	bool (*match)(const void *msg, void *arg);
	void *arg;
};

static bool has_come(struct cluster *c, void *arg)
{
	const struct wait *w = arg;

	return cluster_count_signal(c, w->name, w->label, w->signal, w->match, w->arg) > 0;
}

bool cm_until(struct cm_cluster *k, const char *name, const char *label, uint16_t signal,
	      bool (*match)(const void *msg, void *arg), void *arg, int64_t within_ns)
{
	struct wait w = { name, label, signal, match, arg };

	return cluster_until(k->c, has_come, &w, within_ns);
}

/* ---- phones -------------------------------------------------------------------------------- */

static void plug(struct cm_cluster *k, const char *phone, bool enbloc)
{
	uint32_t g12[] = { 1, 2 }, g3[] = { 3 };
	bool third = strcmp(phone, PHONE_D) == 0;
	PhonePlug p = PHONE_PLUG__INIT;

	p.phone = (char *)phone;
	p.model = DB_MODEL_7960;
	p.group = third ? g3 : g12;
	p.n_group = third ? 1 : 2;
	p.has_enbloc = true;
	p.enbloc = enbloc;
	cluster_post(k->c, "phones", PHONES_PHONE_INIT, SIG_PhonePlug, &p);
}

void cm_plug(struct cm_cluster *k, const char *phone)
{
	plug(k, phone, false);
}

void cm_plug_enbloc(struct cm_cluster *k, const char *phone)
{
	plug(k, phone, true);
}

void cm_plug_bridge(struct cm_cluster *k, uint8_t node)
{
	char name[] = "CFB_0";
	uint32_t group[] = { node };
	PhonePlug p = PHONE_PLUG__INIT;

	name[4] = (char)('0' + node);
	p.phone = name;
	p.model = 50;
	p.group = group;
	p.n_group = 1;
	cluster_post(k->c, "phones", PHONES_PHONE_INIT, SIG_PhonePlug, &p);
}

void cm_plug_all(struct cm_cluster *k)
{
	cm_plug(k, PHONE_A);
	cm_plug(k, PHONE_B);
	cm_plug(k, PHONE_C);
	cm_plug(k, PHONE_D);
	cluster_advance(k->c, SECONDS(1));
	cluster_mark(k->c);
}

void cm_press(struct cm_cluster *k, const char *phone, const char *verb, const char *number)
{
	PhoneCommand p = PHONE_COMMAND__INIT;

	cluster_mark(k->c);
	p.phone = (char *)phone;
	p.verb = (char *)verb;
	p.number = (char *)number;
	cluster_post(k->c, "phones", PHONES_PHONE_INIT, SIG_PhoneCommand, &p);
}

static bool is_state(const void *msg, void *arg)
{
	return ((const StationCallState *)msg)->state == *(const StationCallStateValue *)arg;
}

bool cm_phone_sees(struct cm_cluster *k, const char *phone, StationCallStateValue state,
		   int64_t within_ns)
{
	return cm_until(k, "phones", phone, SIG_StationCallState, is_state, &state, within_ns);
}

bool cm_phone_gets(struct cm_cluster *k, const char *phone, uint16_t signal, int64_t within_ns)
{
	return cm_until(k, "phones", phone, signal, NULL, NULL, within_ns);
}

void cm_talk(struct cm_cluster *k, const char *caller, const char *number, const char *called)
{
	cm_press(k, caller, "call", number);
	CM_SEES(k, called, RingIn);
	cm_press(k, called, "answer", NULL);
	CM_SEES(k, caller, Connected);
	cluster_advance(k->c, SECONDS(1));
}

void cm_hang_up(struct cm_cluster *k, const char *phone)
{
	cm_press(k, phone, "hangup", NULL);
	cluster_advance(k->c, SECONDS(1));
}

void cm_hang_up_all(struct cm_cluster *k)
{
	static const char *const all[] = { PHONE_A, PHONE_B, PHONE_C, PHONE_D };

	for (size_t i = 0; i < 12; i++)
		cm_hang_up(k, all[i % 4]);
	cluster_advance(k->c, SECONDS(10));
}

void cm_watch(struct cm_cluster *k, const char *phone, const char *number)
{
	cm_open(k, 1, 1, phone, MEDIA_REGISTRATION__NO_MEDIA, CTIERR_SUCCESS);
	cm_open_line(k, 1, number, CTIERR_SUCCESS);
}

uint32_t cm_calls_too(struct cm_cluster *k, const char *number, const char *phone)
{
	uint32_t ci;

	cm_press(k, PHONE_B, "hold", NULL);
	CM_SEES(k, PHONE_B, Hold);
	cm_press(k, PHONE_B, "call", number);
	ci = cm_new_call(k, 1, CTI_CALL_STATE__DIALTONE);
	CM_SEES(k, phone, RingIn);
	cm_press(k, phone, "answer", NULL);
	CM_SEES(k, phone, Connected);
	cluster_advance(k->c, SECONDS(1));
	return ci;
}

struct cm_two cm_two_calls(struct cm_cluster *k, const char *first, const char *number,
			   const char *second)
{
	struct cm_two two;

	cm_watch(k, PHONE_B, "1002");
	cm_press(k, first, "call", "1002");
	two.first = cm_new_call(k, 1, CTI_CALL_STATE__OFFERING);
	CM_SEES(k, PHONE_B, RingIn);
	cm_press(k, PHONE_B, "answer", NULL);
	CM_SEES(k, first, Connected);
	cluster_advance(k->c, SECONDS(1));
	two.second = cm_calls_too(k, number, second);
	return two;
}

/* ---- processes ----------------------------------------------------------------------------- */

struct count {
	const char *type;
	const char *state;
	unsigned n;
};

static void count_process(void *arg, struct sdl_process *process)
{
	struct count *count = arg;
	const struct sdl_type *type = sdl_process_type(process);

	if (strcmp(type->name, count->type) == 0 &&
	    (!count->state || strcmp(type->states[sdl_state(process)].name, count->state) == 0))
		count->n++;
}

unsigned cm_legs_in(struct cm_cluster *k, uint8_t node, const char *state)
{
	struct count count = { .type = "LineCdpc", .state = state };

	sdl_program_each(cluster_program(k->c, ccm[node]), count_process, &count);
	return count.n;
}

unsigned cm_processes(struct cm_cluster *k, uint8_t node, const char *type)
{
	return cm_processes_in(k, node, type, NULL);
}

unsigned cm_processes_in(struct cm_cluster *k, uint8_t node, const char *type, const char *state)
{
	struct count count = { .type = type, .state = state };

	sdl_program_each(cluster_program(k->c, ccm[node]), count_process, &count);
	return count.n;
}

unsigned cm_legs(struct cm_cluster *k, uint8_t node)
{
	return cm_legs_in(k, node, NULL);
}
