/* census.h - compares the state that applications, CTIManagers and CallManagers hold at rest.
 *
 * Many recovery bugs leave a stale opener, flag or count that has no effect until a later failure.
 * The census finds them by reading the data of the SDL processes.
 */
#ifndef SIM_WATCH_CENSUS_H
#define SIM_WATCH_CENSUS_H

#include "sim/verify/invariants/watch_private.h"

struct census {
	const struct watch *watch;
	struct sdl_process **processes; /* of all running servers and applications */
	size_t processes_n;
	bool failed; /* then the rule and the text describe the first difference */
	enum watch_rule rule;
	char *why;
	size_t why_size;
};

/* Returns `ok`. */
bool census_expect(struct census *c, enum watch_rule rule, bool ok, const char *format, ...)
	__attribute__((format(printf, 4, 5)));
void census_count(struct census *c, const struct sim_program *p, enum counter_id counter, size_t n);
/* The next process of that program and type from *at on, or NULL. Node 0 means all nodes. */
struct sdl_process *census_next(const struct census *c, size_t *at, uint8_t node, uint16_t app,
				uint8_t type);
struct sdl_process *census_find(const struct census *c, struct sdl_pid pid);

/* The application that a CTIHandler serves, or NULL if it has no provider. */
struct watch_app *census_app_of(const struct census *c, struct sdl_pid handler);
/* Whether a CTIHandler of that application has the device, or with `line` not 0, that line of it. */
bool census_has_handle(const struct census *c, uint8_t app_node, uint64_t device, uint64_t line);
void census_client(struct census *c, const struct sim_program *p);
void census_phones(void *census, struct sdl_process *process); /* for sdl_program_each() */
void census_providers(struct census *c, const struct sim_program *p);
void census_ctimanager(struct census *c, const struct sim_program *p);
void census_callmanager(struct census *c, const struct sim_program *p);

#endif
