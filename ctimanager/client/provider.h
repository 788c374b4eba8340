/*
 * provider.h - the data of a CtiProvider process and its parts: provider.c (states,
 * connection, heartbeats), provider_requests.c (requests and answers), provider_events.c (events,
 * loss, reopening), provider_regain.c (what the next CTIManager has to be told, and what it tells).
 */
#ifndef CTIMANAGER_CLIENT_PROVIDER_H
#define CTIMANAGER_CLIENT_PROVIDER_H

#include "common/base/name_list.h"
#include "common/msg/messages.h"
#include "ctimanager/client/client.h"
#include "ctimanager/client/opened.h"
#include "ctimanager/client/pending.h"

enum {
	PROVIDER_NEW = 0,
	PROVIDER_CONNECTING = 1,
	PROVIDER_OPENING = 2,
	PROVIDER_IN_SERVICE = 3,
	PROVIDER_RETRY = 4,
	PROVIDER_OUT_OF_SERVICE = 5,
	PROVIDER_CLOSING = 6,
};

struct provider {
	uint32_t number; /* the application's, from 1 */
	char user[CTI_USER_MAX + 1];
	char password[CTI_PASSWORD_MAX + 1];
	char instance[CTI_USER_MAX + 1];
	char key[CTI_KEY_MAX + 1]; /* "" = in the clear */
	ProviderKind kind;
	uint32_t heartbeat_s;
	struct param_set params; /* the program's, with the timers that the application chose */
	uint32_t filter;
	uint32_t capabilities; /* as the application was told */
	uint8_t nodes[CTI_CTIMANAGERS_MAX];
	unsigned nodes_n;

	uint32_t open_seq;	/* the application waits for the answer; 0 = was given */
	uint32_t close_seq;	/* the same of its close */
	uint32_t own_seq;	/* on the wire, of the last ProviderOpen or ProviderClose */
	uint32_t last_refusal;	/* of this round; 0 = nobody answered */
	char refusal_text[384]; /* beyond what the code says; "" = nothing */
	unsigned current;	/* index in nodes */
	unsigned tried;		/* set of indices, in this round */
	struct sdl_pid far;	/* none = no connection */

	int64_t beat_ns; /* a quarter of the interval granted */
	int64_t beat_ends_ns;
	int64_t heard_after_ns; /* a full beat, less what was left of one at the last message */
	int64_t served_ns;	/* when the present CTIManager accepted the login */
	unsigned beats;		/* since the last heartbeat was sent */
	unsigned silent;	/* beats since anything came */

	struct cti_opened opened;
	struct cti_pending_table pending;
	int64_t request_due_ns;	  /* when ClientRequestTimer expires */
	unsigned reopening;	  /* answers outstanding, those to acquiring again among them */
	uint32_t *lost;		  /* devices to reopen, by number, in order */
	unsigned lost_n, lost_at; /* how many there are, and were begun */

	/* provider_regain.c; the device names of */
	struct name_list known;	   /* the user's list, as the application may know it */
	struct name_list listed;   /* the same as the present CTIManager says, so far */
	struct name_list acquired; /* by the application */
	struct name_list regained; /* asked for again: that they are there is no news */
	char regained_to[CTI_DEVICE_MAX + 1];
	bool is_known;	   /* known is whole */
	bool regaining;	   /* not all have been asked for again */
	bool regain_again; /* something failed that may pass */
};

/* ---- provider_requests.c */
sdl_handler cti_provider_on_get_device_info, cti_provider_on_get_directory,
	cti_provider_on_get_capabilities, cti_provider_on_change_filter, cti_provider_on_acquire,
	cti_provider_on_device_open, cti_provider_on_device_close, cti_provider_on_line_open,
	cti_provider_on_line_close, cti_provider_on_request, cti_provider_on_response,
	cti_provider_on_request_timer;

/* Answers a request of the application. */
void cti_provider_answer(struct sdl_process *self, uint32_t seq, uint32_t result);
/* Notes a request as sent now; the caller sends it with wire_seq. seq 0: the library's own. */
struct cti_pending *cti_provider_pending(struct sdl_process *self, uint16_t signal, uint32_t seq);
/* Answers all that is unanswered, because the CTIManager is lost or the provider ends. */
void cti_provider_fail_pending(struct sdl_process *self);
/* It is not open any more: the application is told, and the book forgets it. */
void cti_provider_device_is_closed(struct sdl_process *self, struct cti_device *device,
				   uint32_t reason);
void cti_provider_line_is_closed(struct sdl_process *self, struct cti_line *line, uint32_t reason);
/* These also answer the close requests that were waiting for a reopen. */
void cti_provider_forget_device(struct sdl_process *self, struct cti_device *device);
void cti_provider_forget_line(struct sdl_process *self, struct cti_line *line);
void cti_provider_close_device(struct sdl_process *self, struct cti_device *device, uint32_t seq);
void cti_provider_close_line(struct sdl_process *self, struct cti_line *line, uint32_t seq);

/* ---- provider_register.c */
sdl_handler cti_provider_on_register;
struct cti_media cti_media_of(const DeviceOpen *open);
/* The attempt to reopen the device has ended with that result: sends or answers the DeviceRegister
 * requests that waited for it. */
void cti_provider_resume_registers(struct sdl_process *self, struct cti_device *device,
				   uint32_t result);

/* ---- provider_events.c */
sdl_handler cti_provider_on_device_event, cti_provider_on_device_closed, cti_provider_on_line_event,
	cti_provider_on_line_closed, cti_provider_on_call_event, cti_provider_on_existing_completed,
	cti_provider_on_event, cti_provider_on_reopen_timer, cti_provider_on_user_changed,
	cti_provider_on_park_status, cti_provider_on_service_changed;

/* The CTIManager is lost: tells the application all that CTF-01 names but the provider itself. */
void cti_provider_lose(struct sdl_process *self);
/* Begins to reopen what was lost, or goes on with it. */
void cti_provider_reopen(struct sdl_process *self);
/* The answer to a reopening. */
void cti_provider_reopened_device(struct sdl_process *self, struct cti_device *device,
				  const Response *m);
void cti_provider_reopened_line(struct sdl_process *self, struct cti_line *line, const Response *m);

/* Answers came: the window moves on. */
void cti_provider_go_on(struct sdl_process *self);
void cti_provider_ask_again_later(struct sdl_process *self);

/* ---- provider_regain.c */
/* A CTIManager has taken the provider: says what the user may, and begins to regain the rest. */
void cti_provider_regain_rights(struct sdl_process *self, const Response *m);
void cti_provider_regain(struct sdl_process *self);
/* Acquires one more of those that were acquired before; false: there is none. */
bool cti_provider_regain_next(struct sdl_process *self);
/* The answers: a page of the list, one acquired again, or not; acquired or let go by the application. */
void cti_provider_listed(struct sdl_process *self, const Response *m);
void cti_provider_regained(struct sdl_process *self, const char *name, const Response *m);
void cti_provider_chosen(struct provider *p, const struct cti_pending *asked, const Response *m);
sdl_handler cti_provider_on_device_changed;
void cti_provider_regain_free(struct provider *p);

/* ---- provider.c */
void cti_provider_tell(struct sdl_process *self, uint16_t number, const void *msg);
/* Something came from the CTIManager. */
void cti_provider_heard(struct sdl_process *self);
/* Errors of a CTIManager that may pass. */
bool cti_provider_error_passes(uint32_t result);

#endif
