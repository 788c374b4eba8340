/* watch_private.h - the parts of a watch: servers and phones (watch.c), applications
 * (watch_app.c). */
#ifndef SIM_EXPLORE_WATCH_PRIVATE_H
#define SIM_EXPLORE_WATCH_PRIVATE_H

#include "sim/host/change.h"
#include "sim/host/fault/fault.h"
#include "sim/verify/invariants/watch.h"

#include "common/base/checked.h"
#include "common/msg/messages.h"
#include "sdl/program.h"
#include "sim/verify/invariants/watch_keepalive.h"
#include "sim/verify/invariants/watch_outside.h"
#include "sim/verify/invariants/watch_power.h"
#include "sim/verify/invariants/watch_replica.h"

struct watch_app;
struct watch_calls;
struct watch_copies;
struct watch_records;
struct watch_lives;
struct watch_requests;
struct watch_voices;
struct watch_media;
struct watch_limits;
struct watch_guesses;

/* A device process of a CallManager. */
struct watch_station {
	struct sdl_pid pid;
	const struct sim_device *device; /* NULL until it is labelled */
	bool serves;			 /* in a state in which calls are offered to it */
	bool leaves;			 /* is about to, if it is idle */
	int64_t since_ns;		 /* it is registered */
	bool reset;		/* a port or route point that has been told to register again */
	int64_t refused_ns;	/* when it last refused to open a line; 0 = never */
	struct sdl_pid rehomer; /* the last one to ask for a rehome */
	bool rehomer_left;	/* that one has closed the device since */
	int64_t unsent_ns;	/* its first signal that an unplugged phone missed; 0 = none */
};

struct watch_place {
	uint8_t node;	/* where the phone is registered, as it was told */
	uint8_t leaves; /* where it was, and asks to leave */
	uint64_t pid;	/* of the phone's process */
	int64_t since_ns;
	int64_t keyed_ns; /* when a number was last given to a SIP phone, a key or the whole */
	struct watch_keepalive keepalive;
	uint32_t shown_call; /* the last one whose parties it was sent, and their hash */
	uint64_t shown_parties;
	uint64_t forwards; /* the lines that it shows as forwarded, as bits by index */
};

/* What applications have ever asked of a device. */
struct watch_use {
	uint8_t opener;	     /* the node of the last one; 0 = none */
	bool shared;	     /* another one has asked for it too */
	bool register_asked; /* with DeviceRegister */
	int64_t closed_ns;   /* when one of them last gave it up or lost it; 0 = never */
	int64_t rehomed_ns;  /* when it last left for a better member */
	unsigned rehomes;    /* in quick succession, without a fault in between */
	/* The last registration that has ended. */
	uint8_t left_node;
	int64_t left_since_ns, left_ns;
};

struct watch_program {
	uint8_t node;
	uint16_t app;
	char name[SIM_NAME_SIZE];
	bool up;
	bool ending; /* it has been told to shut down */
	bool frozen;
	bool was_full;		      /* since it began, it has refused a device for its limit */
	int64_t up_ns;		      /* when it began */
	int64_t down_ns;	      /* when it last ended */
	int64_t frozen_ns, thawed_ns; /* of its last freeze, or series of them without a gap */
	struct sdl_skew clock;
};

/* What one program sends another. */
struct watch_line {
	char a[SIM_NAME_SIZE], b[SIM_NAME_SIZE];
	bool cut, slow;
	int delay_ms;
};

/* States of a call as the first watcher was told them. */
struct watch_story {
	uint64_t call;
	uint8_t states[32];
	size_t n;
};

struct watch {
	struct sim_host *host;
	const struct sim_topology *topology;
	struct sim_reader *reader;
	struct sim_fault fault; /* of the current entry, if that is an SDL_REC_FAULT */
	struct watch_coverage *coverage;
	uint64_t reached[WATCH_RULES]; /* added to the coverage at the end: workers share that */
	unsigned rare;
	struct watch_breach breach;
	int64_t now_ns;	  /* of the entry being looked at */
	int64_t began_ns; /* earlier entries are history: the host no longer has their faults */
	uint64_t
		database_repairs; /* a bit for the fault kind that ends each fault of the database */
	int64_t phones_seen_ns; /* now_ns when their keepalives were checked; 0 after a new entry */
	struct watch_program programs[SIM_PROGRAMS_MAX];
	size_t programs_n;
	struct watch_station *stations;
	size_t stations_n;
	struct watch_place *places;		 /* by device of the topology */
	struct watch_use *uses;			 /* likewise */
	int32_t phones_lag_ppm, server_lead_ppm; /* the largest clock skews so far */
	bool fresh;				 /* the proof ends with fresh_check() */
	bool partial;		  /* servers that are down stay down while the cluster quiesces */
	bool reset;		  /* an administrator has reset a device */
	bool guessed;		  /* a wrong password may have been tried */
	unsigned ends;		  /* of programs */
	int64_t faults_stay_ns;	  /* of the last PROOF_FAULTS_STAY; -1 = never */
	struct proof_call *proof; /* the call that proof.c is making, or NULL */
	struct cluster_state *story; /* follows the calls for watch_story.c */
	unsigned legs[SDL_NODES_MAX + 1];
	int64_t last_tick;
	int64_t register_ns;	/* of the last DeviceRegister; 0 = never */
	int64_t app_gone_ns[2]; /* when the last two applications ended, latest first; 0 = never */
	uint32_t reborn;	/* CallManagers that have ended once, by node, as bits */
	bool split;		/* a partition, a freeze or a delay was possible */
	struct watch_line *lines;
	size_t lines_n;
	int64_t delayed_ns;  /* until then, frames may be held by a line that is no longer slow */
	int64_t faulted_ns;  /* of the last fault or repair */
	int64_t troubled_ns; /* when a line or a program was last as it should not be */
	size_t changes_n;    /* how many of sim_changes() are in force */
	size_t settings_n;   /* how many different settings those have changed */
	int64_t administered_ns; /* of the last CHANGE_UNKNOWN; 0 = never */
	struct watch_app *apps;
	struct watch_calls *calls;
	struct watch_contracts *contracts;
	struct watch_lives *lives;
	struct watch_requests *requests;
	struct watch_asked { /* a request without a response so far, or an open device */
		uint8_t node;
		struct sdl_pid asker, station;
		uint16_t signal;
		int64_t id;
		char device[SIM_NAME_SIZE];
		bool due, opens, closes, registered;
	} * asked;
	size_t asked_n;
	struct watch_watcher *watchers; /* devices at each CmLink */
	size_t watchers_n;
	bool unlinked[SDL_NODES_MAX + 1][SDL_NODES_MAX + 1]; /* by CallManager, then CTIManager */
	struct watch_throttle {
		bool on; /* the CallManager must be in Code Yellow */
		int64_t since_ns;
	} throttles[SDL_NODES_MAX + 1];
	struct watch_voices *voices;
	struct watch_media *media;
	struct watch_pairs *pairs;
	struct watch_limits *limits;
	struct watch_guesses *guesses;
	struct param_set phone_params; /* of the phones program; speed 0 = not known */
	int64_t phone_limit_ns[2];     /* the longest silence that they allow: SCCP, SIP */
	struct watch_keepalive_timers keepalive_timers;
	bool phone_states_changed; /* since the last look */
	bool phones_isolated;	   /* their network has changed */
	struct watch_wan *wan;	   /* NULL without sites */
	struct watch_progress *progress;
	struct watch_outside outside;
	struct watch_predicted *predicted; /* NULL before the first prediction */
	struct watch_replicas replicas;
	struct watch_power power;
	struct watch_view {
		int64_t active_ns; /* of the last entry */
		/* When each CTIManager last closed a device. */
		int64_t closed_ns[SDL_NODES_MAX + 1];
		bool changed; /* since the last comparison */
		struct sdl_pid
			server;	  /* the last process with a client that has handled a signal */
		uint16_t handled; /* that signal */
		bool announced;	  /* it has since told its client of a new state */
	} view;
	struct watch_relay { /* a signal that has not been passed on so far */
		struct sdl_pid at;
		struct sdl_tag tag;
		uint16_t signal, follower;
	} * relays;
	size_t relays_n;
	struct watch_excuse { /* a state of a process in which some of those do not apply */
		struct sdl_pid at;
		unsigned why;
	} * excuses;
	size_t excuses_n;
	struct watch_copies *copies;	/* NULL until it is needed */
	struct watch_records *records;	/* likewise */
	struct watch_gateway *gateways; /* by instance */
	size_t gateways_n;
	struct watch_media_use *media_uses;
	size_t media_uses_n;
	const struct sdl_type *types[4][WATCH_TYPES];
	struct watch_story *stories;
	size_t stories_n;
};

/* One more element at the end of a list, zeroed. */
void *watch_more(void *list, size_t n, size_t size);
/* The rule is being put to the test: false, and broken, if ok is false. */
bool watch_check(struct watch *w, enum watch_rule rule, bool ok, const char *format, ...)
	__attribute__((format(printf, 4, 5)));
/* What the clock of that process's program shows then: its timers go by it. */
int64_t watch_own_ns(struct watch *w, struct sdl_pid pid, int64_t ns);
/* Of the process that the entry is about; NULL: of no program that is known. */
const struct sdl_type *watch_type_of(struct watch *w, const struct sdl_record_entry *e);
const char *watch_state_name(struct watch *w, struct sdl_pid pid, int state);

/* Since when it has been registered there; now, if it is not. */
int64_t watch_registered(const struct watch *w, const struct sim_device *d, uint32_t node);
/* The same, but also for a registration that has ended while an event was on its way. */
int64_t watch_was_registered(const struct watch *w, const struct sim_device *d, uint32_t node);
/* Whether the CTIManager that last asked the station to rehome has closed the device since. */
bool watch_rehomer_left(const struct watch *w, struct sdl_pid station);

/* watch_config.c: what is configured, in force shortly before at_ns or since (ever, if somebody may
 * not have heard of a change). */
/* Puts the host's changes up to that time in force. */
void watch_config_follow(struct watch *w, int64_t until_ns);
/* Whether the setting, whose value was `first` at the start, may have had the value of `value` at or before until_ns. */
bool watch_config_had(const struct watch *w, const struct sim_change *first, int64_t until_ns,
		      const struct sim_change *value);
/* Whether a line of the device may have been added, changed or removed. */
bool watch_lines_changed(const struct watch *w, const struct sim_device *d);
/* Whether the device may exist now. */
bool watch_there(const struct watch *w, const char *device);
int64_t watch_since(const struct watch *w, int64_t at_ns);
/* Was the node a member of the device's group; the first one that is activated? The home of a device
 * whose members are all full is node 0. */
bool watch_in_group(const struct watch *w, const struct sim_device *d, uint32_t node,
		    int64_t at_ns);
bool watch_is_home(const struct watch *w, const struct sim_device *d, uint32_t node, int64_t at_ns);
/* Can a user's password have been that one, or another one? NULL: nobody's, none. */
bool watch_password(const struct watch *w, const struct sim_user *u, const char *password,
		    bool that);
bool watch_controls(const struct watch *w, const struct sim_user *u, const char *device,
		    int64_t at_ns);
bool watch_in_user_group(const struct watch *w, const struct sim_user *u, const char *group,
			 int64_t at_ns);
bool watch_in_user_group_now(const struct watch *w, const struct sim_user *u, const char *group);
/* Not all the time in it. */
bool watch_outside_user_group(const struct watch *w, const struct sim_user *u, const char *group,
			      int64_t at_ns);
/* Is the CTIManager of that node activated, and not left down? */
bool watch_serves(const struct watch *w, size_t node);
/* A service or enterprise parameter; none: as the topology does not set it. */
unsigned watch_parameter(const struct watch *w, const char *name, unsigned none);
bool watch_controls_now(const struct watch *w, const struct sim_user *u, const char *device);
bool watch_unrestricted(const struct watch *w, const struct sim_device *d, int64_t at_ns);
bool watch_unrestricted_now(const struct watch *w, const struct sim_device *d);
/* Was that the line's forward, CHANGE_CFNA or CHANGE_CFOF? dn NULL: was there none? */
bool watch_forwarded(const struct watch *w, const struct sim_device *d, const struct sim_line *l,
		     enum sim_change_kind forward, const char *dn, int64_t at_ns);
/* How long a program has run by now; 0 = it does not. */
int64_t watch_up_for(struct watch *w, uint8_t node, uint16_t app);

/* Whether the program has run without interruption since then; whether it has run at all since. */
bool watch_steady(const struct watch *w, uint32_t node, uint16_t app, int64_t since_ns);
bool watch_ran(const struct watch *w, uint32_t node, uint16_t app, int64_t since_ns);
/* Whether no time has passed for the program since then, apart from a freeze. */
bool watch_same_instant(const struct watch *w, uint8_t node, uint16_t app, int64_t then_ns);
/* Whether a group, a pool or the pool of a device may have changed. */
bool watch_regrouped(const struct watch *w);
/* The same, but only if some node may have heard of the change after that time, or not yet. */
bool watch_regrouped_since(const struct watch *w, int64_t at_ns);
/* Whether Maximum Number of Registered Devices can be reached; whether the CallManager has reached it
 * since it started. A phone's home has room for it now, and that of a port has never been full. */
bool watch_crowded(const struct watch *w);
bool watch_was_full(const struct watch *w, uint32_t node);
/* Stores the nodes of its present group, at most SIM_TOPOLOGY_MEMBERS; none after CHANGE_UNKNOWN. */
void watch_members(const struct watch *w, const struct sim_device *d, uint8_t *members);
/* Whether a running member of its group has room for another device. */
bool watch_has_room(const struct watch *w, const struct sim_device *d);
/* Whether a CallManager of the device's group is running. */
bool watch_has_member(const struct watch *w, const struct sim_device *d);

/* progress.c: entries of all programs, and the deadlines. */
struct watch_progress *watch_progress_new(const struct watch *w); /* free() */
void watch_progress_entry(struct watch *w, const struct sdl_record_entry *e);
void watch_progress_look(struct watch *w);
/* watch_predicted.c: entries of all programs. */
void watch_predicted_entry(struct watch *w, const struct sdl_record_entry *e);

/* watch_overload.c: entries of CallManagers. */
void watch_overload_entry(struct watch *w, const struct sdl_record_entry *e);

/* watch_signal.c, watch_timeout.c: entries of all programs. */
void watch_signal_entry(struct watch *w, const struct sdl_record_entry *e);
void watch_timeout_entry(struct watch *w, const struct sdl_record_entry *e);

/* census.c: compares what the programs hold at rest. Returns as watch_app_rests() does. */
bool watch_census(const struct watch *w, enum watch_rule *rule, char *why, size_t why_size);

/* proof.c: entries of phones and applications while w->proof is set. */
void watch_proof_entry(struct watch *w, const struct sdl_record_entry *e);

/* watch_app.c */
void watch_app_start(struct watch *w, uint8_t node, const char *name, uint64_t incarnation);
void watch_app_end(struct watch *w, uint8_t node);
/* How many applications have the device open, or are about to. */
unsigned watch_openers(const struct watch *w, const char *device);
void watch_app_entry(struct watch *w, const struct sdl_record_entry *e);
/* A CallManager has gone; when it comes back it names its calls from 1 on. */
void watch_calls_gone(struct watch *w, uint8_t node);
void watch_apps_free(struct watch *w);

/* watch_call.c: entries of CallManagers. */
struct watch_calls *watch_calls_new(void);
void watch_calls_free(struct watch_calls *c);
/* Whether some leg is part of a consultation, which is not preserved (CAL-03). */
bool watch_calls_consulting(const struct watch_calls *c);
/* Whether that device process has a leg. */
bool watch_calls_at(const struct watch_calls *c, struct sdl_pid device);
/* Whether that leg is preserved, and has been the only call of its device since then. */
bool watch_calls_preserved_alone(const struct watch_calls *c, struct sdl_pid pid);
void watch_calls_node_gone(struct watch_calls *c, uint8_t node);
void watch_call_entry(struct watch *w, const struct sdl_record_entry *e);

/* call/contract.c: entries of CallManagers and SRST routers. */
void watch_contracts_entry(struct watch *w, const struct sdl_record_entry *e);
void watch_contracts_look(struct watch *w);
void watch_contracts_free(struct watch_contracts *all);

/* watch_sip.c: SIP phones: entries of phones, and of CallManagers. */
void watch_sip_phone(struct watch *w, const struct sdl_record_entry *e);
void watch_sip_station(struct watch *w, const struct sdl_record_entry *e);

/* watch_phone.c: a call of that device process, as its phone has it. */
struct watch_phone_call {
	bool known; /* the phone is registered there */
	bool talks, holds;
	bool waits; /* for the answer to its offer */
	bool hears, speaks;
};
struct watch_phone_call watch_phone_call(struct watch *w, struct sdl_pid station, uint32_t ci);

/* watch_pair.c: connected legs, two by two. */
struct watch_pairs;
struct watch_pairs *watch_pairs_new(void);
void watch_pairs_free(struct watch_pairs *p);
void watch_pairs_look(struct watch *w);
/* Whether a program is frozen, or a link is cut or slow. */
bool watch_troubled(const struct watch *w);
/* Whether the current entry is history, and a program, node or WAN link was out of reach then. */
bool watch_was_troubled(const struct watch *w);
/* watch_shared.c: the appearances of calls on shared lines, examined together with the pairs. */
struct watch_shared {
	struct sdl_pid leg; /* whose call some device shows incorrectly */
	unsigned looks;	    /* in a row that found this */
};
void watch_shared_look(struct watch *w, struct watch_shared *last);

/* watch_guess.c: entries of CTIManagers. */
struct watch_guesses *watch_guesses_new(void);
void watch_guesses_free(struct watch_guesses *g);
void watch_guesses_node_gone(struct watch_guesses *g, uint8_t node);
/* The node's db_cluster.directory_skipped, or 0 if the user, who may be NULL, needs no server. */
unsigned watch_directory_skipped(const struct watch *w, const struct sim_user *user, uint8_t node);
void watch_directory_fault(struct watch *w, const struct sim_fault *f);
void watch_guess_entry(struct watch *w, const struct sdl_record_entry *e);

/* watch_limit.c, watch_link.c: entries of CTIManagers. */
void watch_link_entry(struct watch *w, const struct sdl_record_entry *e);
struct watch_limits *watch_limits_new(void);
void watch_limits_free(struct watch_limits *l);
void watch_limits_node_gone(struct watch_limits *l, uint8_t node);
void watch_limit_entry(struct watch *w, const struct sdl_record_entry *e);

/* watch_place.c: entries of CallManagers, and of phones. */
void watch_station_entry(struct watch *w, const struct sdl_record_entry *e);
void watch_place_entry(struct watch *w, const struct sdl_record_entry *e);
/* Of the phone with that process, or NULL. */
struct watch_place *watch_place_of(struct watch *w, struct sdl_pid pid);

/* watch_media.c: entries of CallManagers. */
struct watch_media *watch_media_new(void);
void watch_media_free(struct watch_media *c);
void watch_media_node_gone(struct watch_media *c, uint8_t node);
void watch_media_entry(struct watch *w, const struct sdl_record_entry *e);

/* watch_request.c, watch_voice.c: entries of all programs. */
/* watch_answer.c; ctimanager 0 means all */
void watch_answer_entry(struct watch *w, const struct sdl_record_entry *e);
void watch_answer_gone(struct watch *w, uint8_t node, uint8_t ctimanager);

struct watch_requests *watch_requests_new(void);
void watch_requests_free(struct watch_requests *l);
void watch_requests_gone(struct watch_requests *l, uint8_t node);
void watch_request_entry(struct watch *w, const struct sdl_record_entry *e);
struct watch_voices *watch_voices_new(void);
void watch_voices_free(struct watch_voices *v);
void watch_voices_gone(struct watch_voices *v, uint8_t node);
void watch_voice_entry(struct watch *w, const struct sdl_record_entry *e);

/* watch_life.c: entries of all programs. */
struct watch_lives *watch_lives_new(void);
void watch_lives_free(struct watch_lives *l);
void watch_life_gone(struct watch_lives *l, uint8_t node, uint16_t app);
/* That program is frozen or thawed. */
void watch_life_struck(struct watch *w, bool frozen, uint8_t node, uint16_t app);
void watch_life_entry(struct watch *w, const struct sdl_record_entry *e);

/* watch_copies.c */
void watch_copies_look(struct watch *w);
void watch_copies_free(struct watch_copies *copies);

/* watch_records.c: entries of all programs. */
void watch_records_entry(struct watch *w, const struct sdl_record_entry *e);
/* All calls have ended. */
void watch_records_rest(struct watch *w);
void watch_records_free(struct watch_records *records);

/* ---- watch_story.c ---- */
void watch_story_entry(struct watch *w, const struct sdl_record_entry *e);
/* Checks the calls that have ended since the last time. */
void watch_reasons(struct watch *w);

/* ---- watch_prediction.c ---- */
void watch_prediction(struct watch *w);

#endif
