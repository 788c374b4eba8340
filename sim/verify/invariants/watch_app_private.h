/* watch_app_private.h - what an application has asked and was told: its devices, lines, calls and
 * requests, as it sees them. */
#ifndef SIM_EXPLORE_WATCH_APP_PRIVATE_H
#define SIM_EXPLORE_WATCH_APP_PRIVATE_H

#include "sim/verify/invariants/watch_private.h"

#define WATCH_PROVIDERS 64

enum app_service { UNTOLD, TOLD_IN_SERVICE, TOLD_OUT_OF_SERVICE };

struct app_line {
	char dn[52];
	uint64_t handle;
	enum app_service service;
	int cause;
	bool open;	   /* the open was answered */
	bool snapshot_due; /* it is in service, and ExistingCallCompleted has not come */
	bool auto_accept;
	int64_t served_ns; /* when it last came into service */
	uint32_t refusal;  /* of a request since then, as if it were not in service; 0 = none */
	bool forward_known;
	char forward[52];
	bool found;	/* by the comparison that is in progress */
	bool uncertain; /* a change of auto_accept has failed, and may have taken effect */
};

struct app_media {
	MediaRegistration type;
	uint32_t ip, port;
};

struct app_device {
	char name[16];
	const struct sim_device *device; /* NULL: the topology has none */
	uint64_t handle;
	bool open; /* the open was answered; until then what is told of it may come first */
	bool closing;
	bool registered;
	struct app_media media; /* if it is registered */
	int64_t registered_ns;	/* when that was confirmed */
	int64_t served_ns;	/* when it last came into service */
	int64_t lost_ns;	/* when it was opened, or last left service */
	bool uncertain;		/* a DeviceRegister has timed out, and may have taken effect */
	bool line_barred; /* a LineOpen was refused because the line is restricted or removed */
	enum app_service service;
	int cause;
	uint32_t node;
	struct app_line *lines;
	size_t lines_n;
};

struct app_request {
	uint32_t seq;
	uint16_t signal;
	char name[52]; /* device or number */
	uint64_t handle;
	bool dials_slowly; /* DEV-07: a SIP phone may respond only when its dial timer expires */
	bool of_call;	   /* the handle is a call's */
	int64_t asked_ns;
	bool registers; /* DeviceOpen, DeviceRegister */
	struct app_media media;
	bool auto_accept;	   /* LineOpen, LineAutoAcceptChange */
	uint32_t provider, filter; /* ProviderChangeEventFilter */
};

/* What a provider has asked to be told of, beside what it has open. */
struct app_filter {
	uint32_t asked; /* at most that */
	uint32_t granted;
	bool parks;	       /* its user may monitor park numbers */
	uint32_t capabilities; /* as last told */
	bool uncertain;	       /* a change of it was not answered */
};

/* What a provider was asked for with, and where it is. */
struct app_login {
	const struct sim_user *user; /* NULL: nobody */
	bool right, wrong;	     /* password and user: after changes it may be either */
	bool encrypted;
	bool another;			   /* user's key */
	uint32_t list;			   /* nodes of its CTIManagers, as bits */
	uint8_t order[SIM_TOPOLOGY_NODES]; /* the same in order; 0 ends it */
	uint8_t node;			   /* of the one that it was last in service at */
	int64_t served_ns;		   /* when it last came into service */
	int64_t lost_ns;		   /* when it was opened or last went out of service */
};

/* A call at a park number, as a provider was told. */
struct app_parked {
	uint32_t provider, node;
	char dn[52];
	bool doubtful; /* the filter has changed since, so the call may have left unreported */
};

struct app_call {
	uint64_t handle;
	char device[16];
	char dn[52];
	CtiCallState state;
	bool remote;
	bool whole;  /* from its beginning, and still comparable with what others are told */
	size_t told; /* states so far */
};

struct app_stream {
	bool known; /* a snapshot does not report streams */
	bool on;
	uint32_t ip, port;
};

/* All that the events have said about a call, which may be one of another device of the line. */
struct app_view {
	CallEvent *last; /* owned */
	int64_t told_ns;
	bool new_gci;	  /* its parties are reported next, even if they are the same */
	uint32_t refusal; /* of a request since then, for no visible reason; 0 = none */
	struct app_stream reception, transmission;
};

/* Something that has happened at a device, and whose event has not come yet. */
struct app_due {
	uint16_t event;
	struct sdl_tag tag; /* the event has the same */
	int64_t at_ns;
	uint8_t node;
	char device[16];
	char dn[52]; /* "" = unknown */
};

struct watch_app {
	uint8_t node;
	char name[SIM_NAME_SIZE];
	const struct sim_user *user;
	bool provider_asked;
	bool respells; /* it has opened a device by its name in another case */
	bool extended;
	bool sees_remote;    /* calls */
	int64_t heard_ns;    /* the last heartbeat of a CTIManager */
	int64_t ended_ns;    /* when it last saw a call end */
	int64_t answered_ns; /* the last response to a request for a call */
	bool abandoned;	     /* a request has timed out in the library */
	bool has_list;	     /* of its user's devices */
	uint64_t listed;     /* that list and the changes since; bits as in `acquired` */
	struct app_view *views;
	size_t views_n;
	struct app_due *dues;
	size_t dues_n;
	/* Providers by number, as bits; there may be two when an impatient user opens one more. */
	uint64_t in_service;
	struct app_device *devices;
	size_t devices_n;
	struct app_request *requests;
	size_t requests_n;
	struct app_call *calls;
	size_t calls_n;
	uint64_t acquired; /* among the first 64 devices of the topology, as bits */
	uint64_t super;	   /* providers that may control all devices */
	uint64_t demoted;  /* ... that may no longer, and have been in service ever since */
	struct app_filter filter[WATCH_PROVIDERS]; /* by provider */
	struct app_login login[WATCH_PROVIDERS];
	struct app_parked *parked;
	size_t parked_n;
	struct watch_shipped *shipped; /* of one that ships with the cluster, else NULL */
	uint64_t incarnation;
	size_t passwords_n;	     /* commands that had one */
	const char *password;	     /* of the last of them */
	struct sdl_tag password_tag; /* which the login that it causes also has */
	struct watch_app *next;
};

/* ---- the book (watch_book.c): NULL where there is none ------------------------------- */
struct watch_app *watch_app_at(const struct watch *w, uint8_t node);
struct app_device *watch_device_named(struct watch_app *a, const char *name);
struct app_device *watch_device_by_handle(struct watch_app *a, uint64_t handle);
struct app_line *watch_line_named(struct app_device *d, const char *dn);
struct app_call *watch_call_of(struct watch_app *a, uint64_t handle);
/* dn NULL: on any line. */
const struct app_call *watch_any_call(const struct watch_app *a, const char *device,
				      const char *dn);
struct app_line *watch_line_by_handle(struct watch_app *a, uint64_t handle, struct app_device **d);
struct app_view *watch_view_of(const struct watch_app *a, uint64_t call);
const char *watch_call_state_name(CtiCallState state);
/* With all that is on them. The last one of the list takes the place. */
void watch_drop_device(struct watch *w, struct watch_app *a, struct app_device *d);
void watch_drop_line(struct watch_app *a, struct app_device *d, struct app_line *l);
void watch_drop_call(struct watch_app *a, struct app_call *c);
/* The provider that it was opened with, as a bit. */
uint64_t watch_provider_of(const struct app_device *d);

/* ---- events, as they are told -------------------------------------------------------- */
/* watch_service.c */
void watch_told_device(struct watch *w, struct watch_app *a, uint16_t signal, const DeviceEvent *m);
void watch_told_line(struct watch *w, struct watch_app *a, uint16_t signal, const LineEvent *m);
void watch_told_snapshot(struct watch_app *a, const ExistingCallCompleted *m);
/* watch_cause.c: call these before the book is updated. */
void watch_cause_of_outage(struct watch *w, const struct watch_app *a, const struct app_device *d,
			   int cause);
void watch_cause_of_close(struct watch *w, const struct watch_app *a, const struct app_device *d,
			  uint32_t reason);
void watch_cause_of_provider(struct watch *w, struct watch_app *a, uint16_t signal,
			     const ProviderEvent *m);
/* watch_login.c */
/* Gives a message of the event log the password that it had. */
void watch_login_restore(struct watch *w, struct watch_app *a, const struct sdl_record_entry *e,
			 ProtobufCMessage *m);
void watch_login_asked(struct watch *w, struct watch_app *a, const ClientProviderOpen *m);
void watch_login_taken(struct watch *w, struct watch_app *a, const ProviderEvent *m);
void watch_login_refused(struct watch *w, struct watch_app *a, const struct app_request *r,
			 uint32_t result);
/* Is the device's provider out of service, and has to be? */
bool watch_login_waits(const struct watch *w, const struct watch_app *a,
		       const struct app_device *d);
/* Whether it has no provider in service, and none of its CTIManagers is available. */
bool watch_login_stranded(const struct watch *w, const struct watch_app *a);
/* As watch_app_rests. */
bool watch_login_rests(const struct watch *w, const struct watch_app *a, enum watch_rule *rule,
		       char *why, size_t why_size);
/* watch_right.c: what groups allow and filters ask for */
void watch_filter_asked(struct watch_app *a, const struct app_request *r);
void watch_filter_answered(struct watch_app *a, const struct app_request *r, uint32_t result);
/* A provider comes, goes, or has other rights: what is parked is told anew. */
void watch_parked_unknown(struct watch_app *a, uint32_t provider);
struct app_parked *watch_parked_at(const struct watch_app *a, uint64_t provider, uint32_t node,
				   const char *dn);
void watch_filter_over(struct watch_app *a, uint32_t provider);
void watch_told_park(struct watch *w, struct watch_app *a, const LineParkStatusEvent *m);
void watch_provider_opened(struct watch_app *a, uint32_t provider, uint32_t capabilities);
void watch_told_user(struct watch_app *a, const ProviderUserEvent *m);
void watch_told_media(struct watch *w, const struct watch_app *a, const MediaEvent *m);
/* watch_shipped.c */
struct watch_shipped *watch_shipped_new(const struct watch *w, uint8_t node); /* free() */
void watch_shipped_told(struct watch *w, struct watch_app *a, uint16_t signal,
			const ProtobufCMessage *m);
/* watch_told_call.c */
void watch_told_call(struct watch *w, struct watch_app *a, uint16_t signal, const CallEvent *m);
void watch_unobserved(struct watch *w, struct watch_app *a, const CallObservationEnded *m);

#endif
