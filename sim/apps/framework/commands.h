/* commands.h - inside the simulated application: its data, and what it does on command. */
#ifndef SIM_APP_COMMANDS_H
#define SIM_APP_COMMANDS_H

#include "sim/apps/framework/app.h"
#include "sim/apps/framework/book.h"
#include "sim/apps/framework/kind.h"
#include "sim/apps/framework/streams.h"

/* Calls that a rule has redirected: in a ring of forwards and redirects one would come back for ever. */
#define APP_REDIRECTED_MAX 8
#define APP_REDIRECTS_MAX  20
struct app_redirected {
	uint64_t call; /* its global name */
	unsigned times;
};

struct sim_app {
	struct cti_context context; /* first: the program's context is this struct */
	struct cti *cti;
	struct cti_app callbacks;
	struct cti_provider provider;
	int provider_number;   /* of the last one opened by command; the first is 1 */
	bool provider_opening; /* asked for, not answered: devices wait for it */
	bool provider_open;
	bool hand_media;
	uint8_t cluster;
	uint8_t node;
	struct app_rule rule; /* for new calls of devices without one of their own */
	struct app_redirected redirected[APP_REDIRECTED_MAX];
	unsigned redirected_next; /* the place that is given up first */
	struct app_book book;
	struct app_streams streams;
	/* Of an application that ships with the cluster: frame.c. */
	const struct sim_app_kind *kind; /* NULL = the harness drives it */
	const void *settings;
	struct app_kept *kept;
	bool served;	  /* there is a CTIManager */
	int64_t clock_ms; /* of the week, when it started; -1 = that of the host */
	int64_t started_ms;
	int64_t (*week_ms)(void);
	sim_app_shown *shown;
	CommandResult *answer; /* while a user's command is done: it gets what is shown */
	CommandResult late;    /* is that when a command is answered later */
	const struct sim_app_asker *asker; /* of the present command; NULL = it is answered later */
	char refusal[200];		   /* why it is refused; "" = as its result says */
	void *lasting;
	bool own_lasting;
	/* Of the one that the harness drives. */
	int requested; /* number of the last request of a command, or of lines to open; 0 = none */
	int awaited;   /* the number whose answer answers a command; 0 = none */
	struct sim_app_asker patient; /* who waits for that */
};

/* AppCommand; answers with CommandResult, if it is patient when its request is answered. */
void sim_app_command(struct sim_app *app, const struct sdl_signal *sig);
/* answer.c: the command of sig has asked for something, and is answered when that is. */
void sim_app_await(struct sim_app *app, const struct sdl_signal *sig);
/* That may be this answer. requested: of the lines that it has had opened, else 0. */
void sim_app_answered(struct sim_app *app, const struct cti_event *e);
/* Asks for a device of the book. A sequence number or a CTI_... error. */
int sim_app_open_device(struct sim_app *app, struct app_device *device);
void sim_app_open_line(struct sim_app *app, struct app_device *device, const char *dn);
/* The request for media of a call. A sequence number or a CTI_... error. */
int sim_app_answer_media(struct sim_app *app, struct app_call *call);

#endif
