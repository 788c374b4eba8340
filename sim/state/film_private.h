/* film_private.h - what the parts of a film share. */
#ifndef SIM_STATE_FILM_PRIVATE_H
#define SIM_STATE_FILM_PRIVATE_H

#include "sim/base/fork.h"
#include "sim/state/effects_film.h"
#include "sim/state/film.h"
#include "sim/state/state_private.h"

enum film_kind {
	FILM_SITE,
	FILM_NODE,
	FILM_POOL,
	FILM_PROGRAM,
	FILM_LINK,
	FILM_PROVIDER,
	FILM_DEVICE,
	FILM_USER,
	FILM_LOGIN,
	FILM_FAULT,
	FILM_MARK,
	FILM_CALLS, /* this and the following are details, which are dropped first */
	FILM_STORY,
	FILM_EVENT,
	FILM_WAIT,
	FILM_LINE,
	FILM_SCORE,
};

/* The first three are those of enum sim_kind. */
enum film_device_kind {
	FILM_PHONE,
	FILM_PORT,
	FILM_ROUTE_POINT,
	FILM_OUTSIDE,
	FILM_TRUNK,
	FILM_GATEWAY,
	FILM_RESOURCE
};

/* Equal values are stored once. The bytes are a film_device, a film_call array, or JSON text. */
struct film_value {
	uint32_t users;
	uint32_t number; /* in the JSON that is being written; 0 = not yet */
	size_t size;
	UT_hash_handle hh;
	alignas(8) char bytes[];
};

#define FILM_SMALL_MAX 200 /* devices */

/* How a device has come to its node. */
enum film_move { FILM_REGISTERED, FILM_FAILED_OVER, FILM_RETURNED, FILM_ROUTES };

#define FILM_SEEN_MAX 4
struct film_device {
	uint64_t listed, twice; /* a bit for each node */
	uint8_t phase, at;
	uint8_t move, media; /* an enum film_move and a MediaRegistration */
	uint8_t controller;  /* the node of its CTIManager */
	bool away, drops;
	uint32_t timeout_ms;
	uint8_t seen[FILM_SEEN_MAX][2];
	uint8_t group[STATE_GROUP_MAX]; /* of a trunk or gateway; ends with 0 */
};

/* After those of CtiCallState: the call goes on without a CallManager, or nothing is known of it. */
enum { FILM_CALL_PRESERVED = 100, FILM_CALL_UNKNOWN };
struct film_call {
	uint32_t gci[2];
	char line[32], party[32];
	uint8_t state;
};

/* The story of a leg, and all that it depends on. */
struct film_leg {
	struct film_leg_facts {
		unsigned call, steps, others;
		uint32_t id;
		const char *peer;
		bool lost, parked, deaf;
	} facts;
	char *text; /* JSON; NULL = it has none */
};

struct film_thing {
	enum film_kind kind;
	uint32_t number;
	uint64_t seq;
	char *description; /* JSON */
	struct film_value *value;
	int64_t changed_ns;
	bool cast;  /* it is in the configuration */
	bool kept;  /* while old changes are dropped */
	bool dirty; /* a device whose processes have changed */
	enum film_device_kind device;
	unsigned site;
	uint8_t group[STATE_GROUP_MAX];
	uint8_t router;	 /* of a gateway with SRST patterns */
	uint8_t last_at; /* 0 = it has not been registered since it was closed or unplugged */
	uint8_t media;
	bool per_call; /* it does not register */
	bool drops;    /* a gateway that does not preserve its calls */
	const struct film_thing *pool;
	struct state_subject *subject; /* of a device; NULL while it has had no process */
	struct film_leg *legs;
	size_t legs_n;
	struct film_thing *calls, *story, *wait, *next_dirty;
	UT_hash_handle hh;
	char key[]; /* the kind as a letter, and the name */
};
#define FILM_NAME(thing) ((thing)->key + 1)

struct film_change {
	int64_t at_ns;
	uint64_t seq;
	struct film_thing *thing;
	struct film_value *value;
	uint32_t cause;
};

/* A fault that lasts, and that is not a state of a program. */
struct film_fault {
	struct sim_fault is;
	enum sim_fault_target divides; /* its target if it has FAULT_DIVIDES, else 0 */
	struct film_thing *thing;
	struct film_fault *next;
};

/* A request of an application, which its response refers to. */
#define FILM_REQUESTS_MAX 32
struct film_request {
	uint32_t seq;
	uint16_t signal;
	uint8_t node, media;
	struct film_thing *device; /* may be NULL */
};

/* The calls of the scoreboard for one state of the cluster. */
struct film_round {
	struct sim_fork copy;	   /* if it runs aside */
	int64_t from_ns, until_ns; /* until_ns: 0 = the state still lasts */
	struct film_round *next;
};

struct sim_film {
	struct sim_host *host;
	struct sim_reader *reader;
	struct cluster_state *state;
	struct effects *effects;
	bool busy; /* asking real programs lets time pass */
	int64_t now_ns;
	/* film_store.c */
	struct film_thing *names, **things;
	size_t things_n;
	struct film_value *values;
	struct film_change *changes;
	size_t changes_n, changes_size, details_n, details_kept;
	uint64_t seq, events;
	int64_t last_ns, merged_ns;
	/* film.c */
	uint64_t lost, booting; /* bytes; a bit for each node */
	int64_t lost_ns;
	struct film_fault *faults;
	struct film_thing *dirty;
	const struct state_process **sessions; /* providers and handlers, oldest first */
	size_t sessions_n;
	bool programs_dirty;
	bool disturbed; /* there has been a fault or a change, or that is not known */

	/* film_cast.c */
	int64_t cast_change, cast_ns;
	size_t cast_programs, devices_n;
	/* film_app.c */
	struct film_request requests[FILM_REQUESTS_MAX];
	size_t requests_n; /* in all */
	/* film_wait.c */
	int64_t stale_ns, due_ns, sampled_ns; /* stale_ns: 0 = the countdowns are current */
	/* film_score.c */
	void (*score)(struct sim_film *f, bool requested); /* NULL = there is no scoreboard */
	enum sim_scoring scoring;
	json_t *abilities;	       /* as in the scoreboard's value; NULL = to be read again */
	bool on_request, known, tried; /* tried: the present state has had a round */
	int64_t outdated_ns;
	struct film_round *rounds; /* those without a result, oldest first */
};

/* ---- film_store.c ---- */

struct film_thing *film_find(const struct sim_film *f, enum film_kind kind, const char *name);
/* Takes the description. If the thing has another one, it ends and a new thing takes its name. */
struct film_thing *film_thing(struct sim_film *f, enum film_kind kind, const char *name,
			      json_t *description);
/* Size 0 and NULL end the thing. These return whether the value has changed. */
bool film_set(struct sim_film *f, struct film_thing *thing, const void *bytes, size_t size);
bool film_set_json(struct sim_film *f, struct film_thing *thing, json_t *value);
/* Gives the newest change a cause; see effects_film.h. */
void film_blame(struct sim_film *f, uint32_t cause);
/* Adds an event about a device or application. Takes the value. */
void film_event(struct sim_film *f, const char *name, json_t *value);
char *film_print(struct sim_film *f, uint64_t since);
void film_store_free(struct sim_film *f);
/* Takes the value, and returns its text. */
char *film_text_of(json_t *value);
json_t *film_ms(int64_t ns);

/* ---- film_cast.c: what is configured ---- */

void film_cast(struct sim_film *f);

/* ---- film_device.c ---- */

void film_touch(struct sim_film *f, struct film_thing *device);
void film_touch_all(struct sim_film *f);
void film_touch_gateways(struct sim_film *f);
/* Records the devices that were touched. */
void film_devices(struct sim_film *f);
json_t *film_device_json(const struct film_value *value);
/* Whether a failed WAN link lies between the site and the node. */
bool film_is_cut_off(const struct sim_film *f, unsigned site, uint8_t node);
/* The nodes of a list that ends with 0, and of a set of bits. */
json_t *film_group_json(const uint8_t group[STATE_GROUP_MAX]);
json_t *film_nodes_json(uint64_t nodes);

/* ---- film_call.c ---- */

call_observer film_on_call;
/* Records the calls of a device, and their stories. */
void film_calls(struct sim_film *f, struct film_thing *device);
void film_forget_legs(struct film_thing *device);
json_t *film_calls_json(const struct film_value *value);

/* ---- film_app.c ---- */

/* Follows a signal within an application. */
void film_follow_app(struct sim_film *f, const struct sdl_record_entry *e);

/* ---- film_wait.c ---- */

/* The least time between two rounds of questions to the programs. */
int64_t film_pause_ns(const struct sim_film *f);
/* Brings the countdowns up to date, unless that was done a moment ago and need not be done `now`. */
void film_waits(struct sim_film *f, bool now);

/* ---- film_score.c ---- */

/* Call it before each change that can affect a call. */
void film_outdate(struct sim_film *f);
/* The abilities of sim/topology/abilities.h in that database, with the film's applications. */
json_t *film_abilities(const struct sim_film *f, struct db *db);
void film_read_abilities(struct sim_film *f); /* into the scoreboard, if they may have changed */
/* Returns NULL if the present state is not to be scored now. */
struct film_round *film_begin_round(struct sim_film *f, bool requested);
/* Ends the oldest round. Takes the values of its scores by name, which may be NULL. */
void film_end_round(struct sim_film *f, json_t *scores);
/* Ends the rounds that have run aside, or cancels all of them. */
void film_collect(struct sim_film *f, bool cancels);

#endif
