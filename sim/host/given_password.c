#include "sim/host/given_password.h"

#include <stdlib.h>
#include <string.h>
#include <utlist.h>

#include "common/base/checked.h"
#include "sim/host/host_private.h"

struct sim_given_password {
	struct sim_given_password *prev, *next;
	int64_t at_ns;
	bool in_command;
	uint64_t incarnation; /* that got the command */
	char text[];
};

static struct sim_given_password *append(struct sim_host *host, struct sim_app *app,
					 const char *password)
{
	const size_t size = strlen(password) + 1;
	struct sim_given_password *given = checked_calloc(1, sizeof(*given) + size);

	given->at_ns = sim_host_now(host);
	memcpy(given->text, password, size);
	DL_APPEND(app->given, given);
	return given;
}

void sim_given_own(struct sim_host *host, struct sim_app *app)
{
	append(host, app, app->password);
}

void sim_given_inherit(struct sim_app *app, struct sim_app *old)
{
	if (!old)
		return;
	DL_CONCAT(old->given, app->given);
	app->given = old->given;
	old->given = nullptr;
}

void sim_given_in_command(struct sim_host *host, const struct sim_program *program,
			  const char *password)
{
	struct sim_app *app = sim_host_app_of(host, program);
	struct sim_given_password *given;

	if (!app)
		return;
	given = append(host, app, password);
	given->in_command = true;
	given->incarnation = program->incarnation;
}

void sim_given_free(struct sim_app *app)
{
	for (struct sim_given_password *given = app->given, *next; given; given = next) {
		next = given->next;
		free(given);
	}
}

static const struct sim_given_password *first_of(struct sim_host *host, uint8_t node)
{
	const struct sim_program *program = sim_host_program_at(host, node, SDL_APP_CTI);
	const struct sim_app *app = program ? sim_host_app_of(host, program) : nullptr;

	return app ? app->given : nullptr;
}

const char *sim_given_own_at(struct sim_host *host, uint8_t node, int64_t at_ns)
{
	const char *own = "";

	for (const struct sim_given_password *g = first_of(host, node); g; g = g->next)
		if (!g->in_command && (g->at_ns <= at_ns || !*own))
			own = g->text;
	return own;
}

const char *sim_given_nth(struct sim_host *host, uint8_t node, uint64_t incarnation, size_t nth)
{
	for (const struct sim_given_password *g = first_of(host, node); g; g = g->next)
		if (g->in_command && g->incarnation == incarnation && !nth--)
			return g->text;
	return "";
}
