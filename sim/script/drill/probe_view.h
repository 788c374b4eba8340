/*
 * probe_view.h - the state of an application under test, derived from its requests and events.
 *
 * The view covers all libraries and providers of the application, the probe's current calls, and
 * the phones. It only records; probe.h judges. Times are those of the host's clock, and 0 means never.
 */
#ifndef SIM_SCRIPT_PROBE_PROBE_VIEW_H
#define SIM_SCRIPT_PROBE_PROBE_VIEW_H

#include <uthash.h>

#include "common/msg/messages.h"
#include "ctimanager/client/cti.h"
#include "sdl/real.h"
#include "sim/state/history.h"
#include "sim/topology/topology.h"
#include "sim/traffic/traffic.h"

#define PROBE_CALLS_MAX	   32 /* at once */
#define PROBE_LEGS_MAX	   64
#define PROBE_REQUESTS_MAX 64			/* for one call */
#define PROBE_NODE(n)	   (UINT32_C(1) << (n)) /* in a set of nodes */

/* What an application does with a call. */
enum probe_action {
	PROBE_ACCEPT = 1 << 0,
	PROBE_REJECT = 1 << 1,
	PROBE_REDIRECT = 1 << 2,
	PROBE_ANSWER = 1 << 3,
	PROBE_MEDIA = 1 << 4,
	PROBE_DTMF = 1 << 5,
	PROBE_HOLD = 1 << 6,
	PROBE_CONSULT = 1 << 7,
	PROBE_CONFERENCE = 1 << 8,
	PROBE_PARK = 1 << 9,
	PROBE_TRANSFER = 1 << 10,
	PROBE_HANGUP = 1 << 11,
	PROBE_RETRIEVE = 1 << 12,
	PROBE_CALL = 1 << 13,
	PROBE_DATA = 1 << 14,
	PROBE_DROPS = PROBE_REJECT | PROBE_HANGUP,
	/* These name no incoming call. They belong to the latest one if they follow it closely. */
	PROBE_EXTRAS = PROBE_CALL | PROBE_DATA,
};

struct probe_provider {
	bool open, in_service;
	unsigned node; /* of its CTIManager */
	uint32_t list; /* the CTIManagers that it may use */
};

/* What a fault has done to the last call at a line, or to the last attempt to send one there. */
enum probe_mishap {
	PROBE_NO_MISHAP,
	PROBE_WAS_OUT,	   /* the line was out of service, and has had no call since */
	PROBE_CALL_UNSEEN, /* no snapshot has brought it back */
	PROBE_CALL_SURVIVED,
	PROBE_CALL_FAILED,
	PROBE_REQUEST_FAILED,
};

struct probe_line {
	const struct sim_device *device;
	bool wanted;   /* the application must keep it open */
	bool by_login; /* it is wanted since a login or logout */
	/* Over all its handles, as of the last update: */
	bool open;
	unsigned callmanager, ctimanager; /* through which it is in service; 0 = it is not */
	uint32_t closed_reason;		  /* if the cluster has closed it */
	enum probe_mishap mishap;
	UT_hash_handle hh;
	char name[]; /* "CTIRP_5000/5000" */
};

/* The probe call on one line of the application. */
struct probe_leg {
	unsigned library;
	uint64_t handle;
	struct probe_line *line;
	bool present, connected;
};

/* A request of the application for a probe call. */
struct probe_act {
	unsigned action;
	uint16_t signal;
	const struct probe_line *line; /* NULL for PROBE_EXTRAS */
	int64_t at_ns;
	bool done;
	uint32_t result;	       /* why it was refused */
	char argument[CTI_DN_MAX + 1]; /* the destination or the digits */
};

/* The state in which a fault has found a call. */
struct probe_interruption {
	bool happened;
	bool survives;
	bool connected; /* with the application */
	bool queued;	/* it was waiting for its turn */
	bool dependent; /* it needs the application, and its loss has not been counted */
	bool finished;	/* the application had done its work on it */
	bool unseen;	/* it began during the outage */
	size_t acts_n;
};

struct probe_call {
	const struct sim_device *caller;
	uint64_t global; /* its first global call handle */
	int64_t dialed_ns;
	int64_t routed_ns; /* the caller hears ringback, an error tone or the other party */
	int64_t offered_ns, connected_ns;
	int64_t first_action_ns, last_action_ns, dropped_ns;
	bool preserved;	     /* and the application was told, so it is right to drop the call */
	int64_t snapshot_ns; /* it was reported as an existing call */
	int64_t left_ns;     /* a leg last ended */
	int64_t released_ns; /* its connected leg ended */
	unsigned requested, done; /* sets of enum probe_action */
	bool caller_connected;
	/* What the application has done since the last snapshot that can end the call, as a phrase. */
	const char *release;
	int64_t release_ns;
	bool redirected; /* by any application */
	char destination[CTI_DN_MAX + 1];
	const char *ringing; /* the phone that rang last; NULL = none */
	struct probe_leg legs[PROBE_LEGS_MAX];
	size_t legs_n;
	struct probe_act acts[PROBE_REQUESTS_MAX];
	size_t acts_n;
	unsigned channels; /* how often the application was asked for an RTP address */

	/* Set by the owner. */
	struct traffic *traffic;
	struct caller *entry; /* in its ledger */
	int64_t key_ns;	      /* of the last one */
	struct probe_interruption at_fault;
};

/* What has happened since the last fault or repair. */
struct probe_period {
	int64_t began_ns;
	int64_t detected_ns; /* the first out-of-service event */
	int64_t served_ns;   /* the last LineInService */
	const char *notice;  /* what the application was told, as a phrase; NULL = nothing */
	bool logged_in;
	bool throttled; /* a request was refused for lack of resources */
	bool repair;
	bool optional;	/* the application need not notice it */
	bool stranded;	/* none of its CTIManagers was working before */
	bool disturbed; /* contact was lost with a server that has not failed */
};

struct probe_phone {
	const struct sim_device *device;
	unsigned node; /* where it registered last */
	UT_hash_handle hh;
};

struct probe_view {
	/* Set by the owner. */
	struct sim_history *history;
	struct sim_host *host;
	struct sim_program *program;
	uint32_t callmanagers, ctimanagers; /* that are working */

	struct probe_provider providers[SDL_JOIN_LIBRARIES][CTI_PROVIDERS_MAX];
	unsigned providers_n; /* the highest number in any library */
	struct probe_line *lines;
	struct probe_phone *phones;
	const struct db_gateway *gateway; /* of the callers, or NULL */
	unsigned gateway_node;		  /* where it registered last */
	struct probe_outside {
		struct sim_device device;
		struct sim_line line;
		char number[12];
	} outside[PROBE_CALLS_MAX];
	struct probe_call calls[PROBE_CALLS_MAX], *call; /* call is the latest, and never NULL */
	unsigned unprompted; /* the PROBE_EXTRAS that it has also requested without a call */
	struct probe_period period;
	int64_t changed_ns;		     /* a provider or line last changed its state */
	int64_t login_ns;		     /* a provider first came into service */
	uint32_t last_list;		     /* CTIManagers of the latest login */
	unsigned heartbeat_s;		     /* granted to it */
	unsigned retry_s, connect_timeout_s; /* of the latest login; 0 = the default */
	bool tapi;			     /* the latest login was of that kind */
	char user[CTI_USER_MAX + 1];
	const char *refused; /* the request that was refused last; NULL = none */
	uint32_t refusal;
	/* Requests for calls that ended during an outage. */
	unsigned ghost_requests;
	const char *ghost_request; /* the last one */

	size_t next; /* event */
	struct probe_handle *handles;
	struct probe_request *requests;
	struct probe_handle *unobserved; /* calls; closed = a snapshot has brought it back */
};

void probe_view_update(struct probe_view *v);
void probe_view_free(struct probe_view *v);

/* Finds or adds a line; NULL if there is no such device. */
struct probe_line *probe_view_line(struct probe_view *v, const char *device, const char *dn);
const char *probe_line_number(const struct probe_line *line);
bool probe_is_lost_by_fault(const CallEvent *closed);
/* The latest leg that the application can see; NULL = none. */
const struct probe_leg *probe_call_leg(const struct probe_call *call);
/* The last time that the call was offered, got a key, or had a request other than PROBE_EXTRAS. */
int64_t probe_call_active_ns(const struct probe_call *call);
/* The working CallManager with the highest priority for a device; 0 = none. */
unsigned probe_view_home(const struct probe_view *v, const struct sim_device *device);
/* Whether it stands for a caller on the gateway. */
bool probe_view_is_outside(const struct probe_view *v, const struct sim_device *device);

enum probe_login {
	PROBE_LOGGED_OUT,
	PROBE_STRANDED,	  /* it lists no working CTIManager */
	PROBE_UNAWARE,	  /* it has not noticed that its CTIManager has failed */
	PROBE_CONNECTING, /* libcti will reach a working CTIManager */
	PROBE_LOGGED_IN,
};
/* The best state of any provider. */
enum probe_login probe_view_login(const struct probe_view *v);

#endif
