/*
 * The part of tapi32.dll that does not depend on Windows. It does the work of Windows' telephony
 * service (handles, privileges, message filters) and of Cisco's service provider (lines, phones,
 * calls), over one connection to the relay. Failover is left to libcti, behind the relay.
 *
 * Values are those of tapi.h. A result is 0, a positive request ID that gets exactly one reply, or
 * a negative LINEERR_ or PHONEERR_ code, whose cause has been logged. Text is UTF-8 and never NULL.
 * Handles are not reused. Callers may read the structures of model.h, and change none.
 *
 * The service has no lock of its own: its host admits one thread at a time. Functions marked
 * "waits" call host->wait, which admits others, so pointers into the model do not outlast them.
 */
#ifndef TAPI_SERVICE_H
#define TAPI_SERVICE_H

#include "ctimanager/client/tapi/model.h"
#include "ctimanager/client/tapi/settings.h"

/* The fields of a LINEMESSAGE or PHONEMESSAGE. */
struct tapi_message {
	uint32_t device;
	uint32_t id;
	uintptr_t instance;
	uint32_t param1, param2, param3;
};

/* None of these may call the service, except that input may arrive during `wait`. */
struct tapi_host {
	void *data;
	/* Fills the zeroed settings and connects to the relay. Returns 0, or logs the cause and
	 * returns a LINEERR_ code. It may admit other threads. */
	int32_t (*connect)(void *data, struct tapi_settings *settings);
	/* After this, nothing more of the connection reaches tapi_receive() or tapi_lost(). */
	void (*disconnect)(void *data);
	/* Queues whole lines; it does not block. */
	void (*send)(void *data, const char *bytes, size_t n);
	/* Returns when *done is true, which any call of the service can cause, or after that long. */
	void (*wait)(void *data, const bool *done, uint32_t timeout_ms);
	void (*notify)(void *data, void *client, const struct tapi_message *message);
	/* Stores the result of tapi_park(), before its reply. */
	void (*parked)(void *data, void *buffer, const char *number);
	void (*log)(void *data, const char *text);
	/* The time, in any unit; it is only stored in calls. */
	int64_t (*now)(void *data);
};

struct tapi_service;

/* ---- the host's side ------------------------------------------------------------------------ */
struct tapi_service *tapi_service_new(const struct tapi_host *host);
void tapi_service_destroy(struct tapi_service **s);
/* Input from the relay, in pieces of any size. */
void tapi_receive(struct tapi_service *s, const char *bytes, size_t n);
/* The connection has ended. Everything is closed, and applications are told to reinitialize. */
void tapi_lost(struct tapi_service *s, const char *why);
/* Names the TAPI function that is being served, for the log. The name is not copied. */
void tapi_begin(struct tapi_service *s, const char *function);
/* Logs "FUNCTION: ERROR: cause" and returns the error. */
int32_t tapi_fail(struct tapi_service *s, int32_t error, const char *format, ...) TAPI_PRINTF(3, 4);

/* ---- applications --------------------------------------------------------------------------- */
/* The first one connects and logs in; waits. `client` is passed to host->notify until shutdown. */
int32_t tapi_initialize(struct tapi_service *s, enum tapi_side side, void *client, const char *name,
			uint32_t *handle, uint32_t *devices_n);
/* Closes what the application has open. The last one logs out and disconnects; waits. */
int32_t tapi_shutdown(struct tapi_service *s, enum tapi_side side, uint32_t handle);
/* For a line or phone of any application. The API versions are 1.3, 1.4, 2.0 and 2.1. */
int32_t tapi_negotiate_api(struct tapi_service *s, enum tapi_side side, uint32_t app, uint32_t id,
			   uint32_t low, uint32_t high, uint32_t *version);
int32_t tapi_negotiate_extension(struct tapi_service *s, enum tapi_side side, uint32_t app,
				 uint32_t id, uint32_t api_version, uint32_t low, uint32_t high,
				 uint32_t *version);
/* Checks the two versions that a function for capabilities is given. */
int32_t tapi_check_versions(struct tapi_service *s, enum tapi_side side, uint32_t api_version,
			    uint32_t ext_version);

/* ---- looking up: each returns 0 or the error for a stale handle or a bad device ID ----------- */
int32_t tapi_app(struct tapi_service *s, enum tapi_side side, uint32_t handle,
		 struct tapi_app **app);
int32_t tapi_line(struct tapi_service *s, uint32_t app, uint32_t id, struct tapi_line **line);
int32_t tapi_phone(struct tapi_service *s, uint32_t app, uint32_t id, struct tapi_device **phone);
int32_t tapi_opened(struct tapi_service *s, enum tapi_side side, uint32_t handle,
		    struct tapi_open **open);
int32_t tapi_view(struct tapi_service *s, uint32_t handle, struct tapi_view **view);

/* ---- lines and phones ----------------------------------------------------------------------- */
struct tapi_open_params {
	uint32_t app, id;
	uint32_t api_version, ext_version;
	uintptr_t instance;
	uint32_t privileges;
	uint32_t media_modes; /* of a line */
};

/* Waits. *handle is set before any message names it. */
int32_t tapi_open(struct tapi_service *s, enum tapi_side side, const struct tapi_open_params *p,
		  uint32_t *handle);
int32_t tapi_close(struct tapi_service *s, enum tapi_side side, uint32_t handle);
/* `address_states` is for lines only. */
int32_t tapi_set_status_messages(struct tapi_service *s, enum tapi_side side, uint32_t handle,
				 uint32_t states, uint32_t address_states);
/* The LINEMEDIAMODE_ flags that a line supports. */
uint32_t tapi_media_modes(const struct tapi_line *line);
/* The LINEADDRFEATURE_ flags that the line supports, or that can be used now. */
uint32_t tapi_address_features(const struct tapi_line *line, bool now);

/* ---- requests on a line. *call is set at once, and is valid after a successful reply. ------- */
/* Numbers are dialable strings: spaces, a leading T or P, and a name or subaddress are dropped. */
int32_t tapi_make_call(struct tapi_service *s, uint32_t line, const char *number, uint32_t *call);
int32_t tapi_unpark(struct tapi_service *s, uint32_t line, const char *number, uint32_t *call);
int32_t tapi_pickup(struct tapi_service *s, uint32_t line, const char *group, uint32_t *call);
/* Call Forward All; "" cancels it. */
int32_t tapi_forward(struct tapi_service *s, uint32_t line, const char *number);
/* Cisco's lineDevSpecific. The parameters may be changed, but only at once. */
int32_t tapi_line_specific(struct tapi_service *s, uint32_t line, uint32_t call, void *params,
			   size_t size);

/* ---- requests on a call --------------------------------------------------------------------- */
enum tapi_action {
	TAPI_ACCEPT,
	TAPI_ANSWER,
	TAPI_DROP,
	TAPI_HOLD,
	TAPI_UNHOLD,
	TAPI_DIAL, /* this and the next two take a number */
	TAPI_REDIRECT,
	TAPI_BLIND_TRANSFER,
};

int32_t tapi_act(struct tapi_service *s, enum tapi_action action, uint32_t call,
		 const char *dialable);
/* Implements dwNoAnswerTimeout for a new call. The host calls it every step_ms until it returns
 * false. It counts *left_ms down while the call is proceeding or ringing, and then drops it. */
bool tapi_await_answer(struct tapi_service *s, uint32_t call, int64_t *left_ms, uint32_t step_ms);
/* `buffer` is passed to host->parked, unless the request fails or its line is closed first. */
int32_t tapi_park(struct tapi_service *s, uint32_t call, void *buffer);
/* These two return 0, not a request ID. LINE_GENERATE follows the first. */
int32_t tapi_generate_digits(struct tapi_service *s, uint32_t call, uint32_t mode,
			     const char *digits);
int32_t tapi_monitor_digits(struct tapi_service *s, uint32_t call, uint32_t modes);
/* In these, `number` is "" for a consultation call with dial tone. */
int32_t tapi_setup_transfer(struct tapi_service *s, uint32_t call, const char *number,
			    uint32_t *consult);
int32_t tapi_setup_conference(struct tapi_service *s, uint32_t call, const char *number,
			      uint32_t *conference, uint32_t *consult);
int32_t tapi_prepare_conference(struct tapi_service *s, uint32_t conference, const char *number,
				uint32_t *consult);
/* `conference` is NULL for a transfer. Otherwise the calls become a conference. */
int32_t tapi_complete_transfer(struct tapi_service *s, uint32_t call, uint32_t consult,
			       uint32_t *conference);
int32_t tapi_add_to_conference(struct tapi_service *s, uint32_t conference, uint32_t consult);

/* ---- call handles --------------------------------------------------------------------------- */
int32_t tapi_deallocate(struct tapi_service *s, uint32_t call);
int32_t tapi_set_privilege(struct tapi_service *s, uint32_t call, uint32_t privilege);
/* Each returns the number of calls. If they fit in `room`, it creates the missing handles, with
 * monitor privilege, and stores them. The conference comes before its parties. */
int32_t tapi_new_calls(struct tapi_service *s, uint32_t line, uint32_t *calls, size_t room);
int32_t tapi_conference_calls(struct tapi_service *s, uint32_t call, uint32_t *calls, size_t room);
int32_t tapi_set_app_specific(struct tapi_service *s, uint32_t call, uint32_t value);
/* The LINECALLFEATURE_ flags that can be used through the handle now; all, if it is NULL. */
uint32_t tapi_call_features(const struct tapi_view *view);
/* The detail of the call's state, as the handle's API version defines it. */
uint32_t tapi_call_mode(const struct tapi_view *view);
/* A request ID whose reply, with this result, is sent at once. It is for asynchronous functions
 * that need no CTIManager. */
int32_t tapi_reply_now(struct tapi_service *s, struct tapi_open *open, int32_t result);

#endif
