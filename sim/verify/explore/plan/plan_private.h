/* plan_private.h - the parts of drawing a plan: the cluster (plan_cluster.c), the steps (plan_step.c)
 * and the kinds of steps, by whom they are done (plan_phone.c, plan_app.c, plan_feature.c, plan_shipped.c,
 * plan_config.c, plan_fault.c, plan_damage.c). */
#ifndef SIM_EXPLORE_PLAN_PRIVATE_H
#define SIM_EXPLORE_PLAN_PRIVATE_H

#include "sim/verify/explore/plan/plan.h"

#include <stdio.h>

#include "common/base/prng.h"

/* What the cluster consists of, before it is written down. */
struct plan_drawn {
	struct plan *plan;
	struct prng dice;
	bool redundant;	   /* the seed concentrates on failover; see plan_episode.c */
	bool crashes_only; /* nothing is frozen, cut or slow, so causes and timers can be checked */
	bool unchanged;	   /* no administrator acts */
	bool races;	   /* the seed consists of races; see plan_race.c */
	unsigned nodes, phones, ports, points, users;
	char user_devices[2][24][20];
	unsigned user_devices_n[2];
	bool patterns; /* 9 and a number is that number, too */
	bool partitions, auto_answer;
	bool secure;	 /* Cluster Security Mode */
	bool guarded[2]; /* users of Standard CTI Secure Connection, at first */
	bool seconds;	 /* some devices have two lines, their numbers 500 apart */
	struct prng line_dice, second_dice;
	const struct plan_shipped *shipped; /* an application that ships; NULL = none */
	struct prng shipped_dice;
	unsigned shipped_manager; /* the node, from 0, of its first CTIManager */
	bool hunting;		  /* there are hunt pilots */
	struct prng hunt_dice;
	bool logins; /* the cluster has Extension Mobility */
	unsigned outside_phones, trunks;
	struct prng outside_dice;
	unsigned gateways;
	bool resources; /* there are media resources */
	struct prng resource_dice;
};

#define PLAN_SPARES 4 /* devices that are added and removed */

/* What the steps so far have made of the cluster. */
struct plan_steps {
	struct plan_drawn *d;
	struct prng dice;
	unsigned hurry; /* 0: a second between steps or more, 2: mostly milliseconds */
	struct {
		char name[SIM_NAME_SIZE];
		bool down, frozen;
		bool doomed; /* it has a crash point, and may be down */
		bool skewed;
		bool unpowered; /* its node is powered off */
	} programs[SIM_TOPOLOGY_NODES * 2 + 2 + PLAN_APPS_MAX];
	unsigned programs_n;
	struct {
		bool there, known; /* now; at some time before */
	} spares[PLAN_SPARES];
	unsigned servers_n; /* the first ones of them; the phones come next, then applications, then
			       the one that ships */
	struct {
		unsigned a, b;
		bool slow;
	} lines[PLAN_STEPS_MAX];
	unsigned lines_n;
	unsigned unplugged; /* a bit per phone */
	bool locked, full;  /* the database */
	bool overloaded[SIM_TOPOLOGY_NODES];
};

enum plan_class {
	PLAN_WORK,
	PLAN_CHANGE,   /* of the configuration: half of the seeds have any one kind */
	PLAN_FAULT,    /* calm seeds have none, others not all kinds */
	PLAN_DELAY,    /* a fault that delays signals; see crashes_only */
	PLAN_RECOVERY, /* from faults */
};

/* A kind of step. Seeds choose among them by weight, each seed with rates of its own. */
struct plan_kind {
	const char *name;
	enum plan_class class;
	unsigned weight;			      /* usually */
	bool (*possible)(const struct plan_steps *s); /* NULL = always */
	/* Adds the step, or a few; draws from s->dice only. */
	void (*act)(struct plan_steps *s);
};

/* The table of kinds (plan_kind.c); returns how many there are. */
#define PLAN_KINDS_MAX 112
size_t plan_kinds(const struct plan_kind **kinds);

/* ---- dice ---------------------------------------------------------------------------- */
unsigned plan_roll(struct prng *dice, unsigned below);
bool plan_chance(struct prng *dice, unsigned percent);
/* A place in a row of weights. */
unsigned plan_weighted(struct prng *dice, const unsigned *weights, unsigned n);
/* A number that somebody has, as a rule. */
void plan_number(const struct plan_drawn *d, struct prng *dice, char *dn, size_t size);

/* 1 to 3 different nodes in any order: "ccm2,ccm1". */
void plan_members(const struct plan_drawn *d, struct prng *dice, char *nodes, size_t size);

/* ---- the cluster (plan_cluster.c) ---------------------------------------------------- */
int plan_cluster(struct plan_drawn *d, struct sim_error *err);
/* probe.c: the cluster and the steps of a seed that is checked against a model. */
int plan_modeled(struct plan_drawn *d, struct sim_error *err);
/* plan_timers.c: writes the fields of the seed's short timers, unless the source has them. */
void plan_timers(const struct plan *p, const char *source, FILE *f);
/* plan_cluster.c: adds those to the plan's source, turns call records on, and parses that. */
int plan_parse(struct plan *p, struct sim_error *err);
/* plan_history.c: likewise for a history, and whether it is that seed's turn to be one. */
bool plan_history_is_due(uint64_t seed);
int plan_history(struct plan_drawn *d, struct sim_error *err);

/* ---- who connects how (plan_security.c) ----------------------------------------------- */
void plan_security(struct plan_drawn *d);
/* Its parameters; the groups of a user. */
void plan_security_parameters(const struct plan_drawn *d, FILE *f);
void plan_security_groups(const struct plan_drawn *d, FILE *f, unsigned user);
/* How the application with that place in the list connects. */
void plan_security_app(const struct plan_drawn *d, size_t app);
/* Somebody guesses the password of an application's user, in a few seeds. */
void plan_security_guesses(struct plan_steps *s);

/* ---- the dial plan (plan_dialing.c) -------------------------------------------------- */
/* What of it there is; first of all, for numbers are drawn by it. */
void plan_dialing(struct plan_drawn *d);
/* Writes the tables. */
void plan_dialing_tables(struct plan_drawn *d, FILE *f);
/* Writes fields of a line. */
void plan_dialing_line(struct plan_drawn *d, FILE *f, bool phone);
/* The number of the second line of the device that has dn; 0: it has one line. */
unsigned plan_dialing_second(struct plan_drawn *d, unsigned dn);

/* ---- an application that ships with the cluster (plan_shipped.c) ----------------------- */
/* Is there one? */
void plan_shipped(struct plan_drawn *d);
bool plan_has_shipped(const struct plan_steps *s);
/* Its program, as faults name it. */
const char *plan_shipped_program(const struct plan_drawn *d);
/* Is it a service of that node? */
bool plan_shipped_serves(const struct plan_drawn *d, unsigned node);
/* Write what it needs in the cluster, if there is one. */
void plan_shipped_devices(const struct plan_drawn *d, FILE *f, enum sim_kind kind);
void plan_shipped_users(const struct plan_drawn *d, FILE *f);
void plan_shipped_apps(struct plan_drawn *d, FILE *f);

/* ---- hunt groups (plan_hunt.c) ------------------------------------------------------- */
/* Decides whether there are any. Call it before numbers are drawn. */
void plan_hunting(struct plan_drawn *d);
bool plan_has_hunting(const struct plan_steps *s);
bool plan_has_logins(const struct plan_steps *s); /* plan_phone.c */
void plan_phone_login(struct plan_steps *s);
void plan_pilot(struct prng *dice, char *dn, size_t size);
/* Writes the tables. The topology must be complete up to its closing brace. */
int plan_hunt_tables(struct plan_drawn *d, FILE *f, struct sim_error *err);

/* ---- outside phones and trunks (plan_outside.c) --------------------------------------- */
/* Decides whether there are any. Call it after plan_dialing(), and before numbers are drawn. */
void plan_outside(struct plan_drawn *d);
bool plan_has_outside(const struct plan_steps *s);
void plan_outside_phones(struct plan_drawn *d, FILE *f);
void plan_outside_trunks(struct plan_drawn *d, FILE *f);
void plan_outside_number(const struct plan_drawn *d, struct prng *dice, char *dn, size_t size);
/* Starts their simulated peers. */
void plan_outside_begin(struct plan_steps *s);

/* ---- gateways (plan_gateway.c) -------------------------------------------------------- */
/* Decides whether there are any. Call it after plan_outside(). 3000 leads to them. */
void plan_gateways(struct plan_drawn *d);
bool plan_has_gateways(const struct plan_steps *s);
void plan_gateway_tables(struct plan_drawn *d, FILE *f);

/* ---- media resources (plan_resource.c) ------------------------------------------------ */
void plan_resources(struct plan_drawn *d);
bool plan_has_resources(const struct plan_steps *s);
/* Continues the entry of a device, trunk or gateway. */
void plan_resource_fields(struct plan_drawn *d, bool gateway, FILE *f);
void plan_resource_tables(struct plan_drawn *d, FILE *f);
void plan_resource_fails(struct plan_steps *s);

/* ---- steps (plan_step.c) ------------------------------------------------------------- */
void plan_steps(struct plan_drawn *d);
void plan_name_programs(struct plan_steps *s);
/* One more step, some time after the one before. Texts in the order of the verb's arguments, NULL
 * at the end. */
void plan_add(struct plan_steps *s, enum sim_subject subject, const char *who, const char *verb,
	      ...);

/* Sets the wait before the step that was added last. */
void plan_wait(struct plan_steps *s, int64_t ns);
/* The programs have usually read a change of the database after this time. */
#define PLAN_CHANGE_NS INT64_C(1500000000)

/* ---- kinds of steps ------------------------------------------------------------------ */
typedef void plan_act(struct plan_steps *s);
/* plan_phone.c: a phone's user */
plan_act plan_phone_call, plan_phone_answer, plan_phone_hangup, plan_phone_hold, plan_phone_resume,
	plan_phone_dial, plan_phone_transfer, plan_phone_conference, plan_phone_feature,
	plan_phone_forward, plan_phone_consults;
/* plan_app.c: an application */
plan_act plan_app_register;
plan_act plan_app_open, plan_app_close, plan_app_call, plan_app_line, plan_app_auto,
	plan_app_provider, plan_app_acquire, plan_app_filter;
/* plan_park.c: calls parked and picked up, keys in calls */
plan_act plan_phone_park, plan_phone_pickup, plan_phone_keys, plan_phone_parks;
void plan_park_number(struct plan_steps *s, char dn[12]);
/* Which application, with which device, and whom it would call. */
struct plan_asked {
	const struct plan_app *app;
	char device[20];
	char dn[12];
};
struct plan_asked plan_draw_asked(struct plan_steps *s);
/* A line of the device, as a rule the first: its place, from 1 on. */
unsigned plan_draw_line(struct plan_steps *s, const char *device);
/* plan_request.c */
plan_act plan_app_request, plan_app_reopen;
/* A phone calls the device, which answers. */
void plan_talk(struct plan_steps *s, const struct plan_asked *a);
/* plan_feature.c: applications and users of phones */
plan_act plan_phone_qrt, plan_app_redirect_held, plan_shared_move;
bool plan_has_shared_line(const struct plan_steps *s);
bool plan_has_apps(const struct plan_steps *s);
/* Most open what they may open at once. */
void plan_app_begin(struct plan_steps *s, const struct plan_app *a);
/* That application opens the device, with any kind of media. */
void plan_app_opens(struct plan_steps *s, const struct plan_app *a, const char *device);
/* One of the requests that open, close or configure a device, by that application. */
void plan_app_configures(struct plan_steps *s, const struct plan_app *a, const char *device);
/* plan_race.c. The first two phones share a line, and the last two are a line group. */
#define PLAN_RACE_PHONES  6
#define PLAN_RACE_PORTS	  2
#define PLAN_RACE_TIMER_S 60 /* until a parked call reverts or a held one ends */
void plan_races(struct plan_steps *s);
/* plan_episode.c */
plan_act plan_episode;
bool plan_is_redundant(const struct plan_steps *s);
/* plan_backlog.c */
plan_act plan_backlog;
/* plan_shipped.c */
plan_act plan_shipped_called, plan_shipped_used, plan_desk_interrupted, plan_shipped_abandoned,
	plan_shipped_revoked;
void plan_shipped_called_by(struct plan_steps *s, const char *phone);
bool plan_has_desk(const struct plan_steps *s);
/* plan_replica.c */
plan_act plan_fault_replication;
/* plan_power.c */
plan_act plan_fault_power;
/* Boots a node that is powered off. Nodes are counted from 0. */
void plan_boot(struct plan_steps *s, unsigned node);
/* plan_hunt.c */
plan_act plan_hunt_call, plan_hunt_transfer, plan_hunt_change;
/* plan_outside.c */
plan_act plan_outside_key, plan_outside_call, plan_outside_app, plan_outside_preserved,
	plan_outside_noise, plan_outside_cut;
/* plan_config.c: an administrator */
plan_act plan_set_group, plan_set_pool, plan_set_device_pool, plan_set_cti, plan_set_line,
	plan_associate, plan_user_group, plan_demote, plan_reset, plan_activation;
void plan_change_line(struct plan_steps *s, const struct sim_device *d);
/* plan_gateway.c */
plan_act plan_gateway_call, plan_gateway_key, plan_gateway_fault;
/* plan_unplug.c */
plan_act plan_fault_unplug;
/* plan_spare.c */
plan_act plan_administer, plan_spare_phone;
/* Now and then, where there are any: one of them, and its number. */
bool plan_spare(struct plan_steps *s, bool phone, const char **name, const char **dn);
/* plan_fault.c */
plan_act plan_fault_app, plan_fault_shipped, plan_fault_kill, plan_fault_term, plan_fault_freeze,
	plan_fault_cut, plan_fault_cut_app, plan_fault_slow, plan_fault_crash, plan_fault_recover,
	plan_fault_drop;
/* Kills, shuts down, freezes, thaws or starts the program with that place in the list. */
void plan_strike(struct plan_steps *s, unsigned program, const char *verb);
/* Cuts or slows the link between two programs, and notes it for plan_fault_recover(). */
void plan_impair(struct plan_steps *s, unsigned a, unsigned b, const char *delay);
/* plan_overload.c */
plan_act plan_fault_overload;
void plan_overload_parameters(const struct plan_drawn *d, FILE *f);
/* plan_damage.c: what surrounds programs */
plan_act plan_fault_at, plan_fault_restart, plan_fault_database, plan_fault_skew;
/* One of these is mended; false: nothing was wrong. */
bool plan_damage_mend(struct plan_steps *s);
/* A signal at which such a program is in the middle of something; program: its place in the list. */
const char *plan_signal(struct plan_steps *s, unsigned program);

#endif
