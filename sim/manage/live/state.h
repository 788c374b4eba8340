/*
 * state.h - the live state of devices and services, as this node's management program sees it.
 *
 * The functions ask the supervisor. Those that return int return -1 with *err on failure.
 */
#ifndef SIM_MANAGE_LIVE_STATE_H
#define SIM_MANAGE_LIVE_STATE_H

#include "sim/host/service.h"
#include "sim/manage/base/call.h"

enum live_status {
	LIVE_UNKNOWN, /* no reachable node has a record of the device */
	LIVE_REGISTERED,
	LIVE_UNREGISTERED,
	LIVE_REJECTED,
};

struct live_device {
	const char *name; /* set by the caller */
	enum live_status status;
	char node[DB_NAME];
	char address[16]; /* "" if it is not known */
	int reason;	  /* of CAUSE_UNREG or, if rejected, CAUSE_REGFAIL */
	long long time;	  /* of the last change, in Unix seconds */
};

/* Fills in the current record of each device. The cost depends on n, not on the cluster's size. */
int live_devices(struct manage_call *call, struct live_device *devices, size_t n,
		 struct sim_error *err);

struct live_service {
	const struct sim_service *is;
	enum sim_service_state state;
	bool frozen;
	int pid;		     /* 0 unless it is a running program, in real time */
	long long started, uptime_s; /* while it runs; started is in Unix seconds */
};

struct live_node {
	char name[DB_NAME];
	char address[16];
	int number;
	bool reachable; /* from this node; if not, it has no services */
	struct live_service services[SIM_SERVICES_MAX];
	size_t services_n;
};

/* Reads the services of a node, given by name or address. NULL or "" means this node. */
int live_services(struct manage_call *call, const char *name, struct live_node *node,
		  struct sim_error *err);

/* Fails if live_control would refuse the action. Changes nothing. */
int live_check(const struct manage_call *call, const struct live_node *node,
	       const struct live_service *service, enum sim_service_action action,
	       struct sim_error *err);
/* Acts on one of the node's services and waits for the result. It checks no rights. It refuses to
 * stop the program that is handling the call. */
int live_control(struct manage_call *call, const struct live_node *node,
		 const struct live_service *service, enum sim_service_action action,
		 struct sim_error *err);

#endif
