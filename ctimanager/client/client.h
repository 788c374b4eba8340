/*
 * client.h - inside the application library.
 *
 * `struct cti` is the context of the program. CtiApplication writes it in its turns; the functions
 * of cti.h write it in the turns of CtiApplication or between turns, in the same thread.
 */
#ifndef CTIMANAGER_CLIENT_CLIENT_H
#define CTIMANAGER_CLIENT_CLIENT_H

#include <string.h>
#include <uthash.h>

#include "common/msg/address.h"
#include "common/msg/call_details.h"
#include "common/msg/messages.h"
#include "ctimanager/client/program.h"

enum { CTI_TYPE_PROVIDER = 10 };

extern const struct sdl_type cti_application; /* APP_CTI_APPLICATION, instance 1 */
extern const struct sdl_type cti_provider_type;

/* The application's handles: which provider, and its number or the cluster's call handle. */
#define CTI_HANDLE_BITS 56
static inline uint64_t cti_handle(uint32_t provider, uint64_t id)
{
	return (uint64_t)(provider - 1) << CTI_HANDLE_BITS | id;
}
static inline uint32_t cti_handle_provider(uint64_t handle)
{
	return (uint32_t)(handle >> CTI_HANDLE_BITS) + 1;
}
static inline uint64_t cti_handle_id(uint64_t handle)
{
	return handle & ((UINT64_C(1) << CTI_HANDLE_BITS) - 1);
}

/* A request that was not answered yet. */
struct cti_asked {
	uint32_t seq;
	uint16_t signal;
	uint8_t provider;
	UT_hash_handle hh;
};

struct cti_timer {
	uint32_t number;
	int64_t due_ns;
	UT_hash_handle hh;
};

/* Remembers which member of struct cti_event each field of a message goes to, because finding it by
 * name is slow. Starts out zeroed. */
#define CTI_CACHED_FIELDS 48
struct cti_field_cache {
	uint8_t entry[CTI_EVENT_KINDS][CTI_CACHED_FIELDS];
};

struct cti {
	struct cti_context context;
	const struct cti_app *given_app; /* may be of an older, shorter layout: use cti_app_of() */
	size_t app_size;
	char *name;
	uint64_t incarnation;
	uint32_t last_seq;
	struct {
		bool taken;
		bool unreachable;   /* the one member that CtiProvider writes */
		struct sdl_pid pid; /* none: not created yet */
	} providers[CTI_PROVIDERS_MAX];
	struct cti_asked *asked;
	struct cti_timer *timers;
	struct sdl_process *process;	     /* while in a turn of CtiApplication */
	const struct cti_provider *provider; /* to open at the start; may be NULL */
	cti_other_signal *other;
	bool remote_calls;
	void (*post)(void *arg, const struct sdl_envelope *e);
	void *post_arg;
	struct sdl_pid address; /* of CtiApplication */
	const struct sdl_type *types[CTI_MORE_TYPES + 3];
	uint8_t types_n;
	struct cti_field_cache fields;
	void *loop;	/* this and what follows: of loop.c */
	int unanswered; /* descriptor of a timer */
};

static inline struct cti *cti_of(const struct sdl_process *self)
{
	const struct cti_context *context = sdl_context(self);

	return context->cti;
}

/* Copies a caller's struct into this release's layout; members that it lacks become zero.
 * Returns `to`, or NULL if `from` is NULL. */
static inline void *cti_widen(void *to, size_t to_size, const void *from, size_t from_size)
{
	memset(to, 0, to_size);
	return from ? memcpy(to, from, from_size < to_size ? from_size : to_size) : NULL;
}

/* Read at each use, because an application may change its callbacks while it runs. */
static inline struct cti_app cti_app_of(const struct cti *cti)
{
	struct cti_app app;

	cti_widen(&app, sizeof(app), cti->given_app, cti->app_size);
	return app;
}

/* ---- application.c: a turn of CtiApplication in which callbacks may run */
struct cti *cti_enter(struct sdl_process *self);
/* Returns the state to stay in. */
int cti_leave(struct cti *cti);
void cti_deliver(struct cti *cti, const struct cti_event *e);

/* ---- request.c */
/* Sets the registration fields of a request, which borrows from media. NULL: there are none. */
void cti_put_media(DeviceOpen *open, const struct cti_media *media);

/* ---- timer.c */
sdl_handler cti_on_timer;

/* ---- device_info.c */
/* e->devices becomes one block from malloc(), whose strings are borrowed from info. */
void cti_event_set_devices(struct cti_event *e, DeviceInfo *const *info, size_t n);

/* ---- event.c */
/* Fills an event from a signal that a CtiProvider sent; e is zeroed before. Texts and names are
 * borrowed from msg. */
void cti_event_fill(struct cti_event *e, uint16_t signal, const void *msg);
/* The same, but faster. cache may be NULL. */
void cti_event_fill_cached(struct cti_event *e, uint16_t signal, const void *msg,
			   struct cti_field_cache *cache);
struct cti_members {
	struct cti_party parties[MSG_MEMBERS_MAX];
	const struct cti_party *list[MSG_MEMBERS_MAX];
};
/* Adds the conference members of a call event; e then points into storage. */
void cti_event_members(struct cti_event *e, const ProtobufCMessage *msg,
		       struct cti_members *storage);
void cti_event_free(struct cti_event *e);
/* The name of a request as the application knows it: "DeviceOpen". */
const char *cti_request_name(uint16_t signal);

#endif
