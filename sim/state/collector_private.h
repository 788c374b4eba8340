/* collector_private.h - what the parts of the collector share, and its hooks in the host. */
#ifndef SIM_HOST_COLLECTOR_PRIVATE_H
#define SIM_HOST_COLLECTOR_PRIVATE_H

#include "sim/state/collector.h"
#include "sim/state/state.h"

struct collector_node {
	struct sim_collected is;
	struct sim_registration *stations; /* by_station */
	bool powered;
	struct collector_server {
		bool runs;  /* according to the entries that have been read */
		bool stale; /* entries have been lost */
	} callmanager, ctimanager;
};

struct sim_collector {
	struct sim_host *host;
	struct sim_reader *reader;
	struct collector_node nodes[SDL_NODES_MAX + 1];
	struct sim_cti_item *openers;	 /* by device, with the application's address */
	int64_t epoch_ns;		 /* Unix time at the zero of the host's clock */
	uint64_t lost[SIM_PROGRAMS_MAX]; /* bytes of each program's logs */
	bool paused;
};

/* collector.c */
void collector_attach(struct sim_host *host);

/* collector_device.c */
void collector_device_alarm(struct collector_node *node, const struct alarm_line *alarm,
			    int64_t time_ns);
void collector_device_label(struct collector_node *node, const struct sdl_record_entry *entry);
void collector_device_call(struct collector_node *node, const struct sdl_record_entry *entry);
/* Takes the registrations from a CallManager's station processes. With none, all have ended. */
void collector_device_set(struct sim_collector *c, struct collector_node *node,
			  const struct cluster_state *s, int64_t time_ns);
void collector_device_free(struct collector_node *node);

/* collector_trunk.c */
void collector_trunk_alarm(struct collector_node *node, const struct alarm_line *alarm,
			   int64_t time_ns);
/* Takes the states from a CallManager's SIPD processes. With none, all have ended. */
void collector_trunk_set(struct collector_node *node, const struct cluster_state *s,
			 int64_t time_ns);
void collector_trunk_free(struct collector_node *node);

/* collector_cti.c */
void collector_cti_alarm(struct sim_collector *c, struct collector_node *node,
			 const struct alarm_line *alarm, int64_t time_ns);
/* Takes what is open from a CTIManager's processes. With none, all has been closed. */
void collector_cti_set(struct collector_node *node, const struct cluster_state *s, int64_t time_ns);
void collector_cti_free(struct sim_cti_item **items);

#endif
