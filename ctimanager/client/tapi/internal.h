/* What the files of the TAPI service share. */
#ifndef TAPI_INTERNAL_H
#define TAPI_INTERNAL_H

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <utlist.h>

#include "ctimanager/client/tapi/constants.h"
#include "ctimanager/client/tapi/json.h"
#include "ctimanager/client/tapi/service.h"

#define TAPI_COUNT(array)   (sizeof(array) / sizeof(*(array)))
#define TAPI_COPY(to, text) tapi_copy(to, sizeof(to), text)
#define TAPI_NEW(type)	    ((type *)tapi_allocate(NULL, sizeof(type)))
#define TAPI_VERSION_2	    0x00020000
/* With either flag in its extension version, lineOpen leaves the opening to lineDevSpecific. */
#define TAPI_OPEN_WITH_MEDIA 0x80000000U
#define TAPI_OPEN_ON_REQUEST 0x40000000U
#define TAPI_OPEN_FLAGS	     (TAPI_OPEN_WITH_MEDIA | TAPI_OPEN_ON_REQUEST)

/* The key spaces of the service's one hash table: numbers first, then strings. */
enum tapi_key {
	TAPI_KEY_LINE_ID, /* permanent IDs */
	TAPI_KEY_PHONE_ID,
	TAPI_KEY_OPEN,
	TAPI_KEY_VIEW,
	TAPI_KEY_DEVICE_NAME,
	TAPI_KEY_DEVICE,
	TAPI_KEY_LINE,
	TAPI_KEY_CALL,
};

struct tapi_waiter {
	bool done;
	int32_t result;
	char cause[512];
};

/* What a request creates before its response arrives. */
enum tapi_effect { TAPI_NO_EFFECT, TAPI_UNPARKED_CALL, TAPI_PICKED_UP_CALL, TAPI_JOINED_CALLS };

/* A request that the bridge has not answered yet. */
struct tapi_request {
	int32_t id;
	/* `error` is 0 or a LINEERR_ code, whose cause is in s->cause. `response` can be missing. */
	void (*done)(struct tapi_service *s, struct tapi_request *request, int32_t error,
		     struct tapi_json response);
	const char *function;
	struct tapi_device *device;
	struct tapi_line *line;
	struct tapi_media media;
	uint32_t open, call;	   /* handles, which may be stale by now */
	uint32_t made, conference; /* handles that a successful reply makes valid */
	char leg[TAPI_WIRE_SIZE];
	bool holds; /* the leg, for a consultation */
	enum tapi_effect effect;
	void *buffer;
	struct tapi_request *prev, *next;
};

struct tapi_service {
	struct tapi_host host;
	struct tapi_settings settings;
	const char *function;
	char cause[512];
	struct tapi_entry *table;
	struct tapi_app *apps;
	uint32_t last_handle;
	/* the connection */
	bool stable; /* no thread is logging in or out */
	bool connected, greeted;
	struct tapi_waiter login;
	uint32_t provider; /* 0 unless it is open */
	bool listed, listing;
	struct tapi_buffer in, out;
	struct tapi_reader reader;
	struct tapi_request *requests;
	size_t requests_n;
	int32_t last_request;
	/* Devices and lines are freed only with the connection. These arrays are by device ID. */
	struct tapi_device *devices;
	struct tapi_line **lines;
	struct tapi_device **phones;
	uint32_t lines_n, phones_n;
};

typedef void tapi_handler(struct tapi_service *s, struct tapi_json event);
typedef void tapi_done(struct tapi_service *s, struct tapi_request *request, int32_t error,
		       struct tapi_json response);

/* ---- handles.c ------------------------------------------------------------------------------ */
/* Truncates between characters. Returns whether the text has changed. */
bool tapi_copy(char *to, size_t size, const char *text);
/* `key` points to a uint32_t or is a string. A NULL object removes the entry. */
void tapi_set(struct tapi_service *s, enum tapi_key kind, const void *key, void *object);
void *tapi_get(struct tapi_service *s, enum tapi_key kind, const void *key);
/* Changes the bridge's handle of an object; "" removes it. */
void tapi_set_wire(struct tapi_service *s, enum tapi_key kind, char wire[TAPI_WIRE_SIZE],
		   const char *text, void *object);
uint32_t tapi_new_handle(struct tapi_service *s);
void tapi_post(struct tapi_service *s, const struct tapi_open *open, uint32_t device, uint32_t id,
	       uint32_t param1, uint32_t param2, uint32_t param3);
/* To each application of that side that has not negotiated only versions below `version`. */
void tapi_broadcast(struct tapi_service *s, enum tapi_side side, uint32_t version, uint32_t id,
		    uint32_t param1);

/* ---- error.c -------------------------------------------------------------------------------- */
void tapi_log(struct tapi_service *s, const char *format, ...) TAPI_PRINTF(2, 3);
/* The PHONEERR_ code for a LINEERR_ code, if `side` asks for it. */
int32_t tapi_error(enum tapi_side side, int32_t error);
/* The LINEERR_ code for the name of a CTI error. */
int32_t tapi_cti_error(const char *name);

/* ---- wire.c --------------------------------------------------------------------------------- */
/* Begins a request. Its fields follow, and then tapi_send(), which returns its ID. */
struct tapi_request *tapi_ask(struct tapi_service *s, const char *name, tapi_done *done);
void tapi_put_text(struct tapi_service *s, const char *key, const char *text);	/* unless "" */
void tapi_put_number(struct tapi_service *s, const char *key, uint32_t number); /* unless 0 */
void tapi_put_json(struct tapi_service *s, const char *key, const char *json);
void tapi_put_address(struct tapi_service *s, uint32_t ip, uint32_t port);
/* Begins an array, or adds to it if it is the last field. The element is a string if `quoted`. */
void tapi_put_element(struct tapi_service *s, const char *key, const char *element, bool quoted);
int32_t tapi_send(struct tapi_service *s);
int32_t tapi_new_request_id(struct tapi_service *s);
void tapi_fail_requests(struct tapi_service *s);

/* ---- session.c ------------------------------------------------------------------------------ */
tapi_handler tapi_on_hello, tapi_on_relay_error, tapi_on_unreachable, tapi_on_provider_closed,
	tapi_on_provider_out_of_service;
void tapi_login_done(struct tapi_service *s, int32_t result);

/* ---- devices.c ------------------------------------------------------------------------------ */
tapi_handler tapi_on_provider_in_service, tapi_on_device_changed;
void tapi_free_devices(struct tapi_service *s);

/* ---- open.c --------------------------------------------------------------------------------- */
/* Sends the next request that brings the device into the state that its handles need. */
void tapi_advance(struct tapi_service *s, struct tapi_device *device);
/* These close handles, with LINE_CLOSE or PHONE_CLOSE; s->cause says why. */
void tapi_close_line(struct tapi_service *s, struct tapi_line *line);
void tapi_close_device(struct tapi_service *s, struct tapi_device *device);
void tapi_close_app(struct tapi_service *s, const struct tapi_app *app);

/* ---- status.c ------------------------------------------------------------------------------- */
tapi_handler tapi_on_device_in_service, tapi_on_device_out_of_service, tapi_on_device_closed,
	tapi_on_line_in_service, tapi_on_line_out_of_service, tapi_on_line_closed,
	tapi_on_snapshot_complete, tapi_on_forward;
void tapi_tell_if_in_service(struct tapi_service *s, struct tapi_open *open);
/* LINE_LINEDEVSTATE and LINE_ADDRESSSTATE, for those who have asked; either state can be 0. */
void tapi_post_line_state(struct tapi_service *s, const struct tapi_line *line, uint32_t state,
			  uint32_t address_state);

/* ---- call.c --------------------------------------------------------------------------------- */
tapi_handler tapi_on_call, tapi_on_call_ended, tapi_on_digits;
struct tapi_call *tapi_call_new(struct tapi_service *s, struct tapi_line *line, const char *wire);
struct tapi_view *tapi_view_new(struct tapi_service *s, struct tapi_open *open,
				struct tapi_call *call, uint32_t handle, uint32_t privilege);
void tapi_view_free(struct tapi_service *s, struct tapi_view *view);
struct tapi_view *tapi_view_of(const struct tapi_call *call, const struct tapi_open *open);
/* Gives a new call to the open lines, with the privileges that they have for `like`, if any. */
void tapi_announce(struct tapi_service *s, struct tapi_call *call, const struct tapi_call *like);
void tapi_post_state(struct tapi_service *s, struct tapi_view *view);
void tapi_post_info(struct tapi_service *s, const struct tapi_call *call, uint32_t changes);
void tapi_set_state(struct tapi_service *s, struct tapi_call *call, uint32_t state, uint32_t mode);
/* Sets what being on hold means for the call. */
void tapi_hold_for(struct tapi_service *s, struct tapi_call *primary, uint32_t held_state);
/* Makes the call idle, with its conferenced calls. It may be freed. */
void tapi_end_call(struct tapi_service *s, struct tapi_call *call);
void tapi_end_calls(struct tapi_service *s, struct tapi_line *line);
bool tapi_set_party(struct tapi_party *party, const char *number, const char *name);

/* ---- conference.c --------------------------------------------------------------------------- */
tapi_handler tapi_on_conference_started, tapi_on_conference_ended;
/* Returns the conference call that stands for this leg, creating it if necessary. Unless it
 * is NULL, `open` gets `handle` for it. */
struct tapi_call *tapi_conference_of(struct tapi_service *s, struct tapi_call *call,
				     struct tapi_open *open, uint32_t handle);
/* Gives the conferenced calls the ID of their conference call. */
void tapi_share_call_id(struct tapi_service *s, const struct tapi_call *conference);
/* If the call is ending because it is being merged, makes it a conferenced call. */
bool tapi_absorb(struct tapi_service *s, struct tapi_call *call);
/* Follows the members of a call event. Returns the call that now stands for the leg. */
struct tapi_call *tapi_follow_members(struct tapi_service *s, struct tapi_call *call,
				      struct tapi_json event, const char *other);

/* ---- request.c ------------------------------------------------------------------------------ */
int32_t tapi_check_owner(struct tapi_service *s, uint32_t handle, struct tapi_view **view);
/* Checks a handle, its privilege and that the LINECALLFEATURE_ can be used. */
int32_t tapi_owned(struct tapi_service *s, uint32_t handle, uint32_t feature,
		   struct tapi_view **view);
/* Checks that a line can take a request. */
int32_t tapi_usable(struct tapi_service *s, const struct tapi_open *open);
/* Converts a dialable string to what CUCM dials. */
int32_t tapi_number(struct tapi_service *s, const char *dialable, bool required,
		    char number[TAPI_NUMBER_SIZE]);
/* Replies to the request that has had this effect on the leg, if there is one. An application must
 * have the reply, and with it the handle, before any message about the call. */
void tapi_reply_early(struct tapi_service *s, const struct tapi_call *leg, enum tapi_effect effect);
/* Fails the requests of a handle that is being closed by force. */
void tapi_cancel_requests(struct tapi_service *s, const struct tapi_open *open);
/* Begin requests whose response becomes a LINE_REPLY. */
struct tapi_request *tapi_ask_for(struct tapi_service *s, const struct tapi_open *open,
				  const char *name);
struct tapi_request *tapi_ask_call(struct tapi_service *s, const struct tapi_view *view,
				   const char *name);

/* ---- specific.c ----------------------------------------------------------------------------- */
tapi_handler tapi_on_media;

#endif
