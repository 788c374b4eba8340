/* outside_phones.h - the configured outside phones, and where each line can be reached from this
 * node.
 *
 * Da loads the configuration. A phone's SIPBinding process maintains its contacts. Pointers are
 * valid only in the handler that obtained them.
 */
#ifndef CALLMANAGER_OUTSIDE_PHONES_H
#define CALLMANAGER_OUTSIDE_PHONES_H

#include "callmanager/base/process.h"
#include "common/sip/digest.h"
#include "sdl/socket.h"

#define CM_SIP_REALM "ccmsipline"
/* Concurrent challenges to one phone that can be answered in any order. */
#define CM_NONCES_KEPT 8

struct cm_contact {
	struct sdl_flow flow;	   /* for requests to the phone */
	struct sdl_address source; /* of its REGISTER */
	int64_t expires_ns;
	uint32_t granted_s;
	uint32_t cseq;
	bool guest; /* taken from an authenticated INVITE; lasts as long as the station does */
	const char *call_id;
	char uri[]; /* Request-URI */
};

struct cm_outside_line {
	struct cm_outside_phone *phone;
	struct cm_outside_line *next; /* with the same number */
	struct cm_contact *contact;   /* NULL: not registered */
	const char *dn;
	uint32_t index;
};

/* The most recent nonces that a phone has used; see callmanager/registrar/nonce.h. */
struct cm_nonce_uses {
	uint32_t serial[CM_NONCES_KEPT];
	uint32_t count[CM_NONCES_KEPT];
};

struct cm_outside_phone {
	const char *device, *user;
	struct cm_outside_phone *next; /* of the same user */
	struct sdl_pid binding;	       /* none until the phone first contacts this node */
	struct cm_nonce_uses nonces;   /* kept with the user's first phone */
	char ha1[SIP_DIGEST_SIZE];
	uint8_t group[3], group_n;
	uint32_t claimed_ip; /* from which it last registered with another node; 0: unknown */
	uint32_t model;
	uint32_t lines_n;
	struct cm_outside_line lines[];
};

struct cm_outside_phones;

struct cm_outside_phones *cm_outside_phones_new(void);
void cm_outside_phones_destroy(struct cm_outside_phones **phones);
void cm_outside_facts(const struct sdl_process *self, struct sdl_facts *f);

/* The pages replace the configuration at the end, which must come in the same transition. Contacts
 * are kept unless their line is gone, the credentials have changed or this node has left the group.
 * The SIPBinding of each affected phone is notified. */
void cm_outside_load(struct sdl_process *self, const DbNumbersRes *page);
void cm_outside_load_end(struct sdl_process *self);

size_t cm_outside_count(const struct sdl_process *self);
/* These return NULL if there is none. */
struct cm_outside_phone *cm_outside_phone(const struct sdl_process *self, const char *device);
struct cm_outside_phone *cm_outside_user(const struct sdl_process *self,
					 const char *user); /* the first */
/* Iterates; begin with *at = 0. */
struct cm_outside_phone *cm_outside_next(const struct sdl_process *self, uint32_t *at);
/* The first line with that number, in any partition. dn may be NULL. */
struct cm_outside_line *cm_outside_number(const struct sdl_process *self, const char *dn);
struct cm_outside_line *cm_outside_line(struct cm_outside_phone *phone, const char *dn);
/* Where to send a call for a line: its own contact, or else that of another line of the phone. */
const struct cm_contact *cm_outside_contact(const struct sdl_process *self, const char *device,
					    uint32_t line);

/* The position of a node in the phone's group from 0, or group_n if it is not a member. */
unsigned cm_outside_rank(const struct cm_outside_phone *phone, uint8_t node);
/* Whether a request that arrived on the flow comes from where the contact was registered. */
bool cm_contact_matches(const struct cm_contact *contact, const struct sdl_flow *flow);
/* Whether that is true of any contact. */
bool cm_outside_knows_flow(const struct sdl_process *self, const struct sdl_flow *flow);
/* Frees the line's previous contact and takes ownership of the new one, which may be NULL. */
void cm_outside_set_contact(struct sdl_process *self, struct cm_outside_line *line,
			    struct cm_contact *contact);
/* The device is no longer registered at some other node, so a standby here may have to take over. */
void cm_outside_released(struct sdl_process *self, const char *device);

#endif
