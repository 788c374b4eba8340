/* binding.h - what the files of SIPBinding share with each other and with SIPRegistrar. */
#ifndef CALLMANAGER_BINDING_H
#define CALLMANAGER_BINDING_H

#include "callmanager/registrar/registrar.h"
#include "callmanager/route/outside_phones.h"

#define CM_CONTACT_TEXT_MAX                                                                        \
	400 /* of a Contact URI or Call-ID; bounds the memory of a registration */
#define CM_ADMITTED_MAX	   8
#define CM_REFUSAL_SIZE	   280
#define CM_REFUSAL_REASONS (CAUSE_REGFAIL_MALFORMED_REGISTER_MSG + 1)
#define CM_NS_PER_S	   INT64_C(1000000000)

struct cm_binding {
	const char *device;			  /* the process's label */
	struct sdl_pid station;			  /* none unless this node serves the phone */
	struct sdl_pid admitted[CM_ADMITTED_MAX]; /* the station's latest dialogs, newest first */
	/* The phone that has registered. */
	uint64_t instance; /* as in SipBindingClaim */
	int64_t since_ns;
	uint32_t ip;
	bool cisco;
	char *user_agent;

	bool partial;	  /* it is counted in PartiallyRegisteredPhone */
	bool restart;	  /* the station must register again when it is idle */
	uint8_t contests; /* restarts in a row while another node also claimed the phone */
	bool waiting;	  /* the station must unregister, but has a call */
	uint8_t ended;	  /* why the last contact was removed, of the set UNREG; 0: none was */
	int64_t ended_ns;
	char *refusal; /* the last one since the phone registered, or NULL */
	int64_t refused_ns;
	int64_t next_alarm_ns[CM_REFUSAL_REASONS]; /* by reason */
};

/* ---- binding.c ------------------------------------------------------------------------------- */
/* Sends a signal to the phone's SIPBinding, which is created if necessary. */
void cm_binding_send(struct sdl_process *self, struct cm_outside_phone *phone, uint16_t number,
		     const void *msg);
/* Raises EndPointTransientConnection unless it is too early for *next_ns. phone may be NULL. */
void cm_refusal_alarm(struct sdl_process *self, const struct cm_outside_phone *phone,
		      const SipBindingEvent *refusal, int64_t *next_ns);
/* The time that a timer takes on the clock of an outside phone, which knows nothing of --speed. */
uint32_t cm_retry_after_s(const struct sdl_process *self, enum param_id timer);
/* Answers 503 with Retry-After. */
void cm_sip_unavailable(struct sdl_process *self, struct sdl_pid asker);

/* ---- contacts (binding_contact.c) ------------------------------------------------------------ */
/* NULL if the phone has been removed from the configuration. */
struct cm_outside_phone *cm_binding_phone(struct sdl_process *self);
/* The first contact that is not a guest, or NULL. */
const struct cm_contact *cm_binding_contact(struct sdl_process *self);
/* Whether the registered phone is a different one from that of the request, or of the claim. */
bool cm_binding_displaced_by(struct sdl_process *self, const struct cm_outside_line *line,
			     const SipBindingRequest *request);
bool cm_binding_outdated_by(struct sdl_process *self, const SipBindingClaim *claim);
/* Adds or refreshes the line's contact. A first one is announced to the other nodes. */
void cm_binding_store(struct sdl_process *self, struct cm_outside_line *line,
		      const SipBindingRequest *request);
void cm_binding_store_guest(struct sdl_process *self, struct cm_outside_line *line,
			    const SipBindingRequest *request);
/* Removes the contacts for which the function returns true. Returns whether there were any. */
typedef bool cm_contact_test(const struct cm_contact *contact, const void *arg);
bool cm_binding_remove(struct sdl_process *self, cm_contact_test *test, const void *arg);
cm_contact_test cm_contact_expired; /* arg: the time, an int64_t */
/* Sends the 200 to a REGISTER. */
void cm_binding_confirm(struct sdl_process *self, const struct cm_outside_line *line,
			const SipBindingRequest *request);
/* Asks a Cisco phone to restart or reset. */
void cm_binding_service_control(struct sdl_process *self, bool restart_only);
sdl_handler cm_binding_on_lamp;
void cm_binding_about(struct sdl_process *self, struct sdl_text *text);

#endif
