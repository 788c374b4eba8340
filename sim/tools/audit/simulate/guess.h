/*
 * guess.h - which results of a failure rest on something that the audit has only assumed.
 *
 * Such a result is not checked, and never counts as working.
 */
#ifndef SIM_AUDIT_GUESS_H
#define SIM_AUDIT_GUESS_H

#include "sim/tools/audit/audit.h"

/* Each returns a sentence that names the guess, or NULL if the result is certain. */

/* That the phones of the pool keep their service. */
const char *audit_guess_about_pool(struct audit *a, const struct audit_failure *f,
				   const struct audit_pool *pool);
/* That the application, which may be NULL, keeps its devices. */
const char *audit_guess_about_app(const struct audit *a, const struct audit_failure *f,
				  const struct audit_app *app);

/* Whether other CTIManagers than the assumed ones could prevent what the application loses. */
bool audit_app_loss_is_guessed(const struct audit *a, const struct audit_failure *f,
			       const struct audit_app *app);
/* Like audit_lost, without those losses. It also knows the steps of --maintenance. */
bool audit_surely_lost(const struct audit *a, const struct audit_failure *f, size_t device);

#endif
