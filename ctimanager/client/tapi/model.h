/* What the TAPI service knows about devices, lines and calls. See service.h. */
#ifndef TAPI_MODEL_H
#define TAPI_MODEL_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#define TAPI_PRINTF(text, first) __attribute__((format(gnu_printf, text, first)))
#ifdef __clang__
#undef TAPI_PRINTF
#define TAPI_PRINTF(text, first) __attribute__((format(printf, text, first)))
#endif

#define TAPI_NUMBER_SIZE 64
#define TAPI_NAME_SIZE	 208 /* 50 characters of UTF-8 */
#define TAPI_WIRE_SIZE	 40  /* a handle of the bridge */
#define TAPI_CODECS_MAX	 16

/* Cisco's extension ID, and the highest extension version whose requests are known here. */
#define TAPI_EXTENSION_ID                                                                          \
	{                                                                                          \
		0x8EBD6A50, 0x138011D2, 0x905B0060, 0xB03DD275                                     \
	}
#define TAPI_EXTENSION_MAX 0x000F0000

enum tapi_side { TAPI_LINE, TAPI_PHONE };
enum tapi_kind { TAPI_IP_PHONE, TAPI_PORT, TAPI_ROUTE_POINT };
enum tapi_registration { TAPI_WATCH, TAPI_NO_MEDIA, TAPI_STATIC, TAPI_DYNAMIC };

struct tapi_media {
	enum tapi_registration registration;
	uint32_t ip, port; /* in host order */
	uint32_t codecs[TAPI_CODECS_MAX];
	size_t codecs_n;
};

/* An HLINEAPP or HPHONEAPP. */
struct tapi_app {
	uint32_t handle;
	enum tapi_side side;
	void *client;
	char name[TAPI_NAME_SIZE];
	uint32_t api_version; /* the highest that it has negotiated */
	bool lost;	      /* its connection has ended, so it must shut down */
	struct tapi_app *next;
};

/* A device of the cluster. Unless it is a route point, it is also a TAPI phone. */
struct tapi_device {
	char name[TAPI_NUMBER_SIZE];
	char model[TAPI_NAME_SIZE];
	enum tapi_kind kind;
	uint32_t id;	       /* the phone's device ID */
	uint32_t permanent_id; /* the same in every run */
	bool in_service;
	struct tapi_line *lines;
	struct tapi_open *opens; /* of the phone */
	/* private */
	char wire[TAPI_WIRE_SIZE];
	struct tapi_media media;
	bool removed, listed, busy, settled;
	struct tapi_device *next;
};

/* A TAPI line: one directory number of one device. It has one address. */
struct tapi_line {
	struct tapi_device *device;
	uint32_t id;
	uint32_t permanent_id; /* the same in every run, and below 2^31 */
	char dn[TAPI_NUMBER_SIZE];
	char partition[TAPI_NAME_SIZE];
	char display[TAPI_NAME_SIZE];
	uint32_t max_calls, busy_trigger;
	/* Known only while the line is open: */
	bool in_service;
	char forward[TAPI_NUMBER_SIZE];
	struct tapi_open *opens;
	struct tapi_call *calls; /* those that are not idle */
	struct tapi_line *next;	 /* of the device */
	/* private */
	char wire[TAPI_WIRE_SIZE];
	bool removed, listed, settled;
};

/* An HLINE or HPHONE. */
struct tapi_open {
	uint32_t handle;
	struct tapi_app *app;
	struct tapi_device *device;
	struct tapi_line *line; /* NULL for a phone */
	uint32_t api_version, ext_version;
	uintptr_t instance;
	uint32_t privileges, media_modes;
	uint32_t states, address_states;
	struct {
		uint32_t rings, button_modes, button_states;
	} kept;			/* settings without effect, which callers may change */
	struct tapi_open *next; /* of the line or phone */
	/* private */
	enum { TAPI_DEFERRED, TAPI_OPENING, TAPI_OPENED, TAPI_ACTIVE } stage;
	struct tapi_media media;
	uint32_t specific_states;
	bool told_in_service;
	struct tapi_view *views;
	struct tapi_waiter *waiter;
	int32_t request; /* the lineDevSpecific that completes it */
};

struct tapi_party {
	char number[TAPI_NUMBER_SIZE];
	char name[TAPI_NAME_SIZE];
	uint32_t flags; /* LINECALLPARTYID_ */
};

/* In the order of LINECALLINFO. */
enum tapi_role {
	TAPI_CALLER,
	TAPI_CALLED,
	TAPI_CONNECTED,
	TAPI_REDIRECTION,
	TAPI_REDIRECTING,
	TAPI_ROLES
};

/* A call on a line. It stays, idle, until its last handle is deallocated. */
struct tapi_call {
	struct tapi_line *line;
	uint32_t state, mode; /* LINECALLSTATE_, and its detail */
	int64_t since;	      /* host->now when it entered the state */
	uint32_t origin, reason;
	uint32_t id;
	uint32_t app_specific;
	char app_name[TAPI_NAME_SIZE]; /* of the application that made, accepted or answered it */
	struct tapi_party parties[TAPI_ROLES];
	struct tapi_view *views;
	struct tapi_call *conference; /* of a conferenced call */
	struct tapi_call *next;	      /* of the line */
	/* private */
	char wire[TAPI_WIRE_SIZE];
	char member[TAPI_NUMBER_SIZE]; /* the other party */
	char primary[TAPI_WIRE_SIZE];  /* the call that is held for this one */
	char joining[TAPI_WIRE_SIZE];  /* the call that this one is being merged into */
	uint32_t held_state;	       /* what being on hold means */
	bool announced, is_conference, outgoing, remote;
	bool routed;	 /* it has reached its first destination */
	bool reversed;	 /* it was incoming, and has become the caller by being sent elsewhere */
	bool unanswered; /* it is being dropped for that */
	bool has_members, matched;
};

/* An HCALL: what one open line sees of a call. */
struct tapi_view {
	uint32_t handle;
	struct tapi_open *open;
	struct tapi_call *call;
	uint32_t privilege;
	struct tapi_view *next; /* of the call */
	/* private */
	uint32_t digit_modes;
	bool tell_privilege;
	struct tapi_view *before, *after; /* of the open line */
};

#endif
