/* issued.h - the user certificates that a cluster has issued: one file for each in keys/issued, named by
 * its fingerprint. A certificate's user comes from that file, never from the certificate's own names. */
#ifndef SIM_ADMIN_ISSUED_H
#define SIM_ADMIN_ISSUED_H

#include <stdbool.h>

#include "common/db/db.h"
#include "sdl/sdl.h"
#include "sim/web/certificate.h"

/* A table of all users' pkid and name. */
#define ISSUED_USERS                                                                               \
	"(SELECT pkid, userid AS name FROM enduser UNION ALL SELECT pkid, name FROM "              \
	"applicationuser)"

/* The values are stored. */
enum issued_state { ISSUED_CURRENT, ISSUED_REVOKED, ISSUED_RENEWED };

struct issued {
	char fingerprint[CERTIFICATE_FINGERPRINT_SIZE];
	enum issued_state state;
	int64_t from, until; /* seconds since 1970 */
	char user[SDL_IDENTITY_MAX + 1];
	char pkid[DB_PKID]; /* tells the user from a later one with that name */
};

/* keys is the key directory. False if there is no such certificate. */
bool issued_read(const char *keys, const char *fingerprint, struct issued *c);
/* Returns 0, or -1 with errno. */
int issued_write(const char *keys, const struct issued *c);
/* Visits the current certificates. A non-zero result ends that and is returned. */
int issued_each(const char *keys, int (*visit)(void *arg, struct issued *c), void *arg);

#endif
