/* party.h - the parties of a call: the number that is shown, and the line behind it.
 *
 * The two differ for a wildcard line and for a modified calling number. A message has the number as
 * a string and, if there is more to say, the line as a CtiParty.
 */
#ifndef CALLMANAGER_PARTY_H
#define CALLMANAGER_PARTY_H

#include "callmanager/base/note.h"
#include "common/db/db.h"

/* The number that the parties of a conference see. */
#define CM_CONFERENCE_NUMBER "Conference"

/* As enum cti_party_kind. */
enum { CM_PARTY_INTERNAL, CM_PARTY_EXTERNAL, CM_PARTY_PARK_NUMBER };

/* May be copied by assignment. An empty string means none. */
struct cm_party {
	char number[CM_DN_SIZE];
	char dn[CM_DN_SIZE];
	char partition[DB_NAME];
	char name[DB_TEXT];
	char alerting_name[DB_TEXT];
	char pilot[CM_DN_SIZE + DB_NAME]; /* see CtiParty */
	uint8_t kind;
	CtiParty message; /* storage for the functions below */
};

/* Either argument may be NULL. Neither may point into the party. */
void cm_party_set(struct cm_party *party, const char *number, const CtiParty *line);
/* The party is on that line; alerting: it is being called. */
void cm_party_set_line(struct cm_party *party, const char *number, const LineConfig *line,
		       bool alerting);
/* Replaces the parts, which are those of common/sip/message.h. */
void cm_party_withhold(struct cm_party *party, unsigned parts);
/* The parts that have been replaced. party may be NULL. */
unsigned cm_party_withheld(const CtiParty *party);
/* For a message, beside the number; NULL if it adds nothing. Points into the party. */
CtiParty *cm_party_message(struct cm_party *party);
/* For a list of conference members; never NULL. Points into the party. */
CtiParty *cm_party_member(struct cm_party *party);

/* A party as a leg stores it: ready for messages, and a tenth of the size. Starts out zeroed, and must
 * not be copied by assignment. */
struct cm_kept_party {
	char number[CM_DN_SIZE];
	CtiParty *line; /* a copy of cm_party_message(), or NULL */
};

void cm_party_keep(struct cm_kept_party *kept, struct cm_party *party);
/* As cm_party_set(), but the arguments may point into the party. */
void cm_kept_party_set(struct cm_kept_party *kept, const char *number, const CtiParty *line);
void cm_kept_party_copy(struct cm_kept_party *kept, const struct cm_kept_party *from);
void cm_kept_party_withhold(struct cm_kept_party *kept, unsigned parts);

/* A stored CcIdentity. Starts out zeroed, which means none, and may be copied by assignment. */
struct cm_identity {
	CcIdentity message;
	char device[DB_NAME], user[DB_NAME];
};

/* leg may be NULL. */
void cm_identity_set(struct cm_identity *identity, const CcIdentity *leg);
/* NULL if there is none. Points into the identity. */
CcIdentity *cm_identity_message(struct cm_identity *identity);

#endif
