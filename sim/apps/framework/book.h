/*
 * book.h - what the simulated application knows: the devices it was told to open, and the calls on
 * them.
 *
 * A plain book; the application's callbacks keep it. Entries are owned by the book, in the order in
 * which they came.
 */
#ifndef SIM_APP_BOOK_H
#define SIM_APP_BOOK_H

#include <stdbool.h>
#include <stdint.h>

#include <uthash.h>

#include "ctimanager/client/cti.h"

/* What to do with a new call. */
enum app_auto { APP_AUTO_UNSET, APP_AUTO_OFF, APP_AUTO_ACCEPT, APP_AUTO_ANSWER, APP_AUTO_REDIRECT };

struct app_rule {
	enum app_auto what;
	char destination[CTI_DN_MAX + 1];
};

struct app_line {
	char dn[CTI_DN_MAX + 1];
	struct app_device *device;
	bool closing;
	uint64_t handle; /* 0 = not open */
	struct app_line *prev, *next;
};

/* A call whose stream has ended after its CTI call: should its CallManager have slept, it comes back. */
struct app_left {
	uint64_t handle;
	char dn[CTI_DN_MAX + 1];
	bool moved; /* the device has been in service elsewhere since */
	struct app_left *next;
};

struct app_device {
	char name[CTI_DEVICE_MAX + 1];
	uint8_t node; /* where it was in service last */
	bool asked;   /* for its open; false: it waits for the provider */
	bool closing;
	uint64_t handle;
	enum cti_registration registration;
	uint32_t port;	    /* static media */
	bool address_fixed; /* dynamic media: given at open, not per call (MED-04) */
	bool port_fixed;
	char dn[CTI_DN_MAX + 1]; /* the one line to open; "" = all */
	bool auto_accept;
	struct app_rule rule;
	struct app_line *lines;
	struct app_left *left;
	UT_hash_handle hh;
};

/* An open or close of a device or line that is not answered yet. */
struct app_asked {
	int seq;
	struct app_device *device;
	struct app_line *line;	/* NULL = the device itself */
	struct cti_media media; /* of a DeviceRegister */
	UT_hash_handle hh;
};

struct app_call {
	uint64_t handle;
	uint64_t global_call;
	char device[CTI_DEVICE_MAX + 1];
	char dn[CTI_DN_MAX + 1];
	enum cti_call_state state;
	char calling[CTI_DN_MAX + 1];
	char called[CTI_DN_MAX + 1];
	bool remote;	 /* another device of the shared line has it */
	bool conference; /* its consult call was made for one */
	bool ended;	 /* the CTI call is over or unobserved: only the stream goes on (CAL-05) */
	bool lost;	 /* and that is not for sure: nobody was there to say so */
	bool orphan;	 /* its CallManager has died */
	bool asked;	 /* for media, and not answered */
	uint32_t port;	 /* of its stream; 0 = none yet */
	bool receiving;
	bool transmitting;
	bool loops;  /* a built-in application is at both ends of its stream */
	bool real;   /* the other side has real audio, and may be silent */
	bool events; /* it takes RFC 4733 digits */
	bool heard;  /* the other side's stream has begun, and not ended */
	bool silent; /* the other side's stream was heard, and has ended */
	int64_t drop_at_ms; /* the other side's stream has ended, or never came; 0 = we do not wait for that */
	UT_hash_handle hh;
};

struct app_book {
	struct app_device *devices;
	struct app_asked *asked; /* by seq */
	struct app_call *calls;	 /* by handle */
};

struct app_device *sim_app_book_device(const struct app_book *book, const char *name);
/* Known already: that one. name fits. */
struct app_device *sim_app_book_add_device(struct app_book *book, const char *name);
void sim_app_book_remove_device(struct app_book *book, struct app_device *device);
/* Notes what was asked under a sequence number; one that is none (an error) is not noted. */
struct app_asked *sim_app_book_ask(struct app_book *book, int seq, struct app_device *device,
				   struct app_line *line);
/* The request of that number; NULL = it is not among them. */
const struct app_asked *sim_app_book_asked(const struct app_book *book, int seq);
/* Takes it out: false when nothing was asked under that number, or its subject has gone. */
bool sim_app_book_answered(struct app_book *book, int seq, struct app_asked *asked);
/* dn NULL or "": the first one. */
struct app_line *sim_app_book_line(const struct app_device *device, const char *dn);
struct app_line *sim_app_book_add_line(struct app_device *device, const char *dn);
void sim_app_book_remove_line(struct app_book *book, struct app_line *line);

/* Notes the call among those that the device has left, unless the device is not open any more. */
void sim_app_book_leave_call(const struct app_book *book, const struct app_call *call);
/* The device is in service at that node. */
void sim_app_book_device_at(struct app_device *device, uint8_t node);
/* Is it a call that the device has left, and gone elsewhere? */
bool sim_app_book_is_left(const struct app_device *device, uint64_t handle);
/* All calls of the line at its present node have been told: it has no others there. */
void sim_app_book_line_told(struct app_device *device, const char *dn);

struct app_call *sim_app_book_call(const struct app_book *book, uint64_t handle);
struct app_call *sim_app_book_add_call(struct app_book *book, uint64_t handle, const char *device,
				       const char *dn);
void sim_app_book_remove_call(struct app_book *book, struct app_call *call);
struct app_call *sim_app_book_call_at_port(const struct app_book *book, uint32_t port);
/* Which calls: of the device, and, unless "", of that line of it and with that other party. */
struct app_wanted {
	const char *device;
	const char *dn;
	const char *party;
};
/* The newest of them in one of these states (bits 1 << state), else the newest one that is not
 * over, else NULL. A remote call counts only if it is held and no call of the device itself is in
 * one of the states. */
struct app_call *sim_app_book_newest(const struct app_book *book, const struct app_wanted *wanted,
				     unsigned states);
bool sim_app_book_suits(const struct app_call *call, const struct app_wanted *wanted);

void sim_app_book_clear(struct app_book *book);

#endif
