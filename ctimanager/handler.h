/* handler.h - a CTIHandler: its state, and the parts of it by file. */
#ifndef CTIMANAGER_HANDLER_H
#define CTIMANAGER_HANDLER_H

#include "common/base/name_list.h"
#include "ctimanager/provider.h"
#include "common/msg/messages.h"

enum handler_state {
	INIT = 0,
	AWAIT_PROVOPEN = 1,
	REJECTED = 2,
	AWAIT_AUTH = 3,
	AUTHENTICATING = 4,
	VERIFYING = 5,
	READY = 6,
	OPEN_DELAY = 7
};

/* Lengths of texts that applications send. */
#define NAME_LENGTH_MAX	  128 /* a device, an instance, a password */
#define USER_LENGTH_MAX	  31
#define NUMBER_LENGTH_MAX 50 /* a directory number, a destination, a partition */
#define CODECS_MAX	  16
#define OTHERS_MAX	  32   /* further calls in one request */
#define DATA_LENGTH_MAX	  2000 /* passed through to a device */

/* Capabilities, with the field's values for those that have one. */
#define CAPABILITY_SRTP_KEYS	1
#define CAPABILITY_SUPER	16
#define CAPABILITY_MODIFY_CGPN	32
#define CAPABILITY_PARK_MONITOR 64
#define CAPABILITY_AUTO_PICKUP	128 /* from a parameter, not from a group */

/* The cookie of a CtiDbDeviceRes from a CTIDeviceLineMgr, whose phone now has that login. */
#define COOKIE_RESTARTED (UINT64_C(1) << 33)

/* What it knows of the user's rights (handler_control.c). */
struct handler_control {
	struct name_list known;	   /* his Controlled Devices, as the application was told */
	struct name_list next;	   /* as the database says now, so far */
	struct name_list acquired; /* by a super provider */
	uint32_t round;		   /* of questions to the database */
	bool complete;		   /* known is */
	bool busy;		   /* a round is under way */
	bool again;		   /* something has changed since it began */
	bool demoted;		   /* control of all devices was taken away */
	uint8_t missing_groups;	   /* the number that its phones require, and the user lacks */
};

/* What an application may ask for beside the events of what it has open (ProviderOpen.filter). */
#define FILTER_PARK	1
#define FILTER_KEYS	2
#define FILTER_EXTENDED 4
#define FILTER_REMOTE	8

struct cti_handler {
	struct sdl_pid app;
	uint32_t ip;
	uint32_t refusal;
	char *identity; /* whose key it has; NULL = in the clear */
	bool suspect;	/* it sent what cannot be understood, or too much */
	uint32_t provider_id;
	uint32_t open_seq; /* of the ProviderOpen under way */
	uint32_t
		check_result; /* of its password, while it waits for unreachable directory servers */
	bool open_delayed;    /* that open has waited for the Provider Open Time */
	char *user;
	char *password; /* until it is checked */
	char *instance;
	char *owner; /* user and instance */
	ProviderKind kind;
	uint32_t heartbeat_s;
	uint32_t capabilities;
	uint32_t filter;   /* asked for; what the groups allow of it is sent (GRP-09) */
	bool monitors;	   /* ParkMonitor tells of park numbers */
	bool extended;	   /* FILTER_EXTENDED was set at login */
	bool remote_calls; /* likewise FILTER_REMOTE */
	uint8_t mtp;	   /* enum mtp_use */
	int64_t heard_ns;  /* when the last message came */
	unsigned silent;   /* intervals since then, as far as it was there to listen */
	struct provider provider;
	struct handler_control control;
};

/* Answers a request; refuse returns the present state. */
void ctim_handler_respond(struct sdl_process *self, uint32_t seq, uint32_t result);
int ctim_handler_refuse(struct sdl_process *self, uint32_t seq, uint32_t result);
/* The application said something: it lives. */
void ctim_handler_heard(struct sdl_process *self);
/* From here on its silence counts, and it hears from its CTIManager. */
void ctim_handler_begin_heartbeats(struct sdl_process *self);

/* The CTIManager ends the provider, for a reason that the application is told: the state to return. */
int ctim_handler_shut(struct sdl_process *self, uint32_t reason);

/* Logging in, from the start of the connection to ready (handler_login.c). */
sdl_handler ctim_handler_on_start, ctim_handler_on_provider_open, ctim_handler_on_open_rejected;
sdl_handler ctim_handler_on_open_again, ctim_handler_on_await_timeout, ctim_handler_on_proceed;
sdl_handler ctim_handler_on_login_check_res, ctim_handler_on_server_reached,
	ctim_handler_on_no_answer_to_login;
sdl_handler ctim_handler_on_user_settings_res;
sdl_handler ctim_handler_on_still_opening, ctim_handler_on_open_time;
void ctim_handler_forget_password(struct cti_handler *h);
/* What a user's groups allow, as CAPABILITY_... */
uint32_t ctim_handler_capabilities(struct sdl_process *self, const CtiUserSettingsRes *res);

/* The user's rights and devices as they change (handler_control.c). */
void ctim_handler_control_begin(struct sdl_process *self);
/* Raises alarms if more groups are missing than before (GRP-10). */
void ctim_handler_note_groups(struct sdl_process *self, const CtiUserSettingsRes *res);
/* Reads a phone again, because its login may have changed. */
void ctim_handler_check_login(struct sdl_process *self, char *device);
void ctim_handler_control_free(struct handler_control *c);
/* Is the list the answer to a question of its own? Then it is taken, and the next state returned. */
bool ctim_handler_control_asked(const CtiDbDeviceListRes *list);
int ctim_handler_control_listed(struct sdl_process *self, const CtiDbDeviceListRes *list);
sdl_handler ctim_handler_on_user_changed, ctim_handler_on_user_settings, ctim_handler_on_user_retry;
sdl_handler ctim_handler_on_acquire, ctim_handler_on_deacquire, ctim_handler_on_db_device;

/* What is asked for and allowed (handler_filter.c). */
bool ctim_handler_wants(struct sdl_process *self, uint32_t filter);
/* After each change of either; again: all that is parked is told anew. */
void ctim_handler_monitor_parks(struct sdl_process *self, bool again);
sdl_handler ctim_handler_on_change_filter, ctim_handler_on_park_status, ctim_handler_on_media_event;

/* Requests of an open provider, and what devices answer and tell (handler_requests.c). */
sdl_handler ctim_handler_on_get_capabilities, ctim_handler_on_get_device_info,
	ctim_handler_on_get_directory, ctim_handler_on_directory;
sdl_handler ctim_handler_on_device_list, ctim_handler_on_device_open, ctim_handler_on_respelled;
sdl_handler ctim_handler_on_device_request, ctim_handler_on_line_open;
sdl_handler ctim_handler_on_line_close, ctim_handler_on_request;
sdl_handler ctim_handler_on_response;
sdl_handler ctim_handler_on_event, ctim_handler_on_device_event, ctim_handler_on_service_changed;
sdl_handler ctim_handler_on_line_event, ctim_handler_on_call_event;
sdl_handler ctim_handler_on_not_open;

#endif
