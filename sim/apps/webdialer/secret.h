/*
 * secret.h - passwords on their way from the page to the directory.
 *
 * Signals are recorded as they are, and records are kept. So the page seals a password with a key that is
 * made when the program starts and is never written down; only the directory of this very program opens it.
 */
#ifndef SIM_WEBDIALER_SECRET_H
#define SIM_WEBDIALER_SECRET_H

#include <stdbool.h>

#define SECRET_MAX    127 /* bytes of a password */
#define SECRET_SEALED (2 + 2 * (24 + 16 + SECRET_MAX))

/* Once, before anything is sealed. */
void secret_begin(void);
void secret_seal(const char *password, char sealed[SECRET_SEALED]);
/* What is not sealed (by a verb) is the password itself. False: it was sealed elsewhere, or is too long. */
bool secret_open(const char *text, char password[SECRET_MAX + 1]);

#endif
